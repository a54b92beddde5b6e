# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the tests of docs/guides/discovery.md share: dig, web servers for many hosts, and HAProxy."""

import contextlib
import re
import socket
import subprocess
from dataclasses import dataclass

from support.patience import eventually
from support.processes import LIMIT, Node, free_port
from support.recipes import HOST_COUNTS, LOOPBACK, RecipeTest, fetch, listens, program, recipe

NGINX = """
daemon off;
master_process off;
pid nginx.pid;
error_log stderr;
events {{ worker_connections 1000; }}
http {{
    client_body_temp_path .;
    proxy_temp_path .;
    fastcgi_temp_path .;
    uwsgi_temp_path .;
    scgi_temp_path .;
    log_format requests escape=none "$server_addr $request_uri";
    access_log requests.log requests;
    keepalive_timeout 0;
    default_type text/plain;
    server {{
        {listen}
        return 200 'served{{by="$server_addr:$server_port"}} 1\\n';
    }}
}}
"""


@dataclass
class Response:
    status: str
    answers: list[str]  # The sorted data of the records.
    text: str


def dig(port: int, name: str, kind: str, *options: str) -> Response:
    """Asks for a name below nesoi.internal. The status is empty without a response."""
    text = subprocess.run([program("dig"), "-r", "+tries=1", f"+time={LIMIT:.0f}", f"@{LOOPBACK}", "-p", str(port),
                           *options, "-q", f"{name}.nesoi.internal".lstrip("."), "-t", kind],
                          capture_output=True, text=True).stdout
    answers = text.partition(";; ANSWER SECTION:\n")[2].partition("\n\n")[0].splitlines()
    status = ["", *re.findall(r"status: (\w+)", text)][-1]
    return Response(status, sorted(one.split(None, 4)[4] for one in answers), text)


def has_ipv6() -> bool:
    with contextlib.suppress(OSError), socket.socket(socket.AF_INET6) as probe:
        probe.bind(("::1", 0))
        return True
    return False


def address_of(number: int) -> str:
    """Returns an address on loopback for each host."""
    return f"127.1.{number // 250}.{number % 250 + 1}"


def hosts_at(urls: list[str], endpoint: str = "http") -> dict[str, dict]:
    return {f"web{number}": {"endpoints": {endpoint: url}} for number, url in enumerate(urls)}


class DiscoveryTest(RecipeTest):
    def start_web_servers(self, listen: list[str], directives: str = "") -> None:
        """Each responds with its address and port in the form of a metric. All requests are in requests.log."""
        lines = "\n".join([*(f"listen {one};" for one in listen), directives])
        (self.folder / "nginx.conf").write_text(NGINX.format(listen=lines))
        self.run_beside(program("nginx"), "-e", "stderr", "-p", self.folder, "-c", "nginx.conf")
        eventually("nginx listens", (self.folder / "nginx.pid").exists)

    def start_many_web_servers(self) -> list[str]:
        """Returns address and port of each. The last ones share an address."""
        port = free_port()
        servers = [f"{address_of(number)}:{port}" for number in range(max(HOST_COUNTS) - 10)]
        servers += [f"{LOOPBACK}:{free_port()}" for _ in range(10)]
        self.start_web_servers(servers)
        return servers

    def start_haproxy(self, nodes: list[Node], without: str = "") -> int:
        """Runs the recipe, and returns its port. without: a pattern of lines to leave out."""
        port = free_port()
        text = recipe("guides/discovery.md", "HAProxy", "server-template", {
            ":8080": f"{LOOPBACK}:{port}",
            **{f"10.0.0.{number}:8553": f"{LOOPBACK}:{node.dns_port}" for number, node in enumerate(nodes, 1)}})
        (self.folder / f"{port}.cfg").write_text(re.sub(without, "", text))
        self.run_beside(program("haproxy"), "-db", "-f", f"{port}.cfg")
        eventually("HAProxy listens", lambda: listens(port))
        return port

    def await_servers(self, port: int, expected: list[str]) -> None:
        """Waits until exactly these web servers respond behind a proxy."""
        def is_reached() -> bool:
            responses = [fetch(port) for _ in range(2 * len(expected) + 1)]
            found = {body.decode().split('"')[1] if status == 200 else status for status, body in responses}
            return found == (set(expected) or {503})

        eventually(f"{len(expected)} servers respond", is_reached)

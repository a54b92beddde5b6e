# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the tests of recipes share: the text of the manual, three nodes, and other programs on 127.0.0.1."""

import contextlib
import http.client
import http.server
import json
import os
import re
import selectors
import shutil
import signal
import socket
import subprocess
import threading
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from .needs import needs, optional_module
from .patience import eventually
from .processes import LIMIT, ClientTest, Node, clean_environment, free_port

ROOT = Path(__file__).resolve().parents[2]
LOOPBACK = "127.0.0.1"
HOST_COUNTS = (0, 1, 300)  # Each recipe must work with these.


class Block(NamedTuple):
    page: str
    heading: str
    language: str
    text: str


def parse_blocks(page: str) -> list[Block]:
    """Returns the blocks of code in docs/PAGE, without the indentation that they have in a list."""
    blocks, heading = [], ""
    pattern = r"^#+ (?P<heading>[^\n]*)|^(?P<indent> *)```(?P<language>\w*)\n(?P<text>.*?)^ *```$"
    for match in re.finditer(pattern, (ROOT / "docs" / page).read_text("utf-8"), re.MULTILINE | re.DOTALL):
        if match["heading"]:
            heading = match["heading"]
        else:
            text = re.sub(f"^{match['indent']}", "", match["text"], flags=re.MULTILINE)
            blocks.append(Block(page, heading, match["language"], text))
    return blocks


def find_block(page: str, heading: str, containing: str = "") -> Block:
    blocks = [block for block in parse_blocks(page) if block.heading == heading and containing in block.text]
    assert len(blocks) == 1, f'{page} has {len(blocks)} blocks with "{containing}" below "{heading}".'
    return blocks[0]


def recipe(page: str, heading: str, containing: str = "", replace: Mapping[str, object] | None = None) -> str:
    """Returns the one block of code below a heading of docs/PAGE that contains a text.

    tests/manual looks for the calls of this function, so the first three arguments must be literals.
    replace: the addresses and paths of the test, in place of those of the example. Each must occur in the block.
    """
    return adapt(find_block(page, heading, containing).text, f'The block below "{heading}" in {page}', replace)


def example(path: str, replace: Mapping[str, object]) -> str:
    """Returns the program docs/examples/PATH, with replacements as in recipe()."""
    return adapt((ROOT / "docs/examples" / path).read_text("utf-8"), path, replace)


def adapt(text: str, origin: str, replace: Mapping[str, object] | None) -> str:
    if not replace:
        return text
    for old in replace:
        assert old in text, f'{origin} does not contain "{old}".'
    return re.sub("|".join(map(re.escape, sorted(replace, key=len, reverse=True))),
                  lambda match: str(replace[match[0]]), text)


def parse_yaml(text: str) -> list[dict]:
    return list(optional_module("yaml").safe_load_all(text))


def program(name: str) -> str:
    """Returns the path of a program in PATH or of Debian's."""
    path = shutil.which(name, path=os.environ["PATH"] + ":/usr/sbin:/sbin")
    assert path, f"There is no {name}. Run scripts/packages install test-all, or use scripts/other-programs."
    return path


def listens(port: int) -> bool:
    with contextlib.suppress(OSError), socket.create_connection((LOOPBACK, port), timeout=1):
        return True
    return False


def fetch(port: int, path: str = "/", fields: Mapping[str, str] | None = None) -> tuple[int, bytes]:
    """Returns the status and the body of a GET. The status is 0 without a response."""
    with contextlib.closing(http.client.HTTPConnection(LOOPBACK, port, timeout=LIMIT)) as connection:
        try:
            connection.request("GET", path, headers=dict(fields or {}))
            response = connection.getresponse()
            return response.status, response.read()
        except (OSError, http.client.HTTPException):
            return 0, b""


@needs("long")
class RecipeTest(ClientTest):
    def setUp(self):
        super().setUp()
        self._logs: list[Path] = []

    def start_cluster(self, *options: object, has_dns: bool = False) -> list[Node]:
        """Returns three nodes that know each other. With has_dns, each has a dns_port."""
        nodes = []
        for _ in range(3):
            dns_port = free_port()
            own = [*(["--seed", f"{LOOPBACK}:{nodes[0].port}"] if nodes else []),
                   *(["--dns-port", dns_port] if has_dns else [])]
            node = self.new_node(*options, *own)
            node.dns_port = dns_port
            if "--cluster-key-file" in options:
                key = options[options.index("--cluster-key-file") + 1]
                node.token = subprocess.run([self.nesoid, "--cluster-key-file", key, "--admin-token"], check=True,
                                            text=True, stdout=subprocess.PIPE, env=clean_environment()).stdout.strip()
            node.start()
            nodes.append(node)
        self.await_members(nodes)
        return nodes

    def await_members(self, nodes: list[Node]) -> None:
        """A member counts for copies only once its release is known, which can be after its first heartbeat."""
        for node in nodes:
            eventually("the nodes know each other", lambda: [
                one["state"] for one in node.get("/cluster")["members"] if one["version"]] == ["alive"] * 3)

    def set_hosts(self, nodes: list[Node], service: str, hosts: Mapping[str, dict]) -> None:
        """Makes these the only hosts of a service, and waits until the nodes have them."""
        path = f"/srv/{service}"
        for name in nodes[0].get(path).keys() - hosts.keys():
            self.assertEqual(nodes[0].request("DELETE", f"{path}/{name}")[0], 204)
        for name, document in hosts.items():
            nodes[0].put(f"{path}/{name}", document)
        eventually("all nodes have the hosts", lambda: len({json.dumps(node.get(path)) for node in nodes}) == 1)

    def start_http_servers(self, handler: type[http.server.BaseHTTPRequestHandler], count: int) -> list[int]:
        """Returns the ports of some HTTP servers, which share a thread."""
        selector = self.enterContext(selectors.DefaultSelector())
        servers = [self.enterContext(http.server.HTTPServer((LOOPBACK, 0), handler)) for _ in range(count)]
        for server in servers:
            selector.register(server, selectors.EVENT_READ)
        has_ended = threading.Event()

        def serve() -> None:
            while not has_ended.is_set():
                for key, _ in selector.select(0.1):
                    key.fileobj.handle_request()

        thread = threading.Thread(target=serve)
        thread.start()
        self.addCleanup(thread.join)
        self.addCleanup(has_ended.set)
        return [server.server_port for server in servers]

    def run_beside(self, *command: object, environment: Mapping[str, str] | None = None) -> subprocess.Popen:
        """Runs a program in the test's folder until the end of the test. Its output is in its attribute log."""
        log = self.folder / f"{Path(str(command[0])).name}-{len(self._logs)}.log"
        self._logs.append(log)
        with log.open("ab") as output:  # Otherwise `cat` and another process can write at the same offset.
            process = subprocess.Popen(list(map(str, command)), stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                       cwd=self.folder, start_new_session=True,
                                       env=clean_environment({"HOME": str(self.folder), **(environment or {})}))
        process.log = log
        self.addCleanup(self._end, process)
        return process

    def _end(self, process: subprocess.Popen) -> None:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()
        if not self._outcome.success or not self._outcome.result.wasSuccessful():
            print(f"--- {process.log.name}\n{process.log.read_text(errors='replace')[-4000:]}")

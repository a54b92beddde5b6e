# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Three nodes, twelve instances of nginx under `nesoi run`, a proxy, and clients."""

import collections
import contextlib
import fcntl
import http.client
import json
import re
import subprocess
import threading
import time
from collections.abc import Iterable, Iterator
from pathlib import Path

from .needs import needs
from .patience import eventually
from .processes import Client, Node, clean_environment, free_port
from .recipes import fetch, program, recipe
from .rollouts import ROLLOUT_LIMIT, RolloutTest, ask

NAMES = [f"web{number:02}" for number in range(1, 13)]
CANARY = NAMES[0]
QUARTER = len(NAMES) // 4
NEVER = 600  # A bake time or a timeout that no test waits for

# As root, nginx gives its folders to another user, which a user namespace does not have. Other users ignore this.
OWN_USER = "user root;"
NGINX_BASICS = """
    access_log off;
    client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
"""

# shop.conf is the file of /app/shop. theme.conf comes from a template with a value of /app/theme.
NGINX = """
daemon off; master_process off; pid nginx.pid; {user}
events {{}}
http {{
    {basics}
    log_format check "{name} check $status";
    log_format status $status;
    map $args $is_check {{ health 1; }}
    map $args $is_request {{ health 0; default 1; }}
    server {{
        listen {address}:{port};
        access_log ../records check if=$is_check;
        access_log statuses status if=$is_request;
        set $name {name};
        include theme.conf;
        include shop.conf;
    }}
}}
"""
THEME = "set $color {{app/theme/color}};\n"

# The program of an instance. It needs 3 s to start, and longer while the test holds its gate.
START = """
cd "$1"
trap 'echo "$2 exit" >>../records' EXIT
trap 'exit 143' TERM
echo "$2 start" $(cat theme.conf shop.conf) >>../records
sleep 3
flock --shared gate true
"$0" -e stderr -p . -c nginx.conf &
wait $!
"""


def serving(text: str, status: int = 200) -> str:
    """Returns a file for /app/shop with which each instance responds with its name and this text."""
    return f'return {status} "$name {text}";\n'


class Load:
    """Clients that each send about five requests a second."""

    def __init__(self, port: int, names: list[str], clients: int = 4):
        self.failures: list[str] = []
        self.durations: list[float] = []
        self.responders: set[str] = set()
        self._latest: dict[str, str] = {}  # The last response of each instance
        self._port = port
        self._names = names
        self._end = threading.Event()
        self._threads = [threading.Thread(target=self._run) for _ in range(clients)]
        for thread in self._threads:
            thread.start()

    def stop(self) -> None:
        self._end.set()
        for thread in self._threads:
            thread.join()

    def await_responses(self, text: str, names: Iterable[str] = ()) -> None:
        """Waits for a new response with this text from each of these instances, or from all."""
        names = names or self._names
        self._latest = {}
        eventually(f"{names} respond with {text}", lambda: all(self._latest.get(name) == text for name in names),
                   ROLLOUT_LIMIT)

    def _run(self) -> None:
        while not self._end.wait(0.2):
            begin = time.monotonic()
            try:
                answer = ask(self._port, "GET", "/")
                if answer.status == 200:
                    name, text = answer.body.decode().split()
                    self._latest[name] = text
                    self.responders.add(name)
                else:
                    self.failures.append(f"{answer.status} {answer.body[:100]!r}")
            except (OSError, ValueError, http.client.HTTPException) as error:
                self.failures.append(repr(error))
            self.durations.append(time.monotonic() - begin)


@needs("haproxy", "long", "nginx")
class FleetTest(RolloutTest):
    """Each test begins with instances that respond with "first"."""

    names = NAMES
    kills_leader = False

    def setUp(self):
        super().setUp()
        self.addCleanup(self._print_logs_after_failure)
        (self.folder / "records").touch()
        self.start_nodes()
        self.put_file("theme", "yaml", "color: blue\n")
        self.store_shop()
        (self.folder / "theme.mustache").write_text(THEME)
        self.ports: dict[str, int] = {}
        self.instances = {name: self.start_instance(name) for name in self.names}
        self.await_hosts(self.names)
        self._first_record = len(self.records())

    def start_nodes(self, *options: object) -> None:
        self.dns_ports = [free_port() for _ in range(3)]
        self.nodes = self.start_cluster(*(["--dns-port", port, *options] for port in self.dns_ports))
        self.leader = self.await_leader(self.nodes)
        self.live_nodes = list(self.nodes)
        # All clients prefer the leader, so they lose their node together with it.
        urls = [node.url for node in sorted(self.nodes, key=lambda node: node is not self.leader)]
        self.environment = {"NESOI_NODE": ",".join(urls), "XDG_CACHE_HOME": str(self.folder / "cache")}

    def store_shop(self) -> None:
        self.put_file("shop", "text", serving("first"))

    def prepare_nginx(self, name: str, address: str = "127.0.0.1") -> tuple[Path, int]:
        """Returns the folder and the port of a new instance."""
        folder, port = self.folder / name, free_port()
        folder.mkdir()
        (folder / "gate").touch()
        (folder / "statuses").touch()
        (folder / "nginx.conf").write_text(
            NGINX.format(user=OWN_USER, basics=NGINX_BASICS, address=address, port=port, name=name))
        self.ports[name] = port
        return folder, port

    def start_instance(self, name: str, *options: object) -> Client:
        folder, port = self.prepare_nginx(name)
        url = f"http://127.0.0.1:{port}/"
        return self.start_nesoi("run", "--app", f"shop={folder}/shop.conf",
                                "--template", f"{self.folder}/theme.mustache={folder}/theme.conf",
                                "--on-change", "restart", "--fallback", "5m", *options,
                                "--srv", f"shop/{name}", "--endpoint", f"http={url}", "--check", f"{url}?health",
                                "--", "sh", "-c", START, program("nginx"), folder, name)

    def start_nesoi(self, *arguments: object) -> Client:
        return self.start_client(None, *arguments, environment=self.environment)

    def run_nesoi(self, *arguments: object, text: str = "") -> str:
        """Runs a command that must succeed, and returns its output."""
        result = self.call(None, *arguments, text=text, environment=self.environment)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def put_file(self, application: str, file_format: str, text: str) -> None:
        self.run_nesoi("put", f"/app/{application}/config", "--format", file_format, "--copies", 3, text=text)

    def start_haproxy_and_load(self) -> None:
        port, file = free_port(), self.folder / "haproxy.cfg"
        file.write_text(recipe("guides/discovery.md", "HAProxy", "server-template", {
            ":8080": f"127.0.0.1:{port}",
            **{f"10.0.0.{number}:8553": f"127.0.0.1:{dns}" for number, dns in enumerate(self.dns_ports, 1)}}))
        haproxy = Client([program("haproxy"), "-db", "-f", file], self.folder / "haproxy.log", clean_environment())
        self.addCleanup(haproxy.kill)
        self.start_load(port)

    def start_load(self, port: int) -> None:
        eventually("the proxy serves", lambda: fetch(port)[0] == 200)
        self.load = Load(port, self.names)
        self.addCleanup(self.load.stop)
        self.load.await_responses("first")
        self._loaded_since = time.monotonic()

    def start_rollout(self, application: str, text: str, *options: object) -> Client:
        file = self.folder / ("new.yaml" if application == "theme" else "new.txt")
        file.write_text(text)
        return self.start_nesoi("rollout", f"/app/{application}", file, *options)

    def kill_leader_if_wanted(self) -> None:
        """It stays down for the rest of the test."""
        if self.kills_leader:
            leader = self.await_leader(self.nodes)
            leader.kill()
            self.live_nodes.remove(leader)

    @contextlib.contextmanager
    def gate(self, name: str) -> Iterator[None]:
        """Meanwhile this instance cannot finish a start."""
        with (self.folder / name / "gate").open() as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            yield

    def records(self) -> list[list[str]]:
        """Returns what the instances have noted, in the order in which it happened: name, event and detail."""
        lines = (self.folder / "records").read_text().split("\n")[:-1]
        return [(line + " ").split(" ", 2) for line in lines]

    def count_starts(self, text: str) -> collections.Counter:
        """Returns how often each instance was started with this text in its configuration."""
        return collections.Counter(re.findall(rf"(\S+) start .*{text}", (self.folder / "records").read_text()))

    def count_most_down(self, among: Iterable[str] = ()) -> int:
        """An instance is down from the exit of its program until the next program has passed a health check."""
        states, most = dict.fromkeys(self.names, "up"), 0
        for name, event, detail in self.records()[self._first_record:]:
            if event != "check":
                states[name] = event
            elif states[name] != "exit":
                states[name] = "up" if int(detail) == 200 else "unhealthy"
            most = max(most, sum(states[one] != "up" for one in among or states))
        return most

    def await_start(self, name: str, text: str, count: int = 1) -> None:
        eventually(f"{name} starts with {text}", lambda: self.count_starts(text)[name] >= count, ROLLOUT_LIMIT)

    def await_hosts(self, names: list[str]) -> None:
        for node in self.live_nodes:
            eventually(f"the live hosts are {names}", lambda: node.alive_hosts() == names)

    def await_state(self, application: str, state: str) -> dict:
        path = f"/app/{application}/rollout"
        for node in self.live_nodes:
            eventually(f"the rollout is {state}",
                       lambda: json.loads(node.request("GET", path)[1]).get("state") == state)
        return self.live_nodes[0].get(path)

    def assert_exits(self, command: Client, code: int) -> None:
        self.assertEqual(command.process.wait(ROLLOUT_LIMIT), code, command.output())

    def assert_promoted(self, command: Client, names: list[str]) -> dict:
        self.assert_exits(command, 0)
        for node in self.live_nodes:
            eventually("the node has the change", lambda: node.get("/app/shop")["config"] == serving("good"))
            self.assertEqual(len(node.get("/app/shop/history")), 2)
        self.load.await_responses("good", names)
        self.assertEqual(self.count_starts("good"), dict.fromkeys(self.names, 1))  # The promotion restarts none.
        self.assertEqual(self.count_starts("first"), dict.fromkeys(self.names, 1))
        return self.await_state("shop", "promoted")

    def assert_rolled_back(self, application: str, command: Client, cause: str) -> dict:
        """Returns the failure of the rollout."""
        canary, count = self.names[0], len(self.names)
        self.assert_exits(command, 1)
        self.assertIn(f"{count - 1} of {count} instances never got the change", command.output())
        failure = self.await_state(application, "taken-back")["failure"]
        self.assertEqual((failure["host"], failure["cause"]), (f"/srv/shop/{canary}", cause))
        self.load.await_responses("first")
        self.assertEqual(self.count_starts("bad"), {canary: 1})
        self.assertEqual(self.count_starts(""), dict.fromkeys(self.names, 1) | {canary: 3})
        self.assertEqual(len(self.live_nodes[0].get(f"/app/{application}/history")), 1)
        self.assert_no_outage(1)
        return failure

    def end_load(self, more: str = "") -> None:
        """Prints the figures of the test, and checks that each `nesoi run` is still there."""
        self.load.stop()
        print(f"{self.id()}: {len(self.load.durations)} requests in {time.monotonic() - self._loaded_since:.1f} s, "
              f"{len(self.load.failures)} failed, the slowest took {max(self.load.durations):.2f} s{more}\n",
              end="", flush=True)
        self.assertEqual([name for name, one in self.instances.items() if one.process.poll() is not None], [])

    def assert_no_outage(self, max_down: int) -> None:
        self.end_load(f", at most {self.count_most_down()} down at once")
        self.assertEqual(self.load.failures, [])
        self.assertIn(self.count_most_down(), range(1, max_down + 1))

    def _print_logs_after_failure(self) -> None:
        if self._outcome.result.wasSuccessful():
            return
        lines = [f"--- {self.id()}", *(" ".join(record) for record in self.records() if record[1] != "check")]
        for log in sorted(self.folder.glob("*.log")):
            lines += [f"--- {log.name}", *log.read_text(errors="replace").splitlines()[-30:]]
        print("\n".join(lines), flush=True)


@needs("openssl", cores=0.5)  # Scrapes and TLS handshakes have deadlines of about a second.
class SecureFleetTest(FleetTest):
    """Its nodes have a cluster key and HTTPS."""

    addresses: list[str] = []  # The certificate has these besides 127.0.0.1.

    def start_nodes(self, *options: object) -> None:
        key, self._certificate = self.folder / "key", self.folder / "cert.pem"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True)
        self._admin = subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"], text=True)
        (self.folder / "admin.token").write_text(self._admin)
        self.issue_certificate()
        super().start_nodes("--cluster-key-file", key, "--tls-cert", self._certificate,
                            "--tls-key", self.folder / "key.pem", *options)
        self.environment |= {"NESOI_CA": str(self._certificate), "NESOI_TOKEN_FILE": str(self.folder / "admin.token")}

    def issue_certificate(self, has_expired: bool = False) -> None:
        names = ",".join(f"IP:{address}" for address in ["127.0.0.1", *self.addresses])
        subprocess.run([*(["faketime", "-40 days"] if has_expired else []),
                        program("openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
                        "-nodes", "-subj", "/CN=nesoi", "-addext", f"subjectAltName={names}", "-keyout", "key.pem",
                        "-days", "30", "-out", self._certificate], cwd=self.folder, check=True, capture_output=True)

    def new_node(self, *options: object) -> Node:
        node = super().new_node(*options)
        node.certificate, node.token = self._certificate, self._admin.strip()
        return node

    def administer(self, *arguments: object) -> str:
        return self.run_nesoi(*arguments, "--copies", 3, "--token-file", self.folder / "admin.token")

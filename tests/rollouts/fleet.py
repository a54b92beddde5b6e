# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Twelve instances of nginx under `nesoi run`, behind HAProxy, under steady load."""

import collections
import contextlib
import fcntl
import http.client
import shutil
import threading
from collections.abc import Iterator

from common import ROLLOUT, ROLLOUT_LIMIT, RolloutTest, ask
from patience import eventually
from processes import Client, Node, clean_environment, free_port

NAMES = [f"web{number:02}" for number in range(1, 13)]
TTL = 6  # seconds. That of the first instance, which needs this time to give up a change that fails its check.
NEVER = 600  # A bake, a timeout or a ttl that the test does not wait for

# The application's file is a part of the configuration of nginx.
FIRST = 'return 200 "$name first";\n'
ENDS = 'retunr 200 "$name bad";\n'
FAILS = 'return 500 "$name bad";\n'
GOOD = 'return 200 "$name good";\n'

NGINX = """
daemon off; master_process off; pid nginx.pid;
events {{}}
http {{
    access_log off;
    client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
    server {{ listen 127.0.0.1:{port}; set $name {name}; include shop.conf; }}
}}
"""

# Notes the configuration of each start, and waits while the test holds the gate.
START = 'cd "$1" && cat shop.conf >>starts && flock --shared ../gate true && exec "$0" -e stderr -p . -c nginx.conf'

HAPROXY = """
defaults
    mode http
    timeout connect 60s
    timeout check 60s
    timeout client 60s
    timeout server 60s
resolvers nesoi
{nameservers}
    accepted_payload_size 65535
    hold obsolete 30s
    timeout resolve 200ms
frontend clients
    bind 127.0.0.1:{port}
    default_backend shop
backend shop
    retries 20
    option redispatch 1
    retry-on all-retryable-errors
    server-template web 20 _http._tcp.shop.srv.nesoi.internal check inter 1s fastinter 100ms downinter 100ms \
resolvers nesoi resolve-opts allow-dup-ip init-addr none
"""


def program(name: str) -> str:
    path = shutil.which(name, path="/usr/sbin:/usr/bin:/sbin:/bin")
    assert path, f"There is no {name}; scripts/packages install test installs it."
    return path


class Load:
    """Sends up to 50 requests a second, one after the other."""

    def __init__(self, port: int):
        self.failures: list[str] = []
        self.answered = 0
        self.latest: dict[str, str] = {}  # The last response of each instance.
        self._port = port
        self._end = threading.Event()
        self._thread = threading.Thread(target=self._run)
        self._thread.start()

    def stop(self) -> None:
        self._end.set()
        self._thread.join()

    def await_all(self, text: str) -> None:
        self.latest = {}
        eventually(f"all instances respond with {text}", lambda: self.latest == dict.fromkeys(NAMES, text))

    def _run(self) -> None:
        while not self._end.wait(0.02):
            try:
                answer = ask(self._port, "GET", "/")
            except (OSError, http.client.HTTPException) as error:
                self.failures.append(repr(error))
                continue
            if answer.status != 200:
                self.failures.append(f"{answer.status} {answer.body[:100]!r}")
                continue
            name, text = answer.body.decode().split()
            self.latest[name] = text
            self.answered += 1


class Fleet(RolloutTest):
    def test_bad_changes_reach_one_instance_and_a_good_one_all(self) -> None:
        try:
            self.roll_out_all_changes()
        except Exception:
            for log in sorted(self.folder.glob("*.log")):
                print(f"--- {log.name}:", *log.read_text(errors="replace").splitlines()[-20:], sep="\n")
            raise

    def roll_out_all_changes(self) -> None:
        dns_ports = [free_port() for _ in range(3)]
        self.nodes = self.start_cluster(*(["--dns-port", port] for port in dns_ports))
        self.environment = {"NESOI_NODE": ",".join(node.url for node in self.nodes)}
        self.send(self.nodes[0], 201, "PUT", "/app/shop/config?format=text&copies=3", FIRST.encode())
        (self.folder / "gate").touch()
        self.instances = [self.start_instance(name) for name in NAMES]
        watcher = self.start_client(None, "watch", "/app/shop", environment=self.environment)
        watcher.await_output("first")
        self.await_registration()
        load = Load(self.start_haproxy(dns_ports))
        self.addCleanup(load.stop)
        load.await_all("first")

        for kills_leader in (False, True):
            for text, cause in (ENDS, "exit"), (FAILS, "check"):
                self.check_is_taken_back(text, cause, kills_leader)
                load.await_all("first")

        command = self.start_rollout(GOOD, "--bake", 1, "--timeout", NEVER)
        self.assertEqual(command.process.wait(ROLLOUT_LIMIT), 0, command.output())
        load.await_all("good")
        watcher.await_output("good")
        load.stop()
        self.assertEqual(load.failures, [])
        self.assertNotIn("bad", watcher.output())
        self.assertEqual(self.count_starts(GOOD), dict.fromkeys(NAMES, 1))  # The promotion restarts none.
        self.assertEqual(self.count_starts(FIRST), dict.fromkeys(NAMES, 1) | {NAMES[0]: 5})
        self.assertEqual([instance.process.poll() for instance in self.instances], [None] * len(NAMES))
        for node in self.nodes:
            eventually("the node has the good version", lambda: node.get("/app/shop")["config"] == GOOD)
            self.assertEqual(len(node.get("/app/shop/history")), 2)
        print(f"\n    {load.answered} requests, none failed", flush=True)

    def check_is_taken_back(self, text: str, cause: str, kills_leader: bool) -> None:
        leader = self.await_leader(self.nodes)
        before = self.count_starts(text)
        with self.gate():
            # Without a timeout, the check fails after the ttl, also if the instance still waits at the gate.
            command = self.start_rollout(text, "--bake", NEVER, *(["--timeout", NEVER] if cause == "exit" else []))
            eventually("an instance starts with the change", lambda: self.count_starts(text) != before)
            if kills_leader:
                self.await_state(self.nodes, "running")
                leader.kill()
        self.assertEqual(command.process.wait(ROLLOUT_LIMIT), 1, command.output())
        self.assertIn("11 of 12 instances never got the change", command.output())
        if kills_leader:
            leader.start()
        failure = self.await_state(self.nodes, "taken-back")["failure"]
        self.assertEqual(failure["host"], f"/srv/shop/{NAMES[0]}")
        # At a restart, nesoi waits only two seconds for the deletion of its host, which otherwise expires.
        may_expire = "could not be deleted" in self.instances[0].output()
        self.assertIn(failure["cause"], (cause, "expired") if may_expire else (cause,))
        self.assertEqual(self.count_starts(text) - before, {NAMES[0]: 1})
        self.await_leader(self.nodes)
        self.await_registration()

    def start_instance(self, name: str) -> Client:
        folder, port = self.folder / name, free_port()
        folder.mkdir()
        (folder / "starts").touch()
        (folder / "nginx.conf").write_text(NGINX.format(port=port, name=name))
        url = f"http://127.0.0.1:{port}/"
        return self.start_client(None, "run", "--app", f"shop={folder}/shop.conf", "--on-change", "restart",
                                 "--srv", f"shop/{name}", "--endpoint", f"http={url}", "--check", url,
                                 "--ttl", TTL if name == NAMES[0] else NEVER,
                                 "--", "sh", "-c", START, program("nginx"), folder, environment=self.environment)

    def start_haproxy(self, dns_ports: list[int]) -> int:
        """Returns its port when it serves requests."""
        port, file = free_port(), self.folder / "haproxy.cfg"
        nameservers = "\n".join(f"    nameserver node{dns} tcp@127.0.0.1:{dns}" for dns in dns_ports)
        file.write_text(HAPROXY.format(nameservers=nameservers, port=port))
        haproxy = Client([program("haproxy"), "-db", "-f", file], self.folder / "haproxy.log", clean_environment())
        self.addCleanup(haproxy.kill)

        def serves() -> bool:
            assert haproxy.process.poll() is None, haproxy.output()
            with contextlib.suppress(OSError):
                return ask(port, "GET", "/").status == 200
            return False

        eventually("HAProxy serves", serves)
        return port

    def start_rollout(self, text: str, *options: object) -> Client:
        file = self.folder / "new.txt"
        file.write_text(text)
        return self.start_client(None, "rollout", "/app/shop", file, *options, environment=self.environment)

    @contextlib.contextmanager
    def gate(self) -> Iterator[None]:
        """Meanwhile an instance that starts waits before it runs nginx."""
        with (self.folder / "gate").open() as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            yield

    def count_starts(self, text: str) -> collections.Counter:
        """Returns how often each instance was started with this configuration."""
        return +collections.Counter({name: (self.folder / name / "starts").read_text().count(text) for name in NAMES})

    def await_registration(self) -> None:
        for node in self.nodes:
            eventually("all instances are registered", lambda: node.alive_hosts() == NAMES)

    def await_state(self, nodes: list[Node], state: str) -> dict:
        for node in nodes:
            eventually(f"the rollout is {state}", lambda: ask(node.port, "GET", ROLLOUT).json().get("state") == state)
        return nodes[0].get(ROLLOUT)

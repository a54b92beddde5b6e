# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Twelve instances on three nodes keep serving while their token gets new secrets."""

import itertools
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

from support.patience import eventually
from support.processes import Node, free_port
from support.recipes import LOOPBACK, fetch

from .identities import IdentityTest, replace_file

HOSTS = [f"web{number:02}" for number in range(12)]
TTL = 15  # seconds
OVERLAP = 8  # seconds


class Rotation(IdentityTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.start_cluster_with_key()
        self.urls = ",".join(node.url for node in self.nodes)
        self.environment |= {"NESOI_NODE": self.urls,
                             "NESOI_TOKEN_FILE": str(replace_file(self.folder / "admin.token", self.nodes[0].token))}
        self.version = 0
        self.nodes[0].put("/app/shop", {"config": self.version})

    def token_command(self, arguments: str) -> str:
        """Returns the secret that the command prints, once all nodes know it."""
        self.shell(f"nesoi token {arguments} >output")
        secret = (self.folder / "output").read_text().strip()
        for node in self.nodes:
            self.await_status(200, node, secret)
        return secret

    def distribute(self, secret: str, hosts: list[str]) -> None:
        for name in hosts:
            replace_file(self.folder / f"{name}.token", secret)

    def start_instances(self) -> None:
        (self.folder / "healthy").touch()
        for name in HOSTS:
            port, config = free_port(), self.folder / f"{name}.json"
            client = self.start_client(
                None, "run", "--node", self.urls, "--spread", "--token-file", self.folder / f"{name}.token",
                "--app", f"shop={config}", "--on-change", "HUP", "--srv", f"shop/{name}", "--ttl", TTL,
                "--endpoint", f"http=http://{LOOPBACK}:{port}/", "--check", f"http://{LOOPBACK}:{port}/health",
                *self.program("--config", config, "--port", port, "--health", self.folder / "healthy"))
            self.addCleanup(client.stop)
        eventually("all nodes list all hosts", lambda: all(node.alive_hosts() == HOSTS for node in self.nodes))

    def send_load(self, has_ended: threading.Event) -> int:
        """Looks up the hosts on each node in turn, and calls one of them. Returns the number of these calls."""
        for count, (node, name) in enumerate(itertools.cycle(itertools.product(self.nodes, HOSTS))):
            if has_ended.wait(0.01):
                return count
            secret = self.secret_of_load
            response = self.ask(node, secret, "GET", "/srv/shop?alive=true")
            if secret != self.secret_of_load:  # A slow machine may have taken longer than the overlap.
                continue
            self.assertEqual((response.status, list(response.json())), (200, HOSTS), response.body)
            self.assertEqual(fetch(urlsplit(response.json()[name]["endpoints"]["http"]).port)[0], 200)

    def await_work_of_all_instances(self) -> None:
        """Waits until each has received another change, and each node has another heartbeat of each."""
        self.version += 1
        self.nodes[0].put("/app/shop", {"config": self.version})
        self.await_event("reloaded", self.version * len(HOSTS))
        self.assertEqual({event["config"] for event in self.all_events("reloaded")[-len(HOSTS):]}, {self.version})
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: self.await_heartbeats(node, HOSTS), self.nodes))

    def await_end_of_secrets(self, secrets: list[str], earliest: float, latest: float) -> None:
        def has_ended(node: Node, secret: str) -> bool:
            is_late = time.time() > latest
            status = self.ask(node, secret).status
            self.assertIn(status, [401] if is_late else [200] if time.time() < earliest else [200, 401])
            return status == 401

        eventually("the old secrets end", lambda: time.sleep(0.1) or all(
            [has_ended(node, secret) for node in self.nodes for secret in secrets]))

    def test_instances_under_load_keep_serving(self):
        first = self.secret_of_load = self.token_command("create shop --preset instance --app shop --srv shop")
        self.distribute(first, HOSTS)
        self.start_instances()
        streams = [self.begin(node, "GET", "/events").getresponse() for node in self.nodes]
        has_ended = threading.Event()
        pool = self.enterContext(ThreadPoolExecutor())
        self.addCleanup(has_ended.set)
        load = pool.submit(self.send_load, has_ended)

        second = self.token_command("rotate shop --overlap 1h")
        self.distribute(second, HOSTS[::2])
        self.await_work_of_all_instances()

        # The second overlap shortens the first. Long polls with both old secrets are in flight when it ends.
        begin = time.time()
        third = self.secret_of_load = self.token_command(f"rotate shop --overlap {OVERLAP}s")
        end = time.time()
        self.distribute(third, HOSTS)
        self.await_end_of_secrets([first, second], begin + OVERLAP - 1, end + OVERLAP + 1)  # Nodes round to seconds.
        self.await_work_of_all_instances()

        has_ended.set()
        self.assertGreater(load.result(), 0)
        self.assertEqual((len(self.all_events("started")), self.all_events("terminated")), (len(HOSTS), []))
        self.nodes[0].put("/app/end", {"config": 1})
        for stream in streams:
            with stream:
                lines = list(itertools.takewhile(lambda line: b"/app/end" not in line, stream))
            kinds = {line.split()[1] for line in lines if line.startswith(b"event:")}
            self.assertEqual(kinds - {b"position", b"created"}, {b"replaced"}, "A host has expired or was deleted.")

    def test_revoke_ends_both_secrets(self):
        secrets = [self.token_command("create shop --preset reader"), self.token_command("rotate shop --overlap 1h")]
        pairs = list(itertools.product(self.nodes, secrets))
        self.assertEqual({self.ask(*pair).status for pair in pairs}, {200})
        self.shell("nesoi token revoke shop --copies 3")
        for pair in pairs:
            self.await_status(401, *pair)

        self.token_command("create shop --preset reader")
        self.nodes[1].kill()
        self.nodes[1].start()
        self.assertEqual({self.ask(*pair).status for pair in pairs}, {401})

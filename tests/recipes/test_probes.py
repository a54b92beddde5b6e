# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What probes, Prometheus and other nodes get from a node whose clients have reached its limits."""

import contextlib
import http.client
import os
import resource
import socket
import ssl
import subprocess
import threading
from collections.abc import Callable, Iterator

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Node, clean_environment, free_port
from support.recipes import LOOPBACK, RecipeTest

PROBES = ("/livez", "/readyz", "/metrics")
CROWD = "127.0.0.2"  # The address of ordinary clients.
FILES = 512  # Half of them are for clients.


class FullNode(RecipeTest):
    def setUp(self):
        super().setUp()
        hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
        self.tls: ssl.SSLContext | None = None  # Of ordinary clients.

    def limit_open_files(self) -> None:
        wrapper = self.folder / "nesoid"
        wrapper.write_text(f'#!/bin/sh\nulimit -n {FILES} && exec "{self.nesoid}" "$@"\n')
        wrapper.chmod(0o755)
        self.nesoid = wrapper

    def run_nesoid(self, *options: object) -> str:
        return subprocess.run([self.nesoid, *options], check=True, text=True, capture_output=True,
                              env=clean_environment()).stdout

    def connect(self, node: Node, source: str = CROWD, tls: ssl.SSLContext | None = None) -> socket.socket:
        connection = socket.create_connection((LOOPBACK, node.port), LIMIT, (source, 0))
        return tls.wrap_socket(connection, server_hostname=LOOPBACK) if tls else connection

    def ask(self, connection: socket.socket, path: str) -> http.client.HTTPResponse:
        connection.sendall(f"GET {path} HTTP/1.1\r\nHost: node\r\n\r\n".encode())
        response = http.client.HTTPResponse(connection)
        response.begin()
        response.read()
        return response

    def status(self, node: Node, path: str, source: str = CROWD, tls: ssl.SSLContext | None = None) -> int:
        """Returns 0 without a response."""
        with contextlib.suppress(OSError, http.client.HTTPException), self.connect(node, source, tls) as connection:
            return self.ask(connection, path).status
        return 0

    def fill(self, node: Node, limit: int) -> list[socket.socket]:
        """Takes all places for clients."""
        clients = []

        def is_full() -> bool:
            while len(clients) < limit:
                client = self.enterContext(self.connect(node, tls=self.tls))
                if self.ask(client, "/app").status == 503:  # An earlier connection is still being closed.
                    client.close()
                    return False
                clients.append(client)
            return True

        eventually("the node is full", is_full)
        return clients

    @contextlib.contextmanager
    def repeating(self, *actions: Callable[[], object]) -> Iterator[None]:
        has_ended = threading.Event()

        def repeat(action: Callable[[], object]) -> None:
            while not has_ended.is_set():
                action()

        threads = [threading.Thread(target=repeat, args=[action]) for action in actions]
        for thread in threads:
            thread.start()
        try:
            yield
        finally:
            has_ended.set()
            for thread in threads:
                thread.join()

    def test_only_probes_are_served_beyond_the_limit(self):
        node = self.start_node("--max-connections", 3)
        clients = self.fill(node, 3)
        for path in (*PROBES, "/readyz/", "/metrics?name=value"):
            with self.connect(node) as connection:
                response = self.ask(connection, path)
                self.assertEqual((response.status, response.getheader("Connection")), (200, "close"), path)
        for path in ("/app", "/events", "/cluster", "/cluster/compare", "/livez/../app", "/livezz"):
            self.assertEqual(self.status(node, path), 503, path)
        with self.connect(node) as connection, connection.makefile("rb") as responses:
            connection.sendall(b"GET /livez HTTP/1.1\r\nHost: node\r\n\r\nGET /events HTTP/1.1\r\nHost: node\r\n\r\n")
            self.assertEqual(responses.read().count(b"HTTP/1.1 "), 1)
        self.assertEqual(node.log().count("has reached its connection limit of 3"), 1)
        clients.pop().close()
        eventually("a client is served again", lambda: self.status(node, "/app") == 200)

    def test_idle_and_insistent_clients_leave_room_for_probes(self):
        self.limit_open_files()
        dns_port = free_port()
        node = self.start_node("--dns-port", dns_port)
        self.fill(node, FILES // 2)
        for _ in range(FILES):
            self.enterContext(socket.create_connection((LOOPBACK, dns_port), LIMIT))
        slow_probe = self.enterContext(self.connect(node, LOOPBACK))  # From there, the test has asked for /readyz.
        for _ in range(100):
            self.enterContext(self.connect(node))
        self.assertEqual(self.ask(slow_probe, "/livez").status, 200)

        statuses = set()
        with self.repeating(*[lambda: statuses.add(self.status(node, "/app"))] * 4):
            for start in (b"", b"G", b"GET /app", b"GET /app HTTP/1.1\r\nHost: node\r\n\r\n"):
                for _ in range(100):
                    with contextlib.suppress(ConnectionError):
                        self.enterContext(self.connect(node)).sendall(start)
                for path in PROBES * 5:
                    self.assertEqual(self.status(node, path), 200, (start, path))
            eventually("a client is refused", lambda: 503 in statuses)
        self.assertLessEqual(statuses, {0, 503})
        self.assertNotIn("Cannot accept", (self.folder / f"{node.port}.log").read_text())

    @needs("openssl")
    def test_handshakes_of_clients_leave_room_for_probes(self):
        certificate, key = self.folder / "cert.pem", self.folder / "key.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=node", "-addext",
                        f"subjectAltName=IP:{LOOPBACK}", "-keyout", key, "-out", certificate],
                       check=True, capture_output=True, env=clean_environment())
        self.tls = ssl.create_default_context(cafile=certificate)
        self.limit_open_files()
        cluster_key = self.folder / "cluster.key"
        self.run_nesoid("--new-cluster-key", cluster_key)
        node = self.new_node("--max-connections", 3, "--tls-cert", certificate, "--tls-key", key,
                             "--cluster-key-file", cluster_key)
        node.token = self.run_nesoid("--cluster-key-file", cluster_key, "--admin-token").strip()
        node.certificate = certificate
        node.start()
        node.put("/tokens/anonymous", {"allow": {"/": "read"}})
        self.fill(node, 3)
        self.assertEqual(self.status(node, "/app", tls=self.tls), 503)
        self.assertEqual(self.status(node, "/metrics", "127.0.0.3", self.tls), 200)

        def sit() -> None:
            with contextlib.suppress(OSError):
                self.enterContext(self.connect(node, tls=self.tls))

        with self.repeating(sit, lambda: self.status(node, "/livez", tls=self.tls)):
            eventually("the handshakes of clients are refused", lambda: self.status(node, "/app", tls=self.tls) == 0)
            for _ in range(5):
                self.assertEqual(self.status(node, "/livez", "127.0.0.4"), 200)
                self.assertEqual(self.status(node, "/readyz", "127.0.0.4", self.tls), 200)
                self.assertEqual(self.status(node, "/metrics", "127.0.0.3", self.tls), 200)

    def test_a_new_node_copies_the_data_of_a_full_one(self):
        full = self.start_node("--max-connections", 3)
        written = full.put("/app/shop", {"config": os.urandom(100_000).hex()})
        self.fill(full, 3)
        new = self.start_node("--seed", f"{LOOPBACK}:{full.port}", "--begin-alone", "never")
        self.assertEqual(new.get("/app/shop"), written)
        self.assertEqual(self.status(full, "/app"), 503)

    def test_memory_for_clients_does_not_limit_other_nodes(self):
        full = self.start_node("--max-input-buffered", "64K", "--max-output-buffered", "64K")
        for number in range(10):
            full.put(f"/app/a{number}", {"config": os.urandom(10_000).hex()})
        self.assertEqual(self.status(full, "/app"), 503)
        new = self.start_node("--seed", f"{LOOPBACK}:{full.port}", "--begin-alone", "never")
        self.assertEqual(len(new.get("/app")), 10)

        self.assertEqual(full.request("PUT", "/app/large", {"name": "large", "config": "x" * 500_000})[0], 503)
        self.assertIn(full.request("POST", "/cluster/compare", "x" * 500_000)[0], (400, 403))  # Read, but not valid.

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A node that can open no file keeps running, and recovers. See docs/internals/load.md#nodes."""

import contextlib
import http.client
import json
import resource
import socket
import ssl
import subprocess
from collections.abc import Iterator

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Node
from support.recipes import program
from support.rollouts import RolloutTest


class Connection(http.client.HTTPConnection):
    """One that the node has already accepted."""

    def __init__(self, node: Node):
        super().__init__("127.0.0.1", node.port, timeout=LIMIT)
        self.ask("GET", "/livez")

    def ask(self, method: str, target: str, document: object = None) -> int:
        self.request(method, target, json.dumps(document) if document else None)
        with self.getresponse() as response:
            response.read()
            return response.status


@contextlib.contextmanager
def no_descriptors(node: Node) -> Iterator[None]:
    """The node never closes its first descriptors. With a lower limit, poll() would refuse its list."""
    limits = resource.prlimit(node.pid, resource.RLIMIT_NOFILE)
    resource.prlimit(node.pid, resource.RLIMIT_NOFILE, (6, limits[1]))
    yield
    eventually("a thread waits", lambda: "too many files are open" in node.log())
    resource.prlimit(node.pid, resource.RLIMIT_NOFILE, limits)


@needs("long")
class NoDescriptors(RolloutTest):
    def connect(self, node: Node) -> Connection:
        return self.enterContext(contextlib.closing(Connection(node)))

    def test_only_requests_that_need_one_fail_or_wait(self):
        node = self.start_node()
        small, large = self.connect(node), self.connect(node)
        with no_descriptors(node):
            large.request("PUT", "/app/large", json.dumps({"name": "large", "config": "x" * 100_000}))
            self.assertEqual(small.ask("PUT", "/app/shop", {"name": "shop", "config": 1}), 201)
            self.assertEqual(small.ask("GET", "/app/shop/history"), 503)
        self.assertEqual(large.getresponse().status, 201)
        self.assertEqual(len(node.get("/app/shop/history")), 1)
        self.assertNotIn("damaged", node.log())

    def test_a_node_meets_its_first_peer(self):
        node = self.start_node("--gossip-interval", 100)
        other = self.start_node("--gossip-interval", 100)
        other.put("/app/shop", {"config": 1})
        other.kill()
        with no_descriptors(node):
            other.start("/livez", ["--seed", f"127.0.0.1:{node.port}"])
        eventually("the node has fetched the data", lambda: node.request("GET", "/app/shop")[0] == 200)

    @needs("openssl")
    def test_the_first_notification_by_https_arrives_later(self):
        subprocess.run([program("openssl"), "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=hook",
                        "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", "key.pem", "-out", "cert.pem"],
                       cwd=self.folder, check=True, capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.folder / "cert.pem", self.folder / "key.pem")
        receiver = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        receiver.settimeout(1)

        def is_notified() -> bool:
            with contextlib.suppress(OSError), context.wrap_socket(receiver.accept()[0], server_side=True) as sender:
                return sender.recv(4) == b"POST"
            return False

        node = self.new_node()
        node.start(environment={"SSL_CERT_FILE": str(self.folder / "cert.pem")})
        node.put("/app/shop", {"config": 1})
        connection = self.connect(node)
        with no_descriptors(node):
            hook = {"name": "a", "endpoint": f"https://127.0.0.1:{receiver.getsockname()[1]}/"}
            self.assertEqual(connection.ask("PUT", "/app/shop/web-hooks/a", hook), 201)
            self.assertEqual(connection.ask("PUT", "/app/shop", {"name": "shop", "config": 2}), 200)
        eventually("the notification arrives", is_notified)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the tests of JWTs and rotations share."""

import http.client
import json
from pathlib import Path

from support.needs import needs
from support.patience import eventually
from support.processes import Node
from support.situations import SituationTest
from support.transfers import Response, TransferTest

from .issuer import Issuer

READ_SHOP = {"/app/shop": "read"}


def replace_file(file: Path, text: str) -> Path:
    """Changes the file in one step, as Kubernetes does."""
    new = file.with_suffix(".new")
    new.touch(0o600)
    new.write_text(text)
    return new.replace(file)


class IdentityTest(TransferTest, SituationTest):
    def ask(self, node: Node, token: str, method: str = "GET", target: str = "/", document: object = None) -> Response:
        body = None if document is None else json.dumps(document)
        return self.finish(self.begin(node, method, target, body, token=token))

    def finish(self, connection: http.client.HTTPConnection) -> Response:
        with connection.getresponse() as received:
            response = Response(received.status, received.headers, received.read())
        connection.close()
        return response

    def await_status(self, status: int, node: Node, token: str) -> None:
        eventually(f"{node.url} responds with {status}", lambda: self.ask(node, token).status == status)

    def await_end(self, stream: http.client.HTTPResponse) -> bytes:
        """Returns the rest of an event stream, which the node must close."""
        received = bytearray()

        def has_ended() -> bool:
            try:
                part = stream.read1()
            except (http.client.IncompleteRead, ConnectionError):
                return True
            received.extend(part)
            return not part

        with stream:
            eventually("the event stream ends", has_ended)
        return bytes(received)

    def await_heartbeats(self, node: Node, hosts: list[str]) -> None:
        """Waits until each of these hosts of /srv/shop has sent another heartbeat."""
        def read_times() -> set[tuple[str, str]]:
            return {(name, host["updated_at"]) for name, host in node.get("/srv/shop?alive=true").items()}

        before = read_times()
        eventually("each host has a new heartbeat", lambda: {name for name, _ in read_times() - before} >= set(hosts))

    def start_cluster_with_key(self) -> list[Node]:
        self.shell("nesoid --new-cluster-key cluster.key")
        return self.start_cluster("--cluster-key-file", self.folder / "cluster.key")

    def start_issuer(self, scheme: str = "https") -> Issuer:
        issuer = Issuer(self.folder, scheme)
        issuer.start()
        self.addCleanup(issuer.stop)
        return issuer


@needs("openssl")
class IssuerTest(IdentityTest):
    """A test with an issuer, and a node that has the application shop."""

    def setUp(self):
        super().setUp()
        self.issuer = self.start_issuer()
        self.node = self.start_with_key()
        self.node.put("/app/shop", {"config": 1})

    def trust(self, allow: dict = READ_SHOP, name: str = "staff", **changes: object) -> dict:
        """Stores a token with the issuer's keys, so that the node need not fetch them."""
        trust = self.issuer.trust(keys=self.issuer.key_set(), **changes)
        del trust["ca"]
        return self.node.put(f"/tokens/{name}", {"allow": allow, "trust": trust})

    def assert_accepted(self, jwt: str) -> dict:
        """Returns what the node says about the caller."""
        return self.send(200, self.node, "GET", "/", token=jwt).json()["token"]

    def assert_refused(self, jwt: str, word: str = "") -> None:
        """word: what the explanation must contain."""
        problem = self.send(401, self.node, "GET", "/app/shop", token=jwt).json()
        self.assertEqual(problem["type"], "urn:nesoi:problem:unknown-token")
        self.assertIn(word, problem["detail"])
        self.assertNotIn(jwt, problem["detail"] + self.node.log())

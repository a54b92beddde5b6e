# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Requests with large bodies, and exports that fill a node."""

import http.client
import json
import subprocess
from dataclasses import dataclass
from email.message import Message

from .processes import LIMIT, ClientTest, Node, clean_environment


@dataclass
class Response:
    status: int
    fields: Message
    body: bytes

    def json(self):
        return json.loads(self.body)


def applications(count: int, config: object = 1) -> dict:
    return {f"/app/a{i:06}": {"config": config, "name": f"a{i:06}"} for i in range(count)}


def export_of(resources: dict) -> bytes:
    return json.dumps({"nesoi_export": 1, "resources": resources}, separators=(",", ":")).encode()


class TransferTest(ClientTest):
    def start_with_key(self, *options: object) -> Node:
        key = self.folder / "cluster.key"
        if not key.exists():
            self._run_nesoid("--new-cluster-key", key)
        node = self.start_node("--cluster-key-file", key, *options)
        node.token = self._run_nesoid("--cluster-key-file", key, "--admin-token")
        return node

    def _run_nesoid(self, *arguments: object) -> str:
        return subprocess.run([self.nesoid, *arguments], check=True, capture_output=True, text=True, timeout=LIMIT,
                              env=clean_environment()).stdout.strip()

    def begin(self, node: Node, method: str, target: str, body: object = None, fields: dict | None = None,
              token: str | None = None) -> http.client.HTTPConnection:
        """Sends a request, but does not read its response. A body that is an iterator is sent in chunks."""
        connection = http.client.HTTPConnection("127.0.0.1", node.port, timeout=4 * LIMIT)
        self.addCleanup(connection.close)
        authorization = {"Authorization": f"Bearer {token or node.token}"} if node.token else {}
        connection.request(method, target, body, authorization | (fields or {}))
        return connection

    def send(self, status: int, node: Node, method: str, target: str, *rest, **named) -> Response:
        connection = self.begin(node, method, target, *rest, **named)
        with connection.getresponse() as received:
            response = Response(received.status, received.headers, received.read())
        connection.close()
        self.assertEqual(response.status, status, response.body[:1000])
        return response

    def fill(self, node: Node, resources: dict) -> None:
        self.send(200, node, "POST", "/import", export_of(resources))

    def assert_holds(self, node: Node, resources: dict) -> None:
        self.assertTrue(node.get("/export")["resources"] == resources, "The node has other resources.")

    def spool_files(self) -> list:
        return list(self.folder.glob("*.spool-*"))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A node with secrets, for the instances that receive them."""

import contextlib
import http.client
import json
import subprocess

from support.processes import LIMIT, Node

from .candidates import CandidateTest
from .running import SHOP

FIRST, SECOND = "first 'marker' #1", "second $marker"
REFERENCE = "nesoi-secret(db)"


class DeliveryTest(CandidateTest):
    """Its node has both keys. nesoi has the token web1, which may read the secrets db* and the applications."""

    def setUp(self):
        super().setUp()
        self.allow("db*")
        self.environment["NESOI_TOKEN_FILE"] = str(self.folder / "token")

    def start_node(self, *options: object, has_key: bool = True) -> Node:
        for name in "cluster", "secrets":
            if not (self.folder / f"{name}.key").exists():
                subprocess.run([self.nesoid, f"--new-{name}-key", self.folder / f"{name}.key"], check=True, env={})
        key = ["--cluster-key-file", str(self.folder / "cluster.key")]
        node = self.new_node(*key, *(["--secrets-key-file", self.folder / "secrets.key"] if has_key else []), *options)
        node.token = subprocess.check_output([self.nesoid, *key, "--admin-token"], text=True, env={}).strip()
        node.start()
        return node

    def allow(self, secrets: str) -> None:
        rules = {"/app": "read", "/srv/shop": "write", f"/secrets/{secrets}": "read"}
        if token := self.node.put("/tokens/web1", {"allow": rules}).get("token"):
            (self.folder / "token").write_text(token)

    def send(self, method: str, path: str, body: bytes) -> dict:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=LIMIT)) as connection:
            connection.request(method, path, body, {"Authorization": f"Bearer {self.node.token}"})
            response = connection.getresponse()
            text = response.read()
        self.assertIn(response.status, (200, 201), text)
        return json.loads(text)

    def put_secret(self, value: str, name: str = "db") -> str:
        return self.send("PUT", f"/secrets/{name}", value.encode())["version"]

    def put_shop(self, config: object, **members: object) -> str:
        """Pins the latest versions."""
        document = {"name": "shop", "config": config} | members
        return self.send("PUT", f"{SHOP}?pin=latest", json.dumps(document).encode())["updated_at"]

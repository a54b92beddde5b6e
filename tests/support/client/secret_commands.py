# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A node with secrets, for the commands that store and pin them."""

import json
import subprocess

from support.processes import Client, Node

from .changes import SHOP
from .policies import PolicyTest
from .rollouts import NEVER

MAIL = "/app/mail"
FILE = "url: postgres://shop:nesoi-secret(db)@db/shop\npool: 5\n"


class SecretTest(PolicyTest):
    """The node also has a secrets key. The token ci may store secrets, and alice and bob have no rule for them."""

    def setUp(self):
        super().setUp()
        self.node.put("/tokens/ci", {"allow": {"/app": "write", "/srv": "read", "/secrets": "store"}})
        self.files = self.folder / "files"
        self.files.mkdir()
        (self.files / "shop.yaml").write_text(FILE)

    def start_keyed_node(self) -> Node:
        self.keys = ["--cluster-key-file", self.folder / "key", "--secrets-key-file", self.folder / "secrets-key"]
        subprocess.run([self.nesoid, "--new-cluster-key", self.folder / "key"], check=True)
        subprocess.run([self.nesoid, "--new-secrets-key", self.folder / "secrets-key"], check=True)
        node = self.start_node(*self.keys)
        node.token = subprocess.check_output([self.nesoid, *map(str, self.keys[:2]), "--admin-token"]).decode().strip()
        return node

    def admin(self, code: int, *arguments: object, **options) -> subprocess.CompletedProcess:
        return self.run_as("admin", code, *arguments, **options)

    def store(self, value: str = "value", name: str = "db") -> str:
        return json.loads(self.admin(0, "secret", "put", name, "--json", text=value).stdout)["version"]

    def versions(self) -> list[str]:
        return [version["version"] for version in self.node.get("/secrets/db")["versions"]]

    def pin(self, path: str = SHOP) -> str | None:
        return self.node.get(path).get("nesoi_secrets", {}).get("db")

    def use(self, *paths: str) -> None:
        for path in paths:
            self.admin(0, "put", f"{path}/config", self.files / "shop.yaml")

    def add_instance(self) -> None:
        self.base = self.node.get(SHOP)["updated_at"]
        self.report("web1")

    def report(self, *hosts, **attributes) -> None:
        super().report(*hosts, nesoi_secrets=1, **attributes)

    def start_as_ci(self, *arguments: object) -> Client:
        return self.start_client(self.node, *arguments, "--bake", 0, "--timeout", NEVER, *self.token("ci"))

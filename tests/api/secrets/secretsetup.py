# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the tests of values, pins and key files share."""

from pathlib import Path

from support.policies import PolicyTest
from support.processes import Node
from support.rollouts import Answer

NO_VERSION = "0123456789abcdef"


def reference(name: str = "db") -> str:
    return f"nesoi-secret({name})"


class SecretTest(PolicyTest):
    """A PolicyTest whose node also has a secrets key and an audit log."""

    def new_secrets_key(self, name: str) -> Path:
        self.run_nesoid("--new-secrets-key", self.folder / name)
        return self.folder / name

    def start_with_key(self, *options: object) -> Node:
        self.secrets_key, self.audit_log = self.new_secrets_key("secrets.key"), self.folder / "audit.log"
        return super().start_with_key("--secrets-key-file", self.secrets_key, "--audit-log", self.audit_log, *options)

    def add_node(self, *options: object) -> Node:
        """Adds a node that has no secrets key unless the options name one."""
        node = super().start_with_key("--seed", f"127.0.0.1:{self.node.port}", *options)
        self.await_leader([self.node, node])
        return node

    def store(self, name: str = "db", value: bytes = b"hunter2", client: str = "admin") -> str:
        """Returns the new version."""
        return self.ask(client, 201, "PUT", f"/secrets/{name}", value).json()["version"]

    def read(self, target: str, client: str = "admin", node: Node | None = None) -> Answer:
        return self.ask(client, 200, "GET", target, node=node)

    def refuse(self, status: int, kind: str, method: str, target: str, body: object = None, client: str = "admin",
               node: Node | None = None) -> str:
        """Returns the detail of the problem."""
        return self.assert_problem(self.ask(client, status, method, target, body, node=node), kind)

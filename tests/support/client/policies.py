# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Tokens for several people, and an application that a policy protects."""

import subprocess

from support.patience import eventually
from support.processes import LIMIT, Client, Node

from .changes import SHOP
from .rollouts import NEVER, ROLLOUT, RolloutTest

PROPOSAL = ROLLOUT + "/proposal"
PROMOTED = ("Step 1 of 1: web1 … done.", "Promoted. The change is stored.")
EMERGENCY = ("--emergency", "--reason", "outage")


class PolicyTest(RolloutTest):
    """Has a node with a cluster key, and the tokens admin, ci, alice and bob. The last three may write /app."""

    def setUp(self):
        super().setUp()
        self.node.kill()
        self.prepare(self.start_keyed_node())
        (self.folder / "admin").write_text(str(self.node.token))
        for name in ("ci", "alice", "bob"):
            token = self.node.put(f"/tokens/{name}", {"allow": {"/app": "write", "/srv": "read"}})["token"]
            (self.folder / name).write_text(token)

    def token(self, name: str) -> list[object]:
        return ["--token-file", self.folder / name]

    def run_as(self, name: str, code: int, *arguments: object, **options) -> subprocess.CompletedProcess:
        return self.expect(code, *arguments, *self.token(name), **options)

    def protect(self, *options: object) -> None:
        self.run_as("admin", 0, "policy", "set", "prod", "--covers", "/app/sh*", *options)

    def propose(self, *options: object) -> Client:
        client = self.start_client(None if "--node" in options else self.node, "rollout", SHOP, self.file, "--bake", 0,
                                   "--timeout", NEVER, *options, *self.token("ci"))
        client.await_output("Waiting for")
        return client

    def proposal(self) -> dict:
        return self.node.get(PROPOSAL)

    def pass_step(self) -> None:
        self.report("web1", version=self.await_state("running"))

    def start_peer(self) -> Node:
        """Returns a node that has all data, and that leads only if the first one has failed."""
        peer = self.start_node("--cluster-key-file", self.folder / "key", "--gossip-interval", 100, "--priority", -1,
                               "--seed", f"127.0.0.1:{self.node.port}")
        peer.token = self.node.token
        eventually("the new node has the application", lambda: peer.request("GET", SHOP)[0] == 200, LIMIT)
        return peer

    def await_levels(self, *nodes: Node) -> None:
        def knows_all(node: Node) -> bool:
            return sum(member["level"] > 0 for member in node.get("/cluster")["members"]) == len(nodes)
        eventually("the nodes know each other's level", lambda: all(map(knows_all, nodes)), LIMIT)

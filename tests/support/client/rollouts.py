# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Rollouts whose hosts are written by the tests, which so decide when an instance reports what."""

import json

from support.patience import eventually
from support.processes import LIMIT, Client, Node

from .changes import CONFIG, SHOP, ChangeTest

ROLLOUT = "/app/shop/rollout"
OLD = b"pool:\n  max: 20\n"
NEW = b"pool:\n  max: 2000  # larger\n"
DIFFERENCE = "pool.max: 20 → 2000"
NEVER = 3600  # A bake, a timeout or a ttl that no test waits for


class RolloutTest(ChangeTest):
    def setUp(self):
        super().setUp()
        self.file = self.folder / "application.yml"
        self.file.write_bytes(NEW)
        self.prepare(self.node)

    def prepare(self, node: Node) -> None:
        self.node = node
        file = {"nesoi_file": 1, "format": "yaml", "text": OLD.decode()}
        self.base = node.put(SHOP, {"config_file": file})["updated_at"]

    def report(self, *hosts: str, version: str | None = None, refused: str | None = None, **attributes) -> None:
        """Writes hosts as nesoi run does. refused: the cause for which they have refused the present rollout."""
        if refused:
            attributes["refused"] = {SHOP: {"version": self.rollout()["version"], "cause": refused, "detail": "No."}}
        for host in hosts:
            self.node.put(f"/srv/shop/{host}",
                          {"endpoints": {}, "nesoi_rollout": 1, "using": {SHOP: version or self.base}} | attributes)

    def rollout(self) -> dict:
        return json.loads(self.node.request("GET", ROLLOUT)[1])

    def await_state(self, state: str, step: int = 1) -> str:
        """Returns the version of the candidate."""
        eventually(f"the rollout is {state} in step {step}",
                   lambda: {"state": state, "step": step}.items() <= self.rollout().items(), LIMIT)
        return self.rollout()["version"]

    def start(self, *options: object, bake: float = 0) -> tuple[Client, str]:
        client = self.start_client(None if "--node" in options else self.node,
                                   "rollout", SHOP, self.file, "--bake", bake, *options)
        return client, self.await_state("running")

    def assert_ends(self, client: Client, code: int, *lines: str) -> None:
        """Compares the output without the messages, which include the progress of a slow machine."""
        self.assertEqual(client.exit_code(), code, client.output())
        self.assertEqual([line for line in client.output().splitlines() if not line.startswith("nesoi: ")], list(lines))

    def stored(self) -> bytes:
        return self.node.request("GET", CONFIG)[1]

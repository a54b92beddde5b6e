# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the tests of this folder share."""

import subprocess

from support.patience import eventually
from support.policies import PolicyTest
from support.processes import Node


def by_type(status: dict) -> dict[str, dict]:
    return {entry["type"]: entry for entry in status["entries"]}


class StatusTest(PolicyTest):
    parent_folder = None  # In a container, /dev/shm is small enough for an entry.

    def setUp(self) -> None:
        super().setUp()
        self.await_status()

    def await_status(self, *types: str, gaps: tuple = (), node: Node | None = None) -> dict:
        """Waits until the list has exactly these entries in this order, and returns them by their types."""
        status: dict = {}

        def matches() -> bool:
            status.update((node or self.node).get("/status"))
            return tuple(entry["type"] for entry in status["entries"]) == types \
                and tuple(gap["reason"] for gap in status["incomplete"]) == gaps

        try:
            eventually(f"the status has {types} and {gaps}", matches)
        except AssertionError as error:
            error.add_note(str(status))
            raise
        self.assertEqual(status["complete"], not gaps)
        self.assertEqual(sum(status["counts"].values()), len(types))
        return by_type(status)

    def restart(self) -> None:
        self.node.kill()
        self.node.start()

    def run_status(self, code: int, *arguments: str, client: str = "admin") -> subprocess.CompletedProcess:
        result = self.call(self.node, "status", *arguments, environment={"NESOI_TOKEN": self.secrets[client]})
        self.assertEqual(result.returncode, code, result)
        return result


class InstanceTest(StatusTest):
    def report(self, host, state, client="admin", status=201, **more):
        self.ask(client, status, "PUT", f"/srv/{host}/health", {"nesoi_state": state, "reason": "So it is."} | more)

    def serve(self, host, **more):
        self.node.put(f"/srv/{host}", {"endpoints": {}, "ttl": 300, "reap": 300} | more)

    def change(self, value):
        return self.node.put("/app/mail", {"config": value})["updated_at"]

    def instances(self, path, client="admin"):
        return self.ask(client, 200, "GET", f"/instances?path={path}").json()

    def entries(self):
        return by_type(self.node.get("/status"))

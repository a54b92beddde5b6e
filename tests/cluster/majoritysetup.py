# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Common parts of the scenarios about who has the majority."""

import json
import subprocess
import tempfile
from pathlib import Path

from support.namespaces.cluster import Cluster
from support.namespaces.node import Node
from support.namespaces.scenario import Scenario
from support.patience import PATIENCE, eventually
from support.processes import Client, clean_environment
from support.rollouts import ROLLOUT, ROLLOUT_LIMIT

FAST_GOSSIP = {"NESOI_GOSSIP_INTERVAL": "200"}  # milliseconds
JOINING = FAST_GOSSIP | {"NESOI_BEGIN_ALONE": "never"}
CONFIG = "/app/shop/config"


class MajorityScenario(Scenario):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def nesoi(self, node: Node, *arguments: object, exit_code: int | None = 0) -> str:
        """Runs nesoi on the host of a node. Returns its output and its errors. With None, any exit code is right."""
        result = subprocess.run(node.host.command(*map(str, [self.client, *arguments])), stdin=subprocess.DEVNULL,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=2 * PATIENCE,
                                env=clean_environment())
        if exit_code is not None:
            self.assertEqual(result.returncode, exit_code, result.stdout)
        return result.stdout

    def status(self, node: Node) -> str:
        return self.nesoi(node, "status", exit_code=None)

    def start_instance(self, node: Node, name: str, *options: str) -> Path:
        """Runs an instance of the shop that knows only this node. Returns its file."""
        file = self.folder / f"{name}.json"
        command = node.host.command(str(self.client), "run", "--app", f"shop={file}", "--srv", f"shop/{name}",
                                    "--ttl", "6", *options, "--", "sleep", "infinity")
        self.addCleanup(Client(command, file.with_suffix(".log"), clean_environment()).kill)
        eventually(f"{name} runs", lambda: name in live_hosts(node))
        return file

    def start_rollout(self, node: Node, text: bytes, bake: int = 0) -> None:
        answer = node.ask("POST", f"{ROLLOUT}?bake={bake}&timeout=600", text)
        self.assertEqual(answer.status, 201, answer.body)

    def await_majority(self, *nodes: Node) -> None:
        for node in nodes:
            eventually(f"{node} has a majority", lambda: not node.view()["cut_off"] and _write_copies(node) < 300)

    def await_minority(self, *nodes: Node) -> None:
        for node in nodes:
            eventually(f"{node} is cut off", lambda: node.view()["cut_off"])
            self.assertEqual(_write_copies(node), 503)


def cut(cluster: Cluster, *sides: list[Node]) -> None:
    """Splits the network, and waits until each side has noticed that."""
    cluster.split(*sides)
    for side in sides:
        cluster.await_meeting(side)


def live_hosts(node: Node) -> dict[str, dict]:
    return json.loads(node.get("/srv/shop?alive=true"))


def await_config(nodes: list[Node], text: bytes) -> None:
    eventually(f"the nodes store {text}", lambda: all(node.get(CONFIG) == text for node in nodes), ROLLOUT_LIMIT)


def await_files(files: list[Path], text: bytes) -> None:
    eventually(f"the instances have {text}", lambda: all(file.read_bytes() == text for file in files), ROLLOUT_LIMIT)


def _write_copies(node: Node) -> int:
    return node.ask("PUT", "/app/probe/config?copies=majority", str(node.rounds()).encode()).status

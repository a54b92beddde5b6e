# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs recipes against a cluster from nesoid --init, which has HTTPS, its own CA and tokens."""

import json
import subprocess

from .patience import eventually
from .setups import FolderNode
from .situations import SituationTest


class InitClusterTest(SituationTest):
    def init_cluster(self, count: int = 3) -> list[FolderNode]:
        """Starts the nodes. Afterwards, nesoi is an administrator in shell() and session()."""
        nodes = [FolderNode(self.nesoid, self.folder / f"node{number}") for number in range(count)]
        self.shell(f"nesoid --init {','.join(node.address for node in nodes)} --dir node0")
        for node in nodes[1:]:
            self.shell(f"nesoid --join node0/nesoi.join --dir {node.folder} --port {node.port}")
        admin = nodes[0].folder / "admin.context"
        for node in nodes:
            node.token = json.loads(admin.read_text())["token"]
            self.addCleanup(node.kill)
            node.start("/livez")
        for node in nodes:
            eventually("the node is ready", lambda: node.request("GET", "/readyz")[0] == 200)
            eventually("the nodes know each other", lambda: [
                one["state"] for one in node.get("/cluster")["members"] if one["version"]] == ["alive"] * count)
        del self.environment["NESOI_NODE"]
        self.environment["NESOI_CONTEXT_FILE"] = str(admin)
        return nodes

    def await_log(self, processes: list[subprocess.Popen], text: str, count: int = 1) -> None:
        for process in processes:
            eventually(f"{process.log.name} has {text!r}", lambda: process.log.read_text().count(text) >= count)

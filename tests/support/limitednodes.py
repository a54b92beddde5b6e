# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes whose memory is measured or limited."""

import re
import subprocess
from pathlib import Path

from .processes import MEMORY, Node
from .transfers import TransferTest

MIB = 1 << 20
DATA_LIMIT = ["prlimit", f"--data={256 * MIB}:"]


def memory_of(node: Node, field: str) -> int:
    """Returns a field of /proc/PID/status in bytes."""
    return 1024 * int(re.findall(rf"{field}:\s+(\d+)", Path(f"/proc/{node.pid}/status").read_text())[0])


class MeasuringTest(TransferTest):
    parent_folder = MEMORY

    def setUp(self) -> None:
        super().setUp()
        if re.search(r"lib[at]san", subprocess.run(["ldd", self.nesoid], capture_output=True, text=True).stdout):
            self.skipTest("Sanitizers need more memory than these limits allow.")


class LimitedNodeTest(MeasuringTest):
    """All requests have the token that fills the memory, so none passes as that of a small client."""

    def setUp(self) -> None:
        super().setUp()
        for kind in "cluster", "secrets":
            self._run_nesoid(f"--new-{kind}-key", self.folder / kind)

    def start_limited(self, wrapper: list[str], *options: object) -> Node:
        key = "--cluster-key-file", self.folder / "cluster"
        node = self.new_node(*key, "--secrets-key-file", self.folder / "secrets", "--threads", 4, "--max-storage", "1G",
                             *options)
        node.token = self._run_nesoid(*key, "--admin-token")
        node.start(wrapper=wrapper)
        return node

    def ratio(self, node: Node) -> float:
        page = self.send(200, node, "GET", "/metrics").body
        return float(re.findall(rb"(?m)^nesoi_memory_used_ratio (\S+)", page)[0])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A cluster of real nodes, each on a host of its own."""

import os
import re
import shutil
import sys
import tempfile
from collections.abc import Iterable, Mapping
from pathlib import Path

from support.patience import eventually

from .network import Network
from .node import Node

# Slow disks do not affect measurements here. Data that a killed process has written is still there
# afterwards, like on any disk: no test cuts the power.
MEMORY = Path("/dev/shm")
SLOW_GOSSIP = {"NESOI_GOSSIP_INTERVAL": "1500"}  # milliseconds: a stall of the machine must not look like a death
PREFIX = "nesoi-test"
LOG_LINES = 40  # of each node's, when a test has failed


class Cluster:
    """Use as a context manager: inside, the nodes are running and know each other; afterwards nothing is left.

    After an exception, the ends of the nodes' logs are printed."""

    def __init__(self, program: Path, size: int, environment: Mapping[str, str] | None = None):
        """environment: additional variables of its nodes."""
        self.network = Network()
        self.nodes: list[Node] = []
        parent = MEMORY if MEMORY.is_dir() else Path(tempfile.gettempdir())
        for leftover in _leftovers(parent):
            shutil.rmtree(leftover, ignore_errors=True)
        self.folder = Path(tempfile.mkdtemp(prefix=f"{PREFIX}-{os.getpid()}-", dir=parent))
        self._program = program
        self._size = size
        self._environment = environment

    def __enter__(self) -> "Cluster":
        try:
            self.network.__enter__()
            for _ in range(self._size):
                self.add()
            self.start_all(self._environment)
        except BaseException as error:
            self.__exit__(type(error), error, None)
            raise
        return self

    def __exit__(self, kind, _error, _traceback) -> None:
        for node in self.nodes:
            node.kill()
        if kind is not None:
            self._print_logs()
        self.network.__exit__(kind, _error, _traceback)
        shutil.rmtree(self.folder, ignore_errors=True)

    def add(self) -> Node:
        """Adds a node without starting it. It knows the previous ones; the first one knows the second, if any."""
        number = len(self.nodes) + 1
        seeds = [node.host.address for node in self.nodes] or ([_address(2)] if self._size > 1 else [])
        self.nodes.append(Node(self._program, self.network.add(_address(number)), self.folder, seeds))
        return self.nodes[-1]

    def start_all(self, environment: Mapping[str, str] | None) -> None:
        """Starts the nodes together, because none is ready before it has found another. Waits until they have met."""
        for node in self.nodes:
            node.launch(environment)
        for node in self.nodes:
            node.await_readiness()
        self.await_meeting()

    def running(self) -> list[Node]:
        return [node for node in self.nodes if node.is_running]

    def await_leader(self) -> Node:
        """Returns the leader. On a busy machine, a cluster can be without one for a moment."""
        leader = None

        def is_elected() -> bool:
            nonlocal leader
            leader = self.nodes[0].leader()
            return leader is not None

        eventually("a node leads", is_elected)
        return next(node for node in self.running() if node.id == leader)

    def split(self, *sides: Iterable[Node]) -> None:
        self.network.split(*([node.host for node in side] for side in sides))

    def await_meeting(self, nodes: list[Node] | None = None) -> float:
        """Waits until these nodes (default: all running ones) see each other alive, all others dead or gone,
        and have one leader. Returns the seconds."""
        nodes = nodes or self.running()
        ids = {node.id for node in nodes}

        def has_met_all(view: dict) -> bool:
            # A suspect still counts for the majority. A member without a version is not asked for copies yet.
            live = [one for one in view["members"] if one["state"] in ("alive", "suspect")]
            return {one["id"] for one in live} == ids \
                and all(one["state"] == "alive" and one["version"] for one in live)

        def have_met() -> bool:
            views = [node.view() for node in nodes]
            return all(map(has_met_all, views)) \
                and len({view["leader"] for view in views}) == 1 and views[0]["leader"] in ids

        return eventually(f"{len(nodes)} nodes see each other alive, and one leader", have_met)

    def await_equality(self, nodes: list[Node] | None = None) -> float:
        """Waits until these nodes (default: all running ones) have identical data. Returns the seconds."""
        nodes = nodes or self.running()
        return eventually(f"{len(nodes)} nodes hold the same",
                          lambda: len({node.everything() for node in nodes}) == 1)

    def await_rounds(self, count: int) -> None:
        """Waits until each running node has made this many further rounds of gossip."""
        ends = {node: node.rounds() + count for node in self.running()}
        eventually(f"{count} rounds of gossip", lambda: all(node.rounds() >= end for node, end in ends.items()))

    def _print_logs(self) -> None:
        for node in self.nodes:
            lines = node.log().splitlines()[-LOG_LINES:]
            print("\n".join([f"--- {node}:", *lines]), file=sys.stderr)


def _leftovers(folder: Path) -> list[Path]:
    """Returns the folders of tests that were killed."""
    return [entry for entry in folder.glob(f"{PREFIX}-*")
            if (owner := re.match(rf"{PREFIX}-(\d+)-", entry.name)) and not Path(f"/proc/{owner[1]}").exists()]


def _address(number: int) -> str:
    return f"10.66.0.{number}"

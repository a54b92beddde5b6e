# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What a node needs for the heartbeats of a fleet, and for each connection."""

import socket
import time

from api import Request
from fleet.cluster import Build, require
from fleet.heartbeatrows import measure_heartbeats
from fleet.meter import Figures, doubts, rounded
from fleet.trial import Trial

SIZES = (1000, 10_000, 30_000, 100_000)
CONNECTIONS = 5000
COLUMNS = ("heartbeats/s", "cores of the busiest", "peak MB", "disk kB/s", "traffic MB/s", "p99 ms",
           "false expiries, emulated", "false expiries, real", "generator cores")


def heartbeats(build: Build, instances: int, seconds: float, trial: Trial) -> Figures:
    return measure_heartbeats(trial, build, instances, seconds, join_limit=10 + instances / 2000)


def connections(build: Build, trial: Trial) -> Figures:
    """Each kind has a new node, so that it cannot use memory that the other has freed."""
    figures = {}
    count = trial.sized(CONNECTIONS)
    for kind, is_waiting in (("kB for an idle connection", False), ("kB for a long poll", True)):
        node = trial.cluster(build, size=1).nodes[0]
        node.call("PUT", "/app/shop/config", {"v": 1})
        tag = node.ask_for_fields(Request("GET", "/app/shop"))["ETag"]
        headers = node.fields | {"If-None-Match": tag} | ({"Prefer": "wait=60"} if is_waiting else {})
        request = Request("GET", "/app/shop").to_bytes(node.host, headers)
        before = node.resident_bytes()
        for _ in range(count):
            trial.stack.enter_context(socket.create_connection(("127.0.0.1", node.port), timeout=10)).sendall(request)
        require("the node has all connections", lambda: node.metrics()["nesoi_http_connections"] >= count, 10)
        time.sleep(1)
        figures[kind] = (node.resident_bytes() - before) / count / 1e3
    return figures


def print_sizes(results: dict[str, Figures | str]) -> None:
    print(f"| Instances | {' | '.join(COLUMNS)} | Doubts |\n|---:|{'---:|' * len(COLUMNS)}---|")
    for size, result in results.items():
        if isinstance(result, str):
            cells = [""] * len(COLUMNS) + [f"not measured: {result}"]
        else:
            cells = [rounded(result[name]) for name in COLUMNS] + ["; ".join(doubts(result))]
        print(f"| {size} | {' | '.join(cells)} |")

#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Compares the nodes' processor time for the start of 1,000 instances with 20 references to secrets, and without any.

The instances are real processes of the nesoi that was built with nesoid: ../client/nesoi from its folder.
"""

import json
import sys
import tempfile
from contextlib import nullcontext
from pathlib import Path
from statistics import median

from support.api import Request
from support.commandline import main
from support.fleet.cluster import Build, Cluster, require
from support.measure import busy_cores
from support.servers import BenchError

VALUES = {f"password-{number}": f"{number:032}" for number in range(20)}
MAX_RATIO = 2


def make_cluster(build: Build, work: Path) -> Cluster:
    cluster = Cluster(build, Path(tempfile.mkdtemp(dir=work), "nesoi"))
    cluster.add_secrets_key()
    for node in cluster.nodes:
        node.options += ["--audit-log", str(node.folder / "audit.log")]
    return cluster


def start_fleet(cluster: Cluster, size: int) -> None:
    """Asks no node for the progress, and avoids heartbeats. Both would add the same time to either fleet."""
    for number in range(size):
        cluster.start_client("run", "--app", f"shop=web{number}.json", "--srv", f"shop/web{number}", "--ttl", "3600",
                             "--endpoint", "http=http://127.0.0.1:1/", "--", "sleep", "86400")
    log = cluster.folder / "clients.log"
    require("all instances have registered", lambda: log.read_text().count(" is registered.") >= size, 300)


def measure_start(build: Build, work: Path, size: int, has_references: bool) -> float:
    """Returns the seconds of processor time of all three nodes."""
    with make_cluster(build, work) as cluster:
        leader = cluster.leader()
        for name, value in VALUES.items():
            leader.ask(Request("PUT", f"/secrets/{name}?copies=3", value.encode(), "text/plain"))
        config = {name: f"nesoi-secret({name})" for name in VALUES} if has_references else VALUES
        leader.call("PUT", "/app/shop?copies=3", {"name": "shop", "config": config})

        before = sum(node.cpu_seconds() for node in cluster.nodes)
        start_fleet(cluster, size)
        seconds = sum(node.cpu_seconds() for node in cluster.nodes) - before

        if any(json.loads((cluster.folder / f"web{number}.json").read_text()) != VALUES for number in range(size)):
            raise BenchError("An instance has not got the values.")
        return seconds


def compare_starts(build: Build, work: Path, state: str, size: int, rounds: int) -> bool:
    """The fleets take turns at going first, so that neither gains from its position."""
    turns = [{kind: measure_start(build, work, size, kind) for kind in ((True, False) if number % 2 else (False, True))}
             for number in range(rounds)]
    ratio = median(seconds[True] / seconds[False] for seconds in turns)
    medians = " | ".join(f"{median(seconds[kind] for seconds in turns):.2f} s" for kind in (False, True))
    print(f"| {state} | {medians} | {ratio:.2f} | ≤ {MAX_RATIO}{'' if ratio <= MAX_RATIO else ': MISSED'} |",
          flush=True)
    return ratio <= MAX_RATIO


def run(nesoid: str, work: Path, is_quick: bool) -> bool:
    build = Build.of(nesoid)
    size, rounds = (50, 1) if is_quick else (1000, 3)
    print(f"| Machine | {size:,} instances without references | with {len(VALUES)} each | Ratio | Must |")
    print("|---|---:|---:|---:|---|")
    results = []
    for state in "idle", "busy":
        with busy_cores() if state == "busy" else nullcontext():
            results.append(compare_starts(build, work, state, size, rounds))
    return all(results)


if __name__ == "__main__":
    sys.exit(main(__doc__, run, [], ("nesoi",)))

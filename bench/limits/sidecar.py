#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures the memory and the connections of an idle `nesoi run` without a program, beside one with a program.

It uses the nesoi that was built with nesoid: ../client/nesoi from its folder.
"""

import subprocess
import sys
import time
from contextlib import nullcontext
from pathlib import Path

from support.commandline import main
from support.fleet.cluster import Build, Cluster, require
from support.measure import busy_cores

MAX_MEGABYTES = 20
WAYS = {"without": ("--reload", "true"), "with": ("--", "sleep", "86400")}


def peak_megabytes(pid: int) -> float:
    return int(Path(f"/proc/{pid}/status").read_text().split("VmHWM:")[1].split()[0]) * 1024 / 1e6


def count_connections(pid: int) -> int:
    return subprocess.check_output(["ss", "--tcp", "--numeric", "--processes"], text=True).count(f"pid={pid},")


def change(cluster: Cluster, number: int) -> None:
    node = cluster.leader()
    version = node.call("PUT", "/app/shop", {"name": "shop", "config": [number] * 1000})["updated_at"]
    expected = [{"/app/shop": version}] * len(WAYS)
    require("both instances have the change",
            lambda: [host.get("using") for host in node.call("GET", "/srv/shop").values()] == expected, 20, 0.02)


def compare(cluster: Cluster, state: str, changes: int) -> bool:
    clients = [cluster.start_client("run", "--app", f"shop={name}.json", "--srv", f"shop/{name}",
                                    "--check-command", "true", *options) for name, options in WAYS.items()]
    for number in range(changes):
        change(cluster, number)
    time.sleep(10)
    memory = [peak_megabytes(client.pid) for client in clients]
    connections = [count_connections(client.pid) for client in clients]
    is_met = memory[0] <= MAX_MEGABYTES and connections[0] <= connections[1]
    cells = " | ".join(f"{size:.1f} MB, {count} connections" for size, count in zip(memory, connections))
    print(f"| {state} | {cells} | ≤ {MAX_MEGABYTES} MB, no more connections{'' if is_met else ': MISSED'} |",
          flush=True)
    return is_met


def run(nesoid: str, work: Path, is_quick: bool) -> bool:
    print("| Machine | Without a program | With a program | Must |")
    print("|---|---:|---:|---|")
    results = []
    for state in "idle", "busy":
        with busy_cores() if state == "busy" else nullcontext(), Cluster(Build.of(nesoid), work / state) as cluster:
            results.append(compare(cluster, state, 5 if is_quick else 100))
    return all(results)


if __name__ == "__main__":
    sys.exit(main(__doc__, run, [], ("nesoi",)))

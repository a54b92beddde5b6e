#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures what a folder of 500 files costs beside one of 50 files, and beside plain copying.

It uses the nesoi that was built with nesoid: ../client/nesoi from its folder.
"""

import statistics
import subprocess
import sys
import time
from pathlib import Path

from support.commandline import main
from support.fleet.cluster import Build, Cluster, require
from support.servers import BenchError

SIZES = 50, 500
MAX_RATIO = 12
PAUSE_SECONDS = 2  # After a quicker change, the instance would wait before it asks again.
SETTLING_SECONDS = 9  # An instance reads its files once more after a change.


def write_files(folder: Path, count: int, version: int) -> None:
    for number in range(count):
        file = folder / f"group{number % 10}" / f"site{number}.conf"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(f"set $version {version:08}; # {number:08}\n" * 30)


def processor_seconds(pid: int) -> float:
    return sum(int(file.read_text().split()[0]) for file in Path(f"/proc/{pid}/task").glob("*/schedstat")) / 1e9


def measure(cluster: Cluster, count: int, changes: int, idle_seconds: int) -> tuple[float, float, float]:
    """Returns the milliseconds of a change and of a copy, and those of the processor in an idle minute."""
    source, reloaded = cluster.folder / "source", cluster.folder / "reloaded"
    instance = cluster.start_client("run", "--app", "web=conf.d/", "--reload", "touch reloaded")
    deliveries, copies = [], []
    for version in range(changes + 1):
        write_files(source, count, version)
        reloaded.unlink(missing_ok=True)
        time.sleep(PAUSE_SECONDS)
        begin = time.monotonic()
        if cluster.start_client("put", "/app/web/config", "source/").wait() != 0:
            raise BenchError((cluster.folder / "clients.log").read_text()[-500:])
        require("the instance has reloaded", reloaded.exists, 60, 0.002)
        deliveries.append(time.monotonic() - begin)
        begin = time.monotonic()
        subprocess.run("cp -rT source copy && find copy -type f -exec sync {} +", shell=True, cwd=cluster.folder,
                       check=True)
        copies.append(time.monotonic() - begin)
    time.sleep(SETTLING_SECONDS)
    before = processor_seconds(instance.pid)
    time.sleep(idle_seconds)
    idle = (processor_seconds(instance.pid) - before) * 60 / idle_seconds
    return 1000 * statistics.median(deliveries[1:]), 1000 * statistics.median(copies[1:]), 1000 * idle


def run(nesoid: str, work: Path, is_quick: bool) -> bool:
    results = []
    for count in SIZES:
        with Cluster(Build.of(nesoid), work / str(count), size=1) as cluster:
            results.append(measure(cluster, count, 5 if is_quick else 20, 10 if is_quick else 60))
    print(f"| Cost | {SIZES[0]} files | {SIZES[1]} files | Ratio | Must |")
    print("|---|---:|---:|---:|---|")
    is_met = True
    rows = ("from `put` to the reload", True), ("`cp` and `sync`", False), ("processor time in an idle minute", True)
    for (name, is_limited), small, large in zip(rows, *results):
        is_missed = is_limited and large > MAX_RATIO * small
        is_met &= not is_missed
        must = f"≤ {MAX_RATIO}{': MISSED' if is_missed else ''}" if is_limited else ""
        print(f"| {name} | {small:.1f} ms | {large:.1f} ms | {large / small:.1f} | {must} |")
    return is_met


if __name__ == "__main__":
    sys.exit(main(__doc__, run, [], ("nesoi",)))

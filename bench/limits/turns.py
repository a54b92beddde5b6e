#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures how long direct writes need to reach all instances under a restart budget, beside services without one.

It uses the nesoi that was built with nesoid: ../client/nesoi from its folder.
"""

import math
import socket
import sys
import time
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from support.commandline import main_with_baseline
from support.fleet.cluster import Build, Cluster, require
from support.servers import free_port

# It needs three seconds to start, and then tells each client the number of its write.
PROGRAM = """
import contextlib, os, socket, sys, time
time.sleep(3)
server = socket.create_server(("127.0.0.1", int(sys.argv[1])))
while True:
    with contextlib.suppress(OSError), server.accept()[0] as client:
        client.sendall(os.environ["SHOP_NUMBER"].encode())
"""
BUDGET = "25%"


@dataclass(frozen=True)
class Load:
    title: str
    instances: int
    interval: float  # seconds between two writes
    max_lag: int  # seconds


LOADS = [Load("one", 8, math.inf, 60), Load("every 8 s", 12, 8, 300), Load("every 20 s", 12, 20, 300)]


def served_number(port: int) -> int | None:
    try:
        with socket.create_connection(("127.0.0.1", port), timeout=1) as connection:
            return int(connection.recv(20))
    except (OSError, ValueError):
        return None


class Service:
    """Real instances with an application of their own."""

    def __init__(self, cluster: Cluster, load: Load, budget: str | None):
        self.node = cluster.leader()
        self.load = load
        self.name = f"shop{LOADS.index(load)}{'-budget' if budget else ''}"
        self.written_at: list[float] = []  # of the writes after the first version
        self.numbers = {free_port(): 0 for _ in range(load.instances)}  # what each port has served last
        self.largest_lag = 0.0
        self.most_down = 0
        if budget:
            self.node.call("PUT", f"/policies/{self.name}?copies=3",
                           {"name": self.name, "covers": f"/srv/{self.name}", "restart_budget": budget})
        self.write(0)
        for index, port in enumerate(self.numbers):
            cluster.start_client("run", "--app", self.name, "--env", "SHOP_", "--srv", f"{self.name}/web{index:02}",
                                 "--check", f"tcp://127.0.0.1:{port}", "--on-change", "restart", "--drain", "2",
                                 "--", sys.executable, "-S", "-c", PROGRAM, str(port))
        require(f"the instances of {self.name} serve", self.is_complete, 60)

    def is_complete(self) -> bool:
        hosts = self.node.call("GET", "/srv").get(self.name, {}).get("hosts", ())
        return len(hosts) == self.load.instances

    def write(self, number: int) -> None:
        self.node.call("PUT", f"/app/{self.name}?copies=3", {"name": self.name, "config": {"number": number}})

    def advance(self) -> None:
        """Writes if that is due, and asks each program. Its lag is the age of the oldest write that it lacks."""
        if not self.written_at or time.monotonic() >= self.written_at[0] + len(self.written_at) * self.load.interval:
            self.written_at.append(time.monotonic())
            self.write(len(self.written_at))
        serving = {port: number for port in self.numbers if (number := served_number(port)) is not None}
        self.numbers |= serving
        self.most_down = max(self.most_down, len(self.numbers) - len(serving))
        if (oldest := min(self.numbers.values())) < len(self.written_at):
            self.largest_lag = max(self.largest_lag, time.monotonic() - self.written_at[oldest])

    def describe(self) -> str:
        return f"{self.largest_lag:.0f} s, {self.most_down} down"


def run(nesoid: str, baseline: str | None, work: Path, is_quick: bool) -> bool:
    with ExitStack() as stack:
        clusters = [stack.enter_context(Cluster(Build.of(program), work / name))
                    for name, program in (("own", nesoid), ("baseline", baseline)) if program]
        columns = {f"Budget of {BUDGET}": (clusters[0], BUDGET), "No budget": (clusters[0], None)}
        if baseline:
            columns[f"Baseline, {BUDGET}"] = clusters[1], BUDGET
        rows = {load: [Service(cluster, load, budget) for cluster, budget in columns.values()] for load in LOADS}
        end = time.monotonic() + (90 if is_quick else 360)
        while time.monotonic() < end:
            for services in rows.values():
                for service in services:
                    service.advance()
            for cluster in clusters:
                cluster.check_alive()
            time.sleep(0.25)
    print(f"| Writes | Instances | {' | '.join(columns)} | Must |")
    print(f"|---|---:|{'---:|' * len(columns)}---|")
    is_met = {load: services[0].largest_lag <= load.max_lag for load, services in rows.items()}
    for load, services in rows.items():
        print(f"| {load.title} | {load.instances} | {' | '.join(map(Service.describe, services))} "
              f"| ≤ {load.max_lag} s{'' if is_met[load] else ': MISSED'} |")
    return all(is_met.values())


if __name__ == "__main__":
    sys.exit(main_with_baseline(__doc__, run, [], ("nesoi",)))

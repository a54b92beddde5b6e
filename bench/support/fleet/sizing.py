# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What a node with HTTPS and tokens needs for a fleet, and whether hosts expire when one of three nodes fails."""

import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass

from support.fleet.cluster import Build, Cluster, Node, wait_until
from support.fleet.heartbeats import DEFAULT_TTL, SERVICE_SIZE, Fleet
from support.fleet.meter import Figures, Meter, doubts, rounded
from support.fleet.observers import Expiries, expiry_figures
from support.fleet.runners import Runners
from support.fleet.trial import Trial, become_steady
from support.fleet.workers import Worker
from support.measure import busy_cores

SIZES = (1000, 4000, 8000, 12_000, 16_000)
PROCESS_SIZE = 4000  # instances of one generator, which needs up to four open files for each
MAX_FAILOVER = 45  # seconds. An overloaded node delays an expiry by at most 30.
MIN_SILENCE = 22  # seconds. By then, all long polls have left a silent node.
AFTERMATH = 8  # seconds, for the expiries that the nodes have delayed
LOST = "lost hosts"
COLUMNS = ("cores of the busiest", "peak MB", "traffic MB/s", "peak MB in the failover", "longest silence s", LOST)


@dataclass(frozen=True)
class Conditions:
    seconds: float  # of steady operation
    tls_group: str
    is_spread: bool
    is_busy: bool  # during the failover
    is_silent: bool  # The node is frozen instead of killed.


@contextmanager
def _half_of_the_cores(half: int) -> Iterator[None]:
    """Processes that start inside stay on these cores."""
    cores = sorted(os.sched_getaffinity(0))
    os.sched_setaffinity(0, cores[half::2] or cores)
    try:
        yield
    finally:
        os.sched_setaffinity(0, cores)


def measure(build: Build, instances: int, conditions: Conditions, trial: Trial) -> Figures:
    fleet = Fleet(trial.sized(instances))
    with _half_of_the_cores(0):
        cluster = _start_cluster(trial, build)
    leader = cluster.leader()
    others = [node for node in cluster.nodes if node is not leader]
    with _half_of_the_cores(1):
        cluster.start_instances("jobs")
        expiries = trial.start(Expiries(cluster))
        workers = _start_fleet(trial, [leader, *others], fleet, conditions)
    figures: Figures = {"was steady": become_steady(workers, 20 + fleet.count / 100), "due/s": fleet.rate}
    figures |= _measure_steady(cluster.nodes, workers, trial.seconds(conditions.seconds))
    with _half_of_the_cores(0), busy_cores() if conditions.is_busy else nullcontext():
        figures |= _measure_failover(leader, others, workers, conditions.is_silent)
    cluster.check_alive()
    events = expiries.take()
    del events.counts[f"gaps {cluster.nodes.index(leader)}"]
    figures |= expiry_figures(events, len(cluster.nodes))
    return figures | {LOST: figures["false expiries, emulated"] + figures["false expiries, real"]}


def _start_cluster(trial: Trial, build: Build) -> Cluster:
    cluster = Cluster(build, trial.folder / "nesoi")
    cluster.add_tls()
    for node in cluster.nodes:  # By default, clients get only half of the open files.
        node.options += ["--audit-log", str(node.folder / "audit.log"), "--max-connections", "1000000"]
    return trial.stack.enter_context(cluster)


def _start_fleet(trial: Trial, nodes: list[Node], fleet: Fleet, conditions: Conditions) -> list[Worker]:
    for number in range(0, fleet.count, SERVICE_SIZE):
        nodes[0].call("PUT", f"/app/{fleet.path(number).split('/')[2]}/config", {"v": 1})
    allow = {"/app": "read", "/srv": "write"}
    token = nodes[0].call("PUT", "/tokens/fleet?copies=3", {"name": "fleet", "allow": allow})["token"]
    ports, numbers = [node.port for node in nodes], range(fleet.count)
    return [trial.start(Runners(ports, token, fleet, numbers[first:first + PROCESS_SIZE], conditions.is_spread,
                                conditions.tls_group))
            for first in numbers[::PROCESS_SIZE]]


def _measure_steady(nodes: list[Node], workers: list[Worker], seconds: float) -> Figures:
    meter = Meter(nodes, has_traffic=True)
    for worker in workers:
        worker.take()
    time.sleep(seconds)
    rate = sum(tally.counts["heartbeats"] / tally.seconds for tally in map(Worker.take, workers))
    usages = meter.read()
    return {"heartbeats/s": rate, "cores of the busiest": max(usage.cores for usage in usages),
            "peak MB": max(usage.memory for usage in usages) / 1e6,
            "traffic MB/s": max(usage.traffic for usage in usages) / 1e6}


def _measure_failover(failing: Node, others: list[Node], workers: list[Worker], is_silent: bool) -> Figures:
    meter = Meter(others)
    if is_silent:
        failing.pause()
    else:
        failing.kill()
    time.sleep(MIN_SILENCE if is_silent else DEFAULT_TTL / 2)
    has_recovered = wait_until(lambda: all(worker.is_ready() for worker in workers), MAX_FAILOVER, 0.5)
    time.sleep(AFTERMATH if has_recovered else 0)
    tallies, usages = [worker.take() for worker in workers], meter.read()
    figures = {"peak MB in the failover": max(usage.memory for usage in usages) / 1e6,
               "cores in the failover": sum(usage.cores for usage in usages),
               "longest silence s": max(tally.milliseconds(100) for tally in tallies) / 1e3}
    figures |= {name: sum(tally.counts[name] for tally in tallies) for name in ("timeouts", "probes", "refused")}
    shared_cores = min(len(os.sched_getaffinity(0)), len(workers))
    return figures | {"recovered": has_recovered, "generator lag s": max(tally.lag for tally in tallies),
                      "generator cores": sum(tally.cores for tally in tallies) / shared_cores}


def print_sizes(results: dict[str, Figures | str]) -> None:
    print(f"| Instances | {' | '.join(COLUMNS)} | Doubts |\n|---:|{'---:|' * len(COLUMNS)}---|")
    for size, result in results.items():
        if isinstance(result, str):
            cells = [""] * len(COLUMNS) + [f"not measured: {result}"]
        else:
            cells = [rounded(result[name]) for name in COLUMNS] + ["; ".join(doubts(result))]
        print(f"| {size} | {' | '.join(cells)} |")

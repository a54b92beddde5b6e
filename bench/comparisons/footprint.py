#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures the memory of a node with 100,000 instances and the cost of listing them, beside release 0.5.0 and Consul.

It needs consul on PATH: scripts/other-programs bench/comparisons/footprint.py --baseline NESOID
Each nesoid must be daemon/nesoid of an optimized build that also has client/nesoi.
"""

import json
import shutil
import sys
import time
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from typing import Any

from support import machine
from support.api import Request
from support.commandline import main_with_baseline
from support.documents import application, compact
from support.fleet.cluster import Build, Cluster, require
from support.fleet.heartbeats import SERVICE_SIZE, Fleet
from support.fleet.instances import Instances, host_document
from support.fleet.noderows import dns_query
from support.fleet.peers import fill_catalog
from support.fleet.workers import Worker
from support.measure import load, repeat_many, write_requests
from support.prerequisites import SOURCE
from support.scenarios import BASELINE_MUST
from support.servers import BenchError, Consul, Server

TTL = 3600  # seconds: no host expires, although most send no heartbeat
HEARTBEATS = 1000  # a second
MAX_MEMORY_SHARE = 0.75
MAX_EXTRA_MB = 32
MAX_TIME_RATIO = 12
MAX_P99_MS = 50
CONNECTIONS = 64
SMALL_BYTES = 200


@dataclass(frozen=True)
class Plan:
    hosts: int
    listings: int  # for each size of the fleet
    turns: int  # of one second, for each build and operation
    rest: int  # seconds

    @property
    def services(self) -> list[str]:
        return [f"s{number}" for number in range(self.hosts // SERVICE_SIZE)]


@dataclass(frozen=True)
class Listing:
    rows: int
    seconds: float
    extra_mb: float
    p99_ms: float


@dataclass(frozen=True)
class Memory:
    resident_mb: float
    anonymous_mb: float


@dataclass(frozen=True)
class Footprint:
    tenth: Listing
    whole: Listing
    at_rest: Memory
    after_listing: Memory


def put(path: str, document: dict[str, Any]) -> Request:
    return Request("PUT", path, compact(document).encode(), "application/json")


class CopiedHosts:
    """Makes the hosts of a fleet from the one that `nesoi run` of this build registers."""

    def __init__(self, cluster: Cluster, plan: Plan):
        self._fleet = Fleet(plan.hosts)
        node = cluster.nodes[0]
        load(node, [put(f"/app/{name}", application(name, SMALL_BYTES, compact)) for name in plan.services])
        self._versions = {name: one["updated_at"] for name, one in node.call("GET", "/app").items()}
        first = self._fleet.path(0).removeprefix("/srv/")  # With another name, it would stay in the list as stopped.
        real = cluster.start_client("run", "--app", "s0=s0.json", "--srv", first, "--ttl", str(TTL),
                                    "--endpoint", "http=http://127.0.0.1:1/", "--on-change", "restart",
                                    "--", "sleep", "86400")
        self._model: dict[str, Any] = {}

        def has_model() -> bool:
            self._model = next(iter(node.call("GET", "/srv/s0?alive=true").values()), {})
            return "using" in self._model

        require("nesoi run has registered its host", has_model, 20)
        real.terminate()
        real.wait()

    def document(self, number: int) -> dict[str, Any]:
        path = self._fleet.path(number)
        own = host_document(path, number, version=self._versions[path.split("/")[2]])
        copied = {key: value for key, value in self._model.items() if key != "updated_at"}
        return copied | {key: own[key] for key in ("name", "endpoints", "using")}

    def registrations(self, numbers: range) -> list[Request]:
        return [put(self._fleet.path(number), self.document(number)) for number in numbers]


class Beating(Instances):
    """The first hosts of the fleet, each with one heartbeat a second."""

    def __init__(self, cluster: Cluster, hosts: CopiedHosts):
        super().__init__(cluster, Fleet(HEARTBEATS, ttl=1, heartbeats_per_ttl=1, is_timed=True))
        self._hosts = hosts

    def attributes(self, number: int) -> dict[str, object]:
        return self._hosts.document(number)


def await_rest(server: Server, plan: Plan) -> Memory:
    def is_idle() -> bool:
        before = server.cpu_seconds()
        time.sleep(0.5)
        return server.cpu_seconds() - before < 0.05

    require(f"{server.title} is idle", is_idle, 60, 0)
    time.sleep(plan.rest)
    return Memory(server.resident_bytes() / 1e6, server.resident_bytes("RssAnon") / 1e6)


def use_indexes(cluster: Cluster, services: list[str]) -> None:
    node = cluster.nodes[0]
    node.call("GET", "/status")
    for service in services:
        with ExitStack() as stack:
            dns_query(stack, cluster, service)()
        listed = node.call("GET", f"/instances?path=/srv/{service}")["instances"]
        if (states := Counter(instance["state"] for instance in listed)) != {"serving": SERVICE_SIZE}:
            raise BenchError(f"/srv/{service} should have {SERVICE_SIZE} serving instances, but has {dict(states)}.")


def run_listing(cluster: Cluster) -> tuple[int, float]:
    """Returns the rows that `nesoi instances` prints, and its seconds."""
    output = cluster.folder / "instances.txt"
    output.unlink(missing_ok=True)
    begin = time.perf_counter()
    status = cluster.start_client("instances", log=output.name).wait()
    seconds = time.perf_counter() - begin
    cluster.check_alive()
    lines = output.read_text().splitlines()
    if status != 0:
        raise BenchError(f"nesoi instances has exited with {status}: {' '.join(lines[-2:])}")
    return sum(line.startswith("/srv/") for line in lines), seconds


def measure_listing(cluster: Cluster, hosts: CopiedHosts, plan: Plan) -> Listing:
    node = cluster.nodes[0]
    with Worker(Beating(cluster, hosts)) as heartbeats:
        require("the heartbeats have begun", heartbeats.is_ready, 30)
        time.sleep(1)  # Each host has then sent a keep-alive.
        before = node.resident_bytes()
        node.reset_peak()
        heartbeats.take()
        rows, seconds = zip(*(run_listing(cluster) for _ in range(plan.listings)))
        tally = heartbeats.take()
        extra = node.resident_bytes("VmHWM") - before
    if tally.counts["failed"] or not tally.counts["keep-alives"]:
        raise BenchError(f"The node has not accepted the heartbeats: {dict(tally.counts)}")
    return Listing(min(rows), median(seconds), extra / 1e6, tally.milliseconds(99))


def measure_node(cluster: Cluster, plan: Plan) -> Footprint:
    node = cluster.nodes[0]
    hosts = CopiedHosts(cluster, plan)
    load(node, hosts.registrations(range(plan.hosts // 10)))
    use_indexes(cluster, plan.services[:len(plan.services) // 10])
    tenth = measure_listing(cluster, hosts, plan)
    load(node, hosts.registrations(range(plan.hosts // 10, plan.hosts)))
    use_indexes(cluster, plan.services)
    at_rest = await_rest(node, plan)
    whole = measure_listing(cluster, hosts, plan)
    return Footprint(tenth, whole, at_rest, await_rest(node, plan))


def measure_consul(program: str, work: Path, plan: Plan) -> Memory:
    with Consul(program, work / "consul") as consul:
        fill_catalog(consul, Fleet(plan.hosts))
        for service in plan.services:
            if len(json.loads(consul.ask(Request("GET", f"/v1/health/service/{service}")))) != SERVICE_SIZE:
                raise BenchError(f"Consul does not have all instances of {service}.")
        return await_rest(consul, plan)


def measure_rates(clusters: list[Cluster], method: str, plan: Plan) -> list[list[float]]:
    """Returns the responses a second of each node in each turn. The nodes begin alternately."""
    names = [f"small{number}" for number in range(1000)]
    writes = [put(f"/app/{name}", application(name, SMALL_BYTES, compact, filler)) for filler in "xy" for name in names]
    for cluster in clusters:
        load(cluster.nodes[0], writes[:len(names)])
        write_requests(cluster.folder / "requests", cluster.nodes[0],
                       writes if method == "PUT" else [Request("GET", f"/app/{name}") for name in names])
    rates: dict[Cluster, list[float]] = {cluster: [] for cluster in clusters}
    for turn in range(plan.turns):
        for cluster in clusters[::-1 if turn % 2 else 1]:
            sample = repeat_many(cluster.nodes[0], cluster.folder / "requests", CONNECTIONS, 1)
            if sample.errors:
                raise BenchError(f"{sample.errors} requests with {method} have failed.")
            rates[cluster].append(sample.rate)
    return list(rates.values())


def report(plan: Plan, nodes: list[Footprint], consul: Memory, rates: dict[str, list[list[float]]]) -> bool:
    """nodes: the measured build, and perhaps the baseline."""
    results = []

    def show(what: str, cells: list[str], must: str = "", is_met: bool = True, of_consul: str = "") -> None:
        results.append(is_met)
        print(f"| {what} | {' | '.join((cells + [''])[:2])} | {of_consul} | {must}{'' if is_met else ': MISSED'} |")

    def each(cell: Callable[[Footprint], str]) -> list[str]:
        return list(map(cell, nodes))

    own = nodes[0]
    print(f"| {plan.hosts:,} instances in {len(plan.services):,} services | nesoid | baseline | Consul | Must |")
    print("|---|---:|---:|---:|---|")
    show("memory at rest", each(lambda one: f"{one.at_rest.resident_mb:.0f} MB"),
         of_consul=f"{consul.resident_mb:.0f} MB")
    show("the same without mapped files", each(lambda one: f"{one.at_rest.anonymous_mb:.0f} MB"),
         of_consul=f"{consul.anonymous_mb:.0f} MB")
    if len(nodes) > 1:
        share = own.at_rest.resident_mb / nodes[1].at_rest.resident_mb
        show("memory at rest ÷ the baseline's", [f"{share:.2f}"], f"≤ {MAX_MEMORY_SHARE}", share <= MAX_MEMORY_SHARE)
    for hosts, listings in (plan.hosts // 10, [one.tenth for one in nodes]), (plan.hosts, [one.whole for one in nodes]):
        title, first = f"`nesoi instances` with {hosts:,}", listings[0]
        show(f"{title}: rows", [f"{one.rows:,}" for one in listings], "all", first.rows == hosts)
        show(f"{title}: time", [f"{one.seconds:.2f} s" for one in listings])
        show(f"{title}: extra memory of the node", [f"{one.extra_mb:.0f} MB" for one in listings],
             f"≤ {MAX_EXTRA_MB} MB", first.extra_mb <= MAX_EXTRA_MB)
        show(f"{title}: p99 of heartbeats", [f"{one.p99_ms:.0f} ms" for one in listings],
             f"≤ {MAX_P99_MS} ms", first.p99_ms <= MAX_P99_MS)
    show("time for all ÷ for a tenth", each(lambda one: f"{one.whole.seconds / one.tenth.seconds:.1f}"),
         f"≤ {MAX_TIME_RATIO}", own.whole.seconds <= MAX_TIME_RATIO * own.tenth.seconds)
    show("memory at rest afterwards", each(lambda one: f"{one.after_listing.resident_mb:.0f} MB"))
    for method, turns in rates.items():
        show(f"`{method}` of a small application, a second", [f"{median(of_node):,.0f}" for of_node in turns])
        if len(turns) > 1:
            ratio = median(new / old for new, old in zip(*turns))
            show(f"`{method}` ÷ the baseline's", [f"{ratio:.2f}"], f"≥ {BASELINE_MUST}", ratio >= BASELINE_MUST)
    return all(results)


def run(nesoid: str, baseline: str | None, work: Path, is_quick: bool) -> bool:
    if not (consul := shutil.which("consul")):
        raise BenchError("There is no consul on PATH. Use: scripts/other-programs bench/comparisons/footprint.py")
    plan = Plan(10_000, listings=1, turns=2, rest=1) if is_quick else Plan(100_000, listings=3, turns=10, rest=5)
    programs = {"nesoid": nesoid} | ({"baseline": baseline} if baseline else {})
    facts = machine.describe(programs | {"consul": consul}, SOURCE, work)
    facts["Others' work on the cores"] = f"{machine.busy_share():.0%}"
    print("".join(f"- {name}: {fact}\n" for name, fact in facts.items()), flush=True)
    with ExitStack() as stack:
        clusters = [stack.enter_context(Cluster(Build.of(program), work / name, size=1, has_dns=True))
                    for name, program in programs.items()]
        nodes = [measure_node(cluster, plan) for cluster in clusters]
        rates = {method: measure_rates(clusters, method, plan) for method in ("GET", "PUT")}
    return report(plan, nodes, measure_consul(consul, work, plan), rates)


if __name__ == "__main__":
    sys.exit(main_with_baseline(__doc__, run, ["wrk"], ("nesoi",)))

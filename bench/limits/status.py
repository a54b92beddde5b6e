#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures the processor time of a change and GET /status, with 100,000 hosts and 10,000 applications."""

import json
import sys
from collections.abc import Callable
from contextlib import nullcontext
from pathlib import Path
from statistics import median

from support.api import Request
from support.commandline import main
from support.measure import busy_cores, load
from support.servers import BenchError, Nesoid

MAX_MS = 10
HOSTS_PER_SERVICE = 10
ROUNDS = 50


def put(path: str, **document: object) -> Request:
    return Request("PUT", path, json.dumps({"name": path.rpartition("/")[2]} | document).encode(), "application/json")


def instance(versions: dict[str, str], service: int, host: int, refuses: bool = False) -> Request:
    """Returns a host that uses the application of its service, and one that all hosts share."""
    own = f"a{service}"
    refused = {f"/app/{own}": {"version": versions[own], "cause": "verify", "detail": "Exit code 1."}}
    return put(f"/srv/s{service}/h{host}", endpoints={"http": "http://127.0.0.1:1/"}, ttl=3600,
               using={f"/app/{name}": versions[name] for name in (own, "shared")}, refused=refused if refuses else {})


def cost_ms(node: Nesoid, *requests: Request) -> float:
    """Returns the time of all threads, so it includes the work that a write causes in the background."""
    before = node.cpu_seconds()
    for request in requests:
        node.ask(request)
    return (node.cpu_seconds() - before) * 1000


def show_row(node: Nesoid, title: str, problems: int, change: Callable[[int], Request]) -> bool:
    status = Request("GET", "/status")
    counts = json.loads(node.ask(Request("GET", "/status?path=/app")))["counts"]
    if counts["warning"] not in (problems, problems + 1):  # The shared application becomes outdated.
        raise BenchError(f"There should be {problems} warnings, but there are {counts}.")
    medians = []
    for is_busy in False, True:
        with busy_cores() if is_busy else nullcontext():
            medians.append(median(cost_ms(node, change(number), status) for number in range(ROUNDS)))
    is_met = max(medians) <= MAX_MS
    print(f"| {title} | {problems:,} | {medians[0]:.1f} ms | {medians[1]:.1f} ms | ≤ {MAX_MS} ms"
          f"{'' if is_met else ': MISSED'} |", flush=True)
    return is_met


def run(nesoid: str, work: Path, is_quick: bool) -> bool:
    services = range(1000 if is_quick else 10_000)
    with Nesoid(nesoid, work / "nesoid") as node:
        load(node, [put(f"/app/{name}", config={}) for name in ("shared", *(f"a{number}" for number in services))])
        versions = {name: one["updated_at"] for name, one in json.loads(node.ask(Request("GET", "/app"))).items()}
        load(node, [instance(versions, service, host) for service in services for host in range(HOSTS_PER_SERVICE)])
        print("| Change | Entries | Idle | Busy | Must |\n|---|---:|---:|---:|---|")
        results = []
        for problems in 0, len(services):
            if problems:
                load(node, [instance(versions, service, 0, True) for service in services])
            results.append(show_row(node, "a host refuses a version, or accepts it", problems,
                                    lambda number: instance(versions, 0, 1, number % 2 == 0)))
            results.append(show_row(node, "an application that all hosts use", problems,
                                    lambda number: put("/app/shared", config={"number": number})))
        reads = [Request("GET", f"/export?path={path}") for path in ("/app", "/srv")]
        print(f"\nReading all applications and hosts instead: {cost_ms(node, *reads):.0f} ms. "
              f"Memory of the node: {node.resident_bytes() / 1e6:.0f} MB.")
        return all(results)


if __name__ == "__main__":
    sys.exit(main(__doc__, run, []))

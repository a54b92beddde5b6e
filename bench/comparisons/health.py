#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures /v1/health/service with 1,000 instances beside Consul, and counts the blocking queries that heartbeats wake.

It needs consul on PATH: scripts/other-programs bench/comparisons/health.py
"""

import json
import select
import shutil
import socket
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, nullcontext
from pathlib import Path
from statistics import median

from support import machine
from support.api import Request
from support.clusters import LIMIT, eventually
from support.commandline import main
from support.measure import busy_cores, load, repeat_one, steady_writes
from support.prerequisites import SOURCE
from support.servers import BenchError, Consul, Nesoid, Server

INSTANCES = 1000
PORT = 8080
TTL = 600  # seconds: no instance expires while the other server is measured
HEARTBEATS = 100  # a second
BLOCKING_QUERIES = 100
CONNECTIONS = 8
MIN_RATIO = 5
HEALTH = "/v1/health/service/shop?passing"
LOADS = {"idle": "idle", "heartbeats": "heartbeats and blocking queries", "busy": "the same, with busy cores"}


def address(number: int) -> str:
    return f"10.0.{number // 250}.{number % 250 + 1}"


def registration(server: Server, number: int, port: int = PORT) -> Request:
    name, tags, meta = f"web{number:04}", ["v1"], {"zone": "a"}
    body: dict[str, object]
    if isinstance(server, Consul):
        path = "/v1/agent/service/register"
        body = {"ID": name, "Name": "shop", "Address": address(number), "Port": port, "Tags": tags, "Meta": meta,
                "Check": {"TTL": f"{TTL}s", "Status": "passing"}}
    else:
        path = f"/srv/shop/{name}"
        body = {"name": name, "endpoints": {"http": f"http://{address(number)}:{port}/"}, "tags": tags, "meta": meta,
                "ttl": TTL}
    return Request("PUT", path, json.dumps(body).encode(), "application/json")


def heartbeats(server: Server) -> list[Request]:
    if isinstance(server, Consul):
        return [Request("PUT", f"/v1/agent/check/pass/service:web{number:04}") for number in range(INSTANCES)]
    return [registration(server, number) for number in range(INSTANCES)]


def health(mode: str) -> Request:
    return Request("GET", f"{HEALTH}&{mode}")


def has_all_instances(server: Server, mode: str) -> bool:
    """Returns whether the response has exactly the registered instances, with their data and with passing checks."""
    found = [(*(entry["Service"][name] for name in ("Address", "Port", "Tags", "Meta")), bool(entry["Node"]["Node"]),
              {check["Status"] for check in entry["Checks"]}) for entry in json.loads(server.ask(health(mode)))]
    expected = [(address(number), PORT, ["v1"], {"zone": "a"}, True, {"passing"}) for number in range(INSTANCES)]
    return sorted(map(repr, found)) == sorted(map(repr, expected))


def register_instances(server: Server) -> None:
    load(server, [registration(server, number) for number in range(INSTANCES)])
    eventually(f"{server.title} lists all instances", lambda: has_all_instances(server, "stale"), 0.2)


@contextmanager
def blocking_queries(server: Server) -> Iterator[list[socket.socket]]:
    index = server.ask_for_fields(health("stale"))["X-Consul-Index"]
    with ExitStack() as stack:
        clients = [stack.enter_context(socket.create_connection(("127.0.0.1", server.port), timeout=LIMIT))
                   for _ in range(BLOCKING_QUERIES)]
        for client in clients:
            client.sendall(health(f"stale&index={index}&wait=10m").to_bytes(server.host))
        yield clients


def count_woken(clients: list[socket.socket]) -> int:
    return len(select.select(clients, [], [], 0)[0])


def count_woken_by_heartbeats(server: Server, clients: list[socket.socket]) -> int:
    """Sends a heartbeat of each instance. A real change then shows that the other queries were still waiting."""
    load(server, heartbeats(server))
    time.sleep(1)
    woken = count_woken(clients)
    server.ask(registration(server, 0, PORT + 1))
    eventually(f"a change wakes all queries of {server.title}", lambda: count_woken(clients) == len(clients), 0.1)
    if not all(client.recv(100).startswith(b"HTTP/1.1 200 ") for client in clients):
        raise BenchError(f"{server.title} has refused a blocking query.")
    return woken


def measure_rate(server: Server, mode: str, has_heartbeats: bool, seconds: int) -> float:
    with steady_writes(server, heartbeats(server), HEARTBEATS, connections=4) if has_heartbeats else nullcontext():
        sample = repeat_one(server, health(mode), CONNECTIONS, seconds)
    if sample.errors or not has_all_instances(server, mode):
        raise BenchError(f"{server.title} has {sample.errors} errors with ?{mode}, or does not list all instances.")
    return sample.rate


def compare(node: Nesoid, consul: Consul, rounds: int, seconds: int) -> bool:
    readers = [(node, "stale"), (consul, "stale"), (consul, "cached")]
    results = []

    def show(what: str, cells: list[str], must: str = "", is_met: bool = True) -> None:
        results.append(is_met)
        print(f"| {what} | {' | '.join(cells)} | {must}{'' if is_met else ': MISSED'} |", flush=True)

    print("| 1,000 instances | nesoid | Consul, `stale` | Consul, `cached` | Ratio | Must |")
    print("|---|---:|---:|---:|---:|---|")
    show("size of a response", [*(f"{len(server.ask(health(mode))) / 1e6:.2f} MB" for server, mode in readers), ""])
    with ExitStack() as stack:
        for name, title in LOADS.items():
            if name == "heartbeats":
                waiting = [(server, stack.enter_context(blocking_queries(server))) for server in (node, consul)]
            with busy_cores() if name == "busy" else nullcontext():
                turns = [[measure_rate(server, mode, name != "idle", seconds) for server, mode in readers]
                         for _ in range(rounds)]
            rates = [median(values) for values in zip(*turns)]
            ratio = rates[0] / max(rates[1:])
            show(f"responses a second, {title}", [*(f"{rate:,.0f}" for rate in rates), f"{ratio:.1f}"],
                 f"≥ {MIN_RATIO}", ratio >= MIN_RATIO)
        woken = [count_woken_by_heartbeats(server, clients) for server, clients in waiting]
    show(f"of {BLOCKING_QUERIES} blocking queries, woken by heartbeats", [*map(str, woken), "", ""], "0", woken[0] == 0)
    return all(results)


def run(program: str, work: Path, is_quick: bool) -> bool:
    if not (consul_program := shutil.which("consul")):
        raise BenchError("There is no consul on PATH. Use: scripts/other-programs bench/comparisons/health.py")
    facts = machine.describe({"nesoid": program, "consul": consul_program}, SOURCE, work)
    facts["Others' work on the cores"] = f"{machine.busy_share():.0%}"
    print("".join(f"- {name}: {fact}\n" for name, fact in facts.items()), flush=True)
    with Nesoid(program, work / "nesoid") as node, Consul(consul_program, work / "consul") as consul:
        for server in (node, consul):
            register_instances(server)
        return compare(node, consul, *((1, 1) if is_quick else (3, 2)))


if __name__ == "__main__":
    sys.exit(main(__doc__, run, ["wrk"]))

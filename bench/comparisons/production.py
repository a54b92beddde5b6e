#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Compares one node with HTTPS, tokens and an audit log with one Consul server with HTTPS and ACLs."""

import shutil
import sys
from contextlib import ExitStack, closing, nullcontext
from pathlib import Path
from statistics import median

from support import machine
from support.clusters import LIMIT, eventually
from support.commandline import main
from support.documents import application, compact
from support.measure import busy_cores, repeat_warm, write_requests
from support.prerequisites import SOURCE
from support.protected import CONNECTIONS, PATH, TURN, AuditedNesoid, Contender, use_limited_token
from support.scenarios import PUT_SIZE, prepare_writes, requests_file
from support.servers import BenchError, ConsulWithTls
from support.watchers import WATCHERS, allow_enough_files, is_quiet

WARM_UP = 2  # seconds, for the handshakes
MIN_RATIOS = {"reads": 2.8, "writes": 4.0}
MAX_MEMORY_RATIO = 0.25


def measure_watchers(server: Contender, count: int) -> tuple[float, float]:
    """Returns the bytes of memory for a long poll, and the processor seconds for opening its connection."""
    poll = server.api.long_poll(PATH, server.ask_for_fields(server.api.get(PATH)))
    memory, seconds = server.resident_bytes(), server.cpu_seconds()
    with ExitStack() as stack:
        clients = [stack.enter_context(closing(server.connect(LIMIT))) for _ in range(count)]
        for client in clients:
            client.request(poll.method, poll.path, headers={**poll.fields, **server.fields})
        eventually(f"{server.title} has processed all long polls", lambda: is_quiet(server), 0)
        costs = (server.resident_bytes() - memory) / count, (server.cpu_seconds() - seconds) / count
        text = compact(application("check", PUT_SIZE, compact, "z"))
        server.ask(server.api.put(PATH, text))
        sign = server.api.sign_of(text)
        if not all(sign in client.getresponse().read() for client in clients):
            raise BenchError(f"{server.title} has not sent the change to all long polls.")
    return costs


def measure_rate(server: Contender, load: str) -> float:
    server.resume()
    requests = server.folder / "read" if load == "reads" else requests_file(server)
    sample = repeat_warm(server, requests, CONNECTIONS, WARM_UP, TURN)
    server.pause()
    if sample.errors:
        raise BenchError(f"{sample.errors} {load} of {server.title} have failed.")
    return sample.rate


def show(title: str, cells: list[str], ratio: float, must: str = "", is_met: bool = True) -> bool:
    print(f"| {title} | {' | '.join(cells)} | {ratio:.2f} | {must}{'' if is_met else ': MISSED'} |", flush=True)
    return is_met


def compare_rates(servers: list[Contender], load: str, state: str, rounds: int) -> bool:
    """Compares the first server with the last. They take turns at going first."""
    with busy_cores() if state == "busy" else nullcontext():
        turns = [{server: measure_rate(server, load) for server in (servers[::-1] if number % 2 else servers)}
                 for number in range(rounds)]
    ratio = median(rates[servers[0]] / rates[servers[-1]] for rates in turns)
    cells = [f"{median(rates[server] for rates in turns):,.0f}" for server in servers]
    return show(f"{load} a second, {state}", cells, ratio, f"≥ {MIN_RATIOS[load]}", ratio >= MIN_RATIOS[load])


def compare_watchers(servers: list[Contender], count: int) -> bool:
    """The servers must be new, so that they cannot use memory that other work has freed."""
    costs = []
    for server in servers:
        with server:
            use_limited_token(server)
            costs.append(measure_watchers(server, count))
    (memory, seconds), (their_memory, their_seconds) = costs
    show("processor time for a new connection", [f"{seconds * 1e3:.2f} ms", f"{their_seconds * 1e3:.2f} ms"],
         seconds / their_seconds)
    return show("memory for each watcher", [f"{memory / 1e3:.1f} kB", f"{their_memory / 1e3:.1f} kB"],
                memory / their_memory, f"≤ {MAX_MEMORY_RATIO}", memory / their_memory <= MAX_MEMORY_RATIO)


def run(nesoid: str, work: Path, is_quick: bool) -> bool:
    if not (consul := shutil.which("consul")):
        raise BenchError("There is no consul on PATH. Use: scripts/other-programs bench/comparisons/production.py")
    allow_enough_files()
    facts = machine.describe({"nesoid": nesoid, "consul": consul}, SOURCE, work)
    facts["Others' work on the cores"] = f"{machine.busy_share():.0%}"
    print("".join(f"- {name}: {fact}\n" for name, fact in facts.items()))
    print("| | nesoid | Consul | Ratio | Must |\n|---|---:|---:|---:|---|", flush=True)
    servers: list[Contender] = [AuditedNesoid(nesoid, work / "nesoid"), ConsulWithTls(consul, work / "consul")]
    with ExitStack() as stack:
        for server in servers:
            stack.enter_context(server)
            use_limited_token(server)
            prepare_writes(server)
            write_requests(server.folder / "read", server, [server.api.get(PATH)])
            server.pause()
        results = [compare_rates(servers, load, state, 1 if is_quick else 5)
                   for load in MIN_RATIOS for state in ("idle", "busy")]
    servers = [AuditedNesoid(nesoid, work / "watched-nesoid"), ConsulWithTls(consul, work / "watched-consul")]
    return compare_watchers(servers, WATCHERS // 5 if is_quick else WATCHERS) and all(results)


if __name__ == "__main__":
    sys.exit(main(__doc__, run, ["wrk", "openssl"]))

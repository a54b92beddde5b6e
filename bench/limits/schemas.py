#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures a write of 10 kB with and without a schema, and how much hostile checks delay other clients."""

import json
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, nullcontext
from pathlib import Path
from statistics import median, quantiles
from threading import Event

from files import new_node
from support.api import Request
from support.commandline import main
from support.measure import KeptConnection, busy_cores, repeat_many, write_requests
from support.servers import BenchError, Nesoid

SIZE = 10_000
WRITES = 501
TURNS = 5
MAX_RATIO = 3
HOSTILE_CLIENTS = 8

SCHEMA = {
    "type": "object",
    "propertyNames": {"pattern": "^[a-z][a-z0-9-]*$"},
    "additionalProperties": {
        "type": "object",
        "required": ["url", "pool"],
        "additionalProperties": False,
        "properties": {
            "url": {"type": "string", "pattern": "^https?://[a-z0-9.-]+/$"},
            "pool": {"$ref": "#/definitions/pool"},
            "zones": {"type": "array", "uniqueItems": True, "items": {"enum": ["a", "b", "c"]}}}},
    "definitions": {"pool": {
        "type": "object",
        "properties": {"min": {"type": "integer", "minimum": 0, "maximum": 100},
                       "load": {"type": "number", "exclusiveMaximum": 1}}}}}


def put(path: str, value: object) -> Request:
    return Request("PUT", path, json.dumps(value, separators=(",", ":")).encode(), "application/json")


def application(name: str, load: float = 0.75) -> Request:
    """Returns a write of SIZE bytes. SCHEMA has a rule for each of its values."""
    config: dict[str, object] = {}
    while len((request := put(f"/app/{name}", {"name": name, "config": config})).body) < SIZE:
        key = f"service-{len(config):03}"
        config[key] = {"url": f"http://{key}.example/", "pool": {"min": 2, "load": load}, "zones": ["a", "b"]}
    return request


def status_of(node: Nesoid, request: Request) -> int:
    with closing(node.connect(timeout=60)) as connection:
        connection.request(request.method, request.path, request.body)
        return connection.getresponse().status


def milliseconds(connection: KeptConnection, request: Request) -> float:
    begin = time.perf_counter()
    connection.ask(request)
    return (time.perf_counter() - begin) * 1000


def milliseconds_under_load(node: Nesoid, request: Request, work: str) -> float:
    """Returns the time for each write if 64 connections write at once."""
    file = Path(work, "requests")
    write_requests(file, node, [request])
    sample = repeat_many(node, file, connections=64, seconds=1)
    if sample.errors:
        raise BenchError(f"{sample.errors} writes have failed.")
    return 1000 / sample.rate


def show(what: str, pairs: list[tuple[float, float]], max_ratio: int | None = None) -> bool:
    value, base = (median(times) for times in zip(*pairs))
    is_met = max_ratio is None or value <= max_ratio * base
    must = "" if max_ratio is None else f"≤ {max_ratio}{'' if is_met else ': MISSED'}"
    print(f"| {what} | {value:.3f} | {base:.3f} | {value / base:.2f} | {must} |", flush=True)
    return is_met


def measure_writes(node: Nesoid, work: str, load: str) -> list[bool]:
    checked, unchecked = application("checked"), application("unchecked")
    node.ask(put("/app/checked/schema", SCHEMA))
    if status_of(node, application("checked", load=1)) != 422:
        raise BenchError("The node does not check the writes.")
    with KeptConnection(node) as connection:
        alone = [(milliseconds(connection, checked), milliseconds(connection, unchecked)) for _ in range(WRITES)]
    together = [(milliseconds_under_load(node, checked, work), milliseconds_under_load(node, unchecked, work))
                for _ in range(TURNS)]
    return [show(f"Checked and unchecked write, 1 connection, {load}", alone, MAX_RATIO),
            show(f"Checked and unchecked write, 64 connections, {load}", together, MAX_RATIO)]


def measure_hostile(node: Nesoid, load: str) -> None:
    """Each hostile write uses the whole budget of a check."""
    others = {"`GET /livez`": Request("GET", "/livez"), "checked write": application("checked")}
    stop = Event()

    def write_until_stopped(name: str) -> None:
        node.ask(put(f"/app/{name}/schema", {"pattern": "^(a+)+$"}))
        while not stop.is_set():
            if status_of(node, put(f"/app/{name}", {"name": name, "config": "a" * 100 + "!"})) not in (422, 503):
                raise BenchError("A hostile write was not refused.")

    def percentiles() -> list[float]:
        with KeptConnection(node) as connection:
            rounds = [[milliseconds(connection, request) for request in others.values()] for _ in range(WRITES)]
        return [quantiles(times, n=100)[-1] for times in zip(*rounds)]

    quiet = percentiles()
    with ThreadPoolExecutor(HOSTILE_CLIENTS) as pool:
        clients = [pool.submit(write_until_stopped, f"hostile{number}") for number in range(HOSTILE_CLIENTS)]
        try:
            disturbed = percentiles()
        finally:
            stop.set()
    for client in clients:
        client.result()
    for what, pair in zip(others, zip(disturbed, quiet)):
        show(f"p99 of a {what} with and without hostile checks, {load}", [pair])


def run(nesoid: str, folder: Path, is_quick: bool) -> bool:
    print("| Compared | First, ms | Second, ms | Ratio | Must |\n|---|---:|---:|---:|---|")
    results = []
    for load in ("idle",) if is_quick else ("idle", "busy"):
        with tempfile.TemporaryDirectory(dir=folder) as work:
            with new_node(nesoid, work) as node, busy_cores() if load == "busy" else nullcontext():
                results += measure_writes(node, work, load)
                measure_hostile(node, load)
    return all(results)


if __name__ == "__main__":
    sys.exit(main(__doc__, run, ["wrk"]))

#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures what a YAML file costs beside the same data as JSON, and an ordinary PUT beside another nesoid.

Exit status: 0 if all requirements are met, 1 otherwise.
"""

import argparse
import json
import sys
import tempfile
import time
from contextlib import nullcontext
from pathlib import Path
from statistics import median

from api import Request
from measure import busy_cores, repeat_many, write_requests
from prerequisites import build_nesoid, find_programs
from progress import Progress
from servers import BenchError, Nesoid

SOURCE = Path(__file__).resolve().parent.parent
WRITES = 41
ROUNDS = 9
NOISE = 0.05  # Two runs of the same program differ by about this much.


def yaml_and_json(size: int) -> tuple[Request, Request]:
    """Returns the writes of a YAML file of this size, and of an ordinary document with the same values."""
    text = ""
    config: dict[str, object] = {}
    while len(text) < size:
        name = f"service-{len(config):05}"
        config[name] = {"url": f"http://{name}.example/", "pool": {"min": 2, "load": 0.75}, "zones": ["a", "b"]}
        text += f"{name}:\n  url: http://{name}.example/\n  pool:\n    min: 2\n    load: 0.75\n  zones: [a, b]\n"
    document = json.dumps({"name": "json", "config": config}, separators=(",", ":"))
    return (Request("PUT", "/app/yaml/config", text.encode(), "application/yaml"),
            Request("PUT", "/app/json", document.encode(), "application/json"))


def new_node(program: str, work: str) -> Nesoid:
    return Nesoid(program, Path(tempfile.mkdtemp(dir=work), "nesoid"))


def milliseconds(node: Nesoid, request: Request) -> float:
    begin = time.perf_counter()
    node.ask(request)
    return (time.perf_counter() - begin) * 1000


def added_megabytes(node: Nesoid, request: Request) -> float:
    """Returns how much one write raises the peak memory of a new node."""
    with node:
        node.ask(yaml_and_json(1)[0])
        before = node.resident_bytes()
        node.ask(request)
        return (node.resident_bytes("VmHWM") - before) / 1e6


def show(what: str, value: float, base: float, must: str, is_met: bool) -> bool:
    print(f"| {what} | {value:,.1f} | {base:,.1f} | {value / base:.2f} | {must}{'' if is_met else ': MISSED'} |",
          flush=True)
    return is_met


def measure_files(program: str, work: str, load: str) -> list[bool]:
    small, plain = yaml_and_json(100_000)
    large, _ = yaml_and_json(1_000_000)
    node = new_node(program, work)
    with node:
        if json.loads(node.ask(small))["config"] != json.loads(node.ask(plain))["config"]:
            raise BenchError("The YAML file has other values than the JSON document.")
        pairs = [(milliseconds(node, plain), milliseconds(node, small)) for _ in range(WRITES)]
        plain_ms, small_ms = (median(times) for times in zip(*pairs))
        large_ms = median(milliseconds(node, large) for _ in range(WRITES))
    small_mb, large_mb = (added_megabytes(new_node(program, work), request) for request in (small, large))
    return [show(f"{what}, {load}", value, base, f"≤ {limit}", value <= limit * base) for what, value, base, limit in (
        ("100 kB as YAML and as JSON, ms", small_ms, plain_ms, 10),
        ("1 MB and 100 kB of YAML, ms", large_ms, small_ms, 12),
        ("1 MB and 100 kB of YAML, MB", large_mb, small_mb, 12))]


def put_rate(program: str, work: str) -> float:
    node = new_node(program, work)
    requests = Path(work, "requests")
    write_requests(requests, node, [
        node.api.put(f"app/a{i}", json.dumps({"name": f"a{i}", "config": {"a": i, "text": "x" * 150}}))
        for i in range(1000)])
    with node:
        sample = repeat_many(node, requests, connections=64, seconds=2)
    if sample.errors:
        raise BenchError(f"{sample.errors} writes have failed.")
    return sample.rate


def measure_put(program: str, baseline: str, work: str, load: str) -> bool:
    rounds = [(put_rate(program, work), put_rate(baseline, work)) for _ in range(ROUNDS)]
    rate, base = (median(rates) for rates in zip(*rounds))
    return show(f"PUT/s of this and the baseline, {load}", rate, base, f"≥ {1 - NOISE}", rate >= (1 - NOISE) * base)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nesoid", type=Path, help="measure this nesoid (default: build the release preset)")
    parser.add_argument("--baseline", type=Path, help="compare ordinary writes with this nesoid")
    arguments = parser.parse_args()
    progress = Progress()
    find_programs(["wrk"], progress)
    program = str(arguments.nesoid.resolve()) if arguments.nesoid else build_nesoid(SOURCE, progress)
    (SOURCE / "build").mkdir(exist_ok=True)
    print("| Compared | First | Second | Ratio | Must |\n|---|---:|---:|---:|---|")
    results = []
    for load in ("idle", "busy"):
        with tempfile.TemporaryDirectory(dir=SOURCE / "build") as work:
            with busy_cores() if load == "busy" else nullcontext():
                results += measure_files(program, work, load)
                if arguments.baseline:
                    results.append(measure_put(program, str(arguments.baseline.resolve()), work, load))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())

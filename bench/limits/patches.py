#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures the processor time that many patches and large patches cost the node and the client."""

import json
import resource
import subprocess
import sys
import tempfile
from contextlib import closing, nullcontext
from pathlib import Path

from support.commandline import client_of, main_with_baseline
from support.measure import busy_cores
from support.servers import BenchError, Nesoid

PATCHES = 300
KEYS = 4200  # They take 50 KiB.
FEW_KEYS = 5000  # Of one patch
FILE = "".join(f"k{number}: {number}\n" for number in range(KEYS))
LIMIT = 300  # seconds


def node_seconds(node: Nesoid, method: str, path: str, patches: dict[str, dict[str, str]], status: int) -> float:
    document = {"name": "a", "config_file": {"nesoi_file": 1, "format": "yaml", "text": FILE}, "for": patches}
    body = {"application": document, "schema": None} if "check" in path else document
    begin = node.cpu_seconds()
    with closing(node.connect(timeout=LIMIT)) as connection:
        connection.request(method, path, json.dumps(body))
        if (response := connection.getresponse()).status != status:
            raise BenchError(f"{method} {path} has got {response.status}: {response.read()[:200]!r}")
    return node.cpu_seconds() - begin


def client_seconds(nesoi: str, node: Nesoid, work: Path, patches: dict[str, dict[str, str]], code: int) -> float:
    folder = Path(tempfile.mkdtemp(dir=work))
    (folder / "b.yaml").write_text(FILE)
    for label, patch in patches.items():
        (folder / f"b@{label}.yaml").write_text("".join(f"{key}: {value}\n" for key, value in patch.items()))
    begin = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    command = [nesoi, "--node", f"http://{node.host}", "diff", str(folder)]
    result = subprocess.run(command, capture_output=True, text=True, timeout=LIMIT)
    if result.returncode != code:
        raise BenchError(f"nesoi diff has ended with {result.returncode}: {result.stderr}")
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - begin


def small_patches(count: int) -> dict[str, dict[str, str]]:
    """Each changes a key that all change, and two of its own, and adds one."""
    return {f"s{i}": dict.fromkeys(("k1", f"k{i * 5}", f"k{KEYS - 1 - i * 5}", "site"), f"x{i}") for i in range(count)}


def measure_build(nesoid: str, work: Path) -> dict[str, float]:
    nesoi = client_of(nesoid)
    many, check = small_patches(PATCHES), "/app/a/check?part=both"
    with Nesoid(nesoid, Path(tempfile.mkdtemp(dir=work), "nesoid")) as node:
        seconds = {"check": node_seconds(node, "POST", check, many, 200),
                   "diff": client_seconds(nesoi, node, work, many, 1),
                   "refusal": client_seconds(nesoi, node, work, small_patches(400), 2)}
        for name, count in ("few", FEW_KEYS), ("many", 10 * FEW_KEYS):
            patch = {"eu": {f"n{number}": "x" for number in range(count)}}
            seconds[f"check {name}"] = node_seconds(node, "POST", check, patch, 200)
            seconds[f"diff {name}"] = client_seconds(nesoi, node, work, patch, 1)
        return seconds | {"store": node_seconds(node, "PUT", "/app/a", many, 201)}


def report(load: str, own: dict[str, float], old: dict[str, float] | None) -> bool:
    def show(what: str, value: float, base: float | None, limit: float | None) -> bool:
        is_met = limit is None or value <= limit
        print(f"| {what}, {load} | {value:.2f} | {'' if base is None else f'{base:.2f}'} | "
              f"{'' if limit is None else f'≤ {limit:.2f}'}{'' if is_met else ': MISSED'} |", flush=True)
        return is_met

    results = []
    for key, what in (("check", f"Node checks {PATCHES} patches, s"), ("store", "Node stores them, s"),
                      ("diff", "nesoi diff of them, s"), ("refusal", "nesoi diff refuses 400, s")):
        base = old[key] if old else None
        results.append(show(what, own[key], base, base / 10 if base else None))
    for key, what in ("check", "Node"), ("diff", "nesoi diff"):
        results.append(show(f"{what} with ten times the keys, times", own[f"{key} many"] / own[f"{key} few"],
                            old[f"{key} many"] / old[f"{key} few"] if old else None, 12))
    return all(results)


def run(nesoid: str, baseline: str | None, work: Path, is_quick: bool) -> bool:
    print("| Work | This build | Baseline | Must |\n|---|---:|---:|---|")
    results = []
    for load in ("idle",) if is_quick else ("idle", "busy"):
        with busy_cores() if load == "busy" else nullcontext():
            old = measure_build(baseline, work) if baseline else None
            results.append(report(load, measure_build(nesoid, work), old))
    return all(results)


if __name__ == "__main__":
    sys.exit(main_with_baseline(__doc__, run, [], ("nesoi",)))

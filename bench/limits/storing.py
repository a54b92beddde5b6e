#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures the node's processor time and memory for storing a large file, and for many versions of a secret."""

import importlib
import json
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from statistics import median

from files import added_megabytes, new_node
from support.api import Request
from support.commandline import main_with_baseline
from support.servers import BenchError, Nesoid, NesoidWithTokens

OBJECTS = 6500
VERSIONS = 400
WRITES = 9  # of each kind, in a round
MEMORY = "MB of memory for each MB of YAML"
LIMITS = {"JSON file ÷ document": 2.5, "YAML file ÷ libyaml": 3, MEMORY: 45, "ten times the versions": 12}

Figures = dict[str, float]


def make_writes() -> dict[str, Request]:
    """Returns three ways to store the same values."""
    config = {f"s{number:04}": {"host": f"h{number:04}", "port": 8080, "load": 0.75, "tls": True, "zones": ["a", "b"]}
              for number in range(OBJECTS)}
    document = json.dumps({"name": "document", "config": config}, separators=(",", ":"))
    yaml = "".join(f"{name}:\n  host: {values['host']}\n  port: 8080\n  load: 0.75\n  tls: true\n"
                   "  zones:\n    - a\n    - b\n" for name, values in config.items())
    return {"document": Request("PUT", "/app/document", document.encode(), "application/json"),
            "JSON file": Request("PUT", "/app/json/config", json.dumps(config, indent=2).encode(), "application/json"),
            "YAML file": Request("PUT", "/app/yaml/config", yaml.encode(), "application/yaml")}


def milliseconds_of(work: Callable[[], object], clock: Callable[[], float]) -> float:
    begin = clock()
    work()
    return (clock() - begin) * 1000


def time_libyaml(text: bytes) -> float:
    """raw_parse() reads all events in C, and makes no objects of Python."""
    try:
        parser = importlib.import_module("yaml.cyaml").CParser(text)
    except ImportError:
        raise BenchError("Python has no binding of libyaml. Install python3-yaml.") from None
    return milliseconds_of(parser.raw_parse, time.process_time)


def time_write(node: Nesoid, request: Request, number: int) -> float:
    """Each number changes a value."""
    changed = Request(request.method, request.path, request.body.replace(b"8080", b"%d" % number, 1),
                      request.content_type)
    return milliseconds_of(lambda: node.ask(changed), node.cpu_seconds)


def measure_files(nesoid: str, work: Path) -> Figures:
    writes = make_writes()
    yaml = writes["YAML file"]
    with new_node(nesoid, str(work)) as node:
        if len({json.dumps(json.loads(node.ask(write))["config"]) for write in writes.values()}) != 1:
            raise BenchError("The files have other values than the document.")
        turns = [{**{name: time_write(node, write, number) for name, write in writes.items()},
                  "libyaml": time_libyaml(yaml.body)} for number in range(WRITES)]
    return {**{f"{name}, ms": median(turn[name] for turn in turns) for name in turns[0]},
            "JSON file ÷ document": median(turn["JSON file"] / turn["document"] for turn in turns),
            "YAML file ÷ libyaml": median(turn["YAML file"] / turn["libyaml"] for turn in turns),
            MEMORY: added_megabytes(new_node(nesoid, str(work)), yaml) * 1e6 / len(yaml.body)}


class NesoidWithSecrets(NesoidWithTokens):
    def __init__(self, program: str, folder: Path):
        super().__init__(program, folder)
        subprocess.run([program, "--new-secrets-key", folder / "secrets.key"], check=True, capture_output=True)

    def command(self) -> list[str]:
        return [*super().command(), "--secrets-key-file", str(self.folder / "secrets.key")]


def store_versions(node: Nesoid, count: int) -> None:
    with closing(node.connect(timeout=10)) as connection:
        for number in range(count):
            connection.request("PUT", f"/secrets/s{count}", f"{number:032}", node.fields)
            response = connection.getresponse()
            if not response.read() or response.status != 201:
                raise BenchError(f"Storing a secret has got {response.status}.")


def measure_versions(nesoid: str, work: Path) -> Figures:
    with NesoidWithSecrets(nesoid, Path(tempfile.mkdtemp(dir=work), "nesoid")) as node:
        few = milliseconds_of(lambda: store_versions(node, VERSIONS), node.cpu_seconds)
        many = milliseconds_of(lambda: store_versions(node, 10 * VERSIONS), node.cpu_seconds)
    return {f"{VERSIONS} versions of a secret, ms": few, f"{10 * VERSIONS:,} versions, ms": many,
            "ten times the versions": many / few}


def run(nesoid: str, baseline: str | None, work: Path, is_quick: bool) -> bool:
    programs = [nesoid, baseline] if baseline else [nesoid]
    rounds = [[measure_files(program, work) | measure_versions(program, work) for program in programs]
              for _ in range(1 if is_quick else 3)]
    print("| | nesoid | baseline | Must |\n|---|---:|---:|---|")
    results = []
    for name in rounds[0][0]:
        figures = [median(one[name] for one in of_program) for of_program in zip(*rounds)]
        results.append(name not in LIMITS or figures[0] <= LIMITS[name])
        must = f"≤ {LIMITS[name]}{'' if results[-1] else ': MISSED'}" if name in LIMITS else ""
        print(f"| {name} | {figures[0]:,.2f} | {f'{figures[1]:,.2f}' if baseline else ''} | {must} |")
    return all(results)


if __name__ == "__main__":
    sys.exit(main_with_baseline(__doc__, run, []))

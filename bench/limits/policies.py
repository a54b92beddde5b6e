#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Compares writes to a node with 1,000 policies, which do not cover them, with writes to a node without policies."""

import itertools
import json
import sys
from collections.abc import Iterator
from contextlib import closing, nullcontext
from pathlib import Path
from statistics import median

from support.api import Request
from support.commandline import main
from support.measure import busy_cores, load, repeat_many, write_requests
from support.servers import BenchError, Nesoid

STEM = "prod-eu-central-payments-checkout-gateway-read-replica-settings-"  # of the applications that are written
APPLICATIONS = 100
POLICIES = 1000
CONNECTIONS = 64
MIN_RATIO = 0.95


def put(path: str, **fields: object) -> Request:
    return Request("PUT", path, json.dumps({"name": Path(path).name, **fields}).encode(), "application/json")


def near_misses() -> Iterator[str]:
    """Yields names and prefixes of each length that agree with the written names in all but their last character."""
    starts = [f"/app/{STEM[:length]}" for length in range(len(STEM) + 1)]
    yield from starts[1:]  # Without "*", these are whole names.
    for letter in "ABCDEFGHIJKLMNOPQRSTUVWXYZ":
        yield from (f"{start}{letter}{end}" for start in starts for end in ("*", ""))


def store_policies(node: Nesoid) -> None:
    load(node, [put(f"/policies/p{number}", covers=covers, min_bake=60)
                for number, covers in enumerate(itertools.islice(near_misses(), POLICIES))])
    covered = put(f"/app/{STEM}A1", config=1)
    node.ask(covered)
    with closing(node.connect(60)) as connection:
        connection.request(covered.method, covered.path, covered.body)
        if b"urn:nesoi:problem:protected" not in connection.getresponse().read():
            raise BenchError("The node does not enforce its policies.")


def measure_rate(node: Nesoid) -> float:
    sample = repeat_many(node, node.folder / "requests", CONNECTIONS, 1)
    if sample.errors:
        raise BenchError(f"The node has refused {sample.errors} writes.")
    return sample.rate


def compare_writes(plain: Nesoid, protected: Nesoid, state: str, rounds: int) -> bool:
    """The nodes take turns at going first, so that neither gains from its position."""
    turns = [{node: measure_rate(node) for node in ((protected, plain) if number % 2 else (plain, protected))}
             for number in range(rounds)]
    ratio = median(rates[protected] / rates[plain] for rates in turns)
    medians = " | ".join(f"{median(rates[node] for rates in turns):,.0f}" for node in (plain, protected))
    print(f"| {state} | {medians} | {ratio:.2f} | ≥ {MIN_RATIO}{'' if ratio >= MIN_RATIO else ': MISSED'} |",
          flush=True)
    return ratio >= MIN_RATIO


def run(program: str, work: Path, is_quick: bool) -> bool:
    writes = [put(f"/app/{STEM}{number}", config=letter * 100) for letter in "xy" for number in range(APPLICATIONS)]
    results = []
    with Nesoid(program, work / "plain") as plain, Nesoid(program, work / "protected") as protected:
        store_policies(protected)
        for node in plain, protected:
            load(node, writes)
            write_requests(node.folder / "requests", node, writes)
        print(f"| Machine | `PUT` a second without policies | with {POLICIES:,} policies | Ratio | Must |")
        print("|---|---:|---:|---:|---|")
        for state in "idle", "busy":
            with busy_cores() if state == "busy" else nullcontext():
                results.append(compare_writes(plain, protected, state, 1 if is_quick else 30))
    return all(results)


if __name__ == "__main__":
    sys.exit(main(__doc__, run, ["wrk"]))

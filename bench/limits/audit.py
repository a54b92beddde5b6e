#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Compares the writes of a node with HTTPS, tokens and an audit log with those of a node without that log."""

import sys
from contextlib import ExitStack
from pathlib import Path
from statistics import median

from support.commandline import main_with_baseline
from support.measure import repeat_warm
from support.protected import CONNECTIONS, TURN, AuditedNesoid, use_limited_token
from support.scenarios import prepare_writes, requests_file
from support.servers import BenchError, NesoidWithTls

MIN_RATIO = 0.9
WARM_UP = 1  # seconds, for the handshakes


def measure_writes(node: NesoidWithTls) -> float:
    node.resume()
    sample = repeat_warm(node, requests_file(node), CONNECTIONS, WARM_UP, TURN)
    node.pause()
    if sample.errors:
        raise BenchError(f"{sample.errors} writes have failed.")
    return sample.rate


def run(nesoid: str, baseline: str | None, work: Path, is_quick: bool) -> bool:
    pairs = {name: (AuditedNesoid(program, work / f"{name}-audited"), NesoidWithTls(program, work / name))
             for name, program in (("nesoid", nesoid), ("baseline", baseline)) if program}
    nodes = [node for pair in pairs.values() for node in pair]
    with ExitStack() as stack:
        for node in nodes:
            stack.enter_context(node)
            use_limited_token(node)
            prepare_writes(node)
            node.pause()
        turns = [{node: measure_writes(node) for node in (nodes[::-1] if number % 2 else nodes)}
                 for number in range(2 if is_quick else 8)]
    if any(b'"dropped"' in (audited.folder / "audit.log").read_bytes() for audited, _ in pairs.values()):
        raise BenchError("A node has dropped lines of its audit log.")
    ratios = {name: median(rates[audited] / rates[plain] for rates in turns)
              for name, (audited, plain) in pairs.items()}
    is_met = ratios["nesoid"] >= MIN_RATIO
    print("| Writes a second | With the log | Without | Ratio | Must |\n|---|---:|---:|---:|---|")
    for name, pair in pairs.items():
        cells = " | ".join(f"{median(rates[node] for rates in turns):,.0f}" for node in pair)
        must = f"≥ {MIN_RATIO}{'' if is_met else ': MISSED'}" if name == "nesoid" else ""
        print(f"| {name} | {cells} | {ratios[name]:.2f} | {must} |")
    return is_met


if __name__ == "__main__":
    sys.exit(main_with_baseline(__doc__, run, ["wrk", "openssl"]))

#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures what large fleets cost. A build is a folder with daemon/nesoid and client/nesoi.

Exit status: 0 if all requirements are met, 1 if one is missed, 2 if a measurement of a build has failed.
"""

import argparse
import json
import os
import resource
import shutil
import signal
import sys
import tempfile
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

from support import machine
from support.commandline import add_smoke_test_option
from support.fleet import sizing, table
from support.fleet.cluster import Build
from support.fleet.heartbeatrows import Peer
from support.fleet.meter import Figures, describe
from support.fleet.soak import Soak
from support.fleet.tlswire import GROUPS
from support.fleet.trial import Trial, attempt
from support.prerequisites import SOURCE
from support.progress import Progress
from support.servers import Consul, EtcdV3

MIN_FILES = 20_000
MIN_SECONDS = 10  # that a measurement takes
ONLY = {table.NEW: "build", table.BASELINE: "baseline", table.ETCD: "etcd", table.ETCD_SPREAD: "etcd",
        table.CONSUL: "consul"}


class Run:
    """Saves the results after each measurement, so that an interruption loses only one."""

    def __init__(self, arguments: argparse.Namespace, work: Path):
        self.arguments = arguments
        self.begin = time.monotonic()
        self.build = Build(arguments.build, is_baseline=arguments.mode == "soak" and arguments.is_baseline,
                           has_floors=arguments.floors)
        self.progress = Progress()
        self._work = work
        facts = machine.describe({"nesoid": self.build.nesoid}, SOURCE, work)
        facts["Others' work on the cores"] = f"{machine.busy_share():.0%}"
        if arguments.scale != 1:
            facts["Scale"] = f"{arguments.scale} of the sizes that the output names"
        print("".join(f"- {name}: {fact}\n" for name, fact in facts.items()), flush=True)
        self.results: dict[str, object] = {"machine": facts}

    def attempt(self, title: str, measure: Callable[[Trial], Figures], limit: float) -> Figures | str:
        return attempt(title, measure, self._work, self.arguments.scale, limit, self.progress)

    def save(self, **results: object) -> None:
        self.results |= results
        if self.arguments.json:
            self.arguments.json.write_text(json.dumps(self.results, indent=2, ensure_ascii=False) + "\n")


def run_table(run: Run) -> int:
    arguments = run.arguments
    contenders: dict[str, Build | Peer] = {table.NEW: run.build}
    if arguments.baseline:
        contenders[table.BASELINE] = Build(arguments.baseline, True)
    if etcd := shutil.which(arguments.etcd):
        contenders |= {table.ETCD: Peer(EtcdV3, os.path.abspath(etcd)),
                       table.ETCD_SPREAD: Peer(EtcdV3, os.path.abspath(etcd), is_spread=True)}
    if consul := shutil.which(arguments.consul):
        contenders[table.CONSUL] = Peer(Consul, os.path.abspath(consul))
    missing = {"etcd", "consul"} & set(arguments.only) - {ONLY[name] for name in contenders}
    if missing and arguments.smoke_test:
        print(f"There is no {' and no '.join(sorted(missing))}. Use scripts/other-programs.", file=sys.stderr)
        return 2
    results: dict[str, table.Results] = {
        key: {name: "It has not run." for name in table.ROWS[key].contenders} for key in arguments.rows}
    cells = [(key, name) for key in results for name in results[key]
             if name in contenders and ONLY[name] in arguments.only]
    run.progress.total = len(cells)
    end = run.begin + arguments.minutes * 60 - 2
    try:
        for key, name in sorted(cells, key=table.urgency):
            row, left = table.ROWS[key], end - time.monotonic()
            if left < MIN_SECONDS:
                break
            results[key][name] = run.attempt(f"{key}, {name}", lambda trial: row.measure(trial, contenders[name]),
                                             min(row.limit, left))
            run.save(rows=results)
    finally:
        table.print_table(results)
    if any(isinstance(results[key][name], str) for key, name in cells if name in table.BUILDS or arguments.smoke_test):
        return 2
    return int(any(table.ROWS[key].must.judge(results[key]) is False for key in results))


def run_soak(run: Run) -> int:
    soak = Soak(run.arguments.instances, run.arguments.seconds, run.progress)
    run.progress.total = 1
    try:
        result = run.attempt("soak", lambda trial: soak.measure(trial, run.build), run.arguments.seconds + 300)
    finally:
        soak.print()
    run.save(soak=result, phases=soak.phases, nodes=soak.nodes)
    if isinstance(result, str):
        print(f"The measurement has failed: {result}")
        return 2
    print(f"In all: {describe(result)}")
    has_expiries = any(result[name] for name in (*table.NO_EXPIRY, "expired at once"))
    return int(has_expiries or not result["promoted"] or not result["was steady"])


def run_sizing(run: Run) -> int:
    arguments = run.arguments
    run.progress.total = len(arguments.sizes)
    conditions = sizing.Conditions(arguments.seconds, arguments.group, not arguments.no_spread, arguments.busy,
                                   arguments.silent)
    results: dict[str, Figures | str] = {}
    try:
        for size in arguments.sizes:
            measure = partial(sizing.measure, run.build, size, conditions)
            results[f"{size:,}"] = run.attempt(f"{size:,} instances", measure, arguments.seconds + 120 + size / 100)
            run.save(sizes=results)
    finally:
        sizing.print_sizes(results)
    return max(2 if isinstance(result, str) else int(result[sizing.LOST] > 0) for result in results.values())


def build_folder(text: str) -> Path:
    build = Build(Path(text).resolve(), False)
    for program in (build.nesoid, build.nesoi):
        if not os.access(program, os.X_OK):
            raise argparse.ArgumentTypeError(f"there is no program {program}")
    return build.folder


def add_list(parser: argparse.ArgumentParser, option: str, choices: list[str]) -> None:
    def parse(text: str) -> list[str]:
        if unknown := set(text.split(",")) - set(choices):
            raise argparse.ArgumentTypeError(f"'{unknown.pop()}' is none of {', '.join(choices)}")
        return text.split(",")

    parser.add_argument(option, type=parse, default=choices, help=f"some of {','.join(choices)}")


def parse_arguments() -> argparse.Namespace:
    common = argparse.ArgumentParser(add_help=False)
    common.add_argument("build", type=build_folder, help="the release build to measure")
    common.add_argument("--json", metavar="FILE", type=Path, help="also write all figures to FILE")
    common.add_argument("--floors", action="store_true", help="give all services of the build a floor")
    common.add_argument("--work", metavar="DIR", type=Path, default=SOURCE / "build",
                        help="keep the data in a temporary folder below DIR, on a real disk (default: build)")
    add_smoke_test_option(common)
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    modes = parser.add_subparsers(dest="mode", required=True)
    rows = modes.add_parser("table", parents=[common], help="nine kinds of work, beside 0.2.0, etcd and Consul")
    rows.add_argument("baseline", type=build_folder, nargs="?", help="a release build of 0.2.0")
    add_list(rows, "--rows", list(table.ROWS))
    add_list(rows, "--only", list(dict.fromkeys(ONLY.values())))
    rows.add_argument("--minutes", type=float, default=60, help="leave out what does not fit into this time")
    rows.add_argument("--etcd", metavar="PROGRAM", default="etcd", help="default: from PATH")
    rows.add_argument("--consul", metavar="PROGRAM", default="consul", help="default: from PATH")
    soak = modes.add_parser("soak", parents=[common], help="a fleet, followers and a rollout, while a node is killed")
    soak.add_argument("--instances", type=int, default=30_000, help="at least 1000 (default: 30000)")
    soak.add_argument("--seconds", type=float, default=600, help="default: 600")
    sizes = modes.add_parser("sizing", parents=[common], help="what a node needs with HTTPS, also if another one fails")
    sizes.add_argument("--sizes", type=lambda text: [int(size) for size in text.split(",")], default=sizing.SIZES,
                       help=f"numbers of instances (default: {','.join(map(str, sizing.SIZES))})")
    sizes.add_argument("--seconds", type=float, default=15, help="of steady operation (default: 15)")
    sizes.add_argument("--group", choices=GROUPS, default="X25519", help="for the key exchange (default: X25519)")
    sizes.add_argument("--no-spread", action="store_true", help="all instances use the node that fails")
    sizes.add_argument("--silent", action="store_true", help="freeze that node instead of killing it")
    sizes.add_argument("--busy", action="store_true", help="other programs use the cores of the nodes meanwhile")
    for mode in (rows, sizes):
        mode.add_argument("--scale", type=float, default=1, help="multiply the sizes by this, for a quick trial")
    soak.add_argument("--is-baseline", action="store_true", help="the build is 0.2.0, so emulate its clients")
    rows.set_defaults(run=run_table)
    soak.set_defaults(run=run_soak, scale=1)
    sizes.set_defaults(run=run_sizing)
    arguments = parser.parse_args()
    if arguments.mode == "soak" and arguments.instances < 1000:
        parser.error("--instances must be at least 1000")
    return arguments


def main() -> int:
    arguments = parse_arguments()
    files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    arguments.work.mkdir(parents=True, exist_ok=True)
    if files < MIN_FILES or machine.file_system(arguments.work) in ("tmpfs", "ramfs"):
        print(f"fleets.py needs `ulimit -Hn` of at least {MIN_FILES}, and --work on a disk.", file=sys.stderr)
        return 2
    for number in (signal.SIGTERM, signal.SIGHUP):  # As Ctrl-C does, so that all servers are stopped.
        signal.signal(number, lambda received, _frame: sys.exit(128 + received))
    with tempfile.TemporaryDirectory(prefix="bench-", dir=arguments.work) as work:
        try:
            status = int(arguments.run(Run(arguments, Path(work).resolve())))
        except KeyboardInterrupt:
            return 130
    return 0 if status == 1 and arguments.smoke_test else status


if __name__ == "__main__":
    sys.exit(main())

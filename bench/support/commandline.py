# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The command line of the benchmarks that check a few requirements."""

import argparse
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

from support.prerequisites import SOURCE, build_nesoid, find_programs
from support.progress import Progress
from support.servers import BenchError

EXIT_STATUS = "Exit status: 0 if all requirements are met, 1 if one is missed, 2 if the measurement itself has failed."


def main(description: str, measure: Callable[[str, Path, bool], bool], programs: list[str],
         targets: tuple[str, ...] = ()) -> int:
    """Calls measure(nesoid, temporary folder, is_quick), which returns whether all requirements are met.

    programs: those of Debian that it needs. targets: what it needs of the release preset, besides nesoid.
    """
    return _run(_make_parser(description), programs, targets,
                lambda nesoid, work, arguments: measure(nesoid, work, arguments.quick))


def main_with_baseline(description: str, measure: Callable[[str, str | None, Path, bool], bool], programs: list[str],
                       targets: tuple[str, ...] = ()) -> int:
    """Like main(), but calls measure(nesoid, the nesoid of --baseline or None, temporary folder, is_quick)."""
    parser = _make_parser(description)
    parser.add_argument("--baseline", type=_existing_program, metavar="NESOID",
                        help="also measure this nesoid, such as that of an earlier release")
    return _run(parser, programs, targets,
                lambda nesoid, work, arguments: measure(nesoid, arguments.baseline, work, arguments.quick))


def add_smoke_test_option(parser: argparse.ArgumentParser) -> None:
    """Python also exits with 1 after an exception, so a caller cannot simply ignore this status."""
    parser.add_argument("--smoke-test", action="store_true",
                        help="fail only if something cannot be measured, and not for a missed requirement")


def client_of(nesoid: str) -> str:
    """Returns the nesoi that belongs to a nesoid: in the same folder, or in the same build."""
    for client in Path(nesoid).with_name("nesoi"), Path(nesoid).parents[1] / "client" / "nesoi":
        if client.is_file():
            return str(client)
    raise BenchError(f"There is no nesoi beside {nesoid}.")


def _existing_program(path: str) -> str:
    if not Path(path).is_file():
        raise argparse.ArgumentTypeError(f"there is no {path}")
    return str(Path(path).resolve())


def _make_parser(description: str) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description, epilog=EXIT_STATUS,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nesoid", type=_existing_program,
                        help="measure this nesoid (default: build the release preset)")
    parser.add_argument("--quick", action="store_true", help="shorter and less exact")
    add_smoke_test_option(parser)
    return parser


def _run(parser: argparse.ArgumentParser, programs: list[str], targets: tuple[str, ...],
         measure: Callable[[str, Path, argparse.Namespace], bool]) -> int:
    arguments = parser.parse_args()
    try:
        progress = Progress()
        find_programs(programs, progress)
        nesoid = arguments.nesoid or build_nesoid(SOURCE, progress, *targets)
        (SOURCE / "build").mkdir(exist_ok=True)
        with tempfile.TemporaryDirectory(dir=SOURCE / "build") as work:
            return 0 if measure(nesoid, Path(work), arguments) or arguments.smoke_test else 1
    except BenchError as error:
        print(f"{parser.prog}: {error}", file=sys.stderr)
        return 2

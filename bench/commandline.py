# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The command line of the benchmarks that check a few requirements."""

import argparse
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

from files import SOURCE
from prerequisites import build_nesoid, find_programs
from progress import Progress
from servers import BenchError

EXIT_STATUS = "Exit status: 0 if all requirements are met, 1 if one is missed, 2 if the measurement itself has failed."


def main(description: str, measure: Callable[[str, Path, bool], bool], programs: list[str],
         targets: tuple[str, ...] = ()) -> int:
    """Calls measure(nesoid, temporary folder, is_quick), which returns whether all requirements are met.

    programs: those of Debian that it needs. targets: what it needs of the release preset, besides nesoid.
    """
    parser = argparse.ArgumentParser(description=description, epilog=EXIT_STATUS,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nesoid", type=Path, help="measure this nesoid (default: build the release preset)")
    parser.add_argument("--quick", action="store_true", help="shorter and less exact")
    arguments = parser.parse_args()
    try:
        progress = Progress()
        find_programs(programs, progress)
        nesoid = str(arguments.nesoid.resolve()) if arguments.nesoid else build_nesoid(SOURCE, progress, *targets)
        if not Path(nesoid).is_file():
            raise BenchError(f"There is no {nesoid}.")
        (SOURCE / "build").mkdir(exist_ok=True)
        with tempfile.TemporaryDirectory(dir=SOURCE / "build") as work:
            return 0 if measure(nesoid, Path(work), arguments.quick) else 1
    except BenchError as error:
        print(f"bench/{parser.prog}: {error}", file=sys.stderr)
        return 2

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs Python tests with real programs. tests/README.md has examples.

Exit status: 0 none failed, 1 one failed, 2 wrong arguments, 77 all were skipped.
"""

import argparse
import importlib
import io
import signal
import sys
import unittest
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from .namespaces import network
from .namespaces.scenario import Scenario
from .processes import ClientTest

TESTS = Path(__file__).resolve().parent.parent
FOLDERS = ("api", "client", "cluster", "downloads", "endtoend", "manual", "production", "recipes")
SKIPPED = 77


def parse_path(text: str) -> Path:
    path = Path(text).resolve()
    is_python = path.is_dir() or (path.is_file() and path.suffix == ".py")
    if not is_python or not any(path.is_relative_to(TESTS / folder) for folder in FOLDERS):
        raise argparse.ArgumentTypeError(f"{text} is no folder or Python file of tests/{{{','.join(FOLDERS)}}}.")
    return path


def make_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="tests/run", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("paths", metavar="PATH", type=parse_path, nargs="+", help="a folder or a file with tests")
    parser.add_argument("--only", metavar="NAME", nargs="+", default=[],
                        help="runs only these: CLASS, CLASS.METHOD, or METHOD with or without test_")
    parser.add_argument("--list", action="store_true", help="lists the tests instead of running them")
    parser.add_argument("--nesoid", metavar="PATH", type=Path, default=TESTS.parent / "build/dev/daemon/nesoid",
                        help="the node (default: that of build/dev)")
    parser.add_argument("--nesoi", metavar="PATH", type=Path, help="the client (default: that of the same build)")
    parser.add_argument("--jobs", metavar="N", type=int, default=1,
                        help="for tests/endtoend: runs this many tests at a time")
    parser.add_argument("--long", action="store_true",
                        help="for tests/cluster: ten times as much of everything, which takes a quarter of an hour")
    return parser


def list_tests(suite: unittest.TestSuite) -> Iterator[unittest.TestCase]:
    for entry in suite:
        yield from list_tests(entry) if isinstance(entry, unittest.TestSuite) else [entry]


def load_tests(path: Path) -> Iterator[unittest.TestCase]:
    """Leaves out the classes that a file only imports."""
    for file in sorted(path.rglob("[a-z]*.py")) if path.is_dir() else [path]:
        name = ".".join(file.relative_to(TESTS).with_suffix("").parts)
        suite = unittest.defaultTestLoader.loadTestsFromModule(importlib.import_module(name))
        yield from (test for test in list_tests(suite) if type(test).__module__ == name)


def has_name(test: unittest.TestCase, name: str) -> bool:
    *_, case, method = test.id().split(".")
    return name in (test.id(), case, f"{case}.{method}", method, method.removeprefix("test_"))


def prepare_namespaces() -> None:
    """Raises network.NoNetwork if this machine or user cannot make them."""
    # As Ctrl+C does, so that nodes are ended and their files are removed.
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    network.prepare()


def run_buffered(test: unittest.TestCase) -> bool:
    """Prints the result in one piece, because other tests run at the same time."""
    output = io.StringIO()
    result = unittest.TextTestRunner(stream=output, verbosity=2).run(test)
    print(output.getvalue(), flush=True)
    return result.wasSuccessful()


def run_tests(tests: list[unittest.TestCase], jobs: int) -> int:
    """Returns the exit status."""
    if any(getattr(test, "needs_namespaces", False) for test in tests):
        try:
            prepare_namespaces()
        except network.NoNetwork as reason:
            print(f"Skipped: {reason}")
            return SKIPPED
    if jobs > 1:
        with ThreadPoolExecutor(jobs) as pool:
            return 0 if all(list(pool.map(run_buffered, tests))) else 1
    result = unittest.TextTestRunner(stream=sys.stdout, verbosity=2).run(unittest.TestSuite(tests))
    if not result.wasSuccessful():
        return 1
    return SKIPPED if [test for test, _ in result.skipped] == tests else 0


def main() -> int:
    parser = make_parser()
    arguments = parser.parse_args()
    nesoid = arguments.nesoid.resolve()
    ClientTest.nesoid = Scenario.program = nesoid
    ClientTest.nesoi = Scenario.client = (arguments.nesoi or nesoid.parent.parent / "client/nesoi").resolve()
    Scenario.is_long = arguments.long

    tests = [test for path in arguments.paths for test in load_tests(path)]
    if not tests:
        parser.error("These paths have no tests.")
    for name in arguments.only:
        if not any(has_name(test, name) for test in tests):
            parser.error(f"These paths have no test {name}. To see their tests, use --list instead of --only.")
    if arguments.only:
        tests = [test for name in arguments.only for test in tests if has_name(test, name)]
    if arguments.list:
        print(*(test.id() for test in tests), sep="\n")
        return 0
    if not nesoid.is_file() and any(isinstance(test, (ClientTest, Scenario)) for test in tests):
        parser.error(f"There is no {nesoid}. Run scripts/build dev, or use --nesoid.")
    try:
        return run_tests(tests, arguments.jobs)
    except KeyboardInterrupt:
        return 130

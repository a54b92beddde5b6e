# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs Python tests with real programs. tests/README.md has examples.

Exit status: 0 none failed, 1 one failed, 2 wrong arguments, 77 all were skipped.
"""

import argparse
import importlib
import os
import signal
import sys
import tempfile
import unittest
from collections.abc import Iterator
from pathlib import Path

from .namespaces import network
from .namespaces.scenario import Scenario
from .needs import NEEDS, needs_of
from .processes import ClientTest

TESTS = Path(__file__).resolve().parent.parent
FOLDERS = ("api", "client", "cluster", "downloads", "endtoend", "manual", "production", "recipes", "tooling", "web")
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
    parser.add_argument("--check-needs", action="store_true",
                        help="fails a test that calls a program which it has not declared")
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


def clean_up_after_signals() -> None:
    """As Ctrl+C does, so that nodes are ended and their files are removed."""
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)


def prepare_namespaces() -> None:
    """Raises network.NoNetwork if this machine or user cannot make them."""
    clean_up_after_signals()
    network.prepare()


class EagerResult(unittest.TextTestResult):
    """Says at once why a test has failed. The logs of its programs follow, and may be cut off by a CI."""

    def addFailure(self, test: unittest.TestCase, err: tuple) -> None:
        super().addFailure(test, err)
        self.stream.writeln(self.failures[-1][1])

    def addError(self, test: unittest.TestCase, err: tuple) -> None:
        super().addError(test, err)
        self.stream.writeln(self.errors[-1][1])


class CheckedResult(EagerResult):
    """Hides the programs that a test has not declared behind a script that notes the call."""

    def startTestRun(self) -> None:
        self._temporary = tempfile.TemporaryDirectory(prefix="undeclared-")
        self._folder = Path(self._temporary.name)
        self._folder.chmod(0o755)  # Some tests change their user.
        self._script = self._folder / ".refuse"
        self._script.write_text('#!/bin/sh\necho "$0 is not declared with @needs" >&2\n: >"$0.called"\nexit 127\n')
        self._script.chmod(0o755)
        os.environ["PATH"] = f"{self._folder}{os.pathsep}{os.environ['PATH']}"

    def startTest(self, test: unittest.TestCase) -> None:
        super().startTest(test)
        for name in NEEDS.keys() - needs_of(test).names:
            for command in NEEDS[name].commands:
                (self._folder / command).symlink_to(self._script)
        test.addCleanup(self._check_calls)

    def stopTest(self, test: unittest.TestCase) -> None:
        for file in self._folder.glob("[!.]*"):
            file.unlink()
        super().stopTest(test)

    def stopTestRun(self) -> None:
        self._temporary.cleanup()

    def _check_calls(self) -> None:
        called = sorted(file.stem for file in self._folder.glob("*.called"))
        assert not called, f"This test calls {', '.join(called)}. Declare that with @needs."


def run_tests(chosen: list[unittest.TestCase], checks_needs: bool) -> int:
    """Returns the exit status."""
    clean_up_after_signals()
    tests = []
    for test in chosen:
        if reason := needs_of(test).find_skip_reason():
            print(f"Skipped: {'.'.join(test.id().split('.')[-2:])}: {reason}")
        else:
            tests.append(test)
    result_class = CheckedResult if checks_needs else EagerResult
    runner = unittest.TextTestRunner(sys.stdout, verbosity=2, resultclass=result_class)
    result = runner.run(unittest.TestSuite(tests))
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
        return run_tests(tests, arguments.check_needs)
    except KeyboardInterrupt:
        return 130

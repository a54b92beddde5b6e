#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Sums up a run of ctest: its slowest entries, and all skipped tests, even in entries that ctest shows as passed."""

import argparse
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

SKIP_LINES = (
    r"^SKIP +: (?:\w+::)*(.*)$",  # Qt Test
    r"^(?:(.*) \.\.\. )?skipped ['\"](.*)['\"]$",  # Python's unittest
    r"^Skipped: (.*)$",  # tests/run
)
LEFT_OUT = "Only scripts/test --all runs this."  # From tests/support/needs.py. scripts/test sums these up.
SLOWEST_COUNT = 10


def skips_of(case: ElementTree.Element) -> list[str]:
    output = case.findtext("system-out", "")
    reasons = [" ".join(filter(None, line.groups()))
               for pattern in SKIP_LINES for line in re.finditer(pattern, output, re.MULTILINE)]
    if not reasons and case.get("status") not in ("run", "fail"):
        reasons = ["It was not run."]
    return [f"{case.get('name')}: {reason}" for reason in reasons if not reason.endswith(LEFT_OUT)]


def print_slowest(cases: list[ElementTree.Element]) -> None:
    print("The slowest entries:")
    times = sorted(((float(case.get("time", 0)), case.get("name", "")) for case in cases), reverse=True)
    for seconds, name in times[:SLOWEST_COUNT]:
        print(f"{seconds:7.0f} s  {name}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--expected", type=Path, help="fail for a skip whose reason is not a line of this file")
    parser.add_argument("results", type=Path, help="from ctest --output-junit")
    arguments = parser.parse_args()

    cases = ElementTree.parse(arguments.results).findall("testcase")
    print_slowest(cases)
    skips = [skip for case in cases for skip in skips_of(case)]
    unexpected: list[str] = []
    if arguments.expected:
        reasons = tuple(line for line in arguments.expected.read_text().splitlines() if line and line[0] != "#")
        unexpected = [skip for skip in skips if not skip.endswith(reasons)]
    for skip in skips:
        print("Skipped unexpectedly:" if skip in unexpected else "Skipped:", skip)
    if unexpected:
        print(f"Provide what these tests need, or add the reason to {arguments.expected}.")

    states = [case.get("status") for case in cases]
    failed = states.count("fail") + len(unexpected)
    print(f"{states.count('run')} passed, {failed} failed, {len(skips) - len(unexpected)} skipped")
    return 1 if unexpected else 0


if __name__ == "__main__":
    sys.exit(main())

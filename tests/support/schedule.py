# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Finds all tests, and derives the entries of ctest from their needs."""

import collections
import math
import os
import re
import sys
import textwrap
import unittest
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from .needs import NEEDS, PLAIN_NEEDS, Needs, combine, declare, needs_of
from .runner import SKIPPED, TESTS, load_tests

# The files of each folder, and the name of a test's entry. Tests with the same entry run one after another.
PYTHON_FOLDERS = {
    "api": ("*/*.py", "api_{folder}_{file}"),
    "client": ("*/*.py", "client_{case}"),
    "cluster": ("*.py", "cluster_{method}"),
    "endtoend": ("*/*.py", "endtoend_{folder}_{case}_{number}"),
    "manual": ("*.py", "manual_{file}"),
    "recipes": ("test_*.py", "recipes_{file}"),  # scripts/check-release runs the files release_*.py.
    "tooling": ("*.py", "tooling_{file}"),
    "web": ("*.py", "web_{case}"),
}
JOBS_PER_CORE = 4  # A test that declares no cores is one job of ctest.
MEMORY_PER_JOB = 256 << 20
TIMEOUT = 900


class Entry(NamedTuple):
    name: str
    file: Path
    tests: dict[str, Needs]  # By the id of a Python test, or by the place of a declaration in C++


def count_jobs() -> int:
    cores: float = len(os.sched_getaffinity(0))
    quota = Path("/sys/fs/cgroup/cpu.max")  # A container sees all cores, even if it may use only some.
    if quota.exists() and (match := re.match(r"(\d+) (\d+)", quota.read_text())):
        cores = min(cores, int(match[1]) / int(match[2]))
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    return math.ceil(min(cores * JOBS_PER_CORE, memory / MEMORY_PER_JOB))


def _name_entry(pattern: str, test: unittest.TestCase) -> str:
    *_, folder, file, case, method = test.id().split(".")
    number = unittest.defaultTestLoader.getTestCaseNames(type(test)).index(method) + 1
    return pattern.format(folder=folder, file=file.removeprefix("test_"), case=case.lower(),
                          method=method.removeprefix("test_"), number=number)


def find_python_entries(folder: str) -> list[Entry]:
    files, pattern = PYTHON_FOLDERS[folder]
    entries: dict[str, Entry] = {}
    for file in sorted((TESTS / folder).glob(files)):
        for test in load_tests(file):
            name = _name_entry(pattern, test)
            entry = entries.setdefault(name, Entry(name, file, {}))
            if entry.file != file:
                raise ValueError(f"{entry.file} and {file} both have the entry {name}. Rename one test.")
            entry.tests[test.id()] = needs_of(test)
    return list(entries.values())


def parse_cpp_entry(file: Path) -> Entry:
    text = file.read_text("utf-8")
    head = re.search(r"^// Needs: (.*)", text, re.MULTILINE)
    words = head[1].split() if head else []
    cores = [word for word in words if word.startswith("cores=")]
    if set(words) - {"long", *cores}:
        raise ValueError(f'{file}: "// Needs:" takes only long and cores=N. Use NEEDS() for the others.')
    of_file = declare(set(words) - set(cores), float(cores[0].partition("=")[2]) if cores else 0)
    return Entry(file.stem, file, {"head": of_file} | {
        str(call.start()): combine([of_file, declare(call[1].split())])
        for call in re.finditer(r'\bNEEDS\("(.*?)"\)', text)})


def find_entries(folders: list[str]) -> Iterator[Entry]:
    yield from map(parse_cpp_entry, sorted(TESTS.glob("*/tst_*.cpp")))
    for folder in folders:
        yield from find_python_entries(folder)


def properties_of(entry: Entry) -> dict[str, object]:
    tests = list(entry.tests.values())
    total = combine([test for test in tests if not test.is_left_out] or tests)
    labels = [f"tests/{entry.file.parent.relative_to(TESTS)}", *(f"needs-{name}" for name in sorted(total.names))]
    if any(test.is_plain for test in tests):
        labels.append("plain")
    jobs = max(1, math.ceil(total.cores * JOBS_PER_CORE))
    # ctest starts the highest cost first. Wide and long entries must not be the last, with the other cores idle.
    return {"LABELS": ";".join(labels), "PROCESSORS": jobs, "COST": 2 * jobs + ("long" in total.names)}


def _print_command(name: str, *arguments: object) -> None:
    print(f"{name}({' '.join(f'[==[{argument}]==]' for argument in arguments)})")


def print_ctest_file(nesoid: str, nesoi: str, without: list[str]) -> None:
    """CMake has added the entries in C++ already."""
    for entry in find_entries([folder for folder in PYTHON_FOLDERS if folder not in without]):
        properties = properties_of(entry)
        if entry.file.suffix == ".py":
            _print_command("add_test", entry.name, sys.executable, TESTS / "run", "--nesoid", nesoid, "--nesoi", nesoi,
                           "--check-needs", entry.file, "--only", *entry.tests)
            properties |= {"SKIP_RETURN_CODE": SKIPPED, "TIMEOUT": TIMEOUT}
        _print_command("set_tests_properties", entry.name, "PROPERTIES", *sum(properties.items(), ()))


def print_left_out() -> None:
    entries, names = collections.defaultdict(set), set()
    for entry in find_entries(list(PYTHON_FOLDERS)):
        for name in combine(list(entry.tests.values())).names - PLAIN_NEEDS.keys():
            entries[NEEDS[name].kind].add(entry.name)
            names.add(name)
    print("This run has left out the tests that need")
    for kind in sorted(entries):
        of_kind = ", ".join(sorted(name for name in names if NEEDS[name].kind == kind))
        print(textwrap.fill(f"{kind}, in {len(entries[kind])} entries ({of_kind})", 100, break_on_hyphens=False,
                            initial_indent="  - ", subsequent_indent="    "))
    print("To run all tests: scripts/test --all\nTo run those with one need: scripts/test -L needs-nginx")

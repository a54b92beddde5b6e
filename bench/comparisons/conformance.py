#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Stores each case of the public YAML and TOML test suites in a node, and lists those with another result."""

import argparse
import json
import math
import tempfile
from collections import Counter
from datetime import datetime, time
from pathlib import Path
from typing import Any, Callable, Iterator, NamedTuple

from support.api import Request
from support.servers import BenchError, Nesoid


class Case(NamedTuple):
    name: str
    file: Path
    is_valid: bool
    values: Path  # Does not exist if JSON cannot hold them.


def yaml_cases(suite: Path) -> Iterator[Case]:
    for file in sorted(suite.glob("[0-9A-Z]*/**/in.yaml")):
        yield Case(str(file.parent.relative_to(suite)), file, not file.with_name("error").exists(),
                   file.with_suffix(".json"))


def toml_cases(suite: Path) -> Iterator[Case]:
    for name in (suite / "tests/files-toml-1.0.0").read_text().split():
        if name.endswith(".toml"):
            file = suite / "tests" / name
            yield Case(name, file, name.startswith("valid/"), file.with_suffix(".json"))


def matches_yaml(config: Any, expected: str) -> bool:
    documents = []
    while expected := expected.lstrip():
        document, end = json.JSONDecoder().raw_decode(expected)
        documents.append(document)
        expected = expected[end:]
    return bool(config == (documents[0] if len(documents) == 1 else documents or None))


def matches_tagged(value: Any, expected: Any) -> bool:
    """The TOML suite writes a scalar as {"type": …, "value": TEXT}."""
    if isinstance(expected, list):
        return len(value) == len(expected) and all(map(matches_tagged, value, expected))
    if not isinstance(expected.get("type"), str):
        return value.keys() == expected.keys() and all(matches_tagged(value[key], expected[key]) for key in value)
    kind, text = expected["type"], expected["value"]
    if kind == "float":
        return repr(float(value)) == repr(float(text)) and isinstance(value, str) != math.isfinite(float(text))
    if kind == "time-local":
        return time.fromisoformat(value) == time.fromisoformat(text)
    if kind.startswith("date"):
        return datetime.fromisoformat(value.upper()) == datetime.fromisoformat(text)
    return bool((value if kind == "string" else json.dumps(value)) == text)


def try_case(node: Nesoid, file_format: str, case: Case, matches: Callable[[Any, str], bool]) -> str:
    try:
        document = node.ask(Request("PUT", f"/app/case/config?format={file_format}", case.file.read_bytes()))
    except BenchError as error:
        if "with 400" not in str(error):
            raise
        return "valid, REFUSED" if case.is_valid else "invalid, refused"
    if node.ask(Request("GET", "/app/case/config")) != case.file.read_bytes():
        return "CHANGED BYTES"
    if not case.is_valid:
        return "invalid, ACCEPTED"
    if not case.values.exists():
        return "valid, accepted, no values to compare"
    is_right = matches(json.loads(document)["config"], case.values.read_text())
    return "valid, right values" if is_right else "valid, OTHER VALUES"


def report(node: Nesoid, file_format: str, cases: Iterator[Case], matches: Callable[[Any, str], bool]) -> None:
    outcomes = {case.name: try_case(node, file_format, case, matches) for case in cases}
    if not any(outcome == "valid, right values" for outcome in outcomes.values()):
        raise SystemExit(f"No case of {file_format} has the right values. Is this folder its test suite?")
    for outcome, count in sorted(Counter(outcomes.values()).items()):
        exceptions = [name for name in outcomes if outcomes[name] == outcome and not outcome.islower()]
        print(f"{file_format}: {count} {outcome}", *exceptions)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("nesoid", type=Path)
    parser.add_argument("yaml", type=Path, help="a checkout of the branch `data` of yaml/yaml-test-suite")
    parser.add_argument("toml", type=Path, help="a checkout of toml-lang/toml-test")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="nesoi-bench-") as folder:
        node = Nesoid(str(arguments.nesoid.resolve()), Path(folder, "nesoid"))
        with node:
            report(node, "yaml", yaml_cases(arguments.yaml), matches_yaml)
            report(node, "toml", toml_cases(arguments.toml), lambda got, text: matches_tagged(got, json.loads(text)))


if __name__ == "__main__":
    main()

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Common parts of the scenarios."""

import unittest
from collections.abc import Mapping
from pathlib import Path

from support.needs import needs

from .cluster import Cluster


@needs("networks")
class Scenario(unittest.TestCase):
    """A test that creates clusters. The runner sets the attributes."""

    program: Path
    client: Path
    is_long = False

    def cluster(self, size: int, environment: Mapping[str, str] | None = None) -> Cluster:
        return Cluster(self.program, size, environment)

    def times(self, short: int, long: int) -> int:
        """The number of repetitions."""
        return long if self.is_long else short

    def report(self, text: str) -> None:
        """Logs a measurement."""
        print(f"    {text}", flush=True)

    def report_time(self, what: str, seconds: float) -> None:
        """Logs a time. Its limit is in bench/limits/faults.py, because tests must pass on a busy machine."""
        self.report(f"{what} after {seconds:.2f} s")

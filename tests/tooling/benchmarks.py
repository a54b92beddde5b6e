# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A stage of scripts/check-release runs each benchmark whose figures the manual shows."""

import os
import re
import subprocess
import unittest

from support.recipes import ROOT

PAGES = [ROOT / "README.md", *ROOT.glob("docs/**/*.md")]
# A program, with the mode or the scenarios that decide what it measures. The simulator's other modes are tests.
BENCHMARK = re.compile(r"""(?x)
    (?P<program>bench/(?!support/|README)[\w/]+(?:\.py)? | (?<![\w-])bench-[a-z-]+ | nesoi-sim)
    (?: \ (?P<mode>table|soak|sizing|--curve|--detect|--soak|--system|--hand-over)\b
      | [^`\n]*?\ --only\ (?P<scenarios>[\w,]+) )?""")


def find_benchmarks(text: str) -> set[str]:
    found = set()
    for match in BENCHMARK.finditer(text):
        found.add(match["program"])
        parts = match["mode"] or match["scenarios"]
        found.update(f"{match['program']} {part}" for part in (parts.split(",") if parts else []))
    return found


class Benchmarks(unittest.TestCase):
    def setUp(self):
        stages = subprocess.check_output([ROOT / "scripts/check-release", "--list"], text=True)
        self.staged = find_benchmarks("\n".join(line.split(maxsplit=1)[1] for line in stages.splitlines()))

    def test_a_stage_runs_each_benchmark_that_the_manual_names(self):
        named = find_benchmarks("\n".join(page.read_text("utf-8") for page in PAGES))
        self.assertLessEqual({"bench/comparisons/production.py", "bench/comparisons/fleets.py sizing",
                              "bench/comparisons/run watchers", "bench-console", "nesoi-sim --curve"}, named)
        self.assertEqual(named - self.staged, set(), "Add a stage to scripts/check-release for each of these.")

    def test_the_programs_of_the_stages_start(self):
        programs = {name.split()[0] for name in self.staged if name.startswith("bench/")}
        self.assertTrue(programs)
        for program in sorted(programs):
            with self.subTest(program):
                result = subprocess.run([ROOT / program, "--help"], capture_output=True, text=True,
                                        env=os.environ | {"PYTHONDONTWRITEBYTECODE": "1"})
                self.assertEqual(result.returncode, 0, result.stderr)

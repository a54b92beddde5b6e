# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The page's merge of two edits, and its care for line ends, with random texts."""

import itertools
import json
import random
import subprocess
import unittest
from pathlib import Path

from support.needs import needs
from support.processes import LIMIT

MODULE = Path(__file__).resolve().parents[2] / "web/lines.js"


def call(function: str, cases: list[list[str]]) -> list[str]:
    script = f"""
        import {{ readFileSync }} from 'node:fs';
        import {{ {function} }} from {json.dumps(MODULE.as_uri())};
        console.log(JSON.stringify(JSON.parse(readFileSync(0)).map(texts => {function}(...texts))));"""
    return json.loads(subprocess.run(["node", "--input-type=module", "--eval", script], input=json.dumps(cases),
                                     text=True, stdout=subprocess.PIPE, check=True, timeout=LIMIT).stdout)


@needs("nodejs")
class LinesOfPageTest(unittest.TestCase):
    def setUp(self):
        self.random = random.Random(122)
        self.numbers = itertools.count()

    def make_lines(self, most: int) -> list[str]:
        return [f"line {next(self.numbers)}\n" for _ in range(self.random.randint(0, most))]

    def edit(self, lines: list[str]) -> list[str]:
        start = self.random.randint(0, len(lines))
        return lines[:start] + self.make_lines(3) + lines[self.random.randint(start, len(lines)):]

    def test_edits_of_different_parts_both_survive_a_merge(self):
        cases, expected = [], []
        for _ in range(500):
            top, bottom = self.make_lines(8), self.make_lines(8)
            new_top, new_bottom = self.edit(top), self.edit(bottom)
            base, own, other, both = ("".join([*first, "middle\n", *second]) for first, second in (
                (top, bottom), (new_top, bottom), (top, new_bottom), (new_top, new_bottom)))
            cases += [[base, own, other], [base, other, own], [base, both, both]]
            expected += [both] * 3
        self.assertEqual(call("merge", cases), expected)

    def test_a_merge_drops_no_new_line(self):
        bases = [self.make_lines(8) for _ in range(1000)]
        cases = [[base, self.edit(self.edit(base)), self.edit(base)] for base in bases]
        for (base, own, other), merged in zip(cases, call("merge", [["".join(one) for one in case] for case in cases])):
            self.assertLessEqual(set(own + other) - set(base), set(merged.splitlines(keepends=True)))
            if "<<<<<<<" not in merged:
                self.assertEqual(set(merged.splitlines(keepends=True)) & set(base), set(base) & set(own) & set(other))

    def test_untouched_lines_keep_their_ends_even_if_they_repeat(self):
        cases, expected = [], []
        for count in [*range(1, 200), 20_000]:
            lines = [self.random.choice("ab}") + self.random.choice(("\n", "\r\n", "\r")) for _ in range(count)]
            edited = ["new\n" if self.random.random() < 0.2 / (1 + count // 1000) else line for line in lines]
            original, wanted = ("".join(f"{i}\n{line}" for i, line in enumerate(one)) for one in (lines, edited))
            cases.append([original, wanted.replace("\r\n", "\n").replace("\r", "\n")])
            expected.append(wanted.splitlines(keepends=True))
        for wanted, result in zip(expected, call("withLineEnds", cases)):
            lines = result.splitlines(keepends=True)
            self.assertEqual([line.rstrip() for line in lines], [line.rstrip() for line in wanted])
            self.assertEqual([line for line in lines if line[0] != "n"], [line for line in wanted if line[0] != "n"])

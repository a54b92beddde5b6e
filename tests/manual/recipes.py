# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Checks that a test reads each recipe of the manual."""

import ast
import re
import unittest

from support.recipes import ROOT, Block, find_block, parse_blocks

NO_RECIPES = ("console", "json", "http", "text")  # The languages of sessions, data and output.
FOLLOWED_PAGES = ("operating/production.md",)  # tests/production uses each of their blocks.


def find_tested_blocks() -> set[Block]:
    """Returns the blocks that the calls of recipe() name with literals."""
    blocks = set()
    for file in ROOT.glob("tests/**/*.py"):
        for call in ast.walk(ast.parse(file.read_text("utf-8"))):
            if isinstance(call, ast.Call) and ast.unparse(call.func) == "recipe":
                arguments = call.args[:3] + [one.value for one in call.keywords if one.arg == "containing"]
                if all(isinstance(argument, ast.Constant) for argument in arguments):
                    blocks.add(find_block(*(argument.value for argument in arguments)))
    return blocks


class Recipes(unittest.TestCase):
    def test_a_test_reads_each_recipe(self):
        pages = sorted(str(page.relative_to(ROOT / "docs")) for page in ROOT.glob("docs/**/*.md"))
        blocks = [block for page in pages if page not in FOLLOWED_PAGES for block in parse_blocks(page)]
        recipes = [block for block in blocks if block.language not in NO_RECIPES]
        self.assertTrue(recipes)
        tested = find_tested_blocks()
        untested = [f"{block.page}, {block.heading}: {block.text[:50]!r}" for block in recipes if block not in tested]
        self.assertFalse(untested, "\n".join(["Run these in tests/recipes, or mark output as text:", *untested]))

    def test_no_page_writes_a_token_that_all_users_can_read(self):
        for page in ROOT / "README.md", *ROOT.glob("docs/**/*.md"):
            for section in page.read_text("utf-8").split("\n##"):
                before_umask = re.split(r"(?m)^[ $]*umask 077$", section)[0]
                for line in re.findall(r".*> ?\S+\.(?:token|jwt|context)\b.*", before_umask):
                    self.assertRegex(line, "umask 077|--as-context", page)

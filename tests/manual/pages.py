# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Checks what the pages of the manual refer to."""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
README = ROOT / "README.md"
PAGES = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("bench/*.md")])


def read_prose(page: Path) -> str:
    """Returns the text without blocks of code."""
    return re.sub(r"^ *```.*?^ *```", "", page.read_text("utf-8"), flags=re.MULTILINE | re.DOTALL)


def parse_links(page: Path) -> list[tuple[Path, str]]:
    """Returns the file and the anchor of each relative link and picture."""
    links = re.findall(r"\]\((?!\w+:)([^)#]*)#?([^)]*)\)", re.sub(r"`[^`]*`", "", read_prose(page)))
    return [((page.parent / file).resolve() if file else page, anchor) for file, anchor in links]


def parse_anchors(page: Path) -> list[str]:
    headings = re.findall(r"^#+ (.*)", read_prose(page), re.MULTILINE)
    return [re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings]


class Pages(unittest.TestCase):
    def test_links_lead_to_files_and_headings(self):
        links = [(page, *link) for page in PAGES for link in parse_links(page)]
        self.assertTrue(links)
        for page, file, anchor in links:
            with self.subTest(f"{page.relative_to(ROOT)} links to {file.name}"):
                self.assertTrue(file.exists(), f"There is no {file}.")
                if anchor:
                    self.assertIn(anchor, parse_anchors(file))

    def test_readme_lists_each_page(self):
        listed = {file for file, _ in parse_links(README)}
        self.assertEqual(set(ROOT.glob("docs/**/*.md")) - listed, set(), "Add these pages to the README.")

    def test_each_picture_is_shown(self):
        pictures = {file for file in ROOT.glob("docs/**/*") if file.suffix in (".png", ".svg", ".jpg", ".gif")}
        shown = {file for page in PAGES for file, _ in parse_links(page)}
        self.assertTrue(pictures)
        self.assertEqual(pictures - shown, set(), "Show these pictures on a page, or delete them.")

    def test_troubleshooting_quotes_messages_of_the_programs(self):
        tables = re.findall(r"^\| Message .*\n(?:\|.*\n)+", read_prose(ROOT / "docs/reference/troubleshooting.md"), re.MULTILINE)
        messages = re.findall(r"^\| `([^`]+)`", "".join(tables), re.MULTILINE)
        files = [file for folder in ("core", "daemon", "client") for file in (ROOT / folder).rglob("*.cpp")]
        code = re.sub(r'"\s+u?"', "", "".join(file.read_text("utf-8") for file in files))  # Joins split literals.
        self.assertTrue(messages)
        self.assertEqual([message for message in messages if message not in code], [])

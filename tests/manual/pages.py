# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Checks what the pages of the manual refer to."""

import re
import unittest
from pathlib import Path

from support.markdown import parse_anchors, parse_links, read_prose

ROOT = Path(__file__).resolve().parents[2]
INDEX = ROOT / "docs/README.md"
UNLISTED = (INDEX, ROOT / "docs/operating/old-releases.md")  # The page on upgrades leads to the second one.
PAGES = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("bench/*.md"), ROOT / "tests/README.md"])
READERS_OF_OLD_RELEASES = [ROOT / "tests/compatibility/interfaces.py"]  # They name pages by the paths of that release.


def list_project_files() -> list[Path]:
    """Returns all files except the pages, builds and hidden folders. This also works without git."""
    folders = [path for path in ROOT.iterdir() if path.is_dir() and not path.name.startswith((".", "build"))]
    paths = [*ROOT.iterdir(), *ROOT.glob(".ci/*"), *(path for folder in folders for path in folder.rglob("*"))]
    return [path for path in paths if path.is_file() and path not in PAGES and path.suffix != ".pyc"]


class Pages(unittest.TestCase):
    def test_links_lead_to_files_and_headings(self):
        links = [(page, *link) for page in PAGES for link in parse_links(page)]
        self.assertTrue(links)
        for page, file, anchor in links:
            with self.subTest(f"{page.relative_to(ROOT)} links to {file.name}"):
                self.assertTrue(file.exists(), f"There is no {file}.")
                if anchor:
                    self.assertIn(anchor, parse_anchors(file))

    def test_the_index_lists_each_page(self):
        contents = read_prose(INDEX).partition("\n## Glossary\n")[0]
        pages = [page.relative_to(INDEX.parent) for page in ROOT.glob("docs/**/*.md") if page not in UNLISTED]
        self.assertEqual([page for page in pages if f"]({page})" not in contents], [], "Add these pages to the index.")

    def test_other_files_name_pages_and_headings_that_exist(self):
        pointers = [(file, *found) for file in list_project_files() if file not in READERS_OF_OLD_RELEASES
                    for found in re.findall(r"\b(docs/[\w/-]+\.md)\b#?([\w-]*)", file.read_text("latin-1"))]
        self.assertTrue(pointers)
        for file, page, anchor in pointers:
            with self.subTest(f"{file.relative_to(ROOT)} names {page}"):
                self.assertTrue((ROOT / page).exists(), f"There is no {page}.")
                if anchor:
                    self.assertIn(anchor, parse_anchors(ROOT / page))

    def test_each_picture_is_shown(self):
        pictures = {file for file in ROOT.glob("docs/**/*") if file.suffix in (".png", ".svg", ".jpg", ".gif")}
        shown = {file for page in PAGES for file, _ in parse_links(page)}
        self.assertTrue(pictures)
        self.assertEqual(pictures - shown, set(), "Show these pictures on a page, or delete them.")

    def test_troubleshooting_quotes_messages_of_the_programs(self):
        page = read_prose(ROOT / "docs/reference/troubleshooting.md")
        tables = re.findall(r"^\| Message .*\n(?:\|.*\n)+", page, re.MULTILINE)
        messages = re.findall(r"^\| `([^`]+)`", "".join(tables), re.MULTILINE)
        files = [file for folder in ("core", "daemon", "client") for file in (ROOT / folder).rglob("*.cpp")]
        code = re.sub(r'"\s+u?"', "", "".join(file.read_text("utf-8") for file in files))  # Joins split literals.
        self.assertTrue(messages)
        self.assertEqual([message for message in messages if message not in code], [])

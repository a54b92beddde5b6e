# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Finds the links and headings of a page."""

import re
from pathlib import Path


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

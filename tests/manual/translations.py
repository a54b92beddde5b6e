# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Checks that no language of the console gives two different actions the same label."""

import re
import unittest
from collections import defaultdict
from pathlib import Path
from xml.etree import ElementTree

FOLDER = Path(__file__).resolve().parents[2] / "translations"
# These mean the same, so they may share a translation.
SYNONYMS = [
    ("abort", "abort rollout"), ("all", "everywhere"), ("cause", "reason"), ("close", "dismiss"),
    ("close (esc)", "dismiss (esc)"), ("compare", "compare with", "comparing"),
    ("expires", "expires on", "time of expiry"),
    ("find", "search", "searching"), ("find next", "next match", "search more"), ("find previous", "previous match"),
    ("information", "note"), ("outcome", "result"), ("release", "version"), ("retry", "try again"), ("save", "store"),
    ("saved connections", "your connections"), ("show", "show it"), ("show the change", "show what changed"),
]


def plain(label):
    """Removes the mnemonic and the ellipsis."""
    return re.sub(r"\(&.\)|[&…]", "", label).strip().lower()


def singular(label):
    """Returns the same text for a singular and its plural, which some languages do not tell apart."""
    return re.sub(r"e?s+(es)?\b|e\b|\ba ", "", label)


class Translations(unittest.TestCase):
    def test_different_labels_stay_different(self):
        meanings = {singular(label): group[0] for group in SYNONYMS for label in group}
        files = sorted(FOLDER.glob("*.ts"))
        self.assertEqual(len(files), 7)
        for file in files:
            sources = defaultdict(dict)
            for message in ElementTree.parse(file).iter("message"):
                source = message.findtext("source")
                is_label = len(source) <= 32 and source.lstrip("&")[0].isupper() and not source.endswith(".")
                if is_label and not message.get("numerus"):
                    key = singular(plain(source))
                    sources[plain(message.findtext("translation"))][meanings.get(key, key)] = source
            with self.subTest(file.name):
                shared = {label: list(found.values()) for label, found in sources.items() if len(found) > 1}
                self.assertEqual(shared, {})

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Checks that the generated tables of the reference are current."""

import subprocess
import sys

from support.processes import ClientTest

from .pages import ROOT


class Tables(ClientTest):
    def test_the_tables_match_their_sources(self):
        command = [ROOT / "scripts/reference", "--check", "--nesoid", self.nesoid, "--nesoi", self.nesoi]
        result = subprocess.run([sys.executable, *command], capture_output=True, encoding="utf-8", check=False)
        self.assertEqual(result.returncode, 0, "\n" + result.stderr)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the quick start of the README."""

from support.needs import needs
from support.walkthroughs import WalkthroughTest


@needs("curl")
class QuickStart(WalkthroughTest):
    def test_commands_print_what_the_readme_shows(self):
        self.follow_quick_start()

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the quick start of the README. A node on a free port takes the place of scripts/run."""

from support.needs import needs
from support.processes import free_port
from support.walkthroughs import WalkthroughTest

from .pages import README


@needs("curl")
class QuickStart(WalkthroughTest):
    def test_commands_print_what_the_readme_shows(self):
        node = self.start_node()
        self.enter(f"export NESOI_NODE={node.url}")
        section = README.read_text("utf-8").partition("\n## Quick start\n")[2].partition("\n## ")[0]
        self.follow(section, {"6553": node.port, "4322": free_port()})

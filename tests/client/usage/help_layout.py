# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The layout of the help, which help2man and scripts/reference read. It must not depend on the release of CLI11."""

import re
import subprocess

from support.processes import ClientTest


class HelpLayout(ClientTest):
    def test_a_command_shows_only_its_own_options(self):
        self.assertEqual(self.call(None, "help", "--help").stdout, """\
Shows the options and examples of a command
Usage: nesoi help [OPTION]... [COMMAND]...

Arguments:
  COMMAND                    Default: lists all commands

Options:
  -h, --help                 Shows this help; after a command, that of the command
  --help-all                 Shows the help of all commands

Examples:
  # Show how to roll out a change
  $ nesoi help rollout
""")

    def test_the_help_of_all_commands_keeps_its_lines_and_columns(self):
        for group in ([], ["token"]):
            self.assertRegex(self.call(None, *group, "--help-all").stdout,
                             r"\n\nnesoi token set \[OPTION\]\.\.\. NAME:\n  \S.+\n\n"
                             r"  NAME {23}\S.+\n  --allow PATH=PERMISSION {4}\S.+\n {29}\S")

    def test_the_basic_commands_come_first(self):
        text = self.call(None, "--help").stdout
        self.assertEqual(re.findall(r"^(\S.*):\n  (\S+)", text, re.MULTILINE)[:3],
                         [("Read and write", "get"), ("Run programs and services", "run"),
                          ("Change safely", "rollout")])

    def test_the_options_of_a_rollout_have_a_heading(self):
        for command in "set", "edit", "undo", "apply", "restore", "rollout", "secret rotate":
            own, _, rest = self.call(None, *command.split(), "--help").stdout.partition("\nOptions of the rollout:\n")
            self.assertIn("  --reason TEXT", own)
            self.assertIn("  --bake SECONDS", rest)

    def test_the_help_of_the_node_begins_with_a_first_cluster(self):
        first = subprocess.check_output([self.nesoid, "--help"], text=True).split("\n\n")[1]
        self.assertEqual(re.findall(r"^  (--\S+)", first, re.MULTILINE),
                         ["--address", "--port", "--data-file", "--seed"])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The layout of the help, which help2man and scripts/reference read. It must not depend on the release of CLI11."""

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

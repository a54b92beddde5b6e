# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi help, unknown commands and durations."""

import re

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, ClientTest


@needs("long")
class CommandLine(ClientTest):
    def refusal(self, *arguments: object) -> str:
        result = self.call(None, *arguments)
        self.assertEqual((result.returncode, result.stdout), (2, ""), result.stderr)
        return result.stderr

    def test_each_command_has_a_help_with_examples(self):
        overview = self.call(None, "help", environment={"NESOI_TOKEN_FILE": "/missing", "NESOI_NODE": "wrong"})
        self.assertEqual((overview.returncode, overview.stdout), (0, self.call(None, "--help").stdout))
        commands = re.findall(r"^  ([a-z]+)  ", overview.stdout, re.MULTILINE)
        self.assertLessEqual({"run", "restore", "help"}, set(commands))
        everything = self.call(None, "--help-all").stdout
        self.assertNotIn("__complete", overview.stdout + everything)
        for command in (*commands, "token create"):
            with self.subTest(command=command):
                words = command.split()
                result = self.call(None, "help", *words)
                self.assertEqual((result.returncode, result.stdout), (0, self.call(None, *words, "--help").stdout))
                self.assertRegex(result.stdout, rf"\nExamples:\n  # .+\n  \$ nesoi {command}\b")
                self.assertIn(f"\nnesoi {command} ", everything)

    def test_two_hyphens_end_the_options_of_each_command(self):
        node = self.start_node()
        node.put("/app/shop", {"config": {}})
        options = ["--node", node.url]
        self.assertEqual(self.call(None, *options, "set", "/app/shop", "a=1", "--", "-b=2", "--c=[3]").returncode, 0)
        self.assertEqual(node.get("/app/shop")["config"], {"a": 1, "-b": 2, "--c": [3]})
        self.assertEqual(self.call(None, *options, "get", "--", "/app/shop", "-b").stdout, "2\n")
        self.assertRegex(self.refusal("members", "--", "--json"), "not expected: --json\\. ")
        self.assertIn("--token-file", self.refusal("search", "a", "--token-file", "--", "b"))
        self.assertNotIn("hunter", self.refusal("secret", "put", "db", "--", "hunter"))

    def test_an_unknown_command_gets_a_suggestion(self):
        for arguments in (["histroy", "/app"], ["--json", "histroy", "--diff"], ["help", "histroy"]):
            self.assertIn('There is no command "histroy". Did you mean history?', self.refusal(*arguments))
        self.assertIn("Did you mean reject, render or restore?", self.refusal("re"))
        for name, meant in (("GET", "get"), ("rm", "delete"), ("rollback", "undo")):
            self.assertIn(f"Did you mean {meant}?", self.refusal(name))
        for name in ("frobnicate", "", "__complet"):
            self.assertEqual(self.refusal(name),
                             f'nesoi: There is no command "{name}". `nesoi help` lists all commands.\n')
        self.assertIn("not expected: --frobnicate", self.refusal("--frobnicate"))

    def test_a_wrong_duration_says_what_is_accepted(self):
        for value in ("0s", "1500ms", "25h", "5x", "1.5", ""):
            self.assertIn(f'--ttl: Use whole seconds or a duration such as 90s, 5m or 1h30m, from 1s to 1d, '
                          f'not "{value}"', self.refusal("run", "--srv", "shop", "--ttl", value, "--", "true"))
        self.assertIn("from 0s to 1d", self.refusal("run", "--splay", "1d1ms", "--", "true"))
        for arguments in (["rollout", "/app/shop", "-", "--bake"], ["apply", self.folder, "--rollout", "--timeout"]):
            self.assertIn('a duration such as 90s, 5m or 1h30m, not "5min"', self.refusal(*arguments, "5min"))

    def test_durations_reach_the_node_as_seconds(self):
        node = self.start_node()
        node.put("/app/shop", {"config": 1})
        self.start_client(node, "run", "--app", f"shop={self.folder / 'file'}", "--srv", "shop/web1", "--ttl", "1h30m",
                          *self.program())
        eventually("the host is registered", lambda: node.request("GET", "/srv/shop/web1")[0] == 200, LIMIT)
        self.assertEqual(node.get("/srv/shop/web1")["ttl"], 5400)

        started = self.call(node, "rollout", "/app/shop", "-", "--bake", "2h500ms", "--timeout", "1d", "--no-wait",
                            text="2")
        self.assertEqual(started.returncode, 0, started.stderr)
        rollout = node.get("/app/shop/rollout")
        self.assertEqual((rollout["bake"], rollout["timeout"]), (7200.5, 86400))

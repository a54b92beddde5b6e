# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""NESOI_TOKEN and contexts."""

import json
import subprocess
from concurrent.futures import ThreadPoolExecutor

from support.needs import needs

from .tokens import SHOP, JsonHandler, TokenTest


class ContextTest(TokenTest):
    """Has a settings file of its own."""

    def setUp(self):
        super().setUp()
        self.environment = {"XDG_CONFIG_HOME": str(self.folder / "config")}
        self.settings = self.folder / "config/nesoi/contexts.json"

    def user(self, code: int, *arguments: object, text: str = "", **variables: str) -> subprocess.CompletedProcess:
        result = self.call(None, *arguments, text=text, environment=self.environment | variables)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result

    def caller(self, *arguments: object, **variables: str) -> str:
        return json.loads(self.user(0, "whoami", "--json", *arguments, **variables).stdout)["token"]["name"]

    def start_recorder(self) -> tuple[str, list[str | None]]:
        """Returns the URL of a server that is in no context, and the credentials that it has received."""
        received = []

        class Recorder(JsonHandler):
            def do_GET(self):
                received.append(self.headers["Authorization"])
                self.respond(200, {})

        return self.serve(Recorder), received


@needs("long")
class Contexts(ContextTest):
    def add_context(self, name: str) -> str:
        """Returns the secret of its token, which has the same name."""
        secret = self.create(name, "--preset", "reader").read_text().strip()
        self.user(0, "context", "set", name, "--node", self.node.url + "/", "--token-file", "-", text=secret)
        return secret

    def test_the_variable_holds_a_token_but_a_file_wins(self):
        secret = self.create("variable", "--preset", "reader").read_text()
        variables = {"NESOI_NODE": self.node.url, "NESOI_TOKEN": secret}
        self.assertEqual(self.caller(**variables), "variable")
        self.assertEqual(self.caller(**variables, NESOI_TOKEN_FILE=""), "variable")
        self.assertEqual(self.caller(**variables, NESOI_TOKEN_FILE=str(self.admin)), "admin")
        self.assertEqual(self.caller("--token-file", self.admin, **variables), "admin")
        refused = self.user(1, "whoami", NESOI_NODE=self.node.url, NESOI_TOKEN="hunter2\r\nOrigin: x").stderr
        self.assertIn("Correct NESOI_TOKEN", refused)
        self.assertNotIn("hunter2", refused)

    def test_a_program_gets_its_variables_unchanged_and_nothing_of_the_context(self):
        secret = self.add_context("prod")
        variables = self.user(0, "--context", "prod", "run", "--app", "shop", "--", "env", NESOI_TOKEN="own").stdout
        self.assertEqual([line for line in variables.splitlines() if line.startswith("NESOI_")], ["NESOI_TOKEN=own"])
        self.assertNotIn(secret, variables)

    def test_contexts_are_set_used_listed_and_deleted(self):
        secret = self.add_context("prod")
        self.user(0, "context", "set", "staging", "--node", self.node.url, "--token-file", self.admin)
        self.user(0, "context", "use", "prod")
        self.assertEqual(self.caller(), "prod")
        self.assertEqual(self.caller("--context", "staging"), "admin")
        self.assertEqual(self.caller(NESOI_CONTEXT="staging"), "admin")
        self.assertEqual(self.caller("--token-file", self.admin), "admin")
        self.assertEqual(self.caller("--context", "prod", "--node", self.node.url), "prod")
        listed = self.user(0, "context", "list").stdout
        self.assertRegex(listed, rf"\n\* +prod +{self.node.url} +stored token\n +staging .* {self.admin}\n")
        self.assertNotIn(secret, listed + self.user(0, "context", "list", "--json").stdout)
        self.assertEqual(self.user(0, "__complete", 2, "--", "nesoi", "--context", "s").stdout, "words\nstaging\n")
        self.assertIn(SHOP, self.user(0, "__complete", 2, "--", "nesoi", "get", "/app/").stdout)

        self.user(0, "context", "set", "staging", "--token-file", "")
        self.assertIn("needs a token", self.user(1, "whoami", "--context", "staging").stderr)
        self.user(0, "context", "delete", "prod")
        self.assertNotIn(secret, self.settings.read_text())
        self.assertIn("There is no context", self.user(2, "whoami", "--context", "prod").stderr)
        self.assertIn("There is no context", self.user(1, "context", "use", "prod").stderr)
        self.user(0, "context", "use", "staging")
        self.user(0, "context", "use", "--none")
        self.assertNotIn("*", self.user(0, "context", "list").stdout)

    def test_other_nodes_get_no_credentials_of_a_context(self):
        self.add_context("prod")
        self.user(0, "context", "use", "prod")
        other, received = self.start_recorder()
        self.user(0, "whoami", "--node", other)
        self.user(0, "whoami", NESOI_NODE=other)
        self.user(0, "whoami", "--node", f"{other},{self.node.url}", NESOI_CONTEXT="prod")
        self.user(0, "__complete", 4, "--", "nesoi", "--node", other, "get", "/app/", NESOI_CONTEXT="prod")
        self.assertIn("not in the context", self.user(2, "whoami", "--node", other, "--context", "prod").stderr)
        self.user(2, "whoami", NESOI_NODE=other, NESOI_CONTEXT="prod")
        self.assertEqual(received, 4 * [None])

    def test_variables_reach_neither_the_settings_nor_a_context_on_the_command_line(self):
        other, received = self.start_recorder()
        variables = {"NESOI_NODE": self.node.url, "NESOI_TOKEN_FILE": str(self.admin), "NESOI_TOKEN": self.node.token}
        self.assertIn("needs --node", self.user(1, "context", "set", "other", **variables).stderr)
        self.user(0, "context", "set", "other", "--node", other, **variables)
        self.user(0, "whoami", "--context", "other", **variables)
        self.assertEqual(received, [None])
        self.assertIn("NESOI_NODE takes precedence", self.user(0, "context", "use", "other", **variables).stderr)

    def test_the_settings_are_private_and_never_stop_a_command_that_names_its_nodes(self):
        self.add_context("prod")
        self.assertEqual(self.settings.stat().st_mode & 0o777, 0o600)
        for mode, text, advice in ((0o640, self.settings.read_text(), "chmod"), (0o600, "{", "Correct or remove")):
            self.settings.chmod(mode)
            self.settings.write_text(text)
            self.assertIn(advice, self.user(2, "whoami", "--context", "prod").stderr)
            self.assertIn(advice, self.user(1, "context", "delete", "prod").stderr)
            self.assertEqual(self.settings.read_text(), text)
            self.assertEqual(self.caller("--node", self.node.url, "--token-file", self.admin), "admin")

    def test_concurrent_changes_are_all_kept(self):
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda name: self.user(0, "context", "set", name, "--node", self.node.url), range(16)))
        self.assertEqual(len(json.loads(self.user(0, "context", "list", "--json").stdout)), 16)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""--token-command."""

import json
import time

from support.jwts import Key
from support.needs import needs
from support.patience import eventually

from .contexts import ContextTest
from .tokens import SHOP


class TokenCommands(ContextTest):
    def setUp(self):
        super().setUp()
        self.user(0, "context", "set", "prod", "--node", self.node.url)
        self.user(0, "context", "use", "prod")

    @needs("openssl")
    def test_a_long_command_outlives_its_first_jwt(self):
        key, issuer = Key(self.folder), "https://127.0.0.1:1"
        self.create("ci", "--allow", "/=read", "--issuer", issuer, "--claim", "sub=job",
                    "--jwks", self.write("keys", json.dumps({"keys": [key.jwk]})))
        claims = {"iss": issuer, "aud": "nesoi", "sub": "job"}
        second = self.write("second", key.sign(claims | {"exp": int(time.time()) + 3600}))
        first = self.write("first", key.sign(claims | {"exp": int(time.time()) + 3}))
        runs, file = self.write("runs", ""), self.folder / "file"
        script = f"if [ -s {runs} ]; then cat {second}; else cat {first}; fi; printf x >>{runs}"
        client = self.start_client(self.node, "--token-command", script, "run", "--app", f"shop={file}",
                                   "--", "sleep", "3600")
        eventually("the first JWT has expired",
                   lambda: self.call(self.node, "whoami", "--token-file", first).returncode == 1)
        self.node.put(SHOP, {"config": 2})
        eventually("the change arrives", lambda: file.exists() and json.loads(file.read_text()) == 2)
        self.assertEqual(runs.read_text(), "xx", client.output())

    def test_a_refusal_runs_the_command_again_until_it_works(self):
        token = self.create("old", "--allow", "/=read")
        watch = self.start_client(self.node, "--token-command", f"cat {token}", "watch", SHOP)
        watch.await_output('"config": 1')
        token.unlink()
        self.expect(0, "token", "revoke", "old")
        watch.await_output("failed with exit code 1")
        self.create("new", "--allow", "/=read").rename(token)
        self.node.put(SHOP, {"config": 2})
        watch.await_output('"config": 2')

    def test_options_come_before_variables_and_these_before_the_context(self):
        script = f"cat {self.create('ci', '--allow', '/=read')}"
        self.user(0, "context", "set", "prod", "--token-command", f"{self.nesoi} whoami >&2; cat {self.admin}")
        self.assertEqual(self.caller(), "admin")  # The inner nesoi has not started the command again.
        self.assertEqual(self.caller(NESOI_TOKEN_COMMAND=script, NESOI_TOKEN=self.node.token), "ci")
        self.assertEqual(self.caller("--token-command", script, NESOI_TOKEN_FILE=str(self.admin)), "ci")
        self.assertEqual(self.caller("--token-file", self.admin, NESOI_TOKEN_COMMAND=script), "admin")
        self.user(2, "whoami", "--token-file", self.admin, "--token-command", script)

    def test_a_failure_is_explained_without_the_output(self):
        for script, cause in (("echo s3cret; exit 7", "exit code 7"), ("true", "only the token"),
                              ("echo s3cret; echo more", "only the token"), ("yes s3cret", "16 KiB")):
            with self.subTest(script):
                errors = self.user(2, "whoami", "--token-command", script).stderr
                self.assertIn(cause, errors)
                self.assertNotIn("s3cret", errors)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A wrong guess gets a hint on the standard error output, and keeps its result and its exit code."""

import json

from support.client.changes import CONFIG, SHOP
from support.client.rollouts import OLD, RolloutTest
from support.processes import free_port


class WrongGuesses(RolloutTest):
    def assert_hints(self, code, hints):
        for line, hint in hints.items():
            with self.subTest(line):
                self.assertIn(hint, self.expect(code, *line.split()).stderr)

    def test_the_words_of_other_tools_lead_to_a_command(self):
        self.assert_hints(2, {
            "logs": "mean history?", "version": "mean --version?", "create": "mean put?", "drain": "mean disable?",
            "describe": "mean get?", "cp a b": "mean copy?", "mv a b": "nesoi copy and then nesoi delete",
            "get services": "nesoi get /srv", "rollout status /app/shop": "nesoi rollout /app/NAME\n",
            "rollout undo /app/shop": "--abort", "revert /app/shop 2ef178f": "nesoi undo PATH --change VERSION",
            "restart /srv/shop": "KEY=VALUE --rollout", "rollout restart /app/shop": "KEY=VALUE --rollout",
            "prune": "nesoi apply FOLDER --prune", "apply config --dry-run": "nesoi diff FOLDER",
            "validate": "mean check?", "lint": "mean check?"})

    def test_a_wrong_option_leads_to_the_right_one(self):
        self.assert_hints(2, {
            "get /app/shop -o json": "mean --json?", "get /app/shop --jsno": "mean --json?",
            "set /app/shop a=1 --dryrun": "mean --dry-run?", "history /app/shop -n 5": "mean --limit?",
            "token create a --alow=/app=read": "mean --allow?", "get": "`nesoi get --help`"})

    def test_a_wrong_way_to_a_key_or_a_version_leads_to_the_right_one(self):
        self.assert_hints(2, {
            "delete /app/shop pool": "KEY=null", "set /app/shop pool-": "KEY=null", "history /app/shop pool": "--key",
            "get /app/shop --revision 1": "/config/history/VERSION"})
        self.assertIn("PREFIX_", self.call(None, "run", "--app", "shop", "--env", "--", "true").stderr)
        self.assert_hints(0, {"get /app/shop --version 1": "/config/history/VERSION", "set /app/shop a+=1": "no +="})

    def test_a_wrong_path_leads_to_the_right_one(self):
        self.report("web1")
        self.assert_hints(1, {
            "get /app/shpo": "mean /app/shop?", "get /app/shpo/config": "mean /app/shop?",
            "set /app/shpo a=1": "mean /app/shop?", "delete /srv/shop/wbe1": "mean /srv/shop/web1?",
            "get /app/shop/pool.max": "nesoi get /app/shop KEY", "delete /srv/shop": "/srv/shop/HOST",
            "get /healthz": "/readyz", "get /app/shop/history/previous/config": "/app/shop/config/history/previous"})
        self.assertEqual(self.node.alive_hosts(), ["web1"])
        self.assertNotIn("Did you mean", self.expect(1, "get", "/app/billing").stderr)

    def test_a_result_stays_beside_its_hint(self):
        self.report("web1")
        self.assert_hints(0, {"get /srv/shpo": "mean /srv/shop?", "get /app/": "nesoi get /app\n",
                              "get /app/shop/config --json": "nesoi get /app/shop .\n"})
        self.assertEqual(self.expect(0, "get", "/srv/shpo").stdout, "HOST  STATE  ENDPOINTS\n")
        self.assertEqual(json.loads(self.expect(0, "get", "/app/").stdout), self.node.get("/app"))
        self.assertEqual(self.expect(0, "get", CONFIG, "--json").stdout, OLD.decode())

    def test_a_patch_reaches_only_the_instances_with_its_label(self):
        self.report("eu1", labels=["eu"], nesoi_sites=1)
        self.report("us1", "us2", nesoi_sites=1)
        self.assert_hints(0, {"set /app/shop --for eu a=1": "reaches 1 live", "set /app/shop --for us2 a=1": "1 live"})
        self.assertRegex(self.expect(0, "set", SHOP, "--for", "ue", "a=1").stderr,
                         r"\Anesoi: Note: no registered instance .* ue\. .* --srv\.\n\Z")

    def test_a_label_that_looks_like_a_duration_gets_a_warning_with_the_way_back(self):
        errors = self.expect(0, "set", SHOP, "log=debug", "--for", "1h").stderr
        self.assertIn("--for takes a label, not a duration", errors)
        self.assertEqual(self.node.get(SHOP)["for"], {"1h": {"log": "debug"}})
        self.expect(0, *errors.split("To remove it: nesoi ")[1].splitlines()[0].split())
        self.assertNotIn("for", self.node.get(SHOP))
        self.report("web1", labels=["1h"], nesoi_sites=1)
        self.assertNotIn("duration", self.expect(0, "set", SHOP, "log=debug", "--for", "1h").stderr)

    def test_the_document_of_an_application_leads_to_copy(self):
        document = self.expect(0, "get", SHOP).stdout
        errors = self.expect(1, "put", "/app/shop3", "-", text=document).stderr
        self.assertIn("nesoi copy /app/shop /app/shop3", errors)
        self.assertNotIn("--format", errors)
        self.assertIn("whole document of /app/shop", self.expect(0, "put", "/app/shop3/config", text=document).stderr)

    def test_a_node_needs_no_scheme(self):
        node = f"127.0.0.1:{self.node.port}"
        self.expect(0, "get", SHOP, "--node", f"127.0.0.1:{free_port()},{node}")
        self.assertEqual(self.call(None, "get", SHOP, environment={"NESOI_NODE": node}).returncode, 0)
        home = {"XDG_CONFIG_HOME": str(self.folder)}
        self.expect(0, "context", "set", "here", "--node", node, environment=home)
        self.expect(0, "get", SHOP, "--context", "here", "--node", node, environment=home)
        for wrong in "127.0.0.1", ":6553", "127.0.0.1:", f"ftp://{node}", f"user:password@{node}":
            self.assertNotIn("password", self.expect(2, "get", SHOP, "--node", wrong).stderr)

    def test_a_token_gets_tls_unless_the_node_is_plainly_local(self):
        node = f"[::ffff:127.0.0.1]:{free_port()}"
        result = self.expect(3, "whoami", "--node", node, environment={"NESOI_TOKEN": "a"})
        self.assertIn(f"https://{node}", result.stderr)

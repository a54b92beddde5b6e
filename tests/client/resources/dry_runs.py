# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What dry runs print. every_dry_run.py compares their exit codes with those of the real commands."""

import json

from support.client.changes import CONFIG, SCHEMA, SHOP
from support.client.policies import EMERGENCY, PolicyTest
from support.client.rollouts import DIFFERENCE, NEVER
from support.needs import needs
from support.patience import eventually

END = "Nothing is written, because this is a dry run.\n"
SET = ("set", SHOP, "pool.max=2000")


@needs("long")
class DryRuns(PolicyTest):
    def snapshot(self):
        paths = ("/export", "/policies", f"{SHOP}/rollout", f"{SHOP}/rollout/proposal")
        return [json.loads(self.node.request("GET", path)[1]) | {"exported_at": None} for path in paths]

    def run_dry(self, code, *arguments, token="ci", **options):
        before = self.snapshot()
        result = self.run_as(token, code, *arguments, "--dry-run", **options)
        self.assertEqual(self.snapshot(), before)
        return result

    def all_ways(self):
        return [SET, (*SET, "--for", "eu"), (*SET, "--rollout"), ("put", CONFIG, self.file),
                ("rollout", SHOP, self.file), ("rollout", SHOP, self.file, *EMERGENCY)]

    def test_a_direct_write_shows_its_differences_and_its_reach(self):
        self.report("web1", "web2")
        for command in SET, ("put", CONFIG, self.file), ("put", CONFIG):
            result = self.run_dry(0, *command, text=self.file.read_text())
            self.assertEqual(result.stdout, f"{DIFFERENCE}\n{END}")
            self.assertIn("would reach 2 live instances", result.stderr)
        self.assertEqual(json.loads(self.run_dry(0, *SET, "--json").stdout)["config"], {"pool": {"max": 2000}})
        self.assertEqual(self.run_dry(0, "set", SHOP, "pool.max=20").stdout, f"Nothing differs.\n{END}")
        self.assertNotIn("hunter2", self.run_dry(0, "put", "/app/new/config", text='{"password": "hunter2"}').stdout)
        self.node.put("/app/plain", {"config": {"a": 1}})
        self.assertEqual(self.run_dry(0, "set", "/app/plain", "a=2").stdout, f"a: 1 → 2\n{END}")

    def test_a_rollout_shows_its_steps_and_approvals(self):
        self.report("web1", "web2")
        self.protect("--approvals", 1)
        for command in (*SET, "--rollout"), ("rollout", SHOP, self.file):
            self.assertRegex(self.run_dry(0, *command).stdout,
                             rf"\A{DIFFERENCE}\nStep 1 of 2: web.\nStep 2 of 2: web.\n"
                             rf"It would first wait for 1 approval.\n{END}\Z")
        self.assertEqual(len(json.loads(self.run_dry(0, *SET, "--rollout", "--json").stdout)["steps"]), 2)
        self.propose()
        self.run_dry(2, "rollout", SHOP, "--abort")
        self.assertIn("still waiting", self.run_dry(1, "set", SHOP, "pool.max=7", "--rollout", token="alice").stderr)
        self.assertIn("already", self.run_dry(0, "rollout", SHOP, self.file).stdout)

    def test_an_untested_change_is_not_stored_either(self):
        self.assertIn("--allow-untested", self.run_dry(1, "rollout", SHOP, self.file).stderr)
        for options in ["--allow-untested"], EMERGENCY:
            self.assertIn("stored without a rollout", self.run_dry(0, "rollout", SHOP, self.file, *options).stdout)

    def test_it_fails_if_the_schema_or_the_token_would_refuse(self):
        self.report("web1")
        self.node.put("/tokens/bob", {"allow": {"/app": "read", "/srv": "read"}})
        for command in self.all_ways():
            self.assertIn("no write permission", self.run_dry(1, *command, token="bob").stderr)
        self.run_as("ci", 0, "put", SCHEMA, text='{"properties": {"pool": {"properties": {"max": {"maximum": 99}}}}}')
        for command in self.all_ways():
            self.assertIn("/pool/max", self.run_dry(1, *command).stderr)

    def test_it_fails_if_a_policy_would_refuse(self):
        self.report("web1")
        self.protect("--min-bake", 60, "--emergency-by", "alice")
        self.assertIn("rollout", self.run_dry(1, *SET).stderr)
        self.run_dry(1, *SET, "--rollout", "--bake", 1)
        for command in SET, ("rollout", SHOP, self.file):
            self.run_dry(1, *command, *EMERGENCY)
            self.run_dry(0, *command, *EMERGENCY, token="alice")

    def test_other_resources_have_dry_runs_too(self):
        self.report("web1")
        self.assertIn("weight: added 2", self.run_dry(0, "set", "/srv/shop/web1", "weight=2", token="admin").stdout)
        self.assertIn("endpoints", self.run_dry(1, "put", "/srv/a/b", text='{"name": "b"}', token="admin").stderr)
        self.run_dry(0, "put", SCHEMA, text='{"required": ["pool"]}')
        self.run_dry(1, "put", SCHEMA, text='{"required": ["other"]}')
        policy = self.run_dry(0, "put", "/policies/p", text="name: p\ncovers: /app/shop\n", token="admin")
        self.assertIn("/app/shop", policy.stdout)
        self.run_dry(2, "put", "/cluster/voters", text="{}", token="admin")

    def test_a_deletion_shows_what_goes_what_stays_and_the_instances(self):
        self.run_as("ci", 0, "set", SHOP, "--for", "eu", "pool.max=5")
        self.run_as("ci", 0, "put", SCHEMA, text="{}")
        self.node.put(f"{SHOP}/web-hooks/chat", {"endpoint": f"{self.node.url}/livez"})
        self.assertIn("Used by: no live instance with --srv\n", self.run_dry(0, "delete", SHOP).stdout)
        self.report("web1", "web2", version=self.node.get(SHOP)["updated_at"])
        self.run_as("ci", 0, *SET, "--rollout", "--no-wait", "--timeout", NEVER)
        self.await_state("running")
        self.assertEqual(self.run_dry(0, "delete", SHOP).stdout, (
            f"delete {SHOP}\n  Goes with it: the patch for eu\n  Goes with it: the running rollout\n"
            f"  Stays: {SCHEMA}\n  Stays: {SHOP}/web-hooks/chat\n  Used by: /srv/shop/web1, /srv/shop/web2\n"
            f"  Nodes do not know the programs that run without --srv.\n{END}"))
        self.assertEqual(json.loads(self.run_dry(0, "delete", SHOP, "--json").stdout), {SHOP: "deleted"})
        self.node.put("/tokens/bob", {"allow": {SHOP: "write"}})
        self.assertIn("instances may be missing", self.run_dry(0, "delete", SHOP, token="bob").stdout)
        self.run_as("ci", 0, "delete", SHOP)
        eventually("the rollout is gone", lambda: self.node.request("GET", f"{SHOP}/rollout")[0] == 404)
        for path in SCHEMA, f"{SHOP}/web-hooks/chat":
            self.node.get(path)

    def test_other_deletions_show_their_effects_too(self):
        self.report("web1", ttl=NEVER)
        self.run_as("admin", 0, "disable", "/srv/shop/web1")
        host = self.run_dry(0, "delete", "/srv/shop/web1", token="admin").stdout
        self.assertRegex(host, r"Stays: /srv/shop/web1/maintenance\n.*comes back")
        self.run_as("admin", 0, "delete", "/srv/shop/web1")
        self.node.get("/srv/shop/web1/maintenance")
        self.run_as("ci", 0, "hook", "add", SHOP, "chat", f"{self.node.url}/livez")
        self.assertIn(f"Stays: {SHOP}/web-hooks/chat", self.run_dry(0, "delete", "/tokens/ci", token="admin").stdout)
        self.protect()
        self.assertIn("Warning", self.run_dry(0, "delete", "/policies/prod", token="admin").stderr)
        self.assertIn("Did you mean /app/shop", self.run_dry(1, "delete", "/app/shpo").stderr)
        self.run_dry(2, "delete", "/cluster/voters", token="admin")

    def test_dots_in_a_path_cannot_make_the_write_a_real_one(self):
        self.node.put("/srv/web-hooks/one", {"endpoints": {}})
        for dots in "..", "%2e%2e":
            result = self.run_dry(1, "delete", f"/{dots}/srv/web-hooks/one", token="admin")
            self.assertIn("must not contain", result.stderr)

    def test_a_refused_undo_still_prints_its_differences(self):
        self.run_as("ci", 0, *SET)
        self.node.put("/tokens/bob", {"allow": {"/app": "read"}})
        for options in [], ["--rollout"]:
            result = self.run_dry(1, "undo", SHOP, *options, token="bob")
            self.assertEqual(result.stdout, f"pool.max: 2000 → 20\n{END}")
            self.assertIn("no write permission", result.stderr)
        self.report("web1", version=self.node.get(SHOP)["updated_at"])
        result = self.run_dry(0, "undo", SHOP, "--rollout", "--json")
        self.assertEqual(json.loads(result.stdout)["config"], {"pool": {"max": 20}})
        self.assertIn("Step 1 of 1: web1", result.stderr)

    def test_a_token_is_printed_even_without_a_node(self):
        self.node.kill()
        result = self.run_as("admin", 0, "token", "create", "new", "--allow", "/app=read", "--dry-run")
        self.assertEqual(json.loads(result.stdout), {"name": "new", "allow": {"/app": "read"}})
        self.assertIn("no node has checked the token", result.stderr)

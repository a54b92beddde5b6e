# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""--dry-run of set, put and rollout."""

import json

from support.client.changes import CONFIG, SCHEMA, SHOP
from support.client.policies import EMERGENCY, PolicyTest
from support.client.rollouts import DIFFERENCE
from support.needs import needs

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
        self.assertIn("may still refuse", policy.stderr)
        self.run_dry(2, "put", "/cluster/voters", text="{}", token="admin")

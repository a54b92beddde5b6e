# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""No way around a policy is silent: --urgent, untested changes, warnings for approvers, and lost protection."""

import contextlib
import json
import sqlite3
from pathlib import Path

from support.client.changes import CONFIG, SHOP
from support.client.policies import EMERGENCY, PolicyTest
from support.client.rollouts import NEVER, NEW, OLD, ROLLOUT
from support.jwts import Key
from support.needs import needs
from support.patience import eventually
from support.rollouts import ask

URGENT = ("--urgent", "--reason", "outage")
UP, DOWN = "rate(up[{{elapsed}}])", "rate(down[{{elapsed}}])"


class GuardTest(PolicyTest):
    def assert_says(self, name: str, code: int, arguments: list, *texts: str) -> None:
        messages = self.run_as(name, code, *arguments).stderr
        for text in texts:
            self.assertIn(text, messages)

    def back_up(self) -> Path:
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as file:
            file.execute("VACUUM INTO ?", [str(self.folder / "backup.db")])
        return self.folder / "backup.db"


@needs("long")
class Bypasses(GuardTest):
    def setUp(self):
        super().setUp()
        self.protect("--approvals", 2, "--emergency-by", "alice")
        self.report("web1")

    def marks(self) -> set[str]:
        return self.node.get(f"{SHOP}/history")[0].keys() & {"emergency", "urgent", "untested"}

    def await_status(self, *types: str) -> None:
        eventually(f"the status has {types}", lambda: set(types) == {"emergency-write", "stored-untested"} & {
            entry["type"] for entry in self.node.get("/status")["entries"]})

    def test_an_urgent_rollout_needs_permission_and_a_reason_and_keeps_the_limits(self):
        self.protect("--max-first-step", 1)
        self.report("web2")
        command = ["rollout", SHOP, self.file]
        self.assertRegex(self.run_as("alice", 1, "put", CONFIG, self.file).stderr, "--urgent.*--emergency")
        self.assert_says("ci", 1, [*command, *URGENT], "does not allow")
        self.assert_says("alice", 2, [*command, "--urgent"], "--reason")
        self.assert_says("alice", 2, [*command, *URGENT, "--emergency"], "--emergency")
        self.assert_says("alice", 2, ["set", SHOP, "pool.max=1", *URGENT], "--rollout")
        self.assert_says("alice", 1, [*command, *URGENT, "--steps", "100%"], "limits the first step")
        for query, kind in ("true", "bad-reason"), ("yes", "bad-query"), ("true&metric=up&metric_limit=1", "bad-query"):
            answer = ask(self.node.port, "POST", f"{ROLLOUT}?urgent={query}", NEW,
                         {"Authorization": f"Bearer {self.node.token}"})
            self.assertEqual(answer.json()["type"], f"urn:nesoi:problem:{kind}")
        self.assertEqual(self.node.request("GET", ROLLOUT)[0], 404)

    def test_a_bad_urgent_change_replaces_the_proposal_and_is_rolled_back(self):
        self.protect("--min-bake", NEVER)
        self.run_as("ci", 0, "rollout", SHOP, self.file, "--no-wait")
        self.assert_says("alice", 1, ["set", SHOP, "pool.max=1", "--rollout"], "--urgent")
        self.assert_says("alice", 0, ["rollout", SHOP, self.file, "--no-wait", *URGENT], "the waiting proposal by ci")
        self.assertEqual((self.rollout()["urgent"], self.rollout()["bake"]), (True, 30))
        self.assert_says("alice", 1, ["rollout", SHOP, "--promote"], "must pass all steps")
        self.report("web1", refused="verify")
        self.await_state("taken-back")
        eventually("the proposal has ended", lambda: self.proposal()["state"] == "superseded")
        self.assertEqual((self.stored(), self.marks()), (OLD, set()))

    def test_each_command_can_be_urgent(self):
        backup, folder = self.back_up(), self.folder / "apps"
        folder.mkdir()
        (folder / "shop.yml").write_bytes(NEW)
        for command in ["apply", folder], ["set", SHOP, "pool.max=1"], ["undo", SHOP], ["restore", backup, SHOP]:
            client = self.start_client(self.node, *command, "--rollout", "--bake", 0, *URGENT, *self.token("admin"))
            self.pass_step()
            self.assertEqual((client.exit_code(), self.marks()), (0, {"emergency", "urgent"}), client.output())
        self.assertIn("(emergency) (urgent rollout)", self.run_as("ci", 0, "history", SHOP).stdout)
        self.await_status("emergency-write")

    def test_an_urgent_change_does_not_wait_behind_its_own_slow_rollout(self):
        self.protect("--approvals", 0, "--min-bake", NEVER)
        self.run_as("ci", 0, "rollout", SHOP, self.file, "--no-wait")
        self.assert_says("alice", 1, ["rollout", SHOP, self.file, *URGENT], "is not urgent", "--abort")

    def test_a_change_beside_disabled_instances_is_forbidden_or_marked(self):
        self.run_as("admin", 0, "disable", "/srv/shop/web1")
        command = ["rollout", SHOP, self.file, "--allow-untested"]
        self.run_as("ci", 0, *command, "--no-wait")
        self.protect("--forbid-untested")
        for arguments in command[:-1], command, [*command, *URGENT]:
            messages = self.run_as("alice", 1, *arguments).stderr
            self.assertIn("forbids untested changes", messages)
            self.assertNotIn("--allow-untested", messages)
        for name in "alice", "bob":
            self.call(self.node, "approve", SHOP, "--yes", *self.token(name))
        eventually("the earlier proposal fails", lambda: self.proposal()["state"] == "failed")
        self.protect("--allow-untested")
        self.run_as("alice", 0, *command, *URGENT)
        self.assertEqual((self.stored(), self.marks()), (NEW, {"emergency", "urgent", "untested"}))

    def test_a_creation_beside_live_instances_is_untested(self):
        export = self.folder / "export.json"
        export.write_text(json.dumps({"nesoi_export": 1, "resources": {SHOP: {"name": "shop", "config": 1}}}))
        for command in ["put", CONFIG, self.file], ["import", export], ["restore", self.back_up(), SHOP]:
            self.run_as("alice", 0, "delete", SHOP, *EMERGENCY)
            self.protect("--forbid-untested")
            self.assert_says("admin", 1, command, "untested", "--emergency")
            self.run_as("admin", 0, *command, *EMERGENCY)
            self.assertEqual(self.marks(), {"emergency"})
            self.run_as("alice", 0, "delete", SHOP, *EMERGENCY)
            self.protect("--allow-untested")
            self.run_as("admin", 0, *command)
            self.assertEqual(self.marks(), {"untested"})
        self.assertIn("(untested)", self.run_as("ci", 0, "history", SHOP).stdout)
        self.await_status("stored-untested")
        self.run_as("ci", 0, "acknowledge", SHOP)
        self.await_status()
        self.protect("--forbid-untested")
        self.assertEqual(self.run_as("ci", 0, "put", "/app/shed/config", self.file).stderr, "")

    def test_an_approver_is_warned_of_risks_masks_and_a_revoked_author(self):
        self.node.put("/srv/shop/spare", {"endpoints": {}})  # So the change does not interrupt the last instance.
        self.report("web1", nesoi_turns=1)
        self.run_as("ci", 0, "rollout", SHOP, self.file, "--no-wait")
        self.assertNotIn("Warning", self.run_as("bob", 1, "approve", SHOP).stderr)
        self.run_as("ci", 0, "rollout", SHOP, self.file, "--no-wait", "--steps", "100%", "--bake", 1, "--tolerate", 2,
                    "--max-unavailable", "50%", "--allow-untested")
        self.run_as("ci", 0, "put", f"{SHOP}/schema", text='{"properties": {"pool": {"writeOnly": true}}}')
        self.assert_says("admin", 0, ["token", "revoke", "ci"], f"nesoi reject {SHOP} ")
        self.assert_says("bob", 1, ["approve", SHOP], "token ci has been revoked", "is masked", "changes all instances",
                         "only 1 s", "2 of the instances may fail", "50% of the instances", "stored untested")
        self.node.put("/tokens/ci", {"allow": {"/app": "read"}})
        messages = self.run_as("bob", 1, "approve", SHOP, "--show-secrets").stderr
        self.assertIn("token ci has been revoked", messages)
        self.assertNotIn("masked", messages)

    def test_a_new_token_does_not_inherit_an_approval(self):
        self.run_as("ci", 0, "rollout", SHOP, self.file, "--no-wait")
        self.run_as("bob", 0, "approve", SHOP, "--yes")
        eventually("the approval counts", lambda: self.proposal()["approved_by"])
        self.assert_says("admin", 0, ["token", "revoke", "bob"], f"proposal for {SHOP} loses the approval of bob")
        self.node.put("/tokens/bob", {"allow": {"/app": "write"}})
        (self.folder / "bob").write_text(self.run_as("admin", 0, "token", "rotate", "bob").stdout)
        self.run_as("alice", 0, "approve", SHOP, "--yes")
        eventually("only the other approval counts", lambda: self.proposal()["approved_by"] == ["alice"])
        self.run_as("admin", 0, "token", "rotate", "alice", "--overlap", 0)
        self.run_as("bob", 0, "approve", SHOP, "--yes")
        self.await_state("running")


@needs("long")
class LostProtection(GuardTest):
    def test_each_weaker_rule_is_named_and_a_stricter_one_is_not(self):
        self.protect("--metric", UP, "--metric-limit", 9)
        for option, strict, weak, loss in (
                ("--approvals", 1, 0, "approvals fall from 1 to 0"), ("--min-bake", 60, 1, "from 60 s to 1 s"),
                ("--max-first-step", 1, 2, "first step changes from 1 to 2"),
                ("--max-unavailable", 2, "2%", "from 2 to 2%"), ("--max-tolerate", 0, "", "from 0 to none"),
                ("--metric-limit", 1, 2, "rises to 2"), ("--metric", UP, DOWN, "another query"),
                ("--metric", DOWN, "", "no longer checked"), ("--approver", "bob", "ci", "ci may approve"),
                ("--emergency-by", "", "ci", "ci may write in an emergency")):
            self.assertEqual(self.run_as("admin", 0, "policy", "set", "prod", option, strict).stderr, "")
            self.assert_says("admin", 0, ["policy", "set", "prod", option, weak], f"/app/sh* ({SHOP}) loses", loss)

    def test_a_reader_who_becomes_an_approver_is_named(self):
        self.protect("--approvals", 1)
        self.node.put("/tokens/auditor", {"allow": {"/app": "read"}})
        self.assert_says("admin", 0, ["policy", "set", "prod", "--approver", "ci", "--approver", "auditor"],
                         ": auditor may approve.")

    def test_the_policy_that_counts_afterwards_decides(self):
        self.protect("--approvals", 1, "--forbid-untested")
        self.assert_says("admin", 0, ["policy", "set", "own", "--covers", SHOP], f"{SHOP} loses protection of the "
                         "policy prod: approvals fall from 1 to 0; untested changes are allowed.")
        self.assertEqual(self.run_as("admin", 0, "policy", "delete", "own").stderr, "")
        self.assertEqual(self.run_as("admin", 0, "policy", "set", "prod", "--covers", "/app/*").stderr, "")
        self.assert_says("admin", 0, ["policy", "set", "prod", "--covers", "/app/b*"], f"({SHOP})", "without a rollout")
        self.assert_says("admin", 0, ["policy", "delete", "prod"], "/app/b* loses", "without a rollout")
        self.node.put("/policies/keep", {"covers": "/srv/*", "floor": "50%"})
        self.assert_says("admin", 0, ["delete", "/policies/keep"], "keep: the floor falls from 50% to 0%.")

    def test_an_application_that_stays_covered_is_not_named(self):
        self.protect()
        self.node.put("/app/shed", {"config": 1})
        self.assert_says("admin", 0, ["policy", "set", "prod", "--covers", SHOP], "/app/sh* (/app/shed) loses")

    def test_a_restore_names_weaker_policies_and_wider_tokens(self):
        self.protect()
        backup = self.back_up()
        self.protect("--approvals", 1, "--approver", "bob")
        self.node.put("/tokens/ci", {"allow": {"/app": "write", SHOP: "read", "/srv": "read"}})
        self.assertRegex(self.run_as("admin", 0, "restore", backup, "--dry-run").stdout,
                         "Changes to /policies/prod:\n.*approvals")
        for options in ["--dry-run"], []:
            self.assert_says("admin", 0, ["restore", backup, *options], "approvals fall from 1 to 0", "not only bob",
                             f"Warning: The token ci gets more permissions: write on {SHOP}.")
        self.assertEqual(self.run_as("admin", 0, "restore", backup).stderr, "")

    def test_a_revocation_names_the_policies_that_need_the_token(self):
        self.protect("--approvals", 2, "--approver", "alice", "--approver", "bob", "--emergency-by", "bob")
        preview = self.node.get("/leftovers?token=bob")["bob"]["warnings"]
        self.assert_says("admin", 0, ["token", "revoke", "bob"], "only administrators can", "only alice can", *preview)
        self.assertEqual(self.run_as("admin", 0, "token", "revoke", "ci").stderr, "")

    @needs("openssl")
    def test_the_end_of_a_restricted_token_names_the_one_that_takes_over(self):
        trust = {"issuer": "https://127.0.0.1:1", "audience": "nesoi", "keys": {"keys": [Key(self.folder).jwk]}}
        for name, permission, claims in (("ops", "write", {"groups": "ops"}), ("other", "write", {"site": "b"}),
                                         ("visitors", "read", {"groups": "all"}),
                                         ("interns", "read", {"groups": "ops", "site": "a"})):
            token = {"name": name, "allow": {"/": permission}, "trust": trust | {"claims": claims}}
            self.node.put(f"/tokens/{name}", token)
        gain = "its users who also match the token ops get more permissions: write on /.\n"
        expiring = json.dumps(token | {"expires": "2090-01-01 00:00:00"})
        self.assertIn(f"expires, {gain}", self.run_as("admin", 0, "put", "/tokens/interns", text=expiring).stderr)
        self.assertEqual(self.run_as("admin", 0, "token", "revoke", "interns").stderr,
                         f"nesoi: Warning: Without interns, {gain}")
        self.assertEqual(self.run_as("admin", 0, "token", "revoke", "visitors").stderr, "")

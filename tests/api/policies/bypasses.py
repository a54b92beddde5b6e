# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Each way around a policy leaves a mark in the history and the metrics."""

import re

from support.needs import needs
from support.patience import eventually
from support.policies import EMERGENCY, POLICY, PROPOSAL, REASON, PolicyTest
from support.processes import Node
from support.recoveries import back_up, lose_disks
from support.rollouts import NEW, OLD, ROLLOUT, SLOW

SHOP = "/app/shop"


@needs("long")
class Bypasses(PolicyTest):
    def run_as(self, client: str, *arguments: str, code: int = 0) -> str:
        file = self.folder / "token"
        file.touch(0o600)
        file.write_text(self.secrets[client])
        result = self.call(self.node, *arguments, "--token-file", file)
        self.assertEqual(result.returncode, code, result.stderr)
        return result.stdout + result.stderr

    def counts(self, node: Node | None = None) -> dict[str, int]:
        page = (node or self.node).request("GET", "/metrics")[1].decode()
        samples = re.findall(r'nesoi_policy_bypasses_total\{kind="(.*)"\} (\d+)', page)
        self.assertEqual(len(samples), 6)
        return {kind: int(count) for kind, count in samples if count != "0"}

    def warnings(self, node: Node | None = None) -> dict[str, dict]:
        return {entry["type"]: entry["details"] for entry in (node or self.node).get("/status")["entries"]}

    def test_an_urgent_rollout_warns_from_its_start_and_after_an_abort(self):
        self.protect(approvals=1, emergency=["oncall"])
        self.assertEqual(self.counts(), {})
        self.ask("oncall", 201, "POST", f"{ROLLOUT}{SLOW}&urgent=true", NEW, REASON)
        for state in "running", "aborted":
            self.assertEqual(self.warnings()["emergency-write"],
                             {"by": "oncall", "reason": "the shop is down", "rollout_state": state})
            self.assertIn(f"{state} (urgent)", self.run_as("auditor", "rollouts"))
            self.assertIn("oncall started an urgent rollout", self.run_as("auditor", "history", SHOP))
            self.ask("oncall", 200, "POST", f"{ROLLOUT}/abort")
        self.run_as("oncall", "acknowledge", SHOP)
        self.assertNotIn("emergency-write", self.warnings())
        self.assertEqual(self.counts(), {"urgent": 1})

    def test_each_node_counts_each_bypass_once(self):
        nodes = self.grow_cluster()
        self.protect(approvals=1)
        self.start(self.node, "?bake=0&urgent=true", REASON)
        self.await_end(self.node, "promoted", follows=True)
        self.ask("admin", 200, "PUT", f"{SHOP}/config?copies=3", OLD, EMERGENCY)
        self.ask("admin", 204, "DELETE", SHOP, fields=EMERGENCY)
        eventually("all nodes agree", lambda: all(self.counts(node) == {"urgent": 1, "emergency": 2} for node in nodes))

    def test_a_proposal_that_its_author_overtakes_is_superseded(self):
        self.protect(approvals=1, emergency=["oncall"])
        self.propose("oncall", "?allow_untested=true", fields=REASON)
        self.ask("oncall", 200, "PUT", f"{SHOP}/config", NEW, EMERGENCY)
        self.await_record(PROPOSAL, state="superseded")

    def test_a_rollout_past_the_disabled_hosts_is_untested(self):
        self.protect(approvals=1)
        self.register(self.node, "/srv/laptop/me", self.base)
        self.propose(query="?bake=0")
        self.add_token("web", {"/srv/shop": "write"})
        for number in range(1, 5):
            self.ask("web", 201, "PUT", f"/srv/shop/web{number}/maintenance", {})
        self.assertRegex(self.run_as("dev", "approve", SHOP, "--yes"), "out of service.*/srv/shop/web1.*web4")
        self.assertEqual(self.await_end(self.node, "promoted", follows=True)["untested_services"], ["/srv/shop"])
        eventually("the status warns", lambda: "stored-untested" in self.warnings())
        self.assertEqual(self.counts(), {"untested": 1})
        self.assertIn("nesoi enable /srv/shop/web4", self.run_as("admin", "token", "revoke", "web"))

    def test_an_approver_is_warned_while_no_instance_can_try_the_change(self):
        def warnings() -> str:
            return self.ask("dev", 200, "GET", PROPOSAL).fields.get("Nesoi-Warning", "")

        self.protect(approvals=1)
        self.propose()
        self.assertEqual(warnings(), "")
        for number in range(1, 5):
            self.register(self.node, f"/srv/shop/web{number}", self.base, ttl=0.1)
        eventually("the proposal has a warning", lambda: "fails if it is approved" in warnings())
        self.assertRegex(self.run_as("dev", "approve", SHOP, "--yes", code=1), "fails if it is approved")
        self.assertIn("bring one back", self.await_record(PROPOSAL, state="failed")["detail"])

    def test_force_and_an_import_bypass_a_floor(self):
        self.protect(covers="/srv/shop", floor="75%")
        self.run_as("admin", "disable", "/srv/shop/web1")
        self.assertEqual(self.counts(), {})
        self.run_as("admin", "disable", "/srv/shop/web2", "--force")
        self.ask("admin", 200, "POST", "/import", {"nesoi_export": 1, "resources": {"/srv/shop/web3/maintenance": {}}})
        self.assertEqual(self.counts(), {"floor": 2})
        self.assertEqual(self.run_as("admin", "history", "/").count("(bypass: floor)"), 2)

    def test_skipped_turns_count_only_under_a_limit(self):
        for expected in {}, {"restart-limit": 2}:
            self.start(self.node)
            self.ask("ci", 200, "POST", f"{ROLLOUT}/abort?now=true")
            self.ask("ci", 200, "PUT", f"{SHOP}/config", OLD, EMERGENCY)
            self.assertEqual((self.counts(), "emergency-write" in self.warnings()), (expected, bool(expected)))
            self.protect(covers="/srv/shop", restart_budget=1)
        self.assertIn("aborted (restart-limit)", self.run_as("ci", "rollouts"))

    def test_a_policy_that_becomes_weaker_is_marked(self):
        self.protect(approvals=1)
        backup = self.back_up()
        self.protect(approvals=2)
        self.assertEqual(self.counts(), {})
        self.ask("admin", 200, "POST", "/restore?path=/policies", backup)
        self.node.put("/policies/exception", {"covers": SHOP})
        self.ask("admin", 204, "DELETE", POLICY)
        self.assertEqual(self.counts(), {"weaker-policy": 3})
        self.assertIn("deleted (bypass: weaker-policy)", self.run_as("admin", "history", POLICY))

    def test_each_restore_warns_until_an_administrator_acknowledges_it(self):
        for name in "first.db", "second.db":
            backup = back_up(self.node, name)
            lose_disks(self.node)
            self.assertIn("may be back. Restored tokens: auditor, ci, dev, oncall.",
                          self.run_nesoid("--restore", backup, "--data-file", self.node.data_file))
            self.node.start()
            self.assertIn("nesoi acknowledge /cluster", self.run_as("ci", "status", code=1))
            self.run_as("ci", "acknowledge", "/cluster", code=1)
            other = self.start_with_key("--seed", f"127.0.0.1:{self.node.port}")
            eventually("a new node warns", lambda: "backup-restored" in self.warnings(other))
            self.run_as("admin", "acknowledge", "/cluster")
            eventually("the warning ends", lambda: "backup-restored" not in self.warnings() | self.warnings(other))
            other.kill()

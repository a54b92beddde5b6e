# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The rule restart_budget: its policy, emergencies, warnings and status. The tests write the hosts themselves."""

import json
import shlex
import subprocess

from support.needs import needs
from support.patience import eventually
from support.policies import POLICY, PolicyTest
from support.rollouts import NEW, ROLLOUT
from support.versions import short_name

BUDGET = "policy set keep --covers /srv/shop --restart-budget 25%"
LAST = "No other instance serves besides "


@needs("long")
class RestartBudgets(PolicyTest):
    def run_line(self, line: str, client: str = "admin", code: int = 0) -> subprocess.CompletedProcess:
        result = self.call(self.node, *shlex.split(line), environment={"NESOI_TOKEN": self.secrets[client]})
        self.assertEqual(result.returncode, code, f"{line}: {result.stdout}{result.stderr}")
        return result

    def write_file(self) -> str:
        (self.folder / "shop.yaml").write_bytes(NEW)
        return str(self.folder / "shop.yaml")

    def test_only_services_have_a_budget_and_it_needs_no_floor(self):
        for covers, budget, status in (("/app/shop", 1, 400), ("/srv/shop", 0, 400), ("/srv/shop", "101%", 400),
                                       ("/srv/shop", True, 400), ("/srv/shop", 2, 201), ("/srv/shop", "25%", 200)):
            self.ask("admin", status, "PUT", POLICY, {"name": "prod", "covers": covers, "restart_budget": budget})
        self.assertRegex(self.run_line("policy list").stdout, r"RESTART BUDGET\nprod .* 25%\n")
        self.assertIn("restarts changes from 25% to none",
                      self.run_line("policy set prod --floor 50% --restart-budget ''").stderr)
        self.assertNotIn("BUDGET", self.run_line("policy list").stdout)

    def test_the_preset_gives_the_budget_to_its_services(self):
        for options, rules in (("--floor '' --restart-budget 2", (None, "2")), ("", ("50%", "2")),
                               ("--restart-budget 25%", ("50%", "25%")),
                               ("--floor '' --restart-budget ''", ("50%", None))):
            self.run_line(f"policy set prod --preset production --covers /app/shop* {options}")
            policy = self.node.get("/policies/prod-floor")
            self.assertEqual((policy.get("floor"), policy.get("restart_budget")), rules)

    def test_older_instances_are_named(self):
        self.register(self.node, "/srv/shop/web1", self.base, nesoi_budget=1)
        self.register(self.node, "/srv/shop/web2", self.base, nesoi_budget=1)
        self.register(self.node, "/srv/shop/web3", self.base, using=None)
        for line in BUDGET, "policy set keep --covers /srv/*":
            self.assertIn("Upgrade nesoi on /srv/shop/web4.", self.run_line(line).stderr)

    def test_an_emergency_skips_the_turns_without_a_policy_on_each_node(self):
        other = self.grow_cluster()[1]
        self.run_line(f"{BUDGET} --copies 3")
        file, export = self.write_file(), self.folder / "export.json"
        export.write_text(self.run_line("export").stdout)
        (self.folder / "repository").mkdir()
        (self.folder / "repository/shop.yaml").write_text("pool: 40\n")

        def takes_turns(line: str) -> bool:
            self.run_line(f"{line} --copies 3")
            response = self.ask("admin", 200, "GET", "/app/shop?rollout_for=/srv/shop/web1", node=other)
            return "Nesoi-Restart-Budget" in response.fields

        for line in ("undo /app/shop", f"put /app/shop/config {file}", "set /app/shop pool=30",
                     f"rollout /app/shop {self.folder}/repository/shop.yaml",
                     f"import {export}", f"apply {self.folder}/repository"):
            self.assertTrue(takes_turns(f"put /app/shop/config {file}"))
            self.assertFalse(takes_turns(f"{line} --emergency --reason outage"), line)
            self.assertEqual(self.node.get("/app/shop/history")[0]["bypass"], "restart-limit", line)
        self.assertNotIn("emergency", json.dumps(self.node.get("/app/shop/history")))

    def test_author_and_approver_learn_of_the_last_serving_instance(self):
        self.protect(approvals=1)
        self.assertNotIn(LAST, self.run_line("set /app/shop pool=1 --rollout --no-wait", "ci").stderr)
        for number in 2, 3, 4:
            self.run_line(f"disable /srv/shop/web{number}")
        self.assertEqual(self.run_line("approve /app/shop", "dev", 1).stderr.count(LAST), 1)
        self.assertEqual(self.run_line("set /app/shop pool=2 --rollout --no-wait", "ci").stderr.count(LAST), 1)
        self.assertEqual(self.run_line("approve /app/shop --yes", "dev").stderr.count(f"{LAST}web1"), 1)
        self.await_record(ROLLOUT, state="running", last_instances=["/srv/shop/web1"])

    def entries(self) -> list[dict]:
        return self.node.get("/status?path=/app/shop")["entries"]

    def hold_back(self) -> str:
        """Stores a version whose canaries have left, and returns it."""
        self.run_line(BUDGET)
        version = self.ask("ci", 200, "PUT", "/app/shop/config", NEW).json()["updated_at"]
        for number in range(1, 5):
            self.register(self.node, f"/srv/shop/web{number}", self.base, nesoi_late={"/app/shop": "held-back"},
                          nesoi_turn={"/app/shop": {"version": version, "state": "held"}})
        eventually("the status shows the hold", lambda: "held back from 4 of 4" in str(self.entries()))
        return version

    def test_an_emergency_stores_a_version_again_that_is_held_back(self):
        for line in f"rollout /app/shop {self.write_file()}", "undo /app/shop '{}'":
            self.run_line(line.format(self.hold_back()) + " --emergency --reason outage")
            eventually("the hold has ended", lambda: [entry["type"] for entry in self.entries()] == ["emergency-write"])

    def test_a_hold_outlasts_its_canaries_and_the_advice_works(self):
        self.hold_back()
        undo = f"undo /app/shop {short_name(self.base)}"
        self.assertIn(undo, self.entries()[0]["next_step"])
        self.run_line(f"rollout /app/shop {self.write_file()} --retry --no-wait")
        self.await_record(ROLLOUT, state="running", restart_budgets={"/srv/shop": "25%"})
        self.run_line(undo)
        eventually("the hold has ended", lambda: not self.entries())

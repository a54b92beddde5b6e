# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi policy, approve and reject, --emergency and --metric. The tests write the hosts themselves."""

import contextlib
import json
import shlex
import signal
import sqlite3
import subprocess
import urllib.request
from pathlib import Path

from support.client.changes import CONFIG, SHOP
from support.client.nodes import Proxy, naming
from support.client.policies import EMERGENCY, PROMOTED, PROPOSAL, PolicyTest
from support.client.rollouts import DIFFERENCE, NEVER, NEW, OLD, ROLLOUT, RolloutTest
from support.client.screen import Screen
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Client, free_port

WAITING = f"Waiting for 1 approval: nesoi approve {SHOP}"


class Policies(PolicyTest):
    def policy(self, name: str = "prod") -> dict:
        policy = json.loads(self.run_as("admin", 0, "policy", "show", name).stdout)
        del policy["updated_at"]
        return policy

    def test_set_keeps_the_rules_that_it_does_not_name(self):
        self.protect("--approvals", 2, "--min-bake", "1m", "--max-first-step", "10%", "--max-unavailable", 2,
                     "--max-tolerate", 0, "--metric", "up", "--metric-limit", 0.01, "--metric-name", "error ratio",
                     "--approver", "alice", "--approver", "sso/bob", "--emergency-by", "bob")
        expected = {"name": "prod", "covers": "/app/sh*", "approvals": 2, "min_bake": 60, "max_first_step": "10%",
                    "max_unavailable": "2", "max_tolerate": "0", "approvers": ["alice", "sso/bob"],
                    "emergency": ["bob"], "metric": {"name": "error ratio", "query": "up", "limit": 0.01}}
        self.assertEqual(self.policy(SHOP), expected)
        self.assertEqual(self.run_as("admin", 0, "policy", "set", "prod", "--metric-limit", 0.5).stdout,
                         "metric.limit: 0.01 → 0.5\nreplaced /policies/prod\n")
        self.assertRegex(self.run_as("admin", 0, "policy", "list").stdout,
                         r"\nprod +/app/sh\* +2 +60s +error ratio, limit 0.5\n")
        self.protect("--metric", "", "--approver", "", "--min-bake", "")
        self.assertEqual(self.policy().keys(), expected.keys() - {"metric", "approvers", "min_bake"})

    def test_a_policy_has_a_history_like_any_resource(self):
        self.protect("--approvals", 1)
        self.protect("--approvals", 2, "--reason", "audit")
        self.assertRegex(self.run_as("admin", 0, "history", "/policies/prod").stdout, "admin +approvals +audit\n")
        self.run_as("admin", 0, "undo", "/policies/prod")
        self.assertEqual(self.run_as("admin", 0, "policy", "delete", "prod").stdout, "deleted /policies/prod\n")
        self.run_as("admin", 1, "policy", "show", SHOP)
        self.run_as("admin", 0, "undo", "/policies/prod")
        self.assertEqual(self.policy()["approvals"], 1)

    def test_wrong_arguments_are_refused(self):
        new = ["policy", "set", "prod", "--covers", SHOP]
        for arguments in (new[:3], [*new, "--metric", "up"], [*new, "--approvals", "one"], ["policy", "show", "a/b"],
                          ["reject", SHOP], ["approve", "/srv/shop"], ["delete", SHOP, "--emergency"],
                          ["rollout", SHOP, *EMERGENCY], ["rollout", SHOP, self.file, "--bake", 1, *EMERGENCY],
                          ["set", SHOP, "a=1", "--rollout", *EMERGENCY], ["rollout", SHOP, self.file, "--metric", "up"],
                          ["rollout", SHOP, self.file, "--metric-limit", 1]):
            self.run_as("admin", 2, *arguments)
        self.assertIn("approvals", self.run_as("admin", 1, *new, "--approvals", 11).stderr)
        self.run_as("ci", 1, *new)
        self.assertEqual(self.node.get("/policies"), {})


@needs("long")
class Approvals(PolicyTest):
    def setUp(self):
        super().setUp()
        self.protect("--approvals", 1)
        self.report("web1")

    def test_a_rollout_waits_for_its_approvals(self):
        self.protect("--approvals", 2)
        client = self.propose("--reason", "larger pool")
        self.assertIn("another person", self.run_as("ci", 1, "approve", SHOP, "--yes").stderr)
        self.assertRegex(self.run_as("alice", 0, "approve", SHOP, "--yes").stdout,
                         f"^Proposed at .* UTC by ci: larger pool\nOptions: --bake 0 --timeout {NEVER}\n{DIFFERENCE}\n"
                         f"Approved by alice.\nWaiting for 1 more approval: nesoi approve {SHOP}\n$")
        client.await_output("Approved by alice.")
        self.assertEqual(json.loads(self.run_as("bob", 0, "approve", SHOP, "--yes", "--json").stdout)["state"],
                         "started")
        self.pass_step()
        self.assert_ends(client, 0, DIFFERENCE, f"Waiting for 2 approvals: nesoi approve {SHOP}", "Approved by alice.",
                         "Approved by bob.", *PROMOTED)
        self.assertRegex(self.run_as("ci", 0, "history", SHOP).stdout,
                         r"ci +pool.max \(approved by (alice, bob|bob, alice)\) +larger pool")

    def test_approve_asks_and_approves_only_what_it_has_shown(self):
        self.assertIn("has been proposed", self.run_as("alice", 1, "approve", SHOP, "--yes").stderr)
        self.run_as("ci", 0, "rollout", SHOP, "-", "--no-wait", text="password: hunter2")
        unasked = self.run_as("alice", 1, "approve", SHOP, text="y\n")
        self.assertIn("--yes", unasked.stderr)
        self.assertNotIn("hunter2", unasked.stdout)

        def ask() -> Screen:
            screen = Screen(self, self.nesoi, "approve", SHOP, *naming(self.node), *self.token("alice"))
            screen.await_text("[y/N]")
            return screen
        for key, code in (("\n", 1), ("\x03", -signal.SIGINT)):
            screen = ask()
            screen.type(key)
            self.assertEqual(screen.exit_code(), code)
        screen = ask()
        self.run_as("ci", 0, "rollout", SHOP, self.file, "--no-wait")
        screen.type("y\n")
        self.assertEqual(screen.exit_code(), 1)
        self.assertEqual(self.proposal()["approved_by"], [])
        screen = ask()
        screen.type("y\n")
        self.assertEqual(screen.exit_code(), 0)
        self.assertIn("The rollout has started.", screen.text())
        self.assertIn("--abort", self.run_as("bob", 1, "reject", SHOP, "--reason", "late").stderr)

    def test_each_end_of_a_proposal_is_explained(self):
        client = self.propose()
        for _ in range(2):
            self.assertEqual(self.run_as("bob", 0, "reject", SHOP, "--reason", "No.").stdout, "Rejected by bob: No.\n")
        self.assert_ends(client, 1, DIFFERENCE, WAITING, "Rejected by bob: No.")
        self.assertEqual(json.loads(self.run_as("ci", 1, "rollout", SHOP, "--json").stdout)["state"], "rejected")
        self.assertIn("Rejected by bob", self.run_as("alice", 1, "approve", SHOP, "--yes").stderr)

        client = self.propose()
        self.run_as("ci", 0, "rollout", SHOP, "-", "--no-wait", text="other: 1")
        self.assert_ends(client, 1, DIFFERENCE, WAITING)
        self.assertIn("A later proposal has replaced this one", client.output())

        client = self.propose()
        self.node.request("DELETE", "/srv/shop/web1")
        self.run_as("alice", 1, "approve", SHOP, "--yes")
        self.assertEqual(client.exit_code(), 1)
        self.assertRegex(client.output(), "The rollout cannot start: .*no instance")

        self.report("web1")
        client = self.propose()
        self.run_as("admin", 0, "set", SHOP, "other=1", *EMERGENCY)
        self.assert_ends(client, 1, DIFFERENCE, WAITING, "Superseded by another change of the application.")

    def test_a_proposal_outlives_its_command_until_it_is_withdrawn(self):
        client = self.propose()
        self.assertEqual(client.stop(), 128 + signal.SIGTERM)
        self.assertIn("To withdraw it, add --abort.", client.output())
        self.assertIn(f"{DIFFERENCE}\n{WAITING}\n", self.run_as("bob", 0, "rollout", SHOP, "--no-wait").stdout)
        follower = self.start_client(self.node, "rollout", SHOP, *self.token("bob"))
        follower.await_output(WAITING)
        self.run_as("ci", 0, "rollout", SHOP, "--abort")
        self.assertEqual((follower.exit_code(), self.proposal()["state"]), (1, "rejected"))

    def test_a_repeated_job_and_a_lost_response_keep_the_proposal(self):
        start = ["rollout", SHOP, self.file, "--no-wait", "--json"]
        lossy = self.start_proxy(Proxy, loses_responses=True)
        first = json.loads(self.run_as("ci", 0, *start, "--node", lossy).stdout)
        for name in ("ci", "bob"):
            self.assertEqual(json.loads(self.run_as(name, 0, *start).stdout), first)
        self.assertIn("--no-wait", self.run_as("bob", 1, "rollout", SHOP, "-", text="other: 1").stderr)
        self.run_as("alice", 0, "approve", SHOP, "--yes", "--node", lossy, *naming(self.node))
        self.assertEqual(json.loads(self.run_as("ci", 0, *start).stdout)["proposal"], first["id"])

    def test_the_rollout_is_found_if_it_arrives_after_the_proposal_has_ended(self):
        hidden = []

        class Lagging(Proxy):
            def do_GET(self):
                if self.path == ROLLOUT and len(hidden) < 3:  # One request precedes the proposal.
                    hidden.append(self.path)
                    self.path = "/app/other/rollout"
                super().do_GET()

        client = self.propose("--node", self.start_proxy(Lagging))
        self.run_as("alice", 0, "approve", SHOP, "--yes")
        self.pass_step()
        self.assert_ends(client, 0, DIFFERENCE, WAITING, "Approved by alice.", *PROMOTED)
        self.assertEqual(len(hidden), 3)

    def test_the_command_survives_its_node_which_is_the_leader(self):
        first, others = self.node, [self.start_peer(), self.start_peer()]
        self.await_levels(first, *others)
        client = self.propose(*naming(first, *others))
        eventually("all nodes have the proposal",
                   lambda: all(node.request("GET", PROPOSAL)[0] == 200 for node in others), LIMIT)
        first.kill()
        self.node = others[0]
        self.run_as("alice", 0, "approve", SHOP, "--yes")
        self.pass_step()
        self.assert_ends(client, 0, DIFFERENCE, WAITING, "Approved by alice.", *PROMOTED)

    def test_an_untested_change_needs_the_same_approvals(self):
        self.node.request("DELETE", "/srv/shop/web1")
        self.assertIn("--allow-untested", self.run_as("ci", 1, "rollout", SHOP, self.file).stderr)
        client = self.propose("--allow-untested")
        self.assertEqual(self.stored(), OLD)
        self.assertIn(" --allow-untested\n", self.run_as("alice", 0, "approve", SHOP, "--yes").stdout)
        self.assert_ends(client, 0, DIFFERENCE, WAITING, "Approved by alice.", "The change is stored untested.")
        self.assertEqual(self.stored(), NEW)

    def test_a_change_may_stay_untested_if_the_instances_fail_while_it_waits(self):
        client = self.propose("--allow-untested")
        self.node.request("DELETE", "/srv/shop/web1")
        self.run_as("alice", 0, "approve", SHOP, "--yes")
        self.assert_ends(client, 0, DIFFERENCE, WAITING, "Approved by alice.", "The change is stored untested.")

    def test_an_approval_can_be_tied_to_the_proposal_that_was_reviewed(self):
        self.run_as("ci", 0, "rollout", SHOP, self.file, "--no-wait")
        reviewed = self.run_as("alice", 1, "approve", SHOP).stderr.split()[-1]
        self.assertEqual(reviewed, self.proposal()["id"])
        self.run_as("ci", 0, "rollout", SHOP, self.file, "--no-wait", "--bake", 1)
        self.assertIn("another one", self.run_as("alice", 1, "approve", SHOP, "--yes", "--proposal", reviewed).stderr)
        self.run_as("alice", 0, "approve", SHOP, "--yes", "--proposal", self.proposal()["id"])


@needs("long")
class ProtectedWrites(PolicyTest):
    def setUp(self):
        super().setUp()
        self.run_as("admin", 0, "put", CONFIG, self.file)
        self.backup = self.folder / "backup.db"
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as source, \
                contextlib.closing(sqlite3.connect(self.backup)) as copy:
            source.backup(copy)
        self.export = self.folder / "export.json"
        self.export.write_text(self.run_as("admin", 0, "export", SHOP).stdout)
        self.prepare(self.node)
        self.protect("--emergency-by", "alice")
        self.files = self.folder / "files"
        self.files.mkdir()
        (self.files / "shop.yml").write_bytes(NEW)
        self.editing = self.editor(f"cp {self.file} $0")

    def changes(self) -> list[list[object]]:
        """Returns commands that each replace the file OLD with NEW. The first five have --rollout."""
        return [["set", SHOP, "pool.max=2000"], ["undo", SHOP], ["edit", SHOP], ["apply", self.files],
                ["restore", self.backup, SHOP], ["put", CONFIG, self.file], ["import", self.export]]

    def assert_emergencies_write(self, *commands: list[object]) -> None:
        for command in commands:
            self.run_as("admin", 0, *command, *EMERGENCY, environment=self.editing)
            self.assertIn(b"2000", self.stored(), command)
            self.assertTrue(self.node.get(SHOP + "/history")[0].get("emergency"), command)
            self.run_as("admin", 0, "put", CONFIG, *EMERGENCY, text=OLD.decode())

    def test_a_refusal_names_the_way_that_works(self):
        self.report("web1")
        for command in self.changes()[:5]:
            self.assertIn("--rollout", self.run_as("admin", 1, *command, environment=self.editing).stderr)
            client = self.start_client(self.node, *command, "--rollout", "--timeout", NEVER, *self.token("admin"),
                                       environment=self.editing)
            self.await_state("running")
            client.kill()
            self.run_as("admin", 0, "rollout", SHOP, "--abort", "--now", "--no-wait")
        self.assertIn(f"nesoi rollout {SHOP} FILE", self.run_as("ci", 1, "put", CONFIG, self.file).stderr)
        for command in (["import", self.export], ["delete", SHOP]):
            self.assertIn("--emergency", self.run_as("admin", 1, *command).stderr)
        self.assertEqual(self.stored(), OLD)

    def test_a_refused_edit_continues_as_a_rollout(self):
        self.report("web1")
        command = self.run_as("ci", 1, "edit", SHOP, environment=self.editing).stderr.split("To continue: nesoi ")[1]
        client = self.start_client(self.node, *shlex.split(command), "--bake", 0, *self.token("ci"),
                                   environment=self.editor("true"))
        self.pass_step()
        self.assert_ends(client, 0, DIFFERENCE, *PROMOTED)

    def test_apply_refuses_before_it_writes_anything(self):
        (self.files / "mail.yml").write_text("a: 1")
        self.assertIn("Nothing was written.", self.run_as("ci", 1, "apply", self.files).stderr)
        (self.files / "shop.yml").unlink()
        self.assertIn(f"nesoi delete {SHOP} --emergency",
                      self.run_as("ci", 1, "apply", self.files, "--prune", "/app/", "--rollout").stderr)
        self.assertEqual(list(self.node.get("/app")), ["shop"])

    def test_an_emergency_is_marked_and_only_for_those_that_the_policy_names(self):
        self.assertIn("administrator", self.run_as("ci", 1, "rollout", SHOP, self.file, *EMERGENCY).stderr)
        self.assertEqual(self.run_as("alice", 0, "rollout", SHOP, self.file, *EMERGENCY).stdout,
                         f"{DIFFERENCE}\nreplaced {SHOP}\n")
        self.assertRegex(self.run_as("ci", 0, "history", SHOP).stdout, r"alice +pool.max \(emergency\) +outage")
        self.run_as("alice", 0, "delete", SHOP, *EMERGENCY)

    def test_only_an_emergency_skips_the_steps(self):
        self.report("web1")
        self.assertIn("no running rollout", self.run_as("alice", 1, "rollout", SHOP, "--promote", *EMERGENCY).stderr)
        client, _ = self.start(*self.token("ci"), bake=NEVER)
        self.assertNotIn("promote", self.run_as("ci", 1, "rollout", SHOP, "-", text="other: 1").stderr)
        self.assertIn("--promote --emergency", self.run_as("alice", 1, "rollout", SHOP, "--promote").stderr)
        self.run_as("alice", 0, "rollout", SHOP, "--promote", *EMERGENCY)
        self.assertEqual((client.exit_code(), self.stored()), (0, NEW))

    def test_each_command_writes_in_an_emergency_on_a_stale_node_without_a_majority(self):
        leader, lone, third = self.node, self.start_peer(), self.start_peer()
        self.await_levels(leader, lone, third)
        lone.limit_files(0)
        leader.put("/app/missed", {"config": 1})
        eventually("the node is stale", lambda: lone.get("/cluster")["stale"], LIMIT)
        leader.kill()
        third.kill()
        lone.limit_files()
        self.node = lone
        eventually("the node is cut off, and its disk works",
                   lambda: lone.get("/cluster")["cut_off"] and b"starting" in lone.request("GET", "/readyz")[1], LIMIT)
        self.assertTrue(lone.get("/cluster")["stale"])
        self.assert_emergencies_write(["rollout", SHOP, self.file], *self.changes())


@needs("prometheus")
class Metrics(RolloutTest):
    """Has a real Prometheus without targets. The queries calculate their results."""

    def setUp(self):
        super().setUp()
        url = self.start_prometheus(self.folder)
        self.node.kill()
        self.prepare(self.start_node("--prometheus-url", url))

    def start_prometheus(self, folder: Path) -> str:
        address = f"127.0.0.1:{free_port()}"
        (folder / "prometheus.yml").touch()
        process = subprocess.Popen(["prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data",
                                    f"--web.listen-address={address}"], cwd=folder, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

        def is_ready() -> bool:
            with contextlib.suppress(OSError), opener.open(f"http://{address}/-/ready"):
                return True
            return False
        eventually("Prometheus is ready", is_ready, LIMIT)
        return f"http://{address}"

    def measure(self, query: str, *options: object) -> tuple[Client, str]:
        return self.start("--metric", query, "--metric-limit", 0.01, "--metric-name", "error ratio", *options)

    def test_bad_readings_roll_the_change_back(self):
        self.report(*(f"web{number}" for number in range(1, 13)))
        client, version = self.measure("vector(\n\t0.49)")
        self.report("web1", version=version)
        self.await_state("taken-back")
        self.report("web1")
        self.assert_ends(client, 1, DIFFERENCE, "Step 1 of 3: web1 … error ratio 0.49, limit 0.01.",
                         "Rolled back. 11 of 12 instances never got the change.")

    def test_a_step_shows_the_reading_with_which_it_has_passed(self):
        self.report("web1")
        client, version = self.measure("vector(1 / 300)")
        self.report("web1", version=version)
        self.assert_ends(client, 0, DIFFERENCE,
                         "Step 1 of 1: web1 … done. Last reading: error ratio 0.003333, limit 0.01.",
                         "Promoted. The change is stored.")

    def test_a_step_says_why_it_is_held(self):
        self.report("web1", "web2")
        labelled = 'label_replace(vector(0), "range", "{}", "", "")'
        only_before_start = labelled.format("{{elapsed}}") + " and " + labelled.format("60000ms")
        client, version = self.measure(only_before_start, "--steps", "100%", "--timeout", 5)
        self.report("web1", "web2", version=version)
        client.await_output("Step 1 cannot pass while error ratio has no value. The result is empty.")
        self.await_state("taken-back")
        self.assertIn("web1, web2 … There is no reading of error ratio. The result is empty.\nRolled back.",
                      self.expect(1, "rollout", SHOP, "--no-wait").stdout)

    def test_an_invalid_query_starts_no_rollout(self):
        self.report("web1")
        result = self.expect(1, "rollout", SHOP, self.file, "--metric", "rate(", "--metric-limit", 1)
        self.assertIn("The rollout cannot start: ", result.stdout)
        self.assertEqual(self.node.request("GET", ROLLOUT)[0], 404)

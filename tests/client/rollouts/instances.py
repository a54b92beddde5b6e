# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi instances, and what other commands say about instances. The tests write the hosts and their reports."""

import json

from support.client.changes import SCHEMA, SHOP, application
from support.client.nodes import WithoutInstances, naming
from support.client.policies import EMERGENCY, PolicyTest
from support.client.rollouts import NEVER, OLD, RolloutTest
from support.client.screen import Screen
from support.client.secret_commands import SecretTest
from support.needs import needs
from support.processes import free_port
from support.versions import short_name

UNKNOWN = "2020-01-01 00:00:00.000000"
CRASH = "The program exited with exit code 7."
START = "--rollout", "--no-wait", "--bake", 0, "--timeout", NEVER


class Instances(RolloutTest):
    def report_state(self, host: str, state: str, reason: str, **attributes) -> None:
        report = {"nesoi_state": state, "reason": reason} | attributes
        status, body = self.node.request("PUT", f"/srv/shop/{host}/health", report)
        self.assertLess(status, 300, body)

    def terminal(self, *arguments: object) -> str:
        screen = Screen(self, self.nesoi, *arguments, *naming(self.node))
        self.assertEqual(screen.exit_code(), 0)
        return screen.text()

    def test_states_and_reasons_are_the_same_in_a_pipe(self):
        new = self.node.put(SHOP, {"config": 1})["updated_at"]
        self.report("web1", version=new, nesoi_conditions={"file-edited": "It was\u202e edited."})
        self.node.put("/srv/shop/web2", {"endpoints": {}, "using": {SHOP: self.base},
                                         "refused": {SHOP: {"version": new, "cause": "verify", "detail": "No\x1b."}}})
        self.report_state("web3", "crashed", CRASH, using={SHOP: new})
        self.report_state("web4", "waiting", "It waits.", nesoi_waiting={"/app/mail": "missing"})
        output = self.expect(0, "instances").stdout
        for line in (rf"web1 +serving +20\S+ \S+ +{SHOP} {short_name(new)} \(current\)",
                     r"web1: It was.* \(file-edited\)",
                     rf"web2 .*{short_name(self.base)} \(has refused the stored version\)",
                     f"web2: It has refused {SHOP} {short_name(new)}: No",
                     f"web3 +crashed .*{CRASH}", "web4: It waits for /app/mail, which does not exist", "2 serving"):
            self.assertRegex(output, line)
        self.assertNotRegex(output, "[\x1b\u202e]")
        self.assertEqual(self.terminal("instances"), output)
        self.assertNotIn("web4", self.expect(0, "instances", SHOP).stdout)
        self.assertNotIn("web1", self.expect(1, "instances", "/srv/shop/web3").stdout)

    def test_an_outage_fails_but_a_stop_does_not(self):
        self.report_state("web1", "crashed", CRASH, using={SHOP: self.base})
        for path in "/", SHOP, "/srv/shop/":
            self.assertIn("No instance is serving", self.expect(1, "instances", path).stderr)
        self.assertEqual(json.loads(self.expect(1, "instances", "--json").stdout)["down"], ["/srv/shop"])
        self.report_state("web1", "stopped", "It was told to stop.")
        self.expect(0, "instances", "/srv/shop")

    def test_each_result_about_instances_says_that_they_need_srv(self):
        for words in ["instances"], ["instances", SHOP, "--json"], ["status", SHOP], ["delete", SHOP]:
            result = self.expect(0, *words)
            self.assertEqual((result.stdout + result.stderr).count("--srv"), 1, words)
        self.node.put(SHOP, {"config": {}})
        self.report("web1")
        for words in ["set", SHOP, "a=1", "--dry-run"], ["set", SHOP, "a=1"], ["delete", SHOP]:
            note = r"nesoi: Nothing was written, because this is a dry run\.\n" if "--dry-run" in words else ""
            self.assertRegex(self.expect(0, *words).stderr, rf"\A.* 1 live instance.* --srv\..*\n{note}\Z")
        for command in "instances", "status", "apply", "diff", "rollout", "secret list", "secret destroy":
            self.assertIn("--srv", self.call(None, "help", *command.split()).stdout, command)

    def test_a_typing_error_is_no_good_news(self):
        self.assertEqual(self.expect(0, "instances", SHOP).stdout, "No instance is known.\n")
        self.report("web1")
        for path in "/app/shpo", "/srv/shpo", "/srv/shop/web", "/tokens":
            self.expect(1, "instances", path)
            json.loads(self.expect(1, "instances", path, "--json").stdout)
        self.expect(2, "instances", "--diff", "--json")

    def test_a_node_that_cannot_know_is_no_good_news(self):
        keyed = self.start_keyed_node()
        self.node = self.new_node("--cluster-key-file", self.folder / "key", "--seed", f"127.0.0.1:{free_port()}")
        self.node.start("/livez")
        self.assertIn("The list is incomplete",
                      self.expect(1, "instances", environment={"NESOI_TOKEN": keyed.token}).stderr)

    def test_an_older_node_is_named(self):
        self.report("web1")
        old = "--node", self.start_proxy(WithoutInstances)
        self.assertIn("too old", self.expect(1, "instances", *old).stderr)
        self.assertIn("labels of web1 cannot be read", self.expect(0, "get", SHOP, "--host", "web1", *old).stderr)
        self.assertEqual(self.expect(0, "get", "/srv/shop", *old).stderr, "")

    def test_get_points_to_the_diagnosis(self):
        self.report("web1")
        healthy = self.expect(0, "get", "/srv/shop")
        self.report_state("web2", "crashed", CRASH)
        result = self.expect(0, "get", "/srv/shop")
        self.assertEqual((result.stdout, healthy.stderr), (healthy.stdout, ""))
        self.assertIn("nesoi instances /srv/shop", result.stderr)
        self.assertRegex(self.terminal("get", "/srv/shop"), f"web2 +crashed +{CRASH}")

    def test_get_tells_an_ordinary_start_or_change_from_a_problem(self):
        def note() -> str:
            return self.expect(0, "get", "/srv/shop").stderr
        self.report("web1")
        self.report_state("web2", "waiting", "It verifies.", nesoi_waiting={SHOP: "pending"})
        for state in "starting", "restarting", "stopped":
            self.report_state(state, state, "As planned.", using={SHOP: UNKNOWN})
        self.assertEqual(note(), "")
        self.node.put(SHOP, {"config": 1})
        self.assertIn("do not run the stored version", note())
        for cause in "missing", "forbidden", "secret", "refused":
            self.report_state("web2", "waiting", "It waits.", nesoi_waiting={SHOP: cause})
            self.assertIn("need attention", note())
        self.node.request("PUT", "/srv/shop/web2/health", {"detail": "HTTP 500"})
        self.assertRegex(self.expect(0, "instances").stdout, "web2 +unhealthy")
        self.node.request("PUT", "/srv/shop/web2/health", {"detail": "HTTP 500", "duration_ms": 30_000})
        self.assertIn("need attention", note())

    def test_get_points_out_a_start_that_does_not_end(self):
        self.report("web1")
        for state, ordinary_ms in ("waiting", 1), ("restarting", 60_000):
            attributes = {"nesoi_waiting": {SHOP: "pending"}} if state == "waiting" else {}
            for duration in ordinary_ms, 360_000:
                self.report_state("web2", state, "As planned.", duration_ms=duration, **attributes)
                self.assertEqual("need attention" in self.expect(0, "get", "/srv/shop").stderr, duration != ordinary_ms)

    def test_differences_have_the_patches_of_each_host_and_are_masked(self):
        self.node.request("PUT", SCHEMA, {"properties": {"hidden": {"writeOnly": True}}})
        old, new = (self.node.put(SHOP, application("yaml", f"a: {n}\nhidden: hunter{n}\n",
                                                    eu={"a": n * 10, "password": f"sesame{n}"}))["updated_at"]
                    for n in (1, 2))
        self.report("web1", "web2", version=old)
        self.report("eu1", version=old, labels=["eu"])
        self.report("web3", version=new, nesoi_unconfirmed={SHOP: old})
        self.report("web4", version=UNKNOWN)
        output = self.expect(0, "instances", SHOP, "--diff").stdout
        for lines in (f"{short_name(old)} on /srv/shop/web1.*web2 → .*\n  a: 1 → 2\n",
                      "on /srv/shop/eu1 → .*\n  a: 10 → 20\n",
                      "perhaps on /srv/shop/web3 → .*\n  a: 1 → 2\n", "web4 → .*\n.*history does not have"):
            self.assertRegex(output, lines)
        self.assertNotRegex(output, "hunter|sesame")
        self.assertIn("sesame1", self.expect(0, "instances", "--diff", "--show-secrets").stdout)

    def test_differences_of_a_candidate_outlast_its_rollout(self):
        self.report("web1", "web2")
        self.expect(0, "set", SHOP, "pool.max=30", *START)
        self.report("web1", version=self.await_state("running"))
        self.assertIn("pool.max: 30 → 20", self.expect(0, "instances", "--diff").stdout)
        self.expect(0, "set", SHOP, "pool.max=40")
        self.assertIn("pool.max: 30 → 40", self.expect(0, "instances", "--diff").stdout)

    def test_a_host_gets_its_registered_labels(self):
        self.node.put(SHOP, application("yaml", "a: 1", eu={"a": 2}, us={"a": 3}))
        self.report("web1", labels=["us", "eu"])

        def check(command: tuple, value: int, warning: str, *options: str) -> None:
            result = self.expect(0, *command, "--host", *options, text="a: {{app/shop/a}}")
            self.assertEqual(result.stdout, f"a: {value}")
            self.assertRegex(result.stderr, warning)
        get, render = ("get", SHOP), ("render", "-")
        for command in get, render:
            check(command, 2, "^$", "web1")
            check(command, 3, "^$", "web1", "--label", "us")
            check(command, 1, "no service has a host web9", "web9")
        self.node.put("/srv/mail/web1", {"endpoints": {}})
        check(get, 2, "^$", "web1")
        check(render, 1, "different labels", "web1")


class UndoByTimestamp(PolicyTest):
    def test_only_the_exact_time_names_a_version(self):
        times = [self.node.put(SHOP, {"config": number})["updated_at"] for number in range(5)]
        self.assertEqual(self.run_as("ci", 0, "undo", SHOP, times[-1]).stdout, "Nothing differs.\n")
        self.assertIn("has no version", self.run_as("ci", 1, "undo", SHOP, "2099" + UNKNOWN[4:]).stderr)
        self.run_as("ci", 2, "undo", SHOP, self.base[:19])
        self.run_as("ci", 0, "delete", SHOP)
        for number, time in enumerate(times):
            self.run_as("ci", 0, "undo", SHOP, time)
            self.assertEqual(self.config(), number)

    def test_it_works_under_a_policy(self):
        self.protect()
        for options in EMERGENCY, START, (*START, "--urgent", "--reason", "outage"):
            for maximum in 30, 40:
                self.run_as("admin", 0, "set", SHOP, f"pool.max={maximum}", *EMERGENCY)
            self.report("web1", version=self.node.get(SHOP)["updated_at"])
            self.run_as("admin", 0, "undo", SHOP, self.base, *options)
            if options != EMERGENCY:
                self.pass_step()
                self.await_state("promoted")
            self.assertEqual(self.stored(), OLD)


class CombinedPatches(PolicyTest):
    def prepare_patches(self, **patches: dict) -> None:
        self.base = self.node.put(SHOP, application("yaml", "db: 1\n", eu={"db": 2}, **patches))["updated_at"]
        self.report("web1", labels=["eu", "other"], nesoi_sites=1)

    def test_author_and_approver_see_what_a_host_with_a_label_gets(self):
        self.prepare_patches()
        self.protect("--approvals", 1)
        folder = self.folder / "git"
        folder.mkdir()
        for name in "shop.yaml", "shop@web1.yaml":
            (folder / name).write_text("db: 1\n")
        for result in (self.run_as("ci", 1, "diff", folder),
                       self.run_as("ci", 0, "set", SHOP, "--for", "web1", "db=1", *START),
                       self.run_as("bob", 1, "approve", SHOP)):
            self.assertIn("for eu + web1: db: 2 → 1\n", result.stdout)
            self.assertNotRegex(result.stdout, "stays|Warning")
        self.node.put("/tokens/bob", {"allow": {"/app": "write"}})
        output = self.run_as("bob", 1, "approve", SHOP).stdout
        self.assertIn("not all hosts can be read", output)
        self.assertNotIn("stays", output)

    def test_a_hidden_change_and_a_removal(self):
        self.prepare_patches(web1={"db": 1})
        self.assertIn("for eu: db: 2 → 3\nfor eu + web1: db stays as it is\n",
                      self.run_as("ci", 0, "set", SHOP, "--for", "eu", "db=3").stdout)
        output = self.run_as("ci", 0, "set", SHOP, "--for", "web1", "--reset").stdout
        self.assertIn("for eu + web1: db: 1 → 3\n", output)
        self.assertNotIn("stays", output + self.run_as("ci", 0, "history", SHOP, "--diff").stdout)


@needs("long")
class OldPasswords(SecretTest):
    def setUp(self):
        super().setUp()
        self.old = self.store()
        self.use(SHOP)
        self.add_instance()

    def rotate(self, **attributes) -> str:
        client = self.start_as_ci("secret", "rotate", "db", "--to", self.store())
        self.report("web1", version=self.await_state("running"), **attributes)
        self.assertEqual(client.exit_code(), 0, client.output())
        self.assertNotIn("secret destroy", client.output())
        self.report("web1", version=self.node.get(SHOP)["updated_at"], **attributes)
        return client.output()

    def assert_lists_warn(self, warning: str) -> None:
        for name in [], ["db"], [SHOP]:
            self.assertRegex(self.run_as("ci", 0, "secret", "list", *name).stderr, warning)

    def test_a_skipped_instance_still_has_the_old_value(self):
        self.report("web2", nesoi_rollout=0)
        self.assertRegex(self.rotate(), "done, but the old value is still in use\n.*runs on /srv/shop/web2. Restart")
        self.assert_lists_warn("is still in use.* on /srv/shop/web2")
        self.assertIn(f"secret db: {self.old} → {self.pin()}", self.admin(0, "instances", "--diff").stdout)
        self.node.put("/tokens/bob", {"allow": {"/app": "write", "/secrets": "store"}})
        result = self.run_as("bob", 0, "secret", "rotate", "db", "--to", "latest", "--json")
        self.assertEqual(json.loads(result.stdout)["applications"],
                         {SHOP: {"state": "done", "version": self.pin(), "old_value": "in-use"}})
        self.report("web2", version=self.node.get(SHOP)["updated_at"])
        self.admin(0, "set", SHOP, "pool=6")  # An earlier version with the same pin does not matter.
        self.assert_lists_warn(r"\A(.* no user was found.*\n)?\Z")

    def test_an_unconfirmed_instance_may_have_it(self):
        self.assertRegex(self.rotate(nesoi_unconfirmed={SHOP: self.base}),
                         "done, but the old value may still be in use\n.* on /srv/shop/web1.*--on-change")
        self.assert_lists_warn("may still be in use.* on /srv/shop/web1")
        self.assertRegex(self.admin(0, "secret", "list", "db").stdout, rf"{self.old} .*{SHOP} \(unconfirmed\)")

    def test_an_unknown_version_may_have_it(self):
        self.report("web2", version=UNKNOWN, nesoi_rollout=0)
        self.assertRegex(self.rotate(), "may still be in use.* on /srv/shop/web2")

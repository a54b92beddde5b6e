# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the status and GET /instances say about Nesoi's own restarts, waits and holds."""

from support.clocks import JumpingClock
from support.needs import needs
from support.versions import short_name

from .statussetup import InstanceTest

MAIL = "/app/mail"


def turn(used, version, state):
    """Returns the attributes of an instance that takes turns."""
    late = {"waiting": "waiting", "held": "held-back", "trying": "trying"}[state]
    return {"using": {MAIL: used}, "nesoi_late": {MAIL: late},
            "nesoi_turn": {MAIL: {"version": version, "state": state}}}


class Actions(InstanceTest):
    def fail_check(self, host, **more):
        self.node.put(f"/srv/mail/{host}/health", {"detail": "Timeout"} | more)

    def reason(self, host, client="admin"):
        return self.instances(f"/srv/mail/{host}", client)["instances"][0]["reason"]

    def test_a_wait_is_explained_in_each_state_but_stopped(self):
        waiting = turn(self.change(1), self.change(2), "waiting")
        sentence = "A change of /app/mail waits for its turn."
        self.serve("mail/serving", **waiting)
        self.assertEqual(self.reason("serving"), sentence)
        self.fail_check("unhealthy", **waiting)
        self.assertEqual(self.reason("unhealthy"), f"Timeout. {sentence}")
        for state in "starting", "crashed", "stopped":
            self.report(f"mail/{state}", state, **waiting)
            self.assertEqual(self.reason(state), "So it is." + ("" if state == "stopped" else f" {sentence}"))
        self.serve("mail/template", nesoi_hosts_turn="2026-01-01 12:00:00.000000")
        self.assertEqual(self.reason("template"), "A restart for new hosts in a template waits for its turn.")

    def test_a_fallback_from_two_applications_names_both(self):
        using = {MAIL: self.change(1), "/app/flags": self.node.put("/app/flags", {"config": 1})["updated_at"]}
        action = {"application": MAIL, "cause": "fallback", "restart": True}
        self.change(2)
        self.fail_check("m1", using=using, nesoi_action=action, nesoi_doubt="comparing")
        reason = "Timeout. Nesoi has restarted it to fall back from a change of /app/mail."
        self.assertEqual(self.reason("m1"), reason)
        self.node.put("/app/flags", {"config": 2})
        self.assertEqual(self.reason("m1"), f"{reason} A change of /app/flags waits for the result of this fallback.")

    def test_a_wait_names_an_instance_that_does_not_serve(self):
        def reason(client="admin"):
            return self.instances("/srv/mail", client)["instances"][0]["reason"]

        sentence = "A change of /app/mail waits for its turn."
        self.serve("mail/m1", **turn(self.change(1), self.change(2), "waiting"))
        self.report("mail/m2", "stopped", duration_ms=600_000)
        self.assertEqual(reason(), sentence)
        self.report("mail/m3", "crashed")
        self.assertEqual(reason(), f"{sentence} The turn may wait for /srv/mail/m3, which does not serve.")
        self.add_token("one", {"/srv/mail/m1": "read", MAIL: "read"})
        self.assertEqual(reason("one"), sentence)

    def test_an_outage_names_a_hold_and_blames_no_change(self):
        old, new = self.change(1), self.change(2)
        self.fail_check("m1", **turn(old, new, "held"))
        self.fail_check("m2", **turn(new, new, "held"))
        entries = self.entries()
        outage = entries["service-unhealthy"]
        self.assertEqual(outage["situation"], "version-withheld")
        self.assertEqual(outage["summary"],
                         "0 of 2 healthy: Timeout. Nesoi holds a change of /app/mail back from failing instances.")
        self.assertIn("held back from 1 of 2", entries["version-refused"]["summary"])
        for entry in entries.values():
            self.assertIn(f"nesoi undo /app/mail {short_name(new)} --emergency", entry["next_step"])
            self.assertNotIn("--retry", entry["next_step"])
        self.assertEqual(self.run_status(1).stdout.count("Next:"), 1)
        self.assertTrue(self.instances("/srv/mail/m2")["instances"][0]["applications"][MAIL]["retry"])

        self.add_token("hosts", {"/srv/mail": "read"})
        hidden = self.ask("hosts", 200, "GET", "/status").body.decode() + self.reason("m1", "hosts")
        self.assertIn("change of an application", hidden)
        self.assertNotRegex(hidden, f"/app/mail|{new}|undo")

    def test_dependencies_are_checked_before_a_withheld_version_is_hurried(self):
        old, new = self.change(1), self.change(2)
        refusal = {"using": {MAIL: old}, "refused": {MAIL: {"version": new, "cause": "check"}}}
        for attributes in turn(old, new, "held"), turn(old, new, "waiting"), refusal:
            self.fail_check("m1", **attributes)
            self.assertRegex(self.entries()["service-unhealthy"]["next_step"],
                             "services that they depend on.* Nesoi tries that change by itself.* Only if .*--emergency")

    def test_a_restart_of_the_last_host_in_service_is_named_at_once(self):
        using = {MAIL: self.change(1)}
        self.serve("mail/m1", using=using)
        self.assertEqual(self.call(self.node, "disable", "/srv/mail/m1", "--reason", "repair",
                                   environment={"NESOI_TOKEN": self.secrets["admin"]}).returncode, 0)
        self.change(2)
        action = {"cause": "change", "application": MAIL, "restart": True}
        self.report("mail/m2", "restarting", using=using, nesoi_action=action)
        self.assertRegex(self.run_status(1).stdout, r"(?s)service-down .* restarted .* of /app/mail\..*nesoi enable")
        self.fail_check("m2", using=using, nesoi_action=action)
        self.assertEqual(self.run_status(1).stdout.count("Nesoi has restarted"), 1)

    def test_a_retry_gets_no_time_to_start_before_it_is_listed(self):
        old, new = self.change(1), self.change(2)
        self.serve("mail/m1", using={MAIL: old})
        self.fail_check("m2", using={MAIL: old})
        self.assertNotIn("instances-unhealthy", self.entries())
        for cause, version, words in ("retry", new, "tries a change"), ("fallback", old, "fall back"):
            self.fail_check("m2", using={MAIL: version}, nesoi_action={"cause": cause, "application": MAIL})
            self.assertIn(words, self.entries()["instances-unhealthy"]["summary"])

    def test_counts_include_instances_that_restart_or_retry(self):
        old, new = self.change(1), self.change(2)
        refusal = {"using": {MAIL: old}, "refused": {MAIL: {"version": new, "cause": "check"}}}
        self.report("mail/replaced", "crashed", using={MAIL: old})
        self.serve("mail/m1", **refusal)
        self.report("mail/m2", "restarting", **refusal)
        self.report("mail/m3", "starting", **turn(new, new, "held"))
        self.report("mail/m4", "crashed", using={MAIL: new})
        self.assertIn("refused by 2 of 4", self.entries()["version-refused"]["summary"])
        self.ask("admin", 204, "DELETE", "/srv/mail/replaced/health")
        self.assertIn("1 of 4 healthy", self.entries()["instances-unhealthy"]["summary"])
        self.fail_check("m4", **turn(old, new, "held"))
        self.assertIn("held back from 1 of 4", self.entries()["version-refused"]["summary"])

    def test_a_detail_gets_no_second_full_stop(self):
        self.fail_check("m1", detail="Timeout. The program is still stopping.")
        self.assertEqual(self.entries()["service-unhealthy"]["summary"],
                         "0 of 1 healthy: Timeout. The program is still stopping.")

    def test_nobody_is_told_to_hurry_a_version_while_the_old_one_serves(self):
        held = turn(self.change(1), self.change(2), "held")
        self.serve("mail/m1", **held)
        self.fail_check("m2", duration_ms=60_000, **held)
        entry = self.entries()["instances-unhealthy"]
        self.assertEqual((entry["situation"], entry["details"]["action"]), ("usual", "held"))

    def test_a_refusal_counts_as_withheld_only_if_another_trial_can_succeed(self):
        old, new = self.change(1), self.change(2)
        for cause, action in {"check": "refused", "exit": "refused", "verify": None, "write": None}.items():
            self.fail_check("m1", using={MAIL: old}, refused={MAIL: {"version": new, "cause": cause}})
            self.assertEqual(self.entries()["service-unhealthy"]["details"].get("action"), action)

    def test_a_restart_is_named_before_the_change_is_blamed(self):
        self.change(1)
        self.fail_check("m1", using={MAIL: self.change(2)},
                        nesoi_action={"cause": "change", "application": MAIL, "restart": True})
        self.assertRegex(self.entries()["service-unhealthy"]["summary"], "restarted .* of /app/mail. Just before")

    def test_odd_attributes_are_ignored(self):
        for odd in 7, [7], {"cause": "held"}, {"cause": 7}, {"cause": "eclipse", "application": []}:
            self.fail_check("m1", nesoi_action=odd, nesoi_hosts_turn=odd)
            self.assertEqual((self.reason("m1"), self.entries()["service-unhealthy"]["summary"]),
                             ("Timeout", "0 of 1 healthy: Timeout."))


@needs("gcc")
class PassingTime(InstanceTest):
    def setUp(self):
        super().setUp()
        self.clock = JumpingClock(self.folder)
        self.node.kill()
        self.node.start(environment=self.clock.environment)
        for number in 1, 2, 3, 4:
            self.node.request("DELETE", f"/srv/shop/web{number}")

    def serve(self, host, **more):
        super().serve(host, **{"ttl": 3000} | more)

    def types_after(self, seconds):
        self.entries()  # The node notes what has happened until now.
        self.clock.advance(seconds)
        return [entry["type"] for entry in self.node.get("/status")["entries"] if "/mail" in entry["path"]]

    def test_an_instance_that_gets_none_of_many_writes_is_reported(self):
        first, oldest = self.change(0), self.change(1)
        stored = oldest
        for number in range(2, 9):
            self.serve("mail/canary", using={MAIL: stored})
            self.serve("mail/last", **turn(first, stored, "waiting"))
            self.serve("mail/env", using={MAIL: first})
            self.assertEqual(self.types_after(45), [] if number < 8 else ["version-outdated"])
            stored = self.change(number)
        entry = self.entries()["version-outdated"]
        self.assertEqual((entry["since"], entry["details"]["count"]), (oldest, 2))

    def test_instances_that_keep_advancing_are_no_problem(self):
        used = previous = self.change(0)
        for number in range(1, 13):
            stored = self.change(number)
            if number % 3 == 0:
                used = previous
                self.serve("mail/m1", **turn(used, used, "trying"))
            else:
                self.serve("mail/m1", **turn(used, stored, "waiting"))
            self.assertEqual(self.types_after(70), [])
            previous = stored

    def test_the_write_that_ends_a_hold_gets_its_time(self):
        old = self.change(0)
        self.serve("mail/m1", **turn(old, self.change(1), "held"))
        self.assertEqual(self.types_after(600), ["version-refused"])
        self.serve("mail/m1", **turn(old, self.change(2), "waiting"))
        self.assertEqual(self.types_after(200), [])
        self.assertEqual(self.types_after(200), ["version-outdated"])

    def test_refusals_are_listed_until_a_later_version_passes(self):
        good, first = self.change(0), self.change(1)
        stored = first
        for number in range(2, 9):
            refused = {MAIL: {"version": stored, "cause": "check", "detail": "It hangs."}}
            stored = self.change(number)
            self.serve("mail/m2", **turn(good, stored, "waiting"))
            self.serve("mail/m1", **turn(good, stored, "waiting"), refused=refused)
            self.assertEqual(self.types_after(30), ["version-refused"])
            self.serve("mail/m1", **turn(stored, stored, "trying"))
            self.assertEqual(self.types_after(30), ["version-refused"])
        entry = self.entries()["version-refused"]
        self.assertEqual((entry["situation"], entry["since"], entry["details"]["host"]),
                         ("earlier-refused", first, "/srv/mail/m1"))
        self.assertIn(f"nesoi undo /app/mail {short_name(good)}", entry["next_step"])
        self.serve("mail/m1", using={MAIL: stored}, nesoi_turn={MAIL: {"version": stored, "state": "passed"}})
        self.assertNotIn("version-refused", self.types_after(0))

    def test_no_undo_is_advised_for_a_service_that_does_not_count(self):
        old, new = self.change(0), self.change(1)
        refusing = {"using": {MAIL: old}, "refused": {MAIL: {"version": new, "cause": "exit", "detail": "It exits."}}}
        self.serve("mail/m1", using={MAIL: new})
        self.node.put("/policies/mail", {"covers": MAIL, "services": ["/srv/mail"]})
        self.serve("mail-test/t1", **refusing)
        entry = self.entries()["version-refused"]
        self.assertEqual(entry["situation"], "not-counting")
        self.assertNotIn("nesoi undo", entry["next_step"])
        self.serve("mail/m2", **refusing)
        self.assertIn("nesoi undo", self.entries()["version-refused"]["next_step"])

    def test_an_application_that_the_node_has_lost_is_listed(self):
        self.serve("mail/m1", using={MAIL: self.node.put("/app/other", {"config": 0})["updated_at"]})
        self.assertEqual((self.types_after(0), self.types_after(20)), ([], ["application-deleted"]))
        self.assertEqual(self.entries()["application-deleted"]["situation"], "not-stored")
        self.change(0)
        self.assertEqual(self.types_after(0), [])

    def test_a_program_that_crashes_late_has_one_steady_entry(self):
        self.change(1)
        using = {MAIL: self.change(2)}
        self.serve("mail/m1", using=using)
        seen = []
        for number in range(15):
            self.serve("mail/m2", using=using)
            seen.append(self.types_after(25))
            self.report("mail/m2", "crashed", status=200 if number else 201, using=using)
            self.ask("admin", 204, "DELETE", "/srv/mail/m2")
            seen.append(self.types_after(2))
        self.assertEqual(seen, [[], ["instances-unhealthy"], []] + [["health-flapping"]] * 27)
        self.assertIn("nesoi undo /app/mail", self.entries()["health-flapping"]["next_step"])
        self.assertEqual(self.types_after(30), ["instances-unhealthy", "health-flapping"])

    def test_a_long_start_is_named_only_if_the_service_has_just_served(self):
        self.report("mail/m1", "starting", nesoi_start_timeout=600)
        self.assertEqual(self.types_after(60), [])
        self.serve("mail/m1")
        self.report("mail/m1", "stopped", status=200)
        self.ask("admin", 204, "DELETE", "/srv/mail/m1")
        self.report("mail/m2", "starting", nesoi_start_timeout=600)
        self.assertEqual((self.types_after(2), self.types_after(10)), ([], ["service-starting"]))
        self.assertIn("No instance serves", self.run_status(1, "/srv/mail").stdout)
        self.assertIn("With a second instance and a restart budget,", self.entries()["service-starting"]["next_step"])
        self.node.put("/policies/budget", {"covers": "/srv/mail", "restart_budget": 1})
        self.report("mail/m3", "starting", nesoi_start_timeout=600)
        self.assertEqual(self.entries()["service-starting"]["next_step"], "Follow it with nesoi instances /srv/mail.")
        self.serve("mail/m2")
        self.assertEqual(self.types_after(0), [])

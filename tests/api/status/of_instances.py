# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""GET /instances, and the entries that follow from the states of instances."""

from concurrent.futures import ThreadPoolExecutor

from support.clocks import clock_ahead
from support.needs import needs
from support.patience import eventually
from support.versions import short_name

from .statussetup import InstanceTest


class States(InstanceTest):
    def test_a_state_outlives_its_host_and_ends_with_the_next_heartbeat(self):
        for state, types in {"stopped": [], "restarting": [], "starting": [],
                             "crashed": ["service-unhealthy", "service-gone"]}.items():
            self.serve(f"{state}/a")
            self.report(f"{state}/a", state)
            self.assertEqual(self.instances(f"/srv/{state}")["counts"], {"serving": 1})
            self.ask("admin", 204, "DELETE", f"/srv/{state}/a")
            found = self.instances(f"/srv/{state}/a")
            self.assertEqual((found["counts"], bool(found["down"])), ({state: 1}, state != "stopped"))
            self.assertEqual((list(self.entries()), list(self.node.get("/srv"))), (types, ["shop"]))
            self.assertNotIn("unhealthy", self.node.get(f"/status?path=/srv/{state}"))
        self.restart()
        self.await_status("service-unhealthy", "service-gone")
        text = self.run_status(1).stdout
        self.assertEqual((text.count("Next:"), text.splitlines()[-1]), (1, "1 critical, 0 warning, 0 info."))
        self.serve("crashed/a")
        self.await_status()

    def test_a_start_neither_hides_a_crash_nor_lasts_forever(self):
        self.report("mail/m1", "crashed")
        before = self.entries()["service-unhealthy"]
        self.report("mail/m1", "starting", status=200)
        self.assertEqual(self.entries(), {"service-unhealthy": before})
        self.report("mail/m1", "stopped", status=200)
        self.assertEqual(self.entries(), {})
        self.report("mail/m1", "starting", status=200, duration_ms=29_900)
        self.await_status("service-unhealthy")

    def test_a_slow_start_is_listed_only_after_its_start_timeout(self):
        self.report("mail/m1", "starting", duration_ms=100_000, nesoi_start_timeout=1000)
        self.assertEqual(self.entries(), {})
        self.report("mail/m1", "starting", status=200, duration_ms=999_900, nesoi_start_timeout=1000)
        self.await_status("service-unhealthy")
        self.report("mail/m1", "starting", status=200, duration_ms=86_400_000, nesoi_start_timeout=10**15)
        self.assertEqual(list(self.entries()), ["service-unhealthy"])

    def test_a_new_name_replaces_a_crashed_instance_but_a_change_of_a_host_does_not(self):
        self.serve("mail/m1")
        self.report("mail/m2", "crashed", duration_ms=31_000)
        self.serve("mail/m1", labels=["a"])
        self.assertEqual(list(self.entries()), ["instances-unhealthy"])
        self.serve("mail/m3")
        self.assertEqual((self.entries(), self.instances("/srv/mail")["counts"]), ({}, {"crashed": 1, "serving": 2}))

    @needs("faketime")
    def test_a_changed_host_replaces_no_crash_after_a_restart(self):
        self.serve("mail/m1")
        self.report("mail/m2", "crashed")
        self.serve("mail/m1", labels=["a"])
        self.node.kill()
        self.node.start(environment=clock_ahead(40))
        self.assertIn("instances-unhealthy", self.entries())

    def test_each_new_name_replaces_one_crash_even_after_a_restart(self):
        for name, seconds_ago, uptime in ("a", 50, 20), ("b", 49, 20), ("successor", 40, 1):
            self.report(f"mail/{name}", "crashed", duration_ms=seconds_ago * 1000, uptime_ms=uptime * 1000)
        self.assertIn("0 of 2", self.entries()["service-unhealthy"]["summary"])
        for _ in "registration", "heartbeat":
            self.serve("mail/c")
        self.assertIn("1 of 2", self.entries()["instances-unhealthy"]["summary"])
        self.restart()
        self.assertIn("1 of 2", self.entries()["instances-unhealthy"]["summary"])
        self.serve("mail/d")
        self.await_status()

    @needs("long")
    def test_a_crash_loop_is_listed_while_the_program_is_up(self):
        for seconds_ago in 3, 2, 1:
            self.assertEqual(self.entries(), {})
            self.node.request("DELETE", "/srv/mail/m1")
            self.report("mail/m1", "crashed", status=201 if seconds_ago == 3 else 200, duration_ms=seconds_ago * 1000)
            self.report("mail/m1", "starting", status=200)
            self.serve("mail/m1")
        self.assertIn("keeps crashing", self.entries()["health-flapping"]["details"]["detail"])
        self.assertIn("health-flapping", self.instances("/srv/mail")["instances"][0]["conditions"])
        self.await_status()

    def test_a_condition_counts_instances_without_a_host(self):
        self.serve("mail/m1")
        self.report("mail/m2", "stopped")
        for seconds_ago in 3, 2, 1:
            self.report("mail/m3", "crashed", status=201 if seconds_ago == 3 else 200, duration_ms=seconds_ago * 1000)
            self.report("mail/m3", "starting", status=200)
        self.assertIn("1 of 2 instances", self.entries()["health-flapping"]["summary"])

    @needs("long")
    def test_a_crash_loop_with_new_names_keeps_only_the_last_reports(self):
        self.report("mail2/other", "crashed")
        for number in range(300):
            self.report(f"mail/m{number:03}", "crashed")
        eventually("the others are deleted",
                   lambda: b'{kind="health_report"} 101\n' in self.node.request("GET", "/metrics")[1])
        found = self.instances("/srv/mail")
        self.assertEqual((found["instances"][0]["host"], found["complete"]), ("/srv/mail/m200", False))

    def test_states_leave_half_of_a_quota_to_hosts(self):
        self.add_token("small", {"/srv/mail": "write"})
        self.node.put("/tokens/small", self.node.get("/tokens/small") | {"quota": 1000})
        self.report("mail/m1", "stopped", "small")
        self.report("mail/m2", "stopped", "small", 507)
        self.ask("small", 201, "PUT", "/srv/mail/m3", {"name": "m3", "endpoints": {}})

    def test_a_client_sees_only_what_it_may_read(self):
        self.add_token("one", {"/srv/shop/web1": "read"})
        found = self.instances("/", "one")
        self.assertEqual((found["counts"], found["complete"]), ({"serving": 1}, False))
        self.assertEqual(found["instances"][0]["applications"], {})
        self.assertEqual(self.instances("/app/shop", "one")["instances"], [])
        found = self.instances("/app/shop&limit=3")
        self.assertEqual((found["counts"], len(found["instances"]), found["complete"]), ({"serving": 4}, 3, False))

    @needs("long")
    def test_a_long_poll_ends_only_for_its_own_instances(self):
        def poll(seconds, status):
            return self.ask("admin", status, "GET", path, fields={"If-None-Match": tag, "Prefer": f"wait={seconds}"})

        path = "/instances?path=/app/shop"
        tag = self.ask("admin", 200, "GET", path).fields["ETag"]
        with ThreadPoolExecutor() as pool:
            waiting = pool.submit(poll, 60, 200)
            self.report("mail/m1", "crashed")
            poll(1, 304)
            self.report("mail/m2", "waiting", nesoi_waiting={"/app/shop": "pending"})
            self.assertEqual(waiting.result().json()["counts"], {"serving": 4, "waiting": 1})

    def test_a_long_poll_for_a_healthy_service_ends_when_its_application_changes(self):
        path = "/instances?path=/srv/shop"
        before = self.ask("admin", 200, "GET", path)
        fields = {"If-None-Match": before.fields["ETag"], "Prefer": "wait=60"}
        with ThreadPoolExecutor() as pool:
            waiting = pool.submit(self.ask, "admin", 200, "GET", path, fields=fields)
            self.ask("admin", 304, "GET", path, fields=fields | {"Prefer": "wait=1"})
            self.node.put("/app/shop", {"config": "new"})
            self.assertNotEqual(waiting.result().json(), before.json())

    def test_old_instances_are_listed_while_they_ignore_their_patches(self):
        def ignoring():
            return self.entries().get("patch-ignored", {}).get("details")

        self.ask("admin", 201, "PUT", "/app/mail/config?format=yaml", b"a: 1\n")
        version = self.ask("admin", 200, "PATCH", "/app/mail", {"for": {"eu": {"a": 2}, "m3": {"a": 3}}}).json()
        using = {"/app/mail": version["updated_at"]}
        self.serve("mail/m1", using=using, labels=["eu"], nesoi_sites=1, nesoi_budget=1)
        self.serve("mail/m2", using=using, labels=["us"])
        self.assertIsNone(ignoring())
        self.serve("mail/m3", using=using)
        self.serve("mail/m4", using=using, labels=["eu", "big"])
        self.assertEqual(ignoring(), {"count": 2, "host": "/srv/mail/m3"})
        self.ask("admin", 200, "PATCH", "/app/mail", {"for": {"m3": None}})
        self.assertEqual(ignoring(), {"count": 1, "host": "/srv/mail/m4"})
        self.serve("mail/m4", using=using)
        self.assertIsNone(ignoring())

    def test_an_application_is_used_until_its_last_instance_has_stopped(self):
        def uses():
            return self.node.get("/status?used_in=true")["used_in"].get("/app/mail")

        using = {"/app/mail": self.change(1)}
        self.assertIsNone(uses())
        for host in "mail/m1", "post/p1":
            self.serve(host, using=using)
        for host in "mail/m1", "post/p1":
            self.assertEqual(uses(), [])
            self.report(host, "stopped", using=using)
            self.ask("admin", 204, "DELETE", f"/srv/{host}")
        self.assertIsNone(uses())

    def test_bad_input_is_refused_or_ignored(self):
        for state in "serving", "silent", "unhealthy", "", 7:
            self.report("mail/m1", state, status=400)
        for reason in "", "a\nb", "a" * 301, None:
            self.report("mail/m1", "crashed", status=400, reason=reason)
        for path in "/tokens", "/app/shop/rollout", "shop", "/app/a&path=/app/b":
            self.ask("admin", 400, "GET", f"/instances?path={path}")
        for odd in 7, [7], {"/app/shop": [], "file": {}}:
            self.serve("mail/m1", nesoi_unconfirmed=odd, nesoi_conditions=odd, nesoi_waiting=odd, labels=odd)
            self.assertEqual((self.instances("/srv/mail")["counts"], self.entries()), ({"serving": 1}, {}))


class Blame(InstanceTest):
    def blamed(self, kind):
        details = self.entries()[kind]["details"]
        return details.get("changed_at"), details.get("working_version")

    def test_the_first_refused_change_is_blamed(self):
        def refuse(version):
            self.serve("mail/m1", using={"/app/mail": good}, refused={"/app/mail": {"version": version}})

        good, bad = self.change(1), self.change(2)
        refuse(bad)
        self.assertEqual(self.blamed("version-refused"), (bad, good))
        harmless = self.change(3)
        self.ask("admin", 204, "DELETE", "/srv/mail/m1")
        self.node.put("/srv/mail/m1/health", {"detail": "Timeout", "using": {"/app/mail": harmless}})
        self.assertEqual(self.blamed("service-unhealthy"), (bad, good))
        refuse(harmless)
        self.assertEqual(self.blamed("version-refused"), (bad, good))
        self.restart()
        self.assertEqual(self.blamed("version-refused"), (None, good))

    def test_no_undo_is_advised_while_all_refusals_await_a_second_trial(self):
        good, new = self.change(1), self.change(2)
        for host, state in ("m1", "suspected"), ("m2", "blamed"):
            self.serve(f"mail/{host}", using={"/app/mail": good}, refused={"/app/mail": {"version": new}},
                       nesoi_turn={"/app/mail": {"version": new, "state": state}})
            advice = self.entries()["version-refused"]["next_step"]
            self.assertEqual(("second trial" in advice, "nesoi undo" in advice), (host == "m1", host == "m2"))

    def test_a_program_that_exits_with_success_blames_no_change(self):
        self.change(1)
        using = {"/app/mail": self.change(2)}
        self.serve("mail/m1", using=using)
        self.ask("admin", 204, "DELETE", "/srv/mail/m1")
        self.report("mail/m1", "stopped", using=using, nesoi_unplanned=True)
        self.assertEqual(self.blamed("service-gone"), (None, None))
        self.report("mail/m1", "waiting", status=200)
        self.assertEqual(self.blamed("service-gone"), (None, None))

    def test_a_file_that_cannot_be_written_blames_no_change(self):
        good, new = self.change(1), self.change(2)
        self.serve("mail/m2", using={"/app/mail": good}, refused={"/app/mail": {"version": new, "cause": "write"}},
                   nesoi_late={"/app/mail": "waiting"}, nesoi_turn={"/app/mail": {"version": new, "state": "waiting"}})
        self.assertEqual(self.blamed("version-refused"), (None, None))
        self.assertIn("cannot be written on 1 of 1", self.entries()["version-refused"]["summary"])
        self.serve("mail/m1", using={"/app/mail": good}, refused={"/app/mail": {"version": new, "cause": "exit"}})
        self.assertEqual(self.blamed("version-refused"), (new, good))
        self.assertIn("refused by 1 of 2", self.entries()["version-refused"]["summary"])

    def test_the_first_change_of_an_outage_is_blamed_until_a_later_one_works(self):
        good, bad = self.change(1), self.change(2)
        self.report("mail/m1", "crashed", using={"/app/mail": bad})
        self.assertEqual(self.blamed("service-unhealthy"), (bad, good))
        self.report("mail/m2", "crashed", using={"/app/mail": self.change(3)})
        self.assertEqual(self.blamed("service-unhealthy"), (bad, good))
        self.assertIn(f"nesoi undo /app/mail {short_name(good)}", self.run_status(0, "/app/mail").stdout)

        good = self.change(4)
        self.serve("mail/m3", using={"/app/mail": good})
        self.assertEqual(self.blamed("instances-unhealthy"), (None, None))
        bad = self.change(5)
        self.ask("admin", 204, "DELETE", "/srv/mail/m3")
        self.assertEqual(self.blamed("service-unhealthy"), (None, None))
        self.report("mail/m3", "crashed", using={"/app/mail": bad})
        self.assertEqual(self.blamed("service-unhealthy"), (bad, good))

    def test_a_change_that_is_undone_is_not_blamed(self):
        good = self.change(1)
        self.serve("mail/m1", using={"/app/mail": good})
        self.assertEqual(self.entries(), {})
        bad = self.change(2)
        self.ask("admin", 204, "DELETE", "/srv/mail/m1")
        self.report("mail/m1", "crashed", using={"/app/mail": bad})
        self.assertEqual(self.blamed("service-unhealthy"), (bad, good))
        self.change(1)
        self.assertEqual([self.blamed(kind) for kind in self.entries()], [(None, None)] * 2)

    def test_a_report_cannot_blame_an_application_that_its_token_may_not_read(self):
        self.change(1)
        self.add_token("other", {"/srv/other": "write"})
        self.report("other/o1", "crashed", "other", using={"/app/mail": self.change(2)})
        self.assertNotIn("/app/mail", str(self.entries()["service-unhealthy"]))
        self.assertNotIn("related", self.node.get("/status?path=/app/mail"))
        self.assertEqual(self.node.get("/status?used_in=true")["used_in"], {"/app/shop": []})
        self.assertEqual(self.instances("/app/mail")["down"], [])

    def test_the_status_of_a_service_names_a_version_that_its_instances_refuse(self):
        good, bad = self.change(1), self.change(2)
        self.serve("mail/m1", using={"/app/mail": good}, refused={"/app/mail": {"version": bad}})
        related = self.node.get("/status?path=/srv/mail")["related"]
        self.assertEqual([(entry["type"], entry["path"]) for entry in related], [("version-refused", "/app/mail")])
        self.assertNotIn("related", self.node.get("/status?path=/srv/shop"))
        self.add_token("blind", {"/srv/mail": "read"})
        self.assertNotIn("related", self.ask("blind", 200, "GET", "/status?path=/srv/mail").json())

    def test_a_revoked_token_does_not_tie_its_service_to_an_application_that_it_could_not_read(self):
        self.add_token("other", {"/srv/other": "write"})
        host = {"name": "o1", "endpoints": {}, "ttl": 2, "using": {"/app/mail": self.change(1)}}
        self.ask("other", 201, "PUT", "/srv/other/o1", host)
        self.ask("admin", 204, "DELETE", "/tokens/other")
        for _ in range(2):
            eventually("the host has expired", lambda: "service-down" in self.entries())
            self.assertNotIn("related", self.node.get("/status?path=/app/mail"))
            self.restart()

    def test_creating_an_application_is_untested_only_if_a_live_host_waits_for_it(self):
        self.node.put("/policies/new", {"covers": "/app/new*", "forbid_untested": True})
        self.report("mail/m1", "waiting", nesoi_waiting={"/app/new1": "missing"})
        self.serve("mail/m2", nesoi_waiting={"/app/new2": "missing"})
        for name, status in ("new1", 201), ("new2", 409):
            self.ask("admin", status, "PUT", f"/app/{name}", {"name": name, "config": 1})

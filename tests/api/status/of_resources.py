# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The entries for services, applications and tokens, and how clients read the list."""

import json
import re
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from support.clocks import clock_ahead
from support.needs import needs
from support.patience import eventually
from support.policies import EMERGENCY, REASON
from support.rollouts import NEW, ROLLOUT

from .statussetup import StatusTest, by_type


def refusal(version: str, detail: str = "It is broken.", cause: str = "verify") -> dict:
    return {"/app/shop": {"version": version, "cause": cause, "detail": detail}}


class ResourceTest(StatusTest):
    def change(self, fields: dict | None = None, file: bytes = NEW) -> str:
        return self.ask("admin", 200, "PUT", "/app/shop/config", file, fields).json()["updated_at"]

    def instances(self) -> dict:
        counts = self.node.get("/status?path=/app/shop")["instances"]
        return {state: count for state, count in counts.items() if count and state not in ("version", "total")}

    def take_down(self, service: str) -> dict:
        self.node.put(f"/srv/{service}/only", {"endpoints": {}})
        return self.ask("admin", 201, "PUT", f"/srv/{service}/only/maintenance", {}).json()


class Services(ResourceTest):
    def test_the_next_request_shows_a_service_without_a_usable_host(self):
        maintenance = self.take_down("mail")
        [entry] = self.node.get("/status?path=/srv")["entries"]
        self.assertEqual((entry["severity"], entry["path"], entry["since"], entry["details"]), (
            "critical", "/srv/mail", maintenance["updated_at"], {"hosts": 1, "expired": 0, "maintenance": 1}))
        self.restart()
        self.assertEqual(self.await_status("service-down")["service-down"], entry)
        self.ask("admin", 204, "DELETE", "/srv/mail/only/maintenance")
        self.assertEqual(self.node.get("/status?path=/srv")["entries"], [])

    def test_expired_hosts_are_a_warning_until_none_is_left(self):
        self.register(self.node, "/srv/shop/web1", self.base, ttl=0.1)
        self.assertIn("1 of 4", self.await_status("hosts-expired")["hosts-expired"]["summary"])
        self.assertEqual(self.instances(), {"current": 3})
        for number in 2, 3, 4:
            self.register(self.node, f"/srv/shop/web{number}", self.base, ttl=0.1)
        self.await_status("service-down")
        self.assertRegex(self.run_status(0, "/app/shop").stdout, "(?s)^critical  service-down.*\nNo live instance")
        self.register(self.node, "/srv/shop/web1", self.base)
        self.await_status("hosts-expired")

    def test_a_service_does_not_vanish_unnoticed_when_its_last_program_crashes(self):
        client = self.start_client(self.node, "run", "--srv", "mail/m1", "--endpoint", "a=b://c", "--", "sh", "-c",
                                   f"until [ -e {self.folder}/crash ]; do sleep 0.1; done; exit 7",
                                   environment={"NESOI_TOKEN": self.node.token})
        client.await_output("is registered")
        (self.folder / "crash").touch()
        self.await_status("service-unhealthy", "service-gone")
        self.restart()
        self.await_status("service-unhealthy", "service-gone")
        self.node.put("/srv/mail/m1", {"endpoints": {}})
        self.await_status()

    def test_an_outage_begins_after_the_last_keep_alive(self):
        client = self.start_client(self.node, "run", "--srv", "mail/m1", "--endpoint", "a=b://c", "--ttl", 3,
                                   *self.program(), environment={"NESOI_TOKEN": self.node.token})
        client.await_output("is registered")
        times = set()
        eventually("more than a ttl has passed",
                   lambda: times.add(self.node.get("/srv/mail/m1")["updated_at"]) or len(times) > 8)
        client.kill()
        self.assertGreater(self.await_status("service-down")["service-down"]["since"], max(times))

    def test_deleting_a_static_host_leaves_no_entry(self):
        self.take_down("mail")
        self.ask("admin", 204, "DELETE", "/srv/mail/only")
        self.await_status()


class Applications(ResourceTest):
    def test_a_real_instance_refuses_a_version_until_the_next_one(self):
        self.start_client(self.node, "run", "--srv", "shop/real", "--endpoint", "a=b://c", "--app",
                          f"shop={self.folder}/shop.yml", "--verify", f"sh -c '! test -e {self.folder}/refuse'",
                          "--on-change", "restart", *self.program(), environment={"NESOI_TOKEN": self.node.token})
        eventually("it has registered", lambda: self.instances() == {"current": 5})
        (self.folder / "refuse").touch()
        version = self.change()
        entry = self.await_status("version-refused")["version-refused"]
        self.assertEqual((entry["since"], entry["details"]["host"], entry["details"]["cause"]),
                         (version, "/srv/shop/real", "verify"))
        self.assertEqual(self.instances(), {"refused": 1, "outdated": 4})
        (self.folder / "refuse").unlink()
        self.change(file=b"pool: 40\n")
        eventually("it has the next version", lambda: self.instances() == {"current": 1, "outdated": 4})
        self.await_status()

    @needs("faketime")
    def test_instances_get_a_minute_to_load_a_version(self):
        version = self.change()
        self.register(self.node, "/srv/shop/web1", version)
        self.await_status()
        self.node.kill()
        self.node.start(environment=clock_ahead(55))  # The node must still notice the end of the minute by itself.
        entry = self.await_status("version-outdated")["version-outdated"]
        self.assertEqual(entry["details"], {"count": 3, "instances": 4, "host": "/srv/shop/web2"})

    @needs("faketime")
    def test_instances_that_wait_for_their_turn_are_not_overdue(self):
        version = self.change()
        for number in 1, 2, 3:
            self.register(self.node, f"/srv/shop/web{number}", self.base, nesoi_late={"/app/shop": "waiting"},
                          nesoi_turn={"/app/shop": {"version": version, "state": "waiting"}})
        self.node.kill()
        self.node.start(environment=clock_ahead(70))
        details = self.await_status("version-outdated")["version-outdated"]["details"]
        self.assertEqual((details["count"], details["host"]), (1, "/srv/shop/web4"))

    @needs("faketime")
    def test_instances_that_still_have_a_candidate_wait_for_the_rollback(self):
        version = self.start(self.node)["version"]
        self.register(self.node, "/srv/shop/web2", version)
        self.register(self.node, "/srv/shop/web1", self.base, refused=refusal(version))
        self.await_status("rollout-rolled-back")
        self.node.kill()
        self.node.start(environment=clock_ahead(70))
        entry = self.await_status("rollout-rolled-back", "version-outdated")["version-outdated"]
        self.assertEqual(entry["details"], {"count": 1, "instances": 4, "host": "/srv/shop/web2", "returning": 1})
        self.assertIn("A rollback goes in batches", entry["next_step"])

    def test_attributes_of_another_shape_or_another_token_do_not_count(self):
        for number, odd in enumerate([7, ["/app/shop"], {"/app/shop": "v2"}, {"/app/shop": {"version": []}}]):
            self.node.put(f"/srv/odd/h{number}", {"endpoints": {}, "using": odd, "refused": odd})
        self.add_token("mail", {"/srv/mail": "write"})
        self.ask("mail", 201, "PUT", "/srv/mail/m1", {"name": "m1", "endpoints": {}, "refused": refusal(self.base)})
        self.assertEqual(self.instances(), {"current": 4})

    def test_a_change_waits_runs_and_is_rolled_back(self):
        self.protect(approvals=1)
        proposal = self.propose(fields=REASON)
        self.assertEqual(self.await_status("rollout-waiting")["rollout-waiting"]["details"],
                         {"approvals": 1, "approved": 0, "by": "ci", "reason": "the shop is down"})
        self.approve("oncall", proposal)
        version = self.await_status("rollout-running")["rollout-running"]["since"]
        self.register(self.node, "/srv/shop/web1", version)
        self.assertEqual(self.instances(), {"candidate": 1, "current": 3})
        self.assertIn("By ci: the shop is down", self.run_status(0).stdout)
        self.register(self.node, "/srv/shop/web1", self.base, refused=refusal(version))
        self.await_status("rollout-rolled-back")
        self.assertEqual(self.instances(), {"current": 4})
        self.change(EMERGENCY)
        self.assertEqual(self.await_status("emergency-write")["emergency-write"]["details"]["by"], "admin")

    def test_a_file_that_cannot_be_written_is_blamed_on_the_disk(self):
        self.register(self.node, "/srv/shop/web1", self.base,
                      refused=refusal(self.start(self.node)["version"], cause="write"))
        self.assertIn("disk", self.await_status("rollout-rolled-back")["rollout-rolled-back"]["next_step"])
        self.register(self.node, "/srv/shop/web1", self.base, refused=refusal(self.change(), cause="write"))
        self.assertIn("disk", self.await_status("version-refused")["version-refused"]["next_step"])

    def test_a_rollback_after_a_slow_start_says_how_to_give_more_time(self):
        self.register(self.node, "/srv/shop/web1", self.base, nesoi_start_timeout=210)
        rollout = self.start(self.node)
        self.assertEqual(rollout["start_timeout"], 210)
        self.assertEqual(self.node.get(f"{ROLLOUT}?for=/srv/shop/web1")["start_timeout"], 210)
        self.register(self.node, "/srv/shop/web1", self.base, refused=refusal(rollout["version"], cause="check"))
        entry = self.await_status("rollout-rolled-back")["rollout-rolled-back"]
        self.assertEqual(entry["situation"], "maybe-slow-start")
        self.assertRegex(entry["next_step"], " --timeout.* --start-timeout")

    def test_the_situation_tells_no_more_than_the_details(self):
        self.register(self.node, "/srv/shop/web1", self.base, refused=refusal(self.change(), cause="write"))
        self.assertEqual(self.await_status("version-refused")["version-refused"]["situation"], "write-failing")
        (entry,) = self.ask("auditor", 200, "GET", "/status").json()["entries"]
        self.assertEqual(entry["situation"], "usual")
        self.assertNotIn("disk", entry["next_step"])

    def test_an_abort_needs_no_attention(self):
        self.start(self.node)
        self.await_status("rollout-running")
        self.ask("admin", 200, "POST", f"{ROLLOUT}/abort")
        self.await_status()


class Reading(ResourceTest):
    def test_a_token_is_listed_in_the_last_quarter_of_its_life(self):
        for name, seconds in ("hour", 3600), ("brief", 4):
            self.add_token(name, {"/": "read"}, expires=time.strftime("%F %T", time.gmtime(time.time() + seconds)))
        self.assertEqual(self.await_status("token-expiring")["token-expiring"]["path"], "/tokens/brief")
        self.assertEqual(self.ask("hour", 200, "GET", "/status?path=/tokens").json()["entries"], [])
        self.assertIn("nesoi token set brief --expires TIME",
                      self.await_status("token-expiring")["token-expiring"]["next_step"])
        edit = self.call(self.node, "token", "set", "brief", "--expires", "90d",
                         environment={"NESOI_TOKEN": self.node.token})
        self.assertEqual(edit.returncode, 0, edit)
        self.await_status()

    def test_a_token_sees_only_what_it_may_read(self):
        tag = self.ask("auditor", 200, "GET", "/status").fields["ETag"]
        self.take_down("mail")
        self.ask("auditor", 304, "GET", "/status", fields={"If-None-Match": tag})
        self.assertIn("incomplete", self.run_status(0, client="auditor").stderr)
        self.register(self.node, "/srv/shop/web1", self.base, refused=refusal(self.change()))
        status = self.ask("auditor", 200, "GET", "/status").json()
        self.assertEqual([sorted(entry["details"]) for entry in status["entries"]],
                         [["by", "changed_at", "count", "instances", "reason", "working_version"]])
        self.assertEqual([gap["reason"] for gap in status["incomplete"]], ["permissions"])
        self.assertTrue(self.ask("auditor", 200, "GET", "/status?path=/app/shop").json()["complete"])
        self.add_token("mail", {"/srv/mail": "read"})
        self.assertEqual(list(by_type(self.ask("mail", 200, "GET", "/status").json())), ["service-down"])
        self.assertNotIn("instances", self.ask("mail", 200, "GET", "/status?path=/app/shop").json())

    def test_a_long_poll_ends_only_if_its_own_list_changes(self):
        target = "/status?path=/srv/mail"
        fields = {"If-None-Match": self.ask("admin", 200, "GET", target).fields["ETag"], "Prefer": "wait=300"}
        with ThreadPoolExecutor() as pool:
            poll = pool.submit(self.ask, "admin", 200, "GET", target, fields=fields)
            eventually("it waits", lambda: b"\nnesoi_waiting_reads 1" in self.node.request("GET", "/metrics")[1])
            self.take_down("mail2")
            self.await_status("service-down")
            self.take_down("mail")
            self.assertEqual([entry["path"] for entry in poll.result().json()["entries"]], ["/srv/mail"])

    def test_counts_and_metrics_include_what_the_limit_leaves_out(self):
        for service in "abc":
            self.take_down(service)
        status = self.node.get("/status?limit=2")
        self.assertEqual((len(status["entries"]), status["counts"]["critical"], status["complete"]), (2, 3, False))
        self.assertIn(b'nesoi_status_entries{type="service-down",severity="critical"} 3\n',
                      self.node.request("GET", "/metrics")[1])

    def test_the_manual_lists_each_type(self):
        page = (Path(__file__).parents[3] / "docs/reference/status.md").read_text("utf-8")
        self.assertCountEqual(re.findall(r"(?m)^\| `([a-z-]+)` \| (critical|warning|info) ", page), re.findall(
            r'type="(.*)",severity="(.*)"', self.node.request("GET", "/metrics")[1].decode()))

    def test_the_client_exits_with_1_if_something_is_wrong(self):
        self.assertEqual(self.run_status(0).stdout, "Nothing needs attention.\n")
        self.register(self.node, "/srv/shop/web1", self.base, refused=refusal(self.change(), "{path}\x1b[2J\n"))
        self.assertIn("Host /srv/shop/web1: {path}?[2J?\n  Next: See", self.run_status(1).stdout)
        self.assertEqual(json.loads(self.run_status(1, "--json").stdout)["counts"]["warning"], 1)
        self.run_status(0, "/srv/shop")
        self.node.kill()
        self.run_status(3)

    def test_a_wrong_path_is_no_good_news(self):
        for path in "/app/shpo", "/srv/shpo", "/srv/shop/wbe1", "/nothing":
            self.assertEqual(self.run_status(1, path).stdout, "")
        for query in "path=", "path=/app&path=/srv", "limit=0":
            self.ask("admin", 400, "GET", f"/status?{query}")

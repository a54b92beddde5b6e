# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The entries that name the cause of a problem, and how warnings are acknowledged."""

import socket
import time

from support.needs import needs
from support.patience import eventually
from support.policies import EMERGENCY, POLICY, REASON
from support.processes import Node, free_port
from support.rollouts import NEW

from .statussetup import StatusTest, by_type


class CauseTest(StatusTest):
    def entries(self, path: str = "/", client: str = "admin") -> dict[str, dict]:
        return by_type(self.ask(client, 200, "GET", f"/status?path={path}").json())

    def nesoi_as(self, client: str, code: int, *arguments: str) -> str:
        result = self.call(self.node, *arguments, environment={"NESOI_TOKEN": self.secrets[client]})
        self.assertEqual(result.returncode, code, result)
        return result.stdout


class Health(CauseTest):
    def report(self, host: str, detail: str = "HTTP status 500", **more: object) -> None:
        self.node.put(f"/srv/{host}/health", {"detail": detail} | more)

    def test_reports_add_up_but_add_no_host(self):
        self.report("mail/m1", "Timeout")
        self.report("mail/m2")
        self.report("mail/m3")
        entry = self.await_status("service-unhealthy")["service-unhealthy"]
        self.assertEqual((entry["severity"], entry["summary"]), ("critical", "0 of 3 healthy: HTTP status 500."))
        self.assertEqual((self.node.get("/srv/mail"), list(self.node.get("/srv"))), ({}, ["shop"]))
        self.restart()
        self.assertEqual(self.await_status("service-unhealthy")["service-unhealthy"], entry)
        first = self.node.get("/status?path=/srv/mail&limit=1")
        self.assertEqual(([one["detail"] for one in first["unhealthy"]], first["complete"]), (["Timeout"], False))
        self.add_token("m2", {"/srv/mail/m2": "read"})
        own = self.ask("m2", 200, "GET", "/status?path=/srv/mail").json()
        self.assertEqual((own["entries"], [one["host"] for one in own["unhealthy"]]), ([], ["/srv/mail/m2"]))

    def test_a_token_needs_all_hosts_of_a_service_but_not_its_web_hooks(self):
        self.report("mail/m1")
        for number, (hidden, is_shown) in enumerate({"web-hooks": True, "web-hooks/a": True, "web-hooks2": False,
                                                     "web*": False, "m2": False}.items()):
            self.add_token(f"t{number}", {"/srv/mail": "read", f"/srv/mail/{hidden}": "none"})
            self.assertEqual("service-unhealthy" in self.entries(client=f"t{number}"), is_shown, hidden)

    def test_a_new_instance_gets_time_to_start_and_a_heartbeat_outweighs_its_report(self):
        self.report("shop/new")
        self.assertEqual(self.entries(), {})
        self.report("shop/new", duration_ms=29_800)
        self.assertIn("4 of 5 healthy", self.await_status("instances-unhealthy")["instances-unhealthy"]["summary"])
        self.register(self.node, "/srv/shop/new", self.base)
        self.assertEqual(self.entries(), {})
        self.ask("admin", 204, "DELETE", "/srv/shop/new")
        self.assertEqual(self.entries(), {})

    def test_a_report_that_is_not_repeated_ends_and_is_removed(self):
        self.report("mail/m1", ttl=1)
        self.report("mail/m2")
        eventually("one is deleted", lambda: b'{kind="health_report"} 1\n' in self.node.request("GET", "/metrics")[1])
        self.assertEqual(self.entries()["service-unhealthy"]["details"]["instances"], 1)

    def test_a_change_is_named_only_if_it_came_first_and_may_be_read(self):
        self.report("mail/m1", using={"/app/shop": self.base})
        self.assertNotIn("application", self.entries()["service-unhealthy"]["details"])
        self.base = self.ask("admin", 200, "PUT", "/app/shop/config", NEW).json()["updated_at"]
        self.report("mail/m1", using={"/app/shop": self.base})
        self.assertEqual(self.entries()["service-unhealthy"]["details"]["changed_at"], self.base)
        self.add_token("mail", {"/srv/mail": "read"})
        self.assertNotRegex(str(self.entries(client="mail")["service-unhealthy"]), "shop|admin")
        for odd in {"using": {"/app/shop": self.base}, "duration_ms": 2**63 - 1}, {"using": [7]}:
            self.report("mail/m1", **odd)
            self.assertNotIn("application", self.entries()["service-unhealthy"]["details"])

    def test_a_service_that_is_gone_names_a_change_but_no_creation(self):
        for value, suspect in (1, None), (2, "/app/mail"):
            version = self.node.put("/app/mail", {"config": value})["updated_at"]
            self.node.put("/srv/mail/m1", {"endpoints": {}, "ttl": 300, "reap": 300, "using": {"/app/mail": version}})
            self.assertEqual(self.entries("/srv/mail"), {})
            self.ask("admin", 204, "DELETE", "/srv/mail/m1")
            self.assertEqual(self.entries()["service-gone"]["details"].get("application"), suspect)

    def test_an_application_lists_its_unhealthy_instances_to_the_readers_of_both(self):
        for host in "web/w1", "mail/m1":
            self.report(host, using={"/app/shop": self.base})
        self.report("mail/m2", using={"/app/mail": self.base, "/app/shop": "no time"})
        self.add_token("both", {"/app/shop": "read", "/srv/web": "read"})
        self.add_token("hosts", {"/srv": "read"})
        for client, hosts in {"admin": ["/srv/mail/m1", "/srv/web/w1"], "both": ["/srv/web/w1"], "hosts": []}.items():
            found = self.ask(client, 200, "GET", "/status?path=/app/shop").json().get("unhealthy", [])
            self.assertEqual([(one["host"], one["version"]) for one in found], [(host, self.base) for host in hosts])

    def test_malformed_records_are_refused(self):
        for body in {}, {"detail": 7}, {"detail": "a\nb"}, {"detail": "a" * 301}, {"detail": "a", "ttl": "5"}:
            self.ask("admin", 400, "PUT", "/srv/mail/m1/health", body)
        self.ask("admin", 400, "PUT", "/app/shop/acknowledgement", {"until": "today"})

    def test_disabled_hosts_are_listed_without_an_alarm(self):
        self.node.put("/srv/shop/web1/maintenance", {})
        self.assertIn("out of service: 1 of 4", self.run_status(0).stdout)
        for number in 2, 3, 4:
            self.node.put(f"/srv/shop/web{number}/maintenance", {})
        self.assertIn("nesoi enable", self.await_status("service-down")["service-down"]["next_step"])


@needs("long")
class Tokens(CauseTest):
    def test_the_token_is_blamed_only_if_it_was_refused_before_the_host_expired(self):
        def edit(name: str, **changes: object) -> None:
            self.node.put(f"/tokens/{name}", self.node.get(f"/tokens/{name}") | changes)

        ends = {"expired": lambda name: edit(name, expires=time.strftime("%F %T", time.gmtime())),
                "revoked": lambda name: self.ask("admin", 204, "DELETE", f"/tokens/{name}"),
                "rotated": lambda name: self.ask("admin", 200, "POST", f"/tokens/{name}/rotate", {"overlap": 0}),
                "unauthorized": lambda name: edit(name, allow={}),
                "innocent": lambda name: self.ask("admin", 200, "POST", f"/tokens/{name}/rotate", {"overlap": 600})}
        for name, end in ends.items():
            self.add_token(name, {f"/srv/{name}": "write"})
            self.ask(name, 201, "PUT", f"/srv/{name}/h", {"name": "h", "endpoints": {}, "ttl": 4})
            end(name)
        for name in ends:
            eventually("the host has expired", lambda: "service-down" in self.entries(f"/srv/{name}"))
            details = self.entries(f"/srv/{name}").get("token-refused", {}).get("details", {})
            self.assertEqual(details.get("refusal", "innocent"), name)
        self.assertIn("their tokens have expired", self.run_status(1, "/srv/expired").stdout)
        edit("expired", expires="2999-01-01 00:00:00")
        self.assertNotIn("token-refused", self.entries("/srv/expired"))
        ends["revoked"]("innocent")
        self.restart()
        self.assertNotIn("token-refused", self.entries("/srv/innocent"))
        self.assertIn("token-refused", self.entries("/srv/revoked"))

    def test_the_person_on_call_has_the_whole_list(self):
        self.add_token("duty", {"/": "write", "/tokens": "read"})
        self.node.put("/tokens/old", {"allow": {}, "expires": time.strftime("%F %T", time.gmtime())})
        status = self.ask("duty", 200, "GET", "/status").json()
        self.assertEqual((list(by_type(status)), status["complete"]), (["token-expiring"], True))

    def test_an_issuer_that_was_never_reached_is_listed(self):
        trust = {"issuer": f"https://127.0.0.1:{free_port()}", "audience": "nesoi", "claims": {"sub": "alice"}}
        self.node.put("/tokens/sso", {"allow": {}, "trust": trust})
        self.await_status("issuer-keys-missing")
        self.assertIn(f"Token /tokens/sso: {trust['issuer']}", self.run_status(1).stdout)
        self.assertEqual(list(self.entries(client="ci")["issuer-keys-missing"]["details"]), ["address"])
        self.ask("admin", 204, "DELETE", "/tokens/sso")
        self.await_status()


class Changes(CauseTest):
    def start_with_key(self, *options: object) -> Node:
        self.run_nesoid("--new-secrets-key", self.folder / "secrets.key")
        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        return super().start_with_key("--secrets-key-file", self.folder / "secrets.key",
                                      "--prometheus-url", f"http://127.0.0.1:{silent.getsockname()[1]}", *options)

    def test_a_destroyed_secret_is_listed_until_the_application_has_another_version(self):
        version = self.ask("admin", 201, "PUT", "/secrets/db", b"old").json()["version"]
        self.node.put("/app/mail", {"config": {"password": "nesoi-secret(db)"}})
        self.ask("admin", 204, "DELETE", f"/secrets/db/{version}?force=true")
        self.assertEqual(self.entries("/app/mail")["secret-destroyed"]["details"], {"secret": "db"})
        self.restart()
        self.ask("admin", 201, "PUT", "/secrets/db", b"new")
        self.await_status("secret-destroyed")
        self.ask("admin", 200, "PUT", "/app/mail?pin=latest", self.node.get("/app/mail"))
        self.await_status()

    def test_deletions_are_listed_until_they_are_undone(self):
        self.protect()
        self.add_token("reader", dict.fromkeys(("/app", "/srv", "/tokens"), "read"))
        for path in POLICY, "/app/shop":
            self.ask("admin", 204, "DELETE", path, fields=REASON)
        entries = self.await_status("application-deleted", "policy-deleted")
        self.assertEqual(entries["application-deleted"]["details"]["instances"], 4)
        self.assertEqual(list(self.entries(client="reader")), ["application-deleted"])
        for path in "/app/shop", POLICY:
            self.nesoi_as("admin", 0, "undo", path)
        self.await_status()

    def test_an_approved_proposal_waits_for_its_metric_and_fails(self):
        self.protect(approvals=1, metric={"query": "up", "limit": 1})
        self.approve("oncall", self.propose())
        eventually("it is approved", lambda: "its metric" in self.entries()["rollout-waiting"]["next_step"])
        self.protect(approvals=1, min_bake=601)
        self.assertIn("--bake", self.await_status("proposal-failed")["proposal-failed"]["summary"])
        self.nesoi_as("ci", 0, "acknowledge", "/app/shop")
        self.await_status()

    def test_a_canary_that_expires_does_not_prove_the_change_wrong(self):
        self.register(self.node, "/srv/shop/web1", self.start(self.node)["version"], ttl=3)
        self.await_end(self.node, "taken-back")
        entry = self.await_status("rollout-rolled-back", "hosts-expired")["rollout-rolled-back"]
        self.assertEqual(entry["details"]["cause"], "expired")
        self.assertIn("If the change is not the cause", entry["next_step"])

    def test_a_writer_acknowledges_only_what_has_happened(self):
        self.protect()
        self.ask("ci", 201, "PUT", "/app/shop/acknowledgement", {"until": "2099-01-01 00:00:00.000000"})
        version = self.ask("admin", 200, "PUT", "/app/shop/config", b"pool: 1\n", EMERGENCY).json()["updated_at"]
        for number in 1, 2, 3, 4:
            self.register(self.node, f"/srv/shop/web{number}", version)
        refused = {"/app/shop": {"version": self.start(self.node)["version"], "cause": "verify"}}
        self.register(self.node, "/srv/shop/web1", version, refused=refused)
        self.await_status("rollout-rolled-back", "emergency-write")
        self.nesoi_as("auditor", 1, "acknowledge", "/app/shop")
        self.ask("ci", 200, "PUT", "/app/shop/acknowledgement", {"until": version})
        self.assertRegex(self.nesoi_as("ci", 0, "acknowledge", "/app/shop"), "^acknowledged rollout-rolled-back.*\n$")
        self.restart()
        self.await_status()
        self.nesoi_as("ci", 0, "acknowledge", "/app/shop")
        self.nesoi_as("admin", 1, "acknowledge", "/app/shpo")
        self.ask("admin", 200, "PUT", "/app/shop/config", NEW, EMERGENCY)
        self.await_status("emergency-write")

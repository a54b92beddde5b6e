# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Only production decides about production. It runs in /srv/shop, and a test system in /srv/dev."""

from support.needs import needs
from support.patience import eventually
from support.policies import EMERGENCY, POLICY, PolicyTest
from support.rollouts import NEW, OLD, ROLLOUT, SLOW

SHOP = "/app/shop"
PRODUCTION = [f"/srv/shop/web{number}" for number in range(1, 5)]
TESTER = "/srv/dev/one"


@needs("long")
class CountingServices(PolicyTest):
    def start_with_key(self, *options):
        self.run_nesoid("--new-secrets-key", self.folder / "secrets.key")
        return super().start_with_key("--secrets-key-file", self.folder / "secrets.key", *options)

    def nesoi_as_admin(self, *arguments: object, code: int = 0, text: str = "") -> str:
        result = self.call(self.node, *arguments, text=text, environment={"NESOI_TOKEN": self.secrets["admin"]})
        self.assertEqual(result.returncode, code, result.stderr)
        return result.stdout + result.stderr

    def entries(self) -> set[tuple[str, str]]:
        return {(entry["type"], entry["path"]) for entry in self.node.get("/status")["entries"]}

    def write(self, file: bytes, application: str = SHOP, status: int = 200) -> str:
        return self.ask("admin", status, "PUT", f"{application}/config?format=yaml", file,
                        EMERGENCY).json()["updated_at"]

    def refuse(self, hosts: list[str], used: str, refused: str, application: str = SHOP) -> None:
        for host in hosts:
            self.register(self.node, host, "", using={application: used},
                          refused={application: {"version": refused, "cause": "exit"}})

    def give_tester_a_budget(self) -> str:
        return self.nesoi_as_admin("policy", "set", "gentle", "--covers", "/srv/dev", "--restart-budget", 1)

    def assert_no_revert(self) -> None:
        other = "/app/shop_other"  # Its revert shows when to look.
        self.refuse(["/srv/shop/other"], self.write(OLD, other, 201), self.write(NEW, other), other)
        eventually("the other one is reverted", lambda: ("version-reverted", other) in self.entries())
        self.assertEqual(self.file(self.node), NEW)
        self.assertNotIn(("revert-blocked", SHOP), self.entries())

    def test_the_field_is_checked_kept_listed_and_removed(self):
        for wrong in [], "/srv/shop", [1], ["shop"], ["/app/shop"], ["/srv/shop/web1"], ["/srv/*p"], ["/srv/a"] * 101:
            answer = self.ask("admin", 400, "PUT", POLICY, {"name": "prod", "covers": SHOP, "services": wrong})
            self.assertIn("`services`", self.assert_problem(answer, "bad-policy"))
        self.protect()
        self.assertNotIn("loses", self.nesoi_as_admin("policy", "set", "prod", "--services", "/srv/shop",
                                                      "--services", "/srv/a*"))
        self.nesoi_as_admin("policy", "set", "prod", "--preset", "production")
        self.assertRegex(self.nesoi_as_admin("policy", "list"), r"SERVICES\nprod .* /srv/shop.* /srv/a\*\n")
        for services, is_loss in (["/srv/a*", "/srv/shop"], False), (["/srv/*"], True), ([""], True):
            options = [word for one in services for word in ("--services", one)]
            output = self.nesoi_as_admin("policy", "set", "prod", *options)
            self.assertEqual("loses protection" in output, is_loss, output)
        self.assertNotIn("services", self.node.get(POLICY))

    def test_policy_set_warns_of_services_without_instances(self):
        self.protect()
        output = self.nesoi_as_admin("policy", "set", "prod", "--services", "/srv/prod-*")
        self.assertRegex(output, r"No instance of /app/shop\* is in /srv/prod-\*.*none of the services of /app/shop,")
        self.assertEqual(sum(self.start(self.node)["steps"], []), PRODUCTION)
        self.assertNotIn("No instance", self.nesoi_as_admin("policy", "set", "prod", "--services", "/srv/sh*"))

    def test_policy_set_warns_if_a_policy_for_a_service_changes_who_counts(self):
        self.register(self.node, TESTER, self.base)
        self.protect(auto_revert=True)
        self.assertIn("reverts of /app/shop (now /srv/dev)", self.give_tester_a_budget())
        self.assertNotIn("automatic reverts", self.give_tester_a_budget())
        self.assertIn("(now /srv/shop)", self.nesoi_as_admin("policy", "set", "gentle", "--covers", "/srv/shop"))
        self.protect(auto_revert=True, services=["/srv/shop"])
        self.assertNotIn("automatic reverts", self.give_tester_a_budget())

    def test_a_tester_causes_no_revert_even_while_production_is_down(self):
        self.protect(auto_revert=True, services=["/srv/shop"])
        self.give_tester_a_budget()
        version = self.write(NEW)
        for host in PRODUCTION:
            self.register(self.node, host, version, ttl=0.1)
        self.refuse([TESTER], self.base, version)
        self.assert_no_revert()

    def test_a_tester_causes_no_revert_after_production_has_stopped(self):
        self.protect(auto_revert=True, services=["/srv/shop"])
        for host in PRODUCTION:
            self.ask("admin", 204, "DELETE", host)
        self.refuse([TESTER], self.base, self.write(NEW))
        self.assert_no_revert()

    def test_a_tester_prevents_no_revert_and_hides_no_obstacle(self):
        self.protect(auto_revert=True, services=["/srv/shop"])
        self.give_tester_a_budget()
        version = self.write(NEW)
        self.register(self.node, TESTER, version, ttl=0.1)
        self.refuse(PRODUCTION, self.base, version)
        eventually("it is reverted", lambda: self.file(self.node) == OLD)
        self.refuse(PRODUCTION, version, self.node.get(SHOP)["updated_at"])
        eventually("the next revert is blocked", lambda: ("revert-blocked", SHOP) in self.entries())

    def test_a_real_tester_gets_the_change_at_the_promotion_without_a_bypass(self):
        file = self.folder / "shop.yaml"
        self.start_client(self.node, "run", "--app", f"shop={file}", "--srv", "dev/real", "--drain", 0,
                          "--on-change", "restart", "--", "sleep", "infinity",
                          environment={"NESOI_TOKEN": self.secrets["admin"]})
        self.await_record("/srv/dev/real")
        self.register(self.node, "/srv/laptop/off", self.base)
        self.ask("admin", 201, "PUT", "/srv/laptop/off/maintenance", {})
        self.protect(services=["/srv/shop"])
        rollout = self.start(self.node, "?bake=0")
        self.assertEqual(sum(rollout["steps"], []), PRODUCTION)
        self.assertEqual(rollout["skipped"],
                         [{"cause": "other-service", "host": host} for host in ("/srv/dev/real", "/srv/laptop/off")])
        self.assertEqual(file.read_bytes(), OLD)
        self.assertNotIn("untested_services", self.await_end(self.node, "promoted", follows=True))
        eventually("the tester has the change", lambda: file.read_bytes() == NEW)
        self.assertNotIn(("stored-untested", SHOP), self.entries())

    def test_an_approver_is_not_warned_of_testers(self):
        for host in TESTER, "/srv/laptop/off":
            self.register(self.node, host, self.base)
        self.ask("admin", 201, "PUT", "/srv/laptop/off/maintenance", {})
        self.protect(approvals=1, services=["/srv/shop"])
        self.propose()
        proposal = self.ask("dev", 200, "GET", f"{ROLLOUT}/proposal")
        self.assertNotRegex(f"{proposal.fields} {proposal.json().get('warnings')}", "/srv/dev|/srv/laptop")

    def test_a_tester_does_not_stand_in_for_production(self):
        self.register(self.node, TESTER, self.base)
        self.protect(services=["/srv/shop"])
        for host in PRODUCTION:
            self.ask("admin", 201, "PUT", f"{host}/maintenance", {})
        self.assertIn(f"{TESTER} is in a service that the policy does not name",
                      self.assert_refused(self.node, 409, "no-instances", ROLLOUT))

    def test_a_tester_that_is_too_old_for_secrets_blocks_nothing(self):
        file = b"password: nesoi-secret(db)\n"
        self.ask("admin", 201, "PUT", "/secrets/db", b"first")
        for host in PRODUCTION:
            self.register(self.node, host, self.base, nesoi_secrets=1)
        self.register(self.node, TESTER, self.base)
        self.protect()
        self.assert_refused(self.node, 409, "old-instances", ROLLOUT, file)
        self.protect(services=["/srv/shop"])
        self.ask("admin", 201, "POST", ROLLOUT + SLOW, file)

    def test_a_host_that_may_not_read_the_application_does_not_count_behind_many_others(self):
        others = {f"/srv/a/h{number}": {"name": f"h{number}", "endpoints": {}, "using": {SHOP: self.base}}
                  for number in range(1000)}
        self.ask("admin", 200, "POST", "/import", {"nesoi_export": 1, "resources": others})
        self.add_token("blind", {"/srv/dev": "write"})
        self.ask("blind", 201, "PUT", TESTER, {"name": "one", "endpoints": {}, "using": {SHOP: self.base}})
        # The command counts for only two seconds, which a busy machine may exceed.
        eventually("the count is right", lambda: "reach 1004 live instances"
                   in self.nesoi_as_admin("set", SHOP, "pool=21", "--dry-run"))

    def test_a_host_that_may_not_read_the_application_is_in_no_message(self):
        def register_with(token: str, path: str, ttl: int) -> None:
            self.ask(token, 201, "PUT", path, {"name": path.rpartition("/")[2], "endpoints": {}, "ttl": ttl,
                                               "using": {SHOP: self.base}})

        self.add_token("blind", {"/srv/dev": "write"})
        register_with("blind", TESTER, 600)
        self.assertIn("reaches 4 live instances", self.nesoi_as_admin("set", SHOP, "pool=21"))
        output = self.nesoi_as_admin("rollout", SHOP, "-", "--no-wait", text=NEW.decode())
        self.assertNotIn("untested", output)

        self.ask("admin", 204, "DELETE", TESTER)
        self.add_token("reader", {"/srv/mail": "write", SHOP: "read"})
        for token, host in ("blind", TESTER), ("reader", "/srv/mail/one"):
            register_with(token, host, 3)
            self.entries()  # The status now knows the host.
            self.ask("admin", 204, "DELETE", f"/tokens/{token}")
        refused = {("token-refused", "/srv/dev"), ("token-refused", "/srv/mail")}
        eventually("both hosts have expired", lambda: refused <= self.entries())
        related = self.node.get(f"/status?path={SHOP}")["related"]
        self.assertEqual({entry["path"] for entry in related} & {"/srv/dev", "/srv/mail"}, {"/srv/mail"})

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Automatic reverts follow production, and find their passwords. See docs/reference/policies.md#automatic-reverts."""

import subprocess

from support.fleets import NAMES, SecureFleetTest
from support.patience import eventually
from support.rollouts import ROLLOUT_LIMIT

EMERGENCY = "--emergency", "--reason", "a leak"
FILE = 'return nesoi-secret(db) "$name {}";\n'  # The password is the status, so nginx does not start with a wrong one.


class Passwords(SecureFleetTest):
    names = NAMES[:2]

    def start_nodes(self):
        subprocess.run([self.nesoid, "--new-secrets-key", self.folder / "secrets.key"], check=True)
        super().start_nodes("--secrets-key-file", self.folder / "secrets.key")

    def store_shop(self):
        self.run_nesoi("secret", "put", "db", "--copies", 3, text="200")
        self.put_file("shop", "text", FILE.format("first"))
        self.good = self.pin()
        self.administer("policy", "set", "prod", "--covers", "/app/shop", "--auto-revert")
        self.administer("policy", "set", "hosts", "--covers", "/srv/shop", "--floor", "50%", "--restart-budget", "25%")

    def pin(self) -> str:
        return self.leader.get("/app/shop")["nesoi_secrets"]["db"]

    def fail_nesoi(self, *arguments: object) -> str:
        result = self.call(None, *arguments, environment=self.environment)
        self.assertEqual(result.returncode, 1, result.stderr)
        return result.stderr

    def await_stored_version(self) -> None:
        version = self.leader.get("/app/shop")["updated_at"]
        eventually("all instances serve the stored version", lambda: [version] * len(self.names) == [
            host["using"]["/app/shop"] for host in self.leader.get("/srv/shop?alive=true").values()], ROLLOUT_LIMIT)

    def test_the_only_working_password_outlasts_a_wrong_rotation(self):
        with self.gate(self.names[0]), self.gate(self.names[1]):
            self.run_nesoi("secret", "rotate", "db", *EMERGENCY, text="wrong")
            for name in self.names:
                self.await_start(name, "wrong")
            self.assertIn("Live instances", self.fail_nesoi("secret", "destroy", "db", self.good))
        eventually("the rotation is reverted", lambda: self.pin() == self.good, ROLLOUT_LIMIT)
        self.assertIn("Hosts: /srv/shop/web01, /srv/shop/web02.", self.leader.get("/app/shop/history")[0]["reason"])
        self.await_stored_version()

    def test_an_emergency_does_not_repeat_a_wrong_password(self):
        self.run_nesoi("secret", "put", "db", "--copies", 3, text="wrong")
        git = self.folder / "git"
        git.mkdir()
        (git / "shop.txt").write_text(FILE.format("edited"))
        self.fail_nesoi("apply", git, "--rollout")
        self.run_nesoi("apply", git, *EMERGENCY)
        self.await_stored_version()
        self.assertEqual((self.pin(), self.count_starts("wrong")), (self.good, {self.names[0]: 1}))

    def test_another_service_does_not_revert_a_rotation(self):
        for name in "abc":
            self.start_nesoi("run", "--app", f"shop={self.folder / name}", "--srv", f"dev/{name}", "--fallback", "5m",
                             "--attribute", "nesoi_rollout=0", "--verify", "grep -q 200", "--on-change", "restart",
                             "--", "sleep", 600)
        eventually("they are alive", lambda: len(self.leader.alive_hosts("dev")) == 3)
        self.run_nesoi("secret", "rotate", "db", "--bake", 0, text="201")
        self.await_stored_version()
        eventually("they refuse it", lambda: all("refused" in one for one in self.leader.get("/srv/dev").values()))

        # The leader has had enough time once it has reverted a later change.
        old, new = (self.leader.put("/app/later", {"config": number})["updated_at"] for number in (1, 2))
        self.administer("policy", "set", "later", "--covers", "/app/later", "--auto-revert")
        self.leader.put("/srv/later/a", {"endpoints": {}, "using": {"/app/later": old},
                                         "refused": {"/app/later": {"version": new, "cause": "exit"}}})
        eventually("that one is reverted", lambda: self.leader.get("/app/later")["config"] == 1)
        self.assertNotEqual(self.pin(), self.good)
        self.assertNotIn("revert-blocked", [entry["type"] for entry in self.leader.get("/status")["entries"]])
        self.assertEqual(self.count_starts(""), dict.fromkeys(self.names, 2))

    def test_the_old_password_is_kept_during_the_probation_of_a_good_one(self):
        self.run_nesoi("secret", "rotate", "db", "--bake", 0, text="201")
        self.assertIn("Live instances", self.fail_nesoi("secret", "destroy", "db", self.good))
        self.await_stored_version()
        self.assertIn("probation", self.fail_nesoi("secret", "destroy", "db", self.good))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""After nesoid --restore, the instances of a protected application keep a version that the backup lacks."""

import json

from support.needs import needs
from support.patience import eventually
from support.policies import EMERGENCY, PolicyTest
from support.processes import Client
from support.recoveries import back_up, recover
from support.rollouts import ROLLOUT, SLOW, TURNS

KEEPS = "The program keeps this version"


@needs("long")
class KeptVersions(PolicyTest):
    """The backup has the password "old", and the application has "new" since then."""

    def setUp(self):
        super().setUp()
        self.node.kill()
        self.run_nesoid("--new-secrets-key", self.folder / "secrets.key")
        self.node = self.start_with_key("--secrets-key-file", self.folder / "secrets.key")
        self.add_token("instance", {"/app": "read", "/secrets": "read", "/srv": "write"})
        self.protect()
        self.write("old")
        self.write("old", "mail")
        self.backup = back_up(self.node)
        self.version = self.write("new")

    def write(self, password: str, name: str = "shop") -> str:
        """Returns the new version."""
        self.ask("admin", 201, "PUT", f"/secrets/{name}-{password}", password.encode())
        status = 200 if name in self.node.get("/app") else 201
        document = {"name": name, "config": {"password": f"nesoi-secret({name}-{password})"}}
        return self.ask("admin", status, "PUT", f"/app/{name}", document, EMERGENCY).json()["updated_at"]

    def start_instance(self, host: str, *options: object, name: str = "shop") -> Client:
        """web1 has a file, and the others have only the cache."""
        application = f"{name}={self.folder / name}.json" if host == "web1" else name
        environment = {"NESOI_TOKEN": self.secrets["instance"], "XDG_CACHE_HOME": str(self.folder / host)}
        starts = len(self.passwords())
        client = self.start_client(self.node, "run", "--app", application, "--env", "SHOP_", "--srv", f"shop/{host}",
                                   "--on-change", "restart", "--drain", 0, *options, *self.program(),
                                   environment=environment)
        self.await_event("started", starts + 1)
        return client

    def passwords(self) -> list[str]:
        return [event["variables"]["SHOP_PASSWORD"] for event in self.all_events("started")]

    def await_using(self, version: str, *hosts: str) -> None:
        for host in hosts:
            self.await_record(f"/srv/shop/{host}", using={"/app/shop": version})

    def await_kept(self, expected: dict[str, int]) -> None:
        eventually(f"the status has {expected}", lambda: expected == {
            entry["path"]: entry["details"]["count"] for entry in self.node.get("/status")["entries"]
            if entry["type"] == "version-kept"})

    def roll_out(self, password: str, query: str) -> str:
        return self.ask("admin", 201, "POST", ROLLOUT + query, {"password": password}).json()["version"]

    def promote(self, password: str) -> None:
        self.roll_out(password, "?bake=0&timeout=600")
        self.await_record("/app/shop", config={"password": password})

    def test_they_keep_it_across_restarts_and_a_rollback_until_a_rollout(self):
        hosts = "web1", "web2"
        clients = [self.start_instance(host, "--fallback", 60) for host in hosts]
        recover(self.nesoid, self.node, self.backup)
        for client in clients:
            client.await_output(KEEPS)
            client.stop()
        for host in hosts:
            self.start_instance(host, "--fallback", 60)
        self.await_using(self.version, *hosts)
        self.await_kept({"/app/shop": 2})

        self.await_using(self.roll_out("wrong", SLOW), "web1")
        self.await_event("started", 5)
        self.ask("admin", 200, "POST", f"{ROLLOUT}/abort")
        self.await_record(TURNS, phase="returned")  # The leader does not mistake the kept version for a candidate.
        self.await_event("started", 6)
        self.assertEqual(json.loads((self.folder / "shop.json").read_text()), {"password": "new"})

        self.promote("next")
        self.await_kept({})
        self.await_event("started", 8)
        self.assertEqual(self.passwords(), ["new"] * 4 + ["wrong", "new", "next", "next"])

    def test_they_keep_it_across_a_second_recovery_until_an_emergency_write(self):
        self.start_instance("web1").stop()
        recover(self.nesoid, self.node, self.backup)
        later = back_up(self.node, "later.db")
        self.node.kill()
        self.start_instance("web1")  # Without a node, it does not know its version.
        recover(self.nesoid, self.node, later)
        self.await_kept({"/app/shop": 1})
        self.ask("admin", 200, "PUT", "/app/shop", self.node.get("/app/shop"), EMERGENCY)
        self.await_kept({})
        self.await_event("started", 3)
        self.assertEqual(self.passwords(), ["new", "new", "old"])

    def test_the_next_change_pins_a_secret_that_was_stored_again(self):
        self.ask("admin", 201, "PUT", "/secrets/shop-new", b"never used")
        recover(self.nesoid, self.node, back_up(self.node, "later.db"))
        self.start_instance("web1")
        self.roll_out("nesoi-secret(shop-new)!", SLOW)
        self.await_event("started", 2)
        self.ask("admin", 201, "PUT", "/secrets/shop-new", b"rotated")
        self.ask("admin", 200, "PUT", "/app/shop", self.node.get("/app/shop"), EMERGENCY)
        eventually("the program has the new password", lambda: self.passwords()[-1] == "rotated")
        self.assertEqual(self.passwords()[:2], ["new", "new!"])

    def test_the_candidate_of_a_lost_rollout_does_not_return(self):
        client = self.start_instance("web1")
        self.await_using(self.version, "web1")
        backup = back_up(self.node, "base.db")
        self.promote("promoted")
        self.await_event("started", 2)
        version = self.write("last")
        self.await_event("started", 3)
        recover(self.nesoid, self.node, backup)
        client.await_output(KEEPS)
        self.await_using(version, "web1")
        self.roll_out("next", SLOW)
        self.await_event("started", 4)
        self.assertEqual(self.passwords(), ["new", "promoted", "last", "next"])

    def test_the_policy_decides_also_for_an_application_that_the_backup_lacks(self):
        self.write("new", "mail")
        self.write("first", "shop2")
        self.start_instance("web1", name="shop2").stop()
        unprotected = self.start_instance("web2", name="mail")
        recover(self.nesoid, self.node, self.backup)
        self.start_instance("web1", name="shop2")
        self.await_kept({"/app/shop2": 1})
        unprotected.await_output("The older version of /app/mail is used")
        self.await_event("started", 4)
        self.assertCountEqual(self.passwords(), ["first", "first", "new", "old"])

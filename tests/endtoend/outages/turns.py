# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Changes and failures behind HAProxy, with TLS, tokens, a secret, --fallback, reverts, a floor and a restart budget.
See docs/reference/turns.md."""

import os
import signal
import subprocess
import sys

from support.fleets import NAMES, QUARTER, SecureFleetTest, serving
from support.patience import eventually
from support.processes import Client, clean_environment, free_port
from support.recipes import listens
from support.rollouts import ROLLOUT_LIMIT


class ProtectedFleet(SecureFleetTest):
    """/app/shop is written directly. /app/theme is protected, and has the password with which the health checks log in
    to a database."""

    def setUp(self):
        super().setUp()
        self.start_haproxy_and_load()

    def start_nodes(self):
        subprocess.run([self.nesoid, "--new-secrets-key", self.folder / "secrets.key"], check=True)
        super().start_nodes("--secrets-key-file", self.folder / "secrets.key")

    def store_shop(self):
        self.database_port, self.passwords = free_port(), self.folder / "database"
        self.passwords.mkdir()
        self.add_password("old-password")
        self.start_database()
        self.put_file("theme", "yaml", "color: nesoi-secret(db)\n")
        self.put_file("shop", "text", self.shop("first"))
        self.administer("policy", "set", "apps", "--covers", "/app/theme", "--auto-revert")
        self.administer("policy", "set", "services", "--covers", "/srv/sh*", "--floor", "50%",
                        "--restart-budget", "25%")
        (self.folder / "instance.token").write_text(self.administer(
            "token", "create", "instance", "--preset", "instance", "--app", "shop", "--app", "theme", "--srv", "shop",
            "--allow", "/secrets/db=read"))

    def start_instance(self, name):
        return super().start_instance(name, "--token-file", self.folder / "instance.token", "--drain", 2)

    def start_database(self):
        self.database = Client([sys.executable, "-m", "http.server", "--bind", "127.0.0.1", "--directory",
                                self.passwords, str(self.database_port)], self.passwords / "log", clean_environment())
        self.addCleanup(self.database.kill)
        eventually("the database is up", lambda: listens(self.database_port))

    def add_password(self, password):
        (self.passwords / password).touch()
        self.run_nesoi("secret", "put", "db", "--copies", 3, text=password)

    def shop(self, text):
        check = f"if ($is_check) {{ proxy_pass http://127.0.0.1:{self.database_port}/$color; break; }}"
        return f"location / {{ {check} {serving(text)} }}"

    def start_rotation(self):
        self.add_password("new-password")
        return self.start_nesoi("secret", "rotate", "db", "--to", "latest", "--bake", 1)

    def await_turns(self, application, state, count):
        def counted():
            hosts = self.leader.get("/srv/shop?alive=true").values()
            return sum(host.get("nesoi_turn", {}).get(application, {}).get("state") == state for host in hosts)

        eventually(f"{count} hosts are {state}", lambda: counted() == count, ROLLOUT_LIMIT)

    def await_current(self):
        def states():
            return [(one["state"], {app["status"] for app in one["applications"].values()})
                    for one in self.leader.get("/instances")["instances"]]

        eventually("all serve the stored versions", lambda: states() == [("serving", {"current"})] * len(self.names),
                   ROLLOUT_LIMIT)


class Budget(ProtectedFleet):
    def test_a_write_with_which_the_program_cannot_start_is_held_back(self):
        self.put_file("shop", "text", "bad;")
        self.await_turns("/app/shop", "held", len(NAMES) - 2)
        self.load.await_responses("first")
        self.assertEqual(self.count_most_down(), 1)

        for name in NAMES[:2]:
            self.instances.pop(name).stop()
            self.leader.request("DELETE", f"/srv/shop/{name}/health")
        self.instances["new"] = self.start_instance("new")
        self.await_turns("/app/shop", "held", len(NAMES) - 1)
        self.load.await_responses("first", ["new"])
        self.assertRegex(self.call(None, "status", "/app/shop", environment=self.environment).stdout, "held.back")

        self.run_nesoi("undo", "/app/shop")
        self.await_turns("/app/shop", "held", 0)
        self.end_load()
        self.assertEqual(self.load.failures, [])
        self.assertEqual(self.count_starts("bad;"), dict.fromkeys(NAMES[:2], 1))

    def test_a_good_write_takes_turns_without_a_leader(self):
        for node in self.nodes:
            if node is not self.leader:
                node.kill()
        self.run_nesoi("put", "/app/shop/config", "--copies", 1, text=self.shop("good"))
        self.await_turns("/app/shop", "passed", 1)
        self.assertEqual(self.count_starts("good"), {NAMES[0]: 1})
        self.load.await_responses("good")
        self.assertEqual(self.count_starts("good"), dict.fromkeys(NAMES, 1))
        self.assert_no_outage(QUARTER)

    def test_two_rollouts_share_the_budget(self):
        commands = [self.start_rotation(), self.start_rollout("shop", self.shop("good"), "--bake", 1)]
        for name in NAMES:
            self.await_start(name, "new-password.*good")
        for command in commands:
            self.assert_exits(command, 0)
        self.load.await_responses("good")
        self.assert_no_outage(QUARTER)


class Exceptions(ProtectedFleet):
    names = NAMES[:3]

    def test_neither_an_emergency_nor_a_failing_instance_waits(self):
        with self.gate(NAMES[0]):
            self.run_nesoi("put", "/app/shop/config", "--emergency", "--reason", "hurry", text=self.shop("second"))
            self.load.await_responses("second", self.names[1:])
        self.await_current()
        self.await_turns("/app/shop", "passed", 0)

        with self.gate(NAMES[0]):
            self.put_file("shop", "text", serving("offline"))
            self.await_start(NAMES[0], "offline")
            self.database.kill()
            self.load.await_responses("offline", self.names[1:])


class Evidence(ProtectedFleet):
    """Each test begins just after a rotation."""

    names = NAMES[:4]

    def setUp(self):
        super().setUp()
        self.assert_exits(self.start_rotation(), 0)
        self.await_current()
        self.rotated = self.leader.get("/app/theme")

    def assert_only_one_has_fallen_back(self):
        self.await_current()
        self.assertEqual(self.leader.get("/app/theme"), self.rotated)
        self.assertEqual(sorted(self.count_starts("old-password").values()), [1, 1, 1, 2])
        self.end_load()
        self.assertEqual(self.load.failures, [])

    def test_a_short_outage_of_the_database_reverts_nothing(self):
        self.database.kill()
        eventually("one falls back", lambda: self.count_starts("old-password").total() > len(self.names))
        self.start_database()
        self.await_turns("/app/theme", "cleared", 1)
        self.assert_only_one_has_fallen_back()

    def test_all_keep_the_new_password_if_the_old_one_fails_too(self):
        (self.passwords / "old-password").unlink()
        self.database.kill()
        eventually("the others have the verdict", lambda: sum(
            "another instance also fails" in one.output() for one in self.instances.values()) == 3, ROLLOUT_LIMIT)
        eventually("the status does not advise to undo the rotation", lambda: [False] == [
            "working_version" in entry["details"] for entry in self.leader.get("/status")["entries"]
            if entry["type"] == "service-unhealthy"], 15)
        self.start_database()
        self.assert_only_one_has_fallen_back()

    def test_programs_that_were_killed_return_in_turns(self):
        for name in self.names:
            os.kill(int((self.folder / name / "nginx.pid").read_text()), signal.SIGKILL)
        self.await_turns("/app/theme", "suspected", len(self.names))
        self._first_record = len(self.records())
        self.await_turns("/app/theme", "cleared", len(self.names))
        self.assertEqual(self.leader.get("/app/theme"), self.rotated)
        self.assertEqual(self.count_most_down(), 1)

    def test_a_version_that_fails_twice_is_reverted(self):
        (self.passwords / "new-password").unlink()
        eventually("the revert", lambda: self.leader.get("/app/theme") != self.rotated, ROLLOUT_LIMIT)
        self.await_current()
        self.assertEqual(sorted(self.count_starts("new-password").values()), [1, 1, 1, 2])

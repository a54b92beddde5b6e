# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Web-hooks that cover all applications with a prefix."""

import contextlib
import http.client
import json
import signal
import sqlite3

from support.client.changes import SHOP, ChangeTest
from support.client.policies import PolicyTest
from support.patience import eventually
from support.processes import LIMIT, is_running
from support.receiver import Receiver

PROD = "/app/prod-*"
HOOK = "/prefix-hooks/app.prod-/team"
PATIENT = ("--hook-timeout", int(LIMIT), "--gossip-interval", 100)


class PrefixTest(ChangeTest):
    def setUp(self):
        super().setUp()
        self.node.kill()
        self.node = self.start_node(*PATIENT)
        self.receiver = Receiver(self)

    def add(self, prefix: str = PROD) -> None:
        self.expect(0, "hook", "add", prefix, "team", self.receiver.url)

    def change(self, *names: str) -> None:
        for name in names:
            self.node.put(f"/app/{name}", {"config": 1})

    def notified(self) -> list[str]:
        bodies = [one.json() for one in self.receiver.notifications]
        return [body["uri"].rpartition("/")[2] for body in bodies if body["event"] != "test"]

    def await_notified(self, *names: str) -> None:
        eventually(f"the receiver knows of {names[:5]}", lambda: set(names) <= set(self.notified()), LIMIT)

    def await_idle(self) -> None:
        def is_idle() -> bool:
            hook, metrics = self.node.get(HOOK), self.node.request("GET", "/metrics")[1]
            return (hook.get("last_status"), hook.get("next_try")) == (204, None) and b"_under_way 0\n" in metrics
        eventually("all is delivered", is_idle, LIMIT)


class Prefixes(PrefixTest):
    def test_each_application_gets_its_own_notifications(self):
        self.change("prod-old", "prod-idle")
        self.assertEqual(self.expect(0, "hook", "add", PROD, "team", self.receiver.url).stdout, f"created {HOOK}\n")
        self.change("test-shop", "prod", "prod-old", "prod-new", "prod-")
        self.await_notified("prod-old", "prod-new", "prod-")
        self.expect(0, "delete", "/app/prod-new")
        eventually("the deletion arrives", lambda: self.receiver.notifications[-1].json()["event"] == "deleted", LIMIT)
        self.await_idle()
        self.assertCountEqual(self.notified(), ["prod-old", "prod-new", "prod-", "prod-new"])
        self.assertEqual({one.json()["name"] for one in self.receiver.notifications}, {"team"})
        self.assertEqual(self.node.get(f"{HOOK}/deliveries")[0]["application"], "/app/prod-new")

    def test_it_is_listed_tested_edited_and_deleted(self):
        for prefix in PROD, "/app/*":
            self.add(prefix)
        self.assertIn(f"delete '{PROD}' team", self.expect(1, "hook", "add", PROD, "team", self.receiver.url).stderr)
        self.assertRegex(self.expect(0, "hook", "list").stdout, r"\n/app/prod-\* +team +http")
        everything = "/prefix-hooks/app./team"
        for path, wanted in {"/app/prod-shop": {HOOK, everything}, SHOP: {everything}, "/app/p*": {HOOK, everything},
                             "/srv": set(), HOOK: {HOOK}, "/web-hooks": {HOOK, everything}}.items():
            self.assertEqual(set(json.loads(self.expect(0, "hook", "list", path, "--json").stdout)), wanted, path)
        for name in [PROD, "team"], [HOOK]:
            self.expect(0, "hook", "test", *name)
        self.assertEqual(self.receiver.notifications[0].json()["uri"], f"{self.node.url}/app?prefix=prod-")
        self.expect(0, "put", HOOK, text=self.expect(0, "get", HOOK).stdout.replace('/",', '/new",'))
        self.assertEqual(self.node.get(HOOK)["endpoint"], self.receiver.url + "new")
        self.expect(0, "hook", "delete", PROD, "team")
        self.change("prod-shop")
        self.await_notified("prod-shop")
        self.assertEqual(list(self.node.get("/prefix-hooks")), [everything])
        for path in "/prefix-hooks", "/prefix-hooks/app.prod-":
            self.assertRegex(self.expect(0, "history", path).stdout, f"{HOOK} .*deleted")
        self.expect(0, "undo", HOOK)
        self.assertEqual(self.node.get(HOOK)["covers"], PROD)

    def test_only_a_prefix_of_applications_is_accepted(self):
        for prefix in "/srv/prod-*", "/app/*-prod", "/app/a**", f"/app/{'a' * 125}*", "/*":
            self.expect(2, "hook", "add", prefix, "team", self.receiver.url)
        hook = {"name": "team", "endpoint": self.receiver.url}
        self.assertEqual(self.node.request("PUT", "/prefix-hooks/prod-/team", hook)[0], 400)
        self.assertEqual(self.node.request("PUT", HOOK, hook | {"covers": "/app/*"})[0], 400)
        self.assertEqual(self.node.get("/prefix-hooks"), {})

    def test_a_failure_is_shown_and_a_new_endpoint_gets_all_that_is_pending(self):
        self.receiver.status = 500
        self.add()
        self.change("prod-a", "prod-b")
        eventually("the status knows", lambda: self.node.get("/status")["entries"], LIMIT)
        self.assertIn("hook list /web-hooks", self.call(self.node, "status").stdout)
        self.assertRegex(self.expect(0, "hook", "list").stdout, "retrying .*status 500")
        self.assertNotIn("prefix-hooks", json.dumps(self.node.get("/status")))
        self.receiver = Receiver(self)
        self.node.put(HOOK, {"endpoint": self.receiver.url})
        self.await_notified("prod-a", "prod-b")

    def test_the_lists_of_released_programs_do_not_have_its_path(self):
        with contextlib.closing(http.client.HTTPConnection(self.node.ip, self.node.port, timeout=LIMIT)) as connection:
            connection.request("GET", "/events")
            events = connection.getresponse()
            self.add()
            self.change("prod-shop")
            while b"/app/prod-shop" not in (line := events.readline()):
                self.assertNotIn(b"prefix-hooks", line)
        for path in "/web-hooks", "/history", "/export", "/search?q=team", "/leftovers", "/history?rollouts=true":
            self.assertNotIn("prefix-hooks", json.dumps(self.node.get(path)), path)
        for path in [], ["/app"]:
            self.assertIn("does not contain the web-hooks for prefixes", self.expect(0, "export", *path).stderr)
        self.assertEqual(self.expect(0, "export", "/srv").stderr, "")

    def test_a_backup_keeps_it(self):
        self.expect(0, "hook", "add", PROD, "team", self.receiver.url, "--authorization-file", "-", text="Bearer abc")
        backup = self.folder / "backup.db"
        with contextlib.closing(sqlite3.connect(self.node.data_file)) as data_file:
            data_file.execute("VACUUM INTO ?", [str(backup)])
        self.expect(0, "hook", "delete", HOOK)
        for self.node in self.node, self.start_node(*PATIENT):
            self.expect(0, "restore", backup)
            self.receiver.notifications.clear()
            self.change("prod-shop")
            self.await_notified("prod-shop")
            self.assertEqual(self.receiver.notifications[0].headers["Authorization"], "Bearer abc")


class NewLeaders(PrefixTest):
    def test_a_restart_sends_what_is_pending_and_nothing_else(self):
        self.change("prod-idle")
        self.add()
        self.change("prod-done")
        self.await_idle()
        self.receiver.status = 500
        self.change("prod-pending")
        self.await_notified("prod-pending")
        self.node.send_signal(signal.SIGTERM)
        eventually("the node has stopped", lambda: not is_running(self.node.pid), LIMIT)
        self.receiver.status = 204
        self.receiver.notifications.clear()
        self.node.start()
        self.await_idle()
        self.assertEqual(set(self.notified()), {"prod-pending"})

    def test_the_next_leader_sends_what_happened_without_a_leader(self):
        first = self.node
        second = self.start_node(*PATIENT, "--priority", -1, "--seed", f"127.0.0.1:{first.port}")
        self.change("prod-idle", "prod-deleted")
        self.add()
        eventually("the second node has it", lambda: second.request("GET", HOOK)[0] == 200, LIMIT)
        first.kill()
        self.node = second
        names = [f"prod-{number}" for number in range(100)]
        self.assertEqual(second.request("DELETE", "/app/prod-deleted")[0], 204)
        self.change(names[0])
        second.put(HOOK, {"endpoint": self.receiver.url + "edited"})
        self.change(*names[1:])
        self.await_notified("prod-deleted", *names)
        self.assertNotIn("prod-idle", self.notified())


class PrefixesWithTokens(PolicyTest):
    def test_only_an_administrator_manages_it_and_a_chat_gets_approval_requests(self):
        chat = Receiver(self, status=200)
        arguments = ["/app/sh*", "team"]
        self.protect("--approvals", 1)
        self.assertIn("administrator", self.run_as("bob", 1, "hook", "add", *arguments, chat.url).stderr)
        self.run_as("admin", 0, "hook", "add", *arguments, "-", text=f"mattermost+{chat.url}hooks/hunter2")
        for command in "test", "delete":
            self.run_as("bob", 1, "hook", command, *arguments)
        self.assertEqual(json.loads(self.run_as("bob", 0, "hook", "list", "--json").stdout), {})
        self.assertNotIn("hunter2", self.run_as("admin", 0, "hook", "list", "--json", "--show-secrets").stdout)
        self.run_as("admin", 0, "hook", "test", *arguments)
        self.assertIn("/app/sh*", chat.await_next().json()["text"])
        self.report("web1")
        self.propose()
        self.assertIn(f"nesoi approve {SHOP}", chat.await_next().json()["text"])

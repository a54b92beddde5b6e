# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The Authorization value of a web-hook."""

import contextlib
import json
import sqlite3

from support.client.changes import SHOP, ChangeTest
from support.processes import LIMIT
from support.receiver import Receiver

HOOK = f"{SHOP}/web-hooks/mine"
TOKEN = "Zq7hidden"
VALUE = f"Bearer {TOKEN}"
SECRET = "a secret that is long enough"


class Authorization(ChangeTest):
    def setUp(self):
        super().setUp()
        self.node.kill()
        self.audit = self.folder / "audit.log"
        self.node = self.start_node("--hook-timeout", int(LIMIT), "--audit-log", self.audit, "--log-level", "debug")
        self.receiver = Receiver(self, status=200)
        self.added = self.expect(0, "hook", "add", SHOP, "mine", self.receiver.url, "--json",
                                 "--authorization-file", "-", text=VALUE + "\n")

    def sent_value(self, receiver: Receiver | None = None) -> str | None:
        self.expect(0, "hook", "test", HOOK)
        return (receiver or self.receiver).notifications[-1].headers["Authorization"]

    def test_it_is_sent_and_never_shown(self):
        self.receiver.status, self.receiver.text = 401, f"{VALUE} is wrong".encode()
        self.node.put(SHOP, {"config": 1})
        self.assertEqual(self.receiver.await_next().headers["Authorization"], VALUE)
        document = json.dumps(self.node.get(HOOK) | {"nesoi_authorization": VALUE + "2"})
        results = [self.added, self.expect(0, "put", HOOK, "--dry-run", text=document),
                   self.expect(0, "put", HOOK, text=document), self.expect(0, "history", HOOK, "--show-secrets"),
                   self.expect(0, "hook", "list", "--json", "--show-secrets"),
                   self.expect(1, "hook", "test", HOOK, "--json")]
        shown = [result.stdout + result.stderr for result in results] + [self.node.log(), self.audit.read_text()]
        for path in (HOOK, f"{SHOP}/web-hooks", "/web-hooks", f"{HOOK}/deliveries", f"{HOOK}/history/previous",
                     "/export", "/history?keys=true", "/search?q=authorization", "/search?q=whsec", "/status"):
            shown.append(json.dumps(self.node.get(path)))
        self.assertNotRegex("".join(shown), f"{TOKEN}|whsec")
        self.assertEqual(self.node.get(f"/search?q={TOKEN}")["resources"], [])
        self.assertEqual((self.node.get(HOOK)["nesoi_authorization"], self.node.get(HOOK).get("secret")), (True, None))

    def test_it_is_stored_where_released_nodes_hide_it(self):
        with contextlib.closing(sqlite3.connect(self.node.data_file)) as data_file:
            stored = json.loads(data_file.execute("SELECT body FROM resource WHERE path = ?", [HOOK]).fetchone()[0])
        self.assertEqual(stored.keys(), {"_seen", "endpoint", "name", "nesoi_authorization", "secret"})
        self.assertIs(stored["nesoi_authorization"], True)

    def test_a_change_of_other_attributes_keeps_it(self):
        shown = json.loads(self.expect(0, "get", HOOK, "--json").stdout)
        self.expect(0, "put", HOOK, text=json.dumps(shown | {"secret": SECRET}))
        self.node.put(HOOK, self.node.get(HOOK) | {"owner": "ops"})
        self.assertEqual(self.sent_value(), VALUE)
        self.assertIn("webhook-signature", self.receiver.notifications[-1].headers)
        self.expect(0, "undo", HOOK)
        self.assertEqual(self.expect(0, "import", "-", text=self.expect(0, "export").stdout).stderr, "")
        self.assertEqual(self.sent_value(), VALUE)
        without = json.dumps(self.node.get(HOOK) | {"nesoi_authorization": False})
        self.assertIn("loses its Authorization", self.expect(0, "put", HOOK, text=without).stderr)
        self.assertIsNone(self.sent_value())
        self.assertIn("webhook-signature", self.receiver.notifications[-1].headers)

    def test_no_writer_can_lead_it_to_another_endpoint(self):
        other = Receiver(self)
        for url in other.url, self.receiver.url + "other", self.receiver.url + "?a":
            status, body = self.node.request("PUT", HOOK, self.node.get(HOOK) | {"endpoint": url, "secret": False})
            self.assertEqual(status, 400)
            self.assertIn(b"because the endpoint changes", body)
        self.receiver.status, self.receiver.fields = 307, {"Location": other.url + TOKEN}
        self.assertNotIn(TOKEN, self.expect(1, "hook", "test", HOOK).stderr)
        self.assertEqual(other.notifications, [])

        moved = self.expect(0, "export").stdout.replace(self.receiver.url, other.url)
        self.assertIn("no Authorization header", self.expect(0, "import", "-", text=moved).stderr)
        self.assertIsNone(self.sent_value(other))
        self.node.put(HOOK, {"endpoint": other.url, "nesoi_authorization": "Bearer other"})
        self.assertEqual(self.sent_value(other), "Bearer other")
        first = self.node.get(f"{HOOK}/history")[-1]["etag"].strip('"')
        self.assertIn("loses its Authorization", self.expect(0, "undo", HOOK, first).stderr)
        self.receiver.status = 200
        self.assertIsNone(self.sent_value())

    def test_that_of_a_chat_belongs_to_its_hidden_address(self):
        self.node.put(HOOK, {"endpoint": f"mattermost+{self.receiver.url}hooks/a", "nesoi_authorization": VALUE})
        shown = self.node.put(HOOK, self.node.get(HOOK))
        self.assertEqual(self.sent_value(), VALUE)
        self.assertEqual(self.node.request("PUT", HOOK, shown | {"endpoint": shown["endpoint"] + "hooks/b"})[0], 400)

    def test_bad_values_are_refused_without_being_repeated(self):
        hook = {"name": "new", "endpoint": self.receiver.url}
        values = "", True, 1, None, f"{VALUE}\r\nX: y", VALUE + "é", VALUE * 999, f"Authorization: {VALUE}"
        wrong = [{"nesoi_authorization": value} for value in values]
        for more in *wrong, {"nesoi_authorization": VALUE, "endpoint": self.receiver.url.replace("//", "//me:pw@")}:
            status, body = self.node.request("PUT", f"{SHOP}/web-hooks/new", hook | more)
            self.assertEqual((status, TOKEN.encode() in body), (400, False), more)
        self.expect(2, "hook", "add", SHOP, "new", "-", "--authorization-file", "-", text=VALUE)

    def test_headers_get_a_warning(self):
        hook = json.dumps({"name": "b", "endpoint": self.receiver.url, "headers": {"Authorization": "Bearer abc"}})
        self.assertIn("never sent", self.expect(0, "put", f"{SHOP}/web-hooks/b", text=hook).stderr)

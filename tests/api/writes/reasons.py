# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The reason of a change stays with its version."""

import contextlib
import json
import sqlite3

from support.patience import eventually
from support.processes import LIMIT, Node
from support.receiver import Receiver
from support.transfers import TransferTest, applications, export_of

SHOP = "/app/shop"
HOST = "/srv/shop/web1"
TEXT = 'größer "pool"\t\\ 🙂'


class Reasons(TransferTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_node("--hook-timeout", int(LIMIT), "--max-storage", 100_000)

    def write(self, status: int, method: str, target: str, body: object, reason: str | bytes):
        body = json.dumps(body).encode() if isinstance(body, dict) else body
        reason = reason.encode() if isinstance(reason, str) else reason
        return self.send(status, self.node, method, target, body, {"Nesoi-Reason": reason})

    def put_shop(self, status: int, config: object, reason: str | bytes):
        return self.write(status, "PUT", SHOP, {"name": "shop", "config": config}, reason)

    def reasons(self, path: str = "", node: Node | None = None) -> list:
        """Returns the oldest first."""
        return [version.get("reason") for version in reversed((node or self.node).get(f"{path}/history"))]

    def test_each_write_takes_one(self) -> None:
        stream = self.enterContext(self.begin(self.node, "GET", "/events").getresponse())
        self.put_shop(201, {}, TEXT)
        self.write(200, "PATCH", SHOP, {"config": {"a": 1}}, "patch")
        self.put_shop(200, 2, "")
        self.write(200, "PUT", f"{SHOP}/config", b"3", "x" * 1000)
        self.write(204, "DELETE", SHOP, None, "delete")
        self.write(201, "POST", "/app/other/web-hooks", {"name": "mine", "endpoint": "http://127.0.0.1:1/"}, "hook")
        self.write(200, "POST", "/import", export_of(applications(2)), "import")
        expected = [TEXT, "patch", None, "x" * 1000, "delete", "hook", "import", "import"]
        events = (json.loads(line[6:]) for line in stream if line.startswith(b'data: {"by"'))
        self.assertEqual([next(events).get("reason") for _ in expected], expected)
        self.node.kill()
        self.node.start()
        self.assertEqual(self.reasons(), expected)
        self.assertEqual(self.reasons(SHOP), expected[:5])

    def test_is_one_line_of_text(self) -> None:
        for reason in b"x" * 1001, b"caf\xe9", "a\u0085b", "a\u2028b":
            self.assertEqual(self.put_shop(400, 1, reason).json()["type"], "urn:nesoi:problem:bad-reason")
            self.write(400, "POST", "/import", export_of(applications(1)), reason)
        self.assertEqual(self.reasons(), [])

    def test_a_heartbeat_has_none(self) -> None:
        stream = self.enterContext(self.begin(self.node, "GET", "/events?refreshes=true").getresponse())
        self.write(201, "PUT", HOST, {"name": "web1", "endpoints": {}}, "new")
        self.write(200, "PUT", HOST, {"name": "web1", "endpoints": {}}, "again")
        events = (json.loads(line[6:]) for line in stream if line.startswith(b'data: {"by"'))
        self.assertEqual([next(events).get("reason") for _ in range(2)], ["new", None])
        self.assertEqual(self.reasons(HOST), ["new"])

    def test_in_the_body_of_a_maintenance_becomes_one_line(self) -> None:
        self.node.put(HOST, {"endpoints": {}})
        self.node.put(f"{HOST}/maintenance", {"reason": "größer\x1b[2J\r\n\x9b\u2028\ta\0😀"})
        self.assertEqual(self.node.get(f"{HOST}/maintenance")["reason"], "größer [2J    \ta 😀")

    def test_counts_for_the_storage_but_stops_no_heartbeat(self) -> None:
        host = {"name": "web1", "endpoints": {}}
        self.node.put(HOST, host)
        self.node.put(SHOP, {"config": 1})
        size = 100_000
        while self.node.request("PUT", "/app/filler", {"name": "filler", "config": "x" * size})[0] == 507:
            size -= 200
        self.put_shop(507, 2, "x" * 1000)
        self.write(507, "POST", "/import", export_of({SHOP: {"name": "shop", "config": 2}}), "x" * 1000)
        self.write(200, "PUT", HOST, host, "x" * 1000)
        self.put_shop(200, 2, "")

    def start_receiver(self) -> Receiver:
        receiver = Receiver(self)
        eventually("the node leads", lambda: self.node.get("/cluster")["leader"])
        self.node.put(f"{SHOP}/web-hooks/mine", {"endpoint": receiver.url})
        return receiver

    def test_is_in_notifications(self) -> None:
        receiver = self.start_receiver()
        for status, method, reason in (201, "PUT", TEXT), (200, "PUT", ""), (204, "DELETE", "gone"):
            self.write(status, method, SHOP, {"name": "shop", "config": status}, reason)
            self.assertEqual(receiver.await_next().json().get("reason"), reason or None)

    def test_an_emergency_is_marked_beside_it(self) -> None:
        self.node.put("/policies/prod", {"covers": SHOP})
        receiver = self.start_receiver()
        stream = self.enterContext(self.begin(self.node, "GET", "/events").getresponse())
        events = (json.loads(line[6:]) for line in stream if line.startswith(b'data: {"by"'))
        for status, method, mark in (201, "PUT", None), (200, "PUT", True), (204, "DELETE", True):
            fields = {"Nesoi-Reason": "outage"} | ({"Nesoi-Emergency": "true"} if mark else {})
            self.send(status, self.node, method, SHOP, json.dumps({"name": "shop", "config": status}), fields)
            for shown in receiver.await_next().json(), next(events), self.node.get(f"{SHOP}/history")[0]:
                self.assertEqual((shown["reason"], shown.get("emergency")), ("outage", mark))
        eventually("both are logged", lambda: self.node.log().count("in an emergency") == 2)
        self.assertNotIn("outage", self.node.log())

    def test_reaches_other_nodes_and_their_copy_of_the_history(self) -> None:
        self.put_shop(201, 1, "first")
        self.put_shop(200, 2, "second")
        other = self.start_node("--seed", f"127.0.0.1:{self.node.port}")
        self.put_shop(200, 3, "third")
        eventually("it has all versions", lambda: len(self.query(other, "SELECT DISTINCT time FROM log")) == 3)
        self.node.kill()
        self.assertEqual(self.reasons(SHOP, other), ["first", "second", "third"])

    def test_comes_from_a_member_that_alone_has_the_version(self) -> None:
        self.put_shop(201, 1, "first")
        self.put_shop(200, 2, "second")
        other = self.start_node("--seed", f"127.0.0.1:{self.node.port}")
        eventually("it has all versions", lambda: len(self.query(other, "SELECT DISTINCT time FROM log")) == 2)
        self.query(other, "DELETE FROM log WHERE time = (SELECT min(time) FROM log)")
        eventually("it shows both reasons", lambda: self.reasons(SHOP, other) == ["first", "second"])

    def test_returns_with_a_backup(self) -> None:
        self.put_shop(201, 1, "first")
        self.put_shop(200, 2, "second")
        self.query(self.node, f"VACUUM INTO '{self.folder}/backup.db'")
        backup = (self.folder / "backup.db").read_bytes()
        self.put_shop(200, 3, "third")
        self.write(200, "POST", "/restore", backup, "back")
        self.assertEqual(self.reasons(SHOP), ["first", "second", "third", "back"])
        self.node = self.start_node()
        self.write(200, "POST", "/restore", backup, "new cluster")
        self.assertEqual(self.reasons(SHOP), ["first", "second"])

    def query(self, node: Node, statement: str) -> list:
        with contextlib.closing(sqlite3.connect(node.data_file, timeout=LIMIT, isolation_level=None)) as file:
            return file.execute(statement).fetchall()

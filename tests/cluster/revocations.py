# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Tokens that are deleted on one node and changed on another one."""

import json
import socket
import sqlite3
import struct
import subprocess
import tempfile
import zlib
from contextlib import closing
from pathlib import Path

from support.namespaces.network import inside
from support.namespaces.node import LOOPBACK, PORT, Node
from support.namespaces.scenario import Scenario
from support.namespaces.tokens import (accepts, await_equal_tokens, await_revoked, await_valid, put_token,
                                       revocation_path, rotate)
from support.namespaces.workload import await_later_time
from support.patience import PATIENCE, eventually


def _drop_fields(node: Node) -> None:
    """Changes the tokens of a stopped node to what they would be if they had arrived in format 2."""
    with closing(sqlite3.connect(node.data_file)) as file, file:
        rows = file.execute("SELECT seq, time, author, changed_at, replaces, kind, path, client, body FROM log "
                            "WHERE path LIKE '/tokens/%'").fetchall()
        for row in rows:
            checksum = zlib.crc32(struct.pack(">qqqqqB", *row[:6]) + "\0".join(row[6:]).encode())
            file.execute("UPDATE log SET fields = NULL, checksum = ? WHERE seq = ?", (checksum, row[0]))


def _send(node: Node, secret: str, target: str, *fields: str) -> socket.socket:
    with inside(node.host.namespace):
        client = socket.create_connection((LOOPBACK, PORT), timeout=PATIENCE)
    lines = [f"GET {target} HTTP/1.1", "Host: node", f"Authorization: Bearer {secret}", "Connection: close", *fields]
    client.sendall("\r\n".join([*lines, "", ""]).encode())
    return client


def _read_until(client: socket.socket, text: bytes | None = None) -> bytes:
    """Without a text, reads until the node closes the connection."""
    received = b""
    while (text is None or text not in received) and (part := client.recv(65536)):
        received += part
    return received


class Revocations(Scenario):
    def setUp(self) -> None:
        self._folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run([self.program, "--new-cluster-key", self._folder / "key"], check=True)
        self._settings = {"NESOI_CLUSTER_KEY_FILE": str(self._folder / "key"), "NESOI_GOSSIP_INTERVAL": "100"}

    def test_an_edit_in_a_partition_does_not_bring_a_secret_back(self):
        with self.cluster(3, self._settings) as cluster:
            a, b, c = nodes = cluster.nodes
            old = {name: put_token(a, name) for name in ("deleted", "rotated", "untouched")}
            for secret in old.values():
                await_valid(nodes, secret)

            cluster.split([a, b], [c])
            a.delete("/tokens/deleted")
            a.delete("/tokens/rotated")
            put_token(a, "rotated")
            first = put_token(a, "twice")
            cluster.await_rounds(2)
            second = put_token(c, "twice")
            for name in old:
                self.assertIsNone(put_token(c, name))
            tag = c.ask("GET", "/app").fields["ETag"]
            stream = self.enterContext(_send(c, old["deleted"], "/events"))
            poll = self.enterContext(_send(c, old["rotated"], "/app", f"If-None-Match: {tag}", "Prefer: wait=300"))
            events = self.enterContext(_send(c, c.token, "/events"))
            eventually("the clients wait",
                       lambda: c.metric("nesoi_event_streams") == 2 and c.metric("nesoi_waiting_reads") == 1)

            cluster.split(nodes)
            await_revoked(nodes, "deleted")
            await_revoked(nodes, "rotated")
            await_valid(nodes, second)
            self.assertIn(b" 200 ", _read_until(stream))
            self.assertIn(b"token-changed", _read_until(poll))
            await_equal_tokens(nodes)
            self.assertIn("The token rotated has no valid secret", a.log())

            new = put_token(b, "rotated")
            await_valid(nodes, new)
            b.put("/app/last", {"name": "last", "config": 1})
            self.assertNotIn(b"_revoked", _read_until(events, b"/app/last"))
            self.assertEqual(c.stop(), 0)
            c.start(self._settings)
            for node in nodes:
                self.assertEqual([accepts(node, secret) for secret in (*old.values(), first, second, new)],
                                 [False, False, True, False, True, True])

    def test_a_rotation_in_a_partition_does_not_resume_an_overlap(self):
        with self.cluster(2, self._settings) as cluster:
            a, b = nodes = cluster.nodes
            cluster.await_meeting()
            old = {name: put_token(a, name) for name in ("deleted", "ended", "unaware", "untouched")}
            await_equal_tokens(nodes)
            for name in old:
                await_valid(nodes, rotate(a, name))

            # Without the fields, the node revokes the old secrets. It disregards that when the fields arrive.
            self.assertEqual(a.stop(), 0)
            _drop_fields(a)
            cluster.split([a], [b])
            a.start(self._settings)
            self.assertFalse(any(accepts(a, secret) for secret in old.values()))
            rotate(a, "unaware", overlap=0)
            await_later_time(b, [a])
            newest = [rotate(b, "unaware")]
            cluster.split(nodes)
            for name in "deleted", "ended", "untouched":
                await_valid(nodes, old[name])

            cluster.split([a], [b])
            eventually("each node leads itself", lambda: all(node.leader() == node.id for node in nodes))
            a.delete("/tokens/deleted")
            put_token(a, "deleted")
            rotate(a, "ended", overlap=0)
            await_later_time(b, [a])
            newest += [rotate(b, name) for name in ("deleted", "ended", "untouched")]
            cluster.split(nodes)
            for secret in newest:
                await_valid(nodes, secret)

            def valid_on(node: Node) -> list[str]:
                return [name for name, secret in old.items() if accepts(node, secret)]

            self.assertEqual(valid_on(a), ["untouched"])
            eventually("the other node agrees", lambda: valid_on(b) == ["untouched"])

    def test_a_revocation_ends_an_overlap_although_a_later_one_is_disregarded(self):
        with self.cluster(3, self._settings) as cluster:
            a, b, c = nodes = cluster.nodes
            cluster.await_meeting()
            old = put_token(a, "t")
            await_valid(nodes, old)
            cluster.split([a, b], [c])
            c.delete("/tokens/t")
            put_token(c, "t")
            await_later_time(a, [c])
            new = rotate(a, "t")
            await_valid([a, b], new)
            self.assertEqual(a.stop(), 0)
            _drop_fields(a)
            a.start(self._settings)
            await_valid([a], old)
            self.assertEqual(b.stop(), 0)

            # While this node cannot write, it does not find the two revocations itself.
            with closing(sqlite3.connect(c.data_file, timeout=PATIENCE)) as file:
                file.execute("BEGIN IMMEDIATE")
                cluster.split(nodes)
                eventually("the deleted secret is refused", lambda: not accepts(a, old))
            self.assertTrue(accepts(a, new))

    def test_clients_can_neither_see_nor_undo_a_revocation(self):
        with self.cluster(1, self._settings) as cluster:
            [node] = cluster.nodes
            secret = put_token(node, "t")
            before = self._back_up(node)
            node.delete("/tokens/t")
            after = self._back_up(node)

            path = revocation_path(secret)
            document = {"name": path.removeprefix("/tokens/"), "allow": {}}
            for method, target, body in (("GET", path, None), ("DELETE", path, None),
                                         ("PUT", path, document),
                                         ("POST", "/import", {"nesoi_export": 1, "resources": {path: document}})):
                self.assertEqual(node.ask(method, target, body).status, 400, f"{method} {target}")
            self.assertIsNone(node.get(path + "/history"))
            for target in "/tokens", "/history", "/export", "/search?q=revoked":
                self.assertNotIn(b"_revoked", node.get(target), target)
            for kind, count in ("token", 0), ("tombstone", 1):
                self.assertEqual(node.metric(f'nesoi_store_resources{{kind="{kind}"}}'), count)

            self.assertEqual(self._restore(node, before), {"/tokens/t": "revoked"})
            undone = json.loads(node.put("/tokens/t", node.get("/tokens/t/history/previous")))["token"]
            self.assertEqual([accepts(node, secret), accepts(node, undone)], [False, True])

            # All disks are lost, and a member that was cut off has edited the token.
            self._replace(node, before)
            put_token(node, "t")
            self.assertTrue(accepts(node, secret))
            self._restore(node, after)
            self.assertFalse(accepts(node, secret))

    def _back_up(self, node: Node) -> Path:
        copy = self._folder / f"{len(list(self._folder.iterdir()))}.db"
        self.assertEqual(node.stop(), 0)
        node.copy_data_file(copy)
        node.start(self._settings)
        return copy

    def _replace(self, node: Node, data_file: Path) -> None:
        self.assertEqual(node.stop(), 0)
        node.replace_data_file(data_file)
        node.start(self._settings)

    def _restore(self, node: Node, backup: Path) -> dict[str, str]:
        answer = node.ask("POST", "/restore?prune=true", backup.read_bytes())
        self.assertEqual(answer.status, 200, answer.body)
        return json.loads(answer.body)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Damage in a data file does not spread. See docs/reference/data-file.md#damage-while-a-node-runs."""

import contextlib
import re
import sqlite3
import subprocess
import urllib.parse

from support.fleets import NAMES, SecureFleetTest
from support.needs import needs
from support.patience import eventually
from support.processes import Node
from support.rollouts import ROLLOUT_LIMIT, RolloutTest

FAST = "--gossip-interval", 100


def damage(node: Node, change: str, text: str = "text-b") -> None:
    """Changes the rows with this text, but not their checksums."""
    with contextlib.closing(sqlite3.connect(node.data_file, timeout=60)) as file, file:
        assert file.execute(f"UPDATE log SET {change} WHERE instr(body, ?)", [text]).rowcount > 0


def await_report(node: Node, damaged: Node) -> None:
    eventually("the status shows the damage", lambda: [f"127.0.0.1:{damaged.port}"] == [
        entry["details"]["address"] for entry in node.get("/status")["entries"]
        if entry["type"] == "node-file-damaged"])


@needs("long")
class DamagedHistory(RolloutTest):
    def store(self, node: Node, name: str = "shop", copies: int = 1) -> str:
        """Writes three versions, and returns the target of an export with the second one."""
        times = [node.put(f"/app/{name}?copies={copies}", {"name": name, "config": {"v": f"text-{letter}"}})
                 ["updated_at"] for letter in "abc"]
        return f"/history?path=/app/{name}&at={urllib.parse.quote(times[1])}"

    def assert_undone(self, node: Node, name: str = "shop") -> None:
        result = self.call(node, "undo", f"/app/{name}")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(node.get(f"/app/{name}")["config"], {"v": "text-b"})

    def test_each_column_comes_from_another_node(self):
        node, other = self.start_cluster(FAST, FAST)
        eventually("both have compared their data", lambda: all("Copied the" in one.log() for one in (node, other)))
        changes = {"body": "replace(body, 'text-b', 'text-f')", "time": "time - 1", "changed_at": "changed_at - 1",
                   "author": "author + 1", "replaces": "0", "kind": "2", "path": "'/app/body'", "client": "'x'",
                   "fields": "x'00'"}
        for column, value in changes.items():
            with self.subTest(column):
                export = self.store(node, column, copies=2)
                histories = {asked: asked.get("/history?keys=true") for asked in (node, other)}
                damage(node, f"{column} = {value}")
                for asked, history in histories.items():
                    self.assertIn(b"text-b", self.send(asked, 200, "GET", export).body)
                    self.assertEqual(asked.get("/history?keys=true"), history)
                self.assert_undone(node, column)
                eventually("both have the undo", lambda: other.get(f"/app/{column}")["config"] == {"v": "text-b"})
        await_report(other, node)
        self.assertEqual(node.log().count("is damaged (row "), 1)

    def test_an_unreadable_page_comes_from_another_node(self):
        node, other = self.start_cluster(FAST, FAST)
        self.store(node, copies=2)
        for number in range(5):  # Later writes need only the last page.
            node.put(f"/app/filler{number}", {"config": "x" * 3000})
        with contextlib.closing(sqlite3.connect(node.data_file, timeout=60)) as database:
            eventually("the pages are in the file",
                       lambda: database.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0] == 0)
        with node.data_file.open("r+b") as file:
            pages = file.read()
            for start in {found.start() // 4096 * 4096 for found in re.finditer(b"text-b", pages)}:
                if pages[start] == 13:  # A leaf of a table
                    file.seek(start)
                    file.write(b"\0")
        self.assertEqual(node.get("/app/shop/history/previous")["config"], {"v": "text-b"})
        await_report(other, node)

    def test_a_new_node_copies_the_good_version(self):
        old = self.start_cluster([*FAST, "--priority", 9], FAST)  # The first one is asked first.
        self.store(old[0], copies=2)
        damage(old[0], "body = replace(body, 'text-b', 'text-f')")
        new = self.start_node(*FAST, "--seed", f"127.0.0.1:{old[0].port}", "--seed", f"127.0.0.1:{old[1].port}")
        eventually("the history is copied", lambda: "Copied the history" in new.log())
        await_report(new, old[0])
        for node in old:
            node.kill()
        self.assertEqual(new.get("/app/shop/history/previous")["config"], {"v": "text-b"})

    def test_the_only_copy_becomes_a_gap_and_enters_no_backup(self):
        backups = self.folder / "backups"
        node = self.start_node("--backup-dir", backups, "--backup-every", "1s", "--backup-keep", 1)
        export = self.store(node)
        eventually("there is a backup", lambda: list(backups.glob("*.db")))
        damage(node, "body = replace(body, 'text-b', 'text-f')")
        self.assertIn("cannot be found", self.call(node, "undo", "/app/shop").stderr)
        self.send(node, 410, "GET", export)
        self.assertIn(b"text-c", self.send(node, 200, "GET", "/export").body)
        await_report(node, node)
        eventually("a backup fails", lambda: "failed its integrity check" in node.log())
        self.assertEqual({b"text-f" in file.read_bytes() for file in backups.glob("*.db")}, {False})


class DamagedLeader(SecureFleetTest):
    names = NAMES[:2]

    def start_nodes(self):
        subprocess.run([self.nesoid, "--new-secrets-key", self.folder / "secrets.key"], check=True)
        super().start_nodes("--secrets-key-file", self.folder / "secrets.key")

    def store_shop(self):
        self.run_nesoi("secret", "put", "db", "--copies", 3, text="200")
        self.put_file("shop", "text", 'return nesoi-secret(db) "$name text-b";\n')
        self.administer("policy", "set", "prod", "--covers", "/app/shop", "--auto-revert")

    def test_a_revert_finds_the_good_version_and_its_secret(self):
        good = self.leader.get("/app/shop")
        damage(self.leader, "body = replace(body, 'text-b', 'text-f')")
        with self.gate(self.names[0]), self.gate(self.names[1]):
            self.run_nesoi("secret", "rotate", "db", "--emergency", "--reason", "a leak", "--copies", 3, text="wrong")
            for name in self.names:
                self.await_start(name, "wrong")
            refused = self.call(None, "secret", "destroy", "db", good["nesoi_secrets"]["db"],
                                environment=self.environment)
            self.assertIn("Live instances", refused.stderr)
        eventually("the rotation is reverted",
                   lambda: self.leader.get("/app/shop")["nesoi_secrets"] == good["nesoi_secrets"], ROLLOUT_LIMIT)
        self.assertEqual(self.leader.get("/app/shop")["config"], good["config"])
        await_report(self.leader, self.leader)

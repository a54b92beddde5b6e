# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A backup returns into a running cluster."""

import contextlib
import json
import sqlite3
from datetime import UTC, datetime

from support.needs import needs
from support.patience import eventually
from support.transfers import TransferTest, applications, export_of

HOOK = "/app/shop/web-hooks/mine"
SECRET = "correct horse battery staple"


@needs("long")
class Restores(TransferTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_with_key()
        for version in (1, 2):
            self.node.put("/app/shop", {"config": version})
        self.node.put("/app/gone", {"config": 1})
        self.send(204, self.node, "DELETE", "/app/gone")
        self.node.put(HOOK, {"endpoint": "http://127.0.0.1:1/", "secret": SECRET})
        self.node.put("/srv/shop/db", {"endpoints": {}})

    def query(self, node, statement: str, *values: object) -> list:
        with contextlib.closing(sqlite3.connect(f"file:{self.folder}/{node.port}.db?mode=ro", uri=True)) as file:
            return file.execute(statement, values).fetchall()

    def back_up(self) -> bytes:
        backup = self.folder / "backup.db"
        backup.unlink(missing_ok=True)
        self.query(self.node, "VACUUM INTO ?", str(backup))
        return backup.read_bytes()

    def restore(self, backup: bytes, query: str = "", node=None) -> dict:
        """Also asserts that the preview says the same and changes nothing."""
        node = node or self.node
        rows = self.query(node, "SELECT count(*) FROM log")
        preview = self.send(200, node, "POST", f"/restore?dry_run=true{query}", backup).json()
        self.assertEqual(self.query(node, "SELECT count(*) FROM log"), rows)
        self.assertEqual(self.send(200, node, "POST", f"/restore?dry_run=false{query}", backup).json(), preview)
        self.assertEqual(self.spool_files(), [])
        return preview

    def test_wins_against_deletions_on_all_nodes(self) -> None:
        other = self.start_with_key("--seed", f"127.0.0.1:{self.node.port}")
        self.fill(self.node, applications(300, "x" * 5000))
        before, backup = self.node.get("/export")["resources"], self.back_up()
        eventually("the other node has all", lambda: other.get("/export")["resources"] == before)
        for path in before:
            self.send(204, other, "DELETE", path)
        eventually("all is deleted", lambda: not self.node.get("/export")["resources"])
        self.assertEqual(self.restore(backup), dict.fromkeys(before, "created"))
        eventually("the other node has all again", lambda: other.get("/export")["resources"] == before)
        self.assertIn(SECRET, self.query(other, "SELECT body FROM resource WHERE path = ?", HOOK)[0][0])
        self.assertEqual(self.restore(backup), {})

    def test_new_cluster_gets_versions_history_and_tokens(self) -> None:
        token = self.node.put("/tokens/ci", {"allow": {"/app": "read"}})["token"]
        new = self.start_with_key()
        self.assertEqual(self.restore(self.back_up(), node=new),
                         dict.fromkeys(["/app/shop", HOOK, "/srv/shop/db", "/tokens/ci"], "created"))
        self.assertEqual(self.send(200, new, "GET", "/app/shop", token=token).json(), self.node.get("/app/shop"))
        self.assertEqual(self.restore(self.back_up(), node=new), {})
        self.assertEqual(*([version["etag"] for version in node.get("/history")] for node in (new, self.node)))
        self.assertEqual(new.get("/app/gone/history/previous")["config"], 1)

    def test_deleted_secrets_do_not_return(self) -> None:
        secrets = {name: self.node.put(f"/tokens/{name}", {"allow": {"/": "read"}})["token"]
                   for name in ("deleted", "rotated", "changed")}
        backup = self.back_up()
        for name in ("deleted", "rotated"):
            self.send(204, self.node, "DELETE", f"/tokens/{name}")
        rotated = self.node.put("/tokens/rotated", {"allow": {"/": "read"}})["token"]
        self.node.put("/tokens/changed", {"allow": {}})
        self.assertEqual(self.restore(backup, "&prune=true"),
                         {"/tokens/changed": "replaced", "/tokens/deleted": "revoked", "/tokens/rotated": "revoked"})
        for status, token in [(401, secrets["deleted"]), (401, secrets["rotated"]), (200, secrets["changed"]),
                              (200, rotated)]:
            self.send(status, self.node, "GET", "/app/shop", token=token)

    def test_deletion_of_a_token_holds_in_any_order_of_backups(self) -> None:
        token = self.node.put("/tokens/ci", {"allow": {"/": "read"}})["token"]
        older = self.back_up()
        self.send(204, self.node, "DELETE", "/tokens/ci")
        newer, new = self.back_up(), self.start_with_key()
        self.restore(older, node=new)
        self.assertEqual(self.restore(newer, node=new), {"/tokens/ci": "deleted"})
        self.assertEqual(self.restore(older, node=new), {"/tokens/ci": "revoked"})
        self.send(401, new, "GET", "/app/shop", token=token)

    def test_one_path_and_pruning(self) -> None:
        backup = self.back_up()
        for path in ("/app/shop", "/app/gone", "/app/new"):
            self.node.put(path, {"config": 3})
        self.node.put("/srv/shop/web1", {"endpoints": {}, "ttl": 3600})
        self.assertEqual(self.restore(backup, "&path=/app/shop"), {"/app/shop": "replaced"})
        self.assertEqual(self.restore(backup), dict.fromkeys(["/app/gone", "/app/new", "/srv/shop/web1"], "kept"))
        for query in ("path=/app/new", "path=/app/shop&path=/app/new"):
            self.assertIn(b"/app/new", self.send(404, self.node, "POST", f"/restore?prune=true&{query}", backup).body)
        self.node.put("/tokens/new", {"allow": {}})
        self.assertEqual(self.restore(backup, "&prune=true"),
                         {"/app/gone": "deleted", "/app/new": "deleted", "/srv/shop/web1": "kept",
                          "/tokens/new": "kept"})
        self.assertEqual({name: app["config"] for name, app in self.node.get("/app").items()}, {"shop": 2})

    def test_dead_hosts_stay_dead_and_living_ones_stay(self) -> None:
        for name, ttl in (("dead", 0.01), ("deleted", 3600), ("moved", 3600)):
            self.node.put(f"/srv/web/{name}", {"endpoints": {}, "ttl": ttl})
        eventually("the host expires", lambda: "dead" not in self.node.alive_hosts("web"))
        backup = self.back_up()
        for name in ("dead", "deleted"):
            self.send(204, self.node, "DELETE", f"/srv/web/{name}")
        self.node.put("/srv/web/moved", {"endpoints": {"http": "http://127.0.0.1:2/"}, "ttl": 3600})
        self.assertEqual(self.restore(backup),
                         {"/srv/web/dead": "expired", "/srv/web/deleted": "created", "/srv/web/moved": "kept"})
        new = self.start_with_key()
        self.assertEqual(self.restore(backup, node=new)["/srv/web/dead"], "expired")
        for node in (self.node, new):
            eventually("only two are alive", lambda: node.alive_hosts("web") == ["deleted", "moved"])

    def test_host_that_died_after_the_backup_gets_no_new_ttl_on_a_new_node(self) -> None:
        host = json.dumps({"name": "kept", "endpoints": {}, "ttl": 3})
        for status in (201, 200):
            response = self.send(status, self.node, "PUT", "/srv/web/kept", host, {"Prefer": "keep-alive"})
        self.assertEqual(response.fields["Preference-Applied"], "keep-alive")
        backup = self.back_up()
        eventually("the host expires", lambda: not self.node.alive_hosts("web"))
        new = self.start_with_key()
        self.assertEqual(self.restore(backup, node=new)["/srv/web/kept"], "expired")
        self.assertEqual(new.alive_hosts("web"), [])

    def test_damaged_backup_changes_nothing(self) -> None:
        backup, new = self.back_up(), self.start_with_key()
        for body in (backup[:len(backup) // 2], backup.replace(b"battery", b"Battery"), export_of({}), b""):
            self.assertEqual(self.send(400, new, "POST", "/restore", body).json()["type"],
                             "urn:nesoi:problem:bad-backup")
        self.assert_holds(new, {})

    def test_misspelt_parameter_changes_nothing(self) -> None:
        new = self.start_with_key()
        for query in ("dry-run=true", "paths=/app/shop"):
            self.send(400, new, "POST", f"/restore?{query}", self.back_up())
        for query in ("dry-run=true", "dryRun=true", "path=/app/shop"):
            self.send(400, new, "POST", f"/import?{query}", export_of(applications(1)))
        self.assert_holds(new, {})

    def test_time_between_a_backup_and_the_loss_is_a_gap(self) -> None:
        def now() -> str:
            return f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%S.%f}"

        def gaps(node, time: str) -> list:
            return [gap["reason"] for gap in node.get(f"/history?at={time}&partial=true")["gaps"]]

        saved = now()
        self.node.kill()
        self.node = self.start_with_key("--data-file", self.folder / f"{self.node.port}.db",
                                        "--backup-dir", self.folder / "backups")
        eventually("there is a backup", lambda: list(self.folder.glob("backups/nesoi-*.db")))
        backup, lost = next(self.folder.glob("backups/nesoi-*.db")).read_bytes(), now()
        self.send(200, self.node, "POST", "/restore", backup)
        self.assertEqual(gaps(self.node, lost), [])

        first = self.start_with_key()
        second = self.start_with_key("--seed", f"127.0.0.1:{first.port}")
        self.restore(backup, node=first)
        eventually("both are equal", lambda: second.get("/export")["resources"] == first.get("/export")["resources"])
        for node in (first, second):
            eventually("the gap is known", lambda: gaps(node, lost) == ["not-restored"])
            eventually("other times have none", lambda: gaps(node, saved) == gaps(node, now()) == [])
        self.send(410, first, "GET", f"/history?at={lost}")

        partly = self.start_with_key()
        self.restore(backup, "&path=/srv", partly)
        self.assertEqual(gaps(partly, saved), ["not-restored"])

    def test_empty_backup_is_no_success(self) -> None:
        filled, self.node = self.node, self.start_with_key()
        self.assertIn("older backup", self.send(400, filled, "POST", "/restore", self.back_up()).json()["detail"])

    def test_open_node_says_that_it_takes_no_tokens(self) -> None:
        self.node.put("/tokens/ci", {"allow": {}})
        response = self.send(200, self.start_node(), "POST", "/restore", self.back_up())
        self.assertIn("Tokens are left out", response.fields["Nesoi-Warning"])
        self.assertNotIn("/tokens/ci", response.json())

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Restores and imports bring secrets and pins back, but no destroyed version."""

import contextlib
import sqlite3

from support.needs import needs
from support.patience import eventually
from support.processes import Node
from support.transfers import Response, export_of

from .secret_nodes import SecretsTest, ciphertext, is_on_disk, read_only

SHOP = "/app/shop"
REFERENCE = {"config": {"password": "nesoi-secret(db)"}}
OLD_INSTANCE = {"endpoints": {}, "using": {SHOP: "2026-01-01 00:00:00.000000"}}
IGNORE = "&ignore_lost_secrets=true"


def pins_of(*paths: str) -> dict:
    return {path.split("/")[2]: path.split("/")[3] for path in paths}


class ShopTest(SecretsTest):
    """The application shop pins the secret db."""

    def setUp(self) -> None:
        super().setUp()
        self.db = self.put_secret("db", "first")
        self.node.put(SHOP, REFERENCE)

    def rotate(self) -> str:
        path = self.put_secret("db", "second")
        self.node.put(SHOP, REFERENCE | {"nesoi_secrets": pins_of(path)})
        return path


@needs("long")
class Restores(ShopTest):
    def back_up(self) -> bytes:
        file = self.folder / "backup.db"
        file.unlink(missing_ok=True)
        with read_only(self.node) as source, contextlib.closing(sqlite3.connect(file)) as copy:
            source.backup(copy)
        return file.read_bytes()

    def restore(self, node: Node, backup: bytes, query: str = "", status: int = 200) -> Response:
        """Also asserts that the preview says the same, and that neither it nor a refusal changes anything."""
        before = self.rows(node)
        preview = self.send(status, node, "POST", f"/restore?dry_run=true{query}", backup)
        self.assertEqual(self.rows(node), before)
        response = self.send(status, node, "POST", f"/restore?dry_run=false{query}", backup)
        self.assertEqual(*((one.body, one.fields["Nesoi-Warning"]) for one in (preview, response)))
        self.assertTrue(status == 200 or self.rows(node) == before)
        return response

    @staticmethod
    def rows(node: Node, paths: str = "*") -> list:
        with read_only(node) as file:
            return sorted(file.execute("SELECT path, time, author, body FROM log WHERE path GLOB ?", (paths,)))

    def test_a_new_cluster_with_another_cluster_key_gets_versions_and_tombstones(self) -> None:
        gone = self.put_secret("db", "gone")
        self.destroy(gone)
        eventually("it is erased", lambda: len(self.rows(self.node, gone)) == 1)
        backup = self.back_up()
        (self.folder / "cluster.key").unlink()
        new = self.start_with_secrets(self.new + self.old)
        self.assertNotEqual(new.token, self.node.token)
        self.assertEqual(self.restore(new, backup).json(), {SHOP: "created", self.db: "created"})
        self.assertEqual(self.rows(new), self.rows(self.node))
        self.assertEqual(self.send(200, new, "GET", self.db).body, b"first")
        self.send(410, new, "GET", gone)
        with read_only(new) as file:  # No instance can get the application before its secret.
            self.assertEqual(file.execute("SELECT path FROM log ORDER BY seq").fetchall()[-1], (SHOP,))
        later = self.put_secret("later", "stays", new)
        self.assertEqual(self.restore(new, backup, "&prune=true").json(), {})
        self.send(200, new, "GET", later)

    def test_paths_select_secrets_and_an_application_brings_its_own(self) -> None:
        second, other, third = (self.put_secret(name, "value") for name in ("db", "db2", "mail"))
        backup, new = self.back_up(), self.start_with_secrets(self.old)
        for path, restored in ((SHOP, [SHOP, self.db]), ("/secrets/db", [second]), (other, [other]),
                               ("/secrets", [third])):
            self.assertEqual(self.restore(new, backup, f"&path={path}").json(), dict.fromkeys(restored, "created"))
        self.restore(new, backup, "&path=/secrets/d", 404)

    def test_names_each_missing_key_before_it_writes(self) -> None:
        self.set_keys(self.new + self.old, self.node)
        mail = self.put_secret("mail", "value")
        new_id, old_id = self.keys_of(self.node) or []
        backup = self.back_up()
        detail = self.restore(self.start_with_key(), backup, status=409).json()["detail"]
        self.assertIn(", ".join(sorted([old_id, new_id])), detail)
        new = self.start_with_secrets(self.new)
        self.assertRegex(self.nesoi_says(1, "restore", self.folder / "backup.db", SHOP, node=new),
                         f"keys: {old_id}\\. .*--secrets-key-file.*--ignore-lost-secrets")
        output = self.nesoi_says(0, "restore", self.folder / "backup.db", "--ignore-lost-secrets", node=new)
        for part in (f"created {SHOP}", f"created {mail}", f"unreadable {self.db}", "whose key is lost",
                     f"Instances cannot get these versions of secrets: {self.db} in {SHOP}"):
            self.assertIn(part, output)

    def test_a_reencrypted_version_needs_no_old_key(self) -> None:
        backup, text = self.back_up(), ciphertext(self.node, self.db)
        self.set_keys(self.new + self.old, self.node)
        self.send(200, self.node, "POST", "/secret-keys/reencrypt")
        self.set_keys(self.new, self.node)
        self.await_erasure(text, self.node)
        self.send(204, self.node, "DELETE", SHOP)
        self.assertEqual(self.restore(self.node, backup).json(), {SHOP: "created"})
        self.assertFalse(is_on_disk(self.node, text))

    def test_keeps_the_pins_and_the_ordinary_text_of_the_backup(self) -> None:
        self.send(201, self.node, "PUT", "/app/text?pin=db:none", b'{"name": "text", "config": "nesoi-secret(db)"}')
        backup = self.back_up()
        self.rotate()
        self.node.put("/app/text", {"config": 1})
        self.assertEqual(self.restore(self.node, backup).json(), {SHOP: "replaced", "/app/text": "replaced"})
        self.assertEqual(self.node.get(SHOP)["nesoi_secrets"], pins_of(self.db))
        self.assertNotIn("nesoi_secrets", self.node.get("/app/text"))

    def test_a_destroyed_version_stays_destroyed_and_its_application_keeps_the_present_pin(self) -> None:
        backup, text = self.back_up(), ciphertext(self.node, self.db)
        second = self.rotate()
        self.destroy(self.db)
        self.await_erasure(text, self.node)
        self.assertEqual(self.restore(self.node, backup).json(), {self.db: "destroyed"})
        self.node.put(SHOP, {"config": ["changed", "nesoi-secret(db)"]})
        response = self.restore(self.node, backup)
        self.assertEqual(response.json(), {SHOP: "replaced", self.db: "destroyed"})
        self.assertIn(f"destroyed versions: {self.db} in {SHOP}", response.fields["Nesoi-Warning"])
        restored = self.node.get(SHOP)
        self.assertEqual((restored["config"], restored["nesoi_secrets"]), (REFERENCE["config"], pins_of(second)))
        self.send(410, self.node, "GET", self.db)
        self.assertFalse(is_on_disk(self.node, text))

        self.send(204, self.node, "DELETE", SHOP)
        self.assertIn(b"problem:secret-destroyed", self.restore(self.node, backup, status=409).body)
        self.assertIn("Instances cannot get", self.restore(self.node, backup, IGNORE).fields["Nesoi-Warning"])

    def test_a_rollout_returns_to_the_pin_of_the_backup(self) -> None:
        self.back_up()
        self.rotate()
        self.nesoi_says(0, "restore", self.folder / "backup.db", SHOP, "--rollout", "--allow-untested")
        self.assertEqual(self.node.get(SHOP)["nesoi_secrets"], pins_of(self.db))

    def test_a_destruction_in_the_backup_takes_effect(self) -> None:
        new = self.start_with_secrets(self.old)
        self.restore(new, self.back_up())
        text = ciphertext(new, self.db)
        self.destroy(self.db)
        response = self.restore(new, self.back_up())
        self.assertEqual(response.json(), {self.db: "deleted"})
        self.assertIn("Instances cannot get", response.fields["Nesoi-Warning"])
        self.await_erasure(text, new)

    def test_an_open_node_leaves_secrets_out(self) -> None:
        response = self.restore(self.start_node(), self.back_up())
        self.assertEqual(response.json(), {SHOP: "created"})
        self.assertRegex(response.fields["Nesoi-Warning"], "Secrets are left out.*Instances cannot get")

    def test_old_instances_get_no_reference(self) -> None:
        backup, export = self.back_up(), self.send(200, self.node, "GET", "/export").body
        self.node.put(SHOP, {"config": 1})
        self.node.put("/srv/shop/old", OLD_INSTANCE)
        self.assertIn(b"problem:old-instances", self.restore(self.node, backup, status=409).body)
        self.assertIn(b"problem:old-instances", self.send(409, self.node, "POST", "/import", export).body)
        emergency = {"Nesoi-Emergency": "true", "Nesoi-Reason": "outage"}
        self.send(200, self.node, "POST", "/restore", backup, emergency)


class Imports(ShopTest):
    def test_keeps_pins_and_refuses_all_if_a_version_is_destroyed_or_missing(self) -> None:
        self.node.put("/app/a", {"config": 1})
        export = self.send(200, self.node, "GET", "/export").body
        self.rotate()
        self.assertEqual(self.send(200, self.node, "POST", "/import", export).json(), {SHOP: "replaced"})
        self.assertEqual(self.node.get(SHOP)["nesoi_secrets"], pins_of(self.db))
        self.destroy(self.db)
        self.assertEqual(self.send(200, self.node, "POST", "/import", export).json(), {})
        self.rotate()
        self.send(204, self.node, "DELETE", "/app/a")
        for node, kind in ((self.node, "secret-destroyed"), (self.start_with_secrets(self.old), "no-secret")):
            problem = self.send(409, node, "POST", "/import", export).json()
            self.assertEqual(problem["type"], f"urn:nesoi:problem:{kind}")
            self.assertRegex(problem["detail"], f"^{SHOP}: .*remove `nesoi_secrets`")
            self.send(404, node, "GET", "/app/a")

    def test_pins_a_new_reference_only_if_its_secret_exists(self) -> None:
        text = {"name": "text", "config": "nesoi-secret(other)"}
        export = export_of({"/app/text": text, "/app/new": REFERENCE | {"name": "new"}})
        warning = self.send(200, self.node, "POST", "/import", export).fields["Nesoi-Warning"]
        self.assertIn("The programs of /app/text get a reference as ordinary text", warning)
        self.assertEqual(self.node.get("/app/new")["nesoi_secrets"], pins_of(self.db))
        self.put_secret("other", "value")
        self.assertEqual(self.send(200, self.node, "POST", "/import", export).json(), {})
        self.assertEqual(self.node.get("/app/text").keys() - {"updated_at"}, text.keys())

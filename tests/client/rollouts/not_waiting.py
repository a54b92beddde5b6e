# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""--no-wait for the commands that take --rollout."""

import contextlib
import json
import sqlite3

from support.client.changes import SCHEMA, SHOP
from support.client.rollouts import NEVER, NEW, OLD, RolloutTest

NO_WAIT = ("--rollout", "--no-wait", "--bake", 0, "--timeout", NEVER)


class NotWaiting(RolloutTest):
    def setUp(self):
        super().setUp()
        self.files = self.folder / "config"
        self.files.mkdir()
        (self.files / "shop.yaml").write_bytes(NEW)

    def add_instance(self) -> None:
        self.report("web1", version=self.node.get(SHOP)["updated_at"])

    def assert_continues(self, expected: bytes) -> None:
        self.assertNotEqual(self.stored(), expected)
        self.report("web1", version=self.await_state("running"))
        self.expect(0, "rollout", SHOP)
        self.assertEqual(self.stored(), expected)

    def write_schema(self, **limits: int) -> None:
        schema = {"properties": {"pool": {"properties": {"max": limits}}}}
        (self.files / "shop.schema.json").write_text(json.dumps(schema))

    def assert_refused(self, message: str, *words: object) -> None:
        before = self.node.get("/export?path=/app")["resources"]
        self.assertIn(message, self.expect(1, *words, *NO_WAIT).stderr)
        self.assertEqual(self.node.get("/export?path=/app")["resources"], before)
        self.assertNotIn("state", self.rollout())

    def test_the_rollout_continues_without_the_command(self):
        backup = self.folder / "backup.db"
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as source, \
                contextlib.closing(sqlite3.connect(backup)) as copy:
            source.backup(copy)
        editor = self.editor(f'cp {self.file} "$0"')
        for words, expected in ((["set", SHOP, "pool.max=30"], OLD.replace(b"20", b"30")), (["undo", SHOP], OLD),
                                (["edit", SHOP], NEW), (["restore", backup, SHOP, "--yes"], OLD),
                                (["apply", self.files], NEW)):
            self.add_instance()
            self.assertIn("--no-wait requires --rollout", self.expect(2, *words, "--no-wait").stderr)
            self.assertNotIn("replaced", self.expect(0, *words, *NO_WAIT, environment=editor).stdout)
            self.assert_continues(expected)

    def test_apply_tells_a_pending_change_from_a_stored_one(self):
        self.assertIn(f"replaced {SHOP}\n", self.expect(0, "apply", self.files, *NO_WAIT, "--allow-untested").stdout)
        (self.files / "shop.yaml").write_bytes(OLD)
        self.add_instance()
        self.assertIn(f"pending {SHOP}\n", self.expect(0, "apply", self.files, *NO_WAIT).stdout)
        self.assertIn(f'"{SHOP}": "pending"', self.expect(0, "apply", self.files, *NO_WAIT, "--json").stdout)

    def test_apply_refuses_several_applications(self):
        self.add_instance()
        self.node.put("/app/old", {"config": {}})
        self.assert_refused("only if one application", "apply", self.files, "--prune", "/app/")
        (self.files / "mail.yaml").write_bytes(NEW)
        self.assert_refused("only if one application", "apply", self.files)

    def test_a_schema_can_change_only_before_the_rollout(self):
        self.add_instance()
        self.write_schema(maximum=100)
        self.assert_refused("at most 100", "apply", self.files)
        self.expect(0, "put", SCHEMA, self.files / "shop.schema.json")
        self.write_schema(minimum=1000)
        self.assert_refused("only after the rollout", "apply", self.files)
        self.expect(0, "apply", self.files)
        self.add_instance()
        self.assert_refused("only after the rollout", "undo", SHOP)
        self.write_schema(minimum=1)
        (self.files / "shop.yaml").write_bytes(OLD)
        self.assertIn(f"replaced {SCHEMA}\n", self.expect(0, "apply", self.files, *NO_WAIT).stdout)
        self.assert_continues(OLD)

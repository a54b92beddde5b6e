# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi restore, and the clients that run meanwhile."""

import json
import os
import time

from support.client.restores import SHOP, RestoreTest
from support.client.screen import Screen
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, MEMORY

QUESTION = "Restore this? [y/N]"


@needs("long")
class Restoring(RestoreTest):
    def in_terminal(self, line: str) -> Screen:
        return Screen(self, "env", f"NESOI_NODE={self.node.url}", f"NESOI_TOKEN_FILE={self.admin}",
                      f"nesoi={self.nesoi}", f"backup={self.backup}", "sh", "-c", line)

    def test_a_preview_changes_nothing_and_a_restore_does_it(self):
        self.node.put("/app/gone", {"config": 1})
        for name in ("changed", "revoked"):
            self.node.put(f"/tokens/{name}", {"allow": {"/app": "read"}})
        self.back_up()
        self.node.put(SHOP, {"config": "bad"})
        self.node.put("/app/new", {"config": 2})
        self.node.put("/tokens/changed", {"allow": {"/srv": "read"}})
        for path in ("/app/gone", "/tokens/revoked"):
            self.node.request("DELETE", path)
        preview = self.restore("--dry-run")
        differences = 'Changes to /app/shop:\n  "bad" → "good"\n\n'
        self.assertEqual(preview, "created /app/gone\nkept /app/new\nreplaced /app/shop\n\n" + differences +
                                  "Tokens that are restored:\nreplaced /tokens/changed\n\n"
                                  "Tokens that are not restored, because they were deleted or rotated:\n"
                                  "revoked /tokens/revoked\n\n"
                                  "Preview, nothing is written yet:\n  1 created\n  2 replaced\n"
                                  "  1 kept: not in the backup, or hosts that are alive\n"
                                  "  1 revoked: tokens whose secret stays revoked\n")
        self.assertEqual(self.configs(), {"shop": "bad", "new": 2})
        self.assertEqual(self.restore(),
                         preview.replace(differences, "").replace("Preview, nothing is written yet", "Restored"))
        self.assertEqual(self.configs(), {"shop": "good", "new": 2, "gone": 1})
        self.assertEqual(list(self.node.get("/tokens")), ["changed"])

    def test_paths_select_and_prune_deletes(self):
        for name in ("other", "new"):
            self.node.put(f"/app/{name}", {"config": 1})
        self.node.request("DELETE", "/app/new")  # A path of which the backup knows nothing is refused.
        self.back_up()
        for name in ("shop", "other", "new", "newer"):
            self.node.put(f"/app/{name}", {"config": "bad"})
        self.assertEqual(json.loads(self.restore(SHOP, "/app/new", "--prune", "--json")),
                         {SHOP: "replaced", "/app/new": "deleted"})
        self.try_restore(self.backup, "/app/newer&prune=true")
        self.assertEqual(self.configs(), {"shop": "good", "other": "bad", "newer": "bad"})
        self.assertEqual(self.restore(SHOP), "Nothing differs.\n")

    def test_a_terminal_shows_the_preview_and_asks(self):
        for number in range(25):
            self.node.put(f"/app/app{number}", {"config": 1})
            self.node.put(f"/tokens/token{number}", {"allow": {}})
        self.back_up()
        self.lose_disk()
        for line, answer, code, count in [("$nesoi restore $backup", "\n", 1, 0),
                                          ("cat $backup | $nesoi restore -", "y\n", 0, 26)]:
            screen = self.in_terminal(line)
            screen.await_text(QUESTION)
            self.assertIn("and 6 more", screen.text())
            self.assertEqual(screen.text().count("created /tokens/token"), 25)
            self.assertEqual(self.configs(), {})
            screen.type(answer)
            self.assertEqual((screen.exit_code(), len(self.configs())), (code, count), screen.text())

    def test_a_terminal_does_not_ask_with_yes_or_without_changes(self):
        self.back_up()
        self.node.request("DELETE", SHOP)
        for options, text in [("--dry-run", "Preview"), ("--yes", "Restored"), ("", "Nothing differs.")]:
            screen = self.in_terminal(f"$nesoi restore $backup {options}")
            self.assertEqual(screen.exit_code(), 0)
            self.assertIn(text, screen.text())

    def test_a_folder_means_its_newest_backup(self):
        folder = self.folder / "backups"
        folder.mkdir()
        self.assertEqual(self.try_restore(folder).returncode, 2)
        newest = folder / "nesoi-20261124T211333Z-0a.db"
        self.back_up(newest)
        self.node.put(SHOP, {"config": "bad"})
        for name in ("nesoi-20261124T211332Z-ff.db", "nesoi-20261125T000000Z-0a.db.part", "other.db"):
            self.back_up(folder / name)
        result = self.try_restore(folder)
        self.assertIn(f"{newest}.", result.stderr)
        self.assertEqual((result.returncode, self.configs()), (0, {"shop": "good"}))

    def test_a_backup_from_the_future_must_be_named(self):
        folder = self.folder / "backups"
        folder.mkdir()
        future = folder / time.strftime("nesoi-%Y%m%dT%H%M%SZ-0a.db", time.gmtime(time.time() + 30 * 86400))
        self.back_up(future)
        self.node.put(SHOP, {"config": "later"})
        self.back_up(folder / time.strftime("nesoi-%Y%m%dT%H%M%SZ-0a.db", time.gmtime()))
        for options in [], ["--dry-run"]:
            result = self.try_restore(folder, *options)
            self.assertRegex(result.stderr, f"{future} is dated ahead of the cluster's time.* Name the file")
            self.assertEqual((result.returncode, self.configs()), (2, {"shop": "later"}))
        self.assertEqual((self.try_restore(future).returncode, self.configs()), (0, {"shop": "good"}))

    def test_wrong_files_are_explained(self):
        self.back_up()
        export, link = self.folder / "export.json", self.folder / "link.db"
        export.write_bytes(self.node.request("GET", "/export")[1])
        link.symlink_to(self.node.data_file)
        for arguments, hint in [(["restore", export], f"nesoi import {export}"),
                                (["import", self.backup], f"nesoi restore {self.backup}"),
                                (["restore", self.admin], "is not a backup"),
                                (["restore", link], ".backup"),
                                (["restore", self.folder / "missing"], "cannot be read"),
                                (["restore", self.backup, "app"], "slash")]:
            result = self.call(self.node, *arguments)
            self.assertEqual(result.returncode, 2, arguments)
            self.assertIn(hint, result.stderr)

    def test_refusals_of_the_node_are_failures(self):
        self.back_up()
        self.node.request("DELETE", SHOP)
        without_token = self.call(self.node, "restore", self.backup)
        self.assertEqual(without_token.returncode, 1)
        self.assertIn("--token-file", without_token.stderr)
        os.truncate(self.backup, 5000)
        damaged = self.try_restore(self.backup)
        self.assertEqual((damaged.returncode, damaged.stdout, self.configs()), (1, "", {}), damaged.stderr)

    def test_an_old_node_is_named_or_skipped(self):
        old = self.serve_old_node()
        for size in (1, 600_000):  # It refuses a large body before it looks at the path.
            for name in "ab":
                self.node.put(f"/app/{name}", {"config": "x" * size})
            self.back_up()
            self.node.request("DELETE", SHOP)
            result = self.call(None, "restore", self.backup, *old)
            self.assertEqual(result.returncode, 1)
            self.assertIn("too old to restore a backup. Upgrade nesoid.", result.stderr)
            self.assertIn(f"created {SHOP}\n", self.restore(*old))


@needs("long")
class Following(RestoreTest):
    """nesoi run and nesoi watch, with a token of their own, get what a restore has written."""

    parent_folder = MEMORY

    def setUp(self):
        super().setUp()
        token, self.file = self.folder / "token", self.folder / "shop.json"
        token.write_text(self.node.put("/tokens/shop", {"allow": {"/app": "read", "/srv/shop": "write"}})["token"])
        self.instance = self.start_client(self.node, "--token-file", token, "run", "--app", f"shop={self.file}",
                                          "--srv", "shop/web1", "--ttl", "3", "--splay", "0", "--on-change", "restart",
                                          *self.program())
        self.copies = {self.folder / "document": SHOP, self.folder / "collection": "/app"}
        for copy, path in self.copies.items():
            self.start_client(self.node, "--token-file", token, "watch", path, "--", "sh", "-c", f"cat >{copy}")
        self.await_config("good")
        self.back_up()
        self.node.put(SHOP, {"config": "bad"})
        self.await_config("bad")

    def await_config(self, config: str) -> None:
        def uses_current_version():
            host = self.node.get("/srv/shop?alive=true").get("web1", {})
            return host.get("using") == {SHOP: self.node.get(SHOP)["updated_at"]}
        for file in (self.file, *self.copies):
            eventually(f"{file} has {config}", lambda: file.exists() and f'"{config}"' in file.read_text(), LIMIT)
        eventually("the host is alive and uses this version", uses_current_version, LIMIT)

    def test_a_change_is_undone(self):
        self.restore()
        self.await_config("good")

    def test_a_deleted_application_returns(self):
        for path in (SHOP, "/srv/shop/web1"):
            self.node.request("DELETE", path)
        self.instance.await_output("was deleted")
        self.restore()
        self.await_config("good")

    def test_all_disks_were_lost(self):
        self.lose_disk()
        self.instance.await_output("The token is from")
        self.restore()
        self.await_config("good")
        self.node.put(SHOP, {"config": "better"})
        self.await_config("better")
        self.instance.stop()
        self.assertEqual(self.node.get("/srv/shop"), {})

    def test_the_token_returns_before_the_application(self):
        self.lose_disk()
        self.restore("/tokens")
        self.instance.await_output("was deleted")
        self.restore()
        self.await_config("good")

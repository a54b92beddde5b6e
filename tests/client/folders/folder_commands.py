# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The commands that store, get and change an application that is a folder. The tests write the hosts themselves."""

import base64
import contextlib
import json
import os
import shlex
import sqlite3
import subprocess
from collections.abc import Mapping
from pathlib import Path

from support.client.changes import CONFIG, SHOP, ChangeTest
from support.client.nodes import naming
from support.client.policies import EMERGENCY
from support.client.screen import Screen
from support.client.secret_commands import SecretTest
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, clean_environment

FILES = {"main.conf": b"include sites/*;\n", "pool.yaml": b"max: 20\n", "sites/a.conf": b"listen 80;\n"}
SITE = SHOP + "/files/sites/a.conf"
WINDOWS = {"Web Server/Größe #1 (100%).ini": "[a]\r\nb = ä\r\n".encode("utf-16"), "web.config": b"\xef\xbb\xbf<a/>\r\n",
           "OLD.INI": b"[a]\r\nb=\xe4\r\n", "app.JSON": b'\xef\xbb\xbf{"a": 1, // one\r\n}', "empty": b"",
           "favicon.ico": bytes(range(256)), ".htpasswd": b"a:b\n", ".env": b"A=1\n"}


def write_files(folder: Path, files: Mapping[str, bytes]) -> Path:
    folder.mkdir(exist_ok=True)
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    return folder


def files_in(folder: Path) -> dict[str, bytes]:
    return {str(file.relative_to(folder)): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


class FolderTest(ChangeTest):
    def setUp(self):
        super().setUp()
        self.source = write_files(self.folder / "conf.d", FILES)
        self.new = self.folder / "new.txt"
        self.new.write_bytes(b"listen 81;\n")
        self.copies = 0

    def saved(self, *options: object, path: str = CONFIG) -> dict[str, bytes]:
        self.copies += 1
        self.expect(0, "get", path, "--into", self.folder / f"copy{self.copies}", *options)
        return files_in(self.folder / f"copy{self.copies}")

    def refusal(self, code: int, *arguments: object, **options) -> str:
        before = self.node.request("GET", SHOP)
        log = self.expect(code, *arguments, **options).stderr
        self.assertEqual(self.node.request("GET", SHOP), before)
        return log


class WholeFolders(FolderTest):
    def test_each_file_returns_byte_for_byte(self):
        write_files(self.source, WINDOWS)
        self.assertIn("dry run", self.expect(0, "put", CONFIG, self.source, "--dry-run").stdout)
        self.assertEqual(self.expect(0, "put", CONFIG, f"{self.source}/").stdout, f"created {CONFIG}\n")
        self.assertEqual(self.saved(), FILES | WINDOWS)
        self.assertIn("Nothing differs", self.expect(0, "rollout", SHOP, self.source).stdout)
        self.expect(0, "put", CONFIG, write_files(self.folder / "small", FILES))
        self.assertEqual(self.saved(), FILES)
        self.assertEqual(self.saved(path=CONFIG + "/history/previous"), FILES | WINDOWS)

    def test_skipped_entries_are_named(self):
        skipped = ["a.conf~", ".a.conf.swp", "sites/#a#", "a.conf.dpkg-old", "B.BAK", "Thumbs.db", ".gitignore"]
        write_files(self.source, dict.fromkeys([*skipped, ".git/config", ".a.nesoi-cache"], b"x"))
        (self.source / ".#a.conf").symlink_to("ann@host.123")
        (self.source / "unused").mkdir()
        os.mkfifo(self.source / "pipe")
        log = self.expect(0, "put", CONFIG, self.source).stderr
        for name in *skipped, ".git/", ".a.nesoi-cache", ".#a.conf", "unused/", "pipe":
            self.assertIn(name, log)
        self.assertEqual(self.saved(), FILES)
        self.assertIn("has no file to store", self.refusal(2, "put", CONFIG, self.source / "unused"))

    def test_put_names_the_files_that_it_removes_even_if_it_has_skipped_them(self):
        self.assertNotIn("Removed", self.expect(0, "put", CONFIG, self.source).stderr)
        self.expect(0, "put", SHOP + "/files/z.bak", text="z")
        write_files(self.source, {"z.bak": b"z"})
        (self.source / "main.conf").unlink()
        log = self.expect(0, "put", CONFIG, self.source).stderr
        self.assertIn("Removed from the application: main.conf, z.bak.", log)
        self.assertNotIn("Removed", self.expect(0, "put", CONFIG, self.source).stderr)

    def test_links_stay_in_the_folder_or_its_repository(self):
        (self.source / "enabled").symlink_to("sites")
        links = {"outside": self.new, "dangling": "missing", "sites/loop": "..", "self": "self"}
        for name, target in links.items():
            (self.source / name).symlink_to(target)
        log = self.refusal(2, "put", CONFIG, self.source)
        for name in links:
            self.assertIn(str(self.source / name), log)
            if name != "outside":
                (self.source / name).unlink()
        write_files(self.folder / ".git", {"config": b"token"})
        self.expect(0, "put", CONFIG, self.source)
        self.assertEqual(self.saved(), FILES | {"enabled/a.conf": FILES["sites/a.conf"], "outside": b"listen 81;\n"})
        (self.source / "git").symlink_to("../.git")
        self.assertIn("points outside", self.refusal(2, "put", CONFIG, self.source))

    def test_a_mounted_config_map_gives_each_file_once(self):
        mount = write_files(self.folder / "mount", {})
        self.source.rename(mount / "..2026_01_05_10_00_00.123")
        (mount / "..data").symlink_to("..2026_01_05_10_00_00.123")
        for name in "main.conf", "pool.yaml", "sites":
            (mount / name).symlink_to(f"..data/{name}")
        self.expect(0, "put", CONFIG, mount)
        self.assertEqual(self.saved(), FILES)

    def test_limits_and_names_are_checked(self):
        for number, (code, text, files) in enumerate([
                (2, "1000 files", {str(name): b"" for name in range(1001)}),
                (2, "10 levels", {"a/" * 11 + "b": b""}), (2, "backslash", {"a\\b": b""}),
                (2, "UTF-8", {os.fsdecode(b"\xe4.conf"): b""}),
                (1, "--max-body", {"a": b"a" * 600_000, "b": b"b" * 600_000})]):
            result = subprocess.run([self.nesoi, "put", CONFIG, write_files(self.folder / str(number), files),
                                     *naming(self.node)], capture_output=True, env=clean_environment(), timeout=LIMIT)
            self.assertEqual(result.returncode, code)
            self.assertIn(text.encode(), result.stderr)
        os.truncate(self.source / "main.conf", 1 << 40)
        self.assertIn("main.conf", self.refusal(2, "put", CONFIG, self.source))
        lines = {"a": b"\n" * 900_000}  # Its JSON is twice as large.
        self.expect(0, "put", CONFIG, write_files(self.folder / "lines", lines))
        self.assertEqual(self.saved(), lines)

    def test_a_syntax_error_names_its_file(self):
        self.expect(0, "put", CONFIG, self.source)
        template = {"sites/b.json": b"{{ value }}"}
        write_files(self.source, template)
        for command in ["put", CONFIG], ["put", CONFIG, "--dry-run"], ["rollout", SHOP]:
            self.assertIn("sites/b.json", self.refusal(1, *command, self.source))
        self.expect(0, "put", CONFIG, self.source, "--format", "text")
        self.expect(0, "put", SHOP + "/files/sites/b.json", text="{{ other }}")
        self.assertEqual(self.saved(), FILES | {"sites/b.json": b"{{ other }}"})
        self.expect(0, "put", CONFIG, self.source)
        entries = json.loads(self.expect(0, "get", CONFIG).stdout)
        self.assertEqual((entries["sites/b.json"]["format"], entries["pool.yaml"]), ("text", "max: 20\n"))
        self.expect(0, "diff", SHOP, self.source)
        self.assertIn("Nothing differs", self.expect(0, "rollout", SHOP, self.source).stdout)

    def test_a_script_gets_a_note_on_its_execute_permission(self):
        for name, mode in ("start", 0o755), ("library", 0o644):
            (self.source / name).write_text("#!/bin/sh\n")
            (self.source / name).chmod(mode)
        self.assertIn("lacks start gets no execute permission", self.expect(0, "put", CONFIG, self.source).stderr)

    def test_a_private_key_is_saved_for_its_owner_and_a_link_is_named(self):
        (self.source / "tls.key").write_text("-----BEGIN PRIVATE KEY-----\nMC4CAQAw\n-----END PRIVATE KEY-----\n")
        (self.source / "enabled").symlink_to("main.conf")
        log = self.expect(0, "put", CONFIG, self.source).stderr
        self.assertRegex(log, "(?s)count as copies.*: enabled.*tls.key: .*nesoi secret put")
        self.saved()
        self.assertEqual((self.folder / "copy1/tls.key").stat().st_mode & 0o777, 0o600)
        self.assertIn("its original comes back", self.expect(0, "delete", SITE).stderr)

    @needs("long", "nginx")
    def test_the_folder_of_debians_nginx_is_stored_or_gets_advice_that_works(self):
        folder = Path("/etc/nginx")
        if any(not entry.resolve().is_relative_to(folder) for entry in folder.rglob("*")):
            self.assertIn("cp -rL", self.refusal(2, "put", CONFIG, folder))
        subprocess.run(["cp", "-rL", folder, self.folder / "nginx"], check=True)
        self.expect(0, "put", CONFIG, self.folder / "nginx")
        self.assertEqual(self.saved(), files_in(self.folder / "nginx"))

    def test_a_file_and_a_folder_never_replace_each_other(self):
        self.assertIn(f"nesoi put {CONFIG} {self.source}", self.refusal(2, "put", SHOP, self.source))
        self.expect(0, "put", CONFIG, self.source)
        entries = '{"a.conf": "b"}'
        for command in ["put", CONFIG], ["put", CONFIG, "--dry-run"], ["rollout", SHOP, *EMERGENCY]:
            for file in "-", self.new:
                self.refusal(1, *command, file, text=entries)
        self.assertIn(f"nesoi rollout {SHOP}/files/", self.refusal(1, "rollout", SHOP, self.new))
        key = {"key": "config/shop/a", "flags": 0, "value": base64.b64encode(b"b").decode()}
        self.assertIn("is a folder", self.refusal(1, "import", "-", "--replace", text=json.dumps([key])))
        self.expect(0, "delete", SHOP)
        self.expect(0, "put", CONFIG, self.new)
        self.refusal(1, "put", CONFIG, self.source)
        self.assertIn("has a single file", self.refusal(1, "rollout", SHOP, self.source))
        for command in ["get", CONFIG, "--into", self.folder / "copy"], ["get", SITE], ["put", SITE, self.new]:
            self.assertIn("is not a folder", self.refusal(1, *command))
        self.assertFalse((self.folder / "copy").exists())

    def test_into_overwrites_nothing_and_leaves_no_part(self):
        self.expect(0, "put", CONFIG, write_files(self.source, {"sites/z.conf": b"z" * 100_000}))
        self.assertIn("is not empty", self.refusal(1, "get", CONFIG, "--into", self.folder))
        self.refusal(1, "get", CONFIG, "--into", self.new)
        self.assertEqual(self.new.read_bytes(), b"listen 81;\n")
        empty = write_files(self.folder / "empty", {})
        for target in empty, self.folder / "missing":
            result = subprocess.run(["sh", "-c", 'ulimit -f 8; exec "$@"', "sh", self.nesoi, "get", CONFIG, "--into",
                                     target, *naming(self.node)], capture_output=True, env=clean_environment())
            self.assertEqual(result.returncode, 1)
            self.assertIn(b"sites/z.conf", result.stderr)
        self.assertEqual((list(empty.iterdir()), (self.folder / "missing").exists()), ([], False))
        self.expect(0, "get", SHOP, "--into", empty)
        self.assertEqual(files_in(empty), files_in(self.source))

    def test_a_terminal_gets_the_names_and_a_script_the_entries(self):
        self.expect(0, "put", CONFIG, self.source)
        names = "".join(f"{name}\n" for name in FILES)
        screen = Screen(self, self.nesoi, "get", CONFIG, *naming(self.node))
        self.assertEqual(screen.exit_code(), 0)
        self.assertIn(names, screen.text())
        self.assertIn("--into", screen.text())
        self.assertEqual(self.expect(0, "get", SHOP + "/files").stdout, names)
        self.assertEqual(json.loads(self.expect(0, "get", CONFIG).stdout), self.config())

    def test_copies_undos_and_exports_keep_the_folder(self):
        self.expect(0, "put", CONFIG, write_files(self.source, WINDOWS))
        self.expect(0, "put", SITE, self.new, "--for", "eu")
        export = self.expect(0, "export").stdout
        self.expect(0, "copy", SHOP, "/app/copy")
        self.expect(0, "delete", SITE)
        self.expect(0, "undo", SHOP)
        self.expect(0, "delete", SHOP)
        self.expect(0, "undo", SHOP)
        self.assertEqual(self.saved(), FILES | WINDOWS)
        self.expect(0, "delete", SHOP)
        self.expect(0, "import", "-", text=export)
        for path in SHOP, "/app/copy":
            self.assertEqual(self.saved("--label", "eu", path=path),
                             FILES | WINDOWS | {"sites/a.conf": b"listen 81;\n"})


class SingleFiles(FolderTest):
    def setUp(self):
        super().setUp()
        self.expect(0, "put", CONFIG, self.source)

    def test_one_file_is_read_added_replaced_and_removed(self):
        for path in [SITE], [SHOP, "sites/a.conf"], [CONFIG + "/sites/a.conf"]:
            self.assertEqual(self.expect(0, "get", *path).stdout, "listen 80;\n")
        self.assertEqual(self.expect(0, "get", SHOP + "/files/pool.yaml", "max").stdout, "20\n")
        self.assertIn("listen 81;", self.expect(0, "put", SITE, self.new, "--dry-run").stdout)
        self.assertIn("sites/a.conf", self.expect(0, "delete", SITE, "--dry-run").stdout)
        self.assertEqual(self.saved(), FILES)
        self.assertEqual(self.expect(0, "put", SITE, self.new, "--reason", "port").stdout, f"replaced {SITE}\n")
        self.assertIn("port", self.expect(0, "history", SHOP).stdout)
        encoded = SHOP + "/files/%C3%A4%20%231.conf"
        self.assertEqual(self.expect(0, "put", SHOP + "/files/ä #1.conf", text="b").stdout, f"created {encoded}\n")
        self.assertEqual(self.saved(), FILES | {"sites/a.conf": b"listen 81;\n", "ä #1.conf": b"b"})
        for path in encoded, SITE, SHOP + "/files/pool.yaml":
            self.assertEqual(self.expect(0, "delete", path).stdout, f"deleted {path}\n")
        self.assertIn("at least one file", self.refusal(1, "delete", SHOP + "/files/main.conf"))
        self.assertEqual(self.saved(), {"main.conf": FILES["main.conf"]})

    def test_wrong_commands_change_nothing_and_say_what_to_do(self):
        for code, text, *arguments in (
                (1, "It has main.conf, pool.yaml, sites/a.conf", "get", SHOP, "b.conf"),
                (1, "has no file b.conf", "delete", SHOP + "/files/b.conf"),
                (1, "both a file and a subfolder", "put", SHOP + "/files/sites", self.new),
                (2, "relative to the folder", "put", SHOP + "/files/%2e%2e/a", self.new),
                (2, "Write %3F", "put", SITE + "?old", self.new),
                (2, "Write %3F", "delete", SITE + "?old"),
                (2, "Write %3F", "get", SITE + "?old"),
                (1, "the input is empty", "put", SITE),
                (1, "nesoi put /app/other/config FOLDER", "put", "/app/other/files/a", self.new),
                (1, f"nesoi edit {SHOP}/files/", "edit", SHOP),
                (1, f"nesoi edit {SHOP}/files/", "set", SHOP, "main.conf=a"),
                (1, "--for eu", "set", SHOP, "--for", "eu", "main.conf=a", "--rollout"),
                (2, "undo needs one application", "undo", SITE),
                (2, "Name the new FILE", "rollout", SITE),
                (2, "needs a file of a folder", "delete", SHOP, "--rollout"),
                (2, "needs a file of a folder", "delete", SHOP, "--for", "eu")):
            self.assertIn(text, self.refusal(code, *arguments))
        self.assertIn("pool.yaml", self.refusal(1, "put", SHOP + "/files/pool.yaml", text="a: ["))
        self.refusal(1, "delete", SHOP + "/files/")

    def test_parallel_writes_of_different_files_all_count(self):
        clients = [self.start_client(self.node, "put", f"{SHOP}/files/{number}", self.new) for number in range(5)]
        self.assertEqual([client.exit_code() for client in clients], [0] * 5)
        self.assertEqual(len(self.config()), len(FILES) + 5)

    def test_an_edit_conflicts_only_with_a_change_of_its_file(self):
        def editor(other: str) -> dict[str, str]:
            put = shlex.join(map(str, [self.nesoi, "put", other, self.new, *naming(self.node)]))
            return self.editor(f'case "$0" in */a.conf) {put}; echo edited >>"$0";; esac')

        self.expect(0, "edit", SITE, environment=editor(SHOP + "/files/b.conf"))
        self.assertEqual(self.saved(), FILES | {"b.conf": b"listen 81;\n", "sites/a.conf": b"listen 80;\nedited\n"})
        log = self.expect(1, "edit", SITE, environment=editor(SITE)).stderr
        self.assertEqual(self.config()["sites/a.conf"], "listen 81;\n")
        self.expect(0, *shlex.split(log.partition("To continue: nesoi ")[2]), environment=self.editor("true"))
        self.assertEqual(self.config()["sites/a.conf"], "listen 80;\nedited\nedited\n")

    def test_a_patch_replaces_adds_and_removes_files(self):
        self.expect(0, "put", SITE, self.new, "--for", "eu")
        self.expect(0, "put", SHOP + "/files/eu.conf", "--for", "eu", text="eu")
        self.expect(0, "delete", SHOP + "/files/pool.yaml", "--for", "eu")
        self.assertEqual(self.saved(), FILES)
        self.expect(0, "put", CONFIG, write_files(self.source, {"main.conf": b"new"}))
        self.assertEqual(self.saved("--label", "eu"),
                         {"eu.conf": b"eu", "main.conf": b"new", "sites/a.conf": b"listen 81;\n"})
        self.assertEqual(self.expect(0, "get", SITE, "--host", "eu").stdout, "listen 81;\n")
        self.expect(0, "delete", SHOP + "/files/eu.conf", "--for", "eu")
        self.assertEqual(self.node.get(SHOP)["for"], {"eu": {"pool.yaml": None, "sites/a.conf": "listen 81;\n"}})
        self.expect(0, "set", SHOP, "--for", "eu", "--reset")
        self.assertEqual(self.saved("--label", "eu"), FILES | {"main.conf": b"new"})


class ProtectedFolders(SecretTest):
    def setUp(self):
        super().setUp()
        self.source = write_files(self.folder / "conf.d", FILES | {"tls/cert.pem": b"nesoi-secret(cert)",
                                                                   "tls/key.pem": b"nesoi-secret(key)"})
        self.pins = {name: self.store("old", name) for name in ("cert", "key")}
        self.admin(0, "delete", SHOP)
        self.admin(0, "put", CONFIG, self.source)
        self.report_version(self.node.get(SHOP)["updated_at"])
        self.protect()

    def report_version(self, version: str) -> None:
        self.report("web1", version=version, labels=["eu"], nesoi_files=1, nesoi_sites=1)

    def roll_out(self, *arguments: object, token: str = "ci", environment: Mapping[str, str] | None = None) -> dict:
        """Lets the instance take the candidate, and returns the application."""
        earlier = self.rollout().get("version")
        client = self.start_client(self.node, *arguments, "--bake", 0, *self.token(token), environment=environment)
        eventually("a rollout has started",
                   lambda: self.rollout().get("version") != earlier or client.process.poll() is not None, LIMIT)
        self.assertIsNone(client.process.poll(), client.output())
        self.report_version(self.rollout()["version"])
        self.assertEqual(client.exit_code(), 0, client.output())
        self.assertNotIn("JSON file", client.output())
        application = self.node.get(SHOP)
        self.assertEqual(application["config_file"], {"nesoi_folder": 1})
        return application

    def follow_hint(self, marker: str, *arguments: object, **options) -> dict:
        log = self.run_as("ci", 1, *arguments, **options).stderr
        return self.roll_out(*shlex.split(log.partition(marker + ": nesoi ")[2]), **options)

    def test_the_hints_of_a_policy_name_commands_that_work(self):
        hint = "To roll out this change"
        replaced = self.follow_hint(hint, "put", SITE, self.file)
        self.assertEqual(replaced["config"]["sites/a.conf"], self.file.read_text())
        self.assertEqual(self.follow_hint(hint, "delete", SITE, "--for", "eu")["for"], {"eu": {"sites/a.conf": None}})
        self.assertNotIn("for", self.roll_out("undo", SHOP, "--rollout"))
        self.assertNotIn("sites/a.conf", self.follow_hint(hint, "delete", SITE)["config"])
        edited = self.follow_hint("To continue", "edit", SITE, environment=self.editor('echo edited >"$0"'))
        self.assertEqual(edited["config"]["sites/a.conf"], "edited\n")
        self.assertIn("dry run", self.run_as("ci", 0, "rollout", SHOP, self.source, "--dry-run").stdout)
        self.assertEqual(self.roll_out("rollout", SHOP, self.source)["config"]["sites/a.conf"], "listen 80;\n")
        self.admin(0, "delete", SITE, *EMERGENCY)
        self.assertNotIn("sites/a.conf", self.config())

    def test_an_emergency_promotes_the_files_and_the_patches(self):
        self.run_as("ci", 0, "rollout", SITE, self.file, "--for", "eu", "--no-wait")
        files = self.config()
        self.admin(0, "rollout", SHOP, "--promote", *EMERGENCY)
        self.assertEqual((self.config(), self.node.get(SHOP)["for"]),
                         (files, {"eu": {"sites/a.conf": self.file.read_text()}}))

    def test_a_backup_returns_in_a_rollout(self):
        files, backup = self.config(), self.folder / "backup.db"
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as source, \
                contextlib.closing(sqlite3.connect(backup)) as copy:
            source.backup(copy)
        self.roll_out("delete", SITE, "--rollout")
        self.assertEqual(self.roll_out("restore", backup, SHOP, "--rollout", token="admin")["config"], files)

    def test_a_certificate_and_its_key_change_in_one_rollout(self):
        new = {name: self.store("new", name) for name in self.pins}
        self.assertIn("Nothing differs", self.run_as("ci", 0, "rollout", SHOP, self.source).stdout)
        self.assertIn("does not refer", self.run_as("ci", 1, "rollout", SHOP, self.source, "--secret", "kye").stderr)
        self.assertEqual(self.roll_out("rollout", SHOP, self.source, "--secret", "cert", "--secret", "key")
                         ["nesoi_secrets"], new)
        self.assertEqual(self.roll_out("secret", "rotate", "key", "--to", self.pins["key"])["nesoi_secrets"],
                         new | {"key": self.pins["key"]})

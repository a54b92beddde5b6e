# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Applications that are folders, in `nesoi apply` and `nesoi diff`."""

import contextlib
import json
import shutil
import subprocess

from support.client.changes import ChangeTest
from support.client.secret_commands import SecretTest
from support.patience import eventually
from support.processes import LIMIT

WEB = "/app/web"
PROD = '[environments.prod]\nfolders = ["base", "prod"]\nfolder-apps = ["web"]\n'
FILES = {"limits.yaml": "rate: 5 # per second\nburst: 10\n", "mime.types": "types {}\n", "sites/a.conf": "listen 80;\n"}


class Repository:
    """Works in a repository with the subfolder base/web."""

    def setUp(self):
        super().setUp()
        self.tree = self.folder / "repo"
        for name in ".git", "prod":
            (self.tree / name).mkdir(parents=True)
        self.enterContext(contextlib.chdir(self.tree))
        self.write({"nesoi.toml": PROD} | {f"base/web/{path}": text for path, text in FILES.items()})

    def write(self, files: dict[str, str]) -> None:
        for name, text in files.items():
            (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
            (self.tree / name).write_text(text)

    def web(self, code: int, command: str, *options: object) -> subprocess.CompletedProcess:
        return self.expect(code, command, "base", "prod", "--folder-apps", "web", *options)

    def stored_files(self, path: str = WEB) -> dict:
        return self.node.get(path)["config"]


class Subfolders(Repository, ChangeTest):
    def test_a_subfolder_is_one_application_and_follows_git(self):
        self.write({"base/web/sites/a.conf~": "old", "base/shop.yaml": "a: 1", "base/docs/a.yaml": "a: 1"})
        (self.tree / "base/web/old.ini").write_bytes(b"name=caf\xe9\r\n")
        result = self.expect(0, "apply", "--environment", "prod", "--prefix", "p-", "--json")
        self.assertEqual(json.loads(result.stdout), {"/app/p-shop": "created", "/app/p-web": "created"})
        self.assertIn("Skipped: base/web/sites/a.conf~", result.stderr)
        self.assertIn("configuration files: base/docs/\n", result.stderr)
        self.assertEqual(self.node.request("GET", "/app/p-web/files/old.ini")[1], b"name=caf\xe9\r\n")
        self.assertEqual(self.web(0, "diff", "--prefix", "p-").stdout, "")

        (self.tree / "base/web/old.ini").unlink()
        self.node.request("PATCH", "/app/p-web", {"config": {"by-hand.conf": "x", "limits.yaml": "password: hunter2"}})
        shown = self.web(1, "diff", "--prefix", "p-").stdout
        self.assertRegex(shown, "(?s)replace /app/p-web from base/web/\n.*by-hand.conf.*limits.yaml.*old.ini")
        self.assertNotIn("hunter2", shown)
        self.web(0, "apply", "--prefix", "p-")
        self.assertEqual(self.stored_files("/app/p-web"), FILES)

    def test_an_overlay_merges_replaces_adds_and_removes_files(self):
        self.write({"prod/web/limits.yaml": "rate: 50", "prod/web/sites/a.conf": "listen 81;", "prod/web/b.conf": "",
                    "prod/web/mime.types.remove": ""})
        self.web(0, "apply", "--strict")
        merged = FILES["limits.yaml"].replace("5", "50")
        self.assertEqual(self.stored_files(), {"b.conf": "", "limits.yaml": merged, "sites/a.conf": "listen 81;"})
        self.assertEqual(self.web(0, "diff", "--print", "web/limits.yaml").stdout, merged)
        self.assertEqual(json.loads(self.web(0, "diff", "--print", "web").stdout), self.stored_files())
        self.assertIn("no file mime.types", self.web(2, "diff", "--print", "web/mime.types").stderr)
        self.write({"prod/web/limits.yaml.remove": ""})
        self.assertEqual(self.web(0, "diff", "--print", "web/limits.yaml").stdout, "rate: 50")

    def test_a_patch_has_whole_files_and_stays_until_it_is_pruned(self):
        self.write({"base/web@eu/limits.yaml": "rate: 7\n", "base/web@eu/mime.types.remove": "",
                    "prod/web@eu/eu.conf": "eu"})
        self.web(0, "apply")
        patches = {"eu": {"eu.conf": "eu", "limits.yaml": "rate: 7\n", "mime.types": None}}
        self.assertEqual((self.stored_files(), self.node.get(WEB)["for"]), (FILES, patches))
        self.web(0, "diff")
        self.assertEqual(self.web(0, "diff", "--print", "web@eu/limits.yaml").stdout, "rate: 7\n")
        for name in "base", "prod":
            shutil.rmtree(self.tree / name / "web@eu")
        self.write({"base/web/b.conf": "b"})
        self.assertIn("keeps its patch for eu", self.web(0, "apply").stderr)
        self.assertEqual(self.node.get(WEB)["for"], patches)
        self.web(0, "apply", "--prune", "/app/")
        self.assertNotIn("for", self.node.get(WEB))

    def test_each_mistake_names_its_file_and_nothing_is_written(self):
        self.write({"base/a.yaml": "a: 1"})
        for name, text, code, words in (
                ("prod/web/b.json", "{", 1, "prod/web/b.json: line 1"),
                ("prod/web@eu/b.json", "{", 1, "prod/web@eu/b.json: line 1"),
                ("prod/web/b.conf", "<<<<<<< a\n=======\n>>>>>>> b\n", 1, "prod/web/b.conf: line 1, column 1: resolve"),
                ("prod/web/limits.yaml", "rate:5", 1, "prod/web/limits.yaml has a single value"),
                ("prod/web/sites", "", 1, "both a file and a subfolder"),
                ("prod/web@eu/sites", "", 1, "both a file and a subfolder"),
                ("prod/web/big.conf", "x" * 1100000, 1, "prod/web/big.conf: "),
                ("prod/web.schema.json", '{"required": ["b.conf"]}', 1, "b.conf"),
                ("prod/web/a.conf.remove", "", 2, "prod/web/a.conf.remove: No earlier folder"),
                ("prod/web.yaml", "a: 1", 2, "base/web/ and prod/web.yaml both define /app/web"),
                ("prod/web@eu.yaml", "a: 1", 2, "must be a subfolder"),
                ("prod/web@a b/a.conf", "", 2, "Rename the subfolder")):
            with self.subTest(name):
                shutil.rmtree(self.tree / "prod")
                self.write({name: text})
                self.assertIn(words, self.web(code, "apply").stderr)
        self.assertEqual(self.node.get("/app"), {})

    def test_a_name_needs_a_subfolder_with_files_inside_the_working_tree(self):
        def refusal(names: str) -> str:
            self.write({"nesoi.toml": PROD.replace('"web"', names)})
            return self.expect(2, "diff", "--environment", "prod").stderr
        self.assertIn("there is no subfolder wbe/", refusal('"web", "wbe"'))
        for names in '"base/web"', '"web/"', '""', "true":
            self.assertIn("nesoi.toml:3: folder-apps", refusal(names))
        self.write({"base/empty/.gitkeep": "", "../outside/a.conf": "private"})
        self.assertIn("base/empty/: A folder needs at least one file", refusal('"empty"'))
        for link in "base/web/link", "prod/web", "base/web@eu":
            (self.tree / link).symlink_to(self.folder / "outside")
            self.assertIn("points outside", refusal('"web"'))
            (self.tree / link).unlink()

    def test_a_warning_names_its_source_once_and_fails_strict_even_without_a_change(self):
        self.write({"prod/web/limits.yaml": "mode: 0644\n", "base/web@eu/eu.yaml": "mode: 0644\n"})
        messages = self.web(0, "apply").stderr
        self.assertEqual([line.split(": ")[2] for line in messages.splitlines() if "Warning" in line],
                         ["base/web@eu/eu.yaml", "prod/web/limits.yaml"], messages)
        self.assertIn("With --strict", self.web(2, "diff", "--strict").stderr)

    def test_a_file_does_not_become_a_folder_or_the_reverse(self):
        self.write({"base/a.yaml": "a: 1", "old/web.conf": "x", "old/b.yaml": "a: 1"})
        self.node.put(WEB, {"config": {}})
        self.assertIn("which is a single file", self.web(1, "apply").stderr)
        self.assertEqual(list(self.node.get("/app")), ["web"])
        self.expect(0, "delete", WEB)
        self.web(0, "apply")
        self.assertIn("which is a folder", self.expect(1, "apply", "old").stderr)
        self.assertEqual(list(self.node.get("/app")), ["a", "web"])

    def test_a_subfolder_that_is_not_named_is_ignored_and_keeps_its_application(self):
        self.assertIn("--folder-apps", self.expect(2, "apply", "base").stderr)
        self.write({"base/a.yaml": "a: 1"})
        self.web(0, "apply")
        self.write({"base/web/b.conf": "b"})
        self.assertIn("name it in folder-apps", self.expect(0, "apply", "base", "--prune", "/app/").stderr)
        self.assertEqual(self.stored_files(), FILES)
        shutil.rmtree(self.tree / "base/web")
        self.web(2, "apply", "--prune", "/app/")
        self.assertIn("deleted /app/web", self.expect(0, "apply", "base", "--prune", "/app/").stdout)

    def test_a_schema_changes_together_with_the_files(self):
        for name in "a.conf", "b.conf":
            (self.tree / "base/web/a.conf").unlink(missing_ok=True)
            self.write({f"base/web/{name}": "", "base/web.schema.json": json.dumps({"required": [name]})})
            self.web(0, "apply")
            self.assertEqual(self.node.get(WEB + "/schema"), {"required": [name]})
            self.assertEqual(self.stored_files(), FILES | {name: ""})

    def test_the_limit_counts_the_files_and_not_their_json(self):
        self.write({f"base/web/{number}.conf": '"\n' * 900 for number in range(500)})
        self.web(0, "apply")
        self.write({"base/web@eu/a.conf": "eu"})
        self.web(0, "apply")
        self.web(0, "diff")
        self.expect(0, "diff", WEB, "base/web")
        self.write({f"prod/web/more{number}.conf": "x" * 100000 for number in range(2)})
        self.assertIn("at most 1048576 bytes", self.web(1, "apply").stderr)

    def test_diff_compares_an_application_with_a_folder_or_one_of_its_files(self):
        self.write({"base/shop.yaml": "a: 1", "new.txt": "rate: 6\nburst: 10\n"})
        self.web(0, "apply")
        self.assertEqual(self.expect(0, "diff", WEB, "base/web/").stdout, "")
        self.expect(0, "diff", WEB + "/files/sites/a.conf", "base/web/sites/a.conf")
        self.assertRegex(self.expect(1, "diff", WEB + "/files/limits.yaml", "new.txt").stdout, "(?s)limits.yaml.*5 → 6")
        self.write({"base/web/limits.yaml": "rate: 7\nburst: 10\n"})
        self.assertRegex(self.expect(1, "diff", WEB + "/config", "base/web").stdout, "(?s)limits.yaml.*5 → 7")
        self.assertIn("7 → 5", self.expect(1, "diff", "base/web", WEB).stdout)
        self.assertIn("create /app/limits", self.expect(1, "diff", "base/web").stdout)
        for operands, words in (((WEB, "new.txt"), "is a folder"), (("/app/shop", "base/web"), "is a single file"),
                                (("/app/shop/files/a", "new.txt"), "not a folder"),
                                ((WEB + "/files/limits.yaml", "/app/shop"), "only with a local file"),
                                (("base/web", WEB, "--strict"), "/app/web is none")):
            self.assertIn(words, self.expect(2, "diff", *operands).stderr)


class ProtectedSubfolders(Repository, SecretTest):
    def expect(self, code: int, *arguments: object, **options):
        return super().expect(code, *arguments, environment={"NESOI_TOKEN": self.node.token}, **options)

    def test_files_patches_and_pins_change_in_one_rollout(self):
        self.write({"base/web/key.pem": "nesoi-secret(db)"})
        first = self.store("one")
        self.web(0, "apply")
        self.assertEqual(self.pin(WEB), first)
        self.admin(0, "policy", "set", "prod", "--covers", WEB)
        second = self.store("two")
        self.write({"prod/web/b.conf": "b", "prod/web@eu/b.conf": "eu"})
        self.assertIn("repeat the command with --rollout", self.web(1, "apply").stderr)

        def report(version: str) -> None:
            self.node.put("/srv/web/web1", {"endpoints": {}, "nesoi_rollout": 1, "nesoi_secrets": 1, "nesoi_sites": 1,
                                            "labels": ["eu"], "using": {WEB: version}})
        report(self.node.get(WEB)["updated_at"])
        result = self.expect(0, "apply", "--environment", "prod", "--bake", 0, "--no-wait", "--json")
        self.assertEqual(json.loads(result.stdout), {WEB: "pending"})
        self.assertNotIn("b.conf", self.stored_files())
        eventually("the rollout runs", lambda: self.node.get(WEB + "/rollout")["state"] == "running", LIMIT)
        self.assertEqual(json.loads(self.web(1, "diff", "--json").stdout), {WEB: "replaced"})
        report(self.node.get(WEB + "/rollout")["version"])
        eventually("the change is stored", lambda: "b.conf" in self.stored_files(), LIMIT)
        self.assertEqual((self.pin(WEB), self.node.get(WEB)["for"]), (second, {"eu": {"b.conf": "eu"}}))
        self.web(0, "diff")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A node that cannot store secrets warns of each reference to one, in every way to write."""

import json

from support.client.changes import CONFIG, SHOP, ChangeTest
from support.rollouts import ask

WARNING = "a program will get the text nesoi-secret(db) instead of a value"
TEXT = "password: nesoi-secret(db)\n"


class WithoutSecrets(ChangeTest):
    def setUp(self):
        super().setUp()
        self.files = self.folder / "config"
        self.files.mkdir()
        self.file = self.files / "shop.yaml"
        self.file.write_text(TEXT)

    def reset(self) -> None:
        result = self.expect(0, "put", CONFIG, "--format", "yaml", text="password: x # nesoi-secret(db)\n")
        self.assertEqual(result.stderr, "")

    def assert_warns(self, *arguments: object, code: int = 0, **options) -> None:
        log = self.expect(code, *arguments, **options).stderr
        self.assertEqual(log.count(WARNING), 1, f"{arguments}: {log}")

    def test_each_change_of_a_file_warns_once(self):
        untested = "--allow-untested"
        for command in (["put", CONFIG, self.file], ["set", SHOP, "password=nesoi-secret(db)"],
                        ["set", SHOP, "url=//shop:nesoi-secret(db|url)@db"], ["apply", self.files],
                        ["rollout", SHOP, self.file, untested],
                        ["set", SHOP, "password=nesoi-secret(db)", "--rollout", untested]):
            for options in [[]] if command[0] in ("put", "apply") else [["--dry-run"], []]:
                with self.subTest(command=command, options=options):
                    self.reset()
                    self.assert_warns(*command, *options)

    def test_the_rollout_of_a_folder_warns(self):
        self.reset()
        self.assertEqual(self.expect(0, "apply", self.files, "--rollout", "--allow-untested").stderr.count(WARNING), 1)

    def test_a_patch_warns(self):
        self.reset()
        self.assert_warns("set", SHOP, "password=nesoi-secret(db)", "--for", "eu", "--dry-run")
        self.assert_warns("set", SHOP, "password=nesoi-secret(db)", "--for", "eu")

    def test_a_folder_warns(self):
        self.assert_warns("put", "/app/web/config", self.files)
        self.file.write_text("a: 1\n")
        self.assertEqual(self.expect(0, "put", "/app/web/config", self.files).stderr, "")
        self.assert_warns("put", "/app/web/files/db.yaml", text=TEXT)

    def test_an_import_warns(self):
        self.assert_warns("put", CONFIG, self.file)
        export = self.folder / "export.json"
        export.write_text(self.expect(0, "export").stdout)
        self.reset()
        for options in ["--dry-run"], []:
            self.assertIn("/app/shop get a reference as ordinary text, because this node cannot store secrets",
                          self.expect(0, "import", export, *options).stderr)

    def test_strict_accepts_the_warning(self):
        self.assert_warns("diff", self.files, "--strict", code=1)
        self.assert_warns("apply", self.files, "--strict")
        self.assertEqual(self.config(), {"password": "nesoi-secret(db)"})

    def test_only_a_check_hides_it_from_released_clients(self):
        """Their --strict fails if a check has Nesoi-Warning."""
        check = ask(self.node.port, "POST", f"{SHOP}/check?format=yaml", TEXT.encode()).fields
        self.assertIsNone(check["Nesoi-Warning"])
        [warning] = json.loads(check["Nesoi-Warning-Fields"])
        self.assertEqual(warning["kind"], "text-reference")
        self.assertEqual(ask(self.node.port, "PUT", f"{CONFIG}?format=yaml", TEXT.encode()).fields["Nesoi-Warning"],
                         warning["text"])

    def test_many_references_fit_into_the_header(self):
        text = "".join(f"p{number}: nesoi-secret({number:0128})\n" for number in range(300))
        check = ask(self.node.port, "POST", f"{SHOP}/check?format=yaml", text.encode()).fields
        self.assertIn("and 297 more", check["Nesoi-Warning-Fields"])

    def test_a_node_with_only_a_cluster_key_warns_too(self):
        self.node = self.start_keyed_node()
        self.assert_warns("put", CONFIG, self.file, environment={"NESOI_TOKEN": self.node.token})

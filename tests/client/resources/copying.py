# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi copy, and nesoi diff with applications and files."""

import contextlib
import json

from support.client.changes import CONFIG, SCHEMA, SHOP, ChangeTest
from support.client.secret_commands import FILE, SecretTest
from support.versions import short_name

COPY = "/app/store"
RULES = {"properties": {"pool": {"maximum": 100}, "pin": {"writeOnly": True}}}


class Copying(SecretTest):
    def setUp(self):
        super().setUp()
        self.version = self.store()
        self.admin(0, "put", CONFIG, text=f"# The shop\n{FILE}")
        self.admin(0, "put", SCHEMA, text=json.dumps(RULES))

    def assert_nothing_copied(self):
        self.assertEqual([self.node.request("GET", path)[0] for path in (COPY, f"{COPY}/schema")], [404, 404])

    def test_the_copy_has_the_file_the_patches_the_pins_and_the_schema(self):
        self.admin(0, "set", SHOP, "--for", "eu", "pool=50")
        self.store("an untried password")
        self.node.put("/policies/all", {"covers": "/app/s*"})
        self.assertIn(f"create {COPY}/schema\n", self.run_as("ci", 0, "copy", SHOP, COPY, "--dry-run").stdout)
        self.assert_nothing_copied()

        result = self.run_as("ci", 0, "copy", SHOP, COPY)
        self.assertEqual(result.stdout, f"created {COPY}\ncreated {COPY}/schema\n")
        self.assertIn(f"the same secrets as {SHOP}: db.", result.stderr)
        self.assertEqual(self.node.request("GET", f"{COPY}/config")[1], self.stored())
        self.assertEqual(self.node.get(f"{COPY}/schema"), RULES)
        self.assertEqual(self.node.get(COPY)["nesoi_secrets"], {"db": self.version})
        self.assertEqual(self.admin(0, "get", COPY, "pool", "--label", "eu").stdout, "50\n")
        self.assertIn(f"Copy of {SHOP}", self.admin(0, "history", COPY).stdout)
        self.assertEqual(self.admin(0, "diff", SHOP, COPY).stdout, "")

    def test_nothing_is_overwritten(self):
        before = self.node.put(COPY, {"config": 1})
        for target in COPY, SHOP:
            self.assertIn("overwrites nothing", self.admin(1, "copy", SHOP, target).stderr)
        self.assertEqual(self.node.get(COPY), before)
        self.admin(0, "delete", COPY)
        self.assert_nothing_copied()

        self.admin(0, "put", f"{COPY}/schema", text="true")
        self.assertIn("has another schema", self.admin(1, "copy", SHOP, COPY).stderr)
        self.admin(0, "put", f"{COPY}/schema", text=json.dumps(RULES))
        self.assertEqual(json.loads(self.admin(0, "copy", SHOP, COPY, "--json").stdout), {COPY: "created"})

    def test_a_refused_copy_leaves_nothing_behind(self):
        for rules in {SCHEMA: "none"}, {f"{COPY}/schema": "read"}, {COPY: "read", f"{COPY}/schema": "write"}:
            self.node.put("/tokens/ci", {"allow": {"/app": "write"} | rules})
            self.assertIn("permission", self.run_as("ci", 1, "copy", SHOP, COPY).stderr)
            self.assert_nothing_copied()

        self.node.put("/tokens/ci", {"allow": {"/app": "read"}})
        self.assertIn(f"no write permission on {COPY}", self.run_as("ci", 1, "copy", SHOP, COPY).stderr)

        self.admin(0, "set", SHOP, "padding=" + "x" * 20000)
        self.node.put("/tokens/ci", {"allow": {"/app": "write"}, "quota": 10000})
        self.assertIn("quota", self.run_as("ci", 1, "copy", SHOP, COPY).stderr)
        self.assert_nothing_copied()


class Comparing(ChangeTest):
    def setUp(self):
        super().setUp()
        self.expect(0, "put", CONFIG, "--format", "yaml", text="pool: 5\npin: one\n")
        self.file = self.folder / "shop.yaml"
        self.file.write_text("pool: 6\npin: one\n")

    def test_an_application_is_compared_with_a_file(self):
        for operands in [SHOP, self.file], [CONFIG, "-"], [self.file]:
            self.assertEqual(self.expect(1, "diff", *operands, text=self.file.read_text()).stdout, "pool: 5 → 6\n")
        self.assertEqual(json.loads(self.expect(1, "diff", self.file, SHOP, "--json").stdout),
                         {"differences": ["pool: 6 → 5"]})
        self.expect(0, "put", CONFIG, self.file)
        self.assertEqual(self.expect(0, "diff", SHOP, self.file).stdout, "")

    def test_the_schemas_of_both_applications_mark_secrets(self):
        self.expect(0, "put", f"{COPY}/config", "--format", "yaml", text="pool: 5\npin: two\n")
        self.expect(0, "put", f"{COPY}/schema", text=json.dumps(RULES))
        self.expect(0, "set", COPY, "--for", "eu", "pool=7")
        for operands in (SHOP, COPY), (COPY, SHOP):
            output = self.expect(1, "diff", *operands).stdout
            self.assertRegex(output, r"(?s)pin: .*a secret differs.*for eu.*pool.*\(schema\) ")
            self.assertNotRegex(output, "one|two")
        self.assertIn('pin: "one" → "two"', self.expect(1, "diff", SHOP, COPY, "--show-secrets").stdout)

    def test_an_earlier_version_is_masked_by_the_schema_of_its_time(self):
        self.expect(0, "put", SCHEMA, text=json.dumps(RULES))
        name = short_name(self.node.get(SHOP)["updated_at"])
        self.expect(0, "set", SHOP, "pool=6", "pin=null")
        self.expect(0, "delete", SCHEMA)
        for version in f"{SHOP}/history/{name}", f"{CONFIG}/history/{name}":
            self.assertRegex(self.expect(1, "diff", version, SHOP).stdout, r'\Apool: 5 → 6\npin: removed "?\*\*\*')
        self.assertIn("has no version", self.expect(2, "diff", f"{SHOP}/history/0000000", SHOP).stderr)

    def test_a_file_is_read_in_the_format_of_the_application(self):
        for kind, text in (("text", "{{- if .on }}\nport: 80\n{{- end }}\n"), ("text", "port: 80\n"),
                           ("properties", "port: 80\n")):
            self.file.write_text(text)
            self.expect(0, "put", CONFIG, self.file, "--format", kind)
            result = self.expect(0, "diff", SHOP, self.file)
            self.assertEqual(result.stdout + result.stderr, "")
        self.assertIn("from properties to yaml", self.expect(1, "diff", SHOP, self.file, "--format", "yaml").stdout)
        self.file.write_text("port: 81\n")
        result = self.expect(1, "diff", SHOP, self.file)
        self.assertEqual(result.stdout, 'port: "80" → "81"\n')
        self.assertIn("add --format yaml", result.stderr)
        self.expect(0, "put", CONFIG, "--format", "json", text='{"port": 80}')
        self.assertEqual(self.expect(1, "diff", SHOP, self.file).stdout,
                         "port: 80 → 81\nThe format changes from json to yaml.\n")

    def test_the_files_of_a_folder_keep_their_formats(self):
        local = self.folder / "web"
        local.mkdir()
        (local / "a.yaml").write_text("port: 80\n")
        self.expect(0, "put", "/app/web/config", local, "--format", "text")
        for operands in ("/app/web", local), ("/app/web/files/a.yaml", local / "a.yaml"):
            self.expect(0, "diff", *operands)
            self.assertIn("from text to yaml", self.expect(1, "diff", *operands, "--format", "yaml").stdout)

    def test_only_a_template_that_is_stored_as_text_stays_unchecked(self):
        self.file.write_text("{{- if .on }}\nport: 81\n{{- end }}\n")
        self.expect(0, "put", CONFIG, "--format", "text", text="port: 80\n")
        self.expect(1, "put", CONFIG, self.file)
        self.expect(0, "put", CONFIG, "--format", "text", text="{{- if .on }}\nport: 80\n{{- end }}\n")
        for words in (["put", CONFIG, self.file, "--dry-run"],
                      ["rollout", SHOP, self.file, "--allow-untested", "--dry-run"], ["put", CONFIG, self.file]):
            self.assertIn("stays plain text", self.expect(0, *words).stderr)
        self.assertEqual(self.config(), self.file.read_text())
        self.file.write_text("port: 82\n")
        self.expect(0, "put", CONFIG, self.file)
        self.assertEqual(self.config(), {"port": 82})

    def test_only_the_values_can_be_compared(self):
        self.expect(0, "put", f"{COPY}/config", "--format", "yaml", text="# New\npin: 'one'\npool: 5\n")
        self.assertIn("line 1", self.expect(1, "diff", SHOP, COPY).stdout)
        self.assertEqual(self.expect(0, "diff", SHOP, COPY, "--values-only").stdout, "")
        self.expect(0, "diff", SHOP, "-", "--format", "toml", "--values-only", text="pin = 'one'\npool = 5")
        self.expect(0, "set", COPY, "--for", "eu", "pool=7")
        self.assertEqual(self.expect(1, "diff", SHOP, COPY, "--values-only").stdout, "for eu: pool: 5 → 7\n")
        self.assertIn("pool: 5 → 6\n", self.expect(1, "diff", COPY, self.file, "--values-only").stdout)
        self.expect(0, "put", CONFIG, "--format", "text", text="pin: one\npool: 6\n")
        self.assertIn("line ", self.expect(1, "diff", SHOP, self.file, "--values-only").stdout)
        for words in [self.folder, "--values-only"], [self.folder, "--format=text"], [SHOP, COPY, "--format=text"]:
            self.assertIn("need", self.expect(2, "diff", *words).stderr)

    def test_an_existing_folder_wins(self):
        folder = self.folder / "git/shop.yaml"
        folder.mkdir(parents=True)
        (folder / "mail.yaml").write_text("a: 1\n")
        with contextlib.chdir(folder.parent):
            self.assertIn("create /app/mail", self.expect(1, "diff", "shop.yaml").stdout)

    def test_an_error_is_no_difference(self):
        for operands in ([SHOP], [SHOP, COPY], [SHOP, self.folder / "none.yaml"], [self.file, self.file], ["-"],
                         [SHOP, SHOP, SHOP], [SHOP, self.file, "--prune", "/app/"], [SHOP, "-"]):
            self.assertEqual(self.expect(2, "diff", *operands, text="a: [").stdout, "")
        self.node.kill()
        self.expect(3, "diff", SHOP, self.file)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi diff and nesoi apply with several folders, prefixes and warnings."""

import json

from support.client.changes import SHOP, ChangeTest
from support.client.running import put_file


class LayersTest(ChangeTest):
    def write(self, files: dict[str, object]) -> None:
        for name, content in files.items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text(content if isinstance(content, str) else json.dumps(content))

    def run_with(self, code: int, command: str, folders: str, *options: object) -> str:
        """Returns all output, with relative names of files."""
        result = self.expect(code, command, *(self.folder / name for name in folders.split()), *options)
        return (result.stdout + result.stderr).replace(f"{self.folder}/", "")

    def assert_has(self, output: str, *parts: str) -> None:
        for part in parts:
            self.assertIn(part, output)

    def files(self) -> dict[str, str]:
        return {name: document["config_file"]["text"] for name, document in self.node.get("/app").items()}


class Environments(LayersTest):
    def test_a_new_key_without_a_value_does_not_vanish_in_another_format(self):
        self.write({"base/shop.json": {"old": {"a": 1}}, "prod/shop.yaml": "old: ~\nnone: null\nnew:\n"})
        self.run_with(0, "apply", "base prod")
        self.assertEqual(self.config(), {"new": None})
        self.write({"base/mail.toml": "a = 1\n", "prod/mail.yaml": "new:\n"})
        self.assert_has(self.run_with(1, "apply", "base prod"), "has no null")

    def test_later_files_are_written_into_the_base(self):
        self.write({"base/shop.yaml": "# shop\na: 1 # one\nb: [1, 2]\nc: 3\n", "prod/shop.json": {"a": 2, "c": None},
                    "eu/shop.yml": "b: [3]\n", "base/mail.env": "A='1'\nB=2\n", "eu/mail.env": "B\nC=007\n",
                    "base/web.conf": "a 1\nb 2\n", "prod/web.conf": "a 2\n", "base/same.yaml": "a: 1\n",
                    "prod/same.yaml": "# nothing yet\n", "eu/own.yaml": "a: null\n", "empty/.gitkeep": ""})
        arguments = "base prod empty eu", "--prefix", "eu-"
        self.assert_has(self.run_with(0, "apply", *arguments), "files: empty/.gitkeep\n",
                        "create /app/eu-shop from base/shop.yaml + prod/shop.json + eu/shop.yml\n")
        self.assertEqual(self.files(), {"eu-shop": "# shop\na: 2 # one\nb: [3]\n", "eu-mail": "A='1'\nC=007\n",
                                        "eu-web": "a 2\n", "eu-same": "a: 1\n", "eu-own": "a: null\n"})
        self.run_with(0, "diff", *arguments)
        self.node.kill()
        for name in "mail", "/app/eu-mail":
            self.assertEqual(self.run_with(0, "diff", *arguments, "--print", name), "A='1'\nC=007\n")
        self.assert_has(self.run_with(2, "diff", *arguments, "--print", "mail.schema"), "no file for mail.schema")

    def test_an_environment_can_tighten_the_schema(self):
        self.write({"base/shop.yaml": "max: 5\n", "base/shop.schema.json": {"properties": {"max": {"maximum": 50}}},
                    "prod/shop.schema.yaml": "properties: {max: {minimum: 10}}"})
        self.assert_has(self.run_with(1, "apply", "base prod"), "at least 10")
        self.write({"prod/shop.yaml": "max: 10\n"})
        self.run_with(0, "apply", "base prod", "--prefix", "/app/prod-")
        schema = {"properties": {"max": {"maximum": 50, "minimum": 10}}}
        self.assertEqual(self.node.get("/app/prod-shop/schema"), schema)
        self.assertEqual(json.loads(self.run_with(0, "diff", "base prod", "--print", "shop.schema")), schema)
        self.write({"prod/shop.schema.yaml": ""})
        self.assert_has(self.run_with(1, "apply", "base prod"), "A schema must be")

    def test_a_slip_in_any_folder_stops_all_writes(self):
        self.write({"base/a.yaml": "a: 1\n", "base/b.yaml": "a: 1\n", "base/c.yaml": "a: 1\n"})
        self.assert_has(self.run_with(2, "apply", "base prodution"), "prodution cannot be read")
        for prefix in "", "/app/", "a b", "x" * 128:
            self.run_with(2, "apply", "base", "--prefix", prefix)
        self.write({"prod/a.yaml": "a:2\n", "prod/b.yaml": "a: 1\n- b\n", "prod/c.env": "A=1\n"})
        self.assert_has(self.run_with(1, "apply", "base prod"), "nesoi: prod/b.yaml: line 2", "a single value",
                        "base/c.yaml + prod/c.env: The files have different formats, yaml and env.")
        self.run_with(2, "diff", "base prod", "--print", "b")
        self.assertEqual(self.files(), {})

    def test_prune_leaves_other_environments_alone(self):
        others = ["prod-eu-own", "prod-eu-shop", "production-shop", "shop", "staging-shop"]
        for name in *others, "prod-old", "prod-workshop", "prod-web":
            self.node.put(f"/app/{name}", {"config": {}})
        self.write({"base/shop.yaml": "a: 1\n", "prod/web.hcl": ""})
        for pruned in "/app/", "/app/prod", "/app/staging-":
            self.assert_has(self.run_with(2, "apply", "base prod", "--prefix", "prod-", "--prune", pruned),
                            "use --prune /app/prod-.")
        self.assertNotIn("delete /app/production-shop",
                         self.run_with(1, "diff", "base", "--prefix", "prod", "--prune", "/app/prod"))
        self.assertNotIn("delete /app/staging-shop", self.run_with(1, "diff", "base prod", "--prune", "/app/"))
        self.assert_has(self.run_with(0, "apply", "base prod", "--prefix", "prod-", "--prune", "/app/prod-"),
                        "leaves /app/prod-eu-own", "the ignored prod/web.hcl")
        self.assertCountEqual(self.node.get("/app"), [*others, "prod-shop", "prod-web"])

    def test_an_unreadable_application_does_not_hide_the_others(self):
        self.node = self.start_keyed_node()
        token = self.node.put("/tokens/dev", {"allow": {"/app": "write", "/app/prod-keys": "none"}})["token"]
        self.write({"base/keys.env": "A=hunter2\n", "base/shop.yaml": "a: 1\n", "token": token})
        arguments = "base", "--prefix", "prod-", "--token-file", self.folder / "token"
        for code, command, *options in (2, "diff"), (1, "apply"), (2, "diff", "--prune", "/app/prod-"):
            output = self.run_with(code, command, *arguments, *options)
            self.assert_has(output, "create /app/prod-shop from base/shop.yaml\n  a: added 1\n", "1 not compared",
                            "no read permission: /app/prod-keys.")
            self.assertNotIn("hunter2", output)
        self.assertEqual(json.loads(self.expect(2, "diff", self.folder / "base", *arguments[1:], "--json").stdout),
                         {"/app/prod-shop": "created", "/app/prod-keys": "forbidden"})
        self.assertEqual(self.files(), {})

    def test_an_unknown_extension_keeps_the_format(self):
        for name, text, format_name in (("a/shop.conf", "[db]\nport = 2\n", "ini"), ("b/shop.cfg", "[db\n", "text"),
                                        ("c/shop.txt", "[db]\nport = 2\n", "text")):
            put_file(self.node, b"[db]\nport = 1\n", "ini")
            self.write({name: text})
            warnings = [line for line in self.run_with(0, "apply", name[0]).splitlines() if "Warning" in line]
            self.assertEqual(["removes all keys" in line for line in warnings],
                             [False] * (name == "b/shop.cfg") + [True] * (format_name == "text"))
            self.assertEqual(self.node.get(SHOP)["config_file"]["format"], format_name)
            self.run_with(0, "diff", name[0])


class FolderWarnings(LayersTest):
    def test_each_warning_is_printed_once_with_the_line_of_its_own_file(self):
        self.write({"base/shop.yaml": "old: 1\ndb: x\nmin: 010\n", "prod/shop.yaml": "old: null\n\n\n\ndb: off\n"})
        for code, command in (1, "diff"), (0, "apply"), (0, "diff"):
            warnings = [line for line in self.run_with(code, command, "base prod").splitlines() if "Warning" in line]
            self.assertEqual(len(warnings), 2, warnings)
            self.assertIn("Warning: base/shop.yaml: Line 3", warnings[0])
            self.assertIn("Warning: prod/shop.yaml: Line 5", warnings[1])

    def test_strict_makes_a_warning_an_error(self):
        self.write({"base/shop.yaml": "min: 10\n"})
        self.run_with(1, "diff", "base", "--strict")
        self.run_with(0, "apply", "base", "--strict")
        for text in "min: 010\n", "":
            self.write({"base/shop.yaml": text})
            self.assert_has(self.run_with(2, "diff", "base", "--strict"), "replace /app/shop", "Warning: ", "--strict")
            self.assert_has(self.run_with(1, "apply", "base", "--strict"), "Nothing was written.")
        self.assertEqual(self.files(), {"shop": "min: 10\n"})

    def test_a_key_in_another_spelling_fails_strict_only_if_a_reader_refuses_it(self):
        self.write({"base/a.yaml": "p: {max-size: 1}\n---\nb: 1\n", "prod/a.yaml": "p: {maxSize: 2}\n",
                    "base/b.json": {"Log": 1, "Old": 1, "1.10": 1},
                    "prod/b.json": {"log": 2, "Old": None, "old": 2, "11.0": 2}})
        output = self.run_with(0, "apply", "base prod", "--strict")
        self.assert_has(output, "prod/a.yaml: `p.maxSize` does not replace `p.max-size`", "prod/b.json: `log`")
        self.assertEqual(output.count("Warning"), 2, output)
        self.write({"base/c.ini": "[db]\nHost = a\n", "prod/c.ini": "[db]\nhost = b\n"})
        self.assert_has(self.run_with(1, "apply", "base prod", "--strict"), "configparser refuses")

    def test_what_a_merge_of_env_loses_gets_a_warning(self):
        self.write({"base/a.env": "O=-a\nH=h\nU=$H\n", "prod/a.env": 'O="$O -b"\nH\nDEBUG\n',
                    "base/b.env": "P=1\n", "prod/b.json": {"P": "it's$5x"}})
        self.assert_has(self.run_with(0, "apply", "base prod", "--strict"), "`O` replaces", "`H` is removed",
                        "`DEBUG` has no value", "would misread the value of P")

    def test_the_schema_of_the_folder_counts(self):
        schema = {"properties": {"pool": {"properties": {"max": {"maximum": 10}}}}}
        self.write({"base/shop.schema.json": schema, "base/shop.yaml": "a: 1\n", "prod/shop.yaml": "pool.max: 99"})
        self.assert_has(self.run_with(2, "diff", "base prod", "--strict"), "Warning: prod/shop.yaml: Line 1")
        self.write({"base/shop.yaml": "- a\n"})
        self.assert_has(self.run_with(2, "diff", "base", "--strict"), "Warning: base/shop.yaml: The schema's rules")
        self.assertEqual(self.run_with(0, "apply", "base").count("did not apply"), 1)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The spelling that is stored beside a patch: when there is one, who sees it, and what other writes do with it."""

import json

from support.client.changes import SCHEMA, SHOP, application
from support.needs import needs

from .patches import PatchTest


@needs("long")
class PatchSpelling(PatchTest):
    def files(self, name: str, base: str, **patches: str):
        return self.write(name, {f"shop.{name}": base} | {f"shop@{key}.{name}": text for key, text in patches.items()})

    def spelling(self) -> dict | None:
        return self.node.get(SHOP).get("nesoi_spelling")

    def test_lines_arrive_as_written(self):
        for name, base, patch in (
            ("env", "DATA=~/shop\n", "DATA=~/shop-eu\nLOG=$DATA/log\n"),
            ("yaml", "pool: 5\n", 'pool: <%= ENV["POOL"] || 5 %>\npin: "${PIN}"\n500: off\nmode: 0644\nb: !env B\n'),
            ("ini", "[s]\na = 1\n", '[s]\na = "None"\npath = "tcp://cache:6379?database=2"\nskip-name-resolve\n'),
            ("toml", "a = 1\n", "a = 2027-01-01\n"),
        ):
            self.expect(0, "apply", self.files(name, base, eu="# Not stored\n" + patch))
            self.assertEqual((self.file_for("eu"), self.file_for("us"), self.spelling()), (patch, base, {"eu": patch}))

    def test_a_file_without_the_extension_of_its_format(self):
        self.node.put(SHOP, application("ini", "[s]\na = 1\n"))
        self.expect(0, "apply", self.write("git", {"shop.conf": "[s]\na = 1\n", "shop@eu.ini": '[s]\na = "x=y"'}))
        self.assertEqual(self.file_for("eu"), '[s]\na = "x=y"\n')

    def test_a_patch_that_is_right_without_a_spelling_stays_unchanged(self):
        for name, base, text, patch in (
            ("yaml", 'a: "x"\nb: x\nc: "x"\n', 'a: eu\nb: "7d"\nc: "${C}"\nd: [-c, ~/a, True]',
             {"a": "eu", "b": "7d", "c": "${C}", "d": ["-c", "~/a", True]}),
            ("env", "A='x'\n", 'A=eu\nB="a b"\nC="c"', {"A": "eu", "B": "a b", "C": "c"}),
            ("toml", "", "a = 'x'\nb = 1_000", {"a": "x", "b": 1000}),
            ("properties", "", "a = http\\://a", {"a": "http://a"}),
        ):
            self.node.put(SHOP, application(name, base, eu=patch))
            self.expect(0, "diff", self.files(name, base, eu=text))
        folder = self.files("env", "", eu="A=nesoi-secret(db)")
        self.assertEqual(self.expect(0, "diff", folder, "--print", "shop@eu").stdout, "A='nesoi-secret(db)'\n")

    def test_a_write_warns_once_of_instances_that_ignore_the_spelling(self):
        document = application("env", "DATA=/shop\n", eu={"DATA": "~/eu"})
        version = self.node.put(SHOP, document)["updated_at"]
        self.node.put("/srv/shop/old", {"endpoints": {}, "labels": ["eu"], "using": {SHOP: version}, "nesoi_sites": 1})
        text = json.dumps(document | {"name": "shop", "nesoi_spelling": {"eu": "DATA=~/eu\n"}})
        self.assertEqual(self.expect(0, "put", SHOP, "-", text=text).stderr.count("too old for the spelling"), 1)

    def test_diff_shows_what_the_spelling_changes_but_no_secret(self):
        self.node.request("PUT", SCHEMA, {"properties": {"HIDDEN": {"writeOnly": True}}})
        patch = {"DATA": "~/eu", "MAX": "5", "PASSWORD": "~hunter1", "HIDDEN": "~hunter2", "DB": "a://u:~hunter3@h"}
        self.node.put(SHOP, application("env", "DATA=~/shop\n", eu=patch))
        folder = self.files("env", "DATA=~/shop\n", eu="\n".join(map("=".join, patch.items())))
        self.assertIn("PASSWORD is written as ~hunter1", self.expect(1, "diff", folder, "--show-secrets").stdout)
        for command in ("apply", folder), ("history", SHOP, "--diff"):
            output = self.expect(0, *command).stdout
            self.assertIn("for eu: DATA is written as ~/eu instead of '~/eu'\n", output)
            self.assertIn("for eu: HIDDEN: the spelling of a secret changes", output)
            self.assertNotRegex(output, "hunter|MAX is written")
        self.assertEqual(self.patches(), {"eu": patch})
        self.assertIn("DATA is written as '~/eu' instead of ~/eu", self.expect(0, "undo", SHOP).stdout)
        self.assertIsNone(self.spelling())

    def test_the_spelling_follows_other_writes(self):
        self.expect(0, "apply", self.files("env", "A=1\n", eu="A=~/a\nB=~/b\nC=~/c", us="A=~/us"))
        self.expect(0, "set", SHOP, "Z=1")
        self.expect(0, "set", SHOP, "--for", "eu", "B=$(id)")
        self.node.request("PATCH", SHOP, {"for": {"eu": {"C": None}, "us": None}})
        self.assertEqual(self.spelling(), {"eu": "A=~/a\nB='$(id)'\n"})
        self.assertEqual(self.file_for("eu"), "A=~/a\nZ=1\nB='$(id)'\n")
        self.expect(0, "set", SHOP, "--for", "eu", "--reset", "A=2")
        self.assertIsNone(self.spelling())

    def test_a_spelling_cannot_change_or_add_values(self):
        for text in "a: 3\nb: 4", "a: 2 # note", "a: [", "a: &x 2\nb: *x", "- 1", "a: {b: 1}", "a: 2\n---\na: 3", 7:
            document = application("yaml", "a: 1\n", eu={"a": 2}) | {"nesoi_spelling": {"eu": text}}
            for query in "", "?restore=true":
                self.node.put(SHOP + query, document | {"config": {"a": 1}, "config_file": document["config_file"]
                                                        | {"patched": True}})
                self.assertEqual(self.file_for("eu"), "a: 2\n", text)

    def test_the_schema_sees_a_flag(self):
        self.node.request("PUT", SCHEMA, {"properties": {"s": {"additionalProperties": False}}})
        folder = self.files("ini", "[s]\n", eu="[s]\nskip-grant-tables")
        self.assertIn("(for eu)", self.expect(1, "apply", folder).stderr)

    def test_a_patch_does_not_get_the_quotes_of_another(self):
        self.expect(0, "apply", self.files("yaml", "a: 1\nb: 1\n", eu='a: "${A}"', big='b: "007"', web1="a: x\nb: $B"))
        result = self.expect(0, "get", SHOP, "--label", "eu", "--label", "big", "--label", "web1")
        self.assertEqual(result.stdout, "a: x\nb: $B\n")

    def test_diff_shows_what_the_values_do_not(self):
        self.expect(0, "apply", self.files("env", "", eu="A=~/a\nB=$A/b"))
        self.assertIn("for eu: B uses A before the definition",
                      self.expect(1, "diff", self.files("env", "", eu="B=$A/b\nA=~/a")).stdout)
        self.assertIn("A is written as '~/c'", self.expect(0, "set", SHOP, "--for", "eu", "A=~/c").stdout)
        self.assertIn('500 has the key 500 instead of "500"',
                      self.expect(1, "diff", self.files("yaml", "a: 1", eu="500: x")).stdout)

    def test_a_flag_can_be_removed(self):
        self.expect(0, "apply", self.files("ini", "[s]\n", eu="[s]\none\ntwo"))
        self.expect(0, "set", SHOP, "--for", "eu", "s.one=null")
        self.assertEqual(self.file_for("eu"), "[s]\ntwo\n")

    def test_a_password_stays_masked_if_only_the_file_names_it(self):
        self.expect(0, "apply", self.files("yaml", "e: {name: DB_PASSWORD, value: x}", eu='e: {value: "hunter$x"}'))
        self.node.request("DELETE", SHOP)
        history = self.expect(0, "history", SHOP, "--diff").stdout
        self.assertIn("nesoi_spelling: removed", history)
        self.assertNotIn("hunter", history)

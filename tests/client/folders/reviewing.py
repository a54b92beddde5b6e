# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Differences, the history and searches name the files of a folder, and mask each like a single file."""

import json

from support.client.changes import SHOP
from support.client.policies import PolicyTest
from support.processes import ClientTest

WEB = "/app/web"
KEY = "-----BEGIN PRIVATE KEY-----\n{}\n-----END PRIVATE KEY-----\n"
NGINX = "server {{\n    listen {};\n    proxy_pass http://shop:HIDE{}@db/;\n}}\n"

# By path: the format, and the text before and after. No output may contain HIDE.
PAIRS = {
    "db.yaml": ("yaml", "pool:\n  max: 20\npassword: HIDE1\n", "pool:\n  max: 30\npassword: HIDE2\n"),
    "block.yaml": ("yaml", "token: |\n  HIDE1\n  HIDE2\nrun: |\n  a\n  b\n", "token: |\n  HIDE3\nrun: |\n  a\n  c\n"),
    "alias.yaml": ("yaml", "a: &x HIDE1HIDE1\nsecret: *x\n", "a: &x HIDE2HIDE2\nsecret: *x\n"),
    "kube.yaml": ("yaml", "data:\n  a: HIDE1\nkind: Secret\n", "kind: Secret\ndata:\n  a: HIDE2\n"),
    "comment.yaml": ("yaml", "a: 1 # old\n", "a: 1 # new\n"),
    "pairs.json": ("json", '[{"value": "HIDE1", "name": "PASSWORD"}]', '[{"value": "HIDE2", "name": "PASSWORD"}]'),
    "app.toml": ("toml", '[credentials]\nid = "HIDE1"\n[a]\nb = 1\n', '[credentials]\nid = "HIDE2"\n[a]\nb = 0x1\n'),
    "app.env": ("env", "API_KEY=HIDE1\nPORT=1\n", "API_KEY='HIDE2'\nPORT=2\n"),
    "app.properties": ("properties", "url=pg://a:HIDE1@db/a\n", "url=pg://a:HIDE2@db/b\n"),
    "php/php.conf": ("ini", "[PHP]\nextension=curl\nextension=gd\n", "[PHP]\nextension=gd\n"),
    "auth/site.conf": ("text", NGINX.format(80, 1), NGINX.format(81, 2)),
    "tokens/site2.conf": ("text", NGINX.format(80, 1), NGINX.format(82, 1)),
    "both.pem": ("text", "a\n" + KEY.format("HIDE1"), "b\n" + KEY.format("HIDE2")),
    "ssl/tls.key": ("text", "HIDE1\nHIDE2\n", "HIDE1\nHIDE3\n"),
    "password": ("text", "HIDE1", "HIDE2"),
    "site.htpasswd": ("text", "ann:HIDE1\n", "ann:HIDE1\nbob:HIDE2\n"),
    "windows.conf": ("text", "a\nb\n", "a\r\nb\r\n"),
    "open.conf": ("text", "a\nb\n", "a\nb"),
    "emptied.conf": ("text", "a\nb\n", ""),
}


def entry(text: str, file_format: str = "text", encoding: str = "utf-8") -> dict:
    return {"encoding": encoding, "format": file_format, "text": text}


class Reviewing(ClientTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_node()

    def store(self, files: dict, patches: dict | None = None) -> None:
        document = {"config": files, "config_file": {"nesoi_folder": 1}}
        self.node.put(WEB, document | {"for": patches} if patches else document)

    def store_corpus(self, side: int) -> None:
        self.store({path: entry(row[side], row[0]) for path, row in PAIRS.items()})

    def output(self, *arguments: object) -> str:
        result = self.call(self.node, *arguments)
        self.assertEqual(result.returncode, 0, result.stderr)
        if "--show-secrets" not in arguments:
            self.assertNotIn("HIDE", result.stdout + result.stderr)
        return result.stdout

    def last_change(self, *options: object, path: str = WEB) -> list[str]:
        lines = self.output("history", path, "--diff", "--limit", 1, *options).splitlines()
        return [line[2:] for line in lines if line.startswith("  ")]

    def hits(self, text: str, *options: object) -> list[tuple]:
        return [(hit["place"], hit["key"], hit["value"])
                for hit in json.loads(self.output("search", text, "--json", *options))]

    def test_each_file_has_the_differences_of_a_single_one(self):
        file = self.folder / "file"
        singles = {path: "/app/" + path.rpartition("/")[2] for path in sorted(PAIRS)}
        for side, heading in (1, ["The file is added."]), (2, []):
            self.store_corpus(side)
            for path, row in PAIRS.items():
                file.write_bytes(row[side].encode())
                result = self.call(self.node, "put", singles[path] + "/config", file, "--format", row[0])
                self.assertEqual(result.returncode, 0, result.stderr)
            for options in [], ["--show-secrets"]:
                expected = []
                for path, single in singles.items():
                    lines = self.last_change(*options, path=single)
                    self.assertTrue(lines, path)
                    expected += [f"{path}: {line}" for line in heading + lines]
                self.assertEqual(self.last_change(*options), expected)
        self.assertIn("auth/site.conf: line 2: +     listen 81;", self.last_change())
        self.assertIn("db.yaml: pool.max: 30 → 20\n", self.output("undo", WEB, "--dry-run"))
        self.node.request("DELETE", WEB)
        self.assertIn("password: The file is removed.", self.last_change())

    def test_changes_without_another_value_name_their_files(self):
        self.store({"gone.yaml": "", "a.conf": "é\n", "b.conf": "a=1\n", "same.conf": "x\n"})
        self.store({"new\u202e.conf": "", "a.conf": entry("é\n", encoding="latin-1"), "b.conf": entry("a=1\n", "env"),
                    "same.conf": entry("x\n")})
        lines = self.last_change()
        for line in ("a.conf: The encoding changes from utf-8 to latin-1.", "gone.yaml: The file is removed.",
                     "b.conf: The format changes from text to env.", "new\\u202e.conf: The file is added."):
            self.assertIn(line, lines)
        self.assertNotRegex("\n".join(lines), r"same\.conf|\(document\)")

    def test_patches_name_the_files_of_each_label(self):
        files = {"db.yaml": "max: 20\npassword: HIDE1\n", "old.conf": "a\n"}
        patches = {"eu": {"db.yaml": "max: 30\npassword: HIDE2\n", "old.conf": None, "tls.key": "HIDE3"}}
        self.store(files)
        self.store(files, patches)
        self.assertEqual(self.last_change(), [f"for eu: {line}" for line in (
            "db.yaml: max: 20 → 30", "db.yaml: password: *** → *** (a secret differs)",
            "old.conf: The file is removed.", "old.conf: line 1: - a", "tls.key: The file is added.",
            "tls.key: added ***")])
        self.store(files | {"db.yaml": "max: 25\npassword: HIDE1\n"}, patches)
        self.assertEqual(self.last_change(), ["db.yaml: max: 20 → 25", "for eu: db.yaml stays as it is"])
        self.store(files, {"eu": {"db.yaml": PAIRS["kube.yaml"][1]}})
        self.node.request("DELETE", WEB)
        self.assertIn('(document) for: removed {"eu":{"db.yaml":"***"}}', self.last_change())

    def test_each_text_in_a_subfolder_for_secrets_is_masked(self):
        for number in 1, 2:
            self.store({"secrets/db": f"HIDE{number}", "run/credentials/a/b": f"HIDE{number}",
                        "secrets/a.yaml": f"max: {number}\n", "no-secrets/db": str(number)})
        self.assertEqual(self.last_change(), [
            'no-secrets/db: "1" → "2"', "run/credentials/a/b: *** → *** (a secret differs)",
            "secrets/a.yaml: max: 1 → 2", "secrets/db: *** → *** (a secret differs)"])
        self.assertEqual(len(self.hits("hide")), 2)

    def test_a_subfolder_for_secrets_may_be_hidden_or_capitalized(self):
        paths = [".credentials/db", ".secrets/db", "Secrets/db", "a/CREDENTIALS/db"]
        for number in 1, 2:
            self.store(dict.fromkeys(paths, f"HIDE{number}"))
        self.assertEqual(self.last_change(), [f"{path}: *** → *** (a secret differs)" for path in paths])

    def test_a_schema_marks_a_file_or_a_key_in_it(self):
        hidden = {"writeOnly": True}
        schema = {"properties": {"pin.conf": hidden, "a.yaml": {"properties": {"pin": hidden}}}}
        self.assertEqual(self.node.request("PUT", WEB + "/schema", schema)[0], 201)
        for number in 1, 2:
            self.store({"pin.conf": f"a\nHIDE{number}\n", "a.yaml": f"pin: HIDE{number}\nmax: {number}\n"})
        self.assertEqual(self.last_change(), ["a.yaml: pin: *** → *** (a secret differs)", "a.yaml: max: 1 → 2",
                                              "pin.conf: *** → *** (a secret differs)"])
        self.assertEqual([place for place, _, _ in self.hits("hide")], ["a.yaml, line 1", "pin.conf, line 2"])

    def test_the_history_has_the_keys_of_each_file(self):
        long = "rules/" + "a" * 40 + ".yaml"
        files = {"db.yaml": "pool: {max: 1}\ntokens: {HIDE1: a}\n", "sites/a.conf": "a\n", long: "b: 1\n"}
        self.store(files)
        for change in ({"db.yaml": "pool: {max: 2}\ntokens: {HIDE2: a}\n"}, {"sites/a.conf": "b\n"}, {long: "b: 2\n"}):
            files |= change
            self.store(files)
        self.assertEqual([version["keys"] for version in self.node.get(f"/history?keys=true&path={WEB}")],
                         [[long + ": b"], ["sites/a.conf"], ["db.yaml: pool.max", "db.yaml: tokens"],
                          ["db.yaml: pool.max", "db.yaml: tokens", long + ": b", "sites/a.conf"]])
        self.assertRegex(self.output("history", WEB),
                         f"{long}\\s*\n.*  sites/a.conf\\s*\n.*  db.yaml: pool.max, db.yaml: tokens\\s*\n")
        for key in "pool.max", "db.yaml", "db.yaml: pool", "sites/a.conf":
            self.assertEqual(len(json.loads(self.output("history", WEB, "--key", key, "--json"))), 2, key)

    def test_a_search_names_the_file_and_the_line(self):
        self.store_corpus(1)
        self.assertEqual({place.partition(",")[0] for place, _, _ in self.hits("hide")},
                         {path for path, row in PAIRS.items() if "HIDE" in row[1]})
        self.assertEqual(self.hits("pool.max"), [("db.yaml, line 2", "pool.max", 20)])
        self.assertEqual(self.hits("windows"), [("windows.conf", "", "")])
        self.assertIn(("password, line 1", "", "HIDE1"), self.hits("hide", "--show-secrets"))

        far = "# \\n\n" * 100 + "db1\n"
        self.store({'a "b".conf': far, "c.conf": entry("[a]\nb=db1\n", "ini")}, {"eu": {"d/e.conf": "a\nb\ndb1 x"}})
        self.assertEqual(self.hits("db1"), [('a "b".conf, line 101', "", "db1"), ("c.conf, line 2", "a.b", "db1"),
                                            ("for eu, d/e.conf, line 3", "", "db1 x")])
        self.assertRegex(self.output("search", "db1"), r"/app/web +a.b \(c.conf, line 2\) +db1")
        lines = self.node.get("/search?q=db1")["resources"][0]["lines"]
        self.assertEqual([(line["file"], line["file_line"]) for line in lines],
                         [('a "b".conf', 101), ("c.conf", 2), ("d/e.conf", 3)])


class Approving(PolicyTest):
    def test_approvers_and_instances_get_the_differences_by_file(self):
        def files(number: int) -> dict:
            return {"db.yaml": f"max: {number}\npassword: HIDE{number}\n", "a.conf": f"port {number}\n"}

        self.node.request("DELETE", SHOP)
        folder = {"config_file": {"nesoi_folder": 1}, "for": {"eu": {"a.conf": None}}}
        old, _ = (self.node.put(SHOP, folder | {"config": files(number)})["updated_at"] for number in (1, 2))
        self.report("eu1", version=old, labels=["eu"])
        output = self.run_as("admin", 0, "instances", SHOP, "--diff").stdout
        self.assertIn("db.yaml: max: 1 → 2\n", output)
        self.assertNotRegex(output, r"HIDE|a\.conf")

        self.protect("--approvals", 1)
        status, body = self.node.request("POST", SHOP + "/rollout?format=folder", files(3))
        self.assertLess(status, 300, body)
        result = self.run_as("alice", 0, "approve", SHOP, "--yes")
        for line in ("a.conf: line 1: + port 3", "db.yaml: max: 2 → 3", "db.yaml: password: *** → ***",
                     "for eu: a.conf stays as it is"):
            self.assertIn(line, result.stdout + result.stderr)
        self.assertNotIn("HIDE", result.stdout + result.stderr)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi undo --change, and what an undo to an older version says about the later changes."""

import json
import subprocess

from support.client.changes import CONFIG, SCHEMA, SHOP, ChangeTest, application
from support.client.nodes import Proxy
from support.client.secret_commands import SecretTest
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT
from support.versions import short_name

# A file in which A and B stand for two values on neighbouring lines, or on the same one
FILES = [
    ("yaml", "# The shop\nlog: A  # how much\nport:   B\n"),
    ("yaml", "server: {log: A, port: B}  # flow\r\nlast: 1"),
    ("json", '{\n  // The shop\n  "log": A,\n  "port": B\n}\n'),
    ("json", '{"log":A,"port":B}'),
    ("toml", "[server]  # main\nlog = A\nport = B # public\n"),
    ("properties", "# The shop\nlog = A\nport:B\n"),
    ("env", "export LOG=A\nPORT='B' # public\n"),
    ("ini", "; The shop\n[server]\nlog = A\nport=B\n"),
    ("text", "server {\n  log A;\n  listen B;\n}"),
]


def folder(files: dict, **patches: object) -> dict:
    return {"config": files, "config_file": {"nesoi_folder": 1}} | ({"for": patches} if patches else {})


class SingleChangeTest(ChangeTest):
    def write(self, *documents: dict, path: str = SHOP) -> list[str]:
        """Returns the short names of the versions."""
        names = []
        for document in documents:
            self.node.put(path, document)
            names.append(short_name(self.node.get(f"{path}/history?limit=1")[0]["updated_at"]))
        return names

    def write_files(self, format_name: str, *texts: str) -> list[str]:
        return self.write(*(application(format_name, text) for text in texts))

    def take_back(self, code: int, version: str, *options: object, path: str = SHOP) -> subprocess.CompletedProcess:
        return self.expect(code, "undo", path, "--change", version, *options)

    def text(self) -> str:
        return self.node.request("GET", CONFIG)[1].decode()

    def assert_result(self, format_name: str, before: str, changed: str, current: str, expected: str) -> None:
        with self.subTest(current):
            self.take_back(0, self.write_files(format_name, before, changed, current)[1])
            self.assertEqual(self.text(), expected)

    def assert_refused(self, format_name: str, before: str, changed: str, current: str, place: str) -> None:
        with self.subTest(current):
            errors = self.take_back(1, self.write_files(format_name, before, changed, current)[1]).stderr
            self.assertIn(f"also changed {place}:\n", errors)
            self.assertEqual(self.text(), current)


@needs("long")
class Merges(SingleChangeTest):
    def test_each_format_keeps_the_later_change_and_its_layout(self):
        for format_name, text in FILES:
            self.assert_result(format_name, *(text.replace("A", a).replace("B", b)
                                              for a, b in ("13", "23", "24", "14")))

    def test_comments_go_and_return_with_their_keys(self):
        self.assert_result("yaml", "a: 1\n", "a: 1\n# why\nb: 2\n", "a: 1\n# why\nb: 2\nc: 3  # mine\n",
                           "a: 1\nc: 3  # mine\n")
        self.assert_result("yaml", "a: 1\n# why\nb: 010\n", "a: 1\n", "a: 1\nc: 3\n", "a: 1\n# why\nb: 010\nc: 3\n")
        self.assert_result("yaml", "a: 1\n", "a: 2\n", "a: 2  # later\n", "a: 1  # later\n")
        self.assert_refused("yaml", "# one\na: 1\n", "# two\na: 2\n", "# three\na: 2\n", "line 1")

    def test_commas_and_sections_stay_valid(self):
        self.assert_result("json", '{\n "a": 1\n}', '{\n "a": 1,\n "b": 2\n}', '{\n "a": 1,\n "b": 2,\n "c": 3\n}',
                           '{\n "a": 1,\n "c": 3\n}')
        self.assert_result("ini", "[a]\nx=1\n", "[a]\nx=1\n[b]\ny=2\n", "[a]\nx=1\n[b]\ny=2\nz=3\n",
                           "[a]\nx=1\n[b]\nz=3\n")
        self.assert_result("yaml", "a:\n  x: 1\n", "a:\n  x: 1\nb:\n  y: 2\n", "a:\n  x: 1\nb:\n  y: 2\n  z: 3\n",
                           "a:\n  x: 1\nb:\n  z: 3\n")

    def test_the_same_key_is_a_conflict_in_any_line(self):
        self.assert_refused("env", "A=1\nB=1\nC=1\n", "B=1\nC=1\n", "B=1\nC=1\nA=2\n", "A")
        self.assert_refused("yaml", "p: {a: 1, b: 1}\nq: 1\n", "p: {b: 1}\nq: 1\n", "q: 1\n", "p")
        self.assert_result("env", "A=1\nB=1\nC=1\n", "B=1\nC=1\n", "B=1\nC=1\nA=1\n", "B=1\nC=1\nA=1\n")

    def test_a_later_alias_keeps_its_value(self):
        self.assert_refused("yaml", "a: &x 1\n", "a: &x 2\n", "a: &x 2\nb: *x\n", "b")

    def test_lists_are_merged_by_their_elements(self):
        self.assert_result("yaml", "h: [a]\n", "h: [a, b]\n", "h: [z, a, b, c]\n", "h: [z, a, c]\n")
        self.assert_result("yaml", "- {n: a, p: 1}\n", "- {n: a, p: 2}\n", "- {n: z, p: 2}\n- {n: a, p: 2, q: 3}\n",
                           "- {n: z, p: 2}\n- {n: a, p: 1, q: 3}\n")
        self.assert_refused("yaml", "h: [a, b]\n", "h: [a, b, c]\n", "h: [c, a, b]\n", "h")
        self.assert_refused("yaml", "h: [1, 0, 0]\n", "h: [1, 0, 1]\n", "h: [0, 1, 1]\n", "h")
        self.assert_refused("yaml", "h: [{n: a, p: 1}]\n", "h: [{n: a, p: 2}]\n", "h: [{n: b, p: 2}]\n", "h")

    def test_a_text_is_merged_by_its_lines(self):
        a, b, c = (f"server {{\n  name {name};\n}}\n" for name in "abc")
        self.assert_result("text", a, a + b, a + b + c, a + c)
        self.assert_result("text", "a", "a\nb", "a\nb\nc", "a\nc")
        self.assert_refused("text", "a\nb\n", "a\nc\n", "z\ny\na\nd\n", "line 4")
        self.assert_refused("text", "a 1\nb 1\nc\n", "a 1\nc\n", "b 2\nc\n", "line 2")
        self.assert_refused("text", "a\nb\nc\n", "a\nc\n", "a\nx\nc\n", "line 2")
        self.assert_refused("text", "a\nb\nc\n", "a\nb\nc\nx\n", "x\na\nb\nc\n", "the end of the file")

    def test_a_later_format_stays(self):
        names = self.write({"config": {"a": 1, "b": 1}}, {"config": {"a": 2, "b": 1}},
                           application("yaml", "a: 2  # now YAML\nb: 1\n"), application("yaml", "a: 2\nb: 2  # B\n"))
        self.assertIn("converted to another format", self.take_back(1, names[2]).stderr)
        self.take_back(0, names[1])
        self.assertEqual(self.text(), "a: 1\nb: 2  # B\n")

    def test_the_encoding_stays(self):
        for text in ("a=ä\nb=1\n", "a=ö\nb=1\n", "a=ö\nb=2\n"):
            (self.folder / "shop.properties").write_text(text, encoding="latin-1")
            self.expect(0, "put", CONFIG, self.folder / "shop.properties")
        self.take_back(0, self.node.get(f"{SHOP}/history")[1]["updated_at"])
        self.assertEqual(self.node.request("GET", CONFIG)[1], b"a=\xe4\nb=2\n")

    def test_a_folder_is_merged_file_by_file(self):
        names = self.write(folder({"a.yaml": "x: 1\ny: 1\n", "old.conf": "old\n"}),
                           folder({"a.yaml": "x: 2\ny: 1\n", "new.conf": "new\n"}),
                           folder({"a.yaml": "x: 3\ny: 1\n", "new.conf": "newer\n"}))
        self.assertIn("also changed a.yaml: x, new.conf:", self.take_back(1, names[1]).stderr)
        self.write(folder({"a.yaml": "x: 2\ny: 2\n", "b.conf": "b\n", "new.conf": "new\n"}, eu={"b.conf": "eu\n"}))
        self.take_back(0, names[1])
        self.assertEqual(self.config(), {"a.yaml": "x: 1\ny: 2\n", "b.conf": "b\n", "old.conf": "old\n"})
        self.assertEqual(self.node.get(SHOP)["for"], {"eu": {"b.conf": "eu\n"}})

    def test_patches_are_merged_key_by_key(self):
        names = self.write(application("yaml", "a: 1\n", us={"a": 5}),
                           application("yaml", "a: 2\n", eu={"a": 3}),
                           application("yaml", "a: 2\nb: 1\n", eu={"a": 4, "b": None}))
        self.assertIn("also changed patch eu: a:", self.take_back(1, names[1]).stderr)
        self.expect(0, "set", SHOP, "--for", "eu", "a=3")
        self.take_back(0, names[1])
        self.assertEqual(self.node.get(SHOP)["for"], {"eu": {"b": None}, "us": {"a": 5}})
        self.assertEqual(self.text(), "a: 1\nb: 1\n")
        self.assertEqual(self.expect(0, "get", CONFIG, "--label", "us").stdout, "a: 5\nb: 1\n")

    def test_a_patch_gets_its_spelling_back(self):
        names = self.write(*(application("yaml", "a: 1\n", eu=patch) | {"nesoi_spelling": {"eu": spelling}}
                             for patch, spelling in (({"a": "x", "b": "y"}, "a: 'x'\nb: 'y'\n"),
                                                     ({"b": "y"}, "b: 'y'\n"), ({"b": "z"}, "b: 'z'\n"))))
        self.take_back(0, names[1])
        self.assertEqual(self.node.get(SHOP)["nesoi_spelling"], {"eu": "a: 'x'\nb: 'z'\n"})

    def test_other_resources_and_members_are_merged_too(self):
        for path, rest in (SHOP, {"config": 1}), ("/srv/shop/web1", {"endpoints": {}}), ("/app/mail/schema", {}):
            names = self.write(*(rest | {"x-a": a, "x-b": b} for a, b in ((1, 1), (2, 1), (2, 2))), path=path)
            self.take_back(0, names[1], path=path)
            self.assertLessEqual({"x-a": 1, "x-b": 2}.items(), self.node.get(path).items())


class Racing(Proxy):
    """Lets another client write just before each write."""

    def do_PUT(self):
        self.server.node.put(SHOP, {"config": "of another client"})
        super().do_GET()


class Histories(SingleChangeTest):
    def write_values(self, *pairs: str) -> list[str]:
        return self.write(*({"config": {"log": log, "port": port}} for log, port in map(str.split, pairs)))

    def test_one_change_is_taken_back_once(self):
        names = self.write_values("info 80", "debug 80", "debug 90")
        self.assertIn('log: "debug" → "info"\n', self.take_back(0, names[1], "--dry-run").stdout)
        self.assertEqual(self.config()["log"], "debug")
        self.assertEqual(self.take_back(0, names[1]).stdout, 'log: "debug" → "info"\nreplaced /app/shop\n')
        self.assertEqual(self.config(), {"log": "info", "port": "90"})
        self.assertNotIn("config_file", self.node.get(SHOP))
        self.expect(0, "set", SHOP, "more=1")
        self.assertEqual(self.take_back(0, names[1]).stdout, "Nothing differs.\n")
        history = self.node.get(f"{SHOP}/history")
        self.assertEqual((len(history), history[1]["reason"]), (5, "Undo: change " + history[3]["etag"].strip('"')))

    def test_a_refusal_names_the_later_changes_that_are_in_the_way(self):
        names = self.write_values("info 80", "debug 80", "debug 90", "warn 90", "warn 91", "error 91", "error 92")
        errors = self.take_back(1, names[1]).stderr
        self.assertIn("later changes have also changed log:", errors)
        ids = [entry["etag"].strip('"') for entry in self.node.get(f"{SHOP}/history")]
        self.assertEqual([line.split()[1] for line in errors.splitlines() if "UTC: " in line],
                         [ids[1] + ",", ids[3] + ","])
        for version in ids[1], ids[3], names[1]:
            self.take_back(0, version)
        self.assertEqual(self.config(), {"log": "info", "port": "92"})

    def test_an_undo_to_a_version_lists_what_it_drops(self):
        names = self.write_values("info 80", "debug 80")
        self.expect(0, "set", SHOP, "port=90", "--reason", "new proxy")
        result = self.expect(0, "undo", SHOP, names[1])
        self.assertEqual(result.stdout, 'port: "90" → "80"\nreplaced /app/shop\n')
        self.assertRegex(result.stderr,
                         r"drops this later change:\n.* changed port \(new proxy\)\n.* --change VERSION\n")
        self.assertEqual(self.expect(0, "undo", SHOP).stderr, "")
        self.write_values(*(f"debug {port}" for port in range(9)))
        self.assertRegex(self.expect(0, "undo", SHOP, names[0], "--dry-run").stderr,
                         r"these 13 later changes:\n(.* UTC: .*\n){10}.* and 3 more")

    def test_a_deletion_can_be_taken_back_but_no_creation(self):
        names = self.write_values("info 80", "debug 80")
        self.assertIn(f"nesoi delete {SHOP}", self.take_back(1, names[0]).stderr)
        self.expect(0, "delete", SHOP)
        deletion = self.node.get(f"{SHOP}/history")[0]["updated_at"]
        self.assertIn("has been deleted since", self.take_back(1, names[1]).stderr)
        self.assertIn(f"created {SHOP}", self.take_back(0, deletion).stdout)
        self.assertEqual(self.take_back(0, deletion).stdout, "Nothing differs.\n")
        self.write_values("warn 80")
        self.assertIn("it is a deletion", self.take_back(1, deletion).stderr)

    def test_the_history_must_have_the_change_and_the_version_before_it(self):
        self.node = self.start_node("--history-size", "1M")
        names = self.write(*({"config": {"n": n, "text": "x" * 100_000}} for n in range(30)))
        eventually("old versions are deleted", lambda: len(self.node.get(f"{SHOP}/history")) < 20, LIMIT)
        self.assertIn("has no version", self.take_back(1, names[1]).stderr)
        oldest = self.node.get(f"{SHOP}/history")[-1]["updated_at"]
        self.assertRegex(self.take_back(1, oldest).stderr, "no longer has|has no version")

    def test_a_concurrent_write_stays(self):
        names = self.write_values("info 80", "debug 80", "debug 90")
        self.assertIn("in the meantime", self.take_back(1, names[1], "--node", self.start_proxy(Racing)).stderr)
        self.assertEqual(self.config(), "of another client")

    def test_wrong_versions_are_refused(self):
        for arguments in (["--change", ""], ["--change", "last"], ["3f9c2ab", "--change", "3f9c2ab"]):
            self.expect(2, "undo", SHOP, *arguments)

    def test_neither_a_result_nor_a_refusal_shows_a_secret(self):
        self.node.put(SCHEMA, {"properties": {"users": {"writeOnly": True}}})
        names = self.write(*({"config": {"password": f"hunter{a}", "users": {"hunter": b}}}
                             for a, b in ((1, 1), (2, 1), (2, 2), (2, 3))))
        refused, done = self.take_back(1, names[2]), self.take_back(0, names[1])
        self.assertIn("also changed users:", refused.stderr)
        self.assertNotIn("hunter", refused.stdout + refused.stderr + done.stdout + done.stderr)
        self.assertEqual(self.config()["password"], "hunter1")

    def test_a_schema_returns_with_its_change_unless_it_has_changed_since(self):
        def apply(text: str, **schema: object) -> str:
            (files / "shop.yaml").write_text(text)
            (files / "shop.schema.json").write_text(json.dumps(schema))
            self.expect(0, "apply", files)
            return self.node.get(SHOP)["updated_at"]

        (files := self.folder / "files").mkdir()
        apply("old: 1\n", required=["old"])
        change = apply("new: 1\n", required=["new"])
        self.expect(0, "set", SHOP, "port=80")
        self.take_back(0, change)
        self.assertEqual((self.config(), self.node.get(SCHEMA)["required"]), ({"old": 1, "port": 80}, ["old"]))
        change = apply("new: 1\nport: 80\n", required=["new"])
        apply("new: 1\nport: 90\n", required=["new", "port"])
        self.assertIn("The schema has to change first", self.take_back(1, change).stderr)
        self.assertEqual(self.node.get(SCHEMA)["required"], ["new", "port"])


@needs("long")
class ProtectedChanges(SecretTest):
    def change(self, *arguments: object) -> str:
        self.admin(0, *arguments)
        return self.node.get(SHOP)["updated_at"]

    def test_a_pin_is_a_value_of_its_own(self):
        first = self.store()
        self.use(SHOP)
        removal = self.change("set", SHOP, "url=none")
        second = self.store("second")
        self.change("set", SHOP, "pool=6")
        self.change("undo", SHOP, "--change", removal)
        self.assertEqual((self.pin(), self.config()["pool"]), (first, 6))

        def pin(version: str) -> str:
            return self.node.put(f"{SHOP}?pin=db:{version}", self.node.get(SHOP))["updated_at"]

        rotation = pin(second)
        self.change("set", SHOP, "pool=7")
        later = pin(self.store("third"))
        self.assertIn("also changed secret db:", self.admin(1, "undo", SHOP, "--change", rotation).stderr)
        self.change("undo", SHOP, "--change", later)
        self.change("undo", SHOP, "--change", rotation)
        self.assertEqual((self.pin(), self.config()["pool"]), (first, 7))

    def test_a_policy_needs_a_rollout_and_its_promotion_can_be_taken_back(self):
        change = self.change("set", SHOP, "pool.max=30")
        self.change("set", SHOP, "port=80")
        self.protect()
        self.assertIn("--rollout", self.run_as("ci", 1, "undo", SHOP, "--change", change).stderr)
        self.add_instance()
        client = self.start_as_ci("undo", SHOP, "--change", change, "--rollout", "--reason", "too large")
        self.pass_step()
        self.assertEqual(client.exit_code(), 0, client.output())
        self.assertEqual(self.config(), {"pool": {"max": 20}, "port": 80})
        promotion = self.node.get(f"{SHOP}/history")[0]
        self.assertEqual(promotion["reason"], "too large")
        self.change("set", SHOP, "port=90", "--emergency", "--reason", "outage")
        self.change("undo", SHOP, "--change", promotion["updated_at"], "--emergency", "--reason", "outage")
        self.assertEqual(self.config(), {"pool": {"max": 30}, "port": 90})

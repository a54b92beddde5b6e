# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi check."""

import json
import shutil
import subprocess

from support.processes import LIMIT, ClientTest, DevNode, clean_environment

PORT_SCHEMA = '{"type": "object",\n "properties": {"port": {"type": "integer", "maximum": 100}}, "required": ["port"]}'
PRIVATE_KEY = "-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEIA" + "A" * 42 + "\n-----END PRIVATE KEY-----\n"
ENVIRONMENTS = '[environments.prod]\nfolders = ["base", "prod"]\n[environments.test]\nfolders = ["base"]\n'

# The files of the folders a and b, and how the output begins. Those with web/ need --folder-apps.
CASES = [
    ({"a/x.yaml": "port: 1\n", "a/x.schema.json": PORT_SCHEMA, "a/x@eu.yaml": "port: 2\n"}, ""),
    ({"a/x.yaml": "a: 1\nb: [\n"}, "a/x.yaml:3:1: error"),
    ({"a/x.toml": "a = 1\na = 2\n"}, "a/x.toml:2:"),
    ({"a/x.env": "A=1\n<<<<<<< HEAD\nB=1\n=======\nB=2\n>>>>>>> main\n"}, "a/x.env:2:1: error: resolve"),
    ({"a/x.yaml": "a: 1\ncountry: NO\n"}, "a/x.yaml:2: warning: country: "),
    ({"a/x.yaml": "a: 1\nport: 101\n", "a/x.schema.json": PORT_SCHEMA}, "a/x.yaml:2: error: port must be at most 100."),
    ({"a/x.yaml": "a: 1\n", "a/x.schema.json": PORT_SCHEMA}, "a/x.yaml:1: error"),
    ({"a/x.properties": "port=80\n", "a/x.schema.json": PORT_SCHEMA}, ""),
    ({"a/x.env": "\nport=eighty\n", "a/x.schema.json": PORT_SCHEMA}, "a/x.env:2: error: port must be an integer"),
    ({"a/x.json": '{"l": [1,\n{"a/b": 2}]}', "a/x.schema.yaml": "properties: {l: {items: {properties: {a/b: false}}}}"},
     'a/x.json:2: error: l[1]'),
    ({"a/x.yaml": "port: 1\n---\na: 1\nport: 101\n", "a/x.schema.json": PORT_SCHEMA}, "a/x.yaml:4: error"),
    ({"a/x.yaml": "- 1\n", "a/x.schema.json": '{"required": ["a"]}'}, "a/x.yaml:1: warning: The schema's rules"),
    ({"a/x.yaml": "a: 1\n", "a/x.schema.json": '{"properties":\n{"a": {"type": "int"}}}'}, "a/x.schema.json:2: error"),
    ({"a/x.schema.json": '{"pattern": "("}'}, "a/x.schema.json:1: error: pattern"),
    ({"a/x.yaml": "a: 1\n", "a/x.schema.yaml": "- 1\n"}, "a/x.schema.yaml:1: error: A schema must be"),
    ({"a/x.yaml": "port: 101\n", "b/x.yaml": "port: 1\n", "a/x.schema.json": PORT_SCHEMA}, ""),
    ({"a/x.yaml": "port: 101\n", "b/x.yaml": "\na: 1\n", "a/x.schema.json": PORT_SCHEMA}, "a/x.yaml:1: error: port"),
    ({"a/x.yaml": "port: 1\n", "b/x.yaml": "\nport: 101\n", "a/x.schema.json": PORT_SCHEMA}, "b/x.yaml:2: error: port"),
    ({"a/x.yaml": "port: 1\n---\na: 1\n", "b/x.yaml": "\n\nport: 101\n", "a/x.schema.json": PORT_SCHEMA},
     "b/x.yaml:3: error"),
    ({"a/x.yaml": "a: 1\n", "b/x.env": "A=1\n"}, "b/x.env:1: error: a/x.yaml + b/x.env: The files have different"),
    ({"a/x.yaml": "port: 1\n", "a/x@eu.yaml": "\nport: 101\n", "a/x.schema.json": PORT_SCHEMA},
     "a/x@eu.yaml:2: error: port (for eu) must be at most 100."),
    ({"a/x.yaml": "a: {b: 1}\n", "a/x@eu.yaml": "\na: !t {b: 2}\n"}, "a/x@eu.yaml:2: error: A patch cannot give a tag"),
    ({"a/x.toml": "a = [1]\n", "a/x@eu.json": '{"a": [null]}'}, "a/x@eu.json:1: error"),
    ({"a/x.txt": "a\n", "a/x@eu.json": '{"a": 1}'}, "a/x@eu.json:1: error"),
    ({"a/x@eu.yaml": "a: 1\n"}, "a/x@eu.yaml:1: error: A patch needs the file"),
    ({"a/x y.yaml": "a: 1\n"}, "a/x y.yaml:1: error: The name"),
    ({"a/x.yaml": "a: nesoi-secret(db)\nb: nesoi-secret(db|url)\n"}, ""),
    ({"a/x.yaml": "a: nesoi-secret(db)\nb: nesoi-secret(d b)\n"}, "a/x.yaml:2: warning: A program will get the text"),
    ({"a/x.yaml": "a: 1\nb: nesoi-secret(db|base64-decode)\n"}, "a/x.yaml:2: error: A reference with base64-decode"),
    ({"a/x.json": "[" * 63 + "]" * 63}, ""),
    ({"a/x.json": "[" * 64 + "]" * 64}, "a/x.json:1:64: error"),
    ({"a/x.txt": "a" * 2**20}, ""),
    ({"a/x.txt": "a" * (2**20 + 1)}, "a/x.txt:1: error: By default"),
    ({"a/web/s.conf": "x", "a/web/l.yaml": "a: 1\n", "b/web/l.yaml": "a: 2\n", "a/web@eu/s.conf": "y"}, ""),
    ({"a/web/s.conf": "x", "b/web/l.json": "{\n,"}, "b/web/l.json:2:"),
    ({"a/web/k.pem": PRIVATE_KEY}, "a/web/k.pem:1: warning: It has a private key"),
    ({"a/web/s": "x", "a/web@eu/s/t": "y"}, "a/web@eu/: error: The patch for eu"),
    ({"a/web/s.conf": "x", "a/web.schema.json": '{"required": ["t.conf"]}'}, "a/web/: error"),
]


class CheckTest(ClientTest):
    def write(self, files: dict[str, str]) -> None:
        for name, text in files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(text)

    def nesoi_in_folder(self, *arguments: object, text: str = "", **variables: str) -> subprocess.CompletedProcess:
        return subprocess.run([self.nesoi, *map(str, arguments)], input=text, text=True, timeout=LIMIT, cwd=self.folder,
                              capture_output=True, env=clean_environment(variables))

    def check(self, code: int, *arguments: object, text: str = "") -> subprocess.CompletedProcess:
        """The settings for the nodes are broken, as in a job without its secrets."""
        result = self.nesoi_in_folder("check", *arguments, text=text, NESOI_CONTEXT_FILE=str(self.folder / "missing"))
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result


class Verdicts(CheckTest):
    def test_it_gives_the_verdict_of_a_node_with_file_and_line(self):
        node = DevNode(self.nesoid, self.folder)
        self.addCleanup(node.kill)
        node.start()
        self.assertEqual(self.call(node, "secret", "put", "db", text="YWJj").returncode, 0)
        for number, (files, beginning) in enumerate(CASES):
            with self.subTest(files=list(files), beginning=beginning):
                folders = sorted({name[0] for name in files})
                self.write(files)
                options = [*folders, "--strict", *(["--folder-apps", "web"] if "/web/" in "".join(files) else [])]
                checked = self.nesoi_in_folder("check", *options)
                applied = self.nesoi_in_folder("apply", *options, "--prefix", f"c{number}-", "--node", node.url)
                for folder in folders:
                    shutil.rmtree(self.folder / folder)
                self.assertEqual(checked.returncode, applied.returncode, checked.stdout + applied.stderr)
                self.assertEqual(checked.returncode == 0, not beginning, checked.stdout)
                self.assertEqual(checked.stdout[:len(beginning) or None], beginning)


class Arguments(CheckTest):
    def test_a_warning_fails_only_with_strict(self):
        self.write({"x.yaml": "country: NO\n"})
        self.assertIn("x.yaml:1: warning", self.check(0, "x.yaml").stdout)
        self.assertIn("--strict", self.check(1, "x.yaml", "--strict").stderr)

    def test_a_file_is_checked_with_the_schema_and_patches_beside_it(self):
        self.write({"c/x.yaml": "port: 1\n", "c/x.schema.json": PORT_SCHEMA, "c/x@eu.yaml": "port: 101\n",
                    "c/other.yaml": "[", "c/xy.schema.json": "["})
        for names in (["c/x.yaml"], ["c/x@eu.yaml"], ["c/x.schema.json"], ["c/x.yaml", "c/x@eu.yaml"]):
            self.assertEqual(self.check(1, *names).stdout, "c/x@eu.yaml:1: error: port (for eu) must be at most 100.\n")

    def test_a_single_file_can_have_any_name(self):
        self.write({".env": "A=1\n", "my file.yaml": "a: [\n", "x.yaml": "a: 1\n", "x.json": "{}",
                    "unit@1.conf": "[a]\n"})
        self.check(0, ".env", "x.yaml", "x.json")
        self.check(0, "unit@1.conf", "--format", "ini")
        self.assertIn("my file.yaml:2:", self.check(1, "my file.yaml").stdout)
        self.assertIn("-:1:", self.check(1, "-", "--format", "json", text="{").stdout)

    def test_it_says_what_only_a_node_can_check(self):
        self.write({"c/x.yaml": "a: nesoi-secret(db)\n", "c/db.conf": "port = 101\n", "c/db.schema.json": PORT_SCHEMA})
        notes = self.check(0, "c").stderr
        for text in ("Checked 3 files: no errors, no warnings.", "these secrets exist: db.", "the format of c/db.conf",
                     "policies", "stored schemas"):
            self.assertIn(text, notes)
        self.assertIn("c/db.conf:1: error", self.check(1, "c/db.conf", "--format", "ini").stdout)

    def test_without_arguments_it_checks_each_environment_and_repeats_nothing(self):
        self.assertIn("Name a file or a folder", self.check(2).stdout)
        self.write({"nesoi.toml": ENVIRONMENTS, "base/x.yaml": "port: 1\nc: NO\n", "base/x.schema.json": PORT_SCHEMA,
                    "prod/x.yaml": "port: 101\n"})
        self.assertEqual([line.split(": ")[:2] for line in self.check(1).stdout.splitlines()],
                         [["base/x.yaml:2", "warning"], ["prod/x.yaml:1", "error"]])
        self.assertEqual(self.check(1, ".").stdout, self.check(1, "nesoi.toml").stdout)
        self.check(0, "--environment", "test")
        self.check(1, "--environment", "prod")
        self.assertIn("choose from", self.check(2, "--environment", "staging").stdout)
        for ending in ("node = 1\n", "[\n"):
            self.write({"nesoi.toml": ENVIRONMENTS + ending})
            self.assertRegex(self.check(2).stdout, r"\Anesoi.toml:5: error: [^\n]*\n\Z")

    def test_json_has_the_places(self):
        self.write({"x.yaml": "a: nesoi-secret(db)\n", "y.json": "{\n,"})
        result = json.loads(self.check(1, "x.yaml", "y.json", "--json").stdout)
        self.assertEqual(result["secrets"], ["db"])
        self.assertEqual([(one["file"], one["line"], one["column"], one["severity"]) for one in result["findings"]],
                         [("y.json", 2, 1, "error")])

    def test_large_files_are_for_nodes_with_raised_limits(self):
        self.write({"x.txt": "a" * 2**21, "y.json": "[" * 100 + "]" * 100})
        self.assertEqual(self.check(1, "x.txt", "y.json").stdout.count("add --large-files"), 2)
        self.check(0, "x.txt", "y.json", "--large-files")

    def test_wrong_arguments_are_no_verdict(self):
        self.write({"c/x.yaml": "a: 1\n"})
        for arguments in (["missing.yaml"], ["c", "c/x.yaml"], ["c", "--format", "yaml"], ["-"], ["c/x@eu.yaml"]):
            self.check(2, *arguments)

    def test_a_pull_request_can_neither_read_other_files_nor_forge_lines(self):
        self.write({"private.yaml": "hunter2: [\n", "c/x.yaml": '"a\\nb.yaml:1: error": 1\npassword: hunter2\n',
                    "c/x.schema.json": '{"additionalProperties": {"const": 0}}'})
        (self.folder / "c/y.yaml").symlink_to("../private.yaml")
        output = self.check(2, "c").stdout
        self.assertIn("points outside", output)
        self.assertEqual(len(output.splitlines()), 3)
        self.assertNotIn("hunter2", output)

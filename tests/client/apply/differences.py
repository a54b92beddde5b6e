# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A difference never hides a change, and never shows a secret."""

import configparser
import contextlib
import http.client
import json
import os
import random
import re
import subprocess
import tomllib
from collections.abc import Callable

from support.client.readers import JAVA_READER, read_ini
from support.client.restores import RestoreTest
from support.needs import needs, optional_module
from support.processes import LIMIT, Node

from .applying import FolderTest

yaml = optional_module("yaml")

SHOP = "/app/shop"
SCHEMA = "/app/shop/schema"
LAYOUT = "  Only comments or layout differ."

# For each format, the parts of a file. Nesoi reads most spellings of a part as the same value.
PARTS = {
    "json": [["{"], ['"a": 1,', '"a" :1.0,', '"a": 1e0,', '"\\u0061": 1,'], ['"b": "é",', '"b":"\\u00e9",'],
             ['"c": [1, {}],', '"c": [1, {},],', '"c":[ 1,{ } ],'], ["", "", "", "// c", "/* c */"],
             ['"z": 1'], ["}", "}", "}", ",}"]],
    "yaml": [["", "---", "# c", "%YAML 1.1\n---"], ["z: 1"], ["a: 10", "a: 010", "a: +10", "a: 0xA", "a: !!int '10'"],
             ["b: no", "b: 'no'", 'b: "no"', "b: !!str no"], ["on: x", "'on': x", "on: !t x", "on: >-\n  x"],
             ["c: [1_0, 1:30]", "c:\n- '1_0'\n- 1:30", "c: ['1_0', '1:30',]"], ["d: 2026-01-01", "d: '2026-01-01'"],
             ["e: &e {f: ~}\ng: *e", "e: {f: null}\ng: {f: }", "e: &e\n  f:\ng:\n  <<: *e"],
             ["1: 1e3", "'1': 1e3", "1: 1.0e+3"], ["h: |\n  x\n", 'h: "x\\n"', "h: |+\n  x"], ["", "", "...", "---"]],
    "toml": [["z = 1"], ["a = 1", "a = 1.0", "a = 0x1", "'a' = +1"], ["b = 2026-01-01", "b = '2026-01-01'"],
             ["c = inf", 'c = "inf"'], ['d = "x"', "d = '''\nx'''"], ["", "# c"],
             ["e.f = [1]", "e = {f = [1,]}", "[e]\nf = [\n1 # c\n]"], ["[[g]]\nh = 1e3", "[[ g ]]\nh = 1000.0"]],
    "ini": [["[first]\nz=1"], ["[s]", "[ s ]", "[s] ; [c]"], ["a=x", "a = x", "a: x", 'a="x"', "a=x ; c", "a=x #d"],
            ["b=1", "  b=1", "b=0\nb=1", "[s]\nb=1"], ["c=x\n y", "c=x\n\n y", "c=x\n y ;c", "c=\n x\n y"],
            ["", "; c", "  # c"], ["d", "d ;c", " d"], ["e:f=1", "e:f = 1"], ["[t]", " [t]"], ["g=", "g= ;c"]],
    "properties": [["z=1"], ["a=x", "a x", "a : x", "a=\\\n  x", "a=y\na=x"], ["b=é", "b=\\u00e9"],
                   ["", "# c", "! c\\", "#---"], ["c", "c=", "c:"], ["d\\ e=\\t", "d\\u0020e=\\u0009"]],
}
INSERTS = [" ", " ", " ", "\n", "\n", "\t", "\r", "\f", "\\", "#", " # c", ";", ",", ":", "=", "'", "0", "\x85",
           "\u2028", "\xa0", "\ufeff", "\n# c\n", "\n\\\n"]
ENCODINGS = ["utf-8"] * 20 + ["utf-8-sig", "utf-16", "latin-1"]


def store(node: Node, application: str, data: bytes, file_format: str) -> bool:
    """Returns whether the node accepts a file."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port, timeout=LIMIT)) as connection:
        connection.request("PUT", f"/app/{application}/config?format={file_format}", data,
                           {"Authorization": f"Bearer {node.token}"} if node.token else {})
        return connection.getresponse().status < 300


READERS: dict[str, list[Callable[[bytes], object]]] = {
    "json": [lambda data: json.loads(data.decode())],
    "yaml": [lambda data: list(yaml.safe_load_all(data))],
    "toml": [lambda data: tomllib.loads(data.decode())],
    "ini": [read_ini, lambda data: read_ini(data, strict=False),
            lambda data: read_ini(data, strict=False, inline_comment_prefixes=";#")],
}


def reading(reader: Callable[[bytes], object], data: bytes) -> str:
    try:
        return repr(reader(data))  # With the types and the order of keys
    except (ValueError, AttributeError, configparser.Error, yaml.YAMLError if yaml else ValueError):
        return "refused"


def mutated(text: str, chance: random.Random) -> str:
    """Inserts or removes a little, or repeats or swaps lines."""
    lines = text.split("\n")
    first, second = chance.randrange(len(lines)), chance.randrange(len(lines))
    place = chance.choice([chance.randrange(len(text)), len("\n".join(lines[:first]))])
    kind = chance.randrange(10)
    if kind < 7:
        return text[:place] + chance.choice(INSERTS) + text[place:] if kind else text[:place] + text[place + 1:]
    if kind == 7:
        lines.insert(first, lines[second])
    elif kind == 8:
        lines[first], lines[second] = lines[second], lines[first]
    return ("\r\n" if kind == 9 else "\n").join(lines)


def similar_files(name: str, chance: random.Random) -> tuple[bytes, bytes]:
    parts = [chance.choice(choices[:chance.choice([1, None])]) for choices in PARTS[name]]
    before = "\n".join(parts) + "\n"
    if chance.random() < 0.3:
        index = chance.randrange(len(parts))
        parts[index] = chance.choice(PARTS[name][index])
        after = "\n".join(parts) + "\n"
    else:
        before = mutated(before, chance) if chance.random() < 0.3 else before
        after = mutated(before, chance)
    return before.encode(), after.encode(chance.choice(ENCODINGS), "replace")


@needs("long")
class HiddenChanges(FolderTest):
    """NESOI_DIFFERENCE_PAIRS and NESOI_DIFFERENCE_SEED allow longer searches."""

    def readings(self, name: str, files: list[bytes]) -> list[object]:
        if name in READERS:
            return [[reading(reader, data) for reader in READERS[name]] for data in files]
        (self.folder / "Read.java").write_text(JAVA_READER)
        return subprocess.check_output(["java", self.folder / "Read.java"], text=True,
                                       input="".join(data.hex() + "\n" for data in files)).splitlines()

    def check(self, name: str) -> None:
        chance = random.Random(int(os.environ.get("NESOI_DIFFERENCE_SEED", 1)))
        pairs = []
        for _ in range(int(os.environ.get("NESOI_DIFFERENCE_PAIRS", 200))):
            before, after = similar_files(name, chance)
            # Each second file also changes the key z, which must not hide the other change.
            written = after.replace(b"z: 1", b"z: 2").replace(b"z=1", b"z=2").replace(b"z = 1", b"z = 2") \
                .replace(b'"z": 1', b'"z": 2') if len(pairs) % 2 else after
            if before != after and store(self.node, "valid", written, name) \
                    and store(self.node, f"a{len(pairs)}", before, name):
                self.write({f"a{len(pairs)}.{name}": written})
                pairs.append((before, after))
        shown: dict[int, list[str]] = {}
        lines: list[str] = []
        for line in self.call(self.node, "diff", self.files).stdout.split("\n"):
            if line.startswith("replace /app/a"):
                lines = shown[int(line.split()[1].removeprefix("/app/a"))] = []
            elif line.startswith("  ") and line != LAYOUT and not re.fullmatch(r'  (first\.)?z: "?1"? → "?2"?', line):
                lines.append(line)
        self.assertEqual(len(shown), len(pairs))
        readings = self.readings(name, [data for pair in pairs for data in pair])
        differing = [index for index in shown if readings[2 * index] != readings[2 * index + 1]]
        self.assertEqual([pairs[index] for index in differing if not shown[index]], [])
        self.assertGreater(len(differing), len(pairs) / 10)
        self.assertGreater(list(shown.values()).count([]), len(pairs) / 20)

    def test_json_as_python_reads_it(self):
        self.check("json")

    @needs("yaml")
    def test_yaml_as_pyyaml_reads_it(self):
        self.check("yaml")

    def test_toml_as_tomllib_reads_it(self):
        self.check("toml")

    def test_ini_as_configparser_reads_it(self):
        self.check("ini")

    @needs("java")
    def test_properties_as_java_reads_them(self):
        self.check("properties")


def checksum(file_format: str, config: object, text: str) -> str:
    value = 0xCBF29CE484222325
    for byte in f"{file_format}\n{json.dumps(config, separators=(',', ':'))}\n{text}".encode():
        value = (value ^ byte) * 0x100000001B3 % 2**64
    return f"{value:x}"


class Differences(RestoreTest):
    def output(self, *arguments: object, token: object = None) -> str:
        result = self.call(self.node, *arguments, "--token-file", token or self.admin)
        self.assertLess(result.returncode, 2, result.stderr)
        return result.stdout + result.stderr

    def put_file(self, text: str, file_format: str) -> None:
        self.assertTrue(store(self.node, "shop", text.encode(), file_format))

    def test_all_commands_show_a_repeated_key(self):
        first, second = "[PHP]\nextension=curl\nextension=gd\nmax=1\n", "[PHP]\nextension=gd\nmax=1\n"
        folder = self.folder / "git"
        folder.mkdir()
        (folder / "shop.ini").write_text(first)
        self.put_file(first, "ini")
        self.back_up()
        self.put_file(second, "ini")
        self.assertIn("line 2: - extension=curl\n", self.output("history", SHOP, "--diff", "--limit", 1))
        for arguments in (["diff", folder], ["undo", SHOP, "--dry-run"], ["restore", self.backup, "--dry-run"],
                          ["rollout", SHOP, folder / "shop.ini"], ["apply", folder]):
            self.assertIn("line 2: + extension=curl\n", self.output(*arguments))
        self.put_file(second.replace("1", "2"), "ini")
        self.assertIn("PHP.max, other lines", self.output("history", SHOP))

    def test_a_forged_checksum_hides_nothing(self):
        self.put_file("max: 10\n", "yaml")
        document = self.node.get(SHOP)
        document["config_file"] |= {"text": "max: 2000\n", "checksum": checksum("yaml", {"max": 10}, "max: 2000\n")}
        self.node.request("PUT", SHOP + "?restore=true", document)
        self.assertEqual(self.output("get", SHOP + "/config"), "max: 2000\n")
        self.assertRegex(self.output("history", SHOP, "--diff", "--limit", 1), "max: 10 → 2000\n  Warning: ")
        self.assertNotIn("same values", self.output("history", SHOP))

    def test_the_whole_change_of_a_long_value_is_shown(self):
        for word in ("old", "new"):
            self.node.put(SHOP, {"config": {"a": ("x" * 300).join(["", word, word, ""])}})
        self.assertEqual(self.output("undo", SHOP, "--dry-run").count("old"), 2)

    def test_the_history_names_no_key_below_a_secret(self):
        for key in ("hide-old", "hide-new"):
            self.node.put(SHOP, {"config": {"tokens": {key: "ann"}}})
        self.assertRegex(self.output("history", SHOP, "--limit", 1), r"  tokens\s*\n")

    def test_a_schema_masks_after_its_deletion_and_without_permission(self):
        self.node.request("PUT", SCHEMA, {"properties": {"pin": {"writeOnly": True}}})
        for pin in ("hide-old", "hide-new"):
            self.node.put(SHOP, {"config": {"pin": pin}})
        token = self.folder / "token"
        token.write_text(self.node.put("/tokens/ci", {"allow": {SHOP: "write", SCHEMA: "none"}})["token"])
        outputs = [self.output("set", SHOP, "pin=hide-3", token=token), self.output("undo", SHOP, token=token)]
        self.node.request("DELETE", SCHEMA)
        for output in [*outputs, self.output("history", SHOP, "--diff", "--limit", 2), self.output("undo", SHOP)]:
            self.assertIn("pin: *** → ***", output)
            self.assertNotIn("hide", output)

    def test_the_preview_of_a_restore_masks_and_can_be_rolled_out(self):
        self.put_file("max: 10\npassword: hide-old\n", "yaml")
        self.back_up()
        self.put_file("max: 20\npassword: hide-new\n", "yaml")
        self.assertIn("Changes to /app/shop:\n  max: 20 → 10\n  password: *** → *** (a secret differs)\n",
                      self.restore("--dry-run"))
        self.assertIn("hide-old", self.restore("--dry-run", "--show-secrets"))
        self.assertEqual(self.try_restore(self.backup, "--rollout").returncode, 2)
        self.assertIn("--allow-untested", self.try_restore(self.backup, SHOP, "--rollout").stderr)
        self.assertEqual(self.configs()["shop"]["max"], 20)
        self.assertIn("max: 20 → 10", self.restore(SHOP, "--rollout", "--allow-untested"))
        self.assertEqual(self.output("get", SHOP + "/config"), "max: 10\npassword: hide-old\n")
        self.assertEqual(self.restore(SHOP, "--rollout"), "Nothing differs.\n")

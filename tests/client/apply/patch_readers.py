# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Real readers get the same values from random lines in a patch file and in an environment's folder.

NESOI_PATCH_SEED allows other searches."""

import configparser
import json
import os
import random
import re
import subprocess
import sys
import tomllib
import yaml
from pathlib import Path

from support.client.nodes import naming
from support.fetched import node_modules
from support.needs import needs
from support.processes import LIMIT, MEMORY

from .patches import PatchTest

CASES = 150
VARIABLES = {"PIN": "0123", "HOME": "/home/shop", "LANG": "C.UTF-8", "PATH": os.environ["PATH"]}
# A shell runs these, so they name no command, and have no redirection.
PARTS = ["eu", "7d", "a b", "~/shop", "${PIN}", "$PIN", "off", "None", "0644", "1e3", "0x1F", "1_000", "12:30", "1.50",
         "2027-01-02", ":", "=", "#", ";", "\\\\", "\\n", "\\u00e9", "é", "-", ",", "%", "?", "'", '"', "true", ""]
SPECIAL = {
    "yaml": ['<%= ENV["POOL"] || 5 %>', "!!str 5", "[off, '${PIN}', 7]", "{404: on}", "|\n    ${PIN}\n    x", "null",
             ">-\n    a\n    b", "[{on: 010}]", "~", ".inf"],
    "toml": ["2027-01-02", "inf", "[0o17, '${PIN}']", "{a = 07:30:00}", '"""\na\\\n b"""'],
    "env": ["${k}x", "$z", '"a\nb"', "a\\ b"],
    "ini": ['"tcp://cache:6379?database=2"', "E_ALL & ~E_NOTICE", "a\n  b", None],
    "properties": ["a\\,b", "a\\\n  b", "http\\://a"],
    "json": ["1.0", "[1e3]", "null"],
}
LAYOUTS = {"yaml": ("s:\n{}\n", "  {}: {}", "\n"), "toml": ("[s]\n{}\n", "{} = {}", "\n"),
           "env": ("{}\n", "{}={}", "\n"), "ini": ("[s]\n{}\n", "{} = {}", "\n"),
           "properties": ("{}\n", "{}={}", "\n"), "json": ("{{{}}}", '"{}": {}', ",")}
JAVA = """class Read { public static void main(String[] files) throws Exception { for (var file : files) {
    var values = new java.util.Properties();
    values.load(new java.io.FileInputStream(file));
    System.out.print(new java.util.TreeMap<>(values) + "\\0"); } } }"""


def random_file(chance: random.Random, name: str, keys: list[str], is_simple: bool = False) -> str:
    frame, line, separator = LAYOUTS[name]

    def random_line(key: str) -> str:
        quote = chance.choice({"json": ['"'], "toml": "\"'"}.get(name, ["", "", '"', "'"]))
        text = "".join(chance.choices(["x", "x", "é", "${PIN}"] if is_simple else PARTS, k=chance.choice([1, 1, 2, 3])))
        value = chance.choice(SPECIAL[name]) if not is_simple and chance.random() < 0.25 else quote + text + quote
        return key if value is None else line.format(key, value)

    return frame.format(separator.join(map(random_line, keys)))


def program(*command: object):
    """Returns a reader whose command prints a NUL after each file."""
    return lambda files: subprocess.run([*command, *files], capture_output=True, env=VARIABLES, timeout=LIMIT,
                                        check=True).stdout.split(b"\0")[:-1]


def library(parse, error: type | tuple):
    """Returns a reader that first replaces a variable, as envsubst does."""
    def read(file: Path) -> str:
        try:
            return repr(parse(re.sub(r"\$PIN|\$\{PIN}", VARIABLES["PIN"], file.read_text())))
        except error:
            return "invalid"
    return lambda files: list(map(read, files))


def parse_ini(text: str) -> dict:
    parser = configparser.RawConfigParser(allow_no_value=True)
    parser.read_string(text)
    return dict(parser["s"])


@needs("long", "yaml")
class PatchReaders(PatchTest):
    parent_folder = MEMORY

    def compare(self, name: str, *readers, new_keys: tuple = ("new",)) -> None:
        chance = random.Random(f"{os.environ.get('NESOI_PATCH_SEED', 1)} {name}")
        keys = ["k", "z", *new_keys]
        cases = {f"a{number}": (random_file(chance, name, ["k", "z"], is_simple=True),
                                random_file(chance, name, chance.sample(keys, chance.choice([1, 1, 2]))))
                 for number in range(CASES)}
        base = self.write("base", {f"{case}.{name}": text for case, (text, _) in cases.items()})
        later = {"folder": self.write("folder", {f"{case}.{name}": text for case, (_, text) in cases.items()}),
                 "patch": self.write("patch", {f"{case}@eu.{name}": text for case, (_, text) in cases.items()})}
        refused = [set(re.findall(r"/(a\d+)", self.call(self.node, "diff", base, folder, "--print", "a0").stderr))
                   for folder in later.values()]
        self.assertEqual(*refused)
        for case in refused[0]:
            del cases[case]
            for file in self.folder.glob(f"*/{case}[.@]*"):
                file.unlink()
        self.assertGreater(len(cases), CASES / 2)

        for way, folder in later.items():
            self.expect(0, "apply", base, folder, "--prefix", way)
            self.expect(0, "diff", base, folder, "--prefix", way)
            files = (f"--app={way}{case}={folder / case}" for case in cases)
            self.expect(0, "run", *naming(self.node), "--label", "eu", *files, "--", "true")
        for read in readers:
            wanted, got = (read([folder / case for case in cases]) for folder in later.values())
            self.assertGreater(len(set(wanted)), CASES / 4)
            for case, of_folder, of_patch in zip(cases, wanted, got, strict=True):
                with self.subTest(files=cases[case], result=(later["patch"] / case).read_text()):
                    self.assertEqual(of_patch, of_folder)

    @needs("ruby")
    def test_yaml(self):
        rails = 'ARGV.each { |f| begin p YAML.unsafe_load(ERB.new(File.read(f)).result) rescue nil; ' \
                'rescue SyntaxError; end; print "\\0" }'
        self.compare("yaml", library(yaml.safe_load, (yaml.YAMLError, ValueError)),
                     program("ruby", "-ryaml", "-rerb", "-e", rails), new_keys=("new", "500", "on", '"404"'))

    def test_toml(self):
        self.compare("toml", library(tomllib.loads, ValueError))

    def test_json(self):
        self.compare("json", library(json.loads, ValueError))

    @needs("node-dotenv", "nodejs", "python-dotenv")
    def test_env(self):
        python = "import dotenv, sys\nfor f in sys.argv[1:]: print(dotenv.dotenv_values(f), end='\\0')"
        node = ("const [, dotenv, ...files] = process.argv;"
                "for (f of files) console.log(require(dotenv).parse(fs.readFileSync(f)), '\\0')")
        self.compare("env", program("sh", "-c", r'for f; do (. "$f"; echo "$k|$z|$new"); printf "\0"; done', "sh"),
                     program(sys.executable, "-c", python),
                     program("node", "-e", node, node_modules("node-dotenv") / "dotenv"))

    @needs("mariadb", "php")
    def test_ini(self):
        php = r'foreach (array_slice($argv, 1) as $f) echo serialize(@parse_ini_file($f)), "\0";'
        mariadb = r'for f; do my_print_defaults --defaults-file="$f" s; printf "\0"; done'
        self.compare("ini", library(parse_ini, configparser.Error), program("php", "-r", php),
                     program("sh", "-c", mariadb, "sh"))

    @needs("java")
    def test_properties(self):
        self.compare("properties", program("java", self.write("java", {"Read.java": JAVA}) / "Read.java"))

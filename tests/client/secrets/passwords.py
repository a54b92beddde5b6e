# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Real readers of env and INI get a random password exactly, or a warning names them.

NESOI_SECRET_SEED allows other searches."""

import configparser
import contextlib
import http.client
import json
import os
import random
import re
import string
import subprocess
import sys
from pathlib import Path

from support.client.secret_delivery import DeliveryTest
from support.fetched import node_modules
from support.needs import needs
from support.processes import LIMIT, MEMORY

SIMPLE = string.ascii_letters + string.digits + "-_"
KNOWN = ["ab$cd", "it's$5x", "it's$", 'a"b', "a`b", "a\\\\b", "a\\", "a${HOME}b", "${a:b}", "Xk3#9f", "Xk3;9fLq",
         "cw==", "k9%2FZx", "a&b|c", "a'#'b", "a$;b", "go on", "a\u00a0", "voilà", "'a1'", "'a'b'", ";a1"]
REFUSED = "# This file stays if the password is refused.\n"
FILES = {"env": "k={}\nz='\"'\n", "ini": "[client]\nk = {}\nz = 1\n"}


def output_of(*command: object) -> str:
    return subprocess.run(command, capture_output=True, errors="replace", timeout=LIMIT, check=True).stdout


def read_with_configparser(file: Path) -> str | None:
    with contextlib.suppress(configparser.Error):
        parser = configparser.ConfigParser()
        parser.read(file, "utf-8")
        return parser.get("client", "k")


def read_env(files: list[Path]) -> dict[str, list]:
    python = "import dotenv, json, sys; print(json.dumps([dotenv.dotenv_values(f).get('k') for f in sys.argv[1:]]))"
    node = ("const [, dotenv, ...files] = process.argv;"
            "console.log(JSON.stringify(files.map(f => require(dotenv).parse(fs.readFileSync(f)).k)))")
    return {"shells": output_of("sh", "-c", r'for f; do . "$f"; printf "%s\0" "$k"; done', "sh", *files).split("\0"),
            "python-dotenv": json.loads(output_of(sys.executable, "-c", python, *files)),
            "Node.js": json.loads(output_of("node", "-e", node, node_modules("node-dotenv") / "dotenv", *files))}


def read_ini(files: list[Path]) -> dict[str, list]:
    php = ('echo json_encode(array_map(fn($f) => @parse_ini_file($f)["k"] ?? null, array_slice($argv, 1)),'
           ' JSON_INVALID_UTF8_SUBSTITUTE);')
    options = (output_of("my_print_defaults", f"--defaults-file={file}", "client") for file in files)
    return {"configparser": [read_with_configparser(file) for file in files],
            "PHP": json.loads(output_of("php", "-r", php, *files)),
            "MariaDB": [text.removeprefix("--k=").removesuffix("\n--z=1\n") for text in options]}


def make_cases(name: str, count: int) -> list[tuple[str, str]]:
    """Returns passwords, each with the quote of its place. Few special characters at a time test the most rules."""
    chance = random.Random(f"{os.environ.get('NESOI_SECRET_SEED', 1)} {name}")
    special = string.punctuation + " "
    cases = [(password, quote) for password in KNOWN for quote in ("", '"')]
    for _ in range(count):
        few = "".join(chance.sample(special, 2) + chance.sample("\\$'\"{}#", 2) + chance.sample(SIMPLE, 3)) + "n"
        alphabet = chance.choice([SIMPLE, SIMPLE + special, few, few])
        cases.append(("".join(chance.choices(alphabet, k=chance.randint(6, 14))), chance.choice(["", "", '"', "'"])))
    return cases


class Passwords(DeliveryTest):
    parent_folder = MEMORY

    def warning_of_put(self, path: str, text: str) -> str:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=LIMIT)) as connection:
            connection.request("PUT", path, text.encode(), {"Authorization": f"Bearer {self.node.token}"})
            response = connection.getresponse()
            self.assertIn(response.status, (200, 201), response.read())
            return response.getheader("Nesoi-Warning", "")

    def compare(self, name: str, cases: list[tuple[str, str]], warnings: list[str]) -> None:
        """Reads the files a0, a1 and so on."""
        files = [self.folder / f"a{number}" for number in range(len(cases))]
        readings = {"env": read_env, "ini": read_ini}[name](files)
        for number, ((password, quote), warning, file) in enumerate(zip(cases, warnings, files, strict=True)):
            with self.subTest(password=password, file=file.read_text(), warning=warning):
                if set(password) <= set(SIMPLE):
                    self.assertEqual(warning, "")
                self.assertNotIn(password, warning)
                if file.read_text() == REFUSED:
                    self.assertRegex(warning, "cannot be written|Cannot write")
                    continue
                wrong = {reader for reader, values in readings.items() if values[number] != password}
                if quote:  # A file with quotes is not meant for this reader, which always keeps them.
                    wrong.discard("configparser")
                self.assertEqual({reader for reader in readings if re.search(f"{reader}.* would misread", warning)},
                                 wrong)

    def check_secrets(self, name: str) -> None:
        cases, warnings = make_cases(name, 150), []
        for number, (password, quote) in enumerate(cases):
            self.put_secret("first", f"db{number}")
            application = (f"/app/a{number}/config?format={name}&pin=latest",
                           FILES[name].format(f"{quote}nesoi-secret(db{number}){quote}"))
            self.assertEqual(self.warning_of_put(*application), "")
            warnings.append(self.warning_of_put(f"/secrets/db{number}", password))
            self.assertEqual("misread" in self.warning_of_put(*application), "misread" in warnings[-1])
            (self.folder / f"a{number}").write_text(REFUSED)
        options = " ".join(f"--app a{number}=a{number}" for number in range(len(cases)))
        log = self.shell(f"nesoi run {options} -- true").stderr
        for warning in warnings:
            self.assertIn(warning.partition(": ")[2].partition(". ")[0], log)
        self.compare(name, cases, warnings)

    def check_set(self, name: str, key: str) -> None:
        cases, warnings = make_cases(f"set {name}", 30), []
        for number, (password, quote) in enumerate(cases):
            self.send("PUT", f"/app/a/config?format={name}", FILES[name].format(f"{quote}first{quote}").encode())
            result = self.call(self.node, "set", "/app/a", f"{key}:={json.dumps(password)}",
                               environment={"NESOI_TOKEN": self.node.token})
            warnings.append(result.stderr)
            file = self.node.request("GET", "/app/a/config")[1] if result.returncode == 0 else REFUSED.encode()
            (self.folder / f"a{number}").write_bytes(file)
        self.compare(name, cases, warnings)

    @needs("node-dotenv", "nodejs", "python-dotenv")
    def test_secrets_in_env(self):
        self.check_secrets("env")

    @needs("mariadb", "php")
    def test_secrets_in_ini(self):
        self.check_secrets("ini")

    @needs("node-dotenv", "nodejs", "python-dotenv")
    def test_set_in_env(self):
        self.check_set("env", "k")

    @needs("mariadb", "php")
    def test_set_in_ini(self):
        self.check_set("ini", "client.k")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Warnings about files whose readers disagree, and what these readers really get."""

import configparser
import contextlib
import http.client
import itertools
import json
import re
import subprocess
import sys
import urllib.parse

from support.client.running import SHOP, RunTest
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT

CONFIG = f"{SHOP}/config"
OCTAL = "Line 2 (min): Nesoi reads 10 (YAML 1.2), but YAML 1.1 (PyYAML, Spring) gives 8."
SCHEMA = {"properties": {"code": {"writeOnly": True}, "pool": {"properties": {"max": {"maximum": 100}}}}}
PROPERTIES_READER = """import static java.nio.charset.StandardCharsets.UTF_8;
class Reader {
    public static void main(String[] files) throws Exception {
        for (String file : files) {
            var properties = new java.util.Properties();
            properties.load(new java.io.FileInputStream(file));
            properties.forEach((key, value) ->
                System.out.println(java.net.URLEncoder.encode(key + "=" + value, UTF_8)));
        }
    }
}"""


def read_with_pyyaml(text: str) -> subprocess.CompletedProcess:
    convert = "import json, sys, yaml; json.dump(yaml.safe_load(sys.stdin), sys.stdout)"
    return subprocess.run([sys.executable, "-c", convert], input=text, text=True, capture_output=True,
                          timeout=LIMIT)


def document(text: str) -> dict:
    return {"name": "shop", "config_file": {"nesoi_file": 1, "format": "yaml", "text": text}}


class WarningTest(RunTest):
    def send(self, method: str, path: str, body: object) -> tuple[str, dict]:
        """Returns the header Nesoi-Warning and the body of a response."""
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=LIMIT)) as connection:
            connection.request(method, path, (body if isinstance(body, str) else json.dumps(body)).encode())
            response = connection.getresponse()
            content = response.read()
            self.assertIn(response.status, (200, 201), content)
            return response.getheader("Nesoi-Warning", ""), json.loads(content)

    def check(self, format_name: str, text: str) -> tuple[str, object]:
        """Returns the warnings about a file, and its values."""
        warning, result = self.send("POST", f"{SHOP}/check?format={format_name}", text)
        return warning, result["config"]


class FileWarnings(WarningTest):
    def test_each_way_of_storing_a_file_warns(self):
        text = "a: 1\nmin: 010\n"
        for method, path, body in [
            ("PUT", f"{CONFIG}?format=yaml", text),
            ("PUT", SHOP, document(text)),
            ("PATCH", SHOP, {"config_file": {"text": text + "b: 2\n"}}),
            ("POST", f"{SHOP}/check", document(text)),
        ]:
            with self.subTest(method=method, path=path):
                warning, stored = self.send(method, path, body)
                self.assertTrue(warning.startswith(OCTAL), warning)
                self.assertEqual(stored["config"]["min"], 10)
        export = {"nesoi_export": 1, "resources": {"/app/copy": self.node.get(SHOP) | {"name": "copy"}}}
        self.assertIn("read the files of /app/copy differently", self.send("POST", "/import", export)[0])
        self.assertEqual(self.send("PUT", CONFIG, "min: 10")[0], "")

    def test_a_write_through_another_node_warns(self):
        self.node = self.start_node("--seed", f"127.0.0.1:{self.node.port}")
        self.send("PUT", f"{CONFIG}?format=yaml&copies=2", "a: 1")
        self.assertIn(OCTAL, self.send("PATCH", f"{SHOP}?copies=2", {"config_file": {"text": "\nmin: 010"}})[0])

    def test_the_schema_names_paths_and_secrets_also_if_it_comes_in_the_same_batch(self):
        text = "code: 0123\npool.max: 2000\n"
        writes = [(SHOP, document(text)), (f"{SHOP}/schema", SCHEMA)]
        header, batch = self.send("POST", "/batch", {"requests": [
            {"method": "PUT", "path": path, "body": json.dumps(body)} for path, body in writes]})
        warning = batch["responses"][0]["warning"]
        self.assertRegex(warning, r"^Line 1 \(code\): [^|]* secret [^|]* \| Line 2 \(pool.max\): Spring reads")
        self.assertNotIn("123", warning)
        self.assertEqual(header.replace(f"{SHOP}: ", ""), warning)
        self.assertEqual(self.send("PUT", CONFIG, text)[0], warning)

    def test_commands_print_each_warning_once(self):
        self.shell("nesoi put /app/shop/config --format yaml <<< 'a: 0'")
        self.environment["EDITOR"] = "cp new.yaml"
        self.environment.pop("VISUAL", None)
        commands = [f"put {CONFIG} new.yaml", f"edit {SHOP}", f"rollout {SHOP} new.yaml --allow-untested",
                    f"rollout {SHOP} new.yaml --no-wait"]
        for number, command in enumerate(commands, 1):
            if "--no-wait" in command:
                self.start("nesoi run --app shop=file --srv shop/a --on-change restart -- sleep 600")
                eventually("the instance runs", lambda: "nesoi_turns" in self.node.get("/srv/shop").get("a", {}))
            (self.folder / "new.yaml").write_text(f"a: {number}\nmin: 010\nb: off\n")
            lines = self.shell(f"nesoi {command}").stderr.splitlines()
            with self.subTest(command=command):
                warnings = [line.partition("Warning: ")[2][:len(OCTAL)] for line in lines if "Line " in line]
                self.assertEqual((len(warnings), warnings[0]), (2, OCTAL), lines)


class OtherReaders(WarningTest):
    @needs("yaml")
    def test_a_scalar_has_a_warning_if_pyyaml_reads_another_value(self):
        bodies = ("0 00 007 010 0644 08 1 1_000 0_7 0x1F 0x_f 0o17 0b11 0b2 22:22 80:80 1:2:3 1:60 01:30 1:30.5 1. .5 "
                  "1.10 01.5 1_0.5 1e3 1.5e3 1.5e+3 1.e-3 1.5e+ .5e+1 1.2.3 10s 1e 012345678901 0x").split()
        words = "yes Yes YES yEs no NO on On off OFF y n true False null ~ . -x".split()
        texts = [*words, *map("".join, itertools.product(("", "-", "+"), bodies))]
        all_theirs = json.loads(read_with_pyyaml("".join(f"- {text}\n" for text in texts)).stdout)
        for text, theirs in zip(texts, all_theirs, strict=True):
            warning, ours = self.check("yaml", text)
            readings = re.search(r"reads (\S+) \(YAML 1.2\), .* gives (\S+)\. ", warning)
            self.assertEqual(readings and tuple(map(json.loads, readings.groups())),
                             None if ours == theirs else (ours, theirs), text)

    @needs("yaml")
    def test_pyyaml_refuses_a_tag_without_a_value(self):
        warning, values = self.check("yaml", "password: !x7Tq\n")
        self.assertIn("Nesoi reads null, and PyYAML refuses", warning)
        self.assertEqual(values, {"password": None})
        self.assertIn("ConstructorError", read_with_pyyaml("password: !x7Tq\n").stderr)

    def test_configparser_keeps_comments_and_refuses_repetitions(self):
        for text, expected, ours, theirs in [
            ("[a]\nb = c ;d", "configparser keep it", "c", "c ;d"),
            ("[a]\nb =\u00a0c", "no-break space", "\u00a0c", "c"),
            ("[a]\nb = 1\nb = 2", "also in line 2", "2", None),
            ("[a]\nb = 1\n[a]\nb = 2", "also begins in line 1", "2", None),
            ("\ufeff[a]\nb = 1", "byte order mark", "1", None),
        ]:
            with self.subTest(text=text):
                warning, values = self.check("ini", text)
                self.assertIn(expected, warning)
                parser = configparser.ConfigParser()
                try:
                    parser.read_string(text)
                    value = parser["a"]["b"]
                except configparser.Error:
                    value = None
                self.assertEqual((values["a"]["b"], value), (ours, theirs))

    @needs("java")
    def test_java_reads_properties_as_latin_1(self):
        texts = ["a=Müller", "\ufeffa=1", "a=M\\u00fcller"]
        for number, text in enumerate(texts):
            (self.folder / str(number)).write_bytes(text.encode())
        (self.folder / "Reader.java").write_text(PROPERTIES_READER)
        theirs = list(map(urllib.parse.unquote, self.shell("java Reader.java 0 1 2").stdout.split()))
        self.assertEqual(theirs, ["a=MÃ¼ller", "ï»¿a=1", "a=Müller"])
        for text, reading, expected in zip(texts, theirs, ("read Latin-1", "byte order mark", "")):
            warning, values = self.check("properties", text)
            self.assertIn(expected, warning)
            self.assertEqual(warning == "", reading == f"a={values['a']}")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Makes seeded edits with PATCH, and reads the files with the usual readers of their formats."""

import configparser
import json
import os
import random
import subprocess
import tomllib

from support.needs import needs, optional_module
from support.processes import LIMIT
from support.transfers import TransferTest

yaml = optional_module("yaml")

EDITS = int(os.environ.get("NESOI_EDITS", 120))
PLAIN_PARTS = ["a", "x y", "é", "0", "10", ".", "-", ":", "=", "NO", "on", "null", "~", "1e3", "0x1", "_", "2026-01-02",
               "$", "\\", ",", "{", "]", "%", "&", "*", "!", "|", "@", "€", "😀"]
PARTS = PLAIN_PARTS + ["'", '"', "`", " ", "#", ";", "\t", "\n", "\x85", "\u2028"]

JAVA_READER = """
import java.io.*;
import java.util.*;

public class Read {
    public static void main(String[] arguments) throws IOException {
        for (Scanner input = new Scanner(System.in); input.hasNextLine(); System.out.println()) {
            Properties values = new Properties();
            values.load(new ByteArrayInputStream(HexFormat.of().parseHex(input.nextLine())));
            for (String key : values.stringPropertyNames())
                System.out.print(HexFormat.of().formatHex((key + "\\0" + values.get(key)).getBytes("UTF-8")) + " ");
        }
    }
}
"""


def merged(target: object, patch: object) -> object:
    if not isinstance(patch, dict):
        return patch
    result = dict(target) if isinstance(target, dict) else {}
    for key, value in patch.items():
        if value is None:
            result.pop(key, None)
        else:
            result[key] = merged(result.get(key), value)
    return result


def read_ini(data: bytes) -> dict:
    parser = configparser.ConfigParser(interpolation=None)
    parser.read_string(data.decode())
    return {name: dict(parser[name]) for name in parser.sections()}


def read_with_shell(data: bytes) -> dict:
    output = subprocess.check_output(["/bin/sh", "-ac", data.decode() + "\nexec env -0"], env={}, timeout=LIMIT)
    return dict(entry.split("=", 1) for entry in output.decode().split("\0") if entry.startswith("k"))


@needs("long")
class EditedFiles(TransferTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_node()
        self.chance = random.Random(int(os.environ.get("NESOI_EDIT_SEED", 1)))

    def text(self, parts: list[str] = PARTS) -> str:
        return "".join(self.chance.choices(parts, k=self.chance.randrange(4)))

    def name(self) -> str:
        return f"k{self.chance.randrange(6)}"

    def tree(self, depth: int = 0) -> object:
        kind = self.chance.randrange(6 if depth < 2 else 4)
        if kind == 4:
            return [self.tree(depth + 1) for _ in range(self.chance.randrange(3))]
        if kind == 5:
            return {self.chance.choice([self.name(), self.text()]): self.tree(depth + 1) for _ in range(2)}
        return self.text() if kind else self.chance.choice([True, 0, -17, 2.5, 1e22, 1e-7])

    def nested_patch(self) -> dict:
        patch = {self.name(): self.chance.choice([None, self.tree(), self.tree()])}
        return {self.name(): patch} if self.chance.randrange(2) else patch

    def check(self, file_format: str, start: str, make_patch, read_all) -> None:
        """Each file must be read as the one before it, with the patch applied."""
        files, patches = [], []
        for index in range(EDITS):
            if index % 6 == 0:
                self.node.request("DELETE", "/app/shop")
                self.send(201, self.node, "PUT", f"/app/shop/config?format={file_format}", start.encode())
            patches.append(make_patch())
            files.append(self.send(200, self.node, "GET", "/app/shop/config").body)
            self.send(200, self.node, "PATCH", "/app/shop", json.dumps({"config": patches[-1]}).encode())
            files.append(self.send(200, self.node, "GET", "/app/shop/config").body)
        readings = list(read_all(files))
        for index, patch in enumerate(patches):
            self.assertEqual(readings[2 * index + 1], merged(readings[2 * index], patch), (patch, files[2 * index + 1]))
            self.assertIn(b"kept", files[2 * index + 1])

    def test_json(self) -> None:
        self.check("json", '{\n  "kept": 1.0,\n  "k0": {"k1": [1, 2], "k2": "x"},\n  "k1": {\n    "k3": 1\n  }\n}\n',
                   self.nested_patch, lambda files: map(json.loads, files))

    @needs("yaml")
    def test_yaml_with_pyyaml(self) -> None:
        start = "# kept\nssl: off\nm: 0644\nk0:\n  k1: 'x'\n  k2: |\n    y\n  on: 1_000\nk1: {k3: a}\nk2:\n- b\nk3: c"
        self.check("yaml", start, self.nested_patch, lambda files: map(yaml.safe_load, files))

    def test_toml_with_tomllib(self) -> None:
        start = "# kept\nd = 2026-01-02\nk0.k1 = 'x'\nk1 = { k2.a = 1 }\n[k2]\nk3 = 1\n[[k3]]\na = 1\n[k4.k5]\nb = 2\n"
        self.check("toml", start, self.nested_patch, lambda files: (tomllib.loads(data.decode()) for data in files))

    def test_ini_with_configparser(self) -> None:
        def patch() -> dict:
            text = "\n".join(self.text(PLAIN_PARTS).replace("=", "") + "z" for _ in range(self.chance.randrange(3)))
            return {self.name(): self.chance.choice([None, {self.name(): None}, *3 * [{self.name(): text}]])}

        self.check("ini", "; kept\n[k0]\nk1 = x\nk2: y\n\n[k1]\n  k3=\n    a\n    b\n  k4=1\n", patch,
                   lambda files: map(read_ini, files))

    def test_env_with_a_shell(self) -> None:
        self.check("env", "# kept\nk0=1\nexport k1=\"a b\" # one\nk2='c'\nk3=\n",
                   lambda: {self.name(): self.chance.choice([None, self.text(), self.text()])},
                   lambda files: map(read_with_shell, files))

    @needs("java")
    def test_properties_with_java(self) -> None:
        def read_all(files: list[bytes]):
            (self.folder / "Read.java").write_text(JAVA_READER)
            output = subprocess.check_output(["java", self.folder / "Read.java"], text=True, timeout=4 * LIMIT,
                                             input="".join(data.hex() + "\n" for data in files))
            for line in output.splitlines():
                yield dict(bytes.fromhex(entry).decode().split("\0") for entry in line.split())

        def patch() -> dict:
            return {self.chance.choice([self.name(), "k" + self.text()]): self.chance.choice([None, self.text()])}

        self.check("properties", "# kept\nk0=1\nk1 : a\\\n  b\nk2 c\nk3\n", patch, read_all)

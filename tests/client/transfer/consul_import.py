# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi import with the files of consul kv export."""

import base64
import json
import random
import subprocess
from collections.abc import Mapping
from urllib.parse import quote

from support.needs import needs
from support.processes import ClientTest, clean_environment

YAML = b"server:\r\n  port: 8080 # behind the proxy\r\n"
BINARY = bytes(range(256))


def entry(key: str, value: bytes, **members: object) -> dict:
    return {"key": key, "flags": 0, "value": base64.b64encode(value).decode()} | members


def export_of(keys: Mapping[str, bytes], *entries: dict) -> str:
    return json.dumps([*(entry(key, value) for key, value in keys.items()), *entries], indent="\t") + "\n"


@needs("long")
class ConsulImport(ClientTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_node()

    def run_import(self, exit_code: int, text: str, *options: object) -> subprocess.CompletedProcess:
        result = self.call(self.node, "import", "-", *options, text=text)
        self.assertEqual(result.returncode, exit_code, result.stderr)
        return result

    def shown_keys(self, prefix: str = "") -> dict[str, bytes]:
        status, body = self.node.request("GET", f"/v1/kv/{quote(prefix)}?recurse")
        self.assertIn(status, (200, 404), body)
        return {one["Key"]: base64.b64decode(one["Value"] or "") for one in json.loads(body or "[]")}

    def test_the_preview_says_where_each_prefix_goes(self):
        text = export_of({"app/billing.toml": b"retries = 3\n", "config/": b"", "config/shop/": b"",
                          "config/shop/pool/max": b"20", "config/shop/currency": b"EUR", "config/shop,dev/data": YAML,
                          "motd": b"Hello", "service/mail/host": b"mx1", "traefik/http/routers/a/rule": b"Path(`/`)"})
        preview = self.run_import(0, text, "--dry-run")
        self.assertEqual(preview.stdout, """\
IN CONSUL         KEYS  APPLICATION        STORED AS  IN /v1/kv
app/billing.toml  1     /app/billing.toml  toml file  the same
motd              1     /app/motd          text file  config/motd
service/          1     /app/service       strings    config/service/
config/shop/      2     /app/shop          strings    the same
config/shop,dev/  1     /app/shop.dev      yaml file  the same
traefik/          1     /app/traefik       strings    config/traefik/
Folder keys that have no value and are not stored: 2

""" + "".join(f"created /app/{name}\n" for name in ("billing.toml", "motd", "service", "shop", "shop.dev", "traefik")))
        self.assertIn("such as motd to config/motd", preview.stderr)
        self.assertEqual(self.node.get("/app"), {})

        self.assertEqual(self.run_import(0, text, "--reason", "from Consul").stdout, preview.stdout)
        self.assertEqual(self.node.get("/app/shop")["config"], {"currency": "EUR", "pool": {"max": "20"}})
        self.assertEqual(self.node.get("/app/shop.dev")["config"], {"server": {"port": 8080}})
        self.assertEqual(self.shown_keys("config/motd"), {"config/motd": b"Hello"})
        self.assertEqual(self.shown_keys("config/service/"), {"config/service/mail/host": b"mx1"})
        self.assertIn("from Consul", self.call(self.node, "history", "/app/shop").stdout)
        self.assertEqual(self.run_import(0, text, "--json").stdout, "{}\n")

    def test_odd_keys_and_values_come_back_unchanged(self):
        values = [b"", b"1.10", b"007", b"null", b'"quoted"', b'{"a": 1}', b" a\r\n", b"\0\x1b",
                  "\ufeffgrößer 🙂".encode()]
        names = ["a", "a/b", "a/b/c", "a-b", "list[0]", "list/0", "list/2", "x.y", "two words", 'q"\\\n', "ü", "empty/",
                 "gap//x", "..", "deep/" * 500 + "end", "long" * 1000]
        keys = {f"config/odd/{name}": b"x" for name in names} | {"config/odd/hollow/": b"", "config/odd/": b"root"}
        keys |= {f"config/odd/value/{number}": value for number, value in enumerate(values)}
        self.run_import(0, export_of(keys))
        self.assertEqual(self.shown_keys("config/odd/"), keys)
        self.assertEqual(self.node.request("PUT", "/app/copy", self.node.get("/app/odd") | {"name": "copy"})[0], 201)

    def test_random_trees_come_back_unchanged(self):
        generator = random.Random(1)
        keys = {f"config/tree{number // 8}/" + "".join(generator.choices("ab-//", k=generator.randrange(7))):
                b"%d" % number for number in range(1600)}
        self.run_import(0, export_of(keys))
        self.assertEqual(self.shown_keys("config/"), keys)

    def test_files_come_back_unchanged(self):
        files = {"app/binary": (BINARY, "text"), "app/empty": (b"", "text"), "app/guessed": (YAML, "yaml"),
                 "app/broken.json": (b"{", "text"), "app/wide": ("a: ä\n".encode("utf-16"), "yaml"),
                 "config/yaml,dev/data": (YAML, "yaml"), "config/latin/data": (b"a.b=\xe4\n", "properties"),
                 "config/shop.yml": (YAML, "text"), "config/marked": (b"\xef\xbb\xbfx", None),
                 "config/word/data": (b"plain", None), "config/invalid/data": (b"a: [", None),
                 "config/itself/data": (b"data: 1\n", None)}
        self.run_import(0, export_of({key: value for key, (value, _) in files.items()}))
        for key, (value, stored_format) in files.items():
            with self.subTest(key):
                self.assertEqual(self.node.request("GET", f"/v1/kv/{key}?raw"), (200, value))
                document = self.node.get("/app/" + key.split("/")[1].replace(",", "."))
                self.assertEqual(document.get("config_file", {}).get("format"), stored_format)

    def test_an_export_of_the_view_can_be_imported(self):
        self.node.put("/app/typed", {"config": {"port": 1, "list": [True, None, {}]}})
        for name in ("yaml", "text", "properties"):
            self.call(self.node, "put", f"/app/{name}/config", "--format", name, text=YAML.decode())
        keys = self.shown_keys()
        self.assertIn("config/properties/data", keys)
        self.assertEqual(self.run_import(0, export_of(keys), "--json").stdout, "{}\n")
        self.node = self.start_node()
        self.run_import(0, export_of(keys))
        self.assertEqual(self.shown_keys(), keys)

    def test_keys_that_cannot_be_kept_are_named_and_stop_the_import(self):
        for name in ("strict", "strict2"):
            self.node.request("PUT", f"/app/{name}/schema", {"properties": {"port": {"type": "integer"}}})
        good = {"config/shop/a": b"1", "config/both/a": b"1", "app/whole": b"text"}
        bad = {"config/shop/logo": BINARY, "config/both": b"1", "config/two words/a": b"1", "app/..": b"1", "": b"1",
               "config/x,dev/a": b"1", "config/x.dev/b": b"1", "config/web/a": b"1", "web/b": b"1",
               "config/whole/a": b"1", "config/strict/port": b"80", "config/strict2/port": b"80",
               "config/large/a": b"\1" * 3_000_000}
        text = export_of(good | bad, entry("config/shop/lock", b"", flags=2 ** 64 - 1),
                         entry("config/shop/other", b"", namespace="team"))
        refused = {*bad, "config/shop/lock", "config/shop/other"}

        def named(result: subprocess.CompletedProcess) -> set[str]:
            return {line[9:] for line in result.stderr.splitlines() if line.startswith("nesoi:   ")}

        result = self.run_import(1, text)
        self.assertEqual(named(result), refused)
        for advice in ("not UTF-8", "no flags", "no namespaces", "16 MiB", "/port must be", "/app/strict2/schema",
                       "Nothing was imported because of 15 keys. --partial"):
            self.assertIn(advice, result.stderr)
        self.assertEqual(self.shown_keys(), {})
        self.assertEqual(named(self.run_import(0, text, "--partial")), refused)
        self.assertEqual({key: self.shown_keys().get(key) for key in [*good, *refused]}, dict.fromkeys(refused) | good)

    def test_an_application_loses_nothing_unless_that_is_allowed(self):
        others = {"owner": "team", "for": {"canary": {"a": "3"}}}
        self.node.put("/app/shop", {"config": {"a": "1", "empty": {}}} | others)
        self.run_import(0, export_of({"config/shop/a": b"2", "config/shop/b": b"2", "config/shop/empty/c": b"2"}))
        self.assertLessEqual(others.items(), self.node.get("/app/shop").items())
        self.assertIn("`for`", self.run_import(1, export_of({"app/shop": b"just text"}), "--replace").stderr)

        self.node.put("/app/typed", {"config": {"a": 1}})
        self.call(self.node, "put", "/app/file/config", "--format", "yaml", text="a: x # why\n")
        for name, loss in [("shop", "the key config/shop/b"), ("typed", "the types"), ("file", "its file")]:
            with self.subTest(name):
                before = self.node.get(f"/app/{name}")
                text = export_of({f"config/{name}/a": b"new"})
                self.assertIn(f"/app/{name} exists, and would lose {loss}", self.run_import(1, text).stderr)
                self.run_import(0, text, "--partial")
                self.assertIn(f"/app/{name} loses {loss}", self.run_import(0, text, "--replace", "--dry-run").stderr)
                self.assertEqual(self.node.get(f"/app/{name}"), before)
                self.assertIn(f"/app/{name} loses {loss}", self.run_import(0, text, "--replace").stderr)
                self.assertEqual(self.shown_keys(f"config/{name}/"), {f"config/{name}/a": b"new"})
        self.assertLessEqual(others.items(), self.node.get("/app/shop").items())

    def test_a_token_needs_the_rights_for_each_application(self):
        key, token = self.folder / "key", self.folder / "token"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True, env=clean_environment())
        self.node = self.start_node("--cluster-key-file", key)
        self.node.token = subprocess.run([self.nesoid, "--cluster-key-file", key, "--admin-token"], check=True,
                                         text=True, stdout=subprocess.PIPE, env=clean_environment()).stdout.strip()
        token.write_text(self.node.put("/tokens/shop", {"allow": {"/app/shop": "write"}})["token"])
        text = export_of({"config/shop/a": b"1"})
        self.assertIn("token", self.run_import(1, text).stderr)
        result = self.run_import(1, export_of({"config/shop/a": b"1", "config/web/a": b"1"}), "--token-file", token)
        self.assertIn("/app/web", result.stderr)
        self.assertEqual(self.shown_keys(), {})
        self.run_import(0, text, "--token-file", token)
        self.assertEqual(self.shown_keys("config/"), {"config/shop/a": b"1"})

    def test_the_file_is_read_as_people_save_it(self):
        keys = {"config/shop/größe": b"1"}
        text = json.dumps([entry("config/shop/größe", b"1")] * 2, indent=2, ensure_ascii=False)
        file = self.folder / "keys"
        for content in (text.encode("utf-16"), text.encode("utf-8-sig"),
                        f"# Keys\n\n{text}".replace("\n", "\r\n").encode(),
                        '// Keys\n[{"Key": "config/shop/größe", "Flags": 0.0, "Value": "MQ=="}]'.encode()):
            file.write_bytes(content)
            self.assertIn("created /app/shop", self.call(self.node, "import", file).stdout)
            self.assertEqual(self.shown_keys("config/"), keys)
            self.node.request("DELETE", "/app/shop")

    def test_a_damaged_file_changes_nothing(self):
        good = {"config/shop/a": b"1"}
        for text, message in [(export_of(good)[:-4], "not valid JSON at line"), ("[1]", "`key` and `value`"),
                              (export_of(good, {"key": "config/shop/b"}), "line 7"),
                              (export_of(good, entry("config/shop/a", b"2")), "different entries for config/shop/a"),
                              *((export_of(good, {"key": "b", "value": value}), "not Base64")
                                for value in ("MQ", "M===", "MQ=Q", "a b!", "    MQ==", "MQ==MQ=="))]:
            with self.subTest(text):
                self.assertIn(message, self.run_import(1, text, "--partial").stderr)
        self.assertIn("has no keys", self.run_import(0, "[]\n").stderr)
        self.assertIn("only for", self.run_import(2, '{"nesoi_export": 1, "resources": {}}', "--replace").stderr)
        self.assertEqual(self.shown_keys(), {})

    def test_many_keys_come_back_unchanged(self):
        keys = {f"config/app{number % 120}/group{number % 7}/key{number}": b"%d" % number for number in range(10_000)}
        self.run_import(0, export_of(keys))
        self.assertEqual(self.shown_keys("config/"), keys)
        self.assertEqual(self.run_import(0, export_of(keys), "--json").stdout, "{}\n")

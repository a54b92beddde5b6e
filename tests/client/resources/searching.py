# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi search."""

import json
import re
import urllib.parse

from support.client.changes import CONFIG, SCHEMA, SHOP, ChangeTest
from support.client.nodes import Proxy, naming
from support.client.policies import PolicyTest

FILE = "# Ask Carol\nserver:\n  port: 8080\nhosts: [db1.example, db2.example]\n"


def rows_of(result) -> list[list[str]]:
    return [re.split("  +", line) for line in result.stdout.splitlines()[1:]]


class WithAsciiFolding(Proxy):
    """Makes a node search like one of 0.5.0 for a text outside ASCII, whose case those nodes respect."""

    def do_GET(self):
        if self.path.startswith("/search") and not urllib.parse.unquote(self.path).isascii():
            self.path += "&case=true"
        super().do_GET()


class Searching(ChangeTest):
    def setUp(self):
        super().setUp()
        self.store(SHOP, "yaml", FILE)

    def store(self, path: str, kind: str, text: str) -> None:
        self.expect(0, "put", f"{path}/config", "--format", kind, text=text)

    def search(self, *arguments: object) -> list[list[str]]:
        return rows_of(self.expect(0, "search", *arguments))

    def test_each_hit_has_its_path_key_and_value_once(self):
        self.expect(0, "set", SHOP, "--for", "eu", "server.port=18080")
        self.node.put("/srv/shop/web1", {"endpoints": {"http": "http://web1:8080/"}})
        host = ["/srv/shop/web1", "endpoints.http", "http://web1:8080/"]
        self.assertEqual(self.search(8080),
                         [[SHOP, "server.port", "8080"], [SHOP, "server.port (for eu)", "18080"], host])
        self.assertEqual(self.search(8080, "/srv"), [host])
        self.assertEqual(json.loads(self.expect(0, "search", 8080, CONFIG, "--json").stdout),
                         [{"path": SHOP, "key": "server.port", "value": 8080},
                          {"path": SHOP, "key": "server.port", "place": "for eu", "value": 18080}])

    def test_a_key_is_found_as_get_takes_it(self):
        self.store("/app/flat", "properties", "server.port=1\nother.port=2\n")
        self.assertEqual(self.search("Server.Port"), [["/app/flat", "server.port", "1"], [SHOP, "server.port", "8080"]])
        self.expect(1, "search", "Server.Port", "--case-sensitive")
        for path, key, value in self.search("example"):
            self.assertEqual(self.expect(0, "get", path, key).stdout, value + "\n")

    def test_comments_texts_and_names_are_found(self):
        self.store("/app/proxy", "text", "listen 80;\n" + "x" * 500 + " carol " + "y" * 500 + "\n")
        long, comment = self.search("carol")
        self.assertEqual(comment, [SHOP, "(line 1)", "# Ask Carol"])
        self.assertEqual(long[:2], ["/app/proxy", "(line 2)"])
        self.assertRegex(long[2], r"^…x{1,200} carol y{1,200}… \(1007 characters\)$")
        self.assertEqual(self.search("prox"), [["/app/proxy", "name (of the document)", "proxy"]])

    def store_in_folder(self, name: str, content: bytes) -> None:
        (self.folder / "web").mkdir(exist_ok=True)
        (self.folder / "web" / name).write_bytes(content)
        self.expect(0, "put", "/app/web/config", self.folder / "web")

    def test_a_hit_among_the_values_hides_no_other_line(self):
        unit = ("[Service]\nEnvironment=DB=db7.example\nEnvironment=MODE=fast\n# Was db7.example\n"
                "ExecStartPre=/bin/wait db7.example\n")
        self.store("/app/unit", "ini", unit)
        self.store_in_folder("unit.ini", unit.encode())
        values = ["Environment=DB=db7.example", "# Was db7.example", "/bin/wait db7.example"]
        self.assertEqual(self.search("db7.example", "/app/unit"), [
            ["/app/unit", key, value] for key, value in zip(["(line 2)", "(line 4)", "Service.ExecStartPre"], values)])
        self.assertEqual([row[1:] for row in self.search("db7.example", "/app/web")], [
            ["(unit.ini, line 2)", values[0]], ["(unit.ini, line 4)", values[1]],
            ["Service.ExecStartPre (unit.ini, line 5)", values[2]]])

    def test_a_line_is_not_listed_again_beside_its_key(self):
        text = 'pool: # of db7\n  db7:\n    max: 1\nrun: |\n  a\n  ping db7\n  ping db7\nsay: "b\\ndb7"\n'
        self.store(SHOP, "yaml", text)
        self.assertEqual([row[1] for row in self.search("db7")],
                         ["(line 1)", "pool.db7.max", "run (line 2)", "run (line 3)", "say (line 2)"])
        self.store_in_folder("a.yaml", text.encode())
        hits = json.loads(self.expect(0, "search", "db7", "/app/web", "--json").stdout)
        self.assertEqual([hit["line"] for hit in hits], [1, 3, 6, 7, 8])

    def test_case_is_ignored_in_each_script_and_locale(self):
        words = {"Ärger": "äRGER", "ПРИВЕТ": "привет", "οδός": "ΟΔΌΣ", "Straße": "STRASSE", "GRÜSSE": "grüße",
                 "İzmir": "izmir", "ȺȺȺ": "ⱥⱥⱥ", "IRMAK": "ırmak",
                 "\U00010400": "\U00010428", "É(.)*\\[": "é(.)*\\["}
        self.store("/app/words", "text", "\n".join(words))
        for stored, typed in words.items():
            with self.subTest(typed):
                result = self.expect(0, "search", typed, environment={"LC_ALL": "C"})
                self.assertEqual([row[2] for row in rows_of(result)], [stored])
                self.expect(1, "search", typed, "--case-sensitive")
        old = self.start_proxy(WithAsciiFolding)
        for stored in "Ärger", "ПРИВЕТ":
            self.assertEqual([row[2] for row in self.search(words[stored], "--node", old)], [stored])

    def test_a_letter_is_found_at_any_place_of_a_long_text(self):
        self.store("/app/long", "text", "".join("ж" * length + "x" * (length % 3) + "ÄÖ\n" for length in range(400)))
        self.assertEqual(len(self.search("äö")), 400)
        self.node.put("/app/list", {"config": ["ж" * length + "x" * (length % 3) + "ÄÖ" for length in range(400)]})
        self.assertEqual(self.node.get("/search?q=%C3%A4%C3%B6&path=/app/list")["resources"][0]["matches"], 400)

    def test_each_encoding_and_escape_is_searched(self):
        for name, content in (("a.conf", "Ärger\n".encode("latin-1")), ("b.conf", "Ärger\n".encode("utf-16")),
                              ("c.properties", b"a=\\u00c4rger\n")):
            self.store_in_folder(name, content)
            self.expect(0, "put", f"/app/{name[0]}/config", self.folder / "web" / name)
        self.expect(0, "set", SHOP, "--for", "eu", "owner=Ärger")
        self.assertEqual([(row[0][5:], row[2]) for row in self.search("ärger")],
                         [(name, "Ärger") for name in ("a", "b", "c", "shop", "web", "web", "web")])
        self.expect(0, "delete", "/app/web/files/a.conf")
        self.expect(0, "delete", "/app/web/files/b.conf")
        self.assertEqual(len(self.search("ärger", "/app/web")), 1)

    def test_each_part_of_a_printed_key_is_found(self):
        text = "a: {b.c: [[x, {d e: y}]]}\n"
        self.store(SHOP, "yaml", text)
        self.node.put("/app/plain", {"config": {"a": {"b.c": [["x", {"d e": "y"}]]}}})
        self.store_in_folder("a.yaml", text.encode())
        key = 'a."b.c"[0][1]."d e"'
        parts = [key[:end] for end in range(1, len(key))] + [key[begin:] for begin in range(len(key))]
        for part in *parts, "[1]", "0][", "1].":
            with self.subTest(part):
                hits = json.loads(self.expect(0, "search", part, "--json").stdout)
                self.assertEqual([hit["path"] for hit in hits if hit["key"] == key], ["/app/plain", SHOP, "/app/web"])

    def test_two_hyphens_end_the_options(self):
        self.store(SHOP, "yaml", "opts: -Xmx2g --json\n")
        for words in ["--", "-Xmx2g"], ["--", "--json", "/app"], ["Xmx", "--", "/app"]:
            result = self.call(None, "search", *naming(self.node), *words)
            self.assertEqual(rows_of(result), [[SHOP, "opts", "-Xmx2g --json"]], result.stderr)
        self.assertIn("write -- before it", self.expect(2, "search", "-Xmx2g").stderr)

    def test_a_line_that_has_no_value_is_masked_too(self):
        self.store(SHOP, "ini", "pin=hunter1 db7\npin=hunter2 db7\ntoken=hunter3 db7\ntoken=x\nhost=db7\n")
        self.expect(0, "put", SCHEMA, text='{"properties": {"pin": {"writeOnly": true}}}')
        self.assertEqual([row[1:] for row in self.search("db7")],
                         [["(line 1)", "pin=***"], ["pin", "***"], ["(line 3)", "token=***"], ["host", "db7"]])

    def test_images_and_ports_are_not_masked(self):
        self.store(SHOP, "yaml", "image: valkey/valkey:8.0\ncache: valkey:6379\nvalkey: {port: 1, password: hunter}\n")
        self.assertEqual([row[2] for row in self.search("valkey")], ["valkey/valkey:8.0", "valkey:6379", "1", "***"])
        self.assertIn('image: "valkey/valkey:8.0" → "valkey/valkey:9.0"\n',
                      self.expect(0, "set", SHOP, "image=valkey/valkey:9.0", "--dry-run").stdout)

    def test_secrets_are_found_but_masked(self):
        self.store(SHOP, "yaml", "password: hunter1\npin: hunter2\nurl: pg://a:hunter3@db/\nsecrets: {hunter4: x}\n"
                                 "script: |\n  a\n  TOKEN=hunter5\n")
        self.expect(0, "put", SCHEMA, text='{"properties": {"pin": {"writeOnly": true}}}')
        self.expect(0, "set", SHOP, "--for", "eu", "pin=hunter6")
        self.store("/app/note", "yaml", "a: 1 # password: hunter7\n")
        self.store("/app/text", "text", "password = hunter8\n")
        self.node.put("/srv/db/db1", {"endpoints": {"sql": "pg://a:hunter9@db/"}})
        for options in [], ["--json"]:
            self.assertNotIn("hunter", self.expect(0, "search", "hunter", *options).stdout)
        self.assertEqual(len(self.search("hunter")), 9)
        shown = self.expect(0, "search", "hunter", "--show-secrets").stdout
        self.assertEqual(len(set(re.findall(r"hunter\d", shown))), 9)

    def test_all_pages_are_read(self):
        resources = {f"/srv/many/h{n}": {"name": f"h{n}", "endpoints": {}, "rack": "r17"} for n in range(1200)}
        self.expect(0, "import", "-", text=json.dumps({"nesoi_export": 1, "resources": resources}))
        self.assertEqual({row[0] for row in self.search("r17")}, set(resources))

    def test_nothing_found_is_not_an_error_of_usage(self):
        for text in "nowhere", "config_file", "updated_at":
            result = self.expect(1, "search", text)
            self.assertEqual((result.stdout, "Nothing" in result.stderr), ("", True))
        self.assertEqual(self.expect(1, "search", "nowhere", "--json").stdout, "[]\n")
        for arguments in [""], ["x" * 201], ["a", "/nothing"], ["a", "app"], ["\udcc4"]:
            self.expect(2, "search", *arguments)
        self.node.kill()
        self.expect(3, "search", "a")


class SearchingWithTokens(PolicyTest):
    def test_a_token_finds_only_what_it_may_read(self):
        self.node.put("/app/mail", {"config": {"max": 20}})
        self.node.put("/tokens/bob", {"allow": {SHOP: "read"}})
        self.assertEqual(rows_of(self.run_as("bob", 0, "search", "max")), [[SHOP, "pool.max", "20"]])
        self.node.put("/tokens/bob", {"allow": {SHOP: "read", SCHEMA: "none"}})
        result = self.run_as("bob", 0, "search", "max")
        self.assertEqual(rows_of(result), [[SHOP, "pool", "***"]])
        self.assertIn("schema may mark secrets", result.stderr)

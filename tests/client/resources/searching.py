# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi search."""

import json
import re

from support.client.changes import CONFIG, SCHEMA, SHOP, ChangeTest
from support.client.policies import PolicyTest

FILE = "# Ask Carol\nserver:\n  port: 8080\nhosts: [db1.example, db2.example]\n"


def rows_of(result) -> list[list[str]]:
    return [re.split("  +", line) for line in result.stdout.splitlines()[1:]]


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
        for arguments in [""], ["x" * 201], ["a", "/nothing"], ["a", "app"]:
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

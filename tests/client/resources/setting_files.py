# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi set with files, arrays and all forms of keys."""

import json

from support.client.changes import CONFIG, SCHEMA, SHOP, ChangeTest
from support.client.nodes import Proxy
from support.client.running import put_file
from support.needs import needs

SPRING = """# The shop
spring:
  jpa: {show-sql: false}
spring.datasource:
  url: 'jdbc:a' # primary
logging:
  level:
    org.hibernate: INFO
hosts:
  - a # first
  - b
mode: 0x1F
"""


@needs("long")
class SettingFiles(ChangeTest):
    def stored(self) -> bytes:
        return self.node.request("GET", CONFIG)[1]

    def assert_sets(self, format_name: str, before: str, arguments: list[str], after: str) -> None:
        put_file(self.node, before.encode(), format_name)
        self.expect(0, "set", SHOP, *arguments)
        self.assertEqual(self.stored().decode(), after)

    def test_only_the_value_changes(self):
        for arguments, old, new in ((["spring.datasource.url=jdbc:b"], "jdbc:a", "jdbc:b"),
                                    (["logging.level.org.hibernate=DEBUG"], "INFO", "DEBUG"),
                                    (["spring.jpa.show-sql=true"], "false", "true"), (["hosts[1]=c"], "- b", "- c"),
                                    (["hosts[2]=c", "hosts[3]=d"], "  - b\n", "  - b\n  - c\n  - d\n"),
                                    (["hosts[1]=null"], "  - b\n", ""), (["mode=null"], "mode: 0x1F\n", "")):
            for options in [], ["--rollout", "--allow-untested"]:
                self.assert_sets("yaml", SPRING, arguments + options, SPRING.replace(old, new))
        self.assert_sets("yaml", "a: 1\n---\na: [1]\n", ["[1].a=[1,2]"], "a: 1\n---\na: [1, 2]\n")
        self.assert_sets("yaml", "min: 010\n", ["min=10"], "min: 10\n")
        self.assert_sets("toml", "[[s]]\na = 1\n[[s]]\na = 1 # x\n", ["s[1].a=2"], "[[s]]\na = 1\n[[s]]\na = 2 # x\n")
        self.assert_sets("json", '{"a":1} // one', ["a=2"], '{"a":2} // one')
        self.assertEqual(self.expect(0, "set", SHOP, "a=3").stdout, "a: 2 → 3\nreplaced /app/shop\n")
        self.assertEqual(self.expect(0, "set", SHOP, "a=3").stdout, "Nothing differs.\n")
        self.assertEqual(json.loads(self.expect(0, "set", SHOP, "a=4", "--json").stdout), self.node.get(SHOP))

    def test_the_encoding_stays(self):
        for encoding in "utf-16", "utf-8-sig", "latin-1":
            put_file(self.node, "# Malmö\r\na: 1\r\n".encode(encoding), "yaml")
            self.expect(0, "set", SHOP, "a=größer")
            self.assertEqual(self.stored(), "# Malmö\r\na: größer\r\n".encode(encoding))

    def test_flat_formats_have_dotted_keys_and_only_strings(self):
        for format_name in "properties", "env":
            put_file(self.node, b"db=x\ndb.url=y\nold=1\n", format_name)
            values = {"db.url": "007", "db.pool.max": "1.10", "on": "true", "tags": "[1, 2]", "map": '{"a":null}'}
            self.expect(0, "set", SHOP, "old=null", *map("=".join, values.items()))
            self.assertEqual(self.config(), {"db": "x"} | values)
        self.assert_sets("properties", "a[0].b=1\n", ["a[0].b=2", "a[1].b=3"], "a[0].b=2\na[1].b=3\n")
        self.assert_sets("ini", "a.b=1\n", ["a.c=2"], "a.b=1\na.c=2\n")
        put_file(self.node, b"top = 1\n[Session]\nsession.name = a\n[db.eu]\nport = 1\n", "ini")
        self.expect(0, "set", SHOP, "Session.session.name=b", "Session.session.path=/", "db.eu.user=007", "new.a.b=1",
                    "top.x=2")
        self.assertEqual(self.config(), {"top": "1", "top.x": "2", "db.eu": {"port": "1", "user": "007"},
                                         "Session": {"session.name": "b", "session.path": "/"}, "new": {"a.b": "1"}})

    def test_each_key_of_a_difference_can_be_set(self):
        def values(number: int) -> dict:
            names = dict.fromkeys(["a b", "a.b", "a[0]", 'a"', "a\\", "a:", "cn=a", ".a", "a..b", "", "é\n"], number)
            return names | {"in": names | {"list": [[number], names]}}

        self.node.put(SHOP, {"config": values(1)})
        (self.folder / "git").mkdir()
        (self.folder / "git/shop.json").write_text(json.dumps(values(2)))
        lines = self.expect(1, "diff", self.folder / "git").stdout.splitlines()
        arguments = [line[2:].removesuffix(": 1 → 2") + "=2" for line in lines if line.endswith("→ 2")]
        for _ in "without a file", "with a file":
            self.expect(0, "set", SHOP, *arguments)
            self.assertEqual(self.config(), values(2))
            put_file(self.node, json.dumps(values(1)).encode(), "json")

    def test_all_indexes_count_before_removals(self):
        self.node.put(SHOP, {"config": {"a": [0, 1, 2, {"b": 1, "c": None}]}})
        self.expect(0, "set", SHOP, "a[0]=null", "a[1]=null", "a[2]=x", "a[3].b=null", "new[0].b=1")
        self.assertEqual(self.config(), {"a": ["x", {"c": None}], "new": [{"b": 1}]})
        self.assertNotIn("config_file", self.node.get(SHOP))

    def test_a_refusal_says_why_and_changes_nothing(self):
        put_file(self.node, SPRING.encode(), "yaml")
        self.node.request("PUT", SCHEMA, {"properties": {"mode": {"maximum": 31}}})
        for argument, message in (("hosts[3]=c", "set hosts[2]"), ("hosts.1=c", "such as hosts[0]"),
                                  ("hosts[-1]=c", "no index"), ("hosts[]=c", "no index"), ("mode[0]=1", "not an array"),
                                  ("hosts[99999999999999999999]=c", "no index"), ("mode=32", "at most 31")):
            self.assertIn(message, self.expect(1, "set", SHOP, "a=1", argument).stderr)
        for argument in '"a=1', '"a"b=1', "a.[0]=1", "a[0]", '"a\\':
            self.expect(2, "set", SHOP, argument)
        self.assertEqual(self.stored(), SPRING.encode())
        for format_name, argument, message in ("text", "A=2", "nesoi edit /app/shop"), ("env", "A:=[1]", "A"):
            put_file(self.node, b"A=1\n", format_name)
            self.assertIn(message, self.expect(1, "set", SHOP, argument).stderr)
            self.assertEqual(self.stored(), b"A=1\n")

    def test_a_change_that_comes_between_is_kept(self):
        node, pending = self.node, []

        class Overtaken(Proxy):
            def do_PUT(self):
                if pending:
                    node.request("PATCH", SHOP, {"config": pending.pop()})
                self.do_GET()

            do_PATCH = do_PUT

        proxy = self.start_proxy(Overtaken)
        self.node.put(SHOP, {"config": {"hosts": ["a", "b"]}})
        for _ in "without a file", "with a file":
            pending += [{"hosts": ["x", "b"]}, {"max": 1}]
            self.expect(0, "set", SHOP, "hosts[1]=c", "--node", proxy)
            self.assertEqual(self.config(), {"hosts": ["x", "c"], "max": 1})
            put_file(self.node, b"hosts: [a, b]\n", "yaml")

    def test_a_lost_response_does_not_remove_two_elements(self):
        put_file(self.node, b"hosts: [a, b, c]\n", "yaml")
        nodes = f"{self.start_proxy(Proxy, loses_responses=True)},{self.node.url}"
        self.expect(0, "set", SHOP, "hosts[0]=null", "--node", nodes)
        self.assertEqual(self.stored(), b"hosts: [b, c]\n")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0


"""nesoi set, history and undo, --reason, and what all commands do with schemas."""

import contextlib
import json
import shlex
import sqlite3

from support.client.changes import CONFIG, SCHEMA, SHOP, ChangeTest
from support.client.nodes import Proxy, naming
from support.client.running import put_file
from support.client.screen import Screen
from support.patience import eventually
from support.processes import LIMIT

LIMITS = {"properties": {"max": {"maximum": 100}, "name": {"type": "string"}}}


class Setting(ChangeTest):
    def test_one_value_is_changed(self):
        self.node.put(SHOP, {"config": {"pool": {"min": 1, "max": 20}, "password": "old-secret"}, "owner": "sales"})
        self.assertEqual(self.expect(0, "set", SHOP, "pool.max=30").stdout, "pool.max: 20 → 30\nreplaced /app/shop\n")
        self.assertEqual(self.config(), {"pool": {"min": 1, "max": 30}, "password": "old-secret"})
        self.assertEqual(self.expect(0, "set", SHOP, "pool.max=30").stdout, "Nothing differs.\n")
        self.assertNotIn("new-secret", self.expect(0, "set", SHOP, "password=new-secret").stdout)
        self.assertIn("new-secret", self.expect(0, "set", SHOP, "password=x", "--show-secrets").stdout)
        self.assertEqual(json.loads(self.expect(0, "set", SHOP, "a=1", "--json").stdout), self.node.get(SHOP))

    def test_values_get_the_type_that_they_seem_to_have(self):
        self.node.put(SHOP, {"config": {}})
        values = {"1": 1, "-0.50": -0.5, "true": True, "[1, null]": [1, None], '{"a": {}}': {"a": {}}, '"1"': "1",
                  "007": "007", "12e34": "12e34", " 1": " 1", "": "", "a=b:=c": "a=b:=c", "größer": "größer",
                  "[1": "[1"}
        self.expect(0, "set", SHOP, *(f"new.k{index}={text}" for index, text in enumerate(values)))
        self.assertEqual(json.dumps(list(self.config()["new"].values())), json.dumps(list(values.values())))
        self.assertIn(b"-0.50,", self.node.request("GET", CONFIG)[1])

    def test_a_text_stays_a_text_unless_json_is_asked_for(self):
        self.node.put(SHOP, {"config": {"zip": "01067", "version": "1.9", "flag": "no", "port": "80", "big": 1}})
        self.expect(0, "set", SHOP, "zip=10115", "version=1.10", "flag=true", "port:=8080", "big=1e3")
        self.assertEqual(self.config(), {"zip": "10115", "version": "1.10", "flag": "true", "port": 8080, "big": 1000})

    def test_members_are_removed_and_objects_are_replaced(self):
        self.node.put(SHOP, {"config": {"a": "x", "pool": {"min": 1, "tls": {"on": True, "ca": "x"}}}})
        self.expect(0, "set", SHOP, "a=null", "missing.b=null", 'pool={"tls": {"on": false}}')
        self.assertEqual(self.config(), {"pool": {"tls": {"on": False}}})

    def test_names_can_have_dots(self):
        self.node.put(SHOP, {"config": {"db.port": "1"}})
        self.expect(0, "set", SHOP, "db.port=2", r"hosts.example\.org=3", r"a\=\\=4")
        self.assertEqual(self.config(), {"db.port": "2", "hosts": {"example.org": 3}, "a=\\": 4})

    def test_what_would_lose_values_is_refused(self):
        before = self.node.put(SHOP, {"config": {"list": [1, 2], "max": 1}})
        for arguments in (["list.0=3"], ["max.x=1"], ['a={"b": null}'], ["a=1", "a=2"], ["a=1", "a.b=2"]):
            self.expect(1, "set", SHOP, *arguments)
        for arguments in ([SHOP], [SHOP, "a"], [SHOP, "=1"], [SHOP, "a..b=1"], [SHOP, "a:=x"], ["/app", "a=1"]):
            self.expect(2, "set", *arguments)
        self.expect(1, "set", "/app/missing", "a=1")
        self.assertEqual(self.node.get("/app"), {"shop": before})

    def test_a_host_gets_attributes(self):
        self.node.put("/srv/shop/web1", {"endpoints": {"http": "http://a/"}})
        self.assertEqual(self.expect(0, "set", "/srv/shop/web1", "weight=5", "endpoints.admin=http://b/").stderr, "")
        host = self.node.get("/srv/shop/web1")
        self.assertEqual((host["weight"], host["endpoints"]), (5, {"http": "http://a/", "admin": "http://b/"}))
        self.node.put("/srv/shop/web2", {"endpoints": {}, "ttl": 3600})
        self.assertIn("heartbeat", self.expect(0, "set", "/srv/shop/web2", "weight=5").stderr)

    def test_a_node_without_patch_is_named_as_old(self):
        class OldNode(Proxy):
            def do_PATCH(self):
                self.rfile.read(int(self.headers["Content-Length"]))
                self.send_response_only(405)
                self.end_headers()
                self.wfile.write(b'{"type": "urn:nesoi:problem:method-not-allowed"}')

        self.node.put(SHOP, {"config": {}})
        self.assertIn("Upgrade nesoid", self.expect(1, "set", SHOP, "a=1", "--node", self.start_proxy(OldNode)).stderr)


class Undoing(ChangeTest):
    def history(self, path: str = SHOP) -> list[dict]:
        return json.loads(self.expect(0, "history", path, "--json").stdout)

    def test_a_reason_may_have_marks_for_the_direction_but_the_history_does_not_print_them(self):
        self.expect(0, "put", SHOP, "--reason", "a\u200f\u202eb", text='{"name": "shop", "config": {"a": 1}}')
        self.assertIn(r"a\u200f\u202eb", self.expect(0, "history", SHOP).stdout)
        self.assertEqual(self.history()[0]["reason"], "a\u200f\u202eb")

    def test_no_text_of_a_user_reorders_a_line_of_the_terminal(self):
        host, text = "/srv/shop/web1", "a\u061c\u202e\u2029b"
        self.node.put(host, {"endpoints": {}})
        self.node.put(host, {"endpoints": {}, text: text})
        self.node.put(SHOP, {"config": {"text": text}})
        self.node.request("PUT", f"{host}/maintenance", {"reason": text})
        for arguments in (["get", "/srv/shop"], ["get", host], ["get", CONFIG], ["get", "/maintenance"], ["export"],
                          ["history", host], ["history", host, "--diff"]):
            with self.subTest(arguments=arguments):
                screen = Screen(self, self.nesoi, *naming(self.node), *arguments)
                self.assertEqual(screen.exit_code(), 0)
                self.assertRegex(screen.text(), r"a\\u061c\\u202e(\\u2029| )b")  # A reason has only one line.
                self.assertNotRegex(screen.text(), "[\u061c\u202e\u2029]")
        self.assertIn("\u061c\u202e", self.expect(0, "get", host).stdout)

    def test_each_write_takes_a_reason(self):
        self.expect(0, "put", SHOP, "--reason", " größer \n", text='{"name": "shop", "config": {"a": 1}}')
        export = self.expect(0, "export").stdout
        self.expect(0, "set", SHOP, "a=2", "--reason", "set")
        backup = self.folder / "backup.db"
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as source, \
                contextlib.closing(sqlite3.connect(backup)) as copy:
            source.backup(copy)
        self.expect(0, "edit", SHOP, "--reason", "edit", environment=self.editor('echo 3 >"$0"'))
        self.expect(0, "import", "-", "--reason", "import", text=export)
        self.expect(0, "restore", backup, "--reason", "restore")
        self.expect(0, "delete", SHOP, "--reason", "delete")
        self.expect(0, "undo", SHOP, "--reason", "undo")
        for reason in ("a\r\nIf-Match: *", "\x1b[2J", "x" * 1001):
            self.expect(2, "delete", SHOP, "--reason", reason)
        self.assertEqual([entry["reason"] for entry in self.history()],
                         ["undo", "delete", "restore", "import", "edit", "set", "größer"])

    def test_the_table_says_who_changed_what_and_why(self):
        self.assertIn("No change", self.expect(0, "history", SHOP).stderr)
        self.node.put(SHOP, {"config": {"pool": {"max": 20}, "\x1b[2J": 1}})
        self.expect(0, "set", SHOP, "pool.max=30", "--reason", "larger pool")
        self.expect(0, "set", SHOP, "\x1b[2J=2", *(f"setting{number}=1" for number in range(9)))
        self.expect(0, "delete", SHOP)
        rows = [[cell.strip() for cell in line.split("  ") if cell]
                for line in self.expect(0, "history", CONFIG).stdout.splitlines()]
        self.assertEqual(rows[0], ["TIME (UTC)", "VERSION", "BY", "CHANGE", "REASON"])
        self.assertEqual([row[:3] for row in rows[1:]],
                         [[entry["updated_at"][:19], entry["etag"][1:-1], entry["by"]] for entry in self.history()])
        self.assertEqual([row[3:] for row in rows[1:]], [
            ["deleted"], ["?[2J, setting0, setting1, setting2 and 6 more"], ["pool.max", "larger pool"], ["created"]])
        self.assertIn("older versions", self.expect(0, "history", SHOP, "--limit", 3).stderr)
        self.assertEqual(self.expect(0, "history", SHOP, "--limit", 4).stderr, "")
        self.node.put("/srv/shop/web1", {"endpoints": {}})
        self.assertEqual([self.expect(0, "history", path).stdout.count("/shop") for path in ("/", "/app", "/srv/shop")],
                         [5, 4, 1])

    def test_a_lost_update_is_marked(self):
        first = self.node = self.start_node("--gossip-interval", 100)
        first.put(SHOP, {"config": {}})
        second = self.start_node("--gossip-interval", 100, "--seed", f"127.0.0.1:{first.port}")
        eventually("the second node has the application", lambda: second.get("/app"), LIMIT)
        second.kill()
        first.put(SHOP, {"config": {"lost": 1}})
        first.kill()
        second.start()
        second.put(SHOP, {"config": {"kept": 1}})
        first.start()
        eventually("the update is marked",
                   lambda: "lost (overwritten)" in self.call(first, "history", SHOP).stdout, LIMIT)

    def test_differences_are_masked_unless_asked_for(self):
        self.node.request("PUT", SCHEMA, {"properties": {"pin": {"writeOnly": True}}})
        put_file(self.node, b"max: 20\npassword: first-secret\npin: first-digits\n", "yaml")
        put_file(self.node, b"max: 30\npassword: second-secret\npin: second-digits\n", "yaml")
        for arguments in (["history", SHOP, "--diff"], ["undo", SHOP, "--dry-run"]):
            masked = self.expect(0, *arguments).stdout
            self.assertRegex(masked, r"max: \d0 → \d0")
            self.assertNotRegex(masked, "first|second")
            self.assertIn("first-secret", self.expect(0, *arguments, "--show-secrets").stdout)
        self.assertEqual(self.config()["max"], 30)

    def test_a_file_comes_back_byte_for_byte(self):
        files = ["# größer\r\nmax: 020\r\n".encode("utf-16"), b"max = 30 # \xe4\n"]
        put_file(self.node, files[0], "yaml")
        put_file(self.node, files[1], "ini")
        for expected in files:  # The second undo undoes the first one.
            self.assertIn("replaced /app/shop\n", self.expect(0, "undo", SHOP).stdout)
            self.assertEqual(self.node.request("GET", CONFIG)[1], expected)
        self.expect(0, "delete", SHOP)
        self.assertIn("created /app/shop\n", self.expect(0, "undo", CONFIG).stdout)
        self.assertEqual(self.node.request("GET", CONFIG)[1], files[1])

    def test_a_named_version_comes_back(self):
        self.node.put(SHOP, {"config": {"a": 1}})
        self.assertIn("nesoi delete", self.expect(1, "undo", SHOP).stderr)
        version = self.history()[0]["etag"].strip('"')
        for value in (2, 3):
            self.node.put(SHOP, {"config": {"a": value}})
        self.assertEqual(self.expect(0, "undo", SHOP, version).stdout, "a: 3 → 1\nreplaced /app/shop\n")
        self.assertEqual(self.expect(0, "undo", SHOP, version).stdout, "Nothing differs.\n")
        self.assertIn("nesoi history", self.expect(1, "undo", SHOP, "0" * 16 + "-" + "0" * 16).stderr)
        for arguments in ([SHOP, "../x"], [SHOP, ""], ["/app"], [f"{SHOP}/rollout"]):
            self.expect(2, "undo", *arguments)
        self.assertEqual([entry.get("reason") for entry in self.history()],
                         [f"Undo: back to {version}"] + [None] * 3)

    def test_other_kinds_come_back(self):
        hook = {"name": "mine", "endpoint": f"{self.node.url}/livez"}
        for path, document in ((SCHEMA, LIMITS), ("/srv/shop/web1", {"name": "web1", "endpoints": {}}),
                               ("/srv/other/web-hooks/mine", hook)):
            self.expect(0, "put", path, text=json.dumps(document))
            self.expect(0, "delete", path)
            self.assertNotIn("failures", self.expect(0, "undo", path).stdout)
            self.assertLessEqual(document.items(), self.node.get(path).items())
            self.assertEqual(len(self.expect(0, "history", path).stdout.splitlines()), 4)

    def test_a_deleted_token_comes_back_with_a_new_secret(self):
        self.node = self.start_keyed_node()
        admin = self.folder / "admin"
        admin.write_text(self.node.token)
        self.node.put("/tokens/ci", {"allow": {"/app": "read"}})
        self.node.request("DELETE", "/tokens/ci")
        self.node.token = self.expect(0, "undo", "/tokens/ci", "--token-file", admin).stdout.split()[-1]
        self.assertEqual(self.node.get("/app"), {})

    def test_a_change_of_another_client_is_not_overwritten(self):
        class Interfering(Proxy):
            def do_PUT(self):
                self.server.node.put(SHOP, {"config": "other"})
                self.do_GET()

        for value in (1, 2):
            self.node.put(SHOP, {"config": value})
        self.assertIn("changed in the meantime",
                      self.expect(1, "undo", SHOP, "--node", self.start_proxy(Interfering)).stderr)
        self.assertEqual(self.config(), "other")

    def test_a_lost_response_is_no_conflict(self):
        for value in (1, 2):
            self.node.put(SHOP, {"config": value})
        lossy = self.start_proxy(Proxy, loses_responses=True)
        self.expect(0, "undo", SHOP, "--node", lossy, *naming(self.node))
        self.assertEqual(self.config(), 1)
        self.expect(0, "undo", SHOP, "--node", lossy)
        self.assertEqual(self.config(), 2)


class Violations(ChangeTest):
    def test_each_command_shows_all_places(self):
        wrong = {"max": 101, "name": 1}
        self.node.put(SHOP, {"config": wrong})
        export = self.expect(0, "export").stdout
        version = self.node.put(SHOP, {"config": {}})["updated_at"]
        self.node.put("/srv/shop/web1", {"endpoints": {}, "nesoi_rollout": 1, "using": {SHOP: version}})
        self.expect(0, "put", SCHEMA, text=json.dumps(LIMITS))
        for arguments, text in ((["put", CONFIG], json.dumps(wrong)), (["set", SHOP, "max=101", "name=1"], ""),
                                (["import", "-"], export), (["undo", SHOP], ""), (["edit", SHOP], ""),
                                (["rollout", SHOP, "-"], json.dumps(wrong))):
            with self.subTest(arguments[0]):
                editor = self.editor(f"echo '{json.dumps(wrong)}' >$0")
                self.assertRegex(self.expect(1, *arguments, text=text, environment=editor).stderr,
                                 r"\nnesoi:   \S*/config/max: .*100.*\nnesoi:   \S*/config/name: .*string")
        self.assertEqual(self.config(), {})
        patched = json.dumps({"name": "shop", "config": {}, "for": {"canary": {"max": 101}}})
        self.assertRegex(self.expect(1, "put", SHOP, text=patched).stderr, r"\nnesoi:   \S*/max \(for canary\): ")

    def resume(self, path: str, refused: str, corrected: str) -> None:
        message = self.expect(1, "edit", path, environment=self.editor(f"echo '{refused}' >$0")).stderr
        command = shlex.split(message.rpartition("To continue: nesoi")[2])
        self.expect(0, *command, environment=self.editor(f"sed -i {corrected} $0"))

    def test_a_violation_is_corrected_in_the_editor(self):
        self.expect(0, "put", SCHEMA, text=json.dumps(LIMITS))
        self.resume(SHOP, '{"max": 101}', "s/101/99/")
        self.assertEqual(self.config(), {"max": 99})

    def test_a_schema_is_edited_like_a_configuration(self):
        self.node.put(SHOP, {"config": 5})
        self.resume(SCHEMA, '{"maximum": 1}', "s/1/10/")
        result = self.expect(0, "edit", SCHEMA, environment=self.editor('basename "$0"; sed -i s/10/20/ "$0"'))
        self.assertEqual((result.stdout, result.stderr), ("shop.schema.json\nreplaced /app/shop/schema\n", ""))
        self.assertEqual(json.loads(self.expect(0, "get", SCHEMA).stdout), {"maximum": 20})
        self.expect(2, "edit", SCHEMA, "--format", "yaml")
        self.expect(0, "delete", SCHEMA)
        self.expect(1, "get", SCHEMA)
        self.assertEqual(self.config(), 5)

    def test_a_schema_may_have_comments_or_be_yaml(self):
        self.expect(0, "put", SCHEMA, text='// The pool\n{"maximum": 1, /* or less */}')
        self.assertEqual(self.node.get(SCHEMA), {"maximum": 1})
        file = self.folder / "shop.schema.yaml"
        file.write_text("maximum: 2 # or less\n")
        self.expect(0, "put", SCHEMA, str(file))
        file.write_text("maximum: [\n")
        self.assertIn("shop.schema.yaml: line ", self.expect(1, "put", SCHEMA, str(file)).stderr)
        self.assertEqual(self.node.get(SCHEMA), {"maximum": 2})

    def test_a_schema_comes_back_in_any_layout(self):
        for text in ('{\n  "type": "object"\n}', '{\n  "type": "object"}\n\n', "true"):
            self.expect(0, "put", SCHEMA, text=text)
            for options in ([], ["--json"]):
                self.assertEqual(json.loads(self.expect(0, "get", SCHEMA, *options).stdout), json.loads(text))

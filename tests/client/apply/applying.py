# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi diff and nesoi apply."""

import http.client
import http.server
import json
import os
import subprocess
import threading
from collections.abc import Callable

from support.client.nodes import OldNode
from support.patience import eventually
from support.processes import LIMIT, ClientTest

SHOP = "/app/shop"
SCHEMA = "/app/shop/schema"


def requiring(member: str) -> dict:
    """Returns a schema, with references, that allows only this member."""
    return {"$schema": "http://json-schema.org/draft-07/schema#", "$id": "https://example.com/shop.json",
            "allOf": [{"$ref": "#/definitions/shop"}],
            "definitions": {"number": {"type": "integer"},
                            "shop": {"required": [member], "additionalProperties": False, "properties": {
                                member: {"$ref": "https://example.com/shop.json#/definitions/number"}}}}}


class FolderTest(ClientTest):
    def setUp(self):
        super().setUp()
        self.files = self.folder / "config"
        self.files.mkdir()
        self.node = self.start_node()

    def write(self, files: dict[str, object]) -> None:
        for name, content in files.items():
            text = content if isinstance(content, (str, bytes)) else json.dumps(content)
            (self.files / name).write_bytes(text.encode() if isinstance(text, str) else text)

    def expect(self, code: int, command: str, *options: object, url: str | None = None) -> str:
        """Returns all output, with relative names of files."""
        result = self.call(None, command, self.files, "--node", url or self.node.url, *options)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return (result.stdout + result.stderr).replace(f"{self.files}/", "")

    def assert_has(self, output: str, *parts: str) -> None:
        for part in parts:
            self.assertIn(part, output)

    def paths(self) -> list[str]:
        return sorted(self.node.get("/export?path=/app")["resources"])

    def serve(self, handler: type) -> str:
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"

    def proxy(self, before_write: Callable[[str], object] = lambda _: None, loses: str = "") -> str:
        """Returns the URL of a proxy for the node. It loses the response to a write of the path `loses`."""
        port = self.node.port

        class Proxy(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                path = self.path.partition("?")[0]
                is_write = self.command in ("PUT", "DELETE")
                if is_write:
                    before_write(path)
                connection = http.client.HTTPConnection("127.0.0.1", port, timeout=LIMIT)
                try:
                    connection.request(self.command, self.path, body, dict(self.headers))
                except ConnectionRefusedError:
                    return
                response = connection.getresponse()
                text = response.read()
                connection.close()
                if not (is_write and path == loses):
                    self.send_response_only(response.status)
                    for name in "ETag", "Content-Type":
                        self.send_header(name, response.getheader(name, ""))
                    self.end_headers()
                    self.wfile.write(text)

            do_PUT = do_POST = do_DELETE = do_GET

        return self.serve(Proxy)


class Applying(FolderTest):
    def test_files_come_back_byte_for_byte_and_are_written_once(self):
        files = {"shop.yaml": b"# shop\r\nb: 1.10", "shop.eu.JSON": '{"a":1, // one\n}'.encode("utf-16"),
                 "city.properties": b"city=Malm\xf6\n", "nginx.conf": bytes(range(256)), "empty.env": b"",
                 "pool.toml": b"max = 1\n", "db.ini": b"[db]\nhost = a\n"}
        self.write(files | {"shop.schema.json": '{"type": "object", // a comment\n}', "next.schema.yaml": "true"})
        self.assert_has(self.expect(1, "diff"), "create /app/shop from shop.yaml\n  b: added 1.10\n", "9 to create")
        self.assertEqual(self.paths(), [])
        self.assert_has(self.expect(0, "apply", "--reason", "first"), "created /app/shop\n")
        for name, content in files.items():
            self.assertEqual(self.node.request("GET", f"/app/{name.rpartition('.')[0]}/config"), (200, content))
        self.assertEqual((self.node.get(SCHEMA), self.node.get("/app/next/schema")), ({"type": "object"}, True))
        history = self.node.get("/history")
        self.assertEqual([version["reason"] for version in history], ["first"] * 9)
        self.assertEqual((self.expect(0, "diff"), self.expect(0, "apply")), ("", "9 unchanged.\n"))
        self.assertEqual(self.node.get("/history"), history)

    def test_other_members_stay(self):
        self.node.put(SHOP, {"config": {"a": 1}, "for": {"canary": {"a": 5}}, "owner": "me"})
        self.write({"shop.json": self.node.request("GET", SHOP + "/config")[1]})
        self.expect(0, "diff")
        self.write({"shop.json": {"a": 2}})
        for command, code in ("diff", 1), ("apply", 0):
            result = self.call(self.node, command, self.files, "--json")
            self.assertEqual((result.returncode, json.loads(result.stdout)), (code, {SHOP: "replaced"}))
            self.assertIn("keeps its patch for canary", result.stderr)
        shop = self.node.get(SHOP)
        self.assertEqual((shop["config"], shop["for"], shop["owner"]), ({"a": 2}, {"canary": {"a": 5}}, "me"))
        self.write({"shop.schema.json": {"properties": {"a": {"maximum": 4}}}})
        self.assert_has(self.expect(1, "apply"), "(for canary)")

    def test_other_entries_are_named_and_not_uploaded(self):
        self.assert_has(self.expect(2, "apply"), "has no file such as shop.yaml")
        for name in (".git", "prod", "old.yaml"):
            (self.files / name).mkdir()
        self.write({".env": "A=1", "README.md": "", "LICENSE.txt": "", "id_rsa": "", "prod/a.yaml": "", "a.yaml~": "",
                    "shop.yaml": "a: 1"})
        self.assert_has(self.expect(0, "apply"),
                        ": .env, .git/, LICENSE.txt, README.md, a.yaml~, id_rsa, old.yaml/, prod/\n")
        self.assertEqual(self.paths(), [SHOP])

    def test_links_must_stay_in_the_working_tree(self):
        (self.folder / "common.yaml").write_text("a: hunter2")
        (self.files / "shop.yaml").symlink_to("../common.yaml")
        self.assert_has(self.expect(2, "diff"), "shop.yaml is a link that points outside")
        (self.folder / ".git").mkdir()
        self.expect(0, "apply")
        self.assertEqual(self.node.get(SHOP)["config"], {"a": "hunter2"})
        (self.folder / ".git/config").touch()
        (self.files / "git.ini").symlink_to("../.git/config")
        self.assert_has(self.expect(2, "diff"), "git.ini is a link that points outside")

    def test_all_errors_are_listed_and_nothing_is_written(self):
        self.write({"a.yaml": "good: 1", "b.yaml": "a: 1\nb: [", "c.toml": "password = 99999999999999999999999",
                    "d.toml": "password = trunter2", "e.env": "A=1\n<<<<<<< ours\nB=1\n=======\nB=2\n>>>>>>> theirs\n",
                    "f.schema.json": {"type": "text"}, "g.schema.json": "null", "shop.yaml": "a: 9\nb: 9",
                    "shop.schema.json": {"additionalProperties": {"maximum": 1}}})
        output = self.expect(1, "apply")
        self.assert_has(output, "b.yaml: line 3", "c.toml: line 1", "d.toml: line 1",
                        "e.env: line 2, column 1: resolve", "f.schema.json:", "g.schema.json:", "shop.yaml:",
                        "/config/a: ", "/config/b: ", "Nothing was written.")
        self.assertNotRegex(output, "9999|trun")
        self.expect(2, "diff")
        self.write({"a.json": "{}", "my \x1b shop.yaml": "", "h.schema.ini": ""})
        os.mkfifo(self.files / "pipe.yaml")
        (self.files / "link.yaml").symlink_to("missing")
        self.assert_has(self.expect(2, "apply"), "a.yaml: a.json also defines /app/a.", "my ? shop.yaml: The name",
                        "h.schema.ini: A schema", "pipe.yaml is not a regular file", "link.yaml cannot be read",
                        "/config/a: ")
        self.assertEqual(self.paths(), [])

    def test_a_schema_and_its_configuration_change_together(self):
        for config, schema, order in [({"a": 1}, requiring("a"), [SCHEMA, SHOP + "/config"]),
                                      ({"b": 1}, requiring("b"), [SCHEMA, SHOP + "/config", SCHEMA]),
                                      ({"b": 1, "c": 1}, {"required": ["b"]}, [SCHEMA, SHOP + "/config"]),
                                      ({"b": 1, "d": 1}, {"required": ["d"]}, [SHOP + "/config", SCHEMA])]:
            def check(path):
                if writes:  # The application is never without a schema.
                    refusals.append(self.node.request("POST", SHOP + "/check", {"name": "shop", "config": {}})[0])
                writes.append(path)

            writes, refusals = [], []
            self.write({"shop.json": config, "shop.schema.json": schema})
            self.expect(0, "apply", url=self.proxy(check))
            self.assertEqual((writes, set(refusals)), (order, {422}))
            self.assertEqual((self.node.get(SHOP)["config"], self.node.get(SCHEMA)), (config, schema))

    def test_schemas_of_different_drafts_keep_their_meaning_while_they_change(self):
        def anchored(member: str) -> dict:
            return {"$ref": "#shop", "unevaluatedProperties": False,
                    "$defs": {"shop": {"$anchor": "shop", "properties": {member: {"$ref": "#/$defs/any"}}}, "any": {}}}

        def of_draft_7(member: str) -> dict:  # It ignores the keyword beside $ref.
            return {"$ref": "#/definitions/shop", "type": "null",
                    "definitions": {"shop": {"propertyNames": {"const": member}}}}

        for member, schema in zip("abcd", (of_draft_7, anchored, anchored, of_draft_7)):
            self.write({"shop.json": {member: 1}, "shop.schema.json": schema(member)})
            self.expect(0, "apply")
            self.assertEqual((self.node.get(SHOP)["config"], self.node.get(SCHEMA)), ({member: 1}, schema(member)))

    def test_a_change_after_the_comparison_is_not_overwritten(self):
        self.write({"shop.json": {"a": 1}, "shop.schema.json": requiring("a")})
        self.expect(0, "apply")
        self.write({"a.yaml": "", "shop.json": {"b": 1}, "shop.schema.json": requiring("b"), "z.yaml": ""})
        url = self.proxy(lambda path: path == SHOP + "/config" and self.node.put(SHOP, {"config": {"a": 2}}))
        self.assert_has(self.expect(1, "apply", url=url), "\ncreated /app/a\n", "has changed since it was compared",
                        "not replaced: /app/shop\n", "not replaced: /app/shop/schema\n", "not created: /app/z\n",
                        "1 of 4")
        self.assertEqual((self.node.get(SHOP)["config"], self.node.get(SCHEMA)), ({"a": 2}, requiring("a")))
        url = self.proxy(lambda path: path == "/app/z/config" and self.node.put("/app/z", {"config": "theirs"}))
        self.assert_has(self.expect(1, "apply", url=url), "\nreplaced /app/shop/schema\n", "not created: /app/z\n")
        self.assertEqual(self.node.get("/app/z")["config"], "theirs")

    def test_a_lost_response_is_reported_or_resolved(self):
        self.write({"shop.yaml": "a: 1"})
        self.assert_has(self.expect(0, "apply", url=self.proxy(loses=SHOP + "/config")), "\ncreated /app/shop\n")
        self.write({"shop.yaml": "a: 2", "web.yaml": ""})
        self.assert_has(self.expect(3, "apply", url=self.proxy(lambda _: self.node.kill())),
                        "perhaps replaced: /app/shop\n", "not created: /app/web\n")

    def test_prune_deletes_only_below_its_prefix(self):
        self.write({f"{name}.yaml": "" for name in ("shop-a", "shop-b", "shop-c", "mail")})
        self.write({f"{name}.schema.json": {} for name in ("shop-a", "shop-b", "shop-d", "mail")})
        self.expect(0, "apply")
        everything = self.paths()
        for file in self.files.iterdir():
            file.unlink()
        self.expect(2, "apply", "--prune", "/app/")
        self.write({"mail.yaml": ""})
        self.assert_has(self.expect(2, "apply", "--prune", "/app/shop-"), "would delete all")
        for prefix in ([], [""], ["/"], ["*"], ["/srv/"], ["/app/mail/x"]):
            self.expect(2, "apply", "--prune", *prefix)
        (self.files / "mail.yaml").unlink()
        self.write({"shop-a.yaml": "", "shop-c.hcl": ""})
        self.expect(0, "apply")
        self.assert_has(self.expect(1, "diff", "--prune", "/app/shop-"), "delete /app/shop-b\n", "4 to delete",
                        "/app/shop-c is not deleted")
        self.assertEqual(self.paths(), everything)
        self.expect(0, "apply", "--prune", "/app/shop-*")
        self.assertEqual(self.paths(), ["/app/mail", "/app/mail/schema", "/app/shop-a", "/app/shop-c"])

    def test_any_token_can_ask_for_copies_of_what_is_unchanged(self):
        key, token = self.folder / "cluster.key", self.folder / "token"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True)
        self.node = self.start_node("--cluster-key-file", key)
        self.node.token = subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"],
                                                  text=True).strip()
        self.write({"shop.yaml": ""})
        for name, permission in ("first", "write"), ("second", "write"), ("reader", "read"):
            token.write_text(self.node.put(f"/tokens/{name}", {"allow": {SHOP: permission}})["token"])
            output = self.expect(0, "apply", "--copies", "majority", "--token-file", token)
            self.assertEqual("Warning: --copies majority is not confirmed" in output, permission == "read", output)

    def test_missing_rights_are_found_before_the_first_write(self):
        key = self.folder / "cluster.key"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True)
        self.node = self.new_node("--cluster-key-file", key)
        admin = subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"], text=True)
        self.node.token = admin.strip()
        self.node.start()
        token = self.folder / "token"
        token.write_text(self.node.put("/tokens/ci", {"allow": {"/app/s*": "write", SHOP: "read"}})["token"])
        self.node.put("/app/sold", {"config": 1})
        self.write({"sale.yaml": "", "shop.yaml": "", "shop-eu.yaml": ""})
        self.expect(1, "diff", "--token-file", token)
        output = self.expect(1, "apply", "--token-file", token)
        self.assertEqual(output,
                         "nesoi: The token ci has no write permission on /app/shop.\nnesoi: Nothing was written.\n")
        self.assertEqual(self.paths(), ["/app/sold"])
        (self.files / "shop.yaml").unlink()
        self.expect(0, "apply", "--token-file", token, "--prune", "/app/s")
        self.assertEqual(self.paths(), ["/app/sale", "/app/shop-eu"])

    def test_old_and_missing_nodes_get_no_write(self):
        self.write({"shop.yaml": "a: 1"})
        old = self.serve(OldNode)
        self.assert_has(self.expect(1, "apply", url=old), "too old", "Nothing was written.")
        self.expect(0, "apply", url=f"{old},{self.node.url}")
        self.node.kill()
        self.expect(3, "diff")

    def test_differences_are_safe_to_print(self):
        schema = {"properties": {"pin": {"writeOnly": True, "default": "hunter2"}}}
        self.write({"shop.yaml": f"pool: {{max: 20}}\npassword: hunter2\npin: hunter3\nlong: {'x' * 300}a\n",
                    "shop.schema.json": schema, "web.conf": "port 80\nrequirepass hunter4\n", "db.toml": "a = 1",
                    "db-password.txt": "hunter5\n", "notes.txt": "a\nb\n"})
        self.assertNotIn("hunter", self.expect(0, "apply"))
        self.write({"shop.yaml": f'pool: {{max: 2000}}\npassword: hunter6\npin: hunter7\nlong: {"x" * 300}b\n'
                                 '"\\e": "\\x9b"',
                    "web.conf": "port 81\nrequirepass hunter8\n", "db.toml": "a = 1 # one", "notes.txt": "a\r\nb\r\n"})
        long = f'…{"x" * 40}%s" (303 characters)'
        self.assertEqual(self.expect(1, "diff").splitlines(), [
            "replace /app/db from db.toml", "  Only comments or layout differ.",
            "replace /app/notes from notes.txt", "  The line ending changes from LF to CRLF.",
            "replace /app/shop from shop.yaml", "  pool.max: 20 → 2000", "  password: *** → *** (a secret differs)",
            "  pin: *** → *** (a secret differs)", f"  long: {long % 'a'} → {long % 'b'}",
            r'  "\u001b": added "\u009b"', r'  line 5: + "\e": "\x9b"',
            "replace /app/web from web.conf", "  line 1: - port 80", "  line 1: + port 81",
            "  line 2: - requirepass ***", "  line 2: + requirepass *** (a secret differs)",
            "4 to replace, 2 unchanged."])
        self.assert_has(self.expect(1, "diff", "--show-secrets"), 'pin: "hunter3" → "hunter7"', "+ requirepass hunter8")
        self.write({"db.toml": ""})
        self.assert_has(self.expect(1, "diff"), "  a: removed 1\n  Warning: the file is empty.\n")


class ApplyingRollouts(FolderTest):
    def test_changes_are_rolled_out_until_one_is_taken_back(self):
        self.write({"shop.json": {"a": 1}, "shop.schema.json": requiring("a"), "web.yaml": "a: 1"})
        self.expect(0, "apply", "--rollout")
        file = self.folder / "shop.json"
        self.start_client(self.node, "run", "--app", f"shop={file}", "--srv", "shop/web1", "--ttl", "600",
                          "--on-change", "HUP", "--verify", "grep -qv 666 {}", *self.program())
        self.await_event("started")
        eventually("the instance is registered", lambda: "using" in self.node.get("/srv/shop").get("web1", {}), LIMIT)
        options = ["--rollout", "--bake", "0", "--timeout", "600"]

        self.write({"new.yaml": "", "shop.json": {"b": 666}, "shop.schema.json": requiring("b"), "web.yaml": "a: 2"})
        self.assert_has(self.expect(1, "apply", *options), "\ncreated /app/new\n", "Rolled back.",
                        "not replaced: /app/shop\n", "not replaced: /app/shop/schema\n", "not replaced: /app/web\n")
        self.assertEqual((self.node.get(SHOP)["config"], self.node.get(SCHEMA)), ({"a": 1}, requiring("a")))

        self.write({"shop.json": {"b": 2}})
        self.assert_has(self.expect(1, "apply", *options), "Promoted.", "--allow-untested", "not replaced: /app/web\n")
        self.assertEqual((self.node.get(SHOP)["config"], self.node.get(SCHEMA)), ({"b": 2}, requiring("b")))
        self.assertEqual(self.node.get("/app/web")["config"], {"a": 1})

        self.write({"new.yaml": "a: 3", "shop.json": {"b": 3}})
        self.assert_has(self.expect(0, "apply", *options, "--allow-untested"), "untested.\nreplaced /app/new\n",
                        "Promoted. The change is stored.\nreplaced /app/shop\n", "untested.\nreplaced /app/web\n")
        self.assertEqual([application["config"] for application in self.node.get("/app").values()],
                         [{"a": 3}, {"b": 3}, {"a": 2}])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi put and get with configuration files."""

import http.server
import json
import os
import subprocess
import threading
import tty

from support.client.nodes import OldNode
from support.needs import needs
from support.processes import LIMIT, ClientTest, clean_environment

SHOP = "/app/shop"
CONFIG = "/app/shop/config"


@needs("long")
class BareFiles(ClientTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_node("--max-body", "8M")

    def output(self, *arguments, data: bytes = b"", stdout=subprocess.PIPE, warning: bytes = b"") -> bytes:
        result = subprocess.run([self.nesoi, "--node", self.node.url, *arguments], input=data, stdout=stdout,
                                stderr=subprocess.PIPE, timeout=LIMIT, env=clean_environment())
        self.assertEqual((result.returncode, bool(result.stderr)), (0, bool(warning)), result.stderr)
        self.assertIn(warning, result.stderr)
        return result.stdout

    def format(self) -> str:
        return self.node.get(SHOP)["config_file"]["format"]

    def test_files_come_back_byte_for_byte(self):
        for name, expected, data in [
            ("application.yml", "yaml", b"# shop\r\nb: 1.10\r\na: 'NO'"),
            ("appsettings.json", "json", '{"b":1, // one\n"a":2,}'.encode("utf-16")),
            ("package.json", "json", b'{"b":1,"a":2}'),
            ("a.properties", "properties", b"city=Malm\xf6\n"),
            (".env", "env", b""),
            ("nginx.conf", "text", bytes(range(256))),
        ]:
            with self.subTest(name=name):
                (self.folder / name).write_bytes(data)
                self.output("put", CONFIG, self.folder / name, warning=b"" if data else b"removes all keys")
                self.assertEqual(self.format(), expected)
                for arguments in ([CONFIG], [CONFIG, "--label", "a"], [SHOP, "--label", "a"]):
                    self.assertEqual(self.output("get", *arguments), data)
                hint = b"" if name == "package.json" else b"--json does not convert a file"
                self.assertEqual(self.output("get", CONFIG, "--json", warning=hint), data)

    def test_the_standard_input_keeps_the_format(self):
        self.output("put", CONFIG, data=b'{"a":1}')
        self.output("put", CONFIG, "--format", "yaml", data=b"a: 2")
        self.assertEqual(self.output("get", CONFIG + "/history/previous"), b'{"a":1}')
        for file in ([], ["/dev/stdin"]):
            self.output("put", CONFIG, *file, data=b"a: 3")
            self.assertEqual(self.format(), "yaml")

    def test_a_large_document_can_be_put_back(self):
        data = b"\x01" * 10_000 + b"x" * 8_280_000  # Nearly 16 MiB with escapes, in `config` and in `config_file`
        self.output("put", CONFIG, "--format", "text", data=data)
        self.output("put", SHOP, data=self.output("get", SHOP))
        self.assertEqual(self.output("get", CONFIG), data)

    def test_order_and_numbers_are_kept(self):
        members = b'"version":1.10,"lat":51.686083,"max":1e6,"rate":0.00001'
        self.output("put", SHOP, data=b'{"name":"shop","config":{%s},"for":{"x":{"a":2.0}}}' % members)
        for arguments in (["get", SHOP], ["get", CONFIG], ["export"]):
            self.assertIn(members, b"".join(self.output(*arguments).split()))
        self.assertEqual(b"".join(self.output("get", SHOP, "--label", "x").split()), b'{%s,"a":2.0}' % members)

    def test_a_terminal_gets_no_control_characters(self):
        self.output("put", CONFIG, "--format", "text", data="å\x1b[2J\x9b\r!\t\r\n".encode("utf-16"))
        for path, expected in [(CONFIG, "å\\u001b[2J\\u009b\\u000d!\t\r\n"), (SHOP, "\\u009b")]:
            screen, terminal = os.openpty()
            with open(screen, "rb") as shown, open(terminal, "wb", buffering=0) as written:
                tty.setraw(written)
                self.output("get", path, stdout=written)
                written.write(b"end\n")
                self.assertIn(expected, b"".join(iter(shown.readline, b"end\n")).decode())

    def test_a_mismatch_is_reported(self):
        self.output("put", CONFIG, "--format", "yaml", data=b"a: 1")
        self.node.request("PUT", SHOP + "?restore=true", self.node.get(SHOP) | {"config": {"a": 2}})
        for options in ([], ["--label", "a"]):
            result = self.call(self.node, "get", CONFIG, *options)
            self.assertEqual(json.loads(result.stdout), {"a": 2})
            self.assertIn("Warning", result.stderr)
        self.start_client(self.node, "watch", CONFIG).await_output("Warning")

    def test_old_hosts_are_named(self):
        using = {"endpoints": {}, "using": {SHOP: "2026-12-23 20:15:09.000000"}}
        self.node.put("/srv/web/new", using | {"nesoi_files": 1})
        self.node.put("/srv/web/own", using | {"using": {SHOP: "yes"}})
        self.output("put", CONFIG, data=b"1")
        self.node.put("/srv/web/old", using)
        result = self.call(self.node, "put", CONFIG, text="2")
        self.assertEqual(result.returncode, 0)
        self.assertIn("Upgrade nesoi on /srv/web/old.", result.stderr)

    def test_an_old_node_is_named_or_skipped(self):
        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), OldNode))
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        self.addCleanup(server.shutdown)
        old = ["--node", f"http://127.0.0.1:{server.server_port}"]
        for command in ("put", "get", "watch"):
            result = self.call(None, command, CONFIG, *old)
            self.assertEqual(result.returncode, 1)
            self.assertIn("Upgrade nesoid", result.stderr)
        self.assertEqual(self.call(self.node, "put", CONFIG, "--format", "text", *old).returncode, 0)

    def test_mistakes_are_explained(self):
        for arguments, text, code, hint in [
            (["put", SHOP], "a: 1", 1, "nesoi put /app/shop/config"),
            (["put", SHOP], '{"a": 1}', 1, "nesoi put /app/shop/config"),
            (["put", CONFIG], "{\n?", 1, "line 2"),
            (["put", CONFIG, "--format", "xml"], "", 2, "text"),
            (["put", SHOP, "--format", "yaml"], "", 2, CONFIG),
            (["edit", "/srv/shop"], "", 2, SHOP),
        ]:
            with self.subTest(arguments=arguments):
                result = self.call(self.node, *arguments, text=text)
                self.assertEqual(result.returncode, code)
                self.assertIn(hint, result.stderr)

    def test_members_of_users_are_not_those_of_nesoi(self):
        document = {"name": "shop", "config": 1, "token": "secret", "for": "sales", "config_file": {"text": "2"}}
        self.assertEqual(self.output("put", SHOP, data=json.dumps(document).encode()), b"created /app/shop\n")
        self.assertEqual(self.output("get", SHOP, "--label", "sales"), b"1\n")
        self.node.put("/srv/shop/a", {"endpoints": {}, "using": {"java": "17.1"}, "labels": {"a": "b"}, "config": 1})
        self.assertEqual(self.output("get", "/srv/shop"), b"HOST  STATE  ENDPOINTS\na     alive\n")
        self.assertEqual(self.call(self.node, "get", "/srv/shop/a", "--label", "a").returncode, 1)

    def test_imports_are_read_as_people_save_them(self):
        self.node.put(SHOP, {"config": "å"})
        text = "# Backup\r\n" + self.output("export").decode().replace("\n", "\r\n")
        for encoding in ("utf-8-sig", "utf-16", "utf-16-be"):
            self.assertEqual(self.output("import", "-", data=text.encode(encoding)), b"Nothing differs.\n")

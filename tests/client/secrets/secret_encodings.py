# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""References with an encoding, such as nesoi-secret(db|url)."""

import base64
import contextlib
import json
import sqlite3
import urllib.parse
from xml.etree import ElementTree

from support.client.changes import CONFIG, SHOP
from support.client.secret_commands import SecretTest
from support.client.secret_delivery import DeliveryTest

URL = "postgres://shop:nesoi-secret(db|url)@db/shop"
VALUE = "k9/Zx#4 @:%+<&>'\"\\é\t\r\n]]>"


class EncodedDelivery(DeliveryTest):
    def deliver(self, text: str, query: str = "") -> bytes:
        self.send("PUT", f"{CONFIG}?format=text{query}", text.encode())
        self.log = self.shell("nesoi run --app shop=out -- true").stderr
        return (self.folder / "out").read_bytes()

    def test_each_parser_gets_the_value(self):
        self.put_secret(VALUE)
        self.assertEqual(urllib.parse.unquote(urllib.parse.urlsplit(self.deliver(URL)).password), VALUE)
        self.assertEqual(json.loads(self.deliver('"nesoi-secret(db|json)"')), VALUE)
        element = ElementTree.fromstring(self.deliver("<a b='nesoi-secret(db|xml)'>nesoi-secret(db|xml)</a>"))
        self.assertEqual((element.get("b"), element.text), (VALUE, VALUE))
        self.put_secret("\x01")
        self.deliver("nesoi-secret(db|xml)", "&pin=latest")
        self.assertIn("XML forbids", self.log)

    def test_a_reference_without_its_mark_is_text(self):
        self.put_secret("a/b")
        self.assertEqual(self.deliver(f"nesoi-secret(db) {URL}", "&pin=db%7Curl:none").decode(), f"a/b {URL}")

    def test_variables_get_the_encoded_value_also_from_the_cache(self):
        self.put_secret("a/b")
        self.put_shop({"plain": "nesoi-secret(db)", "url": "nesoi-secret(db|url)"})
        command = "XDG_CACHE_HOME=$PWD/cache nesoi run --app shop --env S_ -- printenv S_PLAIN S_URL"
        self.assertEqual(self.shell(command).stdout, "a/b\na%2Fb\n")
        self.node.kill()
        self.assertEqual(self.shell(command).stdout, "a/b\na%2Fb\n")

    def test_a_binary_file_arrives_exactly_and_outlasts_failures(self):
        text = "nesoi-secret(db|base64-decode)\n"
        for data in b"\xff\xfea\0", bytes(range(256)) * 100:
            self.put_secret(base64.encodebytes(data).decode())
            self.assertEqual(self.deliver(text, "&pin=latest"), data)
        self.put_secret("?")
        self.assertEqual(self.deliver(text, "&pin=latest"), data)
        self.assertIn("is not Base64", self.log)
        self.node.kill()
        self.assertEqual(base64.b64decode(self.shell("nesoi run --app shop=out -- base64 out").stdout), data)

    def test_a_template_gets_the_decoded_file_with_and_without_nodes(self):
        self.put_secret(base64.b64encode(b"plain").decode())
        self.deliver("nesoi-secret(db|base64-decode)")
        command = "printf '{{app/shop}}' >in; nesoi run --app shop=out --template in=rendered -- cat rendered"
        self.assertEqual(self.shell(command).stdout, "plain")
        self.node.kill()
        self.assertEqual(self.shell(command).stdout, "plain")


class EncodedPins(SecretTest):
    def setUp(self):
        super().setUp()
        self.marked = {"db": self.store(), "db|url": "resolved"}
        (self.files / "shop.yaml").write_text(f"url: {URL}\n")

    def pins(self) -> dict | None:
        return self.node.get(SHOP).get("nesoi_secrets")

    def test_stored_text_stays_text_until_apply_and_undo_returns_to_each_state(self):
        self.node.request("PUT", f"{CONFIG}?pin=db%7Curl:none", {"url": URL})
        self.assertIn("stays ordinary text", self.admin(0, "put", CONFIG, self.files / "shop.yaml").stderr)
        self.assertIsNone(self.pins())
        self.assertIn("secret db|url: ordinary text → resolved", self.admin(0, "apply", self.files).stdout)
        self.admin(0, "diff", self.files, "--strict")
        for options in [], ["--rollout", "--allow-untested"]:
            for expected in None, self.marked:
                self.admin(0, "undo", SHOP, *options)
                self.assertEqual(self.pins(), expected)

    def test_edits_rotations_and_restores_keep_the_mark(self):
        self.use(SHOP)
        with contextlib.closing(sqlite3.connect(self.node.data_file)) as database:
            database.execute("VACUUM INTO ?", [str(self.folder / "backup")])
        self.assertNotIn("secret", self.admin(0, "set", SHOP, "pool=1").stdout)
        self.admin(0, "secret", "rotate", "db", "--allow-untested", text="new")
        self.assertEqual(self.pins(), self.marked | {"db": self.versions()[0]})
        self.admin(0, "set", SHOP, "url=null")
        self.assertIsNone(self.pins())
        self.admin(0, "restore", self.folder / "backup", "--yes")
        self.assertEqual(self.pins(), self.marked)

    def test_a_reference_that_cannot_work_is_refused(self):
        for name, text, cause in (("text", "a nesoi-secret(db|base64-decode)", "whole of a file"),
                                  ("yaml", "nesoi-secret(db|base64-decode)", "whole of a file"),
                                  ("ini", "a=nesoi-secret(db|url)\na=1", "several times"),
                                  ("text", "nesoi-secret(missing|url)", "missing")):
            self.assertIn(cause, self.admin(1, "put", CONFIG, "--format", name, text=text).stderr)
        self.assertIn("will get the text", self.admin(0, "set", SHOP, "a=nesoi-secret(db|uri)").stderr)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Slips with the real curl, and other writes that remove all keys of a configuration."""

import json
import subprocess

from support.needs import needs
from support.processes import LIMIT, clean_environment
from support.transfers import Response, TransferTest, export_of

SHOP = "/app/shop"
CONFIG = "/app/shop/config"
CURL_TYPE = {"Content-Type": "application/x-www-form-urlencoded"}
FILES = {"yaml": "a: 1\nb: 2\n", "env": "A=1\nB=2\n", "properties": "a=1\nb=2\n", "ini": "[s]\na=1\n",
         "toml": "a = 1\n", "json": '{"a": 1}\n'}


def kinds_of(response: Response) -> list[str]:
    return [warning["kind"] for warning in json.loads(response.fields.get("Nesoi-Warning-Fields", "[]"))]


class SlipTest(TransferTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_node()
        self.node.put(SHOP, {"config": 0})

    def store(self, format: str = "yaml", text: str | None = None) -> None:
        self.send(200, self.node, "PUT", f"{CONFIG}?format={format}", FILES[format] if text is None else text)


@needs("curl")
class Curl(SlipTest):
    def curl(self, *options: str, path: str = CONFIG, method: str = "PUT") -> tuple[int, str, str]:
        """Returns the status, the warning and the body. The standard input is empty."""
        output = subprocess.run(["curl", "-sS", "-X", method, "-w", "\n%{http_code} %header{nesoi-warning}", *options,
                                 self.node.url + path], input="", capture_output=True, text=True, check=True,
                                cwd=self.folder, env=clean_environment(), timeout=LIMIT).stdout
        body, _, last = output.rpartition("\n")
        return int(last[:3]), last[4:], body

    def assert_refused(self, status: int, advice: str, *options: str, **named: str) -> None:
        before = self.node.get("/app")
        found, _, body = self.curl(*options, **named)
        self.assertEqual(found, status, (options, body))
        self.assertIn(advice, json.loads(body)["detail"])
        self.assertEqual(self.node.get("/app"), before)

    def test_a_form_is_refused(self):
        for size in (1, 200_000):  # curl waits with a large body until the node has seen the head.
            (self.folder / "file").write_text("a: 1\n" * size)
            self.store("text", "old")
            for method, path in (("PUT", CONFIG), ("PUT", "/app/new/config?format=text"), ("PATCH", SHOP),
                                 ("POST", f"{SHOP}/rollout"), ("POST", "/import")):
                with self.subTest(size=size, path=path):
                    self.assert_refused(415, "--data-binary @FILE", "-F", "file=@file", path=path, method=method)

    def test_a_resumed_upload_is_refused(self):
        (self.folder / "file").write_text("first: 1\nsecond: 2\n")
        self.store()
        self.assert_refused(400, "-T FILE and without -C", "-C", "9", "-T", "file")
        self.assertEqual(self.curl("-T", "file")[:2], (200, ""))
        self.assertEqual(self.curl("-H", "Content-Range: bytes 0-1/2", method="GET")[0], 200)

    def test_a_file_that_has_become_one_comment_is_refused(self):
        for format, mark in (("yaml", "#"), ("env", "#"), ("env", "\ufeff #"), ("properties", "!"), ("ini", ";"),
                             ("toml", "#"), ("json", "//")):
            with self.subTest(format=format, mark=mark):
                (self.folder / "file").write_text(f"{mark} production\n{FILES[format]}", encoding="utf-8")
                self.store(format)
                self.assert_refused(400, "-T FILE or --data-binary @FILE", "-d", "@file")
                self.assertEqual(self.curl("--data-binary", "@file")[0], 200)

    def test_the_name_of_a_file_is_refused(self):
        for format in FILES:
            for name in (f"shop.{format}", ".env", "conf/shop", "-"):
                with self.subTest(format=format, name=name):
                    self.store(format)
                    self.assert_refused(400, "put an @ before its name", "--data-binary", name)

    def test_an_empty_pipe_is_stored_with_a_warning(self):
        for options in (("--data-binary", "@-"), ("-T", "-")):
            self.store()
            status, warning, _ = self.curl(*options)
            self.assertEqual((status, self.node.get(SHOP)["config"]), (200, None))
            self.assertRegex(warning, "removes all keys.* nesoi undo /app/shop")
            self.assertEqual(self.call(self.node, "undo", SHOP).returncode, 0)
            self.assertEqual(self.node.get(SHOP)["config"], {"a": 1, "b": 2})


class IntendedWrites(SlipTest):
    def put(self, body: str, fields: dict = CURL_TYPE, query: str = "") -> list[str]:
        return kinds_of(self.send(200, self.node, "PUT", CONFIG + query, body, fields))

    def test_one_line_with_keys_passes_without_a_warning(self):
        for format, line in (("yaml", "file: shop.yaml"), ("yaml", "{c: 1}"), ("yaml", "[shop.yaml]"), ("yaml", "a:"),
                             ("env", "A="), ("env", "FILE=conf/shop.env"), ("properties", "file shop.txt"),
                             ("json", '{"b": {}}'), ("json", '/* new */ {"b": 1}')):
            with self.subTest(line):
                self.store(format)
                self.assertEqual(self.put(line), [])

    def test_a_name_or_a_comment_passes_if_there_are_no_keys_to_lose(self):
        self.send(201, self.node, "PUT", "/app/new/config?format=yaml", "shop.yaml", CURL_TYPE)
        for format, old in (("text", "a: 1\n"), ("yaml", "old.yaml"), ("env", "")):
            self.store(format, old)
            self.assertEqual(self.put("# later"), [])

    def test_other_uploads_that_remove_all_keys_get_a_warning(self):
        for body, fields in (("shop.yaml\n", CURL_TYPE), ("# off\r", CURL_TYPE), ("shop.yaml", {}),
                             ("# off", {"Content-Type": "application/yaml"}), ("{}", CURL_TYPE), ("1.5", CURL_TYPE),
                             ("off", CURL_TYPE), ('"shop.yaml"', CURL_TYPE), ("", CURL_TYPE)):
            with self.subTest(body):
                self.store()
                self.assertIn("no-keys", self.put(body, fields))
                self.assertNotIn("no-keys", self.put(body, fields))

    def test_each_way_to_remove_all_keys_gets_a_warning(self):
        empty = {"name": "shop", "config": {}}
        for method, path, body in (("PUT", SHOP, json.dumps(empty)), ("PATCH", SHOP, '{"config": {"a": null}}'),
                                   ("POST", f"{SHOP}/rollout?allow_untested=true", "{}"),
                                   ("POST", "/import", export_of({SHOP: empty})),
                                   ("POST", "/batch", json.dumps({"requests": [
                                       {"method": "PUT", "path": SHOP, "body": json.dumps(empty)}]}))):
            with self.subTest(method=method, path=path):
                self.node.put(SHOP, {"config": {"a": 1}})
                response = self.begin(self.node, method, path, body, CURL_TYPE).getresponse()
                text = str(response.headers) + response.read().decode()
                self.assertLess(response.status, 300, text)
                self.assertIn('"no-keys"', text)

    def test_the_warning_does_not_fail_a_strict_apply(self):
        self.store()
        (self.folder / "apps").mkdir()
        (self.folder / "apps/shop.yaml").write_text("{}\n")
        result = self.call(self.node, "apply", self.folder / "apps", "--strict")
        self.assertEqual((result.returncode, result.stderr.count("removes all keys")), (0, 1), result.stderr)
        self.assertEqual(self.node.get(SHOP)["config"], {})

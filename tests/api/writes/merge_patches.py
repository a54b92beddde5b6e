# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""PATCH on one node. tests/cluster/patches.py has several."""

import json

from support.transfers import TransferTest

SHOP = "/app/shop"
FILE = b"\xef\xbb\xbf# caf\xc3\xa9\r\npool:\r\n  max: 0x14\r\n"


class MergePatches(TransferTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_with_key("--max-body", 1000, "--max-depth", 6)
        self.node.put(SHOP, {"config": {"pool": {"max": 20}}})

    def patch(self, status: int, patch: object, path: str = SHOP, fields: dict | None = None, **named):
        """Sends the Content-Type of `curl -d` by default. Asserts that a refused patch changes nothing."""
        before = self.node.request("GET", path.partition("?")[0])
        body = patch if isinstance(patch, bytes) else json.dumps(patch).encode()
        response = self.send(status, self.node, "PATCH", path, body,
                             {"Content-Type": "application/x-www-form-urlencoded"} | (fields or {}), **named)
        after = self.node.request("GET", path.partition("?")[0])
        self.assertEqual(after, (200, response.body) if status == 200 else before)
        return response

    def problem(self, *arguments, **named) -> str:
        return self.patch(*arguments, **named).json()["type"].rpartition(":")[2]

    def test_follows_rfc_7396(self) -> None:
        for original, patch, result in (
            ({"a": "b"}, {"a": "c", "b": "d"}, {"a": "c", "b": "d"}),
            ({"a": "b", "c": None}, {"a": None, "d": None}, {"c": None}),
            ({"a": [{"b": "c"}]}, {"a": [1, None]}, {"a": [1, None]}),
            ({"a": {"b": "c", "e": 1}}, {"a": {"b": "d", "c": None}}, {"a": {"b": "d", "e": 1}}),
            ([1, 2], {"a": {"b": {"c": None}}}, {"a": {"b": {}}}),
            ({"a": "b"}, "text", "text"),
        ):
            self.node.put(SHOP, {"config": original})
            self.assertEqual(self.patch(200, {"config": patch}).json()["config"], result)

    def test_keeps_order_and_spelling(self) -> None:
        self.send(200, self.node, "PUT", SHOP,
                  b'{"name": "shop", "config": {"z": 1.50, "m": 1, "a": 18446744073709551615}}')
        body = self.patch(200, '{"config": {"y": 1E3, "b": "é", "m": -0.0}}'.encode("utf-16")).body
        self.assertIn('{"z":1.50,"m":-0.0,"a":18446744073709551615,"y":1E3,"b":"é"}', "".join(body.decode().split()))

    def test_checks_the_result_like_a_put(self) -> None:
        self.node.put("/srv/shop/web1", {"endpoints": {"http": "http://127.0.0.1:1/"}})
        host = self.patch(200, {"endpoints": {"admin": "x"}, "weight": 0}, "/srv/shop/web1").json()
        self.assertEqual((sorted(host["endpoints"]), host["weight"]), (["admin", "http"], 0))
        self.assertEqual(self.problem(400, {"endpoints": {"http": 80}}, "/srv/shop/web1"), "wrong-type")
        for patch, problem in (({"name": "other"}, "name-mismatch"), ({"config": None}, "missing-member"),
                               (b"{", "bad-json"), (b"", "bad-json"), (b"1", "not-an-object"),
                               (b'{"a": 1, "a": 2}', "duplicate-key"), (b'{"a": 1e999}', "bad-number"),
                               ({"config": [[[[[[1]]]]]]}, "too-deep")):
            self.assertEqual(self.problem(400, patch), problem)
        self.patch(200, {"config": {"a": "x" * 600}})
        self.patch(413, {"config": {"b": "x" * 600}})
        self.patch(200, {"config": {"a": None, "b": "x" * 600}})

    def test_needs_the_resource_the_right_and_the_condition(self) -> None:
        self.patch(404, {"name": "new", "config": 1}, "/app/new")
        self.patch(404, {}, "/srv/shop/new", {"If-Match": "*"})
        token = self.node.put("/tokens/reader", {"allow": {"/": "read"}})["token"]
        self.patch(403, {"config": 1}, token=token)
        self.patch(503, {"config": 1}, f"{SHOP}?copies=2")
        tag = self.patch(200, {"config": 1}).fields["ETag"]
        response = self.patch(200, {"config": 2}, f"{SHOP}?copies=1", {"If-Match": tag})
        self.assertEqual(response.fields["Nesoi-Copies"], "1")
        self.patch(412, {"config": 3}, fields={"If-Match": tag})

    def test_refuses_other_formats(self) -> None:
        self.patch(200, {}, fields={"Content-Type": "Application/Merge-Patch+JSON; charset=utf-8"})
        for patch, media_type in (([{"op": "remove", "path": "/config/pool"}], "application/json"),
                                  ({"config": 1}, "application/json-patch+json")):
            response = self.patch(415, patch, fields={"Content-Type": media_type})
            self.assertEqual(response.fields["Accept-Patch"], "application/merge-patch+json")

    def test_keeps_a_file(self) -> None:
        self.send(200, self.node, "PUT", f"{SHOP}/config?format=yaml", FILE)
        self.assertEqual(self.problem(400, {"for": {"canary": 1}}), "bad-patch")
        for patch in {"owner": "ops"}, {"for": {}}:
            self.assertEqual(self.patch(200, patch).json()["config"], {"pool": {"max": 20}})
            self.assertEqual(self.send(200, self.node, "GET", f"{SHOP}/config").body, FILE)

    def store(self, format_name: str, content: bytes) -> None:
        self.send(200, self.node, "PUT", f"{SHOP}/config?format={format_name}", content)

    def test_writes_into_a_file(self) -> None:
        for format_name, content, patch, values in (
            ("yaml", FILE.replace(b"0x14", b"20"), {"pool": {"max": 30}}, {"pool": {"max": 30}}),
            ("json", '{"max" : 20, /* é */ "b": 1.50}'.encode("utf-16"), {"max": 30}, {"max": 30, "b": 1.5}),
            ("toml", b"[pool] # p\nmax = 20\nmin = 0x1\n", {"pool": {"max": 30}}, {"pool": {"max": 30, "min": 1}}),
            ("properties", b"# Malm\xf6\npool.max : 20\n", {"pool.max": 30}, {"pool.max": "30"}),
            ("env", b"export MAX='20'\n", {"MAX": "30"}, {"MAX": "30"}),
            ("ini", b"; p\n[pool]\nmax = 20\n", {"pool": {"max": 30}}, {"pool": {"max": "30"}}),
        ):
            self.store(format_name, content)
            document = self.patch(200, {"config": patch, "owner": format_name}).json()
            self.assertEqual((document["config"], document["owner"]), (values, format_name))
            wanted = content.replace(b"2\x000", b"3\x000").replace(b"20", b"30")
            self.assertEqual(self.send(200, self.node, "GET", f"{SHOP}/config").body, wanted)
            self.store(format_name, wanted)
            self.assertEqual(self.node.get(SHOP)["config_file"], document["config_file"])

    def test_checks_a_changed_file_like_a_put(self) -> None:
        self.store("yaml", b"max: 1\n")
        self.send(201, self.node, "PUT", f"{SHOP}/schema", b'{"properties": {"max": {"maximum": 10}}}')
        for status, patch, problem in ((422, {"config": {"max": 11}}, "schema-violation"),
                                       (400, {"config": {"max": 2}, "name": "other"}, "name-mismatch"),
                                       (400, {"config": {"max": 2}, "for": {"a": []}}, "bad-patch")):
            self.assertEqual(self.problem(status, patch), problem)
        self.patch(200, {"config": {"a": "x" * 600}})
        self.patch(413, {"config": {"b": "x" * 600}})
        self.patch(200, {"config": {"c": 1}, "notes": "x" * 600})
        self.patch(413, {"config": {"c": 2}, "more": "x" * 600})

    def test_refuses_what_a_file_cannot_have(self) -> None:
        for format_name, patch in ("env", {"A": [1]}), ("env", None), ("text", {"A": "2"}), ("toml", {"A": [None]}):
            self.store(format_name, b"A=1\n")
            self.assertEqual(self.problem(409, {"config": patch}), "config-is-file")
        self.send(200, self.node, "PUT", f"{SHOP}?restore=true",
                  json.dumps(self.node.get(SHOP) | {"config": {"A": 2}}).encode())
        self.assertEqual(self.problem(409, {"config": {"B": 1}}), "config-is-file")

    def test_refuses_a_file_for_the_client_of_0_2_0(self) -> None:
        old = {"User-Agent": "nesoi/0.2.0"}
        self.patch(200, {"config": {"version": 1.1}}, fields=old)
        self.store("yaml", b"version: '1.9'\n")
        self.assertEqual(self.problem(409, {"config": {"version": 1.1}}, fields=old), "config-is-file")

    def test_replaces_or_gives_up_a_file(self) -> None:
        self.send(200, self.node, "PUT", f"{SHOP}/config?format=yaml", FILE)
        self.assertEqual(self.patch(200, {"config_file": {"text": "a: 1\n"}}).json()["config"], {"a": 1})
        self.assertEqual(self.problem(400, {"config_file": {"text": "a: 2\n"}, "config": {"a": 3}}), "file-mismatch")
        document = self.patch(200, {"config_file": None, "config": {"b": 2}}).json()
        self.assertEqual((document["config"], "config_file" in document), ({"a": 1, "b": 2}, False))

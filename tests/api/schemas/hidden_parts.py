# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Checks against schemas reveal neither a schema nor a candidate that a token may not read."""

import json

from support.patience import eventually
from support.schemas import CHECK, PATCH, SCHEMA, SHOP, SchemaTest, at_most, shop
from support.transfers import export_of

ROLLOUT = "/app/shop/rollout"
SECRET = {"properties": {"pool": {"enum": [1, 2, "HIDDEN"]}, "a": {"properties": {"b": {"type": "integer"}}}}}


def batch_of(path: str, document: object) -> dict:
    return {"requests": [{"method": "PUT", "path": path, "body": json.dumps(document)}]}


class HiddenParts(SchemaTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_with_key()
        eventually("the node leads", lambda: self.node.get("/cluster")["leader"])
        base = self.ask(201, "PUT", SHOP, shop(1)).json()["updated_at"]
        self.node.put("/srv/shop/web1", {"endpoints": {}, "nesoi_rollout": 1, "using": {SHOP: base}})

    def test_a_hidden_schema_refuses_without_details(self) -> None:
        self.ask(201, "PUT", SCHEMA, SECRET)
        token = self.token("writer", {SHOP: "write", SCHEMA: "none"})
        slow = shop(3, config={"pool": 3, "list": list(range(50_000))})
        for method, target, body, fields in (
                ("PUT", SHOP, shop(3), {}), ("PUT", SHOP, slow, {}), ("PUT", SHOP, shop(3), {"If-Match": "*"}),
                ("PUT", f"{SHOP}/config", {"pool": 3}, {}), ("PATCH", SHOP, {"config": {"pool": 3}}, PATCH),
                ("POST", CHECK, shop(3), {}), ("POST", ROLLOUT, {"pool": 3}, {}),
                ("POST", "/import", export_of({SHOP: shop(3)}), {})):
            with self.subTest(method=method, target=target):
                self.assertIn(b"HIDDEN", self.violates(method, target, body, fields=fields).body)
                problem = self.violates(method, target, body, fields=fields, token=token).json()
                self.assertEqual(problem["errors"], [])
                self.assertNotRegex(problem["detail"], "HIDDEN|pool")
        response, = self.ask(200, "POST", "/batch", batch_of(SHOP, shop(3)), token=token).json()["responses"]
        self.assertEqual((response["status"], json.loads(response["body"])["errors"]), (422, []))
        self.ask(200, "PUT", SHOP, shop(2), token=token)

    def test_a_reader_learns_nothing_about_a_hidden_schema(self) -> None:
        token = self.token("reader", {SHOP: "read", SCHEMA: "none"})
        without = self.ask(200, "POST", CHECK, shop(3), token=token)
        self.assertIn("No schema was checked", without.fields["Nesoi-Warning"])
        self.ask(201, "PUT", SCHEMA, SECRET)
        response = self.ask(200, "POST", CHECK, shop(3), token=token)
        self.assertEqual(response.body, without.body)
        self.assertEqual(response.fields["Nesoi-Warning"], without.fields["Nesoi-Warning"])
        self.ask(403, "POST", f"{CHECK}?part=schema", True, fields={"If-None-Match": "*"}, token=token)
        self.ask(403, "POST", f"{CHECK}?part=both", {"schema": True, "application": shop(1)}, token=token)

    def test_a_hidden_schema_causes_no_warning(self) -> None:
        self.ask(201, "PUT", SCHEMA, SECRET)
        token = self.token("writer", {SHOP: "write", SCHEMA: "none"})
        for number, client in enumerate((None, token)):
            for method, target, body in (("PUT", f"{SHOP}/config?format=yaml", b"a.b: %d\n" % number),
                                         ("PUT", SHOP, shop(0, config=[number])),
                                         ("POST", "/import", export_of({SHOP: shop(0, config=number)}))):
                response = self.ask(200, method, target, body, token=client)
                warnings = json.loads(response.fields.get("Nesoi-Warning-Fields", "[]"))
                self.assertEqual(any(one["kind"] != "no-keys" for one in warnings), client is None, target)

    def test_a_hidden_candidate_is_not_checked(self) -> None:
        self.ask(201, "POST", f"{ROLLOUT}?timeout=600", {"pool": 50})
        token = self.token("author", {SHOP: "write", ROLLOUT: "none"})
        for limit, status, method, target in (10, 200, "POST", f"{CHECK}?part=schema"), (11, 201, "PUT", SCHEMA):
            self.violates(method, target, at_most(limit))
            self.violates(method, target, at_most(0), token=token)
            self.ask(status, method, target, at_most(limit), token=token)
        self.ask(200, "POST", "/import", export_of({SCHEMA: at_most(12)}), token=token)
        response, = self.ask(200, "POST", "/batch", batch_of(SCHEMA, at_most(13)), token=token).json()["responses"]
        self.assertEqual(response["status"], 200)

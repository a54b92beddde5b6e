# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Requests that a schema may refuse."""

import json

from .processes import Node
from .transfers import Response, TransferTest

SHOP = "/app/shop"
SCHEMA = "/app/shop/schema"
CHECK = "/app/shop/check"
PATCH = {"Content-Type": "application/merge-patch+json"}


def at_most(limit: int) -> dict:
    return {"properties": {"pool": {"maximum": limit}}}


def shop(pool: object, **others: object) -> dict:
    return {"name": "shop", "config": {"pool": pool}} | others


def places(response: Response) -> list[str]:
    return sorted(" ".join(filter(None, (error["pointer"], error["keyword"], error.get("for"))))
                  for error in response.json()["errors"])


class SchemaTest(TransferTest):
    node: Node

    def ask(self, status: int, method: str, target: str, body: object = None, node: Node | None = None,
            **named) -> Response:
        text = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        return self.send(status, node or self.node, method, target, text, **named)

    def refused(self, kind: str, status: int, *request, **named) -> Response:
        """Also asserts that nothing is stored."""
        before = self.node.get("/history?limit=1")
        response = self.ask(status, *request, **named)
        self.assertEqual(response.json()["type"], f"urn:nesoi:problem:{kind}")
        self.assertEqual(self.node.get("/history?limit=1"), before)
        return response

    def violates(self, *request, **named) -> Response:
        return self.refused("schema-violation", 422, *request, **named)

    def token(self, name: str, rules: dict) -> str:
        return self.node.put(f"/tokens/{name}", {"allow": rules})["token"]

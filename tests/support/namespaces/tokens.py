# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Issues tokens, and checks which nodes accept them."""

import hashlib
import json
from collections.abc import Iterable

from support.patience import eventually

from .node import LOOPBACK, Node, ask_from


def put_token(node: Node, name: str) -> str | None:
    """Returns the secret, if the node has issued one."""
    return json.loads(node.put(f"/tokens/{name}", {"name": name, "allow": {"/": "read"}})).get("token")


def rotate(node: Node, name: str, overlap: int = 3600) -> str:
    """Returns the new secret."""
    answer = node.ask("POST", f"/tokens/{name}/rotate", {"overlap": overlap})
    assert answer.status == 200, answer.body
    return json.loads(answer.body)["token"]


def accepts(node: Node, secret: str) -> bool:
    status = ask_from(node.host, LOOPBACK, "GET", "/app", token=secret).status
    assert status in (200, 401), f"{node} responds with {status}."
    return status == 200


def await_valid(nodes: Iterable[Node], secret: str) -> None:
    eventually("all nodes accept the secret", lambda: all(accepts(node, secret) for node in nodes))


def await_revoked(nodes: Iterable[Node], name: str) -> None:
    eventually(f"all nodes show that {name} is revoked",
               lambda: all(json.loads(node.get("/tokens")).get(name, {}).get("revoked") for node in nodes))


def await_equal_tokens(nodes: Iterable[Node]) -> None:
    eventually("all nodes have the same tokens",
               lambda: len({node.ask("GET", "/tokens").fields["ETag"] for node in nodes}) == 1)


def revocation_path(secret: str) -> str:
    return "/tokens/_revoked." + hashlib.sha256(secret.encode()).hexdigest()

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Servers as in production: with HTTPS, a token that is not the administrator's, and an audit log."""

import json
from contextlib import closing, suppress

from support.api import Request
from support.clusters import LIMIT, eventually
from support.scenarios import check_write
from support.servers import BenchError, ConsulWithTls, NesoidWithTls

CONNECTIONS = 64
TURN = 2  # seconds
PATH = "app/check"  # of check_write()

Contender = NesoidWithTls | ConsulWithTls


class AuditedNesoid(NesoidWithTls):
    def command(self) -> list[str]:
        return [*super().command(), "--audit-log", str(self.folder / "audit.log")]


def use_limited_token(server: Contender) -> None:
    """Replaces the administrator's token by one that may only read and write applications."""
    def create(method: str, path: str, **fields: object) -> dict[str, str]:
        return dict(json.loads(server.ask(Request(method, path, json.dumps(fields).encode(), "application/json"))))

    def creates_policy() -> bool:
        with suppress(BenchError):
            return bool(create("PUT", "/v1/acl/policy", Name="bench", Rules='key_prefix "app/" { policy = "write" }'))
        return False

    if isinstance(server, ConsulWithTls):
        eventually("Consul's ACLs are ready", creates_policy, 0.1)
        secret = create("PUT", "/v1/acl/token", Policies=[{"Name": "bench"}])["SecretID"]
    else:
        secret = create("PUT", "/tokens/bench", name="bench", allow={"/app": "write"})["token"]
    server.fields = {"Authorization": f"Bearer {secret}"}
    check_write(server)
    with closing(server.connect(LIMIT)) as connection:
        connection.request("GET", server.api.get(PATH).path)
        if connection.getresponse().status not in (401, 403):
            raise BenchError(f"{server.title} does not require a token.")

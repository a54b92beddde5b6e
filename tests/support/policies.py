# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A node with tokens, and an application for a policy to protect."""

import contextlib
import json
import sqlite3
import subprocess
import time

from .jwts import Key
from .patience import eventually
from .processes import LIMIT, Node, clean_environment
from .rollouts import NEW, ROLLOUT, SLOW, Answer, RoutesTest

POLICY = "/policies/prod"
PROPOSAL = f"{ROLLOUT}/proposal"
REASON = {"Nesoi-Reason": "the shop is down"}
EMERGENCY = REASON | {"Nesoi-Emergency": "true"}
RULES = {"ci": "write", "oncall": "write", "dev": "write", "auditor": "read"}  # of the tokens, for /app/shop


def export_of(configs: dict[str, object]) -> dict:
    """Returns an export of applications with these names and configurations."""
    return {"nesoi_export": 1,
            "resources": {f"/app/{name}": {"name": name, "config": config} for name, config in configs.items()}}


class PolicyTest(RoutesTest):
    """A test with a node that has a cluster key, the application shop, four instances, and the tokens of RULES."""

    def setUp(self) -> None:
        super().setUp()
        self.key = self.folder / "cluster.key"
        self.run_nesoid("--new-cluster-key", self.key)
        self.secrets = {"admin": self.run_nesoid("--cluster-key-file", self.key, "--admin-token")}
        self.node = self.start_with_key()
        self.prepare(self.node)
        for name, permission in RULES.items():
            self.add_token(name, {"/app/shop": permission})

    def run_nesoid(self, *arguments: object) -> str:
        return subprocess.run([self.nesoid, *map(str, arguments)], check=True, capture_output=True, text=True,
                              timeout=LIMIT, env=clean_environment()).stdout.strip()

    def start_with_key(self, *options: object) -> Node:
        node = self.start_node("--cluster-key-file", self.key, "--gossip-interval", 100, *options)
        node.token = self.secrets["admin"]
        return node

    def grow_cluster(self) -> list[Node]:
        """Adds two nodes, and returns all three."""
        nodes = [self.node, *(self.start_with_key("--seed", f"127.0.0.1:{self.node.port}") for _ in range(2))]
        self.await_leader(nodes)
        return nodes

    def add_token(self, name: str, allow: dict, **attributes: object) -> None:
        self.secrets[name] = self.node.put(f"/tokens/{name}", {"allow": allow} | attributes)["token"]

    def add_people(self, token: str, *subjects: str) -> None:
        """Adds writers of /app/shop who have JWTs, under the names TOKEN/SUBJECT."""
        key, issuer = Key(self.folder), f"https://127.0.0.1:1/{token}"
        trust = {"issuer": issuer, "audience": "nesoi", "claims": {"sub": subjects}, "keys": {"keys": [key.jwk]}}
        self.node.put(f"/tokens/{token}", {"allow": {"/app/shop": "write"}, "trust": trust})
        claims = {"iss": issuer, "aud": "nesoi", "exp": int(time.time()) + 3600}
        self.secrets |= {f"{token}/{subject}": key.sign(claims | {"sub": subject}) for subject in subjects}

    def protect(self, **attributes: object) -> None:
        self.node.put(POLICY, {"covers": "/app/shop*"} | attributes)

    def ask(self, client: str, status: int, method: str, target: str, body: object = None, fields: dict | None = None,
            node: Node | None = None) -> Answer:
        """Sends a request with the secret of a client. A body other than bytes is sent as JSON."""
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        authorization = {"Authorization": f"Bearer {self.secrets[client]}"}
        return self.send(node or self.node, status, method, target, data, authorization | (fields or {}))

    def assert_problem(self, answer: Answer, kind: str, subtype: str | None = None) -> str:
        """Returns the detail."""
        problem = answer.json()
        self.assertEqual((problem["type"], problem.get("subtype")), (f"urn:nesoi:problem:{kind}", subtype), problem)
        return problem["detail"]

    def assert_unchanged(self) -> None:
        self.assertEqual(self.ask("admin", 200, "GET", "/app/shop").fields["ETag"], self.base_tag)

    def back_up(self) -> bytes:
        backup = self.folder / "backup.db"
        backup.unlink(missing_ok=True)
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as file:
            file.execute("VACUUM INTO ?", [str(backup)])
        return backup.read_bytes()

    def propose(self, client: str = "ci", query: str = SLOW, file: bytes = NEW, fields: dict | None = None) -> str:
        """Returns the id of the proposal."""
        return self.ask(client, 202, "POST", ROLLOUT + query, file, fields).json()["id"]

    def approve(self, client: str, proposal: str, status: int = 200, node: Node | None = None) -> Answer:
        return self.ask(client, status, "POST", f"{ROLLOUT}/approve?proposal={proposal}", node=node)

    def reject(self, client: str, proposal: str, status: int = 200) -> Answer:
        return self.ask(client, status, "POST", f"{ROLLOUT}/reject?proposal={proposal}", fields=REASON)

    def await_record(self, path: str, node: Node | None = None, **expected: object) -> dict:
        """Waits until a resource exists and has these attributes, and returns it."""
        record: dict = {}

        def matches() -> bool:
            nonlocal record
            status, body = (node or self.node).request("GET", path)
            record = json.loads(body)
            return status == 200 and expected.items() <= record.items()

        try:
            eventually(f"{path} has {expected}", matches)
        except AssertionError as error:
            error.add_note(str(record))
            raise
        return record

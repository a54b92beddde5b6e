# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Common parts of the tests of rollouts."""

import contextlib
import http.client
import json
from dataclasses import dataclass

from .patience import eventually
from .processes import LIMIT, MEMORY, ClientTest, Node

ROLLOUT = "/app/shop/rollout"
ROLLOUT_LIMIT = 4 * LIMIT  # After each stall of the machine, the leader waits and begins the bake again.
OLD = b"pool: 20\n"
NEW = b"pool: 30 # candidate\n"
SLOW = "?bake=600&timeout=600"  # Such a rollout stays in its first step.
TURNS = f"{ROLLOUT}/turns"
REPORT = "/srv/shop/web1/report"


@dataclass
class Answer:
    status: int
    fields: http.client.HTTPMessage
    body: bytes

    def json(self):
        return json.loads(self.body)


def ask(port: int, method: str, target: str, body: bytes | None = None, fields: dict | None = None) -> Answer:
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=LIMIT)) as connection:
        connection.request(method, target, body, fields or {})
        response = connection.getresponse()
        return Answer(response.status, response.headers, response.read())


class RolloutTest(ClientTest):
    parent_folder = MEMORY

    def send(self, node: Node, status: int, method: str, target: str, body: bytes | None = None,
             fields: dict | None = None) -> Answer:
        token = {"Authorization": f"Bearer {node.token}"} if node.token else {}
        answer = ask(node.port, method, target, body, token | (fields or {}))
        self.assertEqual(answer.status, status, answer.body)
        return answer

    def start_cluster(self, *options_of_nodes: list) -> list[Node]:
        first = self.start_node(*options_of_nodes[0])
        nodes = [first, *(self.start_node("--seed", f"127.0.0.1:{first.port}", *more) for more in options_of_nodes[1:])]
        self.await_leader(nodes)
        return nodes

    def await_leader(self, nodes: list[Node]) -> Node:
        """Waits until these nodes see each other alive and agree that one of them leads. Returns it."""
        leader = None

        def agree() -> bool:
            nonlocal leader
            views = [node.get("/cluster") for node in nodes]
            by_id = {view["self"]["id"]: node for view, node in zip(views, nodes)}
            leader = by_id.get(views[0]["leader"])
            return leader is not None and all(
                view["leader"] == views[0]["leader"] and by_id.keys() <= {
                    one["id"] for one in view["members"] if one["state"] == "alive" and one["version"]}
                for view in views)

        eventually("the nodes agree on a leader", agree)
        return leader


class RoutesTest(RolloutTest):
    def prepare(self, node: Node, hosts: int = 4, copies: int = 1) -> None:
        stored = self.send(node, 201, "PUT", f"/app/shop/config?format=yaml&copies={copies}", OLD)
        self.base, self.base_tag = stored.json()["updated_at"], stored.fields["ETag"]
        for number in range(1, hosts + 1):
            self.register(node, f"/srv/shop/web{number}?copies={copies}", self.base)

    def register(self, node: Node, target: str, version: str, **attributes) -> None:
        """Writes a host. It lacks the attributes that are None."""
        host = {"name": target.partition("?")[0].rpartition("/")[2], "endpoints": {}, "ttl": 600, "nesoi_rollout": 1,
                "using": {"/app/shop": version}} | attributes
        status, body = node.request("PUT", target, {key: value for key, value in host.items() if value is not None})
        self.assertIn(status, (200, 201), body)

    def start(self, node: Node, query: str = SLOW, fields: dict | None = None) -> dict:
        return self.send(node, 201, "POST", ROLLOUT + query, NEW, fields).json()

    def assert_refused(self, node: Node, status: int, kind: str, target: str, body: bytes | None = NEW,
                       fields: dict | None = None) -> str:
        problem = self.send(node, status, "POST", target, body, fields).json()
        self.assertEqual(problem["type"], f"urn:nesoi:problem:{kind}")
        return problem["detail"]

    def await_end(self, node: Node, state: str, follows: bool = False) -> dict:
        """follows: meanwhile the hosts of the steps so far send heartbeats with the candidate."""
        def has_ended() -> bool:
            status, body = node.request("GET", ROLLOUT)
            rollout = json.loads(body)
            if follows and status == 200:
                for host in sum(rollout["steps"][:rollout["step"]], []):
                    self.register(node, host, rollout["version"])
            return "ended_at" in rollout

        eventually("the rollout ends", has_ended, ROLLOUT_LIMIT)
        rollout = node.get(ROLLOUT)
        self.assertEqual(rollout["state"], state, rollout)
        return rollout

    def await_turns(self, node: Node, **expected: object) -> None:
        eventually(f"the turns are {expected}",
                   lambda: expected.items() <= json.loads(node.request("GET", TURNS)[1]).items(), ROLLOUT_LIMIT)

    def start_with_turns(self, node: Node, query: str = "") -> dict:
        """Starts a rollout in which web1 is the canary and takes turns. Returns when it has its turn."""
        self.register(node, "/srv/shop/web1", self.base, nesoi_turns=1)
        rollout = self.start(node, SLOW + query)
        self.await_turns(node, version=rollout["version"], phase="trying", count=1)
        return rollout

    def file(self, node: Node) -> bytes:
        return self.send(node, 200, "GET", "/app/shop/config").body

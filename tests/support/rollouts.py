# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Common parts of the tests of rollouts."""

import contextlib
import http.client
import json
from dataclasses import dataclass

from patience import eventually
from processes import LIMIT, MEMORY, ClientTest, Node

ROLLOUT = "/app/shop/rollout"
ROLLOUT_LIMIT = 4 * LIMIT  # After each stall of the machine, the leader waits and begins the bake again.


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

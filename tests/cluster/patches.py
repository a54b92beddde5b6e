# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Merge patches through several nodes."""

import json
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from itertools import count

from support.namespaces.cluster import SLOW_GOSSIP, Cluster
from support.namespaces.node import Node
from support.namespaces.scenario import Scenario

from .conditions import DECIDED_BY

CLIENTS_PER_NODE = 4

_numbers = count()


class Patches(Scenario):
    def test_patches_through_three_nodes_all_survive(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            for size, patches in (0, 25), (3000, 8), (200_000, 2):
                # If the machine stalls for seconds, a node decides alone and says so.
                self.assertTrue(any(self._patch_at_once(cluster, size, self.times(patches, 10 * patches))
                                    for _ in range(5)))

    def test_patches_with_a_slow_check_all_survive(self):
        schema = {"allOf": 300 * [{"$ref": "#/definitions/many"}],
                  "definitions": {"many": {"allOf": 300 * [{"type": "object"}]}}}
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            for size in 0, 3000:
                # If the machine stalls for seconds, a node also refuses the checks that wait.
                self.assertTrue(any(self._patch_at_once(cluster, size, 1, schema) for _ in range(5)))

    def test_a_node_without_a_leader_accepts_a_patch(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            leader = cluster.await_leader()
            node = next(node for node in cluster.nodes if node is not leader)
            node.put("/app/shop", {"name": "shop", "config": {"a": 1}})
            cluster.split([node], [other for other in cluster.nodes if other is not node])
            answer = node.ask("PATCH", "/app/shop", {"config": {"b": 2}})
            self.assertEqual((answer.status, answer.fields[DECIDED_BY]), (200, "node"))
            self.assertEqual(json.loads(node.get("/app/shop"))["config"], {"a": 1, "b": 2})

    def _patch_at_once(self, cluster: Cluster, size: int, patches: int, schema: dict | None = None) -> bool:
        """Returns whether the leader has decided all patches. If so, none may be lost."""
        name = f"shop{next(_numbers)}"
        leader = cluster.await_leader()
        nodes = CLIENTS_PER_NODE * cluster.nodes

        def patch(number: int, node: Node) -> list:
            with closing(node.client()) as client:
                return [client.ask("PATCH", f"/app/{name}", {"config": {f"{number}.{i}": i}}) for i in range(patches)]

        if schema:
            leader.put(f"/app/{name}/schema", schema)
        # The other nodes get their first patches before they have fetched a large application.
        leader.put(f"/app/{name}", {"name": name, "config": {}, "filler": "x" * size})
        begun = time.monotonic()
        with ThreadPoolExecutor(len(nodes)) as pool:
            answers = sum(pool.map(patch, count(), nodes), [])
        self.report(f"{len(answers) / (time.monotonic() - begun):.0f} patches per second with {size} bytes of filler")
        if any(answer.fields.get(DECIDED_BY) != "leader" for answer in answers):
            return False
        self.assertEqual({(answer.status, answer.fields[DECIDED_BY]) for answer in answers}, {(200, "leader")})
        cluster.await_equality()
        expected = {f"{number}.{i}": i for number in range(len(nodes)) for i in range(patches)}
        for node in cluster.nodes:
            self.assertEqual(json.loads(node.get(f"/app/{name}"))["config"], expected)
        return True

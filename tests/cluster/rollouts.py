# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Rollouts during a partition. tests/rollouts has the other cases."""

import json

from node import Node
from patience import eventually
from scenario import Scenario

FAST_GOSSIP = {"NESOI_GOSSIP_INTERVAL": "200"}  # milliseconds
ROLLOUT = "/app/shop/rollout"


class Rollouts(Scenario):
    def test_only_the_majority_promotes_and_a_late_abort_undoes_nothing(self):
        with self.cluster(3, FAST_GOSSIP) as cluster:
            alone = cluster.await_leader()
            majority = [node for node in cluster.nodes if node is not alone]
            _report(alone, json.loads(alone.put("/app/shop/config", b'"old"'))["updated_at"])
            started = alone.ask("POST", f"{ROLLOUT}?bake=0&timeout=600", b'"candidate"')
            self.assertEqual(started.status, 201, started.body)
            version = json.loads(started.body)["version"]
            cluster.await_equality()
            eventually("all nodes have the rollout", lambda: all(node.get(ROLLOUT) for node in cluster.nodes))

            cluster.split([alone], majority)
            eventually("the leader is cut off", lambda: alone.view()["cut_off"])
            for _ in range(5):
                _report(alone, version)
                cluster.await_rounds(1)
            self.assertEqual((_state(alone), alone.get("/app/shop/config")), ("running", b'"old"'))
            alone.put("/app/shop/config", b'"ordinary"')

            eventually("the majority promotes", lambda: _report(majority[0], version) or _state(majority[0]) == "promoted")
            aborted = alone.ask("POST", f"{ROLLOUT}/abort")
            self.assertEqual((aborted.status, aborted.fields["Nesoi-Decided-By"]), (200, "node"))

            cluster.network.heal()
            cluster.await_meeting()
            for node in cluster.nodes:
                eventually("the promotion has won",
                           lambda: (_state(node), node.get("/app/shop/config")) == ("promoted", b'"candidate"'))
            eventually("the ordinary write is marked", lambda: [False, True, False] == [
                "overwritten" in one for one in json.loads(alone.get("/app/shop/history"))])


def _report(node: Node, version: str) -> None:
    """Sends a heartbeat of an instance that uses this version."""
    node.put("/srv/shop/web1", {"name": "web1", "endpoints": {}, "ttl": 600, "nesoi_rollout": 1,
                                "using": {"/app/shop": version}})


def _state(node: Node) -> str:
    return json.loads(node.get(ROLLOUT))["state"]

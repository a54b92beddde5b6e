# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Rollouts during a partition. tests/api and tests/endtoend have the other cases."""

import json

from support.namespaces.node import Node
from support.namespaces.scenario import Scenario
from support.patience import PATIENCE, eventually

FAST_GOSSIP = {"NESOI_GOSSIP_INTERVAL": "200"}  # milliseconds
ABORTED, WRITTEN = APPLICATIONS = "/app/aborted", "/app/written"  # What happens to them on the side without a majority.


class Rollouts(Scenario):
    def test_only_the_majority_promotes_and_a_late_abort_undoes_nothing(self):
        with self.cluster(3, FAST_GOSSIP) as cluster:
            alone = cluster.await_leader()
            majority = [node for node in cluster.nodes if node is not alone]
            _report(alone, {path: json.loads(alone.put(f"{path}/config", b"1"))["updated_at"] for path in APPLICATIONS})
            versions = {}
            for path in APPLICATIONS:
                started = alone.ask("POST", f"{path}/rollout?bake=0&timeout=600", b"2")
                self.assertEqual(started.status, 201, started.body)
                versions[path] = json.loads(started.body)["version"]
                eventually("all nodes have it", lambda: all(node.get(f"{path}/rollout") for node in cluster.nodes))
            cluster.await_equality()

            cluster.split([alone], majority)
            eventually("the leader is cut off", lambda: alone.view()["cut_off"])
            for _ in range(15):  # Longer than a leader waits before its first promotion.
                _report(alone, versions)
                cluster.await_rounds(1)
            self.assertTrue(_is_in_state(alone, "running", b"1"))
            alone.put(f"{WRITTEN}/config", b"3")

            eventually("the majority promotes",
                       lambda: _report(majority[0], versions) or _is_in_state(majority[0], "promoted", b"2"),
                       4 * PATIENCE)  # After each stall of the machine, the leader waits and begins the bake again.
            aborted = alone.ask("POST", f"{ABORTED}/rollout/abort")
            self.assertEqual((aborted.status, aborted.fields["Nesoi-Decided-By"]), (200, "node"))

            cluster.network.heal()
            cluster.await_meeting()
            eventually("the promotions have won",
                       lambda: all(_is_in_state(node, "promoted", b"2") for node in cluster.nodes))
            eventually("the ordinary write is marked", lambda: [False, True, False] == [
                "overwritten" in version for version in json.loads(alone.get(f"{WRITTEN}/history"))])


def _report(node: Node, versions: dict[str, str]) -> None:
    """Sends a heartbeat of an instance that uses these versions."""
    node.put("/srv/shop/web1", {"name": "web1", "endpoints": {}, "ttl": 600, "nesoi_rollout": 1, "using": versions})


def _is_in_state(node: Node, state: str, file: bytes) -> bool:
    return all((json.loads(node.get(f"{path}/rollout"))["state"], node.get(f"{path}/config")) == (state, file)
               for path in APPLICATIONS)

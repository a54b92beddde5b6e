# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Networks that are split or lose packets."""

import json
from contextlib import ExitStack

from support.namespaces.cluster import SLOW_GOSSIP, Cluster
from support.namespaces.node import Node
from support.namespaces.scenario import Scenario
from support.namespaces.workload import Writer, application, await_later_time, host
from support.patience import eventually

LOSS = 5  # percent


class Partitions(Scenario):
    def test_sides_of_three_nodes_agree_after_a_partition(self):
        with self.cluster(3) as cluster:
            for number in range(self.times(1, 10)):
                self._split_and_heal(cluster, number)

    def test_sides_of_seven_nodes_agree_after_a_partition(self):
        with self.cluster(7) as cluster:
            for number in range(self.times(1, 10)):
                self._split_and_heal(cluster, number)

    def test_nodes_agree_although_datagrams_and_segments_are_lost(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster, ExitStack() as stack:
            cluster.network.lose(LOSS)
            writers = [Writer(f"writer{number}", lambda node=node: node) for number, node in enumerate(cluster.nodes)]
            for writer in writers:
                stack.enter_context(writer)
            states = set()
            last_round = cluster.nodes[0].rounds() + 6
            eventually("enough is written", lambda: states.update(_states(cluster)) or
                       min(writer.writes for writer in writers) >= self.times(500, 20_000), 300)
            stack.close()
            eventually("a death could have been detected",
                       lambda: states.update(_states(cluster)) or cluster.nodes[0].rounds() >= last_round)
            took = cluster.await_equality()
            states |= _states(cluster)
            dropped = sum(node.host.dropped() for node in cluster.nodes)
            self.report(f"{sum(writer.writes for writer in writers)} writes, {dropped} packets lost: equal after "
                        f"{took:.2f} s; members were {', '.join(sorted(states))}")
            self.assertGreater(dropped, 0)
            self.assertNotIn("dead", states)
            for writer in writers:
                self.assertEqual(writer.refusals, [])
                for node in cluster.nodes:
                    writer.check(node)

    def test_later_heartbeats_on_the_other_side_leave_a_host_out_of_service(self):
        with self.cluster(3) as cluster:
            first, second, cut_off = nodes = cluster.nodes
            document = {"name": "web1", "endpoints": {}, "ttl": 3600}
            first.put("/srv/shop/web1", document)
            cluster.await_equality()
            cluster.split([first, second], [cut_off])
            first.put("/srv/shop/web1/maintenance", b"{}")
            await_later_time(cut_off, [first])
            heartbeat = cut_off.put("/srv/shop/web1", document)
            cluster.split(nodes)
            eventually("all have the heartbeat, and leave the host out",
                       lambda: all(node.get("/srv/shop/web1") == heartbeat and node.get("/srv/shop?alive=true") == b"{}\n"
                                   for node in nodes))

    def _split_and_heal(self, cluster: Cluster, number: int) -> None:
        half = (len(cluster.nodes) + 1) // 2
        left, right = cluster.nodes[:half], cluster.nodes[half:]
        for name in ("contested", "replaced", "deleted"):
            left[0].put(f"/app/{name}", application(name, number))
        cluster.await_equality()

        cluster.split(left, right)
        for side in (left, right):
            cluster.await_meeting(side)  # Each side considers the other one dead and has a leader of its own.
        for side, nodes in (("left", left), ("right", right)):
            for node in nodes:
                if node in right:
                    await_later_time(node, left)
                _write_own(node, f"{side}-{nodes.index(node)}", number)
                node.put("/app/contested", application("contested", number))
                node.put("/srv/contested/host", host("host", number))
        left[0].delete("/app/replaced")
        right[0].put("/app/deleted", application("deleted", number + 1))
        await_later_time(right[0], left)
        await_later_time(left[0], right)
        right[0].put("/app/replaced", application("replaced", number + 1))
        left[0].delete("/app/deleted")
        for side in (left, right):
            cluster.await_equality(side)
        self.assertNotEqual(left[0].everything(), right[0].everything())
        last = right[-1].get("/app/contested")

        cluster.network.heal()
        took = cluster.await_equality()
        met = cluster.await_meeting()
        self.report_time("equal", took)
        self.report_time("one leader", took + met)
        node = left[0]
        self.assertEqual(node.get("/app/contested"), last)
        self.assertIsNotNone(node.get("/app/replaced"))
        self.assertIsNone(node.get("/app/deleted"))
        names = json.loads(node.get("/app"))
        for side, nodes in (("left", left), ("right", right)):
            for index in range(len(nodes)):
                self.assertEqual(names[f"{side}-{index}-39"]["config"]["count"], number)


def _write_own(node: Node, prefix: str, number: int) -> None:
    for index in range(40):
        node.put(f"/app/{prefix}-{index}", application(f"{prefix}-{index}", number))
    for index in range(5):
        node.put(f"/srv/shared/{prefix}-{index}", host(f"{prefix}-{index}", number))


def _states(cluster: Cluster) -> set[str]:
    """All states of members in the views of all nodes."""
    return {member["state"] for node in cluster.nodes for member in node.members().values()}

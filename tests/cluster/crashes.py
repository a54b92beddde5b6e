# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes that stop or crash while clients write."""

import random
import sys
import time
from contextlib import ExitStack

from support.namespaces.cluster import Cluster
from support.namespaces.scenario import Scenario
from support.namespaces.workload import Refusal, Writer
from support.needs import needs
from support.patience import eventually

from .proxy import Proxy


class Crashes(Scenario):
    def test_kills_at_random_lose_nothing_that_was_acknowledged(self):
        with self.cluster(3) as cluster, ExitStack() as stack:
            writers = [stack.enter_context(Writer(f"writer{number}", lambda: random.choice(cluster.nodes)))
                       for number in range(3)]
            kills = 0
            for _ in range(self.times(15, 600)):
                victims = random.sample(cluster.nodes, random.choice((1, 1, 2)))
                for victim in victims:
                    victim.kill()
                    kills += 1
                random.choice(writers).await_writes(random.randrange(15, 60))
                for victim in victims:
                    victim.start()
            stack.close()
            took = cluster.await_equality()
            writes = sum(writer.writes for writer in writers)
            self.report(f"{kills} kills, {writes} writes: equal after {took:.2f} s")
            for writer in writers:
                for node in cluster.nodes:
                    writer.check(node)

    def test_a_rolling_restart_stops_no_writes(self):
        with self.cluster(3) as cluster, ExitStack() as stack:
            writers = [stack.enter_context(Writer(f"writer{number}", lambda node=node: node))
                       for number, node in enumerate(cluster.nodes)]
            restarts = []
            for node in cluster.nodes * self.times(2, 20):
                begin = time.monotonic()
                self.assertEqual(node.stop(), 0)
                node.start()
                restarts.append((node, begin, time.monotonic()))
                cluster.await_meeting()
            stack.close()
            took = cluster.await_equality()
            self.report(f"{len(restarts)} restarts of {max(end - begin for _, begin, end in restarts):.2f} s at most, "
                        f"{sum(writer.writes for writer in writers)} writes: equal after {took:.2f} s")

            def is_excused(refusal: Refusal) -> bool:
                return any(refusal.node is node and refusal.begin <= end and refusal.end >= begin
                           for node, begin, end in restarts)

            for writer in writers:
                self.assertEqual([refusal for refusal in writer.refusals if not is_excused(refusal)], [])
                for node in cluster.nodes:
                    writer.check(node)

    @needs("haproxy")
    def test_a_rolling_restart_behind_a_proxy_fails_no_request(self):
        with self.cluster(3) as cluster, Proxy(cluster) as proxy, ExitStack() as stack:
            # The proxy chooses the node, so no name is written twice.
            writers = [stack.enter_context(Writer(f"writer{number}", lambda: proxy, names=sys.maxsize))
                       for number in range(3)]
            for node in cluster.nodes * self.times(1, 10):
                self.assertEqual(node.stop(), 0)
                node.start()
                cluster.await_meeting()
                proxy.await_all_nodes()
                for writer, ready in zip(writers, cluster.nodes):
                    writer.await_writes(1)
                    self.report_time("writes arrived", writer.await_arrival(ready))
            stack.close()
            took = cluster.await_equality()
            self.report(f"{sum(writer.writes for writer in writers)} writes: equal after {took:.2f} s")
            for writer in writers:
                self.assertEqual(writer.refusals, [])
                for node in cluster.nodes:
                    writer.check(node)

    def test_a_killed_leader_is_replaced(self):
        with self.cluster(3) as cluster:
            for _ in range(self.times(3, 20)):
                self._kill_leader(cluster)

    def _kill_leader(self, cluster: Cluster) -> None:
        victim = cluster.await_leader()
        former = victim.id
        others = [node for node in cluster.nodes if node is not victim]
        ids = {node.id for node in others}

        begin = time.monotonic()
        victim.kill()
        dead = eventually("the killed leader is dead for all",
                          lambda: {node.state_of(former) for node in others} == {"dead"}, since=begin)
        elected = eventually("all have the same new leader",
                             lambda: len(leaders := {node.leader() for node in others}) == 1 and leaders <= ids,
                             since=begin)
        self.report_time("dead for all", dead)
        self.report_time("another leader", elected)
        victim.start()
        cluster.await_meeting()

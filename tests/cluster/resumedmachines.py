# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Virtual machines that are paused with their clocks, and resumed."""

import json
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from support.clocks import JumpingClock
from support.namespaces.cluster import Cluster
from support.namespaces.node import Node
from support.needs import needs
from support.patience import eventually

from .majoritysetup import CONFIG, MajorityScenario, await_config, live_hosts

HOUR = 3600  # seconds
PAUSE_ROUNDS = 8  # of gossip
JUMP = "The cluster's time has jumped"


@needs("gcc")
class ResumedMachines(MajorityScenario):
    def setUp(self):
        super().setUp()
        (self.folder / "last").mkdir()
        self.clock_of_others, self.clock_of_last = JumpingClock(self.folder), JumpingClock(self.folder / "last")

    @contextmanager
    def three_nodes(self) -> Iterator[Cluster]:
        with self.cluster(2, self.clock_of_others.environment) as cluster:
            cluster.add().start(self.clock_of_last.environment)
            cluster.await_meeting()
            eventually("all clocks are measured", lambda: all(
                member["clock_offset_ms"] is not None for node in cluster.nodes for member in node.members().values()))
            yield cluster

    @contextmanager
    def last_node_paused(self, cluster: Cluster) -> Iterator[None]:
        """Afterwards, the node is still frozen and cut off, and its clocks have hardly advanced."""
        *others, last = cluster.nodes
        cluster.split(others, [last])
        last.freeze()
        begin, rounds = time.monotonic(), others[0].rounds()
        eventually("the others have run on", lambda: others[0].rounds() >= rounds + PAUSE_ROUNDS)
        cluster.await_meeting(others)
        yield
        self.clock_of_last.advance(-int(time.monotonic() - begin))

    def test_a_confirmed_write_does_not_lose_against_an_earlier_one(self):
        with self.three_nodes() as cluster:
            first, second, last = cluster.nodes
            for is_second_reachable in True, False:
                with self.last_node_paused(cluster):
                    first.put(f"{CONFIG}?copies=2", b'"earlier"')
                cluster.network.heal()
                if not is_second_reachable:
                    cluster.split([last], [second])
                last.thaw()
                answer = last.ask("PUT", f"{CONFIG}?copies=majority", b'"later"')
                if answer.status == 500:
                    self.assertIn(JUMP, json.loads(answer.body)["detail"])
                    answer = last.ask("PUT", f"{CONFIG}?copies=majority", b'"later"')
                self.assertLess(answer.status, 300, answer.body)
                await_config(cluster.nodes, b'"later"')
                cluster.network.heal()
                cluster.await_meeting()

    def test_an_import_with_a_wrong_time_gets_no_copies(self):
        with self.three_nodes() as cluster:
            first, _, last = cluster.nodes
            first.put(f"{CONFIG}?copies=3", b'"exported"')
            export = first.get("/export")
            first.put(f"{CONFIG}?copies=3", b'"before the pause"')
            with self.last_node_paused(cluster):
                first.put(f"{CONFIG}?copies=2", b'"earlier"')
            last.thaw()
            with ThreadPoolExecutor(1) as pool:
                answer = pool.submit(last.ask, "POST", "/import?copies=majority", export)
                eventually("the node has the import", lambda: last.get(CONFIG) == b'"exported"' or answer.done())
                cluster.network.heal()
            self.assertGreaterEqual(answer.result().status, 500, answer.result().body)

    def test_the_node_is_stale_and_expires_no_host_until_it_has_caught_up(self):
        with self.three_nodes() as cluster:
            first, second, last = cluster.nodes
            host = {"name": "a", "endpoints": {}, "ttl": 600}
            first.put("/srv/shop/a?copies=3", host)
            with self.last_node_paused(cluster):
                self.clock_of_others.advance(HOUR)
                cluster.await_meeting([first, second])
                first.put("/srv/shop/a?copies=2", host)
                first.put(f"{CONFIG}?copies=2", b"1")
            cluster.network.heal()
            last.host.drop_matching([first.host, second.host], "meta l4proto tcp")  # So it cannot catch up.
            last.thaw()
            eventually("the node is stale", lambda: _is_stale(last))
            end = last.rounds() + 4
            eventually("it has checked its hosts", lambda: self.assertIn("a", live_hosts(last)) or last.rounds() > end)
            self.assertEqual(last.ask("GET", "/readyz").status, 503)

            cluster.network.heal()
            eventually("it has caught up", lambda: self.assertIn("a", live_hosts(last)) or not _is_stale(last))
            self.assertEqual(last.get(CONFIG), b"1")
            self.assertIn("a", live_hosts(last))

    def test_a_clock_that_leaps_makes_no_other_node_stale(self):
        with self.three_nodes() as cluster:
            *others, last = cluster.nodes
            self.clock_of_last.advance(HOUR)
            eventually("the node has noticed it", lambda: JUMP in last.log())
            last.await_readiness()
            cluster.await_rounds(4)
            for node in others:
                node.put(f"{CONFIG}?copies=3", b"1")
                self.assertNotIn(JUMP, node.log())


def _is_stale(node: Node) -> bool:
    return "Nesoi-Stale" in node.ask("GET", "/app").fields

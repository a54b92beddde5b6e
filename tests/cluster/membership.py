# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes that come and go, with wrong data files and clocks."""

import json
import sqlite3
import time
from contextlib import closing

from support.clocks import clock_ahead
from support.namespaces.cluster import Cluster
from support.namespaces.node import Node
from support.namespaces.scenario import Scenario
from support.namespaces.workload import application, fill
from support.needs import needs
from support.patience import PATIENCE, eventually

HOUR = 3600  # seconds
OFFSET_TOLERANCE_MS = 1000


class Membership(Scenario):
    def test_a_late_joiner_fetches_everything(self):
        count = self.times(5000, 100_000)
        with self.cluster(3) as cluster:
            fill(cluster.nodes[0], "app", count)
            cluster.await_equality()
            joiner = cluster.add()
            begin = time.monotonic()
            joiner.launch()
            took = eventually("the joiner holds everything", lambda: _holds(joiner, count), since=begin)
            joiner.await_readiness()
            cluster.await_equality()
            cluster.await_meeting()
            self.report_time("joined", took)

    def test_a_new_node_waits_for_the_name_of_its_seed(self):
        with self.cluster(1) as cluster:
            stored = cluster.nodes[0].put("/app/shop", application("shop", 1))
            joiner = cluster.add()
            joiner.seeds = ["head.test"]
            joiner.hosts_file = cluster.folder / "hosts"
            joiner.hosts_file.touch()
            joiner.launch({"NESOI_BEGIN_ALONE": "never"})
            eventually("the name is not found", lambda: "The seed head.test" in joiner.log())
            self.assertEqual(joiner.ask("GET", "/readyz").status, 503)
            self.assertIsNone(joiner.leader())
            begin = time.monotonic()
            joiner.hosts_file.write_text(f"{cluster.nodes[0].host.address} head.test\n")
            took = eventually("it responds", lambda: joiner.ask("GET", "/app/shop").status != 503, since=begin)
            self.assertEqual(joiner.get("/app/shop"), stored)
            self.report_time("joined", took)

    def test_a_node_that_leaves_has_left_for_all(self):
        with self.cluster(3) as cluster:
            leaver = cluster.await_leader()
            others = [node for node in cluster.nodes if node is not leaver]
            id = leaver.id
            leaver.put("/app/last", application("last", 1))
            begin = time.monotonic()
            self.assertEqual(leaver.stop(), 0)
            left = eventually("all know that it has left",
                              lambda: all(node.state_of(id) == "left" for node in others), since=begin)
            elected = eventually("another leads", lambda: all(node.leader() not in (id, None) for node in others),
                                 since=begin)
            self.report_time("left for all", left)
            self.report_time("another leader", elected)
            for node in others:
                self.assertIsNotNone(node.get("/app/last"))
            leaver.start()
            cluster.await_meeting()
            self.assertEqual(leaver.id, id)

    def test_a_replaced_node_does_not_count_after_restarts(self):
        with self.cluster(3) as cluster:
            *others, node = cluster.nodes
            replaced = node.id
            eventually("the data files name the node", lambda: all(replaced in _roster(one) for one in others))
            for one in cluster.nodes:  # So the others never hear the first process of the new node.
                one.kill()
            node.delete_data_file()
            node.launch({"NESOI_BEGIN_ALONE": "never"})
            eventually("the new node runs", lambda: node.log().count(" serves ") == 2)
            node.kill()
            cluster.start_all(None)
            eventually("the old node has left", lambda: all(one.state_of(replaced) == "left" for one in cluster.nodes))
            self.assertEqual([one.view()["majority"] for one in cluster.nodes], [2, 2, 2])

    def test_a_node_with_a_copied_data_file_takes_another_id(self):
        with self.cluster(3) as cluster:
            original = cluster.nodes[2]
            original.put("/app/shop", application("shop", 1))
            cluster.await_equality()
            self.assertEqual(original.stop(), 0)
            copy = cluster.add()
            original.copy_data_file(copy.data_file)
            original.start()
            cluster.await_meeting()
            id = original.id

            copy.start()
            eventually("the copy has another id", lambda: copy.id != id)
            self.assertEqual(original.id, id)
            cluster.await_meeting()
            copy.put("/app/shop", application("shop", 2))
            cluster.await_equality()

    def test_a_cloned_machine_finds_its_original_without_the_seeds(self):
        with self.cluster(2) as cluster:
            seed, original = cluster.nodes
            original.put("/app/shop", application("shop", 1))
            self.assertEqual(original.stop(), 0)
            seed.kill()
            clone = cluster.add()
            clone.seeds = original.seeds
            original.copy_data_file(clone.data_file)
            original.launch()
            clone.launch()
            original.await_readiness()
            clone.await_readiness()

            original.delete("/app/shop")
            eventually("the clone has the deletion", lambda: clone.get("/app/shop") is None)
            self.assertNotEqual(clone.id, original.id)

    def test_a_restored_backup_loses_nothing(self):
        with self.cluster(3) as cluster:
            node, *others = cluster.nodes
            node.put("/app/old", application("old", 1))
            cluster.await_equality()
            self.assertEqual(node.stop(), 0)
            backup = cluster.folder / "backup.db"
            node.copy_data_file(backup)
            node.start()
            changed = node.put("/app/old", application("old", 2))
            for number in range(20):
                node.put(f"/app/forgotten{number}", application(f"forgotten{number}", number))
            cluster.await_equality()
            node.kill()
            node.replace_data_file(backup)

            # The node does not know yet that its data file is old.
            cluster.split([node], others)
            node.start()
            node.put("/app/new", application("new", 1))
            cluster.network.heal()
            equal = cluster.await_equality()
            self.report_time("equal", equal)
            held = json.loads(others[0].get("/app"))
            self.assertEqual(set(held), {"old", "new", *(f"forgotten{number}" for number in range(20))})
            self.assertEqual(node.get("/app/old"), changed)

    @needs("faketime")
    def test_a_clock_an_hour_ahead_overrules_nobody(self):
        environment = clock_ahead(HOUR)
        with self.cluster(2) as cluster:
            right, other = cluster.nodes
            fast = cluster.add()
            fast.start(environment)
            cluster.await_meeting()
            self._check_offset(cluster, right, fast)

            for number in range(3):
                fast.put("/app/shared", application("shared", number))
                cluster.await_equality()
                written = right.put("/app/shared", application("shared", -1))
                cluster.await_equality()
                self.assertEqual(fast.get("/app/shared"), written)

            # Its writes after its clock was corrected spread as well.
            self.assertEqual(fast.stop(), 0)
            fast.start()
            later = fast.put("/app/shared", application("shared", 5))
            eventually("the others receive it", lambda: other.get("/app/shared") == later)

    def _check_offset(self, cluster: Cluster, seer: Node, fast: Node) -> None:
        id = fast.id

        def is_measured() -> bool:
            offset = seer.members()[id]["clock_offset_ms"]
            return offset is not None and abs(offset - HOUR * 1000) < OFFSET_TOLERANCE_MS

        eventually("the clock's offset is known", is_measured)


def _roster(node: Node) -> list[str]:
    with closing(sqlite3.connect(f"{node.data_file.as_uri()}?mode=ro", uri=True, timeout=PATIENCE)) as file:
        return [id for id, in file.execute("SELECT printf('%016x', id) FROM roster")]


def _holds(node: Node, count: int) -> bool:
    try:
        return node.metric('nesoi_store_resources{kind="application"}') == count
    except OSError:
        return False  # Not up yet.

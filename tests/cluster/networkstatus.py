# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the status says about broken links, partitions and lost voters."""

import json

from support.namespaces.node import PORT, Node
from support.needs import needs
from support.patience import eventually

from .majoritysetup import CONFIG, FAST_GOSSIP, MajorityScenario, cut


def _address(node: Node) -> str:
    return f"{node.host.address}:{PORT}"


def _entries(node: Node) -> list[dict]:
    return json.loads(node.get("/status"))["entries"]


def _links(node: Node) -> list[list[list[str]]]:
    return [entry["details"]["links"] for entry in _entries(node) if entry["type"] == "link-broken"]


@needs("long")
class NetworkInStatus(MajorityScenario):
    def await_links(self, nodes: list[Node], *pairs: tuple[Node, Node]) -> None:
        """Waits until each node lists exactly these pairs, in one entry."""
        expected = [sorted(sorted(map(_address, pair)) for pair in pairs)] if pairs else []
        eventually(f"the status lists {expected}", lambda: all(_links(node) == expected for node in nodes))

    def test_all_nodes_name_the_leader_and_the_node_without_tcp_to_it(self):
        with self.cluster(3, FAST_GOSSIP) as cluster:
            leader = cluster.await_leader()
            between, far = (node for node in cluster.nodes if node is not leader)
            far.host.drop_matching([leader.host], "meta l4proto tcp")
            self.await_links(cluster.nodes, (leader, far))
            printed = self.nesoi(between, "status", exit_code=1)
            self.assertIn(" and ".join(sorted(map(_address, (leader, far)))), printed)
            self.assertIn(f"No report has arrived from {_address(far)}.", printed)
            self.assertEqual([gap["nodes"] for gap in json.loads(far.get("/status"))["incomplete"]
                              if gap["reason"] == "node-silent"], [[_address(leader)]])
            cluster.network.heal()
            self.await_links(cluster.nodes)

    def test_links_between_followers_are_one_entry(self):
        with self.cluster(4, FAST_GOSSIP) as cluster:
            leader = cluster.await_leader()
            far, *others = (node for node in cluster.nodes if node is not leader)
            cluster.split([far], others)
            self.await_links(cluster.nodes, *((far, other) for other in others))
            cluster.network.heal()
            self.await_links(cluster.nodes)

    def test_a_partition_is_no_broken_link_and_its_minority_gets_no_advice_about_votes(self):
        with self.cluster(3, FAST_GOSSIP) as cluster:
            alone, *others = cluster.nodes
            self.nesoi(alone, "voters", "set")
            cut(cluster, [alone], others)
            self.await_minority(alone)
            self.assertEqual([(entry["type"], entry["situation"]) for entry in _entries(alone)
                              if entry["severity"] == "critical"],
                             [("node-dead", "in-minority")] * 2 + [("node-cut-off", "voters-unreachable")])
            self.assertNotRegex(self.status(alone), "nesoi voters|--force|--remove|Start ")
            self.assertIn("nesoi voters set", self.status(others[0]))
            self.assertEqual([_links(node) for node in cluster.nodes], [[]] * 3)

    def test_an_edit_on_a_node_that_was_cut_off_is_listed_unless_the_writes_were_close(self):
        def lost_on(node: Node) -> list[str]:
            return [entry["path"] for entry in _entries(node) if entry["type"] == "change-overwritten"]

        with self.cluster(3, FAST_GOSSIP) as cluster:
            alone, *others = cluster.nodes
            for path in CONFIG, "/app/mail/config":
                alone.put(f"{path}?copies=3", b"0")
            cluster.split([alone], others)
            alone.put(CONFIG, b"1")
            cluster.await_rounds(30)  # More than five seconds
            alone.put("/app/mail/config", b"1")
            for path in "/app/mail/config", CONFIG:
                others[0].put(path, b"2")
            cluster.network.heal()
            eventually("all nodes list it", lambda: all(lost_on(node) == ["/app/shop"] for node in cluster.nodes))
            self.assertIn("(overwritten)", self.nesoi(alone, "history", "/app/mail"))
            self.assertEqual(lost_on(alone), ["/app/shop"])

    def test_voters_that_were_forced_out_must_stay_off(self):
        def advice() -> list[str]:
            return [entry["next_step"] for entry in _entries(survivor) if entry["type"] in ("node-dead", "node-left")]

        with self.cluster(3, FAST_GOSSIP) as cluster:
            survivor, killed, stopped = cluster.nodes
            self.nesoi(survivor, "voters", "set")
            killed.kill()
            self.assertEqual(stopped.stop(), 0)
            self.await_minority(survivor)
            self.nesoi(survivor, "voters", "set", "--force")
            for _ in range(2):
                self.await_majority(survivor)
                self.assertEqual(["it must stay off" in step and "Start" not in step for step in advice()], [True] * 2)
                survivor.kill()
                survivor.start(FAST_GOSSIP)

            killed.start(FAST_GOSSIP)  # It learns that it has no vote.
            cluster.await_meeting()
            eventually("it is no longer listed", lambda: len(advice()) == 1)
            killed.kill()
            eventually("it may be started", lambda: any(step.startswith("Start it") for step in advice()))

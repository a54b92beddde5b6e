# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Declared voters during an upgrade, and beside a release that does not know them."""

import json

from support.namespaces.cluster import Cluster
from support.namespaces.node import Node
from support.patience import eventually

from .contents import Contents
from .data_files import go_back
from .releases import Build, ReleaseTest, for_each_release, run


class Voters(ReleaseTest):
    @for_each_release(lambda release: release.can_join_present_nodes and release.level <= 3)
    def test_they_need_new_nodes(self, release: Build):
        with self.cluster(release, 4, has_key=True) as cluster:
            *new, old = cluster.nodes
            for node in new:
                self.restart(self.present, node)
            cluster.await_meeting()
            for query in "", "?force=true":
                answer = new[0].ask("PUT", f"/cluster/voters{query}", {"voters": [node.id for node in new]})
                self.assertIn(b"problem:old-member", answer.body)
            for node in new[0], old:
                result = run(*self.client_command(self.present, node, "voters", "set"))
                self.assertEqual(result.returncode, 1)
                self.assertRegex(result.stderr, "(?i)upgrade")
            self._await_voters(new, [])

            self.restart(self.present, old)
            self._declare(cluster)
            if release.has_client:
                self.await_equal("the live members", lambda: self.nesoi(release, old, "members").count("alive"), 4)

    @for_each_release(lambda release: release.can_join_present_nodes and release.level == 0)
    def test_the_last_node_of_a_release_without_a_roster_can_go_on_alone(self, release: Build):
        with self.cluster(release, 2, has_key=True) as cluster:
            node, lost = cluster.nodes
            self.assertEqual(node.stop(), 0)
            lost.kill()
            node.program = self.present.nesoid
            node.start(self.settings)
            eventually("the status has the advice", lambda: b"nesoi voters unset --force" in node.get("/status"))
            self.nesoi(self.present, node, "voters", "unset", "--force")
            self.assertFalse(node.view()["cut_off"])
            self.restart(self.present, node)
            self.assertFalse(node.view()["cut_off"])

    @for_each_release(lambda release: release.level == 3)
    def test_nodes_go_back_after_unset_and_return(self, release: Build):
        with self.cluster(release, 3, has_key=True) as cluster:
            contents = Contents(self, cluster).fill()
            self._roll(self.present, cluster, contents)
            self._declare(cluster)
            self.nesoi(self.present, cluster.nodes[0], "voters", "unset")
            self._roll(release, cluster, contents)
            self._roll(self.present, cluster, contents)
            self._await_voters(cluster.nodes, [])
            self._declare(cluster)

    @for_each_release(lambda release: release.level == 3)
    def test_without_unset_the_list_lasts_until_all_nodes_have_gone_back(self, release: Build):
        with self.cluster(release, 3, has_key=True) as cluster:
            contents = Contents(self, cluster).fill()
            self._roll(self.present, cluster, contents)
            self._declare(cluster)
            for node in cluster.nodes[1:]:
                go_back(self, release, node)
            self._roll(self.present, cluster, contents)
            self._await_voters(cluster.nodes, [node.id for node in cluster.nodes])

            self._roll(release, cluster, contents)
            self._roll(self.present, cluster, contents)
            self._await_voters(cluster.nodes, [])
            self._declare(cluster)

    @for_each_release(lambda release: release.level >= 4)
    def test_the_voters_of_a_release_outlast_an_upgrade_and_the_way_back(self, release: Build):
        with self.cluster(release, 3, has_key=True) as cluster:
            contents = Contents(self, cluster).fill()
            self.nesoi(release, cluster.nodes[0], "voters", "set")
            for build in self.present, release:
                self._await_voters(cluster.nodes, [node.id for node in cluster.nodes])
                self._roll(build, cluster, contents)
            self._await_voters(cluster.nodes, [node.id for node in cluster.nodes])

    @for_each_release(lambda release: release.level >= 4)
    def test_old_and_present_nodes_change_the_voters_for_each_other(self, release: Build):
        with self.cluster(release, 4, has_key=True) as cluster:
            self.restart(self.present, *cluster.nodes[2:])
            cluster.await_meeting()
            old, new = cluster.nodes[0], cluster.nodes[-1]
            for node, voters in (old, cluster.nodes[:3]), (new, cluster.nodes[1:]):
                ids = [voter.id for voter in voters]
                answer = node.ask("PUT", "/cluster/voters", {"voters": ids})
                self.assertEqual((answer.status, sorted(json.loads(answer.body)["voters"])), (202, sorted(ids)))
                self._await_voters(cluster.nodes, ids)
            self.assertEqual(old.ask("DELETE", "/cluster/voters").status, 202)
            self._await_voters(cluster.nodes, [])

    def _roll(self, build: Build, cluster: Cluster, contents: Contents) -> None:
        """Gives one node after the other this build. After each step, all nodes have a majority."""
        for node in cluster.nodes:
            if build is self.present:
                self.restart(build, node)
            else:
                go_back(self, build, node)
            cluster.await_meeting()
            contents.check(node)
            for other in cluster.nodes:
                eventually(f"{other} has a majority", lambda: not other.view()["cut_off"])
                other.put("/app/probe/config?copies=majority", str(other.rounds()).encode())
                self.assertEqual(other.metric('nesoi_gossip_refused_total{reason="malformed"}'), 0)

    def _declare(self, cluster: Cluster) -> None:
        cluster.await_meeting()
        self.nesoi(self.present, cluster.nodes[0], "voters", "set")
        self._await_voters(cluster.nodes, [node.id for node in cluster.nodes])

    def _await_voters(self, nodes: list[Node], ids: list[str]) -> None:
        for node in nodes:
            self.await_equal(f"the voters of {node}", lambda: sorted(node.view()["voters"]), sorted(ids))
            eventually("the change is complete", lambda: not node.view()["voters_changing"])

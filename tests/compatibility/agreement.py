# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Conditions and copies in a cluster with a node of a release."""

import itertools
import json
import time

from support.namespaces.cluster import SLOW_GOSSIP
from support.namespaces.node import Answer, Node
from support.namespaces.workload import application
from support.patience import eventually

from .releases import Build, ReleaseTest, for_each_release


def _create(node: Node, name: str, query: str = "", fields: dict[str, str] | None = None) -> Answer:
    return node.ask("PUT", f"/app/{name}{query}", application(name, 0), fields)


class Agreement(ReleaseTest):
    @for_each_release(lambda release: release.joins_at_level_0)
    def test_an_old_member_decides_no_conditions_and_confirms_no_copies(self, release: Build):
        with self.cluster(release, 3) as cluster:
            old, node, other = cluster.nodes
            self.restart(release, old, **SLOW_GOSSIP)
            self.restart(self.present, node, other, NESOI_PRIORITY="-1", **SLOW_GOSSIP)
            cluster.await_meeting()
            eventually("the old member leads", lambda: node.leader() == old.id)

            times = []
            for number in range(5):
                begin = time.monotonic()
                answer = _create(node, f"once{number}", fields={"If-None-Match": "*"})
                times.append(time.monotonic() - begin)
                self.assertEqual((answer.status, answer.fields["Nesoi-Decided-By"]), (201, "node"))
            self.assertLess(min(times), 0.9, "Each write has waited for the leader.")

            answer = _create(old, "ignored", "?copies=2")
            self.assertEqual((answer.status, answer.fields["Nesoi-Copies"]), (201, None))
            answer = _create(node, "two", "?copies=2")
            self.assertEqual((answer.status, answer.fields["Nesoi-Copies"]), (201, "2"))
            answer = _create(node, "three", "?copies=3")
            self.assertEqual(answer.status, 503)
            self.assertEqual(json.loads(answer.body)["type"], "urn:nesoi:problem:too-few-members")
            self.assertIsNone(node.get("/app/three"))

    @for_each_release(lambda release: release.joins_at_later_level)
    def test_old_and_present_nodes_decide_conditions_and_confirm_copies_for_each_other(self, release: Build):
        with self.cluster(release, 2) as cluster:
            old, new = cluster.nodes
            for name, priority, leader in ("a", "-1", old), ("b", "1", new):
                self.restart(self.present, new, NESOI_PRIORITY=priority, **SLOW_GOSSIP)
                cluster.await_meeting()
                eventually("the priorities count", lambda: old.leader() == new.leader() == leader.id)
                follower = new if leader is old else old
                names = (f"{name}{number}" for number in itertools.count())

                def is_decided_by_leader() -> bool:  # On a busy machine, a node may have to decide alone.
                    answer = _create(follower, next(names), "?copies=2", {"If-None-Match": "*"})
                    return (answer.status, answer.fields["Nesoi-Decided-By"], answer.fields["Nesoi-Copies"]) \
                        == (201, "leader", "2")

                eventually("the leader decides", is_decided_by_leader)
                self.assertEqual(_create(leader, f"{name}0", fields={"If-None-Match": "*"}).status, 412)

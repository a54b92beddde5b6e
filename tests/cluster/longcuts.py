# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Without declared voters, time alone makes no majority, and each machine has one vote on the time."""

import json
import time
from datetime import datetime

from support.clocks import JumpingClock, clock_ahead
from support.namespaces.cluster import Cluster
from support.namespaces.node import Node
from support.needs import needs
from support.patience import eventually
from support.rollouts import ROLLOUT

from .majoritysetup import CONFIG, FAST_GOSSIP, JOINING, MajorityScenario, await_config, await_files, cut, live_hosts

HOUR = 3600  # seconds
BAKE = 8  # seconds: the cut begins long before the promotion.
LEADER_ROUNDS = 80  # of gossip: a leader with a majority promotes or reverts within this time.


@needs("gcc", "long")
class LongCuts(MajorityScenario):
    def setUp(self):
        super().setUp()
        self.clock = JumpingClock(self.folder)
        self.settings = FAST_GOSSIP | self.clock.environment

    def pass_hours(self, cluster: Cluster, hours: int) -> None:
        self.clock.advance(hours * HOUR)
        cluster.await_rounds(5)

    def test_a_cut_of_a_day_promotes_no_aborted_rollout(self):
        with self.cluster(3, self.settings) as cluster:
            *others, alone = cluster.nodes
            alone.put(f"{CONFIG}?copies=3", b"0")
            canary = self.start_instance(alone, "a")
            self.start_rollout(alone, b"1", bake=BAKE)
            await_files([canary], b"1")
            eventually("all nodes have the rollout", lambda: all(node.get(ROLLOUT) for node in others))

            cut(cluster, others, [alone])
            self.assertEqual(others[0].ask("POST", f"{ROLLOUT}/abort").status, 200)
            others[0].put(CONFIG, b"2")
            self.pass_hours(cluster, 25)
            cluster.await_rounds(LEADER_ROUNDS)
            self.assertEqual(alone.get(CONFIG), b"0")
            self.await_minority(alone)

            cluster.network.heal()
            await_config(cluster.nodes, b"2")
            await_files([canary], b"2")

    def test_a_cut_of_a_day_reverts_nothing_that_most_instances_run(self):
        with self.cluster(3, self.settings) as cluster:
            *others, alone = cluster.nodes
            alone.put(f"{CONFIG}?copies=3", b"0")
            self.start_instance(alone, "a", "--verify", "grep -q 0")
            healthy = [self.start_instance(node, name) for node, name in zip(others, "bc")]
            alone.put(CONFIG, b"1")
            await_files(healthy, b"1")
            eventually("one instance has refused it", lambda: "refused" in live_hosts(alone).get("a", {}))
            self.nesoi(alone, "policy", "set", "prod", "--covers", "/app/shop", "--auto-revert", "--copies", 3)

            cut(cluster, others, [alone])
            self.pass_hours(cluster, 1)
            eventually("the other hosts have expired", lambda: list(live_hosts(alone)) == ["a"])
            self.pass_hours(cluster, 24)
            cluster.await_rounds(LEADER_ROUNDS)
            self.assertEqual(alone.get(CONFIG), b"1")
            self.await_minority(alone)

            cluster.network.heal()
            cluster.await_meeting()
            eventually("all hosts are back", lambda: len(live_hosts(alone)) == 3)
            self.assertEqual({node.get(CONFIG) for node in cluster.nodes}, {b"1"})

    def test_restarts_during_a_long_cut_make_no_majority(self):
        with self.cluster(3, self.settings) as cluster:
            *others, alone = cluster.nodes
            ids = set(alone.members())
            cut(cluster, others, [alone])
            for end in alone.stop, alone.kill:
                self.pass_hours(cluster, 25)
                end()
                alone.start(self.settings)
                cluster.await_rounds(5)
                self.assertEqual(set(alone.members()), ids)
                self.await_minority(alone)
            self.assertEqual(len(others[0].members()), 2, "A majority forgets a dead node.")

            cluster.network.heal()
            cluster.await_meeting()
            self.await_majority(alone)

    def test_the_survivor_of_two_nodes_is_cut_off_until_the_other_is_removed(self):
        with self.cluster(2, self.settings) as cluster:
            survivor, lost = cluster.nodes
            lost_id = lost.id
            lost.kill()
            cluster.await_meeting()
            for hours in 25, 31 * 24:
                self.pass_hours(cluster, hours)
                self.assertEqual(survivor.state_of(lost_id), "dead")
                self.await_minority(survivor)
            self.assertRegex(self.status(survivor), r"node-cut-off.*\n(.+\n)*.*nesoi members --remove")

            self.nesoi(survivor, "members", "--remove", lost_id)
            self.await_majority(survivor)
            eventually("the status is clean", lambda: "critical  " not in self.status(survivor))

    def test_a_cut_of_weeks_heals_without_the_seed(self):
        with self.cluster(1, self.settings) as cluster:
            [seed] = cluster.nodes
            *others, alone = nodes = [cluster.add() for _ in range(3)]
            for node in nodes:
                node.seeds = [seed.host.address]
                node.start(self.settings | JOINING)
            cluster.await_meeting()
            self.assertEqual(seed.stop(), 0)

            cut(cluster, others, [alone])
            for hours in 25, 27 * 24:
                self.pass_hours(cluster, hours)
            others[0].put(CONFIG, b"1")
            cluster.network.heal()
            cluster.await_meeting()
            await_config(nodes, b"1")


@needs("faketime")
class ClockVotes(MajorityScenario):
    def test_new_data_files_give_a_wrong_clock_no_more_votes(self):
        with self.cluster(2, FAST_GOSSIP) as cluster:
            right = list(cluster.nodes)
            wrong = cluster.add()
            for _ in range(3):
                wrong.start(JOINING | clock_ahead(HOUR))
                cluster.await_meeting()
                eventually("the wrong clock is measured",
                           lambda: all(node.members()[wrong.id]["clock_offset_ms"] for node in right))
                cluster.await_rounds(5)
                self.assert_right_time(right)
                wrong.kill()
                wrong.delete_data_file()
            cluster.await_meeting()
            self.assert_right_time(right)

    def assert_right_time(self, nodes: list[Node]) -> None:
        for node in nodes:
            written = json.loads(node.put(f"/app/at{time.monotonic_ns()}/config", b"1"))["updated_at"]
            self.assertAlmostEqual(datetime.fromisoformat(written + "+00:00").timestamp(), time.time(), delta=HOUR / 6)

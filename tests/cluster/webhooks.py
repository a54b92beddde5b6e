# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Web-hooks while leaders die and networks split."""

import json
import random
import sqlite3
import time
from contextlib import closing

from support.namespaces.cluster import Cluster
from support.namespaces.node import Node
from support.namespaces.receiver import Receiver
from support.namespaces.scenario import Scenario
from support.namespaces.workload import application
from support.patience import PATIENCE, eventually

QUICK_GOSSIP = {"NESOI_GOSSIP_INTERVAL": "100"}  # milliseconds: leaders are replaced five times as fast as usual
SETTLING_ROUNDS = 5  # of gossip: longer than Notifier::settlingMs, whose end no event shows


class WebHooks(Scenario):
    def test_a_killed_leader_is_followed_by_one_that_tells_what_it_had_not(self):
        with self.cluster(3, QUICK_GOSSIP) as cluster, _receiver(cluster) as receiver:
            _register(cluster.nodes[0], "app/shop", receiver)
            _await_hook(cluster, "app/shop")
            kills = self.times(50, 300)
            took = [self._kill(cluster, receiver, number) for number in range(kills)]
            ids = [one.id for one in receiver.notifications]
            self.report(f"{kills} kills between change and delivery: told after {max(took):.2f} s at most; "
                        f"{len(ids) - len(set(ids))} of {len(ids)} notifications came twice")

    def _kill(self, cluster: Cluster, receiver: Receiver, number: int) -> float:
        """Seconds until a change just before the kill is delivered."""
        cluster.await_meeting()
        victim = cluster.await_leader()
        others = [node for node in cluster.nodes if node is not victim]
        writer = random.choice(others)
        # In half of the cases the receiver cannot be reached, so the old leader cannot have notified it.
        receiver.status = random.choice((204, 503))
        written = json.loads(writer.put("/app/shop", application("shop", number)))["updated_at"]
        time.sleep(random.uniform(0, 0.004))  # The kill hits different steps of the delivery.
        begin = time.monotonic()
        victim.kill()
        receiver.status = 204
        eventually("the change is told", lambda: _is_told(receiver, "app/shop", written))
        took = time.monotonic() - begin
        victim.start(QUICK_GOSSIP)
        return took

    def test_each_side_of_a_partition_tells_its_hooks_and_both_are_told_in_the_end(self):
        with self.cluster(4) as cluster, _receiver(cluster) as receiver:
            left, right = cluster.nodes[:2], cluster.nodes[2:]
            for subject in ("app/both", "app/left", "app/right"):
                left[0].put(f"/{subject}", application(subject.split("/")[1], 0))
            _register(left[0], "app/both", receiver)
            _await_hook(cluster, "app/both")
            cluster.await_equality()
            cluster.split(left, right)
            for side in (left, right):
                cluster.await_meeting(side)

            # A hook that only one side knows, and a change that only the other one knows.
            _register(left[1], "app/right", receiver)
            _register(right[1], "app/left", receiver)
            there, here = _change(right[0], "right", 3), _change(left[0], "left", 4)
            # A hook that both sides know is notified of the later changes of both.
            for side, number in ((left, 1), (right, 2)):
                cluster.await_equality(side)
                written = _change(side[1], "both", number)
                took = eventually("its side tells of it", lambda: _is_told(receiver, "app/both", written))
                self.report_time("delivered", took)
            self.assertEqual(receiver.of("app/right") + receiver.of("app/left"), [])

            cluster.network.heal()
            begin = time.monotonic()
            eventually("the hook of the left is told of the right's change",
                       lambda: _is_told(receiver, "app/right", there))
            eventually("and the other way round", lambda: _is_told(receiver, "app/left", here))
            took = time.monotonic() - begin
            cluster.await_meeting()
            last = _change(right[1], "both", 5)
            self.report_time("delivered",
                             eventually("the leader of all tells", lambda: _is_told(receiver, "app/both", last)))
            # While two still lead, each may notify the hook again when it learns about the other one's notification. With
            # one leader this ends, after the two checkpoints of the other one's last attempt: its begin and its end.
            notifications = len(receiver.of("app/both"))
            cluster.await_rounds(SETTLING_ROUNDS)
            self.assertLessEqual(len(receiver.of("app/both")), notifications + 2)
            self.report_time("healed", took)
            self.report(f"{len(receiver.of('app/both'))} notifications for three changes")

    def test_a_hook_that_is_owed_something_is_told_after_all_nodes_were_down(self):
        with self.cluster(3) as cluster, _receiver(cluster) as receiver:
            _register(cluster.nodes[0], "app/shop", receiver)
            _await_hook(cluster, "app/shop")
            receiver.status = 503
            written = _change(cluster.nodes[1], "shop", 1)
            cluster.await_equality()
            for node in cluster.nodes:
                node.kill()
            receiver.status = 204
            for node in cluster.nodes:
                node.start()
            eventually("the change is told", lambda: _is_told(receiver, "app/shop", written))
            cluster.await_meeting()

            # Delivered changes are not delivered again. Until the nodes had met, each of them led and notified the hook.
            eventually("all nodes know of the last delivery", lambda: _is_settled(cluster))
            count = len(receiver.of("app/shop"))
            for node in cluster.nodes:
                self.assertEqual(node.stop(), 0)
            for node in cluster.nodes:
                node.start()
            cluster.await_meeting()
            _register(cluster.nodes[0], "app/later", receiver)
            later = _change(cluster.nodes[0], "later", 1)
            eventually("a later change is told", lambda: _is_told(receiver, "app/later", later))
            eventually("no delivery is in flight", lambda: _is_settled(cluster))
            self.assertEqual(len(receiver.of("app/shop")), count)


def _receiver(cluster: Cluster) -> Receiver:
    return Receiver(cluster.network.add("10.66.0.200"))


def _register(node: Node, subject: str, receiver: Receiver) -> None:
    """The hook's path at the receiver is its subject's here."""
    node.put(f"/{subject}/web-hooks/mine", {"name": "mine", "endpoint": receiver.url(subject)})


def _await_hook(cluster: Cluster, subject: str) -> None:
    """Cluster.await_equality() ignores web-hooks."""
    eventually(f"all nodes have the web-hook of {subject}",
               lambda: all(node.get(f"/{subject}/web-hooks/mine") for node in cluster.nodes))


def _change(node: Node, name: str, number: int) -> str:
    """When it was written."""
    return json.loads(node.put(f"/app/{name}", application(name, number)))["updated_at"]


def _is_settled(cluster: Cluster) -> bool:
    """Returns whether all data files have the same checkpoints, and each says that its notification was accepted."""
    def checkpoints(node: Node) -> set[tuple]:
        with closing(sqlite3.connect(f"{node.data_file.as_uri()}?mode=ro", uri=True, timeout=PATIENCE)) as file:
            return set(file.execute("SELECT accepted, hook, time, leader FROM checkpoint"))

    first, *others = map(checkpoints, cluster.nodes)
    return {accepted for accepted, *_ in first} == {1} and all(other == first for other in others)


def _is_told(receiver: Receiver, path: str, written: str) -> bool:
    return any(one.body.get("updated_at", "") >= written for one in receiver.of(path))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Writes that ask for copies on several disks."""

import json
import resource
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from itertools import count

from support.namespaces.cluster import SLOW_GOSSIP, Cluster
from support.namespaces.node import Answer, Node
from support.namespaces.scenario import Scenario
from support.namespaces.workload import application, fill, host
from support.patience import eventually

COPIES = "Nesoi-Copies"
OF_THREE = {"2": 2, "3": 3, "majority": 2}  # Number of disks by the value of the parameter
BACKED_UP = 20  # applications


@dataclass(frozen=True)
class Write:
    method: str
    target: str
    body: dict | bytes | None
    status: int  # if it succeeds
    path: str  # of the resource that it creates or deletes

    def send(self, node: Node, copies: str | None) -> Answer:
        query = "" if copies is None else f"{'&' if '?' in self.target else '?'}copies={copies}"
        return node.ask(self.method, self.target + query, self.body)

    def is_stored_on(self, node: Node) -> bool:
        return (node.get(self.path) is None) == (self.method == "DELETE")

    def __str__(self) -> str:
        return f"{self.method} {self.target}"


class Copies(Scenario):
    def setUp(self) -> None:
        self._numbers = count()
        with self.cluster(1) as cluster:
            [node] = cluster.nodes
            fill(node, "restored", BACKED_UP)
            self.assertEqual(node.stop(), 0)
            self._backup = node.data_file.read_bytes()

    def test_a_write_with_copies_survives_the_loss_of_its_node(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            for copies, disks in OF_THREE.items():
                for number, write in enumerate(self._new_writes(cluster)):
                    node = cluster.nodes[number % 3]
                    others = [other for other in cluster.nodes if other is not node]
                    answer = write.send(node, copies)
                    for victim in *others, node:
                        victim.process.kill()
                    self._check_success(write, answer, disks)
                    _restart_all(cluster, wiped=[node, *others][:disks - 1])
                    eventually(f"{write} with copies={copies} is on all nodes",  # Equality ignores web-hooks.
                               lambda: all(map(write.is_stored_on, cluster.nodes)))

    def test_a_write_with_impossible_copies_is_not_stored(self):
        with self.cluster(3) as cluster:
            writes = self._new_writes(cluster)
            node = cluster.nodes[0]
            for write in writes:
                for copies in "0", "-1", "x", "":
                    self._check_problem(write, write.send(node, copies), 400, "bad-query")
                self._check_problem(write, write.send(node, "4"), 503, "too-few-members")
            self._check_that_nothing_is_stored(node, writes)

    def test_frozen_members_confirm_no_copies(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            node, first, second = cluster.nodes
            confirmed, unconfirmed = self._new_writes(cluster), self._new_writes(cluster)
            first.freeze()
            self._check_too_few_copies(node, unconfirmed, "3")
            for write in confirmed:
                self.assertEqual(self._check_success(write, write.send(node, "majority"), 2), 2)
            first.thaw()
            cluster.await_meeting()

            alone = self._new_writes(cluster)
            for other in first, second:
                other.freeze()
            self._check_too_few_copies(node, alone, "majority")
            for other in first, second:
                other.thaw()
            _await_writes(cluster, confirmed + unconfirmed + alone)

    def test_members_with_a_full_disk_confirm_no_copies(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            node, *others = cluster.nodes
            writes = self._new_writes(cluster)
            limits = resource.getrlimit(resource.RLIMIT_FSIZE)
            for other in others:
                resource.prlimit(other.process.pid, resource.RLIMIT_FSIZE, (0, limits[1]))
            self._check_too_few_copies(node, writes, "2")
            for other in others:
                resource.prlimit(other.process.pid, resource.RLIMIT_FSIZE, limits)
            _await_writes(cluster, writes)

    def test_dead_members_count_for_the_majority_and_those_that_left_do_not(self):
        with self.cluster(3) as cluster:
            node, dead, leaver = cluster.nodes
            with_two, refused = self._new_writes(cluster), self._new_writes(cluster)
            _end(dead, "dead", node)
            for write in with_two:
                self._check_problem(write, write.send(node, "3"), 503, "too-few-members")
                self.assertEqual(self._check_success(write, write.send(node, "majority"), 2), 2)

            _end(leaver, "left", node)
            for write in refused:  # One of two is no majority.
                self._check_problem(write, write.send(node, "majority"), 503, "too-few-members")
            self._check_that_nothing_is_stored(node, refused)

            dead.start()
            cluster.await_meeting()
            _end(dead, "left", node)
            for write in refused:
                self.assertEqual(self._check_success(write, write.send(node, "majority"), 1), 1)

    def test_the_setting_copies_is_the_default_for_all_but_heartbeats(self):
        with self.cluster(2, {"NESOI_COPIES": "majority"}) as cluster:
            node, other = cluster.nodes
            path = "/srv/shop/web"
            registration, change = (Write("PUT", path, host("web", port) | {"ttl": 600}, status, path)
                                    for port, status in ((1, 201), (2, 200)))
            for write in *self._new_writes(cluster), registration:
                self._check_success(write, write.send(node, None), 2)

            writes = self._new_writes(cluster)
            _end(other, "dead", node)
            self.assertEqual(registration.send(node, None).status, 200)  # A heartbeat
            self._check_problem(registration, registration.send(node, "2"), 503, "too-few-members")
            for write in *writes, change:
                self._check_problem(write, write.send(node, None), 503, "too-few-members")
            self._check_that_nothing_is_stored(node, writes)
            for write in *writes, change:
                self._check_success(write, write.send(node, "1"), 1)

    def _new_writes(self, cluster: Cluster) -> list[Write]:
        """Returns one write of each kind, without sending it."""
        number = next(self._numbers)
        put, large, deleted, imported, restored = (
            f"{name}{number}" for name in ("put", "large", "deleted", "imported", "restored"))
        cluster.nodes[0].put(f"/app/{deleted}", application(deleted, 0))
        cluster.await_equality()
        hooks = f"/app/hooked{number}/web-hooks"
        export = {"nesoi_export": 1, "resources": {f"/app/{imported}": application(imported, 0)}}
        return [Write("PUT", f"/app/{put}", application(put, 0), 201, f"/app/{put}"),
                Write("PUT", f"/app/{large}", {"name": large, "config": "x" * 500_000}, 201, f"/app/{large}"),
                Write("DELETE", f"/app/{deleted}", None, 204, f"/app/{deleted}"),
                Write("POST", hooks, {"name": "hook", "endpoint": "http://127.0.0.1:1/"}, 201, f"{hooks}/hook"),
                Write("POST", "/import", export, 200, f"/app/{imported}"),
                Write("POST", f"/restore?path=/app/{restored}", self._backup, 200, f"/app/{restored}")]

    def _check_success(self, write: Write, answer: Answer, disks: int) -> int:
        """Returns the number of copies that the response confirms."""
        self.assertEqual(answer.status, write.status, f"{write}: {answer.body[:500]!r}")
        self.assertIn(answer.fields[COPIES], map(str, range(disks, 4)), str(write))
        return int(answer.fields[COPIES])

    def _check_problem(self, write: Write, answer: Answer, status: int, problem: str) -> None:
        self.assertEqual(answer.status, status, f"{write}: {answer.body[:500]!r}")
        self.assertEqual(json.loads(answer.body)["type"], f"urn:nesoi:problem:{problem}", str(write))

    def _check_that_nothing_is_stored(self, node: Node, writes: list[Write]) -> None:
        # The node stores writes in their order, so none is pending after this one.
        node.put("/app/last?copies=1", application("last", 0))
        self.assertEqual([str(write) for write in writes if write.is_stored_on(node)], [])

    def _check_too_few_copies(self, node: Node, writes: list[Write], copies: str) -> None:
        """Sends all at the same time, before the node can consider a member dead."""
        begin = time.monotonic()
        with ThreadPoolExecutor(len(writes)) as pool:
            answers = list(pool.map(lambda write: write.send(node, copies), writes))
        self.report_time("too few copies", time.monotonic() - begin)
        for write, answer in zip(writes, answers):
            self._check_problem(write, answer, 500, "too-few-copies")
            self.assertTrue(write.is_stored_on(node), str(write))


def _end(node: Node, state: str, observer: Node) -> None:
    """Kills or stops a node, and waits until the observer sees it in this state."""
    id = node.id
    if state == "dead":
        node.kill()
    else:
        assert node.stop() == 0
    eventually(f"{node} is {state}", lambda: observer.state_of(id) == state)


def _restart_all(cluster: Cluster, wiped: list[Node]) -> None:
    for node in cluster.nodes:
        node.kill()
    for node in wiped:
        node.delete_data_file()
    cluster.start_all(SLOW_GOSSIP)
    eventually("only the running nodes count for the majority",
               lambda: all(node.view()["majority"] == 2 for node in cluster.nodes))
    cluster.await_equality()


def _await_writes(cluster: Cluster, writes: list[Write]) -> None:
    eventually("all nodes have the writes",
               lambda: all(write.is_stored_on(node) for node in cluster.nodes for write in writes))

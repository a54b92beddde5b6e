# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Conditional writes through several nodes, which the leader decides.

If the machine stalls for a second, a node decides alone and says so. Such a counter or race need not be exact.
"""

import json
import socket
import subprocess
import tempfile
import threading
import time
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from dataclasses import dataclass
from itertools import count, permutations
from pathlib import Path

from support.namespaces.cluster import SLOW_GOSSIP, Cluster
from support.namespaces.node import Answer, Client, Node
from support.namespaces.scenario import Scenario
from support.patience import PATIENCE, eventually

from .security import Recorder

DECIDED_BY = "Nesoi-Decided-By"
LOSS = 10  # percent
REPEAT_DISTANCE = 30  # datagrams between one and its duplicate

_numbers = count()


@dataclass(frozen=True)
class Kind:
    """A kind of resource, and how clients write it. Each document has a number that no other one has."""

    collection: str = "/app"
    suffix: str = ""
    size: int = 0

    def new_path(self) -> str:
        return f"{self.collection}/resource{next(_numbers)}"

    def get(self, client: Client | Node, path: str) -> Answer:
        return client.ask("GET", path + self.suffix)

    def put(self, client: Client | Node, path: str, value: int, fields: dict[str, str]) -> "Write":
        number = next(_numbers)
        config = {"count": value, "number": number, "filler": "x" * self.size}
        if self.suffix:
            return Write(number, fields, client.ask("PUT", f"{path}{self.suffix}?format=json", config, fields))
        document = {"name": path.rpartition("/")[2], "config": config, "endpoints": {}}
        return Write(number, fields, client.ask("PUT", path, document, fields))


APPLICATION = Kind()
FILE = Kind(suffix="/config")
HOST = Kind("/srv/shop")
MEDIUM = Kind(size=3000)
LARGE = Kind(size=500_000)


@dataclass(frozen=True)
class Write:
    number: int
    condition: dict[str, str]
    answer: Answer

    @property
    def is_accepted(self) -> bool:
        assert self.answer.status in (200, 201, 412), f"{self.answer.status}: {self.answer.body[:500]!r}"
        return self.answer.status != 412

    @property
    def decider(self) -> str | None:
        return self.answer.fields[DECIDED_BY]

    @property
    def tag(self) -> str:
        return self.answer.fields["ETag"]


class Counter:
    """Use as a context manager: meanwhile, a client on each of the nodes adds 1 again and again, with If-Match."""

    def __init__(self, cluster: Cluster, kind: Kind, nodes: list[Node]):
        self.kind = kind
        self.path = kind.new_path()
        self.writes: list[Write] = []
        self._nodes = nodes
        self._stop = threading.Event()
        self._pool = ThreadPoolExecutor(len(nodes))
        assert kind.put(nodes[0], self.path, 0, {}).is_accepted
        eventually("all nodes have the counter", lambda: all(node.get(self.path) for node in cluster.nodes))

    def __enter__(self) -> "Counter":
        self._clients = [self._pool.submit(self._count, node) for node in self._nodes]
        return self

    def __exit__(self, *_exception) -> None:
        self._stop.set()
        self._pool.shutdown()
        for client in self._clients:
            client.result()

    def accepted(self) -> list[Write]:
        return [write for write in self.writes if write.is_accepted]

    def await_increments(self, number: int) -> None:
        end = len(self.accepted()) + number
        eventually(f"{number} increments", lambda: len(self.accepted()) >= end or self._has_failed())

    def _has_failed(self) -> bool:
        return any(client.done() for client in self._clients)

    def _count(self, node: Node) -> None:
        with closing(node.client()) as client:
            refused_tag = None
            while not self._stop.is_set():
                current = self.kind.get(client, self.path)
                tag = current.fields["ETag"]
                assert tag != refused_tag, f"{node} has refused the tag {tag}, and still returns this version."
                write = self.kind.put(client, self.path, _config(current.body)["count"] + 1, {"If-Match": tag})
                refused_tag = None if write.is_accepted else tag
                self.writes.append(write)


class Repeater(Recorder):
    """Use as a context manager: meanwhile, each datagram arrives again after some later ones."""

    repeated = 0

    def _run(self) -> None:
        pending = deque()
        while not self._stop.is_set():
            with suppress(TimeoutError):
                frame = self._socket.recv(1 << 17)
                if frame[12:14] == b"\x08\x00" and frame[23] == socket.IPPROTO_UDP:
                    pending.append(frame[:40] + bytes(2) + frame[42:])  # No checksum: that of a veth is incomplete.
            if len(pending) > REPEAT_DISTANCE:
                frame = pending.popleft()
                self._socket.sendto(frame, (f"port{frame[33]}", 0))  # The port has the number of the receiver.
                self.repeated += 1


class Conditions(Scenario):
    def setUp(self) -> None:
        self._trials: list[bool] = []  # For each counter or race, whether the leader has decided all of it
        self._deciders: list[str] = []

    def test_counters_through_three_nodes_are_exact(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            for kind, increments in (APPLICATION, 100), (FILE, 20), (HOST, 20), (MEDIUM, 20), (LARGE, 4):
                for _ in range(self.times(3, 30)):
                    self._count(cluster, kind, increments)
                self._check_that_the_leader_decided(kind)

    def test_each_race_of_three_nodes_has_one_winner(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            for kind, races in (APPLICATION, 50), (FILE, 15), (HOST, 15), (MEDIUM, 15), (LARGE, 6):
                for _ in range(self.times(races, 10 * races)):
                    self._race(cluster, kind)
                self._check_that_the_leader_decided(kind)

    def test_the_leader_decides_conditions_with_a_cluster_key(self):
        key = Path(self.enterContext(tempfile.TemporaryDirectory()), "key")
        subprocess.run([self.program, "--new-cluster-key", key], check=True)
        with self.cluster(3, SLOW_GOSSIP | {"NESOI_CLUSTER_KEY_FILE": str(key)}) as cluster:
            for kind, increments in (APPLICATION, 30), (MEDIUM, 10), (LARGE, 3):
                for _ in range(self.times(3, 30)):
                    self._count(cluster, kind, increments)
                    self._race(cluster, kind)
                self._check_that_the_leader_decided(kind)

    def test_a_tag_from_one_node_is_accepted_by_another_at_once(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            leader = cluster.await_leader()
            for kind in APPLICATION, FILE, HOST, MEDIUM, LARGE:
                for first, second in permutations(cluster.nodes, 2):
                    self._pass_tags(kind, first, second, {"If-None-Match": "*"})
                    if first is leader:  # The leader may lack a write that another node has stored without a condition.
                        self._pass_tags(kind, first, second, {})
                self._check_that_the_leader_decided(kind)

    def test_counters_are_exact_although_datagrams_are_lost_and_repeated(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster, Repeater(cluster) as repeater:
            dropped = 0
            for _ in range(self.times(5, 50)):
                cluster.network.lose(LOSS)
                with Counter(cluster, APPLICATION, cluster.nodes) as counter:
                    counter.await_increments(40)
                dropped += sum(node.host.dropped() for node in cluster.nodes)
                cluster.network.heal()  # Requests for the history fail if another member does not respond in time.
                self._check_counter(cluster, counter)
            self._check_that_the_leader_decided(APPLICATION)
            self.assertGreater(dropped, 0)
            self.assertGreater(repeater.repeated, 0)

    def test_no_node_decides_alone_when_the_leader_stops_normally(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            for kind in APPLICATION, MEDIUM:
                def stop_is_unnoticed() -> bool:
                    leader = cluster.await_leader()
                    with Counter(cluster, kind, 2 * [node for node in cluster.nodes if node is not leader]) as counter:
                        counter.await_increments(5)
                        self.assertEqual(leader.stop(), 0)
                        counter.await_increments(5)
                    leader.start()
                    cluster.await_meeting()
                    return all(write.decider == "leader" for write in counter.writes)

                self.assertTrue(any(stop_is_unnoticed() for _ in range(5)))  # The machine may stall.

    def test_a_node_decides_alone_while_the_leader_is_frozen(self):
        metric = 'nesoi_conditional_writes_total{decided_by="node"}'
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            leader = cluster.await_leader()
            node = next(node for node in cluster.nodes if node is not leader)
            before = node.metric(metric)
            leader.freeze()
            begin = time.monotonic()
            answer = APPLICATION.put(node, APPLICATION.new_path(), 0, {"If-None-Match": "*"}).answer
            took = time.monotonic() - begin
            self.assertEqual((answer.status, answer.fields[DECIDED_BY]), (201, "node"))
            self.assertEqual(node.metric(metric), before + 1)
            self.assertGreater(took, 0.9)
            self.report_time("decided alone", took)
            answer = APPLICATION.put(node, APPLICATION.new_path(), 0, {}).answer
            self.assertEqual((answer.status, answer.fields[DECIDED_BY]), (201, None))

    def test_a_counter_through_one_node_is_exact_while_the_leader_freezes_and_thaws(self):
        with self.cluster(3, SLOW_GOSSIP) as cluster:
            for _ in range(self.times(1, 10)):
                leader = cluster.await_leader()
                node = next(node for node in cluster.nodes if node is not leader)
                with Counter(cluster, APPLICATION, [node] * 3) as counter:
                    counter.await_increments(10)
                    leader.freeze()
                    frozen = len(counter.writes)
                    eventually("the node accepts two increments alone", lambda: sum(
                        write.is_accepted and write.decider == "node" for write in counter.writes[frozen:]) >= 2)
                    leader.thaw()
                    eventually("the leader decides again", lambda: counter.writes[-1].decider == "leader")
                    counter.await_increments(10)
                cluster.await_meeting()
                self._check_exactness(cluster, counter)

    def test_a_cut_off_node_says_that_it_decides_alone(self):
        with self.cluster(3) as cluster:
            node, *others = cluster.nodes
            cluster.split([node], others)
            cluster.await_meeting([node])
            cluster.await_meeting(others)
            path = APPLICATION.new_path()
            for status in 201, 412:
                answer = APPLICATION.put(node, path, 0, {"If-None-Match": "*"}).answer
                self.assertEqual((answer.status, answer.fields[DECIDED_BY]), (status, "node"))
            for other in others:
                eventually("the leader of the majority decides", lambda: APPLICATION.put(
                    other, APPLICATION.new_path(), 0, {"If-None-Match": "*"}).decider == "leader")

    def _pass_tags(self, kind: Kind, first: Node, second: Node, condition: dict[str, str]) -> None:
        """The first node creates a resource, the second one replaces it, and the first one deletes it."""
        path = kind.new_path()
        created = kind.put(first, path, 0, condition)
        self.assertEqual((created.answer.status, created.decider is None), (201, not condition))
        replaced = kind.put(second, path, 1, {"If-Match": created.tag})
        if self._is_decided_by_leader([created.answer, replaced.answer] if condition else [replaced.answer]):
            self.assertEqual(replaced.answer.status, 200, f"{kind} after {condition}")
            deleted = first.ask("DELETE", path, fields={"If-Match": replaced.tag})
            if self._is_decided_by_leader([deleted]):
                self.assertEqual(deleted.status, 204, kind)

    def _count(self, cluster: Cluster, kind: Kind, increments: int) -> None:
        with Counter(cluster, kind, cluster.nodes) as counter:
            counter.await_increments(increments)
        self._check_counter(cluster, counter)

    def _check_counter(self, cluster: Cluster, counter: Counter) -> None:
        tags = [write.condition["If-Match"] for write in counter.accepted() if write.decider == "leader"]
        self.assertEqual(len(tags), len(set(tags)), f"The leader has accepted one tag twice: {counter.kind}")
        if self._is_decided_by_leader([write.answer for write in counter.writes]):
            self._check_exactness(cluster, counter)

    def _check_exactness(self, cluster: Cluster, counter: Counter) -> None:
        _await_one_version(cluster, counter.path)
        self.assertEqual(_config(cluster.nodes[0].get(counter.path))["count"], len(counter.accepted()), counter.kind)
        self._check_that_refused_writes_are_nowhere(cluster, counter.path, counter.writes)

    def _race(self, cluster: Cluster, kind: Kind) -> None:
        """All nodes create one resource at the same time. Then all delete it."""
        path = kind.new_path()
        writes, views = _at_once(cluster, path, lambda client: kind.put(client, path, 0, {"If-None-Match": "*"}))
        if not self._is_decided_by_leader([write.answer for write in writes]):
            return
        self.assertEqual(sorted(write.answer.status for write in writes), [201, 412, 412], kind)
        [winner] = [write for write in writes if write.is_accepted]
        self.assertEqual([view.fields["ETag"] for view in views], [winner.tag] * 3, kind)

        condition = {"If-Match": winner.tag}
        answers, views = _at_once(cluster, path, lambda client: client.ask("DELETE", path, fields=condition))
        if self._is_decided_by_leader(answers):
            self.assertEqual(sorted(answer.status for answer in answers), [204, 404, 404], kind)
            self.assertEqual([view.status for view in views], [404] * 3, kind)
        self._check_that_refused_writes_are_nowhere(cluster, path, writes)

    def _check_that_refused_writes_are_nowhere(self, cluster: Cluster, path: str, writes: list[Write]) -> None:
        refused = {write.number for write in writes if not write.is_accepted}
        for node in cluster.nodes:
            versions = json.loads(node.get(f"{path}/history?limit=1000"))
            tags = [version["etag"].strip('"') for version in versions if version["event"] != "deleted"]
            stored = {_config(_read_version(node, f"{path}/history/{tag}"))["number"] for tag in tags}
            self.assertTrue(stored, f"{node} has no history of {path}.")
            self.assertEqual(stored & refused, set(), f"{node} has stored writes to {path} that got 412.")

    def _is_decided_by_leader(self, answers: list[Answer]) -> bool:
        deciders = [answer.fields[DECIDED_BY] for answer in answers]
        self.assertLessEqual(set(deciders), {"leader", "node"}, [answer.status for answer in answers])
        self._deciders += deciders
        self._trials.append("node" not in deciders)
        return self._trials[-1]

    def _check_that_the_leader_decided(self, kind: Kind) -> None:
        """Checks the writes since the last call. One stall can hit a write on each node."""
        alone = self._deciders.count("node")
        self.report(f"{kind}: {len(self._deciders)} conditional writes, {alone} decided by a node alone")
        self.assertLessEqual(alone, max(3, len(self._deciders) // 20))
        self.assertIn(True, self._trials, "No counter or race could be checked.")
        self._trials, self._deciders = [], []


def _config(body: bytes) -> dict:
    document = json.loads(body)
    return document.get("config", document)


def _read_version(node: Node, target: str) -> bytes:
    """A node that lacks a version asks the other members. It responds with 503 if they take more than a second."""
    answer = None

    def is_answered() -> bool:
        nonlocal answer
        answer = node.ask("GET", target)
        return answer.status != 503

    eventually(f"the members respond to {node} about {target}", is_answered)
    assert answer.status == 200, f"{node} answers GET {target} with {answer.status}: {answer.body[:500]!r}"
    return answer.body


def _await_one_version(cluster: Cluster, path: str) -> None:
    eventually(f"all nodes have one version of {path}",
               lambda: len({node.ask("HEAD", path).fields["ETag"] for node in cluster.nodes}) == 1)


def _at_once(cluster: Cluster, path: str, write) -> tuple[tuple, tuple[Answer, ...]]:
    """Calls write(client) on all nodes at the same time. Returns the results, and what each node shows afterwards."""
    barrier = threading.Barrier(len(cluster.nodes), timeout=PATIENCE)

    def run(node: Node):
        with closing(node.client()) as client:
            client.ask("GET", "/livez")  # Connects before the race.
            barrier.wait()
            return write(client), client.ask("GET", path)

    with ThreadPoolExecutor(len(cluster.nodes)) as pool:
        return tuple(zip(*pool.map(run, cluster.nodes)))

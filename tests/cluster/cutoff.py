# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes that see no majority, and the members that count for it."""

import json
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from support.namespaces.network import inside
from support.namespaces.node import LOOPBACK, PORT, Node
from support.namespaces.receiver import Receiver
from support.namespaces.scenario import Scenario
from support.namespaces.workload import application
from support.patience import PATIENCE, eventually

FAST_GOSSIP = {"NESOI_GOSSIP_INTERVAL": "200"}  # milliseconds
TTL = 4  # seconds; a stall of the machine must not look like a death
CUT_OFF = "Nesoi-Cut-Off"
LONE_WRITES = "No other node is known to have the last writes of this node."


class CutOff(Scenario):
    def test_a_node_that_is_cut_off_keeps_its_hosts(self):
        with self.cluster(3, FAST_GOSSIP) as cluster:
            node, *others = cluster.nodes
            with Receiver(node.host) as receiver, _heartbeats(others[0], "living"):
                others[0].put("/srv/shop/dead", {"name": "dead", "endpoints": {}, "ttl": 1})
                eventually("a host has expired",
                           lambda: node.get("/srv/shop/dead") and _alive(node) == {"living"})
                node.put("/srv/shop/web-hooks/all", {"name": "all", "endpoint": receiver.url("all")})
                cluster.await_equality()
                self.assertNotIn(CUT_OFF, node.ask("GET", "/app").fields)

                cluster.split([node], others)
                eventually("it is cut off", lambda: node.view()["cut_off"])
                self.assertEqual(node.view()["majority"], 2)
                self.assertEqual(node.metric("nesoi_cluster_cut_off"), 1)
                self.assertIn("This node is cut off", node.log())
                self.assertFalse(others[0].view()["cut_off"])
                for method, path, body, status in (("GET", "/readyz", None, 200), ("GET", "/nothing", None, 404),
                                                   ("PUT", "/app/shop", application("shop", 1), 201)):
                    answer = node.ask(method, path, body)
                    self.assertEqual((answer.status, answer.fields[CUT_OFF]), (status, "true"))
                for request in (b"GET /events HTTP/1.1\r\nHost: node\r\n\r\n", b"nonsense\r\n\r\n"):
                    self.assertIn(b"\r\nnesoi-cut-off: true\r\n", _head(node, request).lower())

                # The majority shows that the ttl has passed.
                others[0].put("/srv/clock/one", {"name": "one", "endpoints": {}, "ttl": TTL})
                eventually("a ttl has passed", lambda: self._keeps(node) and not _alive(others[0], "clock"))
                node.kill()
                node.start(FAST_GOSSIP)  # It is ready after 5 s.
                self.assertEqual((node.view()["cut_off"], node.view()["majority"]), (True, 2))

                cluster.network.heal()
                eventually("it has caught up",
                           lambda: self._keeps(node) and node.metric("nesoi_cluster_expiry_held") == 0)
                self.assertNotIn(CUT_OFF, node.ask("GET", "/app").fields)
                self.assertEqual([one.body for one in receiver.of("all") if "living" in json.dumps(one.body)], [])
            eventually("hosts expire again", lambda: not _alive(node))

    def test_a_node_that_stays_cut_off_expires_hosts_and_warns_when_it_stops(self):
        environment = {**FAST_GOSSIP, "NESOI_CUT_OFF_HOLD": "2"}
        with self.cluster(3, environment) as cluster:
            writer, idle, _ = cluster.nodes
            idle.put("/srv/shop/web", {"name": "web", "endpoints": {}, "ttl": TTL})
            cluster.await_equality()
            cluster.await_rounds(5)
            cluster.split(*([node] for node in cluster.nodes))
            eventually("the time is over", lambda: "--cut-off-hold has passed" in writer.log() and not _alive(writer))
            self.assertEqual(idle.stop(), 0)
            self.assertNotIn(LONE_WRITES, idle.log())

            writer.put("/app/shop", application("shop", 1))
            self.assertEqual(writer.stop(), 0)
            self.assertEqual(writer.log().count(LONE_WRITES), 1)
            writer.launch(environment)
            eventually("it runs again", lambda: writer.log().count(" serves http") == 2)
            self.assertEqual(writer.stop(), 0)
            self.assertEqual(writer.log().count(LONE_WRITES), 2)

            cluster.network.heal()
            writer.start(environment)
            cluster.await_equality()
            self.assertEqual(writer.stop(), 0)
            self.assertEqual(writer.log().count(LONE_WRITES), 2)

    def test_a_dead_member_counts_until_it_is_removed_or_replaced(self):
        with self.cluster(3, FAST_GOSSIP) as cluster:
            first, second, third = cluster.nodes
            id = third.id
            refusal = first.ask("DELETE", f"/cluster/members/{id}")
            self.assertEqual((refusal.status, json.loads(refusal.body)["type"]),
                             (409, "urn:nesoi:problem:member-alive"))
            for unknown in ("0123456789abcdef", "0" * 16, "x", f"0x{id}"):
                self.assertEqual(first.ask("DELETE", f"/cluster/members/{unknown}").status, 404)

            third.kill()
            eventually("it is dead", lambda: first.state_of(id) == second.state_of(id) == "dead")
            joiner = cluster.add()
            joiner.start(FAST_GOSSIP)
            nodes = [first, second, joiner]
            eventually("all count four members", lambda: _majorities(nodes) == {3})
            joiner.delete(f"/cluster/members/{id}")
            eventually("all count three members", lambda: _majorities(nodes) == {2})
            self.assertEqual(first.state_of(id), "left")
            third.start(FAST_GOSSIP)
            eventually("it counts again", lambda: _majorities(cluster.nodes) == {3})

            third.kill()
            third.delete_data_file()
            third.start(FAST_GOSSIP)
            eventually("the new node has replaced it", lambda: all(node.state_of(id) == "left" for node in nodes))

    def _keeps(self, node: Node) -> bool:
        self.assertEqual(_alive(node), {"living"})
        return True


@contextmanager
def _heartbeats(node: Node, name: str) -> Iterator[None]:
    stop = threading.Event()

    def beat() -> None:
        while not stop.is_set():
            node.put(f"/srv/shop/{name}", {"name": name, "endpoints": {}, "ttl": TTL, "reap": 1})
            stop.wait(0.2)

    thread = threading.Thread(target=beat, daemon=True)
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join()


def _alive(node: Node, service: str = "shop") -> set[str]:
    return set(json.loads(node.get(f"/srv/{service}?alive=true") or "{}"))


def _majorities(nodes: list[Node]) -> set[int]:
    return {node.view()["majority"] for node in nodes}


def _head(node: Node, request: bytes) -> bytes:
    """Returns the beginning of the response."""
    with inside(node.host.namespace):
        client = socket.create_connection((LOOPBACK, PORT), timeout=PATIENCE)
    with client:
        client.sendall(request)
        return client.recv(4096)

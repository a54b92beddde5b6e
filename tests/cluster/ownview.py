# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes whose own view is wrong: after a long cut, behind a link that works in one direction, and after a restart."""

import json
import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import datetime, timezone

from support.clocks import clock_ahead
from support.namespaces.network import inside
from support.namespaces.node import LOOPBACK, PORT
from support.namespaces.scenario import Scenario
from support.needs import needs
from support.patience import PATIENCE, eventually

from .cutoff import CUT_OFF, FAST_GOSSIP, TTL, _alive
from .rollouts import _report

YEAR = 365 * 24 * 3600
EMERGENCY = {"Nesoi-Emergency": "true", "Nesoi-Reason": "outage"}


class OwnView(Scenario):
    def test_a_node_that_returns_from_a_long_cut_has_reaped_no_host(self):
        self._return_from_long_cut(priority=-1)

    def test_a_leader_that_returns_from_a_long_cut_has_reaped_no_host(self):
        self._return_from_long_cut(priority=1)

    def _return_from_long_cut(self, priority):
        environment = {**FAST_GOSSIP, "NESOI_CUT_OFF_HOLD": "1"}
        with self.cluster(2, environment) as cluster, _keep_alives(cluster.nodes[0]):
            majority = list(cluster.nodes)
            away = cluster.add()
            away.start({**environment, "NESOI_PRIORITY": str(priority)})
            cluster.await_meeting()

            cluster.split([away], majority)
            eventually("it leads and has expired the host", lambda: away.leader() == away.id and not _alive(away))
            cluster.await_rounds(15)  # Longer than `reap`.
            self.assertIsNotNone(away.get("/srv/shop/web"))
            away.put("/srv/gone/one", {"name": "one", "endpoints": {}, "ttl": 1, "reap": 1})

            cluster.network.heal()
            eventually("a dead host is reaped again", lambda: not away.get("/srv/gone/one"))
            self.assertEqual(cluster.await_leader() is away, priority > 0)
            for node in cluster.nodes:
                self.assertEqual(_alive(node), {"web"})
                self.assertEqual(len(json.loads(node.get("/srv/shop/web/history"))), 1)

    def test_a_node_that_cannot_send_is_cut_off(self):
        with self.cluster(3, FAST_GOSSIP) as cluster, _keep_alives(cluster.nodes[1]):
            mute, first, second = cluster.nodes
            eventually("it has the host", lambda: _alive(mute))
            first.host.drop({mute.host.address}, 0)
            end = mute.rounds() + 20
            eventually("one broken link has cut no node off", lambda: self.assertEqual(
                [node.view()["cut_off"] for node in cluster.nodes], [False] * 3) or mute.rounds() > end)

            second.host.drop({mute.host.address}, 0)
            cluster.await_meeting([mute])
            cluster.await_meeting([first, second])
            self.assertIn("it receives none from this node", mute.log())
            self.assertEqual(mute.ask("PUT", "/app/shop/config?copies=majority", b"1").status, 503)
            first.put("/srv/clock/one", {"name": "one", "endpoints": {}, "ttl": TTL})
            eventually("it has kept the host for a ttl", lambda: self.assertEqual(
                (_alive(mute), mute.ask("GET", "/app").fields[CUT_OFF]), ({"web"}, "true"))
                or not _alive(first, "clock"))

            cluster.network.heal()
            cluster.await_meeting()
            self.assertNotIn(CUT_OFF, mute.ask("GET", "/app").fields)

    def test_a_leader_that_cannot_receive_is_replaced(self):
        with self.cluster(2, FAST_GOSSIP) as cluster:
            node, _ = majority = list(cluster.nodes)
            deaf = cluster.add()
            deaf.start({**FAST_GOSSIP, "NESOI_PRIORITY": "1"})
            eventually("it leads", lambda: node.leader() == deaf.id)
            _report(node, {"/app/shop": json.loads(node.put("/app/shop/config", b"1"))["updated_at"]})

            deaf.host.drop({one.host.address for one in majority}, 0)
            cluster.await_meeting(majority)
            cluster.await_meeting([deaf])
            started = node.ask("POST", "/app/shop/rollout?bake=0&timeout=600", b"2")
            self.assertEqual((started.status, started.fields["Nesoi-Decided-By"]), (201, "leader"))
            using = {"/app/shop": json.loads(started.body)["version"]}
            eventually("the majority promotes", lambda: _report(node, using) or node.get("/app/shop/config") == b"2",
                       4 * PATIENCE)  # After each stall of the machine, the leader waits and begins the bake again.

            cluster.network.heal()
            eventually("it leads again", lambda: node.leader() == deaf.id and deaf.get("/app/shop/config") == b"2")

    @needs("faketime")
    def test_a_restart_lets_no_wrong_clock_win_while_a_node_is_down(self):
        ahead = {**FAST_GOSSIP, **clock_ahead(YEAR)}
        with self.cluster(2, FAST_GOSSIP) as cluster:
            right, down = cluster.nodes
            wrong = cluster.add()
            wrong.start(ahead)
            eventually("all know all clocks", lambda: {_known_clocks(node) for node in cluster.nodes} == {3})
            down.kill()
            for node, environment in (right, FAST_GOSSIP), (wrong, ahead):
                self.assertEqual(node.stop(), 0)
                node.start(environment)
                eventually("it knows two clocks", lambda: _known_clocks(node) == 2)
                cluster.await_rounds(1)
                stamp = json.loads(node.put(f"/app/{node.id}/config", b"1"))["updated_at"]
                error = datetime.fromisoformat(stamp + "+00:00") - datetime.now(timezone.utc)
                self.assertLess(abs(error.total_seconds()), PATIENCE)
                self.assertAlmostEqual(node.view()["clock_offset_ms"] / 1000, -YEAR if node is wrong else 0, delta=10)

    def test_a_restarted_node_learns_of_a_policy_before_it_accepts_a_write(self):
        with self.cluster(3, FAST_GOSSIP) as cluster, ThreadPoolExecutor() as pool:
            node, *others = cluster.nodes
            node.put("/app/shop/config?copies=3", b"1")
            self.assertEqual(node.stop(), 0)
            others[0].put("/policies/all?copies=2", {"name": "all", "covers": "/app/*"})

            cluster.split([node], others)
            _launch(node)
            writes = [pool.submit(node.ask, *request)
                      for request in (("PUT", "/app/shop/config", b"2"), ("DELETE", "/app/shop"))]
            node.put("/srv/shop/web", {"name": "web", "endpoints": {}, "ttl": TTL})
            self.assertEqual(node.ask("PUT", "/app/urgent/config", b"1", EMERGENCY).status, 201)
            self.assertEqual(node.ask("POST", "/app/shop/check", {"name": "shop", "config": 2}).status, 200)
            cluster.await_rounds(1)
            self.assertEqual(node.get("/app/shop/config"), b"1")
            cluster.network.heal()
            for write in writes:
                self.assertEqual(json.loads(write.result().body)["type"], "urn:nesoi:problem:protected")

            for one in cluster.nodes:
                one.kill()
            _launch(node)
            with inside(node.host.namespace):
                impatient = socket.create_connection((LOOPBACK, PORT), timeout=PATIENCE)
            with impatient:
                impatient.sendall(b"PUT /app/given-up/config HTTP/1.1\r\nHost: node\r\nContent-Length: 1\r\n\r\n1")
                impatient.shutdown(socket.SHUT_WR)
                self.assertEqual(node.ask("PUT", "/app/alone/config", b"1").status, 201)
                self.assertIn(b" 503 ", impatient.recv(100))
            self.assertIsNone(node.get("/app/given-up"))


@contextmanager
def _keep_alives(node):
    """Keeps the host "web" alive as `nesoi run` does, but with a short `reap`."""
    host = {"name": "web", "endpoints": {}, "ttl": TTL, "reap": 1}
    node.put("/srv/shop/web", host)
    stop = threading.Event()

    def beat(answer):
        while not stop.wait(0.2):
            answer = node.ask("POST", "/srv/shop/web/keep-alive", fields={"If-Match": answer.fields["ETag"]})
            assert answer.status == 204, answer.body

    with ThreadPoolExecutor() as pool:
        beating = pool.submit(beat, node.ask("PUT", "/srv/shop/web", host, {"Prefer": "keep-alive"}))
        try:
            yield
        finally:
            stop.set()
        beating.result()


def _launch(node):
    """Waits only until the node accepts connections."""
    starts = node.log().count(" serves http")
    node.launch(FAST_GOSSIP)
    eventually("it runs again", lambda: node.log().count(" serves http") > starts)


def _known_clocks(node):
    return sum(member["clock_offset_ms"] is not None for member in node.members().values())

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes that hear the others but cannot keep up: without TCP, without large packets, or with a slow disk."""

import json
import secrets
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from support.namespaces.cluster import SLOW_GOSSIP
from support.namespaces.node import PORT
from support.namespaces.scenario import Scenario
from support.patience import eventually

TCP = "ip protocol tcp"
LARGE_PACKETS = "meta length > 1280"


class BlockedNodes(Scenario):
    def test_a_follower_without_tcp_is_stale(self):
        self._block(TCP, priority=-1)

    def test_a_leader_without_tcp_is_stale_and_replaced(self):
        self._block(TCP, priority=1)

    def test_a_leader_without_large_packets_is_stale_and_replaced(self):
        self._block(LARGE_PACKETS, priority=1)

    def _block(self, packets, priority):
        with self.cluster(2) as cluster:
            healthy = list(cluster.nodes)
            blocked = cluster.add()
            blocked.start({"NESOI_PRIORITY": str(priority)})
            healthy[0].put("/app/shop", _large_application(0))
            cluster.await_equality()
            eventually("the priority counts", lambda: (cluster.await_leader() is blocked) == (priority > 0))
            blocked.host.drop_matching([node.host for node in healthy], packets)
            for node in healthy:
                node.host.drop_matching([blocked.host], packets)

            healthy[0].put("/app/shop", _large_application(1))
            self.report_time("stale", eventually("it is stale", lambda: _is_stale(blocked)))
            self.assertEqual(json.loads(blocked.ask("GET", "/readyz").body)["type"], "urn:nesoi:problem:stale")
            eventually("its status says so", lambda: _is_listed(blocked, "node-behind", by=blocked))
            eventually("a healthy node leads", lambda: cluster.await_leader() in healthy)

            urls = [f"--node=http://{node.host.address}:{PORT}" for node in (blocked, *healthy)]
            outside = cluster.network.add("10.66.0.100")
            subprocess.run(outside.command("env", "no_proxy=*", str(self.client), "set", *urls, "/app/shop", "pool=8"),
                           check=True, capture_output=True)
            self.report_time("the healthy nodes were equal", cluster.await_equality(healthy))

            cluster.network.heal()
            blocked.await_readiness()
            cluster.await_equality()
            config = json.loads(blocked.get("/app/shop"))["config"]
            self.assertEqual((config["version"], config["pool"]), (1, 8))
            self.assertEqual([node for node in cluster.nodes if "cannot fetch changes" in node.log()], [blocked])


class SlowDisks(Scenario):
    def test_a_slow_leader_yields_so_that_conditions_hold(self):
        with self.cluster(2, SLOW_GOSSIP) as cluster:
            fast = list(cluster.nodes)
            slow = cluster.add()
            switch = cluster.folder / "slow"
            library = self.program.parents[1] / "tests/daemon/libnesoi-hanging-disk.so"
            self.assertTrue(library.exists(), f"Build {library} first.")
            slow.start({**SLOW_GOSSIP, "NESOI_PRIORITY": "1", "LD_PRELOAD": str(library), "SLOW_DISK": str(switch),
                        "ASAN_OPTIONS": "verify_asan_link_order=0"})
            eventually("it leads", lambda: cluster.await_leader() is slow)

            switch.touch()
            fast[0].put("/app/shop", {"name": "shop", "config": {}})
            self.report_time("replaced", eventually("a fast node leads", lambda: cluster.await_leader() in fast))
            cluster.await_meeting()
            eventually("the status says why", lambda: _is_listed(slow, "node-disk-slow", by=fast[0]))
            self.assertEqual(slow.ask("GET", "/readyz").status, 200)

            for _ in range(self.times(5, 50)):
                cluster.await_equality(fast)
                condition = {"If-Match": fast[0].ask("GET", "/app/shop").fields["ETag"]}
                with ThreadPoolExecutor() as pool:
                    writes = [pool.submit(node.ask, "PUT", "/app/shop?copies=majority",
                                          {"name": "shop", "config": {"id": secrets.token_hex()}}, condition)
                              for node in fast]
                self.assertCountEqual([write.result().status for write in writes], [200, 412])

    def test_a_leader_that_keeps_pausing_yields(self):
        with self.cluster(2, SLOW_GOSSIP) as cluster:
            steady = list(cluster.nodes)
            pausing = cluster.add()
            pausing.start({**SLOW_GOSSIP, "NESOI_PRIORITY": "1"})
            eventually("it leads", lambda: cluster.await_leader() is pausing)
            for _ in range(3):
                pausing.freeze()
                time.sleep(1.6)  # Longer than a round, but too short to count as dead
                pausing.thaw()
                eventually("its gossip runs", lambda before=pausing.view(): pausing.view() != before)
            eventually("a steady node leads", lambda: cluster.await_leader() in steady)
            self.assertEqual(min(member["priority"] for member in steady[0].view()["members"]), -999)
            self.assertEqual(pausing.ask("GET", "/readyz").status, 200)


def _large_application(version):
    """Returns an application that does not fit into a datagram."""
    return {"name": "shop", "config": {"version": version, "pool": 1, "padding": secrets.token_hex(1500)}}


def _is_stale(node):
    return node.ask("GET", "/app/shop").fields["Nesoi-Stale"] == "true"


def _is_listed(node, kind, by):
    entries = json.loads(by.get("/status"))["entries"]
    return any(entry["type"] == kind and entry["path"] == f"/cluster/members/{node.id}" for entry in entries)

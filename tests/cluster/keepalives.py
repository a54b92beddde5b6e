# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Heartbeats that are not written to disk."""

import json
import subprocess

from support.namespaces.cluster import Cluster
from support.namespaces.node import PORT, Node
from support.namespaces.scenario import Scenario
from support.patience import eventually

FAST_GOSSIP = {"NESOI_GOSSIP_INTERVAL": "200"}  # milliseconds
TTL = 4  # seconds; a stall of the machine must not look like a death
KEEP_ALIVE = {"Prefer": "keep-alive"}


class KeepAlives(Scenario):
    def test_keep_alives_need_no_disk_and_a_crash_neither_expires_nor_revives_hosts(self):
        with self.cluster(3, FAST_GOSSIP) as cluster:
            self._start_instance(cluster, "living")
            dying = self._start_instance(cluster, "dying")
            last = cluster.nodes[-1]
            _await_heartbeats(last, "dying", 3)
            dying.kill()
            eventually("one has expired", lambda: all(_alive(node) == {"living"} for node in cluster.nodes))

            def writes() -> list[float]:
                return [node.metric("nesoi_log_fsyncs_total") for node in cluster.nodes]

            def is_quiet() -> bool:  # Once the death is stored, and replaced rows are deleted.
                before = writes()
                _await_heartbeats(last, "living", 3)
                return writes() == before

            eventually("heartbeats are not written", is_quiet)
            history = last.get("/srv/shop/living/history")

            for nodes in [last], cluster.nodes:
                for node in nodes:
                    node.kill()
                for node in nodes:
                    node.launch(FAST_GOSSIP)
                for node in nodes:
                    node.await_readiness()
                _await_heartbeats(last, "living", 5, lambda: self.assertEqual(
                    [_alive(node) for node in cluster.nodes], [{"living"}] * 3))
            self.assertEqual(last.get("/srv/shop/living/history"), history)

    def test_a_host_that_dies_with_all_nodes_expires_and_stays_expired(self):
        with self.cluster(1) as cluster:
            [node] = cluster.nodes
            tag = _begin(node, TTL)
            answer = node.ask("POST", "/srv/shop/web/keep-alive", fields={"If-Match": tag})
            node.kill()
            node.start()
            eventually("the host has expired and is marked", lambda: not _alive(node) and node.ask(
                "GET", "/srv/shop/web").fields["ETag"] > answer.fields["ETag"])
            node.kill()
            node.start()
            self.assertEqual(_alive(node), set())
            self.assertIn(b"needs-put", node.ask("POST", "/srv/shop/web/keep-alive", fields={"If-Match": tag}).body)

    def test_keep_alives_in_a_partition_do_not_bring_a_deleted_host_back(self):
        with self.cluster(3, FAST_GOSSIP) as cluster:
            alone, *majority = cluster.nodes
            condition = {"If-Match": _begin(alone, 600)}
            cluster.await_equality()
            cluster.split([alone], majority)
            majority[0].delete("/srv/shop/web")
            self.assertEqual(alone.ask("POST", "/srv/shop/web/keep-alive", fields=condition).status, 204)
            cluster.network.heal()
            cluster.await_equality()
            self.assertEqual([_alive(node) for node in cluster.nodes], [set()] * 3)
            self.assertEqual(alone.ask("POST", "/srv/shop/web/keep-alive", fields=condition).status, 404)

    def test_masters_and_copies_need_a_put(self):
        with self.cluster(1) as cluster:
            [node] = cluster.nodes
            condition = {"If-Match": _begin(node, 600)}
            self.assertEqual(node.ask("POST", "/srv/shop/web/keep-alive?copies=1", fields=condition).status, 400)
            master = {"name": "web", "endpoints": {}, "ttl": 600, "master": True}
            node.put("/srv/shop/web", master)
            answer = node.ask("PUT", "/srv/shop/web", master, KEEP_ALIVE)
            self.assertNotIn("Preference-Applied", answer.fields)
            answer = node.ask("POST", "/srv/shop/web/keep-alive", fields={"If-Match": answer.fields["ETag"]})
            self.assertIn(b"not as a master", answer.body)

    def _start_instance(self, cluster: Cluster, name: str) -> subprocess.Popen:
        urls = (argument for node in cluster.nodes for argument in ("--node", f"http://{node.host.address}:{PORT}"))
        command = cluster.nodes[0].host.command("env", "no_proxy=*", str(self.client), "run", *urls, "--srv",
                                                f"shop/{name}", "--ttl", str(TTL), "--", "sleep", "3600")
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process


def _begin(node: Node, ttl: int) -> str:
    """Registers the host "web" for keep-alives, and returns its tag."""
    host = {"name": "web", "endpoints": {}, "ttl": ttl}
    node.put("/srv/shop/web", host)
    answer = node.ask("PUT", "/srv/shop/web", host, KEEP_ALIVE)
    assert answer.fields["Preference-Applied"] == "keep-alive"
    return answer.fields["ETag"]


def _alive(node: Node) -> set[str]:
    return set(json.loads(node.get("/srv/shop?alive=true")))


def _await_heartbeats(node: Node, name: str, count: int, check=lambda: None) -> None:
    times = set()

    def has_all() -> bool:
        check()
        if host := node.get(f"/srv/shop/{name}"):
            times.add(json.loads(host)["updated_at"])
        return len(times) > count

    eventually(f"{name} sends heartbeats", has_all)

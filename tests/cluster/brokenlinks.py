# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Conditional writes and copies through nodes that reach the leader only through others."""

import json
import subprocess
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from itertools import count

from support.namespaces.cluster import Cluster
from support.namespaces.node import Node
from support.needs import needs
from support.patience import eventually

from .conditions import APPLICATION, DECIDED_BY, MEDIUM, Counter
from .majoritysetup import CONFIG, MajorityScenario

ROUNDS = 8  # of gossip: twice as long as it takes to find a node dead
ATTEMPTS = 3  # If the machine stalls for a second, a node decides alone and says so.

_numbers = count()


class BrokenLinks(MajorityScenario):
    def test_no_change_of_the_client_is_lost(self):
        with self.cluster(3) as cluster:
            cluster.nodes[0].put(f"{CONFIG}?copies=3", {})
            leader, near, far = _leader_first(cluster)
            _keep_links(cluster, [(leader, near), (near, far)])
            keys = []
            with ThreadPoolExecutor(2) as pool:
                for _ in range(12):
                    keys += [f"key{next(_numbers)}" for _ in range(2)]
                    list(pool.map(lambda node, key: self.nesoi(node, "set", "/app/shop", f"{key}=1", "--copies",
                                                               "majority"), [near, far], keys[-2:]))
            self.assertGreater(far.host.dropped() + leader.host.dropped(), 0)
            cluster.await_equality()
            self.assertCountEqual(json.loads(far.get(CONFIG)), keys)

    def test_counters_are_exact_while_a_link_breaks(self):
        with self.cluster(3) as cluster:
            self._check_shape(cluster, lambda a, b, c: [(a, b), (b, c)])

    @needs("openssl")
    def test_patches_survive_with_a_cluster_key_and_tls(self):
        key, tls_key, certificate = (self.folder / name for name in ("key", "tls.key", "tls.pem"))
        subprocess.run([self.program, "--new-cluster-key", key], check=True)
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-subj", "/CN=nesoi", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", tls_key,
                        "-out", certificate], check=True, capture_output=True)
        settings = {"NESOI_CLUSTER_KEY_FILE": key, "NESOI_TLS_KEY": tls_key, "NESOI_TLS_CERT": certificate}
        with self.cluster(3, {name: str(path) for name, path in settings.items()}) as cluster:
            leader, near, far = _leader_first(cluster)
            _keep_links(cluster, [(leader, near), (near, far)])
            self._check_patches(cluster, 0, 3000, 200_000)

    def test_large_patches_survive_if_the_link_only_lacks_tcp(self):
        with self.cluster(3) as cluster:
            leader, _, far = _leader_first(cluster)
            leader.host.drop_matching([far.host], "meta l4proto tcp")
            self._check_patches(cluster, 3000)

    def test_five_nodes_in_a_bridge_or_a_ring_lose_nothing(self):
        with self.cluster(5) as cluster:
            self._check_shape(cluster, lambda a, b, c, d, e: [(a, b), (a, c), (b, c), (c, d), (c, e), (d, e)])
            self._check_shape(cluster, lambda a, b, c, d, e: [(a, b), (b, c), (c, d), (d, e), (e, a)])

    def _check_shape(self, cluster: Cluster, links_of: Callable[..., list[tuple[Node, Node]]]) -> None:
        """links_of: gets the nodes, the leader first, and returns the links that keep working."""
        def is_exact() -> bool:
            cluster.network.heal()
            cluster.await_meeting()
            nodes = _leader_first(cluster)
            with Counter(cluster, APPLICATION, nodes) as small, Counter(cluster, MEDIUM, nodes[-2:]) as large:
                small.await_increments(5)
                _keep_links(cluster, links_of(*nodes))
                cluster.await_rounds(ROUNDS)
            if any(write.decider != "leader" for write in small.writes + large.writes):
                return False
            cluster.await_equality()
            for counter in small, large:
                self.assertEqual(json.loads(nodes[0].get(counter.path))["config"]["count"], len(counter.accepted()))
            return True

        self.assertTrue(any(is_exact() for _ in range(ATTEMPTS)))
        self._check_patches(cluster, 0, 3000)

    def _check_patches(self, cluster: Cluster, *sizes: int) -> None:
        for size in sizes:
            self.assertTrue(any(self._patch_at_once(cluster, size) for _ in range(ATTEMPTS)), size)

    def _patch_at_once(self, cluster: Cluster, size: int) -> bool:
        """Returns whether the leader has decided all patches. If so, none may be lost."""
        name = f"shop{next(_numbers)}"
        leader = cluster.await_leader()
        leader.put(f"/app/{name}", {"name": name, "config": {}, "filler": "x" * size})

        def patch(number: int, node: Node) -> list:
            return [node.ask("PATCH", f"/app/{name}?copies=majority", {"config": {f"{number}.{i}": i}})
                    for i in range(3)]

        with ThreadPoolExecutor(len(cluster.nodes)) as pool:
            answers = sum(pool.map(patch, count(), cluster.nodes), [])
        if any(answer.fields[DECIDED_BY] != "leader" for answer in answers):
            return False
        self.assertEqual({answer.status for answer in answers}, {200})
        eventually("the leader has all patches",
                   lambda: len(json.loads(leader.get(f"/app/{name}"))["config"]) == len(answers))
        return True


def _leader_first(cluster: Cluster) -> list[Node]:
    leader = cluster.await_leader()
    return sorted(cluster.nodes, key=lambda node: node is not leader)


def _keep_links(cluster: Cluster, links: list[tuple[Node, Node]]) -> None:
    """Breaks all other links."""
    for node in cluster.nodes:
        neighbours = {end for link in links if node in link for end in link}
        node.host.drop({other.host.address for other in cluster.nodes if other not in neighbours}, 0)

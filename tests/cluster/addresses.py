# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes without --advertise, on machines whose addresses change."""

import json
import subprocess

from support.namespaces.node import PORT, Node
from support.namespaces.receiver import Receiver
from support.namespaces.scenario import Scenario
from support.namespaces.workload import application
from support.patience import PATIENCE, eventually


class Addresses(Scenario):
    def reset(self, node: Node) -> Node:
        """Prepares a first start without --advertise."""
        node.kill()
        node.delete_data_file()
        node.advertises = False
        return node

    def nesoi(self, node: Node, *arguments: str) -> str:
        result = subprocess.run(node.host.command(str(self.client), *arguments, "--node", f"127.0.0.1:{PORT}"),
                                capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def await_address(self, node: Node, observers: list[Node]) -> None:
        id, address = node.id, f"{node.host.address}:{PORT}"
        eventually(f"all list {address}",
                   lambda: all(one.members().get(id, {}).get("address") == address for one in observers))

    def test_the_links_of_a_single_node_follow_its_address(self):
        with self.cluster(1) as cluster:
            node = self.reset(cluster.nodes[0])
            node.host.set_addresses()  # DHCP has not responded yet.
            node.start()
            self.assertIn(f"127.0.0.1:{PORT}", self.nesoi(node, "members"))
            with Receiver(cluster.network.add("10.66.0.200")) as receiver:
                node.put("/app/shop/web-hooks/h", {"name": "h", "endpoint": receiver.url("h")})
                for address in ("10.66.0.5", "10.66.0.6"):
                    node.host.set_addresses(address)
                    self.await_address(node, [node])
                    self.assertIn(f"{address}:{PORT}", self.nesoi(node, "members"))
                    written = json.loads(node.put("/app/shop", application("shop", address)))["updated_at"]
                    eventually("the change is delivered",
                               lambda: any(one.body.get("updated_at") == written for one in receiver.of("h")))
                    self.nesoi(node, "hook", "test", "/app/shop", "h")
                    self.assertEqual([one.body["uri"] for one in receiver.of("h")[-2:]],
                                     [f"http://{address}:{PORT}/app/shop"] * 2)

    def test_a_node_stays_in_its_cluster_and_becomes_a_voter_by_its_new_address(self):
        with self.cluster(2) as cluster:
            node = self.reset(cluster.add())
            node.host.set_addresses()
            node.launch()
            eventually("it runs", lambda: " serves " in node.log())
            id = node.id
            for address in ("10.66.0.5", "10.66.0.6"):
                node.host.set_addresses(address)
                self.await_address(node, cluster.nodes)
                node.await_readiness()
                cluster.await_meeting()
            self.nesoi(node, "voters", "set", *(f"{one.host.address}:{PORT}" for one in cluster.nodes))
            node.put("/app/shop?copies=3", application("shop", 1))
            self.assertEqual([(id in one.members(), len(one.members())) for one in cluster.nodes], [(True, 3)] * 3)

    def test_a_node_without_seeds_takes_the_address_that_leads_to_its_members(self):
        with self.cluster(1) as cluster:
            node = self.reset(cluster.nodes[0])
            node.host.set_addresses("172.17.0.1", node.host.address)  # The first one is in another network.
            node.start()
            self.assertIn(f"172.17.0.1:{PORT}", self.nesoi(node, "members"))
            cluster.add().start()
            self.await_address(node, cluster.nodes)

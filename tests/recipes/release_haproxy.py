# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The recipe for HAProxy in docs/guides/discovery.md, while all nodes are down. A fault would show only after 30 s."""

from .discovery import DiscoveryTest, hosts_at


class HAProxy(DiscoveryTest):
    def test_keeps_its_servers_without_nodes(self):
        servers = self.start_many_web_servers()
        nodes = self.start_cluster(has_dns=True)
        self.set_hosts(nodes, "shop", hosts_at([f"http://{server}/" for server in servers]))
        front = self.start_haproxy(nodes)
        with_defaults = self.start_haproxy(nodes, without=r"hold (timeout|other) .*")
        for one in front, with_defaults:
            self.await_servers(one, servers)

        for node in nodes:
            node.kill()
        self.await_servers(with_defaults, [])
        self.await_servers(front, servers)

        nodes[2].start()
        nodes[1].start()
        self.set_hosts(nodes[1:], "shop", hosts_at([f"http://{servers[0]}/"]))
        self.await_servers(front, servers[:1])

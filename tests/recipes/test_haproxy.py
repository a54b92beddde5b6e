# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The recipe for HAProxy in docs/guides/discovery.md."""

from support.needs import needs
from support.recipes import HOST_COUNTS

from .discovery import DiscoveryTest, hosts_at


@needs("haproxy", "nginx")
class HAProxy(DiscoveryTest):
    def test_follows_a_service(self):
        servers = self.start_many_web_servers()
        nodes = self.start_cluster(has_dns=True)
        front = self.start_haproxy(nodes)

        def follow(nodes_up, expected):
            self.set_hosts(nodes_up, "shop", hosts_at([f"http://{server}/" for server in expected]))
            self.await_servers(front, expected)

        for count in HOST_COUNTS:
            follow(nodes, servers[:count])
        nodes[0].kill()
        follow(nodes[1:], servers[:1])

        # The web server of the last host still responds, so only DNS can make HAProxy drop it.
        self.assertEqual(nodes[1].request("PUT", "/srv/shop/web0/maintenance")[0], 201)
        self.await_servers(front, [])
        self.assertEqual(nodes[1].request("DELETE", "/srv/shop/web0/maintenance")[0], 204)
        self.await_servers(front, servers[:1])
        follow(nodes[1:], [])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The recipe for HAProxy in docs/guides/discovery.md."""

from support.needs import needs
from support.patience import eventually
from support.processes import free_port
from support.recipes import HOST_COUNTS, LOOPBACK, fetch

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

    @needs(cores=1)  # HAProxy must look up the new hosts before it drops the old ones.
    def test_no_request_fails_while_all_instances_of_a_machine_are_replaced(self):
        old, new = servers = [f"{LOOPBACK}:{free_port()}" for _ in range(2)]
        self.start_web_servers(servers)
        nodes = self.start_cluster(has_dns=True)
        self.set_hosts(nodes, "shop", hosts_at([f"http://{old}/"]))
        front = self.start_haproxy(nodes)
        self.await_servers(front, [old])

        def is_served_by_new_instance() -> bool:
            status, body = fetch(front)
            self.assertEqual(status, 200)
            return new in body.decode()

        nodes[0].put("/srv/shop/web0", {"endpoints": {"http": f"http://{new}/"}})
        eventually("the new instance responds", is_served_by_new_instance)
        self.await_servers(front, [new])

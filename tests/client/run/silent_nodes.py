# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The host of nesoi run while nodes are frozen or slow."""

import contextlib
import http.client
import http.server
import signal
import threading
import time

from support.client.nodes import Proxy, naming
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Client, Node

from .election import ElectionTest

HOST = "/srv/shop/web1"
DEFAULT_TTL = 10


class DelayingProxy(Proxy):
    """Like most proxies, it does not withdraw a request that its client has given up. It lets no keep-alives begin."""

    def do_GET(self):
        self.server.methods.append(self.command)
        time.sleep(self.server.delay)
        with contextlib.suppress(ConnectionError):
            super().do_GET()

    do_PUT = do_DELETE = do_GET


class SilenceTest(ElectionTest):
    def start_nodes(self, count: int) -> list[Node]:
        """The first node is the leader."""
        first = self.start_node("--priority", 1)
        nodes = [first] + [self.start_node("--seed", f"127.0.0.1:{first.port}") for _ in range(count - 1)]
        leader = first.get("/cluster")["self"]["id"]
        eventually("the nodes agree", lambda: all(len(view["members"]) == count and view["leader"] == leader
                                                  for view in (node.get("/cluster") for node in nodes)))
        return nodes

    def start_proxy(self, node: Node, delay: float = 0):
        proxy = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), DelayingProxy))
        proxy.node, proxy.delay, proxy.methods, proxy.loses_responses = node, delay, [], False
        proxy.url = f"http://127.0.0.1:{proxy.server_port}"
        self.addCleanup(proxy.shutdown)
        threading.Thread(target=proxy.serve_forever).start()
        return proxy

    def start_host(self, nodes: list, observer: Node, *options: object) -> Client:
        client = self.start_client(None, "run", *naming(*nodes), "--srv", "shop/web1", *options, "--", "sleep", 3600)
        eventually("the host is registered", observer.alive_hosts)
        return client

    def freeze(self, *nodes: Node) -> None:
        for node in nodes:
            node.send_signal(signal.SIGSTOP)

    @contextlib.contextmanager
    def expect_no_expiry(self, node: Node):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port, timeout=LIMIT)) as connection:
            connection.request("GET", "/events")
            events = connection.getresponse()
            yield
            node.put("/app/end", {"config": 1})
            while b"/app/end" not in (line := next(events)):
                self.assertNotIn(b"event: expired", line)


@needs("long")
class SilentNodes(SilenceTest):
    def test_two_silent_nodes_of_five_cost_neither_a_host_nor_the_role(self):
        nodes = self.start_nodes(5)
        self.start_master("master", nodes, ttl=DEFAULT_TTL)
        self.start_standby("standby", nodes, ttl=DEFAULT_TTL)
        with self.expect_no_expiry(nodes[-1]):
            self.freeze(*nodes[:2])
            self.await_heartbeats("master", nodes[-1], 3)
        self.assertEqual((self.told("master")[-1], self.told("master").count("master")), ("master", 1))
        self.assertEqual(self.told("standby"), ["standby"])

    def test_a_host_survives_a_keep_alive_that_its_node_does_not_pass_on(self):
        nodes = self.start_nodes(5)[::-1]
        self.start_host(nodes, nodes[0])
        with self.expect_no_expiry(nodes[-1]):
            self.await_heartbeats("web1", nodes[0], 2)  # The second one is a keep-alive, which waits for up to 50 ms.
            self.freeze(*nodes[:2])
            self.await_heartbeats("web1", nodes[-1], 2)

    def test_a_stop_removes_the_host_while_the_first_nodes_are_silent(self):
        nodes = self.start_nodes(5)
        client = self.start_host(nodes, nodes[2], "--ttl", 3600)
        self.freeze(*nodes[:2])
        client.stop()
        eventually(f"the host is deleted: {client.output()}", lambda: not nodes[2].get("/srv/shop"))

    def test_one_slow_response_does_not_delay_the_next_failover(self):
        node = self.start_node()
        first, second = (self.start_proxy(node, delay=2.5) for _ in range(2))
        client = self.start_client(None, *naming(first, second), "run", "--srv", "shop/web1", "--", "sleep", 3600)
        eventually("both are probed", lambda: second.methods)
        first.delay, second.delay = LIMIT, 0
        client.await_output(f"{first.url} does not respond, so {second.url} is tried.")

    def test_probes_are_limited_while_no_node_responds(self):
        node = self.start_node()
        proxies = [self.start_proxy(node, delay=LIMIT) for _ in range(4)]
        client = self.start_client(None, *naming(*proxies), "run", "--srv", "shop", "--ttl", 3, "--", "sleep", 3600)
        client.await_output("is not registered yet")
        client.kill()
        self.assertLessEqual(sum(len(proxy.methods) for proxy in proxies), 4 + 5 + 2)  # The next round has begun.

    def test_slow_nodes_get_each_heartbeat_once(self):
        node = self.start_node()
        proxies = [self.start_proxy(node, delay=1.5) for _ in range(3)]
        with self.expect_no_expiry(node):
            client = self.start_host(proxies, node)
            self.await_heartbeats("web1", node, 1)
            for proxy in proxies:
                proxy.methods.clear()
            self.await_heartbeats("web1", node, 2)
        self.assertEqual([proxy.methods.count("PUT") for proxy in proxies[1:]], [0, 0])
        self.assertLessEqual(sum(proxy.methods.count("GET") for proxy in proxies), 3)  # A busy machine causes probes.
        client.stop()
        eventually("the host is deleted", lambda: not node.get("/srv/shop"))


@needs("long")
class LateHeartbeats(SilenceTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.start_nodes(3)
        self.leader, self.follower = self.nodes[:2]

    def leave_heartbeat_in_frozen_leader(self) -> None:
        self.await_heartbeats("web1", self.follower, 1)
        self.freeze(self.leader)
        self.await_heartbeats("web1", self.follower, 2)

    def stop_after_late_heartbeat(self, client: Client) -> None:
        self.leave_heartbeat_in_frozen_leader()
        before = self.follower.get(HOST)
        self.leader.send_signal(signal.SIGCONT)
        eventually("the late heartbeat has arrived", lambda: self.follower.get(HOST) != before)
        client.stop()
        self.assertNotIn("another instance", client.output())
        self.await_deletion()

    def await_deletion(self) -> None:
        eventually("no node has the host", lambda: not any(node.get("/srv/shop") for node in self.nodes))

    def test_an_instance_recognises_its_late_keep_alive(self):
        self.stop_after_late_heartbeat(self.start_host(self.nodes, self.follower, "--ttl", 6))

    def test_an_instance_recognises_its_late_put(self):
        nodes = [self.start_proxy(self.leader), self.follower]
        self.stop_after_late_heartbeat(self.start_host(nodes, self.follower, "--ttl", 6))

    def test_a_late_put_does_not_bring_a_stopped_host_back(self):
        client = self.start_host(self.nodes, self.follower, "--ttl", 3, "--attribute", "master=true")
        self.leave_heartbeat_in_frozen_leader()
        client.stop()
        self.leader.send_signal(signal.SIGCONT)
        self.await_deletion()

    def test_an_edit_is_not_taken_for_a_late_put(self):
        client = self.start_host(self.nodes, self.follower, "--ttl", 3, "--attribute", "master=true",
                                 "--check-command", f"test ! -e {self.folder}/failing")
        self.leave_heartbeat_in_frozen_leader()
        (self.folder / "failing").touch()
        eventually("the heartbeats have ended", lambda: not self.follower.alive_hosts())
        self.follower.put(HOST, self.follower.get(HOST) | {"note": 1})
        client.stop()
        self.assertEqual(self.follower.get(HOST)["note"], 1)

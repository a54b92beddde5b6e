# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A host's part of a rollout, and the connections of a real instance."""

import contextlib
import http.client
import json
from pathlib import Path

from support.patience import eventually
from support.processes import LIMIT, Client, Node
from support.rollouts import NEW, ROLLOUT, ROLLOUT_LIMIT, Answer, RoutesTest

TAG = "Nesoi-Rollout-Tag"


def count_connections(client: Client, node: Node) -> int:
    sockets = set()
    for file in Path(f"/proc/{client.process.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            sockets.add(file.readlink().name)
    rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()[1:]]
    return len({row[9] for row in rows if row[2].endswith(f":{node.port:04X}") and f"socket:[{row[9]}]" in sockets})


def count_long_polls(node: Node) -> int:
    lines = node.request("GET", "/metrics")[1].decode().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith("nesoi_waiting_reads "))


class Parts(RoutesTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_node()
        self.await_leader([self.node])

    def part(self, host: str) -> Answer:
        return self.send(self.node, 200, "GET", f"{ROLLOUT}?for=/srv/shop/{host}")

    def tag(self, host: str) -> str:
        return self.send(self.node, 200, "GET", f"/app/shop?rollout_for=/srv/shop/{host}").fields[TAG]

    def begin_poll(self, target: str, etag: str) -> http.client.HTTPConnection:
        connection = self.enterContext(contextlib.closing(
            http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=ROLLOUT_LIMIT)))
        before = count_long_polls(self.node)
        connection.request("GET", target, headers={"If-None-Match": etag, "Prefer": "wait=300"})
        eventually("the request waits", lambda: count_long_polls(self.node) > before)
        return connection

    def await_change(self, host: str) -> http.client.HTTPConnection:
        return self.begin_poll(f"/app/shop?rollout_for=/srv/shop/{host}&rollout_tag={self.tag(host)}", self.base_tag)

    def test_a_host_is_woken_only_for_its_own_turn(self) -> None:
        self.prepare(self.node, hosts=0)
        for number in range(1, 5):
            self.register(self.node, f"/srv/shop/web{number}", self.base, nesoi_turns=1, ttl=None)
        self.send(self.node, 404, "GET", f"{ROLLOUT}?for=/srv/shop/web1")
        self.assertEqual(self.tag("web4"), "none")
        start = self.await_change("web4")
        version = self.start(self.node, "?bake=0&timeout=600&steps=1&max_unavailable=1")["version"]
        self.assertEqual(start.getresponse().status, 304)
        self.await_turns(self.node, count=1)
        self.assertEqual(self.part("web1").json()["application"]["config"], {"pool": 30})
        self.assertNotIn("application", self.part("web2").json())
        self.assertNotIn("seat", self.part("late").json())

        last = self.await_change("web4")
        for done, following in (("web1", "web2"), ("web2", "web3")):  # The next step, and then the next batch
            poll = self.await_change(following)
            direct = self.begin_poll(f"{ROLLOUT}?for=/srv/shop/{following}", self.part(following).fields["ETag"])
            self.register(self.node, f"/srv/shop/{done}", version, nesoi_turns=1, ttl=None)
            self.assertEqual(poll.getresponse().getheader(TAG), self.tag(following))
            self.assertTrue(json.load(direct.getresponse())["may_try"])
            self.assertEqual(count_long_polls(self.node), 1)

        self.send(self.node, 200, "POST", f"{ROLLOUT}/abort")
        self.assertEqual(last.getresponse().status, 304)
        eventually("the first host may return", lambda: self.part("web1").json()["may_return"], ROLLOUT_LIMIT)
        self.assertFalse(self.part("web2").json()["may_return"])

    def test_the_size_of_a_part_does_not_grow_with_the_fleet(self) -> None:
        self.prepare(self.node, hosts=100)
        self.start(self.node)
        self.assertLess(len(self.part("web99").body), 300)
        self.assertEqual(sum(map(len, self.node.get(ROLLOUT)["steps"])), 100)

    def test_only_a_host_has_a_part(self) -> None:
        for target in (f"{ROLLOUT}?for=web1", f"{ROLLOUT}?for=", "/app/shop?rollout_for=/app/shop"):
            self.send(self.node, 400, "GET", target)

    def test_an_instance_follows_a_rollout_with_one_long_poll(self) -> None:
        self.prepare(self.node, hosts=0)
        file = self.folder / "shop.yml"
        client = self.start_client(self.node, "run", "--app", f"shop={file}", "--srv", "shop/web1", "--ttl", 600,
                                   *self.program())
        eventually("the host is registered", self.node.alive_hosts)
        eventually("it is idle", lambda: count_long_polls(self.node) == 1 and count_connections(client, self.node) <= 2)
        self.start(self.node)
        eventually("it has the candidate", lambda: file.read_bytes() == NEW, ROLLOUT_LIMIT)
        eventually("it has one long poll", lambda: count_long_polls(self.node) == 1)


class Spreading(RoutesTest):
    """The nodes do not know each other, so their hosts show which node each instance uses."""

    def test_instances_use_all_nodes_and_come_back_after_a_failure(self) -> None:
        nodes = [self.start_node(), self.start_node()]
        clients = {}

        def register_one_more() -> bool:
            name = f"web{len(clients)}"
            clients[name] = self.start_client(None, "--node", ",".join(node.url for node in nodes), "run", "--spread",
                                              "--srv", f"shop/{name}", "--ttl", 1, "--", "sleep", 600)
            eventually("the host is registered", lambda: any(name in node.get("/srv/shop") for node in nodes))
            return all(node.get("/srv/shop") for node in nodes)

        self.assertTrue(any(register_one_more() for _ in range(30)))
        failing, other = nodes
        name = next(iter(failing.get("/srv/shop")))
        failing.kill()
        eventually("the other node has the host", lambda: name in other.alive_hosts(), LIMIT)
        failing.start()
        clients[name].await_output(f"{failing.url} is ready, so it is used again")
        eventually("it has left the other node", lambda: count_connections(clients[name], other) == 0, LIMIT)
        eventually("its own node has the host", lambda: name in failing.alive_hosts(), LIMIT)

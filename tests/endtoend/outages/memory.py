# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes refuse new data before they run out of memory, and continue their other work."""

import contextlib
import itertools
import json
import re
import resource
import socket
import subprocess
from collections.abc import Callable
from pathlib import Path

from support.limitednodes import DATA_LIMIT, MIB, LimitedNodeTest, memory_of
from support.needs import needs
from support.patience import eventually
from support.processes import Node, free_port
from support.recipes import program
from support.transfers import export_of

Write = tuple[str, str, str | bytes]  # The method, the path and the body


def host(name: str, **attributes: object) -> dict:
    return {"name": name, "endpoints": {"http": "127.0.0.1:80"}} | attributes


def labels(number: int) -> Write:
    names = (f"h{number}-{i}" for i in range(100))
    return "POST", "/import", export_of(
        {f"/srv/flood/{name}": host(name, labels=[f"{name}-{i}" for i in range(32)]) for name in names})


def hosts(number: int) -> Write:
    return "POST", "/import", export_of({f"/srv/s{number}-{i}/h": host("h") for i in range(500)})


def patches(number: int) -> Write:
    patched = {f"web{i}": {"text": str(i) * 2000} for i in range(100)}
    return "PUT", f"/app/a{number}", json.dumps({"name": f"a{number}", "config": {"text": ""}, "for": patched})


def secret_versions(number: int) -> Write:
    return "PUT", f"/secrets/s{number % 50}", str(number).ljust(65536, "x")


class MemoryTest(LimitedNodeTest):
    def warnings(self, node: Node) -> int:
        return node.request("GET", "/status")[1].count(b"60% of its memory")

    def is_accepted(self, node: Node, write: Write) -> bool:
        connection = self.begin(node, *write)
        response = connection.getresponse()
        body = response.read()
        connection.close()
        if response.status >= 300:
            self.assertEqual((response.status, json.loads(body).get("subtype")), (507, "memory"), body)
        return response.status < 300

    def flood(self, node: Node, write: Callable[[int], Write]) -> None:
        """Writes until the node refuses. It must have warned before."""
        numbers = itertools.count()
        while self.ratio(node) < 0.62:
            self.assertTrue(self.is_accepted(node, write(next(numbers))))
        eventually("the status warns", lambda: self.warnings(node) or not self.is_accepted(node, write(next(numbers))))
        self.assertIn("MiB of memory", node.log())
        while self.is_accepted(node, write(next(numbers))):
            pass
        eventually("the status warns", lambda: self.warnings(node))

    def check_work_continues(self, node: Node, write: Callable[[int], Write]) -> None:
        """Floods a node during a rollout."""
        eventually("there is a leader", lambda: node.get("/cluster")["leader"])
        good = node.put("/app/shop", {"config": "good" * 200_000})["updated_at"]
        base = node.put("/app/shop", {"config": "bad"})["updated_at"]
        web1 = host("web1", ttl=600, nesoi_rollout=1, using={"/app/shop": base})
        node.put("/srv/shop/web1", web1)
        self.send(201, node, "POST", "/app/shop/rollout?bake=600&timeout=600", '"worse"')
        small = node.put("/tokens/small", {"allow": {"/srv": "write"}})["token"]

        self.flood(node, write)

        self.send(200, node, "POST", "/app/shop/rollout/abort")
        eventually("the rollout has ended", lambda: "ended_at" in node.get("/app/shop/rollout"))
        undo = self.call(node, "undo", "/app/shop", good, environment={"NESOI_TOKEN": str(node.token)})
        self.assertEqual(undo.returncode, 0, undo.stderr)
        beat = self.send(200, node, "PUT", "/srv/shop/web1", json.dumps(web1), {"Prefer": "keep-alive"})
        self.send(204, node, "POST", "/srv/shop/web1/keep-alive", fields={"If-Match": beat.fields["ETag"]})
        self.send(204, node, "DELETE", "/srv/shop/web1")
        node.put("/srv/shop/web1", web1 | {"labels": ["returned"]})
        self.send(201, node, "PUT", "/srv/shop/web2", json.dumps(host("web2")), token=small)
        for path in "/app", "/srv", "/secrets", "/export":
            self.send(200, node, "GET", path)

    def check_limit(self, wrapper: list[str], write: Callable[[int], Write]) -> Node:
        node = self.start_limited(wrapper)
        self.check_work_continues(node, write)
        node.kill()
        node.start(wrapper=wrapper)
        self.assertEqual(node.alive_hosts(), ["web1", "web2"])
        return node


@needs("long", cores=1)
class ResourceLimits(MemoryTest):
    @needs("dig")
    def test_many_labels_in_a_cluster(self) -> None:
        port = free_port()
        node = self.start_limited(DATA_LIMIT, "--dns-port", port)
        other = self.start_limited(DATA_LIMIT, "--seed", f"127.0.0.1:{node.port}")
        self.check_work_continues(node, labels)
        eventually("the other node has all hosts", lambda: other.get("/srv") == node.get("/srv"))
        query = [program("dig"), "-r", "+short", "+timeout=60", "@127.0.0.1", "-p", str(port),
                 "flood.h0-0-0.prefer.nesoi.internal"]
        self.assertEqual(subprocess.check_output(query, text=True), "127.0.0.1\n")
        self.send(200, node, "GET", "/v1/health/service/flood")

        resource.prlimit(other.pid, resource.RLIMIT_DATA, (resource.RLIM_INFINITY, resource.RLIM_INFINITY))
        eventually("the higher limit counts", lambda: self.is_accepted(other, patches(0)))
        eventually("the full node receives it", lambda: node.request("GET", "/app/a0")[0] == 200)
        node.kill()
        node.start(wrapper=DATA_LIMIT)

    def test_thousands_of_unfinished_requests(self) -> None:
        node = self.start_limited(DATA_LIMIT)
        self.flood(node, patches)
        resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
        head = f"PUT /app/a HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {node.token}\r\nContent-Length: 20000\r\n\r\n"
        with contextlib.ExitStack() as connections:
            for _ in range(6000):
                with contextlib.suppress(ConnectionError):
                    connection = connections.enter_context(socket.create_connection(("127.0.0.1", node.port)))
                    connection.sendall(head.encode().ljust(15_000))
            eventually("it still serves probes", lambda: node.request("GET", "/livez")[0] == 200)
            self.assertLess(self.ratio(node), 1)

    def test_a_small_node_says_why_it_refuses_a_document(self) -> None:
        node = self.start_limited(DATA_LIMIT)
        self.send(413, node, "PUT", "/app/shop", '{"name": "shop", "config": [' + "0," * 1_500_000 + "0]}")
        refusal = self.send(507, node, "PUT", "/app/shop/config?format=json", "[" + "0," * 500_000 + "0]")
        self.assertIn("this many values", refusal.json()["detail"])
        for status, digit in (201, "0"), (200, "1"), (200, "2"):
            self.send(status, node, "PUT", "/app/shop/config?format=json", "[" + f"{digit}," * 250_000 + "0]")

    def test_a_patch_is_refused_if_it_needs_more_than_is_left(self) -> None:
        stacks = 64 * MIB  # The node keeps this for its threads.
        patch = "PATCH", "/app/shop", '{"config": {"new": "1"}}'
        for file_format, line in ("properties", "{}=\n"), ("ini", "[{}]\n"), ("yaml", "k{}:\n"), ("toml", "{}=0\n"):
            node = self.start_limited(DATA_LIMIT)
            self.send(201, node, "PUT", f"/app/shop/config?format={file_format}",
                      "".join(map(line.format, range(33_000))))
            node.kill()
            node.start(wrapper=DATA_LIMIT)
            used, addresses = memory_of(node, "RssAnon"), memory_of(node, "VmSize")
            self.send(200, node, *patch)
            needed = memory_of(node, "VmPeak") - addresses
            node.kill()
            node.start(wrapper=["prlimit", f"--data={stacks + used + needed * 9 // 10}:"])
            self.assertEqual(self.send(503, node, *patch).json()["subtype"], "memory")
            node.kill()

    def test_many_hosts(self) -> None:
        self.check_limit(DATA_LIMIT, hosts)

    def test_many_patches(self) -> None:
        self.check_limit(DATA_LIMIT, patches)

    def test_the_deepest_values_fit_into_the_stacks(self) -> None:
        node = self.start_limited(DATA_LIMIT, "--max-depth", 1000)
        self.send(201, node, "PUT", "/app/json/schema", '{"type": ["object", "number"]}')
        for name in "json", "yaml":
            self.send(201, node, "PUT", f"/app/{name}/config?format={name}", '{"a": ' * 990 + "1" + "}" * 990)
            self.send(200, node, "PATCH", f"/app/{name}", '{"config": ' + '{"a": ' * 990 + "2" + "}" * 991)
            self.send(200, node, "GET", f"/app/{name}/history")

    def test_many_secret_versions(self) -> None:
        self.check_limit(["prlimit", f"--as={320 * MIB}"], secret_versions)


@needs("long", "namespaces", cores=1)
class ControlGroup(MemoryTest):
    """The node sees the files of a control group. Instead of the kernel, the test checks that it keeps the limit."""

    LIMIT = 128 * MIB

    def setUp(self) -> None:
        super().setUp()
        for name, text in {"cgroup": "0::/", "mountinfo": f"2 1 0:2 / {self.folder} ro - cgroup2 cgroup rw",
                           "memory.max": self.LIMIT}.items():
            (self.folder / name).write_text(f"{text}\n")
        script = 'for name in cgroup mountinfo; do mount --bind "$0/$name" /proc/$$/$name; done; exec "$@"'
        self.wrapper = ["unshare", "--map-root-user", "--mount", "sh", "-ec", script, str(self.folder)]
        self.node = self.start_limited(self.wrapper)

    def tearDown(self) -> None:
        sizes = dict(re.findall(r"(\w+):\s+(\d+) kB", Path(f"/proc/{self.node.pid}/status").read_text()))
        self.assertLess((int(sizes["VmHWM"]) - int(sizes["RssFile"])) * 1024, self.LIMIT)

    def test_each_kind_is_refused_until_scattered_deletions_make_room(self) -> None:
        self.flood(self.node, labels)
        for number in itertools.count():
            if not self.is_accepted(self.node, ("PUT", f"/app/{number}", f'{{"name": "{number}", "config": 1}}')):
                break
        documents = {"/srv/shop/new": host("new"), "/app/new": {"name": "new", "config": "x" * 100},
                     "/app/0/schema": {"title": "x" * 100}, "/secrets/new": "x",
                     "/srv/flood/web-hooks/new": {"name": "new", "endpoint": self.node.url},
                     "/tokens/new": {"name": "new", "allow": {"/app": "read"}},
                     "/policies/new": {"name": "new", "covers": "/app/other"}}
        writes = [("PUT", path, json.dumps(document)) for path, document in documents.items()]
        self.assertEqual([write for write in writes if self.is_accepted(self.node, write)], [])
        self.assertIn('too little memory: "admin" uses', self.node.log())
        for number in range(20):
            self.send(204, self.node, "DELETE", f"/srv/flood/h{number}-0")
        self.assertEqual([write for write in writes if self.is_accepted(self.node, write)], writes)

    def test_growing_resources_leave_room_for_instances(self) -> None:
        self.node.put("/srv/shop/web1", host("web1"))
        self.fill(self.node, {f"/app/{i}": {"name": str(i), "config": 1} for i in range(2000)})
        self.flood(self.node, lambda i: ("PUT", f"/app/{i}", json.dumps({"name": str(i), "config": "x" * 100_000})))
        self.node.put("/srv/shop/web1", host("web1", labels=["returned"]))
        for number in range(2000):
            self.send(204, self.node, "DELETE", f"/app/{number}")
        eventually("there is room again", lambda: self.is_accepted(self.node, labels(0)))

    def test_labels_in_place_of_longer_texts_are_refused(self) -> None:
        for number in range(160):
            names = (f"h{number}-{i}" for i in range(100))
            self.fill(self.node, {f"/srv/flood/{name}": host(name, text="x" * 700) for name in names})
        self.flood(self.node, labels)

    def test_a_node_starts_with_more_history_than_memory(self) -> None:
        self.node.kill()
        self.node.start(options=["--history-size", "1G"])
        for number in range(170):
            self.node.put("/app/shop", {"config": str(number).ljust(900_000)})
        self.node.kill()
        self.node.start(wrapper=self.wrapper)

    def test_memory_high_causes_the_warning_but_refuses_nothing(self) -> None:
        self.node.kill()
        (self.folder / "memory.high").write_text(f"{32 * MIB}\n")
        self.node.start(wrapper=self.wrapper)
        for number in range(40):
            self.node.put(f"/app/{number}", {"config": "x" * 1_000_000})
        self.assertGreater(self.ratio(self.node), 1)
        eventually("the status warns", lambda: self.warnings(self.node))
        self.assertIn("is slowed down beyond that limit (MemoryHigh=)", self.node.log())

    def test_the_memory_of_a_large_request_is_free_for_the_next_one(self) -> None:
        before = memory_of(self.node, "RssAnon")
        copies = f"a: &a [{'0,' * 560}0]\nb: [{'*a,' * 560}0]\n"
        self.send(507, self.node, "PUT", "/app/shop/config?format=yaml", copies)
        self.assertGreater(memory_of(self.node, "VmHWM") - before, 50 * MIB)
        eventually("the node has returned it", lambda: memory_of(self.node, "RssAnon") - before < 15 * MIB)

    def test_a_file_is_refused_before_it_is_parsed(self) -> None:
        values = "[" + "0," * 500_000 + "0]"
        copies = f"a: &a [{'0,' * 560}0]\nb: [{'*a,' * 560}0]\n"
        for file_format, text in ("toml", f"a = {values}"), ("yaml", values), ("yaml", copies):
            refusal = self.begin(self.node, "PUT", f"/app/shop/config?format={file_format}", text).getresponse()
            self.assertEqual(json.load(refusal).get("subtype"), "memory")
        usual = "".join(f"service{i}:\n  host: db{i}.example.com\n  tags:\n    - a\n    - b\n" for i in range(15_000))
        self.send(201, self.node, "PUT", "/app/shop/config?format=yaml", usual)
        self.send(200, self.node, "PUT", "/app/shop/config?format=yaml", usual + "more: 1\n")
        self.send(200, self.node, "PUT", "/app/shop/config?format=text", values)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The indexes of hosts and the views for discovery need little memory, whatever the hosts contain."""

import socket
import struct
from concurrent.futures import ThreadPoolExecutor

from support.limitednodes import MIB, MeasuringTest, memory_of
from support.needs import needs
from support.processes import LIMIT, free_port

A, AAAA, SRV = 1, 28, 33


def address(number: int) -> str:
    return f"10.{number >> 16}.{number >> 8 & 255}.{number & 255}"


@needs("long", cores=1)
class Views(MeasuringTest):
    def setUp(self) -> None:
        super().setUp()
        self.dns_port = free_port()
        self.node = self.new_node("--threads", 2, "--dns-port", self.dns_port)
        self.node.start(wrapper=["prlimit", f"--data={256 * MIB}:"])

    def add(self, hosts: dict[str, dict]) -> None:
        """hosts: by SERVICE/NAME."""
        resources = [(f"/srv/{path}", {"name": path.split("/")[1]} | host) for path, host in hosts.items()]
        for first in range(0, len(resources), 500):
            self.fill(self.node, dict(resources[first:first + 500]))

    def used(self) -> int:
        return memory_of(self.node, "RssAnon")

    def count_answers(self, name: str, kind: int = A) -> int:
        labels = b"".join(bytes([len(label)]) + label.encode() for label in f"{name}.nesoi.internal".split("."))
        question = struct.pack(">6H", 1, 0, 1, 0, 0, 0) + labels + struct.pack(">BHH", 0, kind, 1)
        with socket.create_connection(("127.0.0.1", self.dns_port), LIMIT) as connection:
            connection.sendall(struct.pack(">H", len(question)) + question)
            with connection.makefile("rb") as received:
                return struct.unpack(">5H", received.read(10))[4]

    def test_labels_do_not_multiply_the_endpoints_in_dns(self) -> None:
        labels = [f"site{i}" for i in range(32)]
        endpoints = [{f"e{j}": f"{address(i * 50 + j)}:1" for j in range(50)} for i in range(40)]
        self.add({f"shop/h{i}": {"endpoints": own, "labels": labels} for i, own in enumerate(endpoints)})
        before = self.used()
        for label in labels:
            self.assertEqual(self.count_answers(f"_e7._tcp.shop.{label}.prefer", SRV), 40)
        self.assertLess(self.used() - before, 4 * MIB)

    def test_dns_finds_the_few_hosts_that_differ_from_many(self) -> None:
        common = {"endpoints": {"http": "10.0.0.1:80"}, "labels": ["eu"]}
        self.add({f"shop/h{i}": common for i in range(500)})
        self.add({"shop/v6": {"endpoints": {"admin": "[fd00::1]:81"}, "labels": ["eu"]},
                  "shop/us": {"endpoints": {"admin": "[fd00::2]:81", "http": "10.0.0.2:80"}}})
        for name, kind, count in (("shop.srv", A, 2), ("shop.eu.prefer", A, 1), ("shop.eu.prefer", AAAA, 1),
                                  ("_admin._tcp.shop.eu.prefer", SRV, 1), ("shop.asia.prefer", AAAA, 2)):
            self.assertEqual(self.count_answers(name, kind), count, name)
        self.send(204, self.node, "DELETE", "/srv/shop/v6")
        self.assertEqual(self.count_answers("shop.eu.prefer", AAAA), 0)
        self.assertEqual(self.count_answers("_admin._tcp.shop.eu.prefer", SRV), 1)

    def test_a_label_keeps_its_hosts_while_it_becomes_common_and_rare(self) -> None:
        names = [f"h{i:02}" for i in range(20)]
        self.add({"shop/other": {"endpoints": {}}})
        tags = []
        for count, name in enumerate(names, 1):
            self.node.put(f"/srv/shop/{name}", {"endpoints": {}, "labels": [name, "eu"]})
            response = self.send(200, self.node, "GET", "/srv/shop?prefer=eu")
            self.assertEqual(list(response.json()), names[:count])
            tags.append(response.fields["ETag"])
        for count in range(len(names) - 1, 0, -1):
            self.send(204, self.node, "DELETE", f"/srv/shop/{names[count]}")
            response = self.send(200, self.node, "GET", "/srv/shop?prefer=eu")
            self.assertEqual((list(response.json()), response.fields["ETag"]), (names[:count], tags[count - 1]))

    def test_views_of_small_services_are_small(self) -> None:
        self.add({f"s{i}/h": {"endpoints": {"http": f"{address(i)}:80"}} for i in range(2000)})
        before = self.used()
        for i in range(2000):
            self.assertEqual([self.count_answers(f"s{i}.{view}") for view in ("srv", "service")], [1, 1])
        self.assertLess(self.used() - before, 6 * MIB)
        for query in "", "?pretty":
            node = self.node.get(f"/v1/catalog/node/h{query}")
            self.assertEqual((node["Node"]["Address"], len(node["Services"])), ("10.0.0.0", 2000))

    def test_many_clients_read_large_lists_with_different_queries(self) -> None:
        tags = [f"t{i}" for i in range(8)]
        self.add({f"shop/h{i}": {"endpoints": {"metrics": f"{address(i)}:80"}, "tags": [*tags, f"{i}=" + "x" * 1000]}
                  for i in range(1500)})
        before = self.used()

        def read(tag: str) -> list[int]:
            targets = f"/v1/health/service/shop?tag={tag}", "/discovery/prometheus", f"/srv/shop?after={tag[1]}"
            return [len(self.send(200, self.node, "GET", target).json()) for target in targets]

        with ThreadPoolExecutor(len(tags)) as clients:
            self.assertEqual(list(clients.map(read, tags)), [[1500] * 3] * len(tags))
        self.assertLess(self.used() - before, 20 * MIB)

    def test_a_list_across_services_is_refused_without_memory_for_it(self) -> None:
        self.add({f"s{i}/h": {"endpoints": {"http": "10.0.0.1:80"}, "tags": ["x" * 100_000]} for i in range(150)})
        self.assertEqual(self.send(503, self.node, "GET", "/v1/catalog/services").json()["subtype"], "memory")
        self.assertEqual(len(self.node.get("/v1/health/service/s7")), 1)

    def test_only_the_scalars_of_a_large_host_are_tags_and_meta(self) -> None:
        host = {"endpoints": {"metrics": "10.0.0.1:80"}, "meta": {"a\n": 'b"', "n": 1, "list": [0] * 200_000}}
        self.add({"shop/h": host | {"tags": ["\t", True, None, ["nested"]]}})
        service = self.node.get("/v1/health/service/shop")[0]["Service"]
        self.assertEqual((service["Meta"], service["Tags"]), ({"a\n": 'b"', "n": "1"}, ["\t", "true"]))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Large responses come in parts, from one state."""

import json
import socket

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT
from support.transfers import TransferTest, applications

LARGE = applications(300, "x" * 100_000)  # More than the kernel buffers for a client that does not read.


@needs("long")
class LargeResponses(TransferTest):
    def test_show_one_moment(self) -> None:
        node = self.start_node()
        self.fill(node, LARGE)
        expected = self.send(200, node, "GET", "/app")
        export, collection = (self.begin(node, "GET", target).getresponse() for target in ("/export", "/app"))
        node.put("/app/a000299", {"config": "changed"})
        node.put("/app/z", {"config": "new"})
        self.send(204, node, "DELETE", "/app/a000298")
        self.assertEqual(export.headers["Transfer-Encoding"], "chunked")
        self.assertTrue(json.load(export)["resources"] == LARGE)
        self.assertEqual(collection.headers["ETag"], expected.fields["ETag"])
        self.assertTrue(collection.read() == expected.body)

    def test_work_with_pages_conditions_and_the_next_request(self) -> None:
        node = self.start_node()
        self.fill(node, LARGE)
        connection = self.begin(node, "GET", "/app?limit=200")
        page = connection.getresponse()
        self.assertIn("after=a000199", page.headers["Link"])
        self.assertEqual(len(json.load(page)), 200)
        connection.request("GET", "/app?limit=200", headers={"If-None-Match": page.headers["ETag"]})
        self.assertEqual(connection.getresponse().status, 304)
        self.assertEqual(self.send(200, node, "HEAD", "/export").body, b"")

    def test_list_services_like_a_page_does(self) -> None:
        node = self.start_node()
        services = {f"{'s' * 100}{suffix}": [f"{i:0120}" for i in range(7000)] for suffix in ("", "-b", "a")}
        self.fill(node, {f"/srv/{service}/{host}": {"endpoints": {}, "name": host}
                         for service, hosts in services.items() for host in hosts})
        whole, page = (self.send(200, node, "GET", target) for target in ("/srv", "/srv?limit=3"))
        self.assertEqual((whole.fields["Transfer-Encoding"], whole.fields["ETag"]), ("chunked", page.fields["ETag"]))
        self.assertTrue(whole.json() == {service: {"hosts": hosts} for service, hosts in services.items()})
        self.assertTrue(whole.body == page.body)

    def test_reach_each_client_of_a_long_poll(self) -> None:
        node = self.start_node()
        self.fill(node, LARGE)
        fields = {"If-None-Match": self.send(200, node, "HEAD", "/app").fields["ETag"], "Prefer": "wait=300"}
        waiting = [self.begin(node, "GET", "/app", fields=fields) for _ in range(3)]
        node.put("/app/z", {"config": 1})
        self.assertEqual([len(json.load(connection.getresponse())) for connection in waiting], [301] * 3)

    def test_end_with_the_connection_in_http_10(self) -> None:
        node = self.start_node()
        self.fill(node, LARGE)
        with socket.create_connection(("127.0.0.1", node.port), LIMIT) as client, client.makefile("rb") as stream:
            client.sendall(b"GET /export HTTP/1.0\r\n\r\n")
            self.assertTrue(json.loads(stream.read().partition(b"\r\n\r\n")[2])["resources"] == LARGE)

    def test_too_many_are_refused_before_they_begin(self) -> None:
        node = self.start_node("--max-output-buffered", "20M")
        self.fill(node, LARGE)
        connections = [self.begin(node, "GET", "/export") for _ in range(16)]  # They race on several threads.
        responses = sorted((connection.getresponse() for connection in connections), key=lambda one: one.status)
        self.assertEqual([response.status for response in responses], [200] * 3 + [503] * 13)
        self.assertEqual(self.send(503, node, "GET", "/export").fields["Retry-After"], "1")
        self.send(200, node, "GET", "/export?path=/app/a000000")
        self.assertTrue(json.load(responses[0])["resources"] == LARGE)
        for one in *responses, *connections:
            one.close()
        eventually("there is room again", lambda: node.request("GET", "/export")[0] == 200)

    def test_export_is_ordered_by_path(self) -> None:
        node = self.start_node()
        for name in ("a", "a-b", "a.b", "a0"):
            node.put(f"/app/{name}", {"config": 1})
            for host in ("h", "z"):
                node.put(f"/srv/{name}/{host}", {"endpoints": {}})
            for root in ("app", "srv"):
                node.put(f"/{root}/{name}/web-hooks/h", {"endpoint": "http://127.0.0.1:1/"})
        export = self.send(200, node, "GET", "/export")
        paths = list(export.json()["resources"])
        self.assertEqual((len(paths), paths), (20, sorted(paths)))
        self.assertEqual(int(export.fields["Content-Length"]), len(export.body))

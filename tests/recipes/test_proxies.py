# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs nginx and HAProxy with the configurations of docs/operating/proxies.md in front of three nodes from --init."""

import contextlib
import gzip
import http.client
import json
import re
import shutil
import ssl
import time
from pathlib import Path

from support.clocks import clock_ahead
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Node, free_port
from support.recipes import LOOPBACK, ROOT, listens, program, recipe
from support.setups import FolderNode
from support.situations import NGINX, SituationTest, addresses

FOR_NODES = ("catch-up", "compare", "history", "hooks", "leave", "secret-keys", "status", "writes")


class ProxyTests:
    """What each proxy must do. A subclass has start_proxy()."""

    def setUp(self):
        super().setUp()
        self.nodes = self.start_production_cluster()
        self.certificate = self.make_certificate("nesoi.example.pem", "nesoi.example.key")
        self.context = ssl.create_default_context(cafile=self.certificate)
        self.use_new_proxy(self.nodes[0].certificate)
        eventually("the proxy has a node", lambda: self.request("GET", "/config/readyz").status == 200)

    def start_production_cluster(self) -> list[FolderNode]:
        nodes = [FolderNode(self.nesoid, self.folder / f"node{number}") for number in (1, 2, 3)]
        self.shell(f"nesoid --init {','.join(node.address for node in nodes)} --dir node1")
        self.token = json.loads((self.folder / "node1/admin.context").read_text())["token"]
        for node in nodes[1:]:
            self.shell(f"nesoid --join node1/nesoi.join --port {node.port} --dir {node.folder.name}")
        for node in nodes:
            node.token = self.token
            self.addCleanup(node.kill)
            node.start("/livez")
        eventually("the nodes are ready", lambda: all(node.request("GET", "/readyz")[0] == 200 for node in nodes))
        self.await_members(nodes)
        return nodes

    def use_new_proxy(self, authority: Path, **environment: str) -> None:
        shutil.copyfile(authority, self.folder / "nesoi-ca.pem")
        self.port = free_port()
        self.url = f"https://{LOOPBACK}:{self.port}/config"
        self.environment |= {"NESOI_NODE": self.url, "NESOI_CA": str(self.certificate), "NESOI_TOKEN": self.token}
        self.start_proxy(self.nodes, **environment)
        eventually("the proxy listens", lambda: listens(self.port))

    def send(self, method: str, path: str, document: object = None, **fields: str) -> http.client.HTTPSConnection:
        connection = http.client.HTTPSConnection(LOOPBACK, self.port, timeout=LIMIT, context=self.context)
        self.enterContext(contextlib.closing(connection))
        fields.setdefault("Authorization", f"Bearer {self.token}")
        connection.request(method, path, None if document is None else json.dumps(document),
                           {name.replace("_", "-"): value for name, value in fields.items()})
        return connection

    def request(self, method: str, path: str, document: object = None, **fields: str) -> http.client.HTTPResponse:
        response = self.send(method, path, document, **fields).getresponse()
        response.body = response.read()
        return response

    def put_shop(self, config: object, **fields: str) -> http.client.HTTPResponse:
        return self.request("PUT", "/config/app/shop", {"name": "shop", "config": config}, **fields)

    def chosen_node(self) -> Node:
        chosen = json.loads(self.request("GET", "/config/cluster").body)["self"]["id"]
        return next(node for node in self.nodes if node.get("/cluster")["self"]["id"] == chosen)

    def test_a_client_stays_with_its_node_and_loses_no_request_with_it(self):
        chosen = self.chosen_node()
        self.assertEqual({self.chosen_node() for _ in range(10)}, {chosen})
        for _, hosts in self.situations(sorted(self.nodes, key=lambda node: node != chosen)):
            self.assertIn(self.put_shop(len(hosts)).status, (200, 201))
            self.assertEqual(sorted(json.loads(self.request("GET", "/config/srv/shop?alive=true").body)), hosts)

    def test_each_request_needs_its_own_token(self):
        self.assertEqual(self.put_shop(1).status, 201)
        self.assertEqual(self.put_shop(2, Authorization="").status, 401)

    def test_nodes_of_another_ca_get_no_request(self):
        self.shell("nesoid --init localhost --dir other")
        self.use_new_proxy(self.folder / "other/ca.pem")
        self.assertIn(self.put_shop(1).status, (502, 503))
        self.assertEqual([node.get("/app") for node in self.nodes], [{}] * 3)

    @needs("faketime")
    def test_the_certificates_of_release_0_4_0_are_accepted(self):
        released = ROOT / "tests/daemon/released/0.4.0/init"
        for node in self.nodes:
            for name in "key.pem", "cert.pem":
                shutil.copyfile(released / name, node.folder / name)
            node.await_certificate()
        start = self.shell("openssl x509 -in node1/cert.pem -noout -startdate").strip().partition("=")[2]
        offset = ssl.cert_time_to_seconds(start) + 86400 - int(time.time())  # They are valid at that time.
        clock = clock_ahead(0) | {"FAKETIME": f"{offset:+}"}
        clock["LD_PRELOAD"] += " libc.so.6"  # For its malloc(). Debian 13's HAProxy hangs with jemalloc and faketime.
        self.use_new_proxy(released / "ca.pem", **clock)
        self.assertEqual(self.put_shop(1).status, 201)

    def test_links_lead_through_the_proxy(self):
        for fields in ({}, {"X-Forwarded-Proto": "http", "X-Forwarded-Host": "other", "X-Forwarded-Prefix": "/other"}):
            links = self.request("GET", "/config/app/a", **fields).headers["Link"]
            self.assertIn(f"<{self.url}/app/a/web-hooks>", links)
        hook = {"name": "h", "endpoint": f"http://{LOOPBACK}:{free_port()}/"}
        self.assertIn(self.request("POST", "/config/app/a/web-hooks", hook).headers["Location"],
                      ("/config/app/a/web-hooks/h", f"{self.url}/app/a/web-hooks/h"))

    def test_events_and_long_polls_arrive_with_the_change(self):
        tag = self.put_shop(1).headers["ETag"]
        events = self.send("GET", "/config/events?path=/app/shop", Accept_Encoding="gzip").getresponse()
        self.assertEqual(events.readline(), b"retry: 2000\n")
        waiting = self.send("GET", "/config/app/shop", Prefer="wait=300", If_None_Match=tag)
        changed = self.put_shop(2)
        self.assertEqual(waiting.getresponse().read(), changed.body)
        event = next(line for line in events if line.startswith(b'data: {"'))
        self.assertEqual(json.loads(event.removeprefix(b"data: "))["uri"], f"{self.url}/app/shop")

    def test_tags_of_compressed_responses_are_accepted(self):
        stored = self.put_shop(["text"] * 1000)
        packed = self.request("GET", "/config/app/shop", Accept_Encoding="gzip")
        self.assertEqual(gzip.decompress(packed.body), stored.body)
        tag = packed.headers["ETag"]
        self.assertRegex(tag, "^W/")  # The proxy has changed it.
        self.assertEqual(self.request("GET", "/config/app/shop", If_None_Match=tag, Prefer="wait=1").status, 304)
        self.assertEqual(self.put_shop(2, If_Match=tag).status, 200)
        self.assertEqual(self.put_shop(3, If_Match=tag).status, 412)

    def test_a_large_import_passes(self):
        node = self.chosen_node()
        for number in range(4):
            node.put(f"/app/large{number}", {"config": "x" * 500_000})
        self.shell("nesoi export >all.json")
        node.request("DELETE", "/app/large0")
        self.assertIn("created /app/large0", self.shell("nesoi import all.json"))

    def test_each_route_passes_unless_it_is_for_nodes(self):
        passed = {}
        for template, operations in self.nodes[0].get("/openapi.json")["paths"].items():
            path = "/config" + re.sub(r"\{\w+\}", "0123456789abcdef", template)
            for method in operations.keys() & {"get", "put", "patch", "post", "delete"}:
                response = self.request(method.upper(), path, Authorization="")  # Without a token, nothing changes.
                passed[method, template] = response.headers.get_content_type() != "text/html"
        self.assertGreater(len(passed), 100)
        self.assertEqual({route for route, has_passed in passed.items() if not has_passed},
                         {("post", f"/cluster/{name}") for name in FOR_NODES})

    def test_the_commands_for_the_cluster_pass(self):
        self.shell("nesoi voters set")
        eventually("the voters are declared", lambda: all(node.get("/cluster").get("voters") for node in self.nodes))
        self.assertIn("There is no node with this id", self.shell("! nesoi members --remove 0123456789abcdef 2>&1"))

    def test_requests_for_nodes_only_are_denied(self):
        for path in ("/config/cluster/leave", "/config/%63luster/leave", "/cluster/leave", "/config//cluster/leave",
                     "/config/./cluster/leave", "/config/app/../cluster/leave", "/config/cluster/compare",
                     "/config/cluster/members/../leave", "/config/cluster/members/..%2Fleave",
                     "/config/cluster/voters/../leave"):
            self.assertEqual(self.request("POST", path).status // 100, 4, path)
        for node in self.nodes:
            self.assertEqual(node.request("GET", "/readyz")[0], 200)


@needs("nginx", "openssl")
class Nginx(ProxyTests, SituationTest):
    def start_proxy(self, nodes: list[Node], **environment: str) -> None:
        text = recipe("operating/proxies.md", "nginx", replace=addresses(nodes) | {
            "listen 443": f"listen {LOOPBACK}:{self.port}", "/etc/ssl": self.folder})
        (self.folder / "nginx.conf").write_text(NGINX % text)
        self.run_beside(program("nginx"), "-e", "stderr", "-p", self.folder, "-c", "nginx.conf",
                        "-g", "daemon off; master_process off;", environment=environment)


@needs("haproxy", "openssl")
class HAProxy(ProxyTests, SituationTest):
    def start_proxy(self, nodes: list[Node], **environment: str) -> None:
        self.shell("mkdir -p haproxy; cat nesoi.example.pem nesoi.example.key >haproxy/nesoi.example.pem")
        (self.folder / "haproxy.cfg").write_text(recipe("operating/proxies.md", "HAProxy", replace=addresses(nodes) | {
            ":443": f"{LOOPBACK}:{self.port}", "/etc/ssl": self.folder, "/etc": self.folder}))
        self.run_beside(program("haproxy"), "-db", "-f", "haproxy.cfg", environment=environment)

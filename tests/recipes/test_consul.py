# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The view of Consul's API (docs/guides/consul.md): its responses, and the recipes for HAProxy and Python."""

import base64
import contextlib
import http.client
import json
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Node, clean_environment, free_port
from support.recipes import HOST_COUNTS, LOOPBACK, RecipeTest, fetch, program, recipe


def host_at(port: int, **attributes: object) -> dict:
    return {"endpoints": {"http": f"http://{LOOPBACK}:{port}/"}, **attributes}


def waiting_reads(node: Node) -> int:
    return int(re.search(rb"\nnesoi_waiting_reads (\d+)", node.request("GET", "/metrics")[1])[1])


class ConsulTest(RecipeTest):
    def key_options(self) -> list[object]:
        key = self.folder / "cluster.key"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True, capture_output=True,
                       env=clean_environment())
        return ["--cluster-key-file", key]

    def new_token(self, nodes: list[Node], name: str, allow: dict[str, str]) -> str:
        secret = nodes[0].put(f"/tokens/{name}", {"allow": allow})["token"]
        eventually("all nodes have the token",
                   lambda: all(node.request("GET", f"/tokens/{name}")[0] == 200 for node in nodes))
        return secret

    def start_proxy(self, nodes: list[Node]) -> int:
        """Returns the port of the manual's HAProxy."""
        port = free_port()
        addresses = {f"10.0.0.{number}:6553": f"{LOOPBACK}:{node.port}" for number, node in enumerate(nodes, 1)}
        file = self.folder / f"haproxy-{port}.cfg"
        file.write_text(recipe("guides/consul.md", "One address for all nodes",
                               replace=addresses | {"127.0.0.1:8500": f"{LOOPBACK}:{port}"}))
        self.run_beside(program("haproxy"), "-db", "-f", file)
        eventually("HAProxy has started", lambda: fetch(port, "/livez")[0] == 200)
        return port

    def kill_watched_node(self, nodes: list[Node]) -> None:
        """Kills a node on which a blocking query waits, and removes it from the list."""
        watched = []

        def find() -> list[Node]:
            watched.extend(node for node in nodes if waiting_reads(node) > 0)
            return watched

        eventually("a query waits", find)
        watched[0].kill()
        nodes.remove(watched[0])


class OneNodeTest(ConsulTest):
    node: Node

    def ask(self, path: str, method: str = "GET", body: bytes | None = None, node: Node | None = None,
            fields: dict[str, str] | None = None) -> tuple[int, http.client.HTTPMessage, bytes]:
        with contextlib.closing(http.client.HTTPConnection(LOOPBACK, (node or self.node).port, timeout=LIMIT)) as link:
            link.request(method, path, body, fields or {})
            response = link.getresponse()
            return response.status, response.headers, response.read()

    def read(self, path: str, **options):
        status, _, body = self.ask(f"/v1/{path}", **options)
        self.assertEqual(status, 200, body)
        return json.loads(body)

    def index_of(self, path: str, **options) -> int:
        return int(self.ask(f"/v1/{path}", **options)[1]["X-Consul-Index"])

    def instances(self, query: str = "", **options) -> list[str]:
        return [entry["Node"]["Node"] for entry in self.read(f"health/service/shop{query}", **options)]

    def values(self, prefix: str) -> dict[str, bytes | None]:
        return {entry["Key"]: entry["Value"] and base64.b64decode(entry["Value"])
                for entry in self.read(f"kv/{prefix}?recurse")}

    def block(self, *paths: str, **options) -> list:
        """Starts blocking queries with the present indexes, and returns the futures of their responses."""
        pool = ThreadPoolExecutor(len(paths))
        self.addCleanup(pool.shutdown, wait=False)
        targets = [f"/v1/{path}{'&' if '?' in path else '?'}index={self.index_of(path, **options)}" for path in paths]
        futures = [pool.submit(self.ask, target, **options) for target in targets]
        eventually("the queries wait", lambda: waiting_reads(self.node) == len(paths))
        return futures


class OpenNode(OneNodeTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_node()

    def test_host_is_an_instance(self):
        self.node.put("/srv/shop/web1", {"endpoints": {"admin": "a:1", "http": "http://[::1]:8080/x"},
                                         "tags": ['a"b', 2, {}], "meta": {"zone": "é", "size": 3, "deep": []}})
        entry, = self.read("health/service/shop")
        expected = {"ID": "shop:web1", "Address": "::1", "Port": 8080, "Tags": ['a"b', "2"],
                    "Meta": {"zone": "é", "size": "3"}}
        self.assertEqual({key: entry["Service"][key] for key in expected}, expected)
        listed, = self.read("catalog/service/shop")
        self.assertEqual({key: listed[f"Service{key}"] for key in expected}, expected)
        self.assertEqual([(check["Status"], check["Output"]) for check in entry["Checks"]], [("passing", "[::1]:8080")])
        for path in ("health/checks/shop", "health/node/web1", "health/state/any", "health/state/passing"):
            self.assertEqual(self.read(path), entry["Checks"])
        self.assertEqual(self.read("catalog/services"), {"shop": ["2", 'a"b']})
        self.assertEqual(self.read("catalog/nodes?pretty"), [entry["Node"]])
        self.assertEqual(self.read("catalog/node/web1"),
                         {"Node": entry["Node"], "Services": {"shop:web1": entry["Service"]}})
        self.assertIsNone(self.read("catalog/node/web2"))

    def test_https_endpoint_is_secure_for_spring(self):
        for attributes, expected in (({}, {"secure": "true"}), ({"meta": {"a": 1}}, {"a": "1", "secure": "true"}),
                                     ({"meta": {"secure": False}}, {"secure": "false"})):
            self.node.put("/srv/shop/web1", {"endpoints": {"http": "https://a.example/"}, **attributes})
            self.assertEqual(self.read("health/service/shop")[0]["Service"]["Meta"], expected)

    def test_service_is_found_in_any_case(self):
        waiting, = self.block("catalog/service/SHOP")
        self.node.put("/srv/shop/lower", host_at(1))
        self.assertEqual(json.loads(waiting.result()[2])[0]["ServiceID"], "shop:lower")
        self.node.put("/srv/Shop/upper", host_at(1))
        for name, host in ("shop", "lower"), ("Shop", "upper"), ("SHOP", "lower"):
            self.assertEqual([check["Node"] for check in self.read(f"health/checks/{name}")], [host])

    def test_invalid_name_has_no_instances_and_unknown_parameter_is_ignored(self):
        self.node.put("/srv/shop/web1", host_at(1))
        for path in "health/service/shop/web1", "catalog/service/a%20b", "health/checks/a:b":
            self.assertEqual(self.read(path), [])
        self.assertEqual(self.instances("?merge-central-config&other=1"), ["web1"])

    def test_refused_writes_are_logged_once_a_minute(self):
        for _ in range(3):
            self.assertEqual(self.ask("/v1/agent/service/register?token=hidden", "PUT")[0], 400)
        log = (self.folder / f"{self.node.port}.log").read_text()
        self.assertEqual(len(re.findall(r"Refused a write to /v1/agent/service/register from .*nesoi run", log)), 1)
        self.assertNotIn("hidden", log)

    def test_other_key_of_the_application_does_not_end_a_blocking_query(self):
        self.node.put("/app/shop", {"config": {"db": {"a": 1}, "b": 1}})
        paths = ("kv/config/shop/db/a", "kv/config/shop/db/?recurse")
        waiting = self.block(*paths)
        for b in range(2, 5):
            self.node.put("/app/shop", {"config": {"db": {"a": 1}, "b": b}})
        self.node.put("/app/shop", {"config": {"db": {"a": 2}}})
        self.assertEqual([json.loads(future.result()[2])[0]["Value"] for future in waiting], ["Mg=="] * 2)

    def test_endpoint_needs_a_port(self):
        self.node.put("/srv/shop/none", {"endpoints": {"http": "db.example"}})
        self.node.put("/srv/shop/other", {"endpoints": {"a": "db.example", "b": "db.example:5432", "c": "x:1"}})
        self.assertEqual([(entry["ServiceID"], entry["ServicePort"]) for entry in self.read("catalog/service/shop")],
                         [("shop:other", 5432)])

    def test_list_has_the_last_version_of_each_host(self):
        self.node.put("/srv/shop/same", host_at(9))
        for host, expected in ((host_at(1, tags=["a"]), [(1, ["a"])]), (host_at(2), [(2, [])]),
                               ({"endpoints": {"http": "db.example"}}, []), (host_at(3, tags=["b"]), [(3, ["b"])])):
            self.node.put("/srv/shop/web1", host)
            self.assertEqual([(one["ServicePort"], one["ServiceTags"]) for one in self.read("catalog/service/shop")],
                             [(9, []), *expected])

    def test_tags_and_state_select_instances(self):
        self.node.put("/srv/shop/both", host_at(1, tags=["a", "B"]))
        self.node.put("/srv/shop/dead", host_at(2, tags=["a"], ttl=0.2))
        eventually("the host is critical", lambda: self.read("health/state/critical"))
        for query, expected in {"": ["both", "dead"], "?passing": ["both"], "?passing=false": ["both", "dead"],
                                "?tag=a": ["both", "dead"], "?tag=a&tag=b": ["both"], "?tag=c": [],
                                "?stale&consistent=&near=_agent&dc=dc1&filter=&index=-1": ["both", "dead"],
                                "?max_stale=5s": ["both", "dead"]}.items():
            self.assertEqual(self.instances(query), expected, query)

    def test_host_out_of_service_is_in_no_response(self):
        empty = {"health/service/shop": [], "health/checks/shop": [], "health/state/any": [], "health/node/web1": [],
                 "catalog/services": {}, "catalog/service/shop": [], "catalog/nodes": [], "catalog/node/web1": None}
        for ttl, state in ((1000, "passing"), (0.2, "critical")):
            self.node.put("/srv/shop/web1", host_at(1, ttl=ttl))
            eventually(f"the host is {state}", lambda: self.read(f"health/state/{state}"))
            waiting = self.block(*empty)
            self.assertEqual(self.node.request("PUT", "/srv/shop/web1/maintenance")[0], 201)
            self.assertEqual([json.loads(future.result()[2]) for future in waiting], list(empty.values()))
            waiting = self.block(*empty)
            self.assertEqual(self.node.request("DELETE", "/srv/shop/web1/maintenance")[0], 204)
            self.assertTrue(all(json.loads(future.result()[2]) for future in waiting))

    def test_only_a_change_ends_a_blocking_query(self):
        self.node.put("/srv/shop/web1", host_at(1111, ttl=1000))
        waiting = self.block("health/service/shop", "health/state/any", "catalog/service/shop")
        for _ in range(5):
            self.node.put("/srv/shop/web1", host_at(1111, ttl=1000))
        self.node.put("/app/shop", {"config": {}})
        self.node.put("/srv/shop/web1", host_at(2222, ttl=1000))
        for future in waiting:
            self.assertRegex(future.result()[2], rb'"(Service)?Port":2222|:2222"')

    def test_expiry_and_return_end_a_blocking_query(self):
        self.node.put("/srv/shop/web1", host_at(1, ttl=1))
        path, index, states = "/v1/health/checks/shop", 0, []
        while "critical" not in states:
            _, fields, body = self.ask(f"{path}?index={index}")
            index, states = fields["X-Consul-Index"], [*states, json.loads(body)[0]["Status"]]
        self.assertIn(states, (["passing", "critical"], ["critical"]))
        waiting, = self.block("health/checks/shop")
        eventually("a heartbeat ends it", lambda: self.node.put("/srv/shop/web1", host_at(1, ttl=1)) and waiting.done())
        self.assertEqual(json.loads(waiting.result()[2])[0]["Status"], "passing")

    def test_index_grows_and_stays_after_the_wait(self):
        index = 0
        for port in range(1, 21):
            self.node.put("/srv/shop/web1", host_at(port))
            index, earlier = self.index_of(f"health/service/shop?index={index}"), index
            self.assertGreater(index, earlier)
        self.assertEqual(self.index_of(f"health/service/shop?index={index}&wait=0m0.05s"), index)
        self.assertLess(self.index_of(f"health/service/shop?index={2 ** 64 - 1}"), 2 ** 53)
        self.assertNotEqual(self.index_of("kv/config/a/?recurse"), self.index_of("kv/config/b/?recurse"))

    def test_values_are_keys(self):
        config = {"db": {"url": 'a "b"', "pool": 10, "on": True}, "db/url": "second", "list": [1, {"x": None}],
                  "none": {}, "ü ?%": ""}
        self.node.put("/app/shop", {"config": config})
        self.node.put("/app/shop2", {"config": "text"})
        self.assertEqual(self.values("config/shop/"), {
            "config/shop/db/url": b'a "b"', "config/shop/db/pool": b"10", "config/shop/db/on": b"true",
            "config/shop/list/0": b"1", "config/shop/list/1/x": None, "config/shop/none/": None,
            "config/shop/ü ?%": None})
        self.assertEqual(self.read("kv/?keys&separator=/"), ["app/", "config/"])
        self.assertEqual(self.read("kv/config/sh?keys&separator=/"), ["config/shop/", "config/shop2"])
        self.assertEqual(self.read("kv/config/shop/%C3%BC%20%3F%25")[0]["Key"], "config/shop/ü ?%")
        self.assertEqual(self.ask("/v1/kv/config%2Fshop%2Fdb%2Fpool?raw")[2], b"10")
        self.assertEqual(self.values("/config/shop/"), self.values("config/shop/"))
        for missing in ("config/shop/db", "config/shop", "config/bank/?recurse", "config/a%20b/?keys", "app/shop/x"):
            self.assertEqual(self.ask(f"/v1/kv/{missing}")[::2], (404, b""), missing)

    def test_file_comes_back_unchanged_also_for_a_profile(self):
        file = "# Größe\r\npool: 10\r\n".encode("utf-16")
        self.assertEqual(self.ask("/app/shop.dev/config?format=yaml", "PUT", file)[0], 201)
        self.assertEqual(self.values("app/"), {"app/shop.dev": file})
        self.assertEqual(self.values("config/shop,dev/"), {"config/shop,dev/data": file, "config/shop,dev/pool": b"10"})
        _, fields, body = self.ask("/v1/kv/app/shop.dev?raw")
        self.assertEqual((body, fields["X-Content-Type-Options"]), (file, "nosniff"))

    def test_blocking_query_follows_a_key(self):
        paths = ("kv/config/shop/a", "kv/config/shop/?recurse", "kv/?keys")
        waiting = self.block(*paths)
        self.node.put("/app/shop", {"config": {"a": 1}})
        self.assertEqual([future.result()[0] for future in waiting], [200] * 3)
        modified = self.read(paths[0])[0]["ModifyIndex"]  # Some clients send it as their index.
        self.assertEqual(self.index_of(f"{paths[0]}?index={modified}&wait=1ms"), modified)
        index = self.index_of(paths[0])
        self.assertGreaterEqual(index, modified)
        waiting, = self.block(paths[0])
        self.node.request("DELETE", "/app/shop")
        status, fields, _ = waiting.result()
        self.assertEqual(status, 404)
        self.assertGreater(int(fields["X-Consul-Index"]), index)

    def test_large_response_is_whole_and_too_large_one_is_refused(self):
        self.node.put("/app/large", {"config": {"k" * 5000: list(range(1000))}})
        self.assertEqual(len(self.read("kv/config/large/?keys")), 1000)
        self.node.put("/app/huge", {"config": {"k" * 500_000: list(range(10_000))}})
        status, _, body = self.ask("/v1/kv/config/huge/?recurse")
        self.assertEqual((status, json.loads(body)["type"]), (400, "urn:nesoi:problem:consul-too-large"))

    def test_agent_and_status_describe_the_cluster(self):
        address = f"{LOOPBACK}:{self.node.port}"
        eventually("the node leads", lambda: self.read("status/leader") == address)
        self.assertEqual(self.read("status/peers"), [address])
        agent = self.read("agent/self")
        self.assertEqual([agent["Config"]["Datacenter"]], self.read("catalog/datacenters"))
        self.assertEqual(f"{agent['Member']['Addr']}:{agent['Member']['Port']}", address)

    def test_only_allowed_web_pages_can_follow_an_index(self):
        node = self.start_node("--cors-origin", "http://page.example")
        page = {"Origin": "http://page.example", "Access-Control-Request-Method": "GET"}
        path = "/v1/catalog/services"
        self.assertIn("X-Consul-Token", self.ask(path, "OPTIONS", None, node, page)[1]["Access-Control-Allow-Headers"])
        self.assertIn("X-Consul-Index", self.ask(path, "GET", None, node, page)[1]["Access-Control-Expose-Headers"])
        self.assertNotIn("Access-Control-Allow-Origin", self.ask(path, fields=page)[1])

    def test_refusals_say_what_to_do(self):
        for request, advice in {
            "PUT kv/a?cas=0": "If-Match", "DELETE kv/a": "/app/NAME/config", "PUT session/create": "--elect",
            "GET session/list": "--elect", "PUT agent/service/register": "nesoi run", "GET agent/services": "catalog",
            "PUT agent/service/maintenance/a": "/srv/NAME/HOST/maintenance", "GET catalog/nodes?filter=a": "?tag",
            "GET catalog/nodes?node-meta=a:b": "?tag", "GET catalog/nodes?dc=dc2": "dc1", "GET kv/": "?keys",
            "GET catalog/nodes?peer=b": "leave it out", "GET catalog/nodes?index=x": "X-Consul-Index",
            "GET catalog/nodes?wait=5": "30s", "GET health/state/well": "passing", "GET health/service/": "name",
            "GET health/service/a?passing=perhaps": "true or false", "GET health%2Fstate/any": "slash",
        }.items():
            method, path = request.split()
            status, _, body = self.ask(f"/v1/{path}", method)
            self.assertEqual(status, 400, request)
            self.assertIn(advice, json.loads(body)["detail"], request)


class ManyHosts(OneNodeTest):
    """The lists span many chunks of a table, and the large ones are sent in parts."""

    PATHS = ["health/state/any", "health/service/big?passing", "catalog/service/big?tag=t1", "catalog/services",
             "catalog/nodes", "catalog/node/h7", "health/node/h7", "health/state/any?pretty"]

    def import_hosts(self, hosts: dict[str, dict]) -> None:
        resources = {path: {"name": path.rpartition("/")[2], **host} for path, host in hosts.items()}
        status, _, body = self.ask("/import", "POST", json.dumps({"nesoi_export": 1, "resources": resources}).encode())
        self.assertEqual(status, 200, body)

    def read_all(self) -> list:
        responses = [self.ask(f"/v1/{path}") for path in self.PATHS] + [self.ask("/discovery/prometheus?endpoint=http")]
        return [(status, fields["X-Consul-Index"], body) for status, fields, body in responses]

    def test_updated_lists_are_like_new_ones(self):
        self.node = self.start_node()
        hosts = {f"/srv/big/h{number}": host_at(1 + number, tags=[f"t{number % 3}"]) for number in range(5000)}
        hosts |= {f"/srv/s{number}/h7": host_at(1) for number in range(600)}
        self.import_hosts(hosts)
        before = self.read_all()
        self.assertEqual([len(json.loads(body)) for _, _, body in before],
                         [5600, 5000, 1667, 601, 5000, 2, 601, 5600, 5600])

        waiting = self.block("catalog/services", "health/service/big?passing")
        self.import_hosts({f"/srv/big/h{number}": host_at(9, tags=["t1"]) for number in range(2000, 5200)})
        for path in "/srv/big/h7", "/srv/big/h0", "/srv/s0/h7":
            self.assertEqual(self.node.request("DELETE", path)[0], 204)
        self.assertEqual(self.node.request("PUT", "/srv/big/h1/maintenance")[0], 201)
        self.assertNotIn("s0", json.loads(waiting[0].result()[2]))
        self.assertEqual(waiting[1].result()[0], 200)
        updated = self.read_all()
        self.assertEqual([len(json.loads(body)) for _, _, body in updated],
                         [5796, 5197, 3865, 600, 5198, 2, 599, 5796, 5797])
        self.assertTrue(all(old != new for old, new in zip(before, updated)))
        self.node.kill()
        self.node.start()
        self.assertTrue(self.read_all() == updated)  # assertEqual() would print megabytes.


class NodesWithKey(OneNodeTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.start_cluster(*self.key_options(), "--log-level", "debug")
        self.node = self.nodes[0]
        self.admin = {"X-Consul-Token": self.node.token}
        self.set_hosts(self.nodes, "shop", {"web1": host_at(1), "web2": host_at(2, tags=["hidden"])})

    def test_token_sees_what_it_sees_natively(self):
        self.node.put("/srv/bank/web1", host_at(3))
        for name in ("shop", "bank"):
            self.node.put(f"/app/{name}", {"config": {"a": 1}})
        allow = {"/srv/shop": "read", "/srv/shop/web2": "none", "/app/shop": "read"}
        secret = self.new_token(self.nodes, "shop", allow)
        token = {"X-Consul-Token": secret}
        for path in ("health/service/shop", "catalog/services", "catalog/nodes", "health/state/any", "kv/?keys",
                     "catalog/node/web1", "kv/config/?recurse"):
            for _ in range(2):  # The second time, both responses come from the cache.
                self.assertRegex(json.dumps(self.read(path, fields=self.admin)), "bank|web2|hidden")
                self.assertNotRegex(json.dumps(self.read(path, fields=token)), "bank|web2|hidden")
        self.assertEqual(self.instances(fields={"Authorization": f"Bearer {secret}"}), ["web1"])
        self.assertEqual(self.instances(f"?token={secret}"), ["web1"])
        for path in ("health/service/bank", "kv/app/bank", "kv/config/bank/", "kv/config/missing/a"):
            self.assertEqual(self.ask(f"/v1/{path}?token={secret}")[0], 403, path)
        self.assertEqual(self.ask("/v1/kv/config/bank/?recurse", fields=token)[0], 403)
        for path, fields in (("/v1/agent/self", {}), ("/v1/catalog/nodes", {"X-Consul-Token": "wrong"}),
                             ("/srv/shop", token), (f"/srv/shop?token={secret}", {})):
            self.assertEqual(self.ask(path, fields=fields)[0], 401, path)
        self.assertNotIn(secret, (self.folder / f"{self.node.port}.log").read_text())

        waiting, = self.block("health/service/shop", fields=token)
        self.node.put("/srv/shop/web2", host_at(4))
        self.node.request("DELETE", "/tokens/shop")
        self.assertEqual(waiting.result()[0], 503)

    def test_index_is_valid_on_all_nodes(self):
        index = self.index_of("health/service/shop", fields=self.admin)
        self.nodes[1].put("/srv/shop/web1", host_at(1))  # A heartbeat
        path = f"health/service/shop?index={index}&wait=20ms"
        self.assertEqual([self.index_of(path, node=node, fields=self.admin) for node in self.nodes], [index] * 3)
        self.node.put("/srv/shop/web3", host_at(3))
        for node in self.nodes:
            self.assertIn("web3", self.instances(f"?index={index}", node=node, fields=self.admin))


@needs("python-consul")
class Python(ConsulTest):
    @needs("haproxy")
    def test_recipe_follows_the_hosts(self):
        nodes = self.start_cluster(*self.key_options())
        token = self.new_token(nodes, "reader", {"/srv/shop": "read"})
        script = recipe("guides/consul.md", "Python", replace={"8500": self.start_proxy(nodes)})
        client = self.run_beside(sys.executable, "-c", script, environment={"CONSUL_HTTP_TOKEN": token})

        def follows(count: int) -> None:
            self.set_hosts(nodes, "shop", {f"web{number:03}": host_at(1000 + number) for number in range(count)})
            line = " ".join(f"{LOOPBACK}:{1000 + number}" for number in range(count))
            eventually(f"the script prints {count} hosts", lambda: client.log.read_text().splitlines()[-1:] == [line])

        for count in HOST_COUNTS:
            follows(count)
        self.kill_watched_node(nodes)
        follows(HOST_COUNTS[-1] - 1)

    def test_client_reads_everything_and_reports_refusals(self):
        node = self.start_node()
        node.put("/srv/shop/web1", host_at(8080, tags=["a"]))
        node.put("/app/shop", {"config": {"db": {"pool": 10}}})
        script = f"""if True:
            import consul
            client = consul.Consul(host="{LOOPBACK}", port={node.port}, consistency="consistent", dc="dc1")
            print(client.catalog.services()[1], client.catalog.service("shop", tag="a")[1][0]["ServicePort"])
            print(client.health.state("any")[1][0]["Status"], client.agent.self()["Config"]["Datacenter"])
            print(client.kv.get("config/shop/db/pool")[1]["Value"], client.kv.get("config/bank", recurse=True)[1])
            print(client.kv.get("config/shop/", keys=True, separator="/")[1])
            for write in (client.session.create, lambda: client.kv.put("a", "b"),
                          lambda: client.agent.service.register("shop")):
                try:
                    write()
                except consul.ConsulException as error:
                    print("only the read requests" in str(error))
        """
        result = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, timeout=LIMIT,
                                env=clean_environment())
        self.assertEqual(result.stdout.splitlines(), ["{'shop': ['a']} 8080", "passing dc1", "b'10' None",
                                                      "['config/shop/db/']", "True", "True", "True"], result.stderr)

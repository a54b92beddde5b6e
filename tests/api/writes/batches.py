# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""POST /batch: each request has its own condition, right, limits and result."""

import json
from concurrent.futures import ThreadPoolExecutor

from support.patience import eventually
from support.processes import Node
from support.schemas import SCHEMA, SHOP, SchemaTest, shop

OTHER_TAG = '"0000000000000001-0000000000000001"'
HOST = "/srv/shop/web1"


def get(path: str, **conditions: str) -> dict:
    return {"method": "GET", "path": path} | conditions


def put(path: str, document: object, **conditions: str) -> dict:
    return {"method": "PUT", "path": path, "body": json.dumps(document)} | conditions


def delete(path: str, **conditions: str) -> dict:
    return {"method": "DELETE", "path": path} | conditions


def put_application(name: str, config: object = 1, **conditions: str) -> dict:
    return put(f"/app/{name}", {"name": name, "config": config}, **conditions)


def exactly(pool: int) -> dict:
    return {"const": {"pool": pool}}


class BatchTest(SchemaTest):
    def batch(self, *requests: dict, query: str = "", **named) -> list[dict]:
        return self.ask(200, "POST", f"/batch{query}", {"requests": requests}, **named).json()["responses"]

    def statuses(self, *requests: dict, **named) -> list[int]:
        return [response["status"] for response in self.batch(*requests, **named)]


class Requests(BatchTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_node("--max-body", "1M")

    def test_responses_are_those_of_single_requests(self) -> None:
        text = '{"name": "shop", "config": {"z": 1.50, "a": "caf\u00e9 \\" \\\\ \\r\\n"}}'
        written, _ = self.batch({"method": "PUT", "path": SHOP, "body": text},
                                put(HOST, {"name": "web1", "endpoints": {}}), fields={"Nesoi-Reason": "moved"})
        single = self.ask(200, "GET", SHOP)
        self.assertIn(b'"z": 1.50,\n    "a": "caf\xc3\xa9 \\" \\\\ \\r\\n"', single.body)
        read = {"status": 200, "etag": single.fields["ETag"], "body": single.body.decode()}
        self.assertEqual(written, read | {"status": 201})
        self.assertEqual(self.batch(get(SHOP), delete(HOST)), [read, {"status": 204}])
        self.assertEqual(self.statuses(get(SHOP, if_none_match=read["etag"]), get(HOST)), [304, 404])
        self.assertEqual(self.node.get(f"{SHOP}/history")[0]["reason"], "moved")
        self.assertEqual(self.batch(), [])

    def test_refused_requests_do_not_stop_the_others(self) -> None:
        tags = [response["etag"] for response in self.batch(*map(put_application, "abcde"))]
        self.ask(201, "PUT", SCHEMA, exactly(1))
        self.assertEqual(self.statuses(
            put_application("a", 2, if_match=OTHER_TAG), put_application("b", 2, if_match=tags[1]),
            put_application("c", 2, if_none_match="*"), delete("/app/d", if_match=OTHER_TAG),
            delete("/app/e", if_match=tags[4]), put("/app/f", {"name": "f"}), put_application("g", "x" * (1 << 20)),
            put(SHOP, shop(2)), put_application("h", 2, if_none_match="*")),
            [412, 200, 412, 412, 204, 400, 413, 422, 201])
        self.assertEqual({name: document["config"] for name, document in self.node.get("/app").items()},
                         {"a": 1, "b": 2, "c": 1, "d": 1, "h": 2})

    def test_malformed_batch_does_nothing(self) -> None:
        good = put_application("a")
        for bad in (good, put_application("b", if_match=""), put_application("b") | {"If-Match": OTHER_TAG},
                    put_application("b") | {"if_match": None}, get("/app"), get("/tokens/ci"), get("/app/b/rollout"),
                    get("/app/b/web-hooks/mine"), get("/app/b") | {"method": "POST"}, get("/app/b") | {"body": ""}, 1):
            response = self.refused("bad-batch", 400, "POST", "/batch", {"requests": [good, bad]})
            self.assertRegex(response.json()["pointer"], "^/requests/1/")
        for body in (b"", b"[]", {"requests": [good], "dry_run": True}, {"requests": [0] * 100_000},
                     {"requests": [put_application(f"a{i}") for i in range(101)]}):
            self.refused("bad-batch", 400, "POST", "/batch", body)
        self.refused("bad-query", 400, "POST", "/batch?dry_run=true", {"requests": [good]})
        self.refused("bad-condition", 400, "POST", "/batch", {"requests": [good]}, fields={"If-Match": OTHER_TAG})

    def test_size_of_the_response_is_bounded(self) -> None:
        paths = [f"/app/a{i}" for i in range(19)]
        self.fill(self.node, {path: {"name": path[5:], "config": "x" * 1_000_000} for path in paths})
        self.assertEqual(self.statuses(*map(get, paths)), [200] * 17 + [413] * 2)

    def test_application_and_schema_are_judged_together(self) -> None:
        for pool, order in ((1, 1), (2, 1), (3, -1)):
            self.batch(*[put(SHOP, shop(pool)), put(SCHEMA, exactly(pool))][::order])
            self.assert_holds(self.node, {SHOP: shop(pool), SCHEMA: exactly(pool)})
        self.assertEqual(self.statuses(put(SHOP, shop(4)), put(SCHEMA, exactly(5))), [422, 422])
        self.assertEqual(self.statuses(put(SHOP, shop(4)), put(SCHEMA, exactly(4), if_match=OTHER_TAG)), [412, 422])
        self.assertEqual(self.statuses(put(SHOP, shop(4), if_match=OTHER_TAG), put(SCHEMA, exactly(4))), [412, 422])
        self.assert_holds(self.node, {SHOP: shop(3), SCHEMA: exactly(3)})
        self.assertEqual(self.statuses(put(SHOP, shop(4)), delete(SCHEMA)), [200, 204])
        self.assertEqual(self.statuses(put(SCHEMA, exactly(5)), delete(SHOP)), [201, 204])


class Rights(BatchTest):
    def test_each_request_needs_its_right(self) -> None:
        self.node = self.start_with_key()
        self.batch(put(SHOP, shop(1)), put(SCHEMA, exactly(1)), *map(put_application, "abc"))
        token = self.token("deployer", {SHOP: "write", SCHEMA: "read", "/app/a": "read", "/app/b": "read",
                                        "/app/c/schema": "write", "/app/new": "write"})
        self.assertEqual(self.statuses(get("/app/a"), delete("/app/b"), get("/app/c"), put("/app/c/schema", True),
                                       put_application("new"), put_application("other"), token=token),
                         [200, 403, 403, 403, 201, 403])
        reader = self.token("reader", {"/app/a": "read"})
        self.assertEqual(self.statuses(get("/app/a"), get("/app/b"), token=reader), [200, 403])
        self.assertEqual(self.statuses(put_application("a", 2), token=reader), [403])
        # A schema that the token may not write does not free the application from the stored one.
        self.assertEqual(self.statuses(put(SHOP, shop(2)), put(SCHEMA, True), token=token), [422, 403])


class Clusters(BatchTest):
    def test_leader_decides_each_condition(self) -> None:
        first = self.start_node()
        nodes = [first, self.start_node("--seed", f"127.0.0.1:{first.port}")]

        def is_led(node: Node) -> bool:
            response, = self.batch(put_application("probe", if_none_match=OTHER_TAG), node=node)
            members = node.get("/cluster")["members"]
            return response.get("decided_by") == "leader" and [one["state"] for one in members] == ["alive"] * 2

        eventually("both follow one leader", lambda: all(map(is_led, nodes))
                   and nodes[0].get("/cluster")["leader"] == nodes[1].get("/cluster")["leader"])
        requests = [put_application(f"a{i}", if_none_match="*") for i in range(100)]
        with ThreadPoolExecutor() as pool:
            results = list(pool.map(lambda node: self.batch(*requests, node=node), nodes))
        for pair in zip(*results):
            if all(response["decided_by"] == "leader" for response in pair):  # On a slow machine, a node may not wait.
                self.assertEqual(sorted(response["status"] for response in pair), [201, 412])
            else:
                self.assertIn(201, [response["status"] for response in pair])
        self.assertEqual(self.batch(put_application("b"), query="?copies=1", node=first)[0]["copies"], 1)

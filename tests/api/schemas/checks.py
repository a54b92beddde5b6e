# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Schemas: the resource, the checks of all writes, and POST /app/NAME/check."""

import json
import signal
from concurrent.futures import ThreadPoolExecutor

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Node
from support.schemas import CHECK, PATCH, SCHEMA, SHOP, SchemaTest, at_most, places, shop

POOL = {"required": ["pool"], "properties": {"pool": {"type": "integer", "maximum": 100}, "mode": {"enum": ["a", "b"]}}}


class Resource(SchemaTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_node()

    def test_comes_back_as_it_was_written(self) -> None:
        text = (b'{\n  "type": "object",\n  "updated_at": "2000-01-01 00:00:00.000000",\n  "properties": {\n'
                b'    "z": {\n      "minimum": 1.50,\n      "maximum": 1E3\n    },\n    "a": true\n  },\n'
                b'  "$comment": "caf\xc3\xa9"\n}\n')
        self.assertEqual(self.ask(201, "PUT", SCHEMA, text.replace(b"\n", b"")).body, text)
        for other in (text.replace(b"2000", b"2001"), b"true\n", b"false\n"):
            previous = self.ask(200, "GET", SCHEMA).body
            self.ask(200, "PUT", SCHEMA, other)
            self.assertEqual(self.ask(200, "GET", SCHEMA).body, other)
            self.assertEqual(self.ask(200, "GET", f"{SCHEMA}/history/previous").body, previous)
        self.node.kill()
        self.node.start()
        self.assertEqual(self.ask(200, "GET", SCHEMA).body, b"false\n")
        self.assertIn(b'nesoi_store_resources{kind="schema"} 1\n', self.ask(200, "GET", "/metrics").body)

    def test_what_is_no_supported_schema_is_refused(self) -> None:
        for body, kind in ((b"[]", "not-an-object"), (b"null", "not-an-object"), (b"true x", "not-an-object"),
                           (b"", "bad-json"), (b'{"a": 1, "a": 2}', "duplicate-key")):
            self.refused(kind, 400, "PUT", SCHEMA, body)
        for schema, pointer in (({"type": "text"}, "/type"), ({"$ref": "http://127.0.0.1:1/other"}, "/$ref"),
                                ({"items": {"$recursiveRef": "#"}}, "/items/$recursiveRef")):
            errors = self.refused("bad-schema", 400, "PUT", SCHEMA, schema).json()["errors"]
            self.assertEqual([error["pointer"] for error in errors], [pointer])

    def test_exists_without_its_application(self) -> None:
        self.ask(201, "PUT", SCHEMA, POOL)
        self.assertEqual(self.node.get("/app"), {})
        self.violates("PUT", SHOP, shop(101))
        self.ask(201, "PUT", SHOP, shop(100))
        self.ask(204, "DELETE", SHOP)
        self.violates("PUT", SHOP, shop(101))
        self.ask(204, "DELETE", SCHEMA)
        self.ask(201, "PUT", SHOP, shop(101))

    def test_change_wakes_only_those_who_wait_for_the_schema(self) -> None:
        tag = self.ask(201, "PUT", SHOP, shop(1)).fields["ETag"]
        events = self.begin(self.node, "GET", "/events?path=/app/").getresponse()
        of_application = self.begin(self.node, "GET", SHOP, None, {"If-None-Match": tag, "Prefer": "wait=300"})
        of_schema = self.begin(self.node, "GET", SCHEMA, None, {"Prefer": "wait=300"})
        eventually("both wait", lambda: b"\nnesoi_waiting_reads 2\n" in self.ask(200, "GET", "/metrics").body)
        self.ask(201, "PUT", SCHEMA, POOL)
        self.assertEqual(json.load(of_schema.getresponse()), POOL)
        self.assertIn(b'"path": "/app/shop/schema"', next(line for line in events if b'"path"' in line))
        self.ask(200, "PUT", SHOP, shop(2))
        self.assertEqual(json.load(of_application.getresponse())["config"], {"pool": 2})


@needs("long")
class Writes(SchemaTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_node()
        self.ask(201, "PUT", SHOP, shop(500))
        self.ask(200, "PUT", SHOP, shop(20))
        self.ask(201, "PUT", SCHEMA, POOL)

    def test_each_way_to_write_is_checked(self) -> None:
        old = self.ask(200, "GET", f"{SHOP}/history/previous").body
        for request in (("PUT", SHOP, shop(101)), ("PUT", f"{SHOP}?restore=true", old),
                        ("PUT", f"{SHOP}/config?format=yaml", b"pool: 101"),
                        ("PUT", f"{SHOP}/config?format=toml", b"pool = 101"),
                        ("PATCH", SHOP, {"config": {"pool": 101}})):
            self.assertEqual(places(self.violates(*request)), ["/config/pool maximum"])
        self.ask(200, "PATCH", SHOP, {"config": {"pool": 30}})
        self.ask(200, "PUT", f"{SHOP}/config?format=yaml", b"pool: 100")

    def test_violation_names_all_places_but_no_value(self) -> None:
        patches = {"canary": {"pool": 4242}, "web1": {"pool": None}, "web2": {"pool": 1}}
        response = self.violates("PUT", SHOP, shop(5, config={"pool": 5, "mode": "hunter2"}, **{"for": patches}))
        self.assertEqual(places(response),
                         ["/config required web1", "/config/mode enum", "/config/pool maximum canary"])
        self.assertNotRegex(response.body, rb"hunter2|4242")

    def test_list_that_is_cut_says_so(self) -> None:
        problem = self.violates("PUT", SHOP, shop(1, **{"for": {f"h{i}": {"pool": 101} for i in range(101)}})).json()
        self.assertEqual(len(problem["errors"]), 100)
        self.assertIn("may be more", problem["detail"])

    def test_patches_share_one_budget(self) -> None:
        document = shop(1, config={"pool": 1, "list": [0] * 10_000}, **{"for": {f"h{i}": {} for i in range(1000)}})
        [error] = self.refused("check-unfinished", 422, "PUT", SHOP, document).json()["errors"]
        self.assertIn("for", error)

    def test_formats_with_only_strings_have_numbers_and_booleans(self) -> None:
        for target in (f"{SHOP}/config?format={name}" for name in ("env", "properties", "ini")):
            self.ask(200, "PUT", target, b"pool=100")
            self.assertEqual(self.node.get(SHOP)["config"], {"pool": "100"})
            self.assertEqual(places(self.violates("PUT", target, b"pool=101")), ["/config/pool maximum"])
            self.assertIn("only strings", self.violates("PUT", target, b"pool=010").json()["detail"])
        self.violates("PUT", SCHEMA, {"properties": {"pool": {"type": "boolean"}}})
        self.violates("PUT", f"{SHOP}/config?format=yaml", b"pool: '100'")

    def test_each_yaml_document_is_checked_if_the_schema_wants_an_object(self) -> None:
        target = f"{SHOP}/config?format=yaml"
        self.ask(200, "PUT", SCHEMA, POOL | {"type": "object"})
        for text in (b"pool: 1\n---\n", b"---\n---\npool: 1\n---\nmode: a\n---\npool: 2\n"):
            self.assertNotIn("schema's rules", self.ask(200, "PUT", target, text).fields.get("Nesoi-Warning", ""))
        for text, expected in ((b"pool: 101\n---\n", ["/config/0/pool maximum"]),
                               (b"pool: 1\n---\n---\npool: 101\n", ["/config/2/pool maximum"]),
                               (b"pool: 1\n---\npool:\n", ["/config/1/pool type"]),
                               (b"mode: a\n---\nmode: b\n", ["/config/0 required"]),
                               (b"---\n---\n", ["/config type"]), (b"- pool: 1\n- pool: 2\n", ["/config type"])):
            self.assertEqual(places(self.violates("PUT", target, text)), expected)

    def test_rules_that_do_not_apply_cause_a_warning(self) -> None:
        def warning(*request) -> str:
            return self.ask(200, *request).fields.get("Nesoi-Warning", "")

        file = f"{SHOP}/config?format="
        for request, what in ((("PUT", file + "yaml", b""), "null."), (("PUT", SHOP, shop(1, config=[1])), "an array."),
                              (("PATCH", SHOP, {"config": 1}), "a number."),
                              (("PUT", file + "yaml", b"pool: 101\n---\n"), "an array of YAML documents."),
                              (("POST", f"{CHECK}?format=text", b"pool=1"), "a string."),
                              (("PUT", file + "text", b"pool=1"), "a string."),
                              (("PUT", SCHEMA, {"$ref": "#/$defs/a", "$defs": {"a": POOL}}), "a string.")):
            self.assertIn(f"rules for keys did not apply, because `config` is {what}", warning(*request))
        for resources in ({SHOP: shop(1, config="other")}, {SCHEMA: POOL}):
            for target in ("/import?dry_run=true", "/import"):
                self.assertIn(f"did not apply to {SHOP},",
                              warning("POST", target, {"nesoi_export": 1, "resources": resources}))
        for schema in ({"maxLength": 100}, POOL | {"type": ["object", "string"]}):
            self.assertEqual(warning("PUT", SCHEMA, schema), "")
        pair = [{"method": "PUT", "path": path, "body": json.dumps(body)}
                for path, body in ((SHOP, shop(1)), (SCHEMA, POOL))]
        self.assertEqual(warning("POST", "/batch", {"requests": pair}), "")
        self.assertEqual(warning("PUT", SHOP, shop(2)), "")

    def test_schema_of_an_array_gets_all_yaml_documents(self) -> None:
        target = f"{SHOP}/config?format=yaml"
        self.ask(200, "PUT", SCHEMA, {"type": ["array", "object"], "maxItems": 2, "items": POOL})
        self.ask(200, "PUT", target, b"pool: 1\n---\npool: 2\n")
        self.assertEqual(places(self.violates("PUT", target, b"pool: 1\n---\nmode: a\n")), ["/config/1 required"])

    def test_schema_of_draft_2020_applies(self) -> None:
        self.ask(200, "PUT", SCHEMA, {"$schema": "https://json-schema.org/draft/2020-12/schema", "$ref": "#/$defs/shop",
                                      "$defs": {"shop": POOL}, "unevaluatedProperties": False})
        self.assertEqual(places(self.violates("PUT", SHOP, shop(101, **{"for": {"canary": {"pol": 1}}}))),
                         ["/config/pol unevaluatedProperties canary", "/config/pool maximum"])

    def test_schema_must_fit_the_configuration_and_its_patches(self) -> None:
        self.ask(200, "PUT", SHOP, shop(20, **{"for": {"canary": {"pool": 40}}}))
        self.assertEqual(places(self.violates("PUT", SCHEMA, at_most(30))), ["/config/pool maximum canary"])
        self.ask(200, "PUT", SCHEMA, at_most(40))

    def test_candidate_of_a_rollout_is_checked(self) -> None:
        version = self.node.get(SHOP)["updated_at"]
        self.node.put("/srv/shop/web1", {"endpoints": {}, "ttl": 3600, "nesoi_rollout": 1, "using": {SHOP: version}})
        start = f"{SHOP}/rollout?timeout=3600"
        self.violates("POST", start, {"pool": 101})
        self.ask(404, "GET", f"{SHOP}/rollout")
        self.ask(201, "POST", start, {"pool": 90})
        self.assertIn("candidate", self.violates("PUT", SCHEMA, at_most(50)).json()["detail"])
        self.ask(200, "POST", f"{SHOP}/rollout/abort")
        self.ask(200, "PUT", SCHEMA, at_most(50))

    def test_slow_check_has_the_same_results(self) -> None:
        self.ask(200, "PUT", SCHEMA, {"properties": {"pool": {"items": {"allOf": [{"maximum": 1}] * 100}}}})
        self.assertEqual(places(self.violates("PUT", SHOP, shop([1] * 1000 + [2]))), ["/config/pool/1000 maximum"])
        self.ask(200, "POST", CHECK, shop([1] * 1000))
        self.ask(200, "PUT", SHOP, shop([1] * 1000))
        self.ask(200, "PATCH", SHOP, {"config": {"mode": "a"}})

    def test_hostile_schemas_stop_nothing(self) -> None:
        self.refused("bad-schema", 400, "PUT", SCHEMA, {"allOf": [{"$ref": "#"}]})
        self.ask(200, "PUT", SCHEMA, {"properties": {"a": {"pattern": "^[a-z]+$"}, "b": {"pattern": "^(a+)+$"}}})
        self.ask(200, "PUT", SHOP, shop(1, config={"a": "a" * 100_000}))
        hostile = json.dumps(shop(1, config={"b": "a" * 100 + "!"}))
        self.assertEqual(self.ask(422, "PUT", SHOP, hostile.encode()).json()["errors"][0]["pointer"], "/config/b")
        waiting = [self.begin(self.node, "PUT", SHOP, hostile) for _ in range(5)]
        self.ask(201, "PUT", "/app/bank/schema", POOL)
        self.ask(201, "PUT", "/app/bank", shop(1, name="bank"))
        for connection in waiting:
            self.assertIn(connection.getresponse().status, (422, 503))


class Checks(SchemaTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_with_key()
        self.tag = self.ask(201, "PUT", SHOP, shop(20, owner="ops")).fields["ETag"]
        self.ask(201, "PUT", SCHEMA, POOL)

    def test_returns_what_would_be_stored(self) -> None:
        before = self.node.get("/history")
        self.assertEqual(self.ask(200, "POST", CHECK, shop(1), fields={"If-Match": self.tag}).json(), shop(1))
        self.assertEqual(self.ask(200, "POST", CHECK, {"config": {"pool": 2}}, fields=PATCH).json(),
                         shop(2, owner="ops"))
        of_file = self.ask(200, "POST", f"{CHECK}?format=yaml", b"pool: 3").json()
        self.assertEqual((of_file["config"], of_file["owner"]), ({"pool": 3}, "ops"))
        self.assertEqual(self.ask(200, "POST", f"{CHECK}?part=schema", at_most(20)).json(), at_most(20))
        self.assertEqual(self.node.get("/history"), before)

    def test_has_the_errors_of_the_write(self) -> None:
        self.violates("POST", CHECK, shop(101))
        self.violates("POST", CHECK, {"config": {"pool": 101}}, fields=PATCH)
        self.violates("POST", f"{CHECK}?format=yaml", b"pool: 101")
        self.violates("POST", f"{CHECK}?part=schema", at_most(19))
        self.refused("bad-schema", 400, "POST", f"{CHECK}?part=schema", {"type": 1})
        self.refused("bad-syntax", 400, "POST", f"{CHECK}?format=yaml", b"[")
        self.refused("not-found", 404, "POST", "/app/bank/check", {}, fields=PATCH)
        self.refused("precondition-failed", 412, "POST", CHECK, shop(1), fields={"If-None-Match": "*"})
        for query in ("part=all", "part=schema&format=yaml"):
            self.refused("bad-query", 400, "POST", f"{CHECK}?{query}", {})

    def test_pair_is_checked_instead_of_what_is_stored(self) -> None:
        both = f"{CHECK}?part=both"
        file = {"name": "shop", "config_file": {"nesoi_file": 1, "format": "yaml", "text": "pool: 200"}}
        for schema in (at_most(200), None, True):
            self.assertEqual(self.ask(200, "POST", both, {"schema": schema, "application": file}).json()["config"],
                             {"pool": 200})
        self.violates("POST", both, {"schema": at_most(199), "application": file})
        self.refused("bad-schema", 400, "POST", both, {"schema": {"type": 1}, "application": file})
        self.refused("missing-member", 400, "POST", both, {"application": file})

    def test_rights(self) -> None:
        deployer = self.token("deployer", {SHOP: "write", SCHEMA: "read"})
        self.violates("PUT", SHOP, shop(101), token=deployer)
        self.ask(403, "PUT", SCHEMA, True, token=deployer)
        self.ask(403, "DELETE", SCHEMA, token=deployer)
        self.ask(200, "POST", CHECK, shop(1), token=self.token("reader", {SHOP: "read"}))
        # Refusals would tell this token the configuration, bit by bit.
        blind = self.token("blind", {SCHEMA: "write"})
        self.ask(403, "PUT", SCHEMA, at_most(19), token=blind)
        self.ask(403, "POST", f"{CHECK}?part=schema", at_most(19), token=blind)
        self.ask(403, "POST", "/import", {"nesoi_export": 1, "resources": {SCHEMA: at_most(19)}}, token=blind)
        self.ask(200, "PUT", SCHEMA, True, token=self.token("author", {SHOP: "read", SCHEMA: "write"}))


class Clusters(SchemaTest):
    def status_of(self, node: Node, path: str, document: object, fields: dict | None = None) -> int:
        connection = self.begin(node, "PUT", path, json.dumps(document), fields)
        status = connection.getresponse().status
        connection.close()
        return status

    def test_schema_and_write_that_race_never_both_win(self) -> None:
        self.node = self.start_node("--threads", 2)
        with ThreadPoolExecutor(2) as pool:
            for number in range(30):
                path = f"/app/a{number}"
                requests = (f"{path}/schema", at_most(1)), (path, shop(2, name=f"a{number}"))
                order = -1 if number % 2 else 1
                statuses = pool.map(lambda request: self.status_of(self.node, *request), requests[::order])
                self.assertEqual(sorted(statuses), [201, 422])

    def test_write_that_waits_for_the_leader_counts_for_a_schema(self) -> None:
        leader = self.start_node("--priority", 10)
        self.node = self.start_node("--seed", f"127.0.0.1:{leader.port}")
        self.ask(201, "PUT", SHOP, shop(1))
        leader_id = leader.get("/cluster")["self"]["id"]
        eventually("the other node leads", lambda: self.node.get("/cluster")["leader"] == leader_id, LIMIT)
        eventually("a schema can be stored", lambda: self.status_of(self.node, SCHEMA, True) == 201, LIMIT)
        leader._process.send_signal(signal.SIGSTOP)
        waiting = self.begin(self.node, "PUT", SHOP, json.dumps(shop(2)), {"If-Match": "*"})
        self.ask(201, "PUT", "/app/bank", shop(1, name="bank"))  # Most likely, the write has its draft by now.
        of_schema = self.status_of(self.node, SCHEMA, at_most(1))
        self.assertIn((waiting.getresponse().status, of_schema), ((200, 422), (422, 200)))

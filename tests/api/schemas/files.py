# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Schemas in exports, imports, backups and restores."""

import contextlib
import sqlite3

from support.patience import eventually
from support.processes import LIMIT
from support.schemas import SCHEMA, SHOP, SchemaTest, at_most, places, shop
from support.transfers import export_of


class FileTest(SchemaTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_node()
        self.ask(201, "PUT", SHOP, shop(20))


class Imports(FileTest):
    def test_export_comes_back_byte_for_byte(self) -> None:
        self.fill(self.node, {SCHEMA: {"updated_at": "x", "type": "object"}, "/app/shop-2/schema": False,
                              "/app/a/schema": True, "/srv/shop/web1": {"endpoints": {}, "name": "web1"}})
        export = self.ask(200, "GET", "/export")
        self.assertEqual(list(export.json()["resources"]),
                         ["/app/a/schema", SHOP, "/app/shop-2/schema", SCHEMA, "/srv/shop/web1"])
        self.assertEqual(list(self.node.get(f"/export?path={SHOP}")["resources"]), [SHOP, SCHEMA])
        self.assertEqual(self.ask(200, "POST", "/import", export.body).json(), {})
        other = self.start_node()
        self.ask(200, "POST", "/import", export.body, other)
        self.assertEqual(self.ask(200, "GET", SCHEMA, node=other).body,
                         b'{\n  "updated_at": "x",\n  "type": "object"\n}\n')
        self.assert_holds(other, export.json()["resources"])

    def test_state_of_the_past_has_the_schemas(self) -> None:
        self.ask(201, "PUT", SCHEMA, at_most(30))
        at = self.node.get(f"{SCHEMA}/history")[0]["updated_at"].replace(" ", "T")
        self.ask(204, "DELETE", SCHEMA)
        self.assertEqual(self.node.get(f"/history?at={at}")["resources"], {SHOP: shop(20), SCHEMA: at_most(30)})

    def test_state_afterwards_counts_in_any_order(self) -> None:
        for pool, order in ((1, 1), (2, 1), (3, -1), (4, -1)):
            resources = dict([(SHOP, shop(pool)), (SCHEMA, {"const": {"pool": pool}})][::order])
            self.fill(self.node, resources)
            self.assert_holds(self.node, resources)

    def test_violation_stores_nothing(self) -> None:
        self.ask(201, "PUT", SCHEMA, at_most(30))
        first = {"/app/bank": shop(1, name="bank")}
        for query in ("", "?dry_run=true"):
            for resources in ({SHOP: shop(31)}, {SCHEMA: at_most(19)}, {SHOP: shop(20), SCHEMA: at_most(19)},
                              {SHOP: shop(25), SCHEMA: at_most(24)}, {SCHEMA: at_most(24), SHOP: shop(25)}):
                response = self.violates("POST", f"/import{query}", export_of(first | resources))
                self.assertEqual(places(response), ["/config/pool maximum"])
                self.assertRegex(response.json()["pointer"], "^/resources/~1app~1shop")
            invalid = export_of(first | {"/app/new/schema": {"type": 1}})
            self.refused("bad-schema", 400, "POST", f"/import{query}", invalid)


class Restores(FileTest):
    def back_up(self) -> bytes:
        backup = self.folder / "backup.db"
        backup.unlink(missing_ok=True)
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as file:
            file.execute("VACUUM INTO ?", (str(backup),))
        return backup.read_bytes()

    def test_application_returns_with_its_schema(self) -> None:
        then = {SHOP: shop(20), SCHEMA: {"updated_at": "2000-01-01 00:00:00.000000", "const": {"pool": 20}},
                "/app/open/schema": True}
        self.fill(self.node, then)
        backup = self.back_up()
        self.fill(self.node, {SHOP: shop(5), SCHEMA: at_most(5), "/app/open/schema": False})
        self.violates("POST", f"/restore?path={SCHEMA}&prune=true", backup)
        self.assertEqual(self.ask(200, "POST", "/restore", backup).json(), dict.fromkeys(then, "replaced"))
        self.assert_holds(self.node, then)
        self.assertEqual(self.node.get(f"{SCHEMA}/history/previous"), at_most(5))

    def test_schema_that_the_backup_lacks_is_obeyed_or_pruned(self) -> None:
        backup = self.back_up()
        self.fill(self.node, {SHOP: shop(5), SCHEMA: at_most(5)})
        for query in ("", "?dry_run=true"):
            self.assertIn("prune", self.violates("POST", f"/restore{query}", backup).json()["detail"])
        self.assertEqual(self.ask(200, "POST", "/restore?prune=true", backup).json(),
                         {SHOP: "replaced", SCHEMA: "deleted"})

    def test_replicated_pair_that_disagrees_is_stored_and_returns_whole(self) -> None:
        first, second = self.node, self.start_node()
        self.ask(201, "PUT", SCHEMA, at_most(10), second)
        self.node = self.start_node("--seed", f"127.0.0.1:{first.port}", "--seed", f"127.0.0.1:{second.port}")
        both = {SHOP: shop(20), SCHEMA: at_most(10)}
        for node in (first, second, self.node):
            eventually("the node has both", lambda: node.get("/export")["resources"] == both, LIMIT)
            self.ask(422, "PUT", SHOP, shop(21), node)
        other = self.start_node()
        self.ask(200, "POST", "/restore", self.back_up(), other)
        self.assert_holds(other, both)

    def test_rollout_does_not_return(self) -> None:
        using = {SHOP: self.node.get(SHOP)["updated_at"]}
        self.node.put("/srv/shop/web1", {"endpoints": {}, "ttl": 3600, "nesoi_rollout": 1, "using": using})
        self.ask(201, "POST", f"{SHOP}/rollout?timeout=3600", {"pool": 90})
        other = self.start_node()
        self.assertEqual(list(self.ask(200, "POST", "/restore", self.back_up(), other).json()),
                         [SHOP, "/srv/shop/web1"])
        self.ask(404, "GET", f"{SHOP}/rollout", node=other)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""How tokens share the storage: their usage, their quotas, and the reserve above --max-storage."""

import itertools
import json
import re

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Node
from support.transfers import Response, TransferTest, export_of

LONG_REASON = {"Nesoi-Reason": "x" * 1000}
KEEP_ALIVE = {"Prefer": "keep-alive"}


def host(path: str, padding: int = 0, **attributes: object) -> dict:
    return {"name": path.rpartition("/")[2], "endpoints": {}, "padding": "x" * padding} | attributes


class LimitTest(TransferTest):
    node: Node

    def token(self, name: str, **members: object) -> str:
        return self.node.put(f"/tokens/{name}", {"allow": {"/srv": "write", "/app": "write"}} | members)["token"]

    def register(self, status: int, token: str | None, path: str, padding: int = 0, fields: dict | None = None,
                 **attributes: object) -> Response:
        return self.send(status, self.node, "PUT", path, json.dumps(host(path, padding, **attributes)), fields, token)

    def fill_up(self, token: str | None, service: str, padding: int = 0) -> list[str]:
        """Registers hosts until one is refused. Returns the paths of the others."""
        paths = []
        for number in itertools.count():
            path = f"/srv/{service}/h{number:04}"
            connection = self.begin(self.node, "PUT", path, json.dumps(host(path, padding)), token=token)
            status = connection.getresponse().status
            connection.close()
            if status != 201:
                self.assertEqual(status, 507)
                break
            paths.append(path)
        return paths

    def metrics(self, node: Node | None = None) -> dict[str, float]:
        page = self.send(200, node or self.node, "GET", "/metrics").body.decode()
        return {name: float(value) for name, value in re.findall(r"(?m)^(nesoi_\S+) (\S+)$", page)}

    def usage(self, client: str, node: Node | None = None) -> tuple[int, int]:
        """Returns the bytes of the client's resources and those of its tombstones."""
        metrics = self.metrics(node)
        live, deleted = (metrics.get(f'nesoi_store_client_bytes{{client="{client}",kind="{kind}"}}', 0)
                         for kind in ("live", "tombstone"))
        return int(live), int(deleted)


@needs("long")
class Quotas(LimitTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_with_key()
        self.shop = self.token("shop", quota=5000)

    def test_refuses_only_what_grows(self) -> None:
        paths = self.fill_up(self.shop, "shop", 100)
        used = sum(self.usage("shop"))
        self.assertTrue(4500 < used <= 5000, used)
        self.assertEqual(self.metrics()['nesoi_token_quota_used_ratio{token="shop"}'], used / 5000)
        problem = self.register(507, self.shop, paths[0], 1000).json()
        self.assertEqual((problem["type"], problem["subtype"]), ("urn:nesoi:problem:storage-full", "quota"))
        self.assertIn(f'quota of 5000 bytes: "shop" uses {used} bytes, and needs 900 more', problem["detail"])
        self.register(201, self.token("bank"), "/srv/bank/web1", 10_000)

        self.set_quota(1)
        self.register(200, self.shop, paths[0], 100, LONG_REASON)
        self.register(200, self.shop, paths[1], 50)
        self.send(204, self.node, "DELETE", paths[2], token=self.shop)
        self.register(507, self.shop, paths[2], 100)
        self.set_quota(10_000)
        self.register(201, self.shop, paths[2], 1000)

    def set_quota(self, quota: int) -> None:
        self.node.put("/tokens/shop", {"allow": {"/srv": "write"}, "quota": quota})

    def test_counts_the_earlier_writes_of_a_batch(self) -> None:
        for service, condition in (("plain", {}), ("conditional", {"if_none_match": "*"})):
            paths = [f"/srv/{service}/h{number}" for number in range(100)]
            requests = [{"method": "PUT", "path": path, "body": json.dumps(host(path))} | condition for path in paths]
            token = self.token(service, quota=5000)
            self.send(200, self.node, "POST", "/batch", json.dumps({"requests": requests}), token=token)
            self.assertTrue(4500 < sum(self.usage(service)) <= 5000, self.usage(service))

    def test_import_beyond_it_changes_nothing(self) -> None:
        file = export_of({f"/srv/shop/h{number}": host(f"h{number}") for number in range(30)})
        self.assertEqual(self.send(507, self.node, "POST", "/import", file, token=self.shop).json()["subtype"], "quota")
        self.assert_holds(self.node, {})

    def test_deletion_loses_a_reason_that_does_not_fit(self) -> None:
        paths = self.fill_up(self.shop, "shop")
        warnings = [self.send(204, self.node, "DELETE", path, None, LONG_REASON, self.shop).fields["Nesoi-Warning"]
                    for path in paths]
        self.assertIn("The reason was not stored", warnings[0])
        self.assertIn(None, warnings)  # The first deletions have made room.
        reasons = [self.node.get(f"{path}/history")[0].get("reason") for path in paths]
        self.assertEqual([reason is None for reason in reasons], [warning is not None for warning in warnings])
        live, deleted = self.usage("shop")
        self.assertTrue(live == 0 and 4000 < deleted <= 5000, deleted)

    def test_overwriting_takes_over_the_whole_resource(self) -> None:
        self.register(201, None, "/srv/shop/large", 9000)
        self.register(507, self.shop, "/srv/shop/large", 8000)
        self.register(200, self.shop, "/srv/shop/large", 4000)
        self.assertGreater(self.usage("shop")[0], 4000)

    def test_a_full_token_frees_no_quota_of_another_one(self) -> None:
        helper = self.token("helper", quota=1)
        self.register(201, self.shop, "/srv/shop/web1", 2000, ttl=600)
        self.register(201, self.shop, "/srv/shop/web2")
        before = self.usage("shop")[0]
        for _ in range(2):
            refreshed = self.register(200, helper, "/srv/shop/web1", 2000, KEEP_ALIVE, ttl=600)
            self.assertNotIn("Preference-Applied", refreshed.fields)
        self.send(204, self.node, "DELETE", "/srv/shop/web2", None, LONG_REASON, helper)
        self.assertEqual(self.node.get("/srv/shop/web2/history")[0]["by"], "helper")
        self.assertEqual(self.usage("helper"), (0, 0))
        self.assertAlmostEqual(sum(self.usage("shop")), before, delta=200)

    def test_a_heartbeat_with_another_token_takes_over_the_host(self) -> None:
        path, successor = "/srv/shop/web1", self.token("successor")
        self.register(201, self.shop, path, ttl=600)
        known = {"If-Match": self.register(200, self.shop, path, 0, KEEP_ALIVE, ttl=600).fields["ETag"]}
        refusal = self.send(409, self.node, "POST", f"{path}/keep-alive", None, known, successor).json()
        self.assertEqual(refusal["type"], "urn:nesoi:problem:needs-put")
        before = self.usage("shop")
        known = {"If-Match": self.register(200, successor, path, 0, KEEP_ALIVE, ttl=600).fields["ETag"]}
        self.send(204, self.node, "POST", f"{path}/keep-alive", None, known, successor)
        self.assertEqual((self.usage("shop"), self.usage("successor")), ((0, 0), before))

    def test_a_reaped_host_counts_on_each_node_and_after_a_restart(self) -> None:
        other = self.start_with_key("--seed", f"127.0.0.1:{self.node.port}")
        self.register(201, self.shop, "/srv/shop/web1", ttl=0.2, reap=0.2)
        for node in self.node, other:
            eventually("the host is reaped", lambda: self.usage("shop", node)[1] > 0, 4 * LIMIT)
        self.assertEqual(self.node.get("/srv/shop/web1/history")[0]["by"], "nesoi")
        before = self.usage("shop")
        self.node.kill()
        other.kill()
        other.start("/livez")
        self.assertEqual(self.usage("shop", other), before)

    def test_a_rollout_counts_for_the_token_that_started_it(self) -> None:
        eventually("the node leads", lambda: self.node.get("/cluster")["leader"])
        base = self.node.put("/app/shop", {"config": 1})["updated_at"]
        self.register(201, None, "/srv/shop/web1", nesoi_rollout=1, using={"/app/shop": base})
        self.send(507, self.node, "POST", "/app/shop/rollout", json.dumps("x" * 5000), token=self.shop)
        self.send(201, self.node, "POST", "/app/shop/rollout", json.dumps("x" * 1500), token=self.shop)
        self.send(202, self.node, "POST", "/app/shop/rollout/promote")
        eventually("it is promoted", lambda: self.node.get("/app/shop/rollout")["state"] == "promoted", 4 * LIMIT)
        self.assertGreater(self.usage("shop")[0], 6000)


class Reserve(LimitTest):
    def test_serves_all_but_the_token_that_has_filled_the_storage(self) -> None:
        self.node = self.start_with_key("--max-storage", "200K")
        flood, small, fleet = self.token("flood"), self.token("small"), self.token("fleet")
        self.node.put("/app/large", {"config": "x" * 30_000})
        self.register(201, fleet, "/srv/fleet/large", 30_000)
        self.register(201, fleet, "/srv/fleet/web1", 2000)
        self.send(204, self.node, "DELETE", "/srv/fleet/web1", token=fleet)
        for service in "ab":
            for path in self.fill_up(flood, service, 1000):
                self.send(204, self.node, "DELETE", path, None, LONG_REASON, flood)
        self.fill_up(flood, "c")
        self.assertTrue(0.99 < self.metrics()["nesoi_store_used_ratio"] <= 1)

        live, deleted = self.usage("flood")
        usage = f'"flood" uses {live + deleted} bytes ({deleted} for deleted resources)'
        self.assertIn(usage, self.register(507, flood, "/srv/d/new", 1000).json()["detail"])
        self.assertIn(usage, self.register(507, None, "/srv/d/new", 50_000).json()["detail"])
        self.assertNotIn("flood", self.register(507, fleet, "/srv/fleet/new", 1000).json()["detail"])
        self.assertEqual(self.node.log().count('has reached --max-storage: "flood" uses'), 1)

        self.register(201, fleet, "/srv/fleet/web1", 2000)
        self.register(201, small, "/srv/small/web1")
        self.token("new")
        self.node.put("/app/large", {"config": "x" * 31_000})

    def test_is_bounded_and_no_token_uses_it_up(self) -> None:
        self.node = self.start_with_key("--max-storage", "200K")
        flood, first, second = self.token("flood"), self.token("first"), self.token("second")
        paths = self.fill_up(flood, "a", 5000)
        for path in paths:  # They look like instances that register again.
            self.begin(self.node, "PUT", path, json.dumps(host(path, 6000)), token=flood).getresponse().close()
        self.assertTrue(1.03 < self.metrics()["nesoi_store_used_ratio"] <= 1.05)
        self.assertTrue(self.fill_up(first, "first"))
        self.assertTrue(self.fill_up(second, "second"))
        self.fill_up(None, "admin")
        self.assertLess(self.metrics()["nesoi_store_used_ratio"], 1.1)

    def test_an_open_node_names_the_address(self) -> None:
        self.node = self.start_node("--max-storage", "20K")
        self.fill_up(None, "shop", 1000)
        detail = self.register(507, None, "/srv/shop/new", 1000).json()["detail"]
        self.assertIn(f'"127.0.0.1" uses {self.usage("127.0.0.1")[0]} bytes', detail)

    def test_metrics_add_up_small_clients(self) -> None:
        self.node = self.start_with_key("--max-storage", "1M")
        self.register(201, self.token("small"), "/srv/shop/web1")
        self.node.put("/app/large", {"config": "x" * 100_000})
        self.assertEqual(self.usage("small"), (0, 0))
        self.assertAlmostEqual(self.usage("admin")[0] + self.usage("(others)")[0],
                               self.metrics()["nesoi_store_used_ratio"] * (1 << 20), delta=0.1)


@needs("long")
class DataFile(LimitTest):
    def test_only_tombstones_let_it_grow_once_the_history_is_full(self) -> None:
        history, hosts = 100_000, 500
        self.node = self.start_node("--history-size", history)
        for number in range(hosts):
            self.register(201, None, f"/srv/shop/h{number}", number * 37 % 8000, ttl=600, reap=600)
            self.send(204, self.node, "DELETE", f"/srv/shop/h{number}")
        self.assertLess(self.node.data_file.stat().st_size, 2 * (2 * history + 120 * hosts))

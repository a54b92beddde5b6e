# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""GET /overview lists the applications and services that matter most."""

from support.patience import eventually
from support.policies import PolicyTest


class Overview(PolicyTest):
    def setUp(self) -> None:
        super().setUp()
        for name in "Archive", "bank", "till":
            version = self.node.put(f"/app/{name}", {"config": 1})["updated_at"]
            if name != "Archive":
                self.register(self.node, f"/srv/{name}/web1", version, using={f"/app/{name}": version})

    def listed(self, query: str = "", client: str = "admin") -> list[tuple[int, list[str]]]:
        """Returns the count and the names of the applications, and those of the services."""
        lists = self.ask(client, 200, "GET", f"/overview{query}").json()
        return [(lists[key]["count"], [entry["path"].split("/")[2] for entry in lists[key]["entries"]])
                for key in ("applications", "services")]

    def await_order(self, *applications: str) -> None:
        eventually(f"the order is {applications}", lambda: self.listed()[0][1] == list(applications))

    def test_what_fails_comes_before_what_changes_runs_or_is_unused(self) -> None:
        self.await_order("bank", "shop", "till", "Archive")
        self.start(self.node)
        self.await_order("shop", "bank", "till", "Archive")
        using = self.node.get("/srv/till/web1")["using"]
        self.ask("admin", 204, "DELETE", "/srv/till/web1")
        self.ask("admin", 201, "PUT", "/srv/till/web1/health",
                 {"nesoi_state": "crashed", "reason": "It exited.", "using": using})
        self.await_order("till", "shop", "bank", "Archive")
        self.assertEqual(self.listed("?limit=1"), [(4, ["till"]), (3, ["till"])])

    def test_instances_are_grouped_by_state_and_version(self) -> None:
        self.ask("admin", 201, "PUT", "/srv/shop/web4/maintenance", {})
        self.register(self.node, "/srv/shop/web3", "2020-01-01 00:00:00.000000")
        lists = self.node.get("/overview?q=shop")
        self.assertCountEqual(lists["applications"]["entries"][0]["instances"], [
            {"state": "serving", "status": "current", "count": 2, "hosts": ["/srv/shop/web1", "/srv/shop/web2"]},
            {"state": "serving", "status": "outdated", "count": 1, "hosts": ["/srv/shop/web3"]},
            {"state": "disabled", "status": "current", "count": 1, "hosts": ["/srv/shop/web4"]}])
        self.assertEqual({group["state"]: group["count"] for group in lists["services"]["entries"][0]["instances"]},
                         {"serving": 3, "disabled": 1})

    def test_the_filter_matches_a_part_of_the_name_in_any_case(self) -> None:
        self.assertEqual(self.listed("?q=aRCH"), [(1, ["Archive"]), (0, [])])
        self.assertEqual(self.listed("?q=IL"), [(1, ["till"]), (1, ["till"])])
        self.assertEqual(self.listed("?q=app"), [(0, []), (0, [])])
        self.ask("admin", 400, "GET", "/overview?limit=0")

    def test_what_the_token_may_not_read_is_not_even_counted(self) -> None:
        self.add_token("powerless", {})
        self.add_token("limited", {"/app/shop": "read", "/srv/shop/web2": "read"})
        self.assertEqual(self.listed(client="powerless"), [(0, []), (0, [])])
        self.assertEqual(self.listed(client="auditor"), [(1, ["shop"]), (0, [])])
        for shown in self.ask("limited", 200, "GET", "/overview").json().values():
            self.assertEqual([(group["count"], group["hosts"]) for entry in shown["entries"]
                              for group in entry["instances"]], [(1, ["/srv/shop/web2"])])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Floors beside releases that have none."""

from support.patience import eventually

from .releases import Build, ReleaseTest, for_each_release, get_json

FLOOR = {"name": "keep", "covers": "/srv/*", "floor": "100%"}
LIVE = "/srv/shop?alive=true"


class Floors(ReleaseTest):
    @for_each_release(lambda release: release.level == 2)
    def test_a_floor_needs_all_nodes_and_does_not_block_the_way_back(self, release: Build):
        with self.cluster(release, 2) as cluster:
            first, second = cluster.nodes
            self.restart(self.present, first)
            cluster.await_meeting()
            self.assertIn(b"old-member", first.ask("PUT", "/policies/keep", FLOOR).body)
            self.restart(self.present, second)
            eventually("the floor is accepted", lambda: first.ask("PUT", "/policies/keep", FLOOR).status == 201)
            first.put("/srv/shop/a", {"name": "a", "endpoints": {}, "ttl": 1})
            eventually("the host is held", lambda: b"nesoi_held" in second.get(LIVE))
            self.restart(release, second)
            self.await_equal("the old node has no floor", lambda: get_json(second, LIVE), {})
            self.await_end_of_comparisons(cluster)
            self.assertEqual(list(get_json(first, LIVE)), ["a"])

    @for_each_release(lambda release: release.level == 3)
    def test_a_restart_budget_needs_all_nodes(self, release: Build):
        budget = FLOOR | {"restart_budget": "25%"}
        with self.cluster(release, 2) as cluster:
            first, second = cluster.nodes
            self.restart(self.present, first)
            cluster.await_meeting()
            self.assertIn(b"old-member", first.ask("PUT", "/policies/keep", budget).body)
            self.restart(self.present, second)
            eventually("the budget is accepted", lambda: first.ask("PUT", "/policies/keep", budget).status == 201)

    @for_each_release(lambda release: release.level == 4)
    def test_the_services_of_a_policy_need_all_nodes_and_its_client_keeps_them(self, release: Build):
        policy = {"name": "prod", "covers": "/app/prod-*", "services": ["/srv/prod-*"]}
        with self.cluster(release, 2) as cluster:
            first, second = cluster.nodes
            self.restart(self.present, first)
            cluster.await_meeting()
            self.assertIn(b"old-member", first.ask("PUT", "/policies/prod", policy).body)
            self.restart(self.present, second)
            eventually("the policy is accepted", lambda: first.ask("PUT", "/policies/prod", policy).status == 201)
            self.nesoi(release, first, "policy", "set", "prod", "--auto-revert")
            self.assertLessEqual((policy | {"auto_revert": True}).items(), get_json(first, "/policies/prod").items())

    @for_each_release(lambda release: release.level >= 1)
    def test_its_client_lists_a_held_master_and_replaces_it(self, release: Build):
        def instance(name):
            return self.running(release, node, "run", "--srv", f"shop/{name}", "--ttl", "5", "--elect",
                                "--", "sleep", "infinity")

        def await_file(text):
            self.await_equal("the template has the hosts", lambda: file.exists() and file.read_text(), text)

        with self.cluster(self.present, 1) as cluster:
            [node], template, file = cluster.nodes, cluster.folder / "template", cluster.folder / "hosts"
            node.put("/policies/keep", FLOOR)
            template.write_text("{{#srv/shop}}{{name}}{{#master}}!{{/master}}"
                                "{{#attributes.nesoi_held}}?{{/attributes.nesoi_held}};{{/srv/shop}}")
            with self.running(release, node, "run", "--template", f"{template}={file}", "--on-change", "restart",
                              "--", "sleep", "infinity"), instance("a") as master:
                await_file("a!;")
                with instance("b"):
                    await_file("a!;b;")
                    joined = get_json(node, "/srv/shop/b")["updated_at"]
                    eventually("both were alive at the same time",
                               lambda: get_json(node, "/srv/shop/a")["updated_at"] > joined)
                    master.kill()
                    await_file("a?;b!;")
                    node.delete("/policies/keep")
                    await_file("b!;")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The status beside older nodes."""

from support.patience import eventually

from .releases import Build, ReleaseTest, for_each_release, get_json


class MixedStatus(ReleaseTest):
    @for_each_release(lambda release: release.level == 1)
    def test_the_list_is_incomplete_until_the_upgrade_is_finished(self, release: Build):
        with self.cluster(release, 2, has_key=True) as cluster:
            old, new = cluster.nodes

            def read_status() -> tuple[bool, list[str]]:
                status = get_json(new, "/status")
                return (any(entry["type"] == "mixed-releases" for entry in status["entries"]),
                        [gap["reason"] for gap in status["incomplete"]])

            self.restart(self.present, new)
            eventually("the old node is missing from the list", lambda: read_status() == (True, ["node-silent"]))
            self.restart(self.present, old)
            eventually("the list is complete", lambda: read_status() == (False, []))

    @for_each_release(lambda release: release.level == 3)
    def test_no_state_is_stored_until_the_upgrade_is_finished(self, release: Build):
        with self.cluster(release, 2) as cluster:
            old, new = cluster.nodes

            def crash(node) -> None:
                self.nesoi(self.present, node, "run", "--srv", "shop/web1", "--", "false", exit_code=1)

            self.restart(self.present, new)
            eventually("the old node is known", lambda: new.members().get(old.id, {}).get("level") == 3)
            for node in old, new:
                crash(node)
                self.assertNotIn("service-unhealthy", str(get_json(node, "/status")))
            self.restart(self.present, old)
            eventually("it is upgraded", lambda: new.members()[old.id]["level"] > 3)
            crash(new)
            eventually("the crash is known", lambda: get_json(old, "/instances")["counts"] == {"crashed": 1})

    @for_each_release(lambda release: release.level >= 4)
    def test_both_clients_list_more_than_one_page_of_instances(self, release: Build):
        with self.cluster(release, 1) as cluster:
            node = cluster.nodes[0]
            hosts = {f"/srv/shop/h{number}": {"name": f"h{number}", "endpoints": {}} for number in range(1100)}
            self.assertEqual(node.ask("POST", "/import", {"nesoi_export": 1, "resources": hosts}).status, 200)
            table = self.nesoi(release, node, "instances")
            self.assertEqual(table.count("/srv/shop/"), len(hosts))
            self.assertEqual(self.nesoi(self.present, node, "instances"), table)
            self.restart(self.present, node)
            for client in release, self.present:
                self.assertEqual(self.nesoi(client, node, "instances"), table)

    @for_each_release(lambda release: release.level >= 4)
    def test_old_and_present_nodes_list_the_states_of_both_clients(self, release: Build):
        with self.cluster(release, 2) as cluster:
            old, new = cluster.nodes
            self.restart(self.present, new)
            cluster.await_meeting()
            self.nesoi(self.present, old, "run", "--srv", "shop/web1", "--", "false", exit_code=1)
            self.nesoi(release, new, "run", "--srv", "shop/web2", "--", "false", exit_code=1)
            for node in old, new:
                self.await_equal("the states", lambda: get_json(node, "/instances")["counts"], {"crashed": 2})
                eventually("the status has them", lambda: "service-unhealthy" in str(get_json(node, "/status")))

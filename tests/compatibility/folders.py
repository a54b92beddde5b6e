# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Folders beside nodes that do not know them."""

from support.patience import eventually

from .releases import Build, ReleaseTest, for_each_release, get_json

FOLDER = {"name": "web", "config": {"a.conf": "a\n"}, "config_file": {"nesoi_folder": 1}}


class Folders(ReleaseTest):
    @for_each_release(lambda release: release.level == 4)
    def test_a_folder_needs_all_nodes_and_survives_the_way_back(self, release: Build):
        with self.cluster(release, 2) as cluster:
            first, second = cluster.nodes
            self.restart(self.present, first)
            cluster.await_meeting()
            self.assertIn(b"old-member", first.ask("PUT", "/app/web", FOLDER).body)
            self.restart(self.present, second)
            eventually("the folder is accepted", lambda: first.ask("PUT", "/app/web", FOLDER).status == 201)
            self.restart(release, second)
            cluster.await_meeting()
            changed = {"config": {"a.conf": "a\n", "b.conf": "b\n"}}
            self.assertEqual(first.ask("PATCH", "/app/web", changed).status, 200)
            self.await_equal("the old node has it", lambda: get_json(second, "/app/web").get("config"),
                             changed["config"])
            self.assertEqual(second.ask("PUT", "/app/web/config", {}).status, 409)

    @for_each_release(lambda release: release.level >= 2)
    def test_its_set_does_not_take_a_file_for_a_value(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            node = cluster.nodes[0]
            node.put("/app/web", FOLDER)
            for assignment in ("a.conf=x", "pool=x"):
                self.nesoi(release, node, "set", "/app/web", assignment, exit_code=1)
            self.assertEqual(get_json(node, "/app/web")["config"], FOLDER["config"])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The cause `reload` beside a release that does not know it."""

from support.patience import eventually

from .releases import Build, ReleaseTest, for_each_release, get_json

DETAIL = "The --reload command failed with exit code 1."


class Reloads(ReleaseTest):
    @for_each_release(lambda release: release.level == 2)
    def test_old_nodes_and_clients_show_a_failure(self, release: Build):
        for build in release, self.present:
            with self.cluster(build, 1) as cluster:
                [node], file = cluster.nodes, cluster.folder / "shop"
                node.put("/app/shop/config", b"1")
                with self.running(self.present, node, "run", "--app", f"shop={file}", "--srv", "shop/a",
                                  "--reload", f"grep -q 1 {file}"):
                    eventually("the instance runs", lambda: get_json(node, "/srv/shop").get("a", {}).get("using"))
                    self.assertIn(DETAIL, self.nesoi(release, node, "rollout", "/app/shop", "-", text="2", exit_code=1))
                    self.assertEqual(get_json(node, "/app/shop/rollout")["failure"]["cause"], "reload")
                    node.put("/app/shop/config", b"3")
                    eventually("the status shows the refusal", lambda: b"version-refused" in node.get("/status"))
                    self.assertIn("reload", self.nesoi(release, node, "get", "/srv/shop"))

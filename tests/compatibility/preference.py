# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Templates that prefer a label, with nodes that ignore ?prefer."""

from .releases import Build, ReleaseTest, for_each_release


class Preference(ReleaseTest):
    @for_each_release(lambda release: release.level >= 1)
    def test_a_template_prefers_a_label_with_its_node(self, release: Build):
        with self.cluster(release, 1) as cluster:
            [node], template, file = cluster.nodes, cluster.folder / "template", cluster.folder / "hosts"
            template.write_text("{{#srv/shop?prefer}}{{name}}{{/srv/shop?prefer}}")
            for name in "eu", "us":
                node.put(f"/srv/shop/{name}", {"name": name, "endpoints": {}, "labels": [name]})
            with self.running(self.present, node, "run", "--label", "eu", "--template", f"{template}={file}",
                              "--on-change", "restart", "--", "sleep", "infinity"):
                self.await_equal("the file has the own site", lambda: file.exists() and file.read_text(), "eu")
                node.delete("/srv/shop/eu")
                self.await_equal("the file has the other site", file.read_text, "us")

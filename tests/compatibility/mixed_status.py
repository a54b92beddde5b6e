# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The status beside a node that has none."""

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

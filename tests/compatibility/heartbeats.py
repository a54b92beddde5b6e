# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Keep-alives beside releases that know only heartbeats by PUT."""

from support.namespaces.node import Node
from support.patience import eventually

from .releases import Build, ReleaseTest, for_each_release, get_json

HOST = "/srv/shop/web"
INSTANCE = ("run", "--srv", "shop/web", "--ttl", "3", "--", "sleep", "infinity")


class Heartbeats(ReleaseTest):
    @for_each_release(lambda release: release.level == 1)
    def test_an_instance_follows_an_upgrade_and_the_way_back(self, release: Build):
        with self.cluster(release, 2) as cluster, self.running(self.present, cluster.nodes[0], *INSTANCE):
            first, second = cluster.nodes
            self.restart(self.present, first)
            cluster.await_meeting()
            self._await_heartbeats(second, are_writes=True)
            self.assertEqual(second.stop(), 0)  # It may return with the same release.
            self._await_heartbeats(first, are_writes=True)
            self.restart(self.present, second)
            self._await_heartbeats(second, are_writes=False)
            self.restart(self.present, first, NESOI_KEEP_ALIVES="off")
            self._await_heartbeats(second, are_writes=True)
            self.restart(self.present, first)
            self._await_heartbeats(second, are_writes=False)

            self.restart(release, second)  # Without turning keep-alives off first.
            self._await_heartbeats(second, are_writes=True)
            self.assertEqual(list(get_json(second, "/srv/shop?alive=true")), ["web"])

    @for_each_release(lambda release: release.level == 1)
    def test_the_release_opens_a_data_file_with_a_host_that_has_expired_after_keep_alives(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            [node] = cluster.nodes
            with self.running(self.present, node, *INSTANCE) as instance:
                self._await_heartbeats(node, are_writes=False)
                instance.kill()
            eventually("the host has expired", lambda: not get_json(node, "/srv/shop?alive=true"))
            stored = node.get(HOST), len(get_json(node, f"{HOST}/history"))
            for build in release, self.present:
                self.restart(build, node)
                self.assertEqual((node.get(HOST), len(get_json(node, f"{HOST}/history"))), stored)
                self.assertEqual(get_json(node, "/srv/shop?alive=true"), {})

    def _await_heartbeats(self, node: Node, are_writes: bool) -> None:
        """Waits for two heartbeats in a row. Only a write changes the first half of the tag."""
        tags = []

        def has_both() -> bool:
            tag = node.ask("GET", HOST).fields["ETag"]
            if tag and tag not in tags:
                tags.append(tag)
            return len(tags) >= 3 and len({tag.split("-")[0] for tag in tags[-3:]}) == (3 if are_writes else 1)

        eventually(f"heartbeats are {'writes' if are_writes else 'keep-alives'}", has_both)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A file that cannot be written proves nothing about a version. See docs/reference/turns.md."""

from support.client.starting import StartTest
from support.needs import needs


@needs("long")
class UnwritableFiles(StartTest):
    def test_the_turn_passes_to_the_next_instance_and_the_others_follow_after_the_repair(self):
        broken = "web1", "web2"
        self.start_fleet(*broken, "web3")
        for host in broken:  # Permissions would not stop root.
            (self.folder / host / "etc").rename(self.folder / host / "away")
            (self.folder / host / "etc").touch()
        version = self.store(2)
        self.await_serving(version, "web3")
        for host in broken:
            self.await_refusal(version, "write", host)
            self.assertIn("The file cannot be written: Not a directory.",
                          self.node.get(f"/srv/shop/{host}")["refused"]["/app/shop"]["detail"])
            self.assertEqual(self.starts(host), [1])

        for host in broken:
            (self.folder / host / "etc").unlink()
            (self.folder / host / "away").rename(self.folder / host / "etc")
        for host in broken:
            self.await_serving(version, host)
            self.assertEqual((self.starts(host), self.refusal(host)), ([1, 2], None))
        self.assertNotIn("version-refused", self.problems())

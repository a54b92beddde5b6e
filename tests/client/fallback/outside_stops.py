# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A stop from outside proves nothing about a version. See "What counts as a failure" in docs/reference/run.md."""

from support.client.starting import FOREVER, StartTest
from support.needs import needs
from support.patience import eventually


@needs("long")
class OutsideStops(StartTest):
    def test_an_autoscaler_that_removes_both_canaries_does_not_hold_the_write_back(self):
        self.ttl = 15  # The stops come before the end of the time to start.
        hosts = "web1", "web2", "web3", "web4"
        clients = self.start_fleet(*hosts)
        # Each removed instance uses the budget for a minute.
        self.node.put("/policies/shop", {"covers": "/srv/shop", "restart_budget": 3})
        for host in hosts[:2]:
            self.delay_starts(FOREVER, host)
        version = self.store(2)
        for host, client in zip(hosts[:2], clients):
            self.await_starts(1, 2, host=host)
            client.stop()
            self.assertNotIn("is refused", client.output())

        def serve() -> bool:
            self.assertNotIn("version-refused", self.problems())
            return all(self.serves(version, host) for host in hosts[2:])

        eventually("the others serve the new version", serve)

    def test_after_two_stops_by_a_liveness_probe_the_program_starts_with_the_old_version(self):
        client = self.start_instance("--fallback 1h")
        self.await_serving(self.base)
        client.stop()
        (self.folder / "broken-2").touch()
        version = self.store(2)
        for starts in [1, 2], [1, 2, 2]:
            client = self.start_instance("--fallback 1h")
            self.assertEqual(self.starts(), starts)
            self.await_state("unhealthy")
            client.stop()
            self.await_state("stopped")
        self.start_instance("--fallback 1h")
        self.assertEqual(self.starts(), [1, 2, 2, 1])
        self.await_serving(self.base)
        self.await_refusal(version, "check")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Rollouts under a restart budget while instances are failing. See docs/reference/rollouts.md."""

from support.client.running import SHOP
from support.client.starting import SCRIPT, StartTest
from support.needs import needs
from support.patience import eventually

FAILING = "web1", "web2", "web3"


@needs("long")
class Repairs(StartTest):
    def setUp(self):
        super().setUp()
        (self.folder / "program").write_text(SCRIPT.replace("../broken-", "broken-"))
        (self.folder / "new.json").write_text("2")
        self.start_fleet(*FAILING, "web4")

    def fail_with(self, config, *hosts):
        for host in hosts:
            (self.folder_of(host) / f"broken-{config}").touch()

    def test_failing_instances_get_the_candidate_first_and_return_in_batches(self):
        self.fail_with(1, *FAILING)
        for host in FAILING:
            self.await_state("unhealthy", host)
        rollout = self.start(f"nesoi rollout {SHOP} new.json --bake 3600")
        self.await_starts(1, 2, host="web4")
        candidate = self.node.get(SHOP + "/rollout")["version"]
        self.assertTrue(all(self.serves(candidate, host) for host in FAILING))
        self.assertIn("Failing instances try the change without a turn: web1.", rollout.output())
        self.assertIn("waits for the restart budget of /srv/shop, because other instances are down", rollout.output())

        for host in FAILING:
            (self.folder_of(host) / "broken-1").unlink()
        self.node.request("POST", SHOP + "/rollout/abort")
        order = "web4", *FAILING
        for returned, host in enumerate(order, 1):
            self.await_starts(1, 2, 1, host=host)
            self.assertEqual([len(self.starts(one)) for one in order].count(3), returned)

    def test_a_broken_machine_fails_no_rollout(self):
        self.fail_with(1, "web1")
        self.fail_with(2, "web1")
        self.await_state("unhealthy", "web1")
        self.node.put("/policies/shop", {"covers": "/srv/shop", "restart_budget": 2})
        rollout = self.start(f"nesoi rollout {SHOP} new.json --bake 5 --timeout 5")
        eventually("web1 returns from the candidate", lambda: self.starts("web1")[:3] == [1, 2, 1])
        self.assertEqual(rollout.exit_code(), 0, rollout.output())

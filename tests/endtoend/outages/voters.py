# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Declared voters with TLS, tokens and all protections."""

from support.fleets import NAMES
from support.patience import eventually
from support.recoveries import lose_disks

from .turns import ProtectedFleet


class Voters(ProtectedFleet):
    names = NAMES[:4]

    def test_a_rollout_outlasts_the_loss_of_two_voters_with_a_hand_over_between(self):
        first, second, replaced = self.nodes
        self.run_nesoi("voters", "set")
        for command in ["set"], ["set", "--force"], ["unset"]:
            refused = self.call(None, "voters", *command, "--token-file", self.folder / "instance.token",
                                environment=self.environment)
            self.assertNotEqual(refused.returncode, 0)
            self.assertRegex(refused.stderr, "permission|administrator")

        with self.gate(NAMES[0]):
            rotation = self.start_rotation()
            self.await_start(NAMES[0], "new-password")
            lose_disks(replaced)
            replaced.start(options=["--begin-alone", "never"])
            for node in self.nodes:
                eventually("the status warns", lambda: b"voter-absent" in node.request("GET", "/status")[1])
            self.run_nesoi("voters", "set")
            self.assertCountEqual(self.leader.get("/cluster")["voters"],
                                  [node.get("/cluster")["self"]["id"] for node in self.nodes])
            (second if self.leader is second else first).kill()

        self.assert_exits(rotation, 0)
        self.assertEqual(self.count_starts("new-password"), dict.fromkeys(self.names, 1))
        self.assert_no_outage(1)

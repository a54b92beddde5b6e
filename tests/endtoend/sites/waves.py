# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Changes in three sites. No request fails or leaves its site, and no site has more than one instance down."""

import itertools

from support.fleets import NEVER
from support.patience import eventually
from support.processes import Client
from support.recipes import recipe
from support.rollouts import ROLLOUT, ROLLOUT_LIMIT

from .sitesetup import SITES, SitesTest, shop_yaml, site_of

BAKE = 2  # seconds
TIMEOUT = 20  # Seconds to wait for a lost site. A restart on a busy machine must also fit into them.


class WavesTest(SitesTest):
    def start_waves(self, database: str, timeout: int, *options: object) -> Client:
        (self.folder / "shop.yaml").write_text(shop_yaml(database))
        return self.start_command("ci", recipe("operating/sites.md", "Change one site after another", "nesoi rollout"),
                                  "--bake", BAKE, "--timeout", timeout, *options)

    def assert_all_changed_once(self, order: list[str]) -> None:
        self.await_responses("good", *SITES)
        self.assert_sites_kept_serving()
        self.assert_starts(eu=["good"], us=["good"], asia=["good"])
        self.assertEqual([site for site, _ in itertools.groupby(site_of(name) for name, _ in self.restarts())], order)


class Changes(WavesTest):
    def test_a_good_change_reaches_one_site_after_another(self):
        command = self.start_waves("good", NEVER)
        self.assert_exits(command, 0)
        self.await_state("shop", "promoted")
        self.assert_all_changed_once(["eu", "us", "asia"])
        for line in recipe("operating/sites.md", "Change one site after another", "nesoi rollout").splitlines()[2:-1]:
            self.assertIn(line, command.output())

    def test_a_change_that_is_bad_in_the_second_site_is_also_rolled_back_in_the_first(self):
        self.assert_exits(self.start_waves("bad", NEVER), 1)
        failure = self.await_state("shop", "taken-back")["failure"]
        self.assertEqual((failure["host"], failure["cause"]), ("/srv/shop/us1", "exit"))
        self.await_responses("first", *SITES)
        self.assert_sites_kept_serving()
        self.assert_starts(eu=["bad", "first"], us1=["bad", "first"])

    def test_an_approved_patch_restarts_only_its_site(self):
        policy = recipe("operating/sites.md", "Change one site after another", "nesoi policy")
        self.assert_exits(self.start_command("admin", policy, "--copies", 3), 0)
        block = recipe("operating/sites.md", "Give a site its own values", replace={"db2": "first"})
        command = self.start_command("ci", block, "--bake", BAKE, "--timeout", NEVER)
        _, difference, waiting = block.splitlines()
        command.await_output(waiting)
        self.assertIn(difference, command.output())
        self.await_responses("first", *SITES)
        self.assert_starts()

        approval = self.start_command("oncall", "nesoi approve /app/shop --yes")
        self.assert_exits(approval, 0)
        self.assertIn(difference, approval.output())
        self.assert_exits(command, 0)
        self.assertIn("Step 1 of 2 in us: us1", command.output())
        self.await_state("shop", "promoted")
        self.await_responses("db-us", "us")
        self.await_responses("first", "eu", "asia")
        self.assert_sites_kept_serving()
        self.assert_starts(us=["db-us"])
        for name in self.names:
            self.assertEqual((self.folder / name / "shop.yaml").read_text(),
                             shop_yaml("db-us" if name in SITES["us"] else "first"))


class Cuts(WavesTest):
    def test_a_rollout_waits_for_the_site_of_its_leader(self):
        with self.gate("us2"):
            command = self.start_waves("good", NEVER)
            self.loads["us"].await_responses("good", ["us1"])
            self.await_start("us2", "good")
            eventually("the leader is in us", lambda: self.await_leader(self.nodes) is self.node_in["us"])
            self.cut_off("us")
        self.loads["us"].await_responses("good", ["us2"])  # Discovery still works within the site.
        eventually("the rollout waits", lambda: "The site us is out of reach." in command.output(), ROLLOUT_LIMIT)
        self.connect_sites()
        self.assert_exits(command, 0)
        self.assertFalse(self.await_state("shop", "promoted").get("skipped"))
        self.assert_all_changed_once(["eu", "us", "asia"])

    def test_a_site_that_was_left_out_catches_up_in_turns(self):
        command = self.start_waves("good", TIMEOUT, "--tolerate-sites", 1)
        self.await_start("eu1", "good")
        self.cut_off("us")
        self.assert_exits(command, 0)
        self.assertEqual({one["host"]: one["cause"] for one in self.node_in["asia"].get(ROLLOUT)["skipped"]},
                         {f"/srv/shop/{name}": "cut-off" for name in SITES["us"]})
        self.await_responses("first", "us")
        self.connect_sites()
        self.await_state("shop", "promoted")
        self.assert_all_changed_once(["eu", "asia", "us"])

    def test_a_site_that_has_missed_the_rollback_returns_in_turns(self):
        command = self.start_waves("good", TIMEOUT)
        self.await_responses("good", "eu")
        self.await_start("us1", "good")
        self.cut_off("eu")
        self.assert_exits(command, 1)
        self.assertEqual(self.node_in["asia"].get(ROLLOUT)["failure"]["cause"], "site-lost")
        self.await_responses("first", "us", "asia")
        self.await_responses("good", "eu")
        self.connect_sites()
        self.await_state("shop", "taken-back")
        self.await_responses("first", *SITES)
        self.assert_sites_kept_serving()
        reached = SITES["us"] & self.count_starts("good").keys()  # The wave may continue for a moment.
        self.assert_starts(**dict.fromkeys(["eu", *reached], ["good", "first"]))

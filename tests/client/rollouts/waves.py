# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the commands say about waves, and what real instances do that have missed a promotion."""

from support.client.changes import SHOP
from support.client.rollouts import DIFFERENCE, NEVER, NEW, OLD
from support.client.running import put_file
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Client

from .batches_and_direct_writes import TurnTest


class Waves(TurnTest):
    def test_the_steps_name_their_sites_and_warnings_name_what_is_missing(self):
        self.report("web1", labels=["us"], nesoi_sites=1)
        self.report("web2", labels=["eu"])
        self.report("web3", nesoi_sites=1)
        client, version = self.start("--waves", "eu,su,us")
        for step, host in enumerate(("web2", "web1", "web3"), 1):
            self.await_state("running", step)
            self.report(host, version=version)
        self.assert_ends(client, 0, DIFFERENCE, "Step 1 of 3 in eu: web2 … done.", "Step 2 of 3 in us: web1 … done.",
                         "Step 3 of 3 outside the sites: web3 … done.", "Promoted. The change is stored.")
        self.assertIn("No live instance is in the site su.", client.output())
        self.assertIn("Upgrade nesoi on web2.", client.output())

    def test_a_lost_site_is_named_and_no_host_is_blamed(self):
        self.report("web1", "web2", labels=["eu"], ttl=NEVER)
        client, _ = self.start("--waves", "eu", "--timeout", 5)
        self.report("web1", "web2", labels=["eu"], ttl=2)
        self.assertEqual(client.exit_code(), 1)
        for text in "The site eu is out of reach.", "… The site eu has been out of reach", "--tolerate-sites":
            self.assertIn(text, client.output())

    def test_wrong_options_are_explained(self):
        self.report("web1")
        for code, text, *options in ((2, "--label", "--waves", "eu", "--label", "a"), (2, "eu,us", "--waves", "eu,,us"),
                                     (1, "--wave-steps must be up to", "--waves", "eu", "--wave-steps", "2,1"),
                                     (1, "--tolerate-sites must be left out", "--tolerate-sites", 1)):
            self.assertIn(text, self.expect(code, "rollout", SHOP, self.file, *options).stderr)

    def test_a_policy_has_the_waves_and_warns_when_it_loses_them(self):
        self.report("web1", labels=["eu"])
        self.expect(1, "policy", "set", "prod", "--covers", SHOP, "--wave-steps", 1)
        self.expect(0, "policy", "set", "prod", "--covers", SHOP, "--waves", "eu,us", "--wave-steps", 1)
        self.assertIn("requires the waves eu,us", self.expect(1, "rollout", SHOP, self.file, "--waves", "us").stderr)
        self.assertIn("Step 1 of 1 in eu", self.expect(0, "rollout", SHOP, self.file, "--no-wait").stdout)
        self.assertIn("no longer need waves", self.expect(0, "policy", "set", "prod", "--waves", "").stderr)


@needs("long")
class Latecomers(TurnTest):
    """The real instances start during a rollout. While the file `broken` exists, they exit with its change."""

    PROGRAM = ('cd "$0"; size=$(grep -o "[0-9]*" $1.yml); echo $1 $size >>starts; '
               '[ $size != 2000 -o ! -e broken ] && exec sleep 3600')

    def start_instance(self, host: str, *options: str) -> Client:
        client = self.start_client(self.node, "run", "--app", f"shop={self.folder / host}.yml", "--srv", f"shop/{host}",
                                   "--label", "eu", "--on-change", "restart", "--drain", 0, *options, "--",
                                   "sh", "-c", self.PROGRAM, self.folder, host)
        eventually(f"{host} is alive", lambda: host in self.node.alive_hosts())
        return client

    def miss_promotion(self) -> list[Client]:
        self.report("web1", labels=["us"])
        client, _ = self.start("--waves", "us,eu")
        instances = [self.start_instance(host) for host in ("b", "a")]
        self.promote(client)
        self.report("web1", nesoi_rollout=0)
        return instances

    def await_starts(self, *starts: str) -> None:
        eventually(f"the starts are {starts}",
                   lambda: (self.folder / "starts").read_text().splitlines()[2:] == list(starts), 2 * LIMIT)

    def await_current(self) -> None:
        used = {f"/app/{name}": document["updated_at"] for name, document in self.node.get("/app").items()}
        eventually("both are no longer late", lambda: 2 == sum(
            host["using"] == used and not {"nesoi_late", "nesoi_trial", "refused"} & host.keys()
            for host in self.node.get("/srv/shop").values()), 2 * LIMIT)

    def hold_back(self) -> list[Client]:
        (self.folder / "broken").touch()
        instances = self.miss_promotion()
        self.await_starts("a 2000", "a 20")
        instances[0].await_output("because /srv/shop/a has refused")
        eventually("the status says so", lambda: "held back from 1 more" in self.call(self.node, "status").stdout)
        self.assertEqual((self.folder / "b.yml").read_bytes(), OLD)
        (self.folder / "broken").unlink()
        return instances

    def test_they_follow_each_other_and_restart_once(self):
        self.miss_promotion()
        self.await_current()
        self.await_starts("a 2000", "b 2000")

    def test_two_applications_share_one_restart(self):
        self.node.put("/app/mail", {"config": 1})
        self.report("web1", using={SHOP: self.base, "/app/mail": self.base})
        for path in SHOP, "/app/mail":
            self.expect(0, "rollout", path, self.file, "--waves", "eu", "--bake", 0, "--no-wait")
        for host in "ab":
            self.start_instance(host, "--app", f"mail={self.folder / host}.mail")
        for path in SHOP, "/app/mail":
            self.expect(0, "rollout", path, "--promote")
        self.await_current()
        self.await_starts("a 2000", "b 2000")

    def test_after_a_refusal_a_retry_reaches_them(self):
        self.hold_back()
        self.expect(0, "rollout", SHOP, self.file, "--retry", "--waves", "eu", "--bake", 0)
        self.await_current()
        self.await_starts("a 2000", "a 20", "a 2000", "b 2000")

    def test_a_failed_repair_does_not_bring_the_refused_version_back(self):
        self.hold_back()
        (self.folder / "broken").touch()
        self.file.write_bytes(NEW + b"repair: yes\n")
        self.expect(1, "rollout", SHOP, self.file, "--waves", "eu", "--bake", "1h")

        def is_held_back() -> bool:
            place = self.node.get(f"{SHOP}/rollout/turns?for=/srv/shop/b")
            return not place["paused"] and place.get("refused_by") == "/srv/shop/a"

        eventually("the refusal still holds b back", is_held_back)
        self.assertNotIn("nesoi_late", self.node.get("/srv/shop/a"))
        self.await_starts("a 2000", "a 20", "a 2000", "a 20")

    def test_a_refusal_outlasts_nesoi(self):
        self.hold_back()[1].stop()
        self.start_instance("a").await_output("is still refused")
        self.await_starts("a 2000", "a 20", "a 20")
        self.assertEqual(self.node.get("/srv/shop/a")["refused"][SHOP]["version"], self.node.get(SHOP)["updated_at"])
        put_file(self.node, NEW, "yaml")
        self.await_current()

    def test_a_direct_change_of_another_site_releases_none_of_them(self):
        waiting = self.hold_back()[0]
        self.expect(0, "set", SHOP, "--for", "asia", "pool.max=1")
        waiting.await_output(f"has refused {SHOP} (version {self.node.get(SHOP)['updated_at']})")
        self.await_starts("a 2000", "a 20")

    def test_they_wait_neither_at_their_start_nor_for_a_direct_write(self):
        self.hold_back()[0].stop()
        self.start_instance("b")
        self.await_starts("a 2000", "a 20", "b 2000")
        put_file(self.node, NEW, "yaml")
        self.await_current()

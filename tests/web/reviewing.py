# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Proposals and rollouts in the web page."""

import json
import re
import signal

from support.pages import PageTest
from support.patience import PATIENCE, eventually
from support.receiver import Receiver

FILE = """\
# The shop's settings
database:
  host: db1.example
  password: first-password
pool:
  min: 5
  max: 20
checkout: classic
"""
CHANGED = FILE.replace("20", "40").replace("first", "second").replace("classic", "express") + "timeout: 5s\n"


class ReviewInPageTest(PageTest):
    def setUp(self):
        super().setUp()
        self.start_nodes(1, "--public-url", "{url}")
        self.alice = self.add_token("alice", {"/": "write"})
        self.bob = self.add_token("bob", {"/": "write"})
        self.run_nesoi("put", "/app/shop/config", "--format", "yaml", text=FILE)

    def start_fleet(self, count: int, approvals: int) -> None:
        for number in range(count):
            self.start_instance(f"web{number + 1}")
        self.node.put("/policies/prod", {"covers": "/app/shop", "approvals": approvals})

    def propose(self, text: str, reason: str, bake: float = 1) -> dict:
        self.run_nesoi("rollout", "/app/shop", "-", "--no-wait", "--bake", bake, "--reason", reason, text=text,
                       token=self.alice)
        status, body = self.node.request("GET", "/app/shop/rollout/proposal")
        return json.loads(body) if status == 200 else self.node.get("/app/shop/rollout")

    def start_rollout_on_hosts(self, *names: str) -> dict:
        """The hosts have no instances, so they keep the candidate whatever happens."""
        def report(version: str) -> None:
            for name in names:
                self.node.put(f"/srv/shop/{name}", {"endpoints": {}, "ttl": 600, "nesoi_rollout": 1, "nesoi_turns": 1,
                                                    "using": {"/app/shop": version}})
        report(self.node.get("/app/shop")["updated_at"])
        rollout = self.propose(CHANGED, "A new checkout", bake=600)
        report(rollout["version"])
        return rollout

    def test_a_rollback_shows_who_keeps_the_change_and_can_be_hurried(self):
        self.start_rollout_on_hosts("web1", "web2")
        self.open("#/app/shop/rollout")
        self.sign_in(self.bob)
        self.browser.click("Abort…")
        self.browser.click("Abort rollout")
        self.browser.await_text("The change still runs on 2 instances.")
        self.browser.click("Roll back now…")
        self.browser.fill("Reason", "All requests fail")
        self.browser.click("Roll back all at once")
        self.browser.await_text("All instances return now.")
        self.assertEqual(self.node.get("/app/shop/rollout/turns")["phase"], "returned")

    def test_taking_a_canary_out_warns_that_its_rollout_continues(self):
        self.start_rollout_on_hosts("web1")
        self.open("#/srv/shop")
        self.sign_in(self.bob)
        self.browser.click("Take out web1")
        self.browser.await_text("It is trying a change of /app/shop", "dialog")
        self.browser.click("Take out of service")
        self.browser.await_text("web1 is out of service.")
        self.open("#/app/shop/rollout")
        self.browser.await_text("Healthy with the change: 1 of 1")
        self.browser.await_text("out of service", ".chips")

    def test_a_link_in_the_chat_leads_through_sign_in_and_approval_to_the_promotion(self):
        chat = Receiver(self, 200)
        self.start_fleet(4, 1)
        self.node.put("/app/shop/web-hooks/chat", {"endpoint": f"slack+{chat.url}channel", "nesoi_links": True})
        self.propose(CHANGED, "Express checkout for the spring sale", bake=2)
        link = re.search(r"<(https://[^|]+proposal=[^|]+)\|", json.dumps(chat.await_next().json()))[1]

        self.browser.open(link)
        self.browser.await_text("Sign in to Nesoi")
        self.picture("sign-in")
        self.sign_in(self.bob)
        self.browser.await_text("Waiting for approval (0 of 1)")
        self.browser.await_text("Express checkout for the spring sale")
        self.picture("proposal")
        self.assertNotIn("second-password", self.browser.run("return document.body.innerHTML"))
        self.browser.click("Show secrets")
        self.browser.await_text("second-password")

        self.browser.click("Approve…")
        self.browser.await_text("The rollout starts as soon as")
        self.picture("approval")
        self.browser.click("Approve")
        self.browser.await_text("Healthy with the change: 1 of 1")
        self.browser.await_text("The rollout is in step 2 of")
        self.picture("rollout")
        self.browser.await_text("The change was stored.")
        self.assertEqual(self.browser.url, link)
        self.assertEqual(self.node.get("/app/shop/history")[0]["approved_by"], ["bob"])
        self.assertEqual((self.folder / "shop-web4").read_text(), CHANGED)

    def test_an_approver_sees_all_that_the_client_shows(self):
        self.start_fleet(0, 1)
        self.run_nesoi("set", "/app/shop", "pool.min=7", "--emergency", "--reason", "an outage")
        self.start_instance("web1")
        self.propose(CHANGED + "country: no\n", "from git")
        shown = self.call(None, "approve", "/app/shop", environment=self.environment(self.bob))
        self.open("#/app/shop/rollout")
        self.sign_in(self.bob)
        self.browser.await_text("Approve…")
        lines = self.browser.run("""return [...document.querySelectorAll('.differences li')].map(line =>
            [...line.querySelectorAll('.place, del, ins')].map(part => part.lastChild.textContent))""")
        self.assertEqual([f"{place}: {' → '.join(values)}" for place, *values in lines],
                         [re.sub(r": (added|\+)", ":", line) for line in shown.stdout.splitlines()[2:]])
        warnings = [re.sub("nesoi: (Warning: |Note: the )?", "", line) for line in shown.stderr.splitlines()
                    if "masked" not in line and "Nothing is approved" not in line]
        self.assertGreaterEqual(len(warnings), 4, warnings)
        for text in [*warnings, "Part of this change is masked", "bake=1", "alice"]:
            self.assertIn(text, self.browser.text())

    def test_a_replaced_proposal_is_not_approved_in_its_place(self):
        self.start_fleet(1, 1)
        self.propose(CHANGED, "harmless")
        self.open("#/app/shop/rollout")
        self.sign_in(self.bob)
        self.browser.click("Approve…")
        later = self.propose(FILE.replace("db1", "elsewhere"), "slipped in")
        self.browser.await_text("This is not the latest change")
        self.browser.click("Approve")
        self.browser.await_text("the latest proposal is another one", "dialog")
        self.browser.press("Escape")
        self.assertEqual(self.browser.controls("Approve"), [])
        self.assertNotIn("elsewhere", self.browser.text())
        self.assertIn("express", self.browser.text())
        self.assertEqual(self.node.get("/app/shop/rollout/proposal"), later)

        self.browser.click("Show the latest one")
        self.browser.await_text("elsewhere")
        self.browser.click("Reject…")
        self.browser.fill("Reason", "Nicht überprüft ✋")
        self.browser.press("Enter")
        self.browser.await_text("Rejected by bob: Nicht überprüft ✋")

    def test_an_author_can_withdraw_a_proposal_but_not_approve_it(self):
        self.start_fleet(1, 1)
        self.propose(CHANGED, "mine")
        self.open()
        self.sign_in(self.alice)
        self.browser.click("Review /app/shop")
        self.browser.await_text("another person must approve it")
        self.assertEqual(self.browser.controls("Approve"), [])
        self.browser.click("Withdraw…")
        self.browser.fill("Reason", "too early")
        self.browser.click("Withdraw")
        self.browser.await_text("Rejected by alice: too early")

    def test_a_promoted_change_says_when_it_has_been_reverted(self):
        self.start_instance("web1", "--fallback", "5m")
        self.node.put("/policies/prod", {"covers": "/app/shop", "auto_revert": True})
        self.propose(CHANGED, "fails later")
        self.open("#/app/shop/rollout")
        self.sign_in(self.bob)
        self.browser.await_text("The change was stored.")
        self.assertNotIn("since then", self.browser.text())
        self.fatal_words.write_text("express\n")
        self.browser.await_text("It was then reverted automatically", limit=2 * PATIENCE)

    def test_a_dead_instance_is_not_said_to_return(self):
        instance = self.start_instance("web1")
        self.propose(CHANGED, "meets a crash", bake=600)
        self.open("#/app/shop/rollout")
        self.sign_in(self.bob)
        self.browser.await_text("Healthy with the change: 1 of 1")
        self.addCleanup(instance.process.send_signal, signal.SIGCONT)
        instance.process.send_signal(signal.SIGSTOP)
        self.browser.await_text("Rolled back in step 1 of 1")
        self.browser.await_text("1 silent")
        self.assertNotIn("returning", self.browser.text())

    def test_a_rollback_shows_its_cause_and_its_link_outlasts_the_next_rollout(self):
        self.start_fleet(3, 0)
        self.open("#/app/shop/rollout")
        self.sign_in(self.bob)
        self.browser.await_text("No change of this application")
        self.propose(FILE.replace("classic", "broken"), "A new checkout", bake=30)
        self.browser.await_text("Rolled back in step 1 of")
        self.browser.await_no_text("still returning")
        self.assertIn("web1", self.browser.text(".decision"))
        self.assertIn("health check", self.browser.text(".decision"))
        self.picture("rollback")
        link = self.browser.url

        self.propose(CHANGED, "Another attempt", bake=600)
        self.browser.click("Show the latest one")
        self.browser.click("Abort…")
        self.browser.click("Abort rollout")
        self.browser.await_text("Aborted in step 1 of")
        eventually("the canary is back", lambda: (self.folder / "shop-web1").read_text() == FILE)

        self.browser.open(link)
        self.browser.await_text("Rolled back in step 1 of")
        self.browser.await_text("broken", ".differences")

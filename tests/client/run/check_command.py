# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run --check-command, and what an instance tells a rollout while it sends no heartbeat."""

import json

from support.client.candidates import HOST, ROLLOUT
from support.client.fragile import FILE, HASTY, PATIENT, FragileTest
from support.client.running import SHOP, await_end
from support.patience import eventually
from support.processes import free_port


class CheckCommand(FragileTest):
    def test_the_host_is_alive_while_the_command_succeeds(self):
        client = self.run_fragile(f"{FILE} {HASTY} --on-change HUP")
        self.store("sick")
        client.await_output("The --check-command failed with exit code 1.")
        eventually("the host expires", lambda: not self.node.alive_hosts())
        self.store(2)
        eventually("the host is back", self.node.alive_hosts)

    def test_the_command_gets_the_variables_and_only_its_errors_are_shown(self):
        self.store({"value": 7})
        self.environment["CHECK"] = "sh -c 'echo output $SHOP_VALUE; echo error $SHOP_VALUE >&2'"
        client = self.run_fragile('--app shop --env SHOP_ --srv shop/web1 --check-command "$CHECK"', 7)
        self.assertIn("error 7", client.output())
        self.assertNotIn("output", client.output())

    def test_a_command_that_hangs_is_killed_and_fails(self):
        self.environment["CHECK"] = "sh -c 'echo $$ >> checks; exec sleep 600'"
        client = self.start('nesoi run --srv shop/web1 --ttl 1 --check-command "$CHECK" -- sleep 600')
        client.await_output("did not finish in time")
        eventually("it has run", (self.folder / "checks").exists)
        client.stop()
        await_end(*map(int, (self.folder / "checks").read_text().split()))
        self.assertEqual(self.host(), {})

    def test_with_a_url_both_must_pass(self):
        for port, command in ((free_port(), "true"), (self.node.port, "false")):
            client = self.start(f"nesoi run --srv shop/web1 --ttl 1 --check tcp://127.0.0.1:{port} "
                                f"--check-command {command} -- sleep 600")
            client.await_output("is failing")
            self.assertEqual(self.host(), {})
            client.stop()

    def test_the_host_says_if_its_health_does_not_prove_a_reload(self):
        for options, expected in (("", True), ("--on-change HUP", True), ("--on-change restart", None),
                                  ("--on-change HUP --check-proves-reload", None)):
            client = self.run_fragile(f"{FILE} {PATIENT} {options}")
            self.assertEqual(self.host().get("nesoi_unproven"), expected)
            client.stop()

    def test_wrong_options_are_explained(self):
        for options, message in (("--check-command true", "--srv"), ("--srv a --check-command ''", "needs a command"),
                                 ("--srv a --check-command 'a | b'", "no shell"),
                                 ("--srv a --start-timeout 2m", "--start-timeout needs a health check"),
                                 ("--srv a --check-command true --start-timeout 0", "--start-timeout"),
                                 ("--srv a --check-proves-reload", "needs a health check")):
            self.assertIn(message, self.shell(f"nesoi run {options} -- true", 2).stderr)


class Reports(FragileTest):
    def assert_fails(self, detail: str) -> None:
        failure = self.await_state("taken-back")["failure"]
        self.assertEqual((failure["host"], failure["cause"]), (HOST, "check"), failure)
        self.assertIn(detail, failure["detail"])

    def test_an_instance_that_stays_unhealthy_reports_its_failure_and_is_not_listed(self):
        self.run_fragile(f"{FILE} {HASTY} --on-change restart")
        (self.folder / "sick").touch()
        self.roll_out(b"2", "bake=600")
        self.assert_fails("has failed since the change")
        self.await_loaded(1, 2, 1)
        self.assertEqual(self.node.get("/srv/shop"), {})

    def test_a_program_that_is_not_healthy_within_the_timeout_is_not_called_silent(self):
        self.run_fragile(f"{FILE} {PATIENT} --on-change restart")
        self.roll_out(b'"sick"', "bake=600&timeout=2")
        self.assert_fails("has failed since the change")
        self.await_loaded(1, "sick", 1)

    def test_an_instance_that_is_stopped_while_it_is_failing_has_failed(self):
        client = self.run_fragile(f"{FILE} {PATIENT} --on-change HUP")
        self.roll_out(b'"sick"')
        client.await_output("The --check-command failed with exit code 1.")
        client.stop()
        self.assert_fails("stopped while its health check was failing")

    def test_a_canary_that_is_stopped_while_it_is_healthy_is_replaced(self):
        client = self.run_fragile(f"{FILE} {PATIENT} --on-change restart --label canary")
        self.start("nesoi run --app shop=other.json --srv shop/web2 --ttl 600 -- sleep 3600")
        eventually("both are registered", lambda: len(self.node.alive_hosts()) == 2)
        version = self.roll_out(b"2", "bake=600&timeout=600&label=canary")
        self.await_using(version)
        client.stop()
        eventually("the other one tries it", lambda: self.node.get("/srv/shop/web2")["using"] == {SHOP: version})
        self.assertEqual((self.node.get(ROLLOUT)["state"], self.host()), ("running", {}))
        self.assertEqual(json.loads(self.file.read_text()), 1)

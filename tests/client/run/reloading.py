# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run --reload and --restart."""

import os
import signal
import time

from support.client.candidates import HOST
from support.client.fragile import FILE, HASTY, PATIENT
from support.client.reloading import RELOAD, RESTART, SCRIPT, USUAL, ReloadTest
from support.client.running import SHOP, await_end
from support.needs import needs
from support.patience import eventually
from support.processes import is_running


@needs("long")
class Reloading(ReloadTest):
    def test_a_failed_command_refuses_the_version_even_beyond_a_restart(self):
        client = self.run_beside()
        bad = self.store("bad")
        self.await_refusal(bad, "reload")
        self.assertEqual((self.host()["refused"][SHOP]["exit_code"], self.host()["using"]), ("3", {SHOP: self.base}))
        self.assertEqual((client.stop(), self.content()), (0, 1))
        self.run_beside(version=self.base)
        self.await_refusal(bad, "reload")
        self.await_using(self.store(2))
        self.await_loaded(1, "bad", 1, 2)
        self.assertNotIn("refused", self.host())

    def test_a_command_that_hangs_is_killed(self):
        self.run_beside(f"{USUAL} --reload-timeout 3")
        version = self.store("hang")
        self.await_loaded(1, "hang")
        command = int((self.folder / "command").read_text())
        self.await_refusal(version, "reload")
        await_end(command)

    def test_a_rollout_rolls_back_and_a_promotion_needs_no_reload(self):
        self.run_beside()
        self.roll_out(b'"bad"')
        self.assertEqual(self.await_state("taken-back")["failure"]["cause"], "reload")
        self.await_loaded(1, "bad", 1)
        self.roll_out(b"2", "bake=0&timeout=600")
        self.await_state("promoted")
        self.await_using(self.node.get(SHOP)["updated_at"])
        self.await_refusal(self.store("bad"), "reload")
        self.await_loaded(1, "bad", 1, 2, "bad", 2)

    def test_the_refusal_is_withdrawn_if_the_old_files_fail_too(self):
        client = self.run_beside(f"{USUAL} --verify true")
        self.shell("touch down")
        version = self.store(2)
        client.await_output("tries again")
        self.assertEqual((self.loaded()[:4], self.content()), ([1, 2, 1, 2], 2))
        self.assertEqual((self.host().get("refused"), self.host()["using"]), (None, {SHOP: self.base}))
        self.shell("rm down")
        self.await_using(version)

    def test_a_rollout_rolls_back_even_then(self):
        client = self.run_beside()
        self.shell("touch down")
        self.roll_out(b"2")
        self.assertEqual(self.await_state("taken-back")["failure"]["cause"], "reload")
        client.await_output("tries again")
        eventually("the refusal is withdrawn", lambda: "refused" not in self.host())
        self.assertEqual(self.content(), 1)

    def test_the_files_stay_while_the_command_runs(self):
        self.run_beside(f"{USUAL} --verify 'cp {{}} verified'")
        self.shell("touch hold")
        self.store("bad")
        self.await_loaded(1, "bad")
        version = self.store(3)
        eventually("the next version has arrived", lambda: "3" in (self.folder / "verified").read_text())
        self.assertEqual((self.content(), self.host()["using"]), ("bad", {SHOP: self.base}))
        self.shell("rm hold")
        self.await_using(version)
        self.assertEqual(self.loaded()[-1], 3)

    def test_a_bad_first_version_leaves_the_file_as_it_was(self):
        bad = self.store("bad")
        client = self.start(f"nesoi run {USUAL}")
        self.await_refusal(bad, "reload")
        self.assertEqual((client.stop(), self.file.exists()), (0, False))
        self.file.write_text('"own"')
        self.start(f"nesoi run {USUAL}").await_output("has succeeded")
        self.await_refusal(bad, "reload")
        self.roll_out(b"2", "bake=0&timeout=600")
        self.await_state("promoted")
        self.await_loaded("bad", None, "bad", "own", 2)

    def test_a_first_version_can_fall_back_to_the_file_with_which_the_service_was_healthy(self):
        self.file.write_text('"own"')
        version = self.store("sick")
        self.start(f"nesoi run {FILE} {HASTY} {RELOAD} --fallback 1h")
        self.await_refusal(version, "check")
        self.await_loaded("sick", "own")

    def test_a_fallback_stands_while_the_service_has_not_loaded_the_old_files(self):
        (self.folder / "reload").write_text(SCRIPT.replace("*sick*) rm -f healthy", "*sick*) mv healthy down"))
        client = self.run_beside(f"{FILE} {HASTY} {RELOAD} --fallback 1h")
        version = self.store("sick")
        eventually("the attempts have outlasted a trial", lambda: client.output().count("tries again") >= 4)
        self.shell("rm down")
        self.await_refusal(version, "check")
        self.assertEqual(self.loaded().count("sick"), 1)

    def test_the_health_check_decides_on_a_rollout_and_on_a_fallback(self):
        self.run_beside(f"{FILE} {HASTY} {RELOAD} --fallback 1h")
        self.await_refusal(self.store("sick"), "check")
        self.await_using(self.store(2))
        self.roll_out(b'"sick"')
        self.await_state("taken-back")
        self.await_loaded(1, "sick", 1, 2, "sick", 2)

    def test_a_service_that_is_down_can_come_up_with_the_old_files(self):
        client = self.run_beside(f"{FILE} {HASTY} {RELOAD} --fallback 1h")
        self.shell("rm healthy; touch down")
        version = self.store(2)
        client.await_output("tries again")
        self.assertEqual((self.content(), self.host().get("refused")), (1, None))
        self.shell("rm down")
        self.await_using(version)

    def test_a_version_that_brings_the_service_down_twice_is_refused(self):
        (self.folder / "reload").write_text("grep -q crash shop.json && rm -f healthy && touch down" + SCRIPT)
        self.run_beside(f"{USUAL} --fallback 1h")
        version = self.store("crash")
        for crashes in 1, 2:
            eventually("the old file is back",
                       lambda: self.loaded().count("crash") == crashes and self.loaded()[-1] == 1)
            self.shell("rm down")
        self.await_refusal(version, "reload")

    def test_only_a_health_check_can_prove_a_change(self):
        for options, expected in ((f"{PATIENT} {RELOAD}", True), (f"{PATIENT} {RELOAD} --check-proves-reload", None),
                                  (f"{PATIENT} {RESTART}", None), (f"--srv shop/web1 {RESTART}", True)):
            self.run_beside(f"{FILE} {options}").stop()
            self.assertEqual(self.host().get("nesoi_unproven"), expected, options)

    def test_wrong_options_get_advice(self):
        for options, advice in (("", "nothing to do"), (f"{FILE} --", "Name the program"), ("--app shop", "shop=FILE"),
                                (f"{FILE} --env ''", "--env needs a program"), ("--srv a --elect", "--elect needs a"),
                                (f"{FILE} --on-change HUP", "use --reload"), (f"--srv a {RELOAD}", "needs a file"),
                                (f"{FILE} {RESTART} -- true", "--on-change restart"),
                                (f"{USUAL} {RESTART}", "excludes"),
                                (f"{FILE} --reload 'a && b'", "no shell"), (f"{FILE} --reload ''", "needs a command"),
                                (f"{FILE} --reload-timeout 5", "needs --reload"), (f"{FILE} {FILE}", "twice")):
            self.assertIn(advice, self.shell(f"nesoi run {options}", 2).stderr)


class ReloadedTemplates(ReloadTest):
    OPTIONS = f"--template in=shop.json {PATIENT} {RELOAD}"

    def setUp(self):
        super().setUp()
        (self.folder / "in").write_text('"{{app/shop/mode}}{{#srv/db}} {{name}}{{/srv/db}}"')
        self.store({"mode": "good"})

    def add_host(self, name: str) -> None:
        self.node.put(f"/srv/db/{name}", {"name": name, "endpoints": {"sql": "tcp://10.0.0.1:5432"}})

    def test_several_files_get_one_reload_and_hosts_get_past_a_refusal(self):
        self.run_beside(f"{self.OPTIONS} --app shop=values.json")
        self.await_refusal(self.store({"mode": "bad"}), "reload")
        self.add_host("a")
        self.await_loaded("good", "bad", "good", "good a")

    def test_hosts_get_through_while_the_command_always_fails(self):
        client = self.run_beside(self.OPTIONS)
        self.shell("touch down")
        self.add_host("a")
        client.await_output("tries again")
        self.assertEqual((self.content(), self.host().get("refused")), ("good a", None))

    def test_a_host_that_cannot_be_loaded_is_tried_again_and_refuses_nothing(self):
        self.run_beside(self.OPTIONS)
        self.add_host("bad")
        eventually("nesoi has tried twice", lambda: self.loaded()[:5] == ["good", "good bad"] * 2 + ["good"])
        self.assertNotIn("refused", self.host())
        self.node.request("DELETE", "/srv/db/bad")
        self.add_host("a")
        eventually("the next host is loaded", lambda: self.loaded()[-1] == "good a")

    def test_a_bad_first_version_leaves_the_file_as_it_was(self):
        self.file.write_text('"own"')
        bad = self.store({"mode": "bad"})
        self.add_host("gone")
        client = self.start(f"nesoi run {self.OPTIONS}")
        self.await_refusal(bad, "reload")
        self.node.request("DELETE", "/srv/db/gone")
        client.await_output("The list is empty")
        self.await_using(self.roll_out(b'{"mode": "tried"}'))
        self.end_rollout("abort")
        self.await_loaded("bad gone", "own", "tried", "own")
        self.await_using(self.store({"mode": "good"}))
        self.assertEqual(self.loaded()[-1], "good")


class Restarting(ReloadTest):
    def test_the_host_is_drained_first_and_returns_when_it_is_healthy(self):
        self.run_beside(f"{FILE} {PATIENT} {RESTART} --drain 1")
        before = time.monotonic()
        version = self.store("sick")
        self.await_loaded(1, "sick")
        self.assertGreaterEqual(time.monotonic() - before, 1)
        self.assertEqual(self.node.request("GET", HOST)[0], 404)
        self.shell("touch healthy")
        self.await_using(version)

    def test_a_failure_rolls_back_and_the_host_returns(self):
        self.run_beside(f"{FILE} {PATIENT} {RESTART}")
        self.await_refusal(self.roll_out(b'"bad"'), "reload")
        self.await_state("taken-back")
        self.await_loaded(1, "bad", 1)

    def test_a_fallback_returns_to_the_last_healthy_version(self):
        self.run_beside(f"{FILE} {HASTY} {RESTART} --fallback 1h")
        self.await_using(self.store(2))
        self.await_refusal(self.store("sick"), "check")
        self.await_loaded(1, 2, "sick", 2)

    def test_the_host_returns_if_the_command_never_works(self):
        client = self.run_beside(f"{FILE} {PATIENT} {RESTART}")
        self.shell("touch down")
        self.store(2)
        client.await_output("tries again")
        self.await_using(self.base)
        self.assertNotIn("refused", self.host())

    def test_a_daemon_outlives_the_command_and_nesoi(self):
        client = self.run_beside(f"{FILE} {PATIENT} --restart \"sh -c 'sleep 600 & echo \\$! > pid'\"")
        self.addCleanup(os.kill, self.pid(), signal.SIGKILL)
        self.assertEqual(client.stop(), 0)
        self.assertTrue(is_running(self.pid()))


class ReloadedPrograms(ReloadTest):
    def test_the_command_runs_only_after_changes(self):
        self.run_fragile(USUAL)
        self.await_refusal(self.store("bad"), "reload")
        self.await_using(self.store(2))
        self.await_loaded(1, "bad", 1, 2)

    def test_a_program_that_dies_during_the_command_falls_back(self):
        (self.folder / "reload").write_text("kill -HUP $(cat pid); exec sleep 3600")
        self.run_fragile(f"{USUAL} --fallback 1h")
        self.await_refusal(self.store("crash"), "exit")
        self.await_loaded(1, "crash", 1)

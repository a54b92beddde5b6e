# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run --fallback."""

import signal

from support.client.fragile import FILE, HASTY, PATIENT, RELOADED, RESTARTED, FragileTest
from support.client.running import SHOP, await_end
from support.needs import needs
from support.patience import eventually


class Fallback(FragileTest):
    def test_a_program_that_exits_gets_the_last_good_version_until_a_repair_is_stored(self):
        self.run_fragile(f"{FILE} {PATIENT} {RESTARTED}")
        self.await_refusal(self.store("crash"), "exit")
        self.assertEqual(self.host()["using"], {SHOP: self.base})
        self.assertEqual((self.folder / ".shop.json.nesoi-fallback").stat().st_mode & 0o777, 0o600)
        self.await_using(self.store(2))
        self.assertNotIn("refused", self.host())
        self.await_loaded(1, "crash", 1, 2)

    def test_a_rollout_can_repair_it_and_its_promotion_is_on_probation(self):
        self.run_fragile(f"{FILE} {PATIENT} {RESTARTED}")
        self.await_refusal(self.store("crash"), "exit")
        self.roll_out(b"2", "bake=0&timeout=600")
        self.await_state("promoted")
        promoted = self.node.get(SHOP)["updated_at"]
        self.await_using(promoted)
        self.assertNotIn("refused", self.host())
        self.crash()
        self.await_refusal(promoted, "exit")
        self.await_loaded(1, "crash", 1, 2, 1)

    def test_a_health_check_that_fails_after_a_reload_brings_it_back_even_just_after_a_rollback(self):
        client = self.run_fragile(f"{FILE} {HASTY} {RELOADED}")
        pid = self.pid()
        self.roll_out(b"2")
        self.await_loaded(1, 2)
        self.end_rollout("abort")
        self.await_loaded(1, 2, 1)
        self.await_refusal(self.store("sick"), "check")
        self.await_loaded(1, 2, 1, "sick", 1)
        self.assertEqual((self.pid(), client.output().count("is refused")), (pid, 1))

    def test_a_program_that_never_becomes_healthy_gets_it_back(self):
        self.run_fragile(f"{FILE} {HASTY} {RESTARTED}")
        self.await_refusal(self.store("sick"), "check")
        self.await_loaded(1, "sick", 1)

    def test_it_needs_no_host_and_no_node(self):
        self.run_fragile(f"{FILE} {RELOADED}")
        self.store(2)
        self.await_loaded(1, 2)
        self.node.kill()
        self.crash()
        self.await_loaded(1, 2, 1)

    def test_variables_and_templates_fall_back_also_after_a_restart_of_nesoi(self):
        (self.folder / "in").write_text("{{app/shop/value}}\n")
        for options in ("--app shop --env SHOP_", "--template in=shop.json"):
            self.store({"value": "1"})
            client = self.run_fragile(f"{options} {RESTARTED}")
            self.store({"value": '"crash"'})
            self.await_loaded(1, "crash", 1)
            client.stop()
            client = self.run_fragile(f"{options} {RESTARTED}")
            client.await_output("is still refused")
            client.stop()

    def test_variables_are_on_probation_from_the_start_that_brings_them(self):
        self.store({"value": "1"})
        options = f"--app shop --env SHOP_ {PATIENT} --fallback 1h"
        client = self.run_fragile(options)
        used = self.host()["using"]
        self.store({"value": '"crash"'})
        eventually("nesoi has the new version",
                   lambda: any("crash" in copy.read_text() for copy in self.folder.glob("cache/nesoi/run/shop-*")))
        self.assertEqual(self.host()["using"], used)
        self.crash()  # It has not had the new version, so that is not blamed.
        self.assertEqual(client.exit_code(), 128 + signal.SIGKILL)
        self.run_fragile(options, "crash")
        self.await_loaded("crash", 1)

    def test_the_probation_and_the_refusal_outlast_nesoi(self):
        options = f"{FILE} {PATIENT} {RESTARTED}"
        client = self.run_fragile(options)

        def restart(number: int, expected: int) -> None:
            nonlocal client
            client.process.send_signal(number)
            client.exit_code()
            await_end(self.pid())
            client = self.run_fragile(options, expected)

        for config, number in ((2, signal.SIGTERM), (3, signal.SIGKILL)):
            version = self.store(config)
            self.await_using(version)
            restart(number, config)
            self.crash()
            self.await_refusal(version, "exit")
            self.await_loaded(config, 1)
            restart(number, 1)
            self.await_refusal(version, "exit")
            self.assertEqual(self.host()["using"], {SHOP: self.base})

    def test_the_probation_continues_at_a_start_without_nodes(self):
        client = self.run_fragile(f"{FILE} {RESTARTED}")
        self.store(2)
        self.await_loaded(1, 2)
        client.stop()
        self.node.kill()
        self.run_fragile(f"{FILE} {RESTARTED}", 2)
        self.crash()
        self.await_loaded(2, 1)

    def test_the_new_version_is_not_blamed_if_the_old_one_exits_too(self):
        client = self.run_fragile(f"{FILE} {RESTARTED}")
        (self.folder / "crash").touch()
        self.store(2)
        self.assertEqual((client.exit_code(), self.loaded()), (3, [1, 2, 1]))
        (self.folder / "crash").unlink()
        self.run_fragile(f"{FILE} {RESTARTED}", 2)

    def test_the_new_version_comes_back_if_the_old_one_is_unhealthy_too(self):
        self.run_fragile(f"{FILE} {HASTY} {RELOADED} --verify true")
        (self.folder / "sick").touch()
        version = self.store(2)
        self.await_loaded(1, 2, 1, 2)
        (self.folder / "healthy").touch()
        eventually("the host has the new version",
                   lambda: self.host()["using"] == {SHOP: version} and "refused" not in self.host())

    def test_after_the_probation_nesoi_exits_with_its_program(self):
        client = self.run_fragile(f"{FILE} --on-change restart --fallback 0.2")
        self.store(2)
        self.await_loaded(1, 2)
        eventually("the probation is over", lambda: not self.state()["earlier"])
        self.crash()
        self.assertEqual((client.exit_code(), self.loaded()), (128 + signal.SIGKILL, [1, 2]))

    def test_after_two_quick_changes_it_goes_back_one_by_one(self):
        client = self.run_fragile(f"{FILE} {PATIENT} {RESTARTED}")
        second = self.store(2)
        self.await_using(second)
        bad = self.store("crash")
        self.await_refusal(bad, "exit")
        self.assertEqual(self.host()["using"], {SHOP: second})
        self.crash()
        self.await_using(self.base)
        self.await_refusal(bad, "exit")
        self.assertEqual(client.output().count(f"(version {bad}) is refused"), 1)
        self.assertIn(f"(version {second}) fails, too: The program exited with exit code 137.", client.output())

    def test_a_failure_of_one_application_does_not_bring_back_what_another_has_refused(self):
        self.node.put("/app/db", {"config": 1})
        (self.folder / "fragile").write_text(
            "echo \"[$(cat shop.json), $(cat db.json)]\" >> loaded; ! grep -q crash *.json && exec sleep 3600")
        self.run_fragile(f"{FILE} --app db=db.json {RESTARTED}", [1, 1])
        self.store("crash")
        self.await_loaded([1, 1], ["crash", 1], [1, 1])
        self.node.put("/app/db", {"config": "crash"})
        self.await_loaded([1, 1], ["crash", 1], [1, 1], [1, "crash"], [1, 1])

    @needs("namespaces")
    def test_a_version_that_fills_the_disk_is_replaced(self):
        (self.folder / "start").write_text("cat disk/file >> loaded; grep -q 1 disk/file && exec sleep 3600\n"
                                           "cat /dev/zero >disk/log\n")
        (self.folder / "disk").mkdir()
        self.start("unshare -Urm sh -c 'mount -t tmpfs -o size=128k none disk && exec nesoi run "
                   f"--app shop=disk/file {RESTARTED} -- sh start'")
        self.await_loaded(1)
        self.store(2)
        self.await_loaded(1, 2, 1)

    def test_without_the_option_nesoi_exits_and_keeps_nothing(self):
        self.run_fragile(f"{FILE} {RESTARTED}").stop()
        client = self.run_fragile(f"{FILE} --on-change restart")
        self.store("crash")
        self.assertEqual((client.exit_code(), list(self.folder.glob(".*"))), (3, []))
        self.assertIn("needs an application", self.shell("nesoi run --fallback 1 -- true", 2).stderr)

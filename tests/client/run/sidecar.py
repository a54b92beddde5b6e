# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""How nesoi run starts and stops without a program."""

import signal
import socket
import time

from support.client.candidates import HOST
from support.client.fragile import FILE, HASTY, PATIENT
from support.client.reloading import RELOAD, RESTART, USUAL, ReloadTest
from support.client.running import SHOP
from support.clocks import fast_clock
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT


@needs("long")
class SidecarStarts(ReloadTest):
    def listen_as_systemd(self) -> socket.socket:
        listener = self.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        self.environment["NOTIFY_SOCKET"] = str(self.folder / "notify")
        listener.bind(self.environment["NOTIFY_SOCKET"])
        listener.settimeout(LIMIT)
        return listener

    def test_a_service_is_registered_while_its_check_passes(self):
        self.start(f"nesoi run {HASTY}")
        eventually("the host is alive", self.node.alive_hosts)
        self.shell("rm healthy")
        eventually("the host expires", lambda: not self.node.alive_hosts())

    def test_only_a_changed_file_is_written_and_reloaded(self):
        self.run_beside().stop()
        written = self.file.stat().st_mtime_ns
        self.run_beside(f"{USUAL} --verify-in-place true").kill()
        self.run_beside(f"{FILE} {PATIENT} {RESTART}").stop()
        self.assertEqual((self.loaded(), self.file.stat().st_mtime_ns), ([1], written))
        self.store(2)
        self.run_beside()
        self.await_loaded(1, 2)

    def test_a_reload_stays_owed_after_a_kill(self):
        client = self.run_beside()
        self.shell("touch hold")
        bad = self.store("bad")
        self.await_loaded(1, "bad")
        client.kill()
        self.shell("rm hold")
        self.run_beside(version=self.base)
        self.await_refusal(bad, "reload")
        self.await_loaded(1, "bad", "bad", 1)

    def test_it_waits_for_the_command_of_a_killed_process(self):
        options = f"{FILE} {PATIENT} --reload 'flock --nonblock lock sh reload'"
        client = self.run_beside(options)
        self.shell("touch hold")
        version = self.store(2)
        eventually("the command runs", lambda: list(self.folder.glob("cache/nesoi/run/command-*")))
        client.kill()
        client = self.run_beside(options, self.base)
        self.shell("rm hold")
        self.await_using(version)
        self.assertNotIn("failed", client.output())

    def test_the_host_does_not_wait_for_a_slow_verification(self):
        self.run_beside().stop()
        self.run_beside(f"{USUAL} --verify \"sh -c 'sleep 600'\" --verify-timeout 600")

    def test_a_service_that_has_not_started_keeps_its_new_files(self):
        self.run_beside().stop()
        version = self.store(2)
        self.shell("rm healthy; touch down")
        self.start(f"nesoi run {USUAL}").await_output("may not have started")
        self.shell("rm down; touch healthy")
        self.await_using(version)
        self.assertEqual(set(self.loaded()[1:]), {2})

    def test_it_is_ready_before_the_command_and_without_nodes(self):
        systemd = self.listen_as_systemd()
        self.shell("touch hold")
        client = self.start(f"nesoi run {FILE} {RELOAD} --reload-timeout 600")
        self.assertEqual((systemd.recv(100), self.content()), (b"READY=1", 1))
        self.shell("rm hold")
        client.stop()
        self.node.kill()
        client = self.start(f"nesoi run {FILE} {RELOAD}")
        self.assertEqual((systemd.recv(100), client.stop(), self.loaded()), (b"READY=1", 0, [1]))

    @needs("faketime")
    def test_it_is_ready_in_the_end_without_any_configuration(self):
        systemd = self.listen_as_systemd()
        self.environment |= fast_clock(5)
        self.start("nesoi run --app other=shop.json")
        self.assertEqual(systemd.recv(100), b"READY=1")
        self.node.put("/app/other", {"config": 2})
        eventually("the file is written", self.file.exists)

    def test_a_missing_folder_is_an_error(self):
        self.assertIn("cannot be written", self.shell("nesoi run --app shop=no/shop.json", 1).stderr)


@needs("long")
class SidecarStops(ReloadTest):
    def kill_with_candidate(self) -> None:
        client = self.run_beside()
        self.await_using(self.roll_out(b"2"))
        client.kill()

    def test_the_host_stays_unless_the_service_is_about_to_stop(self):
        self.assertEqual((self.run_beside().stop(), self.node.alive_hosts()), (0, ["web1"]))
        client = self.run_beside(f"{USUAL} --drain 1")
        before = time.monotonic()
        client.process.send_signal(signal.SIGQUIT)
        self.assertEqual((client.stop(), self.host(), self.loaded()), (0, {}, [1]))
        self.assertGreaterEqual(time.monotonic() - before, 1)

    def test_a_service_that_is_about_to_stop_gets_no_change(self):
        client = self.run_beside(f"{USUAL} --drain 3")
        client.process.send_signal(signal.SIGQUIT)
        eventually("the host is deleted", lambda: not self.host())
        self.store(2)
        self.assertEqual((client.exit_code(), self.content(), self.loaded()), (0, 1, [1]))

    def test_a_stop_takes_a_candidate_back_and_the_rollout_goes_on(self):
        client = self.run_beside()
        candidate = self.roll_out(b"2")
        self.await_using(candidate)
        self.assertEqual((client.stop(), self.loaded()), (0, [1, 2, 1]))
        self.assertEqual(self.host()["using"], {SHOP: self.base})
        self.assertEqual(self.node.get(f"{HOST}/report")["stopped"], {SHOP: candidate})
        self.await_state("running")
        self.assertNotIn("not back", self.shell(f"nesoi rollout {SHOP} --abort").stdout)

    def test_the_rollout_waits_if_that_takes_a_restart(self):
        client = self.run_beside(f"{FILE} {PATIENT} {RESTART}")
        candidate = self.roll_out(b"2")
        self.await_using(candidate)
        self.assertEqual((client.stop(), self.loaded()), (0, [1, 2, 1]))
        self.assertEqual(self.host()["using"], {SHOP: self.base})
        self.assertEqual(self.node.request("GET", f"{HOST}/report")[0], 404)
        self.run_beside(f"{FILE} {PATIENT} {RESTART}", candidate)
        self.await_state("running")

    def test_a_stop_keeps_a_promotion_that_has_not_been_applied_yet(self):
        self.node.put("/app/other", {"config": 1})
        client = self.start(f"nesoi run {USUAL} --app other=other.json --verify 'other=cp {{}} verified'")
        eventually("the instance runs", lambda: self.host().get("using"))
        self.shell("touch hold")
        self.roll_out(b"2")
        self.await_loaded(1, 2)
        self.end_rollout("promote")
        self.node.put("/app/other", {"config": 3})
        eventually("a later write has arrived", lambda: "3" in (self.folder / "verified").read_text())
        client.process.terminate()
        self.shell("rm hold")
        self.assertEqual((client.exit_code(), self.loaded(), self.content()), (0, [1, 2], 2))

    def test_a_stop_waits_for_the_command_and_for_the_old_files(self):
        client = self.run_beside()
        self.shell("touch hold")
        self.store("bad")
        self.await_loaded(1, "bad")
        client.process.terminate()
        self.shell("rm hold")
        self.assertEqual((client.exit_code(), self.loaded()), (0, [1, "bad", 1]))

    def test_the_start_after_a_kill_takes_a_candidate_back(self):
        self.kill_with_candidate()
        self.end_rollout("abort")
        self.run_beside()
        self.await_loaded(1, 2, 1)

    def test_it_does_that_without_nodes_too(self):
        self.kill_with_candidate()
        self.node.kill()
        self.start(f"nesoi run {USUAL}")
        self.await_loaded(1, 2, 1)

    def test_a_candidate_that_was_promoted_meanwhile_stays_untouched(self):
        self.kill_with_candidate()
        written = self.file.stat().st_mtime_ns
        self.end_rollout("promote")
        self.run_beside().stop()
        self.assertEqual((self.loaded(), self.file.stat().st_mtime_ns), ([1, 2], written))

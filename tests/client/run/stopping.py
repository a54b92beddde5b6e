# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""How nesoi run stops its program: --stop-signal, --stop-timeout, and the report of a kill."""

import json
import signal
import sys

from support.client.running import SHOP, RunTest
from support.clocks import fast_clock
from support.needs import needs
from support.patience import eventually
from support.processes import Client

# Appends its start and its signals to the file "signals". It exits on the signal that its argument names, or on any
# signal if the file "obey" exists.
PROGRAM = """
import os, signal, sys, time

def note(text):
    with open("signals", "a") as file:
        file.write(text + "\\n")

def handle(number, _):
    name = signal.Signals(number).name[3:]
    note(name)
    if name == sys.argv[1] or os.path.exists("obey"):
        os._exit(0)

for name in ("TERM", "INT", "QUIT", "HUP", "USR1", "USR2", "WINCH"):
    signal.signal(signal.Signals["SIG" + name], handle)
note("start")
while True:
    time.sleep(0.05)
"""
PICKY = f"{sys.executable} picky"
RESTARTED = "--on-change restart"
SERVICE = "--srv shop/web1 --ttl 600"


class StopTest(RunTest):
    def setUp(self):
        super().setUp()
        (self.folder / "picky").write_text(PROGRAM)
        self.signals = self.folder / "signals"
        self.config = 1

    def run_script(self, options: str, script: str, shell: str = "sh") -> Client:
        self.signals.write_text("")
        client = self.start_script(options, script, shell)
        self.await_signals("start")
        return client

    def change(self) -> None:
        self.config += 1
        self.node.put(SHOP, {"config": self.config})

    def await_signals(self, expected: str) -> None:
        eventually(f"the program notes {expected}",
                   lambda: len(self.signals.read_text().split()) >= len(expected.split()))
        self.assertEqual(self.signals.read_text().split(), expected.split())

    def await_instance(self, state: str, reason: str = "") -> None:
        eventually(f"the instance is {state}: {reason}",
                   lambda: any(one["state"] == state and reason in one.get("reason", "")
                               for one in self.node.get("/instances")["instances"]))


class StopOptions(StopTest):
    def test_wrong_options_are_explained(self):
        for arguments, message in (("--stop-signal STOP -- true", "must be TERM, INT"),
                                   ("--stop-signal '' -- true", "must be TERM, INT"),
                                   ("--stop-signal KILL -- true", "use --stop-timeout"),
                                   ("--stop-timeout 0 -- true", "--stop-timeout"),
                                   ("--stop-timeout soon -- true", "--stop-timeout"),
                                   ("--stop-timeout nan -- true", "--stop-timeout"),
                                   ("--srv a --stop-signal TERM", "--stop-signal needs a program"),
                                   ("--srv a --stop-timeout 5", "--stop-timeout needs a program")):
            self.assertIn(message, self.shell(f"nesoi run {arguments}", 2).stderr)

    def test_a_dry_run_shows_the_options_of_a_file(self):
        (self.folder / "run.conf").write_text("stop-signal = SIGINT\nstop-timeout = 2m\n")
        self.assertIn("would be stopped with SIGINT, and killed if it still runs 120 s later.",
                      self.shell("nesoi run --config run.conf --dry-run -- true").stdout)
        self.assertNotIn("stopped", self.shell("nesoi run --dry-run -- true").stdout)

    def test_the_program_does_not_inherit_its_stop_signal_as_ignored(self):
        result = self.shell("env --default-signal --ignore-signal=INT,QUIT "
                            "nesoi run --stop-signal INT -- grep SigIgn /proc/self/status")
        self.assertEqual(int(result.stdout.split()[1], 16) & 0x7fffffff, 1 << (signal.SIGQUIT - 1))


@needs("long")
class StopSignals(StopTest):
    def assert_restarts_and_stops(self, name: str, script: str, shell: str = "sh") -> Client:
        client = self.run_script(f"{RESTARTED} --stop-signal {name}", script, shell)
        self.change()
        self.await_signals(f"start {name} start")
        self.assert_stops(client)
        self.await_signals(f"start {name} start {name}")
        return client

    def test_each_signal_restarts_and_stops_the_program(self):
        for name in "TERM", "INT", "QUIT", "HUP", "USR1", "USR2", "WINCH":
            self.assertEqual(self.assert_restarts_and_stops(name, f"exec {PICKY} {name}").exit_code(), 0)

    def test_the_signal_reaches_a_server_below_a_script_and_its_helpers_stop_too(self):
        for shell in "sh", "bash":
            for name in "INT", "QUIT", "WINCH":
                with self.subTest(shell=shell, name=name):
                    client = self.run_script(f"{RESTARTED} --stop-signal {name}",
                                             f"sleep 3600 &\n{PICKY} {name}\ntrue", shell)
                    self.change()
                    self.await_signals(f"start {name} start")
                    client.stop()
                    self.await_signals(f"start {name} start {name}")
                    self.assertNotIn("killed", client.output())

    def test_the_signal_reaches_a_server_below_a_wrapper(self):
        wrapper = "import subprocess, sys; subprocess.run(sys.argv[1:])"
        self.assert_restarts_and_stops("USR1", f"exec {sys.executable} -c '{wrapper}' {PICKY} USR1")

    def test_a_script_that_passes_the_signal_to_its_group_is_restarted(self):
        self.assert_restarts_and_stops("QUIT", f"trap 'trap \"\" QUIT; kill -QUIT 0; wait; exit 0' QUIT\n"
                                               f"{PICKY} QUIT & wait")

    def test_a_fallback_uses_the_signal(self):
        self.shell("touch healthy")
        client = self.run_script(f"{RESTARTED} --stop-signal INT --fallback 1h --srv shop/web1 --ttl 1 "
                                 "--check-command 'test -e healthy'", f"exec {PICKY} INT")
        self.await_instance("serving")
        self.shell("rm healthy")
        self.change()
        client.await_output("The program gets the last good version")
        eventually("the program starts again", lambda: self.signals.read_text().count("start") >= 3)
        self.assertEqual(self.signals.read_text().split()[:5], ["start", "INT", "start", "INT", "start"])


@needs("long")
class StopTimeouts(StopTest):
    def test_a_kill_in_a_restart_is_reported_until_a_stop_needs_none(self):
        self.shell("touch healthy")
        client = self.run_script(f"{RESTARTED} --stop-timeout 2 --srv shop/web1 --ttl 6 "
                                 "--check-command 'test -e healthy'", f"exec {PICKY} none")
        self.await_instance("serving")
        self.shell("rm healthy")
        self.change()
        self.await_signals("start TERM start")
        self.assertIn("2 s after SIGTERM. Give them more time with --stop-timeout", client.output())
        self.await_instance("unhealthy", "exit code 1. The program was killed 2 s after SIGTERM")
        self.shell("touch healthy")
        self.await_instance("serving", "Last restart: The program was killed 2 s after SIGTERM")
        self.shell("touch obey")
        self.change()
        self.await_signals("start TERM start TERM start")
        self.await_instance("serving")
        self.assertNotIn("killed", json.dumps(self.node.get("/instances")))

    def test_a_kill_in_a_stop_is_reported_and_the_drain_does_not_count(self):
        client = self.run_script(f"{SERVICE} --drain 2 --stop-timeout 1 --stop-signal INT", f"exec {PICKY} none")
        self.await_instance("serving")
        self.assertEqual(client.stop(), 128 + signal.SIGKILL)
        self.await_signals("start INT")
        for command in "instances", "status":
            result = self.shell(f"nesoi {command} /srv/shop 2>&1 || true")
            self.assertIn("told to stop. The program was killed 1 s after SIGINT", result.stdout)

    def test_the_command_of_a_script_gets_the_signal_within_a_short_timeout(self):
        client = self.run_script("--stop-timeout 4", f"trap true TERM\n{PICKY} TERM")
        self.assert_stops(client)
        self.await_signals("start TERM")

    def test_the_timeout_applies_to_what_the_program_leaves_behind(self):
        client = self.run_script(f"{SERVICE} --stop-timeout 0.5",
                                 f"{PICKY} none &\nuntil test -s signals; do sleep 0.02; done; exit 7")
        self.assertEqual(client.exit_code(), 7)
        self.await_signals("start TERM")
        self.await_instance("crashed", "exit code 7. Processes of the program were killed")

    def test_the_status_shows_a_slow_stop_until_it_ends(self):
        client = self.run_script(SERVICE, f"exec {PICKY} USR1")
        self.await_instance("serving")
        client.process.terminate()
        self.await_instance("stopped", "still stopping")
        self.assertRegex(self.shell("nesoi status /srv/shop", 1).stderr, r"web1 \(stopped since .*still stopping")
        client.process.send_signal(signal.SIGUSR1)
        self.assertEqual(client.exit_code(), 0)
        self.assertEqual(self.node.get("/instances")["instances"][0]["reason"], "The instance was told to stop.")

    @needs("faketime")
    def test_by_default_only_a_restart_has_a_limit(self):
        self.environment |= fast_clock(10)
        stopped = self.run_script("", f"exec {PICKY} none")
        stopped.process.terminate()
        self.await_signals("start TERM")
        patient = self.run_script(f"{RESTARTED} --stop-timeout 1h", f"exec {PICKY} none")
        restarted = self.run_script(RESTARTED, f"exec {PICKY} none")
        for count in 1, 2:  # So the other two have waited for more than a minute.
            self.change()
            eventually("the program is killed", lambda: restarted.output().count("30 s after SIGTERM") == count)
            eventually("it starts again", lambda: self.signals.read_text().count("start") == count + 1)
        self.assertIsNone(stopped.process.poll())
        self.assertNotIn("killed", stopped.output() + patient.output())

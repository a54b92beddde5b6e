# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run in a terminal."""

import os
import re
import signal
import subprocess
import sys

from support.client.running import SHOP, RunTest, await_end, await_state
from support.patience import eventually
from support.processes import LIMIT

# Prints the sender of each SIGINT: 0 is the terminal.
INTERRUPTS = """
from signal import *
pthread_sigmask(SIG_BLOCK, [SIGINT, SIGRTMIN])
print("ready")
while (info := sigwaitinfo([SIGINT, SIGRTMIN])).si_signo == SIGINT:
    print("from", info.si_pid)
print("end")
"""


class Terminal(RunTest):
    def open(self, *command):
        """Starts a command as the leader of a session with a new terminal."""
        master, slave = os.openpty()
        os.set_blocking(master, False)
        self.terminal = self.enterContext(open(master, "r+b", buffering=0))
        self.addCleanup(os.close, slave)
        self.screen = ""
        process = subprocess.Popen(["env", "--default-signal", "HISTFILE=", "setsid", "--ctty", *command],
                                   stdin=slave, stdout=slave, stderr=slave, cwd=self.folder, env=self.environment)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def type(self, text):
        self.terminal.write(text.encode())

    def expect(self, pattern):
        def find():
            self.screen += (self.terminal.read(65536) or b"").decode()
            return re.search(pattern, self.screen)
        eventually(f"the terminal shows {pattern}", find, LIMIT)
        return find()

    def test_ctrl_c_arrives_once(self):
        nesoi = self.open("nesoi", "run", "--", sys.executable, "-c", INTERRUPTS)
        self.expect("ready")
        nesoi.send_signal(signal.SIGSTOP)  # Otherwise, Linux could merge two signals.
        await_state(nesoi.pid, "T")
        self.type("\x03")
        self.expect("from 0")
        nesoi.send_signal(signal.SIGCONT)
        nesoi.send_signal(signal.SIGRTMIN)
        self.expect("end")
        self.assertEqual(self.screen.count("from"), 1)

    def test_ctrl_z_and_fg_work_in_a_pipeline(self):
        self.open("bash", "--norc")
        self.type("nesoi run -- sh -c 'echo pid $$.; read word; echo got $word' | cat\n")
        pid = int(self.expect(r"pid (\d+)\.")[1])
        self.type("\x1a")
        self.expect(r"\[1\]\+")
        await_state(pid, "T")
        self.type("fg\n")
        await_state(pid, "S")
        self.type("text\n")
        self.expect("got text")

    def test_a_program_that_suspends_itself_returns_to_the_shell(self):
        self.open("bash", "--norc")
        self.type("nesoi run -- sh -c 'kill -TSTP $$; exit 7'\n")
        self.expect(r"\[1\]\+")
        self.type("fg; echo code $?\n")
        self.expect("code 7")

    def test_ctrl_z_without_a_shell_stops_nothing(self):
        nesoi = self.open("nesoi", "run", "--", "sh", "-c", "echo ready; read code; exit $code")
        self.expect("ready")
        self.type("\x1a7\n")
        self.assertEqual(nesoi.wait(LIMIT), 7)

    def test_the_program_ends_when_the_terminal_is_closed(self):
        nesoi = self.open("nesoi", "run", "--", "sh", "-c", "echo ready; exec sleep 3600")
        self.expect("ready")
        self.terminal.close()
        self.assertEqual(nesoi.wait(LIMIT), 128 + signal.SIGHUP)

    def test_all_processes_end_if_the_job_is_killed(self):
        nesoi = self.open("nesoi", "run", "--", "sh", "-c", f"setsid {self.server} & wait")
        pid = self.started_pid()
        os.killpg(nesoi.pid, signal.SIGKILL)
        await_end(pid)

    def test_a_restarted_program_gets_the_terminal_back(self):
        script = "if [ $(cat file) = 1 ]; then set -m; fi; echo ready $(cat file); read code; exit $code"
        nesoi = self.open("nesoi", "run", "--app", "shop=file", "--on-change", "restart", "--", "sh", "-c", script)
        self.expect("ready 1")
        self.node.put(SHOP, {"config": 2})
        self.expect("ready 2")
        self.type("7\n")
        self.assertEqual(nesoi.wait(LIMIT), 7)

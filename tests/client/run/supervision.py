# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run and the process of its program."""

import os
import signal
import subprocess
import sys
from pathlib import Path

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, ClientTest, clean_environment, is_running


class Supervision(ClientTest):
    def test_the_exit_code_is_that_of_the_program(self):
        self.assertEqual(self.call(None, "run", "--", "sh", "-c", "exit 7").returncode, 7)
        self.assertEqual(self.call(None, "run", "--", "sh", "-c", "kill -KILL $$").returncode, 128 + signal.SIGKILL)

    def test_a_program_that_cannot_be_started_is_named(self):
        missing = self.call(None, "run", "--", "/no/such/program")
        self.assertEqual(missing.returncode, 127)
        self.assertIn("/no/such/program cannot be started", missing.stderr)
        self.assertEqual(self.call(None, "run", "--", self.folder).returncode, 126)

    def test_arguments_of_the_program_stay_as_they_are(self):
        words = ["get", "--help", "--", "[a,b]", "", "x=y", "--node=z"]
        result = self.call(None, "run", "--", sys.executable, "-c", "import sys; print(sys.argv[1:])", *words)
        self.assertEqual(result.stdout.strip(), str(words))

    def test_the_program_gets_open_files_but_no_connections(self):
        node = self.start_node()
        node.put("/app/shop", {"config": 1})
        script = f'"$0" run --node {node.url} --app shop={self.folder}/shop.json -- sh -c \'cat "$0"; ls -l /proc/$$/fd\' <(echo text)'
        result = subprocess.run(["bash", "-c", script, self.nesoi], capture_output=True, text=True, timeout=LIMIT,
                                env=clean_environment())
        self.assertTrue(result.stdout.startswith("text\n"), result)
        self.assertNotIn("socket:", result.stdout)

    def test_signals_reach_the_program(self):
        client = self.start_client(None, "run", *self.program("--exit-code", 5))
        self.await_event("started")
        client.process.send_signal(signal.SIGHUP)
        self.await_event("reloaded")
        self.assertEqual(client.stop(), 5)
        self.await_event("terminated")

    def test_the_program_ends_if_nesoi_is_killed(self):
        client = self.start_client(None, "run", *self.program())
        program = self.await_event("started")["pid"]
        client.kill()
        eventually("the program has ended", lambda: not is_running(program), LIMIT)

    def test_sigterm_ends_the_waiting_for_a_configuration(self):
        node = self.start_node()
        client = self.start_client(node, "run", "--app", f"shop={self.folder}/shop.json", *self.program())
        client.await_output("does not exist yet")
        self.assertEqual(client.stop(), 128 + signal.SIGTERM)
        self.assertEqual(self.all_events("started"), [])

    @needs("namespaces")
    def test_works_as_process_1_of_a_container(self):
        # The inner shell leaves two processes without a parent: process 1 gets them, and must wait for their end.
        script = """
            for pid in $(sh -c 'true & echo $!; while [ -e /proc/$$ ]; do sleep 0.02; done >&- & echo $!'); do
                while [ -e /proc/$pid ]; do sleep 0.02; done
            done
            trap 'echo terminated; exit 3' TERM
            kill -TERM 1
            while true; do sleep 0.1; done
        """
        result = subprocess.run(["unshare", "--user", "--map-root-user", "--pid", "--fork", "--mount-proc", self.nesoi, "run",
                                 "--", "sh", "-c", script], capture_output=True, text=True, timeout=LIMIT,
                                env=clean_environment())
        self.assertIn("terminated", result.stdout, result.stderr)
        self.assertEqual(result.returncode, 3)

    def test_is_one_thread(self):
        client = self.start_client(None, "run", *self.program())
        self.await_event("started")
        self.assertEqual(len(os.listdir(Path("/proc") / str(client.process.pid) / "task")), 1)

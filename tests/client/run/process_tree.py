# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run controls all processes of its program."""

import os
import signal
import sys

from support.client.running import AS_USER, SHOP, RunTest, await_end, await_state, process_status
from support.needs import needs
from support.processes import is_running


@needs("long")
class ProcessTree(RunTest):
    def start_family(self, options=""):
        """Starts a server in a new session, one without a parent, and one in the foreground."""
        client = self.start_script(options, f"setsid {self.server} &\n(setsid {self.server} &)\n{self.server}\ntrue")
        return client, [self.started_pid(count) for count in (1, 2, 3)]

    def test_all_processes_are_restarted_and_stopped(self):
        client, old = self.start_family("--on-change restart")
        self.node.put(SHOP, {"config": 2})
        self.started_pid(4)
        self.assertFalse(any(map(is_running, old)))
        self.assert_stops(client, *(self.started_pid(count) for count in (4, 5, 6)))
        self.assertEqual(len(self.all_events("terminated")), 6)

    def test_all_processes_end_if_the_group_of_nesoi_is_killed(self):
        client, pids = self.start_family()
        os.killpg(client.process.pid, signal.SIGKILL)
        await_end(*pids)

    def test_all_processes_end_if_the_keeper_is_killed(self):
        client, pids = self.start_family()
        parents = {int(process_status(pid, "PPid")) for pid in pids}
        keeper, = (pid for pid in parents if int(process_status(pid, "PPid")) == client.process.pid)
        os.kill(keeper, signal.SIGKILL)
        self.assertEqual(client.exit_code(), 128 + signal.SIGKILL)
        self.assertFalse(any(map(is_running, pids)))

    @needs("root")
    def test_a_program_of_another_user_ends_if_nesoi_is_killed(self):
        client = self.start(f"nesoi run -- {AS_USER} sh -c 'echo $$ ready; exec sleep 3600'")
        client.await_output("ready")
        client.kill()
        await_end(int(client.output().split()[0]))

    def test_processes_end_after_the_program_and_its_exit_code_stays(self):
        result = self.shell("nesoi run -- sh -c 'setsid sleep 3600 & echo $!; exit 7'", 7)
        self.assertFalse(is_running(int(result.stdout)))
        self.assertIn("foreground", result.stderr)

    def test_children_from_before_the_start_are_left_alone(self):
        other = int(self.shell("sleep 3600 >/dev/null 2>&1 & echo $!; exec nesoi run -- true").stdout)
        self.assertTrue(is_running(other))
        os.kill(other, signal.SIGKILL)

    def test_processes_without_a_parent_leave_no_zombies(self):
        self.shell("nesoi run -- sh -c 'pid=$(true & echo $!); while [ -e /proc/$pid ]; do sleep 0.02; done'")

    def test_a_foreground_command_does_not_block_the_trap_of_a_script(self):
        client = self.start_script("", f"trap 'echo cleaned; exit' TERM\n{self.server}")
        self.assert_stops(client, self.started_pid())
        self.assertIn("cleaned", client.output())

    def test_a_script_that_signals_its_group_is_restarted(self):
        self.start_script("--on-change restart", f"trap 'trap \"\" TERM; kill 0; wait' TERM\n{self.server} & wait")
        self.started_pid()
        self.node.put(SHOP, {"config": 2})
        self.started_pid(2)

    def test_a_stopped_program_is_terminated(self):
        client = self.start_script("", self.server)
        os.kill(self.started_pid(), signal.SIGSTOP)
        await_state(self.started_pid(), "T")
        self.assert_stops(client, self.started_pid())

    def test_signals_reach_the_server_below_a_script(self):
        client = self.start_script("--on-change HUP", f"trap 'echo end' EXIT\n{self.server} | cat", "bash")
        pid = self.started_pid()
        self.node.put(SHOP, {"config": 2})
        self.assertEqual(self.await_event("reloaded")["pid"], pid)
        client.process.send_signal(signal.SIGHUP)
        self.assertEqual(self.await_event("reloaded", 2)["pid"], pid)
        self.assert_stops(client, pid)

    def test_children_of_a_process_with_a_handler_get_no_signal(self):
        client = self.start_script("--on-change HUP", f"trap 'echo handled' HUP\n{self.server} &\nwait; wait")
        pid = self.started_pid()
        self.node.put(SHOP, {"config": 2})
        client.await_output("handled")
        self.assert_stops(client, pid)
        self.assertEqual(self.all_events("reloaded"), [])

    def test_a_program_that_waits_for_the_signal_gets_it(self):
        for version, waiting in enumerate(("sigwait([SIGHUP])", "while not sigpending(): time.sleep(0.02)"), 2):
            code = f"import time\nfrom signal import *\npthread_sigmask(SIG_BLOCK, [SIGHUP])\nprint('ready')\n{waiting}"
            client = self.start_script("--on-change HUP", f'exec {sys.executable} -uc "{code}"')
            client.await_output("ready")
            self.node.put(SHOP, {"config": version})
            self.assertEqual(client.exit_code(), 0)

    def test_a_program_that_the_signal_ends_is_restarted(self):
        client = self.start_script("--on-change USR1", f"exec {self.server}")
        self.started_pid()
        self.node.put(SHOP, {"config": 2})
        self.started_pid(2)
        self.assertIn("Use --on-change restart", client.output())

    def test_a_program_whose_handler_exits_as_java_does_is_restarted(self):
        code = "import os, signal, time; signal.signal(1, lambda *_: os._exit(129)); print('ready'); time.sleep(3600)"
        client = self.start_script("--on-change HUP", f'exec {sys.executable} -uc "{code}"')
        client.await_output("ready")
        self.node.put(SHOP, {"config": 2})
        client.await_output("so it is restarted")

    def test_sigint_reaches_the_command_of_a_script(self):
        client = self.start("env --default-signal nesoi run -- bash -c 'sh -c \"echo ready; exec sleep 3600\"; true'")
        client.await_output("ready")
        client.process.send_signal(signal.SIGINT)
        self.assertEqual(client.exit_code(), 128 + signal.SIGINT)

    def test_a_signal_for_the_parent_reaches_nesoi(self):
        self.shell("nesoi run -- sh -c 'kill $PPID; exec sleep 3600'", 128 + signal.SIGTERM)

    def test_the_program_can_start_a_session(self):
        self.shell(f"nesoi run -- {sys.executable} -c 'import os; os.setsid()'")

    def test_signals_that_nesoi_needs_are_neither_blocked_nor_ignored(self):
        result = self.shell("env --default-signal --ignore-signal=HUP,TERM,CHLD,USR1 --block-signal=USR2 "
                            "nesoi run --app shop --on-change USR1 -- grep -E 'Sig(Blk|Ign)' /proc/self/status")
        blocked, ignored = (int(mask, 16) & 0x7fffffff for mask in result.stdout.split()[1::2])
        self.assertEqual((blocked, ignored), (0, 1 << (signal.SIGHUP - 1)))

    def test_closed_descriptors_stay_closed(self):
        self.shell("nesoi run --app shop=file --env S_ -- "
                   "sh -c 'for n in 0 1 2 3; do [ -e /proc/$$/fd/$n ] && exit 1; done; exit 7' <&- >&- 2>&-", 7)
        self.assertEqual((self.folder / "file").read_text(), "1\n")

    def test_works_in_a_pipeline(self):
        result = self.shell("yes | nesoi run -- cat | head -1; exit ${PIPESTATUS[1]}", 128 + signal.SIGPIPE)
        self.assertEqual(result.stdout, "y\n")

    def test_sockets_from_systemd_belong_to_the_program(self):
        self.shell("LISTEN_PID=$$ exec nesoi run -- sh -c '[ $LISTEN_PID = $$ ]'")

    @needs("namespaces")
    def test_works_with_the_proc_of_another_namespace(self):
        # LeakSanitizer needs the right /proc.
        result = self.shell("ASAN_OPTIONS=detect_leaks=0 unshare -Urpf nesoi run -- sh -c 'sleep 3600 & kill 1; wait'",
                            128 + signal.SIGTERM)
        self.assertNotIn("killed", result.stderr)

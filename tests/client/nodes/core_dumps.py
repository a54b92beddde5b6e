# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Core dumps of a node, of nesoi, and of the programs that nesoi starts."""

import contextlib
import os
import resource
import signal
from pathlib import Path
from unittest import mock

from support.processes import ClientTest

FILTER = Path("/proc/self/coredump_filter")
MAX_BYTES = 1 << 28


def settings_of(pid: int) -> tuple[int, int]:
    """Returns the soft limit and the filter."""
    return resource.prlimit(pid, resource.RLIMIT_CORE)[0], int(Path(f"/proc/{pid}/coredump_filter").read_text(), 16)


def dumps_when_aborted(pid: int) -> bool:
    os.kill(pid, signal.SIGABRT)
    return os.waitid(os.P_PID, pid, os.WEXITED | os.WNOWAIT).si_code == os.CLD_DUMPED


class CoreDumps(ClientTest):
    def setUp(self):
        super().setUp()
        limits = resource.getrlimit(resource.RLIMIT_CORE)
        if limits[1] != resource.RLIM_INFINITY:
            self.skipTest("Core dumps have a hard limit.")
        self.addCleanup(resource.setrlimit, resource.RLIMIT_CORE, limits)
        self.addCleanup(FILTER.write_text, "0x" + FILTER.read_text())
        resource.setrlimit(resource.RLIMIT_CORE, (MAX_BYTES, limits[1]))
        FILTER.write_text("0x31")
        self.enterContext(contextlib.chdir(self.folder))
        self.enterContext(mock.patch.dict(os.environ, {  # Otherwise a sanitizer sets the limit to 0.
            name: os.environ.get(name, "") + ":disable_coredump=0:handle_abort=0"
            for name in ("ASAN_OPTIONS", "TSAN_OPTIONS", "UBSAN_OPTIONS")}))

    def start_both(self, **variables: str) -> tuple[int, int]:
        """Returns the ids of a nesoi run and of its node."""
        self.node = self.new_node()
        self.node.start(environment=variables)
        self.node.put("/app/shop", {"config": 1})
        client = self.start_client(self.node, "run", "--app", "shop=shop.json", *self.program(), environment=variables)
        self.await_event("started")
        return client.process.pid, self.node.pid

    def require_dumps_in_folder(self) -> None:
        if not Path("/proc/sys/kernel/core_pattern").read_text().startswith("core"):
            self.skipTest("This system collects core dumps itself.")

    def test_the_limit_is_the_one_that_also_stops_a_pipe(self):
        self.assertEqual([settings_of(pid) for pid in self.start_both(NESOI_CORE_DUMPS="0")], [(1, 0)] * 2)

    def test_a_variable_allows_dumps(self):
        self.assertEqual([settings_of(pid) for pid in self.start_both(NESOI_CORE_DUMPS="1")], [(MAX_BYTES, 0x31)] * 2)

    def test_programs_and_commands_keep_their_settings(self):
        self.start_both()
        Path("show").write_text(f"grep core /proc/self/limits >$1; cat {FILTER} >>$1; echo token")
        result = self.call(None, "run", "--node", self.node.url, "--token-command", "sh show token",
                           "--app", "shop=other.json", "--verify", "sh show verify", "--", "sh", "show", "program")
        self.assertEqual(result.returncode, 0, result.stderr)
        for name in "token", "verify", "program":
            self.assertRegex(Path(name).read_text(), f" {MAX_BYTES} +unlimited .*\n0*31\n")

    def test_only_the_program_leaves_a_dump(self):
        self.require_dumps_in_folder()
        self.assertEqual([dumps_when_aborted(pid) for pid in self.start_both()], [False] * 2)
        self.call(None, "run", "--node", self.node.url, "--", "sh", "-c", "kill -ABRT $$")
        self.assertTrue(any(self.folder.glob("core*")))

    def test_a_dump_that_ignores_the_limit_has_no_memory(self):
        self.require_dumps_in_folder()
        for pid in self.start_both(NESOI_TOKEN="a" * 4096):  # It is too long for the registers.
            resource.prlimit(pid, resource.RLIMIT_CORE, (MAX_BYTES, MAX_BYTES))
            self.assertTrue(dumps_when_aborted(pid))
            [dump] = self.folder.glob("core*")
            self.assertFalse(b"a" * 4096 in dump.read_bytes())
            dump.unlink()

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Jobs and workers that exit with 0. See "What counts as a failure" in docs/reference/run.md."""

import time

from support.client.running import SHOP, RunTest
from support.client.starting import StartTest
from support.needs import needs
from support.patience import eventually

REACTION_TIME = 10  # seconds after a restart in which exit code 0 is a failure


class JobRuns(RunTest):
    def run_job(self, code: int = 0) -> list[str]:
        """Returns the configuration of each run of the program. It fails with "bad", or if there is a file "outage"."""
        runs = self.shell("nesoi run --app shop=shop.json --fallback 1h -- "
                          "sh -c 'cat shop.json; if grep -q bad shop.json || test -e outage; then exit 3; fi'", code)
        return runs.stdout.replace('"', "").split()

    def test_a_job_runs_once_after_a_change(self):
        self.assertEqual(self.run_job(), ["1"])
        self.node.put(SHOP, {"config": 2})
        self.assertEqual([self.run_job(), self.run_job()], [["2"], ["2"]])

    def test_a_success_ends_the_probation(self):
        self.run_job()
        self.node.put(SHOP, {"config": 2})
        self.run_job()
        (self.folder / "outage").touch()
        self.assertEqual(self.run_job(3), ["2"])

    def test_a_job_that_fails_twice_keeps_the_last_version_that_has_succeeded(self):
        self.run_job()
        self.node.put(SHOP, {"config": 2})
        self.run_job()
        self.node.put(SHOP, {"config": "bad"})
        self.assertEqual([self.run_job() for _ in range(3)], [["bad", "2"], ["bad", "2"], ["2"]])
        self.node.put(SHOP, {"config": 3})
        self.assertEqual(self.run_job(), ["3"])


@needs("long")
class RecyclingWorkers(StartTest):
    def setUp(self):
        super().setUp()
        self.client = self.start_instance("--fallback 1h")
        self.await_serving(self.base)

    def test_a_worker_that_recycles_itself_keeps_the_new_version(self):
        version = self.store(2)
        self.await_serving(version)
        time.sleep(REACTION_TIME)  # Nothing shows that this time is over.
        for starts in [1, 2], [1, 2, 2]:  # The second exit is early, but follows no change.
            (self.folder / "quit-2").touch()
            eventually("nesoi reacts", lambda: self.client.process.poll() is not None or self.starts() != starts)
            self.assertEqual((self.starts(), self.client.process.poll()), (starts, 0))
            self.assertNotIn("undo", self.shell("nesoi status || true").stdout)
            self.client = self.start_instance("--fallback 1h")
            self.await_serving(version)
        self.assertEqual((self.starts(), self.refusal(), self.problems()), ([1, 2, 2, 2], None, set()))

    def test_exit_code_0_before_any_health_falls_back(self):
        (self.folder / "quit-2").touch()
        self.await_refusal(self.store(2), "exit")
        self.await_starts(1, 2, 1)

    def test_exit_code_0_right_after_a_restart_falls_back_even_if_the_program_was_healthy(self):
        version = self.store(2)
        self.await_serving(version)
        (self.folder / "quit-2").touch()
        self.await_starts(1, 2, 1)
        self.await_refusal(version, "exit")

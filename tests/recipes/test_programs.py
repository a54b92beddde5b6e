# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The recipes for a slow server, a worker and a job in guides/programs.md."""

import os
import sys
import time

from support.client.running import RunTest
from support.needs import needs
from support.patience import eventually
from support.processes import MEMORY, free_port
from support.recipes import recipe

# Each program appends its configuration to the file "starts".
SERVER = """
cat search.json >> starts
grep -q bad search.json && exit 3
sleep "$(cat delay)"
exec {python} -m http.server --bind 127.0.0.1 {port}
"""
WORKER = """
cat mailer.json >> starts
grep -q hangs mailer.json && exec sleep 3600
echo $$ > heartbeat
until rm recycle 2>/dev/null; do sleep 0.2; done
"""
JOB = """
cat {name}.json >> starts
if grep -q bad {name}.json; then exit 3; fi
"""


class ProgramTest(RunTest):
    parent_folder = MEMORY
    name: str  # of the application and the service

    def install(self, name: str, script: str) -> None:
        (self.folder / name).write_text(script if script.startswith("#!") else f"#!/bin/sh{script}")
        (self.folder / name).chmod(0o755)

    def store(self, config: object) -> str:
        """Returns the version."""
        return self.node.put(f"/app/{self.name}", {"config": config})["updated_at"]

    def starts(self) -> list[str]:
        file = self.folder / "starts"
        return file.read_text().replace('"', "").split() if file.exists() else []

    def await_instance(self, state: str, version: str | None = None) -> None:
        path = f"/app/{self.name}"
        eventually(f"the instance is {state} with {version}", lambda: any(
            one["state"] == state and version in (None, one["applications"][path].get("version"))
            for one in self.node.get(f"/instances?path={path}")["instances"]))


@needs("long")
class SlowServer(ProgramTest):
    name = "search"

    def test_a_start_may_become_slower_but_an_exit_falls_back_at_once(self):
        port = free_port()
        self.install("search-server", SERVER.format(python=sys.executable, port=port))
        self.shell("touch health; echo 0 > delay")
        first = self.store(1)
        self.start(recipe("guides/programs.md", "A slow server", "nesoi run",
                          {"/etc/search": self.folder, "8080": port}))
        self.await_instance("serving", first)

        self.shell("echo 15 > delay")  # Without the option, it would get one --ttl.
        second = self.store(2)
        self.await_instance("starting")
        self.await_instance("serving", second)
        self.assertEqual(self.starts(), ["1", "2"])

        self.shell("echo 0 > delay")
        self.store("bad")
        eventually("it falls back", lambda: self.starts() == ["1", "2", "bad", "2"])
        self.await_instance("serving", second)
        self.shell("echo 3 | nesoi rollout /app/search - --bake 0")
        self.assertGreaterEqual(self.node.get("/app/search/rollout")["start_timeout"], 300)


@needs("long")
class Worker(ProgramTest):
    name = "mailer"

    def setUp(self):
        super().setUp()
        self.install("mailer", WORKER)
        self.install("check-mailer", recipe("guides/programs.md", "A worker without a port", "kill -0",
                                            {"/run/mailer": self.folder}))
        self.command = recipe("guides/programs.md", "A worker without a port", "nesoi run",
                              {"/etc/mailer": self.folder, "/usr/local/bin": self.folder})
        self.first = self.store(1)
        self.client = self.start(self.command)
        self.await_instance("serving", self.first)

    def test_an_old_heartbeat_fails_the_health_check(self):
        heartbeat = self.folder / "heartbeat"
        for age, code in (100, 0), (130, 1):
            os.utime(heartbeat, (time.time() - age,) * 2)
            self.shell("./check-mailer", code)
        self.await_instance("unhealthy")

    def test_the_heartbeat_of_the_last_process_does_not_hide_a_version_that_hangs(self):
        self.store("hangs")
        eventually("it falls back", lambda: self.starts() == ["1", "hangs", "1"])
        self.await_instance("serving", self.first)

    def test_it_keeps_a_new_version_when_it_recycles_itself(self):
        self.client.stop()
        second = self.store(2)
        for starts in ["1", "2"], ["1", "2", "2"]:
            client = self.start(self.command)
            self.await_instance("serving", second)
            self.shell("touch recycle")
            self.assertEqual((client.exit_code(), self.starts()), (0, starts))

    def test_recycling_during_a_rollout_causes_a_rollback(self):
        (self.folder / "new.json").write_text("2\n")
        rollout = self.start("nesoi rollout /app/mailer new.json --bake 1h")
        eventually("it tries the candidate", lambda: self.starts() == ["1", "2"])
        self.shell("touch recycle")
        self.assertEqual(rollout.exit_code(), 1)
        self.assertEqual(self.node.get("/app/mailer/rollout")["failure"]["cause"], "exit")


class Job(ProgramTest):
    def prepare(self, name: str, program: str) -> dict[str, object]:
        """Returns the replacements for the recipe."""
        self.name = name
        self.install(program, JOB.format(name=name))
        del self.environment["NESOI_NODE"]
        return {"http://10.0.0.1:6553": self.node.url, "/var/lib/jobs": self.folder, "/opt/jobs": self.folder}

    def run_line(self, line: str, code: int = 0) -> list[str]:
        """Runs the command of a crontab's line, and returns the configuration of each start."""
        (self.folder / "starts").unlink(missing_ok=True)
        self.log = self.shell(line.split(maxsplit=5)[5], code).stderr
        return self.starts()

    def test_without_a_fallback_it_runs_once_even_if_it_fails_or_no_node_responds(self):
        line = recipe("guides/programs.md", "A job", "send-invoices", self.prepare("invoices", "send-invoices"))
        for config, code in ("1", 0), ("bad", 3), ("2", 0):
            self.store(config)
            self.assertEqual(self.run_line(line, code), [config])
        self.node.kill()
        self.assertEqual(self.run_line(line), ["2"])

    def test_with_a_fallback_it_is_repeated_only_after_a_failure(self):
        line = recipe("guides/programs.md", "A job", "--fallback", self.prepare("report", "report"))
        for config in "1", "2":
            self.store(config)
            self.assertEqual(self.run_line(line), [config])
        self.store("bad")
        for starts in ["bad", "2"], ["bad", "2"], ["2"]:
            self.assertEqual(self.run_line(line), starts)
            self.assertIn("refused", self.log)
        self.store("3")
        self.assertEqual(self.run_line(line), ["3"])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the tests of nesoi run have in common."""

import contextlib
import http.client
import os
import shlex
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

from support.needs import USER
from support.patience import eventually
from support.processes import LIMIT, Client, ClientTest, Node, clean_environment, is_running

SHOP = "/app/shop"
GROUP = 54322  # An additional group of USER
AS_USER = f"setpriv --reuid {USER} --regid {USER} --groups {GROUP}"


def put_file(node: Node, content: bytes, format_name: str) -> None:
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port, timeout=LIMIT)) as connection:
        connection.request("PUT", f"{SHOP}/config?format={format_name}", content)
        response = connection.getresponse()
        assert response.status in (200, 201), response.read()


def process_status(pid: int, field: str) -> str:
    return Path(f"/proc/{pid}/status").read_text().split(f"\n{field}:")[1].split()[0]


def await_state(pid: int, state: str) -> None:
    eventually(f"process {pid} has the state {state}", lambda: process_status(pid, "State") == state, LIMIT)


def await_end(*pids: int) -> None:
    eventually(f"the processes {pids} have ended", lambda: not any(map(is_running, pids)), LIMIT)


class RunTest(ClientTest):
    """Has a node with the application shop, and runs command lines in the test's folder, without a terminal."""

    def setUp(self):
        super().setUp()
        self.node = self.start_node()
        self.node.put(SHOP, {"config": 1})
        self.temporary = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.temporary.chmod(0o1777)
        self.environment = clean_environment({
            "PATH": f"{self.folder}/bin:{self.nesoi.parent}:{os.environ['PATH']}:/usr/sbin",
            "NESOI_NODE": self.node.url,
            "XDG_CACHE_HOME": str(self.folder / "cache"),
            "TMPDIR": str(self.temporary),
        })
        self.server = shlex.join(map(str, self.program()[1:]))  # The command line of program.py

    def shell(self, line: str, code: int = 0) -> subprocess.CompletedProcess:
        result = subprocess.run(["bash", "-c", line], cwd=self.folder, env=self.environment, input="", text=True,
                                capture_output=True, timeout=LIMIT, start_new_session=True)
        self.assertEqual(result.returncode, code, result)
        return result

    def start(self, command: str) -> Client:
        self._clients += 1
        client = Client(["setsid", "bash", "-c", f"cd {self.folder}; exec {command}"],
                        self.folder / f"client{self._clients}.log", self.environment)
        self.addCleanup(client.kill)
        return client

    def start_script(self, options: str, script: str, shell: str = "sh") -> Client:
        path = self.folder / "start"
        path.write_text(f"#!/bin/{shell}\n{script}\n")
        path.chmod(0o755)
        return self.start(f"nesoi run --app shop {options} -- ./start")

    def started_pid(self, count: int = 1) -> int:
        return self.await_event("started", count)["pid"]

    def assert_stops(self, client: Client, *pids: int) -> None:
        self.assertIn(client.stop(), (0, 128 + signal.SIGTERM))
        self.assertFalse(any(map(is_running, pids)))
        self.assertNotIn("killed", client.output())

    def admit_user(self) -> None:
        """Lets USER enter the folder and run nesoi."""
        (self.folder / "bin").mkdir()
        shutil.copy(self.nesoi, self.folder / "bin")
        self.shell("chmod 755 . bin bin/nesoi")

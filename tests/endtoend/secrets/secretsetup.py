# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Three nodes with a secrets key, backups and an audit log."""

import contextlib
import signal
import subprocess
from collections.abc import Iterator
from pathlib import Path

from support.patience import eventually
from support.processes import Node, clean_environment, free_port, is_running
from support.recipes import LOOPBACK, RecipeTest

PATIENT = 300  # Seconds that a rollout may take on a busy machine


def descendants_of(parent: int) -> Iterator[int]:
    with contextlib.suppress(OSError):  # The process has ended.
        for task in Path(f"/proc/{parent}/task").iterdir():
            for child in map(int, (task / "children").read_text().split()):
                yield child
                yield from descendants_of(child)


def crash(node: Node) -> None:
    """Kills a node, and waits for its backup process, which changes files until it notices that."""
    node.send_signal(signal.SIGSTOP)  # So that it starts no other one.
    children = list(descendants_of(node.pid))
    node.kill()
    eventually("the backup process has ended", lambda: not any(map(is_running, children)))


class SecretsTest(RecipeTest):
    """Commands run in the test's folder, with the administrator's token."""

    def setUp(self):
        super().setUp()
        self.backups = self.folder / "backups"
        self.backups.mkdir()
        self.prometheus = f"{LOOPBACK}:{free_port()}"  # A test that needs one starts it there.
        self.key_file = self.make_key("secrets", "secrets.key")
        self.nodes = self.start_cluster("--cluster-key-file", self.make_key("cluster", "cluster.key"),
                                        "--secrets-key-file", self.key_file, "--copies", 3,
                                        "--backup-dir", self.backups, "--backup-every", "2s", "--backup-keep", 1000,
                                        "--audit-log", "-", "--log-level", "debug",
                                        "--prometheus-url", f"http://{self.prometheus}")
        (self.folder / "admin.token").write_text(self.nodes[0].token)
        self.environment = {"NESOI_NODE": ",".join(node.url for node in self.nodes),
                            "NESOI_TOKEN_FILE": str(self.folder / "admin.token")}

    def make_key(self, kind: str, name: str) -> Path:
        subprocess.run([self.nesoid, f"--new-{kind}-key", self.folder / name], check=True, capture_output=True)
        return self.folder / name

    def attempt(self, *arguments: object, text: str = "") -> subprocess.CompletedProcess:
        """Runs nesoi. The result's stdout has both kinds of output."""
        return subprocess.run([self.nesoi, *map(str, arguments)], input=text, encoding="utf-8", cwd=self.folder,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=PATIENT,
                              env=clean_environment(self.environment))

    def expect(self, code: int, *arguments: object, text: str = "") -> str:
        result = self.attempt(*arguments, text=text)
        self.assertEqual(result.returncode, code, f"{arguments}\n{result.stdout}")
        return result.stdout

    def create_token(self, name: str, *rules: str) -> Path:
        result = self.call(None, "token", "create", name, *rules, environment=self.environment)
        self.assertEqual(result.returncode, 0, result.stderr)
        file = self.folder / f"{name}.token"
        file.write_text(result.stdout)
        return file

    def await_backup(self) -> Path:
        """Returns a backup that the first node has begun after this call. The next one may have begun before."""
        pattern = f"*-{self.nodes[0].get('/cluster')['self']['id']}.db"
        count = len(list(self.backups.glob(pattern)))
        eventually("the node has made two more backups", lambda: len(list(self.backups.glob(pattern))) >= count + 2)
        return max(self.backups.glob(pattern))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Backups for nesoi restore."""

import contextlib
import sqlite3
import subprocess
from pathlib import Path

from support.processes import Node

from .transfers import TransferTest

SHOP = "/app/shop"


class RestoreTest(TransferTest):
    """Has a node with a key, and with the application shop."""

    def setUp(self):
        super().setUp()
        self.key = self.folder / "cluster.key"
        subprocess.run([self.nesoid, "--new-cluster-key", self.key], check=True)
        self.admin = self.folder / "admin"
        self.admin.write_bytes(subprocess.check_output([self.nesoid, "--cluster-key-file", self.key, "--admin-token"]))
        self.node = self.start_keyed_node()
        self.node.put(SHOP, {"config": "good"})
        self.backup = self.folder / "backup.db"

    def start_keyed_node(self, *options: object) -> Node:
        node = self.new_node("--cluster-key-file", self.key, *options)
        node.token = self.admin.read_text().strip()
        node.start()
        return node

    def back_up(self, file: Path | None = None) -> None:
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as source, \
                contextlib.closing(sqlite3.connect(file or self.backup)) as copy:
            source.backup(copy)

    def try_restore(self, *arguments: object) -> subprocess.CompletedProcess:
        return self.call(self.node, "restore", *arguments, "--token-file", self.admin)

    def restore(self, *arguments: object) -> str:
        result = self.try_restore(self.backup, *arguments)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def lose_disk(self) -> None:
        self.node.kill()
        for file in self.folder.glob(self.node.data_file.name + "*"):
            file.unlink()
        self.node.start()

    def configs(self) -> dict:
        return {name: application["config"] for name, application in self.node.get("/app").items()}

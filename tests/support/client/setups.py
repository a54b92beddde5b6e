# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes that a test sets up with nesoid --init and --join."""

import json
import os
import subprocess
from pathlib import Path

from support.processes import LIMIT, ClientTest, clean_environment
from support.setups import FolderNode


class SetupTest(ClientTest):
    def setUp(self):
        super().setUp()
        self.first = self.folder_node("first")
        self.second = self.folder_node('sécond; "a, b\\')
        self.join_file = self.first.folder / "nesoi.join"
        self.admin = self.first.folder / "admin.context"

    def folder_node(self, name: str) -> FolderNode:
        node = FolderNode(self.nesoid, self.folder / name)
        self.addCleanup(node.kill)
        return node

    def daemon(self, code: int, *arguments: object, wrapper=(), **variables: str) -> str:
        result = subprocess.run([*wrapper, self.nesoid, *map(str, arguments)], text=True, capture_output=True,
                                env=clean_environment(variables), cwd=self.folder, timeout=LIMIT)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result.stdout + result.stderr

    def init(self, *others: FolderNode, **keywords) -> str:
        nodes = ",".join(node.address for node in [self.first, *others])
        output = self.daemon(0, "--init", nodes, "--dir", self.first.folder, **keywords)
        self.first.token = json.loads(self.admin.read_text())["token"]
        return output

    def join(self, node: FolderNode, code: int = 0, file: Path | None = None) -> str:
        node.token = self.first.token
        return self.daemon(code, "--join", file or self.join_file, "--dir", node.folder, "--port", node.port)

    def client(self, code: int, *arguments: object, text: str = "", **variables: str) -> subprocess.CompletedProcess:
        environment = {"NESOI_CONTEXT_FILE": str(self.admin), "XDG_CONFIG_HOME": str(self.folder / "config")}
        result = self.call(None, *arguments, text=text, environment=environment | variables)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result

    def shell(self, command: str) -> None:
        path = f"{self.nesoid.parent}:{self.nesoi.parent}:{os.environ['PATH']}"
        subprocess.run(["bash", "-c", command], check=True, cwd=self.folder, timeout=LIMIT, capture_output=True,
                       env=clean_environment({"PATH": path, "NESOI_CONTEXT_FILE": str(self.admin)}))

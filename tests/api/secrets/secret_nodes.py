# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the tests of secrets keys, of their erasure and of their restores share."""

import contextlib
import json
import signal
import sqlite3
import subprocess
from pathlib import Path

from support.patience import eventually
from support.processes import Node
from support.transfers import TransferTest


def metric(node: Node, name: str) -> float:
    lines = node.request("GET", "/metrics")[1].decode().splitlines()
    return next(float(line.split()[1]) for line in lines if line.startswith(f"{name} "))


def read_only(node: Node) -> contextlib.closing[sqlite3.Connection]:
    return contextlib.closing(sqlite3.connect(f"file:{node.data_file}?mode=ro", uri=True))


def ciphertext(node: Node, path: str) -> bytes:
    """Waits until the node has a version, and returns a part of its ciphertext."""
    def rows() -> list:
        with read_only(node) as file:
            return file.execute("SELECT body FROM resource WHERE path = ?", (path,)).fetchall()

    eventually(f"{node.url} has {path}", rows)
    return json.loads(rows()[0][0])["ciphertext"][:32].encode()


def is_on_disk(node: Node, text: bytes) -> bool:
    """Another process searches, because closing the file here would end the locks of this process's connections."""
    files = [file for file in (node.data_file, Path(f"{node.data_file}-wal")) if file.exists()]
    return subprocess.run(["grep", "-qF", "--", text.decode(), *files]).returncode == 0


class SecretsTest(TransferTest):
    """Has the secrets keys `old` and `new`, and a node with the first one."""

    def setUp(self) -> None:
        super().setUp()
        self.old, self.new = self.new_key("old"), self.new_key("new")
        self._key_files: dict[Node, Path] = {}
        self.node = self.start_with_secrets(self.old)

    def new_key(self, name: str) -> str:
        self._run_nesoid("--new-secrets-key", self.folder / name)
        return (self.folder / name).read_text().strip() + "\n"

    def start_with_secrets(self, keys: str, *options: object) -> Node:
        file = self.folder / f"secrets{len(self._key_files)}.key"
        file.touch(0o600)
        file.write_text(keys)
        node = self.start_with_key("--secrets-key-file", file, "--gossip-interval", 100, *options)
        self._key_files[node] = file
        return node

    def join(self, keys: str) -> Node:
        node = self.start_with_secrets(keys, "--seed", f"127.0.0.1:{self.node.port}")
        eventually("the nodes have met", lambda: self.keys_of(node) and self.node.get("/secret-keys")["complete"])
        return node

    def keys_of(self, node: Node) -> list[str] | None:
        """Returns the ids of a node's keys, as the first node reports them."""
        members = self.node.get("/secret-keys")["members"]
        return next((one["keys"] for one in members if one["address"] == f"127.0.0.1:{node.port}"), None)

    def set_keys(self, keys: str, *nodes: Node) -> None:
        for node in nodes:
            before = self.keys_of(node)
            self._key_files[node].write_text(keys)
            node.send_signal(signal.SIGHUP)
            eventually("the node has read its keys", lambda: self.keys_of(node) not in (before, None))

    def put_secret(self, name: str, value: str, node: Node | None = None) -> str:
        """Returns the path of the new version."""
        version = self.send(201, node or self.node, "PUT", f"/secrets/{name}", value.encode()).json()["version"]
        return f"/secrets/{name}/{version}"

    def destroy(self, path: str, node: Node | None = None) -> None:
        self.send(204, node or self.node, "DELETE", f"{path}?force=true")

    def await_response(self, node: Node, path: str, status: int) -> None:
        eventually(f"{node.url}{path} has the status {status}", lambda: node.request("GET", path)[0] == status)

    def await_erasure(self, text: bytes, *nodes: Node) -> None:
        for node in nodes:
            eventually(f"{node.url} has erased the ciphertext", lambda: not is_on_disk(node, text))

    def nesoi_says(self, exit_code: int, *arguments: object, node: Node | None = None) -> str:
        """Returns both outputs."""
        token = self.folder / "admin.token"
        token.write_text(str(self.node.token))
        result = self.call(node or self.node, *arguments, "--token-file", token)
        self.assertEqual(result.returncode, exit_code, result.stdout + result.stderr)
        return result.stdout + result.stderr

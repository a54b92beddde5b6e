# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The programs of the releases, and clusters of them."""

import json
import os
import sqlite3
import subprocess
import tempfile
import unittest
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from support.namespaces.cluster import Cluster
from support.namespaces.node import Node
from support.namespaces.receiver import Receiver
from support.patience import PATIENCE, eventually

OLDEST_SPOKEN_WIRE_FORMAT = 2
QUIET_ROUNDS = 25  # of gossip: longer than the two seconds between the comparisons of a node
# Nodes meet five times as fast as usual, and a busy machine fails no delivery.
SETTINGS = {"NESOI_GOSSIP_INTERVAL": "100", "NESOI_HOOK_TIMEOUT": "30", "NESOI_HOOK_CONNECT_TIMEOUT": "30"}


@dataclass(frozen=True)
class Build:
    sources: Path
    folder: Path
    wire_format: int | None  # of a release
    data_format: int
    level: int  # what its nodes understand, see docs/internals/replication.md

    @staticmethod
    def examine(sources: Path, folder: Path, wire_format: int | None = None) -> "Build":
        """Starts a node to find the format of its data file and its level."""
        with Cluster(folder / "daemon/nesoid", 1, SETTINGS) as cluster:
            [node] = cluster.nodes
            level = read_level(node)
            node.stop()
            return Build(sources, folder, wire_format, read_format(node.data_file), level)

    @property
    def nesoid(self) -> Path:
        return self.folder / "daemon/nesoid"

    @property
    def nesoi(self) -> Path:
        return self.folder / "client/nesoi"

    @cached_property
    def help(self) -> str:
        return run(self.nesoid, "--help").stdout

    @property
    def has_keys(self) -> bool:
        return "--cluster-key-file" in self.help

    @property
    def has_secrets(self) -> bool:
        return "--secrets-key-file" in self.help

    @property
    def has_client(self) -> bool:
        return (self.sources / "client").is_dir()

    @property
    def can_join_present_nodes(self) -> bool:
        return self.wire_format >= OLDEST_SPOKEN_WIRE_FORMAT

    @property
    def joins_at_level_0(self) -> bool:
        return self.can_join_present_nodes and self.level == 0

    @property
    def joins_at_later_level(self) -> bool:
        return self.can_join_present_nodes and self.level >= 1

    @property
    def has_old_data_file(self) -> bool:
        return self.data_format < ReleaseTest.present.data_format

    def __str__(self) -> str:
        return self.sources.name if self.wire_format else "the present code"


class ReleaseTest(unittest.TestCase):
    """`run` sets `present` and `releases`."""

    present: Build
    releases: list[Build]
    maxDiff = 4000
    _release: Build | None = None

    def split_by_release(self) -> list["ReleaseTest"]:
        """Returns a test for each release that for_each_release() has chosen, or else only this one."""
        condition = getattr(getattr(self, self._testMethodName), "condition", None)
        if condition is None:
            return [self]
        tests = []
        for release in filter(condition, self.releases):
            tests.append(type(self)(self._testMethodName))
            tests[-1]._release = release
        return tests

    def __str__(self) -> str:
        name = self.id().removeprefix("compatibility.")
        return f"{name} ({self._release})" if self._release else name

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="nesoi-compatibility-")))

    @contextmanager
    def cluster(self, build: Build, size: int, has_key: bool = False, has_secrets: bool = False) -> Iterator[Cluster]:
        """Runs nodes of a build. Sets self.settings, their variables, and self.receiver, for their web-hooks."""
        self.settings = dict(SETTINGS)
        if has_key:
            self.settings["NESOI_CLUSTER_KEY_FILE"] = self._make_key(build, "cluster")
        if has_secrets:
            self.settings["NESOI_SECRETS_KEY_FILE"] = self._make_key(build, "secrets")
        with Cluster(build.nesoid, size, self.settings) as cluster:
            with Receiver(cluster.network.add("10.66.0.200")) as self.receiver:
                yield cluster

    def _make_key(self, build: Build, kind: str) -> str:
        key = self.folder / f"{build}-{kind}.key"
        if not key.exists():
            run(build.nesoid, f"--new-{kind}-key", key).check_returncode()
        return str(key)

    def restart(self, build: Build, *nodes: Node, **settings: str) -> None:
        """Stops those of the nodes that run, and then starts all with the program of a build."""
        for node in nodes:
            if node.is_running:
                self.assertEqual(node.stop(), 0)
        for node in nodes:
            node.program = build.nesoid
            node.launch(self.settings | settings)
        for node in nodes:
            node.await_readiness()

    def client_command(self, build: Build, node: Node, *arguments: str | Path) -> list[str]:
        """Returns the command that runs nesoi on the host of a node, as an administrator."""
        options = []
        if node.token:
            file = self.folder / "admin.token"
            if not file.exists() or file.read_text() != node.token:  # A client may be reading it.
                file.write_text(node.token)
            options = ["--token-file", file]
        return node.host.command(*map(str, [build.nesoi, *options, *arguments]))

    def nesoi(self, build: Build, node: Node, *arguments: str | Path, text: str = "", exit_code: int = 0,
              **variables: str) -> str:
        """Runs nesoi, and returns its output."""
        result = run(*self.client_command(build, node, *arguments), text=text, variables=variables)
        self.assertEqual(result.returncode, exit_code, f"nesoi {arguments} of {build}: {result.stderr}")
        return result.stdout

    @contextmanager
    def running(self, build: Build, node: Node, *arguments: str | Path, **variables: str) -> Iterator[subprocess.Popen]:
        """Runs nesoi in the background."""
        process = subprocess.Popen(self.client_command(build, node, *arguments), env=plain_environment() | variables,
                                   stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            yield process
            process.terminate()
            process.wait(PATIENCE)
        finally:
            process.kill()
            process.wait()

    def await_equal(self, what: str, read: Callable[[], object], expected: object) -> None:
        """Like eventually(), but shows the difference."""
        with suppress(AssertionError):
            eventually(what, lambda: read() == expected)
            return
        self.assertEqual(read(), expected, what)

    def await_end_of_comparisons(self, cluster: Cluster) -> None:
        """Waits for a quiet time without a comparison. Nodes whose fingerprints differ never have one."""
        def count() -> list[float]:
            return [node.metric(f'nesoi_comparisons_total{{result="{result}"}}')
                    for node in cluster.running() for result in ("ok", "failed")]

        def is_quiet() -> bool:
            before = count()
            cluster.await_rounds(QUIET_ROUNDS)
            return count() == before

        eventually("the nodes stop comparing their data", is_quiet)


def for_each_release(condition: Callable[[Build], bool] = lambda release: True):
    """Lets a test run once for each release that meets the condition. The release is its argument."""
    def decorate(test):
        def run_with_release(self: ReleaseTest):
            test(self, self._release)

        run_with_release.condition = condition
        return run_with_release
    return decorate


def read_format(file: Path) -> int:
    with closing(sqlite3.connect(f"{file.as_uri()}?immutable=1", uri=True)) as database:
        return database.execute("PRAGMA user_version").fetchone()[0]


def read_level(node: Node) -> int:
    return node.members()[node.id].get("level", 0)


def plain_environment() -> dict[str, str]:
    """Returns variables without the user's settings of Nesoi and of proxies."""
    return {"PATH": os.environ["PATH"], "LANG": "C.UTF-8"}


def run(*command: str | Path, text: str = "", variables: dict[str, str] | None = None) -> subprocess.CompletedProcess:
    return subprocess.run(command, input=text, capture_output=True, encoding="utf-8", timeout=PATIENCE, check=False,
                          env=plain_environment() | (variables or {}))


def get_json(node: Node, path: str):
    """Returns None if nothing is there. Decimals stay texts, so that a changed spelling is a difference."""
    body = node.get(path)
    return None if body is None else json.loads(body, parse_float=str)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The way back: `nesoi run` of a release starts with the files in which the present one remembers starts and stops."""

import json
from contextlib import AbstractContextManager

from support.namespaces.node import Node
from support.patience import eventually

from .releases import Build, ReleaseTest, for_each_release, get_json

# It is never healthy while there is a file hang-VALUE, and exits with an error if there is a file bad-VALUE.
PROGRAM = """
cd "$0"
trap 'rm -f healthy; exit 0' TERM
value=$(cat shop)
echo "$value" >> starts
test -e "bad-$value" && exit 3
test -e "hang-$value" || touch healthy
sleep 3600 & wait
"""


def has_fallback(release: Build) -> bool:
    return release.level >= 2


class Fallbacks(ReleaseTest):
    def instance(self, build: Build, node: Node) -> AbstractContextManager:
        return self.running(build, node, "run", "--app", f"shop={self.folder}/shop", "--srv", "shop/a", "--ttl", "3",
                            "--check-command", f"test -e {self.folder}/healthy", "--on-change", "restart",
                            "--fallback", "1h", "--", "sh", "-c", PROGRAM, self.folder)

    def await_starts(self, values: str) -> None:
        file = self.folder / "starts"
        self.await_equal("the program starts", lambda: file.exists() and file.read_text().split(), values.split())

    def await_remembered(self, *keys: str) -> None:
        file = self.folder / ".shop.nesoi-fallback"
        eventually(f"the file has {keys}", lambda: file.exists() and set(keys) <= json.loads(file.read_text()).keys())

    def await_state(self, node: Node, state: str) -> None:
        self.await_equal("the instance's state",
                         lambda: [one["state"] for one in get_json(node, "/instances")["instances"]], [state])

    @for_each_release(has_fallback)
    def test_the_release_continues_a_probation_after_a_stop(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            [node] = cluster.nodes
            node.put("/app/shop/config", b"1")
            with self.instance(self.present, node):
                self.await_remembered("start_seconds")
            (self.folder / "hang-2").touch()
            node.put("/app/shop/config", b"2")
            with self.instance(self.present, node):
                self.await_state(node, "unhealthy")
            self.await_remembered("start_seconds", "stopped")

            (self.folder / "bad-2").touch()
            with self.instance(release, node):
                self.await_starts("1 2 2 1")
                self.await_state(node, "serving")

    @for_each_release(has_fallback)
    def test_the_release_keeps_the_old_version_of_an_interrupted_comparison(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            [node] = cluster.nodes
            node.put("/app/shop/config", b"1")
            with self.instance(self.present, node) as instance:
                self.await_remembered("start_seconds")
                for value in 1, 2:
                    (self.folder / f"hang-{value}").touch()
                node.put("/app/shop/config", b"2")
                self.await_starts("1 2 1")
                self.await_remembered("start_seconds", "comparison_seconds")
                instance.kill()

            (self.folder / "hang-1").unlink()
            with self.instance(release, node):
                self.await_starts("1 2 1 1")
                self.await_state(node, "serving")

    @for_each_release(has_fallback)
    def test_the_release_falls_back_to_the_version_with_which_a_job_has_succeeded(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            [node], file = cluster.nodes, self.folder / "shop"

            def run_job(build: Build, config: bytes) -> str:
                node.put("/app/shop/config", config)
                return self.nesoi(build, node, "run", "--app", f"shop={file}", "--fallback", "1h", "--",
                                  "sh", "-c", 'cat "$0"; ! grep -q 3 "$0"', file)

            self.assertEqual([run_job(self.present, b"1"), run_job(self.present, b"2")], ["1", "2"])
            self.await_remembered("run_seconds")
            self.assertEqual(run_job(release, b"3"), "32")

    @for_each_release(lambda release: release.level >= 4)  # Earlier ones leave no record of what they have written.
    def test_what_the_release_has_written_is_no_edit_to_keep(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            [node], file = cluster.nodes, self.folder / "shop"

            def run(build: Build, config: bytes, *options: str) -> str:
                node.put("/app/shop/config", config)
                return self.nesoi(build, node, "run", "--app", f"shop={file}", *options, "--", "cat", file)

            self.assertEqual([run(self.present, b"1", "--keep-edits"), run(release, b"2"),
                              run(self.present, b"1", "--keep-edits")], ["1", "2", "1"])

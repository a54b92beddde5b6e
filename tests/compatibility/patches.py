# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Patches for a file that is not JSON, and rollouts of patches, during an upgrade."""

import json

from support.patience import eventually

from .releases import Build, ReleaseTest, for_each_release, get_json, run


class Patches(ReleaseTest):
    @for_each_release(lambda release: release.level == 2)
    def test_patches_wait_for_old_nodes_and_instances(self, release: Build):
        def refusal(node, *arguments: str) -> str:
            return run(*self.client_command(self.present, node, "set", *arguments, "--for", "eu", "a=3")).stderr

        def patch(value: int, label: str = "eu"):
            return new.ask("PATCH", "/app/shop", {"for": {label: {"a": value}}})

        def ignoring() -> list[dict]:
            return [entry for entry in get_json(new, "/status")["entries"] if entry["type"] == "patch-ignored"]

        with self.cluster(release, 2) as cluster:
            old, new = cluster.nodes
            new.put("/app/shop/config?format=yaml", b"a: 1\n")
            new.put("/app/json/config?copies=2", b'{"a": 1}')
            self.restart(self.present, new)
            cluster.await_meeting()
            self.assertIn(b"problem:old-member", patch(2).body)
            for node in old, new:
                self.assertIn("needs a newer nesoid", refusal(node, "/app/json", "--rollout", "--allow-untested"))
            self.nesoi(self.present, old, "set", "/app/json", "--for", "eu", "a=2")

            self.restart(self.present, old)
            eventually("no node is old", lambda: patch(2).status == 200)
            with self.running(release, new, "run", "--app", f"shop={self.folder / 'live'}", "--label", "eu",
                              "--srv", "shop/a", "--", "sleep", "infinity"):
                eventually("the status names the instance", lambda: "/srv/shop/a" in str(ignoring()))
                self.assertIn(b"problem:old-instances", patch(3).body)
                self.assertIn("upgrade nesoi on /srv/shop/a", refusal(new, "/app/shop", "--rollout"))
                self.assertEqual(patch(3, "us").status, 200)
                self.nesoi(release, new, "set", "/app/shop", "b=1")
            self.await_equal("the entry has gone", ignoring, [])
            self.assertEqual(self.nesoi(self.present, new, "get", "/app/shop", "--label", "eu"), "a: 2\nb: 1\n")

    @for_each_release(lambda release: release.level == 2)
    def test_ignored_patches_stay_ignored_until_they_are_written(self, release: Build):
        def nesoi(command: str, *arguments: str) -> str:
            return self.nesoi(self.present, node, command, "/app/shop", *arguments)

        with self.cluster(release, 1) as cluster:
            node, = cluster.nodes
            shop = json.loads(node.put("/app/shop/config?format=yaml", b"a: 1\n"))
            node.put("/app/shop?restore=true", shop | {"for": {"eu": {"a": 9}}})
            self.restart(self.present, node)
            export = node.get("/export")
            for value, change in (
                (1, lambda: node.ask("PATCH", "/app/shop", {"owner": "web"})),
                (2, lambda: nesoi("set", "a=2")),
                (3, lambda: node.ask("PATCH", "/app/shop", {"config": {"a": 3}})),
                (4, lambda: node.ask("PATCH", "/app/shop", {"config_file": {"text": "a: 4\n"}})),
                (5, lambda: nesoi("set", "a=5", "--rollout", "--allow-untested")),
                (9, lambda: nesoi("set", "--for", "eu", "a=9")),
                (5, lambda: nesoi("undo")),
                (9, lambda: node.put("/app/shop", get_json(node, "/app/shop"))),
                (1, lambda: node.ask("POST", "/import", export)),
            ):
                change()
                self.assertEqual(nesoi("get", "--label", "eu"), f"a: {value}\n")

    @for_each_release(lambda release: release.level == 3)
    def test_the_spelling_waits_for_old_nodes_and_instances(self, release: Build):
        def apply(build: Build, patch: str, code: int = 0) -> str:
            (folder / "shop@eu.env").write_text(patch)
            result = run(*self.client_command(build, node, "apply", str(folder), "--strict"))
            self.assertEqual(result.returncode, code, result.stderr)
            return result.stderr

        def file_of(build: Build) -> str:
            return self.nesoi(build, node, "get", "/app/shop", "--label", "eu")

        def old_instance():
            return self.running(release, node, "run", "--app", f"shop={self.folder / 'live'}", "--label", "eu",
                                "--srv", "shop/a", "--on-change", "restart", "--", "sleep", "infinity")

        folder = self.folder / "git"
        folder.mkdir()
        (folder / "shop.env").write_text("DATA=~/shop\n")
        with self.cluster(release, 1) as cluster:
            node, = cluster.nodes
            self.assertIn("node is too old", apply(self.present, "DATA=$HOME", 1))
            self.assertIn("node is too old", apply(self.present, "DATA=~/eu"))
            self.restart(self.present, node)
            self.assertEqual(file_of(self.present), "DATA='~/eu'\n")
            with old_instance():
                eventually("it runs", lambda: b"using" in node.ask("GET", "/srv/shop/a").body)
                self.assertIn("upgrade nesoi on /srv/shop/a", apply(self.present, "DATA=$HOME", 1))
                self.assertIn("upgrade nesoi on /srv/shop/a", apply(self.present, "DATA=~/eu"))
            apply(release, "DATA=~/eu\nB=1")
            self.assertEqual((file_of(self.present), file_of(release)), ("DATA=~/eu\nB=1\n", "DATA='~/eu'\nB=1\n"))

            apply(self.present, "DATA=$HOME")
            with old_instance():
                eventually("the status has it", lambda: "patch-ignored" in str(get_json(node, "/status")["entries"]))
            self.restart(release, node)
            self.nesoi(release, node, "set", "/app/shop", "--for", "eu", "DATA=/data")
            self.assertEqual(file_of(self.present), "DATA=/data\n")

    @for_each_release(lambda release: release.level >= 4)
    def test_each_client_delivers_the_spelling_that_the_other_has_stored(self, release: Build):
        folder = self.folder / "git"
        folder.mkdir()
        (folder / "shop.env").write_text("DATA=/shop\n")
        with self.cluster(release, 1) as cluster:
            node, = cluster.nodes
            for writer, reader, patch in ((release, self.present, "DATA=$HOME\n"),
                                          (self.present, release, "DATA=~/eu\n")):
                (folder / "shop@eu.env").write_text(patch)
                self.nesoi(writer, node, "apply", folder, "--strict")
                self.restart(reader, node)
                self.assertEqual(self.nesoi(reader, node, "get", "/app/shop", "--label", "eu"), patch)
                self.nesoi(reader, node, "diff", folder)

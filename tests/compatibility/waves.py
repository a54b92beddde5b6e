# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Rollouts with waves beside releases that have turns, but no sites."""

from contextlib import ExitStack

from support.patience import eventually

from .contents import await_rollout, instance, start_rollout
from .data_files import go_back
from .releases import Build, ReleaseTest, for_each_release, get_json, run


class Waves(ReleaseTest):
    @for_each_release(lambda release: release.level == 2)
    def test_old_instances_take_part_and_are_named(self, release: Build):
        with self.cluster(self.present, 1) as cluster, ExitStack() as instances:
            [node] = cluster.nodes
            node.put("/app/shop/config", b"1")
            files = [self.folder / f"{site}.json" for site in ("eu", "us")]
            for client, file in zip((self.present, release), files):
                instances.enter_context(self.running(client, node, "run", "--app", f"shop={file}", "--srv",
                                                     f"shop/{file.stem}", "--label", file.stem, "--", "sleep", "1d"))
            eventually("all instances run", lambda: len(get_json(node, "/srv/shop")) == len(files))
            (self.folder / "new.json").write_text("2")
            shown = run(*self.client_command(self.present, node, "rollout", "/app/shop", self.folder / "new.json",
                                             "--waves", "us,eu", "--bake", "0"))
            self.assertIn("Upgrade nesoi on us.", shown.stderr)
            self.assertIn("Step 1 of 2 in us: us … done.", shown.stdout)
            self.assertEqual({file.read_text() for file in files}, {"2"})
            self.assertIn("Promoted.", run(*self.client_command(release, node, "rollout", "/app/shop")).stdout)

            stored = node.get("/app/shop")
            go_back(self, release, node)
            self.assertEqual(node.get("/app/shop"), stored)
            start_rollout(node, "shop", "?bake=0", b"3")
            await_rollout(node, "shop", "promoted")

    @for_each_release(lambda release: release.level == 2)
    def test_waves_wait_for_the_last_old_member(self, release: Build):
        with self.cluster(release, 2) as cluster:
            new = cluster.nodes[1]
            self.restart(self.present, new)
            cluster.await_meeting()
            new.put("/app/shop/config", b"1")
            new.put("/srv/shop/one", instance("shop", get_json(new, "/app/shop")["updated_at"]))
            for request in (("POST", "/app/shop/rollout?waves=eu", b"2"),
                            ("PUT", "/policies/prod", b'{"name": "prod", "covers": "/app/shop", "waves": "eu"}')):
                self.assertIn(b"problem:old-member", new.ask(*request).body)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The steps of docs/operating/upgrade.md, backup.md and "Replace a node" in cluster.md, in turn on one cluster."""

import json
import shutil
from datetime import UTC, datetime
from pathlib import Path

from support.namespaces.cluster import Cluster
from support.namespaces.node import Node
from support.patience import eventually

from .contents import Contents, Moment, list_paths, read_history, read_version
from .data_files import remove_files
from .releases import Build, ReleaseTest, for_each_release, get_json


class Drill(ReleaseTest):
    @for_each_release(lambda release: release.can_join_present_nodes)
    def test_data_survives_an_upgrade_a_deletion_the_loss_of_all_disks_and_new_nodes(self, release: Build):
        with self.cluster(release, 3, has_key=True) as cluster:
            self.contents = Contents(self, cluster).fill()
            for node in cluster.nodes:
                self.contents.check(node)
            self._upgrade(cluster, self.folder / f"backups-{release}")
            backup = self._fetch_backup(cluster.nodes[0], self.folder / f"backups-{release}")
            self._delete_everything(cluster)
            self._restore_after_deletion(cluster, backup)
            self._restore_after_loss(cluster, backup)
            self._replace_nodes(cluster)

    def _upgrade(self, cluster: Cluster, backups: Path) -> None:
        first, *others = cluster.nodes
        old_history = read_history(first)
        self.restart(self.present, first, NESOI_BACKUP_DIR=str(backups), NESOI_BACKUP_EVERY="1s",
                     NESOI_BACKUP_KEEP="1000")
        cluster.await_meeting()
        self.contents.add_files(first)  # Old nodes store and pass on what they do not know.
        for node in others:
            for other in cluster.nodes:
                self.contents.check(other)
            self.restart(self.present, node)
            cluster.await_meeting()

        self.history = read_history(first)
        self.assertEqual([version for version in old_history if version not in self.history], [])
        self.upgraded = Moment(self, first)
        self._compare_exactly(cluster.nodes)

    def _fetch_backup(self, node: Node, backups: Path) -> Path:
        """Waits for a backup that begins after now, and copies it to a folder of its own."""
        now = f"nesoi-{datetime.now(UTC):%Y%m%dT%H%M%SZ}-{node.id}.db"
        eventually("there is a new backup", lambda: any(file.name > now for file in backups.glob("nesoi-*.db")))
        backup = max(backups.glob("nesoi-*.db"))
        self.assertEqual(backup.stat().st_mode & 0o777, 0o600)
        eventually("the metric has its age", lambda: node.metric("nesoi_backup_age_seconds") < float("inf"))
        safe = backups.with_name(f"{backups.name}-elsewhere")
        safe.mkdir()
        return Path(shutil.copy(backup, safe))

    def _delete_everything(self, cluster: Cluster) -> None:
        for path in list_paths(cluster.nodes[1]):
            cluster.nodes[1].delete(path)
        self.contents.rollouts.clear()
        for node in cluster.nodes:
            self.await_equal(f"{node} is empty", lambda: list_paths(node), set())
            self.contents.check_tokens(node, set())
            self.upgraded.check(node)

    def _restore_after_deletion(self, cluster: Cluster, backup: Path) -> None:
        """Everything but the tokens comes back as a new version."""
        node = cluster.nodes[2]
        resources = self.upgraded.resources
        preview = node.ask("POST", "/restore?dry_run=true", backup.read_bytes())
        self.assertEqual(json.loads(preview.body), {path: "created" if path in resources else "revoked"
                                                    for path in self.contents.paths()})
        self.assertEqual(list_paths(node), set())

        self.nesoi(self.present, node, "restore", backup, "/app/large", "--yes")
        self.assertEqual(list_paths(node), {"/app/large"})
        self.nesoi(self.present, node, "restore", backup.parent, "--yes")
        for node in cluster.nodes:
            self.await_equal(f"{node} has all texts", lambda: get_json(node, "/export")["resources"], resources)
            self.assertEqual(list_paths(node), resources.keys())
            self.assertGreater(read_version(node, "/app/shop").etag, self.contents.current["/app/shop"].etag)
            self.contents.check_files(node)
            self.contents.check_secrets(node)
            self.contents.check_tokens(node, set())
            self.contents.check_history(node)
            self.upgraded.check(node)

    def _restore_after_loss(self, cluster: Cluster, backup: Path) -> None:
        """Everything comes back as it was, also the tokens."""
        for node in cluster.nodes:
            node.kill()
            remove_files(node)
        self.restart(self.present, *cluster.nodes)
        cluster.await_meeting()
        node = cluster.nodes[1]
        self.assertEqual(list_paths(node), set())

        preview = self.nesoi(self.present, node, "restore", backup, "--dry-run")
        self.assertIn("/tokens/reader", preview)
        self.nesoi(self.present, node, "restore", backup, "--yes")
        self._compare_exactly(cluster.nodes)

    def _replace_nodes(self, cluster: Cluster) -> None:
        for old in list(cluster.nodes):
            new = cluster.add()
            self.restart(self.present, new)
            eventually(f"{new} has copied the history", lambda: new.metric("nesoi_history_copied") == 1)
            self.assertEqual(old.stop(), 0)
        self._compare_exactly(cluster.running())

    def _compare_exactly(self, nodes: list[Node]) -> None:
        """Compares with the state after the upgrade."""
        for node in nodes:
            self.contents.check(node)
            self.assertEqual(list_paths(node), self.contents.paths())
            self.contents.check_files(node)
            self.contents.check_history(node)
            self.await_equal(f"{node} lists the history", lambda: read_history(node), self.history)
            self.upgraded.check(node)

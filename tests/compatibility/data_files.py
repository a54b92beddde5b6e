# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Data files that the releases write open whole."""

import json
import shutil
import sqlite3
import time
from contextlib import closing
from pathlib import Path

from support.namespaces.node import Node
from support.namespaces.workload import application
from support.patience import PATIENCE, eventually

from .contents import Contents, list_paths, without
from .releases import Build, ReleaseTest, for_each_release, get_json, read_format

KILL_DELAYS = (0, 0.002, 0.005, 0.01, 0.02, 0.05)  # seconds after the first file of the migration has appeared


def list_files(node: Node) -> set[Path]:
    return set(node.data_file.parent.glob(f"{node.data_file.name}*"))


def list_extra_files(node: Node) -> set[Path]:
    """Returns the files beside the data file that a running node does not need."""
    return list_files(node) - {Path(f"{node.data_file}{suffix}") for suffix in ("", "-wal", "-shm", ".lock")}


def remove_files(node: Node) -> None:
    for file in list_files(node):
        file.unlink()


def go_back(test: ReleaseTest, release: Build, node: Node) -> None:
    """Restarts a present node with a release. It gets the copy of its data file if that was converted."""
    test.assertEqual(node.stop(), 0)
    if release.has_old_data_file:
        [copy] = list_extra_files(node)
        test.assertIn(copy.name, node.log())
        test.assertEqual(copy.stat().st_mode & 0o077, 0)
        test.assertLess(read_format(copy), read_format(node.data_file))
        node.replace_data_file(copy)
    else:
        test.assertEqual(list_extra_files(node), set())
    test.restart(release, node)


class DataFiles(ReleaseTest):
    @for_each_release()
    def test_a_single_node_keeps_everything_and_can_go_back(self, release: Build):
        with self.cluster(release, 1, release.has_keys) as cluster:
            [node] = cluster.nodes
            contents = Contents(self, cluster).fill()
            old_id = node.id
            node.kill()  # The data is still in the write-ahead log.

            for _ in range(2):  # The second start reads the converted file.
                self.restart(self.present, node)
                self.assertEqual(node.id, old_id)
                self.assertEqual(list_paths(node), contents.paths())
                contents.check(node)
                contents.check_history(node)

            go_back(self, release, node)
            contents.check(node)

    @for_each_release()
    def test_the_unused_file_of_a_package_counts_as_new(self, release: Build):
        with self.cluster(release, 1) as cluster:
            [node] = cluster.nodes
            self.restart(release, node)
            node.stop()
            node.program, node.seeds = self.present.nesoid, ["10.66.0.200"]  # No node runs there.
            node.launch({"NESOI_BEGIN_ALONE": "never"})
            eventually("the node warns", lambda: "lacks the cluster's data" in node.log())
            self.assertIn("refuses requests. No seed responds at 10.66.0.200", node.log())
            self.assertEqual(node.ask("GET", "/app/shop").status, 503)

    @for_each_release(lambda release: release.can_join_present_nodes)
    def test_the_file_of_an_empty_cluster_is_not_new(self, release: Build):
        with self.cluster(release, 2) as cluster:
            node, other = cluster.nodes
            old_id = node.id
            node.stop()
            other.kill()
            self.restart(self.present, node, NESOI_BEGIN_ALONE="never")
            self.assertEqual((node.id, node.get("/app/shop")), (old_id, None))

    @for_each_release(lambda release: not release.has_old_data_file)
    def test_a_release_opens_the_file_of_a_node_that_has_just_bootstrapped(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            [node] = cluster.nodes
            node.seeds = [node.host.address]
            self.restart(self.present, node)
            self.restart(release, node, NESOI_BEGIN_ALONE="never")
            node.put("/app/shop", application("shop", 1))
            self.restart(self.present, node, NESOI_BEGIN_ALONE="never")
            self.assertIsNotNone(node.get("/app/shop"))

    @for_each_release(lambda release: release.has_old_data_file)
    def test_a_node_that_is_killed_while_it_converts_loses_nothing(self, release: Build):
        with self.cluster(release, 1) as cluster:
            [node] = cluster.nodes
            contents = Contents(self, cluster).fill()
            node.kill()
            old_files = {file: file.read_bytes() for file in list_files(node)}
            node.program = self.present.nesoid
            for delay in KILL_DELAYS:
                remove_files(node)
                for file, content in old_files.items():
                    file.write_bytes(content)
                node.launch(self.settings)
                deadline = time.monotonic() + PATIENCE
                while not list_extra_files(node):  # eventually() would sleep through the migration.
                    self.assertTrue(node.is_running and time.monotonic() < deadline, "The node makes no copy.")
                    time.sleep(0.0005)
                time.sleep(delay)
                node.kill()
                self.restart(self.present, node)
                contents.check(node)
                contents.check_history(node)
                node.kill()

    @for_each_release()
    def test_nodes_that_each_convert_their_file_agree(self, release: Build):
        with self.cluster(release, 3) as cluster:
            contents = Contents(self, cluster).fill()
            self.assertEqual(cluster.nodes[2].stop(), 0)  # It misses a change, a deletion and a new resource.
            contents.put("/app/shop", application("shop", 10))
            contents.delete("/app/large")
            contents.put("/app/late", application("late", 1))

            self.restart(self.present, *cluster.nodes)
            cluster.await_meeting()
            for node in cluster.nodes:
                contents.check(node)
                contents.check_history(node)
                self.assertEqual(list_paths(node), contents.paths())
            self.await_end_of_comparisons(cluster)

    @for_each_release()
    def test_a_data_file_is_restored_into_a_new_cluster(self, release: Build):
        with self.cluster(release, 1, release.has_keys) as cluster:
            [node] = cluster.nodes
            contents = Contents(self, cluster).fill()
            self.assertEqual(node.stop(), 0)
            backup = Path(shutil.copy(node.data_file, self.folder / f"{release}.db"))
            remove_files(node)

            self.restart(self.present, node)
            answer = node.ask("POST", "/restore", backup.read_bytes())
            self.assertEqual(json.loads(answer.body), dict.fromkeys(contents.paths(), "created"))
            contents.rollouts.clear()
            contents.check(node)
            contents.check_history(node)

    @for_each_release(lambda release: "--backup-dir" in release.help)
    def test_a_scheduled_backup_replaces_a_data_file_and_is_restored_by_both_clients(self, release: Build):
        with self.cluster(release, 1, has_key=True) as cluster:
            [node] = cluster.nodes
            contents = Contents(self, cluster).fill()
            backups = self.folder / "backups"
            self.restart(release, node, NESOI_BACKUP_DIR=str(backups), NESOI_BACKUP_EVERY="1s")
            eventually("there is a backup", lambda: any(backups.glob("nesoi-*.db")))
            self.assertEqual(node.stop(), 0)

            node.replace_data_file(max(backups.glob("nesoi-*.db")))
            self.restart(self.present, node)
            contents.check(node)
            contents.rollouts.clear()
            for client in release, self.present:
                node.kill()
                remove_files(node)
                self.restart(self.present, node)
                self.nesoi(client, node, "restore", backups, "--yes")
                self.assertEqual(list_paths(node), contents.paths())
                contents.check(node)
                contents.check_history(node)

    @for_each_release(lambda release: release.level >= 1)
    def test_a_node_still_knows_which_members_count_for_the_majority(self, release: Build):
        with self.cluster(release, 3) as cluster:
            node = cluster.nodes[0]
            members = node.members().keys()
            with closing(sqlite3.connect(f"{node.data_file.as_uri()}?mode=ro", uri=True, timeout=PATIENCE)) as file:
                others = "SELECT id FROM roster WHERE id != 0"  # The row 0 has the node's own first address.
                eventually("the roster is saved", lambda: len(file.execute(others).fetchall()) == 2)
            for one in cluster.nodes:
                one.kill()

            node.program = self.present.nesoid
            node.launch(self.settings)
            node.await_readiness()
            eventually("the node is cut off", lambda: node.view()["cut_off"])
            self.assertEqual(node.members().keys(), members)

    @for_each_release()
    def test_the_largest_documents_can_be_put_back_exported_and_imported(self, release: Build):
        documents = {"long": '"%s"' % ("x" * (2**20 - 30)),
                     "deep": "[" * 63 + "]" * 63,
                     "indented": "[" * 50 + "0," * 60_000 + "0" + "]" * 50}  # It grows to 6 MB.
        with self.cluster(release, 1) as cluster:
            [node] = cluster.nodes
            texts = {name: node.put(f"/app/{name}", f'{{"name":"{name}","config":{config}}}'.encode())
                     for name, config in documents.items()}

            self.restart(self.present, node)
            for name, text in texts.items():
                self.assertTrue(node.get(f"/app/{name}") == text, name)
                node.put(f"/app/{name}", text)
            exported = node.get("/export")
            for name in texts:
                node.delete(f"/app/{name}")
            answer = node.ask("POST", "/import", exported)
            self.assertEqual(json.loads(answer.body), {f"/app/{name}": "created" for name in texts})
            for name, text in texts.items():
                self.assertTrue(without(get_json(node, f"/app/{name}"), {"updated_at"})
                                == without(json.loads(text), {"updated_at"}), name)

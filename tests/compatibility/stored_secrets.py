# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Secrets on a node that goes back to a release that does not know them."""

import json
import sqlite3
from contextlib import closing
from pathlib import Path

from support.namespaces.node import Node
from support.patience import eventually

from .data_files import go_back
from .releases import Build, ReleaseTest, for_each_release, get_json, run


def is_on_disk(node: Node, text: bytes) -> bool:
    return any(text in file.read_bytes() for file in (node.data_file, Path(f"{node.data_file}-wal")) if file.exists())


def records_of(node: Node, path: str) -> list[str]:
    with closing(sqlite3.connect(f"file:{node.data_file}?mode=ro", uri=True)) as file:
        return [body for [body] in file.execute("SELECT body FROM log WHERE path = ? ORDER BY time", (path,))]


class StoredSecrets(ReleaseTest):
    @for_each_release(lambda release: release.level == 1)
    def test_the_release_keeps_secrets_and_the_next_upgrade_erases_the_destroyed_ones(self, release: Build):
        key = str(self.folder / "secrets.key")
        run(self.present.nesoid, "--new-secrets-key", key).check_returncode()
        with self.cluster(self.present, 2, has_key=True) as cluster:
            old, new = cluster.nodes
            self.restart(self.present, old, new, NESOI_SECRETS_KEY_FILE=key)
            cluster.await_meeting()
            kept, gone = (f"/secrets/db/{json.loads(new.put('/secrets/db?copies=2', value))['version']}"
                          for value in (b"kept", b"gone"))
            text = json.loads(records_of(old, gone)[0])["ciphertext"][:32].encode()

            go_back(self, release, old)
            cluster.await_meeting()
            self.assertEqual(old.ask("GET", kept).status, 404)
            self.assertFalse(get_json(new, "/secret-keys")["complete"])
            for request in (("PUT", "/secrets/db", b"later"), ("DELETE", gone)):
                self.assertIn(b"problem:old-member", new.ask(*request).body)
            self.assertEqual(old.stop(), 0)
            eventually("the version is destroyed", lambda: new.ask("DELETE", gone).status == 204)
            self.restart(release, old)
            eventually("the old node has the tombstone", lambda: records_of(old, gone)[-1] == "")
            self.await_end_of_comparisons(cluster)
            self.assertTrue(is_on_disk(old, text))

            self.restart(self.present, old, NESOI_SECRETS_KEY_FILE=key)
            self.assertEqual((old.get(kept), old.ask("GET", gone).status), (b"kept", 410))
            eventually("no node has the ciphertext", lambda: not any(is_on_disk(node, text) for node in cluster.nodes))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The ciphertext of a destroyed version leaves all disks."""

import signal
from concurrent.futures import ThreadPoolExecutor

from support.needs import needs
from support.patience import eventually
from support.processes import Node

from .secret_nodes import SecretsTest, ciphertext, is_on_disk, metric, read_only

PENDING = "nesoi_secret_erasure_pending"


@needs("long")
class Erasure(SecretsTest):
    def setUp(self) -> None:
        super().setUp()
        self.path = self.put_secret("db", "hunter2")
        self.text = ciphertext(self.node, self.path)
        self.assertTrue(is_on_disk(self.node, self.text))

    def test_reaches_all_nodes_and_a_late_one_does_not_bring_it_back(self) -> None:
        other, late = self.join(self.old), self.join(self.new)
        self.assertEqual([ciphertext(node, self.path) for node in (other, late)], [self.text] * 2)
        late.kill()
        self.destroy(self.path)
        self.await_erasure(self.text, self.node, other)
        self.assertTrue(is_on_disk(late, self.text))
        late.start()
        self.await_erasure(self.text, late)
        new = self.join(self.old)
        for node in (self.node, other, late, new):
            self.await_response(node, self.path, 410)
            self.assertFalse(is_on_disk(node, self.text))

    def test_waits_for_a_reader_and_is_finished_after_a_crash(self) -> None:
        with read_only(self.node) as reader:
            reader.executescript("BEGIN; SELECT count(*) FROM log")
            self.destroy(self.path)
            self.node.put("/app/shop", {"config": "writes go on"})
            self.assertEqual(metric(self.node, PENDING), 1)
            self.node.kill()
        self.assertTrue(is_on_disk(self.node, self.text))
        self.node.start()
        self.await_erasure(self.text, self.node)
        eventually("the node knows it", lambda: metric(self.node, PENDING) == 0)

    def test_is_finished_when_a_full_disk_has_space_again(self) -> None:
        with read_only(self.node) as reader:
            reader.executescript("BEGIN; SELECT count(*) FROM log")
            self.destroy(self.path)
            self.node.limit_files(4096)
        eventually("the node has failed", lambda: metric(self.node, "nesoi_storage_ready") == 0)
        self.assertEqual(metric(self.node, PENDING), 1)
        self.node.limit_files()
        self.await_erasure(self.text, self.node)
        self.await_response(self.node, "/readyz", 200)

    def test_a_destruction_wins_against_a_later_reencryption(self) -> None:
        other = self.join(self.new + self.old)
        ciphertext(other, self.path)
        other.kill()
        self.destroy(self.path)
        self.node.kill()
        other.start("/livez")
        self.await_response(other, self.path, 200)
        self.assertEqual(self.send(200, other, "POST", "/secret-keys/reencrypt").json(), {self.path: "reencrypted"})
        second = ciphertext(other, self.path)
        self.node.start()
        for node in (self.node, other):
            self.await_response(node, self.path, 410)
            self.await_erasure(self.text, node)
            self.await_erasure(second, node)

    def test_destructions_win_against_a_simultaneous_reencryption(self) -> None:
        paths = [self.put_secret("many", "x" * 5000) for _ in range(30)]
        other = self.join(self.new + self.old)
        self.set_keys(self.new + self.old, self.node)
        self.await_response(other, paths[-1], 200)
        with ThreadPoolExecutor(4) as pool:
            tasks = [pool.submit(self.destroy, path) for path in paths[:5]]
            tasks.append(pool.submit(self.send, 200, other, "POST", "/secret-keys/reencrypt"))
            tasks += [pool.submit(self.destroy, path) for path in paths[5:]]
            for task in tasks:
                task.result()
        for node in (self.node, other):
            for path in paths:
                self.await_response(node, path, 410)
            self.await_erasure(b'"name": "many"', node)

    def test_open_mode_erases_all_secrets_and_says_so_before(self) -> None:
        self.node.send_signal(signal.SIGTERM)
        eventually("the node has stopped", lambda: "Stopped." in self.node.log())
        self.node.kill()
        refused, opened = (Node(self.nesoid, self.folder, ["--data-file", str(self.node.data_file), *options])
                           for options in ([], ["--open"]))
        self.addCleanup(opened.kill)
        with self.assertRaisesRegex(AssertionError, "--open deletes its tokens and secrets"):
            refused.start()
        opened.start()
        self.await_erasure(self.text, self.node)

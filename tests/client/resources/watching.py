# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi watch."""

import os
import signal
from pathlib import Path

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Client, ClientTest, clean_environment

SHOP = "/app/shop"
CONFIG = "/app/shop/config"


class Watching(ClientTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_node()
        self.node.put(SHOP, {"config": 1})

    def test_each_change_of_a_document_is_printed(self):
        clients = [self.start_client(self.node, "watch", path) for path in (SHOP, "/app")]
        for config in ('{"updated_at":"a","v":1.1}', '{"updated_at":"b","v":1.1}', '{"updated_at":"b","v":1.10}',
                       '{"v":1.10,"updated_at":"b"}'):
            self.call(self.node, "put", SHOP, text=f'{{"name":"shop","config":{config}}}')
            eventually(config, lambda: all(config in "".join(client.output().split()) for client in clients), LIMIT)

    def test_a_command_gets_files_and_deletions(self):
        client = self.start_client(self.node, "watch", CONFIG, "--", "sh", "-c", 'echo "$WATCH_EVENT<$(od -An -tx1)>"')
        client.await_output("changed< 31 0a>")
        self.call(self.node, "put", CONFIG, "--format", "text", text="\x1b\r\n")
        client.await_output("changed< 1b 0d 0a>")
        self.call(self.node, "put", CONFIG, "/dev/null", "--format", "text")
        client.await_output("changed<>")
        self.node.request("DELETE", SHOP)
        client.await_output("deleted<>")

    def test_a_failed_command_is_repeated(self):
        script = f"mkdir {self.folder}/tried && exit 7; echo got $(cat)"
        client = self.start_client(self.node, "watch", CONFIG, "--", "sh", "-c", script)
        client.await_output("got 1")
        self.assertIn("exit code 7", client.output())

    @needs("namespaces")
    def test_process_1_ends_on_sigterm(self):
        unshare = ["unshare", "--map-root-user", "--pid", "--kill-child", "--mount-proc"]
        command = [self.nesoi, "--node", self.node.url, "watch", SHOP, "--", "sh", "-c", "echo runs; exec sleep 3600"]
        client = Client(unshare + command, self.folder / "log", clean_environment())
        self.addCleanup(client.kill)
        client.await_output("runs")
        pid = client.process.pid
        os.kill(int(Path(f"/proc/{pid}/task/{pid}/children").read_text()), signal.SIGTERM)
        self.assertEqual(client.exit_code(), 128 + signal.SIGTERM)

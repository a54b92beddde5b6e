# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The temporary files of a nesoi that is killed while it writes."""

import fcntl
import os
import signal
from pathlib import Path

from support.client.running import RunTest, await_state
from support.processes import Client


class KilledWriters(RunTest):
    def freeze_while_writing(self, command: str, folder: Path) -> Client:
        """Has the kernel stop the command at its first write to a file in the folder."""
        folder.mkdir(0o700, parents=True)
        client = self.start(f"sh -c 'kill -STOP $$; exec {command}'")
        await_state(client.process.pid, "T")
        descriptor = os.open(folder, os.O_RDONLY)
        self.addCleanup(os.close, descriptor)
        fcntl.fcntl(descriptor, fcntl.F_NOTIFY, fcntl.DN_MODIFY)
        fcntl.fcntl(descriptor, fcntl.F_SETOWN, client.process.pid)
        fcntl.fcntl(descriptor, fcntl.F_SETSIG, signal.SIGSTOP)
        client.process.send_signal(signal.SIGCONT)
        await_state(client.process.pid, "T")
        self.assertEqual(len(list(folder.glob(".nesoi-*"))), 1)
        return client

    def test_the_next_start_removes_the_temporary_file(self):
        self.environment["XDG_CONFIG_HOME"] = str(self.folder / "settings")
        (self.folder / "link").symlink_to("target/file")
        (self.folder / "template").write_text("text")
        for folder, command in {
            "cache/nesoi/run": "nesoi run --app shop --env SHOP_ -- true",
            "plain": "nesoi run --app shop=plain/file -- true",
            "target": "nesoi run --app shop=link -- true",
            "rendered": "nesoi run --template template=rendered/file -- true",
            "settings/nesoi": f"nesoi context set test --node {self.node.url}",
        }.items():
            with self.subTest(command):
                self.freeze_while_writing(command, self.folder / folder).kill()
                self.shell(command)
                self.assertEqual(list((self.folder / folder).glob(".nesoi-*")), [])

    def test_the_files_of_a_live_process_and_of_the_user_stay(self):
        folder = self.folder / "shared"
        client = self.freeze_while_writing("nesoi run --app shop=shared/one -- true", folder)
        (folder / ".nesoi-tokens").write_text("mine")
        self.shell("nesoi run --app shop=shared/two -- true")
        client.process.send_signal(signal.SIGCONT)
        self.assertEqual(client.exit_code(), 0, client.output())
        self.assertEqual(sorted(os.listdir(folder)), [".nesoi-tokens", "one", "two"])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The warning about a token that all users can read."""

import subprocess

from support.client.changes import SHOP, ChangeTest
from support.processes import LIMIT, clean_environment

WARNING = "all users can read the token"


class PublicTokens(ChangeTest):
    parent_folder = "/tmp"  # TMPDIR may be private.

    def setUp(self):
        super().setUp()
        self.node = self.start_keyed_node()
        self.folder.chmod(0o711)
        self.file = self.folder / "credentials"

    def create(self, *options: str) -> str:
        """Writes a token to a file that has the usual mode, and returns the messages."""
        with self.file.open("w") as output:
            self.file.chmod(0o644)
            return subprocess.run([self.nesoi, "token", "create", "web", "--preset", "reader", *options], check=True,
                                  env=clean_environment({"NESOI_NODE": self.node.url, "NESOI_TOKEN": self.node.token}),
                                  stdout=output, stderr=subprocess.PIPE, text=True, timeout=LIMIT).stderr

    def check_modes(self, option: str) -> None:
        link = self.folder / "link"
        link.symlink_to(self.file)
        for of_folder, of_file, count in (0o711, 0o640, 0), (0o750, 0o644, 0), (0o711, 0o444, 1), (0o711, 0o666, 1):
            self.folder.chmod(of_folder)
            self.file.chmod(of_file)
            self.assertEqual(self.expect(0, "get", "/app", option, link).stderr.count(WARNING), count)
        self.assertEqual(self.expect(0, "get", "/app", option, "-", text=self.file.read_text()).stderr, "")

    def test_a_token_file(self):
        self.assertIn(WARNING, self.create())
        self.assertEqual(self.file.stat().st_mode & 0o777, 0o644)
        self.check_modes("--token-file")

    def test_a_context_file(self):
        self.assertNotIn(WARNING, self.create("--as-context"))
        self.check_modes("--context-file")
        result = self.call(None, "context", "import", "a", self.file, environment={"XDG_CONFIG_HOME": str(self.folder)})
        self.assertIn(WARNING, result.stderr)

    def test_a_running_client_warns_once(self):
        self.create()
        self.node.put(SHOP, {"config": "first"})
        client = self.start_client(self.node, "watch", SHOP, "--token-file", self.file)
        client.await_output("first")
        self.node.put(SHOP, {"config": "second"})
        client.await_output("second")
        self.assertEqual(client.output().count(WARNING), 1)

    def test_a_node_warns_of_its_own_files(self):
        self.create()
        for mode in 0o640, 0o644:
            self.file.chmod(mode)
            node = self.start_node("--cluster-key-file", self.folder / "key",
                                   "--issuer-token-file", f"https://127.0.0.1:1={self.file}")
            self.assertEqual("All users can read" in node.log(), mode == 0o644)

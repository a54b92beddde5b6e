# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The file with the secrets keys, and nodes that lack a key."""

import signal
import subprocess

from support.patience import eventually
from support.processes import LIMIT, clean_environment

from .secretsetup import SecretTest


class KeyFiles(SecretTest):
    def reload(self, text: bytes, logged: str) -> None:
        count = self.node.log().count(logged)
        new = self.folder / "next.key"
        new.touch(0o600)
        new.write_bytes(text)
        new.replace(self.secrets_key)
        self.node.send_signal(signal.SIGHUP)
        eventually(f"the node logs {logged}", lambda: self.node.log().count(logged) > count)
        self.read("/livez")

    def test_a_node_without_the_right_key_replicates_and_sends_clients_elsewhere(self):
        keyless = self.add_node()
        wrong = self.add_node("--secrets-key-file", self.new_secrets_key("other.key"))
        self.await_leader([self.node, keyless, wrong])
        stored = self.ask("admin", 201, "PUT", "/secrets/db?copies=3", b"hunter2").json()
        for node in (keyless, wrong):
            self.assertEqual(self.read("/secrets/db", node=node).json()["latest"], stored["version"])
            for target in ("/secrets/db/latest", f"/secret-values?pin=db:{stored['version']}"):
                self.assertIn(stored["key"], self.refuse(503, "no-secrets-key", "GET", target, node=node))
        self.refuse(503, "no-secrets-key", "PUT", "/secrets/db", b"x", node=keyless)
        self.ask("admin", 204, "DELETE", f"/secrets/db/{stored['version']}?copies=3", node=keyless)
        self.refuse(410, "secret-destroyed", "GET", f"/secrets/db/{stored['version']}")

    def test_the_first_key_encrypts_and_all_decrypt_after_a_reload(self):
        old, new = self.secrets_key.read_bytes(), self.new_secrets_key("new.key").read_bytes()
        first = self.store(value=b"one")
        self.reload(f"\ufeff# new\r\n{(new + old).decode()}".encode("utf-16-le"), "Number of keys: 2")
        second = self.store(value=b"two")
        self.assertEqual(self.read(f"/secrets/db/{first}").body, b"one")
        self.reload(new[:20], "is not valid")
        self.assertEqual(self.read(f"/secrets/db/{first}").body, b"one")
        self.reload(new, "Number of keys: 1")
        self.refuse(503, "no-secrets-key", "GET", f"/secrets/db/{first}")
        self.assertEqual(self.read(f"/secrets/db/{second}").body, b"two")
        self.assertNotIn(new[:20].decode(), self.node.log())

    def test_a_reload_refuses_a_cluster_key(self):
        before = self.read("/secret-keys").json()["keys"]
        self.reload(self.key.read_bytes(), "is a cluster key")
        self.assertEqual(self.read("/secret-keys").json()["keys"], before)
        self.reload(b"?", "is not valid")
        added = self.new_secrets_key("added.key").read_bytes()
        with self.key.open("ab") as file:
            file.write(added)
        self.reload(added, "is a cluster key")
        self.assertEqual(self.read("/secret-keys").json()["keys"], before)

    def test_a_node_does_not_start_with_an_unfit_file(self):
        def error_of(*options: object) -> str:
            result = subprocess.run([self.nesoid, "--address", "127.0.0.1", "--port", "0", "--data-file", "new.db",
                                     *map(str, options)], capture_output=True, text=True, timeout=LIMIT,
                                    env=clean_environment(), cwd=self.folder)
            self.assertNotEqual(result.returncode, 0)
            return result.stderr

        with_cluster_key = ("--cluster-key-file", self.key, "--secrets-key-file")
        public = self.new_secrets_key("public.key")
        public.chmod(0o644)
        self.assertIn("needs --cluster-key-file", error_of("--secrets-key-file", self.secrets_key))
        self.assertIn("--new-secrets-key", error_of(*with_cluster_key, self.folder / "missing.key"))
        self.assertIn("is a cluster key", error_of(*with_cluster_key, self.key))
        self.assertIn("chmod", error_of(*with_cluster_key, public))

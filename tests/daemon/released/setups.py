# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The folder that `nesoid --init --dir` of a release has written. {folder} stands for its path in the settings."""

import json
import re
import socket
import ssl
import subprocess
from pathlib import Path

from folders import release_of, restore_folder, save_folder
from support.patience import eventually
from support.processes import LIMIT, ClientTest, Node, clean_environment

NO_CHECK_TIME = 0x200000  # X509_V_FLAG_NO_CHECK_TIME of OpenSSL
OUTSIDE_OF_VALIDITY = (9, 10)  # X509_V_ERR_CERT_NOT_YET_VALID and X509_V_ERR_CERT_HAS_EXPIRED


class FolderNode(Node):
    def __init__(self, program: Path, folder: Path):
        super().__init__(program, folder.parent, [])
        self.folder = folder
        self.certificate = folder / "ca.pem"
        self.has_expired_certificate = True  # That happens ten years after the release.
        self._command = [program, "--config", folder / "nesoid.conf", "--gossip-interval", "100"]


class SetupTest(ClientTest):
    def run_nesoid(self, *arguments: object) -> subprocess.CompletedProcess:
        return subprocess.run([self.nesoid, *map(str, arguments)], capture_output=True, text=True, timeout=LIMIT,
                              env=clean_environment())


class Writing(SetupTest):
    def test_write(self):
        folder = self.folder / "init"
        self.run_nesoid("--init", "127.0.0.1:7001,127.0.0.1:7002", "--dir", folder).check_returncode()
        settings = folder / "nesoid.conf"
        settings.write_text(settings.read_text().replace(str(folder), "{folder}"))
        save_folder(folder, f"{release_of(self.nesoid)}/init")


class Opening(SetupTest):
    release = "0.4.0"

    def setUp(self):
        super().setUp()
        self.first, self.second = (FolderNode(self.nesoid, self.folder / name) for name in ("first", "second"))
        self.first.folder.mkdir(0o700)
        restore_folder(f"{self.release}/init", self.first.folder)
        self.context, self.join_file = self.first.folder / "admin.context", self.first.folder / "nesoi.join"
        values = {"7001": self.first.port, "7002": self.second.port, "{folder}": self.first.folder}
        for file in self.first.folder / "nesoid.conf", self.context, self.join_file:
            file.write_text(re.sub(r"(?<=[: ])700[12]\b|{folder}", lambda old: str(values[old[0]]), file.read_text()))
        for node in self.first, self.second:
            node.token = json.loads(self.context.read_text())["token"]
            self.addCleanup(node.kill)
        self.first.start("/livez")  # To become ready, it would first wait for its other seed.

    def verify(self, node: Node, flags: int = NO_CHECK_TIME) -> None:
        context = ssl.create_default_context(cadata=json.loads(self.context.read_text())["ca"])
        context.verify_flags |= flags
        with socket.create_connection(("127.0.0.1", node.port), LIMIT) as connection:
            context.wrap_socket(connection, server_hostname="127.0.0.1").close()

    def is_certificate_current(self) -> bool:
        try:
            self.verify(self.first, 0)
        except ssl.SSLCertVerificationError as error:
            self.assertIn(error.verify_code, OUTSIDE_OF_VALIDITY)
            return False
        return True

    def test_the_node_serves_with_its_certificate_keys_backups_and_audit_log(self):
        self.verify(self.first)
        self.assertEqual(self.first.request("PUT", "/secrets/db", 1234)[0], 201)
        self.assertEqual(self.first.request("GET", "/secrets/db/latest"), (200, b"1234"))
        eventually("the write is audited", lambda: "/secrets/db" in (self.first.folder / "audit.log").read_text())
        eventually("there is a backup", lambda: list(self.first.folder.glob("backups/*.db")))
        self.first.token = None
        self.assertEqual(self.first.request("GET", "/app")[0], 401)

    def test_the_client_uses_the_context_file(self):
        result = self.call(None, "whoami", "--context-file", self.context)
        if self.is_certificate_current():
            self.assertIn("admin", result.stdout, result.stderr)
        else:
            self.assertIn("certificate", result.stderr)

    def test_a_new_node_joins_and_reads_the_secrets(self):
        self.first.request("PUT", "/secrets/db", 1234)
        if self.join(self.second):
            self.second.start()
            self.verify(self.second)
            self.assertEqual(self.second.request("GET", "/secrets/db/latest"), (200, b"1234"))

    def test_joining_again_renews_only_the_certificate(self):
        files = {file: file.read_bytes() for file in self.first.folder.iterdir()
                 if file.suffix in (".conf", ".key", ".pem")}
        if self.join(self.first):
            self.assertEqual([file.name for file, old in files.items() if file.read_bytes() != old], ["cert.pem"])
            self.first.kill()
            self.first.start("/livez")
            self.verify(self.first)

    def join(self, node: FolderNode) -> bool:
        """Returns false if that is refused, which is right only after the end of the CA."""
        result = self.run_nesoid("--join", self.join_file, "--dir", node.folder, "--port", node.port)
        if result.returncode != 0:
            self.assertFalse(self.is_certificate_current(), result.stderr)
            self.assertIn("expired", result.stderr)
        return result.returncode == 0


class Opening_0_5(Opening):
    release = "0.5.0"

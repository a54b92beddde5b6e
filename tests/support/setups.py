# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes from nesoid --init and --join with --dir."""

import signal
import ssl
from pathlib import Path

from .patience import eventually
from .processes import Node


class FolderNode(Node):
    """Has no settings but those in its folder."""

    def __init__(self, program: Path, folder: Path):
        super().__init__(program, folder.parent, [])
        self.folder = folder
        self.certificate = folder / "ca.pem"
        self.address = f"127.0.0.1:{self.port}"
        self._command = [program, "--config", folder / "nesoid.conf", "--gossip-interval", "100"]

    def files(self) -> dict[str, bytes]:
        return {file.name: file.read_bytes() for file in self.folder.iterdir() if file.is_file()}

    def await_certificate(self) -> None:
        self.send_signal(signal.SIGHUP)
        eventually("the node uses its certificate", lambda: ssl.get_server_certificate(("127.0.0.1", self.port))
                   == (self.folder / "cert.pem").read_text())

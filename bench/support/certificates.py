# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Certificates like those of `nesoid --init`: a CA, and one that it has issued. Both have a key of ECDSA P-256."""

import ssl
import subprocess
from pathlib import Path


class Certificates:
    """Creates them in a folder, for 127.0.0.1."""

    def __init__(self, folder: Path):
        self.ca, self.certificate, self.key = (str(folder / f"{name}.pem") for name in ("ca", "cert", "key"))
        ca_key = str(folder / "ca-key.pem")
        _create("-subj", "/CN=Benchmark CA", "-keyout", ca_key, "-out", self.ca,
                "-addext", "keyUsage=critical,keyCertSign")
        _create("-subj", "/CN=bench", "-keyout", self.key, "-out", self.certificate, "-CA", self.ca, "-CAkey", ca_key,
                "-addext", "basicConstraints=CA:FALSE", "-addext", "subjectAltName=IP:127.0.0.1")
        self.nesoid_options = ["--tls-cert", self.certificate, "--tls-key", self.key]
        self.client_context = ssl.create_default_context(cafile=self.ca)


def _create(*options: str) -> None:
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
                    "-days", "2", *options], check=True, capture_output=True)

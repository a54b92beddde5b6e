# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A program that runs beside nesoi run, for --reload and --restart."""

import json

from support.patience import eventually
from support.processes import Client

from .fragile import FILE, PATIENT, FragileTest
from .running import SHOP

# Appends the configuration to the file "loaded". It waits while the file "hold" exists. It fails if the configuration
# has the word "bad", or if the file "down" exists. With "sick", it succeeds but leaves the service unhealthy.
SCRIPT = """
value=$(cat shop.json || echo null)
case "$value $(ls down 2>/dev/null)" in
    *bad*|*down*) code=3;;
    *sick*) rm -f healthy;;
    *) touch healthy;;
esac
echo $$ > command
echo "$value" >> loaded
case $value in *hang*) exec sleep 3600;; esac
while test -e hold; do sleep 0.02; done
exit ${code-0}
"""
RELOAD = "--reload 'sh reload'"
RESTART = "--restart 'sh reload'"
USUAL = f"{FILE} {PATIENT} {RELOAD}"


class ReloadTest(FragileTest):
    def setUp(self):
        super().setUp()
        (self.folder / "reload").write_text(SCRIPT)
        self.shell("touch healthy")

    def run_beside(self, options: str = USUAL, version: str = "") -> Client:
        """Waits until the new process reports this version, or else the stored one."""
        client = self.start(f"nesoi run {options} --attribute process=$$")
        eventually("the host is registered", lambda: self.host().get("process") == client.process.pid)
        self.await_using(version or self.node.get(SHOP)["updated_at"])
        return client

    def content(self) -> object:
        return json.loads(self.file.read_text())

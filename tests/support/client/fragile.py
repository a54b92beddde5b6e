# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A program that fails as its configuration says, for the tests of nesoi run."""

import json
import os
import signal

from support.patience import eventually
from support.processes import Client

from .candidates import CandidateTest
from .running import SHOP

# Appends each configuration to the file "loaded", at its start and after SIGHUP. It exits if that has the word "crash",
# and is unhealthy if it has "sick". Files with these names have the same effect on every configuration.
SCRIPT = """
load() {
    value=${SHOP_VALUE-$(cat shop.json)}
    case "$value $(ls crash sick 2>/dev/null)" in
        *crash*) rm -f healthy; echo "$value" >> loaded; exit 3;;
        *sick*) rm -f healthy;;
        *) touch healthy;;
    esac
    echo "$value" >> loaded
}
trap load HUP
trap 'rm -f healthy; exit 0' TERM
echo $$ > pid
load
sleep 3600 &
while :; do wait; done
"""
FILE = "--app shop=shop.json"
CHECKED = "--srv shop/web1 --check-command 'test -e healthy'"
PATIENT = f"{CHECKED} --ttl 600"  # No health check fails because the machine is slow.
HASTY = f"{CHECKED} --ttl 3"
RESTARTED = "--on-change restart --fallback 1h"
RELOADED = "--on-change HUP --fallback 1h"


class FragileTest(CandidateTest):
    def setUp(self):
        super().setUp()
        (self.folder / "fragile").write_text(SCRIPT)
        (self.folder / "loaded").touch()

    def run_fragile(self, options: str, first: object = 1) -> Client:
        """Waits until the program has loaded its first configuration and, with --srv, is registered."""
        (self.folder / "healthy").unlink(missing_ok=True)
        (self.folder / "loaded").write_text("")
        before = self.host().get("updated_at") if "--srv" in options else None
        client = self.start(f"nesoi run {options} -- sh fragile")
        eventually("the program starts", self.loaded)
        self.assertEqual(self.loaded()[0], first)
        if "--srv" in options:
            eventually("the host is registered", lambda: self.host().get("updated_at") not in (None, before))
        return client

    def store(self, config: object) -> str:
        """Returns the version."""
        return self.node.put(SHOP, {"config": config})["updated_at"]

    def loaded(self) -> list:
        lines = (self.folder / "loaded").read_text().splitlines(keepends=True)
        return [json.loads(line) for line in lines if line.endswith("\n")]

    def await_loaded(self, *configs: object) -> None:
        """Waits until the program has loaded exactly these since run_fragile()."""
        eventually(f"the program loads {configs}", lambda: len(self.loaded()) >= len(configs))
        self.assertEqual(self.loaded(), list(configs))

    def pid(self) -> int:
        return int((self.folder / "pid").read_text())

    def crash(self) -> None:
        (self.folder / "healthy").unlink(missing_ok=True)
        os.kill(self.pid(), signal.SIGKILL)

    def state(self) -> dict:
        return json.loads((self.folder / ".shop.json.nesoi-fallback").read_text())

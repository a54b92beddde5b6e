# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""An instance whose application is a folder."""

import json
import os
import stat
from pathlib import Path

from support.patience import eventually
from support.processes import Client

from .running import SHOP
from .secret_delivery import DeliveryTest

# Notes what a program would load from the folder conf, and fails if a file says "broken".
LOAD = """#!/bin/sh
cd "${1:-conf}" || exit 1
echo $(find . -name '.?*' -prune -o -type f -print | LC_ALL=C sort | xargs -r grep -aH '' | cut -c3-60) >>"%s"
! grep -qs broken *
"""
RUN = "nesoi run --app shop=conf/"
OFFLINE = "--node http://127.0.0.1:1"


def tree(folder: Path) -> dict[str, str]:
    """Returns the files and links without hidden ones. The value of a link is its target."""
    found = {}
    for parent, folders, files in os.walk(folder):
        folders[:] = [name for name in folders if not name.startswith(".")]
        for path in (Path(parent, name) for name in files + folders if not name.startswith(".")):
            if path.is_symlink():
                found[str(path.relative_to(folder))] = f"-> {os.readlink(path)}"
            elif path.is_file():
                found[str(path.relative_to(folder))] = path.read_bytes().decode("latin-1")
    return found


def line(files: dict[str, str]) -> str:
    """Returns what LOAD notes for these files."""
    return " ".join(f"{path}:{text}"[:58] for path, text in sorted(files.items()))


def permissions(path: Path) -> tuple[int, int, int]:
    status = path.lstat()
    return status.st_uid, status.st_gid, stat.S_IMODE(status.st_mode)


class FolderTest(DeliveryTest):
    """The scripts ./load and ./verify do what LOAD says."""

    def setUp(self):
        super().setUp()
        self.node.request("DELETE", SHOP)
        self.conf = self.folder / "conf"
        for name in "load", "verify":
            (self.folder / f"{name}.log").touch()
            (self.folder / f"{name}.log").chmod(0o666)
            (self.folder / name).write_text(LOAD % (self.folder / f"{name}.log"))
            (self.folder / name).chmod(0o755)

    def store(self, files: dict, name: str = "shop", **members: object) -> str:
        document = {"name": name, "config": files, "config_file": {"nesoi_folder": 1}} | members
        return self.send("PUT", f"/app/{name}?pin=latest", json.dumps(document).encode())["updated_at"]

    def try_out(self, files: dict) -> str:
        target = f"{SHOP}/rollout?format=folder&bake=600&timeout=600"
        return self.send("POST", target, json.dumps(files).encode())["version"]

    def deliver(self, files: dict, options: str = "", code: int = 0) -> str:
        """Stores the files, and runs the program once. Returns the log."""
        self.store(files)
        return self.shell(f"{RUN} {options} -- ./load", code).stderr

    def start_sidecar(self, options: str = "", files: dict | None = None) -> Client:
        version = self.store(files) if files else self.node.get(SHOP)["updated_at"]
        ttl = "" if "--ttl" in options else "--ttl 600"
        client = self.start(f"{RUN} --reload ./load --srv shop/web1 {ttl} --check-command true {options}")
        self.await_using(version)
        return client

    def noted(self, script: str = "load") -> list[str]:
        return (self.folder / f"{script}.log").read_text("latin-1").splitlines()

    def await_loads(self, *versions: dict[str, str]) -> None:
        eventually(f"{len(versions)} loads", lambda: len(self.noted()) >= len(versions))
        self.assertEqual(self.noted(), [line(files) for files in versions])

    def assert_private(self, secret: str) -> None:
        """Other users can read the secret nowhere, not even in a hidden or temporary file."""
        for top in self.folder, self.temporary:
            for parent, folders, files in os.walk(top):
                folders[:] = [name for name in folders if Path(parent, name).lstat().st_mode & stat.S_IXOTH]
                for path in (Path(parent, name) for name in files if not name.endswith(".log") and name != "nesoi"):
                    if not path.is_symlink() and path.is_file() and path.stat().st_mode & stat.S_IROTH:
                        self.assertNotIn(secret.encode(), path.read_bytes(), path)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Installs packages that Debian lacks into the user's cache."""

import fcntl
import os
import subprocess
from pathlib import Path


def install_package(package: str) -> Path:
    """Returns the folder with the modules. package: NAME@VERSION."""
    folder = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "nesoi" / package.replace("@", "-")
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (folder / "installed").exists():
            subprocess.run(["npm", "install", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund",
                            "--no-update-notifier", package], check=True)
            (folder / "installed").touch()
    return folder / "node_modules"

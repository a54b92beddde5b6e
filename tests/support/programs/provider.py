# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the npm package oidc-provider, and acts as a browser. The tests of the console call it as a program:

    provider.py serve PORT CERTIFICATE KEY SECONDS-OF-AN-ID-TOKEN
    provider.py confirm URL CERTIFICATE NAME
"""

import fcntl
import os
import re
import ssl
import subprocess
import sys
import urllib.parse
import urllib.request
from pathlib import Path

TIMEOUT = 60
PACKAGE = "oidc-provider@8.4.7"  # Version 9 does not run on the Node.js 18 of Debian 12.


def install_package(package: str) -> Path:
    """Installs NAME@VERSION from npm into the user's cache. Returns the folder with the modules."""
    folder = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "nesoi" / package.replace("@", "-")
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (folder / "installed").exists():
            subprocess.run(["npm", "install", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund",
                            "--no-update-notifier", package], check=True)
            (folder / "installed").touch()
    return folder / "node_modules"


def provider_command(*arguments: object) -> list[str]:
    return [str(word) for word in ("node", Path(__file__).with_suffix(".mjs"), install_package(PACKAGE), *arguments)]


def confirm_code(url: str, certificate: Path | str, name: str | None) -> None:
    """Submits the provider's forms as a browser does, or aborts without a name."""
    browser = urllib.request.build_opener(
        urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor(),
        urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=certificate)))
    page = browser.open(url, timeout=TIMEOUT).read().decode()
    while form := re.search(r'<form[^>]* action="([^"]+)"', page):
        fields = dict(re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', page))
        fields |= {"login": name, "password": "any"} if name else {"abort": "yes"}
        page = browser.open(form[1], urllib.parse.urlencode(fields).encode(), TIMEOUT).read().decode()
        if not name:
            break


if __name__ == "__main__":
    if sys.argv[1] == "serve":
        os.execvp("node", provider_command(*sys.argv[2:]))
    confirm_code(*sys.argv[2:])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the npm package oidc-provider, and acts as a browser. The tests of the console call it as a program:

    provider.py serve PORT CERTIFICATE KEY SECONDS-OF-AN-ID-TOKEN
    provider.py confirm URL CERTIFICATE NAME
"""

import os
import re
import ssl
import sys
import urllib.parse
import urllib.request
from pathlib import Path

if __name__ == "__main__":
    sys.dont_write_bytecode = True
    sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

from support.fetched import node_modules

TIMEOUT = 60


def provider_command(*arguments: object) -> list[str]:
    return ["node", *map(str, [Path(__file__).with_suffix(".mjs"), node_modules("oidc-provider"), *arguments])]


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

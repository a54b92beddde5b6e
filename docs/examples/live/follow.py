#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Prints the configuration of the application "shop" after each change."""
import http.client
import itertools
import json
import time
from collections.abc import Iterator
from typing import Any

NODES = ["127.0.0.1:6553", "127.0.0.1:6554", "127.0.0.1:6555"]


def versions(path: str, wait: int = 60) -> Iterator[dict[str, Any] | None]:
    """Yields the current version of a resource, and each new one. Yields None if the resource was deleted."""
    tag: str | None = None
    for node in itertools.cycle(NODES):
        connection = http.client.HTTPConnection(node, timeout=wait + 30)
        try:
            while True:
                headers = {"Prefer": f"wait={wait}"}
                if tag:
                    headers["If-None-Match"] = tag
                connection.request("GET", path, headers=headers)
                response = connection.getresponse()
                body = response.read()
                if response.status == 200:
                    tag = response.headers["ETag"]
                    yield json.loads(body)
                elif response.status == 404 and tag:
                    tag = None
                    yield None
                elif response.status not in (304, 404):
                    break
        except (OSError, http.client.HTTPException):
            pass  # Continues with the next node.
        finally:
            connection.close()
        time.sleep(1)


for shop in versions("/app/shop"):
    print("deleted" if shop is None else shop["config"], flush=True)

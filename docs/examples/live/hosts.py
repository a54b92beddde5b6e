#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Prints the names of all hosts of the service "shop" that are alive, after each change."""
import http.client
import itertools
import json
import time
from collections.abc import Iterator
from typing import Any

NODES = ["127.0.0.1:6553", "127.0.0.1:6554", "127.0.0.1:6555"]


def events(path: str) -> Iterator[tuple[str, str, dict[str, Any]]]:
    """Yields (node, event, data). The first event is "reset"."""
    last_id: str | None = None
    for node in itertools.cycle(NODES):
        connection = http.client.HTTPConnection(node, timeout=45)  # The node sends an event every 15 s.
        try:
            headers = {"Last-Event-ID": last_id} if last_id else {}
            connection.request("GET", f"/events?path={path}", headers=headers)
            response = connection.getresponse()
            if response.status == 200 and last_id is None:
                yield node, "reset", {}
            fields = {}
            while response.status == 200 and (line := response.readline()):
                name, _, value = line.decode().rstrip("\n").partition(": ")
                if name:
                    fields[name] = value
                    continue
                last_id = fields.get("id", last_id)  # An empty line ends the event.
                if fields.get("event", "position") != "position":
                    yield node, fields["event"], json.loads(fields["data"])
                fields = {}
        except (OSError, http.client.HTTPException):
            pass  # Continues with the next node.
        finally:
            connection.close()
        time.sleep(1)


def alive_hosts(node: str, service: str) -> list[str]:
    connection = http.client.HTTPConnection(node, timeout=10)
    try:
        connection.request("GET", f"/srv/{service}?alive=true")
        response = connection.getresponse()
        if response.status != 200:
            raise http.client.HTTPException(response.reason)
        return sorted(json.loads(response.read()))
    finally:
        connection.close()


for node, event, data in events("/srv/shop"):
    try:
        print(event, data.get("uri", ""), alive_hosts(node, "shop"), flush=True)
    except (OSError, http.client.HTTPException):
        print(node, "has failed; another node will send an event.", flush=True)

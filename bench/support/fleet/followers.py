# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Clients that follow something by long polling: templates, and the blocking queries of Consul's API."""

import random
import time
from collections.abc import Callable

from support.fleet.instances import ETAG
from support.fleet.wire import HttpConnection, common_headers, http_request
from support.fleet.workers import Load

LONG_POLL = 15  # seconds, as in `nesoi`
START_RATE = 2500  # followers a second


class Follower:
    """Has a connection of its own, and moves to the next node after a failure."""

    min_interval = 1.0  # seconds between two requests

    def __init__(self, load: Load, ports: list[int], token: str, number: int):
        self.load = load
        self.number = number
        self.has_state = False
        self.headers = common_headers(token)
        self.connection = HttpConnection(load.loop, ports[number % len(ports)])
        self._ports = ports
        self._sent_at = 0.0
        load.loop.after(number / START_RATE, self.send)

    def request(self) -> bytes:
        raise NotImplementedError

    def accept(self) -> None:
        """Is called for the statuses 200, 304 and 404."""
        raise NotImplementedError

    def pause(self) -> float:
        """Returns the seconds until the next request."""
        return self._sent_at + self.min_interval - time.monotonic()

    def send(self) -> None:
        self._sent_at = time.monotonic()
        self.connection.ask(self.request(), self._receive)

    def long_poll(self, url: bytes, tag: bytes, wait: int = LONG_POLL) -> bytes:
        headers = self.headers + (b"Prefer: wait=%d\r\n" % wait if self.has_state else b"")
        return http_request(b"GET " + url, headers + (b"If-None-Match: %s\r\n" % tag if tag else b""))

    def _receive(self, connection: HttpConnection) -> None:
        counts = self.load.tally.counts
        if connection.status in (200, 304, 404):
            counts["updates"] += connection.status == 200
            self.accept()
            self.has_state = True
            self.load.loop.after(self.pause(), self.send)
            return
        counts["refused polls" if connection.status else "broken polls"] += 1
        connection.close()
        connection.port = self._ports[(self._ports.index(connection.port) + 1) % len(self._ports)]
        self.load.loop.after(random.random(), self.send)


class ResourceFollower(Follower):
    """Gets the whole resource after each change, as all clients of 0.2.0 do."""

    def __init__(self, load: Load, ports: list[int], token: str, url: str, number: int):
        super().__init__(load, ports, token, number)
        self.url = url.encode()
        self.tag = b""

    def request(self) -> bytes:
        return self.long_poll(self.url, self.tag)

    def accept(self) -> None:
        if self.connection.status != 304:
            self.tag = self.connection.header(ETAG) if self.connection.status == 200 else b""


class DifferenceFollower(ResourceFollower):
    """Asks for the differences of a service."""

    def request(self) -> bytes:
        state = self.tag.removeprefix(b"W/")
        return self.long_poll(b"%s&since=%s" % (self.url, state[1:33] or b"0"), state)


class BlockingQuery(Follower):
    def __init__(self, load: Load, ports: list[int], token: str, url: str, min_interval: float, number: int):
        super().__init__(load, ports, token, number)
        self.min_interval = min_interval
        self._url = url.encode()
        self._index = b"0"

    def request(self) -> bytes:
        return http_request(b"GET %s&index=%s&wait=60s" % (self._url, self._index), self.headers)

    def accept(self) -> None:
        self._index = self.connection.header(b"\r\nX-Consul-Index: ")


class Followers(Load):
    """create: gets this load and the number of the follower."""

    def __init__(self, count: int, create: Callable[[Load, int], Follower]):
        super().__init__()
        self._count, self._create = count, create
        self._followers: list[Follower] = []

    def start(self) -> None:
        self._followers = [self._create(self, number) for number in range(self._count)]

    def is_ready(self) -> bool:
        return all(follower.has_state for follower in self._followers)


def templates(ports: list[int], token: str, is_baseline: bool, services: list[str]) -> Followers:
    """Returns one follower for each entry of services."""
    kind = ResourceFollower if is_baseline else DifferenceFollower
    return Followers(len(services), lambda load, number: kind(load, ports, token, f"/srv/{services[number]}?alive=true",
                                                              number))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Instances with connections of their own, each like a `nesoi run` with one --app and --srv."""

import random
import time

from support.documents import compact
from support.fleet.failover import NodeRequest, Nodes
from support.fleet.heartbeats import DEFAULT_TTL, Fleet
from support.fleet.instances import ETAG, address_of, host_document
from support.fleet.wire import HttpConnection, common_headers, http_request
from support.fleet.workers import Load, Tally

INTERVAL = DEFAULT_TTL / 3  # seconds between heartbeats, and the timeout of each
RECONNECT_JITTER = 1.0  # seconds
STARTING = 20  # instances at the same time


class Runners(Load):
    """Its latencies are the times between two confirmed heartbeats of an instance."""

    min_round = 0.005
    tls_group = "X25519"  # only for the start, which is faster that way

    def __init__(self, ports: list[int], token: str, fleet: Fleet, numbers: range, is_spread: bool, tls_group: str):
        super().__init__()
        self._tls_group = tls_group
        self.headers = common_headers(token)
        self._runners = [_Runner(self, random.sample(ports, len(ports)) if is_spread else ports, fleet, number)
                         for number in numbers]
        self._pending = iter(self._runners)

    def start(self) -> None:
        for _ in range(STARTING):
            self.start_next()

    def start_next(self) -> None:
        if runner := next(self._pending, None):
            runner.poll()
            runner.beat()
        else:
            self.loop.tls_group = self._tls_group

    def is_ready(self) -> bool:
        on_time = time.monotonic() - INTERVAL - 1
        return all(runner.may_keep_alive and runner.application_tag and runner.confirmed_at > on_time
                   for runner in self._runners)

    def take(self) -> Tally:
        now = time.monotonic()
        self.tally.latencies += [now - runner.confirmed_at for runner in self._runners if runner.confirmed_at]
        return super().take()


class _Runner:
    def __init__(self, load: Runners, ports: list[int], fleet: Fleet, number: int):
        self.may_keep_alive = False
        self.application_tag = b""
        self.confirmed_at = 0.0
        self._load = load
        self._nodes = Nodes(load, ports, address_of(number))
        self._path = fleet.path(number).encode()
        self._document = compact(host_document(fleet.path(number), number) | {"ttl": fleet.ttl, "reap": 3600}).encode()
        self._tag = b""
        self._beat_at = self._polled_at = 0.0

    def beat(self) -> None:
        self._beat_at = time.monotonic()
        headers = self._load.headers + (b"If-Match: %s\r\n" % self._tag if self._tag else b"")
        if self.may_keep_alive:
            text = http_request(b"POST %s/keep-alive" % self._path, headers, b"")
        else:
            headers += b"Content-Type: application/json\r\nPrefer: keep-alive\r\n"
            text = http_request(b"PUT " + self._path, headers, self._document)
        NodeRequest(self._nodes, text, INTERVAL, self._receive_heartbeat, patience=INTERVAL / 5)

    def _receive_heartbeat(self, response: HttpConnection) -> None:
        now, tally = time.monotonic(), self._load.tally
        pause = self._beat_at + INTERVAL - now
        if response.status in (200, 201, 204):
            self._tag = response.header(ETAG)
            self.may_keep_alive = response.status == 204 or b"\r\nPreference-Applied: keep-alive" in response.head
            tally.counts["heartbeats"] += 1
            if self.confirmed_at:
                tally.latencies.append(now - self.confirmed_at)
            else:
                pause *= random.random()
                self._load.start_next()
            self.confirmed_at = now
        elif response.status not in (0, 503) and self._tag:  # A PUT follows, and then one without a condition.
            tally.counts["refused"] += 1
            self._tag = self._tag if self.may_keep_alive else b""
            self.may_keep_alive, pause = False, 0
        self._load.loop.after(pause, self.beat)

    def poll(self) -> None:
        self._polled_at = time.monotonic()
        wait, headers = random.randint(11, 15), self._load.headers
        if self.application_tag:
            headers += b"Prefer: wait=%d\r\nIf-None-Match: %s\r\n" % (wait, self.application_tag)
        line = b"GET /app/%s?rollout_for=%s&rollout_tag=none" % (self._path.split(b"/")[2], self._path)
        NodeRequest(self._nodes, http_request(line, headers), wait + 5, self._receive_poll,
                    max_failover_delay=RECONNECT_JITTER)

    def _receive_poll(self, response: HttpConnection) -> None:
        if response.status == 200:
            self.application_tag = response.header(ETAG)
        jitter = {200: 0, 304: 0.2}.get(response.status, RECONNECT_JITTER)
        self._load.loop.after(max(self._polled_at + 1 - time.monotonic(), 0) + random.uniform(0, jitter), self.poll)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Sends the heartbeats of many instances, evenly spaced, whatever the protocol is."""

import random
import time
from collections import deque
from dataclasses import dataclass
from enum import Enum
from functools import partial
from typing import Generic, TypeVar

from support.fleet.wire import Connection
from support.fleet.workers import Load, Tally

DEFAULT_TTL = 10  # seconds, as in `nesoi run`
SERVICE_SIZE = 100
CONNECTIONS = 300  # to each node. More are opened while all of them wait.
MAX_CONNECTIONS = 2500
JOINING = 100  # instances that register at the same time
RETRY_PAUSE = 0.1  # seconds

C = TypeVar("C", bound=Connection)


@dataclass(frozen=True)
class Fleet:
    """Emulated instances."""

    count: int
    service: str = ""  # Without it, they form services of SERVICE_SIZE.
    ttl: int = DEFAULT_TTL
    changes: float = 0  # a second
    is_timed: bool = False
    heartbeats_per_ttl: int = 3

    @property
    def rate(self) -> float:
        return self.count * self.heartbeats_per_ttl / self.ttl

    def path(self, number: int) -> str:
        service = self.service or f"s{number // SERVICE_SIZE}"
        return f"/srv/{service}/{service}-7d9f8b6c5d-{number:05}"


PROBE = Fleet(300, "probe", is_timed=True)  # Its latency is measured, in a process of its own.


class Outcome(Enum):
    DONE = 1
    CONTINUE = 2  # Another request follows at once.
    FAILED = 3  # The instance tries the next node.


class Heartbeats(Load, Generic[C]):
    """Instances share connections, but a connection has one request at a time, like that of a real instance."""

    def __init__(self, ports: list[int], fleet: Fleet):
        super().__init__()
        self.fleet = fleet
        self.ports = ports
        self.min_round = 0 if fleet.is_timed else self.min_round
        self._nodes = [number % len(ports) for number in range(fleet.count)]
        self._sent_at: dict[int, float] = {}  # by instance with an unfinished heartbeat
        self._overdue: set[int] = set()
        self._joining: set[int] = set()
        self._joined = 0
        self._slot = 0
        self._owners: dict[C, int] = {}
        self._idle: list[deque[C]] = []
        self._opened = [min(CONNECTIONS, fleet.count // len(ports) + 1) for _ in ports]
        self._queues: list[deque[int]] = [deque() for _ in ports]

    def connect(self, port: int) -> C:
        raise NotImplementedError

    def request(self, number: int, connection: C) -> bytes:
        raise NotImplementedError

    def accept(self, number: int, connection: C) -> Outcome:
        raise NotImplementedError

    def change(self, number: int) -> None:
        """Makes the next request of this instance one that its followers must learn of."""
        raise NotImplementedError

    def start(self) -> None:
        self._idle = [deque(self.connect(port) for _ in range(count)) for port, count in zip(self.ports, self._opened)]
        self._begin = time.monotonic()
        self._tick()
        self._admit()
        if self.fleet.changes:
            self._change_one()

    def is_ready(self) -> bool:
        return self._joined == self.fleet.count and not self._joining

    def take(self) -> Tally:
        if self.fleet.is_timed:
            now = time.monotonic()
            self.tally.latencies += [now - sent_at for sent_at in self._sent_at.values()]
        return super().take()

    def beat(self, number: int) -> None:
        if number in self._sent_at:
            self._overdue.add(number)
        else:
            self._sent_at[number] = time.monotonic()
            self._send(number)

    def _tick(self) -> None:
        count, rate = self.fleet.count, self.fleet.rate
        slot = int((time.monotonic() - self._begin) * rate)
        for due in range(max(self._slot, slot - count), slot):
            if due % count < self._joined:
                self.beat(due % count)
        self._slot = slot
        self.loop.after(self._begin + (slot + 1) / rate - time.monotonic(), self._tick)

    def _admit(self) -> None:
        while len(self._joining) < JOINING and self._joined < self.fleet.count:
            self._joining.add(self._joined)
            self._joined += 1
            self.beat(self._joined - 1)

    def _change_one(self) -> None:
        if self.is_ready():
            number = random.randrange(self.fleet.count)
            self.change(number)
            self.beat(number)
        self.loop.after(1 / self.fleet.changes, self._change_one)

    def _send(self, number: int) -> None:
        node = self._nodes[number]
        if self._idle[node]:
            connection = self._idle[node].popleft()
        elif self._opened[node] < MAX_CONNECTIONS:
            self._opened[node] += 1
            connection = self.connect(self.ports[node])
        else:
            self.tally.counts["waited for a connection"] += 1
            self._queues[node].append(number)
            return
        self._owners[connection] = number
        connection.ask(self.request(number, connection), self._receive)

    def _receive(self, connection: C) -> None:
        number = self._owners[connection]
        node = self._nodes[number]
        outcome = self.accept(number, connection)
        self._idle[node].append(connection)
        if self._queues[node]:
            self._send(self._queues[node].popleft())
        if outcome is Outcome.DONE:
            self._finish(number)
        elif outcome is Outcome.CONTINUE:
            self._send(number)
        else:
            self.tally.counts["failed"] += 1
            self._nodes[number] = (node + 1) % len(self.ports)
            self.loop.after(RETRY_PAUSE if connection.status else 0.001, partial(self._send, number))

    def _finish(self, number: int) -> None:
        sent_at = self._sent_at.pop(number)
        self.tally.counts["heartbeats"] += 1
        if self.fleet.is_timed:
            self.tally.latencies.append(time.monotonic() - sent_at)
        if number in self._overdue:
            self._overdue.remove(number)
            self.beat(number)
        if number in self._joining:
            self._joining.remove(number)
            self._admit()

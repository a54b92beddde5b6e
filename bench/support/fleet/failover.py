# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""How `nesoi run` uses connections and chooses nodes. It follows client/net/nodes.cpp, for nodes that are current."""

import random
import time
from collections.abc import Callable
from functools import partial

from support.fleet.wire import HttpConnection, common_headers, http_request
from support.fleet.workers import Load

CONNECT_TIMEOUT = 3.0  # seconds, including the handshake
HEAD_START = 0.25  # seconds
FIRST_PROBE_BUDGET = 5
MAX_PROBE_BUDGET = 10
LIVEZ = http_request(b"GET /livez", common_headers(""))

Done = Callable[[HttpConnection], None]


def has_failed(response: HttpConnection) -> bool:
    return response.status in (0, 502, 503, 504)


class Nodes:
    """What the requests of one instance share. It keeps idle connections only to its current node."""

    def __init__(self, load: Load, ports: list[int], address: str):
        self.load = load
        self.ports = ports
        self.current = ports[0]
        self.response_time = 0.0
        self.probe_budget = FIRST_PROBE_BUDGET
        self.idle: list[HttpConnection] = []
        self._address = address

    def ports_from(self, port: int) -> list[int]:
        first = self.ports.index(port)
        return self.ports[first:] + self.ports[:first]

    def take_connection(self, port: int, may_reuse: bool) -> HttpConnection:
        for connection in self.idle if may_reuse else ():
            if connection.port == port:
                self.idle.remove(connection)
                return connection
        connection = HttpConnection(self.load.loop, port)
        connection.source = self._address
        return connection

    def close_other_connections(self) -> None:
        for connection in self.idle:
            if connection.port != self.current:
                connection.close()
        self.idle = [connection for connection in self.idle if connection.is_established]


class Transfer:
    """One request to one node. A timeout has the status 0."""

    def __init__(self, nodes: Nodes, port: int, text: bytes, timeout: float, done: Done, is_pooled: bool = True):
        self._nodes = nodes
        self._done: Done | None = done
        self._is_pooled = is_pooled
        self._connection = nodes.take_connection(port, is_pooled)
        if not self._connection.is_established:
            nodes.load.loop.after(CONNECT_TIMEOUT, self._check_connection)
        nodes.load.loop.after(timeout, self._time_out)
        self._connection.ask(text, self._finish)

    def cancel(self) -> None:
        if self._done:
            self._done = None
            self._connection.close()

    def _check_connection(self) -> None:
        if not self._connection.is_established:
            self._time_out()

    def _time_out(self) -> None:
        if self._done:
            self._nodes.load.tally.counts["timeouts"] += 1
            self._connection.close()
            self._connection.status = 0
            self._finish(self._connection)

    def _finish(self, connection: HttpConnection) -> None:
        done, self._done = self._done, None
        assert done
        if self._is_pooled and connection.is_established:
            self._nodes.idle.append(connection)
        else:
            connection.close()
        done(connection)
        self._nodes.close_other_connections()


class NodeRequest:
    """Tries the nodes in turn. With patience, it probes them while a response is overdue. Times are in seconds."""

    def __init__(self, nodes: Nodes, text: bytes, timeout: float, done: Done, patience: float = 0,
                 max_failover_delay: float = 0):
        self._nodes, self._text, self._timeout, self._done = nodes, text, timeout, done
        self._patience, self._max_failover_delay = patience, max_failover_delay
        self._after = nodes.load.loop.after
        self._tried: list[int] = []
        self._probes: list[Transfer] = []
        self._race = 0  # Timers of earlier races do nothing.
        self._send(nodes.current)

    def _send(self, port: int) -> None:
        self._tried.append(port)
        self._sent_at = time.monotonic()
        if self._patience:
            self._after(self._patience + self._nodes.response_time, partial(self._extend_race, self._race, 0))
        self._transfer = Transfer(self._nodes, port, self._text, self._timeout, self._receive)

    def _receive(self, response: HttpConnection) -> None:
        nodes = self._nodes
        self._stop_race()
        if self._patience:
            seconds = time.monotonic() - self._sent_at
            if not has_failed(response) and seconds < self._patience + nodes.response_time:
                nodes.probe_budget = min(nodes.probe_budget + 1, MAX_PROBE_BUDGET)
            nodes.response_time = min(seconds, nodes.response_time + self._patience / 2)
        if not has_failed(response):
            nodes.current = response.port if len(self._tried) > 1 else nodes.current
        elif others := [port for port in (nodes.current, *nodes.ports_from(response.port)) if port not in self._tried]:
            delay = random.uniform(0, self._max_failover_delay) if len(self._tried) == 1 else 0
            self._after(delay, partial(self._send, others[0]))
            return
        self._done(response)

    def _extend_race(self, race: int, step: int) -> None:
        nodes = self._nodes
        if race != self._race or nodes.probe_budget == 0:
            return
        nodes.probe_budget -= 1
        if step + 1 < len(nodes.ports):
            self._after(HEAD_START, partial(self._extend_race, race, step + 1))
        port = nodes.ports_from(self._tried[-1])[step]
        if step == 0 or port not in self._tried:
            nodes.load.tally.counts["probes"] += 1
            self._probes.append(Transfer(nodes, port, LIVEZ, self._timeout, self._receive_probe, is_pooled=step > 0))

    def _receive_probe(self, response: HttpConnection) -> None:
        if has_failed(response):
            return
        self._stop_race()
        if response.port != self._tried[-1]:
            self._transfer.cancel()
            self._send(response.port)

    def _stop_race(self) -> None:
        self._race += 1
        while self._probes:
            self._probes.pop().cancel()

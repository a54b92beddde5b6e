# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Light loads that only look: the latency of /livez, and the hosts that expire."""

import re
import socket
import time
from functools import partial

from support.fleet.cluster import REAL_PREFIX, Cluster
from support.fleet.wire import Connection, HttpConnection, common_headers, http_request
from support.fleet.workers import Load, Tally

PINGS = 100  # a second
EVENT = re.compile(rb'event: (expired|reset)\ndata: (?:.*"path": ?"/srv/[^/]*/([^"]*)")?')


class Pings(Load):
    """Asks the nodes in turn for /livez. A slow response delays no later request, so a stall counts in full."""

    min_round = 0

    def __init__(self, cluster: Cluster):
        super().__init__()
        self._ports = cluster.ports
        self._idle: dict[int, list[HttpConnection]] = {port: [] for port in self._ports}
        self._sent_at: dict[HttpConnection, float] = {}

    def start(self) -> None:
        for port in self._ports:  # Several connections, to reach each thread of a node.
            self._idle[port] += [HttpConnection(self.loop, port) for _ in range(8)]
        self._send(0)

    def take(self) -> Tally:
        self.tally.latencies += [time.monotonic() - sent_at for sent_at in self._sent_at.values()]
        return super().take()

    def _send(self, turn: int) -> None:
        port = self._ports[turn % len(self._ports)]
        connection = self._idle[port].pop(0) if self._idle[port] else HttpConnection(self.loop, port)
        self._sent_at[connection] = time.monotonic()
        connection.ask(http_request(b"GET /livez", common_headers("")), self._receive)
        self.loop.after(1 / PINGS, partial(self._send, turn + 1))

    def _receive(self, connection: HttpConnection) -> None:
        self.tally.latencies.append(time.monotonic() - self._sent_at.pop(connection))
        self.tally.counts["failed"] += connection.status != 200
        self._idle[connection.port].append(connection)


class Expiries(Load):
    """Counts the events of each node, under keys such as "real 0", "emulated 2" and "gaps 1"."""

    min_round = 0.02

    def __init__(self, cluster: Cluster, paths: tuple[str, ...] = ("/srv/",)):
        super().__init__()
        self._ports = cluster.ports
        self.tls_group = "X25519" if cluster.nodes[0].tls else ""
        query = "&".join(f"path={path}" for path in paths)
        self._request = http_request(f"GET /events?{query}".encode(), common_headers(cluster.token))
        self._streams: list[_EventStream] = []

    def start(self) -> None:
        self._streams = [_EventStream(self, port, node) for node, port in enumerate(self._ports)]
        for stream in self._streams:
            self._open(stream)

    def is_ready(self) -> bool:
        return all(stream.status == 200 for stream in self._streams)

    def take(self) -> Tally:
        for stream in self._streams:
            self.tally.counts[f"gaps {stream.node}"] += stream.status != 200
        return super().take()

    def _open(self, stream: "_EventStream") -> None:
        stream.ask(self._request, lambda _: self.loop.after(0.05, partial(self._open, stream)))


class _EventStream(Connection):
    def __init__(self, load: Load, port: int, node: int):
        super().__init__(load.loop, port)
        self.node = node
        self._load = load
        self._unfinished = b""

    def _read(self, source: socket.socket) -> None:
        data = source.recv(1 << 20)
        self._count(len(data))
        if self.status == 0:
            self.status, self._unfinished = int(data[9:12]), b""
        if self.status != 200:
            raise ConnectionResetError
        events, _, self._unfinished = (self._unfinished + data).rpartition(b"\n\n")
        for kind, name in EVENT.findall(events):
            key = "gaps" if kind == b"reset" else "real" if name.startswith(REAL_PREFIX.encode()) else "emulated"
            self._load.tally.counts[f"{key} {self.node}"] += 1


def expiry_figures(tally: Tally, nodes: int) -> dict[str, float]:
    """Returns the counts of the node that has seen the most."""
    names = {"emulated": "false expiries, emulated", "real": "false expiries, real", "gaps": "gaps in events"}
    return {name: max(tally.counts[f"{key} {node}"] for node in range(nodes)) for key, name in names.items()}

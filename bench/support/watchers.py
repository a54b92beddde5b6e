# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures how soon one change reaches many long polls.

The kernel notes when data arrives at a socket. So the clients read only after all have data, and take almost no
processor time from the server meanwhile.
"""

import os
import resource
import select
import socket
import struct
import time
from contextlib import ExitStack, suppress
from statistics import median

from support.clusters import LIMIT, eventually, percentile
from support.documents import application, stored
from support.measure import KeptConnection, Sample
from support.servers import BenchError, Consul, EtcdV2, EtcdV3, Nesoid, Server

WATCHERS = 10_000
WATCHED_SIZE = 200  # bytes of the stored document
SPARE_FILES = 1500  # for all that is not the connection of a watcher
QUIET_TIME = 0.2  # seconds
SO_TIMESTAMPNS = 35  # Python has no name for it.
TIMESPEC = struct.Struct("ll")


def allow_enough_files() -> None:
    """Raises the limit of this process, and of the servers that it starts afterwards."""
    limit = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    if limit < WATCHERS + SPARE_FILES:
        raise BenchError(f"{WATCHERS:,} long polls need `ulimit -Hn` of at least {WATCHERS + SPARE_FILES}.")
    resource.setrlimit(resource.RLIMIT_NOFILE, (limit, limit))


def notify_watchers(server: Nesoid | EtcdV2 | EtcdV3 | Consul) -> Sample:
    """Returns the times from the sending of a write to the responses. WATCHERS / rate is that of the last one."""
    path = "app/watched"
    old, new = (stored(application("watched", WATCHED_SIZE, stored, filler)) for filler in "xy")
    server.ask(server.api.put(path, old))
    request = server.api.long_poll(path, server.ask_for_fields(server.api.get(path))).to_bytes(server.host)
    with ExitStack() as stack:
        clients = [stack.enter_context(_connect(server, request)) for _ in range(WATCHERS)]
        eventually(f"{server.title} has processed all long polls", lambda: is_quiet(server), 0)
        beginnings = [_take_pending(client) for client in clients]  # etcd sends the head of the response at once.
        poll = stack.enter_context(select.epoll())
        for client in clients:
            poll.register(client, select.EPOLLIN | select.EPOLLONESHOT)
        writer = stack.enter_context(KeptConnection(server))
        writer.ask(server.api.get(path))
        os.sync()

        begin = time.time_ns()
        writer.ask(server.api.put(path, new))
        _await_data(server, poll)
        sign = server.api.sign_of(new)
        times = [(_arrival(server, client, received, sign) - begin) / 1e6
                 for client, received in zip(clients, beginnings)]
    return Sample(WATCHERS / max(times) * 1e3, median(times), percentile(times, 99))


def _connect(server: Server, request: bytes) -> socket.socket:
    client = socket.create_connection(("127.0.0.1", server.port), timeout=LIMIT)
    client.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
    client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))  # Frees its port at the close.
    client.sendall(request)
    return client


def is_quiet(server: Server) -> bool:
    before = server.cpu_seconds()
    time.sleep(QUIET_TIME)
    return server.cpu_seconds() - before < QUIET_TIME / 15


def _take_pending(client: socket.socket) -> bytes:
    client.setblocking(False)
    received = b""
    with suppress(BlockingIOError):
        received = client.recv(65536)
    client.settimeout(LIMIT)
    return received


def _await_data(server: Server, poll: select.epoll) -> None:
    waiting = WATCHERS

    def all_have_data() -> bool:
        nonlocal waiting
        waiting -= len(poll.poll(0, WATCHERS))
        return waiting == 0

    eventually(f"{server.title} responds to all long polls", all_have_data, 0.1)


def _arrival(server: Server, client: socket.socket, received: bytes, sign: bytes) -> int:
    """Reads until the new document is there. Returns the time.time_ns() at which the last data arrived."""
    while True:
        try:
            data, notes, _, _ = client.recvmsg(65536, socket.CMSG_SPACE(TIMESPEC.size))
        except OSError:
            data = b""
        received += data
        if not data or not received.startswith(b"HTTP/1.1 200 "):
            raise BenchError(f"{server.title} has not sent the change to a long poll, but: {received[:500]!r}")
        if sign in received:
            break
    if not notes:
        raise BenchError("This kernel does not tell when data has arrived (SO_TIMESTAMPNS).")
    seconds, nanoseconds = TIMESPEC.unpack(notes[0][2])
    return int(seconds * 10 ** 9 + nanoseconds)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""An event loop and an HTTP client that are cheap enough for 10,000 requests a second on a part of one core."""

import heapq
import itertools
import select
import socket
import struct
import time
from collections.abc import Callable
from typing import Any, NoReturn, Self

from support.fleet.tlswire import TlsSocket

RESET_ON_CLOSE = struct.pack("ii", 1, 0)  # Frees the port at once.
SINK = bytearray(1 << 22)
LAST_CHUNK = b"\r\n0\r\n\r\n"


class Loop:
    """min_round: seconds. Under load, a round then handles several events, which saves wake-ups."""

    def __init__(self, min_round: float, tls_group: str):
        self.tls_group = tls_group
        self.poll = select.epoll()
        self.handlers: dict[int, Callable[[], None]] = {}
        self.received = 0  # bytes
        self.lag = 0.0  # seconds by which the latest timer was late
        self._min_round = min_round
        self._timers: list[tuple[float, int, Callable[[], None]]] = []
        self._order = itertools.count()

    def after(self, seconds: float, function: Callable[[], None]) -> None:
        heapq.heappush(self._timers, (time.monotonic() + max(seconds, 0), next(self._order), function))

    def watch(self, descriptor: int, handler: Callable[[], None], events: int = select.EPOLLIN) -> None:
        self.handlers[descriptor] = handler
        self.poll.register(descriptor, events)

    def run(self) -> NoReturn:
        timers, handlers = self._timers, self.handlers
        while True:
            begin = time.monotonic()
            if timers:
                self.lag = max(self.lag, begin - timers[0][0])
            while timers and timers[0][0] <= begin:
                heapq.heappop(timers)[2]()
            if (rest := begin + self._min_round - time.monotonic()) > 0:
                time.sleep(rest)
            for descriptor, _ in self.poll.poll(max(timers[0][0] - time.monotonic(), 0) if timers else 1, 500):
                if handler := handlers.get(descriptor):
                    handler()


class Connection:
    """Has one request at a time, and connects when it needs to. A failure of the connection has the status 0."""

    source = ""  # Its own address. Then ports are plentiful, and it closes in order instead of with a reset.

    def __init__(self, loop: Loop, port: int):
        self.port = port
        self.status = 0
        self.body = b""
        self._loop = loop
        self._socket: socket.socket | None = None
        self._unsent = b""
        self._done: Callable[[Any], None] | None = None

    @property
    def is_established(self) -> bool:
        return self._socket is not None and not self._unsent

    def ask(self, request: bytes, done: Callable[[Self], None]) -> None:
        """request: must fit into the buffer of a socket."""
        self._done = done
        if self._socket is None:
            self._connect(request)
            return
        try:
            self._socket.send(request)
        except OSError:
            self._loop.after(0, self._fail)

    def close(self) -> None:
        if self._socket is not None:
            del self._loop.handlers[self._socket.fileno()]
            self._socket.close()
        self._socket = self._done = None
        self._unsent = b""

    def _connect(self, request: bytes) -> None:
        self._unsent = request
        self._socket = socket.socket(type=socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
        if self.source:
            self._socket.bind((self.source, 0))
        else:
            self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, RESET_ON_CLOSE)
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._socket.connect_ex(("127.0.0.1", self.port))
        self._loop.watch(self._socket.fileno(), self._handle_event, select.EPOLLOUT)

    def _handle_event(self) -> None:
        assert self._socket is not None
        try:
            if self._unsent:
                if not isinstance(self._socket, TlsSocket):
                    self._socket = self._finish_connecting(self._socket)
                self._socket.send(self._unsent)  # With TLS, this continues the handshake first.
                self._unsent = b""
            else:
                self._read(self._socket)
        except BlockingIOError:
            pass
        except ConnectionError:
            self._fail()

    def _finish_connecting(self, plain: socket.socket) -> socket.socket:
        if plain.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
            raise ConnectionRefusedError
        self._loop.poll.modify(plain, select.EPOLLIN)
        return TlsSocket(plain, self._loop.tls_group) if self._loop.tls_group else plain

    def _read(self, source: socket.socket) -> None:
        raise NotImplementedError

    def _count(self, size: int) -> int:
        """size: the result of a recv()."""
        if size == 0:
            raise ConnectionResetError
        self._loop.received += size
        return size

    def _finish(self) -> None:
        done, self._done = self._done, None
        if done:
            done(self)

    def _fail(self) -> None:
        done = self._done
        self.close()
        self.status, self._done = 0, done
        self._finish()


class HttpConnection(Connection):
    """`body` has only what arrived with the head, unless wants_body() says otherwise. The kernel drops the rest."""

    def __init__(self, loop: Loop, port: int):
        super().__init__(loop, port)
        self.head = b""
        self.wants_body: Callable[[], bool] = lambda: False  # Is asked when the head is there.
        self._start = b""  # of an unfinished head
        self._missing = 0  # bytes of the body; -1 if it is chunked
        self._parts: list[bytes] | None = None
        self._tail = b""

    def header(self, name: bytes) -> bytes:
        """name: as in b"\\r\\nETag: "."""
        start = self.head.find(name)
        return b"" if start < 0 else self.head[start + len(name):self.head.index(b"\r", start + 2)]

    def close(self) -> None:
        super().close()
        self._start, self._missing = b"", 0

    def _read(self, source: socket.socket) -> None:
        if self._missing == 0 and not self._read_head(source):
            return
        while self._missing != 0:
            self._read_body(source)
        if self.status >= 400 and b"\r\nConnection: close" in self.head:
            done = self._done
            self.close()
            self._done = done
        self._finish()

    def _read_head(self, source: socket.socket) -> bool:
        data = source.recv(4096)
        self._count(len(data))
        data = self._start + data
        end = data.find(b"\r\n\r\n")
        self._start = data if end < 0 else b""
        if end < 0:
            return False
        self.status, self.head, self.body = int(data[9:12]), data[:end + 2], data[end + 4:]
        if self.status not in (204, 304):
            length = self.header(b"\r\nContent-Length: ")
            self._tail = data[-len(LAST_CHUNK):]
            self._missing = int(length) - len(self.body) if length else 0 if self._tail == LAST_CHUNK else -1
            self._parts = [self.body] if self.wants_body() else None
        return True

    def _read_body(self, source: socket.socket) -> None:
        assert not self._loop.tls_group, "With TLS, a response must fit into one record."
        if self._missing < 0:  # JSON has no bare carriage return, so the end needs no parsing of chunks.
            size = self._count(source.recv_into(SINK))
            self._tail = (self._tail + SINK[max(size - len(LAST_CHUNK), 0):size])[-len(LAST_CHUNK):]
            self._missing = 0 if self._tail == LAST_CHUNK else -1
        else:
            flags = socket.MSG_TRUNC if self._parts is None else 0
            size = self._count(source.recv_into(SINK, min(self._missing, len(SINK)), flags))
            self._missing -= size
        if self._parts is not None:
            self._parts.append(bytes(SINK[:size]))
            if self._missing == 0:
                self.body = b"".join(self._parts)


def common_headers(token: str) -> bytes:
    authorization = f"Authorization: Bearer {token}\r\n" if token else ""
    return f"Host: 127.0.0.1\r\nUser-Agent: nesoi-bench\r\nAccept: */*\r\n{authorization}".encode()


def http_request(line: bytes, headers: bytes, body: bytes | None = None) -> bytes:
    """line: the method and the URL."""
    if body is None:
        return b"%s HTTP/1.1\r\n%s\r\n" % (line, headers)
    return b"%s HTTP/1.1\r\n%sContent-Length: %d\r\n\r\n%s" % (line, headers, len(body), body)

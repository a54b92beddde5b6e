# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""As much of gRPC, HTTP/2 and Protocol Buffers as the leases and watches of etcd need."""

import socket
import struct

from support.fleet.wire import Connection, Loop

DATA, HEADERS, RESET, SETTINGS, PING, GO_AWAY, WINDOW_UPDATE = 0, 1, 3, 4, 6, 7, 8
END_STREAM = ACK = 1
END_HEADERS = 4
INITIAL_WINDOW_SIZE = 4
WINDOW = 1 << 30  # bytes: more than a connection receives in a measurement
FRAME_HEAD = struct.Struct(">IBI")  # The length and the type share the first number.


def number_field(key: int, value: int) -> bytes:
    return _varint(key << 3) + _varint(value)


def bytes_field(key: int, value: bytes) -> bytes:
    return _varint(key << 3 | 2) + _varint(len(value)) + value


def _varint(value: int) -> bytes:
    return bytes([value]) if value < 0x80 else bytes([value & 0x7F | 0x80]) + _varint(value >> 7)


def _frame(kind: int, flags: int, stream: int, payload: bytes) -> bytes:
    return FRAME_HEAD.pack(len(payload) << 8 | kind, flags, stream) + payload


def _message(stream: int, flags: int, message: bytes) -> bytes:
    return _frame(DATA, flags, stream, struct.pack(">BI", 0, len(message)) + message)


PREFACE = (b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + _frame(SETTINGS, 0, 0, struct.pack(">HI", INITIAL_WINDOW_SIZE, WINDOW))
           + _frame(WINDOW_UPDATE, 0, 0, struct.pack(">I", WINDOW)))


class GrpcConnection(Connection):
    """A call has the status 200 if it returns a message, and 500 otherwise. Its headers are not decoded.

    Acknowledgements of pings travel with the next request, which saves the server a read for each.
    """

    def __init__(self, loop: Loop, port: int):
        super().__init__(loop, port)
        self.messages = 0  # received on the lasting stream
        self._input, self._output = b"", PREFACE
        self._last_stream, self._lasting = -1, 0

    def call(self, method: bytes, message: bytes) -> bytes:
        """Returns the request for ask() of a call with one response."""
        stream = self._open(method)
        return self._take_output() + _message(stream, END_STREAM, message)

    def stream(self, method: bytes, message: bytes) -> bytes:
        """Returns the request for ask() of a message on the connection's one lasting stream."""
        self._lasting = self._lasting or self._open(method)
        return self._take_output() + _message(self._lasting, 0, message)

    def close(self) -> None:
        super().close()
        self._input, self._output = b"", PREFACE
        self._last_stream, self._lasting = -1, 0

    def _open(self, method: bytes) -> int:
        headers = ((b":method", b"POST"), (b":scheme", b"http"), (b":path", b"/etcdserverpb." + method),
                   (b":authority", b"127.0.0.1"), (b"content-type", b"application/grpc"), (b"te", b"trailers"))
        block = b"".join(b"\0%c%s%c%s" % (len(name), name, len(value), value) for name, value in headers)
        self._last_stream += 2
        self._output += _frame(HEADERS, END_HEADERS, self._last_stream, block)
        return self._last_stream

    def _take_output(self) -> bytes:
        output, self._output, self.body = self._output, b"", b""
        return output

    def _read(self, source: socket.socket) -> None:
        data = source.recv(65536)
        self._count(len(data))
        data, at, is_complete = self._input + data, 0, False
        while len(data) - at >= FRAME_HEAD.size:
            first, flags, stream = FRAME_HEAD.unpack_from(data, at)
            end = at + FRAME_HEAD.size + (first >> 8)
            if end > len(data):
                break
            is_complete |= self._accept(first & 0xFF, flags, stream, data[at + FRAME_HEAD.size:end])
            at = end
        self._input = data[at:]
        if is_complete:
            self.status = 200 if self.body else 500
            self._finish()

    def _accept(self, kind: int, flags: int, stream: int, payload: bytes) -> bool:
        """Returns whether the frame completes a response."""
        has_ended = kind == HEADERS and flags & END_STREAM != 0
        if kind == GO_AWAY or (stream == self._lasting and (has_ended or kind == RESET)):
            raise ConnectionResetError
        if kind in (SETTINGS, PING) and not flags & ACK:
            self._output += _frame(kind, ACK, 0, payload if kind == PING else b"")
        elif kind == DATA:
            self.body = payload
            self.messages += stream == self._lasting
            return stream == self._lasting
        return has_ended

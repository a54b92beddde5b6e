# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A relay in front of a node that treats writes as broken connections and proxies do."""

import contextlib
import enum
import http.client
import http.server
import socket
import threading
import unittest
from collections.abc import Callable

from support.processes import LIMIT, Node

PAGE = b"<html><body>Please sign in.</body></html>"


class Fault(enum.Enum):
    NONE = enum.auto()
    LOSES_ONCE = enum.auto()  # It closes the connection instead of sending the first response to each write.
    LOSES_ALWAYS = enum.auto()
    REPEATS = enum.auto()  # It sends each write twice, and returns the second response.
    PAGE_FOR_WRITES = enum.auto()  # It responds itself, with status 200.
    PAGE_FOR_ALL = enum.auto()


class Relay(http.server.ThreadingHTTPServer):
    """Runs until the end of the test. It keeps connections open, so that libcurl repeats requests by itself."""

    def __init__(self, test: unittest.TestCase, node: Node, fault: Fault):
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.node, self.fault = node, fault
        self.writes: list[tuple[str, str, bytes]] = []  # The method, the target and the body of each
        self.before_first_attempt: Callable[[], object] = lambda: None
        self.after_first_attempt: Callable[[], object] = lambda: None
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        test.addCleanup(self.server_close)
        test.addCleanup(self.shutdown)


class _Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        relay, body = self.server, self.rfile.read(int(self.headers.get("Content-Length", 0)))
        fault = relay.fault if relay.fault == Fault.PAGE_FOR_ALL or self.is_write(body) else Fault.NONE
        is_first = (self.command, self.path, body) not in relay.writes
        if self.is_write(body):
            relay.writes.append((self.command, self.path, body))
        with contextlib.suppress(ConnectionError):  # The client or the test has ended during a long poll.
            if fault in (Fault.PAGE_FOR_WRITES, Fault.PAGE_FOR_ALL):
                return self.respond(200, [("Content-Type", "text/html")], PAGE)
            if self.is_write(body) and len(relay.writes) == 1:
                relay.before_first_attempt()
            response = self.pass_on(body)
            if fault != Fault.NONE and is_first:
                relay.after_first_attempt()
            if fault == Fault.LOSES_ALWAYS or (fault == Fault.LOSES_ONCE and is_first):
                self.close_connection = True
                return self.connection.shutdown(socket.SHUT_RDWR)
            self.respond(*(self.pass_on(body) if fault == Fault.REPEATS else response))

    do_PUT = do_POST = do_PATCH = do_DELETE = do_GET

    def is_write(self, body: bytes) -> bool:
        path = self.path.partition("?")[0]
        only_reads = path.endswith("/check") or path.startswith("/dry-run/") or "dry_run=true" in self.path
        return self.command != "GET" and not only_reads and (path != "/batch" or b'"DELETE"' in body)

    def pass_on(self, body: bytes) -> tuple[int, list[tuple[str, str]], bytes]:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.server.node.port, timeout=LIMIT)) as node:
            node.request(self.command, self.path, body or None, dict(self.headers))
            response = node.getresponse()
            return response.status, response.getheaders(), response.read()

    def respond(self, status: int, headers: list[tuple[str, str]], body: bytes) -> None:
        self.send_response_only(status)
        for name, value in headers:
            if name.lower() not in ("connection", "content-length", "transfer-encoding"):
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

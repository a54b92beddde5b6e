# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A receiver of web-hooks on 127.0.0.1. That of the package namespaces has a host of its own."""

import http.client
import http.server
import json
import queue
import ssl
import threading
import unittest
from typing import NamedTuple

from .processes import LIMIT


class Notification(NamedTuple):
    headers: http.client.HTTPMessage
    body: bytes

    def json(self) -> dict:
        return json.loads(self.body)


class Receiver(http.server.ThreadingHTTPServer):
    """Runs until the end of the test, and responds with `status`, `fields` and `text`.

    If the status is None, each response waits until the test puts one into `statuses`.
    """

    def __init__(self, test: unittest.TestCase, status: int | None = 204, tls: ssl.SSLContext | None = None):
        super().__init__(("127.0.0.1", 0), _Handler)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.server_port}/"
        self.status, self.text = status, b""
        self.fields: dict[str, str] = {}
        self.statuses: queue.Queue[int] = queue.Queue()
        self.notifications: list[Notification] = []  # All of them, in their order
        self._unread: queue.Queue[Notification] = queue.Queue()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        test.addCleanup(self.server_close)
        test.addCleanup(self.shutdown)

    def await_next(self) -> Notification:
        """Returns each notification once."""
        return self._unread.get(timeout=LIMIT)

    def accept(self, notification: Notification) -> int:
        """Returns the status of the response."""
        self.notifications.append(notification)
        self._unread.put(notification)
        return self.status or self.statuses.get(timeout=LIMIT)


class _Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(self.server.accept(Notification(self.headers, body)))
        self.send_header("Content-Length", str(len(self.server.text)))
        for name, value in self.server.fields.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(self.server.text)

    def log_message(self, *_arguments) -> None:
        pass

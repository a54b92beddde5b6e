# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A web server that logs in to Redis for each request. SIGHUP makes it read its file again. Usage: shop.py FILE PORT"""

import signal
import socket
import sys
import tomllib
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

settings = {}


def read_settings(*_signal: object) -> None:
    settings.update(tomllib.loads(Path(sys.argv[1]).read_text("utf-8")))


class Page(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        redis = settings["redis"]
        words = [word.encode() for word in ("AUTH", *redis["login"].split(":", 1))]
        with socket.create_connection(("127.0.0.1", redis["port"])) as connection, connection.makefile("rb") as replies:
            connection.sendall(b"*3\r\n" + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words))
            self.send_response_only(200 if replies.readline() == b"+OK\r\n" else 500)
        self.end_headers()


signal.signal(signal.SIGHUP, read_settings)
read_settings()
ThreadingHTTPServer(("127.0.0.1", int(sys.argv[2])), Page).serve_forever()

#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The web server of "Start here" and of scripts/demo. It knows nothing about Nesoi. Usage: server.py FILE PORT"""

import sys
import tomllib
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

# We pretend that the database refuses more connections, and that every second order reads from one of its replicas.
DATABASE_LIMIT = 100
REPLICAS = ("db1", "db2")

settings = tomllib.loads(Path(sys.argv[1]).read_text("utf-8"))
connections, replica = settings["database"]["connections"], settings["database"]["replica"]
orders = {200: 0, 500: 0}  # How many orders got each status code


class Page(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        if self.path == "/metrics":
            self.send_text("\n".join(f'http_requests_total{{code="{code}"}} {orders[code]}' for code in orders))
        elif connections > DATABASE_LIMIT:
            self.send_error(500, "The database refuses this many connections")
        elif self.path == "/health":
            self.send_text("ok")
        elif replica not in REPLICAS and sum(orders.values()) % 2:
            orders[500] += 1
            self.send_error(500, f"There is no replica {replica}")
        else:
            orders[200] += 1
            self.send_text(f"{settings['greeting']}! I use {connections} database connections.")

    def send_text(self, text: str) -> None:
        self.send_response(200)
        self.send_header("Content-Type", "text/plain")
        self.end_headers()
        self.wfile.write(f"{text}\n".encode())

    def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
        """Keeps successful requests out of the log. send_error() still logs."""


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[2])), Page).serve_forever()

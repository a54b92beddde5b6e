#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The web server of the tutorial. It knows nothing about Nesoi. Usage: server.py FILE PORT"""

import sys
import tomllib
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

DATABASE_LIMIT = 100  # We pretend that the database refuses more connections.
settings = tomllib.loads(Path(sys.argv[1]).read_text("utf-8"))


class Page(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        connections = settings["database"]["connections"]
        if connections > DATABASE_LIMIT:
            self.send_error(500, "The database refuses this many connections")
            return
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f"{settings['greeting']}! I use {connections} database connections.\n".encode())

    def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
        """Keeps successful health checks out of the log. send_error() still logs."""


HTTPServer(("127.0.0.1", int(sys.argv[2])), Page).serve_forever()

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The program that `nesoi run` starts in tests. It appends what happens to a file, as JSON: its start, SIGHUP and SIGTERM."""

import argparse
import contextlib
import http.server
import json
import os
import queue
import signal
import threading
import urllib.request
from pathlib import Path

parser = argparse.ArgumentParser()
parser.add_argument("events", type=Path)
parser.add_argument("--config", type=Path, help="is part of each event")
parser.add_argument("--role", type=Path, help="its text and name are part of each event; SIGUSR1 is an event")
parser.add_argument("--list", help="a URL whose text is part of the event for SIGTERM")
parser.add_argument("--port", type=int, help="where GET /health responds with 200 while the next file exists")
parser.add_argument("--health", type=Path)
parser.add_argument("--exit-code", type=int, default=0, help="after SIGTERM")
arguments = parser.parse_args()


def write(event: str, **attributes) -> None:
    if arguments.config:
        attributes["config"] = json.loads(arguments.config.read_text())
    if arguments.role:
        attributes |= {"role": arguments.role.read_text(), "host": arguments.role.name}
    line = json.dumps({"event": event, "pid": os.getpid()} | attributes) + "\n"
    with arguments.events.open("a") as file:
        file.write(line)


class Health(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        is_healthy = arguments.health.exists()
        write("check", healthy=is_healthy)
        self.send_response(200 if is_healthy else 503)
        self.end_headers()

    def log_message(self, *_):
        pass


def terminate():
    hosts = json.load(urllib.request.urlopen(arguments.list)) if arguments.list else None
    write("terminated", hosts=hosts)
    os._exit(arguments.exit_code)


# Handlers only note their work. Otherwise an event could overtake an earlier one, which has read older files.
pending = queue.SimpleQueue()
signal.signal(signal.SIGHUP, lambda *_: pending.put(lambda: write("reloaded")))
if arguments.role:
    signal.signal(signal.SIGUSR1, lambda *_: pending.put(lambda: write("role")))
signal.signal(signal.SIGTERM, lambda *_: pending.put(terminate))
if arguments.port:
    server = http.server.ThreadingHTTPServer(("127.0.0.1", arguments.port), Health)
    threading.Thread(target=server.serve_forever, daemon=True).start()
variables = {name: value for name, value in os.environ.items() if name.startswith("SHOP_")}
write("started", variables=variables)
while True:
    with contextlib.suppress(queue.Empty):
        pending.get(timeout=0.1)()  # Without a timeout, it would miss a signal that comes just before it.

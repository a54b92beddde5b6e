#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Keeps this machine registered as a host of the service "shop" until the program exits."""
import atexit
import http.client
import json
import signal
import socket
import sys
import threading

NODES = ["127.0.0.1:6553", "127.0.0.1:6554", "127.0.0.1:6555"]


class Registration:
    """Registers a host and sends heartbeats on its own thread, until stop() is called or the program exits."""

    def __init__(self, service: str, name: str, endpoints: dict[str, str], ttl: int = 30) -> None:
        self.path = f"/srv/{service}/{name}"
        self.body = json.dumps({"name": name, "endpoints": endpoints, "ttl": ttl, "reap": 3600})
        self.interval = ttl / 3
        self.stopped = threading.Event()
        self.thread = threading.Thread(target=self.send_heartbeats, daemon=True)
        atexit.register(self.stop)
        self.thread.start()

    def send(self, method: str, body: str | None = None) -> None:
        """Sends a request to the first node that responds."""
        for node in NODES:
            connection = http.client.HTTPConnection(node, timeout=5)
            try:
                connection.request(method, self.path, body)
                response = connection.getresponse()
                response.read()
                if response.status < 500:
                    return
            except (OSError, http.client.HTTPException):
                pass
            finally:
                connection.close()

    def send_heartbeats(self) -> None:
        while True:
            self.send("PUT", self.body)
            if self.stopped.wait(self.interval):
                return

    def stop(self) -> None:
        if not self.stopped.is_set():
            self.stopped.set()
            self.thread.join()  # A heartbeat after the deletion would register the host again.
            self.send("DELETE")


def terminate(*_: object) -> None:
    """Exits normally, so that atexit functions run."""
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    sys.exit(143)


signal.signal(signal.SIGTERM, terminate)
name = socket.gethostname()
Registration("shop", name, {"http": f"http://{name}:8080/"})
threading.Event().wait()  # The work of your program.

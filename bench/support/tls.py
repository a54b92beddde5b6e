# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Many connections over TLS: the memory of idle ones, and how long unfinished handshakes delay other clients."""

import multiprocessing
import socket
import ssl
import time
from contextlib import ExitStack

from support.servers import BenchError, NesoidWithTls

IDLE_CONNECTIONS = 500
HANDSHAKES = 4000
ALONE = 1.0  # seconds before the handshakes begin
LIMIT = 60.0  # seconds


def idle_memory(server: NesoidWithTls) -> float:
    """Bytes for each connection after its first request."""
    with ExitStack() as stack:
        before = server.resident_bytes()
        for _ in range(IDLE_CONNECTIONS):
            connection = server.connect(LIMIT)
            stack.callback(connection.close)
            connection.request("GET", "/livez")
            if connection.getresponse().read() == b"":
                raise BenchError(f"{server.title} does not answer GET /livez.")
        return (server.resident_bytes() - before) / IDLE_CONNECTIONS


def delay_by_handshakes(server: NesoidWithTls) -> tuple[float, float]:
    """The slowest response to one client before and after HANDSHAKES others have begun a handshake. Seconds."""
    begun = multiprocessing.Event()
    done = multiprocessing.Event()
    others = multiprocessing.Process(target=_begin_handshakes, args=(server.port, begun, done), daemon=True)
    connection = server.connect(LIMIT)
    slowest = {False: 0.0, True: 0.0}
    others.start()
    while not done.is_set():
        has_begun = begun.is_set()
        begin = time.perf_counter()
        connection.request("GET", "/livez")
        connection.getresponse().read()
        slowest[has_begun] = max(slowest[has_begun], time.perf_counter() - begin)
        if not others.is_alive() and not done.is_set():
            raise BenchError(f"{server.title} does not accept {HANDSHAKES:,} connections.")
    connection.close()
    others.terminate()
    others.join()
    return slowest[False], slowest[True]


def _begin_handshakes(port: int, begun, done) -> None:
    """Sends the first message of each client, and never what follows the server's response."""
    greeting = _greeting()
    clients = [socket.create_connection(("127.0.0.1", port)) for _ in range(HANDSHAKES)]
    time.sleep(ALONE)
    begun.set()
    for client in clients:
        client.sendall(greeting)
    for client in clients:
        client.settimeout(LIMIT)
        client.recv(1)
    done.set()
    time.sleep(LIMIT)


def _greeting() -> bytes:
    sent = ssl.MemoryBIO()
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    try:
        context.wrap_bio(ssl.MemoryBIO(), sent).do_handshake()
    except ssl.SSLWantReadError:
        pass
    return sent.read()

#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures how long idle, slow and greedy clients delay a node, and whether its timeouts are punctual.

Exit status: 0 if all limits are met, 1 otherwise.
"""

import argparse
import json
import os
import resource
import select
import socket
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path

from support.api import Request
from support.prerequisites import SOURCE, build_nesoid
from support.progress import Progress
from support.servers import BenchError, Nesoid


class Node(Nesoid):
    """A node with one worker, so that all clients compete for it."""

    def __init__(self, program: str, folder: Path, clients: ExitStack):
        super().__init__(program, folder)
        self.clients = clients

    def command(self) -> list[str]:
        return [*super().command(), "--threads=1", "--request-timeout=1", "--hook-timeout=1",
                "--max-output-buffered=32M"]

    def send(self, data: bytes) -> socket.socket:
        """Sends the data on a new connection, which stays open."""
        client = self.clients.enter_context(socket.create_connection(("127.0.0.1", self.port), timeout=60))
        client.sendall(data)
        return client

    def put(self, path: str, **members: str) -> None:
        body = json.dumps({"name": os.path.basename(path), **members}).encode()
        self.ask(Request("PUT", path, body, "application/json"))

    def get(self, path: str = "/srv") -> bytes:
        return self.ask(Request("GET", path))

    def processor_ms(self) -> float:
        return float(self.get("/metrics").split(b"\nprocess_cpu_seconds_total ")[1].split()[0]) * 1000


def request(line: str, fields: str = "", body: str = "") -> bytes:
    return f"{line} HTTP/1.1\r\nHost: node\r\n{fields}Content-Length: {len(body)}\r\n\r\n{body}".encode()


def expect(client: socket.socket, status: int) -> None:
    line = client.recv(12)
    if line != b"HTTP/1.1 %d" % status:
        raise BenchError(f"The response begins with {line!r}, and not with status {status}.")


def milliseconds(action: Callable[[], object]) -> float:
    begin = time.perf_counter()
    action()
    return (time.perf_counter() - begin) * 1000


def beside_pipelined_reads(node: Node) -> float:
    expect(node.send(request("GET /app?prefix=none") * 1000), 200)
    return milliseconds(node.get)


def beside_pipelined_writes(node: Node) -> float:
    expect(node.send(request("PUT /app/a", body='{"name":"a","config":1}') * 1000), 201)
    return milliseconds(node.get)


def beside_unread_responses(node: Node) -> float:
    for i in range(40):
        node.put(f"/app/a{i}", config="x" * 200_000)
    clients = [node.send(request(f"GET /app?prefix=a&limit={1000 + i}") * 2) for i in range(50)]
    expect(clients[0], 200)
    return milliseconds(node.get)


def beside_idle_connections(node: Node) -> float:
    for _ in range(10_000):
        expect(node.send(request("GET /app")), 200)
    return milliseconds(node.get)


def beside_refused_clients(node: Node) -> float:
    for _ in range(300):
        expect(node.send(b"no request\r\n\r\n"), 400)
        expect(node.send(request("GET /app", f"A: {'b' * 20_000}\r\n")), 431)
        expect(node.send(b"PUT /app/a HTTP/1.1\r\nHost: node\r\nContent-Length: 999999999\r\n\r\n"), 413)
    return milliseconds(node.get)


def refuse_slow_sender(node: Node) -> float:
    return milliseconds(lambda: expect(node.send(b"GET /app HT"), 408))


def start_deliveries(node: Node, receiver: socket.socket, count: int = 1) -> list[socket.socket]:
    """Tests new web-hooks of this receiver, all at once. Returns the clients that wait for the results."""
    port = receiver.getsockname()[1]
    hooks = [f"/app/a/web-hooks/h{port}-{i}" for i in range(count)]
    for hook in hooks:
        node.put(hook, endpoint=f"http://127.0.0.1:{port}/")
    return [node.send(request(f"POST {hook}/test", "Connection: close\r\n")) for hook in hooks]


def longest_delivery(clients: list[socket.socket], outcome: str) -> float:
    attempts = [json.loads(client.makefile("rb").read().partition(b"\r\n\r\n")[2]) for client in clients]
    for attempt in attempts:
        if attempt.get("outcome") != outcome:
            raise BenchError(f"The outcome of a delivery is not {outcome}: {attempt}")
    return max(float(attempt["duration_ms"]) for attempt in attempts)


def time_out_hooks(node: Node) -> float:
    with socket.create_server(("127.0.0.1", 0), backlog=200) as silent:
        return longest_delivery(start_deliveries(node, silent, 100), "timeout")


def closed_port_beside_silent_receiver(node: Node) -> float:
    with socket.create_server(("127.0.0.1", 0), backlog=200) as silent, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        start_deliveries(node, silent, 100)
        return longest_delivery(start_deliveries(node, closed), "unreachable")


def cut_off_endless_response(node: Node) -> float:
    def respond(connection: socket.socket) -> None:
        with connection, suppress(OSError):
            connection.recv(65536)
            connection.sendall(b"HTTP/1.1 500 Endless\r\n\r\n")
            while True:
                connection.sendall(b"x" * 65536)

    with socket.create_server(("127.0.0.1", 0)) as receiver:
        clients = start_deliveries(node, receiver)
        while receiver in select.select([receiver, *clients], [], [], 60)[0]:
            respond(receiver.accept()[0])
        return longest_delivery(clients, "refused")


def wait_for_change(node: Node) -> float:
    before = node.processor_ms()
    expect(node.send(request("GET /app/a", "Prefer: wait=2\r\n")), 404)
    return node.processor_ms() - before


def stop_beside_idle_clients(node: Node) -> float:
    for _ in range(100):
        expect(node.send(request("GET /app")), 200)
    return milliseconds(node.stop)


def stop_beside_event_stream(node: Node) -> float:
    expect(node.send(request("GET /events")), 200)
    return milliseconds(node.stop)


def stop_beside_unread_response(node: Node) -> float:
    for i in range(12):
        node.put(f"/app/a{i}", config="x" * 1_000_000)
    expect(node.send(request("GET /app")), 200)
    return milliseconds(node.stop)


LIMITS = (
    ("GET beside 1,000 pipelined reads", beside_pipelined_reads, 200),
    ("GET beside 1,000 pipelined writes", beside_pipelined_writes, 200),
    ("GET beside 50 clients that do not read 8 MB", beside_unread_responses, 1000),
    ("GET beside 10,000 idle connections", beside_idle_connections, 1000),
    ("GET beside 900 refused clients", beside_refused_clients, 1000),
    ("408 with --request-timeout 1", refuse_slow_sender, 3000),
    ("End of 100 deliveries with --hook-timeout 1", time_out_hooks, 1900),
    ("Delivery to a closed port beside 100 that hang", closed_port_beside_silent_receiver, 500),
    ("Delivery with an endless response", cut_off_endless_response, 500),
    ("Processor time of a long poll of 2 s", wait_for_change, 300),
    ("Stop beside 100 idle connections", stop_beside_idle_clients, 1000),
    ("Stop beside an event stream", stop_beside_event_stream, 9000),
    ("Stop beside a client that does not read", stop_beside_unread_response, 12_000),
)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nesoid", type=Path, help="measure this nesoid (default: build the release preset)")
    arguments = parser.parse_args()
    max_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    if max_files < 11_500:
        parser.error("Raise the hard limit on open files (ulimit -Hn) to 11500.")
    resource.setrlimit(resource.RLIMIT_NOFILE, (max_files, max_files))
    program = str(arguments.nesoid.resolve()) if arguments.nesoid else build_nesoid(SOURCE, Progress())
    (SOURCE / "build").mkdir(exist_ok=True)
    print("| What | ms | Must |\n|---|---:|---|")
    results = []
    for what, measure, limit in LIMITS:
        with tempfile.TemporaryDirectory(dir=SOURCE / "build") as work, ExitStack() as clients:
            node = Node(program, Path(work, "nesoid"), clients)
            with node:
                value = measure(node)
        results.append(value < limit)
        print(f"| {what} | {value:,.1f} | < {limit:,}{'' if results[-1] else ': MISSED'} |", flush=True)
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The same fleets and followers for three members of etcd and three Consul servers."""

import json
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path

from support.api import ConsulApi, Request
from support.clusters import SIZE
from support.documents import compact
from support.fleet.grpcwire import GrpcConnection, bytes_field, number_field
from support.fleet.heartbeats import Fleet, Heartbeats, Outcome
from support.fleet.instances import address_of, host_document
from support.fleet.wire import HttpConnection, common_headers, http_request
from support.fleet.workers import Load, Tally
from support.measure import load
from support.servers import Consul, EtcdV3, Server

MEMORY_LIMIT = 3 << 30  # bytes for each server, so that a collapse does not take the machine with it


@contextmanager
def running_peer(kind: type[EtcdV3] | type[Consul], program: str, folder: Path) -> Iterator[list[Server]]:
    """Returns the servers of a cluster, with the leader first. Kills them at the end."""
    servers: list[Server] = [kind(program, folder / f"{kind.key}-{number}") for number in range(SIZE)]
    with ExitStack() as stack:
        for server in servers:
            setattr(server, "members", servers)
            stack.callback(_kill, server)
            begin = server.launch()
            server.limit_memory(MEMORY_LIMIT)
        for server in servers:
            server.await_ready(begin)
        yield sorted(servers, key=lambda server: not _is_leader(server))


def _kill(server: Server) -> None:
    if server.is_started:
        server.kill()


def _is_leader(server: Server) -> bool:
    if isinstance(server, Consul):
        return bool(json.loads(server.ask(Request("GET", "/v1/agent/self")))["Stats"]["consul"]["leader"] == "true")
    return b"\netcd_server_is_leader 1\n" in server.ask(Request("GET", "/metrics"))


class Leases(Heartbeats[GrpcConnection]):
    """Each instance has a lease of etcd with one key, and renews it on a LeaseKeepAlive stream."""

    GRANT, PUT, KEEP_ALIVE = range(3)

    def __init__(self, ports: list[int], fleet: Fleet):
        super().__init__(ports, fleet)
        first = 1 << (40 if fleet.is_timed else 41)
        self._leases = list(range(first, first + fleet.count))
        self._keep_alives = [number_field(1, lease) for lease in self._leases]
        self._renewed = number_field(3, fleet.ttl)  # The end of a response, unless the lease has expired
        self._steps = [self.GRANT] * fleet.count
        self._http_ports = [8080] * fleet.count
        self._changed: set[int] = set()

    def connect(self, port: int) -> GrpcConnection:
        return GrpcConnection(self.loop, port)

    def change(self, number: int) -> None:
        self._http_ports[number] += 1
        self._changed.add(number)

    def request(self, number: int, connection: GrpcConnection) -> bytes:
        if number in self._changed and self._steps[number] == self.KEEP_ALIVE:
            self._changed.remove(number)
            self._steps[number] = self.PUT
        if self._steps[number] == self.KEEP_ALIVE:
            return connection.stream(b"Lease/LeaseKeepAlive", self._keep_alives[number])
        lease = self._leases[number]
        if self._steps[number] == self.GRANT:
            return connection.call(b"Lease/LeaseGrant", number_field(1, self.fleet.ttl) + number_field(2, lease))
        path = self.fleet.path(number)
        value = compact(host_document(path, number, self._http_ports[number])).encode()
        message = bytes_field(1, path.encode()) + bytes_field(2, value) + number_field(3, lease)
        return connection.call(b"KV/Put", message)

    def accept(self, number: int, connection: GrpcConnection) -> Outcome:
        if connection.status != 200:
            return Outcome.FAILED
        if self._steps[number] != self.KEEP_ALIVE:
            self._steps[number] += 1
        elif connection.body.endswith(self._renewed):
            return Outcome.DONE
        else:
            self.tally.counts["expired"] += 1
            self._steps[number] = self.GRANT
        return Outcome.CONTINUE


class Watches(Load):
    """Each follower watches the keys of one service in etcd, on a connection of its own."""

    def __init__(self, ports: list[int], service: str, count: int):
        super().__init__()
        self._ports, self._count = ports, count
        prefix = f"/srv/{service}".encode()
        self._message = bytes_field(1, bytes_field(1, prefix + b"/") + bytes_field(2, prefix + b"0"))
        self._connections: list[GrpcConnection] = []

    def start(self) -> None:
        for number in range(self._count):
            self._connections.append(GrpcConnection(self.loop, self._ports[number % len(self._ports)]))
            self.loop.after(number / self._count, partial(self._watch, self._connections[-1]))

    def is_ready(self) -> bool:
        return all(connection.status == 200 for connection in self._connections)

    def take(self) -> Tally:
        for connection in self._connections:
            self.tally.counts["updates"] += connection.messages
            connection.messages = 0
        return super().take()

    def _watch(self, connection: GrpcConnection) -> None:
        connection.ask(connection.stream(b"Watch/Watch", self._message), lambda _: None)


def catalog_entry(fleet: Fleet, number: int, port: int) -> dict[str, object]:
    _, _, service, name = fleet.path(number).split("/")
    return {"Node": f"machine-{number // 100}", "SkipNodeUpdate": True, "Address": "127.0.0.1",
            "Service": {"ID": name, "Service": service, "Address": address_of(number), "Port": port}}


def fill_catalog(server: Server, fleet: Fleet) -> None:
    """Registers the instances in Consul's catalog, as the agents of their machines would."""
    def transactions(operations: list[dict[str, object]]) -> list[Request]:
        size = ConsulApi.PUTS_A_TRANSACTION
        return [Request("PUT", "/v1/txn", json.dumps(operations[start:start + size]).encode(), "application/json")
                for start in range(0, len(operations), size)]

    entries = [catalog_entry(fleet, number, 8080) for number in range(fleet.count)]
    load(server, transactions([{"Node": {"Verb": "set", "Node": {"Node": entry["Node"], "Address": entry["Address"]}}}
                               for entry in entries[::100]]))
    load(server, transactions([{"Service": {"Verb": "set", "Node": entry["Node"], "Service": entry["Service"]}}
                               for entry in entries]))


class Sessions(Heartbeats[HttpConnection]):
    """Each instance renews a session of Consul. A change writes its entry in the catalog."""

    def __init__(self, ports: list[int], fleet: Fleet):
        super().__init__(ports, fleet)
        self._headers = common_headers("")
        self._renewals = [b""] * fleet.count
        self._http_ports = [8080] * fleet.count
        self._changed: set[int] = set()
        self._registering: set[int] = set()

    def connect(self, port: int) -> HttpConnection:
        return HttpConnection(self.loop, port)

    def change(self, number: int) -> None:
        self._http_ports[number] += 1
        self._changed.add(number)

    def request(self, number: int, connection: HttpConnection) -> bytes:
        if number in self._changed:
            self._changed.remove(number)
            self._registering.add(number)
            entry = catalog_entry(self.fleet, number, self._http_ports[number])
            return http_request(b"PUT /v1/catalog/register", self._headers, compact(entry).encode())
        return self._renewals[number] or http_request(b"PUT /v1/session/create", self._headers,
                                                      b'{"TTL": "%ds", "Checks": []}' % self.fleet.ttl)

    def accept(self, number: int, connection: HttpConnection) -> Outcome:
        was_registration = number in self._registering
        self._registering.discard(number)
        if connection.status == 404:
            self.tally.counts["expired"] += 1
            self._renewals[number] = b""
        elif connection.status != 200:
            return Outcome.FAILED
        elif was_registration:
            pass
        elif self._renewals[number]:
            return Outcome.DONE
        else:
            session = json.loads(connection.body)["ID"].encode()
            self._renewals[number] = http_request(b"PUT /v1/session/renew/" + session, self._headers, b"")
        return Outcome.CONTINUE

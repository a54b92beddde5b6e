# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Instances that send heartbeats as `nesoi run` does."""

from support.documents import compact
from support.fleet.cluster import Cluster
from support.fleet.heartbeats import Fleet, Heartbeats, Outcome
from support.fleet.wire import HttpConnection, common_headers, http_request

SOME_VERSION = "2026-12-26 08:00:00.123456"
ETAG = b"\r\nETag: "


def address_of(number: int) -> str:
    """It is on loopback, although no one connects to it."""
    return f"127.{1 + number // 62500}.{number // 250 % 250}.{number % 250 + 1}"


def host_document(path: str, number: int, port: int = 8080, version: str = SOME_VERSION) -> dict[str, object]:
    _, _, service, name = path.split("/")
    return {"name": name, "endpoints": {"http": f"http://{address_of(number)}:{port}/"},
            "using": {f"/app/{service}": version}, "nesoi_files": 1, "nesoi_rollout": 1}


class Instances(Heartbeats[HttpConnection]):
    """A new instance sends its second PUT at once, so that the fleet reaches its steady state sooner."""

    def __init__(self, cluster: Cluster, fleet: Fleet, version: str = SOME_VERSION):
        super().__init__(cluster.ports, fleet)
        self.is_baseline = cluster.build.is_baseline
        self.headers = common_headers(cluster.token)
        self._put_headers = self.headers + b"Content-Type: application/json\r\n"
        self._put_headers += b"" if self.is_baseline else b"Prefer: keep-alive\r\n"
        self._paths = [fleet.path(number).encode() for number in range(fleet.count)]
        self._tags = [b""] * fleet.count
        self._bodies = [b""] * fleet.count  # Empty after a change
        self._may_keep_alive = [False] * fleet.count
        self._http_ports = [8080] * fleet.count
        self._versions = [(version, False)] * fleet.count

    def use(self, number: int, version: str, is_trial: bool) -> None:
        """Reports that the instance runs this version of its application."""
        if self._versions[number] != (version, is_trial):
            self._versions[number] = (version, is_trial)
            self._bodies[number] = b""
            self.beat(number)

    def attributes(self, number: int) -> dict[str, object]:
        return {"ttl": self.fleet.ttl, "reap": 3600}

    def change(self, number: int) -> None:
        self._http_ports[number] += 1
        self._bodies[number] = b""

    def connect(self, port: int) -> HttpConnection:
        return HttpConnection(self.loop, port)

    def request(self, number: int, connection: HttpConnection) -> bytes:
        tag = self._tags[number]
        if not self._bodies[number]:
            self._bodies[number] = self._document(number)
            self._may_keep_alive[number] = False
        elif self._may_keep_alive[number]:
            return (b"POST %s/keep-alive HTTP/1.1\r\n%sIf-Match: %s\r\nContent-Length: 0\r\n\r\n"
                    % (self._paths[number], self.headers, tag))
        condition = b"If-Match: %s\r\n" % tag if tag else b""
        return http_request(b"PUT " + self._paths[number], self._put_headers + condition, self._bodies[number])

    def accept(self, number: int, connection: HttpConnection) -> Outcome:
        status = connection.status
        if status == 204:
            self._tags[number] = connection.header(ETAG)
            self.tally.counts["keep-alives"] += 1
            return Outcome.DONE
        was_keep_alive, self._may_keep_alive[number] = self._may_keep_alive[number], False
        if status in (200, 201):
            self._tags[number] = connection.header(ETAG)
            self._may_keep_alive[number] = b"\r\nPreference-Applied: keep-alive" in connection.head
            return Outcome.DONE if status == 200 else Outcome.CONTINUE
        self.tally.counts[f"status {status}"] += 1
        if status == 0:
            self._may_keep_alive[number] = was_keep_alive  # The client repeats the same request on the next node.
        elif was_keep_alive and status < 500:
            return Outcome.CONTINUE
        elif status == 412:
            self._tags[number] = b""
            return Outcome.CONTINUE
        return Outcome.FAILED

    def _document(self, number: int) -> bytes:
        version, is_trial = self._versions[number]
        document = host_document(self._paths[number].decode(), number, self._http_ports[number], version)
        document |= self.attributes(number)
        if is_trial:
            document["nesoi_trial"] = str(1_000_000_000 + number)
        if not self.is_baseline:
            document["nesoi_turns"] = 1
        return compact(document).encode()

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A service whose emulated and real instances take part in a real `nesoi rollout`."""

import json
import random
import subprocess
from collections import Counter, defaultdict
from contextlib import ExitStack

from support.fleet.cluster import Cluster
from support.fleet.followers import Follower, Followers, ResourceFollower
from support.fleet.heartbeats import Fleet
from support.fleet.instances import ETAG, Instances
from support.fleet.wire import http_request
from support.fleet.workers import Worker

SERVICE = "shop"
APPLICATION = f"/app/{SERVICE}"
TRIAL_STATES = ("running", "promoting")
READERS = 3  # of each state of the whole record


class Participants(Instances):
    def __init__(self, cluster: Cluster, fleet: Fleet, version: str):
        super().__init__(cluster, fleet, version)
        self.token = cluster.token
        self.base = version
        self._followers: list[Follower] = []

    def start(self) -> None:
        super().start()
        states = _SharedStates(self)
        self._followers = [_RecordFollower(self, states, number) if self.is_baseline else _PartFollower(self, number)
                           for number in range(self.fleet.count)]

    def is_ready(self) -> bool:
        return super().is_ready() and all(follower.has_state for follower in self._followers)


class _PartFollower(Follower):
    """Waits for the application and for its host's part of a rollout with one long poll."""

    def __init__(self, instances: Participants, number: int):
        super().__init__(instances, instances.ports, instances.token, number)
        self.connection.wants_body = lambda: True
        self._instances = instances
        self._host = instances.fleet.path(number).encode()
        self._tag = self._announced_part = self._part = b""
        self._stored, self._candidate = instances.base, ""

    def request(self) -> bytes:
        if self._part != self._announced_part:
            condition = b'If-None-Match: W/"%s"\r\n' % self._part if self._part not in (b"", b"none") else b""
            return http_request(b"GET %s/rollout?for=%s" % (APPLICATION.encode(), self._host), self.headers + condition)
        url = b"%s?rollout_for=%s" % (APPLICATION.encode(), self._host)
        return self.long_poll(url + (b"&rollout_tag=" + self._part if self._part else b""), self._tag,
                              random.randint(11, 15))

    def pause(self) -> float:
        return 0 if self._part != self._announced_part else max(super().pause(), random.random() / 5)

    def accept(self) -> None:
        response = self.connection
        if self._part != self._announced_part:
            self._part = self._announced_part = response.header(ETAG)[3:-1] or self._announced_part
            if response.status == 200:
                self._accept_part(json.loads(response.body))
        else:
            self._announced_part = response.header(b"\r\nNesoi-Rollout-Tag: ")
            if response.status == 200:
                self._tag = response.header(ETAG)
                self._stored, self._candidate = json.loads(response.body)["updated_at"], ""
        if self.has_state:
            self._instances.use(self.number, self._candidate or self._stored, bool(self._candidate))

    def _accept_part(self, part: dict[str, str]) -> None:
        if "application" in part:
            self._candidate = part["version"]
        elif part["state"] not in (*TRIAL_STATES, "promoted"):
            self._candidate = ""


class _SharedStates:
    """Parses each state of the whole record once for all instances. The kernel drops the other copies."""

    def __init__(self, instances: Participants):
        self._instances = instances
        self._readers: Counter[bytes] = Counter()
        self._states: dict[bytes, tuple[str, bool, set[str]]] = {}
        self._waiting: dict[bytes, list[ResourceFollower]] = defaultdict(list)

    def needs_body(self, tag: bytes) -> bool:
        self._readers[tag] += 1
        return self._readers[tag] <= READERS

    def accept(self, follower: ResourceFollower) -> None:
        tag, body = follower.tag, follower.connection.body
        self._waiting[tag].append(follower)
        if tag not in self._states and len(body) == int(follower.connection.header(b"\r\nContent-Length: ")):
            record = json.loads(body)
            steps = record["steps"][:record["step"]] if record["state"] in (*TRIAL_STATES, "promoted") else []
            self._states[tag] = record["version"], record["state"] in TRIAL_STATES, set().union(*steps)
        if tag in self._states:
            version, is_trial, hosts = self._states[tag]
            for number in [waiting.number for waiting in self._waiting.pop(tag) if waiting.tag == tag]:
                has_turn = self._instances.fleet.path(number) in hosts
                self._instances.use(number, version if has_turn else self._instances.base, has_turn and is_trial)


class _RecordFollower(ResourceFollower):
    """Follows the whole record of a rollout, as `nesoi run` of 0.2.0 does."""

    def __init__(self, instances: Participants, states: _SharedStates, number: int):
        super().__init__(instances, instances.ports, instances.token, f"{APPLICATION}/rollout", number)
        self._states = states
        self.connection.wants_body = lambda: self.connection.status == 200 and states.needs_body(
            self.connection.header(ETAG))

    def accept(self) -> None:
        super().accept()
        if self.connection.status == 200:
            self._states.accept(self)


def start_service(stack: ExitStack, cluster: Cluster, count: int, ttl: int) -> list[Worker]:
    """Stores the application, and starts its instances. The first worker sends their heartbeats."""
    version = cluster.leader().call("PUT", f"{APPLICATION}/config?copies={len(cluster.nodes)}", {"v": 1})["updated_at"]
    cluster.start_instances(SERVICE, "--app", f"{SERVICE}={{}}.json", "--on-change", "restart", "--ttl", str(ttl))
    workers = [Worker(Participants(cluster, Fleet(count, SERVICE, ttl), version))]
    if cluster.build.is_baseline:  # Its instances have a second long poll.
        workers.append(Worker(Followers(count, lambda load, number: ResourceFollower(
            load, cluster.ports, cluster.token, APPLICATION, number))))
    return [stack.enter_context(worker) for worker in workers]


def start_rollout(cluster: Cluster, bake: int) -> subprocess.Popen[bytes]:
    (cluster.folder / "candidate.json").write_text('{"v": 2}')
    return cluster.start_client("rollout", APPLICATION, "candidate.json", "--bake", str(bake), log="rollout.log")


def rollout_figures(cluster: Cluster) -> dict[str, float]:
    record = cluster.leader().call("GET", f"{APPLICATION}/rollout")
    return {"promoted": record["state"] == "promoted", "hosts in steps": sum(map(len, record["steps"])),
            "skipped hosts": len(record["skipped"])}

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Writes that need other nodes: with copies on a majority, and with a condition that the leader decides.

All clusters run from the beginning to the end, and take short turns. So other work on the machine hits all alike.
"""

import base64
import json
import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, nullcontext
from dataclasses import dataclass, replace
from itertools import count, product
from pathlib import Path

from support.api import EtcdV2Api, EtcdV3Api, NesoiApi, Request
from support.clusters import KINDS, PUT_KEYS, PUT_SIZE, agree, eventually, running, view
from support.documents import application, compact
from support.measure import WRK_THREADS, Sample, busy_cores, median_of, repeat_checked, write_requests
from support.progress import Progress
from support.servers import BenchError, Nesoid, Server

OPERATIONS = {"copies": "`?copies=majority`", "swap": "`If-Match`"}
CONNECTIONS = (1, 64)
ROLES = ("leader", "follower")
TURN = 1  # seconds
SETTLE = 0.15  # seconds after a turn: etcd v3 writes its database up to 0.1 s after its log.
TAG = "#" * 20  # Stands for the tag in a request. agreement.lua pads the revisions of etcd v3 to this length.

_key_numbers = count()


@dataclass(frozen=True)
class Load:
    state: str  # of the machine
    operation: str
    connections: int
    role: str  # of the member that receives the requests

    def __str__(self) -> str:
        return f"{OPERATIONS[self.operation]}, connections: {self.connections}, {self.role}, {self.state} machine"


def agreement_steps(programs: Mapping[str, str], rounds: int, states: Sequence[str]) -> int:
    return sum(kind.key in programs for kind in KINDS) * rounds * len(_loads(states))


def measure_agreement(programs: Mapping[str, str], folder: Path, rounds: int, states: Sequence[str],
                      progress: Progress) -> dict[str, dict[str, Sample]]:
    """Returns the medians by the title of the load, and by server."""
    results = {}
    with ExitStack() as stack:
        clusters = [stack.enter_context(running(kind, programs[kind.key], folder))
                    for kind in KINDS if kind.key in programs]
        for load in _loads(states):
            with busy_cores() if load.state == "busy" else nullcontext():
                results[str(load)] = _take_turns(clusters, load, rounds, progress)
    return results


def _loads(states: Sequence[str]) -> list[Load]:
    return [Load(*values) for values in product(states, OPERATIONS, CONNECTIONS, ROLES)]


def _take_turns(clusters: list[list[Server]], load: Load, rounds: int, progress: Progress) -> dict[str, Sample]:
    samples: dict[str, list[Sample]] = {members[0].key: [] for members in clusters}
    for number in range(1, rounds + 1):
        for members in clusters if number % 2 else clusters[::-1]:  # None is always the first.
            progress.begin(f"{load}, round {number} of {rounds}: {members[0].title}")
            sample = _measure_turn(members, load)
            samples[members[0].key].append(sample)
            errors = f", {sample.errors} ERRORS" if sample.errors else ""
            progress.end(f"{sample.rate:,.0f}/s, p50 {sample.p50:.2f} ms, p99 {sample.p99:.2f} ms{errors}")
    return {key: median_of(turns) for key, turns in samples.items()}


def _measure_turn(members: list[Server], load: Load) -> Sample:
    leader = _await_leader(members)
    server = leader if load.role == "leader" else next(member for member in members if member is not leader)
    file = server.folder.with_suffix(".requests")
    if load.operation == "swap":
        _prepare_swaps(file, server, load.connections)
    else:
        _prepare_copies(file, server)
    sample = repeat_checked(server, file, load.operation, load.connections, TURN)
    time.sleep(SETTLE)
    if _await_leader(members) is not leader:
        raise BenchError(f"{server.title} has changed its leader during a measurement.")
    return sample


def _await_leader(members: list[Server]) -> Server:
    nodes = [member for member in members if isinstance(member, Nesoid)]
    leaders: list[Server] = []

    def is_leader(member: Server) -> bool:
        if isinstance(member, Nesoid):
            seen = view(member)
            return bool(seen["leader"] == seen["self"]["id"])
        return b"\netcd_server_is_leader 1\n" in member.ask(Request("GET", "/metrics"))

    def is_elected() -> bool:
        leaders[:] = filter(is_leader, members)
        return len(leaders) == 1 and (not nodes or agree(nodes))

    eventually(f"{members[0].title} has one leader", is_elected, 0.02)
    return leaders[0]


def _text(name: str, filler: str) -> str:
    return compact(application(name, PUT_SIZE, compact, filler))


def _prepare_copies(file: Path, server: Server) -> None:
    # Twice round the keys, so that every write of a key changes its value.
    requests = [server.api.put(f"app/app{number:04}", _text(f"app{number:04}", filler))
                for filler in "xy" for number in range(PUT_KEYS)]
    if isinstance(server, Nesoid):
        requests = [replace(request, path=f"{request.path}?copies=majority") for request in requests]
    write_requests(file, server, requests)


def _prepare_swaps(file: Path, server: Server, connections: int) -> None:
    """Creates new keys, because the last writes of an earlier turn have tags that wrk has not received."""
    api = server.api
    assert isinstance(api, (NesoiApi, EtcdV2Api, EtcdV3Api))
    texts: list[bytes] = []
    # One more for each thread, because wrk can ask for a request that it does not send.
    for _ in range(connections + min(WRK_THREADS, connections)):
        name = f"key{next(_key_numbers):04}"
        path = f"app/{name}"
        create = api.put(path, _text(name, "x"))
        if isinstance(api, EtcdV3Api):
            revision = json.loads(server.ask(create))["header"]["revision"]
            texts += [base64.b64encode(path.encode()), revision.rjust(len(TAG)).encode()]
        else:
            tag = server.ask_for_fields(create)["ETag" if isinstance(api, NesoiApi) else "X-Etcd-Index"]
            texts += [name.encode(), tag.encode()]
        for filler in "xy":
            texts += api.swap(path, _text(name, filler), TAG).to_bytes(server.host).split(TAG.encode())
    file.write_bytes(b"".join(b"%d\n%s" % (len(text), text) for text in texts))

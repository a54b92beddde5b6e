# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Clients that write all the time, and record which writes were acknowledged."""

import http.client
import json
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass

from support.patience import eventually

from .node import Node

PAUSE = 0.002  # seconds between a client's writes: the nodes need the machine too


def application(name: str, count: int) -> dict:
    return {"name": name, "config": {"count": count}}


def host(name: str, count: int) -> dict:
    return {"name": name, "endpoints": {"http": f"http://{name}:{count}/"}}


def fill(node: Node, prefix: str, count: int) -> None:
    client = node.client()
    for number in range(count):
        name = f"{prefix}{number}"
        answer = client.ask("PUT", f"/app/{name}", application(name, number))
        assert answer.status == 201, answer.body
    client.close()


@dataclass(frozen=True)
class Refusal:
    """A write that was not acknowledged. It may have succeeded nevertheless. Times are those of time.monotonic()."""

    node: Node
    begin: float
    end: float
    reason: str


class Writer:
    """Use as a context manager: writes meanwhile, names of its own again and again, counting up, each time on the node
    that choose() tells. A name whose count is lower than an acknowledged one is a lost write.

    Each node gets other names: on a busy machine, the times of two nodes can differ by more than two writes do."""

    def __init__(self, name: str, choose: Callable[[], Node], names: int = 20):
        self._names = names
        self.writes = 0
        self.refusals: list[Refusal] = []
        self._name = name
        self._choose = choose
        self._acknowledged: dict[str, int] = {}  # the highest count by application
        self._attempted: dict[str, int] = {}
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._run, name=name, daemon=True)

    def __enter__(self) -> "Writer":
        self._thread.start()
        return self

    def __exit__(self, *_exception) -> None:
        self._stop.set()
        self._thread.join()

    def check(self, node: Node) -> None:
        """Checks that the node has the acknowledged writes, or later attempts without acknowledgement."""
        held = {name: document["config"]["count"] for name, document in json.loads(node.get("/app")).items()
                if name in self._attempted}
        for name, count in self._acknowledged.items():
            assert count <= held.get(name, -1) <= self._attempted[name], \
                f"{node} has count {held.get(name)} of {name}; {count} was acknowledged, {self._attempted[name]} attempted."

    def await_writes(self, count: int) -> None:
        """Waits until this many further writes are acknowledged."""
        end = self.writes + count
        eventually(f"{self._name} makes {count} writes", lambda: self.writes >= end)

    def await_arrival(self, node: Node) -> float:
        """Waits until the node has all writes that are acknowledged now. Returns the seconds."""
        expected = self._acknowledged.copy()

        def have_arrived() -> bool:
            held = json.loads(node.get("/app"))
            return all(name in held and held[name]["config"]["count"] >= count for name, count in expected.items())

        return eventually(f"{node} has the writes of {self._name}", have_arrived)

    def _run(self) -> None:
        count = 0
        while not self._stop.wait(PAUSE):
            count += 1
            node = self._choose()
            self._write(node, f"{self._name}-{node.host.address}-{count % self._names}", count)

    def _write(self, node: Node, name: str, count: int) -> None:
        self._attempted[name] = count
        begin = time.monotonic()
        try:
            answer = node.ask("PUT", f"/app/{name}", application(name, count))
        except (OSError, http.client.HTTPException) as error:
            self.refusals.append(Refusal(node, begin, time.monotonic(), repr(error)))
            return
        if answer.status in (200, 201):
            self._acknowledged[name] = count
            self.writes += 1
        else:
            self.refusals.append(Refusal(node, begin, time.monotonic(), f"{answer.status} {answer.body!r}"))


def await_later_time(node: Node, others: list[Node]) -> None:
    """Waits until the node's writes win against those that the others have made. Nodes only estimate the time."""
    def time_of(one: Node) -> str:
        return json.loads(one.put("/app/clock", application("clock", 0)))["updated_at"]

    latest = max(map(time_of, others))
    eventually(f"the time of {node} is after {latest}", lambda: time_of(node) > latest)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Instances in sites, which take part in rollouts and can become latecomers."""

import json
import multiprocessing
import random
import time
from functools import partial

from support.fleet.cluster import Cluster
from support.fleet.heartbeats import Fleet
from support.fleet.rollouts import APPLICATION, Participants
from support.fleet.wire import HttpConnection, http_request

CHANGES = 5  # of hosts, a second
GATHERING_TIME = 5  # seconds, as in TurnPlace


def site_label(number: int) -> str:
    return f"shop-{number:04}"


class SiteInstances(Participants):
    """The main process controls it by its events. It counts as "updated" each instance that has finished a trial."""

    def __init__(self, cluster: Cluster, fleet: Fleet, version: str, sites: int):
        super().__init__(cluster, fleet, version)
        self.latecomers = range(fleet.count // 10)
        self.are_late = multiprocessing.Event()  # The latecomers report that they have missed the last rollout.
        self.are_changing = multiprocessing.Event()
        self._sites = sites
        self._late_states: dict[int, str] = {}
        self._on_trial: set[int] = set()

    def start(self) -> None:
        super().start()
        self._follow_events()

    def attributes(self, number: int) -> dict[str, object]:
        attributes = super().attributes(number)
        attributes |= {"labels": [site_label(number * self._sites // self.fleet.count)], "nesoi_sites": 1}
        if number in self._late_states:
            attributes["nesoi_late"] = {APPLICATION: self._late_states[number]}
        return attributes

    def use(self, number: int, version: str, is_trial: bool) -> None:
        if number in self._late_states:
            return
        if is_trial:
            self._on_trial.add(number)
        elif number in self._on_trial:
            self._on_trial.remove(number)
            self.tally.counts["updated"] += 1
        super().use(number, version, is_trial)

    def use_late(self, number: int, version: str, state: str) -> None:
        self._late_states[number] = state
        super().use(number, version, state == "trying")

    def catch_up(self, number: int, version: str) -> None:
        del self._late_states[number]
        self.tally.counts["updated"] += 1
        self.use(number, version, False)

    def _follow_events(self) -> None:
        if self.are_late.is_set():
            self.are_late.clear()
            for number in self.latecomers:
                self.loop.after(random.random(), _Latecomer(self, number).start)
        if self.are_changing.is_set():
            number = random.randrange(self.fleet.count)
            self.change(number)
            self.beat(number)
        self.loop.after(1 / CHANGES, self._follow_events)


class _Latecomer:
    """Follows TurnRule, but has no timer, so it needs the right place from its node."""

    def __init__(self, instances: SiteInstances, number: int):
        self._instances = instances
        self._number = number
        self._connection = instances.connect(instances.ports[number % len(instances.ports)])
        self._queued_since = 0.0

    def start(self) -> None:
        self._instances.use_late(self._number, self._instances.base, "waiting")
        self._instances.loop.after(1, self._ask)

    def _ask(self) -> None:
        line = f"GET {APPLICATION}/rollout/turns?for={self._instances.fleet.path(self._number)}"
        self._connection.ask(http_request(line.encode(), self._instances.headers), self._receive)

    def _receive(self, response: HttpConnection) -> None:
        instances, now = self._instances, time.monotonic()
        place = json.loads(response.body) if response.status == 200 else {}
        ahead = None if place.get("paused") else place.get("batches_ahead")
        self._queued_since = 0 if ahead is None else self._queued_since or now
        if ahead == 0 and now >= self._queued_since + GATHERING_TIME:
            response.close()
            instances.use_late(self._number, place["version"], "trying")
            instances.loop.after(place["bake_ms"] / 1000, partial(instances.catch_up, self._number, place["version"]))
        else:
            instances.loop.after(1 if ahead in (0, 1) else 3, self._ask)

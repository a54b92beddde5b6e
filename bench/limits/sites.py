#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Compares what three nodes need for 3,000 instances in one site, and in 300 sites."""

import resource
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass
from itertools import repeat
from pathlib import Path

from support.commandline import main
from support.fleet.cluster import Build, require
from support.fleet.followers import DifferenceFollower, Followers
from support.fleet.heartbeats import Fleet
from support.fleet.meter import Meter, rounded
from support.fleet.rollouts import APPLICATION, SERVICE
from support.fleet.sites import SiteInstances, site_label
from support.fleet.trial import Trial
from support.fleet.workers import Worker
from support.servers import BenchError

MAX_RATIO = 2
SITES = 300
INSTANCES = 3000
WAVES = "&waves=shop-*&wave_steps=1,10%25,100%25"
STEADY_TIME = 30  # seconds


@dataclass(frozen=True)
class Cost:
    seconds: float
    cores: float  # of all nodes
    sent: float  # bytes a second, from all nodes to clients and to each other
    memory: int  # bytes, the peak of the largest node


class Layout:
    """A cluster with its fleet. One site gets neither waves nor `prefer`, because it would not use them."""

    _proxies: Worker  # after start_proxies()

    def __init__(self, trial: Trial, build: Build, sites: int):
        self._trial = trial
        self._has_sites = sites > 1
        self._cluster = trial.cluster(build)
        self._node = self._cluster.leader()
        version = self._node.call("PUT", f"{APPLICATION}/config", {})["updated_at"]
        self._instances = SiteInstances(self._cluster, Fleet(trial.sized(INSTANCES), SERVICE), version, sites)
        self._worker = trial.start(self._instances)
        require("the instances have registered", self._worker.is_ready, 60)

    def measure(self, work: Callable[["Layout"], None]) -> Cost:
        meter = Meter(self._cluster.nodes, has_traffic=True)
        work(self)
        usages = meter.read()
        return Cost(meter.seconds, sum(usage.cores for usage in usages),
                    sum(usage.sent + usage.gossiped for usage in usages), max(usage.memory for usage in usages))

    def stay_idle(self) -> None:
        time.sleep(self._trial.seconds(STEADY_TIME))

    def roll_out(self, needs_waves: bool = False) -> None:
        options = "bake=1" + (WAVES if self._has_sites or needs_waves else "")
        self._node.call("POST", f"{APPLICATION}/rollout?{options}", {"options": options})

        def is_promoted() -> bool:
            state: str = self._node.call("GET", f"{APPLICATION}/rollout?for={self._instances.fleet.path(0)}")["state"]
            if state not in ("running", "promoting", "promoted"):
                raise BenchError(f"The rollout has ended with the state {state}.")
            return state == "promoted"

        require("the rollout is promoted", is_promoted, 180, 0.5)
        self._await_updates(self._instances.fleet.count)

    def catch_up(self) -> None:
        self._instances.are_late.set()
        self._await_updates(len(self._instances.latecomers))

    def start_proxies(self) -> None:
        def url(number: int) -> str:
            return f"/srv/{SERVICE}?" + (f"prefer={site_label(number)}" if self._has_sites else "alive=true")

        self._proxies = self._trial.start(Followers(self._trial.sized(SITES), lambda load, number: DifferenceFollower(
            load, self._cluster.ports, self._cluster.token, url(number), number)))
        require("the proxies have their hosts", self._proxies.is_ready, 60)

    def change_hosts(self) -> None:
        self._proxies.take()
        self._instances.are_changing.set()
        self.stay_idle()
        counts = self._proxies.take().counts
        if not counts["updates"] or counts["refused polls"] or counts["broken polls"]:
            raise BenchError(f"The proxies have not followed the changes: {dict(counts)}")

    def _await_updates(self, missing: int) -> None:
        def are_done() -> bool:
            nonlocal missing
            missing -= self._worker.take().counts["updated"]
            return missing == 0

        require(f"{missing} instances have the stored version", are_done, 90)
        time.sleep(1)  # for the replication of their hosts


class Comparison:
    """Both layouts work at the same time, so that the speed of the machine is the same for them."""

    def __init__(self, layouts: list[Layout]):
        self.is_met = True
        self._layouts = layouts

    def show(self, title: str, work: Callable[[Layout], None], idle: list[Cost] | None = None) -> list[Cost]:
        """With the costs of idle fleets, it also shows the totals above them."""
        with ThreadPoolExecutor() as pool:
            costs = list(pool.map(Layout.measure, self._layouts, repeat(work)))
        self._show_row(title, "cores", [cost.cores for cost in costs], has_limit=True)
        self._show_row("", "kB sent a second", [cost.sent / 1e3 for cost in costs], has_limit=True)
        self._show_row("", "MB of memory", [cost.memory / 1e6 for cost in costs], has_limit=True)
        if idle:
            pairs = list(zip(costs, idle))
            self._show_row("", "duration in s", [cost.seconds for cost in costs])
            self._show_row("", "processor time above idle in s",
                           [(cost.cores - base.cores) * cost.seconds for cost, base in pairs])
            self._show_row("", "MB sent above idle",
                           [(cost.sent - base.sent) * cost.seconds / 1e6 for cost, base in pairs])
        return costs

    def _show_row(self, title: str, name: str, values: list[float], has_limit: bool = False) -> None:
        one, many = values
        is_missed = has_limit and many > MAX_RATIO * one
        self.is_met = self.is_met and not is_missed
        ratio = f"{many / one:.2f}" if min(values) > 0 else ""
        must = f"≤ {MAX_RATIO}{': MISSED' if is_missed else ''}" if has_limit else ""
        print(f"| {title} | {name} | {rounded(one)} | {rounded(many)} | {ratio} | {must} |", flush=True)


def run(nesoid: str, work: Path, is_quick: bool) -> bool:
    files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    build = Build(Path(nesoid).parents[1], is_baseline=False)
    if build.nesoid != nesoid:
        raise BenchError("--nesoid must be daemon/nesoid in the folder of a build.")
    with ExitStack() as stack:
        trial = Trial(stack, work, 0.1 if is_quick else 1)
        one, many = (Layout(trial, build, sites) for sites in (1, trial.sized(SITES)))
        time.sleep(trial.seconds(15))  # until the first long polls have ended
        print(f"| Work | Cost | One site | {trial.sized(SITES)} sites | Ratio | Must |\n|---|---|---:|---:|---:|---|")
        comparison = Comparison([one, many])
        idle = comparison.show("idle", Layout.stay_idle)
        comparison.show("a rollout", Layout.roll_out, idle)
        one.roll_out(needs_waves=True)  # Only such a rollout has latecomers.
        comparison.show("a tenth are latecomers", Layout.catch_up, idle)
        one.start_proxies()
        many.start_proxies()
        comparison.show("proxies follow changes", Layout.change_hosts)
    return comparison.is_met


if __name__ == "__main__":
    sys.exit(main(__doc__, run, []))

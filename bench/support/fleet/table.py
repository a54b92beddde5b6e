# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The table of large fleets: its rows, their musts and goals, and how it is printed."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from support.fleet import heartbeatrows, noderows
from support.fleet.meter import Figures, describe, doubts, rounded
from support.fleet.trial import Trial

NEW, BASELINE, ETCD, ETCD_SPREAD, CONSUL = "this build", "baseline", "etcd", "etcd, spread", "Consul"
COLUMNS = (BASELINE, NEW, ETCD, CONSUL)
BUILDS = (NEW, BASELINE)

Results = dict[str, Figures | str]  # of one row, by contender. A text says why there are no figures.


@dataclass(frozen=True)
class Target:
    text: str
    is_met: Callable[[dict[str, Figures]], bool]  # Gets the figures by contender.

    def judge(self, results: Results) -> bool | None:
        """Returns None if a measurement is missing."""
        try:
            return self.is_met({name: result for name, result in results.items() if not isinstance(result, str)})
        except KeyError:
            return None


@dataclass(frozen=True)
class Row:
    title: str
    measure: Callable[[Trial, Any], Figures]  # Gets a Build or a Peer.
    contenders: tuple[str, ...]
    cell: str  # A format with the names of figures
    must: Target
    goal: Target
    limit: float = 60  # seconds for one contender


def _at_most(text: str, limits: Figures) -> Target:
    return Target(text, lambda figures: all(figures[NEW][name] <= limit for name, limit in limits.items()))


def _cheaper(text: str, other: str, share: float) -> Target:
    return Target(text, lambda figures: figures[NEW]["µs each"] <= share * figures[other]["µs each"])


def _rollout_within(text: str, megabytes: float) -> Target:
    within = _at_most(text, {"MB sent": megabytes, "refused polls": 0})
    return Target(text, lambda figures: within.is_met(figures) and bool(figures[NEW]["promoted"]))


NO_EXPIRY: Figures = {"false expiries, emulated": 0, "false expiries, real": 0}

ROWS = {
    "disk": Row("disk writes per heartbeat on each node, at 300 a second", heartbeatrows.disk, (*BUILDS, ETCD, CONSUL),
                "{disk kB each} kB", _at_most("0.5 kB", {"disk kB each": 0.5}),
                _at_most("0.1 kB", {"disk kB each": 0.1}), 90),
    "cpu": Row("processor time per heartbeat, three nodes together, at 5,000 a second", heartbeatrows.processor_time,
               (*BUILDS, ETCD, ETCD_SPREAD, CONSUL), "{µs each} µs",
               _cheaper("a third of the baseline", BASELINE, 1 / 3), _cheaper("below etcd", ETCD, 1)),
    "rollout": Row("a rollout over 10,000 instances", noderows.rollout, BUILDS,
                   "{MB sent} MB sent, {refused polls} polls refused", _rollout_within("200 MB, none refused", 200),
                   _rollout_within("50 MB", 50), 90),
    "followers": Row("2,000 templates follow 5,000 hosts with 5 changes a second", heartbeatrows.followers,
                     (*BUILDS, ETCD, CONSUL), "heartbeats' p99 {p99 ms} ms",
                     _at_most("p99 100 ms, no false expiry", {"p99 ms": 100} | NO_EXPIRY),
                     _at_most("10 ms", {"p99 ms": 10} | NO_EXPIRY)),
    "lookups": Row("a DNS query and a 304, for 5,000 hosts ÷ for 500", noderows.lookups, BUILDS,
                   "{DNS ratio} and {304 ratio}", _at_most("2", {"DNS ratio": 2, "304 ratio": 2}),
                   _at_most("1", {"DNS ratio": 1.1, "304 ratio": 1.1})),
    "traefik": Row("Traefik watches 100,000 hosts, one changes each second", noderows.traefik, BUILDS,
                   "{cores} cores; `/livez` p99 {p99 ms} ms",
                   _at_most("0.4 cores; p99 50 ms", {"cores": 0.4, "p99 ms": 50}),
                   _at_most("0.1 cores", {"cores": 0.1})),
    "elect": Row("idle traffic of `--elect`, 200 instances ÷ 20", noderows.elections, BUILDS, "{ratio}",
                 _at_most("12", {"ratio": 12}), _at_most("10", {"ratio": 10.5}), 75),
    "expiry": Row("100,000 hosts expire at once", noderows.mass_expiry, BUILDS,
                  "`/livez` p99 {p99 ms} ms, at most {max ms} ms", _at_most("p99 100 ms", {"p99 ms": 100}),
                  _at_most("20 ms", {"p99 ms": 20})),
    "floor": Row("10,000 hosts expire under a floor of 50%", noderows.floor_wakes, (NEW,),
                 "a follower wakes {wakes} times",
                 _at_most("8 times, never below the floor", {"wakes": 8, "largest share missing": 0.5}),
                 _at_most("5 times", {"wakes": 5})),
}


def urgency(cell: tuple[str, str]) -> tuple[bool, ...]:
    """Orders pairs of a row and a contender. If time runs out, what no target depends on is left out first."""
    key, name = cell
    return name == ETCD_SPREAD, name not in BUILDS and key == "disk", name == CONSUL, name == ETCD


def print_table(results: dict[str, Results]) -> None:
    print(f"| Work | {' | '.join(COLUMNS)} | Must | Goal |\n|{'---|' * (len(COLUMNS) + 3)}")
    for key, row in ((key, ROWS[key]) for key in results):
        cells = [_cell(row, results[key].get(name, "")) for name in COLUMNS]
        verdicts = {True: "met", False: "**missed**", None: "not measured"}
        targets = [f"{target.text}: {verdicts[target.judge(results[key])]}" for target in (row.must, row.goal)]
        print(f"| {' | '.join([row.title, *cells, *targets])} |")
    print("\nAll figures:\n")
    for key, of_row in results.items():
        for name, result in of_row.items():
            details = [result] if isinstance(result, str) else [describe(result), *map("**{}**".format, doubts(result))]
            print(f"- {key}, {name}: {'; '.join(details)}")


def _cell(row: Row, result: Figures | str) -> str:
    if isinstance(result, str):
        return "not measured" if result else ""
    text = row.cell.format_map({name: rounded(value) for name, value in result.items()})
    emulated, real = (result.get(name, 0) for name in NO_EXPIRY)
    if emulated or real:
        text += f"; false expiries: {emulated:,.0f} emulated, {real:,.0f} real"
    return text + (" (see below)" if doubts(result) else "")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The tables, and the check whether nesoid reaches its musts and its goals."""

import operator
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from support import agreement, backups, clusters, live, webhooks
from support.clusters import Numbers
from support.measure import Sample
from support.scenarios import (BASELINE_MUST, BUSY_LOADS, BUSY_SERVERS, GET_CONNECTIONS, IDLE_SETTLE, LARGE_RESOURCES, LARGE_SIZE,
                               PUT_CONNECTIONS, PUT_KEYS, MILLION, SERVICE_CONNECTIONS, SERVICE_HOSTS, STORES, Large)
from support.servers import Nesoid
from support.tls import HANDSHAKES
from support.watchers import WATCHERS

TITLES = {"nesoid": "nesoid", "etcd-v2": "etcd v2", "etcd-v3": "etcd v3", "consul": "Consul", "nginx": "nginx"}
RIVALS = {"etcd-v2": "v2", "etcd-v3": "v3", "consul": "Consul"}
NONE = "–"
MEGABYTE = 1e6

SCENARIO_TITLES = {
    "get": f"GET one resource, {GET_CONNECTIONS} connections",
    **{f"put-{count}": f"durable PUT, {count} connection{'s' if count > 1 else ''}" for count in PUT_CONNECTIONS},
    "service": f"GET a service of {SERVICE_HOSTS:,} hosts, {SERVICE_CONNECTIONS} connections",
}

# How many times another server's rate nesoid's must be.
RATE_MUSTS = {
    "get": {"etcd-v2": 1.5, "etcd-v3": 8.0},
    "put-1": {"etcd-v2": 1.2},
    "put-64": {"etcd-v2": 2.0},
    "put-256": {"etcd-v2": 2.0},
    "service": {"etcd-v3": 10.0},
}
# Whose p99 nesoid's must be below.
LATENCY_MUSTS = {"get": ("etcd-v2", "etcd-v3")}


@dataclass(frozen=True)
class LargeRow:
    title: str
    value: Callable[[Large], float]
    unit: str
    digits: int
    must: float | None = None  # nesoid's, at most


LARGE_ROWS = (
    LargeRow(f"RSS, empty and idle ({IDLE_SETTLE:.0f} s after the start)", lambda result: result.idle_resident / MEGABYTE,
             "MB", 1, 25),
    LargeRow("RSS, loaded", lambda result: result.loaded_resident / MEGABYTE, "MB", 1, 80),
    LargeRow("RSS, after the restart", lambda result: result.restarted_resident / MEGABYTE, "MB", 1, 80),
    LargeRow("data on the disk", lambda result: result.data / MEGABYTE, "MB", 1),
    LargeRow("restart until ready", lambda result: result.restart, "s", 3, 0.5),
)


@dataclass(frozen=True)
class ClusterRow:
    title: str
    key: str
    unit: str
    factor: float  # of the unit in what was measured
    digits: int
    must: float | None = None  # nesoid's, at most
    ratio_must: float | None = None  # times v2's, nesoid's at least
    least: float | None = None  # nesoid's, at least
    above_v3: float | None = None  # nesoid's, at most this much more than v3's
    goal: float | None = None  # nesoid's, at most
    least_goal: float | None = None  # nesoid's, at least


def _time_rows(title: str, prefix: str, p50_must: float | None = None, p99_must: float | None = None,
               p50_above_v3: float | None = None) -> list[ClusterRow]:
    return [ClusterRow(f"{title}, p50", f"{prefix}-p50", "ms", 1e3, 2, p50_must, above_v3=p50_above_v3),
            ClusterRow(f"{title}, p99", f"{prefix}-p99", "ms", 1e3, 2, p99_must)]


CLUSTER_ROWS = (
    *_time_rows("PUT on one, from its answer until read on both others", "visible", 1.5, 5),
    *_time_rows("the same, from its sending", "visible-sent"),
    ClusterRow("… one look at both others takes", "visible-look", "ms", 1e3, 2),
    *_time_rows(f"under {clusters.STEADY_RATE:,} writes/s, from its answer until read on both", "loaded"),
    ClusterRow("… writes/s that were reached", "loaded-rate", "/s", 1, 0),
    ClusterRow(f"PUT on one, {clusters.PUT_CONNECTIONS} connections", "put-rate", "/s", 1, 0, ratio_must=2),
    *_time_rows("… latency", "put"),
    ClusterRow("… all hold the same after the last answer, slowest round", "put-equal", "s", 1, 3, 1),
    ClusterRow(f"burst of {clusters.BURST:,} writes", "burst-rate", "/s", 1, 0),
    ClusterRow("… all hold the same after the last answer", "burst-equal", "s", 1, 3),
    ClusterRow(f"an empty node joins {clusters.JOIN_RESOURCES:,} resources", "join", "s", 1, 3, 3),
    ClusterRow("… its RSS then", "join-resident", "MB", 1 / MEGABYTE, 1),
    ClusterRow("killed leader dead for all, median", "dead-p50", "s", 1, 2),
    ClusterRow("killed leader dead for all, slowest", "dead-max", "s", 1, 2, 3),
    ClusterRow("killed leader replaced, median", "leader-p50", "s", 1, 2),
    ClusterRow("killed leader replaced, slowest", "leader-max", "s", 1, 2, 5),
    ClusterRow("idle: gossip that a node sends", "idle-traffic", "B/s", 1, 0, 1000),
    ClusterRow("idle: of a core, a node", "idle-cpu", "%", 100, 2, 1),
)


HOOK_ROWS = (
    *(replace(row, goal=goal) for goal, row in zip((5, 10), _time_rows(
        "a change on any node until it is received (etcd: until a watch tells)", "hook", 1000, 1000))),
    ClusterRow(f"one change, {webhooks.FAN_OUT:,} hooks: all told, slowest of three", "fan-out", "s", 1, 2, 1),
    ClusterRow("deliveries/s, sustained", "sustained", "/s", 1, 0, least=webhooks.FAN_OUT,
               least_goal=webhooks.SUSTAINED * 0.98),
    ClusterRow("… GET of the leader meanwhile", "get-loaded", "/s", 1, 0),
    ClusterRow("… of what it is without", "get-share", "%", 100, 0, least_goal=60),
    ClusterRow("leader killed under load: every hook told what it had not been, slowest", "kill-late", "s", 1, 2, 6),
    ClusterRow("… changes that were never told", "kill-lost", "", 1, 0, 0),
    ClusterRow("… notifications that came twice, worst", "kill-twice", "%", 100, 2, 1),
)


LIVE_ROWS = (
    *_time_rows("PUT until an event tells (etcd: a watch), on the same node", "event-same", p50_above_v3=0),
    *_time_rows("… on another of three", "event-other", 2, 8, p50_above_v3=1),
    ClusterRow("clients of each kind: waiting reads, and streams", "crowd", "", 1, 0),
    ClusterRow("… memory of a waiting read", "waiting-memory", "kB", 1e-3, 2, 12),
    ClusterRow("… memory of a stream", "stream-memory", "kB", 1e-3, 2, 12),
    ClusterRow("… one change, until the last of all has heard of it", "last", "ms", 1e3, 0, 500),
    ClusterRow("… GET meanwhile", "get-loaded", "/s", 1, 0),
    ClusterRow("… of what it is without them", "get-share", "%", 100, 0, least=80),
    ClusterRow("10,000 hosts that refresh every 3 s, and 10,000 streams: refreshes", "refresh-rate", "/s", 1, 0),
    ClusterRow("… of a core", "refresh-cpu", "%", 100, 1, 50),
    ClusterRow("… memory", "registry-memory", "MB", 1e-6, 0),
    *_time_rows("… PUT meanwhile", "registry-put"),
)


WATCHER_ROWS = {"half": "half of them have the response", "last": "all have it", "best": "… in the fastest round",
                "worst": "… in the slowest round"}


REDIS_GOAL = 1.0  # times Redis' rate
WATCHERS_GOAL = 4.0  # times as fast as Consul
AGREEMENT_MUST = 1.0  # times the rate of etcd's faster API
COPIES_GOAL = 2.0  # the same


SECURE_ROWS = (
    ClusterRow("GET, open node", "get-nesoid", "/s", 1, 0),
    ClusterRow("… with a token", "get-nesoid-tokens", "/s", 1, 0),
    ClusterRow("… of what an open node serves", "get-share", "%", 100, 0, least=95),
    ClusterRow("… also over TLS", "get-nesoid-tls", "/s", 1, 0),
    ClusterRow("PUT, open node", "put-nesoid", "/s", 1, 0),
    ClusterRow("… with a token", "put-nesoid-tokens", "/s", 1, 0),
    ClusterRow("… of what an open node serves", "put-share", "%", 100, 0, least=95),
    ClusterRow("… also over TLS", "put-nesoid-tls", "/s", 1, 0),
    ClusterRow("processor time of a GET, open node", "cpu-nesoid", "µs", 1e6, 1),
    ClusterRow("… with a token", "cpu-nesoid-tokens", "µs", 1e6, 1),
    ClusterRow("… also over TLS", "cpu-nesoid-tls", "µs", 1e6, 1),
    ClusterRow("… times as much as without TLS", "cpu-factor", "", 1, 2, 2),
    ClusterRow("memory of an idle connection over TLS", "idle-memory", "KiB", 1 / 1024, 1, 20),
    ClusterRow("slowest response to one client over TLS", "alone", "ms", 1e3, 1),
    ClusterRow(f"… while {HANDSHAKES:,} others begin a handshake", "handshakes", "ms", 1e3, 1, 100),
)


BACKUP_MEMORY_MUST = 32  # MB
BACKUP_P99_MUST = 20  # ms
BACKUP_ACTIONS = {"import": "import", "export": "export", "collection": "`GET /app`", "history": "`/history?at=`",
                  "backup": "scheduled backup (Consul: snapshot)", "restore": "restore into an empty node"}


def _backup_rows() -> list[ClusterRow]:
    rows = [ClusterRow("memory with this data, after a restart", "data-idle-memory", "MB", 1 / MEGABYTE, 0)]
    for name, title in BACKUP_ACTIONS.items():
        for state in backups.STATES:
            has_musts = name not in ("backup", "restore")
            rows += [ClusterRow(f"{title}, {state} machine", f"{name}-{state}-time", "s", 1, 2),
                     ClusterRow("… memory beside the data", f"{name}-{state}-memory", "MB", 1 / MEGABYTE, 1,
                                BACKUP_MEMORY_MUST if has_musts else None),
                     ClusterRow("… small GET meanwhile, p99", f"{name}-{state}-p99", "ms", 1e3, 1,
                                BACKUP_P99_MUST if has_musts else None)]
    limit = f"{backups.MEMORY_LIMIT / MEGABYTE:.0f} MB by {backups.memory_limiter()[0]}"
    return [*rows,
            ClusterRow(f"{backups.EXPORTS_AT_ONCE} exports at once, limited to {limit}", "ten-time", "s", 1, 2),
            ClusterRow("… complete", "ten-complete", "", 1, 0, least=1),
            ClusterRow("… refused with 503", "ten-refused", "", 1, 0),
            ClusterRow("… failed in another way", "ten-broken", "", 1, 0, 0),
            ClusterRow("… peak of the node's memory", "ten-memory", "MB", 1 / MEGABYTE, 0)]


class Report:
    """Returns Markdown with the medians of the measurements; missing ones are shown as a dash."""

    def __init__(self, medians: dict[str, dict[str, Sample]], large: dict[str, Large],
                 cluster: dict[str, Numbers], hooks: dict[str, Numbers], live: dict[str, Numbers],
                 busy: dict[str, Numbers], secure: dict[str, Numbers], million: dict[str, Large],
                 watchers: dict[str, Numbers], baseline: dict[str, Numbers], backup: dict[str, dict[str, Numbers]],
                 agreement: dict[str, dict[str, Sample]]):
        self._medians = medians
        self._large = large
        self._clusters = cluster
        self._hooks = hooks
        self._live = live
        self._busy = busy
        self._secure = secure
        self._million = million
        self._watchers = watchers
        self._baseline = baseline
        self._backup = backup
        self._agreement = agreement
        self.missed_goals: list[str] = []
        self.missed: list[str] = []  # musts that were measured and not reached
        self.text = "\n".join(self._tables())

    def _tables(self) -> list[str]:
        lines = []
        if self._medians:
            lines += ["", "Answers a second:", ""]
            lines += _table(["scenario", *TITLES.values(), *(f"nesoid ÷ {name}" for name in RIVALS.values()),
                             "must", "reached?"],
                            [self._rate_row(name) for name in self._medians])
            lines += ["", "Latency, p50 / p99 in milliseconds:", ""]
            lines += _table(["scenario", *TITLES.values(), "must", "reached?"],
                            [self._latency_row(name) for name in self._medians])
        keepers = [kind.key for kind in STORES]
        if self._large:
            lines += ["", f"{LARGE_RESOURCES:,} resources of {LARGE_SIZE} bytes:", ""]
            lines += _table(["", *(TITLES[key] for key in keepers), "must", "reached?"],
                            [self._large_row(row, keepers) for row in LARGE_ROWS])
        if self._million:
            lines += ["", f"{MILLION:,} resources of {LARGE_SIZE} bytes:", ""]
            lines += _table(["", *(TITLES[key] for key in keepers)],
                            [[row.title, *_large_cells(row, keepers, self._million)] for row in LARGE_ROWS])
        if self._clusters:
            kinds = [kind.key for kind in clusters.KINDS]
            lines += ["", f"Clusters of {clusters.SIZE}:", ""]
            lines += _table(["", *(TITLES[key] for key in kinds), "must", "reached?"],
                            [self._cluster_row(row, kinds, self._clusters) for row in CLUSTER_ROWS])
        if self._agreement:
            lines += ["", f"Writes a second that need other members of a cluster of {clusters.SIZE}, in turns of "
                          f"{agreement.TURN} s, and their p99:", ""]
            lines += _table(["", *(kind.title for kind in clusters.KINDS), "nesoid ÷ the faster", "must", "reached?",
                             "goal", "reached?"],
                            [self._agreement_row(title) for title in self._agreement])
        if self._hooks:
            lines += ["", f"Web-hooks of a cluster of {clusters.SIZE}:", ""]
            lines += _table(["", *(TITLES[key] for key in webhooks.KINDS), "must", "reached?", "goal", "reached?"],
                            [self._cluster_row(row, webhooks.KINDS, self._hooks) + self._goal_cells(row, self._hooks)
                             for row in HOOK_ROWS])
        if self._live:
            lines += ["", "Waiting reads and event streams:", ""]
            lines += _table(["", *(TITLES[key] for key in live.KINDS), "must", "reached?"],
                            [self._cluster_row(row, live.KINDS, self._live) for row in LIVE_ROWS])
        if self._watchers:
            lines += ["", f"One change reaches {WATCHERS:,} long polls (etcd v3: watches):", ""]
            lines += _table(["", *(TITLES.get(key, key) for key in self._watchers), "Consul ÷ nesoid", "goal", "reached?"],
                            [self._watcher_row(key) for key in WATCHER_ROWS])
        if self._busy:
            lines += ["", "Beside etcd and Redis (`appendfsync always`), on an idle machine and while all cores are busy:", ""]
            lines += _table(["", *(kind.title for kind in BUSY_SERVERS), "nesoid ÷ Redis", "goal", "reached?"],
                            [self._redis_row(key) for key in next(iter(self._busy.values()))])
        if self._baseline:
            lines += ["", "Beside the baseline, in turns of one second:", ""]
            lines += _table(["", "nesoid", "baseline", "median of the ratios", "their middle half", "pairs",
                             "must", "reached?"],
                            [self._baseline_row(key) for key in self._baseline])
        if self._secure:
            lines += ["", "Tokens and TLS:", ""]
            lines += _table(["", Nesoid.title, "must", "reached?"],
                            [self._cluster_row(row, [Nesoid.key], self._secure) for row in SECURE_ROWS])
        for title, results in self._backup.items():
            lines += ["", f"Exports and backups of {title}, measured once:", ""]
            lines += _table(["", *(TITLES[key] for key in backups.KINDS), "must", "reached?"],
                            [self._cluster_row(row, backups.KINDS, results, f"{title}: {row.key}")
                             for row in _backup_rows() if any(row.key in numbers for numbers in results.values())])
        return lines

    def _rate_row(self, scenario: str) -> list[str]:
        results = self._medians[scenario]
        musts = RATE_MUSTS.get(scenario, {})
        ratios = {key: results["nesoid"].rate / results[key].rate
                  for key in RIVALS if key in results and "nesoid" in results}
        held = [ratios[key] >= factor if key in ratios else None for key, factor in musts.items()]
        return [SCENARIO_TITLES[scenario],
                *(_rate_cell(results.get(key)) for key in TITLES),
                *(f"{ratios[key]:.2f}" if key in ratios else NONE for key in RIVALS),
                ", ".join(f"≥ {factor:g} × {TITLES[key][-2:]}" for key, factor in musts.items()) or NONE,
                self._verdict(f"{SCENARIO_TITLES[scenario]}: rate", held)]

    def _redis_row(self, load: str) -> list[str]:
        rates = {key: numbers[load] for key, numbers in self._busy.items()}
        ratio = rates["nesoid"] / rates["redis"] if {"nesoid", "redis"} <= rates.keys() else None
        title = _load_title(load)
        return [title, *(f"{rates[kind.key]:,.0f} /s" if kind.key in rates else NONE for kind in BUSY_SERVERS),
                f"{ratio:.2f}" if ratio else NONE, f"≥ {REDIS_GOAL:g}",
                self._verdict(f"{title}: beside Redis", [ratio >= REDIS_GOAL if ratio else None], is_goal=True)]

    def _agreement_row(self, title: str) -> list[str]:
        results = self._agreement[title]
        samples = [results.get(kind.key) for kind in clusters.KINDS]
        rivals = [sample.rate for key, sample in results.items() if key in RIVALS]
        ratio = results["nesoid"].rate / max(rivals) if rivals and "nesoid" in results else None
        goals = [COPIES_GOAL] if title.startswith(agreement.OPERATIONS["copies"]) else []
        return [title, *(f"{_rate_cell(sample)}, {sample.p99:.1f} ms" if sample else NONE for sample in samples),
                f"{ratio:.2f}" if ratio else NONE,
                f"≥ {AGREEMENT_MUST:g}", self._verdict(title, [ratio >= AGREEMENT_MUST if ratio else None]),
                f"≥ {COPIES_GOAL:g}" if goals else NONE,
                self._verdict(title, [ratio >= goal if ratio else None for goal in goals], is_goal=True)]

    def _baseline_row(self, load: str) -> list[str]:
        numbers, title = self._baseline[load], _load_title(load)
        return [title, f"{numbers['nesoid']:,.0f} /s", f"{numbers['baseline']:,.0f} /s", f"{numbers['ratio']:.3f}",
                f"{numbers['low']:.2f} to {numbers['high']:.2f}", f"{numbers['pairs']}", f"≥ {BASELINE_MUST:g}",
                self._verdict(f"{title}: beside the baseline", [numbers["ratio"] >= BASELINE_MUST])]

    def _watcher_row(self, key: str) -> list[str]:
        times = {server: numbers[key] for server, numbers in self._watchers.items()}
        ratio = times["consul"] / times["nesoid"] if {"consul", "nesoid"} <= times.keys() else None
        held = [ratio >= WATCHERS_GOAL if ratio else None] if key == "last" else []
        return [WATCHER_ROWS[key], *(f"{time * 1e3:,.0f} ms" for time in times.values()),
                f"{ratio:.2f}" if ratio else NONE, f"≥ {WATCHERS_GOAL:g}" if held else NONE,
                self._verdict(f"{WATCHERS:,} long polls: beside Consul", held, is_goal=True)]

    def _latency_row(self, scenario: str) -> list[str]:
        results = self._medians[scenario]
        others = LATENCY_MUSTS.get(scenario, ())
        held = [results["nesoid"].p99 < results[key].p99 if key in results and "nesoid" in results else None
                for key in others]
        return [SCENARIO_TITLES[scenario],
                *(f"{results[key].p50:.2f} / {results[key].p99:.2f}" if key in results else NONE for key in TITLES),
                "p99 < " + " and ".join(TITLES[key][-2:] for key in others) if others else NONE,
                self._verdict(f"{SCENARIO_TITLES[scenario]}: p99", held)]

    def _large_row(self, row: LargeRow, keepers: Sequence[str]) -> list[str]:
        held = []
        if row.must is not None:
            held = [row.value(self._large["nesoid"]) <= row.must if "nesoid" in self._large else None]
        return [row.title, *_large_cells(row, keepers, self._large),
                f"≤ {row.must:g} {row.unit}" if row.must is not None else NONE,
                self._verdict(row.title, held)]

    def _cluster_row(self, row: ClusterRow, kinds: Sequence[str], results: dict[str, Numbers],
                     what: str = "") -> list[str]:
        """what: names the row if its must is missed. The default is its title."""
        values = {key: numbers[row.key] * row.factor for key, numbers in results.items() if row.key in numbers}
        nesoid, v2 = values.get("nesoid"), values.get("etcd-v2")
        must, held = NONE, []
        if row.must is not None:
            must = f"≤ {row.must:,g} {row.unit}"
            held = [nesoid <= row.must if nesoid is not None else None]
        elif row.least is not None:
            must = f"≥ {row.least:,g} {row.unit}"
            held = [nesoid >= row.least if nesoid is not None else None]
        elif row.ratio_must is not None:
            must = f"≥ {row.ratio_must:g} × v2"
            held = [nesoid >= row.ratio_must * v2 if nesoid is not None and v2 is not None else None]
        if row.above_v3 is not None:
            v3 = values.get("etcd-v3")
            margin = "v3" if row.above_v3 == 0 else f"v3 + {row.above_v3:g} {row.unit}"
            must = f"≤ {margin}" if must == NONE else f"{must}, {margin}"
            held.append(nesoid <= v3 + row.above_v3 if nesoid is not None and v3 is not None else None)
        return [row.title, *(f"{values[key]:,.{row.digits}f} {row.unit}" if key in values else NONE for key in kinds),
                must, self._verdict(what or row.title, held)]

    def _goal_cells(self, row: ClusterRow, results: dict[str, Numbers]) -> list[str]:
        if row.goal is None and row.least_goal is None:
            return [NONE, NONE]
        value = results.get("nesoid", {}).get(row.key)
        sign, goal, holds = ("≥", row.least_goal, operator.ge) if row.goal is None else ("≤", row.goal, operator.le)
        held = None if value is None else holds(value * row.factor, goal)
        return [f"{sign} {goal:,g} {row.unit}", self._verdict(row.title, [held], is_goal=True)]

    def _verdict(self, what: str, held: list[bool | None], is_goal: bool = False) -> str:
        """None in held: not measured."""
        if not held:
            return NONE
        if False in held:
            (self.missed_goals if is_goal else self.missed).append(what)
            return "no" if is_goal else "**no**"
        return "not measured" if None in held else "yes"


def settings_lines(rounds: int, seconds: int, facts: dict[str, str]) -> list[str]:
    return [f"Median of {rounds} round{'s' if rounds > 1 else ''} of {seconds} s; PUT over {PUT_KEYS:,} keys; "
            "servers and wrk share the machine.", "",
            *(f"- {name}: {value}" for name, value in facts.items())]


def _load_title(key: str) -> str:
    load, _, state = key.rpartition("-")
    operation, connections = BUSY_LOADS[load]
    return f"{operation}, connections: {connections}, {state} machine"


def _large_cells(row: LargeRow, keepers: Sequence[str], results: dict[str, Large]) -> list[str]:
    return [f"{row.value(results[key]):,.{row.digits}f} {row.unit}" if key in results else NONE for key in keepers]


def _rate_cell(sample: Sample | None) -> str:
    if sample is None:
        return NONE
    return f"{sample.rate:,.0f}" + (f" (**{sample.errors} errors**)" if sample.errors else "")


def _table(head: list[str], rows: list[list[str]]) -> list[str]:
    lines = [head, ["---"] + ["---:"] * (len(head) - 1), *rows]
    return [f"| {' | '.join(cells)} |" for cells in lines]

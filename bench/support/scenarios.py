# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What is measured. Every scenario starts servers of its own and leaves nothing behind.

Within a scenario the servers take turns, round by round, so that whatever else the machine does hits all alike; those
whose turn it is not are frozen.
"""

import shutil
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, nullcontext
from dataclasses import dataclass, replace
from pathlib import Path
from statistics import median, quantiles

from support.agreement import agreement_steps, measure_agreement
from support.api import Request
from support.backups import backup_steps, measure_backups
from support.clusters import KINDS as CLUSTER_KINDS
from support.clusters import Numbers, measure_cluster, steps_of
from support.documents import application, compact, host, stored
from support.live import CPU, live_steps, measure_live
from support.measure import Sample, benchmark_redis, busy_cores, load, median_of, repeat_many, repeat_one, write_requests
from support.progress import Progress
from support.servers import (Baseline, BenchError, Consul, EtcdV2, EtcdV3, Nesoid, NesoidWithTls, NesoidWithTokens, Nginx, Redis,
                             Server)
from support.tls import delay_by_handshakes, idle_memory
from support.watchers import WATCHERS, allow_enough_files, notify_watchers
from support.webhooks import hook_steps, measure_hooks

GET_SIZE = 200  # bytes of the stored document
GET_CONNECTIONS = 64
PUT_SIZE = 200  # bytes of the document as it is sent
PUT_KEYS = 1000
PUT_CONNECTIONS = (1, 16, 64, 256)
SERVICE_HOSTS = 1000
SERVICE_CONNECTIONS = 16
LARGE_SIZE = 250  # bytes of the stored document
LARGE_RESOURCES = 100_000
MILLION = 1_000_000
IDLE_SETTLE = 2.0  # seconds from ready until an empty node counts as idle

HTTP_SERVERS = (Nesoid, EtcdV2, EtcdV3, Nginx)
STORES = (Nesoid, EtcdV2, EtcdV3, Consul)
ALL_SERVERS = (Nesoid, Baseline, EtcdV2, EtcdV3, Consul, Nginx, Redis)
BUSY_SERVERS = (Nesoid, EtcdV2, EtcdV3, Redis)
# Operation and number of connections, by key of the results.
BUSY_LOADS = {"get-1": ("GET", 1), "get-64": ("GET", 64), "put-1": ("PUT", 1), "put-64": ("PUT", 64), "put-256": ("PUT", 256)}
BASELINE_MUST = 0.95  # times the baseline's rate
BASELINE_MAX_PAIRS = 100  # of turns
WATCHER_ROUNDS = 3  # for each round of the plan
SECURE_SERVERS = (Nesoid, NesoidWithTokens, NesoidWithTls)
SECURE_LOADS = {"get": ("GET", 64), "put": ("PUT", 64)}

Samples = dict[str, list[Sample]]  # by server


@dataclass(frozen=True)
class Large:
    """The resources that a server with many documents needs. Bytes and seconds."""

    idle_resident: int
    loaded_resident: int
    restarted_resident: int
    data: int
    restart: float  # the median
    restarts: list[float]


@dataclass(frozen=True)
class Plan:
    programs: dict[str, str]  # by server, those to be measured
    work: Path
    rounds: int
    seconds: int
    progress: Progress
    is_quick: bool
    loads: list[str]  # keys of BUSY_LOADS
    states: tuple[str, ...]  # of the machine: "idle", "busy"

    def servers(self, scenario: str, *kinds: type[Server]) -> list[Server]:
        return [kind(self.programs[kind.key], self.work / scenario / kind.key)
                for kind in ALL_SERVERS if kind in kinds and kind.key in self.programs]


def get(plan: Plan) -> dict[str, Samples]:
    document = application("bench", GET_SIZE, stored)
    text = stored(document)
    servers = plan.servers("get", *STORES, Nginx)

    def prepare(server: Server) -> None:
        if isinstance(server, Nginx):
            server.answer("app/bench", text)

    def fill(server: Server) -> None:
        if not isinstance(server, Nginx):
            server.ask(server.api.put("app/bench", text))

    def run(server: Server) -> Sample:
        request = server.api.get("app/bench")
        _expect(server, request, server.api.document(server.ask(request))["config"] == document["config"])
        return repeat_one(server, request, GET_CONNECTIONS, plan.seconds)

    with _ready(servers, prepare, fill):
        return {"get": _take_turns(plan, f"GET, connections: {GET_CONNECTIONS}", servers, run)}


def put(plan: Plan) -> dict[str, Samples]:
    servers = plan.servers("put", *STORES)

    def run_with(connections: int) -> Callable[[Server], Sample]:
        def run(server: Server) -> Sample:
            check_write(server)
            return repeat_many(server, requests_file(server), connections, plan.seconds)
        return run

    with _ready(servers, _nothing, prepare_writes):
        return {f"put-{connections}": _take_turns(plan, f"PUT, connections: {connections}", servers,
                                                  run_with(connections))
                for connections in PUT_CONNECTIONS}


def service(plan: Plan) -> dict[str, Samples]:
    hosts = [host(number) for number in range(SERVICE_HOSTS)]
    whole = stored({one["name"]: one for one in hosts})
    servers = plan.servers("service", *HTTP_SERVERS)

    def prepare(server: Server) -> None:
        if isinstance(server, Nginx):
            server.answer_with_file("srv/big", whole)

    def fill(server: Server) -> None:
        if not isinstance(server, Nginx):
            load(server, server.api.load([(f"srv/big/{one['name']}", stored(one)) for one in hosts]))

    def run(server: Server) -> Sample:
        request = server.api.get_all("srv/big")
        answer = server.ask(request)
        if not isinstance(server, Nginx):
            _expect(server, request, sorted(one["name"] for one in server.api.documents(answer)) ==
                    [one["name"] for one in hosts])
        return repeat_one(server, request, SERVICE_CONNECTIONS, plan.seconds)

    with _ready(servers, prepare, fill):
        return {"service": _take_turns(plan, f"GET of {SERVICE_HOSTS:,} hosts, connections: {SERVICE_CONNECTIONS}",
                                       servers, run)}


def large(plan: Plan) -> dict[str, Large]:
    return {server.key: _measure_large(plan, server, LARGE_RESOURCES) for server in plan.servers("large", *STORES)}


def million(plan: Plan) -> dict[str, Large]:
    return {server.key: _measure_large(plan, server, MILLION) for server in plan.servers("million", *STORES)}


def watchers(plan: Plan) -> dict[str, Numbers]:
    """Seconds from one change until its long polls have their responses."""
    allow_enough_files()
    servers = plan.servers("watchers", *STORES, Baseline)
    with _ready(servers, _nothing, _nothing):
        samples = _take_turns(replace(plan, rounds=plan.rounds * WATCHER_ROUNDS), f"{WATCHERS:,} long polls", servers,
                              notify_watchers)
    times = {key: [WATCHERS / sample.rate for sample in rounds] for key, rounds in samples.items()}
    return {key: {"half": median_of(samples[key]).p50 / 1e3, "last": median(last), "best": min(last), "worst": max(last)}
            for key, last in times.items()}


def cluster(plan: Plan) -> dict[str, Numbers]:
    return {kind.key: measure_cluster(kind, plan.programs[kind.key], plan.work / "cluster", plan.rounds, plan.seconds,
                                      plan.progress, plan.is_quick)
            for kind in CLUSTER_KINDS if kind.key in plan.programs}


def agreement(plan: Plan) -> dict[str, dict[str, Sample]]:
    return measure_agreement(plan.programs, plan.work / "agreement", plan.rounds, plan.states, plan.progress)


def hooks(plan: Plan) -> dict[str, Numbers]:
    return measure_hooks(plan.programs, plan.work / "hooks", plan.seconds, plan.progress, plan.is_quick)


def live(plan: Plan) -> dict[str, Numbers]:
    return measure_live(plan.programs, plan.work / "live", plan.seconds, plan.progress, plan.is_quick)


def backup(plan: Plan) -> dict[str, dict[str, Numbers]]:
    return measure_backups(plan.programs, plan.work / "backup", plan.states, plan.progress, plan.is_quick)


def busy(plan: Plan) -> dict[str, Numbers]:
    """Responses per second on an idle machine, and beside programs that keep all cores busy."""
    numbers: dict[str, Numbers] = {}
    for key, samples in _idle_and_busy(plan, plan.servers("busy", *BUSY_SERVERS)).items():
        for server, rounds in samples.items():
            numbers.setdefault(server, {})[key] = median_of(rounds).rate
    return numbers


def baseline(plan: Plan) -> dict[str, Numbers]:
    """The same loads beside another build, by load. Each ratio is that of two turns that follow each other."""
    return {f"{key}-{state}": _beside_baseline(replace(plan, rounds=_baseline_rounds(plan), seconds=1, loads=[key],
                                                       states=(state,)))
            for key in plan.loads for state in plan.states}


def _baseline_rounds(plan: Plan) -> int:
    """Many short turns cancel more noise than a few long ones. The number is even, so each build begins as often."""
    return 4 if plan.is_quick else 10


def _beside_baseline(plan: Plan) -> Numbers:
    """Measures one load. Each series has new nodes, because even two nodes of one build can differ."""
    samples: Samples = {Nesoid.key: [], Baseline.key: []}
    while True:
        for order in (1, -1):  # in which the nodes start
            series, = _idle_and_busy(plan, plan.servers("baseline", Nesoid, Baseline)[::order]).values()
            shutil.rmtree(plan.work / "baseline")
            samples = {server: rounds + series[server] for server, rounds in samples.items()}
        ratios = [new.rate / old.rate for new, old in zip(samples[Nesoid.key], samples[Baseline.key])]
        # A sign test: the median is two standard deviations away from the must.
        is_clear = abs(sum(ratio < BASELINE_MUST for ratio in ratios) - len(ratios) / 2) >= len(ratios) ** 0.5
        if is_clear or plan.is_quick or len(ratios) >= BASELINE_MAX_PAIRS:
            break
        plan.progress.total += 4 * plan.rounds
    low, ratio, high = quantiles(ratios, n=4)
    rates = {server: median_of(rounds).rate for server, rounds in samples.items()}
    return rates | {"low": low, "ratio": ratio, "high": high, "pairs": len(ratios)}


def _idle_and_busy(plan: Plan, servers: list[Server]) -> dict[str, Samples]:
    """Returns the samples by keys such as "put-64-idle"."""
    def fill(server: Server) -> None:
        if not isinstance(server, Redis):
            prepare_writes(server)
            check_write(server)

    def run_with(operation: str, connections: int) -> Callable[[Server], Sample]:
        def run(server: Server) -> Sample:
            if isinstance(server, Redis):
                return benchmark_redis(server, {"GET": "GET", "PUT": "SET"}[operation], PUT_SIZE, connections, plan.seconds)
            if operation == "PUT":
                return repeat_many(server, requests_file(server), connections, plan.seconds)
            return repeat_one(server, server.api.get("app/check"), connections, plan.seconds)
        return run

    results = {}
    with _ready(servers, _nothing, fill):
        for key in plan.loads:
            operation, connections = BUSY_LOADS[key]
            for state in plan.states:
                what = f"{operation}, connections: {connections}, {state} machine"
                with busy_cores() if state == "busy" else nullcontext():
                    results[f"{key}-{state}"] = samples = _take_turns(plan, what, servers, run_with(operation, connections))
                if failed := [server for server, rounds in samples.items() if median_of(rounds).errors]:
                    raise BenchError(f"{what}: requests to {' and '.join(failed)} have failed.")
    return results


def secure(plan: Plan) -> dict[str, Numbers]:
    """What tokens and TLS cost in comparison with an open node."""
    if Nesoid.key not in plan.programs:
        return {}
    servers = [kind(plan.programs[Nesoid.key], plan.work / "secure" / kind.key) for kind in SECURE_SERVERS]
    *_, tls = servers
    numbers: Numbers = {}
    costs: dict[str, list[float]] = {server.key: [] for server in servers}

    def run_with(operation: str, connections: int) -> Callable[[Server], Sample]:
        def run(server: Server) -> Sample:
            if operation == "PUT":
                return repeat_many(server, requests_file(server), connections, plan.seconds)
            with ThreadPoolExecutor() as pool:
                cost = pool.submit(_cost_of_get, server, plan.seconds)
                sample = repeat_one(server, server.api.get("app/check"), connections, plan.seconds)
                costs[server.key].append(cost.result())
            return sample
        return run

    def fill(server: Server) -> None:
        check_write(server)
        prepare_writes(server)

    with _ready(servers, _nothing, fill):
        for key, (operation, connections) in SECURE_LOADS.items():
            samples = _take_turns(plan, f"{operation}, connections: {connections}", servers, run_with(operation, connections))
            numbers |= {f"{key}-{server.key}": median_of(samples[server.key]).rate for server in servers}
            pairs = zip(samples[NesoidWithTokens.key], samples[Nesoid.key])  # Of the same time
            numbers[f"{key}-share"] = median(with_token.rate / without.rate for with_token, without in pairs)
        numbers |= {f"cpu-{key}": median(seconds) for key, seconds in costs.items()}
        numbers["cpu-factor"] = numbers[f"cpu-{NesoidWithTls.key}"] / numbers[f"cpu-{NesoidWithTokens.key}"]
        tls.resume()
        plan.progress.begin("idle connections over TLS")
        numbers["idle-memory"] = idle_memory(tls)
        plan.progress.end(f"{numbers['idle-memory']:,.0f} bytes for each")
        plan.progress.begin("clients that begin a handshake")
        numbers["alone"], numbers["handshakes"] = delay_by_handshakes(tls)
        plan.progress.end(f"another client waits up to {numbers['handshakes'] * 1e3:.1f} ms")
    return {Nesoid.key: numbers}


def _cost_of_get(server: Nesoid, seconds: int) -> float:
    """Processor time of a GET, in the middle of a measurement of this length. By then no client connects."""
    requests = 'nesoi_http_requests_total{route="/app/{name}",method="GET",status="200"}'
    time.sleep(seconds * 0.4)
    cpu, count = server.metric(CPU), server.metric(requests)
    time.sleep(seconds * 0.4)
    return (server.metric(CPU) - cpu) / (server.metric(requests) - count)


def _measure_large(plan: Plan, server: Server, count: int) -> Large:
    with server:
        time.sleep(IDLE_SETTLE)
        idle = server.resident_bytes()
        plan.progress.begin(f"{count:,} resources: loading {server.title}")
        text = stored(application("app000000", LARGE_SIZE, stored))
        begin = time.perf_counter()
        for first in range(0, count, LARGE_RESOURCES):
            names = [f"app{number:06}" for number in range(first, first + LARGE_RESOURCES)]
            load(server, server.api.load([(f"app/{name}", text.replace("app000000", name)) for name in names]))
        plan.progress.end(f"{time.perf_counter() - begin:.1f} s")
        loaded = server.resident_bytes()

        restarts = []
        data = 0
        for number in range(1, plan.rounds + 1):
            plan.progress.begin(f"{count:,} resources: restart {number} of {plan.rounds}: {server.title}")
            server.stop()
            data = data or server.data_bytes()
            restarts.append(server.start())
            plan.progress.end(f"ready after {restarts[-1]:.3f} s")
        last = server.api.get(f"app/{names[-1]}")
        _expect(server, last, server.api.document(server.ask(last))["name"] == names[-1])
        return Large(idle, loaded, server.resident_bytes(), data, median(restarts), restarts)


def check_write(server: Server) -> None:
    """A write is answered with success and can be read back."""
    document = application("check", PUT_SIZE, compact)
    server.ask(server.api.put("app/check", compact(document)))
    request = server.api.get("app/check")
    _expect(server, request, server.api.document(server.ask(request))["config"] == document["config"])


def _expect(server: Server, request: Request, holds: bool) -> None:
    if not holds:
        raise BenchError(f"{server.title} does not answer {request.method} {request.path} with what was written.")


def prepare_writes(server: Server) -> None:
    # Twice round the keys, so that every write of a key changes its value.
    requests = []
    for filler in "xy":
        for number in range(PUT_KEYS):
            name = f"app{number:04}"
            text = compact(application(name, PUT_SIZE, compact, filler))
            requests.append(server.api.put(f"app/{name}", text))
    write_requests(requests_file(server), server, requests)


def requests_file(server: Server) -> Path:
    return server.folder.with_suffix(".requests")


def _nothing(_server: Server) -> None:
    pass


@contextmanager
def _ready(servers: list[Server], prepare: Callable[[Server], None], fill: Callable[[Server], None]) -> Iterator[None]:
    """All started and filled, and frozen."""
    with ExitStack() as stack:
        for server in servers:
            prepare(server)
            stack.enter_context(server)
            fill(server)
            server.pause()
        yield


def _take_turns(plan: Plan, what: str, servers: list[Server], run: Callable[[Server], Sample]) -> Samples:
    samples: Samples = {server.key: [] for server in servers}
    for number in range(1, plan.rounds + 1):
        for server in servers if number % 2 else reversed(servers):  # None is always the first.
            plan.progress.begin(f"{what}, round {number} of {plan.rounds}: {server.title}")
            server.resume()
            sample = run(server)
            server.pause()
            samples[server.key].append(sample)
            errors = f", {sample.errors} ERRORS" if sample.errors else ""
            plan.progress.end(f"{sample.rate:,.0f}/s, p50 {sample.p50:.2f} ms, p99 {sample.p99:.2f} ms{errors}")
    return samples


def steps(plan: Plan, names: list[str]) -> int:
    """Number of measurements of these scenarios."""
    def count(*kinds: type[Server]) -> int:
        return sum(kind.key in plan.programs for kind in kinds)

    loads = len(plan.loads) * len(plan.states)
    each = {"get": count(*STORES, Nginx) * plan.rounds, "put": count(*STORES) * plan.rounds * len(PUT_CONNECTIONS),
            "service": count(*HTTP_SERVERS) * plan.rounds,
            "large": count(*STORES) * (1 + plan.rounds), "million": count(*STORES) * (1 + plan.rounds),
            "watchers": count(*STORES, Baseline) * plan.rounds * WATCHER_ROUNDS,
            "cluster": sum(steps_of(kind.key) for kind in CLUSTER_KINDS if kind.key in plan.programs),
            "agreement": agreement_steps(plan.programs, plan.rounds, plan.states),
            "hooks": hook_steps(plan.programs), "live": live_steps(plan.programs),
            "backup": backup_steps(plan.programs, plan.states),
            "busy": loads * plan.rounds * count(*BUSY_SERVERS), "baseline": loads * 4 * _baseline_rounds(plan),
            "secure": len(SECURE_LOADS) * len(SECURE_SERVERS) * plan.rounds + 2 if Nesoid.key in plan.programs else 0}
    return sum(each[name] for name in names)


SCENARIOS = {"get": get, "put": put, "service": service, "large": large, "million": million, "cluster": cluster,
             "agreement": agreement, "hooks": hooks, "live": live, "watchers": watchers, "busy": busy,
             "baseline": baseline, "secure": secure, "backup": backup}

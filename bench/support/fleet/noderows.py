# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The rows that only Nesoi has: a rollout, the cost of a lookup, Traefik, elections and a mass expiry."""

import socket
import struct
import time
from collections.abc import Callable
from contextlib import ExitStack
from datetime import datetime
from http.server import BaseHTTPRequestHandler, HTTPServer
from itertools import count as count_from

from support.fleet.cluster import REAL_INSTANCES, Build, Cluster, require, wait_until
from support.fleet.followers import BlockingQuery, Followers, templates
from support.fleet.heartbeats import PROBE, Fleet
from support.fleet.instances import Instances, host_document
from support.fleet.meter import Figures, Meter, generator_figures, latency_figures, usage_figures
from support.fleet.observers import Expiries, Pings, expiry_figures
from support.fleet.rollouts import rollout_figures, start_rollout, start_service
from support.fleet.trial import Trial, become_steady
from support.fleet.workers import Load
from support.servers import BenchError, free_port

TRAEFIK = ("/v1/catalog/services?stale", "/v1/health/state/any?stale")
DYING_TTL = 12  # seconds: longer than the import takes


def rollout(trial: Trial, build: Build) -> Figures:
    cluster = trial.cluster(build)
    expiries = trial.start(Expiries(cluster))
    workers = start_service(trial.stack, cluster, trial.sized(10_000), ttl=20)
    workers.append(trial.start(Instances(cluster, PROBE)))
    is_steady = become_steady(workers, 20)
    meter = Meter(cluster.nodes, has_traffic=True)
    for worker in workers:
        worker.take()
    command, begin = start_rollout(cluster, bake=1), time.monotonic()
    wait_until(lambda: command.poll() is not None, 45)
    seconds = time.monotonic() - begin
    time.sleep(3)  # Until the instances have the last state
    tallies = [worker.take() for worker in workers]
    for worker in workers:  # An overloaded node might not answer what follows.
        worker.stop()
    usages = meter.read()
    cluster.check_alive()
    return ({"MB sent": sum(usage.sent for usage in usages) * meter.seconds / 1e6,
             "refused polls": sum(tally.counts["refused polls"] for tally in tallies),
             "broken polls": sum(tally.counts["broken polls"] for tally in tallies),
             "seconds": seconds, "was steady": is_steady} | rollout_figures(cluster) | usage_figures(usages)
            | latency_figures(tallies[-1]) | expiry_figures(expiries.take(), 3) | generator_figures(tallies))


def lookups(trial: Trial, build: Build) -> Figures:
    cluster = trial.cluster(build, size=1, has_dns=True)
    fleets = {"small": Fleet(trial.sized(500), "small"), "large": Fleet(trial.sized(5000), "large")}
    for fleet in fleets.values():
        cluster.import_resources(_hosts(fleet, ttl=3600))
    figures: Figures = {}
    for kind, prepare in (("DNS", dns_query), ("304", _conditional_read)):
        asks = {name: prepare(trial.stack, cluster, name) for name in fleets}
        turns = [{name: _cost(cluster, ask) for name, ask in asks.items()} for _ in range(3)]
        figures |= {f"{kind} µs, {name}": sorted(turn[name] for turn in turns)[1] * 1e6 for name in fleets}
        figures[f"{kind} ratio"] = figures[f"{kind} µs, large"] / figures[f"{kind} µs, small"]
    return figures


def _hosts(fleet: Fleet, **attributes: object) -> dict[str, object]:
    return {fleet.path(number): host_document(fleet.path(number), number) | attributes for number in range(fleet.count)}


def _cost(cluster: Cluster, ask: Callable[[], None]) -> float:
    """Returns the node's processor time for one request, without that for a first one."""
    ask()
    cpu, end, requests = cluster.nodes[0].cpu_seconds(), time.monotonic() + 0.25, 0
    while time.monotonic() < end:
        ask()
        requests += 1
    return (cluster.nodes[0].cpu_seconds() - cpu) / requests


def dns_query(stack: ExitStack, cluster: Cluster, service: str) -> Callable[[], None]:
    client = stack.enter_context(socket.socket(type=socket.SOCK_DGRAM))
    client.settimeout(5)
    client.connect(("127.0.0.1", cluster.dns_port))
    name = b"".join(b"%c%s" % (len(label), label) for label in f"{service}.srv.nesoi.internal.".encode().split(b"."))
    query = struct.pack(">6H", 1, 0x100, 1, 0, 0, 0) + name + struct.pack(">2H", 1, 1)

    def ask() -> None:
        client.send(query)
        _, flags, _, answers = struct.unpack_from(">4H", client.recv(4096))
        if flags & 0xF or not answers:
            raise BenchError(f"The DNS response for {service} has no address.")
    return ask


def _conditional_read(stack: ExitStack, cluster: Cluster, service: str) -> Callable[[], None]:
    node = cluster.nodes[0]
    connection = node.connect(timeout=5)
    stack.callback(connection.close)
    headers = dict(node.fields)

    def read() -> int:
        connection.request("GET", f"/srv/{service}?alive=true", headers=headers)
        with connection.getresponse() as response:
            response.read()
            headers["If-None-Match"] = response.headers["ETag"]
            return response.status

    def ask() -> None:
        if read() != 304:
            raise BenchError(f"The unchanged service {service} has not got 304.")
    read()
    return ask


def traefik(trial: Trial, build: Build) -> Figures:
    cluster = trial.cluster(build, size=1)
    node, fleet = cluster.nodes[0], Fleet(trial.sized(100_000))
    cluster.import_resources(_hosts(fleet))
    cluster.start_instances("jobs")
    expiries, pings = trial.start(Expiries(cluster, ("/srv/jobs",))), trial.start(Pings(cluster))
    queries = trial.start(Followers(len(TRAEFIK), lambda load, number: BlockingQuery(
        load, cluster.ports, cluster.token, TRAEFIK[number], 0, number)))
    is_steady = become_steady([queries], 10)
    revisions = count_from(1)

    def change_each_second(seconds: float) -> None:
        """A new tag changes both lists."""
        begin = time.monotonic()
        while (elapsed := time.monotonic() - begin) < seconds:
            node.call("PUT", fleet.path(0), host_document(fleet.path(0), 0) | {"tags": [f"v{next(revisions)}"]})
            time.sleep(max(begin + int(elapsed) + 1 - time.monotonic(), 0))

    change_each_second(1)
    pings.take()
    queries.take()
    meter = Meter(cluster.nodes)
    change_each_second(trial.seconds(8))
    usages, probe, updates = meter.read(), pings.take(), queries.take()
    return (usage_figures(usages) | latency_figures(probe) | expiry_figures(expiries.take(), 1)
            | {"responses/s": updates.counts["updates"] / updates.seconds, "was steady": is_steady,
               "MB/s": updates.received / updates.seconds / 1e6, "refused polls": updates.counts["refused polls"]}
            | generator_figures([updates]))


def elections(trial: Trial, build: Build) -> Figures:
    """The instances of a service start almost together, so the period is a multiple of each of their intervals."""
    clusters = {name: trial.cluster(build, size=1) for name in ("few", "many")}
    for name, count in (("few", 20), ("many", 200)):
        clusters[name].start_instances("jobs", "--elect", count=trial.sized(count))
    nodes = [cluster.nodes[0] for cluster in clusters.values()]
    require("both services have a master",
            lambda: all(node.call("GET", "/srv/jobs?master=true&alive=true") for node in nodes), 20, 0.3)
    time.sleep(2 if build.is_baseline else 7)  # Keep-alives begin with the third heartbeat.
    meter = Meter(nodes, has_traffic=True)
    time.sleep(trial.seconds(10 if build.is_baseline else 30))
    few, many = meter.read()
    for cluster in clusters.values():
        cluster.check_alive()
    return {"ratio": many.sent / few.sent, "kB/s, few": few.sent / 1e3, "kB/s, many": many.sent / 1e3,
            "cores, many": many.cores}


class _HookReceiver(Load):
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response_only(204)
            self.end_headers()

    def __init__(self) -> None:
        super().__init__()
        self.port = free_port()

    def start(self) -> None:
        server = HTTPServer(("127.0.0.1", self.port), self.Handler)
        self.loop.watch(server.fileno(), server.handle_request)


def mass_expiry(trial: Trial, build: Build) -> Figures:
    """The period lasts from the first expiry until the hosts are reaped, or for 15 seconds."""
    cluster = trial.cluster(build)
    leader, fleet = cluster.leader(), Fleet(trial.sized(100_000))
    cluster.start_instances("jobs")
    services = sorted({fleet.path(number).split("/")[2] for number in range(fleet.count)})
    receiver = _HookReceiver()
    trial.start(receiver)
    expiries, pings = trial.start(Expiries(cluster, ("/srv/jobs",))), trial.start(Pings(cluster))
    hosts = _hosts(fleet, ttl=DYING_TTL, reap=4)
    begin = time.monotonic()
    cluster.import_resources(hosts)
    import_seconds = time.monotonic() - begin
    leader.call("PUT", "/srv/s0/web-hooks/hook", {"name": "hook", "endpoint": f"http://127.0.0.1:{receiver.port}/"})
    polls = trial.start(templates(cluster.ports, cluster.token, build.is_baseline, services))
    is_steady = become_steady([polls], begin + DYING_TTL - time.monotonic())
    is_steady &= wait_until(
        lambda: all(node.metrics()["nesoi_hosts_with_ttl"] >= fleet.count for node in cluster.nodes),
        begin + DYING_TTL - time.monotonic(), pause=0.3)
    written_at = datetime.fromisoformat(leader.call("GET", fleet.path(0))["updated_at"] + "+00:00").timestamp()
    time.sleep(max(written_at + DYING_TTL - 0.2 - time.time(), 0))
    pings.take()
    meter = Meter(cluster.nodes)
    wait_until(lambda: leader.metrics()["nesoi_hosts_with_ttl"] <= REAL_INSTANCES, 15, pause=1)
    usages, probe = meter.read(), pings.take()
    cluster.check_alive()
    return (latency_figures(probe) | usage_figures(usages) | expiry_figures(expiries.take(), 3)
            | {"seconds": meter.seconds, "seconds of the import": import_seconds, "was steady": is_steady,
               "hosts not yet reaped": leader.metrics()["nesoi_hosts_with_ttl"] - REAL_INSTANCES}
            | generator_figures([polls.take()]))


def floor_wakes(trial: Trial, build: Build) -> Figures:
    """The hosts expire evenly within three seconds, as those of instances do."""
    cluster = trial.cluster(build)
    node, fleet = cluster.nodes[-1], Fleet(trial.sized(10_000), "shop")
    node.call("PUT", "/policies/shop", {"name": "shop", "covers": "/srv/shop", "floor": "50%"})
    paths = [fleet.path(number) for number in range(fleet.count)]
    # The second write shows that they were alive at the same time.
    cluster.import_resources({path: {"name": path.rpartition("/")[2], "endpoints": {}} for path in paths})
    cluster.import_resources({
        path: {"name": path.rpartition("/")[2], "endpoints": {}, "ttl": round(DYING_TTL + 3 * number / fleet.count, 4)}
        for number, path in enumerate(paths)})
    require("the node has all hosts", lambda: len(node.call("GET", "/srv/shop?alive=true")) == fleet.count, 10)
    node.fields = {**node.fields, "Prefer": "wait=30"}
    hosts: dict[str, dict[str, object]] = {}
    state, sizes = "", []
    while sum("nesoi_held" in host for host in hosts.values()) < fleet.count:
        node.fields["If-None-Match"] = f'"{state}"'
        difference = node.call("GET", f"/srv/shop?alive=true&since={state}")
        known = hosts if difference["since"] else {}
        hosts = {name: host for name, host in (known | difference["hosts"]).items() if host}
        state = difference["state"]
        sizes.append(len(hosts))
    return {"wakes": len(sizes) - 1, "largest share missing": 1 - min(sizes) / fleet.count}

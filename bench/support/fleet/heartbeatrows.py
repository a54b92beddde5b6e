# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What heartbeats cost, and how followers delay them: in Nesoi, etcd and Consul."""

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from support.fleet.cluster import Build, Cluster
from support.fleet.followers import BlockingQuery, Followers, templates
from support.fleet.heartbeats import PROBE, Fleet
from support.fleet.instances import Instances
from support.fleet.meter import Figures, Meter, generator_figures, latency_figures, usage_figures
from support.fleet.observers import Expiries, expiry_figures
from support.fleet.peers import Leases, Sessions, Watches, fill_catalog, running_peer
from support.fleet.trial import Trial, become_steady
from support.fleet.workers import Load, Tally, Worker
from support.servers import Consul, EtcdV3, Server

FOLLOWED = "big"
TEMPLATE = "{{#srv/big:http}}server {{address}}:{{port}};\n{{/srv/big:http}}"


@dataclass(frozen=True)
class Peer:
    kind: type[EtcdV3] | type[Consul]
    program: str
    is_spread: bool = False  # Otherwise all heartbeats go to the leader, which is cheaper.


@dataclass(frozen=True)
class System:
    """Three running servers, and how to load them."""

    servers: Sequence[Server]
    heartbeats: Callable[[Fleet], Load]
    followers: Callable[[int], Load]  # of FOLLOWED
    cluster: Cluster | None = None  # Only for Nesoi
    expiries: Worker | None = None

    def count_expiries(self, tallies: list[Tally]) -> Figures:
        """A peer reports an expiry in its response to the next heartbeat."""
        if self.cluster and self.expiries:
            self.cluster.check_alive()
            return expiry_figures(self.expiries.take(), len(self.servers))
        return {"false expiries, emulated": sum(tally.counts["expired"] for tally in tallies)}


def start_system(trial: Trial, contender: Build | Peer) -> System:
    if isinstance(contender, Build):
        cluster = trial.cluster(contender)
        return System(cluster.nodes, lambda fleet: Instances(cluster, fleet),
                      lambda count: templates(cluster.ports, cluster.token, cluster.build.is_baseline,
                                              [FOLLOWED] * count),
                      cluster, trial.start(Expiries(cluster)))
    servers = trial.stack.enter_context(running_peer(contender.kind, contender.program, trial.folder))
    ports = [server.port for server in servers]
    targets = ports if contender.is_spread else ports[:1]
    if contender.kind is EtcdV3:
        return System(servers, lambda fleet: Leases(targets, fleet), lambda count: Watches(ports, FOLLOWED, count))
    url = f"/v1/health/service/{FOLLOWED}?passing&stale"
    return System(servers, lambda fleet: Sessions(targets, fleet),
                  lambda count: Followers(count, lambda load, number: BlockingQuery(load, ports, "", url, 1, number)))


def measure_heartbeats(trial: Trial, contender: Build | Peer, total: int, seconds: float, join_limit: float) -> Figures:
    """total: the number of emulated instances, including those of the probe."""
    system = start_system(trial, contender)
    if system.cluster:
        system.cluster.start_instances("jobs")
    fleet = Fleet(trial.sized(total - PROBE.count))
    if isinstance(contender, Peer):  # Peers register slowly, so a fifth of the instances send at the same rate.
        fleet = Fleet(fleet.count // 5, heartbeats_per_ttl=15)
    workers = [trial.start(system.heartbeats(part)) for part in (fleet, PROBE)]
    is_steady = become_steady(workers, join_limit)
    time.sleep(1)  # Until the nodes have written and passed on the last registrations
    early = [worker.take() for worker in workers]
    meter = Meter(system.servers, has_traffic=True)
    for worker in workers:
        worker.take()
    time.sleep(trial.seconds(seconds))
    tallies = [worker.take() for worker in workers]
    usages = meter.read()
    rate = sum(tally.counts["heartbeats"] / tally.seconds for tally in tallies)
    written = max(usage.written for usage in usages)
    figures = {"µs each": sum(usage.cores for usage in usages) / rate * 1e6, "disk kB each": written / rate / 1e3,
               "heartbeats/s": rate, "due/s": fleet.rate + PROBE.rate, "was steady": is_steady,
               "cores of the busiest": max(usage.cores for usage in usages), "disk kB/s": written / 1e3}
    if system.cluster:
        figures |= {"keep-alives/s": sum(tally.counts["keep-alives"] / tally.seconds for tally in tallies),
                    "traffic MB/s": max(usage.traffic for usage in usages) / 1e6}
    return (figures | usage_figures(usages) | latency_figures(tallies[1]) | system.count_expiries(early + tallies)
            | generator_figures(tallies))


def disk(trial: Trial, contender: Build | Peer) -> Figures:
    return measure_heartbeats(trial, contender, 1000, 10 if isinstance(contender, Build) else 4, 10)


def processor_time(trial: Trial, contender: Build | Peer) -> Figures:
    return measure_heartbeats(trial, contender, 16_667, 7, 20)


def followers(trial: Trial, contender: Build | Peer) -> Figures:
    system = start_system(trial, contender)
    fleet, count = Fleet(trial.sized(5000), FOLLOWED, changes=5), trial.sized(2000)
    if system.cluster:
        system.cluster.start_instances("jobs", "--elect")
        (system.cluster.folder / "template").write_text(TEMPLATE)
        system.cluster.start_instances("proxies", "--template", "template={}.conf", count=2)
    elif isinstance(system.servers[0], Consul):
        fill_catalog(system.servers[0], fleet)
    workers = [trial.start(system.heartbeats(part)) for part in (fleet, PROBE)]
    is_steady = become_steady(workers, 15)
    early = [worker.take() for worker in workers]
    polls = trial.start(system.followers(count))
    become_steady([polls], 5)
    time.sleep(1)
    early += [worker.take() for worker in (*workers, polls)]
    meter = Meter(system.servers)
    time.sleep(trial.seconds(10))
    beats, probe, updates = tallies = [worker.take() for worker in (*workers, polls)]
    figures = {"heartbeats/s": beats.counts["heartbeats"] / beats.seconds, "due/s": fleet.rate,
               "was steady": is_steady and polls.is_ready(), "p99 ms while followers start": early[3].milliseconds(99),
               "updates/s of a follower": updates.counts["updates"] / updates.seconds / count,
               "MB/s to followers": updates.received / updates.seconds / 1e6,
               "refused polls": updates.counts["refused polls"]} | usage_figures(meter.read())
    polls.stop()
    time.sleep(2)  # The news of an expiry may wait in the same queues.
    late = [worker.take() for worker in workers]
    return (latency_figures(probe) | figures | system.count_expiries(early + tallies + late)
            | generator_figures(tallies))

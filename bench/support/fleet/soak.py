# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Three nodes carry a large fleet, its followers and a rollout, while the leader is killed and returns."""

import time
from collections import Counter

from support.fleet.cluster import Build, Cluster
from support.fleet.followers import templates
from support.fleet.heartbeats import DEFAULT_TTL, PROBE, SERVICE_SIZE, Fleet
from support.fleet.instances import Instances
from support.fleet.meter import Figures, Meter, doubts, generator_figures, latency_figures, rounded
from support.fleet.observers import Expiries
from support.fleet.rollouts import SERVICE, rollout_figures, start_rollout, start_service
from support.fleet.trial import Trial, become_steady
from support.fleet.workers import Worker
from support.progress import Progress

# Shares of the duration. The rollout has three steps, so it is still running when the leader returns.
PHASES = {"steady": 0.3, "rollout": 0.15, "leader killed": 0.15, "leader back": 0.4}
BAKE = 0.12
FOLLOWERS = 1 / 30  # for each instance
CHANGES = 5  # a second


class Soak:
    def __init__(self, instances: int, seconds: float, progress: Progress):
        self.phases: dict[str, Figures] = {}
        self.nodes: dict[str, dict[int, Figures]] = {}  # by phase and node
        self._instances, self._seconds, self._progress = instances, seconds, progress
        self._expiries: Counter[str] = Counter()

    def measure(self, trial: Trial, build: Build) -> Figures:
        cluster = trial.cluster(build)
        watcher = trial.start(Expiries(cluster))
        workers = self._start_fleet(trial, cluster)
        is_steady = become_steady(workers, 90)
        self._expiries += watcher.take().counts
        at_start = sum(count for key, count in self._expiries.items() if not key.startswith("gaps"))
        leader = cluster.leader()
        for phase, share in PHASES.items():
            end = time.monotonic() + share * self._seconds
            if phase == "rollout":
                start_rollout(cluster, bake=max(round(BAKE * self._seconds), 1))
            elif phase == "leader killed":
                leader = cluster.leader()
                leader.kill()
            elif phase == "leader back":
                leader.start()
            self._run_phase(phase, end, cluster, workers, watcher)
        totals = {kind: sum(self._expiries[f"{kind} {node}"] for node in range(3)) for kind in ("emulated", "real")}
        listed = max(figures["expired at once"] for nodes in self.nodes.values() for figures in nodes.values())
        return {"false expiries, emulated": totals["emulated"], "false expiries, real": totals["real"],
                "of these, while the fleet started": at_start, "expired at once": listed, "was steady": is_steady,
                "killed node": cluster.nodes.index(leader) + 1} | rollout_figures(cluster)

    def print(self) -> None:
        """Prints the phases that were finished."""
        _print_rows("Phase", list(self.phases.items()))
        _print_rows("Phase and node", [(f"{phase}, node {node + 1}", figures) for phase, nodes in self.nodes.items()
                                       for node, figures in nodes.items()])
        for phase, figures in self.phases.items():
            for doubt in doubts(figures | {"failed probes": 0}):  # Probes fail on the killed node.
                print(f"- {phase}: **{doubt}**")

    def _start_fleet(self, trial: Trial, cluster: Cluster) -> list[Worker]:
        """A third of the instances take part in the rollout. The probe is the last worker."""
        participants = self._instances // 3
        others = Fleet(self._instances - participants - PROBE.count, changes=CHANGES)
        cluster.start_instances("jobs", "--elect")
        (cluster.folder / "template").write_text("{{#srv/s0:http}}server {{address}}:{{port}};\n{{/srv/s0:http}}")
        cluster.start_instances("proxies", "--template", "template={}.conf", count=2)
        workers = [trial.start(Instances(cluster, others))]
        become_steady(workers, 60)
        workers += start_service(trial.stack, cluster, participants, DEFAULT_TTL)
        become_steady(workers, 60)
        services = [SERVICE if number % 100 == 0 else f"s{number % (others.count // SERVICE_SIZE)}"
                    for number in range(round(self._instances * FOLLOWERS))]
        workers.append(trial.start(templates(cluster.ports, cluster.token, cluster.build.is_baseline, services)))
        return [*workers, trial.start(Instances(cluster, PROBE))]

    def _run_phase(self, phase: str, end: float, cluster: Cluster, workers: list[Worker], watcher: Worker) -> None:
        """The first phase begins with fresh tallies. Later ones include what happened since the phase before."""
        running = {number: node for number, node in enumerate(cluster.nodes) if node.is_started}
        for worker in [] if self.phases else workers:
            worker.take()
        meter = Meter(list(running.values()), has_traffic=True)
        expired = dict.fromkeys(running, 0.0)
        while time.monotonic() < end:  # A node that has just started has no events for hosts that it loads as expired.
            cluster.check_alive()
            for number, node in running.items():
                expired[number] = max(expired[number], node.metrics()["nesoi_hosts_expired"])
            time.sleep(1)
        tallies, events = [worker.take() for worker in workers], watcher.take().counts
        self._expiries += events
        self.nodes[phase] = {
            number: {"cores": usage.cores, "peak MB": usage.memory / 1e6, "disk kB/s": usage.written / 1e3,
                     "traffic MB/s": usage.traffic / 1e6, "expiries, emulated": events[f"emulated {number}"],
                     "expiries, real": events[f"real {number}"], "expired at once": expired[number],
                     "gaps in events": events[f"gaps {number}"]}
            for number, usage in zip(running, meter.read())}
        self.phases[phase] = {
            "seconds": meter.seconds, "due/s": self._instances * 3 / DEFAULT_TTL,
            **{f"{name}/s": sum(tally.counts[name] / tally.seconds for tally in tallies)
               for name in ("heartbeats", "keep-alives")},
            **latency_figures(tallies[-1]), "refused polls": sum(tally.counts["refused polls"] for tally in tallies),
            **generator_figures(tallies), "cores of all generators": sum(tally.cores for tally in tallies)}
        self._progress.note(f"{phase}: p99 {rounded(self.phases[phase]['p99 ms'])} ms; "
                            f"{sum(expired.values()):.0f} hosts expired at once")


def _print_rows(title: str, rows: list[tuple[str, Figures]]) -> None:
    names = list(rows[0][1]) if rows else []
    print(f"| {' | '.join([title, *names])} |\n|---|{'---:|' * len(names)}")
    for name, figures in rows:
        print(f"| {' | '.join([name, *map(rounded, figures.values())])} |")
    print()

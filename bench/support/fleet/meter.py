# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What servers and loads have used in a period."""

import time
from collections.abc import Sequence
from dataclasses import dataclass

from support.fleet.cluster import Node
from support.fleet.workers import Tally
from support.servers import Server

Figures = dict[str, float]  # by a name that the output shows

SENT = "nesoi_http_sent_bytes_total"
GOSSIPED = "nesoi_gossip_sent_bytes_total"
TRAFFIC = (SENT, "nesoi_http_received_bytes_total", GOSSIPED, "nesoi_gossip_received_bytes_total")
MAX_LAG = 0.5  # seconds
MAX_CORES = 0.8


@dataclass(frozen=True)
class Usage:
    """Of one server. All but the memory is per second."""

    cores: float
    memory: int  # bytes, the peak
    written: float  # bytes to the disk
    sent: float  # bytes to clients, only for a node of Nesoi
    gossiped: float  # bytes to other nodes
    traffic: float  # bytes in both directions, with clients and other nodes


class Meter:
    """Measures from its creation on. Asking for the metrics lies outside the period of the processor time."""

    def __init__(self, servers: Sequence[Server], has_traffic: bool = False):
        self._servers = servers
        self._has_traffic = has_traffic
        self._metrics = self._read_metrics()
        for server in servers:
            server.reset_peak()
        self._begin = time.monotonic()
        self._counters = self._read_counters()
        self.seconds = 0.0

    def read(self) -> list[Usage]:
        for server in self._servers:
            server.check_alive()
        counters, self.seconds = self._read_counters(), time.monotonic() - self._begin
        usages = []
        for server, old, new, before, after in zip(self._servers, self._counters, counters, self._metrics,
                                                   self._read_metrics()):
            growth = {name: after.get(name, 0) - before.get(name, 0) for name in TRAFFIC}
            growth[SENT] -= before.get("size", 0)
            usages.append(Usage((new[0] - old[0]) / self.seconds, server.resident_bytes("VmHWM"),
                                (new[1] - old[1]) / self.seconds, growth[SENT] / self.seconds,
                                growth[GOSSIPED] / self.seconds, sum(growth.values()) / self.seconds))
        return usages

    def _read_counters(self) -> list[tuple[float, int]]:
        return [(server.cpu_seconds(), server.written_bytes()) for server in self._servers]

    def _read_metrics(self) -> list[dict[str, float]]:
        return [server.metrics() if self._has_traffic and isinstance(server, Node) else {} for server in self._servers]


def usage_figures(usages: list[Usage]) -> Figures:
    return {"cores": sum(usage.cores for usage in usages), "peak MB": max(usage.memory for usage in usages) / 1e6}


def latency_figures(tally: Tally) -> Figures:
    return {"p50 ms": tally.milliseconds(50), "p99 ms": tally.milliseconds(99), "max ms": tally.milliseconds(100),
            "failed probes": tally.counts["failed"]}


def generator_figures(tallies: Sequence[Tally]) -> Figures:
    """Returns those of the busiest process."""
    return {"generator cores": max(tally.cores for tally in tallies),
            "generator lag s": max(tally.lag for tally in tallies),
            "waits for a connection": sum(tally.counts["waited for a connection"] for tally in tallies)}


def doubts(figures: Figures) -> list[str]:
    """Returns the reasons why these figures may not describe the intended load."""
    found = []
    if figures.get("generator cores", 0) > MAX_CORES or figures.get("generator lag s", 0) > MAX_LAG:
        found.append("the generator was a bottleneck")
    if figures.get("heartbeats/s", 0) < 0.95 * figures.get("due/s", 0):
        found.append(f"only {figures['heartbeats/s']:,.0f} of {figures['due/s']:,.0f} heartbeats a second were done")
    if figures.get("waits for a connection", 0):
        found.append("heartbeats have waited in the generator, because all its connections were waiting")
    if figures.get("was steady", 1) == 0:
        found.append("the load had not reached its steady state")
    if figures.get("recovered", 1) == 0:
        found.append("heartbeats were still late at the end")
    if figures.get("gaps in events", 0):
        found.append("an event stream had gaps, so there may be more expiries")
    if figures.get("failed probes", 0):
        found.append("probes have failed")
    return found


def describe(figures: Figures) -> str:
    return "; ".join(f"{name} {rounded(value)}" for name, value in figures.items())


def rounded(value: float) -> str:
    """Keeps three digits, without an exponent."""
    return f"{value:,.0f}" if abs(value) >= 100 else f"{round(value, 4):.3g}"

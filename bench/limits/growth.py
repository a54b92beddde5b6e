#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Compares the leader's processor time for jobs with secrets and rollouts, with 500 and with 5,000 applications.

It uses the nesoi that was built with nesoid: ../client/nesoi from its folder.
"""

import sys
import tempfile
from collections.abc import Callable
from contextlib import nullcontext
from pathlib import Path
from statistics import median

from support.api import Request
from support.commandline import main
from support.fleet.cluster import Build, Cluster, require
from support.measure import busy_cores
from support.servers import BenchError

MAX_RATIO = 2  # of the time for one item of a job
READS = 500
SIZES = 500, 5000


def make_config(secret: str) -> dict[str, str]:
    return {"password": f"nesoi-secret({secret})"} | {f"key-{number}": f"value {number}" for number in range(20)}


class Jobs:
    """Fills a cluster. Each job returns the number of its items."""

    def __init__(self, cluster: Cluster, size: int):
        self._cluster = cluster
        self._leader = cluster.leader()
        self._rotated = [f"rotated-{number}" for number in range(size // 25)]
        self._protected = [f"protected-{number}" for number in range(size * 2 // 5)]
        others = [f"other-{number}" for number in range(size - len(self._rotated) - len(self._protected))]
        for secret in "rotated", "kept", "unused":
            self._store_secret(secret)
        for secret, names in ("rotated", self._rotated), ("kept", self._protected + others):
            cluster.import_resources({f"/app/{name}": {"name": name, "config": make_config(secret)} for name in names})
        applications = self._leader.call("GET", "/app")
        instance = {"endpoints": {}, "ttl": 3600, "nesoi_rollout": 1, "nesoi_turns": 1, "nesoi_secrets": 1}
        cluster.import_resources({
            f"/srv/{name}/{host}": instance | {"name": host,
                                               "using": {f"/app/{name}": applications[name]["updated_at"]}}
            for name in self._rotated + self._protected for host in ("one", "two")})
        self._leader.call("PUT", "/policies/prod", {"name": "prod", "covers": "/app/protected-*", "approvals": 1})
        self._store_secret("rotated")

    def measure(self, job: Callable[[], int]) -> tuple[int, float]:
        """Returns the number of items, and the seconds of processor time."""
        require("the nodes have the same hosts",
                lambda: len({node.ask(Request("GET", "/srv")) for node in self._cluster.nodes}) == 1, 60)
        before = self._leader.cpu_seconds()
        return job(), self._leader.cpu_seconds() - before

    def read_unused_secret(self) -> int:
        for _ in range(READS):
            self._leader.call("GET", "/secrets/unused")
        return READS

    def rotate(self) -> int:
        client = self._cluster.start_client("secret", "rotate", "rotated", "--to", "latest", "--no-wait", "--timeout",
                                            "3600", "--node", f"http://{self._leader.host}")
        if client.wait() != 0:
            raise BenchError(f"The rotation has failed:\n{(self._cluster.folder / 'clients.log').read_text()[-500:]}")
        return len(self._rotated)

    def propose(self) -> int:
        for name in self._protected:
            proposal = self._leader.call("POST", f"/app/{name}/rollout", make_config("kept") | {"a": "b"})
            if proposal["state"] != "waiting":
                raise BenchError(f"The change of {name} does not wait for an approval.")
        return len(self._protected)

    def _store_secret(self, name: str) -> None:
        self._leader.ask(Request("PUT", f"/secrets/{name}?copies=3", b"value", "text/plain"))


def measure_jobs(build: Build, work: Path, size: int) -> dict[str, tuple[int, float]]:
    cluster = Cluster(build, Path(tempfile.mkdtemp(dir=work), "nesoi"))
    cluster.add_secrets_key()
    with cluster:
        jobs = Jobs(cluster, size)
        return {"`GET /secrets/NAME` of an unused secret": jobs.measure(jobs.read_unused_secret),
                "applications in `secret rotate --no-wait`": jobs.measure(jobs.rotate),
                "proposals": jobs.measure(jobs.propose)}


def show_rows(build: Build, work: Path, count: int, state: str) -> bool:
    with busy_cores() if state == "busy" else nullcontext():
        rounds = [[measure_jobs(build, work, size) for size in SIZES] for _ in range(count)]
    ratios: list[float] = []
    for job in rounds[0][0]:
        (few, small), (many, large) = ((results[0][job][0], median(result[job][1] for result in results))
                                       for results in zip(*rounds))
        ratios.append(large / many / (small / few))
        print(f"| {job} | {state} | {few:,} in {small:.2f} s | {many:,} in {large:.2f} s | {ratios[-1]:.1f} | "
              f"≤ {MAX_RATIO}{'' if ratios[-1] <= MAX_RATIO else ': MISSED'} |", flush=True)
    return max(ratios) <= MAX_RATIO


def run(nesoid: str, work: Path, is_quick: bool) -> bool:
    print(f"| Job | Machine | With {SIZES[0]:,} applications | With {SIZES[1]:,} | Ratio for one item | Must |")
    print("|---|---|---:|---:|---:|---|")
    results = [show_rows(Build.of(nesoid), work, 1 if is_quick else 3, state) for state in ("idle", "busy")]
    return all(results)


if __name__ == "__main__":
    sys.exit(main(__doc__, run, [], ("nesoi",)))

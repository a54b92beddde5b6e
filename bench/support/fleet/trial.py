# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""One measurement of one system: its settings, and the limits that keep its failure from the others."""

import shutil
import signal
import tempfile
import time
import traceback
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from support.fleet.cluster import Build, Cluster, wait_until
from support.fleet.meter import Figures, describe, doubts
from support.fleet.workers import Load, Worker
from support.progress import Progress
from support.servers import BenchError


@dataclass(frozen=True)
class Trial:
    """All that it starts is stopped at its end."""

    stack: ExitStack
    folder: Path
    scale: float

    def sized(self, count: int) -> int:
        return max(round(count * self.scale), 2)

    def seconds(self, seconds: float) -> float:
        """A trial at a small scale only shows that everything works, so it is short."""
        return seconds if self.scale >= 1 else min(seconds, 4)

    def cluster(self, build: Build, size: int = 3, has_dns: bool = False) -> Cluster:
        return self.stack.enter_context(Cluster(build, Path(tempfile.mkdtemp(dir=self.folder), "nesoi"), size, has_dns))

    def start(self, load: Load) -> Worker:
        return self.stack.enter_context(Worker(load))


def become_steady(workers: list[Worker], seconds: float) -> bool:
    return wait_until(lambda: all(worker.is_ready() for worker in workers), seconds)


class _Overdue(Exception):
    """Is no OSError, so that no retry swallows it."""


def attempt(title: str, measure: Callable[[Trial], Figures], work: Path, scale: float, limit: float,
            progress: Progress) -> Figures | str:
    """Returns the figures, or why there are none. limit: seconds."""
    def give_up(*_arguments: object) -> None:
        raise _Overdue(f"It has not finished within {limit:.0f} s.")

    progress.begin(title)
    folder, begin = Path(tempfile.mkdtemp(dir=work)), time.monotonic()
    signal.signal(signal.SIGALRM, give_up)
    try:
        with ExitStack() as stack:
            try:
                signal.setitimer(signal.ITIMER_REAL, limit)
                figures = measure(Trial(stack, folder, scale))
            finally:
                signal.setitimer(signal.ITIMER_REAL, 0)
    except Exception as error:
        progress.end(f"FAILED: {error if isinstance(error, (BenchError, _Overdue)) else traceback.format_exc()}")
        return (str(error) or repr(error)).splitlines()[0]
    finally:
        shutil.rmtree(folder, ignore_errors=True)
    progress.end("; ".join([f"{time.monotonic() - begin:.0f} s", describe(figures), *doubts(figures)]))
    return figures

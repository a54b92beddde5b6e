# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs each load in a process of its own, so that the queue of one does not count in the latency of another."""

import gc
import multiprocessing
import signal
import time
from collections import Counter
from dataclasses import dataclass, field
from multiprocessing.connection import Connection as Pipe
from typing import Any, Self

from support.clusters import percentile
from support.fleet.wire import Loop
from support.servers import BenchError

REPLY_LIMIT = 15.0  # seconds


@dataclass
class Tally:
    """What a load has seen in one period."""

    counts: Counter[str] = field(default_factory=Counter)
    latencies: list[float] = field(default_factory=list)  # seconds
    seconds: float = 0
    cores: float = 0  # of the load's own process
    lag: float = 0  # seconds by which it fell behind its schedule at worst
    received: int = 0  # bytes

    def milliseconds(self, percent: int) -> float:
        if not self.latencies:
            raise BenchError("A probe has sent no request.")
        return percentile(self.latencies, percent) * 1e3


class Load:
    """Is created in the main process, and started in a worker."""

    min_round = 0.001  # seconds
    tls_group = ""  # With one of tlswire.GROUPS, its connections use TLS.
    loop: Loop

    def __init__(self) -> None:
        self.tally = Tally()

    def start(self) -> None:
        raise NotImplementedError

    def is_ready(self) -> bool:
        """Returns whether it has reached its steady state."""
        return True

    def take(self) -> Tally:
        tally, self.tally = self.tally, Tally()
        return tally


class Worker:
    """Use as a context manager: the load runs inside."""

    def __init__(self, load: Load):
        self._name = type(load).__name__
        self._pipe, self._other_end = multiprocessing.Pipe()
        self._process = multiprocessing.get_context("fork").Process(target=self._serve, args=(load,), daemon=True)

    def take(self) -> Tally:
        """Returns what has happened since the last call."""
        tally: Tally = self._ask("take")
        return tally

    def is_ready(self) -> bool:
        return bool(self._ask("is ready"))

    def stop(self) -> None:
        self._process.kill()
        self._process.join()

    def __enter__(self) -> Self:
        self._process.start()
        self._other_end.close()
        return self

    def __exit__(self, *_exception: object) -> None:
        self.stop()

    def _ask(self, question: str) -> Any:
        try:
            self._pipe.send(question)
            if self._pipe.poll(REPLY_LIMIT):
                return self._pipe.recv()
        except (EOFError, ConnectionError):
            raise BenchError(f"The process of {self._name} has crashed.") from None
        raise BenchError(f"The process of {self._name} has not responded for {REPLY_LIMIT:.0f} s.")

    def _serve(self, load: Load) -> None:
        self._pipe.close()
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # The main process stops it.
        gc.disable()  # Its pauses would count as latency.
        load.loop = Loop(load.min_round, load.tls_group)
        load.start()
        load.loop.watch(self._other_end.fileno(), _Reporter(load, self._other_end).reply)
        load.loop.run()


class _Reporter:
    def __init__(self, load: Load, pipe: Pipe):
        self._load, self._pipe = load, pipe
        self._since, self._cpu = time.monotonic(), time.process_time()

    def reply(self) -> None:
        self._pipe.send(self._take() if self._pipe.recv() == "take" else self._load.is_ready())

    def _take(self) -> Tally:
        tally, loop = self._load.take(), self._load.loop
        now, cpu = time.monotonic(), time.process_time()
        tally.seconds = now - self._since
        tally.cores = (cpu - self._cpu) / tally.seconds
        tally.lag, tally.received = loop.lag, loop.received
        self._since, self._cpu, loop.lag, loop.received = now, cpu, 0, 0
        return tally

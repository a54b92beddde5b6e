# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures exports, imports, other large responses, backups and restores.

For each it notes the time, the peak of the server's memory, and how long another client waits for a small document.
"""

import base64
import functools
import json
import os
import shutil
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, replace
from datetime import datetime, timezone
from pathlib import Path

from support.api import Request
from support.clusters import Numbers, percentile
from support.documents import application, compact, stored
from support.measure import KeptConnection, busy_cores, load
from support.progress import Progress
from support.servers import BenchError, Consul, Nesoid, Server

KINDS = (Nesoid.key, Consul.key)
STATES = ("idle", "busy")
EXPORTS_AT_ONCE = 10
MEMORY_LIMIT = 512_000_000  # bytes
PROBE_INTERVAL = 0.002  # seconds
TIME_LIMIT = 600  # seconds, for one command
LOAD_BATCH = 50_000  # documents
MARK = b'"setting"'  # Each document has it once.
CONSUL_MARK = b'"key"'


@dataclass(frozen=True)
class Data:
    key: str
    count: int
    size: int  # bytes of a stored document

    @property
    def title(self) -> str:
        return f"{self.count:,} applications of {self.size:,} bytes"

    def names(self) -> list[str]:
        return [f"app{number:07}" for number in range(self.count)]

    def texts(self, printer: Callable[[dict[str, object]], str]) -> Iterator[tuple[str, str]]:
        """Returns the paths and texts."""
        text = printer(application("app0000000", self.size, stored))
        return ((f"app/{name}", text.replace("app0000000", name)) for name in self.names())


LARGE = Data("large", 2_000, 100_000)
MILLION = Data("million", 1_000_000, 250)


class BackupNode(Nesoid):
    """Its command line can differ at each start."""

    def __init__(self, program: str, folder: Path):
        super().__init__(program, folder)
        self.wrapper: list[str] = []
        self.options: list[str] = []

    def command(self) -> list[str]:
        return [*self.wrapper, *super().command(), *self.options]


@functools.cache
def memory_limiter() -> tuple[str, list[str]]:
    """Returns how MEMORY_LIMIT is enforced here, and the beginning of a command line for this."""
    scope = ["systemd-run", *(["--user"] if os.geteuid() else []), "--scope", "--quiet",
             f"--property=MemoryMax={MEMORY_LIMIT}", "--property=MemorySwapMax=0"]
    if Path("/run/systemd/system").is_dir():
        script = 'cat "/sys/fs/cgroup$(sed -n s/^0:://p /proc/self/cgroup)/memory.max"'
        limit = subprocess.run([*scope, "sh", "-c", script], capture_output=True, text=True, check=False).stdout
        if limit.strip().isdigit():
            return "a cgroup", scope
    return "`prlimit --data`", ["prlimit", f"--data={MEMORY_LIMIT}"]


def backup_steps(programs: dict[str, str], states: tuple[str, ...]) -> int:
    nesoid = 2 * 4 * len(states) + 3
    consul = 6
    return nesoid * (Nesoid.key in programs) + consul * (Consul.key in programs)


def measure_backups(programs: dict[str, str], work: Path, states: tuple[str, ...], progress: Progress,
                    is_quick: bool) -> dict[str, dict[str, Numbers]]:
    """Returns numbers such as "export-idle-time" by the title of the data, and by server."""
    results: dict[str, dict[str, Numbers]] = {}
    for full in (LARGE, MILLION):
        data = replace(full, count=full.count // 20) if is_quick else full
        for key, steps in ((Nesoid.key, _measure_nesoid), (Consul.key, _measure_consul)):
            if key in programs:
                work.mkdir()
                run = Run(programs[key], work, data, states, progress, {})
                steps(run)
                results.setdefault(data.title, {})[key] = run.numbers
                shutil.rmtree(work)
    return results


@dataclass(frozen=True)
class Run:
    """Measures one server with one kind of data."""

    program: str
    work: Path
    data: Data
    states: tuple[str, ...]
    progress: Progress
    numbers: Numbers

    def measure(self, server: Server, name: str, state: str, resident: int, action: Callable[[], object]) -> None:
        """resident: the bytes that do not count as memory of the action."""
        self.progress.begin(f"{self.data.title}, {name}, {state} machine: {server.title}")
        os.sync()
        stop = threading.Event()
        with _machine(state), KeptConnection(server) as connection, ThreadPoolExecutor() as pool:
            request = server.api.get("app/small")
            connection.ask(request)
            server.reset_peak()
            waits = pool.submit(_probe, connection, request, stop)
            begin = time.perf_counter()
            try:
                action()
                seconds = time.perf_counter() - begin
            finally:
                stop.set()
        p99 = percentile(waits.result(), 99)
        self.numbers.update({f"{name}-{state}-time": seconds, f"{name}-{state}-p99": p99,
                             f"{name}-{state}-memory": max(0, server.resident_bytes("VmHWM") - resident)})
        self.progress.end(f"{seconds:.2f} s, small GET p99 {p99 * 1e3:.1f} ms")

    def restart_after_import(self, server: Server, state: str) -> int:
        """Returns the memory that the server needs for its data, and subtracts it from that of the import."""
        server.stop()
        server.start()
        resident = self.numbers[f"data-{state}-memory"] = server.resident_bytes()
        self.numbers[f"import-{state}-memory"] = max(0, self.numbers[f"import-{state}-memory"] - resident)
        return resident

    def expect_all(self, server: Server, file: Path, mark: bytes) -> None:
        """Checks that a file has each document, and the small one."""
        count = file.read_bytes().count(mark)
        if count != self.data.count + 1:
            raise BenchError(f"{server.title} has returned {count:,} of {self.data.count + 1:,} documents.")


def _machine(state: str) -> AbstractContextManager[None]:
    return busy_cores() if state == "busy" else nullcontext()


def _probe(connection: KeptConnection, request: Request, stop: threading.Event) -> list[float]:
    """Returns the seconds that requests take. A slow one also counts for those that were due meanwhile."""
    waits: list[float] = []
    while not waits or not stop.wait(PROBE_INTERVAL):
        begin = time.perf_counter()
        connection.ask(request)
        wait = time.perf_counter() - begin
        waits += [wait - missed * PROBE_INTERVAL for missed in range(1 + int(wait / PROBE_INTERVAL))]
    return waits


def _put_small(server: Server) -> None:
    server.ask(server.api.put("app/small", compact(application("small", 200, stored))))


def _execute(output: Path, *command: object) -> None:
    with output.open("wb") as file:
        result = subprocess.run([str(word) for word in command], stdout=file, stderr=subprocess.PIPE, text=True,
                                timeout=TIME_LIMIT, check=False)
    if result.returncode != 0:
        with output.open(errors="replace") as file:
            raise BenchError(f"`{' '.join(map(str, command))}` has failed: {result.stderr}{file.read(500)}")


def _curl(node: Server, path: str, *options: object) -> list[str]:
    return ["curl", "--disable", "--noproxy", "*", "--silent", "--show-error", "--max-time", str(TIME_LIMIT),
            *map(str, options), f"http://{node.host}{path}"]


def _download(node: Server, path: str, output: Path) -> None:
    _execute(output, *_curl(node, path, "--fail-with-body"))


def _upload(node: Server, path: str, file: Path, output: Path) -> None:
    _execute(output, *_curl(node, path, "--fail-with-body", "--request", "POST", "--upload-file", file))


def _measure_nesoid(run: Run) -> None:
    file, output = run.work / "import.json", run.work / "output"
    with file.open("w") as text:
        text.write('{"nesoi_export": 1, "resources": {')
        text.writelines(f'{"," if number else ""}\n"/{path}": {document}'
                        for number, (path, document) in enumerate(run.data.texts(compact)))
        text.write("}}\n")
    sizes = {}
    for state in run.states:
        with BackupNode(run.program, run.work / state) as node:
            _put_small(node)
            run.measure(node, "import", state, 0, lambda: _upload(node, "/import", file, output))
            resident = run.restart_after_import(node, state)
            now = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
            for name, path in (("export", "/export"), ("collection", "/app"), ("history", f"/history?at={now}")):
                run.measure(node, name, state, resident, functools.partial(_download, node, path, output))
                run.expect_all(node, output, MARK)
                sizes[name] = output.stat().st_size
    if run.data.key != LARGE.key:
        return
    _export_at_once(run, node, sizes["export"])
    backup = _back_up(run, node)
    with Nesoid(run.program, run.work / "restored") as empty:
        _put_small(empty)
        run.measure(empty, "restore", "idle", resident, lambda: _upload(empty, "/restore", backup, output))
        _download(empty, "/export", output)
        run.expect_all(empty, output, MARK)


def _export_at_once(run: Run, node: BackupNode, size: int) -> None:
    """size: the bytes of a whole export."""
    run.progress.begin(f"{EXPORTS_AT_ONCE} exports at once, limited by {memory_limiter()[0]}")
    node.wrapper = memory_limiter()[1]
    with node:
        command = _curl(node, "/export", "--output", os.devnull, "--write-out", "%{http_code} %{size_download}")
        begin = time.perf_counter()
        clients = [subprocess.Popen(command, stdout=subprocess.PIPE, text=True) for _ in range(EXPORTS_AT_ONCE)]
        results = [(client.communicate()[0], client.returncode) for client in clients]
        seconds = time.perf_counter() - begin
        complete = results.count((f"200 {size}", 0))
        refused = sum(text.startswith("503 ") and code == 0 for text, code in results)
        run.numbers.update({"ten-time": seconds, "ten-complete": complete, "ten-refused": refused,
                            "ten-broken": EXPORTS_AT_ONCE - complete - refused})
        node.check_alive()
        run.numbers["ten-memory"] = node.resident_bytes("VmHWM")
    node.wrapper = []
    run.progress.end(f"{complete} complete, {refused} refused, {seconds:.2f} s")


def _back_up(run: Run, node: BackupNode) -> Path:
    """A node that finds no backup makes one as soon as it is ready."""
    folder = run.work / "backups"
    folder.mkdir(mode=0o700)
    node.options = ["--backup-dir", str(folder)]

    def await_backup() -> None:
        begin = time.perf_counter()
        while not any(folder.glob("nesoi-*Z-*.db")):
            if time.perf_counter() - begin > TIME_LIMIT:
                raise BenchError(f"{node.title} has made no backup within {TIME_LIMIT} s.")
            time.sleep(0.02)

    os.sync()
    with node:
        run.measure(node, "backup", "idle", 0, await_backup)
    del run.numbers["backup-idle-memory"]  # Another process makes the backup.
    return next(folder.glob("nesoi-*Z-*.db"))


def _measure_consul(run: Run) -> None:
    """Only on the idle machine, because the busy one would add minutes."""
    file, output, snapshot = (run.work / name for name in ("import.json", "output", "snapshot"))

    def command(server: Server, first: str, second: str, argument: object) -> Callable[[], None]:
        return lambda: _execute(output, run.program, first, second, f"-http-addr={server.host}", argument)

    with Consul(run.program, run.work / "filled") as server:
        _put_small(server)
        if run.data.key == LARGE.key:
            file.write_text(json.dumps([{"key": path, "flags": 0, "value": base64.b64encode(text.encode()).decode()}
                                        for path, text in run.data.texts(stored)]))
            run.measure(server, "import", "idle", 0, command(server, "kv", "import", f"@{file}"))
            resident = run.restart_after_import(server, "idle")
            run.measure(server, "backup", "idle", resident, command(server, "snapshot", "save", snapshot))
        else:  # `consul kv import` needs a request and an fsync for each key, which takes too long.
            _load(run, server)
            resident = server.resident_bytes()
        run.measure(server, "export", "idle", resident, command(server, "kv", "export", "app/"))
        run.expect_all(server, output, CONSUL_MARK)
    if run.data.key != LARGE.key:
        return
    with Consul(run.program, run.work / "restored") as empty:
        _put_small(empty)
        run.measure(empty, "restore", "idle", resident, command(empty, "snapshot", "restore", snapshot))
        empty.ask(empty.api.get(f"app/{run.data.names()[-1]}"))


def _load(run: Run, server: Consul) -> None:
    run.progress.begin(f"{run.data.title}: loading {server.title}")
    begin = time.perf_counter()
    texts = list(run.data.texts(stored))
    for first in range(0, len(texts), LOAD_BATCH):
        load(server, server.api.load(texts[first:first + LOAD_BATCH]))
    run.progress.end(f"{time.perf_counter() - begin:.1f} s")

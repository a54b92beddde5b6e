#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures what a YAML file costs beside the same data as JSON, what setting one value costs beside storing the file,
how long other clients wait meanwhile, and an ordinary PUT beside another nesoid.
"""

import json
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, nullcontext
from pathlib import Path
from statistics import median, quantiles

from support.api import Request
from support.commandline import main_with_baseline
from support.measure import busy_cores, repeat_many, write_requests
from support.servers import BenchError, Nesoid

WRITES = 41
ROUNDS = 9
EDITS = 11
# For each format: one of the many entries of a file, and the patch that sets a value in it. NAME and 20 are replaced.
NESTED_PATCH = '{"NAME": {"pool": {"max": 20}}}'
ENTRIES = {
    "json": ('  "NAME": {\n    "url": "http://NAME.example/",\n    "pool": {"max": 20, "load": 0.75}\n  },\n',
             NESTED_PATCH),
    "yaml": ("NAME:\n  url: http://NAME.example/ # internal\n  pool:\n    max: 20\n    load: 0.75\n", NESTED_PATCH),
    "toml": ('[NAME]\nurl = "http://NAME.example/" # internal\npool = {max = 20, load = 0.75}\n', NESTED_PATCH),
    "properties": ("NAME.url=http://NAME.example/\nNAME.max=20\nNAME.load=0.75\n", '{"NAME.max": "20"}'),
    "env": ("NAME_URL=http://NAME.example/\nNAME_MAX=20\nNAME_LOAD=0.75\n", '{"NAME_MAX": "20"}'),
    "ini": ("[NAME]\nurl = http://NAME.example/\nmax = 20\nload = 0.75\n", '{"NAME": {"max": "20"}}'),
}
HEARTBEAT = Request("PUT", "/srv/shop/web1", b'{"name": "web1", "endpoints": {}, "ttl": 60}', "application/json")
SMALL_INTERVAL = 0.01  # seconds
NOISE = 0.05  # Two runs of the same program differ by about this much.


def yaml_and_json(size: int) -> tuple[Request, Request]:
    """Returns the writes of a YAML file of this size, and of an ordinary document with the same values."""
    text = ""
    config: dict[str, object] = {}
    while len(text) < size:
        name = f"service-{len(config):05}"
        config[name] = {"url": f"http://{name}.example/", "pool": {"min": 2, "load": 0.75}, "zones": ["a", "b"]}
        text += f"{name}:\n  url: http://{name}.example/\n  pool:\n    min: 2\n    load: 0.75\n  zones: [a, b]\n"
    document = json.dumps({"name": "json", "config": config}, separators=(",", ":"))
    return (Request("PUT", "/app/yaml/config", text.encode(), "application/yaml"),
            Request("PUT", "/app/json", document.encode(), "application/json"))


def new_node(program: str, work: str) -> Nesoid:
    return Nesoid(program, Path(tempfile.mkdtemp(dir=work), "nesoid"))


def milliseconds(node: Nesoid, request: Request) -> float:
    begin = time.perf_counter()
    node.ask(request)
    return (time.perf_counter() - begin) * 1000


def added_megabytes(node: Nesoid, request: Request) -> float:
    """Returns how much one write raises the peak memory of a new node."""
    with node:
        node.ask(yaml_and_json(1)[0])
        before = node.resident_bytes()
        node.ask(request)
        return (node.resident_bytes("VmHWM") - before) / 1e6


def show(what: str, value: float, base: float, must: str, is_met: bool) -> bool:
    print(f"| {what} | {value:,.1f} | {base:,.1f} | {value / base:.2f} | {must}{'' if is_met else ': MISSED'} |",
          flush=True)
    return is_met


def measure_files(program: str, work: str, load: str) -> list[bool]:
    small, plain = yaml_and_json(100_000)
    large, _ = yaml_and_json(1_000_000)
    node = new_node(program, work)
    with node:
        if json.loads(node.ask(small))["config"] != json.loads(node.ask(plain))["config"]:
            raise BenchError("The YAML file has other values than the JSON document.")
        pairs = [(milliseconds(node, plain), milliseconds(node, small)) for _ in range(WRITES)]
        plain_ms, small_ms = (median(times) for times in zip(*pairs))
        large_ms = median(milliseconds(node, large) for _ in range(WRITES))
    small_mb, large_mb = (added_megabytes(new_node(program, work), request) for request in (small, large))
    return [show(f"{what}, {load}", value, base, f"≤ {limit}", value <= limit * base) for what, value, base, limit in (
        ("100 kB as YAML and as JSON, ms", small_ms, plain_ms, 10),
        ("1 MB and 100 kB of YAML, ms", large_ms, small_ms, 12),
        ("1 MB and 100 kB of YAML, MB", large_mb, small_mb, 12))]


def file_and_patch(format_name: str, size: int) -> tuple[Request, Request]:
    """Returns the write of a file of this size, and a patch of one value in its middle."""
    entry, patch = ENTRIES[format_name]
    names = [f"service_{number:05}" for number in range(size // len(entry.replace("NAME", "service_00000")))]
    text = "".join(entry.replace("NAME", name) for name in names)
    if format_name == "json":
        text = "{\n" + text.removesuffix(",\n") + "\n}\n"
    patch = patch.replace("20", "30").replace("NAME", names[len(names) // 2])
    return (Request("PUT", f"/app/s{size}/config?format={format_name}", text.encode(), "application/octet-stream"),
            Request("PATCH", f"/app/s{size}", b'{"config": %s}' % patch.encode(), "application/merge-patch+json"))


def measure_edits(program: str, work: str, load: str) -> list[bool]:
    results = []
    for name in ENTRIES:
        store, patch = file_and_patch(name, 1_000_000)
        requests = (*file_and_patch(name, 100_000), store, patch)
        with new_node(program, work) as node:
            rounds = [[milliseconds(node, request) for request in requests] for _ in range(EDITS)]
            stored = json.loads(node.ask(Request("GET", patch.path)))["config_file"]["text"].encode()
        if sum(old != new for old, new in zip(store.body, stored)) != 1 or len(stored) != len(store.body):
            raise BenchError(f"The patch has not changed exactly one digit of the {name} file.")
        _, small_ms, store_ms, large_ms = (median(times) for times in zip(*rounds))
        for what, base, limit in ("storing it", store_ms, 3), ("in 100 kB", small_ms, 12):
            results.append(show(f"A value in 1 MB of {name}, and {what}, ms, {load}", large_ms, base, f"≤ {limit}",
                                large_ms <= limit * base))
    return results


class OneWorker(Nesoid):
    def command(self) -> list[str]:
        return [*super().command(), "--threads=1"]


def delay_beside(program: str, work: str, small: Request, large: Request) -> tuple[float, float]:
    """Returns the p99 of a small request while another client repeats a large one, and the median of that, in ms.

    A delay counts from when the request was due, so a stall counts for all the requests that it has held up."""
    with OneWorker(program, Path(tempfile.mkdtemp(dir=work), "nesoid")) as node, ThreadPoolExecutor() as pool:
        node.ask(HEARTBEAT)
        node.ask(yaml_and_json(1_000_000)[0])
        writes = pool.submit(lambda: median(milliseconds(node, large) for _ in range(2 * EDITS)))
        delays = []
        with closing(node.connect(timeout=10)) as connection:
            due = time.perf_counter()
            while not writes.done():
                time.sleep(max(0.0, due - time.perf_counter()))
                connection.request(small.method, small.path, small.body or None)
                response = connection.getresponse()
                if not response.read() or response.status != 200:
                    raise BenchError(f"{small.method} {small.path} has got {response.status}.")
                delays.append((time.perf_counter() - due) * 1000)
                due += SMALL_INTERVAL
        return quantiles(delays, n=100)[-1], writes.result()


def measure_delays(program: str, work: str, load: str) -> list[bool]:
    store = yaml_and_json(1_000_000)[0]
    patch = Request("PATCH", "/app/yaml", b'{"config": {"a": 1}}', "application/merge-patch+json")
    read = Request("GET", HEARTBEAT.path)
    results = []
    for what, small, large, limit in (("reads, and storing", read, store, 0.2),
                                      ("reads, and patching", read, patch, 0.2),
                                      ("heartbeats, and storing", HEARTBEAT, store, 0.5)):
        p99, write = delay_beside(program, work, small, large)
        results.append(show(f"p99 of {what} 1 MB of YAML, ms, {load}", p99, write, f"≤ {limit}", p99 <= limit * write))
    return results


def put_rate(program: str, work: str) -> float:
    node = new_node(program, work)
    requests = Path(work, "requests")
    write_requests(requests, node, [
        node.api.put(f"app/a{i}", json.dumps({"name": f"a{i}", "config": {"a": i, "text": "x" * 150}}))
        for i in range(1000)])
    with node:
        sample = repeat_many(node, requests, connections=64, seconds=2)
    if sample.errors:
        raise BenchError(f"{sample.errors} writes have failed.")
    return sample.rate


def measure_put(program: str, baseline: str, work: str, load: str) -> bool:
    rounds = [(put_rate(program, work), put_rate(baseline, work)) for _ in range(ROUNDS)]
    rate, base = (median(rates) for rates in zip(*rounds))
    return show(f"PUT/s of this and the baseline, {load}", rate, base, f"≥ {1 - NOISE}", rate >= (1 - NOISE) * base)


def run(nesoid: str, baseline: str | None, folder: Path, is_quick: bool) -> bool:
    print("| Compared | First | Second | Ratio | Must |\n|---|---:|---:|---:|---|")
    results = []
    for load in ("idle",) if is_quick else ("idle", "busy"):
        with tempfile.TemporaryDirectory(dir=folder) as work, busy_cores() if load == "busy" else nullcontext():
            results += measure_files(nesoid, work, load)
            results += measure_edits(nesoid, work, load)
            results += measure_delays(nesoid, work, load)
            if baseline:
                measure_delays(baseline, work, f"{load}, of the baseline")
                results.append(measure_put(nesoid, baseline, work, load))
    return all(results)


if __name__ == "__main__":
    sys.exit(main_with_baseline(__doc__, run, ["wrk"]))

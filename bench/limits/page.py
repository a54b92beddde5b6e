#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures how soon the views of the web page open in a large cluster, and what an idle page costs a node."""

import json
import os
import subprocess
import sys
import time
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from pathlib import Path
from statistics import median
from typing import Any

from support.api import Request
from support.commandline import main
from support.measure import busy_cores, load
from support.servers import BenchError, Nesoid, free_port

MAX_MS = 1000
VIEWS = {"overview": "/", "files of an application": "/app/shared", "its instances": "/app/shared/instances",
         "its history": "/app/shared/history", "its rollout": "/app/shared/rollout", "a service": "/srv/big"}
# Returns the milliseconds from the start of the navigation until the view is painted, or its error.
AWAIT_VIEW = """
    const nextFrame = () => new Promise(requestAnimationFrame);
    while (!document.querySelector('main[aria-busy=false] .view')) await nextFrame();
    await nextFrame();
    return document.querySelector('[role=alert] .notice')?.innerText ?? performance.now();"""


class Chromium:
    """A headless browser that reaches only 127.0.0.1."""

    def __init__(self, port: int, profile: Path) -> None:
        self._url = f"http://127.0.0.1:{port}/session"
        options = ["--headless", "--disable-gpu", "--no-proxy-server", f"--user-data-dir={profile}",
                   "--window-size=1280,800", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"]
        if os.geteuid() == 0:
            options.append("--no-sandbox")  # Otherwise Chromium does not start as root.
        session = self.command("POST", "", capabilities={"alwaysMatch": {"goog:chromeOptions": {"args": options}}})
        self._url += f"/{session['sessionId']}"

    def command(self, method: str, path: str, **body: object) -> Any:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(urllib.request.Request(self._url + path, json.dumps(body).encode(), method=method)) as reply:
            return json.load(reply)["value"]

    def open_ms(self, url: str) -> float:
        for address in "about:blank", url:
            self.command("POST", "/url", url=address)
        result = self.command("POST", "/execute/sync", script=AWAIT_VIEW, args=[])
        if isinstance(result, str):
            raise BenchError(f"{url} shows: {result}")
        return float(result)


@contextmanager
def chromium(profile: Path) -> Iterator[Chromium]:
    port = free_port()
    with subprocess.Popen(["chromedriver", f"--port={port}"], stdout=subprocess.PIPE, text=True) as driver:
        try:
            next(line for line in driver.stdout or [] if "started successfully" in line)
            browser = Chromium(port, profile)
            try:
                yield browser
            finally:
                browser.command("DELETE", "")
        finally:
            driver.terminate()


@contextmanager
def console(node: Nesoid, home: Path) -> Iterator[None]:
    program = Path(node.program).parents[1] / "admin-gui" / "nesoi-admin"
    with subprocess.Popen([program, "--connect", node.host], stderr=subprocess.DEVNULL,
                          env={"HOME": str(home), "PATH": os.environ["PATH"], "QT_QPA_PLATFORM": "offscreen"}) as admin:
        try:
            yield
            if node.metric("nesoi_event_streams") != 1:
                raise BenchError("The console is not connected.")
        finally:
            admin.terminate()


def put(path: str, **document: object) -> Request:
    return Request("PUT", path, json.dumps({"name": path.rpartition("/")[2]} | document).encode(), "application/json")


def fill(node: Nesoid, count: int) -> None:
    """All hosts use the application `shared`. Half of them are in one service, and each other one has its own."""
    load(node, [put(f"/app/{name}", config={"size": 1}) for name in ("shared", *(f"a{i}" for i in range(1, count)))])
    versions = {name: one["updated_at"] for name, one in json.loads(node.ask(Request("GET", "/app"))).items()}
    load(node, [put(f"/srv/{f's{i}' if i % 2 else 'big'}/h{i}", endpoints={"http": "http://127.0.0.1:1/"}, ttl=3600,
                    nesoi_rollout=1, nesoi_turns=1,
                    using={f"/app/{name}": versions[name] for name in ("shared", f"a{i}" if i % 2 else "shared")})
                for i in range(count)])


def idle_cost(node: Nesoid, seconds: float) -> float:
    """Returns the milliseconds of processor time that the node needs in each second, once its client has started."""
    time.sleep(seconds / 3)
    before = node.cpu_seconds()
    time.sleep(seconds)
    return (node.cpu_seconds() - before) * 1000 / seconds


def compare_idle_costs(node: Nesoid, work: Path, seconds: float) -> bool:
    alone = idle_cost(node, seconds)
    with chromium(work / "idle") as browser:
        browser.open_ms(f"http://{node.host}/ui/")
        with_page = idle_cost(node, seconds)
    with console(node, work):
        with_console = idle_cost(node, seconds)
    is_met = with_page <= with_console
    print(f"Processor time of the node in each second: {alone:.2f} ms alone, {with_page:.2f} ms with an idle page, "
          f"and {with_console:.2f} ms with an idle console.{'' if is_met else ' MISSED.'}\n", flush=True)
    return is_met


def show_row(browser: Chromium, title: str, url: str, rounds: int) -> bool:
    times = []
    for is_busy in False, True:
        with busy_cores() if is_busy else nullcontext():
            times.append(median(browser.open_ms(url) for _ in range(rounds)))
    is_met = times[0] <= MAX_MS
    print(f"| {title} | {times[0]:.0f} ms | {times[1]:.0f} ms | ≤ {MAX_MS} ms if idle{'' if is_met else ': MISSED'} |",
          flush=True)
    return is_met


def run(nesoid: str, work: Path, is_quick: bool) -> bool:
    with Nesoid(nesoid, work / "nesoid") as node:
        fill(node, 10_000)
        results = [compare_idle_costs(node, work, 10 if is_quick else 30)]
        node.ask(Request("POST", "/app/shared/rollout?timeout=3600", b'{"size": 2}', "application/json"))
        print("| View | Idle | Busy | Must |\n|---|---:|---:|---|")
        with chromium(work / "profile") as browser:
            results += [show_row(browser, title, f"http://{node.host}/ui/#{view}", 3 if is_quick else 7)
                        for title, view in VIEWS.items()]
        return all(results)


if __name__ == "__main__":
    sys.exit(main(__doc__, run, ["chromedriver"], ("nesoi-admin",)))

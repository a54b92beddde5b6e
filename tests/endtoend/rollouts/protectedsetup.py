# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The setup of protected.py: a fleet on nodes with a cluster key and HTTPS, and a Prometheus that discovers it."""

import json
import threading
import urllib.parse
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from support.fleets import SecureFleetTest
from support.needs import needs
from support.patience import eventually
from support.processes import Client, clean_environment, free_port
from support.recipes import fetch, program, recipe
from support.rollouts import ROLLOUT, ROLLOUT_LIMIT

TOKENS = {"instance": ["--preset", "instance", "--app", "shop", "--app", "theme", "--srv", "shop"],
          "ci": ["--preset", "ci", "--app", "shop", "--app", "theme", "--srv", "shop"],
          "oncall": ["--allow", "/=write"],
          "prometheus": ["--allow", "/srv=read"]}


class LogExporter(ThreadingHTTPServer):
    """nginx has no metrics for Prometheus, so GET /NAME counts the status codes in the log of that instance."""

    request_queue_size = 128  # A connection that finds the queue full waits a second, which fails its scrape.

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            codes = (self.server.folder / self.path[1:] / "statuses").read_text().split()
            self.send_response(200)
            self.send_header("Content-Type", "text/plain")
            self.end_headers()
            self.wfile.write("".join(f'http_requests_total{{code="{code}"}} {codes.count(code)}\n'
                                     for code in ("200", "500")).encode())

        def log_message(self, *arguments: object) -> None:
            """Keeps the scrapes out of the test's output."""

    def __init__(self, folder: Path):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.folder = folder
        threading.Thread(target=self.serve_forever).start()


@needs("prometheus")
class ProtectedTest(SecureFleetTest):
    """Each test begins under load, with metrics of all instances. Commands use the token "ci"."""

    def setUp(self):
        super().setUp()
        self.start_haproxy_and_load()
        query = urllib.parse.quote('count(rate(http_requests_total{code="200"}[1m]) > 0)')
        eventually("Prometheus has a rate for each instance", lambda: f',"{len(self.names)}"]'.encode()
                   in fetch(self._prometheus_port, f"/api/v1/query?nocache=1&query={query}")[1])

    def start_nodes(self) -> None:
        self._prometheus_port = free_port()
        super().start_nodes("--prometheus-url", f"http://127.0.0.1:{self._prometheus_port}")
        self.environment["NESOI_TOKEN_FILE"] = str(self.folder / "ci.token")
        for name, rules in TOKENS.items():
            (self.folder / f"{name}.token").write_text(self.administer("token", "create", name, *rules))
        self._exporter = self.enterContext(LogExporter(self.folder))
        self.addCleanup(self._exporter.shutdown)
        self._start_prometheus()

    def start_instance(self, name: str) -> Client:
        return super().start_instance(name, "--token-file", self.folder / "instance.token",
                                      "--endpoint", f"metrics=http://127.0.0.1:{self._exporter.server_port}/{name}")

    def set_policy(self, *options: object) -> None:
        self.administer("policy", "set", "prod", "--covers", "/app/sh*", "--metric-name", "error ratio",
                        "--metric-limit", 0.01, *options)

    def readings(self) -> list[dict]:
        status, body = self.live_nodes[0].request("GET", f"{ROLLOUT}/readings")
        return json.loads(body)["readings"] if status == 200 else []

    def await_reading(self, verdict: str) -> None:
        eventually(f"a reading of the first step is {verdict}",
                   lambda: any((one["step"], one["verdict"]) == (1, verdict) for one in self.readings()), ROLLOUT_LIMIT)

    def prometheus_command(self, file: Path, address: str) -> list[str]:
        return [program("prometheus"), f"--config.file={file}", f"--storage.tsdb.path={self.folder}/prometheus",
                f"--web.listen-address={address}"]

    def _start_prometheus(self) -> None:
        access = "authorization: {type: Bearer, credentials_file: prometheus.token}, tls_config: {ca_file: cert.pem}"
        file = self.folder / "prometheus.yml"
        file.write_text(recipe(
            "guides/discovery.md", "Prometheus", "http_sd_configs", {
                "{url:": f"{{{access}, url:", "refresh_interval: 5s": "refresh_interval: 1s",
                "scrape_interval: 10s": "scrape_interval: 1s",
                **{f"http://10.0.0.{number}:6553": node.url for number, node in enumerate(self.nodes, 1)}}))
        self.prometheus = Client(self.prometheus_command(file, f"127.0.0.1:{self._prometheus_port}"),
                                 self.folder / "prometheus.log", clean_environment())
        self.addCleanup(self.prometheus.kill)

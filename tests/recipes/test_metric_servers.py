# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The metric of a rollout with Prometheus and VictoriaMetrics as they come, and with a stand-in for hosted servers."""

import http.server
import json
import ssl
import subprocess
import threading
import time

from support.fetched import unpacked
from support.needs import needs
from support.patience import eventually
from support.processes import free_port
from support.recipes import LOOPBACK, fetch, program
from support.situations import SituationTest

ROLLOUT = "/app/shop/rollout"
ERRORS = 'sum(increase(errors_total{host=~"{{candidates}}"}[{{elapsed}}]))'


class MetricTest(SituationTest):
    def use_server(self, url, *options):
        self.node = self.start_node("--prometheus-url", url, *options)
        base = self.node.put("/app/shop", {"config": {"v": 1}})["updated_at"]
        self.node.put("/srv/shop/web1", {"endpoints": {}, "nesoi_rollout": 1, "using": {"/app/shop": base}})

    def trial(self, query, bake=30, timeout=5):
        """Returns the reading with which the rollout starts, or why it does not start."""
        result = self.call(self.node, "rollout", "/app/shop", "-", "--no-wait", "--metric", query,
                           "--metric-limit", 0.01, "--bake", bake, "--timeout", timeout, text='{"v": 2}')
        self.assertEqual("from before the change" in result.stderr, "{{elapsed}}" not in query, result.stderr)
        eventually("the trial ends", lambda: self.node.get(f"{ROLLOUT}/proposal")["state"] != "waiting")
        if detail := self.node.get(f"{ROLLOUT}/proposal").get("detail"):
            return detail
        reading = self.node.get(f"{ROLLOUT}/readings")["readings"][-1]
        return f"{reading['verdict']} {reading['value']}"


@needs("prometheus")
class WithPrometheus(MetricTest):
    def start_server(self, port, samples):
        lines = "".join(f'errors_total{{host="web1"}} {value} {moment}\n' for moment, value in samples)
        (self.folder / "samples").write_text(lines + "# EOF\n")
        self.shell("promtool tsdb create-blocks-from openmetrics samples data")
        self.run_beside(program("prometheus"), "--config.file=/dev/null", "--storage.tsdb.path=data",
                        f"--web.listen-address={LOOPBACK}:{port}")

    def use_samples(self, values_by_age):
        port, now = free_port(), int(time.time())
        self.start_server(port, [(now - age, value) for age, value in values_by_age.items()])
        eventually("the server has the samples",
                   lambda: b"web1" in fetch(port, "/api/v1/query?nocache=1&query=errors_total")[1])
        self.use_server(f"http://{LOOPBACK}:{port}")

    def test_the_default_scrape_interval_needs_a_long_bake(self):
        self.use_samples(dict.fromkeys(range(600, -1, -60), 0))
        for query in (ERRORS, ERRORS.replace("increase", "rate")):
            self.assertIn("The bake is too short for the data", self.trial(query))
        self.assertIn("The result is empty", self.trial(ERRORS.replace("errors", "erors")))
        self.assertEqual(self.trial(ERRORS, "5m", 60), "good 0")

    def test_the_newest_sample_counts(self):
        self.use_samples({120: 0, 60: 0, 0: 50})
        self.assertRegex(self.trial(ERRORS, "5m", 60), "^bad")

    def test_errors_from_before_the_range_do_not_count(self):
        self.use_samples({360: 0, 300: 0, 240: 50, 180: 50, 120: 50, 60: 50, 0: 50})
        self.assertEqual(self.trial(ERRORS, 295, 60), "good 0")

    def test_an_idle_series_hides_no_bad_one(self):
        self.use_samples({0: 0})
        query = 'label_replace(vector(0.9), "route", "pay", "", "") or vector(NaN)'
        self.assertEqual(self.trial(query, timeout=60), "bad 0.9")

    def test_an_invalid_query_fails_at_once(self):
        self.use_samples({0: 0})
        for query in ("sum(rate(up", "incraese(" + "x" * 300 + ")"):
            self.assertRegex(self.trial(query, timeout=3600), "The query is invalid: .*(un|parse error)")


@needs("curl", "victoria-metrics")
class WithVictoriaMetrics(WithPrometheus):
    def server_program(self):
        return program("victoria-metrics")

    def start_server(self, port, samples):
        self.run_beside(self.server_program(), "-storageDataPath=data", f"-httpListenAddr={LOOPBACK}:{port}")
        eventually("the server is ready", lambda: fetch(port, "/health")[0] == 200)
        lines = "".join(f'errors_total{{host="web1"}} {value} {moment}000\n' for moment, value in samples)
        (self.folder / "samples").write_text(lines)
        self.shell(f"curl --fail --data-binary @samples {LOOPBACK}:{port}/api/v1/import/prometheus")
        fetch(port, "/internal/force_flush")

    def test_one_sample_is_no_reading_wherever_it_lies_in_the_range(self):
        self.use_samples({93: 0, 63: 0, 33: 0, 3: 0})
        # The range has 13 seconds, so the last sample moves across its beginning during the trial.
        self.assertIn("The bake is too short for the data", self.trial(ERRORS, bake=3, timeout=10))

    def test_a_default_stands_in_for_a_series_that_does_not_exist(self):
        self.use_samples({0: 0})
        self.assertEqual(self.trial(ERRORS.replace("errors", "panics") + " or vector(0)", timeout=60), "good 0")


@needs("new-victoria-metrics")
class WithNewVictoriaMetrics(WithVictoriaMetrics):
    def server_program(self):
        return unpacked("victoria-metrics") / "usr/bin/victoria-metrics"


class StandIn(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.seen = {"target": self.path} | {name.lower(): value for name, value in self.headers.items()}
        status, text = self.server.response
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *arguments):
        """Keeps the queries out of the test's output."""


def result(value, **more):
    return 200, json.dumps({"status": "success", "data": {"resultType": "scalar", "result": [1, str(value)]}, **more})


class WithHostedServer(MetricTest):
    def serve(self, certificate=None):
        self.server = self.enterContext(http.server.HTTPServer((LOOPBACK, 0), StandIn))
        self.server.response = result(0)
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate, self.folder / "key.pem")
            self.server.socket = context.wrap_socket(self.server.socket, server_side=True)
        threading.Thread(target=self.server.serve_forever).start()
        self.addCleanup(self.server.shutdown)
        return f"http{'s' if certificate else ''}://{LOOPBACK}:{self.server.server_port}"

    def test_a_partial_result_is_never_good(self):
        self.use_server(self.serve())
        for more, text in (({"warnings": ["store b is down"]}, "store b is down"), ({"isPartial": True}, "partial")):
            self.server.response = result(0, **more)
            self.assertIn(text, self.trial(ERRORS))
        self.server.response = result(1, warnings=["store b is down"])
        self.assertEqual(self.trial(ERRORS, timeout=60), "bad 1")

    def test_a_hint_does_not_make_a_result_partial(self):
        self.use_server(self.serve())
        self.server.response = result(0, warnings=["PromQL info: metric might not be a counter"])
        self.assertEqual(self.trial(ERRORS, timeout=60), "good 0")

    @needs("openssl")
    def test_headers_follow_their_file_and_a_refusal_is_quoted_without_them(self):
        file, certificate = self.folder / "headers", self.make_certificate("cert.pem", "key.pem")
        file.write_text("Authorization: Bearer hunter2\n")
        self.use_server(self.serve(certificate), "--prometheus-headers-file", file, "--prometheus-ca", certificate)
        self.server.response = 401, "no org id for hunter2\n"
        self.assertIn('401: "no org id for ***"', self.trial(ERRORS))
        file.write_text("# Mimir\r\nAuthorization: Bearer new\r\n\r\nX-Scope-OrgID:shop ", "utf-16")
        self.server.response = result(0)
        self.assertEqual(self.trial(ERRORS, timeout=60), "good 0")
        self.assertEqual((self.server.seen["authorization"], self.server.seen["x-scope-orgid"]), ("Bearer new", "shop"))

    @needs("openssl")
    def test_a_new_ca_needs_no_restart(self):
        right, file = self.make_certificate("cert.pem", "key.pem"), self.make_certificate("ca.pem", "other.pem")
        self.use_server(self.serve(right), "--prometheus-ca", file)
        self.assertIn("SSL", self.trial(ERRORS))
        right.replace(file)
        self.assertEqual(self.trial(ERRORS, timeout=60), "good 0")

    def test_a_proxy_gets_the_query(self):
        closed = f"http://{LOOPBACK}:{free_port()}"
        self.use_server(closed, "--prometheus-proxy", self.serve())
        self.assertEqual(self.trial(ERRORS, timeout=60), "good 0")
        self.assertEqual(self.server.seen["target"], f"{closed}/api/v1/query")

    def test_a_wrong_file_fails_the_check_but_not_the_start(self):
        file = self.folder / "wrong"
        file.write_text("Bearer hunter2\n")
        for option in ("--prometheus-headers-file", "--prometheus-ca"):
            node = self.start_node(option, file)
            check = subprocess.run([self.nesoid, "--address", LOOPBACK, "--port", "0", "--data-file", node.data_file,
                                    option, file, "--check"], capture_output=True, text=True)
            self.assertEqual(check.returncode, 1)
            for output in (check.stderr, node.log()):
                self.assertIn(f"{option} must be", output)
                self.assertNotIn("hunter2", output)

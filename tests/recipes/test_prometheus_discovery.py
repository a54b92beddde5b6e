# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The recipe for Prometheus in docs/guides/discovery.md, and the URLs that Prometheus requests."""

import json
import re
import subprocess
import urllib.parse

from support.needs import needs
from support.patience import eventually
from support.processes import free_port
from support.recipes import LOOPBACK, fetch, program, recipe

from .discovery import DiscoveryTest, address_of, has_ipv6, hosts_at

# Prometheus must request these as they are. The first ones need only its usual labels.
PLAIN = ["/", "/stats", "/v1/sys/metrics?format=prometheus", "/a%20b", "/100%25", "/%C3%A4", "//a/../b/", "/a:b;c=d",
         "/m?a=x+y&b=%2F%26", "/m?next=http%3A%2F%2Fa"]
ODD = ["/a%2Fb", "/%7e", "/%FF", "/a(1)", "/m?", "/m?a", "/m?a=", "/m?a=1&a=2", "/m?b=1&a=2", "/m?a=x%20y", "/m?a=%FF",
       "/m?a-b=1", "/m?match[]=up&match[]=%7Bjob%3D%22a%22%7D", "/m?a=1;b=2", "/m?next=http://a/?b", "/m?&a=1&"]
COMPLETED = {"": "/metrics", "?a=1": "/?a=1", "/m#part": "/m",
             '/ä b%/c%2Fd?q="x y"': "/%C3%A4%20b%25/c%2Fd?q=%22x%20y%22"}


@needs("nginx", "prometheus")
class Prometheus(DiscoveryTest):
    def start_prometheus(self, nodes, more: str = "") -> None:
        text = recipe("guides/discovery.md", "Prometheus", "http_sd_configs",
                      {f"http://10.0.0.{number}:6553": node.url for number, node in enumerate(nodes, 1)})
        text = text.replace("scrape_interval: 10s", "scrape_interval: 2s")
        if nodes[0].token:
            (self.folder / "token").write_text(nodes[0].token)
            text = text.replace("{url:", "{authorization: {type: Bearer, credentials_file: token}, url:")
        (self.folder / "prometheus.yml").write_text("global: {scrape_interval: 2s}\n" + text + more)
        self.port = free_port()
        self.run_beside(program("prometheus"), "--config.file=prometheus.yml", "--storage.tsdb.path=data",
                        f"--web.listen-address={LOOPBACK}:{self.port}")
        eventually("Prometheus is ready", lambda: fetch(self.port, "/-/ready")[0] == 200)

    def api(self, path: str, **parameters) -> dict:
        status, body = fetch(self.port, f"/api/v1/{path}?{urllib.parse.urlencode(parameters)}")
        self.assertEqual(status, 200, body)
        return json.loads(body)["data"]

    def await_hosts(self, expression: str, expected) -> None:
        eventually(f"{expression} has {len(expected)} hosts", lambda: sorted(expected) == sorted(
            one["metric"]["host"] for one in self.api("query", query=expression)["result"]))

    def test_follows_a_service(self):
        servers = self.start_many_web_servers()
        key = self.folder / "key"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True, capture_output=True)
        nodes = self.start_cluster("--cluster-key-file", key)
        self.start_prometheus(nodes)
        eventually("Prometheus has read an empty list",
                   lambda: re.search(rb'sd_refresh_duration_seconds_count{.*"http".*} [1-9]', self.own_metrics()))
        self.assertIn(b"\nprometheus_sd_http_failures_total 0\n", self.own_metrics())
        self.assertEqual(self.api("targets")["activeTargets"], [])

        hosts = hosts_at([f"http://{server}/metrics" for server in servers], "metrics")
        self.set_hosts(nodes, "shop", {"web0": hosts["web0"]})
        self.await_hosts('served{service="shop"}', ["web0"])

        nodes[0].kill()
        failing = {"endpoints": {"metrics": f"http://{LOOPBACK}:{free_port()}/metrics"}, "ttl": 0.001}
        self.set_hosts(nodes[1:], "shop", hosts | {"expired": failing, "repaired": failing})
        self.assertEqual(nodes[1].request("PUT", "/srv/shop/repaired/maintenance")[0], 201)
        self.await_hosts('served{service="shop"}', hosts)
        self.await_hosts('up{job="nesoi", maintenance=""} == 0', ["expired"])
        self.await_hosts('up{job="nesoi", maintenance="true"}', ["repaired"])

    def own_metrics(self) -> bytes:
        return fetch(self.port, "/metrics")[1]

    @needs("openssl")
    def test_requests_the_registered_url(self):
        port, tls_port = free_port(), free_port()
        targets = {one: one for one in PLAIN + ODD} | COMPLETED
        urls = [f"http://{address_of(number)}:{port}{target}" for number, target in enumerate(targets)]
        expected = {f"{address_of(number)} {target}" for number, target in enumerate(targets.values())}
        listen = [f"{address_of(number)}:{port}" for number in range(len(targets))]
        others = {f"https://{LOOPBACK}:{tls_port}/tls": f"{LOOPBACK} /tls",
                  f"https://{LOOPBACK}:{tls_port}/tls?a&a": f"{LOOPBACK} /tls?a&a",
                  f"http://user:secret@{LOOPBACK}:{port}/user?a&a": f"{LOOPBACK} /user?a&a",
                  f"{LOOPBACK}:{port}": f"{LOOPBACK} /metrics"}
        listen += [f"{LOOPBACK}:{port}", f"{LOOPBACK}:{tls_port} ssl"]
        if has_ipv6():
            others |= {f"http://[::1]:{port}{target}": f"::1 {target}" for target in ("/six", "/six?a&a")}
            listen.append(f"[::1]:{port}")
        subprocess.run([program("openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
                        "-nodes", "-subj", "/CN=web", "-addext", f"subjectAltName=IP:{LOOPBACK}", "-keyout", "key.pem",
                        "-out", "certificate.pem"], cwd=self.folder, check=True, capture_output=True)
        self.start_web_servers(listen, "ssl_certificate certificate.pem; ssl_certificate_key key.pem;")

        node = self.start_node()
        hosts = hosts_at(urls + list(others), "metrics")
        self.set_hosts([node], "shop", hosts | {"tcp": {"endpoints": {"metrics": f"tcp://{LOOPBACK}:{port}"}},
                                                "unclear": {"endpoints": {"metrics": f"{LOOPBACK}:{port}/m?a&a"}}})
        groups = node.get("/discovery/prometheus")
        self.assertNotIn("secret", json.dumps(groups))
        schemes = {one["labels"]["__meta_nesoi_host"]: one["labels"].get("__scheme__") for one in groups}
        self.assertEqual(schemes.keys(), {*hosts, "unclear"})
        self.assertEqual([schemes[f"web{number}"] for number in range(len(PLAIN))], ["http"] * len(PLAIN))

        self.start_prometheus([node] * 3, "    tls_config: {ca_file: certificate.pem}\n")
        self.await_hosts("up == 1", hosts)
        self.await_hosts("up == 0", ["unclear"])
        self.assertIn("missing protocol scheme", json.dumps(self.api("targets")))
        self.assertEqual(set((self.folder / "requests.log").read_text().splitlines()), expected | set(others.values()))

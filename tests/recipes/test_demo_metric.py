# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Uses the query and the settings for Prometheus in docs/examples/orders as scripts/demo does."""

from support.needs import needs
from support.processes import free_port
from support.recipes import LOOPBACK, example
from support.walkthroughs import WalkthroughTest


@needs("long", "curl", "prometheus")
class DemoMetric(WalkthroughTest):
    def setUp(self):
        super().setUp()
        prometheus = f"{LOOPBACK}:{free_port()}"
        self.enter("export PATH=$PWD/build/run/daemon:$PWD/build/run/client:$PATH")
        self.enter("nesoid --new-cluster-key cluster.key")
        self.enter("export NESOI_TOKEN=$(nesoid --cluster-key-file cluster.key --admin-token)")
        node = self.start_node("--cluster-key-file", self.folder / "cluster.key",
                               "--prometheus-url", f"http://{prometheus}")
        settings = example("orders/prometheus.yml", {"6560": node.port})
        (self.folder / "docs/examples/orders/prometheus.yml").write_text(settings)
        self.enter(f"cd docs/examples/orders && export NESOI_NODE={node.url}")
        self.enter("nesoi put /app/orders/config orders.toml")
        for name in "oncall", "prometheus":
            self.enter(f"(umask 077; nesoi token create {name} --preset {name} >{name}.token)")
        self.enter(f"prometheus --config.file prometheus.yml --storage.tsdb.path data "
                   f"--web.listen-address {prometheus} 2>prometheus.log &")
        for name in "web1", "web2":
            self.start_server(name)
        self.enter("nesoi instances /srv/orders", "…2 serving…")

    def start_server(self, name: str) -> None:
        """Starts an instance, and a client that keeps sending requests to it."""
        port = free_port()
        url = f"http://{LOOPBACK}:{port}"
        self.enter(f"nesoi run --app orders={name}.toml --on-change restart --srv orders/{name} --check {url}/health "
                   f"--endpoint metrics={url}/metrics -- ./server.py {name}.toml {port} >{name}.log 2>&1 &")
        self.enter(f"while sleep 0.1; do curl --silent {url}/; done >/dev/null &")

    def propose_and_approve(self, replica: str) -> None:
        self.enter(f"nesoi set /app/orders database.replica={replica} --rollout --bake 5s --no-wait",
                   "…Waiting for 1 approval…")
        self.enter("nesoi approve /app/orders --yes --token-file oncall.token")

    def test_the_metric_stops_only_the_change_that_fails_requests(self):
        self.enter('nesoi policy set prod --covers /app/orders --approvals 1 --metric "$(cat errors.promql)" '
                   '--metric-limit 0.01 --metric-name "error ratio"')
        self.propose_and_approve("db3")
        self.enter("nesoi rollout /app/orders", "…web1 … error ratio 0.…, limit 0.01.\nRolled back.…", fails=True)
        self.propose_and_approve("db1")
        self.enter("nesoi rollout /app/orders", "…Last reading: error ratio 0, limit 0.01.\nPromoted.…")

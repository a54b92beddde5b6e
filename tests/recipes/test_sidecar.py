# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Follows docs/guides/sidecar.md in place of the kubelet. release_kubernetes.py gives the manifest to the API server.

The sidecar is process 1 of a namespace. The application is Prometheus, which has a URL for reloading.
"""

import os
import re
import signal
import subprocess
from pathlib import Path

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, MEMORY, free_port
from support.recipes import LOOPBACK, ROOT, adapt, fetch, parse_yaml, program, recipe
from support.situations import SituationTest

FIELDS = {"metadata.name": "shop-7d4b9-x2k5q", "status.podIP": "10.66.0.7"}
POD = FIELDS["metadata.name"]
UNSHARE = ["unshare", "--pid", "--fork", "--mount-proc", *(["--map-root-user"] if os.geteuid() else [])]
NSENTER = ["nsenter", "--pid", *(["--user", "--preserve-credentials"] if os.geteuid() else [])]


@needs("curl", "namespaces", "openssl", "prometheus", "yaml")
class Sidecar(SituationTest):
    parent_folder = MEMORY

    def setUp(self):
        super().setUp()
        self.node = self.start_secure_node("ca.pem")
        self.environment |= {"NESOI_NODE": self.node.url, "NESOI_CA": "ca.pem", "NESOI_TOKEN_FILE": "admin.token"}
        self.port = free_port()
        self.volume = self.folder / "config"
        self.volume.mkdir()
        manifest = ROOT / "packaging/kubernetes/sidecar/deployment.yaml"
        deployment, = parse_yaml(adapt(manifest.read_text(), manifest.name, {
            "https://nesoi:6553": self.node.url, "8080": self.port, "/etc/shop": self.volume, "/etc/nesoi": self.folder,
            "/reload": "/-/reload", "/health": "/-/ready", "--drain=10": "--drain=1"}))
        self.container, = deployment["spec"]["template"]["spec"]["initContainers"]

    def start_sidecar(self) -> None:
        variables = {one["name"]: one.get("value") or FIELDS[one["valueFrom"]["fieldRef"]["fieldPath"]]
                     for one in self.container["env"]}
        command = [re.sub(r"\$\((\w+)\)", lambda match: variables[match[1]], word)
                   for word in self.container["command"]]
        self.sidecar = self.run_beside(*UNSHARE, *command, environment=variables | {"PATH": self.environment["PATH"]})
        children = Path(f"/proc/{self.sidecar.pid}/task/{self.sidecar.pid}/children")
        eventually("the sidecar runs", children.read_text)
        self.pid = int(children.read_text())

    def succeeds(self, action: dict) -> bool:
        """Runs a probe or a hook in the sidecar's namespace."""
        self.assertNotEqual(os.readlink(f"/proc/{self.pid}/ns/pid"), os.readlink("/proc/self/ns/pid"))
        return subprocess.run([*NSENTER, f"--target={self.pid}", *action["exec"]["command"]],
                              timeout=LIMIT).returncode == 0

    def write_file(self, interval: str) -> None:
        (self.folder / "application.yml").write_text(f"global: {{scrape_interval: {interval}}}\n")

    def has_loaded(self, interval: str) -> bool:
        return f"scrape_interval: {interval}".encode() in fetch(self.port, "/api/v1/status/config")[1]

    def test_the_life_of_a_pod(self):
        self.write_file("21s")
        self.shell(recipe("guides/sidecar.md", "Deploy the application", "nesoi put"))
        (self.folder / "token").chmod(0o440)

        self.node.kill()
        self.start_sidecar()
        eventually("the sidecar waits for a node", lambda: "Cannot reach" in self.sidecar.log.read_text())
        self.assertFalse(self.succeeds(self.container["startupProbe"]))
        self.node.start()
        eventually("the application may start", lambda: self.succeeds(self.container["startupProbe"]))
        self.assertEqual(self.node.alive_hosts(), [])
        application = self.run_beside(program("prometheus"), f"--config.file={self.volume}/application.yml",
                                      f"--web.listen-address={LOOPBACK}:{self.port}", "--web.enable-lifecycle",
                                      "--storage.tsdb.path=data")
        eventually("the pod is registered", lambda: self.node.alive_hosts() == [POD])
        self.assertIn(f"http://{FIELDS['status.podIP']}:{self.port}/", self.shell("nesoi get /srv/shop"))

        self.write_file("often")
        self.shell("! nesoi rollout /app/shop application.yml")
        self.assertEqual(self.node.get("/app/shop/rollout")["failure"]["cause"], "reload")
        self.assertIn("21s", (self.volume / "application.yml").read_text())
        self.write_file("22s")
        self.assertIn("cannot show", self.shell("nesoi rollout /app/shop application.yml --bake 1"))
        self.assertTrue(self.has_loaded("22s"))

        def is_back() -> bool:
            self.assertEqual(self.node.alive_hosts(), [POD])
            return self.node.get(f"/srv/shop/{POD}")["updated_at"] != last_heartbeat

        good_copy = self.volume / ".application.yml.nesoi-good"
        eventually("the sidecar has seen the promotion", lambda: not good_copy.exists())
        loads = application.log.read_text().count("Loading configuration file")
        os.kill(self.pid, signal.SIGKILL)
        self.sidecar.wait(LIMIT)
        last_heartbeat = self.node.get(f"/srv/shop/{POD}")["updated_at"]
        self.start_sidecar()
        eventually("the sidecar is back, without a gap", is_back)

        self.succeeds(self.container["lifecycle"]["preStop"])  # It may be killed with process 1.
        self.assertEqual(self.sidecar.wait(LIMIT), 0)
        self.assertEqual(self.node.get("/srv/shop"), {})
        self.assertTrue(self.has_loaded("22s"))
        self.assertEqual(application.log.read_text().count("Loading configuration file"), loads)

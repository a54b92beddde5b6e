# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Moves keys from a real Consul to Nesoi as the manual says, and reads them back with the command consul."""

import base64
import json
import os
import subprocess

from support.patience import eventually
from support.processes import LIMIT, clean_environment, free_port
from support.recipes import HOST_COUNTS, LOOPBACK, RecipeTest, fetch, program, recipe


class ConsulImport(RecipeTest):
    def setUp(self):
        super().setUp()
        port = free_port()
        self.source = f"{LOOPBACK}:{port}"
        settings = self.folder / "consul.json"
        settings.write_text(json.dumps({
            "node_name": "source", "bind_addr": LOOPBACK, "client_addr": LOOPBACK, "disable_update_check": True,
            "connect": {"enabled": False},
            "ports": {"http": port, "server": free_port(), "serf_lan": free_port(), "serf_wan": -1, "dns": -1,
                      "https": -1, "grpc": -1}}))
        self.run_beside(program("consul"), "agent", "-dev", "-config-file", settings)
        eventually("Consul has a leader", lambda: fetch(port, "/v1/catalog/nodes?consistent")[0] == 200)
        self.nodes = self.start_cluster()
        self.view = f"{LOOPBACK}:{self.nodes[1].port}"

    def shell(self, script: str, data: bytes = b"", exit_code: int = 0) -> subprocess.CompletedProcess:
        """Runs commands whose nesoi knows the first two nodes."""
        environment = {name: value for name, value in clean_environment().items() if not name.startswith("CONSUL_")}
        environment |= {"PATH": f"{self.nesoi.parent}:{os.environ['PATH']}", "HOME": str(self.folder),
                        "CHECKPOINT_DISABLE": "1", "NESOI_NODE": ",".join(node.url for node in self.nodes[:2])}
        result = subprocess.run(["bash", "-e", "-o", "pipefail", "-c", script], input=data, capture_output=True,
                                cwd=self.folder, env=environment, timeout=LIMIT)
        self.assertEqual(result.returncode, exit_code, result.stderr)
        return result

    def fill_consul(self, keys: dict[str, bytes]) -> None:
        entries = [{"key": key, "value": base64.b64encode(value).decode()} for key, value in keys.items()]
        self.shell(f"consul kv import -http-addr={self.source} -", json.dumps(entries).encode())

    def export(self, address: str, prefix: str) -> bytes:
        return self.shell(f"consul kv export -http-addr={address} {prefix}").stdout

    def run_recipe(self) -> str:
        return self.shell(recipe("guides/consul.md", "Move the keys from Consul", "consul kv export",
                                 {"10.0.0.5:8500": self.source, "10.0.0.1:6553": self.view})).stdout.decode()

    def test_any_number_of_keys_moves_while_a_node_is_down(self):
        self.nodes[0].kill()
        for count in HOST_COUNTS:
            with self.subTest(count):
                keys = {f"config/app{number % 7}/hosts/web{number}": f"größe {number}".encode()
                        for number in range(count)}
                self.fill_consul(keys)
                read_back = [line for line in self.run_recipe().splitlines() if ":größe " in line]
                self.assertCountEqual(read_back, [f"{key}:{value.decode()}" for key, value in keys.items()])
                self.assertEqual(self.export(self.view, "config/"), self.export(self.source, "config/"))

    def test_the_preview_is_that_of_the_manual(self):
        keys = {"app/billing.toml": b"retries = 3\n", "config/shop/db/pool": b"20", "config/shop/motd": b"",
                "config/shop,dev/data": b"db:\n  pool: 2 # small\n", "traefik/http/routers/shop/rule": b"Path(`/`)"}
        self.fill_consul(keys | {"config/shop/": b""})
        self.nodes[0].kill()  # So the import goes to the node that is read.
        self.assertIn(recipe("guides/consul.md", "Move the keys from Consul", "IN CONSUL") * 2, self.run_recipe())
        for key, value in keys.items():
            moved = "config/" + key if key.startswith("traefik/") else key
            self.assertEqual(self.shell(f"consul kv get -http-addr={self.view} {moved}").stdout, value + b"\n")

    def test_flags_and_binary_values_need_a_choice(self):
        self.fill_consul({"app/logo": bytes(range(256)), "config/shop/logo": b"\xff", "config/shop/port": b"80"})
        self.shell(f"consul kv put -http-addr={self.source} -flags=42 config/shop/flagged x")
        pipe = f"consul kv export -http-addr={self.source} | nesoi import -"
        message = self.shell(pipe, exit_code=1).stderr
        self.assertIn(b"  config/shop/logo\n", message)
        self.assertIn(b"  config/shop/flagged\n", message)
        self.assertEqual(self.nodes[0].get("/app"), {})
        self.shell(pipe + " --partial")
        eventually("the other node has the applications", lambda: len(self.nodes[1].get("/app")) == 2)
        self.assertEqual(self.export(self.view, "app/logo"), self.export(self.source, "app/logo"))
        self.assertEqual(self.export(self.view, "config/shop/"), self.export(self.source, "config/shop/port"))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The recipes of docs/guides/consul.md for Traefik, Prometheus and the command consul."""

import base64
import http.server
import json
import subprocess
from pathlib import Path

from support.patience import eventually
from support.processes import LIMIT, Node, clean_environment, free_port
from support.recipes import HOST_COUNTS, LOOPBACK, fetch, program, recipe

from . import test_consul
from .discovery import address_of


class PortHandler(http.server.BaseHTTPRequestHandler):
    """Responds with the port of its server."""

    timeout = 1  # Traefik may open a connection that it does not use.

    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(str(self.server.server_port).encode())

    def log_message(self, *_arguments) -> None:
        pass


class Traefik(test_consul.ConsulTest):
    def start_traefik(self, text: str, nodes: list[Node], environment: dict[str, str]) -> None:
        self.port = free_port()
        text = text.replace('":80"', f'"{LOOPBACK}:{self.port}"')
        text = text.replace("127.0.0.1:8500", f"{LOOPBACK}:{self.start_proxy(nodes)}")
        self.assertIn(f"{LOOPBACK}:{self.port}", text)
        file = self.folder / "traefik.yml"
        file.write_text(text + "global:\n  checkNewVersion: false\n  sendAnonymousUsage: false\n")
        self.run_beside(program("traefik"), f"--configFile={file}", environment=environment)

    def await_backends(self, ports: list[int]) -> None:
        """Waits until Traefik sends requests to exactly these ports."""
        def responses() -> set:
            answers = (fetch(self.port, "/", {"Host": "shop"}) for _ in range(2 * len(ports) + 2))
            return {int(body) if status == 200 else -status for status, body in answers}

        eventually(f"Traefik uses {len(ports)} servers", lambda: responses() == (set(ports) or {-404}))

    def follow_hosts(self, nodes: list[Node], environment: dict[str, str]) -> None:
        example = json.loads(recipe("guides/consul.md", "Traefik", "traefik.enable"))

        def host(port: int, ttl: float = 3600) -> dict:
            return test_consul.host_at(port, tags=example["tags"], ttl=ttl)

        ports = self.start_http_servers(PortHandler, max(HOST_COUNTS))
        self.start_traefik(recipe("guides/consul.md", "Traefik", "consulCatalog"), nodes, environment)
        for count in HOST_COUNTS:
            self.set_hosts(nodes, "shop", {f"web{number}": host(ports[number]) for number in range(count)})
            self.await_backends(ports[:count])

        self.set_hosts(nodes, "shop", {"web0": host(ports[0]), "web1": host(ports[1]),
                                       "untagged": test_consul.host_at(ports[9])})
        self.await_backends(ports[:2])
        nodes[0].put("/srv/shop/web1", host(ports[2]))
        self.await_backends([ports[0], ports[2]])
        self.assertEqual(nodes[0].request("PUT", "/srv/shop/web0/maintenance")[0], 201)
        self.await_backends([ports[2]])
        self.assertEqual(nodes[0].request("DELETE", "/srv/shop/web0/maintenance")[0], 204)
        self.await_backends([ports[0], ports[2]])

        def is_used_while_it_lives() -> bool:
            nodes[0].put("/srv/shop/brief", host(ports[3], ttl=4))
            return fetch(self.port, "/", {"Host": "shop"})[1] == str(ports[3]).encode()

        eventually("Traefik uses the new host", is_used_while_it_lives)
        self.await_backends([ports[0], ports[2]])

        self.kill_watched_node(nodes)
        nodes[0].put("/srv/shop/web1", host(ports[4]))
        self.await_backends([ports[0], ports[4]])

    def test_follows_hosts(self):
        self.follow_hosts(self.start_cluster(), {})

    def test_follows_hosts_with_a_token(self):
        nodes = self.start_cluster(*self.key_options())
        self.follow_hosts(nodes, {"CONSUL_HTTP_TOKEN": self.new_token(nodes, "traefik", {"/srv": "read"})})

    def test_follows_an_application(self):
        nodes = self.start_cluster(*self.key_options())
        token = self.new_token(nodes, "traefik", {"/app/traefik": "read"})
        ports = self.start_http_servers(PortHandler, max(HOST_COUNTS))
        self.start_traefik(recipe("guides/consul.md", "Traefik's routes in an application"), nodes,
                           {"CONSUL_HTTP_TOKEN": token})

        def follows(count: int) -> None:
            servers = [{"url": f"http://{LOOPBACK}:{port}"} for port in ports[:count]]
            routes = {"routers": {"shop": {"rule": "Host(`shop`)", "service": "shop"}},
                      "services": {"shop": {"loadBalancer": {"servers": servers}}}}
            nodes[0].put("/app/traefik", {"config": {"http": routes} if count else {}})
            self.await_backends(ports[:count])

        for count in HOST_COUNTS:
            follows(count)
        self.kill_watched_node(nodes)
        follows(2)


class Prometheus(test_consul.ConsulTest):
    def test_follows_hosts(self):
        nodes = self.start_cluster(*self.key_options())
        token = self.new_token(nodes, "prometheus", {"/srv": "read"})
        (self.folder / "prometheus.yml").write_text(
            recipe("guides/consul.md", "Prometheus",
                   replace={"127.0.0.1:8500": f"{LOOPBACK}:{self.start_proxy(nodes)}"}))
        port = free_port()
        # Debian's build, which comes first in PATH, has no consul_sd_configs.
        self.run_beside(Path(program("consul")).with_name("prometheus"), "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data", f"--web.listen-address={LOOPBACK}:{port}",
                        environment={"CONSUL_HTTP_TOKEN": token})
        eventually("a query waits", lambda: any(map(test_consul.waiting_reads, nodes)))
        target_port = free_port()

        def targets() -> list[tuple[str, str, str]] | None:
            status, body = fetch(port, "/api/v1/targets")
            if status != 200:
                return None
            return sorted((one["labels"]["service"], one["labels"]["host"], one["labels"]["instance"])
                          for one in json.loads(body)["data"]["activeTargets"])

        def follows(count: int) -> None:
            addresses = {f"web{number:03}": f"{address_of(number)}:{target_port}" for number in range(count)}
            self.set_hosts(nodes, "shop", {name: {"endpoints": {"http": one}} for name, one in addresses.items()})
            eventually(f"Prometheus has {count} targets",
                       lambda: targets() == [("shop", *one) for one in addresses.items()])

        for count in (*HOST_COUNTS, 0, 1):
            follows(count)
        self.kill_watched_node(nodes)
        follows(2)


class Command(test_consul.ConsulTest):
    def run_shell(self, script: str, **environment: str) -> subprocess.CompletedProcess:
        program("consul")
        environment |= {"HOME": str(self.folder), "CHECKPOINT_DISABLE": "1"}
        return subprocess.run(["sh", "-ec", script], capture_output=True, text=True, timeout=LIMIT, cwd=self.folder,
                              env=clean_environment(environment))

    def test_recipe(self):
        nodes = self.start_cluster(*self.key_options())
        nodes[0].put("/app/shop", {"config": {"db": {"pool": 10}}})
        eventually("all nodes have it", lambda: all(node.request("GET", "/app/shop")[0] == 200 for node in nodes))
        token = self.new_token(nodes, "reader", {"/": "read"})
        script = recipe("guides/consul.md", "The command consul",
                        replace={"127.0.0.1:8500": f"{LOOPBACK}:{self.start_proxy(nodes)}"})

        def check(count: int) -> None:
            result = self.run_shell(script, CONSUL_HTTP_TOKEN=token)
            self.assertEqual(result.returncode, 0, result.stderr)
            lines = result.stdout.splitlines()
            self.assertEqual((lines[0] == "shop", lines[-1]), (count > 0, "10"))
            entries = json.loads("".join(lines[1 if count else 0:-1]))
            self.assertEqual(sorted(entry["Service"]["Port"] for entry in entries), list(range(1, count + 1)))

        for count in HOST_COUNTS:
            self.set_hosts(nodes, "shop", {f"web{port}": test_consul.host_at(port) for port in range(1, count + 1)})
            check(count)
        nodes[0].kill()
        check(HOST_COUNTS[-1])

    def test_other_commands(self):
        node = self.start_node()
        node.put("/srv/shop/web1", test_consul.host_at(1))
        node.put("/app/shop", {"config": {"a": {"b": "c"}}})

        def consul(arguments: str) -> subprocess.CompletedProcess:
            return self.run_shell(f"consul {arguments}", CONSUL_HTTP_ADDR=f"{LOOPBACK}:{node.port}")

        self.assertRegex(consul("catalog nodes").stdout, r"web1 +127\.0\.0\.1 +dc1")
        self.assertEqual(consul("catalog services -node=web1").stdout, "shop\n")
        self.assertEqual(consul("catalog datacenters").stdout, "dc1\n")
        self.assertEqual(consul("kv get -keys config/").stdout, "config/shop/\n")
        self.assertEqual(json.loads(consul("kv export config/").stdout),
                         [{"key": "config/shop/a/b", "flags": 0, "value": base64.b64encode(b"c").decode()}])
        for arguments, advice in (("kv put a b", "PUT /app/NAME/config"), ("lock a true", "nesoi run --elect"),
                                  ("services register -name=shop", "nesoi run")):
            result = consul(arguments)
            self.assertNotEqual(result.returncode, 0)
            self.assertIn(advice, result.stderr)

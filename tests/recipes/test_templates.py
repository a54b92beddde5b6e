# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The template for nginx."""

import http.server
import os
import re
import socket

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port
from support.recipes import HOST_COUNTS, LOOPBACK, RecipeTest, fetch, program, recipe

NO_SERVER = ["127.0.0.1:1 down"]


class Backend(http.server.BaseHTTPRequestHandler):
    """Responds with its own address."""

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f"{LOOPBACK}:{self.server.server_port}".encode())

    def log_message(self, *_):
        pass


@needs("nginx")
class Nginx(RecipeTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.start_cluster()
        self.port = free_port()
        folders = "".join(f"; {name}_temp_path temp" for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        template = self.folder / "nginx.conf.mustache"
        template.write_text(recipe("guides/templates.md", "Keep nginx up to date", "upstream", {
            "/run/": f"{self.folder}/", "/var/log/nginx/access.log": "access.log" + folders,
            "listen ": f"listen {LOOPBACK}:"}))
        check = self.folder / "nginx-reloaded"
        check.write_text(recipe("reference/templates.md", "The script nginx-reloaded",
                                replace={"/etc/nginx": self.folder, "/run/": f"{self.folder}/"}))
        check.chmod(0o755)
        wrapper = self.folder / "nginx"  # Replaces the paths that are compiled into nginx.
        wrapper.write_text(f'#!/bin/sh\nexec {program("nginx")} -e stderr -p {self.folder} "$@"\n')
        wrapper.chmod(0o755)
        self.environment = {"PATH": f"{self.folder}:{self.nesoi.parent}:{os.environ['PATH']}",
                            "NESOI_NODE": ",".join(node.url for node in self.nodes)}
        put, self.command = recipe("guides/templates.md", "Keep nginx up to date", "nesoi run", {
            "/etc/nginx": self.folder, "port: 80": f"port: {self.port}",
            "--srv proxy": "--srv proxy/one --ttl 4"}).split("\n", 1)
        self.assertEqual(self.run_beside("sh", "-c", put, environment=self.environment).wait(LIMIT), 0)

    def start_nginx(self):
        return self.run_beside("sh", "-c", f"exec {self.command}", environment=self.environment)

    def start_backends(self, count: int) -> list[str]:
        return [f"{LOOPBACK}:{port}" for port in self.start_http_servers(Backend, count)]

    def await_servers(self, addresses: list[str]) -> None:
        """Waits until the file has exactly these servers, and one round of requests reaches each of them."""
        file = self.folder / "nginx.conf"
        eventually(f"the file has {len(addresses)} servers", lambda: file.exists() and (
            re.findall(r"server ([^{;]*);", file.read_text()) == (addresses or NO_SERVER)))
        expected = {(200, address.encode()) for address in addresses}
        eventually("nginx uses them", lambda: {fetch(self.port) for _ in range(2 * len(addresses))} == expected
                   if addresses else fetch(self.port)[0] == 502)

    def test_nginx_follows_the_hosts_also_with_a_node_down(self):
        backends = self.start_backends(max(HOST_COUNTS))
        hosts = [(f"web{number:03}", {"endpoints": {"http": f"http://{address}/"}})
                 for number, address in enumerate(backends)]
        nginx = self.start_nginx()
        for count in HOST_COUNTS:
            self.set_hosts(self.nodes, "shop", dict(hosts[:count]))
            self.await_servers(backends[:count])
        self.nodes[0].kill()
        for count in reversed(HOST_COUNTS):
            self.set_hosts(self.nodes[1:], "shop", dict(hosts[:count]))
            self.await_servers(backends[:count])
        self.assertNotIn("not replaced", nginx.log.read_text())

    def test_a_reload_that_nginx_rejects_is_rolled_back_or_falls_back(self):
        first, second = self.start_backends(2)
        node = self.nodes[0]
        node.put("/srv/shop/web1", {"endpoints": {"http": first}})
        busy = self.enterContext(socket.create_server((LOOPBACK, 0))).getsockname()[1]
        nginx = self.start_nginx()
        self.await_servers([first])
        eventually("nginx is registered", lambda: node.alive_hosts("proxy"))

        def roll_out(port: int) -> dict:
            self.call(node, "rollout", "/app/proxy", "-", "--bake", 2, text=f"port: {port}\n")
            return node.get("/app/proxy/rollout")

        rollout = roll_out(busy)
        self.assertEqual((rollout["state"], rollout["failure"]["cause"]), ("taken-back", "check"))
        self.assertFalse(rollout.get("unproven"))
        self.assertEqual(fetch(self.port), (200, first.encode()))

        self.call(node, "put", "/app/proxy/config", "--format", "yaml", text=f"port: {busy}\n")
        bad = node.get("/app/proxy")["updated_at"]
        eventually("it falls back",
                   lambda: node.get("/srv/proxy/one").get("refused", {}).get("/app/proxy", {}).get("version") == bad)
        node.put("/srv/shop/web2", {"endpoints": {"http": second}})
        self.await_servers([first, second])
        nginx.terminate()
        nginx.wait(LIMIT)
        self.start_nginx()
        self.await_servers([first, second])

        eventually("nginx is registered", lambda: node.alive_hosts("proxy"))
        self.port = free_port()
        self.assertEqual(roll_out(self.port)["state"], "promoted")
        self.await_servers([first, second])

    def test_no_host_can_add_directives_or_stop_the_updates(self):
        first, second = self.start_backends(2)
        endpoints = ["http://127.0.0.1:1; server 127.0.0.9:9 weight=999", "http://127.0.0.1\n:1",
                     "http://127.0.0.1:99999", "http://127.0.0.1:0", "http://missing.invalid/", "unix:/tmp/socket",
                     "http://[::1%lo]:1", ""]
        self.set_hosts(self.nodes, "shop", {
            **{f"bad{number}": {"endpoints": {"http": text}} for number, text in enumerate(endpoints)},
            "other": {"endpoints": {"ftp": second}, "address": "127.0.0.9", "port": 9},
            "web1": {"endpoints": {"http": f"http://{first}/; server 127.0.0.9:9"}, "address": "127.0.0.9"}})
        nginx = self.start_nginx()
        self.await_servers([first])
        self.assertIn("/srv/shop/bad0 and 8 more are left out", nginx.log.read_text())
        self.nodes[0].put("/srv/shop/web2", {"endpoints": {"http": second}})
        self.await_servers([first, second])

        self.assertEqual(self.nodes[0].request("PUT", "/srv/shop/web1/maintenance")[0], 201)
        self.await_servers([second])
        self.assertEqual(self.nodes[0].request("DELETE", "/srv/shop/web1/maintenance")[0], 204)
        self.await_servers([first, second])

        nginx.terminate()
        nginx.wait(LIMIT)
        for node in self.nodes:
            node.kill()
        self.start_nginx()
        self.await_servers([first, second])

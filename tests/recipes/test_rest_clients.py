# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the two clients in docs/examples/client side by side, with the programs of docs/guides/your-program.md."""

import http.server
import json
import re
import signal
import subprocess
import sys
from pathlib import Path

from support.initclusters import InitClusterTest
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT
from support.recipes import LOOPBACK, example, recipe

LANGUAGES = ("node", "python")
IMPATIENT = {'Nesoi("shop.context")': 'Nesoi("shop.context", timeout=2, wait=1)',
             "Nesoi('shop.context')": "Nesoi('shop.context', { timeout: 2, wait: 1 })"}
FREQUENT_HEARTBEATS = {'8080/"}': '8080/"}, ttl=3', "8080/' }": "8080/' }, 3"}


class ProxyPage(http.server.BaseHTTPRequestHandler):
    """The first segment of the path chooses the page."""

    PAGES = {"html": (200, b"<html>Please sign in.</html>"), "json": (200, b'{"status": "ok"}'),
             "denied": (403, b'{"error": "Please sign in."}')}

    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, body = self.PAGES[self.path.split("/")[1]]
        self.send_response_only(status)
        self.end_headers()
        self.wfile.write(body)

    do_PUT = do_DELETE = do_GET


@needs("nodejs")
class RestClients(InitClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.init_cluster()
        self.session(recipe("guides/your-program.md", "Reload a file", "token create"))
        for node in self.nodes:
            self.await_workers(node, 4)
            eventually("the node has the token", lambda: node.request("GET", "/tokens/shop")[0] == 200)
        self.context = json.loads((self.folder / "shop.context").read_text())
        self.copies = [self.folder / f"{language}.json" for language in LANGUAGES]
        for name in "nesoi.mjs", "nesoi.py":
            (self.folder / name).write_text(example(f"client/{name}", {}))

    def start(self, replace: dict[str, str] | None = None, prefix: str = "", **context) -> list[subprocess.Popen]:
        """Starts both programs. Each has its language as the name of its host, and after a prefix of its copy."""
        programs = {"node": recipe("guides/your-program.md", "Call the REST API", "nesoi.mjs"),
                    "python": recipe("guides/your-program.md", "Call the REST API", "from nesoi")}
        context_file = f"{len(self._logs)}.context"
        (self.folder / context_file).write_text(json.dumps(self.context | context))
        for language in LANGUAGES:
            own = {"web1": language, "last-good": prefix + language, "shop.context": context_file}
            for old, new in ((replace or {}) | own).items():
                programs[language] = programs[language].replace(old, new)
        return [self.run_beside("node", "--input-type=module", "--eval", programs["node"]),
                self.run_beside(sys.executable, "-c", programs["python"])]

    def kill(self, clients: list[subprocess.Popen]) -> None:
        for client in clients:
            self.assertIsNone(client.poll(), client.log.read_text())
            client.kill()
            client.wait()

    def await_workers(self, node, workers: int) -> None:
        eventually("the node has the version", lambda: json.loads(node.request("GET", "/app/shop")[1]).get("config")
                   == {"workers": workers})

    def change(self, node, clients: list[subprocess.Popen], workers: int) -> None:
        node.put("/app/shop", {"config": {"workers": workers}})
        self.await_log(clients, f"workers: {workers}\n")

    def await_copies(self, workers: int) -> None:
        def has_them(copy: Path) -> bool:
            return copy.exists() and json.loads(copy.read_text())["config"] == {"workers": workers}
        eventually("the copies are written", lambda: all(map(has_them, self.copies)))

    def assert_used(self, clients: list[subprocess.Popen], *workers: int) -> None:
        for client in clients:
            self.assertEqual(tuple(map(int, re.findall(r"(?m)^workers: (\d+)$", client.log.read_text()))), workers)
            self.assertNotIn(self.context["token"], client.log.read_text())

    def test_they_follow_changes_and_send_heartbeats_from_node_to_node(self):
        clients = self.start(FREQUENT_HEARTBEATS)
        self.await_log(clients, "workers: 4\n")
        self.change(self.nodes[0], clients, 5)
        self.nodes[0].kill()
        self.change(self.nodes[2], clients, 6)
        self.assert_used(clients, 4, 5, 6)
        self.await_copies(6)
        self.assertEqual([copy.stat().st_mode & 0o777 for copy in self.copies], [0o600] * 2)

        for language in LANGUAGES:
            self.nodes[1].request("DELETE", f"/srv/shop/{language}")
        eventually("both send a heartbeat", lambda: self.nodes[1].alive_hosts() == list(LANGUAGES))
        for client in clients:
            client.send_signal(signal.SIGTERM)
            self.assertEqual(client.wait(LIMIT), 0)
        eventually("both are deleted", lambda: self.nodes[1].get("/srv/shop") == {})

    def test_they_leave_a_node_that_hangs(self):
        clients = self.start(IMPATIENT)
        self.await_log(clients, "workers: 4\n")
        self.nodes[0].send_signal(signal.SIGSTOP)
        self.change(self.nodes[1], clients, 5)
        later = self.start(IMPATIENT, "later-")
        self.await_log(later, "workers: 5\n")
        self.await_log(later, f"Cannot reach {self.nodes[0].url}")
        self.await_log(later, "timed out")

    def test_they_start_without_nodes_and_never_go_back(self):
        self.nodes[2].kill()
        clients = self.start()
        self.await_log(clients, "workers: 4\n")
        self.change(self.nodes[0], clients, 5)
        self.await_copies(5)
        for node in self.nodes:
            node.kill()
        later = self.start()
        self.await_log(later, "workers: 5\n")
        self.await_log(later, "All nodes have failed.")
        for node in self.nodes:
            self.await_log(clients, f"Cannot reach {node.url}")

        self.nodes[2].start("/livez")
        self.await_workers(self.nodes[2], 4)
        self.await_log(clients + later, f"{self.nodes[2].url} has only an older version of /app/shop")
        self.change(self.nodes[2], clients + later, 6)
        self.await_log(clients + later, f"{self.nodes[2].url} is stale or cut off")
        self.assert_used(clients, 4, 5, 6)
        self.assert_used(later, 5, 6)

    def test_they_keep_the_last_good_version(self):
        clients = self.start()
        self.await_copies(4)
        self.shell("printf hunter2 | nesoi secret put db")
        for count, config in enumerate(({"workers": 0}, None, {"workers": 9, "password": "nesoi-secret(db)"}), 1):
            self.nodes[0].put("/app/shop", {"config": config})
            self.await_log(clients, " is refused: ", count)
        self.await_log(clients, "There must be a worker.")
        self.await_log(clients, "It refers to a secret")
        self.kill(clients)

        clients = self.start()
        self.await_log(clients, "workers: 4\n")
        self.nodes[0].request("DELETE", "/app/shop")
        self.await_log(clients, "404: There is nothing at /app/shop")
        self.change(self.nodes[0], clients, 5)
        self.await_copies(5)
        self.assert_used(clients, 4, 5)
        self.kill(clients)

        self.nodes[0].put("/app/shop", {"config": {"workers": 6}})
        clients = self.start()
        self.await_log(clients, "workers: 6\n")
        self.assert_used(clients, 6)  # A node comes before the copy.

    def test_they_work_with_a_copy_that_is_damaged_or_cannot_be_written(self):
        for copy in self.copies:
            copy.write_text('{"config": {"work')
        damaged, unwritable = self.start(), self.start(prefix="missing/")
        self.await_log(damaged, "Cannot read ")
        self.await_log(unwritable, "Cannot write missing/")
        self.change(self.nodes[0], damaged + unwritable, 5)
        self.await_copies(5)

    def test_they_say_why_they_wait(self):
        self.shell("nesoid --init 127.0.0.1:1 --dir other")
        self.shell("nesoi token create mail --preset instance --app mail --srv mail --as-context >mail.context")
        mail = json.loads((self.folder / "mail.context").read_text())["token"]
        for reason, context in {
            "401: This token is unknown": {"token": "nesoi_" + "0" * 64},
            "403: ": {"token": mail},
            "certificate": {"ca": (self.folder / "other/ca.pem").read_text()},
            "needs HTTPS": {"nodes": [self.nodes[0].url.replace("https", "http")]},
        }.items():
            clients = self.start(**context)
            self.await_log(clients, reason)
            self.kill(clients)
            self.assert_used(clients)

    def test_they_pass_over_the_pages_of_a_proxy(self):
        port = self.start_http_servers(ProxyPage, 1)[0]
        proxies = [f"http://{LOOPBACK}:{port}/{page}" for page in ProxyPage.PAGES]
        clients = self.start(nodes=proxies + self.context["nodes"])
        for proxy in proxies:
            self.await_log(clients, f"{proxy} is not from Nesoi")
        self.await_log(clients, "workers: 4\n")
        eventually("both are registered", lambda: self.nodes[0].alive_hosts() == list(LANGUAGES))

    def test_they_send_other_requests(self):
        self.nodes[0].put("/srv/db/db1", {"endpoints": {}})
        self.shell("nesoi token create finder --preset instance --srv shop --app shop --discover db --as-context >db")
        node = """import { Nesoi } from './nesoi.mjs';
            const nesoi = new Nesoi('db');
            console.log(...Object.keys(await nesoi.request('GET', '/srv/db?alive=true')));
            await nesoi.request('DELETE', '/srv/db/db1').catch((error) => console.log(error.status));"""
        python = """import nesoi\nclient = nesoi.Nesoi("db")\nprint(*client.request("GET", "/srv/db?alive=true"))
try: client.request("DELETE", "/srv/db/db1")
except nesoi.NesoiError as error: print(error.status)"""
        for client in (self.run_beside("node", "--input-type=module", "--eval", node),
                       self.run_beside(sys.executable, "-c", python)):
            self.assertEqual((client.wait(LIMIT), client.log.read_text()), (0, "db1\n403\n"))

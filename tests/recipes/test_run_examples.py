# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The settings in packaging/run, beside real programs. A signal takes the place of `systemctl reload`."""

import json
import re
import socket

from support.fleets import NGINX_BASICS, Load
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port
from support.recipes import LOOPBACK, ROOT, RecipeTest, adapt, fetch, program

EXAMPLES = ROOT / "packaging/run"


class ExampleTest(RecipeTest):
    def setUp(self):
        super().setUp()
        self.port = free_port()
        self.busy = self.enterContext(socket.create_server((LOOPBACK, 0))).getsockname()[1]
        self.file = self.folder / "program.conf"

    def read_example(self, name: str, replace: dict[str, object]) -> None:
        self.settings = adapt((EXAMPLES / name).read_text(), name, replace)

    def passes(self, setting: str) -> bool:
        command = re.search(f"^{setting} = (.*)", self.settings, re.MULTILINE)[1]
        return self.run_beside("sh", "-c", command).wait(LIMIT) == 0

    def await_response(self, text: bytes) -> None:
        eventually(f"the response is {text}", lambda: fetch(self.port, "/text") == (200, text))


@needs("nginx")
class NginxExample(ExampleTest):
    def setUp(self):
        super().setUp()
        self.file.write_text(self.serving("first"))
        nginx = program("nginx"), "-e", "stderr", "-p", str(self.folder)
        master = self.run_beside(*nginx, "-c", self.file, "-g", "daemon off;")
        self.await_response(b"first")
        self.read_example("nginx.conf", {
            "context-file = /etc/nesoi/run/nginx.context": "ttl = 6", "/etc/nginx/nginx.conf": self.file,
            "nginx -t": " ".join(nginx) + " -t", "systemctl reload nginx": f"sh -c 'kill -HUP {master.pid}'",
            "srv = web": "srv = web/one", "127.0.0.1/": f"{LOOPBACK}:{self.port}/text",
            "nginx-reloaded": f"sh {EXAMPLES}/nginx-reloaded {self.file} {self.folder}/nginx.pid"})

    def serving(self, text: str, more: str = "") -> str:
        return f"""error_log error.log notice; pid nginx.pid; worker_processes 2; events {{}}
            http {{ {NGINX_BASICS}
                server {{ listen {LOOPBACK}:{self.port}; {more} location /text {{ return 200 {text}; }} }} }}\n"""

    def test_the_check_ignores_old_workers_and_a_touch(self):
        self.assertTrue(self.passes("check-command"))
        self.enterContext(socket.create_connection((LOOPBACK, self.port))).sendall(b"GET /")  # Keeps a worker.
        self.await_response(b"first")
        self.file.write_text(self.serving("second"))
        self.assertTrue(self.passes("reload"))
        eventually("the check passes", lambda: self.passes("check-command"))
        self.file.write_text(self.serving("third"))
        self.assertFalse(self.passes("check-command"))
        self.file.write_text(self.serving("second"))
        self.assertTrue(self.passes("check-command"))

    def test_a_rejected_first_version_brings_the_original_file_back(self):
        node = self.new_node()
        node.start()
        self.call(node, "put", "/app/web/config", "--format", "text",
                  text=self.serving("bad", f"listen {LOOPBACK}:{self.busy};"))
        (self.folder / "run.conf").write_text(self.settings)
        self.start_client(node, "run", "--config", self.folder / "run.conf").await_output("is refused: The health")
        eventually("the file is back", lambda: self.file.read_text() == self.serving("first"))

    def test_neither_a_verification_nor_failing_requests_mislead_the_check(self):
        node = self.new_node()
        node.start()

        def host() -> dict:
            return json.loads(node.request("GET", "/srv/web/one")[1])

        def roll_out(text: str, more: str = "") -> str:
            eventually("the host is alive", lambda: node.alive_hosts("web") and host().get("using"))
            self.call(node, "rollout", "/app/web", "-", "--format", "text", "--bake", 1, text=self.serving(text, more))
            rollout = node.get("/app/web/rollout")
            return rollout.get("failure", {}).get("cause", rollout["state"])

        self.call(node, "put", "/app/web/config", "--format", "text", text=self.serving("first"))
        (self.folder / "run.conf").write_text(self.settings)
        self.start_client(node, "run", "--config", self.folder / "run.conf")
        self.assertEqual(roll_out("bad", "listen unix:/missing/socket;"), "verify")
        self.assertIn("[emerg]", (self.folder / "error.log").read_text())
        self.assertTrue(self.passes("check-command"))

        load = Load(self.port, [], clients=60)  # Each request for the missing page adds a line to the log.
        self.addCleanup(load.stop)
        self.assertEqual(roll_out("bad", f"listen {LOOPBACK}:{self.busy};"), "check")
        load.stop()
        self.assertEqual(roll_out("good"), "promoted")
        self.await_response(b"good")


@needs("haproxy", "socat")
class HaproxyExample(ExampleTest):
    def write(self, text: str, more: str = "") -> None:
        self.file.write_text(f"frontend web\n mode http\n timeout client 1m\n bind {LOOPBACK}:{self.port}\n {more}\n"
                             f" http-request return content-type text/plain string {text}\n")

    def test_the_reload_after_a_slow_one_is_not_lost(self):
        self.write("first")
        master = self.run_beside(program("haproxy"), "-W", "-db", "-f", self.file, "-S", self.folder / "master")
        self.read_example("haproxy.conf", {"systemctl reload haproxy": f"kill -USR2 {master.pid}",
                                           "/run/haproxy-master.sock": self.folder / "master"})
        eventually("the check passes", lambda: self.passes("check-command"))
        self.write("bad", f"bind {LOOPBACK}:{self.busy}")  # HAProxy tries this for two seconds.
        self.assertTrue(self.passes("reload"))
        self.write("good")
        self.assertTrue(self.passes("reload"))
        self.assertTrue(self.passes("check-command"))
        self.await_response(b"good")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Events that must not reach the users of a service with a floor. See docs/guides/discovery.md#set-a-floor."""

import datetime
import json
import sys

from support.fleets import NAMES, NGINX_BASICS, OWN_USER, SecureFleetTest, serving
from support.namespaces.network import Network, inside
from support.needs import needs
from support.patience import eventually
from support.processes import Client, clean_environment, free_port
from support.recipes import listens, program, recipe
from support.recoveries import back_up, lose_disks, recover

TTL = 6
REQUESTS_PER_SECOND = 20  # through each proxy, at most


@needs("networks")
class Events(SecureFleetTest):
    """HAProxy finds the instances by DNS, and nginx by a template. Only the health checks need the database."""

    def setUp(self):
        self.network = self.enterContext(Network())
        self.machine = self.network.add("10.66.0.1")
        self.enterContext(inside(self.machine.namespace))
        super().setUp()
        self.start_haproxy_and_load()
        self.loads = [self.load]
        self.start_nginx_and_load()
        self.loads.append(self.load)

    def tearDown(self):
        for load in self.loads:
            load.stop()
        print(f"{self.id()}: {[len(load.durations) for load in self.loads]} requests", flush=True)
        self.assertEqual([load.failures for load in self.loads], [[], []])
        self.assertEqual(self.count_starts(""), dict.fromkeys(NAMES, 1))

    def store_shop(self):
        """The backup has a version that no longer works."""
        self.database_port = free_port()
        self.start_database()
        self.put_file("shop", "text", serving("outdated", 500))
        self.put_file("proxy", "yaml", f"port: {free_port()}\n")
        self.administer(*recipe("guides/discovery.md", "Set a floor", "policy set",
                                {"$ nesoi": "", "'/srv/prod-*'": "/srv/sh*"}).splitlines()[0].split())
        self.administer("policy", "set", "prod", "--covers", "/app/shop")
        (self.folder / "instance.token").write_text(self.administer(
            "token", "create", "instance", "--preset", "instance", "--app", "shop", "--app", "theme", "--srv", "shop"))
        self.backup = back_up(self.leader)
        check = f"if ($is_check) {{ proxy_pass http://127.0.0.1:{self.database_port}; break; }}"
        self.run_nesoi("put", "/app/shop/config", "--emergency", "--reason", "setup", "--copies", 3,
                       text=f"location / {{ {check} {serving('first')} }}")

    def start_instance(self, name):
        return super().start_instance(name, "--token-file", self.folder / "instance.token", "--ttl", TTL)

    def start_database(self):
        folder = self.folder / "database"
        folder.mkdir(exist_ok=True)
        self.database = Client([sys.executable, "-m", "http.server", "--bind", "127.0.0.1", "--directory", folder,
                                str(self.database_port)], folder / "log", clean_environment())
        self.addCleanup(self.database.kill)
        eventually("the database is up", lambda: listens(self.database_port))

    def start_nginx_and_load(self):
        folder = self.folder / "proxy"
        folder.mkdir()
        (folder / "template").write_text(recipe("guides/templates.md", "Keep nginx up to date", "upstream", {
            "/run/": "", "access_log /var/log/nginx/access.log;": NGINX_BASICS, "listen ": "listen 127.0.0.1:"}))
        self.start_nesoi("run", "--template", f"{folder}/template={folder}/nginx.conf", "--on-change", "HUP", "--",
                         program("nginx"), "-e", "stderr", "-p", folder, "-c", "nginx.conf",
                         "-g", f"daemon off; {OWN_USER}")
        self.start_load(self.leader.get("/app/proxy")["config"]["port"])

    def await_requests(self, seconds):
        end = len(self.load.durations) + seconds * REQUESTS_PER_SECOND
        eventually("the clients go on", lambda: len(self.load.durations) >= end)

    def keep_serving(self, seconds, names=NAMES):
        """Afterwards each instance must still get requests from both proxies."""
        self.await_requests(seconds)
        for load in self.loads:
            load.await_responses("first", names)

    def await_all_hosts(self, are_held):
        def marks(node):
            status, body = node.request("GET", "/srv/shop?alive=true")
            return status == 200 and ["nesoi_held" in host for host in json.loads(body).values()]

        for node in self.nodes:
            eventually(f"all hosts are listed, held: {are_held}", lambda: marks(node) == [are_held] * len(NAMES))

    def await_status(self, kind):
        eventually(f"the status has {kind}",
                   lambda: kind in [entry["type"] for entry in self.leader.get("/status")["entries"]])

    @needs("faketime", cores=1)  # All clients keep repeating their handshakes.
    def test_the_tokens_expire_and_then_the_certificate(self):
        token = {"allow": self.leader.get("/tokens/instance")["allow"]}
        soon = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=3)
        self.leader.put("/tokens/instance", token | {"expires": f"{soon:%Y-%m-%d %H:%M:%S}"})
        self.await_all_hosts(are_held=True)
        self.await_status("floor-holding")
        self.await_status("token-refused")
        self.keep_serving(4)
        self.leader.put("/tokens/instance", token)
        self.await_all_hosts(are_held=False)
        self.keep_serving(0)

        self.issue_certificate(has_expired=True)
        for node in self.nodes:
            node.has_expired_certificate = True
            node.kill()
            node.start()
        self.await_all_hosts(are_held=True)
        self.await_requests(4)
        self.loads[0].await_responses("first")  # Only DNS still works, so nginx keeps the last hosts that it got.

    def test_the_database_fails_and_then_an_operator_disables_all_hosts(self):
        self.database.kill()
        self.keep_serving(20)
        self.await_all_hosts(are_held=True)
        self.await_status("service-unhealthy")
        self.start_database()
        self.await_all_hosts(are_held=False)

        results = [self.call(None, "disable", f"/srv/shop/{name}", environment=self.environment) for name in NAMES]
        self.assertEqual([result.returncode for result in results], [0] * 6 + [1] * 6)
        self.keep_serving(4, NAMES[6:])
        self.run_nesoi("enable", "/srv/shop")
        self.keep_serving(0)

    def test_all_disks_are_lost(self):
        lose_disks(*self.nodes)
        first, *others = self.nodes
        recover(self.nesoid, first, self.backup)
        for node in others:
            node.start(options=["--begin-alone", "never"])
        self.await_all_hosts(are_held=False)
        self.await_status("version-kept")
        self.keep_serving(4)

    def test_a_node_is_cut_off_then_all_are_down_and_then_an_instance_is_killed(self):
        self.machine.block(self.leader.port)
        self.await_leader([node for node in self.nodes if node is not self.leader])
        self.keep_serving(TTL + 2)
        self.network.heal()
        self.await_leader(self.nodes)
        self.keep_serving(4)

        for node in self.nodes:
            node.kill()
        self.keep_serving(TTL + 2)
        for node in self.nodes:
            node.start("/livez")
        self.await_leader(self.nodes)
        self.keep_serving(TTL + 2)
        self.await_all_hosts(are_held=False)

        self.instances[NAMES[0]].kill()
        self.await_hosts(NAMES[1:])

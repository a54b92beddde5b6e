# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A node whose disk refuses writes: what it says, and what nesoi makes of that."""

import contextlib
import http.client
import json
import shutil
import signal
import sqlite3
from pathlib import Path

from support.client.nodes import CONFIG, SHOP, ChoiceTest, naming
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Client, Node

STALE = "Nesoi-Stale"


def metric(node: Node, name: str) -> float:
    return float(node.request("GET", "/metrics")[1].decode().split(f"\n{name} ")[1].split()[0])


def is_connected(client: Client, node: Node) -> bool:
    rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()]
    sockets = {f"socket:[{row[9]}]" for row in rows if row[2].endswith(f":{node.port:04X}")}
    return any(file.resolve().name in sockets for file in Path(f"/proc/{client.process.pid}/fd").iterdir())


class StaleTest(ChoiceTest):
    """The node `full` is not the leader. All three nodes have the configuration 1."""

    def setUp(self):
        super().setUp()
        self.good = self.start_node("--gossip-interval", 200, "--priority", 1)
        self.full, self.third = (self.start_node("--gossip-interval", 200, "--seed", f"127.0.0.1:{self.good.port}")
                                 for _ in range(2))
        self.good.put(SHOP, {"config": 0})
        self.good.put(SHOP, {"config": 1})
        self.good.put("/srv/db/old", {"endpoints": {"sql": "10.0.0.1:1"}})
        leader = self.good.get("/cluster")["self"]["id"]
        eventually("the node has the data, and knows the leader",
                   lambda: self.full.alive_hosts("db") and self.full.get("/cluster")["leader"] == leader, LIMIT)

    def fill_disk(self) -> None:
        """The node notices it when it cannot store the configuration 2."""
        self.full.limit_files(0)
        self.good.put(SHOP, {"config": 2})
        eventually("the node is stale", lambda: self.full.get("/cluster")["stale"], LIMIT)

    def send(self, path: str, method: str = "GET", body: str | None = None, **fields) -> http.client.HTTPConnection:
        """Sends a request to the node `full`, and does not wait for the response."""
        connection = http.client.HTTPConnection("127.0.0.1", self.full.port, timeout=LIMIT)
        self.addCleanup(connection.close)
        connection.request(method, path, body, {name.replace("_", "-"): value for name, value in fields.items()})
        return connection

    def ask(self, *arguments, **fields) -> http.client.HTTPResponse:
        return self.send(*arguments, **fields).getresponse()


@needs("long")
class StaleMarks(StaleTest):
    def test_all_responses_have_the_mark(self):
        self.assertNotIn(STALE, self.ask(SHOP).headers)
        self.fill_disk()
        for path, status in [(SHOP, 200), ("/app/none", 404), ("/livez", 200), ("/export", 200), ("/events", 200),
                             ("/v1/health/service/db", 200), ("/discovery/prometheus", 503)]:
            response = self.ask(path)
            self.assertEqual((response.status, response.headers[STALE]), (status, "true"), path)
            self.assertNotIn("Nesoi-Cut-Off", response.headers)
        headers = self.ask("/v1/health/service/db").headers
        self.assertEqual(headers["X-Consul-KnownLeader"], "false")
        self.assertGreater(int(headers["X-Consul-LastContact"]), 0)
        self.assertEqual(self.full.get("/v1/status/leader"), "")
        self.assertFalse(self.good.get("/cluster")["stale"])

    def test_waiting_clients_get_a_response(self):
        poll = self.send("/srv/db", Prefer="wait=300", If_None_Match=self.ask("/srv/db").headers["ETag"])
        query = self.send(f"/v1/health/service/db?index={self.ask('/v1/health/service/db').headers['X-Consul-Index']}")
        stream = self.ask("/events")
        eventually("both requests wait", lambda: metric(self.full, "nesoi_waiting_reads") == 2, LIMIT)
        self.fill_disk()
        response = poll.getresponse()
        self.assertEqual((response.status, response.headers[STALE]), (304, "true"))
        self.assertEqual(query.getresponse().headers["X-Consul-KnownLeader"], "false")
        self.assertIn(b"event: position", stream.read())

    def test_the_mark_lasts_until_the_node_has_caught_up(self):
        self.fill_disk()
        for node in self.good, self.third:
            node.send_signal(signal.SIGSTOP)
        self.full.limit_files()
        eventually("only the comparison is missing", lambda: b"starting" in self.full.request("GET", "/readyz")[1])
        self.assertEqual(self.ask(SHOP).headers[STALE], "true")
        for node in self.good, self.third:
            node.send_signal(signal.SIGCONT)

        def is_current() -> bool:
            response = self.ask(SHOP)
            self.assertTrue(STALE in response.headers or json.load(response)["config"] == 2)
            return STALE not in response.headers

        eventually("the mark is gone", is_current, LIMIT)

    def test_small_writes_that_succeed_do_not_hide_a_lost_one(self):
        self.full.limit_files(600_000)
        self.good.put(SHOP, {"config": "x" * 900_000})
        eventually("the node is stale", lambda: self.full.get("/cluster")["stale"], LIMIT)
        for number in range(20):
            self.good.put(f"/srv/web/{number}", {"endpoints": {}})
            eventually("the node has the host", lambda: str(number) in self.full.alive_hosts("web"), LIMIT)
            self.assertEqual(self.ask(SHOP).headers[STALE], "true")
            self.assertEqual(metric(self.full, "nesoi_storage_ready"), 0)
        self.assertNotIn("Writes succeed again", self.full.log())
        self.full.limit_files()
        eventually("the node has caught up", lambda: self.full.request("GET", "/readyz")[0] == 200, LIMIT)
        self.assertEqual(len(self.full.get(SHOP)["config"]), 900_000)

    def test_conditional_writes_are_refused_before_they_reach_the_leader(self):
        self.fill_disk()
        response = self.ask("/app/new", "PUT", '{"name": "new", "config": 1}', If_None_Match="*")
        self.assertEqual((response.status, json.load(response)["type"]), (503, "urn:nesoi:problem:storage"))
        self.assertEqual(self.good.request("GET", "/app/new")[0], 404)

    def test_a_node_without_other_nodes_is_never_stale(self):
        self.full = self.start_node()
        self.full.limit_files(0)
        self.assertEqual(self.full.request("PUT", SHOP, {"name": "shop", "config": 1})[0], 503)
        eventually("the node has noticed it", lambda: self.full.get("/cluster")["members"][0]["priority"] < 0, LIMIT)
        self.assertNotIn(STALE, self.ask(SHOP).headers)


@needs("long")
class StaleNodes(StaleTest):
    def comparing_commands(self) -> list[list[object]]:
        """Returns commands that find nothing to do as long as the configuration is 1 and the host is in service."""
        folder, export, backup = self.folder / "git", self.folder / "export.json", self.folder / "backup.db"
        folder.mkdir()
        (folder / "shop.json").write_text(self.expect(0, "get", CONFIG, *naming(self.good)).stdout)
        export.write_text(self.expect(0, "export", SHOP, *naming(self.good)).stdout)
        with contextlib.closing(sqlite3.connect(self.good.data_file)) as source, \
                contextlib.closing(sqlite3.connect(backup)) as target:
            source.backup(target)
        return [["diff", folder], ["apply", folder], ["apply", folder, "--copies", "majority"], ["edit", SHOP],
                ["set", "/srv/db/old", "name=old"], ["undo", SHOP, self.newest_version(self.good)],
                ["rollout", SHOP, folder / "shop.json"], ["rollout", SHOP, "--abort"], ["enable", "/srv/db/old"],
                ["import", export], ["import", export, "--dry-run"], ["restore", backup, "--dry-run"]]

    def test_commands_do_not_compare_with_a_stale_node(self):
        commands = self.comparing_commands()
        self.fill_disk()
        for command in commands:
            with self.subTest(command=command):
                result = self.expect(3, *command, *naming(self.full), environment={"VISUAL": shutil.which("true")})
                self.assertEqual(result.stdout, "")
                self.assertIn("No node is available", result.stderr)
        both = naming(self.full, self.good)
        self.assertIn("1 to replace", self.expect(1, *commands[0], *both).stdout)
        self.assertIn(f"replaced {SHOP}", self.expect(0, *commands[-2], *both).stdout)
        self.expect(0, *commands[2], *both)
        self.assertEqual(self.good.get(SHOP)["config"], 1)

    def test_commands_that_only_look_use_a_stale_node_with_a_warning(self):
        self.fill_disk()
        for command in ["search", "10.0.0.1"], ["hook", "list"], ["get", SHOP, "."]:
            self.assertIn("Warning", self.expect(0, *command, *naming(self.full)).stderr)

    def test_commands_wait_for_a_node_that_is_catching_up(self):
        commands = self.comparing_commands()
        new = self.folder / "new.json"
        new.write_text(json.dumps({"nesoi_export": 1, "resources": {"/app/new": {"name": "new", "config": 1}}}))
        self.fill_disk()
        for node in self.good, self.third:
            node.send_signal(signal.SIGSTOP)
        self.full.limit_files()
        eventually("only the comparison is missing", lambda: b"starting" in self.full.request("GET", "/readyz")[1])
        apply, upload = (self.start_client(self.full, *command) for command in (commands[1], ["import", new]))
        for client in apply, upload:
            client.await_output("to catch up")
        for node in self.good, self.third:
            node.send_signal(signal.SIGCONT)
        for client, change in (apply, f"replaced {SHOP}"), (upload, "created /app/new"):
            self.assertEqual(client.exit_code(), 0, client.output())
            self.assertIn(change, client.output())

    def test_reads_use_a_stale_node_only_if_there_is_no_other(self):
        self.fill_disk()
        self.assertEqual(self.expect(0, "get", CONFIG, *naming(self.full, self.good)).stdout.strip(), "2")
        file = self.folder / "shop.json"
        for nodes in naming(self.full), naming(self.full, self.new_node()):
            for command in ["get", CONFIG], ["run", "--app", f"shop={file}", "--", "cat", file]:
                result = self.expect(0, *nodes, *command)
                self.assertEqual(result.stdout.strip(), "1")
                self.assertEqual(result.stderr.count(f"Warning: {self.full.url} is stale"), 1, result.stderr)

    def test_running_clients_leave_a_stale_node_and_close_their_connections(self):
        nodes = naming(self.full, self.good)
        template, hosts, file, role = (self.folder / name for name in ("template", "hosts", "shop.json", "role"))
        template.write_text("{{#srv/db:sql}}{{name}} {{/srv/db:sql}}")
        watch = self.start_client(None, *nodes, "watch", "/srv/db")
        runs = [self.start_client(None, *nodes, "run", *options, *self.program())
                for options in (["--template", f"{template}={hosts}"], ["--app", f"shop={file}"])]
        master = self.start_client(None, *nodes, "run", "--srv", "shop/web1", "--ttl", 6, "--elect",
                                   "--role-file", role, *self.program())
        master.await_output("is the master")
        watch.await_output("old")
        self.await_event("started", 3)
        clients = [watch, *runs, master]
        self.assertTrue(all(is_connected(client, self.full) for client in clients))

        self.fill_disk()
        self.good.put("/srv/db/new", {"endpoints": {"sql": "10.0.0.2:1"}})
        self.assertEqual(self.good.request("DELETE", "/srv/db/old")[0], 204)
        watch.await_output('"new"')
        eventually("the files are current",
                   lambda: (hosts.read_text(), file.read_text().strip()) == ("new ", "2"), LIMIT)
        eventually("no client keeps a connection", lambda: not any(is_connected(one, self.full) for one in clients), 10)
        self.assertEqual(role.read_text(), "master\n")
        self.assertNotIn("no longer", master.output())

    def test_members_names_a_stale_node(self):
        self.fill_disk()
        eventually("another node knows it", lambda: f"127.0.0.1:{self.full.port} does not seem to be ready"
                   in self.expect(0, "members", *naming(self.good)).stderr, LIMIT)

    def test_heartbeats_go_to_the_next_node(self):
        client = self.start_client(None, *naming(self.full, self.good), "run", "--srv", "shop/web1", "--ttl", 3,
                                   *self.program())
        eventually("the other node has the host", self.good.alive_hosts, LIMIT)
        self.full.limit_files(0)
        seen = set()
        eventually("the heartbeats continue",
                   lambda: seen.add(self.good.get("/srv/shop/web1")["updated_at"]) or len(seen) > 3, LIMIT)
        self.assertNotIn("cannot be registered", client.output())

    def test_the_write_that_reveals_a_full_disk_goes_to_the_next_node(self):
        (self.folder / "git").mkdir()
        (self.folder / "git" / "shop.txt").write_text("x" * 400_000)
        self.full.limit_files(300_000)
        result = self.expect(0, "apply", self.folder / "git", *naming(self.full, self.good))
        self.assertIn(f"replaced {SHOP}", result.stdout)
        self.assertEqual(metric(self.full, "nesoi_writes_too_few_copies_total"), 1)

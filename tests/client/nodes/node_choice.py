# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Which node nesoi uses, which versions it accepts, and how it writes. Nodes that do not know each other stand for the
sides of a partition."""

import contextlib
import http.server
import sqlite3
import subprocess
import threading
import time

from support.client.nodes import CONFIG, SHOP, ChoiceTest, Proxy, naming
from support.clocks import clock_ahead
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Client, Node, free_port

CUT_OFF = "is cut off from the majority"


@needs("long")
class NodeChoice(ChoiceTest):
    def test_commands_avoid_a_node_that_is_cut_off(self):
        lonely, good = self.cut_off(*self.start_pair()), self.start_node()
        before = lonely.put(SHOP, {"config": "stale"})
        nodes = [*naming(lonely), "--node", f"http://127.0.0.1:{free_port()}", *naming(good)]
        self.assertIn(f"so {good.url} is tried", self.expect(0, "put", CONFIG, *nodes, text="1").stderr)
        self.expect(0, "edit", SHOP, *nodes, environment=self.editor("2"))
        self.assertEqual(self.expect(0, "get", CONFIG, *nodes).stdout, "2\n")
        self.assertNotIn("stale", self.expect(0, "export", *nodes).stdout)
        self.expect(0, "import", self.export_file(), *nodes)
        self.expect(0, "delete", SHOP, *nodes)
        self.assertEqual((lonely.get("/app"), list(good.get("/app"))), ({"shop": before}, ["new"]))

    def test_if_all_nodes_are_cut_off_only_one_gets_a_write(self):
        first, second = self.cut_off(*self.start_pair()), self.cut_off(*self.start_pair())
        for nodes in (naming(first), naming(first, second)):
            result = self.expect(0, "put", CONFIG, *nodes, text="1")
            self.assertEqual(result.stderr.count(f"Warning: {first.url} {CUT_OFF}"), 1, result.stderr)
            self.assertEqual(self.expect(0, "get", CONFIG, *nodes).stdout, "1")
        self.assertEqual(second.get("/app"), {})

    def test_a_node_that_is_cut_off_confirms_no_copies_of_what_is_unchanged(self):
        node, partner = self.start_pair()
        (self.folder / "git").mkdir()
        (self.folder / "git" / "shop.json").write_text("1")
        apply = ["apply", self.folder / "git", *naming(node)]
        self.expect(0, *apply)
        self.assertEqual(self.expect(0, *apply, "--copies", "majority").stdout, "1 unchanged.\n")
        version = self.newest_version(node)
        self.cut_off(node, partner)
        self.assertIn(CUT_OFF, self.expect(0, *apply).stderr)
        self.assertIn("is not confirmed", self.expect(3, *apply, "--copies", "majority").stderr)
        self.assertIn("is not confirmed", self.expect(3, "undo", SHOP, version, "--copies", 2, *naming(node)).stderr)

    def test_a_node_without_data_is_skipped(self):
        empty, good = self.new_node("--begin-alone", "never"), self.start_node()
        empty.start(path="/livez")
        self.expect(0, "put", CONFIG, *naming(empty, good), text="1")
        self.assertEqual(good.get(SHOP)["config"], 1)
        self.assertIn("does not have the cluster's data", self.expect(3, "get", SHOP, *naming(empty)).stderr)

    def test_a_command_leaves_a_node_whose_disk_hangs(self):
        good, switch = self.start_node(), self.folder / "hangs"
        hanging = self.new_node("--seed", f"127.0.0.1:{good.port}")
        library = self.nesoid.parents[1] / "tests/daemon/libnesoi-hanging-disk.so"
        hanging.start(environment={"LD_PRELOAD": str(library), "HANGING_DISK": str(switch),
                                   "ASAN_OPTIONS": "verify_asan_link_order=0"})
        switch.mkdir()
        result = self.expect(0, "put", CONFIG, *naming(hanging, good), text="1")
        self.assertIn(f"so {good.url} is tried", result.stderr)
        self.assertEqual(good.get(SHOP)["config"], 1)

    def test_the_other_nodes_are_tried_after_a_401(self):
        key, token = self.folder / "key", self.folder / "token"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True)
        empty, good = (self.start_node("--cluster-key-file", key) for _ in range(2))
        good.token = subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"]).decode().strip()
        token.write_text(good.put("/tokens/shop", {"allow": {SHOP: "write", "/srv/shop": "write"}})["token"])
        options = ["--token-file", token, *naming(empty, good)]
        self.expect(0, "put", CONFIG, *options, text="1")
        self.start_client(None, *options, "run", "--srv", "shop/web1", *self.program())
        eventually("the host is registered", good.alive_hosts, LIMIT)
        good.kill()
        self.assertIn("The token is from", self.expect(1, "get", SHOP, *options).stderr)

    def test_running_clients_leave_a_node_that_becomes_cut_off(self):
        (lonely, partner), good = self.start_pair(1000), self.start_node()
        lonely.put("/srv/db/before", {"endpoints": {}})
        self.start_client(None, *naming(lonely, good), "run", "--srv", "shop/web1", "--ttl", "3", *self.program())
        watch = self.start_client(None, *naming(lonely, good), "watch", "/srv/db")
        eventually("the first node has the host", lonely.alive_hosts, LIMIT)
        watch.await_output("before")
        self.cut_off(lonely, partner)
        eventually("the other node gets the heartbeats", good.alive_hosts, LIMIT)
        lonely.put("/srv/db/lonely", {"endpoints": {}})  # This ends the long poll early.
        good.put("/srv/db/after", {"endpoints": {}})
        watch.await_output("after")
        self.assertNotIn("lonely", watch.output())

    def test_a_client_that_was_cut_off_with_its_node_does_not_take_the_first_view_of_the_others(self):
        lonely, other = self.cut_off(*self.start_pair()), self.start_node()
        other.kill()
        started_at = time.monotonic()
        client = self.start_client(None, *naming(lonely, other), "run", "--srv", "shop/web1", "--ttl", "1",
                                   *self.program())
        client.await_output(CUT_OFF)
        other.start()
        eventually("the other node gets the heartbeats", other.alive_hosts, 2 * LIMIT)
        self.assertGreater(time.monotonic() - started_at, 10)  # Only the third search switches. There is one in 5 s.


@needs("long")
class Versions(ChoiceTest):
    """The node `stale` has missed the last change of the node `fresh`."""

    def setUp(self):
        super().setUp()
        self.fresh = self.start_node()
        self.fresh.put(SHOP, {"config": "v1"})
        self.stale = self.copy_of(self.fresh)
        self.fresh.put(SHOP, {"config": "v2"})
        self.file = self.folder / "shop.json"
        self.cache = {"XDG_CACHE_HOME": str(self.folder / "cache")}

    def run_shop(self, *nodes: Node, environment=None) -> Client:
        return self.start_client(None, *naming(*nodes), "run", "--app", f"shop={self.file}", "--on-change", "HUP",
                                 *self.program("--config", self.file), environment=environment or self.cache)

    def watch(self, path: str, *nodes: Node) -> Client:
        return self.start_client(None, *naming(*nodes), "watch", path, "--", "sh", "-c", 'echo "$WATCH_EVENT<$(cat)>"',
                                 environment=self.cache)

    def test_a_change_of_nodes_is_no_step_back_and_later_versions_arrive(self):
        run = self.run_shop(self.fresh, self.stale)
        watches = [self.watch(path, self.fresh, self.stale) for path in (SHOP, CONFIG, "/app")]
        self.await_event("started")
        for watch in watches:
            watch.await_output("v2")
        self.fresh.kill()
        for client in (run, *watches):
            client.await_output(f"It is not used while {self.fresh.url} does not respond")
        self.fresh.start()
        self.fresh.put(SHOP, {"config": "v3"})
        self.assertEqual(self.await_event("reloaded")["config"], "v3")
        for watch in watches:
            watch.await_output("v3")
            self.assertNotIn("v1", watch.output())

    def test_a_restart_is_no_step_back(self):
        for count, nodes in enumerate([[self.fresh], [self.stale, self.fresh], [self.start_node(), self.fresh]], 1):
            run, watch = self.run_shop(*nodes), self.watch(SHOP, *nodes)
            self.assertEqual(self.await_event("started", count)["config"], "v2")
            watch.await_output("v2")
            self.assertNotRegex(watch.output(), "v1|deleted")
            run.stop()
            watch.stop()
        self.fresh.kill()
        run = self.run_shop(self.stale, self.fresh)
        self.assertEqual(self.await_event("started", 4)["config"], "v2")
        self.stale.put(SHOP, {"config": "v3"})
        self.assertEqual(self.await_event("reloaded")["config"], "v3")

    def test_a_restart_without_a_file_is_no_step_back(self):
        command = [*naming(self.stale, self.fresh), "run", "--app", "shop", "--env", "S_", "--", "printenv", "S_A"]
        self.stale.put(SHOP, {"config": {"a": "old"}})
        self.fresh.put(SHOP, {"config": {"a": "new"}})
        self.stale.kill()
        self.assertEqual(self.expect(0, *command, environment=self.cache).stdout, "new\n")
        self.stale.start()
        self.assertEqual(self.expect(0, *command, environment=self.cache).stdout, "new\n")

    def test_a_deletion_is_not_undone(self):
        self.fresh.put("/app/other", {"config": "newest"})
        missed = self.copy_of(self.fresh)
        watches = [self.watch(path, self.fresh, missed) for path in (SHOP, "/app")]
        for watch in watches:
            watch.await_output("v2")
        self.fresh.request("DELETE", SHOP)
        for watch in watches:
            eventually("the deletion has arrived", lambda: watch.output().count("<") == 2, LIMIT)
        self.fresh.kill()
        for watch in watches:
            watch.await_output("It is not used while")
            self.assertEqual(watch.output().count("v2"), 1)

    @needs("faketime")
    def test_a_deletion_needs_no_proof_after_its_tombstone_may_be_gone(self):
        self.fresh.put("/app/other", {"config": "newest"})
        watches = [self.start_client(None, *naming(self.fresh, self.stale), "watch", "/app", environment=environment)
                   for environment in (None, clock_ahead(2 * 86_400))]
        for watch in watches:
            watch.await_output("newest")
        self.fresh.request("DELETE", "/app/other")
        for watch in watches:
            eventually("the deletion has arrived", lambda: watch.output().count("v2") == 2, LIMIT)
        self.stale.request("DELETE", SHOP)  # It has no tombstone of the newest member.
        self.fresh.kill()
        today, later = watches
        today.await_output("It is not used while")
        later.await_output("{}")
        self.assertNotIn("{}", today.output())
        later.stop()  # libfaketime removes its files.

    def test_a_later_version_is_found_if_a_node_does_not_say_that_it_is_behind(self):
        self.watch(SHOP, self.stale, self.fresh).await_output("v2")

    def test_an_older_version_is_used_if_all_nodes_keep_it_and_none_is_cut_off(self):
        lonely = self.cut_off(*self.start_pair())
        clients = [self.run_shop(self.fresh), self.watch(SHOP, self.fresh), self.watch(CONFIG, self.fresh)]
        self.await_event("started")
        for client in clients[1:]:
            client.await_output("v2")
        for client in clients:
            client.stop()
        held = self.watch(CONFIG, lonely)
        held.await_output(f"It is not used while {lonely.url} is cut off")
        nodes = self.start_node(), self.stale
        run, watch = self.run_shop(*nodes), self.watch(SHOP, *nodes)
        self.assertEqual(self.await_event("started", 2)["config"], "v1")
        watch.await_output("v1")
        for client in (run, watch):
            self.assertIn("which can happen after a restore", client.output())
        self.assertNotIn("<", held.output())

    def test_a_missing_or_damaged_record_of_the_version_does_no_harm(self):
        self.watch(SHOP, self.fresh).await_output("v2")
        (entry,) = (self.folder / "cache/nesoi/run").iterdir()
        entry.write_text(f"{SHOP} - zzzz")
        self.watch(SHOP, self.stale).await_output("v1")
        self.cache = {"XDG_CACHE_HOME": "/proc/read-only"}
        self.watch(SHOP, self.fresh).await_output("v2")


class Writes(ChoiceTest):
    def start_proxy(self, node: Node, loses_responses: bool) -> list[str]:
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Proxy))
        server.node, server.loses_responses = node, loses_responses
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        self.addCleanup(server.shutdown)
        return ["--node", f"http://127.0.0.1:{server.server_port}"]

    def test_copies_are_on_the_other_node_when_a_command_ends(self):
        first, second = self.start_pair(1000)
        options = [*naming(first), "--copies", "majority"]
        self.expect(0, "put", CONFIG, *naming(first), "--copies", 2, text="1")
        self.assertEqual(second.get(SHOP)["config"], 1)
        self.expect(0, "edit", SHOP, *options, environment=self.editor("2"))
        self.assertEqual(second.get(SHOP)["config"], 2)
        backup = self.folder / "backup.db"
        with contextlib.closing(sqlite3.connect(f"file:{first.data_file}?mode=ro", uri=True)) as source:
            source.execute("VACUUM INTO ?", [str(backup)])
        self.expect(0, "delete", SHOP, *options)
        self.assertEqual(second.get("/app"), {})
        self.expect(0, "import", self.export_file(), "--dry-run", *options)
        self.expect(0, "import", self.export_file(), *options)
        self.expect(0, "restore", backup, *options)
        self.assertEqual(list(second.get("/app")), ["new", "shop"])

    def test_too_few_members_store_nothing(self):
        node = self.start_node()
        self.expect(3, "put", CONFIG, *naming(node), "--copies", 2, text="1")
        self.assertEqual(node.get("/app"), {})

    def test_too_few_copies_are_reported_and_not_repeated(self):
        (first, second), other = self.start_pair(5000), self.start_node()
        second.kill()
        result = self.expect(1, "put", CONFIG, *naming(first, other), "--copies", 2, text="1")
        self.assertIn("stored, but not safe", result.stderr)
        self.assertEqual((list(first.get("/app")), other.get("/app")), (["shop"], {}))

    def test_copies_that_are_not_confirmed_are_a_failure(self):
        old = self.start_proxy(self.start_node(), loses_responses=False)
        for arguments in (["put", CONFIG], ["edit", SHOP], ["delete", SHOP], ["import", self.export_file()]):
            result = self.expect(1, *arguments, *old, "--copies", "majority", text="1", environment=self.editor("2"))
            self.assertIn("stored, but the response does not confirm --copies majority", result.stderr)
        self.expect(0, "put", CONFIG, *old, "--copies", 1, text="1")

    def test_wrong_values_of_copies_are_refused(self):
        for value in ("0", "-1", "all", "2x", "", "99999999999"):
            self.assertIn("--copies", self.expect(2, "delete", SHOP, "--copies", value).stderr)
        self.expect(2, "delete", f"{SHOP}?copies=2", "--copies", 3)
        self.expect(2, "get", SHOP, "--copies", 2)

    def test_a_lost_response_causes_no_false_conflict(self):
        node = self.start_node()
        nodes = [*self.start_proxy(node, loses_responses=True), *naming(node)]
        for config, options, word in [(1, [], "created"), (2, [], "replaced"), (3, ["--format", "yaml"], "replaced")]:
            result = self.expect(0, "edit", SHOP, *nodes, *options, environment=self.editor(str(config)))
            self.assertEqual((result.stdout, node.get(SHOP)["config"]), (f"{word} {SHOP}\n", config))
        self.assertEqual(self.expect(0, "delete", SHOP, *nodes).stdout, f"deleted {SHOP}\n")
        self.expect(1, "delete", SHOP, "--node", f"http://127.0.0.1:{free_port()}", *naming(node))

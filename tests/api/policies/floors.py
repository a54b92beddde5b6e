# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Floors of services. tst_floors has the rules that take minutes."""

import contextlib
import json
import sqlite3
import subprocess
from concurrent.futures import ThreadPoolExecutor

from support.needs import needs
from support.patience import eventually
from support.policies import PolicyTest
from support.processes import free_port
from support.recipes import program

LIVE = "/srv/api?alive=true"


@needs("long")
class Floors(PolicyTest):
    def setUp(self):
        super().setUp()
        self.nesoi_ok("policy", "set", "keep", "--covers", "/srv/a*", "--floor", "50%")
        self.add("abcd")

    def start_with_key(self, *options):
        port = free_port()
        node = super().start_with_key("--dns-port", port, *options)
        node.dns_port = port
        return node

    def nesoi_ok(self, *arguments, exit_code=0, client="admin"):
        file = self.folder / "token"
        file.write_text(self.secrets[client])
        result = self.call(self.node, *arguments, "--token-file", file)
        self.assertEqual(result.returncode, exit_code, result.stderr)
        return result

    def add(self, names, **attributes):
        for name in names:
            self.node.put(f"/srv/api/{name}", {"endpoints": {"http": f"http://127.0.0.{ord(name)}:80/"}} | attributes)

    def await_listed(self, expected, node=None):
        """Held hosts are in capitals."""
        eventually(f"the hosts are {expected}", lambda: expected == "".join(
            name.upper() if "nesoi_held" in host else name for name, host in (node or self.node).get(LIVE).items()))

    def dig(self, name, form="+short"):
        return subprocess.check_output([program("dig"), "-r", form, "@127.0.0.1", "-p", str(self.node.dns_port),
                                        f"{name}.nesoi.internal"], text=True).split()

    @needs("dig")
    def test_each_view_lists_held_hosts_with_a_mark_and_without_a_role(self):
        self.add("a", ttl=1, master=True, election={"instance": "1", "since": "2026-01-01 00:00:00"})
        self.add("b", ttl=1)
        self.await_listed("cd")
        self.assertEqual(len(self.dig("api.srv")), 2)
        self.assertEqual(len(self.node.get("/v1/health/service/api?passing")), 2)
        self.add("c", ttl=1)
        self.await_listed("ABCd")

        held = self.node.get(LIVE)["a"]
        self.assertEqual((held["master"], "election" in held), (False, False))
        self.assertEqual(self.node.get(f"{LIVE}&master=true"), {})
        self.assertEqual(self.node.get(f"{LIVE}&election=a"), {})
        self.assertEqual(self.node.get(f"{LIVE}&limit=1"), {"a": held})
        self.assertEqual(self.node.get(f"{LIVE}&since=")["hosts"], self.node.get(LIVE))
        self.assertEqual(self.node.get("/srv/api?since=")["hosts"], self.node.get("/srv/api"))
        self.assertEqual((len(self.dig("api.srv")), self.dig("api.master")), (4, []))
        self.assertEqual([one["Service"]["Meta"] for one in self.node.get("/v1/health/service/api?passing")],
                         [{"nesoi_held": "true"}] * 3 + [{}])
        labels = self.node.get("/discovery/prometheus?service=api&endpoint=http")[0]["labels"]
        self.assertEqual((labels["__meta_nesoi_alive"], labels["__meta_nesoi_attribute_nesoi_held"]), ("true", "true"))
        self.assertRegex(self.nesoi_ok("get", "/srv/api").stdout, r"c +held.*\nd +alive")
        eventually("the status has the hold", lambda: ("floor-holding", "critical", {"alive": 1, "held": 3}) in [
            (entry["type"], entry["severity"], entry["details"]) for entry in self.node.get("/status")["entries"]])

        self.add("c")
        self.await_listed("cd")
        self.assertEqual(len(self.dig("api.srv")), 2)

    @needs("dig")
    def test_dns_clients_keep_a_fixed_master_that_is_only_silent(self):
        def is_withheld():
            return "SERVFAIL," in self.dig("api.master", "+comments")

        def lose_master(**attributes):
            self.add("a", ttl=1, master=True, **attributes)
            self.await_listed("bcd")

        lose_master(election={"instance": "1", "since": "2026-01-01 00:00:00"})
        self.assertFalse(is_withheld())
        lose_master()
        self.assertTrue(is_withheld())
        self.assertEqual(len(self.dig("api.srv")), 3)
        self.node.put("/srv/api/a/health", {"detail": "HTTP status 500"})
        self.assertFalse(is_withheld())
        self.node.put("/srv/api/a/health", {"nesoi_state": "stopped", "reason": "It was told to stop."})
        self.assertTrue(is_withheld())
        self.node.put("/srv/api/a/maintenance", {})
        self.assertFalse(is_withheld())
        self.ask("admin", 204, "DELETE", "/srv/api/a/maintenance")
        self.add("b", master=True)
        self.assertEqual(self.dig("api.master"), ["127.0.0.98"])
        self.add("b")
        self.nesoi_ok("policy", "set", "keep", "--floor", "0%")
        self.assertFalse(is_withheld())

    def test_a_follower_is_never_below_the_floor(self):
        hosts, state = {}, ""

        def follow(goal):
            nonlocal hosts, state
            while not goal():
                difference = self.ask("admin", 200, "GET", f"{LIVE}&since={state}",
                                      fields={"If-None-Match": f'"{state}"', "Prefer": "wait=30"}).json()
                hosts = {name: host for name, host in (hosts | difference["hosts"]).items() if host}
                state = difference["state"]
                yield len(hosts)

        self.add("abcd", ttl=1)
        self.assertGreaterEqual(min(follow(lambda: sum("nesoi_held" in host for host in hosts.values()) == 4)), 2)
        with ThreadPoolExecutor() as pool:
            sizes = pool.submit(list, follow(lambda: not hosts))
            self.nesoi_ok("policy", "delete", "keep")
        self.assertEqual(sizes.result(), [0])

    def test_a_hold_outlasts_reap_and_restarts_and_reaches_new_nodes(self):
        def is_stored():
            with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as file:
                return any("/holds/api" in line for line in file.iterdump())

        self.nesoi_ok("policy", "set", "keep", "--floor", "100%")
        self.add("abc", ttl=1, reap=1)
        self.node.put("/srv/other/x", {"endpoints": {}, "ttl": 1, "reap": 1})
        eventually("a host without a floor is reaped", lambda: not self.node.get("/srv/other"))
        eventually("the hold is stored", is_stored)
        self.node.kill()
        self.node.start()
        self.assertEqual(self.node.alive_hosts("api"), list("abcd"))
        nodes = self.grow_cluster()
        for node in nodes:
            self.await_listed("ABCd", node)
        self.assertEqual(len({node.get(f"{LIVE}&since=")["state"] for node in nodes}), 1)
        for target in "/export", "/history":
            self.assertNotIn(b"/holds", self.ask("admin", 200, "GET", target).body)
        self.nesoi_ok("policy", "set", "keep", "--floor", "0%")
        eventually("the released hosts are reaped", lambda: list(self.node.get("/srv/api")) == ["d"])

    def test_new_and_restarted_nodes_know_which_addresses_were_taken(self):
        def place(host, number, **more):
            self.node.put(f"/srv/{host}", {"endpoints": {"http": f"192.0.2.{number}:80"}} | more)

        place("mail/shared", 1)
        for number, name in enumerate("abc", 1):
            place(f"api/{name}", number, ttl=1)
        self.await_listed("ABCd")
        place("mail/shared", 1, zone="eu")
        place("mail/new", 2)
        self.await_listed("ACd")
        self.node.kill()
        self.node.start()
        self.assertEqual(self.node.alive_hosts("api"), list("acd"))
        for node in self.grow_cluster():
            self.await_listed("ACd", node)

    def test_one_command_deletes_the_expired_hosts_but_none_that_comes_back(self):
        names = [f"pod{number:05}" for number in range(1000)]
        for first in range(0, len(names), 100):
            self.ask("admin", 200, "POST", "/batch", {"requests": [
                {"method": "PUT", "path": f"/srv/api/{name}",
                 "body": json.dumps({"name": name, "endpoints": {}, "ttl": 1})} for name in names[first:first + 100]]})
        for name in "a", names[0]:
            self.nesoi_ok("disable", f"/srv/api/{name}", "--force")
        self.await_listed("bcd")
        self.add_token("reader", {"/srv": "read"})
        refusal = self.nesoi_ok("delete", "/srv/api", "--expired", client="reader", exit_code=1)
        self.assertIn("permission", refusal.stderr)
        self.nesoi_ok("delete", "/srv/api/a", "--expired", exit_code=2)

        with ThreadPoolExecutor() as pool:
            command = pool.submit(self.nesoi_ok, "delete", "/srv/api", "--expired")
            returned = []
            while not command.done() and len(names) > 500:
                returned.insert(0, names.pop())
                self.node.put(f"/srv/api/{returned[0]}", {"endpoints": {}})
        self.assertRegex(command.result().stdout, r"deleted \d+ expired hosts of /srv/api")
        self.assertEqual(list(self.node.get("/srv/api")), [*"abcd", *returned])

    def test_a_rollout_skips_held_hosts(self):
        self.node.put("/policies/keep", {"covers": "/srv/*", "floor": "100%"})
        self.register(self.node, "/srv/shop/web1", self.base, ttl=1)
        eventually("the host is held", lambda: "nesoi_held" in self.node.get("/srv/shop?alive=true")["web1"])
        self.assertEqual(sum(self.start(self.node)["steps"], []), [f"/srv/shop/web{n}" for n in (2, 3, 4)])

    def test_maintenance_stops_at_the_floor(self):
        self.assertIn("3 hosts of /srv/api remain in service.", self.nesoi_ok("disable", "/srv/api/a").stderr)
        requests = [{"method": "PUT", "path": f"/srv/api/{name}/maintenance", "body": "{}"} for name in "abcd"]
        responses = self.ask("admin", 200, "POST", "/batch", {"requests": requests}).json()["responses"]
        self.assertEqual([one["status"] for one in responses], [200, 201, 409, 409])
        self.assert_problem(self.ask("admin", 409, "PUT", "/srv/api/c/maintenance"), "below-floor")
        self.assertRegex(self.nesoi_ok("disable", "/srv/api/c", exit_code=1).stderr, r"(?s)--force.*2 hosts")
        self.add_token("one", {"/srv/api/c": "write"})
        self.assertNotIn("in service.", self.nesoi_ok("disable", "/srv/api/c", "--force", client="one").stderr)
        self.assertIn("0 hosts", self.nesoi_ok("disable", "/srv/api/d", "--force").stderr)

        for route, file in ("/import", self.node.get("/export")), ("/restore", self.back_up()):
            self.assertEqual(self.nesoi_ok("enable", "/srv/api").stdout.count("is back in service"), 4)
            self.await_listed("abcd")
            self.ask("admin", 200, "POST", route, file)
            self.await_listed("")
        self.assertIn("has no hosts", self.nesoi_ok("enable", "/srv/typo", exit_code=1).stderr)

    def test_held_hosts_are_disabled_only_down_to_the_floor(self):
        self.add("abc", ttl=1)
        self.await_listed("ABCd")
        self.ask("admin", 409, "PUT", "/srv/api/d/maintenance")
        self.add("d", ttl=1)
        self.await_listed("ABCD")
        for name, status in zip("abc", (201, 201, 409)):
            self.ask("admin", status, "PUT", f"/srv/api/{name}/maintenance")
        self.await_listed("CD")

    def test_a_policy_has_either_a_floor_or_rules_for_applications(self):
        for wrong in ({"covers": "/app/*", "floor": "50%"}, {}, {"floor": "50%", "min_bake": 1},
                      *({"floor": floor} for floor in (50, "50", "101%", "-1%", "0.5%", "", None))):
            answer = self.ask("admin", 400, "PUT", "/policies/p", {"name": "p", "covers": "/srv/*"} | wrong)
            self.assert_problem(answer, "bad-policy")
        self.assertIn("no service matches", self.nesoi_ok("policy", "set", "keep", "--covers", "/srv/ap").stderr)
        self.assertRegex(self.nesoi_ok("policy", "list").stdout, r"FLOOR\nkeep .* 50%")

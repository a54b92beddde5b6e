# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run --elect: the instances of a service agree on one master."""

import json
import os
import shutil
import signal
import subprocess

from support.needs import needs
from support.patience import eventually
from support.processes import MEMORY, Client, ClientTest, Node, free_port

SHORT_TTL = 4  # For a master that must expire
LONG_TTL = 3600  # For a master that must not expire, also on a busy machine


class ElectionTest(ClientTest):
    parent_folder = MEMORY

    def start_cluster(self) -> list[Node]:
        first = self.start_node()
        nodes = [first] + [self.start_node("--seed", f"127.0.0.1:{first.port}") for _ in range(2)]
        eventually("the nodes know each other",
                   lambda: all(len(node.get("/cluster")["members"]) == 3 for node in nodes))
        return nodes

    def start_instance(self, name: str, nodes: list[Node], *options: object, ttl: int = LONG_TTL,
                       program: tuple = ()) -> Client:
        file = self.folder / name
        return self.start_client(None, "run", "--srv", f"shop/{name}", "--ttl", ttl, "--elect", "--role-file", file,
                                 "--on-role", "USR1", *options, *self.program("--role", file, *program),
                                 environment={"NESOI_NODE": ",".join(node.url for node in nodes)})

    def start_master(self, name: str, nodes: list[Node], *options: object, **more) -> Client:
        client = self.start_instance(name, nodes, *options, **more)
        self.await_master(name, nodes[0])
        return client

    def start_standby(self, name: str, nodes: list[Node], *options: object, **more) -> Client:
        client = self.start_instance(name, nodes, *options, **more)
        client.await_output("The master of /srv/shop is")
        eventually(f"{name} runs and is registered", lambda: self.told(name) and name in nodes[0].alive_hosts())
        return client

    def role(self, name: str) -> str:
        return (self.folder / name).read_text()

    def told(self, name: str) -> list[str]:
        """Returns the roles that the programs of this host have read at their start and after signals."""
        lines = [line for line in self.events.read_text().splitlines(keepends=True) if line.endswith("\n")]
        return [event["role"].strip() for event in map(json.loads, lines)
                if event["event"] in ("started", "role") and event["host"] == name]

    def masters(self, node: Node) -> list[str]:
        return [name for name, host in node.get("/srv/shop?alive=true").items() if host.get("master")]

    def await_master(self, name: str, node: Node) -> None:
        eventually(f"{name} is the only master",
                   lambda: self.masters(node) == [name] and self.told(name)[-1:] == ["master"])

    def await_heartbeats(self, name: str, node: Node, count: int) -> None:
        times = set()
        eventually(f"{count} heartbeats of {name}",
                   lambda: times.add(node.get(f"/srv/shop/{name}")["updated_at"]) or len(times) > count)


@needs("long")
class Election(ElectionTest):
    def test_a_master_that_is_taken_out_of_service_steps_down(self):
        node = self.start_node()
        self.start_master("a", [node])
        self.start_standby("b", [node])
        self.assertEqual(self.call(node, "disable", "/srv/shop/a").returncode, 0)
        self.await_master("b", node)
        eventually("the former master knows its role", lambda: self.told("a")[-1] == "standby")

    def test_instances_that_start_together_on_different_nodes_elect_one_master(self):
        nodes = self.start_cluster()
        names = [f"web{number}" for number in range(6)]
        clients = {name: self.start_instance(name, [nodes[number % 3]]) for number, name in enumerate(names)}
        for _ in range(3):  # After a hand-over, all see at the same time that there is no master.
            eventually("there is a master", lambda: set(self.masters(nodes[0])) & set(clients))
            master, = self.masters(nodes[0])
            for node in nodes:
                self.await_master(master, node)
                self.assertEqual(list(node.get("/srv/shop?master=true")), [master])
            leaving = clients.pop(master)
            for name, client in clients.items():
                client.await_output(f"The master of /srv/shop is {master}.")
                self.assertNotIn("This instance is the master", client.output())
                self.assertEqual(self.role(name), "standby\n")
            eventually("the others say false", lambda: {name for name, host in nodes[0].get("/srv/shop").items()
                                                        if host["master"] is False} == set(clients))
            self.assertEqual(leaving.stop(), 0)
            self.assertEqual(self.role(master), "standby\n")
        self.assertEqual(nodes[0].get("/app"), {})

    def test_a_master_that_stops_is_told_before_its_successor(self):
        node = self.start_node()
        master = self.start_master("b", [node], "--drain", 3600)
        self.start_standby("a", [node])
        master.process.send_signal(signal.SIGTERM)
        eventually("the host is deleted", lambda: "b" not in node.alive_hosts())
        self.assertEqual(self.role("b"), "standby\n")
        self.await_master("a", node)
        eventually("the program has got the signal", lambda: self.told("b")[-1] == "standby")
        self.assertEqual(self.all_events("terminated"), [])

    def test_a_master_whose_program_ends_or_is_restarted_hands_over(self):
        node = self.start_node()
        node.put("/app/shop", {"config": 1})
        self.start_master("b", [node], "--app", "shop", "--on-change", "restart")
        other = self.start_standby("a", [node])
        node.put("/app/shop", {"config": 2})
        self.await_master("a", node)
        self.assertEqual(self.await_event("started", 3)["role"], "standby\n")
        os.kill(self.await_event("started", 2)["pid"], signal.SIGKILL)
        self.assertEqual(other.exit_code(), 128 + signal.SIGKILL)
        self.assertEqual(self.role("a"), "standby\n")
        self.await_master("b", node)

    def test_a_host_that_sets_master_itself_has_the_role(self):
        node = self.start_node()
        client = self.start_master("a", [node])
        other = self.start_client(node, "run", "--srv", "shop/fixed", "--attribute", "master=true", "--", "sleep", 3600)
        client.await_output("fixed, which has set `master` without --elect")
        eventually("only that host is the master", lambda: self.masters(node) == ["fixed"])
        self.assertEqual(self.role("a"), "standby\n")
        other.stop()
        self.await_master("a", node)

    def test_a_master_whose_host_is_deleted_gives_up_its_role(self):
        node = self.start_node()
        master = self.start_master("a", [node])
        self.start_standby("b", [node])
        node.request("DELETE", "/srv/shop/a")
        self.await_master("b", node)
        self.assertEqual(self.role("a"), "standby\n")
        self.assertIn("Its host was deleted", master.output())

    def test_instances_with_one_name_are_not_both_masters(self):
        node = self.start_node()
        first = self.start_master("a", [node], "--endpoint", "db=:1")
        second = self.start_client(node, "run", "--srv", "shop/a", "--elect", "--", "sleep", 3600)
        second.await_output("This instance is the master")
        self.assertEqual(self.role("a"), "standby\n")
        first.await_output("Another instance")

    def test_an_instance_that_cannot_write_its_role_leaves_it_to_another_one(self):
        node = self.start_node()
        master = self.start_master("b", [node])
        self.start_standby("c", [node])
        (self.folder / "run").mkdir()
        broken = self.start_client(node, "run", "--srv", "shop/a", "--elect", "--role-file", self.folder / "run/role",
                                   "--", "sleep", 3600)
        eventually("the host is registered", lambda: "a" in node.alive_hosts())
        shutil.rmtree(self.folder / "run")
        master.stop()
        self.await_master("c", node)
        self.assertNotIn("This instance is the master", broken.output())

    def test_a_program_that_is_still_starting_gets_the_signal_when_it_has_a_handler(self):
        node = self.start_node()
        script = "cd $0; until [ -e ready ]; do sleep 0.1; done; trap 'cp role seen' USR2; while sleep 0.1; do :; done"
        client = self.start_client(node, "run", "--srv", "shop/a", "--elect", "--role-file", self.folder / "role",
                                   "--on-role", "USR2", "--", "sh", "-c", script, self.folder)
        client.await_output("The role has changed, but the program has no handler")
        (self.folder / "ready").touch()
        eventually("the program has its role",
                   lambda: (self.folder / "seen").exists() and self.role("seen") == "master\n")

    def test_a_token_must_read_the_whole_service(self):
        key = self.folder / "key"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True)
        node = self.new_node("--cluster-key-file", key)
        node.token = subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"]).decode().strip()
        node.start()
        (self.folder / "token").write_text(node.put("/tokens/a", {"allow": {"/srv/shop/a": "write"}})["token"])
        client = self.start_instance("a", [node], "--token-file", self.folder / "token")
        client.await_output("--elect needs a token with read permission on all of /srv/shop")
        eventually("the host is registered", node.alive_hosts)
        self.assertEqual(self.role("a"), "standby\n")
        node.put("/tokens/a", {"allow": {"/srv/shop/a": "write", "/srv/shop": "read"}})
        self.await_master("a", node)

    def test_wrong_options_are_explained(self):
        elect = ["--srv", "shop/a", "--elect"]
        for options, code, text in [
            (["--elect"], 2, "--srv"),
            (["--srv", "shop", "--role-file", "role"], 2, "--elect"),
            ([*elect, "--on-role", "HUP"], 2, "--role-file"),
            ([*elect, "--on-change", "HUP"], 2, "use --on-role"),
            ([*elect, "--role-file", "role", "--on-role", "restart"], 2, "HUP, USR1 or USR2"),
            ([*elect, "--attribute", "master=true"], 2, "--elect sets it"),
            ([*elect, "--role-file", self.folder / "missing/role"], 1, "Create its folder"),
        ]:
            with self.subTest(options=options):
                result = self.call(None, "run", *options, "--", "true",
                                   environment={"NESOI_NODE": f"http://127.0.0.1:{free_port()}"})
                self.assertEqual(result.returncode, code)
                self.assertIn(text, result.stderr)


@needs("long")
class Failover(ElectionTest):
    def test_a_killed_master_is_replaced_and_returns_as_a_standby(self):
        node = self.start_node()
        master = self.start_master("a", [node], ttl=SHORT_TTL)
        self.start_standby("b", [node])
        master.kill()
        self.await_master("b", node)
        self.assertEqual(list(node.get("/srv/shop?master=true")), ["b"])
        told = len(self.told("a"))
        self.start_standby("a", [node], ttl=SHORT_TTL)
        self.await_heartbeats("a", node, 2)
        eventually("the program has started", lambda: self.told("a")[told:] == ["standby"])
        self.assertEqual(self.masters(node), ["b"])

    def test_a_master_that_was_frozen_becomes_a_standby(self):
        node = self.start_node()
        master = self.start_master("a", [node], ttl=SHORT_TTL)
        successor = self.start_standby("b", [node])
        master.process.send_signal(signal.SIGSTOP)
        self.await_master("b", node)
        master.process.send_signal(signal.SIGCONT)
        eventually("it is back", lambda: self.told("a")[-1] == "standby" and "a" in node.alive_hosts())
        self.await_master("b", node)
        self.assertNotIn("no longer", successor.output())

    def test_a_master_whose_check_fails_gives_up_before_it_is_replaced(self):
        node = self.start_node()
        health, port = self.folder / "healthy", free_port()
        health.touch()
        self.start_master("a", [node], "--check", f"http://127.0.0.1:{port}/", ttl=SHORT_TTL,
                          program=("--port", port, "--health", health))
        self.start_standby("b", [node])
        health.unlink()
        self.await_master("b", node)
        self.assertEqual(self.role("a"), "standby\n")
        health.touch()
        eventually("it is back", lambda: "a" in node.alive_hosts())
        self.assertEqual(self.masters(node), ["b"])

    def test_a_master_that_reaches_no_node_gives_up_before_it_is_replaced(self):
        nodes = self.start_cluster()
        self.start_master("a", [nodes[2]], ttl=SHORT_TTL)
        self.start_standby("b", [nodes[1]])
        nodes[2].kill()
        self.await_master("b", nodes[1])
        self.assertEqual(self.role("a"), "standby\n")

    def test_the_master_stays_if_its_node_fails_and_that_is_the_leader(self):
        nodes = self.start_cluster()
        eventually("a node leads", lambda: nodes[0].get("/cluster")["leader"])
        leader = nodes[0].get("/cluster")["leader"]
        nodes.sort(key=lambda node: node.get("/cluster")["self"]["id"] != leader)
        master = self.start_master("b", nodes, ttl=10)
        self.start_standby("a", nodes)
        nodes[0].kill()
        self.await_heartbeats("b", nodes[1], 3)
        self.assertEqual(self.masters(nodes[1]), ["b"])
        self.assertNotIn("no longer", master.output())

    def test_of_two_masters_the_later_one_stays_when_their_nodes_meet(self):
        nodes = [self.start_node(), self.start_node()]
        self.start_master("b", [nodes[0]])
        later = self.start_master("a", [nodes[1]])
        self.start_node(*(option for node in nodes for option in ("--seed", f"127.0.0.1:{node.port}")))
        eventually("the earlier one is told", lambda: self.told("b")[-1] == "standby")
        for node in nodes:
            self.await_master("a", node)
        self.assertNotIn("no longer", later.output())

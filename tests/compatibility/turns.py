# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Rollouts with turns beside releases that have rollouts, but no turns, and restart budgets with mixed instances."""

import json
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from support.namespaces.node import Node
from support.patience import eventually

from .contents import SLOW_ROLLOUT, await_rollout, instance, start_rollout
from .data_files import go_back
from .releases import Build, ReleaseTest, for_each_release, get_json, run

ROLLOUT = "/app/shop/rollout"
TURNS = f"{ROLLOUT}/turns"
REPORT = "/srv/shop/gone/report"


class Turns(ReleaseTest):
    @for_each_release(lambda release: release.level == 1)
    def test_old_instances_change_with_their_step_and_return_at_once(self, release: Build):
        with self.cluster(self.present, 1) as cluster, ExitStack() as instances:
            [node] = cluster.nodes
            node.put("/app/shop/config", b"1")
            files = [self.folder / f"{name}.json" for name in "abc"]
            for client, file in zip((self.present, release, release), files):
                instances.enter_context(self.running(client, node, "run", "--app", f"shop={file}", "--srv",
                                                     f"shop/{file.stem}", "--ttl", "60", "--", "sleep", "infinity"))
            eventually("all instances run", lambda: len(get_json(node, "/srv/shop")) == len(files))

            start_rollout(node, "shop", f"{SLOW_ROLLOUT}&steps=100%25&max_unavailable=1", b"2")
            self.assertEqual(get_json(node, ROLLOUT)["old_clients"], ["/srv/shop/b", "/srv/shop/c"])
            self.await_equal("all have the candidate", lambda: {file.read_bytes() for file in files}, {b"2"})
            self.assertEqual(node.ask("POST", f"{ROLLOUT}/abort").status, 200)
            self.await_equal("all have returned", lambda: {file.read_bytes() for file in files}, {b"1"})
            eventually("the rollback is over", lambda: get_json(node, TURNS)["phase"] == "returned")

    @for_each_release(lambda release: release.level == 1)
    def test_beside_an_old_member_a_rollout_has_no_turns(self, release: Build):
        with self.cluster(release, 2) as cluster:
            old, new = cluster.nodes
            self.restart(self.present, new)
            cluster.await_meeting()
            self._add_instance(new)
            for request in (("POST", f"{ROLLOUT}?max_unavailable=1", b"2"), ("POST", f"{ROLLOUT}?tolerate=1", b"2"),
                            ("POST", f"{ROLLOUT}/abort?now=true"), ("PUT", REPORT, b"{}")):
                self.assertIn(b"problem:old-member", new.ask(*request).body)
            self.assertIn(b"problem:bad-query", old.ask("POST", f"{ROLLOUT}?dry_run=true", b"2").body)
            cluster.await_equality()
            start_rollout(new, "shop")
            self.assertEqual(await_rollout(old, "shop", "running").keys() & {"max_unavailable", "old_clients"}, set())
            shown = run(*self.client_command(self.present, new, "rollout", "/app/shop", "--no-wait"))
            self.assertIn("the rollout uses the old rules", shown.stderr)

    @for_each_release(lambda release: release.level == 1)
    def test_the_release_opens_a_data_file_with_turns_and_reports_and_keeps_them(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            [node] = cluster.nodes
            self._add_instance(node)
            version = start_rollout(node, "shop")
            eventually("the canary has its turn", lambda: node.get(TURNS))
            node.put(REPORT, {"stopped": {"/app/shop": version}})
            stored = {path: node.get(path) for path in (ROLLOUT, TURNS, REPORT)}

            go_back(self, release, node)
            self.assertEqual(node.get(ROLLOUT), stored[ROLLOUT])
            self.assertEqual(get_json(node, "/export")["resources"].keys(), {"/app/shop", "/srv/shop/one"})
            self.restart(self.present, node)
            self.assertEqual({path: node.get(path) for path in stored}, stored)

            go_back(self, release, node)
            self.assertEqual(json.loads(node.ask("POST", f"{ROLLOUT}/abort").body)["max_unavailable"], "25%")

    @for_each_release(lambda release: release.level >= 4)
    def test_a_present_instance_follows_an_old_canary_on_an_old_node(self, release: Build):
        with self.cluster(release, 1) as cluster:
            self._take_turns(cluster.nodes * 2, [release, self.present])

    @for_each_release(lambda release: release.level >= 4)
    def test_an_old_instance_follows_a_present_canary_on_a_present_node(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            self._take_turns(cluster.nodes * 2, [self.present, release])

    @for_each_release(lambda release: release.level == 4)
    def test_beside_an_old_member_turns_go_by_name_even_for_a_master(self, release: Build):
        with self.cluster(release, 2) as cluster:
            old, new = cluster.nodes
            self.restart(self.present, new)
            cluster.await_meeting()
            self._take_turns([new, old, new], [self.present, self.present, release], "--attribute", "master=true")

    @for_each_release(lambda release: release.level == 4)
    def test_an_old_node_lets_a_present_instance_restart_for_new_hosts(self, release: Build):
        with self.cluster(release, 1) as cluster:
            self._add_host_to_template(cluster.nodes * 2, [self.present, release])

    @for_each_release(lambda release: release.level == 4)
    def test_old_and_present_instances_restart_for_new_hosts_on_a_present_node(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            self._add_host_to_template(cluster.nodes * 2, [self.present, release])

    @contextmanager
    def _budgeted(self, nodes: list[Node], clients: list[Build], *options_of_first: str) -> Iterator[list[Path]]:
        """Runs the instances a, b, … with a budget of 1. Their files have /app/shop and the hosts of /srv/db."""
        template = self.folder / "template"
        template.write_text("{{app/shop}}{{#srv/db}} {{name}}{{/srv/db}}")
        nodes[0].put("/app/shop/config", b"1")
        nodes[0].put("/srv/db/x", {"name": "x", "endpoints": {}})
        nodes[0].put("/policies/shop", {"name": "shop", "covers": "/srv/shop", "restart_budget": 1})
        eventually("all nodes have the budget", lambda: all(node.get("/policies/shop") for node in nodes))
        files = [self.folder / name for name in "abc"[:len(clients)]]
        with ExitStack() as instances:
            for node, client, file in zip(nodes, clients, files):
                instances.enter_context(self.running(
                    client, node, "run", "--template", f"{template}={file}", "--srv", f"shop/{file.name}",
                    *(options_of_first if file == files[0] else ()), "--ttl", "60", "--on-change", "restart",
                    "--", "sleep", "infinity"))
            eventually("all instances run", lambda: len(get_json(nodes[0], "/srv/shop")) == len(files))
            yield files

    def _take_turns(self, nodes: list[Node], clients: list[Build], *options_of_first: str) -> None:
        def have_all_passed() -> bool:
            contents = [file.read_text() for file in files]
            hosts = get_json(nodes[0], "/srv/shop")
            turns = [hosts.get(file.name, {}).get("nesoi_turn", {}).get("/app/shop", {}).get("state") for file in files]
            for turn_before, content in zip(turns, contents[1:]):
                self.assertTrue(turn_before == "passed" or content == "1 x", (turns, contents))
            return set(turns) == {"passed"} and set(contents) == {"2 x"}

        with self._budgeted(nodes, clients, *options_of_first) as files:
            nodes[0].put("/app/shop/config", b"2")
            eventually("one passes after the other", have_all_passed)

    def _add_host_to_template(self, nodes: list[Node], clients: list[Build]) -> None:
        with self._budgeted(nodes, clients) as files:
            nodes[0].put("/srv/db/y", {"name": "y", "endpoints": {}})
            self.await_equal("all have the new host", lambda: {file.read_text() for file in files}, {"1 x y"})

    @staticmethod
    def _add_instance(node: Node) -> None:
        node.put("/app/shop/config", b"1")
        node.put("/srv/shop/one", instance("shop", get_json(node, "/app/shop")["updated_at"]) | {"nesoi_turns": 1})

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the recipes that start nodes: cluster.md, configuration.md and security.md."""

import json
import re

from support.needs import needs
from support.patience import eventually
from support.processes import free_port
from support.recipes import LOOPBACK, fetch, recipe
from support.situations import SituationTest, addresses, parse_session


def read_cluster(port: int) -> dict:
    status, body = fetch(port, "/cluster")
    return json.loads(body) if status == 200 else {"members": []}


def read_states(port: int) -> list[str]:
    return sorted(member["state"] for member in read_cluster(port)["members"])


class Setup(SituationTest):
    def start_command(self, command: str, folder: str = "."):
        return self.start_script(f"node{free_port()}.sh", f"#!/bin/sh\nmkdir -p {folder}; cd {folder}; exec {command}")

    @needs("curl")
    def test_three_commands_make_a_cluster_and_a_fourth_removes_a_member(self):
        nodes = [self.new_node() for _ in range(3)]  # The recipe starts them.
        own = {f"10.0.0.{number} --port 6553": f"{LOOPBACK} --port {node.port}" for number, node in enumerate(nodes, 1)}
        text = recipe("operating/cluster.md", "Running a cluster",
                      replace=addresses(nodes) | own | {"/var/lib/nesoi": "."})
        for number, (node, command) in enumerate(zip(nodes, text.splitlines(), strict=True)):
            node.kill = self.start_command(command, f"machine{number}").kill
        for node in nodes:
            eventually("the nodes meet", lambda: read_states(node.port) == ["alive"] * 3)
        failed = nodes[0].get("/cluster")["self"]["id"]
        for live, hosts in self.situations(nodes):
            self.assertEqual(live[-1].alive_hosts(), hosts)

        eventually("the member is dead", lambda: read_states(nodes[1].port) == ["alive", "alive", "dead"])
        second = addresses(nodes[1:2])
        self.assertIn(failed, self.session(recipe("operating/cluster.md", "Monitoring", replace=second))[0])
        self.shell(recipe("operating/cluster.md", "Remove a dead node", replace=second | {"5f0c3a9e11d24b07": failed}))
        eventually("the member has left", lambda: read_states(nodes[2].port) == ["alive", "alive", "left"])

    def test_a_node_starts_with_the_options_of_the_examples(self):
        port = free_port()
        first = recipe("reference/configuration.md", "Configuration", replace={"6553": port}).strip()
        self.start_command(
            recipe("reference/configuration.md", "Backups", replace={"nesoid …": first, "/var/backups/nesoi": "saved"}))
        eventually("there is a backup", lambda: list(self.folder.glob("saved/*.db")))
        eventually("the node serves", lambda: read_states(port) == ["alive"])
        self.assertEqual(read_cluster(port)["backup"]["every_s"], 3600)

    def test_a_node_starts_with_the_settings_file_of_the_example(self):
        port = free_port()
        seeds = [self.start_node() for _ in range(3)]
        (self.folder / "with, comma; or semicolon").mkdir()
        (self.folder / "nesoid.conf").write_text(recipe("reference/configuration.md", "The settings file", replace={
            "6553": port, "/srv": self.folder,
            **{f"node{number}:6553": f"{LOOPBACK}:{seed.port}" for number, seed in enumerate(seeds, 1)}}))
        self.start_command(f"nesoid --config nesoid.conf --address {LOOPBACK}")
        eventually("it meets all seeds", lambda: read_states(port) == ["alive"] * 4)
        self.assertTrue((self.folder / "with, comma; or semicolon/nesoi.db").exists())

    @needs("curl", "openssl", "scp")
    def test_the_steps_make_a_secure_cluster(self):
        port = free_port()
        machines = {"10.0.0.": "127.0.0.", "6553": port}
        self.shell("mkdir machine2 machine3")
        self.session(recipe("operating/security.md", "Start a secure cluster", "openssl", {
            "10.0.0.": "127.0.0.", "10.0.0.2:\n": "machine2\n", "10.0.0.3:\n": "machine3\n"}))
        (command, _), = parse_session(recipe("operating/security.md", "Start a secure cluster", "--seed", machines))
        first = self.start_command(command)
        for number in ("2", "3"):
            swapped = {"1": number, number: "1"}
            self.start_command(re.sub(r"(?<=127\.0\.0\.)\d", lambda digit: swapped.get(digit[0], digit[0]), command),
                               f"machine{number}")

        def status(number: int, path: str, token: str = "") -> str:
            field = f"-H 'Authorization: Bearer {token}'" if token else ""
            return self.shell(f"curl -s --cacert cert.pem -o /dev/null -w '%{{http_code}}' {field} "
                              f"https://127.0.0.{number}:{port}{path} || true")

        eventually("all are ready", lambda: all(status(number, "/readyz") == "200" for number in (1, 2, 3)))
        text = recipe("operating/security.md", "Start a secure cluster", "ADMIN=", machines | {"4f0c": ""})
        _, created, _ = self.session(text + "$ echo -n $ADMIN >admin.token\n")
        token = json.loads(created)["token"]
        eventually("the third node has the token", lambda: status(3, "/app/shop", token) == "404")
        write, _, read = recipe("operating/security.md", "Start a secure cluster", "SHOP=",
                                machines | {"nesoi_4f0c…": token}).rpartition("$ ")
        self.session(write)
        self.assertEqual(status(2, "/srv"), "401")
        self.environment |= {"SHOP": token, "ADMIN": (self.folder / "admin.token").read_text()}
        self.session(recipe("operating/security.md", "Requests without a token", replace=machines))
        eventually("the second node allows it", lambda: status(2, "/srv") == "200")
        eventually("the third node has the application", lambda: status(3, "/app/shop", token) == "200")
        first.kill()
        self.assertEqual(json.loads(self.shell(read))["config"], {"currency": "EUR"})

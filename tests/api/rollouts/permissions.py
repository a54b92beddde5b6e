# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A host counts in a rollout only if the token that has written it may read the application."""

import contextlib
import json
import subprocess
from collections.abc import Iterator

from support.patience import eventually
from support.processes import LIMIT, clean_environment
from support.rollouts import REPORT, ROLLOUT, ROLLOUT_LIMIT, SLOW, RoutesTest

INSTANCE = {"/app/shop": "read", "/srv": "write"}
STRANGER = {"/srv": "write"}


class Permissions(RoutesTest):
    def setUp(self) -> None:
        super().setUp()
        self.key = self.folder / "cluster.key"
        self.run_nesoid("--new-cluster-key", self.key)
        self.node = self.start_node("--cluster-key-file", self.key)
        self.node.token = self.run_nesoid("--cluster-key-file", self.key, "--admin-token")
        self.await_leader([self.node])
        self.prepare(self.node, hosts=0)
        self.secrets = {name: self.node.put(f"/tokens/{name}", {"allow": allow})["token"]
                        for name, allow in (("first", INSTANCE), ("second", INSTANCE), ("stranger", STRANGER))}

    def run_nesoid(self, *arguments: object) -> str:
        return subprocess.run([self.nesoid, *arguments], check=True, capture_output=True, text=True, timeout=LIMIT,
                              env=clean_environment()).stdout.strip()

    @contextlib.contextmanager
    def using(self, name: str) -> Iterator[None]:
        administrator, self.node.token = self.node.token, self.secrets.get(name)
        yield
        self.node.token = administrator

    def register_as(self, name: str, host: str, version: str | None = None, **attributes) -> None:
        with self.using(name):
            self.register(self.node, f"/srv/shop/{host}", version or self.base, **attributes)

    def plan(self) -> tuple[list[str], list[str]]:
        """Returns the names of the hosts that would take part, and of those without the permission."""
        rollout = self.send(self.node, 200, "POST", f"{ROLLOUT}?dry_run=true", b"2").json()
        self.assertLessEqual({host["cause"] for host in rollout["skipped"]}, {"no-permission"})
        return ([path.rpartition("/")[2] for path in sum(rollout["steps"], [])],
                [host["host"].rpartition("/")[2] for host in rollout["skipped"]])

    def test_the_plan_follows_the_present_rules(self) -> None:
        self.register_as("stranger", "foreign")
        self.assertIn("may not read the application", self.assert_refused(self.node, 409, "no-instances", ROLLOUT))
        self.node.put("/tokens/anonymous", {"allow": STRANGER})
        self.register_as("anonymous", "nameless")
        self.register_as("first", "web1")
        self.register(self.node, "/srv/shop/web2", self.base)
        self.assertEqual(self.plan(), (["web1", "web2"], ["foreign", "nameless"]))
        self.node.put("/tokens/anonymous", {"allow": INSTANCE})
        self.send(self.node, 204, "DELETE", "/tokens/first")
        self.assertEqual(self.plan(), (["nameless", "web2"], ["foreign", "web1"]))
        self.register_as("second", "web1")  # Only a heartbeat.
        self.assertEqual(self.plan(), (["nameless", "web1", "web2"], ["foreign"]))

    def test_hosts_from_before_the_cluster_key_count(self) -> None:
        before = self.start_node()
        self.prepare(before, hosts=1)
        before.kill()
        token, self.node = self.node.token, self.new_node("--cluster-key-file", self.key)
        for file in self.folder.glob(f"{before.data_file.name}*"):
            file.rename(str(file).replace(before.data_file.name, self.node.data_file.name))
        self.node.token = token
        self.node.start()
        self.assertEqual(self.plan(), (["web1"], []))

    def test_foreign_hosts_do_not_fill_the_record(self) -> None:
        self.register_as("first", "web1")
        for number in range(110):
            self.register_as("stranger", f"foreign{number}")
        self.assertEqual(len(self.plan()[1]), 100)

    def test_only_a_reader_can_report_a_failure(self) -> None:
        self.register_as("first", "web1", nesoi_turns=1)
        version = self.start(self.node, "?bake=0&timeout=600")["version"]
        self.await_turns(self.node, version=version, count=1)
        refused = {"/app/shop": {"version": version, "cause": "exit"}}
        with self.using("stranger"):
            self.send(self.node, 201, "PUT", REPORT, json.dumps({"refused": refused}).encode())
        self.register_as("stranger", "web1", refused=refused)
        self.register_as("first", "web1", version, nesoi_turns=1, ttl=None)
        self.await_end(self.node, "promoted")

        version = self.send(self.node, 201, "POST", ROLLOUT + SLOW, b"pool: 40\n").json()["version"]
        with self.using("first"):
            self.node.request("PUT", REPORT, {"refused": {"/app/shop": {"version": version, "cause": "exit"}}})
        self.assertEqual(self.await_end(self.node, "taken-back")["failure"]["cause"], "exit")

    def test_a_stranger_cannot_pass_a_step(self) -> None:
        self.register_as("first", "web1")
        version = self.start(self.node, "?bake=0&timeout=2")["version"]
        self.register_as("stranger", "web1", version, ttl=None)
        self.assertEqual(self.await_end(self.node, "taken-back")["failure"]["cause"], "silent")

    def test_a_host_whose_token_is_deleted_passes_no_step(self) -> None:
        self.register_as("first", "web1")
        version = self.start(self.node, "?bake=20&timeout=2")["version"]
        self.register_as("first", "web1", version, ttl=None)
        self.send(self.node, 204, "DELETE", "/tokens/first")
        self.assertEqual(self.await_end(self.node, "taken-back")["failure"]["cause"], "silent")

    def test_a_later_step_skips_a_host_whose_token_is_deleted(self) -> None:
        for name, host in (("first", "web1"), ("second", "web2"), ("first", "web3")):
            self.register_as(name, host)
        version = self.start(self.node, "?steps=1&bake=0&timeout=600")["version"]
        self.send(self.node, 204, "DELETE", "/tokens/second")
        self.register_as("first", "web1", version, ttl=None)
        eventually("the next step begins", lambda: self.node.get(ROLLOUT)["step"] == 2, ROLLOUT_LIMIT)
        rollout = self.node.get(ROLLOUT)
        self.assertEqual(rollout["steps"][1], ["/srv/shop/web3"])
        self.assertEqual(rollout["skipped"], [{"cause": "no-permission", "host": "/srv/shop/web2"}])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs every command that writes through a relay that loses responses, repeats requests, or sends a foreign page."""

import contextlib
import json
import re
import signal
import sqlite3
import subprocess
from collections.abc import Callable
from pathlib import Path

from support.client.relays import Fault, Relay
from support.needs import needs
from support.patience import eventually
from support.processes import MEMORY, ClientTest, Node
from support.receiver import Receiver

# These commands write nothing to a node. Each other one needs a scenario.
READERS = {"get", "search", "diff", "watch", "status", "instances", "render", "hook list", "rollouts", "history",
           "policy list", "policy show", "secret get", "secret list", "secret keys", "voters list", "export",
           "context set", "context import", "context use", "context list", "context delete", "login", "whoami",
           "token list", "check", "help", "completion"}
SCENARIOS: list[tuple[str, Callable]] = []

OLD, NEW = "hosts: [a, b, c]\n", "hosts: [b, c]\n"
UNKNOWN = "may have been stored"
LOST_SECRET = "the response with its secret was lost. For a new secret, use `nesoi token rotate"
UNLISTED = "first attempt"


def scenario(command: str) -> Callable:
    def register(method: Callable) -> Callable:
        SCENARIOS.append((command, method))
        return method
    return register


class Scenarios(ClientTest):
    """Has three nodes with keys. Each scenario uses its own name for all that it writes."""

    parent_folder = MEMORY

    def start_cluster(self, fault: Fault, has_second_node: bool) -> None:
        self.fault, self.has_second_node = fault, has_second_node
        self.keys = ["--cluster-key-file", self.folder / "key", "--secrets-key-file", self.folder / "secrets-key"]
        subprocess.run([self.nesoid, "--new-cluster-key", self.keys[1]], check=True)
        subprocess.run([self.nesoid, "--new-secrets-key", self.keys[3]], check=True)
        self.token = subprocess.check_output([self.nesoid, *self.keys[:2], "--admin-token"], text=True).strip()
        self.node = self.join("--priority", 1)
        self.nodes = [self.node, *(self.join("--seed", f"127.0.0.1:{self.node.port}") for _ in range(2))]
        eventually("the nodes know each other", lambda: all(
            sum(member["level"] > 0 for member in node.get("/cluster")["members"]) == 3 for node in self.nodes))
        self.relay = Relay(self, self.node, fault)

    def join(self, *options: object) -> Node:
        node = self.start_node(*self.keys, "--gossip-interval", 100, "--copies", 3, *options)
        node.token = self.token
        return node

    def direct(self, *arguments: object, token: str = "", text: str = "") -> str:
        result = self.call(self.node, *arguments, text=text, environment={"NESOI_TOKEN": token or self.token})
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def route(self) -> list[str]:
        return ["--node", self.relay.url + (f",{self.nodes[1].url}" if self.has_second_node else "")]

    def is_sent_twice(self) -> bool:
        return self.fault in (Fault.LOSES_ONCE, Fault.LOSES_ALWAYS, Fault.REPEATS)

    def gets_no_response(self) -> bool:
        """libcurl repeats a request only if it has used the connection before."""
        is_lost = self.fault == Fault.LOSES_ONCE and self.relay.writes.count(self.relay.writes[0]) == 1
        return (is_lost or self.fault == Fault.LOSES_ALWAYS) and not self.has_second_node

    def reaches_no_node(self) -> bool:
        return self.fault in (Fault.PAGE_FOR_WRITES, Fault.PAGE_FOR_ALL) and not self.has_second_node

    def attempt(self, *arguments: object, says: str, is_stored: Callable[[], object], code: int = 0,
                unknown: str = "", text: str = "", **environment: str) -> subprocess.CompletedProcess:
        """Runs the command of the scenario, and checks its exit code, its message and its effect.

        unknown: what the command advises if it gets no response at all. Empty if it can read back what has happened.
        """
        self.assertFalse(is_stored())
        self.relay.writes.clear()
        result = self.call(None, *self.command.split(), *arguments, *self.route(), text=text,
                           environment={"NESOI_TOKEN": self.token, "TMPDIR": str(self.folder)} | environment)
        output = result.stdout + result.stderr
        self.assertTrue(self.relay.writes or self.fault == Fault.PAGE_FOR_ALL, output)
        if self.reaches_no_node():
            self.assertEqual(result.returncode, 3, output)
            self.assertIn("any proxy in front of the node", result.stderr)
            self.assertNotRegex(result.stdout, "(?m)^" + re.escape(says))
            self.assertFalse(is_stored())
            return result
        if unknown and self.gets_no_response():
            self.assertEqual(result.returncode, 3, output)
            self.assertRegex(result.stderr, f"(?s){UNKNOWN}.*{re.escape(unknown)}")
        else:
            self.assertEqual(result.returncode, code, output)
            self.assertIn(says, output)
            self.assertNotRegex(output, f"{UNKNOWN}|already|another write")
        eventually(f"the change is stored: {output}", is_stored)
        return result

    def exists(self, path: str) -> bool:
        return self.node.request("GET", path)[0] == 200

    def file(self, text: str, name: str = "") -> Path:
        file = self.folder / self.name / (name or f"{self.name}.yaml")
        file.parent.mkdir(exist_ok=True)
        file.write_text(text)
        return file

    def store(self, text: str = OLD) -> str:
        """Returns the version."""
        return self.node.put(self.app, {"config_file": {"nesoi_file": 1, "format": "yaml", "text": text}})["updated_at"]

    def has_text(self, text: str = NEW) -> bool:
        return self.node.request("GET", f"{self.app}/config")[1] == text.encode()

    def is_changed_once(self) -> bool:
        return self.has_text() and len(self.node.get(f"{self.app}/history")) == 2

    def add_instance(self, text: str = OLD) -> None:
        self.node.put(self.host, {"endpoints": {}, "nesoi_rollout": 1, "nesoi_secrets": 1,
                                  "using": {self.app: self.store(text)}})

    def has_state(self, state: str, part: str = "/rollout") -> bool:
        return json.loads(self.node.request("GET", self.app + part)[1]).get("state") == state

    def await_everywhere(self, path: str) -> None:
        eventually(f"all nodes have {path}", lambda: all(node.request("GET", path)[0] == 200 for node in self.nodes))

    def start_rollout(self, token: str = "", part: str = "/rollout") -> None:
        self.direct("rollout", self.app, self.file(NEW), "--no-wait", token=token)
        self.await_everywhere(self.app + part)

    def propose(self) -> None:
        self.add_instance()
        self.direct("policy", "set", self.name, "--covers", self.app, "--approvals", 1)
        self.start_rollout(self.add_token({self.app: "write"}), "/rollout/proposal")

    def add_token(self, rules: dict) -> str:
        return self.node.put(f"/tokens/{self.name}", {"allow": rules})["token"]

    def accepts(self, token: str) -> bool:
        return self.call(self.node, "whoami", environment={"NESOI_TOKEN": token}).returncode == 0

    def add_secret(self, value: str = "old") -> str:
        return json.loads(self.direct("secret", "put", self.name, "--json", text=value))["version"]

    def secret_versions(self) -> list[str]:
        secret = json.loads(self.node.request("GET", f"/secrets/{self.name}")[1])
        return [version["version"] for version in secret.get("versions", [])]

    def back_up(self) -> Path:
        backup = self.folder / f"{self.name}.db"
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as source, \
                contextlib.closing(sqlite3.connect(backup)) as copy:
            source.backup(copy)
        return backup

    def use_name(self, name: str) -> None:
        self.name, self.app, self.host = name, f"/app/{name}", f"/srv/{name}/web1"

    @scenario("put")
    def put_a_new_file(self):
        self.attempt(f"{self.app}/config", self.file(NEW), says=f"created {self.app}", is_stored=self.has_text,
                     unknown=f"nesoi history {self.app}")

    @scenario("put")
    def put_a_token(self):
        path = f"/tokens/{self.name}"
        self.attempt(path, text=json.dumps({"name": self.name, "allow": {}}), is_stored=lambda: self.exists(path),
                     code=int(self.is_sent_twice()), says=LOST_SECRET if self.is_sent_twice() else "Its token",
                     unknown=f"nesoi history {path}")

    @scenario("set")
    def remove_an_element_of_a_file(self):
        self.store()
        self.attempt(self.app, "hosts[0]=null", says='hosts[0]: removed "a"', is_stored=self.is_changed_once)

    @scenario("set")
    def remove_an_element_of_a_host(self):
        self.node.put(self.host, {"endpoints": {}, "zones": ["a", "b", "c"]})
        self.attempt(self.host, "zones[0]=null", says=f"replaced {self.host}",
                     is_stored=lambda: self.node.get(self.host)["zones"] == ["b", "c"])

    @scenario("set")
    def remove_an_element_in_a_patch(self):
        self.store()
        self.attempt(self.app, "--for", "eu", "hosts[0]=null", says=f"replaced {self.app}",
                     is_stored=lambda: self.node.get(self.app).get("for", {}).get("eu") == {"hosts": ["b", "c"]})

    @scenario("set")
    def set_a_value(self):
        self.node.put(self.app, {"config": {"a": 1}})
        self.attempt(self.app, "a=2", says="a: 1 → 2", unknown=f"nesoi history {self.app}",
                     is_stored=lambda: self.node.get(self.app)["config"] == {"a": 2})

    @scenario("edit")
    def edit_a_file(self):
        self.store()
        self.attempt(self.app, VISUAL=f"cp {self.file(NEW)}", says=f"replaced {self.app}",
                     is_stored=self.is_changed_once)

    @scenario("copy")
    def copy_with_a_schema(self):
        self.store()
        self.node.request("PUT", f"{self.app}/schema", {"type": "object"})
        copy = f"{self.app}-copy"
        self.attempt(self.app, copy, says=f"created {copy}\n",
                     is_stored=lambda: self.exists(copy) and self.exists(f"{copy}/schema"))

    @scenario("delete")
    def delete_an_application(self):
        self.store()
        self.attempt(self.app, says=f"deleted {self.app}", is_stored=lambda: not self.exists(self.app))

    @scenario("delete")
    def delete_a_host(self):
        self.add_instance()
        self.node.put(self.host, self.node.get(self.host))  # A heartbeat, which the history lacks
        self.attempt(self.host, says=f"deleted {self.host}", is_stored=lambda: not self.exists(self.host))

    @scenario("delete")
    def delete_expired_hosts(self):
        self.node.put(self.host, {"endpoints": {}, "ttl": 1})
        eventually("the host expires", lambda: not any(node.alive_hosts(self.name) for node in self.nodes))
        self.attempt(f"/srv/{self.name}", "--expired", says="deleted 1 expired host", unknown="repeat the command",
                     is_stored=lambda: not self.exists(self.host))

    @scenario("run")
    def register_a_host(self):
        client = self.start_client(None, "run", "--srv", f"{self.name}/web1", *self.route(), *self.program(),
                                   environment={"NESOI_TOKEN": self.token})
        if self.reaches_no_node():
            client.await_output("any proxy in front of the node")
            self.assertFalse(self.exists(self.host))
        else:
            eventually("the host is registered", lambda: self.exists(self.host))
        self.await_event("started")
        self.assertEqual(client.stop(), 0, client.output())
        self.assertFalse(self.exists(self.host), client.output())

    @scenario("disable")
    def disable_a_host(self):
        self.add_instance()
        self.attempt(self.host, says=f"{self.host} is out of service", unknown=f"nesoi history {self.host}",
                     is_stored=lambda: self.exists(f"{self.host}/maintenance"))

    @scenario("enable")
    def enable_a_service(self):
        self.add_instance()
        self.direct("disable", self.host)
        self.attempt(f"/srv/{self.name}", says=f"{self.host} is back in service",
                     is_stored=lambda: not self.exists(f"{self.host}/maintenance"))

    @scenario("hook add")
    def add_hooks(self):
        url = Receiver(self).url
        for name, arguments in ("signed", [url, "--secret-file", "-"]), ("chat", [f"slack+{url}hidden/part"]):
            path = f"{self.app}/web-hooks/{name}"
            self.attempt(self.app, name, *arguments, text="a secret of the receiver", says=f"created {path}",
                         is_stored=lambda: self.exists(path))

    @scenario("hook test")
    def send_a_test_notification(self):
        receiver = Receiver(self)
        self.direct("hook", "add", self.app, "mine", receiver.url)
        self.attempt(self.app, "mine", says="The receiver accepted", unknown="check that",
                     is_stored=lambda: receiver.notifications)

    @scenario("hook delete")
    def delete_a_hook(self):
        self.direct("hook", "add", self.app, "mine", Receiver(self).url)
        path = f"{self.app}/web-hooks/mine"
        self.attempt(self.app, "mine", says=f"deleted {path}", is_stored=lambda: not self.exists(path))

    @scenario("rollout")
    def start_a_rollout(self):
        self.add_instance()
        self.attempt(self.app, self.file(NEW), "--no-wait", says="Step 1 of 1",
                     is_stored=lambda: self.has_state("running"))

    @scenario("rollout")
    def write_in_an_emergency(self):
        self.store()
        self.attempt(self.app, self.file(NEW), "--emergency", "--reason", "outage", says=f"replaced {self.app}",
                     is_stored=self.is_changed_once)

    @scenario("rollout")
    def promote_a_rollout(self):
        self.add_instance()
        self.start_rollout()
        self.attempt(self.app, "--promote", says="Promoted", unknown=f"nesoi rollout {self.app}",
                     is_stored=self.is_changed_once)

    @scenario("rollout")
    def abort_a_rollout(self):
        self.add_instance()
        self.start_rollout()
        self.attempt(self.app, "--abort", "--no-wait", says="Aborted", unknown=f"nesoi rollout {self.app}",
                     is_stored=lambda: self.has_state("aborted"))

    @scenario("approve")
    def approve_a_proposal(self):
        self.propose()
        self.attempt(self.app, "--yes", says="Approved by admin", unknown=f"nesoi rollout {self.app}",
                     is_stored=lambda: self.has_state("running"))

    @scenario("reject")
    def reject_a_proposal(self):
        self.propose()
        self.attempt(self.app, "--reason", "no", says="Rejected", unknown=f"nesoi rollout {self.app}",
                     is_stored=lambda: self.has_state("rejected", "/rollout/proposal"))

    @scenario("apply")
    def apply_a_folder(self):
        self.store()
        self.node.put(f"{self.app}-old", {"config": 1})
        self.file(NEW, f"{self.name}-new.yaml")
        self.file('{"type": "object"}', f"{self.name}.schema.json")
        paths = [f"{self.app}/schema", f"{self.app}-new", f"{self.app}-old"]
        self.attempt(self.file(NEW).parent, "--prune", self.app, says=f"deleted {self.app}-old",
                     is_stored=lambda: self.is_changed_once() and list(map(self.exists, paths)) == [True, True, False])

    @scenario("undo")
    def undo_a_change(self):
        self.store(NEW)
        self.store(OLD)
        self.attempt(self.app, says=f"replaced {self.app}",
                     is_stored=lambda: self.has_text() and len(self.node.get(f"{self.app}/history")) == 3)

    @scenario("undo")
    def take_back_one_change(self):
        self.store(NEW)
        change = self.store(OLD)
        self.store(OLD + "port: 80\n")
        self.attempt(self.app, "--change", change, says=f"replaced {self.app}",
                     is_stored=lambda: self.has_text(NEW + "port: 80\n")
                     and len(self.node.get(f"{self.app}/history")) == 4)

    @scenario("undo")
    def undo_a_change_with_its_schema(self):
        for text, length in (NEW, 2), (OLD, 3):
            hosts = {"minItems": length, "maxItems": length}
            self.file(json.dumps({"properties": {"hosts": hosts}}), f"{self.name}.schema.json")
            self.direct("apply", self.file(text).parent)
        self.attempt(self.app, says=f"replaced {self.app}/schema", is_stored=lambda: self.has_text()
                     and self.node.get(f"{self.app}/schema")["properties"]["hosts"]["maxItems"] == 2)

    @scenario("undo")
    def undo_a_deletion(self):
        self.store(NEW)
        self.direct("delete", self.app)
        self.attempt(self.app, says=f"created {self.app}", is_stored=self.has_text)

    @scenario("policy set")
    def create_and_change_a_policy(self):
        path = f"/policies/{self.name}"
        self.attempt(self.name, "--covers", self.app, says=f"created {path}", is_stored=lambda: self.exists(path))
        if self.exists(path):
            self.attempt(self.name, "--approvals", 2, says=f"replaced {path}",
                         is_stored=lambda: self.node.get(path).get("approvals") == 2)

    @scenario("policy delete")
    def delete_a_policy(self):
        self.direct("policy", "set", self.name, "--covers", self.app)
        path = f"/policies/{self.name}"
        self.attempt(self.name, says=f"deleted {path}", is_stored=lambda: not self.exists(path))

    @scenario("secret put")
    def put_a_secret_that_the_token_cannot_read(self):
        result = self.attempt(self.name, text="new", says="stored version", unknown=f"nesoi secret list {self.name}",
                              is_stored=self.secret_versions, NESOI_TOKEN=self.add_token({"/secrets": "store"}))
        if result.returncode == 0:
            named = re.findall(r"(?:stored version|nesoi secret destroy \S+) (\w+)", result.stdout + result.stderr)
            self.assertCountEqual(named, self.secret_versions())

    @scenario("secret rotate")
    def rotate_a_secret(self):
        old = self.add_secret()
        self.store(f"password: nesoi-secret({self.name})\n")
        result = self.attempt(self.name, "--emergency", "--reason", "leak", text="new", says=f"replaced {self.app}",
                              unknown=f"nesoi secret list {self.name}",
                              is_stored=lambda: self.secret_versions()[0] != old)
        pin = self.node.get(self.app)["nesoi_secrets"][self.name]
        self.assertEqual(pin, self.secret_versions()[0] if result.returncode == 0 else old)
        if result.returncode == 0 and len(self.secret_versions()) > 2:
            self.assertIn("a second version", result.stderr)

    @scenario("secret destroy")
    def destroy_a_version(self):
        version = self.add_secret()
        self.attempt(self.name, version, says=f"destroyed version {version}", unknown=f"nesoi secret list {self.name}",
                     is_stored=lambda: not self.secret_versions())

    @scenario("secret reencrypt")
    def reencrypt_the_secrets(self):
        def keys() -> list[dict]:
            return self.node.get("/secret-keys")["keys"]

        self.add_secret()
        [old] = keys()
        new = self.folder / "new-secrets-key"
        subprocess.run([self.nesoid, "--new-secrets-key", new], check=True)
        new.write_text(new.read_text() + self.keys[3].read_text())
        new.replace(self.keys[3])
        for node in self.nodes:
            node.send_signal(signal.SIGHUP)
        eventually("all nodes use the new key", lambda: old | {"state": "needed"} in keys())
        self.attempt(says=f"Re-encrypted {old['versions']} version", unknown="nesoi secret keys",
                     is_stored=lambda: old | {"state": "unused", "versions": 0} in keys())

    @scenario("acknowledge")
    def acknowledge_an_emergency(self):
        def is_listed(node: Node) -> bool:
            return "emergency" in json.dumps(node.get(f"/status?path={self.app}")["entries"])

        self.store()
        self.direct("policy", "set", self.name, "--covers", self.app)
        self.direct("set", self.app, "a=1", "--emergency", "--reason", "outage")
        eventually("the status has the emergency", lambda: all(map(is_listed, self.nodes)))
        self.attempt(self.app, says="acknowledged", unknown="nesoi status", is_stored=lambda: not is_listed(self.node))

    @scenario("import")
    def import_an_export(self):
        export = {"nesoi_export": 1, "resources": {self.app: {"name": self.name, "config": 1}}}
        self.attempt("-", text=json.dumps(export), says=UNLISTED if self.is_sent_twice() else f"created {self.app}",
                     unknown="Repeat the command",
                     is_stored=lambda: self.exists(self.app) and len(self.node.get(f"{self.app}/history")) == 1)

    @scenario("restore")
    def restore_a_backup(self):
        self.store(NEW)
        backup = self.back_up()
        self.store(OLD)
        self.attempt(backup, self.app, says=UNLISTED if self.is_sent_twice() else f"replaced {self.app}",
                     unknown="Repeat the command",
                     is_stored=lambda: self.has_text() and len(self.node.get(f"{self.app}/history")) == 3)

    @scenario("token create")
    def create_a_token(self):
        self.attempt(self.name, "--allow", "/app=read", "--expires", "1d", code=int(self.is_sent_twice()),
                     says=LOST_SECRET if self.is_sent_twice() else "is created",
                     is_stored=lambda: self.exists(f"/tokens/{self.name}"))

    @scenario("token create")
    def create_a_token_without_a_secret(self):
        self.attempt(self.name, "--allow", "/app=read", "--issuer", "https://127.0.0.1:1", "--claim", "sub=a",
                     says="is created", is_stored=lambda: self.exists(f"/tokens/{self.name}"))

    @scenario("token set")
    def remove_a_rule(self):
        self.add_token({"/app": "read", "/srv": "read"})
        self.attempt(self.name, "--remove", "/srv", says=f"replaced /tokens/{self.name}",
                     is_stored=lambda: self.node.get(f"/tokens/{self.name}")["allow"] == {"/app": "read"})

    @scenario("token rotate")
    def rotate_a_token(self):
        old = self.add_token({"/app": "read"})
        result = self.attempt(self.name, "--overlap", 0, says="has a new secret",
                              unknown=f"nesoi history /tokens/{self.name}", is_stored=lambda: not self.accepts(old))
        self.assertEqual(self.accepts(result.stdout.strip()), result.returncode == 0)

    @scenario("token revoke")
    def revoke_a_token(self):
        token = self.add_token({"/app": "read"})
        self.attempt(self.name, says=f"revoked {self.name}", is_stored=lambda: not self.accepts(token))

    @scenario("voters set")
    def declare_voters(self):
        self.attempt(says="yes (added)", unknown="nesoi voters list",
                     is_stored=lambda: self.node.get("/cluster")["voters"])

    @scenario("voters unset")
    def end_the_declaration(self):
        self.direct("voters", "set")
        eventually("all nodes know the voters", lambda: all(node.get("/cluster")["voters"] for node in self.nodes))
        self.attempt(says="No voters", unknown="nesoi voters list",
                     is_stored=lambda: not self.node.get("/cluster")["voters"])

    @scenario("members")
    def remove_a_dead_node(self):
        def has_state(node: Node, state: str) -> bool:
            return any((one["id"], one["state"]) == (dead_id, state) for one in node.get("/cluster")["members"])

        dead = self.join("--seed", f"127.0.0.1:{self.node.port}")
        dead_id = dead.get("/cluster")["self"]["id"]
        eventually("the node has joined", lambda: all(has_state(node, "alive") for node in self.nodes))
        dead.kill()
        eventually("the node is dead", lambda: all(has_state(node, "dead") for node in self.nodes))
        self.attempt("--remove", dead_id, says=f"removed {dead_id}", unknown="nesoi members",
                     is_stored=lambda: has_state(self.node, "left"))

    def run_scenarios(self, fault: Fault, has_second_node: bool) -> None:
        self.start_cluster(fault, has_second_node)
        for self.command, method in SCENARIOS:
            with self.subTest(method.__name__):
                self.use_name(method.__name__.replace("_", "-"))
                method(self)


class KnownCommands(ClientTest):
    def test_each_command_is_a_reader_or_has_a_scenario(self):
        commands = re.findall(r"(?m)^nesoi ([a-z -]+) \[OPTION\]", self.call(None, "--help-all").stdout)
        self.assertCountEqual(commands, [*READERS, *{command for command, _ in SCENARIOS}])


@needs("long")
class OneLostResponse(Scenarios):
    def test_one_node(self):
        self.run_scenarios(Fault.LOSES_ONCE, False)

    def test_two_nodes(self):
        self.run_scenarios(Fault.LOSES_ONCE, True)


@needs("long")
class AllResponsesLost(Scenarios):
    def test_one_node(self):
        self.run_scenarios(Fault.LOSES_ALWAYS, False)

    def test_two_nodes(self):
        self.run_scenarios(Fault.LOSES_ALWAYS, True)


@needs("long")
class RepeatedRequests(Scenarios):
    def test_one_node(self):
        self.run_scenarios(Fault.REPEATS, False)

    def test_two_nodes(self):
        self.run_scenarios(Fault.REPEATS, True)


@needs("long")
class ForeignPageForWrites(Scenarios):
    def test_one_node(self):
        self.run_scenarios(Fault.PAGE_FOR_WRITES, False)

    def test_two_nodes(self):
        self.run_scenarios(Fault.PAGE_FOR_WRITES, True)


@needs("long")
class ForeignPageForAll(Scenarios):
    def test_one_node(self):
        self.run_scenarios(Fault.PAGE_FOR_ALL, False)

    def test_two_nodes(self):
        self.run_scenarios(Fault.PAGE_FOR_ALL, True)

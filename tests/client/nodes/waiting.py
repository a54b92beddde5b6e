# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""--wait-ready, for commands that end by themselves and for nesoi run."""

import json
import socket
import subprocess

from support.client.relays import Fault, Relay
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, ClientTest

SHOP = "/app/shop"
WAIT = ("--wait-ready", "1h")
BRIEFLY = ("--wait-ready", 1)


class WaitTest(ClientTest):
    def setUp(self):
        super().setUp()
        self.node = self.new_node()
        self.file = self.folder / "shop.json"
        self.template = self.folder / "template"
        self.template.write_text("{{app/shop/a}}")

    def silent_node(self) -> str:
        """Returns the URL of a port that accepts connections, and never responds."""
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        return f"http://127.0.0.1:{listener.getsockname()[1]}"

    def expect(self, code: int, *arguments: object, node: str = "") -> subprocess.CompletedProcess:
        result = self.call(None, "--node", node or self.node.url, *arguments)
        self.assertEqual(result.returncode, code, result.stderr)
        return result


@needs("long")
class WaitingCommands(WaitTest):
    def test_commands_wait_for_a_node_that_does_not_listen_yet(self):
        self.file.write_text('{"a": 1}')
        clients = [self.start_client(self.node, *WAIT, "put", f"{SHOP}/config", self.file),
                   self.start_client(self.node, "members", *WAIT), self.start_client(self.node, *WAIT)]
        watch = self.start_client(self.node, "watch", f"{SHOP}/config", *WAIT)
        for client in *clients, watch:
            client.await_output("waiting for a node to become ready, 1")
        self.node.start()
        for client in clients:
            self.assertEqual(client.exit_code(), 0, client.output())
        watch.await_output('{"a": 1}')
        self.assertEqual(len(self.node.get(f"{SHOP}/history")), 1)

    def test_a_command_waits_for_a_node_that_lacks_the_data(self):
        self.node.start()
        self.node.put(SHOP, {"config": {"a": 1}})
        self.node.kill()
        joining = self.new_node("--seed", f"127.0.0.1:{self.node.port}", "--begin-alone", "never")
        joining.start("/livez")
        client = self.start_client(joining, "render", self.template, *WAIT)
        self.assertIn("has not compared its data", self.expect(3, "--wait-ready", 5, node=joining.url).stderr)
        self.node.start()
        self.assertEqual(client.exit_code(), 0, client.output())
        self.assertEqual(client.output().splitlines()[-1], "1")

    def test_each_command_gives_up_with_the_code_for_no_node(self):
        for command in (["get", SHOP], ["diff", SHOP, self.template], ["search", "a"], ["watch", SHOP], [],
                        ["render", self.template], ["run", "--app", "shop", "--dry-run", "--", "true"]):
            result = self.expect(3, *BRIEFLY, *command)
            self.assertIn(f"No node became ready within 1s ({self.node.url}: ", result.stderr)
            self.assertEqual(result.stdout, "")
        self.assertIn("It does not respond", self.expect(3, "--wait-ready", 0, node=self.silent_node()).stderr)
        self.expect(0, "help", "get", *WAIT)
        for value in "-1", "soon", "":
            self.expect(2, "--wait-ready", value, "members")

    def test_one_ready_node_is_enough(self):
        self.node.start()
        nodes = f"{self.silent_node()},{self.new_node().url},{self.node.url}"
        self.assertEqual(self.expect(0, *WAIT, "get", "/app", node=nodes).stderr, "")
        self.assertIn("There is nothing at", self.expect(1, *WAIT, "get", SHOP).stderr)

    def test_a_node_with_a_failing_disk_is_not_waited_for(self):
        self.node.start()
        self.node.put(SHOP, {"config": 1})
        self.node.limit_files(0)
        self.assertEqual(self.node.request("PUT", SHOP, {"name": "shop", "config": 2})[0], 503)
        self.assertEqual(json.loads(self.expect(0, *WAIT, "get", SHOP).stdout)["config"], 1)
        self.expect(3, *WAIT, "delete", SHOP, "--dry-run")

    def test_a_write_whose_response_is_lost_is_not_waited_for(self):
        self.node.start()
        self.node.put(SHOP, {"config": {"hosts": ["a", "b", "c"]}})
        self.call(None, "--node", Relay(self, self.node, Fault.LOSES_ALWAYS).url, *WAIT, "set", SHOP, "hosts[0]=null")
        self.assertEqual(self.node.get(SHOP)["config"], {"hosts": ["b", "c"]})


@needs("long")
class Runs(WaitTest):
    def setUp(self):
        super().setUp()
        self.app = ("--app", f"shop={self.file}")
        self.rendered = ("--template", f"{self.template}={self.folder / 'rendered'}")

    def test_it_names_each_application_that_is_missing(self):
        self.node.start()
        self.node.put(SHOP, {"config": {"a": 1}})
        self.template.write_text("{{app/mial/a}}")
        for program in self.program(), []:
            stderr = self.expect(1, "run", *self.app, "--app", f"shpo={self.folder / 'other'}", *self.rendered,
                                 "--wait-ready", 5, *program).stderr
            self.assertRegex(stderr, r"gives up\. The application /app/shpo does not exist\. The application /app/mial "
                                     r"does not exist\.\n")
        self.assertEqual(self.all_events("started"), [])

    def test_it_gives_up_without_a_node(self):
        hosts = self.folder / "hosts"
        hosts.write_text("{{#srv/db}}{{name}}{{/srv/db}}")
        for node in self.node.url, self.silent_node():
            for program in self.program(), []:
                self.assertIn(f"gives up. {SHOP} cannot be read: ",
                              self.expect(3, "run", *self.app, *BRIEFLY, *program, node=node).stderr)
            self.assertIn(f"The hosts for {hosts} cannot be read",
                          self.expect(3, "run", "--template", f"{hosts}={hosts}.out", *BRIEFLY, node=node).stderr)

    def test_a_program_without_a_configuration_waits_for_a_node(self):
        self.expect(3, "run", "--srv", "shop", *BRIEFLY, *self.program())
        self.assertEqual(self.all_events("started"), [])

    def test_it_gives_up_on_a_version_that_it_refuses(self):
        self.node.start()
        self.node.put(SHOP, {"config": {"b": 1}})
        for options, cause in [((*self.app, "--verify", "false"), "is refused"), (self.rendered, "cannot be rendered")]:
            result = self.expect(1, "run", *options, "--wait-ready", 5, "--", "true")
            self.assertRegex(result.stderr, f"gives up.*{cause}")

    def test_the_program_starts_when_node_and_application_come_in_time(self):
        client = self.start_client(self.node, *WAIT, "run", *self.app, "--", "cat", self.file)
        client.await_output("cannot be read")
        self.node.start()
        client.await_output("does not exist yet")
        self.node.put(SHOP, {"config": "arrived"})
        self.assertEqual(client.exit_code(), 0)
        self.assertIn("arrived", client.output())

    def test_a_last_configuration_needs_no_node(self):
        self.file.write_text('"last"')
        (self.folder / "rendered").write_text("too")
        command = ("run", *self.app, *self.rendered, "--", "cat", self.file, self.folder / "rendered")
        self.assertEqual(self.expect(0, *WAIT, *command).stdout, '"last"too')
        self.assertEqual(self.expect(0, *BRIEFLY, *command, node=self.silent_node()).stdout, '"last"too')

    def test_neither_a_slow_verification_nor_a_started_program_is_ended(self):
        self.node.start()
        self.node.put(SHOP, {"config": 1})
        gate = self.folder / "gate"
        verify = f"sh -c 'touch {gate}.reached; until [ -e {gate} ]; do sleep 0.1; done'"
        client = self.start_client(self.node, "run", *self.app, "--verify", verify, "--verify-timeout", LIMIT,
                                   "--on-change", "restart", "--wait-ready", 5, *self.program())
        eventually("the verification runs", (self.folder / "gate.reached").exists)
        self.expect(3, "--wait-ready", 5, node=self.new_node().url)  # This takes as long as the limit.
        gate.touch()
        self.await_event("started")
        self.node.put(SHOP, {"config": 2})
        self.await_event("started", 2)
        self.node.request("DELETE", SHOP)
        client.await_output("was deleted")
        self.node.kill()
        client.await_output("cannot be received")
        self.assertNotIn("gives up", client.output())
        self.assertIsNone(client.process.poll())

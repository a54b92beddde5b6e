# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi members."""

import os
import signal
import subprocess

from support.patience import eventually
from support.processes import LIMIT, ClientTest, Node, clean_environment, free_port


class Members(ClientTest):
    def test_scripts_get_ids_only_if_they_ask(self):
        node = self.start_node()
        own = node.get("/cluster")["self"]
        heading, row = ["ADDRESS", "STATE", "VERSION", "ROLE"], [own["address"], "alive", own["version"]]
        lines = self.call(node, "members").stdout.splitlines()
        self.assertEqual((lines[0].split(), lines[1].split()[:3]), (heading, row))
        lines = self.call(node, "members", "--ids").stdout.splitlines()
        self.assertEqual((lines[0].split(), lines[1].split()[:4]), (["ID", *heading], [own["id"], *row]))

    def test_a_terminal_gets_ids(self):
        node = self.start_node()
        master, slave = os.openpty()
        with open(master) as screen, open(slave, "w") as terminal:
            subprocess.run([self.nesoi, "members", "--node", node.url], stdout=terminal, env=clean_environment(),
                           timeout=LIMIT, check=True)
            self.assertEqual([screen.readline().split()[0] for _ in range(2)],
                             ["ID", node.get("/cluster")["self"]["id"]])

    def test_only_a_dead_node_is_removed(self):
        first = self.start_node("--gossip-interval", 100)
        second = self.start_node("--gossip-interval", 100, "--seed", f"127.0.0.1:{first.port}")
        id = second.get("/cluster")["self"]["id"]
        for wrong, code, advice in ((id, 1, "only dead nodes"), ("0" * 15 + "2", 1, "no node with this id"),
                                    (id[:8], 2, "--ids"), (f"127.0.0.1:{second.port}", 2, "--ids"), ("", 2, "--ids")):
            result = self.call(first, "members", "--remove", wrong)
            self.assertEqual((result.returncode, result.stdout), (code, ""), wrong)
            self.assertIn(advice, result.stderr)

        second.kill()
        eventually("the node is cut off", lambda: first.get("/cluster")["cut_off"], LIMIT)
        self.assertIn("nesoi members --remove ID", first.log())
        for _ in range(2):  # A script can repeat it.
            result = self.call(first, "members", "--remove", id)
            self.assertEqual((result.returncode, result.stdout), (0, f"removed {id}\n"))
        self.assertRegex(self.call(first, "members", "--ids").stdout, rf"(?m)^{id} +127.0.0.1:{second.port} +left ")
        self.assertEqual(first.get("/cluster")["majority"], 1)

        newcomer = self.start_node("--seed", f"127.0.0.1:{first.port}")
        eventually("the new node has the history", lambda: "Copied the history" in newcomer.log(), LIMIT)
        self.assertNotIn("is dead", newcomer.log())
        self.assertNotIn(id, [member["id"] for member in newcomer.get("/cluster")["members"]])


class Advice(ClientTest):
    """Errors and warnings name the step that helps."""

    def start_keyed_node(self, *options: object) -> Node:
        key, self.admin = self.folder / "key", self.folder / "admin"
        if not key.exists():
            subprocess.run([self.nesoid, "--new-cluster-key", key], check=True)
            self.admin.write_bytes(subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"]))
        node = self.start_node("--cluster-key-file", key, *options)
        node.token = self.admin.read_text().strip()
        return node

    def test_only_an_administrator_removes_a_node(self):
        node, token = self.start_keyed_node(), self.folder / "token"
        token.write_text(node.put("/tokens/ops", {"allow": {"/": "write"}})["token"])
        result = self.call(node, "members", "--remove", "0" * 15 + "2", "--token-file", token)
        self.assertEqual(result.returncode, 1)
        self.assertIn('needs an administrator\'s token, and "ops" is not one', result.stderr)

    def test_a_new_token_without_its_copies_must_be_created_again(self):
        first = self.start_keyed_node()
        second = self.start_keyed_node("--seed", f"127.0.0.1:{first.port}")
        eventually("the second node confirms copies",
                   lambda: first.request("PUT", "/app/a?copies=2", {"name": "a", "config": 1})[0] < 300, LIMIT)
        second.send_signal(signal.SIGSTOP)
        result = self.call(first, "put", "/tokens/shop", "--copies", 2, "--token-file", self.admin,
                           text='{"name": "shop", "allow": {}}')
        self.assertIn("delete the token and create it again", result.stderr)
        self.assertEqual(first.request("GET", "/tokens/shop")[0], 200)

    def test_a_node_that_has_never_met_its_seeds_points_at_them(self):
        seed = f"127.0.0.1:{free_port()}"
        waiting = self.new_node("--seed", seed, "--begin-alone", "never")
        waiting.start("/livez")
        self.assertIn(b"firewall", waiting.request("GET", "/readyz")[1])
        alone = self.start_node("--seed", seed, "--gossip-interval", 100)
        eventually("the node warns", lambda: "is cut off" in alone.log(), LIMIT)
        self.assertIn(f"No seed responds at {seed}.", alone.log())
        self.assertNotIn("--remove", alone.log())

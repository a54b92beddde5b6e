# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi members."""

import os
import subprocess

from patience import eventually
from processes import LIMIT, ClientTest, clean_environment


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
        for _ in range(2):  # A script can repeat it.
            result = self.call(first, "members", "--remove", id)
            self.assertEqual((result.returncode, result.stdout), (0, f"removed {id}\n"))
        self.assertRegex(self.call(first, "members", "--ids").stdout, rf"(?m)^{id} +127.0.0.1:{second.port} +left ")
        self.assertEqual(first.get("/cluster")["majority"], 1)

        newcomer = self.start_node("--seed", f"127.0.0.1:{first.port}")
        eventually("the new node has the history", lambda: "Copied the history" in newcomer.log(), LIMIT)
        self.assertNotIn("is dead", newcomer.log())
        self.assertNotIn(id, [member["id"] for member in newcomer.get("/cluster")["members"]])

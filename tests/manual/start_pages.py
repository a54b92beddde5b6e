# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the commands of the pages in docs/start, with free ports in place of their own."""

import re

from support.needs import needs
from support.patience import eventually
from support.processes import free_port
from support.recipes import LOOPBACK, adapt, listens
from support.walkthroughs import WalkthroughTest, read_start_page


@needs("curl")
class Tutorials(WalkthroughTest):
    @needs("jq")
    def test_three_nodes_outlive_their_leader(self):
        self.follow_three_nodes()

    @needs("long")
    def test_a_first_safe_change(self):
        self.follow_first_safe_change()


@needs("curl", "dig")
class CheatSheet(WalkthroughTest):
    """The page shows no output, so its commands only have to succeed, in their order."""

    def test_each_command_succeeds(self):
        dns_port, receiver_port = free_port(), free_port()
        address = self.prepare(dns_port, receiver_port)
        page = adapt(read_start_page("cheat-sheet.md"), "The cheat sheet", {
            "127.0.0.1:6553": address, "10.0.0.1:6553": address, "10.0.0.2:6553": address, "8553": dns_port,
            "4322": receiver_port, "/var/backups/nesoi": "backups", "--bake 1m": "--bake 0"})
        rows = re.findall(r"^\| (?!To \|).*", page, re.MULTILINE)
        self.assertTrue(rows)
        for row in rows:
            command = re.fullmatch(r"\|[^|]+\| `([^`]+)` \|", row)
            self.assertTrue(command, f"The second column must be one command: {row}")
            self.try_out(command[1])

    def prepare(self, dns_port: int, receiver_port: int) -> str:
        """Provides all that the page assumes, and returns the address of the node."""
        self.enter("export PATH=$PWD/build/run/daemon:$PWD/build/run/client:$PATH EDITOR='sed -i s/EUR/NOK/' VISUAL=")
        self.enter("nesoid --new-cluster-key cluster.key && nesoid --new-secrets-key secrets.key")
        node = self.start_node("--cluster-key-file", self.folder / "cluster.key", "--dns-port", dns_port,
                               "--secrets-key-file", self.folder / "secrets.key",
                               "--backup-dir", self.folder / "backups", "--backup-every", "5s")
        self.enter("export NESOI_TOKEN=$(nesoid --cluster-key-file cluster.key --admin-token)")
        self.enter('echo "oauth2-bearer = $NESOI_TOKEN" >>.curlrc; echo swordfish >password.txt')
        self.enter("cp docs/examples/application.yml shop.yaml && mkdir config && cp shop.yaml config/prod-shop.yaml")
        self.enter(r"printf '#!/bin/sh\nexec sleep infinity\n' >shop && chmod +x shop")
        self.enter(f"docs/examples/receiver.py {receiver_port} >receiver.log &")
        eventually("the receiver listens", lambda: listens(receiver_port))
        return f"{LOOPBACK}:{node.port}"

    def try_out(self, command: str) -> None:
        """Runs a command, with the steps that some of them need before or after it."""
        if command.startswith("nesoi run "):
            self.enter(f"{command} 2>run.log &")
            self.enter("nesoi instances /srv/shop", "…1 serving…")
        elif command.startswith("dig "):
            self.assertRegex(self.enter(command), r"\A[\d.]+\n\Z")
        elif command.startswith("nesoi diff "):
            self.enter(command, fails=command.endswith(".yaml"))  # Only the file differs.
        elif "3f9c2ab" in command:
            oldest = re.findall(r" ([0-9a-f]{7}) ", self.enter("nesoi history /app/shop"))[-1]
            self.enter(command.replace("3f9c2ab", oldest))
        elif "9b41e07" in command:
            newest = re.findall(r" ([0-9a-f]{7}) ", self.enter("nesoi history /app/shop"))[0]
            self.enter(command.replace("9b41e07", newest))
        elif command.startswith("nesoi restore "):
            self.enter(f"until {command}; do sleep 0.2; done")  # The first backup is empty, which is an error.
        elif command.startswith("nesoi approve "):
            self.enter("nesoi token create colleague --preset oncall >colleague.token")
            self.enter("nesoi set /app/prod-shop currency=SEK --rollout --allow-untested --no-wait")
            self.enter(f"{command} --yes --token-file colleague.token")
        else:
            self.enter(command)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Follows docs/operating/production.md on machines with systemd. `packaging/test --checklist` prepares and runs this.

The last bold text before a block says where it runs. A console block is run, and must print what it shows. Any other
block is written to the file that the text before it names last: appended after "add this to", otherwise as the whole
file."""

import json
import re
import unittest
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from support.markdown import parse_links
from support.patience import eventually
from support.situations import parse_session, to_pattern

from .machines import Machine, boot

PAGE = Path(__file__).resolve().parents[2] / "docs/operating/production.md"
EACH = "on each machine"


class Step(NamedTuple):
    place: str
    command: str
    shown: str = ""  # The output that the page shows.
    text: str = ""  # The input.

    def follow(self, machine: Machine) -> None:
        """A command whose output is shown verifies something, so it is repeated until the machines have caught up."""
        print(f"{machine.address}$ {self.command}", flush=True)
        if not self.shown:
            machine.run(self.command, self.text)
            return
        pattern = to_pattern(self.shown)
        with suppress(AssertionError):
            eventually(self.command, lambda: re.search(pattern, machine.try_command(self.command).stdout))
        output = machine.run(self.command)
        assert re.search(pattern, output), f"On {machine.address}, {self.command} prints:\n{output}"


def parse_steps() -> list[Step]:
    text = PAGE.read_text("utf-8").replace("scrape_interval: 15s", "scrape_interval: 1s")
    steps, place = [], ""
    for before, language, block in re.findall(r"(.*?)^```(\w+)\n(.*?)^```$", text, re.MULTILINE | re.DOTALL):
        before = " ".join(before.split())
        place = [place, *re.findall(r"\*\*(on [^*]*),\*\*", before.lower())][-1]
        if language == "console":
            steps += [Step(place, *step) for step in parse_session(block)]
        else:
            file = re.findall(r"`(/[^`]*)`", before)[-1]
            option = "--append " if f"add this to `{file}`" in before else ""
            steps.append(Step(place, f"sudo tee {option}{file}", text=block))
    return steps


class Checklist(unittest.TestCase):
    def test_the_steps_make_a_production_cluster(self):
        with boot("10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4", "10.0.0.9") as (*nodes, fourth, prometheus):
            places = {EACH: nodes, "on the first machine": nodes[:1], "on the other two machines": nodes[1:],
                      "on the prometheus machine": [prometheus]}
            for step in parse_steps():
                for machine in places[step.place]:
                    step.follow(machine)
            self.check_new_node(fourth, nodes)
            self.check_manual(nodes[0])

    def check_new_node(self, new: Machine, nodes: list[Machine]):
        """The firewalls of the checklist drop the datagrams of a fourth node, so it cannot reach its seeds."""
        for file in ("cluster.key", "secrets.key", "cert.pem", "key.pem"):
            new.run(f"cat >{file}", nodes[0].run(f"sudo cat /etc/nesoi/{file}"))
        for step in parse_steps():
            if step.place != EACH:
                continue
            step.follow(new)
            if step.command.endswith("--check"):
                break
        token = nodes[0].run("sudo nesoid --cluster-key-file /etc/nesoi/cluster.key --admin-token").strip()

        def read(path: str) -> dict:
            """The certificate does not name this machine, so curl expects that of the first one."""
            curl = f"curl --cacert ca.pem --connect-to ::{new.address} -H 'Authorization: Bearer {token}'"
            return json.loads(nodes[0].try_command(f"{curl} https://{nodes[0].address}:6553{path}").stdout or "{}")

        new.run("sudo systemctl restart --no-block nesoid")
        eventually("the fourth node listens", lambda: read("/livez"))
        problem = read("/tokens/oncall")
        self.assertEqual((problem["status"], problem["type"]), (503, "urn:nesoi:problem:no-data"))
        self.assertEqual(new.run("systemctl show --property=ActiveState --value nesoid"), "activating\n")

        for node in nodes:
            node.run(f"sudo nft insert rule inet nesoi input ip saddr {new.address} accept")
        new.run("sudo systemctl start nesoid")
        self.assertEqual(read("/tokens/oncall")["name"], "oncall")

    def check_manual(self, machine: Machine):
        """Each package has the manual with all that it links to, and the pages at their paths in release 0.2.0."""
        released = {"nesoid": ["CHANGELOG", "configuration"], "nesoi-client": ["apply", "client", "files", "run"]}
        for package, names in released.items():
            folder = machine.root / "usr/share/doc" / package
            for name in [*names, "docs/operating/production"]:
                self.assertTrue((folder / f"{name}.md").is_file(), f"{package} lacks {name}.md.")
            links = {file for page in folder.rglob("*.md") for file, _ in parse_links(page.resolve())}
            self.assertEqual({file for file in links if not file.exists()}, set())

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
from .packages import JOB_LIMIT, shorten_job_limit

PAGE = Path(__file__).resolve().parents[2] / "docs/operating/production.md"
EACH = "on each node"
# What comes before Nesoi or beside it, handles files, or only reads.
OTHER_SECTIONS = ("Install the packages", "Set up the firewall", "Set up Prometheus")
UNCOUNTED = r"(sudo )?(scp|mv|rm|tee|ls|curl|nesoi (members|get|status|secret get)) "


class Step(NamedTuple):
    section: str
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
    steps, section, place = [], "", ""
    for before, language, block in re.findall(r"(.*?)^```(\w+)\n(.*?)^```$", text, re.MULTILINE | re.DOTALL):
        section = [section, *re.findall(r"^## (.*)", before, re.MULTILINE)][-1]
        before = " ".join(before.split())
        place = [place, *re.findall(r"\*\*(on [^*]*),\*\*", before.lower())][-1]
        if language == "console":
            steps += [Step(section, place, *step) for step in parse_session(block)]
        else:
            file = re.findall(r"`([^`]*)`", before)[-1]
            option = "--append " if f"add this to `{file}`" in before else ""
            steps.append(Step(section, place, f"sudo tee {option}{file}", text=block))
    return steps


class Checklist(unittest.TestCase):
    def test_it_takes_twelve_commands_as_the_page_says(self):
        counted = [step.command for step in parse_steps()
                   if step.section not in OTHER_SECTIONS and not re.match(UNCOUNTED, step.command)]
        self.assertEqual(len(counted), 12, counted)
        self.assertNotRegex("\n".join(counted), ";|&&")
        self.assertNotIn("openssl", PAGE.read_text("utf-8"))

    def test_the_steps_make_a_production_cluster(self):
        with boot(*(f"10.0.0.{number}" for number in (1, 2, 3, 4, 7, 9))) as (*nodes, fourth, web, prometheus):
            first = nodes[0]
            places = {EACH: nodes, "on the first machine": [first], "on the other two nodes": nodes[1:],
                      "on the web server": [web], "on the prometheus machine": [prometheus]}
            *steps, last = parse_steps()
            for step in steps:
                for machine in places[step.place]:
                    step.follow(machine)
            self.check_files(first)
            self.check_roles(first, web)
            self.check_discovery(first, prometheus)
            self.check_repetition(first)
            self.check_new_node(fourth, nodes)
            self.check_voters(first, nodes)
            last.follow(first)
            self.assertEqual(first.run("grep -rl 'PRIVATE KEY' --exclude-dir=.ssh --exclude='*.deb' . || true"), "")
            self.check_manual(first)

    def check_files(self, first: Machine):
        for files, access in {"/etc/nesoi/{*.key,key.pem}": "root:nesoi 640", "nesoi.join *.context": "admin:admin 600",
                              "/etc/nesoi/{c*.pem,nesoid.conf}": "root:root 644",
                              "/var/lib/nesoi/nesoi.db": "nesoi:nesoi 600"}.items():
            self.assertEqual(first.run(f"sudo stat --format='%U:%G %a' {files} | uniq"), access + "\n", files)
        first.run("sudo grep /tokens/oncall /var/log/nesoi/audit.log")

    def check_roles(self, first: Machine, web: Machine):
        """The CI job needs an approval. The person on call gives it, and replaces the password in an emergency."""
        def await_text(text: str) -> None:
            eventually(f"nginx has {text}", lambda: text in web.run("sudo cat /etc/nginx/conf.d/shop.conf"))

        await_text(first.run("nesoi secret get prod-payment").strip())
        first.run("sed -i s/open/new/ shop.conf")
        self.assertIn("policy", first.try_command(
            "nesoi put /app/prod-shop/config shop.conf --context-file ci.context").stderr)
        first.run("nesoi rollout /app/prod-shop shop.conf --no-wait --context-file ci.context")
        first.run("nesoi approve /app/prod-shop --yes --context prod")
        await_text("The shop is new.")
        first.run("nesoi rollout /app/prod-shop --abort --context prod")
        await_text("The shop is open.")
        first.run("nesoi secret rotate prod-payment --urgent --reason leaked --bake 1 --context prod", "hunter2")
        await_text("Bearer hunter2")

    def check_discovery(self, first: Machine, prometheus: Machine):
        first.run("nesoi put /srv/exporter/one",
                  '{"name": "one", "endpoints": {"metrics": "http://10.0.0.9:9090/metrics"}}')
        query = """promtool query instant http://127.0.0.1:9090 'up{service="exporter"}'"""
        eventually("Prometheus scrapes the host", lambda: "=> 1" in prometheus.run(query))

    def check_repetition(self, first: Machine):
        """Neither command interrupts a node of the cluster."""
        process = "systemctl show --property=MainPID nesoid"
        before = first.run(process)
        self.assertIn("--restore", first.try_command("cd /tmp && sudo nesoid --init 10.0.0.1").stderr)
        first.run("sudo nesoid --join nesoi.join")
        self.assertEqual(first.run(process), before)

    def check_new_node(self, new: Machine, nodes: list[Machine]):
        """The firewalls of the checklist drop the datagrams of a fourth node, so it cannot reach its seeds."""
        parse_steps()[0].follow(new)
        nodes[0].run(f"scp nesoi.join {new.address}:")
        self.assertIn("Use sudo", new.try_command("nesoid --join nesoi.join").stderr)
        self.assertIn("none of these addresses", new.try_command("cd /tmp && sudo nesoid --init 10.0.0.5").stderr)
        self.assertIn("below 1024", new.try_command(f"cd /tmp && sudo nesoid --init {new.address}:443").stderr)
        new.run("sudo tee --append /etc/hosts", "fd00::4 six\n")
        new.run("nesoid --init localhost,six --dir six && grep --line-regexp 'address = ::' six/nesoid.conf")
        self.assertIn("cannot be created", new.try_command(f"cd /proc && sudo nesoid --init {new.address}").stderr)
        new.run("nesoi put /app/test/config --format text", "The node runs as before.")
        self.assertIn("other data", new.try_command("sudo nesoid --join nesoi.join").stderr)
        new.run("nesoi get /app/test && sudo systemctl disable --now nesoid && sudo sh -c 'rm /var/lib/nesoi/*'")

        shorten_job_limit(new)
        waited = new.try_command("sudo systemctl daemon-reload && sudo nesoid --join nesoi.join")
        new.run(f"sudo rm {JOB_LIMIT} && sudo systemctl daemon-reload")
        self.assertEqual(waited.returncode, 1)
        self.assertRegex(waited.stderr, "(?s)systemctl enable nesoid.*firewalls")
        curl = ('curl --cacert /etc/nesoi/ca.pem --oauth2-bearer "$(jq -r .token admin.context)" '
                f"https://{new.address}:6553/tokens/oncall")
        self.assertIn("urn:nesoi:problem:no-data", nodes[0].run(curl))
        for node in nodes:
            node.run(f"sudo nft insert rule inet nesoi input ip saddr {new.address} accept")
        new.run("sudo systemctl start nesoid")
        self.assertIn('"name": "oncall"', nodes[0].run(curl))
        self.assertIn("The keys in /etc/nesoi stay", new.run("sudo dpkg --purge nesoid"))

    def check_voters(self, first: Machine, nodes: list[Machine]):
        members = json.loads(first.run("nesoi members --json"))["members"]
        self.assertCountEqual([member["address"] for member in members if member["voter"]],
                              [f"{node.address}:6553" for node in nodes])

    def check_manual(self, machine: Machine):
        """Each package has the manual with all that it links to, and the pages at their paths in release 0.2.0."""
        released = {"nesoid": ["CHANGELOG", "configuration"], "nesoi-client": ["apply", "client", "files", "run"]}
        for package, names in released.items():
            folder = machine.root / "usr/share/doc" / package
            for name in [*names, "docs/operating/production"]:
                self.assertTrue((folder / f"{name}.md").is_file(), f"{package} lacks {name}.md.")
            links = {file for page in folder.rglob("*.md") for file, _ in parse_links(page.resolve())}
            self.assertEqual({file for file in links if not file.exists()}, set())

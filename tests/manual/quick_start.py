# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the quick start of the README. A node on a free port takes the place of scripts/run."""

import re
import subprocess

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Client, ClientTest, clean_environment

from .pages import README, ROOT


def parse_steps() -> list[tuple[str, str]]:
    """Returns each command, and the output that the README shows for it."""
    section = README.read_text("utf-8").partition("\n## Quick start\n")[2].partition("\n## ")[0]
    steps = []
    for block in re.findall(r"^```\w*\n(.*?)^```", section, re.MULTILINE | re.DOTALL):
        assert block.startswith("$ "), f"Begin each command with a dollar sign, so that it is tested: {block}"
        steps += re.findall(r"^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)", block, re.MULTILINE)
    return steps


@needs("curl")
class QuickStart(ClientTest):
    def test_commands_print_what_the_readme_shows(self):
        steps = parse_steps()
        self.assertTrue(steps, 'The README has no commands below "Quick start".')
        node = self.start_node()
        client = self.folder / "build/run/client/nesoi"
        client.parent.mkdir(parents=True)
        client.symlink_to(self.nesoi)
        (self.folder / "docs").symlink_to(ROOT / "docs")
        (self.folder / ".curlrc").write_text("fail-with-body\nno-progress-meter\n")  # A refusal gives an exit code.
        homes = dict.fromkeys(("HOME", "CURL_HOME", "XDG_CACHE_HOME"), str(self.folder))
        environment = clean_environment(homes | {"NESOI_NODE": node.url})

        for command, shown in steps:
            line = command.replace("http://127.0.0.1:6553", node.url)
            self.assertNotIn(":6553", line, "This would reach a node that does not belong to the test.")
            if "sleep infinity" in line:
                server = Client(["bash", "-c", f'cd "$HOME" && exec {line}'], self.folder / "output", environment)
                self.addCleanup(server.kill)
                eventually(f"{command} prints {shown}", lambda: server.output() == shown)
                continue
            result = subprocess.run(["bash", "-e", "-o", "pipefail", "-c", line], cwd=self.folder, env=environment,
                                    input="", capture_output=True, encoding="utf-8", timeout=LIMIT)
            self.assertEqual(result.returncode, 0, f"{command}\n{result.stdout}{result.stderr}")
            pattern = ".+".join(map(re.escape, shown.split("…")))  # The dots stand for any text.
            self.assertRegex(result.stdout, rf"(?s)\A{pattern}\Z", command)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Follows docs/tutorial.md from top to bottom in one shell. A node on a free port takes the place of scripts/run."""

import re

from common import ROOT, parse_blocks
from processes import free_port
from situations import SituationTest, parse_session, to_pattern

# Where the reader waits, the test waits for the condition.
AWAIT_INSTANCES = "until [[ $(nesoi get /srv/orders | grep -c alive) == 3 ]]; do ((SECONDS < 60)); sleep 0.1; done"
AWAIT_FALLBACK = """until [[ $(nesoi get --json /srv/orders | grep -c '"refused"') == 3 ]]; do
    ((SECONDS < 120)); sleep 0.1; done"""


def as_script(command: str, shown: str) -> str:
    if command.startswith("for "):
        return f"{command}\n{AWAIT_INSTANCES}"
    if command.startswith("grep refused"):
        return f"{AWAIT_FALLBACK}\n{command}"
    if command.startswith("nesoi rollout"):  # A terminal overwrites the progress on stderr.
        return f"code=0; {command} 2>/dev/null || code=$?; ((code == {int('Rolled back' in shown)}))"
    return command


class Tutorial(SituationTest):
    def test_commands_print_what_the_tutorial_shows(self):
        self.environment["NESOI_NODE"] = self.start_node().url
        (self.folder / "build").mkdir()
        (self.folder / "docs").symlink_to(ROOT / "docs")
        ports = {number: free_port() for number in "123"}
        text = "".join(block.text for block in parse_blocks("tutorial.md"))
        text = re.sub(r"808(\d)", lambda found: str(ports[found[1]]), text).replace("808$n", "${ports[n]}")
        # Lines of output may begin with "#", which is no prompt here.
        steps = [(command, shown.replace("\0", "#")) for command, shown in parse_session(text.replace("\n#", "\n\0"))]

        start = f"ports=(0 {' '.join(map(str, ports.values()))}); trap 'kill $(jobs -p) 2>/dev/null || true' EXIT\n"
        outputs = self.shell(start + "\nprintf '\\0'\n".join(as_script(*step) for step in steps)).split("\0")
        for (command, shown), output in zip(steps, outputs, strict=True):
            self.assertRegex(re.sub(" +", " ", output), to_pattern(re.sub(" +", " ", shown)), command)

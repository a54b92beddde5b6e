# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Follows docs/tutorial.md from top to bottom in one shell, with free ports in place of its own."""

import re
import shutil

from support.needs import needs
from support.processes import LIMIT, free_port
from support.recipes import ROOT, parse_blocks
from support.situations import SituationTest, parse_session, to_pattern

# Where the reader waits, the test waits for the condition.
AWAIT_NODE = "until nesoi members &>/dev/null; do ((SECONDS < 60)); sleep 0.1; done"
AWAIT_INSTANCES = "until [[ $(nesoi get /srv/orders | grep -c alive) == 3 ]]; do ((SECONDS < 60)); sleep 0.1; done"
AWAIT_FALLBACK = """until [[ $(nesoi get --json /srv/orders | grep -c '"refused"') == 3 ]]; do
    ((SECONDS < 120)); sleep 0.1; done"""


def as_script(command: str, shown: str) -> str:
    if command.startswith("export NESOI_TOKEN"):
        return f"{command}\n{AWAIT_NODE}"
    if command.startswith("for "):
        return f"{command}\n{AWAIT_INSTANCES}"
    if command.startswith("while "):  # The requests continue after one has failed.
        return f"set +e\n{command}\nset -e"
    if command.startswith("grep refused"):
        return f"{AWAIT_FALLBACK}\n{command}"
    if re.search("nesoi (rollout|secret rotate)", command):  # A terminal overwrites the progress on stderr.
        return f"code=0; {command} 2>/dev/null || code=$?; ((code == {int('Rolled back' in shown)}))"
    if "is protected" in shown or command.startswith("nesoi status"):  # These commands fail.
        return f"if {command}; then exit 1; fi"
    return command


@needs("curl", "prometheus")
class Tutorial(SituationTest):
    def test_commands_print_what_the_tutorial_shows(self):
        (self.folder / "build").mkdir()
        ports = {port: str(free_port()) for port in ("8081", "8082", "8083", "6560", "9099")}

        def with_free_ports(text: str) -> str:
            return re.sub("|".join(ports), lambda found: ports[found[0]], text).replace("808$n", "${ports[n]}")

        settings = shutil.copytree(ROOT / "docs/examples", self.folder / "docs/examples") / "orders/prometheus.yml"
        settings.write_text(with_free_ports(settings.read_text()))
        text = with_free_ports("".join(block.text for block in parse_blocks("tutorial.md")))
        text = text.replace("ratio 0.49", "ratio …")  # The reading varies.
        # Lines of output may begin with "#", which is no prompt here.
        steps = [(command, shown.replace("\0", "#")) for command, shown in parse_session(text.replace("\n#", "\n\0"))]

        start = f"ports=(0 {' '.join(ports.values())}); trap 'kill $(jobs -p) 2>/dev/null || true' EXIT\n"
        script = start + "\nprintf '\\0'\n".join(as_script(*step) for step in steps)
        outputs = self.shell(script, limit=5 * LIMIT).split("\0")
        for (command, shown), output in zip(steps, outputs, strict=True):
            self.assertRegex(re.sub(" +", " ", output), to_pattern(re.sub(" +", " ", shown)), command)

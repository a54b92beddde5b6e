# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Follows a page from top to bottom as its reader does: in one shell, whose output goes to a terminal.

- The terminal must show what the page shows, including what programs in the background print. "…" stands for any text,
  and times and the names of versions may differ.
- A command must exit with 0, or with 1 if the page shows a rollback, a refusal or a warning.
- A command that only reads is repeated until its output is right. So a page needs one wherever its reader has to wait.
"""

import contextlib
import os
import re
import shutil
import signal
import subprocess
import time
from collections.abc import Mapping
from pathlib import Path

from .patience import eventually
from .processes import LIMIT, ClientTest, clean_environment, free_port
from .recipes import LOOPBACK, ROOT, adapt

READS = re.compile(r"curl (?!.*-[dTX] )|nesoi (get|history|instances|status)\b|(dig|grep|tail) ")
FAILS = re.compile(r"^Rolled back| is protected by |^warning ", re.MULTILINE)
VARIES = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?|\b[0-9a-f]{7}\b")


def free_ports(*ports: int) -> dict[str, int]:
    """Returns a replacement for each port of a page, in the same order of size."""
    return dict(zip(map(str, sorted(ports)), sorted(free_port() for _ in ports), strict=True))


def read_start_page(name: str) -> str:
    return (ROOT / "docs/start" / name).read_text("utf-8")


def parse_steps(text: str) -> list[tuple[str, str]]:
    """Returns each command in the blocks of code of a page, and the output that the page shows for it."""
    steps = []
    for block in re.findall(r"^```\w*\n(.*?)^```", text, re.MULTILINE | re.DOTALL):
        assert block.startswith("$ "), f"Begin each command with a dollar sign, so that it is tested: {block}"
        steps += re.findall(r"^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)", block, re.MULTILINE)
    assert steps, "The page has no commands."
    return steps


def matches(output: str, shown: str) -> bool:
    def normalize(text: str) -> str:
        return re.sub(" +", " ", VARIES.sub("?", text))  # The columns of a table move with the length of a port.
    return bool(re.fullmatch(".*".join(map(re.escape, normalize(shown).split("…"))), normalize(output), re.DOTALL))


class Terminal:
    """A bash that runs one command at a time. All that it has started ends with close()."""

    def __init__(self, folder: Path, environment: Mapping[str, str]):
        self._screen, self._device = os.openpty()
        os.set_blocking(self._screen, False)
        self._printed = b""
        self._exit_code = folder / ".exit-code"
        self._shell = subprocess.Popen(["bash", "-o", "pipefail"], cwd=folder, env=environment, encoding="utf-8",
                                       stdin=subprocess.PIPE, stdout=self._device, stderr=self._device,
                                       start_new_session=True)

    def run(self, command: str) -> int:
        """Clears the terminal, waits for the end of a command, and returns its exit code."""
        self._printed = b""
        self._exit_code.write_text("")
        print(f"{{ {command}\n}} </dev/null; echo $? >'{self._exit_code}'", file=self._shell.stdin, flush=True)

        def has_ended() -> bool:
            text = self.text()  # A full terminal would block the command.
            assert self._shell.poll() is None, f"The shell has exited:\n{command}\n{text}"
            return self._exit_code.read_text().endswith("\n")
        eventually(f"{command} ends", has_ended, 2 * LIMIT)
        return int(self._exit_code.read_text())

    def text(self) -> str:
        """Returns what the terminal shows, without colours, overwritten lines, and bash's reports of killed jobs."""
        with contextlib.suppress(BlockingIOError):
            while part := os.read(self._screen, 1 << 16):
                self._printed += part
        text = self._printed.decode(errors="replace").replace("\r\n", "\n")
        return re.sub(r"\x1b\[[\d;]*m|^.*\r|^bash: line \d+: +\d+ Killed .*\n", "", text, flags=re.MULTILINE)

    def close(self) -> None:
        os.killpg(self._shell.pid, signal.SIGKILL)
        self._shell.communicate()
        os.close(self._screen)
        os.close(self._device)


class WalkthroughTest(ClientTest):
    """Its folder looks like a clone in which the programs have been built. They are not on the PATH."""

    def setUp(self):
        super().setUp()
        for program, path in (self.nesoid, "daemon/nesoid"), (self.nesoi, "client/nesoi"):
            link = self.folder / "build/run" / path
            link.parent.mkdir(parents=True)
            link.symlink_to(program)
        shutil.copytree(ROOT / "docs/examples", self.folder / "docs/examples")
        (self.folder / ".curlrc").write_text("fail-with-body\n")  # A refusal gives an exit code.
        homes = dict.fromkeys(("HOME", "CURL_HOME", "XDG_CACHE_HOME"), str(self.folder))
        no_node = {"NESOI_NODE": f"http://{LOOPBACK}:{free_port()}"}  # Never the default: it is not ours.
        self.terminal = Terminal(self.folder, clean_environment(homes | no_node))
        self.addCleanup(self.terminal.close)

    def follow(self, text: str, replace: Mapping[str, object]) -> None:
        """Runs all blocks of code in a text. replace: the test's ports, in place of those of the page."""
        for command, shown in parse_steps(adapt(text, "The page", replace)):
            self.enter(command, shown, fails=bool(FAILS.search(shown)))

    def follow_quick_start(self) -> None:
        """A node on a free port takes the place of scripts/run."""
        node = self.start_node()
        self.enter(f"export NESOI_NODE={node.url}")
        section = (ROOT / "README.md").read_text("utf-8").partition("\n## Quick start\n")[2].partition("\n## ")[0]
        self.follow(section, {"6553": node.port, "4322": free_port()})

    def follow_three_nodes(self) -> None:
        self.follow(read_start_page("three-nodes.md"), free_ports(6561, 6562, 6563, 4323))

    def follow_first_safe_change(self) -> None:
        servers = free_ports(8081, 8082, 8083)
        self.enter(f"ports=(0 {' '.join(map(str, servers.values()))})")
        self.follow(read_start_page("safe-change.md"), free_ports(6560) | servers | {"808$n": "${ports[n]}"})

    def enter(self, command: str, shown: str = "…", fails: bool = False) -> str:
        """Runs a command, waits until the terminal shows this text, and returns what it shows."""
        # free_port() has five digits.
        self.assertNotRegex(command, rf"{LOOPBACK}:\d{{1,4}}\b|:6553", "This port does not belong to the test.")
        expected_code = 1 if fails else 0
        code = self.terminal.run(command)
        deadline = time.monotonic() + LIMIT
        while not matches(output := self.terminal.text(), shown) or code != expected_code:
            if time.monotonic() > deadline or (code != expected_code and not READS.match(command)):
                self.fail(f"$ {command}\n{output}\nThe exit code is {code}. Expected {expected_code}, and:\n{shown}")
            time.sleep(0.1)
            if READS.match(command):
                code = self.terminal.run(command)
        return output

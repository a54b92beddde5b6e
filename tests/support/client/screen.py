# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A command in a terminal of its own."""

import os
import subprocess
import termios
import unittest

from support.patience import eventually
from support.processes import LIMIT, clean_environment


class Screen:
    def __init__(self, test: unittest.TestCase, *command: object):
        self._master, slave = os.openpty()
        os.set_blocking(self._master, False)
        test.addCleanup(os.close, self._master)
        test.addCleanup(os.close, slave)
        self._shown = b""
        self.process = subprocess.Popen(["env", "--default-signal", "setsid", "--ctty", *map(str, command)],
                                        stdin=slave, stdout=slave, stderr=slave, env=clean_environment())
        test.addCleanup(self.process.wait)
        test.addCleanup(self.process.kill)

    def text(self) -> str:
        """Returns all that the command has printed."""
        try:
            while part := os.read(self._master, 1 << 20):
                self._shown += part
        except OSError:  # There is no more.
            pass
        return self._shown.decode(errors="replace").replace("\r\n", "\n")

    def await_text(self, text: str) -> None:
        eventually(f"the terminal shows {text!r}", lambda: text in self.text(), LIMIT)

    def type(self, text: str) -> None:
        os.write(self._master, text.encode())

    def local_modes(self) -> int:
        return termios.tcgetattr(self._master)[3]

    def exit_code(self) -> int:
        def has_ended():
            self.text()  # A full terminal would block the command.
            return self.process.poll() is not None
        eventually("the command has ended", has_ended, LIMIT)
        return self.process.returncode

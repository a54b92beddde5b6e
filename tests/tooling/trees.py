# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The project's scripts in a small tree of their own."""

import shutil
import subprocess
import tempfile
import textwrap
import unittest
from pathlib import Path

from support.processes import clean_environment
from support.recipes import ROOT


class TreeTest(unittest.TestCase):
    copied: list[str]  # Files and folders of the project

    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in self.copied:
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (shutil.copytree if (ROOT / name).is_dir() else shutil.copy)(ROOT / name, self.root / name)

    def write(self, name: str, text: str) -> None:
        file = self.root / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(textwrap.dedent(text))
        file.chmod(0o755)

    def expect(self, code: int, *command: object, **variables: str) -> str:
        result = subprocess.run(command, cwd=self.root, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                env=clean_environment({"PLAIN_TESTS": ""} | variables))
        self.assertEqual(result.returncode, code, result.stdout)
        return result.stdout

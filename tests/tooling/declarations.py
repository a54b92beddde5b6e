# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What follows from the needs that a test declares."""

import json
import sys

from .trees import TreeTest

SAMPLE = """
    import subprocess, unittest
    from support.needs import needs, optional_module
    yaml = optional_module("yaml")

    class Mixed(unittest.TestCase):
        def test_alone(self): print("ran alone")
        @needs("yaml")
        def test_module(self): yaml.safe_load("1")
        @needs("long")
        def test_long(self): print("ran long")

    @needs("nginx", cores=0.5)
    class Base(unittest.TestCase): pass

    @needs("long")
    class Wide(Base):
        def test_wide(self): pass

    class Undeclared(unittest.TestCase):
        def test_ignores_the_result(self): subprocess.run("php --version", shell=True)
"""


class Declarations(TreeTest):
    copied = ["tests/needs", "tests/run", "tests/support"]

    def setUp(self):
        super().setUp()
        self.write("tests/client/run/sample.py", SAMPLE)

    def run_sample(self, code: int, name: str, **variables: str) -> str:
        """With -S, Python has only its standard library."""
        return self.expect(code, sys.executable, "-S", "tests/run", "--check-needs", "tests/client", "--only", name,
                           **variables)

    def test_a_missing_module_skips_only_its_test(self):
        output = self.run_sample(0, "Mixed")
        self.assertIn("Skipped: Mixed.test_module: Install the Python module yaml.", output)
        self.assertIn("Ran 2 tests", output)
        self.run_sample(77, "module")

    def test_a_missing_program_names_its_package(self):
        with (self.root / "tests/support/needs.py").open("a") as table:
            table.write('NEEDS["absent"] = _commands("sample", "sh", "no-such-program")')
        self.assertEqual(self.expect(0, sys.executable, "tests/needs", "--check", "long", "absent"),
                         "There is no no-such-program. Install the package sample.\n")

    def test_a_plain_run_leaves_out_a_long_test(self):
        output = self.run_sample(0, "Mixed", PLAIN_TESTS="1")
        self.assertIn("ran alone", output)
        self.assertNotIn("ran long", output)
        self.assertIn("a long time, in 2 entries", self.expect(0, sys.executable, "tests/needs", "--left-out"))

    def test_a_call_of_an_undeclared_program_fails(self):
        self.assertIn("This test calls php.", self.run_sample(1, "Undeclared"))

    def test_an_unknown_need_is_an_error(self):
        self.write("tests/unit/tst_typo.cpp", 'NEEDS("ngnix");')
        self.assertIn("Unknown needs: ngnix.", self.expect(1, sys.executable, "tests/needs", "--ctest", "a", "b"))

    def test_labels_and_weights_follow_from_the_needs(self):
        self.write("tests/unit/tst_sample.cpp", '// Needs: long cores=1\nNEEDS("curl");')
        self.write("CTestTestfile.cmake", "add_test(tst_sample true)\n"
                   + self.expect(0, sys.executable, "tests/needs", "--ctest", "a", "b"))
        entries = {}
        for entry in json.loads(self.expect(0, "ctest", "--show-only=json-v1"))["tests"]:
            values = {one["name"]: one["value"] for one in entry["properties"]}
            entries[entry["name"]] = (values["LABELS"], values.get("PROCESSORS", 1))
        self.assertEqual(entries, {
            "client_mixed": (["needs-long", "needs-yaml", "plain", "tests/client/run"], 1),
            "client_undeclared": (["plain", "tests/client/run"], 1),
            "client_wide": (["needs-long", "needs-nginx", "tests/client/run"], 2),
            "tst_sample": (["needs-curl", "needs-long", "tests/unit"], 4)})

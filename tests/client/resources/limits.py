# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The client refuses what exceeds the limits of the nodes before it works on it, and never aborts."""

import json
import re
import subprocess

from support.client.changes import CONFIG, SHOP, ChangeTest
from support.processes import LIMIT, clean_environment

MIB = 1 << 20
KEYS = "".join(f"key{number}: {number}\n" for number in range(80_000))  # 1.2 MB
NESTED = "a: " + "[" * 100 + "]" * 100 + "\n"
ALIASES = "a0: &a0 " + "x" * 2000 + "\n" + "".join(
    f"a{level + 1}: &a{level + 1} [{', '.join([f'*a{level}'] * 10)}]\n" for level in range(3))


class LimitTest(ChangeTest):
    def setUp(self):
        super().setUp()
        self.expect(0, "put", CONFIG, "--format", "yaml", text="v: 1\n")
        (self.folder / "config").mkdir()
        self.file = self.folder / "config" / "shop.yaml"

    def comparisons(self) -> list[tuple[int, tuple]]:
        """Returns the commands that compare the file, each with its exit code for an error."""
        return [(2, ("diff", SHOP, self.file)), (2, ("diff", self.file.parent)), (1, ("apply", self.file.parent)),
                (1, ("rollout", SHOP, self.file)), (1, ("rollout", SHOP, self.file, "--dry-run")),
                (1, ("put", CONFIG, self.file, "--dry-run")), (1, ("edit", SHOP, "--rollout"))]

    def copying_editor(self) -> dict[str, str]:
        return self.editor(f"cp {self.file} $0")


class Limits(LimitTest):
    def test_nothing_is_compared_that_the_node_would_refuse(self):
        for text, limit in (KEYS, "1048576 bytes"), (NESTED, "63 levels"), (ALIASES, "1048576 bytes"):
            self.file.write_text(text)
            for code, command in self.comparisons():
                with self.subTest(command=command, text=text[:10]):
                    result = self.expect(code, *command, environment=self.copying_editor())
                    self.assertEqual(result.stdout, "")
                    self.assertIn(limit, result.stderr)

    def test_a_dry_run_refuses_a_large_host(self):
        host = {"name": "web1", "endpoints": {"http": "http://127.0.0.1:1/"}, "note": "x" * MIB}
        result = self.expect(1, "put", "/srv/shop/web1", "--dry-run", text=json.dumps(host))
        self.assertEqual(result.stdout, "")
        self.assertIn("1048576 bytes", result.stderr)

    def test_higher_limits_of_a_node_count(self):
        self.node.kill()
        self.node = self.start_node("--max-body", "4M", "--max-depth", 200)
        self.expect(0, "put", CONFIG, "--format", "yaml", text="v: 1\n")
        for text in "v: " + "x" * 2 * MIB + "\n", NESTED, ALIASES:
            self.file.write_text(text)
            self.assertIn("v: ", self.expect(1, "diff", SHOP, self.file).stdout)
            self.expect(0, "rollout", SHOP, self.file, "--allow-untested", "--dry-run")
        self.expect(0, "apply", self.file.parent)
        self.expect(0, "put", CONFIG, text="v: 1\n")
        self.expect(0, "set", SHOP, "a." * 100 + "a=1")

    def test_what_an_import_has_stored_beyond_the_limits_can_be_compared(self):
        config = {"v": 1, "text": "x" * 2 * MIB}
        resources = {SHOP: {"name": "shop", "config": config}}
        self.expect(0, "import", "-", text=json.dumps({"nesoi_export": 1, "resources": resources}))
        self.assertIn("v: 1 → 2", self.expect(1, "diff", SHOP, "-", text=json.dumps(config | {"v": 2})).stdout)

    def test_an_overlay_can_make_a_file_small_enough(self):
        self.file.write_text("v: 2\ntext: " + "x" * MIB + "\n")
        (self.folder / "prod").mkdir()
        (self.folder / "prod" / "shop.json").write_text('{"text": null}')
        self.expect(0, "apply", self.file.parent, self.folder / "prod")
        self.assertEqual(self.config(), {"v": 2})

    def test_a_key_with_many_dots_is_refused_unless_it_is_one_name(self):
        key = "a." * 50_000 + "a"
        for options in [], ["--dry-run"], ["--for", "eu"], ["--rollout"]:
            self.assertIn("63 levels", self.expect(1, "set", SHOP, f"{key}=1", *options).stderr)
        self.assertIn("63 levels", self.expect(1, "set", SHOP, "a.b.c:=" + "[" * 999 + "]" * 999).stderr)
        self.assertIn("There is no key", self.expect(1, "get", SHOP, key).stderr)
        self.expect(0, "put", CONFIG, "--format", "properties", text="v=1\n")
        self.expect(0, "set", SHOP, f"{key}=1")
        self.assertEqual(self.config(), {"v": "1", key: "1"})


class LittleMemory(LimitTest):
    def setUp(self):
        super().setUp()
        if re.search(r"lib[at]san", subprocess.run(["ldd", self.nesoi], capture_output=True, text=True).stdout):
            self.skipTest("Sanitizers need more memory than these limits allow.")

    def fail_within(self, mebibytes: int, code: int, *arguments: object, **options) -> str:
        """Runs a command with this much memory, and returns its error."""
        command = ["prlimit", f"--data={mebibytes * MIB}", self.nesoi, "--node", self.node.url, *arguments]
        result = subprocess.run(list(map(str, command)), capture_output=True, text=True, timeout=LIMIT,
                                env=clean_environment(self.copying_editor()), **options)
        self.assertEqual((result.returncode, result.stdout), (code, ""), result.stderr)
        return result.stderr

    def test_a_large_file_is_not_parsed(self):
        self.file.write_text("[" + "0," * 4 * MIB + "0]")
        unknown = self.folder / "shop.new"
        unknown.symlink_to(self.file)
        self.node.put("/app/plain", {"config": 1})
        for code, command in *self.comparisons(), (1, ("put", CONFIG, self.file)), (1, ("put", CONFIG, unknown)), \
                (1, ("rollout", SHOP, unknown)), (2, ("diff", SHOP, unknown)), (1, ("edit", "/app/plain")):
            with self.subTest(command):
                self.assertIn("1048576 bytes", self.fail_within(128, code, *command))
        self.file.write_text("[" + "0," * 9 * MIB + "0]")
        for path in f"{SHOP}/schema", "/policies/prod":
            self.assertIn("at most", self.fail_within(192, 1, "put", path, self.file))

    def test_a_huge_file_is_not_read(self):
        with self.file.open("w") as file:
            file.truncate(1024 * MIB)
        for command in ("diff", SHOP, self.file), ("put", CONFIG, self.file), ("rollout", SHOP, self.file):
            self.assertIn("is larger than", self.fail_within(64, 2, *command))

    def test_endless_input_is_refused(self):
        self.assertIn("is larger than", self.fail_within(512, 2, "diff", SHOP, "/dev/zero"))
        self.assertIn("is larger than", self.fail_within(64, 2, "render", "/dev/zero"))
        for command in "import", "restore":
            with subprocess.Popen("yes", stdout=subprocess.PIPE) as endless:
                self.assertIn("neither an export nor a backup",
                              self.fail_within(64, 2, command, "-", stdin=endless.stdout))

    def test_without_memory_a_command_fails_as_usual(self):
        for code, command in (2, ("diff", SHOP)), (1, ("put", CONFIG)), (1, ("rollout", SHOP)):
            self.assertIn("Out of memory", self.fail_within(64, code, *command, "/dev/zero"))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi.toml and --environment."""

import json
import os
import subprocess

from support.client.changes import SHOP
from support.client.policies import EMERGENCY, PolicyTest
from support.client.rollouts import NEW, OLD
from support.needs import needs
from support.processes import LIMIT, clean_environment

PROD = '[environments.prod]\nfolders = ["base"]\n'


@needs("long")
class ProjectFile(PolicyTest):
    def setUp(self):
        super().setUp()
        self.tree = self.folder / "repo"
        for name in ".git", "base", "sub/deep", "../repo-other":
            (self.tree / name).mkdir(parents=True)
            (self.tree / name / "shop.yaml").write_bytes(NEW)
        self.project = self.tree / "nesoi.toml"
        self.project.write_text(PROD)

    def run_in(self, folder: str, code: int, *words: str) -> str:
        variables = clean_environment({"NESOI_NODE": self.node.url, "NESOI_TOKEN": self.node.token})
        result = subprocess.run([self.nesoi, *words], cwd=self.tree / folder, env=variables, text=True, timeout=LIMIT,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(result.returncode, code, result.stdout)
        return result.stdout

    def prod(self, code: int, *words: str, folder: str = ".") -> str:
        return self.run_in(folder, code, *words, "--environment", "prod")

    def test_a_protected_application_needs_no_steps_and_an_emergency_ignores_them(self):
        self.report("web1")
        self.protect("--approvals", 1)
        self.assertIn("Waiting for 1 approval", self.prod(0, "apply", "--no-wait"))
        self.project.write_text(PROD + 'bake = "1h"')
        self.assertIn("--bake excludes --emergency", self.prod(2, "apply", "--bake", "1", *EMERGENCY))
        self.assertEqual(self.stored(), OLD)
        self.prod(0, "apply", *EMERGENCY)
        self.assertEqual(self.stored(), NEW)

    def test_the_rollout_follows_the_file_unless_the_command_line_differs(self):
        self.report("web1", "web2", "web3")
        self.project.write_text(PROD + 'steps = [2, "100%"]\nbake = "1h"\ntimeout = 900\nwaves = ["eu", "shop-*"]\n'
                                'wave-steps = [1, "10%"]\ntolerate-sites = 2')
        self.prod(0, "apply", "--no-wait", "--timeout", "10m")
        rollout = self.rollout()
        self.assertEqual((list(map(len, rollout["steps"])), rollout["bake"], rollout["timeout"]), ([2, 1], 3600, 600))
        self.assertEqual([rollout["waves"][key] for key in ("labels", "steps", "tolerate")],
                         ["eu,shop-*", "1,10%", "2"])

    def test_the_preview_finds_what_a_node_would_refuse_after_the_merge(self):
        self.report("web1")
        self.protect("--min-bake", 60)
        (self.tree / "base/a.yaml").write_bytes(NEW)
        for line, words, code in (("bake = 59", "at least 60 s", 1), ('bake = "8d"', "toml:3", 2),
                                  ("timeout = 0", "toml:3", 2)):
            self.project.write_text(PROD + line)
            self.assertIn(words, self.prod(2, "diff"))
            self.assertIn(words, self.prod(code, "apply"))
        self.assertEqual(list(self.node.get("/app")), ["shop"])
        self.project.write_text(PROD)
        (self.tree / "base/shop.yaml").unlink()
        self.assertIn("--emergency", self.prod(2, "diff", "--prune", "/app/"))

    def test_json_has_only_the_changes(self):
        self.report("web1")
        (self.tree / "base/shop.yaml").write_text("password: hunter2")
        result = subprocess.run([self.nesoi, "apply", "--environment", "prod", "--no-wait", "--json"], cwd=self.tree,
                                env=clean_environment({"NESOI_NODE": self.node.url, "NESOI_TOKEN": self.node.token}),
                                text=True, timeout=LIMIT, capture_output=True)
        self.assertEqual(json.loads(result.stdout), {SHOP: "pending"})
        self.assertNotIn("hunter2", result.stderr)

    def test_the_prefix_limits_pruning(self):
        self.project.write_text(PROD + 'prefix = "/app/prod-"')
        self.assertIn("create /app/eu-shop", self.prod(1, "diff", "--prefix", "eu-"))
        self.assertIn("other environments", self.prod(2, "apply", "--prune", "/app/"))
        self.node.put("/app/prod-old", {"config": {}})
        self.prod(0, "apply", "--prune", "/app/prod-")
        self.assertEqual(list(self.node.get("/app")), ["prod-shop", "shop"])

    def test_the_nearest_file_of_the_working_tree_counts(self):
        self.assertIn(f"{SHOP} from ../../base/shop.yaml\n", self.prod(1, "diff", folder="sub/deep"))
        (self.tree / "sub/nesoi.toml").write_text(PROD.replace('"base"', '"../base", "deep/"'))
        self.assertIn("from ../base/shop.yaml + deep/shop.yaml\n", self.prod(1, "diff", folder="sub"))
        self.project.rename(self.folder / "nesoi.toml")
        self.assertIn("needs the file nesoi.toml", self.prod(2, "diff"))

    def test_without_git_the_current_folder_is_the_working_tree(self):
        (self.tree / ".git").rename(self.tree / "other")
        self.prod(1, "diff")
        self.assertIn("needs the file nesoi.toml", self.prod(2, "diff", folder="sub"))
        (self.tree / "sub/nesoi.toml").write_text(PROD.replace("base", "../base"))
        self.assertIn("must be an existing folder among", self.prod(2, "diff", folder="sub"))

    def test_nothing_outside_the_working_tree_is_read(self):
        (self.tree / "link").symlink_to("../repo-other")
        for name in "..", "../repo-other", "link", "link/..", ".git", "missing", "nesoi.toml", self.tree / "base":
            self.project.write_text(PROD.replace("base", str(name)))
            self.assertIn(f'nesoi.toml:2: "{name}" must be an existing folder', self.prod(2, "diff", "--print", "shop"))
        self.project.write_text(PROD)
        (self.tree / "base/mail.yaml").symlink_to("../link/shop.yaml")
        self.assertIn("mail.yaml is a link that points outside", self.prod(2, "diff"))
        self.project.symlink_to(self.project.rename(self.folder / "outside.toml"))
        self.assertIn("nesoi.toml is a link that points outside", self.prod(2, "diff"))
        self.project.unlink()
        os.mkfifo(self.project)
        self.assertIn("not a regular file", self.prod(2, "diff"))

    def test_each_error_names_its_line(self):
        lines = [f'{key} = "x"' for key in ("node", "token-command", "prune", "show-secrets", "metric", "bake")]
        lines += ["bake = 5m", "bake = [1]", "timeout = true", "timeout = -1", 'prefix = ""', 'prefix = "a b"',
                  r'prefix = "a\u0000"', "steps = []", "steps = [2, 1]", 'steps = "1,"', "steps = [[1]]", "[prod]",
                  'waves = ["eu", "eu"]', "wave-steps = 0",
                  "[environments.other]", "[environments.prod.eu]", "[[environments.eu]]", '[environments."a b"]']
        cases = [(PROD + line, 3) for line in lines] + [('node = "x"\n' + PROD, 1), ("environments = 1", 1)]
        cases += [(PROD.replace('["base"]', folders), 2)
                  for folders in ('"base"', "[]", '[""]', '["base", "./base"]', r'["base\u0000"]')]
        for text, line in cases:
            with self.subTest(text):
                self.project.write_text(text)
                self.assertIn(f"nesoi: nesoi.toml:{line}: ", self.prod(2, "diff"))
        self.project.write_text(PROD + "#" * 65536)
        self.assertIn("larger than", self.prod(2, "apply"))

    def test_files_from_windows_work(self):
        for encoding in "utf-8-sig", "utf-16":
            self.project.write_text(PROD, encoding, newline="\r\n")
            self.prod(1, "diff")

    def test_the_file_is_special_only_with_the_option(self):
        (self.tree / "base/nesoi.toml").write_text(PROD.replace("base", "."))
        self.project.write_text("not TOML")
        self.assertNotIn("/app/nesoi", self.prod(1, "diff", folder="base"))
        self.assertIn("create /app/nesoi", self.run_in(".", 1, "diff", "base"))

    def test_either_folders_or_a_known_environment_are_needed(self):
        self.assertIn("Name a FOLDER", self.run_in(".", 2, "apply"))
        self.assertIn("excludes", self.prod(2, "apply", "base"))
        self.assertIn("choose from: prod.", self.run_in(".", 2, "apply", "--environment", "production"))

    def test_the_completion_offers_only_valid_names(self):
        for text, offers in (PROD + '[environments."$(a)"]', "prod\n"), ("not TOML", ""):
            self.project.write_text(text)
            self.assertEqual(self.run_in("sub", 0, "__complete", "3", "--", "nesoi", "diff", "--environment"),
                             "words\n" + offers)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The notes on patches without a file, and on their labels."""

import re

from support.client.changes import SHOP, ChangeTest
from support.client.nodes import WithoutInstances


class PatchNotes(ChangeTest):
    def setUp(self):
        super().setUp()
        self.git = self.folder / "git"
        self.git.mkdir()
        (self.git / "shop.yaml").write_text("a: 1\n")
        self.register()

    def register(self) -> None:
        version = self.node.put(SHOP, {"config": {"a": 1}})["updated_at"]
        self.node.put("/srv/shop/web1", {"endpoints": {}, "labels": ["eu", "Asia"], "using": {SHOP: version},
                                         "nesoi_files": 1, "nesoi_sites": 1})

    def apply(self, *labels: str, **options) -> str:
        for label in labels:
            (self.git / f"shop@{label}.yaml").write_text("a: 2\n")
        return self.expect(0, "apply", self.git, "--strict", **options).stderr

    def test_a_deleted_file_is_named_and_scripts_see_no_change(self):
        self.assertNotIn("Note", self.apply("eu", "web1"))
        commands = [(name, self.git, option) for name in ("diff", "apply") for option in ("--strict", "--json")]
        outputs = [self.expect(0, *command).stdout for command in commands]
        (self.git / "shop@eu.yaml").unlink()
        for command, output in zip(commands, outputs):
            result = self.expect(0, *command)
            self.assertEqual(result.stdout, output)
            self.assertRegex(result.stderr, "patch for eu, .*--prune.*\n.*1 unchanged, 1 patch without a file")
        self.assertNotIn("Note", self.expect(1, "diff", self.git, "--prune", "/app").stderr)
        self.assertIn("--reset --rollout", self.expect(0, "apply", self.git, "--rollout").stderr)
        self.expect(0, *re.search("run: nesoi (.*)", result.stderr)[1].split())
        self.assertEqual(self.apply(), "")

    def test_all_deleted_files_are_named_beside_another_change(self):
        labels = [f"site{number}" for number in range(10, 25)]
        self.apply(*labels)
        for file in self.git.glob("*@*"):
            file.unlink()
        notes = self.apply("eu")
        self.assertEqual(re.findall(r"site\d+", re.search("keeps its patches.*", notes)[0]), labels)
        self.assertIn("1 to replace, 0 unchanged, 15 patches without a file", notes)

    def test_doubtful_labels_are_named(self):
        for notes in self.apply("asia", "eu", "us", "US"), self.expect(0, "diff", self.git, "--strict").stderr:
            self.assertEqual(re.findall(r"label (\w+) .* only in case from (\w+)", notes),
                             [("US", "us"), ("asia", "Asia")])
            self.assertRegex(notes, r"no registered instance .* US, asia(,| and) us\.")

    def test_set_names_only_its_own_label(self):
        def notes(*arguments: str) -> str:
            return self.expect(0, "set", SHOP, "--for", *arguments).stderr
        self.assertIn("has the label or host name us.", notes("us", "a=2"))
        self.assertIn("only in case from us", notes("US", "a=2"))
        self.assertIn("only in case from web1", notes("Web1", "a=2"))
        self.assertNotIn("Note", notes("eu", "a=2") + notes("US", "--reset"))
        self.assertNotIn("Note", notes("eu", "a=3", "--node", self.start_proxy(WithoutInstances)))

    def test_a_token_for_one_service_gets_the_note(self):
        self.node = self.start_keyed_node()
        self.register()
        for service in "shop", "other":
            token = self.node.put(f"/tokens/{service}", {"allow": {SHOP: "write", f"/srv/{service}": "read"}})["token"]
            notes = self.apply("eu", "us", environment={"NESOI_TOKEN": token})
            self.assertEqual("no registered instance" in notes, service == "shop")

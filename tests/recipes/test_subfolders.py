# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The subfolder in the guide to configuration in git."""

from support.needs import needs
from support.recipes import recipe
from support.situations import SituationTest, parse_session


@needs("git")
class Subfolders(SituationTest):
    def test_a_subfolder_and_its_overlay_become_one_application(self):
        node = self.start_node()
        self.environment["NESOI_NODE"] = node.url
        session = recipe("guides/apply.md", "Several files in one application", "git ls-files")
        for name in parse_session(session)[0][1].split():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text("" if name.endswith(".remove") else name)
        project = recipe("guides/apply.md", "Several files in one application", "folder-apps")
        (self.folder / "nesoi.toml").write_text(project)
        self.shell("git init --quiet; git add base production nesoi.toml")
        self.session(session)
        self.assertEqual(node.get("/app/prod-web")["config"],
                         {"site.conf": "base/web/site.conf", "upstream.conf": "production/web/upstream.conf"})

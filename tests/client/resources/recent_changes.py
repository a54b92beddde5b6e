# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi history without a path, and with the names of days."""

import datetime
import json

from support.client.changes import SHOP
from support.client.policies import PolicyTest


class RecentChanges(PolicyTest):
    def paths(self, *options: object) -> list[str]:
        return [entry["path"] for entry in json.loads(self.run_as("admin", 0, "history", "--json", *options).stdout)]

    def test_without_a_path_it_lists_all_that_the_token_may_read(self):
        self.report("web1")
        self.node.put("/app/mail", {"config": 1})
        self.assertEqual(self.paths(),
                         ["/app/mail", "/srv/shop/web1", "/tokens/bob", "/tokens/alice", "/tokens/ci", SHOP])
        self.assertEqual(self.run_as("admin", 0, "history").stderr, "")
        self.assertIn("--no-hosts", self.run_as("admin", 0, "history", "--limit", 2).stderr)
        result = self.run_as("ci", 0, "history")
        self.assertEqual([line.split()[2] for line in result.stdout.splitlines()],
                         ["PATH", "/app/mail", "/srv/shop/web1", SHOP])
        self.assertIn("only the changes that your token may read", result.stderr)
        self.run_as("admin", 2, "history", "")

    def test_today_and_yesterday_are_days_in_utc(self):
        def today() -> str:
            return datetime.datetime.now(datetime.UTC).date().isoformat()

        version = self.node.put("/app/mail", {"config": 1})["updated_at"]
        self.assertIn("/app/mail", self.paths("--since", "yesterday", "--until", "Today"))
        found = ["/app/mail" in self.paths(*options) for options in (
            ["--since", "today"], ["--since", f"today {version[11:19]}"], ["--until", "yesterday"])]
        if version.startswith(today()):  # Otherwise midnight has passed.
            self.assertEqual(found, [True, True, False])
        for options in (["--since", "today", "--until", "yesterday"], ["--since", "today 25:00"], ["--since", "todo"]):
            self.run_as("admin", 2, "history", *options)

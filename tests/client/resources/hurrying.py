# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Commands say that a write takes turns, and `nesoi undo --emergency` hurries it. See docs/reference/client.md."""

import json
import re

from support.client.changes import CONFIG, SHOP, ChangeTest
from support.client.nodes import naming
from support.client.screen import Screen
from support.patience import eventually

EMERGENCY = "--emergency", "--reason", "outage"
ADVICE = r"/app/shop takes turns, because /srv/shop has .*: nesoi undo /app/shop (\S+) --emergency --reason TEXT\n"


class Hurrying(ChangeTest):
    """The test plays the instance, which therefore waits for as long as necessary."""

    def setUp(self):
        super().setUp()
        self.node.put("/policies/shop", {"name": "shop", "covers": "/srv/shop", "restart_budget": 1})
        self.expect(0, "put", CONFIG, "--format", "json", text='{"pool": 1}')
        self.deliver()

    def stored(self):
        return self.node.get(SHOP)["updated_at"]

    def deliver(self, **attributes):
        self.node.put("/srv/shop/web1", {"endpoints": {}, "ttl": 600, "nesoi_budget": 1, "nesoi_files": 1,
                                         "using": {SHOP: self.stored()}} | attributes)

    def deliver_bad_version(self):
        self.expect(0, "set", SHOP, "pool=666")
        self.deliver()

    def assert_hurried(self, pool):
        self.assertEqual(self.config(), {"pool": pool})
        self.assertEqual(self.node.get(f"{SHOP}/history?limit=1")[0].get("bypass"), "restart-limit")

    def test_each_write_names_the_command_that_hurries_it(self):
        files, export = self.folder / "files", self.folder / "export.json"
        files.mkdir()
        (files / "shop.json").write_text('{"pool": 5}')
        export.write_text(json.dumps({"nesoi_export": 1, "resources": {SHOP: {"name": "shop", "config": {"pool": 6}}}}))
        self.node.put("/app/other", {"name": "other", "config": {"pool": 7}})
        for pool, arguments in [(2, ["put", CONFIG]), (3, ["set", SHOP, "pool=3", "--json"]), (4, ["edit", SHOP]),
                                (3, ["undo", SHOP]), (5, ["apply", files]), (6, ["import", export]),
                                (7, ["copy", "/app/other", SHOP])]:
            with self.subTest(arguments[0]):
                if arguments[0] == "copy":
                    self.expect(0, "delete", SHOP)
                result = self.expect(0, *arguments, text='{"pool": 2}', environment=self.editor('sed -i s/3/4/ "$0"'))
                (version,) = re.findall(ADVICE, result.stderr)
                self.assertNotIn("turns", result.stdout + self.expect(0, "undo", SHOP, version, *EMERGENCY).stderr)
                self.assert_hurried(pool)

    def test_a_write_without_a_budget_takes_no_turns(self):
        self.expect(0, "policy", "delete", "shop")
        self.assertNotIn("turns", self.expect(0, "set", SHOP, "pool=2").stderr)
        self.assertEqual(self.expect(0, "undo", SHOP, self.stored(), *EMERGENCY).stdout, "Nothing differs.\n")

    def test_a_version_is_stored_again_only_in_an_emergency_while_it_waits(self):
        self.expect(0, "set", SHOP, "pool=2")
        version = self.stored()
        self.assertEqual(self.expect(0, "undo", SHOP, version).stdout, "Nothing differs.\n")
        self.expect(0, "undo", SHOP, version, "--dry-run", *EMERGENCY)
        self.deliver()
        self.assertEqual(self.expect(0, "undo", SHOP, version, *EMERGENCY).stdout, "Nothing differs.\n")
        self.assertEqual(self.stored(), version)

    def test_a_refused_version_is_stored_again(self):
        self.expect(0, "policy", "delete", "shop")
        good = self.stored()
        self.expect(0, "set", SHOP, "pool=2")
        self.deliver(using={SHOP: good}, refused={SHOP: {"version": self.stored(), "cause": "exited", "detail": "3"}})
        eventually("the status shows the refusal", lambda: self.node.get(f"/status?path={SHOP}")["entries"])
        self.assertEqual(self.expect(0, "undo", SHOP, self.stored(), *EMERGENCY).stdout, f"replaced {SHOP}\n")

    def test_a_second_undo_hurries_the_first_one(self):
        self.deliver_bad_version()
        self.expect(0, "undo", SHOP)
        (bad,) = re.findall(r"hurries it. To reverse it instead: nesoi undo /app/shop (\S+)",
                            self.expect(0, "undo", SHOP, *EMERGENCY).stderr)
        self.assert_hurried(1)
        self.expect(0, "undo", SHOP, bad, *EMERGENCY)
        self.assert_hurried(666)

    def test_other_changes_and_finished_undos_are_undone(self):
        self.expect(0, "set", SHOP, "pool=2")
        self.assertNotIn("hurr", self.expect(0, "undo", SHOP, *EMERGENCY).stderr)
        self.assert_hurried(1)
        self.deliver_bad_version()
        self.expect(0, "undo", SHOP)
        self.deliver()
        self.expect(0, "undo", SHOP, *EMERGENCY)
        self.assert_hurried(666)

    def test_after_what_may_be_an_undo_a_person_must_choose_and_a_script_is_warned(self):
        self.deliver_bad_version()
        self.expect(0, "undo", SHOP, "--reason", "too large")
        screen = Screen(self, self.nesoi, "undo", SHOP, *EMERGENCY, *naming(self.node))
        self.assertEqual((screen.exit_code(), self.config()), (1, {"pool": 1}))
        self.assertRegex(self.expect(0, "undo", SHOP, *EMERGENCY).stderr, "may reverse an undo.* To hurry that change")
        self.assert_hurried(666)

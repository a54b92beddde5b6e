# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The short name of a version in history, instances, get and undo."""

import json

from support.client.changes import CONFIG, SCHEMA, SHOP
from support.client.nodes import naming
from support.client.rollouts import OLD, RolloutTest
from support.client.screen import Screen
from support.versions import short_name


class VersionNames(RolloutTest):
    def terminal(self, *arguments: object) -> str:
        screen = Screen(self, self.nesoi, *arguments, *naming(self.node))
        self.assertEqual(screen.exit_code(), 0, screen.text())
        return screen.text()

    def test_all_commands_show_the_same_name(self):
        self.report("web1")
        name = short_name(self.base)
        self.assertRegex(self.terminal("history", SHOP), rf"\d  {name}  127")
        self.assertIn(f"Version: {name}\n", self.terminal("history", SHOP, "--diff"))
        self.assertIn(f"{SHOP} {name}\n", self.terminal("get", "/srv/shop"))
        self.assertIn(f"{SHOP} {name} (current)", self.expect(0, "instances").stdout)

    def test_scripts_get_the_released_forms(self):
        self.report("web1")
        etag = json.loads(self.terminal("history", SHOP, "--json"))[0]["etag"].strip('"')
        self.assertIn(f"  {etag}  ", self.expect(0, "history", SHOP).stdout)
        self.assertIn(f"{SHOP} of {self.base[:19]}\n", self.expect(0, "get", "/srv/shop").stdout)

    def test_quick_writes_have_names_of_their_own(self):
        times = [self.node.put(SHOP, {"config": number})["updated_at"] for number in range(30)]
        shown = [line.split()[2] for line in self.terminal("history", SHOP, "--limit", 30).splitlines()[1:31]]
        self.assertEqual(shown, [short_name(time) for time in reversed(times)])
        self.assertEqual(len(set(shown)), 30)
        self.assertIn("older versions", self.terminal("history", SHOP, "--limit", 30))

    def test_get_and_undo_take_the_name(self):
        name = short_name(self.base)
        for number in range(1100):  # The history has pages of 1,000.
            self.node.put(SHOP, {"config": number})
        self.assertEqual(self.expect(0, "get", f"{CONFIG}/history/{name}").stdout, OLD.decode())
        self.assertEqual(self.expect(0, "get", f"{SHOP}/history/{name}", "pool.max").stdout, "20\n")
        self.terminal("undo", SHOP, name)
        self.assertEqual(self.config(), {"pool": {"max": 20}})
        self.assertIn(f"Undo: back to {name}\n", self.terminal("history", SHOP, "--limit", 1))
        current = short_name(self.node.get(SHOP)["updated_at"])
        self.assertEqual(self.expect(0, "undo", SHOP, current).stdout, "Nothing differs.\n")

    def test_a_deleted_resource_has_its_names(self):
        self.expect(0, "delete", SHOP)
        self.expect(0, "undo", SHOP, short_name(self.base))
        self.assertEqual(self.config(), {"pool": {"max": 20}})

    def test_the_name_of_another_resource_is_refused(self):
        self.expect(0, "put", SCHEMA, text="{}")
        name = short_name(self.node.get(f"{SCHEMA}/history")[0]["updated_at"])
        for command in ("undo", SHOP, name), ("get", f"{SHOP}/history/{name}"):
            self.assertIn(f"has no version {name}. To list", self.expect(1, *command).stderr)
        self.assertEqual(self.node.get(SHOP)["updated_at"], self.base)

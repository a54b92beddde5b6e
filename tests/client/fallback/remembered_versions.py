# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What nesoi run remembers of its versions."""

import signal

from support.client.candidates import ROLLOUT
from support.client.fragile import FILE, PATIENT, RELOADED, RESTARTED, FragileTest
from support.client.running import SHOP, await_end
from support.needs import needs
from support.patience import eventually


@needs("long")
class Remembering(FragileTest):
    def test_an_undo_needs_no_probation(self):
        for options in RESTARTED, RELOADED:
            client = self.run_fragile(f"{FILE} {PATIENT} {options}")
            self.await_using(self.store("wrong"))
            self.await_loaded(1, "wrong")
            self.await_using(self.store(1))
            self.await_loaded(1, "wrong", 1)
            self.crash()
            self.assertEqual((client.exit_code(), self.loaded()), (128 + signal.SIGKILL, [1, "wrong", 1]))

    def test_an_undo_to_an_unproven_version_also_drops_the_undone_one(self):
        self.run_fragile(f"{FILE} {PATIENT} {RESTARTED}")
        for config in 2, "wrong", 2:
            self.await_using(self.store(config))
        self.crash()
        self.await_loaded(1, 2, "wrong", 2, 1)

    def test_a_reload_that_fails_once_does_not_reverse_an_undo(self):
        (self.folder / "reload").write_text("rm fail 2>/dev/null && exit 1; cat shop.json >> loaded")
        self.run_fragile(f"{FILE} {PATIENT} --reload 'sh reload' --fallback 1h")
        self.await_using(self.store("wrong"))
        self.shell("touch fail")
        self.await_using(self.store(1))
        self.await_loaded(1, "wrong", 1)

    def test_a_start_without_nodes_does_not_use_a_refused_file(self):
        client = self.run_fragile(f"{FILE} {RESTARTED}")
        self.store("crash")
        self.await_loaded(1, "crash", 1)
        client.stop()
        self.node.kill()
        self.file.write_text('"crash"\n')  # As after a kill just before the good version is written
        self.run_fragile(f"{FILE} {RESTARTED}")

    def test_a_file_from_a_start_without_nodes_stays_the_proven_version(self):
        self.file.write_text('"own"\n')
        self.run_fragile(f"{FILE} {RESTARTED} --node {self.node.url.replace('http:', 'https:')}", "own").stop()
        self.run_fragile(f"{FILE} {RESTARTED}")
        self.crash()
        self.await_loaded(1, "own")

    def test_an_edit_from_a_start_without_nodes_is_no_fallback(self):
        relay = self.use_relay()
        self.run_fragile(f"{FILE} {RESTARTED}").stop()
        self.file.write_text('"edit"\n')
        relay.respond_itself(SHOP, (503, b""))
        self.run_fragile(f"{FILE} {RESTARTED}", "edit")
        self.store("crash")
        relay.responses.clear()
        self.await_loaded("edit", "crash", 1)

    def test_a_template_falls_back_without_nodes_and_without_a_cache(self):
        self.environment["XDG_CACHE_HOME"] = "/dev/null"
        (self.folder / "in").write_text('"{{app/shop/value}}{{#srv/db}} {{name}}{{/srv/db}}"\n')
        self.node.put("/srv/db/a", {"name": "a", "endpoints": {}})
        self.store({"value": 1})
        client = self.run_fragile(f"--template in=shop.json {RESTARTED}", "1 a")
        self.store({"value": 2})
        self.await_loaded("1 a", "2 a")
        client.stop()
        self.node.kill()
        self.run_fragile(f"--template in=shop.json {RESTARTED}", "2 a")
        self.crash()
        self.await_loaded("2 a", "1 a")
        self.assertEqual(list(self.folder.glob(".*hosts")), [])

    def test_without_a_cache_a_failed_rollout_leaves_nothing_beside_the_file(self):
        self.environment["XDG_CACHE_HOME"] = "/dev/null"
        client = self.run_fragile(f"{FILE} {PATIENT} --on-change restart")
        self.roll_out(b'"crash"')
        self.await_loaded(1, "crash", 1)
        client.stop()
        self.assertEqual(list(self.folder.glob(".*")), [])
        self.assertTrue(list(self.temporary.glob("nesoi-*/refusal-*")))

    def test_a_candidate_stays_refused_if_nesoi_is_killed_before_the_leader_knows(self):
        relay = self.use_relay()
        options = f"{FILE} {PATIENT} --on-change restart"
        client = self.run_fragile(options)
        for path in "/srv/shop/web1", "/srv/shop/web1/report":
            relay.respond_itself(path, (204, b""))
        version = self.roll_out(b'"crash"')
        self.await_loaded(1, "crash", 1)
        eventually("the program is healthy", (self.folder / "healthy").exists)
        client.kill()
        await_end(self.pid())
        self.assertEqual(self.node.get(ROLLOUT)["state"], "running")
        self.environment["NESOI_NODE"] = self.node.url
        self.run_fragile(options)
        rollout = self.await_state("taken-back")
        self.assertEqual((rollout["version"], rollout["failure"]["cause"]), (version, "exit"))
        self.assertEqual((self.loaded(), self.host()["using"]), ([1], {SHOP: self.base}))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run --keep-edits, for a program that rewrites its own file."""

import json
import shutil
import signal

from support.client.fragile import FILE, HASTY, PATIENT, RELOADED, RESTARTED
from support.client.reloading import USUAL, ReloadTest
from support.client.running import SHOP
from support.needs import needs
from support.patience import eventually

KEEP = f"{FILE} --keep-edits"
TEMPLATE = "--template in=shop.json --keep-edits"


class KeptEditTest(ReloadTest):
    def edit(self, value: object) -> None:
        """Replaces the file, as Redis does. That drops its extended attributes."""
        (self.folder / "new").write_text(json.dumps(value) + "\n")
        (self.folder / "new").replace(self.file)

    def start_once(self, options: str = KEEP) -> object:
        """Returns what a program finds in its file."""
        return json.loads(self.shell(f"nesoi run {options} -- cat shop.json").stdout)

    def saved_edits(self) -> list[str]:
        return [copy.read_text() for copy in self.folder.glob("cache/nesoi/run/edited-*")]


@needs("long")
class EditsAcrossStarts(KeptEditTest):
    def test_the_option_needs_a_file(self):
        self.assertIn("needs a file", self.shell("nesoi run --app shop --keep-edits -- true", 2).stderr)

    def test_an_edit_stays_until_the_stored_version_changes(self):
        for options in "", "--in-place", "--verify true", "--verify-in-place true":
            with self.subTest(options=options):
                self.store(1)
                self.assertEqual(self.start_once(f"{KEEP} {options}"), 1)
                self.edit(9)
                self.assertEqual([self.start_once(f"{KEEP} {options}") for _ in range(2)], [9, 9])
                self.store(2)
                self.assertEqual((self.start_once(f"{KEEP} {options}"), self.saved_edits()), (2, ["9\n"]))

    def test_an_undo_does_not_bring_an_edit_back(self):
        self.start_once()
        self.edit(9)
        for value in 2, 1:
            self.store(value)
            self.assertEqual(self.start_once(), value)

    def test_an_edit_needs_no_cache(self):
        self.start_once()
        self.edit(9)
        shutil.rmtree(self.folder / "cache")
        self.environment["XDG_CACHE_HOME"] = "/dev/null"
        self.assertEqual(self.start_once(), 9)
        self.assertEqual((self.folder / ".shop.json.nesoi-base").stat().st_mode & 0o777, 0o600)
        self.store(2)
        self.assertEqual(self.start_once(), 2)
        self.assertEqual([copy.read_text() for copy in self.temporary.glob("nesoi-*/edited-*")], ["9\n"])

    def test_the_option_can_be_added_after_the_edit_and_a_start_without_it_discards_the_edit(self):
        self.start_once(FILE)
        self.edit(9)
        self.assertIn("would keep its edit", self.shell(f"nesoi run {KEEP} --dry-run").stdout)
        self.assertEqual([self.start_once(), self.start_once(FILE)], [9, 1])
        self.assertEqual(list(self.folder.glob(".*")), [])

    def test_a_file_that_nesoi_has_never_written_is_no_edit(self):
        self.edit(9)
        self.assertEqual(self.start_once(), 1)

    def test_a_deleted_or_empty_file_is_restored(self):
        self.start_once()
        for command in "rm shop.json", ": >shop.json":
            self.edit(9)
            self.assertEqual(self.start_once(), 9)
            self.shell(command)
            self.assertEqual(self.start_once(), 1)

    def test_a_dry_run_knows_whether_the_edit_stays(self):
        self.start_once()
        self.edit(9)
        self.assertIn("would keep its edit", self.shell(f"nesoi run {KEEP} --dry-run").stdout)
        self.store(2)
        self.assertIn("would be changed", self.shell(f"nesoi run {KEEP} --dry-run").stdout)

    def test_a_refused_version_leaves_the_edit(self):
        self.start_once()
        self.edit(9)
        self.store("bad")
        for option in "--verify", "--verify-in-place":
            self.assertEqual(self.start_once(f"{KEEP} {option} 'grep -qv bad {{}}'"), 9)

    def test_a_start_without_nodes_keeps_the_edit_and_their_return_restarts_nothing(self):
        self.shell("echo '{{app/shop}}' >in")
        for options in KEEP, f"{KEEP} --fallback 1h", TEMPLATE:
            with self.subTest(options=options):
                self.start_once(options)
                self.edit(9)
                self.node.kill()
                (self.folder / "loaded").write_text("")
                client = self.start(f"nesoi run {options} --on-change restart --srv shop/web1 --ttl 3 -- sh fragile")
                self.await_loaded(9)
                self.node.start()
                self.await_using(self.store(1))
                self.assertEqual((self.loaded(), self.content()), ([9], 9))
                client.stop()

    def test_a_service_is_not_reloaded_for_its_edit(self):
        self.run_beside(f"{USUAL} --keep-edits").stop()
        self.edit(9)
        self.run_beside(f"{USUAL} --keep-edits").await_output("The files are unchanged")
        self.assertEqual((self.loaded(), self.content()), ([1], 9))


@needs("long")
class EditsOfARunningProgram(KeptEditTest):
    def test_an_edit_survives_the_changes_of_other_files(self):
        for action in "restart", "HUP":
            self.node.put("/app/other", {"config": 1})
            self.file.unlink(missing_ok=True)
            client = self.run_fragile(f"{KEEP} --app other=other {PATIENT} --on-change {action} "
                                      "--verify \"other=sh -c 'cp shop.json verified'\"")
            self.edit(9)
            self.node.put("/app/other", {"config": 2})
            self.await_loaded(1, 9)
            self.assertEqual((self.folder / "verified").read_text(), "9\n")
            client.stop()

    def test_an_edit_survives_a_change_of_the_role(self):
        self.start_once()
        self.edit(9)
        self.run_fragile(f"{KEEP} {PATIENT} --elect --role-file role --on-role HUP", 9)
        self.await_loaded(9, 9)

    def test_only_a_deletion_is_a_problem(self):
        client = self.run_fragile(f"{KEEP} {HASTY}")
        self.file.unlink()
        eventually("the deletion is reported", lambda: "file-edited" in self.host().get("nesoi_conditions", {}))
        self.edit(9)
        client.await_output("has an edit, which stays")
        eventually("the edit is no problem", lambda: "nesoi_conditions" not in self.host())
        self.assertIn("Nothing needs attention", self.shell("nesoi status /srv/shop").stdout)

    def test_a_patch_for_other_instances_leaves_the_edit(self):
        self.store({"a": 1})
        self.run_shop("--keep-edits --on-change restart")
        self.edit(9)
        self.await_using(self.node.put(SHOP, {"config": {"a": 1}, "for": {"web2": {"a": 2}}})["updated_at"])
        self.assertEqual((len(self.all_events("started")), self.content()), (1, 9))

    def test_a_rollback_brings_the_edit_back_and_a_promotion_does_not(self):
        self.shell("echo '{{app/shop}}' >in")
        for options in KEEP, TEMPLATE:
            with self.subTest(options=options):
                self.store(1)
                client = self.run_fragile(f"{options} {PATIENT} --on-change restart")
                self.edit(9)
                self.await_using(self.roll_out(b"2"))
                self.await_loaded(1, 2)
                self.edit(8)
                self.end_rollout("abort")
                self.await_loaded(1, 2, 9)
                self.await_using(self.node.get(SHOP)["updated_at"])
                self.await_using(self.roll_out(b"3"))
                self.await_loaded(1, 2, 9, 3)
                self.edit(7)
                self.end_rollout("promote")
                self.await_using(self.node.get(SHOP)["updated_at"])
                client.stop()
                self.assertEqual(self.start_once(options), 7)

    def test_the_edit_comes_back_if_nesoi_ends_during_a_rollout(self):
        for number in signal.SIGTERM, signal.SIGKILL:
            self.file.unlink(missing_ok=True)
            client = self.run_fragile(f"{KEEP} {PATIENT} --on-change HUP")
            self.edit(9)
            self.await_using(self.roll_out(b"2"))
            client.process.send_signal(number)
            client.exit_code()
            self.assertEqual(self.start_once(), 9)
            self.node.request("POST", f"{SHOP}/rollout/abort")
            eventually("the rollout ends", lambda: self.node.get(f"{SHOP}/rollout")["state"] != "running")

    def test_a_fallback_brings_the_edit_back(self):
        for options in RESTARTED, RELOADED:
            self.shell("rm -f shop.json .shop.json.*")
            self.store(1)
            client = self.run_fragile(f"{KEEP} {PATIENT} {options}")
            self.edit(9)
            self.store("crash")
            self.await_loaded(1, "crash", 9)
            client.stop()
            self.assertEqual(self.start_once(f"{KEEP} {options}"), 9)

    def test_a_failed_reload_brings_the_edit_back(self):
        self.run_beside(f"{USUAL} --keep-edits")
        self.edit(9)
        self.store("bad")
        self.await_loaded(1, "bad", 9)

    def test_new_hosts_end_the_edit_of_a_template(self):
        self.shell("""echo '"hosts{{#srv/db}} {{name}}{{/srv/db}}"' >in""")
        self.run_fragile(f"{TEMPLATE} --on-change HUP", "hosts")
        self.edit(9)
        self.node.put("/srv/db/a", {"endpoints": {}})
        self.await_loaded("hosts", "hosts a")
        self.node.request("DELETE", "/srv/db/a")
        self.await_loaded("hosts", "hosts a", "hosts")

    def test_a_program_that_saves_its_settings_at_its_exit_gets_the_new_version(self):
        (self.folder / "saving").write_text("value=$(cat shop.json); trap 'echo ${value}0 >shop.json; exit' TERM\n"
                                            "echo $value >>loaded; sleep 3600 & wait\n")
        client = self.start(f"nesoi run {KEEP} --on-change restart -- sh saving")
        self.await_loaded(1)
        self.store(2)
        self.await_loaded(1, 2)
        client.stop()
        self.assertEqual(self.start_once(), 20)

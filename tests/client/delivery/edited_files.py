# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Files of nesoi run that something else edits, deletes or replaces."""

import os
import signal
import struct
from pathlib import Path

from support.client.fragile import FILE, PATIENT
from support.client.reloading import RELOAD, RESTART, USUAL, ReloadTest
from support.client.running import AS_USER, GROUP, SHOP, process_status
from support.clocks import fast_clock
from support.needs import USER, needs
from support.patience import eventually

OTHER = "--app other=other"
ONCE = f"nesoi run {FILE} -- cat shop.json"
ACCESS_LIST = "system.posix_acl_access"


class EditTest(ReloadTest):
    def setUp(self):
        super().setUp()
        self.other = 0
        self.change_other()

    def change_other(self) -> None:
        self.other += 1
        self.node.put("/app/other", {"config": self.other})

    def await_using(self, version: str) -> None:
        eventually(f"the host uses {version}", lambda: self.host().get("using", {}).get(SHOP) == version)

    def reload(self) -> object:
        """Changes another file, and returns what the program then loads."""
        count = len(self.loaded())
        self.change_other()
        eventually("the program loads its file", lambda: len(self.loaded()) > count)
        return self.loaded()[count]

    def copies(self) -> list[Path]:
        return [*self.folder.glob("cache/nesoi/run/edited-*"), *self.temporary.glob("nesoi-*/edited-*")]

    def assert_kept(self, text: str, log: str) -> Path:
        (copy,) = self.copies()
        self.assertEqual((copy.read_text(), copy.stat().st_mode & 0o777), (text, 0o600))
        self.assertIn(f"is kept in {copy}.", log)
        return copy


@needs("long")
class EditedFiles(EditTest):
    def test_an_edit_is_logged_once_and_stays_until_nesoi_causes_a_reload(self):
        client = self.run_fragile(f"{FILE} {OTHER} {PATIENT} --on-change HUP")
        self.shell("touch -r shop.json time; echo 9 1<>shop.json; touch -r time shop.json")
        client.await_output("shop.json was edited")
        self.await_using(self.store(1))
        self.shell("touch shop.json; rm other")
        client.await_output("other was deleted")
        client.process.send_signal(signal.SIGHUP)
        self.await_loaded(1, 9)
        self.assertEqual((self.reload(), client.output().count("outside nesoi")), (1, 2))
        self.assertNotEqual(self.assert_kept("9\n", client.output()).parent, self.folder)

    def test_each_kind_of_reload_restores_files_and_the_output_of_templates(self):
        self.shell("echo '{{app/shop}}' >in")
        for file in (FILE, "--template in=shop.json"):
            for action in ("--on-change restart -- sh fragile", RELOAD, RESTART):
                with self.subTest(file=file, action=action):
                    self.shell("rm -f shop.json; : >loaded")
                    client = self.start(f"nesoi run {file} {OTHER} {action}")
                    self.await_loaded(1)
                    for edit in ("echo 8 >shop.json", "sed -i s/1/9/ shop.json", "rm shop.json"):
                        self.shell(edit)
                        self.assertEqual(self.reload(), 1)
                    self.assert_kept("9\n", client.output())
                    client.stop()

    def test_a_repeated_command_gets_the_restored_file(self):
        self.shell("touch down hold")
        self.start(f"nesoi run {FILE} {RELOAD}")
        self.await_loaded(1)
        self.shell("echo 9 >shop.json; rm down hold")
        eventually("the command is repeated", lambda: len(self.loaded()) > 1)
        self.assertNotIn(9, self.loaded())

    def test_a_failed_reload_does_not_bring_an_edit_back(self):
        self.shell("""echo '"good{{#srv/web}} {{name}}{{/srv/web}}"' >in""")
        self.start(f"nesoi run --template in=shop.json {RELOAD}").await_output("has succeeded")
        self.shell("echo 9 >shop.json")
        self.node.put("/srv/web/bad", {"endpoints": {}})
        eventually("the old file is back", lambda: len(self.loaded()) >= 3)
        self.assertEqual(self.loaded()[:3], ["good", "good bad", "good"])

    def test_a_candidate_is_restored_and_rolled_back(self):
        client = self.run_beside(f"{USUAL} {OTHER}")
        self.await_using(self.roll_out(b"2"))
        self.shell("echo 8 >shop.json")
        self.assertEqual(self.reload(), 2)
        self.shell("echo 9 >shop.json")
        self.end_rollout("abort")
        self.await_loaded(1, 2, 2, 1)
        self.assert_kept("9\n", client.output())

    def test_a_verification_neither_sees_nor_loses_an_edit(self):
        client = self.run_beside(f"{USUAL} {OTHER} --verify \"other=sh -c 'grep -q 1 shop.json && test ! -e no'\"")
        self.shell("echo 9 >shop.json; touch no")
        self.change_other()
        client.await_output("is refused")
        self.assertEqual(self.content(), 9)
        self.shell("rm no")
        self.assertEqual((self.reload(), client.output().count("outside nesoi")), (1, 1))
        self.assert_kept("9\n", client.output())

    def test_an_edit_of_a_placed_file_is_kept_and_not_loaded(self):
        client = self.run_beside(f"{USUAL} --verify-in-place 'sed -i s/2/9/'\\ {{}}")
        self.store(2)
        self.await_loaded(1, 2)
        self.assert_kept("9\n", client.output())

    def test_instances_that_share_a_file_see_no_edit(self):
        clients = [self.start(f"nesoi run {FILE} --reload true -- {self.server}") for _ in range(2)]
        self.await_event("started", 2)
        for count in (1, 2):
            self.store(count + 1)
            eventually("both reload", lambda: all(one.output().count("succeeded") == count for one in clients))
        self.assertEqual((self.copies(), [one.output().count("outside") for one in clients]), ([], [0, 0]))

    @needs("faketime")
    def test_an_unchanged_file_is_not_read_again(self):
        self.store(500000 * "x")
        self.environment |= fast_clock(5) | {"NO_FAKE_STAT": "1"}
        client = self.start(f"nesoi run {FILE} {OTHER} --reload true")
        client.await_output("has succeeded")
        read = []
        for count in range(1, 6):
            self.shell(f"echo edit {count} >new; mv new other")
            eventually("the files are compared", lambda: client.output().count("was edited") == count)
            read.append(int(Path(f"/proc/{client.process.pid}/io").read_text().split()[1]))
        self.assertLess(read[-1] - read[2], 500000)


@needs("long")
class ReplacedFiles(EditTest):
    @needs("root")
    def test_the_last_owner_and_mode_come_back(self):
        client = self.run_beside(f"{USUAL} {OTHER}")
        self.shell(f"chown {USER}:{GROUP} shop.json; chmod 640 shop.json")
        self.reload()
        self.assertNotIn("outside nesoi", client.output())
        for edit in ("rm shop.json", "rm shop.json; echo 9 >shop.json", "install -m 666 other shop.json"):
            self.shell(edit)
            self.assertEqual(self.reload(), 1)
            self.assertEqual(self.shell("stat -c %u:%g:%a shop.json").stdout, f"{USER}:{GROUP}:640\n")

    def test_what_has_taken_its_place_is_neither_copied_nor_written(self):
        self.run_beside(f"{USUAL} {OTHER} --verify other=true")
        self.shell("echo 9 >unrelated")
        for command in ("ln -s unrelated", "ln unrelated", "ln -s missing", "mkfifo"):
            self.shell(f"rm shop.json; {command} shop.json")
            self.assertEqual((self.reload(), self.copies()), (1, []))
            self.shell("grep -q 9 unrelated && test ! -e missing -a ! -L shop.json")

    def test_the_target_of_a_link_is_restored(self):
        self.shell("ln -s real shop.json")
        self.run_beside(f"{USUAL} {OTHER}")
        for edit in ("echo 9 >real", "rm real"):
            self.shell(edit)
            self.assertEqual((self.reload(), self.file.is_symlink()), (1, True))

    def test_a_failed_restore_does_not_hold_up_other_files(self):
        client = self.run_beside(f"{USUAL} {OTHER}")
        self.shell("rm shop.json; mkdir shop.json")
        self.assertIsNone(self.reload())
        self.assertIn("it is a folder", client.output())
        self.file.rmdir()
        self.assertEqual(self.reload(), 1)

    def test_a_huge_edit_is_not_read(self):
        client = self.run_beside(f"{USUAL} {OTHER}")
        os.truncate(self.file, 900 << 20)
        self.assertEqual(self.reload(), 1)
        self.assertIn("without a copy", client.output())
        self.assertLess(int(process_status(client.process.pid, "VmHWM")), 500 << 10)


@needs("long")
class EditsBeforeTheStart(EditTest):
    def test_an_edit_is_kept_with_and_without_a_cache(self):
        for cache in (self.environment["XDG_CACHE_HOME"], "/dev/null"):
            self.environment["XDG_CACHE_HOME"] = cache
            for value in (2, 3):
                self.store(value)
                self.assertEqual((self.shell(ONCE).stderr, self.copies()), ("", []))
            result = self.shell(f"echo 9 >shop.json; touch -d tomorrow shop.json; {ONCE}")
            self.assertEqual((result.stdout, result.stderr.count("was edited")), ("3\n", 1))
            self.assertEqual(list(self.folder.glob(".*")), [])
            self.assert_kept("9\n", result.stderr).unlink()

    def test_a_file_without_a_record_is_kept_only_in_the_cache(self):
        self.shell(f"echo 8 >shop.json; XDG_CACHE_HOME=/dev/null {ONCE}; rm shop.json")
        log = self.shell(f"echo 9 >shop.json; {ONCE}").stderr
        self.assert_kept("9\n", log)
        self.assertNotIn("Warning", log)

    def test_a_deleted_file_gets_its_access_control_list(self):
        entries = ((1, 6, -1), (2, 4, USER), (4, 0, -1), (16, 4, -1), (32, 0, -1))
        access = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
        self.file.touch()
        try:
            os.setxattr(self.file, ACCESS_LIST, access)
        except OSError:
            self.skipTest("This file system has no access control lists.")
        self.assertIn("last owner", self.shell(f"{ONCE}; rm shop.json; nesoi run {FILE} --dry-run").stdout)
        self.assertIn("was deleted", self.shell(ONCE).stderr)
        self.assertEqual(os.getxattr(self.file, ACCESS_LIST), access)

    def test_a_start_without_nodes_uses_the_edit_and_watches_it(self):
        self.shell(f"{ONCE}; echo 8 >shop.json")
        self.node.kill()
        client = self.run_fragile(f"{FILE} --on-change HUP", 8)
        self.shell("echo 9 1<>shop.json")
        client.await_output("It is restored before")
        self.node.start()
        self.await_loaded(8, 1)
        self.assert_kept("9\n", client.output())

    @needs("root")
    def test_the_file_is_restored_even_if_no_copy_can_be_kept(self):
        self.environment["TMPDIR"] = "/dev/null"
        self.admit_user()
        self.shell(f"install -o {USER} /dev/null shop.json; {AS_USER} {ONCE}")
        result = self.shell(f"echo 9 >shop.json; touch -d tomorrow shop.json; {AS_USER} {ONCE}")
        self.assertEqual(result.stdout, "1\n")
        self.assertIn("without a copy", result.stderr)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Files that nesoi run overwrites in place, and files that two of its options name."""

import fcntl
import os
import signal

from support.client.fragile import FILE, PATIENT
from support.client.reloading import RELOAD
from support.client.running import AS_USER, RunTest, await_state
from support.needs import USER, needs
from support.patience import eventually

from .edited_files import EditTest

ROLE = "--srv shop/a --elect --role-file"


@needs("long")
class InPlace(EditTest):
    def start_with_mounts(self, script: str):
        (self.folder / "script").write_text(script)
        return self.start("unshare -Urm sh -e script")

    @needs("namespaces")
    def test_a_mount_of_the_file_sees_each_write(self):
        client = self.start_with_mounts(
            "touch host shop.json; mount --bind host shop.json\n"
            f"exec nesoi run --in-place --app shop=host --app other=other {PATIENT} {RELOAD} "
            "--verify-in-place 'shop=grep -qv wrong shop.json'")
        self.await_using(self.base)
        self.await_refusal(self.store("wrong"), "verify")
        self.await_refusal(self.store("bad"), "reload")
        self.await_using(self.store(2))
        self.await_using(self.roll_out(b"3"))
        self.end_rollout("abort")
        self.await_loaded(1, "bad", 1, 2, 3, 2)
        self.shell("echo 9 >host")
        self.change_other()
        self.await_loaded(1, "bad", 1, 2, 3, 2, 2)
        self.assertNotIn("atomically", client.output())

    def test_the_role_file_and_the_output_of_a_template_keep_their_inodes(self):
        self.shell("echo text >in; touch role out; echo 'in-place = true' >settings")
        line = f"nesoi run --config settings {FILE} --template in=out {ROLE} role -- sh -c 'cat; cat <&3' <out 3<role"
        self.assertRegex(self.shell(line).stdout, "^text\n(standby|master)\n$")
        self.assertEqual((self.content(), list(self.folder.glob(".*"))), (1, []))

    def test_the_next_start_finishes_an_interrupted_write(self):
        self.store("a long value")
        self.shell("mkdir real; ln -s real/file shop.json")
        client = self.run_fragile(f"{FILE} --in-place", "a long value")
        folder = os.open(self.folder / "real", os.O_RDONLY)
        self.addCleanup(os.close, folder)
        fcntl.fcntl(folder, fcntl.F_NOTIFY, fcntl.DN_MODIFY)
        fcntl.fcntl(folder, fcntl.F_SETOWN, client.process.pid)
        fcntl.fcntl(folder, fcntl.F_SETSIG, signal.SIGSTOP)
        self.store(2)
        await_state(client.process.pid, "T")
        client.kill()
        self.node.kill()
        self.assertNotEqual(self.file.read_text(), "2\n")
        self.run_fragile(f"{FILE} --in-place", 2)

    @needs("root")
    def test_a_file_without_write_permission_is_not_replaced(self):
        self.admit_user()
        self.shell(f"install -d -o {USER} own; echo old >own/file")
        for option in ("", "--dry-run"):
            result = self.shell(f"{AS_USER} nesoi run --in-place --app shop=own/file {option} -- true", 1)
            self.assertIn("Permission denied", result.stderr)

    def test_the_log_says_what_to_do_if_the_file_is_replaced(self):
        client = self.run_fragile(f"{FILE} --in-place")
        self.shell("sed -i s/1/9/ shop.json")
        client.await_output("Restart the containers that mount shop.json")

    def test_it_needs_a_file(self):
        self.assertIn("needs a file", self.shell("nesoi run --in-place --app shop -- true", 2).stderr)

    @needs("namespaces")
    def test_a_full_disk_prevents_neither_the_role_nor_a_restore(self):
        self.start_with_mounts(
            "mkdir disk; mount -t tmpfs -o size=128k none disk; echo master >disk/role; echo 1 >disk/file\n"
            "cat /dev/zero >disk/log || true\n"
            f"exec nesoi run --app shop=disk/file --app other=other {ROLE} disk/role "
            "--reload 'cp disk/file loaded' -- sh -c 'echo 9 1<>disk/file; grep standby disk/role && touch up; "
            "exec sleep 3600'")
        eventually("the program has its role", (self.folder / "up").exists)
        self.change_other()
        self.await_loaded(1)


class SameFile(RunTest):
    def test_two_options_cannot_name_one_file(self):
        self.shell("touch in file; ln file hard; ln -s file soft; ln -s new dangling; ln -s . here")
        for first, second in (("new", "./new"), ("new", "dangling"), ("new", "here/new"), ("file", "hard"),
                              ("file", "soft")):
            for options in (f"--app a={first} --app b={second}", f"--app a={first} --template in={second}",
                            f"--app a={first} {ROLE} {second} --dry-run"):
                self.assertIn("the same file", self.shell(f"nesoi run {options} -- true", 2).stderr)
        self.shell("printf 'app = a=file\napp = b=hard\n' >settings")
        for options in ("--config settings", "--template file=out --app a=soft",
                        "--template in=hard --template file=out"):
            self.assertIn("the same file", self.shell(f"nesoi run {options}", 2).stderr)

    def test_streams_and_templates_can_be_shared(self):
        self.shell("echo text >in; nesoi run --app shop=/dev/null --app shop=/dev/null --template in=a --template in=b "
                   f"{ROLE} /dev/null -- true")

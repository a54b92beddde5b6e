# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run with everything that FILE can name."""

import os
import socket
import stat
import struct

from support.client.running import AS_USER, GROUP, SHOP, RunTest
from support.needs import USER, needs

WRITE = "nesoi run --app shop=file -- cat file"


@needs("long")
class FileKinds(RunTest):
    def assert_prints(self, line, output="1\n", message=""):
        result = self.shell(line)
        self.assertEqual(result.stdout, output)
        self.assertIn(message, result.stderr)
        self.assertEqual(list(self.folder.rglob(".nesoi*")), [])

    def test_a_chain_of_links_is_followed_also_if_its_end_is_missing(self):
        self.shell("mkdir -p a/b; ln -s a/b short; ln -s short/link file; ln -s ../real a/b/link")
        for preparation in ("true", "echo old >a/real"):
            self.assert_prints(f"{preparation}; {WRITE} a/real && test -L file -a -L a/b/link", "1\n1\n")

    def test_what_cannot_be_a_file_is_refused(self):
        self.shell("mkdir folder; ln -s loop loop")
        self.enterContext(socket.socket(socket.AF_UNIX)).bind(str(self.folder / "socket"))
        for name, cause in {"folder": "is a folder", "socket": "is a socket", "loop": "symbolic links",
                            "no/file": "Create its folder", "events/file": "Not a directory", 256 * "x": "too long",
                            "/dev/fd/3": "Bad file descriptor"}.items():
            self.assertIn(cause, self.shell(f"nesoi run --app shop={name} -- true", 1).stderr)
        self.shell("test -d folder -a -S socket -a -L loop")

    def test_unusual_names_work(self):
        for name in (255 * "x", "-", "a=b c"):
            self.assert_prints(f"nesoi run --app 'shop={name}' -- cat './{name}'")

    @needs("root")
    def test_devices_stay(self):
        try:
            os.mknod(self.folder / "null", stat.S_IFCHR | 0o600, os.makedev(1, 3))
            os.mknod(self.folder / "disk", stat.S_IFBLK | 0o600, os.makedev(0, 1))  # No driver has this number.
            (self.folder / "null").read_bytes()
        except PermissionError:
            self.skipTest("This user cannot make devices here.")
        self.shell("nesoi run --app shop=null -- test -c null")
        self.assertIn("block device", self.shell("nesoi run --app shop=disk -- true", 1).stderr)

    def test_the_program_can_read_a_fifo(self):
        text = 200000 * "x"
        self.node.put(SHOP, {"config": text})
        self.shell("mkfifo file; nesoi run --app shop=file -- test -p file")
        self.assert_prints(WRITE, f'"{text}"\n')
        self.node.kill()
        self.assert_prints(WRITE, f'"{text}"\n')

    def test_a_descriptor_is_written_at_its_position(self):
        self.shell("ln -s /proc/self/fd/1 stdout")  # Like /dev/stdout
        line = "{ echo before; nesoi run --app shop=stdout -- echo after; }"
        for redirection in ("", ">log; cat log"):
            self.assert_prints(line + redirection, "before\n1\nafter\n")

    def test_a_reader_keeps_the_complete_old_content(self):
        self.assert_prints(f"echo old >file; {WRITE} - <file", "1\nold\n")

    def test_hard_links_stay(self):
        self.assert_prints(f"echo longer >file; ln file other; {WRITE} other", "1\n1\n", "hard links")

    @needs("namespaces")
    def test_a_mounted_file_is_overwritten(self):
        self.assert_prints(f"touch file real; unshare -Urm sh -c 'mount --bind real file && {WRITE} real'", "1\n1\n",
                           "mounted")

    @needs("namespaces")
    def test_a_full_disk_leaves_the_old_content(self):
        self.node.put(SHOP, {"config": 500000 * "x"})
        for link in ("true", "ln file .other"):
            self.assert_prints("mkdir -p disk; unshare -Urm sh -c 'mount -t tmpfs -o size=128k none disk && cd disk; "
                               f"echo old >file; {link}; {WRITE}; rm -f .other; cat $(ls -A)'", "old\n", "No space")

    def test_a_change_is_passed_on_after_another_file_has_failed(self):
        self.node.put("/app/other", {"config": 1})
        client = self.start(f"nesoi run --app shop=file --app other=other --on-change HUP -- {self.server}")
        self.started_pid()
        self.shell("rm other; mkdir other")
        self.node.put("/app/other", {"config": 2})
        client.await_output("is a folder")
        self.node.put(SHOP, {"config": 2})
        self.shell("until grep -q 2 file; do sleep 0.02; done")
        self.node.put("/app/other", {"config": 1})
        self.await_event("reloaded")

    def test_the_access_control_list_stays(self):
        entries = ((1, 6, -1), (2, 4, USER), (4, 0, -1), (16, 4, -1), (32, 0, -1))  # u::rw,u:USER:r,g::-,m::r,o::-
        access = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
        self.shell("touch file plain")
        try:
            os.setxattr(self.folder / "file", "system.posix_acl_access", access)
            os.setxattr(self.folder, "system.posix_acl_default", access)
        except OSError:
            self.skipTest("This file system has no access control lists.")
        self.shell("nesoi run --app shop=file --app shop=plain -- true")
        self.assertEqual(os.getxattr(self.folder / "file", "system.posix_acl_access"), access)
        self.assertNotIn("system.posix_acl_access", os.listxattr(self.folder / "plain"))

    @needs("root")
    def test_group_and_mode_stay_without_root(self):
        self.admit_user()
        for folder_mode, mode, owner, message in ((775, 664, 0, "same owner"), (755, 664, 0, "its folder"),
                                                  (775, 640, USER, "new file of this user")):
            self.shell(f"rm -f file; echo old >file; chgrp {GROUP} . file; chmod {folder_mode} .; chmod {mode} file")
            self.assert_prints(f"{AS_USER} {WRITE}; stat -c '%a %u %g' file", f"1\n{mode} {owner} {GROUP}\n", message)

    @needs("root")
    def test_root_follows_the_link_of_a_user_only_to_a_file_of_that_user(self):
        self.assert_prints(f"echo old >real; ln -s real file; chown -h {USER} file; {WRITE}; cat real", "old\n",
                           "owner of the link")
        self.assert_prints(f"chown {USER} real; {WRITE}; stat -c %u real", f"1\n{USER}\n")

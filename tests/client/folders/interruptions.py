# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A kill or a full disk never lets the program get a mix of two versions of a folder."""

import os
import random
import signal
import subprocess
from pathlib import Path

import support
from support.client.deliveredfolders import OFFLINE, RUN, FolderTest, line, permissions, tree
from support.needs import needs
from support.processes import LIMIT, Client

KEY = "private-key-material"
BEFORE = "mkdir conf; cd conf; printf old >was; printf old >late; printf 1 >equal; printf x >foreign; ln -s ../far link"
ONE = {"was": "1", "link": "1", "equal": "1", "gone/file": "1", "turns": "1", "key": "public", "same": "same"}
TWO = {"was": "2", "late": "2", "new/deep/file": "2", "turns/file": "2", "key": "nesoi-secret(db)", "same": "same"}
SAMPLE = 20  # Steps for each test. With NESOI_SEEDS=all, it tries each one.


@needs("gcc", "long", cores=1)
class KillsInFolders(FolderTest):
    def setUp(self):
        super().setUp()
        self.library = self.folder / "killafterstep.so"
        source = Path(support.__file__).parent / "programs/killafterstep.c"
        subprocess.run(["gcc", "-shared", "-fPIC", "-o", self.library, source], check=True)
        self.put_secret(KEY)
        self.shell(f"printf far >far; {BEFORE}")
        self.originals = tree(self.conf)
        self.mode = permissions(self.conf / "was")

    def is_change_killed(self, options: str, step: int) -> bool:
        self.shell("rm -r conf; cp -a saved conf; : >load.log")
        return self.is_killed(options, step)

    def is_killed(self, options: str, step: int) -> bool:
        variables = {"LD_PRELOAD": str(self.library), "KILL_AFTER_STEP": str(step),
                     "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}
        result = subprocess.run(f"{RUN} {options} -- true".split(), cwd=self.folder, capture_output=True,
                                env=self.environment | variables, timeout=LIMIT)
        self.assertIn(result.returncode, (0, -signal.SIGKILL), result)
        return result.returncode != 0

    def choose_steps(self, options: str) -> list[int]:
        low, high = 1, 512
        while high - low > 1:
            middle = (low + high) // 2
            low, high = (middle, high) if self.is_change_killed(options, middle) else (low, middle)
        self.assertGreater(low, SAMPLE)
        seed = os.environ.get("NESOI_SEEDS", "1")
        return list(range(1, high)) if seed == "all" else random.Random(seed).sample(range(1, high), SAMPLE)

    def check_kills(self, options: str, first: dict | None, second: dict, is_refused: bool = False) -> None:
        if first:
            self.deliver(first, options)
        self.shell("cp -a conf saved")
        views = [tree(self.conf), self.originals | second | {"key": KEY}]
        lines = [line({path: text for path, text in view.items() if not text.startswith("->")}) for view in views]
        self.store(second)
        for step in self.choose_steps(options):
            with self.subTest(step=step):
                self.store(second)
                self.assertTrue(self.is_change_killed(options, step))
                self.assert_private(KEY)
                if first:
                    self.is_killed(f"{options} {OFFLINE}", step % 13 + 1)  # The repair is interrupted, too.
                    self.assert_private(KEY)
                    self.shell(f"{RUN} {options} {OFFLINE} -- ./load")
                    self.assertIn(self.noted(), [lines[:1]] if is_refused else [lines[:1], lines[1:]])
                self.shell(f"{RUN} {options} -- ./load")
                self.assertEqual(tree(self.conf), views[0 if is_refused else 1])
                self.deliver({"z": "z"}, options)
                self.assertEqual(tree(self.conf), self.originals | {"z": "z"})
                self.assertEqual(self.shell("find conf -mindepth 1 -type d -o -name '*.nesoi-new' ! -path '*-folder/*'")
                                 .stdout, "conf/.nesoi-folder\n")
                self.assertEqual(permissions(self.conf / "was"), self.mode)
                self.assertEqual((self.folder / "far").read_text(), "far")

    def test_during_the_first_version(self):
        self.check_kills("--verify-in-place true", None, TWO)

    def test_during_a_change(self):
        self.check_kills("", ONE, TWO)

    def test_during_a_change_in_place(self):
        self.check_kills("--in-place", ONE, TWO)

    def test_during_a_verification_that_fails(self):
        self.check_kills("--verify-in-place ./verify", ONE, TWO | {"was": "broken"}, is_refused=True)


@needs("long", "namespaces")
class FoldersOnFullDisks(FolderTest):
    """The folder is a small disk of its own, and there is no cache."""

    def setUp(self):
        super().setUp()
        self.conf.mkdir()
        self.holder = super().start("unshare -Urm sh -c 'mount -t tmpfs -o size=256k none conf && echo mounted && "
                                    "exec sleep 3600'")
        self.holder.await_output("mounted")
        self.conf = Path(f"/proc/{self.holder.process.pid}/cwd/conf")
        self.environment["XDG_CACHE_HOME"] = "/dev/null"
        self.first = {f"{number}.conf": "1" for number in range(6)}
        self.second = {f"{number}.conf": "2" for number in range(12)}

    def start(self, command: str) -> Client:
        return super().start(f"nsenter -t {self.holder.process.pid} -U -m -w --preserve-credentials {command}")

    def fill(self, spare_pages: int = 0) -> None:
        self.shell(f"cat /dev/zero >>{self.conf}/.filler; truncate -s -{spare_pages * 4096} {self.conf}/.filler")

    def run_once(self, options: str = "") -> None:
        client = self.start(f"{RUN} {options} -- ./load")
        self.assertEqual(client.exit_code(), 0, client.output())

    def test_the_program_starts_with_the_last_whole_version_however_far_the_write_gets(self):
        self.store(self.first)
        self.run_once()
        self.store(self.second)
        for spare_pages in range(6):
            self.fill(spare_pages)
            self.run_once()
        (self.conf / ".filler").unlink()
        self.run_once()
        self.await_loads(*[self.first] * 7, self.second)

    def test_a_rollback_needs_no_space(self):
        self.start_sidecar(files=self.first)
        candidate = dict.fromkeys(self.first, "2")
        self.await_using(self.try_out(candidate))
        self.fill()
        self.end_rollout("abort")
        self.await_loads(self.first, candidate, self.first)

    def test_a_rollback_needs_no_space_for_the_files_that_the_candidate_has_removed(self):
        first = self.first | {"more/large.conf": "1" * 10_000}
        self.start_sidecar(files=first)
        self.await_using(self.try_out({"0.conf": "2"}))
        self.fill()
        self.end_rollout("abort")
        self.await_loads(first, {"0.conf": "2"}, first)

    def test_a_fallback_needs_no_space(self):
        self.store(self.first)
        self.run_once("--fallback 600")
        broken = dict.fromkeys(self.first, "broken")
        self.store(broken)
        self.start(f"{RUN} --fallback 600 -- sh -c './load && exec sleep 600; cat /dev/zero >conf/.filler'")
        self.await_loads(self.first, broken, self.first)

    def test_an_original_that_cannot_be_kept_refuses_the_version(self):
        self.start_sidecar(files=self.first)
        (self.conf / "large").write_text("x" * 100_000)
        self.fill(10)
        self.await_refusal(self.store(self.first | {"0.conf": "2", "large": "small"}), "write")
        self.assertEqual(tree(self.conf), self.first | {"large": "x" * 100_000})
        self.await_loads(self.first)

    def test_a_mix_that_cannot_be_repaired_gets_no_reload(self):
        self.store(self.first)
        client = self.start(f"{RUN} -- sh -c 'trap ./load HUP; ./load; while :; do sleep 0.1; done'")
        self.await_loads(self.first)
        client.process.send_signal(signal.SIGSTOP)
        (self.conf / ".nesoi-folder/shop.next").touch()  # As if another instance had been killed
        (self.conf / "0.conf").write_text("2")
        self.assertEqual(self.start("mount -o remount,bind,ro conf").exit_code(), 0)
        client.process.send_signal(signal.SIGCONT)
        client.await_output("has files of two versions")
        client.process.send_signal(signal.SIGHUP)
        client.await_output("SIGHUP is not passed on")
        self.assertEqual(self.start("mount -o remount,bind,rw conf").exit_code(), 0)
        client.await_output("of one version again")
        client.process.send_signal(signal.SIGHUP)
        self.await_loads(self.first, self.first)

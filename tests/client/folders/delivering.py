# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run with an application that is a folder. See docs/reference/run.md#folders."""

import base64
import json
import os
import re
import signal
import time

from support.client.deliveredfolders import OFFLINE, RUN, FolderTest, line, permissions, tree
from support.client.running import AS_USER, GROUP, SHOP
from support.needs import USER, needs
from support.patience import eventually
from support.processes import Client

ONE = {"a.conf": "1", "same.conf": "same", "sites/old.conf": "1"}
TWO = {"a.conf": "2", "same.conf": "same", "more/deep/new.conf": "2"}
BROKEN = {"a.conf": "broken", "extra/b.conf": "3"}
KEY = "private-key-material"


class Changes(FolderTest):
    def test_a_change_is_verified_once_and_reloaded_once_and_touches_only_what_differs(self):
        self.start_sidecar("--verify-in-place ./verify", ONE)
        before = (self.conf / "same.conf").stat()
        self.await_using(self.store(TWO))
        self.await_loads(ONE, TWO)
        self.assertEqual(self.noted("verify"), self.noted())
        after = (self.conf / "same.conf").stat()
        self.assertEqual((after.st_ino, after.st_ctime_ns), (before.st_ino, before.st_ctime_ns))
        self.assertEqual(self.shell("echo conf/*").stdout, "conf/a.conf conf/more conf/same.conf\n")

        self.await_refusal(self.store(BROKEN), "verify")
        self.assertEqual(tree(self.conf), TWO)
        self.node.request("DELETE", SHOP)
        self.shell(f"{RUN} {OFFLINE} -- ./load")
        self.await_loads(ONE, TWO, TWO)

    def test_verify_gets_a_temporary_folder(self):
        self.start_sidecar("--verify ./verify", ONE)
        self.await_refusal(self.store(BROKEN), "verify")
        self.assertEqual((self.noted("verify"), tree(self.conf)), ([line(ONE), line(BROKEN)], ONE))
        self.assertEqual(list(self.folder.glob(".nesoi-*")), [])
        self.assertNotIn("refused", self.deliver(TWO, "--verify 'grep 2 {}/more/deep/new.conf'"))
        self.assertEqual(tree(self.conf), TWO)

    def test_a_failed_reload_and_a_rollback_bring_all_files_back(self):
        client = self.start_sidecar(files=ONE)
        (self.conf / "sites/old.conf").chmod(0o640)
        self.await_using(self.try_out(TWO))
        self.end_rollout("abort")
        self.await_loads(ONE, TWO, ONE)
        self.await_refusal(self.store(BROKEN), "reload")
        self.await_loads(ONE, TWO, ONE, BROKEN, ONE)
        self.assertEqual(client.stop(), 0)
        self.assertFalse((self.conf / "extra").exists())
        self.assertEqual(permissions(self.conf / "sites/old.conf")[2], 0o640)

    def test_a_kill_leaves_no_candidate_for_a_start_without_nodes(self):
        client = self.start_sidecar(files=ONE)
        self.await_using(self.try_out(TWO))
        client.kill()
        self.shell(f"{RUN} {OFFLINE} -- ./load")
        self.await_loads(ONE, TWO, ONE)

    def test_a_program_falls_back_to_its_local_copy_whose_secret_stays_private(self):
        self.put_secret(KEY)
        self.deliver({"key": "nesoi-secret(db)"})
        self.store(BROKEN)
        program = "--fallback 600 --on-change restart -- sh -c './load && exec sleep 600'"
        client = self.start(f"{RUN} {OFFLINE} {program}")
        self.await_loads({"key": KEY}, {"key": KEY})
        client.stop()
        self.start(f"{RUN} {program}")
        self.await_loads({"key": KEY}, {"key": KEY}, BROKEN, {"key": KEY})
        self.assert_private(KEY)

    def test_files_that_are_there_already_need_no_reload(self):
        self.shell("mkdir conf; printf 1 >conf/a.conf")
        self.store({"a.conf": "1"})
        self.assertIn("conf/ is unchanged", self.shell(f"{RUN} --reload ./load --dry-run").stdout)
        self.start_sidecar("--verify-in-place ./verify").await_output("does not run")
        self.assertEqual(self.noted(), [])

    def test_patches_and_binary_secrets_arrive_and_variables_leave_the_folder_out(self):
        binary = bytes(range(256))
        self.put_secret(base64.b64encode(binary).decode())
        self.put_secret('say "hi"', "db2")
        self.store({"store.p12": "nesoi-secret(db|base64-decode)", "a.json": '{"a": "nesoi-secret(db2)"}', "b": "1"},
                   **{"for": {"eu": {"b": None, "eu/c": "2"}}})
        for node in "", OFFLINE:
            result = self.shell(f"nesoi run --app shop=conf --label eu --env SHOP_ {node} -- env")
            self.assertEqual(tree(self.conf), {"store.p12": binary.decode("latin-1"), "eu/c": "2",
                                               "a.json": json.dumps({"a": 'say "hi"'})})
            self.assertNotIn("SHOP_", result.stdout)
            self.assertIn("because it is a folder", result.stderr)

    def test_in_place_keeps_the_inode_also_for_the_original(self):
        self.shell("mkdir conf; printf mine >conf/a.conf")
        with (self.conf / "a.conf").open() as mounted:
            for files, text in (ONE, "1"), (TWO, "2"), ({"z": "z"}, "mine"):
                self.deliver(files, "--in-place")
                self.assertEqual(os.pread(mounted.fileno(), 10, 0).decode(), text)

    def test_an_edit_is_reported_and_restored_with_a_copy(self):
        client = self.start_sidecar("--ttl 3", ONE)
        self.shell("printf mine >conf/same.conf")
        eventually("the host reports it", lambda: "file-edited" in self.host().get("nesoi_conditions", {}))
        client.await_output("same.conf was edited")
        self.await_using(self.store(TWO))
        self.await_loads(ONE, TWO)
        self.assertEqual([copy.read_text() for copy in self.folder.glob("cache/nesoi/run/edited-*")], ["mine"])
        self.shell("rm -r conf")
        client.await_output("each file was edited or deleted")
        self.await_using(self.store(ONE))
        self.await_loads(ONE, TWO, ONE)

    def await_stray_file(self, is_reported: bool) -> None:
        eventually(f"a file that has left is reported: {is_reported}", lambda: is_reported == (
            "has left /app/shop" in self.host().get("nesoi_conditions", {}).get("file-edited", "")))

    def test_an_edited_file_that_leaves_is_reported_until_it_is_deleted(self):
        client = self.start_sidecar("--ttl 3", ONE)
        self.shell("printf mine >conf/sites/old.conf")
        self.await_using(self.store(TWO))
        self.await_stray_file(True)

        client.stop()
        self.start_sidecar("--ttl 3").await_output("may still read the edited file sites/old.conf")
        self.await_stray_file(True)
        self.assertEqual(tree(self.conf), TWO | {"sites/old.conf": "mine"})
        self.shell("rm conf/sites/old.conf")
        self.await_stray_file(False)
        self.assertEqual(list(self.conf.glob(".nesoi-folder/*.left")), [])

    def test_an_edit_that_a_rollback_has_discarded_never_returns(self):
        self.start_sidecar("--ttl 3", ONE)
        self.shell("printf mine >conf/sites/old.conf")
        self.await_using(self.try_out(TWO))
        self.await_stray_file(True)
        self.end_rollout("abort")
        self.await_stray_file(False)
        self.assertEqual([copy.read_text() for copy in self.folder.glob("cache/nesoi/run/edited-*")], ["mine"])
        self.await_using(self.store(TWO))
        self.await_loads(ONE, TWO | {"sites/old.conf": "mine"}, ONE, TWO)

    def test_an_edited_file_that_fails_the_verification_can_be_deleted(self):
        self.start_sidecar("--verify-in-place 'test ! -e conf/sites/old.conf -o ! -e conf/more'", ONE)
        self.shell("printf mine >conf/sites/old.conf")
        self.await_refusal(self.store(TWO), "verify")
        self.assertEqual(tree(self.conf), ONE | {"sites/old.conf": "mine"})
        self.shell("rm conf/sites/old.conf")
        self.await_using(self.store(TWO | {"a.conf": "3"}))
        self.assertEqual(tree(self.conf), TWO | {"a.conf": "3"})

    def start_with_slow_stop(self) -> Client:
        """The program exits only when there is a file "go", and then loads the folder once more."""
        self.store(ONE)
        (self.folder / "program").write_text("trap 'touch stopping; until test -e go; do sleep 0.1; done; ./load; exit'"
                                             " TERM; ./load; while :; do sleep 0.1; done")
        client = self.start(f"{RUN} --on-change restart --stop-timeout 600 --verify ./verify -- sh program")
        self.addCleanup((self.folder / "go").touch)
        self.await_loads(ONE)
        self.store(TWO)
        eventually("the program is stopping", (self.folder / "stopping").exists)
        return client

    def test_a_file_that_leaves_stays_until_the_program_has_stopped(self):
        self.start_with_slow_stop()
        (self.folder / "go").touch()
        self.await_loads(ONE, ONE | TWO, TWO)
        self.assertFalse((self.conf / "sites").exists())

    def test_a_kill_during_a_restart_leaves_no_such_file_for_a_start_without_nodes(self):
        self.start_with_slow_stop().kill()
        self.shell(f"{RUN} {OFFLINE} -- ./verify")
        self.assertEqual(self.noted("verify")[-1], line(TWO))

    def test_each_write_of_a_python_module_gets_a_later_second_that_is_not_in_the_future(self):
        self.start_sidecar(files={"settings.py": "0"})
        seconds = []
        for value in "123":
            self.await_using(self.store({"settings.py": value}))
            seconds.append(int((self.conf / "settings.py").stat().st_mtime))
            self.assertLessEqual(seconds[-1], time.time())
        self.assertEqual(seconds, sorted(set(seconds)))

    def test_the_log_warns_if_a_secret_hides_a_file_from_other_users(self):
        self.put_secret(KEY)
        self.shell("mkdir --mode 755 conf")
        self.deliver({"users": "public"})
        self.assertRegex(self.deliver({"users": "nesoi-secret(db)"}), "users gets a secret.* use chgrp")
        self.assertNotIn("chgrp", self.deliver({"users": "nesoi-secret(db)", "new": "nesoi-secret(db)"}))

    def test_an_edited_file_that_has_left_is_still_reported_after_a_renaming(self):
        self.deliver(ONE)
        self.shell("printf mine >conf/sites/old.conf")
        self.deliver(TWO)
        self.store(TWO, "other")
        self.start("nesoi run --app other=conf/ --srv shop/web1 --ttl 3 --reload true --check-command true")

        def report() -> str:
            return self.host().get("nesoi_conditions", {}).get("file-edited", "")
        eventually("the file is reported", lambda: "has left /app/other" in report())
        self.shell("rm conf/sites/old.conf")
        eventually("the report ends", lambda: not report())
        self.assertEqual(list(self.conf.glob(".nesoi-folder/*.left")), [])

    def test_an_edited_file_that_has_left_can_be_kept(self):
        self.deliver(ONE)
        self.shell("printf mine >conf/sites/old.conf")
        note, = re.findall(r"To keep it, delete (\S+) instead", self.deliver(TWO))
        self.start_sidecar("--ttl 3")
        self.await_stray_file(True)
        os.remove(note)
        self.await_stray_file(False)
        self.assertEqual(tree(self.conf), TWO | {"sites/old.conf": "mine"})

    def test_an_edit_stays_while_no_node_responds(self):
        self.deliver(ONE)
        self.shell(f"printf mine >conf/a.conf; rm conf/same.conf; {RUN} {OFFLINE} -- ./load; {RUN} -- ./load")
        self.await_loads(ONE, {"a.conf": "mine", "sites/old.conf": "1"}, ONE)

    def test_the_warning_names_all_edited_files(self):
        self.deliver(ONE)
        self.shell("printf mine >conf/a.conf; rm conf/same.conf")
        self.assertIn("a.conf, same.conf were edited or deleted", self.deliver(ONE))

    def test_a_delivered_folder_is_stored_or_compared_only_if_it_has_no_secret(self):
        self.put_secret(KEY)
        token = f"NESOI_TOKEN={self.node.token} NESOI_TOKEN_FILE="
        self.deliver(ONE)
        self.shell(f"printf 2 >conf/a.conf; {token} nesoi put {SHOP}/config conf")
        self.deliver({"a.conf": "1", "db.yaml": "dsn: nesoi-secret(db)"})
        before = self.node.get(SHOP)
        self.shell("mkdir base; cp -a conf base/shop")
        (self.folder / "nesoi.toml").write_text('[environments.a]\nfolders = ["base"]\nfolder-apps = ["shop"]\n')
        for command in (f"put {SHOP}/config conf", f"put {SHOP}/config base", f"rollout {SHOP} conf",
                        f"diff {SHOP} conf", "apply --environment a"):
            result = self.shell(f"! {token} nesoi {command}")
            self.assertIn("db.yaml: nesoi run has put the value of a secret here", result.stderr)
            self.assertNotIn(KEY, result.stdout + result.stderr)
        self.assertEqual(self.node.get(SHOP), before)


class ReplacedFolders(FolderTest):
    """A backup or a deployment replaces the folder with its hidden files, while the instance runs."""

    def await_using(self, version: str) -> None:
        eventually(f"the host uses {version}", lambda: self.host().get("using", {}).get(SHOP) == version)

    def check_older_copy(self, save: str, restore: str) -> None:
        """A change of another application causes a reload, which must get the stored version."""
        self.send("PUT", "/app/other/config?format=text", b"1")
        client = self.start_sidecar("--ttl 3 --app other=other.txt", ONE)
        self.shell(save)
        self.await_using(self.store(TWO))
        self.shell(restore)
        eventually("the host reports it", lambda: "file-edited" in self.host().get("nesoi_conditions", {}))
        client.await_output("outside nesoi")
        self.send("PUT", "/app/other/config?format=text", b"2")
        self.await_loads(ONE, TWO, TWO)
        eventually("the report ends", lambda: "file-edited" not in self.host().get("nesoi_conditions", {}))
        self.await_using(self.store(ONE))
        self.await_loads(ONE, TWO, TWO, ONE)

    def test_an_archive_is_unpacked_over_it(self):
        self.check_older_copy("tar cf old.tar conf", "tar xf old.tar")

    def test_an_older_copy_takes_its_place(self):
        self.check_older_copy("cp -r conf old", "mv conf new; mv old conf")

    def test_its_link_is_switched_back(self):
        self.shell("mkdir new; ln -s new conf")
        self.check_older_copy("cp -a new old", "ln -sfn old conf")

    def test_a_copy_lacks_the_hidden_files(self):
        self.shell("mkdir conf; printf mine >conf/same.conf")
        client = self.start_sidecar("--verify-in-place ./verify", ONE)
        self.shell("mkdir copy; cp -r conf/* copy; mv conf old; mv copy conf")
        client.await_output(".nesoi-folder was edited or deleted")
        self.store(BROKEN)
        client.await_output("same.conf was lost")
        verified = line(BROKEN | {"same.conf": "same"})  # That file was there before, so it stays.
        eventually("the refused files have left", lambda: verified in self.noted("verify") and tree(self.conf) == ONE)
        self.await_using(self.store(TWO))
        self.await_loads(ONE, TWO)


class Ownership(FolderTest):
    def test_a_file_that_leaves_is_removed_only_if_it_was_created_and_is_unchanged(self):
        self.shell("mkdir -p conf/empty; cd conf; printf old >was; chmod 604 was; printf same >same; "
                   "printf x >foreign; printf far >../far; ln -s ../far link; ln ../far hard")
        before, mode = tree(self.conf), permissions(self.conf / "was")
        files = dict.fromkeys(["was", "link", "hard", "edited", "new/file", "empty/file"], "1") | {"same": "same"}
        self.start_sidecar("--verify-in-place ./verify", files)
        self.assertEqual(tree(self.conf), files | {"foreign": "x"})
        self.shell("printf mine >conf/edited")
        self.await_refusal(self.store(BROKEN | {"edited": "3"}), "verify")
        self.await_using(self.store({"z": "z"}))
        self.assertEqual(tree(self.conf), before | {"edited": "mine", "z": "z"})
        self.assertEqual((permissions(self.conf / "was"), (self.folder / "far").read_text()), (mode, "far"))
        self.assertEqual([(self.conf / name).exists() for name in ("empty", "new")], [True, False])

    def test_a_file_becomes_a_subfolder_and_back(self):
        self.shell("mkdir -p conf/y/deep; printf old >conf/x; printf old >conf/y/deep/file")
        before = tree(self.conf)
        first, second = {"x": "1", "y/deep/file": "1", "n": "1"}, {"x/file": "2", "y": "2", "n/file": "2"}
        for files in first, second, first, second:
            self.deliver(files)
            self.assertEqual(tree(self.conf), files)
        self.deliver({"z": "z"})
        self.assertEqual(tree(self.conf), before | {"z": "z"})

    def test_foreign_files_in_the_way_refuse_the_whole_version(self):
        self.deliver(ONE)
        self.shell("printf mine >conf/sites/mine; printf mine >conf/plain")
        before = tree(self.conf)
        for options in "", "--verify-in-place ./verify", "--fallback 600 --on-change restart":
            self.assertIn("a folder with other files", self.deliver({"a.conf": "2", "sites": "2"}, options))
            self.assertIn("must be a folder", self.deliver({"a.conf": "2", "plain/file": "2"}, options))
        self.assertEqual(tree(self.conf), before)
        self.await_loads(ONE, *[before] * 6)

    def test_a_program_starts_with_its_last_version_and_gets_the_new_one_when_the_way_is_free(self):
        self.shell("mkdir conf; printf mine >conf/more")
        self.deliver(TWO, code=1)  # There is no last version yet.
        self.deliver(ONE)
        version = self.store(TWO)
        self.start(f"{RUN} --srv shop/web1 --on-change restart -- sh -c './load && exec sleep 600'")
        self.await_refusal(version, "write")
        self.await_loads(*[ONE | {"more": "mine"}] * 2)
        (self.conf / "more").unlink()
        self.await_loads(*[ONE | {"more": "mine"}] * 2, TWO)

    def test_no_link_leads_out_of_the_folder(self):
        self.start_sidecar(files=ONE)
        self.shell("mkdir outside; printf 1 >outside/old.conf; rm -r conf/sites; ln -s ../outside conf/sites; "
                   "ln -sf ../outside/old.conf conf/a.conf")
        self.await_refusal(self.store(ONE | {"sites/old.conf": "2"}), "write")
        self.await_using(self.store(TWO))
        self.assertEqual(tree(self.folder / "outside"), {"old.conf": "1"})
        self.assertEqual(tree(self.conf), TWO | {"sites": "-> ../outside"})

    def test_the_instance_refuses_bad_paths_from_a_node(self):
        self.deliver(ONE)
        relay = self.use_relay()
        for path in "../out", f"{self.folder}/out", "sites/../../out", ".nesoi-folder/shop.files", ".nesoi-secrets":
            document = {"name": "shop", "config": {path: "x"}, "config_file": {"nesoi_folder": 1},
                        "updated_at": "2100-01-01 00:00:00.000000"}
            relay.respond_itself(SHOP, (200, json.dumps(document).encode()))
            self.assertIn("is ignored: The path", self.shell(f"{RUN} -- true").stderr)
            self.assertEqual((tree(self.conf), (self.folder / "out").exists()), (ONE, False))

    def test_applications_files_and_templates_share_a_folder_but_no_file(self):
        self.store({"sites/b.conf": "b"}, "other")
        self.send("PUT", "/app/single/config?format=text", b"s")
        (self.folder / "in").write_text("t")
        options = "--app other=conf/ --app single=conf/single --template in=conf/rendered"
        others = {"sites/b.conf": "b", "single": "s", "rendered": "t"}
        for files in ONE, TWO:
            self.deliver(files, options)
            self.assertEqual(tree(self.conf), files | others)
        owners = {"sites/b.conf": "another application", "single": "--app single", "rendered": "--template"}
        for path, owner in owners.items():
            self.assertIn(f"it belongs to {owner}", self.deliver({path: "x"}, options))
        self.assertEqual(tree(self.conf), TWO | others)

    def test_a_renamed_application_takes_the_files_over_with_their_originals(self):
        self.shell("mkdir conf; printf mine >conf/a")
        self.deliver({"a": "1", "b": "1"})
        run = "nesoi run --app other=conf/ -- true"
        self.store({"a": "1", "b": "2"}, "other")
        self.assertIn("/app/shop. If this folder no longer gets", self.shell(run, 1).stderr)
        self.shell(f"rm conf/b; {run}")
        self.assertEqual(tree(self.conf), {"a": "1", "b": "2"})
        self.store({"z": "z"}, "other")
        self.shell(run)
        self.assertEqual(tree(self.conf), {"a": "mine", "z": "z"})

    def test_others_cannot_read_a_private_key_that_is_no_secret(self):
        self.shell("mkdir -m755 conf")
        self.deliver({"crt": "public", "key": "-----BEGIN PRIVATE KEY-----\nMC4CAQAw\n"})
        self.assertEqual([permissions(self.conf / name)[2] for name in ("crt", "key")], [0o644, 0o640])

    def test_two_instances_share_a_folder(self):
        self.start_sidecar(files=ONE)
        second = self.start(f"{RUN} --reload ./verify")
        second.await_output("does not run")
        self.await_using(self.store(TWO))
        second.await_output("has succeeded")
        self.assertEqual((self.noted("verify"), tree(self.conf)), ([line(TWO)], TWO))
        second.process.send_signal(signal.SIGTERM)
        self.assertEqual(second.exit_code(), 0)
        self.assertNotIn("edit", second.output())

    def test_several_instances_create_the_folder_at_once(self):
        names = [f"app{number}" for number in range(8)]
        for name in names:
            self.store({"a.conf": "1"}, name)
        run = "nesoi run " + " ".join(f"--app {name}={name}/" for name in names) + " -- ./load app7"
        self.shell(f"for i in $(seq 20); do rm -rf app?; for j in 1 2 3 4; do {run} & done; wait; done")
        self.assertEqual(self.noted(), ["a.conf:1"] * 80)

    def test_the_wrong_kind_of_path_gets_a_message_also_in_a_dry_run(self):
        self.store(ONE)
        self.send("PUT", "/app/single/config?format=text", b"")
        self.assertIn("conf would be created", self.shell("nesoi run --app shop=conf --dry-run -- true").stdout)
        self.assertFalse(self.conf.exists())
        self.shell(f"{RUN} -- true; printf mine >file")
        for options, message in {
            "shop=file": "Name a folder", "shop=/dev/stdout": "Name a folder", "shop=no/parent/": "Create its folder",
            "single=conf": "Name a file", "single=new/": "Name a file", "shop=conf --keep-edits": "does not work",
        }.items():
            for more in "", "--dry-run":
                self.assertIn(message, self.shell(f"nesoi run --app {options} {more} -- true", 1).stderr)
        self.assertEqual((tree(self.conf), (self.folder / "file").read_text()), (ONE, "mine"))


@needs("root")
class Permissions(FolderTest):
    def setUp(self):
        super().setUp()
        self.admit_user()
        self.put_secret(KEY)
        self.files = {"a.conf": "1", "tls/key": "nesoi-secret(db)", "was": "nesoi-secret(db)"}
        self.delivered = {"a.conf": "1", "tls/key": KEY, "was": KEY}

    def modes(self, *paths: str) -> list[tuple[int, int, int]]:
        return [permissions(self.conf / path) for path in paths]

    def test_a_program_of_the_folders_group_reads_all_files_and_others_no_secret(self):
        self.shell(f"mkdir -m755 conf; chgrp {GROUP} conf; install -m644 -g {GROUP} /dev/null conf/was")
        self.store(self.files)
        self.shell(f"umask 077; {RUN} --verify '{AS_USER} ./verify' -- {AS_USER} ./load")
        self.assertEqual(self.noted() + self.noted("verify"), [line(self.delivered)] * 2)
        self.assertEqual(self.modes("a.conf", "tls", "tls/key", "was"),
                         [(0, GROUP, mode) for mode in (0o644, 0o755, 0o640, 0o640)])
        self.assert_private(KEY)
        self.deliver({"was": "public"})
        self.assertEqual(self.modes("was"), [(0, GROUP, 0o644)])

    def test_nesoi_without_root_gives_the_original_of_another_user_back(self):
        self.shell(f"install -d -m775 -g {GROUP} conf; printf old >conf/was; chmod 644 conf/was token")
        self.store(self.files)
        self.shell(f"{AS_USER} {RUN} -- ./load")
        self.await_loads(self.delivered)
        self.assertEqual(self.modes("a.conf", "tls", "tls/key", "was"),
                         [(USER, GROUP, 0o644), (USER, GROUP, 0o755), (USER, GROUP, 0o640), (USER, USER, 0o600)])
        self.assert_private(KEY)
        self.store({"z": "z"})
        self.assertIn("so its original is back", self.shell(f"{AS_USER} {RUN} -- true").stderr)
        self.assertEqual((tree(self.conf), self.modes("was")), ({"was": "old", "z": "z"}, [(0, 0, 0o644)]))

    def test_nesoi_without_root_keeps_the_owner_of_a_file_that_it_can_write(self):
        self.shell(f"install -d -o {USER} conf; echo old | install -m664 -g {GROUP} /dev/stdin conf/was")
        (self.folder / "token").chmod(0o644)
        for files, text in ({"was": "new"}, "new"), (self.files, "new"), ({"z": "z"}, "old\n"):
            self.store(files)
            log = self.shell(f"{AS_USER} {RUN} -- true").stderr
            self.assertEqual("cannot get a secret" in log, files == self.files, log)
            self.assertEqual((tree(self.conf)["was"], self.modes("was")), (text, [(0, GROUP, 0o664)]))

    def test_a_user_who_cannot_tell_which_files_have_secrets_stores_none(self):
        self.shell(f"install -d -g {GROUP} conf; chmod 644 token")
        self.deliver(self.files)
        refusal = self.shell(f"{AS_USER} nesoi put {SHOP}/config conf", 2).stderr
        self.assertIn(".nesoi-folder: This cannot be read", refusal)

    def test_without_a_place_for_the_original_the_version_is_refused(self):
        self.shell("mkdir -m755 conf; printf old >conf/was; chmod 666 conf/was token")
        self.store({"was": "new"})
        self.assertIn(".nesoi-folder cannot be written", self.shell(f"{AS_USER} {RUN} -- ./load", 1).stderr)
        self.assertEqual(tree(self.conf), {"was": "old"})

    def test_a_mix_that_cannot_be_repaired_reaches_no_program(self):
        self.shell(f"install -d -o {USER} conf; chmod 644 token")
        first, second = {"a": "1", "sub/b": "1"}, {"a": "2", "sub/b": "2"}
        self.store(first)
        self.shell(f"{AS_USER} {RUN} -- ./load")
        # This is what a kill leaves. Then the subfolder becomes unwritable.
        (self.conf / ".nesoi-folder/shop.next").write_text(json.dumps(second))
        self.shell("printf 2 >conf/sub/b; chown -R 0 conf/sub; chmod 644 conf/.nesoi-folder/shop.next")
        self.assertIn("files of two versions", self.shell(f"{AS_USER} {RUN} -- ./load", 1).stderr)
        client = self.start(f"{AS_USER} {RUN} {OFFLINE} -- ./load")
        client.await_output("The program starts when")
        client.stop()
        self.shell(f"chown -R {USER} conf/sub; {AS_USER} {RUN} {OFFLINE} -- ./load")
        self.await_loads(first, first)

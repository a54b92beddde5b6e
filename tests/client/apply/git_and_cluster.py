# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""How git, the cluster and the instances come together again after a revert, an emergency or a failed rotation."""

import contextlib
import json
import re
import signal
import sqlite3
import subprocess

from support.client.changes import SHOP
from support.client.policies import EMERGENCY, PROPOSAL
from support.client.rollouts import DIFFERENCE, NEVER, NEW, OLD, ROLLOUT
from support.client.secret_commands import FILE, MAIL, SecretTest
from support.needs import needs
from support.patience import eventually

SCHEMA = SHOP + "/schema"
TEXT = b"pool:\n  max: many\n"
SLOW = ("--rollout", "--bake", NEVER, "--timeout", NEVER)


def schema_for(kind: object) -> dict:
    return {"properties": {"pool": {"properties": {"max": {"type": kind}}}}}


class FolderTest(SecretTest):
    def write(self, file: bytes, kind: object = None) -> None:
        (self.files / "shop.yaml").write_bytes(file)
        if kind:
            (self.files / "shop.schema.json").write_text(json.dumps(schema_for(kind)))

    def apply(self, code: int, *options: object) -> subprocess.CompletedProcess:
        return self.admin(code, "apply", self.files, *options)

    def start_job(self, *options: object):
        return self.start_client(self.node, "apply", self.files, *SLOW, *options, *self.token("ci"))

    def start_instance(self, host: str, script: str, *options: object):
        """The script runs in the test's folder, in which the file of the application has the name of the host."""
        client = self.start_client(self.node, "run", "--app", f"shop={self.folder / host}", "--srv", f"shop/{host}",
                                   "--ttl", NEVER, "--on-change", "restart", *options, *self.token("admin"),
                                   "--", "sh", "-c", f"cd {self.folder}; {script} && exec sleep {NEVER}")
        self.addCleanup(client.stop)
        eventually("the host is alive", lambda: host in self.node.alive_hosts())
        return client


@needs("long")
class Reverting(FolderTest):
    def git(self, *arguments: str) -> None:
        subprocess.run(["git", "-C", self.files, "-c", "user.name=ci", "-c", "user.email=ci@example.org",
                        "-c", "commit.gpgsign=false", *arguments], check=True, capture_output=True)

    @needs("git")
    def test_a_git_revert_stops_a_running_change_and_its_schema(self):
        self.git("init")
        self.write(OLD, "integer")
        self.git("add", ".")
        self.git("commit", "-m", "Start")
        self.apply(0)
        self.protect("--approvals", 1)
        for host in ("web1", "web2"):
            self.start_instance(host, "true")
        self.write(TEXT, "string")
        self.git("commit", "-am", "Wrong")
        job = self.start_job("--reason", "wrong")
        job.await_output("Waiting for")
        self.run_as("alice", 0, "approve", SHOP, "--yes")

        def files() -> set[bytes]:
            return {(self.folder / host).read_bytes() for host in ("web1", "web2")}

        eventually("the canary has the change", lambda: TEXT in files())
        self.git("revert", "--no-edit", "HEAD")
        self.assertIn('in progress: rollout of /app/shop by ci (wrong)\n  pool.max: 20 → "many"\n',
                      self.run_as("ci", 1, "diff", self.files).stdout)
        self.assertIn("--replace", self.run_as("ci", 1, "apply", self.files, "--rollout").stderr)
        self.assertEqual(self.rollout()["state"], "running")

        self.run_as("ci", 0, "apply", self.files, "--rollout", "--replace")
        self.assertEqual((job.exit_code(), self.rollout()["state"]), (1, "aborted"))
        self.assertEqual((files(), self.stored(), self.node.get(SCHEMA)), ({OLD}, OLD, schema_for("integer")))
        self.run_as("ci", 0, "diff", self.files)
        eventually("the status is empty", lambda: not self.node.get(f"/status?path={SHOP}")["entries"])
        self.git("revert", "--no-edit", "HEAD")
        self.assertIn("repeats one that was rolled back", self.run_as("ci", 1, "diff", self.files).stderr)

    def test_a_waiting_proposal_fails_apply_but_holds_back_no_other_file(self):
        self.report("web1")
        self.protect("--approvals", 1)
        self.propose()
        self.write(OLD)
        self.assertIn(DIFFERENCE, self.admin(1, "diff", self.files).stdout)
        (self.files / "mail.yaml").write_text("a: 1")
        self.assertEqual(json.loads(self.apply(1, "--json").stdout), {MAIL: "created", PROPOSAL: "in-progress"})
        (self.folder / "reader").write_text(self.node.put("/tokens/reader", {"allow": {"/": "read"}})["token"])
        self.run_as("reader", 1, "apply", self.files, "--replace")
        self.assertEqual(self.proposal()["state"], "waiting")
        self.run_as("bob", 0, "apply", self.files, "--replace")
        eventually("it is withdrawn", lambda: self.proposal().get("rejected_by") == "bob")

    def test_replace_joins_the_same_change_and_replaces_another_one(self):
        self.report("web1")
        self.admin(0, "rollout", SHOP, self.file, *SLOW[1:], "--no-wait")
        self.write(NEW)
        self.start_job("--replace").await_output("follows it")
        self.write(TEXT)
        self.apply(1, *SLOW)
        self.start_job("--replace")
        self.await_state("aborted")
        self.report("web1")  # The instance has returned.
        eventually("the new file is tried", lambda: self.rollout()["application"]["config"]["pool"]["max"] == "many")

    def test_undoing_an_emergency_write_is_pointed_out(self):
        self.protect("--approvals", 1)
        self.admin(0, "set", SHOP, "pool.max=50", *EMERGENCY)
        self.admin(0, "set", SHOP, "debug=true", "--emergency", "--reason", "logs")
        self.add_instance()
        self.write(self.stored() + b"other: 1\n")
        self.assertNotIn("emergency", self.admin(1, "diff", self.files).stderr)
        self.write(OLD + b"debug: false\n")
        job = self.start_job("--strict")
        job.await_output("Waiting for")
        for text in (self.admin(1, "diff", self.files).stderr, job.output(), self.admin(1, "approve", SHOP).stderr):
            self.assertRegex(text, r"\(pool.max\) undoes an emergency write by admin at .*: outage")
            self.assertRegex(text, r"\(debug\) overwrites an emergency write by admin at .*: logs")
        self.admin(0, "delete", SHOP, *EMERGENCY)
        self.assertIn("(its creation) undoes", self.admin(1, "diff", self.files).stderr)

    def test_files_arrive_together_after_a_rollback(self):
        def write_pair(text: bytes) -> None:
            self.write(text)
            (self.files / "mail.yaml").write_bytes(text)

        write_pair(OLD)
        self.apply(0)
        instance = self.start_instance("web1", "cmp -s web1 mail && cp mail started",
                                       "--app", f"mail={self.folder / 'mail'}", "--drain", 0.2)
        write_pair(NEW)
        self.apply(1, *SLOW)
        for _ in range(2):  # However long the rollback has taken, the watch of this application now pauses.
            version = self.node.put(MAIL, self.node.get(MAIL))["updated_at"]
            eventually("it has arrived", lambda: self.node.get("/srv/shop/web1")["using"][MAIL] == version)
        instance.process.send_signal(signal.SIGSTOP)  # A busy machine could otherwise separate the two writes.
        self.addCleanup(instance.process.send_signal, signal.SIGCONT)
        self.apply(0)
        instance.process.send_signal(signal.SIGCONT)
        eventually("the program has started or failed",
                   lambda: instance.process.poll() is not None or (self.folder / "started").read_bytes() == NEW)
        self.assertIsNone(instance.process.poll(), instance.output())

    def test_a_proposal_is_not_withdrawn_for_a_rollout_that_cannot_start(self):
        self.add_instance()
        self.protect("--approvals", 1, "--min-bake", 3)
        self.write(NEW)
        self.start_job().await_output("Waiting for")
        self.write(TEXT)
        self.assertIn("at least 3 s", self.apply(1, "--replace", "--rollout", "--bake", 1).stderr)
        self.assertEqual(self.node.get(PROPOSAL)["state"], "waiting")

    def test_pruning_warns_or_fails(self):
        prune = ("--prune", "/app/", "--prune-unused-only")
        (self.files / "shop.yaml").unlink()
        (self.files / "mail.yaml").write_text("a: 1")
        self.assertIn("deletes all applications", self.apply(1, *prune).stderr)
        self.assertEqual(list(self.node.get("/app")), ["shop"])
        self.apply(0)
        self.assertRegex(self.admin(1, "diff", self.files, *prune).stderr, "no live instance of /app/shop.* --srv")
        self.node.put("/tokens/ci", {"allow": {"/app": "write"}})
        self.report("web1")
        self.admin(0, "disable", "/srv/shop/web1")
        self.assertIn("1 live instance", self.run_as("ci", 1, "apply", self.files, *prune).stderr)
        self.admin(2, "diff", self.files, *prune)
        for code, options in ((1, prune), (0, (*prune[:2], "--strict"))):
            self.assertIn("deletes /app/shop, which has 1 live instance.", self.apply(code, *options).stderr)
        self.assertEqual(list(self.node.get("/app")), ["mail"])


@needs("long")
class FailedPins(FolderTest):
    def setUp(self):
        super().setUp()
        self.good = self.store("good")
        self.apply(0)

    def fail_rollout(self, *arguments: object) -> None:
        self.add_instance()
        client = self.start_as_ci(*arguments)
        self.await_state("running")
        self.report("web1", refused="exit")
        self.assertEqual(client.exit_code(), 1)

    def test_a_failure_outlasts_other_changes_until_a_rotation(self):
        wrong = [self.store("typo"), self.store("another typo")]
        for version in wrong:
            self.fail_rollout("secret", "rotate", "db", "--to", version)
        self.write(FILE.encode() + b"a: 1\n")
        self.assertIn(f"rolled back in {SHOP}", self.apply(0, "--strict").stderr)
        self.fail_rollout("set", SHOP, "a=2", "--rollout")
        self.admin(0, "secret", "destroy", "db", wrong[1])
        self.assertIn(f"--to {wrong[0]}",
                      self.admin(0, "put", f"{SHOP}/config?pin=latest", self.files / "shop.yaml").stderr)
        self.assertEqual(self.pin(), self.good)
        self.admin(0, "secret", "rotate", "db", "--to", "latest", *EMERGENCY)
        self.assertEqual((self.pin(), self.apply(0).stderr), (wrong[0], ""))

    def test_a_promoted_rotation_has_failed_once_it_is_undone(self):
        def change(*arguments):
            self.admin(0, *arguments)
            version = self.node.get(SHOP)["updated_at"].encode()
            eventually("the instance runs it", lambda: version in self.node.request("GET", "/srv/shop/web1")[1])

        self.start_instance("web1", "true")
        for way in (EMERGENCY, ["--rollout", "--bake", 0]):
            wrong = self.store(f"typo{way[0]}")
            change("secret", "rotate", "db", "--to", wrong, "--bake", 0)
            self.assertEqual(self.apply(0).stderr, "")
            change("undo", SHOP, *way)
            self.assertIn(f"--to {wrong}", self.apply(0).stderr)
            self.assertEqual(self.pin(), self.good)

    def test_a_version_has_not_failed_if_the_file_changed_too(self):
        latest = self.store()
        self.write(FILE.encode() + b"a: 1\n")
        self.fail_rollout("apply", self.files, "--rollout")
        self.apply(0)
        self.assertEqual(self.pin(), latest)

    def test_an_emergency_takes_a_pin_that_was_rolled_back_only_if_it_names_it(self):
        latest = self.store()
        self.write(FILE.encode() + b"a: 1\n")
        self.fail_rollout("apply", self.files, "--rollout")
        self.assertIn(f"--to {latest}", self.apply(0, "--strict", *EMERGENCY).stderr)
        self.fail_rollout("set", SHOP, "a=2", "--rollout")
        put = self.admin(0, "put", f"{SHOP}/config?pin=latest", self.files / "shop.yaml", *EMERGENCY)
        self.assertIn(f"--to {latest}", put.stderr)
        self.assertEqual(self.pin(), self.good)
        self.admin(0, "secret", "rotate", "db", "--to", latest, *EMERGENCY)
        self.assertEqual((self.pin(), self.apply(0, *EMERGENCY).stderr), (latest, ""))

    def test_a_fallback_is_in_use_until_its_instance_exits(self):
        old = self.node.get(SHOP)["updated_at"]
        self.assertIn("--fallback", self.admin(0, "secret", "rotate", "db", *EMERGENCY, text="new").stderr)
        using = {"using": {SHOP: self.node.get(SHOP)["updated_at"]}}
        for number in range(64):  # Other kinds of uses have their own limits.
            self.node.put(f"/srv/a/{number}", using | {
                "endpoints": {}, "nesoi_unconfirmed": {SHOP: f"2020-01-01 00:00:00.{number:06}"}})
        for state in "restarting", "unhealthy", "stopped":
            self.node.put("/srv/shop/web9/health", using | {
                "nesoi_state": state, "detail" if state == "unhealthy" else "reason": "So it is.",
                "nesoi_fallback": {SHOP: [old]}, "nesoi_unconfirmed": {SHOP: old}})
            is_used = state != "stopped"
            self.assertEqual(f"{SHOP} (fallback)" in self.admin(0, "secret", "list", "db").stdout, is_used)
            result = self.admin(int(is_used), "secret", "destroy", "db", self.good)
            self.assertEqual("probation" in result.stderr, is_used)

    def test_a_version_is_in_use_while_an_instance_runs_it(self):
        instance = self.start_instance("web1", "true", "--verify", "grep -q good")
        self.admin(0, "secret", "rotate", "db", *EMERGENCY, text="typo")
        self.assertRegex(self.admin(0, "secret", "list", "db").stdout, rf"{self.good} .* /app/shop \(instances\)")
        self.assertIn(f"Live instances of {SHOP}", self.run_as("ci", 1, "secret", "destroy", "db", self.good).stderr)
        self.admin(0, "delete", SHOP)
        self.assertIn("(instances)", self.admin(0, "secret", "list").stdout)
        self.node.put("/tokens/ci", {"allow": {"/secrets": "store"}})
        self.assertIn("of an application", self.run_as("ci", 1, "secret", "destroy", "db", self.good).stderr)
        instance.stop()
        eventually("the host is gone", lambda: not self.node.alive_hosts())
        self.run_as("ci", 0, "secret", "destroy", "db", self.good)

    def test_an_aborted_candidate_is_in_use_until_its_instances_return(self):
        self.add_instance()
        latest = self.store()
        self.admin(0, "secret", "rotate", "db", "--to", latest, *SLOW[1:], "--no-wait")
        self.report("web1", version=self.await_state("running"))
        self.node.request("POST", ROLLOUT + "/abort")
        self.assertIn("Live instances", self.admin(1, "secret", "destroy", "db", latest).stderr)
        self.report("web1")
        self.admin(0, "secret", "destroy", "db", latest)


@needs("long")
class UndoingSchemas(FolderTest):
    def change(self, before: object) -> None:
        for file, kind in ((OLD, before), (TEXT, "string")):
            self.write(file, kind)
            self.apply(0)

    def assert_stored(self, file: bytes, kind: object) -> None:
        self.assertEqual((self.stored(), self.node.get(SCHEMA)), (file, schema_for(kind)))

    def test_both_return_in_an_emergency(self):
        self.change("integer")
        self.protect()
        history = self.node.get(SCHEMA + "/history")
        for code, options in (1, []), (0, ["--emergency", "--reason", "outage"]):
            self.assertIn('"string" → "integer"', self.admin(code, "undo", SHOP, "--dry-run", *options).stdout)
        self.assertIn("--rollout", self.admin(1, "undo", SHOP).stderr)
        self.assertIn(f"nesoi undo {SHOP}\n", self.admin(1, "undo", SCHEMA, history[-1]["etag"]).stderr)
        self.assertEqual(self.node.get(SCHEMA + "/history"), history)
        self.run_as("ci", 1, "undo", SHOP, *EMERGENCY)
        self.assert_stored(TEXT, "string")
        for state in ((OLD, "integer"), (TEXT, "string")):
            self.admin(0, "undo", SHOP, *EMERGENCY)
            self.assert_stored(*state)

    def test_both_return_with_a_rollout(self):
        self.change(["integer", "string"])
        self.add_instance()
        client = self.start_as_ci("undo", SHOP, "--rollout")
        self.pass_step()
        self.assertEqual(client.exit_code(), 0, client.output())
        self.assert_stored(OLD, ["integer", "string"])

    def test_a_restore_can_be_undone(self):
        self.write(OLD, "integer")
        self.apply(0)
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as file:
            file.execute("VACUUM INTO ?", [str(self.folder / "backup.db")])
        self.change("integer")
        self.admin(0, "restore", self.folder / "backup.db", "--yes")
        self.assert_stored(OLD, "integer")
        self.admin(0, "undo", SHOP)
        self.assert_stored(TEXT, "string")

    def test_a_first_schema_is_not_deleted(self):
        self.change(None)
        self.assertIn(f"nesoi delete {SCHEMA}", self.admin(1, "undo", SHOP).stderr)
        self.assert_stored(TEXT, "string")

    def test_a_separate_change_of_the_schema_needs_the_command_that_the_error_names(self):
        self.write(TEXT, ["integer", "string"])
        self.apply(0)
        self.write(TEXT, "string")
        self.apply(0, "--reason", "stricter")
        command = re.search(r"first: nesoi (.*?)\. ", self.admin(1, "undo", SHOP).stderr)[1]
        self.assert_stored(TEXT, "string")
        self.admin(0, *command.split())
        self.admin(0, "undo", SHOP)
        self.assert_stored(OLD, ["integer", "string"])

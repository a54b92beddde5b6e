# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi secret, and the pins in the other commands. The tests write the hosts themselves."""

import contextlib
import json
import signal
import sqlite3
import subprocess
import termios

from support.client.changes import CONFIG, SHOP
from support.client.nodes import Proxy, naming
from support.client.policies import EMERGENCY, PROMOTED
from support.client.rollouts import ROLLOUT
from support.client.screen import Screen
from support.client.secret_commands import FILE, MAIL, SecretTest
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT

MISSING = "0123456789abcdef"


@needs("long")
class SecretCommands(SecretTest):
    def screen(self, *arguments: object) -> Screen:
        return Screen(self, self.nesoi, "secret", *arguments, *naming(self.node), *self.token("admin"))

    def prompt(self) -> Screen:
        screen = self.screen("put", "db")
        screen.await_text("Value of db")
        return screen

    def test_put_drops_one_final_newline_and_get_adds_none(self):
        for given, value in (("a b", "a b"), ("ä\n", "ä"), ("a\r\n", "a"), (" a\nb\n\n", " a\nb\n"),
                             ("a" * 65536 + "\n", "a" * 65536)):
            version = self.store(given)
            self.assertEqual(self.admin(0, "secret", "get", "db").stdout, value)
            self.assertEqual(json.loads(self.admin(0, "secret", "get", "db", version, "--json").stdout),
                             {"name": "db", "version": version, "value": value})

    def test_put_and_rotate_warn_of_what_editors_add_unless_they_are_exact(self):
        def store(text: str, *arguments: str) -> tuple[bytes, str]:
            log = self.admin(0, "secret", *arguments, "db", text=text).stderr
            return self.node.request("GET", "/secrets/db/latest")[1], log

        for command in "put", "rotate":
            self.assertEqual(store("\ufeffa b\r\n", command), (b"a b", ""))
            self.assertEqual(store("\ufeff a\nb\r\n", command, "--exact"), ("\ufeff a\nb\r\n".encode(), ""))
            for text, warning in (" a", "white space"), ("a\n\n", "white space"), ("a\nb\n", "several lines"):
                self.assertIn(warning, store(text, command)[1])
        self.admin(2, "secret", "rotate", "db", "--exact", "--to", "latest")

    def test_no_spelling_of_a_path_lets_get_print_a_value(self):
        for path in "/%73ecrets/db/latest", "/secret%2Dvalues", "//secrets/db/latest", "/app/../secrets/db/latest":
            self.assertIn("their own commands", self.admin(2, "get", path).stderr)

    def test_a_wrong_value_is_refused(self):
        for code, text in ((2, ""), (2, "\n"), (2, "a" * 70000), (1, "a" * 65537), (1, "a\0b")):
            self.admin(code, "secret", "put", "db", text=text)
        self.assertEqual(self.node.get("/secrets"), {"secrets": []})

    def test_a_value_in_the_command_line_is_refused_and_not_repeated(self):
        for arguments in (["put", "db", "hunter2"], ["put", "db=hunter2"], ["rotate", "db", "--value=hunter2"]):
            self.assertNotIn("hunter2", self.admin(2, "secret", *arguments, text="value").stderr)
        self.assertIn("standard input", self.expect(2, "secret", "put", "db", "--token-file", "-", text="a").stderr)

    def test_a_terminal_does_not_show_the_input(self):
        screen = self.prompt()
        screen.type("hunter2\n")
        self.assertEqual(screen.exit_code(), 0)
        self.assertNotIn("hunter2", screen.text())
        screen = self.screen("get", "db")
        self.assertEqual((screen.exit_code(), screen.text()), (0, "hunter2\n"))

    def test_a_terminal_never_stores_a_part_of_the_input(self):
        for text, code in (("first\nsecond", 2), ("a" * 5000 + "\n", 2), ("half\x03", -signal.SIGINT)):
            screen = self.prompt()
            screen.type(text)
            self.assertEqual(screen.exit_code(), code)
            self.assertTrue(screen.local_modes() & termios.ECHO)
        self.assertEqual(self.node.get("/secrets"), {"secrets": []})

    def test_a_lost_response_is_reported(self):
        proxy = self.start_proxy(Proxy, loses_responses=True)
        self.assertIn("may have been stored", self.admin(3, "secret", "put", "db", "--node", proxy, text="a").stderr)
        both = ["--node", f"{proxy},{self.node.url}"]
        self.assertIn("a second version", self.admin(0, "secret", "put", "db", *both, text="a").stderr)
        self.assertEqual(len(self.versions()), 3)
        self.admin(0, "secret", "destroy", "db", self.versions()[0], *both)

    def test_get_asks_the_other_nodes(self):
        behind = self.start_node(*self.keys)  # It knows no other node.
        keyless = self.start_peer()
        version = self.store()
        eventually("the version has arrived", lambda: keyless.request("GET", "/secrets/db")[0] == 200, LIMIT)
        self.admin(3, "secret", "get", "db", *naming(keyless))
        nodes = naming(behind, keyless, self.node)
        self.assertEqual(self.admin(0, "secret", "get", "db", version, *nodes).stdout, "value")
        self.admin(1, "secret", "get", "db", MISSING, *nodes)

    def test_store_allows_writing_without_reading(self):
        rule = ("--allow", "/secrets/d*=store")
        (self.folder / "job").write_text(self.admin(0, "token", "create", "job", *rule).stdout)
        self.assertRegex(self.run_as("job", 0, "whoami").stdout, r"/secrets/d\* +store\n")
        self.assertRegex(self.run_as("job", 0, "secret", "put", "db", text="a").stdout,
                         "^stored version [0-9a-f]{16} of db\n$")
        self.assertEqual(self.run_as("job", 1, "secret", "get", "db").stdout, "")
        self.admin(2, "token", "create", "other", "--allow", "/app=store")

    def test_lists_show_versions_and_their_users(self):
        old = self.store()
        self.use(SHOP)
        result = self.run_as("ci", 0, "secret", "put", "db", "--reason", "yearly", text="new")
        self.assertIn("nesoi secret rotate db --to latest", result.stderr)
        new = self.versions()[0]
        self.use(MAIL)
        self.assertRegex(self.run_as("ci", 0, "secret", "list").stdout, f"\ndb +{new} +2 +{MAIL}, {SHOP} .outdated.\n$")
        self.assertRegex(self.run_as("ci", 0, "secret", "list", "db").stdout,
                         f"\n{new} .* ci +{MAIL} +yearly\n{old} .* admin +{SHOP}\n$")
        self.assertRegex(self.run_as("alice", 0, "secret", "list", SHOP).stdout, f"\ndb +{old} +outdated +{new}\n$")
        self.assertEqual(json.loads(self.admin(0, "secret", "list", "--json").stdout), self.node.get("/secrets"))
        self.admin(1, "secret", "list", "other")
        words = ["nesoi", *naming(self.node), *self.token("ci"), "secret", "get", "d"]
        eventually("the name is offered",
                   lambda: self.call(None, "__complete", len(words) - 1, "--", *words).stdout == "words\ndb\n", LIMIT)

    def test_a_version_in_use_is_destroyed_only_with_force(self):
        used = self.store()
        self.use(SHOP)
        unused, _ = self.store(), self.store()
        self.assertIn("--srv", self.admin(0, "secret", "list", "db").stderr)
        result = self.run_as("ci", 0, "secret", "destroy", "db", unused)
        self.assertEqual((result.stdout, "--srv" in result.stderr), (f"destroyed version {unused} of db\n", True))
        self.admin(2, "secret", "destroy", "db", "latest")
        self.assertIn("--force", self.admin(1, "secret", "destroy", "db", used).stderr)
        self.admin(0, "secret", "destroy", "db", used, "--force")
        self.assertIn("destroyed", self.admin(1, "secret", "get", "db", used).stderr)
        self.assertRegex(self.admin(0, "secret", "list", "db").stdout, f"\n{used} +destroyed or missing +- +{SHOP}\n")

    def test_the_general_commands_never_handle_a_value(self):
        version = self.store()
        for arguments in (["get", "/secrets/db/latest"], ["get", f"/secret-values?pin=db:{version}"],
                          ["watch", "/secrets/db/latest"], ["put", "/secrets/db"],
                          ["delete", f"/secrets/db/{version}"]):
            self.assertIn("nesoi secret put", self.admin(2, *arguments, text="new").stderr)
        self.assertEqual(self.versions(), [version])


class SecretWarnings(SecretTest):
    WARNING = "Line 2: MariaDB would misread the secret db"

    def setUp(self):
        super().setUp()
        (self.files / "shop.yaml").unlink()
        self.ini = self.files / "shop.ini"
        self.ini.write_text("[client]\npassword = nesoi-secret(db)\n")

    def test_the_client_that_stores_a_value_is_warned(self):
        self.store()
        self.ini.write_text(self.ini.read_text() + "# A large file goes to another thread.\n" * 1000)
        self.admin(0, "apply", self.files, "--strict")
        for command in ["put"], ["rotate", "--allow-untested"]:
            log = self.run_as("ci", 0, "secret", *command, "db", text="hunter#2").stderr
            self.assertIn(f"{SHOP}: {self.WARNING}", log)
            self.assertNotIn("hunter", log)
        self.assertIn("cannot be written", self.run_as("ci", 0, "secret", "put", "db", text="a\\").stderr)
        self.node.put("/tokens/ci", {"allow": {"/secrets": "store"}})
        log = self.run_as("ci", 0, "secret", "put", "db", text="hunter#2").stderr
        self.assertIn("an application that the token cannot read", log)
        self.assertNotIn("shop", log)

    def test_strict_fails_only_if_a_reader_gets_a_wrong_value(self):
        self.store("a\\")
        (self.files / "mail.env").write_text("P=nesoi-secret(db)\nZ=z\n")
        self.assertIn("cannot be written", self.admin(0, "apply", self.files, "--strict").stderr)
        (self.files / "mail.env").write_text("P=nesoi-secret(db)\nZ='z'\n")
        self.assertIn("python-dotenv", self.admin(1, "apply", self.files, "--strict").stderr)

    def test_the_writer_of_a_reference_is_warned_only_if_it_may_read_the_value(self):
        self.store("hunter#2")
        self.add_instance()
        self.assertIn(self.WARNING, self.admin(2, "diff", self.files, "--strict").stderr)
        self.assertNotIn("misread", self.run_as("ci", 1, "diff", self.files, "--strict").stderr)
        self.assertIn(self.WARNING, self.admin(0, "rollout", SHOP, self.ini, "--no-wait").stderr)
        self.assertIn(self.WARNING, self.admin(0, "put", f"{MAIL}/config", self.ini).stderr)
        self.assertNotIn("misread", self.run_as("ci", 0, "set", MAIL, "client.other=nesoi-secret(db)").stderr)


@needs("long")
class SecretPins(SecretTest):
    def setUp(self):
        super().setUp()
        self.old = self.store()
        self.use(SHOP)
        self.new = self.store()
        self.change = f"secret db: {self.old} → {self.new}"

    def test_apply_pins_the_latest_version_of_an_unchanged_file(self):
        self.node.put("/tokens/bob", {"allow": {"/app": "read"}})
        plan = f"replace {SHOP} from {self.files}/shop.yaml\n  {self.change}\n1 to replace, 0 unchanged.\n"
        self.assertEqual(self.run_as("bob", 1, "diff", self.files).stdout, plan)
        self.assertEqual(self.run_as("alice", 0, "apply", self.files).stdout, f"{plan}replaced {SHOP}\n")
        self.assertEqual(self.pin(), self.new)
        self.run_as("bob", 0, "diff", self.files)
        self.assertRegex(self.run_as("bob", 0, "history", SHOP).stdout, "alice +secret db\n")
        self.assertIn(f"\n  {self.change}\n", self.run_as("bob", 0, "history", SHOP, "--diff", "--limit", 1).stdout)

    def test_apply_writes_the_pins_that_it_has_shown(self):
        (self.files / "web.yaml").write_text(FILE)
        self.add_instance()
        client = self.start_as_ci("apply", self.files, "--rollout")
        self.await_state("running")
        self.assertIn(f"secret db: added {self.new}\n", client.output())
        self.store()
        self.pass_step()
        self.assertEqual(client.exit_code(), 0, client.output())
        self.assertEqual([self.pin(), self.pin("/app/web")], [self.new, self.new])

    def test_a_pin_changes_together_with_a_schema(self):
        self.admin(0, "secret", "destroy", "db", self.old, "--force")
        (self.files / "shop.schema.json").write_text('{"required": ["url"]}')
        self.run_as("alice", 0, "apply", self.files)
        self.assertEqual(self.pin(), self.new)

    def test_a_missing_or_destroyed_version_is_refused(self):
        (self.files / "mail.yaml").write_text("key: nesoi-secret(other)")
        self.assertIn("other", self.run_as("alice", 2, "diff", self.files).stderr)
        self.run_as("alice", 1, "apply", self.files)
        self.assertEqual(self.pin(), self.old)
        (self.files / "mail.yaml").unlink()
        for version in (self.old, self.new):
            self.admin(0, "secret", "destroy", "db", version, "--force")
        self.assertIn("destroyed", self.run_as("alice", 2, "diff", self.files).stderr)

    def test_other_writes_keep_the_pin(self):
        self.assertEqual(self.admin(0, "rollout", SHOP, self.files / "shop.yaml").stdout, "Nothing differs.\n")
        self.assertEqual(self.admin(0, "set", SHOP, "pool=6").stdout, f"pool: 5 → 6\nreplaced {SHOP}\n")
        self.admin(0, "set", SHOP, "pool=7", "--rollout", "--allow-untested")
        self.admin(0, "edit", SHOP, environment=self.editor("echo a: 1 >>$0"))
        self.use(SHOP)
        self.assertEqual(self.pin(), self.old)
        other = self.store(name="other")
        self.assertIn(f"secret other: added {other}\n", self.admin(0, "set", SHOP, "b=nesoi-secret(other)").stdout)

    def test_undo_returns_to_the_previous_pin(self):
        self.admin(0, "apply", self.files)
        self.assertEqual(self.admin(0, "undo", SHOP).stdout, f"secret db: {self.new} → {self.old}\nreplaced {SHOP}\n")
        self.assertEqual(self.pin(), self.old)
        self.add_instance()
        client = self.start_as_ci("undo", SHOP, "--rollout")
        self.pass_step()
        self.assert_ends(client, 0, self.change, *PROMOTED)
        self.assertEqual(self.pin(), self.new)

    def test_the_rollout_of_a_backup_returns_to_its_pin(self):
        backup = self.folder / "backup.db"
        with contextlib.closing(sqlite3.connect(f"file:{self.node.data_file}?mode=ro", uri=True)) as source, \
                contextlib.closing(sqlite3.connect(backup)) as copy:
            source.backup(copy)
        self.admin(0, "apply", self.files)
        result = self.admin(0, "restore", backup, SHOP, "--rollout", "--allow-untested")
        self.assertIn(f"secret db: {self.new} → {self.old}\n", result.stdout)
        self.assertEqual(self.pin(), self.old)

    def test_undo_returns_to_ordinary_text(self):
        self.admin(0, "put", f"{CONFIG}?pin=db:none", self.files / "shop.yaml")
        for options in ([], ["--rollout", "--allow-untested"]):
            self.assertIn(f"secret db: ordinary text → {self.new}\n", self.admin(0, "apply", self.files).stdout)
            self.assertIn(f"secret db: {self.new} → ordinary text\n", self.admin(0, "undo", SHOP, *options).stdout)
            self.assertIsNone(self.pin())

    def test_only_a_change_with_the_same_pins_joins_a_rollout(self):
        (self.files / "shop.yaml").write_text(FILE + "a: 1\n")
        self.add_instance()
        self.start_as_ci("apply", self.files, "--rollout")
        self.await_state("running")
        self.assertIn("another change", self.run_as("ci", 1, "rollout", SHOP, self.files / "shop.yaml").stderr)
        self.start_as_ci("apply", self.files, "--rollout").await_output("this command follows it")
        self.store()
        self.assertIn("another change", self.run_as("ci", 1, "apply", self.files, "--rollout").stderr)
        self.admin(0, "rollout", SHOP, "--promote", *EMERGENCY)
        self.assertEqual(self.pin(), self.new)


@needs("long")
class SecretRotation(SecretTest):
    def setUp(self):
        super().setUp()
        self.old = self.store()
        self.use(MAIL, SHOP)
        self.add_instance()

    def rotate(self, code: int, *options: object, name: str = "ci") -> subprocess.CompletedProcess:
        return self.run_as(name, code, "secret", "rotate", "db", *options, text="new\n")

    def test_each_application_gets_a_rollout(self):
        result = self.rotate(0, "--allow-untested", "--no-wait", "--bake", 0)
        new = self.versions()[0]
        change = f"secret db: {self.old} → {new}"
        self.assertEqual(result.stdout.splitlines(), [
            f"stored version {new} of db", f"Rollout of {MAIL}:", change, "The change is stored untested.",
            f"Rollout of {SHOP}:", change, "Step 1 of 1: web1 … running.", "APPLICATION  VERSION           ROTATION",
            f"{MAIL}    {new}  done", f"{SHOP}    {self.old}  in progress"])
        client = self.start_as_ci("secret", "rotate", "db", "--to", "latest")
        client.await_output("this command follows it")
        self.pass_step()
        self.assertEqual(client.exit_code(), 0, client.output())
        self.assertIn(f"nesoi secret destroy db {self.old}\n", client.output())
        self.assertEqual([self.pin(MAIL), self.pin(), self.stored().decode()], [new, new, FILE])
        self.assertEqual(self.admin(0, "secret", "get", "db").stdout, "new")
        self.assertEqual(json.loads(self.rotate(0, "--to", new, "--json").stdout), {
            "name": "db", "version": new,
            "applications": {path: {"state": "done", "version": new} for path in (MAIL, SHOP)}})

    def test_a_rollback_stops_the_rotation_and_says_how_to_go_on(self):
        self.use("/app/web")
        new = self.store()
        client = self.start_as_ci("secret", "rotate", "db", "--to", new, "--allow-untested")
        self.await_state("running")
        self.report("web1", refused="secret")
        self.assertEqual(client.exit_code(), 1)
        self.assertIn("web1 … it cannot deliver a secret. No.\n", client.output())
        self.assertRegex(client.output(),
                         f"{MAIL} +{new} +done\n{SHOP} +{self.old} +failed\n/app/web +{self.old} +not started")
        self.assertIn(f"nesoi secret rotate db --to {self.old}\n", client.output())
        self.assertIn(f"nesoi secret destroy db {new}\n", client.output())
        self.assertIn(f"nesoi secret destroy db {new}\n", self.rotate(0, "--to", self.old, "--allow-untested").stderr)
        self.run_as("ci", 0, "secret", "destroy", "db", new)

    def test_nothing_is_stored_if_a_rollout_could_not_start(self):
        self.assertIn("--allow-untested", self.rotate(1).stderr)
        self.assertIn("--label", self.rotate(1, "--allow-untested", "--label", "canary").stderr)
        self.assertIn("no version", self.rotate(1, "--to", MISSING).stderr)
        for permission, message in (("read", f"write permission on {SHOP}"), ("none", "cannot read")):
            self.node.put("/tokens/bob", {"allow": {"/app": "write", SHOP: permission, "/secrets/db": "store"}})
            self.assertIn(message, self.rotate(1, "--allow-untested", name="bob").stderr)
        self.protect("--min-bake", 60)
        self.assertIn("policy", self.rotate(1, "--allow-untested", "--bake", 1).stderr)
        self.admin(0, "rollout", SHOP, self.file, "--no-wait")
        self.assertIn(f"Another change of {SHOP}", self.rotate(1, "--allow-untested").stderr)
        self.assertEqual(self.versions(), [self.old])

    def test_a_token_can_rotate_the_applications_that_it_sees(self):
        self.node.put("/tokens/bob", {"allow": {MAIL: "write", "/secrets/db": "store"}})
        new = self.store()
        self.assertIn("may have another version", self.rotate(1, "--to", new, "--allow-untested", name="bob").stderr)
        self.assertEqual([self.pin(MAIL), self.pin()], [new, self.old])

    def test_a_policy_applies_to_a_rotation(self):
        self.protect("--approvals", 1)
        self.assertIn("Waiting for 1 approval", self.rotate(0, "--allow-untested", "--no-wait", "--bake", 0).stdout)
        new = self.versions()[0]
        self.assertRegex(self.admin(0, "secret", "list", "db").stdout, f"{new} .* {MAIL}, {SHOP} .proposal.\n")
        self.assertIn("Another change", self.rotate(1, "--allow-untested").stderr)
        self.assertIn(f"secret db: {self.old} → {new}\n", self.run_as("alice", 0, "approve", SHOP, "--yes").stdout)
        self.pass_step()
        self.await_state("promoted")
        self.assertEqual(self.pin(), new)

    def test_an_urgent_rotation_replaces_a_waiting_proposal(self):
        self.protect("--approvals", 1)
        self.run_as("bob", 0, "rollout", SHOP, self.file, "--no-wait")
        options = ("--allow-untested", "--no-wait", "--bake", 0, "--urgent", "--reason", "leak")
        self.assertIn("does not allow", self.rotate(1, *options).stderr)
        self.assertEqual(self.versions(), [self.old])
        self.rotate(0, *options, name="admin")
        self.pass_step()
        self.await_state("promoted")
        self.assertEqual([self.pin(), self.old], self.versions())

    def test_secrets_that_have_lost_all_versions_get_new_ones(self):
        other = self.store(name="other")
        self.admin(0, "set", MAIL, "key=nesoi-secret(other)")
        for name, version in (("db", self.old), ("other", other)):
            self.admin(0, "secret", "destroy", name, version, "--force")
        self.assertRegex(self.admin(0, "secret", "list").stdout, f"db +- +0 +{MAIL}.*\nother +- +0 +{MAIL}")
        self.assertIn("of the secret other was destroyed", self.rotate(1, "--allow-untested").stderr)
        other = self.store(name="other")
        self.assertNotIn(f"destroy db {self.old}", self.rotate(0, *EMERGENCY, name="admin").stderr)
        self.assertEqual(self.node.get(MAIL)["nesoi_secrets"], {"db": self.versions()[0], "other": other})

    def test_an_emergency_needs_no_rollout(self):
        self.protect("--approvals", 1)
        self.rotate(0, *EMERGENCY, name="admin")
        self.assertEqual([self.pin(MAIL), self.pin()], [self.versions()[0]] * 2)
        self.assertEqual(self.node.request("GET", ROLLOUT)[0], 404)

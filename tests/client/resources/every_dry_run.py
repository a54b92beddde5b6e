# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs each dry run and then its real command, in each situation that makes a node refuse a write."""

import contextlib
import json
import re
import shlex
import sqlite3
import subprocess
from collections.abc import Callable

from support.needs import needs
from support.patience import eventually
from support.processes import MEMORY, ClientTest

NOTE = "nesoi: Nothing was written, because this is a dry run.\n"
STEPS = "--no-wait --timeout 3600 --bake 3600"
ROLLOUT = f"--rollout {STEPS}"

# Each line has its own resources, which have its name N. All lines of these groups store the same file in /app/N.
DIRECT = {
    "put": "put /app/N/config {file}",
    "set": "set /app/N value={value}",
    "undo": "undo /app/N",
    "undo-change": "undo /app/N --change {change}",
    "import": "import {export}",
    "restore": "restore {backup} /app/N --yes",
}
ROLLOUTS = {
    "rollout": f"rollout /app/N {{file}} {STEPS}",
    "set-rollout": f"set /app/N value={{value}} {ROLLOUT}",
    "undo-rollout": f"undo /app/N {ROLLOUT}",
    "restore-rollout": f"restore {{backup}} /app/N --yes {ROLLOUT}",
}
EMERGENCIES = {"emergency": "rollout /app/N {file} --emergency --reason outage"}
FILES = {"put-file": "put /app/N-files/files/a.yaml {file}", "delete-file": "delete /app/N-files/files/a.yaml"}
ADMINISTRATION = {
    "put-policy": "put /policies/N {policy}",
    "undo-policy": "undo /policies/N",
    "delete-policy": "delete /policies/N",
    "create-token": "token create N-new --allow /app=read",
    "delete-token": "delete /tokens/N",
}
OTHERS = {
    "copy": "copy /app/N-source /app/N-copy",
    "delete": "delete /app/N",
    "set-host": "set /srv/N/one weight=2",
    "delete-host": "delete /srv/N/one",
    "delete-expired": "delete /srv/N-gone --expired",
}
LINES = DIRECT | ROLLOUTS | EMERGENCIES | FILES | ADMINISTRATION | OTHERS
WITH_CONTENT = {*DIRECT, *ROLLOUTS, *EMERGENCIES}
NO_WRITES = {"run"}  # Its dry run is about the files and programs of a machine.


@needs("long")
class EveryDryRun(ClientTest):
    parent_folder = MEMORY

    def setUp(self):
        super().setUp()
        keys = ["--cluster-key-file", self.folder / "key", "--secrets-key-file", self.folder / "secrets-key"]
        subprocess.run([self.nesoid, "--new-cluster-key", keys[1]], check=True)
        subprocess.run([self.nesoid, "--new-secrets-key", keys[3]], check=True)
        self.node = self.start_node(*keys)
        self.node.token = subprocess.check_output([self.nesoid, *keys[:2], "--admin-token"], text=True).strip()

    def nesoi_as(self, token: str | None, *arguments: object, text: str = "") -> subprocess.CompletedProcess:
        return self.call(self.node, *arguments, text=text, environment={"NESOI_TOKEN": token or self.node.token})

    def admin(self, line: str, text: str = "") -> str:
        result = self.nesoi_as(None, *shlex.split(line), text=text)
        self.assertEqual(result.returncode, 0, f"{line}: {result.stderr}")
        return result.stdout

    def store(self, path: str, value: str) -> dict:
        return self.node.put(path, {"config_file": {"nesoi_file": 1, "format": "yaml", "text": f"value: {value}\n"}})

    def prepare(self, value: str = "wanted") -> None:
        """Lets the history, a backup and the files have this value, and the applications another one."""
        self.values = {"value": value, "file": self.folder / "wanted.yaml", "backup": self.folder / "backup.db"}
        self.values["file"].write_text(f"value: {value}\n")
        for name in LINES:
            self.store(f"/app/{name}", value)
            (self.folder / f"{name}.export").write_text(json.dumps(self.node.get(f"/export?path=/app/{name}")))
        self.store("/app/copy-source", value)
        with contextlib.closing(sqlite3.connect(self.node.data_file)) as source, \
                contextlib.closing(sqlite3.connect(self.values["backup"])) as backup:
            source.backup(backup)
        for name in LINES:
            using = {f"/app/{name}": self.store(f"/app/{name}", "now")["updated_at"]}
            self.node.put(f"/srv/{name}/one", {"endpoints": {}, "nesoi_rollout": 1, "using": using})
        self.values["change"] = self.node.get("/app/undo-change/history")[0]["etag"].strip('"')
        (self.folder / "files").mkdir()
        for file in "a.yaml", "b.yaml":
            (self.folder / "files" / file).write_text("value: now\n")
        for name in FILES:
            self.admin(f"put /app/{name}-files/config {self.folder}/files")
        for name in ADMINISTRATION:
            for bake in 1, 2:
                self.node.put(f"/policies/{name}", {"covers": f"/app/{name}", "min_bake": bake})
        self.values["policy"] = self.folder / "policy.json"
        self.values["policy"].write_text('{"name": "put-policy", "covers": "/app/other"}')
        self.node.put("/tokens/delete-token", {"allow": {"/app": "read"}})
        self.node.put("/srv/delete-expired-gone/one", {"endpoints": {}, "ttl": 1})
        self.await_expiry()

    def await_expiry(self) -> None:
        eventually("the host has expired", lambda: not self.node.alive_hosts("delete-expired-gone"))

    def restart(self, *options: str) -> None:
        self.node.kill()
        self.node.start(options=options)
        self.await_expiry()

    def for_each(self, names: set[str] | dict[str, str], action: Callable[[str], object]) -> None:
        for name in names:
            action(f"/app/{name}")

    def snapshot(self) -> list[object]:
        changes = [json.loads(self.node.request("GET", f"/app/{name}/rollout{part}")[1]).get("created_at")
                   for name in ROLLOUTS for part in ("", "/proposal")]
        return [self.node.get("/export")["resources"], self.node.get("/policies"), self.node.get("/tokens"), changes]

    def compare(self, refused: set[str], code: int = 1, *options: object, token: str | None = None,
                lines: dict[str, str] = LINES) -> None:
        """refused: the lines that must exit with this code. All others must succeed."""
        def run_all(*more: str) -> dict[str, subprocess.CompletedProcess]:
            def words(name: str) -> list[str]:
                line = re.sub(r"\bN\b", name, lines[name])
                return [word.format(export=self.folder / f"{name}.export", **self.values) for word in line.split()]
            return {name: self.nesoi_as(token, *words(name), *options, *more) for name in lines}

        before = self.snapshot()
        dry = run_all("--dry-run")
        self.assertEqual(self.snapshot(), before)
        for name, real in run_all().items():
            with self.subTest(name):
                self.assertEqual(dry[name].returncode, real.returncode, f"{dry[name].stderr}but:\n{real.stderr}")
                self.assertEqual(real.returncode, code if name in refused else 0, real.stderr)
                self.assertTrue(dry[name].stderr.endswith(NOTE), dry[name].stderr)
                self.assertNotIn("too old", dry[name].stderr)
                self.assertNotIn(NOTE, real.stderr)

    def test_each_command_with_a_dry_run_has_a_line(self):
        def find(command: list[str]) -> set[str]:
            text = self.call(None, *command, "--help").stdout
            found = {" ".join(command)} if re.search(r"^  --dry-run", text, re.MULTILINE) else set()
            is_group = not command or "\nCommands:" in text
            for name in re.findall(r"^  ([a-z]+)  ", text, re.MULTILINE) if is_group else []:
                found |= find([*command, name])
            return found
        known = {re.match(r"(token )?[a-z]+", line)[0] for line in LINES.values()}
        self.assertEqual(find([]), known | NO_WRITES)

    def test_nothing_is_in_the_way(self):
        self.prepare()
        self.compare(set())

    def test_the_token_may_only_read(self):
        self.prepare()
        self.compare(set(LINES), token=self.node.put("/tokens/reader", {"allow": {"/": "read"}})["token"])

    def test_the_token_is_unknown(self):
        self.prepare()
        self.compare(set(LINES), token="nesoi_unknown")

    def test_the_quota_is_used_up(self):
        self.prepare()
        token = self.node.put("/tokens/small", {"allow": {"/app": "write", "/srv": "write"}, "quota": 1})["token"]
        self.compare(set(LINES) - {"delete", "delete-host", "delete-expired"}, token=token)

    def test_a_policy_needs_a_rollout(self):
        self.prepare()
        self.node.put("/policies/all", {"covers": "/app/*"})
        self.compare({*DIRECT, *FILES, "delete"})

    def test_a_policy_needs_more_than_the_command_offers(self):
        self.prepare()
        self.node.put("/policies/all", {"covers": "/app/*", "min_bake": 7200, "emergency": ["other"]})
        self.node.put("/tokens/other", {"allow": {"/app": "write"}})
        token = self.node.put("/tokens/ci", {"allow": {"/app": "write", "/srv": "write"}})["token"]
        self.compare({*WITH_CONTENT, *FILES, *ADMINISTRATION, "delete"}, token=token)

    def test_the_schema_refuses_the_value(self):
        self.prepare()
        schema = '{"properties": {"value": {"const": "now"}}}'
        self.for_each({*WITH_CONTENT, "copy-copy"}, lambda path: self.admin(f"put {path}/schema", schema))
        self.compare({*WITH_CONTENT, "copy"})

    def test_the_file_is_too_large(self):
        self.prepare("x" * 100_000)
        self.restart("--max-body", "64K")
        self.compare({"put", "set", "copy", "put-file", *ROLLOUTS, *EMERGENCIES})

    def test_the_secret_is_destroyed(self):
        self.admin("secret put db", "hunter2")
        self.prepare("nesoi-secret(db)")
        self.admin(f"secret destroy db {self.node.get('/secrets/db')['versions'][0]['version']} --force")
        self.compare({*WITH_CONTENT, "copy", "put-file"})

    def test_the_command_asks_for_two_copies(self):
        self.prepare()
        direct = {name: line for name, line in LINES.items() if name not in ROLLOUTS}
        self.compare(set(direct), 3, "--copies", 2, lines=direct)

    def test_nothing_differs_but_two_copies_are_missing(self):
        self.prepare("now")
        lines = DIRECT | {"undo": f"undo /app/N {self.node.get('/app/undo/history')[0]['etag'].strip(chr(34))}"}
        self.compare(set(lines), 3, "--copies", 2, lines=lines)

    def test_the_node_asks_for_two_copies(self):
        self.prepare()
        self.restart("--copies", "2")
        self.compare(set(LINES) - set(EMERGENCIES), 3)

    def test_another_rollout_is_running(self):
        self.prepare()
        self.for_each(WITH_CONTENT, lambda path: self.admin(f"set {path} value=other {ROLLOUT}"))
        self.compare({*ROLLOUTS, "undo"})

    def test_another_proposal_is_waiting(self):
        self.prepare()
        self.node.put("/policies/all", {"covers": "/app/*", "approvals": 1})
        token = self.node.put("/tokens/other", {"allow": {"/app": "write", "/srv": "read"}})["token"]
        for name in ROLLOUTS:
            self.assertEqual(self.nesoi_as(token, *f"set /app/{name} value=other {ROLLOUT}".split()).returncode, 0)
        self.compare(set(ROLLOUTS), lines=ROLLOUTS)

    def test_no_instance_can_try_the_change(self):
        self.prepare()
        for name in ROLLOUTS:
            self.node.request("DELETE", f"/srv/{name}/one")
        self.compare(set(ROLLOUTS), lines=ROLLOUTS)
        self.compare(set(), 1, "--allow-untested", lines=ROLLOUTS)

    def test_resources_are_missing_invalid_or_there_already(self):
        self.prepare()
        self.values["policy"].write_text('{"name": "put-policy", "covers": "/app/other", "approvals": "two"}')
        self.store("/app/copy-copy", "now")
        self.node.put("/tokens/create-token-new", {"allow": {"/app": "read"}})
        for path in ("/app/delete", "/app/set", "/app/rollout", "/srv/set-host/one", "/srv/delete-host/one",
                     "/policies/delete-policy", "/tokens/delete-token", "/app/delete-file-files/files/a.yaml"):
            self.assertLess(self.node.request("DELETE", path)[0], 300)
        self.compare({"put-policy", "copy", "create-token", "delete", "set", "rollout", "set-host", "delete-host",
                      "delete-policy", "delete-token", "delete-file"})

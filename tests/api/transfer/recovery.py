# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoid --restore. recipes/test_recovery.py follows a recovery to its end."""

import contextlib
import gzip
import resource
import shutil
import sqlite3
import subprocess
from pathlib import Path

from support.needs import needs
from support.policies import POLICY, PolicyTest, export_of
from support.processes import LIMIT, clean_environment
from support.recoveries import back_up, lose_disks, recover
from support.rollouts import ROLLOUT

RELEASED = Path(__file__).parents[2] / "daemon/released"


@needs("long")
class Recovery(PolicyTest):
    def assert_fails(self, text: str, *arguments: object, exit_code: int = 1, **process) -> None:
        """Runs nesoid for the data file new.db, of which only the lock may remain."""
        result = subprocess.run([self.nesoid, "--data-file", self.folder / "new.db", *arguments], capture_output=True,
                                text=True, timeout=LIMIT, **{"env": clean_environment()} | process)
        self.assertEqual(result.returncode, exit_code, result.stderr)
        self.assertIn(text, result.stderr)
        self.assertLessEqual({file.name for file in self.folder.glob("new.db*")}, {"new.db.lock"})

    def test_resources_return_without_members_rollouts_and_instances(self):
        others = self.grow_cluster()[1:]
        old_ids = {member["id"] for member in self.node.get("/cluster")["members"]}
        for number in range(3):
            self.node.put("/app/mail", {"config": number})
        self.node.put("/srv/db/fixed", {"endpoints": {}})
        self.ask("admin", 201, "PUT", "/srv/shop/web1/maintenance", {})
        self.ask("admin", 201, "PUT", "/app/shop/schema", {"required": ["pool"]})
        self.ask("admin", 204, "DELETE", "/tokens/dev")
        self.start(self.node)
        self.protect(approvals=1)
        paths = ["/app", "/app/mail/history", "/app/shop/schema", "/srv/db/fixed", "/maintenance", "/tokens", POLICY]
        before = [self.node.get(path) for path in paths]
        backup = back_up(self.node)
        self.add_token("late", {"/app/shop": "read"})
        lost_at = self.node.get("/tokens/late")["updated_at"].replace(" ", "T")
        lose_disks(*others)

        self.assertEqual(recover(self.nesoid, self.node, backup), "")
        self.assertEqual([self.node.get(path) for path in paths], before)
        self.assert_unchanged()
        [member] = self.node.get("/cluster")["members"]
        self.assertNotIn(member["id"], old_ids)
        for path in ROLLOUT, "/srv/shop/web1", "/cluster/recovery":
            self.ask("admin", 404, "GET", path)
        for client, status in ("ci", 200), ("dev", 401), ("late", 401):
            self.ask(client, status, "GET", "/app/shop")
        self.assert_problem(self.ask("ci", 409, "DELETE", "/app/shop"), "protected", "needs-emergency")
        self.assertIn(b"not-restored", self.node.request("GET", f"/history?at={lost_at}Z&partial=true")[1])
        self.assertNotIn(b"recovery", self.ask("admin", 200, "GET", "/history").body)

    def test_only_lists_of_hosts_are_withheld_also_after_a_restart(self):
        recover(self.nesoid, self.node, back_up(self.node))
        self.node.kill()
        self.node.start()
        self.register(self.node, "/srv/shop/web1", self.base)
        for path in ("/srv", "/srv/shop", "/srv/shop?alive=true&since=", "/srv/shop?master=true", "/srv/other",
                     "/discovery/prometheus", "/v1/health/service/shop?index=1", "/v1/catalog/services",
                     "/v1/catalog/nodes", "/v1/health/state/any"):
            answer = self.ask("admin", 503, "GET", path, fields={"Prefer": "wait=100"})
            self.assert_problem(answer, "recovering")
            self.assertIn("Retry-After", answer.fields)
        for path in ("/readyz", "/status", "/export", "/srv/shop/web1", "/srv/shop/web-hooks", "/v1/kv/app/shop",
                     "/v1/status/leader", "/srv/shop?alive=true&election=web1"):
            self.ask("admin", 200, "GET", path)

    def test_a_restore_into_a_running_cluster_brings_no_recovery_along(self):
        self.protect()
        recover(self.nesoid, self.node, back_up(self.node))
        self.assertIn("Nesoi-Recovered-At", self.ask("ci", 200, "GET", "/app/shop").fields)
        other = self.start_with_key()
        self.ask("admin", 200, "POST", "/restore", self.back_up(), node=other)
        self.assertEqual(other.alive_hosts(), [])
        self.assertNotIn("Nesoi-Recovered-At", self.ask("ci", 200, "GET", "/app/shop", node=other).fields)

    def test_secrets_return_and_a_missing_key_is_named(self):
        key = self.folder / "secrets.key"
        self.run_nesoid("--new-secrets-key", key)
        node = self.start_with_key("--secrets-key-file", key)
        old, new = (self.send(node, 201, "PUT", "/secrets/db", value).json()["version"] for value in (b"old", b"new"))
        self.send(node, 204, "DELETE", f"/secrets/db/{old}")
        backup = back_up(node)
        keys = "--cluster-key-file", self.key, "--secrets-key-file", key
        self.assertEqual(recover(self.nesoid, node, backup, *keys), "")
        [key_id] = node.get("/secret-keys")["members"][0]["keys"]
        self.assertIn(f"Secrets need the key {key_id}", recover(self.nesoid, node, backup))
        self.assertEqual(self.send(node, 200, "GET", f"/secrets/db/{new}").body, b"new")
        self.send(node, 410, "GET", f"/secrets/db/{old}")

    def test_the_restored_file_is_private_and_still_needs_the_cluster_key(self):
        file = self.folder / "restored.db"
        self.run_nesoid("--restore", back_up(self.node), "--data-file", file)
        self.assertEqual(file.stat().st_mode & 0o777, 0o600)
        self.assertEqual({one.name for one in self.folder.glob("restored*")}, {"restored.db", "restored.db.lock"})
        self.assert_fails("had a cluster key", "--data-file", file, "--address", "127.0.0.1", "--port", "0")

    def test_backups_of_old_formats_give_what_a_restore_gives(self):
        for name in "format4-b.db", "format10-b.db":
            backup = Path(shutil.copy(RELEASED / name, self.folder))
            # No receiver of their web-hooks belongs to this test.
            node = self.start_with_key("--priority", -1000)
            self.send(node, 200, "POST", "/restore", backup.read_bytes())
            expected = {path: one for path, one in node.get("/export")["resources"].items()
                        if not (path.startswith("/srv/") and "ttl" in one)}
            self.assertTrue(expected)
            history = node.get("/history?path=/app/")
            recover(self.nesoid, node, backup)
            self.assertEqual(node.get("/export")["resources"], expected)
            self.assertEqual(node.get("/history?path=/app/"), history)

    def test_no_file_is_overwritten(self):
        backup = back_up(self.node)
        for name, text in ("a.db", "never overwrites"), ("b.db-wal", "last writes"), ("c.db.new", "rename the backup"):
            file = Path(shutil.copy(backup, self.folder / name))
            self.assert_fails(text, "--restore", file, "--data-file", self.folder / name[:4])
            self.assertEqual(file.read_bytes(), backup.read_bytes())

    def test_a_bad_backup_leaves_no_data_file(self):
        backup = back_up(self.node)
        bad = self.folder / "bad.db"
        self.assert_fails("cannot be opened", "--restore", bad)
        self.assert_fails("cannot be opened", "--restore", self.folder)
        self.assert_fails("is empty", "--restore", back_up(self.start_node(), "empty.db"))
        for content, text in ((self.node.request("GET", "/export")[1], "must be imported"),
                              (backup.read_bytes()[:-5000], "damaged"),
                              (backup.read_bytes().replace(b"pool", b"fool"), "damaged")):
            bad.write_bytes(content)
            self.assert_fails(text, "--restore", bad)
        with contextlib.closing(sqlite3.connect(backup)) as file:
            file.execute("PRAGMA user_version = 99")
        self.assert_fails("newer nesoid", "--restore", backup)

    def test_a_backup_may_be_compressed(self):
        self.ask("admin", 200, "POST", "/import", export_of({f"a{number}": "x" * 100_000 for number in range(50)}))
        before = self.node.get("/app")
        content = back_up(self.node).read_bytes()
        backup = self.folder / "backup.gz"
        for level in 9, 0:  # Level 0 gives a file that is read in several parts.
            backup.write_bytes(gzip.compress(content, level))
            recover(self.nesoid, self.node, backup)
            self.assertEqual(self.node.get("/app"), before)
        self.assert_fails("cannot be decompressed beside the data file", "--restore", backup,
                          preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (2_000_000, 2_000_000)))

    def test_a_bad_compressed_backup_leaves_no_file(self):
        content = back_up(self.node).read_bytes()
        whole, bad = gzip.compress(content), self.folder / "bad.gz"
        wrong_checksum = whole[:-8] + bytes(byte ^ 1 for byte in whole[-8:])
        broken = whole[:2], whole[:-1], whole + b"x", wrong_checksum
        for compressed, text in (*((one, "complete gzip stream") for one in broken),
                                 (gzip.compress(content[:-5000]), "damaged"),
                                 (gzip.compress(self.node.request("GET", "/export")[1]), "must be imported"),
                                 (gzip.compress(b""), "not a data file")):
            bad.write_bytes(compressed)
            self.assert_fails(text, "--restore", bad)

    def test_a_full_disk_leaves_no_data_file(self):
        self.ask("admin", 200, "POST", "/import", export_of({f"a{number}": "x" * 100_000 for number in range(50)}))
        backup = back_up(self.node)
        for size in 1000, 1_000_000, backup.stat().st_size - 100_000:  # At its creation, in a write, and at the end
            self.assert_fails("new.db", "--restore", backup,
                              preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (size, size)))
        recover(self.nesoid, self.node, backup)
        self.assertEqual(len(self.node.get("/app")), 51)

    def test_it_is_no_setting(self):
        backup = back_up(self.node)
        (self.folder / "nesoid.conf").write_text(f"restore = {backup}\n")
        self.assert_fails("unknown key", "--config", self.folder / "nesoid.conf", exit_code=2)
        self.assert_fails("not a variable", exit_code=2, env=clean_environment({"NESOI_RESTORE": str(backup)}))
        self.assert_fails("cannot be combined", "--restore", backup, "--check", exit_code=2)

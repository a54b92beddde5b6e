# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The life of a password with which instances log in to a real Redis."""

import contextlib
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

from support.needs import needs
from support.patience import eventually
from support.processes import PROGRAM, Client, free_port
from support.recipes import LOOPBACK, fetch, listens, program

from .secretsetup import SecretsTest, crash

STEM = "opensesame"  # of all passwords
OLD, NEW, WRONG = (f'{STEM} "{word}" \\ #ü' for word in ("old", "new", "wrong"))  # TOML has to escape them.
INSTANCES = {"web1": "shop", "web2": "shop", "web3": "shop", "mail1": "mailer"}
FOLDERS = ("base", "production", "--prefix", "prod-")


@needs("redis")
class Redis(SecretsTest):
    def setUp(self):
        super().setUp()
        self.redis_port = free_port()
        self.run_beside(program("redis-server"), "--bind", LOOPBACK, "--port", self.redis_port, "--save", "")
        eventually("Redis listens", lambda: listens(self.redis_port))
        self.ports = {name: free_port() for name in INSTANCES}
        self.instances: dict[str, Client] = {}
        self.instance_token = self.create_token("instance", "--allow", "/app/prod-*=read", "--allow", "/srv=write",
                                                "--allow", "/secrets/prod-*=read")
        self.as_developer = ("--token-file", self.create_token("developer", "--allow", "/=read"))
        self.as_operator = ("--token-file", self.create_token("operator", "--allow", "/=write",
                                                              "--allow", "/secrets/prod-*=store"))

    def test_a_password_survives_rotations_a_new_key_and_the_loss_of_all_disks(self):
        for step in (self.deploy, self.rotate_password, self.try_wrong_password, self.apply_in_emergency,
                     self.change_key, self.lose_disks, self.restore):
            step()
            if step != self.lose_disks:
                self.assertEqual(self.check_developer(), 0, f"nesoi diff shows a change after {step.__name__}.")

    def deploy(self) -> None:
        self.accept_passwords(OLD)
        lines = {"base": f"port = {self.redis_port}", "production": 'login = "shop:nesoi-secret(prod-db)"'}
        for folder, line in lines.items():
            (self.folder / folder).mkdir()
            for application in set(INSTANCES.values()):
                (self.folder / folder / f"{application}.toml").write_text(f"[redis]\n{line}\n")
        self.expect(0, "secret", "put", "prod-db", *self.as_operator, text=f"{OLD}\n")
        self.expect(0, "apply", *FOLDERS, *self.as_operator)
        self.expect(0, "policy", "set", "prod", "--covers", "/app/prod-*")
        self.start_instances()

    def rotate_password(self) -> None:
        with self.requests() as failures:
            self.accept_passwords(OLD, NEW)
            self.rotate(NEW, 0)
            self.accept_passwords(NEW)
        self.assertEqual(failures, set())
        self.assertEqual([rollout["state"] for rollout in self.rollouts()], ["promoted"] * 2)

    def try_wrong_password(self) -> None:
        pins = self.pins()
        with self.requests() as failures:
            self.rotate(WRONG, 1)
            self.await_instances()
        rollout, = (rollout for rollout in self.rollouts() if rollout["state"] == "taken-back")
        self.assertEqual(rollout["failure"]["cause"], "check")
        self.assertEqual(failures, {Path(rollout["steps"][0][0]).name})
        self.assertEqual(self.pins(), pins)

    def apply_in_emergency(self) -> None:
        """Neither the application that has tried the wrong password gets it, nor the other one."""
        pins, node = self.pins(), self.nodes[0]
        for file in (self.folder / "base").iterdir():
            file.write_text(file.read_text() + "pool = 50\n")
        with self.requests() as failures:
            self.assertIn("keeps its pin", self.expect(0, "apply", *FOLDERS, "--emergency", "--reason", "small pool"))
            for name, service in INSTANCES.items():
                path = f"/app/prod-{service}"
                eventually(f"{name} runs the stored version",
                           lambda: node.get(f"/srv/{service}/{name}")["using"][path] == node.get(path)["updated_at"])
        self.assertEqual((failures, self.pins()), (set(), pins))
        eventually("the status has only the emergency",
                   lambda: {entry["type"] for entry in node.get("/status?path=/app")["entries"]} == {"emergency-write"})
        self.expect(0, "secret", "destroy", "prod-db", self.nodes[0].get("/secrets/prod-db")["latest"])

    def change_key(self) -> None:
        self.backup_with_old_key = self.await_backup()
        self.old_key_id = self.nodes[0].get("/secrets/prod-db")["versions"][0]["key"]
        old, new = self.key_file.read_text(), self.make_key("secrets", "new.key").read_text()
        with self.requests() as failures:
            self.replace_keys(old + new, lambda ids: len(ids) == 2)
            self.replace_keys(new + old, lambda ids: ids[0] != self.old_key_id)
            self.assertNotIn("no longer needed", self.attempt("secret", "keys").stdout)
            self.expect(0, "secret", "reencrypt")
            eventually("the old key is unused",
                       lambda: f"Key {self.old_key_id} is no longer needed" in self.attempt("secret", "keys").stdout)
            self.replace_keys(new, lambda ids: len(ids) == 1)
            for node in self.nodes:
                self.assertEqual(node.request("GET", "/secrets/prod-db/latest"), (200, NEW.encode()))
        self.assertEqual(failures, set())

    def lose_disks(self) -> None:
        self.backup = self.await_backup()
        for node in self.nodes:
            crash(node)
            for file in self.folder.glob(f"{node.data_file.name}*"):
                file.unlink()
        self.instances["web1"].stop()
        self.start_instance("web1")
        eventually("an instance starts without any node", lambda: fetch(self.ports["web1"])[0] == 200)

    def restore(self) -> None:
        for name, instance in self.instances.items():  # Their disks are lost, too.
            instance.stop()
            (self.folder / name).rename(self.folder / f"lost-{name}")
        for node in self.nodes:
            node.start()
        self.await_members(self.nodes)
        self.assertIn(self.old_key_id, self.expect(1, "restore", self.backup_with_old_key, "--yes"))
        self.assertEqual(self.nodes[0].get("/app"), {})
        self.expect(0, "restore", self.backup, "--yes")
        self.start_instances()

    def accept_passwords(self, *passwords: str) -> None:
        reply = subprocess.check_output([program("redis-cli"), "-h", LOOPBACK, "-p", str(self.redis_port), "ACL",
                                         "SETUSER", "shop", "on", "resetpass", *(f">{one}" for one in passwords)])
        self.assertEqual(reply, b"OK\n")

    def start_instance(self, name: str) -> None:
        file, port = self.folder / name / "settings.toml", self.ports[name]
        file.parent.mkdir(exist_ok=True)
        self.instances[name] = self.start_client(
            None, "run", "--token-file", self.instance_token, "--app", f"prod-{INSTANCES[name]}={file}",
            "--on-change", "HUP", "--srv", f"{INSTANCES[name]}/{name}", "--check", f"http://{LOOPBACK}:{port}/",
            "--check-proves-reload", "--", sys.executable, PROGRAM.with_name("shop.py"), file, port,
            environment=self.environment)

    def start_instances(self) -> None:
        for name in INSTANCES:
            self.start_instance(name)
        self.await_instances()

    def await_instances(self) -> None:
        for name, service in INSTANCES.items():
            eventually(f"{name} logs in", lambda: fetch(self.ports[name])[0] == 200)
            eventually(f"{name} is listed", lambda: all(name in node.alive_hosts(service) for node in self.nodes))

    @contextlib.contextmanager
    def requests(self) -> Iterator[set[str]]:
        """Sends requests to all instances, at least once after the block. Yields those that have failed one."""
        failures, has_ended = set(), threading.Event()

        def send() -> None:
            is_last = False
            while not is_last:
                is_last = has_ended.wait(0.1)
                failures.update(name for name, port in self.ports.items() if fetch(port)[0] != 200)

        with ThreadPoolExecutor() as pool:
            sending = pool.submit(send)
            try:
                yield failures
            finally:
                has_ended.set()
            sending.result()

    def rotate(self, password: str, code: int) -> None:
        with ThreadPoolExecutor() as pool:
            rotation = pool.submit(self.expect, code, "secret", "rotate", "prod-db", "--bake", 1, *self.as_operator,
                                   text=f"{password}\n")
            while wait([rotation], timeout=2).not_done:
                self.check_developer()
        self.assertNotIn(STEM, rotation.result())

    def check_developer(self) -> int:
        """Returns the exit code of the developer's nesoi diff."""
        diff = self.attempt("diff", *FOLDERS, "--show-secrets", *self.as_developer)
        self.assertIn(diff.returncode, (0, 1), diff.stdout)
        document = self.expect(0, "get", "/app/prod-shop", *self.as_developer)
        self.assertIn("shop:nesoi-secret(prod-db)", document)
        refusal = self.expect(1, "secret", "get", "prod-db", *self.as_developer)
        self.assertIn("permission", refusal)
        history = self.expect(0, "history", "/app", "--diff", "--show-secrets", *self.as_developer)
        self.assertNotIn(STEM, diff.stdout + document + refusal + history)
        return diff.returncode

    def replace_keys(self, text: str, has_them: Callable[[list[str]], bool]) -> None:
        (self.folder / "new.key").write_text(text)
        (self.folder / "new.key").chmod(0o600)
        (self.folder / "new.key").replace(self.key_file)

        def members() -> list[dict]:
            return self.nodes[0].get("/secret-keys")["members"]

        eventually("all nodes have the keys", lambda: all(one["keys"] and has_them(one["keys"]) for one in members()))

    def rollouts(self) -> list[dict]:
        return [self.nodes[0].get(f"/app/prod-{name}/rollout") for name in ("mailer", "shop")]

    def pins(self) -> list[dict]:
        return [self.nodes[0].get(f"/app/prod-{name}")["nesoi_secrets"] for name in ("mailer", "shop")]

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A program starts with its last good file if it cannot have the stored one."""

import json
from pathlib import Path

from support.client.fragile import FILE, PATIENT, RESTARTED, SCRIPT, FragileTest
from support.client.running import SHOP
from support.needs import needs
from support.patience import eventually
from support.processes import Client

TEMPLATE = "--template in=shop.json"


class DeletedApplications(FragileTest):
    def test_with_a_fallback_the_program_starts_and_gets_the_next_version(self):
        (self.folder / "in").write_text('{"value": {{app/shop/value}} }\n')
        for options, first in (("--app shop --env SHOP_", 1), (TEMPLATE, {"value": 1})):
            self.store({"value": 1})
            self.run_fragile(f"{options} {RESTARTED}", first).stop()
            self.node.request("DELETE", SHOP)
            client = self.run_fragile(f"{options} {RESTARTED}", first)
            client.await_output("was deleted")
            self.store({"value": 2})
            eventually("the program is restarted", lambda: "2" in json.dumps(self.loaded()))
            client.stop()

    def test_an_edit_is_not_the_last_good_file_and_the_host_names_its_version(self):
        self.run_fragile(f"{FILE} {PATIENT} {RESTARTED}").stop()
        self.node.request("DELETE", SHOP)
        self.file.write_text("9\n")
        self.run_fragile(f"{FILE} {PATIENT} {RESTARTED}")
        self.await_using(self.base)

    def test_otherwise_it_waits(self):
        self.run_fragile(FILE).stop()
        self.node.request("DELETE", SHOP)
        for options in "", RESTARTED:  # No version was kept, so the file may be anything.
            self.start(f"nesoi run {FILE} {options} -- sh fragile").await_output("starts when it is created")
        self.await_loaded(1)


@needs("long", "namespaces")
class FullDisks(FragileTest):
    """The file and the cache are on a small disk."""

    def setUp(self):
        super().setUp()
        (self.folder / "disk").mkdir()
        (self.folder / "fragile").write_text(SCRIPT.replace("shop.json", "disk/file"))
        self.holder = super().start("unshare -Urm sh -c 'mount -t tmpfs -o size=128k none disk && echo mounted && "
                                    "exec sleep 3600'")
        self.holder.await_output("mounted")
        self.filler = Path(f"/proc/{self.holder.process.pid}/cwd/disk/filler")
        self.environment["XDG_CACHE_HOME"] = str(self.folder / "disk/cache")

    def start(self, command: str) -> Client:
        return super().start(f"nsenter -t {self.holder.process.pid} -U -m -w --preserve-credentials {command}")

    def fill(self) -> None:
        self.shell(f"cat /dev/zero >>{self.filler}", 1)

    def check_start(self, options: str, config: object = 2) -> dict:
        """Returns the host as it was while the disk was full."""
        self.run_fragile(f"{options} {PATIENT}").stop()
        self.fill()
        version = self.store(config)
        self.run_fragile(f"{options} {PATIENT}").await_output("No space left")
        self.await_refusal(version, "write")
        host = self.host()
        self.filler.unlink()
        self.await_using(version)
        self.await_loaded(1, 2)
        self.assertNotIn("refused", self.host())
        return host

    def test_the_program_starts_and_gets_the_change_when_there_is_room(self):
        self.assertEqual(self.check_start("--app shop=disk/file --on-change restart")["using"], {SHOP: self.base})

    def test_also_with_a_fallback_and_a_verify_command(self):
        host = self.check_start(f"--app shop=disk/file {RESTARTED} --verify true")
        self.assertEqual(host["using"], {SHOP: self.base})

    def test_also_with_a_template(self):
        (self.folder / "in").write_text("{{app/shop/value}}\n")
        self.store({"value": 1})
        self.check_start("--template in=disk/file --on-change restart", {"value": 2})

    def test_also_if_the_disk_is_read_only(self):
        options = f"--app shop=disk/file --on-change restart {PATIENT}"
        self.run_fragile(options).stop()
        self.assertEqual(self.start("mount -o remount,bind,ro disk").exit_code(), 0)
        version = self.store(2)
        self.run_fragile(options)
        self.await_refusal(version, "write")
        self.assertEqual(self.start("mount -o remount,bind,rw disk").exit_code(), 0)
        self.await_loaded(1, 2)

    def test_without_a_last_file_it_cannot_start(self):
        self.fill()
        self.assertEqual(self.start("nesoi run --app shop=disk/file -- sh fragile").exit_code(), 1)

    def test_the_proven_version_is_not_lost(self):
        options = f"--app shop=disk/file {PATIENT} {RESTARTED}"
        client = self.run_fragile(options)
        self.await_using(self.store(2))
        self.fill()
        self.crash()
        self.await_loaded(1, 2, 1)
        client.stop()
        self.fill()
        self.run_fragile(options)

    def test_a_refusal_is_withdrawn_although_the_disk_is_full(self):
        options = f"--app shop=disk/file {PATIENT} {RESTARTED}"
        client = self.run_fragile(options)
        version = self.store(2)
        self.await_using(version)
        self.crash()
        self.await_refusal(version, "exit")
        self.fill()
        self.crash()
        client.exit_code()
        self.filler.unlink()
        self.run_fragile(options, 2)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run --verify."""

import json
import os
import signal
from pathlib import Path

from support.client.running import SHOP, RunTest, await_end, put_file
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, MEMORY, is_running

HOST = "/srv/shop/web1"
NGINX = "daemon off; pid nginx.pid; include events.conf; # {}\n"
# Accepts all files without the word "bad", and prints the others.
# Hangs at the word "slow", with a process in another session.
VERIFY = """#!/bin/sh
if grep -q slow "$1"; then setsid sleep 600 & echo $$ $! >> pids; wait; fi
! grep bad "$1"
"""


@needs("long")
class Verifying(RunTest):
    parent_folder = MEMORY

    def setUp(self):
        super().setUp()
        self.file = self.folder / "shop.json"
        (self.folder / "verify").write_text(VERIFY)
        (self.folder / "verify").chmod(0o755)

    def run_shop(self, options: str = "", verify: str = "./verify"):
        return self.start(f"nesoi run --app shop=shop.json --srv shop/web1 --verify {verify} --on-change HUP {options} "
                          f"-- {self.server} --config shop.json")

    def host(self) -> dict:
        status, body = self.node.request("GET", HOST)
        return json.loads(body) if status == 200 else {}

    def await_refusal(self, version: str) -> dict:
        eventually("the host refuses", lambda: self.host().get("refused", {}).get(SHOP, {}).get("version") == version)
        return self.host()["refused"][SHOP]

    def await_slow_command(self, count: int = 1) -> list[int]:
        pids = self.folder / "pids"
        eventually("the command runs", lambda: pids.exists() and pids.read_text().count("\n") >= count, LIMIT)
        return [int(pid) for pid in pids.read_text().splitlines()[count - 1].split()]

    def hidden_files(self) -> list[Path]:
        return list(self.folder.glob(".nesoi*"))

    def test_a_refused_file_is_reported_without_its_content_until_a_later_one_is_accepted(self):
        client = self.run_shop()
        self.await_event("started")
        good = self.node.get(SHOP)["updated_at"]
        bad = self.node.put(SHOP, {"config": "bad secret"})["updated_at"]
        self.assertEqual(self.await_refusal(bad), {
            "version": bad, "cause": "verify", "detail": "The --verify command failed with exit code 1.",
            "exit_code": "1"})
        self.assertEqual(self.host()["using"], {SHOP: good})
        self.assertEqual(json.loads(self.file.read_text()), 1)
        self.assertIn("bad secret", client.output())
        self.assertNotIn("bad secret", json.dumps(self.host()))
        self.assertRegex(self.shell("nesoi get /srv/shop").stdout,
                         f"REFUSED\n.*/app/shop of {bad[:19]}: The --verify command")
        self.node.put(SHOP, {"config": 2})
        self.assertEqual(self.await_event("reloaded")["config"], 2)
        eventually("the refusal is gone", lambda: "refused" not in self.host(), LIMIT)
        self.assertEqual(self.hidden_files(), [])

    def test_at_the_start_the_old_file_is_used_and_without_one_the_program_waits(self):
        self.shell("nesoi run --app shop=shop.json -- true")
        bad = self.node.put(SHOP, {"config": "bad"})["updated_at"]
        client = self.run_shop()
        self.assertEqual(self.await_event("started")["config"], 1)
        self.await_refusal(bad)
        client.stop()
        self.file.unlink()
        self.run_shop().await_output("The program starts when")
        self.assertFalse(self.file.exists())
        self.node.put(SHOP, {"config": 3})
        self.assertEqual(self.await_event("started", 2)["config"], 3)

    def test_refused_variables_do_not_reach_the_cache(self):
        self.environment["VERIFY"] = "sh -c 'test $SHOP_PORT -lt 99 -a $0 = sh'"
        line = 'nesoi run --app shop --env SHOP_ --verify "$VERIFY" -- printenv SHOP_PORT'
        for port, used in ((80, "80\n"), (443, "80\n"), (444, "80\n"), (81, "81\n")):
            self.node.put(SHOP, {"config": {"port": port}})
            self.assertEqual(self.shell(line).stdout, used)

    def test_the_new_file_is_like_the_old_one_and_no_shell_sees_its_path(self):
        folder = self.folder / "a $(touch run); 'b"
        folder.mkdir()
        (folder / "shop.conf.json").touch()
        (folder / "shop.conf.json").chmod(0o640)
        self.environment["FILE"] = str(folder / "shop.conf.json")
        for verify in ("stat -c '%a %n'", "stat '{}' -c %a\\ %n",
                       """sh -c 'stat -c "%a %n" "${1#*=}"' sh --config={}"""):
            self.environment["VERIFY"] = verify
            result = self.shell('nesoi run --app "shop=$FILE" --verify "$VERIFY" -- true')
            mode, _, path = result.stderr.strip().partition(" ")
            self.assertEqual((mode, Path(path).parent, Path(path).suffixes[-2:]), ("640", folder, [".conf", ".json"]))
            self.assertEqual(result.stdout, "")
        self.assertEqual(os.listdir(folder), ["shop.conf.json"])
        self.assertFalse((self.folder / "run").exists())

    def test_the_file_for_a_descriptor_is_private_and_temporary(self):
        result = self.shell("TMPDIR=$PWD nesoi run --app shop=/dev/stdout --verify 'stat -c %a\\ %n' -- true")
        self.assertRegex(result.stderr, f"^600 {self.folder}/.nesoi-verify-")
        self.assertEqual((result.stdout, self.hidden_files()), ("1\n", []))

    def test_a_newer_version_overtakes_a_slow_command_which_blocks_nothing(self):
        client = self.run_shop("--verify-timeout 600 --ttl 1")
        self.await_event("started")
        self.node.put(SHOP, {"config": "slow"})
        pids = self.await_slow_command()
        heartbeat = self.host().get("updated_at")
        eventually("a heartbeat arrives", lambda: self.host().get("updated_at") != heartbeat, LIMIT)
        client.process.send_signal(signal.SIGHUP)
        self.assertEqual(self.await_event("reloaded")["config"], 1)
        self.node.put(SHOP, {"config": 2})
        self.assertEqual(self.await_event("reloaded", 2)["config"], 2)
        await_end(*pids)
        self.assertEqual(self.hidden_files(), [])

    def test_a_command_that_does_not_end_or_start_refuses_the_file(self):
        self.file.write_text("0")
        slow = self.node.put(SHOP, {"config": "slow"})["updated_at"]
        for verify, detail in (("./verify --verify-timeout 0.1", "did not finish in time"),
                               ("./missing", "cannot be started")):
            client = self.run_shop(verify=verify)
            eventually(detail, lambda: detail in str(self.host().get("refused")), LIMIT)
            self.assertEqual(self.await_refusal(slow)["cause"], "verify")
            client.stop()
        self.assertEqual(self.file.read_text(), "0")

    def test_nothing_stays_behind_however_nesoi_ends(self):
        self.node.put(SHOP, {"config": "slow"})
        (self.folder / ".nesoi-verify-before.json").write_text("left by a power failure")
        client = self.run_shop("--verify-timeout 600")
        pids = self.await_slow_command()
        self.assertEqual(client.stop(), 128 + signal.SIGTERM)
        self.assertEqual((any(map(is_running, pids)), self.hidden_files()), (False, []))
        client = self.run_shop("--verify-timeout 600")
        pids = self.await_slow_command(2)
        client.kill()
        await_end(*pids)
        eventually("the file is gone", lambda: not self.hidden_files(), LIMIT)

    def test_a_command_that_signals_its_group_does_not_end_nesoi(self):
        verify = """sh -c 'trap "" TERM; kill 0'"""
        self.environment["VERIFY"] = verify
        self.assertEqual(self.shell('nesoi run --app shop=shop.json --verify "$VERIFY" -- cat shop.json').stdout, "1\n")

    def test_each_application_can_have_its_own_command_and_gets_all_variables(self):
        self.node.put(SHOP, {"config": {"a": 1}})
        self.node.put("/app/db", {"config": {"b": 2}})
        self.environment["OWN"] = "db=sh -c 'echo own $X_A $X_B'"
        result = self.shell('nesoi run --app shop=shop.json --app db=db.json --env X_ --verify "$OWN" --verify cat '
                            '-- true')
        self.assertIn("own 1 2\n", result.stderr)
        self.assertIn('"a": 1', result.stderr)
        self.assertNotIn('"b"', result.stderr)

    def test_wrong_commands_are_explained(self):
        for options, message in (
            ("--verify true", "needs an application"),
            ("--app shop --verify true", "needs a file"),
            ("--app shop --env X_ --verify 'cat {}'", "needs a file"),
            ("--app shop=f --verify ' '", "needs a command"),
            ("--app shop=f --verify 'a \"b'", "closing"),
            ("--app shop=f --verify 'a && b'", "no shell"),
            ("--app shop=f --verify 'sh -c \"cat {}\"'", "no shell"),
            ("--app shop=f --verify db=true", "no --app does"),
            ("--app shop=f --verify true --verify false", "only one"),
        ):
            self.assertIn(message, self.shell(f"nesoi run {options} -- true", 2).stderr)

    @needs("nginx")
    def test_nginx_keeps_its_file_if_the_new_one_is_wrong(self):
        (self.folder / "conf").mkdir()
        (self.folder / "conf/events.conf").write_text("events {}\n")
        verify = f"nginx -e stderr -p {self.folder} -t -c"
        line = f"nesoi run --app shop=conf/nginx.conf --verify '{verify}' -- cat conf/nginx.conf"
        put_file(self.node, NGINX.encode(), "text")
        self.assertEqual(self.shell(line).stdout, NGINX)
        put_file(self.node, b"deamon off;\n", "text")
        result = self.shell(line)
        self.assertEqual(result.stdout, NGINX)
        self.assertIn('unknown directive "deamon"', result.stderr)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the recipes that read, save and bring back data: data-file.md, history.md and backup.md."""

import json
import sqlite3
from contextlib import closing
from datetime import UTC, datetime

from support.needs import needs
from support.patience import eventually
from support.processes import Node, free_port
from support.recipes import HOST_COUNTS, LOOPBACK, recipe
from support.situations import SituationTest, local_addresses


def without_times(node: Node) -> dict:
    return {path: resource | {"updated_at": None} for path, resource in node.get("/export")["resources"].items()}


@needs("sqlite3")
class DataFile(SituationTest):
    def test_sqlite3_reads_and_saves_the_file_of_a_running_node(self):
        nodes = self.start_cluster()
        node = nodes[2]
        (self.folder / "nesoi.db").symlink_to(node.data_file)
        for name, config in (("old", {}), ("mail", {}), ("shop", {"workers": 1}), ("shop", {"workers": 2})):
            node.put(f"/app/{name}", {"config": config})
        node.request("DELETE", "/app/old")
        for _, hosts in self.situations(nodes):
            paths, _ = self.session(recipe("reference/data-file.md", "Read data with sqlite3", "updated_at FROM"),
                                    is_exact=len(hosts) == 1)
            self.assertEqual(len(paths.splitlines()), 2 + len(hosts))
            self.session(recipe("reference/data-file.md", "Read data with sqlite3", "json_extract"))
            self.session(recipe("reference/data-file.md", "Read data with sqlite3", "HAVING"))
            history, = self.session(recipe("reference/data-file.md", "Read data with sqlite3", "ORDER BY"))
            self.assertRegex(history, r'(?s)^20\d\d-.*"workers": 2.*"workers": 1')
            self.session(recipe("reference/data-file.md", "Make a backup with sqlite3",
                                replace={"6553": free_port(), "7 records": "… records"}))
            self.assertEqual(self.shell("stat -c %a backup.db; sqlite3 backup.db 'SELECT count(*) FROM resource'"),
                             f"600\n{2 + len(hosts)}\n")
            self.assertEqual(self.check_rows(), "")

        node.kill()
        with closing(sqlite3.connect(node.data_file)) as database, database:
            database.execute("UPDATE log SET body = '{}' WHERE path = '/app/mail'")
        self.assertRegex(self.check_rows(), r"\ARow \d+ of /app/mail is damaged\n\Z")

    def check_rows(self) -> str:
        (self.folder / "check.py").write_text(recipe("internals/data-file.md", "Table `log`"))
        return self.shell("python3 check.py")

    @needs("curl")
    def test_a_damaged_file_gives_its_resources_to_a_new_node(self):
        for count in HOST_COUNTS:
            old = self.start_node()
            self.set_host_count([old], count)
            self.assertEqual(old.request("PUT", "/app/shop/schema", {"required": ["city"]})[0], 201)
            self.shell(f"echo 'city: Malmö # \\n' | nesoi put --node {old.url} /app/shop/config --format yaml")
            old.put("/app/shop/web-hooks/audit", {"endpoint": f"http://{LOOPBACK}:{free_port()}/", "secret": "s" * 32})
            old.put("/app/mail", {"config": {}})
            expected = without_times(old)
            old.kill()
            self.shell(f"rm -f damaged.db*; mv {old.data_file} damaged.db; mv {old.data_file}-wal damaged.db-wal; "
                       "sqlite3 damaged.db \"UPDATE log SET body = 'damaged' WHERE path = '/app/mail'\"")
            new = self.start_node()
            script = recipe("reference/data-file.md", "If a node refuses its data file", replace=local_addresses([new]))
            output = self.shell(script, "sh")
            self.assertEqual([line for line in output.splitlines() if line.startswith("/")], ["/app/mail was refused"])
            del expected["/app/mail"]
            self.assertEqual(without_times(new), expected)


@needs("curl")
class History(SituationTest):
    def test_curl_brings_back_earlier_states(self):
        nodes = self.start_cluster()
        node = nodes[2]
        self.environment["N"] = node.url
        for _, hosts in self.situations(nodes):
            node.put("/app/shop", {"config": "good"})
            node.put("/app/shop", {"config": "bad"})
            self.session(recipe("guides/history.md", "Undo a change", replace=local_addresses([node])))
            good = node.get("/app/shop")
            self.assertEqual(good["config"], "good")

            yesterday = {"2026-11-23T18:00:00Z": good["updated_at"].replace(" ", "T") + "Z"}
            node.put("/app/shop", {"config": "bad"})
            self.session(recipe("guides/history.md", "Go back to yesterday", replace=yesterday))
            self.assertEqual(node.get("/app/shop")["config"], "good")
            state, = self.session(recipe("reference/history.md", "Gaps", replace=yesterday), is_exact=False)
            self.assertEqual(len(json.loads(state)["resources"]), 1 + len(hosts))

            for text in (recipe("guides/history.md", "Back up a part"), recipe("reference/client.md", "nesoi export")):
                save, bring_back = text.split("\n", 1)
                self.environment["NESOI_NODE"] = ",".join(one.url for one in nodes[::2])
                self.session(save)
                self.set_host_count(nodes[1:], 0)
                eventually("the client's node has none", lambda: self.shell("nesoi export").count("/srv/") == 0)
                self.session(bring_back, is_exact=False)
                eventually("the hosts are back", lambda: all(one.alive_hosts() == hosts for one in nodes[1:]))


class Backups(SituationTest):
    def test_a_scheduled_backup_restores_a_cluster(self):
        backups = self.folder / "backups"
        (self.folder / "nesoid.conf").write_text(
            recipe("operating/backup.md", "Back up", replace={"/var/backups/nesoi": backups}))
        node = self.start_node("--config", self.folder / "nesoid.conf")
        eventually("there is a backup", lambda: list(backups.glob("*.db")))
        self.assertEqual(node.get("/cluster")["backup"]["every_s"], 6 * 3600)
        node.kill()

        nodes = self.start_cluster("--config", self.folder / "nesoid.conf", "--backup-every", "1s")
        self.environment["NESOI_NODE"] = ",".join(node.url for node in nodes)
        for live, hosts in self.situations(nodes):
            live[0].put("/app/shop", {"config": len(hosts)})
            after = f"nesoi-{datetime.now(UTC):%Y%m%dT%H%M%SZ}~"
            pattern = f"*-{live[0].get('/cluster')['self']['id']}.db"
            eventually("there is a later backup", lambda: any(file.name > after for file in backups.glob(pattern)))
            safe = self.folder / f"safe{len(hosts)}"
            self.shell(f"mkdir {safe}; cp {max(backups.glob(pattern))} {safe}")
            live[0].put("/app/shop", {"config": "bad"})
            self.set_host_count(live, 0)
            self.session(recipe("operating/backup.md", "Restore", replace={
                "/var/backups/nesoi": safe, "nesoi-20261124T211333Z-5f0c3a9e11d24b07.db": next(safe.iterdir()).name}))
            self.assertEqual(live[0].get("/app/shop")["config"], len(hosts))
            self.assertEqual(live[0].alive_hosts(), hosts)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoid --init and --join with --dir. tests/production has the package."""

import re
import shutil
from pathlib import Path

from support.client.setups import SetupTest
from support.needs import needs
from support.patience import eventually
from support.processes import free_port
from support.recipes import recipe
from support.setups import FolderNode
from support.situations import parse_session

PACKAGED_SETTINGS = Path(__file__).resolve().parents[3] / "packaging/nesoid.conf"


@needs("long")
class SettingUp(SetupTest):
    def assert_refused(self, node: FolderNode, words: str, *arguments: object) -> None:
        before = node.files()
        self.assertIn(words, self.daemon(1, *arguments, "--dir", node.folder))
        self.assertEqual(node.files(), before)

    def test_listed_and_later_nodes_form_a_cluster_with_secrets_backups_and_audit(self):
        output = self.init(self.second, NESOI_PORT="1")
        self.assertEqual([file.name for file in self.folder.iterdir() if file != self.events], ["first"])
        later = self.folder_node("later")
        for text in (output, self.join(self.second), self.join(later)):
            self.assertIn("apart from the backups, and delete its copies", text)
        self.second.start("/livez")
        self.first.start()
        later.start()
        eventually("all are members", lambda: self.client(0, "members").stdout.count("alive") == 3)
        self.client(0, "secret", "put", "db", "--copies", 3, text="hunter2")
        self.assertEqual(self.client(0, "secret", "get", "db", "--node", later.url, "--ca", later.certificate,
                                     NESOI_TOKEN=later.token).stdout, "hunter2")
        for node in (self.first, self.second, later):
            eventually("there is a backup", lambda node=node: list(node.folder.glob("backups/*.db")))
            self.assertTrue((node.folder / "audit.log").exists())
        eventually("nothing needs attention", lambda: not self.first.get("/status")["entries"])

    def test_keys_are_private_and_that_of_the_authority_is_only_in_the_file_for_joining(self):
        output = self.init()
        self.join(self.second)
        line = self.join_file.read_bytes().splitlines()[-3]
        self.assertEqual([name for node in (self.first, self.second) for name, text in node.files().items()
                          if line in text], ["nesoi.join"])
        self.assertEqual({file.name for file in self.first.folder.iterdir() if file.stat().st_mode & 0o77},
                         {"ca.pem", "cert.pem", "nesoid.conf"})
        self.assertNotIn(self.first.token, output)

    @needs("openssl")
    def test_a_strict_client_accepts_the_certificate_for_ten_years(self):
        self.daemon(0, "--init", "Node1.example.,[fd00::2]:6553", "--advertise", "fd00::9", "--dir", "first")
        for name in ("hostname node1.example", "hostname localhost", "hostname $(hostname)",
                     "ip fd00::2", "ip fd00::9"):
            self.shell(f"openssl verify -x509_strict -purpose sslserver -attime $(date -d '3650 days' +%s) "
                       f"-CAfile first/ca.pem -verify_{name} first/cert.pem")
        self.assertIn("\naddress = ::\nport = 6553\n", (self.first.folder / "nesoid.conf").read_text())

    def test_the_reference_sets_up_three_nodes_on_one_machine(self):
        nodes = {f"700{number}": self.folder_node(f"node{number}") for number in (1, 2, 3)}
        text = recipe("reference/configuration.md", "Setup")
        self.shell("set -e\n" + re.sub(r"700\d", lambda port: str(nodes[port[0]].port), text))
        for node in nodes.values():
            node.start("/livez")
        self.admin = self.folder / "node1/admin.context"
        eventually("all are members", lambda: self.client(0, "members").stdout.count("alive") == 3)

    def test_only_the_first_run_bootstraps(self):
        self.init()
        for _ in range(2):  # The cluster is still empty at the restart.
            self.first.start()
            self.first.kill()
        for file in self.first.folder.glob("nesoi.db*"):
            file.unlink()
        self.assert_refused(self.first, "--restore", "--init", self.first.address)
        self.join(self.first)
        self.first.start("/livez")
        self.assertIn(b"no-data", self.first.request("GET", "/app")[1])

    @needs("openssl")
    def test_a_repeated_join_changes_only_the_certificate(self):
        self.init()
        self.shell("echo 'priority = 7' >>first/nesoid.conf; rm first/cluster.key;"
                   "nesoid --new-cluster-key first/cluster.key; sed -i 's/^nodes.*/&, alias.example/' first/nesoi.join")
        before = self.first.files()
        self.assertRegex(self.join(self.first), '(?s)begin with different keys.*If you want "seed = .*alias.example')
        self.assertEqual([name for name, text in self.first.files().items() if text != before[name]], ["cert.pem"])
        self.shell("openssl verify -CAfile first/ca.pem -verify_hostname alias.example first/cert.pem")

    @needs("openssl")
    def test_a_repeated_join_drops_hosts_only_on_request(self):
        def join() -> set[str]:
            self.join(self.first)
            self.shell("openssl x509 -noout -ext subjectAltName -in first/cert.pem >hosts")
            return set(re.findall(r"(?:DNS|Address):([^,\s]+)", (self.folder / "hosts").read_text()))

        self.daemon(0, "--init", self.first.address, "--advertise", "127.0.0.77:7000", "--dir", "first")
        usual = join()
        self.assertIn("127.0.0.77", usual)
        self.shell("sed 's/^nodes.*/&, alias.example, 127.0.0.78/' first/nesoi.join >copy.join;"
                   "nesoid --join copy.join --advertise fd00::9 --dir first;"
                   "sed -i 's/^address.*/address = 127.0.0.79/' first/nesoid.conf")
        self.assertEqual(join(), usual | {"alias.example", "127.0.0.78", "127.0.0.79", "FD00:0:0:0:0:0:0:9"})
        self.assertRegex(self.join(self.first), "It keeps .*alias.example.* delete .*cert.pem")
        self.shell("rm first/{cert.pem,cluster.key}; nesoid --new-cluster-key first/cluster.key;"
                   "sed -i 's/^address.*/address = 0.0.0.0/' first/nesoid.conf")
        self.assertEqual(join(), usual)

    @needs("openssl")
    def test_nothing_of_another_node_is_overwritten(self):
        self.init()
        used = self.start_node()
        used.put("/app/shop", {"config": 1})
        used.kill()
        cases = {"settings that would be lost": f"sed s/6553/6554/ {PACKAGED_SETTINGS} >nesoid.conf",
                 "cluster": "nesoid --new-cluster-key cluster.key",
                 "secrets.key": "nesoid --new-secrets-key secrets.key",
                 "from elsewhere": "openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout key.pem -out cert.pem",
                 "other data": f"cp {used.data_file} nesoi.db; cp {used.data_file}-wal nesoi.db-wal"}
        for number, (words, command) in enumerate(cases.items()):
            with self.subTest(words):
                self.shell(f"mkdir {number}; cd {number}; {command}")
                node = self.folder_node(str(number))
                self.assert_refused(node, words, "--init", node.address)
                self.assert_refused(node, words, "--join", self.join_file)

    def test_a_failed_write_leaves_nothing_and_can_be_repeated(self):
        self.first.folder.mkdir()
        shutil.copy(PACKAGED_SETTINGS, self.first.folder)
        for size in (100, 4000):  # The first file fails, or the data file.
            self.daemon(1, "--init", self.first.address, "--dir", "first", wrapper=["prlimit", f"--fsize={size}"])
            self.assertEqual({name: text for name, text in self.first.files().items() if name != "nesoi.db.lock"},
                             {"nesoid.conf": PACKAGED_SETTINGS.read_bytes()})
        self.init()
        self.first.start()

    def test_a_damaged_file_is_refused_without_showing_a_key(self):
        self.init()
        text, copy = self.join_file.read_text(), self.folder / "copy"
        key = (self.first.folder / "cluster.key").read_text().strip()
        for damaged in ("", key, text[:-100], text.replace(key, key[1:]), text.replace("cluster-key = ", ""), text * 2):
            copy.write_text(damaged)
            self.assertNotIn(key[1:20], self.join(self.second, 1, copy))
            self.assertFalse(self.second.folder.exists())
        copy.write_text(text.replace("\n", " \r\n\r\n  "), "utf-16")
        self.join(self.second, 0, copy)

    def test_wrong_usage(self):
        for arguments in ([], ["--init", ""], ["--init", "a,a"], ["--init", "10.0.0.256"], ["--init", "0.0.0.0"],
                          ["--init", "127.0.0.1,::1"], ["--init", "a\nopen"], ["--init", "a", "--init", "b"],
                          ["--init", "a", "--join", "b"], ["--init", "a", "--check"], ["--join", "a", "--copies", 2]):
            self.daemon(2, *arguments, "--dir", "first")
        for name in ("init", "join", "dir"):
            self.assertIn("is not a variable", self.daemon(2, **{f"NESOI_{name.upper()}": "a"}))
            (self.folder / "settings").write_text(f"{name} = a")
            self.assertIn("unknown key", self.daemon(2, "--config", "settings"))
        self.daemon(0, "--init", f"127.0.0.1:{free_port()},{self.second.address}", "--dir", "first")
        self.assertIn("--port", self.daemon(1, "--join", self.join_file, "--dir", "second"))

    @needs("faketime", "openssl")
    def test_a_short_certificate_stays_short_and_is_renewed_without_a_new_authority(self):
        def days_ago(days: int) -> dict:
            return {"wrapper": ["faketime", f"-{days} days"], "ASAN_OPTIONS": "verify_asan_link_order=0"}

        def warns() -> bool:
            return "certificate-expiring" in str(self.first.get("/status"))

        self.assertIn("--short-certificate needs --init", self.daemon(2, "--short-certificate"))
        self.init(**days_ago(3653 - 300))
        join = ["--join", self.join_file, "--dir", self.first.folder]
        self.daemon(0, *join, "--short-certificate", **days_ago(815))
        self.first.start()
        eventually("the status warns", warns)
        self.daemon(0, *join, **days_ago(700))
        self.shell(f"! openssl x509 -in first/cert.pem -checkend {(825 - 701) * 86400}")
        self.first.await_certificate()
        eventually("the warning ends", lambda: not warns())
        self.daemon(0, *join)
        self.first.await_certificate()
        eventually("the status warns of the last year of the CA", warns)

    @needs("faketime", "jq")
    def test_the_status_warns_a_year_ahead_and_the_guide_replaces_the_authority(self):
        self.init(wrapper=["faketime", f"-{3653 - 360} days"], ASAN_OPTIONS="verify_asan_link_order=0")
        self.first.start()
        eventually("the status warns", lambda: "certificate-expiring" in str(self.first.get("/status")))
        self.first.put("/app/shop", {"config": 1})
        self.shell("nesoi token create shop --preset reader --as-context >shop.context; cp first/{nesoi.join,ca.pem} .")
        watcher = self.start_client(None, "watch", "/app/shop", "--context-file", self.folder / "shop.context")
        watcher.await_output("config")
        for part in ("umask", "jq"):
            for command, _ in parse_session(recipe("operating/security.md", "Replace the CA", part)):
                self.shell(command)
        self.shell("mv shop.context.new shop.context")
        self.assertIn("replaces the CA", self.join(self.first, 0, self.folder / "new.join"))
        self.first.await_certificate()
        eventually("the warning ends", lambda: not self.first.get("/status")["entries"])
        for value in ("second", "third"):  # The first one may arrive on the old connection.
            self.first.put("/app/shop", {"config": value})
            watcher.await_output(value)
        self.join(self.first)  # The way back
        self.first.await_certificate()
        self.client(0, "whoami")

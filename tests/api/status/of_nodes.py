# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The entries that only one node knows, and those about other nodes."""

import signal
import socket
import subprocess

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port

from .statussetup import StatusTest, by_type


@needs("long")
class Nodes(StatusTest):
    def test_a_node_that_is_cut_off_says_that_its_list_is_incomplete(self):
        _, second, third = nodes = self.grow_cluster()
        for node in nodes:
            self.await_status(node=node)
        member = third.get("/cluster")["self"]
        third.kill()
        entry = self.await_status("node-dead")["node-dead"]
        self.assertEqual((entry["path"], entry["details"]),
                         (f"/cluster/members/{member['id']}", {"address": member["address"]}))
        second.kill()
        self.await_status("node-dead", "node-dead", "node-cut-off", gaps=("cut-off",))
        self.assertIn("no majority", self.run_status(1, "/app").stderr)
        second.start()
        third.start()
        self.await_status()

    def test_a_node_that_was_stopped_is_listed_but_is_no_fault(self):
        self.grow_cluster()[2].send_signal(signal.SIGTERM)
        self.await_status("node-left")
        self.run_status(0)

    def test_all_nodes_show_the_full_disk_of_one(self):
        first, second, third = self.grow_cluster()
        third.limit_files(0)
        first.put("/app/mail", {"config": {}})
        entries = [self.await_status("node-disk-failing", node=node) for node in (first, second)]
        self.assertEqual(entries, [self.await_status("node-disk-failing", gaps=("not-ready",), node=third)] * 2)
        third.limit_files()
        self.await_status()

    def test_all_nodes_show_a_failing_web_hook_also_under_the_next_leader(self):
        nodes = self.grow_cluster()
        hook = "/app/mail/web-hooks/mine"
        self.node.put(hook, {"endpoint": f"http://127.0.0.1:{free_port()}/"})
        self.node.put("/app/mail", {"config": {}})
        for node in nodes:
            self.assertEqual(self.await_status("web-hook-failing", node=node)["web-hook-failing"]["path"], hook)
        leader = self.await_leader(nodes)
        leader.kill()
        nodes.remove(leader)
        self.await_status("node-dead", "web-hook-failing", node=self.await_leader(nodes))
        self.ask("admin", 204, "DELETE", hook, node=nodes[0])
        self.await_status("node-dead", node=nodes[1])

    def test_a_chat_message_that_may_be_lost_is_listed(self):
        with socket.create_server(("127.0.0.1", 0)) as chat:
            chat.settimeout(LIMIT)
            self.node.put("/app/mail/web-hooks/chat", {"endpoint": f"slack+http://127.0.0.1:{chat.getsockname()[1]}/x"})
            self.node.put("/app/mail", {"config": {}})
            with chat.accept()[0]:  # It never responds.
                self.assertEqual(self.await_status("web-hook-failing")["web-hook-failing"]["details"], {"attempts": 1})

    def test_a_node_reports_its_storage_and_its_backups(self):
        backups = self.folder / "backups"
        backups.touch()  # It is no folder.
        self.node.put("/app/large", {"config": {"text": "x" * 900_000}})
        self.start_with_key("--seed", f"127.0.0.1:{self.node.port}", "--max-storage", "1M", "--backup-dir", backups)
        self.await_status("node-storage-full", "backup-old")

    def test_a_node_lacks_a_secrets_key(self):
        self.run_nesoid("--new-secrets-key", key := self.folder / "secrets.key")
        other = self.start_with_key("--seed", f"127.0.0.1:{self.node.port}", "--secrets-key-file", key)
        self.await_leader([self.node, other])
        self.ask("admin", 201, "PUT", "/secrets/db", b"hunter2", node=other)
        entry = self.await_status("secrets-key-missing", node=other)["secrets-key-missing"]
        self.assertEqual(entry["details"], {"address": f"127.0.0.1:{self.node.port}"})

    @needs("faketime", "openssl")
    def test_a_certificate_is_listed_until_it_is_replaced(self):
        certificate, key = self.folder / "cert.pem", self.folder / "key.pem"
        subprocess.run(["openssl", "genpkey", "-algorithm", "ed25519", "-out", key], check=True)

        def issue(days_ago: int) -> None:
            subprocess.run(["faketime", f"-{days_ago} days", "openssl", "req", "-x509", "-key", key, "-days", "90",
                            "-subj", "/CN=nesoi", "-addext", "subjectAltName=IP:127.0.0.1", "-out", certificate],
                           check=True, capture_output=True)

        issue(77)
        other = self.new_node("--cluster-key-file", self.key, "--seed", f"127.0.0.1:{self.node.port}",
                              "--gossip-interval", 100, "--tls-cert", certificate, "--tls-key", key)
        other.certificate = certificate
        other.start()
        self.await_status("certificate-expiring")
        self.assertIn("use --ca", self.call(other, "status").stderr)
        by_name = self.call(None, "status", "--ca", certificate, "--node", f"https://localhost:{other.port}")
        self.assertIn("use a name or an address", by_name.stderr)
        issue(91)
        self.await_status("certificate-expired")
        self.assertIn("renew the certificate", self.call(other, "status", "--ca", certificate).stderr)
        issue(75)
        self.await_status()

    def test_a_node_without_the_data_gives_no_good_news(self):
        node = self.new_node("--seed", f"127.0.0.1:{free_port()}", "--begin-alone", "never")
        node.start("/livez")
        eventually("it has no leader", lambda: "no-leader" in by_type(node.get("/status")))
        self.assertIn("not-ready", [gap["reason"] for gap in node.get("/status")["incomplete"]])

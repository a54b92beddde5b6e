# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run keeps the configuration of its program up to date."""

import http.server
import json
import signal
import stat
import subprocess
import threading

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, MEMORY, ClientTest

SHOP = "/app/shop"


@needs("long")
class Configuration(ClientTest):
    parent_folder = MEMORY

    def setUp(self):
        super().setUp()
        self.file = self.folder / "shop.json"

    def run_shop(self, node, *options, program=(), environment=None):
        return self.start_client(node, "run", "--app", f"shop={self.file}", *options,
                                 *self.program("--config", self.file, *program), environment=environment)

    def test_the_program_gets_the_configuration_and_each_change(self):
        node = self.start_node()
        node.put(SHOP, {"config": {"color": "red"}})
        self.run_shop(node, "--on-change", "HUP")
        self.assertEqual(self.await_event("started")["config"], {"color": "red"})
        node.put(SHOP, {"config": {"color": "blue"}})
        self.assertEqual(self.await_event("reloaded")["config"], {"color": "blue"})
        node.put(SHOP, {"config": {"color": "green"}})
        self.assertEqual(self.await_event("reloaded", 2)["config"], {"color": "green"})
        self.assertEqual([path.name for path in self.folder.glob("shop.json*")], ["shop.json"])

    def test_the_program_starts_when_the_application_is_created(self):
        node = self.start_node()
        client = self.run_shop(node)
        client.await_output("does not exist yet")
        node.put(SHOP, {"config": 7})
        self.assertEqual(self.await_event("started")["config"], 7)

    def test_without_a_node_the_last_configuration_is_used(self):
        node = self.start_node()
        node.put(SHOP, {"config": {"color": "red"}})
        first = self.run_shop(node)
        self.await_event("started")
        first.stop()
        node.kill()
        second = self.run_shop(node, "--on-change", "HUP")
        self.assertEqual(self.await_event("started", 2)["config"], {"color": "red"})
        self.assertIn("as it is", second.output())
        node.start()
        node.put(SHOP, {"config": {"color": "blue"}})
        self.assertEqual(self.await_event("reloaded")["config"], {"color": "blue"})

    def test_without_a_node_and_a_file_the_program_waits(self):
        node = self.start_node()
        node.put(SHOP, {"config": 1})
        node.kill()
        client = self.run_shop(node)
        client.await_output("The program starts when")
        self.assertEqual(self.all_events("started"), [])
        node.start()
        self.await_event("started")

    def test_a_program_can_be_restarted_with_new_variables(self):
        node = self.start_node()
        node.put(SHOP, {"config": {"color": "red", "max-items": 3, "open": True, "list": [1]}})
        client = self.run_shop(node, "--env", "SHOP_", "--on-change", "restart", "--srv", "shop/web1",
                               program=["--list", f"{node.url}/srv/shop"])
        self.assertEqual(self.await_event("started")["variables"],
                         {"SHOP_COLOR": "red", "SHOP_MAX_ITEMS": "3", "SHOP_OPEN": "true"})
        eventually("the host is registered", node.alive_hosts, LIMIT)
        version = node.put(SHOP, {"config": {"color": "blue"}})["updated_at"]
        self.assertEqual(self.await_event("terminated")["hosts"], {})
        self.assertEqual(self.await_event("started", 2)["variables"], {"SHOP_COLOR": "blue"})
        eventually("the host is registered again with the new version",
                   lambda: node.get("/srv/shop").get("web1", {}).get("using") == {SHOP: version}, LIMIT)
        self.assertEqual(client.stop(), 0)

    def test_a_program_that_does_not_handle_the_signal_yet_survives(self):
        node = self.start_node()
        node.put(SHOP, {"config": 1})
        ready = self.folder / "ready"
        script = f"until [ -e {ready} ]; do sleep 0.1; done; trap 'cat {self.file}; exit 4' HUP; while true; do sleep 0.1; done"
        client = self.start_client(node, "run", "--app", f"shop={self.file}", "--on-change", "HUP", "--", "sh", "-c", script)
        eventually("the file is written", self.file.exists, LIMIT)
        node.put(SHOP, {"config": 2})
        client.await_output("no handler for the signal yet")
        ready.touch()
        self.assertEqual(client.exit_code(), 4)
        self.assertTrue(client.output().endswith("2\n"))

    def test_only_instances_with_the_label_get_its_patch(self):
        node = self.start_node()
        document = {"config": {"currency": "EUR", "theme": "old"}}
        node.put(SHOP, document)
        self.run_shop(node, "--on-change", "HUP", "--label", "canary", "--srv", "shop/web1")
        self.assertEqual(self.await_event("started")["config"], document["config"])
        other = self.folder / "other.json"
        second = self.start_client(node, "run", "--app", f"shop={other}", "--srv", "shop/web2", "--on-change", "restart",
                                   "--", "sh", "-c",
                                   f"echo started >>{self.folder}/starts; echo ready; exec sleep 3600")
        second.await_output("ready")
        eventually("both hosts are registered", lambda: len(node.alive_hosts()) == 2, LIMIT)

        version = node.put(SHOP, document | {"for": {"canary": {"theme": "new"}}})["updated_at"]
        self.assertEqual(self.await_event("reloaded")["config"], {"currency": "EUR", "theme": "new"})
        eventually("both hosts use the new version",
                   lambda: [host.get("using") for host in node.get("/srv/shop").values()] == 2 * [{SHOP: version}], LIMIT)
        self.assertEqual(json.loads(other.read_text()), document["config"])
        # Nothing has changed for it, so it was not restarted.
        self.assertEqual((self.folder / "starts").read_text(), "started\n")

    def test_the_file_keeps_its_permissions(self):
        node = self.start_node()
        node.put(SHOP, {"config": {"password": "secret"}})
        self.run_shop(node, "--on-change", "HUP")
        self.await_event("started")
        self.assertEqual(stat.S_IMODE(self.file.stat().st_mode), 0o600)
        self.file.chmod(0o640)
        node.put(SHOP, {"config": {"password": "other"}})
        self.await_event("reloaded")
        self.assertEqual(stat.S_IMODE(self.file.stat().st_mode), 0o640)

    def test_a_node_that_is_down_is_skipped(self):
        down = self.start_node()
        node = self.start_node("--seed", f"127.0.0.1:{down.port}")
        down.kill()
        node.put(SHOP, {"config": 1})
        nodes = {"NESOI_NODE": f"{down.url},{node.url}"}
        self.run_shop(None, "--on-change", "HUP", "--srv", "shop/web1", environment=nodes)
        self.await_event("started")
        eventually("the host is registered", node.alive_hosts, LIMIT)
        node.put(SHOP, {"config": 2})
        self.assertEqual(self.await_event("reloaded")["config"], 2)

    def test_another_node_takes_over(self):
        first = self.start_node()
        second = self.start_node("--seed", f"127.0.0.1:{first.port}")
        first.put(SHOP, {"config": 1})
        eventually("the second node has the application", lambda: second.request("GET", SHOP)[0] == 200, LIMIT)
        self.run_shop(None, "--on-change", "HUP", environment={"NESOI_NODE": f"{first.url},{second.url}"})
        self.await_event("started")
        first.kill()
        second.put(SHOP, {"config": 2})
        self.assertEqual(self.await_event("reloaded")["config"], 2)

    @needs("openssl")
    def test_a_token_and_a_certificate_are_used(self):
        key, certificate, private = (self.folder / name for name in ("cluster.key", "cert.pem", "key.pem"))
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True, capture_output=True)
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
                        "-subj", "/CN=nesoi", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", private,
                        "-out", certificate], check=True, capture_output=True)
        node = self.start_secure_node(key, certificate, private)
        node.put(SHOP, {"config": 1})
        token = node.put("/tokens/shop", {"allow": {SHOP: "read", "/srv/shop": "write"}})["token"]
        secret = self.folder / "token"
        secret.write_text(token + "\n")

        untrusted = self.call(node, "get", SHOP, "--token-file", secret)
        self.assertEqual(untrusted.returncode, 3)
        self.assertIn("certificate", untrusted.stderr)
        without_token = self.call(node, "get", SHOP, "--ca", certificate)
        self.assertEqual(without_token.returncode, 1)
        self.assertIn("token", without_token.stderr)

        options = {"NESOI_TOKEN_FILE": str(secret), "NESOI_CA": str(certificate)}
        refused = self.start_client(node, "run", "--srv", "bank/web1", "--", "sleep", "3600", environment=options)
        refused.await_output("/srv/bank/web1 cannot be registered: The token")
        self.assertEqual(refused.stop(), 128 + signal.SIGTERM)
        self.assertNotIn("could not be deleted", refused.output())

        self.run_shop(node, "--on-change", "HUP", "--srv", "shop/web1", environment=options)
        self.await_event("started")
        eventually("the host is registered", node.alive_hosts, LIMIT)
        node.put(SHOP, {"config": 2})
        self.assertEqual(self.await_event("reloaded")["config"], 2)

    def start_secure_node(self, key, certificate, private):
        node = self.new_node("--cluster-key-file", key, "--tls-cert", certificate, "--tls-key", private)
        node.certificate = certificate
        node.token = subprocess.run([self.nesoid, "--cluster-key-file", key, "--admin-token"], check=True, text=True,
                                    capture_output=True).stdout.strip()
        node.start()
        return node

    def test_bad_responses_change_nothing(self):
        """A server that is no node, or an attacker, sends these documents one after the other."""
        good = {"name": "shop", "config": {"color": "red"}, "updated_at": "2026-12-01 00:00:00.000000"}
        later = good | {"updated_at": "2026-12-02 00:00:00.000000"}
        texts = [json.dumps(good), "", "<html>", "[]", '{"config": ' + 100000 * "[" + 100000 * "]" + "}",
                 json.dumps(later | {"config": 17 * 1024 * 1024 * "x"}),  # Too large
                 json.dumps({"name": "shop", "updated_at": later["updated_at"]}),
                 json.dumps(good | {"config": "older", "updated_at": "2026-11-01 00:00:00.000000"}),
                 json.dumps(later | {"config": {"color": "blue"}})]
        count = 0
        await_event = self.await_event

        class Server(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                nonlocal count
                if count > 0:
                    await_event("started")
                body = texts[min(count, len(texts) - 1)].encode()
                count += 1
                self.send_response(200)
                self.send_header("Content-Length", str(len(body)))
                self.send_header("Content-Type", "application/json")
                self.send_header("Cache-Control", "no-cache")
                self.send_header("ETag", f'"{count}"')
                self.end_headers()
                try:
                    self.wfile.write(body)
                except OSError:
                    pass  # The client has closed the connection, because the body is too large.

            def log_message(self, *_):
                pass

        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Server)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        threading.Thread(target=server.serve_forever).start()
        self.run_shop(None, "--on-change", "HUP", environment={"NESOI_NODE": f"http://127.0.0.1:{server.server_port}"})
        self.assertEqual(self.await_event("reloaded")["config"], {"color": "blue"})
        self.assertEqual([event["config"] for event in self.all_events("started")], [{"color": "red"}])
        self.assertGreaterEqual(count, len(texts))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoid --dev."""

import concurrent.futures
import json
import os
import re
import signal
import subprocess
from pathlib import Path

from support.client.changes import CONFIG, SHOP, ChangeTest
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, DevNode, Node, clean_environment, free_port
from support.receiver import Receiver
from support.recoveries import back_up
from support.rollouts import ask

LAST_STEP = " status\n"


class DevTest(ChangeTest):
    def start_node(self, *options: str, **start) -> Node:
        node = DevNode(self.nesoid, self.folder, *options)
        self.addCleanup(node.kill)
        node.start(**start)
        return node

    def start_usual_node(self, *options: object) -> Node:
        return super().start_node(*options)

    def run_nesoid(self, *arguments: object) -> subprocess.CompletedProcess:
        return subprocess.run([self.nesoid, *map(str, arguments)], capture_output=True, text=True, timeout=LIMIT,
                              cwd=self.folder, env=clean_environment())

    def store_password(self) -> None:
        self.expect(0, "secret", "put", "db", text="hunter2\n")
        self.expect(0, "put", CONFIG, "--format", "yaml", text="password: nesoi-secret(db)\n")

    def delivered_password(self) -> str:
        return self.call(None, "--node", self.node.url, "run", "--app", "shop", "--env", "SHOP_", "--",
                         "printenv", "SHOP_PASSWORD").stdout


class Start(DevTest):
    def test_the_first_steps_work_as_printed_and_never_reach_the_usual_node(self):
        production = self.start_usual_node()
        with subprocess.Popen([self.nesoid, "--dev", "--port", "0", "--log-level", "error"], stdout=subprocess.PIPE,
                              text=True, env=clean_environment()) as node:
            try:
                steps = []
                for line in node.stdout:
                    steps += [line] if line.startswith("  ") else []
                    if line.endswith(LAST_STEP):
                        break
                environment = clean_environment({"PATH": f"{self.nesoi.parent}:{os.environ['PATH']}",
                                                 "NESOI_NODE": production.url, "NESOI_TOKEN": "nesoi_" + "0" * 40})
                results = [subprocess.run(["sh", "-c", step], capture_output=True, text=True, timeout=LIMIT,
                                          env=environment, cwd=self.folder) for step in steps]
            finally:
                node.kill()
        self.assertEqual([result.returncode for result in results], [0] * 4, results)
        self.assertTrue(all(" --node http://127.0.0.1:" in step for step in steps))
        self.assertEqual(results[2].stdout, "hunter2\n")
        self.assertIn("Nothing needs attention", results[3].stdout)
        self.assertEqual(production.get("/app"), {})

    @needs("namespaces", "ip")
    def test_it_needs_no_option_and_no_writable_folder(self):
        script = """ip link set lo up
            mkfifo output
            mount -t tmpfs -o ro none empty
            cd empty
            TMPDIR=$PWD HOME=$PWD "$0" --dev >../output &
            grep -m1 'is ready' ../output
            echo x | "$1" secret put db
            kill $!"""
        (self.folder / "empty").mkdir()
        result = subprocess.run(["unshare", "--map-root-user", "--mount", "--net", "--pid", "--fork", "--kill-child",
                                 "--mount-proc", "sh", "-ec", script, self.nesoid, self.nesoi], capture_output=True,
                                text=True, timeout=LIMIT, cwd=self.folder, env=clean_environment())
        self.assertIn("ready at http://127.0.0.1:6553.", result.stdout, result.stderr)
        self.assertRegex(result.stdout, r"\b[0-9a-f]{16}\b", result.stderr)

    def test_it_ignores_the_variables(self):
        (self.folder / "nesoid.conf").write_text("nonsense\n")
        node = self.start_node(environment={
            "NESOI_CONFIG": str(self.folder / "nesoid.conf"), "NESOI_DATA_FILE": str(self.folder / "real.db"),
            "NESOI_ADDRESS": "127.0.0.2", "NESOI_PORT": "x", "NESOI_CLUSTER_KEY_FILE": "/no/key", "NESOI_TYPO": "1"})
        node.put(SHOP, {"config": 1})
        self.assertEqual(list(self.folder.glob("real.db*")), [])

    def test_it_refuses_settings_for_data_keys_and_other_nodes(self):
        seed = f"127.0.0.1:{free_port()}"
        before = set(self.folder.iterdir())
        for option, *value in (("--data-file", "a.db"), ("--config", "a.conf"), ("--seed", seed), ("--open",),
                               ("--advertise", "127.0.0.2"), ("--cluster", "prod"), ("--begin-alone", "never"),
                               ("--cluster-key-file", "key"), ("--secrets-key-file", "key"), ("--tls-cert", "cert"),
                               ("--backup-dir", "."), ("--audit-log", "audit"), ("--max-storage", "1G"),
                               ("--public-url", "http://localhost"), ("--cors-origin", "*"), ("--restore", "a.db"),
                               ("--init", "127.0.0.1", "--dir", "."), ("--new-cluster-key", "key"), ("--check",)):
            result = self.run_nesoid("--dev", "--port", 0, option, *value)
            self.assertEqual(result.returncode, 2, option)
            self.assertIn(f"--dev cannot be combined with {option}:", result.stderr)
        self.assertEqual(set(self.folder.iterdir()), before)

    @needs("namespaces")
    def test_it_refuses_other_addresses(self):
        for address in "0.0.0.0", "::", "10.0.0.1":
            result = subprocess.run(["unshare", "--map-root-user", "--net", self.nesoid, "--dev", "--address", address],
                                    capture_output=True, text=True, timeout=LIMIT)
            self.assertEqual(result.returncode, 2)
            self.assertIn("must be a loopback address", result.stderr)

    def test_it_takes_the_limits_of_production(self):
        node = self.start_node("--max-body", "100", "--address", "127.0.0.1")
        self.assertEqual(node.request("PUT", SHOP, {"name": "shop", "config": "x" * 100})[0], 413)

    def test_a_port_in_use_is_an_error(self):
        result = self.run_nesoid("--dev", "--port", self.node.port)
        self.assertEqual((result.returncode, result.stdout), (1, ""))
        self.assertIn("--port", result.stderr)

    def test_wrong_guesses_lead_to_it(self):
        self.assertIn("nesoid --dev", self.run_nesoid("--data-file", ":memory:").stderr)
        self.assertIn("nesoid --dev", self.call(self.start_usual_node(), "secret", "put", "db", text="x").stderr)

    def test_it_has_no_file_and_forgets_everything(self):
        folder = self.folder / "empty"
        folder.mkdir()
        large = {"config": "x" * 500_000}
        source = self.start_usual_node()
        for number in range(5):
            source.put(f"/app/a{number}", large)
        self.node = self.start_node(wrapper=["env", "-C", folder, f"TMPDIR={folder}", f"HOME={folder}"])
        self.expect(0, "restore", back_up(source), "--yes")  # Its upload is too large for a buffer.
        self.assertEqual(self.node.get("/app/a4")["config"], large["config"])
        self.store_password()
        links = [os.path.realpath(link) for link in Path(f"/proc/{self.node.pid}/fd").iterdir() if int(link.name) > 2]
        self.assertEqual([link for link in links if os.path.isfile(link) and not re.match("/(proc|sys)/", link)], [])
        self.node.kill()
        self.assertEqual(list(folder.iterdir()), [])
        self.node.start()
        self.assertEqual((self.node.get("/app"), self.node.get("/secrets")), ({}, {"secrets": []}))
        self.node.send_signal(signal.SIGTERM)
        eventually("the node has stopped", lambda: "Stopped." in self.node.log(), LIMIT)
        self.assertNotIn(" warning ", self.node.log())


class Use(DevTest):
    def test_secrets_are_checked_delivered_rotated_and_destroyed(self):
        self.store_password()
        self.assertEqual(self.delivered_password(), "hunter2\n")
        self.assertIn("bd", self.expect(1, "set", SHOP, "password=nesoi-secret(bd)").stderr)
        self.assertIn(b"urn:nesoi:problem:no-secret", self.node.request("GET", "/secrets/bd/latest")[1])
        first = self.node.get(SHOP)["nesoi_secrets"]["db"]
        self.expect(0, "secret", "put", "db", text="hunter#3")
        result = self.expect(0, "put", "/app/mail/config", "--format", "ini", text="a=nesoi-secret(db)")
        self.assertIn("misread", result.stderr)
        latest = self.node.get("/app/mail")["nesoi_secrets"]["db"]
        self.expect(0, "secret", "rotate", "db", "--to", latest, "--allow-untested")
        self.assertEqual(self.delivered_password(), "hunter#3\n")
        self.assertEqual(self.node.request("DELETE", f"/secrets/db/{first}?force=true")[0], 204)
        self.assertEqual(self.node.request("GET", f"/secrets/db/{first}")[0], 410)
        self.assertIn("Nothing needs attention", self.expect(0, "status").stdout)

    def test_it_is_an_open_node(self):
        self.assertTrue(self.node.get("/cluster")["open"])
        for path, document in (("/tokens/ci", {"allow": {"/": "read"}}),
                               ("/policies/prod", {"covers": "/app/*", "approvals": 1})):
            status, body = self.node.request("PUT", path, {"name": path.rpartition("/")[2]} | document)
            self.assertEqual((status, json.loads(body)["type"]), (403, "urn:nesoi:problem:open-mode"))

    def test_schemas_policies_rollouts_and_web_hooks_work(self):
        self.store_password()
        receiver = Receiver(self)
        self.expect(0, "hook", "add", SHOP, "chat", receiver.url)
        self.expect(0, "put", f"{SHOP}/schema", text='{"properties": {"pool": {"type": "integer"}}}')
        self.assertIn("pool", self.expect(1, "set", SHOP, "pool=many").stderr)
        self.start_client(self.node, "run", "--app", f"shop={self.folder}/shop.yaml", "--srv", "shop/web1",
                          "--on-change", "restart", *self.program())
        eventually("the instance is alive", lambda: self.node.alive_hosts() == ["web1"], LIMIT)
        self.expect(0, "policy", "set", "prod", "--covers", SHOP, "--min-bake", "1")
        self.assertIn("policy", self.expect(1, "set", SHOP, "pool=5").stderr)
        self.expect(0, "set", SHOP, "pool=5", "--rollout", "--bake", "1")
        self.assertEqual(self.config()["pool"], 5)
        self.assertIn("hunter2", (self.folder / "shop.yaml").read_text())
        self.assertIn(SHOP, receiver.await_next().json()["uri"])

    def test_the_history_can_be_read_during_writes(self):
        def write(name: str) -> None:
            for number in range(50):
                self.node.put(f"/app/{name}", {"config": [number, "x" * 10_000]})

        with concurrent.futures.ThreadPoolExecutor() as pool:
            writers = [pool.submit(write, name) for name in ("shop", "mail")]
            while not all(writer.done() for writer in writers):
                self.node.get("/history")
            for writer in writers:
                writer.result()
        self.expect(0, "undo", SHOP)
        self.assertEqual(self.config()[0], 48)

    def test_no_node_can_join_it(self):
        self.node.put(SHOP, {"config": 1})
        other = self.new_node("--seed", f"127.0.0.1:{self.node.port}", "--begin-alone", "never")
        other.start("/cluster")
        eventually("the node has refused a message", lambda: "Refused a message" in self.node.log(), LIMIT)
        self.assertEqual([len(node.get("/cluster")["members"]) for node in (self.node, other)], [1, 1])
        self.assertEqual(other.request("GET", "/readyz")[0], 503)
        self.expect(0, "status")

    def test_web_pages_cannot_read_it(self):
        self.store_password()
        rebound = {"Host": "attacker.example"}
        for status, fields in ((421, rebound), (421, rebound | {"Accept-Language": "en", "Sec-Fetch-Site": "none"}),
                               (403, rebound | {"Origin": "http://attacker.example"}), (403, {"Origin": "null"}),
                               (403, {"Sec-Fetch-Site": "cross-site"}), (403, {"Sec-Fetch-Site": "same-site"}),
                               (200, {"Host": "localhost", "Accept-Language": "en", "Sec-Fetch-Site": "none"}),
                               (200, {"Accept-Language": "*", "Sec-Fetch-Mode": "cors"}),  # Node.js
                               (200, {"Host": "host.docker.internal:6553"})):
            answer = ask(self.node.port, "GET", "/secrets/db/latest", fields=fields)
            self.assertEqual((answer.status, b"hunter2" in answer.body), (status, status == 200), fields)

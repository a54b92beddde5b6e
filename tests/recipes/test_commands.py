# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the short sessions with nesoi and curl: client.md, apply.md, history.md, run.md and rest-api.md."""

import json

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port
from support.recipes import recipe
from support.situations import SituationTest, addresses, local_addresses, parse_session
from support.versions import short_name


class Commands(SituationTest):
    def use(self, nodes: list) -> None:
        self.environment["NESOI_NODE"] = ",".join(node.url for node in nodes)

    def test_nesoi_changes_an_application(self):
        nodes = self.start_cluster()
        self.use(nodes)
        (self.folder / "application.yml").write_text("pool: {max: 20}\ndebug: true\n")
        self.session(recipe("reference/client.md", "nesoi put"))
        eventually("the next node has it", lambda: nodes[1].request("GET", "/app/shop")[0] == 200)
        nodes[0].kill()
        (self.folder / "application.yml").write_text("pool: {max: 10}\n")
        outputs = self.session(recipe("reference/client.md", "Wait for copies"), is_exact=False)
        self.assertIn("replaced /app/shop/config", outputs[0])
        self.use(nodes[1:])
        survivors = {node.get("/cluster")["self"]["id"] for node in nodes[1:]}
        eventually("a survivor leads, so that no write is decided alone",
                   lambda: all(node.get("/cluster")["leader"] in survivors for node in nodes[1:]))
        self.shell("""echo '{"name": "shop", "config": {"pool": {"max": 20}, "debug": true}}' | nesoi put /app/shop""")
        self.session(recipe("reference/client.md", "nesoi set"))
        self.shell("nesoi set /app/shop pool.max=2000 --reason 'larger pool'")
        history, undone = self.session(recipe("guides/history.md", "History"), is_exact=False)
        self.assertRegex(history, r"TIME \(UTC\) +VERSION +BY +CHANGE +REASON\n.* pool.max +larger pool\n")
        self.assertIn("pool.max: 2000 → 30\nreplaced /app/shop\n", undone)

    def test_nesoi_takes_back_one_change(self):
        node = self.start_node()
        self.use([node])
        versions = [node.put("/app/shop", {"config": {"log": log, "port": port}})["updated_at"]
                    for log, port in (("info", 8080), ("debug", 8080), ("debug", 9090))]
        text = recipe("guides/history.md", "Take back one change", replace={"2ef178f": short_name(versions[1])})
        self.assertIn('log: "debug" → "info"\nreplaced /app/shop\n', self.session(text, is_exact=False)[1])
        self.assertEqual(node.get("/app/shop")["config"], {"log": "info", "port": 9090})

    def test_nesoi_applies_a_folder(self):
        self.use([self.start_node()])
        self.shell("mkdir config; echo 'a = 1' >config/mail.toml; echo '{}' >config/shop.schema.json")
        file = self.folder / "config/shop.yaml"
        file.write_text("pool: {max: 20}\ndb: {password: old}\nhosts: [db1, db2]\n")
        self.shell("nesoi apply config")
        file.write_text("pool: {max: 50}\ndb: {password: new}\nhosts: [db1, db2, db3]\n")
        columns = {"  shop.schema.json  ": "…"}
        self.session(recipe("guides/apply.md", "Configuration in git", replace=columns))

    @needs("curl")
    def test_curl_writes_and_reads(self):
        nodes = self.start_cluster()
        first = local_addresses(nodes[:1])
        self.assertIn('"EUR"', self.session(recipe("reference/rest-api.md", "REST API", replace=first))[1])
        self.session(recipe("reference/rest-api.md", "Patch", replace=first))
        self.assertEqual(nodes[0].get("/app/shop")["config"], {"currency": "EUR", "pool": {"max": 30}})
        nodes[0].put("/app/shop", {"config": {"cache": 60, "database": "db1.example", "debug": False}})
        self.session(recipe("reference/rest-api.md", "Search", replace=first))
        self.session(recipe("reference/rest-api.md", "Reasons", replace=first))
        self.assertIn(b"larger pool", nodes[0].request("GET", "/app/shop/history")[1])

        nodes[2].kill()
        copies, = self.session(recipe("reference/rest-api.md", "Wait for copies", replace=addresses(nodes[:1])),
                               is_exact=False)
        self.assertIn("Nesoi-Copies: 2", copies)
        nodes[0].put("/app/shop", {"config": "old"})
        text = recipe("reference/rest-api.md", "Read your own writes", replace=addresses(nodes[:2]))
        write, _, read = text.rpartition("$ ")
        tag = self.session(write, is_exact=False)[0].partition('ETag: "')[2].partition('"')[0]
        self.assertEqual(json.loads(self.shell(read.replace("01a212cc68f84561-2bdf07ba47c4abfd", tag)))["config"], {})

    def start_run(self, command: str, program: str, script: str):
        """Runs a command of the manual, and a script as the program that it names."""
        (self.folder / program).write_text(f"#!/bin/sh\n{script}\n")
        (self.folder / program).chmod(0o755)
        client = self.start_script(f"run{free_port()}.sh", f"#!/bin/sh\nexec {command}")
        self.addCleanup(lambda: (client.terminate(), client.wait(LIMIT)))
        return client

    def test_nesoi_runs_a_server(self):
        nodes = self.start_cluster()
        port = free_port()
        self.shell("echo 'hosts: none' >application.yml; mkdir shop; touch shop/health")
        (export, _), (put, _), (run, _) = parse_session(recipe(
            "guides/run.md", "Start an instance", replace=addresses(nodes[:2]) | {"/etc": self.folder, "8080": port}))
        self.environment["NESOI_NODE"] = self.shell(f"{export}; {put} >/dev/null; echo -n $NESOI_NODE")
        client = self.start_run(run, "shop-server",
                                f"cd shop; cat application.yml; exec python3 -m http.server --bind 127.0.0.1 {port}")
        eventually("it is registered", lambda: nodes[1].alive_hosts())
        nodes[0].kill()
        self.shell(f"echo 'hosts: some' >application.yml; {put}")
        eventually("it has the new file", lambda: "hosts: some" in client.log.read_text())

    def test_nesoi_passes_variables_and_labels(self):
        node = self.start_node()
        self.use([node])
        (self.folder / ".env").write_text("CURRENCY=EUR\n")
        (put, _), (run, _) = parse_session(recipe("guides/run.md", "Environment variables"))
        self.shell(put)
        self.assertIn("EUR", self.run_to_end(run, "echo $CURRENCY"))

        node.put("/app/shop", json.loads(recipe("guides/run.md", "Labels and patches", '"for"')))
        (run, _), = parse_session(recipe("guides/run.md", "Labels and patches", "nesoi run", {"/etc": self.folder}))
        self.assertIn('"theme": "new"', self.run_to_end(run, "cat shop.json"))
        self.session(recipe("guides/run.md", "Labels and patches", "nesoi get").rpartition("$ ")[0])

    def run_to_end(self, command: str, script: str) -> str:
        client = self.start_run(command, "shop-server", script)
        self.assertEqual(client.wait(LIMIT), 0)
        return client.log.read_text()

    def test_nesoi_elects_a_master(self):
        nodes = self.start_cluster()
        self.use(nodes)
        nodes[0].kill()
        (run, _), (cat, shown) = parse_session(
            recipe("guides/run.md", "Elect a master", replace={"/run/jobs": self.folder}))
        client = self.start_run(run, "scheduler", "trap : USR1; while :; do sleep 1; done")
        eventually("it is the master", lambda: "This instance is the master of /srv/jobs." in client.log.read_text())
        eventually("the file has its role", lambda: self.shell(cat) == shown)

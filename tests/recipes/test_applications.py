# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the recipes that store and deliver configurations: apply.md, files.md, schemas.md and run.md."""

import json
import shlex
import signal

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port
from support.recipes import LOOPBACK, fetch, recipe
from support.situations import NGINX, SituationTest, local_addresses, parse_session


class Applications(SituationTest):
    @needs("curl")
    def test_curl_stores_a_file(self):
        node = self.start_node()
        (self.folder / "application.yml").write_text("port: 8080 # behind the proxy\n")
        self.session(recipe("guides/files.md", "Use curl", "curl", local_addresses([node])))

    @needs("curl")
    def test_a_schema_refuses_a_file_and_a_check_stores_nothing(self):
        node = self.start_node()
        self.session(recipe("reference/schemas.md", "Schemas", replace=local_addresses([node])))
        check = recipe("guides/schemas.md", "Check without storing", replace=local_addresses([node]))
        self.assertIn('"max": 100', self.shell(f"echo 'pool: {{max: 100}}' >application.yml; {check}"))
        self.assertIn("must be at most 100", self.shell(f"echo 'pool: {{max: 101}}' >application.yml; ! {check}"))
        self.assertEqual(node.request("GET", "/app/shop")[0], 404)

    @needs("nginx")
    def test_nginx_gets_only_the_files_that_it_accepts(self):
        nodes = self.start_cluster()
        port = free_port()
        self.environment["NESOI_NODE"] = ",".join(node.url for node in nodes)
        (command, shown), = parse_session(recipe("guides/run.md", "Verify a new file", "nginx -t", {
            "/etc/nginx": self.folder, "nginx -t": f"nginx -e stderr -p {self.folder} -t",
            "nginx -g": f"nginx -e stderr -p {self.folder} -c nginx.conf -g"}))

        def store(directive: str, text: str) -> None:
            server = f'server {{ {directive} {LOOPBACK}:{port}; return 200 "{text}"; }}'
            (self.folder / "new.conf").write_text(NGINX % server)
            self.shell("nesoi put /app/web/config new.conf")

        store("listen", "first")
        client = self.start_script("web.sh", f"#!/bin/sh\nexec {command}")
        self.addCleanup(lambda: (client.terminate(), client.wait(LIMIT)))
        for _, hosts in self.situations(nodes):
            store("listen", str(len(hosts)))
            eventually("nginx has the file", lambda: fetch(port) == (200, b"%d" % len(hosts)))
        store("lisen", "wrong")
        eventually("the file is refused", lambda: shown.rpartition(" is refused")[2] in client.log.read_text())
        self.assertIn('return 200 "301"', (self.folder / "nginx.conf").read_text())
        eventually("the workers from before the last reload have exited", lambda: fetch(port) == (200, b"301"))

    def test_the_entry_point_of_a_container_runs_its_command(self):
        """Joins ENTRYPOINT and CMD as an engine does. tests/client has nesoi as process 1."""
        nodes = self.start_cluster()
        self.environment["NESOI_NODE"] = ",".join(node.url for node in nodes)
        text = recipe("guides/run.md", "In a container", replace={"/run/": "./"})
        lines = dict(line.split(" ", 1) for line in text.replace("\\\n", "").splitlines())
        command = shlex.join(json.loads(lines["ENTRYPOINT"]) + json.loads(lines["CMD"]))
        server = self.folder / "bin/shop-server"
        server.write_text("#!/bin/sh\ncat shop.json; exec sleep 3600\n")
        server.chmod(0o755)
        for live, hosts in self.situations(nodes):
            live[0].put("/app/shop", {"config": {"hosts": len(hosts)}})
            container = self.start_script("container.sh", f"#!/bin/sh\nexec {command}")
            eventually("the server has its file", lambda: f'"hosts": {len(hosts)}' in container.log.read_text())
            eventually("it is registered", lambda: len(live[0].alive_hosts()) == len(hosts) + 1)
            container.terminate()
            self.assertEqual(container.wait(LIMIT), 128 + signal.SIGTERM)

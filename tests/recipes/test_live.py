# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the programs of docs/guides/live.md."""

import json
import signal
import subprocess

from support.initclusters import InitClusterTest
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Node, free_port
from support.recipes import LOOPBACK, example, listens, program, recipe
from support.situations import NGINX, local_addresses

# What a browser and the page would provide. Debian's EventSource for Node.js takes the place of the browser's.
PAGE = """
const EventSource = require("eventsource");
function readHosts() {
    fetch("%s/srv/shop?alive=true").then(response => response.json())
        .then(hosts => console.log(JSON.stringify(Object.keys(hosts))), () => {});
}
"""


def last_line(process: subprocess.Popen) -> str:
    return ["", *process.log.read_text().split("\n")][-2]


class Live(InitClusterTest):
    def await_metric(self, node: Node, line: str) -> None:
        eventually(line, lambda: f"\n{line}\n".encode() in node.request("GET", "/metrics")[1])

    def read_json(self, name: str) -> dict | None:
        file = self.folder / name
        return json.loads(file.read_text()) if file.exists() else None

    @needs("curl")
    def test_curl_waits_for_a_change(self):
        node = self.start_node()
        node.put("/app/shop", {"config": 1})
        tag = self.shell(f"curl -o /dev/null -w '%header{{etag}}' {node.url}/app/shop")
        curl = self.start_script("wait.sh", "#!/bin/sh\n" + recipe(
            "guides/live.md", "Long polling", "curl -i",
            local_addresses([node]) | {'"01a212cc68f84561-2bdf07ba47c4abfd"': tag}))
        self.await_metric(node, "nesoi_waiting_reads 1")
        node.put("/app/shop", {"config": 2})
        self.assertEqual(curl.wait(LIMIT), 0)
        self.assertRegex(curl.log.read_text(), r'(?s)^HTTP/1.1 200 .*"config": 2')

    @needs("curl")
    def test_event_streams_follow_a_service_from_node_to_node(self):
        nodes = self.start_cluster()
        self.start_script("hosts.sh", example("live/hosts.sh", local_addresses(nodes)))

        def await_hosts(hosts: list[str]) -> None:
            eventually("the shell has them", lambda: (found := self.read_json("hosts.json")) is not None
                       and sorted(found) == hosts)

        for _, hosts in self.situations(nodes):
            await_hosts(hosts)
        nodes[1].put("/srv/shop/web1", {"endpoints": {}, "ttl": 1})
        await_hosts(hosts[1:])

    @needs("curl")
    def test_curl_shows_events(self):
        node = self.start_node()
        command = recipe("guides/live.md", "Event stream", "curl -N", local_addresses([node])).partition("\n")[0]
        curl = self.start_script("events.sh", "#!/bin/sh\n" + command.removeprefix("$ "))
        eventually("the stream begins", lambda: "event: position" in curl.log.read_text())
        self.session(recipe("guides/live.md", "Heartbeats", "curl -X PUT", local_addresses([node])))
        eventually("there is an event", lambda: '"path": "/srv/shop/web2"' in curl.log.read_text())

    @needs("eventsource", "nodejs")
    def test_a_page_follows_a_service_across_a_restart_of_its_node(self):
        nodes = self.start_cluster()
        (self.folder / "page.js").write_text(
            PAGE % nodes[0].url + recipe("guides/live.md", "Event stream", "EventSource", local_addresses(nodes[:1])))
        page = self.run_beside(program("node"), "page.js", environment={"NODE_PATH": "/usr/share/nodejs"})
        for live, hosts in self.situations(nodes):
            if live != nodes:
                nodes[0].start()
            eventually(f"the page has {len(hosts)} hosts", lambda: json.dumps(hosts, separators=(",", ":"))
                       in page.log.read_text().splitlines())

    @needs("eventsource", "nginx", "nodejs")
    def test_a_page_survives_an_error_from_the_proxy(self):
        node, port = self.start_node(), free_port()
        # Unlike a browser, Debian's EventSource tries again after a 502. After a 429, both give up.
        (self.folder / "nginx.conf").write_text(NGINX % f"""server {{
            listen {LOOPBACK}:{port}; access_log access.log; error_page 502 =429 @down;
            location / {{ proxy_pass {node.url}; }} location @down {{ return 429; }} }}""")
        self.run_beside(program("nginx"), "-e", "stderr", "-p", self.folder, "-c", "nginx.conf",
                        "-g", "daemon off; master_process off;")
        eventually("the proxy listens", lambda: listens(port))
        (self.folder / "page.js").write_text(PAGE % node.url + "setInterval(() => {}, 1000);\n" + recipe(
            "guides/live.md", "Event stream", "EventSource", {"127.0.0.1:6553": f"{LOOPBACK}:{port}"}))
        node.put("/srv/shop/web1", {"endpoints": {}})
        page = self.run_beside(program("node"), "page.js", environment={"NODE_PATH": "/usr/share/nodejs"})
        eventually("the page has the host", lambda: last_line(page) == '["web1"]')
        node.kill()
        eventually("the proxy refuses", lambda: '" 429 ' in (self.folder / "access.log").read_text())
        node.start()
        self.await_metric(node, "nesoi_event_streams 1")
        node.put("/srv/shop/web2", {"endpoints": {}})
        eventually("the page has both hosts", lambda: last_line(page) == '["web1","web2"]')

    @needs("curl")
    def test_an_instance_registers_sends_heartbeats_and_deregisters(self):
        nodes = self.start_cluster()
        script = example("live/register.sh", local_addresses(nodes) | {"$(hostname)": "shell"})
        for live, hosts in self.situations(nodes):
            process = self.start_script("register.sh", script, "sleep", "3600")
            eventually("it is registered", lambda: live[0].alive_hosts() == ["shell", *hosts])
            if live != nodes:  # Once only, because a heartbeat takes 10 seconds.
                live[0].request("DELETE", "/srv/shop/shell")
                eventually("it sends a heartbeat", lambda: live[0].alive_hosts() == ["shell", *hosts])
            process.send_signal(signal.SIGTERM)
            self.assertEqual(process.wait(LIMIT), 143)
            eventually("it is deleted", lambda: all(node.alive_hosts() == hosts for node in live))
        self.assertEqual(self.start_script("register.sh", script, "sh", "-c", "exit 7").wait(LIMIT), 7)

    @needs("curl")
    def test_the_scripts_report_errors_until_curl_has_the_ca_and_a_token(self):
        nodes = self.init_cluster()
        secure = {f"http://{old}": f"https://{new}" for old, new in local_addresses(nodes).items()}

        def start_scripts() -> list[subprocess.Popen]:
            number = len(self._logs)
            return [self.start_script(f"hosts{number}.sh", example("live/hosts.sh", secure)),
                    self.start_script(f"register{number}.sh", example(
                        "live/register.sh", secure | {"$(hostname)": "shell"}), "sleep", "3600")]

        settings = recipe("guides/live.md", "Following changes",
                          replace={"/etc/shop/ca.pem": nodes[0].certificate, "nesoi_4f0c…": nodes[0].token})
        self.await_log(start_scripts(), "certificate")
        (self.folder / ".curlrc").write_text(settings.splitlines()[0])
        self.await_log(start_scripts(), "error: 401")
        (self.folder / ".curlrc").write_text(settings)
        start_scripts()
        eventually("one script sees the host of the other", lambda: "shell" in (self.read_json("hosts.json") or {}))

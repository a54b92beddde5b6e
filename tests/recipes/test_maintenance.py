# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""docs/guides/discovery.md#take-a-host-out-of-service: hosts that are out of service."""

import json
import re
import subprocess

from support.needs import needs
from support.patience import eventually
from support.recipes import HOST_COUNTS, fetch, recipe
from support.situations import SituationTest, parse_session

HEADING = "Take a host out of service"
WEB1 = "/srv/shop/web1"


def numbered_hosts(count: int) -> dict[str, dict]:
    return {f"web{number}": {"endpoints": {"http": f"http://10.0.0.{6 + number % 200}:8080/"}}
            for number in range(1, count + 1)}


class Maintenance(SituationTest):
    @needs("curl")
    def test_the_commands_of_the_manual(self):
        nodes = self.start_cluster()
        nodes[0].kill()
        commands = recipe("guides/discovery.md", HEADING, "nesoi disable")
        commands += recipe("guides/discovery.md", HEADING, "curl", {"http://127.0.0.1:6553": nodes[1].url})
        steps = parse_session(commands)
        self.environment["NESOI_NODE"] = ",".join(node.url for node in nodes)
        for count in (*HOST_COUNTS, 2):
            self.set_hosts(nodes[1:], "shop", numbered_hosts(count))
            if count == 0:
                outputs = [self.shell(f"set +e; {command}; echo $?") for command, _ in steps[:3]]
                self.assertEqual([int(output.split()[-1]) for output in outputs], [1, 0, 1])
                self.assertIn("There is no host /srv/shop/web1", outputs[0])
                continue
            outputs = self.session(commands, is_exact=False)
            self.assertEqual(len(outputs), 5)
            self.assertEqual(re.findall(r"(\w+) +out of service .* new disk", outputs[1]), ["web1"])
            self.assertEqual(len(nodes[1].alive_hosts()), count)
        for (_, shown), output in zip(steps, outputs):
            self.assertRegex(output, r"\A" + ".+".join(map(re.escape, shown.split("…"))) + r"\Z")

    def test_it_outlasts_heartbeats_and_restarts(self):
        nodes = self.start_cluster()
        command = ("run", "--srv", "shop/web1", "--ttl", 3, "--", "sleep", 3600)
        instance = self.start_client(nodes[0], *command)
        eventually("the host is registered", lambda: all(node.alive_hosts() for node in nodes))
        self.assertEqual(self.call(nodes[1], "disable", WEB1).returncode, 0)
        eventually("all nodes leave it out", lambda: not any(node.alive_hosts() for node in nodes))
        instance.stop()
        for node in nodes:
            node.kill()
        for node in nodes:
            node.start("/livez")
        self.start_client(nodes[2], *command)
        times = set()
        eventually("heartbeats arrive",
                   lambda: times.add(nodes[0].get("/srv/shop").get("web1", {}).get("updated_at")) or len(times) > 3)
        self.assertEqual([node.alive_hosts() for node in nodes], [[]] * 3)
        self.assertEqual(self.call(nodes[0], "undo", f"{WEB1}/maintenance").returncode, 1)  # Nothing came before.
        self.assertEqual(self.call(nodes[0], "enable", WEB1).returncode, 0)
        eventually("all nodes list it", lambda: all(node.alive_hosts() for node in nodes))

    @needs("curl", "jq")
    def test_clients_that_follow_the_service_notice_it(self):
        node = self.start_node()
        self.set_hosts([node], "shop", numbered_hosts(2))
        watch = self.run_beside(self.nesoi, "--node", node.url, "watch", "/srv/shop?alive=true", "--",
                                "jq", "--compact-output", "keys")
        events = self.run_beside("curl", "--silent", "--no-buffer", f"{node.url}/events?path=/srv/shop")
        eventually("both follow the service", lambda: watch.log.read_text() and "position" in events.log.read_text())
        for count, command in enumerate(("disable", "enable"), 2):
            self.call(node, command, WEB1)
            eventually("the watch has printed the hosts", lambda: watch.log.read_text().count("[") == count)
        self.assertEqual(watch.log.read_text().split(), ['["web1","web2"]', '["web2"]', '["web1","web2"]'])
        pattern = r'event: (\w+)\ndata: .*"path": "(.*?)"'
        eventually("the stream has both",
                   lambda: re.findall(pattern, events.log.read_text()) == [("replaced", WEB1)] * 2)

    @needs("sqlite3")
    def test_exports_and_backups_bring_it_back(self):
        node = self.start_node()
        self.set_hosts([node], "shop", numbered_hosts(2))
        for host in ("web1", "web2"):
            self.call(node, "disable", f"/srv/shop/{host}", "--reason", "Platte für " + host)
        node.request("DELETE", "/srv/shop/web2")
        export = self.call(node, "export").stdout
        backup = self.folder / "backup.db"
        subprocess.run(["sqlite3", node.data_file, f".backup {backup}"], check=True)
        for command, text in ((("import", "-"), export), (("restore", backup, "--yes"), "")):
            other = self.start_node()
            result = self.call(other, *command, text=text)
            self.assertEqual(result.returncode, 0, result.stderr)
            self.assertEqual(other.get("/export")["resources"], json.loads(export)["resources"])
            self.assertEqual([one["reason"] for one in other.get("/maintenance").values()],
                             ["Platte für web1", "Platte für web2"])
            self.assertEqual(other.alive_hosts(), [])

    def test_an_empty_input_is_no_mistake(self):
        node = self.start_node()
        self.set_hosts([node], "shop", numbered_hosts(1))
        result = self.call(node, "put", f"{WEB1}/maintenance")
        self.assertEqual((result.returncode, result.stderr, node.alive_hosts()), (0, "", []))

    def test_a_token_lists_only_its_hosts(self):
        key = self.folder / "key"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True, capture_output=True)
        nodes = self.start_cluster("--cluster-key-file", key)
        self.set_hosts(nodes[:1], "shop", numbered_hosts(2))
        for host in ("web1", "web2"):
            self.assertEqual(nodes[0].request("PUT", f"/srv/shop/{host}/maintenance")[0], 201)
        token = nodes[0].put("/tokens/one", {"allow": {WEB1: "read"}})["token"]
        body = fetch(nodes[0].port, "/maintenance", {"Authorization": f"Bearer {token}"})[1]
        self.assertEqual(list(json.loads(body)), [f"{WEB1}/maintenance"])

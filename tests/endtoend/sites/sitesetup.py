# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The setup of docs/operating/sites.md. Each site is a network namespace with a node, four instances and a proxy."""

import os
import shlex
from pathlib import Path

from support.fleets import START, Load, SecureFleetTest
from support.namespaces.network import SEARCH_PATH, Host, Network, inside
from support.needs import needs
from support.patience import eventually
from support.processes import Client, Node, clean_environment
from support.recipes import fetch, program, recipe

SITES = {site: [f"{site}{number}" for number in range(1, 5)] for site in ("eu", "us", "asia")}
LEADER_SITE = "us"
OPERATOR_SITE = "asia"  # Commands run here, so no test cuts it off.
LOSS = 1  # Percent of the packets between sites
PROXY_PORT = 8000

# The program responds with its name and its database. In "us", it crashes with the database "bad".
SHOP_SERVER = r"""
sed -n 's/^database: \([a-z-]*\).*/return 200 "$name \1";/p' "$1/shop.yaml" >"$1/shop.conf"
case $2 in us*) sed -i /bad/s/return/crash/ "$1/shop.conf" ;; esac
""" + START


def shop_yaml(database: str) -> str:
    return f"# The shop\ndatabase: {database} # for orders\n"


def site_of(name: str) -> str:
    return name[:-1]


class SiteNode(Node):
    """The test's own requests come from the node's site, so they also work while that is cut off."""

    def __init__(self, nesoid: Path, folder: Path, host: Host, options: list):
        super().__init__(nesoid, folder, [*map(str, options), "--address", "0.0.0.0", "--advertise", host.address])
        self._host = host
        self._command = host.command(*self._command)
        self.address = f"{host.address}:{self.port}"

    def request(self, method: str, path: str, document: object = None) -> tuple[int, bytes]:
        with inside(self._host.namespace):
            return super().request(method, path, document)


@needs("networks")
class SitesTest(SecureFleetTest):
    """Each test begins with load in each site."""

    names = sorted(sum(SITES.values(), []))
    addresses = ["10.66.0.1", "10.66.0.2", "10.66.0.3"]

    def setUp(self):
        self.network = self.enterContext(Network())
        self.hosts = {site: self.network.add(address) for site, address in zip(SITES, self.addresses)}
        self.enterContext(inside(self.hosts[OPERATOR_SITE].namespace))
        super().setUp()
        (self.folder / "haproxy.mustache").write_text(
            recipe("operating/sites.md", "Keep requests in their site", "listen shop"))
        self.loads = {site: self._start_proxy_and_load(site) for site in SITES}
        self.await_responses("first", *SITES)
        self.connect_sites()

    def start_cluster(self, *options_of_nodes: list) -> list[Node]:
        self.node_in: dict[str, SiteNode] = {}
        for site, options in zip(SITES, options_of_nodes):
            seeds = [f"--seed={node.address}" for node in self.node_in.values()]
            node = SiteNode(self.nesoid, self.folder, self.hosts[site],
                            [*options, *seeds, "--priority", int(site == LEADER_SITE)])
            node.certificate, node.token = self._certificate, self._admin.strip()
            self.addCleanup(node.kill)
            node.start()
            self.node_in[site] = node
        return list(self.node_in.values())

    def start_nodes(self) -> None:
        super().start_nodes()
        self.environment["NESOI_NODE"] = self._node_urls(OPERATOR_SITE)

    def store_shop(self) -> None:
        (self.folder / "shop.yaml").write_text(shop_yaml("first"))
        for line in recipe("operating/sites.md", "Start a node in each site").splitlines():
            if line != "umask 077":  # Each line has its own shell, and the folder is private.
                self.assert_exits(self.start_command("admin", line, "--copies", 3), 0)

    def start_instance(self, name: str) -> Client:
        folder, port = self.prepare_nginx(name, "0.0.0.0")
        (folder / "theme.conf").touch()
        return self._start_in(site_of(name), name, recipe("operating/sites.md", "Label the instances", replace={
            "--label eu": f"--label {site_of(name)}", "--srv shop": f"--srv shop/{name}", "/etc": folder,
            "8080": port, "/health": "/?health", "--drain 2": "--drain 1",
            "./shop-server": shlex.join(["sh", "-c", SHOP_SERVER, program("nginx"), str(folder), name])}))

    def start_command(self, token: str, block: str, *options: object) -> Client:
        """Runs the first line of a block of the guide, with further options."""
        line = block.splitlines()[0].removeprefix("$ ")
        return self._start_in(OPERATOR_SITE, token,
                              f"{line} --token-file {token}.token {shlex.join(map(str, options))}")

    def cut_off(self, site: str) -> None:
        lost = self.hosts[site]
        for host in self.network.hosts:
            host.drop(set(self.addresses) - {lost.address} if host is lost else {lost.address}, LOSS)

    def connect_sites(self) -> None:
        self.network.lose(LOSS)

    def await_responses(self, database: str, *sites: str) -> None:
        for site in sites:
            self.loads[site].await_responses(database)

    def assert_starts(self, **expected: list[str]) -> None:
        """Checks with which databases the instances have restarted. A keyword is an instance, or else its site."""
        starts = {name: [] for name in self.names}
        for name, database in self.restarts():
            starts[name].append(database)
        self.assertEqual(starts, {name: expected.get(name, expected.get(site_of(name), [])) for name in self.names})

    def restarts(self) -> list[tuple[str, str]]:
        """Returns the instance and the database of each start since the setup."""
        return [(name, detail.split()[-1].rstrip('";'))
                for name, event, detail in self.records()[self._first_record:] if event == "start"]

    def assert_sites_kept_serving(self) -> None:
        for load in self.loads.values():
            load.stop()
        most_down = {site: self.count_most_down(names) for site, names in SITES.items()}
        durations = [duration for load in self.loads.values() for duration in load.durations]
        print(f"{self.id()}: {len(durations)} requests, the slowest took {max(durations):.2f} s, "
              f"most down at once: {most_down}\n", end="", flush=True)
        self.assertEqual(max(most_down.values()), 1, most_down)
        for site, load in self.loads.items():
            self.assertEqual(load.failures, [], site)
            self.assertEqual(load.responders, set(SITES[site]), f"Requests have left {site}.")
        self.assertEqual([name for name, one in self.instances.items() if one.process.poll() is not None], [])

    def _start_proxy_and_load(self, site: str) -> Load:
        self._start_in(site, f"proxy-{site}", recipe("operating/sites.md", "Keep requests in their site", "nesoi run", {
            "--label eu": f"--label {site}", "/run/haproxy": f"haproxy-{site}"}))
        with inside(self.hosts[site].namespace):  # The thread of the load stays in this namespace.
            eventually("the proxy serves", lambda: fetch(PROXY_PORT)[0] == 200)
            load = Load(PROXY_PORT, SITES[site], clients=1)
        self.addCleanup(load.stop)
        return load

    def _start_in(self, site: str, log_name: str, command: str) -> Client:
        environment = self.environment | {"NESOI_NODE": self._node_urls(site),
                                          "XDG_CACHE_HOME": str(self.folder / "cache" / log_name),
                                          "PATH": f"{self.nesoi.parent}{os.pathsep}{SEARCH_PATH}"}
        del environment["NESOI_TOKEN_FILE"]
        client = Client(self.hosts[site].command("env", "-C", str(self.folder), "sh", "-c", f"exec {command}"),
                        self.folder / f"{log_name}.log", clean_environment(environment))
        self.addCleanup(client.kill)
        return client

    def _node_urls(self, site: str) -> str:
        return ",".join(f"https://{self.node_in[one].address}" for one in sorted(SITES, key=lambda one: one != site))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The master of a service during a partition."""

import json
import subprocess
import time

from support.namespaces.cluster import Cluster
from support.namespaces.network import Host
from support.namespaces.node import PORT, Node
from support.namespaces.scenario import Scenario
from support.patience import eventually


class Elections(Scenario):
    def test_one_of_the_two_masters_of_a_partition_stays(self):
        with self.cluster(3) as cluster:
            alone, *majority = cluster.nodes

            def is_master(name: str) -> bool:
                return (cluster.folder / name).read_text() == "master\n"

            def log(name: str) -> str:
                return (cluster.folder / f"{name}.log").read_text()

            self._start_instance(cluster, "a", alone.host, [alone])
            eventually("a is the master", lambda: _masters(majority[0]) == ["a"])
            self._start_instance(cluster, "b", alone.host, [alone])
            self._start_instance(cluster, "c", majority[0].host, [majority[0]])
            eventually("all know the master", lambda: all("The master of /srv/shop is a" in log(name) for name in "bc"))

            cluster.split([alone], majority)
            begin = time.monotonic()
            self.report_time("another took over", eventually("c takes over", lambda: is_master("c"), since=begin))
            times = set()
            eventually("a sends heartbeats to its node", lambda: len(times) > 2 or
                       times.add(json.loads(alone.get("/srv/shop/a"))["updated_at"]))
            self.assertEqual([name for name in "abc" if is_master(name)], ["a", "c"])

            cluster.network.heal()
            eventually("all know the master", lambda: all("The master of /srv/shop is c" in log(name) for name in "ab"))
            eventually("the nodes agree", lambda: all(_masters(node) == ["c"] for node in cluster.nodes))
            self.assertEqual([log(name).count("This instance is the master") for name in "abc"], [1, 0, 1])
            self.assertEqual([name for name in "abc" if is_master(name)], ["c"])

    def test_a_master_whose_node_is_cut_off_continues_with_another_one(self):
        with self.cluster(3) as cluster:
            alone, *majority = cluster.nodes
            outside = cluster.network.add("10.66.0.100")
            self._start_instance(cluster, "b", outside, cluster.nodes)
            eventually("b is the master", lambda: _masters(majority[0]) == ["b"])
            self._start_instance(cluster, "a", outside, majority)

            cluster.split([alone], majority)
            times = set()
            eventually("the majority has heartbeats of a whole ttl", lambda: len(times) > 4 or
                       times.add(json.loads(majority[0].get("/srv/shop/b"))["updated_at"]))
            self.assertEqual(_masters(majority[0]), ["b"])
            self.assertNotIn("no longer", (cluster.folder / "b.log").read_text())

    def _start_instance(self, cluster: Cluster, name: str, host: Host, nodes: list[Node]) -> None:
        urls = (argument for node in nodes for argument in ("--node", f"http://{node.host.address}:{PORT}"))
        command = host.command("env", "no_proxy=*", str(self.client), "run", *urls, "--srv", f"shop/{name}", "--elect",
                               "--role-file", str(cluster.folder / name), "--", "sleep", "3600")
        with (cluster.folder / f"{name}.log").open("wb") as log:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=log, start_new_session=True)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)


def _masters(node: Node) -> list[str]:
    return [name for name, host in json.loads(node.get("/srv/shop?alive=true")).items() if host["master"]]

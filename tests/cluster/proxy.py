# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""HAProxy in front of a cluster, on a host of its own."""

import subprocess

from support.namespaces.cluster import Cluster
from support.namespaces.node import PORT, Answer, ask_from
from support.patience import eventually
from support.recipes import program

ADDRESS = "10.66.0.200"
CONFIGURATION = """
defaults
    mode http
    timeout connect 60s
    timeout check 60s
    timeout client 60s
    timeout server 60s
    retries 3
    option redispatch 1
    option http-buffer-request
    retry-on conn-failure empty-response 503
frontend clients
    bind {address}:{port}
    monitor-uri /all-up
    monitor fail if {{ nbsrv(nodes) lt {count} }}
    default_backend nodes
backend nodes
    balance roundrobin
    option httpchk GET /readyz
    default-server check inter 200ms fall 1 rise 1
{servers}
"""


class Proxy:
    """Use as a context manager. It sends requests to nodes that are ready, and repeats requests that got
    a 503 at another one."""

    def __init__(self, cluster: Cluster):
        self.host = cluster.network.add(ADDRESS)
        self._file = cluster.folder / "haproxy.cfg"
        servers = "\n".join(f"    server node{number} {node.host.address}:{PORT}"
                            for number, node in enumerate(cluster.nodes))
        self._file.write_text(CONFIGURATION.format(address=ADDRESS, port=PORT, servers=servers,
                                                   count=len(cluster.nodes)))
        self._log = cluster.folder / "haproxy.log"

    def __enter__(self) -> "Proxy":
        with self._log.open("ab") as log:
            self._process = subprocess.Popen(self.host.command(program("haproxy"), "-db", "-f", str(self._file)),
                                             stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
        self.await_all_nodes()
        return self

    def __exit__(self, *_exception) -> None:
        self._process.kill()
        self._process.wait()

    def await_all_nodes(self) -> None:
        eventually("the proxy uses all nodes", self._is_ready)

    def ask(self, method: str, path: str, document: dict | None = None) -> Answer:
        return ask_from(self.host, ADDRESS, method, path, document)

    def _is_ready(self) -> bool:
        assert self._process.poll() is None, self._log.read_text(errors="replace")
        try:
            return self.ask("GET", "/all-up").status == 200
        except OSError:
            return False

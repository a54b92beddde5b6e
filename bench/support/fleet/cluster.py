# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The nodes of one build with a cluster key, and real `nesoi` processes that use them."""

import json
import os
import subprocess
import time
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Self

from support.api import Request
from support.certificates import Certificates
from support.clusters import agree, view
from support.documents import compact
from support.servers import BenchError, Nesoid, free_port

REAL_PREFIX = "real-"  # of the names of real instances
REAL_INSTANCES = 4


def wait_until(holds: Callable[[], bool], seconds: float, pause: float = 0.1) -> bool:
    end = time.monotonic() + seconds
    while not holds():
        if time.monotonic() > end:
            return False
        time.sleep(pause)
    return True


def require(what: str, holds: Callable[[], bool], seconds: float, pause: float = 0.1) -> None:
    if not wait_until(holds, seconds, pause):
        raise BenchError(f"Not within {seconds:.0f} s: {what}.")


@dataclass(frozen=True)
class Build:
    folder: Path
    is_baseline: bool  # Its clients are those of 0.2.0.
    has_floors: bool = False

    @classmethod
    def of(cls, nesoid: str) -> Self:
        build = cls(Path(nesoid).parents[1], is_baseline=False)
        if build.nesoid != nesoid or not Path(build.nesoi).is_file():
            raise BenchError(f"There must be {build.nesoid} and {build.nesoi}.")
        return build

    @property
    def nesoid(self) -> str:
        return str(self.folder / "daemon" / "nesoid")

    @property
    def nesoi(self) -> str:
        return str(self.folder / "client" / "nesoi")


class Node(Nesoid):
    def __init__(self, program: str, folder: Path, key_file: Path, token: str):
        super().__init__(program, folder)
        self.fields = {"Authorization": f"Bearer {token}"}
        self.options = ["--cluster-key-file", str(key_file)]

    def command(self) -> list[str]:
        return [*super().command(), *self.options]

    def metrics(self) -> dict[str, float]:
        """Returns the values by name and labels. "size" is that of the response, which the next one will count."""
        text = self.ask(Request("GET", "/metrics"))
        samples = (line.rpartition(" ") for line in text.decode().splitlines() if line and not line.startswith("#"))
        return {name: float(value) for name, _, value in samples} | {"size": len(text)}

    def call(self, method: str, path: str, document: Mapping[str, object] | None = None) -> Any:
        """Returns the JSON of the response, which must be a 2xx. It may take a minute."""
        connection = self.connect(timeout=60)
        try:
            connection.request(method, path, None if document is None else compact(dict(document)), self.fields)
            response = connection.getresponse()
            body = response.read()
        finally:
            connection.close()
        if response.status // 100 != 2:
            raise BenchError(f"{method} {path} has the status {response.status}: {body[:300].decode(errors='replace')}")
        return json.loads(body)


class Cluster:
    """Use as a context manager. At its end, it kills its nodes and clients."""

    def __init__(self, build: Build, folder: Path, size: int = 3, has_dns: bool = False):
        folder.mkdir(parents=True)
        self.build = build
        self.folder = folder
        key_file = folder / "cluster.key"
        subprocess.run([build.nesoid, "--new-cluster-key", key_file], check=True, capture_output=True)
        self.token = subprocess.run([build.nesoid, "--cluster-key-file", key_file, "--admin-token"], check=True,
                                    text=True, capture_output=True).stdout.strip()
        (folder / "token").touch(0o600)
        (folder / "token").write_text(self.token)
        self.nodes = [Node(build.nesoid, folder / f"node-{number}", key_file, self.token) for number in range(size)]
        self.ports = [node.port for node in self.nodes]
        self.dns_port = free_port() if has_dns else 0
        self.nodes[0].options += ["--dns-port", str(self.dns_port)]
        self._client_settings = {"NESOI_TOKEN_FILE": str(folder / "token")}
        self._clients: list[subprocess.Popen[bytes]] = []
        self._instances: list[subprocess.Popen[bytes]] = []

    def add_secrets_key(self) -> None:
        """Call it before the nodes start."""
        key_file = self.folder / "secrets.key"
        subprocess.run([self.build.nesoid, "--new-secrets-key", key_file], check=True, capture_output=True)
        for node in self.nodes:
            node.options += ["--secrets-key-file", str(key_file)]

    def add_tls(self) -> None:
        """Call it before the nodes start."""
        certificates = Certificates(self.folder)
        self._client_settings["NESOI_CA"] = certificates.ca
        for node in self.nodes:
            node.options += certificates.nesoid_options
            node.tls = certificates.client_context

    def leader(self) -> Node:
        for node in self.nodes:
            if (state := view(node))["leader"] == state["self"]["id"]:
                return node
        raise BenchError("The cluster has no leader.")

    def import_resources(self, resources: Mapping[str, object]) -> None:
        self.leader().call("POST", "/import", {"nesoi_export": 1, "resources": resources})

    def start_client(self, *arguments: str, log: str = "clients.log") -> subprocess.Popen[bytes]:
        """Each client begins with another node."""
        first = len(self._clients) % len(self.nodes)
        nodes = self.nodes[first:] + self.nodes[:first]
        environment = {"PATH": os.environ["PATH"], "XDG_CACHE_HOME": str(self.folder), "HOME": str(self.folder),
                       "NESOI_NODE": ",".join(f"{node.scheme}://{node.host}" for node in nodes),
                       **self._client_settings}
        with (self.folder / log).open("ab") as output:
            self._clients.append(subprocess.Popen([self.build.nesoi, *arguments], cwd=self.folder, env=environment,
                                                  stdin=subprocess.DEVNULL, stdout=output, stderr=output))
        return self._clients[-1]

    def start_instances(self, service: str, *options: str, count: int = REAL_INSTANCES) -> None:
        """Starts `nesoi run`, and waits for the hosts. In the options, {} stands for the name of the instance."""
        for number in range(count):
            name = f"{REAL_PREFIX}{number}"
            self._instances.append(self.start_client(
                "run", "--srv", f"{service}/{name}", "--endpoint", "http=http://127.0.0.1:1/",
                *(option.format(name) for option in options), "--", "sleep", "86400"))

        def are_registered() -> bool:
            self.check_alive()
            return len(self.nodes[0].call("GET", "/srv").get(service, {}).get("hosts", ())) >= count

        require(f"the real instances of {service} have registered", are_registered, 20)

    def check_alive(self) -> None:
        for node in self.nodes:
            if node.is_started:
                node.check_alive()
        if any(instance.poll() is not None for instance in self._instances):
            raise BenchError(f"A real instance has exited:\n{(self.folder / 'clients.log').read_text()[-500:]}")

    def __enter__(self) -> Self:
        with ExitStack() as stack:
            stack.callback(self._kill)
            for number, node in enumerate(self.nodes):
                node.members = [*self.nodes[:number]]
                node.start()
                node.members = [*self.nodes]
            require("the nodes agree on a leader", lambda: agree(self.nodes), 20, 0.05)
            require("each node knows that the others confirm copies", self._know_levels, 20, 0.05)
            if self.build.has_floors:
                self.leader().call("PUT", "/policies/keep", {"name": "keep", "covers": "/srv/*", "floor": "50%"})
            stack.pop_all()
        return self

    def __exit__(self, *_exception: object) -> None:
        self._kill()

    def _know_levels(self) -> bool:
        """A node can see another one alive before it knows its level, and refuses `?copies=3` until then."""
        return all(member["level"] > 0 for node in self.nodes for member in view(node)["members"])

    def _kill(self) -> None:
        for client in self._clients:
            client.kill()  # Its keeper stops the program.
        for client in self._clients:
            client.wait()
        for node in self.nodes:
            if node.is_started:
                node.kill()

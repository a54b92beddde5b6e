# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A node, and Debian's services with the examples of the package nesoi-client, on machines with systemd."""

import json
import re
import socket
import ssl
import threading
import urllib.request

from support.patience import PATIENCE, eventually
from support.recipes import recipe
from support.situations import parse_session

from .machines import Machine

EXAMPLES = "/usr/share/doc/nesoi-client/examples"


def fetch(url: str) -> str:
    with urllib.request.urlopen(url, timeout=PATIENCE) as response:
        return response.read().decode()


class Node:
    """A node that is set up as the security guide says, with a certificate from elsewhere. Any thread may call it."""

    def __init__(self, machine: Machine):
        self.url = f"https://{machine.address}:6553"
        settings = recipe("operating/security.md", "With the Debian package", "backup-dir")
        machine.run(f"""sudo dpkg --install nesoid_*.deb && grep -v ^seed | sudo tee /etc/nesoi/nesoid.conf &&
            nesoid --new-cluster-key cluster.key && nesoid --new-secrets-key secrets.key &&
            openssl req -x509 -newkey ed25519 -nodes -subj /CN=nesoi -addext subjectAltName=IP:{machine.address} \\
                -keyout key.pem -out cert.pem""", settings)
        for part in ("--check", "set-environment"):
            for command, _ in parse_session(recipe("operating/security.md", "With the Debian package", part)):
                machine.run(command)
        self.certificate = machine.run("cat cert.pem")
        self.token = machine.run("nesoid --cluster-key-file cluster.key --admin-token").strip()
        self._tls = ssl.create_default_context(cadata=self.certificate)

    def read(self, path: str):
        request = urllib.request.Request(self.url + path, headers={"Authorization": f"Bearer {self.token}"})
        with urllib.request.urlopen(request, timeout=PATIENCE, context=self._tls) as response:
            return json.load(response)

    def discover(self, service: str) -> dict[str, dict]:
        """Returns the live hosts by name."""
        return self.read(f"/srv/{service}?alive=true")

    def install_client(self, machine: Machine) -> None:
        """Also gives the machine's user the administrator's token."""
        machine.run("sudo dpkg --install nesoi-client_*.deb && sudo tee /etc/nesoi/ca.pem", self.certificate)
        machine.run(f"export NESOI_NODE={self.url} NESOI_CA=/etc/nesoi/ca.pem NESOI_TOKEN={self.token}")


class Service:
    """A service on one machine. Its application and its service in Nesoi have the same name."""

    def __init__(self, node: Node, machine: Machine, unit: str, name: str):
        self.node, self.machine, self.unit, self.name = node, machine, unit, name
        self.url = f"http://{machine.address}/"

    def follow_example(self, edit: str = "") -> None:
        """Starts the service, and runs the commands at the head of its example. edit: a sed script to adapt it."""
        run, example = self.machine.run, self.unit.partition("@")[0]
        run(f"sudo systemctl enable --now {example}")
        run(f"nesoi token create {self.name}-{self.machine.name} --preset instance --app {self.name} "
            f"--srv {self.name}/{self.machine.name} --as-context >context && "
            f"sudo mv context /etc/nesoi/run/{example}.context")
        text = run(f"cp {EXAMPLES}/* . && sed -i '{edit}' {example}.conf && cat {example}.conf")
        for command in re.findall(r"^# +\$ (.*)", text, re.MULTILINE):
            run(command)
        run(f"sudo nesoi run --config /etc/nesoi/run/{self.unit}.conf --dry-run")
        self.await_host()

    def await_host(self) -> None:
        """A running service is registered at once, but takes part in rollouts only after its first reload."""
        eventually(f"{self.unit} of {self.machine.name} is registered",
                   lambda: self.node.discover(self.name).get(self.machine.name, {}).get("using"))

    def await_response(self, text: str) -> None:
        eventually(f"{self.url} responds with {text}", lambda: fetch(self.url) == text)

    def is_listening(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex((self.machine.address, 80)) == 0

    def show(self, unit: str, name: str) -> str:
        return self.machine.run(f"systemctl show --property={name} --value {unit}").strip()

    def store(self, file: str) -> None:
        self.machine.run(f"nesoi put /app/{self.name}/config --format text", file)

    def roll_out(self, file: str, options: str = "--bake 1") -> None:
        self.machine.run(f"nesoi rollout /app/{self.name} - --format text {options}", file)

    def expect_rollback(self, file: str, cause: str) -> None:
        result = self.machine.try_command(f"nesoi rollout /app/{self.name} - --format text", file)
        rollout = self.node.read(f"/app/{self.name}/rollout")
        assert (rollout["state"], rollout.get("failure", {}).get("cause")) == ("taken-back", cause), (rollout, result)


class Load:
    """Sends requests to the live hosts of a service, like a load balancer, until the end of its `with` block."""

    ROUNDS = 10  # Requests to each host before the next discovery

    def __init__(self, node: Node, service: str):
        self.requests = 0
        self.failures: list[str] = []
        self.fewest_hosts = len(node.discover(service))
        self._done = threading.Event()
        self._thread = threading.Thread(target=self._send, args=(node, service))

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_):
        self._done.set()
        self._thread.join()

    def _send(self, node: Node, service: str) -> None:
        while not self._done.wait(0.005):
            try:
                hosts = list(node.discover(service).values())
                self.fewest_hosts = min(self.fewest_hosts, len(hosts))
                for host in hosts * self.ROUNDS:
                    self.requests += 1
                    fetch(host["endpoints"]["http"])
                    self._done.wait(0.002)
            except Exception as error:
                self.failures.append(repr(error))

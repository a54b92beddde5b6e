# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes, clients and programs on 127.0.0.1."""

import contextlib
import http.client
import json
import os
import random
import resource
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Mapping, Sequence
from pathlib import Path

from .patience import PATIENCE, eventually

LIMIT = PATIENCE
PROGRAM = Path(__file__).resolve().parent / "programs/program.py"
# For tests that expect a host to be deleted: nesoi waits a few seconds for that, and a busy disk can take longer.
MEMORY = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None


def free_port() -> int:
    """Returns a port that is free for TCP and UDP. The system does not give it to clients, so that a node can use it again
    after a restart. An abstract socket reserves it against other tests until this process ends."""
    while True:
        port = random.randrange(12000, 32000)
        with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp, contextlib.suppress(OSError):
            with socket.socket(socket.AF_UNIX) as reservation:
                reservation.bind(f"\0nesoi-test-port-{port}")
                reservation.detach()
            tcp.bind(("127.0.0.1", port))
            udp.bind(("127.0.0.1", port))
            return port


def clean_environment(additional: Mapping[str, str] | None = None) -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items()
                 if not name.startswith("NESOI_") and not name.lower().endswith("_proxy")}
    return inherited | {"XDG_CACHE_HOME": "/proc/no-cache", "XDG_CONFIG_HOME": "/proc/none"} | dict(additional or {})


def is_running(pid: int) -> bool:
    """Returns whether the process exists and has not ended."""
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


class Node:
    """A nesoid that can be killed and started again."""

    def __init__(self, program: Path, folder: Path, options: list[str], ip: str = "127.0.0.1", port: int = 0):
        self.ip = ip
        self.port = port or free_port()
        self.certificate: Path | None = None
        self.has_expired_certificate = False
        self.token: str | None = None
        self.data_file = folder / f"{self.port}.db"
        self._command = [program, "--address", ip, "--port", str(self.port),
                         "--data-file", self.data_file, *options]
        self._log = folder / f"{self.port}.log"
        self._process: subprocess.Popen | None = None

    @property
    def url(self) -> str:
        return f"{'https' if self.certificate else 'http'}://{self.ip}:{self.port}"

    def add_options(self, *options: str) -> None:
        """Adds options for all later starts."""
        self._command += options

    def start(self, path: str = "/readyz", options: Sequence[str] = (),
              environment: Mapping[str, str] | None = None, wrapper: Sequence[str] = ()) -> None:
        """Waits until the node responds to this path with 200. The other arguments are for this start."""
        with self._log.open("ab") as log:
            self._process = subprocess.Popen([*wrapper, *self._command, *options], stdout=log, stderr=log,
                                             env=clean_environment(environment))
        eventually(f"{self.url} is ready: {self._log.read_text()}", lambda: self._serves(path), LIMIT)

    def kill(self) -> None:
        if self._process is not None:
            self._process.kill()
            self._process.wait()

    @property
    def pid(self) -> int:
        return self._process.pid

    def send_signal(self, number: int) -> None:
        self._process.send_signal(number)

    def log(self) -> str:
        return self._log.read_text()

    def limit_files(self, size: int = resource.RLIM_INFINITY) -> None:
        """Lets writes beyond this size of a file fail, as on a full disk. Without a size, it ends the limit."""
        resource.prlimit(self._process.pid, resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY))

    def request(self, method: str, path: str, document: object = None) -> tuple[int, bytes]:
        if self.certificate:
            context = ssl.create_default_context(cafile=self.certificate)
            if self.has_expired_certificate:
                context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
            connection = http.client.HTTPSConnection(self.ip, self.port, timeout=LIMIT, context=context)
        else:
            connection = http.client.HTTPConnection(self.ip, self.port, timeout=LIMIT)
        try:
            fields = {"Authorization": f"Bearer {self.token}"} if self.token else {}
            connection.request(method, path, None if document is None else json.dumps(document), fields)
            response = connection.getresponse()
            return response.status, response.read()
        finally:
            connection.close()

    def get(self, path: str) -> dict:
        status, body = self.request("GET", path)
        assert status == 200, body
        return json.loads(body)

    def put(self, path: str, document: dict) -> dict:
        """Writes a resource, whose name is the end of its path."""
        status, body = self.request("PUT", path, {"name": path.rpartition("/")[2]} | document)
        assert status in (200, 201), body
        return json.loads(body)

    def alive_hosts(self, service: str = "shop") -> list[str]:
        return list(self.get(f"/srv/{service}?alive=true"))

    def _serves(self, path: str) -> bool:
        assert self._process.poll() is None, self._log.read_text()
        try:
            return self.request("GET", path)[0] == 200
        except (OSError, http.client.HTTPException):
            return False


class DevNode(Node):
    """A `nesoid --dev`."""

    def __init__(self, program: Path, folder: Path, *options: str):
        super().__init__(program, folder, [])
        self._command = [program, "--dev", "--port", str(self.port), *options]


class Client:
    """A nesoi that runs in the background."""

    def __init__(self, command: list, log: Path, environment: Mapping[str, str]):
        self._log = log
        with log.open("wb") as output:
            self.process = subprocess.Popen(command, stdout=output, stderr=output, env=environment)

    def output(self) -> str:
        return self._log.read_text()

    def await_output(self, text: str) -> None:
        eventually(f"nesoi prints {text!r}", lambda: text in self.output(), LIMIT)

    def stop(self) -> int:
        self.process.send_signal(signal.SIGTERM)
        return self.exit_code()

    def exit_code(self) -> int:
        return self.process.wait(LIMIT)

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()


class ClientTest(unittest.TestCase):
    """A test with its own folder. The runner sets the attributes."""

    nesoid: Path
    nesoi: Path
    parent_folder: str | None = None

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(dir=self.parent_folder)))
        self.events = self.folder / "events"  # See program.py.
        self.events.touch()
        self._clients = 0

    def new_node(self, *options: object) -> Node:
        node = Node(self.nesoid, self.folder, [str(option) for option in options])
        self.addCleanup(node.kill)
        return node

    def start_node(self, *options: object) -> Node:
        node = self.new_node(*options)
        node.start()
        return node

    def call(self, node: Node | None, *arguments: object, text: str = "",
             environment: Mapping[str, str] | None = None) -> subprocess.CompletedProcess:
        """Runs a nesoi that ends by itself."""
        options = ["--node", node.url] if node else []
        return subprocess.run([self.nesoi, *map(str, arguments), *options], input=text, text=True, timeout=LIMIT,
                              capture_output=True, env=clean_environment(environment))

    def start_client(self, node: Node | None, *arguments: object, environment: Mapping[str, str] | None = None) -> Client:
        """Runs a nesoi in the background."""
        options = ["--node", node.url] if node else []
        self._clients += 1
        client = Client([self.nesoi, *options, *map(str, arguments)], self.folder / f"client{self._clients}.log",
                        clean_environment(environment))
        self.addCleanup(client.kill)
        return client

    def program(self, *options: object) -> list[object]:
        """Returns the end of a command line for nesoi run: the program whose events await_event() returns."""
        return ["--", sys.executable, PROGRAM, self.events, *options]

    def all_events(self, kind: str) -> list[dict]:
        events = [json.loads(line) for line in self.events.read_text().splitlines(keepends=True) if line.endswith("\n")]
        return [event for event in events if event["event"] == kind]

    def await_event(self, kind: str, count: int = 1) -> dict:
        """Returns the event of this kind with this number."""
        eventually(f"{count} events {kind}", lambda: len(self.all_events(kind)) >= count, LIMIT)
        return self.all_events(kind)[count - 1]

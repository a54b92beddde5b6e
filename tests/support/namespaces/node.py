# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""One nesoid on a host of its own. Requests to it come from the same host, so network faults do not affect them."""

import http.client
import json
import os
import shutil
import signal
import ssl
import subprocess
from collections.abc import Mapping
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from support.patience import PATIENCE, eventually

from .network import Host, inside

PORT = 6553
LOOPBACK = "127.0.0.1"  # of the node's own host


@dataclass(frozen=True)
class Answer:
    status: int
    body: bytes
    fields: http.client.HTTPMessage


class Client:
    """Keeps a connection open; for one thread."""

    def __init__(self, host: Host, address: str, token: str | None = None, tls: ssl.SSLContext | None = None):
        self._host = host
        self._connection = http.client.HTTPSConnection(address, PORT, timeout=PATIENCE, context=tls) if tls \
            else http.client.HTTPConnection(address, PORT, timeout=PATIENCE)
        self._fields = {"Authorization": f"Bearer {token}"} if token else {}

    def ask(self, method: str, path: str, document: dict | bytes | None = None,
            fields: Mapping[str, str] | None = None) -> Answer:
        """Raises OSError or http.client.HTTPException if there is no response."""
        try:
            if self._connection.sock is None:
                with inside(self._host.namespace):
                    self._connection.connect()
            body = json.dumps(document) if isinstance(document, dict) else document
            type_of_body = {"Content-Type": "application/json"} if body else {}
            self._connection.request(method, path, body, {**self._fields, **type_of_body, **(fields or {})})
            answer = self._connection.getresponse()
            return Answer(answer.status, answer.read(), answer.headers)
        except (OSError, http.client.HTTPException):
            self.close()
            raise

    def close(self) -> None:
        self._connection.close()


class Node:
    def __init__(self, program: Path, host: Host, folder: Path, seeds: list[str]):
        """seeds: addresses."""
        self.host = host
        self.data_file = folder / f"{host.address}.db"
        self.process: subprocess.Popen | None = None
        self.token: str | None = None  # The administrator's, if the node has a cluster key.
        self._tls: ssl.SSLContext | None = None
        self.program = program
        self.seeds = seeds
        self.advertises = True
        self.hosts_file: Path | None = None  # Replaces /etc/hosts for this node.
        self._log = folder / f"{host.address}.log"

    @property
    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def start(self, environment: Mapping[str, str] | None = None) -> None:
        """Starts it and waits until it accepts writes. environment: additional variables."""
        self.launch(environment)
        self.await_readiness()

    def await_readiness(self) -> None:
        eventually(f"{self} is ready", lambda: self._is_ready() or self._has_ended())
        assert self.is_running, f"{self} has ended with code {self.process.returncode}."

    def launch(self, environment: Mapping[str, str] | None = None) -> None:
        """Starts it without waiting."""
        # Only in nesoid's environment: the programs that start it must not load the library.
        variables = [f"{name}={value}" for name, value in (environment or {}).items()]
        mount = ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"', str(self.hosts_file)]
        command = self.host.command(*(mount if self.hosts_file else []),
                                    "env", *variables, str(self.program), "--address", "0.0.0.0", "--port", str(PORT),
                                    *(["--advertise", self.host.address] if self.advertises else []),
                                    "--data-file", str(self.data_file),
                                    *(argument for seed in self.seeds for argument in ("--seed", f"{seed}:{PORT}")))
        inherited = {name: value for name, value in os.environ.items() if not name.startswith("NESOI_")}
        keys = (environment or {}).get("NESOI_CLUSTER_KEY_FILE")
        self.token = subprocess.run([self.program, "--cluster-key-file", keys, "--admin-token"], check=True, text=True,
                                    stdout=subprocess.PIPE).stdout.strip() if keys else None
        certificate = (environment or {}).get("NESOI_TLS_CERT")
        self._tls = ssl.create_default_context(cafile=certificate) if certificate else None
        # In a session of its own, so that Ctrl+C only reaches the test.
        with self._log.open("ab") as log:
            self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=inherited,
                                            start_new_session=True)

    def kill(self) -> None:
        """Kills it."""
        if self.process is not None:
            self.process.kill()
            self.process.wait()
            for left in Path("/dev/shm").glob(f"*faketime_*_{self.process.pid}"):  # libfaketime's, see clocks.py
                left.unlink()

    def freeze(self) -> None:
        """Pauses it, and waits for that: its other threads continue until one has taken the signal."""
        self.process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, self.process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)

    def thaw(self) -> None:
        self.process.send_signal(signal.SIGCONT)

    def stop(self) -> int:
        """Stops it cleanly. Returns its exit code."""
        self.process.send_signal(signal.SIGTERM)
        return self.exit_code()

    def exit_code(self) -> int:
        """Waits for its end."""
        return self.process.wait(PATIENCE)

    def copy_data_file(self, copy: Path) -> None:
        """Only while it is not running."""
        assert not self.is_running
        shutil.copyfile(self.data_file, copy)

    def replace_data_file(self, copy: Path) -> None:
        """Only while it is not running."""
        assert not self.is_running
        for suffix in ("-wal", "-shm"):
            self.data_file.with_name(self.data_file.name + suffix).unlink(missing_ok=True)
        shutil.copyfile(copy, self.data_file)

    def delete_data_file(self) -> None:
        """Only while it is not running."""
        assert not self.is_running
        for file in self.data_file.parent.glob(f"{self.data_file.name}*"):
            file.unlink()

    def client(self) -> Client:
        return Client(self.host, LOOPBACK, self.token, self._tls)

    def ask(self, method: str, path: str, document: dict | bytes | None = None,
            fields: Mapping[str, str] | None = None) -> Answer:
        with closing(self.client()) as client:
            return client.ask(method, path, document, fields)

    def get(self, path: str) -> bytes:
        """The body of a 200, or None if nothing is there."""
        answer = self.ask("GET", path)
        if answer.status == 404:
            return None
        assert answer.status == 200, f"{self} answers GET {path} with {answer.status}: {answer.body[:500]!r}"
        return answer.body

    def put(self, path: str, document: dict | bytes) -> bytes:
        """The data that it has stored."""
        answer = self.ask("PUT", path, document)
        assert answer.status in (200, 201), f"{self} answers PUT {path} with {answer.status}: {answer.body[:500]!r}"
        return answer.body

    def delete(self, path: str) -> None:
        answer = self.ask("DELETE", path)
        assert answer.status == 204, f"{self} answers DELETE {path} with {answer.status}: {answer.body[:500]!r}"

    def everything(self) -> tuple[bytes, bytes]:
        """The exact text of all applications and services."""
        return self.get("/app"), self.get("/srv")

    def view(self) -> dict:
        """Its /cluster."""
        return json.loads(self.get("/cluster"))

    @property
    def id(self) -> str:
        return self.view()["self"]["id"]

    def leader(self) -> str | None:
        return self.view()["leader"]

    def members(self) -> dict[str, dict]:
        """The members as it sees them, by id."""
        return {member["id"]: member for member in self.view()["members"]}

    def rounds(self) -> int:
        """Returns the number of its rounds of gossip."""
        return self.members()[self.id]["heartbeat"]

    def state_of(self, id: str) -> str | None:
        return self.members().get(id, {}).get("state")

    def metric(self, sample: str) -> float:
        """The value of a sample. name: with its labels, as in /metrics."""
        for line in self.get("/metrics").decode().splitlines():
            if line.startswith(sample + " "):
                return float(line.removeprefix(sample))
        raise AssertionError(f"{self} has no metric {sample}.")

    def log(self) -> str:
        return self._log.read_text(errors="replace") if self._log.exists() else ""

    def __str__(self) -> str:
        return f"node {self.host.address}"

    def _is_ready(self) -> bool:
        try:
            return self.ask("GET", "/readyz").status == 200
        except (OSError, http.client.HTTPException):
            return False

    def _has_ended(self) -> bool:
        return self.process.poll() is not None


def ask_from(host: Host, address: str, method: str, path: str, document: dict | bytes | None = None,
             token: str | None = None, fields: Mapping[str, str] | None = None) -> Answer:
    """Sends a request from any host to a server at an address."""
    client = Client(host, address, token)
    try:
        return client.ask(method, path, document, fields)
    finally:
        client.close()

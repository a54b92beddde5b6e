# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The servers under measurement: started on loopback and a free port, each with a folder of its own, ended by process id.

A server leads a process group, so that a signal of ours reaches its workers too and a Ctrl-C at the terminal does not
reach it before we have let it go.
"""

import http.client
import json
import os
import random
import resource
import signal
import socket
import ssl
import subprocess
import time
import uuid
from contextlib import suppress
from email.message import Message
from pathlib import Path
from typing import Self

from support.api import ConsulApi, EtcdV2Api, EtcdV3Api, NesoiApi, Request
from support.certificates import Certificates

READY_LIMIT = 180.0  # seconds
STOP_LIMIT = 20.0  # seconds
POLL_INTERVAL = 0.002  # seconds


class BenchError(Exception):
    """The run is invalid; the text says why."""


_given_ports: set[int] = set()  # Their servers may not have started yet.


def free_port() -> int:
    """Below the range that outgoing connections take their ports from: a poll of a server that is not up yet could
    otherwise connect to itself and hold the port."""
    for port in random.sample(range(20000, 30000), 200):
        if port in _given_ports:
            continue
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
                _given_ports.add(port)
                return port
            except OSError:
                continue
    raise BenchError("No free port found between 20000 and 30000 on 127.0.0.1.")


class Server:
    """Use as a context manager: ready inside, gone outside."""

    key = ""  # in results and options
    title = ""  # in tables
    ready_path = ""
    tls: ssl.SSLContext | None = None  # of its clients
    fields: dict[str, str] = {}  # Header fields of each request
    api: NesoiApi | EtcdV2Api | EtcdV3Api | ConsulApi

    def __init__(self, program: str, folder: Path):
        self.program = program
        self.folder = folder
        self.folder.mkdir(parents=True)
        self.port = free_port()
        self._log = folder.with_suffix(".log")
        self._process: subprocess.Popen | None = None

    @property
    def host(self) -> str:
        return f"127.0.0.1:{self.port}"

    @property
    def scheme(self) -> str:
        return "https" if self.tls else "http"

    @property
    def is_started(self) -> bool:
        return self._process is not None

    def command(self) -> list[str]:
        raise NotImplementedError

    def start(self) -> float:
        """Seconds from exec until it says that it is ready."""
        begin = self.launch()
        self.await_ready(begin)
        return time.perf_counter() - begin

    def launch(self) -> float:
        """Waits for nothing. The time.perf_counter() of exec."""
        # Settings of the caller's shell must not reach the servers.
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("NESOI_", "ETCD_", "CONSUL_"))}
        with self._log.open("ab") as log:
            begin = time.perf_counter()
            self._process = subprocess.Popen(self.command(), stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                             cwd=self.folder, env=environment, start_new_session=True)
        return begin

    def await_ready(self, begin: float) -> None:
        try:
            while not self._is_ready():
                self.check_alive()
                if time.perf_counter() - begin > READY_LIMIT:
                    raise BenchError(f"{self.title} was not ready after {READY_LIMIT:.0f} s:\n{self._log_tail()}")
                time.sleep(POLL_INTERVAL)
        except BaseException:
            self.stop()
            raise

    def kill(self) -> None:
        """Kills it."""
        process, self._process = self._process, None
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()

    def stop(self) -> None:
        process, self._process = self._process, None
        if process is None:
            return
        try:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGCONT)
                process.terminate()
                process.wait(STOP_LIMIT)
        except subprocess.TimeoutExpired:
            raise BenchError(f"{self.title} did not end within {STOP_LIMIT:.0f} s of SIGTERM.") from None
        finally:
            # Also after its end: a crashed master leaves its workers behind.
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()

    def pause(self) -> None:
        """Freezes it, so that its background work does not fall into another server's measurement."""
        time.sleep(0.1)  # A write that is frozen looks like a disk that hangs.
        os.killpg(self._process.pid, signal.SIGSTOP)

    def resume(self) -> None:
        os.killpg(self._process.pid, signal.SIGCONT)
        self.await_ready(time.perf_counter())  # Writes are refused until one that was frozen has ended.

    def check_alive(self) -> None:
        status = self._process.poll()
        if status is not None:
            raise BenchError(f"{self.title} ended by itself (status {status}):\n{self._log_tail()}")

    def connect(self, timeout: float) -> http.client.HTTPConnection:
        if self.tls:
            return http.client.HTTPSConnection("127.0.0.1", self.port, timeout=timeout, context=self.tls)
        return http.client.HTTPConnection("127.0.0.1", self.port, timeout=timeout)

    def ask(self, request: Request) -> bytes:
        """The body of the response, which must be a 2xx."""
        return self._exchange(request)[1]

    def ask_for_fields(self, request: Request) -> Message:
        """The header fields of the response, which must be a 2xx."""
        return self._exchange(request)[0]

    def _exchange(self, request: Request) -> tuple[Message, bytes]:
        connection = self.connect(timeout=10)
        try:
            headers = {"Content-Type": request.content_type} if request.body else {}
            connection.request(request.method, request.path, request.body or None, headers | self.fields)
            answer = connection.getresponse()
            body = answer.read()
        except OSError as error:
            self.check_alive()
            raise BenchError(f"{self.title} does not answer {request.method} {request.path}: {error}") from error
        finally:
            connection.close()
        if not 200 <= answer.status <= 299:
            raise BenchError(f"{self.title} answers {request.method} {request.path} with {answer.status}: "
                             f"{body[:500].decode(errors='replace')}")
        return answer.headers, body

    def cpu_seconds(self) -> float:
        return time.clock_gettime(~self._process.pid << 3 | 2)  # Linux's clock_getcpuclockid(), which Python lacks

    def written_bytes(self) -> int:
        """What it has caused the disk to write, in whole pages."""
        counters = dict(line.split(": ") for line in Path(f"/proc/{self._process.pid}/io").read_text().splitlines())
        return int(counters["write_bytes"])

    def limit_memory(self, limit: int) -> None:
        resource.prlimit(self._process.pid, resource.RLIMIT_DATA, (limit, limit))

    def resident_bytes(self, kind: str = "VmRSS") -> int:
        for line in Path(f"/proc/{self._process.pid}/status").read_text().splitlines():
            if line.startswith(f"{kind}:"):
                return int(line.split()[1]) * 1024
        raise BenchError(f"{self.title} has no resident memory: it has ended.")

    def reset_peak(self) -> None:
        """Afterwards, resident_bytes("VmHWM") is the peak since now."""
        Path(f"/proc/{self._process.pid}/clear_refs").write_text("5")

    def data_bytes(self) -> int:
        """The size of its folder on disk."""
        return sum(file.stat().st_blocks * 512 for file in self.folder.rglob("*") if file.is_file())

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_exception) -> None:
        self.stop()

    def _is_ready(self) -> bool:
        connection = self.connect(timeout=1)
        try:
            connection.request("GET", self.ready_path)
            return connection.getresponse().status == 200
        except (OSError, http.client.HTTPException):
            return False
        finally:
            connection.close()

    def _log_tail(self) -> str:
        return "\n".join(self._log.read_text(errors="replace").splitlines()[-15:])


class Nesoid(Server):
    key = "nesoid"
    title = "nesoid"
    ready_path = "/readyz"
    api = NesoiApi()

    def __init__(self, program: str, folder: Path):
        super().__init__(program, folder)
        self.members: list["Nesoid"] = [self]  # of its cluster

    def command(self) -> list[str]:
        seeds = [f"--seed={member.host}" for member in self.members if member is not self]
        return [self.program, "--address", "127.0.0.1", "--port", str(self.port),
                "--data-file", str(self.folder / "nesoi.db"), *seeds]

    def metric(self, sample: str) -> float:
        """The value of a sample. name: with its labels, as in /metrics."""
        for line in self.ask(Request("GET", "/metrics")).decode().splitlines():
            if line.startswith(sample + " "):
                return float(line.removeprefix(sample))
        raise BenchError(f"{self.title} has no metric {sample}.")


class Baseline(Nesoid):
    """Another build of nesoid."""

    key = "baseline"
    title = "baseline"


class NesoidWithTokens(Nesoid):
    """It has a cluster key, so requests need a token."""

    key = "nesoid-tokens"
    title = "nesoid with tokens"

    def __init__(self, program: str, folder: Path):
        super().__init__(program, folder)
        self._key_file = folder / "cluster.key"
        subprocess.run([program, "--new-cluster-key", self._key_file], check=True)
        token = subprocess.run([program, "--cluster-key-file", self._key_file, "--admin-token"], check=True, text=True,
                               stdout=subprocess.PIPE).stdout.strip()
        self.fields = {"Authorization": f"Bearer {token}"}

    def command(self) -> list[str]:
        return [*super().command(), "--cluster-key-file", str(self._key_file)]


class NesoidWithTls(NesoidWithTokens):
    key = "nesoid-tls"
    title = "nesoid with tokens and TLS"

    def __init__(self, program: str, folder: Path):
        super().__init__(program, folder)
        self._certificates = Certificates(folder)
        self.tls = self._certificates.client_context

    def command(self) -> list[str]:
        return [*super().command(), *self._certificates.nesoid_options]


class Etcd(Server):
    """A member with etcd's defaults; fsync is one of them. Alone unless told of others."""

    ready_path = "/health"
    options: list[str] = []

    def __init__(self, program: str, folder: Path):
        super().__init__(program, folder)
        self._peer = f"http://127.0.0.1:{free_port()}"
        self.members = [self]  # of its cluster, in the order in which all of them are told

    @property
    def _member(self) -> str:
        return f"bench-{self.port}"

    def command(self) -> list[str]:
        client = f"http://{self.host}"
        cluster = ",".join(f"{member._member}={member._peer}" for member in self.members)
        return [self.program, "--name", self._member, "--data-dir", str(self.folder / "etcd"),
                "--listen-client-urls", client, "--advertise-client-urls", client,
                "--listen-peer-urls", self._peer, "--initial-advertise-peer-urls", self._peer,
                "--initial-cluster", cluster, *self.options]


class EtcdV2(Etcd):
    key = "etcd-v2"
    title = "etcd v2"
    options = ["--enable-v2=true"]
    api = EtcdV2Api()


class EtcdV3(Etcd):
    key = "etcd-v3"
    title = "etcd v3"
    api = EtcdV3Api(serializable=True)


class Consul(Server):
    """A server that stores on disk, with fsync. Alone unless told of others. It contacts no other machine."""

    key = "consul"
    title = "Consul"
    ready_path = "/v1/catalog/nodes?consistent"  # Needs a leader that has read all its data.
    api = ConsulApi()

    def __init__(self, program: str, folder: Path):
        super().__init__(program, folder)
        self._ports = {"http": self.port, "server": free_port(), "serf_lan": free_port(), "serf_wan": -1, "dns": -1}
        self.members = [self]  # of its cluster

    def command(self) -> list[str]:
        settings = self.folder.with_suffix(".json")
        settings.write_text(json.dumps(self.settings()))
        return [self.program, "agent", "-config-file", str(settings)]

    def settings(self) -> dict[str, object]:
        return {
            "server": True, "bootstrap_expect": len(self.members), "data_dir": str(self.folder),
            "node_name": "bench" + str(self.members.index(self) or ""),
            "retry_join": [f"127.0.0.1:{member._ports['serf_lan']}" for member in self.members if member is not self],
            "retry_interval": "1s",
            "bind_addr": "127.0.0.1", "client_addr": "127.0.0.1", "disable_update_check": True, "ports": self._ports,
            "connect": {"enabled": False},
            "limits": {"http_max_conns_per_client": 100_000},  # All clients have the same address.
            "performance": {"raft_multiplier": 1}}  # By default, it waits 5 to 10 s before it elects itself.


class ConsulWithTls(Consul):
    """It serves only HTTPS, and its ACLs deny all that a token does not allow."""

    def __init__(self, program: str, folder: Path):
        super().__init__(program, folder)
        self._certificates = Certificates(folder)
        self._ports |= {"http": -1, "https": self.port}
        self._token = str(uuid.uuid4())
        self.tls = self._certificates.client_context
        self.fields = {"Authorization": f"Bearer {self._token}"}

    def settings(self) -> dict[str, object]:
        tokens = {"master": self._token, "agent": self._token}
        return super().settings() | {"cert_file": self._certificates.certificate, "key_file": self._certificates.key,
                                     "acl": {"enabled": True, "default_policy": "deny", "tokens": tokens}}


class Redis(Server):
    """With an fsync before each answer to a write, as nesoid and etcd do."""

    key = "redis"
    title = "Redis"

    def command(self) -> list[str]:
        return [self.program, "--bind", "127.0.0.1", "--port", str(self.port), "--dir", str(self.folder), "--save", "",
                "--appendonly", "yes", "--appendfsync", "always"]

    def _is_ready(self) -> bool:
        try:
            with socket.create_connection(("127.0.0.1", self.port), timeout=1) as connection:
                connection.sendall(b"PING\r\n")
                return connection.recv(100) == b"+PONG\r\n"
        except OSError:
            return False


class Nginx(Server):
    """Serves fixed text: the maximum that the machine, the kernel and wrk allow."""

    key = "nginx"
    title = "nginx"
    ready_path = "/ready"
    api = NesoiApi()

    def __init__(self, program: str, folder: Path):
        super().__init__(program, folder)
        self._answers = ""
        self._looks = 0  # at its own count

    def count_requests(self) -> None:
        """Call this before the start. It makes the server accept and count all requests to /counted."""
        self._answers += "location = /counted { return 204; }\nlocation = /count { stub_status; }\n"

    def requests(self) -> int:
        """The number of requests, without those of this function."""
        self._looks += 1
        return int(self.ask(Request("GET", "/count")).split()[9]) - self._looks

    def answer(self, path: str, text: str) -> None:
        """Call this before the start. It sets the response to GET /path in the configuration."""
        quoted = text.replace("\\", "\\\\").replace('"', '\\"')
        self._answers += f'location = /{path} {{ return 200 "{quoted}"; }}\n'

    def answer_with_file(self, path: str, text: str) -> None:
        file = self.folder / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def command(self) -> list[str]:
        configuration = self.folder / "nginx.conf"
        temporary = "\n".join(f"{kind}_temp_path {self.folder}/{kind};"
                              for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        # Workers that drop root could not read a folder that is root's own.
        user = "user root;" if os.geteuid() == 0 else ""
        configuration.write_text(f"""{user}
daemon off;
worker_processes auto;
pid {self.folder}/nginx.pid;
error_log {self.folder}/error.log;
events {{ worker_connections 4096; }}
http {{
access_log off;
default_type application/json;
keepalive_requests 1000000000;
sendfile on;
open_file_cache max=16;
{temporary}
server {{
listen 127.0.0.1:{self.port};
root {self.folder};
location = {self.ready_path} {{ return 200 "ready"; }}
{self._answers}
}}
}}
""")
        return [self.program, "-p", str(self.folder), "-e", str(self.folder / "error.log"), "-c", str(configuration)]

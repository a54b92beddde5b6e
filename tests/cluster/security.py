# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Cluster keys, and strangers in the network who record, forge and change messages."""

import http.client
import random
import re
import signal
import socket
import subprocess
import tempfile
import threading
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path

from support.namespaces.cluster import Cluster
from support.namespaces.network import inside
from support.namespaces.node import PORT
from support.namespaces.scenario import Scenario
from support.namespaces.workload import Writer, application
from support.patience import PATIENCE, eventually

SECRET = "Hildegard"
ALL_PROTOCOLS = 3  # ETH_P_ALL
FORCED_BUFFER_SIZE = 33  # SO_RCVBUFFORCE
IGNORE_OUTGOING = 263, 23  # SOL_PACKET, PACKET_IGNORE_OUTGOING
FIRST_ENCRYPTED = 27  # Position in an envelope


@dataclass(frozen=True)
class Message:
    sender: str
    receiver: str
    content: bytes
    path: str = ""  # Of a request over TCP. A datagram has none.


def _addresses(frame: bytes) -> tuple[str, str]:
    """The addresses of the sender and the receiver."""
    return socket.inet_ntoa(frame[26:30]), socket.inet_ntoa(frame[30:34])


class Recorder:
    """Use as a context manager: records all frames between the hosts of a cluster meanwhile."""

    def __init__(self, cluster: Cluster):
        with inside(cluster.network.bridge):
            self._socket = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ALL_PROTOCOLS))
        self._socket.setsockopt(*IGNORE_OUTGOING, 1)  # Each frame once, so that a small buffer is enough.
        try:
            self._socket.setsockopt(socket.SOL_SOCKET, FORCED_BUFFER_SIZE, 1 << 26)
        except PermissionError:
            self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 26)
        self._socket.settimeout(0.1)
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self.frames: list[bytes] = []

    def __enter__(self) -> "Recorder":
        self._thread.start()
        return self

    def __exit__(self, *_exception) -> None:
        self._stop.set()
        self._thread.join()
        self._socket.setblocking(False)
        with suppress(BlockingIOError):  # The thread may have been behind.
            while True:
                self.frames.append(self._socket.recv(1 << 17))
        self._socket.close()

    def datagrams(self) -> list[Message]:
        return [Message(*_addresses(frame), frame[42:]) for frame in self._of_protocol(socket.IPPROTO_UDP)]

    def requests(self) -> list[Message]:
        """The requests that nodes have sent to others over TCP."""
        streams: dict[tuple, dict[int, bytes]] = {}  # Data by its position, by addresses and ports
        for frame in self._of_protocol(socket.IPPROTO_TCP):
            begin, end = 34 + (frame[46] >> 4) * 4, 14 + int.from_bytes(frame[16:18])
            if begin < end:
                streams.setdefault((*_addresses(frame), frame[34:38]), {})[int.from_bytes(frame[38:42])] = frame[begin:end]
        requests = []
        for (*addresses, _ports), parts in streams.items():
            rest = b"".join(parts[position] for position in sorted(parts))
            while head := re.match(rb"POST (\S+) .*?\r\nContent-Length: (\d+).*?\r\n\r\n", rest, re.S | re.I):
                body, rest = rest[head.end():head.end() + int(head[2])], rest[head.end() + int(head[2]):]
                if len(body) == int(head[2]):  # The recording can end within a request.
                    requests.append(Message(*addresses, body, head[1].decode()))
        return requests

    def _of_protocol(self, protocol: int) -> list[bytes]:
        return [frame for frame in set(self.frames) if frame[12:14] == b"\x08\x00" and frame[23] == protocol]

    def _run(self) -> None:
        while not self._stop.is_set():
            try:
                self.frames.append(self._socket.recv(1 << 17))
            except TimeoutError:
                pass


class Security(Scenario):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self._folder = Path(folder.name)

    def test_with_a_key_nothing_between_nodes_is_readable(self):
        for environment, is_readable in ({}, True), (self._environment(self._new_keys("key")), False):
            with self.cluster(2, environment) as cluster, Recorder(cluster) as recorder:
                node = cluster.nodes[0]
                self.assertEqual(node.view()["open"], is_readable)
                node.put(f"/app/{SECRET}", application(SECRET, 1))
                node.put("/app/large", {"name": "large", "config": SECRET * 10_000})  # By TCP.
                cluster.await_equality()
            traffic = b"".join(recorder.frames)
            self.assertGreater(len(traffic), 10_000 * len(SECRET))
            self.assertEqual(SECRET.encode() in traffic, is_readable)

    def test_nodes_with_other_keys_exchange_nothing(self):
        with self.cluster(2, self._environment(self._new_keys("key"))) as cluster:
            node = cluster.nodes[0]
            node.put("/app/ours", application("ours", 1))
            for environment, reason, reason_of_stranger in (
                    (self._environment(self._new_keys("other")), "another cluster key", "another cluster key"),
                    ({}, "that node runs without --cluster-key-file", "this node runs without --cluster-key-file")):
                stranger = cluster.add()
                stranger.start(environment)
                stranger.put("/app/theirs", application("theirs", 1))
                eventually("both logs say why",
                           lambda: reason in node.log() and reason_of_stranger in stranger.log())
                self.assertEqual(len(stranger.members()), 1)
                self.assertEqual(len(node.members()), 2)
                self.assertIsNone(stranger.get("/app/ours"))
                self.assertIsNone(node.get("/app/theirs"))
                stranger.kill()

    def test_recorded_and_altered_messages_change_nothing(self):
        environment = self._environment(self._new_keys("key"))
        with self.cluster(2, environment) as cluster:
            with Recorder(cluster) as recorder:
                cluster.nodes[0].put("/app/ghost", application("ghost", 1))
                cluster.nodes[0].put("/app/ghost/web-hooks/hook", {"name": "hook", "endpoint": "http://127.0.0.1:1/"})
                cluster.nodes[0].put("/app/ghost", application("ghost", 2))  # The leader tries to notify the web-hook.
                cluster.nodes[0].put("/app/large", {"name": "large", "config": SECRET * 10_000})  # By TCP.
                cluster.await_equality()
                self.assertEqual(cluster.nodes[1].stop(), 0)  # It says that it leaves.
                cluster.nodes[1].start(environment)
                cluster.await_meeting()
                eventually("enough is recorded", lambda: len(recorder.datagrams()) >= 10 and
                           {message.path for message in recorder.requests()} >= {"/cluster/compare", "/cluster/hooks"})
            recorded = recorder.datagrams() + recorder.requests()
            cluster.nodes[1].delete("/app/ghost/web-hooks/hook")
            cluster.nodes[1].delete("/app/ghost")
            cluster.await_equality()
            self._replay(cluster, recorded)

            # Without their data, the nodes do not know that it was deleted.
            for node in cluster.nodes:
                self.assertEqual(node.stop(), 0)
                node.delete_data_file()
            cluster.start_all(environment)
            self._replay(cluster, recorded)

    def test_a_key_is_rotated_under_load(self):
        old = self._new_keys("old")
        both = self._new_keys("both", old)
        new = self._write("new", both.read_text().splitlines()[:1])
        with self.cluster(4, self._environment(old)) as cluster, ExitStack() as stack:
            *nodes, absent = cluster.nodes
            self.assertEqual(absent.stop(), 0)
            writers = [stack.enter_context(Writer(f"writer{number}", lambda: nodes[0])) for number in range(2)]
            # The first node takes the keys while it runs, the others with a restart.
            old.write_text(both.read_text())
            nodes[0].process.send_signal(signal.SIGHUP)
            for node in nodes[1:]:
                self.assertEqual(node.stop(), 0)
                node.start(self._environment(both))
            cluster.await_meeting()
            ids = {node.id for node in nodes}

            def all_have_the_new_key() -> bool:
                return not any(member["old_key"] for node in nodes for id, member in node.members().items() if id in ids)

            eventually("all nodes begin with the new key", all_have_the_new_key)

            # A node that was off all the time comes back with the old key.
            absent.start(self._environment(self._write("absent", both.read_text().splitlines()[1:])))
            cluster.await_meeting()
            id = absent.id
            eventually("its key is old for all", lambda: all(node.members()[id]["old_key"] for node in cluster.nodes))
            for node in reversed(cluster.nodes[1:]):
                self.assertEqual(node.stop(), 0)
                node.start(self._environment(new))
                cluster.await_meeting()
            stack.close()
            cluster.await_equality()
            for writer in writers:
                self.assertEqual(writer.refusals, [])
                for node in cluster.nodes:
                    writer.check(node)

    def _replay(self, cluster: Cluster, recorded: list[Message]) -> None:
        """Sends recorded messages, also altered and cut, from the hosts that had sent them."""
        hosts = {node.host.address: node.host for node in cluster.nodes}
        farewells = [node.log().count("has left") for node in cluster.nodes]
        for message in recorded:
            position = random.randrange(FIRST_ENCRYPTED, len(message.content))
            altered = bytearray(message.content)
            altered[position] ^= 1 << random.randrange(8)
            with inside(hosts[message.sender].namespace):
                for content in message.content, bytes(altered), message.content[:position]:
                    self._send(message, content)
        # What comes later is processed later.
        cluster.nodes[0].put("/app/later", application("later", random.randrange(1 << 30)))
        cluster.await_equality()
        for node in cluster.nodes:
            self.assertIsNone(node.get("/app/ghost"))
            self.assertIsNone(node.get("/app/ghost/web-hooks/hook"))
            self.assertIsNotNone(node.get("/app/later"))
            self.assertEqual(len(node.members()), 2)
            self.assertGreater(node.metric("nesoi_cluster_unreadable_total"), 0)
        cluster.await_meeting()
        self.assertEqual([node.log().count("has left") for node in cluster.nodes], farewells)

    def _send(self, message: Message, content: bytes) -> None:
        """Sends other content like a recorded message."""
        if not message.path:
            with socket.socket(type=socket.SOCK_DGRAM) as sender:
                sender.sendto(content, (message.receiver, PORT))
            return
        connection = http.client.HTTPConnection(message.receiver, PORT, timeout=PATIENCE)
        connection.request("POST", message.path, content)
        status = connection.getresponse().status
        connection.close()
        self.assertEqual(status, 200 if content == message.content else 403)

    def _new_keys(self, name: str, older: Path | None = None) -> Path:
        """Makes a key file with a new key, and those of an older file after it."""
        file = self._folder / name
        subprocess.run([self.program, "--new-cluster-key", file], check=True)
        if older is not None:
            file.write_text(file.read_text() + older.read_text())
        return file

    def _write(self, name: str, lines: list[str]) -> Path:
        file = self._folder / name
        file.touch(mode=0o600)
        file.write_text("\n".join(lines))
        return file

    @staticmethod
    def _environment(keys: Path) -> dict[str, str]:
        return {"NESOI_CLUSTER_KEY_FILE": str(keys)}

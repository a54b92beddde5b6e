# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Clients of event streams, on hosts whose network fails."""

import re
import socket
import time

from support.namespaces.network import inside
from support.namespaces.node import PORT, Node
from support.namespaces.scenario import Scenario
from support.namespaces.workload import application
from support.patience import PATIENCE, eventually

SILENCE = 5  # seconds that a client may take nothing for


class Streams(Scenario):
    def test_a_stream_of_a_client_that_vanished_ends(self):
        with self.cluster(2, {"NESOI_REQUEST_TIMEOUT": str(SILENCE)}) as cluster:
            node, other = cluster.nodes
            with inside(other.host.namespace):
                client = socket.create_connection((node.host.address, PORT), timeout=PATIENCE)
            with client:
                client.sendall(b"GET /events HTTP/1.1\r\nHost: node\r\n\r\n")
                self.assertIn(b" 200 ", client.recv(4096))
                eventually("the node counts its client", lambda: _streams(node) == 1)
                cluster.split([node], [other])
                begin = time.monotonic()
                node.put("/app/news", application("news", 1))
                took = eventually("the node forgets its client", lambda: _streams(node) == 0, since=begin)
                self.report_time("forgotten", took)


def _streams(node: Node) -> int:
    return int(re.search(rb"^nesoi_event_streams (\d+)$", node.get("/metrics"), re.MULTILINE)[1])

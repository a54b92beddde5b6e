# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Several nodes for one command, a proxy before a node, and stand-ins for old nodes."""

import contextlib
import http.client
import http.server
import re
import json
import sqlite3
import subprocess
from pathlib import Path

from support.patience import eventually
from support.processes import LIMIT, ClientTest, Node

SHOP = "/app/shop"
CONFIG = "/app/shop/config"


class Proxy(http.server.BaseHTTPRequestHandler):
    """Passes requests on to a node, but not the field Nesoi-Copies. It may lose the responses to writes."""

    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.server.node.port, timeout=LIMIT)) as node:
            node.request(self.command, self.path.replace("copies=", "unknown="), body, dict(self.headers))
            try:
                response = node.getresponse()
            except ConnectionError:  # The test has ended during a long poll.
                return
            text = response.read()
        if self.command == "GET" or re.search("dry[-_]run", self.path) or not self.server.loses_responses:
            self.send_response_only(response.status)
            for name in {"ETag", "Content-Type"} & set(response.headers):
                self.send_header(name, response.headers[name])
            self.end_headers()
            self.wfile.write(text)

    do_PUT = do_POST = do_DELETE = do_GET


class OldNode(http.server.BaseHTTPRequestHandler):
    """Responds as version 0.1.0 does to a path that it does not know."""

    def do_GET(self):
        self.send_response_only(404)
        self.end_headers()
        self.wfile.write(b'{"detail": "Nothing is here; the paths are /app/NAME", "status": 404, '
                         b'"type": "urn:nesoi:problem:not-found"}')

    do_PUT = do_GET


class WithoutInstances(Proxy):
    """Makes a node respond like one of 0.4.0, which does not know the route."""

    def do_GET(self):
        self.path = self.path.replace("/instances", "/unknown")
        super().do_GET()


def naming(*nodes: Node) -> list[str]:
    return ["--node", ",".join(node.url for node in nodes)]


class ChoiceTest(ClientTest):
    def start_pair(self, interval: int = 100) -> tuple[Node, Node]:
        first = self.start_node("--gossip-interval", interval)
        second = self.start_node("--gossip-interval", interval, "--seed", f"127.0.0.1:{first.port}")
        eventually("the first node knows that the second one confirms copies",
                   lambda: sum(member["level"] > 0 for member in first.get("/cluster")["members"]) == 2, LIMIT)
        return first, second

    def cut_off(self, node: Node, partner: Node) -> Node:
        partner.kill()
        eventually("the node is cut off", lambda: node.get("/cluster")["cut_off"], LIMIT)
        return node

    def copy_of(self, node: Node) -> Node:
        copy = self.new_node()
        with contextlib.closing(sqlite3.connect(f"file:{node.data_file}?mode=ro", uri=True)) as source, \
                contextlib.closing(sqlite3.connect(copy.data_file)) as target:
            source.backup(target)
        copy.start()
        return copy

    def expect(self, code: int, *arguments: object, **options) -> subprocess.CompletedProcess:
        result = self.call(None, *arguments, **options)
        self.assertEqual(result.returncode, code, result.stderr)
        return result

    def newest_version(self, node: Node) -> str:
        return self.expect(0, "history", SHOP, *naming(node)).stdout.splitlines()[1].split()[2]

    def editor(self, text: str) -> dict[str, str]:
        return {"VISUAL": f"sh -c 'echo {text} >$0'", "TMPDIR": str(self.folder)}

    def export_file(self) -> Path:
        file = self.folder / "export.json"
        file.write_text(json.dumps({"nesoi_export": 1, "resources": {"/app/new": {"name": "new", "config": 1}}}))
        return file

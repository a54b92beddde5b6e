# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A node with an application, for the commands that change it."""

import http.server
import shlex
import subprocess
import threading

from support.processes import ClientTest, Node

from .nodes import Proxy, naming

SHOP = "/app/shop"
CONFIG = "/app/shop/config"
SCHEMA = "/app/shop/schema"


def application(format_name: str, text: str, **patches: object) -> dict:
    return {"name": "shop", "config_file": {"nesoi_file": 1, "format": format_name, "text": text}, "for": patches}


class ChangeTest(ClientTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_node()

    def expect(self, code: int, *arguments: object, **options):
        result = self.call(None, *arguments, *([] if "--node" in arguments else naming(self.node)), **options)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result

    def editor(self, script: str) -> dict[str, str]:
        return {"VISUAL": f"sh -c {shlex.quote(script)}", "TMPDIR": str(self.folder)}

    def config(self) -> object:
        return self.node.get(SHOP)["config"]

    def start_keyed_node(self) -> Node:
        key = self.folder / "key"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True)
        node = self.start_node("--cluster-key-file", key)
        node.token = subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"]).decode().strip()
        return node

    def start_proxy(self, handler: type[Proxy], loses_responses: bool = False) -> str:
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
        server.node, server.loses_responses = self.node, loses_responses
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"

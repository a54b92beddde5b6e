# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""An instance under nesoi run, and the rollouts whose candidates it tries."""

import collections
import contextlib
import http.client
import http.server
import json
import threading

from support.patience import eventually
from support.processes import LIMIT, MEMORY, Node

from .running import SHOP, RunTest

HOST = "/srv/shop/web1"
ROLLOUT = f"{SHOP}/rollout"


def connect(node: Node) -> contextlib.closing:
    return contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port, timeout=LIMIT))


class Relay(http.server.ThreadingHTTPServer):
    """Passes requests to a node, without waiting for changes. It can delay a path by responding itself."""

    daemon_threads = True

    def __init__(self, node: Node):
        super().__init__(("127.0.0.1", 0), RelayHandler)
        self.node = node
        self.responses: dict[str, tuple[int, bytes]] = {}
        self.counts: collections.Counter[str] = collections.Counter()
        self.lock = threading.Lock()  # Held from the choice of a response until the node has given it.

    def handle_error(self, *_):
        pass  # The test has killed the client or the node.

    def respond_itself(self, path: str, response: tuple[int, bytes]) -> None:
        """Afterwards no request for this path is on its way to the node."""
        with self.lock:
            self.responses[path] = response

    def await_request(self, path: str, count: int = 1) -> None:
        total = self.counts[path] + count
        eventually(f"nesoi asks for {path}", lambda: self.counts[path] >= total, LIMIT)


class RelayHandler(http.server.BaseHTTPRequestHandler):
    def relay(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.command == "PUT":  # The leader never sees the host expire, however slow this machine is.
            body = json.dumps(json.loads(body) | {"ttl": 600}).encode()
        tag = None
        with self.server.lock:
            path = self.path.partition("?")[0]
            self.server.counts[path] += 1
            status, text = self.server.responses.get(path, (None, b""))
            if status is None:
                conditions = {name: value for name, value in self.headers.items() if name.startswith("If-")}
                with connect(self.server.node) as node:
                    node.request(self.command, self.path, body, conditions)
                    response = node.getresponse()
                    status, text, tag = response.status, response.read(), response.getheader("ETag")
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Cache-Control", "no-cache")
        if tag:
            self.send_header("ETag", tag)
        self.end_headers()
        self.wfile.write(text)

    do_GET = do_PUT = do_DELETE = relay

    def log_message(self, *_):
        pass


class CandidateTest(RunTest):
    parent_folder = MEMORY

    def setUp(self):
        super().setUp()
        self.file = self.folder / "shop.json"
        self.base = self.node.get(SHOP)["updated_at"]

    def use_relay(self) -> Relay:
        relay = Relay(self.node)
        threading.Thread(target=relay.serve_forever, args=(0.02,), daemon=True).start()
        self.addCleanup(relay.server_close)
        self.addCleanup(relay.shutdown)
        self.environment["NESOI_NODE"] = f"http://127.0.0.1:{relay.server_port}"
        return relay

    def run_shop(self, options: str, before: str = "", program: str = "--config shop.json",
                 app: str = "shop=shop.json"):
        """Starts web1, and waits until it uses the application. before: commands of its start script."""
        (self.folder / "start").write_text(f"{before}\nexec {self.server} {program}\n")
        starts = len(self.all_events("started"))
        self.node.request("DELETE", HOST)  # An earlier nesoi may have had no time for it.
        ttl = "" if "--ttl" in options else "--ttl 600"
        client = self.start(f"nesoi run --app {app} --srv shop/web1 {ttl} {options} -- sh start")
        self.await_event("started", starts + 1)
        self.await_using(self.node.get(SHOP)["updated_at"])
        return client

    def roll_out(self, content: bytes, query: str = "bake=600&timeout=600") -> str:
        with connect(self.node) as connection:
            connection.request("POST", f"{ROLLOUT}?{query}", content)
            response = connection.getresponse()
            body = response.read()
            self.assertEqual(response.status, 201, body)
        return json.loads(body)["version"]

    def end_rollout(self, action: str) -> None:
        self.assertIn(self.node.request("POST", f"{ROLLOUT}/{action}")[0], (200, 202))
        self.await_state("promoted" if action == "promote" else "aborted")

    def await_state(self, state: str) -> dict:
        eventually(f"the rollout is {state}", lambda: self.node.get(ROLLOUT)["state"] == state, LIMIT)
        return self.node.get(ROLLOUT)

    def host(self) -> dict:
        status, body = self.node.request("GET", HOST)
        return json.loads(body) if status == 200 else {}

    def await_using(self, version: str) -> None:
        eventually(f"the host uses {version}", lambda: self.host().get("using") == {SHOP: version}, LIMIT)

    def await_refusal(self, version: str, cause: str) -> None:
        eventually("the host refuses", lambda: self.host().get("refused", {}).get(SHOP, {}).get("version") == version)
        self.assertEqual(self.host()["refused"][SHOP]["cause"], cause)

    def configs(self, event: str) -> list:
        return [one["config"] for one in self.all_events(event)]

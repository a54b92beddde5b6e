# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""An instance starts while a write is held back, and its requests fail. See docs/reference/turns.md."""

import contextlib
import http.server
import json
import threading

from support.client.candidates import connect
from support.needs import needs
from support.patience import eventually
from support.rollouts import ROLLOUT_LIMIT, RolloutTest

REQUESTS = {"place": "/app/shop/rollout/turns?", "history": "/app/shop/history?", "version": "/app/shop/history/"}
PROGRAM = 'cat "$0" >>"$0.starts"; exec sleep 600'


class FailingProxy(http.server.BaseHTTPRequestHandler):
    """Responds with 503 to the first requests that begin with `server.failing`."""

    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path.startswith(self.server.failing) and self.server.failures_left > 0:
            self.server.failures_left -= 1
            return self.send_error(503)
        with contextlib.suppress(OSError), connect(self.server.node) as node:  # The test ends during a long poll.
            node.request(self.command, self.path, body, dict(self.headers))
            response = node.getresponse()
            self.send_response_only(response.status)
            for name, value in response.getheaders():
                self.send_header(name, value)
            self.send_header("Connection", "close")
            self.end_headers()
            self.wfile.write(response.read())

    do_PUT = do_POST = do_DELETE = do_GET

    def log_message(self, *_):
        pass


@needs("long")
class StartVersions(RolloutTest):
    """Each of the three requests has an instance of its own."""

    def setUp(self):
        super().setUp()
        (self.node,) = self.start_cluster([])
        self.node.put("/policies/shop", {"name": "shop", "covers": "/srv/shop", "restart_budget": 1})
        self.good = self.write("good")

    def write(self, value):
        self.node.put("/app/shop", {"name": "shop", "config": value})
        return self.node.get("/app/shop")["updated_at"]

    def hold_a_write(self):
        turn = {"/app/shop": {"version": self.write("held"), "state": "held"}}
        self.node.put("/srv/shop/other", {"endpoints": {}, "ttl": 600, "nesoi_rollout": 1, "nesoi_budget": 1,
                                          "using": {"/app/shop": self.good}, "nesoi_turn": turn})
        eventually("the hold", lambda: self.node.get(REQUESTS["place"] + "for=/srv/shop/new&in=service")["held"])

    def start_instances(self, failures):
        """Returns the instances when their programs have started."""
        instances, self.proxies = {}, []
        for name, failing in REQUESTS.items():
            proxy = http.server.ThreadingHTTPServer(("127.0.0.1", 0), FailingProxy)
            proxy.node, proxy.failing, proxy.failures_left = self.node, failing, failures
            threading.Thread(target=proxy.serve_forever, args=(0.05,), daemon=True).start()
            self.addCleanup(proxy.server_close)
            self.addCleanup(proxy.shutdown)
            self.proxies.append(proxy)
            (self.folder / f"{name}.starts").write_text("")
            instances[name] = self.start_client(
                None, "--node", f"http://127.0.0.1:{proxy.server_port}", "run", "--app", f"shop={self.folder / name}",
                "--srv", f"shop/{name}", "--on-change", "restart", "--", "sh", "-c", PROGRAM, self.folder / name,
                environment={"XDG_CACHE_HOME": str(self.folder)})
        eventually("the programs start", lambda: all(self.starts()), ROLLOUT_LIMIT)
        return instances.values()

    def starts(self):
        return [[*map(json.loads, (self.folder / f"{name}.starts").read_text().split())] for name in REQUESTS]

    def await_turns(self, *states):
        def state_of(name):
            return self.node.get("/srv/shop").get(name, {}).get("nesoi_turn", {}).get("/app/shop", {}).get("state")

        eventually(f"the hosts are {states}", lambda: all(state_of(name) in states for name in REQUESTS), ROLLOUT_LIMIT)

    def test_a_failed_request_is_repeated(self):
        self.hold_a_write()
        self.start_instances(failures=1)
        self.assertEqual([proxy.failures_left for proxy in self.proxies], [0] * 3)
        self.await_turns("held")
        self.assertEqual(self.starts(), [["good"]] * 3)

    def test_the_local_copy_serves_if_a_request_keeps_failing(self):
        for instance in self.start_instances(failures=0):
            instance.stop()
        self.hold_a_write()
        for instance in self.start_instances(failures=1000):
            self.assertRegex(instance.output(), "as it is, because /app/shop may be held back.*503")
        self.await_turns("waiting", "held")
        self.assertEqual(self.starts(), [["good"]] * 3)

        repaired = self.call(self.node, "put", "/app/shop/config", "--format", "json", "--emergency", "--reason", "x",
                             text='"new"\n')
        self.assertEqual(repaired.returncode, 0, repaired.stderr)
        eventually("the instances follow", lambda: self.starts() == [["good", "new"]] * 3, ROLLOUT_LIMIT)

    def test_without_a_local_copy_the_stored_version_is_better_than_none(self):
        self.hold_a_write()
        for instance in self.start_instances(failures=1000):
            self.assertRegex(instance.output(), "no local copy, so it starts with the stored version.*503")
        self.assertEqual(self.starts(), [["held"]] * 3)

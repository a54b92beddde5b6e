# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What templates, nesoi watch and --elect receive while they follow a service."""

import contextlib
import http.client
import http.server
import json
import signal
import subprocess
import threading

from support.client.nodes import ChoiceTest, naming
from support.patience import eventually
from support.processes import LIMIT, MEMORY, Client, Node, clean_environment

from .templates import NAMES, add_host

ALIVE = "/srv/shop?alive=true"


class Recorder(http.server.BaseHTTPRequestHandler):
    """Passes requests on to a node, and notes the responses. Like a bad cache, it can send another one instead."""

    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.server.node.port)) as node, \
                contextlib.suppress(ConnectionError):  # The test may end during a long poll.
            node.request(self.command, self.path, body, dict(self.headers))
            response = node.getresponse()
            text = response.read()
            if self.server.wrong_responses:
                text = self.server.wrong_responses.pop()
            self.server.responses.append((self.path, response.status, text))
            self.send_response_only(response.status)
            for name in {"ETag", "Content-Type", "Cache-Control"} & set(response.headers):
                self.send_header(name, response.headers[name])
            self.end_headers()
            self.wfile.write(text)

    do_PUT = do_POST = do_DELETE = do_GET


class Followers(ChoiceTest):
    parent_folder = MEMORY

    def setUp(self):
        super().setUp()
        self.node = self.start_node()
        self.proxy = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Recorder)
        self.proxy.node, self.proxy.responses, self.proxy.wrong_responses = self.node, [], []
        threading.Thread(target=self.proxy.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(self.proxy.server_close)
        self.addCleanup(self.proxy.shutdown)
        self.recorded = ["--node", f"http://127.0.0.1:{self.proxy.server_port}"]

    def watch(self, path: str, *options: object) -> Client:
        return self.start_client(None, *options, "watch", path)

    def await_list(self, client: Client, node: Node, path: str = ALIVE) -> None:
        text = node.request("GET", path)[1].decode()
        eventually(f"watch prints {text}", lambda: client.output().endswith(text), LIMIT)

    def test_unchanged_hosts_are_sent_once(self):
        for name in "quiet", "state":
            add_host(self.node, name, nested={"list": [1.10, {}, [], "ä\n\"\u2028"]})
        template, output = self.folder / "template", self.folder / "output"
        template.write_text(NAMES)
        watch = self.watch(ALIVE, *self.recorded)
        self.start_client(None, *self.recorded, "run", "--template", f"{template}={output}", "--on-change", "HUP",
                          *self.program())
        self.await_event("started")
        self.await_list(watch, self.node)
        for change in lambda: add_host(self.node, "new"), lambda: self.node.request("DELETE", "/srv/shop/new"):
            change()
            self.await_list(watch, self.node)
            eventually("the file has the hosts", lambda: json.loads(output.read_text()) == self.node.alive_hosts())
        self.assertEqual(sum(b'"quiet"' in text for _, _, text in self.proxy.responses), 2)
        self.assertEqual([path for path, _, _ in self.proxy.responses if not path.startswith(f"{ALIVE}&since=")], [])

    def test_a_difference_from_another_state_is_not_applied(self):
        add_host(self.node, "a")
        state = self.node.get(f"{ALIVE}&since=0")["state"]
        add_host(self.node, "b")
        self.proxy.wrong_responses.append(self.node.request("GET", f"{ALIVE}&since={state}")[1])
        watch = self.watch(ALIVE, *self.recorded)
        self.await_list(watch, self.node)
        self.assertIn("does not fit the request", watch.output())
        self.assertEqual(watch.output().count('"b": {'), 1)

    def test_later_heartbeats_on_a_node_that_is_behind_bring_no_host_back(self):
        for name in "abc":
            add_host(self.node, name)
        behind = self.copy_of(self.node)
        watches = [self.watch(path, *naming(self.node, behind)) for path in (ALIVE, "/srv/shop")]
        for watch in watches:
            self.await_list(watch, self.node)
        add_host(behind, "b")
        self.node.request("DELETE", "/srv/shop/a")
        for watch in watches:
            self.await_list(watch, self.node)
        self.node.kill()
        for watch in watches:
            watch.await_output("It is not used while")
            self.assertEqual(watch.output().count('"a": {'), 1)

    def test_keep_alives_that_a_crash_has_lost_do_not_make_the_node_look_behind(self):
        add_host(self.node, "kept", ttl=600)
        add_host(self.node, "dying", ttl=3)
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port)) as node:
            node.request("PUT", "/srv/shop/kept", json.dumps(self.node.get("/srv/shop/kept")), {"Prefer": "keep-alive"})
            with node.getresponse() as response:
                response.read()
                node.request("POST", "/srv/shop/kept/keep-alive", headers={"If-Match": response.headers["ETag"]})
            self.assertEqual(node.getresponse().status, 204)
        time = self.node.get("/srv/shop/kept")["updated_at"]
        eventually("the list has the keep-alive", lambda: self.node.get(ALIVE)["kept"]["updated_at"] == time, LIMIT)
        watch = self.watch(ALIVE, *naming(self.node))
        watch.await_output(time)
        watch.process.send_signal(signal.SIGSTOP)
        eventually("one has expired", lambda: self.node.alive_hosts() == ["kept"], LIMIT)
        self.node.kill()
        self.node.start()  # It does not know the state of the watch, and sends the whole list.
        self.assertLess(self.node.get("/srv/shop/kept")["updated_at"], time)
        watch.process.send_signal(signal.SIGCONT)
        eventually("watch prints the expiry", lambda: "dying" not in watch.output().rpartition("\n{")[2], LIMIT)
        self.assertNotIn("older version", watch.output())

    def test_a_token_for_some_hosts_gets_no_state_and_no_other_host(self):
        key = self.folder / "key"
        key.touch(0o600)
        key.write_text("A" * 43 + "=")
        node = self.new_node("--cluster-key-file", key)
        node.token = subprocess.run([self.nesoid, "--cluster-key-file", key, "--admin-token"], check=True, text=True,
                                    stdout=subprocess.PIPE, env=clean_environment()).stdout.strip()
        node.start()
        add_host(node, "a")
        add_host(node, "b", master=True)
        for service in "open", "closed":
            add_host(node, "c", service=service)
        self.assertEqual(list(node.get("/srv?hosts=false")), ["closed", "open", "shop"])
        node.token = node.put("/tokens/part", {"allow": {"/srv/shop/a": "read", "/srv/open": "read"}})["token"]
        for query in "since=0", "alive=true&since=0", "election=a":
            self.assertEqual(list(node.get(f"/srv/shop?{query}")), ["a"])
        self.assertEqual(node.get("/srv?hosts=false"), {"open": {}, "shop": {}})

    def test_views_cannot_be_combined(self):
        for query in "since=0&master=true", "since=0&limit=1", "since=0&election=a", "election=", "election=a&prefix=a":
            self.assertEqual(self.node.request("GET", f"/srv/shop?{query}")[0], 400, query)
        self.assertEqual(self.node.request("GET", "/srv?hosts=no")[0], 400)

    def test_an_idle_election_receives_no_standbys_and_no_heartbeats(self):
        add_host(self.node, "leader", master=True)
        add_host(self.node, "idle", election={"instance": "1"})
        self.start_client(None, *self.recorded, "run", "--srv", "shop/own", "--ttl", 3, "--elect", *self.program())

        def poll_ends_without_news() -> bool:
            add_host(self.node, "leader", master=True)
            return any(status == 304 for path, status, _ in self.proxy.responses if path.startswith(ALIVE))

        eventually("a long poll ends with 304", poll_ends_without_news, LIMIT)
        self.assertFalse(any(b'"idle"' in text for _, _, text in self.proxy.responses))

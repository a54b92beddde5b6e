# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What nesoi reads if something else than a node responds."""

import http.server
import threading

from support.client.nodes import CONFIG, SHOP, ChoiceTest, Proxy, naming

PAGE = b"<html>Sign in</html>"
FOREIGN = [(200, {"Content-Type": "text/html", "Cache-Control": "no-cache", "ETag": '"5f3a1b2c-264"'}, PAGE),
           (200, {"Content-Type": "application/json", "Cache-Control": "no-store"}, b'{"login": "required"}'),
           (200, {"Content-Type": "text/plain"}, b"Down for maintenance"),
           (200, {}, b""),
           (204, {}, b""),
           (302, {"Location": "/login"}, b""),
           (403, {"Content-Type": "text/html"}, PAGE),
           (404, {"Content-Type": "application/problem+json"}, b'{"type": "about:blank", "status": 404}')]


class Foreigner(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        status, headers, body = self.server.response
        self.send_response_only(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)


class MeddlingProxy(Proxy):
    """Removes the ETag, and has its own page for the status 404."""

    def send_response_only(self, code, message=None):
        super().send_response_only(code, message)
        self.status = code

    def send_header(self, keyword, value):
        if keyword != "ETag":
            super().send_header(keyword, value)

    def end_headers(self):
        super().end_headers()
        if self.status == 404:
            self.wfile.write(PAGE)


class ForeignResponses(ChoiceTest):
    def serve(self, handler: type) -> http.server.HTTPServer:
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        return server

    def setUp(self):
        super().setUp()
        self.server = self.serve(Foreigner)
        self.foreigner = ["--node", f"http://127.0.0.1:{self.server.server_port}"]
        self.node = self.start_node()
        self.expect(0, "put", CONFIG, "--format", "text", *naming(self.node), text=PAGE.decode() + "\nstored")

    def test_no_command_shows_them_and_the_next_node_is_tried(self):
        for self.server.response in FOREIGN:
            for command in ["get", CONFIG], ["export"], ["status"], ["history", SHOP], ["voters", "list"]:
                with self.subTest(response=self.server.response, command=command):
                    result = self.expect(3, *command, *self.foreigner)
                    self.assertEqual(result.stdout, "")
                    self.assertIn("is not from a Nesoi node", result.stderr)
                    self.assertIn("proxy", result.stderr)
                    self.expect(0, *command, *self.foreigner, *naming(self.node))

    def test_a_watch_passes_on_only_the_stored_page(self):
        self.server.response = FOREIGN[0]
        self.node.kill()
        watch = self.start_client(None, *self.foreigner, *naming(self.node), "watch", CONFIG, "--", "cat")
        watch.await_output("is not from a Nesoi node")
        self.node.start()
        watch.await_output("stored")
        self.assertEqual(watch.output().count("Sign in"), 1)

    def test_a_proxy_that_changes_the_responses_of_a_node_stops_no_write(self):
        proxy = self.serve(MeddlingProxy)
        proxy.node, proxy.loses_responses = self.node, False
        node = ["--node", f"http://127.0.0.1:{proxy.server_port}"]
        self.assertIn("probably does not exist", self.expect(1, "get", "/app/new", *node).stderr)
        self.expect(0, "put", "/app/new/config", "--format", "yaml", *node, text="list: [1, 2]\n")
        self.expect(0, "set", "/app/new", "list[0]=null", *node)
        self.assertEqual(self.node.get("/app/new")["config"], {"list": [2]})

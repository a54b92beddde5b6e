# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What nesoi reads if something else than a node responds."""

import http.server
import threading

from support.client.nodes import CONFIG, SHOP, ChoiceTest, naming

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


class ForeignResponses(ChoiceTest):
    def setUp(self):
        super().setUp()
        self.server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Foreigner))
        threading.Thread(target=self.server.serve_forever).start()
        self.addCleanup(self.server.shutdown)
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

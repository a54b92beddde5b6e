# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Servers that stand for nodes or proxies which fail during a transfer."""

import contextlib
import http.server
import json
import threading

from support.processes import ClientTest


class Handler(http.server.BaseHTTPRequestHandler):
    """Calls the function of its server with each request. It stands for a node or a proxy that fails."""

    def do_GET(self):
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        with contextlib.suppress(ConnectionError):
            self.server.respond(self)

    do_POST = do_GET

    def begin(self, status: int, **fields: object) -> None:
        self.send_response_only(status)
        for name, value in ({"Content_Type": "application/json", "Cache_Control": "no-cache"} | fields).items():
            self.send_header(name.replace("_", "-"), str(value))
        self.end_headers()

    def send_lines(self, *lines: dict) -> None:
        self.wfile.write("".join(json.dumps(line) + "\n" for line in lines).encode())


class TransferTest(ClientTest):
    def serve(self, respond) -> list[str]:
        """Returns the options that name a new server as a node."""
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        server.respond = respond
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        self.addCleanup(server.shutdown)
        return ["--node", f"http://127.0.0.1:{server.server_port}"]

    def serve_old_node(self) -> list[str]:
        """Its responses are those of version 0.1.0."""
        def respond(request):
            if len(request.body) > 1 << 20:
                request.begin(413)
                request.wfile.write(b'{"type": "urn:nesoi:problem:too-large", '
                                    b'"detail": "A request\'s body may hold at most 1048576 bytes: send less."}')
            elif request.path.startswith("/import"):
                request.begin(200, Content_Type="application/json", Nesoi_Warning="take care")
                request.wfile.write(b'{\n  "/app/a": "created",\n  "/app/b": "replaced"\n}\n')
            else:
                request.begin(404)
                request.wfile.write(b'{"type": "urn:nesoi:problem:not-found", '
                                    b'"detail": "Nothing is here; applications are below /app"}')
        return self.serve(respond)

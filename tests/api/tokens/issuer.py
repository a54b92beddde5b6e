# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""An issuer on 127.0.0.1 that can also misbehave."""

import contextlib
import http.server
import json
import ssl
import threading
import time
from collections.abc import Callable
from pathlib import Path
from urllib.parse import parse_qsl

from support.jwts import Key, openssl
from support.processes import free_port

DISCOVERY = "/.well-known/openid-configuration"
KEYS = "/keys"


class Handler(http.server.BaseHTTPRequestHandler):
    def handle(self):
        self.server.issuer.connections += 1
        with contextlib.suppress(OSError):  # The node may refuse the certificate, or stop reading.
            super().handle()
            # Ends TLS without waiting for the client. Otherwise, a response without a length counts as cut off.
            if isinstance(self.connection, ssl.SSLSocket):
                self.connection.setblocking(False)
                self.connection.unwrap()

    def do_GET(self):
        issuer = self.server.issuer
        issuer.requests.append(self.path)
        if fault := issuer.faults.get(self.path):
            fault(self)
        else:
            self.respond(self.document())

    def do_POST(self):
        """Is both endpoints of a device flow in which the person confirms at once."""
        self.form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        issuer = self.server.issuer
        if fault := issuer.faults.get(self.path):
            return fault(self)
        self.respond(json.dumps({"device_code": "device", "user_code": "CODE", "verification_uri": issuer.url,
                                 "expires_in": 600, "interval": 1, "token_type": "Bearer", "access_token": "unused",
                                 "id_token": issuer.jwt(**issuer.person)}).encode())

    def document(self) -> bytes:
        """Returns what a correct issuer would send."""
        issuer = self.server.issuer
        return json.dumps(issuer.discovery if self.path == DISCOVERY else issuer.key_set()).encode()

    def respond(self, body: bytes, status: int = 200, **fields: str) -> None:
        """Sends no Content-Length, so the client only finds the size by reading."""
        self.send_response(status)
        for name, value in ({"Content-Type": "application/json"} | fields).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class Issuer:
    def __init__(self, folder: Path, scheme: str = "https"):
        self.port = free_port()
        self.url = f"{scheme}://127.0.0.1:{self.port}"
        self.keys = [Key(folder)]  # The published ones.
        self.discovery = {"issuer": self.url, "jwks_uri": self.url + KEYS,
                          "device_authorization_endpoint": f"{self.url}/device", "token_endpoint": f"{self.url}/token"}
        self.person = {"groups": ["ops"], "email": "alice@example.org"}  # The claims that the device flow gives.
        self.faults: dict[str, Callable[[Handler], None]] = {}  # by path, in place of the correct response
        self.connections = 0
        self.requests: list[str] = []  # paths
        self._server = None
        self._certificate = folder / f"issuer{self.port}.pem"
        openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj",
                "/CN=issuer", "-addext", "subjectAltName=IP:127.0.0.1", "-out", self._certificate,
                "-keyout", self._certificate.with_suffix(".key"))
        self.ca = self._certificate.read_text()

    def start(self) -> None:
        self._server = http.server.ThreadingHTTPServer(("127.0.0.1", self.port), Handler)
        self._server.issuer = self
        if self.url.startswith("https:"):
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(self._certificate, self._certificate.with_suffix(".key"))
            self._server.socket = tls.wrap_socket(self._server.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()

    def use_certificate(self, file: Path) -> None:
        """Restarts with this chain. Its key is in the file with the suffix .key."""
        self.stop()
        self._certificate = file
        self.start()

    def stop(self) -> None:
        if self._server:
            self._server.shutdown()
            self._server.server_close()
            self._server = None

    def key_set(self) -> dict:
        return {"keys": [key.jwk for key in self.keys]}

    def claims(self, **changes: object) -> dict:
        now = int(time.time())
        return {"iss": self.url, "aud": "nesoi", "sub": "alice", "iat": now, "exp": now + 3600} | changes

    def jwt(self, **changes: object) -> str:
        """Returns a JWT that is valid, unless the changes of its claims say otherwise."""
        return self.keys[0].sign(self.claims(**changes))

    def trust(self, **changes: object) -> dict:
        """Returns the field of a token that accepts these JWTs, with keys from discovery."""
        return {"issuer": self.url, "audience": "nesoi", "claims": {"sub": "alice"}, "ca": self.ca} | changes

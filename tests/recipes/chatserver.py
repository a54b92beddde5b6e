# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A receiver on 127.0.0.1 with the rules that Slack, Mattermost and Discord document for incoming web-hooks."""

import http.server
import json
import re
import ssl
import threading
import time
from collections.abc import Callable

from support.recipes import LOOPBACK

HIDDEN = "Zq7hidden"


def parse_slack(body: dict) -> tuple[str, str]:
    """Returns the text of a message, and the part of it that the service interprets. Asserts that it is valid."""
    (block,) = body["blocks"]
    assert block["type"] == "section" and block["text"]["type"] == "plain_text"
    assert 0 < len(block["text"]["text"]) <= 3000
    assert not re.search("[<>&]", block["text"]["text"]), "Slack needs these characters escaped."
    return block["text"]["text"], body["text"]


def parse_markdown(text: str) -> tuple[str, str]:
    assert "``" not in text and all(line.count("`") % 2 == 0 for line in text.splitlines())
    return text.replace("`", ""), re.sub("`[^`\n]+`", "", text)


def parse_mattermost(body: dict) -> tuple[str, str]:
    assert 0 < len(body["text"]) <= 16383
    assert "<" not in body["text"], "Mattermost converts Slack's links and mentions, also in code."
    return parse_markdown(body["text"])


def parse_discord(body: dict) -> tuple[str, str]:
    assert 0 < len(body["content"].encode("utf-16-le")) <= 2 * 2000 and body["allowed_mentions"] == {"parse": []}
    return parse_markdown(body["content"])


SERVICES = {"slack": parse_slack, "mattermost": parse_mattermost, "discord": parse_discord}


class ChatServer(http.server.ThreadingHTTPServer):
    """Takes messages at /SERVICE/Zq7hidden."""

    def __init__(self, tls: ssl.SSLContext | None = None):
        super().__init__((LOOPBACK, 0), _Handler)
        self.scheme = "https" if tls else "http"
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.requests: list[tuple[float, str]] = []  # Their times and targets
        self.messages: dict[str, list[str]] = {service: [] for service in SERVICES}
        self.interpreted: list[str] = []
        self.invalid: list[str] = []
        self.refusal: int | None = None  # The status for all messages
        self.retry_after: int | None = None
        self.confirm: Callable[[], int | None] = lambda: 200  # The status of a stored message; None: no response
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def endpoint(self, service: str) -> str:
        return f"{service}+{self.scheme}://{LOOPBACK}:{self.server_port}/{service}/{HIDDEN}"

    def __exit__(self, *_exception) -> None:
        self.shutdown()
        self.server_close()


class _Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        refusal = self.server.refusal
        self.server.requests.append((time.monotonic(), self.path))
        if refusal:
            return self._respond(refusal, f'{{"message": "Failed to handle {self.path}."}}')
        try:
            _, service, secret = self.path.partition("?")[0].split("/")
            assert service != "discord" or re.fullmatch(r"DiscordBot \(\S+, [\d.]+\)", self.headers["User-Agent"])
            assert secret == HIDDEN and self.headers["Content-Type"] == "application/json"
            text, interpreted = SERVICES[service](json.loads(body))
        except (AssertionError, KeyError, ValueError) as error:
            self.server.invalid.append(f"{error!r}: {body!r}")
            return self._respond(400, "invalid_payload")
        self.server.interpreted.append(interpreted)
        self.server.messages[service].append(text)
        if status := self.server.confirm():
            self._respond(status, "ok")
        else:
            self.close_connection = True

    def _respond(self, status: int, body: str) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        if self.server.retry_after:
            self.send_header("Retry-After", str(self.server.retry_after))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_arguments) -> None:
        pass

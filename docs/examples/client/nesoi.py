# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A client of Nesoi to copy into your project. docs/guides/your-program.md shows how to use it."""

import contextlib
import http.client
import json
import logging
import os
import re
import ssl
import tempfile
import threading
import time
import urllib.parse
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple, NoReturn

MAX_RESPONSE = 64 << 20  # bytes
log = logging.getLogger("nesoi")


class NesoiError(Exception):
    """`status` is that of a node's refusal, or 0 if no node has responded."""

    def __init__(self, message: str, status: int = 0) -> None:
        super().__init__(message)
        self.status = status


class Response(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    document: Any


class Nesoi:
    def __init__(self, context_file: str | Path, timeout: float = 5, wait: int = 30) -> None:
        """`timeout` is how long a node may be silent, and `wait` how long a long poll lasts. Both are seconds."""
        context = json.loads(Path(context_file).read_bytes())
        self.nodes: list[str] = context["nodes"]
        self.timeout, self.wait = timeout, wait
        self._tls = ssl.create_default_context(cadata=context.get("ca"))
        self._authorization = {"Authorization": f"Bearer {context['token']}"} if "token" in context else {}
        self._last_good_node = self.nodes[0]
        self._warnings: dict[str, float] = {}  # When each may be repeated

    def request(self, method: str, path: str, document: object = None) -> Any:
        """Returns the JSON of the first node that responds. The request must be safe to repeat."""
        failures = []
        for node in sorted(self.nodes, key=lambda node: node != self._last_good_node):
            try:
                response = self.send(node, method, path, document)
            except NesoiError as error:
                if 400 <= error.status < 500:
                    raise
                failures.append(str(error))
            else:
                self._last_good_node = node
                return response.document
        raise NesoiError("All nodes have failed. " + " ".join(failures))

    def follow(self, name: str, copy_file: str | Path, use: Callable[[Any], None]) -> None:
        """Calls `use` on another thread with each new configuration of an application. It raises to refuse one.

        Returns once `use` has accepted the first. That comes from `copy_file` if no node has a better one.
        """
        follower = _Follower(self, f"/app/{name}", Path(copy_file), use)
        threading.Thread(target=follower.run, daemon=True).start()
        follower.has_started.wait()

    @contextlib.contextmanager
    def registered(self, service: str, name: str, endpoints: dict[str, str], ttl: int = 30) -> Iterator[None]:
        """Sends the heartbeats of a host while the `with` block runs, and then deletes the host."""
        host = {"name": name, "endpoints": endpoints, "ttl": ttl, "reap": 3600}
        has_ended = threading.Event()

        def write(method: str, document: object = None) -> None:
            try:
                self.request(method, f"/srv/{service}/{name}", document)
            except NesoiError as error:
                self.warn(f"Cannot update the host {name}. {error}")

        def send_heartbeats() -> None:
            write("PUT", host)
            while not has_ended.wait(ttl / 3):
                write("PUT", host)
            write("DELETE")

        thread = threading.Thread(target=send_heartbeats)
        thread.start()
        try:
            yield
        finally:
            has_ended.set()
            thread.join()

    def send(self, node: str, method: str, path: str, document: object = None, etag: str | None = None) -> Response:
        """Sends one request to one node. With an ETag, this is a long poll."""
        url = urllib.parse.urlsplit(node)
        headers = self._authorization | ({"If-None-Match": etag, "Prefer": f"wait={self.wait}"} if etag else {})
        timeout = self.timeout + (self.wait if etag else 0)
        connection = (http.client.HTTPConnection(url.netloc, timeout=timeout) if url.scheme == "http"
                      else http.client.HTTPSConnection(url.netloc, timeout=timeout, context=self._tls))
        try:
            with contextlib.closing(connection):
                connection.request(method, url.path.rstrip("/") + path,
                                   None if document is None else json.dumps(document), headers)
                response = connection.getresponse()
                body = response.read(MAX_RESPONSE)
        except (OSError, http.client.HTTPException) as error:
            raise NesoiError(f"Cannot reach {node}: {error}.") from error
        with contextlib.suppress(ValueError, LookupError, TypeError, RecursionError):
            parsed: Any = None if response.status in (204, 304) else json.loads(body)
            if (response.status < 300 or response.status == 304) and _is_from_node(response.headers):
                return Response(response.status, response.headers, parsed)
            if str(parsed["type"]).startswith("urn:nesoi:"):
                raise NesoiError(f"{node} responds with {response.status}: {parsed['detail']}", response.status)
        raise NesoiError(f"The response {response.status} of {node} is not from Nesoi. Is a proxy in the way?")

    def warn(self, message: str) -> None:
        """Logs a problem, but the same one only once a minute."""
        now = time.monotonic()
        recent = {text: until for text, until in self._warnings.items() if until > now}
        if message not in recent:
            self._warnings = recent | {message: now + 60}
            log.warning("nesoi: %s", message)


def _is_from_node(headers: http.client.HTTPMessage) -> bool:
    """A proxy can respond with 200, too. It may also change a header of the node, so one of these is enough."""
    return (headers["Cache-Control"] in ("no-cache", "private, no-cache")
            or bool(re.search('"[0-9a-f]{16}-', headers.get("ETag", ""))))


def _is_application(document: Any) -> bool:
    return isinstance(document, dict) and "config" in document and isinstance(document.get("updated_at"), str)


class _Follower:
    """Follows one application. A later version always has a later `updated_at`, which can be compared as text."""

    def __init__(self, nesoi: Nesoi, path: str, copy_file: Path, use: Callable[[Any], None]) -> None:
        self.nesoi, self.path, self.copy_file, self.use = nesoi, path, copy_file, use
        self.has_started = threading.Event()
        self.copy = self.read_copy()
        self.newest: str = self.copy["updated_at"] if self.copy else ""

    def run(self) -> NoReturn:
        while True:
            for node in self.nesoi.nodes:
                try:
                    self.poll(node)
                except NesoiError as error:
                    self.nesoi.warn(str(error))
            self.start_with_copy()
            time.sleep(1)

    def poll(self, node: str) -> NoReturn:
        """Stays with a node until it fails. The first request does not wait, so that errors show at once."""
        etag = None
        while True:
            response = self.nesoi.send(node, "GET", self.path, etag=etag)
            is_new = response.status != 304 and self.receive(node, response.document)
            if "Nesoi-Stale" in response.headers or "Nesoi-Cut-Off" in response.headers:
                raise NesoiError(f"{node} is stale or cut off, so it may lack changes.")
            self.start_with_copy()
            etag = response.headers.get("ETag", etag)
            if not is_new:
                time.sleep(0.5)  # A proxy might not let the request wait.

    def receive(self, node: str, application: Any) -> bool:
        """Returns whether the version is new."""
        if not _is_application(application):
            raise NesoiError(f"The response of {node} is not from Nesoi. Is a proxy in the way?")
        if application["updated_at"] < self.newest:
            raise NesoiError(f"{node} has only an older version of {self.path} than that of {self.newest}.")
        if application["updated_at"] == self.newest:
            return False
        self.newest = application["updated_at"]
        if self.offer(application):
            self.write_copy(application)
            self.has_started.set()
        return True

    def offer(self, application: Any) -> bool:
        """Returns whether the program has accepted a version."""
        try:
            if "nesoi-secret(" in json.dumps(application["config"]):
                raise ValueError("It refers to a secret, which needs nesoi run.")
            self.use(application["config"])
        except Exception as error:
            self.nesoi.warn(f"{self.path} of {application['updated_at']} is refused: {error!r}")
            return False
        return True

    def start_with_copy(self) -> None:
        if self.copy and not self.has_started.is_set() and self.offer(self.copy):
            self.has_started.set()
        self.copy = None

    def read_copy(self) -> Any:
        try:
            copy = json.loads(self.copy_file.read_bytes())
            if not _is_application(copy) or f"/app/{copy.get('name')}" != self.path:
                raise ValueError(f"It is no copy of {self.path}.")
            return copy
        except FileNotFoundError:
            return None
        except (OSError, ValueError) as error:
            self.nesoi.warn(f"Cannot read {self.copy_file}: {error}")
            return None

    def write_copy(self, application: Any) -> None:
        """Replaces the file in one step. Only the owner can read it."""
        try:
            with tempfile.TemporaryDirectory(dir=self.copy_file.parent) as folder:
                new = Path(folder, "new")
                new.touch(0o600)
                with new.open("w") as file:
                    json.dump(application, file)
                    file.flush()
                    os.fsync(file.fileno())
                new.replace(self.copy_file)
        except OSError as error:
            self.nesoi.warn(f"Cannot write {self.copy_file}: {error.strerror}.")

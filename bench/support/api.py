# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The HTTP requests and responses of each system for the same operations."""

import base64
import json
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from email.message import Message
from urllib.parse import quote_plus


@dataclass(frozen=True)
class Request:
    method: str
    path: str
    body: bytes = b""
    content_type: str = ""
    fields: Mapping[str, str] = field(default_factory=dict)  # Only for to_bytes()

    def to_bytes(self, host: str, fields: Mapping[str, str] | None = None) -> bytes:
        """fields: further header fields."""
        head = f"{self.method} {self.path} HTTP/1.1\r\nHost: {host}\r\n"
        head += "".join(f"{name}: {value}\r\n" for name, value in {**self.fields, **(fields or {})}.items())
        if self.body:
            head += f"Content-Type: {self.content_type}\r\nContent-Length: {len(self.body)}\r\n"
        return head.encode() + b"\r\n" + self.body


class NesoiApi:
    """Also used for nginx, which serves the same paths with fixed text."""

    def put(self, path: str, text: str) -> Request:
        return Request("PUT", f"/{path}", text.encode(), "application/json")

    def swap(self, path: str, text: str, tag: str) -> Request:
        """Writes only if the current version has this tag."""
        return replace(self.put(path, text), fields={"If-Match": tag})

    def get(self, path: str) -> Request:
        return Request("GET", f"/{path}")

    def get_all(self, path: str) -> Request:
        return Request("GET", f"/{path}")

    def load(self, items: list[tuple[str, str]]) -> list[Request]:
        return [self.put(path, text) for path, text in items]

    def long_poll(self, path: str, current: Message) -> Request:
        """Waits for the next change. current: the header fields of the response to get()."""
        return Request("GET", f"/{path}", fields={"If-None-Match": current["ETag"], "Prefer": "wait=300"})

    def sign_of(self, text: str) -> bytes:
        """Returns bytes that a response contains if it has this application."""
        return json.loads(text)["config"]["setting"].encode()

    def document(self, answer: bytes) -> dict:
        return json.loads(answer)

    def documents(self, answer: bytes) -> list[dict]:
        return list(json.loads(answer).values())


class EtcdV2Api:
    def put(self, path: str, text: str) -> Request:
        return Request("PUT", f"/v2/keys/{path}", b"value=" + quote_plus(text).encode(),
                       "application/x-www-form-urlencoded")

    def swap(self, path: str, text: str, tag: str) -> Request:
        return self.put(f"{path}?prevIndex={tag}", text)

    def get(self, path: str) -> Request:
        return Request("GET", f"/v2/keys/{path}")

    def get_all(self, path: str) -> Request:
        return Request("GET", f"/v2/keys/{path}?recursive=true")

    def load(self, items: list[tuple[str, str]]) -> list[Request]:
        return [self.put(path, text) for path, text in items]

    def long_poll(self, path: str, current: Message) -> Request:
        return Request("GET", f"/v2/keys/{path}?wait=true&waitIndex={int(current['X-Etcd-Index']) + 1}")

    def sign_of(self, text: str) -> bytes:
        return json.dumps(text).encode()

    def document(self, answer: bytes) -> dict:
        return json.loads(json.loads(answer)["node"]["value"])

    def documents(self, answer: bytes) -> list[dict]:
        return [json.loads(node["value"]) for node in json.loads(answer)["node"]["nodes"]]


def _base64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


class EtcdV3Api:
    """The JSON gateway. Reads are "serializable" if requested: local ones, like those of nesoid and v2."""

    PUTS_A_TRANSACTION = 100  # etcd takes 128 at most

    def __init__(self, serializable: bool):
        self._consistency = {"serializable": True} if serializable else {}

    def put(self, path: str, text: str) -> Request:
        return self._post("put", {"key": _base64(path), "value": _base64(text)})

    def swap(self, path: str, text: str, tag: str) -> Request:
        """The response has the replaced pair, as in v2. Otherwise it would not name its key."""
        put = {"key": _base64(path), "value": _base64(text), "prev_kv": True}
        request = self._post("txn", {"compare": [{"key": _base64(path), "target": "MOD", "mod_revision": None}],
                                     "success": [{"requestPut": put}]})
        return replace(request, body=request.body.replace(b":null", f":{tag}".encode()))

    def get(self, path: str) -> Request:
        return self._post("range", {"key": _base64(path), **self._consistency})

    def get_all(self, path: str) -> Request:
        # "0" follows "/": the range of all keys below the path.
        return self._post("range", {"key": _base64(path + "/"), "range_end": _base64(path + "0"), **self._consistency})

    def load(self, items: list[tuple[str, str]]) -> list[Request]:
        puts = [{"requestPut": {"key": _base64(path), "value": _base64(text)}} for path, text in items]
        size = self.PUTS_A_TRANSACTION
        return [self._post("txn", {"success": puts[start:start + size]}) for start in range(0, len(puts), size)]

    @staticmethod
    def watch(path: str) -> str:
        """The body of a POST to /v3/watch."""
        return json.dumps({"create_request": {"key": _base64(path)}})

    def long_poll(self, path: str, _current: Message) -> Request:
        """v3 has no long polls, so this is a watch."""
        return Request("POST", "/v3/watch", self.watch(path).encode(), "application/json")

    def sign_of(self, text: str) -> bytes:
        return _base64(text).encode()

    def document(self, answer: bytes) -> dict:
        return self.documents(answer)[0]

    def documents(self, answer: bytes) -> list[dict]:
        return [json.loads(base64.b64decode(pair["value"])) for pair in json.loads(answer)["kvs"]]

    def _post(self, method: str, body: dict) -> Request:
        return Request("POST", f"/v3/kv/{method}", json.dumps(body, separators=(",", ":")).encode(),
                       "application/json")


class ConsulApi:
    """The key-value store. Reads are "stale": local ones, like those of nesoid. "raw" returns the bare document."""

    PUTS_A_TRANSACTION = 64  # Consul's maximum

    def put(self, path: str, text: str) -> Request:
        return Request("PUT", f"/v1/kv/{path}", text.encode(), "application/json")

    def get(self, path: str) -> Request:
        return Request("GET", f"/v1/kv/{path}?raw&stale")

    def load(self, items: list[tuple[str, str]]) -> list[Request]:
        puts = [{"KV": {"Verb": "set", "Key": path, "Value": _base64(text)}} for path, text in items]
        size = self.PUTS_A_TRANSACTION
        return [Request("PUT", "/v1/txn", json.dumps(puts[start:start + size]).encode(), "application/json")
                for start in range(0, len(puts), size)]

    def long_poll(self, path: str, current: Message) -> Request:
        return Request("GET", f"{self.get(path).path}&index={current['X-Consul-Index']}&wait=300s")

    def sign_of(self, text: str) -> bytes:
        return text.encode()

    def document(self, answer: bytes) -> dict:
        return json.loads(answer)

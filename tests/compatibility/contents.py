# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Fills a cluster with each kind of data, and checks later that it is still there."""

import json
from dataclasses import dataclass

from cluster import Cluster
from node import LOOPBACK, Node, ask_from
from patience import eventually
from receiver import Receiver
from releases import ReleaseTest, get_json
from workload import application, host

SECRETS = {"/app/shop/web-hooks/signed": "the secret of the shop", "/srv/web/web-hooks/signed": "another long secret"}
FILES = {"/app/yaml/config?format=yaml": "port: 8080 # behind the proxy\r\ncity: Zürich\r\n".encode(),
         "/app/latin/config?format=properties": "city = Zürich\n".encode("latin-1")}
DELIVERY_STATE = {"failing", "failures", "last_delivery", "last_status", "next_try"}


@dataclass(frozen=True)
class Version:
    etag: str
    text: bytes | dict


def read_version(node: Node, path: str) -> Version | None:
    """Returns the current version, without the state of a web-hook's deliveries."""
    answer = node.ask("GET", path)
    if answer.status == 404:
        return None
    assert answer.status == 200, f"{node} answers GET {path} with {answer.status}: {answer.body[:500]!r}"
    if "/web-hooks/" not in path:
        return Version(answer.fields["ETag"], answer.body)
    return Version(answer.fields["ETag"].strip('"').split("+")[0], without(json.loads(answer.body), DELIVERY_STATE))


def without(document: dict, members: set[str]) -> dict:
    return {key: value for key, value in document.items() if key not in members}


def list_paths(node: Node) -> set[str]:
    """Returns the paths of all resources."""
    return {*(f"/app/{name}" for name in get_json(node, "/app")), *get_json(node, "/web-hooks"),
            *(f"/srv/{name}/{one}" for name, service in get_json(node, "/srv").items() for one in service["hosts"]),
            *(f"/tokens/{name}" for name in (get_json(node, "/tokens") if node.token else ()))}


def read_history(node: Node) -> list[dict]:
    """Returns all versions of everything, the newest first."""
    versions = []
    before = ""
    while page := get_json(node, f"/history?limit=1000{before}"):
        versions += page
        before = "&before=" + page[-1]["etag"].strip('"')
    return versions


class Moment:
    """The resources of a node at the time of its last change. Later, the history must rebuild them."""

    def __init__(self, test: ReleaseTest, node: Node):
        self.resources = get_json(node, "/export")["resources"]
        self._time = get_json(node, "/history?limit=1")[0]["updated_at"].replace(" ", "%20")
        self._test = test

    def check(self, node: Node) -> None:
        def read_state() -> dict:  # It is an error for a moment if a member is too slow.
            return without(json.loads(node.ask("GET", f"/history?at={self._time}").body, parse_float=str),
                           {"cluster", "exported_at", "nesoi_export"})

        self._test.await_equal(f"{node} rebuilds the earlier state", read_state, {"resources": self.resources})


class Contents:
    """Writes through all running nodes in turn, and remembers what they responded."""

    def __init__(self, test: ReleaseTest, cluster: Cluster):
        self.current: dict[str, Version | None] = {}  # None: deleted
        self.replaced: list[tuple[str, Version]] = []  # with their paths
        self.tokens: dict[str, str] = {}  # secrets by path
        self.files: dict[str, bytes] = {}
        self._test = test
        self._cluster = cluster
        self._receiver: Receiver = test.receiver
        self._writes = 0

    def fill(self) -> "Contents":
        for count in range(3):
            self.put("/app/shop", application("shop", count))
        self.put("/app/numbers", '{"name": "numbers", "config": [1.10, 1e3, 18446744073709551615, "Zürich"]}'.encode())
        # Later releases gave these members a meaning.
        self.put("/app/own", {"name": "own", "config": None, "config_file": "/etc/own.ini", "for": "billing"})
        self.put("/app/large", {"name": "large", "config": "larger than a datagram " * 5000})
        self.put("/srv/web/master", host("master", 1) | {"master": True})
        for count in range(2):
            self.put("/srv/web/timed", host("timed", count) | {"ttl": 86400, "reap": 60})
        for path, secret in SECRETS.items():
            self.put(path, self._hook(path) | {"secret": secret})
        self.put("/app/absent/web-hooks/plain", self._hook("/app/absent/web-hooks/plain"))
        gone = {"/app/gone": application("gone", 1), "/srv/web/gone": host("gone", 1),
                "/app/shop/web-hooks/gone": self._hook("/app/shop/web-hooks/gone")}
        if self._cluster.nodes[0].token:
            self.put("/tokens/reader", {"name": "reader", "allow": {"/app/shop": "read"}})
            gone["/tokens/revoked"] = {"name": "revoked", "allow": {"/": "write"}}
        for path, document in gone.items():
            self.put(path, document)
            self.delete(path)
        self.put("/app/again", application("again", 1))
        self.delete("/app/again")
        self.put("/app/again", application("again", 2))
        return self

    def add_files(self, node: Node) -> None:
        """node: one that knows configuration files."""
        for target, content in FILES.items():
            node.put(target, content)
            self.files[target.split("?")[0]] = content
            self._note(node, target.split("/config")[0])

    def put(self, path: str, document: dict | bytes) -> None:
        node = self._next_node()
        response = json.loads(node.put(path, document))
        if path.startswith("/tokens/") and "token" in response:
            self.tokens[path] = response["token"]
        self._note(node, path)

    def delete(self, path: str) -> None:
        node = self._next_node()
        node.delete(path)
        self._note(node, path)

    def paths(self) -> set[str]:
        return {path for path, version in self.current.items() if version}

    def check(self, node: Node) -> None:
        """Checks the exact texts and entity tags, the deletions, the secrets of web-hooks, and which tokens work."""
        self._test.await_equal(f"{node} has all resources",
                               lambda: {path: read_version(node, path) for path in self.current}, self.current)
        self.check_secrets(node)
        self.check_tokens(node, self.paths())

    def check_secrets(self, node: Node) -> None:
        for path, secret in SECRETS.items():
            attempts = []

            def send_test() -> bool:  # It fails while there is no leader, or another delivery is in flight.
                answer = node.ask("POST", f"{path}/test")
                attempts.append(json.loads(answer.body))
                return answer.status == 200 and attempts[-1]["outcome"] == "received"

            eventually(f"{node} has a test sent to {path}", send_test)
            [received] = [one for one in self._receiver.of(path[1:]) if one.id == attempts[-1]["id"]]
            self._test.assertTrue(received.is_signed_with(secret), f"The test of {path} is not signed with its secret.")

    def check_tokens(self, node: Node, valid: set[str]) -> None:
        """valid: the paths of those that must work. Their rules must hold, too."""
        def statuses() -> dict[str, list[int]]:
            return {path: [ask_from(node.host, LOOPBACK, "GET", target, token=secret).status
                           for target in ("/cluster", "/app/own")] for path, secret in self.tokens.items()}

        self._test.await_equal(f"{node} accepts the right tokens", statuses,
                               {path: [200, 403] if path in valid else [401, 401] for path in self.tokens})

    def check_files(self, node: Node) -> None:
        self._test.assertEqual({path: node.get(path) for path in self.files}, self.files)

    def check_history(self, node: Node) -> None:
        """Checks that each replaced text can be read, and that each deletion is listed."""
        def read(target: str, is_parsed: bool) -> bytes | dict:  # It is an error for a moment if a member is too slow.
            body = node.ask("GET", target).body
            return json.loads(body, parse_float=str) if is_parsed else body

        for path, version in self.replaced:
            target = f"{path}/history/" + version.etag.strip('"')
            self._test.await_equal(f"{node} has {target}", lambda: read(target, isinstance(version.text, dict)),
                                   version.text)
        for path in self.current.keys() - self.paths():
            self._test.assertEqual(get_json(node, f"{path}/history")[0]["event"], "deleted", path)

    def _hook(self, path: str) -> dict:
        return {"name": path.split("/")[-1], "endpoint": self._receiver.url(path[1:])}

    def _next_node(self) -> Node:
        self._writes += 1
        running = self._cluster.running()
        return running[self._writes % len(running)]

    def _note(self, node: Node, path: str) -> None:
        """Remembers what the node has, and waits for the others. So each node has each version in its history."""
        if self.current.get(path):
            self.replaced.append((path, self.current[path]))
        self.current[path] = read_version(node, path)
        for other in self._cluster.running():
            eventually(f"{other} has {path}", lambda: read_version(other, path) == self.current[path])

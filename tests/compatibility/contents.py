# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Fills a cluster with each kind of data, and checks later that it is still there."""

import json
from dataclasses import dataclass

from support.namespaces.cluster import Cluster
from support.namespaces.node import LOOPBACK, Node, ask_from
from support.namespaces.receiver import Receiver
from support.namespaces.workload import application, host
from support.patience import eventually

from .releases import ReleaseTest, get_json, read_level

SECRETS = {"/app/shop/web-hooks/signed": "the secret of the shop", "/srv/web/web-hooks/signed": "another long secret"}
FILES = {"/app/yaml/config?format=yaml": "port: 8080 # behind the proxy\r\ncity: Zürich\r\n".encode(),
         "/app/latin/config?format=properties": "city = Zürich\n".encode("latin-1")}
# Nodes of level 1 also store the following.
FILES_BY_FORMAT = {"json": b'{"port": 8080, /* behind the proxy */ "rate": 1.10,}\n',
                   "yaml": b"base: &base {port: 8080}\nshop: *base # the same\n",
                   "toml": b"\xef\xbb\xbf[server]\r\nport = 8080\r\n",
                   "properties": "city = Zürich\n".encode("latin-1"),
                   "env": b'export PORT=8080\nNAME="the shop"',
                   "ini": "[server]\ncity = Zürich\n".encode("utf-16"),
                   "text": b"server {\n\tlisten 8080;\n}\n"}
SCHEMA = {"type": "object", "properties": {"count": {"type": "integer", "minimum": 0}}}
CHAT = "/app/shop/web-hooks/chat"
CHAT_ADDRESS = "hooks/Zq7chat"
ROLLOUT_STATES = ("promoted", "taken-back", "aborted", "superseded", "running")
SLOW_ROLLOUT = "?bake=86400&timeout=86400"  # Such a rollout stays in its first step.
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


def report(node: Node, name: str, version: str, **attributes) -> None:
    """Sends the heartbeat of an instance that uses a version of /app/NAME."""
    node.put(f"/srv/{name}/one", instance(name, version) | attributes)


def instance(name: str, version: str) -> dict:
    return host("one", 1) | {"nesoi_rollout": 1, "using": {f"/app/{name}": version}}


def start_rollout(node: Node, name: str, query: str = SLOW_ROLLOUT, file: bytes = b'{"count": 2}') -> str:
    """Returns the version of the candidate."""
    answer = node.ask("POST", f"/app/{name}/rollout{query}", file, {"Nesoi-Reason": "a trial"})
    assert answer.status == 201, f"{node} starts no rollout of {name}: {answer.body!r}"
    return json.loads(answer.body)["version"]


def await_rollout(node: Node, name: str, state: str) -> dict:
    path = f"/app/{name}/rollout"
    eventually(f"{path} is {state} on {node}", lambda: (get_json(node, path) or {}).get("state") == state)
    return get_json(node, path)


def list_paths(node: Node) -> set[str]:
    """Returns the paths of all resources but rollouts."""
    exported = get_json(node, "/export")["resources"] if read_level(node) >= 1 else ()
    return {*(path for path in exported if path.endswith(("/schema", "/maintenance"))),
            *(f"/app/{name}" for name in get_json(node, "/app")), *get_json(node, "/web-hooks"),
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


def _send_test(node: Node, hook: str) -> str:
    """Returns the id of a test notification that the receiver has accepted."""
    attempts = []

    def send() -> bool:  # It fails while there is no leader, or another delivery is in flight.
        answer = node.ask("POST", f"{hook}/test")
        attempts.append(json.loads(answer.body))
        return answer.status == 200 and attempts[-1]["outcome"] == "received"

    eventually(f"{node} has a test sent to {hook}", send)
    return attempts[-1]["id"]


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
        self.reasons: dict[str, str] = {}  # by the path whose history has them
        self.rollouts: dict[str, Version] = {}  # by path. A restore leaves them out.
        self._test = test
        self._cluster = cluster
        self._receiver: Receiver = test.receiver
        self._writes = 0
        self._level = read_level(cluster.nodes[0])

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
        if self._level >= 1:
            self._fill_level_1()
        return self

    def add_files(self, node: Node) -> None:
        """node: one that knows configuration files."""
        for target, content in FILES.items():
            self._put_file(node, target, content)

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
        if self._level >= 1:
            self._check_level_1(node)

    def check_secrets(self, node: Node) -> None:
        for path, secret in SECRETS.items():
            sent = _send_test(node, path)
            [received] = [one for one in self._receiver.of(path[1:]) if one.id == sent]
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
        for path, reason in self.reasons.items():
            eventually(f"{node} has the reason of {path}",
                       lambda: reason in [version.get("reason") for version in get_json(node, f"{path}/history")])

    def _fill_level_1(self) -> None:
        for name, content in FILES_BY_FORMAT.items():
            self._put_file(self._next_node(), f"/app/file.{name}/config?format={name}", content)
        self.put(CHAT, {"name": "chat", "endpoint": "mattermost+" + self._receiver.url(CHAT_ADDRESS)})
        self.put("/app/labels", application("labels", 1) | {"for": {"canary": {"count": 2}}})
        self._change("PATCH", "/app/labels", {"config": {"more": True}}, "a patch from Zürich")
        self.put("/app/shop/schema", {"type": "object"})
        self._change("PUT", "/app/shop/schema", SCHEMA, "stricter")
        self.put("/app/again/schema", SCHEMA)
        self._change("DELETE", "/app/again/schema", None, "too strict")
        self.put("/srv/web/repaired", host("repaired", 1))
        self._change("PUT", "/srv/web/repaired/maintenance", {"ticket": 7}, "new disk")
        self.put("/srv/web/timed/maintenance", {})
        self.delete("/srv/web/timed/maintenance")
        for state in ROLLOUT_STATES:
            self._add_rollout(state)

    def _add_rollout(self, state: str) -> None:
        """The application and its service have the name of the state."""
        path = f"/app/{state}"
        self.put(path, application(state, 1))
        used = instance(state, json.loads(self.current[path].text)["updated_at"])
        self.put(f"/srv/{state}/one", used)
        node = self._next_node()
        version = start_rollout(node, state)
        if state == "taken-back":
            refusal = {"version": version, "cause": "check", "detail": "The check fails."}
            self.put(f"/srv/{state}/one", used | {"refused": {path: refusal}})
        elif state == "superseded":
            self.put(path, application(state, 3))
        elif state != "running":
            node.ask("POST", f"{path}/rollout/" + ("promote" if state == "promoted" else "abort"))
        await_rollout(node, state, state)
        if state == "promoted":
            eventually("the application has the candidate", lambda: read_version(node, path) != self.current[path])
            self._note(node, path)
        self.rollouts[f"{path}/rollout"] = read_version(node, f"{path}/rollout")
        for other in self._cluster.running():
            self._check_rollouts(other)

    def _check_level_1(self, node: Node) -> None:
        """Checks that files and rollouts are there, and that schema, maintenance and chat have their effects."""
        self.check_files(node)
        self._check_rollouts(node)
        self._test.assertEqual(node.ask("PUT", "/app/shop", application("shop", -1)).status, 422)
        self._test.assertEqual(get_json(node, "/srv/web?alive=true").keys() & {"timed", "repaired"}, {"timed"})
        sent = _send_test(node, CHAT)
        self._test.assertIn(sent, [one.id for one in self._receiver.of(CHAT_ADDRESS) if "text" in one.body])

    def _check_rollouts(self, node: Node) -> None:
        self._test.await_equal(f"{node} has all rollouts",
                               lambda: {path: read_version(node, path) for path in self.rollouts}, self.rollouts)

    def _put_file(self, node: Node, target: str, content: bytes) -> None:
        node.put(target, content)
        self.files[target.split("?")[0]] = content
        self._note(node, target.split("/config")[0])

    def _change(self, method: str, path: str, document: dict | None, reason: str) -> None:
        node = self._next_node()
        answer = node.ask(method, path, document, {"Nesoi-Reason": reason.encode()})
        self._test.assertLess(answer.status, 300, answer.body)
        self.reasons[path] = reason
        self._note(node, path)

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

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The sentences and layouts that released programs look for in what nodes and `nesoi run` write.

Their wording is an interface. Each row names the release, and the file of that release, that depends on it."""

import json
import re
import secrets
from collections.abc import Callable
from dataclasses import dataclass

from support.namespaces.node import Node
from support.namespaces.workload import application, host
from support.patience import eventually

from .contents import SCHEMA, await_rollout, report, start_rollout
from .releases import ReleaseTest, get_json


@dataclass(frozen=True)
class Row:
    pattern: str  # a regular expression that must be found
    needed_by: str
    provocations: list[Callable[["Sentences"], str]]


def detail(kind: str, *request):
    """Provokes a problem of this type."""
    def provoke(test: "Sentences") -> str:
        problem = json.loads(test.node.ask(*request).body)
        test.assertEqual(problem["type"], f"urn:nesoi:problem:{kind}", problem)
        return problem["detail"]
    return provoke


def bad_host(kind: str, **attributes):
    return detail(kind, "PUT", "/srv/a/b", host("b", 1) | attributes)


def body(*request):
    return lambda test: test.node.ask(*request).body.decode()


def field(name: str, target: str):
    return lambda test: test.node.ask("GET", target).fields[name]


def silence(name: str, act: Callable[[Node, str, str], object], timeout: int):
    """Provokes a rollout that fails with the cause `silent`. act gets the node, the name and the version."""
    def provoke(test: "Sentences") -> str:
        node = test.node
        report(node, name, json.loads(node.put(f"/app/{name}/config", b"1"))["updated_at"])
        version = start_rollout(node, name, f"?bake=600&timeout={timeout}")
        eventually("the rollout ends",
                   lambda: act(node, name, version) or "ended_at" in get_json(node, f"/app/{name}/rollout"))
        return test.await_failure(name, "silent")
    return provoke


def restart(node: Node, name: str, version: str) -> None:
    report(node, name, version, nesoi_trial=secrets.token_hex(8))


def leave(node: Node, name: str, version: str) -> None:
    """Tries the candidate and then ends. An instance that ends before that is only skipped."""
    if node.get(f"/srv/{name}/one"):
        report(node, name, version)
        node.delete(f"/srv/{name}/one")


def refusal(cause: str, *arguments: str):
    """Provokes a rollout that `nesoi run` refuses. In its arguments, FILE is the file of the application."""
    def provoke(test: "Sentences") -> str:
        file = test.folder / cause
        test.node.put(f"/app/{cause}/config", b"0")
        with test.running(test.present, test.node, "run", "--app", f"{cause}={file}", "--srv", f"{cause}/one",
                          "--on-change", "restart", *(word.replace("FILE", str(file)) for word in arguments)):
            eventually("the instance runs", lambda: test.node.get(f"/srv/{cause}/one"))
            start_rollout(test.node, cause, file=b"7")
            return test.await_failure(cause, cause)
    return provoke


def first_quoted(word: str) -> str:
    return f"^[^`]*`{word}`"


def collection(has_time: bool) -> str:
    """Two spaces before the first and the last line of each member, and four or more before the lines between them."""
    time = rf'    "updated_at": "{TIME}",?\n(    .*\n)*' if has_time else ""
    return rf'\A\{{\n(  "[^"]+": \{{\n(    .*\n)*{time}  \}},?\n)+\}}\n\Z'


TIME = r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6}"
CLIENT = "nesoi 0.2.0: client/"
CONSOLE = "nesoi-admin 0.2.0: admin-gui/"
ALL_CONSOLES = "nesoi-admin of all releases: "
ERROR_TEXT = CONSOLE + "editor/errortext.cpp"
SILENT = f"{CLIENT}rolloutreport.cpp; {CONSOLE}models/hostmodel.cpp"
VIOLATION = ("PUT", "/app/shop", application("shop", -1))
EURO_IN_LATIN_1 = {"name": "a", "config_file": {"nesoi_file": 1, "format": "text", "encoding": "latin-1", "text": "€"}}

ROWS = [
    # A path that the node does not know, as opposed to a resource that does not exist
    Row("^Nothing is here", CLIENT + "nodes.cpp",
        [detail("not-found", "GET", path) for path in ("/nothing", "/app/shop/nothing", "/cluster/nothing",
                                                       "/app/shop/rollout/nothing")]),
    Row("^(?!Nothing is here)", CLIENT + "nodes.cpp",
        [detail("not-found", "GET", path) for path in ("/app/none", "/app/none/config", "/app/none/schema",
                                                       "/app/shop/rollout", "/app/none/rollout")]
        + [detail("not-found", "POST", path) for path in ("/app/shop/rollout/abort", "/app/shop/rollout/promote")]),
    Row("has no rollout", CONSOLE + "pages/applications/rolloutwatch.cpp",
        [detail("not-found", "GET", path) for path in ("/app/shop/rollout", "/app/none/rollout")]),
    Row('"urn:nesoi:problem:', f"{CLIENT}nodes.cpp and upload.cpp", [body("GET", "/app/none")]),

    # The client turns a parameter into its option, and names the secret that it cannot read.
    Row(r"^\?tolerate must .*\. In a URL", "nesoi 0.3.0: client/rollout/rollout.cpp",
        [detail("bad-query", "POST", "/app/shop/rollout?tolerate=x", b"1")]),
    Row("(/secrets/|he secret )db[ /:]", "nesoi 0.3.0: client/run/secretrequest.cpp",
        [detail("no-secret", "GET", "/secret-values?pin=db:0123456789abcdef")]),

    # The console replaces these sentences by translated ones.
    Row("Latin-1 lacks", ERROR_TEXT, [detail("bad-file", "PUT", "/app/a", EURO_IN_LATIN_1)]),
    Row(r"\. Or name another format:", ERROR_TEXT, [detail("bad-syntax", "PUT", "/app/a/config?format=yaml", b"[")]),
    Row(first_quoted("config"), ERROR_TEXT, [detail("missing-member", "PUT", "/app/a", {"name": "a"})]),
    Row(first_quoted("name"), ERROR_TEXT, [detail("missing-member", "PUT", "/app/a", {"config": 1})]),
    Row(first_quoted("allow"), ERROR_TEXT, [detail("missing-member", "PUT", "/tokens/a", {"name": "a"})]),
    Row(first_quoted("endpoint"), ERROR_TEXT, [detail("missing-member", "PUT", "/app/a/web-hooks/b", {"name": "b"})]),
    Row(first_quoted("endpoints"), ERROR_TEXT,
        [detail("missing-member", "PUT", "/srv/a/b", {"name": "b"}), bad_host("wrong-type", endpoints=1),
         bad_host("wrong-type", endpoints={"http": 1})]),
    Row(first_quoted("master"), ERROR_TEXT, [bad_host("wrong-type", master=1)]),
    Row(first_quoted("refreshes"), ERROR_TEXT,
        [detail("wrong-type", "PUT", "/srv/a/web-hooks/b", {"name": "b", "endpoint": "http://a/", "refreshes": 1})]),
    Row(first_quoted("ttl"), ERROR_TEXT, [bad_host("wrong-type", ttl="1"), bad_host("bad-number", ttl=0)]),
    Row(first_quoted("reap"), ERROR_TEXT,
        [bad_host("wrong-type", ttl=1, reap="1"), bad_host("bad-number", ttl=1, reap=0)]),

    # The `detail` of a finding continues a sentence that begins with its place. That of the problem has both.
    Row(r'(?s)\A(?=.*"errors":.*?"detail": ?"([a-z][^"]*[^".])").*?"detail": "[^"]*/config/count \1',
        f"{CLIENT}refusal.cpp; {ERROR_TEXT}", [body(*VIOLATION)]),

    # Why a rollout was rolled back
    Row("^It .*again and again", SILENT, [silence("restarts", restart, 600)]),
    Row("^It (?!.*again and again).*has ended", SILENT, [silence("leaves", leave, 1)]),
    Row("^It (?!.*again and again|.*has ended)", SILENT, [silence("waits", lambda *_: None, 1)]),
    Row(r"with exit code 7\.$", SILENT,
        [refusal("verify", "--verify", """sh -c 'exit $(cat "$0")'""", "--", "sleep", "infinity"),
         refusal("exit", "--", "sh", "-c", "grep -q 7 FILE && exit 7; exec sleep infinity")]),

    # Layouts that are read without a JSON parser
    Row(collection(has_time=True), ALL_CONSOLES + "parseCollection()",
        [body("GET", path) for path in ("/app", "/srv/web", "/tokens")]),
    Row(collection(has_time=False), ALL_CONSOLES + "parseCollection()",
        [body("GET", path) for path in ("/srv", "/web-hooks", "/maintenance")]),
    Row(r"\A\{\}\n\Z", ALL_CONSOLES + "parseCollection()", [body("GET", "/srv/none"), body("GET", "/app?prefix=none")]),
    Row(r'\n  "secret": true,?\n', ALL_CONSOLES + "snapshot.cpp", [body("GET", "/app/shop/web-hooks/signed")]),
    Row(r'\n  "token": "[^"]+",?\n', "nesoi-admin 0.1.0 and 0.2.0: resourcewriter.cpp",
        [body("PUT", "/tokens/new", {"name": "new", "allow": {}})]),
    Row(rf'\n  "updated_at": "{TIME}",?\n', f"{CONSOLE}editing/resource/snapshot.cpp; {CLIENT}watchposition.cpp",
        [body("GET", "/app/shop"), body("GET", "/srv/web/one")]),
    Row(r'\n  "for": ', CONSOLE + "editing/plan/planeffects.cpp", [body("GET", "/app/shop")]),
    Row(r'(?s)\n  "nesoi_files": .*\n  "ttl": ', CONSOLE + "editing/plan/planeffects.cpp",
        [body("GET", "/srv/web/one")]),
    Row(r'\n  "config_file": ', CONSOLE + "editing/form/configeditor.cpp", [body("GET", "/app/file")]),
    Row(r'(?s)\A\{\n  ".*\n\}\n\Z', CLIENT + "commands.cpp", [body("GET", "/export"), body("GET", "/app")]),
    Row(r'^"[0-9a-f]{16}-[0-9a-f]{16}', CLIENT + "watchposition.cpp",
        [field("ETag", path) for path in ("/app/shop", "/srv/web/one", "/app/shop/web-hooks/signed")]),
    Row('rel="next"', ALL_CONSOLES + "httpclient.cpp",
        [field("Link", "/app?limit=1"), field("Link", "/history?limit=1")]),
    Row(r'\nnesoi_http_requests_total\{[^}]*status="404"[^}]*\} \d+\n', "nesoi-admin 0.1.0 and 0.2.0: nodemetrics.cpp",
        [body("GET", "/metrics")]),
]


class Sentences(ReleaseTest):
    def test_released_programs_find_what_they_look_for(self):
        with self.cluster(self.present, 1, has_key=True) as cluster:
            [self.node] = cluster.nodes
            self._fill()
            missing = [f"{row.needed_by} needs {row.pattern!r}, but gets {text[:1000]!r}"
                       for row in ROWS for provoke in row.provocations
                       if not re.search(row.pattern, text := provoke(self))]
            self.assertEqual(missing, [])

    def await_failure(self, name: str, cause: str) -> str:
        failure = await_rollout(self.node, name, "taken-back")["failure"]
        self.assertEqual(failure["cause"], cause, failure)
        return failure["detail"]

    def _fill(self) -> None:
        self.node.put("/app/shop", application("shop", 1) | {"for": {"canary": {"count": 2}}})
        self.node.put("/app/shop/schema", SCHEMA)
        self.node.put("/app/file/config?format=yaml", b"count: 1\n")
        self.node.put("/app/shop/web-hooks/signed",
                      {"name": "signed", "endpoint": self.receiver.url("signed"), "secret": "s" * 32})
        self.node.put("/srv/web/one", host("one", 1) | {"ttl": 600, "nesoi_files": 1})
        self.node.put("/srv/web/one/maintenance", {})
        self.node.put("/tokens/reader", {"name": "reader", "allow": {"/app": "read"}})

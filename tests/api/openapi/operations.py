# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Sends each operation of the API to real nodes. ApiTest.send() checks each exchange against the description."""

import concurrent.futures
import contextlib
import gzip
import http.client
import json
import re
import sqlite3
import subprocess
import unittest
from collections.abc import Iterator

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, ClientTest, Node, clean_environment, free_port
from support.receiver import Receiver

from .description import Description, Response, parse_events

APPLICATION = {"name": "shop", "config": {"currency": "EUR"}}
HOST = {"name": "web1", "endpoints": {"metrics": "http://127.0.0.1:9100/stats"}, "master": True, "ttl": 600, "reap": 60}
TOKEN = {"name": "ci", "allow": {"/app/shop": "read", "/srv": "none"}, "expires": "2999-01-31 12:00:00"}
SECRET = "correct horse battery staple"
SUBJECTS = {"/app/shop": ("/app/shop", APPLICATION), "/srv/shop": ("/srv/shop/web1", HOST)}
PEER_PATHS = ("/cluster/compare", "/cluster/hooks", "/cluster/history", "/cluster/writes", "/cluster/secret-keys",
              "/cluster/status")
CATCH_UP = "/cluster/catch-up"
REASON = {"Nesoi-Reason": "larger pool"}
EMERGENCY = REASON | {"Nesoi-Emergency": "true"}
POLICY = {"name": "prod", "covers": "/app/shop*"}
INSTANCE = {"endpoints": {}, "nesoi_rollout": 1, "using": {"/app/shop": "2026-11-24 21:13:33.123456"}}
OTHER_TAG = '"0000000000000001-0000000000000001"'


def example_of(template: str) -> str:
    return re.sub(r"\{\w+\}", "x", template.replace("{path}", "catalog/services").replace("{file}", "sign-in.json"))


def envelope(kind: int = 1, ticket: bytes = bytes(8)) -> bytes:
    """Returns a message of docs/internals/wire-format.md whose content is no valid request."""
    return b"NE" + bytes([kind]) + bytes(24) + ticket + bytes(4) + b"?" * 32


@needs("jsonschema")
class ApiTest(ClientTest):
    description: Description | None = None
    node: Node

    def use(self, node: Node) -> None:
        self.node = node
        ApiTest.description = ApiTest.description or Description(node.get("/openapi.json"))

    @contextlib.contextmanager
    def open(self, method: str, target: str, body: bytes, fields: dict[str, str]) -> Iterator[http.client.HTTPResponse]:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=LIMIT)) as connection:
            token = {"Authorization": f"Bearer {self.node.token}"} if self.node.token else {}
            connection.request(method, target, body or None, token | fields)
            with connection.getresponse() as response:
                yield response

    def send_unchecked(self, method: str, target: str, body: bytes = b"", fields: dict | None = None) -> Response:
        with self.open(method, target, body, fields or {}) as response:
            return Response(response.status, response.headers, response.read())

    def send(self, status: int, method: str, target: str, body: object = b"", fields: dict | None = None) -> Response:
        body = body if isinstance(body, bytes) else json.dumps(body).encode()
        response = self.send_unchecked(method, target, body, fields)
        try:
            self.assertEqual(response.status, status)
            self.description.check(method, target, fields or {}, body, response)
        except AssertionError as error:
            error.add_note(f"{method} {target}: {response.status}\n{response.fields}{response.body[:2000]!r}")
            raise
        return response

    def read_conditionally(self, target: str) -> None:
        tag = self.send(200, "GET", target, fields={"If-Match": "*", "Prefer": "wait=1"}).fields["ETag"]
        self.send(304, "GET", target, fields={"If-None-Match": tag, "Prefer": "wait=0"})
        self.send(412, "GET", target, fields={"If-Match": OTHER_TAG})

    def read_collection(self, path: str) -> None:
        """Needs two members."""
        first, second = list(self.send(200, "GET", path).json())[:2]
        self.assertIn('rel="next"', self.send(200, "GET", f"{path}?limit=1").fields["Link"])
        self.assertIn(second, self.send(200, "GET", f"{path}?after={first}&prefix={second}").json())
        self.read_conditionally(path)
        self.send(400, "GET", f"{path}?limit=0")

    def write_and_read(self, path: str, first: object, second: object) -> None:
        """Creates a resource, replaces it, and reads it and its history."""
        self.send(404, "GET", path, fields={"Prefer": "wait=0"})
        old = self.send(201, "PUT", f"{path}?copies=1", first, REASON | {"If-None-Match": "*"}).fields["ETag"]
        self.send(412, "PUT", path, second, {"If-None-Match": "*"})
        new = self.send(200, "PUT", path, second, {"If-Match": old}).fields["ETag"].strip('"')
        self.read_conditionally(f"{path}?seen={new}")
        self.assertIn("Link", self.send(200, "GET", f"{path}/history?limit=1").fields)
        self.assertEqual(self.send(200, "GET", f"{path}/history?before={new}").json()[0]["etag"], old)
        self.assertEqual(self.send(200, "GET", f"{path}/history/previous").fields["ETag"], old)
        self.send(200, "GET", f"{path}/history/{new}")
        self.send(404, "GET", f"{path}/history/" + OTHER_TAG.strip('"'))

    def delete(self, path: str) -> None:
        self.send(412, "DELETE", path, fields={"If-Match": OTHER_TAG})
        self.send(204, "DELETE", f"{path}?copies=1", fields=REASON | {"If-Match": "*", "If-None-Match": OTHER_TAG})
        self.send(404, "DELETE", path)
        self.assertEqual(self.send(200, "GET", f"{path}/history").json()[0]["event"], "deleted")

    def assert_both_refuse(self, method: str, path: str, *documents: dict) -> None:
        """Asserts that the node and the description refuse each document."""
        for document in documents:
            self.send(400, method, path, document)
            with self.assertRaises(AssertionError, msg=f"The description allows {document}."):
                self.description.check_request_body(method, path, json.dumps(document).encode())


class OpenNode(ApiTest):
    def setUp(self) -> None:
        super().setUp()
        self.use(self.start_node("--hook-timeout", int(LIMIT)))

    def start_receiver(self) -> Receiver:
        receiver = Receiver(self, status=None)
        receiver.hook = {"name": "mine", "endpoint": receiver.url}
        eventually("the node leads", lambda: self.node.get("/cluster")["leader"])
        return receiver

    def receive(self, receiver: Receiver) -> dict:
        fields, body = receiver.await_next()
        self.description.check_notification(fields, body)
        return json.loads(body)

    def back_up(self) -> bytes:
        backup = self.folder / "backup.db"
        with contextlib.closing(sqlite3.connect(self.node.data_file)) as data_file:
            data_file.execute("VACUUM INTO ?", [str(backup)])
        return backup.read_bytes()

    def test_node_describes_itself(self) -> None:
        for path in ("/livez", "/readyz", "/metrics"):
            self.send(200, "GET", path)
        index = self.send(200, "GET", "/", fields={"Nesoi-Token-Name": "ops"}).json()
        self.assertIn("/openapi.json", index["resources"])
        self.assertLessEqual(set(index["resources"]), set(self.description.document["paths"]))
        self.assertEqual(self.send(200, "GET", "/openapi.json").json()["info"]["version"], index["version"])

    def test_web_page(self) -> None:
        index = self.send(200, "GET", "/?writable=/app/shop&writable=/srv", fields={"Nesoi-Page": "1"}).json()
        self.assertEqual((index["page"], index["writable"]), (f"{self.node.url}/ui/", ["/app/shop", "/srv"]))
        for navigation in {"Sec-Fetch-Dest": "document"}, {"Upgrade-Insecure-Requests": "1"}:
            self.send(302, "GET", "/", fields={"Accept": "text/html"} | navigation)
        self.send(302, "GET", "/ui")
        self.send(200, "GET", "/ui/sign-in.json")
        self.send(404, "GET", "/ui/missing.js")
        files = re.findall(r'(?:src|href)="([\w.-]+\.(?:js|css|svg))"', self.send(200, "GET", "/ui/").body.decode())
        self.assertTrue(files)
        for name in files:
            tag = self.send(200, "GET", f"/ui/{name}").fields["ETag"]
            self.send(304, "GET", f"/ui/{name}", fields={"If-None-Match": tag})

    def test_overview(self) -> None:
        self.send(201, "PUT", "/app/shop", APPLICATION)
        self.node.put("/srv/shop/web1", INSTANCE)
        lists = self.send(200, "GET", "/overview?q=sh&limit=1").json()
        self.assertEqual([one["entries"][0]["instances"][0]["count"] for one in lists.values()], [1, 1])

    def test_differences_and_contents(self) -> None:
        path, changed = "/app/shop/differences", APPLICATION | {"config": {"currency": "SEK"}, "for": {"eu": {"a": 1}}}
        for target in path, "/app/shop/contents":
            self.send(404, "GET", target)
        self.send(404, "POST", f"{path}?from=" + OTHER_TAG.strip('"'), APPLICATION)
        old = self.send(201, "PUT", "/app/shop", APPLICATION).fields["ETag"].strip('"')
        self.send(200, "POST", f"{path}?from={old}&show_secrets=true", changed)
        new = self.send(200, "PUT", "/app/shop", changed).fields["ETag"].strip('"')
        self.send(200, "GET", f"{path}?of=application&from={old}&to={new}&show_secrets=false")
        self.assertIn("patches", self.send(200, "GET", "/app/shop/contents?show_secrets=true").json())

    def test_cluster_of_two(self) -> None:
        self.start_node("--seed", f"127.0.0.1:{self.node.port}")
        eventually("both are members", lambda: len(self.send(200, "GET", "/cluster").json()["members"]) == 2)

    def test_applications(self) -> None:
        self.write_and_read("/app/shop", APPLICATION, {"name": "shop", "config": None, "for": {"web1": {"a": 1}}})
        self.send(201, "PUT", "/app/bank", {"name": "bank", "config": []})
        self.read_collection("/app")
        self.assertEqual(self.send(200, "PUT", "/app/shop?copies=majority", APPLICATION).fields["Nesoi-Copies"], "1")
        self.send(503, "PUT", "/app/shop?copies=2", APPLICATION)
        self.delete("/app/shop")
        self.assert_both_refuse("PUT", "/app/shop", {"name": "shop"}, {"config": 1}, {"name": 1, "config": 1},
                                {"name": "shop", "config_file": {"nesoi_file": 1, "format": "yaml"}})

    def test_patches(self) -> None:
        for path, document in SUBJECTS.values():
            self.send(404, "PATCH", path, {})
            tag = self.send(201, "PUT", path, document).fields["ETag"]
            self.send(200, "PATCH", f"{path}?copies=1", {"name": document["name"]},
                      REASON | {"If-Match": tag, "If-None-Match": OTHER_TAG})
            self.send(412, "PATCH", path, {}, {"If-Match": tag})
            self.send(415, "PATCH", path, [])
            self.send(400, "PATCH", path, {}, {"Nesoi-Reason": "x" * 1001})
        self.send(200, "PUT", "/app/shop/config", b"{}")
        self.send(200, "PATCH", "/app/shop", {"config": {"a": 1}})
        self.send(409, "PATCH", "/app/shop", {"config": None})

    def test_files(self) -> None:
        self.write_and_read("/app/shop/config", b"[1] // one", b"[2]")
        schemas = self.description.document["components"]["schemas"]
        for name in schemas["Format"]["enum"]:
            self.send(200, "PUT", f"/app/shop/config?format={name}", b"{}" if name == "json" else b"a=1\n")
            self.assertEqual(self.send(200, "GET", "/app/shop/config").fields["Nesoi-Format"], name)
        for encoding in schemas["File"]["properties"]["encoding"]["enum"]:
            text = ("\ufeff" if encoding.endswith("-bom") else "") + "caf\u00e9 au lait\n"
            stored = self.send(200, "PUT", "/app/shop/config", text.encode(encoding.removesuffix("-bom"))).json()
            self.assertEqual(stored["config_file"]["encoding"], encoding)
        self.send(200, "PUT", "/app/shop", APPLICATION | {"config_file": "mine"})
        self.send(409, "PUT", "/app/shop/config", b"{}")

    def test_folder(self) -> None:
        file, anyway = "/app/shop/files/a/b.yaml", {"If-Match": "*", "If-None-Match": OTHER_TAG}
        self.send(404, "PUT", file, b"a: 1")
        self.send(404, "DELETE", file)
        self.send(201, "PUT", "/app/shop/config?format=folder", {"c": "", "d": ""})
        self.assertEqual(self.send(200, "GET", "/app/shop/config").fields["Nesoi-Format"], "folder")
        self.send(404, "GET", file)
        self.send(200, "PUT", f"{file}?format=yaml&pin=latest&copies=1", b"a: 010", EMERGENCY | anyway)
        tag = self.send(200, "GET", file, fields={"Prefer": "wait=1", "If-Match": "*"}).fields["ETag"]
        self.send(200, "GET", f"{file}?seen={tag[1:-1]}")
        self.send(304, "GET", file, fields={"If-None-Match": tag})
        self.send(412, "GET", file, fields={"If-Match": OTHER_TAG})
        self.send(412, "PUT", file, b"", {"If-None-Match": tag})
        self.send(412, "DELETE", file, fields={"If-None-Match": tag})
        self.send(200, "DELETE", f"{file}?pin=latest&copies=1", fields=EMERGENCY | anyway)
        self.send(201, "PUT", "/app/shop/schema", {"required": ["c"], "maxProperties": 2})
        self.send(422, "PUT", file, b"")
        self.send(422, "DELETE", "/app/shop/files/c")
        self.send(201, "PUT", "/app/one/config", b"1")
        for method, body in (("GET", None), ("PUT", b""), ("DELETE", None)):
            self.send(400, method, "/app/shop/files/.git", body)
            self.send(409, method, "/app/one/files/a", body)

    def test_file_with_a_warning(self) -> None:
        for status, method, path in [(201, "PUT", "config"), (200, "PUT", "config"), (200, "POST", "check")]:
            self.assertIn("Nesoi-Warning", self.send(status, method, f"/app/shop/{path}?format=yaml", b"a: 010").fields)
        write = {"method": "PUT", "path": "/app/shop", "body": self.send(200, "GET", "/app/shop").body.decode()}
        self.assertIn("warning", self.send(200, "POST", "/batch", {"requests": [write]}).json()["responses"][0])

    def test_file_that_disagrees_with_config(self) -> None:
        document = {"name": "shop", "config_file": {"nesoi_file": 1, "format": "yaml", "text": "a: 1\n"}}
        document = self.send(201, "PUT", "/app/shop", document).json() | {"config": {"a": 2}}
        self.send(400, "PUT", "/app/shop", document)
        self.send(200, "PUT", "/app/shop?restore=true", document)
        self.assertIn("Nesoi-Warning", self.send(200, "GET", "/app/shop/config").fields)
        file = {"nesoi_export": 1, "resources": {"/app/shop": document | {"config": 3}}}
        self.assertIn("Nesoi-Warning", self.send(200, "POST", "/import?copies=1", file, REASON).fields)

    def test_maintenance(self) -> None:
        self.send(404, "PUT", "/srv/shop/a/maintenance")
        for name in ("a", "b"):
            self.send(201, "PUT", f"/srv/shop/{name}", {"name": name, "endpoints": {}})
        self.write_and_read("/srv/shop/a/maintenance", {}, {"reason": "new disk"})
        self.send(201, "PUT", "/policies/keep", {"name": "keep", "covers": "/srv/shop", "floor": "50%"})
        self.send(409, "PUT", "/srv/shop/b/maintenance")
        request = {"method": "PUT", "path": "/srv/shop/b/maintenance", "body": "{}"}
        self.send(200, "POST", "/batch?force=true", {"requests": [request]})
        self.send(200, "PUT", "/srv/shop/b/maintenance?force=true")
        self.read_collection("/maintenance")
        self.assertIn("/srv/shop/a/maintenance", self.send(200, "GET", "/export").json()["resources"])
        self.delete("/srv/shop/a/maintenance")
        self.assert_both_refuse("PUT", "/srv/shop/a/maintenance", [], {"reason": 1})

    def test_schemas(self) -> None:
        self.write_and_read("/app/shop/schema", True, {"required": ["currency"]})
        self.send(201, "PUT", "/app/shop", APPLICATION)
        self.send(422, "PUT", "/app/shop", APPLICATION | {"for": {"web1": {"currency": None}}})
        self.send(422, "PUT", "/app/shop/config", {})
        self.send(422, "PATCH", "/app/shop", {"config": {"currency": None}})
        self.send(422, "PUT", "/app/shop/schema", False)
        self.send(400, "PUT", "/app/shop/schema", {"type": 1})
        self.send(200, "POST", "/app/shop/check?restore=true", APPLICATION, {"If-None-Match": OTHER_TAG})
        self.send(200, "POST", "/app/shop/check", APPLICATION, {"If-Match": "*"})
        self.send(200, "POST", "/app/shop/check?format=yaml", b"currency: SEK")
        self.send(200, "POST", "/app/shop/check?part=schema", True)
        self.send(412, "POST", "/app/shop/check", APPLICATION, {"If-Match": OTHER_TAG})
        self.send(422, "POST", "/app/shop/check?format=json", {})
        self.assertIn("/app/shop/schema", self.send(200, "GET", "/export").json()["resources"])
        self.delete("/app/shop/schema")
        self.assert_both_refuse("PUT", "/app/shop/schema", [], None)

    def test_turns_and_reports(self) -> None:
        path, report = "/app/shop/rollout", "/srv/shop/web1/report"
        self.send(404, "GET", f"{path}/turns")
        self.send(404, "GET", report)
        self.send(201, "PUT", "/app/shop", APPLICATION)
        self.node.put("/srv/shop/web1", INSTANCE | {"nesoi_turns": 1, "nesoi_unproven": True})
        self.node.put("/srv/shop/web2", INSTANCE)
        start = f"{path}?format=yaml&timeout=600&max_unavailable=50%25&tolerate=1"
        self.send(200, "POST", f"{start}&dry_run=true", b"currency: SEK\n")
        version = self.send(201, "POST", start, b"currency: SEK\n").json()["version"]
        eventually("the canary has its turn", lambda: self.node.request("GET", f"{path}/turns")[0] == 200)
        tag = self.send(200, "GET", f"{path}/turns").fields["ETag"].strip('"')
        self.read_conditionally(f"{path}/turns?seen={tag}")
        self.send(200, "GET", f"{path}?for=/srv/shop/web1")
        self.send(200, "GET", "/app/shop?rollout_for=/srv/shop/web1&rollout_tag=none")
        self.send(200, "POST", f"{path}/abort?now=true")
        listed = self.send(200, "GET", "/history?rollouts=true&keys=true&hosts=false").json()
        self.assertEqual(listed[0]["rollout"]["state"], "aborted")
        for name in ("rollouts", "keys", "hosts"):
            self.send(400, "GET", f"/history?{name}=some")
        self.send(201, "PUT", report, {"stopped": {"/app/shop": version}})
        refusal = {"version": version, "cause": "exit", "detail": "The program exited."}
        tag = self.send(200, "PUT", report, {"refused": {"/app/shop": refusal}}).fields["ETag"].strip('"')
        self.read_conditionally(f"{report}?seen={tag}")

    def test_waves_and_latecomers(self) -> None:
        path = "/app/shop/rollout"
        self.send(201, "PUT", "/app/shop", APPLICATION)
        self.node.put("/srv/shop/web1", INSTANCE | {"labels": ["eu"], "nesoi_late": {"/app/shop": "waiting"}})
        self.send(201, "POST", f"{path}?format=yaml&waves=eu,us&wave_steps=1&tolerate_sites=1", b"currency: SEK\n")
        self.send(200, "GET", f"{path}?for=/srv/shop/web1")
        self.send(404, "GET", "/app/none/rollout/turns?for=/srv/shop/web1")
        self.send(202, "POST", f"{path}/promote")
        eventually("it is promoted", lambda: self.node.get(path)["state"] == "promoted")
        self.assertIn("Nesoi-Take-Turns", self.send(200, "GET", "/app/shop?rollout_for=/srv/shop/web1").fields)
        self.send(200, "GET", "/app/shop/rollout/turns?for=/srv/shop/web1&in=service")
        self.assertEqual(self.send(200, "GET", "/srv/shop/web1?turn=hosts").json()["version"], "")
        self.node.put("/policies/shop", {"covers": "/srv/shop", "restart_budget": 1})
        self.assertIn("advice", self.send(200, "GET", "/srv/shop/web1?turn=hosts").json())
        self.assertEqual(self.send(200, "GET", f"{path}/turns?for=/srv/shop/web1").json()["batches_ahead"], 0)

    def test_rollouts(self) -> None:
        path, file = "/app/shop/rollout", b"currency: SEK\n"
        self.send(404, "GET", path)
        for action in ("", "/promote", "/abort"):
            self.send(404, "POST", path + action, b"" if action else file)
        tag = self.send(201, "PUT", "/app/shop", APPLICATION).fields["ETag"]
        start = f"{path}?format=yaml&steps=1,50%25&label=canary&bake=600&timeout=600&copies=1"
        self.send(409, "POST", start, file)
        instance = {"using": {"/app/shop": "2026-11-24 21:13:33.123456"}, "labels": ["canary"]}
        self.node.put("/srv/shop/old1", {"endpoints": {}} | instance)
        self.node.put("/srv/shop/web1", {"endpoints": {}, "nesoi_rollout": 1} | instance)
        self.send(412, "POST", start, file, {"If-Match": OTHER_TAG})
        for action, status, other in ("abort", 200, "promote"), ("promote", 202, "abort"):
            started = self.send(201, "POST", start, file, REASON | {"If-Match": tag, "If-None-Match": OTHER_TAG})
            first = started.fields["ETag"].strip('"')
            self.read_conditionally(f"{path}?seen={first}")
            version = started.json()["version"].replace(" ", "%20")
            self.send(status, "POST", f"{path}/{action}?version={version}&copies=1", fields=REASON)
            eventually("it has ended", lambda: "ended_at" in self.send(200, "GET", path).json())
            self.send(409, "POST", f"{path}/{other}")
        self.assertEqual(len(self.send(200, "GET", f"{path}/history?before={first}&limit=1").json()), 1)
        self.send(200, "GET", f"{path}/history/{first}")
        self.send(404, "GET", f"{path}/history/" + OTHER_TAG.strip('"'))
        self.send(201, "POST", f"{path}?timeout=1", b"currency: NOK\n")
        eventually("it is taken back", lambda: "failure" in self.send(200, "GET", path).json())

    def test_policies(self) -> None:
        self.send(404, "GET", "/app/shop/policy")
        limits = {"approvals": 0, "min_bake": 60, "max_first_step": "10%", "max_unavailable": 2, "max_tolerate": "0",
                  "metric": {"query": "up", "limit": 0.5}, "approvers": ["sso/alice"], "emergency": ["oncall"]}
        self.write_and_read("/policies/prod", POLICY, POLICY | limits)
        self.send(409, "PUT", "/policies/test", POLICY | {"name": "test"})
        self.send(201, "PUT", "/policies/test", {"name": "test", "covers": "/app/test"})
        self.read_collection("/policies")
        self.send(200, "GET", "/app/shop/policy")
        self.delete("/policies/prod")
        self.assert_both_refuse("PUT", "/policies/prod", {"name": "prod"}, POLICY | {"covers": "/srv/shop"},
                                POLICY | {"approvals": 11}, POLICY | {"metric": {"query": "up"}}, POLICY | {"other": 1})

    def test_emergencies(self) -> None:
        self.send(201, "PUT", "/app/shop", APPLICATION)
        self.send(201, "PUT", "/policies/prod", POLICY)
        backup, receiver = self.back_up(), self.start_receiver()
        export = {"nesoi_export": 1, "resources": {"/app/shop": APPLICATION | {"config": 1}}}
        for write in (("PUT", "/app/shop", APPLICATION), ("PATCH", "/app/shop", {"config": 2}),
                      ("PUT", "/app/shop/config", b"3"), ("POST", "/import", export), ("POST", "/restore", backup)):
            self.send(409, *write)
            self.send(200, *write, EMERGENCY)
        self.send(200, "POST", "/batch", {"requests": [{"method": "GET", "path": "/app/shop"}]}, EMERGENCY)
        self.assertTrue(self.send(200, "GET", "/app/shop/history").json()[0]["emergency"])
        self.send(201, "PUT", "/app/shop/web-hooks/mine", receiver.hook)
        self.send(409, "DELETE", "/app/shop")
        self.send(204, "DELETE", "/app/shop", fields=EMERGENCY)
        receiver.statuses.put(204)
        self.assertTrue(self.receive(receiver)["emergency"])

    @needs("prometheus")
    def test_readings(self) -> None:
        path, address = "/app/shop/rollout", f"127.0.0.1:{free_port()}"
        command = ["prometheus", "--config.file=/dev/null", "--storage.tsdb.path=data",
                   f"--web.listen-address={address}"]
        self.addCleanup(self.enterContext(subprocess.Popen(command, cwd=self.folder, stderr=subprocess.DEVNULL)).kill)
        self.use(self.start_node("--prometheus-url", f"http://{address}"))
        self.send(404, "GET", f"{path}/readings")
        self.send(201, "PUT", "/app/shop", APPLICATION)
        self.node.put("/srv/shop/web1", INSTANCE)
        self.send(202, "POST", f"{path}?metric=vector(0)&metric_limit=0.5&metric_name=errors", b"1")
        tag = self.send(200, "GET", f"{path}/readings", fields={"Prefer": "wait=60"}).fields["ETag"].strip('"')
        self.assertIn("metrics", self.send(200, "GET", path, fields={"Prefer": "wait=60"}).json())
        self.read_conditionally(f"{path}/readings?seen={tag}")

    def test_services(self) -> None:
        self.write_and_read("/srv/shop/web1", HOST | {"master": False}, HOST)
        self.send(201, "PUT", "/srv/shop/web2", {"name": "web2", "endpoints": {}})
        self.send(201, "PUT", "/srv/bank/web1", HOST)
        self.read_collection("/srv")
        self.read_collection("/srv/shop")
        self.assertEqual(list(self.send(200, "GET", "/srv/shop?alive=true&master=true").json()), ["web1"])
        self.assertEqual(len(self.send(200, "GET", "/discovery/prometheus?service=shop&endpoint=metrics").json()), 1)
        self.assertEqual(self.send(200, "GET", "/srv?hosts=false").json(), {"bank": {}, "shop": {}})
        self.assertIn("web2", self.send(200, "GET", "/srv/shop?election=web2").json())
        self.assertIn("web2", self.send(200, "GET", "/srv/shop?prefer=eu").json())
        state = self.send(200, "GET", "/srv/shop?since=0").json()["state"]
        self.delete("/srv/shop/web1")
        self.assertEqual(self.send(200, "GET", f"/srv/shop?since={state}").json()["hosts"], {"web1": None})
        self.assert_both_refuse("PUT", "/srv/shop/web1", {"name": "web1"}, HOST | {"endpoints": {"http": 80}},
                                HOST | {"ttl": 0}, HOST | {"reap": 315360001}, HOST | {"master": "yes"})

    def test_keep_alives(self) -> None:
        path, worker, prefer = "/srv/shop/web1", HOST | {"master": False}, {"Prefer": "keep-alive"}
        self.send(404, "POST", f"{path}/keep-alive", fields={"If-Match": OTHER_TAG})
        created = self.send(201, "PUT", path, worker, prefer)
        self.assertNotIn("Preference-Applied", created.fields)
        self.send(409, "POST", f"{path}/keep-alive", fields={"If-Match": created.fields["ETag"]})
        known = {"If-Match": self.send(200, "PUT", path, worker, prefer).fields["ETag"]}
        kept = self.send(204, "POST", f"{path}/keep-alive", fields=known)
        host = self.send(200, "GET", path)
        self.assertEqual((host.fields["ETag"], json.loads(host.body)["updated_at"]),
                         (kept.fields["ETag"], kept.fields["Nesoi-Updated-At"]))
        self.send(412, "POST", f"{path}/keep-alive", fields={"If-Match": OTHER_TAG})
        self.assertEqual(self.send_unchecked("POST", f"{path}/keep-alive").status, 400)
        self.assertEqual(self.send_unchecked("POST", f"{path}/keep-alive", b"{}", known).status, 400)

    def test_consul(self) -> None:
        self.send(201, "PUT", "/app/shop", APPLICATION)
        self.send(200, "GET", "/v1/health/service/shop?tag=a&passing=1&dc=dc1&index=1&wait=1s&pretty=1")
        self.send(200, "GET", "/v1/kv/?keys=1&separator=/&token=ignored", fields={"X-Consul-Token": "ignored"})
        self.send(200, "GET", "/v1/kv/app/shop?raw=1")
        self.send(200, "GET", "/v1/kv/app/?recurse=1")
        self.send(404, "GET", "/v1/kv/app/bank")
        self.send(400, "GET", "/v1/session/list")
        self.send(400, "PUT", "/v1/kv/app/shop")

    def test_web_hooks(self) -> None:
        hook = self.start_receiver().hook
        for subject in SUBJECTS:
            hooks = f"{subject}/web-hooks"
            self.write_and_read(f"{hooks}/mine", hook, hook | {"secret": SECRET, "refreshes": True})
            self.send(409, "POST", hooks, hook)
            other = hook | {"name": "history"}  # Its path also matches /srv/{name}/{host}/history.
            self.send(201, "POST", f"{hooks}?copies=1", other, REASON | {"If-None-Match": "*"})
            self.send(412, "POST", hooks, other, {"If-None-Match": "*"})
            self.send(200, "GET", f"{hooks}/history")
            self.read_collection(hooks)
            self.read_collection("/web-hooks")
            self.delete(f"{hooks}/mine")
            self.send(404, "GET", f"{hooks}/mine/deliveries")
            self.send(404, "POST", f"{hooks}/mine/test")
            self.assert_both_refuse("POST", hooks, {"name": "mine"}, hook | {"name": ".."}, hook | {"secret": 1},
                                    hook | {"endpoint": "ftp://127.0.0.1/"}, hook | {"refreshes": 1})

    def test_web_hooks_for_prefixes(self) -> None:
        receiver = self.start_receiver()
        path, hook = "/prefix-hooks/app.sh/mine", receiver.hook
        self.write_and_read(path, hook | {"nesoi_authorization": "Bearer a"}, hook | {"secret": SECRET})
        self.send(201, "PUT", "/prefix-hooks/app.other/mine", hook)
        self.read_collection("/prefix-hooks")
        self.assertIn("Nesoi-Warning", self.send(200, "GET", "/export").fields)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            test = pool.submit(self.send, 200, "POST", f"{path}/test")
            self.assertEqual(self.receive(receiver)["event"], "test")
            self.send(409, "POST", f"{path}/test")  # The receiver has not responded yet.
            receiver.statuses.put(204)
            test.result()
        self.send(201, "PUT", "/app/shop", APPLICATION)
        self.assertEqual(self.receive(receiver)["uri"], self.node.url + "/app/shop")
        receiver.statuses.put(204)
        eventually("it is delivered", lambda: len(self.send(200, "GET", f"{path}/deliveries").json()) == 2)
        self.delete(path)
        self.send(404, "GET", f"{path}/deliveries")
        self.send(404, "POST", f"{path}/test")
        self.assert_both_refuse("PUT", path, hook | {"nesoi_authorization": 1})

    def test_notifications(self) -> None:
        receiver = self.start_receiver()
        for subject, (path, document) in SUBJECTS.items():
            hook = f"{subject}/web-hooks/mine"
            self.send(201, "PUT", hook, receiver.hook | {"secret": SECRET})
            for status, outcome in ((500, "refused"), (204, "received")):
                receiver.statuses.put(status)
                self.assertEqual(self.send(200, "POST", f"{hook}/test").json()["outcome"], outcome)
                self.assertEqual(self.receive(receiver)["event"], "test")
            self.send(201, "PUT", path, document, REASON)
            self.assertEqual(self.receive(receiver)["uri"], self.node.url + subject)
            self.send(409, "POST", f"{hook}/test")  # The receiver has not responded yet.
            receiver.statuses.put(500)
            self.receive(receiver)
            self.assertEqual(self.send(200, "GET", hook).json()["failures"], 1)
            receiver.statuses.put(204)
            eventually("it is delivered", lambda: self.send(200, "GET", hook).json()["failures"] == 0)
            self.assertEqual(len(self.send(200, "GET", f"{hook}/deliveries").json()), 4)

    def test_batch(self) -> None:
        create = {"method": "PUT", "path": "/app/shop", "if_none_match": "*", "body": json.dumps(APPLICATION)}
        delete = {"method": "DELETE", "path": "/srv/shop/web1", "if_match": OTHER_TAG}
        responses = self.send(200, "POST", "/batch?copies=1", {"requests": [create, delete]}, REASON).json()
        self.assertEqual([response["status"] for response in responses["responses"]], [201, 404])
        self.assert_both_refuse("POST", "/batch", {}, {"requests": [create | {"method": "POST"}]},
                                {"requests": [create | {"if-match": "*"}]})

    def test_export_import_history_and_search(self) -> None:
        self.send(201, "PUT", "/app/shop", APPLICATION)
        time = self.send(201, "PUT", "/srv/shop/web1", HOST).json()["updated_at"].replace(" ", "T")
        self.send(201, "PUT", "/app/bank/web-hooks/mine", self.start_receiver().hook | {"secret": SECRET})
        file = self.send(200, "GET", "/export?path=/app&path=/srv").json()
        self.assertEqual(len(file["resources"]), 3)
        self.send(204, "DELETE", "/app/shop")
        for target in ("/import?dry_run=true", "/import"):
            self.assertEqual(self.send(200, "POST", target, file).json(), {"/app/shop": "created"})
        self.assert_both_refuse("POST", "/import", {"resources": {}}, file | {"resources": {"/tokens/ci": TOKEN}})

        newest = self.send(200, "GET", "/history?path=/&limit=1").json()[0]["etag"].strip('"')
        self.assertEqual(len(self.send(200, "GET", f"/history?before={newest}").json()), 4)
        self.assertEqual(len(self.send(200, "GET", f"/history?at={time}Z").json()["resources"]), 2)
        self.assertEqual(self.send(200, "GET", f"/history?at={time}Z&partial=true").json()["gaps"], [])
        after = self.send(200, "GET", "/search?q=name&limit=1&case=true&path=/").json()["next"]
        self.assertEqual(len(self.send(200, "GET", f"/search?q=name&after={after}").json()["resources"]), 2)
        self.send(400, "GET", "/search")

    def test_restore(self) -> None:
        self.send(201, "PUT", "/app/shop", APPLICATION)
        backup = self.back_up()
        self.send(204, "DELETE", "/app/shop")
        changes = self.send(200, "POST", "/restore?path=/app&dry_run=true&prune=true&copies=1", backup, REASON)
        self.assertEqual(changes.json(), {"/app/shop": "created"})
        self.send(200, "POST", "/restore?ignore_lost_secrets=true", backup)
        self.send(400, "POST", "/restore", b"no backup")

    def test_remove_member(self) -> None:
        other = self.start_node("--seed", f"127.0.0.1:{self.node.port}")
        path = "/cluster/members/" + other.get("/cluster")["self"]["id"]
        self.send(409, "DELETE", path)
        other.kill()
        eventually("the node is cut off", lambda: self.node.get("/cluster")["cut_off"])
        self.assertEqual(self.send(404, "DELETE", "/cluster/members/x").fields["Nesoi-Cut-Off"], "true")
        self.assertNotIn("Nesoi-Cut-Off", self.send(204, "DELETE", path).fields)

    def test_voters(self) -> None:
        others = [self.start_node("--seed", f"127.0.0.1:{self.node.port}") for _ in range(2)]
        ids = [node.get("/cluster")["self"]["id"] for node in (self.node, *others)]
        eventually("readiness", lambda: [one["priority"] for one in self.node.get("/cluster")["members"]] == [0] * 3)
        self.send(400, "PUT", "/cluster/voters", {"voters": []})
        self.send(409, "PUT", "/cluster/voters", {"voters": ids[:2]})
        self.send(202, "PUT", "/cluster/voters?force=true", {"voters": ids})
        eventually("the change is complete", lambda: not self.send(200, "GET", "/cluster").json()["voters_changing"])
        for other in others:
            other.kill()
        eventually("the node is cut off", lambda: self.node.get("/cluster")["cut_off"])
        self.send(409, "DELETE", "/cluster/voters")
        self.send(202, "DELETE", "/cluster/voters?force=true")

    def test_status(self) -> None:
        self.send(201, "PUT", "/app/shop", APPLICATION)
        self.send(201, "PUT", "/srv/shop/web1", HOST)
        self.send(201, "PUT", "/srv/shop/web1/maintenance", {})
        eventually("the list is complete", lambda: self.send(200, "GET", "/status").json()["complete"])
        self.assertEqual(self.send(200, "GET", "/status?limit=1").json()["entries"][0]["type"], "service-down")
        self.read_conditionally("/status?path=/app/shop")

    def test_instances(self) -> None:
        version = self.send(201, "PUT", "/app/shop", APPLICATION).json()["updated_at"]
        self.send(201, "PUT", "/srv/shop/web1/health",
                  {"nesoi_state": "crashed", "reason": "It exited.", "using": {"/app/shop": version}})
        self.assertEqual(self.send(200, "GET", "/instances?limit=1").json()["down"], ["/srv/shop"])
        self.assertEqual(len(self.send(200, "GET", "/status?path=/app/shop").json()["related"]), 1)
        self.assertEqual(self.send(200, "GET", "/status?used_in=true").json()["used_in"], {"/app/shop": ["/srv/shop"]})
        self.read_conditionally("/instances?path=/app/shop")
        self.send(201, "PUT", "/srv/shop/web2/health", {"nesoi_state": "crashed", "reason": "It exited."})
        after = self.send(200, "GET", "/instances?limit=1").json()["next"]
        self.assertEqual(len(self.send(200, "GET", f"/instances?after={after}").json()["instances"]), 1)

    def test_records_for_the_status(self) -> None:
        for status in 201, 200:
            self.send(status, "PUT", "/srv/shop/web1/health", {"detail": "Timeout", "duration_ms": 1, "ttl": 300})
            self.send(status, "PUT", "/app/shop/acknowledgement", {}, fields=REASON)
            self.send(status, "PUT", "/cluster/acknowledgement", {}, fields=REASON)
        self.assertEqual(len(self.send(200, "GET", "/status?path=/srv/shop").json()["unhealthy"]), 1)
        for status in 204, 404:
            self.send(status, "DELETE", "/srv/shop/web1/health")

    def test_leave(self) -> None:
        self.send(202, "POST", "/cluster/leave")

    def test_events(self) -> None:
        target, fields = "/events?path=/srv/&refreshes=true", {"Last-Event-ID": "of-another-node"}
        with self.open("GET", target, b"", fields) as stream:
            self.send(201, "PUT", "/srv/shop/web1", HOST)
            self.send(200, "PUT", "/srv/shop/web1", HOST | {"ttl": 0.1, "reap": 0.5})
            body = b""
            while b"event: deleted" not in body or not body.endswith(b"\n\n"):
                line = stream.readline()
                self.assertTrue(line, body)
                body += line
        self.description.check("GET", target, fields, b"", Response(stream.status, stream.headers, body))
        events = {event["event"] for event in parse_events(body.decode())}
        self.assertLessEqual({"reset", "position", "created", "replaced", "deleted"}, events)

    def test_messages_of_nodes(self) -> None:
        for path in PEER_PATHS:
            ticket = self.send(200, "POST", path, envelope()).body[27:35]
            has_content = path != "/cluster/secret-keys"
            self.send(400 if has_content else 200, "POST", path, envelope(ticket=ticket))
            self.send(403, "POST", path, b"no envelope")

    def test_general_problems(self) -> None:
        for method, template, _ in self.description.operations():
            self.send(400, method, example_of(template) + "?broken=%")
        self.send(403, "PUT", "/tokens/ci", TOKEN)
        self.send(403, "PUT", "/app/shop", APPLICATION, {"Origin": "http://127.0.0.1"})
        self.send(403, "PUT", "/app/shop", APPLICATION, {"webhook-id": "msg_1"})
        self.send(413, "PUT", "/srv/shop/web1", gzip.compress(bytes(17 << 20)), {"Content-Encoding": "gzip"})
        self.send(415, "PUT", "/app/shop", APPLICATION, {"Content-Encoding": "br"})
        self.send(417, "GET", "/app", fields={"Expect": "wonders"})
        self.send(421, "GET", "/app", fields={"Host": "other.example", "Accept-Language": "en"})
        self.send(431, "GET", "/app", fields={f"Field-{number}": "1" for number in range(101)})
        self.send(501, "GET", "/app", fields={"Transfer-Encoding": "gzip, chunked"})
        self.send(503, "GET", "/app/shop?seen=" + OTHER_TAG.strip('"'))

    def test_paths_allow_the_described_methods(self) -> None:
        problem = {"headers": {"Allow": {"required": True, "schema": {}}},
                   "content": {"application/problem+json": {"schema": {"$ref": "#/components/schemas/Problem"}}}}
        for template in self.description.document["paths"]:
            with self.subTest(template):
                methods = {method for method, other, _ in self.description.operations() if other == template}
                options = self.send_unchecked("OPTIONS", example_of(template))
                self.assertEqual((options.status, set(options.fields["Allow"].split(", "))),
                                 (204, methods | {"OPTIONS"} | ({"HEAD"} if "GET" in methods else set())))
                for method in {"GET", "PUT", "PATCH", "POST", "DELETE"} - methods:
                    response = self.send_unchecked(method, example_of(template))
                    self.assertEqual((response.status, response.fields["Allow"]), (405, options.fields["Allow"]))
                    self.description.check_response(problem, response)

    def test_check_notices_a_response_that_differs(self) -> None:
        real = self.send(201, "PUT", "/app/shop", APPLICATION)
        without_tag = http.client.HTTPMessage()
        with_other_field = http.client.HTTPMessage()
        for name, value in [*real.fields.items(), ("Other", "1")]:
            with_other_field[name] = value
            if name not in ("ETag", "Other"):
                without_tag[name] = value
        changes = ({"other": 1}, {"updated_at": "today"})
        for response in (Response(202, real.fields, real.body), Response(201, without_tag, real.body),
                         Response(201, with_other_field, real.body),
                         *(Response(201, real.fields, json.dumps(real.json() | new).encode()) for new in changes)):
            with self.assertRaises(AssertionError):
                self.description.check("PUT", "/app/shop", {}, json.dumps(APPLICATION).encode(), response)


class NodeWithKey(ApiTest):
    def setUp(self) -> None:
        super().setUp()
        key = self.folder / "cluster.key"
        self.run_nesoid("--new-cluster-key", key)
        self.run_nesoid("--new-secrets-key", self.folder / "secrets.key")
        node = self.start_node("--cluster-key-file", key, "--secrets-key-file", self.folder / "secrets.key")
        node.token = self.run_nesoid("--cluster-key-file", key, "--admin-token")
        self.use(node)

    def run_nesoid(self, *arguments: object) -> str:
        return subprocess.run([self.nesoid, *arguments], check=True, capture_output=True, text=True, timeout=LIMIT,
                              env=clean_environment()).stdout.strip()

    def test_tokens(self) -> None:
        self.write_and_read("/tokens/ci", TOKEN, TOKEN | {"allow": {"/app/shop*": "write"}})
        self.send(201, "PUT", "/tokens/anonymous", {"name": "anonymous", "allow": {}})
        self.read_collection("/tokens")
        self.delete("/tokens/ci")
        self.assert_both_refuse("PUT", "/tokens/ci", {"name": "ci"}, TOKEN | {"other": 1}, TOKEN | {"expires": "soon"},
                                TOKEN | {"allow": {"/app": "all"}}, TOKEN | {"allow": {"app": "read"}})

    def test_rotation_and_leftovers(self) -> None:
        self.send(404, "POST", "/tokens/ci/rotate")
        self.send(201, "PUT", "/tokens/ci", TOKEN | {"quota": 100_000})
        self.send(200, "POST", "/tokens/ci/rotate?copies=1", {"overlap": 60}, {"Nesoi-Reason": "routine"})
        self.assert_both_refuse("POST", "/tokens/ci/rotate", {"overlap": -1}, {"overlap": "1h"}, {"other": 1})
        trust = {"issuer": "https://127.0.0.1:1", "audience": "nesoi", "claims": {"sub": "ci"}}
        self.send(201, "PUT", "/tokens/jobs", {"name": "jobs", "allow": {"/app/{sub}": "read"}, "trust": trust})
        self.send(409, "POST", "/tokens/jobs/rotate")
        self.assert_both_refuse("PUT", "/tokens/ci", TOKEN | {"quota": 0}, TOKEN | {"trust": trust | {"claims": {}}})
        self.send(201, "PUT", "/srv/shop/web1", {"name": "web1", "endpoints": {}})
        self.assertEqual(self.send(200, "GET", "/leftovers?token=admin").json()["admin"]["hosts"], 1)

    def test_patches(self) -> None:
        shop = self.send(201, "PUT", "/app/shop/config?format=env", b"A=1").json()
        self.send(400, "PUT", "/app/shop", shop | {"for": {"eu": {"A": []}}})
        self.node.put("/srv/shop/web1", INSTANCE | {"nesoi_sites": 1})
        self.send(409, "POST", "/app/shop/rollout?document=true", shop | {"owner": "web"})
        self.send(201, "POST", "/app/shop/rollout?document=true&allow_untested=true",
                  shop | {"for": {"web1": {"A": 2}, "eu": {"A": 3}}})

    def test_secrets(self) -> None:
        def read(status: int, version: str) -> None:
            self.send(status, "GET", f"/secrets/db/{version}")
            self.send(status, "GET", f"/secret-values?pin=db:{version}")

        for target in ("/secrets/db", "/app/shop/secrets"):
            self.send(404, "GET", target)
        read(404, "0" * 16)
        self.send(404, "DELETE", "/secrets/db/" + "0" * 16)
        self.send(201, "PUT", "/tokens/ci", TOKEN | {"allow": {"/secrets/db": "store"}})
        version = self.send(201, "PUT", "/secrets/db?copies=1", SECRET.encode(), REASON).json()["version"]
        read(200, version)
        application = {"name": "shop", "config": ["nesoi-secret(db)", "nesoi-secret(text)"]}
        self.send(409, "POST", "/app/shop/check", application)
        pins = f"?pin=db:{version}&pin=text:none"
        self.send(200, "POST", f"/app/shop/check{pins}", application)
        self.send(201, "PUT", f"/app/shop{pins}", application)
        self.send(201, "PUT", "/secrets/jks", b"AAAA")
        self.send(201, "PUT", "/app/jks/config?format=text&pin=jks%7Cbase64-decode:resolved",
                  b"nesoi-secret(jks|base64-decode)")
        self.assertIn("Nesoi-Warning", self.send(201, "PUT", "/secrets/jks", b"?").fields)
        self.send(200, "PUT", "/app/shop/config?pin=latest", application["config"])
        self.send(200, "PATCH", "/app/shop?pin=latest", {})
        self.send(200, "POST", "/batch?pin=latest", {"requests": [{"method": "GET", "path": "/app/shop"}]})
        self.node.put("/srv/shop/web1", INSTANCE)
        self.send(409, "POST", "/app/shop/rollout?pin=latest", b'"nesoi-secret(db)"')
        self.send(201, "POST", "/app/shop/rollout?pin=latest", b'"nesoi-secret(db)"', EMERGENCY)
        for target in ("/secrets", "/secrets/db", "/app/shop/secrets"):
            self.send(200, "GET", target)
        self.send(409, "DELETE", f"/secrets/db/{version}")
        self.send(204, "DELETE", f"/secrets/db/{version}?force=true&copies=1", fields=REASON)
        self.send(410, "DELETE", f"/secrets/db/{version}")
        read(410, version)

    def test_secrets_keys(self) -> None:
        self.send(200, "POST", "/secret-keys/reencrypt?dry_run=true&copies=1")
        self.run_nesoid("--new-secrets-key", self.folder / "other.key")
        self.start_node("--cluster-key-file", self.folder / "cluster.key", "--seed", f"127.0.0.1:{self.node.port}",
                        "--secrets-key-file", self.folder / "other.key")
        eventually("both nodes respond", lambda: len(self.send(200, "GET", "/secret-keys").json()["keys"]) == 2)
        self.send(409, "POST", "/secret-keys/reencrypt")

    def test_proposals(self) -> None:
        path = "/app/shop/rollout"
        self.send(201, "PUT", "/app/shop", APPLICATION)
        self.send(201, "PUT", "/policies/prod", POLICY | {"approvals": 1})
        secret = self.node.put("/tokens/oncall", {"allow": {"/app/shop": "write"}})["token"]
        oncall = REASON | {"Authorization": f"Bearer {secret}"}
        self.send(404, "GET", f"{path}/proposal")
        for action in ("reject", "approve"):
            self.send(404, "POST", f"{path}/{action}?proposal={'0' * 32}", fields=oncall)
        for file, action, other in (b"1", "reject", "approve"), (b"2", "approve", "reject"):
            made = self.send(202, "POST", f"{path}?allow_untested=true&urgent=false&retry=false", file, REASON)
            tag, query = made.fields["ETag"].strip('"'), f"?proposal={made.json()['id']}&copies=1"
            self.read_conditionally(f"{path}/proposal?seen={tag}")
            self.assertIn("approval_refusal", self.send(200, "GET", "/app/shop/differences?of=proposal").json())
            self.send(200, "POST", f"{path}/{action}{query}", fields=oncall)
            eventually("it has ended", lambda: self.send(200, "GET", f"{path}/proposal").json()["state"] != "waiting")
            self.send(409, "POST", f"{path}/{other}{query}", fields=oncall)
        eventually("it is stored", lambda: "approved_by" in self.send(200, "GET", "/app/shop/history").json()[0])
        self.assertEqual(len(self.send(200, "GET", f"{path}/proposal/history?before={tag}&limit=1").json()), 1)
        self.send(200, "GET", f"{path}/proposal/history/{tag}")
        self.send(404, "GET", f"{path}/proposal/history/" + OTHER_TAG.strip('"'))
        self.node.put("/srv/shop/web1", INSTANCE)
        proposal = self.send(202, "POST", path, b"3").json()["id"]
        self.send(200, "POST", f"{path}/approve?proposal={proposal}", fields=oncall)
        self.assertEqual(self.send(200, "GET", path, fields={"Prefer": "wait=60"}).json()["approved_by"], ["oncall"])

    def test_only_operations_without_security_work_without_a_token(self) -> None:
        self.node.token = None
        for method, template, operation in self.description.operations():
            is_public = operation.get("security") == []
            status = 403 if template in PEER_PATHS else {CATCH_UP: 400, "/ui": 302}.get(template, 200)
            self.send(status if is_public else 401, method, example_of(template))

    def test_token_without_rights_reads_only_about_the_node(self) -> None:
        self.node.token = self.send(201, "PUT", "/tokens/ci", {"name": "ci", "allow": {}}).json()["token"]
        for method, template, _ in self.description.operations():
            is_allowed = template in ("/", "/openapi.json", "/cluster", "/status", "/instances", "/overview", "/livez",
                                      "/readyz", "/ui/{file}")
            is_never_served = template in (CATCH_UP, "/secret-values") or (template == "/v1/{path}" and method != "GET")
            status = 200 if is_allowed else 302 if template == "/ui" else 400 if is_never_served else 403
            self.send(status, method, example_of(template))

    def test_message_with_another_key_gets_a_refusal(self) -> None:
        for path in PEER_PATHS:
            self.assertEqual(self.send(403, "POST", path, envelope(kind=17)).body[:2], b"NE")


@needs("jsonschema", "prometheus")
class WholeDescription(unittest.TestCase):
    """Needs all other tests of this file before it. Classes run in the order of their names."""

    def test_each_parameter_and_response_was_exercised(self) -> None:
        unused = ApiTest.description.unused()
        self.assertFalse(unused, "\n".join(["No test of this file has exercised:", *unused]))

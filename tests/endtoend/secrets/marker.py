# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Stores a marker as a secret, uses each route and each command, and searches all that Nesoi has produced for it."""

import base64
import contextlib
import http.client
import json
import os
import re
import urllib.parse
from collections.abc import Iterator
from pathlib import Path

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT
from support.receiver import Receiver
from support.recipes import LOOPBACK, ROOT, program

from .secretsetup import SecretsTest, crash, descendants_of

MARKER = "Xq7markerOfTheValue4Zk9"
PATHS = json.loads((ROOT / "docs/openapi.json").read_text("utf-8"))["paths"]
ROUTES = {(method.upper(), path) for path, item in PATHS.items() for method in item.keys() - {"parameters"}}
READS_OF_VALUES = {"/secrets/{name}/{version}", "/secret-values"}
CONSUL_PATHS = ("kv/?recurse", "kv/app/shop?raw", "health/service/shop", "health/state/any", "catalog/service/shop",
                "catalog/services", "catalog/nodes", "agent/self")
SHOP, ROLLOUT, HOST = "/app/shop", "/app/shop/rollout", "/srv/shop/web1"
PROGRAM = 'env >"$0/env.new"; mv "$0/env.new" "$0/env"; exec sleep 600'


def forms_of(value: bytes) -> Iterator[bytes]:
    """Yields the value, its hex, and the part of its base64 that its neighbours do not affect, at each alignment."""
    yield from (value, value.hex().encode(), value.hex().upper().encode())
    for shift in range(3):
        for encode in base64.b64encode, base64.urlsafe_b64encode:
            yield encode(bytes(shift) + value)[4:-4]


def has_marker(data: bytes) -> bool:
    return any(form in data for form in forms_of(MARKER.encode()))


def settings(number: int) -> str:
    return f"url: postgres://shop:nesoi-secret(db)@db/shop\npool: {number}\n"


@needs("curl", "prometheus")
class Marker(SecretsTest):
    """All requests have the administrator's token, which may read the values."""

    def setUp(self):
        super().setUp()
        self.used_routes, self.used_commands = set(), set()
        self.receiver = Receiver(self)
        self.hook = {"name": "mine", "endpoint": self.receiver.url}
        self.home = self.folder / "instance"  # The only place that may have the marker
        self.home.mkdir()
        self.environment |= {"XDG_CACHE_HOME": str(self.folder), "XDG_CONFIG_HOME": str(self.folder),
                             "VISUAL": "sed -i s/^pool/size/"}
        self.run_beside(program("prometheus"), f"--config.file={os.devnull}", "--storage.tsdb.path=prometheus",
                        f"--web.listen-address={self.prometheus}")
        self.node = self.nodes[0]
        self.stream = self.run_beside(program("curl"), "--silent", "--no-buffer", "--include", "--oauth2-bearer",
                                      self.node.token, f"{self.node.url}/events")
        eventually("the event stream is open", lambda: "200" in self.stream.log.read_text())
        self.used_routes.add(("GET", "/events"))

    def test_only_the_program_and_readers_of_the_secret_get_the_marker(self):
        self.plant_marker()
        self.use_commands()
        self.search_command_lines()
        self.instance.stop()
        self.write_resources()
        self.roll_out()
        self.remove_resources()
        self.search_files()

        commands = re.findall(r"^nesoi ([a-z -]+?) \[OPTION\].*:$", self.expect(0, "--help-all"), re.MULTILINE)
        self.assertEqual(self.used_commands, set(commands), "Use each command in this test.")
        self.assertEqual(ROUTES - self.used_routes, set(), "Use each route in this test.")

    def plant_marker(self) -> None:
        for subject in SHOP, "/srv/shop":
            self.send("POST", f"{subject}/web-hooks", self.hook)
        self.command("secret put", "db", "--reason", "first", text=f"{MARKER}-1\n")
        self.command("put", f"{SHOP}/config", "--format", "yaml", text=settings(1))
        self.watch = self.start_client(None, "watch", SHOP, environment=self.environment)
        (self.folder / "template").write_text("{{{app/shop/url}}}")
        self.instance = self.start_client(
            None, "run", "--app", f"shop={self.home}/shop.yaml", "--env", "SHOP_", "--on-change", "restart",
            "--template", f"{self.folder}/template={self.home}/url",
            "--verify", "grep --quiet --invert-match --null-data refuse",
            "--srv", "shop/web1", "--endpoint", "http=http://127.0.0.1:1/", "--", "sh", "-c", PROGRAM, self.home,
            environment=self.environment | {"XDG_CACHE_HOME": str(self.home)})
        self.used_commands |= {"run", "watch", "secret get"}
        self.await_delivery(1)
        self.assertEqual(self.expect(0, "secret", "get", "db").strip(), f"{MARKER}-1")

    def await_delivery(self, number: int) -> None:
        url = f"postgres://shop:{MARKER}-{number}@db/shop"
        for file in self.home / "shop.yaml", self.home / "url", self.home / "env":
            eventually(f"{file} has the marker", lambda: file.exists() and url in file.read_text())
        using = {SHOP: self.node.get(SHOP)["updated_at"]}
        for node in self.nodes:
            eventually("the host has the present version",
                       lambda: node.get("/srv/shop?alive=true").get("web1", {}).get("using") == using)

    def use_commands(self) -> None:
        self.command("secret rotate", "db", "--bake", 0, text=f"{MARKER}-2")
        self.await_delivery(2)
        self.command("secret rotate", "db", text=f"{MARKER}-refuse", codes=(1,))
        self.command("secret put", "db", text=f"{MARKER}\0", codes=(1,))
        self.command("secret destroy", "db", self.node.get("/secrets/db")["latest"])
        self.command("undo", SHOP, "--show-secrets")
        self.await_delivery(1)

        (self.folder / "git").mkdir()
        (self.folder / "git/shop.yaml").write_text(settings(2))
        self.command("check", "git")
        self.command("diff", "git", "--show-secrets", codes=(1,))
        self.command("apply", "git", "--show-secrets")
        self.command("set", SHOP, "pool=3", "--show-secrets")
        self.command("edit", SHOP)
        self.command("copy", SHOP, "/app/copy")
        self.command("get", "/app/copy", "url")
        self.command("delete", "/app/copy")
        self.command("search", "url", "--show-secrets")
        self.command("hook add", SHOP, "second", "http://127.0.0.1:1/")
        self.command("hook test", SHOP, "second", codes=(1,))
        self.command("hook list")
        self.command("hook delete", SHOP, "second")
        (self.folder / "export.json").write_text(self.command("export"))
        self.command("delete", SHOP)
        self.command("import", "export.json")
        self.command("restore", self.await_backup(), SHOP, "--dry-run", "--show-secrets")
        self.await_delivery(2)

        token = self.create_token("oncall", "--allow", "/=write")
        self.command("policy set", "prod", "--covers", SHOP, "--approvals", 1)
        for review, *options in ("reject", "--reason", "no"), ("approve", "--yes", "--show-secrets"):
            self.command("rollout", SHOP, "git/shop.yaml", "--bake", 0, "--no-wait", "--show-secrets")
            self.command(review, SHOP, *options, "--token-file", token)
        self.command("rollout", SHOP, "--show-secrets")

        for name, *arguments in (
                ("get", SHOP), ("get", f"{SHOP}/config"), ("get", HOST),
                ("history", "/app", "--diff", "--show-secrets"), ("render", "template"), ("members",), ("whoami",),
                ("secret list",), ("secret list", "db"), ("secret list", SHOP), ("secret keys",), ("secret reencrypt",),
                ("policy list",), ("policy show", "prod"), ("token list",), ("rollouts",),
                ("voters list",), ("voters unset",),
                ("history", "/app", "--key", "url")):
            self.command(name, *arguments)
            self.command(name, *arguments, "--json")
        for options in (), ("--json",):
            self.command("status", *options, codes=(0, 1))  # On a busy machine, a node or a backup can be late.
        for options in ("--diff", "--show-secrets"), ("--json",):
            self.command("instances", *options, codes=(0, 1))
        for name, *arguments in (
                ("disable", HOST), ("enable", HOST), ("acknowledge", SHOP), ("policy delete", "prod"),
                ("token create", "ci", "--allow", "/secrets=store"), ("token rotate", "ci"), ("token revoke", "ci"),
                ("context set", "prod", "--node", self.node.url), ("context use", "prod"), ("context list",),
                ("context delete", "prod"), ("help", "secret"), ("completion", "bash")):
            self.command(name, *arguments)
        printed = self.command("token create", "web", "--preset", "instance", "--app", "shop", "--with-secrets",
                               "--as-context")
        self.command("context import", "web", "-", text=printed[printed.index("{"):])
        self.command("token set", "web", "--remove", "/secrets/db")
        self.command("voters set", "unknown", codes=(1,))
        self.command("login", codes=(2,))  # There is no provider.

    def write_resources(self) -> None:
        document = self.node.get(SHOP)
        host = {"name": "web1", "endpoints": {}, "ttl": 600, "nesoi_rollout": 1, "nesoi_turns": 1,
                "nesoi_secrets": 1, "using": {SHOP: document["updated_at"]}}
        self.send("PUT", "/secrets/db", f"{MARKER}-3".encode())
        self.send("PUT", "/secrets/db", f"{MARKER}\0".encode(), status=4)
        self.send("PUT", "/secrets/db", MARKER.encode() * 5000, status=4)
        self.send("PUT", f"{SHOP}/schema", {"properties": {"url": {"pattern": "^postgres"}}})
        self.send("POST", f"{SHOP}/check?format=yaml&pin=latest", settings(4).encode())
        self.send("PUT", f"{SHOP}/config?pin=latest", settings(4).encode())
        self.send("PATCH", SHOP, {"config": {"pool": 5}})
        self.send("POST", f"{SHOP}/differences?show_secrets=true", document)
        self.send("PUT", SHOP, document)
        self.send("POST", "/batch", {"requests": [{"method": "PUT", "path": SHOP, "body": json.dumps(document)}]})
        for path in SHOP, "/secrets/db/latest", f"/secrets/db/{document['nesoi_secrets']['db']}":
            self.send("POST", "/batch", {"requests": [{"method": "GET", "path": path}]}, status=None)
        self.send("PUT", HOST, host)
        self.send("PATCH", HOST, {"zone": "a"})
        tag = self.send("PUT", HOST, host | {"zone": "a"}, Prefer="keep-alive").headers["ETag"]
        self.send("POST", f"{HOST}/keep-alive", **{"If-Match": tag})
        self.send("PUT", f"{HOST}/health", {"detail": "HTTP status 500"})
        self.send("DELETE", f"{HOST}/health")
        self.send("PUT", f"{SHOP}/acknowledgement", {})
        self.send("PUT", "/app/web/config?format=folder", {"a.yaml": settings(1)})
        for method, body in ("PUT", settings(2).encode()), ("GET", b""), ("DELETE", b""):
            self.send(method, "/app/web/files/b.yaml", body)
        self.send("DELETE", "/app/web")
        self.send("PUT", f"{HOST}/maintenance", {})
        self.read_all_routes()
        self.send("DELETE", f"{HOST}/maintenance")
        self.send("PUT", "/policies/prod", {"name": "prod", "covers": SHOP, "approvals": 1})
        self.send("POST", "/tokens/oncall/rotate")
        self.send("PUT", "/tokens/ci", {"name": "ci", "allow": {"/": "read"}})
        for subject in SHOP, "/srv/shop":
            self.send("PUT", f"{subject}/web-hooks/other", self.hook | {"name": "other"})
            self.send("POST", f"{subject}/web-hooks/other/test")
        for name in "mine", "other":
            self.send("PUT", f"/prefix-hooks/app.sh/{name}", self.hook | {"name": name})
        self.send("POST", "/prefix-hooks/app.sh/other/test")
        self.send("DELETE", "/prefix-hooks/app.sh/other")
        self.send("POST", "/import", self.node.get("/export"))
        self.send("POST", "/secret-keys/reencrypt")

    def roll_out(self) -> None:
        oncall = {"Authorization": f"Bearer {(self.folder / 'oncall.token').read_text().strip()}"}

        def start(options: str = "") -> None:
            self.send("POST", f"{ROLLOUT}?format=yaml&pin=latest{options}", settings(6).encode())

        def review(verb: str) -> None:
            proposal = self.node.get(f"{ROLLOUT}/proposal")["id"]
            self.send("POST", f"{ROLLOUT}/{verb}?proposal={proposal}", **oncall, **{"Nesoi-Reason": "as agreed"})

        def await_state(path: str, state: str) -> None:
            eventually(f"{path} is {state}", lambda: self.node.get(path)["state"] == state)

        start()
        self.read_all_routes()
        review("reject")
        start("&metric=0&metric_limit=1&timeout=600")
        review("approve")
        await_state(ROLLOUT, "running")
        for part in "turns", "readings":
            eventually(f"the rollout has {part}", lambda: self.node.request("GET", f"{ROLLOUT}/{part}")[0] == 200)
        self.send("PUT", f"{HOST}/report", {"stopped": {SHOP: self.node.get(ROLLOUT)["version"]}})
        self.read_all_routes()
        self.send("POST", f"{ROLLOUT}/abort")
        await_state(ROLLOUT, "aborted")
        self.send("DELETE", "/policies/prod")
        start()
        self.send("POST", f"{ROLLOUT}/promote")
        await_state(ROLLOUT, "promoted")

    def remove_resources(self) -> None:
        backup = self.await_backup().read_bytes()
        for path in (f"/secrets/db/{self.node.get(SHOP)['nesoi_secrets']['db']}?force=true", HOST,
                     f"{SHOP}/schema", SHOP, f"{SHOP}/web-hooks/other", "/srv/shop/web-hooks/other", "/tokens/ci"):
            self.send("DELETE", path)
        self.send("POST", "/restore?dry_run=true&path=/srv", backup)
        for method, route in ROUTES:  # Clients can use neither the routes of nodes nor the writes of Consul's API.
            if method != "GET" and route.startswith(("/cluster/", "/v1/")) and route != "/cluster/leave":
                status = 2 if (method, route) == ("DELETE", "/cluster/voters") else 4
                self.send(method, route.format(id="0" * 16, path="kv/app/shop"), status=status)

    def read_all_routes(self) -> None:
        """A route counts as used once it has responded with success."""
        names = {"app": "shop", "srv": "shop", "secrets": "db", "tokens": "oncall", "policies": "prod"}
        queries = {"/search": ["?q=postgres", f"?q={MARKER[:8]}"], "/secret-values": [
            f"?pin=db:{self.node.get('/secrets/db')['latest']}"], "/history": ["", "?keys=true&rollouts=true"],
            "/ui": ["/"], f"{SHOP}/contents": ["", "?show_secrets=true"], f"{SHOP}/differences": [
                f"?of={part}&from=none&show_secrets=true" for part in ("application", "rollout", "proposal")]}
        for route in sorted(path for method, path in ROUTES if method == "GET" and path != "/events"):
            path = route.replace("{name}", names.get(route.split("/")[1], "")).format(
                host="web1", hook="mine", prefix="app.sh", version="{}", path="{}", file="sign-in.json")
            if path.endswith("/history/{}"):
                status, body = self.node.request("GET", path.removesuffix("/{}"))
                endings = [one["etag"].strip('"') for one in json.loads(body) if one["etag"]] if status == 200 else []
            else:
                endings = {"/v1/{}": CONSUL_PATHS, "/secrets/db/{}": ["latest"], "/app/shop/files/{}": ["a"]}.get(
                    path, queries.get(path, [""]))
            for ending in endings:
                self.send("GET", path.removesuffix("{}") + ending, status=None)

    def send(self, method: str, target: str, body: object = b"", status: int | None = 2,
             **fields: str) -> http.client.HTTPResponse:
        """status: its first digit. With None, each one is accepted, but only a success counts as a use."""
        with contextlib.closing(http.client.HTTPConnection(LOOPBACK, self.node.port, timeout=LIMIT)) as connection:
            connection.request(method, target, body if isinstance(body, bytes) else json.dumps(body),
                               {"Authorization": f"Bearer {self.node.token}"} | fields)
            response = connection.getresponse()
            text = bytes(response.headers) + response.read()
        path = urllib.parse.urlsplit(target).path
        route = min((route for known, route in ROUTES if known == method and re.fullmatch(
            re.sub(r"\{\w+\}", "[^/]+", route.replace("{path}", ".+")) + "/?", path)),
            key=lambda route: route.count("{"))
        self.assertIn(status, (None, response.status // 100), f"{method} {target}\n{text}")
        self.assertEqual(has_marker(text), method == "GET" and route in READS_OF_VALUES, f"{method} {target}\n{text}")
        if status or response.status == 200:
            self.used_routes.add((method, route))
        return response

    def command(self, name: str, *arguments: object, text: str = "", codes: tuple[int, ...] = (0,)) -> str:
        result = self.attempt(*name.split(), *arguments, text=text)
        output = result.stdout
        self.assertIn(result.returncode, codes, f"{name} {arguments}\n{output}")
        self.assertFalse(has_marker(output.encode()), f"{name} {arguments}\n{output}")
        self.used_commands.add(name)
        return output

    def search_command_lines(self) -> None:
        lines = []
        for pid in descendants_of(os.getpid()):
            with contextlib.suppress(OSError):
                lines.append(Path(f"/proc/{pid}/cmdline").read_bytes())
        self.assertIn(b"sleep\x00600\x00", lines)
        self.assertEqual(list(filter(has_marker, lines)), [])

    def search_files(self) -> None:
        """The folder has data files, backups, the export, the event stream, and the logs of nodes and clients."""
        notifications = [bytes(headers) + body for headers, body in self.receiver.notifications]
        for log in self.stream.log.read_text(), self.watch.output(), str(notifications):
            self.assertIn(SHOP.rpartition("/")[2], log)
        self.assertRegex(self.node.log(), r'"event": "read".*"path": "/secrets/db/')
        self.assertEqual(list(filter(has_marker, notifications)), [])
        self.send("POST", "/cluster/leave")
        for node in self.nodes:
            crash(node)  # This leaves the write-ahead log.
            self.assertIn(b"ciphertext", b"".join(map(Path.read_bytes, self.folder.glob(f"{node.data_file.name}*"))))
        files = [file for file in self.folder.rglob("*") if file.is_file() and self.home not in file.parents]
        self.assertEqual([file for file in files if has_marker(file.read_bytes())], [])

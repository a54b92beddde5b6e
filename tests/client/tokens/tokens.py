# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi token and whoami."""

import datetime
import http.server
import json
import subprocess
import threading
from pathlib import Path

from support.client.screen import Screen
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, ClientTest, Node

SHOP = "/app/shop"
HOOK = {"endpoint": "http://127.0.0.1:9/"}


class TokenTest(ClientTest):
    """Has a node with a cluster key and the application shop."""

    def setUp(self):
        super().setUp()
        self.node = self.start_node_with_key("key")
        self.admin = self.write("admin", self.node.token)
        self.node.put(SHOP, {"config": 1})

    def start_node_with_key(self, name: str) -> Node:
        key = self.folder / name
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True, capture_output=True)
        node = self.start_node("--cluster-key-file", key)
        node.token = subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"],
                                             text=True).strip()
        return node

    def write(self, name: str, text: str) -> Path:
        (self.folder / name).write_text(text)
        return self.folder / name

    def expect(self, code: int, *arguments: object, token: Path | None = None) -> subprocess.CompletedProcess:
        result = self.call(self.node, *arguments, "--token-file", token or self.admin)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result

    def create(self, name: str, *options: object) -> Path:
        """Returns a file with the secret of a new token."""
        return self.write(f"{name}.token", self.expect(0, "token", "create", name, *options).stdout)

    def serve(self, handler: type) -> str:
        """Returns the URL of a new server."""
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        threading.Thread(target=server.serve_forever).start()
        return f"http://127.0.0.1:{server.server_port}"


class JsonHandler(http.server.BaseHTTPRequestHandler):
    def respond(self, status: int, document: object) -> None:
        body = json.dumps(document).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Content-Type", "application/json")
        self.send_header("Cache-Control", "no-cache")
        self.end_headers()
        self.wfile.write(body)

    def read_body(self) -> str:
        return self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()

    def log_message(self, *_):
        pass


@needs("long")
class Tokens(TokenTest):
    def document(self, *options: object) -> dict:
        return json.loads(self.expect(0, "token", "create", "shop", "--dry-run", *options).stdout)

    def put(self, code: int, token: Path, path: str, document: dict) -> None:
        file = self.write("document", json.dumps({"name": path.rpartition("/")[2]} | document))
        self.expect(code, "put", path, file, token=token)

    def test_create_prints_only_the_secret_and_replaces_no_token(self):
        token = self.create("list", "--allow", f"{SHOP}=read", "--expires", "2999-01-31")
        self.assertRegex(token.read_text(), r"\Anesoi_\w+\n\Z")
        again = self.expect(1, "token", "create", "list", "--allow", "/=write")
        self.assertEqual(again.stdout, "")
        self.assertIn("already exists, and is unchanged", again.stderr)
        self.assertRegex(self.expect(0, "whoami", token=token).stdout, r"(?s)Token: +list\n.*\n/app/shop +read\n\Z")
        self.assertRegex(self.expect(0, "token", "list").stdout,
                         r"\nlist +secret +2999-01-31 00:00:00 +- +/app/shop=read\n")
        self.assertEqual(list(json.loads(self.expect(0, "token", "list", "--json").stdout)), ["list"])

    def test_whoami_says_that_a_node_is_open(self):
        self.assertIn("is open", self.call(self.start_node(), "whoami").stderr)

    def test_options_become_fields(self):
        self.node.kill()  # It would refuse these made-up keys.
        keys = {"keys": [{"kty": "EC"}]}
        document = self.document(
            "--preset", "instance", "--srv", "shop/{/kubernetes.io/pod/name}", "--quota", "3G", "--expires", "2d",
            "--allow", "/srv/shop/{/kubernetes.io/pod/name}/maintenance=none", "--issuer", "https://id.example",
            "--claim", "groups=a", "--claim", "groups=b=c", "--claim", "id=7", "--claim", "verified=true",
            "--subject-claim", "email", "--issuer-ca", self.write("ca", "PEM\r\n"),
            "--jwks", self.write("keys", json.dumps(keys)))
        end = datetime.datetime.fromisoformat(document.pop("expires") + "+00:00")
        self.assertAlmostEqual(end.timestamp() - datetime.datetime.now().timestamp(), 2 * 86400, delta=LIMIT)
        self.assertEqual(document, {
            "name": "shop", "quota": 3 << 30,
            "allow": {"/srv/shop/{/kubernetes.io/pod/name}": "write",
                      "/srv/shop/{/kubernetes.io/pod/name}/maintenance": "none"},
            "trust": {"issuer": "https://id.example", "audience": "nesoi", "subject": "email", "ca": "PEM\n",
                      "claims": {"groups": ["a", "b=c"], "id": "7", "verified": ["true", True]}, "keys": keys}})

    def test_wrong_options_say_what_is_needed(self):
        trust = ["--allow", "/=read", "--issuer", "https://id.example"]
        for options, advice in [
            ([], "--preset or --allow"),
            (["--allow", SHOP], "such as /app/shop=read"),
            (["--allow", "/srv/shop/{sub}=write"], "needs --issuer"),
            (["--preset", "root"], "instance, ci, reader, oncall or prometheus"),
            (["--preset", "ci"], "--app shop"),
            (["--preset", "oncall", "--app", "shop"], "use --allow"),
            (["--preset", "prometheus", "--app", "shop"], "use --srv"),
            (["--preset", "ci", "--app", "shop", "--with-secrets"], "needs --preset instance"),
            (["--preset", "instance", "--srv", "shop", "--with-secrets"], "--app"),
            (["--preset", "instance", "--app", "shop*", "--with-secrets"], "full name"),
            (["--preset", "reader", "--app", ""], "empty"),
            (["--preset", "instance", "--srv", "shop/"], "shop/web1"),
            (["--preset", "instance", "--srv", "shop/web-hooks"], "shop/web1"),
            *((["--allow", "/=read", "--quota", quota], "10M") for quota in ("0", "M", "1.5M", "99999999999G")),
            *((["--allow", "/=read", "--expires", time], "90d") for time in ("0s", "90", "2001-01-01", "soon")),
            (trust, "at least one --claim"),
            ([*trust, "--claim", "sub="], "groups=ops"),
            ([*trust, "--claim", "a=b", "--jwks", self.admin], "JWK set"),
            ([*trust, "--claim", "a=b", "--issuer-ca", self.write("ca", "BEGIN PRIVATE KEY")], "private key"),
        ]:
            with self.subTest(options=options):
                self.assertIn(advice, self.expect(2, "token", "create", "shop", *options).stderr)
        self.assertNotIn(self.node.token, self.expect(2, "token", "revoke", self.node.token).stderr)
        for arguments in (["token"], ["token", "delete", "shop"]):
            self.assertIn("Use nesoi token create, list, set, rotate or revoke.", self.expect(2, *arguments).stderr)

    def test_the_presets_suffice_for_elections_templates_and_rollouts(self):
        self.node.put("/srv/db/one", {"endpoints": {}})
        template = self.write("template", "{{#srv/db}}{{name}}{{/srv/db}}")
        options = ["--srv", "shop/web1", "--elect"]
        token = self.create("web1", "--preset", "instance", "--app", "shop", "--discover", "db", *options)
        instance = self.start_client(self.node, "run", "--token-file", token, "--app", f"shop={self.folder / 'file'}",
                                     "--template", f"{template}={self.folder / 'hosts'}", "--on-change", "restart",
                                     *options, "--", "sleep", "3600")
        instance.await_output("This instance is the master")
        self.assertEqual((self.folder / "hosts").read_text(), "one")

        job = self.create("job", "--preset", "ci", "--app", "shop", "--srv", "shop")
        (self.folder / "config").mkdir()
        self.write("config/shop.json", '{"max": 2}')
        self.write("config/shop.schema.json", '{"type": ["object", "number"]}')
        self.expect(0, "apply", self.folder / "config", "--rollout", "--bake", "0", token=job)
        self.assertEqual(self.node.get(SHOP)["config"], {"max": 2})
        reader = self.create("reader", "--preset", "reader", "--app", "shop")
        self.expect(0, "diff", self.folder / "config", token=reader)
        instance.stop()
        self.assertNotIn("permission", instance.output())
        self.assertEqual(self.node.alive_hosts(), [])

    def test_the_presets_allow_no_more(self):
        one = self.create("one", "--preset", "instance", "--app", "shop", "--srv", "shop/web1", "--elect")
        some = self.create("some", "--preset", "instance", "--srv", "shop/web*")
        any_host = self.create("any", "--preset", "instance", "--srv", "shop")
        job = self.create("job", "--preset", "ci", "--app", "shop", "--srv", "shop")
        reader = self.create("reader", "--preset", "reader", "--app", "shop", "--srv", "shop")
        for path in (f"{SHOP}/web-hooks/alarm", "/srv/shop/web-hooks/alarm"):
            self.node.put(path, HOOK)
            for token in (one, some, any_host, job, reader):
                self.assertIn("no read permission", self.expect(1, "get", path, token=token).stderr)
        for token, code in ((one, 1), (some, 0), (any_host, 0), (job, 1), (reader, 1)):
            self.put(code, token, "/srv/shop/web2", {"endpoints": {}})
        for token, code in ((one, 1), (job, 0), (reader, 1)):
            self.put(code, token, SHOP, {"config": 2})
        self.put(0, one, "/srv/shop/web1", {"endpoints": {}})
        self.expect(0, "disable", "/srv/shop/web1")
        self.assertIn("no write permission", self.expect(1, "enable", "/srv/shop/web1", token=one).stderr)
        self.assertEqual(self.document("--preset", "reader")["allow"], {"/app": "read", "/srv": "read"})

    def test_hidden_web_hooks_do_not_keep_a_job_from_counting_instances(self):
        job = self.create("job", "--preset", "ci", "--app", "shop", "--srv", "shop", "--allow", "/srv=read")
        self.assertEqual(self.expect(0, "put", f"{SHOP}/config", self.write("next.json", "2"), token=job).stderr, "")

    def test_both_secrets_work_during_the_overlap_and_revoke_ends_both(self):
        old = self.create("shop", "--preset", "reader")
        rotated = self.expect(0, "token", "rotate", "shop", "--overlap", "1h")
        self.assertIn("works for another 1h.", rotated.stderr)
        new = self.write("new", rotated.stdout)
        for token in (old, new):
            self.expect(0, "get", SHOP, token=token)
        self.assertEqual(self.expect(0, "token", "revoke", "shop").stdout, "revoked shop\n")
        for token in (old, new):
            self.expect(1, "get", SHOP, token=token)
        for command in ("rotate", "revoke"):
            self.assertEqual(self.expect(1, "token", command, "shop").stdout, "")

    def test_without_an_overlap_the_old_secret_ends_at_once(self):
        old = self.create("shop", "--preset", "reader")
        rotated = self.expect(0, "token", "rotate", "shop", "--overlap", "0")
        self.assertIn("no longer works", rotated.stderr)
        self.expect(0, "get", SHOP, token=self.write("new", rotated.stdout))
        self.expect(1, "get", SHOP, token=old)

    def test_revoke_and_list_show_what_is_left_behind(self):
        token = self.create("shop", "--allow", "/=write")
        self.put(0, token, f"{SHOP}/web-hooks/alarm", HOOK)
        self.start_client(self.node, "run", "--token-file", token, "--app", f"shop={self.folder / 'file'}",
                          "--on-change", "restart", "--srv", "shop/web1", "--", "sleep", "3600")
        eventually("the host is registered", self.node.alive_hosts, LIMIT)
        self.expect(0, "rollout", SHOP, self.write("next", "2"), "--bake", "1h", "--no-wait", token=token)
        self.assertEqual(self.expect(0, "token", "list").stderr, "")
        for command in (["revoke", "shop"], ["list"]):
            messages = self.expect(0, "token", *command).stderr
            for text in ("1 host", f"nesoi delete {SHOP}/web-hooks/alarm", f"nesoi rollout --abort {SHOP}"):
                self.assertIn(text, messages)

    def test_on_a_terminal_revoke_asks_if_the_token_has_hosts(self):
        def revoke(name: str, *options: str) -> Screen:
            return Screen(self, self.nesoi, "--node", self.node.url, "--token-file", self.admin, "token", "revoke",
                          name, *options)

        for name in ("asked", "confirmed"):
            self.put(0, self.create(name, "--allow", "/srv=write"), f"/srv/shop/{name}", {"endpoints": {}})
        for typed, code, status in (("\n", 1, 200), ("y\n", 0, 404)):
            screen = revoke("asked")
            screen.await_text("Revoke it? [y/N]")
            screen.type(typed)
            self.assertEqual((screen.exit_code(), self.node.request("GET", "/tokens/asked")[0]), (code, status))
        self.assertEqual(revoke("confirmed", "--yes").exit_code(), 0)
        self.create("unused", "--preset", "reader")
        self.assertEqual(revoke("unused").exit_code(), 0)

    def test_an_old_node_leads_to_advice(self):
        class OldNode(JsonHandler):
            def do_GET(self):
                self.read_body()
                self.respond(404, {"type": "urn:nesoi:problem:not-found", "detail": "Nothing is here."})

            do_POST = do_GET

            def do_PUT(self):
                self.read_body()
                self.respond(400, {"type": "urn:nesoi:problem:unknown-member"})

            def do_DELETE(self):
                self.respond(200, {})

        url = self.serve(OldNode)
        for code, *arguments in ((1, "rotate", "shop"), (1, "create", "shop", "--preset", "reader", "--quota", "1M"),
                                 (0, "revoke", "shop")):
            result = self.call(None, "--node", url, "token", *arguments)
            self.assertEqual(result.returncode, code)
            self.assertRegex(result.stderr, "[Uu]pgrade nesoid")


class TokenFiles(TokenTest):
    def test_a_token_or_a_policy_may_have_comments_or_be_yaml(self):
        yaml = "# For the shop\nname: a\nallow:\n  /app: read\nexpires: 2090-01-01 00:00:00\n"
        for path, file, text, expected in (
            ("/tokens/a", "a.yml", yaml, {"allow": {"/app": "read"}, "expires": "2090-01-01 00:00:00"}),
            ("/tokens/b", "b.json", '// Why\n{"name": "b", "allow": {"/": "read",},}', {"allow": {"/": "read"}}),
            ("/policies/c", "c", "name: c\ncovers: /app/c-*\napprovals: 1 # Why", {"approvals": 1}),
            ("/policies/d", "d.yaml", '{\n\t"name": "d", "covers": "/app/d"}', {"covers": "/app/d"}),
        ):
            with self.subTest(file):
                self.expect(0, "put", path, self.write(file, text))
                self.assertLessEqual(expected.items(), self.node.get(path).items())
        for file, text in ("e.yaml", "# Why\nname: e: f"), ("e.json", '// Why\n{"name" "e"}'):
            self.assertIn(f"{file}: line 2", self.expect(1, "put", "/policies/e", self.write(file, text)).stderr)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run and watch while their token is replaced."""

import base64
import json
import subprocess
import time
from pathlib import Path

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT

from .tokens import SHOP, JsonHandler, TokenTest

INSTANCE = ("--preset", "instance", "--app", "shop", "--srv", "shop/web1", "--elect")


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def openssl(*arguments: object, data: bytes = b"") -> bytes:
    return subprocess.run(["openssl", *arguments], input=data, check=True, capture_output=True).stdout


class UnreadableNode(JsonHandler):
    """Keeps a command from reading what its write has done."""

    def do_GET(self):
        self.respond(403, {"type": "urn:nesoi:problem:forbidden"})


@needs("long")
class TokenRenewal(TokenTest):
    def mount(self, version: str, token: str) -> Path:
        """Replaces the file of a token as Kubernetes does."""
        (self.folder / version).mkdir()
        self.write(f"{version}/token", token)
        (self.folder / "..data_tmp").symlink_to(version)
        (self.folder / "..data_tmp").rename(self.folder / "..data")
        if not (self.folder / "token").is_symlink():
            (self.folder / "token").symlink_to("..data/token")
        return self.folder / "token"

    def start_clients(self, token: str) -> None:
        options = ["--token-file", self.mount("first", token)]
        self.instance = self.start_client(self.node, *options, "run", "--app", f"shop={self.folder / 'file'}",
                                          "--srv", "shop/web1", "--elect", "--", "sleep", "3600")
        self.watch = self.start_client(self.node, *options, "watch", SHOP)
        self.instance.await_output("This instance is the master")
        self.watch.await_output('"config": 1')

    def assert_no_gap(self, config: int) -> None:
        self.node.put(SHOP, {"config": config})
        self.watch.await_output(f'"config": {config}')
        eventually("the file has changed", lambda: json.loads((self.folder / "file").read_text()) == config, LIMIT)
        self.assertEqual(self.node.alive_hosts(), ["web1"])
        for client in (self.instance, self.watch):
            self.assertNotRegex(client.output(), "No node|token|no longer")

    def test_clients_change_to_a_new_file_when_the_old_token_ends(self):
        self.start_clients(self.create("old", *INSTANCE).read_text())
        self.mount("second", self.create("new", *INSTANCE).read_text())
        self.expect(0, "token", "revoke", "old")
        self.assert_no_gap(2)

    def test_clients_do_not_notice_a_rotation(self):
        self.start_clients(self.create("shop", *INSTANCE).read_text())
        secret = self.expect(0, "token", "rotate", "shop").stdout
        self.assert_no_gap(2)
        self.mount("second", secret)
        self.assert_no_gap(3)

    @needs("openssl")
    def test_an_instance_that_has_only_jwts_outlives_the_first_one(self):
        key = self.write("issuer.key", openssl("genrsa", "2048").decode())
        modulus = bytes.fromhex(openssl("rsa", "-in", key, "-noout", "-modulus").decode().partition("=")[2])
        keys = self.write("keys", json.dumps({"keys": [{"kty": "RSA", "n": encode(modulus), "e": "AQAB"}]}))
        self.create("pods", "--preset", "instance", "--app", "shop", "--srv", "shop/{/pod/name}", "--elect",
                    "--issuer", "https://127.0.0.1:9", "--jwks", keys, "--claim", "ready=true")

        def make_jwt(lifetime: int) -> str:
            claims = {"iss": "https://127.0.0.1:9", "aud": "nesoi", "sub": "web", "exp": int(time.time()) + lifetime,
                      "ready": True, "pod": {"name": "web1"}, "padding": 11000 * "x"}
            signed = ".".join(encode(json.dumps(part).encode()) for part in ({"alg": "RS256"}, claims))
            return signed + "." + encode(openssl("dgst", "-sha256", "-sign", key, data=signed.encode()))

        first, second = self.write("first.jwt", make_jwt(15)), make_jwt(3600)
        self.start_clients(first.read_text())
        token = self.mount("second", second)
        eventually("the first JWT has expired",
                   lambda: self.call(self.node, "whoami", "--token-file", first).returncode == 1, LIMIT)
        self.assert_no_gap(2)
        self.assertIn("no write permission", self.expect(1, "delete", "/srv/shop/web2", token=token).stderr)

    def test_a_refused_write_is_repeated_with_a_new_token_of_16_kib(self):
        token, large = self.write("token", "ey.old.jwt"), "ey.new.".ljust(16384, "x")
        seen = []

        class Node(UnreadableNode):
            def do_DELETE(self):
                seen.append(self.headers["Authorization"].removeprefix("Bearer "))
                token.write_text(large)
                self.respond(401, {"type": "urn:nesoi:problem:unauthorized", "detail": "The JWT has expired."})

        result = self.call(None, "--node", self.serve(Node), "--token-file", token, "delete", "/srv/shop/web1")
        self.assertEqual((result.returncode, seen), (1, ["ey.old.jwt", large]))
        self.assertEqual(result.stderr, f"nesoi: The JWT has expired. The token is from line 1 of {token}.\n")

    def test_a_token_that_all_nodes_refuse_is_then_sent_to_only_one(self):
        ports = []

        class Node(JsonHandler):
            def do_PUT(self):
                self.read_body()
                ports.append(self.server.server_port)
                self.respond(401, {"detail": "This token has expired."})

        self.start_client(None, "--node", f"{self.serve(Node)},{self.serve(Node)}", "--token-file",
                          self.write("token", "ey.old.jwt"), "run", "--srv", "shop/web1", "--ttl", 2, "--", "sleep", 99)
        eventually("it has tried several times", lambda: len(ports) >= 5)
        self.assertEqual((len(set(ports[:2])), len(set(ports[2:5]))), (2, 1))

    def test_a_write_that_may_have_been_stored_counts_as_repeated(self):
        for first in 403, 503:
            responses = [(first, {"type": "urn:nesoi:problem:token-changed"}),
                         (404, {"type": "urn:nesoi:problem:not-found"})]

            class Node(UnreadableNode):
                def do_DELETE(self):
                    self.respond(*responses.pop(0))

            result = self.call(None, "--node", self.serve(Node), "delete", "/srv/shop/web1")
            self.assertEqual((result.returncode, responses), (1, []), result.stderr)
            self.assertEqual("may have been stored" in result.stderr, first == 403)

    def test_a_request_waits_briefly_for_the_keys_of_an_issuer(self):
        statuses = [503, 503, 200]

        class Node(JsonHandler):
            def do_GET(self):
                self.respond(statuses.pop(0) if statuses else 503, {"type": "urn:nesoi:problem:issuer-keys"})

        url = self.serve(Node)
        for code in (0, 3):
            self.assertEqual(self.call(None, "--node", url, "get", SHOP).returncode, code)

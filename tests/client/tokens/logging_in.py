# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi login, with the OpenID provider of the npm package oidc-provider."""

import http.server
import json
import re
import ssl
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Client, clean_environment, free_port
from support.programs.provider import confirm_code, provider_command

from .contexts import ContextTest
from .tokens import SHOP, JsonHandler


@needs("nodejs", "oidc-provider", "openssl")
class LoggingIn(ContextTest):
    def setUp(self):
        super().setUp()
        self.certificate, self.key = self.folder / "issuer.pem", self.folder / "issuer.key"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
                        "-nodes", "-subj", "/CN=issuer", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", self.key,
                        "-out", self.certificate], check=True, capture_output=True)
        self.port = free_port()
        self.issuer = f"https://127.0.0.1:{self.port}"
        self.options = ["--issuer", self.issuer, "--issuer-ca", self.certificate]
        self.user(0, "context", "set", "prod", "--node", self.node.url)
        self.user(0, "context", "use", "prod")

    def start_provider(self, lifetime: int = 3600) -> Client:
        provider = Client(provider_command(self.port, self.certificate, self.key, lifetime),
                          self.folder / "issuer.log", clean_environment())
        self.addCleanup(provider.kill)
        provider.await_output("listening")
        return provider

    def trust_provider(self) -> None:
        self.create("ops", "--allow", "/=write", *self.options, "--claim", "groups=ops", "--subject-claim", "email")

    def log_in(self, code: int, name: str | None, *options: object) -> str:
        """Signs in as this person, or aborts without a name. Returns the output of nesoi."""
        client = self.start_client(None, "login", *options, environment=self.environment)
        client.await_output("confirm the code")
        confirm_code(re.search(r"open (\S+)", client.output())[1], self.certificate, name)
        self.assertEqual(client.exit_code(), code, client.output())
        return client.output()

    def saved(self) -> dict:
        return json.loads(self.settings.read_text())["contexts"]["prod"]

    def make_renewal_due(self) -> None:
        self.settings.write_text(re.sub(r'"renew_at": \d+', '"renew_at": 1', self.settings.read_text()))

    def test_a_person_signs_in_and_the_history_names_her(self):
        self.start_provider()
        self.trust_provider()
        output = self.log_in(0, "alice", *self.options)
        self.assertIn("signed in to prod as alice@example.org, with the token ops", output)
        self.assertRegex(self.user(0, "whoami").stdout, r"Subject: +alice@example.org\n")
        self.user(0, "put", f"{SHOP}/config", text="2")
        self.assertIn("ops/alice@example.org", self.user(0, "history", SHOP).stdout)
        output += self.user(0, "context", "list").stdout
        for secret in ("id_token", "refresh_token"):
            self.assertNotIn(self.saved()[secret], output)
        other, received = self.start_recorder()
        self.user(0, "whoami", "--node", other)
        self.assertEqual(received, [None])

        self.assertIn("access_denied", self.log_in(1, None))
        self.assertEqual(self.caller(), "ops")
        self.assertIn("Ask an administrator for a token", self.log_in(1, "bob"))

    def test_the_context_remembers_a_client_secret_and_the_chosen_token(self):
        provider = self.start_provider()
        for name in "first", "second":
            self.create(name, "--allow", "/=read", *self.options, "--audience", "private", "--claim", "groups=ops")
        options = [*self.options, "--client-id", "private"]
        self.assertIn("--client-secret-file", self.user(1, "login", *options).stderr)
        self.log_in(0, "alice", *options, "--client-secret-file", self.write("secret", "#a b&c+\r\n"),
                    "--token-name", "second")
        self.make_renewal_due()
        self.assertRegex(self.user(0, "whoami").stdout, r"(?s)Token: +second\n.*Other tokens: +first ")
        provider.await_output("granted refresh_token")
        self.assertEqual((self.caller("--token-name", ""), self.caller(NESOI_TOKEN_NAME="first")), ("first", "first"))
        self.user(2, "whoami", "--token-name", "a\nb")

    def test_concurrent_commands_use_a_refresh_token_only_once(self):
        provider = self.start_provider()
        self.trust_provider()
        self.log_in(0, "alice", *self.options)
        for count in (1, 2, 3):
            earlier = self.saved()["refresh_token"]
            self.make_renewal_due()
            with ThreadPoolExecutor(8) as pool:
                self.assertEqual(set(pool.map(lambda _: self.caller(), range(8))), {"ops"})
            self.assertNotEqual(self.saved()["refresh_token"], earlier)
            self.assertEqual(provider.output().count("granted refresh_token"), count)
        self.assertNotIn("revoked", provider.output())

    def test_a_long_command_outlives_its_id_tokens(self):
        provider = self.start_provider(lifetime=4)
        self.trust_provider()
        self.log_in(0, "alice", *self.options)
        watch = self.start_client(None, "watch", SHOP, environment=self.environment)
        watch.await_output('"config": 1')
        eventually("the token is renewed twice", lambda: provider.output().count("granted refresh") >= 2, LIMIT)
        self.node.put(SHOP, {"config": 2})
        watch.await_output('"config": 2')
        self.assertNotIn("nesoi:", watch.output())

    def test_a_login_survives_an_outage_of_the_issuer_but_not_the_end_of_its_session(self):
        provider = self.start_provider()
        self.trust_provider()
        self.log_in(0, "alice", *self.options)
        provider.kill()
        self.make_renewal_due()
        self.assertEqual(self.caller(), "ops")
        self.assertIn("refresh_token", self.saved())
        self.start_provider()  # It has forgotten the session.
        self.expect(0, "token", "revoke", "ops")
        self.assertRegex(self.user(1, "whoami").stderr, "invalid_grant.*run `nesoi login --context prod`")
        self.assertNotIn("refresh_token", self.saved())

    def test_a_long_command_takes_no_token_of_a_context_that_has_moved_to_other_nodes(self):
        other, received = self.start_recorder()

        def save(node: str, token: str) -> None:
            self.settings.write_text(json.dumps({"contexts": {"prod": {"nodes": [node], "id_token": token}}}))

        save(other, "first")
        self.start_client(None, "--context", "prod", "watch", "/srv", environment=self.environment)
        eventually("the token is used", lambda: "Bearer first" in received, LIMIT)
        save(other, "second")
        eventually("the new token is used", lambda: "Bearer second" in received, LIMIT)
        save(self.node.url, "third")
        count = len(received)
        eventually("more requests arrive", lambda: len(received) >= count + 2, LIMIT)
        self.assertEqual(received[-1], "Bearer second")

    def test_wrong_options_say_what_to_do(self):
        self.start_provider()
        for code, options, advice in (
            (2, ["--node", self.node.url, *self.options], "nesoi context set"),
            (2, [], "--issuer https://"),
            (2, ["--issuer", self.issuer.replace("https", "http")], "with HTTPS"),
            (1, ["--issuer", self.issuer], "use --issuer-ca"),
            (1, ["--issuer", self.issuer + "/", *self.options[2:]], "calls itself"),
            (1, ["--issuer", self.issuer + "/other", *self.options[2:]], "Check --issuer"),
            (1, [*self.options, "--client-id", "other"], "Check --client-id"),
        ):
            with self.subTest(options=options):
                self.assertIn(advice, self.user(code, "login", *options).stderr)

    def test_unusable_responses_of_an_issuer_are_refused(self):
        usable = {"issuer": self.issuer, "device_authorization_endpoint": self.issuer + "/device",
                  "token_endpoint": self.issuer + "/token", "device_code": "a", "user_code": "b", "interval": 1,
                  "verification_uri": self.issuer, "expires_in": 600}
        changes, errors, times = {}, [], []

        class Issuer(JsonHandler):
            def do_GET(self):
                self.read_body()
                if self.path == "/token":
                    times.append(time.monotonic())
                    if errors:
                        return self.respond(400, {"error": errors.pop(0)})
                self.respond(200, usable | changes)

            do_POST = do_GET

        server = http.server.HTTPServer(("127.0.0.1", self.port), Issuer)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.certificate, self.key)
        server.socket = context.wrap_socket(server.socket, server_side=True)
        server.handle_error = lambda *_: None  # The client closes the connection of a response that is too large.
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        threading.Thread(target=server.serve_forever).start()
        plain = f"http://127.0.0.1:{free_port()}"
        for changes, errors, cause in (
            ({"padding": 300_000 * "x"}, [], "too large"),
            ({"device_authorization_endpoint": None}, [], "does not offer the device flow"),
            ({"device_authorization_endpoint": plain}, [], "must use HTTPS"),
            ({"token_endpoint": plain}, [], "must use HTTPS"),
            ({"verification_uri": plain}, [], "no page with HTTPS"),
            ({"id_token": "e30.eyJleHAiOjF9.\r\nOrigin: x"}, [], "no ID token"),
            ({"expires_in": 1}, ["authorization_pending"], "has expired"),
            ({}, ["slow_down", "expired_token"], "expired_token"),
        ):
            with self.subTest(cause=cause):
                self.assertIn(cause, self.user(1, "login", *self.options).stderr)
        self.assertGreaterEqual(times[-1] - times[-2], 6)
        self.assertEqual(self.saved(), {"nodes": [self.node.url]})

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Signing in to the web page: with a token, and at a real OpenID provider."""

import json
import urllib.parse

from support.jwts import openssl
from support.needs import needs
from support.patience import eventually
from support.processes import Client, clean_environment, free_port
from support.programs.provider import provider_command

from .writing import SERVICE, OneWriteTest

FORM = "Sign in to Nesoi"


class SignInTest(OneWriteTest):
    def stored(self) -> dict[str, str]:
        """Returns what the tab keeps. Nothing may outlast the tab."""
        self.assertEqual(self.browser.run("return localStorage.length"), 0)
        return self.browser.run("return {...sessionStorage}")

    def visited(self) -> list[str]:
        """Returns the node's addresses in the history of the tab."""
        entries = self.browser.driver.execute_cdp_cmd("Page.getNavigationHistory", {})["entries"]
        return [entry["url"] for entry in entries if entry["url"].startswith(self.node.url)]

    def assert_signed_out(self, message: str = FORM) -> None:
        self.browser.await_text(FORM)
        self.browser.await_text(message)
        self.assertNotIn("web1", self.browser.text())
        self.assertEqual(self.stored(), {})


class SignInWithToken(SignInTest):
    def setUp(self):
        super().setUp()
        self.start_nodes()
        self.add_host()
        self.token = self.add_token("carol", {"/srv/shop": "write"})

    def test_a_token_works_until_the_person_signs_out(self):
        self.browser.open(f"{self.node.url}/{SERVICE}")
        self.assert_signed_out()
        self.picture("sign-in")
        self.assertEqual(self.browser.focused(), "Token")
        self.browser.press(*self.token, "Enter")
        self.assertEqual(self.take_host_out(), "carol")
        self.assertEqual(self.visited(), [f"{self.node.url}/ui/{SERVICE}"])
        self.assertEqual(self.browser.driver.get_cookies(), [])

        self.browser.reload()
        self.browser.await_text("carol", "header")
        self.browser.click("Sign out")
        self.assert_signed_out()

    def test_a_wrong_or_revoked_token_brings_back_the_form(self):
        self.open(SERVICE)
        for wrong, message in ("nesoi_" + "0" * 40, "This token is unknown"), ("Bearer ü", "This is no token."):
            self.browser.fill("Token", wrong)
            self.browser.click("Sign in")
            self.assert_signed_out(message)
        self.sign_in(self.token)
        self.browser.click("Take out web1")
        self.send(204, "DELETE", "/tokens/carol")
        self.assert_signed_out("This token is unknown")
        self.sign_in()
        self.assertEqual(self.take_host_out(), "admin")

    def test_an_anonymous_reader_signs_in_to_write(self):
        self.node.put("/tokens/anonymous", {"allow": {"/": "read"}})
        self.open(SERVICE)
        self.browser.await_text("web1")
        self.assertEqual(self.browser.controls("Take out web1"), [])
        self.browser.click("Sign in")
        self.sign_in(self.token)
        self.assertEqual(self.take_host_out(), "carol")


@needs("nodejs", "oidc-provider")
class SignInAtProvider(SignInTest):
    def start(self, lifetime: int = 3600, scope: str = "openid email profile") -> None:
        """Starts a node and a provider, at which alice belongs to the group ops. lifetime: that of an ID token."""
        certificate, key, port = self.folder / "issuer.pem", self.folder / "issuer.key", free_port()
        openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj",
                "/CN=issuer", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate)
        self.certificates.append(certificate)
        self.issuer = f"https://127.0.0.1:{port}"
        self.trust = ["--issuer", self.issuer, "--issuer-ca", certificate, "--subject-claim", "email"]
        self.start_nodes(1, "--ui-issuer", self.issuer, "--ui-scope", scope)
        self.provider = Client(provider_command(port, certificate, key, lifetime, f"{self.node.url}/ui/"),
                               self.folder / "issuer.log", clean_environment())
        self.addCleanup(self.provider.kill)
        self.add_host()
        self.open(SERVICE)
        self.provider.await_output("listening")
        self.run_nesoi("token", "create", "ops", "--allow", "/srv/shop=write", "--claim", "groups=ops", *self.trust)

    def go_to_provider(self) -> None:
        self.browser.click(f"Sign in with {self.issuer.removeprefix('https://')}")
        self.browser.wait("the provider asks for a name",
                          lambda: self.browser.run("return document.activeElement?.name") == "login")

    def sign_in_as(self, name: str) -> None:
        self.go_to_provider()
        self.browser.press(*name, "Tab", "x", "Enter")
        self.browser.click("Continue")
        self.browser.wait("the provider returns", lambda: self.browser.url.startswith(self.node.url))

    def kept(self, name: str) -> dict:
        return json.loads(self.stored()[f"nesoi /ui/ {name}"])

    def test_a_person_returns_to_her_link_and_the_history_names_her(self):
        self.start()
        self.browser.await_text("Sign in with")
        self.picture("sign-in-with-provider")
        self.sign_in_as("alice")
        self.assertEqual(self.take_host_out(), "ops/alice@example.org")
        self.assertEqual(set(self.visited()), {f"{self.node.url}/ui/{SERVICE}"})
        self.assertEqual(list(self.stored()), ["nesoi /ui/ session"])
        # Cookies ignore the port, so those of the provider also count for the node.
        self.assertEqual([cookie for cookie in self.browser.driver.get_cookies()
                          if not cookie["name"].startswith("_session")], [])
        self.browser.click("Sign out")
        self.assert_signed_out()

    def test_refusals_say_why(self):
        self.start()
        self.go_to_provider()
        self.browser.click("Cancel")
        self.assert_signed_out("The provider has refused the sign-in: End-User aborted interaction")
        self.assertEqual(self.browser.url, f"{self.node.url}/ui/{SERVICE}")

        self.sign_in_as("bob")  # No token accepts him.
        self.assert_signed_out("JWT")

    def test_a_response_that_this_tab_has_not_asked_for_is_not_used(self):
        self.start()

        def assert_refused(**response: str) -> None:
            self.browser.open(f"{self.node.url}/ui/?{urllib.parse.urlencode({'code': 'planted'} | response)}")
            self.assert_signed_out("This sign-in did not begin in this tab.")
            self.assertNotIn("planted", " ".join(self.visited()))

        def begin() -> str:
            """Returns the state of a sign-in that has begun."""
            self.go_to_provider()
            self.open()
            return self.kept("attempt")["state"]

        assert_refused(state="forged")
        state = begin()
        assert_refused(state="forged", iss=self.issuer)
        assert_refused(state=state, iss=self.issuer)  # The first response has ended the attempt.
        assert_refused(state=begin(), iss="https://other.example")

    def test_the_page_renews_its_jwt_until_the_provider_refuses(self):
        self.start(lifetime=4, scope="openid email profile offline_access")
        self.sign_in_as("alice")
        eventually("the page has renewed twice", lambda: self.provider.output().count("granted refresh_token") >= 2)
        self.assertEqual(self.take_host_out(), "ops/alice@example.org")
        self.assertNotIn("revoked", self.provider.output())

        # The provider ends the session if it gets a refresh token twice, as when a thief uses it.
        self.browser.run("""
            const {endpoint, client, token} = arguments[0];
            const body = new URLSearchParams({grant_type: 'refresh_token', client_id: client, refresh_token: token});
            await fetch(endpoint, {method: 'POST', body});""", self.kept("session")["renewal"])
        self.assert_signed_out("expired")

    def test_a_person_chooses_among_the_tokens_that_accept_her(self):
        self.start()
        self.run_nesoi("token", "create", "audit", "--allow", "/=read", "--claim", "sub=alice", *self.trust)
        self.sign_in_as("alice")
        self.browser.await_text("web1")
        self.assertEqual(self.browser.value("Act with the token"), "audit")
        self.assertEqual(self.browser.controls("Take out web1"), [])
        self.browser.choose("Act with the token", "ops")
        self.assertEqual(self.take_host_out(), "ops/alice@example.org")

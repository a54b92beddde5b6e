# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The habits of real providers, which the test's issuer imitates, and the commands of docs/operating/sign-in.md."""

import hashlib
import json
from pathlib import Path

from support.jwts import encode, openssl
from support.needs import needs, optional_module
from support.patience import eventually
from support.recipes import recipe

from .identities import READ_SHOP, IssuerTest, replace_file
from .issuer import DISCOVERY, KEYS, Handler, Issuer

yaml = optional_module("yaml")


def send_json(handler: Handler, status: int = 200, **fields: object) -> None:
    handler.respond(json.dumps(fields).encode(), status)


class Keys(IssuerTest):
    def status_with(self, issuer: Issuer, **changes: object) -> int:
        self.node.put(f"/tokens/t{issuer.port}", {"allow": READ_SHOP, "trust": issuer.trust(**changes)})
        return self.ask(self.node, issuer.jwt()).status

    def certify(self, file: str, name: str, signer: Path | None = None, address: str = "") -> Path:
        """Returns a certificate. Without an address, it is that of a CA."""
        path = self.folder / f"{file}.pem"
        options = ["-CA", signer, "-CAkey", signer.with_suffix(".key")] if signer else []
        if address:
            options += ["-addext", f"subjectAltName=IP:{address}", "-addext", "basicConstraints=CA:FALSE"]
        openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj",
                f"/CN={name}", *options, "-out", path, "-keyout", path.with_suffix(".key"))
        return path

    def test_the_chain_may_end_at_any_certificate_of_the_token(self):
        root = self.certify("root", "root")
        middle, sibling = (self.certify(file, "middle", root) for file in ("middle", "sibling"))
        own, elsewhere = self.certify("own", "id", middle, "127.0.0.1"), self.certify("far", "id", middle, "127.0.0.2")
        foreign, child = self.certify("foreign", "id", sibling, "127.0.0.1"), self.certify("kid", "c", own, "127.0.0.1")
        for status, ca, chain in (
            (200, root, [own, middle]), (200, middle, [own, middle]), (200, middle, [own]),
            (200, middle, [own, middle, root]), (200, own, [own]), (200, own, [own, middle]),
            (200, own, [own, middle, root]), (503, middle, [foreign, middle, sibling]), (503, middle, [elsewhere]),
            (503, elsewhere, [elsewhere]), (503, own, [foreign, own]), (503, own, [child, own]),
        ):
            with self.subTest(ca=ca.stem, chain=[file.stem for file in chain]):
                issuer, served = self.start_issuer(), chain[0].with_suffix(".chain")
                served.write_text("".join(file.read_text() for file in chain))
                issuer.use_certificate(served)
                self.assertEqual(self.status_with(issuer, ca=ca.read_text()), status)

    def test_only_its_own_issuer_gets_a_token_of_the_node(self):
        other, received = self.start_issuer(), set()

        def demand_token(handler: Handler) -> None:
            received.add((handler.server.issuer, handler.headers["Authorization"]))
            handler.respond(handler.document(), 200 if handler.headers["Authorization"] == "Bearer s3cret" else 401)

        self.issuer.faults = other.faults = {DISCOVERY: demand_token, KEYS: demand_token}
        self.node = self.start_with_key("--issuer-token-file", f"{self.issuer.url}={self.folder / 'bearer'}")
        replace_file(self.folder / "bearer", "s3cret\n")
        self.assertEqual((self.status_with(self.issuer), self.status_with(other)), (200, 503))
        self.assertEqual(received, {(self.issuer, None), (self.issuer, "Bearer s3cret"), (other, None)})
        eventually("the log names the setting", lambda: "needs a valid --issuer-token-file" in self.node.log())
        self.assertNotIn("s3cret", self.node.log())


class Guide(IssuerTest):
    def setUp(self):
        super().setUp()
        (self.folder / "issuer.pem").write_text(self.issuer.ca)
        self.own_issuer = f"{self.issuer.url} --issuer-ca issuer.pem"
        self.environment |= {"XDG_CONFIG_HOME": str(self.folder), "CURL_CA_BUNDLE": "issuer.pem",
                             "NESOI_NODE": self.node.url, "NESOI_CONTEXT": "prod"}
        self.shell(f"echo {self.node.token} | nesoi context set prod --node {self.node.url} --token-file -")

    def test_keycloak_may_require_pkce(self):
        started = {}

        def authorize(handler: Handler) -> None:
            started.update(handler.form)
            send_json(handler, user_code="C", verification_uri=self.issuer.url, expires_in=600, interval=1)

        def grant(handler: Handler) -> None:
            started.update(handler.form)
            send_json(handler, id_token=self.issuer.jwt(groups=["/ops"], email="alice@example.org"))

        self.issuer.faults = {"/device": authorize, "/token": grant}
        self.issuer.discovery["code_challenge_methods_supported"] = ["plain", "S256"]
        self.session(recipe("operating/sign-in.md", "Keycloak",
                            replace={"https://id.example.org/realms/acme": self.own_issuer}))
        self.assertRegex(started["code_verifier"], r"^[\w-]{43}$")
        self.assertEqual((started["code_challenge_method"], started["code_challenge"]),
                         ("S256", encode(hashlib.sha256(started["code_verifier"].encode()).digest())))

    def test_dex(self):
        self.session(recipe("operating/sign-in.md", "Dex", replace={"https://dex.example.org": self.own_issuer}))

    def test_google_has_its_own_spelling_a_secret_and_no_offline_access(self):
        def authorize(handler: Handler) -> None:
            if "offline_access" in handler.form["scope"]:
                return send_json(handler, 400, error="invalid_scope")
            send_json(handler, user_code="C", verification_url=self.issuer.url, expires_in=600, interval=1)

        def grant(handler: Handler) -> None:
            jwt = self.issuer.jwt(aud="1.apps", hd="example.org", email="alice@example.org")
            send_json(handler, id_token=jwt if handler.form["client_secret"] == "s3cret" else None)

        self.issuer.faults = {"/device": authorize, "/token": grant}
        self.environment["CLIENT"] = "1.apps"
        (self.folder / "client.secret").write_text("s3cret\n")
        self.session(recipe("operating/sign-in.md", "Google",
                            replace={"https://accounts.google.com": self.own_issuer}))

    def test_entra_id(self):
        self.environment["CLIENT"] = "4711"
        self.issuer.person = {"aud": "4711", "roles": ["ops"], "preferred_username": "alice@example.org"}
        self.session(recipe("operating/sign-in.md", "Entra ID",
                            replace={"https://login.microsoftonline.com/$TENANT/v2.0": self.own_issuer}))

    @needs("curl", "jq", "yaml")
    def test_github_actions(self):
        self.session(recipe("operating/sign-in.md", "GitHub Actions", "token create",
                            {"https://token.actions.githubusercontent.com": self.own_issuer}))
        jwt = self.issuer.jwt(repository_id="4711", ref="refs/heads/main")
        self.issuer.faults["/id?v=2&audience=nesoi"] = lambda handler: send_json(
            handler, value=jwt if handler.headers["Authorization"] == "Bearer job" else None)
        self.environment |= yaml.safe_load(recipe("operating/sign-in.md", "GitHub Actions", "id-token"))["env"]
        self.environment |= {"ACTIONS_ID_TOKEN_REQUEST_URL": f"{self.issuer.url}/id?v=2",
                             "ACTIONS_ID_TOKEN_REQUEST_TOKEN": "job"}
        self.assertIn("shop-ci", self.shell("nesoi whoami"))

    @needs("yaml")
    def test_gitlab_tells_a_branch_from_a_tag(self):
        self.session(recipe("operating/sign-in.md", "GitLab", "token create",
                            {"https://gitlab.com": self.own_issuer}))
        job = yaml.safe_load(recipe("operating/sign-in.md", "GitLab", "id_tokens"))["deploy"]
        claims = job["id_tokens"]["NESOI_TOKEN"] | {"project_id": "4711", "ref": "main", "ref_protected": "true"}
        self.assert_accepted(self.issuer.jwt(ref_type="branch", **claims))
        self.assert_refused(self.issuer.jwt(ref_type="tag", **claims), "ref_type")

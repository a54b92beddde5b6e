# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Which JWTs a node accepts, and what it says about the others."""

import hmac
import json
import time

from support.jwts import ALGORITHMS, Key, encode, openssl, without_none

from .identities import READ_SHOP, IssuerTest
from .issuer import KEYS

HOUR = 3600


class Acceptance(IssuerTest):
    def test_each_asymmetric_algorithm_works(self):
        self.issuer.keys = [Key(self.folder, algorithm) for algorithm in ALGORITHMS]
        self.assertNotIn("token", self.trust())
        for key in self.issuer.keys:
            with self.subTest(key.algorithm):
                caller = self.assert_accepted(key.sign(self.issuer.claims()))
                self.assertEqual((caller["name"], caller["subject"]), ("staff", "alice"))
        self.assertEqual(self.issuer.connections, 0)

    def test_a_key_needs_neither_an_id_nor_an_algorithm(self):
        [key] = self.issuer.keys
        key.jwk = without_none(key.jwk | {"kid": None, "alg": None, "use": None})
        self.trust()
        self.assert_accepted(key.sign(self.issuer.claims(), kid=None, typ=None))
        self.assert_refused(key.sign(self.issuer.claims(), "ES384"), "signature")  # It needs another curve.

    def test_a_jwt_may_have_several_audiences_and_hundreds_of_groups(self):
        self.trust(claims={"groups": "group-499"})
        jwt = self.issuer.jwt(aud=["other", "nesoi"], groups=[f"group-{number}" for number in range(500)])
        self.assertGreater(len(jwt), 8192)
        self.assert_accepted(jwt)

    def test_a_jwt_has_only_the_permissions_of_its_token(self):
        self.trust()
        jwt = self.issuer.jwt(allow={"/": "write"})
        self.assertEqual(self.assert_accepted(jwt)["allow"], READ_SHOP)
        self.assertEqual(self.send(200, self.node, "GET", "/app/shop", token=jwt).json()["config"], 1)
        for method, target in ("DELETE", "/app/shop"), ("GET", "/app/bank"), ("GET", "/tokens"):
            self.send(403, self.node, method, target, token=jwt)


class Refusals(IssuerTest):
    def setUp(self):
        super().setUp()
        self.key = Key(self.folder, "RS256")
        self.issuer.keys = [self.key]
        self.trust()
        self.valid = self.issuer.jwt()
        self.assert_accepted(self.valid)  # What the node remembers of it must not help a similar JWT.

    def unsigned(self, algorithm: str) -> str:
        return f"{encode({'alg': algorithm, 'kid': self.key.id})}.{encode(self.issuer.claims())}"

    def test_the_algorithm_none(self):
        for algorithm in "none", "None", "NONE":
            for signature in "", self.valid.split(".")[2]:
                with self.subTest(algorithm=algorithm, is_signed=bool(signature)):
                    self.assert_refused(f"{self.unsigned(algorithm)}.{signature}", "algorithm")

    def test_hs256_with_the_public_key_as_its_secret(self):
        der = openssl("pkey", "-pubin", "-outform", "DER", data=self.key.pem)
        text = self.unsigned("HS256")
        for secret in self.key.pem, der, json.dumps(self.key.jwk).encode(), b"":
            self.assert_refused(f"{text}.{encode(hmac.digest(secret, text.encode(), 'sha256'))}", "algorithm")

    def test_another_algorithm_than_that_of_the_key(self):
        self.assert_refused(self.key.sign(self.issuer.claims(), "PS256"))
        self.assert_refused(self.key.sign(self.issuer.claims(), alg="ES256"))

    def test_a_wrong_audience(self):
        for audience in "other", "nesoi2", "Nesoi", "", ["other"], [], None:
            with self.subTest(audience):
                self.assert_refused(self.issuer.jwt(aud=audience), "audience")

    def test_a_wrong_issuer(self):
        other = self.start_issuer()
        for issuer in other.url, f"{self.issuer.url}/", f"{self.issuer.url}/tenant", None:
            with self.subTest(issuer):
                self.assert_refused(self.issuer.jwt(iss=issuer), "issuer")
        self.assertEqual(other.connections + self.issuer.connections, 0)

    def test_a_wrong_signature(self):
        header, claims, signature = self.valid.split(".")
        forgeries = {"another key": Key(self.folder, "RS256").sign(self.issuer.claims(), kid=self.key.id),
                     "other claims": f"{header}.{encode(self.issuer.claims(more=1))}.{signature}",
                     "a part": f"{header}.{claims}.{signature[:-6]}",
                     "zeros": f"{header}.{claims}.{encode(bytes(256))}"}
        for what, jwt in forgeries.items():
            with self.subTest(what):
                self.assert_refused(jwt, "signature")
        self.assert_refused(f"{header}.{claims}.")

    def test_zeros_as_the_signature_of_an_elliptic_curve(self):
        self.issuer.keys = [Key(self.folder)]
        self.trust()
        self.assert_refused(f"{self.issuer.jwt().rpartition('.')[0]}.{encode(bytes(64))}", "signature")

    def test_the_key_of_another_token(self):
        other = Key(self.folder)
        for name, issuer in ("same-issuer", self.issuer), ("other-issuer", self.start_issuer()):
            trust = without_none(issuer.trust(claims={"sub": "bob"}, keys={"keys": [other.jwk]}, ca=None))
            self.node.put(f"/tokens/{name}", {"allow": {}, "trust": trust})
            self.assertEqual(self.assert_accepted(other.sign(issuer.claims(sub="bob")))["name"], name)
            self.assert_refused(other.sign(self.issuer.claims()))

    def test_a_wrong_time(self):
        now = int(time.time())
        self.assert_refused(self.issuer.jwt(iat=now - 2 * HOUR, exp=now - HOUR), "expired")
        self.assert_refused(self.issuer.jwt(nbf=now + HOUR, exp=now + 2 * HOUR), "not valid yet")
        for expiry in None, str(now + HOUR), True, 0, -1, -1e300:
            with self.subTest(expiry):
                self.assert_refused(self.issuer.jwt(exp=expiry))

    def test_a_critical_extension(self):
        self.assert_refused(self.key.sign(self.issuer.claims(), crit=["future"], future=1))

    def test_texts_that_only_look_like_a_jwt(self):
        header, claims, signature = self.valid.split(".")
        texts = [f"{header}.{claims}", f"{self.valid}.", f"{self.valid}.{signature}.{signature}", f"{header}..",
                 f"{header}.{claims}!.{signature}"]
        for part in encode([]), encode(None), encode(b"{"), encode(b"\xff\0"), encode(b"[" * 5000), encode({"alg": 1}):
            texts += [f"{part}.{claims}.{signature}", f"{header}.{part}.{signature}"]
        for text in texts:
            with self.subTest(text[:200]):
                self.assert_refused(text)
        self.assert_accepted(self.valid)

    def test_keys_and_addresses_in_the_header(self):
        stranger = self.start_issuer()
        [key] = stranger.keys
        # The node could verify the stranger's HTTPS, so only its own rules keep it away.
        trust = self.issuer.trust(ca=self.issuer.ca + stranger.ca)
        self.node.put("/tokens/staff", {"allow": READ_SHOP, "trust": trust})
        self.await_status(200, self.node, self.valid)
        address = stranger.url + KEYS
        for header in {"jku": address}, {"x5u": address}, {"jwk": key.jwk}:
            for key_id in self.key.id, key.id, address, None:
                with self.subTest(*header, key_id=key_id):
                    jwt = key.sign(self.issuer.claims(), kid=key_id, **header)
                    self.assertIn(self.ask(self.node, jwt).status, (401, 503))
                    self.await_status(401, self.node, jwt)  # The node may first ask the true issuer for new keys.
        self.assertEqual(stranger.connections, 0)


class Trust(IssuerTest):
    def test_an_unsafe_trust_is_not_stored(self):
        jwk = self.issuer.keys[0].jwk
        for changes in ({"audience": None}, {"audience": ""}, {"claims": None}, {"claims": {}}, {"issuer": None},
                        {"issuer": self.issuer.url.replace("https:", "http:")},
                        {"ca": None, "keys": {"keys": [{"kty": "oct", "k": encode(bytes(32))}]}},
                        {"ca": None, "keys": {"keys": [jwk | {"d": jwk["x"]}]}}):
            with self.subTest(changes):
                document = {"name": "t", "allow": READ_SHOP, "trust": without_none(self.issuer.trust(**changes))}
                self.send(400, self.node, "PUT", "/tokens/t", json.dumps(document))
        self.assertEqual((self.node.get("/tokens"), self.issuer.connections), ({}, 0))

    def test_only_an_administrator_names_an_issuer(self):
        secret = self.node.put("/tokens/writer", {"allow": {"/": "write"}})["token"]
        document = {"name": "t", "allow": READ_SHOP, "trust": self.issuer.trust()}
        self.send(403, self.node, "PUT", "/tokens/t", json.dumps(document), token=secret)
        self.assertEqual(self.issuer.connections, 0)

    def test_such_a_token_has_no_secret_to_rotate(self):
        self.trust()
        problem = self.send(409, self.node, "POST", "/tokens/staff/rotate").json()
        self.assertEqual(problem["type"], "urn:nesoi:problem:no-secret")

    def test_a_secret_ends_when_its_token_gets_a_trust(self):
        secret = self.node.put("/tokens/staff", {"allow": READ_SHOP})["token"]
        self.trust()
        self.assert_refused(secret)
        self.assert_accepted(self.issuer.jwt())

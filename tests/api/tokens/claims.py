# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""How the claims of a JWT choose a token, and fill in its rules."""

import json

from support.jwts import Key, without_none

from .identities import IssuerTest

FORBIDDEN = (401, 403)  # A node may refuse the whole JWT, or only the request.
NO_NAMES = ["*", "web*", "", "/", ".", "..", "../bank", "web1/..", "web1/../web2", "web2/", "web2\0", "web2 ", "web2?",
            "%2a", "%2e%2e", "web%32", "{sub}", 'web1": "write", "/', ["web1", "web2"], {"web2": 1}, None]


def host(path: str) -> dict:
    return {"name": path.rpartition("/")[2], "endpoints": {}}


class Matching(IssuerTest):
    def test_each_required_claim_must_match_exactly(self):
        self.trust(claims={"sub": "alice", "email_verified": True, "/org.example/team": "shop"})
        valid = {"email_verified": True, "org.example": {"team": "shop"}}
        self.assert_accepted(self.issuer.jwt(**valid))
        for changes in ({"sub": "alice2"}, {"sub": "Alice"}, {"sub": "alice\0"}, {"sub": "*"}, {"sub": None},
                        {"email_verified": False}, {"email_verified": "true"}, {"email_verified": 1},
                        {"org.example": {"team": "bank"}}, {"org.example": "shop"},
                        {"org.example": None, "/org.example/team": "shop"}):
            with self.subTest(changes):
                self.assert_refused(self.issuer.jwt(**valid | changes), "claim")

    def test_digits_match_a_number(self):
        self.trust(claims={"project": "4711"})
        self.assert_accepted(self.issuer.jwt(project=4711))
        self.assert_refused(self.issuer.jwt(project=4711.5), "claim")

    def test_a_refusal_names_the_claim_of_the_closest_token(self):
        self.trust(name="a", claims={"project": "4711"})
        self.trust(name="b", claims={"sub": "bob"})
        self.assert_refused(self.issuer.jwt(), "`sub`")

    def test_a_refusal_says_what_to_correct(self):
        self.trust(claims={"realm_access.roles": "ops"})
        self.assert_refused(self.issuer.jwt(), "`realm_access.roles` is missing")
        self.assert_refused(self.issuer.jwt(realm_access={"roles": ["ops"]}), "`/realm_access/roles`")
        self.assert_refused(self.issuer.jwt(iss=self.issuer.url + "/"), "final slash")

    def test_a_star_in_a_claim_gets_a_warning(self):
        token = {"name": "ci", "allow": {"/": "read"}, "trust": self.issuer.trust(claims={"ref": "refs/tags/*"})}
        response = self.send(201, self.node, "PUT", "/tokens/ci", json.dumps(token))
        self.assertIn("no wildcard", response.fields["Nesoi-Warning"])

    def test_a_list_means_any_of_its_values(self):
        self.trust(claims={"groups": ["ops", "sre"]})
        for groups in "ops", "sre", ["sales", "sre"]:
            self.assert_accepted(self.issuer.jwt(groups=groups))
        for groups in "sales", "ops,sre", ["sales"], [["ops"]], {"ops": True}, []:
            with self.subTest(groups):
                self.assert_refused(self.issuer.jwt(groups=groups), "claim")

    def test_the_token_with_the_most_claims_counts_and_then_the_first_by_name(self):
        jwt = self.issuer.jwt(groups=["ops"])
        for name, claims, expected in (("c", {"sub": "alice"}, "c"), ("b", {"groups": "ops"}, "b"),
                                       ("z", {"sub": "alice", "groups": "ops"}, "z"), ("a", {"sub": "alice"}, "z")):
            self.trust(name=name, claims=claims)
            self.assertEqual(self.assert_accepted(jwt)["name"], expected)

    def test_the_history_names_the_subject(self):
        for trust, author in ({}, "staff/alice"), ({"subject": "email"}, "staff/alice@example.org"):
            self.trust({"/app/shop": "write"}, **trust)
            document = json.dumps({"name": "shop", "config": author})
            self.send(200, self.node, "PUT", "/app/shop", document, token=self.issuer.jwt(email="alice@example.org"))
            self.assertEqual(self.node.get("/app/shop/history")[0]["by"], author)

    def test_a_subject_cannot_add_lines_to_the_history_or_the_log(self):
        self.trust({"/app/shop": "write"}, subject="email")
        jwt = self.issuer.jwt(email="a\nforged\x1b[2J\u202e")
        self.ask(self.node, jwt, "PUT", "/app/shop", {"name": "shop", "config": 2})
        self.assertIn(self.ask(self.node, jwt, "GET", "/app/bank").status, FORBIDDEN)
        self.assertTrue(self.node.get("/app/shop/history")[0]["by"].isprintable())
        self.assertNotRegex(self.node.log(), "\nforged|\x1b|\u202e")


class Choosing(IssuerTest):
    def choose(self, status: int, jwt: str, name: str) -> dict:
        return self.send(status, self.node, "GET", "/", fields={"Nesoi-Token-Name": name}, token=jwt).json()

    def test_a_member_of_two_groups_can_use_either_token(self):
        for name in "dev", "oncall", "sales":
            self.trust(name=name, claims={"groups": name})
        jwt = self.issuer.jwt(groups=["dev", "oncall"])
        for chosen, name, other in ("oncall", "oncall", "dev"), ("", "dev", "oncall"), ("dev", "dev", "oncall"):
            index = self.choose(200, jwt, chosen)
            self.assertEqual((index["token"]["name"], index["other_tokens"]), (name, [other]))
        for path in "/app/bank", "/leftovers":
            self.assertIn('"oncall"', self.send(403, self.node, "GET", path, token=jwt).json()["detail"])
        for name in "sales", "admin":
            self.assertIn('"dev" or "oncall"', self.choose(401, jwt, name)["detail"])
        self.node.request("DELETE", "/tokens/oncall")
        self.choose(401, jwt, "oncall")

    def test_a_narrower_token_still_restricts_its_users(self):
        self.trust({"/": "write"}, "ops", claims={"groups": ["ops", "sre"]})
        jwt = self.issuer.jwt(groups=["ops"], role="intern")
        for claims in ({"groups": "ops", "role": "intern"}, {"/groups": ["ops", "qa"], "role": "intern"},
                       {"groups": "ops"}):
            self.trust(name="interns", claims=claims)
            self.assertNotIn("other_tokens", self.choose(200, jwt, "interns"))
            self.choose(401, jwt, "ops")

    def test_the_chosen_token_must_trust_the_key(self):
        self.trust(name="a")
        jwt, self.issuer.keys = self.issuer.jwt(), [Key(self.folder)]
        self.trust(name="b")
        self.choose(401, jwt, "b")

    def test_a_default_token_that_refuses_the_jwt_names_the_others(self):
        self.trust({"/app/{team}": "read"}, "a")
        self.trust(name="b")
        self.assert_refused(self.issuer.jwt(), 'can use the token "b"')
        self.choose(200, self.issuer.jwt(), "b")


class Rules(IssuerTest):
    def setUp(self):
        super().setUp()
        self.node.put("/srv/shop/web2", host("web2"))
        self.node.put("/app/bank", {"config": "hidden"})

    def assert_forbidden(self, jwt: str, *paths: str) -> None:
        for path in paths:
            for method, document in ("GET", None), ("PUT", host(path)), ("DELETE", None):
                self.assertIn(self.ask(self.node, jwt, method, path, document).status, FORBIDDEN, f"{method} {path}")

    def test_a_claim_names_the_only_host_that_a_jwt_may_write(self):
        self.trust({"/srv/shop/{/pod/name}": "write"})
        jwts = {name: self.issuer.jwt(pod={"name": name}) for name in ("web", "web1", "web1.example.org")}
        for name, jwt in jwts.items():
            self.assertEqual(self.assert_accepted(jwt)["allow"], {f"/srv/shop/{name}": "write"})
            self.assertEqual(self.ask(self.node, jwt, "PUT", f"/srv/shop/{name}", host(name)).status, 201)
            self.assert_forbidden(jwt, *(f"/srv/shop/{other}" for other in {"web2", *jwts} - {name}))

    def test_a_claim_that_is_no_name_opens_nothing(self):
        self.trust({"/srv/shop/{pod}": "write", "/app/{pod}": "write"})
        for value in NO_NAMES:
            with self.subTest(value):
                self.assert_forbidden(self.issuer.jwt(pod=value), "/srv/shop/web2", "/srv/shop/alice", "/srv/bank/web1",
                                      "/srv/shop/web-hooks/a", "/app/bank", "/app/web2")

    def test_a_claim_for_a_host_does_not_open_the_web_hooks(self):
        for rule, value in (("/srv/shop/{pod}", "web-hooks"), ("/srv/{service}/{pod}", "web-hooks"),
                            ("/srv/shop/web-{pod}", "hooks")):
            with self.subTest(rule):
                self.trust({rule: "write"})
                self.assert_forbidden(self.issuer.jwt(service="shop", pod=value), "/srv/shop/web-hooks/a")

    def test_a_claim_does_not_override_a_none_rule(self):
        for hidden, team in ("/app/bank", "bank"), ("/app/bank*", "bank"), ("/app/bank*", "bank-eu"):
            for rule in "/app/{team}", "/app/{/team}", "/app/{_}":  # They sort before and after the other rule.
                with self.subTest(hidden=hidden, team=team, rule=rule):
                    self.trust({rule: "write", hidden: "none"})
                    self.send(200, self.node, "GET", "/app/shop", token=self.issuer.jwt(team="shop", _="shop"))
                    self.assert_forbidden(self.issuer.jwt(team=team, _=team), f"/app/{team}")

    def test_a_claim_does_not_override_a_read_rule_of_the_same_path(self):
        self.trust({"/app/{team}": "write", "/app/shop": "read"})
        self.assertIn(self.ask(self.node, self.issuer.jwt(team="shop"), "DELETE", "/app/shop").status, FORBIDDEN)

    def test_a_claim_that_is_no_name_does_not_remove_a_none_rule(self):
        self.trust({"/app": "read", "/app/{rival}": "none"})
        self.send(200, self.node, "GET", "/app/shop", token=self.issuer.jwt(rival="bank"))
        for value in "bank", *NO_NAMES:
            with self.subTest(value):
                self.assert_forbidden(self.issuer.jwt(rival=value), "/app/bank")

    def test_a_rule_whose_claim_could_choose_more_than_a_name_is_not_stored(self):
        trust = without_none(self.issuer.trust(keys=self.issuer.key_set(), ca=None))
        for rule in "/{kind}", "/to{kind}", "{kind}", "/srv/shop/{pod}*":
            with self.subTest(rule):
                document = {"name": "staff", "allow": {rule: "write"}, "trust": trust}
                self.send(400, self.node, "PUT", "/tokens/staff", json.dumps(document))

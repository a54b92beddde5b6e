# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Which JWTs are the same person, and which of them a policy's names stand for."""

import time

from support.jwts import Key
from support.needs import needs
from support.patience import eventually
from support.policies import EMERGENCY, PROPOSAL, REASON, PolicyTest
from support.rollouts import NEW, ROLLOUT, SLOW

ISSUER = "https://127.0.0.1:1"


@needs("openssl")
class People(PolicyTest):
    def setUp(self):
        super().setUp()
        self.signing_key = Key(self.folder)
        self.trust("ops", subject="email")
        self.trust("team")

    def trust(self, name: str, **changes: object) -> None:
        trust = {"issuer": ISSUER, "audience": "nesoi", "claims": {"groups": name},
                 "keys": {"keys": [self.signing_key.jwk]}}
        self.node.put(f"/tokens/{name}", {"allow": {"/app/shop": "write"}, "trust": trust | changes})

    def person(self, sub: str | None, email: str | None = None, **changes: object) -> str:
        """Returns a client for ask()."""
        claims = {"iss": ISSUER, "aud": "nesoi", "exp": int(time.time()) + 3600, "sub": sub, "email": email,
                  "groups": "ops"} | changes
        self.secrets[str(claims)] = self.signing_key.sign(claims)
        return str(claims)

    def aliases(self, sub: str, email: str) -> list[str]:
        return [self.person(sub), self.person(sub, email.title()), self.person(sub, email, groups="team")]

    def test_a_person_counts_once_and_never_for_their_own_change(self):
        self.protect(approvals=3)
        proposal = self.propose(self.person("u1", "ada@example.org"))
        for bob in self.aliases("u2", "bob@example.org"):
            self.approve(bob, proposal)
        self.approve("dev", proposal)
        eventually("the leader has rewritten the proposal", lambda: "dev" in self.node.get(PROPOSAL)["approved_by"])
        self.assertEqual(len(self.node.get(PROPOSAL)["approved_by"]), 2)
        self.node.kill()
        self.node.start()
        for ada in *self.aliases("u1", "ada@example.org"), self.person("u9", "ada@example.org"):
            self.assert_problem(self.approve(ada, proposal, 403), "forbidden", "own-proposal")
        self.assertEqual(self.propose(self.person("u1")), proposal)

        self.trust("partners", subject="email", issuer=f"{ISSUER}/other")
        self.approve(self.person("u1", "eve@example.org", groups="partners", iss=f"{ISSUER}/other"), proposal)
        self.await_record(PROPOSAL, state="started")

    def test_a_jwt_that_names_no_person_can_neither_propose_nor_approve(self):
        self.protect(approvals=1)
        nameless = self.person(None), self.person(None, "eve@example.org", email_verified=False)
        for client in nameless:
            self.ask(client, 403, "POST", ROLLOUT, NEW)
        proposal = self.propose(self.person("u1", "ada@example.org"))
        for client in nameless:
            self.assertIn("`sub`", self.approve(client, proposal, 403).json()["detail"])
        self.approve(self.person(None, "bob@example.org"), proposal)

    def test_only_a_proven_name_matches_an_entry_for_a_person(self):
        name = "o'brien@example.org"
        self.protect(approvals=2, approvers=[f"ops/{name}", "dev"], emergency=["ops/o%27brien@example.org"])
        proposal = self.propose()
        unproven = [self.person(name), *(self.person("u2", name, email_verified=no) for no in (False, "false"))]
        for client in unproven:
            for answer in (self.approve(client, proposal, 403),
                           self.ask(client, 403, "PUT", "/app/shop/config", NEW, EMERGENCY),
                           self.ask(client, 403, "POST", f"{ROLLOUT}{SLOW}&urgent=true", NEW, REASON)):
                self.assertIn("Your name does not count", answer.json()["detail"])
        self.approve(self.person("u2", name, email_verified="true"), proposal)
        self.await_record(PROPOSAL, approved_by=["ops/o%27brien@example.org"])
        self.ask(self.person("u2", name), 200, "PUT", "/app/shop/config", NEW, EMERGENCY)

    def test_an_unproven_name_counts_only_while_the_policy_names_its_token(self):
        self.protect(approvals=2, approvers=["ops"])
        self.approve(self.person("bob"), self.propose())
        self.await_record(PROPOSAL, approved_by=["ops/bob"])
        self.protect(approvals=2, approvers=["ops/bob", "dev"], emergency=["ops"])
        self.await_record(PROPOSAL, approved_by=[])
        self.ask(self.person("bob"), 200, "PUT", "/app/shop/config", NEW, EMERGENCY)

    def test_an_approver_in_two_groups_chooses_the_token_that_the_policy_names(self):
        self.protect(approvals=1, approvers=["team/u2"])
        proposal, bob = self.propose(), self.person("u2", groups=["ops", "team"])
        for answer in self.approve(bob, proposal, 403), self.ask(bob, 403, "PUT", "/app/shop/config", NEW, EMERGENCY):
            self.assertIn('can use the token "team"', answer.json()["detail"])
        self.ask(bob, 200, "POST", f"{ROLLOUT}/approve?proposal={proposal}", fields={"Nesoi-Token-Name": "team"})
        self.await_record(PROPOSAL, state="started")

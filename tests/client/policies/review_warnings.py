# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Warnings have fields, and both the author and the approvers of a change see them."""

import json
import shlex

from support.client.changes import CONFIG, SHOP
from support.client.rollouts import NEW, OLD, ROLLOUT
from support.client.secret_commands import SecretTest
from support.patience import eventually
from support.rollouts import ask

REFUSED = "builds on a version that 1 of 1 instances have refused"


class ReviewTest(SecretTest):
    def send(self, method: str, target: str, body: object = b""):
        answer = ask(self.node.port, method, target, body if isinstance(body, bytes) else json.dumps(body).encode(),
                     {"Authorization": f"Bearer {self.node.token}"})
        self.assertLess(answer.status, 300, answer.body)
        return answer

    def warnings(self, method: str, target: str, body: object = b"") -> list[dict]:
        return json.loads(self.send(method, target, body).fields.get("Nesoi-Warning-Fields", "[]"))

    def store_refused_version(self) -> None:
        version = self.send("PUT", f"{CONFIG}?format=yaml", b"max: 900").json()["updated_at"]
        self.node.put("/srv/shop/web1", {"endpoints": {}, "nesoi_rollout": 1, "using": {SHOP: self.base},
                                         "refused": {SHOP: {"version": version, "cause": "verify", "detail": "No."}}})
        eventually("the node knows the refusal", lambda: self.warnings("POST", f"{SHOP}/check?format=yaml", NEW))


class WarningFields(ReviewTest):
    def test_each_sentence_has_a_kind_and_arguments(self):
        self.assertEqual(self.warnings("PUT", CONFIG, b"a: 1\nb: 010"),
                         [{"kind": "file", "rule": "yaml-versions", "line": 2, "index": 0}])
        policy = {"name": "p", "covers": "/app/x", "emergency": ["ann", "bob"]}
        self.assertEqual(self.warnings("PUT", "/policies/p", policy),
                         [{"kind": "unused-policy", "index": 0}, {"kind": "unknown-token", "token": "ann", "index": 1}])
        self.assertEqual([one["kind"] for one in self.warnings("DELETE", "/tokens/bob")], ["token-needed"])
        self.assertEqual(self.warnings("DELETE", "/policies/p"),
                         [{"kind": "lost-protection", "covers": "/app/x", "policy": "p", "index": 0}])


class RefusedBases(ReviewTest):
    def test_each_way_to_change_it_warns(self):
        expected = {"kind": "refused-base", "count": 1, "instances": 1, "working_version": self.base, "index": 0}
        document = {"name": "shop", "config": {"max": 1}}
        self.store_refused_version()
        batch = {"requests": [{"method": "PUT", "path": SHOP, "body": json.dumps(document)}]}
        self.assertEqual(self.send("POST", "/batch", batch).json()["responses"][0]["warning_fields"], [expected])
        for request in (("PUT", SHOP, document), ("PUT", CONFIG, NEW), ("PATCH", SHOP, {"note": 1}),
                        ("POST", ROLLOUT, NEW)):
            self.store_refused_version()
            self.assertEqual(self.warnings(*request), [expected], request)

    def test_a_retry_and_a_deletion_do_not_warn(self):
        self.store_refused_version()
        self.assertEqual(self.warnings("POST", f"{ROLLOUT}?retry=true&dry_run=true", b"max: 900"), [])
        self.assertEqual(self.warnings("DELETE", SHOP), [])

    def test_a_repair_passes_strict(self):
        self.store_refused_version()
        self.assertNotIn("Nesoi-Warning", self.send("POST", f"{SHOP}/check?format=yaml", NEW).fields)
        folder = self.folder / "apps"
        folder.mkdir()
        (folder / "shop.yml").write_bytes(NEW)
        self.assertIn(REFUSED, self.call(self.node, "diff", folder, *self.token("ci")).stderr)
        self.assertEqual(self.run_as("ci", 0, "apply", folder, "--strict").stderr.count(REFUSED), 1)
        self.assertEqual(self.warnings("PUT", CONFIG, OLD), [])

    def test_the_advised_undo_works_without_a_warning(self):
        self.store_refused_version()
        advice = self.run_as("ci", 0, "set", SHOP, "greeting=hi").stderr.partition("works: nesoi ")[2].splitlines()[0]
        self.store_refused_version()
        self.assertNotIn(REFUSED, self.run_as("ci", 0, *shlex.split(advice)).stderr)
        self.assertEqual(self.stored(), OLD)

    def test_the_author_and_the_approver_of_a_proposal_are_warned_once(self):
        self.store_refused_version()
        self.protect("--approvals", 1)
        for result in (self.run_as("ci", 0, "rollout", SHOP, self.file, "--no-wait"),
                       self.run_as("bob", 1, "approve", SHOP)):
            self.assertEqual(result.stderr.count(REFUSED), 1, result.stderr)
        advice = result.stderr.partition("works: nesoi ")[2].splitlines()[0]
        self.assertNotIn(REFUSED, self.run_as("ci", 0, *shlex.split(advice), "--no-wait").stderr)


class ApproverWarnings(ReviewTest):
    def test_each_approver_sees_what_the_author_saw(self):
        self.protect("--approvals", 2)
        self.report("web1", labels=["eu"], nesoi_unproven=True)
        self.file.write_text("max: 010")
        seen = self.run_as("ci", 0, "rollout", SHOP, self.file, "--waves", "eu,us", "--no-wait").stderr
        self.assertRegex(seen, "(?s)the site us.*web1 cannot show.*YAML 1.1")
        first = self.run_as("alice", 0, "approve", SHOP, "--yes")
        eventually("the leader has rewritten the proposal", lambda: self.proposal()["approved_by"])
        for result in first, self.run_as("bob", 1, "approve", SHOP):
            self.assertCountEqual(*([line for line in text.splitlines() if "Warning" in line]
                                    for text in (seen, result.stderr)))

    def test_an_approver_is_told_who_has_stored_a_new_password(self):
        self.report("web1")
        for name in "kept", "changed":
            self.send("PUT", f"/secrets/{name}", b"old")
        file = b"a: nesoi-secret(kept)\nb: nesoi-secret(changed)"
        self.send("PUT", CONFIG, file)
        self.protect("--approvals", 1)
        token = self.node.put("/tokens/dba", {"allow": {SHOP: "read", "/secrets": "write"}})["token"]
        dba = {"Authorization": f"Bearer {token}"}
        ask(self.node.port, "PUT", "/secrets/changed", b"new", dba)
        self.send("POST", f"{ROLLOUT}?pin=latest", file)
        self.assertIn("that dba has stored for these secrets: changed.", self.run_as("bob", 1, "approve", SHOP).stderr)
        answer = ask(self.node.port, "GET", f"{ROLLOUT}/proposal", fields=dba)
        self.assertEqual((answer.status, answer.fields["Nesoi-Warning"]), (200, None))

    def test_a_warning_about_a_secret_needs_permission_to_read_it(self):
        self.protect("--approvals", 1)
        for name, value in ("env", b"a'b\"$c #d`"), ("ini", b" a'\"\r\n#b "):
            self.send("PUT", f"/secrets/{name}", value)
            file = f"A=nesoi-secret({name})".encode()
            warning = self.send("POST", f"{ROLLOUT}?format={name}&allow_untested=true", file).fields["Nesoi-Warning"]
            self.assertEqual([one["kind"] for one in self.proposal()["warnings"]], ["no-instances"])
            self.assertNotIn(warning, self.run_as("bob", 1, "approve", SHOP).stderr)
            self.assertIn(warning, self.run_as("admin", 1, "approve", SHOP).stderr)

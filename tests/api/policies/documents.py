# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Policies as resources: their validation, their permissions, which one counts, and backups."""

import json

from support.policies import EMERGENCY, POLICY, REASON, PolicyTest

METRIC = {"name": "error ratio", "query": 'rate(errors{host=~"{{candidates}}"}[{{elapsed}}])', "limit": 0.01}
COMPLETE = {"name": "prod", "covers": "/app/shop*", "approvals": 10, "min_bake": 0.5, "max_first_step": "10%",
            "max_unavailable": 2, "max_tolerate": "0", "metric": METRIC, "approvers": ["oncall", "sso/alice"],
            "emergency": ["oncall"]}
BAD_VALUES: dict[str, list] = {
    "covers": [1, "", "*", "/app", "/app/", "/srv/shop", "/app/a*b", "/app/**", "/app/a/schema", "/app/a b", "/app/.."],
    "approvals": [-1, 11, 1.5, "1", True],
    "min_bake": [-1, "60", 604801, 1e300],
    "max_first_step": [-1, 1.5, "", "%", "101%", "ten", []],
    "max_unavailable": [0, "0%", "101%"],
    "max_tolerate": [-1, "101%", None],
    "metric": ["up", {}, {"query": "up"}, {"limit": 1}, METRIC | {"limit": "1"}, METRIC | {"query": ""},
               METRIC | {"query": "x" * 2001}, METRIC | {"query": "up{{hosts}}"}, METRIC | {"name": "a\nb"}],
    "approvers": ["oncall", [1], [""], ["on call"]],
    "emergency": ["oncall", [None]],
}


class Documents(PolicyTest):
    def test_what_was_read_can_be_written_back(self) -> None:
        stored = self.ask("admin", 201, "PUT", POLICY, COMPLETE).json()
        self.assertEqual(stored, COMPLETE | {"updated_at": stored["updated_at"]})
        self.assertEqual(self.node.get("/policies"), {"prod": stored})
        self.ask("admin", 200, "PUT", POLICY, stored)

    def test_a_probable_typo_gets_a_warning(self) -> None:
        good = {"name": "prod", "covers": "/app/shop", "approvals": 2, "approvers": ["oncall", "admin"]}
        self.assertNotIn("Nesoi-Warning", self.ask("admin", 201, "PUT", POLICY, good).fields)
        self.assertNotIn("Nesoi-Warning", self.ask("admin", 200, "PUT", POLICY, good | {"covers": "/app/*"}).fields)
        for slip, warning in (({"covers": "/app/sho"}, "protects nothing"), ({"covers": "/app/x*"}, "protects nothing"),
                              ({"emergency": ["on-call"]}, "on-call, but"), ({"approvals": 3}, "more approvals")):
            with self.subTest(slip):
                self.assertIn(warning, self.ask("admin", 200, "PUT", POLICY, good | slip).fields["Nesoi-Warning"])

    def test_a_bad_policy_is_refused_with_the_place_of_the_error(self) -> None:
        for key, values in BAD_VALUES.items():
            for value in values:
                with self.subTest(key=key, value=value):
                    answer = self.ask("admin", 400, "PUT", POLICY, COMPLETE | {key: value})
                    self.assert_problem(answer, "bad-policy")
                    self.assertEqual(answer.json()["pointer"].split("/")[1], key)
        for document, kind in ((COMPLETE | {"approval": 1}, "unknown-member"), ({"name": "prod"}, "missing-member"),
                               (COMPLETE | {"name": "test"}, "name-mismatch"), ([], "not-an-object")):
            with self.subTest(kind):
                self.assert_problem(self.ask("admin", 400, "PUT", POLICY, document), kind)
        self.assertEqual(self.node.get("/policies"), {})

    def test_two_policies_cannot_have_the_same_covers(self) -> None:
        self.protect()
        second = {"name": "second", "covers": "/app/shop*"}
        answer = self.ask("admin", 409, "PUT", "/policies/second", second)
        self.assertIn("prod", self.assert_problem(answer, "conflict"))
        self.protect(covers="/app/bank")
        self.ask("admin", 201, "PUT", "/policies/second", second)

    def test_the_longest_covers_counts(self) -> None:
        policies = {"all": "/app/*", "sh": "/app/sh*", "shops": "/app/shop*", "shop": "/app/shop", "s": "/app/s"}
        for name, covers in policies.items():
            self.node.put(f"/policies/{name}", {"covers": covers})
        for application, name in {"bank": "all", "s": "s", "sa": "all", "ship": "sh", "shop-eu": "shops"}.items():
            self.assertEqual(self.node.get(f"/app/{application}/policy")["name"], name)
        for name in ("shop", "shops", "sh", "all"):
            self.assertEqual(self.ask("auditor", 200, "GET", "/app/shop/policy").json()["name"], name)
            self.ask("admin", 204, "DELETE", f"/policies/{name}")
        self.assert_problem(self.ask("auditor", 404, "GET", "/app/shop/policy"), "not-found", "no-policy")
        self.ask("ci", 200, "PUT", "/app/shop/config", b"pool: 1\n")

    def test_only_administrators_change_policies(self) -> None:
        self.protect()
        self.add_token("writer", {"/": "write"})
        self.add_token("deputy", {"/": "write", "/tokens": "write"})
        self.ask("ci", 403, "GET", POLICY)
        self.ask("writer", 200, "GET", POLICY)
        self.ask("writer", 403, "PUT", POLICY, COMPLETE)
        self.ask("writer", 403, "DELETE", POLICY)
        self.ask("admin", 400, "PUT", "/tokens/x", {"name": "x", "allow": {"/policies": "write"}})
        self.ask("deputy", 200, "PUT", POLICY, COMPLETE)

    def test_policies_have_a_history(self) -> None:
        self.protect(approvals=1)
        self.protect(approvals=2)
        self.ask("admin", 204, "DELETE", POLICY, fields=REASON)
        versions = self.node.get(f"{POLICY}/history")
        self.assertEqual([(version["event"], version["by"]) for version in versions],
                         [("deleted", "admin"), ("replaced", "admin"), ("created", "admin")])
        self.assertEqual(self.node.get(f"{POLICY}/history/previous")["approvals"], 2)
        self.assertEqual(self.node.get("/history?limit=1"), versions[:1])
        self.assertNotIn(b"/policies", self.ask("ci", 200, "GET", "/history").body)

    def test_exports_imports_batches_and_searches_have_no_policies(self) -> None:
        self.protect()
        self.assertNotIn(POLICY, self.node.get("/export")["resources"])
        self.assertEqual(self.node.get("/search?q=covers")["resources"], [])
        self.ask("admin", 400, "POST", "/import", {"nesoi_export": 1, "resources": {POLICY: COMPLETE}})
        self.ask("admin", 400, "POST", "/batch", {"requests": [{"method": "DELETE", "path": POLICY}]})

    def test_an_open_node_protects_applications_but_has_no_approvals(self) -> None:
        self.node = self.start_node()
        self.prepare(self.node)
        self.assert_problem(self.send(self.node, 403, "PUT", POLICY, json.dumps(COMPLETE).encode()), "open-mode")
        self.protect(approvals=0)
        self.assert_problem(self.send(self.node, 409, "PUT", "/app/shop/config", b"1"), "protected", "needs-rollout")
        self.start(self.node)
        self.send(self.node, 200, "PUT", "/app/shop/config", b"1", EMERGENCY)


class Backups(PolicyTest):
    def test_a_backup_brings_a_policy_back_and_prune_keeps_a_new_one(self) -> None:
        self.protect(approvals=2)
        backup = self.back_up()
        self.ask("admin", 204, "DELETE", POLICY)
        self.node.put("/policies/new", {"covers": "/app/bank"})
        changes = self.ask("admin", 200, "POST", "/restore?prune=true", backup).json()
        self.assertEqual(changes, {POLICY: "created", "/policies/new": "kept"})
        self.assertEqual(list(self.node.get("/policies")), ["new", "prod"])
        self.assertEqual(self.node.get("/app/shop/policy")["approvals"], 2)

    def test_an_empty_cluster_gets_covered_applications_with_their_policy(self) -> None:
        self.protect(approvals=1)
        self.node.put("/app/shop-eu", {"config": 1})
        self.ask("admin", 200, "PUT", "/app/shop/config", b"pool: 1\n", EMERGENCY)
        backup, new = self.back_up(), self.start_with_key()
        self.ask("admin", 200, "POST", "/restore", backup, node=new)
        for path in ("/app", "/policies"):
            self.assertEqual(new.get(path), self.node.get(path))
        self.assertEqual([version.get("emergency") for version in new.get("/app/shop/history")], [True, None])
        self.assertEqual(self.ask("admin", 200, "POST", "/restore", backup, node=new).json(), {})
        self.ask("ci", 409, "PUT", "/app/shop/config", b"1", node=new)

    def test_an_open_node_restores_no_policy_with_approvals(self) -> None:
        self.protect(approvals=1)
        new = self.start_node()
        self.assert_problem(self.send(new, 403, "POST", "/restore", self.back_up()), "open-mode")
        self.assertEqual(new.get("/app"), {})
        self.send(new, 200, "POST", "/restore?path=/app&path=/srv", self.back_up())

    def test_a_refused_restore_writes_nothing(self) -> None:
        self.node.put("/app/bank", {"config": 1})
        backup = self.back_up()
        self.ask("admin", 204, "DELETE", "/app/bank")
        self.ask("admin", 200, "PUT", "/app/shop/config", b"pool: 1\n")
        self.protect()
        history = self.node.get("/history")
        for query in ("?dry_run=true", ""):
            answer = self.ask("admin", 409, "POST", f"/restore{query}", backup)
            self.assert_problem(answer, "protected", "needs-rollout")
        self.assertEqual(self.node.get("/history"), history)
        self.ask("admin", 200, "POST", "/restore", backup, EMERGENCY)
        self.assertEqual(self.node.get("/app/shop")["config"], {"pool": 20})
        self.assertTrue(self.node.get("/app/shop/history")[0]["emergency"])

    def test_prune_deletes_a_covered_application_only_in_an_emergency(self) -> None:
        self.protect()
        backup = self.back_up()
        for name in ("bank", "shop-eu"):
            self.node.put(f"/app/{name}", {"config": 1})
        answer = self.ask("admin", 409, "POST", "/restore?prune=true", backup)
        self.assert_problem(answer, "protected", "needs-emergency")
        self.assertEqual(list(self.node.get("/app")), ["bank", "shop", "shop-eu"])
        self.ask("admin", 200, "POST", "/restore?prune=true", backup, EMERGENCY)
        self.assertEqual(list(self.node.get("/app")), ["shop"])
        self.assertTrue(self.node.get("/app/shop-eu/history")[0]["emergency"])

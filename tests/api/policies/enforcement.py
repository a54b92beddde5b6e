# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What a policy refuses, its limits for rollouts, and emergencies. tst_protection tries each route."""

import json

from support.needs import needs
from support.patience import eventually
from support.policies import EMERGENCY, REASON, PolicyTest, export_of
from support.rollouts import NEW, OLD, ROLLOUT, SLOW, ask

FILE = "/app/shop/config"
DOCUMENT = {"name": "shop", "config": {"pool": 1}}


class Refusals(PolicyTest):
    def test_a_refusal_shows_the_command_that_works(self) -> None:
        self.protect()
        for method, target, body in (("PUT", FILE, NEW), ("PUT", FILE, OLD), ("PUT", "/app/shop", DOCUMENT),
                                     ("PATCH", "/app/shop", {"config": {"pool": 1}})):
            answer = self.ask("admin", 409, method, target, body)
            self.assertIn("nesoi rollout /app/shop", self.assert_problem(answer, "protected", "needs-rollout"))
        for method, body in (("DELETE", None), ("PATCH", {"owner": "web"}),
                             ("PUT", DOCUMENT | {"for": {"web1": {"pool": 2}}})):
            answer = self.ask("admin", 409, method, "/app/shop", body)
            self.assertIn("--emergency", self.assert_problem(answer, "protected", "needs-emergency"))
        self.assert_unchanged()

    def test_the_leader_confirms_that_an_application_is_new(self) -> None:
        self.protect()
        self.await_leader([self.node])
        created = self.ask("admin", 201, "PUT", "/app/shop-eu/config", b"1")
        self.assertEqual(created.fields["Nesoi-Decided-By"], "leader")
        self.ask("admin", 409, "PUT", "/app/shop-eu/config", b"2")

    def test_schemas_web_hooks_and_services_are_not_covered(self) -> None:
        self.protect()
        hook = {"name": "mine", "endpoint": "http://127.0.0.1:1/"}
        for path, document in (("/app/shop/schema", True), ("/app/shop/web-hooks/mine", hook)):
            self.ask("ci", 201, "PUT", path, document)
            self.ask("ci", 204, "DELETE", path)
        self.ask("admin", 204, "DELETE", "/srv/shop/web1")

    def test_a_refused_import_writes_nothing(self) -> None:
        self.protect()
        for query in ("?dry_run=true", ""):
            answer = self.ask("admin", 409, "POST", f"/import{query}", export_of({"bank": 1, "shop": 1, "zoo": 1}))
            self.assert_problem(answer, "protected", "needs-rollout")
        self.assertEqual(list(self.node.get("/app")), ["shop"])
        file = export_of({"shop-eu": 1})
        file["resources"] |= self.node.get("/export?path=/app")["resources"]
        self.assertEqual(self.ask("admin", 200, "POST", "/import", file).json(), {"/app/shop-eu": "created"})
        self.assert_unchanged()

    def test_a_batch_refuses_only_the_covered_application(self) -> None:
        self.protect()
        requests = [{"method": "PUT", "path": path, "body": json.dumps(document)}
                    for path, document in export_of({"shop": 1, "bank": 1})["resources"].items()]
        responses = self.ask("admin", 200, "POST", "/batch", {"requests": requests}).json()["responses"]
        self.assertEqual([response["status"] for response in responses], [409, 201])

    def test_a_rollout_can_be_aborted_or_pass_but_not_be_promoted_early(self) -> None:
        self.protect()
        self.start(self.node)
        for fields in (None, EMERGENCY):
            self.assert_refused(self.node, 409, "protected", f"{ROLLOUT}/promote", None, fields)
        self.ask("ci", 200, "POST", f"{ROLLOUT}/abort")
        self.assert_unchanged()
        self.start(self.node, "?bake=0&timeout=600")
        self.await_end(self.node, "promoted", follows=True)
        self.assertEqual(self.file(self.node), NEW)


class Limits(PolicyTest):
    def plan(self, query: str = "") -> dict:
        return self.ask("ci", 200, "POST", f"{ROLLOUT}?dry_run=true&{query}", NEW).json()

    def add_instances(self, service: str, count: int, **attributes: object) -> None:
        for number in range(count):
            self.register(self.node, f"/srv/{service}/more{number}", self.base, **attributes)

    def assert_limit(self, allowed: list[str], refused: list[str], option: str) -> None:
        for query in allowed:
            self.plan(query)
        for query in refused:
            for start in ("?dry_run=true&", "?"):
                self.assertIn(option, self.assert_refused(self.node, 409, "policy-violation", ROLLOUT + start + query))

    def test_options_that_are_left_out_follow_the_policy(self) -> None:
        self.add_instances("shop", 16)
        for policy, expected in (({"min_bake": 5, "max_unavailable": "50%"}, (30, "25%")),
                                 ({"min_bake": 90, "max_unavailable": "10%"}, (90, "10%")),
                                 ({"max_unavailable": 2}, (30, "2"))):
            self.protect(**policy)
            plan = self.plan()
            self.assertEqual((plan["bake"], plan["max_unavailable"]), expected)

    def test_min_bake(self) -> None:
        self.protect(min_bake=60)
        self.assert_limit(["bake=60", "bake=61"], ["bake=59.9", "bake=0"], "--bake")

    def test_max_first_step(self) -> None:
        self.add_instances("shop", 16, labels=["many"])
        self.protect(max_first_step="10%")
        self.assert_limit(["", "steps=2", "steps=10%25,100%25"], ["steps=3", "steps=15%25", "steps=100%25"], "--steps")
        self.assert_refused(self.node, 409, "policy-violation", f"{ROLLOUT}?label=many")

    def test_a_first_step_of_one_instance_is_always_allowed(self) -> None:
        self.protect(max_first_step="1%")
        self.assert_limit(["", "steps=25%25"], ["steps=2"], "--steps")

    def test_max_unavailable_is_compared_for_each_service(self) -> None:
        self.add_instances("large", 16)
        self.protect(max_unavailable="50%")
        self.assert_limit(["max_unavailable=2", "max_unavailable=50%25"],
                          ["max_unavailable=3", "max_unavailable=60%25"], "--max-unavailable")
        self.protect(max_unavailable=4)
        self.assert_limit(["max_unavailable=25%25"], ["max_unavailable=50%25"], "--max-unavailable")

    def test_max_tolerate(self) -> None:
        self.protect(max_tolerate=0)
        self.assert_limit(["", "tolerate=0", "tolerate=10%25"], ["tolerate=1", "tolerate=25%25"], "--tolerate")
        self.protect(max_tolerate="50%")
        self.assert_limit(["tolerate=2"], ["tolerate=3"], "--tolerate")

    def test_a_bad_metric_is_refused(self) -> None:
        for query in ("metric=up", "metric_limit=1", "metric_name=errors", "metric=&metric_limit=1",
                      "metric=up&metric_limit=low", "metric=up&metric_limit=nan", "metric=%7B%7Bx%7D%7D&metric_limit=1",
                      f"metric={'x' * 2001}&metric_limit=1", "allow_untested=maybe"):
            with self.subTest(query[:40]):
                self.assert_refused(self.node, 400, "bad-query", f"{ROLLOUT}?{query}")


class Emergencies(PolicyTest):
    def marks(self, name: str = "shop") -> list:
        return [version.get("emergency") for version in self.node.get(f"/app/{name}/history")]

    @needs("openssl")
    def test_only_administrators_and_named_writers_may_act(self) -> None:
        self.add_people("sso", "alice", "bob")
        self.protect(emergency=["oncall", "auditor", "sso/alice"])
        for client in ("ci", "sso/bob"):
            self.assert_problem(self.ask(client, 403, "PUT", FILE, NEW, EMERGENCY), "forbidden", "no-emergency")
        self.assert_problem(self.ask("ci", 403, "POST", "/import", export_of({"shop": 1}), EMERGENCY), "forbidden",
                            "no-emergency")
        self.assert_problem(self.ask("auditor", 403, "PUT", FILE, NEW, EMERGENCY), "forbidden")
        self.node.put("/tokens/anonymous", {"allow": {"/app/shop": "write"}})
        self.assertEqual(ask(self.node.port, "PUT", FILE, NEW, EMERGENCY).json()["subtype"], "no-emergency")
        self.assert_unchanged()
        for client in ("oncall", "sso/alice", "admin"):
            self.ask(client, 200, "PUT", FILE, f"by: {client}\n".encode(), EMERGENCY)
            version = self.node.get("/app/shop/history")[0]
            self.assertEqual((version["by"], version["reason"]), (client, REASON["Nesoi-Reason"]))

    def test_it_needs_a_reason_and_the_value_true(self) -> None:
        self.protect()
        self.assert_problem(self.ask("admin", 400, "PUT", FILE, NEW, {"Nesoi-Emergency": "true"}), "bad-reason")
        for value in ("false", "1"):
            self.assert_problem(self.ask("admin", 400, "PUT", FILE, NEW, REASON | {"Nesoi-Emergency": value}),
                                "bad-emergency")
        self.assert_unchanged()

    def test_each_kind_of_write_is_marked(self) -> None:
        self.protect(emergency=["oncall"])
        batch = {"requests": [{"method": "PUT", "path": "/app/shop", "body": json.dumps(DOCUMENT | {"config": 2})}]}
        writes = [(200, "PUT", FILE, NEW), (200, "PUT", "/app/shop", DOCUMENT),
                  (200, "PATCH", "/app/shop", {"for": {"web1": {"pool": 2}}}), (200, "POST", "/batch", batch),
                  (200, "POST", "/import", export_of({"shop": 3})), (204, "DELETE", "/app/shop", None)]
        for status, method, target, body in writes:
            self.ask("oncall", status, method, target, body, EMERGENCY)
        self.assertEqual(self.marks(), [True] * len(writes) + [None])

    def test_without_a_policy_it_leaves_no_mark(self) -> None:
        self.ask("ci", 200, "PUT", FILE, NEW, EMERGENCY)
        self.protect()
        self.node.put("/app/bank", {"config": 1})
        self.ask("admin", 200, "POST", "/import", export_of({"bank": 2, "shop": 2}), EMERGENCY)
        self.assertEqual((self.marks(), self.marks("bank")), ([True, None, None], [None, None]))

    def test_writing_the_candidate_promotes_a_rollout(self) -> None:
        self.protect()
        self.start(self.node, SLOW)
        self.ask("admin", 200, "PUT", FILE, NEW, EMERGENCY)
        self.await_end(self.node, "promoted")
        self.assertEqual(self.marks(), [True, None])

    def test_it_needs_no_majority_and_its_mark_reaches_the_other_nodes(self) -> None:
        self.protect(approvals=1, emergency=["oncall"])
        nodes = self.grow_cluster()
        leader = self.await_leader(nodes)
        self.node = self.start_with_key("--seed", f"127.0.0.1:{leader.port}", "--copies", "majority")
        self.await_leader([*nodes, self.node])
        for node in nodes:
            node.kill()
        eventually("the node is cut off", lambda: self.node.get("/cluster")["cut_off"])
        self.ask("oncall", 409, "PUT", FILE + "?copies=1", NEW)
        self.ask("oncall", 503, "PUT", FILE + "?copies=majority", NEW, EMERGENCY)
        self.ask("oncall", 200, "PUT", FILE, NEW, EMERGENCY | {"If-Match": self.base_tag})
        self.node = leader
        leader.start()
        eventually("the other node has the mark", lambda: self.marks() == [True, None])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Proposals, and their approvals and rejections."""

from concurrent.futures import ThreadPoolExecutor

from support.needs import needs
from support.patience import eventually
from support.policies import EMERGENCY, POLICY, PROPOSAL, REASON, PolicyTest
from support.rollouts import NEW, OLD, ROLLOUT, SLOW

OTHER = b"pool: 40\n"
UNTESTED = f"{SLOW}&allow_untested=true"


class ProposalTest(PolicyTest):
    def assert_waiting(self, proposal: str, *approvers: str) -> None:
        """Waits until the leader has counted exactly these approvals, and asserts that nothing has started."""
        eventually(f"{approvers} have approved", lambda: set(self.node.get(PROPOSAL)["approved_by"]) == set(approvers))
        record = self.node.get(PROPOSAL)
        self.assertEqual((record["id"], record["state"]), (proposal, "waiting"))
        self.assertCountEqual(record["approved_by"], approvers)
        self.assert_no_rollout()

    def assert_no_rollout(self) -> None:
        self.ask("admin", 404, "GET", ROLLOUT)

    def await_start(self, proposal: str, *approvers: str) -> dict:
        """Returns the rollout."""
        version = self.await_record(PROPOSAL, id=proposal, state="started")["rollout"]
        rollout = self.await_record(ROLLOUT, version=version, proposal=proposal)
        self.assertCountEqual(rollout.get("approved_by", []), approvers)
        return rollout

    def remove_instances(self) -> None:
        for name in self.node.get("/srv/shop"):
            self.ask("admin", 204, "DELETE", f"/srv/shop/{name}")


@needs("long")
class Approvals(ProposalTest):
    def test_an_approved_change_is_rolled_out_and_the_history_names_all(self) -> None:
        self.protect(approvals=1)
        answer = self.ask("ci", 202, "POST", f"{ROLLOUT}?bake=0&timeout=600&steps=2", NEW, {"Nesoi-Reason": "more"})
        self.assertEqual(answer.fields["Location"], PROPOSAL)
        expected = {"approvals": 1, "approved_by": [], "base": self.base, "base_tag": self.base_tag, "client": "ci",
                    "policy": "prod", "reason": "more", "state": "waiting"}
        self.assertEqual({key: answer.json()[key] for key in expected}, expected)
        proposal = answer.json()["id"]
        self.assert_waiting(proposal)
        self.assertEqual(self.file(self.node), OLD)

        review = self.approve("oncall", proposal).json()
        self.assertEqual((review["client"], review["proposal"], review["verdict"]), ("oncall", proposal, "approved"))
        rollout = self.await_start(proposal, "oncall")
        self.assertEqual((rollout["client"], rollout["bake"], len(rollout["steps"][0])), ("ci", 0, 2))
        self.await_end(self.node, "promoted", follows=True)
        self.assertEqual(self.file(self.node), NEW)
        version = self.node.get("/app/shop/history")[0]
        self.assertEqual((version["by"], version["approved_by"], version["reason"]), ("ci", ["oncall"], "more"))
        self.assertNotIn("emergency", version)
        self.assertGreater(len(self.node.get(f"{PROPOSAL}/history")), 1)

    def test_a_proposal_that_outlasts_its_policy_does_not_start_after_another_rollout(self) -> None:
        self.protect(approvals=1)
        proposal = self.propose()
        self.ask("admin", 204, "DELETE", POLICY)
        self.assert_problem(self.ask("dev", 409, "POST", ROLLOUT + SLOW, OTHER), "proposal-waiting")
        self.ask("ci", 201, "POST", ROLLOUT + SLOW, OTHER)
        self.await_record(PROPOSAL, id=proposal, state="superseded")

    def test_a_dry_run_proposes_nothing(self) -> None:
        self.protect(approvals=1)
        self.assertIn("steps", self.ask("ci", 200, "POST", f"{ROLLOUT}?dry_run=true", NEW).json())
        self.assert_problem(self.ask("ci", 404, "GET", PROPOSAL), "not-found", "no-proposal")
        self.assert_problem(self.approve("oncall", "0" * 32, 404), "not-found", "no-proposal")

    def test_each_writer_but_the_author_counts_once(self) -> None:
        self.protect(approvals=2)
        proposal = self.propose("admin")
        self.assert_problem(self.approve("admin", proposal, 403), "forbidden", "own-proposal")
        self.assert_problem(self.approve("auditor", proposal, 403), "forbidden", "no-approver")
        self.assert_problem(self.ask("ci", 400, "POST", f"{ROLLOUT}/approve"), "bad-query")
        self.approve("oncall", proposal)
        self.secrets["oncall"] = self.ask("admin", 200, "POST", "/tokens/oncall/rotate").json()["token"]
        self.approve("oncall", proposal)
        self.assert_waiting(proposal, "oncall")
        self.approve("dev", proposal)
        self.await_start(proposal, "dev", "oncall")
        self.assert_problem(self.approve("ci", proposal, 409), "proposal-ended")
        self.ask("ci", 409, "POST", ROLLOUT, OTHER)

    def test_a_list_of_approvers_replaces_the_writers(self) -> None:
        self.add_token("stranger", {"/app/bank": "write"})
        self.protect(approvals=1, approvers=["auditor", "ci", "stranger"])
        proposal = self.propose()
        for client, subtype in {"dev": "no-approver", "admin": "no-approver", "ci": "own-proposal",
                                "stranger": None}.items():
            self.assert_problem(self.approve(client, proposal, 403), "forbidden", subtype)
        self.approve("auditor", proposal)
        self.await_start(proposal, "auditor")

    @needs("openssl")
    def test_jwts_with_the_same_subject_are_one_identity(self) -> None:
        for token in ("sso", "ops"):
            self.add_people(token, "alice", "bob", "carol")
        self.protect(approvals=2, approvers=["sso", "ops/alice", "ops/bob"])
        proposal = self.propose("sso/alice")
        self.assert_problem(self.approve("ops/alice", proposal, 403), "forbidden", "own-proposal")
        self.assert_problem(self.approve("ops/carol", proposal, 403), "forbidden", "no-approver")
        for client in ("ops/bob", "sso/bob", "sso/carol"):
            self.approve(client, proposal)
        approvers = self.await_record(ROLLOUT, proposal=proposal)["approved_by"]
        self.assertCountEqual([name.partition("/")[2] for name in approvers], ["bob", "carol"])

    def test_anonymous_neither_proposes_nor_approves(self) -> None:
        self.protect(approvals=1)
        self.node.put("/tokens/anonymous", {"allow": {"/app/shop": "write"}})
        self.node.token = None
        self.assert_refused(self.node, 403, "forbidden", ROLLOUT)
        self.assert_refused(self.node, 403, "forbidden", f"{ROLLOUT}/approve?proposal={self.propose()}", None)

    def test_the_approval_of_a_deleted_token_does_not_count(self) -> None:
        self.protect(approvals=2)
        proposal = self.propose()
        self.approve("oncall", proposal)
        self.assert_waiting(proposal, "oncall")
        self.ask("admin", 204, "DELETE", "/tokens/oncall")
        self.approve("dev", proposal)
        self.assert_waiting(proposal, "dev")

    def test_the_approval_of_a_client_that_is_no_longer_listed_does_not_count(self) -> None:
        self.protect(approvals=2, approvers=["oncall", "dev"])
        proposal = self.propose()
        self.approve("oncall", proposal)
        self.protect(approvals=2, approvers=["dev", "auditor"])
        self.approve("dev", proposal)
        self.assert_waiting(proposal, "dev")

    def test_the_higher_number_of_approvals_counts(self) -> None:
        self.protect(approvals=2)
        proposal = self.propose()
        self.protect(approvals=1)
        self.approve("dev", proposal)
        self.assert_waiting(proposal, "dev")
        self.protect(approvals=3)
        self.approve("oncall", proposal)
        self.assert_waiting(proposal, "dev", "oncall")
        self.ask("admin", 204, "DELETE", POLICY)
        self.approve("admin", proposal)
        self.await_start(proposal, "admin", "dev", "oncall")

    def test_approvals_survive_a_restart(self) -> None:
        self.protect(approvals=2)
        proposal = self.propose()
        self.approve("oncall", proposal)
        self.node.kill()
        self.node.start()
        self.ask("ci", 409, "PUT", "/app/shop/config", NEW)
        self.assert_waiting(proposal, "oncall")
        self.approve("dev", proposal)
        self.await_start(proposal, "dev", "oncall")

    def test_concurrent_approvals_on_different_nodes_all_count(self) -> None:
        self.protect(approvals=3)
        nodes = dict(zip(("admin", "dev", "oncall"), self.grow_cluster()))
        proposal = self.propose()
        for node in nodes.values():
            self.await_record(PROPOSAL, node, id=proposal)
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda client: self.approve(client, proposal, node=nodes[client]), nodes))
        self.await_start(proposal, *nodes)


@needs("long")
class Endings(ProposalTest):
    def setUp(self) -> None:
        super().setUp()
        self.protect(approvals=2)

    def approve_fully(self, proposal: str) -> None:
        for client in ("dev", "oncall"):
            self.approve(client, proposal)

    def test_a_rejection_ends_the_proposal(self) -> None:
        proposal = self.propose()
        self.approve("dev", proposal)
        self.assert_problem(self.ask("oncall", 400, "POST", f"{ROLLOUT}/reject?proposal={proposal}"), "bad-reason")
        self.assert_problem(self.reject("auditor", proposal, 403), "forbidden", "no-approver")
        self.assertEqual(self.reject("oncall", proposal).json()["verdict"], "rejected")
        self.await_record(PROPOSAL, state="rejected", rejected_by="oncall", detail=REASON["Nesoi-Reason"])
        self.reject("oncall", proposal)
        self.assert_problem(self.approve("admin", proposal, 409), "proposal-ended")
        again = self.propose()
        self.assertNotEqual(again, proposal)
        self.approve("admin", again)
        self.assert_waiting(again, "admin")

    def test_the_author_withdraws_and_an_approver_changes_its_mind(self) -> None:
        self.protect(approvals=2, approvers=["auditor", "dev"])
        for client in ("ci", "auditor"):
            proposal = self.propose()
            self.approve("auditor", proposal)
            self.reject(client, proposal)
            self.await_record(PROPOSAL, id=proposal, state="rejected", rejected_by=client)

    def test_a_repeated_request_keeps_the_approvals(self) -> None:
        proposal = self.propose()
        self.approve("dev", proposal)
        self.assertEqual(self.propose(), proposal)
        self.assert_waiting(proposal, "dev")

    def test_only_the_author_replaces_a_proposal_and_loses_its_approvals(self) -> None:
        proposal = self.propose()
        self.assert_problem(self.ask("dev", 409, "POST", ROLLOUT + SLOW, OTHER), "proposal-waiting")
        self.approve("dev", proposal)
        for client, query, file in (("oncall", SLOW, OTHER), ("dev", f"{SLOW}&steps=4", OTHER), ("admin", SLOW, NEW)):
            replaced, proposal = proposal, self.propose("ci", query, file)
            self.assert_problem(self.approve(client, replaced, 409), "proposal-ended")
            self.approve(client, proposal)
            self.assert_waiting(proposal, client)

    def test_a_change_of_the_application_supersedes_the_proposal(self) -> None:
        proposal = self.propose()
        self.approve("dev", proposal)
        for file in (OTHER, OLD):
            self.ask("admin", 200, "PUT", "/app/shop/config", file, EMERGENCY)
        self.assert_problem(self.approve("oncall", proposal, 409), "proposal-ended")
        self.await_record(PROPOSAL, state="superseded")
        again = self.propose()
        self.approve("oncall", again)
        self.assert_waiting(again, "oncall")

    def test_a_deletion_of_the_application_deletes_the_proposal(self) -> None:
        proposal = self.propose()
        self.approve("dev", proposal)
        self.ask("admin", 204, "DELETE", "/app/shop", fields=EMERGENCY)
        eventually("the proposal is gone", lambda: self.node.request("GET", PROPOSAL)[0] == 404)
        self.approve("oncall", proposal, 404)
        self.ask("ci", 201, "PUT", "/app/shop/config?format=yaml", OLD)
        again = self.propose()
        self.approve("oncall", again)
        self.assert_waiting(again, "oncall")

    def test_it_fails_if_the_policy_has_become_stricter(self) -> None:
        proposal = self.propose()
        self.protect(approvals=2, min_bake=601)
        self.approve_fully(proposal)
        self.assertIn("--bake", self.await_record(PROPOSAL, state="failed")["detail"])
        self.assert_no_rollout()

    def test_it_fails_if_the_instances_are_gone(self) -> None:
        proposal = self.propose()
        self.remove_instances()
        self.approve_fully(proposal)
        self.assertIn("instance", self.await_record(PROPOSAL, state="failed")["detail"])
        self.assert_unchanged()

    def test_it_fails_if_it_has_a_metric_but_the_node_has_no_prometheus(self) -> None:
        self.protect(metric={"query": "up", "limit": 1})
        self.propose()
        self.assertIn("--prometheus-url", self.await_record(PROPOSAL, state="failed")["detail"])
        self.assert_no_rollout()

    def test_the_candidate_and_the_schema_must_fit_each_other(self) -> None:
        self.ask("ci", 201, "PUT", "/app/shop/schema", {"properties": {"pool": {"maximum": 30}}})
        self.assert_problem(self.ask("ci", 422, "POST", ROLLOUT, OTHER), "schema-violation")
        self.ask("ci", 404, "GET", PROPOSAL)
        proposal = self.propose()
        stricter = {"properties": {"pool": {"maximum": 20}}}
        self.assert_problem(self.ask("ci", 422, "PUT", "/app/shop/schema", stricter), "schema-violation")
        self.reject("ci", proposal)
        self.await_record(PROPOSAL, state="rejected")
        self.ask("ci", 200, "PUT", "/app/shop/schema", stricter)

    def test_a_proposal_counts_towards_the_quota_of_its_author(self) -> None:
        self.add_token("small", {"/app/shop": "write"}, quota=30_000)
        answer = self.ask("small", 507, "POST", ROLLOUT, b"pool: " + b"x" * 30_000)
        self.assert_problem(answer, "storage-full", "quota")
        proposal = self.propose("small", SLOW, b"pool: " + b"x" * 10_000)
        self.approve("dev", proposal)
        self.assert_waiting(proposal, "dev")
        self.assert_problem(self.ask("small", 507, "PUT", "/app/shop/schema", {"title": "x" * 15_000}), "storage-full",
                            "quota")


class Untested(ProposalTest):
    def test_it_needs_the_same_approvals(self) -> None:
        self.protect(approvals=1)
        self.remove_instances()
        self.assert_refused(self.node, 409, "no-instances", ROLLOUT)
        proposal = self.propose("ci", UNTESTED)
        self.assert_waiting(proposal)
        self.assert_unchanged()
        self.approve("oncall", proposal)
        self.await_record(PROPOSAL, state="stored")
        eventually("the change is stored", lambda: self.file(self.node) == NEW)
        version = self.node.get("/app/shop/history")[0]
        self.assertEqual((version["by"], version["approved_by"]), ("ci", ["oncall"]))
        self.assert_no_rollout()

    def test_without_approvals_the_leader_stores_it(self) -> None:
        self.protect(min_bake=60)
        self.remove_instances()
        self.propose("ci", UNTESTED)
        self.await_record(PROPOSAL, state="stored")
        eventually("the change is stored", lambda: self.file(self.node) == NEW)

    def test_it_has_no_effect_if_an_instance_can_try_the_change(self) -> None:
        self.protect()
        self.assert_refused(self.node, 409, "no-instances", f"{ROLLOUT}{UNTESTED}&label=missing")
        self.assertEqual(self.start(self.node, UNTESTED)["state"], "running")
        self.assert_unchanged()

    def test_an_instance_that_appears_before_the_approval_tries_the_change(self) -> None:
        self.protect(approvals=1)
        self.remove_instances()
        proposal = self.propose("ci", UNTESTED)
        self.register(self.node, "/srv/shop/late", self.base)
        self.approve("oncall", proposal)
        self.assertEqual(self.await_start(proposal, "oncall")["steps"], [["/srv/shop/late"]])
        self.assert_unchanged()

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Changes to a protected application, which Prometheus judges. See docs/internals/rollouts.md#what-the-tests-show."""

from datetime import datetime

from support.fleets import CANARY, NAMES, NEVER, QUARTER, serving
from support.needs import needs
from support.patience import eventually
from support.processes import Client
from support.recipes import program
from support.rollouts import ROLLOUT

from .protectedsetup import ProtectedTest

# The request ID is a random hexadecimal number.
HALF_FAILING = 'if ($is_check) { return 200; } if ($request_id ~ ^[0-7]) { return 500; } ' + serving("bad")
ERROR_RATIO = ('1 - sum(rate(http_requests_total{host=~"{{candidates}}",code!~"5.."}[{{elapsed}}]))'
               ' / sum(rate(http_requests_total{host=~"{{candidates}}"}[{{elapsed}}]))')
ABOVE_OTHERS = f"{ERROR_RATIO} - ({ERROR_RATIO.replace('candidates', 'others')})"
PROPOSAL = f"{ROLLOUT}/proposal"


class Approved(ProtectedTest):
    def setUp(self):
        super().setUp()
        self.set_policy("--approvals", 1, "--metric", ERROR_RATIO)

    def test_a_change_that_fails_half_of_the_requests_reaches_only_the_canary(self):
        command = self.propose(HALF_FAILING, "--bake", 20, "--timeout", NEVER)
        self.approve()
        self.await_reading("bad")
        self.kill_leader_if_wanted()
        failure = self.assert_rolled_back("shop", command, "metric")
        self.assertRegex(failure["detail"], r"^error ratio [\d.]+, limit 0\.01\.$")
        self.assertIn(failure["detail"], command.output())
        for listing in ("rollouts", "status"):
            def listed(name=listing):
                return self.call(None, name, environment=self.environment).stdout
            eventually("the cause is listed", lambda: "error ratio" in listed())
            self.assertNotIn(failure["host"], listed())
        self.assertNotIn([CANARY, "check", "500 "], self.records())

    def test_a_good_change_passes_after_a_second_identity_has_approved_it(self):
        self.assert_refused("nesoi rollout", "put", "/app/shop/config", "--format", "text")
        command = self.propose(serving("good"), "--bake", 2, "--timeout", NEVER)
        self.assert_refused("another person must approve", "approve", "/app/shop", "--yes")
        self.kill_leader_if_wanted()
        leader = self.await_leader(self.live_nodes)
        self.load.await_responses("first")
        self.assertEqual(leader.get(PROPOSAL)["state"], "waiting")
        self.assertEqual(leader.request("GET", ROLLOUT)[0], 404)
        self.assertEqual(self.count_starts("good"), {})

        self.approve()
        self.assert_promoted(command, NAMES)
        self.assertIn("Approved by oncall.", command.output())
        self.assertEqual({one["step"] for one in self.readings() if one["verdict"] == "good"}, {0, 1, 2, 3})
        newest = leader.get("/app/shop/history")[0]
        self.assertEqual((newest["by"], newest["approved_by"]), ("ci", ["oncall"]))
        self.assert_no_outage(QUARTER)

    def propose(self, text: str, *options: object) -> Client:
        command = self.start_rollout("shop", text, *options)
        command.await_output("Waiting for 1 approval: nesoi approve /app/shop")
        for node in self.nodes:
            eventually("the node has the proposal", lambda: node.request("GET", PROPOSAL)[0] == 200)
        return command

    def approve(self) -> None:
        self.run_nesoi("approve", "/app/shop", "--yes", "--token-file", self.folder / "oncall.token")

    def assert_refused(self, text: str, *arguments: object) -> None:
        result = self.call(None, *arguments, text=serving("good"), environment=self.environment)
        self.assertNotEqual(result.returncode, 0)
        self.assertIn(text, result.stderr)


class ApprovedWithKilledLeader(Approved):
    kills_leader = True


@needs("victoria-metrics")
class ApprovedWithVictoriaMetrics(Approved):
    def prometheus_command(self, file, address):
        file.write_text(file.read_text().replace(", refresh_interval: 1s", ""))
        return [program("victoria-metrics"), f"-promscrape.config={file}", "-promscrape.httpSDCheckInterval=1s",
                f"-storageDataPath={self.folder}/victoria", f"-httpListenAddr={address}"]


class Metrics(ProtectedTest):
    names = ["web.1", "web2.example.org", "webx1"]  # As a regular expression, the first one also matches the last.

    def test_a_query_compares_the_candidates_with_the_others_in_each_step(self):
        self.set_policy("--metric", ABOVE_OTHERS)
        command = self.start_rollout("shop", serving("good"), "--steps", 1, "--bake", 2, "--timeout", NEVER,
                                     "--metric", 'count(up{host=~"{{candidates}}"})', "--metric-limit", 3,
                                     "--metric-name", "hosts")
        self.assertEqual(self.assert_promoted(command, self.names)["steps"][0], ["/srv/shop/web.1"])
        good = [one for one in self.readings() if one["verdict"] == "good"]
        self.assertEqual({(one["step"], one["value"]) for one in good if one["name"] == "error ratio"},
                         {(0, 0), (1, 0), (2, 0)})
        self.assertEqual({one["value"] for one in good if one["name"] == "hosts" and one["step"] <= 1}, {1})

    def test_a_prometheus_that_dies_holds_the_step_until_the_timeout(self):
        self.set_policy("--metric", ERROR_RATIO)
        command = self.start_rollout("shop", serving("bad"), "--bake", 15, "--timeout", 15)
        self.await_reading("good")
        self.prometheus.kill()
        self.assert_rolled_back("shop", command, "no-data")
        rollout = self.leader.get(ROLLOUT)
        duration = datetime.fromisoformat(rollout["ended_at"]) - datetime.fromisoformat(rollout["version"])
        self.assertGreaterEqual(duration.total_seconds(), rollout["bake"] + rollout["timeout"])
        self.assertEqual((rollout["step"], self.readings()[-1]["verdict"]), (1, "missing"))

    def test_an_urgent_fix_arrives_without_a_failed_request_while_prometheus_is_down(self):
        self.set_policy("--metric", ERROR_RATIO, "--approvals", 1, "--min-bake", NEVER, "--emergency-by", "oncall")
        self.prometheus.kill()
        waiting = self.start_rollout("shop", serving("bad"))
        waiting.await_output("Waiting for 1 approval")
        command = self.start_rollout("shop", serving("good"), "--urgent", "--reason", "outage", "--bake", 1,
                                     "--timeout", NEVER, "--token-file", self.folder / "oncall.token")
        self.assertEqual(self.assert_promoted(command, self.names)["steps"][0], ["/srv/shop/web.1"])
        self.assert_no_outage(1)
        self.assert_exits(waiting, 1)
        eventually("the status has only the emergency", lambda: [
            (entry["type"], entry["details"]) for entry in self.leader.get("/status?path=/app/shop")["entries"]]
            == [("emergency-write", {"by": "oncall", "reason": "outage"})])

    def test_no_instance_gets_the_change_if_the_query_gives_no_number(self):
        for query, timeout, problem in (('no_such_metric{host=~"{{candidates}}"}', 3, "empty"),
                                        (f"({ERROR_RATIO}) / 0", 3, "NaN"),
                                        ("sum(rate(up", NEVER, "parse error")):
            with self.subTest(query):
                self.set_policy("--metric", query)
                command = self.start_rollout("shop", serving("good"), "--timeout", timeout)
                self.assert_exits(command, 1)
                self.assertIn(problem, command.output())
                self.assertEqual(self.leader.get(PROPOSAL)["state"], "failed")
                self.assertEqual(self.leader.request("GET", ROLLOUT)[0], 404)
        self.assertEqual(self.count_starts(""), dict.fromkeys(self.names, 1))

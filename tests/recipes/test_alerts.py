# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Tests the alert rules in packaging/prometheus with promtool, and with Prometheus in front of real nodes."""

import json
import re
import shutil
import subprocess
import urllib.parse
from typing import NamedTuple

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Node, free_port
from support.recipes import LOOPBACK, ROOT, fetch, program, recipe
from support.situations import SituationTest, addresses

RULES = ROOT / "packaging/prometheus/nesoi.rules.yml"
MINUTES = 70  # Of each series, and longer than each rule waits.

STATUS_ALERTS = {
    "floor-holding": ("NesoiFloorHolding", "Services below their floor"),
    "hosts-missing": ("NesoiHostsMissing", "Services whose hosts have not returned after a restore"),
    "service-down": ("NesoiServiceDown", "Services without a usable host"),
    "node-file-damaged": ("NesoiDataFileDamaged", "Nodes with a damaged data file"),
    "certificate-expired": ("NesoiCertificateExpired", "Expired certificates"),
    "service-unhealthy": ("NesoiServiceUnhealthy", "Services without a healthy instance"),
    "secret-destroyed": ("NesoiSecretDestroyed", "Applications with a destroyed secret"),
    "token-refused": ("NesoiTokenRefused", "Services whose tokens are refused"),
    "instances-unhealthy": ("NesoiInstancesUnhealthy", "Services with unhealthy instances"),
    "application-deleted": ("NesoiApplicationDeleted", "Deleted applications with live instances"),
    "version-reverted": ("NesoiVersionReverted", "Changes that were reverted automatically"),
    "revert-blocked": ("NesoiRevertBlocked", "Refused changes that cannot be reverted"),
    "proposal-failed": ("NesoiProposalFailed", "Proposals that could not start"),
    "policy-deleted": ("NesoiPolicyDeleted", "Recently deleted policies"),
    "backup-restored": ("NesoiBackupRestored", "Restores that may have brought back tokens or secrets"),
    "issuer-keys-missing": ("NesoiIssuerKeysMissing", "Nodes without the keys of an issuer"),
    "node-disk-slow": ("NesoiDiskSlow", "Nodes with a slow disk"),
    "name-shared": ("NesoiNameShared", "Services whose instances share a name"),
    "reload-failing": ("NesoiReloadFailing", "Services whose reloads keep failing"),
    "template-failing": ("NesoiTemplateFailing", "Services that cannot render a template"),
    "file-edited": ("NesoiFileEdited", "Services with an edited or deleted file"),
    "health-flapping": ("NesoiHealthFlapping", "Services with flapping health checks"),
    "instances-waiting": ("NesoiInstancesWaiting", "Services that wait for an application"),
    "master-lost": ("NesoiMasterLost", "Services that have lost their master"),
    "service-gone": ("NesoiServiceGone", "Services that have lost their last instance"),
    "patch-ignored": ("NesoiPatchIgnored", "Applications whose instances ignore a patch"),
    "version-refused": ("NesoiVersionRefused", "Applications with a refused version"),
    "version-outdated": ("NesoiVersionOutdated", "Applications with outdated instances"),
    "version-kept": ("NesoiVersionKept", "Applications whose instances keep a lost version"),
    "rollout-rolled-back": ("NesoiRolledBack", "Changes that were rolled back"),
    "emergency-write": ("NesoiEmergencyWrite", "Recent emergency writes"),
    "stored-untested": ("NesoiStoredUntested", "Changes that were stored untested"),
    "token-expiring": ("NesoiTokenExpiring", "Tokens that expire soon"),
    "certificate-expiring": ("NesoiCertificateExpiring", "Certificates that expire soon"),
    "link-broken": ("NesoiLinkBroken", "Clusters with broken links between nodes"),
    "voter-absent": ("NesoiVoterAbsent", "Absent voters"),
    "voters-incomplete": ("NesoiVotersIncomplete", "Incomplete lists of voters"),
    "mixed-releases": ("NesoiMixedReleases", "Unfinished upgrades"),
}


def entries(kind: str) -> str:
    return f'nesoi_status_entries{{type="{kind}"}}'


# The metrics of a node in a healthy cluster, in the notation of promtool without the number of samples.
HEALTHY = {
    "up": "1",
    "nesoi_build_info": "1",
    'nesoi_cluster_members{state="alive"}': "2",
    'nesoi_cluster_members{state="dead"}': "0",
    'nesoi_cluster_members{state="left"}': "1",
    "nesoi_cluster_cut_off": "0",
    "nesoi_cluster_has_leader": "1",
    "nesoi_cluster_is_leader": "0",
    "nesoi_cluster_compared_seconds": "60",
    "nesoi_cluster_clock_offset_seconds": "-1",
    "nesoi_storage_ready": "1",
    "nesoi_disk_free_bytes": str(512 << 20),
    "nesoi_log_file_bytes": str(256 << 20),
    "nesoi_store_used_ratio": "0.8",
    "nesoi_memory_used_ratio": "0.59",
    "nesoi_secret_versions_without_key": "0",
    "nesoi_secret_erasure_pending": "0",
    "nesoi_backup_age_seconds": "7200",
    "nesoi_backup_interval_seconds": "3600",
    'nesoi_http_refused_total{reason="too_many_connections"}': "7",
    'nesoi_http_refused_total{reason="access"}': "0+1",
    "nesoi_hook_oldest_waiting_seconds": "300",
    "nesoi_hooks_failing": "0",
    "nesoi_hosts_expired": "0",
    "nesoi_policy_bypasses_total": "7",
    "nesoi_uptime_seconds": "3600",
} | {entries(kind): "0" for kind in STATUS_ALERTS}


class Case(NamedTuple):
    """How the metrics of a cluster differ from HEALTHY, and the one alert that follows. None: it is missing."""

    alert: str | None
    leader: dict[str, str | None] = {}
    follower: dict[str, str | None] = {}
    summary: str = ""


NO_BACKUPS = {"nesoi_backup_age_seconds": None, "nesoi_backup_interval_seconds": None}
CASES = [
    Case(None),
    Case("NesoiNodeDown", {}, dict.fromkeys(HEALTHY) | {"up": "0"}, "b does not respond."),
    Case("NesoiMemberDead", *[{'nesoi_cluster_members{state="dead"}': "2"}] * 2, "Dead nodes in nesoid: 2."),
    Case("NesoiNodeCutOff", {}, {"nesoi_cluster_cut_off": "1"}, "b sees no majority, and may serve stale data."),
    Case("NesoiNoLeader", {}, {"nesoi_cluster_has_leader": "0"}, "b has no leader, so web-hooks and rollouts wait."),
    Case("NesoiSeveralLeaders", {}, {"nesoi_cluster_is_leader": "1"}, "The nodes of nesoid form 2 clusters."),
    Case("NesoiNodeBehind", {}, {"nesoi_cluster_compared_seconds": "61+60"},
         "b cannot compare its data with the other nodes, and may lack changes."),
    Case(None, {"nesoi_cluster_compared_seconds": "61+60", 'nesoi_cluster_members{state="alive"}': "1"}),
    Case("NesoiClockWrong", {}, {"nesoi_cluster_clock_offset_seconds": "-90"},
         "The clock of b differs from the cluster's time by 1m 30s."),
    Case("NesoiDiskRefusesWrites", {}, {"nesoi_storage_ready": "0"},
         "b cannot write to its data file, and serves stale data."),
    Case("NesoiDiskAlmostFull", {}, {"nesoi_disk_free_bytes": str(511 << 20)}, "The disk of b has only 511MiB left."),
    Case("NesoiStorageAlmostFull", {}, {"nesoi_store_used_ratio": "0.81"}, "b uses 81% of --max-storage."),
    Case("NesoiMemoryAlmostFull", {}, {"nesoi_memory_used_ratio": "0.61"}, "b uses 61% of its memory."),
    Case("NesoiSecretsKeyMissing", {}, {"nesoi_secret_versions_without_key": "3"},
         "b cannot decrypt some versions of secrets."),
    Case("NesoiSecretNotErased", {}, {"nesoi_secret_erasure_pending": "1"}, "b cannot erase a destroyed secret."),
    Case("NesoiBackupTooOld", {}, {"nesoi_backup_age_seconds": "7201"}, "The backups of b fail or hang."),
    Case("NesoiBackupTooOld", {}, {"nesoi_backup_age_seconds": "Inf"}, "The backups of b fail or hang."),
    Case("NesoiNoBackups", NO_BACKUPS, NO_BACKUPS, "No node of nesoid makes backups."),
    Case(None, NO_BACKUPS),
    Case("NesoiConnectionsRefused", {}, {'nesoi_http_refused_total{reason="too_many_connections"}': "0+1"},
         "b has too many connections, and refuses clients."),
    Case("NesoiWebHooksFailing", {"nesoi_hook_oldest_waiting_seconds": "301"}, {},
         "a cannot deliver the notifications of a web-hook."),
    Case("NesoiWebHooksFailing", {"nesoi_hooks_failing": "1"}, {}, "a cannot deliver the notifications of a web-hook."),
    Case("NesoiHostsExpired", {"nesoi_hosts_expired": "3"}, {"nesoi_hosts_expired": "4"},
         "Expired hosts in nesoid: 3."),
    Case(None, {}, {"nesoi_hosts_expired": "4"}),
    Case("NesoiPolicyBypassed", {}, {'nesoi_policy_bypasses_total{kind="urgent"}': "0x30 1"},
         "A policy in nesoid was bypassed in the last hour: urgent."),
    *(Case(alert, {entries(kind): "3"}, {entries(kind): "4"}, f"{subject} in nesoid: 3.")
      for kind, (alert, subject) in STATUS_ALERTS.items()),
    Case(None, {}, {entries(kind): "4" for kind in STATUS_ALERTS}),
]


def make_series(case: Case, labels: str) -> list[dict]:
    """Returns the input of promtool for a cluster of the leader a and the follower b."""
    series = []
    for instance, changes in (("a", {"nesoi_cluster_is_leader": "1"} | case.leader), ("b", case.follower)):
        for selector, values in (HEALTHY | changes).items():
            name, _, own = selector.rstrip("}").partition("{")
            if values is not None:
                values = "Inf " * MINUTES if values == "Inf" else f"{values}x{MINUTES}"
                series.append({"series": f'{name}{{{labels}, instance="{instance}", {own}}}', "values": values})
    return series


def expect_alerts(minute: int, *alerts: str) -> dict:
    """Returns a test for promtool that each of these alerts fires once, and no other one."""
    return {"expr": 'count by (alertname) (ALERTS{alertstate="firing"})', "eval_time": f"{minute}m",
            "exp_samples": [{"labels": f'{{alertname="{alert}"}}', "value": 1} for alert in alerts]}


class Rules(SituationTest):
    def setUp(self):
        super().setUp()
        parts = re.split(r"- alert: (\w+)", RULES.read_text())
        self.rules = {name: dict(re.findall(r"^ +(\w+): (.*)", text, re.MULTILINE))
                      for name, text in zip(parts[1::2], parts[2::2])}

    def promtool(self, *arguments: object) -> None:
        result = subprocess.run([program("promtool"), *arguments], capture_output=True, text=True, timeout=5 * LIMIT)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)

    def run_tests(self, tests: list[dict], every: str = "1m") -> None:
        file = self.folder / "tests.json"  # JSON is also YAML.
        tests = [{"interval": "1m"} | test for test in tests]
        file.write_text(json.dumps({"rule_files": [str(RULES)], "evaluation_interval": every, "tests": tests}))
        self.promtool("test", "rules", file)

    def severity(self, alert: str) -> str:
        return re.search(r"severity: (\w+)", self.rules[alert]["labels"])[1]

    @needs("prometheus")
    def test_the_rules_are_valid(self):
        self.promtool("check", "rules", "--lint-fatal", RULES)

    @needs("prometheus")
    def test_each_fault_fires_its_alert_and_no_other(self):
        self.assertEqual({case.alert for case in CASES} - {None} | {"NesoiNotScraped"}, set(self.rules))
        # Healthy clusters beside it must neither hide the fault nor look like further leaders.
        others = make_series(Case(None), 'job="nesoid-eu"') + make_series(Case(None), 'job="nesoid", cluster="us"')
        others.append({"series": 'up{job="nesoi", instance="web1"}', "values": f"0x{MINUTES}"})
        tests = []
        for case in CASES:
            test = {"name": str(case), "input_series": make_series(case, 'job="nesoid"') + others,
                    "promql_expr_test": [expect_alerts(0), expect_alerts(MINUTES, *filter(None, [case.alert]))]}
            if case.alert:
                rule = self.rules[case.alert]
                labels = {"job": "nesoid", "severity": self.severity(case.alert)}
                labels |= {} if "by (job" in rule["expr"] else {"instance": "b" if case.follower else "a"}
                labels |= dict(re.findall(r'(reason)="(\w+)"', rule["expr"]))
                labels |= dict(re.findall(r'(kind)="(\w+)"', " ".join(case.follower)))
                test["alert_rule_test"] = [{"alertname": case.alert, "eval_time": f"{MINUTES}m", "exp_alerts": [
                    {"exp_labels": labels,
                     "exp_annotations": {"summary": case.summary, "description": rule["description"]}}]}]
            tests.append(test)
        self.run_tests(tests, every="5m")  # Each case evaluates all rules, and only its start and end count.

    @needs("prometheus")
    def test_a_job_with_another_name_is_reported(self):
        self.run_tests([{"input_series": make_series(Case(None), 'job="registry"'),
                         "promql_expr_test": [expect_alerts(9), expect_alerts(11, "NesoiNotScraped")]}])

    @needs("prometheus")
    def test_a_restart_fires_nothing(self):
        series = [{"series": 'up{job="nesoid", instance="a"}', "values": "1 0 0 1x20"},
                  {"series": 'nesoi_cluster_cut_off{job="nesoid", instance="a"}', "values": "0 stale _ 1 0x19"},
                  {"series": 'nesoi_http_refused_total{job="nesoid", instance="a", reason="too_many_connections"}',
                   "values": "7 stale _ 0x20"}]
        self.run_tests([{"input_series": series, "promql_expr_test": [expect_alerts(minute) for minute in range(20)]}])

    @needs("prometheus")
    def test_a_bypass_before_the_first_scrape_fires_for_an_hour(self):
        series = [{"series": 'up{job="nesoid"}', "values": "1x70"},
                  {"series": 'nesoi_uptime_seconds{job="nesoid"}', "values": "5+60x70"},
                  {"series": 'nesoi_policy_bypasses_total{job="nesoid", kind="floor"}', "values": "1x70"}]
        self.run_tests([{"input_series": series,
                         "promql_expr_test": [expect_alerts(0, "NesoiPolicyBypassed"), expect_alerts(61)]}])

    def test_the_manual_lists_each_rule(self):
        page = (ROOT / "docs/reference/metrics.md").read_text("utf-8")
        self.assertCountEqual(re.findall(r"^\| `(Nesoi\w+)` \| (\w+) \| ?(\w*) \|", page, re.MULTILINE),
                              [(name, self.severity(name), rule.get("for", "")) for name, rule in self.rules.items()])

    def test_a_node_has_each_metric_and_label_of_the_rules(self):
        node = self.start_node("--backup-dir", self.folder / "backups")
        page = node.request("GET", "/metrics")[1].decode()
        used = re.findall(r"nesoi_\w+(?:\{.*?\})?", " ".join(rule["expr"] for rule in self.rules.values()))
        self.assertEqual(set(used) - HEALTHY.keys(), set())
        for selector in HEALTHY.keys() - {"up"}:
            self.assertRegex(page, rf"(?m)^{re.escape(selector.rstrip('}'))}[ {{}},]")


@needs("prometheus")
class Prometheus(SituationTest):
    def start_prometheus(self, nodes: list[Node], is_secure: bool = False) -> None:
        jobs = recipe("operating/production.md", "Set up Prometheus", "rule_files",
                      addresses(nodes) | {"/etc/prometheus/nesoi": self.folder, "15s": "1s"})
        text = jobs.partition("  - job_name: nesoi\n")[0]  # The second job discovers the instances.
        if not is_secure:  # As metrics.md says.
            text = re.sub(r"(?m)^ +(scheme|tls_config|authorization): .*\n", "", text)
        shutil.copy(RULES, self.folder)
        # The recipe has no global part. This one and the shorter interval only save time.
        (self.folder / "prometheus.yml").write_text("global: {evaluation_interval: 200ms}\n" + text)
        self.port = free_port()
        self.run_beside(program("prometheus"), "--config.file=prometheus.yml", "--storage.tsdb.path=data",
                        f"--web.listen-address={LOOPBACK}:{self.port}")

    def query(self, expression: str) -> list[dict]:
        status, body = fetch(self.port, "/api/v1/query?" + urllib.parse.urlencode({"query": expression}))
        return json.loads(body)["data"]["result"] if status == 200 else []  # It may still be starting.

    def await_nodes(self, count: int, condition: str) -> None:
        eventually(f"{count} nodes have {condition}", lambda: len(self.query(condition)) == count)

    def await_alerts(self, *expected: tuple[str, str | None]) -> None:
        """Waits until all rules were evaluated again, and only these alerts are pending or firing."""
        def read_rules() -> list[dict]:
            groups = json.loads(fetch(self.port, "/api/v1/rules")[1])["data"]["groups"]
            return [rule for group in groups for rule in group["rules"]]

        def is_as_expected() -> bool:
            rules = read_rules()
            alerts = {(rule["name"], alert["labels"].get("instance")) for rule in rules for alert in rule["alerts"]}
            return all(rule["health"] == "ok" and rule["lastEvaluation"] not in before for rule in rules) \
                and {alert for alert in alerts if alert[0] != "NesoiDiskAlmostFull"} == set(expected)  # This machine's.

        before = {rule["lastEvaluation"] for rule in read_rules()}
        self.assertTrue(before)
        eventually(f"the alerts are {expected}", is_as_expected)

    def test_only_a_fault_causes_alerts(self):
        nodes = self.start_cluster("--backup-dir", self.folder / "backups")
        self.start_prometheus(nodes)
        for live, hosts in self.situations(nodes):
            self.await_nodes(len(live), f'nesoi_store_resources{{kind="host"}} == {len(hosts)}')
            # A node that has just started counts its uptime, so this proves comparisons without differences.
            self.await_nodes(len(live), "nesoi_cluster_compared_seconds < nesoi_uptime_seconds - 1")
            down = [("NesoiNodeDown", f"{LOOPBACK}:{nodes[0].port}"), ("NesoiMemberDead", None)]
            self.await_alerts(*([] if live == nodes else down))

        nodes[1].put("/srv/shop/brief", {"endpoints": {}, "ttl": 1})
        self.await_alerts(*down, ("NesoiHostsExpired", None))
        self.await_nodes(2, "nesoi_hosts_expired == 1")

        nodes[1].kill()
        self.await_alerts(*down, ("NesoiHostsExpired", None), ("NesoiNodeDown", f"{LOOPBACK}:{nodes[1].port}"),
                          ("NesoiNodeCutOff", f"{LOOPBACK}:{nodes[2].port}"))

    @needs("openssl")
    def test_a_token_and_https_work(self):
        node, *down = nodes = [self.start_secure_node("ca.pem"), self.new_node(), self.new_node()]
        token = node.put("/tokens/prometheus", {"allow": {"/metrics": "read"}})["token"]
        (self.folder / "nesoi.token").write_text(token)
        self.start_prometheus(nodes, is_secure=True)
        self.await_nodes(3, "up")
        self.await_alerts(("NesoiNoBackups", None), *[("NesoiNodeDown", f"{LOOPBACK}:{one.port}") for one in down])

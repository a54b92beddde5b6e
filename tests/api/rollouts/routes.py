# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The REST routes of rollouts. The tests write the hosts themselves, as an instance without `nesoi run` does."""

import contextlib
import http.client
import json
import queue
import sqlite3
import subprocess
import threading
import urllib.parse

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, clean_environment
from support.receiver import Receiver
from support.rollouts import NEW, OLD, REPORT, ROLLOUT, SLOW, TURNS, RoutesTest, ask


@needs("long")
class OneNode(RoutesTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_node()
        self.await_leader([self.node])

    def test_a_change_passes_all_steps_and_gets_the_reason(self) -> None:
        self.prepare(self.node, hosts=8)
        started = self.send(self.node, 201, "POST", f"{ROLLOUT}?bake=0&timeout=600", NEW,
                            {"Nesoi-Reason": "larger pool", "If-Match": self.base_tag})
        self.assertEqual((started.fields["Location"], started.fields["Nesoi-Decided-By"]), (ROLLOUT, "leader"))
        self.assertEqual([len(step) for step in started.json()["steps"]], [1, 1, 6])
        self.assertEqual(self.file(self.node), OLD)
        self.assertEqual(self.await_end(self.node, "promoted", follows=True)["step"], 3)
        self.assertEqual(self.file(self.node), NEW)
        self.assertEqual(self.node.get("/app/shop")["config"], {"pool": 30})
        self.assertEqual([(version["by"], version.get("reason")) for version in self.node.get("/app/shop/history")],
                         [("127.0.0.1", "larger pool"), ("127.0.0.1", None)])
        self.assertEqual(len(self.node.get(f"{ROLLOUT}/history")), 5)

        def log() -> str:
            return (self.folder / f"{self.node.port}.log").read_text()

        eventually("the end is logged", lambda: "is promoted" in log())
        self.assertEqual(log().count("The rollout of /app/shop"), 5, log())
        self.assertNotIn("pool", log())
        self.assertIn(b'\nnesoi_rollouts_ended_total{state="promoted"} 1\n', self.node.request("GET", "/metrics")[1])

    def test_steps_and_label_choose_the_hosts(self) -> None:
        self.prepare(self.node)
        self.assertEqual([len(step) for step in self.start(self.node, SLOW + "&steps=2,75%25")["steps"]], [2, 1, 1])
        self.send(self.node, 200, "POST", f"{ROLLOUT}/abort")
        self.register(self.node, "/srv/shop/web3", self.base, labels=["canary"])
        self.assertEqual(self.start(self.node, SLOW + "&label=canary")["steps"][0], ["/srv/shop/web3"])

    def test_abort_leaves_the_application_as_it_was(self) -> None:
        self.prepare(self.node)
        version = urllib.parse.quote(self.start(self.node)["version"])
        eventually("it is counted", lambda: b"\nnesoi_rollouts_running 1\n" in self.node.request("GET", "/metrics")[1])
        self.assert_refused(self.node, 409, "rollout-running", ROLLOUT)
        other = urllib.parse.quote(self.base)
        self.assert_refused(self.node, 409, "rollout-ended", f"{ROLLOUT}/abort?version={other}", None)
        self.assert_refused(self.node, 400, "bad-query", f"{ROLLOUT}/abort?version=", None)
        aborted = self.send(self.node, 200, "POST", f"{ROLLOUT}/abort?version={version}").json()
        self.assertEqual(aborted["state"], "aborted")
        self.assertEqual(self.send(self.node, 200, "POST", f"{ROLLOUT}/abort").json()["state"], "aborted")
        self.assert_refused(self.node, 409, "rollout-ended", f"{ROLLOUT}/promote", None)
        self.assertEqual(self.send(self.node, 200, "GET", "/app/shop").fields["ETag"], self.base_tag)

    def test_promote_skips_the_steps_and_a_late_abort_undoes_nothing(self) -> None:
        self.prepare(self.node)
        self.start(self.node)
        self.assertEqual(self.send(self.node, 202, "POST", f"{ROLLOUT}/promote").json()["state"], "promoting")
        self.await_end(self.node, "promoted")
        self.assertEqual(self.send(self.node, 202, "POST", f"{ROLLOUT}/promote").json()["state"], "promoted")
        self.assert_refused(self.node, 409, "rollout-ended", f"{ROLLOUT}/abort", None)
        self.assertEqual(self.file(self.node), NEW)

    def test_an_ordinary_write_or_deletion_ends_the_rollout(self) -> None:
        self.prepare(self.node)
        self.start(self.node)
        self.send(self.node, 200, "PUT", "/app/shop/config", b"pool: 25\n")
        self.await_end(self.node, "superseded")
        self.assertEqual(self.file(self.node), b"pool: 25\n")
        self.start(self.node)
        self.send(self.node, 204, "DELETE", "/app/shop")
        eventually("the candidate is deleted, too", lambda: self.node.request("GET", ROLLOUT)[0] == 404)
        self.send(self.node, 404, "GET", "/app/shop")

    def test_a_silent_or_a_refusing_instance_takes_the_change_back(self) -> None:
        self.prepare(self.node)

        def assert_cause(cause: str) -> None:
            failure = self.await_end(self.node, "taken-back")["failure"]
            self.assertEqual((failure["host"], failure["cause"]), ("/srv/shop/web1", cause))

        self.start(self.node, "?timeout=1")
        assert_cause("silent")
        refusal = {"version": self.start(self.node)["version"], "cause": "verify", "detail": "It has refused the file."}
        self.register(self.node, "/srv/shop/web1", self.base, refused={"/app/shop": refusal})
        assert_cause("verify")
        self.assertEqual(self.file(self.node), OLD)

    def test_old_and_dead_instances_are_named_and_not_waited_for(self) -> None:
        self.prepare(self.node, hosts=0)
        self.assert_refused(self.node, 409, "no-instances", ROLLOUT)
        self.register(self.node, "/srv/shop/old1", self.base, nesoi_rollout=None)
        self.assertIn("old1", self.assert_refused(self.node, 409, "no-instances", ROLLOUT))
        self.send(self.node, 404, "GET", ROLLOUT)
        self.register(self.node, "/srv/shop/web1", self.base)
        self.register(self.node, "/srv/shop/web2", self.base, ttl=0.1)
        eventually("web2 expires", lambda: "web2" not in self.node.alive_hosts())
        self.assertEqual(self.start(self.node, "?bake=0&timeout=600")["skipped"],
                         [{"host": "/srv/shop/old1", "cause": "old-client"},
                          {"host": "/srv/shop/web2", "cause": "dead"}])
        self.await_end(self.node, "promoted", follows=True)

    def test_a_start_is_checked_like_a_write(self) -> None:
        self.assert_refused(self.node, 404, "not-found", ROLLOUT)
        self.assert_refused(self.node, 404, "not-found", f"{ROLLOUT}/abort", None)
        self.prepare(self.node)
        self.assert_refused(self.node, 409, "no-change", ROLLOUT, OLD)
        self.assert_refused(self.node, 400, "bad-syntax", ROLLOUT, b"pool: [\n")
        self.assert_refused(self.node, 413, "body-too-large", ROLLOUT, b"# x\n" * 300_000)
        self.assert_refused(self.node, 400, "bad-reason", ROLLOUT, fields={"Nesoi-Reason": "x" * 1001})
        self.assert_refused(self.node, 412, "precondition-failed", ROLLOUT, fields={"If-Match": '"other"'})
        for query in ("format=xls", "bake=-1", "bake=soon", "timeout=0", "steps=0", "steps=200%25", "backe=600",
                      "max_unavailable=0", "max_unavailable=101%25", "tolerate=-1", "tolerate=", "dry_run=maybe"):
            self.assert_refused(self.node, 400, "bad-query", f"{ROLLOUT}?{query}")
        self.send(self.node, 201, "PUT", "/app/shop/schema", b'{"properties": {"pool": {"maximum": 25}}}')
        self.assert_refused(self.node, 422, "schema-violation", ROLLOUT)
        self.send(self.node, 405, "PUT", ROLLOUT, b"{}")
        self.send(self.node, 404, "GET", ROLLOUT)

    def test_a_dry_run_shows_the_plan_and_stores_nothing(self) -> None:
        self.prepare(self.node, hosts=1)
        self.register(self.node, "/srv/shop/web2", self.base, nesoi_turns=1, nesoi_unproven=True)
        query = "?max_unavailable=2&tolerate=10%25"
        plan = self.send(self.node, 200, "POST", f"{ROLLOUT}{query}&dry_run=true", NEW).json()
        self.send(self.node, 404, "GET", ROLLOUT)
        self.assertEqual([plan[key] for key in ("max_unavailable", "tolerate", "old_clients", "unproven")],
                         ["2", "10%", ["/srv/shop/web1"], ["/srv/shop/web2"]])
        self.assertEqual(self.send(self.node, 409, "POST", f"{ROLLOUT}?label=x", NEW).json()["subtype"], "no-label")
        started = self.start(self.node, query)
        self.assertEqual(plan | {key: started[key] for key in ("version", "updated_at")}, started)
        self.assert_refused(self.node, 409, "rollout-running", f"{ROLLOUT}?dry_run=true")

    def test_a_report_ends_a_rollout_and_leaves_the_host_alone(self) -> None:
        self.prepare(self.node)
        rollout = self.start_with_turns(self.node)
        self.assertEqual((rollout["max_unavailable"], rollout["tolerate"]), ("25%", "0"))
        self.send(self.node, 204, "DELETE", "/srv/shop/web1")
        self.send(self.node, 400, "PUT", REPORT, b"[]")
        self.send(self.node, 405, "PUT", TURNS, b"{}")
        refusal = {"cause": "check", "detail": "It is unhealthy."}
        self.node.put(REPORT, {"refused": {"/app/shop": refusal | {"version": rollout["version"]}}})
        self.assertEqual(self.await_end(self.node, "taken-back")["failure"], refusal | {"host": "/srv/shop/web1"})
        self.send(self.node, 404, "GET", "/srv/shop/web1")
        self.register(self.node, "/srv/shop/web1", self.base, nesoi_turns=1)
        self.await_turns(self.node, phase="returned")
        self.send(self.node, 404, "GET", REPORT)

    def test_abort_now_skips_the_batches_before_or_during_a_rollback(self) -> None:
        self.prepare(self.node)
        self.start_with_turns(self.node)
        self.assert_refused(self.node, 400, "bad-query", f"{ROLLOUT}/abort?now=maybe", None)
        self.assert_refused(self.node, 400, "bad-query", f"{ROLLOUT}/promote?now=true", None)
        self.assertEqual(self.send(self.node, 400, "POST", f"{ROLLOUT}/abort?now=maybe").json()["parameter"], "now")
        self.assertEqual(self.send(self.node, 400, "POST", f"{ROLLOUT}/abort?x").json()["subtype"], "unknown-parameter")
        aborted = self.send(self.node, 200, "POST", f"{ROLLOUT}/abort?now=true").json()
        self.assertEqual((aborted["state"], aborted["now"], aborted["reached"]), ("aborted", True, 1))

        version = self.start_with_turns(self.node)["version"]
        self.register(self.node, "/srv/shop/web1", version, nesoi_turns=1)
        aborted = self.send(self.node, 200, "POST", f"{ROLLOUT}/abort").json()
        self.await_turns(self.node, version=version, phase="returning")
        self.assertEqual(self.send(self.node, 200, "POST", f"{ROLLOUT}/abort?now=true").json(), aborted)
        self.assertEqual(self.node.get(TURNS)["phase"], "returned")

    def test_reports_outlast_neither_an_immediate_abort_nor_a_reaped_host(self) -> None:
        self.prepare(self.node)
        self.start_with_turns(self.node)
        self.node.put("/srv/shop/gone/report", {"stopped": {"/app/shop": self.node.get(ROLLOUT)["version"]}})
        self.send(self.node, 200, "POST", f"{ROLLOUT}/abort?now=true")
        pod = {"name": "pod", "endpoints": {}, "ttl": 600}
        self.node.put("/srv/web/pod", pod)
        self.node.put("/srv/web/pod/maintenance", {"reason": "drain"})
        self.node.put("/srv/web/pod/report", {})
        self.node.put("/srv/web/pod", pod | {"ttl": 0.1, "reap": 0.1})
        eventually("both reports are gone",
                   lambda: b'nesoi_store_resources{kind="host_report"} 0\n' in self.node.request("GET", "/metrics")[1])
        self.send(self.node, 200, "GET", "/srv/web/pod/maintenance")

    def test_no_list_shows_turns_or_reports(self) -> None:
        self.prepare(self.node)
        self.start_with_turns(self.node)
        for path in REPORT, "/srv/gone/one/report":
            self.node.put(path, {"stopped": {"/app/other": "secret", "/app/shop": ""}})
        for target in ("/app", "/app/shop", "/srv", "/srv/shop", "/srv/shop/web1", "/srv/shop/web1/history", "/export",
                       "/history", "/history?path=/srv/", f"{ROLLOUT}/history", "/search?q=trying", "/search?q=secret",
                       "/v1/catalog/services", "/discovery/prometheus"):
            body = self.send(self.node, 200, "GET", target).body
            self.assertNotRegex(body, rb'/turns|/report|"phase"|stopped|gone', target)
        for path in TURNS, REPORT:
            file = {"nesoi_export": 1, "resources": {path: self.node.get(path)}}
            self.assert_refused(self.node, 400, "bad-export", "/import", json.dumps(file).encode())
        metrics = self.node.request("GET", "/metrics")[1]
        self.assertIn(b'\nnesoi_store_resources{kind="host_report"} 2\n', metrics)
        self.assertIn(b'\nnesoi_store_resources{kind="rollout_turns"} 1\n', metrics)

    def test_a_long_poll_waits_for_the_start(self) -> None:
        self.prepare(self.node)
        answers = queue.Queue()
        threading.Thread(target=lambda: answers.put(ask(self.node.port, "GET", ROLLOUT, None, {"Prefer": "wait=300"})),
                         daemon=True).start()
        eventually("it waits", lambda: b"\nnesoi_waiting_reads 1\n" in self.node.request("GET", "/metrics")[1])
        self.assertEqual(self.start(self.node), answers.get(timeout=LIMIT).json())

    def test_no_list_shows_a_rollout(self) -> None:
        self.prepare(self.node)
        self.start(self.node)
        self.send(self.node, 200, "POST", f"{ROLLOUT}/abort")
        now = urllib.parse.quote(self.start(self.node)["updated_at"])
        for target in ("/app", "/app/shop", "/app/shop/history", "/export", "/export?path=/app/shop", "/history",
                       "/history?path=/app/shop", "/history?path=/app/shop/", "/search?q=pool", f"/history?at={now}"):
            body = self.send(self.node, 200, "GET", target).body
            self.assertNotIn(b"candidate", body, target)
            self.assertNotIn(b"/rollout", body, target)
        file = {"nesoi_export": 1, "resources": {ROLLOUT: self.node.get(ROLLOUT)}}
        self.assert_refused(self.node, 400, "bad-export", "/import", json.dumps(file).encode())

    def test_events_and_web_hooks_show_only_the_promotion(self) -> None:
        self.prepare(self.node)
        receiver = Receiver(self)
        for subject in "/app/shop", "/srv/other":
            self.node.put(f"{subject}/web-hooks/mine", {"endpoint": receiver.url})
        streams = {}
        for path in ("/app/", "/srv/", ROLLOUT):
            connection = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=LIMIT)
            self.addCleanup(connection.close)
            connection.request("GET", f"/events?path={path}")
            streams[path] = self.enterContext(connection.getresponse())

        self.node.put("/srv/other/one/report", {"stopped": {}})
        self.start(self.node)
        self.send(self.node, 200, "POST", f"{ROLLOUT}/abort")
        self.await_turns(self.node, phase="returned")
        self.start(self.node, "?bake=0&timeout=600")
        self.await_end(self.node, "promoted", follows=True)
        promoted_at = self.node.get("/app/shop")["updated_at"]
        first = {path: next(json.loads(line[5:]) for line in stream if line.startswith(b"data:") and b"path" in line)
                 for path, stream in streams.items()}
        self.assertEqual((first["/app/"]["path"], first["/app/"]["updated_at"]), ("/app/shop", promoted_at))
        self.assertEqual((first[ROLLOUT]["path"], first["/srv/"]["path"]), (ROLLOUT, "/srv/shop/web1"))
        self.assertEqual(receiver.await_next().json()["updated_at"], promoted_at)

    def test_a_restore_does_not_bring_a_rollout_back(self) -> None:
        self.prepare(self.node)
        self.start(self.node)
        backup = self.folder / "backup.db"
        with contextlib.closing(sqlite3.connect(self.node.data_file)) as data_file:
            data_file.execute("VACUUM INTO ?", [str(backup)])
        self.send(self.node, 200, "POST", f"{ROLLOUT}/abort")
        self.assertEqual(self.send(self.node, 200, "POST", "/restore?prune=true", backup.read_bytes()).json(), {})
        self.assertEqual(self.node.get(ROLLOUT)["state"], "aborted")
        empty = self.start_node()
        self.assertIn("/app/shop", self.send(empty, 200, "POST", "/restore", backup.read_bytes()).json())
        self.send(empty, 404, "GET", ROLLOUT)


class ThreeNodes(RoutesTest):
    def setUp(self) -> None:
        super().setUp()
        self.nodes = self.start_cluster([], [], [])
        self.leader = self.await_leader(self.nodes)
        self.others = [node for node in self.nodes if node is not self.leader]
        self.prepare(self.leader, copies=3)

    def test_each_node_takes_requests_and_only_one_rollout_starts(self) -> None:
        first, second = self.others
        self.start(first, SLOW + "&copies=3")
        self.assert_refused(second, 409, "rollout-running", ROLLOUT)
        self.send(second, 202, "POST", f"{ROLLOUT}/promote")
        for node in self.nodes:
            self.await_end(node, "promoted")
            eventually("the node has the new file", lambda: self.file(node) == NEW)

    def test_a_rollout_continues_after_all_nodes_were_killed(self) -> None:
        version = self.start(self.others[0], "?bake=0&timeout=600&copies=3")["version"]
        for node in self.nodes:
            node.kill()
        for node in self.nodes:
            node.start("/livez")
        self.await_leader(self.nodes)
        self.assertEqual(self.await_end(self.others[1], "promoted", follows=True)["version"], version)
        for node in self.nodes:
            eventually("the node has the new file", lambda: self.file(node) == NEW)


class Tokens(RoutesTest):
    def test_writes_need_the_rights_to_the_application_and_to_its_rollout(self) -> None:
        key = self.folder / "cluster.key"
        self.run_nesoid("--new-cluster-key", key)
        node = self.start_node("--cluster-key-file", key)
        node.token = self.run_nesoid("--cluster-key-file", key, "--admin-token")
        self.await_leader([node])
        self.prepare(node)
        rules = {"reader": {"/app/shop": "read"}, "rollout": {"/app/shop": "read", ROLLOUT: "write"},
                 "application": {"/app/shop": "write", ROLLOUT: "read"}, "writer": {"/app/shop": "write"},
                 "instance": {"/app/shop": "read", "/srv/shop/web1": "write"}, "stranger": {"/srv/shop": "read"}}
        secrets = {name: node.put(f"/tokens/{name}", {"allow": allow})["token"] for name, allow in rules.items()}

        self.start_with_turns(node)
        node.token = secrets["instance"]
        self.send(node, 200, "GET", TURNS)
        self.send(node, 201, "PUT", REPORT, b"{}")
        self.send(node, 403, "PUT", "/srv/shop/web2/report", b"{}")
        node.token = secrets["stranger"]
        self.send(node, 200, "GET", REPORT)
        self.send(node, 403, "PUT", REPORT, b"{}")
        self.send(node, 403, "GET", TURNS)

        node.token = secrets["writer"]
        self.send(node, 403, "GET", REPORT)
        self.send(node, 200, "POST", f"{ROLLOUT}/abort?now=true")
        self.start(node)
        for name in ("reader", "rollout", "application"):
            node.token = secrets[name]
            self.send(node, 200, "GET", ROLLOUT)
            self.assert_refused(node, 403, "forbidden", ROLLOUT)
            for action in ("promote", "abort", "abort?now=true"):
                self.assert_refused(node, 403, "forbidden", f"{ROLLOUT}/{action}", None)
        node.token = secrets["writer"]
        self.send(node, 202, "POST", f"{ROLLOUT}/promote")
        self.await_end(node, "promoted")
        self.assertEqual(node.get("/app/shop/history")[0]["by"], "writer")

    def run_nesoid(self, *arguments: object) -> str:
        return subprocess.run([self.nesoid, *arguments], check=True, capture_output=True, text=True, timeout=LIMIT,
                              env=clean_environment()).stdout.strip()

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What ends with a token, what it leaves behind, and what the logs say about it."""

import concurrent.futures
import datetime
import json
import os
import signal
import subprocess

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, is_running
from support.transfers import TransferTest, export_of

SHOP = "/app/shop"
HOST = {"name": "web1", "endpoints": {}, "ttl": 600}


class TokenTest(TransferTest):
    def token(self, name, allow):
        return self.node.put(f"/tokens/{name}", {"allow": allow})["token"]

    def ask(self, status, token, method, target, body=None, fields=None):
        body = json.dumps(body) if isinstance(body, dict) else body
        return self.send(status, self.node, method, target, body, fields, token=token)

    def metric(self, name):
        lines = self.node.request("GET", "/metrics")[1].decode().splitlines()
        return next(float(line.split()[1]) for line in lines if line.startswith(name + " "))


@needs("long")
class Endings(TokenTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_with_key()
        self.node.put(SHOP, {"config": {"password": "old"}})

    def wait_for_shop(self, token):
        tag = self.ask(200, token, "GET", SHOP).fields["ETag"]
        waiting = self.begin(self.node, "GET", SHOP, None, {"If-None-Match": tag, "Prefer": "wait=60"}, token)
        eventually("the request waits", lambda: self.metric("nesoi_waiting_reads") == 1, LIMIT)
        return waiting

    def test_no_late_response_and_no_event_follows_the_end_of_a_token(self):
        endings = [("DELETE", "/tokens/leaked", None), ("POST", "/tokens/leaked/rotate", {"overlap": 0}),
                   ("PUT", "/tokens/leaked", {"name": "leaked", "allow": {"/app": "read", SHOP: "none"}})]
        for number, ending in enumerate(endings * 5):
            self.node.request("DELETE", "/tokens/leaked")
            token = self.token("leaked", {"/app": "read"})
            waiting = self.wait_for_shop(token)
            events = self.begin(self.node, "GET", "/events", token=token).getresponse()
            self.assertLess(self.node.request(*ending)[0], 300)
            self.node.put(SHOP, {"config": {"password": f"new{number}"}})
            self.assertEqual(waiting.getresponse().status, 503)
            self.assertNotIn(b"/app/shop", events.read())

    def test_a_long_poll_outlasts_a_rotation(self):
        waiting = self.wait_for_shop(self.token("shop", {SHOP: "read"}))
        self.ask(200, None, "POST", "/tokens/shop/rotate")
        self.node.put(SHOP, {"config": 2})
        self.assertEqual(json.load(waiting.getresponse())["config"], 2)

    def test_previous_secrets_are_limited_and_survive_edits_and_a_restart(self):
        secrets = [self.token("shop", {})]
        secrets += [self.ask(200, None, "POST", "/tokens/shop/rotate").json()["token"] for _ in range(8)]
        self.ask(409, None, "POST", "/tokens/shop/rotate")
        self.assertNotIn("token", self.node.put("/tokens/shop", {"allow": {SHOP: "read"}}))
        self.node.kill()
        self.node.start()
        for secret in secrets:
            self.ask(200, secret, "GET", SHOP)
        self.assertEqual(["expires" in self.ask(200, secret, "GET", "/").json()["token"] for secret in secrets],
                         [True] * 8 + [False])
        self.ask(204, None, "DELETE", "/tokens/shop")
        for secret in secrets:
            self.ask(401, secret, "GET", SHOP)

    def test_a_rotation_is_in_the_history_and_needs_a_valid_token(self):
        self.token("shop", {})
        self.ask(200, None, "POST", "/tokens/shop/rotate", {"overlap": 60})
        self.assertEqual(self.node.get("/tokens/shop/history")[0]["reason"], "Rotated, with an overlap of 60 s")
        self.node.put("/tokens/shop", {"allow": {}, "expires": "2020-01-01 00:00:00"})
        for name, advice in (("shop", "a later `expires`"), ("admin", "cluster key"), ("missing", "create it")):
            self.assertIn(advice, self.node.request("POST", f"/tokens/{name}/rotate")[1].decode())

    def test_edits_on_other_nodes_do_not_revoke_a_new_secret(self):
        nodes = [self.node] + [self.start_with_key("--seed", f"127.0.0.1:{self.node.port}") for _ in range(2)]
        eventually("one leader", lambda: all(len(node.get("/cluster")["members"]) == 3 for node in nodes)
                   and len({node.get("/cluster")["leader"] for node in nodes} - {None}) == 1, LIMIT)
        self.token("shop", {})
        with concurrent.futures.ThreadPoolExecutor() as pool:
            for number in range(30):
                edit = pool.submit(nodes[number % 3].put, "/tokens/shop", {"allow": {f"/app/a{number}": "read"}})
                secret = self.send(200, nodes[number // 3 % 3], "POST", "/tokens/shop/rotate",
                                   '{"overlap": 0}').json()["token"]
                self.assertNotIn("token", edit.result())
                eventually("the nodes agree", lambda: len({node.request("GET", "/tokens")[1] for node in nodes}) == 1,
                           LIMIT)
                self.ask(200, secret, "GET", "/")

    def test_what_an_ended_token_has_left_is_listed(self):
        token = self.token("ci", {"/": "write"})
        self.ask(201, token, "PUT", f"{SHOP}/web-hooks/h", {"name": "h", "endpoint": "http://127.0.0.1:1/"})
        version = self.node.get(SHOP)["updated_at"]
        self.ask(201, None, "PUT", "/srv/shop/web1", HOST | {"using": {SHOP: version}, "nesoi_rollout": 1})
        self.ask(201, token, "PUT", "/srv/other/web1", HOST)
        self.ask(201, token, "POST", f"{SHOP}/rollout", {"application": {"name": "shop", "config": 2}})
        left = {"ci": {"hosts": 1, "rollouts": [f"{SHOP}/rollout"], "web_hooks": [f"{SHOP}/web-hooks/h"]}}
        self.assertEqual((self.node.get("/leftovers"), self.node.get("/leftovers?token=ci")), ({}, left))
        self.ask(204, None, "DELETE", "/tokens/ci")
        self.assertEqual(self.node.get("/leftovers"), left)


@needs("long")
class Audit(TokenTest):
    def setUp(self):
        super().setUp()
        self.file = self.folder / "audit.log"
        self.node = self.start_with_key("--audit-log", self.file)
        self.shop = self.token("shop", {SHOP: "write", "/srv/shop": "write"})

    def lines(self):
        """Returns the lines up to now, after those of the set-up."""
        marker = f"/app/marker{self.file.stat().st_size if self.file.exists() else 0}"
        self.node.put(marker, {"config": 1})
        eventually("the line is written", lambda: self.file.exists() and marker in self.file.read_text(), LIMIT)
        lines = [json.loads(line) for line in self.file.read_text().splitlines() if line.endswith("}")]
        return [line for line in lines if not line.get("path", "").startswith(("/app/marker", "/tokens/"))]

    def test_writes_refusals_and_bulk_reads_have_a_line_without_values(self):
        self.ask(201, self.shop, "PUT", SHOP, {"name": "shop", "config": "VALUE"}, {"Nesoi-Reason": "VALUE"})
        self.ask(400, self.shop, "PUT", SHOP, "VALUE")
        self.ask(201, self.shop, "PUT", "/srv/shop/web1", HOST)
        for method, target, body in [("PUT", "/srv/shop/web1", HOST), ("GET", SHOP, None), ("GET", "/srv/shop", None),
                                     ("GET", "/search?q=VALUE", None), ("GET", "/app", None)]:
            self.ask(200, self.shop, method, target, body)
        self.ask(403, self.shop, "POST", "/import", export_of({"/app/bank": {"name": "bank", "config": "VALUE"}}))
        self.ask(200, self.shop, "POST", "/batch", {"requests": [{"method": "GET", "path": "/app/bank"},
                                                                 {"method": "DELETE", "path": SHOP}]})
        self.ask(401, "VALUE", "GET", "/v1/kv/a%22?token=VALUE")
        self.ask(200, None, "GET", "/export")
        lines = self.lines()
        self.assertEqual([[line[key] for key in ("event", "token", "method", "path", "status")] for line in lines], [
            ["write", "shop", "PUT", SHOP, 201], ["write", "shop", "PUT", SHOP, 400],
            ["write", "shop", "PUT", "/srv/shop/web1", 201], ["read", "shop", "GET", "/search", 200],
            ["read", "shop", "GET", "/app", 200], ["refusal", "shop", "POST", "/import", 403],
            ["refusal", "shop", "GET", "/app/bank", 403], ["write", "shop", "DELETE", SHOP, 204],
            ["read", "shop", "POST", "/batch", 200], ["refusal", None, "GET", "/v1/kv/a%22", 401],
            ["read", "admin", "GET", "/export", 200]])
        self.assertEqual({line["address"] for line in lines}, {"127.0.0.1"})
        self.assertNotIn("VALUE", self.file.read_text())
        self.assertEqual(self.file.stat().st_mode & 0o777, 0o600)
        self.assertIn("Refused POST /import", self.node.log())
        self.assertIn("Refused GET /app/bank", self.node.log())

    def test_requests_with_the_emergency_header_are_marked(self):
        self.node.put("/policies/prod", {"covers": SHOP})
        emergency = {"Nesoi-Emergency": "true", "Nesoi-Reason": "outage"}
        for status, token, fields in [(201, None, None), (403, self.shop, emergency), (200, None, emergency)]:
            self.ask(status, token, "PUT", SHOP, {"name": "shop", "config": status}, fields)
        self.assertEqual([(line["error"], line.get("emergency")) for line in self.lines() if line["path"] == SHOP],
                         [(None, None), ("forbidden", True), (None, True)])

    def test_forced_requests_are_marked(self):
        for query in "", "?force=false", "?force=true":
            self.ask(202, None, "DELETE", f"/cluster/voters{query}")
        self.assertEqual([line.get("forced") for line in self.lines() if line["path"] == "/cluster/voters"],
                         [None, None, True])

    def test_an_import_with_progress_is_logged_with_its_result(self):
        for name in ("bank", "shop"):
            self.ask(200, self.shop, "POST", "/import", export_of({f"/app/{name}": {"name": name, "config": 1}}),
                     {"Accept": "application/x-ndjson"})
        self.assertEqual([(line["event"], line["status"]) for line in self.lines()], [("refusal", 403), ("write", 200)])
        self.assertIn("Refused POST /import", self.node.log())

    def test_strangers_cannot_crowd_out_the_refusals_of_a_token(self):
        self.ask(204, None, "DELETE", "/tokens/shop")
        sent = 0
        while self.metric("nesoi_audit_dropped_total") == 0:
            for _ in range(50):
                self.ask(401, "unknown", "GET", "/")
            sent += 50
        self.ask(401, self.shop, "GET", SHOP)
        self.assertRegex(self.node.log(), r"Refused GET /app/shop .* \(token shop\)")
        lines = self.lines()
        self.assertEqual(sum(line.get("lines", 1) for line in lines), sent + 1)
        eventually("the log says that lines are missing", lambda: self.ask(401, "unknown", "GET", "/")
                   and "were refused, and not logged" in self.node.log(), LIMIT)

    def test_writes_that_reach_no_handler_have_a_line(self):
        self.ask(400, self.shop, "PUT", "/app/a%20b", {})
        self.ask(413, self.shop, "PUT", SHOP, None, {"Content-Length": str(17 << 20)})
        self.ask(400, self.shop, "PUT", SHOP, "plain", {"Content-Encoding": "gzip"})
        self.assertEqual([(line["event"], line["token"], line["status"]) for line in self.lines()],
                         [("write", "shop", status) for status in (400, 413, 400)])

    def test_only_a_real_dry_run_has_no_line(self):
        self.ask(201, self.shop, "PUT", f"{SHOP}?dry_run=true", {"name": "shop", "config": 1})
        self.node.request("POST", f"{SHOP}/rollout?dry_run=true&format=json", {"a": 2})
        self.assertEqual([line["method"] for line in self.lines()], ["PUT"])

    def test_a_kill_leaves_a_mark_and_a_normal_stop_does_not(self):
        for number in (signal.SIGKILL, signal.SIGTERM):
            self.node.put(SHOP, {"config": int(number)})
            self.node.send_signal(number)
            eventually("the node has exited", lambda: not is_running(self.node.pid), LIMIT)
            self.node.kill()
            self.node.start()
        self.assertEqual([line["event"] for line in self.lines()], ["write", "interrupted", "write"])

    def test_writes_of_one_commit_have_their_lines_before_their_responses(self):
        paths = [f"/app/a{number}" for number in range(40)]
        self.node.send_signal(signal.SIGSTOP)
        writes = [self.begin(self.node, "PUT", path, json.dumps({"name": path[5:], "config": 1})) for path in paths]
        self.node.send_signal(signal.SIGCONT)
        for path, write in zip(paths, writes):
            self.assertEqual(write.getresponse().status, 201)
            self.assertIn(f'"{path}"', self.file.read_text())
        lines = self.lines()
        self.assertCountEqual([line["path"] for line in lines], paths)
        self.assertRegex(lines[0]["time"], r"^[-\d]{10}T[:\d]{8}\.\d{3}Z$")
        self.assertAlmostEqual(datetime.datetime.fromisoformat(lines[0]["time"]).timestamp(),
                               self.file.stat().st_mtime, delta=LIMIT)

    def test_a_torn_line_does_not_swallow_the_next_one(self):
        self.node.kill()
        self.file.write_text('{"time": "20')
        self.node.start()
        self.assertEqual([line["event"] for line in self.lines()], ["interrupted"])

    def test_a_blocked_log_blocks_no_request_and_catches_up(self):
        pipe = self.folder / "pipe"
        os.mkfifo(pipe)
        reader = self.enterContext(open(os.open(pipe, os.O_RDWR)))
        self.node = self.start_with_key("--audit-log", pipe)
        paths = [f"/app/a{number}" for number in range(600)]  # Their lines do not fit into the pipe.
        for path in paths:
            self.node.put(path, {"config": 1})
        self.assertEqual([json.loads(reader.readline())["path"] for _ in paths], paths)

    def test_the_file_can_be_rotated(self):
        self.lines()
        self.file.rename(self.folder / "audit.log.1")
        self.node.send_signal(signal.SIGHUP)
        eventually("a new file", self.file.exists, LIMIT)
        self.ask(200, None, "GET", "/export")
        self.assertEqual([line["path"] for line in self.lines()], ["/export"])

    def test_a_full_disk_drops_lines_but_no_request(self):
        self.node = self.start_with_key("--audit-log", "/dev/full")
        self.node.put(SHOP, {"config": 1})
        eventually("the line is counted", lambda: self.metric("nesoi_audit_dropped_total") == 1, LIMIT)
        self.assertEqual(self.node.log().count("Cannot write the audit log"), 1)

    def test_a_node_does_not_start_without_its_audit_log(self):
        command = [self.nesoid, "--address", "127.0.0.1", "--port", "0", "--data-file", self.folder / "a.db",
                   "--audit-log", self.folder / "missing/audit.log"]
        for more in ([], ["--check"]):
            ended = subprocess.run(command + more, capture_output=True, text=True, timeout=LIMIT)
            self.assertEqual(ended.returncode, 1)
            self.assertIn("Choose another --audit-log", ended.stderr)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run tries the candidate of a rollout."""

import http.server
import itertools
import os
import signal
import threading

from support.client.candidates import HOST, ROLLOUT, CandidateTest
from support.client.running import SHOP, put_file
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port

UNCHANGED = (304, b"")


class FlappingCheck(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(next(self.server.statuses))
        self.end_headers()

    def log_message(self, *_):
        pass


@needs("long")
class Candidates(CandidateTest):
    def test_a_good_candidate_restarts_the_program_once_and_then_nesoi_ends_with_it(self):
        self.node.put(SHOP, {"config": {"a": 1}, "for": {"canary": {"b": 5}}})
        client = self.run_shop("--on-change restart --label canary --verify cat --elect")
        self.assertEqual(self.host()["nesoi_rollout"], 1)
        self.roll_out(b'{"a": 2}', "bake=0&timeout=600")
        self.await_state("promoted")
        self.await_using(self.node.get(SHOP)["updated_at"])
        self.await_event("started", 2)  # Without a check, the promotion does not wait for the program.
        self.assertEqual(self.configs("started"), [{"a": 1, "b": 5}, {"a": 2, "b": 5}])
        self.assertEqual(client.output().count('"a": 2'), 1)
        self.assertEqual(list(self.folder.glob(".*")), [])
        os.kill(self.started_pid(2), signal.SIGKILL)
        self.assertEqual(client.exit_code(), 128 + signal.SIGKILL)

    def test_the_order_of_arrival_at_a_promotion_does_not_matter(self):
        relay = self.use_relay()
        self.run_shop("--on-change HUP")
        self.await_using(self.roll_out(b"2"))
        self.await_event("reloaded")
        relay.respond_itself(SHOP, UNCHANGED)
        self.end_rollout("promote")
        third = self.roll_out(b"3")  # Even the next rollout comes before the application.
        relay.await_request(ROLLOUT, 2)
        self.assertEqual(self.file.read_text(), "2")
        del relay.responses[SHOP]
        self.await_using(third)
        relay.respond_itself(ROLLOUT, UNCHANGED)
        self.end_rollout("promote")
        self.await_using(self.node.get(SHOP)["updated_at"])
        self.await_event("reloaded", 2)
        self.assertEqual(self.configs("reloaded"), [2, 3])

    def test_an_older_state_does_not_bring_a_candidate_back(self):
        relay = self.use_relay()
        client = self.run_shop("--on-change HUP")
        self.await_using(self.roll_out(b"2"))
        running = self.node.request("GET", ROLLOUT)
        self.end_rollout("abort")
        self.await_using(self.base)
        relay.respond_itself(ROLLOUT, running)
        relay.await_request(ROLLOUT, 2)
        self.assertEqual(client.output().count("is trying"), 1)
        client.stop()
        client = self.run_shop("--on-change HUP")
        relay.await_request(ROLLOUT)
        self.assertNotIn("is trying", client.output())

    def test_an_old_node_and_a_refused_token_cause_few_requests_and_no_message(self):
        relay = self.use_relay()
        for status, kind in (404, b"not-found"), (403, b"forbidden"):
            problem = b'{"type": "urn:nesoi:problem:%s", "detail": "Nothing is here."}' % kind
            relay.respond_itself(ROLLOUT, (status, problem))
            relay.counts.clear()
            client = self.run_shop("")
            relay.await_request(SHOP, 2)
            client.stop()
            self.assertNotIn("rollout", client.output())
            self.assertLess(relay.counts[ROLLOUT], relay.counts[SHOP] - 1)  # At the same pace, they differ by one.

    def test_the_host_says_whether_its_program_gets_changes(self):
        for options, level in (("--env X_ --on-change HUP", 0), ("--on-change restart", 0),
                               ("--attribute nesoi_rollout=7", 7)):
            client = self.run_shop(options, program="", app="shop")
            self.assertEqual(self.host()["nesoi_rollout"], level)
            client.stop()

    def test_a_killed_nesoi_does_not_keep_the_candidate(self):
        client = self.run_shop("--on-change HUP")
        self.await_using(self.roll_out(b"2"))
        client.kill()
        self.node.kill()
        self.assertEqual(self.file.read_text(), "2")
        self.environment["XDG_CACHE_HOME"] = "/dev/null"
        self.assertEqual(self.shell("nesoi run --app shop=shop.json -- cat shop.json").stdout, "1\n")
        self.assertEqual(list(self.folder.glob(".*")), [])

    def test_the_cache_has_the_good_file_if_it_cannot_be_kept_beside_the_file(self):
        (self.folder / ".shop.json.nesoi-good").symlink_to("elsewhere")
        client = self.run_shop("--on-change HUP")
        self.await_using(self.roll_out(b"2"))
        client.kill()
        self.assertFalse((self.folder / "elsewhere").exists())
        # The node responds, but its version is refused.
        self.assertEqual(self.shell("nesoi run --app shop=shop.json --verify false -- cat shop.json").stdout, "1\n")


@needs("long")
class FailingCandidates(CandidateTest):
    def test_a_program_that_ends_gets_the_good_variables_again(self):
        put_file(self.node, b"PORT=80\n", "env")
        self.run_shop("--env SHOP_ --on-change restart", 'test "$SHOP_PORT" = 80 || exit 0', program="", app="shop")
        self.await_refusal(self.roll_out(b"PORT=0\n"), "exit")
        self.assertEqual(self.await_state("taken-back")["failure"]["detail"], "The program exited with exit code 0.")
        self.assertEqual(self.await_state("taken-back")["failure"]["exit_code"], "0")
        self.assertEqual(self.await_event("started", 2)["variables"], {"SHOP_PORT": "80"})

    def test_a_node_that_is_behind_cannot_bring_back_an_earlier_refused_candidate_after_a_restart(self):
        relay = self.use_relay()
        relay.respond_itself(ROLLOUT, UNCHANGED)
        start = "--on-change restart", "cat shop.json >>tried; grep -q '[23]' shop.json && exit 1"
        client = self.run_shop(*start)
        parts = []
        for content in (b"2\n", b"3\n"):  # The instance sees neither rollback.
            version = self.roll_out(content)
            eventually("it has its turn", lambda: self.node.get(f"{ROLLOUT}?for={HOST}")["may_try"])
            parts.append(self.node.request("GET", f"{ROLLOUT}?for={HOST}"))
            relay.respond_itself(ROLLOUT, parts[-1])
            self.await_refusal(version, "exit")
            self.await_state("taken-back")
        client.stop()
        relay.respond_itself(ROLLOUT, parts[0])
        self.run_shop(*start)
        relay.await_request(ROLLOUT, 3)
        relay.responses.clear()
        self.await_using(self.roll_out(b"4\n"))
        eventually("the program has read the file", lambda: "4" in (self.folder / "tried").read_text())
        self.assertEqual([line for line in (self.folder / "tried").read_text().split() if line != "1"], ["2", "3", "4"])

    def test_going_back_needs_no_node_and_happens_once(self):
        client = self.run_shop("--on-change HUP --splay 0.1")
        self.await_using(self.roll_out(b"2"))
        self.node.kill()
        os.kill(self.started_pid(), signal.SIGKILL)
        self.assertEqual(self.await_event("started", 2)["config"], 1)
        os.kill(self.started_pid(2), signal.SIGKILL)
        self.assertEqual(client.exit_code(), 128 + signal.SIGKILL)

    def test_a_program_that_ends_just_after_the_take_back_is_started_again(self):
        self.run_shop("--on-change HUP")
        self.await_using(self.roll_out(b"2"))
        self.end_rollout("abort")
        self.await_using(self.base)
        os.kill(self.started_pid(), signal.SIGKILL)
        self.assertEqual(self.await_event("started", 2)["config"], 1)

    def test_a_program_that_is_asked_to_end_is_not_started_again(self):
        self.server = f"env --default-signal=INT {self.server}"
        client = self.run_shop("--on-change HUP")
        self.await_using(self.roll_out(b"2"))
        client.process.send_signal(signal.SIGINT)
        self.assertEqual(client.exit_code(), 128 + signal.SIGINT)
        self.assertEqual((self.file.read_text(), list(self.folder.glob(".*"))), ("1\n", []))

    def test_a_check_that_fails_after_a_reload_or_a_restart_brings_the_good_version_back(self):
        self.use_relay()
        port = free_port()
        health = f"--config shop.json --port {port} --health good"
        (self.folder / "good").touch()
        client = self.run_shop(f"--on-change HUP --ttl 1 --check http://127.0.0.1:{port}/", program=health)
        version = self.roll_out(b"2")
        client.await_output("is trying")
        (self.folder / "good").unlink()
        eventually("the program has the good version", lambda: self.configs("reloaded")[-1:] == [1], LIMIT)
        client.await_output("The health check has failed since the change.")
        (self.folder / "good").touch()
        self.await_refusal(version, "check")
        self.await_state("taken-back")
        client.stop()

        self.run_shop(f"--on-change restart --ttl 1 --check http://127.0.0.1:{port}/",
                      "rm -f good; grep -q 1 shop.json && touch good", health)
        self.await_refusal(self.roll_out(b"3", "bake=600"), "check")
        self.assertEqual((self.host()["using"], self.file.read_text()), ({SHOP: self.base}, "1\n"))

    def test_a_check_that_fails_every_other_time_brings_the_good_version_back(self):
        check = http.server.HTTPServer(("127.0.0.1", 0), FlappingCheck)
        check.statuses = itertools.cycle((200, 503))
        threading.Thread(target=check.serve_forever, args=(0.02,), daemon=True).start()
        self.addCleanup(check.server_close)
        self.addCleanup(check.shutdown)
        self.run_shop(f"--on-change HUP --check http://127.0.0.1:{check.server_port}/")
        self.roll_out(b"2")
        self.assertEqual(self.await_state("taken-back")["failure"]["cause"], "check")

    def test_a_nesoi_that_is_killed_again_and_again_is_noticed_before_its_host_expires(self):
        client = self.run_shop("--on-change HUP")
        self.roll_out(b"2")
        trials = {None}

        def kill_until_the_end() -> bool:
            nonlocal client
            if (trial := self.host().get("nesoi_trial")) not in trials:
                trials.add(trial)
                client.kill()
                client = self.start("nesoi run --app shop=shop.json --srv shop/web1 --ttl 600 -- sleep 3600")
            return self.node.get(ROLLOUT)["state"] != "running"

        eventually("the rollout ends", kill_until_the_end, LIMIT)  # After a stall, the leader counts none for a while.
        self.assertIn("restarted again and again", self.await_state("taken-back")["failure"]["detail"])
        self.assertEqual(self.node.get(ROLLOUT)["failure"]["subcause"], "restarts")
        self.assertEqual(self.node.get("/history?rollouts=only")[0]["rollout"]["failure"]["subcause"], "restarts")
        eventually("the trial has ended", lambda: "nesoi_trial" not in self.host(), LIMIT)

    @needs("namespaces")
    def test_a_candidate_that_fills_the_disk_is_replaced(self):
        (self.folder / "start").write_text("grep -q 1 disk/file && touch up && exec sleep 3600\n"
                                           "cat /dev/zero >disk/log\n")
        (self.folder / "disk").mkdir()
        self.start("unshare -Urm sh -c 'mount -t tmpfs -o size=128k none disk && exec nesoi run "
                   "--app shop=disk/file --srv shop/web1 --ttl 600 --on-change restart -- sh start'")
        eventually("the program has read its file", (self.folder / "up").exists, LIMIT)
        self.await_using(self.base)
        self.await_refusal(self.roll_out(b"2"), "exit")
        self.await_using(self.base)

    def test_a_candidate_that_is_refused_or_cannot_be_written_never_reaches_the_program(self):
        self.run_shop("--on-change HUP --verify 'grep -v 2'")
        self.await_refusal(self.roll_out(b"2"), "verify")
        self.await_state("taken-back")
        self.file.unlink()
        self.file.mkdir()
        self.await_refusal(self.roll_out(b"3"), "write")
        self.assertEqual(self.await_state("taken-back")["failure"]["cause"], "write")
        self.assertEqual((self.host()["using"], self.all_events("reloaded")), ({SHOP: self.base}, []))

    def test_the_reader_of_a_fifo_gets_the_candidate_and_then_the_good_version(self):
        os.mkfifo(self.folder / "fifo")
        self.run_shop("--on-change restart", "cat fifo > shop.json; grep -q 1 shop.json || exit 3", app="shop=fifo")
        self.await_refusal(self.roll_out(b"2"), "exit")
        self.assertEqual(self.await_event("started", 2)["config"], 1)

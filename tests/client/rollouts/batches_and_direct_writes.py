# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0


"""What the commands say about rollouts in batches, the other ways to start a rollout, and direct writes."""

import json
import shlex
import signal
import time

from support.client.changes import CONFIG, SCHEMA, SHOP
from support.client.nodes import Proxy, naming
from support.client.rollouts import DIFFERENCE, NEVER, NEW, OLD, ROLLOUT, RolloutTest
from support.client.running import put_file
from support.client.screen import Screen
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Client, free_port


class TurnTest(RolloutTest):
    def report(self, *hosts: str, **attributes) -> None:
        super().report(*hosts, **{"nesoi_turns": 1, "nesoi_files": 1} | attributes)

    def turns(self) -> dict:
        return json.loads(self.node.request("GET", ROLLOUT + "/turns")[1])

    def await_turns(self, phase: str, count: int) -> None:
        expected = {"version": self.rollout()["version"], "phase": phase, "count": count}
        eventually(f"the turns are {expected}", lambda: expected.items() <= self.turns().items(), LIMIT)

    def stop(self, host: str) -> None:
        """Does what nesoi run does if it is stopped during a rollout."""
        self.node.put(f"/srv/shop/{host}/report", {"stopped": {SHOP: self.rollout()["version"]}})
        self.node.request("DELETE", f"/srv/shop/{host}")

    def promote(self, client: Client) -> None:
        """Lets the only instance pass."""
        self.report("web1", version=self.await_state("running"))
        self.assertEqual(client.exit_code(), 0, client.output())
        self.assertIn("Promoted.", client.output())


class OldRolloutNode(Proxy):
    """Responds to the parameters of rollouts as release 0.2.0 does."""

    def do_POST(self):
        if not any(name in self.path for name in ("dry_run", "max_unavailable", "tolerate", "now")):
            return self.do_GET()
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response_only(400)
        self.end_headers()
        self.wfile.write(json.dumps({"type": "urn:nesoi:problem:bad-query",
                                     "detail": "This request has only the parameters ?version, ?copies."}).encode())


class RolloutBatches(TurnTest):
    def test_the_limits_reach_the_node_and_errors_name_the_options(self):
        self.report("web1")
        for option, value in [("--max-unavailable", 0), ("--max-unavailable", "101%"), ("--tolerate", "few")]:
            self.assertIn(option, self.expect(2, "rollout", SHOP, self.file, option, value).stderr)
        self.expect(2, "rollout", SHOP, "--now")
        message = self.expect(1, "rollout", SHOP, self.file, "--steps", "2,1").stderr
        self.assertIn("--steps must be", message)
        self.assertNotIn("URL", message)
        started = self.expect(0, "rollout", SHOP, self.file, "--max-unavailable", "50%", "--tolerate", 2, "--no-wait")
        self.assertNotIn("Warning", started.stderr)
        self.assertEqual((self.rollout()["max_unavailable"], self.rollout()["tolerate"]), ("50%", "2"))

    def test_an_old_node_refuses_only_the_new_options(self):
        old = ["--node", self.start_proxy(OldRolloutNode)]
        self.report("web1", nesoi_unproven=True)
        for option in ("--max-unavailable", "--tolerate"):
            self.assertRegex(self.expect(1, "rollout", SHOP, self.file, option, 1, *old).stderr,
                             f"needs a newer nesoid on all nodes: upgrade {old[1]}. Until then, leave out {option}.")
        self.expect(1, "rollout", SHOP, self.file, "--label", "wrong", "--allow-untested", *old)
        self.assertIn("web1 cannot show", self.expect(0, "rollout", SHOP, self.file, "--no-wait", *old).stderr)
        self.assertIn("leave out --now", self.expect(1, "rollout", SHOP, "--abort", "--now", *old).stderr)
        self.assertEqual((self.rollout()["state"], self.stored()), ("running", OLD))

    def test_the_warnings_come_before_the_start(self):
        self.report(*(f"old{number:02}" for number in range(12)), nesoi_turns=0)
        self.report("web1", nesoi_unproven=True)
        self.node.put("/srv/orders/o1", {"endpoints": {}, "nesoi_rollout": 0, "using": {SHOP: self.base}})
        self.node.request("PUT", SCHEMA, {"properties": {"pool": {"properties": {"max": {"maximum": 100}}}}})
        message = self.expect(1, "rollout", SHOP, self.file).stderr
        self.assertRegex(message, "(?s)skips all instances of /srv/orders.*nesoi 0.2.0.*/old09 and 2 more.*"
                                  "/web1 cannot show.*--check-proves-reload.*violates the schema")
        self.assertEqual(self.node.request("GET", ROLLOUT)[0], 404)

    def test_only_the_hosts_that_had_their_turn_are_counted_and_awaited(self):
        self.report("web1", "web2", "web3", "web4")
        screen = Screen(self, self.nesoi, "rollout", SHOP, self.file, "--steps", "100%", "--timeout", NEVER,
                        *naming(self.node))
        screen.await_text("step 1 of 1: 1 of 4 instances have had their turn")
        screen.type("\x03")
        self.assertEqual(screen.exit_code(), 128 + signal.SIGINT)
        client = self.start_client(self.node, "rollout", SHOP, "--abort")
        self.await_state("aborted")
        self.report("web1")
        self.assert_ends(client, 0, "Step 1 of 1: web1, web2, web3, web4 … not finished.",
                         "Aborted. web1 is healthy again. 3 of 4 instances never got the change.")

    def test_a_stopped_canary_gets_a_substitute(self):
        self.report("web1", "web2", "web3")
        client, version = self.start("--steps", 1, "--max-unavailable", 2)
        self.await_turns("trying", 1)
        self.stop("web1")
        client.await_output("web2 is the canary")
        self.report("web2", version=version)
        self.await_state("running", 2)
        self.report("web3", version=version)
        self.assert_ends(client, 0, DIFFERENCE, "Skipped: web1 (stopped during the rollout).",
                         "Step 1 of 2: web2 … done.", "Step 2 of 2: web3 … done.",
                         "Promoted. The change is stored.")

    def test_a_tolerated_failure_is_named(self):
        self.report("web1", "web2", "web3")
        client, version = self.start("--steps", 1, "--max-unavailable", 2, "--tolerate", 1)
        self.report("web1", version=version)
        self.await_turns("trying", 3)
        self.report("web2", refused="exit")
        self.report("web3", version=version)
        self.assert_ends(client, 0, DIFFERENCE, "Step 1 of 2: web1 … done.",
                         "Tolerated: web2 (its program has exited since the change).",
                         "Step 2 of 2: web2, web3 … done.",
                         "Promoted. The change is stored. 1 of 3 instances failed with it.")

    def test_a_rollback_is_followed_for_longer_than_the_timeout(self):
        self.report("web1", "web2")
        client, version = self.start("--steps", "100%", "--timeout", 1, "--max-unavailable", 1, bake=NEVER)
        self.report("web1", "web2", version=version)
        self.expect(0, "rollout", SHOP, "--abort", "--no-wait")
        self.await_turns("returning", 1)
        self.report("web1")
        eventually("it is the turn of web2", lambda: self.turns().get("count") != 1, LIMIT)
        self.report("web2")
        self.assert_ends(client, 1, DIFFERENCE, "Step 1 of 1: web1, web2 … not finished.",
                         "Aborted. web1, web2 are healthy again.")

    def test_a_rollback_can_be_hastened_and_does_not_wait_for_a_stopped_host(self):
        self.report("web1", "web2", "web3", "web4")
        client, version = self.start("--steps", "100%", "--timeout", NEVER, bake=NEVER)
        self.report("web1", "web2", "web3", "web4", version=version)
        self.report("web4", refused="exit")
        client.await_output("--abort --now")
        self.stop("web3")
        client.await_output("Skipped: web3")
        follower = self.start_client(self.node, "rollout", SHOP)
        follower.await_output("--abort --now")
        self.expect(0, "rollout", SHOP, "--abort", "--now", "--no-wait")
        self.assertEqual(self.turns()["phase"], "returned")
        self.report("web1", "web2")
        for command in (client, follower):
            self.assertEqual(command.exit_code(), 1)
            self.assertIn("Rolled back. web1, web2, web4 are healthy again.", command.output())


@needs("long")
class OtherRollouts(TurnTest):
    def test_an_untested_change_needs_consent(self):
        self.assertIn("--allow-untested", self.expect(1, "rollout", SHOP, self.file).stderr)
        self.report("static", nesoi_rollout=0)
        result = self.expect(0, "rollout", SHOP, self.file, "--allow-untested", "--label", "canary", "--reason", "fix")
        self.assertEqual((result.stdout, self.stored()), (f"{DIFFERENCE}\nThe change is stored untested.\n", NEW))
        self.assertIn("reaches 1 live instance", result.stderr)
        self.assertEqual(self.node.get(SHOP + "/history")[0]["reason"], "fix")

    def test_an_untested_change_is_not_stored_for_a_wrong_label_or_over_another_change(self):
        class Interfering(Proxy):
            def do_PUT(self):
                put_file(self.server.node, b"other: 1", "yaml")
                self.do_GET()

        untested = ["rollout", SHOP, self.file, "--allow-untested"]
        self.assertIn("has changed", self.expect(1, *untested, "--node", self.start_proxy(Interfering)).stderr)
        self.report("web1")
        self.assertIn("Check --label", self.expect(1, *untested, "--label", "wrong").stderr)
        self.expect(0, "rollout", SHOP, "-", "--no-wait", "--timeout", NEVER, text="other: 2")
        self.node.request("DELETE", "/srv/shop/web1")
        self.assertIn("--abort", self.expect(1, *untested).stderr)
        self.assertEqual(self.stored(), b"other: 1")

    def test_a_repeated_job_follows_its_rollout(self):
        self.report("web1")
        first, version = self.start("--timeout", NEVER)
        first.kill()
        self.assertIn("--abort", self.expect(1, "rollout", SHOP, "-", text="other: 1").stderr)
        folder = self.folder / "config"
        folder.mkdir()
        (folder / "shop.yaml").write_bytes(NEW)
        jobs = [self.start_client(self.node, *arguments)
                for arguments in (["rollout", SHOP, self.file], ["apply", folder, "--rollout"])]
        for job in jobs:
            job.await_output("follows it")
        self.report("web1", version=version)
        self.assertEqual([job.exit_code() for job in jobs], [0, 0])
        self.assertEqual((self.rollout()["version"], self.stored()), (version, NEW))

    def test_set_rolls_out_values_again_and_again(self):
        for arguments in (["/srv/shop/web1", "a=1", "--rollout"], [SHOP, "a=1", "--bake", 1],
                          [SHOP, "a=1", "--rollout", "--copies", 2]):
            self.expect(2, "set", *arguments)
        self.base = self.node.put(SHOP, {"config": {"zip": "01", "max": 1}, "owner": "sales"})["updated_at"]
        self.report("web1")
        client = self.start_client(self.node, "set", SHOP, "max=2", "--rollout", "--bake", 0)
        self.promote(client)
        self.assertIn("max: 1 → 2", client.output())
        self.expect(0, "set", SHOP, "zip=3")
        self.assertEqual(self.stored(), b'{\n  "zip": "3",\n  "max": 2\n}\n')
        self.node.request("DELETE", "/srv/shop/web1")
        self.expect(0, "set", SHOP, "zip=2", "--rollout", "--allow-untested")
        self.assertEqual((self.config(), self.node.get(SHOP)["owner"]), ({"zip": "2", "max": 2}, "sales"))

    def test_edit_keeps_a_text_that_is_rolled_back(self):
        self.expect(2, "edit", SCHEMA, "--rollout")
        self.assertIn("does not exist", self.expect(1, "edit", "/app/new", "--rollout").stderr)
        self.report("web1")
        client = self.start_client(self.node, "edit", SHOP, "--rollout", environment=self.editor('echo "a: 1" >"$0"'))
        self.await_state("running")
        self.report("web1", refused="exit")
        self.assertEqual((client.exit_code(), self.stored()), (1, OLD))
        command = shlex.split(client.output().rpartition("To continue: nesoi ")[2])
        self.assertIn("--rollout", command)
        self.promote(self.start_client(self.node, *command, "--bake", 0, environment=self.editor('echo "b: 2" >>"$0"')))
        self.assertEqual((self.stored(), list(self.folder.glob("nesoi-edit-*"))), (b"a: 1\nb: 2\n", []))

    def test_edit_does_not_roll_out_over_another_change(self):
        self.report("web1")
        script = f'echo "a: 1" >"$0"; echo "b: 1" | {self.nesoi} put {CONFIG} --node {self.node.url}'
        result = self.expect(1, "edit", SHOP, "--rollout", environment=self.editor(script))
        self.assertIn("Copy the changes", result.stderr)
        self.assertEqual(self.node.request("GET", ROLLOUT)[0], 404)

    def test_undo_rolls_out_only_a_configuration(self):
        put_file(self.node, NEW, "yaml")
        self.base = self.node.get(SHOP)["updated_at"]
        self.report("web1")
        self.assertIn("dry run", self.expect(0, "undo", SHOP, "--rollout", "--dry-run").stdout)
        self.promote(self.start_client(self.node, "undo", SHOP, "--rollout", "--bake", 0))
        self.assertEqual(self.stored(), OLD)
        self.assertIn("Undo: back to", self.rollout()["reason"])
        self.node.put(SHOP, {"config": 1, "owner": "sales"})
        self.assertIn("also differs in owner", self.expect(1, "undo", SHOP, "--rollout").stderr)
        self.node.request("DELETE", SHOP)
        self.assertIn("leave out --rollout", self.expect(1, "undo", SHOP, "--rollout").stderr)
        self.expect(2, "undo", SCHEMA, "--rollout")

    def test_a_bare_undo_does_not_take_a_rollout_for_the_last_change(self):
        put_file(self.node, b"a: 1", "yaml")
        self.report("web1")
        self.expect(0, "rollout", SHOP, self.file, "--no-wait", "--timeout", NEVER)
        for options in ([], ["--dry-run"], ["--rollout"]):
            self.assertIn("--abort", self.expect(1, "undo", SHOP, *options).stderr)
        self.assertEqual(self.stored(), b"a: 1")
        version = self.node.get(SHOP + "/history")[1]["etag"]
        self.assertNotIn("rollout", self.expect(0, "undo", SHOP, version, "--dry-run").stderr)
        self.expect(0, "rollout", SHOP, "--abort", "--no-wait")
        self.assertIn("never stored", self.expect(0, "undo", SHOP).stderr)
        self.assertNotIn("never stored", self.expect(0, "undo", SHOP).stderr)


class DirectWrites(TurnTest):
    def test_each_write_counts_the_live_instances_of_all_services(self):
        export = self.expect(0, "export", "/app").stdout
        self.report("web1", "web2", "disabled")
        self.expect(0, "disable", "/srv/shop/disabled")
        for host, application in (("o1", SHOP), ("o2", "/app/shopping")):
            self.node.put(f"/srv/orders/{host}", {"endpoints": {}, "nesoi_files": 1, "using": {application: self.base}})
        self.assertEqual(self.expect(0, "put", "/app/new/config", text="1").stderr, "")
        folder = self.folder / "config"
        folder.mkdir()
        (folder / "shop.yaml").write_text("a: 5")
        (folder / "new.json").write_text("2")
        for arguments, options in [
            (["put", SHOP], {"text": '{"name": "shop", "config": {"a": 1}}'}), (["set", SHOP, "a=2"], {}),
            (["edit", SHOP], {"environment": self.editor('echo {\\"a\\":3} >"$0"')}), (["undo", SHOP], {}),
            (["put", CONFIG, self.file], {}), (["apply", folder], {}), (["import", "-"], {"text": export}),
            (["delete", SHOP], {}),
        ]:
            with self.subTest(arguments):
                result = self.expect(0, *arguments, **options)
                self.assertRegex(result.stderr, r"\Anesoi: The \w+ of /app/shop reaches 3 live instances\b.*\n\Z")
                self.assertNotIn("instances", result.stdout)

    def test_more_hosts_than_one_search_returns_are_counted(self):
        host = {"endpoints": {}, "nesoi_files": 1, "using": {SHOP: self.base}}
        hosts = {f"/srv/s{number // 500}/h{number}": host | {"name": f"h{number}"} for number in range(1501)}
        self.assertEqual(self.node.request("POST", "/import", {"nesoi_export": 1, "resources": hosts})[0], 200)
        # A busy machine may run out of time, but must not state a wrong number.
        self.assertRegex(self.expect(0, "delete", SHOP).stderr, "reaches 1501 live|take too long")

    def test_a_token_that_cannot_read_all_hosts_gets_no_exact_number(self):
        node, token = self.start_keyed_node(), self.folder / "token"
        self.prepare(node)
        self.report("web1")
        for number, (rules, text) in enumerate([
            ({}, "is unknown"), ({"/srv/shop": "read"}, "at least 1 live"), ({"/srv": "read"}, "reaches 1 live"),
            ({"/srv": "read", "/srv/orders": "none"}, "at least 1 live"),
        ]):
            token.write_text(node.put(f"/tokens/t{number}", {"allow": {SHOP: "write"} | rules})["token"])
            self.assertIn(text, self.expect(0, "put", CONFIG, "--token-file", token, text=f"a: {number}").stderr)

    def test_a_slow_or_missing_node_does_not_hold_up_the_write(self):
        class SlowSearch(Proxy):
            def do_GET(self):
                while self.path.startswith("/search") and self.server.node.request("GET", CONFIG)[1] == OLD:
                    time.sleep(0.1)
                if not self.path.startswith("/search"):
                    super().do_GET()

        self.report("web1")
        result = self.expect(0, "put", CONFIG, self.file, "--node", self.start_proxy(SlowSearch))
        self.assertIn("unknown, because counting would take too long", result.stderr)
        result = self.expect(0, "delete", SHOP, "--node", f"http://127.0.0.1:{free_port()}", *naming(self.node))
        self.assertIn("reaches 1 live instance", result.stderr)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0


"""nesoi rollout. Most hosts are written by the tests, which so decide when an instance reports what."""

import json
import signal

from support.client.changes import CONFIG, SHOP
from support.client.nodes import Proxy, naming
from support.client.rollouts import DIFFERENCE, NEVER, NEW, OLD, ROLLOUT, RolloutTest
from support.client.running import put_file
from support.client.screen import Screen
from support.patience import eventually
from support.processes import LIMIT, Node


class RollingOut(RolloutTest):
    def test_a_host_that_is_out_of_service_is_skipped(self):
        self.report("web1", "web2")
        self.assertEqual(self.call(self.node, "disable", "/srv/shop/web2").returncode, 0)
        client, _ = self.start()
        self.assertEqual(self.rollout()["skipped"], [{"cause": "maintenance", "host": "/srv/shop/web2"}])
        client.await_output("out of service")

    def test_real_instances_get_a_good_change_and_survive_a_bad_one(self):
        for host in ("web1", "web2"):
            file = self.folder / f"{host}.yml"
            script = f"! grep -q bad {file} && exec sleep 3600"
            client = self.start_client(self.node, "run", "--app", f"shop={file}", "--srv", f"shop/{host}",
                                       "--ttl", NEVER, "--on-change", "restart", "--", "sh", "-c", script)
            self.addCleanup(client.stop)
        eventually("both hosts are alive", lambda: len(self.node.alive_hosts()) == 2, LIMIT)
        self.assertEqual(self.expect(1, "rollout", SHOP, "-", "--bake", NEVER, text="pool: {max: bad}").stdout,
                         'pool.max: 20 → "bad"\n'
                         "Step 1 of 2: web1 … its program has exited since the change, with exit code 1.\n"
                         "Rolled back. web1 is healthy again. 1 of 2 instances never got the change.\n")
        self.assertEqual((self.folder / "web1.yml").read_bytes(), OLD)
        eventually("both hosts are alive", lambda: len(self.node.alive_hosts()) == 2, LIMIT)
        self.expect(0, "rollout", SHOP, self.file, "--bake", 0, "--steps", "100%")
        self.assertEqual([self.stored(), *(file.read_bytes() for file in self.folder.glob("web?.yml"))], [NEW] * 3)

    def test_each_step_gets_a_line(self):
        self.report("web1", "web2", "web3")
        self.report("web4", labels=["canary"])
        self.report("static", nesoi_rollout=0)
        self.node.put("/srv/shop/old", {"endpoints": {}, "using": {SHOP: self.base}})
        client, version = self.start("--label", "canary", "--steps", "50%,100%", "--reason", "larger pool")
        self.report("web4", version=version)
        client.await_output("Step 1 of 3")
        self.assertEqual(self.stored(), OLD)
        self.report("web1", "web2", "web3", version=version)
        self.assert_ends(client, 0, DIFFERENCE, "Skipped: static (the program does not reload its configuration).",
                         "Skipped: old (nesoi is too old for rollouts).", "Step 1 of 3: web4 … done.",
                         "Step 2 of 3: web1 … done.", "Step 3 of 3: web2, web3 … done.",
                         "Promoted. The change is stored. 2 of 6 instances did not try it first.")
        self.assertEqual(self.stored(), NEW)
        self.assertIn("larger pool", self.expect(0, "history", SHOP).stdout)
        self.assertEqual(self.expect(0, "rollout", SHOP, self.file).stdout, "Nothing differs.\n")
        self.assertRegex(self.expect(0, "rollout", SHOP).stdout, f"^Started at .*: larger pool\n{DIFFERENCE}\n")
        self.assertEqual(json.loads(self.expect(0, "get", ROLLOUT).stdout), self.rollout())

    def test_a_host_that_ends_before_its_step_is_named(self):
        self.report("web1", "web2", "web3")
        client, version = self.start()
        self.node.request("DELETE", "/srv/shop/web3")
        self.report("web1", "web2", version=version)
        self.assert_ends(client, 0, DIFFERENCE, "Skipped: web3 (not alive).", "Step 1 of 2: web1 … done.",
                         "Step 2 of 2: web2 … done.", "Promoted. The change is stored.")

    def test_a_refusal_takes_the_change_back(self):
        self.report(*(f"web{number}" for number in range(1, 13)))
        client, _ = self.start()
        self.report("web1", refused="check")
        self.assert_ends(client, 1, DIFFERENCE,
                         "Step 1 of 3: web1 … its health check has failed since the change.",
                         "Rolled back. web1 is healthy again. 11 of 12 instances never got the change.")
        self.assertEqual(json.loads(self.expect(1, "rollout", SHOP, "--json").stdout)["state"], "taken-back")

    def test_the_cause_of_the_host_is_preferred_to_its_expiry(self):
        self.report("web1", "web2")
        client, version = self.start("--steps", 2, bake=NEVER)
        self.report("web2", version=version, ttl=1)
        self.await_state("taken-back")
        self.assertEqual(self.rollout()["failure"]["cause"], "expired")
        self.report("web2", refused="check")
        self.report("web1")
        self.assert_ends(client, 1, DIFFERENCE,
                         "Step 1 of 1: web1, web2 … web2: its health check has failed since the change.",
                         "Rolled back. web1, web2 are healthy again.")
        self.assertIn("web2: its health check has failed since the change.\nRolled back.\n",
                      self.expect(1, "rollout", SHOP).stdout)

    def test_a_silent_host_is_not_called_healthy(self):
        self.report("web1", "web2")
        result = self.expect(1, "rollout", SHOP, self.file, "--timeout", 1)
        self.assertRegex(result.stderr, "slow to start.* --timeout.* --start-timeout")
        self.assertEqual(result.stdout.splitlines()[1:], [
            "Step 1 of 2: web1 … it has not become healthy with the change within 1 s.",
            "Rolled back. web1 is not back with the old version yet. 1 of 2 instances never got the change."])

    def test_a_token_need_not_read_the_service(self):
        node, token = self.start_keyed_node(), self.folder / "token"
        token.write_text(node.put("/tokens/ci", {"allow": {SHOP: "write"}})["token"])
        self.prepare(node)
        self.report("web1")
        client, _ = self.start("--token-file", token)
        self.report("web1", refused="verify")
        self.assert_ends(client, 1, DIFFERENCE, "Step 1 of 1: web1 … its --verify command refuses the change.",
                         "Rolled back. It is unknown whether web1 is healthy again.")

    def test_nothing_starts_without_instances_or_with_wrong_arguments(self):
        self.assertIn("no instance", self.expect(1, "rollout", SHOP, self.file).stderr)
        self.report("web1")
        self.assertIn("nesoi put", self.expect(1, "rollout", "/app/other", self.file).stderr)
        self.assertIn("steps", self.expect(1, "rollout", SHOP, self.file, "--steps", "2&bake=1").stderr)
        invalid = self.expect(1, "rollout", SHOP, "-", "--format", "toml", text="password = hunter2").stderr
        self.assertIn("line 1", invalid)
        self.assertNotIn("hunter", invalid)
        for arguments in ([CONFIG + "?x=1"], ["/srv/shop"], [SHOP, ""], [SHOP, self.folder / "missing"],
                          [SHOP, "--bake", 1], [SHOP, self.file, "--abort"], [SHOP, "--abort", "--promote"],
                          [SHOP, self.file, "--bake", ""]):
            self.expect(2, "rollout", *arguments)
        self.assertIn("has no rollout", self.expect(1, "rollout", SHOP).stderr)
        self.assertEqual(self.stored(), OLD)

    def test_each_format_is_rolled_out_and_secrets_are_masked(self):
        self.report("web1")
        for name, text in {"a.json": '{"password": "hunter1"} // x', "a.toml": 'password = "hunter2"',
                           "a.properties": "password=hunter3", ".env": "PASSWORD=hunter4",
                           "a.ini": "[db]\npassword=hunter5", "nginx.conf": "password hunter6;\r\n"}.items():
            (self.folder / name).write_bytes(text.encode())
            self.assertNotIn("hunter", self.expect(0, "rollout", SHOP, self.folder / name, "--no-wait").stdout)
            self.assertIn("hunter", self.expect(0, "rollout", SHOP, "--no-wait", "--show-secrets").stdout)
            self.expect(0, "rollout", SHOP, "--abort", "--no-wait")
            self.assertEqual(self.rollout()["application"]["config_file"]["text"], text)

    def test_ctrl_c_leaves_the_rollout_running(self):
        self.report("web1", "web2")
        screen = Screen(self, self.nesoi, "rollout", SHOP, self.file, "--timeout", NEVER, *naming(self.node))
        screen.await_text("step 1 of 2")
        screen.type("\x03")
        self.assertEqual(screen.exit_code(), 128 + signal.SIGINT)
        self.assertIn(f"nesoi rollout {SHOP}", screen.text())
        self.assertIn("--abort", self.expect(1, "rollout", SHOP, "-", text="other: 1").stderr)
        self.assertEqual(self.expect(0, "rollout", SHOP, "--promote").stdout, "Step 1 of 2: web1 … not finished.\n"
                         "Promoted. The change is stored. 1 of 2 instances did not try it first.\n")
        self.expect(1, "rollout", SHOP, "--abort")
        self.assertEqual(self.stored(), NEW)

    def test_an_abort_is_a_failure_only_for_the_one_who_waits(self):
        self.report("web1", "web2")
        client, _ = self.start(bake=NEVER)
        aborting = self.start_client(self.node, "rollout", SHOP, "--abort")
        self.await_state("aborted")
        self.report("web1")
        lines = ["Step 1 of 2: web1 … not finished.",
                 "Aborted. web1 is healthy again. 1 of 2 instances never got the change."]
        self.assert_ends(client, 1, DIFFERENCE, *lines)
        self.assert_ends(aborting, 0, *lines)

    def test_another_write_supersedes_the_rollout(self):
        self.report("web1")
        client, _ = self.start(bake=NEVER)
        put_file(self.node, b"other: 1", "yaml")
        self.assert_ends(client, 1, DIFFERENCE, "Step 1 of 1: web1 … not finished.",
                         "Superseded by another change of the application.")


class RolloutFailures(RolloutTest):
    def test_only_the_version_that_was_compared_is_changed(self):
        class Interfering(Proxy):
            def do_POST(self):
                put_file(self.server.node, b"other: 1", "yaml")
                self.do_GET()

        self.report("web1")
        result = self.expect(1, "rollout", SHOP, self.file, "--node", self.start_proxy(Interfering))
        self.assertIn("has changed since it was compared", result.stderr)
        self.assertEqual(self.node.request("GET", ROLLOUT)[0], 404)

    def test_a_start_whose_response_is_lost_is_followed(self):
        self.report("web1")
        lossy = ["--node", self.start_proxy(Proxy, loses_responses=True)]
        for nodes in (lossy, lossy + naming(self.node)):
            self.assertIn("web1 … running.", self.expect(0, "rollout", SHOP, self.file, "--no-wait", *nodes).stdout)
            self.expect(0, "rollout", SHOP, "--abort", "--no-wait")

    def test_the_command_survives_its_node_which_is_the_leader(self):
        first = self.start_node("--gossip-interval", 100, "--priority", 1)
        others = [self.start_node("--gossip-interval", 100, "--seed", f"127.0.0.1:{first.port}") for _ in range(2)]

        def agrees(node: Node) -> bool:
            cluster = node.get("/cluster")
            return (cluster["leader"] == first.get("/cluster")["self"]["id"]
                    and sum(member["level"] > 0 for member in cluster["members"]) == 3)
        eventually("all nodes have the same leader", lambda: all(map(agrees, [first, *others])), LIMIT)
        self.prepare(first)
        self.report("web1")
        eventually("all nodes have the application and the host",
                   lambda: all(node.get("/app") and node.get("/srv/shop") for node in others), LIMIT)
        client, version = self.start(*naming(first, *others), "--timeout", NEVER)
        for self.node in others:
            self.await_state("running")
        first.kill()
        self.report("web1", version=version)
        self.assert_ends(client, 0, DIFFERENCE, "Step 1 of 1: web1 … done.", "Promoted. The change is stored.")

    def test_the_earlier_rollout_of_a_lagging_node_is_ignored(self):
        self.report("web1")
        self.expect(0, "rollout", SHOP, self.file, "--no-wait")
        earlier = [self.expect(0, "rollout", SHOP, "--abort", "--no-wait", "--json").stdout.encode()] * 2

        class Lagging(Proxy):
            def do_GET(self):
                if self.path != ROLLOUT or not earlier:
                    return super().do_GET()
                self.send_response_only(200)
                self.send_header("Content-Type", "application/json")
                self.end_headers()
                self.wfile.write(earlier.pop())

        client, version = self.start("--node", self.start_proxy(Lagging), "--timeout", NEVER)
        eventually("the client has received the earlier rollout after its start", lambda: not earlier, LIMIT)
        self.report("web1", version=version)
        self.assert_ends(client, 0, DIFFERENCE, "Step 1 of 1: web1 … done.", "Promoted. The change is stored.")

    def test_the_end_is_found_after_the_next_rollout_has_begun(self):
        self.report("web1")
        self.node.put("/srv/shop/old", {"endpoints": {}, "using": {SHOP: self.base}})
        client, _ = self.start("--timeout", NEVER)
        client.await_output("Skipped")
        client.process.send_signal(signal.SIGSTOP)
        self.expect(0, "rollout", SHOP, "--promote")  # The poll of the stopped client gets only the first state.
        self.expect(0, "rollout", SHOP, "-", "--no-wait", text="other: 1")
        client.process.send_signal(signal.SIGCONT)
        self.assertEqual(client.exit_code(), 0, client.output())
        self.assertIn("Promoted.", client.output())

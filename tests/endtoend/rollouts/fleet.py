# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Changes to twelve instances under steady load. See docs/internals/rollouts.md#what-the-tests-show."""

import os
import re
import signal
import time

from support.fleets import CANARY, NAMES, NEVER, NGINX_BASICS, QUARTER, FleetTest, serving
from support.patience import eventually
from support.processes import free_port
from support.recipes import program
from support.rollouts import ROLLOUT

CRASHES = 'retunr 200 "$name bad";\n'
UNHEALTHY = serving("bad", 500)

PROXY = """
daemon off; pid nginx.pid;
events {}
http {
    %s
    proxy_read_timeout {{app/proxy/timeout}};
    upstream shop {
        {{#srv/shop:http?ip}}
        server {{address}}:{{port}};
        {{/srv/shop:http?ip}}
    }
    server { listen 127.0.0.1:%d; location / { proxy_pass http://shop; } }
}
"""


class GoodChanges(FleetTest):
    def test_a_change_reaches_a_quarter_at_a_time(self):
        self.start_haproxy_and_load()
        watcher = self.start_nesoi("watch", "/app/shop")
        watcher.await_output("first")
        command = self.start_rollout("shop", serving("good"), "--bake", 1, "--timeout", NEVER)
        self.await_start(NAMES[QUARTER], "good")  # The first batch of the last step
        self.kill_leader_if_wanted()
        self.assert_promoted(command, NAMES)
        watcher.await_output("good")
        self.assert_no_outage(QUARTER)

    def test_another_canary_replaces_one_that_is_scaled_down(self):
        self.start_haproxy_and_load()
        command = self.start_rollout("shop", serving("good"), "--bake", 5, "--timeout", NEVER)
        version = self.await_state("shop", "running")["version"]
        eventually("the canary is healthy with the change",
                   lambda: self.leader.get("/srv/shop").get(CANARY, {}).get("using", {}).get("/app/shop") == version)
        canary = self.instances.pop(CANARY)
        canary.process.terminate()
        self.kill_leader_if_wanted()
        canary.exit_code()
        rollout = self.assert_promoted(command, NAMES[1:])
        self.assertEqual(rollout["steps"][0], [f"/srv/shop/{NAMES[1]}"])
        self.assertEqual([(one["host"], one["cause"]) for one in rollout["skipped"]],
                         [(f"/srv/shop/{CANARY}", "stopped")])
        self.assert_no_outage(QUARTER)


class BadChanges(FleetTest):
    def test_a_change_that_crashes_at_the_start_reaches_only_the_canary(self):
        self.roll_out_bad_change("shop", CRASHES, "exit", "--timeout", NEVER)

    def test_a_change_that_never_becomes_healthy_reaches_only_the_canary(self):
        self.roll_out_bad_change("shop", UNHEALTHY, "check")

    def test_a_bad_value_for_a_template_reaches_only_the_canary(self):
        self.roll_out_bad_change("theme", "color: bad value\n", "exit", "--timeout", NEVER)

    def test_a_change_that_crashes_under_load_reaches_only_the_canary(self):
        self.start_haproxy_and_load()
        command = self.start_rollout("shop", serving("bad"), "--bake", NEVER, "--timeout", NEVER)
        self.load.await_responses("bad", [CANARY])
        self.kill_leader_if_wanted()
        os.kill(int((self.folder / CANARY / "nginx.pid").read_text()), signal.SIGKILL)
        self.assert_rolled_back("shop", command, "exit")

    def test_a_proxy_that_refuses_a_value_keeps_its_hosts_current(self):
        port, folder = free_port(), self.folder / "proxy"
        folder.mkdir()
        (folder / "template").write_text(PROXY % (NGINX_BASICS, port))
        self.put_file("proxy", "yaml", "timeout: 60s\n")
        nginx = [program("nginx"), "-e", "stderr", "-p", str(folder)]
        proxy = self.start_nesoi("run", "--template", f"{folder}/template={folder}/nginx.conf", "--on-change", "HUP",
                                 "--verify", " ".join([*nginx, "-t", "-c"]), "--", *nginx, "-c", "nginx.conf")
        self.start_load(port)
        self.put_file("proxy", "yaml", "timeout: 10 sec\n")
        proxy.await_output("is refused")

        old, new = self.instances, [name.replace("web", "new") for name in NAMES]
        self.instances = {name: self.start_instance(name) for name in new} | {"proxy": proxy}
        self.kill_leader_if_wanted()
        self.load.await_responses("first", new)
        for instance in old.values():
            instance.stop()
        eventually("the proxy has only the new hosts",
                   lambda: set(re.findall(r"server [\d.]+:(\d+);", (folder / "nginx.conf").read_text()))
                   == {str(self.ports[name]) for name in new})
        self.load.await_responses("first", new)
        self.end_load()
        self.assertEqual(self.load.failures, [])

    def test_all_instances_return_from_a_write_that_crashes(self):
        self.write_bad_change(CRASHES, "exit")

    def test_all_instances_return_from_a_write_that_never_becomes_healthy(self):
        self.write_bad_change(UNHEALTHY, "check")

    def roll_out_bad_change(self, application: str, text: str, cause: str, *options: object) -> None:
        self.start_haproxy_and_load()
        watcher = self.start_nesoi("watch", f"/app/{application}")
        watcher.await_output("config")
        with self.gate(CANARY):
            command = self.start_rollout(application, text, "--bake", NEVER, *options)
            self.await_start(CANARY, "bad")
            self.kill_leader_if_wanted()
        self.assert_rolled_back(application, command, cause)
        self.assertNotIn("bad", watcher.output())

    def write_bad_change(self, text: str, cause: str) -> None:
        """Requests do fail here, because a direct write reaches all instances at once."""
        self.start_haproxy_and_load()
        self.put_file("shop", "text", text)
        written_at = time.monotonic()
        self.kill_leader_if_wanted()
        for name in NAMES:
            self.await_start(name, "first", 2)
        self.load.await_responses("first")
        self.end_load(f", all serve again after {time.monotonic() - written_at:.1f} s")
        self.await_hosts(NAMES)
        for host in self.live_nodes[0].get("/srv/shop").values():
            self.assertEqual(host["refused"]["/app/shop"]["cause"], cause)
        self.assertEqual(self.count_starts(""), dict.fromkeys(NAMES, 3))


class Abort(FleetTest):
    def test_an_abort_in_the_last_step_returns_a_quarter_at_a_time(self):
        self.start_haproxy_and_load()
        with self.gate(NAMES[-1]):  # This keeps the last step from passing.
            command = self.start_rollout("shop", serving("good"), "--bake", 1, "--timeout", NEVER)
            self.await_start(NAMES[-1], "good")
            self.load.await_responses("good", NAMES[:-1])
            abort = self.start_nesoi("rollout", "/app/shop", "--abort")
            self.await_start(NAMES[-1], "first", 2)
        self.await_start(CANARY, "first", 2)
        self.kill_leader_if_wanted()
        self.assert_exits(abort, 0)
        self.assert_exits(command, 1)
        self.assertEqual(self.await_state("shop", "aborted")["step"], 3)
        self.load.await_responses("first")
        self.assertEqual(self.count_starts(""), dict.fromkeys(NAMES, 3))
        self.assert_no_outage(QUARTER)


class AbortWithoutNodes(FleetTest):
    def test_instances_return_a_quarter_at_a_time_by_their_own_timers(self):
        self.start_haproxy_and_load()
        reached = NAMES[:3 * QUARTER]
        self.start_rollout("shop", serving("good"), "--steps", len(reached), "--bake", NEVER, "--timeout", 15)
        self.load.await_responses("good", reached)
        self.send(self.leader, 200, "POST", f"{ROLLOUT}/abort")
        self.await_start(CANARY, "first", 2)  # The leader waits 2 s before this batch, so all have seen the abort.
        for node in self.nodes:
            node.kill()
        self.assertLessEqual(self.count_starts("first").total(), len(NAMES) + QUARTER)
        self.load.await_responses("first", NAMES[QUARTER:])
        self.assertEqual(self.count_starts(""), dict.fromkeys(NAMES, 1) | dict.fromkeys(reached, 3))
        self.assert_no_outage(QUARTER)


class GoodChangesWithKilledLeader(GoodChanges):
    kills_leader = True


class BadChangesWithKilledLeader(BadChanges):
    kills_leader = True


class AbortWithKilledLeader(Abort):
    kills_leader = True

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The values of a template are tried, refused and kept like a file, while its hosts stay current."""

import json

from support.client.fragile import PATIENT, FragileTest
from support.client.running import SHOP, await_end
from support.needs import needs
from support.patience import eventually

from .templates import add_host

TEMPLATE = '[{{app/shop}}{{#srv/web}}, "{{name}}"{{/srv/web}}]\n'
RENDERED = f"--template in=shop.json {PATIENT} --on-change HUP"
# Refuses the value 13, and hangs at 99 while the file "hold" exists.
VERIFY = "grep -q 99 $1 && echo >> slow && while [ -e hold ]; do sleep 0.05; done; ! grep -q 13 $1\n"


@needs("long")
class TemplateValues(FragileTest):
    def setUp(self):
        super().setUp()
        (self.folder / "in").write_text(TEMPLATE)
        (self.folder / "verify").write_text(VERIFY)

    def add(self, name: str) -> None:
        add_host(self.node, name, service="web")

    def test_a_candidate_that_crashes_the_program_is_rolled_back(self):
        (self.folder / "in").write_text('"{{app/shop}}"\n')
        self.run_fragile(f"--template in=shop.json {PATIENT} --on-change restart", "1")
        self.await_refusal(self.roll_out(b'"crash"'), "exit")
        self.assertEqual(self.await_state("taken-back")["failure"]["cause"], "exit")
        self.await_loaded("1", "crash", "1")

    def test_a_candidate_that_lacks_a_value_or_is_refused_never_reaches_the_file(self):
        self.run_fragile(f"{RENDERED} --verify 'sh verify'", [1])
        for content, cause in ((b"{}", "template"), (b"13", "verify")):
            self.await_refusal(self.roll_out(content), cause)
            self.assertEqual(self.await_state("taken-back")["failure"]["cause"], cause)
        self.await_loaded([1])

    def test_the_rollback_and_the_promotion_keep_the_current_hosts(self):
        self.run_fragile(RENDERED, [1])
        self.await_using(self.roll_out(b"2"))
        self.await_loaded([1], [2])
        self.add("a")
        self.await_loaded([1], [2], [2, "a"])
        self.end_rollout("abort")
        self.await_loaded([1], [2], [2, "a"], [1, "a"])
        self.await_using(self.roll_out(b"3"))
        self.end_rollout("promote")
        self.await_using(self.node.get(SHOP)["updated_at"])
        self.await_loaded([1], [2], [2, "a"], [1, "a"], [3, "a"])
        self.assertEqual(list(self.folder.glob(".*")), [])

    def test_no_candidate_outlasts_a_killed_nesoi(self):
        client = self.run_fragile(RENDERED, [1])
        self.await_using(self.roll_out(b"2"))
        self.await_loaded([1], [2])
        self.add("a")
        self.await_loaded([1], [2], [2, "a"])
        client.kill()
        self.node.kill()
        self.environment["XDG_CACHE_HOME"] = "/dev/null"
        self.assertEqual(json.loads(self.shell("nesoi run --template in=shop.json -- cat shop.json").stdout), [1, "a"])
        self.assertEqual(list(self.folder.glob(".*")), [])

    def test_the_last_good_values_get_the_current_hosts_also_after_a_restart(self):
        options = f"{RENDERED} --verify 'sh verify'"
        client = self.run_fragile(options, [1])
        bad = self.store(13)
        self.await_refusal(bad, "verify")
        self.add("a")
        self.await_loaded([1], [1, "a"])
        client.stop()
        await_end(self.pid())
        self.add("b")
        self.run_fragile(options, [1, "a", "b"])
        self.await_refusal(bad, "verify")
        self.add("c")
        self.await_loaded([1, "a", "b"], [1, "a", "b", "c"])

    def assert_hosts_overtake(self, options: str) -> None:
        """Lets the verification of a value hang while a host comes."""
        self.run_fragile(f"{RENDERED} {options} --verify-timeout 600", [1])
        (self.folder / "hold").touch()
        self.store(99)
        eventually("the command hangs", (self.folder / "slow").exists)
        self.add("a")
        self.await_loaded([1], [1, "a"])
        (self.folder / "hold").unlink()
        self.await_loaded([1], [1, "a"], [99, "a"])

    def test_hosts_overtake_the_slow_verification_of_a_value(self):
        self.assert_hosts_overtake("--verify 'sh verify'")

    def test_hosts_overtake_a_value_that_is_placed(self):
        self.assert_hosts_overtake("--verify-in-place 'sh verify shop.json'")

    def test_hosts_without_a_command_overtake_a_value_that_is_placed(self):
        self.node.put("/app/main", {"config": 1})
        self.assert_hosts_overtake("--app main=main.json --verify 'main=sh verify shop.json'")

    def test_a_host_that_is_refused_holds_up_no_value(self):
        client = self.run_fragile(f"{RENDERED} --verify 'sh verify'", [1])
        self.add("web13")
        client.await_output("shop.json is not replaced")
        self.await_using(self.store(2))
        self.await_loaded([1], [2])

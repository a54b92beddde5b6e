# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What `nesoi instances` and the status say when nesoi run restarts its program. See docs/reference/instances.md."""

from support.client.running import SHOP
from support.client.starting import FOREVER, StartTest
from support.needs import needs
from support.patience import eventually


@needs("long")
class ExplainedRestarts(StartTest):
    def await_reason(self, text: str) -> None:
        eventually(f"the reason has: {text}", lambda: text in self.instance().get("reason", ""))

    def start_serving(self, options: str) -> None:
        self.start_instance(options)
        self.await_serving(self.base)

    def outage(self) -> dict:
        entries = self.node.get("/status?path=/srv/shop")["entries"]
        self.assertEqual([entry for entry in entries[1:] if "application" in entry["details"]], [])
        return entries[0]

    def test_a_change_is_named_while_the_program_starts_but_not_after_it_has_served(self):
        self.start_serving("--start-timeout 600")
        (self.folder / "broken-2").touch()
        version = self.store(2)
        self.await_reason("has not passed yet. Nesoi has restarted it for a change of /app/shop.")
        (self.folder / "broken-2").unlink()
        self.await_serving(version)
        (self.folder / "broken-2").touch()
        self.await_state("unhealthy")
        self.assertNotIn("Nesoi", self.instance()["reason"])

    def test_a_rollout_and_its_rollback(self):
        self.start_serving("--start-timeout 600")
        self.delay_starts(FOREVER)
        self.shell(f"echo 2 | nesoi rollout {SHOP} - --no-wait")
        self.await_reason("for a rollout of /app/shop.")
        self.shell(f"nesoi rollout {SHOP} --abort --no-wait")
        self.await_reason("to return to the earlier version of /app/shop.")

    def test_new_hosts_in_a_template(self):
        (self.folder_of("web1") / "db.in").write_text("{{#srv/db}}{{name}}{{/srv/db}}")
        self.node.put("/srv/db/a", {"endpoints": {}})
        self.start_serving("--start-timeout 600 --template db.in=db.conf")
        self.delay_starts(FOREVER)
        self.node.put("/srv/db/b", {"endpoints": {}})
        self.await_reason("Nesoi has restarted it for new hosts in a template.")

    def test_a_fallback_and_a_retry_blame_no_change(self):
        self.start_serving("--fallback 1h --start-timeout 600")
        version = self.store(2)
        self.await_serving(version)
        (self.folder / "broken-1").touch()  # The reason ends as soon as the earlier version is healthy.
        (self.folder / "broken-2").touch()
        self.await_reason("to fall back from a change of /app/shop.")
        (self.folder / "broken-1").unlink()
        self.await_refusal(version, "check")
        self.await_serving(self.base)

        (self.folder / "broken-1").touch()
        self.await_reason("to try a change of /app/shop, because it is not healthy with the earlier version.")
        eventually("it has that version", lambda: self.instance()["applications"][SHOP].get("retry"))
        self.assertIn("(retries the stored version)", self.shell("nesoi instances", 1).stdout)
        entry = self.outage()
        self.assertEqual((entry["situation"], entry["details"]["action"]), ("usual", "retry"))

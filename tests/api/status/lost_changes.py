# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Changes that a write on another node has overwritten, and timestamps in the future."""

import json
import re
import signal
import subprocess

from support.clocks import clock_ahead
from support.needs import needs
from support.patience import eventually
from support.policies import export_of
from support.processes import Node, is_running

from .statussetup import StatusTest, by_type

MANY = 150  # Their entries need several reports to the leader.


def losses(node: Node) -> dict[str, dict]:
    """Returns the entries by the names of their applications."""
    return {entry["path"].removeprefix("/app/"): entry for entry in node.get("/status?path=/app")["entries"]
            if entry["type"] == "change-overwritten"}


@needs("long", "faketime")
class LostChanges(StatusTest):
    """Nodes miss each other's writes, because they run at different times. A wrong clock saves the five seconds."""

    def write(self, node: Node, **configs: object) -> None:
        """None deletes an application."""
        for name, config in configs.items():
            if config is None:
                self.ask("admin", 204, "DELETE", f"/app/{name}", node=node)
            else:
                node.put(f"/app/{name}", {"config": config})

    def stop(self, node: Node) -> None:
        node.send_signal(signal.SIGTERM)
        eventually("the node has stopped", lambda: not is_running(node.pid))
        node.kill()

    def add_node(self) -> Node:
        node = self.start_with_key("--seed", f"127.0.0.1:{self.node.port}")
        eventually("it has the history", lambda: b"nesoi_history_copied 1" in node.request("GET", "/metrics")[1])
        return node

    def await_losses(self, nodes: list[Node], *names: str) -> dict[str, dict]:
        for node in nodes:
            eventually(f"the status lists {names[:9]}", lambda: sorted(losses(node)) == sorted(names))
        return losses(nodes[0])

    def follow(self, entry: dict, command: str, *options: str) -> subprocess.CompletedProcess:
        """Runs a command of the advice."""
        words = re.search(rf"nesoi ({command} .*?)[.,]( |$)", entry["next_step"])[1].split()
        result = self.call(self.node, *words, *options, environment={"NESOI_TOKEN": self.secrets["admin"]})
        self.assertEqual(result.returncode, 0, result)
        return result

    def overwrite(self, lost: dict, *winners: dict) -> Node:
        """Writes on a second node, and later on the first one. Returns the second node, which is running again."""
        other = self.add_node()
        self.stop(self.node)
        self.write(other, **lost)
        self.stop(other)
        self.node.start(environment=clock_ahead(10))
        for configs in winners:
            self.write(self.node, **configs)
        other.start(environment=clock_ahead(10))
        return other

    def test_each_kind_of_loss_is_listed_with_commands_that_work(self):
        names = "edited", "busy", "deleted", "revived", "equal", "unchanged", "bygone", "skipped"
        self.write(self.node, **dict.fromkeys(names, "base"))
        other = self.overwrite(
            dict.fromkeys(["edited", "busy", "deleted", "equal", "created"], "lost")
            | {"revived": None, "bygone": None, "unchanged": "base"},
            dict.fromkeys(["edited", "revived", "unchanged", "created", "skipped"], "won")
            | {"deleted": None, "bygone": None, "equal": "lost"},
            {"skipped": "again"}, *({"busy": number} for number in range(18)))
        nodes = [self.node, other]
        entries = self.await_losses(nodes, "edited", "busy", "deleted", "revived", "created")
        self.assertEqual(entries, losses(other))
        self.run_status(0, "/app/edited")

        self.assertRegex(self.follow(entries["edited"], "history").stdout, r"\(overwritten\)(.|\n)*lost")
        for name in "edited", "busy", "deleted", "created":
            self.follow(entries[name], "undo")
            self.assertEqual(self.node.get(f"/app/{name}")["config"], "lost")
        self.follow(entries["revived"], "delete")
        self.await_losses(nodes)

    def test_an_entry_outlasts_restarts_until_it_is_acknowledged(self):
        self.write(self.node, mail="base", news="base", gone="base")
        other = self.overwrite(dict.fromkeys(["mail", "news", "gone"], "lost"), {"mail": 1, "news": 1, "gone": None},
                               {"mail": 2})
        nodes = [self.node, other]
        entries = self.await_losses(nodes, "mail", "news", "gone")
        self.assertNotIn("change-overwritten", self.run_status(0, "/app", client="auditor").stdout)
        self.write(other, news=2)
        self.assertNotIn("news", losses(other))
        self.follow(entries["gone"], "acknowledge")
        self.await_losses(nodes, "mail")

        for node in nodes:
            node.kill()
        for node in nodes:
            node.start(environment=clock_ahead(10))
        self.assertEqual(self.await_losses(nodes, "mail")["mail"], entries["mail"])
        self.stop(other)
        self.await_losses([third := self.add_node(), self.node], "mail")
        self.follow(entries["mail"], "acknowledge")
        self.await_losses([self.node, third])

    def test_the_advice_suits_a_policy(self):
        self.write(self.node, mail="base", news="base")
        other = self.overwrite({"mail": "lost", "news": None}, {"mail": "won", "news": "won"})
        self.await_losses([self.node, other], "mail", "news")
        self.node.put("/policies/all", {"covers": "/app/*"})
        entries = losses(self.node)
        self.follow(entries["news"], "delete")
        self.register(self.node, "/srv/mail/one", "", using={"/app/mail": self.node.get("/app/mail")["updated_at"]})
        self.follow(entries["mail"], "undo", "--no-wait")
        self.assertEqual(self.node.get("/app/mail/rollout")["state"], "running")

    def test_many_losses_reach_a_leader_that_has_not_seen_them(self):
        names = [f"a{number}" for number in range(MANY)]
        self.ask("admin", 200, "POST", "/import", export_of(dict.fromkeys(names, "base")))
        other = self.overwrite(dict.fromkeys(names, "lost"), dict.fromkeys(names, "won"))
        self.assertIs(self.await_leader([self.node, other]), self.node)
        self.await_losses([self.node, other], *names)
        self.assertTrue(self.node.get("/status")["complete"])


@needs("faketime")
class Timestamps(StatusTest):
    def test_timestamps_in_the_future_are_listed_after_the_clock_is_corrected(self):
        self.node.kill()
        self.node.start(environment=clock_ahead(30 * 24 * 3600))
        written = self.node.put("/app/mail", {"config": 1})["updated_at"]
        self.assertNotIn(b"timestamps-ahead", self.node.request("GET", "/status")[1])
        self.restart()
        entry = by_type(self.node.get("/status"))["timestamps-ahead"]
        self.assertEqual((entry["severity"], entry["details"]), ("info", {"until": written, "resource": "/app/mail"}))
        self.assertIn("Resource /app/mail", self.run_status(0, "/cluster").stdout)
        self.assertNotIn("mail", self.run_status(0, "/cluster", "--json", client="auditor").stdout)

        command = re.search(r"nesoi (history .*)\.", entry["next_step"])[1].split()
        listed = self.call(self.node, *command, "--json", environment={"NESOI_TOKEN": self.secrets["admin"]})
        self.assertEqual(json.loads(listed.stdout)[0]["path"], "/app/mail")
        self.ask("admin", 204, "DELETE", "/app/mail")
        self.restart()
        self.assertIn("timestamps-ahead", by_type(self.node.get("/status")))

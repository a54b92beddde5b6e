# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The links in chat messages that lead to the web page."""

import json
import re

from support.client.changes import SHOP, ChangeTest
from support.client.policies import PolicyTest
from support.client.rollouts import NEVER
from support.patience import eventually
from support.processes import LIMIT, Node
from support.receiver import Receiver

PUBLIC = ("--public-url", "https://nesoi.example/below/")
PAGE = "https://nesoi.example/below/ui/"
HOOK = f"{SHOP}/web-hooks/team"


def links_in(message: dict) -> list[str]:
    if "blocks" in message:
        markup = "".join(block["text"]["text"] for block in message["blocks"] if block["text"]["type"] == "mrkdwn")
        return re.findall(r"<([^|>]+)\|Open the \w+>", markup)
    return re.findall(r"\[Open the \w+\]\(([^)]+)\)", message.get("text") or message["content"])


class ChatTest(ChangeTest):
    def setUp(self):
        super().setUp()
        self.receiver = Receiver(self, status=200)
        self.chat = f"slack+{self.receiver.url}hidden"

    def start_node(self, *options: object) -> Node:
        return super().start_node("--hook-timeout", int(LIMIT), *(options or PUBLIC))

    def assert_linked(self, text: str, view: str) -> None:
        """Waits for the message with this text."""
        def found() -> list[dict]:
            return [one.json() for one in self.receiver.notifications if text.encode() in one.body]
        eventually(f"a message says {text!r}", found, LIMIT)
        self.assertIn(PAGE + view, links_in(found()[0]))


class Links(ChatTest):
    def add(self, owner: str, *options: object) -> str:
        """Returns the warnings."""
        output = self.expect(0, "hook", "add", owner, "team", self.chat, *options).stderr
        return "".join(line for line in output.splitlines() if "does not exist yet" not in line)

    def send_test(self, hook: str = HOOK) -> dict:
        self.expect(0, "hook", "test", hook)
        return self.receiver.notifications[-1].json()

    def test_each_chat_gets_links_only_if_it_asks(self):
        for service in ("slack", "mattermost", "discord"):
            for attributes, links in (({}, []), ({"nesoi_links": True}, [f"{PAGE}#{SHOP}"])):
                self.node.put(HOOK, {"endpoint": f"{service}+{self.receiver.url}hidden"} | attributes)
                message = self.send_test()
                self.assertEqual(links_in(message), links)
                self.assertEqual("nesoi.example" in json.dumps(message), bool(links))

    def test_a_service_and_a_prefix(self):
        self.assertEqual(self.add("/srv/shop", "--links") + self.add("/app/prod-*", "--links"), "")
        self.assertEqual(links_in(self.send_test("/prefix-hooks/app.prod-/team")), [PAGE])
        self.node.put("/srv/shop/web1", {"endpoints": {}})
        self.node.put("/app/prod-mail", {"config": 1})
        self.assert_linked("registered web1", "#/srv/shop")
        self.assert_linked("created /app/prod-mail", "#/app/prod-mail/history")

    def test_a_node_says_why_it_sends_no_links(self):
        for options, advice in ((("--ui", "on"), "with --public-url URL"), ((*PUBLIC, "--ui", "off"), "page is off")):
            self.node = self.start_node(*options)
            self.assertEqual(self.add("/app/other"), "")
            self.assertIn(advice, self.add(SHOP, "--links"))
            self.assertEqual(len(self.send_test()["blocks"]), 1)

    def test_a_program_gets_no_links(self):
        self.assertIn("slack+", self.expect(0, "hook", "add", SHOP, "team", self.receiver.url, "--links").stderr)
        self.assertNotIn("/ui/", json.dumps(self.send_test()))

    def test_other_values_are_kept_and_have_no_effect(self):
        for value in ("true", 1, None, ["a"], {"nesoi_links": True}, False):
            self.node.put(HOOK, {"endpoint": self.chat, "nesoi_links": value})
            result = self.expect(0, "put", HOOK, text=json.dumps(self.node.get(HOOK)))
            self.assertEqual("has no effect" in result.stderr, value is not False)
            self.assertEqual(self.node.get(HOOK)["nesoi_links"], value)
            self.assertEqual(links_in(self.send_test()), [])

    def test_an_existing_web_hook_can_get_links(self):
        self.add(SHOP)
        hook = json.loads(self.expect(0, "get", HOOK).stdout)
        self.expect(0, "put", HOOK, text=json.dumps(hook | {"nesoi_links": True}))
        self.assertEqual(links_in(self.send_test()), [f"{PAGE}#{SHOP}"])

    def test_apply_and_an_export_keep_the_attribute(self):
        self.add(SHOP, "--links")
        (self.folder / "config").mkdir()
        (self.folder / "config/shop.yaml").write_text("a: 1\n")
        self.expect(0, "apply", self.folder / "config")
        export = self.expect(0, "export").stdout
        self.node.put(HOOK, {"endpoint": self.chat})
        self.expect(0, "import", "-", text=export)
        self.assertIs(self.node.get(HOOK)["nesoi_links"], True)


class LinksOfChanges(ChatTest, PolicyTest):
    def start_node(self, *options: object) -> Node:
        return super().start_node(*options, *PUBLIC)

    def setUp(self):
        super().setUp()
        self.report("web1")
        self.run_as("admin", 0, "hook", "add", SHOP, "team", self.chat, "--links")

    def test_a_proposal_keeps_its_link_until_it_is_stored(self):
        self.protect("--approvals", 1)
        self.propose()
        view = f"#{SHOP}/rollout?proposal={self.proposal()['id']}"
        self.assert_linked("proposed a change", view)
        self.run_as("alice", 0, "approve", SHOP, "--yes")
        self.assert_linked("started a rollout", view)
        self.pass_step()
        self.assert_linked("changed /app/shop", f"#{SHOP}/history")

    def test_a_rejected_proposal(self):
        self.protect("--approvals", 1)
        self.propose()
        self.run_as("alice", 0, "reject", SHOP, "--reason", "no")
        self.assert_linked("rejected the proposal", f"#{SHOP}/rollout?proposal={self.proposal()['id']}")

    def test_rollouts_without_a_proposal(self):
        def start() -> str:
            self.run_as("ci", 0, "rollout", SHOP, self.file, "--no-wait", "--timeout", NEVER)
            return f"#{SHOP}/rollout?version=" + re.sub(r"\D", "", self.rollout()["version"])
        view = start()
        self.assert_linked("started a rollout", view)
        self.run_as("ci", 0, "rollout", SHOP, "--abort", "--no-wait")
        self.assert_linked("aborted the rollout", view)
        view = start()
        self.report("web1", refused="check")
        self.assert_linked("Rolled back", view)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The filters of nesoi history, nesoi rollouts, and the parameters of GET /history behind them."""

import json
import re

from support.client.changes import SCHEMA, SHOP, ChangeTest
from support.client.nodes import Proxy, naming
from support.client.policies import PolicyTest
from support.client.rollouts import NEVER
from support.client.screen import Screen
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT
from support.versions import short_name


class OldNode(Proxy):
    """Ignores the parameters that release 0.2.0 does not know."""

    def do_GET(self):
        self.path = re.sub("&(keys|hosts|rollouts)=", "&unknown=", self.path)
        super().do_GET()


@needs("long")
class HistorySearch(ChangeTest):
    def found(self, *options: object, path: str = "/") -> list[dict]:
        return json.loads(self.expect(0, "history", path, "--json", *options).stdout)

    def keys_of(self, config: object) -> list[str]:
        self.node.put(SHOP, {"config": config})
        return self.node.get("/history?keys=true&limit=1")[0]["keys"]

    def test_a_key_is_found_behind_many_other_changes(self):
        self.node.put(SHOP, {"config": {"billing": {"vat": 19}, "private": 1}})
        self.expect(0, "set", SHOP, "billing.vat=7", "a=1", "--reason", "new law")
        self.expect(0, "set", SHOP, "private=2")
        many = {f"/app/a{i}": {"name": f"a{i}", "config": {"n": i}} for i in range(1100)}
        self.expect(0, "import", "-", text=json.dumps({"nesoi_export": 1, "resources": many}))
        result = self.expect(0, "history", "/", "--key", "VAT")
        self.assertRegex(result.stdout, r"^TIME.*\n.*/app/shop .* billing.vat +new law\n.* created\n$")
        self.assertEqual(result.stderr, "")
        self.assertIn("Older changes", self.expect(0, "history", SHOP, "--key", "billing", "--limit", 1).stderr)
        self.assertIn("19 → 7", self.expect(0, "history", SHOP, "--key", "billing.vat", "--diff").stdout)
        self.assertEqual(self.found("--key", "bill"), [])

    def test_keys_reach_into_new_objects_and_lists_but_not_into_secrets(self):
        self.assertEqual(self.keys_of({"db": [{"port": 1}], "tags": [1]}), ["db[0].port", "tags"])
        self.assertEqual(self.keys_of({"tags": [1], "password": {"hunter": 1}}), ["db[0].port", "password"])
        self.expect(0, "put", SCHEMA, "-", text='{"properties": {"codes": {"writeOnly": true}}}')
        self.assertEqual(self.keys_of({"tags": [1], "codes": {"hunter": 1}}), ["codes", "password"])
        self.expect(0, "delete", SCHEMA)
        self.assertNotIn("hunter", json.dumps(self.node.get("/history?keys=true")))

    def test_large_texts_make_short_pages(self):
        for number in range(6):
            self.node.put(SHOP, {"config": {"n": number, "text": "x " * 200_000}})
        self.assertLess(len(self.node.get("/history?keys=true")), 6)
        self.assertEqual(len(self.found("--key", "n")), 6)

    def test_what_cannot_be_searched_is_counted(self):
        self.node = self.start_node("--history-size", 0)
        self.node.put("/app/mail", {"config": {"k" * 1000: {str(i): i for i in range(100)}, "max": 1}})
        for number in range(2):
            self.node.put(SHOP, {"config": {"max": number}})
        eventually("the first version is gone", lambda: len(self.node.get("/history")) == 2, LIMIT)
        self.assertIn("2 of the other changes may", self.expect(0, "history", "/", "--key", "max").stderr)

    def test_texts_and_versions_come_from_other_nodes(self):
        first = self.node
        for number in range(3):
            first.put(SHOP, {"config": {"max": number}})
        self.node = self.start_node("--history-size", 0, "--seed", f"127.0.0.1:{first.port}")
        eventually("the node has joined", lambda: self.node.request("GET", SHOP)[0] == 200, LIMIT)
        eventually("it finds all changes", lambda: len(self.found("--key", "max", "--no-hosts")) == 3, LIMIT)
        first.kill()
        self.assertIn("may be incomplete", self.expect(0, "history", "/app/mail", "--since", "1h").stderr)

    def test_author_and_time_select_changes(self):
        time = self.node.put(SHOP, {"config": 1})["updated_at"]
        for end in (10, 16, 19):
            self.assertEqual(len(self.found("--since", time[:end], "--until", time[:end].replace(" ", "T"))), 1)
        self.assertEqual(len(self.found("--by", "127.0.0.1", "--since", "1h")), 1)
        for options in (["--by", "127.0.0"], ["--until", "1h"], ["--since", "2999-01-01"]):
            self.assertEqual(self.found(*options), [])
        for options in (["--since", "soon"], ["--until", "2026-02-30"], ["--until", "2026-02-01 10:1"], ["--key", ""],
                        ["--since", "1h", "--until", "2h"]):
            self.expect(2, "history", "/", *options)

    def test_hosts_are_left_out_unless_their_change_has_a_reason(self):
        self.node.put(SHOP, {"config": 1})
        self.node.put("/srv/shop/web1", {"endpoints": {}})
        self.expect(0, "set", "/srv/shop/web1", "weight=5", "--reason", "slow disk")
        for number in range(3):
            self.node.put("/srv/shop/web2", {"endpoints": {}, "weight": number})
        old = ["--node", self.start_proxy(OldNode)]
        for entries in (self.node.get("/history?hosts=false&limit=2"), self.found("--no-hosts", *old)):
            self.assertEqual([entry["path"] for entry in entries], ["/srv/shop/web1", SHOP])
        self.assertEqual(len(self.found()), 6)

    def test_an_old_node_does_not_seem_to_have_no_matches(self):
        self.node.put(SHOP, {"config": {"max": 1}})
        for arguments in (["history", "/", "--key", "max"], ["rollouts"]):
            self.assertIn("too old", self.expect(1, *arguments, "--node", self.start_proxy(OldNode)).stderr)


class RolloutList(PolicyTest):
    def begin(self, reason: str, path: str = SHOP) -> None:
        self.run_as("ci", 0, "rollout", path, self.file, "--no-wait", "--bake", 0, "--timeout", NEVER,
                    "--reason", reason)

    def rows(self, *arguments: object, token: str = "ci") -> list[str]:
        lines = self.run_as(token, 0, "rollouts", *arguments).stdout.splitlines()[1:]
        return [" ".join(line.split()[2:]) for line in lines]

    def test_each_rollout_is_listed_once_with_its_outcome(self):
        self.assertIn("No rollout", self.run_as("ci", 0, "rollouts").stderr)
        self.report("web1")
        self.begin("first")
        self.report("web1", refused="verify")
        self.await_state("taken-back")
        self.protect("--approvals", 1)
        self.begin("second")
        self.run_as("bob", 0, "reject", SHOP, "--reason", "too large")
        self.begin("third")
        self.assertEqual(self.rows("--limit", 0), ["/app/shop waiting ci third 0 of 1 approvals"])
        self.run_as("alice", 0, "approve", SHOP, "--yes")
        self.pass_step()
        self.await_state("promoted")
        self.assertEqual(self.rows(SHOP), [
            "/app/shop promoted 1/1 ci third",
            "/app/shop rejected ci second bob: too large",
            "/app/shop rolled back 1/1 ci first /srv/shop/web1: its --verify command refuses the change."])
        self.assertEqual(self.run_as("ci", 0, "rollouts").stderr, "")

        pages, position = [], ""
        while page := self.node.get("/history?rollouts=only&keys=true&limit=1" + position):
            pages.append((page[0]["reason"], page[0]["keys"]))
            position = "&before=" + page[0]["etag"].strip('"')
        self.assertEqual(pages, [(reason, ["pool.max"]) for reason in ("third", "second", "first")])

    def test_running_rollouts_come_first_and_permissions_count(self):
        mail = self.node.put("/app/mail", {"config": {}})["updated_at"]
        self.report("web1")
        self.report("web2", using={"/app/mail": mail})
        self.begin("slow")
        self.begin("quick", "/app/mail")
        self.run_as("bob", 0, "rollout", "/app/mail", "--abort", "--no-wait")
        self.assertEqual(self.rows(), ["/app/shop running 1/1 ci slow", "/app/mail aborted 1/1 ci quick"])
        (self.folder / "mail").write_text(self.node.put("/tokens/mail", {"allow": {"/app/mail": "read"}})["token"])
        self.assertEqual(self.rows(token="mail"), self.rows("/app/mail"))
        self.run_as("mail", 1, "rollouts", SHOP)
        self.run_as("ci", 2, "rollouts", "/srv/shop")

    def test_a_terminal_marks_the_versions_of_instances(self):
        self.report("web1", "web2")
        self.begin("try")
        self.report("web1", version=self.await_state("running"))
        self.report("web3", version="2020-01-01 00:00:00.000000")
        screen = Screen(self, self.nesoi, "get", "/srv/shop", *naming(self.node), *self.token("ci"))
        self.assertEqual(screen.exit_code(), 0)
        self.assertRegex(screen.text(),
                         rf"web1 .*\(candidate\)\nweb2 .* {short_name(self.base)}\nweb3 .*\(outdated\)\n")
        self.assertNotIn("(", self.run_as("ci", 0, "get", "/srv/shop").stdout)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""docs/guides/web-hooks.md, "Send messages to a chat": Slack, Mattermost and Discord."""

import json
import re
import subprocess

from support.needs import needs
from support.patience import eventually
from support.processes import Node, clean_environment
from support.recipes import RecipeTest, recipe

from .chatserver import HIDDEN, SERVICES, ChatServer

SHOP = "/app/shop"
HOOK = "/app/shop/web-hooks/slack"


class Chat(RecipeTest):
    def setUp(self):
        super().setUp()
        self.server = self.enterContext(ChatServer())

    def tearDown(self):
        self.assertEqual(self.server.invalid, [])

    def start_lone_node(self, has_key: bool = False) -> Node:
        key = self.folder / "key"
        if has_key:
            subprocess.run([self.nesoid, "--new-cluster-key", key], check=True, capture_output=True)
        node = self.start_node(*(["--cluster-key-file", key] if has_key else []))
        if has_key:
            node.token = subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"],
                                                 text=True).strip()
        return node

    def register(self, node: Node, subject: str, services=SERVICES) -> None:
        for service in services:
            node.put(f"{subject}/web-hooks/{service}", {"endpoint": self.server.endpoint(service)})

    def text(self, service: str = "slack") -> str:
        return "\n".join(self.server.messages[service])

    def await_text(self, text: str, services=("slack",)) -> None:
        try:
            eventually(text, lambda: self.server.invalid or all(text in self.text(service) for service in services))
        except AssertionError:
            self.fail(f"No message has {text!r}: {self.server.messages}")

    def write(self, node: Node, *arguments: object, text: str = "") -> None:
        result = self.call(node, *arguments, text=text, environment={"NESOI_TOKEN": node.token} if node.token else {})
        self.assertEqual(result.returncode, 0, result.stderr)

    def approve(self, node: Node, name: str) -> None:
        token = node.put(f"/tokens/{name}", {"allow": {SHOP: "write"}})["token"]
        self.call(node, "approve", SHOP, "--yes", environment={"NESOI_TOKEN": token})
        eventually("the approval counts", lambda: name in node.get(f"{SHOP}/rollout/proposal")["approved_by"])

    def take_a_rollout_back(self, node: Node) -> None:
        host = {"endpoints": {}, "nesoi_rollout": 1, "using": {SHOP: node.get(SHOP)["updated_at"]}}
        node.put("/srv/shop/web1", host)
        self.write(node, "rollout", SHOP, "-", "--no-wait", "--reason", "try it", text='{"pool": {"max": 7654}}')
        refusal = {"version": node.get(f"{SHOP}/rollout")["version"], "cause": "check", "detail": "It is 7654."}
        node.put("/srv/shop/web1", host | {"refused": {SHOP: refusal}})
        eventually("it is taken back", lambda: node.get(f"{SHOP}/rollout")["state"] == "taken-back")

    def test_a_message_names_the_changed_files_of_a_folder(self):
        node = self.start_lone_node()
        folder = {"config_file": {"nesoi_folder": 1}}
        node.put(SHOP, folder | {"config": {"a.conf": "a\n", "db.yaml": "password: one", "gone.conf": ""}})
        self.register(node, SHOP, ["slack"])
        node.put(SHOP, folder | {"config": {"a.conf": "a\n", "db.yaml": "password: two", "sites/b.conf": "b\n"}})
        self.await_text("sites/b.conf")
        self.assertRegex(self.text(), r"/app/shop\W+db.yaml\W+gone.conf\W+sites/b.conf")

    @needs("curl")
    def test_the_recipe_with_a_node_down(self):
        down, *nodes = self.start_cluster()
        down.kill()
        script = recipe("guides/web-hooks.md", "Send messages to a chat", "curl", {
            "http://127.0.0.1:6553": nodes[0].url,
            "https://hooks.slack.com/services/T0/B0/XXXX": self.server.endpoint("slack").partition("+")[2]})
        subprocess.run(["sh", "-e", "-c", script], check=True, capture_output=True, env=clean_environment())
        eventually("a test arrives", lambda: nodes[1].request("POST", "/srv/shop/web-hooks/team/test")[0] == 200)
        self.await_text("This is a test of a web-hook of /srv/shop.\nHosts in service: 0 of 0.")
        nodes[1].put("/srv/shop/web0", {"endpoints": {}})
        self.await_text("Hosts in service: 1 of 1.")  # The new leader may not know the individual changes yet.
        nodes[1].put("/srv/shop/web0", {"endpoints": {"http": "http://10.0.0.7/"}})
        self.await_text("127.0.0.1 changed web0 of /srv/shop.")
        hosts = {f"/srv/shop/web{number}": {"name": f"web{number}", "endpoints": {}, "ttl": 1} for number in range(300)}
        self.write(nodes[1], "import", "-", text=json.dumps({"nesoi_export": 1, "resources": hosts}))
        self.await_text("Hosts in service: 0 of 300.")
        self.assertRegex(self.text(), r"Expired: web\d+, web\d+, web\d+ and \d+ more of /srv/shop\.")
        self.assertLess(len(self.server.messages["slack"]), 30)

    def test_changes_and_rollouts_are_told_without_values(self):
        node = self.start_lone_node()
        node.put(SHOP, {"config": {"pool": {"max": 1234}}})
        self.register(node, SHOP)
        self.write(node, "set", SHOP, "pool.max=4321", "password.inner=hunter2", "--reason", "larger pool")
        self.await_text("127.0.0.1 changed /app/shop: password, pool.max. Reason: larger pool", SERVICES)
        self.take_a_rollout_back(node)
        self.await_text("started a rollout of /app/shop: password, pool.max. Reason: try it", SERVICES)
        self.await_text("Rolled back: the rollout of /app/shop by 127.0.0.1, "
                        "because /srv/shop/web1 is failing its health check.")
        self.write(node, "delete", SHOP)
        self.await_text("deleted /app/shop.", SERVICES)
        self.assertNotRegex(str(self.server.messages), "1234|4321|7654|hunter2|inner|not known")

    def test_lines_of_a_value_are_not_taken_for_keys(self):
        node = self.start_lone_node()
        files = {"properties": ("key=-----BEGIN-----\nMIIhunter\n-----END hunter-----", "a=2\nhunter==",
                                "myPasswordhunter"),
                 "ini": ("[a]\nhunter",), "yaml": ("{a: one,hunter}",)}
        cases = [(form, text) for form, texts in files.items() for text in texts]
        for number, (form, text) in enumerate(cases):
            subject = f"/app/app{number}"
            node.put(subject, {"config": {"a": {}}})
            self.register(node, subject, ["slack"])
            self.write(node, "put", f"{subject}/config", "--format", form, text=text)
            node.put(subject, {"config": {}})
        eventually("all changes are told", lambda: self.text().count(" changed ") == 2 * len(cases))
        self.assertNotIn("hunter", self.text())

    def test_nothing_is_told_twice(self):
        node = self.start_lone_node()
        node.put(SHOP, {"config": {}})
        hook = {"name": "slack", "endpoint": self.server.endpoint("slack")}
        self.write(node, "put", HOOK, text=json.dumps(hook).replace("+", r"\u002B"))  # As .NET writes it
        node.put(SHOP, {"config": {}})
        self.server.refusal = 500
        node.put(SHOP, {"config": {"first": 1}})
        eventually("the message is pending", lambda: node.get(HOOK).get("failures"))
        node.put(HOOK, hook | {"owner": "team"})
        node.put(SHOP, {"config": {"first": 1, "last": 1}})
        self.server.refusal = None
        self.await_text("last")
        self.assertEqual(re.findall(".*changed.*", self.text()),
                         [f"127.0.0.1 changed /app/shop: {key}." for key in ("first", "last")])

    def test_a_long_message_still_says_that_the_changes_are_not_known(self):
        node = self.start_lone_node()
        self.server.refusal = 500
        self.register(node, "/srv/shop", ["slack"])
        hosts = {f"/srv/shop/web{number}/maintenance": {"reason": f"disk {number} " * 20} for number in range(30)}
        self.write(node, "import", "-", text=json.dumps({"nesoi_export": 1, "resources": hosts}))
        node.kill()
        self.server.refusal = None
        node.start()
        self.await_text("/srv/shop has changed, but the individual changes are not known.")

    def test_a_host_returns_with_a_reason(self):
        node = self.start_lone_node()
        self.register(node, "/srv/shop", ["slack"])
        node.put("/srv/shop/a", {"endpoints": {}, "ttl": 0.1})
        self.await_text("Expired: a of /srv/shop.")
        self.write(node, "put", "/srv/shop/a", "--reason", "repaired", text='{"name": "a", "endpoints": {}}')
        self.await_text("Alive again: a of /srv/shop. Reason: repaired")

    def test_the_lines_about_a_host_keep_their_order(self):
        node = self.start_lone_node()
        host = {"endpoints": {"http": "http://10.0.0.7/"}, "ttl": 3600}
        node.put("/srv/shop/a", host)
        self.register(node, "/srv/shop", ["slack"])
        node.put("/srv/shop/a", host)  # A heartbeat
        node.put("/srv/shop/a", host | {"using": {}})
        for command in ("disable", "enable", "disable", "delete"):
            self.write(node, command, "/srv/shop/a")
        self.await_text("deleted a of /srv/shop.")
        self.assertEqual(re.findall(r"127.0.0.1 (\w+)", self.text()), ["took", "put", "took", "deleted"])

    def test_text_of_users_mentions_and_links_nothing(self):
        node = self.start_lone_node()
        subject = "/app/trap.example"
        node.put(subject, {"config": {}})
        self.register(node, subject)
        traps = ["@channel @here @everyone <!channel> <@U1> <#C1> ~trap #trap", "` [trap](https://trap.example) `",
                 "``` www.trap.example <https://trap.example|trap> \\", "trap\u202e **trap** &lt;", "🙂trap" * 120]
        for number in range(30):
            trap = traps[number % len(traps)]
            document = {"name": "trap.example", "config": {f"{trap}\n\u2028{number}": 1, "`": number}}
            self.write(node, "put", subject, "--reason", trap if number < 29 else "the last", text=json.dumps(document))
        self.await_text("the last", SERVICES)
        self.assertIn("＠channel", str(self.server.messages))
        self.assertNotRegex("".join(map(self.text, SERVICES)), "[@<\u202e\u2028]")
        self.assertNotIn("trap", str(self.server.interpreted))

    def test_a_new_leader_tells_of_a_rollout_that_was_taken_back(self):
        nodes = self.start_cluster()
        eventually("there is a leader", lambda: len({node.get("/cluster")["leader"] for node in nodes} - {None}) == 1)
        nodes.sort(key=lambda node: node.get("/cluster")["self"]["id"] != node.get("/cluster")["leader"])
        self.server.refusal = 429
        nodes[1].put(SHOP, {"config": {}})
        self.register(nodes[1], SHOP, ["slack"])
        self.take_a_rollout_back(nodes[1])
        nodes[0].kill()
        self.server.refusal = None
        self.await_text("Rolled back: the rollout of /app/shop")

    def test_proposals_are_told_once(self):
        node = self.start_lone_node(has_key=True)
        node.put(SHOP, {"config": {"pool": 1234}})
        node.put("/srv/shop/web1", {"endpoints": {}, "nesoi_rollout": 1, "using": {SHOP: node.get(SHOP)["updated_at"]}})
        self.register(node, SHOP)

        def propose(pool: int, *options: str) -> None:
            self.write(node, "rollout", SHOP, "-", "--no-wait", "--reason", "larger", *options,
                       text=json.dumps({"pool": pool}))

        propose(4321, "--metric", "up", "--metric-limit", "1")  # It needs no approval.
        self.await_text("Failed: the proposal for /app/shop by admin. Reason: There is no reading")
        node.put("/policies/prod", {"covers": SHOP, "approvals": 2})
        propose(4321)
        self.await_text("admin proposed a change of /app/shop: pool. Reason: larger\n"
                        "Waiting for approval: nesoi approve /app/shop", SERVICES)
        self.write(node, "reject", SHOP, "--reason", "too large")
        self.await_text("admin rejected the proposal for /app/shop. Reason: too large")
        propose(7654)
        self.approve(node, "ada")
        self.approve(node, "bob")
        self.await_text("admin started a rollout of /app/shop: pool. Approved by", SERVICES)
        self.assertRegex(self.text(), r"Approved by (ada, bob|bob, ada)\. Reason: larger")
        self.assertEqual(self.text().count("Waiting for approval"), 2)
        self.assertNotRegex(self.text(), "1234|4321|7654|not known")

    def test_an_untested_change_names_its_approver_like_the_history(self):
        node = self.start_lone_node(has_key=True)
        node.put(SHOP, {"config": {"pool": 1}})
        node.put("/policies/prod", {"covers": SHOP, "approvals": 1})
        self.register(node, SHOP, ["slack"])
        self.write(node, "rollout", SHOP, "-", "--no-wait", "--allow-untested", text='{"pool": 2}')
        self.approve(node, "ada")
        self.await_text("admin changed /app/shop: pool. Approved by ada. It was stored untested.")
        self.assertEqual([version.get("approved_by") for version in node.get(f"{SHOP}/history")], [["ada"], None])
        eventually("the end is logged", lambda: "The proposal for /app/shop has ended (stored)" in node.log())

    def test_a_revert_is_told_with_its_cause(self):
        node = self.start_lone_node(has_key=True)
        good, bad = (node.put(SHOP, {"config": {"pool": pool}})["updated_at"] for pool in (1, 0))
        node.put("/policies/prod", {"covers": SHOP, "auto_revert": True})
        self.register(node, SHOP, ["slack"])
        node.put("/srv/shop/web1",
                 {"endpoints": {}, "using": {SHOP: good}, "refused": {SHOP: {"version": bad, "cause": "check"}}})
        self.await_text("Reverted: the last change of /app/shop: pool. "
                        f"Reason: 1 of 1 instances have refused the version {bad} by admin (cause: check). "
                        "Hosts: /srv/shop/web1.")

    def test_an_urgent_rollout_is_told_when_it_starts(self):
        node = self.start_lone_node(has_key=True)
        version = node.put(SHOP, {"config": {"pool": 1}})["updated_at"]
        node.put("/srv/shop/web1", {"endpoints": {}, "nesoi_rollout": 1, "using": {SHOP: version}})
        node.put("/policies/prod", {"covers": SHOP, "approvals": 1})
        self.register(node, SHOP, ["slack"])
        self.write(node, "rollout", SHOP, "-", "--no-wait", "--urgent", "--reason", "outage", text='{"pool": 2}')
        self.await_text("pool. It is urgent, so it skips approvals and metrics. Reason: outage")
        self.assertIn("Emergency: admin ", self.text())

    def test_an_emergency_is_told_even_if_it_changes_nothing(self):
        node = self.start_lone_node()
        node.put(SHOP, {"config": {}})
        node.put("/policies/prod", {"covers": SHOP})
        self.register(node, SHOP)
        self.write(node, "put", SHOP, "--emergency", "--reason", "outage", text='{"name": "shop", "config": {}}')
        self.await_text("Emergency: 127.0.0.1 changed /app/shop. Reason: outage", SERVICES)
        self.assertIn("in an emergency", str(self.server.interpreted))

    def test_the_address_is_a_secret(self):
        node = self.start_node("--log-level", "debug")
        self.register(node, SHOP, ["slack"])
        self.server.refusal = 400
        node.put(SHOP, {"config": {}})
        eventually("a delivery has failed", lambda: node.get(HOOK).get("last_status") == 400)
        for path in (HOOK, "/web-hooks", f"{HOOK}/deliveries", "/history", "/export", "/search?q=Zq7",
                     "/search?q=slack"):
            self.assertNotIn(HIDDEN, json.dumps(node.get(path)), path)
        self.assertNotIn(HIDDEN, node.data_file.with_suffix(".log").read_text())

        shown = node.get(HOOK)
        self.assertEqual(shown["endpoint"], f"slack+http://127.0.0.1:{self.server.server_port}/")
        self.assertIs(shown["secret"], True)
        for endpoint in ("slack+http://127.0.0.1:1/", shown["endpoint"].partition("+")[2]):
            self.assertEqual(node.request("PUT", HOOK, shown | {"endpoint": endpoint})[0], 400)
        node.put(HOOK, shown | {"owner": "team"})
        export = self.call(node, "export").stdout
        self.write(node, "import", "-", text=export)
        self.server.refusal = None
        self.await_text("/app/shop")

        other = self.start_node()
        self.assertIn("chat service", self.call(other, "import", "-", text=export).stderr)
        eventually("the test says what is missing",
                   lambda: b"lacks the address" in other.request("POST", f"{HOOK}/test")[1])

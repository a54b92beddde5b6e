# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""docs/guides/web-hooks.md: the commands for web-hooks, and the receiver that checks signatures."""

import json
import shlex
import subprocess
import sys

from support.needs import needs
from support.patience import eventually
from support.processes import clean_environment, free_port
from support.receiver import Receiver
from support.recipes import HOST_COUNTS, RecipeTest, listens, recipe
from support.situations import SituationTest

HOOK = "/srv/shop/web-hooks/mine"


class Commands(SituationTest):
    def test_nesoi_adds_tests_lists_and_deletes_a_web_hook(self):
        receiver = Receiver(self)

        def events() -> list[str]:
            return [notification.json()["event"] for notification in receiver.notifications]

        address = {"10.0.0.7:4322": f"127.0.0.1:{receiver.server_port}"}
        node = self.start_node("--hook-timeout", 30)
        node.put("/app/shop", {"config": {"pool": {"max": 20}}})
        self.environment["NESOI_NODE"] = node.url
        self.session(recipe("guides/web-hooks.md", "Add a web-hook", "hook add", address))
        eventually("the notification is delivered",
                   lambda: "replaced" in events() and node.get("/app/shop/web-hooks/mine").get("last_status") == 204)
        self.assertIn("test", events())
        columns = {"URL" + " " * 25: "URL…"}  # The width depends on the port.
        self.session(recipe("guides/web-hooks.md", "Add a web-hook", "hook list", address | columns))
        self.assertEqual(node.request("GET", "/app/shop/web-hooks/mine")[0], 404)

    def test_a_prefix_and_a_token(self):
        receiver = Receiver(self)
        address = {"10.0.0.7:4322": f"127.0.0.1:{receiver.server_port}"}
        node = self.start_node("--hook-timeout", 30)
        self.environment["NESOI_NODE"] = node.url
        node.put("/app/shop", {"config": 1})
        (self.folder / "token.txt").write_text("Bearer abc123\n")
        self.session(recipe("guides/web-hooks.md", "Cover many applications", replace=address))
        self.assertEqual(receiver.await_next().json()["name"], "audit")
        self.session(recipe("guides/web-hooks.md", "Send a token", replace=address))
        node.put("/app/shop", {"config": 2})
        self.assertEqual(receiver.await_next().headers["Authorization"], "Bearer abc123")


@needs("curl", "openssl")
class Receivers(RecipeTest):
    def setUp(self):
        super().setUp()
        self.port = free_port()
        down, *self.nodes = self.start_cluster("--hook-timeout", 30)
        down.kill()
        script = recipe("guides/web-hooks.md", "Register with curl", replace={
            "10.0.0.7:4322": f"127.0.0.1:{self.port}", "http://127.0.0.1:6553/app": f"{self.nodes[0].url}/srv"})
        self.secret = subprocess.run(["sh", "-e", "-c", script + 'echo "$SECRET"'], check=True, capture_output=True,
                                     text=True, env=clean_environment()).stdout.split()[-1]

    def status_of_test(self) -> int | None:
        status, body = self.nodes[0].request("POST", f"{HOOK}/test")
        return json.loads(body)["status"] if status == 200 else None

    def check_receiver(self) -> None:
        node = self.nodes[0]
        eventually("the receiver accepts a test", lambda: listens(self.port) and self.status_of_test() == 204)
        for count in (*HOST_COUNTS[1:], 0):
            before = node.get(HOOK).get("last_delivery")
            self.set_hosts(self.nodes, "shop", {f"web{number}": {"endpoints": {}} for number in range(count)})
            eventually("it accepts the notifications",
                       lambda: (state := node.get(HOOK)).get("last_delivery") not in (before, None)
                       and (state["last_status"], state["next_try"]) == (204, None))
        node.put(HOOK, {"endpoint": f"http://127.0.0.1:{self.port}/", "secret": "another one of its own"})
        eventually("it refuses another secret", lambda: self.status_of_test() == 401)

    def test_python(self):
        code = recipe("guides/web-hooks.md", "Check signatures", "import base64", {"4322": self.port})
        self.run_beside(sys.executable, "-c", code, environment={"SECRET": self.secret})
        self.check_receiver()


class AllowedReceivers(RecipeTest):
    def test_a_listed_receiver_is_left_to_the_proxy(self):
        proxy = f"127.0.0.1:{free_port()}"
        line = recipe("guides/web-hooks.md", "Use a proxy", replace={
            "proxy.example:3128": proxy, "hooks.slack.com": "chat.invalid", "discord.com": "localhost"})
        node = self.start_node(*shlex.split(line)[2:], "--hook-timeout", 30, "--hook-connect-timeout", 30)
        node.put(HOOK, {"endpoint": "https://localhost:1/"})
        self.assertIn(b"Nothing listens at the proxy", node.request("POST", f"{HOOK}/test")[1])

    def test_only_the_allowed_network_can_be_registered(self):
        line = recipe("guides/web-hooks.md", "Allowed receivers", replace={"10.0.0.0": "127.0.0.0"})
        node = self.start_node(*shlex.split(line, comments=True)[2:])
        for address, status in (("127.0.1.7", 201), ("127.0.0.7", 400), ("[::1]", 400)):
            self.assertEqual(node.request("PUT", HOOK, {"name": "mine", "endpoint": f"http://{address}/"})[0], status)

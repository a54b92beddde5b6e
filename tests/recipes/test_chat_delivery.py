# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""docs/reference/web-hooks.md, "Delivery to a chat"."""

import itertools
import signal
import ssl
import subprocess
import threading
import time

from support.needs import needs
from support.patience import eventually
from support.processes import free_port, is_running
from support.recipes import LOOPBACK, RecipeTest

from .chatserver import HIDDEN, ChatServer


class ChatDelivery(RecipeTest):
    def setUp(self):
        super().setUp()
        self.server = self.enterContext(ChatServer())
        self.node = self.start_node()
        self.hosts = itertools.count()

    def tearDown(self):
        self.assertEqual(self.server.invalid, [])
        self.assertNotIn(HIDDEN, self.node.log())

    def post(self, service: str, endpoint: str = "") -> str:
        """Causes a message about a service. Returns the path of its web-hook."""
        hook = f"/srv/{service}/web-hooks/team"
        self.node.put(hook, {"endpoint": endpoint or self.server.endpoint("slack")})
        self.node.get(hook)  # Waits for the thread that sends. Otherwise it could report the host twice.
        self.node.put(f"/srv/{service}/web{next(self.hosts)}", {"endpoints": {}})
        return hook

    def await_status(self, hook: str, status: int | str) -> dict:
        eventually(f"{hook} has the status {status}", lambda: self.node.get(hook).get("last_status") == status)
        return self.node.get(hook)

    def pauses(self) -> list[float]:
        return [later - earlier for (earlier, _), (later, _) in itertools.pairwise(self.server.requests)]

    def assert_is_not_repeated(self, hook: str, status: int | str) -> None:
        self.assertIsNone(self.await_status(hook, status)["next_try"])
        self.assertIn("has probably arrived", self.node.get(f"{hook}/deliveries")[0]["reason"])
        self.assertIn(f"{hook} was not confirmed", self.node.log())

    def test_the_web_hooks_of_an_address_share_one_pause(self):
        for hook in [self.post(f"shop{number}") for number in range(5)]:
            self.await_status(hook, 200)
        self.assertEqual(len(self.server.requests), 5)
        self.assertGreater(min(self.pauses()), 0.99)

    def test_retry_after_holds_the_address_and_no_other(self):
        self.server.refusal, self.server.retry_after = 429, 300
        first = self.post("shop")
        next_try = self.await_status(first, 429)["next_try"]
        self.server.refusal = None
        second = self.post("mail")
        self.await_status(self.post("news", self.server.endpoint("mattermost")), 200)
        self.assertEqual((self.node.get(second)["next_try"], self.server.messages["slack"]), (next_try, []))
        self.node.request("POST", f"{first}/test")
        self.await_status(second, 200)

    def test_a_chat_may_be_slower_than_other_receivers(self):
        self.server.confirm = lambda: time.sleep(3.5) or 200
        self.await_status(self.post("shop"), 200)
        self.assertEqual(len(self.server.requests), 1)

    def test_a_message_without_a_response_is_not_repeated_even_after_a_restart(self):
        self.node = self.start_node("--hook-timeout", 1)
        end = threading.Event()
        self.addCleanup(end.set)
        self.server.confirm = lambda: end.wait() and None
        self.assert_is_not_repeated(self.post("first"), "timeout")
        self.server.confirm = lambda: 200
        self.node.send_signal(signal.SIGTERM)
        eventually("the node has stopped", lambda: not is_running(self.node.pid))
        self.node.kill()
        self.node.start()
        self.await_status(self.post("last"), 200)
        self.assertEqual(len(self.server.requests), 2)

    def test_a_message_is_not_repeated_if_a_proxy_gives_up(self):
        self.server.confirm = lambda: 504
        self.assert_is_not_repeated(self.post("shop"), 504)
        self.server.confirm = lambda: None
        self.assert_is_not_repeated(self.post("mail"), "unreachable")
        self.assertEqual(len(self.server.requests), 2)

    @needs("openssl")
    def test_a_message_that_cannot_have_arrived_is_repeated(self):
        pem = self.folder / "untrusted.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=chat",
                        "-keyout", pem, "-out", pem], check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(pem)
        self.server.refusal = 404
        endpoints = {"unreachable": f"slack+http://{LOOPBACK}:{free_port()}/{HIDDEN}",
                     "tls": self.enterContext(ChatServer(tls)).endpoint("slack"),
                     404: self.server.endpoint("mattermost")}
        for status, hook in [(status, self.post(str(status), endpoint)) for status, endpoint in endpoints.items()]:
            self.await_status(hook, status)
            eventually("it is repeated", lambda: self.node.get(hook)["failures"] > 1)

    def test_discord_is_asked_to_confirm_that_it_has_saved_the_message(self):
        for service, query in ("shop", ""), ("mail", "?wait=false&thread_id=7"):
            self.await_status(self.post(service, self.server.endpoint("discord") + query), 200)
        self.assertEqual([target.partition("?")[2] for _, target in self.server.requests],
                         ["wait=true", "thread_id=7&wait=true"])

    def test_an_address_that_discord_does_not_know_is_not_used_again(self):
        self.server.refusal = 404
        for service in "shop", "mail", "shop", "news":
            hook = self.post(service, self.server.endpoint("discord"))
            self.assertTrue(self.await_status(hook, 404)["failing"])
        self.assertEqual(len(self.server.requests), 1)
        self.assertIn("register a new one", self.node.log())
        self.server.refusal = None
        self.await_status(self.post("news"), 200)
        self.node.request("POST", "/srv/shop/web-hooks/team/test")
        self.assertNotIn("failing", self.await_status("/srv/mail/web-hooks/team", 200))
        self.assertGreater(self.pauses()[-1], 1.99)

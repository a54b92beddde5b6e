# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""When the access of a JWT ends."""

import http.client
import time

from support.patience import eventually

from .identities import READ_SHOP, IssuerTest, replace_file


class Lifetimes(IssuerTest):
    def setUp(self):
        super().setUp()
        self.trust()

    def begin_long_poll(self, jwt: str) -> http.client.HTTPConnection:
        tag = self.send(200, self.node, "GET", "/app/shop").fields["ETag"]
        return self.begin(self.node, "GET", "/app/shop", None, {"If-None-Match": tag, "Prefer": "wait=300"}, jwt)

    def assert_ends_with_refusal(self, poll: http.client.HTTPConnection) -> None:
        try:
            self.assertIn(self.finish(poll).status, (401, 503))
        except http.client.RemoteDisconnected:
            pass

    def test_a_long_poll_and_an_event_stream_end_when_their_jwt_expires(self):
        expiry = int(time.time()) + 4
        jwt = self.issuer.jwt(exp=expiry)
        poll, events = self.begin_long_poll(jwt), self.begin(self.node, "GET", "/events", token=jwt)
        self.assert_ends_with_refusal(poll)
        self.assertGreaterEqual(time.time(), expiry)
        self.await_end(events.getresponse())
        self.assert_refused(jwt, "expired")

    def test_deleting_the_token_ends_its_jwts(self):
        jwt = self.issuer.jwt()
        poll = self.begin_long_poll(jwt)
        stream = self.begin(self.node, "GET", "/events", token=jwt).getresponse()
        self.assertEqual(stream.status, 200)
        eventually("the poll waits", lambda: b"\nnesoi_waiting_reads 1\n" in self.node.request("GET", "/metrics")[1])
        self.send(204, self.node, "DELETE", "/tokens/staff")
        self.node.put("/app/shop", {"config": "new password"})
        self.assert_refused(jwt)
        self.assert_refused(self.issuer.jwt(jti="never seen"))
        self.assert_ends_with_refusal(poll)
        self.assertNotIn(b"/app/shop", self.await_end(stream))

        self.trust()
        self.assert_accepted(jwt)

    def test_a_change_of_the_token_applies_to_a_jwt_that_was_accepted(self):
        jwt = self.issuer.jwt()
        self.assert_accepted(jwt)
        self.trust({"/srv": "read"})
        self.send(403, self.node, "GET", "/app/shop", token=jwt)
        self.trust(claims={"sub": "bob"})
        self.assert_refused(jwt, "claim")
        self.trust(audience="other")
        self.assert_refused(jwt, "audience")
        self.issuer.keys = self.start_issuer().keys
        self.trust()
        self.assert_refused(jwt)

    def test_a_jwt_ends_when_its_token_expires(self):
        jwt = self.issuer.jwt()
        self.assert_accepted(jwt)
        expires = time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(time.time() + 3))
        trust = self.node.get("/tokens/staff")["trust"]
        self.node.put("/tokens/staff", {"allow": READ_SHOP, "trust": trust, "expires": expires})
        self.assert_ends_with_refusal(self.begin_long_poll(jwt))
        self.assert_refused(jwt)

    def test_a_sign_in_stores_nothing(self):
        before = self.node.get("/history")
        for number in range(20):
            self.assert_accepted(self.issuer.jwt(jti=number))
        self.assertEqual(self.node.get("/history"), before)

    def test_an_instance_outlives_the_jwt_that_it_started_with(self):
        self.trust({"/app/shop": "read", "/srv/shop/{sub}": "write"})
        first = self.issuer.jwt(exp=int(time.time()) + 6)
        file, config = replace_file(self.folder / "token", first), self.folder / "shop.json"
        client = self.start_client(self.node, "run", "--token-file", file, "--app", f"shop={config}", "--on-change",
                                   "HUP", "--srv", "shop/alice", *self.program("--config", config))
        eventually("the host is registered, or a slow machine has missed the JWT",
                   lambda: self.node.alive_hosts() or self.ask(self.node, first).status == 401)
        replace_file(file, self.issuer.jwt())
        self.await_event("started")
        self.await_status(401, self.node, first)
        self.await_heartbeats(self.node, ["alice"])
        self.node.put("/app/shop", {"config": 2})
        self.assertEqual(self.await_event("reloaded")["config"], 2)
        self.assertEqual((len(self.all_events("started")), client.stop()), (1, 0))

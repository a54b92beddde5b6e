# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""How nodes fetch and keep the keys of an issuer. These tests mostly wait, because a node fetches only every 10 s."""

import itertools
import time

from support.jwts import Key
from support.patience import eventually

from .identities import READ_SHOP, IssuerTest
from .issuer import DISCOVERY, KEYS, Handler, Issuer

FETCH_INTERVAL = 10  # seconds


def send_too_much(handler: Handler) -> None:
    handler.respond(handler.document() + b" " * 20_000_000)


def send_slowly(handler: Handler) -> None:
    handler.respond(b"")
    while True:  # It ends with an error when the node gives up.
        handler.wfile.write(b" ")
        time.sleep(0.2)


def fail(handler: Handler) -> None:
    handler.respond(b'{"keys": []}', 500)


class Discovery(IssuerTest):
    def discover(self, issuer: Issuer, **changes: object) -> None:
        self.node.put(f"/tokens/t{issuer.port}", {"allow": READ_SHOP, "trust": issuer.trust(**changes)})

    def sign_in(self) -> str:
        """Returns a JWT that the node has accepted."""
        self.discover(self.issuer)
        jwt = self.issuer.jwt()
        self.await_status(200, self.node, jwt)
        return jwt

    def assert_has_no_keys(self, jwt: str, why: str = "") -> None:
        response = self.ask(self.node, jwt)
        self.assertEqual((response.status, response.json().get("type")), (503, "urn:nesoi:problem:issuer-keys"), why)
        self.assertGreater(int(response.fields["Retry-After"]), 0)

    def test_each_node_fetches_the_keys(self):
        nodes = [self.node, self.start_with_key("--seed", f"127.0.0.1:{self.node.port}")]
        jwt = self.sign_in()
        self.await_status(200, nodes[1], jwt)
        self.assertEqual(set(self.issuer.requests), {DISCOVERY, KEYS})

    def test_a_node_takes_no_keys_from_a_faulty_issuer(self):
        target, plain = self.start_issuer(), self.start_issuer("http")  # Both have the right key.

        def redirect(handler: Handler) -> None:
            handler.respond(b"", 302, Location=target.url + handler.path)

        faulty = {}
        for fault, path in itertools.product((send_too_much, send_slowly, redirect), (DISCOVERY, KEYS)):
            issuer = faulty[f"{fault.__name__} {path}"] = self.start_issuer()
            issuer.faults[path] = fault
        for what, changes in ("http", {"jwks_uri": plain.url + KEYS}), ("another name", {"issuer": target.url}):
            issuer = faulty[what] = self.start_issuer()
            issuer.discovery |= changes
        faulty["unknown certificate"] = self.start_issuer()
        for issuer in target, plain, *faulty.values():
            issuer.keys = self.issuer.keys
        for what, issuer in faulty.items():
            self.discover(issuer, ca=target.ca + ("" if what == "unknown certificate" else issuer.ca))
        jwts = {what: issuer.jwt() for what, issuer in faulty.items()}

        def has_given_up_on_all() -> bool:  # A second attempt shows that the first one has ended.
            for what, jwt in jwts.items():
                self.assert_has_no_keys(jwt, what)
            time.sleep(0.2)
            return all(max(one.requests.count(DISCOVERY), one.connections - len(one.requests)) >= 2
                       for one in faulty.values())

        self.sign_in()  # They do not keep the node from a good issuer.
        eventually("the node has given up on each issuer", has_given_up_on_all)
        self.assertEqual((target.connections, plain.connections, faulty["unknown certificate"].requests), (0, 0, []))

    def test_a_node_gets_the_keys_once_the_issuer_is_back(self):
        self.issuer.stop()
        self.discover(self.issuer)
        jwt = self.issuer.jwt()
        self.assert_has_no_keys(jwt)
        self.issuer.start()
        self.await_status(200, self.node, jwt)

    def test_a_new_key_is_noticed_and_a_withdrawn_one_stops_working(self):
        old = self.sign_in()
        stream = self.begin(self.node, "GET", "/events", token=old).getresponse()
        self.assertEqual(stream.status, 200)
        self.issuer.keys = [Key(self.folder)]
        new = self.issuer.jwt()
        self.await_status(200, self.node, new)
        self.assertIn(self.ask(self.node, old).status, (401, 503))
        self.await_status(401, self.node, old)
        self.await_end(stream)

        self.issuer.stop()
        self.node.kill()
        self.node.start()
        self.assert_accepted(new)
        self.assertIn(self.ask(self.node, old).status, (401, 503))

    def test_known_keys_survive_an_outage_and_a_restart(self):
        self.sign_in()
        self.issuer.faults[KEYS] = fail
        unknown = Key(self.folder).sign(self.issuer.claims())
        eventually("the node asks again", lambda: self.ask(self.node, unknown) and self.issuer.requests.count(KEYS) > 1)
        self.await_status(401, self.node, unknown)
        self.assert_accepted(self.issuer.jwt(jti="after an error"))

        self.issuer.stop()
        self.node.kill()
        self.node.start()
        self.assert_accepted(self.issuer.jwt(jti="after a restart"))

    def test_unknown_key_ids_do_not_flood_the_issuer(self):
        begin = time.monotonic()
        self.sign_in()
        for number in range(50):
            jwt = self.issuer.keys[0].sign(self.issuer.claims(), kid=f"unknown{number}")
            self.assertIn(self.ask(self.node, jwt).status, (401, 503))
        self.assertLessEqual(self.issuer.requests.count(KEYS), 2 + (time.monotonic() - begin) / FETCH_INTERVAL)

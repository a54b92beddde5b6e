# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The secrets key is rotated while the cluster runs."""

from support.needs import needs
from support.patience import eventually

from .secret_nodes import SecretsTest, ciphertext, metric

WITHOUT_KEY = "nesoi_secret_versions_without_key"
UNUSED = "is no longer needed, unless it is the new key"


@needs("long")
class Rotation(SecretsTest):
    def setUp(self) -> None:
        super().setUp()
        self.values = {self.put_secret(name, name * 3): name.encode() * 3 for name in ("db", "mail")}
        self.old_id = self.node.get("/secret-keys")["keys"][0]["id"]

    def states(self) -> dict:
        return {key["id"]: (key["state"], key["versions"]) for key in self.node.get("/secret-keys")["keys"]}

    def test_the_steps_of_the_manual(self) -> None:
        nodes = [self.node, self.join(self.old)]
        texts = [ciphertext(nodes[1], path) for path in self.values]
        versions = self.node.get("/secrets/db")["versions"]
        for node in nodes:
            self.set_keys(self.old + self.new, node)
            self.nesoi_says(0, "secret", "keys")  # No node needs the new key yet.
        self.set_keys(self.new + self.old, self.node)
        self.assertIn("encrypt with different keys", self.nesoi_says(0, "secret", "keys"))
        for node in nodes:
            self.assertIn("put the new key at the top", self.nesoi_says(1, "secret", "reencrypt", node=node))
        self.set_keys(self.new + self.old, nodes[1])
        [new_id] = set(self.states()) - {self.old_id}
        self.assertEqual(self.states(), {self.old_id: ("needed", 2), new_id: ("encrypting", 0)})
        self.assertIn(f"Key {self.old_id} is still needed", self.nesoi_says(0, "secret", "keys"))

        self.assertIn("Re-encrypted 2 versions", self.nesoi_says(0, "secret", "reencrypt", "--copies", 2))
        self.assertEqual(self.states(), {self.old_id: ("unused", 0), new_id: ("encrypting", 2)})
        self.assertRegex(self.nesoi_says(0, "secret", "keys"), f"Key {self.old_id} {UNUSED}.* earlier backups")
        self.assertEqual(self.send(200, self.node, "POST", "/secret-keys/reencrypt").json(), {})
        self.set_keys(self.new, *nodes)
        for node in nodes:
            self.assertEqual({path: self.send(200, node, "GET", path).body for path in self.values}, self.values)
            self.assertEqual(node.get("/secrets/db")["versions"], [versions[0] | {"key": new_id}])
            self.assertNotIn("lacks the secrets key", node.log())
        for text in texts:
            self.await_erasure(text, *nodes)

    def test_no_key_looks_unused_while_a_node_is_down_or_behind(self) -> None:
        both = self.new + self.old
        others = [self.join(both), self.join(both)]
        self.set_keys(both, self.node)
        others[0].kill()
        self.assertRegex(self.nesoi_says(0, "secret", "reencrypt"), f"{others[0].port} .*make sure that it has the key")
        output = self.nesoi_says(1, "secret", "keys")
        self.assertRegex(output, f"{others[0].port} .*Keep all keys for now")
        self.assertNotIn(UNUSED, output)
        eventually("only the dead node may need the key", lambda: self.states()[self.old_id] == ("unknown", 0))
        others[0].start()
        eventually("the key is unused", lambda: self.states()[self.old_id] == ("unused", 0))

        others[1].limit_files(1)
        self.set_keys(self.old + self.new, self.node, *others)
        self.send(200, self.node, "POST", "/secret-keys/reencrypt")
        self.assertEqual(sorted(self.states().values()), [("encrypting", 2), ("needed", 2)])

    def test_a_node_without_the_key_replicates_and_says_so_once(self) -> None:
        other = self.join(self.new)
        later = self.put_secret("later", "value")
        for path in [*self.values, later] * 2:
            self.await_response(other, path, 503)
        self.assertEqual(other.log().count(f"lacks the secrets key {self.old_id}"), 1)
        self.assertEqual((metric(other, WITHOUT_KEY), metric(self.node, WITHOUT_KEY)), (3, 0))
        self.assertIn(f"Key {self.old_id} is missing on 127.0.0.1:{other.port}", self.nesoi_says(1, "secret", "keys"))
        self.nesoi_says(1, "secret", "keys", "--json")
        self.set_keys(self.new + self.old, other)
        self.assertEqual((self.send(200, other, "GET", later).body, metric(other, WITHOUT_KEY)), (b"value", 0))

    def test_versions_of_a_lost_key_are_named(self) -> None:
        self.set_keys(self.new, self.node)
        self.assertIn(f"lacks the secrets key {self.old_id}", self.node.log())
        output = self.nesoi_says(1, "secret", "reencrypt")
        for path in self.values:
            self.assertIn(f"cannot decrypt {path}", output)

    def test_needs_an_administrator_and_a_key(self) -> None:
        token = self.node.put("/tokens/ci", {"allow": {"/": "write", "/secrets": "write"}})["token"]
        self.send(403, self.node, "GET", "/secret-keys", token=token)
        self.send(403, self.node, "POST", "/secret-keys/reencrypt", token=token)
        self.send(403, self.node, "POST", "/cluster/secret-keys", b"{}")
        without = self.start_with_key()
        self.assertIn(b"no-secrets-key", self.send(503, without, "POST", "/secret-keys/reencrypt").body)
        self.assertEqual(without.get("/secret-keys")["keys"], [])

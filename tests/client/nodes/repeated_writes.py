# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A proxy sends a write twice, and something else happens between the two attempts."""

from collections.abc import Callable

from support.client.changes import SHOP
from support.client.policies import PolicyTest
from support.client.relays import Fault, Relay
from support.client.rollouts import NEW, RolloutTest
from support.patience import eventually

CHANGED_SINCE = f"another write has changed {SHOP} since"
UNKNOWN = "may have been stored. See: nesoi history"


def repeating(test: RolloutTest, between: Callable[[], object] = lambda: None) -> list[str]:
    relay = Relay(test, test.node, Fault.REPEATS)
    relay.after_first_attempt = between
    return ["--node", relay.url]


class WritesBetweenAttempts(RolloutTest):
    def add_key(self) -> None:
        self.node.request("PATCH", SHOP, {"config": {"other": 1}})

    def test_an_element_is_removed_once(self):
        self.node.put(SHOP, {"config": {"hosts": ["a", "b", "c"]}})
        result = self.expect(0, "set", SHOP, "hosts[0]=null", *repeating(self, self.add_key))
        self.assertEqual(result.stdout, f'hosts[0]: removed "a"\nreplaced {SHOP}\n')
        self.assertIn(CHANGED_SINCE, result.stderr)
        self.assertEqual(self.config(), {"hosts": ["b", "c"], "other": 1})

    def test_without_a_history_the_command_says_what_to_check(self):
        def add_key_and_await_pruning():
            self.add_key()
            eventually("the history is pruned", lambda: len(self.node.get(SHOP + "/history")) <= 1)

        self.node = self.start_node("--history-size", 0)
        self.node.put(SHOP, {"config": {"hosts": ["a", "b", "c"]}})
        result = self.expect(1, "set", SHOP, "hosts[0]=null", *repeating(self, add_key_and_await_pruning))
        self.assertIn(UNKNOWN, result.stderr)
        self.assertEqual(self.config(), {"hosts": ["b", "c"], "other": 1})
        self.assertEqual(self.expect(0, "delete", SHOP, *repeating(self)).stdout, f"deleted {SHOP}\n")

    def test_an_undo_and_an_edit_are_reported_and_the_later_change_stays(self):
        for command in "undo", "edit":
            for value in 1, 2:
                self.node.put(SHOP, {"config": {"a": value}})
            result = self.expect(0, command, SHOP, *repeating(self, self.add_key),
                                 environment=self.editor("""echo '{"a": 1}' >$0"""))
            self.assertIn(CHANGED_SINCE, result.stderr)
            self.assertEqual(self.config(), {"a": 1, "other": 1})

    def test_a_copy_is_reported(self):
        self.node.put("/app/source", {"config": {"a": 1}})
        self.node.request("DELETE", SHOP)
        self.assertIn(CHANGED_SINCE, self.expect(0, "copy", "/app/source", SHOP, *repeating(self, self.add_key)).stderr)
        self.assertEqual(self.config(), {"a": 1, "other": 1})

    def test_what_is_created_again_is_not_deleted(self):
        result = self.expect(0, "delete", SHOP, *repeating(self, lambda: self.node.put(SHOP, {"config": "new"})))
        self.assertIn(CHANGED_SINCE, result.stderr)
        self.assertEqual(self.config(), "new")

    def test_the_next_rollout_is_neither_promoted_nor_aborted(self):
        def start_next():
            eventually("the rollout ends", lambda: self.rollout()["state"] in ("promoted", "aborted"))
            self.report("web1", version=self.node.get(SHOP)["updated_at"])
            self.expect(0, "rollout", SHOP, "-", "--no-wait", text=f"next: {option}")

        self.report("web1")
        self.expect(0, "rollout", SHOP, self.file, "--no-wait")
        for option, word in ("--promote", "Promoted"), ("--abort", "Aborted"):
            result = self.expect(0, "rollout", SHOP, option, "--no-wait", *repeating(self, start_next))
            self.assertIn(word, result.stdout)
            self.assertEqual((self.rollout()["state"], self.stored()), ("running", NEW))


class RepeatedRefusals(PolicyTest):
    def test_real_refusals_stay_what_they_are(self):
        hook = ["hook", "add", SHOP, "mine", "http://127.0.0.1:1/"]
        self.run_as("admin", 0, *hook)
        for name, arguments, message in [("admin", ["delete", "/app/never"], "does not exist"),
                                         ("admin", ["token", "revoke", "never"], "does not exist"),
                                         ("admin", ["token", "create", "ci", "--allow", "/app=read"], "is unchanged"),
                                         ("admin", hook, "exists already"),
                                         ("ci", ["token", "revoke", "bob"], "permission")]:
            result = self.run_as(name, 1, *arguments, *repeating(self))
            self.assertIn(message, result.stderr)
            self.assertNotIn("may have", result.stderr)

    def test_the_same_change_of_another_client_is_not_taken_for_the_own_one(self):
        for other, reason in ("admin", "mine"), ("ci", "theirs"):
            self.node.put(SHOP, {"config": {"hosts": ["a", "b", "c"]}})
            removal = ["set", SHOP, "hosts[0]=null", "--reason"]
            relay = Relay(self, self.node, Fault.NONE)
            relay.before_first_attempt = lambda: self.run_as(other, 0, *removal, reason)
            self.assertIn('removed "b"', self.run_as("ci", 0, *removal, "mine", "--node", relay.url).stdout)
            self.assertEqual(self.node.get(SHOP)["config"], {"hosts": ["c"]})

    def test_the_copies_of_the_first_attempt_are_confirmed(self):
        peer = self.start_peer()
        self.await_levels(self.node, peer)
        self.run_as("ci", 0, "set", SHOP, "pool.max=1", "--copies", 2, *repeating(self))
        self.assertEqual(peer.get(SHOP)["config"], {"pool": {"max": 1}})
        self.run_as("ci", 0, "delete", SHOP, "--copies", 2, *repeating(self))
        self.assertEqual(peer.request("GET", SHOP)[0], 404)

    def test_a_token_that_ends_itself_cannot_read_back(self):
        for arguments in ["revoke", "own"], ["rotate", "own", "--overlap", 0], ["set", "own", "--remove", "/tokens"]:
            self.node.request("DELETE", "/tokens/own")
            rules = {"/app": "read", "/tokens": "write"}
            (self.folder / "own").write_text(self.node.put("/tokens/own", {"allow": rules})["token"])
            self.assertIn(UNKNOWN, self.run_as("own", 1, "token", *arguments, *repeating(self)).stderr)

    def test_an_untested_change_that_the_leader_has_stored_is_no_conflict(self):
        self.protect()
        relay = repeating(self, lambda: eventually("the change is stored", lambda: self.stored() == NEW))
        self.assertIn("stored", self.run_as("ci", 0, "rollout", SHOP, self.file, "--allow-untested", *relay).stdout)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Secrets that nodes of a release have deleted or brought back, and tokens that such nodes do not understand."""

import json
import sqlite3
import time
from contextlib import closing

from support.jwts import Key
from support.namespaces.cluster import Cluster
from support.namespaces.node import Node
from support.namespaces.tokens import (accepts, await_equal_tokens, await_revoked, await_valid, put_token,
                                       revocation_path, rotate)
from support.namespaces.workload import await_later_time
from support.patience import PATIENCE, eventually

from .releases import Build, ReleaseTest, for_each_release

ISSUER = "https://127.0.0.1:1"  # No node asks it, because the tokens have its key.


def token_with(name: str, **fields: object) -> dict:
    return {"name": name, "allow": {"/": "read"}, **fields}


class Tokens(ReleaseTest):
    @for_each_release(lambda release: release.joins_at_level_0)
    def test_old_members_cannot_bring_a_secret_back(self, release: Build):
        with self.cluster(release, 3, has_key=True) as cluster:
            new, old, cut_off = nodes = cluster.nodes
            self.restart(self.present, new)
            secrets = {name: put_token(new, name) for name in ("by-new", "by-old")}
            for secret in secrets.values():
                await_valid(nodes, secret)

            cluster.split([new, old], [cut_off])
            new.delete("/tokens/by-new")
            old.delete("/tokens/by-old")
            eventually("both nodes have both deletions", lambda: new.get("/tokens") == old.get("/tokens") == b"{}\n")
            await_later_time(cut_off, [new, old])
            for name in secrets:
                self.assertIsNone(put_token(cut_off, name))
            cluster.split(nodes)
            for name in secrets:
                await_revoked([new], name)
            eventually("no node accepts a secret",
                       lambda: not any(accepts(node, secret) for node in nodes for secret in secrets.values()))

            await_equal_tokens(nodes)  # A node that still has the deletion refuses the secret, too.
            self.assertIsNone(put_token(old, "by-old"))
            await_equal_tokens(nodes)
            await_revoked([new], "by-old")
            await_valid(nodes, put_token(new, "by-old"))
            self.await_end_of_comparisons(cluster)
            self.assertNotIn(b"_revoked", old.get("/tokens"))
            self.assertEqual(old.metric('nesoi_store_resources{kind="tombstone"}'), len(secrets))

            put_token(old, revocation_path(secrets["by-new"]).removeprefix("/tokens/"))
            await_valid(nodes, put_token(old, "last"))
            self.assertNotIn(b"_revoked", new.get("/tokens"))
            self.assertFalse(accepts(new, secrets["by-new"]))

    @for_each_release(lambda release: release.can_join_present_nodes)
    def test_a_deletion_by_an_old_member_counts_if_it_arrives_after_later_edits(self, release: Build):
        with self.cluster(release, 2, has_key=True) as cluster:
            new, old = nodes = cluster.nodes
            self.restart(self.present, new)
            secret = put_token(new, "t")
            await_valid(nodes, secret)

            cluster.split([new], [old])
            old.delete("/tokens/t")
            cluster.await_rounds(2)
            for _ in range(2):
                self.assertIsNone(put_token(new, "t"))
            # The old member must not replace its deletion by an edit before the other one has fetched it.
            with closing(sqlite3.connect(old.data_file, timeout=PATIENCE)) as file:
                file.execute("BEGIN IMMEDIATE")
                cluster.split(nodes)
                await_revoked([new], "t")
            eventually("no node accepts the secret", lambda: not any(accepts(node, secret) for node in nodes))

    @for_each_release(lambda release: release.joins_at_level_0)
    def test_an_upgrade_revokes_the_secrets_that_the_data_file_shows_as_deleted(self, release: Build):
        with self.cluster(release, 2, has_key=True) as cluster:
            first, second = nodes = cluster.nodes
            secrets = {name: put_token(first, name) for name in ("back", "deleted", "valid")}
            for secret in secrets.values():
                await_valid(nodes, secret)
            cluster.split([first], [second])
            first.delete("/tokens/back")
            cluster.await_rounds(2)
            put_token(second, "back")
            cluster.split(nodes)
            await_valid(nodes, secrets["back"])  # The release has this fault.

            cluster.split([first], [second])
            first.delete("/tokens/deleted")
            self.restart(self.present, first)
            self.assertEqual([accepts(first, secret) for secret in secrets.values()], [False, False, True])
            put_token(second, "deleted")
            cluster.split(nodes)
            await_revoked([first], "deleted")
            eventually("the old member accepts only the valid secret",
                       lambda: [accepts(second, secret) for secret in secrets.values()] == [False, False, True])

    @for_each_release(lambda release: release.joins_at_later_level)
    def test_a_revocation_survives_an_upgrade_and_counts_for_both_releases(self, release: Build):
        with self.cluster(release, 2, has_key=True) as cluster:
            new, old = nodes = cluster.nodes
            deleters = {"before": new, "by-new": new, "by-old": old}
            secrets = {name: put_token(new, name) for name in (*deleters, "valid")}
            for secret in secrets.values():
                await_valid(nodes, secret)

            cluster.split([new], [old])
            new.delete("/tokens/before")
            self.restart(self.present, new)
            new.delete("/tokens/by-new")
            old.delete("/tokens/by-old")
            for name, deleter in deleters.items():
                other = old if deleter is new else new
                await_later_time(other, [deleter])
                self.assertIsNone(put_token(other, name))
            cluster.split(nodes)
            for name in deleters:
                await_revoked(nodes, name)

            self.restart(self.present, old)
            for node in nodes:
                self.assertEqual([accepts(node, secret) for secret in secrets.values()], [False, False, False, True])


class NewKindsOfTokens(ReleaseTest):
    """Tokens with `trust`, a quota or an overlap, beside releases of level 1."""

    def setUp(self):
        super().setUp()
        self.key = Key(self.folder)

    @for_each_release(lambda release: release.level == 1)
    def test_they_wait_for_all_members(self, release: Build):
        with self.cluster(release, 2, has_key=True) as cluster:
            new, old = nodes = cluster.nodes
            self.restart(self.present, new)
            cluster.await_meeting()
            first = put_token(new, "t")
            requests = [("PUT", "/tokens/trusting", self._trusting("trusting")),
                        ("PUT", "/tokens/limited", token_with("limited", quota=1_000_000)),
                        ("POST", "/tokens/t/rotate", {"overlap": 60}), ("POST", "/tokens/t/rotate")]
            for request in requests:
                answer = new.ask(*request)
                self.assertEqual((answer.status, json.loads(answer.body).get("type")),
                                 (409, "urn:nesoi:problem:old-member"), request)
            self.assertEqual(json.loads(new.get("/tokens")).keys(), {"t"})
            await_valid(nodes, first)

            second = rotate(new, "t", overlap=0)
            await_valid(nodes, second)
            self.assertEqual([accepts(node, first) for node in nodes], [False, False])

            self.restart(self.present, old)
            cluster.await_meeting()
            self.assertEqual([new.ask(*request).status for request in requests], [201, 201, 200, 200])
            for secret in second, self._jwt("trusting"):
                await_valid(nodes, secret)

    @for_each_release(lambda release: release.level == 1)
    def test_they_survive_an_old_node_that_returns(self, release: Build):
        with self.cluster(release, 3, has_key=True) as cluster:
            new, other, old = nodes = cluster.nodes
            secrets = {name: put_token(old, name) for name in ("rotated", "edited", "twice", "deleted", "ended")}
            self._upgrade_without(cluster, old)
            secrets |= {f"{name}, new": rotate(new, name, 1 if name == "ended" else 3600) for name in secrets}
            self.assertIsNone(put_token(new, "edited"))
            secrets["twice, newest"] = rotate(new, "twice")
            secrets["limited"] = json.loads(new.put("/tokens/limited", token_with("limited", quota=1_000_000)))["token"]
            for name in "trusting", "distrusted":
                new.put(f"/tokens/{name}", self._trusting(name))
                secrets[name] = self._jwt(name)
            for name in "deleted", "distrusted":
                new.delete(f"/tokens/{name}")
            valid_on_old = {"rotated, new", "edited, new", "twice, newest", "ended, new"}
            valid = valid_on_old | {"rotated", "edited", "twice", "twice, new", "limited", "trusting"}
            self._await_valid_ones([new, other], secrets, valid)

            self._return(cluster, release, old)
            self._await_valid_ones([new, other], secrets, valid)
            self._await_valid_ones([old], secrets, valid_on_old)

            self.restart(release, old)  # At its start, a node compares the versions in its data file.
            self.restart(self.present, other)
            self.await_end_of_comparisons(cluster)
            self._await_valid_ones([new, other], secrets, valid)
            self._await_valid_ones([old], secrets, valid_on_old)

            self.restart(self.present, old)
            self._await_valid_ones(nodes, secrets, valid)
            self.assertEqual(json.loads(old.get("/tokens/limited"))["quota"], 1_000_000)

    @for_each_release(lambda release: release.level == 1)
    def test_an_edit_by_an_old_node_ends_the_overlap_and_a_deletion_all_secrets(self, release: Build):
        with self.cluster(release, 2, has_key=True) as cluster:
            new, old = cluster.nodes
            secrets = {name: put_token(old, name) for name in ("edited", "deleted", "replaced")}
            self._upgrade_without(cluster, old)
            secrets |= {f"{name}, new": rotate(new, name) for name in secrets}
            new.put("/tokens/trusting", self._trusting("trusting"))
            secrets["trusting"] = self._jwt("trusting")
            self._return(cluster, release, old)

            self.assertIsNone(put_token(old, "edited"))
            for name in "deleted", "replaced", "trusting":
                old.delete(f"/tokens/{name}")
            secrets["replacement"] = put_token(old, "replaced")
            self.await_end_of_comparisons(cluster)
            self._await_valid_ones([new, old], secrets, {"edited, new", "replacement"})

    def _trusting(self, name: str) -> dict:
        return token_with(name, trust={"issuer": ISSUER, "audience": "nesoi", "claims": {"sub": name},
                                       "keys": {"keys": [self.key.jwk]}})

    def _jwt(self, subject: str) -> str:
        return self.key.sign({"iss": ISSUER, "aud": "nesoi", "sub": subject, "exp": int(time.time()) + 3600})

    def _upgrade_without(self, cluster: Cluster, old: Node) -> None:
        """Upgrades all other nodes, and lets this one leave."""
        await_equal_tokens(cluster.nodes)
        others = [node for node in cluster.nodes if node is not old]
        self.restart(self.present, *others)
        cluster.await_meeting()
        old_id = old.id
        self.assertEqual(old.stop(), 0)
        eventually("the old node has left", lambda: all(node.state_of(old_id) == "left" for node in others))
        cluster.await_meeting()

    def _return(self, cluster: Cluster, release: Build, old: Node) -> None:
        self.restart(release, old)
        cluster.await_meeting()
        self.await_end_of_comparisons(cluster)

    def _await_valid_ones(self, nodes: list[Node], secrets: dict[str, str], expected: set[str]) -> None:
        for node in nodes:
            self.await_equal(f"{node} accepts the right secrets",
                             lambda: {name for name, secret in secrets.items() if accepts(node, secret)}, expected)

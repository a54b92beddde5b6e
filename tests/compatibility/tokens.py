# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Secrets that nodes of a release have deleted, or brought back."""

import sqlite3
from contextlib import closing

from partitions import await_later_time
from patience import PATIENCE, eventually
from releases import Build, ReleaseTest, for_each_release
from revocations import accepts, await_equal_tokens, await_revoked, await_valid, put_token, revocation_path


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

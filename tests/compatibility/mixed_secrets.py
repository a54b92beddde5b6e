# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Secrets in a cluster whose upgrade has not finished."""

import json

from support.namespaces.node import LOOPBACK, ask_from
from support.patience import eventually

from .contents import SLOW_ROLLOUT, await_rollout, report
from .releases import Build, ReleaseTest, for_each_release, get_json, run

REFERENCE = b'"nesoi-secret(db)"'


class MixedSecrets(ReleaseTest):
    @for_each_release(lambda release: release.level == 1)
    def test_secrets_wait_until_no_member_is_old(self, release: Build):
        key = str(self.folder / "secrets.key")
        run(self.present.nesoid, "--new-secrets-key", key).check_returncode()
        with self.cluster(release, 2, has_key=True) as cluster:
            old, new = cluster.nodes
            new.put("/app/shop/config", REFERENCE)
            self.restart(self.present, new, NESOI_SECRETS_KEY_FILE=key)
            cluster.await_meeting()
            for request in (("PUT", "/secrets/db", b"hunter2"),
                            ("PUT", "/tokens/shop", {"name": "shop", "allow": {"/secrets/db": "read"}})):
                self.assertIn(b"problem:old-member", new.ask(*request).body)
            self.restart(self.present, old, NESOI_SECRETS_KEY_FILE=key)
            eventually("the secret is accepted", lambda: new.ask("PUT", "/secrets/db", b"hunter2").status == 201)
            self.assertNotIn("nesoi_secrets", json.loads(new.put("/app/shop/config", REFERENCE)))

    @for_each_release(lambda release: release.has_secrets)
    def test_both_releases_share_secrets_and_approve_the_proposals_of_each_other(self, release: Build):
        with self.cluster(release, 2, has_key=True, has_secrets=True) as cluster:
            old, new = cluster.nodes
            token = json.loads(old.put("/tokens/bob?copies=2", {"name": "bob", "allow": {"/": "write"}}))["token"]
            self.restart(self.present, new)
            cluster.await_meeting()
            for name, author, other in ("old", old, new), ("new", new, old):
                path = f"/app/{name}"
                author.put("/secrets/db", name.encode())
                report(author, name, json.loads(author.put(f"{path}/config", b"1"))["updated_at"], nesoi_secrets=1)
                author.put(f"/policies/{name}", {"name": name, "covers": path, "approvals": 1})
                proposal = json.loads(author.ask("POST", f"{path}/rollout{SLOW_ROLLOUT}", REFERENCE).body)["id"]
                self.await_equal("both nodes know the versions and the uses", lambda: get_json(other, "/secrets/db"),
                                 get_json(author, "/secrets/db"))
                self.assertEqual(other.get("/secrets/db/latest"), name.encode())
                approval = f"{path}/rollout/approve?proposal={proposal}"
                self.assertEqual(ask_from(other.host, LOOPBACK, "POST", approval, token=token).status, 200)
                for node in cluster.nodes:
                    self.assertEqual(await_rollout(node, name, "running")["approved_by"], ["bob"])

    @for_each_release(lambda release: release.level == 2)
    def test_encodings_wait_for_old_nodes_and_instances_and_stored_text_stays(self, release: Build):
        def deliver(client: Build, name: str) -> str:
            file = self.folder / name
            return self.nesoi(client, new, "run", "--app", f"{name}={file}", "--", "cat", file)

        def refer(name: str):
            return new.ask("PUT", f"/app/{name}/config?format=text", b"nesoi-secret(db|url)")

        text = b"nesoi-secret(db) nesoi-secret(db|url)"
        with self.cluster(release, 2, has_key=True, has_secrets=True) as cluster:
            old, new = cluster.nodes
            new.put("/secrets/db?copies=2", b"a/b")
            new.put("/app/stored/config?format=text", text)
            new.put("/app/shop/config", b"1")
            self.restart(self.present, new)
            cluster.await_meeting()
            self.assertIn(b"problem:old-member", refer("shop").body)
            new.put("/app/stored/config?format=text", text + b"!")
            for client in release, self.present:
                self.assertEqual(deliver(client, "stored"), "a/b nesoi-secret(db|url)!")

            self.restart(self.present, old)
            eventually("no node is old", lambda: refer("mail").status == 201)
            instance = "run", "--app", f"shop={self.folder / 'live'}", "--srv", "shop/a", "--", "sleep", "infinity"
            for client, expected in (release, b"problem:old-instances"), (self.present, b'"db|url": "resolved"'):
                with self.running(client, new, *instance):
                    eventually("the instance runs", lambda: "using" in (get_json(new, "/srv/shop/a") or {}))
                    self.assertIn(expected, refer("shop").body)

            rotate = "secret", "rotate", "db", "--allow-untested"
            self.assertIn("upgrade nesoi", run(*self.client_command(release, new, *rotate), text="c/d").stderr)
            self.assertEqual(new.get("/secrets/db/latest"), b"a/b")
            self.nesoi(self.present, new, *rotate, text="c/d")
            self.assertEqual(deliver(self.present, "mail"), "c%2Fd")
            self.assertEqual(deliver(self.present, "stored"), "c/d nesoi-secret(db|url)!")

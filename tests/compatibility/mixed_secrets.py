# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Secrets in a cluster whose upgrade has not finished."""

import json

from patience import eventually
from releases import Build, ReleaseTest, for_each_release, run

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

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The prefix /dry-run: a write gets its usual response, and stores nothing."""

import json
import subprocess

from support.processes import ClientTest

SHOP = "/app/shop"
HOST = "/srv/shop/web1"
# In this order, each of them succeeds.
WRITES = [
    ("PUT", SHOP, {"name": "shop", "config": {"a": 1}}),
    ("PATCH", SHOP, {"config": {"a": 2}}),
    ("PUT", f"{SHOP}/config?format=json", {"a": 3}),
    ("PUT", f"{SHOP}/schema", {"required": ["a"]}),
    ("PUT", "/app/web/config?format=folder", {"a.json": "1"}),
    ("PUT", "/app/web/files/b.json", 2),
    ("DELETE", "/app/web/files/a.json", None),
    ("PUT", HOST, {"name": "web1", "endpoints": {}, "ttl": 3600}),
    ("PUT", HOST, {"name": "web1", "endpoints": {}, "ttl": 3600}),
    ("PATCH", HOST, {"weight": 2}),
    ("PUT", f"{HOST}/maintenance", {}),
    ("DELETE", f"{HOST}/maintenance", None),
    ("PUT", "/tokens/ci", {"name": "ci", "allow": {"/app": "write"}}),
    ("PUT", "/policies/prod", {"name": "prod", "covers": "/app/prod-*"}),
    *(("DELETE", path, None) for path in ("/policies/prod", "/tokens/ci", HOST, f"{SHOP}/schema", SHOP)),
]


class DryRuns(ClientTest):
    def setUp(self):
        super().setUp()
        key = ["--cluster-key-file", self.folder / "key"]
        subprocess.run([self.nesoid, "--new-cluster-key", key[1]], check=True)
        self.audit = self.folder / "audit"
        self.node = self.start_node(*key, "--audit-log", self.audit)
        self.node.token = subprocess.check_output([self.nesoid, *key, "--admin-token"], text=True).strip()

    def state(self) -> list[object]:
        return [self.node.get(path) for path in ("/app", "/srv/shop?alive=true", "/tokens", "/policies", "/history")]

    def test_each_write_gets_its_response_and_changes_nothing(self):
        def values(body: bytes) -> dict:
            return {key: value for key, value in json.loads(body or "{}").items() if key not in ("updated_at", "token")}

        for method, path, document in WRITES:
            with self.subTest(f"{method} {path}"):
                before = self.state()
                status, body = self.node.request(method, f"/dry-run{path}", document)
                self.assertIn(status, (200, 201, 204), body)
                self.assertNotIn("token", json.loads(body or "{}"))
                self.assertEqual(self.state(), before)
                real = self.node.request(method, path, document)
                self.assertEqual((status, values(body)), (real[0], values(real[1])))
        self.assertIn("/policies/prod", self.audit.read_text())
        self.assertNotIn("/dry-run", self.audit.read_text())

    def test_no_other_request_takes_the_prefix(self):
        self.node.put(SHOP, {"config": 1})
        self.node.put("/tokens/ci", {"allow": {"/app": "read"}})
        before = self.state()
        for method, path in [("GET", SHOP), ("POST", "/tokens/ci/rotate"), ("POST", f"{SHOP}/rollout/abort"),
                             ("PUT", "/secrets/db"), ("POST", "/import"), ("POST", "/batch"),
                             ("POST", "/cluster/leave"), ("DELETE", "/cluster/voters"), ("DELETE", f"/dry-run{SHOP}")]:
            self.assertEqual(self.node.request(method, f"/dry-run{path}")[0], 404, path)
        self.node.request("POST", "/batch", {"requests": [{"method": "DELETE", "path": f"/dry-run{SHOP}"}]})
        self.assertEqual(self.state(), before)

    def test_it_needs_the_permission_of_the_write(self):
        self.node.put(SHOP, {"config": 1})
        self.node.token = self.node.put("/tokens/reader", {"allow": {"/": "read"}})["token"]
        for method, path, document in WRITES:
            self.assertEqual(self.node.request(method, f"/dry-run{path}", document)[0], 403, path)
        self.node.token = None
        self.assertEqual(self.node.request("DELETE", f"/dry-run{SHOP}")[0], 401)

    def test_the_dry_run_of_an_import_checks_its_copies(self):
        empty = {"nesoi_export": 1, "resources": {}}
        for copies, status in ("1", 200), ("2", 503), ("many", 400):
            self.assertEqual(self.node.request("POST", f"/import?dry_run=true&copies={copies}", empty)[0], status)

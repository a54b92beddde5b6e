# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Restarts of `nesoi run` without --fallback while a direct write has not passed. See docs/reference/turns.md."""

import tempfile

from support.needs import needs
from support.patience import eventually
from support.rollouts import ROLLOUT_LIMIT, RolloutTest

# It runs only while a file with the name of its password exists.
PROGRAM = 'cd "$0"; while [ -e "$SHOP_PASSWORD" ]; do sleep 0.1; done; exit 3'
HOSTS = "web1", "web2"


@needs("long")
class HeldWrites(RolloutTest):
    def setUp(self):
        super().setUp()
        (self.node,) = self.start_cluster([])
        self.node.put("/policies/shop", {"name": "shop", "covers": "/srv/shop", "restart_budget": 1})
        (self.folder / "old").touch()
        self.old = self.write("old")
        self.instances = []
        self.replace_instances()
        self.await_hosts(self.old)

    def write(self, password):
        self.node.put("/app/shop", {"name": "shop", "config": {"password": password}})
        return self.node.get("/app/shop")["updated_at"]

    def replace_instances(self):
        """The new ones have empty disks."""
        self.stop_instances()
        self.instances = [self.start_instance_on(host) for host in HOSTS]

    def start_instance_on(self, host):
        return self.start_client(
            self.node, "run", "--app", "shop", "--env", "SHOP_", "--srv", f"shop/{host}", "--drain", 0,
            "--check-command", f"sh -c 'test -e {self.folder}/$SHOP_PASSWORD'", "--on-change", "restart",
            "--", "sh", "-c", PROGRAM, self.folder,
            environment={"XDG_CACHE_HOME": tempfile.mkdtemp(dir=self.folder)})

    def stop_instances(self):
        for instance in self.instances:
            if instance.process.poll() is None:
                instance.stop()

    def await_hosts(self, version, reason="", status=None):
        def matches(one):
            app = one["applications"].get("/app/shop", {})
            return (one["state"], app.get("version")) == ("serving", version) and reason in one["reason"] \
                and status in (None, app["status"])

        eventually(f"both serve {version}: {reason} {status}", lambda: len(HOSTS) == sum(
            map(matches, self.node.get("/instances")["instances"])), ROLLOUT_LIMIT)

    def await_crashes(self):
        self.assertEqual([instance.exit_code() for instance in self.instances], [3, 3])

    def test_a_hold_outlasts_all_instances_and_an_outage(self):
        new = self.write("new")
        self.await_hosts(self.old, "waits for its turn")
        self.replace_instances()
        self.await_hosts(self.old, status="refused")
        eventually("the hold", lambda: self.node.get("/app/shop/rollout/turns?for=/srv/shop/web1&in=service")["held"])
        self.replace_instances()
        self.await_hosts(self.old, "held back")

        (self.folder / "old").unlink()
        self.await_crashes()
        self.replace_instances()
        self.await_crashes()
        (self.folder / "old").touch()
        self.replace_instances()
        self.await_hosts(self.old, "held back")

        (self.folder / "old").unlink()
        self.await_crashes()
        (self.folder / "new").touch()
        self.replace_instances()
        self.await_hosts(new)

    def test_a_hold_outlasts_its_budget(self):
        self.write("new")
        self.await_hosts(self.old, status="refused")
        eventually("the hold", lambda: self.node.get("/app/shop/rollout/turns?for=/srv/shop/web1&in=service")["held"])
        self.replace_instances()
        self.await_hosts(self.old, "held back")
        self.assertEqual(self.start_client(self.node, "policy", "delete", "shop").exit_code(), 0)
        self.instances[0].stop()
        self.instances[0] = self.start_instance_on(HOSTS[0])
        self.await_hosts(self.old, "held back")

    def test_an_emergency_hurries_a_held_write_and_an_undo(self):
        def undo(*arguments):
            self.assertEqual(self.call(self.node, "undo", "/app/shop", *arguments).returncode, 0)
            return self.node.get("/app/shop")

        new = self.write("new")
        self.await_hosts(self.old, status="refused")
        (self.folder / "new").touch()
        self.await_hosts(undo(new, "--emergency", "--reason", "repaired")["updated_at"])

        undo()
        hurried = undo("--emergency", "--reason", "errors")
        self.assertEqual(hurried["config"], {"password": "old"})
        self.await_hosts(hurried["updated_at"])

    def test_a_service_that_was_stopped_starts_with_the_stored_version(self):
        self.stop_instances()
        (self.folder / "new").touch()
        new = self.write("new")
        self.replace_instances()
        self.await_hosts(new)
        self.assertNotIn("turn", "".join(instance.output() for instance in self.instances))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Nodes of a release and present nodes in one cluster."""

import json
import random
from contextlib import ExitStack
from pathlib import Path

from support.namespaces.cluster import Cluster
from support.namespaces.node import PORT, Node
from support.namespaces.workload import Writer, application
from support.patience import eventually

from .contents import SECRETS, Contents, Moment, await_rollout, start_rollout
from .data_files import go_back
from .releases import Build, ReleaseTest, for_each_release, get_json

HOOK = "/app/shop/web-hooks/signed"


class FailingOverWriter(Writer):
    """Goes to the next node if one refuses a write or is down. `failures` has the writes that all nodes refused."""

    def __init__(self, name: str, nodes: list[Node], names: int):
        super().__init__(name, lambda: random.choice(nodes), names)
        self.failures: list[list] = []
        self._nodes = nodes

    def _write(self, node: Node, name: str, count: int) -> None:
        first = self._nodes.index(node)
        writes = self.writes
        for other in self._nodes[first:] + self._nodes[:first]:
            super()._write(other, name.replace(node.host.address, other.host.address), count)
            if self.writes > writes:
                return
        self.failures.append(self.refusals[-len(self._nodes):])


class Upgrades(ReleaseTest):
    @for_each_release(lambda release: release.can_join_present_nodes)
    def test_a_rolling_upgrade_of_open_nodes_fails_no_write(self, release: Build):
        self._upgrade_under_load(release, has_key=False)

    @for_each_release(lambda release: release.can_join_present_nodes)
    def test_a_rolling_upgrade_of_nodes_with_a_key_fails_no_write(self, release: Build):
        self._upgrade_under_load(release, has_key=True)

    @for_each_release(lambda release: release.can_join_present_nodes)
    def test_an_old_member_that_returns_late_gets_everything(self, release: Build):
        with self.cluster(release, 3, has_key=True) as cluster:
            *upgraded, late = cluster.nodes
            contents = Contents(self, cluster).fill()
            self.assertEqual(late.stop(), 0)
            for node in upgraded:
                self.restart(self.present, node)
            self._change_everything(contents, upgraded[0])

            self.restart(release, late)
            cluster.await_meeting()
            contents.check(late)
            for count in range(len(cluster.nodes)):  # Each node writes once.
                contents.put("/app/late", application("late", count))
            self.await_end_of_comparisons(cluster)
            self.assertEqual(len({member["version"] for member in late.members().values()}), 2)
            self._check_that_nothing_was_dropped(cluster)

            self.restart(self.present, late)
            contents.check(late)
            contents.check_files(late)

    @for_each_release(lambda release: release.can_join_present_nodes)
    def test_a_node_goes_back_with_its_copy_and_fetches_the_changes(self, release: Build):
        with self.cluster(release, 2, has_key=True) as cluster:
            contents = Contents(self, cluster).fill()
            for node in cluster.nodes:
                self.restart(self.present, node)
            self._change_everything(contents, cluster.nodes[0])

            for node in cluster.nodes:
                go_back(self, release, node)
                contents.check(node)

    @for_each_release(lambda release: release.joins_at_later_level)
    def test_a_rollout_runs_across_an_upgrade_and_across_the_way_back(self, release: Build):
        with self.cluster(release, 3, has_key=True) as cluster, ExitStack() as instances:
            first = cluster.nodes[0]
            first.put("/app/shop/config", b"1")
            files = {}
            for number, client in enumerate((release, self.present, release)):
                file = files[f"/srv/shop/web{number}"] = self.folder / f"web{number}.json"
                instances.enter_context(self._run_instance(client, cluster, file))
            eventually("all instances run", lambda: len(get_json(first, "/srv/shop")) == len(files))

            # Each node in turn changes its release, and then leads the rollout through one step.
            for text, build in (b"2", self.present), (b"3", release):
                cluster.await_equality()
                start_rollout(first, "shop", "?steps=1,2&bake=0&timeout=600", text)
                steps = get_json(first, "/app/shop/rollout")["steps"]
                for step, (node, [path]) in enumerate(zip(cluster.nodes, steps, strict=True), 1):
                    eventually(f"step {step} has begun", lambda: await_rollout(node, "shop", "running")["step"] == step)
                    self.settings["NESOI_PRIORITY"] = str(10 * int(text) + step)
                    if build is release:
                        go_back(self, release, node)
                    else:
                        self.restart(build, node)
                    cluster.await_meeting()
                    eventually(f"{node} leads", lambda: node.leader() == node.id)
                    self.assertEqual([file.read_bytes() for file in files.values()].count(text), step - 1)
                    files[path].with_suffix(".accepted").write_bytes(text)
                for node in cluster.nodes:
                    await_rollout(node, "shop", "promoted")
                    self.await_equal(f"{node} has the change", lambda: node.get("/app/shop/config"), text)
                self.assertEqual({file.read_bytes() for file in files.values()}, {text})
            self._check_that_nothing_was_dropped(cluster)

    @for_each_release(lambda release: release.can_join_present_nodes)
    def test_old_and_present_nodes_get_the_history_from_each_other(self, release: Build):
        with self.cluster(release, 1, has_key=True) as cluster:
            [old] = cluster.nodes
            contents = Contents(self, cluster).fill()
            moment = Moment(self, old)
            contents.put("/app/shop", application("shop", 10))
            contents.delete("/app/large")

            new = cluster.add()
            self.restart(self.present, new)
            eventually(f"{new} has copied the history", lambda: new.metric("nesoi_history_copied") == 1)
            self.assertEqual(old.stop(), 0)
            moment.check(new)
            contents.check_history(new)

            empty_old = cluster.add()
            self.restart(release, empty_old)
            moment.check(empty_old)

    @for_each_release(lambda release: release.joins_at_level_0)
    def test_no_schema_or_rollout_is_stored_beside_an_old_member(self, release: Build):
        with self.cluster(self.present, 1) as cluster:
            [new] = cluster.nodes
            new.put("/app/shop/schema", {"type": "object"})
            export, backup = new.get("/export"), cluster.folder / "backup.db"
            self.assertEqual(new.stop(), 0)
            new.copy_data_file(backup)
            self.restart(self.present, new)
            new.delete("/app/shop/schema")

            old = cluster.add()
            self.restart(release, old)
            cluster.await_meeting()
            for request in (("PUT", "/app/shop/schema", b"true"), ("POST", "/import", export),
                            ("POST", "/restore", backup.read_bytes()), ("POST", "/app/shop/rollout", b"{}")):
                self.assertIn(b"problem:old-member", new.ask(*request).body)
            self.assertIn(b"problem:bad-export", old.ask("POST", "/import", export).body)

    @for_each_release(lambda release: release.level == 1)
    def test_a_schema_beyond_draft_7_waits_for_all_nodes(self, release: Build):
        path, schema = "/app/shop/schema", {"$defs": {}, "type": "object"}
        text = json.dumps(schema).encode()
        with self.cluster(self.present, 1) as cluster:
            [new] = cluster.nodes
            new.put(path, schema)
            export, backup = new.get("/export"), cluster.folder / "backup.db"
            self.assertEqual(new.stop(), 0)
            new.copy_data_file(backup)
            self.restart(self.present, new)

            old = cluster.add()
            self.restart(release, old)
            cluster.await_meeting()
            cluster.await_equality()
            self.assertEqual(get_json(old, path), schema)
            self.assertIn(b"problem:unusable-schema", old.ask("PUT", "/app/shop/config", b"{}").body)
            new.put("/app/shop/config", b"{}")
            new.put(path, schema)
            new.put(path, {"properties": {"$defs": {}}})
            batch = json.dumps({"requests": [{"method": "PUT", "path": path, "body": text.decode()}]}).encode()
            for request in (("PUT", path, text), ("POST", "/app/shop/check?part=schema", text),
                            ("POST", "/batch", batch), ("POST", "/import", export),
                            ("POST", "/restore", backup.read_bytes())):
                self.assertIn(b"problem:old-member", new.ask(*request).body)

    @for_each_release(lambda release: release.joins_at_later_level)
    def test_a_mixed_cluster_stores_all_that_the_release_knows(self, release: Build):
        with self.cluster(release, 2, has_key=True) as cluster:
            self.restart(self.present, cluster.nodes[1])
            cluster.await_meeting()
            contents = Contents(self, cluster).fill()
            for node in cluster.nodes:
                contents.check(node)
                contents.check_history(node)
            self.await_end_of_comparisons(cluster)
            self._check_that_nothing_was_dropped(cluster)

    def test_nodes_of_all_releases_that_can_join_share_one_cluster(self):
        oldest, *later = [release for release in self.releases if release.can_join_present_nodes] + [self.present]
        with self.cluster(oldest, 1 + len(later), has_key=True) as cluster:
            for build, node in zip(later, cluster.nodes[1:]):
                self.restart(build, node)
            cluster.await_meeting()
            contents = Contents(self, cluster).fill()
            self._check_notifications(cluster, contents)
            for node in cluster.nodes:
                contents.check(node)
            self.await_end_of_comparisons(cluster)
            self._check_that_nothing_was_dropped(cluster)

    @for_each_release(lambda release: not release.can_join_present_nodes)
    def test_a_node_says_that_it_meets_an_old_wire_format(self, release: Build):
        with self.cluster(release, 2) as cluster:
            node = cluster.nodes[0]
            self.assertEqual(node.stop(), 0)
            node.program = self.present.nesoid
            node.launch(self.settings)
            message = f"wire format {release.wire_format}"
            eventually("the log names the format", lambda: message in node.log() or not node.is_running)
            self.assertIn(message, node.log())

    def _upgrade_under_load(self, release: Build, has_key: bool) -> None:
        with self.cluster(release, 3, has_key) as cluster:
            contents = Contents(self, cluster).fill()
            # One writer changes a few applications again and again. The other one writes each only once.
            few, once = FailingOverWriter("few", cluster.nodes, 20), FailingOverWriter("once", cluster.nodes, 10**9)
            with few, once:
                # First an old node leads the mixed cluster, then a new one.
                for node, priority in zip(cluster.nodes, (-1, 1, 0)):
                    once.await_writes(30)
                    self.restart(self.present, node, NESOI_PRIORITY=str(priority))
                    cluster.await_meeting()
                    eventually("the priorities count", lambda: (node.leader() == node.id) == (priority > 0))
                    self._check_notifications(cluster, contents)
                    for other in cluster.nodes:
                        once.await_arrival(other)
                once.await_writes(30)

            self.assertEqual(few.failures + once.failures, [])
            cluster.await_equality()
            for node in cluster.nodes:
                few.check(node)
                once.check(node)
                contents.check(node)
            contents.check_history(cluster.nodes[0])

    def _run_instance(self, client: Build, cluster: Cluster, file: Path):
        """The instance waits with each version until a file with the suffix .accepted has the same text."""
        accepted = file.with_suffix(".accepted")
        accepted.write_bytes(b"1")
        return self.running(client, cluster.nodes[0], "run", "--app", f"shop={file}", "--srv", f"shop/{file.stem}",
                            "--verify", f"""sh -c 'until cmp -s "$0" "$1"; do sleep 0.1; done' {accepted}""",
                            "--verify-timeout", "600", "--ttl", "60", "--", "sleep", "infinity",
                            NESOI_NODE=",".join(f"http://{node.host.address}:{PORT}" for node in cluster.nodes))

    def _change_everything(self, contents: Contents, present_node: Node) -> None:
        contents.add_files(present_node)
        contents.put("/app/large", {"name": "large", "config": "still larger than a datagram " * 5000})
        contents.delete("/app/numbers")
        contents.delete("/srv/web/master")
        contents.put("/tokens/new", {"name": "new", "allow": {"/srv": "write"}})
        contents.delete("/tokens/reader")

    def _check_notifications(self, cluster: Cluster, contents: Contents) -> None:
        """Checks that a change through each node is delivered with a signature."""
        for count in range(len(cluster.nodes)):
            contents.put("/app/shop", application("shop", count))
            written = json.loads(contents.current["/app/shop"].text)["updated_at"]
            eventually("the web-hook is notified", lambda: any(
                one.body.get("updated_at", "") >= written for one in self.receiver.of(HOOK[1:])))
        self.assertTrue(all(one.is_signed_with(SECRETS[HOOK]) for one in self.receiver.of(HOOK[1:])))

    def _check_that_nothing_was_dropped(self, cluster: Cluster) -> None:
        for node in cluster.nodes:
            for reason in ("malformed", "version"):
                self.assertEqual(node.metric(f'nesoi_gossip_refused_total{{reason="{reason}"}}'), 0, reason)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Clusters with declared voters."""

import json
import resource
import sqlite3
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from support.clocks import JumpingClock
from support.namespaces.cluster import Cluster
from support.namespaces.node import PORT, Node
from support.needs import needs
from support.patience import PATIENCE, eventually
from support.processes import clean_environment
from support.recoveries import back_up
from support.rollouts import ROLLOUT

from .majoritysetup import CONFIG, FAST_GOSSIP, JOINING, MajorityScenario, await_config, await_files, cut

VOTERS = "/cluster/voters"
UNKNOWN_ID = "0123456789abcdef"


class VoterScenario(MajorityScenario):
    @contextmanager
    def three_voters(self, environment: dict[str, str] = FAST_GOSSIP) -> Iterator[Cluster]:
        with self.cluster(3, environment) as cluster:
            cluster.nodes[0].put(f"{CONFIG}?copies=3", b"0")
            self.declare_live_nodes(cluster)
            yield cluster

    def declare_live_nodes(self, cluster: Cluster, *options: str) -> None:
        cluster.await_meeting()
        self.nesoi(cluster.running()[-1], "voters", "set", *options)
        await_voters(cluster.running(), ids_of(cluster.running()))

    def assert_refused(self, node: Node, kind: str, method: str, target: str, ids: list[str] | None = None) -> None:
        answer = node.ask(method, target, None if ids is None else {"voters": ids})
        self.assertEqual(answer.status, 409, answer.body)
        self.assertEqual(json.loads(answer.body)["type"], f"urn:nesoi:problem:{kind}")


@needs("long")
class OneMajority(VoterScenario):
    def test_voters_that_stop_and_start_behind_a_cut_keep_the_only_majority(self):
        with self.three_voters() as cluster:
            *others, alone = cluster.nodes
            for node in others:
                self.assertEqual(node.stop(), 0)
            cluster.split(others, [alone])
            for node in others:
                node.start(FAST_GOSSIP)
            self.check_sides(cluster, others, [alone])

    def test_nodes_that_join_a_minority_of_the_voters_make_no_majority(self):
        with self.three_voters() as cluster:
            *others, alone = cluster.nodes
            added = [cluster.add(), cluster.add()]
            cluster.split(others, [alone, *added])
            cluster.await_meeting([alone])
            for node in added:
                node.start(JOINING)
            self.check_sides(cluster, others, [alone, *added])

    def check_sides(self, cluster: Cluster, majority: list[Node], minority: list[Node]) -> None:
        for side in majority, minority:
            cluster.await_meeting(side)
        self.await_majority(*majority)
        condition = {"If-Match": majority[0].ask("GET", "/app/shop").fields["ETag"]}
        for node, status in [(majority[0], 200), *((node, 503) for node in minority)]:
            self.assertEqual(node.ask("PUT", f"{CONFIG}?copies=majority", b"1", condition).status, status, str(node))
        self.await_minority(*minority)

        files = [self.start_instance(minority[0], "a"), self.start_instance(majority[0], "b")]
        self.start_rollout(minority[0], b"2")
        self.start_rollout(majority[0], b"3", bake=2)  # The minority has more time than it would need.
        await_config(majority, b"3")
        self.assertEqual({node.get(CONFIG) for node in minority}, {b"0"})
        self.assertEqual(json.loads(minority[0].get(ROLLOUT))["state"], "running")

        cluster.network.heal()
        await_config(cluster.nodes, b"3")
        await_files(files, b"3")
        self.await_majority(*minority)

    def test_a_fourth_node_serves_but_does_not_vote(self):
        with self.three_voters() as cluster:
            first, *others = cluster.nodes
            ids = ids_of(cluster.nodes)
            fourth = join(cluster)
            await_voters([fourth], ids)
            self.assertEqual(sorted(id for id, member in fourth.members().items() if member["voter"]), ids)
            self.assertEqual({node.view()["majority"] for node in cluster.nodes}, {2})
            self.assertNotIn("voter-absent", self.status(fourth))
            self.await_majority(fourth)
            fourth.put(f"{CONFIG}?copies=4", b"1")

            for node in first, fourth:  # Each writes before it notices the cut.
                cluster.network.heal()
                cluster.await_meeting()
                cluster.split([first, fourth], others)
                self.assertIn(node.ask("PUT", f"/app/{node.id}/config?copies=majority", b"1").status, (500, 503))
            self.await_minority(first, fourth)
            self.await_majority(*others)
            fourth.put(f"{CONFIG}?copies=2", b"2")
            self.assertEqual(first.get(CONFIG), b"2")

    @needs("gcc")
    def test_a_dead_voter_is_never_forgotten(self):
        clock = JumpingClock(self.folder)
        with self.three_voters(FAST_GOSSIP | clock.environment) as cluster:
            first, second, lost = cluster.nodes
            lost_id = lost.id
            lost.kill()
            cluster.await_meeting()
            clock.advance(40 * 24 * 3600)
            cluster.await_rounds(5)
            self.assertEqual(first.state_of(lost_id), "dead")
            self.assertEqual(second.stop(), 0)
            self.await_minority(first)

    def test_a_damaged_list_makes_no_majority_and_does_not_spread(self):
        with self.three_voters() as cluster:
            *others, damaged = cluster.nodes
            ids = ids_of(cluster.nodes)
            for node in others:
                self.assertEqual(node.stop(), 0)
            eventually("the advice for a minority", lambda: "it may be the one that is cut off" in self.status(damaged))
            self.assertEqual(damaged.stop(), 0)
            with closing(sqlite3.connect(damaged.data_file)) as file, file:
                file.execute("UPDATE roster SET version = replace(version, ?, ?)", (ids[0], "0" * 15 + "7"))
            damaged.start(FAST_GOSSIP)
            self.await_minority(damaged)
            for node in others:
                node.start(FAST_GOSSIP)
            await_voters(cluster.nodes, ids)

    def test_a_copied_data_file_has_no_second_vote(self):
        with self.three_voters() as cluster:
            *others, original = cluster.nodes
            ids = ids_of(cluster.nodes)
            self.assertEqual(original.stop(), 0)
            copy = cluster.add()
            original.copy_data_file(copy.data_file)
            cluster.split(others, [original, copy])
            original.start(FAST_GOSSIP)
            copy.start(FAST_GOSSIP)
            eventually("the copy has another id", lambda: copy.id not in ids)
            cluster.await_meeting([original, copy])
            self.await_minority(original, copy)

            cluster.network.heal()
            cluster.await_meeting()
            await_voters(cluster.nodes, ids)
            self.assertIn(original.id, ids)
            self.await_majority(*cluster.nodes)


@needs("long")
class Changes(VoterScenario):
    def test_one_command_replaces_all_voters(self):
        with self.three_voters() as cluster:
            old, new = list(cluster.nodes), [join(cluster) for _ in range(3)]
            self.assertEqual(new[2].stop(), 0)
            new[2].start(JOINING | {"NESOI_PRIORITY": "-1000"})  # It never leads, but can vote.
            cluster.await_rounds(10)
            self.nesoi(old[0], "voters", "set", new[0].id, new[1].host.address, f"{new[2].host.address}:{PORT}")
            cut(cluster, old, new)  # The operator may switch the old nodes off as soon as the command has ended.
            await_voters(new, ids_of(new))
            self.await_majority(*new)
            self.await_minority(*old)
            await_config(new, b"0")

    def test_all_voters_are_replaced_one_by_one(self):
        with self.three_voters() as cluster:
            old = list(cluster.nodes)
            for node in old:
                join(cluster)
                self.assertEqual(node.stop(), 0)
                self.declare_live_nodes(cluster)
                self.await_majority(*cluster.running())
            new = cluster.running()

            cluster.split(old, new)  # Each of the old data files has another outdated list.
            for node in old:
                node.start(FAST_GOSSIP)
            cluster.await_meeting(old)
            self.await_minority(*old)
            cluster.network.heal()
            await_voters(cluster.nodes, ids_of(new))

    def test_the_vote_of_a_lost_data_file_is_handed_over(self):
        with self.three_voters() as cluster:
            first, second, replaced = cluster.nodes
            ids, lost_id = ids_of(cluster.nodes), replaced.id
            replaced.kill()
            replaced.delete_data_file()
            replaced.start(JOINING)
            await_voters(cluster.nodes, ids)
            for node in cluster.nodes:
                eventually("the status warns", lambda: "voter-absent" in self.status(node))
            self.assertRegex(self.status(first), r"warning +voter-absent.*\n(.+\n)*.*nesoi voters set")
            self.assertIn(lost_id, self.nesoi(replaced, "voters", "list"))
            self.assertEqual(second.stop(), 0)
            self.await_minority(first, replaced)

            second.start(FAST_GOSSIP)
            self.declare_live_nodes(cluster)
            eventually("the status is clean", lambda: "0 critical, 0 warning" in self.status(first))
            self.assertEqual(second.stop(), 0)
            cluster.await_meeting()
            self.await_majority(first, replaced)

    def test_the_status_names_the_absent_voter_even_on_a_node_that_never_met_it(self):
        def details_on(node: Node) -> list[dict]:
            return [entry["details"] for entry in json.loads(node.get("/status"))["entries"]
                    if (entry["type"], entry["path"]) == ("voter-absent", f"/cluster/members/{stopped_id}")]

        with self.three_voters() as cluster:
            first, _, stopped = cluster.nodes
            stopped_id = stopped.id
            self.assertEqual(stopped.stop(), 0)
            new = join(cluster)
            addresses = {"address": f"{stopped.host.address}:{PORT}", "spare": f"{new.host.address}:{PORT}"}
            eventually("the status names both nodes", lambda: details_on(first) == [addresses])
            self.nesoi(first, "voters", "set", stopped_id, *ids_of(cluster.running()))
            eventually("the new voter lists it", lambda: details_on(new) == [{}])

    def test_a_voter_that_was_replaced_a_moment_ago_keeps_no_vote(self):
        with self.three_voters({}) as cluster:  # With the usual interval, it still seems alive.
            first, _, replaced = cluster.nodes
            replaced.kill()
            replaced.delete_data_file()
            replaced.start({"NESOI_BEGIN_ALONE": "never"})
            self.nesoi(first, "voters", "set")
            self.assertEqual(sorted(first.view()["voters"]), ids_of(cluster.nodes))

    def test_a_minority_cannot_make_itself_the_voters_before_it_notices_the_cut(self):
        with self.three_voters() as cluster:
            *others, alone = cluster.nodes
            minority = [alone, join(cluster), join(cluster)]
            ids = ids_of(minority)
            cluster.split(others, minority)
            is_accepted = alone.ask("PUT", VOTERS, {"voters": ids}).status == 202
            cluster.await_meeting(minority)
            self.await_minority(*minority)
            self.await_majority(*others)
            self.assertEqual(alone.view()["voters_changing"], is_accepted)

            cluster.network.heal()
            await_voters(cluster.nodes, ids if is_accepted else ids_of([*others, alone]))

    def test_full_disks_stall_a_change_and_get_no_new_vote(self):
        with self.three_voters() as cluster:
            first, *full = cluster.nodes
            new = [first, join(cluster), join(cluster)]
            old_ids, new_ids = ids_of([first, *full]), ids_of(new)
            for node in full:
                resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, (0, 0))
            self.assertEqual(first.ask("PUT", VOTERS, {"voters": new_ids}).status, 202)
            eventually("the status warns", lambda: "voters is stuck" in self.status(first))
            self.assertCountEqual(first.view()["voters_outgoing"], ids_of(full))
            self.assert_refused(first, "voters-changing", "PUT", VOTERS, old_ids)
            self.nesoi(first, "voters", "set", "--force", ",".join(new_ids))
            await_voters(new, new_ids)
            self.assert_refused(first, "bad-voters", "PUT", VOTERS, old_ids)

    def test_the_list_of_voters_shows_a_stuck_undo(self):
        with self.three_voters() as cluster:
            first, *full = cluster.nodes
            ids = ids_of(full)
            for node in full:
                resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, (0, 0))
            self.assertEqual(first.ask("DELETE", VOTERS).status, 202)
            for node in full:
                node.kill()
            cluster.await_meeting()
            listing = self.nesoi(first, "voters", "list")
            self.assertIn("not complete", listing)
            for id in ids:
                self.assertRegex(listing, rf"{id} .* yes \(until the change is complete\)")

    def test_a_forced_list_of_voters_holds_when_the_lost_ones_return(self):
        with self.three_voters() as cluster:
            survivor, *lost = cluster.nodes
            for node in lost:
                node.kill()
            cluster.await_meeting()
            self.assertIn("After the loss of most voters", self.status(survivor))
            for command in "set", "unset":
                self.assertIn("--force", self.nesoi(survivor, "voters", command, exit_code=1))
            self.assert_refused(survivor, "no-majority", "DELETE", VOTERS)
            self.await_minority(survivor)

            self.declare_live_nodes(cluster, "--force")
            self.await_majority(survivor)
            eventually("the status warns", lambda: "fewer than three voters" in self.status(survivor))
            self.start_instance(survivor, "a")
            self.start_rollout(survivor, b"1")
            await_config([survivor], b"1")

            for node in lost:
                node.start(FAST_GOSSIP)
            await_voters(cluster.nodes, [survivor.id])
            await_config(lost, b"1")
            cut(cluster, [survivor], lost)
            self.await_minority(*lost)
            cluster.network.heal()
            self.declare_live_nodes(cluster)

    def test_voters_outlast_crashes_and_removals_until_they_are_unset(self):
        with self.three_voters() as cluster:
            first, *others = cluster.nodes
            ids, other_ids = ids_of(cluster.nodes), ids_of(others)
            for node in cluster.nodes:
                node.kill()
            first.start(FAST_GOSSIP)
            cluster.await_meeting()
            for id in other_ids:
                self.assert_refused(first, "member-votes", "DELETE", f"/cluster/members/{id}")
            self.assertEqual(sorted(first.view()["voters"]), ids)
            self.await_minority(first)

            for node in others:
                node.start(FAST_GOSSIP)
            cluster.await_meeting()
            self.nesoi(first, "voters", "unset")
            await_voters(cluster.nodes, [])
            for node in others:
                self.assertEqual(node.stop(), 0)
            self.await_majority(first)

    def test_bad_lists_of_voters_change_nothing(self):
        with self.cluster(2, FAST_GOSSIP) as cluster:
            node = cluster.nodes[0]
            self.assertIn("No voters", self.nesoi(node, "voters", "list"))
            self.nesoi(node, "voters", "unset")
            self.assertRegex(self.nesoi(node, "voters", "set", exit_code=1), r"\b(3|three)\b")
            two = ids_of(cluster.nodes)
            join(cluster)
            for _ in range(2):  # Repeating it does no harm.
                self.declare_live_nodes(cluster)
            ids, stopped = ids_of(cluster.nodes), join(cluster)
            stopped_id = stopped.id
            self.assertEqual(stopped.stop(), 0)
            cluster.await_meeting()

            for names in two, [*two, two[0]], [*two, UNKNOWN_ID], [*two, stopped_id]:
                for target in VOTERS, f"{VOTERS}?force=true":
                    self.assert_refused(node, "bad-voters", "PUT", target, names)
                self.nesoi(node, "voters", "set", *names, exit_code=1)
            for name in "10.66.0.99", "nonsense":
                self.assertIn(name, self.nesoi(node, "voters", "set", *two, name, exit_code=1))
            for arguments in ["nonsense"], ["unset", two[0]], ["list", "--force"]:
                self.nesoi(node, "voters", *arguments, exit_code=2)
            lists = None, "all", [], [1, 2, 3], [*two, ""], [*two, "0" * 16], [f"{id:016x}" for id in range(1, 100)]
            for body in b"", b"{", b"[]", b"{}", *({"voters": one} for one in lists):
                self.assertIn(node.ask("PUT", VOTERS, body).status, (400, 409, 422), body)
            self.assertEqual(node.ask("DELETE", f"{VOTERS}?force=perhaps").status, 400)
            await_voters(cluster.running(), ids)


class Backups(VoterScenario):
    def restore(self, node: Node, backup: Path) -> str:
        return subprocess.check_output([self.program, "--restore", backup, "--data-file", node.data_file],
                                       stderr=subprocess.STDOUT, text=True, timeout=PATIENCE, env=clean_environment())

    def test_a_recovery_drops_the_voters_and_says_so(self):
        with self.three_voters() as cluster:
            first = cluster.nodes[0]
            backup = back_up(first)
            for node in cluster.nodes:
                node.kill()
                node.delete_data_file()
            self.assertIn("nesoi voters set", self.restore(first, backup))
            for node in cluster.nodes:
                node.start(JOINING)
                self.assertEqual((node.view()["voters"], node.get(CONFIG)), ([], b"0"))
            self.await_majority(*cluster.nodes)
            self.declare_live_nodes(cluster)

    @needs("long")
    def test_a_restored_node_takes_no_voters_from_a_running_cluster(self):
        with self.three_voters() as cluster:
            ids, restored = ids_of(cluster.nodes), cluster.add()
            self.restore(restored, back_up(cluster.nodes[0]))
            restored.start(JOINING)
            cluster.await_meeting()
            await_voters(cluster.nodes, ids)

    def test_imports_and_restores_never_change_the_voters(self):
        def save(name: str) -> None:
            back_up(node, f"{name}.db")
            (cluster.folder / f"{name}.export").write_bytes(node.get("/export"))

        def load(name: str, ids: list[str]) -> None:
            for command, suffix in (["restore", "--prune", "--yes"], "db"), (["import"], "export"):
                node.put(CONFIG, b"1")
                self.nesoi(node, *command, cluster.folder / f"{name}.{suffix}")
                await_config(cluster.nodes, b"0")
                await_voters(cluster.nodes, ids)

        with self.three_voters() as cluster:
            node = cluster.nodes[0]
            save("three")
            self.nesoi(node, "voters", "unset")
            load("three", [])
            save("none")
            join(cluster)
            self.declare_live_nodes(cluster)
            for name in "three", "none":
                load(name, ids_of(cluster.nodes))


def ids_of(nodes: list[Node]) -> list[str]:
    return sorted(node.id for node in nodes)


def join(cluster: Cluster) -> Node:
    node = cluster.add()
    node.start(JOINING)
    cluster.await_meeting()
    return node


def await_voters(nodes: list[Node], ids: list[str]) -> None:
    def has_list(view: dict) -> bool:
        return sorted(view["voters"]) == ids and not view["voters_changing"]

    for node in nodes:
        eventually(f"the voters of {node} are {ids}", lambda: has_list(node.view()))

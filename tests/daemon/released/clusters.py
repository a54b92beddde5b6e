# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The data files of a cluster whose nodes were killed. They have voters, a restart budget, the spelling of a patch, and
reports of instances. responses.json has what the first node has last responded."""

import contextlib
import json
import shutil
import time

from folders import release_of, restore_folder, restrict, save_folder
from support.clocks import clock_ahead
from support.needs import declare
from support.patience import eventually
from support.processes import Node
from support.rollouts import RolloutTest, ask

NAMES = "first", "second", "third", "no-voter"
RECORDS = ["/policies/budget", "/app/shop", "/app/shop/history/previous"]
STATES = {"crashed": ["--", "sh", "-c", "exit 7"],
          "serving": ["--", "sleep", "3600"],
          "starting": ["--check-command", "false", "--", "sleep", "3600"],
          "stopped": ["--", "true"],
          "unhealthy": ["--check-command", "false", "--ttl", "1", "--", "sleep", "3600"],
          "waiting": ["--app", "absent=absent.json", "--", "true"]}


class ClusterTest(RolloutTest):
    def setUp(self):
        super().setUp()
        self.files = self.folder / "cluster"
        self.files.mkdir()
        self.nodes = [self.new_node("--cluster", "released", "--gossip-interval", 100) for _ in NAMES]
        self.node = self.nodes[0]

    def start_nodes(self, nodes: list[Node], environment: dict[str, str] | None = None, meet: bool = True) -> None:
        for number, node in enumerate(nodes):
            seeds = [f"--seed=127.0.0.1:{other.port}" for other in nodes[:number] if meet]
            node.start("/livez", ["--port", str(node.port), *seeds], environment)
        for node in nodes:
            eventually("the node is ready", lambda: node.request("GET", "/readyz")[0] == 200)

    def read(self, node: Node, target: str) -> list:
        answer = ask(node.port, "GET", target)
        return [answer.status, answer.fields["ETag"], answer.body.decode()]

    def states(self, node: Node) -> dict[str, str]:
        return {one["host"].rpartition("/")[2]: one["state"] for one in node.get("/instances")["instances"]}


class Writing(ClusterTest):
    def test_write(self):
        for number, node in enumerate(self.nodes, 1):
            node.port = number  # The files keep these ports, at which nothing listens during a test.
        self.start_nodes(self.nodes)
        self.await_leader(self.nodes)
        ids = [node.get("/cluster")["self"]["id"] for node in self.nodes]
        self.call(self.node, "voters", "set", *ids[:3]).check_returncode()
        self.node.put("/policies/budget", {"covers": "/srv/shop", "restart_budget": "50%"})
        self.store_spelling()
        self.report_states()
        records = {target: self.read(self.node, target) for target in RECORDS}
        for node in self.nodes:
            eventually("the node has all", lambda: {target: self.read(node, target) for target in records} == records)
            eventually("the node has the reports", lambda: self.states(node) == self.states(self.node))
            self.assertCountEqual(node.get("/cluster")["voters"], ids[:3])
        responses = {"time": int(time.time()), "ids": ids, "records": records,
                     "instances": self.node.get("/instances")["instances"]}
        for node in self.nodes:
            node.kill()
        for name, node in zip(NAMES, self.nodes):
            for suffix in "", "-wal":
                shutil.copy(f"{node.data_file}{suffix}", self.files / f"{name}.db{suffix}")
        (self.files / "responses.json").write_text(json.dumps(responses, indent=1) + "\n")
        save_folder(self.files, f"{release_of(self.nesoid)}/cluster")

    def store_spelling(self) -> None:
        folder = self.folder / "git"
        folder.mkdir()
        (folder / "shop.env").write_text("DATA=/srv/shop\nPOOL=1\n")
        for value in "$HOME/shop", "~/shop-eu":
            (folder / "shop@eu.env").write_text(f"DATA={value}\n")
            self.call(self.node, "apply", folder).check_returncode()

    def report_states(self) -> None:
        self.enterContext(contextlib.chdir(self.folder))
        for state, options in STATES.items():
            ttl = [] if "--ttl" in options else ["--ttl", 600]
            self.start_client(self.node, "run", "--app", f"shop={state}.env", "--srv", f"shop/{state}", *ttl, *options)
        eventually("each instance has its state", lambda: self.states(self.node) == {state: state for state in STATES})


class OpenedCluster(ClusterTest):
    def setUp(self):
        super().setUp()
        restore_folder("0.5.0/cluster", self.files)
        self.responses = json.loads((self.files / "responses.json").read_text())
        for name, node in zip(NAMES, self.nodes):
            for suffix in "", "-wal":
                shutil.copy(self.files / f"{name}.db{suffix}", f"{node.data_file}{suffix}")


class Opening(OpenedCluster):
    def test_each_node_keeps_its_id_its_records_and_the_voters(self):
        for _ in range(2):  # The second start reads what the present code has written.
            self.start_nodes(self.nodes, meet=False)
            for node, node_id in zip(self.nodes, self.responses["ids"]):
                view = node.get("/cluster")
                self.assertEqual((view["self"]["id"], view["voters_changing"]), (node_id, False))
                self.assertCountEqual(view["voters"], self.responses["ids"][:3])
                self.assertEqual({target: self.read(node, target) for target in RECORDS}, self.responses["records"])
                node.kill()

    def test_two_of_the_four_nodes_are_a_majority_only_if_both_vote(self):
        first, second, _, no_voter = self.nodes
        self.start_nodes([first, no_voter])
        eventually("they have met",
                   lambda: sum(one["state"] == "alive" for one in first.get("/cluster")["members"]) == 2)
        eventually("both are cut off", lambda: all(node.get("/cluster")["cut_off"] for node in (first, no_voter)))
        for node in first, no_voter:
            node.kill()
        self.start_nodes([first, second])
        self.await_leader([first, second])
        eventually("none is cut off", lambda: not any(node.get("/cluster")["cut_off"] for node in (first, second)))

    def test_the_budget_still_gives_turns(self):
        self.start_nodes([self.node])
        for service, header in ("shop", "true"), ("other", None):
            answer = ask(self.node.port, "GET", f"/app/shop?rollout_for=/srv/{service}/one")
            self.assertEqual((answer.status, answer.fields["Nesoi-Restart-Budget"]), (200, header))

    def test_a_patch_keeps_its_spelling_through_a_change_and_an_undo(self):
        def nesoi(command: str, *arguments: str) -> str:
            result = self.call(self.node, command, "/app/shop", *arguments)
            self.assertEqual(result.returncode, 0, result.stderr)
            return result.stdout

        self.start_nodes([self.node])
        self.assertEqual(nesoi("get", "--label", "eu"), "DATA=~/shop-eu\nPOOL=1\n")
        earlier = json.loads(self.responses["records"]["/app/shop/history/previous"][2])["updated_at"]
        nesoi("set", "POOL=2")
        self.assertEqual(nesoi("get", "--label", "eu"), "DATA=~/shop-eu\nPOOL=2\n")
        nesoi("undo", earlier)
        self.assertEqual(nesoi("get", "--label", "eu"), "DATA=$HOME/shop\nPOOL=1\n")


class OpeningLong(OpenedCluster):
    """Reports expire, so the clock of the node goes back to the time of the files."""

    def start_after(self, seconds: int) -> None:
        if reason := declare(["faketime"]).find_skip_reason():
            self.skipTest(reason)
        self.start_nodes([self.node], clock_ahead(self.responses["time"] + seconds - int(time.time())))

    def test_the_reports_keep_their_states_reasons_and_versions(self):
        self.start_after(1)
        expected = self.responses["instances"]
        self.assertEqual(restrict(self.node.get("/instances")["instances"], expected), expected)
        self.node.put("/srv/shop/crashed", {"endpoints": {}, "nesoi_rollout": 1, "ttl": 600})
        eventually("a heartbeat ends the report", lambda: self.states(self.node)["crashed"] == "serving")

    def test_only_the_reports_of_a_crash_and_a_stop_outlast_five_minutes(self):
        self.start_after(360)
        self.assertEqual(self.states(self.node), {state: state for state in ("crashed", "serving", "stopped")})

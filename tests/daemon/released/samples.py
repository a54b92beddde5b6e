#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Writes and tests the files of the releases from 0.2.0 on. write-files and tst_migration have the earlier ones.

    samples.py write NESOID        lets the nesoid of a release write its files into the folder of this script
    samples.py test NESOID         opens the files of all these releases
    samples.py test-long NESOID    runs the tests that wait for turns or need faketime

Further arguments go to unittest, such as -k hold.

The client is that of the same build. To write, use the build that scripts/compatibility keeps. Writing needs user
namespaces, which keep the name and the addresses of your machine out of the files.

The node of formatN-RELEASE.db was killed, so its last writes are in formatN-RELEASE.db-wal. formatN-RELEASE.json has
its last responses, and the keys and tokens that were made for this file alone. From 0.4.0 on, the folder RELEASE has
the files of setups.py and instances.py, and from 0.5.0 on also those of clusters.py and turns.py. Their keys are only
for these tests, too. Never change any of these files.
"""

import json
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import unittest
from datetime import datetime, timedelta, timezone
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE.parents[1]))

import clusters  # noqa: E402
import instances  # noqa: E402
import setups  # noqa: E402
import turns  # noqa: E402
from folders import release_of, restrict  # noqa: E402
from support.patience import eventually  # noqa: E402
from support.processes import ClientTest, is_running  # noqa: E402
from support.rollouts import ask  # noqa: E402

SLOW = "?bake=86400&timeout=86400"
OVERLAP = timedelta(days=30)
GUARDED = "/app/guarded"
PROPOSAL = f"{GUARDED}/rollout/proposal"
REVERTED = "/app/reverted"


class SampleTest(ClientTest):
    maxDiff = None

    def make_node(self, keys: dict[str, str]) -> None:
        options = ["--cluster", "released", "--public-url", "http://nesoi.example"]
        for kind, text in keys.items():
            (self.folder / kind).touch(0o600)
            (self.folder / kind).write_text(text)
            options += [f"--{kind}-key-file", self.folder / kind]
        self.node = self.new_node(*options)

    def ask(self, method: str, target: str, body: object = None, token: str = ""):
        content = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        return ask(self.node.port, method, target, content,
                   {"Authorization": f"Bearer {token or self.node.token}", "Nesoi-Reason": "a sample"})

    def change(self, *request, token: str = "") -> dict:
        answer = self.ask(*request, token=token)
        self.assertLess(answer.status, 300, (request, answer.body))
        return answer.json() if answer.body else {}

    def read(self, target: str) -> dict:
        answer = self.ask("GET", target)
        content = {"etag": answer.fields["ETag"], "body": answer.body.decode("latin-1")}
        return {"status": answer.status} | (content if answer.status == 200 else {})


class Writing(SampleTest):
    def test_write(self):
        release = release_of(self.nesoid)
        kinds = [kind for kind in ("cluster", "secrets") if f"--new-{kind}-key" in self.run_nesoid("--help")]
        for kind in kinds:
            self.run_nesoid(f"--new-{kind}-key", self.folder / kind)
        keys = {kind: (self.folder / kind).read_text() for kind in kinds}
        self.make_node(keys)
        self.node.token = self.run_nesoid("--cluster-key-file", self.folder / "cluster", "--admin-token")
        self.tokens = {"admin": self.node.token}
        self.records = []  # Targets whose responses must keep each byte.
        self.views = ["/history?limit=1000", "/tokens", "/srv/shop?alive=true"]
        self.node.start()
        self.store_resources()
        if "secrets" in keys:
            self.store_secrets_and_proposal()
        if "--init" in self.run_nesoid("--help"):
            self.store_floor_patches_and_revert()
        self.node.send_signal(signal.SIGTERM)
        eventually("the node has stopped", lambda: not is_running(self.node.pid))
        self.node.kill()
        self.node.start()
        self.put("/app/late/config", b"1")
        state = {"keys": keys, "tokens": self.tokens, "id": self.node.get("/cluster")["self"]["id"],
                 "resources": self.node.get("/export")["resources"],
                 "records": {target: self.read(target) for target in self.records},
                 "views": {target: self.node.get(target) for target in self.views}}
        self.node.kill()
        user_version = int.from_bytes(self.node.data_file.read_bytes()[60:64])
        name = HERE / f"format{user_version}-{release}"
        Path(f"{name}.json").write_text(json.dumps(state, indent=1) + "\n")
        for suffix in "", "-wal":
            shutil.copyfile(f"{self.node.data_file}{suffix}", f"{name}.db{suffix}")

    def run_nesoid(self, *arguments) -> str:
        return subprocess.run([self.nesoid, *arguments], check=True, capture_output=True, text=True).stdout.strip()

    def put(self, target: str, body: object) -> dict:
        self.records.append(target.partition("?")[0])
        return self.change("PUT", target, body)

    def add_token(self, name: str) -> None:
        self.tokens[name] = self.node.put(f"/tokens/{name}", {"allow": {"/": "write"}})["token"]

    def add_instance(self, name: str, host: str = "one") -> None:
        self.put(f"/srv/{name}/{host}",
                 {"name": host, "endpoints": {}, "nesoi_rollout": 1, "nesoi_turns": 1, "nesoi_secrets": 1,
                  "using": {f"/app/{name}": self.node.get(f"/app/{name}")["updated_at"]}})

    def store_resources(self) -> None:
        for count in 1, 2:
            self.put("/app/shop/config?format=yaml", f"count: {count} # für Zürich\r\n".encode())
        self.put("/app/shop/schema", {"required": ["count"]})
        self.put("/app/latin/config?format=properties", "city = Zürich\n".encode("latin-1"))
        self.put("/app/odd", b'{"name": "odd", "config": {"a": [1.10, 18446744073709551615]}, "for": {"b": {"a": 1}}}')
        self.put("/app/deleted", {"name": "deleted", "config": "last text"})
        self.change("DELETE", "/app/deleted")
        self.node.put("/app/absent/web-hooks/signed", {"endpoint": "http://127.0.0.1:9/", "secret": "s" * 32})
        for host in "one", "repaired":
            self.add_instance("shop", host)
        self.put("/srv/shop/repaired/maintenance", {"reason": "new disk"})
        self.change("POST", f"/app/shop/rollout{SLOW}", b"count: 3\n")
        self.records += ["/app/shop", "/app/shop/rollout", "/app/shop/history/previous",
                         "/app/deleted/history/previous"]
        for name in "alice", "revoked":
            self.add_token(name)
        self.change("DELETE", "/tokens/revoked")

    def store_secrets_and_proposal(self) -> None:
        destroyed, *live = (f"/secrets/db/{self.change('PUT', '/secrets/db', value)['version']}"
                            for value in (b"destroyed", b"first", "zweites Paßwort".encode()))
        self.change("DELETE", destroyed)
        self.put(f"{GUARDED}/config?pin=db:{Path(live[0]).name}", b'"nesoi-secret(db)"')
        self.add_instance("guarded")
        self.put("/policies/prod", {"name": "prod", "covers": GUARDED, "approvals": 2})
        self.put("/policies/test", {"name": "test", "covers": "/app/test-*"})
        proposal = self.change("POST", f"{GUARDED}/rollout{SLOW}&pin=latest", b'"nesoi-secret(db)"')["id"]
        self.change("POST", f"{GUARDED}/rollout/approve?proposal={proposal}", token=self.tokens["alice"])
        eventually("the approval counts", lambda: self.node.get(PROPOSAL)["approved_by"])
        self.put("/srv/shop/gone/report", {"stopped": {"/app/shop": self.node.get("/app/shop/rollout")["version"]}})
        self.add_token("bob")
        for previous, overlap in ("revoked by rotation", 0), ("overlapping", int(OVERLAP.total_seconds())):
            self.tokens[previous] = self.tokens["bob"]
            self.tokens["bob"] = self.change("POST", "/tokens/bob/rotate", {"overlap": overlap})["token"]
        self.records += [destroyed, *live, GUARDED, PROPOSAL, "/app/shop/rollout/turns"]
        self.views += ["/secrets/db", f"{GUARDED}/secrets"]

    def store_floor_patches_and_revert(self) -> None:
        self.put("/policies/floor", {"name": "floor", "covers": "/srv/floor-*", "floor": "100%"})
        self.put("/srv/floor-live/one", {"name": "one", "endpoints": {}})
        self.put("/srv/floor-held/one", {"name": "one", "endpoints": {}, "ttl": 1})
        eventually("it is held", lambda: "nesoi_held" in self.node.get("/srv/floor-held?alive=true")["one"])
        self.put("/app/patched/config?format=yaml", b"pool: 1 # per host\ndebug: true\n")
        self.change("PATCH", "/app/patched", {"for": {"eu": {"pool": 2}, "web1": {"debug": False}}})
        self.put("/app/encoded/config?format=yaml", b'url: "sql://shop:nesoi-secret(db|url)@db"\n')
        good = self.put(f"{REVERTED}/config", b'"good"')["updated_at"]
        refusal = {"version": self.put(f"{REVERTED}/config", b'"bad"')["updated_at"], "cause": "exit"}
        self.put("/policies/revert", {"name": "revert", "covers": REVERTED, "auto_revert": True})
        self.put("/srv/reverted/one", {"name": "one", "endpoints": {}, "nesoi_rollout": 1, "ttl": 600,
                                       "using": {REVERTED: good}, "refused": {REVERTED: refusal}})
        eventually("it is reverted", lambda: self.node.get(REVERTED)["config"] == "good", 120)
        self.change("DELETE", "/srv/reverted/one")
        self.records += ["/app/patched", "/app/encoded", REVERTED, f"{REVERTED}/history/previous"]


class Opening(SampleTest):
    def open(self, file: Path) -> dict:
        state = json.loads(file.read_text())
        self.make_node(state["keys"])
        self.node.token = state["tokens"]["admin"]
        for suffix in "", "-wal":
            shutil.copyfile(file.with_suffix(f".db{suffix}"), f"{self.node.data_file}{suffix}")
        self.node.start()
        return state

    def check(self, state: dict) -> None:
        self.assertEqual(self.node.get("/cluster")["self"]["id"], state["id"])
        self.assertEqual(self.node.get("/export")["resources"], state["resources"])
        self.assertEqual({target: self.read(target) for target in state["records"]}, state["records"])
        for target, expected in state["views"].items():
            self.assertEqual(restrict(self.node.get(target), expected), expected, target)
        for name, token in state["tokens"].items():
            is_valid = not name.startswith("revoked")
            if name == "overlapping":
                is_valid = str(datetime.now(timezone.utc) - OVERLAP) < state["views"]["/tokens"]["bob"]["updated_at"]
            self.assertEqual(self.ask("GET", "/app/shop", token=token).status, 200 if is_valid else 401, name)

    def test_a_node_responds_as_the_release_did_and_continues_its_rollout(self):
        files = sorted(HERE.glob("format*-*.json"))
        self.assertGreaterEqual(len(files), 3)
        for file in files:
            with self.subTest(file.name):
                state = self.open(file)
                self.check(state)
                self.node.kill()
                self.node.start()
                self.check(state)
                self.assertEqual(self.ask("PUT", "/app/shop/config", b"{}").status, 422)
                self.change("POST", "/app/shop/rollout/promote")
                eventually("it is promoted", lambda: self.node.get("/app/shop")["config"] == {"count": 3})

    def test_a_policy_still_protects_and_a_proposal_keeps_its_approval(self):
        state = self.open(HERE / "format11-0.3.0.json")
        self.assertIn(b"problem:protected", self.ask("PUT", f"{GUARDED}/config", b"1").body)
        self.change("POST", f"{GUARDED}/rollout/approve?proposal={self.node.get(PROPOSAL)['id']}",
                    token=state["tokens"]["bob"])
        eventually("the rollout starts", lambda: self.ask("GET", f"{GUARDED}/rollout").status == 200)
        rollout = self.node.get(f"{GUARDED}/rollout")
        self.assertCountEqual(rollout["approved_by"], ["alice", "bob"])
        self.assertEqual(rollout["application"]["nesoi_secrets"], {"db": state["views"]["/secrets/db"]["latest"]})

    def test_a_floor_still_refuses_maintenance_and_holds_hosts(self):
        state = self.open(HERE / "format11-0.4.0.json")
        self.assertIn(b"problem:below-floor", self.ask("PUT", "/srv/floor-live/one/maintenance", {}).body)
        self.node.put("/srv/floor-live/two", {"endpoints": {}, "ttl": 0.1})
        eventually("it is held", lambda: "nesoi_held" in self.node.get("/srv/floor-live?alive=true")["two"])
        written = json.loads(state["records"]["/srv/floor-held/one"]["body"])["updated_at"]
        eventually("the stored hold lasts for a day", lambda: bool(self.node.alive_hosts("floor-held"))
                   == (str(datetime.now(timezone.utc) - timedelta(days=1)) < written))

    def test_an_instance_gets_its_patches_and_an_encoded_secret(self):
        def deliver(name: str, *options: str) -> str:
            file = self.folder / f"{name}.yaml"
            result = self.call(None, "run", "--node", self.node.url, "--app", f"{name}={file}", *options, "--",
                               "cat", file, environment={"NESOI_TOKEN": self.node.token})
            self.assertEqual(result.returncode, 0, result.stderr)
            return result.stdout

        self.open(HERE / "format11-0.4.0.json")
        self.assertEqual(deliver("patched", "--srv", "patched/web2"), "pool: 1 # per host\ndebug: true\n")
        self.assertEqual(deliver("patched", "--srv", "patched/web1", "--label", "eu"),
                         "pool: 2 # per host\ndebug: false\n")
        self.assertEqual(deliver("encoded"), 'url: "sql://shop:zweites%20Pa%C3%9Fwort@db"\n')

    def test_a_revert_is_still_known_and_is_not_reverted_itself(self):
        self.open(HERE / "format11-0.4.0.json")
        revert, bad, _ = self.node.get(f"{REVERTED}/history")
        self.assertGreater(revert["reverted_at"], revert["updated_at"])
        self.node.put("/srv/reverted/one", {
            "endpoints": {}, "nesoi_rollout": 1, "ttl": 600, "using": {REVERTED: bad["updated_at"]},
            "refused": {REVERTED: {"version": revert["updated_at"], "cause": "exit"}}})
        eventually("the status names the obstacle", lambda: "'obstacle': 'revert'" in str(self.node.get("/status")))
        self.assertEqual(self.node.get(REVERTED)["config"], "good")


def enter_namespaces() -> None:
    """Starts this script again with a network and a host name of its own."""
    if "SAMPLES_ARE_ISOLATED" not in os.environ:
        os.execvpe("unshare", ["unshare", "--map-root-user", "--net", "--uts", sys.executable, *sys.argv],
                   os.environ | {"SAMPLES_ARE_ISOLATED": "1"})
    socket.sethostname("node.example")
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


if __name__ == "__main__":
    ACTIONS = {"write": "Writing", "test": "Opening", "test-long": "OpeningLong"}
    if len(sys.argv) < 3 or sys.argv[1] not in ACTIONS:
        sys.exit(__doc__)
    ClientTest.nesoid = Path(sys.argv[2]).resolve()
    ClientTest.nesoi = ClientTest.nesoid.parents[1] / "client/nesoi"
    if sys.argv[1] == "write":
        enter_namespaces()
    MODULES = {"": sys.modules[__name__]} | {f"{one.__name__}.": one for one in (setups, instances, clusters, turns)}
    CASES = [prefix + name for prefix, module in MODULES.items() for name in vars(module)
             if re.fullmatch(rf"{ACTIONS[sys.argv[1]]}(_\d+)*", name)]
    unittest.main(argv=[sys.argv[0], *sys.argv[3:], *CASES])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The files that the instances of a service have left when they were killed during a turn, a hold or a comparison.

Each situation has a folder, an application and a service with its name, and its folder has one for each instance.
Version 1 is proven in all of them, and version 2 is stored. Like instances.py, the tests look only at what the programs
get and at what the hosts report.

A node reaps hosts after an hour, and would then know nothing of the turns. So hosts.json has the last heartbeats of the
instances under a budget, and a test sends them again if it needs them.
"""

import json
import shlex
import shutil
import signal
import tempfile
from collections.abc import Callable
from pathlib import Path

from folders import release_of, restore_folder, save_folder
from instances import FORMER_PORT, FORMER_URL, SCRIPT, rename_checksum
from support.patience import eventually
from support.processes import Client, ClientTest, clean_environment, is_running
from support.rollouts import ask

# It fails if there is a file sick-VALUE for the last value that the program has loaded.
CHECK = """
value=$(tail -n 1 "$CONTROL/loaded")
test -n "$value" && test ! -e "$CONTROL/sick-$value"
"""
BUDGET = "--ttl 600"
PROBATION = "--ttl 3 --fallback 1h --check-command 'sh ../../../check'"
OPTIONS = {"turn": BUDGET, "hold": BUDGET, "comparison": PROBATION, "second-trial": PROBATION}


class Instance:
    """One run of `nesoi run` in the folder of an instance."""

    def __init__(self, test: "TurnTest", service: str, name: str, url: str, control_files: tuple[str, ...]):
        self.node, self.application, self.path = test.node, f"/app/{service}", f"/srv/{service}/{name}"
        self.control = Path(tempfile.mkdtemp(dir=test.folder))
        self.create("loaded", *control_files)
        folder = test.files / service / name
        folder.mkdir(parents=True, exist_ok=True)
        self.file = folder / "shop.conf"
        command = ["env", "-C", folder, test.nesoi, "run", "--node", url, "--srv", f"{service}/{name}", "--drain", "0",
                   "--app", f"{service}=shop.conf", "--attribute", f"start={self.control.name}",
                   *shlex.split(OPTIONS[service]), "--on-change", "restart",
                   "--", "sh", "../../../load", "sleep", "3600"]
        variables = {"CONTROL": str(self.control), "XDG_CACHE_HOME": str(folder / "cache")}
        self.client = Client(command, self.control / "log", clean_environment(variables))
        test.addCleanup(self.client.kill)

    def create(self, *control_files: str) -> None:
        for file in control_files:
            (self.control / file).touch()

    def loaded(self) -> list[int]:
        return list(map(int, (self.control / "loaded").read_text().split()))

    def host(self) -> dict:
        return json.loads(self.node.request("GET", self.path)[1])

    def state(self) -> tuple | None:
        """Returns the used version, the refused one and the state of the turn, if this run has written the host."""
        host = self.host()
        if host.get("start") != self.control.name:
            return None
        numbers = {entry["updated_at"]: number
                   for number, entry in enumerate(reversed(self.node.get(f"{self.application}/history")), 1)}
        used, refusal, turn = (host.get(key, {}).get(self.application) for key in ("using", "refused", "nesoi_turn"))
        return numbers.get(used), refusal and numbers[refusal["version"]], turn and turn["state"]

    def await_state(self, used: int, refused: int | None = None, turn: str | None = None) -> None:
        self.wait(f"reports {used, refused, turn}", lambda: self.state() == (used, refused, turn))

    def await_loaded(self, *values: int) -> None:
        """Waits until exactly these values were loaded in this run."""
        self.wait(f"loads {values}", lambda: len(self.loaded()) >= len(values))
        assert self.loaded() == list(values), f"{self.path} has loaded {self.loaded()}: {self.client.output()}"

    def wait(self, what: str, condition: Callable[[], object]) -> None:
        try:
            eventually(f"{self.path} {what}", condition)
        except AssertionError as error:
            error.add_note(f"It reports {self.state()}, and has loaded {self.loaded()}:\n{self.client.output()}")
            raise


class TurnTest(ClientTest):
    def setUp(self):
        super().setUp()
        self.files = self.folder.resolve() / "turns"
        self.files.mkdir()
        (self.folder / "load").write_text(SCRIPT)
        (self.folder / "check").write_text(CHECK)
        self.node = self.new_node("--cluster", "released")

    def start(self, service: str, name: str, *control_files: str, is_offline: bool = False) -> Instance:
        return Instance(self, service, name, FORMER_URL if is_offline else self.node.url, control_files)

    def store(self, service: str, value: int) -> None:
        answer = ask(self.node.port, "PUT", f"/app/{service}/config?format=properties", f"value: {value}\n".encode())
        self.assertLess(answer.status, 300, answer.body)


class Writing(TurnTest):
    def test_write(self):
        self.node.port = FORMER_PORT
        self.node.start(options=["--port", str(FORMER_PORT)])
        hosts = {}
        for reach in self.reach_turn, self.reach_hold, self.reach_comparison, self.reach_second_trial:
            instances = reach()
            for instance in instances:
                instance.client.kill()
            if reach in (self.reach_turn, self.reach_hold):
                hosts |= {instance.path: instance.host() for instance in instances}
        self.node.send_signal(signal.SIGTERM)
        eventually("the node has stopped", lambda: not is_running(self.node.pid))
        shutil.copy(self.node.data_file, self.files / "node.db")
        (self.files / "hosts.json").write_text(json.dumps(hosts, indent=1) + "\n")
        for file in self.files.glob("*/*/cache/nesoi/run/command-*"):  # It names a process of this machine.
            file.unlink()
        save_folder(self.files, f"{release_of(self.nesoid)}/turns")

    def change(self, service: str, names: str, *control_files: str) -> list[Instance]:
        """Starts the instances with version 1, and stores version 2."""
        if OPTIONS[service] == BUDGET:
            self.node.put(f"/policies/{service}", {"covers": f"/srv/{service}", "restart_budget": 1})
        self.store(service, 1)
        instances = [self.start(service, name, *control_files) for name in names]
        for instance in instances:
            instance.await_state(1)
            instance.await_loaded(1)
        self.store(service, 2)
        return instances

    def reach_turn(self) -> list[Instance]:
        """a is the canary, and b waits."""
        a, b = instances = self.change("turn", "ab")
        a.await_loaded(1, 2)
        a.await_state(2, turn="trying")
        b.await_state(1, turn="waiting")
        return instances

    def reach_hold(self) -> list[Instance]:
        """The programs of a and b have exited with version 2, so c has never got it."""
        a, b, c = instances = self.change("hold", "abc", "bad-2")
        c.await_state(1, turn="held")
        for canary in a, b:
            canary.await_state(1, refused=2)
            canary.await_loaded(1, 2, 1)
        return instances

    def reach_comparison(self) -> list[Instance]:
        """Both were healthy with version 2, and fail now. a has just got version 1, and b waits for the result."""
        a, b = instances = self.change("comparison", "ab")
        for instance in instances:
            instance.await_state(2)
        for instance in instances:
            instance.create("sick-1", "sick-2")
        b.client.await_output("while another failing instance tries the earlier one")
        a.await_loaded(1, 2, 1)
        b.await_loaded(1, 2)
        return instances

    def reach_second_trial(self) -> list[Instance]:
        """Both have fallen back, and version 1 works. a gives version 2 its second trial, while b waits."""
        a, b = instances = self.change("second-trial", "ab")
        for instance in instances:
            instance.await_state(2)
        for instance in instances:
            instance.create("sick-2")
        b.await_loaded(1, 2, 1)
        a.await_loaded(1, 2, 1)
        (a.control / "sick-2").unlink()
        a.await_state(2, turn="retrying")
        b.await_state(1, refused=2, turn="suspected")
        return instances


class OpenedTurns(TurnTest):
    def setUp(self):
        super().setUp()
        restore_folder("0.5.0/turns", self.files)
        shutil.copy(self.files / "node.db", self.node.data_file)
        self.node.start()
        for folder in self.files.glob("*/?"):
            rename_checksum(folder)
            for part in "/health", "":  # What is left of them depends on the date.
                status, _ = self.node.request("DELETE", f"/srv/{folder.parent.name}/{folder.name}{part}")
                self.assertIn(status, (204, 404))

    def repeat_heartbeats(self, service: str, names: str) -> None:
        """Lets the node know these instances, as if they had just been killed."""
        hosts = json.loads((self.files / "hosts.json").read_text())
        for path in (f"/srv/{service}/{name}" for name in names):
            self.node.put(path, hosts[path])

    def start_all(self, service: str, names: str, *control_files: str) -> list[Instance]:
        return [self.start(service, name, *control_files) for name in names]


class Opening(OpenedTurns):
    def test_without_a_node_only_the_instance_that_has_not_fallen_back_keeps_the_new_version(self):
        for folder in self.files.glob("*/?"):
            value = 2 if folder.match("comparison/b") else 1
            instance = self.start(folder.parent.name, folder.name, is_offline=True)
            instance.await_loaded(value)
            self.assertEqual(instance.file.read_text(), f"value: {value}\n")
            self.assertNotIn("outside nesoi", instance.client.output())
            instance.client.kill()

    def test_the_files_of_the_canaries_keep_their_refusals(self):
        for canary in self.start_all("hold", "ab"):
            canary.await_state(1, refused=2)
            canary.await_loaded(1)
            refusal = canary.host()["refused"][canary.application]
            self.assertEqual((refusal["cause"], refusal["exit_code"]), ("exit", "3"))

    def test_the_two_refusals_hold_the_write_back_for_a_new_instance(self):
        self.repeat_heartbeats("hold", "ab")
        new = self.start("hold", "new")
        new.await_state(1, turn="held")
        new.await_loaded(1)

    def test_the_held_instance_alone_keeps_the_hold(self):
        self.repeat_heartbeats("hold", "c")
        c = self.start("hold", "c")
        c.await_state(1, turn="held")
        c.await_loaded(1)


class OpeningLong(OpenedTurns):
    def test_the_canary_repeats_its_turn_before_the_other_instance_follows(self):
        self.repeat_heartbeats("turn", "ab")
        a, b = self.start_all("turn", "ab")
        b.wait("gets version 2", lambda: 2 in b.loaded())
        self.assertEqual(a.state(), (2, None, "passed"))
        b.await_state(2, turn="passed")
        for instance in a, b:
            instance.await_loaded(1, 2)

    def test_a_version_that_fails_in_the_repeated_turn_is_rolled_back(self):
        self.repeat_heartbeats("turn", "ab")
        for instance in self.start_all("turn", "ab", "bad-2"):
            instance.await_state(1, refused=2)
            instance.await_loaded(1, 2, 1)

    def test_a_newer_write_ends_the_hold(self):
        self.repeat_heartbeats("hold", "ac")
        a, c = self.start_all("hold", "ac")
        a.await_state(1, refused=2)
        c.await_state(1, turn="held")
        self.store("hold", 3)
        for instance in a, c:
            instance.await_state(3, turn="passed")
            instance.await_loaded(1, 3)

    def test_the_comparing_instance_returns_to_the_new_version_if_the_earlier_one_fails_too(self):
        failed = self.start("comparison", "a", "bad-1")
        self.assertEqual((failed.client.exit_code(), failed.loaded()), (3, [1]))
        a = self.start("comparison", "a", "bad-1")
        a.await_state(2)
        a.await_loaded(2)

    def test_the_new_version_gets_a_second_trial_if_the_outage_has_ended(self):
        a, b = self.start_all("comparison", "ab")
        a.await_state(1, refused=2, turn="suspected")
        a.await_state(2, turn="cleared")
        a.await_loaded(1, 2)
        b.await_state(2)
        b.await_loaded(2)

    def test_the_waiting_instance_is_still_on_probation(self):
        b = self.start("comparison", "b")
        b.await_state(2)
        b.create("sick-2")
        b.await_state(1, refused=2, turn="suspected")
        b.await_loaded(2, 1)

    def test_a_failed_second_trial_spares_the_other_instance(self):
        a = self.start("comparison", "a", "bad-2")
        a.await_state(1, refused=2, turn="suspected")
        b = self.start("comparison", "b", "bad-2")
        a.await_state(1, refused=2, turn="blamed")
        a.await_loaded(1, 2, 1)
        b.await_state(1, refused=2, turn="suspected")
        b.await_loaded(2, 1)

    def test_both_instances_reach_the_version_after_an_interrupted_second_trial(self):
        a, b = self.start_all("second-trial", "ab")
        b.await_state(1, refused=2, turn="suspected")
        b.await_state(2, turn="cleared")
        b.await_loaded(1, 2)
        a.await_state(2)
        a.await_loaded(2)

    def test_an_interrupted_second_trial_can_still_fall_back(self):
        a = self.start("second-trial", "a", "bad-2")
        a.await_state(1, refused=2, turn="suspected")  # It remembers that the version has been healthy.
        a.await_loaded(2, 1)

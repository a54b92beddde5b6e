# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The files that `nesoi run` of a release has left when it was killed, and the data file of its node.

Each situation has a folder, an application and a service with its name. The tests look only at what the program gets
and at what the host reports, so `nesoi` is free to convert the files.
"""

import json
import shlex
import shutil
import signal
from pathlib import Path

from folders import release_of, restore_folder, save_folder
from support.patience import eventually
from support.processes import Client, ClientTest, clean_environment, is_running
from support.rollouts import ask

# The cache depends on the node's URL. The release had its node at this port, at which nothing listens during a test.
FORMER_PORT = 1
FORMER_URL = f"http://127.0.0.1:{FORMER_PORT}"
# Notes the value, waits while there is a file hold-VALUE, fails if there is a file bad-VALUE, and runs its arguments.
SCRIPT = """
value=${SHOP_VALUE-$(sed 's/value: //' shop.conf)}
echo "$value" >> "$CONTROL/loaded"
while test -e "$CONTROL/hold-$value"; do sleep 0.02; done
test -e "$CONTROL/bad-$value" && exit 3
exec "$@"
"""
FILE = "--app {name}=shop.conf"
PROGRAM = "--on-change restart -- {load} sleep 3600"
PROBATIONS = {"probation": f"{FILE} --fallback 1h {PROGRAM}",
              "probation-env": f"--app {{name}} --env SHOP_ --fallback 1h {PROGRAM}",
              "probation-template": f"--template shop.in=shop.conf --fallback 1h {PROGRAM}"}
OWED_RELOADS = {"owed-reload": f'{FILE} --reload "{{load}}" --check-command true',
                "owed-reload-template": '--template shop.in=shop.conf --reload "{load}" --check-command true'}
OPTIONS = PROBATIONS | OWED_RELOADS | {
    "refusal": PROBATIONS["probation"],
    "reloaded": OWED_RELOADS["owed-reload"],
    "candidate": f"{FILE} {PROGRAM}",
    "placed": f'{FILE} --verify-in-place "{{load}}" -- sleep 3600',
    "settled": f"{FILE} --env SHOP_ {PROGRAM}",
    "settled-env": f"--app {{name}} --env SHOP_ {PROGRAM}"}


def hash_of_cache_keys(*keys: object) -> int:
    """Returns the end of a name in the cache of 0.4.0 and 0.5.0: FNV-1a of the sorted lines."""
    value = 0xcbf29ce484222325
    for byte in "".join(f"{key}\n" for key in sorted(map(str, keys))).encode():
        value = (value ^ byte) * 0x100000001b3 % 2**64
    return value


def rename_cache_entries(folder: Path) -> None:
    """Gives the entries whose names depend on a path the names that the release would have chosen in this folder."""
    cache = folder / "cache/nesoi/run"
    for copy in list(cache.glob(f"{folder.name}-*")):
        if "--template" in OPTIONS[folder.name]:
            copy = copy.rename(cache / f"{folder.name}-{hash_of_cache_keys(FORMER_URL, folder / 'shop.conf')}")
        [position] = cache.glob("version-*")
        position.rename(cache / f"version-{hash_of_cache_keys(copy)}")
    rename_checksum(folder)


def rename_checksum(folder: Path) -> None:
    """Does the same as rename_cache_entries() for the checksum of the file, which exists from 0.5.0 on."""
    for entry in list(folder.glob("cache/nesoi/run/written-*")):
        entry.rename(entry.with_name(f"written-{hash_of_cache_keys(folder / 'shop.conf')}"))


class InstanceTest(ClientTest):
    def setUp(self):
        super().setUp()
        self.files = self.folder.resolve() / "instances"
        self.files.mkdir()
        (self.folder / "load").write_text(SCRIPT)
        self.node = self.new_node("--cluster", "released")

    def start(self, name: str, *control_files: str, is_offline: bool = False) -> None:
        self.name, self.application = name, f"/app/{name}"
        self._clients += 1
        self.control = self.folder / f"{type(self).__name__}{self._clients}"
        self.control.mkdir()
        for file in "loaded", *control_files:
            (self.control / file).touch()
        url = FORMER_URL if is_offline else self.node.url
        command = ["env", "-C", self.files / name, self.nesoi, "run", "--node", url, "--srv", f"{name}/one",
                   "--ttl", "600", "--attribute", f"start={self.control.name}",
                   *shlex.split(OPTIONS[name].format(name=name, load="sh ../../load"))]
        variables = {"CONTROL": str(self.control), "XDG_CACHE_HOME": str(self.files / name / "cache")}
        self.client = Client(command, self.control / "log", clean_environment(variables))
        self.addCleanup(self.client.kill)

    def store(self, name: str, value: object) -> None:
        answer = ask(self.node.port, "PUT", f"/app/{name}/config?format=properties", f"value: {value}\n".encode())
        self.assertLess(answer.status, 300, answer.body)

    def version(self, number: int) -> str:
        return self.node.get(f"{self.application}/history")[-number]["updated_at"]

    def host(self) -> dict:
        """Returns the host if the last process has written it."""
        host = json.loads(self.node.request("GET", f"/srv/{self.name}/one")[1])
        return host if host.get("start") == self.control.name else {}

    def await_report(self, used: int, refused: int = 0, cause: str = "") -> None:
        def read() -> tuple:
            host = self.host()
            refusal = host.get("refused", {}).get(self.application)
            return host.get("using", {}).get(self.application), refusal and (refusal["version"], refusal["cause"])

        expected = self.version(used), (self.version(refused), cause) if refused else None
        eventually(f"{self.name} reports {expected}", lambda: read() == expected)

    def await_loaded(self, *values: object) -> None:
        """Waits until exactly these values were loaded since start()."""
        def read() -> list[str]:
            return (self.control / "loaded").read_text().splitlines()

        eventually(f"{self.name} loads {values}",
                   lambda: len(read()) >= len(values) or self.client.process.poll() is not None)
        self.assertEqual(read(), list(map(str, values)), f"{self.name}: {self.client.output()}")

    @property
    def file(self) -> Path:
        return self.files / self.name / "shop.conf"


class Writing(InstanceTest):
    def test_write(self):
        self.node.port = FORMER_PORT
        self.node.start(options=["--port", str(FORMER_PORT)])
        for name, options in OPTIONS.items():
            (self.files / name).mkdir()
            if "--template" in options:
                (self.files / name / "shop.in").write_text(f"value: {{{{app/{name}/value}}}}\n")
            self.store(name, 1)
            self.start(name)
            self.await_report(1)
            self.await_loaded(1)
            self.reach_situation(name)
            self.client.kill()
        self.node.send_signal(signal.SIGTERM)
        eventually("the node has stopped", lambda: not is_running(self.node.pid))
        shutil.copy(self.node.data_file, self.files / "node.db")
        for file in self.files.glob("*/cache/nesoi/run/command-*"):  # It names a process of this machine.
            file.unlink()
        save_folder(self.files, f"{release_of(self.nesoid)}/instances")

    def reach_situation(self, name: str) -> None:
        if name in PROBATIONS:
            for value in 2, 3:
                self.store(name, value)
                self.await_report(value)
                self.await_loaded(*range(1, value + 1))
        elif name in OWED_RELOADS or name == "placed":
            (self.control / "hold-2").touch()
            self.store(name, 2)
            self.await_loaded(1, 2)
        elif name == "refusal":
            (self.control / "bad-2").touch()
            self.store(name, 2)
            self.await_report(1, 2, "exit")
        elif name == "candidate":
            ask(self.node.port, "POST", f"{self.application}/rollout?bake=86400&timeout=86400", b"value: 2\n")
            self.await_loaded(1, 2)
        else:
            self.store(name, "2 # two")
            self.await_report(2)


class Opening(InstanceTest):
    release = "0.4.0"

    def setUp(self):
        super().setUp()
        self.has_attributes = restore_folder(f"{self.release}/instances", self.files)
        for name in OPTIONS:
            rename_cache_entries(self.files / name)
        shutil.copy(self.files / "node.db", self.node.data_file)
        self.node.start()

    def test_a_healthy_program_keeps_its_version_and_stays_on_probation(self):
        for name in PROBATIONS:
            self.start(name)
            self.await_report(3)
            self.await_loaded(3)
            self.client.kill()
            self.start(name, "bad-3")
            self.await_loaded(3, 2)

    def test_a_program_that_fails_on_probation_falls_back(self):
        for name in PROBATIONS:
            self.start(name, "bad-3")
            self.await_loaded(3, 2)
            self.await_report(2, 3, "exit")

    def test_it_falls_back_as_far_as_the_last_proven_version_without_a_node(self):
        for name in PROBATIONS:
            self.start(name, "bad-3", "bad-2", is_offline=True)
            self.await_loaded(3, 2, 1)

    def test_a_refused_version_is_not_tried_again(self):
        self.start("refusal")
        self.await_loaded(1)
        self.await_report(1, 2, "exit")
        self.assertEqual(self.host()["refused"][self.application]["exit_code"], "3")
        self.store("refusal", 3)
        self.await_report(3)
        self.await_loaded(1, 3)

    def test_an_owed_reload_runs_once(self):
        for name in OWED_RELOADS:
            for loaded in [2], []:
                self.start(name)
                self.await_report(2)
                self.assertEqual(self.client.stop(), 0)
                self.await_loaded(*loaded)

    def test_an_owed_reload_runs_without_a_node(self):
        self.start("owed-reload", is_offline=True)
        self.await_loaded(2)
        self.start("owed-reload-template", is_offline=True)
        self.await_loaded(1)  # The template is rendered from the cache, which has the last good version.

    def test_the_loaded_version_comes_back_if_an_owed_reload_fails(self):
        for name in OWED_RELOADS:
            self.start(name, "bad-2")
            self.await_report(1, 2, "reload")
            eventually("it is loaded", lambda: (self.control / "loaded").read_text().endswith("2\n1\n"))
            self.assertEqual(self.file.read_text(), "value: 1\n")

    def test_a_finished_reload_is_not_repeated(self):
        self.start("reloaded")
        self.await_report(2)
        self.assertEqual(self.client.stop(), 0)
        self.await_loaded()

    def test_a_candidate_is_rolled_back_without_a_node(self):
        self.start("candidate", is_offline=True)
        self.await_loaded(1)

    def test_a_file_that_was_being_verified_is_put_back_without_a_node(self):
        self.start("placed", is_offline=True)
        eventually("the verified file is back", lambda: self.file.read_text() == "value: 1\n")

    def test_the_variables_come_from_the_cache_or_the_file_without_a_node(self):
        self.start("settled-env", is_offline=True)
        self.await_loaded("2 # two")
        self.start("settled", is_offline=True)
        self.await_loaded("2 # two" if self.has_attributes else 2)  # Without its recorded format, it looks like YAML.


class Opening_0_5(Opening):
    release = "0.5.0"

    def test_the_checksum_tells_an_edit_from_the_written_file(self):
        for name, is_edited in ("settled", False), ("probation", True):
            if is_edited:
                (self.files / name / "shop.conf").write_text("value: 9\n")
            self.start(name)
            self.await_report(3 if is_edited else 2)
            self.assertEqual("was edited outside nesoi" in self.client.output(), is_edited, self.client.output())
        self.await_loaded(3)

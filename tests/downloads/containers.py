# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs an OCI archive with Podman. Its unpacked files run instead if they need an emulator, or if this machine cannot
start a container."""

import json
import os
import shlex
import signal
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from support.namespaces.network import Host
from support.patience import PATIENCE
from support.recipes import program

# The restrictions of the manifests. Podman's default limits may exceed those of this machine.
RUN = ["run", "--rm", "--pull=never", "--read-only", "--read-only-tmpfs=false", "--cap-drop=all", "--http-proxy=false",
       "--security-opt=no-new-privileges", "--ulimit=nofile=4096", "--ulimit=nproc=4096"]


def output(*command: object) -> str:
    result = subprocess.run(command, capture_output=True, text=True, timeout=5 * PATIENCE)
    assert result.returncode == 0, f"{command} failed: {result.stdout}{result.stderr}"
    return result.stdout


class Image:
    def __init__(self, archive: Path, folder: Path, emulator: Path | None = None):
        self.emulator = emulator
        name, version, _ = archive.name.split("_")
        self.name = f"localhost/{name}:{version}"
        self.root = folder / "root"
        layout = folder / "layout"
        layout.mkdir(parents=True)
        output("tar", "-xf", archive, "-C", layout)
        output("umoci", "raw", "unpack", f"--image={layout}:{self.name}", self.root)

        def read(descriptor: dict) -> dict:
            return json.loads((layout / "blobs" / descriptor["digest"].replace(":", "/")).read_text())

        self.manifest = read(json.loads((layout / "index.json").read_text())["manifests"][0])
        self.description = read(self.manifest["config"])
        self.config = self.description["config"]

        self.podman = ["podman", f"--root={folder}/store", f"--runroot={folder}/run", f"--tmpdir={folder}/tmp",
                       "--runtime=runc", "--cgroup-manager=cgroupfs", "--events-backend=none"]
        self.has_engine = False
        if not emulator:
            self._load(archive, folder)

    def _load(self, archive: Path, folder: Path) -> None:
        # The probe uses no archive, so that a broken one cannot pass for a limit of the machine.
        output("cp", "--archive", "--link", self.root, folder / "probe")
        probe = subprocess.run([*self.podman, *RUN, "--network=none", "--rootfs", folder / "probe", "true"],
                               capture_output=True, text=True, timeout=PATIENCE)
        self.has_engine = probe.returncode == 0
        if self.has_engine:
            output(*self.podman, "load", "--input", archive)
            print(f"{archive.name} runs as a container, with Podman.")
        else:
            print(f"{archive.name} runs from its UNPACKED FILES, because no container starts here: {probe.stderr}")


class Container:
    """Runs in the network of a host. As in Kubernetes, a command replaces the image's entry point."""

    def __init__(self, image: Image, host: Host, volumes: Mapping[str, Path], command: Sequence[str] = (),
                 variables: Mapping[str, str] | None = None):
        self._image = image
        self._folder = Path(tempfile.mkdtemp(dir=image.root.parent))
        settings = [f"{name}={value}" for name, value in (variables or {}).items()]
        if image.has_engine:
            start = [*image.podman, *RUN, f"--name={self._folder.name}", f"--network=ns:{host.namespace}",
                     *(f"--env={setting}" for setting in settings),
                     *(f"--volume={source}:{target}" for target, source in volumes.items()),
                     *([f"--entrypoint={json.dumps(command)}"] if command else []), image.name]
        else:
            root = self._folder / "root"
            output("cp", "--archive", "--link", image.root, root)
            self._chroot = ["env", "-i", *image.config["Env"], *settings,
                            program("chroot"), f"--userspec={image.config['User']}", str(root)]
            mounts = [["mount", "--mkdir", "--rbind", str(source), f"{root}{target}"]
                      for target, source in {"/dev": "/dev", "/proc": "/proc", **volumes}.items()]
            command = command or image.config["Entrypoint"]
            if image.emulator:
                output("cp", image.emulator, root / "emulator")
                command = ["/emulator", f"/usr/bin/{command[0]}", *command[1:]]
            lines = [*mounts, ["exec", *self._chroot, *command]]
            start = host.command("unshare", "--pid", "--fork", "--mount-proc", "sh", "-ec",
                                 "\n".join(map(shlex.join, lines)))
        with (self._folder / "log").open("wb") as log:
            self._process = subprocess.Popen(start, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def log(self) -> str:
        return (self._folder / "log").read_text()

    def succeeds(self, command: Sequence[str]) -> bool:
        """Runs a probe or a hook."""
        assert self._process.poll() is None, self.log()
        if self._image.has_engine:
            enter = [*self._image.podman, "exec", self._folder.name]
        else:
            enter = ["nsenter", f"--target={self._pid()}", "--mount", "--net", "--pid", *self._chroot]
        return subprocess.run([*enter, *command], capture_output=True, timeout=PATIENCE).returncode == 0

    def stop(self, number: int = signal.SIGTERM) -> int:
        if self._process.poll() is None:
            if self._image.has_engine:
                output(*self._image.podman, "kill", f"--signal={number:d}", self._folder.name)
            else:
                os.kill(self._pid(), number)
        return self.exit_code()

    def exit_code(self) -> int:
        return self._process.wait(PATIENCE)

    def _pid(self) -> int:
        """Returns the number that process 1 of unpacked files has on this machine."""
        return int(Path(f"/proc/{self._process.pid}/task/{self._process.pid}/children").read_text())

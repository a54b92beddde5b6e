# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Machines that boot a copy of this system with systemd, in one network without a connection to any other."""

import ctypes
import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from support.patience import PATIENCE, eventually

CGROUPS = Path("/sys/fs/cgroup")
NEW_NAMESPACES = 0x00020000 | 0x02000000 | 0x40000000  # CLONE_NEWNS, CLONE_NEWCGROUP, CLONE_NEWNET
USER = "admin"  # May use sudo, and SSH to each machine.
# Each command has a shell of its own, which takes over the variables and the umask of the previous one.
SESSION = "source ~/.session 2>/dev/null; trap '{ export -p; umask -p; } >~/.session' EXIT; set -o pipefail"


def run(*command: object) -> None:
    subprocess.run(list(map(str, command)), check=True)


class Machine:
    def __init__(self, address: str, folder: Path):
        """Starts to boot. Changes of its files go to the folder."""
        self.address = address
        self.name = name = "machine" + address.rpartition(".")[2]
        self.root = folder / "root"
        for part in ("root", "upper", "work"):
            (folder / part).mkdir(parents=True)
        run("mount", "-t", "overlay", "overlay", "-o", f"lowerdir=/,upperdir={folder}/upper,workdir={folder}/work",
            self.root)
        (self.root / "etc/hostname").write_text(f"{name}\n")
        (self.root / "etc/hosts").write_text(f"127.0.0.1 localhost {name}\n")

        run("ip", "netns", "add", name)
        run("ip", "link", "add", name, "up", "master", "switch", "type", "veth", "peer", "eth0", "netns", name)
        run("ip", "-n", name, "address", "add", f"{address}/24", "dev", "eth0")
        run("ip", "-n", name, "link", "set", "eth0", "up")
        self._log = folder / "boot.log"
        self.power_on()

    def power_on(self) -> None:
        # In one control group, the machines would take each other's services for their own.
        self._cgroup = Path(tempfile.mkdtemp(prefix="nesoi-test-", dir=CGROUPS))
        self._cgroup.chmod(0o755)
        with self._log.open("wb") as log:
            self._nspawn = subprocess.Popen(
                ["systemd-nspawn", "--quiet", "--register=no", "--keep-unit", "--resolv-conf=off", "--link-journal=no",
                 "--capability=CAP_NET_ADMIN", f"--machine={self.name}", f"--directory={self.root}",
                 f"--network-namespace-path=/run/netns/{self.name}", "--boot"],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                preexec_fn=lambda: (self._cgroup / "cgroup.procs").write_text(str(os.getpid())))

    def await_boot(self) -> None:
        def has_booted() -> bool:
            assert self._nspawn.poll() is None, f"{self.address} does not boot:\n{self._log.read_text()}"
            return (self._cgroup / "payload/init.scope").exists() and \
                self.try_command("systemctl is-active multi-user.target").returncode == 0

        eventually(f"{self.address} has booted", has_booted)

    def try_command(self, command: str, text: str = "") -> subprocess.CompletedProcess:
        """Runs a command as USER in the home folder. text: its input."""
        init = (self._cgroup / "payload/init.scope/cgroup.procs").read_text().partition("\n")[0]
        return subprocess.run(["nsenter", "--target", init, "--mount", "--uts", "--ipc", "--net", "--pid", "--root",
                               "setpriv", "--reuid", USER, "--regid", USER, "--init-groups", "--reset-env",
                               "bash", "-c", f"cd; {SESSION}\n{command}"],
                              input=text, capture_output=True, encoding="utf-8", timeout=PATIENCE)

    def run(self, command: str, text: str = "") -> str:
        """Runs a command that must succeed, and returns its output."""
        result = self.try_command(command, text)
        assert result.returncode == 0, f"On {self.address}: {command}\n{result.stdout}{result.stderr}"
        return result.stdout

    def shut_down(self) -> None:
        """Stops all units in order, as `systemctl poweroff` does."""
        self._nspawn.terminate()
        self._nspawn.wait(PATIENCE)
        self.power_off()

    def power_off(self) -> None:
        if not self._cgroup.exists():
            return
        (self._cgroup / "cgroup.kill").write_text("1")
        self._nspawn.wait()
        eventually(f"{self.address} is off", lambda: "populated 0" in (self._cgroup / "cgroup.events").read_text())
        for group, _, _ in os.walk(self._cgroup, topdown=False):
            os.rmdir(group)


@contextmanager
def boot(*addresses: str) -> Iterator[list[Machine]]:
    """Runs machines in 10.0.0.0/24, where this process can reach them. After an exception, prints Nesoi's logs.

    This process moves to namespaces of its own, so the mounts and the network of the system stay as they are."""
    if ctypes.CDLL(None).unshare(NEW_NAMESPACES) != 0:
        raise PermissionError("This test needs root.")
    run("mount", "--make-rprivate", "/")
    run("mount", "-t", "tmpfs", "tmpfs", CGROUPS)  # Linux does not mount cgroup2 directly on top of itself.
    run("mount", "-t", "cgroup2", "cgroup2", CGROUPS)
    run("mount", "-t", "tmpfs", "tmpfs", "/run")
    run("mount", "-t", "tmpfs", "tmpfs", "/mnt")
    # Without a fixed address, the bridge would take that of one of its ports.
    run("ip", "link", "add", "switch", "up", "address", "02:00:00:00:00:01", "type", "bridge")
    run("ip", "address", "add", "10.0.0.254/24", "dev", "switch")
    machines = []
    with ExitStack() as stack:
        for address in addresses:
            machines.append(Machine(address, Path("/mnt", address)))
            stack.callback(machines[-1].power_off)
        for machine in machines:
            machine.await_boot()
        try:
            yield machines
        except Exception:
            for machine in machines:
                print(f"--- {machine.address}", flush=True)
                subprocess.run(["journalctl", f"--root={machine.root}", "--no-pager", "--lines=40", "--unit=nesoi*"])
            raise

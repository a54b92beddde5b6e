# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Installs the present packages, and those of packaging/package-releases, on machines with systemd."""

from pathlib import Path

from support.patience import eventually

from .machines import USER, Machine

SETTINGS = "/etc/nesoi/nesoid.conf"
ROTATION = "/etc/logrotate.d/nesoid"
JOB_LIMIT = "/etc/systemd/system/nesoid.service.d/limit.conf"


def list_releases() -> list[str]:
    """Returns their numbers, oldest first."""
    files = Path("/home", USER, "releases").glob("nesoid_*.deb")
    numbers = [file.name.split("_")[1].partition("-")[0] for file in files]
    return sorted(numbers, key=lambda number: list(map(int, number.split("."))))


def install(machine: Machine, release: str = "", package: str = "nesoi*") -> str:
    """Returns what dpkg prints. It has no input, so it fails if it asks. Without a release, this is the present one."""
    files = f"releases/{package}_{release}-*.deb" if release else f"{package}_*.deb"
    return machine.run(f"sudo dpkg --install {files} 2>&1")


def show(machine: Machine, name: str, unit: str = "nesoid") -> str:
    return machine.run(f"systemctl show --property={name} --value {unit}").strip()


def describe_settings(machine: Machine) -> str:
    """Returns the names, owners, modes and checksums of the node's settings and keys."""
    return machine.run(r"sudo find /etc/nesoi /etc/logrotate.d -path '*nesoi*' ! -type d -printf '%p %u:%g %m %l\n' "
                       "-exec sha256sum {} + | sort")


def shorten_job_limit(machine: Machine) -> None:
    """Ends a wait for the node early. Takes effect when systemd reloads its units."""
    machine.run(f"sudo install -D --mode=644 /dev/stdin {JOB_LIMIT}", "[Unit]\nJobRunningTimeoutSec=3\n")


def await_new_process(machine: Machine, old: str, unit: str = "nesoid") -> None:
    eventually(f"{unit} has restarted", lambda: show(machine, "MainPID", unit) not in (old, "0"))


def await_status(machine: Machine, text: str) -> None:
    eventually(f"the status is {text}",
               lambda: f'Status: "{text}' in machine.try_command("systemctl status nesoid").stdout)


def join_without_cluster(machine: Machine, join_file: str) -> None:
    """Leaves a node that waits for its cluster. Like a user, this interrupts the wait of --join."""
    machine.run("cat >nesoi.join && setsid --fork sudo sh -c 'echo $$ >pid; exec nesoid --join nesoi.join' &>log",
                join_file)
    eventually("the node waits", lambda: "Waiting" in machine.run("cat log")
               and show(machine, "SubState") == "start")
    machine.run('sudo sh -c "kill -INT $(sudo cat /proc/$(<pid)/task/$(<pid)/children)"')


def start_instance(machine: Machine, context: str) -> None:
    """Starts nesoi@shop, which registers a host."""
    machine.run("sudo install --mode=600 /dev/stdin /etc/nesoi/run/shop.context", context)
    machine.run("sudo tee /etc/nesoi/run/shop.conf && sudo systemctl enable --now nesoi@shop",
                "context-file = /etc/nesoi/run/shop.context\nsrv = shop\nendpoint = http=http://10.0.0.2/\n"
                "check-command = true\n")

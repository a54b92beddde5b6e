# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Upgrades the packages of the newest release. `packaging/test --checklist` prepares and runs this."""

import unittest
from concurrent.futures import ThreadPoolExecutor

from support.patience import eventually
from support.recipes import ROOT

from .machines import Machine, boot
from .packages import (JOB_LIMIT, ROTATION, SETTINGS, await_new_process, await_status, describe_settings, install,
                       join_without_cluster, list_releases, shorten_job_limit, show, start_instance)

NESOI = "nesoi --context-file admin.context"
BOOT = "nesoid-boot.target"
DEPENDENT = """[Unit]
Requires=nesoid.service
After=nesoid.service
[Service]
ExecStart=sleep infinity
[Install]
WantedBy=nesoid.service
"""


class Upgrades(unittest.TestCase):
    has_real_limits = False
    release = ""  # By default, the newest one

    def test_an_upgrade_neither_asks_nor_hangs(self):
        release = self.release or list_releases()[-1]
        with boot("10.0.0.1", "10.0.0.2") as (first, second), ThreadPoolExecutor() as pool:
            list(pool.map(install, (first, second), (release, release)))
            first.run(f"sudo nesoid --init {first.address} && sudo sed -i s/52/12/ {ROTATION}")
            first.run(f"{NESOI} secret put payment", "hunter2")
            # Clients can still reach the first node, but the second node cannot.
            first.run("sudo nft 'add table inet cut; add chain inet cut in { type filter hook input priority 0; }; "
                      "add rule inet cut in udp dport 6553 drop'")
            start_instance(second, first.run("cat admin.context"))
            join_without_cluster(second, first.run("cat nesoi.join"))

            waiting = pool.submit(self.check_waiting_node, second)
            for version in ("", release, ""):
                self.check_member(first, version)
            waiting.result()
            self.check_reboot(second, first)

            process = show(second, "MainPID")
            first.run("sudo nft delete table inet cut")
            eventually("the node joins by itself", lambda: show(second, "ActiveState") == "active")
            self.assertEqual((show(second, "MainPID"), show(second, "StatusText")), (process, ""))
            for unit in ("dependent", BOOT):
                eventually(f"{unit} follows the late node", lambda: show(second, "ActiveState", unit) == "active")
            self.check_notices(first)
            self.check_removal(first)

    def check_member(self, machine: Machine, release: str):
        """The node is ready when dpkg exits."""
        before, process = describe_settings(machine), show(machine, "MainPID")
        machine.run("sudo systemctl reset-failed")  # Otherwise, this start could exceed systemd's limit.
        install(machine, release)
        self.assertEqual(show(machine, "ActiveState"), "active")
        self.assertNotEqual(show(machine, "MainPID"), process)
        self.assertEqual(describe_settings(machine), before)
        self.assertEqual(machine.run(f"{NESOI} secret get payment").strip(), "hunter2")

    def check_waiting_node(self, machine: Machine):
        before = describe_settings(machine)
        processes = {unit: show(machine, "MainPID", unit) for unit in ("nesoid", "nesoi@shop")}
        if not self.has_real_limits:
            shorten_job_limit(machine)
        install(machine, package="nesoi-client")
        self.assertIn("systemctl status nesoid", install(machine, package="nesoid"))
        for unit, process in processes.items():
            await_new_process(machine, process, unit)
        await_status(machine, "Waiting for a node that has the cluster's data")
        self.assertEqual(describe_settings(machine), before)

    def check_reboot(self, waiting: Machine, member: Machine):
        """A node that waits keeps neither the boot from finishing, nor a host on its machine from being drained."""
        self.assertEqual(show(member, "JobTimeoutUSec", BOOT), "40s")
        self.assertEqual(show(member, "ActiveState", BOOT), "active")
        self.assertEqual(show(member, "JobRunningTimeoutUSec"), "infinity")
        if not self.has_real_limits:
            waiting.run(f"sudo rm {JOB_LIMIT} && sudo install -D --mode=644 /dev/stdin "
                        f"/etc/systemd/system/{BOOT}.d/limit.conf", "[Unit]\nJobTimeoutSec=3\n")
        waiting.run("sudo tee /etc/systemd/system/dependent.service && sudo systemctl enable dependent", DEPENDENT)

        def is_registered() -> bool:
            return member.try_command(f"{NESOI} get /srv/shop/{waiting.name}").returncode == 0

        for _ in range(2):  # Only the second shutdown follows a boot with such a node.
            eventually("the host is registered", is_registered)
            eventually("the drain is set up", lambda: show(waiting, "ActiveState", "nesoi-drain@shop") == "active")
            waiting.shut_down()
            self.assertFalse(is_registered())
            waiting.power_on()
            waiting.await_boot()
            self.assertEqual(show(waiting, "ActiveState"), "activating")
            self.assertIn("timed out", waiting.run(f"sudo journalctl --boot --unit {BOOT}").lower())

    def check_notices(self, machine: Machine):
        for package in ("nesoid", "nesoi-client"):
            self.assertEqual(machine.run(f"cat /usr/share/doc/{package}/copyright"),
                             (ROOT / "packaging/copyright").read_text())

    def check_removal(self, machine: Machine):
        # dpkg would ask about a conffile as soon as a later release changes it.
        self.assertNotIn("conffiles", machine.run("for file in *.deb; do dpkg-deb --info $file; done"))
        before = describe_settings(machine)
        machine.run("sudo dpkg --remove nesoid")
        self.assertEqual(describe_settings(machine), before)
        machine.run("sudo dpkg --purge nesoid")
        machine.run(f"[[ ! -e {SETTINGS} && ! -e {ROTATION} && -e /etc/nesoi/cluster.key ]]")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Upgrades the packages of all releases, and waits for the real time limits. `packaging/test` runs this."""

import unittest

from . import upgrades
from .machines import boot
from .packages import (ROTATION, SETTINGS, await_new_process, await_status, describe_settings, install,
                       join_without_cluster, list_releases, show, start_instance)

# The last release whose settings are conffiles, and whose package waits for its node without a time limit
LAST_WITH_CONFFILES = "0.4.0"


class RealLimits(upgrades.Upgrades):
    has_real_limits = True


class FromConffiles(RealLimits):
    release = LAST_WITH_CONFFILES


class OtherUpgrades(unittest.TestCase):
    def setUp(self):
        [self.machine] = self.enterContext(boot("10.0.0.1"))
        self.machine.run("sudo install -D --mode=644 /dev/stdin /etc/systemd/system/nesoid.service.d/often.conf",
                         "[Unit]\nStartLimitIntervalSec=0\n")

    def install_node(self, release: str = "") -> str:
        return install(self.machine, release, "nesoid")

    def purge(self):
        machine = self.machine
        machine.run("sudo dpkg --purge nesoid nesoi-client")
        self.assertEqual(machine.run("find /etc /etc/logrotate.d /var/lib /usr/share -maxdepth 1 -name 'nesoi*'"), "")

    def test_edited_settings_survive_the_upgrade_the_way_back_and_a_removal(self):
        machine = self.machine
        for release in list_releases():
            with self.subTest(release):
                install(machine, release)
                machine.run("curl --fail -X PUT --data '{\"name\": \"shop\", \"config\": 1}' 127.0.0.1:6553/app/shop")
                machine.run(f"sudo tee --append {SETTINGS} {ROTATION} && sudo chown nesoi {SETTINGS}", "# Ours\n")
                before = describe_settings(machine)
                for version in ("", release):
                    install(machine, version)
                    self.assertEqual(describe_settings(machine), before)
                machine.run("sudo dpkg --remove nesoid")
                install(machine)
                self.assertEqual(describe_settings(machine), before)
                machine.run("nesoi get /app/shop")
                self.purge()

    def test_init_replaces_the_unchanged_settings_of_each_release(self):
        for release in list_releases():
            with self.subTest(release):
                self.install_node(release)
                # Without the old data file, only the settings could be a reason to refuse.
                self.machine.run("sudo systemctl stop nesoid && sudo rm -r /var/lib/nesoi")
                self.install_node()
                self.machine.run(f"test -s {ROTATION} && sudo nesoid --init 10.0.0.1")
                self.machine.run("sudo rm nesoi.join admin.context /etc/nesoi/*.{key,pem}")
                self.purge()

    def test_deleted_settings_return_but_not_the_rotation_of_logs(self):
        for release in (LAST_WITH_CONFFILES, list_releases()[-1], ""):
            self.install_node(release)
            self.machine.run(f"sudo rm {SETTINGS} {ROTATION}")
            self.install_node()
            self.machine.run(f"systemctl is-active nesoid && test ! -e {ROTATION}")
            self.purge()

    def test_a_masked_node_stays_off(self):
        self.machine.run("sudo systemctl mask nesoid")
        for _ in range(2):
            self.install_node()
        self.assertEqual(show(self.machine, "ActiveState"), "inactive")

    def test_a_link_to_the_settings_stays(self):
        self.install_node(LAST_WITH_CONFFILES)
        self.machine.run(f"sudo mv {SETTINGS} /etc/ours && sudo ln -s /etc/ours {SETTINGS}")
        before = describe_settings(self.machine)
        self.install_node()
        self.assertEqual(describe_settings(self.machine), before)

    def test_a_node_with_a_key_never_gets_the_default_settings(self):
        self.install_node(LAST_WITH_CONFFILES)
        self.machine.run(f"sudo nesoid --init 10.0.0.1 && sudo rm {SETTINGS}")
        self.assertIn("nesoid --join", self.install_node())
        self.machine.run(f"test ! -e {SETTINGS} && sudo nesoid --join nesoi.join")

    def test_a_new_node_goes_back_as_the_manual_says(self):
        """Only the older package needs the option."""
        self.install_node()
        self.machine.run("sudo nesoid --init 10.0.0.1")
        before = self.machine.run(f"cat {SETTINGS}")
        self.machine.run("sudo apt install --yes --allow-downgrades -o Dpkg::Options::=--force-confold "
                         f"./releases/nesoid_{LAST_WITH_CONFFILES}-*.deb && systemctl is-active nesoid")
        self.install_node()
        self.assertEqual(self.machine.run(f"systemctl --quiet is-active nesoid && cat {SETTINGS}"), before)

    def test_a_waiting_node_goes_back_as_the_manual_says_and_can_be_removed(self):
        self.install_node(LAST_WITH_CONFFILES)
        self.install_node()
        join_file = self.machine.run("nesoid --init 127.0.0.1:7001 --dir other >/dev/null && cat other/nesoi.join")
        join_without_cluster(self.machine, join_file)
        self.machine.run("sudo systemctl disable --now nesoid")
        self.install_node(LAST_WITH_CONFFILES)
        self.install_node()
        self.assertEqual(show(self.machine, "ActiveState"), "inactive")
        self.machine.run("sudo systemctl enable --now --no-block nesoid")
        await_status(self.machine, "Waiting")
        self.machine.run("sudo dpkg --remove nesoid")
        self.assertEqual(show(self.machine, "MainPID"), "0")

    def test_no_package_hangs_while_its_units_wait_for_the_network(self):
        machine = self.machine
        install(machine, LAST_WITH_CONFFILES)
        start_instance(machine, machine.run("sudo nesoid --init 10.0.0.1 >/dev/null && cat admin.context"))
        machine.run("sudo systemctl stop network-online.target && sudo systemd-run --unit=offline --no-block "
                    "--service-type=oneshot --property=Before=network-online.target sleep infinity")
        for package in ("nesoid", "nesoi-client"):
            self.assertIn("systemctl status", install(machine, package=package))
        machine.run("sudo systemctl stop offline")
        for unit in ("nesoid", "nesoi@shop"):
            await_new_process(machine, "0", unit)

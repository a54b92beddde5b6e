# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The scripts that purge the packages, with private folders in place of those of the system."""

import subprocess
import unittest

from support.needs import needs
from support.recipes import ROOT

# $0 is the script, $1 the package's folder, and $2 the command that turns it into a mount point or leaves it alone.
PURGE = """
    for folder in /etc /var /run; do mount -t tmpfs none $folder; done
    mkdir -p /run/bin "$1"
    $2 "$1"
    mkdir "$1/old" && touch "$1/old/file" "$1/.hidden"
    printf '#!/bin/sh' >/run/bin/deb-systemd-helper && chmod +x /run/bin/deb-systemd-helper
    PATH=/run/bin:$PATH sh -c "$0" postrm purge
    PATH=/run/bin:$PATH sh -c "$0" postrm purge
    [ ! -e "$1" ] || find "$1"
"""


@needs("namespaces")
class Purge(unittest.TestCase):
    def test_it_deletes_all_data_also_on_a_disk_of_its_own(self):
        for package, folder in ("nesoid", "/var/lib/nesoi"), ("nesoi-client", "/var/cache/nesoi"):
            script = (ROOT / "packaging/debian" / package / "postrm").read_text()
            for mount, left in ("true", ""), ("mount -t tmpfs none", f"{folder}\n"):
                with self.subTest(package=package, mount=mount):
                    command = ["unshare", "--map-root-user", "--mount", "sh", "-ec", PURGE, script, folder, mount]
                    result = subprocess.run(command, capture_output=True, text=True)
                    self.assertEqual((result.returncode, result.stdout, result.stderr), (0, left, ""))

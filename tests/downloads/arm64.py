# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the programs of the images for arm64 on amd64, with the qemu-user of Debian 13 and without binfmt."""

import json
import os
import signal
import sys
import tempfile
import unittest
from pathlib import Path

from support.namespaces import network
from support.patience import eventually
from support.processes import ClientTest
from support.receiver import Receiver
from support.recipes import ROOT, RecipeTest
from support.rollouts import ask
from support.walkthroughs import WalkthroughTest

from .containers import Container, Image, output
from .files import NATIVE, NODE, ImageChecks, download

QEMU = ROOT / "build/qemu-user"


class Emulated:
    """Replaces the programs of a test with scripts that emulate those of the images."""

    images: Path


def setUpModule():
    if NATIVE != "amd64":
        raise unittest.SkipTest("Only amd64 cross-compiles.")
    unittest.addModuleCleanup(os.umask, os.umask(0o022))
    folder = Emulated.images = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(dir="/var/tmp")))
    emulator = QEMU / "usr/bin/qemu-aarch64"
    assert emulator.exists(), f"There is no {emulator}. Run scripts/release arm64."
    Emulated.node_image = Image(download("nesoid_*_arm64.oci.tar"), folder / "node", emulator)
    Emulated.client_image = Image(download("nesoi-client_*_arm64.oci.tar"), folder / "client", emulator)
    for image, name, place in (Emulated.node_image, "nesoid", "daemon"), (Emulated.client_image, "nesoi", "client"):
        script = folder / "programs" / place / name
        script.parent.mkdir(parents=True)
        script.write_text(f'#!/bin/sh\nexec {emulator} -L {image.root} {image.root}/usr/bin/{name} "$@"\n')
        script.chmod(0o755)
        setattr(Emulated, name, script)


class ManualOnArm(Emulated, WalkthroughTest):
    def test_a_web_hook_and_a_rollback(self):
        self.follow_quick_start()

    def test_three_nodes_outlive_their_leader(self):
        self.follow_three_nodes()

    def test_rollouts_with_health_checks(self):
        self.follow_first_safe_change()


class ProgramsOnArm(Emulated, RecipeTest):
    def test_three_nodes_serve_the_api_of_2011(self):
        def call(node, method: str, path: str, document: object = None):
            answer = ask(node.port, method, path, None if document is None else json.dumps(document).encode())
            self.assertLess(answer.status, 300, answer.body)
            return answer

        first, second, third = self.start_cluster()
        receiver = Receiver(self)
        call(first, "PUT", "/app/mail", {"name": "mail", "config": {"größe": -1.5}})
        call(second, "PUT", "/srv/mail/m1", {"endpoints": {"smtp": "smtp://m1/"}})
        eventually("the writes arrive", lambda: "mail" in third.get("/app") and third.get("/srv/mail"))
        self.assertEqual(third.get("/app/mail")["config"], {"größe": -1.5})
        self.assertEqual(third.get("/srv/mail")["m1"]["endpoints"], {"smtp": "smtp://m1/"})

        self.assertIn("/app/mail/web-hooks", call(third, "HEAD", "/app/mail").fields["Link"])
        hook = call(third, "POST", "/app/mail/web-hooks", {"name": "m1", "endpoint": receiver.url})
        eventually("the web-hook arrives", lambda: first.get("/app/mail/web-hooks"))
        call(first, "PUT", "/app/mail", {"name": "mail", "config": {}})
        self.assertRegex(receiver.await_next().json()["uri"], "/app/mail$")
        for path in hook.fields["Location"], "/srv/mail/m1", "/app/mail":
            call(third, "DELETE", path)
        eventually("the deletions arrive", lambda: not first.get("/app"))

    def test_a_node_opens_what_releases_have_stored_on_amd64(self):
        output(sys.executable, ROOT / "tests/daemon/released/samples.py", "test", self.nesoid,
               "-k", "__main__.Opening.")


class ImagesForArm(Emulated, ImageChecks, ClientTest):
    @classmethod
    def setUpClass(cls):
        cls.native_node = Image(download("nesoid_*_amd64.oci.tar"), cls.images / "native-node")
        cls.native_client = Image(download("nesoi-client_*_amd64.oci.tar"), cls.images / "native-client")

    def start(self, *arguments) -> Container:
        container = Container(*arguments)
        self.addCleanup(container.stop, signal.SIGKILL)
        return container

    def test_they_are_like_those_for_amd64(self):
        def describe(image: Image) -> list:
            user = [line.split(":")[2:] for line in (image.root / "etc/passwd").open() if line.startswith("nesoi:")]
            paths = [image.root / "etc/nesoi/nesoid.conf", *image.root.glob("var/*/nesoi"), *image.root.glob("home/*")]
            owners = {path.relative_to(image.root): path.stat().st_uid for path in paths if path.exists()}
            return [image.config | {"Labels": None}, user, owners]

        for image, native in (self.node_image, self.native_node), (self.client_image, self.native_client):
            self.assertEqual(image.description["architecture"], "arm64")
            self.assertEqual(describe(image), describe(native))

    def test_a_volume_moves_from_amd64_to_arm64_and_back(self):
        host = self.enterContext(network.Network()).add(NODE)
        output("cp", "--archive", self.node_image.root / "var/lib/nesoi", self.folder / "data")  # As engines do.

        def in_client_image(*command: str) -> str:
            container = self.start(self.client_image, host, {}, command, {"NESOI_NODE": f"http://{NODE}:6553"})
            self.assertEqual(container.exit_code(), 0, container.log())
            return container.log()

        written = []
        for image in self.native_node, self.node_image, self.native_node:
            node = self.start(image, host, {"/var/lib/nesoi": self.folder / "data"})
            in_client_image("curl", "--fail", "--retry", "30", "--retry-all-errors", "--retry-delay", "1",
                            f"http://{NODE}:6553/readyz")
            self.assertEqual(list(json.loads(in_client_image("nesoi", "get", "/app", "--json"))), written)
            written.append(f"shop{len(written)}")
            in_client_image("curl", "--fail", "-X", "PUT", f"http://{NODE}:6553/app/{written[-1]}", "-d",
                            json.dumps({"name": written[-1], "config": {}}))
            self.assertEqual(node.stop(), 0, node.log())

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Lets each file in build/downloads do its main job. packaging/test does so for the Debian packages."""

import http.server
import json
import os
import platform
import re
import shutil
import signal
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from support.namespaces import network
from support.patience import eventually
from support.recipes import ROOT, parse_yaml, program

from .containers import Container, Image, output

DOWNLOADS = ROOT / "build/downloads"
NOTICES = ROOT / "packaging/copyright"
NODE, POD = "10.66.0.1", "10.66.0.2"
NATIVE = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]


def download(pattern: str) -> Path:
    files = list(DOWNLOADS.glob(pattern))
    assert len(files) == 1, f"{DOWNLOADS} must have one {pattern}. Run scripts/release."
    return files[0]


def parse_licences(notices: Path) -> set[str]:
    """Returns the licences whose text a file refers to."""
    return set(re.findall(r"/usr/share/common-licenses/([\w.-]*\w)", notices.read_text()))


def parse_pod(manifest: str) -> dict:
    return parse_yaml((ROOT / "packaging/kubernetes" / manifest).read_text())[0]["spec"]["template"]["spec"]


class Application(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.paths.append(self.path)
        self.send_response_only(204)
        self.end_headers()

    do_POST = do_GET


class ImageChecks:
    """What is true of node_image and client_image, for each processor."""

    def test_the_images_keep_their_interfaces(self):
        self.assertEqual(self.node_image.config["User"], "999:999")
        self.assertCountEqual(self.node_image.config["Volumes"], ["/var/lib/nesoi"])
        self.assertCountEqual(self.node_image.config["ExposedPorts"], ["6553/tcp", "6553/udp"])
        self.assertEqual((self.node_image.root / "var/backups/nesoi").stat().st_uid, 999)
        self.assertEqual(self.client_image.config["Entrypoint"], ["nesoi"])

    def test_the_images_have_the_licence_notices_of_all_their_packages(self):
        for image, own in (self.node_image, "nesoid"), (self.client_image, "nesoi-client"):
            docs = image.root / "usr/share/doc"
            packages = re.findall(r"(?m)^Package: (.*)", (image.root / "var/lib/dpkg/status").read_text())
            self.assertEqual([name for name in packages if not (docs / name / "copyright").is_file()], [])
            self.assertEqual((docs / own / "copyright").read_text(), NOTICES.read_text())
            self.assertLessEqual(parse_licences(NOTICES), set(os.listdir(image.root / "usr/share/common-licenses")))

    def test_the_images_trust_the_cas_of_debian_and_no_others(self):
        for image in self.node_image, self.client_image:
            self.assertEqual((image.root / "etc/ssl/certs/ca-certificates.crt").read_text().count("BEGIN CERTIFICATE"),
                             len(os.listdir(image.root / "usr/share/ca-certificates/mozilla")))

    def test_the_images_have_nothing_of_this_machine(self):
        patterns = ("etc/hostname", "etc/hosts", "etc/resolv.conf", "etc/machine-id", "etc/apt/**/*.list",
                    "etc/apt/**/*.sources", "etc/apt/auth.conf.d/*", "etc/apt/apt.conf.d/99*", "var/lib/apt/lists/*",
                    "var/cache/apt/*.bin", "tmp/*")
        for image in self.node_image, self.client_image:
            self.assertEqual([file for one in patterns for file in image.root.glob(one) if file.stat().st_size], [])
            files = [file for folder in ("etc/apt", "var/log") for file in (image.root / folder).rglob("*")]
            texts = {file: file.read_bytes() for file in files if file.is_file() and "gpg" not in str(file)}
            texts["description"] = json.dumps([image.manifest, image.description]).encode()
            traces = rb"(?i)https?://|_proxy|/tmp/(nesoi|mmdebstrap)"
            self.assertEqual([name for name, text in texts.items() if re.search(traces, text)], [])


class Downloads(ImageChecks, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(os.umask, os.umask(0o022))
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(dir="/var/tmp")))
        cls.node_image = Image(download(f"nesoid_*_{NATIVE}.oci.tar"), folder / "node")
        cls.client_image = Image(download(f"nesoi-client_*_{NATIVE}.oci.tar"), folder / "client")

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        hosts = self.enterContext(network.Network())
        self.node_host, self.pod_host = hosts.add(NODE), hosts.add(POD)
        output("tar", "-xf", download("nesoi-static_*.tar.gz"), "-C", self.folder)
        self.connection = [f"NESOI_NODE=http://{NODE}:6553"]

    def nesoi(self, *arguments: str) -> str:
        """Runs the static client in a root folder without any library."""
        return output(*self.pod_host.command("env", "-i", *self.connection, program("chroot"), self.folder, "/nesoi",
                                             *arguments))

    def store(self, currency: str) -> None:
        (self.folder / "shop.yml").write_text(f"currency: {currency}\n")
        self.nesoi("put", "/app/shop/config", "/shop.yml")

    def start(self, *arguments) -> Container:
        container = Container(*arguments)
        self.addCleanup(container.stop, signal.SIGKILL)
        return container

    def start_pod(self, image: Image, host: network.Host, pod: dict, container: dict, variables: dict) -> Container:
        """Starts a container of a manifest. Each volume is a folder of the test with the same name."""
        user = "{runAsUser}:{runAsGroup}".format(**pod["securityContext"])
        self.assertEqual(image.config["User"], user)
        volumes = {mount["mountPath"]: self.folder / mount["name"] for mount in container["volumeMounts"]}
        for volume in volumes.values():
            volume.mkdir(exist_ok=True)
            output("chown", "--recursive", user, volume)
        variables = {one["name"]: one.get("value") or variables[one["name"]] for one in container["env"]} | variables
        command = [re.sub(r"\$\((\w+)\)", lambda match: variables[match[1]], word) for word in container["command"]]
        return self.start(image, host, volumes, command, variables)

    def await_ready(self, node: Container, scheme: str = "http") -> None:
        probe = self.pod_host.command("curl", "--silent", "--fail", "--insecure", "--noproxy", "*",
                                      f"{scheme}://{NODE}:6553/readyz")
        try:
            eventually("the node is ready", lambda: subprocess.run(probe, capture_output=True).returncode == 0)
        except AssertionError as error:
            error.add_note(node.log())
            raise

    def start_node_of_statefulset(self) -> None:
        keys = self.folder / "key"
        keys.mkdir()
        output("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=nesoi", "-addext",
               f"subjectAltName=IP:{NODE}", "-keyout", keys / "key.pem", "-out", keys / "ca.pem")
        output("chown", self.node_image.config["User"], keys)
        setup = self.start(self.node_image, self.node_host, {"/mnt": keys}, ["sh", "-ec", """cd /mnt; umask 077
            nesoid --new-cluster-key cluster.key
            nesoid --cluster-key-file cluster.key --admin-token >token"""])
        self.assertEqual(setup.exit_code(), 0, setup.log())

        pod = parse_pod("statefulset.yaml")
        container, = pod["containers"]
        node = self.start_pod(self.node_image, self.node_host, pod, container, {
            "POD": "nesoi-0", "FIRST_POD": "nesoi-0", "NESOI_ADVERTISE": NODE, "NESOI_SEED": f"{NODE}:6553",
            "NESOI_TLS_CERT": "/etc/nesoi/key/ca.pem", "NESOI_TLS_KEY": "/etc/nesoi/key/key.pem"})
        self.await_ready(node, "https")
        self.assertTrue(node.succeeds(container["lifecycle"]["preStop"]["exec"]["command"]))
        self.connection = [f"NESOI_NODE=https://{NODE}:6553", "NESOI_CA=/key/ca.pem", "NESOI_TOKEN_FILE=/key/token"]

    def start_application(self) -> list[str]:
        """Returns a list that gets the paths of its requests."""
        with network.inside(self.pod_host.namespace):
            server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 8080), Application))
        server.paths = []
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        return server.paths

    def test_each_file_has_its_checksum(self):
        checked = output("env", f"--chdir={DOWNLOADS}", "LC_ALL=C", "sha256sum", "--check", "--strict", "SHA256SUMS")
        self.assertCountEqual(checked.splitlines(),
                              [f"{file.name}: OK" for file in DOWNLOADS.iterdir() if file.name != "SHA256SUMS"])

    def test_the_node_keeps_in_its_volume_what_the_static_client_stores(self):
        output("cp", "--archive", self.node_image.root / "var/lib/nesoi", self.folder / "data")  # As engines do.
        volumes = {"/var/lib/nesoi": self.folder / "data"}
        node = self.start(self.node_image, self.node_host, volumes)
        self.await_ready(node)
        self.store("EUR")
        self.assertEqual(node.stop(), 0, node.log())
        self.await_ready(self.start(self.node_image, self.node_host, volumes))
        self.nesoi("run", "--app", "shop=/written.yml", "--", "/nesoi", "--version")
        self.assertEqual((self.folder / "written.yml").read_text(), "currency: EUR\n")

    def test_the_images_work_in_the_manifests_for_kubernetes(self):
        self.start_node_of_statefulset()
        self.store("EUR")
        shutil.copytree(self.folder / "key", self.folder / "credentials")
        requests = self.start_application()
        pod = parse_pod("sidecar/deployment.yaml")
        container, = pod["initContainers"]
        sidecar = self.start_pod(self.client_image, self.pod_host, pod, container,
                                 {"NESOI_NODE": f"https://{NODE}:6553", "POD": "shop-1", "POD_IP": POD})
        eventually("the pod is registered", lambda: "shop" in self.nesoi("get", "/srv"))
        self.assertIn(f"http://{POD}:8080/", self.nesoi("get", "/srv/shop"))
        self.assertTrue(sidecar.succeeds(container["startupProbe"]["exec"]["command"]))

        requests.clear()
        self.store("SEK")
        eventually("the file changes", lambda: "SEK" in (self.folder / "config/application.yml").read_text())
        eventually("curl reloads the application", lambda: "/reload" in requests)

        sidecar.succeeds(container["lifecycle"]["preStop"]["exec"]["command"])  # It may be killed with process 1.
        self.assertEqual(sidecar.exit_code(), 0, sidecar.log())
        self.assertNotIn(POD, self.nesoi("get", "/srv/shop"))

    def test_each_package_has_the_licence_notices(self):
        for package in DOWNLOADS.glob("*.deb"):
            output("dpkg-deb", "--extract", package, self.folder / package.name)
            notices = self.folder / package.name / "usr/share/doc" / package.name.partition("_")[0] / "copyright"
            self.assertEqual(notices.read_text(), NOTICES.read_text())

    def test_the_static_client_has_the_licence_notices_and_the_texts_that_they_name(self):
        folder = self.folder / "licenses"
        self.assertEqual((folder / "nesoi").read_text(), NOTICES.read_text())
        for name in "nesoi", "libc6", "libcli11-dev", "libcurl4", "libssl3", "libstdc++6", "libyaml-0-2":
            self.assertLessEqual(parse_licences(folder / name), set(os.listdir(folder)), name)

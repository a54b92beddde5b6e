# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Programs that apt does not install. They are fetched into the user's cache before the tests, which only read it."""

import os
import platform
import shutil
import subprocess
import sys
from pathlib import Path

# scripts/test gives the tests another home, and names the user's cache in TEST_CACHE.
CACHE = Path(os.environ.get("TEST_CACHE") or os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "nesoi"
NPM_PACKAGES = {
    "axe": "axe-core@4.14.2",
    "flagd": "@openfeature/flagd-provider@0.16.1",  # npm also installs the SDK, which is a peer dependency.
    "node-dotenv": "dotenv@18.0.10",
    "oidc-provider": "oidc-provider@9.17.0",
    "openapi-ts": "@hey-api/openapi-ts@0.99.0 typescript@6.0.3",  # It needs the API that TypeScript 7 lacks.
}
# These are only unpacked. Since Debian 13, VictoriaMetrics treats short ranges as its current releases do.
DEBIAN_PACKAGES = {"glewlwyd": "bookworm", "victoria-metrics": os.environ.get("VICTORIA_METRICS_FROM", "trixie")}
SCRIPTS = Path(__file__).resolve().parents[2] / "scripts"
KUBERNETES = ("etcd", "kube-apiserver", "kubectl")
KUBERNETES_PATH = f"{os.environ.get('PATH', '')}{os.pathsep}{CACHE}/other-programs/bin"


def node_modules(name: str) -> Path:
    return CACHE / NPM_PACKAGES[name].replace("@", "-").replace(" ", "-") / "node_modules"


def has_npm_package(name: str) -> bool:
    return node_modules(name).with_name("installed").exists()


def unpacked(package: str) -> Path:
    return CACHE / f"{DEBIAN_PACKAGES[package]}-{package}"


def is_debian_12() -> bool:
    """Other systems may lack the libraries of DEBIAN_PACKAGES."""
    return platform.freedesktop_os_release().get("VERSION_CODENAME") == "bookworm"


def fetch_missing() -> None:
    """A failure is no error here: the tests that need the program are skipped."""
    for name, package in NPM_PACKAGES.items():
        if shutil.which("npm") and not has_npm_package(name):
            print(f"Installing {package}", file=sys.stderr)
            folder = node_modules(name).parent
            folder.mkdir(parents=True, exist_ok=True)
            if subprocess.call(["flock", folder, "npm", "install", "--prefix", folder, "--ignore-scripts", "--no-audit",
                                "--no-fund", "--no-update-notifier", "--fetch-retries=1", *package.split()]) == 0:
                (folder / "installed").touch()
    for package, release in DEBIAN_PACKAGES.items():
        if is_debian_12() and not unpacked(package).exists():
            print(f"Unpacking {package} of {release}", file=sys.stderr)
            subprocess.call([SCRIPTS / "unpack-package", release, package, unpacked(package)])
    if shutil.which("micromamba") and not all(map(shutil.which, KUBERNETES)):
        subprocess.call([SCRIPTS / "other-programs", "true"])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What a test can need, and whether this machine has it. See tests/README.md#declare-what-a-test-needs."""

import functools
import importlib
import importlib.util
import os
import shutil
import subprocess
import unittest
from collections.abc import Callable, Iterable
from pathlib import Path
from types import ModuleType
from typing import NamedTuple

from . import fetched
from .namespaces import network

LEFT_OUT = "Only scripts/test --all runs this."
USER = 54321  # A test that needs "root" may act as this user.


class Need(NamedTuple):
    kind: str
    check: Callable[[], str | None]  # Returns why this machine cannot meet the need.
    commands: tuple[str, ...] = ()  # Only a test with this need may call them.


def _commands(package: str, *names: str) -> Need:
    def check() -> str | None:
        return next((f"There is no {name}. Install the package {package}."
                     for name in names if not shutil.which(name, path=network.SEARCH_PATH)), None)
    return Need("other programs", check, names)


def _provided(is_there: Callable[[], object], reason: str, kind: str = "other programs") -> Need:
    return Need(kind, lambda: None if is_there() else reason)


def _file(package: str, pattern: str) -> Need:
    return _provided(lambda: any(Path("/usr").glob(pattern)), f"Install the package {package}.")


def _module(name: str) -> Need:
    return _provided(lambda: importlib.util.find_spec(name), f"Install the Python module {name}.")


def _npm(name: str) -> Need:
    return _provided(lambda: fetched.has_npm_package(name), f"There is no {name} from npm. Run tests/needs --fetch.")


def _unpacked(package: str) -> Need:
    def check() -> str | None:
        if not fetched.is_debian_12():
            return "The unpacked packages need Debian 12."
        return None if fetched.unpacked(package).exists() else f"{package} is not unpacked. Run tests/needs --fetch."
    return Need("other programs", check)


def _permission(command: str, reason: str) -> Need:
    return _provided(lambda: subprocess.run(command, shell=True, capture_output=True).returncode == 0, reason,
                     "namespaces or root")


def _check_networks() -> str | None:
    """Without root, this moves the process into a user namespace."""
    try:
        return network.prepare()
    except network.NoNetwork as reason:
        return str(reason)


def _check_nodejs() -> str | None:
    node = shutil.which("node", path=network.SEARCH_PATH)
    if node and int(subprocess.check_output([node, "--version"], text=True)[1:].partition(".")[0]) >= 26:
        return None
    return "There is no Node.js 26. Install it, or put scripts/toolchain before your command."


def _check_kubernetes() -> str | None:
    if all(shutil.which(name, path=fetched.KUBERNETES_PATH) for name in fetched.KUBERNETES):
        return None
    if shutil.which("micromamba"):
        return "There is no Kubernetes. Run tests/needs --fetch."
    return "There is neither Kubernetes nor micromamba."


# A plain test has no other needs than these. scripts/packages installs them as "test", and the others as "test-all".
PLAIN_NEEDS = {
    "curl": _commands("curl", "curl"),
    "git": _commands("git", "git"),
    "jq": _commands("jq", "jq"),
    "locales": _file("locales", "share/i18n/locales/de_DE"),
    "openssl": _commands("openssl", "openssl"),
    "schema-suite": _file("json-schema-test-suite", "share/json-schema-test-suite/tests"),
    "sqlite3": _commands("sqlite3", "sqlite3"),
    "yaml": _module("yaml"),
}
NEEDS = PLAIN_NEEDS | {
    "long": Need("a long time", lambda: None),

    "namespaces": _permission("unshare --map-root-user --mount --net --pid --fork --mount-proc true",
                              "This user cannot create user namespaces."),
    "networks": Need("namespaces or root", _check_networks),
    "root": _permission(f"setpriv --reuid {USER} --regid {USER} --clear-groups true", "This needs root."),

    "bash-completion": _file("bash-completion", "share/bash-completion/bash_completion"),
    "chromium": _commands("chromium-driver", "chromium", "chromedriver"),
    "dbus": _commands("dbus-daemon", "dbus-daemon"),
    "dig": _commands("bind9-dnsutils", "dig"),
    "dnsmasq": _commands("dnsmasq-base", "dnsmasq"),
    "eventsource": _file("node-eventsource", "share/nodejs/eventsource"),
    "faketime": _commands("faketime", "faketime"),
    "fish": _commands("fish", "fish"),
    "gcc": _file("gcc", "bin/gcc"),
    "glewlwyd": _unpacked("glewlwyd"),
    "go": _commands("golang-go", "go"),
    "haproxy": _commands("haproxy", "haproxy"),
    "ip": _commands("iproute2", "ip"),
    "java": _commands("default-jdk-headless", "java", "javac"),
    "jsonschema": _module("jsonschema"),
    "kubernetes": Need("other programs", _check_kubernetes),
    "mariadb": _commands("mariadb-client-core", "my_print_defaults"),
    "new-victoria-metrics": _unpacked("victoria-metrics"),
    "nginx": _commands("nginx-light", "nginx"),
    "nodejs": Need("other programs", _check_nodejs, ("node",)),
    "php": _commands("php-cli", "php"),
    "postgresql": _file("postgresql", "lib/postgresql/*/bin/postgres"),
    "prometheus": _commands("prometheus", "prometheus", "promtool"),
    "python-consul": _module("consul"),
    "python-dotenv": _module("dotenv"),
    "redis": _commands("redis-server", "redis-server", "redis-cli"),
    "ruby": _commands("ruby", "ruby"),
    "scp": _commands("openssh-client", "scp"),
    "selenium": _module("selenium"),
    "socat": _commands("socat", "socat"),
    "tinyproxy": _commands("tinyproxy-bin", "tinyproxy"),
    "unbound": _commands("unbound", "unbound"),
    "victoria-metrics": _commands("victoria-metrics", "victoria-metrics"),
    "zsh": _commands("zsh", "zsh"),
    **{name: _npm(name) for name in fetched.NPM_PACKAGES},
}


class Needs(NamedTuple):
    """All that one test needs."""

    names: frozenset[str] = frozenset()
    cores: float = 0  # How many it keeps busy. Without a number, it mostly waits.

    @property
    def is_plain(self) -> bool:
        return self.names <= PLAIN_NEEDS.keys()

    @property
    def is_left_out(self) -> bool:
        return bool(os.environ.get("PLAIN_TESTS")) and not self.is_plain

    def find_skip_reason(self) -> str | None:
        return LEFT_OUT if self.is_left_out else next(filter(None, map(_check, sorted(self.names))), None)


@functools.cache
def _check(name: str) -> str | None:
    return NEEDS[name].check()


def declare(names: Iterable[str], cores: float = 0) -> Needs:
    declared = Needs(frozenset(names), cores)
    if unknown := declared.names - NEEDS.keys():
        raise ValueError(f"Unknown needs: {', '.join(sorted(unknown))}. Add them to tests/support/needs.py.")
    return declared


def combine(parts: list[Needs]) -> Needs:
    return Needs(frozenset().union(*(part.names for part in parts)), max(part.cores for part in parts))


def needs(*names: str, cores: float = 0) -> Callable:
    """Decorates a test method, or a class for all its tests and those of its subclasses."""
    def decorate(target):
        target.declared_needs = combine([_own_needs(target), declare(names, cores)])
        return target
    return decorate


def needs_of(test: unittest.TestCase) -> Needs:
    method = getattr(type(test), test.id().rpartition(".")[2])
    return combine([_own_needs(owner) for owner in (method, *type(test).__mro__)])


def _own_needs(owner: object) -> Needs:
    return vars(owner).get("declared_needs", Needs())


def optional_module(name: str) -> ModuleType | None:
    """Imports a module without which the other tests of a file can still run."""
    return importlib.import_module(name) if importlib.util.find_spec(name) else None

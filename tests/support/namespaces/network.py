# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A network of hosts on this machine, and its faults.

Each host is a network namespace, joined by a veth pair to a bridge in one more namespace. The namespace of this machine
gets no interface, address or rule. The namespaces have no names, so they end with the test and its programs.

Faults are rules of nftables on what a host receives: a rule on what it sends would have send() report an error,
which no network does.
"""

import ctypes
import os
import re
import shutil
import subprocess
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

TOOLS = {"ip": "iproute2", "nft": "nftables", "nsenter": "util-linux", "setpriv": "util-linux"}  # packages by program
SEARCH_PATH = os.environ.get("PATH", "") + os.pathsep + "/usr/sbin" + os.pathsep + "/sbin"
CURRENT = "/proc/thread-self/ns/net"
CLONE_NEWUSER = 0x10000000
CLONE_NEWNET = 0x40000000

_libc = ctypes.CDLL(None, use_errno=True)


class NoNetwork(Exception):
    """This machine or user cannot create network namespaces; the text says why."""


def tool(name: str) -> str:
    path = shutil.which(name, path=SEARCH_PATH)
    if path is None:
        raise NoNetwork(f"There is no program {name}; install the package {TOOLS[name]}.")
    return path


def prepare() -> None:
    """Gets the right to create networks, or raises NoNetwork. The process must have only one thread."""
    for name in TOOLS:
        tool(name)
    user, group = os.geteuid(), os.getegid()
    try:
        if user != 0:
            _unshare(CLONE_NEWUSER | CLONE_NEWNET)  # inside() could not return to the machine's network.
            for name, text in ("setgroups", "deny"), ("uid_map", f"0 {user} 1"), ("gid_map", f"0 {group} 1"):
                Path("/proc/self", name).write_text(text)
        with Network() as network:
            network.add("10.66.0.1").drop(set(), 1)
    except OSError as error:
        raise NoNetwork(f"Network namespaces need root with CAP_SYS_ADMIN, or user namespaces: {error}") from error


@contextmanager
def inside(namespace: str) -> Iterator[None]:
    """Sockets that this thread creates meanwhile belong to that namespace permanently."""
    with open(CURRENT, "rb") as home, open(namespace, "rb") as there:
        _enter(there.fileno())
        try:
            yield
        finally:
            _enter(home.fileno())


class Host:
    def __init__(self, namespace: str, address: str):
        self.namespace = namespace
        self.address = address

    def command(self, *arguments: str) -> list[str]:
        """The command prefix that runs a program here. It ends at the latest with the thread that started it."""
        return [tool("nsenter"), f"--net={self.namespace}", tool("setpriv"), "--pdeathsig", "KILL", *arguments]

    def set_addresses(self, *addresses: str) -> None:
        """Replaces its addresses. The last one becomes `address`."""
        _ip(self.namespace, "address flush dev eth0", *(f"address add {one}/24 dev eth0" for one in addresses))
        self.address = addresses[-1] if addresses else self.address

    def drop(self, senders: set[str], percent: int) -> None:
        """Drops all packets from these addresses, and this share of the packets from other hosts."""
        rules = [f"ip saddr {sender} counter drop" for sender in sorted(senders)]
        if percent > 0:
            rules.append(f"iif != lo numgen random mod 100 < {percent} counter drop")
        self._set_rules(rules)

    def block(self, port: int) -> None:
        """Drops all packets from and to this port, also within the host."""
        self._set_rules([f"meta l4proto {{ tcp, udp }} th {end} {port} counter drop" for end in ("sport", "dport")])

    def drop_matching(self, senders: Iterable["Host"], match: str) -> None:
        """Drops the packets from these hosts that match an expression of nftables."""
        self._set_rules([f"ip saddr {sender.address} {match} counter drop" for sender in senders])

    def _set_rules(self, rules: list[str]) -> None:
        chain = "\n".join(["type filter hook input priority 0;", *rules])
        # One transaction, so that the rules are never missing.
        script = f"table ip faults {{}}\ndelete table ip faults\ntable ip faults {{\nchain received {{\n{chain}\n}}\n}}\n"
        self._nft("-f", "-", text=script)

    def dropped(self) -> int:
        """Packets since the last drop()."""
        return sum(map(int, re.findall(r"counter packets (\d+)", self._nft("list", "table", "ip", "faults"))))

    def _nft(self, *arguments: str, text: str = "") -> str:
        return _run(self.namespace, [tool("nft"), *arguments], text)


class Network:
    """Use as a context manager: afterwards it is removed with all of its hosts."""

    def __init__(self) -> None:
        self.hosts: list[Host] = []
        self._namespaces = ExitStack()

    def __enter__(self) -> "Network":
        self.bridge = self._new_namespace()
        _ip(self.bridge, "link add bridge type bridge", "link set bridge up")
        return self

    def __exit__(self, *_exception) -> None:
        self._namespaces.close()

    def add(self, address: str) -> Host:
        """Adds a host, on a network of 24 bits."""
        host = Host(self._new_namespace(), address)
        self.hosts.append(host)
        port = f"port{len(self.hosts)}"
        _ip(self.bridge, f"link add {port} type veth peer name eth0 netns {host.namespace}",
            f"link set {port} master bridge up")
        _ip(host.namespace, f"address add {address}/24 dev eth0", "link set lo up", "link set eth0 up")
        return host

    def split(self, *sides: Iterable[Host]) -> None:
        """Hosts of different sides no longer reach each other."""
        sides = [set(side) for side in sides]
        for side in sides:
            others = {host.address for other in sides if other is not side for host in other}
            for host in side:
                host.drop(others, 0)

    def lose(self, percent: int) -> None:
        """Drops this share of all packets at random."""
        for host in self.hosts:
            host.drop(set(), percent)

    def heal(self) -> None:
        self.lose(0)

    def _new_namespace(self) -> str:
        """Returns its path."""
        with inside(CURRENT):
            _unshare(CLONE_NEWNET)
            file = self._namespaces.enter_context(open(CURRENT, "rb"))
        return f"{Path('/proc/self').resolve()}/fd/{file.fileno()}"


def _unshare(flags: int) -> None:
    if _libc.unshare(flags) != 0:
        raise OSError(ctypes.get_errno(), "unshare() failed")


def _enter(namespace: int) -> None:
    if _libc.setns(namespace, CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "setns() failed")


def _ip(namespace: str, *commands: str) -> None:
    _run(namespace, [tool("ip"), "-batch", "-"], "\n".join(commands))


def _run(namespace: str, command: list[str], text: str) -> str:
    with inside(namespace):
        result = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        raise NoNetwork(f"`{' '.join(command)}` failed: {result.stderr.strip()}")
    return result.stdout

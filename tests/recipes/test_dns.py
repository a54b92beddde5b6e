# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The recipes for dig, dnsmasq and Unbound in docs/guides/discovery.md, and what these programs make of the answers."""

import re
import signal
import socket
import struct
import subprocess

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, clean_environment, free_port
from support.recipes import HOST_COUNTS, LOOPBACK, listens, program, recipe

from .discovery import DiscoveryTest, address_of, dig, has_ipv6, hosts_at

# Unbound has its own root zone, and can send only from loopback. So it asks no other server than the nodes.
UNBOUND = """
server:
    interface: 127.0.0.1@{port}
    outgoing-interface: 127.0.0.1
    do-ip6: no
    username: ""
    chroot: ""
    directory: "{folder}"
    pidfile: ""
    use-syslog: no
    module-config: "iterator"
    root-hints: "root.zone"
    private-address: 10.0.0.0/8
    private-domain: "example"
    qname-minimisation: yes
    qname-minimisation-strict: yes
    use-caps-for-id: yes
    harden-below-nxdomain: yes
auth-zone:
    name: "."
    zonefile: "whole-root.zone"
    for-downstream: no
    for-upstream: yes
    fallback-enabled: no
"""
ROOT_HINTS = ". 60 NS root.\nroot. 60 A 127.77.0.1\n"
ROOT_ZONE = ". 60 SOA root. root. 1 60 60 60 60\n" + ROOT_HINTS + "db.example. 60 A 10.9.9.9\n"

SERVICES = {
    "shop": [{"http": "http://10.0.0.7:8080/", "Admin": "10.0.0.7:81"}, {"http": "http://10.0.0.7:8080/other"},
             {"http": "http://[fd00::7]/"}, {"http": "web.example.:81"}],
    "Billing": [{"http": "http://10.0.0.8/"}],
    "com.Acme.sales": [{"http": "http://10.0.0.9/"}],
    "names": [{"dns": "udp://10.0.0.10:53"}],
    "db": [{"sql": "jdbc:postgresql://db.example:5432/shop"}],
    "eu.db": [{"sql": "10.0.0.11:5432"}],
    "alias": [{"http": "http://billing.srv.nesoi.internal/"}],
    "loop": [{"http": "http://loop.srv.nesoi.internal/"}],
}
SOA = "ns.nesoi.internal. hostmaster.nesoi.internal. 1 3600 600 86400 1"
# None: NXDOMAIN.
ANSWERS = {
    ("", "SOA"): [SOA],
    ("", "NS"): ["ns.nesoi.internal."],
    ("ns", "A"): [LOOPBACK],
    ("srv", "A"): [],
    ("_tcp.shop.srv", "A"): [],
    ("sales.srv", "A"): [],
    ("acme.sales.srv", "A"): [],
    ("ales.srv", "A"): None,
    ("_none._tcp.shop.srv", "SRV"): None,
    ("_http._tcp.shop.srv", "A"): [],
    ("_http._tcp.shop.srv", "SRV"): ["0 1 80 fd000000000000000000000000000007.addr.nesoi.internal.",
                                     "0 1 8080 0a000007.addr.nesoi.internal.", "0 1 81 web.example."],
    ("_admin._tcp.shop.srv", "SRV"): ["0 1 81 0a000007.addr.nesoi.internal."],
    ("shop.srv", "A"): ["10.0.0.7"],
    ("shop.srv", "AAAA"): ["fd00::7"],
    ("shop.srv", "TXT"): [],
    ("0a000007.addr", "A"): ["10.0.0.7"],
    ("bILLing.srv", "A"): ["10.0.0.8"],
    ("billing.srv", "ANY"): ["10.0.0.8"],
    ("_http._tcp.com.acme.sales.srv", "SRV"): ["0 1 80 0a000009.addr.nesoi.internal."],
    ("_dns._udp.names.srv", "SRV"): ["0 1 53 0a00000a.addr.nesoi.internal."],
    ("_dns._tcp.names.srv", "SRV"): ["0 1 53 0a00000a.addr.nesoi.internal."],
    ("_http._udp.billing.srv", "SRV"): None,
    ("db.srv", "CNAME"): ["db.example."],
    ("db.srv", "TXT"): ["db.example."],
    ("_sql._tcp.db.srv", "SRV"): ["0 1 5432 db.example."],
    ("eu.db.srv", "A"): ["10.0.0.11"],
    ("alias.srv", "A"): ["10.0.0.8", "billing.srv.nesoi.internal."],
    ("alias.srv", "AAAA"): ["billing.srv.nesoi.internal."],
    ("loop.srv", "A"): [],
}

# It runs in a network of its own, because the node listens on all addresses.
SECOND_ADDRESS = """
nesoid=$1 all=$2 first=$3 second=$4
ip link set lo up
ip address add "$second" dev lo
"$nesoid" --address "$all" --port 6553 --dns-port 8553 --data-file "./$all.db" &
trap 'kill $!; wait' EXIT
until dig -r +tcp "@$first" -p 8553 nesoi.internal | grep --quiet NOERROR; do kill -0 $!; sleep 0.05; done
dig -r +short +tries=1 +time=30 -b "$first" "@$second" -p 8553 ns.nesoi.internal ANY +notcp
"""


class Dns(DiscoveryTest):
    def start_with_services(self):
        port = free_port()
        node = self.start_node("--dns-port", port)
        node.dns_port = port
        for service, hosts in SERVICES.items():
            self.set_hosts([node], service, {f"web{number}": {"endpoints": one} for number, one in enumerate(hosts)})
        return node

    def start_dnsmasq(self, nodes) -> int:
        port = free_port()
        (self.folder / "dnsmasq.conf").write_text(recipe("guides/discovery.md", "dnsmasq", "server=", {
            f"10.0.0.{number}#8553": f"{LOOPBACK}#{node.dns_port}" for number, node in enumerate(nodes, 1)}))
        self.run_beside(program("dnsmasq"), "--keep-in-foreground", "--conf-file=dnsmasq.conf", "--no-resolv",
                        "--no-hosts", f"--port={port}", f"--listen-address={LOOPBACK}", "--bind-interfaces",
                        "--user=root", "--pid-file=", "--log-facility=-", "--stop-dns-rebind")
        eventually("dnsmasq listens", lambda: listens(port))
        return port

    def start_unbound(self, nodes) -> int:
        port = free_port()
        (self.folder / "root.zone").write_text(ROOT_HINTS)
        (self.folder / "whole-root.zone").write_text(ROOT_ZONE)
        text = recipe("guides/discovery.md", "Unbound", "stub-zone", {
            f"10.0.0.{number}@8553": f"{LOOPBACK}@{node.dns_port}" for number, node in enumerate(nodes, 1)})
        (self.folder / "unbound.conf").write_text(UNBOUND.format(port=port, folder=self.folder) + text)
        self.run_beside(program("unbound"), "-d", "-c", self.folder / "unbound.conf")
        eventually("Unbound listens", lambda: listens(port))
        return port

    def run_example(self, text: str) -> tuple[list[list[str]], list[list[str]]]:
        """Runs the commands dig in a block. Returns the lines that each prints, and those in the manual."""
        commands = re.findall(r"^\$ (dig .*)\n((?:[^$].*\n)*)", text, re.MULTILINE)
        environment = clean_environment({"HOME": str(self.folder)})
        printed = [subprocess.run(command, shell=True, text=True, capture_output=True, env=environment).stdout
                   for command, _ in commands]
        return [sorted(one.splitlines()) for one in printed], [shown.splitlines() for _, shown in commands]

    def assert_answers(self, port: int, *options: str) -> None:
        for (name, kind), expected in ANSWERS.items():
            with self.subTest(name=name, kind=kind, options=options):
                response = dig(port, name, kind, *options)
                self.assertEqual((response.status, [one.lower() for one in response.answers]),
                                 ("NXDOMAIN", []) if expected is None else ("NOERROR", expected), response.text)

    @needs("curl", "dig")
    def test_examples_of_dig(self):
        nodes = self.start_cluster(has_dns=True)
        nodes[0].kill()
        node = nodes[1]
        text = recipe("guides/discovery.md", "DNS", "dig", {"8553": node.dns_port, "http://127.0.0.1:6553": node.url})
        of_master = recipe("guides/discovery.md", "The master", "dig", {"8553": node.dns_port})
        self.assertEqual(self.run_example(text + of_master)[0], [[], [], []])

        subprocess.run(re.search(r"^\$ (curl .*)", text, re.MULTILINE)[1], shell=True, check=True, capture_output=True,
                       env=clean_environment({"HOME": str(self.folder)}))
        self.assertEqual(*self.run_example(text))

        hosts = hosts_at([f"http://{address_of(number)}/" for number in range(max(HOST_COUNTS))])
        hosts["web1"] = {"endpoints": {"http": "http://10.0.0.7:8080/"}, "master": True}
        self.set_hosts([node], "shop", hosts)
        self.assertEqual([len(set(lines)) for lines in self.run_example(text)[0]], [len(hosts)] * 2)
        self.assertEqual(*self.run_example(of_master))
        self.assertEqual(node.request("PUT", "/srv/shop/web1/maintenance")[0], 201)
        self.assertEqual([len(lines) for lines in self.run_example(text + of_master)[0]], [len(hosts) - 1] * 2 + [0])

    @needs("dig", "dnsmasq", "unbound")
    def test_resolvers_follow_a_service(self):
        nodes = self.start_cluster(has_dns=True)
        resolvers = {"dnsmasq": self.start_dnsmasq(nodes), "Unbound": self.start_unbound(nodes)}

        def follow(nodes_up, count):
            addresses = [f"10.1.{number // 250}.{number % 250}" for number in range(count)]
            self.set_hosts(nodes_up, "shop", hosts_at([f"http://{one}:8080/" for one in addresses]))
            services = [f"0 1 8080 {socket.inet_aton(one).hex()}.addr.nesoi.internal." for one in addresses]

            def has(port, name, kind, expected):
                response = dig(port, name, kind, "+time=1", "+tries=3")
                return (response.status, response.answers) == ("NOERROR" if count else "NXDOMAIN", sorted(expected))

            for resolver, port in resolvers.items():
                eventually(f"{resolver} has {count} addresses", lambda: has(port, "shop.srv", "A", addresses))
                eventually(f"{resolver} has {count} ports", lambda: has(port, "_http._tcp.shop.srv", "SRV", services))

        for count in HOST_COUNTS:
            follow(nodes, count)
        nodes[0].kill()
        for count in (max(HOST_COUNTS) - 1, 1, 0):
            follow(nodes[1:], count)

    @needs("dig", "dnsmasq", "unbound")
    def test_resolvers_avoid_a_full_disk_while_another_node_is_ready(self):
        full, *others = nodes = self.start_cluster(has_dns=True)
        resolvers = [self.start_dnsmasq(nodes), self.start_unbound(nodes)]
        self.set_hosts(nodes, "shop", hosts_at(["http://10.0.0.1/"]))
        full.limit_files(0)
        self.set_hosts(others, "shop", hosts_at(["http://10.0.0.2/"]))
        eventually("the node refuses", lambda: dig(full.dns_port, "shop.srv", "A").status == "REFUSED")
        for port in resolvers * 10:
            for transport in "+notcp", "+tcp":
                self.assertEqual(dig(port, "shop.srv", "A", transport).answers, ["10.0.0.2"])

        for node in others:
            node.limit_files(0)
            self.assertEqual(node.request("DELETE", "/srv/shop/web0")[0], 503)
        for node, address in zip(nodes, ["10.0.0.1", "10.0.0.2", "10.0.0.2"]):
            eventually("the node is stale", lambda: node.get("/cluster")["stale"])
            eventually("it answers all the same", lambda: dig(node.dns_port, "shop.srv", "A").answers == [address])

    @needs("dig", "dnsmasq", "unbound")
    def test_resolvers_avoid_a_node_without_data(self):
        seed, dns_port = self.start_with_services(), free_port()
        seed.send_signal(signal.SIGSTOP)
        empty = self.new_node("--begin-alone", "never", "--seed", f"{LOOPBACK}:{seed.port}", "--dns-port", dns_port)
        empty.dns_port = dns_port
        empty.start(path="/livez")
        empty.limit_files(0)  # It cannot store its copy.
        self.assertEqual(dig(dns_port, "shop.srv", "A").status, "SERVFAIL")
        seed.send_signal(signal.SIGCONT)
        eventually("the node knows a better one", lambda: dig(dns_port, "shop.srv", "A").status == "REFUSED")
        nodes = [empty, seed, self.start_with_services()]
        for port in [self.start_dnsmasq(nodes), self.start_unbound(nodes)] * 10:
            self.assertEqual(dig(port, "shop.srv", "A").answers, ["10.0.0.7"])

    @needs("haproxy", "nginx")
    def test_haproxy_avoids_a_full_disk(self):
        full, *others = nodes = self.start_cluster(has_dns=True)
        old, new = (f"{address_of(number)}:{free_port()}" for number in range(2))
        self.start_web_servers([old, new])
        self.set_hosts(nodes, "shop", hosts_at([f"http://{old}/"]))
        port = self.start_haproxy(nodes)
        self.await_servers(port, [old])
        full.limit_files(0)
        self.set_hosts(others, "shop", hosts_at([f"http://{new}/"]))
        self.await_servers(port, [new])

    @needs("dig")
    def test_answers_of_a_node(self):
        port = self.start_with_services().dns_port
        self.assert_answers(port)
        self.assert_answers(port, "+tcp", "+noedns")
        self.assertEqual(dig(port, "db.srv", "A").answers, ["db.example."])
        self.assertRegex(dig(port, "ShOp.SRV", "A").text, r"\nShOp\.SRV\.nesoi\.internal\.\s+1\s+IN\s+A\s")
        for name in "nowhere.srv", "srv":
            self.assertRegex(dig(port, name, "A").text,
                             rf"(?s)flags: qr aa rd;.*AUTHORITY SECTION:\nnesoi\.internal\..*{SOA}")
        self.assertEqual(dig(port, "shop.srv", "A", "+edns=1", "+noednsnegotiation").status, "BADVERS")
        self.assertIn("; EDNS: version: 0, flags: do; udp: 1232\n;; QUESTION",
                      dig(port, "shop.srv", "A", "+dnssec", "+ednsflags=0x40", "+ednsopt=100:abcd").text)

    @needs("dig", "unbound")
    def test_answers_through_strict_unbound(self):
        port = self.start_unbound([self.start_with_services()] * 3)
        self.assert_answers(port)
        self.assertEqual(dig(port, "db.srv", "A").answers, ["10.9.9.9", "db.example."])

    @needs("dig")
    def test_names_of_consul(self):
        node = self.start_with_services()
        self.set_hosts([node], "cart", {
            "a": {"endpoints": {"admin": "10.0.0.1:1", "http": "http://10.0.0.7/"}, "tags": ["Blue", "v1.2"]},
            "b": {"endpoints": {"http": "http://[fd00::7]:81/"}, "tags": ["green"]},
            "c": {"endpoints": {"http": "http://10.0.0.8/"}, "tags": ["off"]}})
        self.assertEqual(node.request("PUT", "/srv/cart/c/maintenance")[0], 201)
        blue, green = "0 1 80 0a000007.addr.nesoi.internal.", f"0 1 81 fd{7:030}.addr.nesoi.internal."
        both = ("cart.service", "cart.service.dc1", "_cart._tcp.service", "_cart._tcp", "_cart._tcp.dc1")
        only_blue = ("blue.cart.service", "V1.2.cart.service.dc1", "_cart._blue.service")
        answers = {
            **{(name, "SRV"): [blue, green] for name in both}, **{(name, "SRV"): [blue] for name in only_blue},
            **{(name, "A"): [] for name in ("service", "dc1", "_tcp.service", "green.cart.service", "2.cart.service",
                                            "sales.service")},
            **{(name, "A"): None for name in ("off.cart.service", "_cart._udp.service", "none.service", "cart.dc1",
                                              "cart.service.dc2")},
            ("cart.service", "A"): ["10.0.0.7"], ("cart.service", "AAAA"): ["fd00::7"],
            ("billing.service", "A"): ["10.0.0.8"], ("com.acme.sales.service", "A"): ["10.0.0.9"],
            ("db.service", "CNAME"): ["db.example."], ("db.service", "SRV"): ["0 1 5432 db.example."]}
        for (name, kind), expected in answers.items():
            response = dig(node.dns_port, name, kind)
            self.assertEqual((response.status, response.answers),
                             ("NXDOMAIN", []) if expected is None else ("NOERROR", expected), response.text)

    @needs("dig")
    def test_example_for_the_names_of_consul(self):
        port = free_port()
        node = self.start_node("--dns-port", port, "--dns-domain", "consul")
        node.put("/srv/shop/web1", {"endpoints": {"http": "http://10.0.0.7:8080/"}, "tags": ["blue"]})
        self.assertEqual(*self.run_example(recipe("guides/consul.md", "DNS", "dig", {"8600": port})))

    @needs("dig")
    def test_long_answers(self):
        node = self.start_with_services()
        self.set_hosts([node], "six", hosts_at([f"http://[fd00::{number + 1:x}]/" for number in range(300)]))
        cut = dig(node.dns_port, "six.srv", "AAAA", "+noedns", "+ignore")
        self.assertIn("flags: qr aa tc rd;", cut.text)
        self.assertEqual(len(cut.answers), 16)
        # Compression cannot refer to the later names.
        text = dig(node.dns_port, "_http._tcp.six.srv", "SRV").text
        addresses = re.findall(r"\nfd0+([0-9a-f]+)\.addr\.nesoi\.internal\.\s+1\s+IN\s+AAAA\s+fd00::\1\b", text)
        self.assertEqual(len(set(addresses)), 300)

    def test_a_client_sends_several_questions_and_closes_its_half(self):
        node = self.start_with_services()
        port = node.dns_port
        # With this many hosts, the first question has to wait.
        self.set_hosts([node], "shop", hosts_at(["http://10.0.0.7/"] * max(HOST_COUNTS)))
        question = struct.pack(">6H", 1, 0, 1, 0, 0, 0) + b"\4shop\3srv\5nesoi\10internal\0\0\1\0\1"
        with socket.create_connection((LOOPBACK, port), LIMIT) as client, client.makefile("rb") as responses:
            client.sendall((struct.pack(">H", len(question)) + question) * 20)
            client.shutdown(socket.SHUT_WR)
            self.assertEqual(responses.read().count(socket.inet_aton("10.0.0.7")), 20)

    @needs("dig")
    def test_a_proxy_in_the_environment_is_ignored(self):
        port, proxy = free_port(), f"socks5://{LOOPBACK}:{free_port()}"
        self.run_beside(self.nesoid, "--address", LOOPBACK, "--port", free_port(), "--dns-port", port,
                        "--data-file", "nesoi.db", environment={"http_proxy": proxy, "all_proxy": proxy})
        eventually("the node answers", lambda: dig(port, "", "SOA").answers == [SOA])

    @needs("dig", "ip", "namespaces")
    def test_the_response_comes_from_the_address_that_was_asked(self):
        environment = clean_environment()
        environment["PATH"] += ":/usr/sbin:/sbin"
        for addresses in [("0.0.0.0", LOOPBACK, "10.0.0.2"), *([("::", "::1", "fd00::2")] if has_ipv6() else [])]:
            result = subprocess.run(["unshare", "-Urn", "sh", "-ec", SECOND_ADDRESS, "sh", self.nesoid, *addresses],
                                    text=True, capture_output=True, cwd=self.folder, env=environment, timeout=2 * LIMIT)
            self.assertEqual(result.stdout.split(), [addresses[-1]], result.stderr)

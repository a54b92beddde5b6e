# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""One DNS name for all nodes, of which one is sick."""

import signal
import socket
import subprocess

from support.client.nodes import CONFIG, SHOP
from support.clocks import fast_clock
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, ClientTest, Node, free_port

NAME = "nesoi.test"
ADDRESSES = ["127.0.0.2", "127.0.0.3", "127.0.0.4"]


class NameTest(ClientTest):
    """The clients have their own /etc/hosts and /etc/resolv.conf."""

    def setUp(self):
        super().setUp()
        self.port = free_port()
        self.url = f"http://{NAME}:{self.port}"
        self.resolve(*ADDRESSES)
        (self.folder / "resolv.conf").write_text("nameserver 127.0.0.1\n")
        wrapper = self.folder / "nesoi"
        wrapper.write_text(f"""#!/bin/sh
            exec unshare -Urm sh -c 'mount --bind {self.folder}/hosts /etc/hosts &&
                mount --bind {self.folder}/resolv.conf /etc/resolv.conf && exec "$@"' sh {self.nesoi} "$@"\n""")
        wrapper.chmod(0o755)
        self.nesoi = wrapper

    def resolve(self, *addresses: str) -> None:
        (self.folder / "hosts").write_text("".join(f"{address} {NAME}\n" for address in addresses))

    def node_at(self, address: str, *options: object) -> Node:
        (self.folder / address).mkdir()
        node = Node(self.nesoid, self.folder / address, [str(option) for option in options], address, self.port)
        self.addCleanup(node.kill)
        return node

    def start_cluster(self, addresses: list[str] = ADDRESSES) -> list[Node]:
        nodes = [self.node_at(address, "--gossip-interval", 100, "--seed", f"{addresses[0]}:{self.port}")
                 for address in addresses]
        for node in nodes:
            node.start()
        nodes[0].put(SHOP, {"config": {"v": 1}})
        eventually("all nodes have the application", lambda: all(node.get("/app") for node in nodes), LIMIT)
        return nodes

    def expect(self, code: int, *arguments: object, **options) -> subprocess.CompletedProcess:
        result = self.call(None, *arguments, "--node", self.url, **options)
        self.assertEqual(result.returncode, code, result.stderr)
        return result


@needs("long", "namespaces")
class SeveralAddresses(NameTest):
    def test_commands_skip_an_address_without_data(self):
        self.start_cluster(ADDRESSES[1:])
        self.node_at(ADDRESSES[0], "--begin-alone", "never").start(path="/livez")
        self.expect(0, "set", SHOP, "v=2")
        self.assertEqual(self.expect(0, "get", SHOP, "v").stdout, "2\n")

    def test_commands_leave_frozen_nodes_before_their_timeout(self):
        first, second, third = self.start_cluster()
        first.send_signal(signal.SIGSTOP)
        self.assertIn(f"{self.url} at {first.ip} does not respond", self.expect(0, "get", SHOP).stderr)
        second.send_signal(signal.SIGSTOP)
        self.expect(0, "put", CONFIG, text='{"v": 2}')
        self.assertEqual(third.get(SHOP)["config"], {"v": 2})

    def test_an_instance_leaves_a_frozen_node_and_a_full_disk(self):
        first, second, third = self.start_cluster()
        file = self.folder / "shop.json"
        self.start_client(None, "run", "--node", self.url, "--app", f"shop={file}", "--srv", "shop/web1", "--ttl", 5)
        eventually("the host is registered", third.alive_hosts, LIMIT)
        for sick, make_sick in [(first, lambda: first.limit_files(0)),
                                (second, lambda: second.send_signal(signal.SIGSTOP))]:
            make_sick()
            third.put(SHOP, {"config": sick.ip})
            eventually("the change arrives", lambda address=sick.ip: address in file.read_text(), 2 * LIMIT)
        heartbeat = third.get("/srv/shop/web1")["updated_at"]
        eventually("the healthy node gets the heartbeats",
                   lambda: third.get("/srv/shop/web1")["updated_at"] > heartbeat and third.alive_hosts(), LIMIT)

    def test_a_watch_follows_the_name_to_a_new_node(self):
        old, new = self.start_cluster(ADDRESSES[:2])
        self.resolve(old.ip)
        watch = self.start_client(None, "watch", SHOP, "--node", self.url)
        watch.await_output('"v": 1')
        self.resolve(new.ip)
        old.kill()
        new.put(SHOP, {"config": {"v": 2}})
        watch.await_output('"v": 2')

    @needs("faketime")
    def test_a_running_client_warns_of_its_last_node(self):
        first, second, third = self.start_cluster()
        watch = self.start_client(None, "watch", SHOP, "--node", self.url, environment=fast_clock(10))
        watch.await_output('"v": 1')
        first.kill()
        second.kill()
        watch.await_output(f"only {self.url} at {third.ip} is left")
        second.start()
        watch.await_output("can reach a second node again")

    def test_a_lost_address_does_not_keep_a_watch_from_a_restored_version(self):
        self.resolve(*ADDRESSES[:2])
        restored, lost = self.node_at(ADDRESSES[1]), self.node_at(ADDRESSES[0])
        for node, version in (restored, 1), (lost, 2):
            node.start()
            node.put(SHOP, {"config": {"v": version}})
        watch = self.start_client(None, "watch", SHOP, "--node", self.url)
        watch.await_output('"v": 2')
        lost.kill()
        watch.await_output("All nodes have an older version")
        watch.await_output('"v": 1')

    def test_both_addresses_of_one_machine_are_one_node(self):
        self.resolve("::1", ADDRESSES[0])
        self.assertIn(f"({self.url}: ", self.expect(3, "get", SHOP).stderr)
        self.start_cluster(ADDRESSES[:1])
        self.assertEqual(self.expect(0, "set", SHOP, "v=2").stderr, "")

    @needs("openssl")
    def test_the_certificate_needs_only_the_name(self):
        certificate, key = self.folder / "cert.pem", self.folder / "key.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=nesoi", "-addext",
                        f"subjectAltName=DNS:{NAME}", "-keyout", key, "-out", certificate],
                       check=True, capture_output=True)
        cluster_key = self.folder / "cluster.key"
        subprocess.run([self.nesoid, "--new-cluster-key", cluster_key], check=True)
        token = subprocess.check_output([self.nesoid, "--cluster-key-file", cluster_key, "--admin-token"], text=True)
        node = self.node_at(ADDRESSES[2], "--cluster-key-file", cluster_key,
                            "--tls-cert", certificate, "--tls-key", key)
        node.certificate, node.has_expired_certificate = certificate, True  # The test itself uses the address.
        node.start()
        self.url = self.url.replace("http:", "https:")
        self.expect(0, "put", CONFIG, "--ca", certificate, text="1", environment={"NESOI_TOKEN": token.strip()})

    def test_behind_a_proxy_the_name_is_one_node(self):
        proxy = {"http_proxy": f"http://127.0.0.1:{free_port()}"}
        self.assertIn(f"({self.url} through the proxy", self.expect(3, "get", SHOP, environment=proxy).stderr)
        self.start_cluster(ADDRESSES[2:])
        self.expect(0, "get", SHOP, environment=proxy | {"no_proxy": "example.org, .TEST"})


@needs("long", "namespaces", "root", "dnsmasq")
class SilentNameServer(NameTest):
    def setUp(self):
        super().setUp()
        silent, working = (f"127.{number}.{self.port // 256}.{self.port % 256}" for number in (53, 54))
        self.enterContext(socket.socket(type=socket.SOCK_DGRAM)).bind((silent, 53))
        server = self.enterContext(subprocess.Popen(
            ["dnsmasq", "--keep-in-foreground", "--conf-file=/dev/null", "--pid-file=", "--no-resolv", "--no-hosts",
             "--bind-interfaces", f"--listen-address={working}", "--local=/test/",
             f"--host-record={NAME},{ADDRESSES[0]}"]))
        self.addCleanup(server.kill)
        self.resolve()
        (self.folder / "resolv.conf").write_text(f"nameserver {silent}\nnameserver {working}\n")
        self.node = self.start_cluster(ADDRESSES[:1])[0]

    def test_it_only_delays_commands_and_instances(self):
        client = self.start_client(None, "run", "--node", self.url, "--srv", "shop/web1", "--ttl", 3, *self.program())
        self.assertEqual(self.expect(0, "get", SHOP, "v").stdout, "1\n")
        eventually("the host is registered", self.node.alive_hosts, LIMIT)
        self.node.kill()
        client.await_output("Cannot reach any node")
        self.node.start()
        heartbeat = self.node.get("/srv/shop/web1")["updated_at"]
        eventually("the heartbeats go on", lambda: self.node.get("/srv/shop/web1")["updated_at"] > heartbeat, LIMIT)

    def test_it_only_delays_the_look_up_of_a_proxy(self):
        proxy = {"http_proxy": self.url}  # A node understands requests that are meant for a proxy.
        self.url = "http://behind.test"
        self.assertEqual(self.expect(0, "get", SHOP, "v", environment=proxy).stdout, "1\n")

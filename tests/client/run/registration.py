# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run registers its program as a host of a service."""

import os
import signal
import socket

from support.patience import eventually
from support.processes import LIMIT, MEMORY, ClientTest, free_port

HOST = "/srv/shop/web1"


class Registration(ClientTest):
    parent_folder = MEMORY

    def test_an_ipv6_address_of_the_machine_gets_its_brackets(self):
        try:
            socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        except OSError:
            self.skipTest("This machine has no IPv6.")
        corrected = {"port": "http://[::1]:8080/a:b", "long": "tcp://me:x@[0::1]:50000", "bare": "http://[::1]/"}
        kept = {"right": "http://[::1]:80/", "list": "mongodb://a:1,b:2/", "other": "http://2001:db8::5:8080/"}
        given = {name: url.replace("[", "").replace("]", "") for name, url in corrected.items()} | kept
        node = self.start_node()
        client = self.start_client(node, "run", "--srv", "shop/web1",
                                   *(f"--endpoint={name}={url}" for name, url in given.items()), *self.program())
        eventually("the host is registered", node.alive_hosts, LIMIT)
        self.assertEqual(node.get(HOST)["endpoints"], corrected | kept)
        self.assertEqual(client.output().count("into brackets"), 1)
        self.assertIn("ignore the endpoint other", client.output())

    def test_the_host_has_the_attributes_of_the_command_line(self):
        node = self.start_node()
        self.start_client(node, "run", "--srv", "shop/web1", "--ttl", 20, "--endpoint", "http=http://:8080/",
                          "--endpoint", "db=postgres://10.1.2.3/shop", "--attribute", "master=true",
                          "--attribute", "version=1.10", "--attribute", "weight=5", "--label", "canary", *self.program())
        eventually("the host is registered", node.alive_hosts, LIMIT)
        host = node.get(HOST)
        self.assertRegex(host["endpoints"].pop("http"), r"^http://[^/:]+:8080/$")
        del host["updated_at"]
        self.assertEqual(host, {"name": "web1", "ttl": 20, "reap": 3600, "endpoints": {"db": "postgres://10.1.2.3/shop"},
                                "master": True, "version": "1.10", "weight": 5, "labels": ["canary"],
                                "nesoi_secrets": 1, "nesoi_encodings": 1})

    def test_the_machines_name_is_the_default(self):
        node = self.start_node()
        self.start_client(node, "run", "--srv", "shop", *self.program())
        eventually("the host is registered", lambda: node.alive_hosts() == [socket.gethostname()], LIMIT)

    def test_the_host_is_alive_only_while_its_check_succeeds(self):
        node = self.start_node()
        health = self.folder / "healthy"
        port = free_port()
        self.start_client(node, "run", "--srv", "shop/web1", "--ttl", 3, "--check", f"http://127.0.0.1:{port}/health",
                          *self.program("--port", port, "--health", health))
        self.await_event("check", 3)
        self.assertEqual(node.get("/srv/shop"), {})
        health.touch()
        eventually("the host is registered", node.alive_hosts, LIMIT)
        health.unlink()
        eventually("the host has expired", lambda: not node.alive_hosts(), LIMIT)
        self.assertEqual(list(node.get("/srv/shop")), ["web1"])
        health.touch()
        eventually("the host is alive again", node.alive_hosts, LIMIT)

    def test_a_check_can_be_a_connection(self):
        node = self.start_node()
        with socket.socket() as server:
            server.bind(("127.0.0.1", 0))
            client = self.start_client(node, "run", "--srv", "shop/web1", "--ttl", 3, "--check",
                                       f"tcp://127.0.0.1:{server.getsockname()[1]}", *self.program())
            self.await_event("started")
            self.assertEqual(node.get("/srv/shop"), {})
            server.listen()
            eventually("the host is registered", node.alive_hosts, LIMIT)
        client.await_output("The health check tcp://")
        eventually("the host has expired", lambda: not node.alive_hosts(), LIMIT)

    def test_the_host_is_deleted_before_the_program_gets_sigterm(self):
        node = self.start_node()
        client = self.start_client(node, "run", "--srv", "shop/web1", "--drain", 0.5,
                                   *self.program("--list", f"{node.url}/srv/shop"))
        self.await_event("started")
        eventually("the host is registered", node.alive_hosts, LIMIT)
        self.assertEqual(client.stop(), 0)
        self.assertEqual(self.await_event("terminated")["hosts"], {})

    def test_a_second_sigterm_ends_the_drain(self):
        node = self.start_node()
        client = self.start_client(node, "run", "--srv", "shop/web1", "--drain", 3600, *self.program())
        self.await_event("started")
        eventually("the host is registered", node.alive_hosts, LIMIT)
        client.process.send_signal(signal.SIGTERM)
        eventually("the host is deleted", lambda: not node.get("/srv/shop"), LIMIT)
        self.assertEqual(self.all_events("terminated"), [])
        self.assertEqual(client.stop(), 0)

    def test_the_host_is_deleted_if_the_program_is_killed(self):
        node = self.start_node()
        client = self.start_client(node, "run", "--srv", "shop/web1", "--ttl", 3600, *self.program())
        eventually("the host is registered", node.alive_hosts, LIMIT)
        os.kill(self.await_event("started")["pid"], signal.SIGKILL)
        self.assertEqual(client.exit_code(), 128 + signal.SIGKILL)
        self.assertEqual(node.get("/srv/shop"), {})

    def test_the_host_expires_if_nesoi_is_killed(self):
        node = self.start_node()
        client = self.start_client(node, "run", "--srv", "shop/web1", "--ttl", 2, *self.program())
        eventually("the host is registered", node.alive_hosts, LIMIT)
        client.kill()
        eventually("the host has expired", lambda: not node.alive_hosts(), LIMIT)

    def test_without_a_node_the_program_runs_and_is_registered_later(self):
        node = self.start_node()
        node.kill()
        client = self.start_client(node, "run", "--srv", "shop/web1", "--ttl", 3, *self.program())
        self.await_event("started")
        client.await_output("is not registered yet")
        node.start()
        eventually("the host is registered", node.alive_hosts, LIMIT)
        node.kill()
        self.assertEqual(client.stop(), 0)
        self.assertIn("could not be deleted", client.output())

    def start_instance(self, node, port, *options):
        client = self.start_client(node, "run", "--srv", "shop/web1", "--endpoint", f"http=http://127.0.0.1:{port}/",
                                   *options, "--", "sleep", 3600)
        self.await_port(node, port)
        return client

    def await_port(self, node, port):
        eventually(f"the host has the port {port}", lambda: f":{port}/" in str(node.get("/srv/shop")), LIMIT)

    def test_the_entry_of_another_instance_is_not_deleted(self):
        node = self.start_node()
        old, new = (self.start_instance(node, port, "--ttl", 3600) for port in (1, 2))
        old.stop()
        self.assertIn("another instance", old.output())
        self.assertEqual(node.alive_hosts(), ["web1"])
        new.stop()
        self.assertEqual(node.get("/srv/shop"), {})

    def test_the_older_instance_waits_for_the_end_of_the_newer_one(self):
        node = self.start_node()
        old = self.start_instance(node, 1, "--ttl", 9)  # A heartbeat times out after a third of this.
        new = self.start_instance(node, 2, "--ttl", 3600)
        old.await_output("Another instance")
        self.await_port(node, 2)
        new.stop()
        self.await_port(node, 1)
        self.start_instance(node, 3, "--ttl", 5).kill()
        self.await_port(node, 1)

    def test_instances_with_the_same_endpoints_notice_each_other(self):
        node = self.start_node()
        clients = [self.start_instance(node, 1, "--ttl", 1) for _ in range(2)]
        eventually("one warns", lambda: any("Another instance" in client.output() for client in clients), LIMIT)

    def test_a_host_that_was_deleted_or_edited_is_registered_again(self):
        node = self.start_node()
        self.start_instance(node, 1, "--ttl", 1)
        node.request("DELETE", HOST)
        self.await_port(node, 1)
        node.put(HOST, node.get(HOST) | {"note": 1})
        eventually("the edit is replaced", lambda: "note" not in node.get(HOST), LIMIT)

    def test_the_host_has_the_marker_for_files_and_exact_numbers(self):
        node = self.start_node()
        node.put("/app/shop", {"config": 1})
        self.start_instance(node, 1, "--app", f"shop={self.folder}/shop.json", "--attribute", "versions=[1.10]")
        self.assertEqual(node.get(HOST)["nesoi_files"], 1)
        self.assertRegex(node.request("GET", HOST)[1], rb"\[\s*1\.10\s*\]")

    def test_the_password_of_a_check_is_not_logged(self):
        client = self.start_client(self.start_node(), "run", "--srv", "shop/web1", "--ttl", 1, "--check",
                                   f"http://user:secret@127.0.0.1:{free_port()}/", "--", "sleep", 3600)
        client.await_output("is failing")
        self.assertNotIn("secret", client.output())

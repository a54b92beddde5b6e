# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Follows "After the loss of all disks" in backup.md with three nodes."""

import shlex

from support.clocks import clock_ahead, fast_clock
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port
from support.recipes import LOOPBACK, recipe
from support.recoveries import back_up, lose_disks, recover
from support.situations import SituationTest

from .discovery import dig


@needs("dig", "faketime")
class Recovery(SituationTest):
    def test_templates_keep_their_hosts_and_instances_their_version(self):
        dns_ports = [free_port() for _ in range(3)]
        settings = self.folder / "nesoid.conf"
        settings.touch()
        nodes = [self.new_node("--config", settings, "--dns-port", port) for port in dns_ports]
        first = nodes[0]
        first.start()
        seeds = ", ".join(f"{LOOPBACK}:{node.port}" for node in nodes)
        settings.write_text(f"begin-alone = never\nseed = {seeds}\ndata-file = {first.data_file}\n")
        for node in nodes[1:]:
            node.start()
        self.environment["NESOI_NODE"] = ",".join(node.url for node in nodes)
        first.put("/app/shop", {"config": {"password": "old"}})
        first.put("/policies/prod", {"covers": "/app/shop"})
        first.put("/srv/shop/retired", {"endpoints": {"http": "http://127.0.0.2:1/"}, "ttl": 3600})
        self.shell("nesoi voters set")
        backup = back_up(first)
        first.request("DELETE", "/srv/shop/retired")
        self.shell("nesoi set /app/shop password=new --emergency --reason test")
        config, template, rendered = (self.folder / name for name in ("shop.json", "hosts.in", "hosts"))
        self.start_client(None, "run", "--app", f"shop={config}", "--srv", "shop/web1", "--endpoint",
                          "http=http://127.0.0.1:1/", *self.program(), environment=self.environment)
        eventually("the host is registered", lambda: first.alive_hosts() == ["web1"])
        template.write_text("{{#srv/shop}}{{name}} {{/srv/shop}}")
        proxy = self.start_client(None, "run", "--template", f"{template}={rendered}", *self.program(),
                                  environment=self.environment)
        self.await_event("started", 2)

        lose_disks(*nodes)
        an_hour_ago = shlex.join(["env", *map("=".join, (clock_ahead(0) | {"FAKETIME": "-1h"}).items())])
        self.session(recipe("operating/backup.md", "After the loss of all disks", replace={
            "sudo -u nesoi ": f"{an_hour_ago} ",  # The time until the start of the node does not count.
            "/etc/nesoi/": "", "/var/lib/nesoi/nesoi.db": first.data_file, "412 resources": "2 resources",
            "/var/backups/nesoi/nesoi-20261124T211333Z-5f0c3a9e11d24b07.db": backup}))
        for node, port in zip(nodes, dns_ports):
            node.start()
            self.assertEqual(node.request("GET", "/srv/shop?alive=true")[0], 503)
            self.assertEqual(dig(port, "shop.srv", "A").status, "SERVFAIL")
        first.put("/srv/shop/web2", {"endpoints": {"http": "http://127.0.0.3:1/"}})

        eventually("the template changes", lambda: rendered.read_text() != "web1 ", 30 + LIMIT)
        self.assertEqual(rendered.read_text(), "web1 web2 ")
        self.assertIn("registering again", proxy.output())
        for port in dns_ports:
            eventually("DNS has the hosts", lambda: dig(port, "shop.srv", "A").answers == ["127.0.0.1", "127.0.0.3"])
        self.assertNotIn("delete its data file", first.log())
        self.assertIn('"new"', config.read_text())

        first.kill()
        first.start()
        self.assertEqual(list(first.get("/srv/shop")), ["web1", "web2"])
        eventually("the status says so", lambda: "kept by 1 of 1 instances" in self.call(first, "status").stdout)

        lose_disks(*nodes[1:])
        settings.write_text("")
        recover(self.nesoid, first, back_up(first, "later.db"))
        self.assertEqual(first.request("GET", "/srv/shop")[0], 503)

    def test_a_floor_withholds_a_service_until_a_host_returns(self):
        dns_port = free_port()
        node = self.start_node("--dns-port", dns_port)
        host = {"endpoints": {"http": "http://127.0.0.2:1/"}, "ttl": 86400}
        node.put("/policies/keep", {"covers": "/srv/prod-*", "floor": "50%"})
        for service in "prod-Shop", "prod-mail", "prod-job", "test":
            node.put(f"/srv/{service}/a", host)
        recover(self.nesoid, node, back_up(node))
        node.put("/srv/prod-job/a", host)
        node.request("DELETE", "/srv/prod-job/a")

        def restart(clock):
            node.kill()
            node.start(environment=clock)

        def statuses(service):
            names = f"{service}.srv", f"_http._tcp.{service}.srv", f"{service}.master", f"{service}.service"
            paths = f"/srv/{service}?alive=true", f"/v1/health/service/{service}"
            return {*(dig(dns_port, name, "SRV").status for name in names),
                    *(node.request("GET", path)[0] for path in paths)}

        withheld, empty = {"SERVFAIL", 503}, {"NXDOMAIN", 200}
        restart(fast_clock(10))
        eventually("the recovery ends", lambda: node.request("GET", "/srv")[0] == 200)
        restart(clock_ahead(600))
        self.assertEqual([statuses(one) for one in ("prod-Shop", "prod-mail", "prod-job", "prod-new", "test")],
                         [withheld, withheld, empty, empty, empty])
        self.assertIn("load balancers keep", self.call(node, "status", "/srv/prod-mail").stdout)
        self.assertEqual(node.get("/srv/prod-mail"), {})

        node.put("/srv/prod-mail/b", host)
        self.assertEqual((node.alive_hosts("prod-mail"), dig(dns_port, "prod-mail.srv", "A").answers),
                         (["b"], ["127.0.0.2"]))
        node.request("DELETE", "/srv/prod-mail/b")
        self.assertEqual([statuses("prod-mail"), statuses("prod-Shop")], [empty, withheld])
        restart(clock_ahead(4300))
        self.assertEqual(statuses("prod-Shop"), empty)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs nesoi@.service beside Debian's unchanged units. `packaging/test --checklist` prepares and runs this."""

import os
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

from support.patience import eventually
from support.recipes import ROOT, recipe

from .machines import Machine, boot
from .services import Load, Node, Service, fetch

BUSY_PORT = 22  # sshd has it.
DRAIN = 5  # seconds, as in the examples
TTL = 10  # seconds, by default
RELOAD_TIMEOUT = 30  # seconds, by default
SETTINGS = "/etc/nesoi/run/nginx.conf"
LATE_SYSTEMCTL = """#!/bin/sh
rm "$0"
until [ "$(/bin/systemctl is-active nesoi@nginx)" = deactivating ]; do sleep 0.1; done
exec /bin/systemctl "$@"
"""


def nginx_file(response: str, more: str = "") -> str:
    return f"""error_log /var/log/nginx/reload.log notice;
        events {{}}
        http {{ access_log off; server {{ listen 80; {more} return 200 {response}; }} }}\n"""


def haproxy_file(response: str, more: str = "") -> str:
    return f"""frontend web
        mode http
        timeout client 1m
        bind :80
        {more}
        http-request return content-type text/plain string {response}\n"""


def count_loads(web: Service) -> int:
    """Returns how often nginx has started or reloaded."""
    return (web.machine.root / "var/log/nginx/reload.log").read_text().count("start worker processes")


class Units(unittest.TestCase):
    def test_the_example_has_the_health_check_of_the_manual(self):
        script = recipe("reference/templates.md", "The script nginx-reloaded")
        self.assertIn(script.partition("\n")[2], (ROOT / "packaging/run/nginx-reloaded").read_text())

    def test_services_get_their_configuration_beside_their_own_units(self):
        addresses = [f"10.0.0.{number}" for number in (1, 11, 12, 13, 14, 21)]
        with boot(*addresses) as machines, ThreadPoolExecutor(len(machines)) as pool:
            first, *servers, database = machines
            self.node = Node(first)
            list(pool.map(self.node.install_client, machines))
            # Most of the time is spent waiting, so these run meanwhile. Each machine is used by one thread.
            others = [pool.submit(self.check_haproxy, first), pool.submit(self.check_postgresql, database)]
            webs = [Service(self.node, machine, "nginx", "web") for machine in servers]
            webs[0].store(nginx_file("first"))
            list(pool.map(Service.follow_example, webs))

            with Load(self.node, "web") as load:
                self.check_rollouts(webs)
                self.check_reinstall_and_kill(webs)
                self.check_stop_with_candidate(webs)
                self.check_restart_during_reload(webs[0])
                self.assertEqual(load.fewest_hosts, len(webs))
                webs[0].expect_rollback(nginx_file("bad", f"listen {BUSY_PORT};"), "check")
                self.check_shutdown(webs[0], pool)
                self.check_boot_with_new_version(webs[0], webs[1])
            print(f"nginx got {load.requests} requests, of which {len(load.failures)} failed.", flush=True)
            self.assertEqual(load.failures, [])
            for other in others:
                other.result()

            self.check_removal(webs[3])
            self.check_wrong_settings(webs[2])
            self.check_change_while_stopped(webs[1])
            webs[0].await_response("newest")
            self.check_purge_of_node(first)
            other = pool.submit(self.check_first_start_without_cluster, webs[1])
            self.check_boot_without_cluster(webs[0])
            other.result()

    def check_rollouts(self, webs: list[Service]):
        webs[0].roll_out(nginx_file("good"))
        webs[0].expect_rollback("daemon off;" + nginx_file("bad"), "verify")
        # nginx -t accepts this, but the reload then looks for the running server in the wrong file.
        webs[0].expect_rollback("pid /run/other.pid;" + nginx_file("bad"), "reload")
        for web in webs:
            self.assertEqual(fetch(web.url), "good")
            self.assertEqual(web.machine.run("sudo cat /etc/nginx/nginx.conf"), nginx_file("good"))

    def check_reinstall_and_kill(self, webs: list[Service]):
        """Neither reloads nginx. The load would notice a host that is missing."""
        loads = list(map(count_loads, webs))
        for web in webs:
            old = web.show("nesoi@nginx", "MainPID")
            web.machine.run("sudo dpkg --install nesoi-client_*.deb")
            self.assertNotIn(web.show("nesoi@nginx", "MainPID"), (old, "0"))
        webs[0].machine.run("sudo systemctl kill --signal=KILL nesoi@nginx")
        webs[1].machine.run("sudo systemctl kill --signal=TERM nesoi@nginx")
        end = (datetime.now(UTC) + timedelta(seconds=TTL)).strftime("%Y-%m-%d %H:%M:%S")
        eventually("the hosts have outlived the heartbeats of the old processes",
                   lambda: all(host["updated_at"] > end for host in self.node.discover("web").values()))
        self.assertEqual(list(map(count_loads, webs)), loads)

    def check_stop_with_candidate(self, webs: list[Service]):
        """The reload must not wait for the stop of nesoi@nginx, although nginx starts after that unit."""
        webs[0].roll_out(nginx_file("candidate"), "--bake 10m --no-wait")
        [host] = self.node.read("/app/web/rollout")["steps"][0]
        [canary] = [web for web in webs if host.endswith(web.machine.name)]
        canary.await_response("candidate")
        loads, begin = count_loads(canary), time.monotonic()
        canary.machine.run("sudo systemctl restart nesoi@nginx")
        eventually("nginx has reloaded", lambda: count_loads(canary) > loads)
        canary.await_response("candidate")
        canary.machine.run("sudo systemctl stop nesoi@nginx")
        canary.await_response("good")
        self.assertLess(time.monotonic() - begin, RELOAD_TIMEOUT)
        canary.machine.run("sudo systemctl start nesoi@nginx && nesoi rollout /app/web --abort")
        canary.await_response("good")

    def check_restart_during_reload(self, web: Service):
        """The same holds for a reload that nesoi has begun just before its stop."""
        web.machine.run("sudo install /dev/stdin /usr/local/bin/systemctl", LATE_SYSTEMCTL)
        web.store(nginx_file("late"))
        eventually("the reload begins", lambda: not (web.machine.root / "usr/local/bin/systemctl").exists())
        begin = time.monotonic()
        web.machine.run("sudo systemctl restart nesoi@nginx")
        self.assertLess(time.monotonic() - begin, RELOAD_TIMEOUT / 2)
        web.await_response("late")
        web.store(nginx_file("good"))
        web.await_response("good")

    def check_shutdown(self, web: Service, pool: ThreadPoolExecutor):
        web.await_host()
        begin = time.monotonic()
        shutdown = pool.submit(web.machine.shut_down)
        eventually("the host is deleted", lambda: web.machine.name not in self.node.discover("web"))
        self.assertEqual(fetch(web.url), "good")
        stopped = eventually("nginx stops", lambda: not web.is_listening(), since=begin)
        self.assertGreater(stopped, DRAIN)
        shutdown.result()

    def check_boot_with_new_version(self, web: Service, other: Service):
        """nginx could not start with the file that it finds, so it must wait for the new one."""
        other.store(nginx_file("new"))
        (web.machine.root / "etc/nginx/nginx.conf").write_text("outdated;\n")
        web.machine.power_on()
        web.machine.await_boot()
        self.assertEqual(fetch(web.url), "new")
        web.await_host()
        self.assertNotIn("refused", self.node.discover("web")[web.machine.name])

    def check_removal(self, web: Service):
        web.await_response("new")
        loads = count_loads(web)
        web.machine.run("sudo dpkg --remove nesoi-client")
        self.node.read(f"/srv/web/{web.machine.name}")
        self.assertEqual(web.machine.run("systemctl list-units --no-legend 'nesoi*'"), "")
        web.machine.run("sudo dpkg --purge nesoi-client")
        self.assertEqual(web.machine.run("sudo find /etc/systemd /var/cache -name 'nesoi*'"), "")
        web.await_response("new")
        self.assertEqual(count_loads(web), loads)

    def check_change_while_stopped(self, web: Service):
        """The reload fails with both files, which is not the fault of the new one."""
        web.machine.run("sudo systemctl stop nginx")
        web.store(nginx_file("newest"))
        eventually("both reloads have failed",
                   lambda: web.machine.run("sudo journalctl --unit nginx").count("cannot be reloaded") >= 2)
        web.machine.run("sudo systemctl start nginx")
        web.await_response("newest")

    def check_purge_of_node(self, machine: Machine):
        """Both packages use /etc/nesoi. Afterwards, the cluster is down."""
        machine.run("sudo dpkg --purge nesoid && sudo systemctl restart nesoi@haproxy")
        machine.power_off()

    def check_boot_without_cluster(self, web: Service):
        web.machine.shut_down()
        web.machine.power_on()
        web.machine.await_boot()
        self.assertEqual((fetch(web.url), web.show("nesoi@nginx", "ActiveState")), ("newest", "active"))

    def check_first_start_without_cluster(self, web: Service):
        """nesoi has no last version of one file, and stops waiting for it before systemd's timeout."""
        web.machine.run(f"sudo tee --append {SETTINGS}", "app = other=/etc/nginx/other.conf\n")
        web.machine.run("sudo systemctl stop nesoi@nginx nesoi-ready@nginx.target nginx")
        web.machine.run("sudo systemctl start --no-block nesoi@nginx && sudo systemctl start nginx")
        self.assertEqual((fetch(web.url), web.show("nesoi@nginx", "ActiveState")), ("newest", "active"))

    def check_wrong_settings(self, web: Service):
        """Whether nesoi@nginx gives up or keeps restarting, nginx can start and reload."""
        web.await_response("new")
        for fault, state in [(f"sed -i s,=/etc/nginx/,=/missing/, {SETTINGS}", "auto-restart"),
                             (f"sed -i s/^reload/relaod/ {SETTINGS}", "failed"), (f"rm {SETTINGS}", "failed")]:
            web.machine.run(f"sudo {fault} && sudo systemctl stop nesoi@nginx nesoi-ready@nginx.target nginx")
            web.machine.run("! sudo systemctl start nesoi@nginx nginx")
            eventually(f"{fault} results in {state}", lambda: web.show("nesoi@nginx", "SubState") == state)
            web.machine.run("sudo systemctl reload nginx")
            self.assertEqual(fetch(web.url), "new")

    def check_haproxy(self, machine: Machine):
        proxy = Service(self.node, machine, "haproxy", "proxy")
        proxy.store(haproxy_file("first"))
        proxy.follow_example()
        proxy.roll_out(haproxy_file("good"))
        proxy.expect_rollback(haproxy_file("bad", "bnid :81"), "verify")
        proxy.expect_rollback(haproxy_file("bad", f"bind :{BUSY_PORT}"), "check")
        proxy.await_host()
        self.assertEqual(fetch(proxy.url), "good")

    def check_postgresql(self, machine: Machine):
        [release] = os.listdir("/etc/postgresql")
        db = Service(self.node, machine, f"postgresql@{release}-main", "db")

        def await_setting(value: str):
            eventually(f"work_mem is {value}",
                       lambda: machine.run("sudo -u postgres psql -Atc 'SHOW work_mem'").strip() == value)

        db.store("work_mem = 5MB\n")
        db.follow_example(f"s/15/{release}/g")
        await_setting("5MB")
        server = db.show(db.unit, "MainPID")
        db.roll_out("work_mem = 6MB\n")
        db.expect_rollback("work_mem = plenty\n", "verify")
        # This would prevent the next start.
        db.expect_rollback("work_mem = 7MB\nshared_preload_libraries = missing\n", "check")
        await_setting("6MB")
        db.await_host()
        self.assertEqual(db.show(db.unit, "MainPID"), server)
        self.assertEqual(machine.run("stat --format=%U:%a /etc/postgresql/*/main/conf.d/nesoi.conf"), "postgres:640\n")
        self.assertIn(f"nesoi-ready@{db.unit}.target", db.show(db.unit, "After"))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A floor goes by the cause, with real instances, TLS, tokens and the production preset. See
docs/reference/discovery.md#floors."""

import signal

from support.fleets import SecureFleetTest
from support.patience import eventually
from support.recoveries import back_up, lose_disks, recover

SERVICE = "/srv/prod-shop"


class FloorCauses(SecureFleetTest):
    """Nothing connects to the endpoints of the instances."""

    names = []

    def store_shop(self):
        self.put_file("prod-shop", "yaml", "mode: good\n")
        for name in "instance", "other":
            (self.folder / f"{name}.token").write_text(self.administer(
                "token", "create", name, "--preset", "instance", "--app", "prod-*", "--allow", "/srv/prod-*=write"))
        self.administer("policy", "set", "prod", "--preset", "production", "--covers", "/app/prod-*",
                        "--restart-budget", "25%")

    def launch(self, name, *options, service="prod-shop", token="instance", ttl=3):
        """Returns the instance once it is registered. Equal names have equal addresses."""
        file = self.folder / f"{service}-{name}"
        instance = self.start_nesoi(
            "run", "--app", f"prod-shop={file}.yaml", "--on-change", "restart", "--fallback", "5m", "--ttl", ttl,
            "--srv", f"{service}/{name}", "--endpoint", f"http=http://192.0.2.{ord(name)}/",
            "--check-command", f"test ! -e {file}.sick", "--token-file", self.folder / f"{token}.token", *options,
            "--", "sh", "-c", f"until [ -e {file}.done ]; do sleep 0.5; done")
        instance.await_output("is registered")
        return instance

    def launch_together(self, names):
        instances = [self.launch(name) for name in names]
        self.await_listed(names)
        last = max(host["updated_at"] for host in self.leader.get(SERVICE).values())
        eventually("each has sent another heartbeat",
                   lambda: all(host["updated_at"] > last for host in self.leader.get(SERVICE).values()))
        return instances

    def await_listed(self, expected):
        """Held hosts are in capitals."""
        for node in self.nodes:
            eventually(f"the hosts are {expected}", lambda: expected == "".join(
                name.upper() if "nesoi_held" in host else name
                for name, host in node.get(f"{SERVICE}?alive=true").items()))

    def entries(self, path=SERVICE):
        return {entry["type"]: entry for entry in self.nodes[-1].get(f"/status?path={path}")["entries"]}

    def await_entry(self, kind, path=SERVICE):
        eventually(f"the status has {kind}", lambda: kind in self.entries(path), 120)
        return self.entries(path)[kind]

    def test_neither_a_crash_loop_nor_a_reused_address_is_listed(self):
        instances = self.launch_together("abc")
        for name in "wxyz":
            self.launch(name).kill()
        self.await_listed("abc")
        self.assertEqual(self.run_nesoi("delete", SERVICE, "--expired"), f"deleted 4 expired hosts of {SERVICE}\n")

        for instance in instances[1:]:
            instance.kill()
        self.await_listed("aBC")
        self.launch("b", service="prod-mail")
        self.await_listed("aC")
        self.assertIn(f"nesoi delete {SERVICE} --expired", self.await_entry("floor-holding")["next_step"])
        self.run_nesoi("delete", SERVICE, "--expired")
        self.await_listed("a")

    def test_two_healthy_hosts_of_five_get_all_requests_but_one_does_not(self):
        self.launch_together("abcde")
        for name in "cde":
            (self.folder / f"prod-shop-{name}.sick").touch()
        self.await_listed("ab")
        self.await_entry("instances-unhealthy")
        self.assertNotIn("floor-holding", self.entries())
        (self.folder / "prod-shop-b.sick").touch()
        self.await_listed("aBCDE")
        (self.folder / "prod-shop-e.sick").unlink()
        self.await_listed("ae")

    def test_an_unhealthy_instance_stays_listed_after_a_fallback_but_not_after_a_stop(self):
        instance = self.launch("a", ttl=6)
        self.run_nesoi("set", "/app/prod-shop", "mode=new", "--emergency", "--reason", "a test")
        eventually("it serves the change", lambda: instance.output().count("is registered") == 2)
        (self.folder / "prod-shop-a.sick").touch()
        eventually("it returns from the old version", lambda: instance.output().count("is restarted") == 3, 60)
        self.await_listed("A")
        instance.stop()
        self.await_listed("")

    def test_an_unhealthy_service_stays_listed_after_a_restart_command_but_not_after_a_drain(self):
        file, healthy, restarted = (self.folder / name for name in ("a.yaml", "healthy", "restarted"))
        healthy.touch()
        instance = self.start_nesoi("run", "--app", f"prod-shop={file}", "--restart", f"cp {file} {restarted}",
                                    "--srv", "prod-shop/a", "--ttl", 3, "--check-command", f"test -e {healthy}")
        self.await_listed("a")
        healthy.unlink()
        self.await_listed("A")
        self.run_nesoi("set", "/app/prod-shop", "mode=new", "--emergency", "--reason", "a test")
        eventually("the service is restarted", lambda: "new" in restarted.read_text())
        self.await_listed("A")
        instance.process.send_signal(signal.SIGQUIT)
        self.await_listed("")

    def test_a_lost_master_is_named(self):
        self.launch("a", "--attribute", "master=true", token="other")
        self.administer("token", "revoke", "other")
        self.await_listed("A")
        self.assertEqual(self.await_entry("master-lost")["details"], {"master": f"{SERVICE}/a"})
        self.launch("b", "--attribute", "master=true")
        eventually("the service has a master", lambda: "master-lost" not in self.entries())

    def test_only_a_planned_stop_raises_no_warning(self):
        self.launch("a", service="prod-planned").stop()
        sick, finished = self.launch("a"), self.launch("a", service="prod-job")
        (self.folder / "prod-shop-a.sick").touch()
        (self.folder / "prod-job-a.done").touch()
        self.await_entry("service-unhealthy")
        sick.stop()
        self.assertEqual(finished.exit_code(), 0)
        eventually("all have stopped", lambda: self.nodes[-1].get("/instances")["counts"] == {"stopped": 3})
        self.await_entry("service-gone")
        self.await_entry("service-gone", "/srv/prod-job")
        self.assertEqual(self.entries("/srv/prod-planned"), {})
        self.run_nesoi("delete", f"{SERVICE}/a/health")
        eventually("the warning is dismissed", lambda: not self.entries())

    def test_hosts_that_do_not_return_after_a_recovery_are_critical(self):
        instance = self.launch("a")
        self.launch("m", service="prod-mail", token="other")
        backup = back_up(self.leader)
        instance.stop()
        (self.folder / "new.token").write_text(self.administer("token", "rotate", "instance"))
        self.launch("a", token="new")
        lose_disks(*self.nodes)
        recover(self.nesoid, self.nodes[0], backup)
        for node in self.nodes[1:]:
            node.start(options=["--begin-alone", "never"])
        entry = self.await_entry("hosts-missing")
        self.assertEqual((entry["severity"], entry["details"]), ("critical", {"hosts": 1, "returned": 0}))
        self.assertNotIn("hosts-missing", self.entries("/srv/prod-mail"))
        self.launch("b")
        eventually("the service is back", lambda: not self.entries())

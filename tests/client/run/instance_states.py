# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What nesoi run says about the state of its instance."""

import signal

from support.client.candidates import HOST
from support.client.fragile import FILE, HASTY, PATIENT, RESTARTED, FragileTest
from support.client.running import SHOP
from support.needs import needs
from support.patience import eventually

HEALTH = f"{HOST}/health"
SIDECAR = "nesoi run --srv shop/web1 --ttl 2"


class StateTest(FragileTest):
    def instance(self) -> dict:
        return next(iter(self.node.get("/instances")["instances"]), {})

    def await_instance(self, state: str, reason: str = "") -> None:
        eventually(f"the instance is {state}: {reason}",
                   lambda: (one := self.instance()).get("state") == state and reason in one["reason"])

    def await_attribute(self, name: str, value: object) -> None:
        eventually(f"{name} is {value}", lambda: (host := self.host()) and host.get(name) == value)

    def await_conditions(self, *names: str) -> None:
        eventually(f"the host has {names}",
                   lambda: (host := self.host()) and tuple(host.get("nesoi_conditions", ())) == names)


@needs("long")
class InstanceStates(StateTest):
    def test_from_the_wait_to_the_crash(self):
        self.node.request("DELETE", SHOP)
        self.start(f"nesoi run {FILE} {PATIENT} -- sh fragile")
        self.await_instance("waiting", "/app/shop does not exist")
        self.assertEqual(self.instance()["applications"][SHOP]["waiting"], "missing")
        version = self.store("sick")
        self.await_instance("starting")
        self.shell("touch healthy")
        self.await_instance("serving")
        self.crash()
        self.await_instance("crashed", "exit code 137")
        self.assertEqual(self.instance()["applications"][SHOP]["version"], version)

    def test_each_exit_has_its_reason(self):
        for arguments, code, state, reason in (("-- true", 0, "stopped", "exit code 0"),
                                               ("-- ./missing", 127, "crashed", "cannot be started"),
                                               ("--app shop=no/file -- true", 1, "crashed", "cannot be written")):
            self.shell(f"nesoi run {PATIENT} {arguments}", code)
            self.await_instance(state, reason)

    def test_a_signal_is_a_stop(self):
        for program, number in (("-- sleep 600", signal.SIGTERM), ("-- sleep 600", signal.SIGINT),
                                ("", signal.SIGQUIT), ("", signal.SIGTERM)):
            client = self.start(f"env --default-signal {SIDECAR} {program}")
            self.await_instance("serving")
            client.process.send_signal(number)
            client.exit_code()
            self.await_instance("stopped", "told to stop")

    def test_a_restart_shows_during_the_drain(self):
        self.file.write_text("1\n")
        for config, arguments in enumerate(("--restart true", "--on-change restart -- sleep 600"), 2):
            client = self.start(f"{SIDECAR} {FILE} --drain 600 {arguments}")
            self.await_instance("serving")
            self.store(config)
            self.await_instance("restarting", "configuration has changed")
            client.kill()

    def test_a_restart_for_a_fallback_says_so(self):
        self.start_script(f"--srv shop/web1 --env SHOP_ {RESTARTED}", "until test -e exit; do sleep 0.1; "
                          "done; trap '' TERM; sleep 600 & exit 3")
        self.await_using(self.base)
        self.await_using(self.store({"value": 2}))
        self.shell("touch exit")
        self.await_instance("restarting", "exit code 3. It falls back")

    def test_a_failure_is_deleted_if_the_nodes_refuse_the_stop(self):
        relay = self.use_relay()
        client = self.start("nesoi run --srv shop/web1 --ttl 1 --check-command false -- sleep 600")
        self.await_instance("unhealthy", "exit code 1")
        relay.respond_itself(HEALTH, (400, b'{"type": "urn:nesoi:problem:bad-name"}'))
        before = relay.counts[HEALTH]
        client.stop()
        self.assertEqual(relay.counts[HEALTH], before + 2)

    def test_the_log_says_that_the_host_is_out_of_service(self):
        client = self.run_fragile(f"{FILE} {PATIENT}")
        self.shell(f"nesoi disable {HOST} --force")
        client.stop()
        self.start(SIDECAR).await_output(f"nesoi enable {HOST}")

    def test_a_displaced_instance_says_only_that(self):
        first = self.start(f"{SIDECAR} --endpoint a=:1 -- sleep 600")
        first.await_output("is registered")
        self.start("nesoi run --srv shop/web1 --ttl 600 --endpoint a=:2 -- sleep 600")
        eventually("the name is shared", lambda: "name-shared" in self.instance()["conditions"])
        self.assertEqual(self.instance()["state"], "serving")
        first.stop()
        eventually("no report is left", lambda: b'{kind="health_report"} 0' in self.node.request("GET", "/metrics")[1])

    def test_a_displaced_instance_reports_its_failure_when_the_other_one_is_gone(self):
        first = self.run_fragile(f"{FILE} {HASTY}")
        second = self.start("nesoi run --srv shop/web1 --ttl 600 --endpoint a=:2 -- sleep 600")
        first.await_output("Another instance")
        self.shell("rm healthy")
        first.await_output("is failing")
        second.stop()
        self.await_instance("unhealthy")


@needs("long")
class ServingInstances(StateTest):
    def test_a_displaced_instance_is_no_canary(self):
        first = self.run_fragile(f"{FILE} {HASTY} --on-change restart")
        second = self.start("nesoi run --app shop=other.json --srv shop/web1 --ttl 600 --endpoint a=:2 "
                            "--on-change restart --drain 600 -- sleep 600")
        first.await_output("Another instance")
        self.roll_out(b"2")
        second.await_output("is trying")
        eventually("the first instance has the host again", lambda: first.output().count("is registered") > 1)
        first.stop()
        self.await_loaded(1)

    def test_a_sidecar_names_the_applications_that_it_waits_for(self):
        self.shell("echo 1 >file; echo 1 >out; echo '{{app/b/value}}' >in")
        self.start(f"{SIDECAR} --app a=file --template in=out --reload true")
        self.await_attribute("nesoi_waiting", {"/app/a": "missing", "/app/b": "missing"})
        for path in "/app/a", "/app/b":
            self.node.put(path, {"config": {"value": 2}})
        self.await_attribute("nesoi_waiting", None)

    def test_variables_keep_their_version_and_files_are_unconfirmed_until_sighup(self):
        old = self.node.put("/app/env", {"config": {"a": 1}})["updated_at"]
        client = self.run_fragile(f"{FILE} --app env --env X_ {PATIENT}")
        self.node.put("/app/env", {"config": {"a": 2}})
        version = self.store(2)
        self.await_attribute("nesoi_unconfirmed", {SHOP: self.base})
        client.process.send_signal(signal.SIGHUP)
        self.await_attribute("nesoi_unconfirmed", None)
        self.assertEqual(self.host()["using"], {SHOP: version, "/app/env": old})

    def test_attributes_of_the_user_stay(self):
        self.run_fragile(f"{FILE} {PATIENT} --attribute nesoi_unconfirmed=mine")
        self.await_using(self.store(2))
        self.assertEqual(self.host()["nesoi_unconfirmed"], "mine")

    def test_an_edited_file(self):
        self.run_fragile(f"{FILE} {HASTY}")
        self.file.write_text("9\n")
        self.await_conditions("file-edited")
        self.file.write_text("1\n")
        self.await_conditions()

    def test_a_template_and_a_reload_that_fail_with_new_hosts(self):
        self.shell("touch ok; echo '{{#srv/db}}{{attributes.weight}}{{/srv/db}}.' >in")
        self.start(f"{SIDECAR} --template in=out --reload 'test -e ok'").await_output("has succeeded")
        self.node.put("/srv/db/a", {"endpoints": {}})
        self.await_conditions("template-failing")
        self.shell("rm ok")
        self.node.put("/srv/db/a", {"endpoints": {}, "weight": 1})
        self.await_conditions("reload-failing")
        self.shell("touch ok")
        self.await_conditions()

    def test_flapping_health(self):
        (self.folder / "check").write_text("echo >>count; test -e ok || test $(($(wc -l <count) % 5)) = 1")
        self.start("nesoi run --srv shop/web1 --ttl 1 --check-command 'sh check'")
        self.await_conditions("health-flapping")
        self.shell("touch ok")
        self.await_conditions()

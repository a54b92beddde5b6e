# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Real instances in each state and condition, with TLS, tokens and the production preset. The person on call follows
the advice of the status. See docs/reference/instances.md."""

import json
import re
import shlex
import signal
import subprocess

from support.fleets import SecureFleetTest
from support.patience import eventually

APP, SERVICE = "/app/prod-shop", "/srv/prod-shop"
EMERGENCY = "--emergency", "--reason", "hurry"
# It reads its file once. While the file `slow` exists, it does not finish its stop.
PROGRAM = """
grep -q crash "$0/shop.yaml" && exit 7
trap 'while [ -e "$0/slow" ]; do sleep 0.1; done; exit' TERM
until [ -e "$0/crash" ]; do sleep 0.2; done
exit 7
"""
ADVISED_COMMAND = r"nesoi (?:instances|history|undo|put|delete|enable|acknowledge|token list)" \
                  r"(?: (?:/[\w/-]+|--\w+|'.*?'|[0-9a-f]{7}\b|FILE|TEXT))*"


class States(SecureFleetTest):
    names = []

    def start_nodes(self):
        subprocess.run([self.nesoid, "--new-secrets-key", self.folder / "secrets.key"], check=True)
        super().start_nodes("--secrets-key-file", self.folder / "secrets.key")

    def store_shop(self):
        self.run_nesoi("secret", "put", "db", text="old-password")
        self.put_file("prod-shop", "yaml", "mode: good\npassword: nesoi-secret(db)\n")
        (self.folder / "first.yaml").write_text("mode: good\n")
        self.create_token("oncall", "--preset", "oncall")
        self.create_token("instance", "--preset", "instance", "--app", "prod-*", "--srv", "prod-shop",
                          "--allow", "/secrets/db=read")
        self.administer("policy", "set", "apps", "--preset", "production", "--covers", "/app/prod-*",
                        "--emergency-by", "oncall", "--forbid-untested")
        self.environment["NESOI_TOKEN_FILE"] = str(self.folder / "oncall.token")

    def create_token(self, name, *options):
        (self.folder / f"{name}.token").write_text(self.administer("token", "create", name, *options))

    def launch(self, name, *options, app="prod-shop", host=None, ttl=3, token="instance"):
        folder = self.folder / name
        folder.mkdir(exist_ok=True)
        check = () if "--check-command" in options else ("--check-command", f"test ! -e {folder}/sick")
        child = () if "--reload" in options else ("--", "sh", "-c", PROGRAM, folder)
        return self.start_nesoi("run", "--app", app if "--env" in options else f"{app}={folder}/shop.yaml",
                                "--srv", f"prod-shop/{host or name}", "--endpoint", f"a=b://{name}", "--ttl", ttl,
                                "--token-file", self.folder / f"{token}.token", *check, *options, *child)

    def flag(self, name):
        file = self.folder / name
        file.parent.mkdir(exist_ok=True)
        file.touch()
        return file

    def change(self, assignment, reason="hurry"):
        self.run_nesoi("set", APP, assignment, "--emergency", "--reason", reason)
        self.run_nesoi("acknowledge", APP)

    def await_output(self, pattern, code, *arguments):
        results = []

        def matches():
            results.append(self.call(None, *arguments, environment=self.environment))
            return results[-1].returncode == code and re.search(pattern, results[-1].stdout, re.S)

        try:
            eventually(f"{arguments} prints {pattern}", matches, 120)
        except AssertionError as error:
            error.add_note(str(results[-1]))
            raise
        self.assertNotIn("-password", results[-1].stdout)
        return results[-1].stdout

    def await_listed(self, pattern, code=0):
        self.await_output(pattern, code, "instances", SERVICE)

    def await_problem(self, pattern, path=SERVICE):
        """Returns the commands that its advice names."""
        text = self.await_output(pattern, 1, "status", path)
        (advice,) = re.findall(r"Next: (.*)", text)
        return [shlex.split(command.replace("FILE", str(self.folder / "first.yaml")))[1:]
                for command in re.findall(ADVISED_COMMAND, advice)]

    def follow_advice(self, pattern, path=SERVICE):
        for command in self.await_problem(pattern, path):
            result = self.call(None, *command, environment=self.environment)
            is_listed = command[0] == "instances" and "prod-shop" in result.stdout
            self.assertTrue(result.returncode == 0 or is_listed, result)

    def await_repair(self):
        self.await_listed("serving")
        self.await_output("Nothing needs attention", 0, "status", "/srv")

    def test_an_ordinary_life_raises_no_alarm(self):
        sick, slow = self.flag("a/sick"), self.flag("a/slow")
        instance = self.launch("a", "--on-change", "restart", ttl=60)
        self.await_listed("a +starting", 1)
        self.run_nesoi("status", "/srv")
        sick.unlink()
        self.await_listed("a +serving.*current")
        self.change("greeting=hello")
        self.await_listed("a +restarting", 1)
        self.run_nesoi("status", "/srv")
        slow.unlink()
        self.await_listed("a +serving.*current")
        self.run_nesoi("disable", f"{SERVICE}/a", "--force")
        instance.stop()
        self.await_listed("a +stopped")
        self.run_nesoi("status", "/srv")

        self.launch("a").await_output("out of service")
        self.await_listed("a +disabled", 1)
        self.follow_advice("critical  service-down")
        self.await_repair()

    def test_a_crash_is_critical_and_leads_back_to_the_version_that_works(self):
        instances = [self.launch(name, "--on-change", "restart") for name in "ab"]
        self.await_listed("a +serving.*b +serving")
        self.change("mode=crash", "the bad one")
        self.assertEqual([one.exit_code() for one in instances], [7, 7])
        self.await_listed("a +crashed.*exit code 7.*b +crashed", 1)
        self.await_output("critical  service-unhealthy", 0, "status", APP)
        self.await_output("a +crashed", 1, "status", f"{SERVICE}/a")
        self.change("greeting=hello", "harmless")
        self.assertEqual(self.launch("a").exit_code(), 7)
        self.follow_advice("critical  service-unhealthy.*0 of 2 healthy.*By oncall: the bad one")
        self.follow_advice("emergency-write.*", "/app")

        self.launch("a")
        self.follow_advice("warning  instances-unhealthy.*1 of 2 healthy.*gone for good")
        self.await_repair()

    def test_an_instance_says_what_it_waits_for(self):
        instance = self.launch("a", app="prod-new")
        self.await_listed("a +waiting.*prod-new", 1)
        self.follow_advice("critical  service-unhealthy.*Create the application")
        self.await_repair()
        self.run_nesoi("delete", "/app/prod-new", *EMERGENCY)
        instance.stop()
        instance = self.launch("b", app="prod-new")
        self.follow_advice("critical  service-unhealthy.*Bring the application back")
        self.await_repair()

        self.flag("c/shop.yaml")
        self.launch("c", "--reload", "true", app="prod-other")
        self.await_listed("c +serving.*prod-other")
        self.assertEqual(self.leader.request("PUT", "/app/prod-other", {"name": "prod-other", "config": 1})[0], 409)
        self.follow_advice("warning  instances-waiting")
        self.await_repair()

        self.create_token("poor", "--allow", f"{SERVICE}=write")
        self.launch("d", token="poor")
        for lacking, path in ("the application", APP), ("its secrets", "/secrets/db"):
            self.follow_advice(f"instances-unhealthy.*[Aa]n administrator must let their tokens read {lacking}")
            self.administer("token", "set", "poor", "--allow", f"{path}=read")
        self.await_listed("d +serving")
        self.await_repair()

    def test_each_cause_of_an_expired_host_is_one_problem(self):
        instance = self.launch("a")
        self.await_repair()
        sick = self.flag("a/sick")
        self.await_listed("a +unhealthy.*exit code 1", 1)
        self.follow_advice("critical  service-unhealthy.*floor-holding.*1 critical, 0 warning")
        sick.unlink()
        self.await_repair()

        instance.process.send_signal(signal.SIGSTOP)
        self.await_listed("a +silent", 1)
        self.follow_advice("critical  service-down")
        instance.process.send_signal(signal.SIGCONT)
        self.await_repair()

        token = self.leader.get("/tokens/instance")
        self.leader.put("/tokens/instance", token | {"allow": {}})
        self.await_listed("a +token-refused", 1)
        self.follow_advice("token-refused.*An administrator must")
        self.await_output("token-refused", 0, "status", APP)
        self.leader.put("/tokens/instance", token)
        self.await_repair()

    def test_a_serving_instance_reports_its_files_and_reloads(self):
        folder = self.flag("a/in").parent
        (folder / "in").write_text("{{#srv/back}}{{attributes.zone}}{{/srv/back}}.")
        self.administer("token", "set", "instance", "--allow", "/srv/back=read")
        options = "--template", f"{folder}/in={folder}/out", "--reload", f"test ! -e {folder}/broken"
        instance = self.launch("a", *options)
        self.await_listed("a +serving.*current")
        (folder / "shop.yaml").write_text("mode: by hand\n")
        self.await_listed("edited")
        self.follow_advice("warning  file-edited")
        instance.stop()
        self.launch("a", *options)
        self.await_repair()

        self.leader.put("/srv/back/one", {"endpoints": {}})
        self.await_listed("template")
        self.follow_advice("warning  template-failing")
        broken = self.flag("a/broken")
        self.leader.put("/srv/back/one", {"endpoints": {}, "zone": "eu"})
        self.await_listed("reload")
        self.follow_advice("warning  reload-failing")
        broken.unlink()
        self.await_repair()

    def test_flapping_and_a_shared_name_are_named(self):
        flaps = self.flag("a/flaps")
        check = f"sh -c '[ -e {flaps} ] || exit 0; echo >>{flaps}.n; [ $(($(wc -l <{flaps}.n) % 4)) = 1 ]'"
        self.launch("a", "--check-command", check)
        self.await_listed("serving.*health check")
        self.follow_advice("health-flapping")
        flaps.unlink()
        self.await_repair()

        clone = self.launch("clone", host="a")
        self.await_listed("a +serving.*name")
        self.follow_advice("warning  name-shared.*its own name")
        clone.stop()
        self.await_repair()

    def test_a_written_password_is_not_a_loaded_one(self):
        instances = self.launch("a"), self.launch("b", "--env", "SHOP_")
        self.await_listed("a +serving.*b +serving")
        result = self.call(None, "secret", "rotate", "db", *EMERGENCY, text="new-password",
                           environment=self.environment)
        self.assertEqual(result.returncode, 0, result)
        self.await_listed("a +serving.*unconfirmed.*b +serving.*outdated")
        self.await_output(r"\(instances\)", 0, "secret", "list")
        instances[1].stop()
        self.await_output(r"\(unconfirmed\)", 0, "secret", "list")
        self.run_nesoi("acknowledge", APP)
        self.await_output("1 unconfirmed.*Nothing needs attention", 0, "status", APP)
        self.administer("secret", "destroy", "db", self.leader.get("/secrets/db")["versions"][1]["version"])
        instances[0].stop()
        self.launch("a")
        self.await_listed("a +serving +[^\n]*current")

    def test_a_destroyed_secret_can_be_replaced_while_no_instance_runs(self):
        self.administer("secret", "destroy", "db", self.leader.get("/secrets/db")["latest"], "--force")
        self.launch("a")
        self.await_problem("service-unhealthy.*nesoi secret rotate db. If no instance runs, add --emergency", APP)
        self.run_nesoi("secret", "rotate", "db", *EMERGENCY, text="new-password")
        self.await_repair()

    def test_a_crash_loop_is_named_while_the_program_is_up(self):
        for _ in range(3):
            instance = self.launch("a")
            self.await_listed("a +serving")
            crash = self.flag("a/crash")
            self.assertEqual(instance.exit_code(), 7)
            crash.unlink()
        self.launch("a")
        self.await_listed("a +serving.*keeps crashing")
        self.follow_advice("warning  health-flapping")
        self.await_repair()

    def test_the_advice_after_a_second_change_undoes_the_refused_one(self):
        self.launch("a", "--on-change", "restart", "--verify", "grep -q good {}", ttl=10)
        other = self.launch("b", "--on-change", "restart", ttl=10)  # So no majority causes a revert.
        self.await_listed("a +serving.*b +serving")
        self.change("mode=odd", "the bad one")
        self.await_problem("version-refused.*1 current", APP)
        result = self.call(None, "set", APP, "greeting=hello", *EMERGENCY, environment=self.environment)
        self.assertIn("refused", result.stderr)
        self.run_nesoi("acknowledge", APP)
        difference, undo = self.await_problem("version-refused.*By oncall: the bad one.*1 current", APP)
        self.assertIn("odd", self.run_nesoi(*difference))

        other.stop()
        command = self.start_nesoi(*undo)
        self.await_output("rollout-waiting", 1, "status", APP)
        approval = self.call(None, "approve", APP, "--yes", "--token-file", self.folder / "admin.token",
                             environment=self.environment)
        self.assertEqual((approval.returncode, "builds on" in approval.stderr), (0, False), approval)
        self.assert_exits(command, 0)
        self.await_output("1 current.*Nothing needs attention", 0, "status", APP)
        self.assertEqual(json.loads(self.run_nesoi("get", APP))["config"]["mode"], "good")

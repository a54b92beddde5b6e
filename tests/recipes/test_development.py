# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the recipes of development.md."""

import subprocess

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, clean_environment, free_port
from support.recipes import LOOPBACK, recipe
from support.situations import SituationTest, parse_session

BASE = "password: nesoi-secret(db)\npool:\n  max: 10\n"


@needs("git")
class Development(SituationTest):
    def setUp(self):
        super().setUp()
        self.shell("mkdir base production; git init --quiet;"
                   "git config user.name Test; git config user.email test@localhost")
        self.checking = recipe("guides/development.md", "Check files without a node")
        self.write("nesoi.toml", recipe("guides/development.md", "Development and CI", replace={'"5m"': "1"}))
        self.write("base/shop.yaml", BASE)
        for command, shown in parse_session(self.checking)[:2]:
            self.write(command.removeprefix("cat "), shown)

    def write(self, name: str, text: str) -> None:
        (self.folder / name).write_text(text)
        (self.folder / name).chmod(0o755 if text.startswith("#!") else 0o644)

    def fails(self, command: str) -> str:
        result = subprocess.run(["sh", "-c", command], cwd=self.folder, stdout=subprocess.PIPE, text=True,
                                timeout=LIMIT, stderr=subprocess.STDOUT, env=clean_environment(self.environment))
        self.assertNotEqual(result.returncode, 0, result.stdout)
        return result.stdout

    def test_a_check_names_the_lines(self):
        self.session(self.checking)

    def test_the_hook_checks_what_is_staged(self):
        self.write(".git/hooks/pre-commit", recipe("guides/development.md", "Check each commit"))
        self.shell("git add base production nesoi.toml; echo 'pool: {max: 50}' >production/shop.yaml")
        self.assertIn("production/shop.yaml:3: error", self.fails("git commit -m Bad"))
        self.shell("git commit --all -m Good")

    def test_a_script_runs_tests_against_a_development_node(self):
        def write_script(typo: dict[str, str] | None = None) -> None:
            self.write("test.sh", recipe("guides/development.md", "Run your program against a development node",
                                         replace=typo))

        self.write("run-tests", "#!/bin/sh\ngrep not-a-real-password application.yml\n")
        write_script()
        self.assertIn("password: not-a-real-password", self.shell("./test.sh").replace('"', ""))
        write_script({"30 --app shop": "1 --app shpo"})
        self.assertIn("shpo", self.fails("./test.sh"))
        write_script()
        self.write("base/shop.yaml", BASE.replace("(db)", "(bd)"))
        self.assertIn("secret bd", self.fails("./test.sh"))

    @needs("openssl")
    def test_a_job_leads_from_the_pull_request_to_the_rollout(self):
        self.shell("nesoid --new-secrets-key secrets.key")
        node = self.start_secure_node("cert.pem", "--secrets-key-file", self.folder / "secrets.key")
        node.put("/app/prod-old", {"config": {}})
        node.put("/app/other", {"config": {}})
        node.put("/app/prod-shop", {"config": {}})
        nodes = f"https://{LOOPBACK}:{free_port()},{node.url}"  # The first one is down.
        admin = f"export NESOI_NODE={nodes} NESOI_CA=cert.pem NESOI_TOKEN_FILE=admin.token; umask 077\n"
        self.shell(admin + "echo hunter2 | nesoi secret put db\n"
                   + recipe("guides/development.md", "From the pull request to the rollout", "token create"))
        self.write("job", recipe("guides/development.md", "From the pull request to the rollout", "case",
                                 {"/run/secrets/": ""}))
        self.start_client(node, "run", "--ca", node.certificate, "--token-file", self.folder / "admin.token",
                          "--srv", "prod-shop", "--app", f"prod-shop={self.folder}/shop.yaml", "--on-change", "restart",
                          "--", "sleep", 3600)
        eventually("there is an instance for the rollouts", lambda: node.alive_hosts("prod-shop"))

        self.assertIn("must be at most 100", self.fails("./job check"))
        self.write("production/shop.yaml", "password: nesoi-secret(bd)\n")
        self.assertIn("these secrets exist: bd", self.shell("./job check"))
        del self.environment["NESOI_NODE"]
        self.assertIn("secret bd", self.fails("./job review"))
        self.write("production/shop.yaml", "pool: {max: 50}\n")
        self.assertIn("delete /app/prod-old", self.shell("./job check; ./job review"))
        self.shell("git add base production; git commit -q -m 'Use 50'; ./job deploy")
        self.assertEqual(list(node.get("/app")), ["other", "prod-shop"])
        self.assertIn("hunter2", (self.folder / "shop.yaml").read_text())

        self.shell(admin + "nesoi policy set prod --covers '/app/prod-*' --approvals 1")
        self.shell("echo 'pool: {max: 60}' >production/shop.yaml; git commit -q --all -m 'Use 60'; ./job review")
        job = self.run_beside("./job", "deploy", environment=self.environment)
        eventually("the job waits", lambda: "nesoi approve /app/prod-shop" in job.log.read_text())
        self.shell(admin + "nesoi approve /app/prod-shop --yes")
        self.assertEqual(job.wait(LIMIT), 0)
        self.assertEqual(node.get("/app/prod-shop")["config"]["pool"], {"max": 60})
        self.assertIn(" Use 60", node.request("GET", "/app/prod-shop/history")[1].decode())

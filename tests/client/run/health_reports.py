# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What nesoi run reports about a failing health check, and how nesoi shows it."""

import time

from support.client.screen import Screen
from support.patience import eventually
from support.policies import PolicyTest
from support.processes import Client, free_port


class HealthReports(PolicyTest):
    def setUp(self):
        super().setUp()
        self.admin = self.folder / "admin.token"
        self.admin.write_text(self.node.token)
        self.node.put("/app/mail", {"config": "good"})

    def start_instance(self, host: str, *arguments: object, ttl: int = 2) -> Client:
        options = "--app", "mail", "--srv", f"mail/{host}", "--token-file", self.admin
        token = self.call(self.node, "token", "create", host, "--preset", "instance", *options)
        return self.start_client(self.node, "run", "--srv", f"mail/{host}", "--endpoint", "a=b://c", "--ttl", ttl,
                                 *arguments, environment={"NESOI_TOKEN": token.stdout.strip()})

    def await_summary(self, text: str) -> None:
        eventually(text, lambda: text in [entry["summary"] for entry in self.node.get("/status")["entries"]])

    def has_one_report(self) -> bool:
        return b'{kind="health_report"} 1\n' in self.node.request("GET", "/metrics")[1]

    def test_the_host_expires_and_the_reason_shows_until_the_instance_recovers_or_stops(self):
        (self.folder / "m1").touch()
        clients = [self.start_instance(host, "--check", f"http://127.0.0.1:{port}/health",
                                       *self.program("--port", port, "--health", self.folder / host))
                   for host, port in (("m1", free_port()), ("m2", free_port()))]
        clients[0].await_output("is registered")
        (self.folder / "m1").unlink()
        self.await_summary("0 of 2 healthy: HTTP status 503.")
        self.assertEqual((list(self.node.get("/srv/mail")), self.node.alive_hosts("mail")), (["m1"], []))
        eventually("the start of m2 has taken too long",
                   lambda: self.node.get("/instances?path=/srv/mail")["counts"] == {"unhealthy": 2})

        command = "get", "/srv/mail", "--node", self.node.url, "--token-file", self.admin
        screen = Screen(self, self.nesoi, *command)
        self.assertEqual(screen.exit_code(), 0)
        self.assertRegex(screen.text(), r"REASON\nm1 +unhealthy +a=b://c +\w.*\nm2 +unhealthy +\w.*\n\n0 of 2 healthy")
        self.assertRegex(self.call(None, *command).stdout, r"ENDPOINTS\nm1 +expired +a=b://c\n$")

        (self.folder / "m1").touch()
        clients[1].stop()
        eventually("both failures have ended",
                   lambda: self.node.get("/instances?path=/srv/mail")["counts"] == {"serving": 1, "stopped": 1})
        eventually("only the report of the stop is left", self.has_one_report)

    def test_a_new_version_and_a_new_error_are_reported_within_one_ttl(self):
        def await_instance(what, matches):
            eventually(what, lambda: matches(self.node.get("/instances?path=/srv/mail")["instances"][0]))

        code = self.folder / "code"
        code.write_text("0")
        client = self.start_instance("m1", "--app", f"mail={self.folder}/mail.json", "--on-change", "restart",
                                     "--drain", 0, "--check-command", f"sh -c 'exit $(cat {code})'", *self.program(),
                                     ttl=15)
        client.await_output("is registered")
        code.write_text("7")
        await_instance("the first error", lambda one: "exit code 7" in one["reason"])
        start = time.monotonic()
        version = self.node.put("/app/mail", {"config": "new"})["updated_at"]
        await_instance("the new version", lambda one: one["applications"]["/app/mail"]["version"] == version)
        code.write_text("8")
        await_instance("the second error", lambda one: "exit code 8" in one["reason"])
        self.assertLess(time.monotonic() - start, 14)

    def test_an_overtaken_write_is_not_called_a_rollout(self):
        self.node.put("/policies/mail", {"name": "mail", "covers": "/srv/mail", "restart_budget": 1})
        file = self.folder / "mail.json"
        client = self.start_instance("m1", "--app", f"mail={file}", "--on-change", "restart", "--drain", 0,
                                     "--start-timeout", 5, "--check-command", f"grep -q good {file}", *self.program())
        client.await_output("is registered")
        bad = self.node.put("/app/mail", {"config": "bad"})["updated_at"]
        client.await_output("The program is trying /app/mail")
        self.node.put("/app/mail", {"config": "good again"})
        client.await_output(f"nesoi: /app/mail (version {bad}) is refused")

    def test_a_bad_change_is_named_but_not_the_output_of_the_command(self):
        file = self.folder / "mail.json"
        check = f"sh -c 'echo hunter2; echo hunter2 >&2; grep -q good {file}'"
        client = self.start_instance("m1", "--app", f"mail={file}", "--on-change", "restart", "--check-command", check,
                                     *self.program())
        client.await_output("is registered")
        self.node.put("/app/mail", {"config": "bad"})
        self.await_summary("0 of 1 healthy: The --check-command failed with exit code 1. "
                           "Nesoi has restarted or reloaded instances for a change of /app/mail. "
                           "Just before, /app/mail was changed.")
        self.assertNotIn("hunter2", str(self.node.get("/status?path=/srv/mail")))

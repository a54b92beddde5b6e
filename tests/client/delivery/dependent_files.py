# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run verifies files that depend on each other."""

import signal

from support.client.fragile import PATIENT, FragileTest
from support.client.running import SHOP, put_file
from support.needs import needs
from support.patience import eventually

MAIN = "/app/main"
PAIR = "--app shop=part --app main=main"
# Shows the pair that it loads.
PROGRAM = """load() { echo "[$(cat main), $(cat part)]" >> loaded; }
trap load HUP; touch healthy; load; sleep 3600 & while :; do wait; done"""
NGINX = "pid nginx.pid; events {} http { access_log off; %s include conf.d/*; }" % "".join(
    f"{name}_temp_path temp; " for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
HANGING = "sh -c 'touch verifying; while [ -e hold ]; do sleep 0.05; done'"


@needs("long")
class DependentFiles(FragileTest):
    def setUp(self):
        super().setUp()
        self.node.put(MAIN, {"config": 1})
        self.environment["HANGING"] = HANGING

    def run_pair(self, options: str):
        (self.folder / "fragile").write_text(PROGRAM)
        return self.run_fragile(f"{options} {PATIENT} --on-change HUP", [1, 1])

    def assert_changes_together(self, options: str) -> None:
        """Stores the halves of a pair one after another, in both orders."""
        self.run_pair(options)
        for first, second, value in ((MAIN, SHOP, 2), (SHOP, MAIN, 3)):
            self.node.put(first, {"config": value})
            eventually("one half is refused", lambda: first in self.host().get("refused", {}))
            self.assertEqual({int((self.folder / name).read_text()) for name in ("main", "part")}, {value - 1})
            version = self.node.put(second, {"config": value})["updated_at"]
            eventually("both are used", lambda: self.host()["using"][second] == version)
            self.assertNotIn("refused", self.host())
            self.await_loaded(*([one, one] for one in range(1, value + 1)))
        self.assertEqual(list(self.folder.glob(".*")), [])

    def hang(self, config: object) -> None:
        (self.folder / "hold").touch()
        (self.folder / "verifying").unlink(missing_ok=True)
        self.store(config)
        eventually("the command runs", (self.folder / "verifying").exists)

    def test_a_pair_of_files_changes_together(self):
        self.assert_changes_together(f"{PAIR} --verify 'main=cmp -s part'")

    def test_a_pair_of_templates_changes_together(self):
        for name, application in (("main", "main"), ("part", "shop")):
            (self.folder / f"{name}.in").write_text("{{app/%s}}" % application)
        self.assert_changes_together("--template main.in=main --template part.in=part --verify 'main=cmp -s part'")

    def test_a_pair_starts_in_any_order_and_with_any_commands(self):
        for files in (PAIR, "--app main=main --app shop=part"):
            for verify in ("--verify 'main=cmp -s part'", "--verify 'main=cmp -s part' --verify shop=true",
                           "--verify-in-place 'cmp -s main part'"):
                result = self.shell(f"rm -f main part; nesoi run {files} {verify} -- cat main part")
                self.assertEqual((result.stdout, list(self.folder.glob(".*"))), ("1\n1\n", []))

    def test_a_half_that_was_refused_stays_out_after_a_restart(self):
        line = f"nesoi run {PAIR} --verify 'main=cmp -s part' -- cat main part"
        self.shell(line)
        self.store(2)
        self.assertEqual(self.shell(line).stdout, "1\n1\n")

    def test_a_slow_command_does_not_hold_up_another_application(self):
        self.run_pair(f'{PAIR} --verify "shop=$HANGING" --verify main=true --verify-timeout 600')
        self.hang(2)
        self.node.put(MAIN, {"config": 3})
        self.await_loaded([1, 1], [3, 1])
        (self.folder / "hold").unlink()
        self.await_loaded([1, 1], [3, 1], [3, 2])

    def test_a_file_that_cannot_be_written_at_the_start_is_an_error(self):
        result = self.shell("nesoi run --app shop=no/part --app main=main --verify main=true -- true", 1)
        self.assertIn("no/part cannot be written", result.stderr)

    @needs("nginx")
    def test_a_fragment_for_nginx_is_verified_in_place(self):
        (self.folder / "nginx.conf").write_text(NGINX)
        (self.folder / "conf.d").mkdir()
        site = self.folder / "conf.d/site.conf"
        put_file(self.node, b"gzip on;", "text")
        self.start("nesoi run --app shop=conf.d/site.conf --srv shop/web1 --ttl 600 "
                   f"--verify-in-place 'nginx -e stderr -p {self.folder} -qt -c nginx.conf' -- sleep 3600")
        self.await_using(self.node.get(SHOP)["updated_at"])
        put_file(self.node, b"gzipp on;", "text")
        self.await_refusal(self.node.get(SHOP)["updated_at"], "verify")
        self.assertEqual(site.read_text(), "gzip on;")
        put_file(self.node, b"gzip off;", "text")
        self.await_using(self.node.get(SHOP)["updated_at"])
        self.assertEqual((site.read_text(), list(site.parent.iterdir())), ("gzip off;", [site]))

    def test_the_program_never_gets_a_signal_while_a_file_is_placed(self):
        client = self.run_pair(f'{PAIR} --verify-in-place "shop=$HANGING" --verify-timeout 600')
        self.hang(2)
        self.assertEqual((self.folder / "part").read_text(), "2\n")
        client.process.send_signal(signal.SIGHUP)
        self.await_loaded([1, 1], [1, 1])

    def test_a_placed_file_does_not_outlast_nesoi(self):
        line = 'nesoi run --app shop=shop.json --verify-timeout 600 --verify-in-place "$HANGING" -- sleep 3600'
        for number in (signal.SIGTERM, signal.SIGKILL):
            for before in ("0\n", None):
                self.shell(f"rm -f shop.json verifying; touch hold; {'echo 0 > shop.json' if before else ''}")
                client = self.start(line)
                eventually("the command runs", (self.folder / "verifying").exists)
                client.process.send_signal(number)
                client.exit_code()
                if number == signal.SIGKILL:
                    client = self.start("nesoi run --app missing=shop.json -- true")
                    client.await_output("does not exist yet")
                    client.kill()
                self.assertEqual(self.file.read_text() if self.file.exists() else None, before)
                self.assertEqual(list(self.folder.glob(".*")), [])

    def test_wrong_options_are_explained(self):
        for options, message in (("--app shop --env X_ --verify-in-place true", "needs a file"),
                                 ("--app shop=/dev/null --verify-in-place true", "needs a regular file"),
                                 ("--app shop=f --verify-in-place true --verify true", "only one")):
            self.assertIn(message, self.shell(f"nesoi run {options} -- true", 2).stderr)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run --config and --dry-run."""

import json
import time

from support.client.running import AS_USER, GROUP, SHOP, RunTest
from support.client.secret_delivery import FIRST, REFERENCE, DeliveryTest
from support.jwts import Key
from support.needs import USER, needs
from support.patience import eventually


class OptionsFile(RunTest):
    def run_with(self, content: str | bytes, words: str = "-- true", code: int = 0):
        (self.folder / "a.conf").write_bytes(content.encode() if isinstance(content, str) else content)
        return self.shell(f"nesoi run --config a.conf {words}", code)

    def test_a_value_is_the_rest_of_its_line(self):
        name = r"""$HOME 'a' "b" \t=c, d; # [ä]"""
        self.run_with(f"# A comment\n\n ; Another one\n\tapp\t=  shop={name} \nsrv=shop\nelect = True\nrole-file = --")
        self.assertEqual(json.loads((self.folder / name).read_text()), 1)
        self.assertTrue((self.folder / "--").exists())

    def test_encodings_and_line_endings_do_not_matter(self):
        for encoding, end in ("utf-8-sig", "\r\n"), ("utf-16", "\r\n"), ("utf-8", "\r"):
            text = f"app = shop=ä{end}spread = true{end}"
            self.run_with(text.encode(encoding), "-- rm ä")
            self.assertIn("a.conf:3: ", self.run_with(f"{text}x".encode(encoding), code=2).stderr)

    def test_the_command_line_replaces_all_lines_of_an_option_and_of_its_opposite(self):
        text = "app = shop=a\napp = shop=b\nsrv = shop/web1\ntoken-file = missing\nnode = wrong\nelect = false\n"
        self.run_with(text, f"--app shop=c --ttl 5 --token-command 'echo x' --node {self.node.url} -- true")
        self.assertEqual([path.name for path in self.folder.glob("?")], ["c"])
        self.run_with("ttl = 5m", "--srv shop -- true")
        self.assertIn("--ttl requires --srv", self.run_with("app = shop=a", "--ttl 5 -- true", 2).stderr)

    def test_the_file_takes_precedence_over_variables(self):
        self.node.put(SHOP, {"config": {"color": "red"}})
        self.environment["NESOI_NODE"] = "wrong"
        result = self.run_with(f"node = {self.node.url}\napp = shop\nenv =\n", "-- printenv COLOR")
        self.assertEqual(result.stdout, "red\n")

    def test_an_error_names_its_line_and_quotes_no_secret(self):
        for line, message in [
            ("fallbak = marker", 'There is no option "fallbak". Did you mean fallback?'),
            ("destination = marker", 'There is no option "destination".'),
            ("--ttl = 5", "Did you mean ttl?"),
            ("TOKEN = marker", "Did you mean token-file?"),
            ("marker", "Write option = value"),
            ("c2VjcmV0marker==", "is not an option"),
            ("label = marker\0", "control character"),
            ("config = b.conf", "only on the command line"),
            ("dry-run = true", "only on the command line"),
            ("spread = yes", "true or false"),
            ("srv =", "has no value"),
            ("splay = soon", "Use seconds"),
            ("ttl = 5", "needs the option srv"),
            ("token-command = echo marker", "already set in line 2"),
            ("token-file = marker", "cannot be combined with line 2"),
            ("on-change = KILL", "must be HUP"),
            ("app = /app/shop", "must be NAME"),
        ]:
            with self.subTest(line):
                errors = self.run_with(f"app = shop=a\ntoken-command = echo x\n{line}\n", code=2).stderr
                self.assertRegex(errors, r"\Anesoi: a.conf:3: .*\n\Z")
                self.assertIn(message, errors)
                self.assertNotIn("marker", errors)
        self.assertNotIn("marker", self.run_with("token-file = marker", code=2).stderr)

    def test_a_wrong_file_gets_few_messages(self):
        self.assertEqual(len(self.run_with("x\n" * 100, code=2).stderr.splitlines()), 10)
        for name, message in ("/dev/zero", "larger than"), ("missing", "cannot be read"), ("''", "is empty"):
            self.assertIn(message, self.shell(f"nesoi run --config {name} -- true", 2).stderr)

    def test_comments_and_quotes_in_a_value_get_a_warning(self):
        self.assertRegex(self.run_with('app = shop=a # b\nverify = "true"').stderr,
                         "Warning: a.conf:1: .* comment .*\n.*Warning: a.conf:2: The quotes")
        self.assertIn("a.conf:1: The quotes", self.run_with('app = shop="shop.yaml"').stderr)
        self.assertNotIn("quotes", self.run_with('app = shop=a\nverify = true --mode="a b"').stderr)


class DryRun(DeliveryTest):
    def setUp(self):
        super().setUp()
        self.put_secret(FIRST)
        self.version = self.put_shop({"password": REFERENCE})
        self.shell("mkdir etc; echo '{{app/shop/password}}{{#srv/shop}}{{name}}{{/srv/shop}}' > in")

    def dry_run(self, words: str, code: int = 0, user: str = "") -> str:
        def state():
            return self.shell("find etc cache -printf '%p %C@\n'; true").stdout, self.node.get("/srv")

        before = state()
        output = self.shell(f"{user} nesoi run --dry-run {words} 2>&1", code).stdout
        self.assertEqual(state(), before)
        self.assertNotIn("marker", output)
        return output

    def assert_has(self, output: str, *patterns: str) -> None:
        for pattern in patterns:
            self.assertRegex(output, pattern)

    def test_it_says_what_a_start_would_do(self):
        files = "--app shop=etc/a --template in=etc/b"
        touch = "'touch etc/marker'"
        words = f"{files} --verify {touch} --reload {touch} --srv shop/web1 --check-command {touch}"
        self.shell("install -m 644 /dev/null etc/b; touch etc/.nesoi-replace-abcdef")
        owner = self.shell("stat -c %U:%G etc/b").stdout.strip()
        self.assert_has(self.dry_run(words),
                        f"etc/a would be created: {SHOP}, version {self.version}, owner {owner}, mode 600",
                        f"etc/b would be changed: the template in, owner {owner}, mode 644", "etc/b gets a secret",
                        "--reload: /.*/touch would run now", "/srv/shop/web1 would be registered", "no problems")
        self.shell(f"nesoi run {files} -- true")
        self.assert_has(self.dry_run(words), "etc/a is unchanged", "etc/b is unchanged", "would not run now")
        self.assert_has(self.dry_run(f"{words} --app shop=/dev/stdout --elect --role-file etc/role -- touch etc/c"),
                        "/dev/stdout would be written", "etc/role would be created", "after each change",
                        "touch would be started")

    def test_it_knows_of_a_pending_reload(self):
        (self.folder / "reload").write_text("touch began; while test -e began; do sleep 1; done")
        client = self.start("nesoi run --app shop=etc/a --reload 'sh reload'")
        eventually("the command runs", (self.folder / "began").exists)
        client.kill()
        self.assert_has(self.dry_run("--app shop=etc/a --reload true"), "is unchanged", "would run now")

    def test_it_names_each_missing_permission(self):
        self.node.put("/tokens/web1", {"allow": {SHOP: "read", f"{SHOP}/rollout": "none", "/srv/shop/web1": "read"}})
        self.assert_has(self.dry_run("--app other=etc/a --template in=etc/b --srv shop/web1 --elect -- true", 1),
                        "read permission on /app/other", f"read permission on {SHOP}/rollout", "/secrets/db",
                        "in needs read permission on all of /srv/shop", "write permission on /srv/shop/web1",
                        "--elect needs", "6 problems")

    @needs("openssl")
    def test_the_claims_of_a_jwt_count(self):
        key = Key(self.folder)
        trust = {"issuer": "https://id.example", "audience": "nesoi", "claims": {"sub": "web1"},
                 "keys": {"keys": [key.jwk]}}
        self.node.put("/tokens/pods", {"allow": {"/srv/shop/{sub}": "write"}, "trust": trust})
        claims = {"iss": trust["issuer"], "aud": "nesoi", "sub": "web1", "exp": int(time.time()) + 600}
        (self.folder / "token").write_text(key.sign(claims))
        self.dry_run("--srv shop/web1 -- true")
        self.assertIn("write permission on /srv/shop/web2", self.dry_run("--srv shop/web2 -- true", 1))

    def test_it_names_each_wrong_file_and_command(self):
        self.shell(r"echo '{{app/shop/typo}}' > in; printf '#!/bin/sh\r\n' > dos; chmod +x dos; ln -s no/a link")
        words = "--app shop=etc --app new=link --template in=etc/b --verify ./in --reload no-such-command -- ./dos"
        self.assert_has(self.dry_run(words, 1), "link cannot be written.* Create its folder", "it is a folder",
                        "/app/new: It does not exist", "typo", "./in cannot be started: Permission denied",
                        "no-such-command cannot be started", "Windows line endings", "7 problems")

    def test_without_nodes_it_still_checks_this_machine(self):
        self.node.kill()
        result = self.shell("nesoi run --dry-run --app shop=no/a --template in=b --srv db --restart ./no 2>&1", 3)
        self.assert_has(result.stdout, "cannot be checked", "no/a cannot be written", "--restart: ./no", "3 problems")

    @needs("root")
    def test_it_agrees_with_a_real_run_of_another_user(self):
        self.admit_user()
        self.shell("chmod 644 token")
        for folder, file, code in [(755, "", 1), (777, "", 0), (755, "-m 644", 1), (755, "-m 666", 0),
                                   (777, "-m 644", 0), (777, f"-m 640 -g {GROUP}", 0), (1777, "-m 644", 1),
                                   (777, f"-m 440 -o {USER} -g {USER}", 0)]:
            with self.subTest(folder=folder, file=file):
                self.shell(f"rm -f etc/a; chmod {folder} etc" + (f"; install {file} /dev/null etc/a" if file else ""))
                output = self.dry_run("--app shop=etc/a -- true", code, AS_USER)
                real = self.shell(f"{AS_USER} nesoi run --app shop=etc/a -- stat -c '%u:%g, mode %a' etc/a", code)
                self.assertIn(real.stdout.strip(), output.replace("root", "0"))

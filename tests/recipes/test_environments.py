# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs the environments of apply.md from a git repository, with real instances."""

from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT
from support.recipes import recipe
from support.situations import SituationTest, parse_session

FILES = {"base/mailer.env": "# Outgoing mail\nexport SMTP_HOST=localhost\nSMTP_PORT=25\nDRY_RUN=true\n",
         "production/mailer.env": "SMTP_HOST=mail1\nDRY_RUN\n", "staging/shop.yaml": "server:\n  port: 9090\n"}
# Writes what it has got at its start, and keeps running.
PROGRAM = 'eval "$1" >"$0.new"; mv "$0.new" "$0"; exec sleep 3600'


@needs("git")
class Environments(SituationTest):
    def start_instance(self, name: str, reading: str, *options: str) -> None:
        self.run_beside(self.nesoi, "run", "--srv", f"{name}/one", "--on-change", "restart", *options,
                        "--", "sh", "-c", PROGRAM, f"{name}.seen", reading, environment=self.environment)

    def await_seen(self, texts: dict[str, str]) -> None:
        for name, text in texts.items():
            file = self.folder / f"{name}.seen"
            eventually(f"{name} has got {text!r}", lambda: file.exists() and file.read_text() == text, LIMIT)

    def test_a_base_and_two_environments_reach_their_instances(self):
        node = self.start_node()
        self.environment["NESOI_NODE"] = node.url
        layout = recipe("guides/apply.md", "Environments", "git ls-files")
        files = FILES | {command.removeprefix("cat "): shown for command, shown in parse_session(layout)[1:]}
        files["nesoi.toml"] = recipe("guides/apply.md", "Environments", "[environments.prod]", {'"5m"': "0"})
        for name, text in files.items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text(text)
        self.shell("git init --quiet; git config user.name Test; git config user.email test@localhost;"
                   "git add base staging production nesoi.toml; git commit -q -m Start")
        self.session(layout)
        production, = self.session(recipe("guides/apply.md", "Environments", "--print"))
        self.session(recipe("guides/apply.md", "Environments", "nesoi apply"))
        for prefix in "staging-", "prod-":
            self.start_instance(f"{prefix}shop", f"cat {prefix}shop.yml", "--app", f"{prefix}shop={prefix}shop.yml")
            self.start_instance(f"{prefix}mailer", 'echo "$SMTP_HOST:$SMTP_PORT ${DRY_RUN-unset}"',
                                "--app", f"{prefix}mailer", "--env", "")
        first = {"staging-shop": files["base/shop.yaml"].replace("8080", "9090"), "prod-shop": production,
                 "staging-mailer": "localhost:25 true\n", "prod-mailer": "mail1:25 unset\n"}
        self.await_seen(first)
        eventually("all instances can try a change",
                   lambda: all("using" in node.get(f"/srv/{name}").get("one", {}) for name in first), LIMIT)

        self.shell("sed -i 's/size: 5/size: 20/; s/=25/=587/' base/*; git commit -q -a -m 'Larger pool, other port'")
        second = {name: text.replace("size: 5", "size: 20").replace(":25", ":587") for name, text in first.items()}
        self.shell("nesoi apply base staging --prefix staging- --prune /app/staging- --strict")
        self.await_seen(first | {name: text for name, text in second.items() if name.startswith("staging-")})
        self.assertEqual(node.request("GET", "/app/prod-shop/config")[1].decode(), production)
        output = self.shell("nesoi apply --environment prod --prune /app/prod-")
        self.assertEqual(output.count("Promoted."), 2, output)
        self.await_seen(second)
        self.assertEqual(node.request("GET", "/app/prod-mailer/config")[1],
                         b"# Outgoing mail\nexport SMTP_HOST=mail1\nSMTP_PORT=587\n")

        self.shell("nesoi undo /app/prod-shop")
        self.await_seen(second | {"prod-shop": production})
        self.shell("nesoi set /app/prod-shop spring.datasource.hikari.maximum-pool-size=20")
        self.await_seen(second)
        self.assertEqual(self.shell("nesoi diff base production --prefix prod-"), "")

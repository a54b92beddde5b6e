# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Each command line that the client of a release accepts still works, and has the same exit code."""

import json
import re
import shlex

from support.namespaces.node import LOOPBACK, PORT, Node
from support.namespaces.workload import application, host

from .contents import instance
from .releases import Build, ReleaseTest, for_each_release, run

RUN = "run --app shop={folder}/run.json --srv run/one --endpoint http=http://:80/"
WRITE = "--reason why --copies 1"
STEPS = "--bake 600 --timeout 600"
LIMITS = "--max-unavailable 1 --tolerate 1 --metric up --metric-limit 1 --metric-name errors"
UNTESTED = f"--steps 1 --label canary {STEPS} {LIMITS} --allow-untested"  # for an application without instances
EMERGENCY = "--emergency --reason why"
WAVES = "--waves canary --wave-steps 1 --tolerate-sites 0 --allow-untested --no-wait --urgent --reason why"
ISSUER = "--issuer https://127.0.0.1:1 --issuer-ca {folder}/ca.pem"
# Exit codes and arguments, in the order of their use. A release skips the lines with a command or option that it lacks.
LINES = [
    (0, "--help"), (0, "-h"), (0, "--help-all"), (0, "--version"), (0, "get --help"),
    (0, "--node {node} --token-file {token} --ca {folder}/ca.pem --json members"),
    (0, "members --node http://127.0.0.1:1 --node {node} --token-file {token} --ca {folder}/ca.pem --json"),
    (2, ""), (2, "no-such-command"), (2, "get"), (2, "get /app --no-such-option"), (2, "put /app/a {folder}/none"),
    (3, "get /app --node http://127.0.0.1:1"), (1, "get /app/none"), (1, "put /app/other {folder}/shop.json"),
    (0, "put /app/shop {folder}/shop.json"),
    (0, f"put /app/mail/config {{folder}}/config/mail.yaml --format yaml {WRITE}"),
    (0, "get /app/shop --label a --label b --host one"),
    (0, f"{RUN} --env SHOP_ --on-change HUP --splay 0.1 --label a --attribute zone=1 --check tcp://127.0.0.1:{PORT} "
        "--ttl 5 --drain 0 -- true"),
    (0, f"{RUN} --on-change restart --template {{folder}}/template={{folder}}/rendered --verify true "
        "--verify-timeout 5 --elect --role-file {folder}/role --on-role USR1 -- true"),
    (0, "run --app shop --env '' --verify shop=true -- true"),
    (7, "run --srv run -- sh -c 'exit 7'"), (127, "run --srv run -- {folder}/none"),
    (0, "render {folder}/template --label a --host one"),
    (0, f"edit /app/mail --format yaml {WRITE}"), (0, "edit /app/draft --resume {draft}"),
    (0, f"set /app/shop count=5 --show-secrets {WRITE}"),
    (0, "history /app/shop --diff --limit 5 --show-secrets"),
    (0, "undo /app/shop --dry-run"), (0, f"undo /app/shop --show-secrets {WRITE}"),
    (0, f"disable /srv/web/one {WRITE}"), (0, f"enable /srv/web/one {WRITE}"),
    (0, f"rollout /app/tried {{folder}}/config/mail.yaml --format yaml --steps 1,100% {STEPS} --no-wait --reason why "
        "--show-secrets"),
    (0, "rollout /app/tried --abort --no-wait"), (1, "rollout /app/tried --promote"),
    (0, "rollout /app/tried {folder}/config/mail.yaml --format yaml --label canary --no-wait"),
    (0, "rollout /app/tried --promote"),
    (1, "diff {folder}/config --prune /app/mail --show-secrets"),
    (0, f"apply {{folder}}/config --prune /app/mail --show-secrets {WRITE}"),
    (0, f"apply {{folder}}/config --rollout --steps 1 --label canary {STEPS}"), (0, "diff {folder}/config"),
    (0, "export /app /srv"), (0, "import {folder}/export.json --dry-run"),
    (0, f"import {{folder}}/export.json {WRITE}"), (0, "import {folder}/consul.json --partial --replace"),
    (0, "restore {folder}/backup.db /app/shop --dry-run"), (0, f"restore {{folder}}/backup.db --prune --yes {WRITE}"),
    (0, "delete /app/shop"), (1, "delete /app/shop"), (0, f"delete /srv/web/one {WRITE}"), (2, "watch"),
    (0, "help get"), (0, "completion bash"), (0, "whoami"), (0, "status /tokens"), (0, "rollouts --limit 5"),
    (0, "members --ids"), (1, "members --remove 0000000000000001"),
    (0, "context set prod --node {node} --token-file {token}"), (0, "context use prod"), (0, "context list"),
    (0, "--context prod members"), (1, f"login --context prod {ISSUER} --client-id nesoi --scope openid"),
    (0, "context use --none"), (0, "context delete prod"),
    (0, f"put /app/shop {{folder}}/shop.json {EMERGENCY}"), (0, f"set /app/shop count=3 {EMERGENCY}"),
    (0, f"edit /app/shop {EMERGENCY}"), (0, f"undo /app/shop {EMERGENCY}"),
    (0, "run --app shop={folder}/run.json --srv run/one --on-change HUP --check-command true --check-proves-reload "
        "--fallback 5 --spread --verify-in-place true -- true"),
    (0, "render {folder}/template --show-secrets"),
    (0, "history /app/shop --key count --by admin --since 1h --until 2100-01-01 --no-hosts"),
    (0, f"set /app/shop count=4 --rollout {UNTESTED}"), (0, f"edit /app/shop --rollout {UNTESTED}"),
    (0, f"undo /app/shop --rollout {UNTESTED}"),
    (0, f"restore {{folder}}/backup.db /app/shop --yes --show-secrets --rollout {UNTESTED}"),
    (0, f"restore {{folder}}/backup.db /app/shop --yes --ignore-lost-secrets {EMERGENCY}"),
    (0, f"rollout /app/shop {{folder}}/config/mail.yaml --format yaml {UNTESTED}"),
    (0, f"apply {{folder}}/config --prefix prod- --strict {EMERGENCY}"),
    (0, f"apply {{folder}}/config --prefix prod- --rollout {UNTESTED}"),
    (0, "diff {folder}/config --prefix prod- --strict"), (0, "diff {folder}/config --print mail"),
    (0, f"import {{folder}}/export.json {EMERGENCY}"), (0, f"delete /app/new {EMERGENCY}"),
    (0, f"secret put db {WRITE}"), (0, "secret get db"), (0, "secret list db"), (0, "secret keys"),
    (0, f"secret rotate db {UNTESTED} --no-wait {WRITE}"), (0, f"secret rotate db --to latest {EMERGENCY}"),
    (0, "secret reencrypt --copies 1"), (1, f"secret destroy db 0123456789abcdef --force {WRITE}"),
    (0, "token create web --preset instance --app shop --srv shop/one --elect --discover db --expires 90d --quota 10M "
        f"{WRITE}"),
    (0, f"token create ops --allow /=write {ISSUER} --audience nesoi --claim a=b --subject-claim email --dry-run"),
    (0, "token create ops --allow /=write --issuer https://127.0.0.1:1 --claim a=b --jwks {folder}/jwks --dry-run"),
    (0, "token list"), (0, f"token rotate web --overlap 60 {WRITE}"), (0, f"token revoke web --yes {WRITE}"),
    (0, "rollout /app/tried {folder}/shop.json --format json --tolerate 0 --no-wait"),
    (0, "rollout /app/tried --abort --now --no-wait"),
    (0, f"rollout /app/shop {{folder}}/shop.json --format json {EMERGENCY} --copies 1"),
    (0, "policy set prod --covers /app/tried --approvals 1 --min-bake 1 --max-first-step 1 --max-unavailable 1 "
        f"--max-tolerate 1 --metric up --metric-limit 1 --metric-name errors --approver admin --emergency-by admin "
        f"{WRITE}"),
    (0, "policy list"), (0, "policy show prod"),
    (0, "rollout /app/tried {folder}/shop.json --format json --tolerate 0 --no-wait"),
    (1, f"approve /app/tried --yes --proposal 0123456789abcdef --show-secrets {WRITE}"),
    (0, f"reject /app/tried {WRITE}"), (0, f"policy delete prod {WRITE}"),
    (0, "--context-file {folder}/admin.context members"), (0, "context import file {folder}/admin.context"),
    (0, "--token-command 'cat {token}' --token-name admin whoami"),
    (1, f"login --context file {ISSUER} --client-secret-file {{token}}"),
    (0, "run --config {folder}/run.conf --dry-run"), (0, f"{RUN} --restart true --dry-run"),
    (0, f"{RUN} --reload true --reload-timeout 5 -- true"), (0, "acknowledge /app/shop --reason why"),
    (0, "set /app/shop --for eu count=3"), (0, "set /app/shop --for eu --reset"),
    (0, f"set /app/shop count=6 --rollout {WAVES}"), (0, f"edit /app/shop --rollout {WAVES}"),
    (0, f"undo /app/shop --rollout {WAVES}"), (0, f"restore {{folder}}/backup.db /app/shop --yes --rollout {WAVES}"),
    (0, f"rollout /app/shop {{folder}}/config/mail.yaml --format yaml --retry {WAVES}"),
    (1, "diff --environment test --prune /app/test- --prune-unused-only"),
    (0, f"apply --environment test --prune /app/test- --prune-unused-only --replace --retry {WAVES}"),
    (0, "secret put db --exact"), (0, f"secret rotate db --exact {WAVES}"),
    (0, "token create shop --preset instance --app shop --srv shop --with-secrets --as-context"),
    (0, f"token set shop --allow /app/mail=read --remove /app/shop {WRITE}"), (0, "token rotate shop --as-context"),
    (0, "policy set sites --preset production --covers /app/prod-* --waves eu,us --wave-steps 1 --forbid-untested"),
    (0, "policy set sites --allow-untested --no-auto-revert"), (0, "policy set sites --auto-revert"),
    (0, "policy set keep --covers /srv/tried --floor 100%"), (0, "disable /srv/tried/one --force"),
    # Rollouts of /app/shop may still be running, so these lines have their own applications.
    (0, "put /app/source/config {folder}/config/mail.yaml --format yaml"),
    (0, f"copy /app/source /app/copy {WRITE}"), (1, "copy /app/source /app/copy"),
    (0, f"copy /app/source /app/other --dry-run {EMERGENCY}"), (0, "set /app/copy count=7 --dry-run"),
    (0, "search count /app --case-sensitive --show-secrets"), (1, "search nowhere"),
    (0, "put /app/copy/config {folder}/template --format text --dry-run --show-secrets"),
    (0, "rollout /app/copy {folder}/shop.json --format json --allow-untested --dry-run"),
    (1, "instances /srv/tried"), (0, "instances /app/copy --diff --show-secrets"),
    (0, f"{RUN} --in-place -- true"), (0, "delete /srv/run --expired"), (0, "token set shop --expires 30d"),
    (0, "policy set keep --restart-budget 25%"),
    (0, f"hook add /app/copy mine http://127.0.0.1:1/ --secret-file {{token}} {WRITE}"),
    (0, "hook add /srv/run mine http://127.0.0.1:1/ --refreshes"), (0, "hook list"), (1, "hook test /app/copy mine"),
    (0, f"hook delete /app/copy mine {WRITE}"),
    (0, "voters list"), (1, "voters set"), (1, "voters set --force"), (0, "voters unset --force"),
    (2, "secret"), (2, "policy"), (2, "token"), (2, "context"), (2, "hook"), (2, "voters")]
FILES = {"shop.json": json.dumps(application("shop", 2)), "config/mail.yaml": "count: 2\n",
         "template": "{{app/shop/count}}", "run.conf": "# beside a service\napp = shop=run.json\nreload = true\n",
         "nesoi.toml": '[environments.test]\nfolders = ["config"]\nprefix = "test-"\nsteps = [1]\nbake = "5m"\n',
         "jwks": json.dumps({"keys": [{"kty": "RSA", "e": "AQAB", "n": "_" * 341 + "w"}]}),
         "export.json": json.dumps({"nesoi_export": 1, "resources": {"/app/new": application("new", 1)}}),
         "consul.json": json.dumps([{"key": "consul/count", "flags": 0, "value": "MQ=="}])}
# New forms of older commands, which have no option of their own. The key is the level of the first release with them.
FORMS = {4: [(0, "get /app/copy count"), (1, "get /app/copy none"), (0, "diff /app/source /app/copy"),
             (0, "set /app/copy count=8"), (1, "diff /app/copy {folder}/config/mail.yaml"),
             (1, "diff /app/copy/history/previous /app/copy"),
             (0, f"--node {LOOPBACK}:{PORT} members"), (0, "acknowledge /cluster --reason why")]}


def list_options(release: Build, command: str = "") -> dict[str, set[str]]:
    """Returns the options in the help of a command and of those below it. Those of all commands have the key ""."""
    text = run(release.nesoi, *command.split(), "--help").stdout
    options = {command: set(re.findall(r"^  (?:-\w, )?(--[\w-]+)", text, re.MULTILINE))}
    if not command or "\nCommands:\n" in text:
        for name in re.findall(r"^  ([a-z]+)  ", text, re.MULTILINE):
            options |= list_options(release, f"{command} {name}".strip())
    return options


def split_line(line: str) -> tuple[str, set[str]]:
    """Returns the command, or "" if the line begins with an option, and the options."""
    line = line.split(" -- ")[0]
    command = re.match(r"((context|hook|policy|secret|token|voters) )?[a-z]*(?= |$)|", line)[0]
    return command, set(re.findall(r"--(?!no-such)[a-z][\w-]*", line))


class CommandLines(ReleaseTest):
    @for_each_release(lambda release: release.has_client)
    def test_an_old_client_on_a_present_node(self, release: Build):
        self._run_lines(release, release, self.present)

    @for_each_release(lambda release: release.has_client)
    def test_the_present_client_on_an_old_node(self, release: Build):
        self._run_lines(release, self.present, release)

    @for_each_release(lambda release: release.has_client)
    def test_the_present_client_on_a_present_node(self, release: Build):
        self._run_lines(release, self.present, self.present)

    def _choose_lines(self, release: Build) -> list[tuple[int, str]]:
        """Returns the lines that the release knows, which must have all of its commands and options."""
        known = list_options(release)
        unused = {(command, option) for command, options in known.items() for option in ("", *options)
                  if not command or option not in known[""]}
        lines = []
        for exit_code, line in LINES:
            command, options = split_line(line)
            if command in known and options <= known[command] | known[""]:
                lines.append((exit_code, line))
                unused -= {(command, option) for option in ("", *options)}
        self.assertEqual(unused, set(), "Add these to LINES.")
        return lines + [line for level, forms in FORMS.items() if release.level >= level for line in forms]

    def _run_lines(self, release: Build, client: Build, nodes: Build) -> None:
        with self.cluster(nodes, 1, has_key=True, has_secrets=release.has_secrets) as cluster:
            [node] = cluster.nodes
            self._prepare(nodes, node)
            values = {"folder": self.folder, "node": f"http://{LOOPBACK}:{PORT}", "token": self.folder / "token"}
            variables = {"NESOI_TOKEN_FILE": str(values["token"]), "EDITOR": "sed -i s/count/amount/",
                         "TMPDIR": str(self.folder), "XDG_CONFIG_HOME": str(self.folder)}
            if release.level >= 1:
                values["draft"] = self._keep_draft(release, node, variables)
            for exit_code, line in self._choose_lines(release):
                arguments = [word.format(**values) for word in shlex.split(line)]
                result = run(*node.host.command("env", "-C", str(self.folder), str(client.nesoi), *arguments),
                             text="a secret", variables=variables)
                with self.subTest(line):
                    self.assertEqual(result.returncode, exit_code, f"nesoi {line}: {result.stderr}")

    def _keep_draft(self, release: Build, node: Node, variables: dict[str, str]) -> str:
        """Returns the file in which `nesoi edit` of the release has kept a text, because a schema refused it."""
        node.put("/app/draft", application("draft", 1))
        node.put("/app/draft/schema", {"required": ["count"]})
        refused = run(*node.host.command(str(release.nesoi), "edit", "/app/draft"), variables=variables)
        node.delete("/app/draft/schema")
        return re.search(r"--resume '(.+)'", refused.stderr)[1]

    def _prepare(self, build: Build, node: Node) -> None:
        (self.folder / "config").mkdir()
        context = {"nesoi_context": 1, "nodes": [f"http://{LOOPBACK}:{PORT}"], "token": node.token}
        for name, text in (FILES | {"token": node.token, "admin.context": json.dumps(context)}).items():
            (self.folder / name).write_text(text)
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj",
            "/CN=nesoi", "-keyout", self.folder / "ca.key", "-out", self.folder / "ca.pem").check_returncode()
        node.put("/app/shop", application("shop", 1))
        node.put("/srv/web/one", host("one", 1))
        version = json.loads(node.put("/app/tried", application("tried", 1)))["updated_at"]
        node.put("/srv/tried/one", instance("tried", version) | {"labels": ["canary"]})
        self.assertEqual(node.stop(), 0)
        node.copy_data_file(self.folder / "backup.db")
        self.restart(build, node)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Completion: what nesoi offers, and what the Tab key does with it in real shells."""

import http.server
import json
import os
import socket
import subprocess
import threading
from collections.abc import Callable

from support.client.screen import Screen
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, ClientTest, Node, free_port


class CompletionTest(ClientTest):
    def expect(self, complete: Callable[[], object], expected: object) -> None:
        """Completion gives up on a slow node, so a busy machine may need several attempts."""
        results = []

        def is_expected():
            results.append(complete())
            return results[-1] == expected
        try:
            eventually("the result is as expected", is_expected, LIMIT)
        finally:
            self.assertEqual(results[-1:], [expected])

    def start_filled_node(self) -> Node:
        node = self.start_node()
        for name in ("shop", "mail-in", "mail-out"):
            node.put(f"/app/{name}", {"config": {}})
        node.put("/srv/shop/web1", {"endpoints": {}})
        return node

    @staticmethod
    def add_applications(node: Node, count: int) -> None:
        names = [f"many{number:05}" for number in range(count)]
        resources = {f"/app/{name}": {"name": name, "config": {}} for name in names}
        export = node.get("/export") | {"resources": resources}
        assert node.request("POST", "/import", export)[0] == 200


class Offers(CompletionTest):
    def offers(self, *words: object, index: int = 0, **options) -> list[str]:
        """Returns the output without descriptions. By default, the last word is completed."""
        result = self.call(None, "__complete", index or len(words), "--", "nesoi", *words, **options)
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        return [line.partition("\t")[0] for line in result.stdout.splitlines()]

    def test_commands_options_and_values_come_from_the_table(self):
        for words, expected in [
            (["re"], ["words", "render", "reject", "restore"]),
            (["_"], ["words"]),
            (["--node", "get", "he"], ["words", "help"]),
            (["help", "ro"], ["words", "rollout", "rollouts"]),
            (["token", "r"], ["words", "rotate", "revoke"]),
            (["help", "token", "c"], ["words", "create"]),
            (["token", "create", "a", "--preset", "i"], ["words", "instance"]),
            (["--v"], ["words", "--version"]),
            (["history", "--"], ["words", "--help", "--node", "--token-file", "--token-command", "--token-name", "--ca",
                                 "--context", "--context-file", "--wait-ready",
                                 "--json", "--diff", "--limit", "--show-secrets",
                                 "--key", "--by", "--since", "--until", "--no-hosts"]),
            (["put", "--format", "t"], ["words", "toml", "text"]),
            (["put", "--format=y"], ["words", "--format=yaml"]),
            (["put", "--reason", ""], ["words"]),
            (["put", "--reason", "a b", "--json", "/app/shop", ""], ["files"]),
            (["run", "--app", "shop=/et"], ["files"]),
            (["apply", ""], ["folders"]),
            (["run", "--elect", "--", "ls", "-"], ["program 4"]),
            (["put", "--", "/app/shop", "-"], ["files"]),
            (["search", "--", "--"], ["words"]),
        ]:
            with self.subTest(words=words):
                self.expect(lambda: self.offers(*words), expected)

    def test_paths_come_from_the_cluster_and_fit_the_command(self):
        node = self.start_filled_node()
        for words, expected in [
            (["get", "/app/"], ["/app/mail-in", "/app/mail-out", "/app/shop"]),
            (["get", "/app/s"], ["/app/shop", "/app/shop/"]),
            (["get", "/app/shop/c"], ["/app/shop/config"]),
            (["get", "/app/x"], []),
            (["rollout", "/app/s"], ["/app/shop"]),
            (["disable", ""], ["/srv/"]),
            (["disable", "/srv/"], ["/srv/shop/"]),
            (["disable", "/srv/shop/"], ["/srv/shop/web1"]),
            (["export", "/srv", "/app/mail-o"], ["/app/mail-out"]),
            (["run", "--app", "m"], ["mail-in", "mail-out"]),
            (["run", "--srv=shop/"], ["--srv=shop/web1"]),
        ]:
            with self.subTest(words=words):
                self.expect(lambda: self.offers(*words, environment={"NESOI_NODE": node.url})[1:], expected)

    def test_options_on_the_line_replace_the_environment(self):
        node, other = self.start_filled_node(), {"NESOI_NODE": self.start_node().url}
        found, both = ["words", "/app/shop"], f"http://127.0.0.1:{free_port()},{node.url}"
        self.expect(lambda: self.offers("set", "/app/s", environment=other), ["words"])
        self.expect(lambda: self.offers("--node", node.url, "set", "/app/s", environment=other), found)
        self.expect(lambda: self.offers("set", "/app/s", f"--node={node.url}", index=2, environment=other), found)
        self.expect(lambda: self.offers("set", "--node", both, "/app/s"), found)

    def test_the_token_comes_only_from_a_regular_file(self):
        key, pipe = self.folder / "key", self.folder / "pipe"
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True, capture_output=True)
        node = self.start_node("--cluster-key-file", key)
        node.token = subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"],
                                             text=True).strip()
        node.put("/tokens/deploy", {"allow": {"/app/*": "read"}})
        (self.folder / "token").write_text(node.token)
        os.mkfifo(pipe)
        environment = {"NESOI_NODE": node.url, "HOME": str(self.folder)}
        self.expect(lambda: self.offers("get", "--token-file", "~/token", "/tokens/d", environment=environment),
                    ["words", "/tokens/deploy"])
        for file, expected in [(self.folder / "token", ["/tokens/deploy"]), ("", []), ("-", []), (pipe, [])]:
            self.expect(lambda: self.offers("get", "/tokens/d", text=node.token,
                                            environment=environment | {"NESOI_TOKEN_FILE": str(file)})[1:], expected)

    def test_a_node_that_never_responds_is_passed_over(self):
        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        url = f"http://127.0.0.1:{silent.getsockname()[1]}"
        self.expect(lambda: self.offers("--node", url, "set", "/app/"), ["words"])
        both = f"{url},{self.start_filled_node().url}"
        self.expect(lambda: self.offers("--node", both, "set", "/app/s"), ["words", "/app/shop"])

    def test_a_long_list_is_cut_and_has_no_false_common_beginning(self):
        node = self.start_filled_node()
        self.add_applications(node, 1000)
        self.expect(lambda: self.offers("--node", node.url, "set", "/app/man")[1:],
                    [f"/app/many{number:05}" for number in range(200)] + ["/app/man"])
        self.expect(lambda: self.offers("--node", node.url, "set", "/app/many00999"), ["words", "/app/many00999"])

    def test_only_valid_names_are_offered(self):
        body = json.dumps({name: {} for name in ("a b", "a$HOME", "a*", "a\nfiles", "a\x1b[0m", "a/b", "ab")}).encode()

        class NoNode(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: application/json\r\nCache-Control: no-cache\r\n\r\n"
                                 + body)
        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), NoNode))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        self.expect(lambda: self.offers("--node", f"http://127.0.0.1:{server.server_port}", "set", "/app/"),
                    ["words", "/app/ab"])


class ShellCompletion:
    """Types into an interactive shell that finds the script as it finds that of the package."""

    shell: list[str]
    script: str  # Below the folder of the test
    setup: str  # Makes Ctrl+T write the line to a file, and clear it.

    def setUp(self):
        super().setUp()
        script = self.folder / self.script
        script.parent.mkdir(parents=True)
        script.write_text(self.call(None, "completion", self.shell[0]).stdout)
        (self.folder / "setup").write_text(self.setup)
        (self.folder / "my file.yml").touch()
        (self.folder / "conf.txt").touch()
        (self.folder / "configs").mkdir()
        (self.folder / "fish/generated_completions").mkdir(parents=True)  # Or else fish reads all manual pages.
        self.node = self.start_filled_node()
        self.screen = Screen(self, "env", "--chdir", self.folder, f"PATH={self.nesoi.parent}:{os.environ['PATH']}",
                             f"HOME={self.folder}", f"XDG_DATA_HOME={self.folder}", f"XDG_CONFIG_HOME={self.folder}",
                             f"XDG_CACHE_HOME={self.folder}", "TERM=dumb", "HISTFILE=", f"NESOI_NODE={self.node.url}",
                             *self.shell)
        self.screen.type("source ./setup; printf 'is %s\\n' ready\n")
        self.screen.await_text("is ready")

    def line_after(self, keys: str) -> str:
        file = self.folder / "line"
        file.unlink(missing_ok=True)
        self.screen.type(keys + "\x14")

        def is_written():
            self.screen.text()  # A full terminal would block the shell.
            return file.exists() and file.read_text().endswith("\n")
        eventually(f"the shell has got {keys!r}", is_written, LIMIT)
        return file.read_text()[:-1]

    def test_the_tab_key_completes_each_kind_of_word(self):
        unused = f"http://127.0.0.1:{free_port()}"
        for keys, expected in [
            ("nesoi histo\t", "nesoi history "),
            ("nesoi run --on-c\tres\t", "nesoi run --on-change restart "),
            ("nesoi put --format=y\t", "nesoi put --format=yaml "),
            ("nesoi disable \t\t\t", "nesoi disable /srv/shop/web1 "),
            ("nesoi set /app/m\t", "nesoi set /app/mail-"),
            ("nesoi get /app/shop/c\t", "nesoi get /app/shop/config "),
            ("nesoi set --reason 'a b' /app/s\t", "nesoi set --reason 'a b' /app/shop "),
            (f"nesoi --node={self.node.url} set /app/s\t", f"nesoi --node={self.node.url} set /app/shop "),
            (f"nesoi --node {unused} set /app/s\t", f"nesoi --node {unused} set /app/s"),
            ("nesoi set /app/m --json" + "\x02" * 7 + "\t", "nesoi set /app/mail- --json"),
            ("nesoi put /app/shop/config my\t", "nesoi put /app/shop/config my\\ file.yml "),
            ("nesoi run --app shop=conf.\t", "nesoi run --app shop=conf.txt "),
            ("nesoi --ca=conf.\t", "nesoi --ca=conf.txt "),
            ("nesoi apply con\t", "nesoi apply configs/"),
            ("nesoi run --app a=b -- nesoi memb\t", "nesoi run --app a=b -- nesoi members "),
        ]:
            with self.subTest(keys=keys):
                self.expect(lambda: self.line_after(keys), expected)
        self.assertNotIn("nesoi:", self.screen.text())


@needs("bash-completion")
class BashCompletion(ShellCompletion, CompletionTest):
    shell = ["bash", "--norc"]
    script = "bash-completion/completions/nesoi"
    setup = """source /usr/share/bash-completion/bash_completion
        bind -x '"\\C-t": printf "%s\\n" "$READLINE_LINE" >line; READLINE_LINE='
        """


@needs("zsh")
class ZshCompletion(ShellCompletion, CompletionTest):
    shell = ["zsh", "--no-rcs"]
    script = "functions/_nesoi"
    setup = """fpath=(~/functions $fpath); autoload compinit; compinit -u -D
        keep() { print -r -- "$BUFFER" >line; BUFFER= }
        zle -N keep; bindkey -e; bindkey '^T' keep
        """


@needs("fish", "git")
class FishCompletion(ShellCompletion, CompletionTest):
    shell = ["fish", "--private"]
    script = "fish/completions/nesoi.fish"
    setup = """set fish_autosuggestion_enabled 0
        bind \\ct 'commandline >line; commandline ""'
        """

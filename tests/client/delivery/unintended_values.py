# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A wrong file name or a failed pipe destroys no configuration, and variables and templates get what was meant."""

import json
import subprocess

from support.client.running import SHOP, RunTest, put_file
from support.patience import eventually
from support.processes import clean_environment

from .templates import add_host

CONFIG = f"{SHOP}/config"
WRITES = (f"put {CONFIG}", f"rollout {SHOP} --allow-untested")


class Slips(RunTest):
    def stored(self) -> tuple[str, object]:
        application = self.node.get(SHOP)
        return application["config_file"]["format"], application["config"]

    def test_an_unknown_extension_keeps_the_format_if_the_file_is_valid_in_it(self):
        for command in WRITES:
            for name, text, expected, warning in [
                ("web.env.new", "A=2\n", ("env", {"A": "2"}), ""),
                ("web.txt", "A=2\n", ("text", "A=2\n"), ""),
                ("web.conf", "\ngzip on;\n", ("text", "\ngzip on;\n"), "web.conf is not valid env in line 2"),
            ]:
                with self.subTest(command=command, name=name):
                    put_file(self.node, b"A=1\n", "env")
                    (self.folder / name).write_text(text)
                    log = self.shell(f"nesoi {command} {name}").stderr
                    self.assertEqual((self.stored(), "loses its keys" in log), (expected, bool(warning)))
                    self.assertIn(warning, log)
        put_file(self.node, b"a: 1\n", "yaml")
        self.assertIn("loses its keys", self.shell("nesoi put /app/shop/config web.conf").stderr)
        self.assertEqual(self.stored(), ("text", "\ngzip on;\n"))  # YAML would fold it into one line.
        self.shell("nesoi put /app/new/config web.env.new")
        self.assertEqual(self.node.get("/app/new")["config"], "A=2\n")

    def test_an_empty_input_replaces_no_content_but_an_empty_file_does(self):
        for command in WRITES:
            put_file(self.node, b"A=1\n", "env")
            for line in ("false | nesoi {} -", "echo | nesoi {} - --format text", "nesoi {} <(false)"):
                self.assertIn("the input is empty", self.shell(line.format(command), 1).stderr)
            self.assertEqual(self.stored(), ("env", {"A": "1"}))
            self.shell(f"nesoi {command} /dev/null && nesoi {command} -")
            self.assertEqual(self.stored(), ("env", {}))
        self.shell("nesoi put /app/new/config --format env")

    def variables(self, options: str = "--app shop") -> tuple[dict[str, str], str]:
        result = self.shell(f"nesoi run {options} --env S_ -- env")
        return dict(line[2:].split("=", 1) for line in result.stdout.splitlines() if line[:2] == "S_"), result.stderr

    def test_variables_keep_zeros_and_signs_also_without_a_node(self):
        put_file(self.node, b"a = +1_000\nb = 0o17", "toml")
        self.assertEqual(self.variables()[0], {"A": "+1000", "B": "15"})
        put_file(self.node, b"{a: 012345678901, b: +4930123, c: -007, d: 0x1F, e: .5, f: 00, g: !!float 01.50}", "yaml")
        expected = {"A": "012345678901", "B": "+4930123", "C": "-007", "D": "31", "E": "0.5", "F": "00", "G": "01.50"}
        self.assertEqual(self.variables("--app shop=file")[0], expected)
        self.node.kill()
        self.assertEqual(self.variables("--app shop=file")[0], expected)

    def test_a_new_leading_zero_restarts_the_program(self):
        put_file(self.node, b"a: 12", "yaml")
        client = self.start("nesoi run --app shop --env S_ --on-change restart -- sh -c 'echo =$S_A; exec sleep 600'")
        client.await_output("=12")
        put_file(self.node, b"a: 012", "yaml")
        client.await_output("=012")
        client.stop()

    def test_nested_json_replaces_no_other_variable(self):
        self.node.put(SHOP, {"config": {"a_b": "top", "a": {"b": 1, "c": 2, "d": 3, "e": 4}}})
        self.node.put("/app/prod", {"config": {"a": {"b": 5, "d": 6}, "a_e": "later"}})
        self.environment["S_A_C"] = "inherited"
        variables, log = self.variables("--app shop --app prod")
        self.assertEqual(variables, {"A_B": "top", "A_C": "inherited", "A_D": "6", "A_E": "later"})
        self.assertIn(f'"a.b" of {SHOP}: "a_b" makes a variable with the same name', log)
        self.assertIn(f'"a.c" of {SHOP}: a nested key of JSON does not replace the inherited', log)

    def test_what_is_left_out_is_logged_once(self):
        put_file(self.node, b"db: {hosts: [s3cret]}\npassword: !s3cret\n", "yaml")
        log = self.variables("--app shop --verify true")[1]
        self.assertEqual([log.count(f'"{key}" of {SHOP}') for key in ("db.hosts", "password")], [1, 1], log)
        self.assertNotIn("s3cret", log)
        put_file(self.node, b"URL=pg://${HOST}/x\nA='${B}'\n", "env")
        self.assertIn("does not expand ${NAME} in URL.", self.variables()[1])

    def render(self, template: str, code: int = 0) -> subprocess.CompletedProcess:
        (self.folder / "in").write_text(template)
        return self.shell("nesoi render in", code)

    def test_false_is_false_in_formats_that_have_only_strings(self):
        template = "{{#app/shop}}{{#a}}on{{/a}}{{^a}}off{{/a}} {{a}}{{/app/shop}}"
        for format_name, text, expected in [("env", b"a=false", "off false"), ("ini", b"a = False", "off False"),
                                            ("properties", b"a=true", "on true"), ("yaml", b"a: 'false'", "on false")]:
            put_file(self.node, text, format_name)
            self.assertEqual(self.render(template).stdout, expected)

    def test_a_template_lists_services_and_their_hosts(self):
        self.assertEqual(self.render("{{^srv}}none{{/srv}}").stdout, "none")
        for service, host, port in (("web-b", "x", 1), ("web-a", "y", 2), ("web-a", "z", 3), ("db", "x", 4)):
            add_host(self.node, host, f"127.0.0.1:{port}", service)
        self.node.put(SHOP, {"config": {"srv": "a key"}})
        for template, expected in {
            "{{#srv}}{{name}}{{^last}},{{/last}}{{/srv}} {{#app/shop}}{{srv}}{{/app/shop}}": "db,web-a,web-b a key",
            "{{#srv/web-*}}{{#hosts:http?ip}}{{service}}/{{name}}:{{port}} {{/hosts:http?ip}}{{/srv/web-*}}":
                "web-a/y:2 web-a/z:3 web-b/x:1 ",
            "{{#srv}}{{^hosts?master}}{{index}}{{/hosts?master}}{{/srv}}": "012",
        }.items():
            self.assertEqual(self.render(template).stdout, expected)
        self.assertIn("A service has name", self.render("{{#srv}}{{port}}{{/srv}}", 2).stderr)
        self.render("{{#srv}}{{/srv}}")
        own = self.shell("nesoi run --template in=out --srv db --on-change restart -- true", 2)
        self.assertIn("lists the service of --srv", own.stderr)

    def test_a_template_follows_services_that_come_and_go(self):
        key = self.folder / "key"
        key.touch(0o600)
        key.write_text("A" * 43 + "=")
        node = self.new_node("--cluster-key-file", key)
        node.token = subprocess.run([self.nesoid, "--cluster-key-file", key, "--admin-token"], check=True, text=True,
                                    stdout=subprocess.PIPE, env=clean_environment()).stdout.strip()
        node.start()
        rules = {"/srv/a": "read", "/srv/b": "read", "/srv/partly/x": "read"}
        (self.folder / "token").write_text(node.put("/tokens/proxy", {"allow": rules})["token"])
        (self.folder / "in").write_text('[{{#srv}}{{#hosts}}"{{service}}/{{name}}",{{/hosts}}{{/srv}}0]')
        add_host(node, "x", service="a")
        client = self.start(f"nesoi --node {node.url} run --token-file token --template in=out -- sleep 600")

        def await_hosts(*hosts: str) -> None:
            out = self.folder / "out"
            eventually(f"the file has {hosts}", lambda: out.exists() and json.loads(out.read_text()) == [*hosts, 0])

        await_hosts("a/x")
        add_host(node, "x", service="partly")
        client.await_output("/srv/partly: The token needs read permission on all")
        add_host(node, "y", service="b")
        await_hosts("a/x", "b/y")
        node.request("DELETE", "/srv/a/x")
        await_hosts("b/y")
        client.stop()

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi render and nesoi run --template."""

import json
import subprocess
from pathlib import Path

from support.client.nodes import ChoiceTest, naming
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, MEMORY, Client, Node, clean_environment

SHOP = "/app/shop"
NAMES = "[{{#srv/shop}}\"{{name}}\"{{^last}},{{/last}}{{/srv/shop}}]"


def add_host(node: Node, name: str, endpoint: str = "127.0.0.1:1", service: str = "shop", **attributes) -> None:
    node.put(f"/srv/{service}/{name}", {"endpoints": {"http": endpoint}, **attributes})


@needs("long")
class Rendering(ChoiceTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_node()

    def render_bytes(self, template: bytes, *options: str) -> subprocess.CompletedProcess:
        return subprocess.run([self.nesoi, *naming(self.node), "render", "-", *options], input=template,
                              capture_output=True, timeout=LIMIT, env=clean_environment())

    def render(self, template: str, *options: str) -> str:
        result = self.render_bytes(template.encode(), *options)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout.decode()

    def assert_refused(self, template: str, code: int, message: str) -> None:
        result = self.render_bytes(template.encode())
        self.assertEqual((result.returncode, result.stdout), (code, b""), template[:100])
        self.assertIn(message, result.stderr.decode())

    def test_values_are_printed_as_they_were_written(self):
        self.call(self.node, "put", "/app/shop.eu", text="""{"name": "shop.eu", "config": {"ratio": 1.10,
            "off": false, "zero": 0, "empty": "", "html": "<a & \\"b\\">\\n{{ratio}}", "db.pool": {"max": 1e3},
            "ports": [80, 443], "users": [{"id": "a"}, {"id": "b", "zero": 7}]},
            "for": {"canary": {"ratio": 2.0}, "web1": {"off": true}}}""")
        for template, expected in {
            "{{app/shop.eu/ratio}} {{{app/shop.eu/db.pool.max}}} {{& app/shop.eu/off }}": "1.10 1e3 false",
            "{{app/shop.eu/html}}": '<a & "b">\n{{ratio}}',
            "{{#app/shop.eu/ports}}{{index}}={{.}}{{#last}}({{.}}){{/last}}{{^last}},{{/last}}{{/app/shop.eu/ports}}":
                "0=80,1=443(443)",
            "{{#app/shop.eu}}{{#users}}{{#first}}^{{/first}}{{id}}{{zero}}{{/users}}{{/app/shop.eu}}": "^a0b7",
            "{{#app/shop.eu}}{{#zero}}z{{/zero}}{{^empty}}e{{/empty}}{{^off}}o{{/off}}{{^no}}n{{/no}}{{/app/shop.eu}}":
                "zeon",
            "{{=<% %>=}}\n{{ $value }} <%app/shop.eu/zero%>": "{{ $value }} 0",
            "": "",
        }.items():
            self.assertEqual(self.render(template), expected)
        patched = self.render("{{app/shop.eu/ratio}} {{app/shop.eu/off}}", "--label", "canary", "--host", "web1")
        self.assertEqual(patched, "2.0 true")

    def test_only_lines_with_sections_and_comments_disappear(self):
        self.node.put(SHOP, {"config": {"on": True, "word": "é", "empty": "", "far": "€"}})
        template = ("{{! a\ncomment }}\n\tä \n\n \t\n  {{#app/shop/on}} \n\t{{app/shop/word}}\n  {{/app/shop/on}}\n"
                    "{{#app/shop/off}}\nno\n{{/app/shop/off}}\n{{app/shop/empty}}\nend")
        for encoding in ("utf-8", "utf-8-sig", "utf-16", "latin-1"):
            for end in ("\n", "\r\n", "\r"):
                self.assertEqual(self.render_bytes(template.replace("\n", end).encode(encoding)).stdout,
                                 "\tä \n\n \t\n\té\n\nend".replace("\n", end).encode(encoding))
        self.assertIn(b"Save the template as UTF-8", self.render_bytes(b"\xe4{{app/shop/far}}").stderr)

    def test_only_valid_endpoints_are_listed(self):
        valid = {"HTTP://10.0.0.7": "10.0.0.7 80 10.0.0.7 http ",
                 "https://a-b.example./x": "a-b.example. 443  https /x",
                 "[0:0::1]:081": "[::1] 81 ::1  ", "http://[::1]/a b;\n$?q": "[::1] 80 ::1 http /a%20b%3B%0A%24",
                 "jdbc:postgresql://user:secret@db:5432/x": "db 5432  jdbc:postgresql /x"}
        invalid = ["", "db", "tcp://db", "http://:80", "db:0", "db:65536", "db:-1", "db:+1", "db:", "db:1 ", "a b:1",
                   "a;:1", "a\n:1", "::1", "[::1", "[x]:1", "[::1%lo]:1", "127.1:1", "1.2.3.256:1", "unix:80",
                   "-a:1", "a..b:1", "1.2.3.4\0;:1", "ä:1", "a;b://db:1", "http://db/" + "x" * 1024]
        for number, endpoint in enumerate([*valid, *invalid]):
            add_host(self.node, f"web{number:02}", endpoint, "shop.eu")
        line = "{{address}} {{port}} {{#ip}}{{.}}{{/ip}} {{scheme}} {{path}}\n"
        self.assertEqual(self.render("{{#srv/shop.eu:http}}" + line + "{{/srv/shop.eu:http}}").splitlines(),
                         list(valid.values()))
        self.assertEqual(self.render("{{#srv/shop.eu:http?ip}}{{name}} {{/srv/shop.eu:http?ip}}"), "web00 web02 web03 ")

    def test_text_of_a_host_is_one_word_and_hides_no_checked_value(self):
        add_host(self.node, "web1", note="1;\n} \"#$ä", place={"zone": "a b", "address": "evil"},
                 labels=["x y", {}, "z"], address="evil", weight=0)
        template = ("{{#srv/shop:http}}{{attributes.note}} {{{attributes.place.zone}}} {{#labels}}<{{.}}>{{/labels}} "
                    "{{#attributes.weight}}{{.}}{{/attributes.weight}} "
                    "{{#attributes.place}}{{address}}{{/attributes.place}}"
                    "{{address}} {{endpoints.http.port}}{{/srv/shop:http}}")
        self.assertEqual(self.render(template), "1%3B%0A%7D%20%22%23%24%C3%A4 a%20b <x%20y><z> 0 127.0.0.1 1")

    def test_filters_choose_hosts(self):
        add_host(self.node, "b", master=True)
        add_host(self.node, "a", master=True, labels=["canary"])
        add_host(self.node, "c", labels=["canary"], master=False)
        for name, expected in {"shop": "a*bc", "shop?master": "a*", "shop?label=canary": "a*c", "none": "-",
                               "shop:http?ip&label=canary&master": "a*", "shop:ftp": "-"}.items():
            template = "{{#@}}{{name}}{{#master}}*{{/master}}{{/@}}{{^@}}-{{/@}}".replace("@", f"srv/{name}")
            self.assertEqual(self.render(template), expected)
        misspelt = self.render_bytes(b"{{#srv/shop?label=canray}}x{{/srv/shop?label=canray}}")
        self.assertIn(b"srv/shop?label=canray: The list is empty", misspelt.stderr)

    def test_mistakes_are_named_with_their_line_although_no_host_exists(self):
        for template, message in {
            "{{#srv/shop}}": 'Unclosed section "srv/shop"', "{{/srv/shop}}": "Unopened section",
            "{{a": "Unclosed tag", "{{": "Unclosed tag", "{{}}": "The tag has no name",
            "{{app/shop/a}\n{{b}}": "The tag has no name, or is not",
            "{{=x=}}": "Invalid set delimiter", "{{>other}}": "Partials",
            "{{#svr/shop}}{{/svr/shop}}": '"svr/shop" is unknown',
            "{{#srv/shop:http}}{{adress}}{{/srv/shop:http}}": '"adress" is unknown', "{{.}}": '"." is unknown',
            "{{#srv/shop}}{{port}}{{/srv/shop}}": '"port" is unknown',
            "{{^srv/shop}}{{name}}{{/srv/shop}}": '"name" is',
            "{{srv/shop?ip}}": '"srv/shop?ip" is', "{{srv/../tokens}}": '"srv/../tokens" is',
            "{{app/a b}}": '"app/a b" is',
            "{{#srv/a}}" * 4000 + "{{/srv/a}}" * 4000: "More than 32",
        }.items():
            self.assert_refused("a\r\nb\n" + template, 2, f"-:3: {message}")
        self.assert_refused("{{#a}}" * 40_000, 2, "more than 5000 sections")
        self.assert_refused("x" * 300_000, 2, "is larger than")

    def test_nothing_is_printed_if_a_value_is_missing(self):
        self.assert_refused("a{{app/shop/port}}", 1, "/app/shop: It does not exist")
        self.node.put(SHOP, {"config": {"pool": {"max": None}}})
        add_host(self.node, "web1")
        self.assert_refused("a\n{{app/shop/prot}}", 1, '-:2: "app/shop/prot" has no value')
        self.assert_refused("{{app/shop/pool.max}}", 1, "has no value")
        self.assert_refused("{{app/shop/pool/max}}", 1, "Join nested keys with dots")
        self.assert_refused("{{app/shop/pool}}", 1, "is a list or an object")
        self.assert_refused("{{#srv/shop}}{{attributes.zone}}{{/srv/shop}}", 1, "has no value for the host web1")
        self.node.kill()
        self.assert_refused(NAMES, 3, "A template needs /srv/shop")

    def test_size_and_work_are_limited(self):
        self.node.put(SHOP, {"config": list(range(1000))})
        self.assert_refused("{{#app/shop}}" + "x" * 20_000 + "{{/app/shop}}", 1, "larger than 16 MiB")
        self.assert_refused("{{#app/shop}}" * 4 + "{{/app/shop}}" * 4, 1, "too many steps")


class Templates(ChoiceTest):
    parent_folder = MEMORY

    def setUp(self):
        super().setUp()
        self.node = self.start_node()
        self.output = self.folder / "out.json"

    def option(self, template: str, output: Path | None = None) -> list[str]:
        output = output or self.output
        output.with_suffix(".in").write_text(template)
        return ["--template", f"{output.with_suffix('.in')}={output}"]

    def follow(self, template: str, *options: object, nodes: tuple[Node, ...] = ()) -> Client:
        return self.start_client(None, *naming(*nodes or [self.node]), "run", *self.option(template),
                                 "--on-change", "HUP", *options, *self.program("--config", self.output),
                                 environment={"XDG_CACHE_HOME": str(self.folder / "cache")})

    def reloads(self) -> list:
        return [event["config"] for event in self.all_events("reloaded")]

    def await_reload(self, config: object) -> None:
        eventually(f"the program reloads {config}", lambda: self.reloads()[-1:] == [config])

    def own_host(self) -> dict:
        return self.node.get("/srv/proxy").get("one", {})

    def test_only_a_new_result_reloads_the_program(self):
        other = self.folder / "other.txt"
        add_host(self.node, "b", zone="x")
        self.follow(NAMES, *self.option("{{#srv/shop}}{{attributes.zone}}{{/srv/shop}}", other))
        self.assertEqual(self.await_event("started")["config"], ["b"])
        self.assertEqual((other.read_text(), self.output.stat().st_mode & 0o777), ("x", 0o600))
        self.output.chmod(0o640)
        add_host(self.node, "b", zone="x", unused=1)
        add_host(self.node, "a", zone="y")
        self.await_reload(["a", "b"])
        add_host(self.node, "a", zone="y", ttl=1)
        self.await_reload(["b"])
        self.assertEqual(self.reloads(), [["a", "b"], ["b"]])
        self.assertEqual((other.read_text(), self.output.stat().st_mode & 0o777), ("x", 0o640))

    def test_a_burst_waits_for_the_running_verification(self):
        hold = self.folder / "hold"
        script = f"grep -q web $0 && touch {hold}.seen; while [ -e {hold} ]; do sleep 0.05; done"
        master = self.option("{{#srv/shop?master}}{{name}}{{/srv/shop?master}}", self.folder / "master.txt")
        client = self.follow(NAMES, "--verify", f"out.json=sh -c '{script}'", "--verify-timeout", 600, *master)
        self.await_event("started")
        hold.touch()
        names = [f"web{number:03}" for number in range(300)]
        add_host(self.node, names[0])
        eventually("the command runs", hold.with_suffix(".seen").exists)
        for name in names[1:]:
            add_host(self.node, name, master=name == names[-1])
        eventually("nesoi has all hosts", lambda: (self.folder / "master.txt").read_text() == names[-1])
        hold.unlink()
        self.await_reload(names)
        self.assertLessEqual({len(hosts) for hosts in self.reloads()}, {0, 1, 300}, client.output())

    def test_heartbeats_of_two_masters_change_nothing(self):
        add_host(self.node, "a", master=True)
        self.follow('"{{#srv/shop}}{{name}}{{#master}}*{{/master}}{{/srv/shop}}"')
        self.await_event("started")
        add_host(self.node, "b", master=True)
        self.await_reload("ab*")
        add_host(self.node, "a", master=True)
        add_host(self.node, "c")
        self.await_reload("ab*c")

    def test_the_file_stays_after_a_failure_and_the_host_reports_the_versions(self):
        good = self.node.put(SHOP, {"config": {"port": 1}})["updated_at"]
        client = self.follow("{{app/shop/port}}", "--verify", "grep -qv 13", "--srv", "proxy/one")
        eventually("the host is registered", self.own_host)
        for config, cause in [({"port": 13}, "verify"), ({}, "template")]:
            bad = self.node.put(SHOP, {"config": config})["updated_at"]
            eventually(cause, lambda: self.own_host().get("refused", {}).get(SHOP, {}).get("version") == bad)
            host = self.own_host()
            self.assertEqual((host["refused"][SHOP]["cause"], host["using"], host["nesoi_rollout"]),
                             (cause, {SHOP: good}, 1))
            self.assertEqual(self.output.read_text(), "1")
        self.assertIn('out.in:1: "app/shop/port" has no value', client.output())
        for port in (1, 2):
            good = self.node.put(SHOP, {"config": {"port": port}})["updated_at"]
            eventually("it is used",
                       lambda: self.own_host()["using"] == {SHOP: good} and "refused" not in self.own_host())
        self.await_reload(2)
        self.assertEqual(self.reloads(), [2])

    def test_a_template_with_only_hosts_does_not_keep_an_instance_out_of_rollouts(self):
        self.node.put(SHOP, {"config": 1})
        self.follow(NAMES, "--app", f"shop={self.folder}/shop.json", "--srv", "proxy/one")
        eventually("the host is registered", self.own_host)
        self.expect(0, *naming(self.node), "rollout", SHOP, "-", "--bake", "0", text="2")

    def test_rollouts_reach_each_application_of_a_file_or_a_template(self):
        files = {name: self.folder / f"{name}.json" for name in ("shop", "both")}
        for name in ("shop", "both", "rendered", "once"):
            self.node.put(f"/app/{name}", {"config": 1})
        self.follow("[{{app/rendered}},{{app/both}}]", "--app", f"shop={files['shop']}",
                    "--app", f"both={files['both']}", "--app", "once", "--srv", "proxy/one")
        eventually("the host is registered", self.own_host)
        self.assertEqual(self.own_host()["nesoi_rollout"], ["/app/both", "/app/rendered", SHOP])
        result = self.expect(1, *naming(self.node), "rollout", "/app/once", "-", text="2")
        self.assertIn("/srv/proxy/one does not reload its configuration", result.stderr)
        self.expect(0, *naming(self.node), "rollout", "/app/both", "-", "--bake", "0", text="2")
        self.assertEqual([json.loads(file.read_text()) for file in (files["both"], self.output)], [2, [1, 2]])

    def test_an_application_is_awaited_and_outlasts_its_deletion(self):
        client = self.follow("[{{app/shop}}," + NAMES + "]")
        client.await_output("The program starts when")
        self.assertFalse(self.output.exists())
        self.node.put(SHOP, {"config": 1})
        self.assertEqual(self.await_event("started")["config"], [1, []])
        self.node.request("DELETE", SHOP)
        client.await_output("/app/shop was deleted")
        add_host(self.node, "a")
        self.await_reload([1, ["a"]])

    def test_a_right_for_some_hosts_renders_no_part_of_the_list(self):
        key = self.folder / "key"
        key.touch(0o600)
        key.write_text("A" * 43 + "=")
        node = self.new_node("--cluster-key-file", key)
        node.token = subprocess.run([self.nesoid, "--cluster-key-file", key, "--admin-token"], check=True, text=True,
                                    stdout=subprocess.PIPE, env=clean_environment()).stdout.strip()
        node.start()
        for name in "ab":
            add_host(node, name)
        (self.folder / "token").write_text(node.put("/tokens/proxy", {"allow": {"/srv/shop/a": "read"}})["token"])
        client = self.follow(NAMES, "--token-file", self.folder / "token", nodes=(node,))
        client.await_output("A template needs /srv/shop: The token needs read permission on all")
        node.put("/tokens/proxy", {"allow": {"/srv/shop": "read"}})
        self.assertEqual(self.await_event("started")["config"], ["a", "b"])
        node.put("/tokens/proxy", {"allow": {"/srv/shop/c": "read"}})
        add_host(node, "c")
        client.await_output("keep the last state of /srv/shop")
        self.assertEqual(json.loads(self.output.read_text()), ["a", "b"])

    def test_a_node_that_is_behind_is_not_used_also_after_a_restart(self):
        add_host(self.node, "a")
        stale = self.copy_of(self.node)
        add_host(self.node, "b")
        for count in (1, 2):
            client = self.follow(NAMES, nodes=(self.node, stale))
            self.assertEqual(self.await_event("started", count)["config"], ["a", "b"])
            self.node.kill()
            client.await_output("It is not used while")
            if count == 1:
                client.stop()
        self.node.start()
        add_host(self.node, "c")
        self.await_reload(["a", "b", "c"])
        self.assertEqual(len(self.reloads()), 1)

    def test_a_node_that_is_cut_off_brings_no_host_back(self):
        for name in "ab":
            add_host(self.node, name)
        lonely = self.copy_of(self.node)
        partner = self.start_node("--seed", f"127.0.0.1:{lonely.port}")
        eventually("the nodes know each other", lambda: len(lonely.get("/cluster")["members"]) == 2)
        self.cut_off(lonely, partner)
        client = self.follow(NAMES, nodes=(self.node, lonely))
        self.await_event("started")
        self.node.request("DELETE", "/srv/shop/a")
        self.await_reload(["b"])
        self.node.kill()
        client.await_output("It is not used while")
        self.assertEqual(self.output.read_text(), '["b"]')

    def test_an_empty_result_is_used_at_a_start_without_nodes(self):
        option = self.option("{{#srv/shop}}x{{/srv/shop}}")
        command = [*naming(self.node), "run", *option, "--", "wc", "-c", self.output]
        cache = {"XDG_CACHE_HOME": str(self.folder / "cache")}
        self.expect(0, *command, environment=cache)
        self.node.kill()
        self.assertEqual(self.expect(0, *command, environment=cache).stdout.split()[0], "0")

    def test_a_restart_gives_the_program_the_new_file(self):
        self.start_client(self.node, "run", *self.option(NAMES), "--on-change", "restart",
                          *self.program("--config", self.output))
        self.await_event("started")
        add_host(self.node, "a")
        self.assertEqual(self.await_event("started", 2)["config"], ["a"])

    def test_wrong_options_are_refused(self):
        option = self.option(NAMES)
        source = self.output.with_suffix(".in")
        (self.folder / "link").hardlink_to(source)
        for options, message in [
            (["--template", f"{source}={self.folder}/link"], "cannot write"),
            (["--template", f"{self.folder}/a=b.in=out"], 'only OUT can contain "="'),
            (["--template", source], "must be IN=OUT"), (["--template", f"{source}.no=x"], "cannot be read"),
            (["--template", f"{source}={self.folder}/./out.in"], "cannot write"), (option * 2, "cannot write"),
            ([*option, "--app", f"shop={self.output}"], "cannot write"),
            ([*option, "--verify", "out=true"], 'names "out"'),
            ([*option, "--srv", "shop", "--on-change", "restart"], "each restart would cause the next one"),
        ]:
            self.assertIn(message, self.expect(2, *naming(self.node), "run", *options, "--", "true").stderr)

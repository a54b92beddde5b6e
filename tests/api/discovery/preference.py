# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Discovery that prefers a label: in REST, DNS, templates and the client."""

import subprocess
from concurrent.futures import ThreadPoolExecutor

from support.needs import needs
from support.patience import eventually
from support.policies import PolicyTest
from support.processes import free_port
from support.recipes import program

EU = "/srv/api?prefer=eu"


def names_in(hosts: str) -> str:
    return "{{#%s}}{{name}}{{/%s}}" % (hosts, hosts)


@needs("long")
class Preference(PolicyTest):
    def setUp(self):
        super().setUp()
        self.add("ab", "eu")
        self.add("cd", "us")

    def start_with_key(self, *options):
        port = free_port()
        node = super().start_with_key("--dns-port", port, *options)
        node.dns_port = port
        return node

    def add(self, names, *labels, **attributes):
        """The address and the port of a host are the code of its letter."""
        for name in names:
            endpoints = {"http": f"127.0.0.{ord(name)}:{ord(name)}"}
            self.node.put(f"/srv/api/{name}", {"endpoints": endpoints, "labels": labels} | attributes)

    def token(self, client="admin"):
        file = self.folder / client
        if not file.exists():
            file.write_text(self.secrets[client])
        return "--token-file", file

    def names(self, target, client="admin"):
        return "".join(self.ask(client, 200, "GET", target).json())

    def dig(self, name, kind="A", form="+short"):
        return subprocess.check_output([program("dig"), "-r", form, "@127.0.0.1", "-p", str(self.node.dns_port),
                                        f"{name}.nesoi.internal", kind], text=True)

    def render(self, template, *options, client="admin", exit_code=0):
        result = self.call(self.node, "render", "-", *options, *self.token(client), text=template)
        self.assertEqual(result.returncode, exit_code, result.stderr)
        return result.stderr if exit_code else result.stdout

    def follow(self, hosts):
        """Starts a proxy in eu. Returns a function that waits for the hosts in its file."""
        template, file = self.folder / "template", self.folder / "hosts"
        template.write_text(names_in(hosts))
        self.start_client(self.node, "run", *self.token(), "--label", "eu", "--template", f"{template}={file}",
                          "--on-change", "restart", "--", "sleep", "infinity")
        return lambda names: eventually(f"the file has {names}", lambda: file.exists() and file.read_text() == names)

    def await_each_view(self, expected):
        eventually(f"the hosts are {expected}", lambda: self.names(EU) == expected)
        self.assertEqual("".join(self.node.get(f"{EU}&since=0")["hosts"]), expected)
        self.assertCountEqual(self.dig("api.eu.prefer").split(), [f"127.0.0.{ord(name)}" for name in expected])
        ports = self.dig("_http._tcp.api.eu.prefer", "SRV").split()[2::4]
        self.assertCountEqual([chr(int(port)) for port in ports], expected)
        self.assertEqual(self.render(names_in("srv/api:http?prefer=eu")), expected)
        self.assertEqual(self.render("{{#srv/a*}}" + names_in("hosts?prefer=eu") + "{{/srv/a*}}"), expected)
        table = self.call(self.node, "get", EU, *self.token()).stdout
        self.assertEqual("".join(line[0] for line in table.splitlines()[1:]), expected)

    @needs("dig")
    def test_other_sites_are_listed_only_while_no_local_host_is_live(self):
        self.await_each_view("ab")
        self.ask("admin", 201, "PUT", "/srv/api/a/maintenance")
        self.await_each_view("b")
        self.add("b", "eu", ttl=1)
        self.await_each_view("cd")
        self.node.put("/policies/keep", {"covers": "/srv/api", "floor": "100%"})
        self.await_each_view("bcd")
        self.add("c", "us", "eu")
        self.await_each_view("c")
        self.add("c", "us")
        self.await_each_view("bcd")

    @needs("dig")
    def test_dns_follows_sites_of_any_size_in_any_spelling(self):
        def assert_site(label, names):
            self.assertCountEqual(self.dig(f"api.{label}.prefer").split(), [f"127.0.0.{ord(name)}" for name in names])

        self.add("e", "EU", "Eu")
        assert_site("eU", "abe")
        self.add("fghijkl", "Eu")
        assert_site("eu", "abefghijkl")
        self.add("mnopqrstu", "us")
        assert_site("us", "cdmnopqrstu")
        assert_site("eu", "abefghijkl")
        self.add("efghijkl", "US")
        assert_site("eu", "ab")
        assert_site("us", "cdefghijklmnopqrstu")
        self.add("mnopqrstu", "eu")
        assert_site("eu", "abmnopqrstu")

    def test_a_long_poll_ends_only_if_its_list_changes(self):
        def poll(target, change, known=None):
            known = known or self.ask("admin", 200, "GET", target)
            fields = {"If-None-Match": known.fields["ETag"], "Prefer": "wait=30"}
            with ThreadPoolExecutor() as pool:
                answer = pool.submit(self.ask, "admin", 200, "GET", target, fields=fields)
                eventually("the read waits", lambda: answer.done()
                           or b"\nnesoi_waiting_reads 1" in self.node.request("GET", "/metrics")[1])
                change()
            return answer.result().json()

        def refresh_and_change():
            self.add("a", "eu")
            self.add("e", "us")
            self.node.request("DELETE", "/srv/api/b")

        self.assertEqual(list(poll(EU, refresh_and_change)), ["a"])
        last = None
        while not last or "a" not in last.json():  # On a slow machine, it can expire before it is read.
            self.add("a", "eu", ttl=1)
            last = self.ask("admin", 200, "GET", EU)
        self.assertEqual(list(poll(EU, lambda: None, last)), ["c", "d", "e"])
        state = self.node.get(f"{EU}&since=0")["state"]
        self.assertEqual(list(poll(f"{EU}&since={state}", lambda: self.add("f", "us"))["hosts"]), ["f"])
        difference = poll(f"{EU}&since={state}", lambda: self.add("a", "eu"))
        self.assertEqual((difference["since"], list(difference["hosts"])), (None, ["a"]))

    def test_a_large_site_comes_as_differences(self):
        self.add("efghijklmnopqrstuv", "eu")
        state = self.node.get(f"{EU}&since=0")["state"]
        self.add("a", "us")
        self.add("c", "eu")
        difference = self.node.get(f"{EU}&since={state}")
        self.assertEqual((difference["since"], {name: bool(host) for name, host in difference["hosts"].items()}),
                         (state, {"a": False, "c": True}))
        await_file = self.follow("srv/api:http?prefer")
        await_file("bcefghijklmnopqrstuv")
        self.add("bc", "us")
        await_file("efghijklmnopqrstuv")
        self.add("efghijklmnopqrstuv", "us")
        await_file("abcdefghijklmnopqrstuv")
        self.assertIsNone(self.node.get(f"{EU}&since={difference['state']}")["since"])

    def test_followers_accept_hosts_that_return_with_their_old_versions(self):
        self.node.request("DELETE", "/srv/api/b")
        await_file = self.follow("srv/api:http?prefer")
        watches = [self.start_client(self.node, "watch", path, *self.token()) for path in (EU, f"{EU}&limit=9")]
        for method, names, count in ("GET", "a", 1), ("PUT", "cd", 1), ("DELETE", "a", 2), ("PUT", "cd", 2):
            self.node.request(method, "/srv/api/a/maintenance")
            await_file(names)
            for watch in watches:
                eventually(f"it prints {names}", lambda: watch.output().count(f'"{names[0]}": {{') == count)
                self.assertNotIn("older", watch.output())

    @needs("dig")
    def test_a_node_that_is_cut_off_keeps_a_proxy_in_its_site(self):
        for node in self.grow_cluster()[1:]:
            node.kill()
        eventually("the node is cut off", lambda: "Nesoi-Cut-Off" in self.ask("admin", 200, "GET", EU).fields)
        await_file = self.follow("srv/api:http?prefer")
        await_file("ab")
        self.node.request("DELETE", "/srv/api/a")
        await_file("b")
        self.await_each_view("b")

    def test_pages_stay_in_the_site(self):
        links = self.ask("admin", 200, "GET", f"{EU}&limit=1").fields.get_all("Link")
        following = links[0].partition(self.node.url)[2].partition(">")[0]
        self.assertEqual(self.names(following.replace("limit=1", "limit=9")), "b")
        self.assertEqual(self.names(f"{EU}&after=b"), "")
        self.assertEqual(self.names(f"{EU}&prefix=c"), "c")

    def test_hosts_that_a_token_cannot_read_do_not_count(self):
        for readable, expected in ("bc", "b"), ("cd", "cd"):
            self.add_token(readable, {f"/srv/api/{name}": "read" for name in readable})
            for target in EU, f"{EU}&since=0":
                self.node.get(target)
                self.assertEqual(self.names(target, readable), expected)
        self.assertIn("all of its hosts", self.render(names_in("srv/api?prefer=eu"), client="bc", exit_code=1))

    @needs("dig")
    def test_hosts_without_the_endpoint_do_not_count(self):
        await_file = self.follow("srv/api:http?prefer")
        await_file("ab")
        self.add("ab", "eu", endpoints={"admin": "127.0.0.1:1"})
        await_file("cd")
        self.assertCountEqual(self.dig("_http._tcp.api.eu.prefer", "SRV").split()[2::4], ["99", "100"])
        self.add("e", "us", "canary", master=True)
        await_file("cde")
        self.add("a", "eu")
        await_file("a")
        for other in "label=canary", "master":
            self.assertEqual(self.render(names_in(f"srv/api?prefer=eu&{other}")), "e")

    def test_one_template_serves_all_sites(self):
        template = names_in("srv/api?prefer")
        self.assertEqual(self.render(template, "--label", "us", "--label", "eu"), "cd")
        self.assertEqual(self.render(template, "--label", "asia"), "abcd")
        self.assertEqual(self.render(f"{template} {names_in('srv/api')}", "--label", "eu"), "ab abcd")
        self.assertIn("Add --label", self.render(template, exit_code=2))

    @needs("dig")
    def test_dns_chooses_one_site_for_all_types(self):
        self.add("e", "Asia", endpoints={"dns": "udp://[::1]:53"})
        self.add("f", "cloud", endpoints={"http": "api.example:80"})
        self.assertEqual([self.dig("api.ASIA.prefer", kind) for kind in ("A", "AAAA")], ["", "::1\n"])
        self.assertEqual([self.dig(f"api.{site}.prefer", "AAAA") for site in ("eu", "other")], ["", "::1\n"])
        self.assertIn(" 53 ", self.dig("_dns._udp.api.asia.prefer", "SRV"))
        self.assertEqual(self.dig("api.cloud.prefer"), "api.example.\n")
        self.assertEqual(len(self.dig("api.eu.prefer", "ANY").split()), 2)
        for name in "prefer", "eu.prefer", "_tcp.api.eu.prefer":
            self.assertIn("NOERROR", self.dig(name, form="+comments"))
        for name in "typo.eu.prefer", "_typo._tcp.api.eu.prefer":
            self.assertIn("NXDOMAIN", self.dig(name, form="+comments"))

    def test_only_names_in_the_array_are_labels(self):
        self.add("a", 1, {"x": "y"}, "", 'x"', "eu", "eu")
        for labels in "eu", {"eu": "eu"}, [["eu"]], ["EU", "eu2"], [*map(str, range(32)), "eu"]:
            self.add("b", labels=labels, other=["eu"])
            self.assertEqual(self.names(EU), "a")
        self.node.request("DELETE", "/srv/api/a")
        self.assertEqual(self.names(EU), "bcd")

    def test_wrong_preferences_are_refused(self):
        for query in "", "eu,us", "x" * 129, "eu&master=true", "eu&election=a", "eu&alive=false":
            self.assert_problem(self.ask("admin", 400, "GET", f"/srv/api?prefer={query}"), "bad-query")
        for filters in "prefer=", "prefer=eu,us", "prefer=eu&prefer=us":
            self.assertIn("The filters are", self.render(names_in(f"srv/api?{filters}"), exit_code=2))

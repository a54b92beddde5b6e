# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run delivers files and variables as they were stored."""

import contextlib
import http.client

from support.client.running import SHOP, RunTest, put_file
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port

# Each has the value 1.10 for the variable S_DB_V.
FILES = {
    "json": '// Note\r\n{"z": "é", "db-v": 1.10,}'.encode("utf-8-sig"),
    "yaml": "# Note\ndb:\n  v: '1.10'\n".encode("utf-16"),
    "toml": b'[db] # Note\nv = "1.10"',
    "properties": "! Note\nz=é\ndb.v: 1.10\n".encode("latin-1"),
    "env": b'export DB_V="1.10"\r\n',
    "ini": b"; Note\n[db]\nv = 1.10\n",
}

NGINX = """# The shop
daemon off;
pid nginx.pid;
worker_processes 2;
events {}
http {
    access_log off;
    client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
    server { listen 127.0.0.1:%d; return 200 "%s"; }
}
"""


def page(port: int) -> bytes | None:
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=LIMIT)) as connection:
        with contextlib.suppress(OSError):
            connection.request("GET", "/")
            return connection.getresponse().read()
    return None


class Delivery(RunTest):
    def variables(self, options):
        lines = self.shell(f"nesoi run {options} --env S_ -- env").stdout.splitlines()
        return sorted(line for line in lines if line.startswith("S_"))

    @needs("nginx")
    def test_nginx_serves_a_file_that_is_changed_through_another_node(self):
        second, third = (self.start_node("--seed", f"127.0.0.1:{self.node.port}") for _ in range(2))
        port = free_port()
        nginx = f"nginx -e stderr -p {self.folder} -c live.conf"
        for name, action, command in (("direct", "HUP", nginx), ("script", "HUP", f"sh -c '{nginx}; true'"),
                                      ("restart", "restart", f"sh -c '{nginx}; true'")):
            client = self.start(f"nesoi run --node {third.url} --app {name}=live.conf "
                                f"--on-change {action} -- {command}")
            masters = set()
            for node, text in ((self.node, "old"), (second, "new")):
                (self.folder / "nginx.conf").write_text(NGINX % (port, text))
                self.shell(f"nesoi put --node {node.url} /app/{name}/config nginx.conf")
                eventually(f"{name}: nginx serves {text}", lambda: page(port) == text.encode(), LIMIT)
                self.shell("cmp nginx.conf live.conf")
                eventually("the second node has it", lambda: second.request("GET", f"/app/{name}")[0] == 200, LIMIT)
                masters.add(int((self.folder / "nginx.pid").read_text()))
            self.assertEqual(len(masters), 2 if action == "restart" else 1)
            self.assert_stops(client, *masters)
            self.assertIsNone(page(port))

    def test_each_format_arrives_unchanged_and_has_variables_also_without_a_node(self):
        for name, content in FILES.items():
            put_file(self.node, content, name)
            self.assertIn("S_DB_V=1.10", self.variables(f"--app shop={name}.json"), name)
        self.node.kill()
        for name, content in FILES.items():
            for copy in (f"copy.{name}", f"{name}-copy"):  # The format of these is not recorded.
                (self.folder / copy).write_bytes(content)
            for file in (f"{name}.json", f"copy.{name}", f"{name}-copy"):
                self.assertIn("S_DB_V=1.10", self.variables(f"--app shop={file}"), file)
                self.assertEqual((self.folder / file).read_bytes(), content)

    def test_text_arrives_unchanged_and_has_no_variables(self):
        contents = {"empty": b"", "binary": bytes(range(256)), "pair": b"a=1"}
        for name, content in contents.items():
            put_file(self.node, content, "text")
            self.assertEqual(self.variables(f"--app shop={name}"), [])
        self.node.kill()
        for name, content in contents.items():
            self.assertEqual(self.variables(f"--app shop={name}"), [])
            self.assertEqual((self.folder / name).read_bytes(), content)

    def test_without_a_file_a_private_copy_is_used(self):
        put_file(self.node, b"a: 1", "yaml")
        self.assertEqual(self.variables("--app shop"), ["S_A=1"])
        self.node.kill()
        self.assertEqual(self.variables("--app shop"), ["S_A=1"])
        self.assertEqual(self.shell("find cache -perm /077").stdout, "")
        other_cluster = f"--node http://127.0.0.1:{free_port()}"
        self.start(f"nesoi run {other_cluster} --app shop -- true").await_output("The program starts when")
        self.shell("chmod 777 cache/nesoi/run")
        self.start("nesoi run --app shop -- true").await_output("The program starts when")

    def test_no_cache_folder_is_needed(self):
        for setting in ("XDG_CACHE_HOME=$PWD/events", "-u XDG_CACHE_HOME -u HOME -u CACHE_DIRECTORY"):
            self.assertIn("No copy", self.shell(f"env {setting} nesoi run --app shop -- true").stderr)

    def test_without_a_node_a_damaged_file_is_not_used(self):
        self.node.kill()
        for content in ("", '{"a": "b=c'):
            (self.folder / "shop.json").write_text(content)
            self.start("nesoi run --app shop=shop.json -- true").await_output("The program starts when")

    def test_order_and_numbers_stay_also_after_a_patch(self):
        document = '{"name":"shop","config":{"z":1.10,"m":0,"a":1e6},"for":{"new":{"m":51.686083,"b":0.00001}}}'
        self.shell(f"echo '{document}' | nesoi put {SHOP}")
        self.assertEqual(self.variables("--app shop=file --label new"),
                         ["S_A=1e6", "S_B=0.00001", "S_M=51.686083", "S_Z=1.10"])
        self.assertEqual("".join((self.folder / "file").read_text().split()),
                         '{"z":1.10,"m":51.686083,"a":1e6,"b":0.00001}')

    def test_an_instance_without_a_patch_gets_the_file(self):
        self.node.put(SHOP, {"config": {}, "for": {"new": {"z": 1}}})
        put_file(self.node, FILES["json"], "json")
        self.shell("nesoi run --app shop=file --label old -- true")
        self.assertEqual((self.folder / "file").read_bytes(), FILES["json"])

    def test_members_of_the_user_have_no_effect(self):
        self.node.put(SHOP, {"config": 2, "for": "customers", "config_file": {"format": "text", "text": "other"}})
        result = self.shell("nesoi run --app shop=file --label customers -- cat file")
        self.assertEqual((result.stdout, result.stderr), ("2\n", ""))

    def test_config_counts_if_the_file_disagrees(self):
        put_file(self.node, b"a: 1", "yaml")
        self.assertEqual(self.node.request("PUT", f"{SHOP}?restore=true", self.node.get(SHOP) | {"config": 2})[0], 200)
        result = self.shell("nesoi run --app shop=file -- cat file")
        self.assertEqual(result.stdout, "2\n")
        self.assertIn("disagree", result.stderr)

    def test_variables_survive_writes_of_old_clients(self):
        put_file(self.node, b"db: {v: 1.10}", "yaml")
        for value, expected in ((1.1, "S_DB_V=1.10"), (2, "S_DB_V=2")):
            self.node.request("PUT", f"{SHOP}?restore=true", self.node.get(SHOP) | {"config": {"db": {"v": value}}})
            self.assertEqual(self.variables("--app shop"), [expected])

    def test_the_last_of_equal_variables_counts(self):
        self.node.put(SHOP, {"config": {"db": "base", "max-items": 1, "max_items": 2, "nested": {"a": 1}}})
        self.node.put("/app/prod", {"config": {"db": "prod"}})
        self.environment["S_DB"] = "inherited"
        self.assertEqual(self.variables("--app shop --app prod"), ["S_DB=prod", "S_MAX_ITEMS=2", "S_NESTED_A=1"])

    def test_the_prefix_can_be_empty(self):
        put_file(self.node, b"PORT=80\nlower=x", "env")
        self.assertEqual(self.shell("nesoi run --app shop --env '' -- printenv PORT lower").stdout, "80\nx\n")

    def test_values_that_cannot_be_variables_are_named(self):
        many = {f"part{number}": 100000 * "x" for number in range(7)}
        self.node.put(SHOP, {"config": {"large": 140000 * "x", "nul": "secret\0", "small": 1} | many})
        result = self.shell("ulimit -s 2048; nesoi run --app shop --env S_ -- printenv S_SMALL")
        for key in ("large", "nul", "part6"):
            self.assertIn(f'"{key}" of {SHOP}', result.stderr)
        self.assertNotIn("secret", result.stderr)

    def test_the_version_of_a_restored_backup_is_used(self):
        self.node.kill()
        self.shell("mkdir backup; cp *.db* backup")
        self.node.start()
        self.node.put(SHOP, {"config": "bad"})
        client = self.start(f"nesoi run --app shop=file --on-change HUP -- {self.server} --config file")
        self.started_pid()
        self.node.kill()
        self.shell("rm *.db*; cp backup/* .")
        self.node.start()
        self.assertEqual(self.await_event("reloaded")["config"], 1)
        self.assertIn("older version", client.output())

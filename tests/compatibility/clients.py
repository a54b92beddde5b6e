# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The clients of the releases work with present nodes, and the reverse. So do their exported files."""

import json
import re

from support.namespaces.node import PORT, Node
from support.namespaces.workload import application
from support.patience import eventually

from .contents import SCHEMA, SECRETS, Contents, start_rollout, without
from .releases import Build, ReleaseTest, for_each_release, get_json, run


class Clients(ReleaseTest):
    @for_each_release(lambda release: release.has_client)
    def test_each_command_and_option_is_still_there(self, release: Build):
        commands = re.findall(r"^  ([a-z]+)  ", run(release.nesoi, "--help").stdout, re.MULTILINE)
        self.assertIn("run", commands)
        for command in [[], *([one] for one in commands)]:
            old, new = (run(build.nesoi, *command, "--help") for build in (release, self.present))
            self.assertEqual(new.returncode, 0)
            options = set(re.findall(r"^  (?:-\w, )?(--[\w-]+)", old.stdout, re.MULTILINE))
            self.assertEqual(options - set(re.findall(r"--[\w-]+", new.stdout)), set(), command)

    @for_each_release(lambda release: release.has_client)
    def test_an_old_client_works_with_a_present_node(self, release: Build):
        with self.cluster(self.present, 1, has_key=True) as cluster:
            self._use_commands(release, cluster.nodes[0])
            self._export_and_import(release, cluster.nodes[0])
            self._run_a_program(release, cluster.nodes[0])
            if release.level >= 1:
                self._follow_a_template(release, cluster.nodes[0])

    @for_each_release()
    def test_the_present_client_works_with_an_old_node(self, release: Build):
        with self.cluster(release, 1, release.has_keys) as cluster:
            [node] = cluster.nodes
            self._use_commands(self.present, node)
            if "/export" in get_json(node, "/")["resources"]:
                self._export_and_import(self.present, node)
            self._run_a_program(self.present, node)
            self._follow_a_template(self.present, node)

    @for_each_release(lambda release: release.level >= 1)
    def test_an_old_client_applies_a_folder_and_rolls_it_out_on_a_present_node(self, release: Build):
        with self.cluster(self.present, 1, has_key=True) as cluster:
            self._apply_and_roll_out(release, self.present, cluster.nodes[0])

    @for_each_release(lambda release: release.level >= 1)
    def test_the_present_client_applies_a_folder_and_rolls_it_out_on_an_old_node(self, release: Build):
        with self.cluster(release, 1, has_key=True) as cluster:
            self._apply_and_roll_out(self.present, release, cluster.nodes[0])

    @for_each_release(lambda release: release.level == 1)
    def test_a_reference_to_a_secret_is_ordinary_text_on_an_old_node(self, release: Build):
        folder = self.folder / "config"
        folder.mkdir()
        with self.cluster(release, 1, has_key=True) as cluster:
            [node] = cluster.nodes
            rollout = ["--rollout", "--allow-untested"]
            for name, options in ("first", []), ("second", rollout):
                (folder / "shop.yaml").write_text(f"password: nesoi-secret({name})\n")
                self.nesoi(self.present, node, "apply", folder, *options)
                self.nesoi(self.present, node, "diff", folder)
            for name, options in ("first", rollout), ("second", []):
                self.nesoi(self.present, node, "undo", "/app/shop", *options)
                self.assertEqual(get_json(node, "/app/shop")["config"], {"password": f"nesoi-secret({name})"})
            for command in "put", "get", "list", "rotate":
                result = run(*self.client_command(self.present, node, "secret", command, "first"), text="value")
                self.assertIn("too old", result.stderr)

    @for_each_release(lambda release: release.level >= 1)
    def test_old_and_present_instances_elect_one_master(self, release: Build):
        def run_instance(client: Build):
            return self.running(client, node, "run", "--srv", f"jobs/{names[client]}", "--elect", "--",
                                "sleep", "infinity")

        def read_roles() -> dict[str, bool]:
            return {name: host["master"] for name, host in get_json(node, "/srv/jobs").items()}

        names = {release: "old", self.present: "new"}
        with self.cluster(self.present, 1) as cluster:
            [node] = cluster.nodes
            for first, second in (release, self.present), (self.present, release):
                with run_instance(first) as master:
                    self.await_equal("the first one is elected", read_roles, {names[first]: True})
                    with run_instance(second):
                        self.await_equal("it stays", read_roles, {names[first]: True, names[second]: False})
                        master.terminate()
                        self.await_equal("the second one takes over", read_roles, {names[second]: True})

    @for_each_release(lambda release: release.level >= 1)
    def test_run_starts_with_the_files_and_the_cache_of_an_old_run(self, release: Build):
        def read_variables(client: Build, *nodes: Node) -> list[str]:
            variables = {"XDG_CACHE_HOME": str(self.folder / "cache"),
                         "NESOI_NODE": ",".join(f"http://{node.host.address}:{PORT}" for node in nodes)}
            return [self.nesoi(client, nodes[0], "run", "--app", source, "--env", "SHOP_", "--", "printenv",
                               "SHOP_COUNT", **variables) for source in ("shop", f"shop={self.folder}/shop.conf")]

        with self.cluster(self.present, 1) as cluster:
            behind, ahead = cluster.nodes[0], cluster.add()
            ahead.seeds = []
            self.restart(self.present, ahead)
            # Without the record of its format, such a file would be read as YAML, in which # begins a comment.
            behind.put("/app/shop/config?format=properties", b"count: 1 # one\n")
            ahead.put("/app/shop/config?format=properties", b"count: 2 # two\n")
            expected = ["2 # two\n"] * 2
            self.assertEqual(read_variables(release, ahead, behind), expected)

            for node in cluster.nodes:
                self.assertEqual(node.stop(), 0)
            self.assertEqual(read_variables(self.present, behind, ahead), expected)
            self.restart(self.present, behind, ahead)
            self.assertEqual(read_variables(self.present, behind, ahead), expected, "It uses an older version.")

    @for_each_release(lambda release: release.level >= 1)
    def test_run_puts_the_good_file_back_that_an_old_run_has_kept(self, release: Build):
        file = self.folder / "shop.json"
        with self.cluster(self.present, 1) as cluster:
            [node] = cluster.nodes
            node.put("/app/shop/config", b"1")
            with self.running(release, node, "run", "--app", f"shop={file}", "--srv", "shop/one", "--",
                              "sleep", "infinity") as instance:
                eventually("the instance runs", lambda: node.get("/srv/shop/one"))
                start_rollout(node, "shop", file=b"2")
                eventually("it tries the candidate", lambda: file.read_bytes() == b"2")
                instance.kill()
            self.assertEqual(node.stop(), 0)
            self.assertEqual(self.nesoi(self.present, node, "run", "--app", f"shop={file}", "--", "cat", file), "1")

    @for_each_release(lambda release: release.has_client)
    def test_the_export_of_an_old_node_is_imported(self, release: Build):
        with self.cluster(release, 1) as cluster:
            Contents(self, cluster).fill()
            exported = cluster.nodes[0].get("/export")
        self.assertLessEqual(SECRETS.keys(), json.loads(exported)["resources"].keys())
        self._import(exported)

    @for_each_release()
    def test_the_export_of_an_old_console_is_imported(self, release: Build):
        self._import((self.present.sources / f"tests/gui/releases/{release}/export.json").read_bytes())

    def _import(self, exported: bytes) -> None:
        """Imports a file by HTTP and by the client. An export has no secrets, so web-hooks lose theirs."""
        expected = {path: without(document, {"secret"})
                    for path, document in json.loads(exported, parse_float=str)["resources"].items()}
        file = self.folder / "export.json"
        file.write_bytes(exported)
        with self.cluster(self.present, 1) as cluster:
            [node] = cluster.nodes
            self.assertEqual(json.loads(node.ask("POST", "/import", exported).body), dict.fromkeys(expected, "created"))
            self.assertEqual(get_json(node, "/export")["resources"], expected)
            for path in expected:
                node.delete(path)
            self.nesoi(self.present, node, "import", file)
            self.assertEqual(get_json(node, "/export")["resources"], expected)

    def _use_commands(self, client: Build, node: Node) -> None:
        text = json.dumps(application("shop", 1))
        self.assertEqual(self.nesoi(client, node, "put", "/app/shop", text=text), "created /app/shop\n")
        self.assertEqual(self.nesoi(client, node, "get", "/app/shop"), node.get("/app/shop").decode())
        self.assertIn("shop", self.nesoi(client, node, "get", "/app"))
        self.assertIn(node.host.address, self.nesoi(client, node, "members"))

        file = self.folder / f"{client}-{node.id}.json"
        with self.running(client, node, "watch", "/app/shop", "--", "sh", "-c", 'cat >"$0"', file):
            for count in (2, 3):
                stored = node.put("/app/shop", application("shop", count))
                eventually("watch passes the change on", lambda: file.exists() and file.read_bytes() == stored)
        self.nesoi(client, node, "delete", "/app/shop")
        self.nesoi(client, node, "get", "/app/shop", exit_code=1)

    def _export_and_import(self, client: Build, node: Node) -> None:
        node.put("/app/mail", application("mail", 1))
        file = self.folder / "export.json"
        file.write_text(self.nesoi(client, node, "export"))
        node.delete("/app/mail")
        self.assertIn("/app/mail", self.nesoi(client, node, "import", "--dry-run", file))
        self.assertIsNone(node.get("/app/mail"))
        self.nesoi(client, node, "import", file)
        self.assertEqual(get_json(node, "/app/mail")["config"], {"count": 1})

    def _run_a_program(self, client: Build, node: Node) -> None:
        file = self.folder / f"{client}-{node.id}.config"
        with self.running(client, node, "run", "--app", f"shop={file}", "--srv", "shop/one", "--endpoint",
                          "http=http://:8080/", "--", "sleep", "infinity"):
            for count in (1, 2):
                node.put("/app/shop", application("shop", count))
                eventually("run writes the file",
                           lambda: file.exists() and json.loads(file.read_text())["count"] == count)
            eventually("run registers its host", lambda: "one" in get_json(node, "/srv/shop?alive=true"))
        self.assertIsNone(node.get("/srv/shop/one"))

    def _apply_and_roll_out(self, client: Build, instance: Build, node: Node) -> None:
        folder, file = self.folder / "config", self.folder / "shop.yaml"
        folder.mkdir()
        source = folder / "shop.yaml"
        source.write_text("count: 1 # one\n")
        (folder / "shop.schema.json").write_text(json.dumps(SCHEMA))
        node.put("/app/stale", application("stale", 1))
        changes = {"/app/shop": "created", "/app/shop/schema": "created", "/app/stale": "deleted"}
        arguments = [folder, "--json", "--prune", "/app/s"]
        self.assertEqual(json.loads(self.nesoi(client, node, "diff", *arguments, exit_code=1)), changes)
        self.assertEqual(json.loads(self.nesoi(client, node, "apply", *arguments)), changes)
        self.assertEqual(json.loads(self.nesoi(client, node, "diff", *arguments)), {})
        source.write_text("count: -1\n")
        self.nesoi(client, node, "apply", folder, exit_code=1)

        with self.running(instance, node, "run", "--app", f"shop={file}", "--srv", "shop/one", "--verify",
                          """sh -c 'grep -q "#" "$0" || exit 7'""", "--", "sleep", "infinity"):
            eventually("the instance runs", lambda: node.get("/srv/shop/one"))
            source.write_text("count: 2 # two\n")
            self.nesoi(client, node, "apply", folder, "--rollout", "--bake", "0")
            self.assertEqual(get_json(node, "/app/shop/rollout")["state"], "promoted")
            source.write_text("count: 3\n")
            self.assertIn("exit code 7", self.nesoi(client, node, "rollout", "/app/shop", source, exit_code=1))
            self.assertEqual({file.read_bytes(), node.get("/app/shop/config")}, {b"count: 2 # two\n"})

    def _follow_a_template(self, client: Build, node: Node) -> None:
        source, file = self.folder / "template", self.folder / f"{node.id}.rendered"
        source.write_text("{{app/shop/count}}{{#srv/db:sql}} {{address}}:{{port}}{{/srv/db:sql}}")
        with self.running(client, node, "run", "--template", f"{source}={file}", "--", "sleep", "infinity"):
            eventually("run renders the file", lambda: file.exists() and file.read_text() == "2")
            node.put("/srv/db/one", {"name": "one", "endpoints": {"sql": "tcp://127.0.0.1:5432"}})
            eventually("the file has the host", lambda: file.read_text() == "2 127.0.0.1:5432")

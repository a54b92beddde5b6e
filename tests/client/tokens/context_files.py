# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""--as-context, --context-file and nesoi context import."""

import json

from support.client.setups import SetupTest
from support.needs import needs
from support.patience import eventually


@needs("long")
class ContextFiles(SetupTest):
    def setUp(self):
        super().setUp()
        self.init()
        self.first.start()
        self.first.put("/app/shop", {"config": "first"})
        self.file = self.folder / "web.context"
        self.shell("umask 022;"
                   "nesoi token create web --preset instance --app shop --srv shop --as-context >web.context")
        self.context = json.loads(self.file.read_text())

    def caller(self, *arguments: object, **keywords: str) -> str:
        return json.loads(self.client(0, "whoami", "--json", *arguments, **keywords).stdout)["token"]["name"]

    def replace(self, **fields: object) -> None:
        self.context |= fields
        (self.folder / "next").write_text(json.dumps(self.context))
        (self.folder / "next").replace(self.file)

    def test_the_file_is_private_and_has_nothing_of_its_creator(self):
        self.assertEqual(self.file.stat().st_mode & 0o777, 0o600)
        url = self.first.url.replace("//", "//proxy:hunter2@")
        printed = json.loads(self.client(0, "token", "rotate", "web", "--as-context", "--node", url, "--ca",
                                         self.join_file, "--token-command", f"echo {self.first.token}").stdout)
        self.assertEqual(printed, {"nesoi_context": 1, "nodes": [self.first.url], "token": printed["token"],
                                   "ca": self.first.certificate.read_text()})
        self.assertEqual(self.caller("--context-file", "-", text=json.dumps(printed)), "web")

    def test_a_removed_node_is_noted(self):
        def rotate(url: str) -> str:
            self.replace(nodes=[self.first.url, url], token=self.first.token)
            result = self.client(0, "token", "rotate", "web", "--as-context", "--context-file", self.file,
                                 "--copies", 1)
            self.assertCountEqual(json.loads(result.stdout)["nodes"], [self.first.url, url])
            return result.stderr

        self.assertIn(f"includes {self.second.url},", rotate(self.second.url))  # Like one that is forgotten
        self.join(self.second)
        self.second.start()
        by_name = f"https://localhost:{self.second.port}"
        self.assertNotIn("Note", rotate(by_name))
        member = "/cluster/members/" + self.second.get("/cluster")["self"]["id"]
        eventually("both are members", lambda: self.second.address in self.client(0, "members").stdout)
        self.second.kill()
        self.assertNotIn("Note", rotate(self.second.url))
        eventually("the node is removed", lambda: self.first.request("DELETE", member)[0] == 204)
        eventually("it has left", lambda: "left" in self.client(0, "members").stdout)
        for url in (self.second.url, by_name):
            self.assertRegex(rotate(url), f"includes {url}, .* removed .* has {self.first.address}\\. ")

    def test_a_token_without_a_secret_is_named(self):
        printed = json.loads(self.client(0, "token", "create", "people", "--preset", "reader", "--as-context",
                                         "--issuer", "https://127.0.0.1:9", "--claim", "groups=ops").stdout)
        self.assertEqual((printed["token_name"], printed.get("token")), ("people", None))

    def test_an_import_needs_no_file_afterwards(self):
        self.client(0, "context", "import", "prod", self.admin)
        self.client(0, "context", "import", "prod", self.file)
        self.replace(nodes=[self.second.url])
        self.assertIn("another cluster", self.client(1, "context", "import", "prod", self.file).stderr)
        self.file.unlink()
        self.assertEqual(self.caller("--context", "prod"), "web")

    def test_the_token_goes_only_to_the_nodes_of_the_file(self):
        self.assertEqual(self.caller("--context-file", self.file, NESOI_NODE=self.second.url, NESOI_TOKEN="x"), "web")
        self.assertEqual(self.caller(NESOI_TOKEN=self.context["token"]), "web")
        other = f"https://localhost:{self.first.port}"
        self.client(2, "whoami", "--context-file", self.file, "--node", other)
        self.client(2, "whoami", NESOI_NODE=other)
        self.client(1, "get", "/app/shop", "--node", other, "--ca", self.first.certificate)
        self.client(2, "whoami", NESOI_CONTEXT="prod")
        self.assertIn("use --context-file", self.client(1, "whoami", "--token-file", self.file).stderr)

    def test_commands_paths_and_damage_are_refused_without_showing_the_token(self):
        token = self.context["token"]
        changes = [{"token_command": f"touch {self.folder}/ran"}, {"token_file": "/dev/null"}, {"ca": "ca.pem"},
                   {"nodes": []}, {"nodes": ["file:///"]}, {"token": token + "\r\nOrigin: x"}, {"nesoi_context": 2}]
        for text in ["", token, json.dumps(self.context)[:-2], *(json.dumps(self.context | one) for one in changes)]:
            self.file.write_text(text)
            for arguments in (["whoami", "--context-file"], ["context", "import", "prod"]):
                error = self.client(2, *arguments, self.file).stderr
                self.assertIn("is no context file", error)
                self.assertNotIn(token, error)
        self.assertFalse((self.folder / "ran").exists())
        self.assertNotIn(token, self.client(2, "whoami", NESOI_CONTEXT_FILE=json.dumps(self.context)).stderr)

    def test_an_instance_follows_the_token_and_the_nodes(self):
        config = self.folder / "shop.json"
        instance = self.start_client(None, "run", "--context-file", self.file, "--app", f"shop={config}", "--spread",
                                     "--srv", "shop/web1", "--ttl", 3, *self.program())

        def deliver(node, value: str) -> None:
            node.put("/app/shop", {"config": value})
            eventually(f"the instance has {value}", lambda: value in config.read_text())

        self.await_event("started")
        self.file.write_text("{")
        instance.await_output("stay in use")
        deliver(self.first, "despite the damage")
        self.replace(token=self.client(0, "token", "rotate", "web", "--overlap", 0).stdout.strip())
        deliver(self.first, "with the new token")

        self.join(self.second)
        self.second.start()
        self.replace(nodes=[self.first.url, self.folder_node("absent").url, self.second.url])
        self.first.kill()
        deliver(self.second, "from an added node")
        self.first.start()
        self.replace(nodes=[self.first.url])
        self.second.kill()
        deliver(self.first, "from the remaining node")
        eventually("the host is alive", self.first.alive_hosts)
        self.assertEqual(len(self.all_events("started")), 1)

    def test_the_cache_outlasts_a_change_of_the_nodes(self):
        command = ["--context-file", self.file, "run", "--app", "shop", "--env", "SHOP_", "--", "env"]
        self.first.put("/app/shop", {"config": {"port": 80}})
        self.client(0, *command, XDG_CACHE_HOME=str(self.folder))
        self.replace(nodes=[self.second.url])
        self.assertIn("SHOP_PORT=80", self.client(0, *command, XDG_CACHE_HOME=str(self.folder)).stdout)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The commands of nesoi that send one request, and nesoi watch."""

import json
import subprocess

from support.patience import eventually
from support.processes import LIMIT, ClientTest, clean_environment

SHOP = "/app/shop"
DOCUMENT = {"name": "shop", "config": {"currency": "EUR"}}


class Commands(ClientTest):
    def expect_success(self, *arguments, text: str = "") -> str:
        result = self.call(*arguments, text=text)
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        return result.stdout

    def test_resources_are_written_read_and_deleted(self):
        node = self.start_node()
        self.assertEqual(self.expect_success(node, "put", SHOP, text=json.dumps(DOCUMENT)), "created /app/shop\n")
        text = self.expect_success(node, "get", SHOP)
        self.assertEqual(json.loads(text)["config"], DOCUMENT["config"])
        file = self.folder / "shop.json"
        file.write_text(text.replace("EUR", "SEK"))
        self.assertEqual(self.expect_success(node, "put", SHOP, file), "replaced /app/shop\n")
        self.assertEqual(node.get(SHOP)["config"], {"currency": "SEK"})
        deleted = self.call(node, "delete", SHOP)
        self.assertEqual((deleted.returncode, deleted.stdout), (0, "deleted /app/shop\n"))
        self.assertRegex(deleted.stderr, r"\Anesoi: No live instance of /app/shop is known\..*\n\Z")
        self.assertEqual(node.get("/app"), {})

    def test_collections_are_tables(self):
        node = self.start_node()
        node.put(SHOP, DOCUMENT)
        node.put("/srv/shop/web1", {"endpoints": {"http": "http://10.0.0.7/"}})
        node.put("/srv/shop/other", {"endpoints": {"http": "http://10.0.0.8/\x1b[31m"}, "labels": ["canary"]})
        self.assertRegex(self.expect_success(node, "get", "/app"), r"^APPLICATION  UPDATED.*\nshop         20.*\n$")
        self.assertEqual(self.expect_success(node, "get", "/srv"), "SERVICE  HOSTS\nshop     other,web1\n")
        self.assertEqual(self.expect_success(node, "get", "/srv/shop"),
                         "HOST   STATE  ENDPOINTS                   LABELS\n"
                         "other  alive  http=http://10.0.0.8/?[31m  canary\n"
                         "web1   alive  http=http://10.0.0.7/\n")
        self.assertEqual(json.loads(self.expect_success(node, "--json", "get", "/srv")),
                         {"shop": {"hosts": ["other", "web1"]}})

    def test_members_are_listed(self):
        node = self.start_node()
        self.assertRegex(self.expect_success(node, "members"), rf"(?m)^127.0.0.1:{node.port} +alive .*sends this list$")

    def test_the_configuration_for_a_label_is_shown(self):
        node = self.start_node()
        patches = {"canary": {"theme": "new", "beta": True}, "web1": {"currency": None}, "late": {"theme": "late"}}
        node.put(SHOP, {"config": {"currency": "EUR", "theme": "old"}, "for": patches})

        def configuration(*options):
            return json.loads(self.expect_success(node, "get", *options, SHOP))
        self.assertEqual(configuration("--label", "unknown"), {"currency": "EUR", "theme": "old"})
        self.assertEqual(configuration("--label", "canary"), {"currency": "EUR", "theme": "new", "beta": True})
        self.assertEqual(configuration("--label", "canary", "--label", "late")["theme"], "late")
        self.assertEqual(configuration("--label", "late", "--label", "canary")["theme"], "new")
        node.put("/srv/shop/web1", {"endpoints": {}})
        self.assertEqual(configuration("--host", "web1"), {"theme": "old"})

    def test_an_export_can_be_imported(self):
        node = self.start_node()
        node.put(SHOP, DOCUMENT)
        node.put("/app/other", {"config": 1})
        text = self.expect_success(node, "export", SHOP)
        self.assertEqual(list(json.loads(text)["resources"]), [SHOP])
        self.assertEqual(self.expect_success(node, "import", "-", text=text), "Nothing differs.\n")
        node.put(SHOP, {"config": 2})
        dry = self.call(node, "import", "-", "--dry-run", text=text)
        self.assertEqual((dry.returncode, dry.stdout, dry.stderr),
                         (0, "replaced /app/shop\n", "nesoi: Nothing was written, because this is a dry run.\n"))
        self.assertEqual(node.get(SHOP)["config"], 2)
        self.assertEqual(self.expect_success(node, "import", "-", text=text), "replaced /app/shop\n")
        self.assertEqual(node.get(SHOP)["config"], DOCUMENT["config"])

    def test_a_command_gets_each_new_text(self):
        node = self.start_node()
        node.put("/srv/shop/web1", {"endpoints": {"http": "a"}})
        lines = self.folder / "lines"
        self.start_client(node, "watch", "/srv/shop", "--", "sh", "-c", f"grep -c '\"name\"' >>{lines}")

        def expect(text):
            eventually(f"the lines are {text!r}", lambda: lines.exists() and lines.read_text() == text, LIMIT)
        expect("1\n")
        node.put("/srv/shop/web1", {"endpoints": {"http": "a"}})  # Only a heartbeat
        node.put("/srv/shop/web2", {"endpoints": {"http": "a"}})
        expect("1\n2\n")
        node.request("DELETE", "/srv/shop/web1")
        expect("1\n2\n1\n")

    def test_problems_are_explained(self):
        node = self.start_node()
        missing = self.call(node, "get", SHOP)
        self.assertEqual((missing.returncode, missing.stdout), (1, ""))
        self.assertIn(SHOP, missing.stderr)
        invalid = self.call(node, "put", SHOP, text="{")
        self.assertEqual(invalid.returncode, 1)
        self.assertIn("JSON", invalid.stderr)
        node.kill()
        unreachable = self.call(node, "get", SHOP)
        self.assertEqual(unreachable.returncode, 3)
        self.assertIn(node.url, unreachable.stderr)

    def test_output_that_cannot_be_written_is_a_failure(self):
        node = self.start_node()
        with open("/dev/full", "w") as full:
            result = subprocess.run([self.nesoi, "export", "--node", node.url], stdout=full, stderr=subprocess.PIPE, text=True,
                                    timeout=LIMIT, env=clean_environment())
        self.assertEqual(result.returncode, 1, result.stderr)
        self.assertIn("cannot be written", result.stderr)

    def test_wrong_arguments_are_refused(self):
        for arguments, hint in [
            ([], "nesoi members"),
            (["gte", SHOP], "gte"),
            (["get", "app/shop"], "/app/shop"),
            (["get", SHOP, "--node", "127.0.0.1"], "http://127.0.0.1:6553"),
            (["get", SHOP, "--token-file", self.folder / "missing"], "--token-file"),
            (["run"], "--"),
            (["run", "--app", "=shop", "--", "true"], "NAME=FILE"),
            (["run", "--app", "a/b=c", "--", "true"], "NAME=FILE"),
            (["run", "--env", "SHOP_", "--", "true"], "--app"),
            (["run", "--app", "a=b", "--env", "1", "--", "true"], "--env"),
            (["run", "--app", "a=b", "--on-change", "KILL", "--", "true"], "restart"),
            (["run", "--check", "http://127.0.0.1", "--", "true"], "--srv"),
            (["run", "--srv", "a/b/c", "--", "true"], "SERVICE"),
            (["run", "--srv", "a", "--check", "ftp://x", "--", "true"], "tcp"),
            (["run", "--srv", "a", "--attribute", "ttl=3", "--", "true"], "ttl"),
            (["run", "--srv", "a", "--ttl", "0", "--", "true"], "--ttl"),
            (["put", SHOP, self.folder / "missing"], "missing"),
        ]:
            with self.subTest(arguments=arguments):
                result = self.call(None, *arguments)
                self.assertEqual(result.returncode, 2, result.stderr)
                self.assertIn(hint, result.stderr)

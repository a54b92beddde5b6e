# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi hook, with a real receiver."""

import base64
import hmac
import json

from support.client.changes import SHOP, ChangeTest
from support.client.policies import PolicyTest
from support.patience import eventually
from support.processes import LIMIT, free_port
from support.receiver import Receiver

HOOK = f"{SHOP}/web-hooks/mine"
SECRET = "a secret that is long enough"


class HookCommands(ChangeTest):
    def setUp(self):
        super().setUp()
        self.node.kill()
        self.node = self.start_node("--hook-timeout", int(LIMIT))
        self.receiver = Receiver(self, status=200)
        self.url = self.receiver.url

    def await_listed(self, text: str) -> str:
        eventually(f"the list has {text}", lambda: text in self.expect(0, "hook", "list").stdout)
        return self.expect(0, "hook", "list").stdout

    def test_a_hook_is_added_notified_tested_and_deleted(self):
        result = self.expect(0, "hook", "add", SHOP, "mine", self.url)
        self.assertEqual(result.stdout, f"created {HOOK}\n")
        self.assertIn("does not exist yet", result.stderr)
        self.assertRegex(self.expect(0, "hook", "list").stdout, f"\n{SHOP} +mine +{self.url} +unknown")
        self.node.put(SHOP, {"config": 1})
        self.await_listed(" ok ")
        notification = self.receiver.notifications[0].json()
        self.assertEqual((notification["name"], notification["uri"]), ("mine", self.node.url + SHOP))
        self.assertIn(notification["event"], ("created", "replaced"))  # A new leader may report either.
        for name in [SHOP, "mine"], [HOOK]:
            self.assertIn("status 200", self.expect(0, "hook", "test", *name).stdout)
        self.assertEqual(self.expect(0, "hook", "delete", SHOP, "mine").stdout, f"deleted {HOOK}\n")
        for command in "test", "delete":
            self.expect(1, "hook", command, SHOP, "mine")
        self.assertIn("nesoi hook add", self.expect(0, "hook", "list").stderr)

    def test_json_has_secrets_only_on_request_and_a_mask_cannot_be_stored(self):
        self.receiver.status, self.receiver.text = 500, b"password=hunter2"
        url = self.url.replace("//", "//me:hunter3@")
        self.assertNotIn("hunter", self.expect(0, "hook", "add", SHOP, "mine", "-", "--json", text=url).stdout)
        self.expect(0, "hook", "add", SHOP, "plain", self.url)
        self.assertNotIn("hunter", self.expect(1, "hook", "test", HOOK, "--json").stdout)
        self.assertIn("hunter2", self.expect(1, "hook", "test", HOOK, "--json", "--show-secrets").stdout)

        result = self.expect(0, "hook", "list", "--json")
        self.assertNotIn("hunter", result.stdout)
        self.assertIn("--show-secrets", result.stderr)
        hooks = json.loads(result.stdout)
        self.assertEqual(hooks[f"{SHOP}/web-hooks/plain"]["endpoint"], self.url)
        self.assertIn("me:***@", hooks[HOOK]["masked_endpoint"])
        self.assertIn("endpoint", self.expect(1, "put", HOOK, text=json.dumps(hooks[HOOK])).stderr)

        self.assertIn(url, self.expect(0, "hook", "list", "--show-secrets").stdout)
        hooks = json.loads(self.expect(0, "hook", "list", "--json", "--show-secrets").stdout)
        self.expect(0, "put", HOOK, text=json.dumps(hooks[HOOK]))
        self.assertEqual(self.node.get(HOOK)["endpoint"], url)

    def test_the_list_and_a_test_say_why_a_hook_fails(self):
        self.receiver.status, self.receiver.text = 500, b"no\x1b table, password=hunter2\n"
        self.expect(0, "hook", "add", SHOP, "mine", self.url.replace("//", "//me:hunter3@"))
        self.expect(0, "hook", "add", SHOP, "gone", f"http://127.0.0.1:{free_port()}/")
        self.node.put(SHOP, {"config": 1})
        self.await_listed("status 500")
        output = self.await_listed("Nothing listens")
        self.assertRegex(output, r"gone .* retrying .*Nothing listens.*\n.*mine .* retrying .*status 500.* table")
        self.assertNotRegex(output, "hunter|\x1b")
        self.assertIn("status 500", json.loads(self.expect(0, "hook", "list", "--json").stdout)[HOOK]["last_failure"])
        self.assertIn("status 500", self.expect(1, "hook", "test", HOOK).stderr)
        self.assertEqual(json.loads(self.expect(1, "hook", "test", HOOK, "--json").stdout)["status"], 500)

        self.receiver.status = 200
        self.expect(0, "hook", "test", HOOK)
        self.assertNotIn("status 500", self.await_listed(" ok "))

    def test_a_secret_signs_however_its_file_was_saved(self):
        file = self.folder / "secret"
        for encoding, end in ("utf-8", ""), ("utf-8-sig", "\r\n"), ("utf-16", "\r\n"):
            file.write_bytes((SECRET + end).encode(encoding))
            self.expect(0, "hook", "add", "/srv/shop", encoding, self.url, "--secret-file", file, "--refreshes")
            self.expect(0, "hook", "test", "/srv/shop", encoding)
            headers, body = self.receiver.notifications[-1]
            signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
            self.assertEqual(headers["webhook-signature"],
                             "v1," + base64.b64encode(hmac.digest(SECRET.encode(), signed, "sha256")).decode())
        self.assertIs(self.node.get("/srv/shop/web-hooks/utf-8")["refreshes"], True)

    def test_the_address_of_a_chat_is_never_shown(self):
        address = f"slack+{self.url}services/hunter2"
        results = [self.expect(0, "hook", "add", SHOP, "team", "-", text=address + "\n"),
                   self.expect(0, "hook", "list"), self.expect(2, "hook", "add", SHOP, address, "team"),
                   self.expect(2, "hook", "add", SHOP, "a", "b", address), self.expect(2, "hook", "add", SHOP, address)]
        self.assertNotIn("hunter2", "".join(result.stdout + result.stderr for result in results))
        self.assertIn("before the URL", results[-1].stderr)
        self.expect(0, "hook", "test", SHOP, "team")

    def test_bad_input_changes_nothing(self):
        self.expect(0, "hook", "add", SHOP, "mine", self.url)
        before = self.node.get("/web-hooks")
        self.assertIn("exists already", self.expect(1, "hook", "add", SHOP, "mine", self.url + "other").stderr)
        self.expect(1, "hook", "add", SHOP, "a", "no url")
        for secret, code in ("", 2), ("short", 1), (f"{SECRET}\n{SECRET}\n", 2):
            self.expect(code, "hook", "add", SHOP, "a", self.url, "--secret-file", "-", text=secret)
        for arguments in ["add", "/tokens/a", "a", self.url], ["add", "shop", "a", self.url], ["delete", SHOP], ["ls"]:
            self.expect(2, "hook", *arguments)
        self.assertEqual(self.node.get("/web-hooks"), before)

    def test_a_path_selects_hooks_on_all_pages(self):
        many = {f"/srv/s{n}/web-hooks/a": {"name": "a", "endpoint": self.url} for n in range(1100)}
        self.expect(0, "import", "-", text=json.dumps({"nesoi_export": 1, "resources": many}))
        self.expect(0, "hook", "add", SHOP, "mine", self.url)
        for path, wanted in {"/": {HOOK, *many}, "/app": {HOOK}, HOOK: {HOOK},
                             "/srv/s1": {"/srv/s1/web-hooks/a"}}.items():
            self.assertEqual(set(json.loads(self.expect(0, "hook", "list", path, "--json").stdout)), wanted)


class HooksWithTokens(PolicyTest):
    def test_a_token_manages_the_hooks_of_its_application(self):
        url = f"http://127.0.0.1:{free_port()}/"
        self.node.put("/tokens/bob", {"allow": {SHOP: "write"}})
        self.protect()
        self.run_as("admin", 0, "hook", "add", "/app/mail", "other", url)
        self.run_as("bob", 0, "hook", "add", SHOP, "mine", url)
        for path in [], [SHOP]:
            self.assertEqual(list(json.loads(self.run_as("bob", 0, "hook", "list", *path, "--json").stdout)), [HOOK])
        self.assertIn("permission", self.run_as("bob", 1, "hook", "delete", "/app/mail", "other").stderr)
        self.assertIn("permission", self.run_as("bob", 1, "hook", "list", "/app/mail").stderr)
        self.run_as("bob", 0, "hook", "delete", HOOK)

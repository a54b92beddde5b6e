# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Edits and returns to earlier versions in the web page."""

import json
import signal

from support.pages import PageTest
from support.patience import eventually

FILE = "# Settings\npassword: first-password\npool:\n  min: 5\n  max: 20\ncurrency: EUR\n"
TEXT = "Text of the file"


class EditInPageTest(PageTest):
    def setUp(self):
        super().setUp()
        self.start_nodes()
        self.alice = self.add_token("alice", {"/": "write"})
        self.store(FILE)

    def store(self, text: str, reason: str = "elsewhere") -> None:
        self.send(200 if self.node.request("GET", "/app/shop")[0] == 200 else 201, "PUT",
                  "/app/shop/config?format=yaml", text.encode(), {"Nesoi-Reason": reason})

    def stored(self, path: str = "/app/shop/config") -> bytes:
        return self.send(200, "GET", path).body

    def begin_edit(self, old: str, new: str) -> None:
        self.open("#/app/shop")
        self.sign_in(self.alice)
        self.browser.click("Edit")
        self.replace(old, new)

    def replace(self, old: str, new: str) -> None:
        self.browser.wait(f"the editor has {old!r}", lambda: old in self.browser.value(TEXT))
        self.browser.paste(TEXT, self.browser.value(TEXT).replace(old, new))

    def review_and_store(self) -> None:
        self.browser.click("Review changes")
        self.browser.click("Store")
        self.browser.await_text("The change is stored.")

    def test_an_edit_shows_its_warnings_and_differences_and_stores_no_mask(self):
        self.start_instance("web1")
        self.open("#/app/shop")
        self.sign_in(self.alice)
        self.browser.await_text("password: ***")
        self.assertNotIn("first-password", self.browser.run("return document.body.innerHTML"))
        self.picture("files")
        self.browser.click("Edit")
        self.replace("max: 20", "max: [")
        self.browser.click("Review changes")
        self.browser.await_text("line", "[role=alert]")
        self.replace("max: [", "max: 30\ncountry: no")
        self.browser.click("Review changes")
        self.browser.await_text("+ 30", ".differences")
        self.assertIn("line 6", self.browser.text(".notice.warning").lower())
        self.browser.fill("Reason", "A larger pool")
        self.picture("editor")
        self.browser.click("Store")
        self.browser.await_text("The change is stored.")
        self.assertEqual(self.stored().decode(), FILE.replace("max: 20", "max: 30\ncountry: no"))
        last = self.node.get("/app/shop/history")[0]
        self.assertEqual((last["by"], last["reason"]), ("alice", "A larger pool"))

    def test_an_edit_keeps_the_bytes_of_all_other_lines(self):
        text = "a=1\r\nb=ü\n\r\n\n\rc=OLD\r\nd=4\ne=5"
        encoders = {"utf-8": str.encode, "bom": lambda one: one.encode("utf-8-sig"),
                    "latin-1": lambda one: one.encode("latin-1"), "utf-16": lambda one: one.encode("utf-16"),
                    "utf-16be": lambda one: ("\ufeff" + one).encode("utf-16be"),
                    "crlf": lambda one: ("x\r\n" + one.replace("\r", "").replace("\n", "\r\n")).encode()}
        self.send(201, "PUT", "/app/folder/config?format=folder", {"other.json": '{"2": 1.0, "1": 2}'})
        self.open()
        self.sign_in(self.alice)
        for name, encode in encoders.items():
            self.send(201, "PUT", f"/app/{name}/config?format=text", encode(text))
            self.send(200, "PUT", f"/app/folder/files/a%20b/{name}%23.conf", encode(text))
            for view, path in ((f"#/app/{name}/edit", f"/app/{name}/config"),
                               (f"#/app/folder/edit?file=a%20b/{name}%23.conf",
                                f"/app/folder/files/a%20b/{name}%23.conf")):
                with self.subTest(view):
                    self.open(view)
                    self.replace("OLD", "né")
                    self.review_and_store()
                    self.assertEqual(self.stored(path), encode(text.replace("OLD", "né")))
        self.assertEqual(self.stored("/app/folder/files/other.json"), b'{"2": 1.0, "1": 2}')
        self.assertIsInstance(self.node.get("/app/folder")["config"]["a b/utf-8#.conf"], str)
        self.open("#/app/folder?file=other.json")
        self.browser.await_text('"2": 1.0')
        self.picture("folder")

        self.open("#/app/latin-1/edit")
        self.replace("né", "€")
        self.browser.click("Review changes")
        self.browser.await_text("Latin-1, which has no character “€”")

    def test_an_application_without_a_file_gets_none(self):
        self.send(201, "PUT", "/app/plain", b'{"name": "plain", "owner": 1.0, "config": {"2": 1, "1": 2, "old": 3}}')
        self.open("#/app/plain/edit")
        self.sign_in(self.alice)
        self.replace('"old": 3', '"new": null')
        self.review_and_store()
        document = json.loads(self.stored("/app/plain"), parse_float=str)
        self.assertEqual(list(document.pop("config").items()), [("2", 1), ("1", 2), ("new", None)])
        self.assertEqual(document | {"updated_at": ""}, {"name": "plain", "owner": "1.0", "updated_at": ""})
        self.start_instance("web1", application="plain")
        self.open("#/app/plain/edit")
        self.replace("null", "4")
        self.browser.click("Review changes")
        self.browser.click("Options of the rollout")
        self.browser.fill("Bake time", "1")
        self.browser.click("Roll out")
        self.browser.await_text("Promoted")
        self.assertNotIn("config_file", self.node.get("/app/plain"))

    def test_an_edit_that_meets_another_overwrites_nothing_and_can_be_merged(self):
        self.begin_edit("max: 20", "max: 30")
        self.browser.click("Review changes")
        self.browser.await_text("Make the change")
        self.store(FILE.replace("EUR", "CHF"), "Swiss customers")
        self.browser.await_text("The file has changed while you were editing it")
        self.assertEqual(self.browser.controls("Store") + self.browser.controls("Review changes"), [])
        self.assertIn("Swiss customers", self.browser.text())
        self.assertIn("CHF", self.browser.text(".differences"))
        self.picture("conflict")
        self.browser.click("Merge with my edit")
        self.browser.await_text("The text now has both changes.")

        self.store(FILE.replace("EUR", "CHF").replace("20", "25"))
        self.browser.click("Merge with my edit")
        self.browser.await_text("You have both changed the same lines")
        self.browser.click("Review changes")
        self.browser.await_text("Line 5 still has a marker")
        self.replace("<<<<<<< your edit\n  max: 30\n=======\n  max: 25\n>>>>>>> the stored version\n", "  max: 35\n")
        self.review_and_store()
        self.assertEqual(self.stored().decode(), FILE.replace("EUR", "CHF").replace("20", "35"))

    def test_the_node_refuses_an_edit_before_the_page_has_noticed_the_other_one(self):
        self.begin_edit("max: 20", "max: 30")
        self.browser.click("Review changes")
        self.browser.await_text("Make the change")
        self.browser.run("""
            await fetch('../app/shop/config', {method: 'PUT', body: arguments[1],
                                               headers: {Authorization: arguments[0]}});
            [...document.querySelectorAll('button')].find(button => button.innerText === 'Store')?.click();
        """, f"Bearer {self.node.token}", FILE.replace("EUR", "CHF"))
        self.browser.await_text("The file has changed while you were editing it")
        self.assertEqual(self.stored().decode(), FILE.replace("EUR", "CHF"))
        self.assertIn("max: 30", self.browser.value(TEXT))

    def test_an_edit_survives_a_revoked_token_a_reload_and_a_full_disk(self):
        self.begin_edit("max: 20", "max: 30")
        self.send(204, "DELETE", "/tokens/alice")
        self.browser.await_text("Your edit is kept")
        self.browser.reload()
        self.sign_in()
        self.browser.click("Review changes")
        self.browser.await_text("Make the change")
        self.node.limit_files(0)
        self.browser.click("Store")
        self.browser.await_text("disk", "[role=alert]")
        self.node.limit_files()
        eventually("the node is ready", lambda: self.node.request("GET", "/readyz")[0] == 200)
        self.browser.click("Store")
        self.browser.await_text("The change is stored.")
        self.assertEqual(self.stored().decode(), FILE.replace("20", "30"))

    def test_after_a_lost_response_the_page_finds_out_that_the_edit_is_stored(self):
        self.begin_edit("max: 20", "max: 30")
        self.browser.click("Review changes")
        self.browser.await_text("Make the change")
        self.browser.run("""
            const send = fetch;
            window.fetch = async (url, options) => {
                const response = await send(url, options);
                return url === '../app/shop' && options.method === 'PUT' ? Promise.reject(new TypeError()) : response;
            };""")
        self.browser.click("Store")
        self.browser.await_text("Your edit is stored.")
        self.assertEqual(len(self.node.get("/app/shop/history")), 2)

    def test_an_edit_survives_a_node_that_freezes(self):
        self.begin_edit("max: 20", "max: 30")
        self.node.send_signal(signal.SIGSTOP)
        self.browser.await_text("This is the last known state")
        self.replace("min: 5", "min: 6")
        self.node.send_signal(signal.SIGCONT)
        self.browser.await_no_text("This is the last known state")
        self.review_and_store()
        self.assertEqual(self.stored().decode(), FILE.replace("20", "30").replace("5", "6"))

    def test_under_a_policy_an_edit_becomes_a_proposal_and_outlasts_its_rejection(self):
        self.start_instance("web1")
        self.node.put("/policies/prod", {"covers": "/app/shop", "approvals": 1})
        self.begin_edit("max: 20", "max: 30")
        self.browser.click("Review changes")
        self.browser.await_text("The rollout starts after 1 approval.")
        self.assertEqual(self.browser.controls("Store"), [])
        self.browser.click("Options of the rollout")
        self.browser.fill("Steps", "1,")
        self.browser.await_text("Why it cannot be rolled out")
        self.browser.fill("Steps", "")
        self.browser.await_no_text("Why it cannot be rolled out")
        self.browser.fill("Bake time", "45")
        self.browser.click("Propose")
        self.browser.await_text("Waiting for approval (0 of 1)")
        self.assertEqual(self.node.get("/app/shop/rollout/proposal")["options"], {"bake": "45"})
        self.run_nesoi("reject", "/app/shop", "--reason", "too many")
        self.browser.click("Edit this change")
        self.assertEqual(self.browser.value(TEXT), FILE.replace("20", "30"))

    def test_an_edit_can_be_rolled_out(self):
        self.start_instance("web1")
        self.begin_edit("max: 20", "max: 30")
        self.browser.click("Review changes")
        self.browser.click("Options of the rollout")
        self.browser.fill("Bake time", "1")
        self.browser.await_text("watches each step for 1 s")
        self.browser.click("Roll out")
        self.browser.await_text("Promoted")
        self.assertEqual((self.folder / "shop-web1").read_text(), FILE.replace("20", "30"))
        self.browser.click("Files")
        self.browser.await_text("max: 30")
        self.assertEqual(self.browser.controls("Continue your edit"), [])

    def test_a_return_to_an_earlier_version_brings_back_its_pins(self):
        self.run_nesoi("secret", "put", "db", text="first-value")
        self.store(FILE.replace("first-password", "nesoi-secret(db)"), "Use a secret")
        earlier = self.node.get("/app/shop")
        latest = json.loads(self.send(201, "PUT", "/secrets/db", b"second-value").body)["version"]
        self.send(200, "PATCH", f"/app/shop?pin=db:{latest}", {"config": {"currency": "CHF"}},
                  {"Nesoi-Reason": "Swiss customers"})
        self.open("#/app/shop/history")
        self.sign_in(self.alice)
        self.browser.click("Use a secret")
        self.browser.await_text("nesoi-secret(db)", ".differences")
        self.picture("history")
        name = self.browser.text("details[open] .version")
        self.assertEqual(json.loads(self.run_nesoi("undo", "/app/shop", name, "--dry-run", "--json")), earlier)
        self.browser.click("Return to this version…")
        self.browser.await_text("secret db", ".differences")
        self.picture("return")

        self.send(200, "PATCH", "/app/shop", {"config": {"late": True}})
        self.browser.await_text("has changed in the meantime")
        self.assertEqual(self.browser.controls("Store"), [])
        self.browser.click("Show the new differences")
        self.browser.await_text("late", ".differences")
        self.browser.click("Store")
        self.browser.await_text("The change is stored.")
        self.assertEqual(self.node.get("/app/shop") | {"updated_at": ""}, earlier | {"updated_at": ""})
        self.assertEqual(self.node.get("/app/shop/history")[0]["reason"], f"Undo: back to {name}")

    def test_a_deleted_application_keeps_an_edit_and_can_be_brought_back(self):
        self.begin_edit("max: 20", "max: 30")
        self.send(204, "DELETE", "/app/shop")
        self.browser.await_text("This file has been deleted")
        self.browser.click("History")
        self.browser.await_text("You have not stored your edit of /app/shop.")
        self.browser.click("elsewhere")
        self.browser.click("Return to this version…")
        self.browser.click("Store")
        self.browser.await_text("The change is stored.")
        self.browser.click("Continue your edit")
        self.review_and_store()
        self.assertEqual(self.stored().decode(), FILE.replace("20", "30"))

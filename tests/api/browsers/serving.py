# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""How a node serves its web page, and tells it of changes."""

import re
import subprocess

from support.patience import eventually
from support.policies import PolicyTest
from support.processes import LIMIT, DevNode, Node, clean_environment
from support.recipes import ROOT
from support.rollouts import REPORT, ROLLOUT, RoutesTest, ask

HTML = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"
BROWSERS = {"over HTTP": {"Accept": HTML, "Accept-Language": "en", "Upgrade-Insecure-Requests": "1"},
            "over HTTPS": {"Accept": HTML, "Accept-Language": "en", "Sec-Fetch-Dest": "document"}}
PROGRAMS = {"Python": {}, "curl": {"Accept": "*/*"},
            "Java 8": {"Accept": "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2"},
            "Java 17": {"Accept": "text/html, image/gif, image/jpeg, */*; q=0.2"},
            "Scrapy": {"Accept": HTML, "Accept-Language": "en"},
            "a script in a page": {"Accept": "*/*", "Accept-Language": "en", "Sec-Fetch-Dest": "empty"}}
ISSUER = "https://id.example:8443/realms/acme"


def parse_policy(text: str) -> dict[str, str]:
    return dict(rule.strip().partition(" ")[::2] for rule in text.split(";"))


class WayToThePage(PolicyTest):
    def test_browsers_are_sent_to_the_page_without_a_token(self):
        for name, fields in BROWSERS.items():
            for target in "/", "/ui":
                answer = ask(self.node.port, "GET", target, fields=fields)
                self.assertEqual((answer.status, answer.fields["Location"]), (302, "ui/"), name)

    def test_programs_get_json(self):
        for name, fields in PROGRAMS.items():
            index = self.ask("dev", 200, "GET", "/", fields=fields).json()
            self.assertEqual((index["name"], index["page"]), ("nesoi", f"{self.node.url}/ui/"), name)
            self.assertEqual(ask(self.node.port, "GET", "/", fields=fields).status, 401, name)

    def test_only_the_files_of_the_page_need_no_token(self):
        files = [file for file in (ROOT / "web").iterdir() if file.suffix in (".js", ".css")]
        for name in "", "icon.svg", "sign-in.json", *(file.name for file in files):
            self.assertEqual(ask(self.node.port, "GET", f"/ui/{name}").status, 200, name)
        for name in "index.html", "tsconfig.json", "eslint.config.cjs", "..", "../app/shop", "..%2Fapp%2Fshop", "a/b":
            self.assertIn(ask(self.node.port, "GET", f"/ui/{name}").status, (400, 401, 404), name)


class Serving(RoutesTest):
    def test_the_page_has_a_strict_policy_with_a_new_nonce(self):
        node, nonces = self.start_node(), set()
        for _ in range(2):
            page = self.send(node, 200, "GET", "/ui/")
            (nonce,) = set(re.findall(r'nonce="(\w{32})"', page.body.decode()))
            nonces.add(nonce)
            self.assertEqual(parse_policy(page.fields["Content-Security-Policy"]), {
                "default-src": "'none'", "script-src": f"'nonce-{nonce}'", "style-src": f"'nonce-{nonce}'",
                "img-src": "'self'", "connect-src": "'self'", "base-uri": "'none'", "form-action": "'none'",
                "frame-ancestors": "'none'", "require-trusted-types-for": "'script'", "trusted-types": "'none'"})
        self.assertEqual(len(nonces), 2)
        expected = {"Content-Type": "text/html; charset=utf-8", "Cache-Control": "no-store", "X-Frame-Options": "DENY",
                    "X-Content-Type-Options": "nosniff", "Referrer-Policy": "same-origin",
                    "Cross-Origin-Opener-Policy": "same-origin", "Set-Cookie": None}
        self.assertEqual({name: page.fields[name] for name in expected}, expected)

    def test_browsers_check_their_copies_of_the_files(self):
        node = self.start_node()
        for name, kind in ("main.js", "text/javascript"), ("style.css", "text/css"), ("icon.svg", "image/svg+xml"):
            fields = self.send(node, 200, "GET", f"/ui/{name}").fields
            self.assertEqual((fields.get_content_type(), fields["Cache-Control"], fields["X-Content-Type-Options"]),
                             (kind, "no-cache", "nosniff"))
            self.assertIn("sandbox", parse_policy(fields["Content-Security-Policy"]))
            self.send(node, 304, "GET", f"/ui/{name}", fields={"If-None-Match": fields["ETag"]})
            self.send(node, 200, "GET", f"/ui/{name}", fields={"If-None-Match": '"of-another-release"'})

    def test_the_page_may_reach_only_its_provider(self):
        self.assertEqual(self.start_node().get("/ui/sign-in.json"), {})
        node = self.start_node("--ui-issuer", ISSUER, "--ui-client-id", "page", "--ui-scope", "groups openid")
        self.assertEqual(node.get("/ui/sign-in.json"),
                         {"issuer": ISSUER, "client_id": "page", "scope": "groups openid"})
        policy = parse_policy(self.send(node, 200, "GET", "/ui/").fields["Content-Security-Policy"])
        self.assertEqual(policy["connect-src"], "'self' https://id.example:8443")

    def test_ui_off_removes_the_page(self):
        node = self.start_node("--ui", "off", "--ui-issuer", ISSUER)
        for target in "/ui", "/ui/", "/ui/main.js", "/ui/sign-in.json":
            self.assertIn("--ui off", self.send(node, 404, "GET", target).json()["detail"])
        for fields in BROWSERS.values():
            index = self.send(node, 200, "GET", "/", fields=fields).json()
            self.assertNotIn("page", index)
            self.assertIn("nesoi-admin", index["help"])

    def test_a_development_node_prints_the_link_if_it_has_the_page(self):
        for mode in "on", "off":
            node = DevNode(self.nesoid, self.folder, "--ui", mode)
            self.addCleanup(node.kill)
            node.start()
            eventually("the node prints the first steps", lambda: " status\n" in node.log())
            self.assertEqual(f"{node.url}/ui/\n" in node.log(), mode == "on", node.log())

    def test_bad_settings_are_refused(self):
        for option, values in {
            "--ui": ["maybe", "true"],
            "--ui-issuer": ["id.example", "http://id.example", "https://", "https://id.example?a", "https://*.example",
                            "https://a:b@id.example", "https://id.example; script-src *", "https://id.example;sandbox"],
            "--ui-client-id": ["a b", "ü", "a" * 256, "a\n"],
            "--ui-scope": ["email", "openidx", "openid,email", "openid  email", "openid\n"],
        }.items():
            for value in values:
                result = subprocess.run([self.nesoid, "--check", "--data-file", self.folder / "a.db", option, value],
                                        capture_output=True, text=True, timeout=LIMIT, env=clean_environment())
                self.assertEqual(result.returncode, 2, (option, value))
                self.assertIn(option, result.stderr)

    def test_settings_that_lack_an_issuer_cause_a_warning(self):
        for option in "--ui-client-id", "--ui-scope":
            self.assertIn("need --ui-issuer", self.start_node(option, "openid").log())

    def test_all_is_writable_on_an_open_node(self):
        self.assertEqual(self.start_node().get("/?writable=/app/shop&writable=/srv/shop")["writable"],
                         ["/app/shop", "/srv/shop"])


class Revision(RoutesTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_node()
        self.prepare(self.node, hosts=2)

    def revision(self, node: Node | None = None) -> str:
        return self.send(node or self.node, 200, "GET", "/cluster").fields["Nesoi-Revision"]

    def await_change(self, before: str, node: Node | None = None) -> None:
        eventually("the revision changes", lambda: self.revision(node) != before)

    def test_it_changes_with_a_write_and_a_deletion(self):
        for method, body, status in ("PUT", b"a: 1", 201), ("DELETE", None, 204):
            before = self.revision()
            self.send(self.node, status, method, "/app/mail" + ("/config?format=yaml" if body else ""), body)
            self.assertNotEqual(self.revision(), before)

    def test_it_changes_with_a_write_to_another_node(self):
        other = self.start_node("--seed", f"127.0.0.1:{self.node.port}")
        self.await_leader([self.node, other])
        before = self.revision(other)
        self.node.put("/app/mail", {"config": 1})
        self.await_change(before, other)

    def test_it_changes_with_the_step_of_a_rollout(self):
        rollout = self.start(self.node, "?bake=1&timeout=600")
        self.register(self.node, rollout["steps"][0][0], rollout["version"])
        in_first_step = []

        def has_advanced() -> bool:
            revision = self.revision()
            if self.node.get(ROLLOUT)["step"] > 1:
                return True
            in_first_step.append(revision)
            self.register(self.node, rollout["steps"][0][0], rollout["version"])
            return False

        eventually("the second step begins", has_advanced)
        self.await_change(in_first_step[-1])

    def test_it_changes_with_the_report_of_an_instance(self):
        before = self.revision()
        self.node.put(REPORT, {"refused": {"/app/shop": {"cause": "check", "detail": "Bad.", "version": self.base}}})
        self.await_change(before)

    def test_it_changes_with_a_restart(self):
        before = self.revision()
        self.node.kill()
        self.node.start()
        self.assertNotEqual(self.revision().partition("-")[0], before.partition("-")[0])

    def test_heartbeats_and_keep_alives_leave_it_alone(self):
        host = b'{"name": "web1", "endpoints": {}, "ttl": 600}'

        def stays() -> bool:
            """The status of the first writes follows them a moment later, so one round may see a change."""
            before = self.revision()
            for _ in range(20):
                beat = self.send(self.node, 200, "PUT", "/srv/shop/web1", host, {"Prefer": "keep-alive"})
                if beat.fields["Preference-Applied"]:
                    self.send(self.node, 204, "POST", "/srv/shop/web1/keep-alive", None,
                              {"If-Match": beat.fields["ETag"]})
            self.assertEqual(beat.fields["Preference-Applied"], "keep-alive")
            return self.revision() == before

        eventually("the revision stays the same", stays, 10)

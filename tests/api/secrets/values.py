# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Storing, listing, reading and destroying the versions of secrets, and who may do that."""

import json
import time

from support.jwts import Key
from support.needs import needs
from support.patience import eventually
from support.policies import REASON
from support.rollouts import ask

from .secretsetup import NO_VERSION, SecretTest, reference


class Versions(SecretTest):
    def test_a_value_comes_back_as_it_was_sent(self):
        for value in (b"x", b" a\r\n\n", b'"\\\t\x01\x7f', "\ufeffé€\u2028😀".encode(), b"x" * 65536, b"\x01" * 65536,
                      b"{}", reference().encode()):
            with self.subTest(value[:20]):
                stored = self.ask("admin", 201, "PUT", "/secrets/db", value)
                version = stored.json()["version"]
                self.assertEqual(stored.fields["Location"], f"/secrets/db/{version}")
                self.assertNotIn("ciphertext", stored.json())
                for name in (version, "latest"):
                    answer = self.read(f"/secrets/db/{name}")
                    self.assertEqual((answer.body, answer.fields["Nesoi-Secret-Version"]), (value, version))
                    self.assertEqual(answer.fields["Cache-Control"], "no-store")
                answer = self.read(f"/secret-values?pin=db:{version}")
                self.assertEqual((answer.json(), answer.fields["Cache-Control"]), ({"db": value.decode()}, "no-store"))

    def test_what_is_no_text_is_refused(self):
        for value in (b"", b"a\0b", b"caf\xe9", "pw".encode("utf-16"), b"\xed\xa0\x80", b"\xc0\xaf"):
            self.refuse(400, "bad-secret", "PUT", "/secrets/db", value)
        self.refuse(413, "body-too-large", "PUT", "/secrets/db", b"x" * 65537)
        self.refuse(400, "bad-name", "PUT", "/secrets/a%20b", b"x")
        self.assert_problem(self.ask("admin", 400, "PUT", "/secrets/db", b"x", {"If-None-Match": "*"}), "bad-condition")
        self.assertEqual(self.read("/secrets").json(), {"secrets": []})

    def test_names_may_be_the_words_of_the_api(self):
        for name in ("latest", "none", "history", "web-hooks", "config"):
            version = self.store(name, name.encode())
            self.assertEqual(self.read(f"/secrets/{name}").json()["latest"], version)
            self.assertEqual(self.read(f"/secrets/{name}/latest").body, name.encode())
            self.assertEqual(self.read(f"/secret-values?pin={name}:{version}").json(), {name: name})

    def test_lists_show_versions_and_uses(self):
        first = self.store()
        self.node.put("/app/bank", {"config": reference()})
        second = self.ask("admin", 201, "PUT", "/secrets/db?copies=1", b"new", REASON).json()["version"]
        self.node.put("/app/mail", {"config": reference()})
        self.store("api")
        self.add_token("mailer", {"/secrets/db": "store", "/app/mail": "read"})
        [secret] = self.read("/secrets", "mailer").json()["secrets"]
        self.assertEqual(secret, self.read("/secrets/db", "mailer").json())
        self.assertEqual([(one["version"], one["client"], one.get("reason")) for one in secret["versions"]],
                         [(second, "admin", REASON["Nesoi-Reason"]), (first, "admin", None)])
        self.assertEqual((secret["latest"], secret["used_by"], secret["hidden_uses"]),
                         (second, [{"application": "/app/mail", "path": "/app/mail", "version": second}], 1))
        self.assertEqual([one["name"] for one in self.read("/secrets").json()["secrets"]], ["api", "db"])
        self.refuse(404, "no-secret", "GET", "/secrets/other")

    def test_several_values_come_all_or_not_at_all(self):
        pins = [f"pin=s{number}:{self.store(f's{number}', b'%d' % number)}" for number in range(51)]
        self.assertEqual(self.read("/secret-values?" + "&".join(pins[:50])).json(),
                         {f"s{number}": str(number) for number in range(50)})
        for query in ("", "&".join(pins), f"{pins[0]}&{pins[0]}", "pin", "pin=latest", "pin=s0", "pin=s0:latest",
                      "pin=s0:none", f"pin=:{NO_VERSION}", f"pin=..:{NO_VERSION}", f"pin=s0:{NO_VERSION.upper()}"):
            self.refuse(400, "bad-pin", "GET", f"/secret-values?{query}")
        self.assertIn("s7", self.refuse(404, "no-secret", "GET", f"/secret-values?{pins[0]}&pin=s7:{NO_VERSION}"))
        problem = self.ask("admin", 404, "GET", f"/secret-values?{pins[0]}&pin=s7:{NO_VERSION}").json()
        self.assertEqual(problem["secret"], "s7")

    def test_a_destroyed_version_stays_destroyed(self):
        first, second = self.store(value=b"one"), self.store(value=b"two")
        self.ask("admin", 204, "DELETE", f"/secrets/db/{second}?copies=1", fields=REASON)
        self.node.kill()
        self.node.start()
        for method, target in (("GET", f"/secrets/db/{second}"), ("DELETE", f"/secrets/db/{second}"),
                               ("GET", f"/secret-values?pin=db:{second}")):
            self.refuse(410, "secret-destroyed", method, target)
        self.assertEqual(self.read("/secrets/db/latest").body, b"one")
        for name in (NO_VERSION, "latest"):
            self.refuse(404, "no-secret", "DELETE", f"/secrets/db/{name}")
        self.ask("admin", 204, "DELETE", f"/secrets/db/{first}")
        for target in ("/secrets/db", "/secrets/db/latest"):
            self.refuse(404, "no-secret", "GET", target)
        self.assertEqual(self.read("/secrets").json(), {"secrets": []})

    def test_a_full_quota_refuses_a_value_but_no_destruction(self):
        self.add_token("small", {"/secrets": "store"}, quota=2000)
        version = self.store(value=b"x" * 1000, client="small")
        self.assert_problem(self.ask("small", 507, "PUT", "/secrets/db", b"x" * 1000), "storage-full", "quota")
        self.ask("small", 204, "DELETE", f"/secrets/db/{version}")
        self.store(value=b"x" * 500, client="small")

    def test_no_other_route_reads_or_writes_a_version(self):
        path = f"/secrets/db/{self.store()}"
        for method, target, body in (
                ("PUT", path, {}), ("PATCH", path, {}), ("DELETE", "/secrets/db", None),
                ("GET", f"{path}/history", None),
                ("POST", "/batch", {"requests": [{"method": "GET", "path": path}]}),
                ("POST", "/batch", {"requests": [{"method": "DELETE", "path": path}]}),
                ("POST", "/import", {"nesoi_export": 1, "resources": {path: {"ciphertext": ""}}}),
                *(("GET", f"{route}path={selected}", None) for selected in ("/secrets", "/secrets/db", path)
                  for route in ("/export?", "/history?", "/history?at=2999-01-01T00:00:00Z&", "/search?q=cipher&"))):
            with self.subTest(f"{method} {target}"):
                self.assertNotIn(b"ciphertext", self.node.request(method, target, body)[1])
        self.assertEqual(self.read(path).body, b"hunter2")
        self.assertNotIn(b"/secrets", self.read("/history").body)

    def test_an_open_node_has_no_secrets(self):
        node = self.start_node()
        for method, target in (("PUT", "/secrets/db"), ("GET", "/secrets/db/latest"),
                               ("DELETE", f"/secrets/db/{NO_VERSION}"), ("GET", f"/secret-values?pin=db:{NO_VERSION}")):
            self.refuse(403, "open-mode", method, target, b"x" if method == "PUT" else None, node=node)
        self.assertEqual(node.get("/secrets"), {"secrets": []})


class Permissions(SecretTest):
    def allowed(self, client: str, name: str = "prod-db") -> str:
        """Returns what a client can do with a secret."""
        kept, unused, forced = (self.store(name) for _ in range(3))
        requests = {"list": ("GET", f"/secrets/{name}"), "read": ("GET", f"/secrets/{name}/{kept}"),
                    "latest": ("GET", f"/secrets/{name}/latest"),
                    "values": ("GET", f"/secret-values?pin={name}:{kept}"),
                    "put": ("PUT", f"/secrets/{name}", b"x"), "destroy": ("DELETE", f"/secrets/{name}/{unused}"),
                    "force": ("DELETE", f"/secrets/{name}/{forced}?force=true")}
        fields = {"Authorization": f"Bearer {self.secrets[client]}"} if client != "anonymous" else {}
        statuses = {what: ask(self.node.port, *request, fields=fields).status for what, request in requests.items()}
        self.assertLessEqual(set(statuses.values()), {200, 201, 204, 401, 403})
        return " ".join(what for what, status in statuses.items() if status < 400)

    def test_only_a_rule_for_secrets_or_an_administrator_gives_access(self):
        everything = "list read latest values put destroy force"
        for allow, expected in (({"/": "write"}, ""), ({"/secrets": "read"}, "list read latest values"),
                                ({"/secrets/prod-*": "store"}, "list put destroy"),
                                ({"/secrets/prod-db": "write"}, everything), ({"/secrets/prod": "write"}, ""),
                                ({"/secrets": "write", "/secrets/prod-*": "none"}, ""),
                                ({"/tokens": "write"}, everything), ({"/tokens": "read"}, ""),
                                ({"/tokens": "write", "/secrets/prod-*": "store"}, "list put destroy")):
            with self.subTest(allow):
                self.node.request("DELETE", "/tokens/tried")
                self.add_token("tried", allow)
                self.assertEqual(self.allowed("tried"), expected)

    def test_anonymous_gets_nothing(self):
        self.node.put("/tokens/anonymous", {"allow": {"/": "write"}})
        self.assertEqual(self.allowed("anonymous"), "")
        self.refuse(400, "bad-rules", "PUT", "/tokens/anonymous", {"name": "anonymous", "allow": {"/secrets": "read"}})

    def test_a_refusal_does_not_tell_what_exists(self):
        version = self.store()
        for method, target in (("GET", "/secrets/{}"), ("GET", "/secrets/{}/latest"),
                               ("GET", "/secret-values?pin={}:{}"), ("DELETE", "/secrets/{}/{}")):
            there, missing = (self.refuse(403, "forbidden", method, target.format(name, version), client="ci")
                              for name in ("db", "missing"))
            self.assertEqual(there, missing.replace("missing", "db"))

    @needs("openssl")
    def test_a_claim_can_name_the_secrets_of_a_client(self):
        key, issuer = Key(self.folder), "https://127.0.0.1:1"
        trust = {"issuer": issuer, "audience": "nesoi", "claims": {"kind": "team"}, "keys": {"keys": [key.jwk]}}
        allow = {"/secrets/{sub}-db": "read", "/secrets/bank*": "store"}
        self.node.put("/tokens/teams", {"allow": allow, "trust": trust})
        claims = {"iss": issuer, "aud": "nesoi", "exp": int(time.time()) + 3600, "kind": "team"}
        self.secrets |= {subject: key.sign(claims | {"sub": subject}) for subject in ("prod", "test", "bank")}
        self.assertEqual([self.allowed("prod"), self.allowed("test")], ["list read latest values", ""])
        self.assertNotIn("read", self.allowed("bank", "bank-db"))

    def test_a_reencryption_is_one_line_of_the_audit_log(self):
        self.send(self.node, 200, "POST", "/secret-keys/reencrypt")
        self.node.put("/app/last", {"config": 1})
        eventually("the last line is written", lambda: "/app/last" in self.audit_log.read_text())
        self.assertEqual(self.audit_log.read_text().count("reencrypt"), 1)

    def test_each_version_that_is_read_is_a_line_of_the_audit_log(self):
        db, api = self.store(), self.store("api")
        self.add_token("shop", {"/secrets/db": "read", "/secrets/api": "read"})
        self.read("/secrets/db/latest", "shop")
        self.read(f"/secret-values?pin=db:{db}&pin=api:{api}", "shop")
        self.ask("shop", 404, "GET", f"/secret-values?pin=api:{api}&pin=db:{NO_VERSION}")
        self.ask("shop", 403, "GET", f"/secret-values?pin=api:{api}&pin=mail:{NO_VERSION}")
        self.ask("admin", 204, "DELETE", f"/secrets/db/{db}")
        eventually("the last line is written", lambda: '"status": 204' in self.audit_log.read_text())
        lines = [json.loads(line) for line in self.audit_log.read_text().splitlines() if '"/secret' in line]
        self.assertCountEqual(
            [(line["event"], line["token"], line["path"], line["status"]) for line in lines],
            [("write", "admin", "/secrets/db", 201), ("write", "admin", "/secrets/api", 201),
             *2 * [("read", "shop", f"/secrets/db/{db}", 200)], ("read", "shop", f"/secrets/api/{api}", 200),
             ("refusal", "shop", "/secret-values", 403), ("write", "admin", f"/secrets/db/{db}", 204)])

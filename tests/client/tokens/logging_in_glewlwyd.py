# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi login, with Debian's Glewlwyd. It can insist on HTTP Basic, and its renewals bring no ID token."""

import contextlib
import http.client
import json
import re
import sqlite3
import ssl

from support.fetched import unpacked
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port
from support.recipes import LOOPBACK, listens
from support.situations import SituationTest

SETTINGS = """
bind_address="127.0.0.1"
port={port}
external_url="https://127.0.0.1:{port}"
login_url="login.html"
api_prefix="api"
log_mode="console"
log_level="DEBUG"
use_secure_connection=true
secure_connection_key_file="issuer.key"
secure_connection_pem_file="issuer.pem"
user_module_path="{modules}/user"
client_module_path="{modules}/client"
user_auth_scheme_module_path="{modules}/scheme"
plugin_module_path="{modules}/plugin"
database={{type="sqlite3"; path="glewlwyd.db"}}
"""
SECRET = "a+b/c%41="  # Glewlwyd does not decode the secret in HTTP Basic.


@needs("glewlwyd", "openssl")
class WithGlewlwyd(SituationTest):
    def setUp(self):
        super().setUp()
        self.port, self.cookie = free_port(), ""
        self.certificate = self.make_certificate("issuer.pem", "issuer.key")
        issuer = f"https://{LOOPBACK}:{self.port}/api/oidc"
        self.options = ["--issuer", issuer, "--issuer-ca", str(self.certificate)]
        self.start_glewlwyd(issuer)
        self.node = self.start_secure_node("node.pem")
        del self.environment["NESOI_NODE"]
        self.environment["XDG_CONFIG_HOME"] = str(self.folder / "config")
        self.shell(f"""nesoi context set prod --node {self.node.url} --ca node.pem; nesoi context use prod
            nesoi token create ops --token-file admin.token --allow /=write {" ".join(self.options)} \\
                --claim email=alice@example.org --subject-claim email""")

    def start_glewlwyd(self, issuer: str) -> None:
        files = unpacked("glewlwyd") / "usr"
        with contextlib.closing(sqlite3.connect(self.folder / "glewlwyd.db")) as database:
            database.execute("PRAGMA synchronous = OFF")
            database.executescript((files / "share/dbconfig-common/data/glewlwyd/install/sqlite3").read_text())
        (self.folder / "glewlwyd.conf").write_text(SETTINGS.format(port=self.port, modules=files / "lib/glewlwyd"))
        self.run_beside(files / "bin/glewlwyd", "--config-file=glewlwyd.conf")
        eventually("Glewlwyd listens", lambda: listens(self.port))
        self.request("POST", "/auth/", {"username": "admin", "password": "password"})
        self.request("POST", "/user/", {"username": "alice", "password": "password", "email": "alice@example.org",
                                        "scope": ["openid", "g_profile"]})
        self.request("POST", "/mod/plugin/", {"module": "oidc", "name": "oidc", "display_name": "", "parameters": {
            "iss": issuer, "jwt-type": "ecdsa", "jwt-key-size": "256", "key": self.shell("cat issuer.key"),
            "cert": self.shell("openssl pkey -in issuer.key -pubout"), "jwks-show": True, "email-claim": "mandatory",
            "access-token-duration": 3600, "allow-non-oidc": True, "auth-type-refresh-enabled": True,
            "auth-type-device-enabled": True, "device-authorization-interval": 1}})

    def request(self, method: str, path: str, document: object = None) -> str | None:
        """Acts as Glewlwyd's web page. Returns the target of a redirection."""
        context = ssl.create_default_context(cafile=self.certificate)
        with contextlib.closing(http.client.HTTPSConnection(LOOPBACK, self.port, timeout=LIMIT, context=context)) as to:
            to.request(method, "/api" + path, document and json.dumps(document),
                       {"Content-Type": "application/json", "Cookie": self.cookie})
            response = to.getresponse()
            self.assertLess(response.status, 400, response.read())
        self.cookie = response.headers.get("Set-Cookie", self.cookie).partition(";")[0]
        return response.headers["Location"]

    def add_client(self, method: str) -> None:
        client = {"client_id": "nesoi", "authorization_type": ["device_authorization", "refresh_token"], "scope": [],
                  "token_endpoint_auth_method": [method]}
        if method != "none":
            client |= {"confidential": True, "client_secret": SECRET}
            (self.folder / "secret").write_text(SECRET)
            self.options += ["--client-secret-file", str(self.folder / "secret")]
        self.request("POST", "/client/", client)

    def sign_in_and_renew(self, method: str) -> None:
        self.add_client(method)
        login = self.start_client(None, "login", *self.options, environment=self.environment)
        eventually("nesoi shows the code", lambda: login.output().endswith("\n"))
        self.assertIn("confirm the code", login.output())
        self.cookie = ""
        self.request("POST", "/auth/", {"username": "alice", "password": "password"})
        self.request("PUT", "/auth/grant/nesoi", {"scope": "openid"})
        page = re.search(r"open \S+/api(\S+)", login.output())[1]
        self.assertIn("deviceComplete", self.request("GET", page + "&g_continue"))
        self.assertEqual(login.exit_code(), 0, login.output())

        settings, = self.folder.glob("config/nesoi/*.json")
        settings.write_text(re.sub(r'"renew_at": \d+', '"renew_at": 1', settings.read_text()))
        self.assertIn('"refresh_token"', settings.read_text())
        self.assertIn("alice@example.org", self.shell("nesoi whoami"))
        self.assertNotIn('"refresh_token"', settings.read_text())
        self.node.request("DELETE", "/tokens/ops")  # The node now refuses the JWT, as after its end.
        self.assertRegex(self.shell("! nesoi whoami"), "does not renew.*nesoi login")

    def test_a_public_client_signs_in(self):
        self.sign_in_and_renew("none")

    def test_a_client_sends_its_secret_in_the_body(self):
        self.sign_in_and_renew("client_secret_post")

    def test_a_client_sends_its_secret_with_http_basic(self):
        self.sign_in_and_renew("client_secret_basic")

    def test_a_wrong_secret_is_named(self):
        self.add_client("client_secret_basic")
        (self.folder / "secret").write_text("wrong")
        self.assertIn("and the secret in", self.shell("! nesoi login " + " ".join(self.options)))

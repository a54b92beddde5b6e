# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Which requests of web pages a node accepts. tests/web has the same rules with a real browser."""

import base64
import contextlib
import http.client
import itertools

from support.needs import needs
from support.policies import PolicyTest
from support.processes import LIMIT, DevNode, Node
from support.rollouts import Answer, RoutesTest, ask

FILE = "/app/shop/config?format=text"
OTHER = "https://other.example"
NAVIGATION = {"Accept": "text/html,*/*;q=0.8", "Accept-Language": "en", "Upgrade-Insecure-Requests": "1"}
# Pairs of Host and Origin. No site can make a browser send the first ones.
OWN_PAGES = [("127.0.0.1:6553", "http://127.0.0.1:6553"), ("10.0.0.1", "http://10.0.0.1"),
             ("[::1]:6553", "http://[::1]:6553"), ("localhost:6553", "http://localhost:6553"),
             ("10.0.0.1:8443", "https://10.0.0.1:8443")]
OTHER_PAGES = [("127.0.0.1:6553", origin) for origin in (
    OTHER, "null", "", "*", "http://127.0.0.1:8080", "http://127.0.0.1", "http://localhost:6553",
    "http://127.0.0.1:6553/", "ftp://127.0.0.1:6553", "http://127.0.0.1:6553.other.example")] + [
    (host, f"http://{host}") for host in (
        "rebound.example:6553", "nesoi", "127.0.0.1.other.example", "localhost.other.example", "a.localhost")]
NUMBERS = itertools.count()


def basic(secret: str) -> dict[str, str]:
    return {"Authorization": "Basic " + base64.b64encode(f"x:{secret}".encode()).decode()}


def send_head(node: Node, fields: dict[str, str]) -> Answer:
    """Announces a large body, and returns the response that comes without it."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port, timeout=LIMIT)) as connection:
        connection.request("PUT", FILE, headers=fields | {"Content-Length": "500000"})
        response = connection.getresponse()
        return Answer(response.status, response.headers, response.read())


class OriginTest(RoutesTest):
    node: Node

    def assert_write(self, status: int, fields: dict[str, str]) -> None:
        """Writes the file with only these headers. It must change if, and only if, the status is 200."""
        text = b"%d" % next(NUMBERS)
        answer = ask(self.node.port, "PUT", FILE, text, fields)
        self.assertEqual((answer.status, self.file(self.node) == text), (status, status == 200), (fields, answer.body))
        if status == 403:
            self.assertEqual(answer.json()["type"], "urn:nesoi:problem:web-page")

    def use(self, node: Node) -> None:
        self.node = node
        self.send(node, 201, "PUT", FILE, b"first")


class WithoutToken:
    """What holds for each node that can be written without a token. A subclass starts it."""

    def test_the_own_page_writes_under_an_address_or_localhost(self):
        for host, origin in OWN_PAGES:
            self.assert_write(200, {"Host": host, "Origin": origin})
            self.assert_write(200, {"Host": host, "Origin": origin, "Sec-Fetch-Site": "same-origin"})

    def test_other_pages_cannot_write(self):
        for host, origin in OTHER_PAGES:
            self.assert_write(403, {"Host": host, "Origin": origin})

    def test_the_word_of_the_browser_counts_more_than_the_host(self):
        for site in "cross-site", "same-site":
            self.assert_write(403, {"Host": "10.0.0.1", "Origin": "https://10.0.0.1", "Sec-Fetch-Site": site})

    def test_a_forwarded_host_permits_no_write(self):
        for host in "other.example", "10.0.0.1":
            self.assert_write(403, {"Origin": f"https://{host}", "X-Forwarded-Host": host, "X-Forwarded-Proto": "https",
                                    "Forwarded": f"host={host};proto=https"})

    def test_programs_write_without_an_origin(self):
        self.assert_write(200, {})
        self.assert_write(200, {"Host": "nesoi"})

    def test_each_method_and_the_routes_between_nodes_are_guarded(self):
        for method, target in (("DELETE", "/app/shop"), ("PATCH", "/app/shop"), ("POST", "/app/shop/rollout"),
                               ("POST", "/batch"), ("POST", "/import"), ("POST", "/ui/"), ("POST", "/cluster/leave"),
                               ("POST", "/cluster/compare"), ("POST", "/cluster/writes"), ("POST", "/cluster/status")):
            answer = ask(self.node.port, method, target, b"{}", {"Origin": OTHER})
            self.assertEqual((answer.status, answer.json()["type"]), (403, "urn:nesoi:problem:web-page"), target)

    def test_a_large_body_is_refused_before_it_is_sent(self):
        answer = send_head(self.node, {"Origin": OTHER})
        self.assertEqual((answer.status, answer.json()["type"]), (403, "urn:nesoi:problem:web-page"))

    def test_a_page_under_a_foreign_name_cannot_read(self):
        rebound = {"Host": "rebound.example:6553", "Accept-Language": "en"}
        for more in {}, {"Origin": "http://rebound.example:6553"}, {"Origin": "null"}:
            answer = ask(self.node.port, "GET", "/app/shop", fields=rebound | more)
            self.assertIn(answer.status, (403, 421), more)


class OpenNode(WithoutToken, OriginTest):
    def setUp(self):
        super().setUp()
        self.use(self.start_node("--cors-origin", OTHER))

    def test_an_invented_token_permits_no_write(self):
        for authorization in {"Authorization": "Bearer nesoi_" + "0" * 40}, basic("x"):
            self.assert_write(403, {"Origin": OTHER} | authorization)

    def test_a_page_that_may_read_gets_no_preflight_for_a_write(self):
        def ask_before(method: str) -> http.client.HTTPMessage:
            return ask(self.node.port, "OPTIONS", "/app/shop/rollout", fields={
                "Origin": OTHER, "Access-Control-Request-Method": method,
                "Access-Control-Request-Headers": "authorization"}).fields

        self.assertEqual(ask_before("GET")["Access-Control-Allow-Origin"], OTHER)
        self.assertEqual(ask_before("PUT")["Access-Control-Allow-Methods"], "GET, HEAD")
        self.assertEqual([name for name in ask_before("POST") if name.startswith("Access-Control-")], [])

    def test_a_page_that_may_read_can_use_any_name_of_the_node(self):
        answer = ask(self.node.port, "GET", "/app/shop",
                     fields={"Host": "config.example", "Origin": OTHER, "Accept-Language": "en"})
        self.assertEqual((answer.status, answer.fields["Access-Control-Allow-Origin"]), (200, OTHER))

    def test_the_page_at_the_public_url_writes(self):
        for url, origin in (("https://nesoi.example", "https://nesoi.example"),
                            ("https://nesoi.example:443/config/", "https://nesoi.example"),
                            ("HTTP://Nesoi.Example:80", "http://nesoi.example"),
                            ("http://nesoi.example:443", "http://nesoi.example:443"),
                            ("http://[::1]:8080/config", "http://[::1]:8080")):
            self.use(self.start_node("--public-url", url))
            self.assert_write(200, {"Host": "nesoi", "Origin": origin})
            for other in f"{origin}1", f"{origin}.other.example", origin.replace("://", "://a."), "null", "":
                self.assert_write(403, {"Host": "nesoi", "Origin": other})

    def test_the_public_name_needs_the_public_scheme_and_port(self):
        self.use(self.start_node("--public-url", "https://nesoi.example"))
        for host in "nesoi.example", "nesoi.example:6553":
            self.assert_write(403, {"Host": host, "Origin": f"http://{host}"})

    def test_without_the_web_page_no_page_writes(self):
        self.use(self.start_node("--ui", "off", "--public-url", "https://nesoi.example"))
        for host, origin in *OWN_PAGES, ("nesoi", "https://nesoi.example"):
            self.assert_write(403, {"Host": host, "Origin": origin})
        self.assert_write(200, {})


class DevelopmentNode(WithoutToken, OriginTest):
    def setUp(self):
        super().setUp()
        node = DevNode(self.nesoid, self.folder)
        self.addCleanup(node.kill)
        node.start()
        self.use(node)

    def test_only_the_own_page_reads(self):
        for status, pages in (200, OWN_PAGES), (403, OTHER_PAGES):
            for host, origin in pages:
                self.send(self.node, status, "GET", "/app/shop", fields={"Host": host, "Origin": origin})

    def test_a_link_on_another_site_opens_only_the_page(self):
        for target, status in ("/", 302), ("/ui/", 200), ("/app/shop", 403):
            self.send(self.node, status, "GET", target, fields=NAVIGATION | {"Sec-Fetch-Site": "cross-site"})

    def test_an_invented_token_permits_no_write(self):
        self.assert_write(403, {"Origin": OTHER, "Authorization": "Bearer nesoi_" + "0" * 40})


class KeyTest(OriginTest, PolicyTest):
    def start_with_key(self, *options: object) -> Node:
        return super().start_with_key("--cors-origin", OTHER, *options)

    def bearer(self, name: str) -> dict[str, str]:
        return {"Authorization": f"Bearer {self.secrets[name]}"}


class AnonymousWriter(WithoutToken, KeyTest):
    def setUp(self):
        super().setUp()
        self.node.put("/tokens/anonymous", {"allow": {"/": "write"}})

    def test_a_wrong_token_does_not_count_as_none(self):
        self.assert_write(401, {"Origin": self.node.url, "Authorization": "Bearer nesoi_" + "0" * 40})

    def test_basic_authentication_does_not_count_as_none(self):
        self.assert_write(403, {"Origin": self.node.url} | basic(self.secrets["dev"]))


class WithToken(KeyTest):
    def challenges(self, answer: Answer) -> list[str]:
        self.assertEqual(answer.status, 401)
        return [challenge.split()[0] for challenge in answer.fields.get_all("WWW-Authenticate")]

    @needs("openssl")
    def test_a_bearer_token_writes_under_any_name(self):
        self.add_people("people", "alice")
        for name in "dev", "people/alice":
            for host, origin in *OWN_PAGES, ("nesoi", "https://nesoi.example"), ("a.example", "https://a.example"):
                self.assert_write(200, {"Host": host, "Origin": origin} | self.bearer(name))
        self.assert_write(200, {"Origin": self.node.url, "Authorization": f"bearer {self.secrets['dev']}"})

    def test_a_page_that_may_read_cannot_write_with_its_token(self):
        for site in "cross-site", "same-site":
            self.assert_write(403, {"Origin": OTHER, "Sec-Fetch-Site": site} | self.bearer("dev"))
        self.assert_write(403, {"Origin": OTHER} | self.bearer("dev"))

    def test_the_own_page_writes_if_all_pages_may_read(self):
        self.node.kill()
        self.node.start(options=["--cors-origin", "*", "--public-url", "http://public.example"])
        for status, origin, more in ((200, "http://nesoi", {}), (200, "http://public.example", {}),
                                     (200, "https://proxy.example", {"Sec-Fetch-Site": "same-origin"}),
                                     (403, "http://nesoi:8080", {}), (403, "null", {})):
            self.assert_write(status, {"Host": "nesoi", "Origin": origin} | more | self.bearer("dev"))

    def test_the_page_can_do_only_what_its_token_may(self):
        answer = self.ask("auditor", 403, "PUT", FILE, b"x", {"Origin": self.node.url})
        self.assert_problem(answer, "forbidden")
        self.assert_unchanged()

    def test_no_page_writes_without_a_valid_token(self):
        for origin in self.node.url, OTHER:
            self.assert_write(401, {"Origin": origin})
            self.assert_write(401, {"Origin": origin, "Authorization": "Bearer nesoi_" + "0" * 40})
            self.assert_write(401, {"Origin": origin, "Cookie": f"token={self.secrets['dev']}"})

    def test_basic_authentication_is_only_for_programs(self):
        self.assert_write(200, basic(self.secrets["dev"]))
        for origin in self.node.url, OTHER, "null":
            self.assert_write(403, {"Origin": origin} | basic(self.secrets["dev"]))
        self.assertEqual(send_head(self.node, {"Origin": self.node.url} | basic(self.secrets["dev"])).status, 403)

    def test_a_token_does_not_open_the_routes_between_nodes(self):
        answer = self.ask("admin", 403, "POST", "/cluster/compare", b"{}", {"Origin": "https://nesoi.example"})
        self.assert_problem(answer, "web-page")

    def test_without_the_web_page_a_token_permits_no_write(self):
        self.node.kill()
        self.node.start(options=["--ui", "off"])
        self.assert_write(403, {"Origin": self.node.url} | self.bearer("dev"))

    def test_browsers_are_not_asked_for_a_password(self):
        for browser in NAVIGATION, {"Sec-Fetch-Dest": "empty"}, {"Sec-Fetch-Dest": "image"}, {"Nesoi-Page": "1"}:
            for token in {}, {"Authorization": "Bearer wrong"}:
                answer = ask(self.node.port, "GET", "/app/shop", fields=browser | token)
                self.assertEqual(self.challenges(answer), ["Bearer"], browser)
                self.assertEqual(self.challenges(send_head(self.node, browser | token)), ["Bearer"], browser)

    def test_programs_are_asked_for_a_password(self):
        for program in {}, {"Accept": "text/html, image/gif, image/jpeg, */*; q=0.2"}, {"Sec-Fetch-Mode": "cors"}:
            answer = ask(self.node.port, "GET", "/app/shop", fields=program)
            self.assertEqual(self.challenges(answer), ["Bearer", "Basic"], program)
            self.assertEqual(self.challenges(send_head(self.node, program)), ["Bearer", "Basic"], program)

    def test_writable_names_the_paths_that_the_token_may_change(self):
        self.add_token("operator", {"/srv/shop/web1": "write"})
        query = "/?writable=/app/shop&writable=/app/mail&writable=/srv/shop&writable=/srv/shop/web2"
        self.assertEqual({name: self.ask(name, 200, "GET", query).json()["writable"]
                          for name in ("admin", "dev", "auditor", "operator")},
                         {"admin": ["/app/shop", "/app/mail", "/srv/shop", "/srv/shop/web2"], "dev": ["/app/shop"],
                          "auditor": [], "operator": ["/srv/shop"]})
        self.assertNotIn("writable", self.node.get("/"))
        for path in "", "shop", "/nothing/shop":
            self.assertEqual(self.ask("dev", 400, "GET", f"/?writable={path}").json()["parameter"], "writable")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What other pages in the same browser can do to a node: those of other sites, and those that users have stored."""

import contextlib
import http.server
import json
import re
import threading
from collections.abc import Iterator

from support.pages import PageTest
from support.processes import DevNode, Node, free_port

HOOKS = "/app/shop/web-hooks"
PASSWORD = "hunter2"
# Sends a POST in each way that needs no preflight, and a PUT and a DELETE. A form puts "=" between a name and a value.
WRITE = """
    const [node, hooks, body] = arguments;
    for (const referrerPolicy of ['unsafe-url', 'no-referrer']) {
        for (const mode of ['no-cors', 'cors'])
            await fetch(node + hooks, {method: 'POST', body, mode, referrerPolicy}).catch(() => {});
    }
    const frame = Object.assign(document.createElement('iframe'), {name: `frame${frames.length}`});
    const form = Object.assign(document.createElement('form'),
                               {method: 'POST', action: node + hooks, enctype: 'text/plain', target: frame.name});
    const [name, value] = body.split('=');
    form.append(Object.assign(document.createElement('input'), {name, value}));
    document.body.append(frame, form);
    await new Promise(resolve => { frame.onload = resolve; form.submit(); });
    await fetch(`${node}/app/shop`, {method: 'PUT', body: '{"name": "shop", "config": 1}'}).catch(() => {});
    await fetch(`${node}/app/shop`, {method: 'DELETE'}).catch(() => {});
"""
POSTS_OF_WRITE = 5
# Returns all that the page can read of a URL. Unlike fetch(), an import sends Origin to the page's own origin, too.
READ = """
    const [url] = arguments;
    const frame = Object.assign(document.createElement('iframe'), {src: url});
    await new Promise(resolve => { frame.onload = resolve; document.body.append(frame); });
    const attempts = await Promise.allSettled([
        ...[{}, {mode: 'no-cors'}, {headers: {'Accept-Language': ''}}].map(
            options => fetch(url, {cache: 'no-store', ...options}).then(response => response.text())),
        import(url, {with: {type: 'json'}}).then(module => JSON.stringify(module.default)),
    ]);
    return [frame.contentDocument?.body.innerText, ...attempts.map(attempt => attempt.value)].join();
"""


class EmptyPage(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(b'<!DOCTYPE html><title>Another site</title><link rel="icon" href="data:,">')

    def log_message(self, *_):
        pass


@contextlib.contextmanager
def serve_site(port: int) -> Iterator[None]:
    with http.server.ThreadingHTTPServer(("127.0.0.1", port), EmptyPage) as server:
        thread = threading.Thread(target=server.serve_forever, args=[0.02])
        thread.start()
        try:
            yield
        finally:
            server.shutdown()
            thread.join()


class OtherSiteTest(PageTest):
    def setUp(self):
        super().setUp()
        self.site_port = free_port()
        self.enterContext(serve_site(self.site_port))
        self.sites = [f"http://{host}:{self.site_port}" for host in ("127.0.0.1", "other.example")]
        self.reader = f"http://reader.example:{self.site_port}"  # for --cors-origin
        self.hook = json.dumps({"name": "planted", "endpoint": f"http://127.0.0.1:{free_port()}/?a=b"})

    def tearDown(self):
        self.browser.take_problems()  # The browser logs what it refuses to do for these pages.

    def new_node_with_key(self) -> Node:
        """It has no TLS."""
        key = self.folder / "cluster.key"
        self.run_nesoid("--new-cluster-key", key)
        node = self.new_node("--cors-origin", self.reader, "--cluster-key-file", key)
        node.token = self.run_nesoid("--cluster-key-file", key, "--admin-token").strip()
        return node

    def store_shop(self) -> None:
        self.shop = self.node.put("/app/shop", {"config": {"password": PASSWORD}})

    def count_refused_posts(self) -> int:
        metrics = self.send(200, "GET", "/metrics").body.decode()
        return sum(map(int, re.findall(r'nesoi_http_requests_total.*"POST".*"403"} (\d+)', metrics)))

    def assert_unchanged(self) -> None:
        self.assertEqual((self.node.get("/app/shop"), self.node.get(HOOKS)), (self.shop, {}))

    def assert_cannot_write(self, url: str) -> None:
        before = self.count_refused_posts()
        self.browser.run(WRITE, url, HOOKS, self.hook)
        self.assert_unchanged()
        self.assertEqual(self.count_refused_posts() - before, POSTS_OF_WRITE, "Not all requests have reached the node.")

    def can_read(self, url: str) -> bool:
        return PASSWORD in self.browser.run(READ, f"{url}/app/shop")


class WithoutToken:
    """What holds for each node that can be used without a token. A subclass has make_node()."""

    has_reader = True

    def start(self) -> None:
        self.node.start()
        self.store_shop()

    def test_other_sites_neither_write_nor_read_nor_frame_the_page(self):
        self.node = self.make_node()
        self.start()
        # Under a name and without TLS, the node gets no Sec-Fetch-Site.
        for site, url in zip(self.sites * 2, [self.node.url] * 2 + [f"http://node.example:{self.node.port}"] * 2):
            with self.subTest(site=site, node=url):
                self.browser.open(site)
                self.assert_cannot_write(url)
                self.assertFalse(self.can_read(url))

        self.browser.open(self.sites[0])
        self.browser.run(READ, f"{self.node.url}/ui/")
        self.browser.driver.switch_to.frame(0)
        self.assertEqual(self.browser.run("return location.protocol"), "chrome-error:")
        self.browser.driver.switch_to.default_content()

        self.browser.open(self.reader)
        self.assertEqual(self.can_read(self.node.url), self.has_reader)
        self.assert_cannot_write(self.node.url)

        self.open()  # The same request works for the node's own page.
        post = "return (await fetch(arguments[0], {method: 'POST', body: arguments[1]})).status"
        self.assertEqual(self.browser.run(post, HOOKS, self.hook), 201)

    def test_a_site_that_directs_its_name_to_the_node_gains_nothing(self):
        """With DNS rebinding, the name of a loaded page gets another address. Here, its port gets another server."""
        self.node = self.make_node()
        url = f"http://rebound.example:{self.node.port}"
        with serve_site(self.node.port):
            self.browser.open(url)
        self.start()
        self.assert_cannot_write(url)
        self.assertFalse(self.can_read(url))


class OtherSitesAndOpenNode(WithoutToken, OtherSiteTest):
    def make_node(self) -> Node:
        return self.new_node("--cors-origin", self.reader)


class OtherSitesAndDevNode(WithoutToken, OtherSiteTest):
    has_reader = False

    def make_node(self) -> Node:
        node = DevNode(self.nesoid, self.folder)
        self.addCleanup(node.kill)
        return node


class OtherSitesAndAnonymous(WithoutToken, OtherSiteTest):
    def make_node(self) -> Node:
        return self.new_node_with_key()

    def start(self) -> None:
        super().start()
        self.node.put("/tokens/anonymous", {"allow": {"/": "write"}})


class OtherSitesAndTokens(OtherSiteTest):
    def assert_reader_cannot_write(self, url: str) -> None:
        """The browser remembers that a GET may have this header, and then sends the POST without a preflight."""
        self.store_shop()
        self.browser.open(self.reader)
        status = self.browser.run("""
            const [url, token, body] = arguments;
            const headers = {Authorization: `Bearer ${token}`};
            const {status} = await fetch(url, {headers});
            await fetch(url, {method: 'POST', headers, body}).catch(() => {});
            return status;""", url + HOOKS, self.node.token, self.hook)
        self.assertEqual(status, 200)
        self.assert_unchanged()

    def test_a_site_that_may_read_cannot_write_even_with_a_token(self):
        self.start_nodes(1, "--cors-origin", self.reader)
        self.assert_reader_cannot_write(self.node.url)

    def test_nor_can_it_over_plain_http_where_the_browser_sends_no_sec_fetch_site(self):
        self.node = self.new_node_with_key()
        self.node.start()
        self.assert_reader_cannot_write(f"http://node.example:{self.node.port}")


class StoredPages(PageTest):
    def test_stored_html_and_scripts_do_not_run(self):
        self.node = DevNode(self.nesoid, self.folder)
        self.addCleanup(self.node.kill)
        self.node.start()
        script = "globalThis.hasRun = true;"
        pages, scripts = [], []
        html = f"<!DOCTYPE html><script>{script}</script>"
        for name, text, targets in ("page", html, pages), ("js", script, scripts):
            self.send(201, "PUT", f"/app/{name}/config?format=text", text.encode(), {"Content-Type": "text/html"})
            self.node.put(f"/app/{name}-key", {"config": {"text": text}})
            self.run_nesoi("secret", "put", name, text=text)
            targets += [f"/app/{name}/config", f"/v1/kv/config/{name}-key/text?raw", f"/secrets/{name}/latest"]

        for target in *pages, *scripts:
            self.assertIn(script.encode(), self.send(200, "GET", target).body)
            self.browser.open(self.node.url + target)
            self.assertFalse(self.browser.run("return 'hasRun' in globalThis"), target)

        # Even with the nonce, and without the page's policy, the browser refuses these types as scripts.
        for page in "/ui/", "/livez":
            self.browser.open(self.node.url + page)
            for target in scripts:
                outcomes = self.browser.run("""
                    const load = type => new Promise((onload, onerror) => document.head.append(Object.assign(
                        document.createElement('script'),
                        {type, src: arguments[0], nonce: document.scripts[0]?.nonce ?? '', onload, onerror})));
                    const attempts = await Promise.allSettled([load(''), load('module'), import(arguments[0])]);
                    return [...attempts.map(attempt => attempt.status), 'hasRun' in globalThis];""", target)
                self.assertEqual(outcomes, ["rejected"] * 3 + [False], (page, target))
        self.browser.take_problems()  # The browser logs each refusal.

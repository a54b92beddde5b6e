# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The web page behind the proxies of docs/operating/proxies.md, below the prefix /config."""

import shutil

from support.needs import needs
from support.patience import eventually
from support.processes import Node, free_port
from support.recipes import LOOPBACK, listens, program, recipe
from support.situations import NGINX, SituationTest, addresses

from .writing import SERVICE, OneWriteTest


class BehindProxy:
    """What the page must do behind each proxy. A subclass has start_proxy()."""

    def start(self, has_public_url: bool) -> None:
        self.port = free_port()
        self.url = f"https://nesoi.example:{self.port}/config"
        self.nodes = self.start_nodes(3, *(["--public-url", self.url] if has_public_url else []))
        self.add_host()
        self.certificates = [self.make_certificate("nesoi.example.pem", "nesoi.example.key")]
        shutil.copyfile(self.node.certificate, self.folder / "nesoi-ca.pem")
        self.start_proxy(self.nodes)
        eventually("the proxy listens", lambda: listens(self.port))

    def await_copies(self, path: str) -> None:
        eventually(f"all nodes have {path}", lambda: all(node.request("GET", path)[0] == 200 for node in self.nodes))

    def test_a_person_signs_in_and_writes(self):
        self.start(has_public_url=False)
        token = self.add_token("carol", {"/srv/shop": "write"})
        self.await_copies("/tokens/carol")
        for path in "/", "/ui":
            self.browser.open("about:blank")
            self.browser.open(f"{self.url}{path}{SERVICE}")
            self.assertEqual(self.browser.url, f"{self.url}/ui/{SERVICE}")
        self.sign_in(token)
        self.assertEqual(self.take_host_out(), "carol")
        self.browser.click("Nesoi")
        self.browser.await_text("Overview", "h1")
        loaded = self.browser.run("return performance.getEntriesByType('resource').map(entry => entry.name)")
        self.assertIn(f"{self.url}/ui/style.css", loaded)
        self.assertEqual([url for url in loaded if not url.startswith(f"{self.url}/")], [])

    def test_at_the_public_url_the_page_writes_without_a_token(self):
        self.start(has_public_url=True)
        self.node.put("/tokens/anonymous", {"allow": {"/": "write"}})
        self.await_copies("/tokens/anonymous")
        self.browser.open(f"{self.url}/ui/{SERVICE}")
        self.assertEqual(self.take_host_out(), "anonymous")


@needs("nginx")
class BehindNginx(BehindProxy, OneWriteTest, SituationTest):
    def start_proxy(self, nodes: list[Node]) -> None:
        text = recipe("operating/proxies.md", "nginx", replace=addresses(nodes) | {
            "listen 443": f"listen {LOOPBACK}:{self.port}", "/etc/ssl": self.folder})
        (self.folder / "nginx.conf").write_text(NGINX % text)
        self.run_beside(program("nginx"), "-e", "stderr", "-p", self.folder, "-c", "nginx.conf",
                        "-g", "daemon off; master_process off;")


@needs("haproxy")
class BehindHAProxy(BehindProxy, OneWriteTest, SituationTest):
    def start_proxy(self, nodes: list[Node]) -> None:
        self.shell("mkdir haproxy; cat nesoi.example.pem nesoi.example.key >haproxy/nesoi.example.pem")
        (self.folder / "haproxy.cfg").write_text(recipe("operating/proxies.md", "HAProxy", replace=addresses(nodes) | {
            ":443": f"{LOOPBACK}:{self.port}", "/etc/ssl": self.folder, "/etc": self.folder}))
        self.run_beside(program("haproxy"), "-db", "-f", "haproxy.cfg")

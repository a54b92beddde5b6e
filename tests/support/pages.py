# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The base class for tests of the web page: real nodes with TLS and tokens, real instances, and a browser."""

import contextlib
import functools
import http.client
import json
import os
import ssl
import subprocess
import tempfile
from pathlib import Path

from .browser import NARROW, WIDE, Browser
from .needs import needs
from .patience import eventually
from .processes import LIMIT, MEMORY, Client, ClientTest, Node, clean_environment
from .rollouts import Answer
from .setups import FolderNode


@needs("axe", "chromium", "openssl", "selenium", cores=1)
class PageTest(ClientTest):
    """A test fails if its page has logged an error."""

    parent_folder = MEMORY
    maxDiff = None
    node: Node  # The first one. Its attribute `token` is that of the administrator.

    def setUp(self) -> None:
        super().setUp()
        self.certificates: list[Path] = []
        self.fatal_words = self.folder / "fatal-words"
        self.fatal_words.write_text("broken\n")

    def tearDown(self) -> None:
        if "browser" in vars(self):
            self.assertEqual(self.browser.problems(), [])

    @functools.cached_property
    def browser(self) -> Browser:
        """Starts at its first use, and trusts the certificates that the test has by then."""
        # The profile is not in the test's folder, because MEMORY may have only 64 MB in a container.
        folder = self.enterContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        browser = Browser(Path(folder, "browser"), self.certificates)
        self.addCleanup(browser.quit)
        return browser

    def start_nodes(self, count: int = 1, *options: object) -> list[Node]:
        """Starts a cluster from nesoid --init. In an option, {url} stands for the URL of the first node."""
        nodes = [FolderNode(self.nesoid, self.folder / f"node{number}") for number in range(count)]
        self.node = first = nodes[0]
        self.run_nesoid("--init", ",".join(node.address for node in nodes), "--dir", first.folder)
        for node in nodes[1:]:
            self.run_nesoid("--join", first.folder / "nesoi.join", "--dir", node.folder, "--port", node.port)
        for node in nodes:
            node.token = json.loads((first.folder / "admin.context").read_text())["token"]
            self.certificates.append(node.folder / "cert.pem")
            self.addCleanup(node.kill)
            node.add_options(*(str(option).replace("{url}", first.url) for option in options))
            node.start("/livez")
        for node in nodes:
            eventually("the node is ready", lambda: node.request("GET", "/readyz")[0] == 200)
            eventually("the nodes know each other", lambda: [
                one["state"] for one in node.get("/cluster")["members"] if one["version"]] == ["alive"] * count)
        return nodes

    def add_token(self, name: str, allow: dict[str, str], **attributes: object) -> str:
        """Returns the secret."""
        return self.node.put(f"/tokens/{name}", {"allow": allow} | attributes)["token"]

    def send(self, status: int, method: str, target: str, body: object = None, fields: dict | None = None,
             token: str | None = None) -> Answer:
        """Asks the first node, by default as the administrator. A body other than bytes is sent as JSON."""
        node = self.node
        if node.certificate:
            context = ssl.create_default_context(cafile=node.certificate)
            connection = http.client.HTTPSConnection(node.ip, node.port, timeout=LIMIT, context=context)
        else:
            connection = http.client.HTTPConnection(node.ip, node.port, timeout=LIMIT)
        authorization = {"Authorization": f"Bearer {token or node.token}"} if token or node.token else {}
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        with contextlib.closing(connection):
            connection.request(method, target, data, authorization | (fields or {}))
            response = connection.getresponse()
            answer = Answer(response.status, response.headers, response.read())
        self.assertEqual(answer.status, status, answer.body)
        return answer

    def environment(self, token: str | None = None) -> dict[str, str]:
        """Returns the variables with which nesoi uses the first node, by default as the administrator."""
        variables = {"NESOI_NODE": self.node.url, "NESOI_CA": self.node.certificate,
                     "NESOI_TOKEN": token or self.node.token}
        return {name: str(value) for name, value in variables.items() if value}

    def run_nesoi(self, *arguments: object, text: str = "", token: str | None = None) -> str:
        """Runs a command that must succeed, and returns its output."""
        result = self.call(None, *arguments, text=text, environment=self.environment(token))
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def run_nesoid(self, *arguments: object) -> str:
        result = subprocess.run([self.nesoid, *map(str, arguments)], capture_output=True, text=True, timeout=LIMIT,
                                env=clean_environment())
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def start_instance(self, host: str, *options: object, application: str = "shop", service: str = "shop") -> Client:
        """Starts `nesoi run` with a stored application, and waits until its host is registered. It writes the file
        self.folder/SERVICE-HOST, and its health check fails while that contains one of self.fatal_words."""
        file = self.folder / f"{service}-{host}"
        client = self.start_client(None, "run", "--app", f"{application}={file}", "--srv", f"{service}/{host}",
                                   "--on-change", "restart", "--ttl", 3,
                                   "--check-command", f"sh -c '! grep -qf {self.fatal_words} {file}'",
                                   *options, *self.program(), environment=self.environment())
        self.addCleanup(client.stop)  # This also ends the program.
        eventually(f"{host} is registered", lambda: client.process.poll() is not None
                   or self.node.request("GET", f"/srv/{service}/{host}")[0] == 200)
        self.assertIsNone(client.process.poll(), client.output())
        return client

    def open(self, fragment: str = "") -> None:
        """Opens the page of the first node. fragment: the view, such as "#/app/shop"."""
        self.browser.open(f"{self.node.url}/ui/{fragment}")

    def sign_in(self, token: str | None = None) -> None:
        """Fills in the form that the page shows, by default as the administrator, and waits until it is gone."""
        self.browser.fill("Token", token or self.node.token)
        self.browser.click("Sign in")
        self.browser.wait("the form is gone", lambda: not self.browser.has_field("Token"))

    def picture(self, name: str) -> None:
        """Checks that the present view is accessible in both themes and fits a phone. If the variable PAGE_PICTURES
        names a folder, it also saves four pictures there."""
        folder = os.environ.get("PAGE_PICTURES")
        faults = []
        for width, size in (("narrow", NARROW), ("wide", WIDE)):
            self.browser.resize(*size)
            for theme in ("dark", "light"):
                self.browser.set_theme(theme)
                if folder:
                    Path(folder).mkdir(parents=True, exist_ok=True)
                    self.browser.screenshot(Path(folder, f"{name}-{width}-{theme}.png"))
                if (width, theme) in (("narrow", "dark"), ("wide", "light")):  # Colours do not depend on the width.
                    faults += [f"{width}, {theme}: {fault}" for fault in self.browser.axe_violations()]
            if self.browser.scrolls_sideways():
                faults.append(f"{width}: the page scrolls sideways")
        self.assertFalse(faults, "\n".join([f"The view {name} has faults:", *faults]))

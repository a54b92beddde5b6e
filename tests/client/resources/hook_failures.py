# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The causes of failed deliveries, and the proxy for web-hooks."""

import socket
import ssl
import subprocess

from support.client.changes import SHOP, ChangeTest
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Client, clean_environment, free_port
from support.receiver import Receiver

HOOK = f"{SHOP}/web-hooks/mine"


class FailureTest(ChangeTest):
    def restart(self, *options: object, timeout: float = LIMIT, **environment: str) -> None:
        self.node.kill()
        self.node = self.new_node("--hook-timeout", timeout, "--hook-connect-timeout", timeout, *options)
        self.node.start(environment=environment)

    def deliver(self, code: int, url: str) -> str:
        self.node.put(HOOK, {"endpoint": url})
        return self.expect(code, "hook", "test", HOOK).stderr

    def silent_port(self) -> int:
        """Returns a port at which the system accepts one connection, and ignores all further ones."""
        server = self.enterContext(socket.create_server(("127.0.0.1", 0), backlog=0))
        return server.getsockname()[1]

    def start_secure_receiver(self) -> Receiver:
        self.certificate = self.folder / "cert.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
                        "-nodes", "-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1",
                        "-keyout", self.folder / "key.pem", "-out", self.certificate], check=True, capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.certificate, self.folder / "key.pem")
        return Receiver(self, tls=context)


class Causes(FailureTest):
    def test_a_redirect_names_its_location_and_the_log_only_the_origin(self):
        self.restart()
        receiver = Receiver(self, status=308)
        receiver.fields = {"Location": "/hunter2/?token=hunter3"}
        message = self.deliver(1, receiver.url + "hunter2")
        self.assertIn(f"status 308, a redirect to {receiver.url}hunter2/ ", message)
        self.assertNotIn("hunter3", message)
        self.node.put(SHOP, {"config": 1})
        eventually("the log has the failure", lambda: "a redirect to" in self.node.log(), LIMIT)
        self.assertNotIn("hunter", self.node.log())
        self.assertNotIn("hunter", self.deliver(1, f"slack+{receiver.url}hunter2"))

    def test_the_list_names_the_cause_of_a_failed_test(self):
        self.deliver(1, Receiver(self, status=500).url)
        self.assertRegex(self.expect(0, "hook", "list").stdout, r" test-failed .* responded with status 500")

    def test_a_timeout_names_its_step(self):
        self.restart(timeout=2)
        port = self.silent_port()
        self.assertIn("did not finish the TLS handshake within", self.deliver(1, f"https://127.0.0.1:{port}/"))
        self.assertIn(f"to 127.0.0.1, port {port}, did not open", self.deliver(1, f"http://127.0.0.1:{port}/"))
        self.assertIn("receiver did not respond within", self.deliver(1, f"http://127.0.0.1:{self.silent_port()}/"))

    @needs("openssl")
    def test_a_closed_port_and_failures_of_tls(self):
        self.restart()
        self.assertIn("the connection was refused", self.deliver(1, f"http://127.0.0.1:{free_port()}/"))
        self.assertIn("certificate is not trusted", self.deliver(1, self.start_secure_receiver().url))
        self.assertIn("Check that it speaks https", self.deliver(1, self.node.url.replace("http", "https")))

    def test_a_wrong_url_names_its_fault(self):
        faults = {
            "http://ci:p@ss@127.0.0.1/": "character @ .* %40", "http://ci:p/ss@127.0.0.1/": "character / .* %2F",
            "http://ci:p#ss@127.0.0.1/": "character # .* %23", "http://127.0.0.1/a b": "a space .* %20",
            "http://127.0.0.1/100%": "character % .* %25", "http://127.0.0.1/é": r"U\+00E9 .* %C3%A9",
            "slack+https://127.0.0.1/<a>": "character < ", "127.0.0.1/": "begin with http",
            "http://127.0.0.1:65536/": "port of", "http://127.0.0.1:0": "port of", "http:///a": "host name",
            "http://127.0.0.1/" + "a" * 2048: "too long"}
        for url, fault in faults.items():
            self.assertRegex(self.expect(1, "hook", "add", SHOP, "mine", url).stderr, fault)

    def test_an_unknown_name_leads_to_the_list(self):
        for owner in SHOP, "/app/prod-*":
            message = self.expect(1, "hook", "test", owner, "typo").stderr
            self.assertRegex(message, "no web-hook .*typo.* nesoi hook list")
            self.assertNotIn("PUT", message)


class ProxySettings(FailureTest):
    def test_the_proxy_needs_whole_names(self):
        proxy = ["--hook-proxy", "http://me:hunter2@127.0.0.1:1"]
        names = [[*proxy, "--hook-proxy-for", name] for name in ("*.example", "10.0.0.1", "a.example:443", "https://a")]
        check = [self.nesoid, "--check", "--address", "127.0.0.1",
                 "--port", str(free_port()), "--data-file", self.folder / "new.db"]
        for options in proxy, ["--hook-proxy-for", "localhost"], ["--hook-proxy", "socks5://me:hunter2@a"], *names:
            result = subprocess.run([*check, *options], capture_output=True, text=True, env=clean_environment())
            self.assertEqual(result.returncode, 2, options)
            self.assertIn("--hook-proxy", result.stderr)
            self.assertNotIn("hunter2", result.stderr)


@needs("openssl", "tinyproxy")
class Proxy(FailureTest):
    def setUp(self):
        super().setUp()
        self.receiver = self.start_secure_receiver()
        self.url = self.receiver.url.replace("127.0.0.1", "localhost")
        self.port, self.closed_port = free_port(), free_port()
        settings = self.folder / "tinyproxy.conf"
        settings.write_text(f"Listen 127.0.0.1\nPort {self.port}\nTimeout 600\nBasicAuth me hunter2\n"
                            "LogLevel Connect\n"
                            f"ConnectPort {self.receiver.server_port}\nConnectPort {self.closed_port}\n")
        self.proxy = Client(["tinyproxy", "-d", "-c", settings], self.folder / "proxy.log", clean_environment())
        self.addCleanup(self.proxy.kill)

        def listens() -> bool:
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", self.port)) == 0
        eventually("the proxy listens", listens, LIMIT)

    def use_proxy(self, *options: object, password: str = "hunter%32", port: int = 0, timeout: float = LIMIT) -> None:
        self.restart("--hook-proxy", f"http://me:{password}@127.0.0.1:{port or self.port}", "--log-level", "debug",
                     "--hook-proxy-for", "LocalHost.", *options, timeout=timeout, SSL_CERT_FILE=str(self.certificate))

    def test_only_listed_https_receivers_use_it_and_the_others_keep_their_limits(self):
        self.use_proxy("--hook-deny", "127.0.0.0/8,::1")
        self.assertIn("--hook-deny", self.deliver(1, self.url.replace("https", "http")))
        self.node.put(HOOK, {"endpoint": self.url, "nesoi_authorization": "Bearer abc"})
        for number in range(3):
            self.node.put(SHOP, {"config": number})
            headers = self.receiver.await_next().headers
            self.assertEqual((headers["Authorization"], headers["Proxy-Authorization"]), ("Bearer abc", None))
        self.proxy.await_output(f"CONNECT localhost:{self.receiver.server_port}")
        self.assertNotIn("hunter", self.node.log())

        self.use_proxy(port=self.closed_port)
        self.deliver(0, self.receiver.url)
        self.deliver(0, Receiver(self).url.replace("127.0.0.1", "localhost"))

    def test_each_failure_names_the_proxy_without_its_password(self):
        self.use_proxy()
        proxy = "The proxy 127.0.0.1"
        self.assertIn(f"{proxy} could not connect to", self.deliver(1, f"https://localhost:{self.closed_port}/"))
        self.assertIn(f"{proxy} forbids connections to localhost", self.deliver(1, f"https://localhost:{free_port()}/"))
        for options, cause in (({"password": "hunter3"}, "user and password"),
                               ({"port": self.closed_port}, "connection was refused"),
                               ({"port": self.silent_port(), "timeout": 2}, "did not open a connection")):
            self.use_proxy(**options)
            message = self.deliver(1, self.url)
            self.assertRegex(message, f"he proxy 127.0.0.1.*{cause}")
            self.node.put(SHOP, {"config": 1})
            eventually("the log has the failure", lambda: "was not received" in self.node.log(), LIMIT)
            self.assertNotIn("hunter", message + self.node.log())
        self.assertEqual(self.receiver.notifications, [])

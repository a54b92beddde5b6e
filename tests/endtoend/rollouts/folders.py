# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Files of nginx that change together, under the production preset and under load."""

import http.client
import shutil
import ssl
import subprocess
import threading

from support.client.deliveredfolders import tree
from support.client.secret_delivery import DeliveryTest
from support.fleets import NGINX_BASICS, OWN_USER
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port
from support.recipes import listens, program
from support.rollouts import ROLLOUT_LIMIT

NAMES = "web1", "web2"
NGINX = """
daemon off; pid nginx.pid; {user}
events {{}}
http {{
    {basics}
    server {{
        listen 127.0.0.1:{port} ssl;
        ssl_certificate conf.d/tls/cert.pem;
        ssl_certificate_key conf.d/tls/key.pem;
        include conf.d/locations/*;
    }}
    server {{ listen 127.0.0.1:{backend}; return 200 $host; }}
    include conf.d/*.conf;
}}
"""


@needs("long", "nginx", "openssl")
class NginxFolder(DeliveryTest):
    def setUp(self):
        super().setUp()
        self.backends = {name: free_port() for name in NAMES}
        self.ports = {name: free_port() for name in NAMES}
        self.source = self.folder / "source"
        (self.folder / "admin").write_text(self.node.token)
        self.files = self.upstream("shop") | self.certificate("db1")
        self.write_source(self.files)
        self.shell("nesoi put /app/prod-web/config source/ --token-file admin")
        for name, preset in {"instance": "instance --app prod-web --srv prod-web --with-secrets", "oncall": "oncall",
                             "ci": "ci --app prod-web --srv prod-web"}.items():
            self.shell(f"nesoi token create {name} --preset {preset} --token-file admin >{name}")
        for name in "instance", "ci":  # They also need the certificates that come later.
            token = self.node.get(f"/tokens/{name}")
            self.node.put(f"/tokens/{name}", {"allow": token["allow"] | {"/secrets/db*": "read"}})
        self.shell("nesoi policy set prod --preset production --covers '/app/prod-*' --services '/srv/prod-*' "
                   "--min-bake 1 --token-file admin")
        for name in NAMES:
            self.start_instance(name)
        eventually("both instances serve", lambda: self.node.request("GET", "/srv/prod-web")[0] == 200
                   and self.node.alive_hosts("prod-web") == list(NAMES))
        self.failures, self.requests, self.end = [], 0, threading.Event()
        load = threading.Thread(target=self.send_load)
        load.start()
        self.addCleanup(load.join)
        self.addCleanup(self.end.set)

    def start_instance(self, name: str) -> None:
        (self.folder / name).mkdir()
        (self.folder / name / "nginx.conf").write_text(
            NGINX.format(user=OWN_USER, basics=NGINX_BASICS, port=self.ports[name], backend=self.backends[name]))
        nginx = f"{program('nginx')} -e stderr -p {self.folder / name} -c nginx.conf"
        client = self.start(f"nesoi run --app prod-web={name}/conf.d/ --verify-in-place '{nginx} -t' "
                            f"--reload '{nginx} -s reload' --srv prod-web/{name} --ttl 3 --token-file instance "
                            f"--check https://127.0.0.1:{self.ports[name]}/ -- {nginx}")
        self.addCleanup(client.stop)
        eventually(f"{name} listens", lambda: listens(self.backends[name]))

    def upstream(self, name: str) -> dict[str, str]:
        return {"upstreams.conf": f"upstream {name} {{ server 127.0.0.1:{self.backends[NAMES[0]]}; }}\n",
                "locations/root": f"location / {{ proxy_pass http://{name}; }}\n"}

    def certificate(self, name: str) -> dict[str, str]:
        subprocess.run([program("openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
                        "-nodes", "-subj", f"/CN={name}", "-keyout", f"{name}-key", "-out", f"{name}-cert"],
                       cwd=self.folder, check=True, capture_output=True)
        for part in "cert", "key":
            self.put_secret((self.folder / f"{name}-{part}").read_text(), f"{name}-{part}")
        return {f"tls/{part}.pem": f"nesoi-secret({name}-{part})" for part in ("cert", "key")}

    def write_source(self, files: dict[str, str]) -> None:
        shutil.rmtree(self.source, ignore_errors=True)
        for path, text in files.items():
            (self.source / path).parent.mkdir(parents=True, exist_ok=True)
            (self.source / path).write_text(text)

    def ask(self, name: str, path: str = "/") -> tuple[int, str, str]:
        """Returns the status, the body and the certificate."""
        context = ssl.create_default_context()
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        connection = http.client.HTTPSConnection("127.0.0.1", self.ports[name], timeout=LIMIT, context=context)
        try:
            connection.request("GET", path)
            certificate = ssl.DER_cert_to_PEM_cert(connection.sock.getpeercert(True))
            response = connection.getresponse()
            return response.status, response.read().decode(), certificate
        finally:
            connection.close()

    def send_load(self) -> None:
        while not self.end.wait(0.05):
            self.requests += 1
            try:
                if (status := self.ask(NAMES[self.requests % len(NAMES)])[0]) != 200:
                    self.failures.append(status)
            except (OSError, http.client.HTTPException) as error:
                self.failures.append(repr(error))

    def roll_out(self, files: dict[str, str], code: int = 0) -> str:
        self.write_source(files)
        command = self.start("nesoi rollout /app/prod-web source/ --bake 1 --token-file ci")
        command.await_output("Waiting for 1 approval")
        self.shell("nesoi approve /app/prod-web --yes --token-file oncall")
        self.assertEqual(command.process.wait(ROLLOUT_LIMIT), code, command.output())
        return command.output()

    def await_response(self, path: str, body: str, certificate: str) -> None:
        expected = 200, body, (self.folder / f"{certificate}-cert").read_text()
        for name in NAMES:
            eventually(f"{name} responds with {body}", lambda: self.ask(name, path) == expected)

    def assert_no_failed_request(self) -> None:
        self.assertEqual(self.failures, [])
        self.assertGreater(self.requests, 10)

    def test_each_change_of_several_files_is_one_rollout(self):
        files = self.files | self.upstream("store")
        self.roll_out(files | {"locations/old": "location /old { return 200 old; }\n"})
        self.await_response("/", "store", "db1")
        self.await_response("/old", "old", "db1")

        files |= {"locations/new": "location /new { return 200 new; }\n"}
        self.roll_out(files)
        self.await_response("/new", "new", "db1")
        self.await_response("/old", "store", "db1")

        self.roll_out(files | self.certificate("db2"))
        self.await_response("/", "store", "db2")
        self.assert_no_failed_request()

    def test_a_bad_change_rolls_back_all_files(self):
        before = tree(self.folder / "web1/conf.d")
        files = self.files | self.upstream("store") | {"locations/new": "location /new { return 200 new; }\n"}
        other_key = {"tls/key.pem": self.certificate("db2")["tls/key.pem"]}
        self.assertIn("--verify", self.roll_out(files | other_key, 1))
        self.await_response("/new", "shop", "db1")

        # nginx accepts this one, but fails the health check, whose requests are the only ones with a User-Agent.
        unhealthy = {"locations/sick": "if ($http_user_agent) { return 500; }\n"}
        self.assertIn("health check", self.roll_out(files | self.certificate("db3") | unhealthy, 1))
        self.await_response("/new", "shop", "db1")
        self.assertEqual([tree(self.folder / name / "conf.d") for name in NAMES], [before] * 2)
        self.assert_no_failed_request()

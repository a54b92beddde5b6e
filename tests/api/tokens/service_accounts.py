# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Follows docs/operating/sign-in.md with the API server of Kubernetes. The test stands in for the kubelet."""

import json
import tempfile
from pathlib import Path

from support.jwts import read_claims
from support.needs import needs
from support.patience import eventually
from support.processes import Client
from support.recipes import recipe

from .apiserver import ApiServer, make_pod
from .identities import IdentityTest, replace_file

PODS = ("web-1", "web-2")


@needs("kubernetes", "openssl", "yaml")
class ServiceAccounts(IdentityTest):
    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.kubernetes = cls.enterClassContext(ApiServer(folder))
        for namespace in "shop", "other":
            cls.kubernetes.kubectl("create", "namespace", namespace)
            account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "web"}}
            cls.kubernetes.kubectl("create", "--namespace", namespace, "--validate=strict", "--filename=-",
                                   text="".join(map(json.dumps, [account, *map(make_pod, PODS)])))

    def setUp(self):
        super().setUp()
        self.node = self.start_with_key()
        self.node.put("/app/shop", {"config": 1})
        self.environment |= {**self.kubernetes.variables, "NESOI_NODE": self.node.url,
                             "PATH": f"{self.folder / 'bin'}:{self.kubernetes.variables['PATH']}",
                             "NESOI_TOKEN_FILE": str(replace_file(self.folder / "admin.token", self.node.token))}

    @needs("jq")
    def test_with_keys_from_discovery(self):
        self.addCleanup(self.kubernetes.kubectl, "delete", "clusterrolebinding/issuer-discovery", "--ignore-not-found")
        self.session(recipe("operating/sign-in.md", "Trust the cluster", "clusterrolebinding")
                     + recipe("operating/sign-in.md", "Trust the cluster", "nesoi token"))
        self.check_pods()

    def test_with_keys_in_the_token(self):
        self.environment["ISSUER"] = self.kubernetes.url
        self.session(recipe("operating/sign-in.md", "If the nodes cannot reach the issuer")
                     + recipe("operating/sign-in.md", "Trust the cluster", "nesoi token",
                              {"--issuer-ca kubernetes.pem": "--jwks keys.json"}))
        self.check_pods()

    def test_with_a_token_for_the_keys(self):
        own = replace_file(self.folder / "own.jwt", self.kubernetes.kubectl("create", "token", "web", "-n", "other"))
        node = self.start_with_key("--issuer-token-file", f"{self.kubernetes.url}={own}")
        trust = {"issuer": self.kubernetes.url, "audience": "nesoi", "ca": self.kubernetes.certificate.read_text(),
                 "claims": {"sub": "system:serviceaccount:shop:web"}}
        node.put("/tokens/pods", {"allow": {"/app": "read"}, "trust": trust})
        self.await_status(200, node, self.issue("web-1"))

    def issue(self, pod: str | None, namespace: str = "shop", **changes: str) -> str:
        """Returns the JWT that the kubelet would request for the volume of the pod."""
        source = make_pod("")["spec"]["volumes"][0]["projected"]["sources"][0]["serviceAccountToken"] | changes
        binding = ["--bound-object-kind=Pod", f"--bound-object-name={pod}"] if pod else []
        options = [f"--audience={source['audience']}", f"--duration={source['expirationSeconds']}s", *binding]
        return self.kubernetes.kubectl("create", "token", "web", "--namespace", namespace, *options).strip()

    def start_pod(self, name: str, jwt: str) -> Client:
        """Runs the container's command, with the test's paths and program."""
        spec = make_pod(name)["spec"]
        [container], [source] = spec["containers"], spec["volumes"][0]["projected"]["sources"]
        self.assertIn({"name": "NESOI_TOKEN_FILE", "value": container["volumeMounts"][0]["mountPath"] + "/"
                       + source["serviceAccountToken"]["path"]}, container["env"])
        config = self.folder / f"{name}.json"
        arguments = [word.replace("$(POD)", name).replace("/run/shop.json", str(config))
                     for word in container["command"][1:-2]]
        return self.start_client(self.node, *arguments, *self.program("--config", config),
                                 environment={"NESOI_TOKEN_FILE": str(replace_file(self.folder / name, jwt))})

    def check_pods(self):
        jwts = {name: self.issue(name) for name in PODS}
        self.await_status(200, self.node, jwts["web-1"])
        self.session(recipe("operating/sign-in.md", "Give the pods their JWT", "whoami"))

        instances = [self.start_pod(name, jwt) for name, jwt in jwts.items()]
        self.await_event("started", len(PODS))
        self.assertEqual([event["config"] for event in self.all_events("started")], [1, 1])
        eventually("both are registered", lambda: self.node.alive_hosts() == list(PODS))
        self.check_limits(jwts["web-1"])
        self.assertEqual({version["by"] for version in self.node.get("/srv/shop/web-2/history")}, {"shop-pods/web-2"})

        self.renew(jwts)
        self.await_heartbeats(self.node, PODS)
        self.assertEqual((len(self.all_events("started")), self.all_events("terminated")), (len(PODS), []))
        self.node.put("/app/shop", {"config": 2})
        self.await_event("started", 2 * len(PODS))
        self.assertEqual([event["config"] for event in self.all_events("started")], [1, 1, 2, 2])
        self.assertEqual([instance.stop() for instance in instances], [0, 0])

    def check_limits(self, jwt: str):
        neighbour = {"name": "web-2", "endpoints": {}}
        for request in (("PUT", "/srv/shop/web-2", neighbour), ("PATCH", "/srv/shop/web-2", {"zone": 1}),
                        ("DELETE", "/srv/shop/web-2"), ("POST", "/srv/shop/web-2/keep-alive"),
                        ("PUT", "/srv/shop/web-2/maintenance", {}), ("PUT", "/srv/shop/web-2/report", {}),
                        ("PUT", "/app/shop", {"name": "shop", "config": 0})):
            self.assertEqual(self.ask(self.node, jwt, *request).status, 403, request)
        for word, other in (("claim", self.issue("web-2", "other")),
                            ("audience", self.issue("web-2", audience=self.kubernetes.url))):
            self.assertIn(word, self.send(401, self.node, "GET", "/app/shop", token=other).json()["detail"])
        self.assertIn(self.ask(self.node, self.issue(None), "PUT", "/srv/shop/web-2", neighbour).status, (401, 403))

    def renew(self, old: dict[str, str]):
        """The JWTs of Kubernetes last ten minutes or more, so this ends the old ones by requiring the new ids."""
        new = {name: self.issue(name) for name in old}
        for name, jwt in new.items():
            replace_file(self.folder / name, jwt)
        token = self.node.get("/tokens/shop-pods")
        token["trust"]["claims"]["jti"] = [read_claims(jwt)["jti"] for jwt in new.values()]
        self.node.put("/tokens/shop-pods", {field: token[field] for field in ("allow", "trust")})
        for jwt in old.values():
            self.send(401, self.node, "GET", "/", token=jwt)


@needs("openssl")
class OtherIssuers(IdentityTest):
    """Runs the guide's other commands with the test's own issuer."""

    def setUp(self):
        super().setUp()
        self.node, self.issuer = self.start_secure_node("ca.pem"), self.start_issuer()
        (self.folder / "issuer.pem").write_text(self.issuer.ca)
        self.own_issuer = f"{self.issuer.url} --issuer-ca issuer.pem"
        self.environment |= {"NESOI_NODE": self.node.url, "NESOI_CA": "ca.pem", "NESOI_TOKEN": self.node.token,
                             "XDG_CONFIG_HOME": str(self.folder)}

    def assert_writes_as(self, author: str, options: str = "") -> None:
        self.shell(f"echo 1 | nesoi put /app/shop/config {options}")
        self.assertEqual(self.node.get("/app/shop/history")[0]["by"], author)

    def test_a_ci_job(self):
        self.session(recipe("operating/sign-in.md", "CI systems", replace={"https://ci.example.org": self.own_issuer}))
        branch = {"ref_type": "branch", "ref_protected": "true"}
        self.environment["NESOI_TOKEN"] = self.issuer.jwt(sub="job", project_id="4711", ref="main", **branch)
        self.assert_writes_as("shop-ci/job")
        self.environment["NESOI_TOKEN"] = self.issuer.jwt(sub="job", project_id="4711", ref="feature", **branch)
        self.assertIn("claim `ref`", self.shell("! nesoi whoami"))

    def test_a_person(self):
        own = {"https://id.example.org": self.own_issuer}
        self.session(recipe("operating/sign-in.md", "People", "token create", own))
        del self.environment["NESOI_TOKEN"], self.environment["NESOI_CA"]
        self.session(recipe("operating/sign-in.md", "People", "login", own | {"https://10.0.0.1:6553": self.node.url}))
        self.assert_writes_as("ops/alice@example.org", "--context prod")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Kubernetes' API server with etcd on 127.0.0.1, and the pods of docs/operating/sign-in.md."""

import json
import os
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path

from support.fetched import KUBERNETES_PATH
from support.needs import optional_module
from support.patience import PATIENCE, eventually
from support.processes import clean_environment, free_port
from support.recipes import LOOPBACK, recipe

yaml = optional_module("yaml")


def make_pod(name: str) -> dict:
    """Returns a pod with the specification that the guide shows."""
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name},
            "spec": yaml.safe_load(recipe("operating/sign-in.md", "Give the pods their JWT", "projected"))}


class ApiServer(ExitStack):
    """Runs inside a with statement. It has no controllers and no kubelet, so no pod starts."""

    def __init__(self, folder: Path):
        super().__init__()
        self._folder = folder
        self._port = free_port()
        self.url = f"https://{LOOPBACK}:{self._port}"  # It is also the issuer of service account tokens.
        self.certificate = folder / "server.crt"
        self.variables = {"PATH": KUBERNETES_PATH, "KUBECONFIG": str(folder / "kubeconfig"),
                          "KUBECACHEDIR": str(folder / "cache")}

    def __enter__(self) -> "ApiServer":
        try:
            self._start()
        except BaseException:
            self.close()
            raise
        return self

    def kubectl(self, *arguments: str, text: str = "") -> str:
        result = self._try_kubectl(*arguments, text=text)
        assert result.returncode == 0, result.stderr
        return result.stdout

    def _try_kubectl(self, *arguments: str, text: str = "") -> subprocess.CompletedProcess:
        return subprocess.run(["kubectl", *arguments], input=text, text=True, capture_output=True, timeout=PATIENCE,
                              env=clean_environment(self.variables))

    def _start(self) -> None:
        subprocess.run(f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:{LOOPBACK} "
                       "-keyout server.key -out server.crt".split(), cwd=self._folder, check=True, capture_output=True)
        token = os.urandom(16).hex()
        (self._folder / "tokens").write_text(f"{token},admin,1,system:masters\n")
        (self._folder / "kubeconfig").write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "test",
            "clusters": [{"name": "test", "cluster": {"server": self.url, "certificate-authority": "server.crt"}}],
            "users": [{"name": "test", "user": {"token": token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}))
        etcd, peer = (f"http://{LOOPBACK}:{free_port()}" for _ in range(2))
        self._run("etcd", "--data-dir=etcd", f"--listen-client-urls={etcd}", f"--advertise-client-urls={etcd}",
                  f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}",
                  f"--initial-cluster=default={peer}", "--unsafe-no-fsync")
        server = self._run(
            "kube-apiserver", f"--etcd-servers={etcd}", f"--bind-address={LOOPBACK}", f"--secure-port={self._port}",
            f"--advertise-address={LOOPBACK}", "--endpoint-reconciler-type=none", "--authorization-mode=RBAC",
            "--service-cluster-ip-range=10.96.0.0/24", "--token-auth-file=tokens", "--watch-cache=false",
            "--tls-cert-file=server.crt", "--tls-private-key-file=server.key", f"--service-account-issuer={self.url}",
            "--service-account-key-file=server.key", "--service-account-signing-key-file=server.key")

        def is_ready() -> bool:
            time.sleep(0.5)
            assert server.poll() is None, (self._folder / "kube-apiserver.log").read_text()[-4000:]
            return self._try_kubectl("get", "--raw=/readyz").returncode == 0

        eventually("the API server is ready", is_ready, 3 * PATIENCE)

    def _run(self, *command: str) -> subprocess.Popen:
        with (self._folder / f"{command[0]}.log").open("wb") as log:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=self._folder,
                                       env=clean_environment(self.variables))
        self.callback(process.wait)
        self.callback(process.kill)
        return process

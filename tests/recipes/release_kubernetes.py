# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0


"""Runs docs/operating/kubernetes.md with Kubernetes' API server and controllers, in a network namespace.

The test starts the pods that the controllers create, and reports their state.
"""

import json
import os
import subprocess
import time

from support.patience import PATIENCE, eventually
from support.processes import clean_environment
from support.recipes import HOST_COUNTS, ROOT, program, recipe

from .kubelet import Pod, PodTest, by_kind_and_name

UPGRADE = recipe("operating/kubernetes.md", "Upgrade", "kubectl")
SET_CERTIFICATE = recipe("operating/kubernetes.md", "HTTPS", "kubectl")
HTTPS_OPTIONS = "--node https://localhost:6553 --ca cert.pem"
CONTROLLERS = "statefulset,disruption,endpoint,serviceaccount,pvc-protection"


class Manual(PodTest):
    def setUp(self):
        super().setUp()
        self.master = self.network.add("10.66.0.1")
        self.pods: dict[str, Pod] = {}  # by uid
        self.objects = {}
        self.fewest_ready = 0  # The test resets it.
        self._addresses = iter(range(10, 250))
        self.variables = {"HOME": str(self.folder), "KUBECONFIG": str(self.folder / "kubeconfig"),
                          "PATH": f"{self.nesoid.parent}:{os.environ['PATH']}"}
        self.start_control_plane()
        self.kubectl("create", "namespace", "test")
        self.kubectl("label", "namespace", "test", "pod-security.kubernetes.io/enforce=restricted")
        (self.folder / "packaging").symlink_to(ROOT / "packaging")
        (self.folder / "my-nesoi").mkdir()
        self.kustomization = self.folder / "my-nesoi/kustomization.yaml"

    def start_control_plane(self) -> None:
        subprocess.run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 "
                       "-keyout server.key -out server.crt".split(), cwd=self.folder, check=True, capture_output=True)
        token = os.urandom(16).hex()
        (self.folder / "tokens").write_text(f"{token},admin,1,system:masters\n")
        (self.folder / "kubeconfig").write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "test",
            "clusters": [{"name": "test", "cluster": {"server": "https://127.0.0.1:16443",
                                                      "certificate-authority": "server.crt"}}],
            "users": [{"name": "test", "user": {"token": token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test", "namespace": "test"}}]}))
        etcd = "http://127.0.0.1:12379"
        self.run_beside(*self.master.command(
            program("etcd"), "--data-dir=etcd", "--unsafe-no-fsync", f"--listen-client-urls={etcd}",
            f"--advertise-client-urls={etcd}", "--listen-peer-urls=http://127.0.0.1:12380"))
        self.run_beside(*self.master.command(
            program("kube-apiserver"), f"--etcd-servers={etcd}", "--bind-address=127.0.0.1", "--secure-port=16443",
            f"--advertise-address={self.master.address}", "--service-cluster-ip-range=10.96.0.0/24",
            "--tls-cert-file=server.crt", "--tls-private-key-file=server.key", "--token-auth-file=tokens",
            "--authorization-mode=RBAC", "--service-account-issuer=test", "--service-account-key-file=server.key",
            "--service-account-signing-key-file=server.key", "--watch-cache=false"))
        eventually("the API server is ready",
                   lambda: time.sleep(0.5) or self.try_kubectl("get", "--raw=/readyz").returncode == 0, 3 * PATIENCE)
        self.run_beside(*self.master.command(program("kube-controller-manager"), "--kubeconfig=kubeconfig",
                                             f"--controllers={CONTROLLERS}", "--leader-elect=false", "--secure-port=0"))

    def try_kubectl(self, *arguments: str, text: str = "") -> subprocess.CompletedProcess:
        return subprocess.run(self.master.command(program("kubectl"), *arguments), input=text, text=True,
                              capture_output=True, cwd=self.folder, env=clean_environment(self.variables),
                              timeout=PATIENCE)

    def kubectl(self, *arguments: str, text: str = "") -> str:
        result = self.try_kubectl(*arguments, text=text)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def run_pods(self) -> None:
        """Does the work of the scheduler, the kubelets and the cluster's DNS once."""
        time.sleep(0.3)
        kinds = "pods,secrets,configmaps,services,endpoints,persistentvolumeclaims"
        self.objects = by_kind_and_name(json.loads(self.kubectl("get", kinds, "--output=json"))["items"])
        for known in [one for (kind, _), one in self.objects.items() if kind == "Pod"]:
            self.run_pod(known)
        for pod in self.pods.values():
            pod.update_secrets(self.objects)
            pod.resolve("nesoi-headless", self.endpoints("nesoi-headless"))
        self.fewest_ready = min(self.fewest_ready, sum(pod.passes("readinessProbe") for pod in self.pods.values()))

    def run_pod(self, known: dict) -> None:
        name, uid = known["metadata"]["name"], known["metadata"]["uid"]
        claim = self.objects.get(("PersistentVolumeClaim", f"data-{name}"), {}).get("metadata")
        if "deletionTimestamp" in known["metadata"]:
            self.pods.pop(uid).delete()
            self.kubectl("delete", "pod", name, "--force", "--wait=false")
        elif uid in self.pods:
            self.report(self.pods[uid], known)
        elif claim and "deletionTimestamp" not in claim:
            binding = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": name}, "target": {"name": "machine"}}
            self.kubectl("create", "--filename=-", text=json.dumps(binding))
            self.pods[uid] = self.start_pod(name, known["spec"], next(self._addresses), self.objects, claim["uid"])

    def report(self, pod: Pod, known: dict) -> None:
        ready = str(pod.passes("readinessProbe"))
        if {one["type"]: one["status"] for one in known["status"]["conditions"]}.get("Ready") != ready:
            since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
            status = {"phase": "Running", "podIP": pod.host.address, "podIPs": [{"ip": pod.host.address}],
                      "conditions": [{"type": "Ready", "status": ready, "lastTransitionTime": since}]}
            self.kubectl("patch", "pod", pod.name, "--subresource=status", "--type=merge",
                         "--patch", json.dumps({"status": status}))

    def endpoints(self, service: str) -> set[str]:
        subsets = self.objects.get(("Endpoints", service), {}).get("subsets", [])
        return {address["ip"] for subset in subsets for address in subset.get("addresses", [])}

    def run_pods_until(self, what: str, condition) -> None:
        eventually(what, lambda: self.run_pods() or condition(), 3 * PATIENCE)

    def follow(self, commands: str) -> None:
        """Runs commands of the manual, which must cause no warning."""
        shell = self.run_beside(*self.master.command("bash", "-eo", "pipefail", "-c", commands),
                                environment=self.variables)
        self.run_pods_until(f"the commands end: {commands}", lambda: shell.poll() is not None)
        self.assertEqual(shell.returncode, 0)
        self.assertNotIn("Warning", shell.log.read_text())

    def customize(self, text: str) -> None:
        with self.kustomization.open("a") as file:
            file.write(text)

    def await_service(self, count: int) -> set[str]:
        """Waits until the Service for clients has a cluster with this number of pods. Returns their ids."""
        self.run_pods_until("the Service has all pods", lambda: len(self.pods) == count
                            and self.endpoints("nesoi") == {pod.host.address for pod in self.pods.values()})
        return self.await_cluster(self.pods.values())

    def evict(self, name: str) -> subprocess.CompletedProcess:
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
        return self.try_kubectl("create", f"--raw=/api/v1/namespaces/test/pods/{name}/eviction", "--filename=-",
                                text=json.dumps(eviction))

    def test_the_api_server_accepts_the_sidecar(self):
        self.kubectl("label", "namespace", "test", "pod-security.kubernetes.io/warn=restricted")
        (self.folder / "deployment.yaml").symlink_to(ROOT / "packaging/kubernetes/sidecar/deployment.yaml")
        for name in "token", "ca.pem":
            (self.folder / name).write_text("any")
        self.follow(recipe("guides/sidecar.md", "Deploy the application", "kubectl"))
        spec = json.loads(self.kubectl("get", "deployment/shop", "--output=json"))["spec"]["template"]["spec"]
        self.assertEqual(spec["initContainers"][0]["restartPolicy"], "Always")
        seconds = spec["containers"][0]["lifecycle"]["preStop"]["sleep"]["seconds"]
        self.assertIn(f"--drain={seconds}", spec["initContainers"][0]["command"])
        self.kubectl("get", "secret", spec["volumes"][1]["secret"]["secretName"])

    def test_the_life_of_a_cluster(self):
        self.customize(recipe("operating/kubernetes.md", "Install", "images", {"REGISTRY": "registry.example"}))
        self.follow(recipe("operating/kubernetes.md", "Install", "kubectl"))
        ids = self.await_service(3)
        self.declare_voters(self.pods.values())
        self.kubectl("apply", "-k", "packaging/kubernetes", "--dry-run=server", "--validate=strict",
                     "--warnings-as-errors")
        self.assertIn("violates PodSecurity", self.try_kubectl("run", "unrestricted", "--image=none").stderr)

        for tag, count in enumerate(HOST_COUNTS, 1):
            hosts = self.add_hosts(next(iter(self.pods.values())), count)
            self.kustomization.write_text(self.kustomization.read_text().replace(f'"{tag}"', f'"{tag + 1}"'))
            self.fewest_ready = 3
            self.follow(UPGRADE)
            self.assertEqual(self.await_service(3), ids)
            self.assertEqual(self.fewest_ready, 2)
            self.assertEqual({pod.container["image"] for pod in self.pods.values()},
                             {f"registry.example/nesoid:{tag + 1}"})
            self.await_hosts(self.pods.values(), hosts)

        eventually("one pod may be evicted", lambda: self.evict("nesoi-1").returncode == 0)
        self.assertIn("disruption budget", self.evict("nesoi-2").stderr)
        # With the evicted node, two are down.
        self.follow(recipe("operating/kubernetes.md", "Replace a volume", "kubectl"))
        self.assertEqual(len(self.await_service(3) & ids), 2)
        self.declare_voters(self.pods.values())
        self.await_hosts(self.pods.values(), hosts)

        certificate = self.make_certificate()
        self.follow(SET_CERTIFICATE)
        self.customize(recipe("operating/kubernetes.md", "HTTPS", "components"))
        self.customize(recipe("operating/kubernetes.md", "Change the number of nodes", "replicas"))
        self.follow(UPGRADE)
        self.await_service(4)
        self.declare_voters(self.pods.values(), HTTPS_OPTIONS)
        self.await_hosts(self.pods.values(), hosts)
        self.assertEqual({pod.certificate() for pod in self.pods.values()}, {certificate})
        certificate = self.make_certificate()
        self.follow(SET_CERTIFICATE)
        self.run_pods_until("all nodes use the new certificate",
                            lambda: {pod.certificate() for pod in self.pods.values()} == {certificate})

        self.kustomization.write_text(self.kustomization.read_text().replace("count: 4", "count: 3"))
        self.follow(UPGRADE)
        self.await_service(3)
        self.declare_voters(self.pods.values(), HTTPS_OPTIONS)
        for pod in self.pods.values():
            eventually("the pod has left", lambda: pod.get("/cluster")["majority"] == 2)

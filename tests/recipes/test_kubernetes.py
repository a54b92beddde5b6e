# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0


"""Runs the pods of packaging/kubernetes in network namespaces. release_kubernetes.py adds the API server."""

import base64
import contextlib
import os
import shutil
import subprocess
from pathlib import Path

from support.needs import needs
from support.patience import eventually
from support.processes import clean_environment
from support.recipes import HOST_COUNTS, ROOT, parse_yaml

from .kubelet import Pod, PodTest, by_kind_and_name, service_links


def read_manifests() -> dict:
    text = "\n---\n".join(file.read_text() for file in (ROOT / "packaging/kubernetes").glob("*.yaml"))
    return by_kind_and_name(one for one in parse_yaml(text) if one["kind"] != "Kustomization")


def http_threads(pod: Pod) -> list[str]:
    names = []
    for file in Path(f"/proc/{pod.process.pid}/task").glob("*/comm"):
        with contextlib.suppress(OSError):  # Those that look up the seed end soon.
            names.append(file.read_text().strip())
    return [name for name in names if name.startswith("http-")]


@needs("yaml")
class Pods(PodTest):
    def setUp(self):
        super().setUp()
        self.objects = read_manifests()
        self.spec = self.objects["StatefulSet", "nesoi"]["spec"]["template"]["spec"]
        self.container = self.spec["containers"][0]
        self.run_nesoid("--new-cluster-key", "cluster.key")
        self.set_secret("cluster.key")
        self.objects["ConfigMap", "nesoi-begin"] = {"data": {"pod": "nesoi-0"}}

    def set_secret(self, *files: str) -> None:
        data = {name: base64.b64encode((self.folder / name).read_bytes()).decode() for name in files}
        self.objects["Secret", "nesoi-key"] = {"data": data}

    def start(self, *numbers: int, claim: str = "data") -> list[Pod]:
        """Starts nesoi-0 and the next pods, with these ends of addresses. They find no name yet."""
        pods = [self.start_pod(f"nesoi-{index}", self.spec, number, self.objects, f"{claim}-{index}")
                for index, number in enumerate(numbers)]
        for pod in pods:
            eventually(f"{pod.name} has started", lambda: pod.passes("startupProbe"))
        return pods

    def publish(self, pods: list[Pod], of: list[Pod] | None = None) -> None:
        """Gives the headless Service the addresses of some pods, by default of the same."""
        for pod in pods:
            pod.resolve(self.objects["StatefulSet", "nesoi"]["spec"]["serviceName"],
                        [other.host.address for other in of or pods])

    def assert_waits_for_data(self, pod: Pod) -> None:
        eventually(f"{pod.name} has given up its search", lambda: "--begin-alone" in pod.log())
        self.assertFalse(pod.passes("readinessProbe"))
        self.assertTrue(pod.passes("livenessProbe"))
        self.assertEqual(pod.request("GET", "/srv/shop")[0], 503)

    def test_the_cluster_survives_restarts_with_other_addresses(self):
        pods = self.start(10, 11, 12)
        self.publish(pods)
        ids = self.await_cluster(pods)
        del self.objects["ConfigMap", "nesoi-begin"]
        addresses = (20, 21, 22), (21, 22, 20), (22, 30, 21)  # new ones, swapped ones, and both
        for count, numbers, is_crash in zip(HOST_COUNTS, addresses, (False, True, True)):
            hosts = self.add_hosts(pods[0], count)
            self.await_hosts(pods, hosts)
            for pod in pods:
                pod.delete(is_crash)
            pods = self.start(*numbers)
            self.publish(pods)
            self.assertEqual(self.await_cluster(pods), ids)
            self.await_hosts(pods, hosts)
            eventually("there are no other members", lambda: len(pods[0].get("/cluster")["members"]) == 3)

        for pod in pods:
            pod.delete(is_crash=True)
        pods = self.start(40, 41)  # The third one stays down.
        self.publish(pods)
        self.assertLess(self.await_cluster(pods), ids)
        self.assertFalse(pods[0].get("/cluster")["cut_off"])
        self.await_hosts(pods, self.add_hosts(pods[1], len(hosts) + 1))

    def test_votes_stay_with_the_volumes_until_they_are_handed_over(self):
        pods = self.start(10, 11, 12)
        self.publish(pods)
        self.declare_voters(pods)
        ids = self.await_cluster(pods)
        del self.objects["ConfigMap", "nesoi-begin"]
        for pod in pods:
            pod.delete()
        shutil.rmtree(self.folder / "data-0")
        pods = self.start(11, 20, 10)
        self.publish(pods)
        self.await_cluster(pods)
        self.assertEqual(set(pods[0].get("/cluster")["voters"]), ids)

        self.declare_voters(pods)
        pods.pop().delete(is_crash=True)
        self.await_cluster(pods)
        self.assertEqual(pods[0].request("PUT", "/app/shop/config?copies=majority", {"pool": 1})[0], 201)

    def test_only_the_first_pod_begins_a_cluster_and_only_once(self):
        pods = self.start(10, 11, 12)
        for pod in pods:
            self.publish([pod])  # Each finds only itself.
        self.await_cluster(pods[:1])
        hosts = self.add_hosts(pods[0], 1)
        del self.objects["ConfigMap", "nesoi-begin"]
        successor, = self.start(20, claim="empty")  # nesoi-0 after the loss of its volume
        self.publish([successor])
        for pod in successor, *pods[1:]:
            self.assert_waits_for_data(pod)
        self.publish(pods)
        self.await_cluster(pods)
        self.await_hosts(pods, hosts)

        pods[0].delete(is_crash=True)
        pods[0] = successor
        self.publish(pods)
        self.await_cluster(pods)
        self.assertEqual(successor.get("/srv/shop"), hosts)

    def test_a_node_respects_the_limits_of_its_container(self):
        self.container["resources"]["limits"] = {"cpu": "1", "memory": "2Mi"}
        pod, = self.start(10)
        self.publish([pod])
        self.await_cluster([pod])
        self.assertEqual(http_threads(pod), ["http-0"])
        statuses = [pod.request("PUT", f"/app/{name}", {"name": name, "config": {"text": "x" * 400_000}})[0]
                    for name in "abc"]
        self.assertEqual(statuses, [201, 201, 507])

    def test_a_node_respects_its_cpuset(self):
        cores = os.sched_getaffinity(0)
        self.addCleanup(os.sched_setaffinity, 0, cores)
        os.sched_setaffinity(0, {min(cores)})  # The pod inherits it.
        pod, = self.start(10)
        self.assertEqual(http_threads(pod), ["http-0"])

    @needs("openssl")
    def test_a_node_notices_a_renewed_certificate(self):
        def update(*files: str) -> None:
            before = self.objects["Secret", "nesoi-key"]["data"]
            self.set_secret(*files)
            self.objects["Secret", "nesoi-key"]["data"] = before | self.objects["Secret", "nesoi-key"]["data"]
            pod.update_secrets(self.objects)

        first = self.make_certificate()
        self.set_secret("cluster.key", "cert.pem", "key.pem")
        self.container["args"] = ["--tls-cert=/etc/nesoi/key/cert.pem", "--tls-key=/etc/nesoi/key/key.pem"]
        pod, = self.start(10)
        self.assertEqual(pod.certificate(), first)
        second = self.make_certificate()
        update("cert.pem")
        eventually("the node refuses the pair", lambda: "The previous certificate stays" in pod.log())
        self.run_nesoid("--new-cluster-key", "next.key")
        with (self.folder / "cluster.key").open("a") as keys:
            keys.write((self.folder / "next.key").read_text())
        update("cluster.key")
        eventually("the node has read its files again", lambda: "Number of keys: 2" in pod.log())
        self.assertEqual(pod.certificate(), first)
        update("key.pem")
        eventually("the node uses the new certificate", lambda: pod.certificate() == second)
        self.assertEqual(pod.log().count("The previous certificate stays"), 1)

    def test_the_client_works_with_the_variables_of_the_service(self):
        pod, = self.start(10)
        self.publish([pod])
        self.await_cluster([pod])
        self.add_hosts(pod, 1)
        (self.folder / "token").write_text(pod.token)
        variables = service_links(self.objects) | {"NESOI_NODE": f"http://{pod.host.address}:6553",
                                                   "NESOI_TOKEN_FILE": str(self.folder / "token")}
        self.assertIn("NESOI_PORT_6553_TCP", variables)
        command = self.network.add("10.66.0.99").command(str(self.nesoi), "get", "/srv/shop")
        self.assertIn("web0.example", subprocess.check_output(command, env=clean_environment(variables), text=True))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0


"""Runs the pods of packaging/kubernetes without Kubernetes' kubelet, which needs a container runtime.

Each pod has namespaces and a root folder of its own, with this machine's /usr in place of the image. Its command,
variables, volumes, user, limits and probes come from its specification. /etc/hosts stands for the cluster's DNS.
"""

import base64
import contextlib
import http.client
import json
import os
import re
import shlex
import shutil
import ssl
import subprocess
import tempfile
from collections.abc import Iterable, Mapping
from pathlib import Path

from support.namespaces import network
from support.needs import needs
from support.patience import PATIENCE, eventually
from support.processes import clean_environment
from support.recipes import ROOT, RecipeTest, program, recipe

Objects = Mapping[tuple[str, str], dict]  # Objects of Kubernetes, by kind and name


def by_kind_and_name(objects: Iterable[dict]) -> dict[tuple[str, str], dict]:
    return {(one["kind"], one["metadata"]["name"]): one for one in objects}


def service_links(objects: Objects) -> dict[str, str]:
    """Returns the variables that each container gets for the Services of its namespace."""
    links = {}
    for (kind, name), service in objects.items():
        if kind != "Service" or (address := service["spec"].get("clusterIP", "10.96.0.7")) == "None":
            continue
        own = {"SERVICE_HOST": address}
        for port in reversed(service["spec"]["ports"]):  # The first one wins.
            number, protocol = port["port"], port.get("protocol", "TCP")
            url, long = f"{protocol.lower()}://{address}:{number}", f"PORT_{number}_{protocol}"
            own |= {"SERVICE_PORT": number, f"SERVICE_PORT_{port['name']}": number, "PORT": url, long: url,
                    f"{long}_PROTO": protocol.lower(), f"{long}_PORT": number, f"{long}_ADDR": address}
        links |= {f"{name}_{key}".upper().replace("-", "_"): str(value) for key, value in own.items()}
    return links


class Pod:
    def __init__(self, name: str, spec: dict, host: network.Host, folder: Path):
        self.name, self.spec, self.host = name, spec, host
        self.container, = spec["containers"]
        self.root = Path(tempfile.mkdtemp(prefix=name, dir=folder))
        self.token = ""
        self.process: subprocess.Popen | None = None
        self._secrets: dict[str, dict] = {}  # The data in the volumes, by name
        # In a user namespace, there is no second user.
        self._has_users = Path("/proc/self/uid_map").read_text().split()[2] != "1"
        self.root.chmod(0o755)
        for path in "etc", "opt", "cgroup":
            (self.root / path).mkdir()
        (self.root / "etc/nsswitch.conf").write_text("hosts: files\n")
        (self.root / "etc/host.conf").write_text("multi on\n")

    def command(self, nesoid: Path, objects: Objects, claims: Mapping[str, Path]) -> list[str]:
        """Prepares the root folder. Returns the command that runs the container. claims: folders by volume."""
        self.update_secrets(objects)
        mounts = [(Path(path), path) for path in ("/usr", "/bin", "/lib", "/lib64", "/dev", "/proc", "/etc/ld.so.cache")
                  if Path(path).exists()] + [(nesoid, "/opt/nesoid")]
        for mount in self.container["volumeMounts"]:
            volume = claims.get(mount["name"]) or self._volume(mount["name"])
            self._give_to_group(volume, 0o2750 if mount.get("readOnly") else 0o2770)
            mounts.append((volume, mount["mountPath"]))
        script = []
        for source, path in mounts:
            target = self.root / path[1:]
            target.mkdir(parents=True) if source.is_dir() else target.touch()
            script.append(shlex.join(["mount", "--rbind", str(source), str(target)]))
        self._write_cgroup()
        script += [f"mount --bind {self.root}/cgroup/{name} {self.root}/proc/$$/{name}"
                   for name in ("cgroup", "mountinfo")]
        context = self.spec["securityContext"]
        user = [f"--reuid={context['runAsUser']}", f"--regid={context['runAsGroup']}", f"--groups={context['fsGroup']}"]
        return self.host.command(
            "unshare", "--mount", "sh", "-ec", "\n".join([*script, 'exec "$@"']), "sh", program("chroot"),
            str(self.root), "/usr/bin/setpriv", *(user if self._has_users else []), "--no-new-privs",
            "--pdeathsig=KILL", "/usr/bin/env", "-i", *map("=".join, self._variables(objects).items()),
            *self.container["command"], *self.container.get("args", []))

    def update_secrets(self, objects: Objects) -> None:
        """Replaces all files of a volume at once, by the link ..data."""
        for volume in self.spec["volumes"]:
            if "secret" not in volume:
                continue
            data = objects["Secret", volume["secret"]["secretName"]]["data"]
            if self._secrets.get(volume["name"]) == data:
                continue
            self._secrets[volume["name"]] = data
            folder = self._volume(volume["name"])
            version = Path(tempfile.mkdtemp(prefix="..", dir=folder))
            self._give_to_group(version, 0o2755)
            for name, text in data.items():
                (version / name).write_bytes(base64.b64decode(text))
                self._give_to_group(version / name, volume["secret"].get("defaultMode", 0o644) | 0o440)
                if not (folder / name).is_symlink():
                    (folder / name).symlink_to(f"..data/{name}")
            (folder / "..data_tmp").symlink_to(version.name)
            (folder / "..data_tmp").replace(folder / "..data")

    def resolve(self, name: str, addresses: Iterable[str]) -> None:
        """Makes this the only name that the pod finds."""
        (self.root / "etc/hosts.new").write_text("".join(f"{address} {name}\n" for address in addresses))
        (self.root / "etc/hosts.new").replace(self.root / "etc/hosts")

    def passes(self, probe: str) -> bool:
        get = self.container[probe]["httpGet"]
        port, = (port["containerPort"] for port in self.container["ports"] if port["name"] == get["port"])
        with contextlib.suppress(OSError, http.client.HTTPException):
            return 200 <= self._send(get.get("scheme"), port, "GET", get["path"])[0] < 400
        return False

    def request(self, method: str, path: str, document: dict | None = None) -> tuple[int, bytes]:
        return self._send(self.container["readinessProbe"]["httpGet"].get("scheme"), 6553, method, path,
                          document and json.dumps(document), {"Authorization": f"Bearer {self.token}"})

    def get(self, path: str) -> dict:
        status, body = self.request("GET", path)
        assert status == 200, body
        return json.loads(body)

    def certificate(self) -> str:
        with network.inside(self.host.namespace):
            return ssl.get_server_certificate((self.host.address, 6553), timeout=PATIENCE)

    def log(self) -> str:
        return self.process.log.read_text()

    def delete(self, is_crash: bool = False) -> None:
        """Ends the node and frees its address."""
        self.process.kill() if is_crash else self.process.terminate()
        assert self.process.wait(PATIENCE) == 0 or is_crash, self.log()
        subprocess.run(self.host.command(network.tool("ip"), "link", "delete", "eth0"), check=True)

    def _send(self, scheme: str | None, port: int, method: str, path: str, body=None, fields=None) -> tuple[int, bytes]:
        if scheme == "HTTPS":  # Probes do not check certificates.
            connection = http.client.HTTPSConnection(self.host.address, port, timeout=PATIENCE,
                                                     context=ssl._create_unverified_context())
        else:
            connection = http.client.HTTPConnection(self.host.address, port, timeout=PATIENCE)
        with contextlib.closing(connection), network.inside(self.host.namespace):
            connection.request(method, path, body, fields or {})
            response = connection.getresponse()
            return response.status, response.read()

    def _variables(self, objects: Objects) -> dict[str, str]:
        image = dict(re.findall(r"^ENV (\w+)=(.*)", (ROOT / "packaging/Containerfile").read_text(), re.MULTILINE))
        variables = {"PATH": "/opt:/usr/bin"} | image | service_links(objects)
        fields = {"metadata.name": self.name, "status.podIP": self.host.address}
        for variable in self.container["env"]:
            match variable:
                case {"value": value}:
                    variables[variable["name"]] = value
                case {"valueFrom": {"fieldRef": {"fieldPath": path}}}:
                    variables[variable["name"]] = fields[path]
                case {"valueFrom": {"configMapKeyRef": {"name": name, "key": key, "optional": True}}}:
                    if ("ConfigMap", name) in objects:
                        variables[variable["name"]] = objects["ConfigMap", name]["data"][key]
                case _:
                    raise AssertionError(f"The test cannot set {variable}.")
        return variables

    def _write_cgroup(self) -> None:
        """Writes the files that show the limits. Nothing enforces them."""
        limits = self.container["resources"]["limits"]
        memory = int(limits["memory"][:-2]) << {"Mi": 20, "Gi": 30}[limits["memory"][-2:]]
        for name, text in {"cgroup": "0::/", "mountinfo": "2 1 0:2 / /cgroup ro - cgroup2 cgroup rw",
                           "memory.max": memory, "cpu.max": f"{int(limits['cpu']) * 100000} 100000"}.items():
            (self.root / "cgroup" / name).write_text(f"{text}\n")

    def _volume(self, name: str) -> Path:
        folder = self.root.with_name(f"{self.root.name}-{name}")
        folder.mkdir(exist_ok=True)
        return folder

    def _give_to_group(self, path: Path, mode: int) -> None:
        if self._has_users:
            shutil.chown(path, group=self.spec["securityContext"]["fsGroup"])
        path.chmod(mode)


@needs("networks")
class PodTest(RecipeTest):
    """A test with a network for pods. The file cluster.key in its folder must have their key."""

    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))
        self.network = self.enterContext(network.Network())

    def start_pod(self, name: str, spec: dict, number: int, objects: Objects, claim: str) -> Pod:
        """number: the end of its address. claim: a name for the content of its volume "data"."""
        pod = Pod(name, spec, self.network.add(f"10.66.0.{number}"), self.folder)
        (self.folder / claim).mkdir(exist_ok=True)
        pod.token = self.run_nesoid("--cluster-key-file", "cluster.key", "--admin-token").strip()
        pod.process = self.run_beside(*pod.command(self.nesoid, objects, {"data": self.folder / claim}))
        return pod

    def run_nesoid(self, *arguments: str) -> str:
        return subprocess.check_output([self.nesoid, *arguments], cwd=self.folder, text=True, env=clean_environment())

    def make_certificate(self) -> str:
        """Writes cert.pem and key.pem. Returns the certificate."""
        subprocess.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=nesoi "
                       "-addext subjectAltName=DNS:nesoi,DNS:localhost -keyout key.pem -out cert.pem".split(),
                       cwd=self.folder, check=True, capture_output=True)
        return (self.folder / "cert.pem").read_text()

    def await_cluster(self, pods: Iterable[Pod]) -> set[str]:
        """Waits until the pods are ready, and are the live members of one cluster. Returns their ids."""
        pods = list(pods)
        for pod in pods:
            eventually(f"{pod.name} is ready", lambda: pod.passes("readinessProbe"))
            self.assertTrue(pod.passes("startupProbe") and pod.passes("livenessProbe"))
        wanted = {pod.get("/cluster")["self"]["id"]: f"{pod.host.address}:6553" for pod in pods}

        def agree() -> bool:
            views = [pod.get("/cluster") for pod in pods]
            live = [{one["id"]: one["address"] for one in view["members"] if one["state"] == "alive"} for view in views]
            return live == [wanted] * len(pods) and {view["leader"] for view in views} in [{id} for id in wanted]
        eventually("the pods are one cluster", agree)
        return set(wanted)

    def declare_voters(self, pods: Iterable[Pod], options: str = "") -> None:
        """Follows the manual in the network of a pod, which is where `kubectl port-forward` leads."""
        pods = list(pods)
        ids = self.await_cluster(pods)
        commands = recipe("operating/kubernetes.md", "Declare the voters", "nesoi voters", {" set": f" set {options}"})
        path = f"{self.nesoid.parent}:{self.nesoi.parent}:{os.environ['PATH']}"
        subprocess.run(pods[0].host.command("sh", "-ec", commands), cwd=self.folder, check=True, timeout=PATIENCE,
                       env=clean_environment({"PATH": path}))
        for pod in pods:
            eventually(f"{pod.name} has the voters", lambda: set(pod.get("/cluster")["voters"]) == ids)

    def add_hosts(self, pod: Pod, count: int) -> dict:
        """Gives the service shop this number of hosts. Returns them."""
        for number in range(len(pod.get("/srv/shop")), count):
            host = {"name": f"web{number}", "endpoints": {"http": f"http://web{number}.example"}}
            status, body = pod.request("PUT", f"/srv/shop/web{number}", host)
            self.assertEqual(status, 201, body)
        hosts = pod.get("/srv/shop")
        self.assertEqual(len(hosts), count)
        return hosts

    def await_hosts(self, pods: Iterable[Pod], hosts: dict) -> None:
        for pod in pods:
            eventually(f"{pod.name} has the hosts", lambda: pod.get("/srv/shop") == hosts)

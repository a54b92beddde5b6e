# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Runs scripts and shell sessions of the manual with each number of hosts, and with a node down."""

import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

from .processes import LIMIT, Node, clean_environment, free_port
from .recipes import HOST_COUNTS, LOOPBACK, RecipeTest, program

# The rest of a configuration, so that nginx runs without its usual folders.
NGINX = """pid nginx.pid; error_log stderr; events {}
http {
access_log off; client_body_temp_path t1; proxy_temp_path t2;
fastcgi_temp_path t3; uwsgi_temp_path t4; scgi_temp_path t5;
%s
}
"""


def addresses(nodes: list[Node]) -> dict[str, str]:
    """Returns the replacements for the three machines of the examples."""
    return {f"10.0.0.{number}:6553": f"{LOOPBACK}:{node.port}" for number, node in enumerate(nodes, 1)}


def local_addresses(nodes: list[Node]) -> dict[str, str]:
    """Returns the replacements for the nodes of scripts/cluster."""
    return {f"127.0.0.1:{port}": f"{LOOPBACK}:{node.port}" for port, node in enumerate(nodes, 6553)}


def parse_session(text: str) -> list[tuple[str, str]]:
    """Returns each command of a console block, and the output that the block shows for it."""
    steps = []
    for step in re.split(r"^[$#] ", text, flags=re.MULTILINE)[1:]:
        command, _, shown = step.partition("\n")
        while command.endswith("\\") or command.count('"') % 2:
            line, _, shown = shown.partition("\n")
            command += "\n" + line
        steps.append((command, shown))
    assert steps, text
    return steps


def to_pattern(shown: str) -> str:
    """Returns a regular expression for the output in an example. Times, ids and "…" stand for any text."""
    variable = r"…|\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?|\d{8}T\d{6}Z|\b[0-9a-f]{16}\b"
    return r"(?s)\A" + ".+".join(map(re.escape, re.split(variable, shown))) + r"\n?\Z"


class SituationTest(RecipeTest):
    def setUp(self):
        super().setUp()
        programs = self.folder / "bin"
        programs.mkdir()
        (programs / "nesoi").symlink_to(self.nesoi)
        (programs / "nesoid").symlink_to(self.nesoid)
        (self.folder / ".curlrc").write_text("no-progress-meter\n")
        self.environment = {"PATH": f"{programs}:{os.environ['PATH']}:/usr/sbin", "HOME": str(self.folder),
                            "CURL_HOME": str(self.folder),
                            "NESOI_NODE": f"http://{LOOPBACK}:{free_port()}"}  # Never the default: it is not ours.

    def situations(self, nodes: list[Node]) -> Iterator[tuple[list[Node], list[str]]]:
        """Yields the live nodes and the hosts of /srv/shop: for each count, and then without the first node."""
        for count in HOST_COUNTS:
            yield nodes, self.set_host_count(nodes, count)
        nodes[0].kill()
        yield nodes[1:], self.set_host_count(nodes[1:], HOST_COUNTS[-1] + 1)

    def set_host_count(self, nodes: list[Node], count: int) -> list[str]:
        hosts = {f"web{port}": {"endpoints": {"http": f"http://{LOOPBACK}:{port}/"}} for port in range(1, count + 1)}
        self.set_hosts(nodes, "shop", hosts)
        return sorted(hosts)

    def shell(self, script: str, name: str = "bash", limit: float = 2 * LIMIT) -> str:
        """Runs a script in the test's folder, and returns its output. Each command must succeed."""
        self.assertNotIn(":6553", script, "This would reach a node that does not belong to the test.")
        options = ["-o", "pipefail"] if name == "bash" else []
        result = subprocess.run([name, "-e", *options, "-c", script], cwd=self.folder, stdin=subprocess.DEVNULL,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", timeout=limit,
                                env=clean_environment(self.environment))
        self.assertEqual(result.returncode, 0, f"{script}\n{result.stdout}")
        return result.stdout

    def session(self, text: str, is_exact: bool = True) -> list[str]:
        """Runs the commands of console blocks in one shell, and returns the output of each.

        is_exact: the output must be what the block shows, if it shows any. Otherwise, the test has more data.
        """
        steps = parse_session(text)
        outputs = self.shell("\nprintf '\\0'\n".join(command for command, _ in steps)).split("\0")
        for (command, shown), output in zip(steps, outputs, strict=True):
            if shown and is_exact:
                self.assertRegex(output, to_pattern(shown), command)
            else:
                self.assertNotIn("urn:nesoi:problem", output, command)
        return outputs

    def start_script(self, name: str, text: str, *arguments: str) -> subprocess.Popen:
        """Runs a script with its own interpreter until the end of the test."""
        self.assertNotIn(":6553", text, "This would reach a node that does not belong to the test.")
        file = self.folder / name
        file.write_text(text)
        file.chmod(0o755)
        return self.run_beside(file, *arguments, environment=self.environment)

    def make_certificate(self, certificate: str, key: str) -> Path:
        subprocess.run([program("openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
                        "-nodes", "-subj", "/CN=nesoi", "-addext", f"subjectAltName=IP:{LOOPBACK}", "-keyout", key,
                        "-out", certificate], cwd=self.folder, check=True, capture_output=True)
        return self.folder / certificate

    def start_secure_node(self, certificate: str, *options: object) -> Node:
        """Starts a node with a cluster key and HTTPS. The token of the administrator is in the file admin.token."""
        self.shell("nesoid --new-cluster-key key; nesoid --cluster-key-file key --admin-token >admin.token")
        node = self.new_node("--cluster-key-file", self.folder / "key", "--tls-key", self.folder / "key.pem",
                             "--tls-cert", self.make_certificate(certificate, "key.pem"), *options)
        node.certificate, node.token = self.folder / certificate, (self.folder / "admin.token").read_text().strip()
        node.start()
        return node

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""How nesoi reaches a node: tokens, certificates and proxies."""

import os
import subprocess

from support.needs import needs
from support.processes import LIMIT, ClientTest, clean_environment, free_port


class Connections(ClientTest):
    def start_secure_node(self):
        key, certificate, private = (self.folder / name for name in ("cluster.key", "cert.pem", "key.pem"))
        subprocess.run([self.nesoid, "--new-cluster-key", key], check=True)
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=nesoi", "-addext",
                        "subjectAltName=IP:127.0.0.1", "-keyout", private, "-out", certificate],
                       check=True, capture_output=True)
        node = self.new_node("--cluster-key-file", key, "--tls-cert", certificate, "--tls-key", private)
        node.certificate = certificate
        node.token = subprocess.check_output([self.nesoid, "--cluster-key-file", key, "--admin-token"]).decode().strip()
        node.start()
        return node

    @needs("openssl")
    def test_files_are_read_as_people_save_them(self):
        node = self.start_secure_node()
        token, authority = self.folder / "token", self.folder / "ca"
        for head, encoding, end in [("", "utf-8-sig", "\r\n"), ("", "utf-16", "\r\n"), ("# a\n", "utf-16-be", "\r"),
                                    ("# Malmö\n" * 1000 + "\n  ", "latin-1", "\n"), ("# a\n\ufeff", "utf-8", "\n")]:
            with self.subTest(encoding=encoding):
                token.write_text(head + node.token + "\n", encoding, newline=end)
                authority.write_text(head + node.certificate.read_text(), encoding, newline=end)
                result = self.call(node, "members", "--token-file", token, "--ca", authority)
                self.assertEqual(result.returncode, 0, result.stderr)

    @needs("namespaces", "openssl")
    def test_ca_replaces_the_authorities_of_the_system(self):
        node = self.start_secure_node()
        (self.folder / "token").write_text(node.token)
        script = """mkdir system && cp cert.pem system/ca-certificates.crt && openssl rehash system
            openssl req -x509 -newkey ed25519 -nodes -subj /CN=other -keyout other.key -out other.pem
            mount --bind system /etc/ssl/certs
            "$@" >&2; echo $?
            "$@" --ca other.pem; echo $?"""
        result = subprocess.run(["unshare", "-Urm", "sh", "-c", script, "sh", os.path.abspath(self.nesoi), "members",
                                 "--node", node.url, "--token-file", "token"],
                                cwd=self.folder, env=clean_environment(), capture_output=True, text=True, timeout=LIMIT)
        self.assertEqual(result.stdout.split(), ["0", "3"], result.stderr)

    @needs("openssl")
    def test_a_token_can_come_from_a_pipe(self):
        node = self.start_secure_node()
        result = self.call(node, "get", "/srv/a", "--token-file", "/dev/stdin", "--ca", node.certificate,
                           text=node.token)
        self.assertEqual(result.returncode, 0, result.stderr)

    @needs("openssl")
    def test_faulty_files_are_explained(self):
        node = self.start_secure_node()
        file = self.folder / "token"
        for text, hint in [(f"# shop\r\nTOKEN={node.token}", f"Correct line 2 of {file}"), ("# shop", "has no token")]:
            file.write_text(text)
            message = self.call(node, "members", "--token-file", file, "--ca", node.certificate).stderr
            self.assertIn(hint, message)
            self.assertNotIn(node.token, message)
            self.assertIn("PEM", self.call(node, "members", "--ca", file).stderr)

    def test_a_proxy_is_named_and_not_used_for_this_machine(self):
        node = self.start_node()
        address = f"127.0.0.1:{free_port()}"
        proxy = {"http_proxy": f"http://anna:secret@{address}"}
        for host in ("127.0.0.1", "LocalHost", "127.1"):
            result = self.call(None, "members", "--node", f"http://{host}:{node.port}", environment=proxy)
            self.assertEqual(result.returncode, 0, result.stderr)
        result = self.call(None, "members", "--node", "http://node.invalid", environment=proxy)
        self.assertEqual(result.returncode, 3)
        self.assertIn(f"proxy http://***@{address} (from http_proxy", result.stderr)

    def test_passwords_are_not_printed(self):
        for start in ("http://anna:secret", "anna:secret", "http://anna:secret#1"):
            message = self.call(None, "members", "--node", f"{start}@127.0.0.1:{free_port()}").stderr
            self.assertIn("127.0.0.1", message)
            self.assertNotIn("secret", message)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Applications that are folders, through the REST API."""

import json
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import quote

from support.patience import eventually
from support.transfers import Response, TransferTest, export_of

WEB = "/app/web"
MARK = {"config_file": {"nesoi_folder": 1}}
FILES = {"nginx.conf": "include sites/*;\n", "sites/shop.conf": "listen 80;\n", "rules.yaml": "a: 1\n"}
PRIVATE_KEY = "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEE\n-----END EC PRIVATE KEY-----\n"


def warnings_of(response: Response) -> list[tuple[str, str | None]]:
    return [(one["kind"], one.get("file")) for one in json.loads(response.fields.get("Nesoi-Warning-Fields", "[]"))]


class FolderTest(TransferTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start()
        self.store(FILES, 201)

    def start(self):
        return self.start_node()

    def store(self, files: object, status: int = 200, path: str = WEB) -> Response:
        return self.send(status, self.node, "PUT", f"{path}/config?format=folder", json.dumps(files))

    def file(self, method: str, path: str, body: object = None, status: int = 200, **named) -> Response:
        return self.send(status, self.node, method, f"{WEB}/files/{path}", body, **named)

    def patch(self, changes: dict, status: int = 200) -> Response:
        return self.send(status, self.node, "PATCH", WEB, json.dumps(changes))

    def assert_refused(self, response: Response, kind: str, words: str = "") -> None:
        self.assertEqual(response.json()["type"], f"urn:nesoi:problem:{kind}")
        self.assertIn(words, response.json()["detail"])
        self.assertEqual(self.node.get(WEB)["config"], FILES)


class Files(FolderTest):
    def test_the_folder_is_a_document_with_a_mark(self):
        document = self.node.get(WEB)
        self.assertEqual(list(document["config"]), sorted(FILES))
        self.assertEqual(document["config_file"], MARK["config_file"])
        whole = self.send(200, self.node, "GET", f"{WEB}/config")
        self.assertEqual((whole.json(), whole.fields["Nesoi-Format"]), (FILES, "folder"))
        self.send(200, self.node, "PUT", WEB, json.dumps(document | {"owner": "web"}))
        self.assertEqual(self.store({"a": ""}).json()["owner"], "web")

    def test_each_file_returns_byte_for_byte(self):
        for path, content in {"history": b"", "web-hooks/a": b"\r\n\r", "a b/%41?#é.txt": "\ufeffä".encode(),
                              "old.ini": "a=é\r\n".encode("latin-1"), "w.json": "{}".encode("utf-16"),
                              "files/binary": bytes(range(256)), ".htpasswd": b"a\0b\0"}.items():
            with self.subTest(path=path):
                self.file("PUT", quote(path), content)
                self.store(self.node.get(f"{WEB}/config"))
                self.assertEqual(self.file("GET", quote(path)).body, content)
                self.file("DELETE", quote(path))
                self.file("GET", quote(path), status=404)
                self.assert_refused(self.file("DELETE", quote(path), status=404), "not-found", "has no file")

    def test_conditions_are_those_of_the_application(self):
        tag = self.file("GET", "nginx.conf").fields["ETag"]
        self.file("GET", "rules.yaml", status=304, fields={"If-None-Match": tag})
        self.file("PUT", "nginx.conf", "new\n", fields={"If-Match": tag})
        self.file("DELETE", "rules.yaml", status=412, fields={"If-Match": tag})

    def test_writes_of_different_files_on_two_nodes_keep_each_other(self):
        nodes = [self.node, self.start_node("--seed", f"127.0.0.1:{self.node.port}")]
        eventually("there is a leader", lambda: all(node.get("/cluster")["leader"] for node in nodes))
        eventually("the folder arrives", lambda: nodes[1].get("/app") == self.node.get("/app"))
        with ThreadPoolExecutor(4) as pool:
            list(pool.map(lambda i: self.send(200, nodes[i % 2], "PUT", f"{WEB}/files/{i}", "x\n"), range(16)))
        eventually("all files are there", lambda: all(len(node.get(WEB)["config"]) == 19 for node in nodes))

    def test_known_formats_are_checked(self):
        self.assert_refused(self.store(FILES | {"a/b.json": "{"}, 400), "bad-syntax", "a/b.json: Correct the json")
        self.assert_refused(self.file("PUT", "rules.yaml", "a: [\n", 400), "bad-syntax", "rules.yaml: ")
        self.assert_refused(self.patch({"for": {"eu": {"a.toml": "="}}}, 400), "bad-syntax", "a.toml for eu: ")
        self.file("PUT", "rules.yaml?format=text", "a: [\n")
        self.file("PUT", "rules.yaml", "b: {\n")
        self.assertEqual(self.file("GET", "rules.yaml").fields["Nesoi-Format"], "text")

    def test_warnings_name_their_file(self):
        response = self.store(FILES | {"a.yaml": "min: 010\n", "tls.key": PRIVATE_KEY, "tls.crt": "-----BEGIN X"})
        self.assertEqual(warnings_of(response), [("private-key", "tls.key"), ("file", "a.yaml")])
        self.assertRegex(response.fields["Nesoi-Warning"], r"^tls.key: .*nesoi secret put.* \| a.yaml: Line 1")
        self.assertEqual(warnings_of(self.file("PUT", "b.yaml", "min: 010\n")), [("file", "b.yaml")])

    def test_slips_with_curl_are_refused(self):
        for body in ("# joined server { listen 80; }", "nginx.conf"):
            response = self.file("PUT", "nginx.conf", body, 400,
                                 fields={"Content-Type": "application/x-www-form-urlencoded"})
            self.assert_refused(response, "bad-upload", "curl")


class Rules(FolderTest):
    def each_way(self, files: object, status: int):
        document = {"name": "web", "config": files} | MARK
        yield self.store(files, status)
        yield self.send(status, self.node, "PUT", WEB, json.dumps(document))
        yield self.send(status, self.node, "PUT", f"{WEB}?restore=true", json.dumps(document))
        yield self.send(status, self.node, "POST", f"{WEB}/check?format=folder", json.dumps(files))
        yield self.send(status, self.node, "POST", f"{WEB}/rollout?format=folder", json.dumps(files))
        yield self.send(status, self.node, "POST", "/import", export_of({WEB: document}))

    def test_no_path_leaves_the_folder(self):
        for path in ("../a", "a/../../b", "/etc/passwd", "", ".", "a/", "a//b", "./a", "a\\b", "a\nb", "a\0b",
                     ".a.nesoi-good", "a/.nesoi-replace-1", ".git/hooks/pre-commit", "a/.GIT", "x" * 201):
            with self.subTest(path=path):
                for response in self.each_way(FILES | {path: "x"}, 400):
                    self.assert_refused(response, "bad-folder")
                self.assert_refused(self.patch({"config": {path: "x"}}, 400), "bad-folder")
                self.assert_refused(self.patch({"for": {"eu": {path: "x"}}}, 400), "bad-patch")
                self.file("PUT", quote(path).replace(".", "%2e"), "x\n", 400)

    def test_each_entry_is_a_file_and_there_is_one(self):
        for files in ({}, [], {"a": 1}, {"a": None}, {"a": {"conf": "x"}}, {"a": {"text": "x"}}, {"a": "", "a/b": ""},
                      {"a": {"encoding": "utf-8", "format": "folder", "text": "{}"}},
                      {"a": {"encoding": "latin-1", "format": "text", "text": "€"}}):
            with self.subTest(files=files):
                for response in self.each_way(files, 400):
                    self.assert_refused(response, "bad-folder")
        self.assert_refused(self.patch({"config": dict.fromkeys(FILES)}, 400), "bad-folder", "at least one file")
        emptied = json.dumps(self.node.get(WEB) | {"for": {"eu": dict.fromkeys(FILES)}})
        self.assert_refused(self.send(400, self.node, "PUT", WEB, emptied), "bad-patch", "at least one file")
        self.store({"a": ""})
        self.file("DELETE", "a", status=400)

    def test_a_file_must_fit_the_patches(self):
        self.patch({"for": {"eu": {"extra/a": "x"}}})
        self.assert_refused(self.file("PUT", "extra", "x\n", 400), "bad-patch", "both a file and a subfolder")

    def test_limits(self):
        aliases = f"a: &a [{'0,' * 500}]\nb: [{'*a,' * 200}]\n"
        for files in ({str(i): "" for i in range(1001)}, {"a/" * 11 + "b": ""}, dict.fromkeys("ab", "x" * 2**19),
                      {f"{i}.yaml": aliases for i in range(9)}):
            self.assert_refused(self.store(files, 413), "body-too-large")
        self.store({str(i): '"\n' * 520 for i in range(999)} | {"a/" * 10 + "b": ""})
        self.send(200, self.node, "PUT", WEB, json.dumps(self.node.get(WEB)))
        self.file("PUT", "more", "", 413)

    def test_a_folder_beyond_the_limit_can_shrink(self):
        self.fill(self.node, {WEB: {"name": "web", "config": dict.fromkeys("abc", "x" * 600_000)} | MARK})
        self.file("PUT", "d", "", 413)
        self.file("DELETE", "c")

    def test_a_folder_stays_a_folder_and_a_file_a_file(self):
        plain = {"name": "web", "config": FILES}
        for request in (("PUT", WEB, json.dumps(plain)), ("PUT", f"{WEB}/config", json.dumps(FILES)),
                        ("PUT", f"{WEB}/config?format=text", "x"), ("POST", f"{WEB}/rollout?format=json", "{}"),
                        ("PATCH", WEB, '{"config_file": null}'), ("POST", "/import", export_of({WEB: plain}))):
            with self.subTest(request=request):
                self.assert_refused(self.send(409, self.node, *request), "folder-mismatch", "is a folder")
        self.send(204, self.node, "DELETE", WEB)
        self.file("PUT", "a", "x\n", 404)
        self.send(201, self.node, "PUT", WEB, json.dumps(plain))
        for response in (*self.each_way(FILES, 409), self.patch(MARK, 409), self.file("GET", "a", status=409),
                         self.file("PUT", "a", "x\n", 409)):
            self.assert_refused(response, "folder-mismatch")


class Secrets(FolderTest):
    def start(self):
        self._run_nesoid("--new-secrets-key", self.folder / "secrets.key")
        return self.start_with_key("--secrets-key-file", self.folder / "secrets.key")

    def test_references_count_as_in_a_single_file(self):
        for name in ("db", "key", "eu"):
            self.send(201, self.node, "PUT", f"/secrets/{name}", "AAAA")
        self.assert_refused(self.file("PUT", "a.conf", "# nesoi-secret(typo)\n", 409), "no-secret")
        for name, text in (("a.env", "A=nesoi-secret(db)\nA=1\n"), ("a.p12", "x nesoi-secret(key|base64-decode)")):
            self.assert_refused(self.file("PUT", name, text, 400), "bad-reference", f"{name}: ")
            self.assert_refused(self.patch({"for": {"eu": {name: text}}}, 400), "bad-reference", f"{name}: ")
        self.file("PUT", "a.yaml", "# old: nesoi-secret(gone)\npassword: nesoi-secret(db)\n")
        self.file("PUT", "a.p12", "nesoi-secret(key|base64-decode)\n")
        pins = self.patch({"for": {"eu": {"b.conf": "nesoi-secret(eu)"}}}).json()["nesoi_secrets"]
        self.assertEqual(set(pins), {"db", "eu", "key", "key|base64-decode"})
        self.assertNotIn("gone", json.dumps(self.node.get(f"{WEB}/secrets")))
        self.assertNotIn("db", self.file("DELETE", "a.yaml").json()["nesoi_secrets"])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Whatever a node exports, a node imports."""

import gzip
import json

from support.needs import needs
from support.patience import eventually
from support.transfers import TransferTest, applications, export_of

LINES = {"Accept": "application/x-ndjson"}


def nested(depth: int) -> list:
    return json.loads("[" * depth + "]" * depth)


@needs("long")
class RoundTrips(TransferTest):
    def assert_round_trip(self, resources: dict, *options: object) -> None:
        source, target = self.start_node(*options), self.start_node()
        self.fill(source, resources)
        file = self.send(200, source, "GET", "/export").body
        self.assertTrue(self.send(200, target, "POST", "/import", file).json() == dict.fromkeys(resources, "created"))
        self.assert_holds(target, resources)
        self.assertEqual(self.send(200, target, "POST", "/import", file).body, b"{}\n")
        self.assertEqual(self.spool_files(), [])

    def test_more_resources_than_may_wait_for_the_disk(self) -> None:
        self.assert_round_trip(applications(70_000, "x" * 200))

    def test_much_indentation(self) -> None:
        self.assert_round_trip(applications(1500, list(range(1000))))

    def test_resources_beyond_the_default_limits(self) -> None:
        self.assert_round_trip({"/app/deep": {"config": nested(200), "name": "deep"},
                                "/app/large": {"config": "x" * 20_000_000, "name": "large"},
                                "/srv/s/large": {"endpoints": {}, "name": "large", "note": "x" * 2_000_000}},
                               "--max-body", "32M", "--max-depth", 300)

    def test_forms_of_a_large_body(self) -> None:
        node = self.start_node()
        forms = [lambda file: (gzip.compress(file, 1), {"Content-Encoding": "gzip"}),
                 lambda file: ((file[i:i + 70_001] for i in range(0, len(file), 70_001)), {}),
                 lambda file: (iter([gzip.compress(file, 1)]), {"Content-Encoding": "gzip"}),
                 lambda file: (("# saved\r\n" + json.dumps(json.loads(file), ensure_ascii=False)).encode("utf-16"), {})]
        for number, form in enumerate(forms):
            resources = applications(30, f"{number}é😀" * 30_000)
            self.send(200, node, "POST", "/import", *form(export_of(resources)))
            self.assert_holds(node, resources)


@needs("long")
class Faults(TransferTest):
    def test_invalid_file_changes_nothing(self) -> None:
        node = self.start_node()
        file = export_of(applications(5000, "x" * 500))
        for body, fields, kind in [(file[:-1], {}, "bad-json"),
                                   (file[:-100], {}, "bad-json"),
                                   (file[:-2] + b',"/app/z":{"name":"z"}}}', {}, "missing-member"),
                                   (file[:-2] + b',"/app/a000000":{"name":"a000000","config":1}}}', {},
                                    "duplicate-key"),
                                   (gzip.compress(file)[:-1], {"Content-Encoding": "gzip"}, "bad-gzip"),
                                   (b"SQLite format 3\0" + file, {}, "bad-export")]:
            self.assertEqual(self.send(400, node, "POST", "/import", body, fields).json()["type"],
                             f"urn:nesoi:problem:{kind}")
        self.assert_holds(node, {})
        self.assertEqual(self.spool_files(), [])

    def test_file_beyond_the_storage_limit_changes_nothing(self) -> None:
        node = self.start_node("--max-storage", "1M")
        self.fill(node, {"/app/old": {"config": "x" * 600_000, "name": "old"}})
        for count in (6, 30):
            self.send(507, node, "POST", "/import", export_of(applications(count, "x" * 100_000)))
        self.assertEqual(list(node.get("/app")), ["old"])
        self.send(413, node, "POST", "/import", None, {"Content-Length": str(2 << 30)})

    def test_interrupted_import_can_be_repeated(self) -> None:
        node = self.start_node()
        resources = applications(40_000)
        self.begin(node, "POST", "/import", export_of(resources))
        eventually("the import writes", lambda: node.request("GET", "/app/a000000")[0] == 200)
        node.kill()
        node.start()
        self.assertEqual(self.spool_files(), [])
        self.fill(node, resources)
        self.assert_holds(node, resources)

    def test_upload_is_private_and_vanishes_with_its_client(self) -> None:
        node = self.start_node()
        connection = self.begin(node, "POST", "/import", b" " * 3_000_000, {"Content-Length": "4000000"})
        eventually("there is a file", self.spool_files)
        self.assertEqual(self.spool_files()[0].stat().st_mode & 0o777, 0o600)
        connection.close()
        eventually("the file is gone", lambda: not self.spool_files())

    def test_lines_end_with_the_result(self) -> None:
        node = self.start_node()
        hook = {"endpoint": "http://127.0.0.1:1/", "name": "h", "secret": True}

        def lines_for(resources: dict) -> list:
            body = self.send(200, node, "POST", "/import", export_of(resources), LINES).body
            return [line for line in map(json.loads, body.splitlines()) if "phase" not in line]

        warning, change, end = lines_for({"/app/a/web-hooks/h": hook})
        self.assertIn("/app/a/web-hooks/h are not signed", warning["warning"])
        self.assertEqual((change, end), ({"path": "/app/a/web-hooks/h", "change": "created"}, {"status": 200}))
        [problem] = lines_for({"/app/a": {"name": "a"}})
        self.assertEqual((problem["status"], problem["pointer"]), (400, "/resources/~1app~1a"))


@needs("long")
class Limits(TransferTest):
    def put_back(self, node, path: str, source: str | None = None, status: int = 200, **named) -> None:
        self.send(status, node, "PUT", path, self.send(200, node, "GET", source or path).body, **named)

    def test_white_space_does_not_count(self) -> None:
        node, other = self.start_node(), self.start_node()
        values = [[1, 2]] * 100_000
        for path, document in {"/app/a": {"config": values},
                               "/srv/s/h": {"endpoints": {}, "note": values},
                               "/app/a/web-hooks/h": {"endpoint": "http://127.0.0.1:1/", "note": values}}.items():
            node.put(path, document)
            text = self.send(200, node, "GET", path).body
            self.assertGreater(len(text), 2 << 20)
            self.send(201, other, "PUT", path, text)
            self.send(413, other, "PUT", path, text.replace(b"1,", b"123456,"))
        self.put_back(node, "/app/a/config")
        self.put_back(node, "/app/a")

    def test_what_get_returns_can_be_put_back(self) -> None:
        node = self.start_node()
        resources = {"/app/deep": {"config": nested(100), "name": "deep"},
                     "/app/large": {"config": "x" * 17_000_000, "name": "large"},
                     "/srv/s/large": {"endpoints": {}, "name": "large", "note": "x" * 2_000_000}}
        self.fill(node, resources)
        for path in resources:
            self.put_back(node, path)
        for path in ("/app/deep", "/srv/s/large"):
            self.send(204, node, "DELETE", path)
            self.put_back(node, path, f"{path}/history/previous", 201)
        self.assert_holds(node, resources)
        self.send(413, node, "PUT", "/app/large", json.dumps({"config": "y" * 2_000_000, "name": "large"}))

    def test_other_tokens_have_the_limits_of_a_put(self) -> None:
        node = self.start_with_key()
        token = node.put("/tokens/t", {"allow": {"/app": "write"}})["token"]
        file = export_of(applications(1, "x" * 2_000_000))
        self.assertIn("administrator", self.send(413, node, "POST", "/import", file, token=token).json()["detail"])
        self.send(200, node, "POST", "/import", file)
        self.assertEqual(self.send(200, node, "POST", "/import", file, token=token).json(), {})
        self.put_back(node, "/app/a000000", token=token)

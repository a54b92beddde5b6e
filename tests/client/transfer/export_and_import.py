# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi export, import and get with large data, and with connections that break."""

import gzip
import json
import signal
import subprocess
import threading

from support.client.screen import Screen
from support.client.transfers import TransferTest
from support.needs import needs
from support.processes import LIMIT, clean_environment, free_port

LINES = "application/x-ndjson"
REPEAT = "Repeat the command"
CHECKING = {"phase": "checking", "done": 1, "total": 4}


def export_of(configs: dict[str, object]) -> bytes:
    resources = {f"/app/{name}": {"name": name, "config": config} for name, config in configs.items()}
    return json.dumps({"nesoi_export": 1, "resources": resources}).encode()


@needs("long")
class Transfers(TransferTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_node()
        self.file = self.folder / "export.json"
        self.file.write_bytes(export_of({"b": 1, "a": 2}))

    def fill(self, count: int) -> list[str]:
        """Writes applications of 500 kB, with the characters that separate members of JSON."""
        names = [f"app{number:03}" for number in range(count)]
        for name in names:
            self.node.put(f"/app/{name}", {"config": [name + '"},\\[€' + "é" * 50_000 + "x" * 400_000]})
        return names

    def shell(self, line: str) -> subprocess.CompletedProcess:
        variables = {"NESOI_NODE": self.node.url, "nesoi": str(self.nesoi), "TMPDIR": str(self.folder)}
        return subprocess.run(["bash", "-o", "pipefail", "-c", line], cwd=self.folder, capture_output=True, text=True,
                              timeout=3 * LIMIT, env=clean_environment(variables))

    def serve_beginning(self, size: int, has_length: bool) -> list[str]:
        """The server passes on only the first bytes of each response of the node."""
        def respond(request):
            body = self.node.request("GET", request.path)[1]
            request.begin(200, **({"Content_Length": len(body)} if has_length else {}))
            request.wfile.write(body[:size])
        return self.serve(respond)

    def test_a_large_export_is_imported_from_files_and_pipes(self):
        names = self.fill(40)
        self.assertEqual(self.shell("$nesoi export >export.json && gzip -1k export.json").returncode, 0)
        self.assertEqual(json.loads(self.file.read_bytes())["resources"], self.node.get("/export")["resources"])
        other = self.start_node()
        created = "".join(f"created /app/{name}\n" for name in names)
        for line, expected in [("cat export.json | $nesoi import --dry-run -", created),
                               ("$nesoi import export.json", created),
                               ("$nesoi import - <export.json", "Nothing differs.\n"),
                               ("$nesoi import export.json.gz", "Nothing differs.\n")]:
            result = self.shell(f"{line} --node http://127.0.0.1:{free_port()},{other.url}")
            self.assertEqual((result.returncode, result.stdout), (0, expected), result.stderr)
        self.assertEqual(other.get("/export")["resources"], self.node.get("/export")["resources"])

    def test_the_memory_does_not_grow_with_the_file(self):
        block, count = b"x" * 1_000_000, 300  # More than 256 MiB

        def respond(request):
            request.begin(200, Content_Type="application/json")
            if request.path.startswith("/export"):
                request.wfile.write(b"{")
                for _ in range(count):
                    request.wfile.write(block)
            else:
                request.wfile.write(json.dumps({"/bytes": str(request.body.count(b"x"))}).encode())
        node = " ".join(self.serve(respond))
        result = self.shell(f"$nesoi export {node} | $nesoi import - {node}")
        self.assertEqual(result.stdout, f"{len(block) * count} /bytes\n", result.stderr)
        if "asan" not in self.shell("ldd $nesoi").stdout and self.shell("ulimit -d 100000; $nesoi --version").stdout:
            result = self.shell(f"ulimit -d 100000; $nesoi export {node} | $nesoi import - {node}")
            self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(list(self.folder.glob("nesoi-*")), [])

    def test_a_large_pipe_needs_a_temporary_folder(self):
        self.assertEqual(self.shell("cat export.json | TMPDIR=/missing $nesoi import -").returncode, 0)
        result = self.shell("TMPDIR=/missing $nesoi import <(echo {; head -c 20M /dev/zero)")
        self.assertEqual(result.returncode, 2)
        self.assertIn("TMPDIR", result.stderr)

    def test_large_collections_are_shown(self):
        names = self.fill(40)
        table = self.call(self.node, "get", "/app")
        self.assertEqual([line.split()[0] for line in table.stdout.splitlines()], ["APPLICATION", *names], table.stderr)
        self.assertEqual(self.call(self.node, "get", "/app", "--json").stdout.encode(),
                         self.node.request("GET", "/app")[1])
        self.assertEqual(json.loads(self.call(self.node, "get", "/export").stdout)["resources"],
                         self.node.get("/export")["resources"])

    def test_a_terminal_gets_whole_characters(self):
        for name in "abcdefgh":
            self.node.put(f"/app/{name}", {"config": "€" * 150_000})
        screen = Screen(self, self.nesoi, "export", "--node", self.node.url)
        self.assertEqual(screen.exit_code(), 0)
        self.assertEqual(json.loads(screen.text())["resources"], self.node.get("/export")["resources"])

    def test_a_response_that_breaks_off_is_not_continued(self):
        self.fill(6)
        for has_length in (True, False):
            broken = self.serve_beginning(2_500_000, has_length)
            result = subprocess.run([self.nesoi, "export", *broken, "--node", self.node.url], capture_output=True,
                                    timeout=LIMIT, env=clean_environment())
            self.assertEqual(result.returncode, 3)
            self.assertIn(b"was interrupted", result.stderr)
            self.assertEqual(result.stdout.count(b"nesoi_export"), 1)
            table = self.call(self.node, "get", "/app", *broken)
            self.assertEqual((table.returncode, table.stdout), (3, ""))

    def test_the_next_node_takes_over_before_anything_is_printed(self):
        self.fill(1)
        result = self.call(self.node, "export", *self.serve_beginning(1000, True))
        self.assertEqual((result.returncode, list(json.loads(result.stdout)["resources"])), (0, ["/app/app000"]))

    def test_a_full_disk_ends_a_large_export(self):
        self.fill(6)
        result = self.shell("$nesoi export >/dev/full")
        self.assertEqual((result.returncode, result.stderr), (1, "nesoi: The output cannot be written.\n"))

    def test_changes_are_printed_in_the_order_of_their_paths(self):
        self.assertEqual(self.call(self.node, "import", self.file, "--dry-run", "--json").stdout,
                         '{\n  "/app/a": "created",\n  "/app/b": "created"\n}\n')
        self.assertEqual(self.call(self.node, "import", self.file).stdout, "created /app/a\ncreated /app/b\n")
        self.assertEqual(self.call(self.node, "import", self.file, "--json").stdout, "{}\n")

    def test_an_invalid_file_is_explained(self):
        self.file.write_bytes(gzip.compress(export_of({"a": 1, "b c": 2})))
        result = self.call(self.node, "import", self.file, "--json")
        self.assertEqual((result.returncode, json.loads(result.stdout)["status"]), (1, 400))
        self.assertIn("/app/b c", result.stderr)
        self.assertNotIn(REPEAT, result.stderr)
        self.assertEqual(self.node.get("/app"), {})

    def test_an_old_node_imports_small_files_and_is_skipped_for_large_ones(self):
        old = self.serve_old_node()
        result = self.call(None, "import", self.file, *old)
        self.assertEqual((result.returncode, result.stdout), (0, "created /app/a\nreplaced /app/b\n"))
        self.assertRegex(result.stderr, r"\Anesoi: Warning: take care\n.*affected instances is unknown.*\n\Z")
        self.file.write_bytes(export_of({name: "x" * 600_000 for name in "ab"}))
        result = self.call(None, "import", self.file, *old)
        self.assertEqual(result.returncode, 1)
        self.assertIn("Upgrade nesoid", result.stderr)
        self.assertEqual(self.call(self.node, "import", self.file, *old).stdout, "created /app/a\ncreated /app/b\n")

    def serve_lines(self, *lines: dict) -> list[str]:
        def respond(request):
            request.begin(200, Content_Type=LINES)
            request.send_lines(*lines)
        return self.serve(respond)

    def test_an_import_without_a_result_has_failed(self):
        for lines in ([], [CHECKING], [CHECKING, {"path": "/app/a", "change": "created"}], [{"status": "?"}]):
            result = self.call(None, "import", self.file, *self.serve_lines(*lines))
            self.assertEqual(result.returncode, 3, lines)
            self.assertIn(REPEAT, result.stderr)

    def test_the_next_node_takes_over_from_one_that_cannot_write(self):
        failing = self.serve_lines(CHECKING, {"status": 503, "detail": "The disk is full."})
        result = self.call(None, "import", self.file, *failing)
        self.assertEqual((result.returncode, result.stdout), (3, ""))
        self.assertIn("The disk is full.", result.stderr)
        result = self.call(self.node, "import", "-", *failing, text=self.file.read_text())
        self.assertEqual((result.returncode, result.stdout), (0, "created /app/a\ncreated /app/b\n"))

    def test_progress_is_shown_until_an_interruption(self):
        ended = threading.Event()

        def respond(request):
            request.begin(200, Content_Type=LINES)
            while request.command == "POST" and not ended.wait(0.05):
                request.send_lines(CHECKING)
        node = self.serve(respond)
        self.addCleanup(ended.set)
        screen = Screen(self, self.nesoi, "import", self.file, *node)
        client = self.start_client(None, "import", self.file, *node)
        screen.await_text("\rnesoi: checking, 25%\rnesoi: checking, 25%")
        screen.type("\x03")
        self.assertEqual(screen.exit_code(), -signal.SIGINT)
        self.assertIn(REPEAT, screen.text())
        client.await_output("nesoi: checking, 25%\n")
        self.assertEqual(client.stop(), -signal.SIGTERM)
        self.assertIn(REPEAT, client.output())

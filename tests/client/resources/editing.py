# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi edit. The editors are shell scripts."""

import shlex
import signal
from pathlib import Path

from support.processes import ClientTest

SHOP = "/app/shop"
CONFIG = "/app/shop/config"


class Editing(ClientTest):
    def setUp(self):
        super().setUp()
        self.node = self.start_node()
        self.drafts = self.folder / "Anna's drafts"
        self.drafts.mkdir()

    def environment(self, script: str) -> dict[str, str]:
        editor = self.folder / "my editor"
        editor.write_text(script)
        return {"VISUAL": f"sh '{editor}'", "EDITOR": "false", "TMPDIR": str(self.drafts)}

    def edit(self, script: str, *options, code: int = 0):
        result = self.call(self.node, "edit", SHOP, *options, environment=self.environment(script))
        self.assertEqual(result.returncode, code, result.stderr)
        if code == 0:
            self.assertEqual(list(self.drafts.iterdir()), [])
        return result

    def put(self, text: str) -> None:
        self.call(self.node, "put", CONFIG, "--format", "yaml", text=text).check_returncode()

    def stored(self) -> bytes:
        return self.node.request("GET", CONFIG)[1]

    def kept(self, message: str) -> Path:
        return Path(shlex.split(message.rpartition(f"nesoi edit {SHOP} --resume")[2])[0])

    def start_editing(self):
        """Returns a client whose editor has saved a text, and ends when the file `done` exists."""
        self.put("a: 1")
        script = f'echo "a: 2" >"$1"; echo saved; while [ -e "$1" ] && [ ! -e {self.folder}/done ]; do sleep 0.02; done'
        client = self.start_client(self.node, "edit", SHOP, environment=self.environment(script))
        client.await_output("saved")
        return client

    def test_a_file_is_edited_in_private(self):
        self.put("# shop\r\na: 1")
        result = self.edit('basename "$1"; stat -c %a "$1" "${1%/*}"; sed -i~ s/1/2/ "$1"')
        self.assertEqual(result.stdout, "shop.yaml\n600\n700\nreplaced /app/shop\n")
        self.assertEqual(self.stored(), b"# shop\r\na: 2")

    def test_an_application_is_created(self):
        self.edit("true")
        self.assertEqual(self.node.get("/app"), {})
        self.assertEqual(self.edit('echo a=1 >>"$1"', "--format", "toml").stdout, "created /app/shop\n")
        self.assertEqual(self.node.get(SHOP)["config"], {"a": 1})

    def test_an_unchanged_text_is_sent_only_in_a_new_format(self):
        self.put("a: 1")
        before = self.node.get(SHOP)
        self.assertIn("Nothing has changed", self.edit("true").stderr)
        self.assertEqual(self.node.get(SHOP), before)
        self.edit("true", "--format", "text")
        self.assertEqual(self.node.get(SHOP)["config"], "a: 1")

    def test_strict_json_adds_no_file(self):
        self.node.put(SHOP, {"config": {"b": 1, "a": 2}, "owner": "sales"})
        self.edit('sed -i s/1/1.10/ "$1"')
        self.assertEqual(list(self.node.get(SHOP)), ["config", "name", "owner", "updated_at"])
        self.assertEqual(self.stored(), b'{\n  "b": 1.10,\n  "a": 2\n}\n')
        self.assertIn("was stored as a configuration file", self.edit('echo // end >>"$1"').stderr)
        self.assertTrue(self.stored().endswith(b"// end\n"))

    def test_a_refused_text_can_be_corrected(self):
        kept = self.kept(self.edit('printf "a: [2" >"$1"', "--format", "yaml", code=1).stderr)
        self.assertEqual(self.call(self.node, "edit", "/app/other", "--resume", kept).returncode, 2)
        self.edit("true", "--resume", self.events, code=2)
        self.edit('printf ] >>"$1"', "--resume", kept)
        self.assertEqual(self.stored(), b"a: [2]")

    def test_a_failed_editor_stores_nothing(self):
        self.put("a: 1")
        self.edit("exit 5", code=1)
        self.assertEqual(list(self.drafts.iterdir()), [])
        self.assertEqual(self.kept(self.edit('echo 2 >"$1"; exit 5', code=1).stderr).read_text(), "2\n")
        self.assertTrue(self.kept(self.edit('echo 2 >"$1.save"; exit 5', code=1).stderr).exists())
        self.assertEqual(self.stored(), b"a: 1")

    def test_only_a_version_that_was_shown_is_replaced(self):
        client = self.start_editing()
        self.put("b: 1")
        (self.folder / "done").touch()
        self.assertEqual(client.exit_code(), 1)
        kept = self.kept(client.output())
        self.assertEqual(kept.with_name("current-shop.yaml").read_text(), "b: 1")
        self.put("c: 1")
        self.edit("true", "--resume", kept, code=1)
        self.assertEqual(self.stored(), b"c: 1")
        self.edit("true", "--resume", kept)
        self.assertEqual(self.stored(), b"a: 2\n")

    def test_the_text_survives_the_node(self):
        client = self.start_editing()
        self.node.kill()
        (self.folder / "done").touch()
        self.assertEqual(client.exit_code(), 3)
        self.node.start()
        self.edit("true", "--resume", self.kept(client.output()))
        self.assertEqual(self.stored(), b"a: 2\n")

    def test_the_text_survives_sigterm(self):
        client = self.start_editing()
        self.assertEqual(client.stop(), 128 + signal.SIGTERM)
        self.assertEqual(self.kept(client.output()).read_text(), "a: 2\n")
        self.assertEqual(self.stored(), b"a: 1")

    def test_ctrl_c_is_for_the_editor(self):
        self.edit('trap "" INT; echo 1 >"$1"; kill -INT $PPID $$')
        self.assertEqual(self.stored(), b"1\n")

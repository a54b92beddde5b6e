# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The link to the web page that a rollout prints in a terminal."""

import json
import re
import threading

from support.client.changes import SHOP
from support.client.nodes import Proxy, naming
from support.client.policies import PolicyTest
from support.client.rollouts import NEVER, ROLLOUT, RolloutTest
from support.client.screen import Screen

NO_WAIT = ("--no-wait", "--timeout", NEVER)


def links_on(screen: Screen) -> list[str]:
    assert screen.exit_code() == 0, screen.text()
    return re.findall(r"In a browser: (.*)\n", screen.text())


def with_index(status: int, index: dict, release: threading.Event | None = None) -> type[Proxy]:
    """Returns a proxy that has its own response to GET /. With an event, it stays silent until that is set."""
    class Handler(Proxy):
        def do_GET(self):
            if self.path != "/":
                super().do_GET()
            elif release:
                release.wait()
            else:
                self.send_response_only(status)
                self.send_header("Content-Type", "application/json")
                self.end_headers()
                self.wfile.write(json.dumps(index).encode())
    return Handler


class Rollouts(RolloutTest):
    def show(self, *words: object, url: str | None = None) -> Screen:
        return Screen(self, "env", f"VISUAL=cp {self.file}", self.nesoi, *words, "--node", url or self.node.url)

    def link(self, url: str | None = None) -> str:
        return f"{url or self.node.url}/ui/#{ROLLOUT}?version=" + re.sub(r"\D", "", self.rollout()["version"])

    def test_each_command_that_starts_one_prints_its_link(self):
        (self.folder / "config").mkdir()
        (self.folder / "config/shop.yaml").write_text("pool: 1\n")
        self.expect(0, "set", SHOP, "pool.max=25")
        self.report("web1", version=self.node.get(SHOP)["updated_at"])
        for words in (["rollout", SHOP, self.file], ["set", SHOP, "pool.max=30", "--rollout"],
                      ["edit", SHOP, "--rollout"], ["undo", SHOP, "--rollout"],
                      ["apply", self.folder / "config", "--rollout"]):
            self.assertEqual(links_on(self.show(*words, *NO_WAIT)), [self.link()], words)
            self.expect(0, "rollout", SHOP, "--abort", "--no-wait")

    def test_the_link_comes_before_the_end(self):
        self.report("web1")
        starter = self.show("rollout", SHOP, self.file, "--bake", 0, "--timeout", NEVER)
        version = self.await_state("running")
        follower = self.show("rollout", SHOP)
        for screen in (starter, follower):
            screen.await_text(self.link())
        self.report("web1", version=version)
        self.assertEqual(links_on(starter) + links_on(follower), 2 * [self.link()])

    def test_scripts_and_dry_runs_get_none(self):
        self.report("web1")
        self.assertEqual(links_on(self.show("rollout", SHOP, self.file, "--dry-run")), [])
        result = self.expect(0, "rollout", SHOP, self.file, *NO_WAIT)
        self.assertNotIn("/ui/", result.stdout + result.stderr)
        self.assertEqual(links_on(self.show("rollout", SHOP, "--no-wait", "--json")), [])

    def test_the_node_decides_about_the_page(self):
        for options, url in ((("--public-url", "https://n.example/a"), "https://n.example/a"), (("--ui", "off"), None)):
            self.prepare(self.start_node(*options))
            self.report("web1")
            self.assertEqual(links_on(self.show("rollout", SHOP, self.file, *NO_WAIT)), [self.link(url)] if url else [])

    def test_without_a_usable_page_the_output_is_that_of_a_script(self):
        self.report("web1")
        self.expect(0, "rollout", SHOP, self.file, *NO_WAIT)
        script = self.expect(0, "rollout", SHOP, "--no-wait")
        release = threading.Event()
        self.addCleanup(release.set)
        for proxy in (with_index(200, {}), with_index(401, {}), with_index(403, {"page": "http://n.example/ui/"}),
                      with_index(200, {"page": "http://me:secret@n.example/ui/"}), with_index(200, {}, release)):
            screen = self.show("rollout", SHOP, "--no-wait", url=self.start_proxy(proxy))
            self.assertEqual(links_on(screen), [])
            self.assertEqual(screen.text().count("\n"), (script.stdout + script.stderr).count("\n"), screen.text())


class Proposals(PolicyTest):
    def show(self, *words: object) -> Screen:
        return Screen(self, self.nesoi, "rollout", SHOP, *words, *self.token("ci"), *naming(self.node))

    def test_a_proposal_and_its_rollout_have_one_link(self):
        self.report("web1")
        self.protect("--approvals", 1)
        author = self.show(self.file, "--bake", 0, "--timeout", NEVER)
        author.await_text("Waiting for")
        links = [f"{self.node.url}/ui/#{ROLLOUT}?proposal={self.proposal()['id']}"]
        self.assertEqual(links_on(self.show("--no-wait")), links)
        self.run_as("alice", 0, "approve", SHOP, "--yes")
        self.pass_step()
        self.assertEqual(links_on(author), links)
        self.assertEqual(links_on(self.show()), links)

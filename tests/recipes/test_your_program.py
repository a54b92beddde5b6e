# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Follows the sections of docs/guides/your-program.md that use nesoi."""

import json
import shlex
import subprocess
import sys

from support.client.screen import Screen
from support.initclusters import InitClusterTest
from support.needs import needs
from support.recipes import recipe

# The rest of each program prints the value whenever it has changed.
PYTHON = """%s
import time
shown = None
while True:
    if shown != config["workers"]:
        shown = config["workers"]
        print(f"workers: {shown}", flush=True)
    time.sleep(0.05)
"""
NODE = """%s
let shown;
setInterval(() => shown === config.workers || console.log(`workers: ${shown = config.workers}`), 50);
"""
GO = """package main
import ("encoding/json"; "fmt"; "log"; "os"; "os/signal"; "sync/atomic"; "syscall"; "time")
%s
func main() {
    watchConfig()
    for shown := 0; ; time.Sleep(50 * time.Millisecond) {
        if workers := config.Load().Workers; workers != shown {
            shown = workers
            fmt.Println("workers:", shown)
        }
    }
}
"""
JAVA = """import java.io.*; import java.nio.file.*; import java.util.*;
class Shop {
    public static void main(String[] arguments) throws Exception {
        Config.watch();
        for (int shown = 0; ; Thread.sleep(50)) {
            if (Config.current.workers() != shown)
                System.out.println("workers: " + (shown = Config.current.workers()));
        }
    }
}
%s"""


class YourProgram(InitClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.init_cluster()
        self.session(recipe("guides/your-program.md", "Reload a file", "token create"))

    def start_program(self, command: str, file: str = "shop.json") -> subprocess.Popen:
        process = self.start_script("start", "#!/bin/sh\nexec " + recipe(
            "guides/your-program.md", "Reload a file", "nesoi run", {"./shop-server": command, "shop.json": file}))
        self.await_log([process], "workers: 4\n")
        return process

    def start_python(self) -> subprocess.Popen:
        (self.folder / "shop.py").write_text(PYTHON % recipe("guides/your-program.md", "Python"))
        return self.start_program(f"{sys.executable} shop.py")

    def store(self, text: str, format: str) -> None:
        self.shell(f"echo {shlex.quote(text)} | nesoi put /app/shop/config --format {format}")

    def check_reloads(self, process: subprocess.Popen, good: str = '{"workers": %d}',
                      bad: str = '{"workers": 9} // Nodes accept comments.', format: str = "json") -> None:
        for workers in 5, 6:
            self.store(good % workers, format)
            self.await_log([process], f"workers: {workers}\n")
        self.store(bad, format)
        self.await_log([process], "Keeping the old configuration: ")
        self.store(good % 7, format)
        self.await_log([process], "workers: 7\n")
        log = process.log.read_text()
        self.assertEqual([line for line in log.splitlines() if line.startswith("workers")],
                         [f"workers: {workers}" for workers in (4, 5, 6, 7)])
        self.assertNotRegex(log, "(?i)restart|exited|killed")

    def test_python_reloads_each_change_and_survives_a_bad_file(self):
        self.check_reloads(self.start_python())

    @needs("nodejs")
    def test_node_reloads_each_change_and_survives_a_bad_file(self):
        (self.folder / "shop.mjs").write_text(NODE % recipe("guides/your-program.md", "Node.js"))
        self.check_reloads(self.start_program("node shop.mjs"))

    @needs("go")
    def test_go_reloads_each_change_and_survives_a_bad_file(self):
        (self.folder / "shop.go").write_text(GO % recipe("guides/your-program.md", "Go"))
        self.shell("GOCACHE=$PWD/go/cache GOPATH=$PWD/go GOPROXY=off go build shop.go", limit=600)
        self.check_reloads(self.start_program("./shop"))

    @needs("java")
    def test_java_reloads_each_change_and_survives_a_bad_file(self):
        (self.folder / "Shop.java").write_text(JAVA % recipe("guides/your-program.md", "Java"))
        self.shell("javac -J-XX:-UsePerfData -J-XX:TieredStopAtLevel=1 Shop.java")
        self.store("workers=4", "properties")
        process = self.start_program("java -XX:-UsePerfData -cp . Shop", "shop.properties")
        self.check_reloads(process, "workers=%d", "workers=many", "properties")

    def test_applications_share_settings(self):
        self.environment["XDG_CACHE_HOME"] = str(self.folder / "cache")
        self.session(recipe("guides/your-program.md", "Share settings between applications"))

    def test_an_agent_can_only_propose_and_a_person_approves(self):
        process = self.start_python()
        self.await_log([process], "is registered")
        self.session(recipe("guides/your-program.md", "Let a script or an agent propose changes", "policy set"))
        self.session(recipe("guides/your-program.md", "Let a script or an agent propose changes", "--no-wait"))

        (self.folder / "shop.schema.json").write_text("{}")
        for command, reason in {
            "set /app/shop workers=9": "rollout",
            "set /app/shop workers=9 --emergency --reason now": "emergenc",
            "set /app/shop workers=9 --rollout --urgent --reason now": "emergenc|urgent",
            "approve /app/shop --yes": "approve",
            "delete /app/shop": "emergency",
            "policy delete shop": "permission|administrator",
            "put /app/shop/schema shop.schema.json": "permission",
            "hook add /app/shop mine http://127.0.0.1:1/": "permission",
        }.items():
            self.assertRegex(self.shell(f"nesoi --context-file agent.context {command} || echo exit $?"),
                             rf"(?s)({reason}).*exit 1\n\Z", command)
        self.assertEqual(self.nodes[0].get("/app/shop/rollout/proposal")["state"], "waiting")
        self.assertEqual(json.loads((self.folder / "shop.json").read_text()), {"workers": 4})

        approval = recipe("guides/your-program.md", "Let a script or an agent propose changes", "approve /app",
                          {"$ nesoi": self.nesoi, "alice.context": self.folder / "alice.context"})
        screen = Screen(self, *approval.split())
        screen.await_text("[y/N]")
        for text in "agent", "The queue is growing", "workers: 4":
            self.assertIn(text, screen.text())
        screen.type("y\n")
        self.await_log([process], "workers: 8\n")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Instances of a program whose starts a test can delay, for the tests of what nesoi run takes for a failure."""

import json
from pathlib import Path

from support.patience import PATIENCE, eventually
from support.processes import MEMORY, Client

from .running import SHOP, RunTest

# Runs in the folder of its host, and appends its configuration to the file "starts". Its start lasts as many seconds as
# the file "delay" says. Afterwards it is healthy unless the test's folder has the file broken-CONFIGURATION.
# It exits with 0 when it finds the file quit-CONFIGURATION there.
SCRIPT = """
trap 'rm -f healthy; exit 0' TERM
value=$(cat etc/shop.json)
delay=$(cat delay)
echo $$ > pid
echo "$value" >> starts
sleep "$delay" & wait
until rm "../quit-$value" 2>/dev/null; do
    if [ -e "../broken-$value" ]; then rm -f healthy; else : > healthy; fi
    sleep 0.2 & wait
done
rm -f healthy
"""
FOREVER = 3600  # seconds


class StartTest(RunTest):
    parent_folder = MEMORY
    ttl = 3  # It is also the shortest time that a start gets.

    def setUp(self):
        super().setUp()
        (self.folder / "program").write_text(SCRIPT)
        self.base = self.node.get(SHOP)["updated_at"]

    def folder_of(self, host: str) -> Path:
        folder = self.folder / host
        if not folder.exists():
            (folder / "etc").mkdir(parents=True)
            (folder / "starts").touch()
            (folder / "delay").write_text("0")
        return folder

    def delay_starts(self, seconds: float, host: str = "web1") -> None:
        (self.folder_of(host) / "delay").write_text(str(seconds))

    def start_instance(self, options: str = "", host: str = "web1") -> Client:
        """Waits until the program has started. It need not be healthy."""
        (self.folder_of(host) / "healthy").unlink(missing_ok=True)
        before = self.starts(host)
        client = self.start(f"env -C {host} nesoi run --app shop=etc/shop.json --on-change restart --srv shop/{host} "
                            f"--check-command 'test -e healthy' --ttl {self.ttl} {options} -- sh ../program")
        eventually(f"{host} starts", lambda: self.starts(host) != before or client.process.poll() is not None)
        self.assertNotEqual(self.starts(host), before, client.output())
        return client

    def start_fleet(self, *hosts: str, options: str = "") -> list[Client]:
        """Starts instances that restart one at a time, and waits until they serve."""
        self.node.put("/policies/shop", {"covers": "/srv/shop", "restart_budget": 1})
        clients = [self.start_instance(options, host) for host in hosts]
        for host in hosts:
            self.await_serving(self.base, host)
        return clients

    def store(self, config: object) -> str:
        """Returns the version."""
        return self.node.put(SHOP, {"config": config})["updated_at"]

    def starts(self, host: str = "web1") -> list:
        """Returns the configuration of each start."""
        lines = (self.folder_of(host) / "starts").read_text().splitlines(keepends=True)
        return [json.loads(line) for line in lines if line.endswith("\n")]

    def await_starts(self, *configs: object, host: str = "web1") -> None:
        eventually(f"{host} starts with {configs}", lambda: len(self.starts(host)) >= len(configs))
        self.assertEqual(self.starts(host), list(configs))

    def instance(self, host: str = "web1") -> dict:
        instances = self.node.get(f"/instances?path=/srv/shop/{host}")["instances"]
        return instances[0] if instances else {}

    def await_state(self, state: str, host: str = "web1") -> None:
        eventually(f"{host} is {state}", lambda: self.instance(host).get("state") == state)

    def serves(self, version: str, host: str = "web1") -> bool:
        instance = self.instance(host)
        return instance.get("state") == "serving" and instance["applications"][SHOP].get("version") == version

    def await_serving(self, version: str, host: str = "web1", limit: float = PATIENCE) -> None:
        eventually(f"{host} serves {version}", lambda: self.serves(version, host), limit)

    def refusal(self, host: str = "web1") -> tuple[str, str] | None:
        """Returns the version that the host has refused, and the cause."""
        refused = self.node.get("/srv/shop").get(host, {}).get("refused", {}).get(SHOP)
        return refused and (refused["version"], refused["cause"])

    def await_refusal(self, version: str, cause: str, host: str = "web1") -> None:
        eventually(f"{host} refuses {version} with the cause {cause}", lambda: self.refusal(host) == (version, cause))

    def problems(self) -> set[str]:
        """Returns the types of the status entries about the application and its service."""
        return {entry["type"] for path in (SHOP, "/srv/shop")
                for entry in self.node.get(f"/status?path={path}")["entries"]}

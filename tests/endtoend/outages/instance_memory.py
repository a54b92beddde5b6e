# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Reading the instances needs little memory, however many there are, and whatever their hosts contain."""

import contextlib
import json
from collections.abc import Iterator
from pathlib import Path

from support.limitednodes import MIB, MeasuringTest, memory_of
from support.needs import needs

SHOP = "/app/shop"


@needs("long", cores=1)
class InstanceMemory(MeasuringTest):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.start_node("--threads", 2)
        self.version = self.node.put(SHOP, {"config": 1})["updated_at"]

    def host(self, name: str, **attributes: object) -> dict:
        return {"name": name, "endpoints": {}, "using": {SHOP: self.version}, "nesoi_rollout": 1,
                "nesoi_turns": 1} | attributes

    @contextlib.contextmanager
    def needing_at_most(self, size: int) -> Iterator[None]:
        self.send(200, self.node, "GET", "/status")  # It waits for the index of the status.
        Path(f"/proc/{self.node.pid}/clear_refs").write_text("5")
        before = memory_of(self.node, "VmHWM")
        yield
        self.assertLess(memory_of(self.node, "VmHWM") - before, size)

    def ask_for_plan_and_turns(self, host: str) -> None:
        self.send(200, self.node, "POST", f"{SHOP}/rollout?dry_run=true", "2")
        for queue in "", "&in=service":
            self.send(200, self.node, "GET", f"{SHOP}/rollout/turns?for={host}{queue}")

    def test_a_fleet_with_many_labels(self) -> None:
        names = [f"h{number}" for number in range(6000)]
        self.fill(self.node, {f"/srv/shop/{name}": self.host(name, labels=[f"{name}-{i}" for i in range(32)])
                              for name in names})
        with self.needing_at_most(16 * MIB):
            result = self.call(self.node, "instances", SHOP)
            self.assertEqual((result.returncode, result.stdout.count(" serving "), result.stderr), (0, len(names), ""))
        with self.needing_at_most(12 * MIB):
            self.ask_for_plan_and_turns("/srv/shop/h0")

    def test_the_queues_of_many_services_share_a_rollout(self) -> None:
        hosts = [f"/srv/s{service}/h{number}" for service in range(100) for number in range(20)]
        self.fill(self.node, {path: self.host(path.rpartition("/")[2]) for path in hosts})
        self.send(201, self.node, "POST", f"{SHOP}/rollout?bake=600&timeout=600", "2")
        with self.needing_at_most(12 * MIB):
            for host in hosts[::20]:
                self.assertTrue(self.node.get(f"{SHOP}/rollout/turns?for={host}&in=service")["paused"])

    def test_a_host_with_many_values(self) -> None:
        self.node.put("/srv/shop/large", self.host("large", values=[0] * 100_000, refused={SHOP: [0] * 100_000}))
        with self.needing_at_most(12 * MIB):
            self.assertEqual(self.node.get(f"/instances?path={SHOP}")["counts"], {"serving": 1})
            self.ask_for_plan_and_turns("/srv/shop/large")

    def test_a_page_ends_early_instead_of_being_refused(self) -> None:
        self.node.put("/srv/shop/a", self.host("a"))
        self.node.put("/srv/shop/b", self.host("b", mentions=["/app/"] * 100_000))  # Each may be a large entry.
        self.node.kill()
        self.node.start(wrapper=["prlimit", f"--data={160 * MIB}:"])
        first = self.node.get("/instances?path=/srv/shop")
        self.assertEqual((first["counts"], first["next"]), ({"serving": 2}, "/srv/shop/a"))
        result = self.call(self.node, "instances", "/srv/shop", "--json")
        found = json.loads(result.stdout)
        self.assertEqual([len(instance["applications"]) for instance in found["instances"]], [1, 0])
        self.assertEqual((result.returncode, [gap["reason"] for gap in found["incomplete"]]), (1, ["memory"]))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What a restart budget promises, with real programs. See docs/reference/promises.md."""

import contextlib
import itertools
import threading
import time
from collections.abc import Iterator

from support.client.running import SHOP
from support.client.starting import FOREVER, SCRIPT, StartTest
from support.needs import needs
from support.patience import eventually
from support.rollouts import ROLLOUT_LIMIT

HOSTS = "web1", "web2", "web3"
PAIR = HOSTS[:2]
PATIENT = "--start-timeout 600"  # A delayed start is no failure.


@needs("long")
class BudgetTest(StartTest):
    def await_all(self, version: str, hosts: tuple[str, ...] = HOSTS) -> None:
        for host in hosts:
            self.await_serving(version, host, ROLLOUT_LIMIT)

    def await_hold(self) -> None:
        eventually("the hold", lambda: self.node.get(f"{SHOP}/rollout/turns?for=/srv/shop/web1&in=service")["held"],
                   ROLLOUT_LIMIT)

    @contextlib.contextmanager
    def watching_outages(self, hosts: tuple[str, ...]) -> Iterator[list[list[str]]]:
        """Yields a list that gets the hosts whose programs are down, whenever that changes. Starts take a second."""
        def watch():
            last = []
            while not done.wait(0.05):
                down = [host for host in hosts if not (self.folder / host / "healthy").exists()]
                if down and down != last:
                    outages.append(down)
                last = down

        for host in hosts:
            self.delay_starts(1, host)
        outages: list[list[str]] = []
        done = threading.Event()
        thread = threading.Thread(target=watch)
        thread.start()
        try:
            yield outages
        finally:
            done.set()
            thread.join()


class Holds(BudgetTest):
    def move_the_database_after_a_hold(self, options: str) -> None:
        self.start_fleet(*HOSTS, options=options)
        (self.folder / "broken-2").touch()
        version = self.store(2)
        self.await_hold()
        self.await_all(self.base)
        self.assertEqual(self.starts("web3"), [1])

        (self.folder / "broken-2").rename(self.folder / "broken-1")
        self.await_all(version)
        self.assertEqual([self.starts(host) for host in HOSTS], [[1, 2, 1, 2], [1, 2, 1, 2], [1, 2]])

    def test_a_held_write_gets_through_after_the_database_has_moved(self):
        self.move_the_database_after_a_hold("")

    def test_it_also_gets_through_with_fallback(self):
        self.move_the_database_after_a_hold("--fallback 1h")


class JointTrials(BudgetTest):
    def test_a_certificate_and_its_key_can_be_stored_one_after_the_other(self):
        self.node.put("/app/key", {"config": 1})
        (self.folder / "program").write_text(f'[ "$(cat etc/shop.json)" = "$(cat etc/key.json)" ] || exit 1{SCRIPT}')
        self.start_fleet(*HOSTS, options=f"--app key=etc/key.json {PATIENT}")
        version = self.store(2)
        self.await_hold()
        self.await_all(self.base)
        with self.watching_outages(HOSTS) as outages:
            self.node.put("/app/key", {"config": 2})
            self.await_all(version)
        self.assertEqual({len(down) for down in outages}, {1})
        self.assertEqual(self.starts("web3"), [1, 2])


class Deploys(BudgetTest):
    def test_a_write_during_a_rolling_deploy_never_leaves_the_service_empty(self):
        first, second = self.start_fleet(*PAIR, options=PATIENT)
        with self.watching_outages(PAIR) as outages:
            self.delay_starts(12, "web2")  # It is twice the time after which a canary begins.
            second.stop()
            version = self.store(2)
            self.start_instance(PATIENT, "web2")
            self.delay_starts(1, "web2")
            self.await_state("serving", "web2")
            first.stop()
            self.start_instance(PATIENT, "web1")
            self.await_all(version, PAIR)
        self.assertNotIn([*PAIR], outages)


class NewHosts(BudgetTest):
    def test_restarts_take_turns_unless_most_hosts_are_gone(self):
        def await_restarts(names: str, count: int) -> None:
            for host in HOSTS:
                self.await_starts(*[1] * count, host=host)
                self.assertEqual((self.folder / host / "etc/hosts").read_text(), names)

        (self.folder / "template").write_text("{{#srv/db}}{{name}}{{/srv/db}}")
        self.node.put("/srv/db/a", {"endpoints": {}})
        self.start_fleet(*HOSTS, options=f"--template ../template=etc/hosts {PATIENT}")
        with self.watching_outages(HOSTS) as outages:
            self.node.put("/srv/db/b", {"endpoints": {}})
            self.await_starts(1, 1, host="web1")
            self.node.put("/srv/db/a", {"endpoints": {}, "nesoi_hosts_turn": self.base})  # This restarts nothing.
            await_restarts("ab", 2)
            self.await_all(self.base)
        self.assertEqual(sorted(outages), [[host] for host in HOSTS])

        for host in HOSTS:
            self.delay_starts(FOREVER, host)
        for name in "ab":
            self.node.request("DELETE", f"/srv/db/{name}")
        self.node.put("/srv/db/c", {"endpoints": {}})
        await_restarts("c", 3)

    def empty_the_list(self) -> None:
        (self.folder / "template").write_text("{{#srv/db}}{{name}}{{/srv/db}}")
        self.node.put("/srv/db/a", {"endpoints": {}})
        self.start_fleet(*PAIR, options=f"--template ../template=etc/hosts {PATIENT}")
        self.node.request("DELETE", "/srv/db/a")
        eventually("both wait", lambda: self.waiting_for_hosts() == 2)

    def waiting_for_hosts(self) -> int:
        return sum("nesoi_hosts_turn" in host for host in self.node.get("/srv/shop").values())

    def test_a_gap_in_a_list_restarts_nothing(self):
        self.empty_the_list()
        self.node.put("/srv/db/a", {"endpoints": {}})
        eventually("none waits", lambda: self.waiting_for_hosts() == 0)
        self.assertEqual([self.starts(host) for host in PAIR], [[1], [1]])

    def test_a_list_that_stays_empty_arrives_late_and_in_turns(self):
        self.empty_the_list()
        emptied = time.monotonic()
        with self.watching_outages(PAIR) as outages:
            eventually("a restart", lambda: outages, ROLLOUT_LIMIT)
            self.assertGreater(time.monotonic() - emptied, 20)
            for host in PAIR:
                self.await_starts(1, 1, host=host)
                self.assertEqual((self.folder / host / "etc/hosts").read_text(), "")
            self.await_all(self.base, PAIR)
        self.assertEqual(sorted(outages), [[host] for host in PAIR])


class EditedTemplates(BudgetTest):
    def deploy_a_template_before_its_key(self, options: str) -> None:
        options += f" --template ../template=etc/pool {PATIENT}"
        self.node.put("/app/pool", {"config": {"min": 1}})
        (self.folder / "template").write_text("{{app/pool/min}}")
        clients = self.start_fleet(*PAIR, options=options)
        (self.folder / "template").write_text("{{app/pool/min}}-{{app/pool/max}}")
        for host, client in zip(PAIR, clients):
            client.process.terminate()
            client.process.wait()
            self.start_instance(options, host)
            self.await_serving(self.base, host)

        with self.watching_outages(PAIR) as outages:
            self.node.put("/app/pool", {"config": {"min": 1, "max": 5}})
            eventually("the restarts", lambda: all(len(self.starts(host)) == 3 for host in PAIR), ROLLOUT_LIMIT)
            self.await_all(self.base, PAIR)
        self.assertEqual([(self.folder / host / "etc/pool").read_text() for host in PAIR], ["1-5", "1-5"])
        self.assertEqual(sorted(outages), [[host] for host in PAIR])

    def test_the_write_that_repairs_a_template_arrives_in_turns(self):
        self.deploy_a_template_before_its_key("")

    def test_it_also_arrives_with_fallback(self):
        self.deploy_a_template_before_its_key("--fallback 1h")


class Masters(BudgetTest):
    def test_the_master_goes_last(self):
        self.start_instance(f"--attribute master=true {PATIENT}", "web1")
        self.start_fleet("web2", "web3", options=PATIENT)
        self.await_all(self.base)
        with self.watching_outages(HOSTS) as outages:
            self.await_all(self.store(2))
        self.assertEqual(outages, [["web2"], ["web3"], ["web1"]])


class FrequentWrites(BudgetTest):
    def test_writes_that_come_faster_than_a_canary_passes_reach_every_instance(self):
        def write_until_all_have_one() -> bool:
            if all(len(self.starts(host)) > 1 for host in PAIR):
                return True
            self.store(next(values))
            time.sleep(3)
            return False

        values = itertools.count(2)
        self.start_fleet(*PAIR, options=PATIENT)
        with self.watching_outages(PAIR) as outages:
            eventually("each instance gets a write", write_until_all_have_one, ROLLOUT_LIMIT)
        self.assertEqual(outages, [["web1"], ["web2"]])


class QuickUndos(BudgetTest):
    def test_an_undo_needs_no_canary(self):
        self.start_fleet(*HOSTS, options=PATIENT)
        self.node.put("/policies/shop", {"covers": "/srv/shop", "restart_budget": 2})
        self.await_all(self.store(2))
        for host in HOSTS:  # No canary could pass.
            self.delay_starts(FOREVER, host)
        self.shell("nesoi undo /app/shop")
        for host in PAIR:
            self.await_starts(1, 2, 1, host=host)
        self.assertEqual(self.starts("web3"), [1, 2])

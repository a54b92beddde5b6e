# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A slow start is no failure. See "The time to start" in docs/reference/run.md."""

from support.client.running import SHOP, await_end
from support.client.starting import FOREVER, StartTest
from support.needs import needs
from support.patience import PATIENCE, eventually
from support.processes import free_port

SHORT_LIMIT = "--fallback 3"  # An instance that knows no start time then allows 3 seconds instead of 60.
SLOW = 6  # seconds
OVER_A_MINUTE = 63  # seconds, for the limits that no option shortens


@needs("long")
class SlowStarts(StartTest):
    def assert_starts_without_blame(self, options: str, version: str) -> None:
        """Starts the instance, and watches it until it serves."""
        before, states, problems = self.starts(), set(), set()
        client = self.start_instance(options)
        self.await_state("starting")

        def serves() -> bool:
            states.add(self.instance()["state"])
            problems.update(self.problems())
            self.assertEqual(self.starts(), [*before, 2], client.output())
            return self.serves(version)

        eventually("the instance serves", serves)
        self.assertEqual(states - {"serving"}, {"starting"})
        self.assertEqual(problems - {"service-starting"}, set())
        self.assertNotIn("refused", client.output())

    def test_the_start_time_is_remembered_across_a_deploy(self):
        self.delay_starts(SLOW)
        client = self.start_instance(SHORT_LIMIT)
        self.await_serving(self.base)
        client.stop()
        self.assert_starts_without_blame(SHORT_LIMIT, self.store(2))

    def test_the_start_time_is_remembered_across_a_reboot_during_a_probation(self):
        self.delay_starts(SLOW)
        client = self.start_instance(SHORT_LIMIT)
        self.await_serving(self.base)
        version = self.store(2)
        self.await_starts(1, 2)
        client.kill()
        await_end(int((self.folder / "web1/pid").read_text()))
        self.assert_starts_without_blame(SHORT_LIMIT, version)

    def test_start_timeout_allows_a_start_that_is_slower_than_the_last(self):
        options = f"{SHORT_LIMIT} --start-timeout 1m"
        client = self.start_instance(options)
        self.await_serving(self.base)
        client.stop()
        self.delay_starts(SLOW)
        self.assert_starts_without_blame(options, self.store(2))

    def test_a_version_that_hangs_falls_back_quickly_if_the_program_usually_starts_quickly(self):
        client = self.start_instance("--fallback 1h")
        self.await_serving(self.base)
        (self.folder / "broken-2").touch()
        version = self.store(2)
        eventually("the instance falls back long before a minute has passed", lambda: self.starts() == [1, 2, 1], 30)
        self.await_refusal(version, "check")
        self.await_serving(self.base)
        self.assertEqual(self.starts(), [1, 2, 1])
        self.assertIn("If it only needs longer to start, use --start-timeout.", client.output())


@needs("long")
class SlowNewInstances(StartTest):
    def setUp(self):
        super().setUp()
        self.start_fleet("web1", "web2")
        self.version = self.store(2)
        eventually("a new instance would get the old version",
                   lambda: "start_version" in self.node.get(f"{SHOP}/rollout/turns?for=/srv/shop/web3&in=service"))
        self.delay_starts(OVER_A_MINUTE, "web3")

    def test_one_that_arrives_during_turns_may_finish_its_start(self):
        self.start_instance("--start-timeout 2m", "web3")
        self.delay_starts(SLOW, "web3")
        eventually("its first start ends", (self.folder / "web3/healthy").exists, OVER_A_MINUTE + PATIENCE)
        self.assertEqual(self.starts("web3"), [1])
        for host in "web1", "web2", "web3":
            self.await_serving(self.version, host)
            self.assertEqual(self.starts(host), [1, 2])

    def test_without_start_timeout_it_loses_at_most_two_starts(self):
        client = self.start_instance(host="web3")

        def is_healthy() -> bool:
            self.assertLessEqual(len(self.starts("web3")), 3, client.output())
            return (self.folder / "web3/healthy").exists()

        eventually("a start ends", is_healthy, 3 * OVER_A_MINUTE + PATIENCE)


@needs("long", "redis")
class GrownRedis(StartTest):
    KEYS = 350  # Each takes a tenth of a second to load. A version that returns usually gets only 30 seconds.

    def store_redis(self, memory: str) -> str:
        (self.folder / "new.conf").write_text(
            f"bind 127.0.0.1\nport {self.port}\ndir {self.folder}\nsave ''\nrdbcompression no\nmaxmemory {memory}\n"
            "key-load-delay 100000\nloading-process-events-interval-bytes 1024\n")
        self.shell("nesoi put /app/shop/config new.conf --format text")
        return self.node.get(SHOP)["updated_at"]

    def test_it_comes_up_with_the_new_version_at_its_third_start(self):
        self.port = free_port()
        redis = f"redis-cli -p {self.port} -e"
        first = self.store_redis("10mb")
        client = self.start("nesoi run --app shop=redis.conf --on-change restart --fallback 1h --srv shop/web1 --ttl 3 "
                            f"--check-command '{redis} ping' -- redis-server ./redis.conf")
        self.await_serving(first)
        self.shell(f"""{redis} eval "for i = 1, {self.KEYS} do redis.call('setrange', i, 1024, 'x') end" 0""")
        self.shell(f"{redis} save")

        def serves() -> bool:
            self.assertLessEqual(client.output().count("Redis is starting"), 1 + 3, client.output())
            return self.serves(second)

        second = self.store_redis("20mb")
        eventually("Redis serves the new version", serves, 2 * PATIENCE)
        self.assertEqual(self.shell(f"{redis} config get maxmemory").stdout.split(), ["maxmemory", str(20 << 20)])
        self.assertEqual(self.shell(f"{redis} dbsize").stdout, f"{self.KEYS}\n")
        self.assertIsNone(self.refusal())


@needs("long")
class SlowRollouts(StartTest):
    def roll_out(self, options: str = ""):
        (self.folder / "new.json").write_text("2\n")
        return self.start(f"nesoi rollout {SHOP} new.json --bake 0 {options}")

    def announced(self) -> int:
        return int(self.node.get("/srv/shop/web1").get("nesoi_start_timeout", 0))

    def test_a_rollout_allows_for_the_start_time_that_an_instance_has_measured(self):
        self.delay_starts(25)
        self.start_instance()
        self.await_serving(self.base)
        self.delay_starts(OVER_A_MINUTE)
        command = self.roll_out()
        self.assertEqual(command.process.wait(OVER_A_MINUTE + PATIENCE), 0, command.output())
        rollout = self.node.get(f"{SHOP}/rollout")
        self.assertEqual((rollout["state"], self.starts()), ("promoted", [1, 2]))
        self.assertGreaterEqual(rollout["start_timeout"], 3 * 25)

    def test_a_rollout_shows_the_time_that_an_instance_has_announced(self):
        self.start_instance("--start-timeout 10m")
        self.await_serving(self.base)
        announced = self.announced()
        self.assertGreaterEqual(announced, 600)
        self.assertEqual(self.roll_out().exit_code(), 0)
        self.assertEqual(self.node.get(f"{SHOP}/rollout")["start_timeout"], announced)

    def test_a_rollout_that_runs_out_of_time_says_how_to_give_more(self):
        self.start_instance()
        self.await_serving(self.base)
        self.delay_starts(FOREVER)
        command = self.roll_out("--timeout 3")
        self.await_starts(1, 2)
        self.delay_starts(0)
        self.assertEqual(command.exit_code(), 1)
        hint = r"only slow to start.*longer\s+--timeout.*--start-timeout"
        self.assertRegex(command.output(), hint)
        eventually("the status shows the rollback", lambda: "rollout-rolled-back" in self.problems())
        self.assertRegex(" ".join(self.shell(f"nesoi status {SHOP} || true").stdout.split()), hint)

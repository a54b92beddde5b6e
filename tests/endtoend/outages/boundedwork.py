# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The history, transfers, searches, lists of secrets and web-hooks need bounded memory, or are refused."""

import json
import re
import resource
import socket
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from support.limitednodes import MIB, MeasuringTest, memory_of
from support.needs import needs
from support.patience import eventually
from support.receiver import Receiver
from support.transfers import export_of


def tiny_values(value: int, **more: object) -> dict:
    """Returns an application of 800 KB, which needs more than 60 MB as a tree."""
    return {"name": "large", "config": {"list": [value] * 400_000} | more}


def hosts(count: int) -> dict:
    return {f"/srv/shop/h{i}": {"name": f"h{i}", "endpoints": {"http": "127.0.0.1:80"}} for i in range(count)}


def hooks(subject: str, count: int, endpoint: str) -> dict:
    return {f"{subject}/web-hooks/k{i}": {"name": f"k{i}", "endpoint": f"{endpoint}{i}"} for i in range(count)}


class BoundedTest(MeasuringTest):
    def setUp(self) -> None:
        super().setUp()
        self._run_nesoid("--new-secrets-key", self.folder / "secrets")
        self.node = self.start_with_key("--secrets-key-file", self.folder / "secrets", "--threads", 2)

    def restart(self, limit: int = resource.RLIM_INFINITY) -> None:
        """A new process has no free memory in store, so its peak shows what a request needs."""
        self.node.kill()
        self.node.start(wrapper=["prlimit", f"--data={limit}:"])

    def put(self, path: str, document: dict) -> None:
        self.assertLess(self.begin(self.node, "PUT", path, json.dumps(document, separators=(",", ":")))
                        .getresponse().status, 300)

    def read_within(self, limit: float, target: str, clients: int = 4) -> dict:
        """Checks the layout of the response, and that it needs at most this many MiB."""
        self.restart()
        Path(f"/proc/{self.node.pid}/clear_refs").write_text("5")
        before = memory_of(self.node, "VmRSS")
        with ThreadPoolExecutor(clients) as pool:
            body, *_ = pool.map(lambda _: self.send(200, self.node, "GET", target).body, range(clients))
        self.assertLess(memory_of(self.node, "VmHWM") - before, limit * MIB, target)
        document = json.loads(body)
        self.assertTrue(body.decode() == json.dumps(document, indent=2) + "\n", body[:1000])
        return document


@needs("long", cores=1)
class LargeApplications(BoundedTest):
    def test_reads_make_no_copy_and_no_tree(self) -> None:
        version = self.send(201, self.node, "PUT", "/secrets/db", "x").json()["version"]
        # Only the first of these is a reference. The last member of a canonical text has no comma.
        large = tiny_values(0, a="nesoi-secret(db)", b="\nesoi-secret(no)", z="Needle")
        self.put("/app/large", large)
        text = {"name": "text", "config": "x" * 100_000, "zone": 1}
        self.put("/app/text", text)
        resources = {"/app/large": large | {"nesoi_secrets": {"db": version}}, "/app/text": text}
        self.assertTrue(self.read_within(10, "/export")["resources"] == resources)
        self.assertTrue(self.read_within(10, "/history?at=2999-01-01T00:00:00Z")["resources"] == resources)
        [found] = self.read_within(6, "/search?q=neeDLE")["resources"]
        self.assertEqual((found["matches"], found["lines"][0]["line"]), (1, 400_007))
        self.assertEqual(self.read_within(6, "/app/large/secrets")["secrets"],
                         [{"latest": version, "name": "db", "state": "current", "version": version}])

    def test_values_are_parsed_only_if_they_fit(self) -> None:
        for value in 0, 1:
            self.put("/app/large", tiny_values(value))
            self.node.put("/app/small", {"config": {"port": value}})
        chat = Receiver(self, 200)
        self.node.put("/app/large/web-hooks/chat", {"endpoint": f"mattermost+{chat.url}hook"})
        self.assertEqual(self.node.get("/history?keys=true&path=/app/large&limit=1")[0]["keys"], ["list"])
        self.restart(192 * MIB)

        [small, large] = self.node.get("/history?keys=true&limit=3")[1:]
        self.assertEqual((small["keys"], large["keys"], large["keys_incomplete"]), (["port"], [], True))
        file = export_of({"/app/large": tiny_values(2), "/app/large/schema": {"type": "object"}})
        self.assertEqual(self.send(503, self.node, "POST", "/import", file).json()["subtype"], "memory")
        self.fill(self.node, {"/app/large": {"name": "large", "config": {"list": []}}})
        self.assertIn("changed `/app/large`.", chat.await_next().json()["text"])

    def test_a_search_ends_its_page_after_a_megabyte(self) -> None:
        config = ["x" * 300 + "needle" + "x" * 300] * 5
        self.fill(self.node, {f"/app/a{i}": {"name": f"a{i}", "config": config} for i in range(600)})
        found, page = [], {"next": ""}
        while "next" in page:
            response = self.send(200, self.node, "GET", f"/search?q=needle&limit=1000&after={page['next']}")
            self.assertLess(len(response.body), 1.25 * MIB)
            page = response.json()
            found += [one["path"] for one in page["resources"]]
        self.assertEqual(found, sorted(f"/app/a{i}" for i in range(600)))


@needs("long", cores=1)
class LongHistory(BoundedTest):
    def test_a_page_far_back_loads_only_some_of_the_newer_versions(self) -> None:
        for value in range(4):
            self.node.put("/app/shop", {"config": value})
        newest, *older = self.node.get("/app/shop/history")

        def write(count: int) -> None:
            connection = self.begin(self.node, "GET", "/livez")
            for value in range(count):
                connection.getresponse().read()
                connection.request("PUT", "/app/shop", json.dumps({"name": "shop", "config": value}),
                                   {"Authorization": f"Bearer {self.node.token}"})
            self.assertEqual(connection.getresponse().status, 200)

        with ThreadPoolExecutor(2) as pool:
            list(pool.map(write, [13_000] * 2))
        self.assertEqual(self.read_within(7, "/app/shop/history?before=" + newest["etag"].strip('"'), 1), older)


@needs("long", cores=1)
class Secrets(BoundedTest):
    def test_lists_and_values_are_printed_in_parts(self) -> None:
        values = {f"s{i:02}": "\x01" * 65_000 + str(i) for i in range(50)}
        pins = {name: self.send(201, self.node, "PUT", f"/secrets/{name}", value).json()["version"]
                for name, value in values.items()}
        config = [f"nesoi-secret({name})" for name in pins]
        self.fill(self.node, {f"/app/a{i}": {"name": f"a{i}", "config": config} for i in range(300)})
        listed = self.read_within(10, "/secrets", 2)["secrets"]
        self.assertEqual([(one["name"], len(one["used_by"])) for one in listed], [(name, 300) for name in pins])
        self.assertEqual(self.node.get("/secrets/s07"), listed[7])
        query = "&".join(f"pin={name}:{version}" for name, version in pins.items())
        self.assertTrue(self.read_within(12, f"/secret-values?{query}", 2) == values)


@needs("long", cores=1)
class WebHooks(BoundedTest):
    def test_waiting_notifications_lose_their_details_but_arrive(self) -> None:
        self.restart(256 * MIB)
        eventually("it leads", lambda: b"\nnesoi_cluster_is_leader 1" in self.node.request("GET", "/metrics")[1])
        receiver, chat = Receiver(self, 503), Receiver(self, 503)
        self.fill(self.node, hooks("/srv/shop", 400, receiver.url))
        self.node.put("/srv/shop/web-hooks/chat", {"endpoint": f"mattermost+{chat.url}hook"})
        self.fill(self.node, hosts(60))
        eventually("all have failed", lambda: all(one.get("failures") for one in self.node.get("/web-hooks").values()))
        before = len(receiver.notifications), len(chat.notifications)
        receiver.status = chat.status = 200

        def received() -> dict:
            return {one.json()["name"]: one.json() for one in receiver.notifications[before[0]:]}

        eventually("all are notified", lambda: len(received()) == 400 and len(chat.notifications) > before[1])
        self.assertEqual({len(one.get("changes", [])) for one in received().values()} - {60}, {0})
        self.assertIn("and 57 more", chat.notifications[-1].json()["text"])
        self.assertEqual(len(self.read_within(6, "/leftovers?token=admin")["admin"]["web_hooks"]), 401)

    def test_a_small_node_opens_few_connections(self) -> None:
        self.restart(256 * MIB)
        for number in range(30):
            silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
            self.fill(self.node, hooks(f"/app/a{number}", 12, f"http://127.0.0.1:{silent.getsockname()[1]}/"))
        self.fill(self.node, {f"/app/a{number}": {"name": f"a{number}", "config": 1} for number in range(30)})
        seen = []

        def are_all_due() -> bool:
            page = self.node.request("GET", "/metrics")[1]
            seen[:] = map(int, re.findall(rb"(?m)^nesoi_hooks_(?:waiting|under_way) (\d+)", page))
            return sum(seen) == 360

        eventually("all are due", are_all_due)
        self.assertLess(seen[1], 120)

    def test_a_list_with_too_many_states_is_refused_but_its_pages_are_not(self) -> None:
        self.fill(self.node, hooks("/app/shop", 8000, Receiver(self).url))
        self.assertEqual(len(self.node.get("/web-hooks")), 8000)
        self.restart(96 * MIB)
        self.assertEqual(self.send(503, self.node, "GET", "/web-hooks").json()["subtype"], "memory")
        self.assertEqual(len(self.node.get("/web-hooks?limit=300")), 300)

    def test_a_new_leader_gets_all_pages_of_checkpoints(self) -> None:
        node = self.start_node()
        receiver = Receiver(self)
        self.fill(node, hooks("/app/shop", 1100, receiver.url))
        node.put("/app/shop", {"config": 1})
        eventually("all are notified", lambda: len(receiver.notifications) >= 1100)
        other = self.start_node("--seed", f"127.0.0.1:{node.port}", "--priority", 1)
        eventually("it leads", lambda: b"\nnesoi_cluster_is_leader 1" in other.request("GET", "/metrics")[1])

        def notify_of_a_change() -> set[str]:
            """Returns the URIs in the notifications, which name their senders. No web-hook may miss the change."""
            before = len(receiver.notifications)
            time = other.put("/app/shop", {"config": before})["updated_at"]

            def received() -> list[dict]:
                bodies = (one.json() for one in receiver.notifications[before:])
                return [body for body in bodies if body["updated_at"] == time]

            eventually("all are notified again", lambda: len({body["name"] for body in received()}) == 1100)
            return {body["uri"] for body in received()}

        # The old leader sends until it learns of the election, and the new one does not repeat what has arrived.
        eventually("it takes over", lambda: notify_of_a_change() == {f"{other.url}/app/shop"})

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The status keeps to its part of the memory, whatever the hosts report, and says when it has left something out."""

import json
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor

from support.limitednodes import DATA_LIMIT, LimitedNodeTest
from support.needs import needs
from support.patience import eventually
from support.processes import Node, free_port

from .memory import host

WIDEST = "/status?limit=100000&used_in=true"
OLD_VERSION = "2020-01-01 00:00:00.000000"


def missing_applications(prefix: str, count: int) -> dict[str, str]:
    return {f"/app/{prefix}-{number}": OLD_VERSION for number in range(count)}


def reasons(status: dict) -> list[str]:
    return [gap["reason"] for gap in status["incomplete"]]


@needs("long", cores=1)
class StatusMemory(LimitedNodeTest):
    def batch(self, node: Node, method: str, documents: dict[str, object]) -> None:
        requests = [{"method": method, "path": path} | ({"body": json.dumps(document)} if document else {})
                    for path, document in documents.items()]
        for start in range(0, len(requests), 100):
            body = json.dumps({"requests": requests[start:start + 100]})
            responses = self.send(200, node, "POST", "/batch", body).json()["responses"]
            self.assertEqual([one for one in responses if one["status"] >= 300], [])

    def report(self, node: Node, reports: dict[str, dict]) -> None:
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda path: node.put(f"{path}/health", reports[path]), reports))

    def restart_limited(self, node: Node) -> None:
        node.kill()
        node.start(wrapper=DATA_LIMIT)

    def status(self, node: Node, target: str = "/status") -> dict:
        return self.send(200, node, "GET", target).json()

    def read_together(self, node: Node, targets: Iterable[str]) -> list[dict]:
        with ThreadPoolExecutor(8) as pool:
            return list(pool.map(lambda target: self.status(node, target), targets))

    def check_other_service_is_watched(self, node: Node) -> None:
        version = node.put("/app/shop", {"config": 1})["updated_at"]
        node.put("/srv/shop/web1", host("web1", using={"/app/shop": version}))
        node.put("/srv/mail/m1/health", {"nesoi_state": "crashed", "reason": "It has exited."})
        self.assertEqual(self.status(node, "/status?path=/app/shop")["instances"]["current"], 1)
        self.assertEqual([entry["type"] for entry in self.status(node, "/status?path=/srv/mail")["entries"]],
                         ["service-unhealthy"])

    def test_hosts_that_name_many_missing_applications(self) -> None:
        node = self.start_limited(DATA_LIMIT)
        hosts = {f"/srv/flood/h{i}": host(f"h{i}", using=missing_applications(f"a{i}", 60)) for i in range(2000)}
        hosts["/srv/flood/huge"] = host("huge", using=missing_applications("huge", 15_000))
        self.batch(node, "PUT", hosts)
        self.assertIn("memory", reasons(self.status(node)))

        self.restart_limited(node)
        for status in self.read_together(node, [WIDEST] * 8):
            self.assertIn("memory", reasons(status))
            self.assertGreater(len(status["entries"]), 1000)
        self.check_other_service_is_watched(node)

        del hosts["/srv/flood/h1999"]
        self.batch(node, "DELETE", dict.fromkeys(hosts))
        eventually("the status is complete", lambda: self.status(node)["complete"])
        self.assertEqual({entry["path"] for entry in self.status(node, "/status?path=/app")["entries"]},
                         set(missing_applications("a1999", 60)))

    def test_unhealthy_instances_with_distinct_versions_and_long_details(self) -> None:
        node = self.start_limited(DATA_LIMIT)
        names = [f"/app/a{number}" for number in range(40)]
        self.fill(node, {name: {"name": name[5:], "config": 1} for name in names})
        self.report(node, {f"/srv/flood/h{i}": {
            "detail": f"{i:300}", "using": dict.fromkeys(names, f"2020-01-01 00:00:00.{i:06}"),
            "nesoi_conditions": dict.fromkeys(("file-edited", "reload-failing", "template-failing"), "x" * 300),
        } for i in range(2000)})
        for status in self.read_together(node, ["/status?limit=100000&path=/srv/flood"] * 8):
            self.assertIn("memory", reasons(status))
            self.assertEqual(status["entries"][0]["type"], "service-unhealthy")
            self.assertGreater(len(status["unhealthy"]), 200)
        self.check_other_service_is_watched(node)

    def test_failing_web_hooks_are_found_among_many(self) -> None:
        node = self.start_limited(DATA_LIMIT)
        endpoint = f"http://127.0.0.1:{free_port()}/"
        hooks = [f"/app/a{number:04}/web-hooks/h" for number in range(2100)]
        self.fill(node, {path: {"name": "h", "endpoint": endpoint} for path in hooks})
        eventually("there is a leader", lambda: node.get("/cluster")["leader"])
        failing = [hooks[0], hooks[-1]]
        for path in failing:
            self.send(200, node, "POST", f"{path}/test")
        eventually("both are listed",
                   lambda: [entry["path"] for entry in self.status(node, "/status?path=/app")["entries"]] == failing)

    def test_a_long_list_is_the_same_as_its_parts(self) -> None:
        node = self.start_limited(DATA_LIMIT)
        version = node.put("/app/shop", {"config": 1})["updated_at"]
        services = [f"/srv/s{number:04}" for number in range(2200)]
        using = {"/app/shop": version}
        self.report(node, {f"{service}/h": {"detail": service, "using": using} for service in services})
        whole = self.send(200, node, "GET", WIDEST + "&path=/srv")
        entries = whole.json()["entries"]
        self.assertEqual([entry["path"] for entry in entries], services)
        self.assertEqual(whole.json()["used_in"], {"/app/shop": services})
        for entry in entries[::100]:
            self.assertEqual(self.status(node, f"/status?path={entry['path']}")["entries"], [entry])
        self.assertEqual(len({entry["summary"].replace(entry["path"], "") for entry in entries}), 1)
        self.send(304, node, "GET", WIDEST + "&path=/srv", fields={"If-None-Match": whole.fields["ETag"]})

        of_application = self.status(node, "/status?limit=100000&path=/app/shop")
        self.assertEqual(of_application["related"], entries)
        self.assertEqual([(one["host"], one["version"]) for one in of_application["unhealthy"]],
                         [(f"{service}/h", version) for service in services])

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Fills a node under a memory limit, asks it for everything, and starts it again. It must never abort.

NESOI_MEMORY_SEED chooses the order of all requests. With 0, the shapes of resources have equal shares. Each other seed
gives most of the memory to one of them, and 1 to 21 cover all.
"""

import contextlib
import http.client
import json
import os
import random
import re
import socket
import sqlite3
import subprocess
from concurrent.futures import ThreadPoolExecutor

from support.limitednodes import DATA_LIMIT, LimitedNodeTest
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Node, free_port
from support.recipes import ROOT

from . import widest
from .shapes import NOWHERE, SHAPES, Request, instance, put

SEED = int(os.environ.get("NESOI_MEMORY_SEED", 0))
CLIENTS = 8
ROUTES = {f"{method.upper()} {path}" for method, path
          in re.findall(r'\{(\w+), "(/[^"]*)", Access::', (ROOT / "daemon/rest/routes.cpp").read_text())}
LEAVE = "POST /cluster/leave"


@needs("long", "prometheus", cores=2)
class EveryRoute(LimitedNodeTest):
    def setUp(self) -> None:
        super().setUp()
        self.chance = random.Random(SEED)
        address, self.dns_port = f"127.0.0.1:{free_port()}", free_port()
        command = ["prometheus", "--config.file=/dev/null", "--storage.tsdb.path=data",
                   f"--web.listen-address={address}"]
        self.addCleanup(self.enterContext(subprocess.Popen(command, cwd=self.folder, stderr=subprocess.DEVNULL)).kill)
        # The leader deletes the reports of missing hosts. They must not push other versions out of the history.
        self.node = self.start_limited(DATA_LIMIT, "--prometheus-url", f"http://{address}", "--dns-port", self.dns_port,
                                       "--history-size", "1G")

    def perform(self, request: Request, node: Node | None = None) -> tuple[int, bytes]:
        """Returns the status and the first part of the body. It reads the rest, except for a stream of events."""
        node = node or self.node
        connection = http.client.HTTPConnection("127.0.0.1", node.port, timeout=4 * LIMIT)
        try:
            try:
                connection.request(*request[:3], request.fields | {"Authorization": f"Bearer {node.token}"})
            except (BrokenPipeError, ConnectionResetError):
                pass  # The node may refuse a body before its end.
            response = connection.getresponse()
            is_stream = request.target.startswith("/events")
            beginning = response.read1() if is_stream else response.read(4096)
            while not is_stream and response.read(1 << 20):
                pass
            return response.status, beginning
        except (OSError, http.client.HTTPException) as error:
            raise AssertionError(f"No whole response to {request[:2]}: {error!r}\n{node.log()[-2000:]}") from None
        finally:
            connection.close()

    def is_stored(self, requests: list[Request]) -> bool:
        """Returns False after a 507. It repeats a request that only lacks the memory for the moment."""
        for request in requests:
            for _ in range(20):
                status, body = self.perform(request)
                if status != 503:
                    break
            if status in (503, 507):
                self.assertIn(b'"subtype": "memory"', body)
                return False
            self.assertLess(status, 300, (request[:2], body))
        return True

    def add_what_the_leader_writes(self) -> None:
        node = self.node
        eventually("there is a leader", lambda: node.get("/cluster")["leader"])
        node.put("/srv/shop/web-hooks/mine", {"endpoint": NOWHERE})
        for name in "mine", "deleted":
            node.put(f"/prefix-hooks/app.values/{name}", {"endpoint": NOWHERE})
        node.put("/policies/floors", {"covers": "/srv/held*", "floor": "100%"})
        for name in "shop", "watched", "measured", "reviewed":
            node.put(f"/app/{name}", {"config": 0})
            node.put(f"/srv/{name}/first", instance(f"/app/{name}"))
        node.put("/policies/reviewed", {"covers": "/app/reviewed", "approvals": 2})
        self.send(201, node, "POST", "/app/watched/rollout?timeout=3600&max_unavailable=1", "1")
        self.send(202, node, "POST", "/app/measured/rollout?metric=vector(0)&metric_limit=1&timeout=3600", "1")
        proposal = self.send(202, node, "POST", "/app/reviewed/rollout", "1").json()["id"]
        reviewer = node.put("/tokens/reviewer", {"allow": {"/app": "write"}})["token"]
        self.send(200, node, "POST", f"/app/reviewed/rollout/approve?proposal={proposal}", token=reviewer)

    def kinds(self) -> dict[str, int]:
        page = self.send(200, self.node, "GET", "/metrics").body.decode()
        return {kind: int(count) for kind, count in re.findall(r'(?m)^nesoi_store_resources\{kind="(.+)"} (\d+)', page)}

    def fill_up(self) -> None:
        """Goes on until the node has refused each shape."""
        portions = dict.fromkeys(SHAPES, 1)
        favourite = SHAPES[(SEED - 1) % len(SHAPES)] if SEED else None
        while portions:
            shape = favourite if favourite in portions else self.chance.choice(list(portions))
            if self.is_stored(shape(portions[shape] + 3)):
                portions[shape] += 1
            else:
                del portions[shape]
        self.assertGreater(self.ratio(self.node), 0.6)

    def find_versions(self) -> dict[str, str]:
        node = self.node
        versions = {path: node.get(f"{path}/history")[0]["etag"].strip('"') for path in widest.WITH_HISTORY}
        versions |= {path: node.get(path)["latest"] for path in ("/secrets/s0-0", "/secrets/s0-1")}
        for status in 201, 200:
            beat = self.send(status, node, *put("/srv/shop/alive", **instance())[:3], {"Prefer": "keep-alive"})
        return versions | {"heartbeat": beat.fields["ETag"],
                           "proposal": "proposal=" + node.get("/app/reviewed/rollout/proposal")["id"],
                           "now": node.get("/tokens/t0-0")["updated_at"].replace(" ", "T")}

    def back_up(self) -> bytes:
        backup = self.folder / "backup.db"
        with contextlib.closing(sqlite3.connect(self.node.data_file)) as data_file:
            data_file.execute("VACUUM INTO ?", [str(backup)])
        return backup.read_bytes()

    def look_up(self, name: str, record_type: int) -> int:
        """Returns the code of the DNS response."""
        question = b"".join(bytes([len(part)]) + part.encode() for part in f"{name}.nesoi.internal.".split("."))
        message = bytes([0, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0]) + question + bytes([0, record_type, 0, 1])
        with socket.create_connection(("127.0.0.1", self.dns_port), LIMIT) as connection:
            connection.sendall(len(message).to_bytes(2, "big") + message)
            return connection.makefile("rb").read(6)[5] & 15

    def ask_at_once(self, requests: list[Request], may_be_refused: bool) -> None:
        with ThreadPoolExecutor(CLIENTS) as pool:
            for request, (status, body) in zip(requests, pool.map(self.perform, requests)):
                is_refusal = status == 507 or (status == 503 and b"problem:overloaded" in body)
                self.assertTrue(status < 500 or (may_be_refused and is_refusal), (request[:2], status, body))
                # The leader deletes reports, and Consul's view has a limit for its keys.
                if request.method == "GET" and not request.target.endswith(("/report", "?recurse", "?keys")):
                    self.assertIn(status, (200, 503), (request.target, body))

    def ask_for_everything(self, tables: dict[bool, dict[str, list[Request]]]) -> None:
        for name, record_type in ("shop.srv", 1), ("_http._tcp.shop.srv", 33), ("shop.l0-0-0.prefer", 1):
            self.assertEqual(self.look_up(name, record_type), 0, name)
        steps = [(request, may_be_refused) for may_be_refused, table in tables.items()
                 for requests in table.values() for request in requests]
        self.chance.shuffle(steps)
        for request, may_be_refused in steps:
            self.ask_at_once([request] * CLIENTS, may_be_refused)
        self.ask_at_once([request for request, _ in steps], may_be_refused=True)

    def test_a_full_node_survives_every_route_and_a_restart(self) -> None:
        self.add_what_the_leader_writes()
        for shape in SHAPES:
            self.assertTrue(self.is_stored(shape(0)), shape.__name__)
        for number in 1, 2, 3:
            self.assertTrue(self.is_stored(SHAPES[2](number)))
        eventually("there is a resource of each kind", lambda: all(self.kinds().values()))
        versions = self.find_versions()
        tables = {False: widest.never_refused(versions), True: widest.may_be_refused(versions, self.back_up())}
        self.assertEqual({*tables[False], *tables[True], LEAVE}, ROUTES)

        self.fill_up()
        self.ask_for_everything(tables)

        self.send(202, self.node, *LEAVE.split())
        self.node.kill()
        self.node.start(wrapper=DATA_LIMIT)
        eventually("the status is ready", lambda: "not-ready" not in json.dumps(self.node.get("/status?limit=1")))
        self.ask_at_once([request for requests in tables[False].values() for request in requests], False)
        self.send(204, self.node, "DELETE", widest.APP)

        other = self.start_limited(DATA_LIMIT, "--seed", f"127.0.0.1:{self.node.port}")
        self.assertEqual(self.perform(Request("GET", "/srv/shop"), other)[0], 200)
        self.assertEqual(self.perform(Request("GET", "/livez"))[0], 200)

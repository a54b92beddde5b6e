# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Durations and ages count from the cluster's time."""

import datetime
import json
import os
import signal
import time
import unittest.mock

from support.clocks import clock_ahead
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, Node, is_running

from .tokens import SHOP, TokenTest

YEAR = 365 * 86400


@needs("faketime")
class WrongClocks(TokenTest):
    def call_with_clock(self, offset: int, node: Node, *arguments: object):
        return self.call(node, *arguments, "--token-file", self.admin,
                         environment=clock_ahead(0) | {"FAKETIME": f"{offset:+}s"})

    def create_with_clock(self, offset: int, node: Node, expires: object):
        return self.call_with_clock(offset, node, "token", "create", f"t{offset}", "--allow", "/=read", "--json",
                                    "--expires", expires)

    def assert_lasts_an_hour(self, offset: int, node: Node) -> None:
        expires = json.loads(self.create_with_clock(offset, node, "1h").stdout)["expires"]
        self.assertAlmostEqual(datetime.datetime.fromisoformat(expires + "+00:00").timestamp(), time.time() + 3600,
                               delta=LIMIT)

    def test_the_clock_of_the_client_does_not_change_a_lifetime(self):
        for offset in YEAR, -YEAR:
            self.assert_lasts_an_hour(offset, self.node)

    def test_the_cluster_decides_whether_a_date_is_in_the_future(self):
        today, week = datetime.date.today(), datetime.timedelta(7)
        self.assertEqual(self.create_with_clock(YEAR, self.node, today + week).returncode, 0)
        self.assertEqual(self.create_with_clock(-YEAR, self.node, today - week).returncode, 2)

    def test_the_clock_of_the_client_does_not_change_an_age(self):
        for offset in YEAR, -YEAR:
            for option, count in ("--since", 1), ("--until", 0):
                result = self.call_with_clock(offset, self.node, "history", SHOP, "--json", option, "1h")
                self.assertEqual(len(json.loads(result.stdout)), count)

    def test_one_wrong_node_of_three_does_not_change_a_lifetime(self):
        options = ["--cluster-key-file", self.folder / "key", "--seed", f"127.0.0.1:{self.node.port}"]
        self.start_node(*options)
        with unittest.mock.patch.dict(os.environ, clock_ahead(YEAR)):
            wrong = self.start_node(*options)
        wrong.token = self.node.token
        eventually("it knows all clocks",
                   lambda: sum(node["clock_offset_ms"] is not None for node in wrong.get("/cluster")["members"]) == 3)
        self.assert_lasts_an_hour(YEAR, wrong)
        wrong.send_signal(signal.SIGTERM)  # libfaketime removes its files.
        eventually("it has exited", lambda: not is_running(wrong.pid))

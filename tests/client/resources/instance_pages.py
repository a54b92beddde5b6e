# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Commands read all pages of the list of instances, or say that they could not."""

import json
import re

from support.client.changes import ChangeTest
from support.client.nodes import SHOP, Proxy
from support.needs import needs
from support.patience import eventually

HOSTS = [f"/srv/{service}/h{number:03}" for service in ("shop", "shop-eu") for number in range(550)]


class LosesLaterPages(Proxy):
    def do_GET(self):
        if "after=" not in self.path:
            super().do_GET()


class IgnoresAfter(Proxy):
    """Like a node of 0.5.0 that takes over after the first page."""

    def do_GET(self):
        self.path = re.sub("&after=[^&]*", "", self.path)
        super().do_GET()


@needs("long")
class InstancePages(ChangeTest):
    def setUp(self):
        super().setUp()
        self.host = {"endpoints": {}, "using": {SHOP: self.node.put(SHOP, {"config": {"pool": 1}})["updated_at"]}}
        resources = {path: self.host | {"name": path.rpartition("/")[2]} for path in HOSTS}
        self.assertEqual(self.node.request("POST", "/import", {"nesoi_export": 1, "resources": resources})[0], 200)

    def assert_lists(self, hosts: list[str], output: str) -> None:
        self.assertEqual(re.findall(r"(?m)^/srv/\S+", output), hosts)
        self.assertTrue(output.endswith("Instances: 1100 serving.\n"), output[-100:])

    def test_the_table_and_the_json_have_all_instances(self):
        result = self.expect(0, "instances")
        self.assert_lists(HOSTS, result.stdout)
        self.assertEqual(result.stderr, "")
        self.assertEqual(self.expect(0, "instances", SHOP, "--json").stdout.encode(),
                         self.node.request("GET", f"/instances?path={SHOP}&limit=2000")[1])

    def test_no_instance_is_repeated_if_a_node_has_no_pages(self):
        result = self.call(None, "instances", "--node", self.start_proxy(IgnoresAfter))
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        self.assert_lists(HOSTS, result.stdout)

    def test_another_node_continues_the_list(self):
        result = self.call(None, "instances", "--node", f"{self.start_proxy(LosesLaterPages)},{self.node.url}")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assert_lists(HOSTS, result.stdout)

    def test_a_lost_page_makes_the_list_incomplete(self):
        result = self.call(None, "instances", "--json", "--node", self.start_proxy(LosesLaterPages))
        self.assertEqual(result.returncode, 1)
        self.assertIn(f"The instances after {HOSTS[999]} are missing.", result.stderr)
        found = json.loads(result.stdout)
        self.assertEqual((found["complete"], found["counts"], len(found["instances"])),
                         (False, {"serving": 1100}, 1000))
        self.assertEqual([gap["reason"] for gap in found["incomplete"]], ["interrupted"])

    def test_an_expired_instance_on_a_later_page_is_deleted(self):
        resources = {f"/srv/shop/i{number}": self.host | {"name": f"i{number}"} for number in range(500)}
        self.assertEqual(self.node.request("POST", "/import", {"nesoi_export": 1, "resources": resources})[0], 200)
        self.node.put("/srv/shop/last", self.host | {"ttl": 1})
        eventually("it has expired", lambda: self.node.get("/instances?path=/srv/shop/last")["counts"] == {"silent": 1})
        self.assertIn("deleted 1 expired host", self.expect(0, "delete", "/srv/shop", "--expired").stdout)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The address of a chat stays a secret on members of 0.1.0, and they refuse what needs a newer one."""

import json

from support.namespaces.receiver import Receiver
from support.patience import eventually

from .releases import Build, ReleaseTest, for_each_release, get_json

HOOK = "/app/shop/web-hooks/team"
HIDDEN = "hooks/Zq7hidden"


class Chats(ReleaseTest):
    @for_each_release(lambda release: release.joins_at_level_0)
    def test_old_members_neither_show_nor_use_the_address(self, release: Build):
        with self.cluster(release, 2) as cluster, Receiver(cluster.nodes[0].host) as receiver:
            new, old = cluster.nodes
            self.restart(self.present, new)
            hook = {"name": "team", "endpoint": "mattermost+" + receiver.url(HIDDEN)}
            self.assertEqual(old.ask("PUT", HOOK, hook).status, 400)
            new.put(HOOK, hook)
            eventually("the old member has the web-hook", lambda: old.get(HOOK))
            new.stop()
            eventually("the old member leads", lambda: old.leader() == old.id)
            old.put("/app/shop", {"name": "shop", "config": {}})
            eventually("it has tried to deliver", lambda: get_json(old, HOOK).get("last_status") == "forbidden")
            version = old.ask("GET", HOOK).fields["ETag"][1:34]
            for path in (HOOK, "/web-hooks", f"{HOOK}/history", f"{HOOK}/deliveries", "/history", "/export", "/metrics",
                         "/search?q=Zq7", "/search?q=team", f"{HOOK}/history/{version}"):
                self.assertNotIn(b"hidden", old.get(path), path)
            self.assertNotIn("hidden", old.log())
            self.assertEqual(receiver.notifications, [])

            new.start()
            self.restart(self.present, old)
            eventually("the change is told after the upgrade", lambda: receiver.of(HIDDEN))
            self.assertIn("changed `/app/shop`", receiver.of(HIDDEN)[0].body["text"])

    @for_each_release(lambda release: release.level == 4)
    def test_prefixes_and_authorization_need_all_nodes_and_stay_hidden_from_old_ones(self, release: Build):
        with self.cluster(release, 2) as cluster, Receiver(cluster.nodes[0].host) as receiver:
            new, old = cluster.nodes
            self.restart(self.present, new)
            cluster.await_meeting()
            hook = {"name": "team", "endpoint": receiver.url("team")}
            hooks = {"/prefix-hooks/app.prod-/team": hook, HOOK: hook | {"nesoi_authorization": HIDDEN}}
            for path, document in hooks.items():
                self.assertIn(b"old-member", new.ask("PUT", path, document).body)
            self.nesoi(self.present, old, "hook", "add", "/app/shop", "team", hook["endpoint"],
                       "--authorization-file", "-", text=HIDDEN, exit_code=1)
            self.nesoi(self.present, old, "hook", "list")

            self.restart(self.present, old)
            for path, document in hooks.items():
                eventually("the web-hook is accepted", lambda: new.ask("PUT", path, document).status == 201)
            eventually("the other node has them", lambda: old.get(HOOK))
            self.assertNotIn("prod-", self.nesoi(release, new, "hook", "list"))
            self.restart(release, old)
            for path in "/web-hooks", "/export", "/history":
                self.assertNotRegex(old.get(path), b"hidden|whsec|prefix-hooks", path)

    @for_each_release(lambda release: release.joins_at_level_0)
    def test_no_host_is_taken_out_of_service_while_an_old_member_would_list_it(self, release: Build):
        with self.cluster(release, 2) as cluster:
            new, old = cluster.nodes
            self.restart(self.present, new)
            new.put("/srv/shop/web1", {"name": "web1", "endpoints": {}, "ttl": 0.1})
            eventually("the new member knows the old one", lambda: new.state_of(old.id) == "alive")
            refusal = new.ask("PUT", "/srv/shop/web1/maintenance")
            self.assertEqual((refusal.status, json.loads(refusal.body)["type"]), (409, "urn:nesoi:problem:old-member"))
            eventually("the client works without the list of an old member",
                       lambda: "expired" in self.nesoi(self.present, old, "get", "/srv/shop"))

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The pages of GET /instances, and what they hide."""

import re

from .statussetup import InstanceTest


class Pages(InstanceTest):
    def pages(self, path: str, limit: int) -> list[dict]:
        """Follows the links."""
        found, target = [], f"/instances?path={path}&limit={limit}"
        while True:
            answer = self.ask("admin", 200, "GET", target)
            found.append(answer.json())
            if "Link" not in answer.fields:
                return found
            target = re.fullmatch(r'<http://[^/]+(/.*)>; rel="next"', answer.fields["Link"])[1]
            self.assertTrue(target.endswith("&after=" + found[-1]["next"]), target)

    def test_the_pages_together_are_the_whole_list(self):
        using = {"/app/mail": self.change(1)}
        self.serve("mail/m", using=using, nesoi_turn={"/app/mail": {"state": "waiting", "version": using["/app/mail"]}})
        for host in "mail/m-1", "mail/m1", "mail-eu/a", "mail1/a":
            self.serve(host, using=using)
        self.serve("mail/other")
        for host in "mail/m-0", "mail/z", "mail-down/a", "zoo/a":
            self.report(host, "crashed", using=using)
        self.report("mail/m1", "starting", using=using)
        self.assertEqual([one["host"].removeprefix("/srv/") for one in self.instances("/app/mail")["instances"]],
                         ["mail/m", "mail/m-0", "mail/m-1", "mail/m1", "mail/z", "mail-down/a", "mail-eu/a", "mail1/a",
                          "zoo/a"])
        self.assertIn("may wait for /srv/mail/z,", self.instances("/srv/mail&limit=1")["instances"][0]["reason"])
        for path in "/", "/app/mail", "/srv/mail", "/srv/mail/m1":
            whole = self.instances(path)
            for limit in 1, 2, len(whole["instances"]):
                first, *later = pages = self.pages(path, limit)
                self.assertEqual([one for page in pages for one in page["instances"]], whole["instances"])
                self.assertEqual((first["counts"], first["down"]), (whole["counts"], whole["down"]))
                self.assertEqual([page["complete"] for page in pages], [False] * len(later) + [True])
                self.assertFalse([page for page in later if "counts" in page or not page["instances"]])
        self.assertEqual(self.instances("/")["down"], ["/srv/mail-down", "/srv/zoo"])

    def test_a_page_may_begin_after_any_host(self):
        for after, count in {"/srv/a/gone": 4, "/srv/shop/web2x": 2, "/srv/zoo/a": 0}.items():
            self.assertEqual(len(self.instances(f"/app/shop&after={after}")["instances"]), count)
        for after in "web1", "/srv/shop", "/app/shop", "/srv/shop/web1/health":
            self.ask("admin", 400, "GET", f"/instances?after={after}")

    def test_hidden_parts_of_a_host_do_not_show(self):
        self.add_token("some", {"/srv": "read", "/srv/shop/web1/maintenance": "none", "/srv/shop/web9/health": "none"})
        since = self.instances("/srv/shop/web1")["instances"][0]["since"]
        self.node.put("/srv/shop/web1/maintenance", {})
        self.assertGreater(self.instances("/srv/shop/web1")["instances"][0]["since"], since)
        before = self.instances("/srv/shop", "some")
        self.assertEqual((before["instances"][0]["state"], before["instances"][0]["since"]), ("disabled", since))
        self.node.put("/srv/shop/web1/maintenance", {"reason": "A new disk"})
        self.report("shop/web9", "crashed")
        self.assertEqual(self.instances("/srv/shop", "some"), before)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the web page shows of a cluster, its services and its node."""

import os
import signal
import subprocess

from support.pages import PageTest
from support.patience import eventually
from support.processes import clean_environment
from support.receiver import Receiver

MARKUP = """<img src=x onerror="window.ran=1"><b>&amp;</b>"""


class WatchInPageTest(PageTest):
    def test_the_overview_begins_with_first_steps_and_follows_the_cluster(self):
        self.node = self.start_node()
        self.browser.open(self.node.url)
        self.browser.await_text("First steps")
        self.assertEqual(self.browser.url, f"{self.node.url}/ui/")
        self.picture("empty")
        first_step = self.browser.text("li:first-child > .command")
        shell = {"executable": "bash", "env": clean_environment({"PATH": f"{self.nesoi.parent}:{os.defpath}"})}
        subprocess.run(first_step, shell=True, check=True, capture_output=True, **shell)
        self.browser.await_text("shop", ".tile")
        self.assertIn("nesoi run --app shop", self.browser.text())
        for name in ("mail", "billing", "search"):
            self.node.put(f"/app/{name}", {"config": {"size": 1}})
        for host in ("web1", "web2", "web3"):
            self.start_instance(host)
        mailer = self.start_instance("mx1", application="mail", service="mail")
        self.start_instance("mx2", application="mail", service="mail")
        self.browser.await_text("3 serving", ".tile")
        self.browser.await_text("Nothing needs attention")

        self.addCleanup(mailer.process.send_signal, signal.SIGCONT)
        mailer.process.send_signal(signal.SIGSTOP)
        self.send(201, "POST", "/app/shop/rollout?bake=600", {"size": 2}, {"Nesoi-Reason": "A larger cache"})
        self.browser.await_text("1 serving · 1 silent")
        self.browser.await_text("2 serving · 1 trying a change")
        self.browser.await_text("Needs attention")
        self.assertEqual(self.browser.text(".tile a").split()[:4], ["mail", "shop", "billing", "search"])
        self.assertEqual(self.browser.run("return document.querySelector('.tile').querySelectorAll('.dot').length"), 2)
        self.picture("overview")

        self.browser.fill("Find an application", "SEA")
        self.browser.wait("one tile is left", lambda: self.browser.text(".tile a") == "search")
        self.browser.reload()
        self.browser.wait("the address has the filter", lambda: self.browser.text(".tile a") == "search")

    def test_a_host_is_taken_out_of_service_and_put_back_with_the_keyboard(self):
        self.start_nodes()
        self.node.put("/app/shop", {"config": {}})
        self.node.put("/srv/shop/web-hooks/balancer", {"endpoint": Receiver(self).url.replace("//", "//me:hidden@")})
        for number, site in enumerate(("eu", "us")):
            self.start_instance(f"web{number + 1}", "--label", site, "--endpoint", f"http=http://10.0.0.{number + 7}/")
        self.node.put("/policies/floor", {"covers": "/srv/shop", "floor": "50%"})
        self.open()
        self.browser.await_text("Sign in to Nesoi")
        self.browser.press(*self.node.token, "Enter")

        def activate(label: str) -> None:
            self.browser.wait(f"{label} is there", lambda: self.browser.controls(label))
            eventually(f"{label} has the focus", lambda: self.browser.press("Tab") or self.browser.focused() == label)
            self.browser.press("Enter")

        activate("/srv/shop")
        activate("Take out web1")
        self.browser.press(*"A new disk", "Enter")
        self.browser.await_text("Reason: A new disk")
        self.assertEqual(self.node.alive_hosts(), ["web2"])
        self.assertEqual(self.browser.focused(), "Put back web1")
        self.assertNotIn("hidden", self.browser.text())
        self.picture("service")
        activate("Take out web2")
        self.browser.press("Enter")
        self.browser.await_text("floor", "dialog [role=alert]")
        self.browser.press("Escape")
        activate("Put back web1")
        self.browser.press("Enter")
        self.browser.await_text("web1 is back in service.")
        self.assertEqual(self.node.alive_hosts(), ["web1", "web2"])
        self.open("#/app/shop/instances")
        self.browser.await_text("current", "table")
        self.picture("instances")

    def test_the_effects_of_an_outage_get_the_advice_for_its_cause(self):
        self.start_nodes()
        token = self.add_token("shop", {"/srv/shop": "write"})
        self.send(201, "PUT", "/srv/shop/web1", {"endpoints": {}, "ttl": 2}, token=token)
        self.send(204, "DELETE", "/tokens/shop")

        def find_advice() -> dict[str, str]:
            return {entry["type"]: entry["next_step"] for entry in self.node.get("/status?path=/srv/shop")["entries"]}
        eventually("the status has both entries", lambda: {"service-down", "token-refused"} <= find_advice().keys())
        self.open("#/srv/shop")
        self.sign_in()
        self.browser.await_text(find_advice()["token-refused"])
        self.assertNotIn(find_advice()["service-down"], self.browser.text())

    def test_each_host_of_a_large_service_can_be_reached(self):
        self.node = self.start_node()
        hosts = {f"/srv/big/h{number:03}": {"name": f"h{number:03}", "endpoints": {"tcp": f"port-{number}"}}
                 for number in range(250)}
        self.send(200, "POST", "/import", {"nesoi_export": 1, "resources": hosts})
        self.open("#/srv/big")
        self.browser.await_text("250 serving")
        for last in ("port-99", "port-199"):
            self.browser.await_text(last)
            self.browser.click("Next page")
        self.browser.await_text("port-249")
        self.browser.fill("Host", "h123")
        self.browser.press("Enter")
        self.browser.await_text("port-123")
        self.assertEqual(self.browser.text("tbody strong"), "h123")

    def test_a_reader_sees_its_part_and_is_offered_no_change(self):
        self.start_nodes()
        reader = self.add_token("reader", {"/app/shop": "read", "/srv/shop": "read", "/srv/shop/web-hooks": "none"})
        for name, size in (("shop", 1), ("shop", 2), ("bank", 3)):
            self.node.put(f"/app/{name}", {"config": {"size": size}})
        self.start_instance("web1")
        self.node.put("/policies/prod", {"covers": "/app/shop", "approvals": 1})
        self.send(202, "POST", "/app/shop/rollout", {"size": 4})
        self.open()
        self.sign_in(reader)

        def check(view: str, text: str) -> None:
            self.open(view)
            self.browser.await_text(text)
            self.assertEqual(self.browser.text("main button:enabled, main a.button[href*=edit], a[href*=return]"), "")

        check("#/", "Your token may not read all resources")
        self.assertNotIn("bank", self.browser.text())
        check("#/app/shop", '"size": 2')
        check("#/app/shop/history", "Created")
        check("#/app/shop/rollout", "has no write permission on /app/shop")
        check("#/srv/shop", "Your token may not read them.")
        check("#/app/shop/edit", "Your token may not change this application.")
        check("#/app/bank", "has no read permission on /app/bank")
        check("#/app/../tokens", "The page has no such view.")
        self.send(200, "PUT", "/policies/prod", {"name": "prod", "covers": "/app/shop"})
        self.send(201, "POST", "/app/shop/rollout?bake=600", {"size": 5})
        check("#/app/shop/rollout", "The rollout is in step 1 of 1")

    def test_markup_stays_text_in_every_field(self):
        self.start_nodes()
        reason = {"Nesoi-Reason": MARKUP}
        self.send(201, "PUT", "/app/shop/config", {MARKUP: MARKUP}, reason)
        self.send(201, "PUT", "/app/folder/config?format=folder", {"<b>&amp;.html": MARKUP}, reason)
        self.start_instance("web1")
        endpoints = {MARKUP: MARKUP, "script": "javascript:window.ran=1", "data": "data:text/html,x",
                     "login": "https://me:pw@shop.example/", "http": 'http://shop.example/"><b>'}
        self.node.put("/srv/shop/odd", {"endpoints": endpoints, "labels": [MARKUP]})
        self.send(201, "PUT", "/srv/shop/odd/maintenance", None, reason)
        self.node.request("PUT", "/srv/shop/sick/health", {"nesoi_state": "crashed", "reason": MARKUP})
        self.node.put("/srv/shop/web-hooks/hook", {"endpoint": "http://127.0.0.1:1/?a=&amp;"})
        self.node.put("/policies/prod", {"covers": "/app/shop", "approvals": 1})
        self.send(202, "POST", "/app/shop/rollout", {MARKUP: MARKUP * 2}, reason)
        self.open()
        self.sign_in()

        def check(count: int) -> None:
            self.browser.wait(f"the markup is shown {count} times", lambda: self.browser.text().replace("\\", "")
                              .count(MARKUP) >= count)
            self.assertEqual(self.browser.run("return [window.ran, document.querySelector('main :is(img, b)')]"),
                             [None, None])

        for view, count in (("#/", 2), ("#/app/shop", 3), ("#/app/folder", 1), ("#/srv/shop", 5),
                            ("#/app/shop/rollout", 5)):
            self.open(view)
            self.browser.reload()
            check(count)
            if view == "#/srv/shop":
                links = self.browser.run("return [...document.querySelectorAll('td a[target]')].map(a => a.href)")
                self.assertEqual(links, ["http://shop.example/%22%3E%3Cb%3E"])
        self.browser.click("Withdraw…")
        self.browser.fill("Reason", MARKUP)
        self.browser.click("Withdraw")
        self.browser.await_text(f"Rejected by admin: {MARKUP}")
        self.browser.click("History")
        self.browser.click("Rejected")
        check(8)
        self.node.put("/app/other", {"config": {}})
        self.send(201, "PUT", "/app/other/schema", {"additionalProperties": {"type": "number"}})
        self.open("#/app/other/edit")
        self.browser.paste("Text of the file", '{"<img src=x onerror=window.ran=1>": "text"}')
        self.browser.click("Review")
        self.browser.await_text("<img src=x onerror=window.ran=1>", "[role=alert] li")
        check(0)

    def test_the_page_says_when_its_node_is_cut_off_stale_or_unreachable(self):
        node, *others = self.start_nodes(3)
        self.node.put("/app/shop", {"config": {"size": 1}})
        self.open("#/app/shop")
        self.sign_in()
        self.browser.await_text("Live", "header")
        self.node.limit_files(0)
        others[0].put("/app/shop", {"config": {"size": 2}})
        self.browser.await_text("This node is stale")
        self.node.limit_files()
        self.browser.await_text('"size": 2')
        self.browser.await_text("Live", "header")

        for other in others:
            other.kill()
        self.browser.await_text("This node is cut off")
        self.browser.click("Edit")
        self.browser.paste("Text of the file", '{"size": 3}')
        self.browser.click("Review")
        self.browser.click("Store")
        self.browser.await_text("The node has decided this without the others.")
        self.browser.click("Overview")
        self.browser.await_text("1 of 3 nodes in reach")
        self.picture("cut-off")

        node.kill()
        self.browser.await_text("Cannot reach the node. This is the last known state")
        self.assertIn("shop", self.browser.text(".tile"))
        self.picture("unreachable")
        node.start("/livez")
        self.browser.await_no_text("Cannot reach the node")

    def test_an_idle_page_asks_only_whether_something_has_changed(self):
        self.start_nodes()
        self.node.put("/app/shop", {"config": {}})
        self.start_instance("web1")
        self.open()
        self.sign_in()
        self.browser.await_text("1 serving")
        self.browser.wait("the last four requests were for /cluster", lambda: self.browser.run("""
            const requests = performance.getEntriesByType('resource');
            return requests.slice(-4).every(({name}) => name.endsWith('/cluster'));"""))

    def test_a_view_stays_current_if_the_revision_does_not_arrive(self):
        self.node = self.start_node()
        self.open()
        self.browser.await_text("First steps")
        self.browser.run("""
            const send = fetch;
            window.fetch = async (url, options) => {
                const response = await send(url, options);
                return url === '../cluster' ? new Response(await response.text()) : response;
            };""")
        for name in ("first", "second", "third"):
            self.node.put(f"/app/{name}", {"config": {}})
            self.browser.await_text(name, ".tile")

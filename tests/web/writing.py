# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""What the tests of sign-in and of proxies do to see who the page acts for."""

from support.pages import PageTest

SERVICE = "#/srv/shop"
MAINTENANCE = "/srv/shop/web1/maintenance"


class OneWriteTest(PageTest):
    def add_host(self) -> None:
        self.node.put("/srv/shop/web1", {"endpoints": {}})

    def take_host_out(self) -> str:
        """Writes in the view of the service, and returns the author that the history names."""
        self.browser.click("Take out web1")
        self.browser.click("Take out of service")
        self.browser.await_text("web1 is out of service.")
        self.browser.wait("the first node has the write", lambda: self.node.request("GET", MAINTENANCE)[0] == 200)
        return self.node.get(f"{MAINTENANCE}/history")[0]["by"]

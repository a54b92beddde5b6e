# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A headless Chromium that can reach only this machine, and that is used as a person would use it."""

import base64
import contextlib
import hashlib
import os
import shutil
import ssl
import subprocess
from collections.abc import Callable, Iterable
from pathlib import Path

from . import fetched
from .needs import optional_module
from .patience import PATIENCE, eventually
from .processes import clean_environment, free_port

webdriver = optional_module("selenium") and optional_module("selenium.webdriver")
errors = webdriver and optional_module("selenium.common.exceptions")

WIDE = (1280, 800)
NARROW = (360, 740)
MAX_TYPED = 100  # fill() pastes longer texts, because each key takes some milliseconds.
ARGUMENTS = (
    "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--hide-scrollbars", "--lang=en-US",
    "--force-prefers-reduced-motion", "--no-proxy-server", "--no-first-run", "--no-pings", "--disable-extensions",
    "--disable-background-networking", "--disable-component-update", "--disable-domain-reliability", "--disable-sync",
    "--host-resolver-rules=MAP *.example 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
)
CONTROLS = "button, a[href], summary, [role=tab], input[type=checkbox], input[type=radio]"
FIELDS = "input, textarea, select"
# Returns the visible elements with a name, and otherwise those whose name contains it. A modal dialog hides the rest.
FIND = """
    const [selector, name] = arguments;
    const namesOf = element => [
        element.ariaLabel, element.matches('textarea, select') ? '' : element.innerText,
        ...[...element.labels ?? []].flatMap(label => [label.innerText, label.firstChild?.textContent]),
    ].filter(Boolean).map(text => text.replace(/\\s+/g, ' ').trim());
    const visible = [...(document.querySelector(':modal') ?? document).querySelectorAll(selector)]
        .filter(element => element.checkVisibility({visibilityProperty: true}));
    const exact = visible.filter(element => namesOf(element).includes(name));
    return exact.length ? exact : visible.filter(element => namesOf(element).some(text => text.includes(name)));
"""


def hash_public_key(certificate: Path) -> str:
    key = subprocess.check_output(["openssl", "x509", "-in", certificate, "-pubkey", "-noout"], text=True)
    return base64.b64encode(hashlib.sha256(ssl.PEM_cert_to_DER_cert(key.replace("PUBLIC KEY", "CERTIFICATE")))
                            .digest()).decode()


class Browser:
    """Names that end in .example lead to 127.0.0.1. Apart from localhost, no other name or address can be reached."""

    def __init__(self, folder: Path, certificates: Iterable[Path] = ()):
        """folder: a new one for the profile. certificates: those of the servers to trust, not of their CA."""
        folder.mkdir()
        options = webdriver.ChromeOptions()
        options.ignore_local_proxy_environment_variables()
        options.add_experimental_option("prefs", {"net.network_prediction_options": 2})  # No connections in advance.
        options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
        for argument in (*ARGUMENTS, f"--user-data-dir={folder}/profile",
                         f"--ignore-certificate-errors-spki-list={','.join(map(hash_public_key, certificates))}"):
            options.add_argument(argument)
        home = {name: str(folder) for name in ("HOME", "XDG_CACHE_HOME", "XDG_CONFIG_HOME")}
        service = webdriver.chrome.service.Service(shutil.which("chromedriver"), port=free_port(),
                                                   log_path=os.devnull, env=clean_environment(home))
        self.driver = webdriver.Chrome(service=service, options=options)
        self.driver.set_script_timeout(PATIENCE)
        self._problems: list[str] = []
        self.resize(*WIDE)
        self.set_theme("light")

    def quit(self) -> None:
        self.driver.quit()

    @property
    def url(self) -> str:
        return self.driver.current_url

    def open(self, url: str) -> None:
        self.driver.get(url)

    def reload(self) -> None:
        self.driver.refresh()

    def run(self, script: str, *arguments: object):
        """Runs the body of a function in the page, and returns its result. It may use `await` and `arguments`."""
        return self.driver.execute_script(script, *arguments)

    def text(self, selector: str = "body") -> str:
        """Returns the visible text of the matching elements."""
        return self.run("return [...document.querySelectorAll(arguments[0])].map(one => one.innerText).join('\\n')",
                        selector)

    def wait(self, what: str, condition: Callable[[], object], limit: float = PATIENCE) -> None:
        """Like eventually(), but tries again if the page changes meanwhile, and shows the page after a failure."""
        def holds() -> object:
            with contextlib.suppress(errors.StaleElementReferenceException, errors.ElementClickInterceptedException,
                                     errors.ElementNotInteractableException):
                return condition()

        try:
            eventually(what, holds, limit)
        except AssertionError as error:
            error.add_note("\n".join([f"{self.url} shows:", self.text(), *self.problems()]))
            raise

    def await_text(self, text: str, selector: str = "body", limit: float = PATIENCE) -> None:
        """The previous view stays on the screen while the next one loads, and does not count."""
        is_loading = "return !!document.querySelector('[aria-busy=true]')"
        self.wait(f"the page shows {text!r}", lambda: not self.run(is_loading) and text in self.text(selector), limit)

    def await_no_text(self, text: str, selector: str = "body", limit: float = PATIENCE) -> None:
        self.wait(f"the page does not show {text!r}", lambda: text not in self.text(selector), limit)

    def controls(self, label: str) -> list:
        """Returns the visible and enabled buttons, links and summaries with this text or label, without waiting."""
        return self.run(FIND, f":is({CONTROLS}):not(:disabled)", label)

    def click(self, label: str) -> None:
        """Waits for a control with this label, and clicks it. A whole label takes precedence over a part of one."""
        self._use_first(f"{label!r} can be clicked", lambda: self.controls(label), lambda control: control.click())

    def fill(self, label: str, text: str) -> None:
        """Replaces the text of a field, key by key. A long text, or one with special characters, is pasted."""
        def type_into(field) -> None:
            field.send_keys(webdriver.Keys.CONTROL, "a", webdriver.Keys.NULL, webdriver.Keys.DELETE, text)

        if len(text) > MAX_TYPED or not text.isascii() or not text.isprintable():
            self.paste(label, text)
        else:
            self._use_field(label, type_into)

    def paste(self, label: str, text: str) -> None:
        """Replaces the text of a field at once, with one input event."""
        self._use_field(label, lambda field: self.run("""
            const [field, text] = arguments;
            field.focus();
            field.value = text;
            field.dispatchEvent(new InputEvent('input', {bubbles: true}));""", field, text))

    def choose(self, label: str, option: str) -> None:
        """Chooses an option of a drop-down list."""
        self._use_field(label, lambda field: optional_module("selenium.webdriver.support.select").Select(field)
                        .select_by_visible_text(option))

    def has_field(self, label: str) -> bool:
        return bool(self.run(FIND, FIELDS, label))

    def value(self, label: str) -> str:
        return self._use_field(label, lambda field: field.get_property("value"))

    def press(self, *keys: str) -> None:
        """Presses keys where the focus is: characters, or names such as "Tab", "Enter", "Escape" and "Shift+Tab"."""
        actions = webdriver.ActionChains(self.driver)
        for key in keys:
            codes = [name if len(name) == 1 else getattr(webdriver.Keys, name.upper()) for name in key.split("+")]
            for code in codes:
                actions.key_down(code)
            for code in reversed(codes):
                actions.key_up(code)
        actions.perform()

    def focused(self) -> str:
        """Returns the label or text of the element that has the focus."""
        return self.driver.switch_to.active_element.accessible_name

    def resize(self, width: int, height: int) -> None:
        self._command("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1,
                      mobile=False)

    def set_theme(self, theme: str) -> None:
        """theme: "light" or "dark"."""
        self._command("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": theme}])

    def screenshot(self, path: Path) -> None:
        """Saves the whole page as a PNG file."""
        size = self._command("Page.getLayoutMetrics")["cssContentSize"]
        picture = self._command("Page.captureScreenshot", captureBeyondViewport=True, clip=size | {"scale": 1})
        path.write_bytes(base64.b64decode(picture["data"]))

    def scrolls_sideways(self) -> bool:
        return self.run("return document.documentElement.scrollWidth > document.documentElement.clientWidth")

    def problems(self) -> list[str]:
        """Returns all errors of the console, uncaught exceptions and violations of the content security policy so
        far. Failed requests do not count, because a page has to expect them."""
        self._problems += [entry["message"] for entry in self.driver.get_log("browser")
                           if entry["level"] == "SEVERE" and entry["source"] != "network"]
        return list(self._problems)

    def take_problems(self) -> list[str]:
        """Returns the problems and forgets them, for a test that causes some on purpose."""
        problems, self._problems = self.problems(), []
        return problems

    def axe_violations(self) -> list[str]:
        """Returns the faults of accessibility that axe-core finds in the present page."""
        if not self.run("return 'axe' in window"):  # The page's content security policy does not apply to the driver.
            source = fetched.node_modules("axe") / "axe-core/axe.min.js"
            self._command("Runtime.evaluate", expression=source.read_text("utf-8"))
        return self.run("""
            const {violations} = await axe.run({preload: false, resultTypes: ['violations']});
            return violations.flatMap(rule =>
                rule.nodes.map(node => `${rule.id}: ${node.html}: ${node.failureSummary}`));""")

    def _command(self, name: str, **parameters: object) -> dict:
        return self.driver.execute_cdp_cmd(name, parameters)

    def _use_field(self, label: str, action: Callable):
        return self._use_first(f"there is a field {label!r}", lambda: self.run(FIND, FIELDS, label), action)

    def _use_first(self, what: str, find: Callable[[], list], action: Callable):
        results = []

        def use() -> bool:
            results.extend(action(element) for element in find()[:1])
            return bool(results)

        self.wait(what, use)
        return results[0]

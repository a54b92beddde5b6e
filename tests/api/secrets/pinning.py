# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Which versions of secrets an application pins, and how a pin changes."""

import json
from collections.abc import Iterator

from support.needs import needs
from support.policies import EMERGENCY, PROPOSAL, PolicyTest
from support.rollouts import ROLLOUT, SLOW, Answer

from .secretsetup import NO_VERSION, SecretTest, reference

WAYS = ("document", "file", "patch", "batch", "check", "rollout")
WAYS_WITH_DOCUMENT = ("document", "patch", "batch", "check")
CONFIG = {"url": f"postgres://shop:{reference()}@db"}
FILE = f"url: {CONFIG['url']}\n".encode()


class PinTest(SecretTest):
    def register(self, node, target: str, version: str, **attributes) -> None:
        super().register(node, target, version, **{"nesoi_secrets": 1} | attributes)

    def pins(self, path: str = "/app/shop") -> dict | None:
        document = self.node.get(path)
        return document.get("application", document).get("nesoi_secrets")

    def reset(self, config: object, query: str = "") -> None:
        self.ask("admin", 200, "PUT", f"/app/shop{query}", {"name": "shop", "config": config})

    def write(self, way: str, config: dict, query: str = "", **members: object) -> dict | str | None:
        """Writes /app/shop with a token that has no permission on secrets. Returns the pins, or the problem."""
        document = {"name": "shop", "config": config} | members
        batch = {"requests": [{"method": "PUT", "path": "/app/shop", "body": json.dumps(document)}]}
        method, target, body = {"document": ("PUT", "/app/shop?", document),
                                "file": ("PUT", "/app/shop/config?format=yaml&", config),
                                "patch": ("PATCH", "/app/shop?", document),
                                "batch": ("POST", "/batch?", batch),
                                "check": ("POST", "/app/shop/check?", document),
                                "rollout": ("POST", f"{ROLLOUT}?dry_run=true&", config)}[way]
        admin, self.node.token = self.node.token, self.secrets["ci"]
        result = json.loads(self.node.request(method, target + query, body)[1])
        self.node.token = admin
        if "responses" in result:
            result = json.loads(result["responses"][0]["body"])
        if "detail" in result:
            return f"{result['status']} {result['type'].rpartition(':')[2]}"
        return result.get("application", result).get("nesoi_secrets")

    def each_way(self, stored: dict, query: str = "", ways: tuple = WAYS) -> Iterator[str]:
        for way in ways:
            self.reset(stored, query)
            yield way


@needs("long")
class Rules(PinTest):
    def setUp(self):
        super().setUp()
        self.old, self.middle, self.latest = (self.store() for _ in range(3))
        self.changed = CONFIG | {"pool": 30}

    def test_a_new_reference_gets_the_latest_version(self):
        for way in self.each_way({}):
            self.assertEqual(self.write(way, {"url": reference("typo")}), "409 no-secret", way)
            self.assertEqual(self.write(way, CONFIG), {"db": self.latest}, way)

    def test_a_reference_in_a_repeated_key_is_refused_unless_it_was_stored_as_text(self):
        target = "/app/unit/config?format=ini"
        hidden = f"[Service]\nEnvironment=A={reference()}\nEnvironment=B=1\n"
        for text in (hidden, f"{hidden}Password={reference()}\n"):
            self.assertIn("several times", self.refuse(400, "bad-reference", "PUT", target, text.encode()))
        self.ask("admin", 201, "PUT", target, f"; {reference('other')}\na=1\n".encode())
        self.ask("admin", 200, "PUT", f"{target}&pin=db:none", f"a={reference()}\n".encode())
        self.ask("admin", 200, "PUT", target, hidden.encode())

    def test_a_typo_in_a_reference_gets_a_warning(self):
        def warning(config: object) -> str | None:
            response = self.ask("admin", 200, "POST", "/app/shop/check", {"name": "shop", "config": config})
            return response.fields.get("Nesoi-Warning")

        self.assertIsNone(warning(CONFIG))
        for config in ("nesoi-secret(prod/db)", ["nesoi-secret( db )"], f"{reference()} nesoi-secret(db",
                       {reference(): 1}):
            self.assertIn("will get the text nesoi-secret(", warning(config))

    def test_an_unrelated_edit_keeps_a_pin_and_ordinary_text(self):
        for way in self.each_way(CONFIG, f"?pin=db:{self.old}"):
            self.assertEqual(self.write(way, self.changed), {"db": self.old}, way)
        for way in self.each_way(CONFIG, "?pin=db:none"):
            self.assertIsNone(self.write(way, self.changed), way)

    def test_the_document_of_the_request_overrides_the_stored_pin(self):
        for way in self.each_way(CONFIG, f"?pin=db:{self.middle}", WAYS_WITH_DOCUMENT):
            self.assertEqual(self.write(way, CONFIG, nesoi_secrets={"db": self.old, "unused": NO_VERSION}),
                             {"db": self.old}, way)

    def test_parameters_override_the_document(self):
        for query, expected in (("pin=latest", {"db": self.latest}), ("pin=db:none", None),
                                (f"pin=db:{self.middle}&pin=latest", {"db": self.middle})):
            for way in self.each_way(CONFIG, f"?pin=db:{self.old}"):
                self.assertEqual(self.write(way, self.changed, query, nesoi_secrets={"db": self.old}), expected, way)

    def test_latest_leaves_text_alone_whose_secret_does_not_exist(self):
        for way in self.each_way({"doc": reference("example")}, "?pin=example:none"):
            self.assertEqual(self.write(way, CONFIG | {"doc": reference("example")}, "pin=latest"), {"db": self.latest})

    def test_a_wrong_pin_is_refused(self):
        self.ask("admin", 204, "DELETE", f"/secrets/db/{self.old}")
        for way in self.each_way({}):
            for query, expected in ((f"pin=db:{NO_VERSION}", "409 no-secret"),
                                    (f"pin=api:{self.latest}", "400 bad-pin"),
                                    (f"pin=db:{self.old}", "409 secret-destroyed"), ("pin=db", "400 bad-pin"),
                                    ("pin=db:latest", "400 bad-pin"), ("pin=db:none&pin=db:none", "400 bad-pin")):
                self.assertEqual(self.write(way, CONFIG, query), expected, (way, query))

    def test_a_destroyed_version_is_refused_until_its_pin_changes(self):
        self.reset(CONFIG)
        self.ask("admin", 204, "DELETE", f"/secrets/db/{self.latest}?force=true")
        for way in WAYS:
            self.assertEqual(self.write(way, self.changed), "409 secret-destroyed", way)
        self.assertEqual(self.write("patch", {}, "pin=latest"), {"db": self.middle})

    def test_a_pin_ends_with_its_reference(self):
        for way in self.each_way(CONFIG):
            self.assertIsNone(self.write(way, {"url": "none"}, nesoi_secrets={"db": self.latest}), way)

    def test_only_string_values_of_the_configuration_and_its_patches_refer(self):
        self.store("api")
        for file in (f"# {reference()}\na: 1\n", f"{reference()}: 1\n", "a: nesoi-secret(a b)\n"):
            self.ask("ci", 200, "PUT", "/app/shop/config?format=yaml", file.encode())
            self.assertIsNone(self.pins(), file)
        for kind, file in (("json", rb'["nesoi\u002dsecret\u0028db)"]'), ("yaml", rb'a: "nesoi\x2dsecret(db)"'),
                           ("text", b"1\nnesoi-secret(db)\n"), ("toml", b"a = [{b = 'nesoi-secret(db)'}]")):
            self.reset({})
            self.ask("ci", 200, "PUT", f"/app/shop/config?format={kind}", file)
            self.assertEqual(self.pins(), {"db": self.latest}, file)
        self.reset({})
        self.ask("ci", 200, "PUT", "/app/shop", rb'{"name": "shop", "config": "nesoi-s\u0065cret(db)"}')
        self.assertEqual(self.pins(), {"db": self.latest})
        self.assertEqual(list(self.write("document", {}, note=reference(), **{"for": {"web1": [reference("api")]}})),
                         ["api"])

    def test_pinning_changes_nothing_else_and_can_be_sent_back(self):
        file = b"# ours\r\nz: 1.10\r\na: nesoi-secret(db)\r\n"
        self.ask("ci", 200, "PUT", "/app/shop/config?format=yaml", file)
        stored = self.read("/app/shop").body
        self.assertRegex(stored, rb'"z": 1.10,\s*"a": ')
        self.ask("ci", 200, "PATCH", "/app/shop", {"nesoi_secrets": {"db": self.old}})
        self.ask("ci", 200, "PUT", "/app/shop", self.read("/app/shop/history/previous").body)
        self.assertEqual((self.pins(), self.read("/app/shop/config").body), ({"db": self.latest}, file))

    def test_an_application_has_at_most_256_pins(self):
        references = [reference(f"s{number}") for number in range(257)]
        for number in range(257):
            self.store(f"s{number}")
        self.assertEqual(len(self.write("document", {"all": references[:256]})), 256)
        self.assertEqual(self.write("document", {"all": references}), "400 bad-pin")

    def test_readers_of_the_application_see_the_state_of_each_pin(self):
        gone, current = self.store("gone"), self.store("api")
        self.reset([reference(name) for name in ("db", "api", "gone", "doc")], f"?pin=db:{self.old}&pin=doc:none")
        self.ask("admin", 204, "DELETE", f"/secrets/gone/{gone}?force=true")
        rows = self.read("/app/shop/secrets", "auditor").json()["secrets"]
        self.assertEqual([(row["name"], row["version"], row["latest"], row["state"]) for row in rows],
                         [("api", current, current, "current"), ("db", self.old, self.latest, "outdated"),
                          ("doc", None, None, "text"), ("gone", gone, None, "destroyed")])


class Rollouts(PinTest):
    def setUp(self):
        super().setUp()
        self.old = self.store()
        self.ask("ci", 200, "PUT", "/app/shop/config?format=yaml", FILE)
        self.new = self.store()

    def rotate(self, status: int = 201, fields: dict | None = None) -> Answer:
        return self.ask("ci", status, "POST", f"{ROLLOUT}{SLOW}&pin=db:{self.new}", FILE, fields)

    def assert_in_use(self, version: str, path: str) -> None:
        self.assertIn(path, self.refuse(409, "secret-in-use", "DELETE", f"/secrets/db/{version}"))
        self.assertIn({"application": "/app/shop", "path": path, "version": version},
                      self.read("/secrets/db").json()["used_by"])

    def test_a_changed_pin_is_a_change(self):
        self.refuse(409, "no-change", "POST", ROLLOUT, FILE)
        self.rotate()
        self.assertEqual((self.pins(), self.pins(ROLLOUT)), ({"db": self.old}, {"db": self.new}))
        self.assert_in_use(self.old, "/app/shop")
        self.assert_in_use(self.new, ROLLOUT)
        self.ask("ci", 202, "POST", f"{ROLLOUT}/promote")
        self.await_record("/app/shop", nesoi_secrets={"db": self.new})
        self.ask("admin", 204, "DELETE", f"/secrets/db/{self.old}")

    def test_an_aborted_candidate_uses_nothing(self):
        self.rotate()
        self.ask("ci", 200, "POST", f"{ROLLOUT}/abort")
        self.ask("admin", 204, "DELETE", f"/secrets/db/{self.new}")

    def test_a_refusal_names_no_application_that_the_client_may_not_read(self):
        self.add_token("storer", {"/secrets": "store"})
        detail = self.refuse(409, "secret-in-use", "DELETE", f"/secrets/db/{self.old}", client="storer")
        self.assertNotIn("shop", detail)

    def test_the_canary_is_an_instance_that_gets_the_secret(self):
        self.write("document", {}, **{"for": {"web3": CONFIG}})
        rollout = self.ask("ci", 201, "POST", f"{ROLLOUT}{SLOW}&pin=latest", b"{}").json()
        self.assertEqual(rollout["steps"][0], ["/srv/shop/web3"])

    def test_under_a_policy_a_pin_needs_a_rollout_and_its_approvals(self):
        self.protect(approvals=1)
        for target, patch in (("/app/shop?pin=latest", {}), ("/app/shop", {"nesoi_secrets": {"db": self.new}})):
            self.assert_problem(self.ask("ci", 409, "PATCH", target, patch), "protected", "needs-rollout")
        proposal = self.rotate(202).json()["id"]
        self.assert_in_use(self.new, PROPOSAL)
        self.store()
        self.approve("oncall", proposal)
        self.await_record(ROLLOUT, state="running")
        self.assertEqual(self.pins(ROLLOUT), {"db": self.new})

    def test_a_live_old_instance_that_would_get_a_reference_blocks_the_write(self):
        self.register(self.node, "/srv/shop/web2", self.base, nesoi_secrets=None)
        for way in WAYS:
            self.assertEqual(self.write(way, CONFIG | {"pool": 30}), "409 old-instances", way)
        self.assertIn("/srv/shop/web2", self.assert_problem(self.rotate(409), "old-instances"))
        self.ask("ci", 200, "PATCH", "/app/shop?pin=latest", {}, EMERGENCY)
        self.assertIsNone(self.write("document", CONFIG, "pin=db:none"))
        self.assertEqual(self.write("document", {}, "pin=latest", **{"for": {"web2": CONFIG}}), "409 old-instances")
        self.assertEqual(self.write("document", {}, "pin=latest", **{"for": {"web1": CONFIG}}), {"db": self.new})
        self.register(self.node, "/srv/shop/web2", self.base, nesoi_secrets=None, using={"/app/other": self.base})
        self.assertEqual(self.write("document", CONFIG), {"db": self.new})

    def test_an_old_instance_that_is_out_of_service_blocks_nothing(self):
        self.register(self.node, "/srv/shop/web2", self.base, nesoi_secrets=None)
        self.ask("admin", 201, "PUT", "/srv/shop/web2/maintenance", {})
        self.rotate()

    def test_a_host_whose_token_may_not_read_the_application_blocks_nothing(self):
        self.add_token("stranger", {"/srv/other": "write"})
        host = {"name": "one", "endpoints": {}, "using": {"/app/shop": self.base}}
        self.ask("stranger", 201, "PUT", "/srv/other/one", host)
        self.rotate()


class WithoutSecretsKey(PolicyTest):
    def test_a_reference_is_text_and_stays_so_once_there_are_secrets(self):
        document = {"config": CONFIG, "nesoi_secrets": "our own field"}
        self.assertEqual(self.node.put("/app/old", document)["nesoi_secrets"], "our own field")
        self.assert_problem(self.ask("admin", 503, "PUT", "/secrets/db", b"x"), "no-secrets-key")
        self.run_nesoid("--new-secrets-key", self.folder / "secrets.key")
        node = self.start_with_key("--secrets-key-file", self.folder / "secrets.key",
                                   "--seed", f"127.0.0.1:{self.node.port}")
        self.await_leader([self.node, node])
        version = self.ask("admin", 201, "PUT", "/secrets/db?copies=2", b"x", node=node).json()["version"]
        for one in (self.node, node):
            self.assertNotIn("nesoi_secrets", one.put("/app/old", {"config": CONFIG | {"pool": 30}}))
        self.assertEqual(self.node.put("/app/new", {"config": CONFIG})["nesoi_secrets"], {"db": version})

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The presets of tokens and policies, and nesoi token set."""

import json
import re
import shlex
import subprocess

from support.needs import needs
from support.patience import eventually
from support.policies import PROPOSAL, PolicyTest

PRODUCTION = "policy set prod --preset production"
RULES = {"covers": "/app/shop*", "approvals": 1, "min_bake": 60, "auto_revert": True}
FLOOR = {"covers": "/srv/shop*", "floor": "50%"}
# What release 0.3.0 gives
RELEASED = {
    "reader": "/app=read /srv=read",
    "reader --app a --srv b*": "/app/a=read /app/a/web-hooks=none /srv/b*=read",
    "ci --app a --app b* --srv c": "/app/a=write /app/a/web-hooks=none /app/b*=write /srv/c=read /srv/c/web-hooks=none",
    "instance --app a --srv b/c": "/app/a=read /app/a/web-hooks=none /srv/b/c=write /srv/b/c/maintenance=read",
    "instance --srv a --discover a --discover b*": "/srv/a=write /srv/a/web-hooks=none /srv/b*=read",
    "instance --srv a/b* --elect": "/srv/a=read /srv/a/b*=write /srv/a/web-hooks=none",
}


class RoleTest(PolicyTest):
    def start_with_key(self, *options):
        if not (self.folder / "secrets.key").exists():
            self.run_nesoid("--new-secrets-key", self.folder / "secrets.key")
        return super().start_with_key("--secrets-key-file", self.folder / "secrets.key", *options)

    def run_as(self, client: str, line: str, code: int = 0, text: str = "") -> subprocess.CompletedProcess:
        result = self.call(self.node, *shlex.split(line), text=text, environment={"NESOI_TOKEN": self.secrets[client]})
        self.assertEqual(result.returncode, code, f"{line}: {result.stdout}{result.stderr}")
        return result

    def start_as(self, client: str, line: str, node=None):
        return self.start_client(node or self.node, *shlex.split(line),
                                 environment={"NESOI_TOKEN": self.secrets[client], "XDG_CACHE_HOME": str(self.folder)})

    def create(self, name: str, options: str) -> str:
        """Returns the messages."""
        result = self.run_as("admin", f"token create {name} {options}")
        self.secrets[name] = result.stdout.strip()
        return result.stderr

    def stored(self, collection: str) -> dict:
        return {name: {key: value for key, value in document.items() if key not in ("name", "updated_at")}
                for name, document in self.node.get(collection).items()}


@needs("long")
class Presets(RoleTest):
    def rules(self, options: str) -> str:
        token = json.loads(self.run_as("admin", f"token create a --dry-run --preset {options}").stdout)
        return " ".join(f"{path}={right}" for path, right in sorted(token["allow"].items()))

    def test_released_presets_keep_their_permissions(self):
        self.run_as("admin", "secret put db", text="one")
        self.node.put("/app/a", {"config": "nesoi-secret(db)"})
        self.assertEqual({options: self.rules(options) for options in RELEASED}, RELEASED)

    def test_the_roles_suffice_under_the_production_preset(self):
        for host in self.node.alive_hosts():
            self.ask("admin", 204, "DELETE", f"/srv/shop/{host}")
        for name in "alice", "bob":
            self.create(name, "--preset oncall")
        self.create("job", "--preset ci --app shop --srv shop")
        git, file = self.folder / "git", self.folder / "shop.yaml"
        git.mkdir()
        self.run_as("alice", "secret put db", text="first")
        (git / "shop.yaml").write_text("password: nesoi-secret(db)\n")
        self.run_as("job", f"apply {git}")
        self.create("web1", "--preset instance --app shop --srv shop/web1 --with-secrets")
        self.run_as("admin", f"{PRODUCTION} --covers /app/shop* --emergency-by alice --min-bake 0")
        self.start_as("web1", f"run --app shop={file} --srv shop/web1 --drain 0 --on-change restart -- sleep 3600")

        def await_delivery(text: str) -> None:
            eventually(f"the instance has {text}", lambda: file.exists() and text in file.read_text())
            self.await_record("/srv/shop/web1", using={"/app/shop": self.node.get("/app/shop")["updated_at"]})

        await_delivery("first")
        self.run_as("alice", "secret put mail", text="value")
        (git / "shop.yaml").write_text("password: nesoi-secret(db)\nmail: nesoi-secret(mail)\n")
        advice = self.run_as("job", f"diff {git}", 1).stderr
        self.assertEqual(re.findall(r"--allow (.*)", advice), ["/secrets/mail=read"])
        (git / "shop.yaml").write_text("password: nesoi-secret(db)\npool: 2\n")
        job = self.start_as("job", f"apply {git} --rollout --bake 0")
        self.await_record(PROPOSAL, state="waiting")
        self.run_as("alice", "approve /app/shop --yes")
        self.assertEqual(job.exit_code(), 0, job.output())
        await_delivery("pool: 2")

        pins = self.node.get("/app/shop")["nesoi_secrets"]
        self.run_as("alice", "secret rotate db --bake 0 --no-wait", text="second")
        self.run_as("alice", "approve /app/shop --yes", 1)
        self.run_as("bob", "approve /app/shop --yes")
        eventually("the pin has moved", lambda: self.node.get("/app/shop")["nesoi_secrets"] != pins)
        await_delivery("second")
        self.await_record("/app/shop/rollout", state="promoted")
        self.run_as("alice", "secret rotate db --bake 0 --urgent --reason leaked", text="third")
        await_delivery("third")

        emergency = "set /app/shop pool=3 --emergency --reason overload"
        self.assertIn("in an emergency", self.run_as("bob", emergency, 1).stderr)
        self.run_as("alice", emergency)
        await_delivery("pool: 3")
        self.run_as("alice", "acknowledge /app/shop")
        self.assertEqual(self.run_as("alice", "status").stderr, "")

    def test_oncall_sees_the_whole_status_and_gains_no_permissions(self):
        self.create("alice", "--preset oncall")
        self.create("brief", "--preset reader --expires 1s")
        self.run_as("alice", "secret put db", text="one")
        self.run_as("admin", f"{PRODUCTION} --covers /app/shop* --emergency-by alice")
        host = f"/srv/shop/{self.node.alive_hosts()[0]}"
        self.run_as("alice", f"disable {host}")
        eventually("both see the same", lambda: self.ask("alice", 200, "GET", "/status").json()
                   == self.node.get("/status") | {"complete": True})
        self.run_as("alice", f"enable {host}")
        for line in ("secret get db", "token set alice --allow /secrets=read", "token create b --preset oncall",
                     "token rotate ci", "token revoke ci", "policy set prod --approvals 0", "policy delete prod",
                     "policy set narrow --covers /app/shop"):
            self.assertRegex(self.run_as("alice", line, 1).stderr, "permission|administrator")
        self.ask("alice", 403, "POST", "/restore", b"")

    def test_prometheus_gets_metrics_and_targets(self):
        for service in "shop", "db":
            self.node.put(f"/srv/{service}/one", {"endpoints": {"metrics": "127.0.0.1:9"}})
        for name, options, count in ("all", "", 2), ("some", "--srv db", 1):
            self.create(name, f"--preset prometheus {options}")
            self.ask(name, 200, "GET", "/metrics")
            self.assertEqual(len(self.ask(name, 200, "GET", "/discovery/prometheus").json()), count)
            self.ask(name, 403, "GET", "/app/shop")
            self.ask(name, 403, "DELETE", "/srv/db/one")

    def test_an_instance_gets_only_the_present_secrets(self):
        for name in "db", "db2", "mail", "patched", "text":
            self.run_as("admin", f"secret put {name}", text="value")
        self.node.put("/app/a", {"config": {"url": "nesoi-secret(db|url)"},
                                 "for": {"canary": {"key": "nesoi-secret(patched)"}}})
        self.ask("admin", 201, "PUT", "/app/b?pin=text:none",
                 {"name": "b", "config": "nesoi-secret(db) nesoi-secret(mail) nesoi-secret(text)"})
        self.assertIn("adds db, patched, mail.", self.create("web", "--preset instance --app a --app b --with-secrets"))
        self.node.put("/app/a", {"config": "nesoi-secret(db2)"})
        for name, code in {"db": 0, "mail": 0, "patched": 0, "db2": 1, "text": 1}.items():
            self.run_as("web", f"secret get {name}", code)
        self.assertEqual(self.rules("instance --app b --with-secrets --allow /secrets/db=none"),
                         "/app/b=read /app/b/web-hooks=none /secrets/db=none /secrets/mail=read")
        self.assertIn("adds no secret", self.create("plain", "--preset instance --app shop --with-secrets"))
        refused = self.run_as("admin", "token create early --preset instance --app c --with-secrets", 1)
        self.assertIn("store the application first", refused.stderr)
        self.assertNotIn("early", self.stored("/tokens"))

    def test_the_production_preset_can_be_repeated_and_only_options_weaken_it(self):
        first = self.run_as("admin", f"{PRODUCTION} --covers /app/shop*")
        self.assertEqual(first.stdout, "created /policies/prod\ncreated /policies/prod-floor\n")
        self.assertIn("--emergency-by", first.stderr)
        self.assertEqual(self.stored("/policies"), {"prod": RULES, "prod-floor": FLOOR})
        self.run_as("admin", f"{PRODUCTION} --approvals 2 --min-bake 5m --floor 100% --emergency-by oncall")
        again = self.run_as("admin", PRODUCTION)
        self.assertEqual((again.stdout, again.stderr), ("Nothing differs.\n", ""))
        weaker = self.run_as("admin", f"{PRODUCTION} --approvals '' --min-bake 9 --no-auto-revert --floor 9% --json")
        self.assertEqual(json.loads(weaker.stdout)["min_bake"], 9)
        self.assertRegex(weaker.stderr, "(?s)approval.*floor")
        self.run_as("admin", f"{PRODUCTION} --covers /app/shop --emergency-by ''")
        self.assertEqual(self.stored("/policies"),
                         {"prod": RULES | {"covers": "/app/shop"}, "prod-floor": FLOOR | {"covers": "/srv/shop"}})

    def test_the_production_preset_respects_other_policies(self):
        self.node.put("/policies/prod-floor", {"covers": "/app/floor"})
        for options, advice in (("", "add --covers"), ("--preset staging", "is production"),
                                ("--covers /app/shop* --floor 5", "such as 50%"), ("--covers /app/shop*", "is taken")):
            self.assertIn(advice, self.run_as("admin", f"{PRODUCTION} {options}", 2).stderr)
        self.assertEqual(list(self.stored("/policies")), ["prod-floor"])
        self.run_as("admin", f"{PRODUCTION} --covers /app/shop* --floor ''")
        self.run_as("admin", "policy set keep --preset production --covers /srv/shop* --floor 20%")
        self.run_as("admin", PRODUCTION)
        self.assertEqual(self.stored("/policies"),
                         {"keep": FLOOR, "prod": RULES, "prod-floor": {"covers": "/app/floor"}})

    def test_the_file_of_a_policy_can_have_lists_for_its_waves(self):
        start = "name: prod\ncovers: /app/shop\n"
        self.run_as("admin", "put /policies/prod", text=start + "waves: [eu, us]\nwave_steps: [1, 100%]")
        for wrong in "[]", "[eu, null]", "[eu, [us]]":
            self.assertIn("waves", self.run_as("admin", "put /policies/prod", 1, f"{start}waves: {wrong}").stderr)
        policy = self.node.get("/policies/prod")
        self.assertEqual((policy["waves"], policy["wave_steps"]), ("eu,us", "1,100%"))

    def test_a_preset_below_stricter_policies_names_what_is_lost(self):
        self.run_as("admin", "policy set all --preset production --covers /app/* --approvals 2 --floor 80%")
        self.assertRegex(self.run_as("admin", f"{PRODUCTION} --covers /app/shop*").stderr, "(?s)approval.*80%")


class TokenRules(RoleTest):
    @needs("openssl")
    def test_secrets_and_other_fields_stay(self):
        self.create("web", "--allow /app/shop=read --expires 90d --quota 1M")
        self.secrets["rotated"] = self.run_as("admin", "token rotate web").stdout.strip()
        self.add_people("sso", "ada")
        expected = self.stored("/tokens")
        for name in "web", "sso":
            result = self.run_as("admin", f"token set {name} --allow /srv=read --remove /app/shop")
            self.assertRegex(result.stdout, rf"(?s)/srv.*replaced /tokens/{name}\n\Z")
            expected[name]["allow"] = {"/srv": "read"}
        self.assertEqual(self.run_as("admin", "token set web --allow /srv=read").stdout, "Nothing differs.\n")
        self.assertEqual(self.stored("/tokens"), expected)
        for client in "web", "rotated", "sso/ada":
            self.ask(client, 200, "GET", "/srv/shop")
            self.ask(client, 403, "GET", "/app/shop")

    def test_the_expiry_can_be_changed_and_removed(self):
        before = self.stored("/tokens")["ci"]
        self.run_as("admin", "token set ci --expires 90d")
        self.assertIn("expires", self.node.get("/tokens/ci"))
        self.run_as("admin", "token set ci --expires 2099-01-01")
        for wrong in "2001-01-01", "soon", "''":
            self.run_as("admin", f"token set ci --expires {wrong}", 2)
        self.assertIn("2099-01-01", self.node.get("/tokens/ci")["expires"])
        self.run_as("admin", "token set ci --expires never")
        self.assertEqual(self.stored("/tokens")["ci"], before)
        self.ask("ci", 200, "GET", "/app/shop")

    def test_mistakes_change_nothing(self):
        before = self.node.get("/tokens")
        for line, code, advice in (("set ci", 2, "--allow or --remove"), ("set ci --allow /srv", 2, "/app/shop=read"),
                                   ("set ci --allow /srv=read --remove /app/shpo", 1, "no rule for /app/shpo"),
                                   ("set ci --allow /apps=read", 1, "A path in"),
                                   ("set new --allow /srv=read", 1, "nesoi token create"),
                                   ("set admin --allow /srv=read", 1, "administrator"),
                                   ("create ci --preset reader", 1, "nesoi token set ci")):
            self.assertIn(advice, self.run_as("admin", f"token {line}", code).stderr)
        self.assertEqual(self.node.get("/tokens"), before)

    def test_a_revoked_token_stays_revoked(self):
        other = self.start_with_key()
        self.ask("admin", 200, "POST", "/restore", self.back_up(), node=other)
        self.ask("admin", 204, "DELETE", "/tokens/ci")
        other.put("/tokens/ci", {"allow": {"/app": "read"}})
        other.kill()
        other.start(options=["--seed", f"127.0.0.1:{self.node.port}"])
        self.await_record("/tokens/ci", revoked=True)
        self.assertIn("is revoked", self.run_as("admin", "token set ci --allow /srv=read", 1).stderr)

    def test_concurrent_changes_all_count(self):
        clients = {f"/app/a{number}": self.start_as("admin", f"token set ci --allow /app/a{number}=read", node)
                   for number, node in enumerate(self.grow_cluster() * 2)}
        for client in clients.values():
            self.assertEqual(client.exit_code(), 0, client.output())
        self.await_record("/tokens/ci", allow={"/app/shop": "write"} | dict.fromkeys(clients, "read"))
        self.ask("ci", 200, "GET", "/app/shop")

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The cluster follows its instances back, or lets them try a refused version again."""

from support.client.deliveredfolders import tree
from support.needs import needs
from support.patience import eventually
from support.policies import EMERGENCY, PROPOSAL, PolicyTest
from support.processes import Client
from support.rollouts import NEW, OLD, ROLLOUT_LIMIT

HOSTS = "web1", "web2", "web3"

# It exits as soon as there is a file with the name of its password.
PROGRAM = 'cd "$0"; echo "$SHOP_PASSWORD" >>"$1.starts"; until [ -e "$SHOP_PASSWORD" ]; do sleep 0.1; done; exit 3'


@needs("long")
class Reverts(PolicyTest):
    def start_with_key(self, *options):
        if not (self.folder / "secrets.key").exists():
            self.run_nesoid("--new-secrets-key", self.folder / "secrets.key")
        return super().start_with_key("--secrets-key-file", self.folder / "secrets.key", *options)

    def nesoi_as(self, client: str, *arguments: object, text: str = "") -> str:
        result = self.call(self.node, *arguments, text=text, environment={"NESOI_TOKEN": self.secrets[client]})
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout + result.stderr

    def write(self, name: str, config: object) -> str:
        status = 200 if name in self.node.get("/app") else 201
        answer = self.ask("admin", status, "PUT", f"/app/{name}", {"name": name, "config": config}, EMERGENCY)
        return answer.json()["updated_at"]

    def report(self, host: str, **versions: tuple[str, str]) -> None:
        """versions: for each application, the one that the host runs and the one that it has refused."""
        self.register(self.node, f"/srv/{host}", "", using={f"/app/{name}": two[0] for name, two in versions.items()},
                      refused={f"/app/{name}": {"version": two[1], "cause": "exit"} for name, two in versions.items()})

    def await_entries(self, kind: str, key: str, expected: dict[str, object]) -> None:
        eventually(f"{kind} is {expected}", lambda: expected == {
            entry["path"].removeprefix("/app/"): entry["details"][key]
            for entry in self.node.get("/status")["entries"] if entry["type"] == kind})

    def await_reverted(self, *names: str) -> None:
        self.await_entries("version-reverted", "by", dict.fromkeys(names, "nesoi"))

    def start_instance(self, host: str) -> Client:
        return self.start_client(
            self.node, "run", "--app", "shop", "--env", "SHOP_", "--srv", f"shop/{host}", "--drain", 0,
            "--on-change", "restart", "--fallback", "1h", "--", "sh", "-c", PROGRAM, self.folder, host,
            environment={"NESOI_TOKEN": self.secrets["web"], "XDG_CACHE_HOME": str(self.folder / host)})

    def start_fleet(self) -> list[Client]:
        """Its password is "good"."""
        for host in self.node.alive_hosts():
            self.ask("admin", 204, "DELETE", f"/srv/shop/{host}")
        self.add_token("web", {"/app": "read", "/secrets": "read", "/srv": "write"})
        self.nesoi_as("admin", "secret", "put", "db", text="good")
        self.git = self.folder / "git"
        self.git.mkdir()
        (self.git / "shop.yaml").write_text("password: nesoi-secret(db)\n")
        self.nesoi_as("admin", "apply", self.git)
        instances = [self.start_instance(host) for host in HOSTS]
        self.await_starts(HOSTS, "good")
        return instances

    def await_starts(self, hosts: tuple[str, ...], *passwords: str) -> None:
        """Waits until these hosts have had these passwords, and run the stored version."""
        for host in hosts:
            self.await_record(f"/srv/shop/{host}", using={"/app/shop": self.node.get("/app/shop")["updated_at"]})
            file = self.folder / f"{host}.starts"
            eventually(f"{host} has had {passwords}",
                       lambda: file.exists() and file.read_text().split() == list(passwords), ROLLOUT_LIMIT)

    def test_the_patch_of_another_instance_does_not_bring_a_refused_file_back(self):
        self.start_fleet()
        (self.folder / "bad").touch()
        self.nesoi_as("admin", "set", "/app/shop", "--for", "web1", "password=bad")
        self.await_entries("version-refused", "count", {"shop": 1})
        self.nesoi_as("admin", "set", "/app/shop", "--for", "web2", "password=other", "--rollout", "--bake", 0)
        self.await_starts(("web2",), "good", "other")
        self.await_entries("version-refused", "host", {"shop": "/srv/shop/web1"})
        self.assertEqual((self.folder / "web1.starts").read_text().split(), ["good", "bad", "good"])

    def test_a_change_that_crashes_after_its_promotion_is_reverted_with_its_pin(self):
        self.start_fleet()
        self.nesoi_as("admin", "policy", "set", "prod", "--covers", "/app/shop", "--auto-revert")
        self.nesoi_as("admin", "secret", "rotate", "db", "--bake", 3, "--max-unavailable", "100%", text="bad")
        self.await_starts(HOSTS, "good", "bad")
        (self.folder / "bad").touch()
        self.await_reverted("shop")
        self.start_instance("web4")
        self.await_starts(("web4",), "good")
        self.await_starts(HOSTS[:1], "good", "bad", "good", "bad", "good")
        self.await_starts(HOSTS[1:], "good", "bad", "good")
        self.assertRegex(self.nesoi_as("dev", "history", "/app/shop"),
                         r"automatic revert.*3 of 3 instances have refused the version .* by admin \(cause: exit\)")
        reverted_at = self.node.get("/app/shop/history")[0]["reverted_at"].partition(".")[0]
        self.assertRegex(self.nesoi_as("dev", "history", "/app/shop"), f"{reverted_at}.*automatic revert")
        self.assertIn("1 unchanged", self.nesoi_as("admin", "apply", self.git))
        undo = self.call(self.node, "undo", "/app/shop", "--rollout", environment={"NESOI_TOKEN": self.secrets["dev"]})
        self.assertIn("already been reverted", undo.stderr)
        self.nesoi_as("dev", "acknowledge", "/app/shop")
        self.assertEqual(self.node.get("/status?path=/app")["entries"], [])

    def test_all_files_of_a_folder_are_reverted(self):
        def await_good_files() -> None:
            stored = self.node.get(path)
            self.assertEqual((stored["config"], stored["config_file"]), (good, {"nesoi_folder": 1}))
            for host in HOSTS:
                self.await_record(f"/srv/files/{host}", using={path: stored["updated_at"]})
                self.assertEqual(tree(self.folder / host), good)

        path, good = "/app/shop_files", {"a.conf": "1", "old/b.conf": "1"}
        self.add_token("web", {"/app": "read", "/srv": "write"})
        self.ask("admin", 201, "PUT", f"{path}/config?format=folder", good, EMERGENCY)
        self.protect(auto_revert=True)
        for host in HOSTS:
            self.start_client(
                self.node, "run", "--app", f"shop_files={self.folder / host}/", "--srv", f"files/{host}",
                "--drain", 0, "--on-change", "restart", "--fallback", "1h",
                "--", "sh", "-c", 'test ! -e "$0/crash" && exec sleep 600', self.folder / host,
                environment={"NESOI_TOKEN": self.secrets["web"], "XDG_CACHE_HOME": str(self.folder / f"{host}.cache")})
        await_good_files()
        self.ask("admin", 200, "PUT", f"{path}/config?format=folder", {"a.conf": "2", "crash": ""}, EMERGENCY)
        self.await_reverted("shop_files")
        await_good_files()

    def test_a_crash_after_an_undo_does_not_bring_the_undone_version_back(self):
        instances = self.start_fleet()
        self.nesoi_as("admin", "policy", "set", "prod", "--covers", "/app/shop", "--auto-revert")
        self.write("shop", {"password": "wrong"})
        self.await_starts(HOSTS, "good", "wrong")
        self.nesoi_as("admin", "undo", "/app/shop", "--emergency", "--reason", "A mistake")
        self.await_starts(HOSTS, "good", "wrong", "good")
        stored = self.node.get("/app/shop")
        (self.folder / "good").touch()
        self.assertEqual([instance.exit_code() for instance in instances], [3, 3, 3])
        (self.folder / "good").unlink()
        for host in HOSTS:
            self.start_instance(host)
        self.await_starts(HOSTS, "good", "wrong", "good", "good")
        self.assertEqual(self.node.get("/app/shop"), stored)

    def test_a_refused_version_can_be_tried_again_under_a_policy(self):
        self.start_fleet()
        self.protect()
        file, starts = self.git / "shop.yaml", ["good"]
        for password, command in (("one", ["rollout", "/app/shop", file]), ("two", ["apply", self.git, "--rollout"])):
            file.write_text(f"password: {password}\n")
            (self.folder / password).touch()
            self.nesoi_as("admin", "apply", self.git, "--emergency", "--reason", "why not")
            self.await_entries("version-refused", "count", {"shop": 3})
            (self.folder / password).unlink()
            self.assertIn("--retry", self.nesoi_as("ci", *command))
            self.nesoi_as("ci", *command, "--retry", "--bake", 0, "--max-unavailable", "100%")
            starts += [password, starts[-1], password]
            self.await_starts(HOSTS, *starts)
            self.assertRegex(self.nesoi_as("ci", *command, "--retry"), "Nothing differs|1 unchanged")
        self.assertEqual(self.node.get("/status?path=/app")["entries"], [])

    def test_a_retry_begins_with_an_instance_that_has_refused_the_version(self):
        version = self.ask("ci", 200, "PUT", "/app/shop/config", NEW).json()["updated_at"]
        for host in HOSTS:
            self.register(self.node, f"/srv/shop/{host}", version)
        self.report("shop/web4", shop=(self.base, version))
        self.assertEqual(self.start(self.node, "?retry=true")["steps"][0], ["/srv/shop/web4"])

    def test_a_new_leader_reverts_what_most_instances_have_refused_and_only_once(self):
        nodes = self.grow_cluster()
        half, most = ((self.write(name, 1), self.write(name, 2)) for name in ("shop_half", "shop_most"))
        self.report("a/1", shop_half=half)
        self.report("a/2", shop_half=(half[1], ""))
        self.report("b/1", shop_most=most, shop_half=half)  # Too few have refused both to tie them together.
        self.report("b/2", shop_most=most, shop_half=(half[1], ""))
        self.report("b/3", shop_most=(most[1], ""))
        self.add_token("blind", {"/srv": "write"})
        self.ask("blind", 201, "PUT", "/srv/a/3", self.node.get("/srv/a/1") | {"name": "3"})
        self.protect(auto_revert=True)
        for node in nodes:
            self.await_record("/policies/prod", node)
        leader = self.await_leader(nodes)
        leader.kill()
        self.node = next(node for node in nodes if node is not leader)
        self.await_reverted("shop_most")
        for host in "b/1", "b/2", "b/3":
            self.report(host, shop_most=(most[1], self.node.get("/app/shop_most")["updated_at"]))
        self.await_entries("revert-blocked", "obstacle", {"shop_most": "revert"})
        self.assertEqual([self.node.get(f"/app/{name}")["config"] for name in ("shop_half", "shop_most")], [2, 1])

    def test_a_password_that_was_reverted_after_an_emergency_is_not_pinned_again(self):
        self.start_fleet()
        self.protect(auto_revert=True)
        emergency = "--emergency", "--reason", "leak"
        (self.folder / "bad").touch()
        self.nesoi_as("admin", "secret", "rotate", "db", *emergency, text="bad")
        self.await_reverted("shop")
        for number in range(2):
            (self.git / "shop.yaml").write_text(f"password: nesoi-secret(db) # {number}\n")
            self.assertIn("keeps its pin", self.nesoi_as("admin", "apply", self.git, *emergency))
        self.await_starts(HOSTS, "good", "bad", "good")

    def test_one_verification_does_not_outvote_instances_that_are_restarting(self):
        self.protect(auto_revert=True)
        refusal = {"/app/shop": {"version": self.write("shop", 2), "cause": "verify"}}
        for host in HOSTS:
            self.ask("admin", 204, "DELETE", f"/srv/shop/{host}")
        self.register(self.node, "/srv/shop/web4", self.base, refused=refusal)
        self.report("later/a", shop_later=(self.write("shop_later", 1), self.write("shop_later", 2)))
        self.await_reverted("shop_later")
        self.assertEqual(self.node.get("/app/shop")["config"], 2)
        for host in HOSTS[:2]:
            self.register(self.node, f"/srv/shop/{host}", self.base, refused=refusal)
        self.await_reverted("shop", "shop_later")

    def test_a_reference_with_an_encoding_gets_its_mark_back(self):
        self.ask("admin", 201, "PUT", "/secrets/db", b"old")
        self.report("url/a", shop_url=(self.write("shop_url", "nesoi-secret(db|url)"), self.write("shop_url", 2)))
        self.ask("admin", 200, "PATCH", "/srv/url/a", {"nesoi_secrets": 1, "nesoi_encodings": 1})
        self.protect(auto_revert=True)
        self.await_reverted("shop_url")
        self.assertEqual(self.node.get("/app/shop_url")["nesoi_secrets"]["db|url"], "resolved")

    def test_an_emergency_does_not_pin_a_password_that_was_reverted_with_an_edit(self):
        def rotate(number: int) -> dict:
            document = {"name": "shop_db", "config": ["nesoi-secret(db)", number]}
            return self.ask("admin", 200, "PUT", "/app/shop_db?pin=latest", document, EMERGENCY).json()

        good = self.ask("admin", 201, "PUT", "/secrets/db", b"good").json()["version"]
        first = self.write("shop_db", "nesoi-secret(db)")
        self.ask("admin", 201, "PUT", "/secrets/db", b"bad")
        self.report("db/a", shop_db=(first, rotate(1)["updated_at"]))
        self.ask("admin", 200, "PATCH", "/srv/db/a", {"nesoi_secrets": 1})
        self.protect(auto_revert=True)
        self.await_reverted("shop_db")
        self.assertEqual(rotate(2)["nesoi_secrets"], {"db": good})

    def test_a_gap_in_the_history_prevents_it(self):
        self.node = self.start_with_key("--history-size", 0)
        self.report("shop/web1", shop=(self.write("shop", 1), self.write("shop", 2)))
        eventually("the first version is gone", lambda: len(self.node.get("/app/shop/history")) == 1)
        self.protect(auto_revert=True)
        self.await_entries("revert-blocked", "obstacle", {"shop": "history"})

    def test_the_status_names_each_obstacle_until_it_is_gone(self):
        pin = self.ask("admin", 201, "PUT", "/secrets/db", b"old").json()["version"]
        firsts = {"shop_schema": "text", "shop_pair": 1, "shop_secret": "nesoi-secret(db)", "shop_twice": 1,
                  "shop_mail": 1, "mail": 1}
        versions = {name: (self.write(name, {"v": v}), self.write(name, {"v": 2})) for name, v in firsts.items()}
        versions["shop_twice"] = versions["shop_twice"][0], self.write("shop_twice", 3)
        self.ask("admin", 201, "PUT", "/app/shop_schema/schema", {"properties": {"v": {"type": "integer"}}})
        self.nesoi_as("admin", "secret", "destroy", "db", pin)
        self.protect(approvals=1)
        refused = self.ask("admin", 200, "PUT", "/app/shop/config", b"pool: 0\n", EMERGENCY).json()["updated_at"]
        proposal = self.propose()
        for host in HOSTS:
            self.report(f"shop/{host}", shop=(self.base, refused))
        for names in ["shop_schema", "shop_pair"], ["shop_mail", "mail"], ["shop_secret"], ["shop_twice"]:
            self.report(f"other/{names[0]}", **{name: versions[name] for name in names})
        self.protect(approvals=1, auto_revert=True)

        lasting = {"shop_secret": "secret", "shop_twice": "other-version", "shop_mail": "other-application"}
        self.await_entries("revert-blocked", "obstacle",
                           lasting | {"shop": "change", "shop_schema": "schema", "shop_pair": "other-application"})
        self.await_record(PROPOSAL, state="waiting")
        self.reject("dev", proposal)
        self.ask("admin", 204, "DELETE", "/app/shop_schema/schema")
        self.await_reverted("shop", "shop_schema", "shop_pair")
        self.await_entries("revert-blocked", "obstacle", lasting)
        self.assertEqual(self.file(self.node), OLD)
        proposal = self.propose(file=b"pool: 0\n")
        self.assertIn("repeats one that was reverted",
                      self.nesoi_as("dev", "approve", "/app/shop", "--yes", "--proposal", proposal))

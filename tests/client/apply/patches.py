# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The patches in `for`: in each format, in rollouts, and as files such as shop@eu.yaml."""

import json
import re
import subprocess

from support.client.changes import SCHEMA, SHOP, ChangeTest, application
from support.client.policies import EMERGENCY, PolicyTest
from support.client.rollouts import NEVER, NEW, OLD
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT


class PatchTest(ChangeTest):
    def write(self, name: str, files: dict[str, str]):
        folder = self.folder / name
        folder.mkdir(exist_ok=True)
        for file, text in files.items():
            (folder / file).write_text(text)
        return folder

    def file_for(self, label: str) -> str:
        return self.expect(0, "get", SHOP, "--label", label).stdout

    def patches(self) -> dict | None:
        return self.node.get(SHOP).get("for")


@needs("long")
class PatchedFormats(PatchTest):
    def test_each_format_keeps_its_comments(self):
        for format_name, text, key in (("yaml", "# c\npool:\n  max: 20  # d\n", "pool.max"),
                                       ("yaml", "max: 20\n---\n# c\nmax: 7\n", "max"),
                                       ("toml", "[pool] # c\nmax = 20\n", "pool.max"),
                                       ("properties", "# c\npool.max : 20\n", "pool.max"),
                                       ("env", "# c\nexport MAX='20'\n", "MAX"),
                                       ("ini", "; c\n[pool]\nmax = 20\n", "pool.max")):
            self.node.put(SHOP, application(format_name, text))
            self.assertRegex(self.expect(0, "set", SHOP, "--for", "eu", f"{key}=50").stdout,
                             f'^for eu: {key}: "?20"? → "?50"?\nreplaced')
            self.assertEqual((self.file_for("eu"), self.file_for("us")), (text.replace("20", "50"), text))
            self.assertIn("for eu: the patch is removed", self.expect(0, "set", SHOP, "--for", "eu", "--reset").stdout)
            self.assertIsNone(self.patches())

    def test_removed_keys_stay_removed(self):
        self.node.put(SHOP, application("yaml", "a: 1\npool:\n  max: 20\n"))
        for assignment in "pool=null", "pool.min=2", "a=1":
            output = self.expect(0, "set", SHOP, "--for", "eu", assignment).stdout
        self.assertIn("for eu: a stays as it is", output)
        self.assertEqual(self.patches(), {"eu": {"a": 1, "pool": {"max": None, "min": 2}}})

    def test_a_patch_that_does_not_fit_is_refused(self):
        for format_name, text, patch in (("env", "A=1", {"A": [1]}), ("properties", "a.b=1", {"a": {"b": 2}}),
                                         ("yaml", "a: 1", 2), ("yaml", "- a: 1", {"a": 2}),
                                         ("yaml", "a: &x 1\nb: *x", {"a": 2}), ("yaml", "a: {b: 1}", {"a.b": 2})):
            status, body = self.node.request("PUT", SHOP, application(format_name, text, eu=patch))
            self.assertEqual((status, json.loads(body).get("pointer")), (400, "/for/eu"), text)
        many = {f"site{i}": {} for i in range(400)}
        self.assertEqual(self.node.request("PUT", SHOP, application("env", "#" * 50_000, **many))[0], 413)
        self.node.put(SHOP, application("yaml", "a: 1", eu={"a": [1]}))
        self.assertIn("patch for eu", self.expect(1, "put", f"{SHOP}/config", "--format", "env", text="a=1").stderr)

    def test_the_schema_checks_and_masks_what_instances_get(self):
        rules = {"max": {"maximum": 100}, "zip": {"type": "string"}, "hidden": {"writeOnly": True}}
        self.node.request("PUT", SCHEMA, {"type": "object", "properties": rules})
        self.node.put(SHOP, application("env", "max=1", eu={"zip": 12345}))
        self.node.put(SHOP, application("yaml", "hidden: hunter1\n---\nmax: 2\n"))
        self.assertIn("(for eu)", self.expect(1, "set", SHOP, "--for", "eu", "max=101").stderr)
        output = self.expect(0, "set", SHOP, "--for", "eu", "hidden=hunter2", "password=hunter3").stdout
        self.assertNotIn("hunter", output)

    def test_a_patch_can_have_a_secret(self):
        subprocess.run([self.nesoid, "--new-secrets-key", self.folder / "secrets"], check=True, capture_output=True)
        self.node = self.start_keyed_node()
        self.node.kill()
        self.node.start(options=["--secrets-key-file", str(self.folder / "secrets")])
        token = {"environment": {"NESOI_TOKEN": self.node.token}}
        self.node.put(SHOP, application("yaml", "db: none # c\n"))
        self.expect(0, "secret", "put", "db", text="hunter2", **token)
        file = self.folder / "live.yml"
        self.start_client(self.node, "run", "--app", f"shop={file}", "--srv", "shop/eu", *self.program(), **token)
        eventually("the instance runs", lambda: b"using" in self.node.request("GET", "/srv/shop/eu")[1], LIMIT)
        self.expect(0, "set", SHOP, "--for", "eu", "db=nesoi-secret(db)", "--rollout", "--bake", 0, **token)
        self.assertRegex(file.read_text(), "db: .?hunter2.? # c")
        self.expect(0, "secret", "rotate", "db", "--bake", 0, text="hunter3", **token)
        self.assertIn("hunter3", file.read_text())

        folder = self.write("git", {"mail.env": "", "mail@eu.env": "A=$USER:nesoi-secret(db)"})
        self.assertIn("cannot be written into the patch for eu", self.expect(1, "apply", folder, **token).stderr)
        self.expect(0, "apply", self.write("git", {"mail@eu.env": "A=${USER}:nesoi-secret(db)"}), **token)

    def test_only_the_patched_instance_restarts_and_it_refuses_a_bad_combination(self):
        self.node.put(SHOP, application("yaml", "max: 20 # c\n"))
        for host in "eu1", "us1":
            self.start_client(self.node, "run", "--app", f"shop={self.folder / host}", "--srv", f"shop/{host}",
                              "--label", host[:2], "--on-change", "restart", *self.program())
        eventually("both run", lambda: self.node.request("GET", "/srv/shop")[1].count(b'"using"') == 2, LIMIT)
        self.await_event("started", 2)
        self.expect(0, "set", SHOP, "--for", "eu", "a.b=1", "--rollout", "--bake", 0)
        version = self.node.get(SHOP)["updated_at"]
        eventually("us1 has the version", lambda: self.node.get("/srv/shop/us1")["using"][SHOP] == version, LIMIT)
        self.await_event("started", 3)

        clash = "set", SHOP, "--for", "eu1", '"a.b"=2'
        result = self.expect(1, *clash, "--rollout", "--bake", 0)
        self.assertIn("its patches cannot be applied together", result.stdout + result.stderr)
        self.expect(0, *clash)
        eventually("the status has it", lambda: "version-refused" in str(self.node.get("/status")), LIMIT)
        self.assertEqual(self.node.get("/srv/shop/eu1")["refused"][SHOP]["cause"], "patch")
        self.assertEqual((self.folder / "eu1").read_text(), "max: 20 # c\na:\n  b: 1\n")
        self.assertEqual(len(self.all_events("started")), 3)


@needs("long")
class PatchRollouts(PolicyTest):
    START = "--rollout", "--no-wait", "--bake", 0, "--timeout", NEVER

    def setUp(self):
        super().setUp()
        self.register()

    def register(self, version: str | None = None) -> None:
        for site in "eu", "us":
            self.report(f"{site}1", version=version, labels=[site], nesoi_sites=1)

    def finish(self) -> list[str]:
        """Lets the rollout succeed, and returns the hosts that have taken part."""
        self.register(self.await_state("running"))
        eventually("it is promoted", lambda: self.rollout()["state"] == "promoted", LIMIT)
        self.register(self.node.get(SHOP)["updated_at"])
        return [host.rpartition("/")[2] for step in self.rollout()["steps"] for host in step]

    def apply(self, code: int, file: bytes, *options: object, **maxima: int) -> str:
        folder = self.folder / "git"
        folder.mkdir(exist_ok=True)
        (folder / "shop.yaml").write_bytes(file)
        for label, maximum in maxima.items():
            (folder / f"shop@{label}.yaml").write_text(f"pool: {{max: {maximum}}}")
        return self.run_as("ci", code, "apply", folder, *self.START, *options).stderr

    def test_a_patch_is_approved_tried_and_undone(self):
        self.protect("--approvals", 1)
        change = "set", SHOP, "--for", "eu", "pool.max=50"
        self.assertIn("--rollout", self.run_as("ci", 1, *change).stderr)
        for command, line in (change, "20 → 50"), (("undo", SHOP), "50 → 20"):
            self.run_as("ci", 0, *command, *self.START)
            self.assertIn(f"for eu: pool.max: {line}", self.run_as("bob", 0, "rollout", SHOP, "--no-wait").stdout)
            self.run_as("bob", 0, "approve", SHOP, "--yes", "--proposal", self.proposal()["id"])
            self.assertEqual(self.finish(), ["eu1"])
        self.assertNotIn("for", self.node.get(SHOP))

    def test_a_spelling_alone_is_approved_tried_and_undone(self):
        folder = self.folder / "git"
        self.apply(0, OLD, eu=644)
        self.finish()
        self.protect("--approvals", 1)
        (folder / "shop@eu.yaml").write_text("pool: {max: 0644}")
        self.assertIn("--rollout", self.run_as("ci", 1, "apply", folder).stderr)
        for command, line in (("apply", folder), "0644 instead of 644"), (("undo", SHOP), "644 instead of 0644"):
            self.run_as("ci", 0, *command, *self.START)
            approval = self.run_as("bob", 0, "approve", SHOP, "--yes", "--proposal", self.proposal()["id"])
            self.assertIn(f"for eu: pool.max is written as {line}", approval.stdout)
            self.assertEqual(self.finish(), ["eu1"])

        (folder / "shop@eu.yaml").unlink()
        self.assertIn("--for eu --reset --rollout", self.run_as("ci", 0, "diff", folder).stderr)

    def test_only_an_equal_change_joins_and_an_emergency_promotes_all_of_it(self):
        self.protect()
        self.apply(0, NEW, eu=50)
        self.assertIn("has already started", self.apply(0, NEW))
        self.assertIn("another change", self.apply(1, NEW, eu=51))
        self.assertIn("another change", self.run_as("ci", 1, "rollout", SHOP, self.file).stderr)
        self.run_as("admin", 0, "rollout", SHOP, "--promote", *EMERGENCY)
        self.await_state("promoted")
        self.assertEqual((self.stored(), self.node.get(SHOP)["for"]), (NEW, {"eu": {"pool": {"max": 50}}}))

    def test_the_instances_whose_file_changes_take_part(self):
        for file, maxima, hosts in ((OLD.replace(b"20", b"30"), {"eu": 20}, ["us1"]),
                                    (OLD.replace(b"20", b"30"), {"us": 30}, ["us1"]),  # Nothing changes for it.
                                    (OLD + b"# new\n", {"eu": 21}, ["us1", "eu1"]),
                                    (OLD + b"# new\n", {"eu": 22}, ["eu1"])):
            self.apply(0, file, "--label", "us", **maxima)
            self.assertEqual(self.finish(), hosts)

    def test_the_same_holds_if_it_takes_too_long_to_patch_each_file(self):
        comment = b"#" * 300_000 + b"\n"
        for file, maxima, hosts in ((OLD, {"eu": 1, "us": 1}, ["eu1", "us1"]),
                                    (OLD.replace(b"20", b"30"), {"eu": 2}, ["eu1"]), (NEW, {"eu": 3}, ["eu1", "us1"])):
            self.apply(0, comment + file, **maxima)
            self.assertEqual(self.finish(), hosts)

    def test_a_patch_without_instances_is_untested_and_the_rest_is_still_tried(self):
        self.protect("--forbid-untested")
        self.assertIn("forbids untested", self.apply(1, OLD, "--allow-untested", eu=50, asia=60))
        self.protect("--allow-untested")
        self.assertRegex(self.apply(1, OLD), "(?s)patch for asia could.*--allow-untested")
        self.assertIn("no instance can try the patch for asia", self.apply(0, OLD, "--allow-untested"))
        self.assertEqual(self.finish(), ["eu1"])
        self.assertTrue(self.node.get(f"{SHOP}/history")[0]["untested"])
        self.assertIn("without a rollout", self.apply(0, OLD, "--allow-untested", asia=61))


class PatchFiles(PatchTest):
    def test_the_patches_of_several_folders_are_combined(self):
        folders = (self.write("base", {"hop.yaml": "a: 1 # c\nb: 1\nc: 1\n", "hop@eu.yaml": "a: 2\nb: null\n"}),
                   self.write("prod", {"hop.yaml": "c: 4", "hop@eu.json": '{"a": 3}'}), "--prefix", "s")
        self.expect(0, "apply", *folders)
        self.assertEqual(self.file_for("eu"), "a: 3 # c\nc: 4\n")
        self.assertEqual(self.expect(0, "diff", *folders, "--print", "hop@eu").stdout, self.file_for("eu"))
        self.expect(0, "diff", *folders)

    def test_a_patch_without_a_file_stays_unless_it_is_pruned(self):
        self.node.put(SHOP, application("yaml", "a: 1", eu={"a": 2}, us={"a": 3}, asia={"a": 4}))
        folder = self.write("git", {"shop.yaml": "a: 5", "shop@asia.yaml": "# none", "shop@us.yam": "a: 3"})
        for options, labels in ((), ["eu", "us"]), (("--prune", "/app"), ["us"]):
            self.expect(0, "apply", folder, *options)
            self.assertEqual(list(self.patches()), labels)

    def test_prune_keeps_the_patches_of_json_until_the_folder_has_one(self):
        self.node.put(SHOP, application("json", "{}", eu={"a": 2}))
        self.expect(0, "diff", self.write("git", {"shop.json": "{}"}), "--prune", "/app")
        self.expect(0, "apply", self.write("git", {"shop@us.json": '{"a": 3}'}), "--prune", "/app")
        self.assertEqual(self.patches(), {"us": {"a": 3}})

    def test_wrong_files_are_named(self):
        for number, (base, name, text) in enumerate((
            ("mail.yaml", "shop@eu.yaml", "a: 1"), ("shop.yaml", "shop@.yaml", "a: 1"), ("shop.txt", "shop@eu.txt", ""),
            ("shop.toml", "shop@eu.yaml", "a: 0644"), ("shop.toml", "shop@eu.yaml", "a: !env A"),
            ("shop.yaml", "shop@eu.yaml", "a:1"), ("shop.yaml", "shop@eu.env", "A=1"),
            ("shop.yaml", "shop@eu.toml", "a = 2027-01-01"), ("shop.yaml", "shop@eu.yaml", "a: !map {b: 1}"),
        )):
            self.assertIn(name, self.expect(2, "diff", self.write(str(number), {base: "", name: text})).stderr)

    def test_usual_values_are_accepted(self):
        self.expect(0, "apply", self.write("git", {
            "shop.yaml": 'a: "x"\nb: x', "shop@eu.yaml": 'a: eu\nb: "off"\nc: 10.0.0.1\nd: http://a:1/\ne: 30s',
            "php.ini": '[s]\na = "Lax"', "php@eu.ini": '[s]\na = "None"\nb = E_ALL'}))
        self.assertIn('a = "None"\nb = E_ALL', self.expect(0, "get", "/app/php", "--label", "eu").stdout)

    def test_the_differences_of_300_sites_are_short(self):
        folder = self.write("git", {"shop.yaml": "a: 1\nb: 1"} | {f"shop@s{i}.yaml": f"a: {i}" for i in range(300)})
        self.expect(0, "apply", folder)
        self.write("git", {"shop.yaml": "a: 2\nb: 2", "shop@s7.yaml": "a: 70"})
        self.assertRegex(self.expect(1, "diff", folder).stdout,
                         r"b: 1 → 2\n  for s0, .* more: a stays as it is\n  for s7: a: 7 → 70\n1 to")

    def test_a_misfit_among_many_patches_is_found(self):
        text = "".join(f"k{i}: {i}\n" for i in range(300)).replace("k50: ", "k50: &x ").replace("k200: 200", "k200: *x")
        patches = {f"s{i}": {f"k{i}": "new"} for i in range(60)}
        status, body = self.node.request("PUT", SHOP, application("yaml", text, **patches))
        self.assertEqual((status, json.loads(body)["pointer"]), (400, "/for/s50"))
        files = {f"shop@{label}.json": json.dumps(patch) for label, patch in patches.items()}
        errors = self.expect(2, "diff", self.write("git", files | {"shop.yaml": text})).stderr
        self.assertEqual(re.findall(r"shop@(\w+)", errors), ["s50"])

    def test_too_many_patches_are_refused_before_any_merge(self):
        misfits = {f"shop@s{i}.json": '{"A": [1]}' for i in range(400)}
        errors = self.expect(1, "apply", self.write("git", misfits | {"shop.env": "#" * 50_000})).stderr
        self.assertIn("at most 16 MiB", errors)
        self.assertNotIn("Cannot write", errors)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The routes for differences and contents show what the client shows."""

import json
import urllib.parse

from support.limitednodes import DATA_LIMIT, LimitedNodeTest
from support.needs import needs
from support.patience import eventually
from support.policies import EMERGENCY, POLICY, PROPOSAL, PolicyTest
from support.processes import Node
from support.rollouts import NEW, OLD, ROLLOUT, SLOW

SHOP = "/app/shop"
DIFFERENCES = f"{SHOP}/differences"
UNKNOWN = "0000000000000001-0000000000000001"
HIDES_POOL = {"properties": {"pool": {"writeOnly": True}}}


def texts_of(report: dict) -> list[str]:
    return [line["text"] for line in report["lines"]]


class DifferenceTest(PolicyTest):
    def start_with_key(self, *options: object) -> Node:
        key = self.folder / "secrets.key"
        if not key.exists():
            self.run_nesoid("--new-secrets-key", key)
        return super().start_with_key("--secrets-key-file", key, *options)

    def nesoi_prints(self, client: str, *arguments: object) -> tuple[list[str], list[str]]:
        """Returns the lines of the standard output and of the log."""
        result = self.call(self.node, *arguments, environment={"NESOI_TOKEN": self.secrets[client]})
        return result.stdout.splitlines(), [line.removeprefix("nesoi: ") for line in result.stderr.splitlines()]

    def store(self, file: bytes | dict, form: str = "yaml", fields: dict | None = None) -> str:
        """Returns the new ETag."""
        return self.ask("admin", 200, "PUT", f"{SHOP}/config?format={form}", file, fields).fields["ETag"]

    def create_folder(self, files: dict[str, str]) -> None:
        for path in SHOP, *(f"/srv/shop/{host}" for host in self.node.get("/srv/shop")):
            self.ask("admin", 204, "DELETE", path)
        self.ask("admin", 201, "PUT", f"{SHOP}/config?format=folder", files)

    def report(self, client: str = "admin", node: Node | None = None, **query: str) -> dict:
        target = f"{DIFFERENCES}?" + urllib.parse.urlencode({key.rstrip("_"): value for key, value in query.items()})
        answer = self.ask(client, 200, "GET", target, node=node)
        self.assertIn("no-store", answer.fields["Cache-Control"])
        return answer.json()

    def preview(self, file: bytes, client: str = "admin") -> dict:
        checked = self.ask(client, 200, "POST", f"{SHOP}/check?format=yaml", file)
        return self.ask(client, 200, "POST", DIFFERENCES, checked.body).json()

    def contents(self, query: str = "", client: str = "admin") -> dict:
        return self.ask(client, 200, "GET", f"{SHOP}/contents{query}").json()

    def last_change(self, client: str = "admin") -> dict:
        """Returns the masked report on the last change. Asserts that both forms have the lines of nesoi history."""
        entry = self.node.get(f"{SHOP}/history")[0]
        reports = []
        for options in [], ["--show-secrets"]:
            printed, _ = self.nesoi_prints(client, "history", SHOP, "--diff", "--limit", 1, *options)
            reports.append(self.report(client, to=entry["etag"], from_=entry["replaces"] or "none",
                                       show_secrets=json.dumps(bool(options))))
            self.assertEqual(texts_of(reports[-1]), [line[2:] for line in printed if line.startswith("  ")])
        self.assertEqual([one["masked"] for one in reports], [reports[0]["lines"] != reports[1]["lines"], False])
        return reports[0]

    def review(self, client: str = "oncall") -> dict:
        """Returns the report on the waiting proposal. Asserts that it has all that nesoi approve prints."""
        printed, logged = self.nesoi_prints(client, "approve", SHOP)
        report = self.report(client, of="proposal")
        self.assertIn(f"--proposal {report['id']}", logged.pop())
        self.assertEqual(texts_of(report), [line for line in printed[1:] if not line.startswith("Options:")])
        self.assertEqual(report["masked"], any("Part of this change is masked" in line for line in logged))
        warnings = [line.removeprefix("Warning: ").replace("Note: the", "The").replace("all values of", "All values of")
                    .replace(" To see them, use --show-secrets.", "") for line in logged if "Part of this" not in line]
        self.assertCountEqual(report["warnings"], warnings)
        return report


class Versions(DifferenceTest):
    def test_values_and_lines_have_their_places(self) -> None:
        self.store(b"pool: 30\nhost: a\n")
        self.assertEqual(self.last_change(), {
            "lines": [{"text": "pool: 20 → 30", "place": "pool", "before": "20", "after": "30"},
                      {"text": 'host: added "a"', "place": "host", "after": '"a"'}],
            "masked": False, "warnings": [], "pins": [], "restore": False})
        self.store(b"pool: 30 # more\nhost: a\n")
        self.assertEqual(self.last_change()["lines"], [{"text": "Only comments or layout differ."}])
        self.store(b"a\nb\n", "text")
        self.last_change()
        self.store("a\n\tc\u202e\x1b\n".encode(), "text")
        self.assertEqual(self.last_change()["lines"], [
            {"text": "line 2: - b", "place": "line 2", "before": "b"},
            {"text": r"line 2: + ?c\u202e\u001b", "place": "line 2", "after": "\t" + r"c\u202e\u001b"}])

    def test_a_changed_secret_is_masked_but_not_hidden(self) -> None:
        self.store(b"password: first-value\n")
        self.store(b"password: second-value\n")
        report = self.last_change()
        self.assertEqual((report["lines"][0]["after"], report["masked"]), ("*** (a secret differs)", True))

    def test_the_lines_of_a_folder_name_their_files(self) -> None:
        self.create_folder({"db.conf": "a\nb\n", "old.yaml": "a: 1\n", "secrets/db": "first-value"})
        self.last_change()
        self.store({"db.conf": "a\nb\nx\n", "new.yaml": "a: 1\n", "secrets/db": "second-value"}, "folder")
        lines = self.last_change()["lines"]
        self.assertIn({"text": "db.conf: line 3: + x", "place": "db.conf: line 3", "after": "x"}, lines)
        self.assertIn({"text": "old.yaml: The file is removed."}, lines)
        self.assertNotIn("-value", json.dumps(lines))

    def test_encodings_and_line_ends_count(self) -> None:
        self.store("pool: 20\r\n".encode("utf-16"))
        self.assertEqual(len(self.last_change()["lines"]), 2)

    def test_earlier_schemas_mask_the_history(self) -> None:
        self.ask("admin", 201, "PUT", f"{SHOP}/schema", HIDES_POOL)
        self.store(NEW)
        self.ask("admin", 204, "DELETE", f"{SHOP}/schema")
        self.assertTrue(self.last_change()["masked"])
        self.assertEqual(texts_of(self.preview(OLD)), ["pool: 30 → 20"])

    def test_a_deleted_application_has_differences(self) -> None:
        self.assertEqual(texts_of(self.last_change()), ["pool: added 20"])
        self.ask("admin", 204, "DELETE", SHOP)
        self.assertEqual(texts_of(self.last_change()), ["pool: removed 20"])
        self.assertEqual(texts_of(self.report(to=self.base_tag)), ["pool: added 20"])
        self.assertEqual(texts_of(self.preview(NEW)), ["pool: added 30"])
        for target in DIFFERENCES, f"{SHOP}/contents":
            self.ask("admin", 404, "GET", target)

    def test_the_pins_bring_back_exactly_the_earlier_version(self) -> None:
        file = b"a: nesoi-secret(db)\nb: nesoi-secret(text)\n"
        for host in self.node.get("/srv/shop"):
            self.register(self.node, f"/srv/shop/{host}", self.base, nesoi_secrets=1)
        first = self.ask("admin", 201, "PUT", "/secrets/db", b"first").json()["version"]
        earlier = self.ask("admin", 200, "PUT", f"{SHOP}/config?format=yaml&pin=text:none", file)
        second = self.ask("admin", 201, "PUT", "/secrets/db", b"second").json()["version"]
        self.ask("admin", 200, "PUT", f"{SHOP}/config?pin=latest", b"a: nesoi-secret(db)\n")
        self.assertIn({"text": f"secret db: {first} → {second}", "place": "secret db", "before": first,
                       "after": second}, self.last_change()["lines"])
        self.assertEqual(self.preview(b"a: nesoi-secret(db)\n")["lines"], [])
        pins = self.report(to=earlier.fields["ETag"])["pins"]
        self.assertEqual(pins, [f"db:{first}", "text:none"])
        self.ask("admin", 200, "PUT", f"{SHOP}?pin=" + "&pin=".join(pins), earlier.body)
        self.assertEqual(self.report(to=earlier.fields["ETag"])["lines"], [])

    def test_ignored_patches_need_restore(self) -> None:
        document = self.node.get(SHOP) | {"for": {"eu": {"pool": 1}}}
        self.assertTrue(self.ask("admin", 200, "POST", DIFFERENCES, document).json()["restore"])
        self.ask("admin", 200, "PUT", f"{SHOP}?restore=true", document)
        self.assertTrue(self.last_change()["restore"])
        self.assertNotIn("patches", self.contents())

    def test_bad_requests_are_refused(self) -> None:
        for query in "of=schema", "of=", "to=previous", "to=none", "from=", "from=1", "show_secrets=yes":
            self.ask("admin", 400, "GET", f"{DIFFERENCES}?{query}")
        for query in f"to={UNKNOWN}", f"from={UNKNOWN}", "of=rollout", "of=proposal", f"of=rollout&to={UNKNOWN}":
            self.assert_problem(self.ask("admin", 404, "GET", f"{DIFFERENCES}?{query}"), "not-found",
                                {"of=rollout": "no-rollout", "of=proposal": "no-proposal"}.get(query))
        for body in b"", b"[", [], {"name": "shop"}, {"name": "bank", "config": 1}, self.node.get(SHOP) | {"config": 1}:
            self.ask("admin", 400, "POST", DIFFERENCES, body)
        self.ask("admin", 400, "GET", f"{SHOP}/contents?show_secrets=1")

    def test_each_part_needs_its_permission(self) -> None:
        self.add_token("stranger", {"/app/bank": "write"})
        self.add_token("limited", {SHOP: "read", ROLLOUT: "none"})
        self.start(self.node)
        for target in DIFFERENCES, f"{SHOP}/contents":
            self.ask("stranger", 403, "GET", target)
        self.ask("stranger", 403, "POST", DIFFERENCES, self.node.get(SHOP))
        for part in "rollout", "proposal":
            self.ask("limited", 403, "GET", f"{DIFFERENCES}?of={part}")
        self.assertEqual(texts_of(self.preview(NEW, "limited")), ["pool: 20 → 30"])
        self.assert_unchanged()


@needs("long")
class OtherNodes(DifferenceTest):
    def test_a_version_comes_from_the_node_that_has_it(self) -> None:
        self.store(NEW)
        other = self.start_with_key("--seed", f"127.0.0.1:{self.node.port}", "--history-size", 0)
        self.await_leader([self.node, other])
        self.await_record(SHOP, other, config={"pool": 30})
        self.assertEqual(texts_of(self.report(node=other, from_=self.base_tag)), ["pool: 20 → 30"])
        self.node.kill()
        self.assert_problem(self.ask("admin", 503, "GET", f"{DIFFERENCES}?from={self.base_tag[1:-1]}", node=other),
                            "incomplete")


@needs("long")
class LittleMemory(LimitedNodeTest):
    def test_small_files_with_too_many_differences_are_refused(self) -> None:
        node = self.start_limited(DATA_LIMIT)
        key = "k" * 100_000
        for name, form, make in (("lines", "text", lambda value: f"{value}\n" * 400_000),
                                 ("keys", "json", lambda value: json.dumps({key: [value] * 20_000})),
                                 ("files", "folder", lambda value: json.dumps({"a.json": json.dumps(
                                     {key: [value] * 20_000})}))):
            target = f"/app/{name}/config?format={form}"
            old = self.send(201, node, "PUT", target, make(0)).fields["ETag"].strip('"')
            self.send(200, node, "PUT", target, make(1))
            self.assertEqual(self.send(503, node, "GET", f"/app/{name}/differences?from={old}").json()["subtype"],
                             "memory")
            self.send(200, node, "GET", f"/app/{name}/contents")


class Proposals(DifferenceTest):
    def test_an_approver_gets_the_warnings_of_the_client(self) -> None:
        self.protect(approvals=2)
        self.ask("admin", 201, "PUT", "/srv/shop/web4/maintenance", {})
        proposal = self.propose(query="?steps=2&bake=1&timeout=600", file=b"pool: 030\npassword: some-value\n")
        tag = self.ask("admin", 200, "GET", PROPOSAL).fields["ETag"]
        report = self.review()
        self.assertEqual((report["id"], report["masked"]), (proposal, True))
        self.assertGreaterEqual(len(report["warnings"]), 4)
        self.approve("dev", proposal)
        self.await_record(PROPOSAL, approved_by=["dev"])
        self.assertEqual(self.report("oncall", of="proposal", to=tag), report)

    def test_refusals_are_those_of_the_real_requests(self) -> None:
        self.protect(approvals=1)
        proposal = self.propose()
        self.assertFalse({"approval_refusal", "rejection_refusal"} & set(self.report("oncall", of="proposal")))
        author, reader = self.report("ci", of="proposal"), self.report("auditor", of="proposal")
        self.assertNotIn("rejection_refusal", author)
        self.assertNotIn("Refused", self.node.log())
        self.assertEqual(author["approval_refusal"], self.approve("ci", proposal, 403).json()["detail"])
        self.assertEqual(reader["approval_refusal"], self.approve("auditor", proposal, 403).json()["detail"])
        self.assertEqual(reader["rejection_refusal"], self.reject("auditor", proposal, 403).json()["detail"])
        self.assertEqual(self.node.get(PROPOSAL)["state"], "waiting")
        self.reject("oncall", proposal)
        self.await_record(PROPOSAL, state="rejected")
        self.assertEqual(set(self.report("auditor", of="proposal")), {"id", "lines", "masked", "warnings"})

    def test_a_hidden_schema_masks_all_values(self) -> None:
        self.add_token("limited", {SHOP: "read", f"{SHOP}/schema": "none"})
        self.assertTrue(self.last_change("limited")["masked"])
        self.protect(approvals=1)
        self.propose()
        report = self.review("limited")
        self.assertEqual(texts_of(report), ["pool: *** → *** (a secret differs)"])
        self.assertIn("All values of /app/shop are masked", report["warnings"][0])
        self.assertNotIn("20", self.contents(client="limited")["files"][0]["text"])

    def test_patches_are_combined_as_the_instances_have_them(self) -> None:
        document = {"name": "shop", "config": {"pool": 1}, "for": {"eu": {"pool": 2}, "big": {"pool": 3}}}
        version = self.ask("admin", 200, "PUT", SHOP, document).json()["updated_at"]
        for host, labels in ("web1", ["eu", "big"]), ("web2", ["big", "eu"]), ("web3", []), ("web4", ["eu"]):
            self.register(self.node, f"/srv/shop/{host}", version, labels=labels, nesoi_sites=1)
        self.protect(approvals=1)
        changed = document | {"for": {"eu": {"pool": 4}, "big": {"pool": 3}}}
        self.propose(query=f"{SLOW}&document=true", file=json.dumps(changed).encode())
        self.assertIn({"text": "for eu, big + eu: pool: 2 → 4", "place": "for eu, big + eu: pool", "before": "2",
                       "after": "4"}, self.review("admin")["lines"])
        lines = texts_of(self.review("oncall"))
        self.assertIn("not all hosts can be read", lines[-1])
        self.assertNotIn("big + eu", str(lines))
        self.ask("admin", 204, "DELETE", POLICY)
        self.ask("admin", 200, "PUT", SHOP, changed, EMERGENCY)
        self.assertNotIn("big + eu", str(self.last_change()))

    def test_a_note_names_the_emergency_write_that_is_undone(self) -> None:
        self.protect(approvals=1)
        self.store(NEW, fields=EMERGENCY)
        self.propose(file=OLD)
        note, = self.preview(OLD)["warnings"]
        self.assertRegex(note, r"^The change of /app/shop \(pool\) undoes an emergency write by admin at .*is down$")
        self.assertIn(note, self.review()["warnings"])

    def test_a_note_names_the_rollback_that_is_repeated(self) -> None:
        self.register(self.node, "/srv/shop/web1", self.base, nesoi_turns=1, nesoi_unproven=True)
        version = self.start(self.node)["version"]
        running = self.report(of="rollout")
        self.assertEqual((running["id"], texts_of(running)), (version, ["pool: 20 → 30"]))
        self.assertIn("web1 cannot show that the program has loaded the file", str(running["warnings"]))
        self.ask("admin", 200, "POST", f"{ROLLOUT}/abort")
        eventually("the rollout has ended", lambda: "ended_at" in self.node.get(ROLLOUT))
        self.assertEqual(self.report(of="rollout"), running | {"warnings": []})
        note, = self.preview(NEW)["warnings"]
        self.assertIn("repeats one that was rolled back", note)
        self.protect(approvals=1)
        self.propose(query=f"{SLOW}&retry=true")
        self.assertIn(note, self.review()["warnings"])


class Contents(DifferenceTest):
    def test_the_text_in_its_encoding_gives_the_stored_bytes(self) -> None:
        text = "password=café-au-lait\r\nb=1\n"
        for encoding in "utf-8", "utf-8-bom", "utf-16le", "utf-16le-bom", "utf-16be-bom", "latin-1":
            mark = "\ufeff" if encoding.endswith("-bom") else ""
            tag = self.store((mark + text).encode(encoding.removesuffix("-bom")), "env")
            file = {"path": "", "format": "env", "encoding": encoding, "text": text}
            expected = {"etag": tag, "updated_at": self.node.get(SHOP)["updated_at"], "folder": False}
            self.assertEqual(self.contents("?show_secrets=true"), expected | {"masked": False, "files": [file]})
            self.assertEqual(self.contents(),
                             expected | {"masked": True, "files": [file | {"text": "password=***\r\nb=1\n"}]})

    def test_an_application_without_a_file_is_json(self) -> None:
        self.ask("admin", 200, "PUT", SHOP, {"name": "shop", "config": {"pool": 20}, "for": {"eu": {"pool": 30}}})
        contents = self.contents()
        self.assertEqual((contents["files"][0]["text"].encode(), contents["masked"]), (self.file(self.node), False))
        self.assertEqual(json.loads(contents["patches"]), {"eu": {"pool": 30}})
        self.ask("admin", 201, "PUT", f"{SHOP}/schema", HIDES_POOL)
        contents = self.contents()
        self.assertNotIn("20", contents["files"][0]["text"])
        self.assertEqual(json.loads(contents["patches"]), {"eu": {"pool": "***"}})

    def test_a_check_can_replace_the_config_of_an_application_without_a_file(self) -> None:
        document = {"name": "shop", "config": {"pool": 20, "old": 1}, "for": {"eu": {"pool": 30}}}
        self.ask("admin", 200, "PUT", SHOP, document)
        checked = self.ask("admin", 200, "POST", f"{SHOP}/check?part=config", {"pool": None})
        self.assertEqual(json.loads(checked.body), document | {"config": {"pool": None}})
        self.ask("admin", 400, "POST", f"{SHOP}/check?part=config", b'1, "owner": "me"')
        self.ask("admin", 404, "POST", "/app/missing/check?part=config", {})
        self.ask("admin", 201, "PUT", f"{SHOP}/schema", {"required": ["pool"]})
        self.ask("admin", 422, "POST", f"{SHOP}/check?part=config", {})
        self.store(b"pool: 20\n")
        self.ask("admin", 400, "POST", f"{SHOP}/check?part=config", {"pool": 21})

    def test_a_patch_of_the_first_document_is_masked_like_it(self) -> None:
        self.store(b"pool: 20\n---\nother: 1\n")
        self.ask("admin", 201, "PUT", f"{SHOP}/schema", {"items": HIDES_POOL})
        self.ask("admin", 200, "PATCH", SHOP, {"for": {"eu": {"pool": 30, "size": 1}}}, EMERGENCY)
        self.assertEqual(json.loads(self.contents()["patches"]), {"eu": {"pool": "***", "size": 1}})

    def test_each_file_of_a_folder_is_masked(self) -> None:
        files = {"db.yaml": "password: first-value\npool: 1\n", "plain.conf": "a\n", "secrets/db": "second-value"}
        self.create_folder(files)
        self.ask("admin", 200, "PATCH", SHOP, {"for": {"eu": {"db.yaml": "password: third-value\npool: 2\n"}}})
        contents = self.contents()
        self.assertEqual((contents["folder"], contents["masked"]), (True, True))
        self.assertEqual({file["path"]: file["text"] for file in contents["files"]},
                         files | {"db.yaml": "password: ***\npool: 1\n", "secrets/db": "***"})
        self.assertEqual(json.loads(contents["patches"]), {"eu": {"db.yaml": "password: ***\npool: 2\n"}})
        self.assertEqual({file["path"]: file["text"] for file in self.contents("?show_secrets=true")["files"]}, files)

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Follows docs/guides/feature-flags.md with flagd's provider for Node.js."""

import json
import re
import subprocess

from support.fetched import node_modules
from support.needs import needs
from support.patience import eventually
from support.processes import LIMIT, free_port
from support.recipes import LOOPBACK, example, fetch, recipe
from support.situations import SituationTest, parse_session, to_pattern

FLAGS = recipe("guides/feature-flags.md", "Write the flags")
OLD, NEW = (200, b"old checkout"), (200, b"new checkout")
IS_STAFF = {"in": ["@example.com", {"var": "email"}]}


def flags_with(**fields: object) -> str:
    return json.dumps({"flags": {"new-checkout": json.loads(FLAGS)["flags"]["new-checkout"] | fields}})


@needs("flagd", "nodejs")
class FeatureFlags(SituationTest):
    def setUp(self):
        super().setUp()
        (self.folder / "node_modules").symlink_to(node_modules("flagd"))
        (self.folder / "verify-flags.mjs").write_text(example("flags/verify-flags.mjs", {}))
        self.file = self.folder / "flags.json"

    def verify(self, text: str) -> subprocess.CompletedProcess:
        self.file.write_text(text, "utf-8")
        return subprocess.run(["node", "verify-flags.mjs", self.file], cwd=self.folder, capture_output=True, text=True,
                              timeout=LIMIT)

    def start_instance(self, name: str) -> int:
        port = free_port()
        file = {"/var/lib/shop/flags.json": self.folder / f"{name}.json"}
        (self.folder / f"{name}.mjs").write_text(recipe("guides/feature-flags.md", "Read them in your program",
                                                        replace=file | {"8080": f"{port}, '{LOOPBACK}'"}))
        command = recipe("guides/feature-flags.md", "Start the instances", "nesoi run",
                         file | {"8080": port, "--srv shop": f"--srv shop/{name}", "shop.mjs": f"{name}.mjs"})
        self.start_script(name, f"#!/bin/sh\nexec {command}")
        return port

    def test_the_script_accepts_good_files(self):
        changes = [{}, {"state": "DISABLED"}, {"defaultVariant": None}, {"metadata": {"team": "a"}}, {"targeting": {}},
                   {"targeting": {"fractional": [["on", 10], ["off", 90]]}},
                   {"targeting": {"fractional": [{"var": "email"}, ["on", 10], ["off", 90]]}},
                   {"targeting": {"if": [{"$ref": "staff"}, "on"]}},
                   {"targeting": {"if": [{"sem_ver": [{"var": "app"}, ">=", "1.2.0"]}, "on", IS_STAFF, "on", "off"]}},
                   {"targeting": IS_STAFF, "variants": {"true": 1, "false": 2}, "defaultVariant": "false"}]
        flags = {f"flag{number}": json.loads(FLAGS)["flags"]["new-checkout"] | one
                 for number, one in enumerate(changes)}
        result = self.verify(json.dumps({"flags": flags, "$evaluators": {"staff": IS_STAFF}}))
        self.assertEqual(result.returncode, 0, result.stderr)

    def test_the_script_refuses_bad_files(self):
        for mistake, text in {
            "YAML": "flags: {}",
            "a comment": f"// Flags\n{FLAGS}",
            "a byte order mark": f"\ufeff{FLAGS}",
            "no flags": FLAGS.replace('"flags"', '"flag"'),
            "a list of flags": '{"flags": []}',
            "no variants": FLAGS.replace('"variants"', '"values"'),
            "a misspelt key": FLAGS.replace('"targeting"', '"targetting"'),
            "a wrong state": flags_with(state="enabled"),
            "mixed types": flags_with(variants={"on": "true", "off": False}),
            "an unknown default variant": flags_with(defaultVariant="onn"),
            "an unknown operator": FLAGS.replace("ends_with", "endswith"),
            "a missing operand": FLAGS.replace(', "@example.com"', ""),
            "an unknown evaluator": flags_with(targeting={"if": [{"$ref": "staff"}, "on"]}),
            "a condition without variants": flags_with(targeting=IS_STAFF),
            "an unknown variant in a branch": flags_with(targeting={"if": [IS_STAFF, "onn", "off"]}),
            "a value in place of a variant": flags_with(targeting={"if": [IS_STAFF, True, "off"]}),
            "an unknown variant in a split": flags_with(targeting={"fractional": [["onn", 1], ["off", 999]]}),
        }.items():
            with self.subTest(mistake):
                result = self.verify(text)
                self.assertEqual(result.returncode, 1)
                self.assertRegex(result.stderr, "(?m)^(Invalid flags|new-checkout): ")

    def test_only_good_flags_get_beyond_the_canary(self):
        node = self.start_node()
        self.environment["NESOI_NODE"] = node.url
        self.file.write_text(FLAGS)
        self.session(recipe("guides/feature-flags.md", "Start the instances", "nesoi put"))
        canary, other = map(self.start_instance, ("web1", "web2"))
        eventually("both are registered", lambda: len(node.alive_hosts()) == 2)
        self.assertEqual([fetch(canary), fetch(canary, fields={"From": "ann@example.com"})], [OLD, NEW])
        (roll_out, shown), = parse_session(recipe("guides/feature-flags.md", "Change a flag"))

        self.file.write_text(flags_with(defaultVariant="onn"))
        output = re.sub(r"(?m)^nesoi: .*; waiting, .*\n", "", self.shell(f"! {roll_out}"))
        self.assertRegex(output, to_pattern(shown))

        self.file.write_text(FLAGS.replace("new-checkout", "renamed"))
        self.shell(f"! {roll_out}")
        self.assertEqual(node.get("/app/flags/rollout")["failure"]["cause"], "check")
        eventually("the canary has the old flags again", lambda: fetch(canary) == OLD and len(node.alive_hosts()) == 2)

        self.file.write_text(flags_with(defaultVariant="on"))
        self.start_script("rollout", f"#!/bin/sh\nexec {roll_out} --bake 10m")
        eventually("the canary has the change", lambda: fetch(canary) == NEW)
        self.assertEqual(fetch(other), OLD)
        self.shell("nesoi rollout /app/flags --promote")
        eventually("the other instance has the change", lambda: fetch(other) == NEW)

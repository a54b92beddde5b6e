#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Makes up secrets that match the rules of gitleaks, and counts the rules whose secrets `nesoi diff` masks."""

import argparse
import importlib
import json
import random
import re
import string
import subprocess
import tempfile
import tomllib
from collections import Counter
from pathlib import Path
from typing import Any

from support.servers import Nesoid

PARSER = importlib.import_module("re._parser")
SAMPLES = 5
NAMED = re.compile(r"\{0,20\}\)+\[\\s'\"\]\{0,3\}.*?\{0,5\}(?=\()")  # The end of "a name, and then ="
CHARACTERS = string.ascii_letters + string.digits + "_-.+/=~:;|% \n\"'"


def make_up(pattern: Any, chance: random.Random) -> str:
    """Returns a text that matches a parsed regular expression."""
    text = ""
    for code, value in pattern:
        kind = str(code)
        if kind == "LITERAL":
            text += chr(value)
        elif kind == "IN":
            one = importlib.import_module("re._compiler").compile(PARSER.SubPattern(pattern.state, [(code, value)]))
            allowed = [c for c in CHARACTERS if one.match(c)]
            text += chance.choice([c for c in allowed if c not in " \n\"';"] or allowed or [" "])
        elif kind in ("ANY", "NOT_LITERAL"):
            text += "."
        elif kind == "BRANCH":
            text += make_up(chance.choice(value[1]), chance)
        elif kind == "SUBPATTERN":
            text += make_up(value[3], chance)
        elif kind.endswith("_REPEAT"):
            count = chance.randint(value[0], min(value[1], value[0] + 20))
            text += "".join(make_up(value[2], chance) for _ in range(count))
    return text


def sample(rule: dict[str, Any], chance: random.Random) -> tuple[str, str, str] | None:
    """Returns the kind of a rule, a name and a secret. A rule that needs no name gets a harmless one."""
    source = rule.get("regex", "").replace("[[:alnum:]]", "[a-zA-Z0-9]").replace("(?i)", "").replace(r"\z", "$")
    named = NAMED.search(source)
    source = (source[named.end():] if named else source).split(r"""(?:[\x60'"\s;]|""")[0]
    if not source or rule["id"].startswith(("curl-", "kubernetes-", "nuget-", "freemius-", "private-key")):
        return None  # These describe files or commands. The unit tests have such cases.
    secret = make_up(PARSER.parse(source), chance).strip()
    return ("name and form", rule["id"].upper().replace("-", "_"), secret) if named else ("form", "setting", secret)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rules", type=Path, help="config/gitleaks.toml")
    parser.add_argument("--nesoid", type=Path, required=True)
    parser.add_argument("--nesoi", type=Path, required=True)
    arguments = parser.parse_args()
    chance = random.Random(1)
    samples = {rule["id"]: [one for _ in range(SAMPLES) if (one := sample(rule, chance))]
               for rule in tomllib.loads(arguments.rules.read_text())["rules"]}
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryDirectory() as files:
        for rule, some in samples.items():
            for number, (_, name, secret) in enumerate(some):
                Path(files, f"{rule}.{number}.json").write_text(json.dumps({name: secret}))
        with Nesoid(str(arguments.nesoid.resolve()), Path(folder, "nesoid")) as node:
            output = subprocess.run([arguments.nesoi, "diff", files, "--node", f"http://127.0.0.1:{node.port}"],
                                    stdout=subprocess.PIPE, text=True).stdout
    if output.count("create /app/") != sum(map(len, samples.values())):
        raise SystemExit("nesoi diff has failed.")
    counts: Counter[tuple[str, bool]] = Counter()
    for rule, some in samples.items():
        # What a rule's samples have in common, such as a prefix or a host, is no secret.
        parts = [{secret[i:i + 8] for i in range(len(secret) - 7)} for _, _, secret in some]
        if not parts:
            continue
        unique = [part for part, count in Counter(part for one in parts for part in one).items() if count == 1]
        shown = "".join(re.findall(rf"^create /app/{rule}\.\d .*\n((?:  .*\n)+)", output, re.MULTILINE))
        is_masked = not any(part in shown for part in unique or parts[0])
        counts[some[0][0], is_masked] += 1
        if not is_masked:
            print("shown:", rule)
    for kind in ("form", "name and form"):
        print(f"{kind}: {counts[kind, True]} of {counts[kind, True] + counts[kind, False]} rules are masked")


if __name__ == "__main__":
    main()

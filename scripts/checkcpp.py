#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Checks C++ sources with the options of build/debug. scripts/lint prepares that folder.

includes  compiles each source alone. A unity build hides missing includes and cannot warn of all shadowed names.
tidy      runs clang-tidy. Most of its time goes into Qt's headers, so it reads the sources of a target as one file.
"""

import argparse
import json
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
BUILD = ROOT / "build" / "debug"
BATCH_SIZE = 64
OPTIONS_OF_GCC = "-fno-range-for-ext-temps", "-Wno-dangling-reference"  # Clang does not know them.


@dataclass(frozen=True)
class Target:
    name: str
    compiler: str
    options: tuple[str, ...]


@dataclass
class Batch:
    target: Target
    files: list[Path]


def read_targets() -> dict[Path, Target]:
    """Returns the target of each source."""
    targets = {}
    for entry in json.loads((BUILD / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        first = next(i for i, word in enumerate(words) if word.startswith("-"))  # After ccache, if any.
        output = words.index("-o")
        name = words[output + 1].partition(".dir/")[0]
        targets[Path(entry["file"]).resolve()] = Target(name, words[first - 1], tuple(words[first:output]))
    for fuzzer in ROOT.glob("tests/fuzz/*.cpp"):  # This build has none. They use the libraries of nesoid.
        targets[fuzzer] = replace(targets[ROOT / "daemon" / "main.cpp"], name=fuzzer.stem)
    return targets


def neighbour(header: Path, sources: list[Path]) -> Path:
    """Returns a source whose options suit the header: the nearest one, and among those one that includes it."""
    return max((source for source in sources if not source.is_relative_to(BUILD)),
               key=lambda source: (len(os.path.commonpath([header, source])), f'{header.name}"' in source.read_text()))


def make_batches(files: list[Path], size: int) -> list[Batch]:
    targets = read_targets()
    groups: dict[Target, list[Path]] = {}
    for file in sorted({file.resolve() for file in files}):
        source = file if file.suffix == ".cpp" else neighbour(file, list(targets))
        if source not in targets:
            sys.exit(f"No target compiles {file}. Add it to a CMakeLists.txt.")
        groups.setdefault(targets[source], []).append(file)
    batches = [Batch(target, group[first:first + size])
               for target, group in groups.items() for first in range(0, len(group), size)]
    return sorted(batches, key=lambda batch: -len(batch.files))


def run(*command: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, cwd=BUILD, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def compiles(batch: Batch) -> bool:
    result = run(batch.target.compiler, *batch.target.options, "-fsyntax-only", *batch.files)
    print(result.stdout, end="", flush=True)
    return result.returncode == 0


def text_of(file: Path) -> str:
    # A source is copied, not included, because some checks look only at the main file.
    return file.read_text().removesuffix("\n") + "\n" if file.suffix == ".cpp" else f'#include "{file}"\n'


def is_tidy(batch: Batch) -> bool:
    texts = {file: text_of(file) for file in batch.files}
    origins = [f"{file}:{line + 1}:" for file, text in texts.items() for line in range(text.count("\n"))]
    joined = BUILD / "tidy" / "-".join(batch.files[0].relative_to(ROOT).with_suffix(".cpp").parts)
    joined.parent.mkdir(exist_ok=True)
    joined.write_text("".join(texts.values()))

    folders = sorted({f"-I{file.parent}" for file in batch.files})  # As #include "..." looks there first.
    gcc_folder = Path(run(batch.target.compiler, "-print-libgcc-file-name").stdout.strip()).parent
    options = [option for option in batch.target.options if option not in OPTIONS_OF_GCC]
    options += ["-Wno-shadow", f"--gcc-install-dir={gcc_folder}", *folders]
    if any("#include <dtl/" in text for text in texts.values()):  # A function that we do not call is not valid C++.
        options += ["-fdelayed-template-parsing", "-Wno-delayed-template-parsing-in-cxx20"]
    result = run("clang-tidy-22", "--quiet", f"--config-file={ROOT / '.clang-tidy'}", joined, "--", *options)
    output = re.sub(rf"{re.escape(str(joined))}:(\d+):", lambda place: origins[int(place[1]) - 1], result.stdout)
    print(re.sub(r"(?m)^\d+ warnings? .*\n", "", output), end="", flush=True)
    return result.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("check", choices=("includes", "tidy"))
    parser.add_argument("files", type=Path, nargs="*")
    arguments = parser.parse_args()
    check, size = (compiles, 1) if arguments.check == "includes" else (is_tidy, BATCH_SIZE)
    jobs = int(subprocess.check_output([ROOT / "scripts" / "compilers"]))
    with ThreadPoolExecutor(jobs) as pool:
        return 0 if all(list(pool.map(check, make_batches(arguments.files, size)))) else 1


if __name__ == "__main__":
    sys.exit(main())

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Keeps the folders that a release has written. FOLDER.json has what git loses: modes, extended attributes, and empty
folders."""

import errno
import json
import os
import shutil
import stat
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent


def release_of(nesoid: Path) -> str:
    return subprocess.check_output([nesoid, "--version"], text=True).split()[1].partition("+")[0]


def save_folder(source: Path, name: str) -> None:
    """name: such as 0.4.0/init. It must not exist yet."""
    shutil.copytree(source, HERE / name, copy_function=shutil.copyfile)
    entries = {}
    for path in sorted(source.rglob("*")):
        relative = path.relative_to(source)
        attributes = {key: os.getxattr(path, key).decode() for key in os.listxattr(path) if key.startswith("user.")}
        entries[str(relative)] = {"mode": f"{path.stat().st_mode:o}"} | attributes
        (HERE / name / relative).chmod(0o755 if path.is_dir() else 0o644)
    (HERE / name).chmod(0o755)
    (HERE / f"{name}.json").write_text(json.dumps(entries, indent=1) + "\n")


def restore_folder(name: str, target: Path) -> bool:
    """Returns false if the file system has no extended attributes."""
    has_attributes = True
    for relative, attributes in json.loads((HERE / f"{name}.json").read_text()).items():
        path, mode = target / relative, int(attributes.pop("mode"), 8)
        if stat.S_ISDIR(mode):
            path.mkdir()
        else:
            shutil.copyfile(HERE / name / relative, path)
        try:
            for key, value in attributes.items():
                os.setxattr(path, key, value.encode())
        except OSError as error:
            if error.errno != errno.ENOTSUP:
                raise
            has_attributes = False
        path.chmod(stat.S_IMODE(mode))
    return has_attributes


def restrict(value, pattern):
    """Returns a JSON value without the keys that the pattern lacks, because later releases may add some."""
    if isinstance(value, dict) and isinstance(pattern, dict):
        return {key: restrict(member, pattern[key]) for key, member in value.items() if key in pattern}
    if isinstance(value, list) and isinstance(pattern, list) and len(value) == len(pattern):
        return list(map(restrict, value, pattern))
    return value

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Checks that packaging/copyright, which is part of every download, covers all that is compiled into the programs."""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = ("admin-gui", "client", "core", "daemon", "packaging/desktop", "translations")
# Libraries of headers, by their folders.
COMPILED_IN = {"CLI": "University of Cincinnati", "dtl": "Tatsuhiko Kubo", "kainjow": "Kevin Wojniak",
               "toml++": "Mark Gillard"}
# Their own packages have their notices. If the client uses one, scripts/release must add it to the static archive.
SHARED = {"Qsci", "QtNetwork", "curl", "jansson", "jose", "openssl", "pcre2", "qt6keychain", "sodium", "sqlite3",
          "systemd", "yaml", "zlib"}
SYSTEM = {"arpa", "dirent", "dlfcn", "fcntl", "fnmatch", "grp", "ifaddrs", "linux", "malloc", "net", "netdb", "netinet",
          "poll", "pthread", "pwd", "spawn", "strings", "sys", "termios", "unistd"}


def find_all(pattern: str, *folders: Path) -> set[str]:
    return {match for folder in folders for file in folder.rglob("*") if file.is_file()
            for match in re.findall(pattern, file.read_text("utf-8", "replace"))}


class Licences(unittest.TestCase):
    def test_each_library_is_known(self):
        used = find_all(r"#\s*include <([^/.>]+)[/.]", *(ROOT / folder for folder in PROGRAMS))
        self.assertEqual(used - SHARED - SYSTEM, set(COMPILED_IN))

    def test_each_copyright_holder_of_a_compiled_in_library_is_named(self):
        notices = " ".join((ROOT / "packaging/copyright").read_text("utf-8").split())
        headers = [Path("/usr/include", folder) for folder in COMPILED_IN]
        holders = find_all(r"Copyright (?:\(c\) )?[-\d, ]*([A-Z][\w ]*\w)", *headers) | set(COMPILED_IN.values())
        self.assertEqual({holder for holder in holders if holder not in notices}, set())

    def test_sources_and_icons_need_no_other_notice(self):
        holders = find_all(r"Copyright(?:Text:| \([cC]\))? [-\d, ]*(.*\w)", *(ROOT / folder for folder in PROGRAMS))
        self.assertEqual(holders, {"The Nesoi authors"})

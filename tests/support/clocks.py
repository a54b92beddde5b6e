# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Wrong clocks for processes."""

import os
import unittest
from pathlib import Path


def clock_ahead(seconds: int) -> dict[str, str]:
    """The environment of a process whose wall clock is ahead. Its monotonic clock is not changed."""
    libraries = list(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))
    if not libraries:
        raise unittest.SkipTest("There is no libfaketime; install the package faketime.")
    return {"LD_PRELOAD": str(libraries[0]), "FAKETIME": f"+{seconds}s", "FAKETIME_DONT_FAKE_MONOTONIC": "1",
            "FAKETIME_FORCE_MONOTONIC_FIX": "0",  # That workaround disturbs Qt's timed waits for threads.
            "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}

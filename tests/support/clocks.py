# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Wrong clocks for processes."""

import atexit
import functools
import mmap
import os
import subprocess
from pathlib import Path


@functools.cache
def _share_memory() -> str:
    """Returns the names of shared memory that faketime removes in the end. A killed process would leave its own."""
    owner = subprocess.Popen(["faketime", "-f", "+0", "sh", "-c", 'echo "$FAKETIME_SHARED"; read -r line'],
                             stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    atexit.register(owner.communicate)
    return owner.stdout.readline().strip()


def clock_ahead(seconds: int) -> dict[str, str]:
    """The environment of a process whose wall clock is ahead, or behind. Its monotonic clock is not changed."""
    libraries = list(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))
    assert libraries, "There is no libfaketime. Install the package faketime."
    return {"LD_PRELOAD": str(libraries[0]), "FAKETIME": f"{seconds:+}s", "FAKETIME_DONT_FAKE_MONOTONIC": "1",
            "FAKETIME_FORCE_MONOTONIC_FIX": "0",  # That workaround disturbs Qt's timed waits for threads.
            "FAKETIME_SHARED": _share_memory(),
            "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}


def fast_clock(factor: int) -> dict[str, str]:
    """The environment of a process whose clocks and timers all run faster."""
    return clock_ahead(0) | {"FAKETIME": f"+0 x{factor}", "FAKETIME_DONT_FAKE_MONOTONIC": "0"}


class JumpingClock:
    """Lets time pass at once for the processes that have `environment`, also on their monotonic clocks. Needs gcc."""

    def __init__(self, folder: Path):
        source, library = Path(__file__).parent / "programs/jumpingclock.c", folder / "jumpingclock.so"
        subprocess.run(["gcc", "-shared", "-fPIC", "-o", library, source], check=True)
        self._file = folder / "jumpingclock"
        self._file.write_bytes(bytes(8))
        self.environment = {"LD_PRELOAD": str(library), "JUMPING_CLOCK": str(self._file)}

    def advance(self, seconds: int) -> None:
        with self._file.open("r+b") as file, mmap.mmap(file.fileno(), 0) as memory:
            memoryview(memory).cast("q")[0] += seconds

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Waits for conditions instead of fixed times."""

import time
from collections.abc import Callable

PATIENCE = 60.0  # seconds for what usually takes less than one: sanitizers and a busy machine are slow
POLL_INTERVAL = 0.02  # seconds
MAX_POLL_INTERVAL = 0.1  # A long wait asks less often, which leaves the processor to other tests.


def eventually(what: str, condition: Callable[[], object], limit: float = PATIENCE, since: float | None = None) -> float:
    """Waits until the condition is true. Returns the seconds since now or since an earlier time.monotonic()."""
    begin = time.monotonic() if since is None else since
    while not condition():
        waited = time.monotonic() - begin
        if waited > limit:
            raise AssertionError(f"Not within {limit:g} s: {what}.")
        time.sleep(min(max(POLL_INTERVAL, waited / 50), MAX_POLL_INTERVAL))
    return time.monotonic() - begin

# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The short names of versions. Users write them down, so the tests have their own copy of the formula."""

from datetime import datetime, timedelta


def short_name(updated_at: str) -> str:
    microseconds = (datetime.fromisoformat(updated_at) - datetime(1970, 1, 1)) // timedelta(microseconds=1)
    return f"{microseconds * 0x9e3779b97f4a7c15 % 2**64:016x}"[:7]

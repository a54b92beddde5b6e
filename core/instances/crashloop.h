// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"
#include "store/record.h"

// Each process of an instance knows only its own crash, so the nodes pass the times of the last crashes on from report
// to report. Times are microseconds since 1970.

namespace nesoi
{

/// Adds these times to the report of a state. previous: the one that it replaces; may be null.
void passOnCrashes(Document &report, const RecordPointer &previous, qint64 now);

/// Returns the time of the first crash that the report remembers, or 0.
[[nodiscard]] qint64 startOfCrashLoop(const Record &report);
/// Returns until when the instance counts as crashing again and again, or 0.
[[nodiscard]] qint64 endOfCrashLoop(const Record &report);

} // namespace nesoi

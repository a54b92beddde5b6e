// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QString>
#include <QtGlobal>

namespace nesoi
{

[[nodiscard]] qint64 nowMicroseconds(); ///< Returns the wall clock time in microseconds since 1970.

/// Returns how long ago `time` was, in the user's language: "just now", "3 min ago". For more than 31 days, returns the
/// date. For times in the future, returns "just now", because clocks of nodes differ. Both times are microseconds since
/// 1970. Returns an empty text for 0, which means "not known".
[[nodiscard]] QString ageText(qint64 time, qint64 now);

/// Returns the date and time in the user's time zone and format. Returns an empty text for 0.
[[nodiscard]] QString timeText(qint64 time);
[[nodiscard]] QString shortTimeText(qint64 time); ///< For a column of a list.

/// Returns the short name of the version with this timestamp, as `nesoi` shows it. Returns an empty text for 0.
[[nodiscard]] QString versionNameText(qint64 time);

/// Returns the text for a `ttl`, such as "2.5 s", "3 min" or "2 h".
[[nodiscard]] QString durationText(double seconds);

} // namespace nesoi

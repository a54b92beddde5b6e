// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayView>
#include <QtGlobal>

#include <optional>

namespace nesoi
{

/// Parses the value of `updated_at` ("2026-11-24 21:13:33.123456", UTC). Returns microseconds since 1970, or nothing if
/// the text is invalid.
[[nodiscard]] std::optional<qint64> parseTime(QByteArrayView updatedAt);

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/hybridclock.h"

#include <QByteArrayView>

#include <optional>

namespace nesoi
{

/// Parses a time of a client: "2026-11-24 21:13:33", UTC, perhaps with a fraction, with "T" instead of the space, and
/// with "Z" at its end. Returns the last moment that this text describes.
[[nodiscard]] std::optional<HybridTime> parseHistoryTime(QByteArrayView text);

} // namespace nesoi

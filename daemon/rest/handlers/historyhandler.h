// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "store/hybridclock.h"
#include "store/version.h"

#include <QByteArrayView>
#include <QJsonObject>

#include <optional>

namespace nesoi
{

/// Returns why there is no such version. hasSilentMembers: as in HistoryText.
[[nodiscard]] Problem missingVersion(const ResourcePath &path, bool hasSilentMembers);
/// Returns an entry of a history. details: further attributes.
[[nodiscard]] QByteArray printVersion(const Version &version, const QByteArray &baseUrl, const QJsonObject &details);

/// Parses a time of a client: "2026-11-24 21:13:33", UTC, perhaps with a fraction, with "T" instead of the space, and
/// with "Z" at its end. Returns the last moment that this text describes.
[[nodiscard]] std::optional<HybridTime> parseHistoryTime(QByteArrayView text);

} // namespace nesoi

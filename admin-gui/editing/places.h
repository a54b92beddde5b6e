// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"
#include "shell/window/navigator.h"

#include <QLatin1StringView>

namespace nesoi
{

struct AttentionEntry;

/// Ids of the console's pages. Each is also the name of the page's icon.
namespace pageId // NOLINT(readability-identifier-naming): used like a class of constants.
{
inline constexpr QLatin1StringView overview{"overview"};
inline constexpr QLatin1StringView applications{"applications"};
inline constexpr QLatin1StringView services{"services"};
inline constexpr QLatin1StringView webHooks{"webhooks"};
inline constexpr QLatin1StringView search{"textsearch"};
inline constexpr QLatin1StringView changes{"changes"};
inline constexpr QLatin1StringView tokens{"tokens"};
inline constexpr QLatin1StringView members{"members"};
inline constexpr QLatin1StringView secrets{"secrets"};
inline constexpr QLatin1StringView policies{"policies"};
} // namespace pageId

/// Returns the place that shows a resource. Its selection is the path's text().
[[nodiscard]] Place placeOf(const ResourcePath &path);

/// Returns the place that shows the expired hosts of all services.
[[nodiscard]] Place placeOfExpiredHosts();

/// Returns the place that shows a member. Its selection is the member's id.
[[nodiscard]] Place placeOfMember(const QByteArray &id);

// These stand for the time of a change.
inline constexpr qint64 latestChange = -1;
inline constexpr qint64 changeBeforeLatest = -2;

/// Returns the place that shows a change of a resource with its difference. Its selection is "PATH@TIME".
/// updatedAt: in microseconds since 1970.
[[nodiscard]] Place placeOfChange(const QByteArray &path, qint64 updatedAt = latestChange);
/// Returns the place of the change that is responsible for an entry, or else the place where the user can act on it.
[[nodiscard]] Place placeOfEntry(const AttentionEntry &entry);

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <cstdint>
#include <optional>
#include <string>

// How commands name a version.

namespace nesoi::client
{

/// Parses an `updated_at`, and returns the microseconds since 1970.
std::optional<std::int64_t> parseUpdatedAt(const std::string &updatedAt);

/// Returns the short name of the version with this `updated_at`. Any other text stays as it is.
std::string shortVersionOf(const std::string &updatedAt);

/// Returns the short name in a terminal. Compat(0.4.0): Otherwise it returns the form that scripts read.
std::string shownVersion(const std::string &updatedAt, const std::string &formForScripts);

/// Like shownVersion(), for the entity tag of a version. Returns nothing if it cannot name one.
std::optional<std::string> shownVersionOfTag(const std::string &etag);

} // namespace nesoi::client

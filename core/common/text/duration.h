// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi
{

/// Parses numbers with the units d, h, m, s and ms, the largest unit first: "90s", "1.5h" or "1h30m". Rounds to
/// milliseconds. A number without a unit is no duration.
[[nodiscard]] std::optional<std::chrono::milliseconds> parseDuration(std::string_view text);

/// Returns a whole number with the largest possible unit, such as "90s" or "2h".
[[nodiscard]] std::string formatDuration(std::chrono::milliseconds duration);

} // namespace nesoi

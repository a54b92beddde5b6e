// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"

#include <cstdint>
#include <string_view>

// Upper estimates of the memory that parsing takes, in bytes. It depends far more on the number of values than on the
// size: a megabyte of "0," needs 80 times as much as one long string.

namespace nesoi
{

/// Returns what the tree of a JSON text needs, with some copies of the text.
[[nodiscard]] std::int64_t parsingCostOfJson(std::int64_t bytes, std::int64_t values);

/// Returns what a file needs with its outline, and with all that its YAML aliases copy within the limits.
[[nodiscard]] std::int64_t parsingCostOfFile(ConfigFormat format, std::string_view text, const ParseLimits &limits);

} // namespace nesoi

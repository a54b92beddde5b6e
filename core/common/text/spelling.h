// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Returns the known names that a user has most likely meant by an unknown one, in their given order: those that begin
/// with it, or else the nearest ones. Returns none if all are too different.
[[nodiscard]] std::vector<std::string> similarNames(std::string_view unknown, const std::vector<std::string> &known);

/// Converts only the letters of ASCII.
[[nodiscard]] std::string toLowerCase(std::string_view text);

} // namespace nesoi

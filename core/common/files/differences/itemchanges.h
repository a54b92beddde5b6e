// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Consecutive items of the old sequence that were replaced by items of the new one. Indexes count from 0, and the ends
/// are not included. One of the two ranges may be empty.
struct ItemChange {
    std::size_t before = 0;
    std::size_t beforeEnd = 0;
    std::size_t after = 0;
    std::size_t afterEnd = 0;
};

enum class DiffEffort : std::uint8_t {
    Limited, ///< Stops after two million comparisons. With thousands of differences, changes may include equal items.
    Full,
};

/// Returns the changes between two sequences of lines, words or other texts. They are in order, with at least one
/// unchanged item between them. Uses the O(NP) algorithm of Wu, Manber, Myers and Miller (1990).
[[nodiscard]] std::vector<ItemChange> diffItems(const std::vector<std::string_view> &before,
                                                const std::vector<std::string_view> &after, DiffEffort effort);

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/outline.h"
#include "common/values/value.h"

#include <cstddef>
#include <vector>

namespace nesoi
{

/// Returns whether a value is the wanted one. If that has a spelling, it must be the same, too.
[[nodiscard]] bool isAsWanted(const ConfigValue &value, const ConfigValue &wanted);

/// What must happen to the entries of one collection, so that it has the wanted values.
struct EntryPlan {
    using Values = std::vector<const ConfigValue *>;

    struct Step {
        const ConfigValue *before = nullptr; ///< Null if the entry stays as it is.
        const ConfigValue *after = nullptr; ///< Null if it stays or is removed.
        std::size_t index = 0; ///< Of `after` in a list.
        bool isRepeated = false; ///< It changes, and earlier entries have the same key. They stay.
        Values followers{}; ///< New values after it.

        [[nodiscard]] bool isRemoved() const { return before != nullptr && after == nullptr; }
    };

    Values leading{}; ///< New values before the first entry. There are none if that is removed.
    std::vector<Step> steps{}; ///< One for each entry.

    /// before, wanted: both objects or both arrays. entries: those of `before`.
    [[nodiscard]] static EntryPlan make(const std::vector<SourceEntry> &entries, const ConfigValue &before,
                                        const ConfigValue &wanted);
};

} // namespace nesoi

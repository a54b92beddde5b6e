// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"

#include <string>
#include <vector>

// Taking back one change is a merge of three versions. Their common base is the version that the change has stored.

namespace nesoi::client
{

template <typename T>
struct UndoVersions {
    T before; ///< What the change has replaced
    T changed; ///< What the change has stored
    T current; ///< With all later changes

    /// Returns the results of a function for the three versions.
    [[nodiscard]] auto map(const auto &function) const
    {
        return UndoVersions<decltype(function(before))>{function(before), function(changed), function(current)};
    }

    /// Returns the version that is left without the change. Returns null if later changes have made a third one.
    [[nodiscard]] const T *choose(const auto &areSame) const
    {
        if (areSame(before, changed) || areSame(before, current))
            return &current;
        return areSame(changed, current) ? &before : nullptr;
    }
};

/// A place that both the change and a later one have touched.
struct UndoConflict {
    std::string place; ///< Such as "pool.max" or "site.conf: line 7". It has no secret.
    std::string content; ///< What the current version has there. It tells later changes apart, and is never shown.
};

using UndoConflicts = std::vector<UndoConflict>;

template <typename T>
using Undone = Result<T, UndoConflicts>;

} // namespace nesoi::client

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/command.h"

#include <ctime>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// The options of `nesoi history` that select changes. An entry is an element of the node's list of versions.
struct HistoryFilter {
    std::string key;
    std::string author;
    // normalize() turns these two into the beginning of an `updated_at`, such as "2026-11-24 21:13".
    std::string since;
    std::string until;
    bool hidesHosts = false;

    [[nodiscard]] std::vector<Option> options();
    /// now: the cluster's time. Without it, "2h" and "yesterday" stay as they are.
    [[nodiscard]] std::optional<Error> normalize(std::optional<std::time_t> now);
    [[nodiscard]] bool dependsOnNow() const;

    [[nodiscard]] bool isEmpty() const { return (key + author + since + until).empty() && !hidesHosts; }
    /// Returns whether an entry meets all conditions but `key` and `since`.
    [[nodiscard]] bool admits(const ConfigValue &entry) const;
    [[nodiscard]] std::vector<std::string> wantedKeysOf(const ConfigValue &entry) const;
};

} // namespace nesoi::client

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/rolloutstate.h"

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// What /app/NAME/rollout says, apart from the candidate.
struct RolloutRecord {
    /// A host that has failed or is skipped.
    struct HostCause {
        std::string host; ///< Such as "/srv/shop/web1"
        std::string cause;
        std::string detail;
    };

    std::string version; ///< The time of the start
    RolloutState phase = RolloutState::Running;
    std::size_t step = 1; ///< From 1 to the number of steps
    std::vector<std::vector<std::string>> steps; ///< The paths of the hosts that each step adds
    std::vector<HostCause> skipped;
    HostCause failure; ///< Empty unless it was taken back
    std::string bake; ///< Seconds
    std::chrono::seconds timeout{60}; ///< How long an instance may take to be healthy with another version
    std::string endedAt;
    std::string text; ///< The whole response

    /// Returns nothing if the text is no rollout.
    static std::optional<RolloutRecord> parse(std::string_view text);

    [[nodiscard]] bool hasEnded() const { return phase > RolloutState::Promoting; }
    /// Returns whether this is the same rollout as the other one, and has come further.
    [[nodiscard]] bool isAheadOf(const RolloutRecord &other) const;
    /// Returns the hosts of all steps that have begun.
    [[nodiscard]] std::vector<std::string> reachedHosts() const;
};

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/rollout/rolloutstate.h"

#include <chrono>
#include <cstddef>
#include <optional>
#include <set>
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
    std::vector<HostCause> skipped; ///< A host that has gone during the rollout may also be in a step.
    std::vector<HostCause> tolerated;
    std::set<std::string> reached; ///< The hosts that have had their turn. It is exact only after the end.
    std::vector<std::string> unproven; ///< The hosts that cannot show that they have loaded the candidate
    std::vector<std::string> oldClients; ///< Compat(0.2.0): These hosts change with their whole step.
    bool hasTurns = false; ///< Compat(0.2.0): See turnLimitOf().
    bool returnsNow = false; ///< It was aborted without batches.
    std::string baseTag; ///< The ETag of the application that the candidate replaces
    HostCause failure; ///< Empty unless it was taken back. If a metric was the cause, it names no host.
    std::string proposal; ///< The id of the proposal that it comes from; may be empty
    std::vector<std::string> approvedBy;
    bool hasMetrics = false;
    std::string bake; ///< Seconds
    std::chrono::seconds timeout{60}; ///< How long an instance may take to be healthy with another version
    std::string endedAt;
    std::string text; ///< The whole response

    /// Returns nothing if the text is no rollout.
    static std::optional<RolloutRecord> parse(std::string_view text);

    [[nodiscard]] bool hasEnded() const { return phase > RolloutState::Promoting; }
    [[nodiscard]] bool isRolledBack() const
    {
        return phase == RolloutState::Aborted || phase == RolloutState::TakenBack;
    }
    [[nodiscard]] bool hasFailedByMetric() const { return failure.cause == "metric" || failure.cause == "no-data"; }
    /// Returns whether this is the same rollout as the other one, and has come further.
    [[nodiscard]] bool isAheadOf(const RolloutRecord &other) const;
    /// Returns the hosts of all steps, without those that have gone during the rollout.
    [[nodiscard]] std::vector<std::string> remainingHosts() const;
    /// Returns how many hosts the first steps have.
    [[nodiscard]] std::size_t hostsInSteps(std::size_t count) const;
};

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace nesoi
{

/// A number of instances, or a percentage of them.
struct InstanceShare {
    int number = 0;
    bool isPercentage = false;

    /// Accepts texts such as "3" and "25%", up to 100%.
    [[nodiscard]] static std::optional<InstanceShare> parse(std::string_view text);
    [[nodiscard]] std::string toText() const;

    /// Returns how many of these instances it stands for, rounded down.
    [[nodiscard]] std::size_t of(std::size_t instances) const;
    /// Like of(), but returns at least 1.
    [[nodiscard]] std::size_t batchOf(std::size_t instances) const;
};

/// Returns how many hosts of a service a rollout changes together, or nothing if the rollout has no turns. The
/// arguments are the texts of the fields with these names, and are empty if a field is missing.
[[nodiscard]] std::optional<InstanceShare> turnLimitOf(std::string_view maxUnavailable, std::string_view step,
                                                       std::string_view turnsStep);

/// Says which hosts a rollout had reached when it ended.
struct RolloutReach {
    std::size_t step = 0; ///< The last step that has begun
    std::optional<std::size_t> turns{}; ///< The field `reached`

    /// index: counts through all steps, from 0. A host that takes no turns is reached with its whole step.
    [[nodiscard]] bool includes(std::size_t index, std::size_t stepOfHost, bool takesTurns) const
    {
        return takesTurns && turns ? index < *turns : stepOfHost <= step;
    }
};

/// The record /app/NAME/rollout/turns: which instances may change their version (docs/internals/rollouts.md).
struct RolloutTurns {
    enum class Phase : std::uint8_t {
        Trying, ///< The first `count` hosts may take the candidate.
        Returning, ///< The first `count` hosts may return to the stored version.
        Returned, ///< All hosts may return.
    };

    std::string version{}; ///< Of the rollout. Empty if there is no record.
    Phase phase = Phase::Trying;
    std::size_t step = 0; ///< Only while Trying.
    std::size_t count = 0; ///< Counts through all steps of the rollout, in their order.
    std::vector<std::string> absent{}; ///< The hosts that were gone at their turn in this step.
    /// The sorted labels of the lost sites. A step waits for them. In a rollback, their hosts return by their own
    /// timers.
    std::vector<std::string> lost{};
    /// The hosts that may take the candidate without a turn, because they were failing. In a rollback, those that are
    /// in no step count after all others, in this order.
    std::vector<std::string> repairs{};
    std::string awaitedService{}; ///< The next batch waits because instances of this service are down.

    /// Returns an empty version if the record is invalid.
    [[nodiscard]] static RolloutTurns parse(const ConfigValue &record);
    [[nodiscard]] std::string print() const;

    /// A record that has come further is greater.
    [[nodiscard]] auto progress() const { return std::tie(version, phase, step, count); }
    [[nodiscard]] bool isTrying(std::string_view rollout, std::size_t inStep) const
    {
        return version == rollout && phase == Phase::Trying && step == inStep;
    }
    [[nodiscard]] bool isReturning(std::string_view rollout) const
    {
        return version == rollout && phase == Phase::Returning;
    }
    [[nodiscard]] bool isLost(const std::string &site) const { return std::ranges::binary_search(lost, site); }
    /// Returns whether the leader has finished the rollback of this rollout, or of a later one.
    [[nodiscard]] bool hasReturned(std::string_view rollout) const
    {
        return version >= rollout && phase == Phase::Returned;
    }
};

} // namespace nesoi

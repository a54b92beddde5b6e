// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutrecord.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi::client
{

/// What /app/NAME/rollout/readings says of the metrics of one rollout. Steps count from 1.
class RolloutReadings
{
public:
    /// Takes over the readings in a response, unless they belong to a rollout with another version.
    void update(std::string_view text, const std::string &version);

    /// Returns the last reading of each metric in a step, such as "error ratio 0.49, limit 0.01". May be empty.
    /// hasPassed: only good readings count. The one with which the step has passed may not have arrived.
    [[nodiscard]] std::string describe(std::size_t step, bool hasPassed = false) const;
    /// Returns why a step is held for missing data, or an empty text.
    [[nodiscard]] std::string explainHold(std::size_t step) const;

private:
    [[nodiscard]] std::vector<RolloutReading> lastOf(std::size_t step, bool hasPassed) const;

    std::vector<RolloutReading> m_readings; ///< The oldest first
};

} // namespace nesoi::client

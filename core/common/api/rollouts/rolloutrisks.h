// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutrecord.h"
#include "common/api/warnings/apiwarning.h"

#include <cstdint>
#include <string>
#include <vector>

namespace nesoi
{

/// An option that makes a rollout less careful than the default.
struct OptionRisk {
    enum class Kind : std::uint8_t { Label, FirstStep, ShortBake, Unavailable, Failures, LostSites, Untested };

    Kind kind;
    std::string value; ///< A label, seconds, or a number or percentage of instances or sites.
};

/// options: as in a ProposalRecord.
[[nodiscard]] std::vector<OptionRisk> findOptionRisks(const std::vector<ConfigValue> &options);
[[nodiscard]] std::string describeRisk(const OptionRisk &risk);

/// Says what a rollout cannot test or limit with the instances that it has.
[[nodiscard]] ApiWarnings warnOfPlan(const RolloutRecord &rollout);

} // namespace nesoi

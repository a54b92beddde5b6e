// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/text/names.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace nesoi
{

/// A rollout moves through its states only in this order. Of two records of it, all nodes keep the one with the later
/// state.
enum class RolloutState : std::uint8_t { Running, Promoting, Superseded, Aborted, TakenBack, Promoted };

inline constexpr std::array<std::string_view, 6> rolloutStateNames{"running", "promoting",  "superseded",
                                                                   "aborted", "taken-back", "promoted"};

[[nodiscard]] constexpr std::optional<RolloutState> parseRolloutState(std::string_view name)
{
    return parseEnumName<RolloutState>(rolloutStateNames, name);
}

/// Of two records of one proposal, all nodes keep the one with the later state.
enum class ProposalState : std::uint8_t {
    Waiting, ///< For approvals, or for the trial of its metrics.
    Superseded, ///< The application has changed, or another rollout has started.
    Failed,
    Rejected,
    Stored, ///< No instance could try it, so it has become the application without a rollout.
    Started,
};

inline constexpr std::array<std::string_view, 6> proposalStateNames{"waiting",  "superseded", "failed",
                                                                    "rejected", "stored",     "started"};

[[nodiscard]] constexpr std::optional<ProposalState> parseProposalState(std::string_view name)
{
    return parseEnumName<ProposalState>(proposalStateNames, name);
}

inline constexpr int defaultRolloutTimeout = 60; ///< In seconds.

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/hostcause.h"
#include "common/api/rollouts/rolloutstate.h"
#include "common/api/rollouts/rolloutturns.h"
#include "common/api/rollouts/rolloutwaves.h"
#include "common/api/warnings/apiwarning.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

// The parsers of the records around a rollout, for nodes, client and console (docs/internals/rollouts.md).

namespace nesoi
{

/// What a rollout and a proposal have in common, apart from the candidate.
struct ChangeRecord {
    std::string client; ///< Its author
    std::string reason;
    std::string baseTag; ///< The ETag of the application that the candidate replaces
    std::vector<std::string> approvedBy;
    std::string text; ///< All that parse() has got
};

/// What /app/NAME/rollout says.
struct RolloutRecord : ChangeRecord {
    std::string version; ///< The time of the start
    RolloutState phase = RolloutState::Running;
    std::size_t step = 1; ///< From 1 to the number of steps
    std::vector<std::vector<std::string>> steps; ///< The paths of the hosts that each step adds
    std::vector<RolloutHost> skipped; ///< A host that has gone during the rollout may also be in a step.
    std::vector<RolloutHost> tolerated;
    std::set<std::string> reached; ///< The hosts that have had their turn. It is exact only after the end.
    std::vector<std::string> unproven; ///< The hosts that cannot show that they have loaded the candidate
    std::vector<std::string> untestedPatches;
    std::vector<std::string> lastInstances; ///< The hosts besides which their services had no serving one
    std::map<std::string, InstanceShare> restartBudgets; ///< At the start, by the paths of the services
    std::vector<std::string> oldClients; ///< Compat(0.2.0): These hosts change with their whole step.
    std::optional<InstanceShare> maxUnavailable; ///< Compat(0.2.0): Nothing if it has no turns; see turnLimitOf().
    InstanceShare tolerate;
    RolloutWaves waves;
    std::optional<std::size_t> turnsAtEnd; ///< The field `reached`
    bool returnsNow = false; ///< It was aborted without batches.
    bool isUrgent = false;
    RolloutHost failure; ///< Empty unless it was taken back
    std::string proposal; ///< The id of the proposal that it comes from; may be empty
    std::vector<ConfigValue> metrics;
    std::string bake; ///< Seconds
    std::string timeout; ///< Seconds; may be empty
    std::string startTimeout; ///< Seconds; empty unless instances start slowly
    std::string endedAt;

    /// Returns nothing if the text is no rollout.
    static std::optional<RolloutRecord> parse(std::string_view text);
    /// Checks nothing, and sets neither `phase`, `reached` nor `text`.
    static RolloutRecord read(const ConfigValue &json);

    [[nodiscard]] bool hasEnded() const { return phase > RolloutState::Promoting; }
    [[nodiscard]] bool isRolledBack() const
    {
        return phase == RolloutState::Aborted || phase == RolloutState::TakenBack;
    }
    /// Returns how long an instance may take to be healthy with another version.
    [[nodiscard]] std::chrono::seconds healthTimeout() const;
    /// Returns how long the turns of another application may take without any progress, under a restart budget.
    [[nodiscard]] std::chrono::seconds budgetPatience() const;
    /// Returns whether this is the same rollout as the other one, and has come further.
    [[nodiscard]] bool isAheadOf(const RolloutRecord &other) const;
    /// Returns the hosts of all steps, without those that have gone during the rollout.
    [[nodiscard]] std::vector<std::string> remainingHosts() const;
    /// Returns the paths of the services of all hosts, including the skipped ones.
    [[nodiscard]] std::set<std::string> services() const;
    /// Returns how many hosts the first steps have.
    [[nodiscard]] std::size_t hostsInSteps(std::size_t count) const;
};

/// What /app/NAME/rollout/proposal says.
struct ProposalRecord : ChangeRecord {
    std::string id;
    ProposalState state = ProposalState::Waiting;
    std::size_t approvals = 0; ///< How many it needs
    std::vector<ConfigValue> options; ///< The parameters of its rollout
    ApiWarnings warnings; ///< As in RolloutProposal
    std::string policy;
    std::string rejectedBy;
    std::string detail; ///< Why it was rejected, or has failed
    std::string rollout; ///< The version of the rollout that it has started
    std::string createdAt;
    std::string updatedAt;

    /// Returns nothing if the text is no proposal.
    static std::optional<ProposalRecord> parse(std::string_view text);

    [[nodiscard]] bool isWaiting() const { return state == ProposalState::Waiting; }
    [[nodiscard]] std::size_t missingApprovals() const { return approvals - std::min(approvals, approvedBy.size()); }
};

/// Returns whether this is the state of a rollout or a proposal that has not ended.
[[nodiscard]] bool isStateInProgress(std::string_view state);

/// An entry of /app/NAME/rollout/readings.
struct RolloutReading {
    std::string at;
    std::size_t step = 0;
    std::string name;
    std::string limit;
    bool isGood = false;
    std::optional<double> value;
    std::string problem; ///< Why the value is missing

    /// Returns the oldest one first, or nothing if the record belongs to a rollout with another version.
    static std::optional<std::vector<RolloutReading>> parseAll(std::string_view text, std::string_view version);
};

} // namespace nesoi

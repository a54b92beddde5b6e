// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutrecord.h"

#include <cstddef>
#include <string>
#include <vector>

namespace nesoi::client
{

/// How the hosts that a rollout has reached are after its end.
struct Recovery {
    std::vector<std::string> healthy; ///< Alive with another version than the candidate
    std::vector<std::string> missing; ///< Have not reported that, or are gone
    std::vector<std::string> unknown; ///< Their service cannot be read.
    RolloutHost refusal; ///< What the host that has failed says itself; may be empty
};

/// Returns why a host has failed, such as "it has expired since the change.".
std::string describeFailure(const RolloutHost &failure);

/// Returns a sentence that says what a proposal waits for, or how it has ended. application: such as "/app/shop".
std::string describeProposal(const ProposalRecord &proposal, const std::string &application);

/// Makes the lines that describe a rollout. They contain texts from nodes, so they need printable().
class RolloutReport
{
public:
    /// The state must outlive the report.
    explicit RolloutReport(const RolloutRecord &state);

    /// Return a line for each cause for which some of these hosts are skipped, or have failed.
    [[nodiscard]] std::vector<std::string> skippedLines(const std::vector<RolloutHost> &hosts) const;
    [[nodiscard]] std::vector<std::string> toleratedLines(const std::vector<RolloutHost> &hosts) const;
    /// Returns which host stands in for a step whose hosts are gone, or an empty text. turns: RolloutTurns::count.
    [[nodiscard]] std::string substituteLine(std::size_t turns) const;
    /// Returns that these hosts get the candidate without a turn.
    [[nodiscard]] std::string repairLine(const std::vector<std::string> &hosts) const;
    /// Returns a text such as "4 of 9", or "4 of 9 in us" with waves. turns: as above.
    [[nodiscard]] std::string stepName(std::size_t step, std::size_t turns = 0) const;
    /// Returns which sites are lost and what follows from that, or an empty text.
    [[nodiscard]] std::string lossLine(const RolloutTurns &turns) const;
    /// Returns the line of a step that has begun. It counts from 1.
    [[nodiscard]] std::string stepLine(std::size_t step, const Recovery &recovery = {}) const;
    /// Returns the steps of a rollout that has not started, and the hosts that it would skip.
    [[nodiscard]] std::vector<std::string> planLines() const;
    /// Returns the last line of a rollout that has ended.
    [[nodiscard]] std::string endLine(const Recovery &recovery) const;
    /// Returns why the rollout was rolled back. The leader may have seen only that a host was gone, so the cause that
    /// the host names comes first.
    [[nodiscard]] const RolloutHost &failure(const Recovery &recovery) const;

private:
    [[nodiscard]] std::string nameOf(const std::string &host) const;
    [[nodiscard]] std::string namesOf(const std::vector<std::string> &hosts) const;
    [[nodiscard]] std::vector<std::string> linesByCause(const std::string &title, const std::vector<RolloutHost> &hosts,
                                                        std::string (*describe)(const RolloutHost &)) const;
    [[nodiscard]] std::vector<std::string> remainingHostsOfStep(std::size_t step) const;
    [[nodiscard]] std::vector<std::string> hostsOfStep(std::size_t step) const;
    [[nodiscard]] std::string substituteAt(std::size_t turns) const;
    [[nodiscard]] std::string outcomeOfLastStep(const Recovery &recovery) const;
    [[nodiscard]] std::string healthOf(const Recovery &recovery) const;

    const RolloutRecord &m_state;
    bool m_hasOneService = true;
};

} // namespace nesoi::client

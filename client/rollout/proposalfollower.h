// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/progress.h"
#include "common/api/rollouts/rolloutrecord.h"
#include "rollout/rolloutfollower.h"

#include <chrono>
#include <functional>
#include <optional>
#include <set>
#include <string>

namespace nesoi::client
{

/// Follows one proposal until it has ended, and then its rollout, whichever nodes respond. Functions that return an int
/// return an exit code.
class ProposalFollower
{
public:
    /// follower: sends the requests, and must outlive this object.
    ProposalFollower(RolloutFollower &follower, ProposalRecord proposal);

    /// Prints the proposal as it is. The exit code is 0 unless it has ended without its change.
    int show();
    /// Prints the approvals as they come, and then the rollout or why there is none.
    int follow();

    /// Waits a few seconds for the leader to react to an approval or a rejection. Prints nothing.
    void awaitLeader(const std::function<bool(const ProposalRecord &)> &hasReacted);
    /// Returns the rollout of the proposal. If the proposal has started one, waits until a node has it.
    std::optional<RolloutRecord> findRollout();

    [[nodiscard]] const ProposalRecord &proposal() const { return m_proposal; }
    [[nodiscard]] bool isReplaced() const { return m_isReplaced; }

private:
    [[nodiscard]] bool isWaiting() const;
    HttpResponse poll(std::chrono::seconds wait);
    std::optional<int> awaitEnd();
    void printApprovals();
    void print(const std::string &line);
    int finish();

    RolloutFollower &m_follower;
    ProposalRecord m_proposal; ///< The newest state that a node has sent
    Progress m_progress;
    std::string m_etag; ///< Of the last response, which may have had an older state
    std::set<std::string> m_printedApprovers;
    Clock::time_point m_sentAt; ///< Of the last poll
    bool m_isKnown = true; ///< The node that has responded last has this proposal.
    bool m_isReplaced = false; ///< A node has sent a later proposal.
};

} // namespace nesoi::client

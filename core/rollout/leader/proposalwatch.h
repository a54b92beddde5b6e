// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/hostreport.h"
#include "rollout/leader/leaderwrites.h"
#include "rollout/leader/metricwatch.h"
#include "rollout/records/proposal.h"

#include <optional>

namespace nesoi
{

/// The leader's work for the proposal of one application: it counts the approvals, plans the rollout, tries its metrics
/// and starts it.
///
/// Like the RolloutDriver, it acts on a finding only after it has heard from a majority since. Times are microseconds.
/// Not thread-safe.
class ProposalWatch
{
public:
    struct Moment {
        qint64 now = 0; ///< By a steady clock.
        qint64 clusterNow = 0; ///< Since 1970.
        qint64 heardMajorityAt = 0; ///< By the steady clock.
        bool hasCaughtUp = false; ///< The node has led long enough to know of a rejection or a write.
    };
    struct Step {
        bool isOver = false; ///< There is nothing left to watch.
        bool needsHorizon = false;
        std::optional<LeaderWrites> move{};
    };

    ProposalWatch(const Store &store, IsHostAlive isAlive, AskMetric askMetric, CheckCandidate check,
                  ResourcePath application);

    void notice() { m_dueAt = 0; } ///< Makes the next advance() read the records.
    void restart(); ///< Call it after a break in which another node may have led.
    /// Call it at least once a second.
    [[nodiscard]] Step advance(const Moment &moment);

private:
    /// What the leader would write now.
    struct Finding {
        std::optional<RolloutProposal> next{}; ///< Nothing: the proposal is deleted.
        std::vector<WriteRequest> writes{}; ///< Besides that.
    };

    [[nodiscard]] std::optional<Finding> examine(RolloutProposal next, const RecordPointer &application,
                                                 const RecordPointer &rollout, const Moment &moment);
    [[nodiscard]] std::optional<Finding> prepareStart(RolloutProposal next, const RecordPointer &application,
                                                      const Moment &moment);
    [[nodiscard]] std::optional<Finding> start(RolloutProposal next, const RecordPointer &previous,
                                               const Moment &moment);
    [[nodiscard]] std::vector<WriteRequest> writesOf(Finding &&finding, const Moment &moment) const;

    const Store &m_store;
    IsHostAlive m_isAlive;
    AskMetric m_askMetric;
    CheckCandidate m_check; ///< May be null.
    ResourcePath m_application;
    RecordPointer m_record;
    std::optional<RolloutProposal> m_proposal; ///< Nothing if the record is unreadable.
    PolicyPointer m_policy; ///< That of m_plan.
    std::optional<Rollout> m_plan; ///< It is made once, because that reads all hosts.
    std::optional<MetricWatch> m_trial;
    qint64 m_trialSince = 0;
    std::optional<ProposalState> m_foundState; ///< Of the last finding.
    std::optional<qint64> m_foundAt;
    std::optional<qint64> m_behindSince; ///< Since when the base or the policy of the proposal has been missing.
    std::optional<qint64> m_unplannedSince; ///< Since when it has been approved, but could not be planned.
    qint64 m_dueAt = 0;
};

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/expiryhorizon.h"
#include "rollout/leader/leaderwrites.h"
#include "rollout/leader/proposalwatch.h"
#include "rollout/leader/repairwatch.h"
#include "rollout/leader/reportcleaner.h"
#include "rollout/leader/returnwatch.h"
#include "rollout/leader/revertwatch.h"
#include "rollout/leader/stepwatch.h"
#include "rollout/records/rollout.h"
#include "store/batch.h"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace nesoi
{

/// A decision of the leader about one rollout. Its basis is the rollout, its turns and its application.
struct RolloutMove : LeaderWrites {
    RecordPointer from; ///< The record of the rollout that it is based on.
    RecordPointer turns; ///< The record of the rollout's turns that it is based on; may be null.
    std::optional<Rollout> to; ///< Nothing: the record is deleted.
    std::optional<RolloutTurns> toTurns{}; ///< If it is set, only the turns change.
};

/// Returns the paths for RolloutDriver::notice(). Most commits have none. Any thread may call it.
[[nodiscard]] std::vector<ResourcePath> pathsToNotice(const Commit &commit);

/// Starts proposed rollouts, moves rollouts on and reverts refused versions, while its node leads a majority
/// (docs/internals/rollouts.md).
///
/// It acts on a finding only after it has heard from a majority since. It keeps its timers in memory, and begins them
/// again after each break. Times are microseconds. Not thread-safe.
class RolloutDriver
{
public:
    static constexpr qint64 interval = 100'000; ///< The shortest time between two passes over all rollouts.
    static constexpr qint64 maxInterval = 1'000'000; ///< The longest Progress::pause.
    static constexpr qint64 intervalPerHost = 50; ///< Each pass reads all hosts, so large rollouts get fewer passes.
    static constexpr qint64 maxPause = 2'000'000; ///< After a longer one, another node may have led meanwhile.
    static constexpr qint64 recovery = 5'000'000; ///< The time to receive what has happened in such a pause.
    static constexpr qint64 catchUp = 2'000'000; ///< A new leader promotes no earlier: it may still lack a write.

    struct Situation {
        /// The node leads, is ready, and is neither cut off nor recovering (Liveness::isRecovering()).
        bool leads = false;
        ExpiryHorizon horizon{}; ///< GossipNode::expiryHorizon().
        qint64 steadyNow = 0; ///< By the clock of the horizon.
        qint64 clusterNow = 0; ///< Since 1970.
    };
    struct Progress {
        std::vector<RolloutMove> moves{};
        std::vector<LeaderWrites> writes{}; ///< Of proposals, reports, reverts, and the readings of metrics.
        bool needsHorizon = false; ///< Call GossipNode::advanceHorizon().
        bool isBusy = false; ///< Call advance() again after the pause.
        qint64 pause = interval; ///< Counted from Situation::steadyNow.
    };

    /// findReplaced: may be null if no policy asks for reverts.
    RolloutDriver(const Store &store, IsHostAlive isAlive, AskMetric askMetric, CheckCandidate check = {},
                  FindReplaced findReplaced = {});
    Q_DISABLE_COPY_MOVE(RolloutDriver)

    /// Makes the next advance() read this rollout and its proposal, or this report or host, or all policies.
    void notice(const ResourcePath &path);
    /// Call it after notice() and after the answer to a query, while it isBusy, and when Situation::leads may have
    /// changed. It reads all rollouts when the node begins to lead, and from then on only those that run or were
    /// noticed. Between two passes it reads only the noticed ones, so a write costs the same however many are running.
    [[nodiscard]] Progress advance(const Situation &situation);
    [[nodiscard]] std::vector<BlockedRevert> blockedReverts() const { return m_reverts.blocked(); }

private:
    enum class Finding : quint8 { None, NextTurns, Succeeded, Failed, Promote, Replaced, Delete };
    struct Watch {
        qint64 since = 0;
        RecordPointer record{};
        std::optional<Rollout> rollout{}; ///< Nothing if the record is unreadable.
        std::optional<ReturnWatch> rollback{}; ///< Of this rollout, or of one that it has replaced.
        RecordPointer turnsRecord{};
        RolloutTurns turns{};
        BatchGate::Ticket ticket{.issuedAt = since};
        std::optional<StepWatch> step{};
        std::optional<MetricWatch> metrics{}; ///< Of the step.
        std::optional<RepairWatch> repairs{}; ///< Of the step.
        StepWatch::Verdict verdict{};
        Finding finding = Finding::None;
        qint64 foundAt = 0;
        qint64 nextMoveAt = 0;
    };
    using Watches = std::map<ResourcePath, Watch>;
    using Proposals = std::map<ResourcePath, ProposalWatch>;

    void beginToLead(qint64 now);
    void readNoticed(const ResourcePath &path, const Situation &situation, Progress &progress);
    void followAll(const Situation &situation, Progress &progress);
    void followRollout(Watches::iterator watch, const Situation &situation, Progress &progress);
    void followProposal(Proposals::iterator watch, const Situation &situation, Progress &progress);
    [[nodiscard]] bool follow(const ResourcePath &path, Watch &watch, const Situation &situation, Progress &progress);
    void read(Watch &watch, const RecordPointer &record, const RecordPointer &application, qint64 now);
    [[nodiscard]] Finding examine(Watch &watch, const RecordPointer &application, const Situation &situation);
    [[nodiscard]] std::optional<RolloutTurns> admitTurns(Watch &watch, qint64 clusterNow);
    [[nodiscard]] RolloutMove decide(const Watch &watch, const RecordPointer &application, qint64 clusterNow) const;
    void promote(RolloutMove &move, const RolloutTurns &turns) const;
    void beginNextStep(Rollout &rollout) const;

    const Store &m_store;
    const IsHostAlive m_isAlive;
    const AskMetric m_askMetric;
    const CheckCandidate m_check; ///< May be null.
    bool m_leads = false;
    qint64 m_leadsSince = 0;
    qint64 m_lastCall = 0;
    qint64 m_nextPassAt = 0; ///< The earliest time for the next followAll().
    qint64 m_recoversAt = 0;
    std::set<ResourcePath> m_noticed;
    BatchGate m_gate{m_store, m_isAlive}; ///< The watches point to it.
    Watches m_watches; ///< The rollouts that may still need a move.
    Proposals m_proposals; ///< The same, by the paths of their rollouts.
    ReportCleaner m_reports;
    RevertWatch m_reverts;
};

} // namespace nesoi

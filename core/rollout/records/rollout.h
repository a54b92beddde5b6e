// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/hostcause.h"
#include "common/api/rollouts/rolloutstate.h"
#include "common/api/rollouts/rolloutturns.h"
#include "common/api/rollouts/rolloutwaves.h"
#include "resource/document.h"
#include "resource/metricgate.h"
#include "store/record.h"

#include <QByteArrayList>

#include <optional>
#include <vector>

namespace nesoi
{

[[nodiscard]] QByteArrayView rolloutStateName(RolloutState state); ///< Such as "taken-back".
/// Returns Rollout::base in the text of a rollout without parsing all of it, or nothing if it is unknown.
[[nodiscard]] std::optional<RecordVersion> rolloutBaseOf(QByteArrayView text);
/// Likewise, returns Rollout::maxUnavailable.
[[nodiscard]] std::optional<InstanceShare> rolloutTurnLimitOf(QByteArrayView text);

/// Returns whether this version of an application has the content of a candidate.
[[nodiscard]] bool hasContentOf(const Record &application, const Document &candidate);

using RolloutSteps = std::vector<std::vector<ResourcePath>>; ///< The hosts that each step adds.

/// The record /app/NAME/rollout: a candidate for an application, and how far it has come (docs/internals/rollouts.md).
///
/// The time of each record is that of the start plus a rank, which grows with step and state. So "the newest write
/// wins" never takes a rollout backwards. All times are microseconds, and moments are cluster time.
struct Rollout {
    static constexpr int maxSteps = 100;
    static constexpr qint64 rankSpan = 1000; ///< All ranks are below this.
    static constexpr qint64 maxDuration = qint64(7) * 24 * 3600 * 1'000'000; ///< Of bake and timeout.
    static constexpr qint64 defaultTimeout = qint64(defaultRolloutTimeout) * 1'000'000;

    Document candidate; ///< The application as it will be, without its time.
    qint64 startedAt = 0;
    RecordVersion base{}; ///< Of the application that the candidate replaces.
    RolloutState state = RolloutState::Running;
    int step = 1; ///< The hosts of this many steps try the candidate.
    RolloutSteps steps{};
    std::vector<RolloutHost> skipped{};
    qint64 bake = 0;
    std::optional<qint64> timeout{}; ///< Only if its user has set one; see healthTimeout().
    qint64 startTimeout = defaultTimeout; ///< The longest Instance::startTimeout() of its hosts at the start.
    /// Of each service in each site. Compat(0.2.0): Nothing if the rollout has no turns; see turnLimitOf().
    std::optional<InstanceShare> maxUnavailable{};
    InstanceShare tolerate{}; ///< How many hosts may fail after the first step.
    std::vector<RolloutHost> tolerated{};
    RolloutWaves waves{};
    std::vector<QByteArray> oldClients{}; ///< Compat(0.2.0): They take no turns, but change with their whole step.
    std::vector<QByteArray> unproven{}; ///< The hosts that cannot show that they have loaded the candidate.
    std::optional<size_t> reached{}; ///< How many hosts had had their turn when it was cut short.
    bool returnsNow = false; ///< The hosts return from the aborted candidate without waiting for their turns.
    bool isUrgent = false; ///< It skips some rules of a policy: RolloutOptions::isUrgent.
    QByteArray client{}; ///< Who has started it.
    QByteArray reason{};
    QByteArray proposal{}; ///< RolloutProposal::id, if the leader has started it from one.
    QByteArrayList approvedBy{};
    std::vector<MetricGate> metrics{}; ///< Each step needs a good reading of each.
    std::optional<RolloutHost> failure{};
    qint64 endedAt = 0; ///< Valid if hasEnded().
    CanonicalObject otherMembers{}; ///< Those of failedpins.h, and what later releases have added.

    /// Returns nothing if the record is no rollout that this release can continue.
    [[nodiscard]] static std::optional<Rollout> parse(const Record &record);
    /// Returns the text of the record, and its time in Document::ticks.
    [[nodiscard]] Document print() const;

    [[nodiscard]] ResourcePath path() const { return candidate.path.part(ResourceKind::Rollout); }
    [[nodiscard]] QByteArray version() const; ///< The time of the start, written like updated_at.
    [[nodiscard]] bool hasEnded() const { return state > RolloutState::Promoting; }
    [[nodiscard]] bool isRolledBack() const
    {
        return state == RolloutState::Aborted || state == RolloutState::TakenBack;
    }
    /// Returns how long an instance may take to be healthy with another version.
    [[nodiscard]] qint64 healthTimeout() const { return timeout.value_or(startTimeout); }
    /// Returns how many hosts its first steps have; by default, all of them.
    [[nodiscard]] size_t hostCount(int firstSteps = maxSteps) const;
    /// Returns how many hosts of a running rollout have had their turn.
    [[nodiscard]] size_t turnsGiven(const RolloutTurns &turns) const;
    /// Gives it a later state. If it was running, this also notes how far it has come.
    void cutShort(RolloutState later, const RolloutTurns &turns);
    [[nodiscard]] bool isCandidate(const Record &application) const { return hasContentOf(application, candidate); }
};

/// Returns whether a rollout needs nothing from the leader. It parses nothing, because most rollouts have ended.
[[nodiscard]] bool isRolloutSettled(const Record &rollout, const RecordPointer &application, const RolloutTurns &turns);
/// Returns a moment that is later than all ranks of a rollout or a proposal. record: may be null.
[[nodiscard]] qint64 momentAfterRanks(const RecordPointer &record);

/// record: of a rollout's turns; may be null or a tombstone.
[[nodiscard]] RolloutTurns turnsIn(const RecordPointer &record);
/// rollout: its path.
[[nodiscard]] Document printTurns(const ResourcePath &rollout, const RolloutTurns &turns);

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/watchedhost.h"
#include "rollout/leader/batchgate.h"
#include "rollout/leader/metricwatch.h"
#include "rollout/leader/sitewatch.h"

#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

/// Gives the hosts of the current step their turns, and finds out whether the step succeeds or fails.
///
/// Times are microseconds of a steady clock. Not thread-safe.
class StepWatch
{
public:
    /// A host may have expired only because the last leader has failed. So an expiry counts after this time, or after
    /// the host's ttl if that is longer.
    static constexpr qint64 expiryGrace = 5'000'000;
    /// Added to the timeout of a host that takes turns. It gives up by itself, and its report has the true cause.
    static constexpr qint64 reportGrace = 3'000'000;
    static constexpr qint64 laterWavePause = 1'000'000; ///< Between two readings of the hosts of later waves.
    static constexpr int maxRestarts = 3; ///< Of one host in one step, after it had the candidate.

    struct Verdict {
        bool hasSucceeded = false;
        std::optional<RolloutHost> failure{};
        std::optional<RolloutTurns> turns{}; ///< The record that releases the next batch.
        std::optional<qint64> bakingSince{}; ///< Nothing unless all hosts on trial are healthy.
    };

    /// watchedSince: since when this node has watched the rollout without a break.
    StepWatch(const Rollout &rollout, qint64 watchedSince, BatchGate &gate);

    /// Reads the hosts again. Call it several times a second. turns: the stored record.
    [[nodiscard]] Verdict update(const Store &store, const IsHostAlive &isAlive, const RolloutTurns &turns, qint64 now);
    /// Notes the hosts that were skipped or tolerated in the rollout. After a success, the current step then lists the
    /// hosts that have passed it. verdict: the last one.
    void conclude(Rollout &rollout, const Verdict &verdict) const;
    [[nodiscard]] MetricHosts metricHosts() const;
    /// Returns the turns that have been given in this step, even if the stored record is of an earlier one.
    [[nodiscard]] const RolloutTurns &turns() const { return m_turns; }
    /// Returns the hosts that the turns of the last verdict add, including the absent ones.
    [[nodiscard]] BatchGate::Hosts batchOf(const RolloutTurns &next) const;

private:
    /// What the failure of a host means for the step.
    enum class Role : quint8 {
        Ordinary,
        Canary, ///< No host of its wave has passed a step, so its failure is never tolerated.
        Tolerated, ///< It has failed in an earlier step, and is not on trial again.
    };
    enum class Phase : quint8 {
        Waiting, ///< It has not had its turn. In all other phases, it has.
        Trying,
        Baking, ///< It has run the candidate without a break since the bake began.
        Gone, ///< It was absent at its turn, has been stopped, or its site is left out.
        Failed, ///< It tries again if it recovers.
        Refused, ///< This is final, even if a restart makes it forget its refusal.
    };
    /// The link to the site of a host.
    enum class Link : quint8 {
        Irrelevant, ///< The host has no site or has failed already, or its site is down.
        Up,
        Quiet, ///< Nothing has come from the site lately, so the host's timeout does not count yet.
        Lost, ///< The same, and the timeout starts again when the site is back.
    };

    struct Host : WatchedHost {
        Role role = Role::Ordinary;
        Phase phase = Phase::Waiting; ///< Only the transitions below change it.
        Link link = Link::Irrelevant;
        std::optional<RolloutHost> failure{}; ///< Only in the phases Failed and Refused.
        qint64 failedAt = 0;
        std::optional<qint64> missingSince{}; ///< Nothing while it is alive with the candidate.
        int restarts = 0;
        QByteArray trialId{}; ///< The last one since the last restart that was counted.
        qint64 bakedAt = 0; ///< The end of the bake, by the times of its records.
        qint64 heardAt = 0; ///< When its record has arrived.
        SiteWatch::Site *ownSite = nullptr; ///< Null if it has none.
        bool hasReported = false; ///< It has been seen with the candidate.
        bool isRepair = false; ///< It was failing before it got the candidate.
        qint64 aliveAt = SiteWatch::never;
        qint64 excusedUntil = SiteWatch::never; ///< Until then, the link or another application may explain an expiry.

        [[nodiscard]] bool isIn(SiteWatch::State state) const { return ownSite && ownSite->state == state; }
        [[nodiscard]] bool hasTurn() const { return phase != Phase::Waiting; }
        [[nodiscard]] bool isOutOfReach() const { return link == Link::Quiet || link == Link::Lost; }
        /// Returns whether its failure says nothing about the candidate.
        [[nodiscard]] bool isUnrepaired() const { return isRepair && !hasReported; }
        /// Returns whether the step waits for it.
        [[nodiscard]] bool isOnTrial() const
        {
            return role != Role::Tolerated && (phase == Phase::Trying || phase == Phase::Baking);
        }

        void giveTurn() { phase = hasTurn() ? phase : Phase::Trying; }
        void revokeTurn() { phase = Phase::Waiting; }
        void beginBake(qint64 length);
        void interruptBake() { phase = phase == Phase::Baking ? Phase::Trying : phase; }
        void leave();
        /// next: Failed or Refused.
        void fail(Phase next, RolloutHost cause, qint64 now);
        void resume();
    };

    void follow(const RolloutTurns &turns);
    void followRepairs(const RolloutTurns &turns);
    [[nodiscard]] SiteWatch::Verdict readHosts(const Store &store, const IsHostAlive &isAlive, qint64 now);
    [[nodiscard]] size_t currentWave(qint64 now) const;
    void countInSite(const Host &host, qint64 now) const;
    static void examineLink(Host &host, qint64 now);
    void examine(Host &host, qint64 now);
    [[nodiscard]] bool isChanging(const Host &host, qint64 now) const;
    void noteRecord(Host &host, const RecordPointer &before, qint64 now);
    [[nodiscard]] std::optional<RolloutHost> failureOf(const Host &host, qint64 now) const;
    [[nodiscard]] std::optional<RolloutHost> failureOfStep() const;
    [[nodiscard]] bool hasExpired(const Host &host, qint64 now) const;
    [[nodiscard]] bool isOverdue(const Host &host, qint64 now) const;
    [[nodiscard]] bool isAwaited(const Host &host, qint64 now) const;
    [[nodiscard]] bool isAvailable(const Host &host, qint64 now) const;
    [[nodiscard]] std::optional<RolloutTurns> nextBatch(qint64 now) const;
    [[nodiscard]] std::optional<RolloutTurns> turnsUpTo(size_t count, qint64 now) const;
    [[nodiscard]] Verdict awaitAnyHost(qint64 now);
    [[nodiscard]] bool bake(qint64 now);
    [[nodiscard]] RolloutHost silence(const Host &host) const;
    [[nodiscard]] static bool hasOutlivedBake(const Host &host, qint64 bakeEnd);

    ResourcePath m_application;
    QByteArray m_version;
    int m_step;
    qint64 m_bake;
    qint64 m_timeout;
    InstanceShare m_maxUnavailable;
    qint64 m_watchedSince;
    BatchGate *m_gate;
    std::unique_ptr<SiteWatch> m_sites; ///< The hosts point into it.
    size_t m_wave = 0; ///< The last currentWave().
    qint64 m_laterWavesAt = SiteWatch::never; ///< When their hosts are read next.
    std::vector<Host> m_hosts; ///< Of all steps.
    size_t m_readHosts = 0; ///< How many of them an update reads.
    size_t m_tolerance = 0; ///< How many hosts may have failed, in all steps.
    size_t m_stepBegin = 0; ///< The index of the first host of the current step.
    size_t m_stepEnd = 0;
    RolloutTurns m_turns;
    std::optional<qint64> m_healthySince; ///< Since when no host has been awaited.
    std::optional<qint64> m_emptySince; ///< Since when no host has been on trial.
    qint64 m_bakingSince = 0;
};

} // namespace nesoi

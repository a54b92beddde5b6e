// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutpart.h"
#include "turns/doubts.h"
#include "turns/scouts.h"

#include <map>
#include <memory>
#include <utility>

namespace nesoi
{

/// All nodes must use the same order, or they would admit different instances.
enum class TurnOrder : quint8 {
    LongestWait, ///< Masters come last.
    Names, ///< Compat(0.5.0): Its nodes also require a canary for an undo, and give no turns for new hosts.
};

/// Parses a rollout only once for all its services, because its record names the hosts of all of them.
class SharedSeats
{
public:
    [[nodiscard]] std::shared_ptr<RolloutSeats> of(const Record &rollout);
    void forgetUnused();

private:
    std::map<std::pair<ResourcePath, RecordVersion>, std::shared_ptr<RolloutSeats>> m_all;
};

/// The stored version of one application in one service: who may try it, and whether it is held back.
class VersionTurns
{
public:
    /// The first or the second trials of the version.
    struct Trials {
        bool hasPassed = false;
        bool isRunning = false;
        bool isHeld = false;
        bool isDeferred = false;
    };
    struct Waiter {
        size_t rank = 0; ///< The number of those that would be canaries before it
        qint64 since = 0; ///< The oldest version that it has not tried
        bool goesLast = false;
        bool needsCanary = true;
        bool isAdmitted = false; ///< It waits only for the budget.
    };

    /// application: exists. last: from the previous reading; may be null.
    VersionTurns(const Store &store, RecordPointer application, const VersionTurns *last, SharedSeats &seats,
                 TurnOrder order, qint64 now);

    /// Call it for each instance, in the order of inQueueOrder(), and then conclude(). The members must outlive that.
    void count(const QueueMember &member, const ReportedVersions &versions);
    void conclude();

    [[nodiscard]] const Record &application() const { return *m_application; }
    /// Returns whether a rollout is about to interrupt an instance.
    [[nodiscard]] bool isInRollout(const QueueMember &member, const ReportedVersions &versions) const;
    /// Returns null unless the instance waits for the version, and no rollout pauses the turns.
    [[nodiscard]] const Waiter *waiterOf(const QueueMember &member) const;
    /// Fills in all that does not depend on the budget. member: null unless the instance uses the application.
    void describe(const QueueMember *member, TurnPlace &place) const;

private:
    struct Candidate {
        const QueueMember *member = nullptr;
        bool isSecondTrial = false;
        bool cannotWrite = false;
        Waiter waiter{};
    };

    [[nodiscard]] const Doubts &doubtsOf(const QueueMember &member) const;
    [[nodiscard]] bool waitsForLastVersion(const ReportedVersions &versions) const;
    void countProgress(const QueueMember &member, const ReportedVersions &versions);
    void rankWaiters();

    RecordPointer m_application;
    TurnOrder m_order;
    qint64 m_now;
    RecordPointer m_rollout; ///< Null unless it is running or rolling back.
    std::shared_ptr<RolloutSeats> m_seats; ///< Of that rollout
    bool m_isPromoted = false;
    bool m_hadPassed = false; ///< At the previous reading
    WaveLabels m_sites;

    Trials m_first;
    Trials m_second;
    size_t m_serving = 0;
    size_t m_refusals = 0;
    qint64 m_refusedAt = 0; ///< When the last of them was lost, or now if one has reported its refusal
    bool m_isDoubted = false; ///< An instance has refused the version, or fails with it.
    bool m_hasNextCanary = false; ///< An instance that can write its file waits for its first trial.
    bool m_isUndo = false; ///< An instance has served with this content before.
    bool m_hasReplica = false; ///< An instance that is no master tries the version, or will.
    qint64 m_newestOnReplica = 0; ///< The newest version with which such an instance serves
    bool m_isStartingWithIt = false; ///< An instance has begun its first trial, and is not healthy yet.
    QByteArray m_stoppedCanary; ///< The path of the first instance that could try the version at its next start
    std::vector<Candidate> m_candidates; ///< Until conclude()
    std::vector<const QueueMember *> m_doubters; ///< Until conclude()
    std::map<QByteArray, Waiter> m_waiters; ///< By their paths
    std::map<qint64, size_t> m_earlier; ///< How many instances have each earlier version
    std::map<std::string, Doubts> m_doubts; ///< For each site
    Scouts m_scouts;
};

} // namespace nesoi

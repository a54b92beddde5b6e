// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutpart.h"
#include "turns/doubts.h"

#include <map>
#include <memory>

namespace nesoi
{

[[nodiscard]] std::optional<InstanceShare> restartBudgetOf(const Store &store, const ResourcePath &service);
/// Returns whether the instances of a service get this version within its restart budget.
[[nodiscard]] bool takesTurnsInService(const Store &store, const Record &application, const ResourcePath &service);
/// Returns how long an interrupted instance uses the budget: for a start that fails, and for the way back.
[[nodiscard]] constexpr qint64 maxInterruptionOf(qint64 startTimeout)
{
    return 2 * startTimeout;
}

/// Has one queue for each service, across all its applications. It orders the instances that have a TurnState, and
/// advises those with a DoubtState (docs/internals/turns.md). It reads the instances of a service at most once a
/// second, and only while it is asked.
///
/// Times are the cluster's, in microseconds since 1970. Not thread-safe.
class ServiceTurns
{
public:
    struct Activity {
        size_t size = 0; ///< The instances that serve, or are interrupted for a version.
        size_t trying = 0; ///< Those that use the budget, unless a rollout is about to change them.
        size_t waiting = 0; ///< Those that wait only for the budget, and can write their files.
        qint64 startTimeout = Rollout::defaultTimeout; ///< The longest one of those that serve or are interrupted.
    };

    ServiceTurns(const Store &store, IsHostAlive isAlive);

    [[nodiscard]] TurnPlace placeOf(const Record &application, const ResourcePath &host, qint64 now);
    [[nodiscard]] Activity activityOf(const ResourcePath &service, qint64 now);

private:
    struct Member {
        Instance instance;
        qint64 seenAt = 0;

        // From its attributes:
        HybridTime changedAt{};
        ReportedVersions::Map versions{}; ///< Only of the applications that its token may read.
        std::vector<std::string> labels{};
        std::optional<DoubtState> doubt{};
        bool lacksSecret = false; ///< Such a refusal comes before any trial, and can end by itself.
        bool isInterrupted = false;
        qint64 startTimeout = Rollout::defaultTimeout;

        bool cannotWrite = false; ///< It has failed to write the stored version of an application.
        bool isChanging = false; ///< It uses the budget.
        bool mayHaveTurn = false; ///< It is changing, or may begin at any moment.
        qint64 downAt = 0; ///< When it was last seen changing without a live host.
        std::optional<size_t> waitersAhead{};

        [[nodiscard]] bool isDownTooLong(qint64 now) const;
    };
    /// The first or the second trials of a version.
    struct Trials {
        bool hasPassed = false;
        bool isRunning = false;
        bool isHeld = false;
        bool isDeferred = false;
        std::map<QByteArray, size_t> waiters{}; ///< Their paths, each with the number of those before it.

        [[nodiscard]] bool admits(const QByteArray &host) const;
    };
    /// The stored version of one application in the service.
    struct Change {
        RecordPointer application{};
        RecordPointer rollout{}; ///< Null unless it is running or rolling back.
        std::shared_ptr<RolloutSeats> seats{}; ///< Of that rollout.
        bool isPromoted = false;
        WaveLabels sites{};
        Trials first{};
        Trials second{};
        size_t serving = 0;
        size_t refusals = 0;
        bool hasNextCanary = false; ///< An instance that can write its file waits for its first trial.
        std::map<qint64, size_t> earlier{}; ///< How many instances have each earlier version.
        std::map<std::string, Doubts> doubts{}; ///< For each site.

        [[nodiscard]] const Trials &trialsOf(const ReportedVersions &versions) const;
        [[nodiscard]] bool isInRollout(const Member &member, const ReportedVersions &versions) const;
        [[nodiscard]] qint64 startVersion() const;
        void count(const Member &member, const ReportedVersions &versions, qint64 now);
        void conclude();
    };
    struct Queue {
        qint64 readAt = 0;
        std::map<QByteArray, Member> members{}; ///< By their paths.
        std::map<ResourcePath, Change> changes{}; ///< By their applications.
        Activity activity{};
        size_t changing = 0;
        size_t admitted = 0; ///< Those that have a place so far.
        size_t limit = 1;
    };

    [[nodiscard]] Queue &queueOf(const ResourcePath &service, qint64 now);
    void readMembers(Queue &queue, const ResourcePath &service) const;
    void readAttributes(Member &member) const;
    void readChanges(Queue &queue) const;
    [[nodiscard]] Change readChange(const ResourcePath &application, const Change &last) const;
    static void count(Queue &queue, Member &member);
    static void enqueue(Queue &queue, Member &member);

    const Store &m_store;
    const IsHostAlive m_isAlive;
    std::map<ResourcePath, Queue> m_queues; ///< By their services.
    qint64 m_sweptAt = 0;
};

} // namespace nesoi

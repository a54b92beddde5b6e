// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "turns/versionturns.h"

#include <map>

namespace nesoi
{

[[nodiscard]] std::optional<InstanceShare> restartBudgetOf(const Store &store, const ResourcePath &service);
/// Returns whether the instances of a service get this version within its restart budget.
[[nodiscard]] bool takesTurnsInService(const Store &store, const Record &application, const ResourcePath &service);

/// The gate for all interruptions of a service. It has one queue for each service, across its applications and the
/// hosts in its templates (docs/internals/turns.md). It reads the instances of a service at most once a second, and
/// only while it is asked. A queue needs about 500 bytes and the labels for each instance, and 200 bytes for each
/// application of an instance whose versions no other one has.
///
/// Times are the cluster's, in microseconds since 1970. Not thread-safe.
class ServiceTurns
{
public:
    struct Activity {
        size_t size = 0; ///< The instances that serve, or use the budget.
        size_t limit = 1; ///< How many of them may use it
        size_t trying = 0; ///< Those that have a turn, unless a rollout is about to change them.
        size_t absent = 0; ///< The part of the budget that is used without a turn
        size_t waiting = 0; ///< Those that wait only for the budget, and can write their files.
        qint64 startTimeout = Rollout::defaultTimeout; ///< How long the queue may stand still for one start
    };

    ServiceTurns(const Store &store, IsHostAlive isAlive);

    void setOrder(TurnOrder order) { m_order = order; }
    [[nodiscard]] TurnPlace placeOf(const Record &application, const ResourcePath &host, qint64 now);
    /// Returns the place of a restart for new hosts in a template, or nothing if it needs no turn. Its version is the
    /// present time, which the instance reports as the beginning of its wait.
    [[nodiscard]] std::optional<TurnPlace> placeForHosts(const ResourcePath &host, qint64 now);
    /// Returns how many go before a host that waits only for the budget. Returns nothing in the order of names.
    [[nodiscard]] std::optional<size_t> rankOf(const ResourcePath &host, qint64 now);
    [[nodiscard]] Activity activityOf(const ResourcePath &service, qint64 now);

private:
    struct Queue {
        qint64 readAt = 0;
        std::map<QByteArray, QueueMember> members{}; ///< By their paths.
        SharedVersions versions{};
        std::map<ResourcePath, VersionTurns> changes{}; ///< By their applications.
        Activity activity{};
        qint64 longestStart = 0; ///< The longest start timeout of those that serve, or have done so recently
        size_t turns = 0; ///< All that use the budget for a turn
        bool isDown = false; ///< No instance serves or has a turn.

        [[nodiscard]] TurnPlace commonPlace() const;
        [[nodiscard]] size_t batchesAheadOf(const QueueMember &member) const;
    };

    [[nodiscard]] Queue &queueOf(const ResourcePath &service, qint64 now);
    void readMembers(Queue &queue, const ResourcePath &service) const;
    void readChanges(Queue &queue);
    static void countBudget(Queue &queue, InstanceShare budget);
    static void decideUse(Queue &queue, QueueMember &member);
    void enqueue(Queue &queue, const std::vector<QueueMember *> &members) const;

    const Store &m_store;
    const IsHostAlive m_isAlive;
    TurnOrder m_order = TurnOrder::LongestWait;
    std::map<ResourcePath, Queue> m_queues; ///< By their services.
    SharedSeats m_seats;
    qint64 m_sweptAt = 0;
};

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/watchedhost.h"
#include "turns/serviceturns.h"

#include <map>
#include <optional>
#include <set>

namespace nesoi
{

/// Lets one application at a time change the hosts of a service with a restart budget
/// (docs/internals/rollouts.md#restart-budgets).
///
/// It forgets what the watches do not repeat, so nothing has to be released. Times are microseconds of a steady clock.
/// Not thread-safe.
class BatchGate
{
public:
    using Hosts = std::set<ResourcePath>;
    enum class Direction : quint8 { Forward, Back };

    /// What the gate needs to know about the next batch of an application. Each batch gets a new one.
    struct Ticket {
        qint64 issuedAt = 0; ///< The oldest ticket goes first.
        std::optional<size_t> queueLength{};
        std::map<size_t, int> queueLengths{}; ///< How often the queue has reached each length.
        qint64 progressAt = 0;
        /// Set if admit() has refused because instances of this service are down.
        std::optional<ResourcePath> awaitedService{};
    };

    BatchGate(const Store &store, const IsHostAlive &isAlive);

    void setTime(qint64 now, qint64 clusterNow);
    /// Admits nothing until the watches have found the batches that an earlier leader has left open.
    void beginToLead();
    void forgetSettled();

    void noteChanging(const ResourcePath &application, const ResourcePath &host);
    void noteAwaitingRollback(const ResourcePath &application, const ResourcePath &host);
    /// Returns whether a batch may begin, and then counts it as open. Ask in each pass until its record is stored.
    [[nodiscard]] bool admit(const ResourcePath &application, const Hosts &batch, Direction direction, Ticket &ticket);

    /// Returns how many hosts of a service may change together, or nothing if it has no budget.
    [[nodiscard]] std::optional<size_t> limitOf(const ResourcePath &service);
    /// Returns whether a host has its turn for another application.
    [[nodiscard]] bool isChangedByOther(const ResourcePath &application, const ResourcePath &host) const;

private:
    /// What one application does with one service.
    struct Claim {
        std::map<ResourcePath, qint64> changingUntil{}; ///< By host.
        qint64 returnsUntil = 0;
        qint64 asksSince = 0;
        qint64 asksUntil = 0;
        qint64 issuedAt = 0; ///< Of the ticket with which it asks.
    };

    [[nodiscard]] bool askFor(const ResourcePath &service, const ResourcePath &application, Direction direction,
                              const Ticket &ticket);

    const Store &m_store;
    const IsHostAlive m_isAlive;
    ServiceTurns m_queues;
    qint64 m_now = 0;
    qint64 m_clusterNow = 0;
    qint64 m_opensAt = 0;
    std::map<ResourcePath, std::map<ResourcePath, Claim>> m_claims; ///< By service and application.
};

} // namespace nesoi

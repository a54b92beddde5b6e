// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/batchgate.h"

#include "instances/instances.h"

#include <algorithm>
#include <tuple>

namespace nesoi
{

namespace
{

constexpr qint64 gateGathering = 200'000; ///< Rollouts that become ready together all ask before one is admitted.
/// Instances queue again for second trials. A queue that keeps returning to the same length makes no progress.
constexpr int maxQueueRounds = 20;

} // namespace

BatchGate::BatchGate(const Store &store, const IsHostAlive &isAlive)
    : m_store(store)
    , m_isAlive(isAlive)
    , m_queues(store, isAlive)
{
}

void BatchGate::setTime(qint64 now, qint64 clusterNow)
{
    m_now = now;
    m_clusterNow = clusterNow;
}

void BatchGate::beginToLead()
{
    m_opensAt = m_now + TurnBudget::settleTime;
}

void BatchGate::forgetSettled()
{
    for (auto &[service, claims] : m_claims) {
        for (auto &[application, claim] : claims)
            std::erase_if(claim.changingUntil, [this](const auto &host) { return host.second <= m_now; });
        std::erase_if(claims, [this](const auto &entry) {
            const Claim &claim = entry.second;
            return claim.changingUntil.empty() && std::max(claim.returnsUntil, claim.asksUntil) <= m_now;
        });
    }
    std::erase_if(m_claims, [](const auto &entry) { return entry.second.empty(); });
}

void BatchGate::noteChanging(const ResourcePath &application, const ResourcePath &host)
{
    if (const ResourcePath service = host.collection(); restartBudgetOf(m_store, service))
        m_claims[service][application].changingUntil[host] = m_now + TurnBudget::settleTime;
}

void BatchGate::noteAwaitingRollback(const ResourcePath &application, const ResourcePath &host)
{
    if (const ResourcePath service = host.collection(); restartBudgetOf(m_store, service))
        m_claims[service][application].returnsUntil = m_now + TurnBudget::settleTime;
}

bool BatchGate::admit(const ResourcePath &application, const Hosts &batch, Direction direction, Ticket &ticket)
{
    std::set<ResourcePath> services;
    for (const ResourcePath &host : batch)
        services.insert(host.collection());
    std::erase_if(services, [this](const ResourcePath &service) { return !restartBudgetOf(m_store, service); });
    bool isNext = true;
    size_t queued = 0;
    qint64 patience = 0;
    ticket.awaitedService.reset();
    for (const ResourcePath &service : services) {
        if (!askFor(service, application, direction, ticket))
            isNext = false;
        const ServiceTurns::Activity activity = m_queues.activityOf(service, m_clusterNow);
        queued += activity.trying + (direction == Direction::Forward ? activity.waiting : 0);
        if (activity.absent >= activity.limit) {
            queued += activity.absent;
            ticket.awaitedService = service;
        }
        patience = std::max(patience, maxInterruptionOf(activity.startTimeout));
    }
    if (queued != ticket.queueLength && ++ticket.queueLengths[queued] <= maxQueueRounds)
        ticket.progressAt = m_now;
    ticket.queueLength = queued;
    if (!isNext || (queued > 0 && m_now < ticket.progressAt + patience))
        return false;
    ticket.awaitedService.reset();
    for (const ResourcePath &host : batch)
        noteChanging(application, host);
    return true;
}

/// Returns whether no other rollout or rollback comes first. All services have the same order, so no two applications
/// wait for each other.
bool BatchGate::askFor(const ResourcePath &service, const ResourcePath &application, Direction direction,
                       const Ticket &ticket)
{
    Claim &own = m_claims[service][application];
    if (own.asksUntil <= m_now || own.issuedAt != ticket.issuedAt)
        own.asksSince = m_now;
    own.asksUntil = m_now + TurnBudget::settleTime;
    own.issuedAt = ticket.issuedAt;
    const auto comesFirst = [&](const auto &entry) {
        const auto &[other, claim] = entry;
        if (other == application || !claim.changingUntil.empty())
            return other != application;
        if (const bool returns = claim.returnsUntil > m_now; returns != (direction == Direction::Back))
            return returns;
        return claim.asksUntil > m_now && std::tie(claim.issuedAt, other) < std::tie(own.issuedAt, application);
    };
    return m_now >= std::max(m_opensAt, own.asksSince + gateGathering)
        && std::ranges::none_of(m_claims[service], comesFirst);
}

std::optional<size_t> BatchGate::limitOf(const ResourcePath &service)
{
    if (!restartBudgetOf(m_store, service))
        return std::nullopt;
    return m_queues.activityOf(service, m_clusterNow).limit;
}

bool BatchGate::isChangedByOther(const ResourcePath &application, const ResourcePath &host) const
{
    if (!restartBudgetOf(m_store, host.collection()))
        return false;
    const auto changesHost
        = [&](const auto &entry) { return entry.first != application && entry.second.changingUntil.contains(host); };
    if (const auto claims = m_claims.find(host.collection());
        claims != m_claims.end() && std::ranges::any_of(claims->second, changesHost))
        return true;
    const std::optional<Instance> instance = instanceAt(m_store, m_isAlive, host, m_clusterNow);
    if (!instance || m_clusterNow >= instance->since + maxInterruptionOf(instance->startTimeout()))
        return false;
    return std::ranges::any_of(ReportedVersions::parse(instance->attributes()), [&](const auto &entry) {
        const std::optional<TurnState> turn = entry.second.turnState;
        return entry.first != application && (turn == TurnState::Trying || turn == TurnState::Retrying);
    });
}

} // namespace nesoi

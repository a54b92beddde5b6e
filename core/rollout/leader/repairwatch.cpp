// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/repairwatch.h"

#include "store/expiryindex.h"

#include <algorithm>
#include <cstdlib>

namespace nesoi
{

namespace
{

constexpr qint64 repairReadingPause = 1'000'000;
/// The machine of the first repair may be broken. After two, the candidate is unlikely to help.
constexpr size_t maxFailedRepairs = 2;

} // namespace

RepairWatch::RepairWatch(const Rollout &rollout)
    : m_application(rollout.candidate.path)
    , m_version(rollout.startedAt)
    , m_timeout(rollout.healthTimeout())
    , m_siteLabels(WaveLabels::parse(rollout.waves.labels))
{
    if (!rollout.maxUnavailable) // Compat(0.2.0): It has no turns.
        return;
    const SiteIndex sites(rollout.waves);
    for (size_t step = 0; step < rollout.steps.size(); ++step) {
        for (const ResourcePath &host : rollout.steps[step]) {
            m_seats.emplace_back(host, m_seats.size());
            m_services.insert(host.collection());
            if (std::cmp_less(step, rollout.step))
                m_reachedSites.insert(sites.of(asStd(host.text())).label);
        }
    }
    std::ranges::sort(m_seats);
    for (const RolloutHost &host : rollout.skipped) {
        if (const auto path = ResourcePath::parse(toByteArray(host.path)); path && host.cause == HostCause::Dead) {
            m_dead.insert(*path);
            m_services.insert(path->collection());
        }
    }
}

std::vector<std::string> RepairWatch::update(const Store &store, const IsHostAlive &isAlive, const RolloutTurns &turns,
                                             qint64 now)
{
    follow(turns, now);
    if (std::abs(now - m_readAt) < repairReadingPause)
        return m_chosen;
    m_readAt = now;
    m_chosen.clear();
    m_spared.clear();
    for (const ResourcePath &path : m_services) {
        if (!restartBudgetOf(store, path))
            continue;
        const Service service = read(store, isAlive, path, turns, now);
        choose(service);
        if (service.isRepairing && service.down >= service.serving)
            m_spared.insert(path);
    }
    return m_chosen;
}

void RepairWatch::follow(const RolloutTurns &turns, qint64 now)
{
    if (turns.repairs.size() == m_listedAt.size())
        return;
    m_listedAt.clear();
    for (const std::string &host : turns.repairs)
        m_listedAt.emplace(host, now);
    m_readAt = 0;
}

RepairWatch::Service RepairWatch::read(const Store &store, const IsHostAlive &isAlive, const ResourcePath &path,
                                       const RolloutTurns &turns, qint64 now) const
{
    const auto lacksTurn = [&](const ResourcePath &host) {
        const auto seat = std::ranges::lower_bound(m_seats, std::pair(host, size_t(0)));
        return m_dead.contains(host) || (seat != m_seats.end() && seat->first == host && seat->second >= turns.count)
            || std::ranges::count(turns.absent, asStd(host.text())) > 0;
    };
    Service service;
    for (const Instance &instance : instancesOf(store, isAlive, path, {.now = now})) {
        if (instance.isOutOfService)
            continue;
        if (const auto repair = m_listedAt.find(asStd(instance.path.text())); repair != m_listedAt.end()) {
            countRepair(instance, repair->second, now, service);
        } else if (instance.isAlive()) {
            ++service.serving;
        } else if (instance.state == InstanceState::Unhealthy) {
            ++service.down;
            if (lacksTurn(instance.path) && canTry(store, instance))
                service.failing.push_back({instance.path, instance.since, isMaster(instance.host->body())});
        }
    }
    return service;
}

void RepairWatch::countRepair(const Instance &instance, qint64 listedAt, qint64 now, Service &service) const
{
    const ReportedVersions versions = ReportedVersions::of(instance.attributes(), m_application);
    ++service.repairs;
    // If an outage has ended by itself, the other instances report that within this time.
    const auto reportTime
        = [&] { return std::max(TurnBudget::settleTime, lifetimeOf(instance.host->body()).ttl.value_or(0) / 2); };
    if (instance.isAlive() && versions.used == m_version && now >= instance.since + reportTime()) {
        ++service.serving;
        service.repairedAt = std::min(service.repairedAt.value_or(instance.since), instance.since);
    } else if (versions.refused != m_version && !hasExited(instance.state) && now < listedAt + m_timeout) {
        ++service.down;
        service.isRepairing = true;
    } else {
        ++(instance.isAlive() ? service.serving : service.down);
    }
}

bool RepairWatch::canTry(const Store &store, const Instance &instance) const
{
    const std::optional<HostReport> use
        = instance.host ? HostReport::parse(*instance.host, m_application) : std::nullopt;
    const ReportedVersions versions = ReportedVersions::of(instance.attributes(), m_application);
    return use && use->support == HostReport::Support::TriesCandidates && use->takesTurns
        && m_reachedSites.contains(m_siteLabels.siteOf(instance.labels()).label)
        && instance.mayRead(store, m_application) && versions.used != m_version && versions.refused != m_version;
}

/// An outage may end by itself, and a bad candidate must not be on many instances then. So one goes first.
void RepairWatch::choose(const Service &service)
{
    const bool needsFirst = !service.repairedAt && !service.isRepairing && service.repairs < maxFailedRepairs;
    for (const FailingHost &instance : service.failing) {
        const bool isFirst = needsFirst && !instance.isMaster;
        if (isFirst || instance.since < service.repairedAt.value_or(0))
            m_chosen.emplace_back(asStd(instance.path.text()));
        if (isFirst)
            return;
    }
}

std::optional<ResourcePath> RepairWatch::serviceToSpare(const BatchGate::Hosts &batch) const
{
    for (const ResourcePath &host : batch) {
        if (m_spared.contains(host.collection()))
            return host.collection();
    }
    return std::nullopt;
}

} // namespace nesoi

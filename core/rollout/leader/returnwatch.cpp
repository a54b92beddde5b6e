// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/returnwatch.h"

#include "store/recovery.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace nesoi
{

ReturnWatch::ReturnWatch(const Rollout &rollout, qint64 now, BatchGate &gate)
    : m_application(rollout.candidate.path)
    , m_version(rollout.version())
    , m_base(rollout.base)
    , m_baseVersion(rollout.base.time.toUpdatedAt())
    , m_timeout(rollout.healthTimeout())
    , m_maxUnavailable(rollout.maxUnavailable.value_or(InstanceShare()))
    , m_gate(&gate)
    , m_quietUntil(now + TurnBudget::settleTime)
{
    const RolloutReach reach{size_t(rollout.step), rollout.reached};
    std::vector<WatchedHost> planned = WatchedHost::allOf(rollout);
    m_hosts.reserve(planned.size());
    for (WatchedHost &host : planned) {
        const bool wasReached = !host.isSkipped && reach.includes(m_hosts.size(), size_t(host.step), host.takesTurns);
        m_hosts.push_back({std::move(host), true, wasReached});
    }
}

/// The hosts get the same indexes as in RolloutSeats.
void ReturnWatch::addRepairs(const std::vector<std::string> &repairs)
{
    m_repairs = repairs;
    std::erase_if(m_hosts, [](const Host &host) { return !host.isInStep; });
    const std::set<std::string_view> listed(repairs.begin(), repairs.end());
    std::set<ResourcePath> seated;
    for (const Host &host : m_hosts) {
        if (listed.contains(asStd(host.path.text())))
            seated.insert(host.path);
    }
    for (const std::string &repair : repairs) {
        if (const auto path = ResourcePath::parse(toByteArray(repair)); path && !seated.contains(*path))
            m_hosts.push_back(
                {{.path = *path, .service = path->collection().name().toByteArray(), .takesTurns = true}, false});
    }
}

bool ReturnWatch::isOver(const RolloutTurns &turns, const RecordPointer &application) const
{
    return turns.hasReturned(asStd(m_version)) || turns.version > asStd(m_version)
        || (application && application->version() > m_base);
}

std::optional<RolloutTurns> ReturnWatch::update(const Store &store, const IsHostAlive &isAlive,
                                                const RolloutTurns &turns, qint64 now)
{
    RolloutTurns next{.version = m_version.toStdString(), .phase = RolloutTurns::Phase::Returning};
    if (turns.isReturning(next.version))
        next = turns;
    if (turns.version == next.version && turns.repairs != m_repairs)
        addRepairs(turns.repairs);
    next.repairs = m_repairs;
    if (std::exchange(m_count, next.count) != next.count)
        m_quietUntil = now + TurnBudget::settleTime;

    // After a recovery, instances return to versions that are newer than the base.
    if (const auto recovered = recoveryTimeOf(store, m_application))
        m_baseVersion = recovered->toUpdatedAt();

    // The node that has accepted an abort may not have known the last batch.
    const bool isLastBatch = turns.version == next.version && turns.phase == RolloutTurns::Phase::Trying;
    TurnBudget budget(m_maxUnavailable, std::bind_front(&BatchGate::limitOf, m_gate));
    m_readHosts = std::min(m_readHosts + WatchedHost::maxFirstReadings, m_hosts.size());
    bool isBatchOpen = now < m_quietUntil || m_readHosts < m_hosts.size();
    for (size_t i = 0; i < m_readHosts; ++i) {
        Host &host = m_hosts[i];
        // A site also looks lost while its last live host restarts.
        const bool isRestarting = host.isReturning && !host.record && isDown(host, now);
        if (next.isLost(host.site) && !isRestarting) {
            host.isWaiting = false;
            host.downSince.reset();
            continue;
        }
        host.read(store, isAlive, m_application);
        host.wasReached = host.wasReached || (isLastBatch && i < turns.count && !host.isSkipped);
        examine(host, i < m_count, now);
        if (host.isWaiting)
            m_gate->noteAwaitingRollback(m_application, host.path);
        isBatchOpen = isBatchOpen || (host.isReturning && isDown(host, now));
        if (host.isAlive || host.isWaiting || isDown(host, now))
            budget.count(host, isDown(host, now));
    }
    if (const size_t known = next.lost.size(); m_readHosts == m_hosts.size()) {
        next.lost = withLostSites(next.lost);
        if (next.lost.size() > known)
            return next;
    }
    if (isBatchOpen)
        return std::nullopt;
    // The next rollout begins with this record, so hosts that have returned out of turn must be back, too.
    if (std::ranges::none_of(m_hosts, [&](const Host &host) { return host.isWaiting || isDown(host, now); }))
        return RolloutTurns{.version = next.version, .phase = RolloutTurns::Phase::Returned, .lost = next.lost};

    bool releasesAny = false;
    for (; next.count < m_hosts.size(); ++next.count) {
        const Host &host = m_hosts[next.count];
        if (host.isWaiting && !budget.take(host))
            break;
        releasesAny = releasesAny || host.isWaiting;
    }
    return releasesAny ? std::optional(next) : std::nullopt;
}

BatchGate::Hosts ReturnWatch::batchOf(const RolloutTurns &next) const
{
    BatchGate::Hosts batch;
    for (size_t i = m_count; i < next.count; ++i) {
        if (m_hosts[i].isWaiting)
            batch.insert(m_hosts[i].path);
    }
    return batch;
}

/// A lost site must neither hold up the others, nor find that all its hosts have had their turn when it is back.
std::vector<std::string> ReturnWatch::withLostSites(const std::vector<std::string> &known) const
{
    struct Site {
        bool wasReached = false;
        bool hasExpired = false;
        bool isAlive = false;
    };
    std::map<std::string_view, Site> sites;
    for (const Host &host : m_hosts) {
        Site &site = sites[host.site];
        site.wasReached = site.wasReached || host.wasReached;
        // Under a floor, an unhealthy instance lets its host expire while it rolls back.
        const bool returnsByItself = host.refusalOf(m_version) && host.isReportLatest();
        site.hasExpired = site.hasExpired || (host.record && !host.isAlive && !returnsByItself);
        site.isAlive = site.isAlive || host.isAlive;
    }
    std::set<std::string> lost(known.begin(), known.end());
    for (const auto &[label, site] : sites) {
        if (!label.empty() && site.wasReached && site.hasExpired && !site.isAlive)
            lost.emplace(label);
    }
    return {lost.begin(), lost.end()};
}

void ReturnWatch::examine(Host &host, bool hasTurn, qint64 now) const
{
    const bool hasStopped = host.hasStopped(m_version);
    const QByteArray used = host.usedVersion();
    // This includes the candidates of earlier rollouts. An expired host may only be cut off from the nodes.
    const bool hasCandidate = !hasStopped && (used == m_version || (used > m_baseVersion && used < m_version));
    host.wasReached = host.wasReached || hasCandidate;
    // An instance that is started again forgets its refusal, and may be healthy with the candidate.
    const bool returnsByItself = host.refusalOf(m_version) && host.isReportLatest();
    // While it restarts for another application, it has no host that shows the candidate.
    if (host.isWaiting && !hasTurn && !host.record && m_gate->isChangedByOther(m_application, host.path))
        return;
    const bool hasWaited
        = std::exchange(host.isWaiting, hasCandidate && host.takesTurns && !hasTurn && !returnsByItself);
    if (hasTurn && !host.isReturning && (hasCandidate || hasWaited)) {
        host.isReturning = true;
        host.downSince.reset();
    }
    if (hasStopped) {
        host.settlesAt = 0;
    } else if (!host.isWaiting && (hasCandidate || (host.wasReached && !host.isAlive))) {
        host.downSince = host.downSince.value_or(now);
        host.settlesAt = now + TurnBudget::settleTime;
        if (isDown(host, now))
            m_gate->noteChanging(m_application, host.path);
    }
}

bool ReturnWatch::isDown(const Host &host, qint64 now) const
{
    return host.downSince && now < std::min(host.settlesAt, *host.downSince + m_timeout);
}

} // namespace nesoi

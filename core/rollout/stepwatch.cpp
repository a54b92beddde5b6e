// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/stepwatch.h"

#include "store/expiryindex.h"

#include <algorithm>
#include <span>
#include <utility>

namespace nesoi
{

StepWatch::StepWatch(const Rollout &rollout, qint64 watchedSince, qint64 now)
    : m_application(rollout.candidate.path)
    , m_version(rollout.version())
    , m_bake(rollout.bake)
    , m_timeout(rollout.timeout.value_or(Rollout::defaultTimeout))
    , m_watchedSince(watchedSince)
{
    for (const std::vector<ResourcePath> &step : std::span(rollout.steps).first(size_t(rollout.step))) {
        for (const ResourcePath &host : step)
            m_hosts.push_back({host, now});
    }
}

StepWatch::Verdict StepWatch::update(const Store &store, const IsHostAlive &isAlive, qint64 now)
{
    std::optional<RolloutHost> failure;
    bool hasAllHosts = true;
    for (Host &host : m_hosts) {
        read(host, store.find(host.path), now);
        const bool hasNotExpired = isAlive(host.path);
        if (hasNotExpired && host.report && host.report->usedVersion == m_version)
            host.missingSince.reset();
        else
            host.missingSince = host.missingSince.value_or(now);
        hasAllHosts = hasAllHosts && !host.missingSince;
        if (host.report && host.report->refusedVersion == m_version) // It says more than any other failure.
            return {.failure = host.report->refusal};
        if (!failure)
            failure = failureOf(host, hasNotExpired, now);
    }
    if (!hasAllHosts || failure) {
        m_bakingSince.reset();
        return {.failure = failure};
    }
    if (!m_bakingSince) {
        m_bakingSince = now;
        for (Host &host : m_hosts)
            host.bakedAt = host.record->time.toMicroseconds() + m_bake;
    }
    const auto isProven = [end = *m_bakingSince + m_bake](const Host &host) { return hasOutlivedBake(host, end); };
    return {.hasSucceeded = now >= *m_bakingSince + m_bake && std::ranges::all_of(m_hosts, isProven)};
}

void StepWatch::read(Host &host, const RecordPointer &record, qint64 now)
{
    const RecordPointer before = std::exchange(host.record, record);
    if (!record) {
        if (!host.missingSince) {
            ++host.restarts;
            host.trialId.clear();
        }
        host.report.reset();
        return;
    }
    if (before && before->version() == record->version())
        return;
    host.heardAt = now;
    if (before && before->changedAt == record->changedAt)
        return;
    host.report = HostReport::parse(*record, m_application);
    host.ttl = lifetimeOf(record->body()).ttl;
    if (before && record->replaces != before->changedAt) // The host may have been deleted between two calls.
        m_bakingSince.reset();
    if (!host.report || host.report->trialId.isEmpty())
        return;
    // An instance that is killed does not delete its host, and may be back before that expires.
    if (const QByteArray last = std::exchange(host.trialId, host.report->trialId);
        !last.isEmpty() && last != host.trialId) {
        ++host.restarts;
        m_bakingSince.reset();
    }
}

std::optional<RolloutHost> StepWatch::failureOf(const Host &host, bool isAlive, qint64 now) const
{
    const QByteArray &path = host.path.text();
    if (host.record && !isAlive && now >= m_watchedSince + std::max(expiryGrace, host.ttl.value_or(0)))
        return RolloutHost{path, "expired", "Its heartbeats have stopped."};
    // Compat(0.2.0): Released and present clients and consoles match "It " at the start of each "silent" sentence,
    // "again and again" only in the first one, and "has ended" only in the second one.
    if (host.restarts > maxRestarts)
        return RolloutHost{path, "silent", "It has restarted again and again since the change."};
    if (!host.missingSince || now < *host.missingSince + m_timeout)
        return std::nullopt;
    const QByteArray time = " within " + QByteArray::number(double(m_timeout) / 1e6) + " s.";
    if (!host.record)
        return RolloutHost{path, "silent", "It has ended, and has not registered again" + time};
    return RolloutHost{path, "silent", "It has not become healthy with the change" + time};
}

/// Returns whether the host was still healthy after the bake. A failing one would seem alive until its ttl ends.
bool StepWatch::hasOutlivedBake(const Host &host, qint64 bakeEnd)
{
    if (!host.ttl)
        return true;
    // A heartbeat may be an old one that has arrived late. Or its time is early because a clock was set back.
    return host.heardAt > bakeEnd + (host.record->time.toMicroseconds() >= host.bakedAt ? 0 : *host.ttl);
}

} // namespace nesoi

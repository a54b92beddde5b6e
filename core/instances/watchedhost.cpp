// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/watchedhost.h"

#include "store/expiryindex.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

namespace nesoi
{

std::vector<WatchedHost> WatchedHost::allOf(const Rollout &rollout)
{
    const std::set<QByteArray> oldClients(rollout.oldClients.begin(), rollout.oldClients.end());
    std::set<std::string_view> skipped;
    for (const RolloutHost &host : rollout.skipped)
        skipped.insert(host.path);
    const SiteIndex sites(rollout.waves);
    std::set<QByteArray> services; // The hosts share these names.
    std::vector<WatchedHost> hosts;
    hosts.reserve(size_t(std::ranges::distance(rollout.steps | std::views::join)));
    for (size_t step = 0; step < rollout.steps.size(); ++step) {
        for (const ResourcePath &path : rollout.steps[step]) {
            const RolloutSite &site = sites.of(asStd(path.text()));
            hosts.push_back({.path = path,
                             .service = *services.insert(path.collection().name().toByteArray()).first,
                             .site = site.label,
                             .wave = site.wave,
                             .step = int(step) + 1,
                             .takesTurns = rollout.maxUnavailable && !oldClients.contains(path.text()),
                             .isSkipped = skipped.contains(asStd(path.text()))});
        }
    }
    return hosts;
}

void WatchedHost::read(const Store &store, const IsHostAlive &hasNotExpired, const ResourcePath &application)
{
    const auto ifItCounts = [&](const RecordPointer &found, WriterCheck &check) {
        const bool counts = found && !found->isTombstone() && check.passes(store, *found, path, application);
        return counts ? found : RecordPointer();
    };
    const RecordPointer latest = store.findIncludingTombstone(path);
    const RecordPointer before = std::exchange(record, ifItCounts(latest, writerOfHost));
    if (!record || !before || before->changedAt != record->changedAt) {
        const auto attributes = record ? HostReport::parse(*record, application) : std::nullopt;
        used = attributes ? attributes->usedVersion : QByteArray();
        reportedTrial = attributes ? attributes->trialId : QByteArray();
        const bool hasRefused = attributes && !attributes->refusedVersion.isEmpty();
        refusing = hasRefused ? std::make_shared<const HostReport>(*attributes) : nullptr;
        ttl = record ? lifetimeOf(record->body()).ttl : ttl;
    }
    hasNewSign = record && lastSign != HybridTime() && record->updatedAt() > lastSign;
    if (latest)
        lastSign = std::max(lastSign, latest->isTombstone() ? latest->replaces : latest->updatedAt());
    isAlive = record && hasNotExpired(path);

    const RecordPointer reported
        = takesTurns ? ifItCounts(store.find(path.part(ResourceKind::Report)), writerOfReport) : RecordPointer();
    if (std::exchange(reportRecord, reported) != reported) {
        const auto parsed = reported ? HostReport::parse(*reported, application) : std::nullopt;
        report = parsed ? std::make_shared<const HostReport>(*parsed) : nullptr;
    }
}

std::optional<RolloutHost> WatchedHost::refusalOf(const QByteArray &version) const
{
    if (refusing && refusing->refusedVersion == version)
        return refusing->refusal;
    return report && report->refusedVersion == version ? std::optional(report->refusal) : std::nullopt;
}

bool WatchedHost::hasStopped(const QByteArray &version) const
{
    return isReportLatest() && report->stoppedVersion >= version;
}

TurnBudget::TurnBudget(InstanceShare limit, LimitOfService limitOfService)
    : m_limit(limit)
    , m_limitOfService(std::move(limitOfService))
{
}

void TurnBudget::count(const WatchedHost &host, bool isDown)
{
    Service &service = m_services[{host.service, host.site}];
    ++service.size;
    if (isDown) {
        ++service.unavailable;
        ++m_unavailable[host.service];
    }
}

bool TurnBudget::take(const WatchedHost &host)
{
    Service &service = m_services[{host.service, host.site}];
    const size_t inSite = ++service.unavailable;
    const size_t inAllSites = ++m_unavailable[host.service];
    return inSite <= m_limit.batchOf(service.size)
        && inAllSites <= m_limitOfService(host.path.collection()).value_or(inAllSites);
}

} // namespace nesoi

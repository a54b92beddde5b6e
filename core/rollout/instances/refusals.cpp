// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/instances/refusals.h"

#include <algorithm>
#include <map>

namespace nesoi
{

namespace
{

/// Counts +1 for each application whose stored version the host has refused, and -1 for its other ones.
void voteOnCompanions(const Store &store, const ReportedVersions::Map &reported, std::map<ResourcePath, qint64> &votes)
{
    for (const auto &[path, versions] : reported) {
        if (const RecordPointer stored = store.find(path))
            votes[path] += versions.refuses(*stored) ? 1 : -1;
    }
}

} // namespace

bool mayHaveRefusals(const Record &host)
{
    return !topLevelMember(host.body(), host_attribute::refused).isNull();
}

RefusalTally RefusalTally::of(const Store &store, const IsHostAlive &isAlive, const Record &application)
{
    const ResourcePath path = application.path();
    std::vector<RecordPointer> records = store.recordsMentioning(path, ResourceKind::Host);
    std::ranges::stable_partition(records, [](const RecordPointer &host) { return mayHaveRefusals(*host); });
    RefusalTally tally{.hosts = std::ssize(records)};
    std::map<ResourcePath, qint64> votes;
    for (const RecordPointer &host : records) {
        if (tally.refused == 0 && !mayHaveRefusals(*host))
            break;
        const ReportedVersions::Map reported = ReportedVersions::parse(*host);
        if (!reported.contains(path))
            continue;
        const ReportedVersions &versions = reported.at(path);
        tally.isOpen = tally.isOpen || versions.refused >= application.time.toMicroseconds();
        if (!isAlive(host->path()) || !WriterCheck().passes(store, *host, host->path(), path))
            continue;
        ++tally.instances;
        tally.services.insert(host->path().collection());
        if (!versions.refuses(application))
            continue;
        ++tally.refused;
        if (versions.used == 0 || versions.used != application.replaces.toMicroseconds())
            continue;
        if (tally.returned++ == 0)
            tally.cause = HostReport::parse(*host, path).value_or(HostReport()).refusal.cause;
        voteOnCompanions(store, reported, votes);
    }
    for (const auto &[other, vote] : votes) {
        if (vote > 0 && other != path)
            tally.companions.push_back(other);
    }
    return tally;
}

bool RefusalTally::awaitsRestarts(const Store &store, const Record &application, qint64 now) const
{
    // After these causes, the program has had the version first, so the other instances have had their time.
    if (cause == HostCause::Exit || cause == HostCause::Check)
        return false;
    const HybridTime since = std::max(application.time, HybridTime::fromMicroseconds(now - Rollout::defaultTimeout));
    const qint64 absent = std::ranges::count_if(store.tombstones(), [&](const RecordPointer &deleted) {
        return deleted->time > since && deleted->pathKind() == ResourceKind::Host
            && services.contains(deleted->path().collection());
    });
    return 2 * returned <= instances + absent;
}

} // namespace nesoi

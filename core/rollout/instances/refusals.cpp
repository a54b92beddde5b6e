// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/instances/refusals.h"

#include "rollout/instances/oldclients.h"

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
        if (const RecordPointer stored = store.find(path); stored && !versions.isOnlyWaiting())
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
    RefusalTally tally{.hosts = std::ssize(store.recordsMentioning(path, ResourceKind::Host))};
    std::map<ResourcePath, qint64> votes;
    for (const Instance &instance : instancesOf(store, isAlive, path, {.filter = mayHaveRefusals})) {
        const ReportedVersions &versions = instance.versions;
        tally.isOpen = tally.isOpen || versions.refused >= application.time.toMicroseconds();
        if (!instance.runs() || !versions.refuses(application))
            continue;
        ++tally.refused;
        if (versions.used == 0 || versions.used != application.replaces.toMicroseconds())
            continue;
        if (tally.returned++ == 0)
            tally.cause = instance.use->refusal.cause;
        voteOnCompanions(store, ReportedVersions::parse(*instance.host), votes);
    }
    if (tally.refused == 0)
        return tally;
    for (const Instance &instance : instancesOf(store, isAlive, path)) {
        if (instance.runs() && instance.versions != ReportedVersions()) {
            ++tally.instances;
            tally.services.insert(instance.path.collection());
        } else if (instance.isTrusted && instance.state == InstanceState::Restarting) {
            tally.restarts.push_back(instance.since);
        }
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
    const qint64 known = std::ranges::count_if(restarts, [&](qint64 start) {
        return start > since.toMicroseconds() && start < now + Rollout::defaultTimeout;
    });
    const qint64 guessed = std::ranges::count_if(guessRestarts(store, since), [this](const RecordPointer &deleted) {
        return services.contains(deleted->path().collection());
    });
    return 2 * returned <= instances + known + guessed;
}

} // namespace nesoi

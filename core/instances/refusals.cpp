// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/refusals.h"

#include "common/api/instances/hostattributes.h"
#include "instances/oldclients.h"
#include "resource/statusrecords.h"

#include <algorithm>
#include <cstdlib>
#include <map>

namespace nesoi
{

namespace
{

bool blamesVersion(const RefusalRule &rule, const ReportedVersions &versions, const Record &application)
{
    const bool needsSecondTrial = versions.turnFor(application) >= TurnState::Suspected;
    return versions.blames(application) && (rule.isBlamed || !needsSecondTrial);
}

RefusalRule findRefusalRule(const Store &store, const IsHostAlive &isAlive, const Record &application)
{
    RefusalRule rule{CountingServices(store, application.path(), CountingServices::Purpose::Reverts)};
    const auto takesTurns
        = [](const Record &host) { return !topLevelMember(host.body(), host_attribute::turn).isNull(); };
    bool isCleared = false;
    for (const Instance &instance : instancesOf(store, isAlive, application.path(), {.filter = takesTurns})) {
        if (!instance.runs() || !rule.counting.includesHost(instance.path))
            continue;
        rule.isBlamed = rule.isBlamed || instance.versions.turnFor(application) == TurnState::Blamed;
        isCleared = isCleared || instance.versions.turnFor(application) == TurnState::Cleared;
    }
    rule.isBlamed = rule.isBlamed && !isCleared;
    return rule;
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
    for (const Instance &instance : instancesOf(store, isAlive, path, {.filter = mayHaveRefusals})) {
        tally.isOpen = tally.isOpen
            || (instance.versions.refused >= application.time.toMicroseconds()
                && mayCountForReverts(store, path, instance.path));
        if (instance.runs() && instance.versions.blames(application))
            ++tally.refused;
    }
    if (tally.refused == 0)
        return tally;
    tally.rule = findRefusalRule(store, isAlive, application);
    for (const Instance &instance : instancesOf(store, isAlive, path)) {
        const ReportedVersions &versions = instance.versions;
        if (!instance.isTrusted || !tally.rule.counting.includesHost(instance.path))
            continue;
        const bool isInterrupted = instance.report && isInterruptedInstance(instance.report->body());
        // A host that has expired with the version may only have lost its link, and must not tip the vote at once.
        const bool isUnheard
            = instance.state == InstanceState::Silent && versions.used == application.time.toMicroseconds();
        if ((instance.state == InstanceState::Restarting || isInterrupted || isUnheard)
            && !blamesVersion(tally.rule, versions, application))
            tally.restarts.push_back({instance.since, instance.startTimeout()});
        if (!instance.runs() || versions == ReportedVersions())
            continue;
        ++tally.instances;
        tally.services.insert(instance.path.collection());
        if (!blamesVersion(tally.rule, versions, application))
            continue;
        ++tally.blaming;
        if (versions.used == 0 || versions.used != application.replaces.toMicroseconds())
            continue;
        if (tally.returned.empty())
            tally.cause = instance.use->refusal.cause;
        tally.returned.push_back(instance.host);
    }
    return tally;
}

std::vector<ResourcePath> RefusalTally::findCompanions(const Store &store, const IsHostAlive &isAlive,
                                                       const Record &application, RefusalRule::Cache &rules) const
{
    const auto counts = [&](const Record &host, const ReportedVersions &versions, const Record &other) {
        const auto [entry, isNew] = rules.try_emplace(other.path());
        if (isNew)
            entry->second = findRefusalRule(store, isAlive, other);
        return entry->second.counting.includesHost(host.path()) && blamesVersion(entry->second, versions, other);
    };
    const auto exists = [&store](const ResourcePath &path) { return store.holds(path); };
    std::map<ResourcePath, qint64> votes;
    for (const RecordPointer &host : returned) {
        for (const auto &[path, versions] : ReportedVersions::parse(*host, exists)) {
            const RecordPointer other = store.find(path);
            if (other && path != application.path() && !versions.isOnlyWaiting())
                votes[path] += versions.refuses(*other) && counts(*host, versions, *other) ? 1 : -1;
        }
    }
    std::vector<ResourcePath> companions;
    for (const auto &[other, vote] : votes) {
        if (vote > 0)
            companions.push_back(other);
    }
    return companions;
}

bool RefusalTally::awaitsRestarts(const Store &store, const Record &application, qint64 now) const
{
    // Compat(0.4.0): Its instances leave only a tombstone while they restart, which does not name their applications.
    const auto wouldDecide
        = [this](const RecordPointer &deleted) { return rule.counting.isOutrankedBy(deleted->path().collection()); };
    if (now < application.time.toMicroseconds() + Rollout::defaultTimeout
        && std::ranges::any_of(guessRestarts(store, application.time), wouldDecide))
        return true;
    const qint64 known = std::ranges::count_if(restarts, [&](const Restart &restart) {
        return restart.since > application.time.toMicroseconds() && std::abs(now - restart.since) < restart.timeout;
    });
    // After these causes, the program has had the version first, so a deleted host has had its time.
    if (cause == HostCause::Exit || cause == HostCause::Check)
        return 2 * std::ssize(returned) <= instances + known;
    const HybridTime since = std::max(application.time, HybridTime::fromMicroseconds(now - Rollout::defaultTimeout));
    const qint64 guessed = std::ranges::count_if(guessRestarts(store, since), [this](const RecordPointer &deleted) {
        return services.contains(deleted->path().collection());
    });
    return 2 * std::ssize(returned) <= instances + known + guessed;
}

} // namespace nesoi

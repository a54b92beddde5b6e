// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/runningpins.h"

#include "history/historyaccess.h"
#include "instances/instances.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <vector>

namespace nesoi
{

namespace
{

constexpr size_t maxRunningVersions = 64; ///< Of one application and kind. Hosts can name any number of them.

using RunningVersions = std::map<std::pair<ResourcePath, SecretUse::Kind>, std::map<qint64, qint64>>;

/// Counts the instances that need other versions than the stored ones: by application, kind of use, and time.
RunningVersions findRunningVersions(const Store &store, const RunningPinsQuery &query)
{
    RunningVersions running;
    const auto add = [&](const Instance &instance, const ResourcePath &application, SecretUse::Kind kind, qint64 time) {
        const RecordPointer stored = time == 0 ? RecordPointer() : store.findIncludingTombstone(application);
        if (!stored || stored->time.toMicroseconds() == time || !instance.mayRead(store, application))
            return;
        auto &counts = running[{application, kind}];
        if (counts.size() < maxRunningVersions || counts.contains(time))
            ++counts[time];
    };
    const auto isKnown = [&store](const ResourcePath &path) { return bool(store.findIncludingTombstone(path)); };
    const auto isSelected = [&query](const auto &entry) { return query.applications->contains(entry.first); };
    for (const ResourcePath &subject : query.applications.value_or(std::set{ResourcePath::services()})) {
        for (const Instance &instance : instancesOf(store, query.isAlive, subject, {.readsUse = false})) {
            // One that is restarting or unhealthy has only a report, and is the most likely to fall back.
            if (!instance.isAlive() && (!instance.report || hasExited(instance.state)))
                continue;
            const ReportedVersions::Map reported = ReportedVersions::parse(instance.attributes(), isKnown);
            if (query.applications) { // An instance may have several of them, and counts only with the first one.
                const auto first = std::ranges::find_if(reported, isSelected);
                if (first == reported.end() || first->first != subject)
                    continue;
            }
            for (const auto &[application, versions] : reported) {
                add(instance, application, SecretUse::Kind::Running, versions.used);
                add(instance, application, SecretUse::Kind::Unconfirmed, versions.confirmed.value_or(0));
                for (const qint64 fallback : versions.fallbacks)
                    add(instance, application, SecretUse::Kind::Fallback, fallback);
            }
        }
    }
    return running;
}

/// Reads the version of an application with this time, or the first record of the rollout with this version.
Result<std::vector<RecordPointer>, StorageError> readRunningVersion(HistoryReader &reader,
                                                                    const ResourcePath &application, qint64 moment)
{
    const auto found = reader.find({.paths = {application.text(), application.part(ResourceKind::Rollout).text()},
                                    .limit = 1,
                                    .before = RecordVersion{HybridTime::fromMicroseconds(moment + 1), {}}});
    if (!found)
        return found.error();
    std::vector<VersionName> names;
    for (const Version &version : *found) {
        if (version.record->time.toMicroseconds() == moment)
            names.push_back({version.record->path(), version.record->version()});
    }
    return reader.read(names);
}

} // namespace

Result<SecretUses, StorageError> findRunningPins(HistoryAccess &access, const RunningPinsQuery &query)
{
    SecretUses uses;
    for (const auto &[key, moments] : findRunningVersions(access.store, query)) {
        const auto &[application, kind] = key;
        for (const auto &[moment, count] : moments) {
            const auto reader = access.reader();
            const auto records = reader ? readRunningVersion(**reader, application, moment) : reader.error();
            if (!records)
                return records.error();
            if (records->empty() && access.isDamaged()) // Otherwise a secret that is in use could be destroyed.
                return StorageError{QStringLiteral("The data file of this node is damaged: ask another node.")};
            for (const RecordPointer &record : *records) {
                const auto rollout = record->path() == application ? std::nullopt : Rollout::parse(*record);
                for (const auto &[name, id] :
                     secretPinsIn(rollout ? QByteArrayView(rollout->candidate.text) : record->body()))
                    uses[name].push_back({application, id, kind, count});
            }
        }
    }
    return uses;
}

} // namespace nesoi

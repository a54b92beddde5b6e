// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/runningpins.h"

#include "config/formats/format.h"
#include "history/historyaccess.h"
#include "rollout/records/recordmembers.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <vector>

namespace nesoi
{

namespace
{

constexpr size_t maxRunningVersions = 64; ///< Of one application. Hosts can name any number of them.

/// Returns the times of the versions that instances run and that are not the stored ones, by their applications.
std::map<ResourcePath, std::set<qint64>> findRunningVersions(const Store &store, const RunningPinsQuery &query)
{
    std::vector<RecordPointer> hosts;
    if (!query.applications)
        hosts = store.liveRecords(ResourceKind::Host);
    for (const ResourcePath &application : query.applications.value_or(std::set<ResourcePath>()))
        std::ranges::move(store.recordsMentioning(application, ResourceKind::Host), std::back_inserter(hosts));
    std::map<ResourcePath, std::set<qint64>> versions;
    for (const RecordPointer &host : hosts) {
        const ConfigValue attribute = parseJsonOrNull(asStd(nestedValueIn(host->body(), host_attribute::used)));
        for (const ConfigValue &used : attribute.children) {
            const auto path = ResourcePath::fromKnownRecordText(QByteArrayView(used.key));
            const bool isApplication = path && path->kind() == ResourceKind::Application;
            const RecordPointer stored = isApplication ? store.findIncludingTombstone(*path) : RecordPointer();
            if (!stored || asStd(stored->time.toUpdatedAt()) == used.text)
                continue;
            const std::optional<qint64> moment = parseMoment(toByteArray(used.text));
            if (moment && query.isAlive(host->path())
                && WriterCheck().passes(store, *host, host->path(), stored->path())
                && versions[stored->path()].size() < maxRunningVersions)
                versions[stored->path()].insert(*moment);
        }
    }
    return versions;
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
    for (const auto &[application, moments] : findRunningVersions(access.store, query)) {
        for (const qint64 moment : moments) {
            const auto reader = access.reader();
            const auto records = reader ? readRunningVersion(**reader, application, moment) : reader.error();
            if (!records)
                return records.error();
            for (const RecordPointer &record : *records) {
                const auto rollout = record->path() == application ? std::nullopt : Rollout::parse(*record);
                for (const auto &[name, id] :
                     secretPinsIn(rollout ? QByteArrayView(rollout->candidate.text) : record->body()))
                    uses[name].push_back({application, id, true});
            }
        }
    }
    return uses;
}

} // namespace nesoi

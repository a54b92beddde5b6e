// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/recovery.h"

#include "resource/canonicaljson.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace nesoi
{

const ResourcePath &Recovery::path()
{
    static const ResourcePath fixed = ResourcePath::restore(ResourceKind::Unknown, "/cluster/recovery");
    return fixed;
}

std::optional<Recovery> Recovery::find(const Store &store)
{
    const RecordPointer record = store.find(path());
    if (!record)
        return std::nullopt;
    return Recovery{record->time,
                    {topLevelMember(record->body(), "restored_at").toULongLong()},
                    topLevelMember(record->body(), "ended") != "false"};
}

RecordPointer Recovery::toRecord(NodeId author) const
{
    const QByteArray body = "{\n  \"ended\": " + QByteArray(hasEnded ? "true" : "false")
        + ",\n  \"restored_at\": " + QByteArray::number(restoredAt.ticks) + "\n}\n";
    return RecordPointer(Record::create(path(), time, author, Record::Kind::Value, body, {}, "nesoi"));
}

const ResourcePath &AwaitedHosts::path()
{
    static const ResourcePath fixed = ResourcePath::restore(ResourceKind::Unknown, "/cluster/awaited-hosts");
    return fixed;
}

AwaitedHosts AwaitedHosts::parse(const Record &record)
{
    AwaitedHosts awaited;
    const QJsonObject object = QJsonDocument::fromJson(record.body().toByteArray()).object();
    for (auto count = object.begin(); count != object.end(); ++count) {
        if (const auto service = ResourcePath::services().member(count.key().toLatin1()))
            awaited.counts[*service] = count->toInt();
    }
    return awaited;
}

RecordPointer AwaitedHosts::toRecord(HybridTime time, NodeId author) const
{
    CanonicalObject object;
    for (const auto &[service, count] : counts)
        object.set({service.name().toByteArray(), JsonMember::Type::Number, QByteArray::number(count)});
    return RecordPointer(Record::create(path(), time, author, Record::Kind::Value, object.print(), {}, "nesoi"));
}

const ResourcePath &RestoreWarning::path()
{
    static const ResourcePath fixed = ResourcePath::restore(ResourceKind::Unknown, "/cluster/acknowledgement");
    return fixed;
}

std::optional<RestoreWarning> RestoreWarning::find(const Store &store)
{
    const RecordPointer record = store.find(path());
    const QByteArrayView ticks = record ? topLevelMember(record->body(), "backup_at") : QByteArrayView();
    return ticks.isNull() ? std::nullopt : std::optional(RestoreWarning{record->time, {ticks.toULongLong()}});
}

RecordPointer RestoreWarning::toRecord(NodeId author) const
{
    const QByteArray body = "{\n  \"backup_at\": " + QByteArray::number(backupAt.ticks) + "\n}\n";
    return RecordPointer(Record::create(path(), restoredAt, author, Record::Kind::Value, body, {}, "nesoi"));
}

bool withholdsHosts(const Store &store)
{
    const std::optional<Recovery> recovery = Recovery::find(store);
    return recovery && !recovery->hasEnded;
}

std::optional<HybridTime> recoveryTimeOf(const Store &store, const ResourcePath &application)
{
    const std::optional<Recovery> recovery = store.policyOf(application) ? Recovery::find(store) : std::nullopt;
    if (!recovery)
        return std::nullopt;
    const HybridTime time = recovery->hasEnded ? recovery->time : HybridTime::max;
    const RecordPointer stored = store.findIncludingTombstone(application);
    return !stored || stored->time < time ? std::optional(time) : std::nullopt;
}

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/notification.h"

#include "hooks/subscription.h"
#include "resource/canonicaljson.h"
#include "store/recordfields.h"

#include <algorithm>

namespace nesoi
{

namespace
{

using Kind = ResourcePath::Kind;

QByteArray idOf(quint64 random)
{
    return "msg_" + QByteArray::number(random, 16).rightJustified(16, '0');
}

QByteArrayView eventOf(bool wasThere, bool isThere)
{
    if (!isThere)
        return "deleted";
    return wasThere ? "replaced" : "created";
}

/// Returns the event of a notification: that of the changed resources if it is the same for all of them, otherwise
/// "replaced".
QByteArrayView eventOf(const ResourcePath &subject, const ChangeSummary &summary, const Store &store)
{
    if (summary.kind != ChangeSummary::Kind::Change)
        return summary.kind == ChangeSummary::Kind::Expired ? "expired" : "revived";
    if (summary.changes.empty())
        return eventOf(true, store.holds(subject));
    QByteArrayView event;
    for (const auto &[path, wasThere] : summary.changes) {
        const QByteArrayView one = eventOf(wasThere, store.holds(path));
        if (summary.more || (!event.isEmpty() && event != one))
            return "replaced";
        event = one;
    }
    return event;
}

QByteArray begin(const ResourcePath &hook, const QByteArray &uri)
{
    return "{\"name\": " + jsonString(hook.name()) + ", \"uri\": " + jsonString(uri);
}

} // namespace

Notification notificationOf(const DueDelivery &due, const Store &store, const QByteArray &publicUrl)
{
    const ResourcePath subject = subjectOfSubscription(due.hook);
    const ChangeSummary &summary = due.summary;
    QByteArray body = begin(hookOfSubscription(due.hook), publicUrl + subject.text())
        + ", \"event\": " + jsonString(eventOf(subject, summary, store));
    if (summary.time != HybridTime())
        body += ", \"updated_at\": " + jsonString(summary.time.toUpdatedAt());
    if (!summary.reason.isEmpty())
        body += ", \"reason\": " + jsonString(summary.reason);
    if (summary.isEmergency)
        body += ", \"emergency\": true";
    if (subject.kind() == Kind::Service && !summary.more) {
        QByteArrayView separator = ", \"changes\": [";
        for (const auto &[path, wasThere] : summary.changes) {
            body.append(separator).append(jsonString(path.text()));
            separator = ", ";
        }
        body += ']';
    }
    return {.id = idOf(due.id), .body = body + '}'};
}

Notification testNotification(const ResourcePath &hook, const QByteArray &publicUrl, quint64 random)
{
    const std::optional<QByteArray> prefix = hook.coveredPrefix();
    const QByteArray subject = prefix ? QByteArray("/app?prefix=" + *prefix) : hook.subject().text();
    return {.id = idOf(random), .body = begin(hook, publicUrl + subject) + ", \"event\": \"test\"}"};
}

ChangeSummary unknownChange(const Store &store, const ResourcePath &subject)
{
    ChangeSummary summary{.more = true};
    if (subject.kind() == Kind::Service) {
        for (const RecordPointer &host : store.members(subject, {}).records)
            summary.time = std::max(summary.time, host->changedAt);
    } else if (const RecordPointer record = store.findIncludingTombstone(subject)) {
        summary.time = record->changedAt;
        summary.reason = reasonOf(*record);
        summary.isEmergency = isEmergency(record->fields());
    }
    return summary;
}

} // namespace nesoi

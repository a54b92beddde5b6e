// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/bypass.h"

#include "common/text/names.h"
#include "resource/canonicaljson.h"
#include "store/recordfields.h"

namespace nesoi
{

QByteArray withBypass(const QByteArray &fields, Bypass bypass)
{
    return withRecordField(fields, RecordTag::Bypass, bypassNames.at(size_t(bypass)));
}

std::optional<Bypass> bypassOf(const Record &record)
{
    const QByteArrayView fields = record.fields();
    if (const QByteArrayView name = recordFieldIn(fields, RecordTag::Bypass); !name.isEmpty())
        return parseEnumName<Bypass>(bypassNames, asStd(name));
    if (isUntested(fields))
        return Bypass::Untested;
    if (isUrgent(fields)
        || (record.pathKind() == ResourceKind::Rollout && !topLevelMember(record.body(), "urgent").isNull()))
        return Bypass::Urgent;
    return isEmergency(fields) ? std::optional(Bypass::Emergency) : std::nullopt;
}

std::optional<Bypass> findNewBypass(const Change &change, qint64 now)
{
    constexpr qint64 maxAgeUs = 600'000'000;
    const std::optional<Bypass> bypass = change.isVisible() ? bypassOf(*change.after) : std::nullopt;
    if (!bypass)
        return std::nullopt;
    const Record &record = *change.after;
    if (bypass == Bypass::Urgent) { // Neither its later steps nor its promotion count again.
        const QByteArrayView earlier = change.before ? change.before->body() : QByteArrayView();
        if (record.pathKind() != ResourceKind::Rollout
            || topLevelMember(earlier, "version") == topLevelMember(record.body(), "version"))
            return std::nullopt;
    }
    // The record of an abort has the time at which its rollout started.
    const bool isAbort
        = bypass == Bypass::RestartLimit && change.before && record.pathKind() != ResourceKind::Application;
    return isAbort || now - record.time.toMicroseconds() < maxAgeUs ? bypass : std::nullopt;
}

} // namespace nesoi

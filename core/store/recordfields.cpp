// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/recordfields.h"

#include "resource/document.h"

#include <algorithm>
#include <string_view>

namespace nesoi
{

namespace
{

constexpr qsizetype varintBase = 128;
static_assert(maxReasonSize < varintBase * varintBase, "The size of a reason takes at most two bytes.");

} // namespace

QByteArray printRecordField(RecordTag tag, QByteArrayView value)
{
    QByteArray field(1, static_cast<char>(tag));
    if (value.size() >= varintBase)
        field.append(static_cast<char>(value.size() % varintBase + varintBase));
    field.append(static_cast<char>(value.size() >= varintBase ? value.size() / varintBase : value.size()));
    return field.append(value);
}

QByteArrayView recordFieldIn(QByteArrayView fields, RecordTag tag)
{
    while (fields.size() >= 3 && static_cast<quint8>(fields[0]) <= static_cast<quint8>(tag)) {
        const qsizetype low = static_cast<quint8>(fields[1]);
        const bool isLong = low >= varintBase;
        const qsizetype size = isLong ? low - varintBase + static_cast<quint8>(fields[2]) * varintBase : low;
        const QByteArrayView rest = fields.sliced(isLong ? 3 : 2);
        if (size > rest.size())
            break;
        if (RecordTag{fields[0]} == tag)
            return rest.first(size);
        fields = rest.sliced(size);
    }
    return {};
}

QByteArray withRecordField(QByteArray fields, RecordTag tag, QByteArrayView value)
{
    if (value.isEmpty())
        return fields;
    qsizetype place = 0;
    for (char earlier = 1; RecordTag{earlier} < tag; ++earlier) {
        if (const QByteArrayView field = recordFieldIn(fields, RecordTag{earlier}); !field.isEmpty())
            place = field.end() - fields.constData();
    }
    return fields.insert(place, printRecordField(tag, value));
}

bool isValidReason(QByteArrayView text)
{
    return text.size() <= maxReasonSize && isOneLineOfUtf8(text);
}

QByteArray fieldsWithReason(QByteArrayView reason)
{
    return reason.isEmpty() || !isValidReason(reason) ? QByteArray() : printRecordField(RecordTag::Reason, reason);
}

QByteArray reasonIn(QByteArrayView fields)
{
    const QByteArrayView reason = fields.startsWith(static_cast<char>(RecordTag::Reason))
        ? recordFieldIn(fields, RecordTag::Reason)
        : QByteArrayView();
    return !reason.isEmpty() && isValidReason(reason) ? reason.toByteArray() : QByteArray();
}

QByteArray withoutReason(const QByteArray &fields)
{
    const QByteArrayView reason = fields.isEmpty() ? QByteArrayView() : recordFieldIn(fields, RecordTag::Reason);
    return reason.isEmpty() ? fields : fields.sliced(reason.end() - fields.constData());
}

QByteArray withOwner(const QByteArray &fields, QByteArrayView owner)
{
    return withRecordField(fields, RecordTag::Owner, owner);
}

QByteArrayView ownerIn(QByteArrayView fields)
{
    return recordFieldIn(fields, RecordTag::Owner);
}

QByteArray withApprovers(const QByteArray &fields, const QByteArrayList &approvers)
{
    return approvers.isEmpty() ? fields : fields + printRecordField(RecordTag::Approvers, approvers.join(' '));
}

QByteArrayList approversIn(QByteArrayView fields)
{
    const QByteArrayView names = recordFieldIn(fields, RecordTag::Approvers);
    const bool isValid = !names.isEmpty() && std::ranges::all_of(names, [](char c) { return c >= ' ' && c <= '~'; });
    return isValid ? names.toByteArray().split(' ') : QByteArrayList();
}

QByteArray withUrgent(const QByteArray &fields)
{
    return withEmergency(fields) + printRecordField(RecordTag::Urgent, "1");
}

bool isUrgent(QByteArrayView fields)
{
    return !recordFieldIn(fields, RecordTag::Urgent).isEmpty();
}

QByteArray withUntested(const QByteArray &fields)
{
    return fields + printRecordField(RecordTag::Untested, "1");
}

bool isUntested(QByteArrayView fields)
{
    return !recordFieldIn(fields, RecordTag::Untested).isEmpty();
}

bool hasLatecomerRules(const Record &application)
{
    return !recordFieldIn(application.fields(), RecordTag::Waves).isEmpty();
}

QByteArray withEmergency(const QByteArray &fields)
{
    return fields + printRecordField(RecordTag::Emergency, "1");
}

bool isEmergency(QByteArrayView fields)
{
    return !recordFieldIn(fields, RecordTag::Emergency).isEmpty();
}

QByteArray withRevertTime(const QByteArray &fields, qint64 moment)
{
    return fields + printRecordField(RecordTag::Revert, QByteArray::number(moment));
}

std::optional<qint64> revertTimeIn(QByteArrayView fields)
{
    const qint64 moment = recordFieldIn(fields, RecordTag::Revert).toLongLong();
    return moment > 0 && moment < HybridTime::max.toMicroseconds() ? std::optional(moment) : std::nullopt;
}

QByteArray withPerson(QByteArray fields, const Person &person)
{
    if (!person.id.isEmpty())
        fields += printRecordField(RecordTag::PersonId, person.id);
    if (person.hasUnprovenName)
        fields += printRecordField(RecordTag::UnprovenName, "1");
    return fields;
}

Person personIn(QByteArrayView fields)
{
    constexpr qsizetype maxIdSize = 32;
    return {recordFieldIn(fields, RecordTag::PersonId).toByteArray().left(maxIdSize),
            !recordFieldIn(fields, RecordTag::UnprovenName).isEmpty()};
}

} // namespace nesoi

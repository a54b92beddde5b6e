// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/statusrow.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <utility>

namespace nesoi
{

namespace
{

QByteArray packEntry(const StatusEntry &entry)
{
    const QJsonArray parts{int(entry.type), QString::fromLatin1(entry.path), entry.details, entry.since,
                           int(entry.situation)};
    QByteArray bytes = QJsonDocument(parts).toJson(QJsonDocument::Compact);
    bytes.squeeze();
    return bytes;
}

StatusEntry unpackEntry(const QByteArray &bytes)
{
    const QJsonArray parts = QJsonDocument::fromJson(bytes).array();
    return {StatusType(parts[0].toInt()), parts[1].toString().toLatin1(), parts[2].toObject(), parts[3].toInteger(),
            StatusSituation(parts[4].toInt())};
}

/// Removes all that an entry says about another resource, and returns the path of that resource, if there is one.
QByteArray takeRelated(StatusEntry &entry)
{
    QByteArray related;
    const auto hide = [&](QStringView path, std::initializer_list<QStringView> itsFields) {
        if (!entry.details.contains(path))
            return;
        related = entry.details.take(path).toString().toLatin1();
        for (const QStringView key : itsFields)
            entry.details.remove(key);
        entry.situation = traitsOf(entry.situation).withoutRelated.value_or(entry.situation);
    };
    // No entry names more than one resource in these.
    if (!entry.path.startsWith("/srv/")) // Those who see the entry of a service may read its hosts.
        hide(u"host", {u"cause", u"subcause", u"detail", u"exit_code"});
    hide(u"application", {u"changed_at", u"by", u"reason", u"working_version", u"policy", u"deleted_at"});
    hide(u"action_application", {u"stored_version", u"policy"});
    hide(u"token", {u"issuer"});
    hide(u"resource", {});
    return related;
}

} // namespace

PackedEntry::PackedEntry(const StatusEntry &entry)
    : type(entry.type)
    , situation(entry.situation)
    , since(entry.since)
    , bytes(packEntry(entry))
{
}

QByteArray ShownEntry::print() const
{
    if (form == Form::Printed)
        return bytes;
    StatusEntry entry = unpackEntry(bytes);
    if (form == Form::PackedWithoutRelated)
        takeRelated(entry);
    return entry.print();
}

StatusRow::StatusRow(const StatusEntry &source, PackedEntry packed, bool isPrinted)
    : entry(std::move(packed))
    , text(isPrinted ? source.print() : QByteArray())
{
    StatusEntry rest = source;
    related = takeRelated(rest);
}

ShownEntry StatusRow::shown(bool hidesRelated) const
{
    using enum ShownEntry::Form;
    if (hidesRelated)
        return {entry.bytes, PackedWithoutRelated};
    return text.isEmpty() ? ShownEntry{entry.bytes, Packed} : ShownEntry{text, Printed};
}

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/places.h"

#include "client/catalog/attentionreport.h"
#include "client/transport/timeparser.h"

namespace nesoi
{

namespace
{

QString pageOf(ResourcePath::Kind kind)
{
    switch (kind) {
    case ResourcePath::Kind::Applications:
    case ResourcePath::Kind::Application:
    case ResourcePath::Kind::Schema:
    case ResourcePath::Kind::Rollout:
        return pageId::applications;
    case ResourcePath::Kind::Services:
    case ResourcePath::Kind::Service:
    case ResourcePath::Kind::Host:
        return pageId::services;
    case ResourcePath::Kind::Tokens:
    case ResourcePath::Kind::Token:
        return pageId::tokens;
    case ResourcePath::Kind::Policies:
    case ResourcePath::Kind::Policy:
        return pageId::policies;
    case ResourcePath::Kind::Secrets:
    case ResourcePath::Kind::Secret:
    case ResourcePath::Kind::SecretVersion:
        return pageId::secrets;
    default:
        break;
    }
    return pageId::webHooks;
}

} // namespace

Place placeOf(const ResourcePath &path)
{
    if (path.kind() == ResourceKind::Maintenance)
        return placeOf(path.collection());
    return {pageOf(path.kind()), QString::fromLatin1(path.text())};
}

Place placeOfExpiredHosts()
{
    return {pageId::services, QStringLiteral("expired")};
}

Place placeOfMember(const QByteArray &id)
{
    return {pageId::members, QString::fromLatin1(id)};
}

Place placeOfChange(const QByteArray &path, qint64 updatedAt)
{
    return {pageId::changes, QString::fromLatin1(path) + u'@' + QString::number(updatedAt)};
}

Place placeOfEntry(const AttentionEntry &entry)
{
    using enum StatusType;
    const auto detail = [&entry](QStringView key) { return entry.details[key].toString().toLatin1(); };
    if (entry.isOneOf({ClusterOpen, BackupRestored}))
        return {pageId::tokens};
    const auto path = ResourcePath::parse(entry.path);
    if (!path || entry.path.startsWith("/cluster"))
        return placeOfMember(entry.member());
    if (entry.situation == StatusSituation::Urgent)
        return placeOf(path->part(ResourceKind::Rollout));
    if (entry.type == ChangeOverwritten)
        return placeOfChange(entry.path, entry.timeIn(u"lost_version"));
    Place instances{pageId::applications, QString::fromLatin1(entry.path) + QLatin1StringView("/status")};
    if (entry.type == VersionRefused && entry.timeIn(u"working_version") > 0)
        return instances;
    if (const auto changedAt = parseTime(detail(u"changed_at")))
        return placeOfChange(entry.blamedPath(), *changedAt);
    if (entry.isOneOf(
            {VersionRefused, RevertBlocked, EmergencyWrite, StoredUntested, ApplicationDeleted, PolicyDeleted}))
        return placeOfChange(entry.path);
    if (entry.type == VersionReverted)
        return placeOfChange(entry.path, changeBeforeLatest);
    if (path->kind() == ResourceKind::Application
        && entry.isOneOf({VersionOutdated, VersionKept, PatchIgnored, InstancesWaiting}))
        return instances;
    if (const auto secret = ResourcePath::secrets().member(detail(u"secret")))
        return placeOf(*secret);
    return placeOf(path->kind() == ResourceKind::Application ? path->part(ResourceKind::Rollout) : *path);
}

} // namespace nesoi

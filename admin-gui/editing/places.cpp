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
    static const QByteArrayList aboutLatestChange{"version-refused", "revert-blocked",      "emergency-write",
                                                  "stored-untested", "application-deleted", "policy-deleted"};
    const auto detail = [&entry](QStringView key) { return entry.details[key].toString().toLatin1(); };
    if (entry.type == "cluster-open")
        return {pageId::tokens};
    const auto path = ResourcePath::parse(entry.path);
    if (!path || entry.path.startsWith("/cluster"))
        return placeOfMember(entry.member());
    if (const auto changedAt = parseTime(detail(u"changed_at")))
        return placeOfChange(detail(u"application"), *changedAt);
    if (aboutLatestChange.contains(entry.type))
        return placeOfChange(entry.path);
    if (entry.type == "version-reverted")
        return placeOfChange(entry.path, changeBeforeLatest);
    if (entry.type == "version-outdated" || entry.type == "version-kept" || entry.type == "patch-ignored")
        return {pageId::applications, QString::fromLatin1(entry.path) + QLatin1StringView("/status")};
    if (const auto secret = ResourcePath::secrets().member(detail(u"secret")))
        return placeOf(*secret);
    return placeOf(path->kind() == ResourceKind::Application ? path->part(ResourceKind::Rollout) : *path);
}

} // namespace nesoi

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/places.h"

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

} // namespace nesoi

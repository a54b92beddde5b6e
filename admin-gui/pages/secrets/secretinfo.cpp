// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/secrets/secretinfo.h"

#include "client/transport/timeparser.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <set>

namespace nesoi
{

namespace
{

/// use: an element of `used_by`.
void addSecretUse(SecretInfo &secret, const QJsonValue &use)
{
    using enum SecretInfo::Use::Kind;
    const QString path = use[u"path"].toString();
    const QString part = path.section(u'/', 3);
    const auto kind = part == u"instances" ? Running : part == u"fallback" ? Fallback : Stored;
    if (const auto parsed
        = ResourcePath::fromKnownRecordText((kind == Stored ? path : path.section(u'/', 0, 2)).toUtf8()))
        (kind == Stored ? secret.uses : secret.instanceUses)
            .append({*parsed, use[u"version"].toString(), kind, use[u"instances"].toInt()});
}

} // namespace

bool SecretInfo::has(const QString &version) const
{
    return std::ranges::find(versions, version, &Version::id) != versions.end();
}

QString SecretInfo::twinOf(const QString &version) const
{
    constexpr qint64 maxMicroseconds = 60'000'000;
    const auto areTwins = [&version](const Version &later, const Version &earlier) {
        return later.id == version && later.client == earlier.client && later.reason == earlier.reason
            && later.createdAt - earlier.createdAt < maxMicroseconds;
    };
    const auto found = std::ranges::adjacent_find(versions, areTwins);
    return found == versions.end() ? QString() : std::next(found)->id;
}

bool SecretInfo::isStillUsed(const ResourcePath &application) const
{
    return std::ranges::find(instanceUses, application, &Use::path) != instanceUses.end();
}

QList<ResourcePath> SecretInfo::applicationsWithout(const QString &version) const
{
    std::set<ResourcePath> paths;
    for (const Use &use : uses) {
        if (!use.isPending())
            paths.insert(use.path);
    }
    for (const Use &use : uses) {
        if (use.version == version)
            paths.erase(use.path.subject());
    }
    return {paths.begin(), paths.end()};
}

std::optional<SecretInfos> parseSecretInfos(const QByteArray &body)
{
    const QJsonValue list = QJsonDocument::fromJson(body).object().value(u"secrets");
    SecretInfos secrets;
    for (const QJsonValue json : list.toArray()) {
        SecretInfo &secret = secrets[json[u"name"].toString()];
        secret.latest = json[u"latest"].toString();
        secret.hiddenUses = json[u"hidden_uses"].toInt();
        for (const QJsonValue use : json[u"used_by"].toArray())
            addSecretUse(secret, use);
        for (const QJsonValue version : json[u"versions"].toArray()) {
            const QString id = version[u"version"].toString();
            secret.versions.append({id, parseTime(version[u"created_at"].toString().toLatin1()).value_or(0),
                                    version[u"client"].toString(), version[u"reason"].toString()});
            for (const QJsonValue application : version[u"unconfirmed"].toArray()) {
                if (const auto path = ResourcePath::fromKnownRecordText(application.toString().toUtf8()))
                    secret.instanceUses.append({*path, id, SecretInfo::Use::Kind::Unconfirmed});
            }
        }
    }
    return list.isArray() ? std::optional(secrets) : std::nullopt;
}

} // namespace nesoi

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

bool SecretInfo::has(const QString &version) const
{
    return std::ranges::find(versions, version, &Version::id) != versions.end();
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
        for (const QJsonValue version : json[u"versions"].toArray())
            secret.versions.append({version[u"version"].toString(),
                                    parseTime(version[u"created_at"].toString().toLatin1()).value_or(0),
                                    version[u"client"].toString(), version[u"reason"].toString()});
        for (const QJsonValue use : json[u"used_by"].toArray()) {
            if (const auto path = ResourcePath::fromKnownRecordText(use[u"path"].toString().toUtf8()))
                secret.uses.append({*path, use[u"version"].toString()});
        }
    }
    return list.isArray() ? std::optional(secrets) : std::nullopt;
}

} // namespace nesoi

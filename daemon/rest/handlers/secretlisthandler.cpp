// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/formats/format.h"
#include "rest/handlers/handlers.h"
#include "rest/handlers/readhandler.h"
#include "rest/jsontext.h"
#include "rest/read.h"
#include "secrets/pins.h"
#include "secrets/secretversion.h"
#include "store/recordfields.h"

#include <QJsonArray>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

QJsonValue textOrNull(std::string_view text)
{
    return text.empty() ? QJsonValue() : QString::fromUtf8(QByteArrayView(text));
}

QJsonObject describeSecretVersion(const SecretVersion &version)
{
    QJsonObject object{{u"version"_s, QString::fromUtf8(version.record->name())},
                       {u"created_at"_s, QString::fromUtf8(version.createdAt)},
                       {u"client"_s, QString::fromUtf8(version.record->client())},
                       {u"key"_s, QString::fromUtf8(version.key)}};
    if (const QByteArray reason = reasonIn(version.record->fields()); !reason.isEmpty())
        object[u"reason"_s] = QString::fromUtf8(reason);
    return object;
}

/// Returns nothing if the secret has neither a live version nor a use.
std::optional<QJsonObject> describeSecret(const ApiCall &call, const std::string &name,
                                          const std::vector<SecretUse> &uses)
{
    QJsonArray versions;
    for (const SecretVersion &version : secretVersionsOf(call.node.store, name))
        versions.append(describeSecretVersion(version));
    if (versions.isEmpty() && uses.empty())
        return std::nullopt;
    QJsonArray shown;
    for (const SecretUse &use : uses) {
        if (mayRead(call.access, use.path.text()))
            shown.append(QJsonObject{{u"application"_s, QString::fromLatin1(use.path.subject().text())},
                                     {u"path"_s, QString::fromLatin1(use.path.text())},
                                     {u"version"_s, textOrNull(use.version)}});
    }
    return QJsonObject{{u"name"_s, textOrNull(name)},
                       {u"latest"_s, versions.isEmpty() ? QJsonValue() : versions.at(0)[u"version"_s]},
                       {u"versions"_s, versions},
                       {u"used_by"_s, shown},
                       {u"hidden_uses"_s, qint64(std::ssize(uses) - shown.size())}};
}

/// id: empty if the reference is ordinary text.
QString stateOfPin(const Store &store, const std::string &name, const std::string &id, const std::string &latest)
{
    if (id.empty())
        return u"text"_s;
    if (const auto version = findSecretVersion(store, name, id); !version)
        return version.error().status == 410 ? u"destroyed"_s : u"missing"_s;
    return id == latest ? u"current"_s : u"outdated"_s;
}

} // namespace

std::optional<Response> getSecrets(const ApiCall &call)
{
    auto uses = usesOfSecrets(call.node.store);
    for (const RecordPointer &version : call.node.store.liveRecords(ResourceKind::SecretVersion))
        uses.try_emplace(std::string(asStd(version->path().collection().name())));
    QJsonArray secrets;
    for (const auto &[name, ofSecret] : uses) {
        const QByteArray path = ResourcePath::secrets().member(QByteArrayView(name))->text();
        const bool isVisible = mayRead(call.access, path) || call.access->rules.allows(Right::Store, path);
        if (const auto secret = isVisible ? describeSecret(call, name, ofSecret) : std::nullopt)
            secrets.append(*secret);
    }
    return Response{.body = toText({{u"secrets"_s, secrets}})};
}

std::optional<Response> getSecret(const ApiCall &call)
{
    const std::string name(asStd(call.resource->name()));
    const auto secret = describeSecret(call, name, usesOfSecret(call.node.store, *call.resource));
    return secret ? Response{.body = toText(*secret)} : Response::of(noSecret(name));
}

std::optional<Response> getSecretsOfApplication(const ApiCall &call)
{
    const Store &store = call.node.store;
    const RecordPointer application = store.find(*call.resource);
    if (!application)
        return notFound(*call.resource);
    SecretPins pins = secretPinsIn(application->body());
    QJsonArray secrets;
    for (const std::string &name : secretsReferredBy(parseJsonOrNull(asStd(application->body())))) {
        const std::string latest = latestSecretVersion(store, name);
        secrets.append(QJsonObject{{u"name"_s, textOrNull(name)},
                                   {u"version"_s, textOrNull(pins[name])},
                                   {u"latest"_s, textOrNull(latest)},
                                   {u"state"_s, stateOfPin(store, name, pins[name], latest)}});
    }
    return Response{.body = toText({{u"secrets"_s, secrets}})};
}

} // namespace nesoi

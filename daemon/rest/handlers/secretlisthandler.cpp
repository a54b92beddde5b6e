// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/format.h"
#include "history/historyservice.h"
#include "rest/handlers/handlers.h"
#include "rest/handlers/readhandler.h"
#include "rest/jsontext.h"
#include "rest/read.h"
#include "secrets/pins.h"
#include "secrets/secretversion.h"
#include "store/recordfields.h"

#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>
#include <functional>
#include <set>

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
std::optional<QJsonObject> describeSecret(const Store &store, const TokenPointer &access, const std::string &name,
                                          const std::vector<SecretUse> &uses)
{
    QJsonArray shown;
    qint64 hidden = 0;
    std::map<std::string, QJsonArray, std::less<>> unconfirmed; // By the versions.
    for (const SecretUse &use : uses) {
        const QByteArray path = use.path.text() + (use.kind == SecretUse::Kind::Running ? "/instances" : "")
            + (use.kind == SecretUse::Kind::Fallback ? "/fallback" : "");
        QJsonObject object{{u"application"_s, QString::fromLatin1(use.path.subject().text())},
                           {u"path"_s, QString::fromLatin1(path)},
                           {u"version"_s, textOrNull(use.version)}};
        if (use.instances > 0)
            object[u"instances"] = use.instances;
        if (!mayRead(access, use.path.text()))
            hidden += use.kind == SecretUse::Kind::Unconfirmed ? 0 : 1;
        else if (use.kind == SecretUse::Kind::Unconfirmed)
            unconfirmed[use.version].append(QString::fromLatin1(path));
        else
            shown.append(object);
    }
    QJsonArray versions;
    for (const SecretVersion &version : secretVersionsOf(store, name)) {
        QJsonObject object = describeSecretVersion(version);
        if (const auto found = unconfirmed.find(asStd(version.record->name())); found != unconfirmed.end())
            object[u"unconfirmed"_s] = found->second;
        versions.append(object);
    }
    if (versions.isEmpty() && shown.isEmpty() && hidden == 0)
        return std::nullopt;
    return QJsonObject{{u"name"_s, textOrNull(name)},
                       {u"latest"_s, versions.isEmpty() ? QJsonValue() : versions.at(0)[u"version"_s]},
                       {u"versions"_s, versions},
                       {u"used_by"_s, shown},
                       {u"hidden_uses"_s, hidden}};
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

/// Adds the pins of live instances, unless the list has the same version for their application.
SecretUses withRunningPins(SecretUses uses, const SecretUses &running)
{
    for (const auto &[name, ofSecret] : running) {
        for (const SecretUse &use : ofSecret) {
            const auto isSame = [&use](const SecretUse &other) {
                return other.version == use.version && other.path.subject() == use.path
                    && (other.kind != SecretUse::Kind::Unconfirmed || use.kind == other.kind);
            };
            if (const auto same = std::ranges::find_if(uses[name], isSame); same == uses[name].end())
                uses[name].push_back(use);
            else if (same->kind == use.kind)
                same->instances += use.instances;
        }
    }
    return uses;
}

Response listAllSecrets(const Store &store, const TokenPointer &access, const HistoryService::Pins &running)
{
    if (!running)
        return Response::refusal(running.error());
    SecretUses uses = withRunningPins(usesOfSecrets(store), *running);
    for (const RecordPointer &version : store.liveRecords(ResourceKind::SecretVersion))
        uses.try_emplace(std::string(asStd(version->path().collection().name())));
    QJsonArray secrets;
    for (const auto &[name, ofSecret] : uses) {
        const QByteArray path = ResourcePath::secrets().member(QByteArrayView(name))->text();
        const bool isVisible = mayRead(access, path) || access->rules.allows(Right::Store, path);
        if (const auto secret = isVisible ? describeSecret(store, access, name, ofSecret) : std::nullopt)
            secrets.append(*secret);
    }
    return Response{.body = toText({{u"secrets"_s, secrets}})};
}

} // namespace

std::optional<Response> getSecrets(const ApiCall &call)
{
    const auto respond = std::bind_front(listAllSecrets, std::cref(call.node.store), call.access);
    if (call.node.store.size().of(ResourceKind::SecretVersion) == 0)
        return respond(SecretUses());
    call.node.history.findPins({std::bind_front(&Liveness::isAlive, &call.node.liveness)},
                               call.request.reply().then(respond));
    return std::nullopt;
}

std::optional<Response> getSecret(const ApiCall &call)
{
    const Store &store = call.node.store;
    const std::string name(asStd(call.resource->name()));
    const std::vector<SecretUse> uses = usesOfSecret(store, *call.resource);
    const auto respond = [&store, access = call.access, name, uses](const HistoryService::Pins &running) {
        if (!running)
            return Response::refusal(running.error());
        const auto secret = describeSecret(store, access, name, withRunningPins({{name, uses}}, *running)[name]);
        return secret ? Response{.body = toText(*secret)} : Response::of(noSecret(name));
    };
    if (uses.empty())
        return respond(SecretUses());
    std::set<ResourcePath> applications; // Only these, so that unrelated hosts do not slow this request down.
    for (const SecretUse &use : uses)
        applications.insert(use.path.subject());
    call.node.history.findPins({std::bind_front(&Liveness::isAlive, &call.node.liveness), applications},
                               call.request.reply().then(respond));
    return std::nullopt;
}

std::optional<Response> getSecretsOfApplication(const ApiCall &call)
{
    const Store &store = call.node.store;
    const RecordPointer application = store.find(*call.resource);
    if (!application)
        return notFound(*call.resource);
    SecretPins pins = secretPinsIn(application->body());
    const SecretPins failed = failedLatestVersions(store, *application, false);
    const SecretPins suspected = failedLatestVersions(store, *application, true);
    QJsonArray secrets;
    for (const std::string &name : secretsReferredBy(parseJsonOrNull(asStd(application->body())))) {
        const std::string latest = latestSecretVersion(store, name);
        QJsonObject pin{{u"name"_s, textOrNull(name)},
                        {u"version"_s, textOrNull(pins[name])},
                        {u"latest"_s, textOrNull(latest)},
                        {u"state"_s, stateOfPin(store, name, pins[name], latest)}};
        if (failed.contains(name))
            pin[u"latest_failed"_s] = true;
        else if (suspected.contains(name))
            pin[u"latest_suspected"_s] = true;
        secrets.append(pin);
    }
    return Response{.body = toText({{u"secrets"_s, secrets}})};
}

} // namespace nesoi

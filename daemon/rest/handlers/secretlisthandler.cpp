// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/historyservice.h"
#include "http/workingmemory.h"
#include "rest/handlers/handlers.h"
#include "rest/handlers/readhandler.h"
#include "rest/jsontext.h"
#include "rest/lazyjson.h"
#include "rest/read.h"
#include "secrets/pins.h"
#include "secrets/secretversion.h"
#include "store/recordfields.h"

#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <set>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr size_t maxNamedApplications = 1000; ///< In a RunningPinsQuery. Beyond that, it reads all hosts.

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

/// The uses of one secret. There may be hundreds for each application, so the stored ones are small.
struct UsesOfSecret {
    struct Stored {
        RecordPointer record;
        NodeId version;
    };

    void addStored(const RecordPointer &record, const std::string &version)
    {
        stored.push_back({record, {QByteArrayView(version).toULongLong(nullptr, 16)}});
    }
    void addRunning(const std::vector<SecretUse> &uses);
    [[nodiscard]] size_t size() const { return stored.size() + running.size(); }
    [[nodiscard]] SecretUse at(size_t index) const
    {
        if (index >= stored.size())
            return running[index - stored.size()];
        return {stored[index].record->path(), stored[index].version.toHex().toStdString()};
    }

    std::vector<Stored> stored;
    std::vector<SecretUse> running;
};

/// Adds the pins of live instances, unless the list has the same version for their application.
void UsesOfSecret::addRunning(const std::vector<SecretUse> &uses)
{
    std::map<std::pair<ResourcePath, std::string>, std::vector<size_t>> places; // In `running`, of those that may come.
    for (const SecretUse &use : uses)
        places.try_emplace({use.path, use.version});
    for (size_t i = 0; i < stored.size() && !places.empty(); ++i) {
        const SecretUse use = at(i);
        places.erase({use.path.subject(), use.version});
    }
    for (const SecretUse &use : uses) {
        const auto known = places.find({use.path, use.version});
        if (known == places.end())
            continue;
        const auto same = std::ranges::find_if(known->second, [&](size_t place) {
            return running[place].kind != SecretUse::Kind::Unconfirmed || running[place].kind == use.kind;
        });
        if (same == known->second.end()) {
            known->second.push_back(running.size());
            running.push_back(use);
        } else if (running[*same].kind == use.kind) {
            running[*same].instances += use.instances;
        }
    }
}

QByteArray printSecretUse(const SecretUse &use)
{
    const QByteArray path = use.path.text() + (use.kind == SecretUse::Kind::Running ? "/instances" : "")
        + (use.kind == SecretUse::Kind::Fallback ? "/fallback" : "");
    QJsonObject object{{u"application"_s, QString::fromLatin1(use.path.subject().text())},
                       {u"path"_s, QString::fromLatin1(path)},
                       {u"version"_s, textOrNull(use.version)}};
    if (use.instances > 0)
        object[u"instances"] = use.instances;
    return toText(object);
}

LazyJson listSecretVersions(std::vector<RecordPointer> versions, const TokenPointer &access, const UsesOfSecret &uses)
{
    const auto unconfirmed = std::make_shared<std::map<std::string, QJsonArray, std::less<>>>(); // By the versions.
    for (const SecretUse &use : uses.running) {
        if (use.kind == SecretUse::Kind::Unconfirmed && mayRead(access, use.path.text()))
            (*unconfirmed)[use.version].append(QString::fromLatin1(use.path.text()));
    }
    return LazyJson::array(LazyJson::each(std::move(versions), [unconfirmed](const RecordPointer &version) {
        QJsonObject object = describeSecretVersion(SecretVersion::of(version));
        if (const auto found = unconfirmed->find(asStd(version->name())); found != unconfirmed->end())
            object[u"unconfirmed"_s] = found->second;
        return LazyJson{toText(object)};
    }));
}

/// Returns nothing if the secret has neither a live version nor a use.
std::optional<LazyJson> describeSecret(const Store &store, const TokenPointer &access, const std::string &name,
                                       const std::shared_ptr<const UsesOfSecret> &uses)
{
    qint64 shown = 0;
    qint64 hidden = 0;
    for (size_t i = 0; i < uses->size(); ++i) {
        if (const SecretUse use = uses->at(i); use.kind != SecretUse::Kind::Unconfirmed)
            ++(mayRead(access, use.path.text()) ? shown : hidden);
    }
    std::vector<RecordPointer> versions;
    std::ranges::transform(secretVersionsOf(store, name), std::back_inserter(versions), &SecretVersion::record);
    if (versions.empty() && shown + hidden == 0)
        return std::nullopt;
    const auto nextUse = [uses, access, at = size_t(0)]() mutable -> std::optional<LazyJson> {
        while (at < uses->size()) {
            const SecretUse use = uses->at(at++);
            if (use.kind != SecretUse::Kind::Unconfirmed && mayRead(access, use.path.text()))
                return LazyJson{printSecretUse(use)};
        }
        return std::nullopt;
    };
    const QByteArray latest = versions.empty() ? QByteArray("null") : jsonString(versions.front()->name());
    return LazyJson::object(LazyJson::each(
        {LazyJson::member("hidden_uses", {QByteArray::number(hidden)}), LazyJson::member("latest", {latest}),
         LazyJson::member("name", {jsonString(QByteArrayView(name))}),
         LazyJson::member("used_by", LazyJson::array(nextUse)),
         LazyJson::member("versions", listSecretVersions(std::move(versions), access, *uses))}));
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

Response responseWithSecrets(const LazyJson::Next &secrets)
{
    return {.source
            = sourceOf(LazyJson::object(LazyJson::each({LazyJson::member("secrets", LazyJson::array(secrets))})))};
}

/// The names and uses of all secrets at one moment.
struct AllSecrets {
    explicit AllSecrets(WorkingMemory &memory)
        : reservation(memory)
    {
    }

    [[nodiscard]] std::optional<Problem> collect(const Store &store, const SecretUses &running);

    MemoryReservation reservation;
    std::map<std::string, UsesOfSecret> byName;
};

std::optional<Problem> AllSecrets::collect(const Store &store, const SecretUses &running)
{
    constexpr qint64 bytesOfName = 200;
    qint64 bytesOfUses = 0;
    const auto reserve = [&] { return reservation.growTo(bytesOfUses + std::ssize(byName) * bytesOfName); };
    for (const RecordPointer &version : store.liveRecords(ResourceKind::SecretVersion)) {
        byName.try_emplace(std::string(asStd(version->path().collection().name())));
        if (auto problem = reserve())
            return problem;
    }
    for (const ResourceKind kind : kindsWithPins) {
        for (const RecordPointer &record : store.liveRecords(kind)) {
            for (const auto &[name, id] : pinsInUse(*record)) {
                byName[name].addStored(record, id);
                bytesOfUses += 2 * qint64(sizeof(UsesOfSecret::Stored));
            }
            if (auto problem = reserve())
                return problem;
        }
    }
    for (const auto &[name, uses] : running) {
        bytesOfUses += 3 * std::ssize(uses) * qint64(sizeof(SecretUse));
        if (auto problem = reserve())
            return problem;
        byName[name].addRunning(uses);
    }
    return std::nullopt;
}

Response listAllSecrets(const NodeContext &node, const TokenPointer &access, const HistoryService::Pins &running)
{
    const auto all = std::make_shared<AllSecrets>(node.memory);
    if (const auto problem = running ? all->collect(node.store, *running) : running.error())
        return Response::refusal(*problem);
    return responseWithSecrets([&store = node.store, access, all, next = all->byName.cbegin()]() mutable {
        std::optional<LazyJson> secret;
        for (; !secret && next != all->byName.cend(); ++next) {
            const QByteArray path = ResourcePath::secrets().member(QByteArrayView(next->first))->text();
            if (mayRead(access, path) || access->rules.allows(Right::Store, path))
                secret = describeSecret(store, access, next->first, {all, &next->second});
        }
        return secret;
    });
}

} // namespace

std::optional<Response> getSecrets(const ApiCall &call)
{
    const auto respond = std::bind_front(listAllSecrets, std::cref(call.node), call.access);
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
    const auto uses = std::make_shared<UsesOfSecret>();
    for (const ResourceKind kind : kindsWithPins) {
        for (const RecordPointer &record : store.recordsMentioning(*call.resource, kind)) {
            if (const SecretPins pins = pinsInUse(*record); pins.contains(name))
                uses->addStored(record, pins.at(name));
        }
    }
    const auto respond = [&store, access = call.access, name, uses](const HistoryService::Pins &running) {
        if (!running)
            return Response::refusal(running.error());
        if (const auto found = running->find(name); found != running->end())
            uses->addRunning(found->second);
        const auto secret = describeSecret(store, access, name, uses);
        return secret ? Response{.source = sourceOf(*secret)} : Response::of(noSecret(name));
    };
    if (uses->stored.empty())
        return respond(SecretUses());
    std::optional<std::set<ResourcePath>> applications; // So that unrelated hosts do not slow this request down.
    if (uses->stored.size() <= maxNamedApplications) {
        applications.emplace();
        for (const UsesOfSecret::Stored &use : uses->stored)
            applications->insert(use.record->path().subject());
    }
    call.node.history.findPins({std::bind_front(&Liveness::isAlive, &call.node.liveness), std::move(applications)},
                               call.request.reply().then(respond));
    return std::nullopt;
}

std::optional<Response> getSecretsOfApplication(const ApiCall &call)
{
    const Store &store = call.node.store;
    const RecordPointer application = store.find(*call.resource);
    if (!application)
        return notFound(*call.resource);
    const auto describe
        = [&store, pins = secretPinsIn(application->body()), failed = failedLatestVersions(store, *application, false),
           suspected = failedLatestVersions(store, *application, true)](const std::string &name) {
              const std::string latest = latestSecretVersion(store, name);
              const std::string id = pins.contains(name) ? pins.at(name) : std::string();
              QJsonObject pin{{u"name"_s, textOrNull(name)},
                              {u"version"_s, textOrNull(id)},
                              {u"latest"_s, textOrNull(latest)},
                              {u"state"_s, stateOfPin(store, name, id, latest)}};
              if (failed.contains(name))
                  pin[u"latest_failed"_s] = true;
              else if (suspected.contains(name))
                  pin[u"latest_suspected"_s] = true;
              return LazyJson{toText(pin)};
          };
    const SecretNames names = secretsReferredInText(application->body());
    return responseWithSecrets(LazyJson::each(std::vector<std::string>(names.begin(), names.end()), describe));
}

} // namespace nesoi
